//! The rules for what moves, checked on consecutive frames at 60 a second, at the playground's own pace.

use std::collections::BTreeMap;

use netsplit_sim::base::{NodeId, NodeSet, RecordId, SimTime};
use netsplit_sim::sim::Kind;
use netsplit_view::facts::{Hue, SeenBy};
use netsplit_view::layout::input::LayoutInput;
use netsplit_view::layout::{Layout, Point};
use netsplit_view::playback::Playback;
use netsplit_view::playback::pace::{REFERENCE_STAGE, Speed};
use netsplit_view::stage::mechanisms::{Count, MergeProgress, Overlay, TallyState, TallySubject};
use netsplit_view::stage::motion::{Form, Motion, Phase, Token};
use netsplit_view::stage::{NodeFrame, StageFrame};
use netsplit_view::trace::index::{KeyEventKind, MessageEnd, MessageKind, MessageOutcome};

use super::page::{Checks, Verdict};

/// A frame of a screen, in microseconds.
pub(super) const FRAME_US: u64 = 16_667;

/// The rules, all of which a long run must have checked.
pub(super) const RULES: [&str; 13] = [
    "simulated time and the trace only advance",
    "a value changes only with a visible cause",
    "pips are the node itself and the answers that have reached it",
    "a quorum is reached only with enough pips",
    "a ring grows only after its node has had an input",
    "an election by timeout begins at an empty ring",
    "a token that sets the pace moves at most 15 px a frame",
    "a token that sets the pace flies for at least 0.25 s",
    "no token crosses a tear",
    "a picture doesn't depend on the frames before it",
    "a merge's result is on its card before any disc",
    "no card covers a node or a client",
    "a value on its way to a client doesn't take another client's colour",
];

/// Where the tokens of a frame are.
type Positions = BTreeMap<RecordId, Point>;

/// What the stage shows in one frame.
#[derive(Clone)]
struct Shot {
    time: SimTime,
    records: u64,
    frame: StageFrame,
    input: LayoutInput,
    layout: Layout,
    motion: Motion,
}

impl Shot {
    fn of(playback: &Playback, before: Option<&Self>) -> Self {
        let records = playback.records_at_cursor();
        let is_same = |it: &&Self| it.records == records && !it.frame.mechanisms.is_for_one_instant();
        let frame = match before.filter(is_same).filter(|_| playback.held_for().is_none()) {
            Some(before) if playback.is_playing() => before.frame.clone(),
            _ => StageFrame::at_cursor(playback, SeenBy::Observer),
        };
        let input = LayoutInput::from_frame(&frame);
        let layout = before
            .filter(|it| it.input == input)
            .map_or_else(|| input.layout(REFERENCE_STAGE, &[]), |it| it.layout.clone());
        let motion = Motion::at_cursor(playback, &frame, SeenBy::Observer);
        Self { time: playback.session().now().time, records, frame, input, layout, motion }
    }

    fn positions(&self) -> Positions {
        self.motion.positions(&self.layout).into_iter().collect()
    }
}

/// Plays so many frames, or until the run pauses by itself, and checks each against the one before.
pub(super) fn watch(playback: &mut Playback, frames: u32, checks: &mut Checks) -> Verdict {
    let mut twin = Playback::without_invariants(playback.session().clone(), Speed::Requests);
    playback.set_speed(Speed::Requests);
    playback.play();
    twin.play();
    let (mut before, mut flown) = (Shot::of(playback, None), BTreeMap::<RecordId, u32>::new());
    let mut start = before.time;
    for number in 1..=frames {
        playback.tick(FRAME_US);
        if !playback.is_playing() {
            break;
        }
        let shot = Shot::of(playback, Some(&before));
        let is_later = shot.time >= before.time && shot.records >= before.records;
        checks.expect(RULES[0], is_later, || format!("{} after {}", shot.time, before.time))?;
        check_cards((&before, &shot), checks)?;
        check_rings(playback, (&before, &shot), checks)?;
        check_replies((&before, &shot), checks)?;
        // While a leader steps down, the stage shows its term and its log instead of tokens.
        if [&before, &shot].iter().any(|it| it.frame.mechanisms.step_down.is_some()) {
            (start, flown) = (shot.time, BTreeMap::new());
        } else {
            check_values(playback, (&before, &shot), checks)?;
            check_pips(playback, (&before, &shot), checks)?;
            check_flights(playback, (&before, &shot), (start, &mut flown), checks)?;
        }
        if number % 12 == 0 {
            twin.tick(12 * FRAME_US);
            let other = Shot::of(&twin, None);
            let is_same = (other.time, &other.motion) == (shot.time, &shot.motion);
            checks.expect(RULES[9], is_same, || difference(&shot, &other))?;
        }
        before = shot;
    }
    Ok(())
}

