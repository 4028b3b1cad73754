//! One node of a primary/backup cluster. The primary accepts all writes, appends them to its log and replicates the log
//! to its backups. This file holds the node's state and dispatches its inputs; each concern has its own file.
//!
//! `replication`: log shipping. `commit`: when a write is acknowledged. `requests`, `session`: serving clients.
//! `failover`, `switchover`: how another node becomes primary; [`grant`]: which node may; `lease`: for how long.
//! Without failover, the first node is the permanent primary. `in_sync`: the in-sync replica set. `arbiter`: nodes that
//! vote but hold no data.

mod arbiter;
mod breaks;
mod commit;
mod config_and_defaults;
mod disk;
mod entry;
mod failover;
pub mod grant;
mod in_sync;
mod leadership;
mod lease;
mod message;
mod note;
mod options;
mod replication;
mod requests;
mod session;
mod settings;
mod start;
mod switchover;

pub use breaks::{Break, Breaks};
pub use config_and_defaults::{BackupConfig, Failover, ReadRouting};
pub use disk::{BackupChange, BackupDurable};
pub use entry::{Entry, EntryContent, LogPosition};
pub use failover::{Candidacy, Following};
pub use in_sync::InSyncSet;
pub use leadership::{BackupProgress, Leadership};
pub use lease::Lease;
pub use message::{BackupMessage, EntryBatch, EpochRequest};
pub use note::BackupNote;
pub use options::{BackupOptions, Terminology};

#[doc(hidden)]
pub use crate::compat::backup_node::*;

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::base::{LocalTime, Monotonic, NodeId, NodeSet, PersistToken, SharedVec, TimerId};
use netsplit_sim::protocol::{
    AdminCommand, Effects, Input, Key, Observation, Protocol, Registers, Role, TimerKind, Value,
};

use self::disk::DiskWrites;
use self::session::WaitingRead;

/// Fires when the primary must resend missing entries to its backups.
pub const REPLICATION_TIMER: TimerId = TimerId(0);
/// Fires when a node has not heard from a primary for the failover timeout.
pub const FAILOVER_TIMER: TimerId = TimerId(1);
/// Fires when a write has waited for backups for the semi-synchronous timeout.
pub const SYNC_TIMER: TimerId = TimerId(2);
/// Fires when the successor in a planned switchover should have taken over.
pub const SWITCHOVER_TIMER: TimerId = TimerId(3);
/// Fires when a read has waited too long for this replica to catch up with its session token.
pub const SESSION_TIMER: TimerId = TimerId(4);

/// The `WaitId` kind for a primary waiting for an entry to be replicated. The wait's number is the entry's index.
pub const REPLICATION_WAIT: u8 = 0;
/// The `WaitId` kind for a candidate waiting for grants (votes). The wait's number is the epoch.
pub const GRANT_WAIT: u8 = 1;

/// The primary of the first epoch.
const FIRST_PRIMARY: NodeId = NodeId(1);

/// One node of a primary/backup cluster, in any role.
#[derive(Clone, Debug)]
pub struct Backup {
    id: NodeId,
    members: NodeSet,
    config: Arc<BackupConfig>,
    /// The reading of its own clock at the current input.
    now: Monotonic,
    log: SharedVec<Entry>,
    /// The values after all entries of the log.
    values: Registers,
    /// The commit index: how many entries this node knows to be committed.
    commit_index: u64,
    /// Whether the disk is initialized: set before the first start or on following a primary, and lost when the disk is
    /// erased.
    is_initialized: bool,
    /// The latest epoch that it has granted, followed or led.
    epoch: u64,
    /// The node to which that epoch was granted.
    epoch_holder: Option<NodeId>,
    /// The highest epoch it has heard of, so that it campaigns for an unused one.
    highest_seen_epoch: u64,
    role: BackupRole,
    /// The primary whose lease it last acknowledged. It grants no other node an epoch until `promised_until`.
    promised_to: Option<NodeId>,
    /// When the promise to `promised_to` expires, on this node's clock.
    promised_until: Monotonic,
    /// The latest in-sync set that it knows.
    in_sync: InSyncSet,
    /// On an arbiter: the commit position last reported by a primary.
    reported_commit: LogPosition,
    /// Whether it campaigns even though failover is manual: it was the primary, or an operator is promoting it.
    wants_to_lead: bool,
    /// Reads waiting for this replica to catch up with their session tokens.
    waiting_reads: VecDeque<WaitingRead>,
    disk_writes: DiskWrites,
}

