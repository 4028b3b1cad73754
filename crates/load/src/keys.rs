//! How popular each key is, and which shard has it. Keys are numbered from 0, the most popular first.

use std::sync::Arc;

use netsplit_sim::base::{NodeSet, range};
use netsplit_sim::data::{Ring, RingPosition};

use crate::Settings;
use crate::settings::Placement;

/// The probability of each key under the Zipf distribution that the settings give, the most popular first.
#[must_use]
pub fn popularity(settings: &Settings) -> Vec<f64> {
    let exponent = -f64::from(settings.zipf) / 1_000.0;
    let weights: Vec<f64> = (1..=settings.keys).map(|rank| libm::pow(rank.into(), exponent)).collect();
    let total: f64 = weights.iter().sum();
    weights.into_iter().map(|weight| weight / total).collect()
}

/// A key's hash.
#[must_use]
pub fn position(key: u32) -> RingPosition {
    RingPosition::of_key(&key.to_le_bytes())
}

/// The virtual nodes of this many shards.
#[must_use]
pub fn ring(settings: &Settings, shards: u32) -> Ring {
    Ring::new(NodeSet::first(shards as u8), settings.virtual_nodes as u16)
}

/// The index of the shard that has a position of its ring.
#[must_use]
pub fn owner(ring: &Ring, position: RingPosition) -> u8 {
    ring.vnodes()[ring.start(position)].1.slot() as u8
}

/// The index of the shard that stores each key, if there are this many shards.
#[must_use]
pub fn owners(settings: &Settings, shards: u32) -> Vec<u8> {
    let hashes = (0..settings.keys).map(position);
    match settings.placement {
        Placement::Modulo => hashes.map(|hash| (hash.0 % u64::from(shards)) as u8).collect(),
        Placement::RoundRobin => (0..settings.keys).map(|key| (key % shards) as u8).collect(),
        Placement::Ring => {
            let ring = ring(settings, shards);
            hashes.map(|hash| owner(&ring, hash)).collect()
        }
    }
}

/// The fraction of the keys, from 0 to 1, that move when the number of shards changes.
#[must_use]
pub fn share_moved(settings: &Settings, from: u32, to: u32) -> f64 {
    let moved = owners(settings, from).into_iter().zip(owners(settings, to)).filter(|(old, new)| old != new);
    moved.count() as f64 / f64::from(settings.keys)
}

/// The expected fraction of the traffic, from 0 to 1, that each shard gets, going by its keys' popularity.
#[must_use]
pub fn shard_shares(settings: &Settings, shards: u32) -> Vec<f64> {
    let mut shares = vec![0.0; shards as usize];
    for (shard, share) in owners(settings, shards).into_iter().zip(popularity(settings)) {
        shares[usize::from(shard)] += share;
    }
    shares
}

/// Maps a random number to a key, according to the keys' popularity.
#[derive(Clone, Debug)]
pub(crate) enum KeyChooser {
    /// This many keys, all equally likely.
    Uniform(u32),
    /// For each key, the highest random number that selects it.
    Skewed(Arc<[u64]>),
}

impl KeyChooser {
    pub(crate) fn new(settings: &Settings) -> Self {
        if settings.zipf == 0 {
            return Self::Uniform(settings.keys);
        }
        let cumulative = popularity(settings).into_iter().scan(0.0, |sum: &mut f64, share| {
            *sum += share;
            Some((*sum * u64::MAX as f64) as u64)
        });
        Self::Skewed(cumulative.collect())
    }

    /// The key that a uniformly distributed 64-bit random number selects.
    pub(crate) fn choose(&self, draw: u64) -> u32 {
        match self {
            Self::Uniform(keys) => range(draw, 0, u64::from(keys - 1)) as u32,
            Self::Skewed(bounds) => bounds.partition_point(|bound| *bound < draw).min(bounds.len() - 1) as u32,
        }
    }
}
