//! The state of a node on the stage, in terms that all protocols share.

use netsplit_sim::base::{NodeId, SimDuration};
use netsplit_sim::protocol::{Operation, Protocol, Update, Value};
use netsplit_sim::sim::{LinkHealth, NodeSlot, World};

use super::SeenBy;
use super::clocks::ClockFace;
use super::shown::Shown;
use super::versions::{Holding, element};

/// One node on the stage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeFrame {
    pub id: NodeId,
    /// Its role, as shown by colour, shape and sign.
    pub look: Look,
    /// Whether its process is paused. It keeps its role.
    pub is_paused: bool,
    /// Its own claim: "leader, term 7". If it is stale: "says: leader, term 6".
    pub says: String,
    /// What it holds of the key in view, in a few letters: "5"; empty if that is nothing or not known.
    pub value: String,
    /// What its disc shows.
    pub shown: Shown,
    /// What it holds of the key in view; none if nodes keep logs.
    pub holding: Option<Holding>,
    /// The answers that it waits for: "stored on 2 of 5, needs 3".
    pub waits: Option<Tally>,
    /// How far its wall clock is off, while any clock of the cluster is.
    pub clock: Option<ClockFace>,
    /// What is unusual about its machine: a skewed clock, slow handling of inputs, a queue in its inbox.
    pub oddities: Vec<String>,
    /// Whether its state is hidden from the party that looks. It is then drawn faintly.
    pub is_dim: bool,
    /// Its accessible name, with its state: "n1, leader, x = 5, 2 of 4 links cut".
    pub name: String,
}

/// The roles that the stage tells apart by colour, shape and sign.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Look {
    /// Leads, or takes all writes.
    Leader,
    /// Believes that it leads, but a majority has moved on.
    StaleLeader,
    /// Asks for votes.
    Candidate,
    /// Follows, or waits for a leader.
    Follower,
    /// Receives the data and has no vote.
    Learner,
    /// Votes and holds no data.
    Arbiter,
    /// One of several equal replicas.
    Replica,
    /// Has no running process.
    Down,
    /// Hidden from the party that looks.
    Unknown,
    /// Keeps files beside a lock service, and is none of its servers.
    Storage,
}

impl Look {
    /// The sign on its badge. C and A are CAP's, so no role has them.
    #[must_use]
    pub fn sign(self, has_primary: bool) -> &'static str {
        match self {
            Self::Leader | Self::StaleLeader if has_primary => "P",
            Self::Follower if has_primary => "B",
            Self::Leader | Self::StaleLeader => "L",
            Self::Candidate => "↑",
            Self::Follower => "F",
            Self::Learner => "N",
            Self::Arbiter => "V",
            Self::Replica => "R",
            Self::Down => "✕",
            Self::Unknown => "?",
            Self::Storage => "S",
        }
    }

    /// The CSS classes of its colours and shape.
    #[must_use]
    pub fn class(self) -> &'static str {
        match self {
            Self::Leader => "leader",
            Self::StaleLeader => "leader stale",
            Self::Candidate => "candidate",
            Self::Follower => "follower",
            Self::Learner => "learner",
            Self::Arbiter => "arbiter",
            Self::Replica => "replica",
            Self::Down => "down",
            Self::Unknown => "unknown",
            Self::Storage => "storage",
        }
    }

    /// Its label in the legend. `has_primary` says that the nodes are a primary and its backups.
    #[must_use]
    pub fn word(self, has_primary: bool) -> &'static str {
        match self {
            Self::Leader if has_primary => "primary",
            Self::StaleLeader if has_primary => "old primary",
            Self::Candidate if has_primary => "wants to take over",
            Self::Follower if has_primary => "backup",
            Self::Leader => "leader",
            Self::StaleLeader => "thinks it leads",
            Self::Candidate => "wants to lead",
            Self::Follower => "follower",
            Self::Learner => "learner, no vote",
            Self::Arbiter => "only votes",
            Self::Replica => "replica",
            Self::Down => "down",
            Self::Unknown => "not known",
            Self::Storage => "storage",
        }
    }
}

