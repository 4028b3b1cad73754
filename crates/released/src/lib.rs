//! The released library, which the package `netsplit` exports. The engine's types may grow, so this crate has frozen copies of them
//! as they were released, and functions that convert their arguments and call the engine. Types that can't grow are shared, and
//! re-exported by name, so that nothing new is exported by accident.
//!
//! A new field, variant or protocol of the engine needs no change here. `frozen.rs` has the conversions.

#![expect(deprecated, reason = "former names stay exported")]

#[macro_use]
mod frozen;

pub mod base;
pub mod check;
pub mod data;
pub mod family;
pub mod lesson;
pub mod protocol;
mod renamed;
pub mod session;
pub mod sim;
pub mod swarm;

pub use frozen::{Frozen, back};
