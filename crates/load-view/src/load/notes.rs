//! The panel's arithmetic: what follows from the settings, whatever the run has done so far.

use netsplit_load::settings::{Placement, SHARDS_MAX, Writes};
use netsplit_load::{Setting, Settings, keys};
use netsplit_view::stage::mechanisms::Tone;
use netsplit_view::text::describe::capitalize;

use super::drawing::Phrase;
use super::moment::{node_capacity, seconds, shard_capacity};
use super::units::{counted, percent, whole};
use super::{Moment, Topic};

/// One bar of the side panel's comparison chart.
#[derive(Clone, Debug, PartialEq)]
pub struct Bar {
    pub label: String,
    /// The bar's value, as a fraction from 0 to 1.
    pub share: f64,
    /// Whether it stands for the current settings.
    pub is_current: bool,
}

/// A small bar chart in the side panel that compares the current settings with alternatives.
#[derive(Clone, Debug, PartialEq)]
pub struct Bars {
    /// Empty if it has none.
    pub heading: &'static str,
    /// What the bars measure.
    pub caption: String,
    pub bars: Vec<Bar>,
}

impl Moment {
    /// A slider's label, and its value in words.
    #[must_use]
    pub fn slider_texts(&self, setting: Setting, value: u64) -> (String, String) {
        let description = setting.describe();
        let label = match setting {
            Setting::Shards => capitalize(self.topic.group()) + "s",
            _ => description.label.to_owned(),
        };
        let added = self.shards.len().saturating_sub(self.settings.shards as usize);
        let value = match (setting, value) {
            (Setting::Zipf, 0) => "Uniform".to_owned(),
            (Setting::Zipf, _) => format!("Zipf {}", description.kind.plain(value)),
            (Setting::Shards, _) if added > 0 => format!("{value} + {added} added"),
            (Setting::HedgeAfter, 0) => "Never".to_owned(),
            (Setting::Rate, _) => counted(value as f64, "call") + "/s",
            _ => description.kind.label(value),
        };
        (label, value)
    }

    /// The line under a slider, if it has one.
    #[must_use]
    pub fn slider_help(&self, setting: Setting) -> Option<String> {
        let it = &self.settings;
        match setting {
            Setting::Shards if self.topic == Topic::Cells => {
                Some("Each cell is a full stack for its own tenants.".to_owned())
            }
            Setting::Shards => {
                let capacity = whole(shard_capacity(&self.scenario, it)?);
                Some(format!("Each has {} and can serve ≈{capacity} requests/s.", counted(it.nodes.into(), "node")))
            }
            Setting::Declined => Some("They abort, and count as failing calls.".to_owned()),
            Setting::Zipf if it.zipf == 0 => Some(format!("All {} keys are equally popular.", whole(it.keys.into()))),
            Setting::Zipf => Some(format!(
                "The hottest of {} keys gets {} of requests.",
                whole(it.keys.into()),
                percent(keys::popularity(it)[0])
            )),
            _ => None,
        }
    }

    /// The fraction of the traffic, from 0 to 1, that the busiest shard gets, going by the keys' popularity.
    fn busiest_share(&self) -> f64 {
        self.shares.iter().copied().fold(0.0, f64::max)
    }

    /// The requests per second that the cluster can serve before its busiest shard saturates. `None` if a shard's
    /// capacity is unknown, or the topic isn't retries, a herd, capacity or elections.
    #[must_use]
    pub fn capacity(&self) -> Option<f64> {
        let is_direct = matches!(self.topic, Topic::Retries | Topic::Herd | Topic::Capacity | Topic::Election);
        let busiest = self.busiest_share();
        Some(shard_capacity(&self.scenario, &self.settings).filter(|_| is_direct)? / busiest)
    }

    /// The most calls per second that the settings let the system serve in the long run. `None` if that has no simple
    /// formula.
    pub(super) fn load_limit(&self) -> Option<f64> {
        let it = &self.settings;
        match self.topic {
            Topic::WorkQueue => {
                let workers = f64::from(it.workers) / (seconds(it.work_time.0) + seconds(it.service_time.0));
                (it.reads == 0 && it.shards == 1).then(|| workers.min(node_capacity(it)))
            }
            topic if topic.is_about_shards() => Some(shard_capacity(&self.scenario, it)? / self.busiest_share()),
            _ => self.capacity(),
        }
    }

