//! A single primary/backup node outside the simulator. The test feeds it one input at a time, advances its clock and
//! completes its disk writes. Timers never fire on their own.

use std::collections::VecDeque;

use netsplit_protocols::backup::node::{
    Backup, BackupChange, BackupConfig, BackupDurable, BackupMessage, BackupNote, BackupRole, Entry, EntryBatch,
    EntryContent, Failover, Lease, LogPosition,
};
use netsplit_sim::base::{
    ClientId, LocalTime, Monotonic, NodeId, NodeSet, OpId, PersistToken, RequestId, SimDuration, TimerId, Wall,
};
use netsplit_sim::protocol::{
    AdminCommand, Context, Effect, Input, Operation, Protocol, Reply, Request, Update, Value,
};
use netsplit_test_support::single_node::feed;

/// The effects that the node emitted in response to an input.
pub(crate) type EffectList = Vec<Effect<Backup>>;

/// One node of a primary/backup cluster, driven by hand.
pub(crate) struct BackupNode {
    pub(crate) id: NodeId,
    pub(crate) process: Backup,
    /// The durable state, which survives a crash.
    pub(crate) disk: BackupDurable,
    members: NodeSet,
    config: BackupConfig,
    clock: Monotonic,
    unsynced: VecDeque<(PersistToken, BackupChange)>,
    request_count: u32,
}

/// Automatic failover, with a 100 ms lease and no margin for clock drift.
pub(crate) fn failover_config() -> BackupConfig {
    BackupConfig {
        failover: Failover::Automatic,
        copy_interval: SimDuration::from_millis(20),
        lease_length: SimDuration::from_millis(100),
        drift_bound_ppm: 0,
        ..BackupConfig::default()
    }
}

impl BackupNode {
    /// Node `id` of a three-node cluster.
    pub(crate) fn of_three(id: u8, config: &BackupConfig) -> Self {
        Self::new(id, 3, config)
    }

    pub(crate) fn new(id: u8, size: u8, config: &BackupConfig) -> Self {
        let (id, members) = (NodeId(id), NodeSet::first(size));
        let mut disk = BackupDurable::default();
        Backup::preload(&mut disk, members, &[]);
        let it = Backup::new(id, members, config);
        let (clock, unsynced) = (Monotonic(0), VecDeque::new());
        let mut server =
            Self { id, process: it, disk, members, config: config.clone(), clock, unsynced, request_count: 0 };
        server.feed(Input::Start(server.disk.clone()));
        server.sync();
        server
    }

    /// Node n1 as the primary of epoch 1, with that epoch's first entry on disk.
    pub(crate) fn primary(size: u8, config: &BackupConfig) -> Self {
        let mut server = Self::new(1, size, config);
        for other in 2..=size / 2 + 1 {
            server.receive_grant(other, 1, 0);
        }
        server.sync();
        server.sync();
        assert!(server.is_primary(), "{:?}", server.process.role());
        server
    }

    /// Crashes the node and restarts it from its durable state.
    pub(crate) fn restart(&mut self) -> EffectList {
        self.unsynced.clear();
        self.process = Backup::new(self.id, self.members, &self.config);
        self.feed(Input::Start(self.disk.clone()))
    }

    /// Handles one input and returns the effects. Disk writes stay pending until `sync`.
    pub(crate) fn feed(&mut self, input: Input<Backup>) -> EffectList {
        let now = LocalTime { monotonic: self.clock, wall: Wall(0) };
        feed(&mut self.process, now, input, &mut self.unsynced)
    }

    /// Completes the disk writes that are pending now, but not any that they trigger.
    pub(crate) fn sync(&mut self) -> EffectList {
        let mut effects = EffectList::new();
        for (token, change) in std::mem::take(&mut self.unsynced) {
            Backup::write(&mut self.disk, change);
            effects.extend(self.feed(Input::Persisted(token)));
        }
        effects
    }

    /// Advances the node's clock without firing any timer.
    pub(crate) fn advance_ms(&mut self, ms: u64) {
        self.clock = self.clock + SimDuration::from_millis(ms);
    }

