//! The headline of a run under load, and the line under it.

use netsplit_load::settings::{BackoffJitter, Balancing};
use netsplit_load::{Action, Measure, keys};
use netsplit_sim::base::SimTime;
use netsplit_view::text::describe::capitalize;

use super::moment::{SAMPLES_PER_SECOND, node_capacity, seconds};
use super::shard::{Cause, Health};
use super::status::Status;
use super::units::{counted, duration, percent, whole};
use super::{Moment, Topic};

/// The commentary on a run or a sweep: a headline, and a line of explanation under it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Narration {
    pub headline: String,
    pub detail: String,
}

/// Makes a `Narration` from its two texts.
pub(super) fn say(headline: impl Into<String>, detail: impl Into<String>) -> Narration {
    Narration { headline: headline.into(), detail: detail.into() }
}

impl Moment {
    /// The headline and explanation for what is happening at this moment, chosen to suit the scenario's topic.
    #[must_use]
    pub fn narration(&self) -> Narration {
        if let Some(halt) = self.halted {
            return say("The simulation has reached a limit.", format!("It stopped because {halt}."));
        }
        if let Some(mechanism) = &self.mechanism {
            return mechanism.narration(self);
        }
        let special = match self.topic {
            Topic::WorkQueue => Some(self.about_backlog()),
            Topic::TailLatency => self.about_latency(),
            Topic::Repair => self.about_repair(),
            Topic::Election => self.about_elections(),
            Topic::Herd => self.about_herd(),
            _ => None,
        };
        let is_sharded = self.shards.len() > 1 || self.topic.is_about_shards();
        special.unwrap_or_else(|| if is_sharded { self.about_shards() } else { self.about_queue() })
    }

    /// Whether key popularity is skewed, and gives this shard more than 1.4 times an even share of the traffic.
    pub(super) fn is_hot(&self, shard: usize) -> bool {
        self.settings.zipf > 0 && self.shares.len() > 1 && self.shares[shard] * self.shares.len() as f64 > 1.4
    }

    /// The commentary on a single shard's queue: whether it is stalled, overloaded, shedding load or keeping up.
    fn about_queue(&self) -> Narration {
        let (shard, capacity) = (&self.shards[0], node_capacity(&self.settings));
        let server = if self.scenario.has_leaders() { "leader" } else { "cluster" };
        let counts = |of| self.last(1).count(of);
        if shard.cause() == Cause::Stall {
            return say(
                format!("The {server} has stalled, so its queue grows."),
                "New calls keep arriving, however many are still waiting.",
            );
        }
        if self.is_all_late() {
            return self.about_late_replies();
        }
        if let Some(goodput) = self.rate(Measure::Goodput).filter(|_| counts(|it| it.dropped) > 0.0) {
            let detail =
                "Skipping an expired request takes no time, so the queue holds only those that clients still wait for.";
            return say(format!("Goodput is {}/s. Expired requests are dropped.", whole(goodput)), detail);
        }
        if counts(|it| it.shed) > 0.0 {
            let detail = format!(
                "It can serve about {} requests/s, and rejects those that don’t fit in its queue.",
                whole(capacity)
            );
            return say(format!("The {server} is saturated, and sheds load."), detail);
        }
        match shard.health {
            Health::Failing => say(
                format!("{} of requests failed in the last second.", percent(shard.failed)),
                self.why_requests_fail(),
            ),
            Health::Slow => say(
                format!("New requests can expect to wait {}.", duration(shard.wait)),
                format!("That follows from the queue’s length. Clients give up after {}.", self.settings.timeout),
            ),
            Health::Healthy if let Some(narration) = self.unless_keeping_up() => narration,
            Health::Healthy => say(
                format!("The {server} keeps up with {} calls/s.", whole(self.settings.rate.into())),
                format!(
                    "Calls arrive at random, so a short queue comes and goes.{}",
                    self.coming_stall().unwrap_or_default()
                ),
            ),
        }
    }

    /// The most likely reason why the first shard's requests fail.
    fn why_requests_fail(&self) -> String {
        let (shard, timeout) = (&self.shards[0], self.settings.timeout);
        match shard.cause() {
            Cause::Partition => "A partition has cut links that they need.".to_owned(),
            Cause::Crash => "A node is down.".to_owned(),
            _ if shard.sample.leader.is_none() && self.scenario.has_leaders() => "There is no leader.".to_owned(),
            _ => format!("A request fails if it is rejected, or has no reply within {timeout}."),
        }
    }

