//! Primary/backup replication, as one server of it. The primary takes all writes, puts them into its log, and sends that to its
//! backups. This file owns the server's state and the dispatch of its inputs; each concern has a file of its own.
//!
//! `copies`: how the log gets to the backups. `confirm`: when a write is confirmed. `requests`, `session`: who answers clients.
//! `failover`, `hand_over`: how another server becomes the primary; [`grant`]: who may; `lease`: for how long. Without failover, the
//! first server is the primary for good. `in_sync`: a set of backups that shrinks and grows; `arbiter`: servers that only grant epochs.

mod arbiter;
mod breaks;
mod config_and_defaults;
mod confirm;
mod copies;
mod disk;
mod entry;
mod failover;
pub mod grant;
mod hand_over;
mod in_sync;
mod leadership;
mod lease;
mod message;
mod note;
mod requests;
mod session;
mod settings;
mod start;

pub use breaks::{Break, Breaks};
pub use config_and_defaults::{BackupConfig, Failover, Reads};
pub use disk::{BackupChange, BackupDurable};
pub use entry::{Content, Entry, Position};
pub use failover::{Candidacy, Following};
pub use in_sync::InSync;
pub use leadership::{Copied, Leadership};
pub use lease::Lease;
pub use message::{BackupMessage, Copy, Stand};
pub use note::BackupNote;

use std::collections::VecDeque;
use std::sync::Arc;

use netsplit_sim::base::{LocalTime, Monotonic, NodeId, NodeSet, PersistToken, SharedMap, SharedVec, TimerId};
use netsplit_sim::protocol::{Effects, Input, Key, Observation, Order, Protocol, Role, Value};

use self::disk::Writes;
use self::session::WaitingRead;

/// Fires when the primary must resend missing entries to its backups.
pub const COPY_TIMER: TimerId = TimerId(0);
/// Fires when a server has heard no primary for too long.
pub const STAND_TIMER: TimerId = TimerId(1);
/// Fires when the primary has waited for its backups long enough.
pub const SYNC_TIMER: TimerId = TimerId(2);
/// Fires when a successor should have taken over.
pub const HAND_OVER_TIMER: TimerId = TimerId(3);
/// Fires when a read has waited long enough for this copy.
pub const SESSION_TIMER: TimerId = TimerId(4);

/// The kind of wait that a primary has for copies of an entry; its number is the entry's index.
pub const COPY_WAIT: u8 = 0;
/// The kind of wait that a candidate has for grants; its number is the epoch.
pub const GRANT_WAIT: u8 = 1;

/// The primary of the first epoch.
const FIRST: NodeId = NodeId(1);

/// One server, the primary or a backup.
#[derive(Clone, Debug)]
pub struct Backup {
    id: NodeId,
    members: NodeSet,
    config: Arc<BackupConfig>,
    /// The reading of its own clock at the current input.
    now: Monotonic,
    log: SharedVec<Entry>,
    /// The values after all entries of the log.
    values: SharedMap<Key, Value>,
    /// How many entries are known to be confirmed.
    confirmed: u64,
    /// Whether its disk is still the one from before the first start, or it has followed a primary since. An erased disk has lost
    /// this mark.
    is_founded: bool,
    /// The latest epoch that it has granted, followed or led.
    epoch: u64,
    /// Who may lead that epoch.
    holder: Option<NodeId>,
    /// The latest epoch that it has heard of, so that it asks for one that is free.
    heard_epoch: u64,
    part: Part,
    /// Whose lease it has acknowledged, and until when it therefore grants nobody else an epoch.
    bound_to: Option<NodeId>,
    bound_until: Monotonic,
    /// The latest in-sync set that it knows.
    in_sync: InSync,
    /// Of an arbiter: up to where writes were confirmed.
    told: Position,
    /// Whether it stands although failover is by hand.
    wants_to_lead: bool,
    /// Reads that wait until this copy has what their clients have seen.
    waiting: VecDeque<WaitingRead>,
    writes: Writes,
}

/// What a server is, with the state that only this part needs.
#[derive(Clone, Debug)]
pub enum Part {
    /// Follows a primary, or waits for one.
    Backup(Following),
    /// Asks for an epoch.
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
            values: SharedMap::default(),
            confirmed: 0,
            is_founded: false,
            epoch: 0,
            holder: None,
            heard_epoch: 0,
            part: Part::Backup(Following::default()),
            bound_to: None,
            bound_until: Monotonic(0),
            in_sync: InSync::default(),
            told: Position::default(),
            wants_to_lead: false,
            waiting: VecDeque::new(),
            writes: Writes::default(),
        }
    }

    fn handle(&mut self, now: LocalTime, input: Input<Self>, out: &mut Effects<Self>) {
        self.now = now.monotonic;
        match input {
            Input::Start(disk) => self.on_start(disk, out),
            Input::Message { from, body } => self.on_message(from, body, out),
            Input::Timer(timer) => self.on_timer(timer, out),
            Input::Request(request) => self.asked(&request, out),
            Input::Persisted(token) => self.on_persisted(token, out),
            Input::Order(order) => self.on_order(order, out),
            // There are no text boxes.
            Input::Typed(_) => {}
        }
    }

    fn preload(durable: &mut BackupDurable, _: NodeSet, data: &[(Key, Value)]) {
        (durable.is_founded, durable.holder) = (true, Some(FIRST));
        if !data.is_empty() {
            durable.log.push(Entry::data(data));
        }
    }

    fn write(durable: &mut BackupDurable, change: BackupChange) {
        durable.write(change);
    }

    fn observe(&self) -> Observation {
        let role = match &self.part {
            Part::Primary(_) => Role::Leader,
            Part::Candidate(_) => Role::Candidate,
            Part::Backup(_) => Role::Follower,
        };
        let last = self.last_index();
        Observation {
            role,
            epoch: self.epoch.max(1),
            leader: self.primary(),
            last_index: last,
            commit_index: self.confirmed,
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
        config.reads == Reads::SessionToken
    }

    /// The order to lead goes to the server that shall lead, as from a console there: it must work without a primary too.
    fn takes_order(order: Order) -> Option<NodeId> {
        if let Order::Transfer { to } = order { Some(to) } else { None }
    }

    fn is_heartbeat(message: &BackupMessage) -> bool {
        matches!(message, BackupMessage::Copy(copy) if copy.entries.is_empty())
    }
}

