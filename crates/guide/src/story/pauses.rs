//! The narration of a leader that steps down, and of siblings: a client reads them, or merges them and drops adds.

use std::collections::BTreeSet;

use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_session::lesson::hands::manual_key;
use netsplit_sim::base::{ClientId, OpId};
use netsplit_view::stage::client_cards::lost_writes;
use netsplit_view::text::describe::count;
use netsplit_view::trace::index::{SiblingRead, TracePoint};

use super::panel::{StoryAction, StoryChoice, StoryPanel, headline_or};
use super::situation::Situation;
use super::state::number_word;

/// A value that a client could write in place of the siblings that it has read, and what that would do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SiblingChoice {
    pub value: i64,
    /// "Drop Alice’s two adds".
    pub effect: String,
    /// The client whose adds it keeps while it drops another's.
    pub keeps: Option<ClientId>,
}

impl Situation<'_> {
    /// The narration where the run has paused for a step-down or for a read of siblings.
    pub(super) fn pause(&self) -> Option<StoryPanel> {
        let mechanisms = &self.frame.mechanisms;
        let Some(step) = &mechanisms.step_down else { return self.sibling_read(mechanisms.sibling_read.as_ref()?) };
        let index = self.playback.trace_index();
        let is_acknowledged = |op: &OpId| index.operation(*op).is_some_and(|it| it.is_acknowledged());
        let detail = match (&step.requests[..], self.whose_adds(&step.requests)) {
            ([], _) => format!("{}’s entries replace its own, none of which is a client’s.", step.leader),
            (requests, adds) if requests.iter().any(is_acknowledged) => {
                format!("{}’s entries replace {adds}.", step.leader)
            }
            (requests, adds) => {
                let which = if requests.len() == 1 { "It wasn’t" } else { "None was" };
                format!(
                    "{}’s entries replace {adds}. {which} acknowledged, so no acknowledged write is lost with them.",
                    step.leader
                )
            }
        };
        let panel = StoryPanel::new(&format!("{} saw a higher term and stepped down.", step.node), &detail);
        Some(panel.offering(Some(StoryChoice::Main(StoryAction::Continue))))
    }

    fn sibling_read(&self, read: &SiblingRead) -> Option<StoryPanel> {
        let reader = self.client_name(self.playback.trace_index().operation(read.op)?.client);
        let values = number_word(read.options.len() - 1).to_lowercase();
        let headline = headline_or(
            format!("Siblings: {reader}’s read returned {values} values."),
            "Siblings: a read returned several values.",
        );
        let detail = "The versions are concurrent, so none of them replaces another. Only a client’s write can.";
        Some(StoryPanel::new(&headline, detail).offering(Some(StoryChoice::Optional(StoryAction::ReplayWithCrdt))))
    }

    /// What the client that has read siblings could write back.
    pub(super) fn sibling_choices(&self, read: &SiblingRead) -> Vec<SiblingChoice> {
        let clients = |ops: &[OpId]| self.clients_of(ops);
        let all: Vec<OpId> = read.options.iter().flat_map(|option| option.dropped.iter().copied()).collect();
        let choices = read.options.iter().map(|option| {
            let kept: Vec<ClientId> = clients(&all).difference(&clients(&option.dropped)).copied().collect();
            match &option.dropped[..] {
                [] => SiblingChoice {
                    value: option.value,
                    effect: "Keep all, using the app’s own log".to_owned(),
                    keeps: None,
                },
                dropped => SiblingChoice {
                    value: option.value,
                    effect: format!("Drop {}", self.whose_adds(dropped)),
                    keeps: kept.first().copied(),
                },
            }
        });
        choices.collect()
    }

    /// The narration once a client has merged siblings since a heal, and so dropped acknowledged adds.
    pub(super) fn client_merge(&self, healed: TracePoint) -> Option<StoryPanel> {
        let (index, seen, scenario) = (self.playback.trace_index(), self.playback.records_at_cursor(), self.scenario());
        scenario.system.capabilities().conflict_rule(&manual_key(scenario)).filter(|it| *it == Conflicts::Siblings)?;
        let since = index.client_merges().iter().filter(|merge| (healed.record.0..seen).contains(&merge.when.record.0));
        let lost = lost_writes(self.playback);
        let (merge, dropped) = since.into_iter().find_map(|merge| {
            let dropped: Vec<OpId> = merge.dropped.iter().copied().filter(|op| lost.contains(op)).collect();
            (!dropped.is_empty()).then_some((merge, dropped))
        })?;
        let client = self.client_name(index.operation(merge.op)?.client);
        let adds = if dropped.len() == 1 {
            "an add".to_owned()
        } else {
            format!("{} adds", number_word(dropped.len()).to_lowercase())
        };
        let headline =
            headline_or(format!("{client}’s merge dropped {adds}."), "A client’s merge dropped acknowledged adds.");
        let detail = format!(
            "The database kept the siblings, but {client} built on only one of them, without {}.",
            self.whose_adds(&dropped)
        );
        Some(
            StoryPanel { shows_violation: true, ..StoryPanel::new(&headline, &detail) }
                .offering(Some(StoryChoice::Optional(StoryAction::ReplayWithCrdt))),
        )
    }

    fn clients_of(&self, ops: &[OpId]) -> BTreeSet<ClientId> {
        ops.iter().filter_map(|op| Some(self.playback.trace_index().operation(*op)?.client)).collect()
    }

    /// Names some adds by their number, and by their client if they have only one: "two of Alice’s adds".
    pub(super) fn whose_adds(&self, ops: &[OpId]) -> String {
        let clients = self.clients_of(ops);
        match clients.first().filter(|_| clients.len() == 1) {
            Some(client) => {
                format!("{} of {}’s adds", number_word(ops.len()).to_lowercase(), self.client_name(*client))
            }
            None => count(ops.len() as u64, "add", "adds"),
        }
    }
}
