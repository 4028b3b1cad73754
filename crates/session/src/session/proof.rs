//! Proves a lesson: walks through it as its author would, with its own seed, and checks that its claims, answers and goals
//! agree with what happens. Knows nothing of the authors' format.

mod evidence;
mod goal;
mod recording;
mod seeds;
mod watch;

use std::sync::Arc;

use netsplit_sim::sim::MemoryLimit;

use self::seeds::Milestone;
use self::watch::{describe_match, describe_mismatch, first_violation, play_checking_claims};
use super::run_scenario;
use super::steering::Session;
use super::walk::{
    EntryPoint, LessonCursor, SideRun, StepProgress, Walk, WalkError, find_deciding_record, predicate_holds,
};
use crate::lesson::{Claim, DecidingRecord, Lesson, LessonStep, MultipleChoice, StepKind, Variant, WaitUntil, text};

pub use seeds::SeedProver;

/// The result of checking a lesson against its simulation: which of its statements hold, and which do not.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Proof {
    /// The statements that hold.
    pub proven: Vec<Finding>,
    /// The statements that do not.
    pub refuted: Vec<Finding>,
}

/// One statement about a lesson that was confirmed or refuted by simulating it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The step; `None` if the statement is about the lesson's scenario.
    pub step: Option<String>,
    /// What holds, or what is wrong.
    pub what: String,
}

impl Proof {
    /// Whether every statement holds.
    #[must_use]
    pub fn is_good(&self) -> bool {
        self.refuted.is_empty()
    }
}

/// Walks through a lesson and checks everything that it says, with each of its seeds.
#[must_use]
pub fn prove(lesson: &Arc<Lesson>) -> Proof {
    let seeds = SeedProver::of(lesson);
    let mut proof = seeds.proof.clone();
    for seed in lesson.seeds.iter().filter(|_| seeds.proof.is_good()) {
        match seeds.prove(*seed) {
            Ok(()) => proof.proven.push(Finding { step: None, what: format!("seed {seed} tells the same story") }),
            Err(Finding { step, what }) => {
                proof.refuted.push(Finding { step, what: format!("with {seed} of its `seeds`, {what}") });
            }
        }
    }
    proof
}

/// Plays through a lesson as its author intends, and checks its assertions, answers and goals against the simulation.
struct Prover {
    lesson: Arc<Lesson>,
    step: Option<String>,
    proof: Proof,
    /// The pending prediction, which the next run decides.
    pending_prediction: Option<MultipleChoice>,
    milestones: Vec<Milestone>,
}

impl Prover {
    fn new(lesson: Arc<Lesson>) -> Self {
        Self { lesson, step: None, proof: Proof::default(), pending_prediction: None, milestones: Vec::new() }
    }

    /// Plays and checks the lesson's steps in order, until `goes_on` returns false.
    fn walk(&mut self, goes_on: impl Fn(&Self) -> bool) {
        let lesson = self.lesson.clone();
        self.check_scenario();
        self.check_recording(lesson.recording.as_deref());
        let mut state = None;
        for (at, step) in lesson.steps.iter().enumerate() {
            if !goes_on(self) {
                return;
            }
            self.step = Some(step.id.clone());
            self.check_recording(step.setup.recording.as_deref());
            if let Some(before) = state.as_ref().filter(|_| step.setup.leaves_the_run()) {
                self.check_main_run(before);
            }
            match self.walk_step(at, state) {
                Ok(next) => state = Some(next),
                Err(error) => return self.refute(format!("the lesson can't be played through: {error}")),
            }
        }
        if let Some(state) = &state {
            self.check_main_run(state);
        }
    }

    /// Records that something in the current lesson step is wrong, as described by `what`.
    fn refute(&mut self, what: impl Into<String>) {
        self.proof.refuted.push(Finding { step: self.step.clone(), what: what.into() });
    }

    /// Records the statement `what` as confirmed if `is_so`, and else records the failure message `otherwise`.
    fn record(&mut self, is_so: bool, what: impl Into<String>, otherwise: impl Into<String>) {
        if is_so {
            self.proof.proven.push(Finding { step: self.step.clone(), what: what.into() });
        } else {
            self.refute(otherwise);
        }
    }

    /// Runs the lesson's scenario on its own and checks its assertions (claims), if it has any.
    fn check_scenario(&mut self) {
        let scenario = &self.lesson.clone().scenario;
        if scenario.claims.is_empty() {
            return;
        }
        let report = run_scenario(scenario, scenario.seed, scenario.until, |_| true);
        for claim in &report.claims {
            let otherwise = match &claim.undecided {
                Some(why) => format!("the scenario's claim cannot be decided, since {why}: {}", claim.name),
                None => format!("the scenario's claim does not hold: {}", claim.name),
            };
            self.record(claim.holds, &claim.name, otherwise);
        }
        self.record(report.is_safe(), "the scenario is safe", "the scenario violates an invariant or hits a limit");
    }