/// The first token in which two frames differ, or else all that moves in them.
fn difference(one: &Shot, other: &Shot) -> String {
    match one.motion.tokens.iter().zip(&other.motion.tokens).find(|(one, other)| one != other) {
        Some(tokens) => format!("at {} and {}: {tokens:?}", one.time, other.time),
        None => format!("{:?}\n  {:?}", one.motion, other.motion),
    }
}

fn check_cards((before, shot): (&Shot, &Shot), checks: &mut Checks) -> Verdict {
    let [old, new] = [before, shot].map(|it| it.frame.mechanisms.merge.as_ref());
    if let Some(card) = new.filter(|card| card.progress != MergeProgress::Working) {
        // The last part of a card's working is there after three seconds.
        let was_worked_out = old.is_some_and(|old| {
            old.when == card.when
                && (old.progress != MergeProgress::Working || before.motion.held_for.is_none_or(|held| held > 3.1))
        });
        checks.expect(RULES[10], was_worked_out, || format!("{old:?}, then {card:?}"))?;
    }
    if before.frame.mechanisms == shot.frame.mechanisms {
        return Ok(());
    }
    let measure = |text: &str, size: f32, _| 0.62 * size * text.chars().count() as f32;
    for (rect, overlay) in shot.frame.mechanisms.place(&shot.layout, None, &measure) {
        if matches!(overlay, Overlay::Merge(..) | Overlay::Logs(..) | Overlay::Side(..)) {
            let is_clear =
                shot.layout.nodes.iter().all(|it| rect.clamp(it.centre).distance(it.centre) >= it.radius - 0.5)
                    && shot.layout.clients.iter().all(|it| !it.card.overlaps(rect.grown(-0.5, -0.5)));
            checks.expect(RULES[11], is_clear, || format!("{overlay:?} at {rect:?}"))?;
        }
    }
    Ok(())
}

fn check_replies((before, shot): (&Shot, &Shot), checks: &mut Checks) -> Verdict {
    let client_hue = |token: &Token| token.face.hue.filter(|hue| matches!(hue, Hue::First | Hue::Second | Hue::Third));
    for token in shot.motion.in_flight().filter(|it| it.to.node().is_none() && it.face.form == Form::Solid) {
        let earlier = before.motion.in_flight().find(|it| it.message == token.message);
        if let Some((old, new)) = earlier.and_then(client_hue).zip(client_hue(token)) {
            checks.expect(RULES[12], old == new, || format!("{earlier:?}, then {token:?}"))?;
        }
    }
    Ok(())
}

/// Whether a node has finished a disk write, started or stopped between two frames, or a command was given.
fn has_local_cause(playback: &Playback, (before, shot): (&Shot, &Shot), id: NodeId) -> bool {
    let records = playback.session().cluster().records_from(RecordId(before.records));
    records.take((shot.records - before.records) as usize).any(|record| match record.kind {
        Kind::Persisted { node, .. } | Kind::Started { node, .. } | Kind::Stopped { node, .. } => node == id,
        Kind::Command(_) => true,
        _ => false,
    })
}

/// Whether a node has handled a message or a timer between two frames.
fn has_had_input(playback: &Playback, (before, shot): (&Shot, &Shot), id: NodeId) -> bool {
    let records = playback.session().cluster().records_from(RecordId(before.records));
    records.take((shot.records - before.records) as usize).any(|record| match record.kind {
        Kind::Delivered { to, .. } => to == id.into(),
        Kind::TimerFired { node, .. } => node == id,
        _ => false,
    }) || has_local_cause(playback, (before, shot), id)
}

