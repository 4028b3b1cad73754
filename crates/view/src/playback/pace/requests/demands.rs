//! What asks for screen time at the playground's pace: tokens in flight, timers that run out, and turning points.
//!
//! The first request or election of each kind gets its full time, and so does whatever the user starts. Repeats play twice as fast, and
//! so does all that gets time while a majority [recovers](super::recovery).

use netsplit_sim::base::{ClientId, NodeId, OpId, RecordId, SimDuration, SimTime};
use netsplit_sim::sim::{Command, DropReason, Outcome};

use super::recovery::{OUTCOME_KNOWN, helps_to_elect, is_in_minority, is_recovering, sending, takes_effect, wins};
use crate::playback::pace::curve::SCALE;
use crate::playback::pace::distances::MessageDistances;
use crate::trace::index::{
    KeyEvent, KeyEventKind, LeadershipRole, MessageKind, MessageOutcome, MessageSpan, TraceIndex, TracePoint,
};

/// The speed that a token asks for, in pixels per second.
const TOKEN_SPEED: u64 = 450;
/// The speed that no token exceeds if it sets the pace. It is just under 15 pixels per frame.
const MAX_TOKEN_SPEED: u64 = 850;
/// How much longer than the straight line a route may be, as when a token first rolls round its sender, in pixels.
const ROLL_DISTANCE: u64 = 100;
/// The same for a request that is forwarded, which may have to go halfway round.
const FORWARD_ROLL_DISTANCE: u64 = 135;

/// The rate on a map, at which 100 ms take 1.05 s, in nanoseconds per second.
pub(super) const MAP_RATE: u64 = 95_000_000;
/// The rate while a timer runs out.
const COUNTDOWN_RATE: u64 = 90_000_000;

// Screen times, in microseconds.
const FLIGHT_US: (u64, u64) = (500_000, 1_100_000);
const MIN_FLIGHT_US: u64 = 260_000;
const CLIENT_HOP_US: u64 = 450_000;
const CLIENT_HOP_ON_MAP_US: u64 = 320_000;
const RETURNED_VALUE_US: u64 = 700_000;
const MAX_COUNTDOWN_US: u64 = 1_100_000;
const HOLD_US: u64 = 500_000;
const CROWN_US: u64 = 1_100_000;

/// How much of the end of a countdown is slowed. The planner must know this much of the future.
const COUNTDOWN_SHOWN: SimDuration = SimDuration::from_millis(500);
/// Messages of a kind that serve no request count as its first if they follow the very first within this time.
const FIRST_EXCHANGE: SimDuration = SimDuration::from_millis(500);
/// A write that gets stuck is followed for this long, and not through its retries.
const STUCK_WRITE_SHOWN: SimDuration = SimDuration::from_millis(150);
/// How many earlier messages are searched for the last that a node heard.
const MESSAGES_SEARCHED: usize = 256;

/// A request for screen time.
#[derive(Clone, Copy, Debug)]
pub(super) enum Demand {
    /// This period is to be played at no more than `rate`, in nanoseconds per second.
    Rate {
        from: SimTime,
        until: SimTime,
        rate: u64,
    },
    Hold {
        at: SimTime,
        screen_us: u64,
    },
}

impl Demand {
    /// When it begins and ends.
    pub(super) fn edges(&self) -> [SimTime; 2] {
        match *self {
            Self::Rate { from, until, .. } => [from, until],
            Self::Hold { at, .. } => [at, at],
        }
    }
}

/// Reads the demands from the trace index, as far as it can't change any more.
#[derive(Clone, Debug)]
pub(super) struct Demands {
    /// Where the plan begins.
    start: SimTime,
    /// The only request that gets time, if the user has picked one.
    pub(super) followed: Option<OpId>,
    open: Vec<Demand>,
    /// The places of the first message and the first key event that haven't been read.
    next_message: usize,
    next_event: Option<usize>,
    /// Each client's first read and first write since the start.
    first_requests: Vec<(ClientId, bool, OpId)>,
    /// When each kind of message was first sent without serving a request.
    first_kinds: Vec<(MessageKind, SimTime)>,
    has_shown_countdown: bool,
    /// The first write that is stuck in the minority while the majority recovers.
    stuck_write: Option<OpId>,
    has_shown_stuck_write: bool,
    /// The tokens that get no time, in the order of their sending.
    skipped: Vec<RecordId>,
    distances: MessageDistances,
}

impl Demands {
    pub(super) fn new(start: SimTime, followed: Option<OpId>) -> Self {
        Self {
            start,
            followed,
            open: Vec::new(),
            next_message: 0,
            next_event: None,
            first_requests: Vec::new(),
            first_kinds: Vec::new(),
            has_shown_countdown: false,
            stuck_write: None,
            has_shown_stuck_write: false,
            skipped: Vec::new(),
            distances: MessageDistances::default(),
        }
    }

