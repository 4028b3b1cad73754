//! A group chat. Each channel is a log of messages in the store, and each of its members has a phone that is connected
//! to one of two gateways.
//!
//! A message has its user's number. Gateways have no queue or capacity, and a push takes no time. With `request_ids`,
//! phones show an id only once, however often the log has it.

use netsplit_sim::base::{Purpose as DrawPurpose, SimDuration, sort_by_key};

use super::lists::ListReader;
use super::store::Purpose;
use super::{Ending, Event};
use crate::application::{ChatMessage, Delivery, Frame, Harm, MessageOrder, Workload};
use crate::draws::Draws;
use crate::simulation::Simulation;
use crate::simulation::operations::Answer;

/// How often a phone reads its channel with `Delivery::Poll`.
const POLL_INTERVAL: SimDuration = SimDuration::from_secs(2);
/// The number of the random stream for the phones' waits before they reconnect. Retries have stream 0.
const RECONNECT_STREAM: u32 = 1;

/// The phone of one member of a channel.
#[derive(Clone, Copy, Debug)]
pub(in crate::simulation) struct Phone {
    channel: u32,
    pub(super) member: u32,
}

impl Phone {
    /// Whether it starts out connected to the second gateway, which faults affect.
    fn is_on_second_gateway(self) -> bool {
        self.member % 2 == 1
    }
}

/// The messages of a chat, and the state of its phones.
#[derive(Clone, Debug, Default)]
pub(super) struct Chat {
    pub(super) messages: Vec<ChatMessage>,
    /// For each channel, a bit for each member who has no connection.
    offline: Vec<u64>,
    /// How far the faulty clocks are behind.
    pub(super) skew: SimDuration,
}

impl Simulation {
    /// Every phone, channel by channel.
    fn phones(&self) -> impl Iterator<Item = Phone> + use<> {
        let (channels, members) = (self.app.settings.records, self.app.settings.members);
        (0..channels * members).map(move |at| Phone { channel: at / members, member: at % members })
    }

    fn is_online(&self, phone: Phone) -> bool {
        self.app.chat.offline[phone.channel as usize] & 1 << phone.member == 0
    }

    /// Connects all phones and, if they poll, spreads their first reads over one interval. Does nothing outside a chat.
    pub(super) fn open_channels(&mut self) {
        let settings = self.app.settings;
        if settings.workload != Workload::Chat {
            return;
        }
        self.app.chat.offline = vec![0; settings.records as usize];
        for phone in self.phones().filter(|_| settings.delivery == Delivery::Poll) {
            let turn = u64::from(phone.member * settings.records + phone.channel);
            let phase = POLL_INTERVAL.0 * turn / u64::from(settings.records * settings.members);
            self.after(SimDuration(phase), Event::Poll(phone));
        }
    }

    /// Sends a user's message to the next channel in turn, from that channel's next member who is connected.
    pub(super) fn send_message(&mut self, visit: u32) {
        let (id, settings) = (self.app.visit(visit).user, self.app.settings);
        let next = Phone { channel: id % settings.records, member: id / settings.records % settings.members };
        // Only odd members go offline.
        let sender = if self.is_online(next) { next } else { Phone { member: next.member - 1, ..next } };
        let is_skewed = match settings.message_order {
            MessageOrder::Phone => sender.member % 3 == 2,
            MessageOrder::Gateway => sender.is_on_second_gateway(),
            MessageOrder::Sequence => false,
        };
        debug_assert_eq!(self.app.chat.messages.len(), id as usize, "users arrive in the order of their numbers");
        self.app.chat.messages.push(ChatMessage {
            channel: sender.channel,
            sender: sender.member,
            sent_at: self.now,
            timestamp: self.now.0 as i64 - if is_skewed { self.app.chat.skew.0 as i64 } else { 0 },
            acknowledged_at: None,
            received_at: vec![None; settings.members as usize],
        });
        self.receive(id, sender.member);
        self.append(Purpose::Send { visit }, sender.channel, id);
    }

    /// Answers a sender once the store has acknowledged their message, and pushes it to the members who are connected.
    /// `None` means that the write failed.
    pub(super) fn on_sent(&mut self, visit: u32, answer: Option<Answer>) {
        let Some(answer) = answer else { return self.end_visit(visit, Ending::Error) };
        let (id, settings) = (self.app.visit(visit).user, self.app.settings);
        let message = &mut self.app.chat.messages[id as usize];
        message.acknowledged_at = Some(self.now);
        let channel = message.channel;
        for member in (0..settings.members).filter(|_| settings.delivery != Delivery::Poll) {
            if self.is_online(Phone { channel, member }) {
                self.receive(id, member);
            }
        }
        self.invalidate(channel);
        self.kill_leader_if_doomed(self.list_location(channel).shard, answer.node);
        self.end_visit(visit, Ending::Served);
    }

