//! The last entries of each node's log, and when they are worth drawing.

use netsplit_sim::base::{NodeId, SimDuration};
use netsplit_sim::protocol::Role;

use super::{Now, SHOWN_ENTRIES};
use crate::facts::{Hue, SeenBy};
use crate::family::run_view::view_of;
use crate::playback::Playback;
use crate::stage::values_on_discs::{is_applied_early, write_hue};
use crate::stage::{NodeFrame, StageFrame};
use crate::text::values::short_operation;
use crate::trace::index::{TracedCommand, TracedEntry};

/// How long the logs stay after a partition has healed, so that entries can be seen being overwritten.
const AFTERMATH: SimDuration = SimDuration::from_millis(2_500);

/// The end of one node's log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeLog {
    pub node: NodeId,
    /// Whether its node believes that it leads.
    pub is_leaders: bool,
    pub entries: Vec<LogCell>,
}

/// One entry of a node's log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogCell {
    pub index: u64,
    /// 0 for a hole: a slot in which this node has accepted nothing.
    pub term: u64,
    /// What the protocol calls a term.
    pub term_name: &'static str,
    /// What it writes, in a few characters; a dash if it is no client's operation.
    pub text: String,
    pub hue: Hue,
    /// Whether this node knows that it is committed.
    pub is_committed: bool,
    /// Whether it is the no-op with which a leader opens its term.
    pub is_noop: bool,
}

impl LogCell {
    #[must_use]
    pub fn is_hole(&self) -> bool {
        self.text.is_empty() && self.term == 0
    }

    /// Its term, in short: "t2".
    #[must_use]
    pub fn term_label(&self) -> String {
        if self.is_hole() { String::new() } else { format!("{}{}", &self.term_name[..1], self.term) }
    }

    /// Whether its text needs a wider cell.
    #[must_use]
    pub fn is_wide(&self) -> bool {
        self.text.chars().count() > 2
    }
}

impl NodeLog {
    /// The log as a sentence.
    pub(super) fn summary(&self) -> String {
        let entry = |cell: &LogCell| {
            let (text, state) = (
                if cell.is_noop { "no-op" } else { &cell.text },
                ["not known to be ", ""][usize::from(cell.is_committed)],
            );
            match cell.is_hole() {
                true => "an empty slot".to_owned(),
                false => format!("{text} of {} {}, {state}committed", cell.term_name, cell.term),
            }
        };
        format!("{}’s log ends with {}.", self.node, self.entries.iter().map(entry).collect::<Vec<_>>().join("; "))
    }
}

/// The last `count` entries of each running node that the frame's viewpoint can see, if it has any.
#[must_use]
pub fn log_tails(playback: &Playback, frame: &StageFrame, count: usize) -> Vec<NodeLog> {
    let cluster = playback.session().cluster();
    let is_observed = frame.nodes.iter().all(|node| !node.is_hidden);
    let log = |node: &NodeFrame| {
        let (entries, committed) = view_of(cluster).log_tail(node.id, count)?;
        let is_committed = |entry: &TracedEntry| {
            entry.index <= committed
                && !entry.request.is_some_and(|it| is_observed && is_applied_early(playback, it.op))
        };
        let hue = |entry: &TracedEntry| match entry.request.filter(|_| is_observed) {
            Some(request) if !is_committed(entry) => write_hue(playback, &frame.write_colours, request.op),
            Some(request) => frame.write_colours.hue_of(request.op),
            None => Hue::Neutral,
        };
        let cell = |entry: &TracedEntry| {
            let is_noop = entry.content == TracedCommand::Noop;
            let text = match &entry.content {
                TracedCommand::Operation(operation) => short_operation(operation),
                TracedCommand::Hole => String::new(),
                _ => "–".to_owned(),
            };
            // A counter's colours stand for histories, and a no-op belongs to the one that follows it. Elsewhere they stand for writes.
            let next = entries.iter().find(|next| is_noop && (next.index, next.term) == (entry.index + 1, entry.term));
            let (index, term, hue) =
                (entry.index, entry.term, hue(next.filter(|_| frame.has_counter).unwrap_or(entry)));
            LogCell {
                index,
                term,
                term_name: frame.terms.election.term_name(),
                text,
                hue,
                is_committed: is_committed(entry),
                is_noop,
            }
        };
        let is_leaders = cluster.observation(node.id).is_some_and(|seen| seen.role == Role::Leader);
        (!entries.is_empty()).then(|| NodeLog {
            node: node.id,
            is_leaders,
            entries: entries.iter().map(cell).collect(),
        })
    };
    frame.nodes.iter().filter(|node| !node.is_hidden).filter_map(log).collect()
}

/// The logs to draw under the nodes when a lesson asks for logs: none if the protocol has a board that shows them.
#[must_use]
pub fn logs_without_board(playback: &Playback, frame: &StageFrame) -> Vec<NodeLog> {
    match view_of(playback.session().cluster()).log_board(SeenBy::Observer) {
        Some(_) => Vec::new(),
        None => log_tails(playback, frame, SHOWN_ENTRIES),
    }
}

/// The logs of a consensus cluster while it `has_rival` leaders, or a partition has left entries of an earlier term behind.
pub(super) fn disagreeing_logs(now: &Now<'_>, has_rival: bool) -> Vec<NodeLog> {
    let cut = now.last_cut(now.all_nodes(), now.all_nodes());
    let is_recent = cut.is_some_and(|cut| cut.until.is_none_or(|end| !now.has_passed(end) || now.age(end) < AFTERMATH));
    let newest = now.leaders().max().filter(|_| !now.index.is_primary_backup() && (has_rival || is_recent));
    let Some((term, _)) = newest else { return Vec::new() };
    let logs = log_tails(now.playback, now.frame, SHOWN_ENTRIES);
    let is_stranded = |log: &NodeLog| log.entries.last().is_some_and(|last| !last.is_committed && last.term < term);
    let loss = now.index.losses().iter().rfind(|loss| now.has_passed(loss.when) && !loss.by_crash);
    let was_overwritten = loss.is_some_and(|loss| now.age(loss.when) < AFTERMATH);
    if has_rival || was_overwritten || logs.iter().any(is_stranded) { logs } else { Vec::new() }
}
