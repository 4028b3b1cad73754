//! The checkpoints of one branch, from which seeks start. Owns how many are kept; knows nothing of their contents.

use std::sync::Arc;

use netsplit_sim::base::Moment;

use super::Run;

/// A position of a run on its branch: the moment, and how many of the branch's commands have been carried out.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct BranchPosition {
    pub(super) moment: Moment,
    pub(super) applied: usize,
}

/// The distance between checkpoints. It affects only the cost of a seek.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CheckpointSpacing {
    /// The initial distance, in events.
    pub events: u64,
    /// The maximum number of checkpoints. Beyond that, or sooner if they are large, every other one is dropped and the
    /// distance doubles.
    pub most: usize,
}

impl Default for CheckpointSpacing {
    /// A few thousand events can be replayed within a frame.
    fn default() -> Self {
        Self { events: 4_096, most: 512 }
    }
}

/// Which checkpoints a run has room for, besides that of its start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CheckpointLimit {
    /// This many, spread over the whole run.
    Spread(usize),
    /// Only the latest ones, at a distance of their own. This suits a run whose past can be shown without seeking.
    Latest { count: usize, events: u64 },
}

/// The checkpoints of one branch, oldest first. The first is the start of the run.
#[derive(Clone, Debug)]
pub(super) struct Checkpoints {
    spacing: CheckpointSpacing,
    list: Vec<(BranchPosition, Arc<dyn Run>)>,
}

impl Checkpoints {
    pub(super) fn new(spacing: CheckpointSpacing, start: &dyn Run) -> Self {
        let events = match start.checkpoint_limit() {
            CheckpointLimit::Spread(_) => spacing.events,
            CheckpointLimit::Latest { events, .. } => events,
        };
        let spacing = CheckpointSpacing { events: events.max(1), most: spacing.most.max(2) };
        Self { spacing, list: vec![(BranchPosition::default(), start.boxed_clone().into())] }
    }

    /// The number of events at which the next checkpoint is due.
    pub(super) fn due_at(&self) -> u64 {
        let last = self.list.last().map_or(0, |(position, _)| position.moment.events);
        last + self.spacing.events
    }

    /// Keeps a checkpoint if one is due.
    pub(super) fn save_if_due(&mut self, position: BranchPosition, run: &dyn Run) {
        if position.moment.events < self.due_at() {
            return;
        }
        let limit = run.checkpoint_limit();
        if let CheckpointLimit::Latest { count, .. } = limit {
            // Make room first, so that the memory can be reused.
            self.list.drain(1..(self.list.len() + 1).saturating_sub(count.max(1)).max(1));
        }
        self.list.push((position, run.boxed_clone().into()));
        if matches!(limit, CheckpointLimit::Spread(most) if self.list.len() > self.spacing.most.min(most)) {
            self.thin_out();
        }
    }

    /// Drops every other checkpoint and doubles the distance between future ones, to bound memory.
    fn thin_out(&mut self) {
        let mut at = 0;
        self.list.retain(|_| {
            at += 1;
            at % 2 == 1
        });
        self.spacing.events *= 2;
    }

    /// The latest checkpoint that is not after a position.
    pub(super) fn before(&self, position: BranchPosition) -> (BranchPosition, &dyn Run) {
        let after = self.list.partition_point(|(at, _)| *at <= position);
        let (at, run) = &self.list[after.max(1) - 1];
        (*at, &**run)
    }

    /// The latest checkpoint with fewer than `events` events; the start of the run if there is none.
    pub(super) fn before_event(&self, events: u64) -> (BranchPosition, &dyn Run) {
        let after = self.list.partition_point(|(at, _)| at.moment.events < events);
        let (at, run) = &self.list[after.max(1) - 1];
        (*at, &**run)
    }

    /// The checkpoints up to a position, to be shared with another branch.
    pub(super) fn up_to(&self, position: BranchPosition) -> Self {
        let list = self.list.iter().take_while(|(at, _)| *at <= position).cloned().collect();
        Self { spacing: self.spacing, list }
    }

    /// The world at the latest checkpoint.
    pub(super) fn latest(&self) -> &dyn Run {
        self.before_event(u64::MAX).1
    }

    pub(super) fn len(&self) -> usize {
        self.list.len()
    }
}
