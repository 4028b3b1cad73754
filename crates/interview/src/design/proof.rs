//! Proves a question: runs its designs in every trial, and checks what the page and the model answer say about them.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::Arc;

use super::cost::CostProof;
use super::outcome::Comparison;
use super::{
    Design, DesignQuestion, Guessing, LOADS, Opening, Pending, Run, RunKey, RunKind, Runs, USUAL_LOAD, Verdict,
};
use crate::Proof;

/// Where there are too many designs to run them all, random play starts from at most this many. Each costs dozens of runs.
const GUESSED_DESIGNS: usize = 12;

/// The result of checking a question against simulations of its designs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DesignProof {
    /// The number of simulations, and the problems that they revealed.
    pub proof: Proof,
    /// How many distinct designs a candidate can build.
    pub designs: usize,
    /// How many of the designs were selected to be simulated in every trial.
    pub designs_run: usize,
    /// `None` if the question wants no level, or has other problems.
    pub guessing: Option<Guessing>,
    /// `None` without a cost round, or if the question has other problems.
    pub cost: Option<CostProof>,
}

impl DesignQuestion {
    /// Simulates the question's designs, or a sample if there are many, and checks its requirements, model answer,
    /// level and outcome texts against the results. Calls `each` with every run and a line that describes it.
    pub fn prove(self: &Arc<Self>, mut each: impl FnMut(&Run, String)) -> DesignProof {
        let (all, mut proof) = (self.all_designs(), Proof::default());
        if let Some((place, problem)) = self.first_that_cannot_run(&all) {
            proof.refute(place, problem);
            return DesignProof { proof, designs: all.len(), designs_run: 0, guessing: None, cost: None };
        }
        let known = RefCell::new(BTreeMap::<RunKey, Arc<Run>>::new());
        let runs = |key: &RunKey| {
            let simulate = || Arc::new(Run::new(self, key.clone()).expect("every design can run"));
            Ok(known.borrow_mut().entry(key.clone()).or_insert_with(simulate).clone())
        };
        let designs = self.designs_to_run(&all);
        for design in &designs {
            (0..self.trials.len()).for_each(|trial| _ = runs(&self.key(design, trial, USUAL_LOAD)));
        }
        LOADS.into_iter().for_each(|load| _ = runs(&self.key(&self.start(), 0, load)));
        self.check_claims(&runs, &mut proof)
            .and_then(|()| self.check_designs(&runs, &mut proof))
            .expect("no run is pending");
        // Repairs lead to the model design in the end, so an interview can only be played if that is sound.
        let step = if designs.len() == all.len() { 1 } else { designs.len().div_ceil(GUESSED_DESIGNS) };
        let sample: Vec<Design> = designs.iter().step_by(step).cloned().collect();
        let guessing = if proof.is_good() { self.check_rating(&sample, &runs, &mut proof) } else { Ok(None) };
        let guessing = guessing.expect("no run is pending");
        let cost = if proof.is_good() { self.check_cost_round(&runs, &mut proof) } else { Ok(None) };
        let cost = cost.expect("no run is pending");
        let mut known = known.into_inner();
        proof.runs = known.len();
        known.retain(|key, _| key.kind == RunKind::Judged);
        for (at, it) in self.requirements.iter().enumerate() {
            if known.values().filter(|run| run.key.trial == it.trial).all(|run| it.is_met_by(run.harms())) {
                proof.refute(format!("requirement {}", at + 1), "every design meets it, so it tests nothing");
            }
        }
        for run in known.values() {
            let mut headlines = Vec::new();
            if let Some(halt) = run.report.halted {
                proof.refute(self.name_of(&run.key), format!("the run stopped early, because {halt}"));
            }
            for (at, _) in run.requirements() {
                let outcome = Comparison::new(None, run.clone(), Some(at));
                outcome.contradictions().into_iter().for_each(|what| proof.refute(self.name_of(&run.key), what));
                headlines.push(format!("“{}”", outcome.headline()));
            }
            each(run, format!("{}: {} {}{}", self.name_of(&run.key), headlines.join(" "), counts(run), timing(run)));
        }
        DesignProof { proof, designs: all.len(), designs_run: designs.len(), guessing, cost }
    }

    /// A run's name, made of the ids in its file: "reply: queue.kafka, workers.4".
    fn name_of(&self, key: &RunKey) -> String {
        let pair = |at: usize| format!("{}.{}", self.choices[at].id, self.option(&key.design, at).id);
        let load = if key.load == USUAL_LOAD { String::new() } else { format!(" at {}% load", key.load) };
        let options: Vec<String> = self.applying(&key.design, key.trial).map(pair).collect();
        format!("{}{load}: {}", self.trial(key.trial).id, options.join(", "))
    }

