//! The tally that stays on each side of a partition: whether the side has enough nodes for an add, and what has become
//! of the shared counter there.

use netsplit_protocols::leaderless::node::{Conflicts, Versions};
use netsplit_sim::base::{NodeId, NodeSet, SimTime};
use netsplit_sim::data::LwwTimestamp;
use netsplit_sim::protocol::{Key, Value};

use super::{Now, Tone};
use crate::facts::{AvailabilityRule, DisplayRole, Hue};
use crate::stage::NodeFrame;
use crate::stage::held_sums::{adds_applied_by, adds_held_by};
use crate::stage::partition_preview::{Election, Forecast};
use crate::stage::values_on_discs::displayed_key;
use crate::trace::index::{MessageOutcome, TracePoint};
use crate::trace::sides::Side;

/// How many of a side's values are shown.
const VALUES: usize = 3;
/// How many messages from before a cut are searched for one that still waits in a queue.
const MESSAGES_SEARCHED: usize = 512;

/// What one side of a partition can do, and has done.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SideTally {
    pub nodes: NodeSet,
    /// How many of the `members` can store an add on this side, and how many must; 0 if a prediction hides that.
    pub reached: u8,
    pub members: u8,
    pub needed: u8,
    /// Whether `needed` is a majority that a leader counts. Otherwise it is W, or R if an add reads that many first.
    pub has_leader: bool,
    /// The counter's latest values on this side since it was cut off, the present one last. Empty if it has none.
    pub values: Vec<i64>,
    pub hue: Hue,
    obstacle: Option<Obstacle>,
    /// The node whose reach is counted, if cuts within the side keep every node from reaching all the others.
    best_linked: Option<NodeId>,
    /// Whether one of its nodes shows another value than the present one. A paused node may even be ahead.
    has_other_value: bool,
}

/// What keeps a side from serving its clients, beyond what its count shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Obstacle {
    /// No leader reaches its majority, and none may ever be elected.
    Election,
    /// It hears from this leader, which doesn't get its replies.
    OneWay(NodeId),
    /// It has no quorum, but is still handling messages that crossed before the cut.
    Backlog,
    /// It has yet to elect a leader.
    NoLeaderYet,
    /// Its new leader has to wait until the lease of the old one has ended.
    Lease,
    /// So many of its replicas are catching up after a wipe that it can't serve reads.
    CatchUp,
    /// It has enough replicas for an add, but fewer than this many, which a read needs.
    ReadQuorum(u8),
}

impl SideTally {
    /// The size of a side, which is all that may be shown before a prediction.
    pub(super) fn of_size(nodes: NodeSet, members: usize) -> Self {
        let (reached, members) = (nodes.len() as u8, members as u8);
        Self {
            nodes,
            reached,
            members,
            needed: 0,
            has_leader: false,
            values: Vec::new(),
            hue: Hue::Neutral,
            obstacle: None,
            best_linked: None,
            has_other_value: false,
        }
    }

    /// Its title, the line under it, and the title's tone.
    #[must_use]
    pub fn words(&self) -> (String, String, Tone) {
        let (count, has_quorum) = (format!("{} of {}", self.reached, self.members), self.reached >= self.needed);
        if self.needed == 0 {
            return (format!("{count} nodes"), String::new(), Tone::Plain);
        }
        let title = match (self.has_leader, has_quorum) {
            _ if let Some(node) = self.best_linked => format!("{node} reaches {count}"),
            (true, true) => format!("{count}: quorum"),
            (true, false) => format!("{count}: no quorum"),
            (false, true) => format!("{count}: enough to write"),
            (false, false) => format!("{count}, needs {}", self.needed),
        };
        let is_stuck = self.has_leader && !has_quorum;
        let detail = match self.values[..] {
            // A value also changes without an add on this side: by a merge, or when followers hear of a commit.
            _ if self.has_other_value && (is_stuck || self.values.len() == 1) => "its nodes differ".to_owned(),
            [.., value] if is_stuck => format!("stuck at {value}"),
            [value] => format!("at {value}"),
            // Its replicas store adds all the same, but a rising value would look like progress.
            [_, ..] if !has_quorum => "can’t acknowledge".to_owned(),
            _ => self.values.iter().map(i64::to_string).collect::<Vec<_>>().join(" → "),
        };
        match self.obstacle {
            Some(Obstacle::Election) if self.best_linked.is_some() => {
                (title, "but no leader does".to_owned(), Tone::Wait)
            }
            Some(Obstacle::Election) => (format!("{count}: majority"), "no leader reaches it".to_owned(), Tone::Wait),
            Some(Obstacle::OneWay(leader)) => {
                (format!("{count}: majority"), format!("its replies don’t reach {leader}"), Tone::Wait)
            }
            Some(Obstacle::Backlog) => (title, "finishing earlier adds".to_owned(), Tone::Wait),
            Some(Obstacle::NoLeaderYet) => (title, "no leader yet".to_owned(), Tone::Wait),
            Some(Obstacle::Lease) => (title, "waits for the lease".to_owned(), Tone::Wait),
            Some(Obstacle::CatchUp) => (title, "wiped, must catch up".to_owned(), Tone::Wait),
            Some(Obstacle::ReadQuorum(r)) => (title, format!("but a read needs {r}"), Tone::Wait),
            None => (title, detail, if has_quorum { Tone::Ok } else { Tone::Wait }),
        }
    }

