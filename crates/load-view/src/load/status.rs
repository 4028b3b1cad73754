//! How the whole system is doing. The verdict and the headline both follow from this, so that they can't disagree.

use netsplit_load::Measure;
use netsplit_view::stage::mechanisms::Tone;

use super::shard::{Health, ShardState};
use super::units::counted;
use super::{Moment, Topic};

/// From this percentage of failing or slow calls, they decide the status.
const NOTICEABLE_PERCENT: usize = 5;

/// The most serious thing that is true of the system at one moment.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Status {
    Metastable,
    CoordinatorDown,
    /// This many of several shards are slow or failing.
    ShardsInTrouble(usize),
    CallsFail,
    JobsExpire,
    /// The work queue's oldest job is at least a second old.
    Behind,
    Slow,
    /// The shard with this index has cut links, although its calls don't show it yet.
    Partitioned(usize),
    /// The same for a stalled node.
    Stalled(usize),
    /// The same for a missing leader.
    NoLeader(usize),
    /// Some calls have failed within the window of the rates, but few or none in the last second.
    RecentFailures,
    /// The load exceeds this many calls per second, which is all that can be served, but the queue is still short.
    OverCapacity(f64),
    Idle,
    KeepingUp,
}

impl Moment {
    pub(super) fn status(&self) -> Status {
        let in_trouble = self.shards.iter().filter(|shard| shard.health != Health::Healthy).count();
        let [failing, slow, _] = self.affected().percentages();
        let first = |is_wanted: fn(&ShardState) -> bool| self.shards.iter().position(is_wanted);
        let without_leader = first(|it| it.sample.leader.is_none()).filter(|_| self.scenario.has_leaders());
        let exceeded = self.load_limit().filter(|limit| f64::from(self.settings.rate) > limit.round());
        match self.topic {
            Topic::Retries if self.is_metastable() => Status::Metastable,
            _ if self.sample().gauges.is_coordinator_down => Status::CoordinatorDown,
            _ if in_trouble > 0 && self.shards.len() > 1 => Status::ShardsInTrouble(in_trouble),
            _ if failing >= NOTICEABLE_PERCENT || self.is_all_late() => Status::CallsFail,
            _ if self.last(1).count(|it| it.expired_jobs) > 0.0 => Status::JobsExpire,
            _ if self.sample().gauges.backlog_age.0 >= 1_000_000 => Status::Behind,
            _ if slow >= NOTICEABLE_PERCENT || self.shards[0].health == Health::Slow => Status::Slow,
            _ if let Some(shard) = first(ShardState::has_cut_links) => Status::Partitioned(shard),
            _ if let Some(shard) = first(ShardState::is_stalled) => Status::Stalled(shard),
            _ if let Some(shard) = without_leader => Status::NoLeader(shard),
            _ if self.recent_failures() > 0.0 => Status::RecentFailures,
            _ if in_trouble > 0 => Status::Slow,
            _ if let Some(limit) = exceeded => Status::OverCapacity(limit),
            _ if self.settings.rate == 0 && self.now(Measure::Requests) == 0.0 => Status::Idle,
            _ => Status::KeepingUp,
        }
    }

    /// How many calls were rejected or timed out within the window of the rates.
    pub(super) fn recent_failures(&self) -> f64 {
        self.recent().count(|it| it.rejected + it.timed_out)
    }

    /// The status in a few words, and the tone to show it in. It is never green while `shows_harm`, which says that a
    /// figure beside it is red.
    pub(super) fn verdict_beside(&self, shows_harm: bool) -> (String, Tone) {
        let (text, tone) = match self.status() {
            Status::Metastable => ("Metastable failure", Tone::Bad),
            Status::CoordinatorDown => ("Coordinator down", Tone::Bad),
            Status::ShardsInTrouble(count) => {
                let all = counted(self.shards.len() as f64, self.topic.group());
                return (format!("{count} of {all} in trouble"), Tone::Wait);
            }
            Status::CallsFail => ("Calls fail", Tone::Bad),
            Status::JobsExpire => ("Jobs expire", Tone::Bad),
            Status::Behind => ("Behind", Tone::Wait),
            Status::Slow => ("Slow", Tone::Wait),
            Status::Partitioned(_) => ("Partitioned", Tone::Wait),
            Status::Stalled(_) => ("Stalled", Tone::Wait),
            Status::NoLeader(_) => ("No leader", Tone::Wait),
            Status::RecentFailures => ("Recent failures", Tone::Wait),
            Status::OverCapacity(_) => ("Over capacity", Tone::Wait),
            Status::Idle => ("Idle", Tone::Plain),
            Status::KeepingUp if !shows_harm => ("Keeping up", Tone::Ok),
            Status::KeepingUp => ("No recent failures", Tone::Plain),
        };
        (text.to_owned(), tone)
    }
}
