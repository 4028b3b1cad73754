//! The application's requests to the store, and what a record holds.
//!
//! A store without leaders has no compare-and-set. There, a condition is checked as a multi-leader database does it:
//! atomically, but only against the site's own replica. So such writes of a key take turns at each site.

use std::collections::{BTreeMap, VecDeque};

use netsplit_sim::base::SimTime;
use netsplit_sim::protocol::{Element, Key, Update, Value};

use super::lists::{List, ListReader};
use crate::application::ReadFrom;
use crate::simulation::Simulation;
use crate::simulation::operations::{Answer, Failure, Operation, Owner, Policy};
use crate::simulation::router::{Location, Route};
use crate::slots::Slots;

/// What the store holds for a record that users can claim.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(in crate::simulation) enum Entry {
    /// Never written, which also means free.
    #[default]
    Absent,
    /// Explicitly marked as free, as after an expired reservation has been cleared.
    Free,
    /// Temporarily reserved for a user while they pay, with an expiry time.
    Held { user: u32, until: SimTime },
    /// Belongs to a user for good.
    Claimed { user: u32 },
    /// Another shard has taken the record over.
    Moved,
}

impl Entry {
    /// Decodes a record's stored value. A missing value is `Absent`.
    pub(super) fn of(value: Option<&Value>) -> Self {
        match value {
            Some(Value::Int(0)) => Self::Free,
            Some(Value::Int(-1)) => Self::Moved,
            Some(&Value::Int(number)) => Self::Claimed { user: number as u32 - 1 },
            Some(Value::List(fields)) => match fields[..] {
                [Element::Int(user), Element::Int(until)] => {
                    Self::Held { user: user as u32, until: SimTime(until as u64) }
                }
                _ => unreachable!("a hold has two numbers"),
            },
            _ => Self::Absent,
        }
    }

    /// Encodes the entry for the store. `Absent` has no encoding of its own, and becomes `Free`.
    fn value(self) -> Value {
        match self {
            Self::Absent | Self::Free => Value::Int(0),
            Self::Moved => Value::Int(-1),
            Self::Claimed { user } => Value::Int(i64::from(user) + 1),
            Self::Held { user, until } => Value::List(vec![Element::Int(user.into()), Element::Int(until.0 as i64)]),
        }
    }

    /// An unconditional write of this entry.
    pub(super) fn write(self) -> Update {
        Update::Write(self.value())
    }

    /// A compare-and-set that writes this entry only if the record still holds `expected`.
    pub(super) fn replacing(self, expected: Self) -> Update {
        Update::CompareAndSet { expect: (expected != Self::Absent).then(|| expected.value()), value: self.value() }
    }
}

/// Why the application makes a request to the store, which decides its routing, its retries and the handler of its
/// result. A `visit` is the index of the user request that it serves.
#[derive(Clone, Copy, Debug)]
pub(super) enum Purpose {
    /// Reads a record to see whether it is free, before claiming it.
    Look { visit: u32 },
    /// Writes a user's claim to a record.
    Claim { visit: u32 },
    /// Reserves a record while its user pays.
    Hold { visit: u32, hold: Entry },
    /// Turns a user's reservation into a claim.
    Confirm { visit: u32 },
    /// Frees a record whose reservation has expired.
    Sweep { record: u32 },
    /// Marks a record as moved on its old shard, so that the site `to` can take it over.
    Move { record: u32, to: u8 },
    /// Reads for a user who only reads.
    Browse { visit: u32 },
    /// Reads back a record that the user has just claimed. `is_at_leader` marks the second try, after a stale read.
    Reload { visit: u32, is_at_leader: bool },
    /// Reads the count, in order to write it back increased by one.
    ReadCount { visit: u32 },
    /// Writes one user's addition to the count.
    Count { visit: u32 },
    /// Writes a site's batch of `amount` increments.
    Flush { amount: u32 },
    /// Copies a user's claim to the new database of a migration.
    Copy { record: u32, user: u32 },
    /// Reads a record from the old database, for the backfill.
    BackfillRead { record: u32 },
    /// Writes a backfilled record to the new database.
    BackfillWrite,
    /// Reads the list with this key, and caches it. Other readers may be waiting for the same result.
    FetchList { key: u32, reader: ListReader },
    /// Reads an author's posts for the author, past the cache.
    OwnPosts { visit: u32, is_at_leader: bool },
    /// Adds a user's post to its author's list.
    Publish { visit: u32 },
    /// Copies a post to a follower's timeline.
    FanOut { post: u32, follower: u32 },
    /// Adds a user's message to its channel.
    Send { visit: u32 },
}

