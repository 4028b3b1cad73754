//! The diagram of a comparison: a tree with its root on top and a knot for each branch that was compared. Nothing below an
//! equal branch had to be compared. If many leaves differ, only as many are drawn as fit. Owns positions; knows no messages.

use std::collections::BTreeMap;

use netsplit_sim::data::Branch;

use super::{Compared, Exchange};
use crate::layout::Point;

/// The most columns in the lowest row.
const COLUMNS: usize = 14;
/// The width of the diagram, the height of a level, and the margin.
const WIDTH: f32 = 200.0;
const LEVEL: f32 = 26.0;
const EDGE: f32 = 9.0;

/// The diagram of a comparison.
#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    /// The height; the width is always 200.
    pub height: f32,
    /// The branches, each before its children.
    pub knots: Vec<Knot>,
    /// How many of the leaves that differ did not fit.
    pub left_out: usize,
}

/// A branch that was compared.
#[derive(Clone, Debug, PartialEq)]
pub struct Knot {
    pub branch: Branch,
    pub at: Point,
    /// The position of its parent; none for the root.
    pub above: Option<Point>,
    pub compared: Compared,
    /// Whether its subtree is not drawn: it was not compared if the branch is equal, and is left out if it differs.
    pub hides: bool,
}

impl Exchange {
    /// The diagram, with as many of the leaves that differ as fit.
    #[must_use]
    pub fn picture(&self) -> Picture {
        let leaves: Vec<u32> = self.leaves().collect();
        let mut shown = leaves.len();
        // At least one path is drawn down to its leaf.
        while shown > 1 && self.tree(&leaves[..shown]).columns() > COLUMNS {
            shown -= 1;
        }
        let tree = self.tree(&leaves[..shown]);
        let step = (WIDTH - 2.0 * EDGE) / tree.columns().max(1) as f32;
        let mut knots = Vec::new();
        tree.stand(&mut 0, step, &mut knots);
        let rows = knots.iter().map(|knot| knot.branch.level).max().unwrap_or(0);
        Picture { height: f32::from(rows) * LEVEL + 4.0 * EDGE, knots, left_out: leaves.len() - shown }
    }

    /// The branches that were compared, down to these leaves.
    fn tree(&self, leaves: &[u32]) -> Fork {
        Fork::of(Branch::ROOT, Compared::Asked, &self.branches, (self.depth, leaves))
    }
}

/// A branch with those of its children that are drawn.
struct Fork {
    branch: Branch,
    compared: Compared,
    below: Vec<Fork>,
    hides: bool,
}

impl Fork {
    fn of(
        branch: Branch,
        otherwise: Compared,
        all: &BTreeMap<Branch, Compared>,
        (depth, leaves): (u8, &[u32]),
    ) -> Self {
        let compared = all.get(&branch).copied().unwrap_or(otherwise);
        let leads = |leaf: &u32| leaf >> (depth - branch.level) == branch.index;
        let is_known = branch.level < depth && all.contains_key(&branch.children()[0]);
        let is_wanted = leaves.iter().any(leads)
            || !all.iter().any(|(other, it)| {
                *it == Compared::Differs
                    && other.level == depth
                    && other.index >> (depth - branch.level) == branch.index
            });
        let below: Vec<Self> = if compared == Compared::Differs && is_known && is_wanted {
            branch.children().map(|child| Self::of(child, Compared::Asked, all, (depth, leaves))).into()
        } else {
            Vec::new()
        };
        let hides = below.is_empty()
            && branch.level < depth
            && compared != Compared::Asked
            && (is_known || compared == Compared::Equal);
        Self { branch, compared, below, hides }
    }

    fn columns(&self) -> usize {
        if self.below.is_empty() { 1 } else { self.below.iter().map(Self::columns).sum() }
    }