    pub(crate) fn fire_timer(&mut self, timer: TimerId) -> EffectList {
        self.feed(Input::Timer(timer))
    }

    pub(crate) fn receive(&mut self, from: u8, body: BackupMessage) -> EffectList {
        self.feed(Input::Message { from: NodeId(from), body })
    }

    /// Orders the node to hand the primary role over to node `to`.
    pub(crate) fn transfer_to(&mut self, to: u8) -> EffectList {
        self.feed(Input::Order(AdminCommand::Transfer { to: NodeId(to) }))
    }

    /// Delivers a grant of `epoch` from node `from`, for a request that this node made with `entries` entries of the
    /// previous epoch.
    pub(crate) fn receive_grant(&mut self, from: u8, epoch: u64, entries: u64) -> EffectList {
        let end = LogPosition { epoch: if entries == 0 { 0 } else { epoch - 1 }, index: entries };
        self.receive(from, BackupMessage::Grant { epoch, is_granted: true, end, known: epoch })
    }

    /// Delivers a backup's acknowledgement of the log up to `through`, echoing the send time `sent_at` in milliseconds.
    pub(crate) fn receive_ack(&mut self, from: u8, through: u64, sent_at: u64) -> EffectList {
        let (epoch, sent_at) = (self.process.epoch(), at(sent_at));
        self.receive(from, BackupMessage::Have { epoch, through, sent_at })
    }

    /// Delivers a replication message from the primary of `epoch`. The entries, each given by its epoch, follow the
    /// entry at index `after`, whose epoch is `previous`.
    pub(crate) fn receive_entries(
        &mut self,
        from: u8,
        epoch: u64,
        (after, previous): (u64, u64),
        entries: &[u64],
    ) -> EffectList {
        let entry = |&epoch: &u64| Entry { epoch, content: EntryContent::Opening, request: None };
        let entries = entries.iter().map(entry).collect();
        self.receive(
            from,
            BackupMessage::Copy(EntryBatch { epoch, after, previous, entries, confirmed: 0, sent_at: at(7) }),
        )
    }

    /// Submits a client request for the key `x`.
    pub(crate) fn request(&mut self, update: Update, context: Context) -> EffectList {
        self.request_count += 1;
        let id = RequestId { client: ClientId(0), op: OpId(self.request_count), attempt: 1 };
        let operation = Operation { key: "x".into(), update };
        self.feed(Input::Request(Box::new(Request { id, operation, session: None, context })))
    }

    /// Submits a client write to the key `x`.
    pub(crate) fn write(&mut self, value: i64) -> EffectList {
        self.request(Update::Write(Value::Int(value)), Context::default())
    }

    pub(crate) fn is_primary(&self) -> bool {
        matches!(self.process.role(), BackupRole::Primary(_))
    }

    pub(crate) fn lease(&self) -> Lease {
        self.process.lease(self.clock)
    }

    /// The epoch of each log entry.
    pub(crate) fn epochs(&self) -> Vec<u64> {
        self.process.log().iter().map(|entry| entry.epoch).collect()
    }
}

/// The monotonic clock reading at `ms` milliseconds.
pub(crate) const fn at(ms: u64) -> Monotonic {
    Monotonic(ms * 1_000)
}

/// The messages sent: the recipient, the body, and whether the send waits for a disk write.
pub(crate) fn sent(effects: &EffectList) -> Vec<(u8, BackupMessage, bool)> {
    let one = |effect: &Effect<Backup>| match effect {
        Effect::Send { to, body, after } => Some((to.0, body.clone(), after.is_some())),
        _ => None,
    };
    effects.iter().filter_map(one).collect()
}

pub(crate) fn client_replies(effects: &EffectList) -> Vec<Reply> {
    let one =
        |effect: &Effect<Backup>| if let Effect::Reply { reply, .. } = effect { Some(reply.clone()) } else { None };
    effects.iter().filter_map(one).collect()
}

/// The trace notes among the effects.
pub(crate) fn notes(effects: &EffectList) -> Vec<BackupNote> {
    let one = |effect: &Effect<Backup>| if let Effect::Note(note) = effect { Some(note.clone()) } else { None };
    effects.iter().filter_map(one).collect()
}