    /// Notes that a member of its channel has a message.
    pub(super) fn receive(&mut self, message: u32, member: u32) {
        self.app.chat.messages[message as usize].received_at[member as usize].get_or_insert(self.now);
    }

    /// Reads a phone's channel if it is connected, and schedules its next read.
    pub(super) fn poll(&mut self, phone: Phone) {
        self.after(POLL_INTERVAL, Event::Poll(phone));
        if self.is_online(phone) {
            self.read_list(phone.channel, ListReader::Poll(phone));
        }
    }

    /// Disconnects the second gateway's phones, which begin their wait to reconnect once `unnoticed` has passed.
    pub(super) fn kill_gateway(&mut self, unnoticed: SimDuration) {
        let settings = self.app.settings;
        let mut draws = Draws::new(self.scenario.seed, DrawPurpose::Backoff, RECONNECT_STREAM);
        for phone in self.phones().filter(|it| it.is_on_second_gateway()) {
            self.app.chat.offline[phone.channel as usize] |= 1 << phone.member;
            let jitter = SimDuration(draws.between(0, settings.reconnect_jitter.0 as u32).into());
            self.after(unnoticed + settings.reconnect_after + jitter, Event::Reconnect(phone));
        }
    }

    /// Connects a phone again. It gets pushes before it starts to catch up, so that no message falls between the two.
    pub(super) fn reconnect(&mut self, phone: Phone) {
        self.app.chat.offline[phone.channel as usize] &= !(1 << phone.member);
        if self.app.settings.delivery == Delivery::CatchUp {
            self.read_list(phone.channel, ListReader::CatchUp(phone));
        }
    }

    /// Fills in a snapshot's messages that are late, shown twice or shown out of order.
    pub(super) fn observe_chat(&self, frame: &mut Frame) {
        let (chat, settings) = (&self.app.chat, &self.app.settings);
        let is_late = |it: &&ChatMessage| {
            let due = it.acknowledged_at.map(|at| at + settings.freshness);
            due.is_some_and(|due| it.received_at.iter().any(|at| due < at.unwrap_or(self.now)))
        };
        frame.harms[Harm::Undelivered] = chat.messages.iter().filter(is_late).count() as u32;
        frame.offline = chat.offline.iter().map(|members| members.count_ones()).sum();
        for log in (0..settings.records).filter_map(|channel| self.stored_list(channel)) {
            let firsts = log.iter().enumerate().filter(|(at, id)| !log[..*at].contains(id));
            let mut shown: Vec<&ChatMessage> = firsts.map(|(_, id)| &chat.messages[*id as usize]).collect();
            frame.harms[Harm::Duplicated] += if settings.request_ids { 0 } else { (log.len() - shown.len()) as u32 };
            if settings.message_order != MessageOrder::Sequence {
                sort_by_key(&mut shown, |it| it.timestamp);
            }
            frame.harms[Harm::Reordered] += shown_too_early(&shown);
        }
        // A shard that is between leaders has no log to look at, but what phones have shown can't be taken back.
        for harm in [Harm::Duplicated, Harm::Reordered] {
            frame.harms[harm] = frame.harms[harm].max(self.app.frames.last().map_or(0, |it| it.harms[harm]));
        }
    }

    /// The acknowledged messages that are missing from their channel's log in the store.
    pub(super) fn lost_messages(&self) -> Vec<u32> {
        let logs: Vec<_> = (0..self.app.settings.records).map(|channel| self.stored_list(channel)).collect();
        let is_lost = |(id, it): &(u32, &ChatMessage)| {
            it.acknowledged_at.is_some() && logs[it.channel as usize].as_ref().is_some_and(|log| !log.contains(id))
        };
        (0..).zip(&self.app.chat.messages).filter(is_lost).map(|(id, _)| id).collect()
    }
}

/// How many of a channel's messages, given from top to bottom, are above one that was acknowledged before they were sent.
fn shown_too_early(shown: &[&ChatMessage]) -> u32 {
    let (mut earliest_below, mut count) = (None, 0);
    for message in shown.iter().rev() {
        count += u32::from(earliest_below.is_some_and(|at| at < message.sent_at));
        earliest_below = earliest_below.into_iter().chain(message.acknowledged_at).min();
    }
    count
}
