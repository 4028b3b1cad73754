//! The messages that are drawn at one moment, and how far each has got: in flight, sinking into its receiver, or falling after
//! it was dropped.

use netsplit_sim::base::{Endpoint, RecordId, SimDuration, SimTime};
use netsplit_sim::sim::DropReason;

use super::{Face, Form, Scene, smooth};
use crate::facts::{Hue, SeenBy};
use crate::stage::mechanisms::MergeProgress;
use crate::trace::index::{ArrivalEffect, MessageEnd, MessageKind, MessageOutcome, MessageSpan, OperationSpan};

/// How long a token's trail stays after it has arrived, in seconds.
pub(super) const TRAIL_FADE: f32 = 0.45;
/// How long a token takes to sink into its receiver, and a dropped heartbeat to fade.
pub(super) const ABSORB: f32 = 0.18;
/// How long a dropped token falls.
pub(super) const FALL: f32 = 0.85;
/// A flight that takes less than this on screen only leaves a band along its link.
const SHORTEST_FLIGHT: f32 = 0.12;
/// How long such a band stays.
const BAND_VISIBLE: f32 = 0.25;
/// How long an acknowledgement takes to fade once it is no longer needed, and the opacity that it keeps.
const SURPLUS_FADE: (f32, f32) = (0.25, 0.45);

/// How long other tokens take to fade while a merge is worked out, and the opacity that they keep.
const DIMMED: (f32, f32) = (0.3, 0.3);

/// The opacity of other tokens while one request is followed.
const BYSTANDER: f32 = 0.2;

/// The fraction of a message's path that a node or client can see: the start for messages that it sends, and the end
/// for those that it receives.
const VISIBLE_FRACTION: f32 = 0.3;
/// The most tokens in one frame. Beyond that, a busy run would show nothing more, only more slowly.
const MAX_TOKENS: usize = 300;
/// How many messages are searched for those that ended a moment ago, and for the one that a token passes on.
const ENDED_SEARCHED: usize = 600;
const CAUSES_SEARCHED: usize = 64;

/// A message on the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Token {
    /// The trace record of the send, which identifies the message.
    pub message: RecordId,
    pub from: Endpoint,
    pub to: Endpoint,
    pub kind: MessageKind,
    pub face: Face,
    pub phase: Phase,
    /// How far it is or got, from 0 to 1. A message on a cut link is dropped at 0.5.
    pub progress: f32,
    /// The fraction of its way that it covers in a second on screen.
    pub speed: f32,
    /// Whether playback slows down for it. Other tokens fade while they are too fast to follow.
    pub sets_pace: bool,
    /// Less than 1 for an acknowledgement that is no longer needed.
    pub opacity: f32,
    /// Where its sender got it from, if it only passes it on.
    pub came_from: Option<Endpoint>,
    /// The rest of its flight, if a read on the map has got to its receiver first.
    pub to_go: Option<SimDuration>,
}

/// What has become of a token. Ages are seconds on screen.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Phase {
    Flying,
    /// With `lives_on`, its receiver has passed it on or keeps it on its rim, so only its trail is left.
    Arrived {
        age: f32,
        lives_on: bool,
    },
    /// It has brought the losing version of a merge to a replica that has the winner.
    Discarded {
        age: f32,
    },
    Dropped {
        age: f32,
        reason: DropReason,
    },
}

/// A link that tokens of one colour have crossed too fast to be seen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Band {
    /// Its ends, the lower first.
    pub ends: (Endpoint, Endpoint),
    pub hue: Hue,
    /// It is a flag rather than a gradual value, so that a link that stays lit is only rendered once.
    pub is_fading: bool,
}

impl Token {
    /// The token without any motion. `None` if it is nothing but motion.
    pub(super) fn still(self) -> Option<Self> {
        let (phase, progress) = match self.phase {
            _ if self.face.form == Form::Pulse => return None,
            Phase::Flying => (Phase::Flying, 0.5),
            Phase::Arrived { .. } | Phase::Discarded { .. } => return None,
            Phase::Dropped { reason, .. } => (Phase::Dropped { age: FALL / 2.5, reason }, self.progress),
        };
        Some(Self { phase, progress, speed: 0.0, opacity: 1.0, to_go: None, came_from: None, ..self })
    }
}

