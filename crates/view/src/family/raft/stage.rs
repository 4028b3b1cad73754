//! Raft servers on the stage: role and term, and the count of votes or acknowledgements.

use netsplit_protocols::raft::node::quorum::majority;
use netsplit_protocols::raft::node::{Configuration, Leadership, Raft, RaftRole};
use netsplit_sim::base::{Monotonic, NodeId, NodeSet};
use netsplit_sim::protocol::Key;
use netsplit_sim::sim::{NodeSlot, NodeStatus, World};

use crate::describe::tenths;
use crate::locks::{Kept, storage_frame};
use crate::map::{Awaited, Whom};
use crate::stage::clients::unanswered;
use crate::stage::clocks::face;
use crate::stage::nodes::{Counted, blank, cut_links, down, oddities, short_value};
use crate::stage::{Look, NodeFrame, SeenBy, Tally};

pub(super) fn nodes(world: &World<Raft>, seen_by: SeenBy) -> Vec<NodeFrame> {
    world.nodes().map(|(id, slot)| node(world, id, slot, seen_by)).collect()
}

/// The configuration, as the server with the highest commit index has it.
pub(super) fn membership(world: &World<Raft>) -> Option<Configuration> {
    let known = world.nodes().filter_map(|(_, slot)| slot.process());
    known.max_by_key(|raft| (raft.commit_index(), raft.term())).map(Raft::configuration)
}

/// A write waits for a majority of the voters, of whom the leader is usually one.
pub(super) fn awaited(world: &World<Raft>) -> Option<Awaited> {
    let running = || world.nodes().filter(|(_, slot)| slot.status() == NodeStatus::Up);
    let leads = |(id, slot): (NodeId, &NodeSlot<Raft>)| {
        let raft = slot.process()?;
        matches!(raft.role(), RaftRole::Leader(_)).then_some((raft.term(), id))
    };
    let (_, at) = running().filter_map(leads).max()?;
    let voters = membership(world)?.voters;
    let from = running().map(|(id, _)| id).filter(|id| voters.contains(*id)).collect::<NodeSet>();
    let count = majority(voters.len()) - usize::from(voters.contains(at));
    Some(Awaited { at, from, count, whom: Whom::Majority })
}

/// Whose a lock is on the server that has applied most, and how long the newest leader still counts.
pub(super) fn lock(world: &World<Raft>, lock: &Key) -> Option<Kept> {
    let running = || world.nodes().filter_map(|(_, slot)| Some((slot, slot.process()?)));
    let (_, furthest) = running().max_by_key(|(_, raft)| raft.applied_index())?;
    let held = furthest.store().locks().get(lock)?;
    let counts = |(slot, raft): (&NodeSlot<Raft>, &Raft)| {
        let now = slot.clock(world.now().time).monotonic;
        Some((raft.term(), raft.lease_ends(held.holder)?.max(now).since(now)))
    };
    Some(Kept {
        holder: held.holder,
        token: held.token,
        left: running().filter_map(counts).max().map(|(_, left)| left),
    })
}

fn node(world: &World<Raft>, id: NodeId, slot: &NodeSlot<Raft>, seen_by: SeenBy) -> NodeFrame {
    if !seen_by.is_at(id.into()) {
        return unseen(world, id, seen_by);
    }
    let Some(raft) = slot.process() else { return down(world, id, seen_by) };
    if raft.storage().is_some() {
        return storage_frame(id, slot.status() == NodeStatus::Paused);
    }
    let look = look(world, id, raft, seen_by);
    let says = says(raft, id, look, slot.status());
    let waits = waits(raft, id);
    let name = spoken(raft, id, &says, waits) + &cut_links(world, id, seen_by);
    let is_paused = slot.status() == NodeStatus::Paused;
    let clock = face(world, id, seen_by);
    let value = raft.store().iter().next().map_or_else(String::new, |(_, value)| short_value(value));
    let oddities = oddities(slot, clock);
    NodeFrame { is_paused, value, waits, clock, oddities, ..blank(id, look, says, name) }
}

/// A server that the viewer cannot see, as the viewer believes it to be.
fn unseen(world: &World<Raft>, id: NodeId, seen_by: SeenBy) -> NodeFrame {
    let says = belief(world, id, seen_by).unwrap_or_default();
    let name = if says.is_empty() { format!("{id}, nothing known") } else { format!("{id}, {says}") };
    NodeFrame { is_dim: true, ..blank(id, Look::Unknown, says, name) }
}

