//! How a run is told within a fixed time on screen. The time goes to the stretches in which somebody waits; what only repeats between
//! them passes quickly.

use netsplit_session::lesson::Scenario;
use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_sim::sim::Command;
use netsplit_view::chronicle::{BeatKind, Chronicle};
use netsplit_view::pace::{Part, ScreenTime};

use super::Played;

/// The longest that a run takes on screen.
pub const ON_SCREEN: ScreenTime = ScreenTime(11_000_000);

/// The longest that a stretch takes in which nobody waits. One in which somebody does takes three times as long.
const IDLE: u64 = 600_000;

/// How much is shown before the first moment and after the last.
const MARGIN: SimDuration = SimDuration::from_millis(250);

/// When something happens that is to be seen: faults, requests and their answers, a crowd's first and last, elections.
pub(super) fn moments(scenario: &Scenario, chronicle: &Chronicle, decided: SimTime) -> Vec<SimTime> {
    // What only sets the scene is not waited for.
    let is_seen = |command: &Command| {
        !matches!(command, Command::Order { .. } | Command::SetService { .. } | Command::SetLink { .. })
    };
    let mut all: Vec<SimTime> =
        scenario.world.schedule.iter().filter(|(_, it)| is_seen(it)).map(|(at, _)| *at).collect();
    for (slot, client) in scenario.world.clients.iter().enumerate() {
        let own = chronicle.operations().iter().filter(|bar| bar.client.slot() == slot);
        let times = own.flat_map(|bar| [Some(bar.invoked_at), bar.ended.as_ref().map(|(stamp, _)| stamp.at)]).flatten();
        match &client.workload {
            Some(workload) if workload.crowd.is_none() && !workload.errand.is_empty() => all.extend(times),
            _ => all.extend(times.clone().min().into_iter().chain(times.max())),
        }
    }
    let first = all.iter().copied().min().unwrap_or_default().min(decided);
    let elections =
        chronicle.beats().iter().filter(|beat| matches!(beat.what, BeatKind::Stands { .. } | BeatKind::Leads { .. }));
    all.extend(elections.map(|beat| beat.when.at));
    all.retain(|at| (first..decided).contains(at));
    all.extend([SimTime(first.0.saturating_sub(MARGIN.0)), decided, (decided + MARGIN).min(scenario.until)]);
    netsplit_sim::base::sort(&mut all);
    all.dedup();
    all
}

impl Played {
    /// Where the run opens on the stage, and where it rests.
    #[must_use]
    pub fn shown(&self) -> (SimTime, SimTime) {
        (self.moments[0], self.moments[self.moments.len() - 1])
    }

    /// The stretches between, each with its time on screen.
    #[must_use]
    pub fn parts(&self) -> Vec<Part> {
        let weight = |pair: &[SimTime]| {
            let waits = self.people.iter().filter(|it| it.came < pair[1] && it.left.is_none_or(|left| left > pair[0]));
            match waits.count() {
                0 => 1,
                1..20 => 3,
                _ => 10,
            }
        };
        let weights: Vec<u64> = self.moments.windows(2).map(weight).collect();
        let unit = IDLE.min(ON_SCREEN.0 / weights.iter().sum::<u64>().max(1));
        let part =
            |(until, weight): (&SimTime, u64)| Part { until: *until, within: ScreenTime(unit * weight), is_even: true };
        self.moments[1..].iter().zip(weights).map(part).collect()
    }
}
