//! The state of a node on the stage, in terms that all protocols share.

use netsplit_protocols::raft::node::Configuration;
use netsplit_session::session::AnyWorld;
use netsplit_sim::base::{Distribution, NodeId, NodeSet, SimDuration, SimTime};
use netsplit_sim::sim::{Command, LinkHealth};

use super::disc_content::DiscContent;
use crate::facts::{
    ClockSkew, Countdown, DisplayRole, Machine, NodeFacts, QuorumProgress, QuorumResponse, ReplicaKeyState, SeenBy,
};
use crate::family::run_view::view_of;
use crate::stage::clients::describe_pending_request;
use crate::text::values::{short_number, short_value};

/// The display state of one node in the cluster diagram.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeFrame {
    pub id: NodeId,
    /// Its role, as shown by colour, shape and sign.
    pub role: DisplayRole,
    /// Its term or epoch. `None` if the protocol has none, or the node is down or hidden.
    pub term: Option<u64>,
    /// When its lease ends, or ended, unless it is renewed. `None` unless it is a primary that needs one, or
    /// a leader that lacks one.
    pub lease_end: Option<SimTime>,
    /// The timer or lease whose end would change its role.
    pub countdown: Option<Countdown>,
    /// Whether it is outside the cluster's newest membership.
    pub is_removed: bool,
    /// Whether it is still a voter according to its own log.
    pub is_unaware_of_removal: bool,
    /// Whether the change that removes it isn't committed yet, so that a new leader may undo it.
    pub is_removal_pending: bool,
    /// Whether the cluster has it as a learner. A node that is down or behind doesn't show that in its role.
    pub is_learner: bool,
    /// Whether it has lost its disk, and may not vote until it has followed a primary.
    pub is_erased: bool,
    /// Whether it becomes the primary only if an operator says so.
    pub awaits_operator: bool,
    /// The other in-sync replicas, if it is a primary that waits for all of them.
    pub in_sync_backups: NodeSet,
    /// Whether it is down because it starts late.
    pub awaits_start: bool,
    /// Whether its process is paused. It keeps its role.
    pub is_paused: bool,
    /// Whether its machine handles inputs slowly.
    pub is_slow: bool,
    /// How many inputs wait while it is busy. Zero unless there are enough to speak of a queue.
    pub queued: usize,
    /// The role that the node claims: "leader, term 7", or "says: leader, term 6" if it is stale.
    pub role_label: String,
    /// Whether that is a name that its family has given it, which the stage shows.
    pub has_named_role: bool,
    /// A short form of its value for the key on display: "5". Empty if it has none or it is unknown.
    pub value: String,
    /// That value, if it is one integer and is shown in full.
    pub number: Option<i64>,
    /// The values drawn on the node's disc.
    pub disc: DiscContent,
    /// Its versions of the key on display. `None` in log-based protocols.
    pub key_state: Option<ReplicaKeyState>,
    /// What its label says after that key: ", owner". Empty if there is nothing to add.
    pub key_status: String,
    /// Its progress towards the quorum that it is waiting for: "2 of 5 acks, needs 3".
    pub quorum_progress: Option<QuorumProgress>,
    /// Its wall clock's skew, shown while any clock in the cluster is skewed.
    pub clock_skew: Option<ClockSkew>,
    /// What is unusual about its machine: a skewed clock, slow handling of inputs, a queue in its inbox.
    pub anomalies: Vec<String>,
    /// Whether its state is hidden from the current viewpoint. It is then drawn faintly.
    pub is_hidden: bool,
    /// Its accessible name, with its state: "n1, leader, x = 5, 2 of 4 links cut".
    pub accessible_name: String,
}

impl NodeFrame {
    /// The name of the action that stops it, or starts it if it is down.
    #[must_use]
    pub fn power_label(&self) -> &'static str {
        match self.role {
            DisplayRole::Down if self.awaits_start => "Start",
            DisplayRole::Down => "Restart",
            _ => "Crash",
        }
    }

    /// Whether it handles messages: it is neither down nor paused.
    #[must_use]
    pub fn is_running(&self) -> bool {
        self.role != DisplayRole::Down && !self.is_paused
    }

    /// Whether it only asks for pre-votes. It hasn't begun a new term, so it isn't a candidate yet.
    #[must_use]
    pub fn is_pre_candidate(&self) -> bool {
        self.quorum_progress.is_some_and(|it| it.counted == QuorumResponse::PreVotes)
    }
}

/// The command that makes a node slow, or fast again.
#[must_use]
pub fn slow_command(node: NodeId, is_slow: bool) -> Command {
    let service = SimDuration::from_millis(if is_slow { 30 } else { 0 });
    Command::SetService { node, service: Distribution::Constant(service) }
}

/// Fewer waiting inputs than this come and go with every heartbeat.
const SHORTEST_QUEUE: usize = 4;

/// How long a node under the playground's load takes for each message, timer and disk write.
pub const SERVICE_TIME: SimDuration = SimDuration::from_millis(3);

/// A node as `seen_by` sees it: what its family states, or else what the viewer knows of it.
pub(super) struct SeenNode {
    pub(super) id: NodeId,
    pub(super) facts: NodeFacts,
    machine: Machine,
    is_hidden: bool,
    /// How many of its links are cut, and how many it has. Only the observer knows that: a node can't tell why it hears nothing.
    pub(super) cut_links: Option<(usize, usize)>,
}