    /// The commentary for when no queue is the story, but it would be wrong to say that the system keeps up.
    fn unless_keeping_up(&self) -> Option<Narration> {
        let [failing, slow, _] = self.affected().percentages();
        let name = |shard: usize| match self.shards.len() {
            1 => "The cluster".to_owned(),
            _ => format!("{} {}", capitalize(self.topic.group()), shard + 1),
        };
        let outcomes = "A call fails if its last attempt is rejected or times out.";
        let delay = "Requests that get no reply count as failed only once they time out.";
        Some(match self.status() {
            Status::KeepingUp => return None,
            Status::Idle => say("No new calls arrive.", "The cluster is idle."),
            Status::Partitioned(shard) => say(format!("{} is partitioned.", name(shard)), delay),
            Status::Stalled(shard) => say(format!("{} has a stalled node.", name(shard)), delay),
            Status::NoLeader(shard) => say(format!("{} has no leader.", name(shard)), delay),
            Status::OverCapacity(limit) => say(
                format!("The load of {} calls/s is over capacity.", whole(self.settings.rate.into())),
                format!("The expected capacity is {} calls/s, so a queue will build up.", whole(limit)),
            ),
            _ if failing >= slow.max(1) => say(format!("{failing}% of calls failed in the last second."), outcomes),
            _ if slow > 0 && self.status() != Status::RecentFailures => say(
                format!("{slow}% of calls were slow in the last second."),
                "A slow call takes at least 30 times the mean service time.",
            ),
            _ if self.recent_failures() > 0.0 => say(
                format!("{} failed in the {}.", counted(self.recent_failures(), "call"), self.recent_name()),
                outcomes,
            ),
            _ => say("Some requests are slow or have to be retried.", "No call has failed because of that."),
        })
    }

    /// A sentence that announces the next scheduled stall, with a leading space. `None` if there is none to come.
    fn coming_stall(&self) -> Option<String> {
        let is_coming = |(time, action): &&(SimTime, Action)| *time >= self.time && matches!(action, Action::Stall(..));
        let (time, _) = self.scenario.schedule.iter().find(is_coming)?;
        Some(format!(" A stall is coming at {}.", duration(seconds(time.0))))
    }

    /// The commentary for when every reply comes after its timeout, which says whether the queue is going to drain.
    fn about_late_replies(&self) -> Narration {
        let spare = self.capacity().unwrap_or(0.0) - self.storm_rate();
        if spare > 0.0 {
            let served_in_time = node_capacity(&self.settings) * seconds(self.settings.timeout.0);
            let left = ((f64::from(self.shards[0].queued()) - served_in_time) / spare).max(1.0).ceil();
            let outlook = format!(
                "about {} requests/s to spare, so replies should be in time again in roughly {}.",
                whole(spare),
                duration(left)
            );
            // The queue's growth is an average, which takes a few seconds to show the change.
            return match self.queue_growth() < 10.0 {
                true => say("The queue is draining, but goodput is still zero.", format!("The leader has {outlook}")),
                false => say("The load is about to fall below the capacity.", format!("That leaves {outlook}")),
            };
        }
        let stall_end =
            self.latest(|action| matches!(action, Action::Stall(..))).and_then(|(time, action)| match action {
                Action::Stall(_, length) => Some(time + length),
                _ => None,
            });
        let quiet = self.samples.iter().rev().take_while(|sample| sample.counts.succeeded == 0).count();
        let ago = stall_end.map(|end| (self.time.0.saturating_sub(end.0) / 1_000_000) as usize);
        match ago.filter(|ago| *ago >= 1 && *ago <= quiet / SAMPLES_PER_SECOND + 1 && self.is_metastable()) {
            Some(ago) => say(
                format!("The stall ended {ago} s ago. Goodput is still zero."),
                "The leader is healthy again, but it spends all its time on requests that have already timed out.",
            ),
            None => say(
                "Every reply is too late. Goodput is zero.",
                "Requests wait longer than their timeout, so all the work on them is wasted.",
            ),
        }
    }