/// How many of the members have answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tally {
    pub of: Counted,
    pub have: u8,
    pub members: u8,
    /// How many are needed.
    pub need: u8,
}

/// What a tally counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Counted {
    /// Copies of an entry on disk.
    Copies,
    Votes,
    /// Pre-votes.
    PreVotes,
    /// Replies of replicas to a read.
    Replies,
}

impl Tally {
    /// The text under a node: "stored on 2 of 5, needs 3".
    #[must_use]
    pub fn words(&self) -> String {
        let Self { of, have, members, need } = self;
        match of {
            Counted::Copies => format!("stored on {have} of {members}, needs {need}"),
            Counted::Votes => format!("{have} of {members} votes, needs {need}"),
            Counted::Replies => format!("{have} of {members} replies, needs {need}"),
            Counted::PreVotes => format!("{have} of {members} would vote, needs {need}"),
        }
    }
}

/// The frame of a node without a process.
pub(crate) fn down<P: Protocol>(world: &World<P>, id: NodeId, seen_by: SeenBy) -> NodeFrame {
    let name = format!("{id}, down{}", cut_links(world, id, seen_by));
    blank(id, Look::Down, "down".to_owned(), name)
}

/// The frame of a node without any further state.
pub(crate) fn blank(id: NodeId, look: Look, says: String, name: String) -> NodeFrame {
    let (oddities, value) = (Vec::new(), String::new());
    let (is_paused, is_dim) = (false, false);
    let (holding, waits, clock) = (None, None, None);
    let shown = Shown::default();
    NodeFrame { id, look, is_paused, says, value, shown, holding, waits, clock, oddities, is_dim, name }
}

/// A node that needs this long for each input, or longer, counts as slow.
const SLOW: SimDuration = SimDuration::from_millis(10);

/// What is unusual about a node's machine.
pub(crate) fn oddities<P: Protocol>(slot: &NodeSlot<P>, clock: Option<ClockFace>) -> Vec<String> {
    let mut words: Vec<String> = clock.and_then(ClockFace::words).into_iter().collect();
    if slot.service().median() >= SLOW {
        words.push("slow".to_owned());
    }
    if slot.inbox_len() > 0 {
        words.push(format!("{} waiting", slot.inbox_len()));
    }
    words
}

/// How many of its links are cut. Only the observer knows that: a node hears nothing, and cannot tell why.
pub(crate) fn cut_links<P: Protocol>(world: &World<P>, id: NodeId, seen_by: SeenBy) -> String {
    if seen_by != SeenBy::Observer {
        return String::new();
    }
    let own = || world.links().filter(|(from, to, _)| *from == id.into() && to.node().is_some_and(|to| to != id));
    let cut = own().filter(|(_, _, link)| link.health() != LinkHealth::Up).count();
    if cut == 0 { String::new() } else { format!(", {cut} of {} links cut", own().count()) }
}

/// An operation in at most four characters.
pub(crate) fn short_operation(operation: &Operation) -> String {
    match &operation.update {
        Update::Read | Update::ReadAt(_) => "read".to_owned(),
        Update::Write(value) | Update::CompareAndSet { value, .. } => short_value(value),
        Update::Append(value) | Update::Include(value) => format!("+{}", clip(&element(value))),
        Update::Lock(act) => {
            act.token().filter(|_| operation.update.is_save()).map(|token| token.to_string()).unwrap_or_default()
        }
        Update::Exclude(value) => format!("−{}", clip(&element(value))),
        Update::Add(amount) => clip(&format!("{amount:+}")),
        Update::Delete => "del".to_owned(),
    }
}

/// A value in at most four characters.
pub(crate) fn short_value(value: &Value) -> String {
    match value {
        Value::Text(text) => clip(text),
        Value::Int(_) | Value::Bytes(_) | Value::List(_) => clip(&value.to_string()),
    }
}

/// Four characters fit onto a message, or five letters.
fn clip(text: &str) -> String {
    let room = if text.chars().all(char::is_alphabetic) { 5 } else { 4 };
    if text.chars().count() <= room { text.to_owned() } else { text.chars().take(3).chain(['…']).collect() }
}
