//! One of Redlock's servers: it keeps locks in memory, each until its wall clock says that it is over, as Redis does with `SET NX PX`.
//! The client's part, to ask all and to count, is in `sim::world::polls`.

mod settings;

pub use settings::{Break, Breaks, RedlockConfig};

use std::collections::BTreeMap;

use netsplit_sim::base::{
    ClientId, LocalTime, Monotonic, NodeId, NodeSet, PersistToken, RequestId, SimDuration, TimerId, Wall,
};
use netsplit_sim::protocol::locks::{answer, random_value, token_value};
use netsplit_sim::protocol::settings::Settings;
use netsplit_sim::protocol::storage::{Files, Saved, Storage, StorageNote};
use netsplit_sim::protocol::{
    Effects, Input, Key, LockAct, LockTerms, Observation, Protocol, Refusal, Reply, Request, Role, Update, Value,
};
use serde::{Deserialize, Serialize};

/// Fires while a lock is kept, to look whether it is over.
pub const SWEEP_TIMER: TimerId = TimerId(0);

/// Redis looks ten times a second.
const SWEEP: SimDuration = SimDuration::from_millis(100);

#[derive(Clone, Debug)]
pub struct Redlock {
    config: RedlockConfig,
    locks: BTreeMap<Key, Granted>,
    /// After a restart it grants nothing until all that it may have forgotten is over.
    silent_until: Monotonic,
    storage: Option<Storage>,
    written: PersistToken,
}

/// A lock on one server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Granted {
    pub holder: ClientId,
    pub token: u64,
    pub until: Wall,
}

/// A disk keeps no locks.
#[derive(Clone, Debug, Default)]
pub struct RedlockDurable {
    has_run: bool,
    files: Files,
}

#[derive(Clone, Debug)]
pub enum RedlockChange {
    HasRun,
    Saved(Key, Saved),
}

/// The servers send each other nothing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum NoMessage {}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RedlockNote {
    /// A lock is over by this server's clock.
    Forgot {
        holder: ClientId,
    },
    /// It has restarted, and grants nothing for a lease.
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
            silent_until: Monotonic(0),
            storage,
            written: PersistToken(0),
        }
    }

    fn handle(&mut self, now: LocalTime, input: Input<Self>, out: &mut Effects<Self>) {
        self.locks.retain(|_, lock| {
            let is_over = lock.until <= now.wall;
            if is_over {
                out.note(RedlockNote::Forgot { holder: lock.holder });
            }
            !is_over
        });
        let sweeps = self.locks.is_empty() || matches!(input, Input::Timer(_));
        match input {
            Input::Start(durable) => self.on_start(durable, now, out),
            Input::Request(request) => self.on_request(&request, now, out),
            Input::Message { .. } | Input::Timer(_) | Input::Persisted(_) | Input::Order(_) | Input::Typed(_) => {}
        }
        if sweeps && !self.locks.is_empty() {
            out.set_timer_exactly(SWEEP_TIMER, SWEEP);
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

    fn locks(config: &RedlockConfig) -> Option<LockTerms> {
        config.locks()
    }

    fn is_heartbeat(_: &NoMessage) -> bool {
        false
    }
}

impl Redlock {
    fn on_start(&mut self, durable: RedlockDurable, now: LocalTime, out: &mut Effects<Self>) {
        if self.storage.is_some() {
            self.storage = Some(Storage::new(durable.files, false));
        } else if !durable.has_run {
            self.persist(RedlockChange::HasRun, out);
        } else if !self.config.break_it.contains(Break::NoDelayedRestart) {
            self.silent_until = now.monotonic + self.config.lock_lease;
            out.note(RedlockNote::KeepsSilent);
        }
    }

    fn persist(&mut self, change: RedlockChange, out: &mut Effects<Self>) {
        self.written.0 += 1;
        out.persist(self.written, change);
    }

    fn on_request(&mut self, request: &Request, now: LocalTime, out: &mut Effects<Self>) {
        let key = &request.operation.key;
        let reply = match (&request.operation.update, &mut self.storage) {
            (Update::Lock(LockAct::Save(token)), Some(storage)) => {
                let save = Saved { token: *token, by: request.id };
                out.note(RedlockNote::Storage(storage.save(key, save)));
                self.persist(RedlockChange::Saved(key.clone(), save), out);
                Reply::done()
            }
            (Update::Lock(LockAct::Save(_)), None) | (_, Some(_)) => Reply::Refused(Refusal::Unsupported),
            (Update::Lock(_), None) if now.monotonic < self.silent_until => Reply::Refused(Refusal::Unavailable),
            (Update::Lock(act), None) => answer(self.decide(key, *act, request.id, now.wall)),
            (_, None) => Reply::Refused(Refusal::Unsupported),
        };
        // It grants nothing before its disk says that it has run: a restart must be known as one.
        out.reply(request.id, reply, Some(self.written).filter(|written| written.0 > 0));
    }

    /// The token, if the lock is the client's.
    fn decide(&mut self, key: &Key, act: LockAct, by: RequestId, now: Wall) -> Option<u64> {
        let token = act.token().unwrap_or_else(|| random_value(by.op));
        let is_own = self.locks.get(key).map(|lock| (lock.holder, lock.token) == (by.client, token));
        match (act, is_own) {
            (LockAct::Release(_) | LockAct::Withdraw(_), Some(true)) => _ = self.locks.remove(key),
            (LockAct::Acquire, None) | (_, Some(true)) => {
                let until = Wall(now.0.saturating_add_unsigned(self.config.lock_lease.0));
                self.locks.insert(key.clone(), Granted { holder: by.client, token, until });
            }
            _ => return None,
        }
        Some(token)
    }

    /// The locks that it keeps.
    pub fn granted(&self) -> impl Iterator<Item = (&Key, &Granted)> {
        self.locks.iter()
    }

    /// Until when it grants nothing, on its monotonic clock.
    #[must_use]
    pub fn silent_until(&self) -> Monotonic {
        self.silent_until
    }

    /// The storage, if this node is it.
    #[must_use]
    pub fn storage(&self) -> Option<&Storage> {
        self.storage.as_ref()
    }
}
