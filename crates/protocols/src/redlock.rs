//! Redlock (S. Sanfilippo, "Distributed Locks with Redis"): independent nodes that know nothing of each other, and a
//! client that holds a lock once a majority of them has granted it. Its tokens are random values, so a storage cannot
//! use them for fencing.

pub mod monitors;
pub mod node;
