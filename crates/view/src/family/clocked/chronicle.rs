//! Translates messages and notes into the chronicle's terms, which all protocols share. The chronicle knows one log and one term for each
//! server. So it is told of them only if there is one group; of several, it gets the messages alone.

use netsplit_protocols::clocked::node::{
    Body, Clocked, ClockedConfig, ClockedMessage, ClockedNote, Item, TIMERS_OF_GROUP, WAIT_TIMER,
};
use netsplit_protocols::raft::node::{ELECTION_TIMER, Raft, RaftMessage};
use netsplit_sim::base::{TimerId, WaitId};

use crate::chronicle::said::{About, Chronicled, News, Said, WaitFor};
use crate::chronicle::{ClockBeat, Content, MessageKind};

impl Chronicled for Clocked {
    fn said(message: &ClockedMessage) -> Said {
        let (kind, about) = match &message.body {
            Body::Raft { group, message, .. } => {
                let said = unpacked(message);
                return if group.is_only() { said } else { Said { term: None, ..said } };
            }
            Body::Read(_) => (MessageKind::Ask, About::Other),
            Body::Uncertain(_) | Body::Answer { .. } => (MessageKind::Held, About::Other),
            Body::AskTime { .. } | Body::Time { .. } => (MessageKind::Gossip, About::Routine),
        };
        Said { kind, term: None, about }
    }

    fn news(note: &ClockedNote) -> News {
        match note {
            ClockedNote::Raft { group, note } if group.is_only() => Raft::news(note),
            ClockedNote::Waits { request, left } => News::Clock(ClockBeat::Waits { request: *request, left: *left }),
            ClockedNote::Restarts { request, .. } => News::Clock(ClockBeat::Restarts { request: *request }),
            ClockedNote::Stops { .. } => News::Clock(ClockBeat::Stops),
            _ => News::Other,
        }
    }

    fn is_election_timer(timer: TimerId) -> bool {
        timer.0 < WAIT_TIMER.0 && timer.0 % TIMERS_OF_GROUP == ELECTION_TIMER.0
    }

    fn has_majorities(_: &ClockedConfig) -> bool {
        true
    }

    fn wait(wait: WaitId) -> WaitFor {
        Raft::wait(wait)
    }
}

/// A message of Raft, with the items that its entries stand for.
fn unpacked(message: &RaftMessage) -> Said {
    let mut said = Raft::said(message);
    if let (RaftMessage::Append(append), About::Entries(cells)) = (message, &mut said.about) {
        for (cell, entry) in cells.iter_mut().zip(append.entries.iter()) {
            (cell.content, cell.request) = match Item::of(entry) {
                Some(Item::Write { request, operation, .. }) => (Content::Operation(operation), Some(request)),
                Some(Item::Lease { .. }) | None => (Content::Opening, None),
            };
        }
    }
    said
}
