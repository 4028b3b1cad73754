//! Ids, simulated time, keyed random draws, binary encoding and copy-on-write collections, shared by every layer.
//! Depends on no other layer.

mod bidi;
#[doc(hidden)]
pub mod deferred;
mod distribution;
mod ids;
pub mod packing;
mod rng;
mod shared;
mod sort;
mod time;
mod words;

#[doc(hidden)]
pub use bidi::{is_bidi_control, is_bidi_mark};
pub use distribution::Distribution;
pub use ids::{ClientId, Endpoint, NodeId, NodeSet, OpId, PersistToken, RecordId, RequestId, TimerId, WaitId};
pub use rng::{Purpose, Stream, StreamId, chance, range};
pub use shared::{SharedMap, SharedVec};
pub use sort::{sort, sort_by, sort_by_key};
pub use time::{Drift, LocalTime, Moment, Monotonic, PPM, SimDuration, SimTime, TimeSpan, Wall};

#[doc(hidden)]
pub use crate::compat::base::*;
