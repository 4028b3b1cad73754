//! What moves on the stage at one moment: messages in flight, and those that were just lost or went by too fast to be seen. Knows how far a message is on its way, not where it is on the screen.

use netsplit_session::session::Visit;
use netsplit_sim::base::{Endpoint, OpId, RecordId, SimTime};
use netsplit_sim::sim::{DropReason, Flight, World};

use crate::chronicle::{Crossing, Ending, MessageKind};
use crate::layout::Layout;
use crate::pace::{FASTEST, ScreenTime};
use crate::playback::Playback;
use crate::stage::SeenBy;
use crate::stage::nodes::short_operation;

impl Mover {
    /// Whether a viewer can follow it on this stage.
    #[must_use]
    pub fn can_be_followed(&self, layout: &Layout) -> bool {
        let way = layout.way_between(self.from, self.to).unwrap_or(0.0);
        way * self.speed <= FASTEST as f32
    }
}

/// All that moves.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Traffic {
    /// Messages in flight, in the order of their sending.
    pub movers: Vec<Mover>,
    /// Messages that were dropped a moment ago.
    pub marks: Vec<Mark>,
    /// Messages whose flight was too short to be seen: they leave a streak.
    pub streaks: Vec<Streak>,
    /// The changes that those bring, in a few letters each.
    pub values: Vec<(OpId, String)>,
}

/// A message in flight.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Mover {
    /// The record of its sending, which identifies it.
    pub message: RecordId,
    pub from: Endpoint,
    pub to: Endpoint,
    pub kind: MessageKind,
    /// The change that it brings, if it brings one.
    pub brings: Option<OpId>,
    /// Whether it is a foreground message. Others are a faint pulse.
    pub is_foreground: bool,
    /// How far it is, from 0 to 1.
    pub progress: f32,
    /// The fraction of its way that it covers in a second on screen, at the current playback rate.
    pub speed: f32,
}

/// A message that was lost.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Mark {
    pub message: RecordId,
    pub from: Endpoint,
    pub to: Endpoint,
    pub kind: MessageKind,
    pub brings: Option<OpId>,
    pub is_foreground: bool,
    /// How far it came, from 0 to 1.
    pub progress: f32,
    pub why: DropReason,
    /// Its age, as a fraction of the time for which the mark is shown.
    pub age: f32,
}

/// A streak: messages went by from one endpoint to another too fast to be seen.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Streak {
    pub from: Endpoint,
    pub to: Endpoint,
    /// Whether they are foreground messages. Others leave a faint light.
    pub is_foreground: bool,
    /// Whether it is fading. This is a step and no gradual value, so that a link that stays lit is drawn once.
    pub fades: bool,
}

/// How long a mark is shown, in microseconds of screen time.
const MARK_US: u64 = 900_000;

/// A flight that takes less time on screen than the first of these leaves a streak, which is shown for the second.
const STREAK_US: u64 = 120_000;
const FADE_US: u64 = 250_000;

/// How many messages are searched for those that ended a moment ago.
const LOOK_BACK: usize = 600;

impl Traffic {
    /// What moves at the cursor of a playback, as far as `seen_by` can know of it.
    #[must_use]
    pub fn of(playback: &Playback, seen_by: SeenBy) -> Self {
        let session = playback.session();
        let now = session.now().time;
        let flights = session.cluster().visit(Flights);
        let chronicle = playback.chronicle();
        // While playback is paused, every message in flight can be seen.
        let rate = playback.pace().rate_at(playback.screen()).filter(|_| playback.is_playing());
        let rate = rate.map_or(0.0, |rate| rate.in_a_second().0 as f32);
        let movers =
            flights.iter().filter_map(|flight| mover(flight, chronicle.crossing(flight.message)?, (now, rate)));
        // A message that becomes a streak on arrival is not drawn as a dot before.
        let is_streak = |mover: &Mover| mover.speed * STREAK_US as f32 > 1e6;
        let movers = movers.filter(|mover| !is_streak(mover) && is_in_sight(mover, seen_by)).collect();
        let mut traffic = Self { movers, ..Self::default() };
        traffic.look_back(playback, seen_by);
        let brought = traffic.movers.iter().map(|it| it.brings).chain(traffic.marks.iter().map(|it| it.brings));
        let mut brought: Vec<OpId> = brought.flatten().collect();
        netsplit_sim::base::sort_by_key(&mut brought, |op| *op);
        brought.dedup();
        let value = |op: OpId| Some((op, short_operation(&chronicle.operation(op)?.operation)));
        traffic.values = brought.into_iter().filter_map(value).collect();
        traffic
    }

