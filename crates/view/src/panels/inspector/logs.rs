//! The table that compares a selected node's log with the other nodes' logs, and a sentence about the difference.

use netsplit_session::lesson::Capabilities;
use netsplit_session::lesson::Election;
use netsplit_sim::base::NodeId;

use crate::facts::DisplayRole;
use crate::family::run_view::view_of;
use crate::playback::Playback;
use crate::stage::mechanisms::{LogCell, NodeLog, log_tails};
use crate::stage::{NodeFrame, StageFrame};

/// How many log indexes the table has room for.
const COLUMNS: u64 = 3;

/// How many of the selected node's entries are searched for conflicts at first.
const COMPARED_ENTRIES: u64 = 50;

/// The nodes' logs around the end of the selected node's log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogTable {
    /// How the selected node's log differs from the leader's.
    pub note: String,
    /// The heading of the nodes' column, then that of each slot's: a log index, or for Kafka an offset.
    pub headings: Vec<String>,
    /// The letter before an entry's term or epoch.
    pub term_prefix: char,
    pub rows: Vec<LogTableRow>,
}

/// One node's row in the table of logs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogTableRow {
    pub node: NodeId,
    /// What it has at each column's index.
    pub slots: Vec<LogSlot>,
    /// Its role and term: "follower, term 2".
    pub role: String,
}

/// What a node has at one index of its log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LogSlot {
    Entry(LogCell),
    /// Its log ends earlier, or has a hole here.
    Empty,
    /// It is down, or a snapshot has replaced the entry.
    NotShown,
}

/// How the places in a log are named.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Numbering {
    Entries,
    /// Kafka's, as on the stage: only records count, and the first has offset 0.
    Offsets,
}

impl Numbering {
    /// The last `count` entries of each log. With offsets, the entries are records, and an index is one more than the
    /// record's offset.
    fn tails(self, playback: &Playback, frame: &StageFrame, count: u64) -> Vec<NodeLog> {
        if self != Self::Offsets {
            return log_tails(playback, frame, count as usize);
        }
        let view = view_of(playback.session().cluster());
        // Each epoch has at most one entry that isn't a record.
        let epochs = frame.nodes.iter().filter_map(|node| node.term).max().unwrap_or(0);
        let mut logs = log_tails(playback, frame, (count + epochs) as usize);
        for log in &mut logs {
            let before = view.offset_after(log.node, log.entries[0].index - 1).unwrap_or(0);
            log.entries.retain(|entry| !entry.is_noop);
            (before + 1..).zip(&mut log.entries).for_each(|(index, entry)| entry.index = index);
        }
        logs
    }

    /// The name of the place with this index.
    fn name(self, index: u64) -> String {
        if self == Self::Offsets { (index - 1).to_string() } else { format!("#{index}") }
    }

    /// Names a range of places, at the start of a sentence.
    fn name_range(self, first: u64, last: u64) -> String {
        let (one, many) = if self == Self::Offsets { ("Offset", "Offsets") } else { ("Entry", "Entries") };
        match last - first {
            0 => format!("{one} {}", self.name(first)),
            more => format!("{many} {} {} {}", self.name(first), if more == 1 { "and" } else { "to" }, self.name(last)),
        }
    }

    /// What the log holds, in the singular and the plural.
    fn unit(self) -> (&'static str, &'static str) {
        if self == Self::Offsets { ("record", "records") } else { ("entry", "entries") }
    }
}