    /// Lays out the subtree and centres this branch above it. Its own knot comes before those of the subtree.
    fn stand(&self, column: &mut usize, step: f32, knots: &mut Vec<Knot>) -> Point {
        let own = knots.len();
        let y = EDGE + f32::from(self.branch.level) * LEVEL;
        let (branch, compared, hides) = (self.branch, self.compared, self.hides);
        knots.push(Knot { branch, at: Point::new(0.0, y), above: None, compared, hides });
        let mut x = EDGE + (*column as f32 + 0.5) * step;
        if self.below.is_empty() {
            *column += 1;
        } else {
            let mut places = Vec::with_capacity(2);
            for fork in &self.below {
                places.push((knots.len(), fork.stand(column, step, knots)));
            }
            x = places.iter().map(|(_, at)| at.x).sum::<f32>() / places.len() as f32;
            places.iter().for_each(|(at, _)| knots[*at].above = Some(Point::new(x, y)));
        }
        knots[own].at.x = x;
        knots[own].at
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::base::{NodeId, SimTime};
    use netsplit_sim::data::MerkleTree;

    /// The comparison of two trees that differ in this many keys.
    fn exchange(depth: u8, keys: u32) -> Exchange {
        let (mut one, other) = (MerkleTree::new(depth), MerkleTree::new(depth));
        (0..keys).for_each(|key| one.update(&key.to_le_bytes(), None, Some(1)));
        let of = |differs| if differs { Compared::Differs } else { Compared::Equal };
        let branches = one.compare(&other).compared.into_iter().map(|(branch, differs)| (branch, of(differs)));
        Exchange {
            asker: NodeId(1),
            asked: NodeId(2),
            at: SimTime::ZERO,
            depth,
            branches: branches.collect(),
            keys: Vec::new(),
            messages: 0,
            bytes: 0,
            full_copy: None,
            is_broken: false,
            since: 0,
        }
    }

    #[test]
    fn one_difference_is_one_way_down_and_all_else_is_not_looked_at() {
        let picture = exchange(6, 1).picture();
        assert_eq!(picture.knots.len(), 13, "the root, and two on each of six levels");
        let hidden = picture.knots.iter().filter(|knot| knot.hides).count();
        assert_eq!(hidden, 5, "an equal leaf hides nothing");
        assert!(
            picture.knots.iter().all(|knot| knot.hides == (knot.compared == Compared::Equal && knot.branch.level < 6))
        );
        assert_eq!(picture.left_out, 0);
    }

    #[test]
    fn no_knot_lies_on_another_and_all_are_in_the_window() {
        for (depth, keys) in [(0, 0), (0, 1), (3, 0), (3, 2), (4, 40), (6, 3), (6, 30), (10, 7), (16, 2)] {
            let it = exchange(depth, keys);
            let Picture { height, knots, left_out } = it.picture();
            let drawn = knots.iter().filter(|knot| knot.branch.level == depth && knot.compared == Compared::Differs);
            assert_eq!(drawn.count() + left_out, it.leaves().count(), "{depth} {keys}");
            for (at, knot) in knots.iter().enumerate() {
                assert!((0.0..=WIDTH).contains(&knot.at.x) && knot.at.y + EDGE <= height, "{depth} {keys} {knot:?}");
                let near = knots[at + 1..].iter().find(|other| other.at.distance(knot.at) < 8.0);
                // A single path may be of any depth: its columns get narrow, but its levels stay apart.
                assert!(near.is_none() || depth > 13, "{depth} {keys}: {knot:?} and {near:?}");
            }
        }
    }

    #[test]
    fn what_has_no_answer_yet_is_neither_equal_nor_different() {
        let mut it = exchange(6, 1);
        it.branches.retain(|branch, _| branch.level < 3);
        it.branches.iter_mut().filter(|(branch, _)| branch.level == 2).for_each(|(_, it)| *it = Compared::Asked);
        let picture = it.picture();
        let asked: Vec<_> = picture.knots.iter().filter(|knot| knot.compared == Compared::Asked).collect();
        assert_eq!(asked.len(), 2);
        assert!(asked.iter().all(|knot| knot.branch.level == 2 && !knot.hides), "{asked:?}");
    }
}