    /// For users who want no motion: a message stays half-way until it has arrived, and nothing runs or fades.
    #[must_use]
    pub fn stilled(mut self) -> Self {
        self.movers.retain(|mover| mover.is_foreground);
        self.movers.iter_mut().for_each(|mover| (mover.progress, mover.speed) = (0.5, 0.0));
        self.marks.iter_mut().for_each(|mark| mark.age = 0.0);
        self.streaks.clear();
        self
    }

    /// Lights up the way of a message. One streak is enough for any number of messages, and it fades only when the last one has.
    fn light(&mut self, crossing: &Crossing, fades: bool) {
        let (from, to, is_foreground) = (crossing.from, crossing.to, crossing.is_foreground());
        let same = |it: &&mut Streak| (it.from, it.to, it.is_foreground) == (from, to, is_foreground);
        match self.streaks.iter_mut().find(same) {
            Some(streak) => streak.fades &= fades,
            None => self.streaks.push(Streak { from, to, is_foreground, fades }),
        }
    }

    /// Collects the messages that ended a moment ago.
    fn look_back(&mut self, playback: &Playback, seen_by: SeenBy) {
        let (pace, here, seen) = (playback.pace(), playback.screen(), playback.seen());
        let crossings = playback.chronicle().crossings();
        let shown = crossings.partition_point(|crossing| crossing.message.0 < seen);
        // Nothing before the start of the plan was shown here, and what ended before this time has faded.
        let since = pace.sim_at(ScreenTime(here.0.saturating_sub(MARK_US))).max(pace.from());
        for crossing in crossings[..shown].iter().rev().take(LOOK_BACK) {
            let Some(end) = crossing.end.filter(|end| end.record.0 < seen && end.at >= since) else { continue };
            // No party learns where a message was dropped, and only its receiver learns that it has arrived.
            if !seen_by.is_at(crossing.to) || seen_by != SeenBy::Observer && matches!(end.how, Ending::Dropped(_)) {
                continue;
            }
            let ended = pace.screen_at(end.at);
            let ago = here.0.saturating_sub(ended.0);
            match end.how {
                Ending::Dropped(why) if ago < MARK_US => self.marks.push(mark(crossing, why, ago)),
                Ending::Delivered | Ending::Held if ago < FADE_US => {
                    if ended.0.saturating_sub(pace.screen_at(crossing.sent_at).0) < STREAK_US {
                        self.light(crossing, ago >= FADE_US / 2);
                    }
                }
                Ending::Dropped(_) | Ending::Delivered | Ending::Held => {}
            }
        }
    }
}

/// The part of a message in flight that does not depend on the protocol.
struct Seen {
    message: RecordId,
    from: Endpoint,
    to: Endpoint,
    sent_at: SimTime,
    arrives_at: SimTime,
}

struct Flights;

impl Visit for Flights {
    type Out = Vec<Seen>;

    fn visit<P: netsplit_sim::protocol::Protocol>(self, world: &World<P>) -> Vec<Seen> {
        let mut all: Vec<Seen> = world.flights().map(seen).collect();
        netsplit_sim::base::sort_by_key(&mut all, |flight| flight.message);
        all
    }
}

fn seen<M>(flight: &Flight<M>) -> Seen {
    let Flight { message, from, to, sent_at, arrives_at, .. } = *flight;
    Seen { message, from, to, sent_at, arrives_at }
}

fn mover(flight: &Seen, crossing: &Crossing, (now, rate): (SimTime, f32)) -> Option<Mover> {
    let length = flight.arrives_at.since(flight.sent_at).0.max(1);
    let progress = now.since(flight.sent_at).0 as f32 / length as f32;
    let (from, to, kind) = (flight.from, flight.to, crossing.kind);
    let (is_foreground, speed) = (crossing.is_foreground(), rate / length as f32);
    let brings = crossing.brings;
    Some(Mover { message: flight.message, from, to, kind, brings, is_foreground, progress, speed })
}

/// How much of a message's way a party sees: of its own messages the beginning, of others' the end. It cannot know
/// what happens in between.
const IN_SIGHT: f32 = 0.3;

fn is_in_sight(mover: &Mover, seen_by: SeenBy) -> bool {
    let leaves = seen_by.is_at(mover.from) && mover.progress <= IN_SIGHT;
    let comes = seen_by.is_at(mover.to) && mover.progress >= 1.0 - IN_SIGHT;
    seen_by == SeenBy::Observer || leaves || comes
}

fn mark(crossing: &Crossing, why: DropReason, ago: u64) -> Mark {
    let progress = match why {
        // It was in flight until here. When it would have arrived is not known any more.
        DropReason::Cut | DropReason::Lost => 0.5,
        DropReason::Down | DropReason::Full => 1.0,
    };
    let Crossing { message, from, to, kind, brings, .. } = *crossing;
    let age = ago as f32 / MARK_US as f32;
    Mark { message, from, to, kind, brings, is_foreground: crossing.is_foreground(), progress, why, age }
}