impl LogTable {
    /// The table for a selected node. `None` if the protocol has no log, or no visible node has an entry.
    #[must_use]
    pub fn at_cursor(playback: &Playback, frame: &StageFrame, selected: NodeId) -> Option<Self> {
        let view = view_of(playback.session().cluster());
        let has_offsets = frame.nodes.iter().any(|node| view.offset_after(node.id, 0).is_some());
        let numbering = if has_offsets { Numbering::Offsets } else { Numbering::Entries };
        let ends = numbering.tails(playback, frame, 1);
        let longest = ends.iter().map(last_index).max()?;
        let own_end = ends.iter().find(|log| log.node == selected).map_or(longest, last_index);
        let mut compared = COMPARED_ENTRIES;
        let logs = loop {
            let logs = numbering.tails(playback, frame, longest - own_end + compared);
            if compared >= own_end || begins_settled(&logs, selected) {
                break logs;
            }
            compared *= 4;
        };
        // One column beyond the node's own log shows that it is behind.
        let last = longest.min(own_end + 1).max(COLUMNS);
        let indexes: Vec<u64> = (last + 1 - COLUMNS..=last).collect();
        let has_primary = playback.trace_index().is_primary_backup();
        let row = |node: &NodeFrame| {
            let entries = entries_of(&logs, node.id);
            let slot = |index: &u64| match entries.iter().find(|entry| entry.index == *index) {
                Some(entry) if entry.is_hole() => LogSlot::Empty,
                Some(entry) => LogSlot::Entry(entry.clone()),
                None if node.role == DisplayRole::Down => LogSlot::NotShown,
                None if entries.first().is_some_and(|first| first.index > *index) => LogSlot::NotShown,
                None => LogSlot::Empty,
            };
            LogTableRow {
                node: node.id,
                slots: indexes.iter().map(slot).collect(),
                role: frame.terms.reword(&role(frame, node, has_primary)),
            }
        };
        let shown = frame.nodes.iter().filter(|node| !node.is_hidden && node.role != DisplayRole::Storage);
        let rows = shown.map(row).collect();
        let mut note = note(&logs, frame, selected, (playback.session().scenario().system.capabilities(), numbering));
        let commits = playback.trace_index().commits();
        let is_skipped = |entry: &&LogCell| {
            let mut passed = commits.iter().filter(|it| it.when.record.0 < playback.records_at_cursor());
            let commit = passed.rfind(|it| (it.index, it.term) == (entry.index, entry.term));
            entry.is_committed && commit.is_some_and(|it| it.is_skipped)
        };
        let shown = entries_of(&logs, selected).iter().filter(|entry| indexes.contains(&entry.index));
        let skipped: Vec<String> = shown.filter(is_skipped).map(|entry| format!("#{}", entry.index)).collect();
        if !skipped.is_empty() {
            note += &format!(
                " It skips {}: a duplicate or abandoned request has no effect.",
                crate::text::describe::list(skipped)
            );
        }
        let term_prefix = frame.terms.reword(playback.trace_index().term_name()).chars().next()?;
        let corner = if numbering == Numbering::Offsets { "Offset" } else { "Log" };
        let headings = [corner.to_owned()].into_iter().chain(indexes.iter().map(|it| numbering.name(*it))).collect();
        Some(Self { note, headings, term_prefix, rows })
    }
}

/// The log index of the last of these entries, or 0 if there are none.
fn last_index(log: &NodeLog) -> u64 {
    log.entries.last().map_or(0, |entry| entry.index)
}

/// The entries of a node's log, or none if `logs` doesn't include that node.
fn entries_of(logs: &[NodeLog], node: NodeId) -> &[LogCell] {
    logs.iter().find(|log| log.node == node).map_or(&[], |log| &log.entries)
}

/// Whether the first of a node's entries is committed, and no log has another in its place. Then so are all earlier ones.
fn begins_settled(logs: &[NodeLog], node: NodeId) -> bool {
    entries_of(logs, node).first().is_none_or(|first| {
        let mut all = logs.iter().flat_map(|log| &log.entries);
        first.is_committed && all.all(|other| other.index != first.index || other.term == first.term)
    })
}

/// A node's role, with its term or epoch.
fn role(frame: &StageFrame, node: &NodeFrame, has_primary: bool) -> String {
    let name = match node.role {
        DisplayRole::StaleLeader if frame.mechanisms.is_fenced(node.id) => "fenced",
        DisplayRole::StaleLeader if !frame.mechanisms.keeps_crown(node.id) => "zombie",
        _ if node.has_named_role && node.role != DisplayRole::Down => &node.role_label,
        DisplayRole::Leader | DisplayRole::StaleLeader => DisplayRole::Leader.label(has_primary),
        _ if node.is_removed && !node.is_unaware_of_removal => return "not a member".to_owned(),
        DisplayRole::Candidate if node.is_pre_candidate() => "pre-candidate",
        DisplayRole::Candidate => "candidate",
        DisplayRole::Learner => "learner",
        DisplayRole::Arbiter => "arbiter",
        role => role.label(has_primary),
    };
    let unit = if has_primary { "epoch" } else { frame.terms.election.term_name() };
    match node.term {
        Some(term) if has_primary && node.role == DisplayRole::Candidate => format!("asks for {unit} {term}"),
        Some(term) => format!("{name}, {unit} {term}"),
        None => name.to_owned(),
    }
}

