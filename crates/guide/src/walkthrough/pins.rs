//! Where the editor's pins stand, and how the keyboard moves one.

use std::ops::Range;

use netsplit_session::lesson::Stop;
use netsplit_sim::base::{SimDuration, SimTime};

use super::ReplayedRun;

/// How far an arrow key moves a stop at most.
const NUDGE: SimDuration = SimDuration::from_millis(100);

/// Moves ascending positions apart until they are `pitch` from each other, and within `room`. If they can't all be, they
/// are spread evenly.
#[must_use]
pub fn spread_pins(wanted: &[f64], pitch: f64, room: Range<f64>) -> Vec<f64> {
    let pitch = pitch.min((room.end - room.start) / wanted.len().saturating_sub(1).max(1) as f64);
    let (mut places, mut least, mut most) = (wanted.to_vec(), room.start, room.end);
    for place in &mut places {
        *place = place.max(least);
        least = *place + pitch;
    }
    for place in places.iter_mut().rev() {
        *place = place.min(most);
        most = *place - pitch;
    }
    places
}

impl ReplayedRun {
    /// The stop after a press of an arrow key: the next action or notable event, or a little way towards it unless it
    /// `jumps`.
    #[must_use]
    pub fn nudged(&self, stop: Stop, is_forward: bool, jumps: bool) -> Stop {
        let mut notable = self.notable_stops();
        if is_forward {
            let next = notable.find(|it| *it > stop).unwrap_or(Stop::after(self.end()));
            if jumps { next } else { next.min(Stop::after(stop.time + NUDGE)) }
        } else {
            let previous = notable.rfind(|it| *it < stop).unwrap_or(stop.min(Stop::after(SimTime::ZERO)));
            if jumps {
                previous
            } else {
                previous.max(Stop::after(SimTime(stop.time.0.saturating_sub(NUDGE.0))).min(stop))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pins_keep_their_places_unless_they_would_overlap_or_leave_the_room() {
        assert_eq!(spread_pins(&[10.0, 12.0, 60.0, 99.0, 100.0], 10.0, 0.0..100.0), [10.0, 20.0, 60.0, 90.0, 100.0]);
        assert_eq!(spread_pins(&[5.0; 5], 10.0, 0.0..20.0), [0.0, 5.0, 10.0, 15.0, 20.0]);
    }
}
