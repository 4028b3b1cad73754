//! A learner's predicted response for each client, in the word or two that fit on the client's card.

use netsplit_check::Consistency;
use netsplit_session::lesson::{AnswerChoice, ClaimedOutcome, Fact, Literal, MultipleChoice, Predicate};
use netsplit_sim::base::ClientId;
use netsplit_view::stage::client_cards::CardPrediction;
use netsplit_view::text::describe::{format_values, unquoted};

/// Whether a client's result can decide the question. If it is only about the nodes, the latest result is beside the point.
#[must_use]
pub fn is_about_requests(question: &MultipleChoice) -> bool {
    question.choices.iter().flat_map(|choice| choice.shows.literals()).any(|literal| {
        matches!(
            literal.fact,
            Fact::Operations { .. }
                | Fact::Outcome { .. }
                | Fact::LastOutcome { .. }
                | Fact::LastRead { .. }
                | Fact::LastTook { .. }
                | Fact::StaleReads(_)
                | Fact::Satisfies(_)
                | Fact::Violates(_)
        )
    })
}

/// The clients whose responses a question is about.
#[must_use]
pub fn asked_clients(question: &MultipleChoice) -> Vec<ClientId> {
    let facts = question.choices.iter().flat_map(|choice| choice.shows.literals());
    facts.flat_map(|literal| literal.fact.names().clients).collect()
}

/// Whether a question is about a weaker consistency model than linearizability, whose verdict is otherwise folded away.
#[must_use]
pub fn is_about_weaker_models(question: &MultipleChoice) -> bool {
    let mut facts = question.choices.iter().flat_map(|choice| choice.shows.literals());
    facts.any(
        |it| matches!(it.fact, Fact::Satisfies(model) | Fact::Violates(model) if model != Consistency::Linearizable),
    )
}

/// The responses that the learner's answer (`chosen`) predicts, to show on the clients' cards. It covers the clients
/// for which every choice predicts the response to the same request.
#[must_use]
pub fn card_predictions(question: &MultipleChoice, chosen: Option<usize>) -> Vec<CardPrediction> {
    let mut clients: Vec<ClientId> = question
        .choices
        .iter()
        .take(1)
        .flat_map(literals)
        .filter_map(|literal| Some(response_in(literal)?.0))
        .collect();
    netsplit_sim::base::sort(&mut clients);
    clients.dedup();
    let predict = |client: ClientId| {
        let all: Vec<(Option<u32>, Response)> =
            question.choices.iter().map(|choice| predicted_response(choice, client)).collect::<Option<_>>()?;
        let mut requests = all.iter().filter_map(|(nth, _)| *nth);
        if requests.next().is_some_and(|first| requests.any(|nth| nth != first)) {
            return None;
        }
        let wordings = chosen.and_then(|at| all.get(at)).map(|(_, response)| response.wordings());
        Some(CardPrediction { client, wordings: wordings.unwrap_or_default(), request: None })
    };
    clients.into_iter().filter_map(predict).collect()
}

/// The response that a choice predicts.
enum Response {
    /// The values that a read returns, formatted.
    Read(String),
    Acknowledged,
    Rejected,
    Unanswered,
    /// Either rejected or unanswered.
    NotAcknowledged,
}

impl Response {
    /// The response that a client sees for an outcome. An unknown outcome and a pending request both count as
    /// unanswered.
    fn from_outcome(outcome: ClaimedOutcome) -> Self {
        match outcome {
            ClaimedOutcome::Ok => Self::Acknowledged,
            ClaimedOutcome::Failed => Self::Rejected,
            ClaimedOutcome::Unknown | ClaimedOutcome::Open => Self::Unanswered,
        }
    }

    /// The labels that can stand for this response on a client's card, the most specific first.
    fn wordings(&self) -> Vec<String> {
        let words: &[&str] = match self {
            Self::Read(values) => &[values],
            Self::Acknowledged => &["acknowledged", "ok"],
            Self::Rejected => &["rejected", "no ack"],
            Self::Unanswered => &["no response", "no ack"],
            Self::NotAcknowledged => &["no ack"],
        };
        words.iter().map(|&words| words.to_owned()).collect()
    }
}