/// One of the application's requests to the store, while it is in progress.
#[derive(Clone, Debug)]
struct Task {
    purpose: Purpose,
    /// The site that sends it.
    site: u8,
    location: Location,
    update: Update,
    /// For a compare-and-set on a leaderless shard, which is emulated by a read and then a write: the number of the
    /// attempt, and whether it has reached the write. `None` for any other request.
    local_check: Option<(u32, bool)>,
}

/// The application's requests to the store that are in progress.
#[derive(Clone, Debug, Default)]
pub(super) struct Tasks {
    open: Slots<Task>,
    /// For each site, shard and key, the queue of emulated compare-and-sets. Only the first is running, which makes
    /// each atomic within its site.
    turns: BTreeMap<(u8, u8, Key), VecDeque<u32>>,
}

impl Tasks {
    /// Why the store request with this id was made, or `None` if it has ended.
    pub(super) fn purpose(&self, task: u32) -> Option<Purpose> {
        Some(self.open.get(task)?.purpose)
    }
}

impl Simulation {
    /// Starts a read or write in the store from a site, whose result goes to the handler for `purpose`. On a leaderless
    /// shard, a compare-and-set first waits for the site's earlier ones on the same key.
    pub(super) fn ask(&mut self, purpose: Purpose, site: u8, location: Location, update: Update) {
        let is_conditional = matches!(update, Update::CompareAndSet { .. });
        let is_local = is_conditional && !self.shards[usize::from(location.shard)].has_leaders;
        let turn = (site, location.shard, location.name.clone());
        let task = Task { purpose, site, location, update, local_check: is_local.then_some((1, false)) };
        let id = self.app.store.open.insert(task);
        if is_local {
            let waiting = self.app.store.turns.entry(turn).or_default();
            waiting.push_back(id);
            if waiting.len() > 1 {
                return;
            }
        }
        self.send_task(id);
    }

    /// Sends the application's store request `id` to the router or, for an emulated compare-and-set, whichever of its
    /// read and its write is next.
    fn send_task(&mut self, id: u32) {
        let Task { purpose, site, location, update, local_check } =
            self.app.store.open.get(id).expect("the task is open").clone();
        let (update, policy) = match (update, local_check) {
            (Update::CompareAndSet { value, .. }, Some((_, true))) => (Update::Write(value), Policy::GiveUp),
            (_, Some(_)) => (Update::Read, self.policy_of(purpose)),
            (update, None) => (update, self.policy_of(purpose)),
        };
        let route = match purpose {
            Purpose::Look { .. } | Purpose::Browse { .. } | Purpose::Reload { is_at_leader: false, .. } => {
                self.read_route()
            }
            Purpose::FetchList { .. } | Purpose::OwnPosts { is_at_leader: false, .. } => self.read_route(),
            _ => Route::Leader,
        };
        let operation = Operation::new(Owner::Application { task: id, policy }, 0, update);
        self.start_operation(Operation { location: Some(location), site, route, ..operation });
    }

    /// The retry policy for a store request with this purpose.
    fn policy_of(&self, purpose: Purpose) -> Policy {
        match purpose {
            Purpose::Copy { .. } if self.has_relay() => Policy::UntilAnswered,
            Purpose::Copy { .. } | Purpose::Flush { .. } => Policy::GiveUp,
            Purpose::Sweep { .. } | Purpose::Move { .. } | Purpose::BackfillRead { .. } | Purpose::BackfillWrite => {
                Policy::UntilAnswered
            }
            Purpose::FanOut { .. } | Purpose::FetchList { reader: ListReader::CatchUp(_), .. } => Policy::UntilAnswered,
            _ => Policy::ClientSettings,
        }
    }

