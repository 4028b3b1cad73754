//! Replicated data types, their clocks, Merkle trees and the hash ring.

pub use netsplit_sim::data::{
    Branch, CausalBuffer, CausalOp, Causality, Comparison, Delivery, Dot, Dotted, DvvSet, Edit, GCounter, GSet, Hlc,
    HybridClock, KeyHash, LeafUpdate, LetterId, LetterRange, LwwMap, LwwRegister, LwwTimestamp, Merge, MergeNote,
    MerkleTree, MvRegister, OptOrSet, OrSet, Patch, PhiAccrualDetector, PnCounter, Received, Rga, RgaError, Ring,
    RingPosition, ServerVectorSiblings, Siblings, Slot, Stamped, Text, TextChange, TooFarAhead, TreeEntry, TwoPhaseSet,
    VersionVector, WireSize,
};
#[doc(hidden)]
pub use netsplit_sim::data::{Change, Position, Range, Stamp, Suspicion, TreePlace, Wire};
