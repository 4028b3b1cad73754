//! A single leaderless replica outside the simulator. The test feeds it one input at a time, advances its clock and
//! completes its disk writes.

use std::collections::VecDeque;

use netsplit_protocols::leaderless::node::{
    GOSSIP_TIMER, HANDOFF_TIMER, Leaderless, LeaderlessChange, LeaderlessConfig, LeaderlessDurable, LeaderlessMessage,
    LeaderlessNote,
};
use netsplit_sim::base::{
    ClientId, LocalTime, Monotonic, NodeId, NodeSet, OpId, PersistToken, RequestId, SimDuration, Wall,
};
use netsplit_sim::data::{TextChange, VersionVector};
use netsplit_sim::protocol::{Context, Effect, Input, Operation, Protocol, Reply, Request, Typing, Update, Value};
use netsplit_test_support::single_node::feed;

/// The effects that the replica emitted in response to an input.
pub(crate) type EffectList = Vec<Effect<Leaderless>>;

/// One leaderless replica, driven by hand.
pub(crate) struct Replica {
    id: NodeId,
    pub(crate) process: Leaderless,
    disk: LeaderlessDurable,
    lost_disks: u8,
    config: LeaderlessConfig,
    clock: SimDuration,
    unsynced: VecDeque<(PersistToken, LeaderlessChange)>,
    request_count: u32,
}

impl Replica {
    /// Replica `id` of a three-node cluster in which every node holds every key.
    pub(crate) fn of_three(id: u8, config: &LeaderlessConfig) -> Self {
        let (id, config) = (NodeId(id), config.clone());
        let process = Leaderless::new(id, NodeSet::first(3), &config);
        let (mut disk, clock) = (LeaderlessDurable::default(), SimDuration::ZERO);
        Leaderless::preload(&mut disk, NodeSet::first(3), &[]);
        let mut replica =
            Self { id, process, disk, lost_disks: 0, config, clock, unsynced: VecDeque::new(), request_count: 0 };
        replica.feed(Input::Start(replica.disk.clone()));
        replica.sync();
        replica
    }

    /// Crashes the replica and restarts it from its durable state.
    pub(crate) fn restart(&mut self) {
        self.unsynced.clear();
        self.process = Leaderless::new(self.id, NodeSet::first(3), &self.config);
        self.feed(Input::Start(self.disk.clone()));
        self.sync();
    }

    /// Wipes the disk and restarts the replica.
    pub(crate) fn erase(&mut self) -> EffectList {
        self.disk = LeaderlessDurable::default();
        self.lost_disks += 1;
        Leaderless::renew(&mut self.disk, self.lost_disks);
        self.unsynced.clear();
        self.process = Leaderless::new(self.id, NodeSet::first(3), &self.config);
        let mut effects = self.feed(Input::Start(self.disk.clone()));
        effects.extend(self.sync());
        effects
    }

    pub(crate) fn feed(&mut self, input: Input<Leaderless>) -> EffectList {
        let wall = Wall(i64::try_from(self.clock.0).expect("no test takes so long"));
        let now = LocalTime { monotonic: Monotonic(self.clock.0), wall };
        feed(&mut self.process, now, input, &mut self.unsynced)
    }

    /// Completes all pending disk writes, including any that they trigger.
    pub(crate) fn sync(&mut self) -> EffectList {
        let mut effects = EffectList::new();
        while !self.unsynced.is_empty() {
            effects.extend(self.sync_one());
        }
        effects
    }

    /// Completes the oldest pending disk write.
    pub(crate) fn sync_one(&mut self) -> EffectList {
        let (token, change) = self.unsynced.pop_front().expect("its disk has something to do");
        Leaderless::write(&mut self.disk, change);
        self.feed(Input::Persisted(token))
    }

    pub(crate) fn advance_ms(&mut self, ms: u64) {
        self.clock = self.clock + SimDuration::from_millis(ms);
    }

    pub(crate) fn receive(&mut self, from: u8, body: LeaderlessMessage) -> EffectList {
        self.feed(Input::Message { from: NodeId(from), body })
    }

    /// Edits the text under the key `page`: removes `remove` characters at `at` and inserts `insert` there.
    pub(crate) fn type_text(&mut self, at: u64, remove: u64, insert: &str) -> EffectList {
        let typing = Typing { key: "page".into(), at, remove, insert: insert.to_owned() };
        self.feed(Input::Typed(typing))
    }

    /// Submits a client request for the key `page`.
    pub(crate) fn request(&mut self, update: Update) -> EffectList {
        self.request_count += 1;
        let id = RequestId { client: ClientId(0), op: OpId(self.request_count), attempt: 1 };
        let operation = Operation { key: "page".into(), update };
        self.feed(Input::Request(Box::new(Request { id, operation, session: None, context: Context::default() })))
    }

    pub(crate) fn fire_handoff_timer(&mut self) -> EffectList {
        self.feed(Input::Timer::<Leaderless>(HANDOFF_TIMER))
    }

    pub(crate) fn fire_gossip_timer(&mut self) -> EffectList {
        self.feed(Input::Timer::<Leaderless>(GOSSIP_TIMER))
    }

    pub(crate) fn page_text(&self) -> String {
        let values = self.process.values(&"page".into());
        values.first().map_or_else(String::new, |value| value.to_string().trim_matches('"').to_owned())
    }
}

/// The messages sent: the recipient, the body, and whether the send waits for a disk write.
pub(crate) fn sent(effects: &EffectList) -> Vec<(u8, LeaderlessMessage, bool)> {
    let one = |effect: &Effect<Leaderless>| match effect {
        Effect::Send { to, body, after } => Some((to.0, body.clone(), after.is_some())),
        _ => None,
    };
    effects.iter().filter_map(one).collect()
}

/// The values in each successful client reply.
pub(crate) fn returned_values(effects: &EffectList) -> Vec<Vec<Value>> {
    let one = |effect: &Effect<Leaderless>| match effect {
        Effect::Reply { reply: Reply::Done { values, .. }, .. } => Some(values.clone()),
        _ => None,
    };
    effects.iter().filter_map(one).collect()
}

/// The text changes sent to node `to`.
pub(crate) fn text_changes_sent(effects: &EffectList, to: u8) -> Vec<TextChange> {
    let one = |(whom, body, _): (u8, LeaderlessMessage, bool)| match body {
        LeaderlessMessage::Letters { changes, .. } if whom == to => Some(changes),
        _ => None,
    };
    sent(effects).into_iter().filter_map(one).flatten().collect()
}

/// The version vector in the first acknowledgement of text changes, if one was sent.
pub(crate) fn acknowledged(effects: &EffectList) -> Option<VersionVector> {
    sent(effects).into_iter().find_map(|(_, body, _)| match body {
        LeaderlessMessage::LettersAck { seen, .. } => Some(seen),
        _ => None,
    })
}

/// The trace notes among the effects.
pub(crate) fn notes(effects: &EffectList) -> Vec<LeaderlessNote> {
    let one = |effect: &Effect<Leaderless>| if let Effect::Note(note) = effect { Some(note.clone()) } else { None };
    effects.iter().filter_map(one).collect()
}