/// A node's role, with the state that only this role needs.
#[derive(Clone, Debug)]
pub enum BackupRole {
    /// Follows a primary, or waits for one.
    Backup(Following),
    /// Campaigns for an epoch.
    Candidate(Candidacy),
    /// Leads its epoch, or believes so.
    Primary(Leadership),
}

impl Protocol for Backup {
    type Config = BackupConfig;
    type Durable = BackupDurable;
    type Change = BackupChange;
    type Message = BackupMessage;
    type Note = BackupNote;

    fn new(id: NodeId, members: NodeSet, config: &BackupConfig) -> Self {
        Self {
            id,
            members,
            config: Arc::new(config.clone()),
            now: Monotonic(0),
            log: SharedVec::default(),
            values: Registers::default(),
            commit_index: 0,
            is_initialized: false,
            epoch: 0,
            epoch_holder: None,
            highest_seen_epoch: 0,
            role: BackupRole::Backup(Following::default()),
            promised_to: None,
            promised_until: Monotonic(0),
            in_sync: InSyncSet::default(),
            reported_commit: LogPosition::default(),
            wants_to_lead: false,
            waiting_reads: VecDeque::new(),
            disk_writes: DiskWrites::default(),
        }
    }

    fn handle(&mut self, now: LocalTime, input: Input<Self>, out: &mut Effects<Self>) {
        self.now = now.monotonic;
        match input {
            Input::Start(disk) => self.on_start(disk, out),
            Input::Message { from, body } => self.on_message(from, body, out),
            Input::Timer(timer) => self.on_timer(timer, out),
            Input::Request(request) => self.on_request(&request, out),
            Input::Persisted(token) => self.on_persisted(token, out),
            Input::Order(order) => self.on_order(order, out),
            // This family does not support collaborative text editing.
            Input::Typed(_) => {}
        }
    }

    fn preload(durable: &mut BackupDurable, _: NodeSet, data: &[(Key, Value)]) {
        (durable.is_founded, durable.holder) = (true, Some(FIRST_PRIMARY));
        if !data.is_empty() {
            durable.log.push(Entry::data(data));
        }
    }

    fn write(durable: &mut BackupDurable, change: BackupChange) {
        durable.write(change);
    }

    fn observe(&self) -> Observation {
        let role = match &self.role {
            BackupRole::Primary(_) => Role::Leader,
            BackupRole::Candidate(_) => Role::Candidate,
            BackupRole::Backup(_) => Role::Follower,
        };
        let last = self.last_index();
        Observation {
            role,
            epoch: self.epoch.max(1),
            leader: self.primary(),
            last_index: last,
            commit_index: self.commit_index,
            applied_index: last,
        }
    }

    fn values(&self, key: &Key) -> Vec<Value> {
        self.value(key).cloned().into_iter().collect()
    }

    fn holds(&self, key: &Key, value: &Value) -> bool {
        self.values.get(key) == Some(value) || self.log.iter().any(|entry| entry.writes(key, value))
    }

    fn keeps_pasts(config: &BackupConfig) -> bool {
        config.reads == ReadRouting::SessionToken
    }

    /// A promotion order goes to the node being promoted, as if typed at its console, because it must also work when
    /// there is no primary.
    fn takes_order(order: AdminCommand) -> Option<NodeId> {
        if let AdminCommand::Transfer { to } = order { Some(to) } else { None }
    }

