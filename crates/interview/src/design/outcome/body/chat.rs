//! A member's phone, with a reply above its question, a gap, or a message that is there twice. The run has no texts, so
//! those are samples. Senders, times and order are the run's.

use netsplit_load::application::{ChatMessage, Harm, MessageOrder, Workload};
use netsplit_sim::base::{SimTime, sort_by_key};
use netsplit_view::stage::mechanisms::Tone;

use super::Person;
use crate::design::outcome::Side;
use crate::design::outcome::causes::length;
use crate::design::words::counted;

/// Each message has its own, so that two runs don't give the same words to different senders.
const EARLIER: [&str; 7] = [
    "Morning, all.",
    "Tests are green.",
    "Back from lunch.",
    "Review is done.",
    "Build finished.",
    "I’m on call.",
    "Staging is up.",
];
pub(super) const QUESTION: &str = "Can I deploy now?";
const REPLY: &str = "Yes, go ahead.";
const LATER: &str = "Any objections?";

/// A message on a phone, or the gap where it should be.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bubble {
    /// Its number in the run.
    pub message: u32,
    pub sender: Person,
    /// The timestamp or sequence number that decides its place.
    pub stamp: String,
    /// `None` if the phone doesn't have it.
    pub text: Option<&'static str>,
    /// A remark beside it, such as when it arrived.
    pub note: String,
    /// `Plain` unless the card is about this message.
    pub tone: Tone,
    /// What lies between this one and the one above, such as "4 more missing". Empty if they are neighbours.
    pub skipped: String,
}

/// Part of a channel, as one member sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chat {
    /// Whose phone it is.
    pub heading: String,
    /// From top to bottom.
    pub bubbles: Vec<Bubble>,
    /// Whether an arrow joins the last two bubbles, one of which replies to the other. The reply has the tone.
    pub has_reply: bool,
}

/// A timestamp as a time of day, for a run that begins at noon, with one or three decimals.
fn clock(microseconds: i64, is_precise: bool) -> String {
    let milliseconds = 12 * 3_600_000 + microseconds.div_euclid(1_000);
    let (seconds, fraction) = (milliseconds / 1_000, milliseconds % 1_000);
    let fraction = if is_precise { format!("{fraction:03}") } else { (fraction / 100).to_string() };
    format!("{}:{:02}:{:02}.{fraction}", seconds / 3_600, seconds / 60 % 60, seconds % 60)
}

impl Side {
    fn message(&self, id: u32) -> &ChatMessage {
        &self.run.report.cases.messages[id as usize]
    }

    /// The stored messages of a message's channel, each once, in the order in which phones show them.
    fn channel_of(&self, id: u32) -> Vec<u32> {
        let log = &self.run.report.cases.channels[self.message(id).channel as usize];
        let mut shown: Vec<u32> =
            (0..log.len()).filter(|at| !log[..*at].contains(&log[*at])).map(|at| log[at]).collect();
        if self.run.settings().message_order != MessageOrder::Sequence {
            sort_by_key(&mut shown, |id| self.message(*id).timestamp);
        }
        shown
    }

    /// Whether a message was acknowledged before another was sent.
    fn precedes(&self, earlier: u32, later: u32) -> bool {
        self.message(earlier).acknowledged_at.is_some_and(|at| at < self.message(later).sent_at)
    }

    /// Whether the sender of `reply` had got `question` from someone else before sending it.
    fn can_reply(&self, reply: u32, question: u32) -> bool {
        let (reply, question) = (self.message(reply), self.message(question));
        question.sender != reply.sender
            && question.received_at[reply.sender as usize].is_some_and(|at| at < reply.sent_at)
    }

    /// The nearest message that is shown below this one although it was acknowledged before this one was sent.
    pub(in crate::design::outcome) fn question_below(&self, id: u32) -> Option<u32> {
        let below = self.channel_of(id).into_iter().skip_while(|it| *it != id);
        below.filter(|it| self.precedes(*it, id)).min_by_key(|it| !self.can_reply(id, *it))
    }

    /// Whether a message is shown above one that it can be a reply to. Never outside a chat.
    pub(in crate::design::outcome) fn is_misplaced_reply(&self, id: u32) -> bool {
        self.run.settings().workload == Workload::Chat
            && self.question_below(id).is_some_and(|it| self.can_reply(id, it))
    }

    /// The message right above this one, if this one can be a reply to it.
    pub(in crate::design::outcome) fn question_of(&self, id: u32) -> Option<u32> {
        self.channel_of(id).windows(2).find(|pair| pair[1] == id && self.can_reply(id, pair[0])).map(|pair| pair[0])
    }

    /// When a message has to have reached every member. `None` if it was never acknowledged.
    fn deadline(&self, id: u32) -> Option<SimTime> {
        self.message(id).acknowledged_at.map(|at| at + self.run.settings().freshness)
    }

    /// The member who got an acknowledged message last, or never, if that was too late.
    pub(in crate::design::outcome) fn late_member(&self, id: u32) -> Option<u32> {
        let arrivals = self.message(id).received_at.iter().map(|at| at.unwrap_or(self.run.report.end()));
        let (last, member) = arrivals.zip(0..).max()?;
        (self.deadline(id)? < last).then_some(member)
    }

    /// How often phones show a message.
    pub(in crate::design::outcome) fn copies_shown(&self, id: u32) -> usize {
        let log = &self.run.report.cases.channels[self.message(id).channel as usize];
        let stored = log.iter().filter(|it| **it == id).count();
        if self.run.settings().request_ids { stored.min(1) } else { stored }
    }

