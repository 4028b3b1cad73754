//! The question that a story asks before its run shows the answer, and what the user is told to answer it.

use netsplit_session::lesson::{Scenario, StoryPrediction};
use netsplit_sim::base::{ClientId, SimTime};
use netsplit_sim::protocol::{Operation, Update};
use netsplit_sim::sim::Command;
use netsplit_view::facts::Hue;
use netsplit_view::playback::Playback;
use netsplit_view::stage::StageFrame;
use netsplit_view::text::describe::{Names, unquoted};

use super::narration::StoryProgress;
use super::panel::{StoryChoice, StoryPanel, fits};

/// The most steps that are announced. A longer list would push the answers out of sight.
const MAX_STEPS: usize = 4;

/// A prediction that the user has yet to make.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    pub title: String,
    /// The database's settings, or the situation at the question. Never the outcome.
    pub premise: String,
    /// What the script does between the question and its answer. Empty if that is too much to list.
    pub coming: Vec<String>,
    pub text: String,
    /// Empty until the run has reached the question.
    pub answers: Vec<Answer>,
    /// When the run pauses for it.
    pub at: SimTime,
    /// The label of the button that plays on without an answer.
    pub skip_label: &'static str,
    /// The id of the known database that the run is about, if any.
    pub database: Option<String>,
}

/// An answer to a prediction, with the value that it refers to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    pub label: String,
    pub value: Option<(Hue, String)>,
}

impl Question {
    /// The question of the story that the user follows, from the story's start until it is answered.
    #[must_use]
    pub fn open(playback: &Playback, frame: &StageFrame, reader: &StoryProgress) -> Option<Self> {
        let (bet, scenario) = (reader.open_prediction(playback)?, playback.session().scenario());
        let (is_due, is_of_database) = (playback.session().now().time >= bet.at, scenario.story.is_of_database());
        let hue = |client| frame.cards.iter().find(|card| card.client == client).map_or(Hue::Neutral, |card| card.hue);
        let value = |client: ClientId| Some((hue(client), last_acknowledged_value(playback, client)?));
        let answers = bet.answers.iter().map(|it| Answer { label: it.say.clone(), value: it.client.and_then(value) });
        let planned = planned_commands(scenario, bet);
        let heals_next = bet.mends || matches!(planned.first(), Some((_, Command::HealAll)));
        Some(Self {
            title: scenario.title.clone(),
            premise: match (is_of_database, is_due) {
                (true, _) => scenario.summary.clone(),
                (false, true) => bet.say.clone(),
                (false, false) => String::new(),
            },
            coming: if is_due { announce(scenario, &planned).unwrap_or_default() } else { Vec::new() },
            text: bet.ask.clone(),
            answers: answers.filter(|_| is_due).collect(),
            at: bet.at,
            skip_label: if heals_next { "Just heal it" } else { "Just show me" },
            database: is_of_database.then(|| scenario.id.clone()),
        })
    }

    /// The question as a headline with buttons, for an embed, which has no panel. `None` until it is due.
    #[must_use]
    pub fn as_narration(playback: &Playback, frame: &StageFrame, reader: &StoryProgress) -> Option<StoryPanel> {
        let question = Self::open(playback, frame, reader).filter(|it| !it.answers.is_empty())?;
        let (ask, say) = (&question.text, &reader.open_prediction(playback)?.say);
        let panel = match ask.rsplit_once(". ") {
            _ if fits(ask) => StoryPanel::new(ask, say),
            Some((premise, last)) if fits(last) => StoryPanel::new(last, &format!("{say} {premise}.")),
            _ => StoryPanel::new("What do you predict?", &format!("{say} {ask}")),
        };
        let answers = question.answers.into_iter().enumerate().map(|(at, answer)| StoryChoice::Answer(at, answer));
        Some(StoryPanel { choices: answers.chain([StoryChoice::Continue(question.skip_label)]).collect(), ..panel })
    }
}

