//! A visitor who watches a run, seeks in it, and uses its controls and its main button at random.

use netsplit_load::{Action, LoadScenario, SAMPLE_INTERVAL, Sample, Setting, SteeredRun};
use netsplit_load_view::load::{Control, Controls, LoadRun, Topic};
use netsplit_sim::base::{Purpose, SimDuration, SimTime, Stream, StreamId, range};

use super::page::Page;

/// The most pages of one visit.
const PAGES: u32 = 16;
/// A visit ends once it has simulated about this many requests.
const WORK_MAX: u64 = 2_500;
/// A scenario's schedule is compressed into this time.
const LENGTH: SimTime = SimTime::from_secs(10);
/// A scenario is scaled down to this many requests per second, and to this many shards and keys.
const LIMITS: (u32, u32, u32) = (120, 7, 300);

/// A smaller and shorter scenario with about the same utilization, and the number by which its load was divided.
fn scaled_down(listed: &LoadScenario) -> (LoadScenario, u32) {
    let (own, (requests_max, shards_max, keys_max)) = (listed.settings, LIMITS);
    let shards = own.shards.min(shards_max);
    let scheduled = listed.schedule.iter().filter_map(|(_, action)| match *action {
        Action::Set(Setting::Rate, rate) => Some(rate as u32),
        _ => None,
    });
    let fewer_shards = own.shards / shards;
    let slower = (scheduled.fold(own.rate, u32::max) * own.fan_out / fewer_shards).div_ceil(requests_max).max(1);
    let (divisor, threads) = (fewer_shards * slower, own.threads.div_ceil(slower));
    let mut scenario = listed.with(&[(Setting::Shards, shards.into())]);
    let it = &mut scenario.settings;
    (it.rate, it.threads, it.keys) = (own.rate.div_ceil(divisor), threads, own.keys.min(keys_max));
    it.service_time = SimDuration(own.service_time.0 * u64::from(slower * threads) / u64::from(own.threads));
    for (time, action) in &mut scenario.schedule {
        *time = SimTime(time.0 * LENGTH.0 / listed.until.0 / SAMPLE_INTERVAL.0 * SAMPLE_INTERVAL.0);
        if let Action::Set(Setting::Rate, rate) = action {
            *rate = rate.div_ceil(divisor.into());
        }
    }
    (LoadScenario { until: LENGTH, claims: Vec::new(), sweep: None, ..scenario }, divisor)
}

pub(super) struct Visitor {
    run: LoadRun,
    controls: Vec<Control>,
    /// The number by which the values of the load's slider are divided.
    divisor: u32,
    /// The playhead.
    time: SimTime,
    /// The source of the visitor's choices, and how many of its numbers have been used.
    draws: (Stream, u64),
    pages: u32,
    work: u64,
}

impl Visitor {
    pub(super) fn new(listed: &LoadScenario, seed: u32) -> Self {
        let (topic, (scenario, divisor)) = (Topic::of(listed), scaled_down(listed));
        let Controls { first, second, .. } = Controls::of(topic, listed);
        Self {
            run: LoadRun::new(LoadScenario { seed, ..scenario }, topic).expect("a smaller scenario is valid too"),
            controls: [first, second].concat(),
            divisor,
            time: SimTime::ZERO,
            draws: (Stream::new(seed, Purpose::FaultPlace, StreamId(0, 0)), 0),
            pages: 0,
            work: 0,
        }
    }

    /// A random number from 0 to `max`, both included.
    fn up_to(&mut self, max: u64) -> u64 {
        self.draws.1 += 1;
        range(self.draws.0.at(self.draws.1), 0, max)
    }

    /// Watches for a while or seeks back, looks at the page, and then perhaps changes something. `None` once the visit
    /// is over.
    pub(super) fn next_page(&mut self) -> Option<Page> {
        if self.pages == PAGES || self.work > WORK_MAX {
            return None;
        }
        self.pages += 1;
        let now = self.time.0 / SAMPLE_INTERVAL.0;
        let samples = match self.up_to(11) {
            0 => 1 + self.up_to(now),
            1..=3 => now + 1 + self.up_to(3),
            _ => now + 1 + self.up_to(24),
        };
        self.watch_until(SimTime(samples * SAMPLE_INTERVAL.0));
        let mut moment = self.run.moment(self.time).expect("the run has got there");
        moment.is_compact = self.up_to(1) == 0;
        let width = if self.up_to(2) == 0 { 366.0 } else { 872.0 };
        let page = Page::of(&self.run, moment, width);
        self.change(&page);
        Some(page)
    }

    /// Moves the playhead to a time, or as far as the run and the visit's work allow.
    fn watch_until(&mut self, time: SimTime) {
        while self.work <= WORK_MAX && self.run.step_towards(time) {
            let (session, at) = (self.run.session().run(), (self.run.reached().0 / SAMPLE_INTERVAL.0) as usize);
            let samples = SteeredRun::simulation(session).samples();
            // A node's heartbeats cost about as much as a request in each sample.
            let work = |sample: &Sample| {
                sample.shards.iter().map(|it| u64::from(it.counts.requests) + it.nodes.len() as u64 / 3).sum::<u64>()
            };
            self.work += samples.get(at - 1).or(samples.last()).map_or(0, |sample| work(sample));
        }
        self.time = time.min(self.run.reached());
    }

    /// Uses a control, the main button, a button on the stage, Undo or the replay, or does nothing. The page may refuse a change.
    fn change(&mut self, page: &Page) {
        let _refusal = match self.up_to(19) {
            0..=3 if !self.controls.is_empty() => {
                let action = self.use_a_control();
                self.run.act(self.time, action)
            }
            4..=6 => {
                let shard = self.up_to(page.sample().shards.len() as u64 - 1) as usize;
                self.run.act(self.time, page.moment.main_action(shard).action)
            }
            9 | 10 => {
                let mut moment = page.moment.clone();
                moment.is_free = true;
                let buttons = moment.stage(872.0, 0.0, 0).buttons;
                let Some(button) = buttons.get(self.up_to(1) as usize) else { return };
                self.run.act(self.time, button.action)
            }
            7 => return self.run.undo(),
            8 => self.run.apply_from_the_start(self.time),
            _ => return,
        };
    }

    fn use_a_control(&mut self) -> Action {
        let chosen = self.up_to(self.controls.len() as u64 - 1) as usize;
        let control = self.controls[chosen];
        let value = match control {
            // Many shards are slow to start, so they are rare.
            Control::Slider { setting: Setting::Shards, min, max, .. } if self.up_to(9) > 0 => {
                min + self.up_to(max.min(LIMITS.1.into()) - min)
            }
            Control::Slider { min, max, step, .. } => min + step * self.up_to((max - min) / step),
            Control::Choice { values, .. } => values[self.up_to(values.len() as u64 - 1) as usize],
            Control::Switch { setting, on, .. } => on * u64::from(self.run.settings_at(self.time).get(setting) == 0),
        };
        let divisor = if control.setting() == Setting::Rate { self.divisor } else { 1 };
        Action::Set(control.setting(), value.div_ceil(divisor.into()))
    }
}
