//! Texts for leader groups with clocks: timers, messages and decisions.

use netsplit_protocols::clocked::node::{
    Body, CLOCK_TIMER, Clocked, ClockedMessage, ClockedNote, GroupId, Item, TIMERS_OF_GROUP, Told, WAIT_TIMER,
};
use netsplit_protocols::raft::node::{Raft, RaftMessage, RaftNote};
use netsplit_sim::base::{TimerId, WaitId};

use crate::describe::{Describe, Names, Vocabulary, length, list};

impl Vocabulary for Clocked {
    fn timer(timer: TimerId) -> &'static str {
        match timer {
            WAIT_TIMER => "commit-wait timer",
            CLOCK_TIMER => "clock timer",
            TimerId(id) => Raft::timer(TimerId(id % TIMERS_OF_GROUP)),
        }
    }

    fn is_routine(timer: TimerId) -> bool {
        timer == CLOCK_TIMER || timer != WAIT_TIMER && Raft::is_routine(TimerId(timer.0 % TIMERS_OF_GROUP))
    }

    fn wait(wait: WaitId) -> String {
        Raft::wait(wait)
    }
}

/// " (group 2)"; nothing if it is the only one.
pub(super) fn in_group(group: GroupId) -> String {
    if group.is_only() { String::new() } else { format!(" (group {})", group.0) }
}

impl Describe for ClockedMessage {
    fn describe(&self, names: &Names<'_>) -> String {
        match &self.body {
            Body::Raft { group, message, .. } => {
                items(message).unwrap_or_else(|| message.describe(names)) + &in_group(*group)
            }
            Body::Read(read) => {
                format!("read of {} as of {}, for {}", read.key, Told(read.stamp), names.client(read.request.client))
            }
            Body::Uncertain(read) => format!("answer: in doubt, read {} again as of {}", read.key, Told(read.stamp)),
            Body::Answer { request, .. } => format!("answer to the read of {}", names.client(request.client)),
            Body::AskTime { .. } => "question: what time is it?".to_owned(),
            Body::Time { .. } => "answer: what its clock shows".to_owned(),
        }
    }
}

/// What a message of Raft carries, if it is one item: Raft itself knows only bytes.
fn items(message: &RaftMessage) -> Option<String> {
    let RaftMessage::Append(append) = message else { return None };
    let index = append.previous.index.next();
    match Item::of(append.entries.iter().next().filter(|_| append.entries.len() == 1)?)? {
        Item::Write { stamp, operation, .. } => Some(format!("entry {index}: {operation}, stamped {}", Told(stamp))),
        Item::Lease { until } => Some(format!("entry {index}: a lease until {}", Told(until))),
    }
}

impl Describe for ClockedNote {
    fn describe(&self, names: &Names<'_>) -> String {
        let who = |request: &netsplit_sim::base::RequestId| names.client(request.client);
        match self {
            Self::Raft { group, note: RaftNote::Appended { index, request: None, .. } } => {
                format!("appends entry {index} of its own, to open its term or for its lease{}", in_group(*group))
            }
            Self::Raft { group, note } => note.describe(names) + &in_group(*group),
            Self::Stamped { request, key, stamp, .. } => {
                format!("stamps the write of {key} from {} with {}", who(request), Told(*stamp))
            }
            Self::Waits { request, left } => {
                format!("has enough copies, but {} waits {} more for the stamp to pass", who(request), length(*left))
            }
            Self::Confirmed { request, copying, took, .. } => {
                format!(
                    "confirms the write of {} after {}; the copies took {}",
                    who(request),
                    length(*took),
                    length(*copying)
                )
            }
            Self::Served { read, term, .. } => {
                let by = if term.is_some() { "as the leader" } else { "from its own copy" };
                format!("reads {} as of {} for {}, {by}", read.key, Told(read.stamp), who(&read.request))
            }
            Self::Restarts { request, from, to } => format!(
                "finds a write of {} in the uncertainty window after {}: the read of {} starts again",
                Told(*to),
                Told(*from),
                who(request)
            ),
            Self::Behind { request, stamp } => {
                format!("may lack writes up to {}, and leaves the read of {} to the leader", Told(*stamp), who(request))
            }
            Self::Leased { group, until } => format!("has a lease until {}{}", Told(*until), in_group(*group)),
            Self::NoLease { request } => format!("refuses {}: it has no lease for that stamp", who(request)),
            Self::TooFarAhead { request } => {
                format!("refuses the read of {}: its stamp is further ahead than the bound allows", who(request))
            }
            Self::Synchronised { before: Some(before), after } => {
                format!("hears the time master: its interval goes from {} to {}", length(*before), length(*after))
            }
            Self::Synchronised { before: None, after } => {
                format!("hears the time master: its interval is {}", length(*after))
            }
            Self::Stops { far } => format!("stops itself: its clock is too far from those of {}", list(far.iter())),
        }
    }
}
