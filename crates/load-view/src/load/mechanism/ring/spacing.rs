//! Stretches the ring where virtual nodes are too close for their discs. Keys and arcs move with them, so everything
//! keeps its order, and each key still lies before the virtual node that owns it.

use std::iter::once;

use super::Ring;

/// Maps a hash to the place where it is drawn, both as shares of a turn. The default leaves every hash in its place.
#[derive(Debug, Default)]
pub(super) struct Spacing {
    /// The hash and the place of each virtual node, clockwise.
    nodes: Vec<[f64; 2]>,
}

impl Spacing {
    /// Keeps virtual nodes `least` of a turn apart. The old ones make room for the new ones while those land.
    pub(super) fn of(ring: &Ring, least: f64) -> Self {
        let hashes = |has_new: bool| {
            let present = ring.ownership.stretches.iter().filter(|it| has_new || !ring.is_new(it.owners[1]));
            present.map(|it| it.turns[1]).collect::<Vec<_>>()
        };
        let [before, after] = [false, true].map(|has_new| Self::spread(&hashes(has_new), least));
        let on_its_way = |&[hash, place]: &[f64; 2]| [hash, place + (before.place(hash) - place) * (1.0 - ring.landed)];
        Self { nodes: after.nodes.iter().map(on_its_way).collect() }
    }

    /// Widens the gaps that are under `least`, and shrinks all others by one factor, so that they stay in proportion.
    fn spread(hashes: &[f64], least: f64) -> Self {
        let Some(&first) = hashes.first() else { return Self::default() };
        let ends = hashes[1..].iter().copied().chain(once(first + 1.0));
        let gaps: Vec<f64> = ends.zip(hashes).map(|(end, start)| end - start).collect();
        let mut factor = 1.0;
        // Shrinking can make another gap too small, but each of them only once.
        for _ in &gaps {
            let (small, large): (Vec<f64>, Vec<f64>) = gaps.iter().partition(|gap| **gap * factor < least);
            factor = (1.0 - least * small.len() as f64) / large.iter().sum::<f64>().max(f64::EPSILON);
        }
        let (mut place, mut nodes) = (first, Vec::new());
        for (hash, gap) in hashes.iter().zip(gaps) {
            nodes.push([*hash, place]);
            place += (gap * factor).max(least);
        }
        let drift = nodes.iter().map(|[hash, place]| place - hash).sum::<f64>() / nodes.len() as f64;
        Self { nodes: nodes.into_iter().map(|[hash, place]| [hash, place - drift]).collect() }
    }

    /// Where a hash is drawn. One that is a turn further on is drawn a turn further on.
    pub(super) fn place(&self, hash: f64) -> f64 {
        let Some(&first) = self.nodes.first() else { return hash };
        let turns = (hash - first[0]).floor();
        let next = self.nodes.partition_point(|node| node[0] <= hash - turns).max(1);
        let (from, to) = (self.nodes[next - 1], self.nodes.get(next).copied().unwrap_or(first.map(|it| it + 1.0)));
        turns + from[1] + (to[1] - from[1]) * (hash - turns - from[0]) / (to[0] - from[0]).max(f64::EPSILON)
    }
}

#[cfg(test)]
mod tests {
    use super::Spacing;

    #[test]
    fn close_nodes_move_apart_and_every_hash_keeps_its_order() {
        let hashes = [0.001, 0.002, 0.3, 0.31, 0.6, 0.999];
        let spacing = Spacing::spread(&hashes, 0.05);
        let places: Vec<f64> = hashes.into_iter().chain([1.001]).map(|it| spacing.place(it)).collect();
        assert!(places.windows(2).all(|it| it[1] - it[0] > 0.0499), "{places:?}");
        assert!((places[6] - places[0] - 1.0).abs() < 1e-9);
        assert!((-500..1_500).map(|it| spacing.place(f64::from(it) / 1e3)).is_sorted());
    }

    #[test]
    fn nodes_with_enough_room_stay_at_their_hashes() {
        let spacing = Spacing::spread(&[0.1, 0.4, 0.8], 0.05);
        assert!([0.0, 0.1, 0.55, 0.9].into_iter().all(|it| (spacing.place(it) - it).abs() < 1e-9));
    }
}