pub(super) fn tokens_and_bands(scene: &Scene<'_>) -> (Vec<Token>, Vec<Band>) {
    let (index, seen) = (scene.playback.trace_index(), scene.playback.records_at_cursor());
    let flights = scene.playback.session().cluster().flights().into_iter();
    let flying = flights.filter_map(|flight| scene.flying(index.message(flight.message)?, flight.arrives_at));
    let (mut tokens, mut bands): (Vec<Token>, Vec<Band>) = (flying.take(MAX_TOKENS).collect(), Vec::new());
    let sent = &index.messages()[..index.messages().partition_point(|span| span.message.0 < seen)];
    let since = scene.time_before(FALL).max(scene.playback.pace().start());
    for span in sent.iter().rev().take(ENDED_SEARCHED) {
        let Some(end) = span.end.filter(|end| end.record.0 < seen && end.at >= since) else { continue };
        let is_dropped = matches!(end.how, MessageOutcome::Dropped(_));
        // No participant learns that a message was dropped, and only the receiver learns that it arrived.
        if !scene.seen_by.can_see(span.to) || is_dropped && scene.seen_by != SeenBy::Observer {
            continue;
        }
        let age = scene.age(end.at);
        if !is_dropped && scene.age(span.sent_at) - age < SHORTEST_FLIGHT && !index.was_held(span) {
            bands.extend(scene.band(span, age));
        } else if tokens.len() < MAX_TOKENS {
            tokens.extend(scene.ended(span, end));
        }
    }
    netsplit_sim::base::sort_by_key(&mut tokens, |token| token.message);
    // One band covers any number of messages, and only fades once they all do.
    netsplit_sim::base::sort(&mut bands);
    bands.dedup_by_key(|band| (band.ends, band.hue));
    (tokens, bands)
}

