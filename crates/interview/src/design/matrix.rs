//! A question whose trials each have one choice of their own, with the same options, ends in a table of all its runs.

use super::{Design, DesignQuestion, Pending, Runs, USUAL_LOAD};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MatrixCell {
    pub is_met: bool,
    pub result: String,
    pub is_chosen: bool,
    pub is_recommended: bool,
}

/// The runs of one trial, which has the index of its choice.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MatrixRow {
    pub name: String,
    pub cells: Vec<MatrixCell>,
}

impl DesignQuestion {
    #[must_use]
    pub fn is_matrix(&self) -> bool {
        let labels = |at: usize| self.choices[at].options.iter().map(|it| &it.label);
        let is_row = |at: usize| self.choices[at].trials == [at] && labels(at).eq(labels(0));
        self.trials.len() > 1 && self.choices.len() == self.trials.len() && (0..self.choices.len()).all(is_row)
    }

    pub fn matrix(&self, design: &Design, runs: Runs<'_>) -> Result<Vec<MatrixRow>, Pending> {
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
