//! What is true at the displayed instant. It is read from the simulated world and its trace, never from the trace
//! index or anything else that the page is built on.

use std::collections::BTreeSet;

use netsplit_check::Consistency;
use netsplit_protocols::backup::node::{Backup, EntryContent, Lease, ReadRouting};
use netsplit_protocols::clocked::node::Clocked;
use netsplit_protocols::leaderless::node::{Leaderless, LeaderlessConfig, Versions};
use netsplit_protocols::raft::node::{Command as LogCommand, Index, Raft};
use netsplit_session::session::AnyWorld;
use netsplit_sim::base::{ClientId, Endpoint, NodeId, NodeSet, OpId, RecordId, SimTime};
use netsplit_sim::protocol::{Key, Operation, Role, Update, Value};
use netsplit_sim::sim::{AttemptEnd, Kind, Link, LinkHealth, NodeStatus, Outcome};

/// A request, as its client saw it.
#[derive(Clone, Debug)]
pub(super) struct Request {
    pub(super) op: OpId,
    pub(super) client: ClientId,
    pub(super) operation: Operation,
    pub(super) began: (RecordId, SimTime),
    pub(super) ended: Option<(RecordId, SimTime, Outcome)>,
    /// Whether its client's timeout has ended one of its attempts.
    pub(super) has_timed_out: bool,
}

impl Request {
    pub(super) fn is_acknowledged(&self) -> bool {
        matches!(self.ended, Some((.., Outcome::Ok { .. })))
    }

    /// What it returned, if it is a read that was answered.
    pub(super) fn returned(&self) -> Option<&[Value]> {
        match &self.ended {
            Some((.., Outcome::Ok { values, .. })) if self.operation.update.is_read() => Some(values),
            _ => None,
        }
    }

    pub(super) fn is_add(&self) -> bool {
        matches!(self.operation.update, Update::Add(_))
    }

    /// What it adds; 0 unless it is an add.
    pub(super) fn amount(&self) -> i64 {
        if let Update::Add(amount) = self.operation.update { amount } else { 0 }
    }
}

/// The requests in a trace, read once while the trace only grows.
#[derive(Default)]
pub(super) struct Requests {
    all: Vec<Request>,
    records: u64,
}

impl Requests {
    pub(super) fn catch_up(&mut self, world: &dyn AnyWorld) -> &[Request] {
        if world.record_count() < self.records {
            *self = Self::default();
        }
        for record in world.records_from(RecordId(self.records)) {
            let (id, time) = (record.id, record.moment.time);
            match record.kind {
                Kind::Invoked { op, client, operation } => {
                    self.all.push(Request {
                        op,
                        client,
                        operation,
                        began: (id, time),
                        ended: None,
                        has_timed_out: false,
                    });
                }
                Kind::Ended { op, outcome } => self.all[op.0 as usize - 1].ended = Some((id, time, outcome)),
                Kind::AttemptEnded { request, end: AttemptEnd::TimedOut } => {
                    self.all[request.op.0 as usize - 1].has_timed_out = true;
                }
                _ => {}
            }
        }
        self.records = world.record_count();
        &self.all
    }
}

pub(super) struct Truth<'a> {
    pub(super) world: &'a dyn AnyWorld,
    pub(super) requests: &'a [Request],
    /// The key on the stage.
    pub(super) key: Key,
    /// Whether that is the shared counter.
    pub(super) has_counter: bool,
}

