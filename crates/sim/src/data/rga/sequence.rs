//! The runs of a text in order, with lookup by position and by id. They are stored in blocks: a clone of a text copies
//! the pointers to the blocks, and a change copies one block. Owns where runs are; the ordering rule is in `rga.rs`.

use std::sync::Arc;

use super::LetterId;
use super::run::{LetterRun, push};
use crate::base::{NodeId, SharedMap};

/// The most runs of characters in one storage block of a text; beyond that the block is split.
const MAX_BLOCK_RUNS: usize = 64;

/// The stable id of one storage block of a text, which it keeps when its index changes.
type BlockId = u32;

/// The position of a character in the sequence: its block, its run and its offset.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Cursor {
    block: usize,
    run: usize,
    /// The index of the character in its run.
    pub(super) offset: u32,
}

/// A copy-on-write chunk of a text: some adjacent runs of characters, with a count of the visible ones.
#[derive(Clone, Debug)]
struct Block {
    id: BlockId,
    /// How many characters in it are visible.
    visible: u32,
    runs: Arc<Vec<LetterRun>>,
}

/// A text's characters in order, deleted ones included, stored in blocks for lookup by index and by id.
#[derive(Clone, Debug, Default)]
pub(super) struct Sequence {
    /// No block is empty.
    blocks: Vec<Block>,
    /// The block of each run, by the id of the run's first character.
    block_of: SharedMap<(NodeId, u64), BlockId>,
    /// How many blocks have been created, which is also the next block's id.
    next_block_id: u32,
    visible: u64,
}

/// A character's id as a map key that sorts by writer first, so that one writer's consecutive ids are adjacent.
fn key(id: LetterId) -> (NodeId, u64) {
    (id.actor, id.count)
}

impl Sequence {
    /// How many characters are visible, that is, not deleted.
    pub(super) fn visible(&self) -> u64 {
        self.visible
    }

    /// All runs (adjacent characters with consecutive ids) in the order of the text, deleted ones included.
    pub(super) fn runs(&self) -> impl Iterator<Item = &LetterRun> {
        self.blocks.iter().flat_map(|block| block.runs.iter())
    }

    /// The run (adjacent characters with consecutive ids) that contains the character at this position.
    pub(super) fn run(&self, cursor: Cursor) -> &LetterRun {
        &self.blocks[cursor.block].runs[cursor.run]
    }

    /// The id of the character at this position.
    pub(super) fn id(&self, cursor: Cursor) -> LetterId {
        self.run(cursor).first.plus(u64::from(cursor.offset))
    }

    /// The position of a character by its id.
    pub(super) fn find(&self, id: LetterId) -> Option<Cursor> {
        let (_, home) = self.block_of.floor(&key(id))?;
        let block = self.blocks.iter().position(|block| block.id == *home)?;
        let runs = self.blocks[block].runs.iter().enumerate();
        runs.filter_map(|(run, it)| Some(Cursor { block, run, offset: it.offset_of(id)? })).next()
    }

    /// How many consecutive ids of one writer are missing here, starting at `id`, which must itself be missing.
    /// `u64::MAX` if no later one is here.
    pub(super) fn unknown_from(&self, id: LetterId) -> u64 {
        let next = self.block_of.above(&key(id)).filter(|((actor, _), _)| *actor == id.actor);
        next.map_or(u64::MAX, |((_, count), _)| count - id.count)
    }

    /// The position of the visible character at an index.
    pub(super) fn visible_at(&self, at: u64) -> Option<Cursor> {
        if at >= self.visible {
            return None;
        }
        let mut left = at;
        let mut block = 0;
        while left >= u64::from(self.blocks[block].visible) {
            left -= u64::from(self.blocks[block].visible);
            block += 1;
        }
        let mut run = 0;
        let runs = &self.blocks[block].runs;
        while left >= u64::from(runs[run].visible()) {
            left -= u64::from(runs[run].visible());
            run += 1;
        }
        Some(Cursor { block, run, offset: left as u32 })
    }

    /// How many characters are visible before a position.
    pub(super) fn visible_before(&self, cursor: Cursor) -> u64 {
        let blocks: u64 = self.blocks[..cursor.block].iter().map(|block| u64::from(block.visible)).sum();
        let runs: u32 = self.blocks[cursor.block].runs[..cursor.run].iter().map(LetterRun::visible).sum();
        blocks + u64::from(runs + cursor.offset.min(self.run(cursor).visible()))
    }

    /// How many characters are visible up to a position, its own character included.
    pub(super) fn visible_through(&self, cursor: Cursor) -> u64 {
        self.visible_before(cursor) + u64::from(self.run(cursor).letters.is_some())
    }

    /// The first character of the next run.
    fn run_after(&self, cursor: Cursor) -> Option<Cursor> {
        if cursor.run + 1 < self.blocks[cursor.block].runs.len() {
            return Some(Cursor { run: cursor.run + 1, offset: 0, ..cursor });
        }
        (cursor.block + 1 < self.blocks.len()).then_some(Cursor { block: cursor.block + 1, run: 0, offset: 0 })
    }