    /// The commentary on a sharded cluster: what troubles its shards, and what percentage of the clients that affects.
    fn about_shards(&self) -> Narration {
        let (group, count) = (self.topic.group(), self.shards.len() as f64);
        let detail = match (self.topic, self.shards.len()) {
            (_, 1) => format!("One {group} serves every client, so all of them share its faults."),
            (Topic::Cells, _) => {
                "Cells share nothing but the router, so a fault stays inside the cell where it happens.".to_owned()
            }
            _ => "Each shard is a cluster of its own, so trouble in one doesn’t spread to the others.".to_owned(),
        };
        let in_trouble = |cause: Cause| {
            let all = self.shards.iter().enumerate();
            all.filter(move |(_, it)| it.health != Health::Healthy && it.cause() == cause).map(|(at, _)| at)
        };
        let overload = if in_trouble(Cause::Overload).all(|at| self.is_hot(at)) { "a hot key" } else { "overload" };
        let named = [
            (Cause::Overload, overload, overload),
            (Cause::Stall, "a stall", "stalls"),
            (Cause::Crash, "a crash", "crashes"),
            (Cause::Partition, "a partition", "partitions"),
            (Cause::Other, "a fault", "faults"),
        ];
        let causes: Vec<(&str, bool)> = (named.into_iter())
            .filter_map(|(cause, one, many)| match in_trouble(cause).count() {
                0 => None,
                1 => Some((one, false)),
                _ => Some((many, many != one)),
            })
            .collect();
        let subject = match causes[..] {
            [] if let Some(narration) = self.unless_keeping_up() => return narration,
            [] => {
                let verb = if count == 1.0 { "keeps" } else { "keep" };
                return say(
                    format!("{} {verb} up with {} calls/s.", counted(count, group), whole(self.settings.rate.into())),
                    detail,
                );
            }
            [(cause, is_plural)] => format!("{cause} affect{}", if is_plural { "" } else { "s" }),
            [(one, _), (other, _)] if self.topic != Topic::Cells => format!("{one} and {other} affect"),
            _ => "faults affect".to_owned(),
        };
        let sentence = format!("{subject} {}% of clients.", 100 - self.affected().percentages()[2]);
        match self.topic {
            _ if causes == [("a hot key", false)] => say(capitalize(&sentence), self.about_hot_key()),
            Topic::Cells => say(format!("With {}, {sentence}", counted(count, group)), detail),
            _ => say(capitalize(&sentence), detail),
        }
    }

    /// Whom a hot key affects. Among many shards, it has its own almost to itself.
    fn about_hot_key(&self) -> String {
        let (own, affected) = (keys::popularity(&self.settings)[0], self.affected());
        match affected.failing + affected.slow - own >= 0.02 {
            true => format!(
                "The key gets {} of the requests. The clients of other keys on its shard wait too.",
                percent(own)
            ),
            false => format!("The key alone gets {} of the requests, and more shards can’t split it.", percent(own)),
        }
    }

    /// The commentary on how the calls have fared so far, after a burst of them (a thundering herd). `None` before the
    /// first burst.
    fn about_herd(&self) -> Option<Narration> {
        self.latest(|action| matches!(action, Action::Burst(_)))?;
        let (all, calls) = (self.so_far(), self.so_far().count(|it| it.calls));
        let (served, failed) = (all.count(|it| it.succeeded), all.count(|it| it.rejected + it.timed_out));
        let detail = match self.settings.jitter {
            _ if self.settings.retries == 0 => "The queue holds only a few of them, and the others don’t retry.",
            _ if self.settings.backoff.is_zero() => {
                "Without backoff, rejected clients use up their retries while the queue is still full."
            }
            BackoffJitter::None => {
                "All rejected clients wait equally long, so they return together. In between, the leader is idle."
            }
            _ => "Each rejected client waits a random time, so the retries arrive spread out.",
        };
        let rest = match () {
            () if failed > 0.0 => format!(" and {} failed", whole(failed)),
            () if served < calls => " so far".to_owned(),
            () => String::new(),
        };
        Some(say(format!("Of {} calls, {} got through{rest}.", whole(calls), whole(served)), detail))
    }

    /// The commentary on elections that are caused by heartbeats queueing behind requests. `None` if the first shard
    /// has a leader and there has been no election, if it has a real fault, or if `shared_queue` is off.
    fn about_elections(&self) -> Option<Narration> {
        let shard = &self.shards[0];
        let is_healthy = !shard.has_cut_links() && shard.sample.nodes.iter().all(|node| node.role.is_some());
        let detail = "Replies to the leader’s heartbeats waited behind requests, so it seemed to have lost its quorum.";
        match self.so_far().count(|it| it.elections) {
            _ if !is_healthy || !self.settings.shared_queue => None,
            _ if shard.sample.leader.is_none() => Some(say("No node has failed, but there is no leader.", detail)),
            0.0 => None,
            elections => Some(say(format!("A queue has caused {}.", counted(elections, "election")), detail)),
        }
    }

