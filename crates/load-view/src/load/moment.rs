//! One moment of a run under load, and the figures that several parts of the page share.

use std::sync::Arc;

use netsplit_load::settings::Balancing;
use netsplit_load::{Action, Halt, LoadScenario, Measure, SAMPLE_INTERVAL, Sample, Settings, Window};
use netsplit_protocols::raft::node::FollowerReads;
use netsplit_sim::base::SimTime;

use super::Topic;
use super::mechanism::Mechanism;
use super::shard::{Health, ShardState};
use super::staging::Staging;

/// How many samples of metrics a run takes in each simulated second.
pub(super) const SAMPLES_PER_SECOND: usize = (1_000_000 / SAMPLE_INTERVAL.0) as usize;

/// How many of the latest seconds a rate is averaged over, and the name of that window. One second is so noisy that a
/// node would often seem to exceed its capacity, but a longer window would blur the waves of a thundering herd.
fn rate_window(topic: Topic) -> (usize, &'static str) {
    if topic == Topic::Herd { (1, "last second") } else { (3, "last 3 s") }
}

/// The simulated time at which a run has taken this many samples.
pub(super) fn time_of(samples: usize) -> SimTime {
    SimTime(samples as u64 * SAMPLE_INTERVAL.0)
}

/// Converts microseconds to seconds.
pub(super) fn seconds(micros: u64) -> f64 {
    micros as f64 / 1e6
}

/// The samples that cover the last `seconds` seconds, or all of them if there are fewer.
pub(super) fn last(samples: &[Arc<Sample>], seconds: usize) -> Window<'_> {
    Window(&samples[samples.len().saturating_sub(seconds * SAMPLES_PER_SECOND)..])
}

/// The settings that are in force at a time.
pub(super) fn settings_at(scenario: &LoadScenario, time: SimTime) -> Settings {
    let mut settings = scenario.settings;
    for (_, action) in scenario.actions_until(time) {
        if let Action::Set(setting, value) = *action {
            settings.set(setting, value);
        }
    }
    settings
}

/// How many requests one node can serve per second, given its threads and the mean service time including stragglers.
pub(super) fn node_capacity(settings: &Settings) -> f64 {
    let straggling = f64::from(settings.stragglers) / 1e6 * seconds(settings.straggler_delay.0);
    f64::from(settings.threads) / (seconds(settings.service_time.0) + straggling)
}

/// How many requests one shard can serve per second. `None` if that has no simple formula: for leaderless shards, or
/// when only some of the requests can go to followers.
pub(super) fn shard_capacity(scenario: &LoadScenario, settings: &Settings) -> Option<f64> {
    let followers_read = scenario.system.capabilities().follower_reads() == Some(FollowerReads::Local);
    let nodes = match settings.reads {
        _ if !scenario.has_leaders() => return None,
        _ if settings.balancing == Balancing::Leader && settings.hedge_after.is_zero() => 1,
        0 => 1,
        1_000_000 if followers_read && settings.balancing != Balancing::Leader => settings.nodes,
        _ => return None,
    };
    Some(node_capacity(settings) * f64::from(nodes))
}

/// The fractions of the clients, from 0 to 1, whose calls fail or are slow.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct Affected {
    /// Those whose calls are rejected or time out.
    pub(super) failing: f64,
    /// Those whose calls succeed, but slowly.
    pub(super) slow: f64,
}

impl Affected {
    /// Failing, slow and unaffected clients, in whole percent that add up to 100.
    pub(super) fn percentages(self) -> [usize; 3] {
        let [failing, all] = [self.failing, self.failing + self.slow].map(|it| (it.min(1.0) * 100.0).round() as usize);
        [failing, all - failing, 100 - all]
    }
}

/// A run under load as of one point in time, from which the page derives its picture, texts and figures.
#[derive(Clone, Debug)]
pub struct Moment {
    pub topic: Topic,
    pub scenario: Arc<LoadScenario>,
    /// The settings in force at `time`.
    pub settings: Settings,
    /// The end of the latest sample.
    pub time: SimTime,
    /// The same, or up to a sample later if the picture moves in smaller steps.
    pub playhead: SimTime,
    /// Whether the user may give any action, so that the stage offers faults.
    pub is_free: bool,
    /// Whether a narrow stage saves height, as it must above a lesson's text.
    pub is_compact: bool,
    /// The run so far; never empty.
    pub samples: Vec<Arc<Sample>>,
    /// How each shard has done over the last second.
    pub(super) shards: Vec<ShardState>,
    /// The share of the calls that each shard gets, going by the keys' popularity.
    pub(super) shares: Arc<[f64]>,
    /// The resource limit that stopped the run, if it stopped at this very moment.
    pub(super) halted: Option<Halt>,
    /// The picture that replaces the diagram of shards and queues.
    pub(super) mechanism: Option<Arc<dyn Mechanism>>,
    /// `None` outside a lesson.
    pub(super) staging: Option<Staging>,
}

impl Moment {
    /// The latest sample, which ends at this moment.
    pub(super) fn sample(&self) -> &Sample {
        self.samples.last().expect("a moment has a sample")
    }

