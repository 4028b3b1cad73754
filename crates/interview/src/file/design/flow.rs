//! The top-level keys of format 4, which say how the candidate starts and is rated.

use netsplit_format::keys::{Form, TableDef};
use netsplit_format::kinds::{Flag, Integer, Keywords, List, Text};

use super::{index_of, resolve};
use crate::Estimate;
use crate::design::{DesignQuestion, EstimateMistake, Opening, Slot};
use crate::file::shared::{ID, SENTENCE};

/// Whether a question, before it has its defaults, uses a key that format 3 lacks.
fn needs_format_4(it: &DesignQuestion) -> bool {
    let has_own_keys = it.opening.is_some() || !it.task.is_empty() || it.budget.is_some() || !it.mistakes.is_empty();
    has_own_keys
        || it.cost_round.is_some()
        || it.requirements.iter().any(|it| it.lesson.is_some())
        || it.prices.iter().any(|it| it.trial.is_some())
        || it.choices.iter().any(|it| it.absent.is_some() || it.slot == Slot::Gateway)
        || it
            .trials
            .iter()
            .any(|it| !it.sites.is_empty() || it.distractors.is_some() || !it.words.predictions.is_empty())
}

pub(super) struct Flow {
    opening: Option<Opening>,
    task: String,
    budget: Option<u32>,
    is_rated: bool,
    /// Each has an estimate's id, the wrong figure, and what it overlooks.
    mistakes: Vec<(String, u64, String)>,
}

pub(super) fn read(form: &mut Form<'_, '_>) -> Flow {
    let doc = "What is on the board at first. By default `parts` in an exercise, `start` in the group `reviews`, else `empty`.";
    let opening = form.optional("board", Keywords { what: "a board", words: &Opening::ALL }, doc);
    let task = form.optional("task", Text { min: 1, max: 48 }, "The headline above the board.").unwrap_or_default();
    let budget =
        form.optional("budget", Integer { min: 1, max: 40 }, "The most nodes that a design above mid-level has.");
    let doc = "Whether the review gives a level. An exercise never does.";
    let is_rated = form.with_default("rated", Flag, doc, true);
    let doc = "Wrong answers to estimates that have a known cause.";
    let mistakes = form.optional("mistake", List { of: MISTAKE, min: 1, max: 6 }, doc).unwrap_or_default();
    Flow { opening, task, budget, is_rated, mistakes }
}

impl Flow {
    /// Gives a question these keys, and reports it if it is of format 3 but has any key of format 4.
    pub(super) fn apply(
        self,
        form: &mut Form<'_, '_>,
        to: &mut DesignQuestion,
        estimates: &[Estimate],
        is_exercise: bool,
    ) -> Option<()> {
        to.mistakes = resolve(form, "mistake", self.mistakes, |_, (id, value, say): (String, u64, String), _| {
            let estimate = index_of("estimate", &id, estimates.iter().map(|it| it.id.as_str()));
            Ok(EstimateMistake { estimate: estimate.map_err(|problem| ("estimate", problem))?, value, say })
        })?;
        (to.opening, to.task, to.budget) = (self.opening, self.task, self.budget);
        // A question of format 3 is rated only once its proof has shown that guessers can't beat it.
        to.is_rated = self.is_rated && !is_exercise && !to.is_format_3;
        if to.is_format_3 && (needs_format_4(to) || !self.is_rated) {
            form.problem("format", "this file has keys of format 4, so it needs `format = 4`".to_owned());
        }
        Some(())
    }
}

const MISTAKE: TableDef<(String, u64, String)> = TableDef {
    name: "mistake in an estimate",
    heading: "[[mistake]]",
    doc: "A guess within 5% of this figure is wrong, even if it is within a factor of two of the right one.",
    form: |form| {
        let estimate = form.required("estimate", ID, "The estimate's id.");
        let value = form.required("is", Integer { min: 1, max: 1_000_000_000_000_u64 }, "The wrong figure.");
        let say = form.required("say", SENTENCE, "What it overlooks.");
        Some((estimate?, value?, say?))
    },
};