    /// The commentary on a replica that is down, or on the longest repair backlog. `None` if all nodes are up and none
    /// has as much as 0.1 s of repair work.
    fn about_repair(&self) -> Option<Narration> {
        let nodes = || self.sample().shards.iter().flat_map(|shard| shard.nodes.iter().zip(1..));
        if let Some((_, number)) = nodes().find(|(node, _)| node.role.is_none()) {
            return Some(say(
                format!("n{number} is down, and misses writes."),
                "It will have to catch up on all of them when it returns.",
            ));
        }
        let (node, number) = nodes().max_by_key(|(node, _)| node.repair_keys)?;
        let work = f64::from(node.repair_keys) * seconds(self.settings.repair_cost.0);
        let detail = match self.settings.repair_last {
            true => "Repair runs only while no request waits, so clients hardly notice it.".to_owned(),
            false => format!("That is {} of work, and the requests that arrive now wait behind it.", duration(work)),
        };
        (work >= 0.1)
            .then(|| say(format!("n{number} has {} to apply.", counted(node.repair_keys.into(), "repair")), detail))
    }

    /// The commentary on recent stale reads, or else on the median and p99 latency. `None` if there are no recent
    /// latencies to report.
    fn about_latency(&self) -> Option<Narration> {
        let (it, (window, _)) = (&self.settings, self.latency_window());
        let stale = self.so_far().count(|it| it.stale_reads);
        if window.count(|it| it.stale_reads) > 0.0 {
            let why = match it.balancing {
                Balancing::Leader => {
                    "A hedged read takes the first answer, even from a follower that lags behind the leader."
                }
                _ => "Followers answer from their own state, even if they lag behind the leader.",
            };
            return Some(say(format!("{} returned stale data so far.", counted(stale, "read")), why));
        }
        let [median, tail] = [Measure::P50, Measure::P99].map(|it| window.measure(it).map(|ms| duration(ms / 1e3)));
        let detail = match it.balancing {
            _ if window.0.is_empty() => {
                "Latency is measured again once the calls from before the change have ended.".to_owned()
            }
            _ if !it.hedge_after.is_zero() => {
                let (hedges, requests) =
                    (window.count(|it| it.hedges), window.measure(Measure::Requests)? * window.seconds());
                // A hedge at the start of the window can belong to a request before it.
                let extra = percent((hedges / (requests - hedges).max(1.0)).min(1.0));
                format!(
                    "A read that takes {} is sent to a second replica too. That makes {extra} more requests.",
                    it.hedge_after
                )
            }
            Balancing::BestOfTwo => {
                "Each read goes to the less busy of two random replicas, which keeps the queues even.".to_owned()
            }
            Balancing::Random => {
                "Each read goes to a random replica, so one can have a queue while another is idle.".to_owned()
            }
            Balancing::Leader => "Every read goes to the leader, so the followers add no capacity.".to_owned(),
        };
        if self.last(1).count(|it| it.timed_out) > self.last(1).count(|it| it.succeeded) {
            return Some(say("Most calls time out.", detail));
        }
        if window.0.is_empty() {
            return Some(say("A setting has just changed.", detail));
        }
        Some(say(format!("The median is {}, and p99 is {}.", median?, tail?), detail))
    }

    /// The commentary on whether the workers keep up with the work queue, and on any redeliveries.
    fn about_backlog(&self) -> Narration {
        let gauges = self.sample().gauges;
        let expired = self.so_far().count(|it| it.expired_jobs);
        if expired > 0.0 {
            let detail = "Discarding old jobs limits the backlog, but their writes had already been acknowledged.";
            return say(format!("{} expired so far.", counted(expired, "job")), detail);
        }
        if gauges.backlog_age.0 < 1_000_000 {
            let detail = "A write is acknowledged once it is in the work queue, and a worker applies it later.";
            return self.unless_keeping_up().unwrap_or_else(|| say("The workers keep up with the queue.", detail));
        }
        let detail = match (self.so_far().count(|it| it.redeliveries), self.settings.idempotent) {
            (0.0, _) => "These writes have been acknowledged, but reads don’t see them yet.".to_owned(),
            (again, true) => format!(
                "{} had to be delivered again. Idempotency keys keep a job from being applied twice.",
                counted(again, "job")
            ),
            (again, false) => format!(
                "{} had to be delivered again. Without idempotency keys, a job can be applied twice.",
                counted(again, "job")
            ),
        };
        say(
            format!(
                "{} waiting, the oldest for {}.",
                counted(gauges.backlog.into(), "job") + if gauges.backlog == 1 { " is" } else { " are" },
                duration(seconds(gauges.backlog_age.0))
            ),
            detail,
        )
    }
}
