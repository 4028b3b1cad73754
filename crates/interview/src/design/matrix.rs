//! A question whose trials each have one choice of their own, with the same options, ends in a table of all its runs.

use super::{Design, DesignQuestion, Pending, Runs, USUAL_LOAD};

/// A cell of the review's decision matrix: how one option fares in one trial (a test with a given load and faults).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MatrixCell {
    /// Whether the option meets every requirement of the trial.
    pub is_met: bool,
    /// A sentence for each requirement that is missed or, if none is, for each that is met.
    pub result: String,
    /// Whether the candidate's design has this option.
    pub is_chosen: bool,
    /// Whether the model answer has this option.
    pub is_recommended: bool,
}

/// A row of the review's decision matrix: how each option fares in one trial (a test with a given load and faults).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MatrixRow {
    /// The trial's name.
    pub name: String,
    /// One cell for each option, in the order of the options.
    pub cells: Vec<MatrixCell>,
}

impl DesignQuestion {
    /// Whether the review is shown as a table of trials against options. That needs several trials, each with exactly
    /// one choice of its own at the same index, and the same option labels in every choice.
    #[must_use]
    pub fn is_matrix(&self) -> bool {
        let labels = |at: usize| self.choices[at].options.iter().map(|it| &it.label);
        let is_row = |at: usize| self.choices[at].trials == [at] && labels(at).eq(labels(0));
        self.trials.len() > 1 && self.choices.len() == self.trials.len() && (0..self.choices.len()).all(is_row)
    }

    /// The review's table of how every option fares in every trial (a test with a given load and faults), with a row
    /// for each trial and the options of `design` marked as chosen. Only for questions for which `is_matrix` holds.
    pub fn decision_matrix(&self, design: &Design, runs: Runs<'_>) -> Result<Vec<MatrixRow>, Pending> {
        let cell = |trial: usize, option: u8| {
            let run = runs(&self.key(&design.with(trial, option), trial, USUAL_LOAD))?;
            let results = run.requirements().map(|(_, it)| run.result(it, run.last_index()));
            let verdicts: Vec<(bool, String)> = results.map(|(verdict, text)| (verdict.is_met(), text)).collect();
            let is_met = verdicts.iter().all(|(is_met, _)| *is_met);
            let texts: Vec<String> =
                verdicts.into_iter().filter(|it| it.0 == is_met).map(|(_, text)| text + ".").collect();
            let (is_chosen, is_recommended) = (design.0[trial] == option, self.choices[trial].model == option);
            Ok(MatrixCell { is_met, result: texts.join(" "), is_chosen, is_recommended })
        };
        let row = |trial: usize| {
            let cells: Vec<_> =
                (0..self.choices[trial].options.len() as u8).map(|option| cell(trial, option)).collect();
            Ok(MatrixRow { name: self.trials[trial].name.clone(), cells: cells.into_iter().collect::<Result<_, _>>()? })
        };
        (0..self.trials.len()).map(row).collect::<Vec<_>>().into_iter().collect()
    }
}