    /// Validates every design in every trial at the highest load, without simulating. Returns the name and the error of
    /// the first invalid combination, or `None` if all are valid.
    fn first_that_cannot_run(&self, all: &[Design]) -> Option<(String, String)> {
        let load = LOADS[LOADS.len() - 1];
        let mut keys = (0..self.all_trials().count())
            .flat_map(|trial| all.iter().map(move |design| self.key(design, trial, load)));
        keys.find_map(|key| Some((self.application(&key).err()?, RunKey { load: USUAL_LOAD, ..key })))
            .map(|(problem, key)| (self.name_of(&key), problem))
    }

    /// Records a problem in `proof` for each requirement that the model design misses, and for each passage of the
    /// model answer whose claim the simulation contradicts.
    fn check_claims(&self, runs: Runs<'_>, proof: &mut Proof) -> Result<(), Pending> {
        for (at, it) in self.requirements.iter().enumerate() {
            let run = self.run_for(&self.model(), at, runs)?;
            if !run.verdict(it).is_met() {
                proof.refute(
                    format!("requirement `{}`", it.id),
                    format!("the model design misses it: {}", counts(&run)),
                );
            }
        }
        for it in &self.evidence {
            let claimed = if it.is_met { Verdict::Met } else { Verdict::Missed };
            if self.verdict(&it.design, it.requirement, runs)? != claimed {
                let run = self.run_for(&it.design, it.requirement, runs)?;
                proof.refute(
                    format!("answer {}", it.passage + 1),
                    format!("the run shows something else: {}", counts(&run)),
                );
            }
        }
        Ok(())
    }

    /// Checks that the flawed design is flawed, and that the model design is within the budget.
    fn check_designs(&self, runs: Runs<'_>, proof: &mut Proof) -> Result<(), Pending> {
        if self.review(&self.start(), runs)?.iter().all(|it| it.verdict.is_met()) {
            proof.refute("the starting design".to_owned(), "it meets every requirement already");
        }
        if let Some(budget) = self.budget.filter(|budget| self.nodes(&self.model()) > *budget) {
            proof.refute(
                "`budget`".to_owned(),
                format!("the model design has {} nodes, not {budget}", self.nodes(&self.model())),
            );
        }
        Ok(())
    }

    /// Plays the guessers, unless the question wants no level. What they find is an error, except in format 3.
    fn check_rating(&self, sample: &[Design], runs: Runs<'_>, proof: &mut Proof) -> Result<Option<Guessing>, Pending> {
        if !(self.is_rated || self.is_format_3 && self.opening != Some(Opening::Parts)) {
            return Ok(None);
        }
        let guessing = self.play_guessers(sample, runs)?;
        if self.is_format_3 {
            return Ok(Some(guessing));
        }
        if guessing.is_beaten() {
            proof.refute(
                "the level".to_owned(),
                format!("{}. Add real decisions, or set `rated = false`", guessing.finding()),
            );
        }
        if !self.can_reach_staff(runs)? {
            proof.refute("the level".to_owned(), "the model design with right answers doesn't reach staff level");
        }
        for (trial, harm) in &guessing.tolerated {
            let what = format!(
                "`{}` is offered as a wrong prediction, but it happens. Limit it in a requirement, or set `distractors`",
                harm.word()
            );
            proof.refute(format!("trial `{}`", self.trials[*trial].id), what);
        }
        Ok(Some(guessing))
    }
}

/// A note on the search for a harm that depends on timing, if there was one.
fn timing(run: &Run) -> String {
    match run.timing {
        0 if run.requirements().any(|(at, it)| run.meets(at) && run.hazard(it).is_some()) => {
            " (no timing exposes its flaw)".to_owned()
        }
        0 => String::new(),
        timing => format!(" (with timing {timing})"),
    }
}

/// The run's non-zero counts of bad outcomes as text, such as "oversold = 3, errors = 1", or "no harm".
fn counts(run: &Run) -> String {
    let all = netsplit_load::application::Harm::ALL.into_iter().filter(|(_, harm, _)| run.harms()[*harm] > 0);
    let parts: Vec<String> = all.map(|(word, harm, _)| format!("{word} = {}", run.harms()[harm])).collect();
    if parts.is_empty() { "no harm".to_owned() } else { parts.join(", ") }
}