    pub(super) fn all(&self) -> &[Demand] {
        &self.open
    }

    pub(super) fn forget_before(&mut self, time: SimTime) {
        self.open.retain(|demand| demand.edges()[1] >= time);
    }

    /// Whether a message that usually sets the pace gets no time.
    pub(super) fn skips(&self, message: RecordId) -> bool {
        self.skipped.binary_search(&message).is_ok()
    }

    /// Reads the demands that begin before `wanted`, as far as the run is known. Returns the time before which none is missing.
    pub(super) fn read(&mut self, index: &TraceIndex, known_through: SimTime, wanted: SimTime) -> SimTime {
        let halted_at = index.halted_at();
        let known = halted_at.map_or(known_through.0.saturating_sub(OUTCOME_KNOWN.0), |_| u64::MAX);
        let mut read_before = (wanted + COUNTDOWN_SHOWN).min(SimTime(known));
        while let Some(span) = index.messages().get(self.next_message).filter(|span| span.sent_at < read_before) {
            match span.end.map(|end| end.at).or(halted_at) {
                _ if index.was_held(span) => {}
                Some(end) if end > self.start && span.sets_pace() => self.add_flight(index, span, end),
                Some(_) => {}
                // Only its arrival tells whether it matters.
                None => {
                    read_before = span.sent_at;
                    break;
                }
            }
            self.next_message += 1;
        }
        let mut next = self.next_event.unwrap_or_else(|| index.first_event_at(self.start));
        while let Some(event) = index.key_events().get(next).filter(|event| event.when.at < read_before) {
            self.add_event(index, event);
            next += 1;
        }
        self.next_event = Some(next);
        SimTime(read_before.0.saturating_sub(COUNTDOWN_SHOWN.0))
    }

    fn add_flight(&mut self, index: &TraceIndex, span: &MessageSpan, end: SimTime) {
        let is_lost =
            matches!(span.end.map(|it| it.how), Some(MessageOutcome::Dropped(DropReason::Cut | DropReason::Lost)));
        let Some(is_full) = self.attention(index, span, is_lost).filter(|_| end > span.sent_at) else {
            return self.skipped.push(span.message);
        };
        let length = end.since(span.sent_at).0;
        let distance = self.distances.distance(index, span) / if is_lost { 2 } else { 1 };
        let is_read = span.serves.and_then(|op| index.operation(op)).is_some_and(|it| it.operation.update.is_read());
        let is_between_nodes = span.from.node().and(span.to.node()).is_some();
        let full = match (is_between_nodes, index.is_on_map()) {
            (true, true) => (u128::from(length) * SCALE / u128::from(MAP_RATE)) as u64,
            (true, false) => (distance * 1_000_000 / TOKEN_SPEED).clamp(FLIGHT_US.0, FLIGHT_US.1),
            (false, true) => CLIENT_HOP_ON_MAP_US,
            (false, false) if is_read && span.kind == MessageKind::Reply => RETURNED_VALUE_US,
            (false, false) => CLIENT_HOP_US,
        };
        // A client's route bends, and goes on to a button of its card.
        let roll = match span.kind {
            MessageKind::Forward => FORWARD_ROLL_DISTANCE,
            kind if kind.is_reply() && is_between_nodes => 0,
            _ => ROLL_DISTANCE,
        };
        let least = MIN_FLIGHT_US.max((distance + roll) * 1_000_000 / MAX_TOKEN_SPEED);
        let screen_us = if is_full { full } else { full / 2 }.max(least);
        self.open.push(Demand::Rate { from: span.sent_at, until: end, rate: rate_for(length, screen_us) });
    }

    /// Whether a token gets its full time, or half of that. `None` if it gets none.
    fn attention(&mut self, index: &TraceIndex, span: &MessageSpan, is_lost: bool) -> Option<bool> {
        if self.followed.is_some() {
            return (span.subject() == self.followed).then_some(true);
        }
        let request = span.subject().and_then(|op| index.operation(op));
        if request.is_none_or(|it| !it.is_scheduled) && is_recovering(index, sending(span)) {
            let is_shown = match request {
                None => !is_lost && (helps_to_elect(index, span) || changes_data(span)),
                Some(read) if read.operation.update.is_read() => false,
                Some(write) if takes_effect(write, span.sent_at) => !is_lost,
                Some(write) => {
                    is_in_minority(index, span.from.node().or(span.to.node()), span.message)
                        && *self.stuck_write.get_or_insert(write.op) == write.op
                        && span.sent_at <= write.invoked_at + STUCK_WRITE_SHOWN
                }
            };
            return is_shown.then_some(false);
        }
        // A minority calls one election after another, its requests get stuck alike, and a leader keeps sending into the tear.
        let is_futile = is_lost
            || is_in_minority(index, span.from.node().or(span.to.node()), span.message)
                && request.is_none_or(|it| !takes_effect(it, span.sent_at));
        let is_first = self.is_first(index, span);
        (is_first || !is_futile).then_some(is_first)
    }

