//! A leaderless replica without a world: fed by hand, one input at a time, with a clock and a disk that go on when the test says so.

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
use netsplit_test_support::hand_fed::feed;

pub(crate) type Outcome = Vec<Effect<Leaderless>>;

/// One replica, of as many as keys have.
pub(crate) struct Replica {
    id: NodeId,
    pub(crate) process: Leaderless,
    disk: LeaderlessDurable,
    lost_disks: u8,
    config: LeaderlessConfig,
    clock: SimDuration,
    unsynced: VecDeque<(PersistToken, LeaderlessChange)>,
    asked: u32,
}

impl Replica {
    /// One of three. All of them hold all keys.
    pub(crate) fn of_three(id: u8, config: &LeaderlessConfig) -> Self {
        let (id, config) = (NodeId(id), config.clone());
        let process = Leaderless::new(id, NodeSet::first(3), &config);
        let (mut disk, clock) = (LeaderlessDurable::default(), SimDuration::ZERO);
        Leaderless::preload(&mut disk, NodeSet::first(3), &[]);
        let mut replica = Self { id, process, disk, lost_disks: 0, config, clock, unsynced: VecDeque::new(), asked: 0 };
        replica.feed(Input::Start(replica.disk.clone()));
        replica.sync();
        replica
    }

    /// Crashes and starts again, with what its disk holds.
    pub(crate) fn restart(&mut self) {
        self.unsynced.clear();
        self.process = Leaderless::new(self.id, NodeSet::first(3), &self.config);
        self.feed(Input::Start(self.disk.clone()));
        self.sync();
    }

    /// Loses its disk and starts again.
    pub(crate) fn erase(&mut self) -> Outcome {
        self.disk = LeaderlessDurable::default();
        self.lost_disks += 1;
        Leaderless::renew(&mut self.disk, self.lost_disks);
        self.unsynced.clear();
        self.process = Leaderless::new(self.id, NodeSet::first(3), &self.config);
        let mut effects = self.feed(Input::Start(self.disk.clone()));
        effects.extend(self.sync());
        effects
    }

    pub(crate) fn feed(&mut self, input: Input<Leaderless>) -> Outcome {
        let wall = Wall(i64::try_from(self.clock.0).expect("no test takes so long"));
        let now = LocalTime { monotonic: Monotonic(self.clock.0), wall };
        feed(&mut self.process, now, input, &mut self.unsynced)
    }

    /// Its disk is done with everything.
    pub(crate) fn sync(&mut self) -> Outcome {
        let mut effects = Outcome::new();
        while !self.unsynced.is_empty() {
            effects.extend(self.sync_one());
        }
        effects
    }

    /// Its disk is done with the first write that it was asked for.
    pub(crate) fn sync_one(&mut self) -> Outcome {
        let (token, change) = self.unsynced.pop_front().expect("its disk has something to do");
        Leaderless::write(&mut self.disk, change);
        self.feed(Input::Persisted(token))
    }

    pub(crate) fn pass(&mut self, ms: u64) {
        self.clock = self.clock + SimDuration::from_millis(ms);
    }

    pub(crate) fn hear(&mut self, from: u8, body: LeaderlessMessage) -> Outcome {
        self.feed(Input::Message { from: NodeId(from), body })
    }

    pub(crate) fn types(&mut self, at: u64, remove: u64, insert: &str) -> Outcome {
        let typing = Typing { key: "page".into(), at, remove, insert: insert.to_owned() };
        self.feed(Input::Typed(typing))
    }

    pub(crate) fn asked(&mut self, update: Update) -> Outcome {
        self.asked += 1;
        let id = RequestId { client: ClientId(0), op: OpId(self.asked), attempt: 1 };
        let operation = Operation { key: "page".into(), update };
        self.feed(Input::Request(Box::new(Request { id, operation, session: None, context: Context::default() })))
    }

    pub(crate) fn hands_over(&mut self) -> Outcome {
        self.feed(Input::Timer::<Leaderless>(HANDOFF_TIMER))
    }

    pub(crate) fn gossips(&mut self) -> Outcome {
        self.feed(Input::Timer::<Leaderless>(GOSSIP_TIMER))
    }

    pub(crate) fn shows(&self) -> String {
        let values = self.process.values(&"page".into());
        values.first().map_or_else(String::new, |value| value.to_string().trim_matches('"').to_owned())
    }
}

/// What is sent to whom, and whether it waits for the disk.
pub(crate) fn sent(effects: &Outcome) -> Vec<(u8, LeaderlessMessage, bool)> {
    let one = |effect: &Effect<Leaderless>| match effect {
        Effect::Send { to, body, after } => Some((to.0, body.clone(), after.is_some())),
        _ => None,
    };
    effects.iter().filter_map(one).collect()
}

/// What clients are told to have read.
pub(crate) fn read(effects: &Outcome) -> Vec<Vec<Value>> {
    let one = |effect: &Effect<Leaderless>| match effect {
        Effect::Reply { reply: Reply::Done { values, .. }, .. } => Some(values.clone()),
        _ => None,
    };
    effects.iter().filter_map(one).collect()
}

/// The changes of a text that go to somebody.
pub(crate) fn letters(effects: &Outcome, to: u8) -> Vec<TextChange> {
    let one = |(whom, body, _): (u8, LeaderlessMessage, bool)| match body {
        LeaderlessMessage::Letters { changes, .. } if whom == to => Some(changes),
        _ => None,
    };
    sent(effects).into_iter().filter_map(one).flatten().collect()
}

/// What somebody says to have of the text.
pub(crate) fn acknowledged(effects: &Outcome) -> Option<VersionVector> {
    sent(effects).into_iter().find_map(|(_, body, _)| match body {
        LeaderlessMessage::LettersAck { seen, .. } => Some(seen),
        _ => None,
    })
}

pub(crate) fn notes(effects: &Outcome) -> Vec<LeaderlessNote> {
    let one = |effect: &Effect<Leaderless>| if let Effect::Note(note) = effect { Some(note.clone()) } else { None };
    effects.iter().filter_map(one).collect()
}
