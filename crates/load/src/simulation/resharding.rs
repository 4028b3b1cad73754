//! Moves keys to their new shards under load, a few at a time. For each key, the router:
//!
//! 1. holds new requests, and waits until every write has been answered or has timed out;
//! 2. reads the value through the old shard's log;
//! 3. creates the key on the new shard, unless an earlier attempt has;
//! 4. updates the routing table, and releases the requests.
//!
//! A write that timed out may still reach the old shard and be lost there, but it is never acknowledged. A moved key
//! gets a new name, so that a key which returns to a shard can't meet its own earlier copy.

use std::collections::{BTreeMap, VecDeque};

use netsplit_sim::base::SimTime;
use netsplit_sim::protocol::Update;

use super::Simulation;
use super::operations::{Answer, Operation, Owner, ordered_read};
use super::router::Location;
use crate::details::{Moves, MovingKey};
use crate::{Break, keys};

/// How many keys move at once. It is small, because copying competes with the clients' requests.
const CONCURRENT_MOVES: usize = 4;

/// One key's move to another shard, while it is in progress.
#[derive(Clone, Debug)]
struct Move {
    to: Location,
    /// Whether it is still waiting for the key's in-flight writes to end, before the copy starts.
    is_draining: bool,
    /// The ids of the requests that are held back until the move is done. `None` if `Break::WriteDuringCopy` lets them
    /// through.
    held: Option<Vec<u32>>,
    shown: MovingKey,
}

/// The progress of moving keys to their new shards after a shard has been added.
#[derive(Clone, Debug)]
pub(super) struct Resharding {
    /// The number of shards that the current moves lead to.
    planned_for: u32,
    /// The number of shards before them, and when they were planned. `None` until a shard is added.
    planned_from: Option<(u32, SimTime)>,
    /// The keys whose move hasn't started, each with its new shard.
    waiting: VecDeque<(u32, u8)>,
    /// The moves in progress, by key.
    moving: BTreeMap<u32, Move>,
}

impl Resharding {
    pub(super) fn new(shards: u32) -> Self {
        Self { planned_for: shards, planned_from: None, waiting: VecDeque::new(), moving: BTreeMap::new() }
    }

    /// How far the latest moves have got.
    pub(super) fn record(&self) -> Option<Moves> {
        let (before, began_at) = self.planned_from?;
        Some(Moves {
            shards: [before, self.planned_for],
            began_at,
            next_key: self.waiting.front().map_or(u32::MAX, |(key, _)| *key),
            moving: self.moving.values().map(|it| it.shown).collect(),
        })
    }

    /// How many keys are moving or waiting to move.
    pub(super) fn keys_left(&self) -> u32 {
        (self.waiting.len() + self.moving.len()) as u32
    }

    /// Holds a request back until its key has moved, if that key is moving. Returns whether it did.
    pub(super) fn hold(&mut self, key: u32, request: u32) -> bool {
        self.moving.get_mut(&key).and_then(|it| it.held.as_mut()).map(|held| held.push(request)).is_some()
    }
}

impl Simulation {
    /// Starts moving further keys, up to `CONCURRENT_MOVES` at once. If shards have been added, it plans their moves
    /// once the previous plan is complete.
    pub(super) fn continue_resharding(&mut self) {
        let shards = self.shards.len() as u32;
        if self.resharding.keys_left() == 0 && self.resharding.planned_for < shards {
            let owners = (0..).zip(keys::owners(&self.settings, shards));
            self.resharding.waiting =
                owners.filter(|&(key, shard)| self.router.locations[key as usize].shard != shard).collect();
            self.resharding.planned_from = Some((self.resharding.planned_for, self.now));
            self.resharding.planned_for = shards;
        }
        while self.resharding.moving.len() < CONCURRENT_MOVES
            && let Some((key, shard)) = self.resharding.waiting.pop_front()
        {
            let generation = self.resharding.planned_for as u8;
            let to = Location { shard, name: format!("{key}.{generation}").as_str().into(), generation };
            let held = (!self.breaks(Break::WriteDuringCopy)).then(Vec::new);
            let shown = MovingKey { key, is_being_written: false, since: self.now };
            self.resharding.moving.insert(key, Move { to, is_draining: true, held, shown });
            self.copy_if_drained(key);
        }
    }

    /// Starts reading a moving key from its old shard, once no write to it is in flight. Does nothing if the key isn't
    /// waiting for that.
    pub(super) fn copy_if_drained(&mut self, key: u32) {
        let is_drained = self.router.writes_in_flight[key as usize] == 0 || self.breaks(Break::CopyWithoutDraining);
        let Some(state) = self.resharding.moving.get_mut(&key).filter(|it| it.is_draining && is_drained) else {
            return;
        };
        state.is_draining = false;
        let read = if self.breaks(Break::CopyFromAnyReplica) { Update::Read } else { ordered_read() };
        let location = Some(self.router.locations[key as usize].clone());
        self.start_operation(Operation { location, ..Operation::new(Owner::CopyRead, key, read) });
    }

    /// Writes the value that was read from a moving key's old shard to its new one. A key without a value switches over
    /// at once.
    pub(super) fn on_copy_read(&mut self, key: u32, answer: Answer) {
        let state = self.resharding.moving.get_mut(&key).expect("the key is moving");
        state.shown = MovingKey { key, is_being_written: true, since: self.now };
        let to = state.to.clone();
        self.trace_copy(key, &to, &answer);
        let Some(value) = answer.value else { return self.switch_shard(key) };
        let update = match self.breaks(Break::CopyOverwrites) {
            true => Update::Write(value),
            false => Update::CompareAndSet { expect: None, value },
        };
        self.start_operation(Operation { location: Some(to), ..Operation::new(Owner::CopyWrite, key, update) });
        if self.breaks(Break::SwitchBeforeCopy) {
            self.switch_shard(key);
        }
    }

    /// Switches a key to its new shard, which has acknowledged the copy, unless `Break::SwitchBeforeCopy` has done so
    /// already.
    pub(super) fn on_copy_written(&mut self, key: u32) {
        if !self.breaks(Break::SwitchBeforeCopy) {
            self.switch_shard(key);
        }
    }

    /// Completes a key's move: updates the routing table, sends the requests that were held back, and starts the next
    /// move.
    fn switch_shard(&mut self, key: u32) {
        let Move { to, held, .. } = self.resharding.moving.remove(&key).expect("the key is moving");
        self.router.locations[key as usize] = to;
        self.counts.keys_moved += 1;
        for request in held.into_iter().flatten() {
            self.route(request);
        }
        self.continue_resharding();
    }
}
