//! What a pointer hits on the lanes: a message's line or an answer.

use netsplit_sim::base::{OpId, RecordId};

use super::Lanes;

/// What the pointer hits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Touched {
    Message(RecordId),
    Operation(OpId),
}

/// The hit distance of a line, and half the height of a label, in pixels.
const REACH: f64 = 6.0;
const HALF: f64 = 11.0;

impl Lanes {
    /// The item at a position.
    #[must_use]
    pub fn touched(&self, x: f64, y: f64) -> Option<Touched> {
        let is_on = |answer: &&crate::time_cable::Answer| {
            (answer.left..=answer.left + answer.width).contains(&x) && (self.lanes[answer.row].y - y).abs() <= HALF
        };
        // Labels go first: they are wide, so a line that ends at one can be hit beside it.
        if let Some(answer) = self.answers.iter().find(is_on) {
            return Some(Touched::Operation(answer.op));
        }
        let far = self.lines.iter().map(|line| {
            let (along, down) = (line.to.0 - line.from.0, line.to.1 - line.from.1);
            let whole = (along * along + down * down).max(1.0);
            let share = (((x - line.from.0) * along + (y - line.from.1) * down) / whole).clamp(0.0, 1.0);
            (libm::hypot(x - line.from.0 - along * share, y - line.from.1 - down * share), line)
        });
        let nearest = far.min_by(|one, other| one.0.total_cmp(&other.0));
        nearest.filter(|(far, _)| *far <= REACH).map(|(_, line)| Touched::Message(line.message))
    }
}
