//! Which shard has each key and each arc of the ring, before and after shards are added.

use netsplit_load::settings::Placement;
use netsplit_load::{Settings, keys};
use netsplit_sim::data::RingPosition;

/// The most keys that are drawn. All are counted.
const DRAWN_MAX: u32 = 60;
/// The most virtual nodes that are drawn as discs, and as ticks.
const DISCS_MAX: usize = 30;
const TICKS_MAX: usize = 360;

/// A key that is drawn.
#[derive(Clone, Copy, Debug)]
pub(super) struct Key {
    pub(super) number: u32,
    /// Its hash, as a share of a turn.
    pub(super) turn: f64,
    /// Its shard before and after.
    pub(super) owners: [usize; 2],
}

/// A stretch of the ring, which ends at a virtual node unless those are too many to draw.
#[derive(Clone, Copy, Debug)]
pub(super) struct Stretch {
    /// Shares of a turn. The first stretch begins below zero.
    pub(super) turns: [f64; 2],
    /// Its shard before and after.
    pub(super) owners: [usize; 2],
}

/// The placement of all keys for two numbers of shards, which are the same until one is added.
#[derive(Debug)]
pub(in crate::load) struct Ownership {
    pub(super) placement: Placement,
    pub(super) keys: u32,
    virtual_nodes: u32,
    pub(super) shards: [usize; 2],
    /// For each shard before, how many of its keys each shard has after.
    pub(super) flows: Vec<Vec<u32>>,
    /// How many of the keys would move with hash mod N, or do.
    pub(super) moved_by_modulo: u32,
    /// In clockwise order.
    pub(super) drawn: Vec<Key>,
    /// In clockwise order; empty without consistent hashing.
    pub(super) stretches: Vec<Stretch>,
}

fn turn(position: RingPosition) -> f64 {
    position.fraction_ppm() as f64 / 1e6
}

impl Ownership {
    pub(super) fn of(settings: &Settings, shards: [u32; 2]) -> Self {
        let [before, after] = shards.map(|count| keys::owners(settings, count));
        let mut flows = vec![vec![0; shards[1] as usize]; shards[0] as usize];
        before.iter().zip(&after).for_each(|(old, new)| flows[usize::from(*old)][usize::from(*new)] += 1);
        let count = settings.keys.min(DRAWN_MAX);
        let key = |at: u32| {
            let number = at * settings.keys / count;
            let owners = [&before, &after].map(|all| usize::from(all[number as usize]));
            Key { number, turn: turn(keys::position(number)), owners }
        };
        let mut drawn: Vec<Key> = (0..count).map(key).collect();
        netsplit_sim::base::sort_by(&mut drawn, |one, other| one.turn.total_cmp(&other.turn));
        let is_ring = settings.placement == Placement::Ring;
        let modulo = if is_ring { Settings { placement: Placement::Modulo, ..*settings } } else { *settings };
        Self {
            placement: settings.placement,
            keys: settings.keys,
            virtual_nodes: settings.virtual_nodes,
            shards: shards.map(|count| count as usize),
            flows,
            moved_by_modulo: (keys::share_moved(&modulo, shards[0], shards[1]) * f64::from(settings.keys)).round()
                as u32,
            drawn,
            stretches: if is_ring { stretches(settings, shards) } else { Vec::new() },
        }
    }

    pub(super) fn is_for(&self, settings: &Settings, shards: [u32; 2]) -> bool {
        (self.placement, self.keys, self.virtual_nodes, self.shards)
            == (settings.placement, settings.keys, settings.virtual_nodes, shards.map(|count| count as usize))
    }

    /// How many keys change their shard.
    pub(super) fn moved(&self) -> u32 {
        self.keys - self.flows.iter().enumerate().map(|(shard, to)| to[shard]).sum::<u32>()
    }

    /// How many of those go to a shard that was there before.
    pub(super) fn moved_between_old(&self) -> u32 {
        self.moved() - self.flows.iter().flat_map(|to| &to[self.shards[0]..]).sum::<u32>()
    }

    /// The expected share of the keys that move, with hash mod N and on a ring.
    pub(super) fn expected_shares(&self) -> [f64; 2] {
        let [before, after] = self.shards;
        let staying = (0..before * after).filter(|hash| hash % before == hash % after).count();
        [1.0 - staying as f64 / (before * after) as f64, (after - before) as f64 / after as f64]
    }

    pub(super) fn virtual_node_count(&self) -> usize {
        if self.placement == Placement::Ring { self.shards[1] * self.virtual_nodes as usize } else { 0 }
    }

    /// Whether each virtual node is drawn as a disc with its shard's number.
    pub(super) fn has_discs(&self) -> bool {
        (1..=DISCS_MAX).contains(&self.virtual_node_count())
    }

    /// Whether each is drawn as a tick instead.
    pub(super) fn has_ticks(&self) -> bool {
        (DISCS_MAX + 1..=TICKS_MAX).contains(&self.virtual_node_count())
    }
}

/// The arc before each virtual node or, if those are too many to tell apart, equal arcs with the owners of their ends.
fn stretches(settings: &Settings, shards: [u32; 2]) -> Vec<Stretch> {
    let rings = shards.map(|count| keys::ring(settings, count));
    let ends: Vec<RingPosition> = match rings[1].vnodes() {
        all if all.len() <= TICKS_MAX => all.iter().map(|(position, _)| *position).collect(),
        _ => (1..=TICKS_MAX as u64).map(|at| RingPosition(u64::MAX / TICKS_MAX as u64 * at)).collect(),
    };
    let stretch = |(at, end): (usize, &RingPosition)| Stretch {
        turns: [at.checked_sub(1).map_or(turn(ends[ends.len() - 1]) - 1.0, |before| turn(ends[before])), turn(*end)],
        owners: [0, 1].map(|when| keys::owner(&rings[when], *end).into()),
    };
    ends.iter().enumerate().map(stretch).collect()
}