    /// The tally as a sentence.
    pub(super) fn summary(&self) -> String {
        let (title, detail, _) = self.words();
        let detail = if detail.is_empty() { detail } else { format!(", {detail}") };
        format!("The side of {}: {title}{detail}.", crate::stage::side_name(self.nodes))
    }
}

/// The tally of each side. Empty where counting nodes doesn't decide whether an add succeeds, as with a primary, or
/// without one of the safety rules.
pub(super) fn side_tallies(now: &Now<'_>, hues: &[(NodeSet, Hue)]) -> Vec<SideTally> {
    let quorums = now.capabilities().quorums();
    if now.frame.sides.is_empty()
        || now.index.is_primary_backup()
        || now.is_unpredictable()
        || quorums.is_some_and(|it| it.has_one_owner || it.are_sloppy && usize::from(it.n) < now.frame.nodes.len())
    {
        return Vec::new();
    }
    let tally = |side: &Side| {
        let is_running = |it: &&NodeFrame| side.nodes.contains(it.id) && it.is_running();
        let running = || now.frame.nodes.iter().filter(is_running);
        let is_replica = |it: &&NodeFrame| it.key_state.as_ref().is_some_and(|it| it.replica_rank.is_some());
        let (reached, members, needed) = match quorums {
            Some(quorums) => {
                let reads_first = quorums.asks_for_timestamps
                    && displayed_key(now.playback).and_then(|key| now.capabilities().conflict_rule(&key))
                        == Some(Conflicts::LastWriterWins);
                let needed = if reads_first { quorums.w.max(quorums.r) } else { quorums.w };
                (reach_of_replicas(now, running().filter(is_replica).map(|it| it.id).collect()), quorums.n, needed)
            }
            None => (side.reach, side.total_voters, side.majority_size()),
        };
        let clients = now.frame.clients.iter().filter(|it| side.nodes.contains(it.contact));
        let own = clients.filter_map(|client| now.frame.cards.iter().find(|card| card.client == client.id)).next();
        let hue = hues.iter().find(|(nodes, _)| *nodes == side.nodes).map(|it| it.1).or(own.map(|card| card.hue));
        let values = latest_values(now, side, running().map(|it| it.id).collect()).unwrap_or_default();
        let obstacle = match quorums {
            Some(quorums) if (needed..quorums.r).contains(&reached) => Some(Obstacle::ReadQuorum(quorums.r)),
            Some(quorums) => {
                let replicas: NodeSet = running().filter(is_replica).map(|it| it.id).collect();
                let lacks_readers = reached >= needed && ready_replicas(now, replicas).len() < usize::from(quorums.r);
                (reached == 0 && !replicas.is_empty() || lacks_readers).then_some(Obstacle::CatchUp)
            }
            None => obstacle_to_leader(now, side),
        };
        let newest = values.last().map(i64::to_string);
        let holders = now.frame.nodes.iter().filter(|it| side.nodes.contains(it.id) && it.role != DisplayRole::Down);
        let differs =
            |it: &NodeFrame| !it.disc.is_committed || it.disc.items.first().map(|item| &item.text) != newest.as_ref();
        let counted = quorums.map_or(side.running_voters, |_| running().filter(is_replica).map(|it| it.id).collect());
        let is_best = |node: &NodeId| reach(now, *node, counted) == reached && usize::from(reached) < counted.len();
        SideTally {
            best_linked: counted.iter().find(is_best),
            obstacle,
            has_other_value: newest.is_some() && holders.filter(|it| quorums.is_none() || is_replica(it)).any(differs),
            nodes: side.nodes,
            reached,
            members,
            needed,
            has_leader: quorums.is_none(),
            values,
            hue: hue.unwrap_or_default(),
        }
    };
    now.frame.sides.iter().map(tally).filter(|tally| tally.members > 0).collect()
}

/// What keeps a side from committing adds, where that takes a leader and a majority.
fn obstacle_to_leader(now: &Now<'_>, side: &Side) -> Option<Obstacle> {
    if !side.has_quorum() {
        return has_backlog(now, side.nodes).then_some(Obstacle::Backlog);
    }
    let mut running = now.frame.nodes.iter().filter(|it| side.nodes.contains(it.id) && it.is_running());
    match Forecast::of(now.frame, &AvailabilityRule::Majority) {
        Some(Forecast::NoLeader(Election::StillHears(leader))) => Some(Obstacle::OneWay(leader)),
        Some(Forecast::NoLeader(_)) => Some(Obstacle::Election),
        _ => match running.find(|it| it.role == DisplayRole::Leader) {
            Some(leader) => (leader.lease_end == Some(SimTime::ZERO)).then_some(Obstacle::Lease),
            None => Some(Obstacle::NoLeaderYet),
        },
    }
}

