//! Hit testing on the lanes: finds the message line or response label under the pointer.

use netsplit_sim::base::{OpId, RecordId};

use super::Lanes;

/// The message line or response label under the pointer in the space-time diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LaneHit {
    Message(RecordId),
    Operation(OpId),
}

/// How close to a line the pointer must be to hit it, in pixels.
const HIT_DISTANCE: f64 = 6.0;
/// Half the height of a response label's clickable area, in pixels.
const LABEL_HALF_HEIGHT: f64 = 11.0;

impl Lanes {
    /// The response label or, failing that, the nearest message line at a position in the space-time diagram.
    #[must_use]
    pub fn hit_test(&self, x: f64, y: f64) -> Option<LaneHit> {
        let is_on = |answer: &&crate::panels::timeline::ResponseMarker| {
            (answer.left..=answer.left + answer.width).contains(&x)
                && (self.lanes[answer.row].y - y).abs() <= LABEL_HALF_HEIGHT
        };
        // Labels go first: they are wide, so a line that ends at one can be hit beside it.
        if let Some(answer) = self.responses.iter().find(is_on) {
            return Some(LaneHit::Operation(answer.op));
        }
        let distance = self.messages.iter().map(|line| {
            let (along, down) = (line.to.0 - line.from.0, line.to.1 - line.from.1);
            let whole = (along * along + down * down).max(1.0);
            let share = (((x - line.from.0) * along + (y - line.from.1) * down) / whole).clamp(0.0, 1.0);
            (libm::hypot(x - line.from.0 - along * share, y - line.from.1 - down * share), line)
        });
        let nearest = distance.min_by(|one, other| one.0.total_cmp(&other.0));
        nearest.filter(|(distance, _)| *distance <= HIT_DISTANCE).map(|(_, line)| LaneHit::Message(line.message))
    }
}
