//! One node of a clocked cluster. It is a member of every group and runs one Raft instance for each. This file holds
//! the node's state and dispatches its inputs; each concern has its own file.
//!
//! `time`: clocks and their uncertainty. `group`, `item`: a group's log and versions. `lease`: which timestamps a
//! leader may use. `writes`: timestamp assignment and commit-wait. `reads`: strong reads, stale reads and the
//! uncertainty window. Each operation touches one key; there are no transactions.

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
pub use config_and_defaults::{ClockKind, ClockedConfig, MAX_GROUPS, ReadTime};
pub use group::{GroupReplica, VersionStore};
pub use item::GroupCommand;
pub use message::{ClockedBody, ClockedMessage, ClosedTimestamp, GroupId, SnapshotRead};
pub use note::ClockedNote;
pub use time::{DisplayTimestamp, Interval, MIN_TIMESTAMP, Timestamp};
pub use writes::PendingWrite;

#[doc(hidden)]
pub use crate::compat::clocked_node::*;

use std::sync::Arc;

use netsplit_sim::base::{LocalTime, NodeId, NodeSet, PersistToken, SimDuration, TimerId};
use netsplit_sim::protocol::{
    AdminCommand, Effects, Input, Key, Observation, Protocol, Refusal, Reply, Role, TimerKind, Value,
};

use self::group::MAX_TIMESTAMP;
use self::time::{ClockState, add_micros};
use crate::raft::node::{ELECTION_TIMER, Raft, RaftChange, RaftDurable};

/// How many timer ids each group's Raft instance uses. Groups get consecutive ranges.
pub const TIMERS_PER_GROUP: u8 = 4;
/// Fires when a timestamp that a write or read is waiting for should have passed.
pub const WAIT_TIMER: TimerId = TimerId(MAX_GROUPS * TIMERS_PER_GROUP);
/// Fires when it is time to query other nodes' clocks.
pub const CLOCK_TIMER: TimerId = TimerId(WAIT_TIMER.0 + 1);

/// What survives a crash: the disk of each group's Raft.
pub type ClockedDurable = [RaftDurable; MAX_GROUPS as usize];

/// One node of a Spanner- or CockroachDB-style cluster: a replica of every Raft group, with a clock of bounded error.
#[derive(Clone, Debug)]
pub struct Clocked {
    id: NodeId,
    members: NodeSet,
    config: Arc<ClockedConfig>,
    /// The reading of its own clocks at the current input.
    now: LocalTime,
    time: ClockState,
    groups: Vec<GroupReplica>,
    last_token: PersistToken,
    /// Whether it has stopped itself because its clock is too far off. It then does nothing until restarted.
    has_stopped: bool,
    /// The last write it acknowledged, and how long that took.
    last_acknowledged: Option<(PendingWrite, SimDuration)>,
    /// The last read whose timestamp it chose.
    last_read: Option<SnapshotRead>,
}

impl Protocol for Clocked {
    type Config = ClockedConfig;
    type Durable = ClockedDurable;
    /// A group's index, and a disk write of its Raft instance.
    type Change = (usize, RaftChange);
    type Message = ClockedMessage;
    type Note = ClockedNote;

    fn new(id: NodeId, members: NodeSet, config: &ClockedConfig) -> Self {
        let (count, raft) = (config.group_count() as u8, config.raft_config());
        let group =
            |number| GroupReplica::new(GroupId(if count == 1 { 0 } else { number }), Raft::new(id, members, &raft));
        Self {
            id,
            members,
            config: Arc::new(config.clone()),
            now: LocalTime::default(),
            time: ClockState::new(config.bound),
            groups: (1..=count).map(group).collect(),
            last_token: PersistToken(0),
            has_stopped: false,
            last_acknowledged: None,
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
            Input::Order(AdminCommand::Transfer { to }) => self.on_transfer(to, out),
            // Membership is fixed, and this family does not support collaborative text editing.
            Input::Order(_) | Input::Typed(_) => {}
        }
        if !self.has_stopped {
            self.process_waiting(out);
        }
    }

    fn preload(durable: &mut ClockedDurable, members: NodeSet, data: &[(Key, Value)]) {
        for disk in durable {
            Raft::preload(disk, members, data);
        }
    }

    fn write(durable: &mut ClockedDurable, (group_index, change): (usize, RaftChange)) {
        Raft::write(&mut durable[group_index], change);
    }

    /// Role, term and log are those of the first group.
    fn observe(&self) -> Observation {
        let observation = self.groups[0].raft.observe();
        let follows = self.has_stopped || observation.role == Role::Learner;
        if follows { Observation { role: Role::Follower, leader: None, ..observation } } else { observation }
    }

    /// Excludes writes that were still in commit-wait at the last input.
    fn values(&self, key: &Key) -> Vec<Value> {
        let now = self.interval(self.now).filter(|_| self.config.has_commit_wait());
        let passed = now.map_or(MAX_TIMESTAMP, |now| Timestamp { l: add_micros(now.earliest, -1), c: u32::MAX });
        self.group(key).version(key, passed).1.cloned().into_iter().collect()
    }

    fn holds(&self, key: &Key, value: &Value) -> bool {
        let writes = |item| matches!(item, GroupCommand::Write { operation, .. } if operation.key == *key && operation.update.written() == Some(value));
        self.values(key).contains(value)
            || self.group(key).raft.log().iter().filter_map(|(_, it)| GroupCommand::from_entry(it)).any(writes)
    }

    fn is_heartbeat(message: &ClockedMessage) -> bool {
        matches!(&message.body, ClockedBody::Raft { message, .. } if message.is_heartbeat())
    }

