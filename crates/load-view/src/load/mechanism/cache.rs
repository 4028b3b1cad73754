//! A cache entry that expires, and where its readers pile up: at the store or, with coalescing, at the cache.

mod narration;
mod stage;
mod timeline;

use std::sync::Arc;

use netsplit_load::details::{CACHE_INTERVAL, CacheState};
use netsplit_load::{SAMPLE_INTERVAL, Sample, Setting, Window};
use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_view::stage::mechanisms::Tone;

use super::parts::NARROW;
use super::{Mechanism, Replay, Table, TimeAxis};
use crate::load::units::{duration, whole};
use crate::load::{Area, Drawing, Moment, Narration};

/// How many records of the cache a sample has.
const RECORDS: usize = (SAMPLE_INTERVAL.0 / CACHE_INTERVAL.0) as usize;
/// Playback slows down this long before a single entry expires, and stays slow for at most this long after it.
const LEAD_IN: SimDuration = SimDuration::from_millis(30);
const SLOW_MAX: SimDuration = SimDuration::from_millis(200);
/// How many times slower it is then.
const SLOWDOWN: u64 = 25;

/// The cache at one moment.
#[derive(Debug)]
pub(super) struct Cache {
    /// This run, after the same reads without coalescing if it coalesces.
    runs: Vec<Run>,
    /// With several keys, the picture shows how many are cached instead of one entry's time to live.
    has_one_key: bool,
    playhead: SimTime,
    /// When coalescing was last switched. Earlier refills say nothing about it.
    switched_at: SimTime,
}

/// One run's cache and store, up to the playhead.
#[derive(Debug)]
struct Run {
    is_coalescing: bool,
    samples: Vec<Arc<Sample>>,
    /// How many of their records lie before the playhead.
    records: usize,
    /// The two latest times that the entry was gone, the later one first. Empty with several keys.
    expiries: Vec<Expiry>,
}

/// A time during which the entry was missing.
#[derive(Clone, Copy, Debug)]
struct Expiry {
    /// The index of its first record.
    start: usize,
    began_at: SimTime,
    /// Whether its time to live ran out. Otherwise it had never been cached, or was removed.
    has_run_out: bool,
    misses: u32,
    queries: u32,
}

/// The time at which this many records have been taken.
fn time_of(records: usize) -> SimTime {
    SimTime(records as u64 * CACHE_INTERVAL.0)
}

impl Run {
    fn of(all: &[Arc<Sample>], playhead: SimTime, is_coalescing: bool, has_one_key: bool) -> Self {
        let records = ((playhead.0 / CACHE_INTERVAL.0) as usize).min(all.len() * RECORDS);
        let mut run =
            Self { is_coalescing, samples: all[..records.div_ceil(RECORDS)].to_vec(), records, expiries: Vec::new() };
        while has_one_key && run.expiries.len() < 2 {
            let Some(expiry) = run.expiry_before(run.expiries.last().map_or(records, |later| later.start)) else {
                break;
            };
            run.expiries.push(expiry);
        }
        run
    }

    fn record(&self, at: usize) -> CacheState {
        self.samples[at / RECORDS].details.cache.get(at % RECORDS).copied().unwrap_or_default()
    }

    fn now(&self) -> CacheState {
        self.record(self.records - 1)
    }

    /// The sum of a count over the latest records.
    fn recent(&self, records: usize, count: fn(CacheState) -> u32) -> u32 {
        (self.records.saturating_sub(records)..self.records).map(|at| count(self.record(at))).sum()
    }

    fn expiry_before(&self, end: usize) -> Option<Expiry> {
        let is_gone = |at: &usize| self.record(*at).time_left.is_zero() || self.record(*at).misses > 0;
        let last = (0..end).rfind(is_gone)?;
        let start = (0..=last).rev().take_while(is_gone).last()?;
        let left =
            start.checked_sub(1).map(|before| self.record(before).time_left).filter(|left| *left <= CACHE_INTERVAL);
        let sum = |count: fn(CacheState) -> u32| (start..=last).map(|at| count(self.record(at))).sum();
        Some(Expiry {
            start,
            began_at: time_of(start) + left.unwrap_or(SimDuration::ZERO),
            has_run_out: left.is_some(),
            misses: sum(|it| it.misses),
            queries: sum(|it| it.queries),
        })
    }

    /// The expiry that isn't over yet.
    fn current_expiry(&self) -> Option<&Expiry> {
        self.expiries.first().filter(|_| self.now().time_left.is_zero())
    }

