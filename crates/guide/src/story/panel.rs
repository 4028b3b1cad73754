//! What the narration consists of: its two texts and its buttons.

use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_sim::base::ClientId;
use netsplit_sim::base::SimTime;
use netsplit_sim::protocol::Class;

use super::question::Answer;
use super::statement::Statement;
use crate::setup::{Change, Mode};

/// The most characters in a headline, so that it fits on one line beside its button.
pub const HEADLINE_MAX: usize = 48;

/// The narration and the buttons above the stage.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoryPanel {
    /// What the texts say about the run. An author's texts have no statements.
    pub statements: Vec<Statement>,
    pub headline: String,
    pub detail: String,
    /// What a phone shows in place of the detail, in about 50 characters. Empty if the headline is enough.
    pub gist: String,
    /// Whether the narration reports a lost write or another violated guarantee.
    pub shows_violation: bool,
    /// The buttons, the main one first.
    pub choices: Vec<StoryChoice>,
    /// Whether the user's prediction was right, and a label that says so, once the run has decided it.
    pub verdict: Option<(bool, String)>,
    /// Whether the headline only says that all nodes are connected, so that a lesson has something better to say.
    pub is_status: bool,
    /// Whether nothing more will happen until the user acts, so that playback can stop.
    pub is_finished: bool,
}

/// A button or link beside the narration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StoryChoice {
    /// The obvious next thing to do.
    Main(StoryAction),
    /// Something that the user may do, while the run or the panel has more to show.
    Optional(StoryAction),
    /// Skip ahead to the partition or the question.
    Skip { label: &'static str, to: SimTime },
    /// The answer to the prediction with this index.
    Answer(usize, Answer),
    /// Continue without answering. Holds the button's label.
    Continue(&'static str),
    /// Open another run or a lesson at this URL.
    Open { label: String, address: String },
}

/// Something that a button does to the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StoryAction {
    /// Cut the leader off in a minority.
    Partition,
    /// Replay the partition under AP.
    ReplayAsAvailable,
    /// Play on from a merge or a leader's stepping down, where playback has paused.
    Continue,
    /// Let a client read the siblings that the replicas hold.
    ReadSiblings(ClientId),
    /// Heal a partition of two sides.
    Heal,
    /// Heal any other set of cut links.
    HealAll,
    /// Pause where the next message arrives.
    NextMessage,
    /// Deliver all held messages, and go on holding new ones.
    DeliverAll,
    /// Deliver them, and let all links work as usual.
    StopHolding,
    ReplayWithoutQuorum,
    ReplayWithQuorum,
    ReplayWithFencing,
    ReplayWithCheckQuorum,
    ReplayWithCrdt,
    ReplayWithLww,
    /// Switch to this PACELC class.
    TryClass(Class),
    /// Offer the well-known databases, at the end of the first minute.
    AskDatabase,
    /// Start over with the home run.
    Restart,
}

impl StoryAction {
    /// Whether it takes the first minute a step further, as opposed to offering something else at its end.
    #[must_use]
    pub fn advances_story(self) -> bool {
        matches!(self, Self::Partition | Self::ReplayAsAvailable | Self::Heal | Self::HealAll)
    }

    /// The change of settings with which it replays the run, if that is what it does.
    #[must_use]
    pub fn change(self) -> Option<Change> {
        Some(match self {
            Self::ReplayWithoutQuorum => Change::Mode(Mode::Ap),
            Self::ReplayWithQuorum => Change::Mode(Mode::Cp),
            Self::ReplayWithFencing => Change::Fencing(true),
            Self::ReplayWithCheckQuorum => Change::CheckQuorum(true),
            Self::ReplayWithCrdt => Change::Conflicts(Conflicts::Counter),
            Self::ReplayWithLww => Change::Conflicts(Conflicts::LastWriterWins),
            Self::TryClass(class) => Change::Class(class),
            _ => return None,
        })
    }

    /// The label of its button.
    #[must_use]
    pub fn label(self) -> String {
        match self {
            Self::Partition => "Cut it for me",
            Self::ReplayAsAvailable => "What if both sides answered?",
            Self::Continue => "Continue",
            Self::ReadSiblings(_) => "Read them",
            Self::Heal => "Heal the partition",
            Self::HealAll => "Heal all links",
            Self::NextMessage => "Next message",
            Self::DeliverAll => "Deliver all",
            Self::StopHolding => "Stop holding",
            Self::ReplayWithoutQuorum => "Replay without a quorum",
            Self::ReplayWithQuorum => "Replay with a quorum",
            Self::ReplayWithFencing => "Replay with fencing",
            Self::ReplayWithCheckQuorum => "Replay with CheckQuorum",
            Self::ReplayWithCrdt => "Replay with a CRDT",
            Self::ReplayWithLww => "Replay with LWW",
            Self::TryClass(class) => return format!("Try {class}"),
            Self::AskDatabase => "Which database do you use?",
            Self::Restart => "Start over",
        }
        .to_owned()
    }
}

impl StoryPanel {
    /// A narration without buttons.
    pub(super) fn new(headline: &str, detail: &str) -> Self {
        Self { headline: headline.to_owned(), detail: detail.to_owned(), ..Self::default() }
    }

    /// A narration that makes these statements, and has no texts or buttons yet.
    pub(super) fn of(statements: Vec<Statement>) -> Self {
        Self { shows_violation: statements.iter().any(Statement::is_violation), statements, ..Self::default() }
    }

    /// The same narration with this as its only button.
    pub(super) fn offering(self, choice: Option<StoryChoice>) -> Self {
        Self { choices: choice.into_iter().collect(), ..self }
    }

    /// The obvious next thing to do; `None` while the run has more to show.
    #[must_use]
    pub fn main_action(&self) -> Option<StoryAction> {
        match self.choices.first() {
            Some(StoryChoice::Main(action)) => Some(*action),
            _ => None,
        }
    }

    /// Shortens a headline that is too long to its first sentence, and moves the rest to the line under it. If there is
    /// no headline, or its first sentence is too long as well, `fallback` takes its place.
    pub(super) fn fitted(mut self, fallback: &str) -> Self {
        let long = std::mem::take(&mut self.headline);
        let (headline, rest) = match long.split_once(". ") {
            _ if fits(&long) => (long.clone(), ""),
            Some((first, rest)) if first.chars().count() < HEADLINE_MAX => (format!("{first}."), rest),
            _ => (fallback.to_owned(), long.as_str()),
        };
        Self { headline, detail: format!("{rest} {}", self.detail).trim().to_owned(), ..self }
    }
}

/// Whether a text can be a headline.
pub(super) fn fits(text: &str) -> bool {
    (1..=HEADLINE_MAX).contains(&text.chars().count())
}

/// The specific headline if it fits, which depends on the names in it, or else the general one.
pub(super) fn headline_or(specific: String, general: &str) -> String {
    if fits(&specific) { specific } else { general.to_owned() }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fitted(headline: &str) -> (String, String) {
        let panel = StoryPanel::new(headline, "More.").fitted("Fallback.");
        (panel.headline, panel.detail)
    }

    #[test]
    fn a_long_headline_moves_to_the_line_and_loses_nothing() {
        let long = "This sentence is a good deal longer than a headline may be.";
        assert_eq!(fitted("Short. Two."), ("Short. Two.".into(), "More.".into()));
        assert_eq!(fitted(&format!("Short. {long}")), ("Short.".into(), format!("{long} More.")));
        assert_eq!(fitted(long), ("Fallback.".into(), format!("{long} More.")));
        assert_eq!(fitted(""), ("Fallback.".into(), "More.".into()));
    }
}
