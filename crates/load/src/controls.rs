//! The controls that each topic offers.

use crate::settings::{BackoffJitter, Balancing, CrashPoint, Placement, Writes};
use crate::{LoadScenario, Setting, Topic};

/// One millisecond as a setting's value, which is in microseconds.
const MS: u64 = 1_000;
/// One second as a setting's value, which is in microseconds.
const SECOND: u64 = 1_000_000;
/// One per cent as a setting's value, which is in parts per million.
const PERCENT: u64 = 10_000;

/// An input in the side panel that changes one setting. Its values are in the setting's integer encoding.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Control {
    Slider {
        setting: Setting,
        min: u64,
        max: u64,
        step: u64,
    },
    /// One button for each value.
    Choice {
        setting: Setting,
        values: &'static [u64],
    },
    /// Switches between zero and `on`.
    Switch {
        setting: Setting,
        on: u64,
        label: &'static str,
        help: &'static str,
    },
}

impl Control {
    /// The control for a setting, with this topic's range if it has one. `None` if no topic has a control for it.
    #[must_use]
    pub fn of(setting: Setting, topic: Topic) -> Option<Self> {
        let topics = [topic].into_iter().chain(Topic::ALL.map(|(_, topic, _)| topic));
        let mut all = topics.flat_map(|topic| [conditions(topic), remedies(topic).1].concat()).chain(INCIDENTS);
        all.find(|control| control.setting() == setting)
    }

    #[must_use]
    pub fn setting(self) -> Setting {
        let (Self::Slider { setting, .. } | Self::Choice { setting, .. } | Self::Switch { setting, .. }) = self;
        setting
    }

    /// Whether the user can choose this value with the control.
    #[must_use]
    pub fn offers(self, value: u64) -> bool {
        match self {
            Self::Slider { min, max, step, .. } => (min..=max).contains(&value) && (value - min).is_multiple_of(step),
            Self::Choice { values, .. } => values.contains(&value),
            Self::Switch { on, .. } => value == 0 || value == on,
        }
    }
}

/// A slider from `min` to `max`, both included, in the setting's integer encoding.
const fn slider(setting: Setting, min: u64, max: u64, step: u64) -> Control {
    Control::Slider { setting, min, max, step }
}

/// A toggle that sets a setting to zero or to `on`.
const fn switch(setting: Setting, on: u64, label: &'static str, help: &'static str) -> Control {
    Control::Switch { setting, on, label, help }
}

/// A row of buttons, one for each of a setting's `values`.
const fn choice(setting: Setting, values: &'static [u64]) -> Control {
    Control::Choice { setting, values }
}

/// The slider for the load, from 0 to `max` calls per second.
const fn load(max: u64, step: u64) -> Control {
    slider(Setting::Rate, 0, max, step)
}

/// The slider for the number of shards.
const SHARDS: Control = slider(Setting::Shards, 1, 50, 1);
/// The choice between hash mod N and consistent hashing.
const PLACEMENT: Control = choice(Setting::Placement, &[Placement::Modulo as u64, Placement::Ring as u64]);
/// The choice of how a retry's backoff is randomized.
const JITTER: Control =
    choice(Setting::Jitter, &[BackoffJitter::None as u64, BackoffJitter::Equal as u64, BackoffJitter::Full as u64]);
/// The choice of the load balancing policy.
const BALANCING: Control =
    choice(Setting::Balancing, &[Balancing::Leader as u64, Balancing::Random as u64, Balancing::BestOfTwo as u64]);
/// The toggle for idempotency keys.
const IDEMPOTENT: Control = switch(Setting::Idempotent, 1, "Idempotency keys", "The store applies each write once.");

/// Controls for particular incidents, which only the scenarios that are about them get.
const INCIDENTS: [Control; 8] = [
    slider(Setting::VirtualNodes, 1, 64, 1),
    slider(Setting::ReportPause, 0, 5 * SECOND, 100 * MS),
    switch(Setting::ReadLocks, 1, "Read locks", "A report keeps each account locked until it has read both."),
    slider(Setting::FlushShare, 0, 100 * PERCENT, 5 * PERCENT),
    choice(
        Setting::CrashPoint,
        &[CrashPoint::AtOnce as u64, CrashPoint::BeforeDecision as u64, CrashPoint::AfterDecision as u64],
    ),
    switch(Setting::CacheWarm, 1, "Start with a warm cache", "Every key is cached before the first call."),
    switch(Setting::JobExpiry, 5 * SECOND, "Expire old jobs", "Discard a job that has waited too long."),
    switch(Setting::HedgeBudget, 1, "Budget for hedges", "Each hedge takes a retry from the retry budget."),
];

/// The side panel's controls, in two sections.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Controls {
    /// The controls that cause the trouble, or make it worse.
    pub first: Vec<Control>,
    /// The heading of the second section; empty if it has none.
    pub heading: &'static str,
    /// The controls that may help.
    pub second: Vec<Control>,
}