/// The conditions on the run that certainly hold if this answer to a multiple-choice question is right.
fn literals(choice: &AnswerChoice) -> &[Literal] {
    match &choice.shows {
        Predicate::Any(any) if any.len() > 1 => &[],
        shows => shows.literals(),
    }
}

/// The response that a choice predicts for a client, and the number of the request. A predicted read value takes
/// precedence over a predicted outcome.
fn predicted_response(choice: &AnswerChoice, client: ClientId) -> Option<(Option<u32>, Response)> {
    let own = literals(choice).iter().filter_map(response_in).filter(|(of, ..)| *of == client);
    own.map(|(_, nth, response)| (nth, response)).min_by_key(|(nth, _)| nth.is_some())
}

/// The client, request number and response that a literal asserts, if it is about a response.
fn response_in(literal: &Literal) -> Option<(ClientId, Option<u32>, Response)> {
    match (&literal.fact, literal.holds) {
        (Fact::LastRead { client, is }, true) => Some((*client, None, Response::Read(unquoted(&format_values(is))))),
        (Fact::Outcome { client, nth, is }, true) => Some((*client, Some(*nth), Response::from_outcome(*is))),
        (Fact::Outcome { client, nth, is: ClaimedOutcome::Ok }, false) => {
            Some((*client, Some(*nth), Response::NotAcknowledged))
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::protocol::Value;

    const ALICE: ClientId = ClientId(0);
    const BOB: ClientId = ClientId(1);

    fn ends(client: ClientId, nth: u32, is: ClaimedOutcome) -> Literal {
        Literal { holds: true, fact: Fact::Outcome { client, nth, is } }
    }

    fn question(choices: Vec<Vec<Literal>>) -> MultipleChoice {
        let choice =
            |all| AnswerChoice { text: Vec::new(), why: Vec::new(), is_right: false, shows: Predicate::All(all) };
        MultipleChoice { text: Vec::new(), choices: choices.into_iter().map(choice).collect() }
    }

    fn seen(question: &MultipleChoice, chosen: Option<usize>) -> Vec<(ClientId, Option<String>)> {
        card_predictions(question, chosen).into_iter().map(|it| (it.client, it.wordings.first().cloned())).collect()
    }

    #[test]
    fn a_question_about_the_nodes_alone_is_not_about_requests() {
        let leads = || Literal { holds: true, fact: Fact::Leads(netsplit_sim::base::NodeId(1)) };
        assert!(!is_about_requests(&question(vec![vec![leads()]])));
        assert!(is_about_requests(&question(vec![vec![leads()], vec![ends(BOB, 1, ClaimedOutcome::Ok)]])));
    }

    #[test]
    fn each_client_gets_its_own_part_of_the_answer() {
        let both = |alice, bob| vec![ends(ALICE, 2, alice), ends(BOB, 1, bob)];
        let asked = question(vec![
            both(ClaimedOutcome::Ok, ClaimedOutcome::Ok),
            both(ClaimedOutcome::Ok, ClaimedOutcome::Failed),
        ]);
        assert_eq!(seen(&asked, None), [(ALICE, None), (BOB, None)]);
        assert_eq!(
            seen(&asked, Some(1)),
            [(ALICE, Some("acknowledged".to_owned())), (BOB, Some("rejected".to_owned()))]
        );
    }

    #[test]
    fn client_has_a_prediction_only_if_all_choices_cover_the_same_request() {
        let reads =
            |number| Literal { holds: true, fact: Fact::LastRead { client: BOB, is: vec![Value::Int(number)] } };
        let ok = |client, nth| ends(client, nth, ClaimedOutcome::Ok);
        let asked = question(vec![vec![ok(ALICE, 1), ok(BOB, 2), reads(2)], vec![reads(3)]]);
        assert_eq!(seen(&asked, Some(0)), [(BOB, Some("2".to_owned()))]);
        assert_eq!(seen(&question(vec![vec![ok(ALICE, 1)], vec![ok(ALICE, 2)]]), Some(0)), []);
    }
}
