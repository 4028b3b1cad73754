//! Raft nodes on the stage: role and term, and the count of votes or acknowledgements.

use netsplit_check::Facts;
use netsplit_protocols::raft::node::quorum::majority;
use netsplit_protocols::raft::node::{
    CHECK_QUORUM_TIMER, Configuration, ELECTION_TIMER, FollowerProgress, Leadership, Raft, RaftRole,
};
use netsplit_sim::base::{Monotonic, NodeId, NodeSet};
use netsplit_sim::protocol::Key;
use netsplit_sim::sim::{NodeSlot, NodeStatus, World};

use crate::facts::{
    Countdown, DisplayRole, LockGrant, NodeFacts, QuorumKind, QuorumProgress, QuorumResponse, RunningNode, WriteQuorum,
};
use crate::text::describe::format_tenths;

/// The cluster's voters and learners, according to the node with the highest commit index.
pub(super) fn membership(world: &World<Raft>) -> Option<Configuration> {
    let known = world.nodes().filter_map(|(_, slot)| slot.process());
    known.max_by_key(|raft| (raft.commit_index(), raft.term(), raft.log().last_index())).map(Raft::configuration)
}

/// The membership in the most up-to-date log among these nodes, which is the one that can win an election there.
pub(super) fn membership_known_to(world: &World<Raft>, nodes: NodeSet) -> Option<Configuration> {
    let known = nodes.iter().filter_map(|node| world.node(node)?.process());
    let newest = known.max_by_key(|raft| (raft.log().term_at(raft.log().last_index()), raft.log().last_index()))?;
    Some(newest.configuration())
}

/// The nodes that a write waits for: a majority of the voters, usually including the leader.
pub(super) fn write_quorum(world: &World<Raft>) -> Option<WriteQuorum> {
    let running = || world.nodes().filter(|(_, slot)| slot.status() == NodeStatus::Up);
    let leads = |(id, slot): (NodeId, &NodeSlot<Raft>)| {
        let raft = slot.process()?;
        matches!(raft.role(), RaftRole::Leader(_)).then_some((raft.term(), id))
    };
    let (_, at) = running().filter_map(leads).max()?;
    let voters = membership(world)?.voters;
    let from = running().map(|(id, _)| id).filter(|id| voters.contains(*id)).collect::<NodeSet>();
    let count = majority(voters.len()) - usize::from(voters.contains(at));
    Some(WriteQuorum { coordinator: at, responders: from, required: count, kind: QuorumKind::Majority })
}

/// Who holds a lock according to the node with the highest applied index, and the lease time left according to the
/// newest leader.
pub(super) fn lock_holder(world: &World<Raft>, lock: &Key) -> Option<LockGrant> {
    let running = || world.nodes().filter_map(|(_, slot)| Some((slot, slot.process()?)));
    let (_, furthest) = running().max_by_key(|(_, raft)| raft.applied_index())?;
    let held = furthest.store().locks().get(lock)?;
    let counts = |(slot, raft): (&NodeSlot<Raft>, &Raft)| {
        let now = slot.clock(world.now().time).monotonic;
        Some((raft.term(), raft.lease_ends(held.holder)?.max(now).since(now)))
    };
    Some(LockGrant {
        holder: held.holder,
        token: held.token,
        remaining: running().filter_map(counts).max().map(|(_, left)| left),
    })
}

/// A label for what the viewer knows about another node: a leader knows its followers' progress, a follower its leader,
/// and a candidate who voted for it.
pub(super) fn viewer_knowledge(world: &World<Raft>, viewer: NodeId, other: NodeId) -> Option<String> {
    let slot = world.node(viewer)?;
    let raft = slot.process()?;
    let now = slot.clock(world.now().time).monotonic;
    match raft.role() {
        RaftRole::Leader(leadership) => {
            let (_, progress) = leadership.followers().iter().find(|(node, _)| *node == other)?;
            if !has_responded(progress) {
                return Some("no response yet".to_owned());
            }
            Some(format!("holds {}, heard {} ago", progress.matched, format_tenths(now.since(progress.heard_at))))
        }
        RaftRole::Follower { leader: Some(leader) } if *leader == other => Some(known_leader_label(raft, now)),
        RaftRole::Candidate(candidacy) if candidacy.votes().contains(other) => Some("voted for me".to_owned()),
        RaftRole::PreCandidate(candidacy) if candidacy.votes().contains(other) => Some("would vote for me".to_owned()),
        RaftRole::Follower { .. } | RaftRole::Candidate(_) | RaftRole::PreCandidate(_) => None,
    }
}

/// A label for what a follower knows about its leader. Silence shorter than three heartbeat intervals is normal and not
/// mentioned.
fn known_leader_label(raft: &Raft, now: Monotonic) -> String {
    let silence = raft.heard_leader_at().map(|at| now.since(at));
    let notable = silence.filter(|silence| silence.0 >= 3 * raft.config().heartbeat_interval.0);
    let words = notable.map_or_else(String::new, |silence| format!(", silent for {}", format_tenths(silence)));
    format!("leads term {}{words}", raft.term())
}

/// The role that a node is drawn with. Only the omniscient observer sees that a leader is stale.
fn appearance(world: &World<Raft>, id: NodeId, raft: &Raft, is_observed: bool) -> DisplayRole {
    match raft.role() {
        RaftRole::Leader(_) if is_observed && is_stale_leader(world, raft) => DisplayRole::StaleLeader,
        RaftRole::Leader(_) => DisplayRole::Leader,
        RaftRole::PreCandidate(_) | RaftRole::Candidate(_) => DisplayRole::Candidate,
        RaftRole::Follower { .. } if !raft.configuration().voters.contains(id) => DisplayRole::Learner,
        RaftRole::Follower { .. } => DisplayRole::Follower,
    }
}