    /// Checks what a scene under load says about its run. Its claims have periods and settings of their own.
    fn check_scene(&mut self, session: &Session, name: &str) {
        for result in session.scenario().load.iter().flat_map(|scene| scene.judge(session.run())) {
            let (Ok(what) | Err(what)) = &result;
            self.record(result.is_ok(), format!("{name}{what}"), format!("{name}{what}"));
        }
    }

    /// Enters a step, checks it, and completes it as the author would.
    fn walk_step(&mut self, step: usize, state: Option<LessonCursor>) -> Result<LessonCursor, WalkError> {
        let lesson = self.lesson.clone();
        let walk = match state {
            Some(state) => Walk::enter(&lesson, step, LessonCursor { missed: 0, in_vain: None, ..state }),
            None => Walk::start(&lesson),
        };
        let state = walk?.finish()?;
        if state.missed > 0 {
            self.refute(describe_miss("", &state, state.shown()));
        }
        self.milestones.push(Milestone::of(&state.trunk));
        self.check_scene(&state.trunk, "");
        let this = &lesson.steps[step];
        let decided = self.pending_prediction.clone().filter(|_| this.kind.word().settles_prediction());
        self.check_evidence(this, &state.shown().scenario().system, decided.as_ref());
        match &this.kind {
            // The crate `cost` proves what a step says about costs.
            StepKind::Predict(_) if this.cost.is_some() => {}
            StepKind::Predict(question) => self.pending_prediction = Some(question.clone()),
            StepKind::Run { until, .. } => return Ok(self.check_run_step(this, until, state)),
            StepKind::Goal { reach, solution, limit } => {
                return self.check_goal_step(this, reach, solution, *limit, state);
            }
            StepKind::Observe { question, deciding } => self.check_observe_step(question.as_ref(), *deciding, &state),
            StepKind::Vary { options, .. } => self.check_vary_step(options, &state)?,
            StepKind::Twin { first, second, .. } => self.check_comparison_step(first, second, &state),
            StepKind::Explain { .. } | StepKind::Explore => {}
        }
        Ok(LessonCursor { sides: Vec::new(), ..state })
    }

    /// Checks a step in which the learner watches the simulation: it must end as scripted, and bear out its assertions
    /// and any pending prediction.
    fn check_run_step(&mut self, step: &LessonStep, until: &WaitUntil, mut state: LessonCursor) -> LessonCursor {
        let since = state.since();
        match until.stop {
            Some(stop) => self.replay_and_check(&mut state, stop, &step.claims),
            None => self.play_and_check(&mut state.trunk, &since, until, &step.claims, ""),
        }
        let asked = self.pending_prediction.take();
        self.check_answers(asked, &state.trunk, &since);
        state
    }

    /// Plays a run until its end condition, and checks its assertions on the way. `name` is the prefix of the messages.
    fn play_and_check(
        &mut self,
        session: &mut Session,
        since: &EntryPoint,
        until: &WaitUntil,
        claims: &[Claim],
        name: &str,
    ) {
        if let Some(holds) = until.holds.as_ref().filter(|holds| predicate_holds(holds, session, since)) {
            let seen = describe_match(holds, session, since);
            self.refute(format!("{name}the stop condition is already true: {seen}"));
        }
        let (over, claims) = play_checking_claims(session, since, until, claims);
        self.milestones.push(Milestone::of(session));
        let seen = until.holds.as_ref().filter(|_| over != StepProgress::Reached);
        let seen = seen.map_or(String::new(), |holds| format!(": {}", describe_mismatch(holds, session, since)));
        self.record(
            over == StepProgress::Reached,
            format!("{name}it finishes within {}", until.limit),
            format!("{name}the stop condition is not met within {}{seen}", until.limit),
        );
        self.record_claims(claims, name);
    }

    /// Records each named assertion as confirmed or, if it comes with what happened instead, as refuted. `name`
    /// prefixes the messages.
    fn record_claims(&mut self, claims: Vec<(String, Option<String>)>, name: &str) {
        for (claim, refuted) in claims {
            let otherwise = refuted.as_ref().map(|seen| format!("{name}the claim does not hold: {claim}: {seen}"));
            self.record(refuted.is_none(), format!("{name}{claim}"), otherwise.unwrap_or_default());
        }
    }

    /// Checks a step that asks what happened: the trace must contain the event `what`, and only the right answer may
    /// hold.
    fn check_observe_step(&mut self, question: Option<&MultipleChoice>, what: DecidingRecord, state: &LessonCursor) {
        let since = state.observed_since(&self.lesson);
        let record = find_deciding_record(what, &state.trunk, &since);
        self.record(record.is_some(), "the deciding record exists", "the deciding record was not found in the run");
        self.check_answers(question.cloned(), &state.trunk, &since);
    }

