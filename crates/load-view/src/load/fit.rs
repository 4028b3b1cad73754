//! Fits the stage and the timeline into an embedded view, which never scrolls.

use super::{Area, Moment};

/// The least height and the least width of a readable timeline, and its full height, in pixels.
const TIMELINE_LOW: f64 = 140.0;
const TIMELINE_NARROW: f64 = 360.0;
const TIMELINE_HIGH: f64 = 231.0;
/// The space between the stage and a timeline beside it.
const GAP: f64 = 14.0;

/// Where the stage and the timeline go.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Fit {
    pub stage: Area,
    /// How much the stage is scaled down, so that all of it is in its area.
    pub scale: f64,
    pub timeline: Area,
    /// Whether both have the whole view, so that only one can be shown at a time.
    pub is_either: bool,
}

impl Moment {
    /// Arranges a view of this size: the timeline below the stage or beside it, if the stage then keeps its full size.
    #[must_use]
    pub fn fit(&self, width: f64, height: f64) -> Fit {
        let both = |stage, timeline| Fit { stage, scale: 1.0, timeline, is_either: false };
        let (spare, left) = (height - self.stage_height(width), width - TIMELINE_NARROW - GAP);
        if spare >= TIMELINE_LOW {
            let top = height - spare.min(TIMELINE_HIGH);
            return both(Area::new(0.0, 0.0, width, top), Area::new(0.0, top, width, height - top));
        }
        if left >= TIMELINE_NARROW && self.stage_height(left) <= height {
            return both(Area::new(0.0, 0.0, left, height), Area::new(left + GAP, 0.0, TIMELINE_NARROW, height));
        }
        // A smaller stage has more pixels across, which may give it its low form.
        let mut scales = (10..=50).rev().map(|step| f64::from(step) / 50.0);
        let scale = scales.find(|scale| self.least_height(width / scale) * scale <= height).unwrap_or(0.2);
        let whole = Area::new(0.0, 0.0, width, height);
        Fit { stage: whole, scale, timeline: whole, is_either: true }
    }
}
