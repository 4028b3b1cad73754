//! Proves a question: runs its designs in every trial, and checks what the page and the model answer say about them.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::Arc;

use super::outcome::Comparison;
use super::{Answered, Design, DesignQuestion, LOADS, Pending, Run, RunKey, Runs, USUAL_LOAD, Verdict};
use crate::Proof;

/// The result of checking a format 3 question against simulations of its designs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DesignProof {
    /// The number of simulations, and the problems that they revealed.
    pub proof: Proof,
    /// How many distinct designs a candidate can build.
    pub designs: usize,
    /// How many of the designs were selected to be simulated in every trial.
    pub designs_run: usize,
}

impl DesignQuestion {
    /// Simulates the question's designs, or a sample if there are many, and checks its requirements, model answer,
    /// follow-ups and outcome texts against the results. Calls `each` with every run and a line that describes it.
    pub fn prove(self: &Arc<Self>, mut each: impl FnMut(&Run, String)) -> DesignProof {
        let (all, mut proof) = (self.all_designs(), Proof::default());
        if let Some((place, problem)) = self.first_that_cannot_run(&all) {
            proof.refute(place, problem);
            return DesignProof { proof, designs: all.len(), designs_run: 0 };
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
            .and_then(|()| self.check_follow_ups(&runs, &mut proof))
            .expect("no run is pending");
        let known = known.into_inner();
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
            each(run, format!("{}: {} {}", self.name_of(&run.key), headlines.join(" "), counts(run)));
        }
        proof.runs = known.len();
        DesignProof { proof, designs: all.len(), designs_run: designs.len() }
    }

    /// A run's name, made of the ids in its file: "reply: queue.kafka, workers.4".
    fn name_of(&self, key: &RunKey) -> String {
        let pair = |at: usize| format!("{}.{}", self.choices[at].id, self.option(&key.design, at).id);
        let load = if key.load == USUAL_LOAD { String::new() } else { format!(" at {}% load", key.load) };
        let options: Vec<String> = self.applying(&key.design, key.trial).map(pair).collect();
        format!("{}{load}: {}", self.trials[key.trial].id, options.join(", "))
    }

    /// Validates every design in every trial at the highest load, without simulating. Returns the name and the error of
    /// the first invalid combination, or `None` if all are valid.
    fn first_that_cannot_run(&self, all: &[Design]) -> Option<(String, String)> {
        let load = LOADS[LOADS.len() - 1];
        let mut keys =
            (0..self.trials.len()).flat_map(|trial| all.iter().map(move |design| self.key(design, trial, load)));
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

    /// Plays through the follow-ups for a design as a candidate who answers each with the model answer's option.
    /// Returns the indexes of the requirements that were raised, in order, and the final design.
    fn interview(&self, mut design: Design, runs: Runs<'_>) -> Result<(Vec<usize>, Design), Pending> {
        let mut history = Vec::new();
        while let Some(it) = self.next_follow_up(&design, &history, runs)? {
            let changed = design.with(it.choice, self.choices[it.choice].model);
            let is_met = self.meets(&changed, it.requirement, runs)?;
            if is_met || changed == design {
                history.push(Answered { requirement: it.requirement, was_skipped: !is_met });
            }
            design = changed;
        }
        Ok((history.into_iter().map(|it| it.requirement).collect(), design))
    }

    /// Records a problem in `proof` if the starting design already meets every requirement. If the question has
    /// follow-ups, also if answering them doesn't fix that design, or if the model design gets the same ones.
    fn check_follow_ups(&self, runs: Runs<'_>, proof: &mut Proof) -> Result<(), Pending> {
        let mut refute = |what: &str| proof.refute("the starting design".to_owned(), what);
        if self.review(&self.start(), runs)?.next.is_none() {
            refute("it meets every requirement already");
        }
        if self.requirements.iter().any(|it| it.ask.is_empty()) {
            return Ok(());
        }
        let (naive, reached) = self.interview(self.start(), runs)?;
        if self.review(&reached, runs)?.next.is_some() {
            refute("answering its follow-ups doesn't lead to a design that meets every requirement");
        }
        if naive == self.interview(self.model(), runs)?.0 {
            refute("it gets the same follow-ups as the model design");
        }
        Ok(())
    }
}

/// The run's non-zero counts of bad outcomes as text, such as "oversold = 3, errors = 1", or "no harm".
fn counts(run: &Run) -> String {
    let all = netsplit_load::application::Harm::ALL.into_iter().filter(|(_, harm, _)| run.harms()[*harm] > 0);
    let parts: Vec<String> = all.map(|(word, harm, _)| format!("{word} = {}", run.harms()[harm])).collect();
    if parts.is_empty() { "no harm".to_owned() } else { parts.join(", ") }
}
