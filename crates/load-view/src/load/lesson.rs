//! The runs of a lesson under load, and the proof that they show what its text says. A goal is proven with the same
//! controls that the learner gets.

use netsplit_load::lesson::{Choice, Goal, LoadLesson, Scene, Step, Task};
use netsplit_load::{Claim, LoadScenario, SAMPLE_INTERVAL, Setting, Simulation};
use netsplit_session::lesson::text::plain_text;
use netsplit_session::session::homework::GoalActions;
use netsplit_session::session::proof::{Finding, Proof};
use netsplit_sim::base::SimTime;
use netsplit_sim::sim::{Action, Extra};

use super::{Control, Controls, LoadRun, Moment, Topic};

/// The scenario of a lesson's step, or of one of the options that it compares, and the topic that decides how it is
/// shown.
#[must_use]
pub fn lesson_run(lesson: &LoadLesson, step: usize, option: Option<usize>) -> (LoadScenario, Topic) {
    let scenario = lesson.scenario(step, option);
    let topic = Topic::of_variant(&scenario, &lesson.scenarios[lesson.steps[step].scene.scenario]);
    (scenario, topic)
}

impl Moment {
    /// Whether all conditions of a lesson's goal hold at this moment. Always false before the scene starts, when the
    /// trouble may not have begun.
    #[must_use]
    pub fn reaches(&self, goal: &Goal, scene: &Scene) -> bool {
        self.time >= scene.start && goal.reach.iter().all(|condition| condition.holds(&self.samples))
    }
}

/// The result of one check of a lesson, as a sentence: what was proven (`Ok`), or what is wrong (`Err`).
type Statement = Result<String, String>;

/// Checks every claim, prediction and goal of a lesson against its runs.
#[must_use]
pub fn prove_lesson(lesson: &LoadLesson) -> Proof {
    let (mut proof, mut runs) = (Proof::default(), Runs::default());
    for (at, step) in lesson.steps.iter().enumerate() {
        let own = [(None, &step.claims)].into_iter();
        let options = step.variants().iter().enumerate().map(|(option, it)| (Some(option), &it.claims));
        let mut statements = Vec::new();
        for (option, claims) in own.chain(options) {
            let scenario = lesson.scenario(at, option);
            statements.push(runs.until(&scenario, step.scene.until).map(|_| "it runs to its end".to_owned()));
            statements.extend(claims.iter().map(|claim| runs.judge(&scenario, claim)));
        }
        match (&step.task, lesson.steps.get(at + 1)) {
            (Task::Predict { choices, .. }, Some(next)) => {
                let deciding = lesson.scenario(at + 1, Some(0));
                statements.extend(choices.iter().map(|choice| runs.decide(&deciding, next.scene.until, choice)));
            }
            (Task::Goal(goal), _) => statements.push(prove_goal(lesson, at, goal)),
            _ => {}
        }
        for statement in statements {
            let list = if statement.is_ok() { &mut proof.proven } else { &mut proof.refuted };
            list.push(Finding { step: Some(step.id.clone()), what: statement.unwrap_or_else(|why| why) });
        }
    }
    proof
}

/// A cache of simulations by scenario, since most steps of a lesson share a few.
#[derive(Default)]
struct Runs(Vec<Simulation>);

impl Runs {
    /// The run of a scenario, simulated at least up to `time` or to its end. Fails if the scenario is invalid, or the
    /// run halts at a limit before then.
    fn until(&mut self, scenario: &LoadScenario, time: SimTime) -> Result<&Simulation, String> {
        scenario.validate_run().map_err(|problem| problem.message)?;
        let at = self.0.iter().position(|run| **run.scenario() == *scenario).unwrap_or_else(|| {
            self.0.push(Simulation::new(scenario.clone()));
            self.0.len() - 1
        });
        let run = &mut self.0[at];
        while run.now() < time && run.tick() {}
        match run.halted().filter(|_| run.now() < time) {
            Some(halt) => Err(format!("the run stops early, because {halt}")),
            None => Ok(run),
        }
    }

    /// Validates an assertion, and checks it against the run of `scenario` with the assertion's own settings.
    fn judge(&mut self, scenario: &LoadScenario, claim: &Claim) -> Statement {
        let claimed = LoadScenario { claims: vec![claim.clone()], ..scenario.clone() };
        claimed.validate().map_err(|problem| format!("“{}”: {problem}", claim.name))?;
        let verdict = claim.judge(self.until(&scenario.with(&claim.with), claim.until)?);
        match verdict.holds {
            true => Ok(claim.name.clone()),
            false => {
                Err(format!("“{}” doesn't hold: `{}` is {}", claim.name, claim.measure.word(), shown(verdict.value)))
            }
        }
    }

