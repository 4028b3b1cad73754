//! Proves a lesson: walks through it as its author would, with its own seed, and checks that its claims, answers and goals
//! agree with what happens. Knows nothing of the authors' format.

mod goal;
mod seeds;
mod watch;

use std::sync::Arc;

use self::seeds::Standing;
use self::watch::{broken, instead, so, watch};
use super::run::run_scenario;
use super::steering::Session;
use super::walk::{Entry, Place, Progress, Side, Walk, WalkError, deciding, is_so};
use crate::lesson::{Claim, Deciding, Lesson, Question, Step, StepKind, Until, Variant, text};

pub use seeds::Seeds;

/// The result for a lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Proof {
    /// The statements that hold.
    pub proven: Vec<Finding>,
    /// The statements that do not.
    pub refuted: Vec<Finding>,
}

/// The result for one statement.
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
    let seeds = Seeds::of(lesson);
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

struct Prover {
    lesson: Arc<Lesson>,
    step: Option<String>,
    proof: Proof,
    /// The question that the next run decides.
    asked: Option<Question>,
    story: Vec<Standing>,
}

impl Prover {
    fn new(lesson: Arc<Lesson>) -> Self {
        Self { lesson, step: None, proof: Proof::default(), asked: None, story: Vec::new() }
    }

    /// Proves step after step, as long as `goes_on` says so.
    fn walk(&mut self, goes_on: impl Fn(&Self) -> bool) {
        let lesson = self.lesson.clone();
        self.scenario();
        let mut place = None;
        for (at, step) in lesson.steps.iter().enumerate() {
            if !goes_on(self) {
                return;
            }
            self.step = Some(step.id.clone());
            if let Some(before) = place.as_ref().filter(|_| step.setup.start_over) {
                self.run_is_sound(before);
            }
            match self.walk_step(at, place) {
                Ok(next) => place = Some(next),
                Err(error) => return self.refute(format!("it cannot be walked: {error}")),
            }
        }
        if let Some(place) = &place {
            self.run_is_sound(place);
        }
    }

    fn refute(&mut self, what: impl Into<String>) {
        self.proof.refuted.push(Finding { step: self.step.clone(), what: what.into() });
    }

    fn find(&mut self, is_so: bool, what: impl Into<String>, otherwise: impl Into<String>) {
        if is_so {
            self.proof.proven.push(Finding { step: self.step.clone(), what: what.into() });
        } else {
            self.refute(otherwise);
        }
    }