fn check_values(playback: &Playback, (before, shot): (&Shot, &Shot), checks: &mut Checks) -> Verdict {
    for (old, new) in before.frame.nodes.iter().zip(&shot.frame.nodes) {
        let texts = |node: &NodeFrame| Vec::from_iter(node.disc.items.iter().map(|it| it.text.clone()));
        if texts(old) == texts(new) {
            continue;
        }
        let has_landed = |token: &Token| {
            token.to == new.id.into() && token.face.form != Form::Pulse && matches!(token.phase, Phase::Arrived { .. })
        };
        // A busy node handles a message some time after it has arrived.
        let is_visible = shot.motion.tokens.iter().any(has_landed)
            || new.is_slow
            || old.countdown.is_some_and(|it| it.ends_at <= shot.time)
            || has_local_cause(playback, (before, shot), new.id);
        checks.expect(RULES[1], is_visible, || {
            let arrived = playback.trace_index().messages().iter().filter(|it| it.to == new.id.into());
            let last =
                arrived.filter(|it| it.end.is_some_and(|end| (before.records..shot.records).contains(&end.record.0)));
            let last =
                Vec::from_iter(last.map(|it| (it.kind, it.prominence(), it.subject(), playback.pace().follows(it))));
            format!("at {}, {}’s {:?} became {:?} after {last:?}", shot.time, new.id, texts(old), texts(new))
        })?;
    }
    Ok(())
}

fn check_pips(playback: &Playback, (before, shot): (&Shot, &Shot), checks: &mut Checks) -> Verdict {
    if before.records == shot.records {
        return Ok(());
    }
    let (index, has_bug) = (playback.trace_index(), !playback.session().scenario().system.switched_off().is_empty());
    for pips in &shot.motion.pips {
        let is_own = |it: &&Count| match it.tally.subject {
            TallySubject::Relay(_) => *it.tally.counted.last().unwrap_or(&it.tally.node) == pips.node,
            _ => it.tally.node == pips.node,
        };
        let count = shot.frame.counts.iter().find(is_own).expect("pips show a count");
        let (tally, evidence) = (&count.tally, || format!("at {}: {count:?}", shot.time));
        let replies = index.messages().iter().rev().filter(|it| it.to == pips.node.into()).take(2_000);
        let has_arrived = |end: MessageEnd| end.record.0 < shot.records && end.how == MessageOutcome::Delivered;
        let is_answer = |kind: MessageKind| kind.is_reply() || kind == MessageKind::Other;
        let answers = replies.filter(|it| is_answer(it.kind) && it.dequeued.or(it.end).is_some_and(has_arrived));
        let since = if tally.op.is_some() { count.began_at } else { SimTime::ZERO };
        let answers = answers.filter(|it| it.dequeued.or(it.end).is_some_and(|end| end.at >= since));
        let heard: NodeSet = answers.filter_map(|it| it.from.node()).collect();
        // In a chain, the pips follow the write from node to node. A write-back starts with the replicas that have its value.
        if !matches!(tally.subject, TallySubject::Relay(_) | TallySubject::WriteBack) {
            let is_right = usize::from(pips.counted) == tally.counted.len()
                && tally.counted.iter().all(|it| *it == pips.node || heard.contains(*it));
            checks.expect(RULES[2], is_right, evidence)?;
        }
        if tally.state == TallyState::Reached && !has_bug && playback.session().scenario().system.is_consensus() {
            checks.expect(RULES[3], pips.counted >= pips.needed, evidence)?;
        }
    }
    Ok(())
}

fn check_rings(playback: &Playback, (before, shot): (&Shot, &Shot), checks: &mut Checks) -> Verdict {
    for ring in &shot.motion.rings {
        let Some(old) = before.motion.rings.iter().find(|it| it.node == ring.node) else { continue };
        // A lease is measured by its node's own clock, so its end is only known to a microsecond.
        let is_right = ring.left <= old.left + 0.001 || has_had_input(playback, (before, shot), ring.node);
        checks.expect(RULES[4], is_right, || format!("at {}: {old:?}, then {ring:?}", shot.time))?;
    }
    let is_new = |record: RecordId| (before.records..shot.records).contains(&record.0);
    let events = &playback.trace_index().key_events()[playback.trace_index().first_event_at(before.time)..];
    for event in events.iter().filter(|event| is_new(event.when.record)) {
        let KeyEventKind::ElectionTimeout { node } = event.kind else { continue };
        let Some(countdown) =
            before.frame.node(node).filter(|it| !it.is_slow && !it.is_paused).and_then(|it| it.countdown)
        else {
            continue;
        };
        checks
            .expect(RULES[5], countdown.share_left(event.when.at) < 0.02, || format!("{event:?} with {countdown:?}"))?;
    }
    Ok(())
}