    /// The latest expiry after which the entry was refilled, and the longest that a call has taken from then on, in seconds.
    fn finished_expiry(&self) -> Option<(&Expiry, f64)> {
        let current = self.current_expiry();
        let expiry = self.expiries.get(usize::from(current.is_some()))?;
        let window =
            Window::between(&self.samples, time_of(expiry.start), time_of(current.map_or(self.records, |it| it.start)));
        Some((expiry, f64::from(window.latencies().max()?) / 1e6))
    }
}

impl Cache {
    pub(super) fn of(moment: &Moment, samples: &[Arc<Sample>], baseline: Option<&[Arc<Sample>]>) -> Option<Self> {
        let (it, playhead) = (&moment.settings, moment.playhead);
        if moment.sample().details.cache.is_empty() || it.cache_ttl.is_zero() {
            return None;
        }
        let has_one_key = it.keys == 1;
        let without = baseline.filter(|_| it.cache_coalescing).map(|all| Run::of(all, playhead, false, has_one_key));
        let runs = without.into_iter().chain([Run::of(samples, playhead, it.cache_coalescing, has_one_key)]).collect();
        let switch = moment.latest(|action| action.setting() == Some(Setting::CacheCoalescing));
        Some(Self { runs, has_one_key, playhead, switched_at: switch.map_or(SimTime::ZERO, |(time, _)| time) })
    }

    fn own(&self) -> &Run {
        &self.runs[self.runs.len() - 1]
    }

    /// How long it is until playback has to slow down; zero while it is slow. `None` if no expiry is coming.
    fn until_slow(&self) -> Option<SimDuration> {
        let until = |run: &Run| match run.current_expiry() {
            Some(expiry) => (self.playhead.since(expiry.began_at) < SLOW_MAX).then_some(SimDuration::ZERO),
            None => Some(SimDuration(run.now().time_left.0.saturating_sub(LEAD_IN.0))),
        };
        // Without a few readers, there is nothing to watch.
        let is_busy = self.own().recent(RECORDS, |it| it.hits + it.misses) >= 5;
        self.runs.iter().filter_map(until).min().filter(|_| self.has_one_key && is_busy)
    }
}

impl Mechanism for Cache {
    fn height(&self, _: &Moment, width: f64) -> f64 {
        if width < NARROW { 330.0 } else { 400.0 }
    }

    fn draw(&self, moment: &Moment, drawing: &mut Drawing, stage: Area) {
        stage::draw(self, moment, drawing, stage);
    }

    fn low_height(&self, _: &Moment) -> f64 {
        224.0
    }

    fn draw_low(&self, moment: &Moment, drawing: &mut Drawing, stage: Area) {
        stage::draw_low(self, moment, drawing, stage);
    }

    fn draw_timeline(&self, moment: &Moment, drawing: &mut Drawing, axis: TimeAxis) {
        timeline::draw(self, moment, drawing, axis);
    }

    fn draw_thumbnail(&self, moment: &Moment, drawing: &mut Drawing, card: Area) {
        stage::draw_thumbnail(self, moment, drawing, card);
    }

    fn narration(&self, moment: &Moment) -> Narration {
        narration::of(self, moment)
    }

    fn table(&self, _: &Moment) -> Option<Table> {
        let [without, with] = &self.runs[..] else { return None };
        let both = [without.finished_expiry()?, with.finished_expiry().filter(|it| it.0.began_at >= self.switched_at)?];
        let title = if with.current_expiry().is_some() { "Previous refill" } else { "Last refill" };
        let tones = if both[1].0.queries < both[0].0.queries { [Tone::Bad, Tone::Ok] } else { [Tone::Plain; 2] };
        let row =
            |name, text: fn(&Expiry, f64) -> String| (name, [0, 1].map(|at| (text(both[at].0, both[at].1), tones[at])));
        Some(Table {
            headings: [title, "Without", "With"].map(str::to_owned),
            rows: vec![row("Queries", |it, _| whole(it.queries.into())), row("Longest wait", |_, wait| duration(wait))],
        })
    }

    fn replay(&self, _: &Moment) -> Option<Replay> {
        let expiry = self.own().expiries.iter().find(|it| it.has_run_out)?;
        let time = SimTime(expiry.began_at.0.saturating_sub(LEAD_IN.0));
        Some(Replay { label: "Replay the expiry", time, first: time, plays: true })
    }

    fn playback(&self, usual: SimDuration) -> SimDuration {
        match self.until_slow() {
            Some(SimDuration::ZERO) => SimDuration(usual.0 / SLOWDOWN),
            Some(until) => usual.min(until.max(CACHE_INTERVAL)),
            None => usual,
        }
    }
}