    fn is_heartbeat(message: &BackupMessage) -> bool {
        matches!(message, BackupMessage::Copy(copy) if copy.entries.is_empty())
    }

    fn timer_of_kind(&self, kind: TimerKind) -> Option<TimerId> {
        match (kind, &self.role) {
            (TimerKind::Retry, BackupRole::Primary(_)) => Some(REPLICATION_TIMER),
            (_, BackupRole::Primary(_)) => None,
            (kind, _) => (kind == TimerKind::Failover).then_some(FAILOVER_TIMER),
        }
    }

    fn has_promised_to_wait(&self, now: LocalTime) -> bool {
        let is_promised = self.promised_to.is_some_and(|to| to != self.id) && now.monotonic < self.promised_until;
        is_promised && !self.config.breaks(Break::GrantDuringLease)
    }
}

impl Backup {
    /// The primary as far as this node knows: itself, or the node it follows.
    #[must_use]
    pub fn primary(&self) -> Option<NodeId> {
        match &self.role {
            BackupRole::Primary(_) => Some(self.id),
            BackupRole::Candidate(_) => None,
            BackupRole::Backup(following) => following.primary,
        }
    }

    #[must_use]
    pub fn role(&self) -> &BackupRole {
        &self.role
    }

    /// The primary-only state, if this node believes it is the primary.
    #[must_use]
    pub fn leadership(&self) -> Option<&Leadership> {
        if let BackupRole::Primary(leadership) = &self.role { Some(leadership) } else { None }
    }

    /// The nodes that vote on epochs and leases.
    #[must_use]
    pub fn granters(&self) -> NodeSet {
        self.config.granters(self.members)
    }

    /// Whether it is a cluster member. A node added during the run is not.
    #[must_use]
    pub fn is_member(&self) -> bool {
        self.members.contains(self.id)
    }

    /// The latest epoch (like a Raft term) that this node has voted in, followed or led; 0 without failover.
    #[must_use]
    pub fn epoch(&self) -> u64 {
        self.epoch
    }

    #[must_use]
    pub fn log(&self) -> &SharedVec<Entry> {
        &self.log
    }

    /// How many log entries are durable on its disk.
    #[must_use]
    pub fn durable_index(&self) -> u64 {
        self.disk_writes.durable()
    }

    /// How many log entries it knows to be committed.
    #[must_use]
    pub fn commit_index(&self) -> u64 {
        self.commit_index
    }

    /// The keys with their values, after all entries of the log.
    pub fn store(&self) -> impl Iterator<Item = (&Key, &Value)> {
        self.values.iter()
    }

    #[must_use]
    pub fn config(&self) -> &BackupConfig {
        &self.config
    }

    /// Whether its disk was erased, so that it rejects all requests. Without failover this applies to the primary,
    /// permanently; with failover, to any node until it follows a primary.
    #[must_use]
    pub fn is_erased(&self) -> bool {
        !self.is_initialized && (self.id == FIRST_PRIMARY || self.config.has_failover())
    }

    /// The value of a key that a read at this node returns.
    fn value(&self, key: &Key) -> Option<&Value> {
        match &self.role {
            BackupRole::Primary(leadership) if self.reads_committed_only() => leadership.committed_values.get(key),
            BackupRole::Primary(_) | BackupRole::Backup(_) | BackupRole::Candidate(_) => self.values.get(key),
        }
    }

    /// Whether reads see only committed writes. This applies to a primary whose writes may have to wait before they
    /// commit.
    fn reads_committed_only(&self) -> bool {
        matches!(self.role, BackupRole::Primary(_)) && !self.config.commits_locally() && !self.config.shows_unconfirmed
    }

