//! One Redlock node: it keeps locks in memory, each until it expires by the node's wall clock, as Redis does with `SET
//! NX PX`. The client's part, asking every node and counting the grants, is in the simulator (`sim::world`).

mod settings;

pub use settings::{Break, Breaks, RedlockConfig};

#[doc(hidden)]
pub use crate::compat::redlock_node::*;

use std::collections::BTreeMap;

use netsplit_sim::base::{
    ClientId, LocalTime, Monotonic, NodeId, NodeSet, PersistToken, RequestId, SimDuration, TimerId, Wall,
};
use netsplit_sim::protocol::locks::{lock_reply, random_value, token_value};
use netsplit_sim::protocol::settings::Settings;
use netsplit_sim::protocol::storage::{Files, Saved, Storage, StorageNote};
use netsplit_sim::protocol::{
    Effects, Input, Key, LockOp, LockPolicy, Observation, Protocol, Refusal, Reply, Request, Role, Update, Value,
};
use serde::{Deserialize, Serialize};

/// Fires periodically while any lock is held, to remove expired ones.
pub const SWEEP_TIMER: TimerId = TimerId(0);

/// How often a node removes expired locks: ten times a second, as Redis does.
const SWEEP_INTERVAL: SimDuration = SimDuration::from_millis(100);

/// One independent Redlock node, or the storage node that the locks guard.
#[derive(Clone, Debug)]
pub struct Redlock {
    config: RedlockConfig,
    locks: BTreeMap<Key, RedlockGrant>,
    /// Delayed restart: it grants no lock until then, when any lock it may have forgotten has expired.
    unavailable_until: Monotonic,
    storage: Option<Storage>,
    last_token: PersistToken,
}

/// A lock granted by one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RedlockGrant {
    pub holder: ClientId,
    pub token: u64,
    pub until: Wall,
}

/// What survives a crash: whether the node has run before, and the storage's files. Locks do not.
#[derive(Clone, Debug, Default)]
pub struct RedlockDurable {
    has_run: bool,
    files: Files,
}

/// One write to a Redlock node's disk: the mark that it has run before, or a file saved on the storage node.
#[derive(Clone, Debug)]
pub enum RedlockChange {
    HasRun,
    Saved(Key, Saved),
}

/// Uninhabited: Redlock nodes send each other no messages.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum NoMessage {}

/// An event at a Redlock node that is recorded in the trace, to be explained to the user.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RedlockNote {
    /// A lock expired by this node's clock.
    Forgot {
        holder: ClientId,
    },
    /// The node restarted, and grants no lock for one lease length (delayed restart).
    KeepsSilent,
    Storage(StorageNote),
}

impl Protocol for Redlock {
    type Config = RedlockConfig;
    type Durable = RedlockDurable;
    type Change = RedlockChange;
    type Message = NoMessage;
    type Note = RedlockNote;

    fn new(id: NodeId, members: NodeSet, config: &RedlockConfig) -> Self {
        let storage = (config.storage && usize::from(id.0) == members.len() + 1).then(Storage::default);
        Self {
            config: config.clone(),
            locks: BTreeMap::new(),
            unavailable_until: Monotonic(0),
            storage,
            last_token: PersistToken(0),
        }
    }

    fn handle(&mut self, now: LocalTime, input: Input<Self>, out: &mut Effects<Self>) {
        self.locks.retain(|_, lock| {
            let is_expired = lock.until <= now.wall;
            if is_expired {
                out.note(RedlockNote::Forgot { holder: lock.holder });
            }
            !is_expired
        });
        let sweeps = self.locks.is_empty() || matches!(input, Input::Timer(_));
        match input {
            Input::Start(durable) => self.on_start(durable, now, out),
            Input::Request(request) => self.on_request(&request, now, out),
            Input::Message { .. } | Input::Timer(_) | Input::Persisted(_) | Input::Order(_) | Input::Typed(_) => {}
        }
        if sweeps && !self.locks.is_empty() {
            out.set_timer_exactly(SWEEP_TIMER, SWEEP_INTERVAL);
        }
    }

    fn preload(_: &mut RedlockDurable, _: NodeSet, _: &[(Key, Value)]) {}

