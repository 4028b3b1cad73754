//! The deterministic simulator: the interface that a node implements, the world that runs nodes, and the data types that they
//! replicate. It knows no concrete protocol.

pub mod base;
#[doc(hidden)]
pub mod compat;
pub mod data;
pub mod protocol;
pub mod sim;
