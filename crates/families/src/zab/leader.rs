//! A leader's followers, and the two phases before it may propose anything: discovery and synchronization.

use std::collections::{BTreeMap, VecDeque};
use std::ops::RangeInclusive;

use netsplit_sim::base::{Monotonic, NodeId, NodeSet, RequestId, SimDuration};

use super::broadcast::wait_for;
use super::connection::{Connection, ConnectionId, Port};
use super::history::{Epoch, Index, Snapshot, Zxid};
use super::message::{Message, Note, Packet};
use super::node::{AfterWrite, Out, SILENCE_TIMER, State, TICK_TIMER, Zab, refuse};
use super::settings::Break;
use super::sync::{SyncMode, Transfer};

#[derive(Clone, Debug)]
pub(super) struct Leading {
    pub(super) phase: Phase,
    /// The nodes that have completed this phase, itself included.
    pub(super) ready: NodeSet,
    /// The highest `acceptedEpoch` that it has been told.
    highest_epoch: Epoch,
    pub(super) followers: BTreeMap<NodeId, Follower>,
    /// How much of its history each node has acknowledged, itself included.
    pub(super) acknowledged: BTreeMap<NodeId, Index>,
    /// The syncs that wait for a commit, with the node that asked.
    pub(super) syncs: VecDeque<(Index, NodeId, RequestId)>,
    is_between_ticks: bool,
    /// Whether the last follower that it lost had fallen silent, rather than left.
    has_timed_out: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Phase {
    /// It waits for a quorum's FOLLOWERINFO.
    Connecting,
    StoringEpoch,
    /// It waits for a quorum's ACKEPOCH.
    Discovery,
    /// It waits for a quorum to acknowledge NEWLEADER.
    Synchronization,
    Broadcast,
}

#[derive(Clone, Debug)]
pub(super) struct Follower {
    pub(super) connection: Connection,
    pub(super) stage: Stage,
    heard_at: Monotonic,
}

/// How far a follower has got. One that joins late goes through the same stages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Stage {
    Connected,
    SentEpoch,
    /// Its history ends with this zxid.
    AcceptedEpoch(Zxid),
    /// From here on, it gets every proposal and commit.
    SentHistory,
    Synchronized,
    Serving,
}

impl Leading {
    /// Closes its connections, and stops waiting for its `outstanding` proposals.
    pub(super) fn close(&self, outstanding: RangeInclusive<Index>, out: &mut Out) {
        self.followers.values().for_each(|it| it.connection.close(out));
        outstanding.for_each(|index| out.end_wait(wait_for(index)));
    }

    fn follower(&mut self, node: NodeId, id: ConnectionId, now: Monotonic) -> Option<&mut Follower> {
        let follower = self.followers.get_mut(&node).filter(|it| it.connection.id == id)?;
        follower.heard_at = now;
        Some(follower)
    }
}

impl Zab {
    pub(super) fn begin_leading(&mut self, out: &mut Out) {
        let leading = Leading {
            phase: Phase::Connecting,
            ready: NodeSet::EMPTY.with(self.id),
            highest_epoch: self.accepted_epoch,
            followers: BTreeMap::new(),
            acknowledged: BTreeMap::new(),
            syncs: VecDeque::new(),
            is_between_ticks: false,
            has_timed_out: false,
        };
        self.change_state(State::Leading(leading), out);
        out.note(Note::Wins);
        out.set_timer_exactly(SILENCE_TIMER, self.config.timeout(false));
        out.set_timer_exactly(TICK_TIMER, self.config.ping_interval());
        self.advance(out);
    }