/// Whether a later term has a leader, and too few of this leader's voters are left outside newer terms for a quorum. Such a
/// stale leader cannot commit anything any more.
fn is_stale_leader(world: &World<Raft>, leader: &Raft) -> bool {
    let is_newer = |node: &NodeId| {
        let other = world.node(*node).and_then(NodeSlot::process);
        other.is_some_and(|other| other.term() > leader.term())
    };
    let left = leader.configuration().voters.iter().filter(|node| !is_newer(node)).collect();
    let has_successor = world.nodes().filter_map(|(_, slot)| slot.process()).any(|other| {
        other.term() > leader.term()
            && matches!(other.role(), RaftRole::Leader(_) | RaftRole::Follower { leader: Some(_) })
    });
    has_successor && !leader.configuration().quorum().is_reached_by(left)
}

/// Whether a follower has responded in this term. Until then, its `heard_at` is the time of the election.
pub(super) fn has_responded(progress: &FollowerProgress) -> bool {
    progress.round > 0 || progress.matched.0 > 0
}

/// Whether a leader reaches a quorum of its own voters that has heard of no later term. Beside a newer leader, that takes a lost disk
/// or a rule that is switched off.
pub(super) fn keeps_quorum(world: &World<Raft>, node: NodeId) -> bool {
    let process = |node: NodeId| world.node(node).and_then(NodeSlot::process);
    let Some(leader) = process(node) else { return false };
    let passes = |from: NodeId, to: NodeId| from == to || world.passes(from.into(), to.into());
    let is_loyal = |other: &NodeId| {
        passes(node, *other) && passes(*other, node) && process(*other).is_some_and(|it| it.term() <= leader.term())
    };
    leader.configuration().quorum().is_reached_by(leader.configuration().voters.iter().filter(is_loyal).collect())
}

/// The label under a node in the cluster diagram: "leader, term 3", "paused follower, term 2".
fn status_label(raft: &Raft, id: NodeId, look: DisplayRole, status: NodeStatus) -> String {
    let is_member = raft.configuration().members().contains(id);
    let role = match look {
        DisplayRole::Learner | DisplayRole::Follower if !is_member => "not a member",
        DisplayRole::StaleLeader => "says: leader",
        DisplayRole::Leader => "leader",
        DisplayRole::Candidate if matches!(raft.role(), RaftRole::PreCandidate(_)) => "pre-candidate",
        DisplayRole::Candidate => "candidate",
        DisplayRole::Learner => "learner",
        DisplayRole::Follower
        | DisplayRole::Storage
        | DisplayRole::Arbiter
        | DisplayRole::Replica
        | DisplayRole::Down
        | DisplayRole::Unknown => "follower",
    };
    let paused = if status == NodeStatus::Paused { "paused " } else { "" };
    format!("{paused}{role}, term {}", raft.term())
}

/// The quorum that a node is collecting: acknowledgements of an entry, or votes.
pub(crate) fn pending_quorum(raft: &Raft, own: NodeId) -> Option<QuorumProgress> {
    let voters = raft.configuration().voters;
    let members = voters.len() as u8;
    let need = members / 2 + 1;
    match raft.role() {
        RaftRole::Leader(leadership) => {
            let have = ack_count(raft, leadership, own)?;
            Some(QuorumProgress::of_request(QuorumResponse::Stored, have, members, need))
        }
        RaftRole::Candidate(candidacy) => {
            Some(QuorumProgress::of_election(QuorumResponse::Votes, candidacy.votes(), members))
        }
        RaftRole::PreCandidate(candidacy) => {
            Some(QuorumProgress::of_election(QuorumResponse::PreVotes, candidacy.votes(), members))
        }
        RaftRole::Follower { .. } => None,
    }
}

/// How many voters the leader knows to have its first uncommitted entry on disk. `None` if all entries are committed.
fn ack_count(raft: &Raft, leadership: &Leadership, own: NodeId) -> Option<u8> {
    let next = raft.commit_index().next();
    (next <= raft.log().last_index()).then(|| {
        let voters = raft.configuration().voters;
        let others = leadership.followers().iter();
        let holders = others.filter(|(node, progress)| voters.contains(*node) && progress.matched >= next).count();
        let holds_itself = voters.contains(own) && raft.durable_index() >= next;
        holders as u8 + u8::from(holds_itself)
    })
}

/// A running node's role, term and data, and the quorum that it is collecting.
pub(super) fn node_facts(node: &RunningNode<'_, Raft>) -> NodeFacts {
    let raft = node.process;
    if raft.storage().is_some() {
        return NodeFacts::new(DisplayRole::Storage, "storage");
    }
    let role = appearance(node.world, node.id, raft, node.is_observed);
    let first = raft.store().iter().next();
    let data = first.map(|(key, value)| match raft.store().iter().count() {
        1 => format!("{key} = {value}"),
        keys => format!("holds {keys} keys"),
    });
    // No message restarts this timer, so it is never overdue. A leader that has heard from a majority sets it again.
    let timeout = raft.config().election_timeout.min;
    let check_quorum = || {
        node.countdown(CHECK_QUORUM_TIMER, "CheckQuorum timer", timeout).map(|it| Countdown { length: timeout, ..it })
    };
    NodeFacts {
        term: Some(raft.term().0),
        value: first.map(|(_, value)| value.clone()),
        waits_for: pending_quorum(raft, node.id),
        countdown: node
            .countdown(ELECTION_TIMER, "Election timer", raft.config().heartbeat_interval)
            .or_else(check_quorum),
        state: Vec::from_iter(data),
        ..NodeFacts::new(role, status_label(raft, node.id, role, node.slot.status()))
    }
}