    /// Checks one answer to a prediction question: its condition must hold in the run at `time` exactly if it is marked
    /// as right.
    fn decide(&mut self, scenario: &LoadScenario, time: SimTime, choice: &Choice) -> Statement {
        let samples = self.until(scenario, time)?.window(SimTime::ZERO, time).0;
        let (text, kind) = (plain_text(&choice.text), if choice.is_right { "right" } else { "wrong" });
        if choice.shows.holds(samples) == choice.is_right {
            return Ok(format!("“{text}” is {kind}"));
        }
        let (measure, value) = (choice.shows.measure.word(), shown(choice.shows.value(samples)));
        Err(format!("“{text}” is marked as {kind}, but `{measure}` is {value}"))
    }
}

/// Formats a measured value for an error message, with one decimal, or as "not measurable" for `None`.
fn shown(value: Option<f64>) -> String {
    value.map_or("not measurable".to_owned(), |value| format!("{value:.1}"))
}

/// Checks that a step's goal isn't reached by just waiting, but is reached by its solution, using only controls that
/// the learner gets.
fn prove_goal(lesson: &LoadLesson, step: usize, goal: &Goal) -> Statement {
    let ((scenario, topic), scene) = (lesson_run(lesson, step, None), &lesson.steps[step].scene);
    let controls = Controls::of(topic, &scenario).only(&goal.allow);
    if let Some(missing) = goal.allow.iter().find(|setting| controls.iter().all(|it| it.setting() != **setting)) {
        return Err(format!("the page has no control for `{}` in this kind of scenario", missing.describe().key));
    }
    let mut run = LoadRun::new(scenario, topic).map_err(|problem| problem.message)?;
    if let Some(time) = first_reached(&mut run, goal, scene) {
        return Err(format!("the goal is reached at {time} without any change"));
    }
    for &(setting, value) in &goal.solution {
        set_by_hand(&mut run, &controls, scene.start, setting, value)
            .map_err(|why| format!("no learner can reach the goal: {why}"))?;
    }
    let time = first_reached(&mut run, goal, scene).ok_or("the solution does not reach the goal")?;
    Ok(format!("the solution reaches the goal at {time}, and waiting doesn't"))
}

/// Changes a setting as a learner would, with one of the `controls`.
fn set_by_hand(
    run: &mut LoadRun,
    controls: &[Control],
    time: SimTime,
    setting: Setting,
    value: u64,
) -> Result<(), String> {
    setting.check(value)?;
    if !controls.iter().any(|control| control.setting() == setting && control.offers(value)) {
        let (key, value) = (setting.describe().key, setting.describe().kind.label(value));
        return Err(format!("no control in `allow` sets `{key}` to {value}"));
    }
    run.set(time, setting, value).map_err(|problem| problem.message)
}

/// Replays what a learner did in the goal step with this id, as homework has recorded it.
///
/// # Errors
/// The reason why that doesn't reach the goal.
pub fn replay_goal(lesson: &LoadLesson, step: &str, actions: &GoalActions) -> Result<(), String> {
    let at = lesson.steps.iter().position(|it| it.id == step).ok_or("the lesson has no such step")?;
    let Step { scene, task: Task::Goal(goal), .. } = &lesson.steps[at] else {
        return Err("the step has no goal".to_owned());
    };
    let (scenario, topic) = lesson_run(lesson, at, None);
    let controls = Controls::of(topic, &scenario).only(&goal.allow);
    let mut run = LoadRun::new(scenario, topic).map_err(|problem| problem.message)?;
    let mut times = actions.commands.iter().map(|(moment, _)| moment.time).chain([actions.until.time]);
    if times.any(|time| time > scene.until || !time.0.is_multiple_of(SAMPLE_INTERVAL.0)) {
        return Err("its actions were recorded in a different run".to_owned());
    }
    for (moment, action) in &actions.commands {
        let Action::Extra(Extra::Set { key, value }) = action else {
            return Err("the step only has settings".to_owned());
        };
        let setting = Setting::named(key).ok_or("it changes a setting that doesn't exist")?;
        set_by_hand(&mut run, &controls, moment.time, setting, *value)?;
    }
    while run.step_towards(actions.until.time.max(SimTime(SAMPLE_INTERVAL.0))) {}
    let is_reached = run.moment(actions.until.time).is_some_and(|moment| moment.reaches(goal, scene));
    if is_reached { Ok(()) } else { Err("its actions do not reach the goal".to_owned()) }
}

/// Simulates through a scene, and returns the first time at which the goal's conditions hold, or `None` if they never
/// do.
fn first_reached(run: &mut LoadRun, goal: &Goal, scene: &Scene) -> Option<SimTime> {
    let mut times = (scene.start.0..=scene.until.0).step_by(SAMPLE_INTERVAL.0 as usize).map(SimTime);
    times.find(|time| {
        while run.step_towards((*time).max(SimTime(SAMPLE_INTERVAL.0))) {}
        run.moment(*time).is_some_and(|moment| moment.reaches(goal, scene))
    })
}
