//! Released names that have been replaced. They keep working, but are hidden and deprecated. Each inner module is re-exported by
//! the module that it is named after. Enums, tuple structs and traits are re-exported, not aliased, because an alias can't stand in
//! for them everywhere; the compiler gives no warning for those.

use std::sync::Arc;

use crate::protocol::Class;

/// What the deprecated methods of [`Class`] do with a scenario, whose type this crate doesn't know. `Marker` is a type of the
/// implementing crate, which the orphan rule asks for; it is inferred because there is only one implementation.
pub trait ClassOfScenario<Marker>: Sized {
    fn obstacle(&self, class: Class) -> Option<&'static str>;
    fn beside(&self, class: Class) -> Class;
    fn applied(&self, class: Class, known: &[Arc<Self>]) -> Self;
}

#[doc(hidden)]
impl Class {
    #[deprecated = "it belongs to the page, not to the library"]
    pub fn obstacle<S: ClassOfScenario<M>, M>(self, scenario: &S) -> Option<&'static str> {
        scenario.obstacle(self)
    }

    #[deprecated = "it belongs to the page, not to the library"]
    pub fn beside<S: ClassOfScenario<M>, M>(self, scenario: &S) -> Self {
        scenario.beside(self)
    }

    #[deprecated = "it belongs to the page, not to the library"]
    pub fn applied<S: ClassOfScenario<M>, M>(self, scenario: &S, known: &[Arc<S>]) -> S {
        scenario.applied(self, known)
    }
}

pub(crate) mod base {
    #[deprecated = "renamed to `StreamId`"]
    pub use crate::base::StreamId as Place;
}

pub(crate) mod base_packing {
    #[deprecated = "renamed to `unpack_v1`"]
    pub fn unpack_first<'de, T: serde::Deserialize<'de>>(
        bytes: &'de [u8],
    ) -> Result<(T, &'de [u8]), crate::base::packing::UnpackError> {
        crate::base::packing::unpack_v1(bytes)
    }
}

pub(crate) mod data {
    #[deprecated = "renamed to `LeafUpdate`"]
    pub type Change = crate::data::LeafUpdate;
    #[deprecated = "renamed to `LetterRange`"]
    pub type Range = crate::data::LetterRange;
    #[deprecated = "renamed to `LwwTimestamp`"]
    pub type Stamp = crate::data::LwwTimestamp;
    #[deprecated = "renamed to `PhiAccrualDetector`"]
    pub type Suspicion = crate::data::PhiAccrualDetector;
    #[deprecated = "renamed to `KeyHash`"]
    pub use crate::data::KeyHash as TreePlace;
    #[deprecated = "renamed to `RingPosition`"]
    pub use crate::data::RingPosition as Position;
    #[deprecated = "renamed to `WireSize`"]
    pub use crate::data::WireSize as Wire;
}

pub(crate) mod protocol {
    #[deprecated = "renamed to `LockPolicy`"]
    pub type LockTerms = crate::protocol::LockPolicy;
    #[deprecated = "renamed to `AdminCommand`"]
    pub use crate::protocol::AdminCommand as Order;
    #[deprecated = "renamed to `LockOp`"]
    pub use crate::protocol::LockOp as LockAct;
    #[deprecated = "renamed to `OnPartition`"]
    pub use crate::protocol::OnPartition as WhenCut;
    #[deprecated = "renamed to `RegisterChange`"]
    pub use crate::protocol::RegisterChange as Next;
}

pub(crate) mod protocol_locks {
    #[deprecated = "renamed to `LockPolicy`"]
    pub type LockTerms = crate::protocol::LockPolicy;
    #[deprecated = "renamed to `LockOp`"]
    pub use crate::protocol::LockOp as LockAct;
}

pub(crate) mod protocol_pacelc {
    #[deprecated = "renamed to `OnPartition`"]
    pub use crate::protocol::OnPartition as WhenCut;
}

pub(crate) mod protocol_settings {
    #[deprecated = "renamed to `NumberLimits`"]
    pub type Number = crate::protocol::settings::NumberLimits;
    #[deprecated = "renamed to `ChoiceOption`"]
    pub type Word = crate::protocol::settings::ChoiceOption;
    #[deprecated = "renamed to `Consequence`"]
    pub use crate::protocol::settings::Consequence as Cost;
    #[deprecated = "renamed to `SettingType`"]
    pub use crate::protocol::settings::SettingType as Value;
}

