//! What a walkthrough needs of a run under load. `load-view` supplies it, so that other walkthroughs open without the load engine.

use std::fmt::Debug;

use netsplit_load::{LoadScenario, SAMPLE_INTERVAL};
use netsplit_session::lesson::{LessonStep, Scenario, Stop};
use netsplit_session::session::Session;
use netsplit_sim::base::SimTime;
use netsplit_sim::sim::Action;

use super::milestones::{Cause, EventKind, Milestone};
use super::{Caption, Question};

/// A run under load that has been simulated to its end. All times are the ends of samples.
pub trait LoadReplay: Debug {
    fn session(&self) -> &Session;
    fn scenario(&self) -> &LoadScenario;
    /// The fragment of a link to its end.
    fn link(&self) -> String;
    fn end(&self) -> SimTime;
    /// How many shards it has by then.
    fn shard_count(&self) -> usize;

    /// Where its walkthrough opens.
    fn start(&self) -> SimTime;
    /// What happens after that, in order.
    fn turns(&mut self) -> Vec<Turn>;

    fn narration_at(&mut self, time: SimTime) -> Caption;
    /// The verdict and the key figures, in words.
    fn description_at(&mut self, time: SimTime) -> String;
    /// The questions that the stretch between two times decides, the best first.
    fn questions(&mut self, from: SimTime, to: SimTime) -> Vec<Question>;
    fn answer(&mut self, question: &Question, time: SimTime) -> Option<usize>;

    /// The scenario of a lesson that replays it.
    fn lesson_scenario(&self) -> Scenario;
    /// Makes a lesson's step show the stretch between two times.
    fn stage(&self, step: &mut LessonStep, from: SimTime, to: SimTime);
}

/// A moment that is worth a step: shortly after an action, or when the headline has changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Turn {
    pub time: SimTime,
    /// The action and its description, unless it is only the headline that is new.
    pub action: Option<(Action, String)>,
}

/// The stop at the end of the sample that is nearest to a time.
pub(super) fn stop_near(time: SimTime) -> Stop {
    let samples = (time.0.saturating_add(SAMPLE_INTERVAL.0 / 2) / SAMPLE_INTERVAL.0).max(1);
    Stop::after(SimTime(samples * SAMPLE_INTERVAL.0))
}

pub(super) fn milestones(run: &mut dyn LoadReplay) -> Vec<Milestone> {
    let milestone = |time, (cause, news)| Milestone { stop: Stop::after(time), cause, news };
    let mut all = vec![milestone(run.start(), (Cause::Start, String::new()))];
    for Turn { time, action } in run.turns() {
        let headline = (Cause::Event(EventKind::Headline), String::new());
        all.push(milestone(time, action.map_or(headline, |(action, news)| (Cause::Action(action), news))));
    }
    if all.last().is_some_and(|last| last.stop.time < run.end()) {
        all.push(milestone(run.end(), (Cause::End, String::new())));
    }
    all
}

/// The time from which two runs differ, apart from their ends.
pub(super) fn first_difference(old: &LoadScenario, new: &LoadScenario) -> Option<SimTime> {
    if (&old.system, old.settings, old.seed) != (&new.system, new.settings, new.seed) {
        return Some(SimTime::ZERO);
    }
    let same = old.schedule.iter().zip(&new.schedule).take_while(|(one, other)| one == other).count();
    [old, new].into_iter().filter_map(|it| Some(it.schedule.get(same)?.0)).min()
}