    /// Whether a message is the first of its kind, or belongs to a request that is.
    fn is_first(&mut self, index: &TraceIndex, span: &MessageSpan) -> bool {
        let Some(request) = span.subject().and_then(|op| index.operation(op)) else {
            if self.first_kinds.iter().all(|(kind, _)| *kind != span.kind) {
                self.first_kinds.push((span.kind, span.sent_at));
            }
            let is_soon_after = |first: SimTime| span.sent_at <= first + FIRST_EXCHANGE;
            return self.first_kinds.iter().any(|(kind, first)| *kind == span.kind && is_soon_after(*first));
        };
        let kind = (request.client, request.operation.update.is_read());
        if request.invoked_at >= self.start && self.first_requests.iter().all(|it| (it.0, it.1) != kind) {
            self.first_requests.push((kind.0, kind.1, request.op));
        }
        self.is_first_request(index, request.op)
    }

    fn is_first_request(&self, index: &TraceIndex, op: OpId) -> bool {
        self.first_requests.iter().any(|it| it.2 == op) || index.operation(op).is_some_and(|it| it.is_scheduled)
    }

    fn add_event(&mut self, index: &TraceIndex, event: &KeyEvent) {
        let is_hurried = || is_recovering(index, event.when);
        let for_request = |op: OpId| match index.operation(op) {
            Some(request) if !request.is_scheduled && is_hurried() => {
                (!request.operation.update.is_read()).then_some(HOLD_US / 3)
            }
            _ => Some(if self.is_first_request(index, op) { HOLD_US } else { HOLD_US / 2 }),
        };
        let screen_us = match &event.kind {
            KeyEventKind::Committed { request: Some(request), .. } if self.followed == Some(request.op) => {
                Some(HOLD_US)
            }
            _ if self.followed.is_some() => None,
            KeyEventKind::Command(command) if command.cuts_links() => Some(HOLD_US),
            KeyEventKind::Command(Command::HealAll | Command::HealMany(_)) => Some(HOLD_US),
            KeyEventKind::Committed { request: Some(request), .. } if !index.is_on_map() => for_request(request.op),
            KeyEventKind::OperationEnded { op, outcome: Outcome::Ok { .. }, .. } => for_request(*op),
            KeyEventKind::Elected { .. } => Some(CROWN_US),
            KeyEventKind::StepsDown { was: LeadershipRole::Leader, .. } => Some(HOLD_US),
            // Later writes get stuck in the same way.
            KeyEventKind::TooFewAcks { request: Some(request), .. } if !self.has_shown_stuck_write => {
                let hold = for_request(request.op);
                self.has_shown_stuck_write = true;
                hold
            }
            KeyEventKind::Campaigns { node, is_transfer: false, .. }
                if !self.has_shown_countdown
                    && !is_in_minority(index, Some(*node), event.when.record)
                    && (!is_hurried() || wins(index, *node, event.when)) =>
            {
                self.has_shown_countdown = true;
                self.add_countdown(index, *node, event.when);
                Some(HOLD_US / 3)
            }
            _ => None,
        };
        self.open.extend(screen_us.map(|screen_us| Demand::Hold { at: event.when.at, screen_us }));
    }

    /// Slows the time in which a node has heard nothing, before its timer expires.
    fn add_countdown(&mut self, index: &TraceIndex, node: NodeId, expiry: TracePoint) {
        let earlier = &index.messages()[..index.messages().partition_point(|span| span.message < expiry.record)];
        let from_leader = |span: &&MessageSpan| {
            span.to == node.into() && matches!(span.kind, MessageKind::Heartbeat | MessageKind::Append)
        };
        let ends = earlier.iter().rev().take(MESSAGES_SEARCHED).filter(from_leader).filter_map(|span| span.end);
        let heard = ends
            .filter(|end| end.how == MessageOutcome::Delivered && end.record < expiry.record)
            .map(|end| end.at)
            .max();
        let from =
            SimTime(expiry.at.0.saturating_sub(COUNTDOWN_SHOWN.0)).max(heard.unwrap_or_default()).max(self.start);
        let rate = rate_for(expiry.at.since(from).0, MAX_COUNTDOWN_US).max(COUNTDOWN_RATE);
        self.open.push(Demand::Rate { from, until: expiry.at, rate });
    }
}

/// Whether a message that serves no request may still change what a node shows.
fn changes_data(span: &MessageSpan) -> bool {
    span.write_count > 0 || matches!(span.kind, MessageKind::Snapshot | MessageKind::Version)
}

/// The rate at which a simulated length takes a screen time, both in microseconds.
fn rate_for(length: u64, screen_us: u64) -> u64 {
    (u128::from(length) * SCALE / u128::from(screen_us)).max(1) as u64
}
