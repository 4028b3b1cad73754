//! Paces a run so that it fits a fixed time on screen. Most of the time goes to intervals in which users are waiting,
//! and the repetitive parts between them pass quickly.

use netsplit_released::lesson::Scenario;
use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_sim::sim::Command;
use netsplit_view::playback::pace::{ScreenTime, TimedSegment};
use netsplit_view::trace::index::{KeyEventKind, TraceIndex};

use crate::CountedRun;

/// The longest that a run takes on screen.
pub const SCREEN_TIME_MAX: ScreenTime = ScreenTime(11_000_000);

/// The longest screen time, in microseconds, for an interval in which no user waits. One with waiting users gets three
/// times as long, or ten times with 20 or more.
const IDLE_INTERVAL_MAX: u64 = 600_000;

/// How much simulated time is played before a run's first notable event and after its outcome is decided.
const MARGIN: SimDuration = SimDuration::from_millis(250);

/// The times of the events worth showing: faults, requests and responses, a client pool's first and last activity, and
/// elections.
pub(crate) fn key_times(scenario: &Scenario, trace_index: &TraceIndex, decided: SimTime) -> Vec<SimTime> {
    // Commands that only set the scene get no screen time.
    let is_seen = |command: &Command| {
        !matches!(command, Command::Order { .. } | Command::SetService { .. } | Command::SetLink { .. })
    };
    let mut all: Vec<SimTime> =
        scenario.world.schedule.iter().filter(|(_, it)| is_seen(it)).map(|(at, _)| *at).collect();
    for (slot, client) in scenario.world.clients.iter().enumerate() {
        let own = trace_index.operations().iter().filter(|bar| bar.client.slot() == slot);
        let times = own.flat_map(|bar| [Some(bar.invoked_at), bar.ended.as_ref().map(|(stamp, _)| stamp.at)]).flatten();
        match &client.workload {
            Some(workload) if workload.crowd.is_none() && !workload.errand.is_empty() => all.extend(times),
            _ => all.extend(times.clone().min().into_iter().chain(times.max())),
        }
    }
    let first = all.iter().copied().min().unwrap_or_default().min(decided);
    let elections = trace_index
        .key_events()
        .iter()
        .filter(|event| matches!(event.kind, KeyEventKind::Campaigns { .. } | KeyEventKind::Elected { .. }));
    all.extend(elections.map(|event| event.when.at));
    all.retain(|at| (first..decided).contains(at));
    all.extend([SimTime(first.0.saturating_sub(MARGIN.0)), decided, (decided + MARGIN).min(scenario.until)]);
    netsplit_sim::base::sort(&mut all);
    all.dedup();
    all
}

impl CountedRun {
    /// The simulated times at which playback starts and stops.
    #[must_use]
    pub fn playback_range(&self) -> (SimTime, SimTime) {
        (self.key_times[0], self.key_times[self.key_times.len() - 1])
    }

    /// The playback schedule: the intervals between the run's notable events, each with its time on screen.
    #[must_use]
    pub fn parts(&self) -> Vec<TimedSegment> {
        let weight = |pair: &[SimTime]| {
            let waits = self.people.iter().filter(|it| it.came < pair[1] && it.left.is_none_or(|left| left > pair[0]));
            match waits.count() {
                0 => 1,
                1..20 => 3,
                _ => 10,
            }
        };
        let weights: Vec<u64> = self.key_times.windows(2).map(weight).collect();
        let unit = IDLE_INTERVAL_MAX.min(SCREEN_TIME_MAX.0 / weights.iter().sum::<u64>().max(1));
        let part = |(until, weight): (&SimTime, u64)| TimedSegment {
            until: *until,
            budget: ScreenTime(unit * weight),
            is_constant_rate: true,
        };
        self.key_times[1..].iter().zip(weights).map(part).collect()
    }
}