    /// The side panel's note on what follows from the settings, such as the capacity, or `None` if there is nothing to
    /// say. Its tone is bad if the settings can't work.
    #[must_use]
    pub fn note(&self) -> Option<Phrase> {
        let it = &self.settings;
        let (rate, capacity) = (f64::from(it.rate), node_capacity(it));
        let tone = |is_bad: bool| if is_bad { Tone::Bad } else { Tone::Plain };
        let per_second = |rate: f64| whole(rate) + " requests/s";
        Some(match self.topic {
            Topic::Retries => self.retry_note(self.capacity()?),
            Topic::Shards if it.zipf > 0 => {
                let capacity = shard_capacity(&self.scenario, it)?;
                let limit = capacity / keys::popularity(it)[0];
                let before = format!(
                    "The expected capacity is {}. More shards can’t split a hot key, so the limit is ",
                    per_second(capacity / self.busiest_share())
                );
                Phrase::new(&before, &per_second(limit), ", however many you add.", Tone::Plain)
            }
            Topic::Shards | Topic::Resharding => {
                let busiest = self.busiest_share();
                let limit = shard_capacity(&self.scenario, it)? / busiest;
                let before = format!(
                    "On average, the busiest shard gets {} of the requests, so the expected capacity is ",
                    percent(busiest)
                );
                Phrase::new(&before, &per_second(limit), ".", tone(rate > limit))
            }
            Topic::Capacity if it.reads == 0 => {
                let limit = self.capacity()?;
                let after = ". Every write goes through its shard’s leader, so more replicas add nothing.";
                Phrase::new("The expected capacity is ", &per_second(limit), after, tone(rate > limit))
            }
            Topic::TailLatency if it.stragglers > 0 => {
                let chance = 1.0 - libm::pow(1.0 - f64::from(it.stragglers) / 1e6, it.fan_out.into());
                let before = format!("A call waits for {}, so ", counted(it.fan_out.into(), "request"));
                let share = if chance < 0.1 { format!("{}%", (chance * 1e4).round() / 100.0) } else { percent(chance) };
                Phrase::new(&before, &share, " of calls are expected to meet a straggler.", Tone::Plain)
            }
            Topic::WorkQueue => {
                let limit = f64::from(it.workers) / (seconds(it.work_time.0) + seconds(it.service_time.0));
                let before = format!("With {}, the expected capacity is ", counted(it.workers.into(), "worker"));
                let after = ". Anything above that joins the backlog.";
                Phrase::new(
                    &before,
                    &format!("{} jobs/s", whole(limit.min(capacity))),
                    after,
                    tone(rate > limit.min(capacity)),
                )
            }
            Topic::Transactions if !it.report_every.is_zero() => return None,
            Topic::Transactions if it.writes == Writes::Saga => {
                "A saga commits each step separately. It holds no locks, but others can see a transfer half done."
                    .into()
            }
            Topic::Transactions => {
                "A participant that has voted yes can’t decide alone. It keeps its lock until the coordinator answers."
                    .into()
            }
            _ => return None,
        })
    }

    /// The note that compares the worst-case request rate, with all retries, against `capacity` in requests per second,
    /// and says whether a retry storm would end.
    fn retry_note(&self, capacity: f64) -> Phrase {
        let (it, storm) = (&self.settings, self.storm_rate());
        let before = match it.retry_budget {
            budget if budget > 0 && it.retries > 0 => {
                format!(
                    "If every attempt fails, expect {} calls/s + {} retries = ",
                    it.rate,
                    percent(f64::from(budget) / 1e6)
                )
            }
            _ => format!(
                "If every attempt fails, expect {} calls/s × {} = ",
                it.rate,
                counted((it.retries + 1).into(), "attempt")
            ),
        };
        let limit = whole(capacity);
        let (after, tone) = match () {
            () if f64::from(it.rate) >= capacity => {
                (format!(". Even without retries, the load reaches the expected capacity of {limit}."), Tone::Bad)
            }
            () if storm < capacity => {
                (format!(". That is below the expected capacity of {limit}, so the queue drains after a stall."), Tone::Plain)
            }
            () if it.drop_expired => {
                (". Dropping restores some goodput, but in a long queue many requests start just before their deadline and finish late.".to_owned(), Tone::Wait)
            }
            () if it.queue_limit > 0 => {
                (". The leader rejects what its queue can’t hold.".to_owned(), Tone::Plain)
            }
            () if !it.backoff.is_zero() => {
                (format!(". Backoff only delays them, so that still exceeds the expected capacity of {limit}."), Tone::Bad)
            }
            () if self.is_metastable() => (format!(". That exceeds the expected capacity of {limit}, so the storm sustains itself: a metastable failure."), Tone::Bad),
            () => (format!(". That exceeds the expected capacity of {limit}, so with these settings a storm doesn’t end."), Tone::Bad),
        };
        Phrase::new(&before, &format!("{} requests/s", whole(storm)), &after, tone)
    }
}

impl Bars {
    /// The chart that compares the blast radius for several numbers of cells, or the keys that each placement moves
    /// when a shard is added; `None` for other topics. Placing every key is slow, so this depends on as little as it
    /// can.
    #[must_use]
    pub fn of(topic: Topic, settings: &Settings) -> Option<Self> {
        let shards = settings.shards;
        match topic {
            Topic::Cells => {
                let mut counts = vec![1, 5, if [1, 5].contains(&shards) { SHARDS_MAX } else { shards }];
                counts.sort_unstable();
                let bar = |cells: u32| Bar {
                    label: counted(cells.into(), "cell"),
                    share: 1.0 / f64::from(cells),
                    is_current: cells == shards,
                };
                let caption = "Expected share of clients that one fault affects".to_owned();
                Some(Self { heading: "Blast radius", caption, bars: counts.into_iter().map(bar).collect() })
            }
            Topic::Shards => {
                let bar = |placement: Placement| Bar {
                    label: Setting::Placement.describe().kind.label(placement as u64),
                    share: keys::share_moved(&Settings { placement, ..*settings }, shards, shards + 1),
                    is_current: placement == settings.placement,
                };
                let caption = format!("Keys that move from {shards} to {} shards", shards + 1);
                Some(Self { heading: "", caption, bars: [Placement::Modulo, Placement::Ring].map(bar).into() })
            }
            _ => None,
        }
    }
}