impl SeenNode {
    pub(super) fn of(cluster: &dyn AnyWorld, id: NodeId, seen_by: SeenBy) -> Self {
        let plain = |facts| Self { id, facts, machine: Machine::default(), is_hidden: false, cut_links: None };
        if !seen_by.can_see(id.into()) {
            let known = match seen_by {
                _ if !view_of(cluster).labels_unseen_nodes() => None,
                SeenBy::Node(viewer) => view_of(cluster).known_to(viewer, id),
                SeenBy::Client(client) => describe_pending_request(cluster, id, client),
                SeenBy::Observer => None,
            };
            return Self { is_hidden: true, ..plain(NodeFacts::new(DisplayRole::Unknown, known.unwrap_or_default())) };
        }
        let cut_links = if seen_by == SeenBy::Observer { cut_links(cluster, id) } else { None };
        let Some((facts, machine)) = view_of(cluster).node(id, seen_by == SeenBy::Observer) else {
            let label = if cluster.has_started(id) { "down" } else { "not started" };
            return Self { cut_links, ..plain(NodeFacts::new(DisplayRole::Down, label)) };
        };
        // A storage server and a node that has stopped itself take no part in the protocol, so their machines matter little.
        let unremarkable = Machine { service_time: machine.service_time, inbox: machine.inbox, ..Machine::default() };
        let machine = match facts.role {
            DisplayRole::Storage => Machine { is_paused: machine.is_paused, ..unremarkable },
            DisplayRole::Down => unremarkable,
            _ => machine,
        };
        let node = Self { machine, ..plain(facts) };
        Self { cut_links: cut_links.filter(|_| node.takes_part()), ..node }
    }

    /// Whether it runs the protocol, as far as the viewer can tell.
    fn takes_part(&self) -> bool {
        !matches!(self.facts.role, DisplayRole::Storage | DisplayRole::Down | DisplayRole::Unknown)
    }

    /// Its frame, without a disc or a name. `members` is the newest membership, if the viewer knows it.
    pub(super) fn frame(&self, cluster: &dyn AnyWorld, members: Option<Configuration>) -> NodeFrame {
        let (Self { id, facts, .. }, view) = (self, view_of(cluster));
        let members = members.filter(|_| facts.role != DisplayRole::Storage);
        let is_removed = members.map_or(facts.is_removed, |it| !it.members().contains(*id));
        let is_own_voter =
            || view.membership_known_to(NodeSet::EMPTY.with(*id)).is_some_and(|it| it.voters.contains(*id));
        let in_sync = view.in_sync_backups(*id).filter(|_| !self.is_hidden).unwrap_or_default();
        NodeFrame {
            is_removed,
            awaits_start: facts.role == DisplayRole::Down && !cluster.has_started(*id),
            is_unaware_of_removal: members.is_some() && is_removed && is_own_voter(),
            is_learner: members.is_some_and(|it| it.learners.contains(*id)),
            in_sync_backups: in_sync.into_iter().map(|(backup, _)| backup).collect(),
            ..self.own_frame()
        }
    }

    /// The part of its frame that follows from its own facts.
    fn own_frame(&self) -> NodeFrame {
        let Self { id, facts, machine, .. } = self;
        let (key_state, value) = (facts.key_state.as_ref(), facts.value.as_ref());
        NodeFrame {
            id: *id,
            role: facts.role,
            term: facts.term,
            lease_end: facts.lease_end,
            countdown: facts.countdown,
            is_removed: facts.is_removed,
            is_unaware_of_removal: false,
            is_removal_pending: false,
            is_learner: false,
            is_erased: facts.is_erased,
            awaits_operator: facts.awaits_operator,
            in_sync_backups: NodeSet::EMPTY,
            awaits_start: false,
            is_paused: machine.is_paused,
            is_slow: machine.is_slow,
            queued: self.queued(),
            role_label: facts.label.clone(),
            has_named_role: facts.has_named_role,
            value: key_state.map(ReplicaKeyState::short_value).or_else(|| value.map(short_value)).unwrap_or_default(),
            number: key_state.and_then(ReplicaKeyState::short_number).or_else(|| short_number(value?)),
            disc: DiscContent::default(),
            key_state: facts.key_state.clone(),
            key_status: facts.key_status.clone(),
            quorum_progress: facts.waits_for,
            clock_skew: machine.skew.filter(|_| facts.uses_own_clock),
            anomalies: if self.takes_part() { facts.anomalies(machine) } else { Vec::new() },
            is_hidden: self.is_hidden,
            accessible_name: String::new(),
        }
    }

    /// Its queue, under the playground's load only. Elsewhere, messages also queue up during a pause.
    fn queued(&self) -> usize {
        // The first input of the inbox is being served.
        let waiting = self.machine.inbox.saturating_sub(1);
        let is_under_load = self.machine.service_time == Some(SERVICE_TIME);
        if is_under_load && waiting >= SHORTEST_QUEUE && !self.machine.is_paused { waiting } else { 0 }
    }
}

/// How many of a node's links to other nodes are cut in some direction, and how many it has. `None` if none is cut.
fn cut_links(cluster: &dyn AnyWorld, id: NodeId) -> Option<(usize, usize)> {
    let (mut cut, mut all) = (NodeSet::EMPTY, NodeSet::EMPTY);
    for (from, to, link) in cluster.links() {
        let Some((from, to)) = from.node().zip(to.node()).filter(|(from, to)| (*from == id) != (*to == id)) else {
            continue;
        };
        let other = if from == id { to } else { from };
        all.insert(other);
        if link.health() == LinkHealth::Cut {
            cut.insert(other);
        }
    }
    (!cut.is_empty()).then(|| (cut.len(), all.len()))
}

/// A node with only a role and its words.
#[cfg(test)]
pub(crate) fn blank_frame(id: NodeId, role: DisplayRole, label: String, accessible_name: String) -> NodeFrame {
    let node = SeenNode {
        id,
        facts: NodeFacts::new(role, label),
        machine: Machine::default(),
        is_hidden: false,
        cut_links: None,
    };
    NodeFrame { accessible_name, ..node.own_frame() }
}
