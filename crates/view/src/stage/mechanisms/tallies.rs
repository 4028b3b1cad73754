//! Chooses the counts towards a quorum that the stage shows: those of requests that were made on purpose or are stuck,
//! of elections, and of what each side of a partition can reach.

use netsplit_session::lesson::Election;
use netsplit_sim::base::{NodeId, NodeSet, OpId, SimDuration, SimTime};

use super::round_counts::{is_stuck, round_tally};
use super::{Now, Rivalry};
use crate::facts::{DisplayRole, Hue, QuorumResponse, SeenBy};
use crate::playback::demo_start::demo_start;
use crate::stage::{NodeFrame, last_write_quorum};
use crate::trace::index::{KeyEventKind, OperationSpan, OutageKind, QuorumRound, ROUNDS_FOLLOWED, RoundKind};
use crate::trace::sides::Side;

/// How long a finished count stays once automatic traffic or the cluster has moved on.
const LINGER: SimDuration = SimDuration::from_millis(2_000);

/// An automatic request that has waited this long for its quorum is no longer routine.
const SLOW: SimDuration = SimDuration::from_millis(1_000);

/// The most tallies that are shown at once.
const MAX_TALLIES: usize = 2;

/// A count towards a quorum.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tally {
    /// The leader, coordinator or candidate that counts.
    pub node: NodeId,
    pub subject: TallySubject,
    /// The request that it is about, if any.
    pub op: Option<OpId>,
    /// What the request writes, in a few characters. Empty if it is longer.
    pub value: String,
    /// The node that the request was sent to, and that answers its client.
    pub contact: NodeId,
    /// The nodes that have been counted, in that order.
    pub counted: Vec<NodeId>,
    /// The nodes whose answers arrived after the quorum was reached.
    pub late: Vec<NodeId>,
    pub members: u8,
    pub needed: u8,
    pub state: TallyState,
    /// Whether the client has been told that this attempt at its request succeeded.
    pub is_acknowledged: bool,
    /// Whether its client has sent another request of the same kind since.
    pub is_previous: bool,
    /// Whether its node or its client has stopped waiting.
    pub is_over: bool,
    /// Whether a leader counts. Otherwise a coordinator does, towards R or W.
    pub has_leader: bool,
    pub hue: Hue,
}

/// What a tally counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TallySubject {
    /// The nodes that have stored a write.
    Write,
    /// The nodes that have stored a write which they pass on to each other, and the name of the last: "the tail".
    Relay(&'static str),
    /// The nodes that have replied to a read, or confirmed the leader that serves it.
    Read,
    /// The replicas that hold the result of a read, which waits until W of them do.
    WriteBack,
    Votes,
    PreVotes,
    Promises,
    /// The nodes that can be reached, which bounds every other count.
    Reach,
}

/// How a count stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TallyState {
    Counting,
    /// It is short of the quorum, and no further answer can come.
    Stuck,
    Reached,
}

/// A few words at a node: `text`, then `strong` in bold.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeTag {
    pub node: NodeId,
    pub text: &'static str,
    pub strong: String,
    /// The colour of the value that it names, if it names one.
    pub hue: Option<Hue>,
}

/// The tallies to show, and the tags that explain the only one.
pub(super) fn find_tallies(now: &Now<'_>, rivalry: Option<Rivalry>) -> (Vec<Tally>, Vec<NodeTag>) {
    let sides = &now.frame.sides;
    let groups: Vec<NodeSet> = match rivalry {
        _ if !sides.is_empty() => sides.iter().map(|side| side.nodes).collect(),
        Some(Rivalry { old, new, .. }) => vec![NodeSet::EMPTY.with(new), NodeSet::EMPTY.with(old)],
        None => vec![now.all_nodes()],
    };
    let rounds = current_rounds(now, rivalry);
    let (mut tallies, mut tags) = (Vec::new(), Vec::new());
    for (at, group) in groups.iter().enumerate() {
        let own: Vec<&QuorumRound> = rounds.iter().copied().filter(|round| group.contains(round.node)).collect();
        if let Some((round, tally)) = choose_round(now, &own, groups.len() > 1) {
            if groups.len() == 1 && is_scheduled(now, round) {
                tags = overlap_tags(now, round, &tally);
            }
            tallies.push(tally);
            continue;
        }
        let can_elect = sides.get(at).is_none_or(Side::has_quorum);
        let elections = if can_elect { election_tallies(now, *group) } else { Vec::new() };
        if elections.is_empty() && sides.len() == MAX_TALLIES && !now.is_unpredictable() {
            tallies.extend(reach_tally(now, &sides[at]));
        }
        tallies.extend(elections.into_iter().take(if groups.len() == 1 { MAX_TALLIES } else { 1 }));
    }
    tallies.truncate(MAX_TALLIES);
    (tallies, tags)
}

