//! A follower: it accepts its leader's epoch, adopts its history, and then logs and applies what it broadcasts.

use netsplit_sim::base::NodeId;
use netsplit_view::facts::phase_board::VISIBLE_ENTRIES;

use super::connection::{Connection, ConnectionId, Port};
use super::history::{Edit, Epoch, Index, Transaction};
use super::message::{Message, Note, Packet};
use super::node::{AfterWrite, Out, SILENCE_TIMER, State, TICK_TIMER, Zab, refuse};
use super::settings::Break;
use super::sync::{SyncMode, Transfer};

#[derive(Clone, Debug)]
pub(super) struct Following {
    leader: NodeId,
    port: Port,
    /// `None` until the leader has answered.
    connection: Option<Connection>,
    /// The leader's history, until NEWLEADER comes.
    transfer: Option<Box<Transfer>>,
    /// Whether UPTODATE has come.
    pub(super) is_serving: bool,
    /// The epoch that it has sent ACKEPOCH for. Only the board reads this and `adoption`.
    pub(super) accepted_epoch: Option<Epoch>,
    pub(super) adoption: Option<Adoption>,
}

/// How a follower adopted its leader's history.
#[derive(Clone, Debug)]
pub(super) struct Adoption {
    pub(super) mode: SyncMode,
    /// The last few of the transactions that TRUNC made it drop.
    pub(super) truncated: Vec<Transaction>,
    /// The leader's transactions came after this index, and ended at `last_index`.
    pub(super) kept: Index,
    pub(super) last_index: Index,
}

impl Following {
    pub(super) fn close(&self, out: &mut Out) {
        out.send(self.leader, Message::Close { port: self.port });
    }

    /// The connection with this id, if it is its own. The leader's first message completes it.
    fn connection(&mut self, id: ConnectionId) -> Option<&mut Connection> {
        let leader = self.leader;
        let own =
            (id.follower == self.port).then(|| self.connection.get_or_insert_with(|| Connection::new(id, leader)));
        own.filter(|it| it.id == id)
    }
}

impl Zab {
    pub(super) fn begin_following(&mut self, out: &mut Out) {
        let (leader, port) = (self.vote.leader, self.open_port());
        let following = Following {
            leader,
            port,
            connection: None,
            transfer: None,
            is_serving: false,
            accepted_epoch: None,
            adoption: None,
        };
        self.change_state(State::Following(following), out);
        out.note(Note::Follows { leader, epoch: self.current_epoch });
        out.set_timer_exactly(SILENCE_TIMER, self.config.timeout(false));
        self.connect(out);
    }

    /// Sends FOLLOWERINFO, until the leader answers.
    pub(super) fn connect(&self, out: &mut Out) {
        if let State::Following(Following { leader, port, connection: None, .. }) = self.state {
            out.send(leader, Message::FollowerInfo { port, accepted_epoch: self.accepted_epoch });
            out.set_timer_exactly(TICK_TIMER, self.config.finalize_wait);
        }
    }

    pub(super) fn tell_leader(&mut self, packet: Packet, out: &mut Out) {
        if let State::Following(Following { connection: Some(connection), accepted_epoch, .. }) = &mut self.state {
            if matches!(packet, Packet::AckEpoch { .. }) {
                *accepted_epoch = Some(self.accepted_epoch);
            }
            connection.send(packet, out);
        }
    }

    pub(super) fn on_leader_message(&mut self, message: Message, out: &mut Out) {
        let State::Following(following) = &mut self.state else { return };
        let leader = following.leader;
        match message {
            Message::Close { port } if port == following.port => return self.look(out),
            Message::Ping { connection, progress } if let Some(own) = following.connection(connection) => {
                own.on_progress(progress, out);
                out.send(leader, Message::PingReply { connection, progress: own.progress() });
            }
            Message::Packet { connection, number, packet } if let Some(own) = following.connection(connection) => {
                own.receive(number, packet).into_iter().for_each(|packet| self.on_leader_packet(packet, out));
            }
            message => return refuse(leader, &message, out),
        }
        if let State::Following(following) = &self.state {
            out.set_timer_exactly(SILENCE_TIMER, self.config.timeout(following.is_serving));
        }
    }

    fn on_leader_packet(&mut self, packet: Packet, out: &mut Out) {
        let State::Following(following) = &mut self.state else { return };
        match packet {
            Packet::LeaderInfo(epoch) => self.on_leader_info(epoch, out),
            Packet::Transfer(transfer) => following.transfer = Some(transfer),
            Packet::NewLeader(epoch) if let Some(transfer) = following.transfer.take() => {
                self.on_new_leader(epoch, *transfer, out)
            }
            Packet::UpToDate(zxid) => {
                following.is_serving = true;
                self.commit(self.history.index_through(zxid), out);
            }
            Packet::Proposal(index, transaction) => {
                self.edit_history(
                    Edit { snapshot: None, keeps: self.history.last_index(), appends: vec![transaction] },
                    out,
                );
                self.after_writes(AfterWrite::TellLeader(Packet::Ack(self.current_epoch, index)));
            }
            Packet::Commit(zxid) => self.commit(self.history.index_through(zxid), out),
            Packet::Synced(request) => self.complete(request, None, out),
            _ => {}
        }
    }

    fn on_leader_info(&mut self, epoch: Epoch, out: &mut Out) {
        if epoch < self.accepted_epoch {
            out.note(Note::RefusesEpoch(epoch));
            return self.look(out);
        }
        let current_epoch = (epoch > self.accepted_epoch).then_some(self.current_epoch);
        if current_epoch.is_some() {
            self.accept_epoch(epoch, out);
        }
        self.after_writes(AfterWrite::TellLeader(Packet::AckEpoch { current_epoch, last: self.history.last_zxid() }));
    }

    /// Persists the history, stores `currentEpoch` and acknowledges, in that order.
    fn on_new_leader(&mut self, epoch: Epoch, transfer: Transfer, out: &mut Out) {
        let Transfer { mode, snapshot, transactions: appends } = transfer;
        let keeps = match (&snapshot, mode) {
            (Some(snapshot), _) => snapshot.index,
            (None, SyncMode::Trunc(zxid)) => self.history.index_through(zxid),
            (None, _) => self.history.last_index(),
        };
        if let State::Following(following) = &mut self.state {
            let last = self.history.last_index();
            let shown_from = keeps.max(last.saturating_sub(VISIBLE_ENTRIES as Index));
            let truncated = self.history.after(shown_from).filter(|_| snapshot.is_none()).cloned().collect();
            following.adoption =
                Some(Adoption { mode, truncated, kept: keeps, last_index: keeps + appends.len() as Index });
        }
        let is_epoch_first = self.config.breaks(Break::EpochBeforeHistory);
        if is_epoch_first {
            self.enter_epoch(epoch, out);
        }
        if mode != SyncMode::Diff || !appends.is_empty() {
            self.edit_history(Edit { snapshot, keeps, appends }, out);
        }
        if !is_epoch_first {
            self.enter_epoch(epoch, out);
        }
        let ack = Packet::AckNewLeader(epoch, self.history.last_index());
        match self.config.breaks(Break::AcknowledgeBeforePersisting) {
            true => self.tell_leader(ack, out),
            false => self.after_writes(AfterWrite::TellLeader(ack)),
        }
    }
}