    pub(super) fn on_follower_message(&mut self, from: NodeId, message: Message, out: &mut Out) {
        let State::Leading(leading) = &mut self.state else { return };
        let port_now = leading.followers.get(&from).map(|it| it.connection.id.follower);
        match message {
            // It is a duplicate, or was delayed until the follower had connected again.
            Message::FollowerInfo { port, .. } if port_now >= Some(port) => {}
            Message::FollowerInfo { port, accepted_epoch } => self.on_follower_info(from, port, accepted_epoch, out),
            Message::Close { port } if port_now == Some(port) => {
                leading.followers.remove(&from);
                leading.has_timed_out = false;
            }
            Message::PingReply { connection, progress }
                if let Some(it) = leading.follower(from, connection, self.now) =>
            {
                it.connection.on_progress(progress, out);
            }
            Message::Packet { connection, number, packet }
                if let Some(it) = leading.follower(from, connection, self.now) =>
            {
                it.connection.receive(number, packet).into_iter().for_each(|it| self.on_follower_packet(from, it, out));
            }
            message => refuse(from, &message, out),
        }
    }

    fn on_follower_info(&mut self, from: NodeId, port: Port, accepted_epoch: Epoch, out: &mut Out) {
        let connection = Connection::new(ConnectionId { follower: port, leader: self.open_port() }, from);
        let State::Leading(leading) = &mut self.state else { return };
        leading.followers.insert(from, Follower { connection, stage: Stage::Connected, heard_at: self.now });
        if leading.phase == Phase::Connecting {
            leading.ready.insert(from);
            leading.highest_epoch = leading.highest_epoch.max(accepted_epoch);
        }
        self.advance(out);
    }

    fn on_follower_packet(&mut self, from: NodeId, packet: Packet, out: &mut Out) {
        let State::Leading(leading) = &mut self.state else { return };
        let Some(follower) = leading.followers.get_mut(&from) else { return };
        match packet {
            Packet::AckEpoch { current_epoch, last } => {
                follower.stage = Stage::AcceptedEpoch(last);
                if let Some(epoch) = current_epoch.filter(|_| leading.phase == Phase::Discovery) {
                    let checks =
                        !self.config.breaks(Break::ElectById) && !self.config.breaks(Break::IgnoreCurrentEpoch);
                    if checks && (epoch, last) > (self.current_epoch, self.history.last_zxid()) {
                        out.note(Note::RejectsFollowerAhead(from));
                        follower.connection.close(out);
                        leading.followers.remove(&from);
                        return;
                    }
                    leading.ready.insert(from);
                }
                self.advance(out);
            }
            Packet::AckNewLeader(_, index) => {
                follower.stage = Stage::Synchronized;
                leading.ready.insert(from);
                self.on_ack(from, index, out);
                self.advance(out);
            }
            Packet::Ack(_, index) => self.on_ack(from, index, out),
            Packet::Request(proposal) => self.propose(proposal, out),
            Packet::Sync(request) => self.sync(from, request, out),
            _ => {}
        }
    }

    pub(super) fn propose_epoch(&mut self, out: &mut Out) {
        if let State::Leading(leading) = &mut self.state {
            (leading.phase, leading.ready) = (Phase::Discovery, NodeSet::EMPTY.with(self.id));
            self.advance(out);
        }
    }

    pub(super) fn count_itself(&mut self, index: Index, out: &mut Out) {
        self.on_ack(self.id, index, out);
        if let State::Leading(leading @ Leading { phase: Phase::Synchronization, .. }) = &mut self.state {
            leading.ready.insert(self.id);
            self.advance(out);
        }
    }

    /// Moves to the next phase if a quorum has completed this one, and sends each follower what is due to it.
    fn advance(&mut self, out: &mut Out) {
        let quorum = self.quorum();
        let State::Leading(leading) = &mut self.state else { return };
        let ready = leading.ready;
        match leading.phase {
            _ if ready.len() < quorum || !ready.contains(self.id) => {}
            Phase::Connecting => {
                leading.phase = Phase::StoringEpoch;
                let epoch = leading.highest_epoch + 1;
                self.accept_epoch(epoch, out);
                self.after_writes(AfterWrite::ProposeEpoch);
            }
            Phase::Discovery => {
                (leading.phase, leading.ready) = (Phase::Synchronization, NodeSet::EMPTY);
                self.enter_epoch(self.accepted_epoch, out);
                self.after_writes(AfterWrite::CountItself(self.history.last_index()));
            }
            Phase::Synchronization => {
                leading.phase = Phase::Broadcast;
                out.cancel_timer(SILENCE_TIMER);
                out.note(Note::Established { epoch: self.current_epoch, quorum: ready });
                self.commit(self.history.last_index(), out);
            }
            Phase::StoringEpoch | Phase::Broadcast => {}
        }
        self.others().iter().for_each(|node| self.advance_follower(node, out));
    }

