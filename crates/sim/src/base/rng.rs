//! Keyed randomness. A draw is a pure function of the seed, its purpose, its place and the number of earlier draws
//! there. Adding a fault to one link therefore changes no other draw, and a checkpoint stores counts instead of
//! generator states.

use rand::SeedableRng;
use rand::rand_core::Rng;
use rand::rngs::ChaCha8Rng;

use super::PPM;

/// What a random number is drawn for. The discriminants are part of the generator's key: never change one, only add.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u32)]
pub enum Purpose {
    /// Latency of a message on a directed link.
    Delay = 1,
    /// Whether a link drops a message.
    Loss = 2,
    /// Whether a link delivers a message twice.
    Duplicate = 3,
    /// Latency of the duplicate.
    DuplicateDelay = 4,
    /// Duration of a node's timer.
    Timer = 5,
    /// How long a disk takes to sync a write.
    Sync = 6,
    /// How long a slow node takes to process one input.
    Service = 7,
    /// Which kind of operation a workload invokes next.
    Operation = 8,
    /// Which key a workload's next operation uses.
    Key = 9,
    /// Which node a client contacts.
    Contact = 10,
    /// When a client invokes its next operation.
    Arrival = 11,
    /// How long a client backs off before a retry.
    Backoff = 12,
    /// How long a flapping link stays up or down.
    Flap = 13,
    /// Which fault a random plan injects.
    FaultKind = 14,
    /// When a random plan injects its next fault.
    FaultTime = 15,
    /// How long that fault lasts.
    FaultLength = 16,
    /// Which nodes or links that fault affects.
    FaultPlace = 17,
    /// How severe that fault is.
    FaultStrength = 18,
    /// How many unsynced writes survive a crash that keeps some.
    CrashKeeps = 19,
    /// The random choices that generate a swarm test's scenario.
    Swarm = 20,
}

/// Identifies which entity a random stream belongs to: a directed link, a node and one of its timers, or a client.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct StreamId(pub u32, pub u32);

/// The draws of one purpose at one place, with random access by index.
///
/// The n-th draw is the n-th little-endian 64-bit word of the ChaCha8 key stream (D. J. Bernstein, "ChaCha, a variant
/// of Salsa20", 2008) whose key encodes purpose, place and seed. The generator is cached for sequential draws. It is
/// not part of the state, so `clone` drops it.
#[derive(Debug)]
pub struct Stream {
    seed: u32,
    purpose: Purpose,
    place: StreamId,
    memo: Option<Box<CachedGenerator>>,
}

/// A random generator kept with its position, so that sequential draws need no seek.
#[derive(Debug)]
struct CachedGenerator {
    generator: ChaCha8Rng,
    /// The index of the draw that the generator produces next.
    next: u64,
}

impl Stream {
    /// The stream of random numbers for one purpose at one place, such as a link, in the run with this seed.
    #[must_use]
    pub const fn new(seed: u32, purpose: Purpose, place: StreamId) -> Self {
        Self { seed, purpose, place, memo: None }
    }

    /// The random number with index `n` in this stream, counted from 0.
    pub fn at(&mut self, n: u64) -> u64 {
        if self.memo.is_none() {
            self.memo = Some(Box::new(CachedGenerator { generator: ChaCha8Rng::from_seed(self.key()), next: 0 }));
        }
        let memo = self.memo.as_mut().expect("the memo was just made");
        if memo.next != n {
            memo.generator.set_word_pos(u128::from(n) * 2);
        }
        memo.next = n + 1;
        memo.generator.next_u64()
    }

    /// The ChaCha key of this stream, made of the run's seed, the purpose and the place.
    fn key(&self) -> [u8; 32] {
        let mut key = *b"netsplit keyed draw ----++++====";
        for (at, word) in [self.purpose as u32, self.place.0, self.place.1].into_iter().enumerate() {
            key[20 + at * 4..24 + at * 4].copy_from_slice(&word.to_le_bytes());
        }
        key[16..20].copy_from_slice(&self.seed.to_le_bytes());
        key
    }
}

impl Clone for Stream {
    fn clone(&self) -> Self {
        Self::new(self.seed, self.purpose, self.place)
    }
}

/// Maps a draw to an integer from `min` to `max`, both included.
///
/// Multiply-high (D. Lemire, "Fast Random Integer Generation in an Interval", 2019, without the rejection step): every
/// interval takes exactly one draw, and the bias is at most `(max - min + 1) / 2^64`.
///
/// # Panics
/// When `min > max`.
#[must_use]
pub fn range(draw: u64, min: u64, max: u64) -> u64 {
    assert!(min <= max, "an interval from {min} to {max} is empty");
    let width = u128::from(max - min) + 1;
    min + ((u128::from(draw) * width) >> 64) as u64
}

/// Whether an event with this probability, in parts per million, happens on this draw.
#[must_use]
pub fn chance(draw: u64, ppm: u32) -> bool {
    range(draw, 0, PPM - 1) < u64::from(ppm)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn stream(seed: u32, purpose: Purpose, place: StreamId) -> Stream {
        Stream::new(seed, purpose, place)
    }

    #[test]
    fn draws_are_pinned_for_ever() {
        // If these values change, every share link ever published replays a different run.
        let mut delay = stream(7, Purpose::Delay, StreamId(2, 4));
        assert_eq!([delay.at(0), delay.at(1), delay.at(40)], GOLDEN);
    }

    /// Computed by an independent implementation of the cipher, written from its specification.
    const GOLDEN: [u64; 3] = [2_486_140_355_853_151_322, 6_547_724_505_683_293_218, 478_731_087_083_076_468];

    #[test]
    fn a_draw_depends_on_its_position_alone() {
        let mut forward = stream(1, Purpose::Timer, StreamId(1, 0));
        let in_order: Vec<u64> = (0..100).map(|n| forward.at(n)).collect();
        let mut jumping = stream(1, Purpose::Timer, StreamId(1, 0));
        for n in [99, 3, 50, 51, 0, 7] {
            assert_eq!(jumping.at(n), in_order[n as usize], "draw {n}");
        }
        assert_eq!(forward.clone().at(33), in_order[33]);
    }

    #[test]
    fn every_part_of_the_key_matters() {
        let base = stream(1, Purpose::Delay, StreamId(1, 2)).at(0);
        let others = [
            stream(2, Purpose::Delay, StreamId(1, 2)).at(0),
            stream(1, Purpose::Loss, StreamId(1, 2)).at(0),
            stream(1, Purpose::Delay, StreamId(2, 1)).at(0),
            stream(1, Purpose::Delay, StreamId(1, 3)).at(0),
        ];
        assert!(others.iter().all(|&other| other != base));
    }

    #[test]
    fn ranges_reach_both_ends_and_no_further() {
        assert_eq!((range(0, 150, 300), range(u64::MAX, 150, 300)), (150, 300));
        assert_eq!((range(0, 0, u64::MAX), range(u64::MAX, 0, u64::MAX)), (0, u64::MAX));
        assert_eq!(range(u64::MAX / 2, 9, 9), 9);
    }

    #[test]
    fn a_probability_of_a_tenth_hits_a_tenth_of_the_draws() {
        let mut loss = stream(3, Purpose::Loss, StreamId(1, 2));
        let hits = (0..100_000).filter(|&n| chance(loss.at(n), 100_000)).count();
        // Binomial, 4 sigma: 10,000 +- 380.
        assert!((9_620..=10_380).contains(&hits), "{hits} of 100,000");
        assert!(!chance(0, 0) && chance(u64::MAX, 1_000_000));
    }
}
