//! A run under load as a walkthrough replays it: where it has steps, what they say, and the lesson that plays them.

mod questions;

use netsplit_guide::walkthrough::{Caption, HEADLINE_MAX, LoadReplay, Question, Turn, leading_sentences};
use netsplit_load::{Action, LoadScenario, SAMPLE_INTERVAL, SceneSetup, Topic, link};
use netsplit_session::lesson::{FactContext, LessonStep, Scenario, StepKind, WaitUntil};
use netsplit_session::session::Session;
use netsplit_sim::base::{SimDuration, SimTime};

use super::timeline::event_label;
use super::{Figure, LoadRun, Moment};

/// How long a run goes on after its last action, so that the walkthrough shows what follows from it.
const AFTERMATH: SimDuration = SimDuration::from_secs(20);
/// Where a walkthrough opens at the latest. By then, the rates have settled.
const SETTLED: SimDuration = SimDuration::from_secs(4);
/// How long after an action its stop is, and how long a new headline must hold to get one.
const TO_SHOW: SimDuration = SimDuration::from_secs(1);
/// The least distance between a headline's stop and any other.
const APART: SimDuration = SimDuration::from_secs(3);
/// How long a step plays at most, in seconds.
const STEP_SECONDS: f64 = 5.5;

impl LoadRun {
    /// The fragment of a link to where its walkthrough ends: as far as it has been played, and well beyond its last action.
    #[must_use]
    pub fn talk_link(&self) -> String {
        let scenario = self.scenario();
        let last_action = scenario.schedule.last().map_or(SimTime::ZERO, |(time, _)| *time);
        let end = sample_end(self.reached().max(last_action + AFTERMATH).min(scenario.until));
        link::encode(&with_topic(scenario, self.topic), end)
    }
}

/// The end of the last sample up to a time, or of the first sample.
fn sample_end(time: SimTime) -> SimTime {
    SimTime((time.0 / SAMPLE_INTERVAL.0).max(1) * SAMPLE_INTERVAL.0)
}

/// A run under load, for a walkthrough that ends at a time.
#[derive(Debug)]
pub struct Replayed {
    run: LoadRun,
    end: SimTime,
}

impl Replayed {
    /// Takes a run that has been simulated up to `end`, or up to where it has halted.
    #[must_use]
    pub fn new(run: LoadRun, end: SimTime) -> Self {
        Self { end: sample_end(end.min(run.reached())), run }
    }

    fn moment(&mut self, time: SimTime) -> Moment {
        self.run.moment(time.min(self.end)).expect("the run has been simulated to its end")
    }

    /// The headline without its figures, which change all the time.
    fn gist(&mut self, time: SimTime) -> String {
        let headline = self.moment(time).narration().headline;
        headline.split(' ').filter(|word| !word.contains(|it: char| it.is_ascii_digit())).collect()
    }

    /// A turn for each moment at which something is done.
    fn actions(&self) -> Vec<Turn> {
        let scenario = self.scenario();
        let mut actions: Vec<_> =
            scenario.schedule.iter().copied().filter(|(at, _)| (self.start()..self.end).contains(at)).collect();
        actions.dedup_by_key(|(time, _)| sample_end(*time));
        let turn = |(index, &(at, action)): (usize, &(SimTime, Action))| {
            let next = actions.get(index + 1).map_or(self.end, |(time, _)| *time);
            let news = format!("{}.", event_label(action, self.run.topic, &self.run.settings_at(at)));
            Turn { time: sample_end((at + TO_SHOW).min(next)), action: Some((action.into(), news)) }
        };
        actions.iter().enumerate().map(turn).collect()
    }

    fn scene(&self, opens_at: SimTime, stops_at: SimTime) -> SceneSetup {
        let whole = SceneSetup::whole(self.scenario().clone(), self.run.topic);
        SceneSetup { opens_at, stops_at, is_recorded: true, ..whole }
    }
}

impl LoadReplay for Replayed {
    fn session(&self) -> &Session {
        self.run.session()
    }