    fn on_message(&mut self, from: NodeId, body: BackupMessage, out: &mut Effects<Self>) {
        match body {
            BackupMessage::Copy(copy) => self.on_entries(from, copy, out),
            BackupMessage::Have { epoch, through, sent_at } => self.on_ack(from, (epoch, through), sent_at, out),
            BackupMessage::Differs { epoch, after, sent_at } => {
                self.on_log_mismatch(from, (epoch, after), sent_at, out)
            }
            BackupMessage::Newer { epoch } => self.on_newer_epoch(epoch, out),
            BackupMessage::Stand(epoch_request) => self.on_epoch_request(from, epoch_request, out),
            BackupMessage::Grant { epoch, is_granted, end, known } => {
                self.on_grant(from, (epoch, is_granted), (end, known), out);
            }
            BackupMessage::TakeOver { epoch } => self.on_take_over(from, epoch, out),
            BackupMessage::HandOver { epoch } => self.on_switchover_request(from, epoch, out),
            BackupMessage::Knowing { set, message } => {
                self.on_in_sync_set(from, set, &message, out);
                self.on_message(from, *message, out);
            }
        }
    }

    fn on_timer(&mut self, timer: TimerId, out: &mut Effects<Self>) {
        match timer {
            REPLICATION_TIMER => self.replicate_to_all(out),
            FAILOVER_TIMER => self.on_failover_timeout(out),
            SYNC_TIMER => self.on_sync_timeout(out),
            SWITCHOVER_TIMER => self.on_switchover_timeout(out),
            SESSION_TIMER => self.on_session_timeout(out),
            TimerId(unknown) => unreachable!("no server sets a timer {unknown}"),
        }
    }

    /// Handles a completed disk write: a backup acknowledges it, a candidate may take over, a primary commits and
    /// replicates.
    fn on_persisted(&mut self, token: PersistToken, out: &mut Effects<Self>) {
        let before = self.disk_writes.durable();
        self.disk_writes.mark_durable(token);
        match &self.role {
            BackupRole::Backup(_) => self.acknowledge(out),
            BackupRole::Candidate(_) => self.maybe_become_primary(token, out),
            BackupRole::Primary(_) => {
                self.maybe_agree_in_sync_set();
                self.advance_commit(out);
                if !self.config.breaks(Break::CopyBeforePersisting) {
                    self.send_entries(before, self.members, out);
                }
                self.maybe_hand_over(false, out);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::base::{ClientId, OpId, RequestId};
    use netsplit_sim::protocol::{Context, Effect, Operation, Request, Update};

    /// The disk writes that the replies wait for, for a write followed at once by a read.
    fn reply_barriers(break_it: &[Break]) -> Vec<Option<PersistToken>> {
        let config = BackupConfig { break_it: break_it.iter().copied().collect(), ..BackupConfig::default() };
        let mut primary = Backup::new(NodeId(1), NodeSet::first(3), &config);
        let mut disk = BackupDurable::default();
        Backup::preload(&mut disk, NodeSet::first(3), &[]);
        let mut out = Effects::default();
        primary.handle(LocalTime::default(), Input::Start(disk), &mut out);
        for (op, update) in [Update::Write(Value::Int(1)), Update::Read].into_iter().enumerate() {
            let id = RequestId { client: ClientId(0), op: OpId(op as u32), attempt: 1 };
            let operation = Operation { key: "x".into(), update };
            let request = Request { id, operation, session: None, context: Context::default() };
            primary.handle(LocalTime::default(), Input::Request(Box::new(request)), &mut out);
        }
        let after = |effect| if let Effect::Reply { after, .. } = effect { Some(after) } else { None };
        out.drain().filter_map(after).collect()
    }

    #[test]
    fn replies_wait_until_the_write_is_durable() {
        assert_eq!(reply_barriers(&[]), [Some(PersistToken(1)); 2]);
        assert_eq!(reply_barriers(&[Break::AnswerBeforePersisting]), [None; 2]);
    }
}