/// `flown` counts the frames for which each token has been in flight, since playback began at `start`.
fn check_flights(
    playback: &Playback,
    (before, shot): (&Shot, &Shot),
    (start, flown): (SimTime, &mut BTreeMap<RecordId, u32>),
    checks: &mut Checks,
) -> Verdict {
    let (old_positions, positions) = (before.positions(), shot.positions());
    let is_same_layout = before.input.has_same_placement(&shot.input);
    for token in shot.motion.in_flight() {
        *flown.entry(token.message).or_default() += 1;
        let (Some(at), evidence) = (positions.get(&token.message), || format!("at {}: {token:?}", shot.time)) else {
            continue;
        };
        if let Some(from) = token.from.node().filter(|_| token.to.node().is_some()) {
            // The teeth of a tear reach to both sides of its line, so the test point is a little behind the token.
            let behind = shot
                .layout
                .node(from)
                .map_or(*at, |node| at.plus(node.centre.minus(*at).unit().times(shot.layout.gap)));
            let is_apart = token.to.node().is_some_and(|to| !shot.frame.are_linked(from, to));
            let is_torn = is_apart
                && shot.layout.pieces.iter().any(|piece| {
                    piece.nodes.contains(from) && token.to.node().is_some_and(|to| !piece.nodes.contains(to))
                });
            if is_torn
                && shot.frame.link(token.from, token.to).is_some_and(|it| !it.passes_forward && !it.passes_backward)
            {
                checks.expect(RULES[8], shot.layout.side_at(behind).is_none_or(|side| side.contains(from)), || {
                    format!("{at:?} from {:?} {}", shot.layout.node(from), evidence())
                })?;
            }
        }
        if let Some(old) = old_positions.get(&token.message).filter(|_| is_same_layout && is_followed(playback, token))
        {
            checks
                .expect(RULES[6], old.distance(*at) <= 15.0, || format!("{} px {}", old.distance(*at), evidence()))?;
        }
    }
    check_falls(shot, (&old_positions, &positions), checks)?;
    for token in before.motion.in_flight().filter(|token| is_followed(playback, token)) {
        let span = playback.trace_index().message(token.message).expect("it was sent");
        if span.sent_at > start && span.end.is_some_and(|end| end.record.0 < shot.records) {
            let frames = flown.remove(&token.message).unwrap_or(0);
            checks.expect(RULES[7], frames >= 15, || format!("{frames} frames: {token:?}"))?;
        }
    }
    Ok(())
}

/// A token that is dropped doesn't fall onto another side than its sender's.
fn check_falls(shot: &Shot, (before, now): (&Positions, &Positions), checks: &mut Checks) -> Verdict {
    for token in shot.motion.tokens.iter().filter(|it| matches!(it.phase, Phase::Dropped { age, .. } if age > 0.8)) {
        let places = before.get(&token.message).zip(now.get(&token.message));
        let (Some((old, at)), Some(from)) = (places, token.from.node()) else { continue };
        // It is tested at the end of its fall, since a tooth of the other side may lie in its way.
        let end = at.plus(Point::new(0.0, 5.0));
        let is_elsewhere =
            [*at, end].iter().all(|at| shot.layout.side_at(*at).is_some_and(|side| !side.contains(from)));
        let is_falling = (1.0..3.0).contains(&(at.y - old.y));
        checks.expect(RULES[8], !(is_falling && is_elsewhere), || format!("at {}: {token:?}", shot.time))?;
    }
    Ok(())
}

/// Whether the pace is meant to let the eye follow a token. One that is lost has only half of its way to go.
fn is_followed(playback: &Playback, token: &Token) -> bool {
    let span = playback.trace_index().message(token.message).expect("it was sent");
    let arrives = span.end.is_some_and(|end| !matches!(end.how, MessageOutcome::Dropped(_)));
    token.sets_pace && arrives
}
