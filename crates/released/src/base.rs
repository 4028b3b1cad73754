//! Ids, simulated time, keyed random draws and the binary encoding of links.

#[doc(hidden)]
pub use netsplit_sim::base::Place;
pub use netsplit_sim::base::{
    ClientId, Distribution, Drift, Endpoint, LocalTime, Moment, Monotonic, NodeId, NodeSet, OpId, PPM, PersistToken,
    Purpose, RecordId, RequestId, SharedMap, SharedVec, SimDuration, SimTime, Stream, StreamId, TimeSpan, TimerId,
    WaitId, Wall, chance, range, sort, sort_by, sort_by_key,
};

/// Binary encoding of values.
pub mod packing {
    #[doc(hidden)]
    pub use netsplit_sim::base::packing::unpack_first;
    pub use netsplit_sim::base::packing::{UnpackError, pack, unpack, unpack_v1};
}