    /// The member whose phone shows the case of this request best. It is 0 outside a chat.
    pub(in crate::design::outcome) fn viewer(&self, request: usize) -> u32 {
        if self.run.settings().workload != Workload::Chat {
            return 0;
        }
        let id = self.requests()[request].user;
        let (it, question) = (self.message(id), self.question_below(id).or_else(|| self.question_of(id)));
        let rank = |member: &u32| {
            let has_asked = question.is_some_and(|question| self.message(question).sender == *member);
            (*member != it.sender, self.harm == Harm::Undelivered || !has_asked, it.received_at[*member as usize])
        };
        let late = self.late_member(id).filter(|_| self.harm == Harm::Undelivered);
        late.or((0..self.run.settings().members).max_by_key(rank)).unwrap_or(0)
    }

    /// The phone that shows the case of the message `id`.
    pub(super) fn chat(&self, id: u32) -> Chat {
        let question = self.case.roles.get(1).map(|it| self.requests()[it.request].user);
        let (member, order) = (self.case.member, self.channel_of(id));
        let arrival = self.message(id).received_at[member as usize];
        // A message that arrives late is drawn at its deadline.
        let is_late = self.harm == Harm::Undelivered && !self.is_harmless();
        let now = self.deadline(id).filter(|_| is_late && arrival.is_some()).unwrap_or(self.run.report.end());
        let has = |id: &u32| self.message(*id).received_at[member as usize].is_some_and(|at| at <= now);
        let place = |id: u32| order.iter().position(|it| *it == id).unwrap_or(order.len());
        let mut featured: Vec<u32> = question.into_iter().chain([id]).collect();
        let mut members: Vec<u32> = featured.iter().map(|it| self.message(*it).sender).collect();
        sort_by_key(&mut featured, |it| place(*it));
        let above = order[..place(featured[0])].iter().copied().rfind(has);
        let copies = if self.harm == Harm::Duplicated { self.copies_shown(id).clamp(1, 2) } else { 1 };
        let below = order.iter().copied().skip(place(id) + 1).find(has).filter(|_| self.harm == Harm::Undelivered);
        let ids: Vec<u32> = above.into_iter().chain(featured).chain((1..copies).map(|_| id)).chain(below).collect();
        members.push(member);
        members.extend(ids.iter().map(|it| self.message(*it).sender));
        let person = |member: u32| {
            let distinct = (0..members.len()).filter(|at| !members[..*at].contains(&members[*at]));
            Person(distinct.take_while(|at| members[*at] != member).count())
        };
        let has_reply = question.is_some_and(|question| self.can_reply(id, question));
        let rough = |id: u32| clock(self.message(id).timestamp, false);
        let are_close = ids.windows(2).any(|pair| pair[0] != pair[1] && rough(pair[0]) == rough(pair[1]));
        let bubble = |(at, it): (usize, &u32)| {
            let is_copy = at > 0 && ids[at - 1] == *it;
            let text = match () {
                () if *it == id && has_reply => REPLY,
                () if *it == id && question.is_some() => LATER,
                () if *it == id || Some(*it) == question => QUESTION,
                () if Some(*it) == above => EARLIER[*it as usize % EARLIER.len()],
                () => LATER,
            };
            let is_featured = *it == id && (is_copy || copies == 1);
            Bubble {
                message: *it,
                sender: person(self.message(*it).sender),
                stamp: match self.run.settings().message_order {
                    // The run has only the stamp of the first copy.
                    _ if is_copy => String::new(),
                    MessageOrder::Sequence if !order.contains(it) => String::new(),
                    MessageOrder::Sequence => format!("no. {}", place(*it) + 1),
                    _ => clock(self.message(*it).timestamp, are_close),
                },
                text: has(it).then_some(text),
                note: if is_featured { self.note_on(id, arrival) } else { String::new() },
                tone: if is_featured { self.verdict.tone() } else { Tone::Plain },
                skipped: match ids[..at].last().map_or(0, |last| place(*it).saturating_sub(place(*last) + 1)) {
                    0 => String::new(),
                    count if self.harm == Harm::Undelivered => format!("{count} more missing"),
                    count => format!("{count} more"),
                },
            }
        };
        Chat {
            heading: format!("{}’s phone", person(member).name()),
            bubbles: ids.iter().enumerate().map(bubble).collect(),
            has_reply,
        }
    }

    /// The remark beside the featured message, which reached the phone at `arrival`.
    fn note_on(&self, id: u32, arrival: Option<SimTime>) -> String {
        let attempts = self.main_request().map_or(0, |(_, it)| u32::from(it.timeouts) + u32::from(it.refusals));
        match (self.harm, arrival) {
            (_, None) => "Never arrived".to_owned(),
            (Harm::Undelivered, Some(at)) => format!("Arrived after {}", length(at.since(self.message(id).sent_at))),
            (Harm::Duplicated, _) if self.copies_shown(id) > 1 => "The retry, shown again".to_owned(),
            (Harm::Duplicated, _) if attempts > 0 => {
                format!("Shown once, after {}", counted(attempts, "failed attempt"))
            }
            (Harm::Duplicated, _) => "Shown once".to_owned(),
            (Harm::Reordered, _) if self.question_below(id).is_some() && !self.is_misplaced_reply(id) => {
                "Sent after the one below".to_owned()
            }
            _ => String::new(),
        }
    }
}