    /// The position of the next character, visible or not; that of the first one if `cursor` is `None`.
    pub(super) fn letter_after(&self, cursor: Option<Cursor>) -> Option<Cursor> {
        match cursor {
            None => (!self.blocks.is_empty()).then_some(Cursor { block: 0, run: 0, offset: 0 }),
            Some(cursor) if cursor.offset + 1 < self.run(cursor).length => {
                Some(Cursor { offset: cursor.offset + 1, ..cursor })
            }
            Some(cursor) => self.run_after(cursor),
        }
    }

    /// The last character of the run at a position.
    pub(super) fn end_of_run(&self, cursor: Cursor) -> Cursor {
        Cursor { offset: self.run(cursor).length - 1, ..cursor }
    }

    /// Inserts a run after a character, or at the start.
    pub(super) fn insert_after(&mut self, cursor: Option<Cursor>, new: LetterRun) {
        if self.blocks.is_empty() {
            self.blocks.push(Block { id: self.next_block_id, visible: 0, runs: Arc::default() });
            self.next_block_id += 1;
            return self.edit(0, 0, |_, runs| push(runs, new));
        }
        match cursor {
            None => self.edit(0, 0, |first, runs| {
                push(runs, new);
                first.into_iter().for_each(|first| push(runs, first));
            }),
            Some(Cursor { block, run, offset }) => self.edit(block, run, |old, runs| {
                let mut old = old.expect("there is a letter at the place");
                let rest = old.split_off(offset + 1);
                [old, new, rest].into_iter().for_each(|run| push(runs, run));
            }),
        }
    }

    /// Appends a run at the end.
    pub(super) fn append(&mut self, run: LetterRun) {
        let last = self.blocks.len().checked_sub(1);
        let cursor = last.map(|block| {
            let run = self.blocks[block].runs.len() - 1;
            self.end_of_run(Cursor { block, run, offset: 0 })
        });
        self.insert_after(cursor, run);
    }

    /// Deletes `length` characters of one run, from a position on.
    pub(super) fn delete(&mut self, cursor: Cursor, length: u32) {
        self.edit(cursor.block, cursor.run, |old, runs| {
            let mut old = old.expect("there is a letter at the place");
            let mut deleted = old.split_off(cursor.offset);
            let rest = deleted.split_off(length);
            [old, LetterRun::new_deleted(deleted.first, length), rest].into_iter().for_each(|run| push(runs, run));
        });
    }

    /// Replaces one run with those that `change` pushes, and joins them with their neighbours in the block where they
    /// continue each other.
    fn edit(&mut self, block: usize, run: usize, change: impl FnOnce(Option<LetterRun>, &mut Vec<LetterRun>)) {
        let Block { id, visible, runs } = &mut self.blocks[block];
        let runs = Arc::make_mut(runs);
        let from = run.saturating_sub(1);
        let to = (run + 2).min(runs.len());
        let had_before = run > from;
        let mut old = runs.drain(from..to);
        let (mut before, mut after, mut new) = (Vec::with_capacity(3), Vec::with_capacity(5), Vec::with_capacity(5));
        let mut shown = 0_u32;
        let mut take = |old: Option<LetterRun>| {
            old.inspect(|run| {
                before.push(key(run.first));
                shown += run.visible();
            })
        };
        if had_before && let Some(previous) = take(old.next()) {
            push(&mut new, previous);
        }
        let middle = take(old.next());
        let next = take(old.next());
        drop(old);
        change(middle, &mut new);
        next.into_iter().for_each(|next| push(&mut new, next));
        let shows: u32 = new.iter().map(LetterRun::visible).sum();
        *visible = *visible + shows - shown;
        self.visible = self.visible + u64::from(shows) - u64::from(shown);
        new.iter().for_each(|run| after.push(key(run.first)));
        runs.splice(from..from, new);
        let (id, is_full) = (*id, runs.len() > MAX_BLOCK_RUNS);
        for name in before.iter().filter(|name| !after.contains(name)) {
            self.block_of.remove(name);
        }
        for name in after.into_iter().filter(|name| !before.contains(name)) {
            self.block_of.insert(name, id);
        }
        if is_full {
            self.split_block(block);
        }
    }

    /// Splits a block that is too long into blocks of half the maximum length.
    fn split_block(&mut self, block: usize) {
        let all = std::mem::take(Arc::make_mut(&mut self.blocks[block].runs));
        let mut rest = all.into_iter();
        let mut pieces = std::iter::from_fn(|| {
            let runs: Vec<LetterRun> = rest.by_ref().take(MAX_BLOCK_RUNS / 2).collect();
            (!runs.is_empty()).then_some(runs)
        });
        let visible = |runs: &[LetterRun]| runs.iter().map(LetterRun::visible).sum();
        let first = pieces.next().expect("a block that is too long is not empty");
        self.blocks[block].visible = visible(&first);
        self.blocks[block].runs = Arc::new(first);
        let mut more = Vec::new();
        for runs in pieces {
            for run in &runs {
                self.block_of.insert(key(run.first), self.next_block_id);
            }
            more.push(Block { id: self.next_block_id, visible: visible(&runs), runs: Arc::new(runs) });
            self.next_block_id += 1;
        }
        self.blocks.splice(block + 1..block + 1, more);
    }
}