    /// Checks that the right answer holds and no other one does.
    fn check_answers(&mut self, question: Option<MultipleChoice>, session: &Session, since: &EntryPoint) {
        for choice in question.into_iter().flat_map(|question| question.choices) {
            let answer = format!("\u{201c}{}\u{201d}", text::plain_text(&choice.text));
            match (predicate_holds(&choice.shows, session, since), choice.is_right) {
                (true, true) => self.record(true, format!("the right answer holds: {answer}"), ""),
                (false, false) => self.record(true, format!("a wrong answer doesn't hold: {answer}"), ""),
                (false, true) => {
                    let seen = describe_mismatch(&choice.shows, session, since);
                    self.refute(format!("the run contradicts the right answer: {answer}: {seen}"));
                }
                (true, false) => {
                    let seen = describe_match(&choice.shows, session, since);
                    self.refute(format!("a wrong answer is true in this run: {answer}: {seen}"));
                }
            }
        }
    }

    /// Checks a step in which the learner picks among runs with different settings, by playing each of them.
    fn check_vary_step(&mut self, options: &[Variant], state: &LessonCursor) -> Result<(), WalkError> {
        for (at, option) in options.iter().enumerate() {
            let made =
                Walk::choose(&self.lesson, at, LessonCursor { missed: 0, in_vain: None, ..state.clone() })?.finish()?;
            if made.missed > 0 {
                self.refute(describe_miss(&format!("{}: ", option.label), &made, made.shown()));
            }
            let mut sides = made.sides;
            if let Some(SideRun { session, since, .. }) = sides.first_mut() {
                self.check_variant(option, session, since);
                let asked = if at == 0 { self.pending_prediction.take() } else { None };
                self.check_answers(asked, session, since);
            }
        }
        Ok(())
    }

    /// Checks a step that shows two runs side by side: each must end as scripted, and their traces must differ.
    fn check_comparison_step(&mut self, first: &Variant, second: &Variant, state: &LessonCursor) {
        let mut sides = state.sides.clone();
        for (side, variant) in sides.iter_mut().zip([first, second]) {
            self.check_variant(variant, &mut side.session, &side.since);
        }
        let [one, other] = sides.as_slice() else { return };
        let asked = self.pending_prediction.take();
        self.check_answers(asked, &other.session, &other.since);
        let difference = one.session.cluster().first_difference(other.session.cluster());
        self.record(difference.is_some(), "the two runs differ", "the two runs do not differ in any event");
    }

    /// Plays one of a step's comparison runs to its end, and checks its assertions and the protocol's invariants.
    fn check_variant(&mut self, variant: &Variant, session: &mut Session, since: &EntryPoint) {
        let name = format!("{}: ", variant.label);
        self.check_scene(session, &name);
        self.play_and_check(session, since, &variant.until, &variant.claims, &name);
        self.check_invariants(session, &name);
    }

    /// Checks that the lesson's main run has not halted or violated an invariant so far. A recording may do both, since
    /// it shows whatever its author made happen.
    fn check_main_run(&mut self, state: &LessonCursor) {
        if self.lesson.recording.is_none() {
            self.check_invariants(&state.trunk, "the lesson's run up to here: ");
        }
    }

    /// Checks that the run has not halted, fits into the page and, if none of its rules is switched off, violates no invariant.
    fn check_invariants(&mut self, session: &Session, name: &str) {
        let (limit, cluster) = (MemoryLimit::PAGE, session.run().world());
        if let Some(reason) = session.run().halt_reason() {
            self.refute(format!("{name}the run halted: {reason}"));
        } else if cluster.is_some_and(|cluster| cluster.footprint().bytes(limit.usage) > limit.bytes) {
            self.refute(format!("{name}the run is too large for the page's memory limit"));
        }
        if cluster.is_none() || !session.scenario().system.switched_off().is_empty() {
            return;
        }
        match first_violation(session) {
            None => self.record(true, format!("{name}no invariant is broken"), ""),
            // A lesson pushes a clock beyond its bound on purpose, just as it may switch off a rule.
            Some(seen) if seen.invariant == netsplit_check::Invariant::ClocksWithinBound => {}
            Some(seen) => self.refute(format!("{name}{}: {}", seen.invariant, seen.seen)),
        }
    }
}

/// Describes the wait in a setup or script that timed out, or says that one of its commands could not be carried out.
fn describe_miss(name: &str, state: &LessonCursor, run: &Session) -> String {
    let Some((until, since)) = &state.in_vain else {
        return format!("{name}an earlier action can't be replayed in this run");
    };
    let mut then = run.clone();
    then.seek(since.moment.time + until.limit);
    let seen = until.holds.as_ref().map_or(String::new(), |holds| describe_mismatch(holds, &then, since));
    format!("{name}its setup or script waits for something that never happens: {seen}")
}
