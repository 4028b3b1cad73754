//! Leader groups with clocks, as one server of them. It is a member of every group, and runs a Raft for each. This file owns the
//! server's state and the dispatch of its inputs; each concern has a file of its own.
//!
//! `time`: what it knows of the time. `group`, `item`: a group's log and versions. `lease`: which stamps a leader may use. `writes`:
//! stamps and commit-wait. `reads`: the present, the past, and the uncertainty window. An operation has one key: there are no
//! transactions.

mod breaks;
mod config_and_defaults;
mod group;
mod item;
mod lease;
mod message;
mod note;
mod reads;
mod settings;
mod time;
mod writes;

pub use breaks::{Break, Breaks};
pub use config_and_defaults::{ClockedConfig, Clocks, MOST_GROUPS, Reads};
pub use group::{Group, Versions};
pub use item::Item;
pub use message::{Body, ClockedMessage, Closed, GroupId, Read};
pub use note::ClockedNote;
pub use time::{DAWN, Interval, Stamp, Told};
pub use writes::Write;

use std::sync::Arc;

use netsplit_sim::base::{LocalTime, NodeId, NodeSet, PersistToken, SimDuration, TimerId};
use netsplit_sim::protocol::{Effects, Input, Key, Observation, Order, Protocol, Refusal, Reply, Role, Value};

use self::group::DUSK;
use self::time::{Time, shifted};
use crate::raft::node::{ELECTION_TIMER, Raft, RaftChange, RaftDurable};

/// How many timers a Raft has. Those of each group follow those of the one before.
pub const TIMERS_OF_GROUP: u8 = 4;
/// Fires when a stamp should have passed.
pub const WAIT_TIMER: TimerId = TimerId(MOST_GROUPS * TIMERS_OF_GROUP);
/// Fires when other clocks must be asked.
pub const CLOCK_TIMER: TimerId = TimerId(WAIT_TIMER.0 + 1);

/// What survives a crash: the disk of each group's Raft.
pub type ClockedDurable = [RaftDurable; MOST_GROUPS as usize];

/// One server.
#[derive(Clone, Debug)]
pub struct Clocked {
    id: NodeId,
    members: NodeSet,
    config: Arc<ClockedConfig>,
    /// The reading of its own clocks at the current input.
    now: LocalTime,
    time: Time,
    groups: Vec<Group>,
    last_token: PersistToken,
    /// Whether it has found its clock far off. It then does nothing until it is started anew.
    has_stopped: bool,
    /// The last write that it has confirmed, and how long that took.
    last_confirmed: Option<(Write, SimDuration)>,
    /// The last read for which it has chosen the stamp.
    last_read: Option<Read>,
}

impl Protocol for Clocked {
    type Config = ClockedConfig;
    type Durable = ClockedDurable;
    /// The place of a group, and what its Raft writes.
    type Change = (usize, RaftChange);
    type Message = ClockedMessage;
    type Note = ClockedNote;

    fn new(id: NodeId, members: NodeSet, config: &ClockedConfig) -> Self {
        let (count, raft) = (config.group_count() as u8, config.raft());
        let group = |number| Group::new(GroupId(if count == 1 { 0 } else { number }), Raft::new(id, members, &raft));
        Self {
            id,
            members,
            config: Arc::new(config.clone()),
            now: LocalTime::default(),
            time: Time::new(config.bound),
            groups: (1..=count).map(group).collect(),
            last_token: PersistToken(0),
            has_stopped: false,
            last_confirmed: None,
            last_read: None,
        }
    }

    fn handle(&mut self, now: LocalTime, input: Input<Self>, out: &mut Effects<Self>) {
        self.now = now;
        match input {
            Input::Request(request) if self.has_stopped => out.reply(request.id, Reply::Refused(Refusal::Down), None),
            _ if self.has_stopped => {}
            Input::Start(disk) => self.on_start(disk, out),
            Input::Message { from, body } => self.on_message(from, body, out),
            Input::Timer(timer) => self.on_timer(timer, out),
            Input::Request(request) if request.operation.update.is_read() => self.on_read(*request, out),
            Input::Request(request) => self.on_write(*request, out),
            Input::Persisted(token) => self.on_persisted(token, out),
            Input::Order(Order::Transfer { to }) => self.on_transfer(to, out),
            // The members are fixed, and there are no text boxes.
            Input::Order(_) | Input::Typed(_) => {}
        }
        if !self.has_stopped {
            self.proceed(out);
        }
    }

    fn preload(durable: &mut ClockedDurable, members: NodeSet, data: &[(Key, Value)]) {
        for disk in durable {
            Raft::preload(disk, members, data);
        }
    }

    fn write(durable: &mut ClockedDurable, (at, change): (usize, RaftChange)) {
        Raft::write(&mut durable[at], change);
    }

    /// Role, term and log are those of the first group.
    fn observe(&self) -> Observation {
        let seen = self.groups[0].raft.observe();
        let follows = self.has_stopped || seen.role == Role::Learner;
        if follows { Observation { role: Role::Follower, leader: None, ..seen } } else { seen }
    }