/// The commands that a scenario has scheduled between its question and the answer, in order.
#[must_use]
pub fn planned_commands(scenario: &Scenario, bet: &StoryPrediction) -> Vec<(SimTime, Command)> {
    let is_between = |(at, _): &&(SimTime, Command)| *at > bet.at && *at <= bet.decided;
    let mut all: Vec<(SimTime, Command)> = scenario.world.schedule.iter().filter(is_between).cloned().collect();
    netsplit_sim::base::sort_by_key(&mut all, |(at, _)| *at);
    all
}

/// One sentence for each fault or heal, and for each client's consecutive requests. `None` unless a few sentences say it all.
fn announce(scenario: &Scenario, planned: &[(SimTime, Command)]) -> Option<Vec<String>> {
    let client_of = |command: &Command| if let Command::Invoke { client, .. } = command { Some(*client) } else { None };
    let steps = planned.chunk_by(|(_, one), (_, next)| client_of(one).is_some() && client_of(one) == client_of(next));
    let sentence = |step: &[(SimTime, Command)]| match &step[0].1 {
        Command::HealAll => Some("The partition heals.".to_owned()),
        Command::Crash { node, .. } => Some(format!("{node} crashes.")),
        Command::Restart(node) if scenario.late_nodes().contains(*node) => Some(format!("{node} starts.")),
        Command::Restart(node) => Some(format!("{node} restarts.")),
        Command::Invoke { client, .. } => {
            let requests = step.iter().filter_map(|(_, it)| match it {
                Command::Invoke { operation, .. } => Some(operation),
                _ => None,
            });
            Some(format!("{} {}.", Names::new(&scenario.world).client(*client), describe_requests(scenario, requests)?))
        }
        _ => None,
    };
    steps.map(sentence).collect::<Option<Vec<String>>>().filter(|all| all.len() <= MAX_STEPS)
}

/// A client's requests for one key: "sets the price to 7, 8, then 9".
fn describe_requests<'a>(scenario: &Scenario, requests: impl Iterator<Item = &'a Operation>) -> Option<String> {
    let mut parts: Vec<String> = Vec::new();
    let mut before: Option<&Operation> = None;
    for request in requests {
        let thing = match before {
            Some(before) if before.key == request.key => "it".to_owned(),
            _ => format!("the {}", scenario.story.things.iter().find(|(key, _)| *key == request.key)?.1),
        };
        let follows_write = before.is_some_and(|it| it.key == request.key && matches!(it.update, Update::Write(_)));
        parts.push(match &request.update {
            Update::Write(value) if follows_write => unquoted(value),
            Update::Write(value) => format!("sets {thing} to {}", unquoted(value)),
            Update::Read => format!("reads {thing}"),
            _ => return None,
        });
        before = Some(request);
    }
    let last = parts.pop()?;
    Some(if parts.is_empty() { last } else { format!("{}, then {last}", parts.join(", ")) })
}

/// The value of a client's last acknowledged write.
fn last_acknowledged_value(playback: &Playback, client: ClientId) -> Option<String> {
    let seen = playback.records_at_cursor();
    playback.trace_index().operations().iter().rev().find_map(|request| match &request.operation.update {
        Update::Write(value) if request.client == client && request.is_acknowledged() => {
            request.ended.as_ref().filter(|(end, _)| end.record.0 < seen).map(|_| value.to_string())
        }
        _ => None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_database_announces_its_requests_and_its_heal() {
        let scenario = netsplit_test_assets::system_with_card("cassandra").0.partition_scenario();
        let planned = planned_commands(&scenario, scenario.story.bet.as_ref().expect("it asks"));
        let steps = [
            "Alice sets the price to 7, 8, then 9.",
            "Bob reads the price, then sets it to 10.",
            "The partition heals.",
        ];
        assert_eq!(announce(&scenario, &planned), Some(steps.map(str::to_owned).to_vec()));
    }

    #[test]
    fn nothing_is_announced_unless_everything_can_be() {
        let scenario = netsplit_test_assets::scenario("two-coasts");
        let unnamed = Command::SetWorkload { client: ClientId(0), on: true };
        assert_eq!(announce(&scenario, &[(SimTime::ZERO, Command::HealAll), (SimTime::ZERO, unnamed)]), None);
    }
}
