//! The row of records, with a dot for each user who was given one.

use netsplit_load::application::{Frame, Workload};
use netsplit_view::mechanisms::Tone;

use super::Run;

/// With more records, the strip shows this many of them.
const TICKETS_MAX: u32 = 30;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ticket {
    /// From 1.
    pub number: u32,
    pub claims: u32,
    /// `Wait` while it is held, and `Plain` while it is free.
    pub tone: Tone,
    pub is_marked: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Strip {
    /// Empty unless users claim records.
    pub tickets: Vec<Ticket>,
    /// How many records aren't shown.
    pub more: u32,
}

impl Run {
    pub(super) fn strip(&self, index: usize, marked: Option<u32>) -> Strip {
        if self.settings().workload != Workload::Claim {
            return Strip::default();
        }
        let (frame, records): (&Frame, u32) = (&self.report.frames[index], self.app().records());
        let is_over = index + 1 == self.report.frames.len();
        let ticket = |record: u32| {
            let is_duplicate = frame.untold_duplicates.contains(&record);
            let claims = frame.claims[record as usize] + u32::from(is_duplicate);
            let is_lost = is_over && self.report.lost_records.contains(&record);
            let tone = match claims {
                _ if claims > 1 || is_duplicate || is_lost || frame.stuck.contains(&record) => Tone::Bad,
                1 => Tone::Ok,
                _ if frame.held.contains(&record) => Tone::Wait,
                _ => Tone::Plain,
            };
            Ticket { number: record + 1, claims, tone, is_marked: marked == Some(record) }
        };
        let first = marked.map_or(0, |record| (record + 1).saturating_sub(TICKETS_MAX));
        let shown = records.min(TICKETS_MAX);
        Strip { tickets: (first..first + shown).map(ticket).collect(), more: records - shown }
    }
}
