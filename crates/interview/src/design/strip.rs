//! The row of records, with a dot for each user who was given one.

use netsplit_load::application::{ClaimMethod, Frame, RecordEvent, RecordEventKind, Workload};
use netsplit_view::stage::mechanisms::Tone;

use super::Run;
use super::words::plural;

/// A record shows this many claims as dots, and more as a number.
pub const DOTS_MAX: u32 = 4;

/// The most records that the row of records shows. The rest are only counted.
pub(super) const TICKETS_MAX: u32 = 30;

/// The state of one record, such as a seat, as the page shows it in the row of records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ticket {
    /// The record's number as displayed, from 1.
    pub number: u32,
    /// How many times it has been given out, including a duplicate that its user wasn't told of.
    pub claims: u32,
    /// `Bad` if it is oversold, duplicated, lost or stuck; otherwise `Ok` once it is given out, `Wait` while it is
    /// reserved, and `Plain` while it is free.
    pub tone: Tone,
    /// Whether it is highlighted as the record that the outcome card features.
    pub is_marked: bool,
}

/// The row of records, such as seats, under a run's diagram or outcome, which shows how often each was given out.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Strip {
    /// The records that are shown, in order. Empty unless the workload is one in which users claim records.
    pub tickets: Vec<Ticket>,
    /// How many records aren't shown.
    pub more: u32,
}

impl Run {
    /// The key to the row of records at the frame `index`. It explains only the marks that are there.
    pub(super) fn strip_key(&self, index: usize) -> String {
        let (tickets, words, frame) = (self.strip(index, None).tickets, self.words(), &self.report.frames[index]);
        let has = |is_meant: &dyn Fn(&Ticket) -> bool| tickets.iter().any(is_meant);
        let is_stuck = |it: &Ticket, has_owner: bool| {
            frame.stuck.contains(&(it.number - 1)) && self.report.owners[it.number as usize - 1].is_some() == has_owner
        };
        let is_held = self.settings().claim == ClaimMethod::Hold;
        let marks = [
            (has(&|it| (1..=DOTS_MAX).contains(&it.claims)), format!("one dot per {}", words.claim)),
            (has(&|it| it.claims > DOTS_MAX), format!("× counts its {}", plural(&words.claim, 2))),
            (
                has(&|it| is_stuck(it, true) || !is_held && is_stuck(it, false)),
                "red without a dot: written, never acknowledged".to_owned(),
            ),
            (is_held && has(&|it| is_stuck(it, false)), "red without a dot: its hold never ends".to_owned()),
        ];
        let parts: Vec<String> = marks.into_iter().filter(|it| it.0).map(|it| it.1).collect();
        if parts.is_empty() { format!("none {} yet", words.claimed) } else { parts.join(" · ") }
    }

    /// The records that went to a user who already had one, where one of the two was never acknowledged. After a lost
    /// reply, the duplicate is the record that the retry claimed, since the user wanted the first.
    fn duplicates(&self, frame: &Frame) -> Vec<u32> {
        let (events, mut duplicates) = (&self.report.events, frame.untold_duplicates.clone());
        for lost in events.iter().filter(|it| it.kind == RecordEventKind::ReplyLost) {
            let is_retry = |it: &&RecordEvent| it.is_claim() && it.user == lost.user && it.at > lost.at;
            if let Some(at) = duplicates.iter().position(|it| *it == lost.record)
                && let Some(retry) = events.iter().find(is_retry)
                && frame.claims[retry.record as usize] > 0
                && !duplicates.contains(&retry.record)
            {
                duplicates[at] = retry.record;
            }
        }
        duplicates
    }

    /// The row of records, such as seats, with their states at the frame `index`. The record with index `marked` is
    /// highlighted, and the row is shifted to include it.
    pub(super) fn strip(&self, index: usize, marked: Option<u32>) -> Strip {
        if self.settings().workload != Workload::Claim {
            return Strip::default();
        }
        let (frame, records): (&Frame, u32) = (&self.report.frames[index], self.app().records());
        let (is_over, duplicates) = (index + 1 == self.report.frames.len(), self.duplicates(frame));
        let ticket = |record: u32| {
            let is_duplicate = duplicates.contains(&record);
            let claims = frame.claims[record as usize] + u32::from(frame.untold_duplicates.contains(&record));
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
