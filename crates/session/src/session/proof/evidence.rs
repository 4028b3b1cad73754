//! Checks that what a step names in `shown_by` is on the screen, and can show what the step asserts.

use super::Prover;
use crate::lesson::{
    Area, Evidence, Fact, LessonStep, MultipleChoice, Predicate, StageHighlight, StepActivity, System,
};

/// The conditions that a step asserts of its runs.
fn assertions(step: &LessonStep) -> Vec<&Predicate> {
    let mut all: Vec<&Predicate> = step.claims.iter().map(|claim| &claim.predicate).collect();
    match step.kind.activity() {
        StepActivity::Nothing => {}
        StepActivity::Watched { until, .. } => all.extend(&until.holds),
        StepActivity::Steered { reach, .. } => all.push(reach),
        StepActivity::Compared { runs, .. } => {
            for run in runs {
                all.extend(run.claims.iter().map(|claim| &claim.predicate).chain(&run.until.holds));
            }
        }
    }
    all
}

fn facts(predicate: &Predicate) -> impl Iterator<Item = &Fact> {
    predicate.literals().iter().map(|literal| &literal.fact)
}

/// Why a step's screen doesn't have this, if it doesn't.
fn absence(step: &LessonStep, system: &System, evidence: Evidence) -> Option<String> {
    let (is_under_load, is_drawn) = (step.setup.change.load.is_some(), system.capabilities().is_drawn());
    match evidence {
        Evidence::Reading(reading) if !step.view.readings.contains(&reading) => {
            Some(format!("`{}` isn't among the step's `readings`", reading.word()))
        }
        Evidence::Area(Area::Figures) | Evidence::Mark(StageHighlight::Shard(_)) if !is_under_load => {
            Some("only a run under load has figures and shards".to_owned())
        }
        Evidence::Area(Area::Board) if is_under_load => Some("a run under load has no board".to_owned()),
        Evidence::Area(Area::Picture) if !is_under_load && !is_drawn => {
            Some("only a run under load or a space-time diagram is a `picture`: name its nodes or clients".to_owned())
        }
        Evidence::Mark(StageHighlight::Event(_)) if !is_drawn => {
            Some("only a space-time diagram has events".to_owned())
        }
        _ => None,
    }
}

impl Prover {
    /// Checks a step's `shown_by`, if it has one. `decided` is the prediction that its run decides.
    pub(super) fn check_evidence(&mut self, step: &LessonStep, system: &System, decided: Option<&MultipleChoice>) {
        if step.shown_by.is_empty() {
            return;
        }
        for why in step.shown_by.iter().filter_map(|it| absence(step, system, *it)) {
            self.refute(format!("`shown_by` names something that isn't on the screen: {why}"));
        }
        let is_shown = |fact: &Fact| step.shown_by.iter().any(|it| it.can_show(fact));
        let asserted: Vec<&Fact> = assertions(step).into_iter().flat_map(facts).collect();
        match decided.and_then(|question| question.choices.iter().find(|choice| choice.is_right)) {
            Some(right) => {
                // Whatever it says about a client has to be seen. Conditions on nodes may only tell it from other answers.
                let mut of_clients = facts(&right.shows).filter(|fact| !fact.names().clients.is_empty());
                let is_so = facts(&right.shows).any(is_shown) && of_clients.all(is_shown);
                let otherwise =
                    "`shown_by` doesn't name what shows the right answer, including each client that it's about";
                self.record(is_so, "something on the screen shows the right answer", otherwise);
            }
            None if asserted.is_empty() => {}
            None => self.record(
                asserted.into_iter().any(is_shown),
                "something on the screen shows the step's result",
                "nothing in `shown_by` can show any of the step's claims or its end condition",
            ),
        }
    }
}