pub(crate) mod sim {
    #[deprecated = "renamed to `ClientPool`"]
    pub type Crowd = crate::sim::ClientPool;
    #[deprecated = "renamed to `UserAction`"]
    pub type Deed = crate::sim::UserAction;
    #[deprecated = "renamed to `LockHolder`"]
    pub type Holder = crate::sim::LockHolder;
    #[deprecated = "renamed to `ClientClock`"]
    pub type OwnClock = crate::sim::ClientClock;
    #[deprecated = "renamed to `HeldLease`"]
    pub type Tenure = crate::sim::HeldLease;
    #[deprecated = "renamed to `LinkSpec`"]
    pub type Wire = crate::sim::LinkSpec;
    #[deprecated = "renamed to `DeliveryOutcome`"]
    pub use crate::sim::DeliveryOutcome as Fate;
    #[deprecated = "renamed to `Location`"]
    pub use crate::sim::Location as Place;
}

pub(crate) mod sim_fault_plan {
    #[deprecated = "renamed to `Baseline`"]
    pub type Normal = crate::sim::fault_plan::Baseline;
}

#[doc(hidden)]
impl crate::base::NodeId {
    #[deprecated = "renamed to `actor_id_after`"]
    pub fn name_after(self, lost_disks: u8) -> Option<Self> {
        self.actor_id_after(lost_disks)
    }

    #[deprecated = "renamed to `split_actor_id`"]
    pub fn named(self) -> (Self, u8) {
        self.split_actor_id()
    }
}

#[doc(hidden)]
impl crate::data::Causality {
    #[deprecated = "renamed to `from_seen`"]
    pub fn of(saw_other: bool, seen_by_other: bool) -> Self {
        Self::from_seen(saw_other, seen_by_other)
    }
}

#[doc(hidden)]
impl crate::data::MerkleTree {
    #[deprecated = "renamed to `fill_hashes`"]
    pub fn settle(&mut self) {
        self.fill_hashes()
    }
}

#[doc(hidden)]
impl crate::data::PhiAccrualDetector {
    #[deprecated = "renamed to `record_heartbeat`"]
    pub fn heard(&mut self, now: crate::base::Monotonic) {
        self.record_heartbeat(now)
    }
}

#[doc(hidden)]
impl crate::data::Rga {
    #[deprecated = "renamed to `prefix`"]
    pub fn start(&self, letters: usize) -> String {
        self.prefix(letters)
    }

    #[deprecated = "renamed to `index_of`"]
    pub fn place_of(&self, id: crate::data::LetterId) -> Option<u64> {
        self.index_of(id)
    }

    #[deprecated = "renamed to `insert_at`"]
    pub fn type_at(
        &mut self,
        actor: crate::base::NodeId,
        at: u64,
        text: &str,
    ) -> (crate::data::LetterId, Option<crate::data::LetterId>) {
        self.insert_at(actor, at, text)
    }

    #[deprecated = "renamed to `delete_at`"]
    pub fn strike_at(&mut self, at: u64, length: u64) -> Vec<crate::data::LetterRange> {
        self.delete_at(at, length)
    }
}

#[doc(hidden)]
impl crate::data::Ring {
    #[deprecated = "renamed to `vnodes`"]
    pub fn places(&self) -> &[(crate::data::RingPosition, crate::base::NodeId)] {
        self.vnodes()
    }

    #[deprecated = "renamed to `walk_with_positions`"]
    pub fn stops(
        &self,
        from: crate::data::RingPosition,
    ) -> impl Iterator<Item = (crate::data::RingPosition, crate::base::NodeId)> + '_ {
        self.walk_with_positions(from)
    }

    #[deprecated = "renamed to `preference_list`"]
    pub fn home(&self, key: &[u8], n: usize) -> Vec<crate::base::NodeId> {
        self.preference_list(key, n)
    }

    #[deprecated = "renamed to `sloppy_quorum`"]
    pub fn sloppy(
        &self,
        key: &[u8],
        n: usize,
        alive: crate::base::NodeSet,
    ) -> Vec<(crate::base::NodeId, Option<crate::base::NodeId>)> {
        self.sloppy_quorum(key, n, alive)
    }
}

#[doc(hidden)]
impl crate::data::RingPosition {
    #[deprecated = "renamed to `fraction_ppm`"]
    pub fn turn_ppm(self) -> u64 {
        self.fraction_ppm()
    }
}

#[doc(hidden)]
impl crate::protocol::LockOp {
    #[deprecated = "renamed to `with_token`"]
    pub fn showing(self, own: u64) -> Self {
        self.with_token(own)
    }
}

#[doc(hidden)]
impl crate::protocol::LockPolicy {
    #[deprecated = "renamed to `safe_duration`"]
    pub fn trusted(&self) -> crate::base::SimDuration {
        self.safe_duration()
    }

    #[deprecated = "renamed to `storage_node`"]
    pub fn storage_of(&self, nodes: u8) -> Option<crate::base::NodeId> {
        self.storage_node(nodes)
    }
}

#[doc(hidden)]
impl crate::protocol::RegisterChange {
    #[deprecated = "renamed to `apply_to`"]
    pub fn put(
        self,
        values: &mut crate::base::SharedMap<crate::protocol::Key, crate::protocol::Value>,
        key: &crate::protocol::Key,
    ) {
        self.apply_to(values, key)
    }
}

