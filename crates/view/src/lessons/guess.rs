//! What a prediction says that people will be told, in the word or two that their cards have room for.

use netsplit_session::lesson::{Choice, Fact, Literal, OutcomeWord, Predicate, Question};
use netsplit_sim::base::ClientId;

use crate::describe::{plain, shown};

/// A learner's guess on a person's card.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Guess {
    pub client: ClientId,
    /// Empty until an answer is chosen.
    pub words: String,
    pub fate: Fate,
}

/// What has become of a guess.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// The question is on the screen.
    Asked,
    /// The run that decides it is not over.
    Open,
    Confirmed,
    /// The person was told something else.
    PushedOut,
}

impl Fate {
    /// The CSS class of its look.
    #[must_use]
    pub fn class(self) -> &'static str {
        match self {
            Self::Asked => "asked",
            Self::Open => "open",
            Self::Confirmed => "confirmed",
            Self::PushedOut => "pushed-out",
        }
    }
}

/// How far a question has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    Asked,
    Running,
    /// The run has borne out the choice with this index.
    Decided(usize),
}

/// The guesses for all people whom a question is about: each of its choices says what they are told, of the same request.
#[must_use]
pub fn guesses(question: &Question, chosen: Option<usize>, progress: Progress) -> Vec<Guess> {
    let mut people: Vec<ClientId> =
        question.choices.iter().take(1).flat_map(literals).filter_map(|literal| Some(told(literal)?.0)).collect();
    netsplit_sim::base::sort(&mut people);
    people.dedup();
    let guess = |client: ClientId| {
        let all: Vec<(Option<u32>, String)> =
            question.choices.iter().map(|choice| says(choice, client)).collect::<Option<_>>()?;
        let mut requests = all.iter().filter_map(|(nth, _)| *nth);
        if requests.next().is_some_and(|first| requests.any(|nth| nth != first)) {
            return None;
        }
        let words = |at: usize| all.get(at).map(|(_, words)| words.clone());
        let own = chosen.and_then(words);
        let fate = match progress {
            Progress::Asked => return Some(Guess { client, words: own.unwrap_or_default(), fate: Fate::Asked }),
            Progress::Running => Fate::Open,
            Progress::Decided(seen) => fate(own.as_deref()?, &words(seen)?)?,
        };
        Some(Guess { client, words: own?, fate })
    };
    people.into_iter().filter_map(guess).collect()
}

const NO_OK: &str = "no ok";

/// None if the choice that came true says too little: "no ok" leaves open whether the person was refused.
fn fate(guessed: &str, seen: &str) -> Option<Fate> {
    let is_no_ok = |words: &str| [word(OutcomeWord::Failed), word(OutcomeWord::Unknown)].contains(&words);
    match (guessed, seen) {
        _ if guessed == seen => Some(Fate::Confirmed),
        (NO_OK, seen) if is_no_ok(seen) => Some(Fate::Confirmed),
        (guessed, NO_OK) if is_no_ok(guessed) => None,
        _ => Some(Fate::PushedOut),
    }
}

/// What certainly holds if a choice is right.
fn literals(choice: &Choice) -> &[Literal] {
    match &choice.shows {
        Predicate::Any(any) if any.len() > 1 => &[],
        shows => shows.literals(),
    }
}

/// What a choice says that a person is told, and of which of their requests. What they read goes before how a request ended.
fn says(choice: &Choice, client: ClientId) -> Option<(Option<u32>, String)> {
    let own = literals(choice).iter().filter_map(told).filter(|(of, ..)| *of == client);
    own.map(|(_, nth, words)| (nth, words)).min_by_key(|(nth, _)| nth.is_some())
}

fn told(literal: &Literal) -> Option<(ClientId, Option<u32>, String)> {
    match (&literal.fact, literal.holds) {
        (Fact::LastRead { client, is }, true) => Some((*client, None, plain(&shown(is)))),
        (Fact::Outcome { client, nth, is }, true) => Some((*client, Some(*nth), word(*is).to_owned())),
        (Fact::Outcome { client, nth, is: OutcomeWord::Ok }, false) => Some((*client, Some(*nth), NO_OK.to_owned())),
        _ => None,
    }
}

fn word(outcome: OutcomeWord) -> &'static str {
    match outcome {
        OutcomeWord::Ok => "ok",
        OutcomeWord::Failed => "refused",
        OutcomeWord::Unknown | OutcomeWord::Open => "no answer",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::protocol::Value;

    const ALICE: ClientId = ClientId(0);
    const BOB: ClientId = ClientId(1);

    fn ends(client: ClientId, nth: u32, is: OutcomeWord) -> Literal {
        Literal { holds: true, fact: Fact::Outcome { client, nth, is } }
    }

    fn question(choices: Vec<Vec<Literal>>) -> Question {
        let choice = |all| Choice { text: Vec::new(), why: Vec::new(), is_right: false, shows: Predicate::All(all) };
        Question { text: Vec::new(), choices: choices.into_iter().map(choice).collect() }
    }

    fn seen(question: &Question, chosen: Option<usize>, progress: Progress) -> Vec<(u8, String, Fate)> {
        guesses(question, chosen, progress).into_iter().map(|it| (it.client.0, it.words, it.fate)).collect()
    }

    #[test]
    fn each_person_s_half_of_an_answer_is_judged_by_itself() {
        let both = |alice, bob| vec![ends(ALICE, 2, alice), ends(BOB, 1, bob)];
        let asked = question(vec![both(OutcomeWord::Ok, OutcomeWord::Ok), both(OutcomeWord::Ok, OutcomeWord::Failed)]);
        assert_eq!(
            seen(&asked, None, Progress::Asked),
            [(0, String::new(), Fate::Asked), (1, String::new(), Fate::Asked)]
        );
        assert_eq!(seen(&asked, None, Progress::Running), [], "who skips has made no guess");
        let judged = seen(&asked, Some(0), Progress::Decided(1));
        assert_eq!(judged, [(0, "ok".to_owned(), Fate::Confirmed), (1, "ok".to_owned(), Fate::PushedOut)]);
    }

    #[test]
    fn only_those_have_a_slot_of_whose_one_request_every_choice_speaks() {
        let reads =
            |number| Literal { holds: true, fact: Fact::LastRead { client: BOB, is: vec![Value::Int(number)] } };
        let ok = |client, nth| ends(client, nth, OutcomeWord::Ok);
        let asked = question(vec![vec![ok(ALICE, 1), ok(BOB, 2), reads(2)], vec![reads(3)]]);
        assert_eq!(seen(&asked, Some(0), Progress::Running), [(1, "2".to_owned(), Fate::Open)]);
        assert_eq!(seen(&question(vec![vec![ok(ALICE, 1)], vec![ok(ALICE, 2)]]), Some(0), Progress::Asked), []);
    }

    #[test]
    fn no_ok_covers_a_refusal_and_does_not_decide_one() {
        assert_eq!(fate(NO_OK, "refused"), Some(Fate::Confirmed));
        assert_eq!(fate("refused", NO_OK), None);
        assert_eq!(fate("ok", NO_OK), Some(Fate::PushedOut));
    }
}
