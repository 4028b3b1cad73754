//! Replicated data types (CRDTs) and their clocks: state that can be merged in any order and any number of times. Also
//! the failure detector, the hash ring and the Merkle trees of leaderless replication. Knows nothing of networks, nodes
//! or requests.
//!
//! A type is a value with updates and a [`Merge`]. An update takes the id of the replica that makes it
//! ([`NodeId`](crate::base::NodeId)); most of these types are correct only if no two replicas share an id. Each merge
//! returns typed notes on what it did, which `view::describe` puts into words. The tests of each type state its laws as
//! properties, and check that a variant with a broken rule fails them.
//!
//! `laws.rs` checks for every type that replicas that have seen the same updates have the same state, that merge is
//! commutative, associative, idempotent and monotonic, and that the state matches the type's specification, which is in
//! that type's tests. The tests of `text.rs` and `causal.rs` also check that concurrent operations commute and that a
//! second delivery has no effect.

mod causal;
mod dotted;
mod dvv_set;
mod g_counter;
mod g_set;
mod hlc;
#[cfg(test)]
mod laws;
mod lww;
mod lww_map;
mod merge;
mod merkle;
mod mv_register;
mod opt_or_set;
mod or_set;
mod pn_counter;
mod rga;
mod ring;
mod server_vector;
mod sorted;
mod suspicion;
mod text;
mod two_phase_set;
mod version_vector;

pub use causal::{CausalBuffer, CausalOp, Delivery};
pub use dotted::{Dotted, Siblings};
pub use dvv_set::DvvSet;
pub use g_counter::GCounter;
pub use g_set::GSet;
pub use hlc::{Hlc, HybridClock, TooFarAhead};
pub use lww::{LwwRegister, LwwTimestamp, Stamped};
pub use lww_map::{LwwMap, Slot};
pub use merge::{Merge, MergeNote, WireSize};
pub use merkle::{Branch, Comparison, KeyHash, LeafUpdate, MerkleTree, TreeEntry};
pub use mv_register::MvRegister;
pub use opt_or_set::OptOrSet;
pub use or_set::OrSet;
pub use pn_counter::PnCounter;
pub use rga::{LetterId, LetterRange, Patch, Rga, RgaError};
pub use ring::{Ring, RingPosition};
pub use server_vector::ServerVectorSiblings;
pub use suspicion::PhiAccrualDetector;
pub use text::{Edit, Received, Text, TextChange};
pub use two_phase_set::TwoPhaseSet;
pub use version_vector::{Causality, Dot, VersionVector};

#[doc(hidden)]
pub use crate::compat::data::*;