#[doc(hidden)]
impl crate::protocol::Update {
    #[deprecated = "renamed to `apply`"]
    pub fn applied(
        &self,
        current: Option<&crate::protocol::Value>,
    ) -> (crate::protocol::RegisterChange, crate::protocol::Reply) {
        self.apply(current)
    }
}

#[doc(hidden)]
impl crate::protocol::settings::Consequence {
    #[deprecated = "renamed to `phrase`"]
    pub fn words(self) -> &'static str {
        self.phrase()
    }
}

#[doc(hidden)]
impl crate::protocol::settings::NumberLimits {
    #[deprecated = "renamed to `RETENTION`"]
    pub const KEPT: Self = Self::RETENTION;

    #[deprecated = "renamed to `fraction`"]
    pub const fn share(max_ppm: u64) -> Self {
        Self::fraction(max_ppm)
    }
}

#[doc(hidden)]
impl crate::sim::ClientClock {
    #[deprecated = "renamed to `is_stopped`"]
    pub fn stands(self) -> bool {
        self.is_stopped()
    }
}

#[doc(hidden)]
impl crate::sim::ClientPool {
    #[deprecated = "renamed to `USERS_MAX`"]
    pub const PEOPLE_MAX: u32 = Self::USERS_MAX;

    #[deprecated = "renamed to `arrival_offset`"]
    pub fn comes_after(self, person: u32) -> crate::base::SimDuration {
        self.arrival_offset(person)
    }
}

#[doc(hidden)]
impl crate::sim::Clock {
    #[deprecated = "renamed to `true_time_of`"]
    pub fn when(&self, reading: crate::base::Monotonic) -> crate::base::SimTime {
        self.true_time_of(reading)
    }
}

#[doc(hidden)]
impl crate::sim::Command {
    #[deprecated = "renamed to `cuts_links`"]
    pub fn is_cut(&self) -> bool {
        self.cuts_links()
    }

    #[deprecated = "renamed to `is_store_request`"]
    pub fn is_asked(&self) -> bool {
        self.is_store_request()
    }
}

#[doc(hidden)]
impl crate::sim::Contact {
    #[deprecated = "renamed to `pinned_node`"]
    pub fn bound(&self) -> Option<crate::base::NodeId> {
        self.pinned_node()
    }
}

#[doc(hidden)]
impl crate::sim::UserAction {
    #[deprecated = "renamed to `runs_after`"]
    pub fn follows(&self, before: &crate::sim::Outcome) -> bool {
        self.runs_after(before)
    }
}

#[doc(hidden)]
impl crate::sim::Workload {
    #[deprecated = "renamed to `as_pool`"]
    pub fn as_crowd(&self) -> Option<crate::sim::ClientPool> {
        self.as_pool()
    }
}

#[doc(hidden)]
impl<B, N> crate::sim::Kind<B, N> {
    #[deprecated = "renamed to `location`"]
    pub fn place(&self) -> crate::sim::Location {
        self.location()
    }
}

#[doc(hidden)]
impl<M> crate::data::CausalBuffer<M> {
    #[deprecated = "renamed to `attach_deps`"]
    pub fn stamp(&mut self, dot: crate::data::Dot, operation: M) -> crate::data::CausalOp<M> {
        self.attach_deps(dot, operation)
    }
}

#[doc(hidden)]
impl<P: crate::protocol::Protocol> crate::protocol::Effects<P> {
    #[deprecated = "renamed to `end_wait`"]
    pub fn settle(&mut self, wait: crate::base::WaitId) {
        self.end_wait(wait)
    }
}

#[doc(hidden)]
impl<P: crate::protocol::Protocol> crate::sim::Trace<P> {
    #[deprecated = "renamed to `last_user_action`"]
    pub fn last_deed(&self) -> Option<crate::sim::TraceRecord<P>> {
        self.last_user_action()
    }

    #[deprecated = "renamed to `read_next`"]
    pub fn read_on(&self, place: &mut crate::sim::TraceCursor) -> Option<crate::sim::TraceRecord<P>> {
        self.read_next(place)
    }
}

#[doc(hidden)]
impl<P: crate::protocol::Protocol> crate::sim::World<P> {
    #[deprecated = "renamed to `initial_members`"]
    pub fn first_members(&self) -> crate::base::NodeSet {
        self.initial_members()
    }
}

#[doc(hidden)]
impl<V: Clone> crate::data::Siblings<V> {
    #[deprecated = "renamed to `put_with_dot`"]
    pub fn put_named(
        &mut self,
        dot: crate::data::Dot,
        past: crate::data::VersionVector,
        value: V,
    ) -> Vec<crate::data::MergeNote<V>> {
        self.put_with_dot(dot, past, value)
    }
}