    /// Checks the claims of the scenario, if it has any.
    fn scenario(&mut self) {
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
            self.find(claim.holds, &claim.name, otherwise);
        }
        self.find(report.is_safe(), "the scenario is safe", "the scenario breaks an invariant or reaches a limit");
    }

    /// Enters a step, checks it, and completes it as the author would.
    fn walk_step(&mut self, step: usize, place: Option<Place>) -> Result<Place, WalkError> {
        let lesson = self.lesson.clone();
        let walk = match place {
            Some(place) => Walk::enter(&lesson, step, Place { missed: 0, in_vain: None, ..place }),
            None => Walk::start(&lesson),
        };
        let place = walk?.finish()?;
        if place.missed > 0 {
            self.refute(missed("", &place, place.shown()));
        }
        self.story.push(Standing::of(&place.trunk));
        let this = &lesson.steps[step];
        match &this.kind {
            StepKind::Predict(question) => self.asked = Some(question.clone()),
            StepKind::Run { until, .. } => return Ok(self.run(this, until, place)),
            StepKind::Goal { reach, solution, limit } => {
                return self.goal(this, reach, solution, *limit, place);
            }
            StepKind::Observe { question, deciding } => self.observe(question.as_ref(), *deciding, &place),
            StepKind::Vary { options, .. } => self.vary(options, &place)?,
            StepKind::Twin { first, second, .. } => self.twin(first, second, &place),
            StepKind::Explain { .. } | StepKind::Explore => {}
        }
        Ok(Place { sides: Vec::new(), ..place })
    }

    fn run(&mut self, step: &Step, until: &Until, mut place: Place) -> Place {
        let since = place.since();
        self.play(&mut place.trunk, &since, until, &step.claims, "");
        let asked = self.asked.take();
        self.answers(asked, &place.trunk, &since);
        place
    }

    /// Plays a run to its end, and checks its claims on the way.
    fn play(&mut self, session: &mut Session, since: &Entry, until: &Until, claims: &[Claim], name: &str) {
        if let Some(holds) = until.holds.as_ref().filter(|holds| is_so(holds, session, since)) {
            let seen = so(holds, session, since);
            self.refute(format!("{name}what it runs until holds before it begins: {seen}"));
        }
        let (over, claims) = watch(session, since, until, claims);
        self.story.push(Standing::of(session));
        let seen = until.holds.as_ref().filter(|_| over != Progress::Reached);
        let seen = seen.map_or(String::new(), |holds| format!(": {}", instead(holds, session, since)));
        self.find(
            over == Progress::Reached,
            format!("{name}it is over within {}", until.limit),
            format!("{name}what it runs until does not come in {}{seen}", until.limit),
        );
        self.claims(claims, name);
    }

    /// Notes which claims hold, and what happened instead of the others.
    fn claims(&mut self, claims: Vec<(String, Option<String>)>, name: &str) {
        for (claim, refuted) in claims {
            let otherwise = refuted.as_ref().map(|seen| format!("{name}the claim does not hold: {claim}: {seen}"));
            self.find(refuted.is_none(), format!("{name}{claim}"), otherwise.unwrap_or_default());
        }
    }

    fn observe(&mut self, question: Option<&Question>, what: Deciding, place: &Place) {
        let since = place.observed_since(&self.lesson);
        let record = deciding(what, &place.trunk, &since);
        self.find(record.is_some(), "the deciding record is there", "there is no such deciding record");
        self.answers(question.cloned(), &place.trunk, &since);
    }

    /// Checks that the right answer holds and no other one does.
    fn answers(&mut self, question: Option<Question>, session: &Session, since: &Entry) {
        for choice in question.into_iter().flat_map(|question| question.choices) {
            let answer = format!("\u{201c}{}\u{201d}", text::plain(&choice.text));
            match (is_so(&choice.shows, session, since), choice.is_right) {
                (true, true) => self.find(true, format!("the right answer is so: {answer}"), ""),
                (false, false) => self.find(true, format!("a wrong answer is not so: {answer}"), ""),
                (false, true) => {
                    let seen = instead(&choice.shows, session, since);
                    self.refute(format!("the run contradicts the right answer: {answer}: {seen}"));
                }
                (true, false) => {
                    let seen = so(&choice.shows, session, since);
                    self.refute(format!("the run bears out a wrong answer: {answer}: {seen}"));
                }
            }
        }
    }

    fn vary(&mut self, options: &[Variant], place: &Place) -> Result<(), WalkError> {
        for (at, option) in options.iter().enumerate() {
            let made = Walk::choose(&self.lesson, at, Place { missed: 0, in_vain: None, ..place.clone() })?.finish()?;
            if made.missed > 0 {
                self.refute(missed(&format!("{}: ", option.label), &made, made.shown()));
            }
            let mut sides = made.sides;
            if let Some(Side { session, since, .. }) = sides.first_mut() {
                self.side(option, session, since);
                let asked = if at == 0 { self.asked.take() } else { None };
                self.answers(asked, session, since);
            }
        }
        Ok(())
    }

    fn twin(&mut self, first: &Variant, second: &Variant, place: &Place) {
        let mut sides = place.sides.clone();
        for (side, variant) in sides.iter_mut().zip([first, second]) {
            self.side(variant, &mut side.session, &side.since);
        }
        let [one, other] = sides.as_slice() else { return };
        let asked = self.asked.take();
        self.answers(asked, &other.session, &other.since);
        let difference = one.session.cluster().first_difference(other.session.cluster());
        self.find(difference.is_some(), "the two runs differ", "the two runs do not differ in any event");
    }

    fn side(&mut self, variant: &Variant, session: &mut Session, since: &Entry) {
        let name = format!("{}: ", variant.label);
        self.play(session, since, &variant.until, &variant.claims, &name);
        self.is_sound(session, &name);
    }

    fn run_is_sound(&mut self, place: &Place) {
        self.is_sound(&place.trunk, "the lesson's run up to here: ");
    }

    /// Checks that the run has not halted and, if none of its rules is switched off, violates no invariant.
    fn is_sound(&mut self, session: &Session, name: &str) {
        if let Some(halt) = session.cluster().halted() {
            self.refute(format!("{name}the run stands still: {halt}"));
        }
        if !session.scenario().system.switched_off().is_empty() {
            return;
        }
        match broken(session) {
            None => self.find(true, format!("{name}no invariant is broken"), ""),
            // A clock beyond its bound is something that a lesson does to a run, like a rule that it switches off.
            Some(seen) if seen.invariant == netsplit_check::Invariant::ClocksWithinBound => {}
            Some(seen) => self.refute(format!("{name}{}: {}", seen.invariant, seen.seen)),
        }
    }
}

/// What a setup or script waited for in vain, or that one of its commands could not be carried out.
fn missed(name: &str, place: &Place, run: &Session) -> String {
    let Some((until, since)) = &place.in_vain else {
        return format!("{name}something that was done before cannot be done in this run");
    };
    let mut then = run.clone();
    then.seek(since.moment.time + until.limit);
    let seen = until.holds.as_ref().map_or(String::new(), |holds| instead(holds, &then, since));
    format!("{name}something that its setup or script waits for does not come: {seen}")
}