    /// That of the first group in which it could campaign.
    fn timer_of_kind(&self, kind: TimerKind) -> Option<TimerId> {
        let mut groups = (0..).zip(&self.groups).filter(|_| !self.has_stopped);
        groups.find_map(|(at, group)| Some(TimerId(at * TIMERS_PER_GROUP + group.raft.timer_of_kind(kind)?.0)))
    }

    fn has_promised_to_wait(&self, now: LocalTime) -> bool {
        self.groups.iter().any(|group| group.raft.has_promised_to_wait(now))
    }
}

impl Clocked {
    #[must_use]
    pub fn config(&self) -> &ClockedConfig {
        &self.config
    }

    /// This node's replica of each Raft group that the keys are sharded over.
    #[must_use]
    pub fn groups(&self) -> &[GroupReplica] {
        &self.groups
    }

    /// This node's replica of the Raft group that a key is sharded to.
    #[must_use]
    pub fn group(&self, key: &Key) -> &GroupReplica {
        &self.groups[self.config.group_of(key)]
    }

    /// Whether it has stopped itself because its clock is too far from the others.
    #[must_use]
    pub fn has_stopped(&self) -> bool {
        self.has_stopped
    }

    /// The last write it acknowledged, and how long after choosing its timestamp.
    #[must_use]
    pub fn last_acknowledged(&self) -> Option<&(PendingWrite, SimDuration)> {
        self.last_acknowledged.as_ref()
    }

    /// The last read whose timestamp it chose.
    #[must_use]
    pub fn last_read(&self) -> Option<&SnapshotRead> {
        self.last_read.as_ref()
    }

    /// Starts every group. In a new cluster a different node campaigns immediately for each group, round-robin, to
    /// spread the leaders.
    fn on_start(&mut self, disk: ClockedDurable, out: &mut Effects<Self>) {
        self.start_clock(out);
        for (group_index, disk) in disk.into_iter().enumerate().take(self.groups.len()) {
            let is_first =
                disk.term.0 == 0 && self.members.iter().nth(group_index % self.members.len().max(1)) == Some(self.id);
            self.step_raft(group_index, Input::Start(disk), out);
            if is_first {
                self.step_raft(group_index, Input::Timer(ELECTION_TIMER), out);
            }
        }
    }

    fn on_message(&mut self, from: NodeId, message: ClockedMessage, out: &mut Effects<Self>) {
        let is_credible = self.receive_clock(message.clock);
        match message.body {
            ClockedBody::Raft { group, message, closed } => {
                self.step_raft(group.slot(), Input::Message { from, body: message }, out);
                if let Some(closed) = closed {
                    self.groups[group.slot()].accept_closed_timestamp(closed);
                }
            }
            ClockedBody::Read(read) if is_credible => self.accept_read(read, from, out),
            ClockedBody::Read(read) => {
                out.note(ClockedNote::TooFarAhead { request: read.request });
                self.reject(read.request, from, out);
            }
            ClockedBody::Uncertain(read) => self.forward_read_to_leader(read, out),
            ClockedBody::Answer { request, reply } => out.reply(request, reply, None),
            ClockedBody::AskTime { asked_at } => self.on_time_request(from, asked_at, out),
            ClockedBody::Time { asked_at, wall } => self.on_time_response(from, (asked_at, wall), out),
        }
    }

    fn on_timer(&mut self, timer: TimerId, out: &mut Effects<Self>) {
        match timer {
            // Waiting writes and reads are rechecked after every input anyway.
            WAIT_TIMER => {}
            CLOCK_TIMER => self.query_clocks(out),
            TimerId(id) => {
                self.step_raft(usize::from(id / TIMERS_PER_GROUP), Input::Timer(TimerId(id % TIMERS_PER_GROUP)), out)
            }
        }
    }

    /// Passes a completed disk write on to the Raft group that issued it.
    fn on_persisted(&mut self, token: PersistToken, out: &mut Effects<Self>) {
        for group_index in 0..self.groups.len() {
            if let Some(token) = self.groups[group_index].take_synced_token(token) {
                self.step_raft(group_index, Input::Persisted(token), out);
            }
        }
    }

    /// Transfers leadership of every group it leads. If it leads none, the first group's Raft instance reports why it
    /// cannot.
    fn on_transfer(&mut self, to: NodeId, out: &mut Effects<Self>) {
        let leads_none = !self.groups.iter().any(GroupReplica::leads);
        for group_index in 0..self.groups.len() {
            if self.groups[group_index].leads() || leads_none && group_index == 0 {
                self.transfer_leadership(group_index, to, out);
            }
        }
    }

    /// Renews leases, finishes the writes and reads whose wait is over, and sets a timer for the next one.
    fn process_waiting(&mut self, out: &mut Effects<Self>) {
        let mut next = None;
        for group_index in 0..self.groups.len() {
            self.renew_lease(group_index, out);
            next = [next, self.acknowledge_ready_writes(group_index, out), self.serve_ready_reads(group_index, out)]
                .into_iter()
                .flatten()
                .min();
        }
        if let Some(next) = next {
            out.set_timer_exactly(WAIT_TIMER, next);
        }
    }

    /// Sends a message, with the hybrid clock reading if there is one, once the disk write `after` (if any) is durable.
    fn send(&mut self, after: Option<PersistToken>, to: NodeId, body: ClockedBody, out: &mut Effects<Self>) {
        out.send_after(after, to, ClockedMessage { clock: self.clock_to_send(), body });
    }
}
