//! The costs that a lesson's steps show, and the proof of what the lesson says about them.

use netsplit_session::lesson::{CostClaim, CostFigure, CostScene, Lesson, LessonStep, StepKind, text};
use netsplit_session::session::proof::{Finding, Proof};
use netsplit_sim::protocol::Class;

use crate::measure::{Cluster, Survey};
use crate::{Assumption, Estimate, Inputs, Unit, amount};

/// The survey that a lesson's steps need, before any run. `None` if no step shows costs.
#[must_use]
pub fn survey(lesson: &Lesson) -> Option<Result<Survey, String>> {
    let classes = &lesson.steps.iter().find_map(|step| step.cost.as_ref())?.classes;
    let ordered: Vec<Class> = Class::ALL.into_iter().filter(|class| classes.contains(class)).collect();
    Some(Cluster::of(&lesson.scenario, None).map(|it| Survey::new(it, &ordered)).map_err(|it| it.to_string()))
}

/// The business and the figures of a step.
pub fn inputs(scene: &CostScene) -> Result<Inputs, String> {
    if let Some((name, _)) = scene.assume.iter().find(|(name, _)| Assumption::all().all(|it| it.word() != name)) {
        let known: Vec<&str> = Assumption::all().map(Assumption::word).collect();
        return Err(format!("there is no assumption `{name}`: choose from {}", known.join(", ")));
    }
    let business = ("business".to_owned(), scene.business.clone());
    match Inputs::read(&scene.assume.iter().cloned().chain([business]).collect::<Vec<_>>()) {
        (inputs, errors) if errors.is_empty() => Ok(inputs),
        (_, errors) => Err(errors[0].to_string()),
    }
}

/// Measures the lesson's cluster, and adds to `proof` whether its claims and answers about costs hold.
pub fn prove(lesson: &Lesson, proof: &mut Proof) {
    let survey = match survey(lesson).map(|it| it?.completed().map_err(|error| error.to_string())) {
        None => return,
        Some(Ok(survey)) => survey,
        Some(Err(what)) => return proof.refuted.push(Finding { step: None, what }),
    };
    for (at, step) in lesson.steps.iter().enumerate() {
        let steps = Steps { survey: &survey, all: &lesson.steps };
        for result in steps.check(at).unwrap_or_else(|error| vec![Err(error)]) {
            let finding = |what| Finding { step: Some(step.id.clone()), what };
            match result {
                Ok(what) => proof.proven.push(finding(what)),
                Err(what) => proof.refuted.push(finding(what)),
            }
        }
    }
}

/// A lesson's steps, with the finished survey.
struct Steps<'l> {
    survey: &'l Survey,
    all: &'l [LessonStep],
}

impl Steps<'_> {
    /// What holds in a step, and what doesn't.
    fn check(&self, at: usize) -> Result<Vec<Result<String, String>>, String> {
        let Some(scene) = &self.all[at].cost else { return Ok(Vec::new()) };
        let measured = &self.survey.classes;
        if scene.classes.len() != measured.len() || !measured.iter().all(|it| scene.classes.contains(it)) {
            return Err("every `cost` of a lesson must list the same classes, once each, and the cluster must have enough nodes for them".to_owned());
        }
        inputs(scene)?;
        let mut results = Vec::new();
        for claim in &scene.claims {
            let (holds, seen) = self.judge(claim, at)?;
            results.push(if holds { Ok(seen) } else { Err(format!("the claim does not hold: {seen}")) });
        }
        let StepKind::Predict(question) = &self.all[at].kind else { return Ok(results) };
        for (choice, claim) in question.choices.iter().zip(&scene.answers) {
            let ((holds, seen), answer) = (self.judge(claim, at + 1)?, text::plain_text(&choice.text));
            results.push(match (holds, choice.is_right) {
                (true, true) => Ok(format!("the right answer holds: “{answer}”")),
                (false, false) => Ok(format!("a wrong answer doesn't hold: “{answer}”")),
                (false, true) => Err(format!("the costs contradict the right answer: “{answer}”: {seen}")),
                (true, false) => Err(format!("a wrong answer is true of these costs: “{answer}”: {seen}")),
            });
        }
        Ok(results)
    }

    /// Whether a claim holds in a step, and the figure that was seen.
    fn judge(&self, claim: &CostClaim, at: usize) -> Result<(bool, String), String> {
        let mut value = self.figure(claim, at)?;
        if claim.is_growth {
            value /= self.figure(claim, at.wrapping_sub(1))?;
        }
        let [low, high] = &claim.between;
        let read = |end: &str| Unit::Dollars.read(end).map_err(|error| format!("`between` has “{end}”: {error}"));
        let is = if claim.is_growth { "grows by a factor of" } else { "is" };
        let seen = format!("`{}` of {} {is} {}, against {low} to {high}", claim.of.word(), claim.class, amount(value));
        Ok(((read(low)?..=read(high)?).contains(&value), seen))
    }

    fn figure(&self, claim: &CostClaim, at: usize) -> Result<f64, String> {
        let scene = self.all.get(at).and_then(|step| step.cost.as_ref());
        let scene =
            scene.ok_or("the step after a prediction about costs, and the one before a `growth`, need `cost` too")?;
        let estimate = Estimate::new(self.survey, inputs(scene)?, scene.priced);
        let cost = estimate.cost_of(claim.class).ok_or_else(|| format!("{} isn't among `classes`", claim.class))?;
        Ok(match claim.of {
            CostFigure::Failed => cost.failed,
            CostFigure::Wrong => cost.wrong,
            CostFigure::Slow => cost.slow,
            CostFigure::Total => cost.total(),
            CostFigure::LostWrites => cost.wrong_requests.writes.total(),
            CostFigure::BreakEven => {
                let zones = estimate.zones();
                let border = zones.array_windows().find(|[below, above]| [below.1, above.1].contains(&claim.class));
                border.ok_or_else(|| format!("no price of a lost write changes whether {} wins", claim.class))?[1].0
            }
            CostFigure::Excess => {
                let others = estimate.classes.iter().zip(&estimate.costs).filter(|it| *it.0 != claim.class);
                cost.total() / others.map(|it| it.1.total()).fold(f64::INFINITY, f64::min)
            }
        })
    }
}