impl Scene<'_> {
    fn flying(&self, span: &MessageSpan, arrives_at: SimTime) -> Option<Token> {
        let length = arrives_at.since(span.sent_at).0.max(1) as f32;
        let (progress, speed) = (self.now().since(span.sent_at).0 as f32 / length, self.rate / length);
        // A node or client only sees a message near its own end of the link.
        let is_near = self.seen_by == SeenBy::Observer
            || self.seen_by.can_see(span.from) && progress <= VISIBLE_FRACTION
            || self.seen_by.can_see(span.to) && progress >= 1.0 - VISIBLE_FRACTION;
        if !is_near || self.is_too_fast(span, arrives_at) {
            return None;
        }
        let to_go = self.is_overtaken(span).then(|| arrives_at.since(self.now()));
        Some(Token { progress, speed, to_go, ..self.token(span)? })
    }

    /// Whether a message carries a write across the map, to a node that a client has asked for a read since.
    fn is_overtaken(&self, span: &MessageSpan) -> bool {
        let (all, seen) = (self.playback.trace_index().operations(), self.playback.records_at_cursor());
        let since =
            all[all.partition_point(|it| it.record < span.message)..].iter().take_while(|it| it.record.0 < seen);
        let reads_there = |it: &OperationSpan| {
            it.operation.update.is_read() && it.attempts.first().is_some_and(|first| span.to == first.to.into())
        };
        let is_replication = span.carried_write.is_some() && span.from.node().is_some() && !span.kind.is_reply();
        self.frame.map.is_some()
            && self.seen_by == SeenBy::Observer
            && is_replication
            && since.into_iter().any(reads_there)
    }

    /// Whether a message has brought the merge card's losing version to a replica that has the result.
    fn is_discarded(&self, span: &MessageSpan) -> bool {
        let Some(card) = self.frame.mechanisms.merge.as_ref().filter(|_| span.kind == MessageKind::Version) else {
            return false;
        };
        let loser = card.versions.iter().find(|it| it.is_discarded && it.value != card.result);
        span.to.node().is_some_and(|node| card.merged_at.contains(node))
            && loser.zip(self.face(span)).is_some_and(|(loser, face)| loser.value == face.text)
    }

    /// A token's opacity while the clock holds for a merge: full if it brings the second version, and else dimmed.
    fn during_merge(&self, span: &MessageSpan, usual: f32) -> f32 {
        match self.frame.mechanisms.merge.as_ref().filter(|card| card.progress == MergeProgress::Working) {
            Some(card) if span.to == card.node.into() && span.end.is_some_and(|end| end.at == card.when.at) => 1.0,
            Some(_) => super::mix(usual, DIMMED.1, self.held_for().map_or(1.0, |passed| smooth(passed / DIMMED.0))),
            None => usual,
        }
    }

    /// Whether a token is beside the point: playback doesn't wait for it, or it asks on behalf of a read that has had its answer.
    fn is_aside(&self, span: &MessageSpan) -> bool {
        let request = span.serves.and_then(|op| self.playback.trace_index().operation(op));
        let end = request.filter(|it| it.operation.update.is_read()).and_then(|it| it.ended.as_ref());
        let is_answered = end.is_some_and(|(end, _)| end.record.0 < self.playback.records_at_cursor());
        span.sets_pace() && !self.playback.pace().follows(span)
            || span.kind == MessageKind::Query && is_answered && self.seen_by == SeenBy::Observer
    }

    /// Whether a message's whole flight takes too little screen time to be seen.
    fn is_too_fast(&self, span: &MessageSpan, arrives_at: SimTime) -> bool {
        let pace = self.playback.pace();
        let is_planned = pace.start() <= span.sent_at && arrives_at <= pace.planned_through().1;
        let seconds = match is_planned {
            true => pace.screen_at(arrives_at).0.saturating_sub(pace.screen_at(span.sent_at).0) as f32 / 1e6,
            false => arrives_at.since(span.sent_at).0 as f32 / self.rate,
        };
        self.playback.is_playing() && seconds < SHORTEST_FLIGHT
    }

    fn ended(&self, span: &MessageSpan, end: MessageEnd) -> Option<Token> {
        let (phase, progress) = match end.how {
            // Its flight was too fast to see, and the next ones would pile up on it.
            MessageOutcome::Dropped(_) if span.sets_pace() && !self.playback.pace().follows(span) => return None,
            // At such a speed, only a lost write is worth the clutter.
            MessageOutcome::Dropped(_) if self.is_blurred() && span.write_count == 0 && span.sets_pace() => {
                return None;
            }
            // Half-faded tokens would clutter a picture that stands still.
            MessageOutcome::Dropped(_)
                if self.age(end.at) >= if self.playback.is_playing() { FALL } else { FALL / 2.0 } =>
            {
                return None;
            }
            MessageOutcome::Dropped(reason) => {
                (Phase::Dropped { age: self.age(end.at), reason }, self.reach(span, end, reason))
            }
            MessageOutcome::Delivered if self.effect_age(end.at) < FALL && self.is_discarded(span) => {
                (Phase::Discarded { age: self.age(end.at) }, 1.0)
            }
            MessageOutcome::Delivered | MessageOutcome::Queued if self.effect_age(end.at) < TRAIL_FADE => {
                (Phase::Arrived { age: self.age(end.at), lives_on: self.lives_on(span, end) }, 1.0)
            }
            MessageOutcome::Delivered | MessageOutcome::Queued => return None,
        };
        let speed = self.rate * progress / end.at.since(span.sent_at).0.max(1) as f32;
        Some(Token { phase, progress, speed, ..self.token(span)? })
    }

    /// How far a dropped message had got.
    fn reach(&self, span: &MessageSpan, end: MessageEnd, reason: DropReason) -> f32 {
        let index = self.playback.trace_index();
        let was_cut_under_it = || {
            let mut latest =
                index.outages()[..index.outages().partition_point(|it| it.from.record < end.record)].iter();
            latest.next_back().is_some_and(|outage| outage.from.at == end.at) && !index.was_held(span)
        };
        match reason {
            DropReason::Down | DropReason::Full => 1.0,
            // The time at which it would have arrived went with it, so the link's usual delay stands in.
            DropReason::Cut if was_cut_under_it() => {
                let links = self.playback.session().cluster().links();
                let link = links.iter().find(|(from, to, _)| (*from, *to) == (span.from, span.to));
                let delay = link.map_or(1, |(.., link)| link.settings().delay.median().0.max(1));
                (end.at.since(span.sent_at).0 as f32 / delay as f32).min(1.0)
            }
            DropReason::Cut | DropReason::Lost => 0.5,
        }
    }

    /// A message's token at the start of its flight.
    fn token(&self, span: &MessageSpan) -> Option<Token> {
        let mut face = self.face(span)?;
        if self.is_crowded() && matches!(face.form, Form::Solid | Form::Hollow) && self.repeats_broadcast(span) {
            face.text.clear();
        }
        let is_bystander = self.playback.pace().followed().is_some_and(|op| span.subject() != Some(op));
        if is_bystander {
            face.text.clear();
            face.form = if matches!(face.form, Form::Success | Form::Rejection) { Form::Hollow } else { face.form };
        }
        let opacity = match span.effect {
            _ if is_bystander => BYSTANDER,
            ArrivalEffect::Surplus(since) if since <= self.now() && self.seen_by == SeenBy::Observer => {
                let faded = if since <= span.sent_at { 1.0 } else { smooth(self.effect_age(since) / SURPLUS_FADE.0) };
                super::mix(1.0, SURPLUS_FADE.1, faded)
            }
            _ if self.is_aside(span) => SURPLUS_FADE.1,
            _ => 1.0,
        };
        Some(Token {
            message: span.message,
            from: span.from,
            to: span.to,
            kind: span.kind,
            face,
            phase: Phase::Flying,
            progress: 0.0,
            speed: 0.0,
            sets_pace: self.playback.pace().follows(span),
            opacity: self.during_merge(span, opacity),
            to_go: None,
            // The other tokens of a broadcast grow out of the node, or they would all roll round it in a heap.
            came_from: self.predecessor(span).filter(|_| !self.repeats_broadcast(span)).map(|it| it.from),
        })
    }

    fn band(&self, span: &MessageSpan, age: f32) -> Option<Band> {
        let hue = span.subject().and_then(|op| self.request_hue(op)).unwrap_or_default();
        let ends = (span.from.min(span.to), span.from.max(span.to));
        (age < BAND_VISIBLE && self.playback.pace().follows(span)).then_some(Band {
            ends,
            hue,
            is_fading: age >= BAND_VISIBLE / 2.0,
        })
    }

    /// The messages that were sent before one, the latest first, and those after it.
    fn neighbours(
        &self,
        span: &MessageSpan,
    ) -> (impl Iterator<Item = &MessageSpan>, impl Iterator<Item = &MessageSpan>) {
        let all = self.playback.trace_index().messages();
        let (before, rest) = all.split_at(all.partition_point(|it| it.message < span.message));
        (before.iter().rev().take(CAUSES_SEARCHED), rest.iter().take(CAUSES_SEARCHED))
    }

    /// Whether the message before it is part of the same broadcast.
    fn repeats_broadcast(&self, span: &MessageSpan) -> bool {
        let alike = |it: &MessageSpan| (it.from, it.sent_at, it.kind, it.serves, it.prominence());
        self.neighbours(span).0.next().is_some_and(|before| alike(before) == alike(span))
    }

    /// The message that brought the request which this one passes on at once.
    fn predecessor(&self, span: &MessageSpan) -> Option<&MessageSpan> {
        is_request(span).then(|| self.neighbours(span).0.find(|earlier| is_passed_on(earlier, span))).flatten()
    }

    /// Whether a message's token goes on as another, or waits on its receiver's rim.
    fn lives_on(&self, span: &MessageSpan, end: MessageEnd) -> bool {
        let node = span.to.node().and_then(|node| self.frame.node(node));
        let waits = span.write_count > 0 && node.is_some_and(|node| node.disc.pending.is_some());
        waits || end.how == MessageOutcome::Delivered && self.neighbours(span).1.any(|later| is_passed_on(span, later))
    }
}

/// Whether a message carries a client's request itself.
fn is_request(span: &MessageSpan) -> bool {
    use MessageKind::{Append, Forward, Query, ReadIndex, Request};
    span.serves.is_some() && matches!(span.kind, Request | Forward | Append | Query | ReadIndex)
}

fn is_passed_on(earlier: &MessageSpan, later: &MessageSpan) -> bool {
    is_request(earlier)
        && is_request(later)
        && earlier.serves == later.serves
        && earlier.end.is_some_and(|end| Some(end.record) == later.cause)
}