    /// The samples of the last `seconds` seconds up to this moment.
    pub(super) fn last(&self, seconds: usize) -> Window<'_> {
        last(&self.samples, seconds)
    }

    /// All samples from the start of the run up to this moment.
    pub(super) fn so_far(&self) -> Window<'_> {
        Window(&self.samples)
    }

    /// The samples over which rates are averaged.
    pub(super) fn recent(&self) -> Window<'_> {
        self.last(rate_window(self.topic).0)
    }

    /// The name of that window, such as "last 3 s".
    pub(super) fn recent_name(&self) -> &'static str {
        rate_window(self.topic).1
    }

    /// Whether the run has lasted a second. Before that, a handful of calls would be scaled up to a rate.
    pub(super) fn has_rates(&self) -> bool {
        self.samples.len() >= SAMPLES_PER_SECOND
    }

    /// A rate as the page states it: averaged over the recent samples, and `None` until the run has rates.
    pub(super) fn rate(&self, measure: Measure) -> Option<f64> {
        self.recent().measure(measure).filter(|_| self.has_rates())
    }

    /// A metric over the last second, or zero if there was nothing to measure.
    pub(super) fn now(&self, measure: Measure) -> f64 {
        self.last(1).measure(measure).unwrap_or(0.0)
    }

    /// The latest action before this moment that `is_wanted` accepts, and its time. `None` if there was none.
    pub(super) fn latest(&self, is_wanted: impl Fn(Action) -> bool) -> Option<(SimTime, Action)> {
        self.scenario.schedule.iter().rev().copied().find(|(time, action)| *time < self.time && is_wanted(*action))
    }

    /// A shard's fraction of the traffic, from 0 to 1. It is computed from the keys' popularity, except during
    /// resharding, when it is measured.
    pub(super) fn share(&self, shard: usize) -> f64 {
        match self.sample().gauges.keys_to_move {
            0 => self.shares[shard],
            _ => self.shards[shard].requests / self.shards.iter().map(|it| it.requests).sum::<f64>().max(1.0),
        }
    }

    /// The fractions of the clients whose calls fail or are slow. In a scenario about shards where each call is one
    /// request, a client fares as its key's shard does, which gives steady figures; otherwise the last second's calls
    /// are counted.
    pub(super) fn affected(&self) -> Affected {
        let it = &self.settings;
        let is_direct = it.fan_out == 1 && it.retries == 0 && it.hedge_after.is_zero();
        if self.topic.is_about_shards() && is_direct {
            let in_trouble = self.shards.iter().enumerate().filter(|(_, shard)| shard.health != Health::Healthy);
            return in_trouble.fold(Affected::default(), |sum, (at, shard)| Affected {
                failing: sum.failing + self.share(at) * shard.failed,
                slow: sum.slow + self.share(at) * (1.0 - shard.failed) * f64::from(u8::from(shard.is_backed_up)),
            });
        }
        let window = self.last(1);
        let finished = window.count(|it| it.succeeded + it.rejected + it.timed_out).max(1.0);
        let slow_after = super::shard::LONG_QUEUE * seconds(it.service_time.0);
        let late = window.latencies().filter(|micros| seconds((*micros).into()) >= slow_after).count() as f64;
        Affected {
            failing: window.count(|it| it.rejected + it.timed_out) / finished,
            slow: (late - window.count(|it| it.timed_out)).max(0.0) / finished,
        }
    }

    /// How fast the first shard's queues have grown over the recent samples, in requests per second. Negative if
    /// they are shrinking.
    pub(super) fn queue_growth(&self) -> f64 {
        let window = self.recent();
        let queued = |sample: &Sample| f64::from(sample.shards[0].nodes.iter().map(|node| node.queued).sum::<u32>());
        (queued(self.sample()) - queued(&window.0[0])) / window.seconds()
    }

    /// The requests per second that the clients would send if every attempt failed, given their retries and retry
    /// budget.
    pub(super) fn storm_rate(&self) -> f64 {
        let Settings { rate, retries, retry_budget, .. } = self.settings;
        let allowed = if retry_budget == 0 { f64::INFINITY } else { f64::from(retry_budget) / 1e6 };
        f64::from(rate) * (1.0 + allowed.min(retries.into()))
    }

    /// Whether there are replies but no recent goodput, because the nodes work only on requests that have timed out.
    /// False while the node that the router talks to in any shard is stalled.
    #[must_use]
    pub fn is_all_late(&self) -> bool {
        self.rate(Measure::Goodput) == Some(0.0)
            && self.last(1).count(|it| it.late_replies) > 0.0
            && self.shards.iter().all(|shard| !shard.front().is_stalled)
    }

    /// Whether retries alone keep an overload going: every reply is too late, and the load exceeds the capacity only
    /// because of the retries.
    pub(super) fn is_metastable(&self) -> bool {
        let Some(capacity) = self.capacity() else { return false };
        self.is_all_late()
            && !self.settings.drop_expired
            && self.settings.queue_limit == 0
            && f64::from(self.settings.rate) < capacity
            && self.storm_rate() > capacity
    }

    /// Whether the stage draws several shards, of which one can be selected.
    #[must_use]
    pub fn has_shards_to_choose(&self) -> bool {
        const WIDTH: f64 = 872.0;
        self.stage(WIDTH, self.stage_height(WIDTH), 0).shards.len() > 1
    }

    /// The index of the shard to highlight: the user's choice if there is one. Otherwise it is the first shard that is
    /// partitioned, targeted by the schedule or unhealthy, in that order of preference, or else 0.
    #[must_use]
    pub fn selected_shard(&self, selected: Option<usize>) -> usize {
        let targeted = || self.scenario.schedule.iter().find_map(|(_, action)| Some(action.target()?.shard.into()));
        let partitioned = || self.shards.iter().position(ShardState::has_cut_links);
        let troubled = || self.shards.iter().position(|shard| shard.health != Health::Healthy);
        selected.or_else(partitioned).or_else(targeted).or_else(troubled).unwrap_or(0).min(self.shards.len() - 1)
    }
}