impl Backup {
    /// The primary that it knows: itself, or the one that it follows.
    #[must_use]
    pub fn primary(&self) -> Option<NodeId> {
        match &self.part {
            Part::Primary(_) => Some(self.id),
            Part::Candidate(_) => None,
            Part::Backup(following) => following.primary,
        }
    }

    #[must_use]
    pub fn part(&self) -> &Part {
        &self.part
    }

    /// The state of a primary, if it is one or believes so.
    #[must_use]
    pub fn leadership(&self) -> Option<&Leadership> {
        if let Part::Primary(leadership) = &self.part { Some(leadership) } else { None }
    }

    /// Those who grant epochs.
    #[must_use]
    pub fn granters(&self) -> NodeSet {
        self.config.granters(self.members)
    }

    /// Whether it is a member. A server that was added during the run is not.
    #[must_use]
    pub fn is_member(&self) -> bool {
        self.members.contains(self.id)
    }

    /// The latest epoch that it has granted, followed or led; 0 without failover.
    #[must_use]
    pub fn epoch(&self) -> u64 {
        self.epoch
    }

    #[must_use]
    pub fn log(&self) -> &SharedVec<Entry> {
        &self.log
    }

    /// How many entries are durable on its disk.
    #[must_use]
    pub fn durable(&self) -> u64 {
        self.writes.durable()
    }

    /// How many entries it knows to be confirmed.
    #[must_use]
    pub fn confirmed(&self) -> u64 {
        self.confirmed
    }

    /// The keys with their values, after all entries of the log.
    pub fn store(&self) -> impl Iterator<Item = (&Key, &Value)> {
        self.values.iter()
    }

    #[must_use]
    pub fn config(&self) -> &BackupConfig {
        &self.config
    }

    /// Whether its disk was erased, so that it answers nobody: without failover the primary for good, otherwise a server until it
    /// has followed a primary.
    #[must_use]
    pub fn is_erased(&self) -> bool {
        !self.is_founded && (self.id == FIRST || self.config.has_failover())
    }

    /// What readers see here of a key.
    fn value(&self, key: &Key) -> Option<&Value> {
        match &self.part {
            Part::Primary(leadership) if self.shows_confirmed() => leadership.shown.get(key),
            Part::Primary(_) | Part::Backup(_) | Part::Candidate(_) => self.values.get(key),
        }
    }

    /// Whether readers see a write only when it is confirmed: at a primary that may have to wait for that.
    fn shows_confirmed(&self) -> bool {
        matches!(self.part, Part::Primary(_)) && !self.config.confirms_at_once() && !self.config.shows_unconfirmed
    }

    fn on_message(&mut self, from: NodeId, body: BackupMessage, out: &mut Effects<Self>) {
        match body {
            BackupMessage::Copy(copy) => self.on_copy(from, copy, out),
            BackupMessage::Have { epoch, through, sent_at } => self.on_have(from, (epoch, through), sent_at, out),
            BackupMessage::Differs { epoch, after, sent_at } => self.on_differs(from, (epoch, after), sent_at, out),
            BackupMessage::Newer { epoch } => self.on_newer(epoch, out),
            BackupMessage::Stand(ask) => self.on_stand(from, ask, out),
            BackupMessage::Grant { epoch, is_granted, end, known } => {
                self.on_grant(from, (epoch, is_granted), (end, known), out);
            }
            BackupMessage::TakeOver { epoch } => self.on_take_over(from, epoch, out),
            BackupMessage::HandOver { epoch } => self.on_hand_over(from, epoch, out),
            BackupMessage::Knowing { set, message } => {
                self.on_knowing(from, set, &message, out);
                self.on_message(from, *message, out);
            }
        }
    }

    fn on_timer(&mut self, timer: TimerId, out: &mut Effects<Self>) {
        match timer {
            COPY_TIMER => self.copy_again(out),
            STAND_TIMER => self.on_silence(out),
            SYNC_TIMER => self.on_sync_timeout(out),
            HAND_OVER_TIMER => self.on_hand_over_timeout(out),
            SESSION_TIMER => self.on_session_timeout(out),
            TimerId(unknown) => unreachable!("no server sets a timer {unknown}"),
        }
    }

    fn on_persisted(&mut self, token: PersistToken, out: &mut Effects<Self>) {
        let before = self.writes.durable();
        self.writes.done(token);
        match &self.part {
            Part::Backup(_) => self.acknowledge(out),
            Part::Candidate(_) => self.maybe_lead(token, out),
            Part::Primary(_) => {
                self.agree();
                self.confirm(out);
                if !self.config.breaks(Break::CopyBeforePersisting) {
                    self.send(before, self.members, out);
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

    /// The disk write that each reply waits for, to a write and to a read right after it.
    fn waits(break_it: &[Break]) -> Vec<Option<PersistToken>> {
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
    fn nobody_is_told_of_a_write_that_a_crash_could_take_back() {
        assert_eq!(waits(&[]), [Some(PersistToken(1)); 2]);
        assert_eq!(waits(&[Break::AnswerBeforePersisting]), [None; 2]);
    }
}