    fn write(durable: &mut RedlockDurable, change: RedlockChange) {
        match change {
            RedlockChange::HasRun => durable.has_run = true,
            RedlockChange::Saved(file, saved) => _ = durable.files.insert(file, saved),
        }
    }

    fn observe(&self) -> Observation {
        Observation { role: Role::Replica, epoch: 0, leader: None, last_index: 0, commit_index: 0, applied_index: 0 }
    }

    fn values(&self, key: &Key) -> Vec<Value> {
        let saved = || self.storage.as_ref()?.value(key);
        self.locks.get(key).map(|lock| token_value(lock.token)).or_else(saved).into_iter().collect()
    }

    fn locks(config: &RedlockConfig) -> Option<LockPolicy> {
        config.locks()
    }

    fn is_heartbeat(_: &NoMessage) -> bool {
        false
    }
}

impl Redlock {
    /// Starts the process: the storage node loads its files, and a restarted lock node grants nothing for one lease
    /// length.
    fn on_start(&mut self, durable: RedlockDurable, now: LocalTime, out: &mut Effects<Self>) {
        if self.storage.is_some() {
            self.storage = Some(Storage::new(durable.files, false));
        } else if !durable.has_run {
            self.persist(RedlockChange::HasRun, out);
        } else if !self.config.break_it.contains(Break::NoDelayedRestart) {
            self.unavailable_until = now.monotonic + self.config.lock_lease;
            out.note(RedlockNote::KeepsSilent);
        }
    }

    /// Writes a change to disk under the next write token, which replies then wait for.
    fn persist(&mut self, change: RedlockChange, out: &mut Effects<Self>) {
        self.last_token.0 += 1;
        out.persist(self.last_token, change);
    }

    /// Handles a client's lock operation or, on the storage node, its request to save a file.
    fn on_request(&mut self, request: &Request, now: LocalTime, out: &mut Effects<Self>) {
        let key = &request.operation.key;
        let reply = match (&request.operation.update, &mut self.storage) {
            (Update::Lock(LockOp::Save(token)), Some(storage)) => {
                let save = Saved { token: *token, by: request.id };
                out.note(RedlockNote::Storage(storage.save(key, save)));
                self.persist(RedlockChange::Saved(key.clone(), save), out);
                Reply::done()
            }
            (Update::Lock(LockOp::Save(_)), None) | (_, Some(_)) => Reply::Refused(Refusal::Unsupported),
            (Update::Lock(_), None) if now.monotonic < self.unavailable_until => Reply::Refused(Refusal::Unavailable),
            (Update::Lock(act), None) => lock_reply(self.apply_lock_request(key, *act, request.id, now.wall)),
            (_, None) => Reply::Refused(Refusal::Unsupported),
        };
        // Nothing is granted before the disk records that the node has run, so that a restart is recognised as one.
        out.reply(request.id, reply, Some(self.last_token).filter(|written| written.0 > 0));
    }

    /// Applies a lock request. Returns the client's token if it succeeded.
    fn apply_lock_request(&mut self, key: &Key, act: LockOp, by: RequestId, now: Wall) -> Option<u64> {
        let token = act.token().unwrap_or_else(|| random_value(by.op));
        let is_own = self.locks.get(key).map(|lock| (lock.holder, lock.token) == (by.client, token));
        match (act, is_own) {
            (LockOp::Release(_) | LockOp::Withdraw(_), Some(true)) => _ = self.locks.remove(key),
            (LockOp::Acquire, None) | (_, Some(true)) => {
                let until = Wall(now.0.saturating_add_unsigned(self.config.lock_lease.0));
                self.locks.insert(key.clone(), RedlockGrant { holder: by.client, token, until });
            }
            _ => return None,
        }
        Some(token)
    }

    /// The locks currently granted by this node.
    pub fn granted(&self) -> impl Iterator<Item = (&Key, &RedlockGrant)> {
        self.locks.iter()
    }

    /// The end of its delayed restart, on its monotonic clock. Until then it grants no lock.
    #[must_use]
    pub fn unavailable_until(&self) -> Monotonic {
        self.unavailable_until
    }

    /// The file storage that the locks guard, if this node hosts it.
    #[must_use]
    pub fn storage(&self) -> Option<&Storage> {
        self.storage.as_ref()
    }
}
