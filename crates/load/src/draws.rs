//! Keyed random numbers for the parts of a simulation that are outside its worlds.

use netsplit_sim::base::{Purpose, Stream, StreamId, chance, range};

/// The first half of every stream id here. It is above the ids of all nodes and clients, so these streams can't
/// coincide with those inside a shard.
const OUTSIDE_WORLDS: u32 = 1 << 16;

/// A deterministic random number generator: a keyed stream, and how many of its numbers have been used.
#[derive(Clone, Debug)]
pub(crate) struct Draws {
    stream: Stream,
    used: u64,
}

impl Draws {
    /// A generator whose numbers depend only on these arguments. `place` tells apart the streams that have the same
    /// purpose.
    pub(crate) fn new(seed: u32, purpose: Purpose, place: u32) -> Self {
        Self { stream: Stream::new(seed, purpose, StreamId(OUTSIDE_WORLDS, place)), used: 0 }
    }

    /// The next uniformly distributed 64-bit random number.
    pub(crate) fn next(&mut self) -> u64 {
        self.used += 1;
        self.stream.at(self.used - 1)
    }

    /// A uniformly distributed random number from `min` to `max`, both included.
    pub(crate) fn between(&mut self, min: u32, max: u32) -> u32 {
        range(self.next(), min.into(), max.into()) as u32
    }

    /// Returns true with a probability of `ppm` parts per million.
    pub(crate) fn chance(&mut self, ppm: u32) -> bool {
        chance(self.next(), ppm)
    }

    /// An exponential variate with a mean of 1.
    pub(crate) fn exponential(&mut self) -> f64 {
        -libm::log(((self.next() >> 11) as f64 + 0.5) / (1_u64 << 53) as f64)
    }
}
