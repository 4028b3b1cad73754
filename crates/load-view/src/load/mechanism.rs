//! Pictures in which the mechanism itself moves: a transfer between two shards, keys on a hash ring, the requests of one
//! call, and a cache entry. Each replaces the diagram of shards and queues, its timeline and its narration.

mod cache;
mod fan_out;
mod parts;
mod ring;
mod time_axis;
mod transfer;

use std::fmt::Debug;
use std::sync::Arc;

use netsplit_load::details::CACHE_INTERVAL;
use netsplit_load::{LoadScenario, SAMPLE_INTERVAL, Sample, Setting};
use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_view::stage::mechanisms::Tone;

use super::{Area, Drawing, Moment, Narration, TimelineKind, Topic};
pub(super) use ring::Ownership;
pub(super) use time_axis::TimeAxis;

/// What one picture knows of a moment, and how it is drawn and described.
pub(super) trait Mechanism: Debug + Send + Sync {
    /// The least height that the stage needs at this width.
    fn height(&self, moment: &Moment, width: f64) -> f64;
    fn draw(&self, moment: &Moment, drawing: &mut Drawing, stage: Area);
    /// The same for its low form, which has fewer details and fits a slide.
    fn low_height(&self, moment: &Moment) -> f64;
    fn draw_low(&self, moment: &Moment, drawing: &mut Drawing, stage: Area);
    fn draw_timeline(&self, moment: &Moment, drawing: &mut Drawing, axis: TimeAxis);
    /// Draws the picture on a scenario's card, without any text.
    fn draw_thumbnail(&self, moment: &Moment, drawing: &mut Drawing, card: Area);
    fn narration(&self, moment: &Moment) -> Narration;

    fn timeline_kind(&self) -> TimelineKind {
        TimelineKind::Mechanism
    }

    fn table(&self, _: &Moment) -> Option<Table> {
        None
    }

    fn replay(&self, _: &Moment) -> Option<Replay> {
        None
    }

    /// How far playback moves on when it would usually move by `usual`.
    fn playback(&self, usual: SimDuration) -> SimDuration {
        usual
    }
}

/// A small table in the panel, which compares two values in each row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    /// The headings of the rows' names and of the two columns.
    pub headings: [String; 3],
    pub rows: Vec<(&'static str, [(String, Tone); 2])>,
}

/// A button that moves the playhead to something worth seeing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Replay {
    pub label: &'static str,
    pub time: SimTime,
    /// Where it goes instead if `time` is beyond the end.
    pub first: SimTime,
    pub plays: bool,
}

/// Whether a scenario about tail latency has fan-out or stragglers at some time.
fn has_fan_out(topic: Topic, scenario: &LoadScenario) -> bool {
    topic == Topic::TailLatency && (scenario.sets(Setting::FanOut) || scenario.sets(Setting::Stragglers))
}

/// The smallest step of the playhead. It is less than a sample where the picture changes in between.
pub(super) fn resolution(topic: Topic, scenario: &LoadScenario) -> SimDuration {
    let is_smooth = matches!(topic, Topic::Cache | Topic::Resharding) || has_fan_out(topic, scenario);
    if is_smooth { CACHE_INTERVAL } else { SAMPLE_INTERVAL }
}

/// The same scenario without its remedy, if it uses one that the picture compares. Its calls arrive at the same times.
pub(super) fn baseline(topic: Topic, scenario: &LoadScenario) -> Option<LoadScenario> {
    let remedy = match topic {
        Topic::Cache => Setting::CacheCoalescing,
        _ if has_fan_out(topic, scenario) => Setting::HedgeAfter,
        _ => return None,
    };
    // A change postpones the end, which mustn't make this another scenario.
    scenario.sets(remedy).then(|| LoadScenario { until: LoadScenario::UNTIL_MAX, ..scenario.with(&[(remedy, 0)]) })
}

/// What a picture needs besides its moment.
pub(super) struct Sources<'a> {
    /// All samples so far, which may go beyond the moment.
    pub(super) samples: &'a [Arc<Sample>],
    /// Those of the [`baseline`], if it has got as far as the moment.
    pub(super) baseline: Option<&'a [Arc<Sample>]>,
    /// Where the keys were at the last moment. Placing them is slow.
    pub(super) ownership: &'a mut Option<Arc<Ownership>>,
}

/// The picture for a moment, unless shards and queues are its subject.
pub(super) fn of(moment: &Moment, sources: Sources<'_>) -> Option<Arc<dyn Mechanism>> {
    Some(match moment.topic {
        Topic::Transactions => Arc::new(transfer::Transfer::of(moment)?),
        Topic::Resharding => Arc::new(ring::Ring::of(moment, sources.ownership)),
        Topic::TailLatency => Arc::new(fan_out::FanOut::of(moment, sources.baseline)?),
        Topic::Cache => Arc::new(cache::Cache::of(moment, sources.samples, sources.baseline)?),
        _ => return None,
    })
}

impl Moment {
    /// The panel's comparison, if the picture has one.
    #[must_use]
    pub fn table(&self) -> Option<Table> {
        self.mechanism.as_ref()?.table(self)
    }

    /// The button that goes beside the headline instead of a fault, if the picture has one.
    #[must_use]
    pub fn replay(&self) -> Option<Replay> {
        self.mechanism.as_ref()?.replay(self)
    }

    /// How far playback moves on from here when it would usually move by `usual`. A cache stampede is slowed down.
    #[must_use]
    pub fn playback(&self, usual: SimDuration) -> SimDuration {
        self.mechanism.as_ref().map_or(usual, |it| it.playback(usual))
    }

    /// Whether the stage has the control for a setting, so that the panel needs none.
    #[must_use]
    pub fn has_control_on_stage(&self, setting: Setting) -> bool {
        (self.topic, setting) == (Topic::Resharding, Setting::Placement)
    }
}