impl Controls {
    /// The controls that the panel offers for a scenario on this topic: those that its file lists, or else the topic's.
    #[must_use]
    pub fn of(topic: Topic, scenario: &LoadScenario) -> Self {
        if !scenario.controls.is_empty() {
            let first = scenario.controls.iter().filter_map(|setting| Control::of(*setting, topic)).collect();
            return Self { first, heading: "", second: Vec::new() };
        }
        let (mut first, (heading, mut second)) = (conditions(topic), remedies(topic));
        for control in
            INCIDENTS.into_iter().filter(|it| scenario.changes(it.setting()) && scenario.can_use(it.setting()))
        {
            if matches!(control, Control::Switch { .. }) { &mut second } else { &mut first }.push(control);
        }
        if !scenario.settings.report_every.is_zero() && !scenario.changes(Setting::ReadLocks) {
            second.extend(Control::of(Setting::ReadLocks, topic));
        }
        Self { first, heading, second }
    }

    /// Just the controls for the given settings, from both sections, in the panel's order.
    #[must_use]
    pub fn only(self, settings: &[Setting]) -> Vec<Control> {
        self.first.into_iter().chain(self.second).filter(|control| settings.contains(&control.setting())).collect()
    }
}

/// The controls that cause the trouble, or make it worse.
fn conditions(topic: Topic) -> Vec<Control> {
    match topic {
        Topic::Retries => vec![
            load(150, 5),
            slider(Setting::Timeout, 100 * MS, 5 * SECOND, 100 * MS),
            choice(Setting::Retries, &[0, 1, 2, 3]),
        ],
        Topic::Herd => vec![
            slider(Setting::QueueLimit, 10, 200, 10),
            slider(Setting::Backoff, 0, 3 * SECOND, 100 * MS),
            choice(Setting::Retries, &[0, 1, 3, 5]),
        ],
        Topic::Capacity => vec![load(600, 10)],
        Topic::Shards => vec![SHARDS, load(500, 10), slider(Setting::Zipf, 0, 2_000, 100)],
        Topic::Resharding => vec![slider(Setting::Shards, 1, 20, 1), load(500, 10)],
        Topic::Cells => vec![SHARDS],
        Topic::TailLatency => vec![
            load(300, 10),
            slider(Setting::FanOut, 1, 100, 1),
            slider(Setting::Stragglers, 0, 5 * PERCENT, PERCENT / 10),
        ],
        Topic::Election => vec![load(150, 5)],
        Topic::Repair => vec![load(400, 10), slider(Setting::RepairCost, 0, 10 * MS, MS / 2)],
        Topic::Cache => vec![load(4_000, 100), slider(Setting::CacheTtl, SECOND, 20 * SECOND, SECOND)],
        Topic::WorkQueue => vec![load(300, 10), slider(Setting::Workers, 0, 30, 1)],
        Topic::Transactions => vec![load(400, 10), slider(Setting::Declined, 0, 50 * PERCENT, PERCENT)],
    }
}

/// The heading (which may be empty) and the controls for the measures that may relieve a topic's trouble.
fn remedies(topic: Topic) -> (&'static str, Vec<Control>) {
    match topic {
        Topic::Retries => (
            "Try to break the loop",
            vec![
                switch(Setting::Backoff, SECOND, "Backoff and jitter", "Wait longer, at random, before each retry."),
                switch(Setting::RetryBudget, 10 * PERCENT, "Retry budget", "Allow one retry per ten new calls."),
                switch(
                    Setting::DropExpired,
                    1,
                    "Drop expired requests",
                    "The leader skips requests past their deadline.",
                ),
            ],
        ),
        Topic::Herd => ("Spread the retries", vec![JITTER]),
        Topic::Capacity => (
            "Try to raise the capacity",
            vec![choice(Setting::Nodes, &[3, 5, 7, 9]), slider(Setting::Shards, 1, 10, 1)],
        ),
        Topic::Shards | Topic::Resharding => ("", vec![PLACEMENT]),
        Topic::Cells => ("", Vec::new()),
        Topic::TailLatency => {
            ("Try to shorten the tail", vec![slider(Setting::HedgeAfter, 0, 200 * MS, 5 * MS), BALANCING])
        }
        Topic::Election => (
            "Protect the heartbeats",
            vec![
                switch(
                    Setting::SharedQueue,
                    1,
                    "One queue for everything",
                    "Heartbeats and votes wait behind requests.",
                ),
                switch(Setting::QueueLimit, 10, "Load shedding", "Reject requests once ten are waiting."),
            ],
        ),
        Topic::Repair => (
            "Protect the clients",
            vec![switch(Setting::RepairLast, 1, "Repair at low priority", "Repair runs only while no request waits.")],
        ),
        Topic::Cache => (
            "Prevent the stampede",
            vec![switch(Setting::CacheCoalescing, 1, "Coalesce misses", "Readers of a missing key share one query.")],
        ),
        Topic::WorkQueue => (
            "Limit the damage",
            vec![
                switch(Setting::BacklogLimit, 200, "Backpressure", "Reject new jobs once 200 are unfinished."),
                IDEMPOTENT,
            ],
        ),
        Topic::Transactions => {
            ("", vec![choice(Setting::Writes, &[Writes::TwoPhaseCommit as u64, Writes::Saga as u64])])
        }
    }
}