    fn scenario(&self) -> &LoadScenario {
        self.run.scenario()
    }

    fn link(&self) -> String {
        link::encode(self.scenario(), self.end)
    }

    fn end(&self) -> SimTime {
        self.end
    }

    fn shard_count(&self) -> usize {
        self.run.health.last().map_or(0, |shards| shards.len())
    }

    fn start(&self) -> SimTime {
        let first = self.scenario().schedule.iter().map(|(time, _)| *time).find(|time| time.0 >= SAMPLE_INTERVAL.0);
        let before = first.map(|time| SimTime(time.0.saturating_sub(TO_SHOW.0)).max(time.min(SimTime(TO_SHOW.0))));
        sample_end(before.unwrap_or(SimTime(SETTLED.0)).min(self.end))
    }

    fn turns(&mut self) -> Vec<Turn> {
        let (mut turns, mut last) = (Vec::new(), self.start());
        for action in self.actions().into_iter().map(Some).chain([None]) {
            let (next, mut time) = (action.as_ref().map_or(self.end, |it| it.time), last + APART);
            while time + APART <= next {
                let gist = self.gist(time);
                if gist != self.gist(last) && gist == self.gist(time + TO_SHOW) {
                    turns.push(Turn { time, action: None });
                    last = time;
                }
                time = (time + TO_SHOW).max(last + APART);
            }
            turns.extend(action);
            last = next;
        }
        turns
    }

    fn narration_at(&mut self, time: SimTime) -> Caption {
        let moment = self.moment(time);
        let told = moment.narration();
        let fits = |text: &str| text.chars().count() <= HEADLINE_MAX;
        // Cutting a sentence short could make it false.
        let (headline, text) = match told.headline.split_once(". ") {
            _ if fits(&told.headline) => (told.headline, told.detail),
            Some((first, rest)) if fits(&format!("{first}.")) => {
                (format!("{first}."), format!("{rest} {}", told.detail))
            }
            _ => (format!("{}.", moment.summary().verdict), format!("{} {}", told.headline, told.detail)),
        };
        Caption { headline, text: leading_sentences(&text) }
    }

    fn description_at(&mut self, time: SimTime) -> String {
        let summary = self.moment(time).summary();
        let figures =
            summary.figures.into_iter().map(|Figure { label, value, unit, .. }| format!(" {label}: {value}{unit}."));
        format!("{}.{}", summary.verdict, figures.collect::<String>())
    }

    fn questions(&mut self, from: SimTime, to: SimTime) -> Vec<Question> {
        questions::decided_between(&self.moment(from), &self.moment(to))
    }

    fn answer(&mut self, question: &Question, time: SimTime) -> Option<usize> {
        question.right_choice(&FactContext::under_load(Some(&self.moment(time).so_far())))
    }

    fn lesson_scenario(&self) -> Scenario {
        let LoadScenario { seed, until, system, .. } = self.scenario().clone();
        let scene = self.scene(self.start(), self.end);
        Scenario { seed, until, system, load: Some(scene.into()), ..Scenario::default() }
    }

    fn stage(&self, step: &mut LessonStep, mut from: SimTime, to: SimTime) {
        if let StepKind::Run { until, .. } = &mut step.kind {
            // A step that is watched plays at least one sample.
            from = from.min(SimTime(to.0 - SAMPLE_INTERVAL.0));
            *until = WaitUntil::elapsed(to.since(from));
            let multiple = (to.since(from).0 as f64 / 1e6 / STEP_SECONDS).max(1.0);
            step.view.speed = Some(SimDuration((multiple * 1e6) as u64));
        }
        step.setup.change.load = Some(self.scene(from, to).into());
    }
}

/// A scenario that is shown with this topic even without the one that it was changed from.
fn with_topic(scenario: &LoadScenario, topic: Topic) -> LoadScenario {
    LoadScenario { topic: scenario.topic.or((Topic::of(scenario) != topic).then_some(topic)), ..scenario.clone() }
}