    /// A write whose stamp had not passed at the last input is not among them.
    fn values(&self, key: &Key) -> Vec<Value> {
        let now = self.interval(self.now).filter(|_| self.config.has_commit_wait());
        let passed = now.map_or(DUSK, |now| Stamp { l: shifted(now.earliest, -1), c: u32::MAX });
        self.group(key).version(key, passed).1.cloned().into_iter().collect()
    }

    fn holds(&self, key: &Key, value: &Value) -> bool {
        let writes = |item| matches!(item, Item::Write { operation, .. } if operation.key == *key && operation.update.written() == Some(value));
        self.values(key).contains(value)
            || self.group(key).raft.log().iter().filter_map(|(_, it)| Item::of(it)).any(writes)
    }

    fn is_heartbeat(message: &ClockedMessage) -> bool {
        matches!(&message.body, Body::Raft { message, .. } if message.is_heartbeat())
    }
}

impl Clocked {
    #[must_use]
    pub fn config(&self) -> &ClockedConfig {
        &self.config
    }

    #[must_use]
    pub fn groups(&self) -> &[Group] {
        &self.groups
    }

    /// The group to which a key belongs.
    #[must_use]
    pub fn group(&self, key: &Key) -> &Group {
        &self.groups[self.config.group_of(key)]
    }

    /// Whether it has stopped itself, since its clock is far from the others.
    #[must_use]
    pub fn has_stopped(&self) -> bool {
        self.has_stopped
    }

    /// The last write that it has confirmed, and how long after choosing the stamp.
    #[must_use]
    pub fn last_confirmed(&self) -> Option<&(Write, SimDuration)> {
        self.last_confirmed.as_ref()
    }

    /// The last read for which it has chosen the stamp.
    #[must_use]
    pub fn last_read(&self) -> Option<&Read> {
        self.last_read.as_ref()
    }

    /// In a new cluster, one server after the other stands for a group at once, so that the groups have different leaders.
    fn on_start(&mut self, disk: ClockedDurable, out: &mut Effects<Self>) {
        self.start_clock(out);
        for (at, disk) in disk.into_iter().enumerate().take(self.groups.len()) {
            let is_first = disk.term.0 == 0 && self.members.iter().nth(at % self.members.len().max(1)) == Some(self.id);
            self.drive(at, Input::Start(disk), out);
            if is_first {
                self.drive(at, Input::Timer(ELECTION_TIMER), out);
            }
        }
    }

    fn on_message(&mut self, from: NodeId, message: ClockedMessage, out: &mut Effects<Self>) {
        let is_credible = self.follow_clock(message.clock);
        match message.body {
            Body::Raft { group, message, closed } => {
                self.drive(group.slot(), Input::Message { from, body: message }, out);
                if let Some(closed) = closed {
                    self.groups[group.slot()].close(closed);
                }
            }
            Body::Read(read) if is_credible => self.take_read(read, from, out),
            Body::Read(read) => {
                out.note(ClockedNote::TooFarAhead { request: read.request });
                self.refuse(read.request, from, out);
            }
            Body::Uncertain(read) => self.ask_leader(read, out),
            Body::Answer { request, reply } => out.reply(request, reply, None),
            Body::AskTime { asked_at } => self.tell_time(from, asked_at, out),
            Body::Time { asked_at, wall } => self.on_time(from, (asked_at, wall), out),
        }
    }

    fn on_timer(&mut self, timer: TimerId, out: &mut Effects<Self>) {
        match timer {
            // Whatever has waited goes on after every input.
            WAIT_TIMER => {}
            CLOCK_TIMER => self.ask_clocks(out),
            TimerId(id) => {
                self.drive(usize::from(id / TIMERS_OF_GROUP), Input::Timer(TimerId(id % TIMERS_OF_GROUP)), out)
            }
        }
    }

    fn on_persisted(&mut self, token: PersistToken, out: &mut Effects<Self>) {
        for at in 0..self.groups.len() {
            if let Some(token) = self.groups[at].synced(token) {
                self.drive(at, Input::Persisted(token), out);
            }
        }
    }

    /// Hands over every group that it leads. If there is none, the first group's Raft says why it cannot.
    fn on_transfer(&mut self, to: NodeId, out: &mut Effects<Self>) {
        let leads_none = !self.groups.iter().any(Group::leads);
        for at in 0..self.groups.len() {
            if self.groups[at].leads() || leads_none && at == 0 {
                self.hand_over(at, to, out);
            }
        }
    }

    /// Does what time or the last input has made possible, and wakes up when the next stamp should have passed.
    fn proceed(&mut self, out: &mut Effects<Self>) {
        let mut next = None;
        for at in 0..self.groups.len() {
            self.renew(at, out);
            next = [next, self.confirm(at, out), self.answer_reads(at, out)].into_iter().flatten().min();
        }
        if let Some(next) = next {
            out.set_timer_exactly(WAIT_TIMER, next);
        }
    }

    fn send(&mut self, after: Option<PersistToken>, to: NodeId, body: Body, out: &mut Effects<Self>) {
        out.send_after(after, to, ClockedMessage { clock: self.clock_to_send(), body });
    }
}
