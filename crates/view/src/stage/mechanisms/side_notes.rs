//! The line in the corner of each side of a partition, and the colour of its paper.

use netsplit_sim::base::NodeSet;

use super::{Mechanisms, Now, Rivalry, TallySubject};
use crate::facts::{DisplayRole, Hue, RivalryKind};
use crate::stage::partition_preview::Election;
use crate::stage::{NodeFrame, client_hue, side_size};
use crate::trace::sides::Side;

/// From this many nodes, each side says how large it is.
const COUNTED_NODES: usize = 7;

/// A line about some nodes: `strong` in bold, then `text`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SideNote {
    pub nodes: NodeSet,
    pub strong: String,
    pub text: String,
    /// The two parts for a small stage, if it has a shorter form.
    pub short: Option<(String, &'static str)>,
    pub hue: Hue,
}

/// The sides that have acknowledged a write since they were cut off, with that write's colour.
pub(super) fn side_hues(now: &Now<'_>) -> Vec<(NodeSet, Hue)> {
    let hue = |side: &Side| {
        let mut writes = now.acknowledged_writes(side.nodes, now.cut_off_at(side.nodes)?);
        // A leaderless counter's versions have their clients' colours, so a side on which several write has none.
        let is_by_client = now.frame.has_counter && now.index.leadership_spans().is_empty();
        if is_by_client {
            let first = writes.next()?.client;
            return Some((
                side.nodes,
                if writes.all(|it| it.client == first) { client_hue(first) } else { Hue::Neutral },
            ));
        }
        let write = writes.next_back()?;
        let hue = now.frame.write_colours.hue_of(write.op);
        Some((side.nodes, if hue == Hue::Neutral { client_hue(write.client) } else { hue }))
    };
    now.frame.sides.iter().filter_map(hue).collect()
}

/// The notes for the sides of the partition.
pub(super) fn side_notes(now: &Now<'_>, shown: &Mechanisms) -> Vec<SideNote> {
    let note = |side: &Side| {
        let hue = shown.side_hues.iter().find(|(nodes, _)| *nodes == side.nodes).map_or(Hue::Neutral, |it| it.1);
        let note = |strong: String, text: String| SideNote { nodes: side.nodes, strong, text, short: None, hue };
        match shown.rivalry.filter(|rivalry| rivalry.kind != RivalryKind::Zombie) {
            Some(Rivalry { old, new, kind, .. }) if side.nodes.contains(old) && !side.nodes.contains(new) => {
                let state =
                    if kind.can_acknowledge() { "doesn’t know it was replaced" } else { "has lost its lease" };
                Some(note(format!("{old} {state}"), String::new()))
            }
            Some(Rivalry { old, new, .. }) if side.nodes.contains(new) && !side.nodes.contains(old) => {
                Some(note(format!("{new} has taken over"), String::new()))
            }
            // The tallies count only members.
            _ if now.is_unpredictable() && now.frame.nodes.iter().any(|node| node.is_removed) => None,
            _ if now.is_unpredictable() => {
                let running = side.nodes.intersection(now.frame.nodes_where(NodeFrame::is_running)).len();
                let text = if running < side.nodes.len() { " nodes running" } else { " nodes" };
                (running > 0).then(|| note(format!("{running} of {}", now.frame.nodes.len()), text.to_owned()))
            }
            _ if side.total_voters == 0 => {
                let (size, all) = (side.nodes.len(), now.frame.nodes.len());
                let short = Some((format!("{size} of {all}"), " nodes"));
                // A few nodes are counted at a glance.
                let size = (all >= COUNTED_NODES).then(|| (format!("{size} of {all}"), " nodes".to_owned()));
                let (strong, text) = missing_replicas(now, side).or(size)?;
                Some(SideNote { short: short.filter(|_| all >= COUNTED_NODES), ..note(strong, text) })
            }
            _ if side.size() == 0 => None,
            _ => {
                let mut tallies = shown.tallies.iter();
                let is_counted = tallies.any(|it| it.subject == TallySubject::Reach && side.nodes.contains(it.node));
                let (strong, mut power, short) = majority_words(side, now.index.is_primary_backup());
                if side.has_quorum() && matches!(Election::of(now.frame), Election::LacksVotesOf(_)) {
                    power = "but too few can vote";
                }
                let text = if is_counted { format!(" {power}") } else { format!(" {}, {power}", side_size(side)) };
                Some(SideNote {
                    short: Some((format!("{}:", side_size(side)), short)),
                    ..note(strong.to_owned(), text)
                })
            }
        }
    };
    now.frame.sides.iter().filter_map(note).collect()
}

/// What a side is, what it can do, and the same in short. Between a primary and its backups, a majority decides only
/// the failover.
fn majority_words(side: &Side, has_primary: bool) -> (&'static str, &'static str, &'static str) {
    let name = match (2 * side.size()).cmp(&side.total_voters) {
        std::cmp::Ordering::Less => "Minority:",
        std::cmp::Ordering::Equal => "Half:",
        std::cmp::Ordering::Greater => "Majority:",
    };
    match (side.has_quorum(), has_primary) {
        (true, false) => (name, "has a quorum", " quorum"),
        (false, false) => (name, "no quorum", " no quorum"),
        (true, true) => (name, "can elect a primary", " majority"),
        (false, true) => (name, "can’t elect a primary", " no majority"),
    }
}

/// The note for a side of a leaderless cluster that has too few of the displayed key's replicas for a strict quorum.
fn missing_replicas(now: &Now<'_>, side: &Side) -> Option<(String, String)> {
    let quorums = now.capabilities().quorums()?;
    let own = || now.frame.nodes.iter().filter(|it| side.nodes.contains(it.id) && it.role == DisplayRole::Replica);
    own().next()?.key_state.as_ref()?;
    let replicas = own().filter(|it| it.key_state.as_ref().is_some_and(|it| it.replica_rank.is_some())).count() as u8;
    let missed = match (replicas < quorums.r, replicas < quorums.w) {
        _ if quorums.are_sloppy => return None,
        (false, false) => return None,
        (true, false) => format!("R = {}", quorums.r),
        (false, true) => format!("W = {}", quorums.w),
        (true, true) => format!("R = {} or W = {}", quorums.r, quorums.w),
    };
    Some((format!("{replicas} of {} replicas:", quorums.n), format!(" too few for {missed}")))
}