    /// Which node serves users' reads: as `read_from` says, or the leader while `fallback` is on and the replicas' lag
    /// exceeds `freshness`.
    fn read_route(&self) -> Route {
        let settings = &self.app.settings;
        match settings.read_from {
            _ if settings.fallback && self.app.faults.lag > settings.freshness => Route::Leader,
            ReadFrom::Leader => Route::Leader,
            ReadFrom::Nearest => Route::Nearest,
            ReadFrom::ReadReplica => Route::ReadReplica(settings.read_replicas as u8),
        }
    }

    /// Handles the result of the application's store request `id`. An emulated compare-and-set may go on to its write
    /// or start over; otherwise the request ends, and its handler gets the result.
    pub(in crate::simulation) fn on_task_ended(&mut self, id: u32, mut result: Result<Answer, Failure>) {
        let task = self.app.store.open.get_mut(id).expect("the task is open");
        if let (Some((checks, is_writing)), Update::CompareAndSet { expect, .. }) = (task.local_check, &task.update) {
            match &mut result {
                Ok(answer) if !is_writing && answer.value == *expect => task.local_check = Some((checks, true)),
                Err(_) if is_writing && checks <= self.settings.retries => task.local_check = Some((checks + 1, false)),
                Ok(answer) => answer.swapped = is_writing,
                Err(_) => {}
            }
            if task.local_check != Some((checks, is_writing)) {
                return self.send_task(id);
            }
        }
        let task = self.app.store.open.remove(id).expect("the task is open");
        if task.local_check.is_some() {
            let waiting = self.app.store.turns.entry((task.site, task.location.shard, task.location.name)).or_default();
            waiting.pop_front();
            if let Some(&next) = waiting.front() {
                self.send_task(next);
            }
        }
        self.on_answer(task.purpose, task.site, result.ok());
    }

    /// Passes the result of a store request from `site` to the handler for its purpose. `None` means that it was
    /// rejected or timed out.
    fn on_answer(&mut self, purpose: Purpose, site: u8, answer: Option<Answer>) {
        match purpose {
            Purpose::Look { visit } => self.on_looked(visit, answer),
            Purpose::Claim { visit } => self.on_claim_answered(visit, answer),
            Purpose::Hold { visit, hold } => self.on_hold_answered(visit, hold, answer),
            Purpose::Confirm { visit } => self.on_confirmation_answered(visit, answer),
            Purpose::Sweep { record } => self.on_swept(record, answer),
            Purpose::Move { record, to } => self.on_moved(record, to, answer),
            Purpose::Browse { visit } => self.on_browsed(visit, answer),
            Purpose::Reload { visit, is_at_leader } => self.on_reloaded(visit, is_at_leader, answer),
            Purpose::ReadCount { visit } => self.on_count_read(visit, answer),
            Purpose::Count { visit } => self.on_counted(visit, answer.is_some()),
            Purpose::Flush { amount } => self.on_flushed(site, amount, answer.is_some()),
            Purpose::Copy { record, user } => self.on_copied(record, user, answer.is_some()),
            Purpose::BackfillRead { record } => self.on_backfill_read(record, answer),
            Purpose::BackfillWrite => {}
            Purpose::FetchList { key, reader } => self.on_list_fetched(key, reader, answer),
            Purpose::OwnPosts { visit, .. } => self.on_own_posts(visit, answer.as_ref().map(List::fetched).as_ref()),
            Purpose::Publish { visit } => self.on_published(visit, answer),
            Purpose::FanOut { post, follower } => self.on_fanned_out(post, follower),
            Purpose::Send { visit } => self.on_sent(visit, answer),
        }
    }
}
