//! A minimal second protocol: a max-register. Each node keeps the greatest number that it has seen, persists it and
//! gossips it to its peers. It shows that the kernel is independent of any protocol. It is also the probe for the
//! kernel's semantics, because a test can make a node do specific things through the key of a request.

use netsplit_sim::base::{LocalTime, NodeId, NodeSet, PersistToken, RequestId, SimDuration, TimeSpan, TimerId, WaitId};
use netsplit_sim::protocol::{
    Context, Effects, Input, Key, Observation, Protocol, Refusal, Reply, Request, Role, Update, Value,
};
use serde::{Deserialize, Serialize};

/// Fires when the next gossip round is due.
pub const ROUND_TIMER: TimerId = TimerId(0);
/// Fires after the delay given in an `alarm` request.
pub const ALARM_TIMER: TimerId = TimerId(1);
/// Fires when a reply that a test asked to delay is due.
pub const LATE_TIMER: TimerId = TimerId(2);

/// The interval between gossip rounds. With `None`, nodes send only when a request tells them to.
#[derive(Clone, Debug, Default)]
pub struct Rounds(pub Option<TimeSpan>);

/// A node's durable state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GossipDurable {
    pub greatest: i64,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum GossipMessage {
    /// The greatest number known to the sender.
    Offer(i64),
    /// Acknowledges an offer, once the receiver's value is durable.
    Taken(i64),
    /// A number that only tests look at.
    Ping(u64),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum GossipNote {
    /// The node started with this number on disk.
    Woke(i64),
    /// The timer with this id fired at this local time.
    Rang(u8, LocalTime),
    /// The value increased to this number.
    Grew(i64),
    /// A ping arrived.
    Pinged(u64),
    /// A write is durable.
    Durable(u64),
}

/// One node.
#[derive(Clone, Debug)]
pub struct Gossip {
    id: NodeId,
    peers: NodeSet,
    rounds: Rounds,
    greatest: i64,
    token: u64,
    late: Option<(RequestId, Reply)>,
}

impl Protocol for Gossip {
    type Config = Rounds;
    type Durable = GossipDurable;
    type Change = i64;
    type Message = GossipMessage;
    type Note = GossipNote;

    fn new(id: NodeId, members: NodeSet, rounds: &Rounds) -> Self {
        Self { id, peers: members.without(id), rounds: rounds.clone(), greatest: 0, token: 0, late: None }
    }

    fn handle(&mut self, now: LocalTime, input: Input<Self>, out: &mut Effects<Self>) {
        match input {
            Input::Start(kept) => {
                self.greatest = kept.greatest;
                out.note(GossipNote::Woke(self.greatest));
                self.next_round(out);
            }
            Input::Message { from, body } => self.on_message(from, body, out),
            Input::Timer(timer) => self.on_timer(timer, now, out),
            Input::Request(request) => self.on_request(&request, out),
            Input::Order(_) | Input::Typed(_) => {}
            Input::Persisted(PersistToken(token)) => out.note(GossipNote::Durable(token)),
        }
    }

    fn preload(kept: &mut GossipDurable, _: NodeSet, data: &[(Key, Value)]) {
        for (_, value) in data {
            if let Value::Int(number) = value {
                kept.greatest = kept.greatest.max(*number);
            }
        }
    }

    fn write(kept: &mut GossipDurable, number: i64) {
        kept.greatest = number;
    }

    fn observe(&self) -> Observation {
        let (last_index, commit_index, applied_index) = (self.greatest.unsigned_abs(), 0, 0);
        Observation { role: Role::Replica, epoch: 0, leader: None, last_index, commit_index, applied_index }
    }

    fn values(&self, _key: &Key) -> Vec<Value> {
        vec![Value::Int(self.greatest)]
    }

    fn is_heartbeat(word: &GossipMessage) -> bool {
        matches!(word, GossipMessage::Offer(_))
    }
}

impl Gossip {
    pub fn greatest(&self) -> i64 {
        self.greatest
    }

    fn next_round(&mut self, out: &mut Effects<Self>) {
        if let Some(span) = self.rounds.0 {
            out.set_timer(ROUND_TIMER, span);
        }
    }

    fn on_timer(&mut self, timer: TimerId, now: LocalTime, out: &mut Effects<Self>) {
        out.note(GossipNote::Rang(timer.0, now));
        match timer {
            ROUND_TIMER => {
                self.next_round(out);
                self.offer(out);
            }
            LATE_TIMER => {
                if let Some((request, reply)) = self.late.take() {
                    out.reply(request, reply, None);
                }
            }
            _ => {}
        }
    }

    fn offer(&mut self, out: &mut Effects<Self>) {
        for peer in self.peers.iter() {
            out.send(peer, GossipMessage::Offer(self.greatest));
        }
    }

    fn on_message(&mut self, from: NodeId, word: GossipMessage, out: &mut Effects<Self>) {
        match word {
            GossipMessage::Offer(number) => {
                let token = self.raise_to(number, out);
                out.send_after(token, from, GossipMessage::Taken(number));
            }
            GossipMessage::Taken(number) => out.answered(from, value_wait(number)),
            GossipMessage::Ping(number) => out.note(GossipNote::Pinged(number)),
        }
    }

    /// Raises the value to `number` and persists it, if it is greater. Returns the token of the latest disk write, if
    /// any.
    fn raise_to(&mut self, number: i64, out: &mut Effects<Self>) -> Option<PersistToken> {
        if number > self.greatest {
            self.greatest = number;
            out.note(GossipNote::Grew(number));
            self.persist(number, out);
        }
        (self.token > 0).then_some(PersistToken(self.token))
    }

    fn persist(&mut self, number: i64, out: &mut Effects<Self>) -> PersistToken {
        self.token += 1;
        out.persist(PersistToken(self.token), number);
        PersistToken(self.token)
    }

    /// The key `x` is the register itself. Other keys are instructions from the test.
    fn on_request(&mut self, request: &Request, out: &mut Effects<Self>) {
        let id = request.id;
        let number = match request.operation.update {
            Update::Write(Value::Int(number)) => number,
            _ => 0,
        };
        match request.operation.key.name().as_ref() {
            "burst" => (1..=number.unsigned_abs()).for_each(|at| self.ping_all(at, None, out)),
            "gate" => self.gate_out_of_order(out),
            "alarm" => out.set_timer_exactly(ALARM_TIMER, SimDuration(number.unsigned_abs())),
            "silence" => return,
            "late" => return self.reply_later(id, Reply::done(), number, out),
            "late-no" => {
                return self.reply_later(id, Reply::Refused(Refusal::Unavailable), number, out);
            }
            "no" => return out.reply(id, Reply::Refused(Refusal::Unavailable), None),
            "try" => {
                let hint = Some(NodeId(number.unsigned_abs() as u8));
                return out.reply(id, Reply::Refused(Refusal::NotLeader { hint }), None);
            }
            "context" => return out.reply(id, echo(request), None),
            "everybody" => return self.wait_for_everybody(id, number, out),
            _ if request.operation.update.is_read() => {
                return out.reply(id, Reply::read(Some(Value::Int(self.greatest))), None);
            }
            _ => {
                let token = self.raise_to(number, out);
                return out.reply(id, Reply::done(), token);
            }
        }
        out.reply(id, Reply::done(), None);
    }

    fn ping_all(&self, number: u64, after: Option<PersistToken>, out: &mut Effects<Self>) {
        for peer in self.peers.iter() {
            out.send_after(after, peer, GossipMessage::Ping(number));
        }
    }

    /// Starts two disk writes and queues a ping behind each, the ping for the second write first. A third ping waits
    /// for neither.
    fn gate_out_of_order(&mut self, out: &mut Effects<Self>) {
        let first = self.persist(self.greatest, out);
        let second = self.persist(self.greatest, out);
        self.ping_all(2, Some(second), out);
        self.ping_all(1, Some(first), out);
        self.ping_all(0, None, out);
    }

    fn reply_later(&mut self, id: RequestId, reply: Reply, after_us: i64, out: &mut Effects<Self>) {
        self.late = Some((id, reply));
        out.set_timer_exactly(LATE_TIMER, SimDuration(after_us.unsigned_abs()));
    }

    /// Stores the number, offers it to every peer and waits for all of them. Never replies to the client.
    fn wait_for_everybody(&mut self, id: RequestId, number: i64, out: &mut Effects<Self>) {
        self.raise_to(number, out);
        out.wait(value_wait(number), Some(id), self.peers, self.peers.len() as u8);
        self.offer(out);
    }

    pub fn id(&self) -> NodeId {
        self.id
    }
}

/// Returns the client's context with one more byte, so that a test can see it make the round trip.
fn echo(request: &Request) -> Reply {
    let mut bytes = request.context.0.as_deref().unwrap_or_default().to_vec();
    bytes.push(bytes.len() as u8);
    let seen = Value::Int(bytes.len() as i64);
    Reply::Done { values: vec![seen], context: Context(Some(bytes.into())), swapped: true }
}

/// The id of the wait for the peers to acknowledge `number`.
fn value_wait(number: i64) -> WaitId {
    WaitId { kind: 0, number: number.unsigned_abs() }
}