/// Says which of a node's entries conflict with the newest leader's or aren't committed, or else how far behind it is.
fn note(
    logs: &[NodeLog],
    frame: &StageFrame,
    node: NodeId,
    (system, numbering): (&dyn Capabilities, Numbering),
) -> String {
    let (own, has_primary) = (entries_of(logs, node), system.has_primary());
    let Some(last) = own.last().map(|entry| entry.index) else { return String::new() };
    let leads = |it: &&NodeFrame| matches!(it.role, DisplayRole::Leader | DisplayRole::StaleLeader);
    let newest = frame.nodes.iter().filter(leads).max_by_key(|it| it.term).map_or(node, |it| it.id);
    let leader = frame.mechanisms.rivalry.map_or(newest, |it| it.new);
    if frame.terms.election == Election::Promises {
        return note_on_slots(own, entries_of(logs, leader), node, leader);
    }
    // After a wipe, different entries can have the same term.
    let differs = |one: &LogCell, other: &LogCell| (one.term, &one.text) != (other.term, &other.text);
    let theirs = |entry: &LogCell| entries_of(logs, leader).iter().find(|other| other.index == entry.index);
    let conflict = own.iter().find_map(|entry| Some((entry, theirs(entry).filter(|it| differs(it, entry))?)));
    if let Some((first, winner)) = conflict {
        let (entries, is_one) = (numbering.name_range(first.index, last), first.index == last);
        // Only a committed entry is sure to win: until then, a later leader could still restore the other.
        if has_primary || first.is_committed || !winner.is_committed || first.term == winner.term {
            return format!("{entries} {} with {leader}’s log.", if is_one { "conflicts" } else { "conflict" });
        }
        let (verb, them) = if is_one { ("isn’t", "it") } else { ("aren’t", "them") };
        return format!("{entries} {verb} committed. {leader}’s entries overwrite {them} once they reach {node}.");
    }
    if let Some(first) = own.iter().find(|entry| !entry.is_committed) {
        let verb = if first.index == last { "is" } else { "are" };
        return format!(
            "{} {verb} stored but, as far as {node} knows, not committed.",
            numbering.name_range(first.index, last)
        );
    }
    let (one, many) = numbering.unit();
    let end = entries_of(logs, leader).last().map_or(0, |entry| entry.index);
    match end.saturating_sub(last) {
        // Offsets leave out a new leader's first entry, so no conflict shows until it has a record.
        0 if numbering == Numbering::Offsets && last > end => {
            format!("{leader}’s log lacks {node}’s last {}.", if last == end + 1 { one } else { many })
        }
        0 if logs.iter().any(|log| log.entries.last().map(|it| it.term) > own.last().map(|it| it.term)) => {
            format!("{node} considers its log committed, but another node has a newer one.")
        }
        0 if system.acknowledges_one_copy() => {
            format!(
                "No {one} in {node}’s log is pending. One replica can be enough to acknowledge a write, so the latest may not be safe."
            )
        }
        0 => format!("Every {one} in {node}’s log is committed."),
        1 => format!("{node} is one {one} behind {leader}."),
        count => format!("{node} is {count} {many} behind {leader}, whose log goes on to {}.", numbering.name(end)),
    }
}

/// The same where each slot is decided on its own, so that neither a slot's ballot nor a conflict says anything about the others.
fn note_on_slots(own: &[LogCell], theirs: &[LogCell], node: NodeId, leader: NodeId) -> String {
    let end = |log: &[LogCell]| log.last().map_or(0, |entry| entry.index);
    let differs = |entry: &&LogCell| {
        theirs.iter().any(|it| it.index == entry.index && !it.is_hole() && !entry.is_hole() && it.text != entry.text)
    };
    match (own.iter().find(differs), own.iter().find(|entry| !entry.is_committed)) {
        (Some(entry), _) => format!("{node} and {leader} have accepted different commands in slot #{}.", entry.index),
        (_, Some(entry)) if entry.is_hole() => {
            format!("Slot #{} is empty at {node}, so it can’t apply any later one yet.", entry.index)
        }
        (_, Some(entry)) => format!("{node} doesn’t know whether slot #{} is chosen.", entry.index),
        _ if end(own) < end(theirs) => format!("{node} is behind {leader}, whose log goes on to #{}.", end(theirs)),
        _ => format!("Every slot in {node}’s log is chosen."),
    }
}
