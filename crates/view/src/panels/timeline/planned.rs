//! The requests and the heal that a script has yet to carry out. They follow the playhead in their order, at equal distances.

use netsplit_sim::sim::Command;

use super::bars::Lanes;
use super::{Note, Timeline, TimelineInput, TimelineShape};
use crate::stage::client_cards::wording::planned_words;

/// The share of the timeline that the run so far may fill, while there is something to come.
pub(super) const PAST_SHARE: f64 = 0.3;

/// The distance from a request's mark to its label, in pixels.
const LABEL_OFFSET: f64 = 8.0;

/// The radius of the playhead's knob, in pixels.
const KNOB: f64 = 8.0;

/// The room for the strands to rejoin after the last thing that is planned, in pixels.
const REJOIN: f64 = 36.0;

/// The distance between the things that are planned, if the run so far ends at `now`.
fn spacing(input: &TimelineInput<'_>, now: f64, width: f64) -> f64 {
    (width - now) / (input.planned.len() as f64 + 0.25)
}

/// The x coordinate of the planned heal, if there is one.
pub(super) fn heal_x(input: &TimelineInput<'_>, now: f64, width: f64) -> Option<f64> {
    let at = input.planned.iter().position(|(_, command)| *command == Command::HealAll)?;
    let among_others = now + 12.0 + spacing(input, now, width) * (at as f64 + 0.5);
    Some(if at + 1 == input.planned.len() { (width - REJOIN).max(now) } else { among_others })
}

impl Timeline {
    /// Adds what is planned, to the right of `now`.
    pub(super) fn add_planned(
        &mut self,
        input: &TimelineInput<'_>,
        lanes: &Lanes,
        now: f64,
        measure: &dyn Fn(&str) -> f64,
    ) {
        let step = spacing(input, now, self.size.width);
        let note =
            |left: f64, y: f64, text: String| Note { left, width: measure(&text), y, text, dot: None, heal: None };
        // The playhead rests where it is, so it would stay on a note.
        for note in self.notes.iter_mut().filter(|it| !input.planned.is_empty() && it.dot.is_none()) {
            if (note.left - KNOB..note.left + note.width + KNOB).contains(&now) {
                note.left = now + KNOB + LABEL_OFFSET;
            }
        }
        for (at, (_, command)) in input.planned.iter().enumerate() {
            let x = now + 12.0 + step * at as f64;
            match command {
                Command::Invoke { client, operation, .. } => {
                    let y = lanes.y_of(*client);
                    let label = note(x + LABEL_OFFSET, y, planned_words(&operation.update));
                    self.planned.push((x, y));
                    self.notes.extend((label.width + 2.0 * LABEL_OFFSET <= step).then_some(label));
                }
                Command::HealAll => {
                    let Some((_, end)) = self.partitions.last_mut().filter(|(_, end)| *end >= self.size.width) else {
                        continue;
                    };
                    *end = heal_x(input, now, self.size.width).unwrap_or(*end);
                    let label = note(*end - measure("Heals") - LABEL_OFFSET, self.size.strands_y(), "Heals".to_owned());
                    self.notes.extend((self.size.shape == TimelineShape::Full).then_some(label));
                }
                _ => {}
            }
        }
    }
}
