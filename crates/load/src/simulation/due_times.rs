//! Finds the shard whose next event is due first. Every event asks, so scanning fifty shards would be a large part of a run.

use netsplit_sim::base::SimTime;

use crate::group::NEVER;

/// When each shard has its next event, as a tournament tree.
#[derive(Clone, Debug)]
pub(super) struct DueTimes {
    /// The second half has the shards in order. Any other entry `n`, from 1, is the lesser of entries `2n` and `2n + 1`. Each is
    /// a time with its shard in the lowest byte, so that the lower shard wins a tie.
    tree: Vec<u64>,
}

/// Stands for `NEVER`, which has no byte to spare.
const LATEST: u64 = u64::MAX >> 8;

impl Default for DueTimes {
    fn default() -> Self {
        Self { tree: vec![u64::MAX; 2] }
    }
}

impl DueTimes {
    pub(super) fn set(&mut self, shard: u8, time: SimTime) {
        while usize::from(shard) >= self.tree.len() / 2 {
            self.double();
        }
        let (mut at, mut least) =
            (self.tree.len() / 2 + usize::from(shard), time.0.min(LATEST) << 8 | u64::from(shard));
        while at > 0 && self.tree[at] != least {
            self.tree[at] = least;
            least = least.min(self.tree[at ^ 1]);
            at /= 2;
        }
    }

    /// The shard that is due first, and when. The time is `NEVER` if none has an event.
    pub(super) fn first(&self) -> (u8, SimTime) {
        let (shard, time) = (self.tree[1] as u8, self.tree[1] >> 8);
        (shard, if time == LATEST { NEVER } else { SimTime(time) })
    }

    fn double(&mut self) {
        let size = self.tree.len();
        let mut tree = vec![u64::MAX; 2 * size];
        tree[size..size + size / 2].copy_from_slice(&self.tree[size / 2..]);
        for at in (1..size).rev() {
            tree[at] = tree[2 * at].min(tree[2 * at + 1]);
        }
        self.tree = tree;
    }
}