/// The latest rounds that still say something about the cluster, the latest first.
pub(super) fn current_rounds<'a>(now: &Now<'a>, rivalry: Option<Rivalry>) -> Vec<&'a QuorumRound> {
    let all = if now.has_forked() { &[] } else { now.index.rounds() };
    let all = &all[..all.partition_point(|round| now.has_passed(round.from))];
    // What a primary acknowledged before it had to stop would read as what it still does.
    let stopped = rivalry.filter(|it| !it.kind.can_acknowledge()).map(|it| it.old);
    let view = now.view();
    let writes_alone = now.capabilities().has_primary() && !now.capabilities().has_in_sync_set();
    let has_stopped = |node| {
        Some(node) == stopped || view.is_fenced(node) || writes_alone && !view.superseded_leader(node).can_acknowledge()
    };
    let is_moot = |round: &QuorumRound| match round.needed {
        1 => has_stopped(round.node) || awaits_in_sync_set(now, round.node),
        _ => {
            view.is_fenced(round.node)
                && round_tally(now, round).is_some_and(|it| it.state == TallyState::Reached && it.is_short())
        }
    };
    let followed = now.playback.pace().followed();
    let rounds = all.iter().rev().filter(|it| followed.is_none_or(|op| it.request.op == op));
    rounds.take(ROUNDS_FOLLOWED).filter(|it| is_current(now, it) && !is_moot(it)).collect()
}

/// Whether a primary waits for other in-sync replicas. A write that it took before it knew its in-sync set has a round that
/// names none.
fn awaits_in_sync_set(now: &Now<'_>, node: NodeId) -> bool {
    now.capabilities().has_in_sync_set() && now.view().in_sync_backups(node).is_none_or(|backups| !backups.is_empty())
}

/// Whether a round still says something about the cluster: its node is visible and in the same role, and it hasn't
/// ended before the last fault began or ended.
fn is_current(now: &Now<'_>, round: &QuorumRound) -> bool {
    let Some(node) = now.frame.node(round.node).filter(|it| !it.is_hidden && it.role != DisplayRole::Down) else {
        return false;
    };
    let leads_group = matches!(round.kind, RoundKind::GroupEntry { .. })
        && matches!(node.role, DisplayRole::Leader | DisplayRole::StaleLeader);
    let leads = leads_group
        || node.role == DisplayRole::Replica
        || now.leaders().any(|it| it == (round.term.max(1), round.node));
    let end = round.end.map(|(end, _)| end).filter(|end| now.has_passed(*end));
    let mut changes =
        now.outages().iter().rev().take(64).flat_map(|outage| [Some(outage.from), outage.until]).flatten();
    // A crash or restart of the node itself ends its rounds without a record.
    let has_restarted = now
        .outages()
        .iter()
        .rev()
        .take_while(|outage| outage.from > round.from)
        .any(|outage| outage.fault == OutageKind::Down(round.node));
    let has_ended = |op: &OperationSpan| op.ended.as_ref().is_some_and(|(end, _)| now.has_passed(*end));
    let is_frozen = node.is_paused && now.index.operation(round.request.op).is_some_and(has_ended);
    let is_outdated = now.seen_by == SeenBy::Observer
        && (is_frozen
            || now.frame.has_counter
                && now.index.memberships().iter().any(|it| it.from > round.from && now.has_passed(it.from))
            || end.is_some_and(|end| changes.any(|change| change > end && now.has_passed(change)))
            || is_given_up(now, round)
            || end.is_none() && is_committed_by_a_successor(now, round));
    // The requests that set up a demonstration are no part of it.
    let opening = demo_start(now.playback.session().scenario());
    let is_prelude = opening.is_some_and(|start| round.from.at < start && start <= now.playback.session().now().time);
    leads && !has_restarted && !is_outdated && !is_prelude
}

