//! A learner's predicted response for each client, in the word or two that fit on the client's card.

use netsplit_session::lesson::{AnswerChoice, ClaimedOutcome, Fact, Literal, MultipleChoice, Predicate};
use netsplit_sim::base::ClientId;
use netsplit_sim::protocol::Update;

use crate::describe::{format_values, unquoted};

/// A learner's prediction of one client's response, shown on that client's card.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CardPrediction {
    pub client: ClientId,
    /// The predicted response. Empty until the learner chooses an answer.
    pub text: String,
    /// Whether it is an acknowledgement, for which "ok" is enough where there is little room.
    pub is_ack: bool,
    pub status: PredictionStatus,
    /// The request that the question is about, if it is known before the run.
    pub request: Option<Update>,
}

/// Whether a prediction is still open, or turned out right or wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PredictionStatus {
    /// The question is on the screen.
    Asked,
    /// The run that decides it hasn't finished.
    Pending,
    Correct,
    /// The client got a different response.
    Incorrect,
}

impl PredictionStatus {
    /// The CSS class for this status.
    #[must_use]
    pub fn class(self) -> &'static str {
        match self {
            Self::Asked => "asked",
            Self::Pending => "open",
            Self::Correct => "confirmed",
            Self::Incorrect => "pushed-out",
        }
    }
}

/// The phase of a prediction question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuestionPhase {
    /// The question is on the screen.
    Asked,
    /// The run that decides the question is playing.
    Running,
    /// The run has shown that the choice with this index is right.
    Decided(usize),
}

/// The responses that the learner's answer (`chosen`) predicts, to show on the clients' cards. It covers the clients
/// for which every choice predicts the response to the same request.
#[must_use]
pub fn card_predictions(
    question: &MultipleChoice,
    chosen: Option<usize>,
    progress: QuestionPhase,
) -> Vec<CardPrediction> {
    let mut clients: Vec<ClientId> = question
        .choices
        .iter()
        .take(1)
        .flat_map(literals)
        .filter_map(|literal| Some(response_in(literal)?.0))
        .collect();
    netsplit_sim::base::sort(&mut clients);
    clients.dedup();
    let guess = |client: ClientId| {
        let all: Vec<(Option<u32>, Response)> =
            question.choices.iter().map(|choice| predicted_response(choice, client)).collect::<Option<_>>()?;
        let mut requests = all.iter().filter_map(|(nth, _)| *nth);
        if requests.next().is_some_and(|first| requests.any(|nth| nth != first)) {
            return None;
        }
        let response = |at: usize| all.get(at).map(|(_, response)| response);
        let own = chosen.and_then(response);
        let is_ack = own == Some(&Response::Acknowledged);
        let text = own.map(|own| own.label().to_owned());
        let fate = match progress {
            QuestionPhase::Asked => {
                return Some(CardPrediction {
                    client,
                    text: text.unwrap_or_default(),
                    is_ack,
                    status: PredictionStatus::Asked,
                    request: None,
                });
            }
            QuestionPhase::Running => PredictionStatus::Pending,
            QuestionPhase::Decided(actual) => judge(own?, response(actual)?)?,
        };
        Some(CardPrediction { client, text: text?, is_ack, status: fate, request: None })
    };
    clients.into_iter().filter_map(guess).collect()
}

/// The response that a choice predicts.
#[derive(PartialEq, Eq)]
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
    fn from_outcome(outcome: ClaimedOutcome) -> Self {
        match outcome {
            ClaimedOutcome::Ok => Self::Acknowledged,
            ClaimedOutcome::Failed => Self::Rejected,
            ClaimedOutcome::Unknown | ClaimedOutcome::Open => Self::Unanswered,
        }
    }

    fn label(&self) -> &str {
        match self {
            Self::Read(values) => values,
            Self::Acknowledged => "acknowledged",
            Self::Rejected => "rejected",
            Self::Unanswered => "no answer",
            Self::NotAcknowledged => "no ack",
        }
    }
}

/// Compares a predicted response with the actual one. `None` if the right choice is too vague to decide: "no ack" leaves
/// open whether the request was rejected.
fn judge(predicted: &Response, actual: &Response) -> Option<PredictionStatus> {
    match (predicted, actual) {
        _ if predicted == actual => Some(PredictionStatus::Correct),
        (Response::NotAcknowledged, Response::Rejected | Response::Unanswered) => Some(PredictionStatus::Correct),
        (Response::Rejected | Response::Unanswered, Response::NotAcknowledged) => None,
        _ => Some(PredictionStatus::Incorrect),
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

    fn seen(
        question: &MultipleChoice,
        chosen: Option<usize>,
        progress: QuestionPhase,
    ) -> Vec<(u8, String, PredictionStatus)> {
        card_predictions(question, chosen, progress).into_iter().map(|it| (it.client.0, it.text, it.status)).collect()
    }

    #[test]
    fn each_client_is_judged_separately() {
        let both = |alice, bob| vec![ends(ALICE, 2, alice), ends(BOB, 1, bob)];
        let asked = question(vec![
            both(ClaimedOutcome::Ok, ClaimedOutcome::Ok),
            both(ClaimedOutcome::Ok, ClaimedOutcome::Failed),
        ]);
        assert_eq!(
            seen(&asked, None, QuestionPhase::Asked),
            [(0, String::new(), PredictionStatus::Asked), (1, String::new(), PredictionStatus::Asked)]
        );
        assert_eq!(seen(&asked, None, QuestionPhase::Running), [], "who skips has made no guess");
        let judged = seen(&asked, Some(0), QuestionPhase::Decided(1));
        assert_eq!(
            judged,
            [
                (0, "acknowledged".to_owned(), PredictionStatus::Correct),
                (1, "acknowledged".to_owned(), PredictionStatus::Incorrect)
            ]
        );
    }

    #[test]
    fn client_has_a_prediction_only_if_all_choices_cover_the_same_request() {
        let reads =
            |number| Literal { holds: true, fact: Fact::LastRead { client: BOB, is: vec![Value::Int(number)] } };
        let ok = |client, nth| ends(client, nth, ClaimedOutcome::Ok);
        let asked = question(vec![vec![ok(ALICE, 1), ok(BOB, 2), reads(2)], vec![reads(3)]]);
        assert_eq!(seen(&asked, Some(0), QuestionPhase::Running), [(1, "2".to_owned(), PredictionStatus::Pending)]);
        assert_eq!(seen(&question(vec![vec![ok(ALICE, 1)], vec![ok(ALICE, 2)]]), Some(0), QuestionPhase::Asked), []);
    }

    #[test]
    fn not_acknowledged_covers_a_rejection_but_does_not_imply_one() {
        assert_eq!(judge(&Response::NotAcknowledged, &Response::Rejected), Some(PredictionStatus::Correct));
        assert_eq!(judge(&Response::Rejected, &Response::NotAcknowledged), None);
        assert_eq!(judge(&Response::Acknowledged, &Response::NotAcknowledged), Some(PredictionStatus::Incorrect));
    }
}