    fn advance_follower(&mut self, node: NodeId, out: &mut Out) {
        let State::Leading(leading) = &self.state else { return };
        let (stage, packets) = match leading.followers.get(&node).map(|it| it.stage) {
            Some(Stage::Connected) if leading.phase >= Phase::Discovery => {
                (Stage::SentEpoch, vec![Packet::LeaderInfo(self.accepted_epoch)])
            }
            Some(Stage::AcceptedEpoch(last)) if leading.phase >= Phase::Synchronization => {
                let transfer = self.transfer_for(last, leading.phase);
                out.note(Note::Synchronizes(node, transfer.mode));
                (Stage::SentHistory, vec![Packet::Transfer(Box::new(transfer)), Packet::NewLeader(self.current_epoch)])
            }
            Some(Stage::Synchronized) if leading.phase == Phase::Broadcast => {
                (Stage::Serving, vec![Packet::UpToDate(self.history.zxid_at(self.committed))])
            }
            _ => return,
        };
        if let State::Leading(leading) = &mut self.state
            && let Some(follower) = leading.followers.get_mut(&node)
        {
            follower.stage = stage;
            packets.into_iter().for_each(|packet| follower.connection.send(packet, out));
        }
    }

    /// What a follower needs whose history ends with the zxid `theirs`.
    pub(super) fn transfer_for(&self, theirs: Zxid, phase: Phase) -> Transfer {
        // A new leader's whole history is about to be committed.
        let last = if phase == Phase::Broadcast { self.committed } else { self.history.last_index() };
        let oldest = last.saturating_sub(self.config.diff_limit.into()).max(self.history.snapshot.index) + 1;
        let cached: Vec<Zxid> = (oldest..=last).map(|index| self.history.zxid_at(index)).collect();
        // A follower without any transaction may have lost the initial data too.
        let mode = match SyncMode::choose(&cached, self.history.zxid_at(last), theirs) {
            SyncMode::Diff if theirs == Zxid::default() => SyncMode::Snap,
            mode => mode,
        };
        let (snapshot, has) = match mode {
            SyncMode::Diff => (None, self.history.index_through(theirs)),
            SyncMode::Trunc(zxid) => (None, self.history.index_through(zxid)),
            SyncMode::Snap => {
                let (index, state) = (self.committed, self.store.clone());
                (Some(Snapshot { index, zxid: self.history.zxid_at(index), state }), index)
            }
        };
        Transfer { mode, snapshot, transactions: self.history.after(has).cloned().collect() }
    }

    /// Pings its followers and drops the silent ones. On every full tick, it steps down unless a quorum is left.
    pub(super) fn on_half_tick(&mut self, out: &mut Out) {
        let (quorum, config, now) = (self.quorum(), &self.config, self.now);
        let State::Leading(leading) = &mut self.state else { return };
        let is_silent =
            |_: &NodeId, it: &mut Follower| now.since(it.heard_at) > config.timeout(it.stage >= Stage::Synchronized);
        for (_, follower) in leading.followers.extract_if(.., is_silent) {
            follower.connection.close(out);
            leading.has_timed_out = true;
        }
        leading.is_between_ticks = !leading.is_between_ticks;
        let left = leading.followers.values().filter(|it| it.stage >= Stage::Synchronized).count() + 1;
        if leading.phase == Phase::Broadcast && !leading.is_between_ticks && left < quorum {
            let after = if leading.has_timed_out { config.timeout(true) } else { SimDuration::ZERO };
            out.note(Note::LosesQuorum { epoch: self.current_epoch, after });
            return self.look(out);
        }
        for Follower { connection, .. } in leading.followers.values() {
            out.send(connection.peer, Message::Ping { connection: connection.id, progress: connection.progress() });
        }
        out.set_timer_exactly(TICK_TIMER, config.ping_interval());
    }
}