/// Whether a round that hasn't succeeded is history: a retry has succeeded, or else its client has stopped waiting, and a
/// fault has ended since it began, or a later request has succeeded on its side. For a write, that takes a write.
fn is_given_up(now: &Now<'_>, round: &QuorumRound) -> bool {
    let has_ended = |it: &&OperationSpan| it.ended.as_ref().is_some_and(|(end, _)| now.has_passed(*end));
    let Some(request) = now.index.operation(round.request.op).filter(has_ended) else { return false };
    if round.end.is_some_and(|(end, is_reached)| is_reached && now.has_passed(end)) {
        return false;
    }
    let mut recoveries = now.outages().iter().rev().take(64).filter_map(|outage| outage.until);
    let is_alike = |it: &OperationSpan| {
        let is_here =
            |node| now.frame.sides.iter().all(|side| side.nodes.contains(node) == side.nodes.contains(round.node));
        (it.client == request.client || matches!(round.kind, RoundKind::Entry(_)))
            && (request.operation.update.is_read() || !it.operation.update.is_read())
            && it.attempts.last().is_some_and(|last| is_here(last.to))
    };
    now.is_acknowledged(request) && request.attempts.len() > usize::from(round.request.attempt)
        || recoveries.any(|point| point > round.from && now.has_passed(point))
        || now.frame.has_counter
            && now.operations_since(round.from).iter().any(|it| is_alike(it) && now.is_acknowledged(it))
}

/// Whether a later leader has committed the entry that a round counts the replicas of.
fn is_committed_by_a_successor(now: &Now<'_>, round: &QuorumRound) -> bool {
    let committed = now.index.operation(round.request.op).and_then(|it| it.committed).filter(|it| now.has_passed(*it));
    let Some(committed) = committed else { return false };
    let commits = now.index.commits();
    commits.get(commits.partition_point(|it| it.when < committed)).is_some_and(|it| it.node != round.node)
}

/// Whether the round's request was made by hand or scheduled by the scenario, rather than being automatic traffic.
fn is_scheduled(now: &Now<'_>, round: &QuorumRound) -> bool {
    now.index.operation(round.request.op).is_some_and(|op_span| op_span.is_scheduled)
}

/// The round to show among those of one side, latest first. Automatic requests are shown only once they have settled,
/// so that the count doesn't start again with each of them. With `is_divided`, a leader's successes are news too.
fn choose_round<'a>(now: &Now<'_>, rounds: &[&'a QuorumRound], is_divided: bool) -> Option<(&'a QuorumRound, Tally)> {
    let has_lingered = |round: &QuorumRound| {
        round.end.is_some_and(|(end, _)| {
            now.has_passed(end) && now.age(end) > LINGER && now.operations_since(end).iter().any(|it| !it.is_scheduled)
        })
    };
    if let Some(round) = rounds.iter().find(|round| is_scheduled(now, round)).filter(|round| !has_lingered(round)) {
        return Some((round, round_tally(now, round)?));
    }
    let mut seen: Vec<(NodeId, TallySubject)> = Vec::new();
    let mut best: Option<(u8, &QuorumRound, Tally)> = None;
    for round in rounds {
        let Some(tally) = round_tally(now, round) else { continue };
        let is_settled = tally.state != TallyState::Counting || now.age(round.from) > SLOW;
        if !is_settled || seen.contains(&(tally.node, tally.subject)) {
            continue;
        }
        seen.push((tally.node, tally.subject));
        let rank = match (tally.state, tally.subject) {
            (TallyState::Reached, TallySubject::Write) if is_divided && tally.has_leader => 1,
            (TallyState::Reached, _) => continue,
            _ if has_lingered(round) => continue,
            (_, TallySubject::Write | TallySubject::Relay(_)) => 3,
            _ => 2,
        };
        if best.as_ref().is_none_or(|(other, ..)| rank > *other) {
            best = Some((rank, round, tally));
        }
    }
    best.map(|(_, round, tally)| (round, tally))
}

/// Where the quorum of a leaderless read overlaps that of the last write.
fn overlap_tags(now: &Now<'_>, round: &QuorumRound, tally: &Tally) -> Vec<NodeTag> {
    if now.seen_by != SeenBy::Observer || !matches!(round.kind, RoundKind::Read(_)) {
        return Vec::new();
    }
    let key = now.index.operation(round.request.op).map(|op_span| &op_span.operation.key);
    let written = key.and_then(|key| last_write_quorum(key, now.playback)).unwrap_or_default();
    let tag = |node: &NodeFrame| {
        let (text, strong) = match (tally.counted.contains(&node.id), written.contains(node.id)) {
            (true, true) => ("In ", "both quorums"),
            (true, false) => ("In the ", "read quorum"),
            (false, true) => ("In the ", "write quorum"),
            (false, false) => return None,
        };
        Some(NodeTag { node: node.id, text, strong: strong.to_owned(), hue: None })
    };
    now.frame.nodes.iter().filter_map(tag).collect()
}

