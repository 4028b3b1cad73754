//! The length of messages' ways in pixels. It is measured on the stage of a 1440 x 900 desktop whatever the window is, so
//! that a run has the same pace everywhere. Knows no time.

use crate::chronicle::{Chronicle, Crossing};
use crate::layout::{Layout, StageSize};
use crate::places::Who;

/// The size of that stage, in CSS pixels.
pub const DESK: StageSize = StageSize { width: 736.0, height: 560.0 };

/// The latest layout, by which ways are measured. A new one is made only when the nodes or the partition have changed.
#[derive(Clone, Debug, Default)]
pub(super) struct Ways {
    arranged: Option<(Who, Layout)>,
}

impl Ways {
    /// The distance in pixels between the two endpoints of a message when it was sent.
    pub(super) fn length(&mut self, chronicle: &Chronicle, crossing: &Crossing) -> u64 {
        let who = Who::at(chronicle, crossing.message);
        if self.arranged.as_ref().is_none_or(|(arranged, _)| *arranged != who) {
            let layout = who.arranged(DESK, &[]);
            self.arranged = Some((who, layout));
        }
        let way = self.arranged.as_ref().and_then(|(_, layout)| layout.way_between(crossing.from, crossing.to));
        way.map_or(0, |pixels| pixels.max(0.0) as u64)
    }
}