/// Whether a busy node of a side has yet to handle a message that came from another side before the cut.
fn has_backlog(now: &Now<'_>, side: NodeSet) -> bool {
    let busy = now.frame.nodes_where(|it| it.queued > 0 && it.is_running()).intersection(side);
    let Some(cut) = now.cut_off_at(side).filter(|_| !busy.is_empty()) else { return false };
    let all = now.index.messages();
    let mut earlier = all[..all.partition_point(|it| it.message < cut.record)].iter().rev().take(MESSAGES_SEARCHED);
    earlier.any(|it| {
        it.from.node().zip(it.to.node()).is_some_and(|(from, to)| !side.contains(from) && busy.contains(to))
            && it.end.is_some_and(|end| end.how == MessageOutcome::Queued && end.record.0 < now.records)
            && it.dequeued.is_none_or(|end| end.record.0 >= now.records)
    })
}

/// The most of these replicas that one of them reaches directly. One that is catching up after losing its disk can store an
/// add, but can't coordinate one.
fn reach_of_replicas(now: &Now<'_>, replicas: NodeSet) -> u8 {
    ready_replicas(now, replicas).iter().map(|node| reach(now, node, replicas)).max().unwrap_or(0)
}

/// How many of these nodes one of them reaches directly, including itself.
fn reach(now: &Now<'_>, node: NodeId, among: NodeSet) -> u8 {
    1 + now.frame.reached_by(node, among.without(node)).len() as u8
}

/// Those of these replicas that aren't catching up.
fn ready_replicas(now: &Now<'_>, replicas: NodeSet) -> NodeSet {
    let key = displayed_key(now.playback);
    let is_ready =
        |node: &NodeId| key.as_ref().and_then(|key| now.view().replicas(*node, key)).is_some_and(|it| it.is_ready);
    replicas.iter().filter(is_ready).collect()
}

/// Orders the nodes by how new their value is: by its LWW timestamp, or else by how much has led to it. Clients can
/// subtract, so the newest need not be the greatest.
fn recency(now: &Now<'_>, node: NodeId, key: &Key) -> (Option<LwwTimestamp>, u64) {
    let cluster = now.playback.session().cluster();
    if !now.capabilities().merges_writes() {
        return (None, cluster.observation(node).map_or(0, |it| it.applied_index));
    }
    if let Some(Versions::Counter(counter)) = now.view().live_versions(node, key) {
        let shares = counter.increments().shares().chain(counter.decrements().shares());
        return (None, shares.fold(0, |sum, (_, count)| sum.saturating_add(count)));
    }
    adds_held_by(now.playback, node).pop().flatten().map_or((None, 0), |add| (add.result().1, add.when.record.0))
}

/// The values through which the counter has gone since a side was cut off, up to the newest that a `running` node holds.
fn latest_values(now: &Now<'_>, side: &Side, running: NodeSet) -> Option<Vec<i64>> {
    let (cluster, key) = (now.playback.session().cluster(), displayed_key(now.playback)?);
    let held = |node: NodeId| match cluster.values(node, &key)?[..] {
        [Value::Int(value)] => Some((recency(now, node, &key), value, node)),
        _ => None,
    };
    let ((stamp, _), value, node) = running.iter().filter_map(held).max()?;
    let mut values = vec![value];
    let Some(cut) = now.cut_off_at(side.nodes) else { return Some(values) };
    if !now.capabilities().merges_writes() {
        for amount in committed_adds(now, node, cut)?.into_iter().take(VALUES - 1) {
            values.insert(0, values[0].saturating_sub(amount));
        }
        return Some(values);
    }
    let (all, mut version) = (now.index.applied_adds(), (value, stamp));
    let since =
        all[..all.partition_point(|add| now.has_passed(add.when))].iter().rev().take_while(|add| add.when > cut);
    for add in since.filter(|add| side.nodes.contains(add.node)) {
        if add.result() == version && values.len() < VALUES {
            values.insert(0, add.values[0]);
            version = add.base();
        }
    }
    Some(values)
}

/// The amounts of the latest adds that a node has applied and that were committed after a point, the latest first.
/// `None` if its protocol has no log that would tell.
fn committed_adds(now: &Now<'_>, node: NodeId, since: TracePoint) -> Option<Vec<i64>> {
    let adds = adds_applied_by(now.playback, node)?.into_iter();
    let is_new = |(op, _): &(_, i64)| now.index.operation(*op).is_some_and(|it| it.committed > Some(since));
    let has_counted = |(op, _): &(_, i64)| now.index.operation(*op).is_some_and(|it| !now.index.is_abandoned(it));
    Some(adds.take_while(is_new).filter(has_counted).map(|(_, amount)| amount).collect())
}