/// What one party knows about a server: a leader knows its followers' progress, a follower its leader, a candidate who voted for
/// it, and a client for how long a request has been unanswered.
fn belief(world: &World<Raft>, other: NodeId, seen_by: SeenBy) -> Option<String> {
    let eyes = match seen_by {
        SeenBy::Node(eyes) => eyes,
        SeenBy::Client(client) => return unanswered(world, other, client),
        SeenBy::Observer => return None,
    };
    let slot = world.node(eyes)?;
    let raft = slot.process()?;
    let now = slot.clock(world.now().time).monotonic;
    match raft.role() {
        RaftRole::Leader(leadership) => {
            let (_, progress) = leadership.followers().iter().find(|(node, _)| *node == other)?;
            Some(format!("holds {}, heard {} ago", progress.matched, tenths(now.since(progress.heard_at))))
        }
        RaftRole::Follower { leader: Some(leader) } if *leader == other => Some(leads(raft, now)),
        RaftRole::Candidate(candidacy) if candidacy.votes().contains(other) => Some("voted for me".to_owned()),
        RaftRole::PreCandidate(candidacy) if candidacy.votes().contains(other) => Some("would vote for me".to_owned()),
        RaftRole::Follower { .. } | RaftRole::Candidate(_) | RaftRole::PreCandidate(_) => None,
    }
}

/// What a follower knows about its leader. A silence of less than three heartbeat intervals is normal, and not mentioned.
fn leads(raft: &Raft, now: Monotonic) -> String {
    let silence = raft.heard_leader_at().map(|at| now.since(at));
    let told = silence.filter(|silence| silence.0 >= 3 * raft.config().heartbeat_interval.0);
    let words = told.map_or_else(String::new, |silence| format!(", silent for {}", tenths(silence)));
    format!("leads term {}{words}", raft.term())
}

fn look(world: &World<Raft>, id: NodeId, raft: &Raft, seen_by: SeenBy) -> Look {
    match raft.role() {
        RaftRole::Leader(_) if seen_by == SeenBy::Observer && has_been_left(world, raft) => Look::StaleLeader,
        RaftRole::Leader(_) => Look::Leader,
        RaftRole::PreCandidate(_) | RaftRole::Candidate(_) => Look::Candidate,
        RaftRole::Follower { .. } if !raft.configuration().voters.contains(id) => Look::Learner,
        RaftRole::Follower { .. } => Look::Follower,
    }
}

/// Whether a quorum of a leader's voters is in a newer term. Such a stale leader cannot commit anything any more.
fn has_been_left(world: &World<Raft>, leader: &Raft) -> bool {
    let is_newer = |node: &NodeId| {
        let other = world.node(*node).and_then(NodeSlot::process);
        other.is_some_and(|other| other.term() > leader.term())
    };
    let newer = leader.configuration().voters.iter().filter(is_newer).collect();
    leader.configuration().quorum().is_reached_by(newer)
}

fn says(raft: &Raft, id: NodeId, look: Look, status: NodeStatus) -> String {
    let is_member = raft.configuration().members().contains(id);
    let role = match look {
        Look::Learner | Look::Follower if !is_member => "not a member",
        Look::StaleLeader => "says: leader",
        Look::Leader => "leader",
        Look::Candidate if matches!(raft.role(), RaftRole::PreCandidate(_)) => "pre-candidate",
        Look::Candidate => "candidate",
        Look::Learner => "learner",
        Look::Follower | Look::Storage | Look::Arbiter | Look::Replica | Look::Down | Look::Unknown => "follower",
    };
    let frozen = if status == NodeStatus::Paused { "frozen " } else { "" };
    format!("{frozen}{role}, term {}", raft.term())
}

/// What a server is counting: acknowledgements of an entry, or votes.
pub(super) fn waits(raft: &Raft, own: NodeId) -> Option<Tally> {
    let voters = raft.configuration().voters;
    let members = voters.len() as u8;
    let need = members / 2 + 1;
    match raft.role() {
        RaftRole::Leader(leadership) => {
            let have = copies(raft, leadership, own)?;
            Some(Tally { of: Counted::Copies, have, members, need })
        }
        RaftRole::Candidate(candidacy) => {
            Some(Tally { of: Counted::Votes, have: candidacy.votes().len() as u8, members, need })
        }
        RaftRole::PreCandidate(candidacy) => {
            Some(Tally { of: Counted::PreVotes, have: candidacy.votes().len() as u8, members, need })
        }
        RaftRole::Follower { .. } => None,
    }
}

/// On how many voters' disks the leader knows its first uncommitted entry to be; none if all entries are committed.
fn copies(raft: &Raft, leadership: &Leadership, own: NodeId) -> Option<u8> {
    let next = raft.commit_index().next();
    (next <= raft.log().last_index()).then(|| {
        let voters = raft.configuration().voters;
        let others = leadership.followers().iter();
        let holders = others.filter(|(node, progress)| voters.contains(*node) && progress.matched >= next).count();
        let holds_itself = voters.contains(own) && raft.durable_index() >= next;
        holders as u8 + u8::from(holds_itself)
    })
}

fn spoken(raft: &Raft, id: NodeId, says: &str, waits: Option<Tally>) -> String {
    let mut name = format!("{id}, {says}");
    let mut held = raft.store().iter();
    match (held.next(), held.next()) {
        (Some((key, value)), None) => name += &format!(", {key} = {value}"),
        (Some(_), Some(_)) => name += &format!(", holds {} keys", raft.store().iter().count()),
        (None, _) => {}
    }
    if let Some(tally) = waits {
        name += &format!(", {}", tally.words());
    }
    name
}