impl Truth<'_> {
    pub(super) fn all(&self) -> NodeSet {
        self.world.nodes().into_iter().collect()
    }

    pub(super) fn with_status(&self, status: NodeStatus) -> NodeSet {
        self.all().iter().filter(|node| self.status(*node) == Some(status)).collect()
    }

    /// A node that has stopped itself because of its clock is as good as down.
    pub(super) fn status(&self, node: NodeId) -> Option<NodeStatus> {
        let process = self.world.downcast::<Clocked>().and_then(|world| world.node(node)?.process());
        if process.is_some_and(Clocked::has_stopped) { Some(NodeStatus::Down) } else { self.world.status(node) }
    }

    pub(super) fn running(&self) -> NodeSet {
        self.with_status(NodeStatus::Up)
    }

    /// What a node would return for the key; empty if it is down.
    pub(super) fn values(&self, node: NodeId) -> Vec<Value> {
        if let Some(total) = self.committed_total(node) {
            return vec![Value::Int(total)];
        }
        self.world.values(node, &self.key).filter(|_| self.status(node) != Some(NodeStatus::Down)).unwrap_or_default()
    }

    /// The counter by the committed part of a synchronously replicated log, where reads see nothing else.
    fn committed_total(&self, node: NodeId) -> Option<i64> {
        let it = self
            .world
            .downcast::<Backup>()?
            .node(node)?
            .process()
            .filter(|it| it.config().has_failover() || it.leadership().is_none())?;
        let (config, start) = (it.config(), self.counter_start().filter(|_| self.has_counter)?);
        (self.waits_for_backups()
            && config.reads == ReadRouting::Primary
            && !config.shows_unconfirmed
            && it.store().next().is_some())
        .then_some(())?;
        let adds = it.log().iter().take(it.commit_index() as usize).filter_map(|entry| match entry.content {
            EntryContent::Operation(Operation { update: Update::Add(amount), .. }) => Some(amount),
            _ => None,
        });
        Some(start + adds.sum::<i64>())
    }

    /// The values of the running nodes that have any.
    pub(super) fn held(&self) -> Vec<Vec<Value>> {
        self.running().iter().map(|node| self.values(node)).filter(|values| !values.is_empty()).collect()
    }

    /// Whether the leaderless replicas that have the key have the same version of it. Two sums can be equal by chance.
    pub(super) fn has_one_version(&self) -> bool {
        let Some(world) = self.world.downcast::<Leaderless>() else { return true };
        let versions: Vec<_> = world.nodes().filter_map(|(_, slot)| slot.process()?.versions(&self.key)).collect();
        versions.windows(2).all(|pair| pair[0] == pair[1])
    }

    pub(super) fn is_linked(&self, one: NodeId, other: NodeId) -> bool {
        one == other || self.world.passes(one.into(), other.into()) && self.world.passes(other.into(), one.into())
    }

    /// The running nodes that a node reaches directly, itself included.
    pub(super) fn neighbours(&self, node: NodeId) -> NodeSet {
        self.running().iter().filter(|other| self.is_linked(node, *other)).collect()
    }

    /// The groups among `nodes` that can reach each other, directly or not.
    pub(super) fn groups(&self, nodes: NodeSet) -> Vec<NodeSet> {
        let mut groups: Vec<NodeSet> = Vec::new();
        for node in nodes.iter() {
            let joined = groups.extract_if(.., |group| group.iter().any(|other| self.is_linked(node, other)));
            let group = joined.fold(NodeSet::EMPTY.with(node), NodeSet::union);
            groups.push(group);
        }
        groups
    }

    pub(super) fn is_partitioned(&self) -> bool {
        self.groups(self.all()).len() > 1 || self.groups(self.running()).len() > 1
    }

    /// A link that flaps isn't cut, even while it is down.
    pub(super) fn cut_links(&self) -> usize {
        let cut = self.world.links().into_iter().filter(|(.., link)| link.health() == LinkHealth::Cut);
        cut.filter_map(|(from, to, _)| from.min(to).node().zip(from.max(to).node())).collect::<BTreeSet<_>>().len()
    }

    /// The term in which a node believes that it leads.
    pub(super) fn leads_in(&self, node: NodeId) -> Option<u64> {
        self.world.observation(node).filter(|it| it.role == Role::Leader).map(|it| it.epoch)
    }

    /// Whether a node believes that it leads, although another leads in a later term.
    pub(super) fn is_superseded(&self, node: NodeId) -> bool {
        self.leads_in(node).is_some_and(|term| self.all().iter().any(|other| self.leads_in(other) > Some(term)))
    }

    /// Whether either direction of a link has a property.
    pub(super) fn any_direction(&self, one: impl Into<Endpoint>, other: NodeId, is_so: fn(&Link) -> bool) -> bool {
        let ends = [one.into(), other.into()];
        self.world.links().iter().any(|(from, to, link)| ends.contains(from) && ends.contains(to) && is_so(link))
    }

    pub(super) fn exchanges_messages(&self, client: ClientId, node: NodeId) -> bool {
        self.world.passes(client.into(), node.into()) && self.world.passes(node.into(), client.into())
    }

    /// The running nodes that exchange messages with some client.
    pub(super) fn reached_by_clients(&self) -> NodeSet {
        let clients = self.world.clients();
        self.running().iter().filter(|node| clients.iter().any(|(it, _)| self.exchanges_messages(*it, *node))).collect()
    }

    /// Whether a Raft node has entries after its snapshot, and has applied none of them.
    pub(super) fn has_unapplied_log(&self, node: NodeId) -> bool {
        let raft = self.world.downcast::<Raft>().and_then(|world| world.node(node)?.process());
        raft.is_some_and(|it| it.commit_index() == it.log().base().index && it.commit_index() < it.log().last_index())
    }

    /// The term of the last entry in a Raft node's log.
    pub(super) fn last_entry_term(&self, node: NodeId) -> Option<u64> {
        let log = self.world.downcast::<Raft>()?.node(node)?.process()?.log();
        Some(log.get(log.last_index())?.term.0)
    }

    /// Whether any node knows of a later term than this leader's.
    pub(super) fn has_been_replaced(&self, node: NodeId) -> bool {
        self.all().iter().any(|other| self.term(other) > self.leads_in(node))
    }

    /// The latest term that a node knows of, unless it is down.
    pub(super) fn term(&self, node: NodeId) -> Option<u64> {
        self.world.observation(node).map(|it| it.epoch)
    }

    /// Whether a backup has lost its disk, and hasn't followed a primary since.
    pub(super) fn is_erased(&self, node: NodeId) -> bool {
        self.world.downcast::<Backup>().and_then(|world| world.node(node)?.process()).is_some_and(Backup::is_erased)
    }

    /// Whether a write is in the log of a running node, in a cluster whose backups serve reads.
    pub(super) fn is_in_readable_log(&self, write: OpId) -> bool {
        let world = self.world.downcast::<Backup>().filter(|world| world.protocol().reads != ReadRouting::Primary);
        let mut nodes = world.into_iter().flat_map(|world| world.nodes()).filter_map(|(_, slot)| slot.process());
        nodes.any(|node| node.log().iter().any(|entry| entry.request.is_some_and(|it| it.op == write)))
    }

    /// Whether a write is in the log of one of these Raft nodes, which isn't down.
    pub(super) fn is_in_raft_log(&self, among: NodeSet, write: OpId) -> bool {
        let nodes = self.world.downcast::<Raft>().into_iter().flat_map(|world| world.nodes());
        let logs = nodes.filter(|(id, _)| among.contains(*id)).filter_map(|(_, slot)| Some(slot.process()?.log()));
        let mut entries = logs.flat_map(|log| (1..=log.last_index().0).filter_map(|index| log.get(Index(index))));
        entries.any(|entry| matches!(&entry.command, LogCommand::Operation(it) if it.request.op == write))
    }

    /// Whether a read has returned the total of Raft nodes that lack an earlier add, which another node has.
    pub(super) fn is_cut_off_from_an_add(&self, read: &Request) -> bool {
        let near: NodeSet = self.all().iter().filter(|node| self.exchanges_messages(read.client, *node)).collect();
        let is_missed = |add: &Request| {
            matches!(add.ended, Some((end, _, Outcome::Ok { .. })) if end < read.began.0 && add.amount() > 0)
                && !self.is_in_raft_log(near, add.op)
                && self.is_in_raft_log(self.all(), add.op)
        };
        // A node's total can include entries that its log has lost.
        let total_of_log = |node: NodeId| {
            let logged = self.requests.iter().filter(|it| self.is_in_raft_log(NodeSet::EMPTY.with(node), it.op));
            Some(vec![Value::Int(self.counter_start()? + logged.map(Request::amount).sum::<i64>())])
        };
        // A flapping link can leave a client without any node just after its read was answered.
        !near.is_empty()
            && self.requests.iter().any(is_missed)
            && near.iter().all(|node| total_of_log(node).as_deref() == read.returned())
    }

    /// How many acknowledged adds the newest primary lacks. `None` unless there is one that reaches a majority.
    pub(super) fn adds_missing_at_primary(&self) -> Option<usize> {
        let disks = self.world.downcast::<Backup>()?.nodes().map(|(_, slot)| slot.disk().durable());
        let logged = disks.filter_map(|disk| Some(disk.log.iter_back().next()?.epoch));
        let term = self.all().iter().filter_map(|node| self.term(node)).chain(logged).max()?;
        let primary =
            self.running().iter().find(|node| self.leads_in(*node) == Some(term) && self.reaches_majority(*node))?;
        let log = self.world.downcast::<Backup>()?.node(primary)?.process()?.log();
        let held: BTreeSet<OpId> = log.iter().filter_map(|entry| entry.request).map(|it| it.op).collect();
        let adds = self.requests.iter().filter(|it| it.is_add() && it.is_acknowledged());
        Some(adds.filter(|it| !held.contains(&it.op)).count())
    }

    /// Whether no Raft node has an entry on its disk.
    pub(super) fn has_only_empty_logs(&self) -> bool {
        self.world
            .downcast::<Raft>()
            .is_some_and(|world| world.nodes().all(|(_, it)| it.disk().durable().log.last_index().0 == 0))
    }

    /// Whether every write needs a majority, as in Raft.
    pub(super) fn commits_by_majority(&self) -> bool {
        self.world.downcast::<Backup>().is_none() && self.leaderless().is_none()
    }

    /// Whether a primary waits for a backup before it acknowledges a write.
    pub(super) fn waits_for_backups(&self) -> bool {
        let config = self.world.downcast::<Backup>().map(|world| world.protocol());
        config.is_some_and(|it| it.wait_for_replica_count > 0 || it.has_in_sync_set())
    }

    /// Whether a running primary has a lease that hasn't expired, or needs none.
    pub(super) fn has_acting_primary(&self) -> bool {
        self.running().iter().any(|node| self.holds_lease(node) == Some(true))
    }

    /// Whether a primary's lease hasn't expired, if it needs one. `None` for any other node.
    pub(super) fn holds_lease(&self, node: NodeId) -> Option<bool> {
        let slot = self.leads_in(node).and(self.world.downcast::<Backup>()?.node(node))?;
        Some(slot.process()?.lease(slot.clock(self.world.now().time).monotonic) != Lease::Expired)
    }

    /// Whether a node is the newest leader, and has to wait until its predecessor's lease has ended.
    pub(super) fn awaits_lease(&self, node: NodeId) -> bool {
        let waits = || {
            let slot = self.world.downcast::<Clocked>()?.node(node)?;
            let (process, clock) = (slot.process()?, slot.clock(self.world.now().time));
            Some(process.groups().first()?.previous_lease_end()?.l > process.interval(clock)?.earliest)
        };
        self.leads_in(node).is_some() && !self.is_superseded(node) && waits() == Some(true)
    }

    /// Whether every write of a primary waits for this backup.
    pub(super) fn awaits_backup(&self, primary: NodeId, backup: NodeId) -> bool {
        let process = self.world.downcast::<Backup>().and_then(|it| it.node(primary)?.process());
        process.and_then(Backup::awaited_backups).is_some_and(|awaited| awaited.contains(backup))
    }

    /// Whether a leaderless node's clock differs from that of another node.
    pub(super) fn has_odd_clock(&self, node: NodeId) -> bool {
        let wall =
            |node: NodeId| Some(self.world.downcast::<Leaderless>()?.node(node)?.clock(self.world.now().time).wall);
        self.all().iter().any(|other| wall(other) != wall(node))
    }

    /// The leaderless replicas that decline reads of the key, because their disks were erased.
    pub(super) fn catching_up(&self) -> NodeSet {
        let replicas = self.world.downcast::<Leaderless>().into_iter().flat_map(|world| world.nodes());
        replicas
            .filter(|(_, slot)| slot.process().is_some_and(|it| !it.can_serve_reads(&self.key)))
            .map(|(id, _)| id)
            .collect()
    }

    /// Whether a node has applied all that another has, and more. Of leaderless replicas, it only compares CRDTs.
    pub(super) fn is_ahead_of(&self, node: NodeId, other: NodeId) -> bool {
        let Some(world) = self.world.downcast::<Leaderless>() else {
            let applied = |node: NodeId| self.world.observation(node).map(|it| it.applied_index);
            return applied(node) > applied(other);
        };
        let held = |node: NodeId| world.node(node)?.process()?.versions(&self.key);
        let (Some(own @ Versions::Counter(_)), Some(theirs)) = (held(node), held(other)) else { return false };
        let mut merged = theirs.clone();
        merged.merge(own);
        merged == *own && merged != *theirs
    }

    pub(super) fn leaderless(&self) -> Option<&LeaderlessConfig> {
        Some(self.world.downcast::<Leaderless>()?.protocol())
    }

    /// The nodes that are meant to hold the key.
    pub(super) fn replicas(&self) -> NodeSet {
        if let Some(world) = self.world.downcast::<Backup>() {
            return world.protocol().data_nodes(self.all());
        }
        let replica =
            self.world.downcast::<Leaderless>().and_then(|world| world.nodes().find_map(|(_, it)| it.process()));
        replica.map_or(self.all(), |replica| replica.preference_list(&self.key).iter().copied().collect())
    }

    pub(super) fn request(&self, op: OpId) -> &Request {
        &self.requests[op.0 as usize - 1]
    }

    pub(super) fn requests_of(&self, client: ClientId) -> impl DoubleEndedIterator<Item = &Request> {
        self.requests.iter().filter(move |request| request.client == client)
    }

    /// Whether no timeout can have ended a request. A leaderless coordinator has a shorter one of its own.
    pub(super) fn is_interrupted(&self, request: &Request) -> bool {
        !request.has_timed_out && self.leaderless().is_none()
    }

    pub(super) fn is_linearizable(&self) -> Option<bool> {
        self.world.satisfies(Consistency::Linearizable)
    }
}