/// A tally that is about no request.
fn plain_tally(node: NodeId, subject: TallySubject, (nodes, members): (NodeSet, u8), state: TallyState) -> Tally {
    let own = nodes.contains(node).then_some(node);
    Tally {
        node,
        subject,
        op: None,
        value: String::new(),
        contact: node,
        counted: own.into_iter().chain(nodes.without(node).iter()).collect(),
        late: Vec::new(),
        members,
        needed: members / 2 + 1,
        state,
        is_acknowledged: false,
        is_previous: false,
        is_over: false,
        has_leader: true,
        hue: Hue::Neutral,
    }
}

/// The votes of the candidates among these nodes, or of the one that has just won.
fn election_tallies(now: &Now<'_>, nodes: NodeSet) -> Vec<Tally> {
    let clients = &now.playback.session().cluster().config().clients;
    // A cluster with automatic traffic elects its first leader only to get going.
    if now.outages().is_empty() && clients.iter().any(|client| client.workload.is_some()) {
        return Vec::new();
    }
    match won_election(now, nodes) {
        Some((won, _)) => vec![won],
        None => now
            .frame
            .nodes
            .iter()
            .filter(|it| nodes.contains(it.id))
            .filter_map(|it| candidacy_tally(now, it))
            .collect(),
    }
}

/// The votes with which one of these nodes has just won, and when it did.
pub(super) fn won_election(now: &Now<'_>, nodes: NodeSet) -> Option<(Tally, SimTime)> {
    let events = now.index.key_events();
    let events = events[..events.partition_point(|event| now.has_passed(event.when))].iter().rev();
    events.take_while(|event| now.age(event.when) < SLOW).find_map(|event| match event.kind {
        KeyEventKind::Elected { node, term, votes, voters, .. }
            if nodes.contains(node) && votes.len() > usize::from(voters / 2) && voters > 1 =>
        {
            let subject =
                if now.index.election() == Election::Promises { TallySubject::Promises } else { TallySubject::Votes };
            let tally = plain_tally(node, subject, (votes, voters), TallyState::Reached);
            now.leaders().any(|leader| leader == (term, node)).then_some((tally, event.when.at))
        }
        _ => None,
    })
}

/// The votes that a node has, if it is a candidate.
pub(super) fn candidacy_tally(now: &Now<'_>, node: &NodeFrame) -> Option<Tally> {
    let progress = node.quorum_progress?;
    // A node that hasn't heard of a removal counts other voters than the narration does.
    if now.frame.has_counter && usize::from(progress.members) > now.frame.nodes_where(|it| !it.is_removed).len() {
        return None;
    }
    let subject = match progress.counted {
        QuorumResponse::Votes => TallySubject::Votes,
        QuorumResponse::PreVotes => TallySubject::PreVotes,
        QuorumResponse::Promises => TallySubject::Promises,
        QuorumResponse::Stored | QuorumResponse::Replies => return None,
    };
    let mut tally = plain_tally(node.id, subject, (progress.voters, progress.members), TallyState::Counting);
    if tally.is_short() && is_stuck(now, node.id, now.all_nodes(), &tally.counted) {
        tally.state = TallyState::Stuck;
    }
    Some(tally)
}

/// How many voters a side of a consensus cluster has, shown at its leader or else at its first node.
fn reach_tally(now: &Now<'_>, side: &Side) -> Option<Tally> {
    let first = side.running_voters.iter().next()?;
    let is_consensus = now.frame.node(first)?.term.is_some() && !now.index.is_primary_backup();
    let node = now.leaders().filter(|(_, node)| side.running_voters.contains(*node)).max().map_or(first, |it| it.1);
    let state = if side.has_quorum() { TallyState::Reached } else { TallyState::Stuck };
    let tally = plain_tally(node, TallySubject::Reach, (side.running_voters, side.total_voters), state);
    (is_consensus && side.reach == side.size()).then_some(tally)
}
