//! A server of a primary with backups, without a world: fed by hand, one input at a time, with a clock and a disk that go on when
//! the test says so. No timer runs out by itself.

use std::collections::VecDeque;

use netsplit_protocols::backup::node::{
    Backup, BackupChange, BackupConfig, BackupDurable, BackupMessage, BackupNote, Content, Copy, Entry, Failover,
    Lease, Part, Position,
};
use netsplit_sim::base::{
    ClientId, LocalTime, Monotonic, NodeId, NodeSet, OpId, PersistToken, RequestId, SimDuration, TimerId, Wall,
};
use netsplit_sim::protocol::{Context, Effect, Input, Operation, Order, Protocol, Reply, Request, Update, Value};
use netsplit_test_support::hand_fed::feed;

pub(crate) type Outcome = Vec<Effect<Backup>>;

/// One of several servers.
pub(crate) struct Alone {
    pub(crate) id: NodeId,
    pub(crate) it: Backup,
    /// What a crash leaves.
    pub(crate) disk: BackupDurable,
    members: NodeSet,
    config: BackupConfig,
    clock: Monotonic,
    unsynced: VecDeque<(PersistToken, BackupChange)>,
    asked: u32,
}

/// Failover by time, with a lease of 100 ms that needs no margin.
pub(crate) fn failover() -> BackupConfig {
    BackupConfig {
        failover: Failover::Automatic,
        copy_interval: SimDuration::from_millis(20),
        lease_length: SimDuration::from_millis(100),
        drift_bound_ppm: 0,
        ..BackupConfig::default()
    }
}

impl Alone {
    /// One of three.
    pub(crate) fn of_three(id: u8, config: &BackupConfig) -> Self {
        Self::new(id, 3, config)
    }

    pub(crate) fn new(id: u8, size: u8, config: &BackupConfig) -> Self {
        let (id, members) = (NodeId(id), NodeSet::first(size));
        let mut disk = BackupDurable::default();
        Backup::preload(&mut disk, members, &[]);
        let it = Backup::new(id, members, config);
        let (clock, unsynced) = (Monotonic(0), VecDeque::new());
        let mut server = Self { id, it, disk, members, config: config.clone(), clock, unsynced, asked: 0 };
        server.feed(Input::Start(server.disk.clone()));
        server.sync();
        server
    }

    /// n1, the primary of epoch 1, with the first entry of that on its disk.
    pub(crate) fn primary(size: u8, config: &BackupConfig) -> Self {
        let mut server = Self::new(1, size, config);
        for other in 2..=size / 2 + 1 {
            server.grants(other, 1, 0);
        }
        server.sync();
        server.sync();
        assert!(server.leads(), "{:?}", server.it.part());
        server
    }

    /// Crashes and starts again, with what its disk holds.
    pub(crate) fn restart(&mut self) -> Outcome {
        self.unsynced.clear();
        self.it = Backup::new(self.id, self.members, &self.config);
        self.feed(Input::Start(self.disk.clone()))
    }

    pub(crate) fn feed(&mut self, input: Input<Backup>) -> Outcome {
        let now = LocalTime { monotonic: self.clock, wall: Wall(0) };
        feed(&mut self.it, now, input, &mut self.unsynced)
    }

    /// Its disk is done with what it was asked for so far.
    pub(crate) fn sync(&mut self) -> Outcome {
        let mut effects = Outcome::new();
        for (token, change) in std::mem::take(&mut self.unsynced) {
            Backup::write(&mut self.disk, change);
            effects.extend(self.feed(Input::Persisted(token)));
        }
        effects
    }

    pub(crate) fn pass(&mut self, ms: u64) {
        self.clock = self.clock + SimDuration::from_millis(ms);
    }

    pub(crate) fn time_out(&mut self, timer: TimerId) -> Outcome {
        self.feed(Input::Timer(timer))
    }

    pub(crate) fn hear(&mut self, from: u8, body: BackupMessage) -> Outcome {
        self.feed(Input::Message { from: NodeId(from), body })
    }

    pub(crate) fn order(&mut self, to: u8) -> Outcome {
        self.feed(Input::Order(Order::Transfer { to: NodeId(to) }))
    }

    /// Another server grants this one an epoch, which it asked for with so many entries of the epoch before.
    pub(crate) fn grants(&mut self, from: u8, epoch: u64, entries: u64) -> Outcome {
        let end = Position { epoch: if entries == 0 { 0 } else { epoch - 1 }, index: entries };
        self.hear(from, BackupMessage::Grant { epoch, is_granted: true, end, known: epoch })
    }

    /// A backup has so many entries, and has heard what was sent at a time.
    pub(crate) fn has(&mut self, from: u8, through: u64, sent_at: u64) -> Outcome {
        let (epoch, sent_at) = (self.it.epoch(), at(sent_at));
        self.hear(from, BackupMessage::Have { epoch, through, sent_at })
    }

    /// The primary of an epoch sends what follows so many entries, each given by its epoch.
    pub(crate) fn copy(&mut self, from: u8, epoch: u64, (after, previous): (u64, u64), entries: &[u64]) -> Outcome {
        let entry = |&epoch: &u64| Entry { epoch, content: Content::Opening, request: None };
        let entries = entries.iter().map(entry).collect();
        self.hear(from, BackupMessage::Copy(Copy { epoch, after, previous, entries, confirmed: 0, sent_at: at(7) }))
    }

    pub(crate) fn asked(&mut self, update: Update, context: Context) -> Outcome {
        self.asked += 1;
        let id = RequestId { client: ClientId(0), op: OpId(self.asked), attempt: 1 };
        let operation = Operation { key: "x".into(), update };
        self.feed(Input::Request(Box::new(Request { id, operation, session: None, context })))
    }

    /// A client writes.
    pub(crate) fn write(&mut self, value: i64) -> Outcome {
        self.asked(Update::Write(Value::Int(value)), Context::default())
    }

    pub(crate) fn leads(&self) -> bool {
        matches!(self.it.part(), Part::Primary(_))
    }

    pub(crate) fn lease(&self) -> Lease {
        self.it.lease(self.clock)
    }

    /// The epochs of its entries.
    pub(crate) fn epochs(&self) -> Vec<u64> {
        self.it.log().iter().map(|entry| entry.epoch).collect()
    }
}

pub(crate) const fn at(ms: u64) -> Monotonic {
    Monotonic(ms * 1_000)
}

/// What is sent to whom, and whether it waits for the disk.
pub(crate) fn sent(effects: &Outcome) -> Vec<(u8, BackupMessage, bool)> {
    let one = |effect: &Effect<Backup>| match effect {
        Effect::Send { to, body, after } => Some((to.0, body.clone(), after.is_some())),
        _ => None,
    };
    effects.iter().filter_map(one).collect()
}

pub(crate) fn answered(effects: &Outcome) -> Vec<Reply> {
    let one =
        |effect: &Effect<Backup>| if let Effect::Reply { reply, .. } = effect { Some(reply.clone()) } else { None };
    effects.iter().filter_map(one).collect()
}

pub(crate) fn notes(effects: &Outcome) -> Vec<BackupNote> {
    let one = |effect: &Effect<Backup>| if let Effect::Note(note) = effect { Some(note.clone()) } else { None };
    effects.iter().filter_map(one).collect()
}
