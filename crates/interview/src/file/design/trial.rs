//! `[[trial]]` and `[[requirement]]`.

use netsplit_format::keys::{Form, TableDef};
use netsplit_format::kinds::{DurationKind, Integer, List, Text};
use netsplit_format::load::application::{FAULT, SITE};
use netsplit_sim::base::{SimTime, sort_by_key};

use super::setup::{self, WORDS, WrittenWords};
use super::{HARM, LEVEL, check_ids, index_of, resolve};
use crate::design::{Choice, Requirement, Trial, Words};
use crate::file::shared::{ID, NAME, SENTENCE};

/// The length limits for a short label: a trial's name, or a verdict on a requirement.
const SHORT: Text = Text { min: 1, max: 32 };

/// A `[[trial]]` table: a test with a load and some faults. Its overrides of the vocabulary are returned beside it, not
/// yet applied.
pub(super) const TRIAL: TableDef<(Trial, WrittenWords)> = TableDef {
    name: "trial",
    heading: "[[trial]]",
    doc: "A load with some faults. The candidate predicts what each does, in their order.",
    form: |form| {
        let id = form.required("id", ID, "Its name in addresses.");
        let name = form.required("name", SHORT, "Its name on the page.");
        let about = form.required("about", Text { min: 1, max: 120 }, "What happens in it.");
        let button = form.with_default(
            "button",
            Text { min: 1, max: 28 },
            "The button that runs it after the prediction.",
            "Run it".to_owned(),
        );
        let until = form
            .optional("until", DurationKind::ANY, "When it ends, if not when the setup says.")
            .map(|it| SimTime(it.0));
        let changes = setup::changes(form);
        let mut faults = form.optional("at", List { of: FAULT, min: 0, max: 12 }, "Its faults.").unwrap_or_default();
        sort_by_key(&mut faults, |(time, _)| *time);
        let words = form.optional("words", WORDS, "The words that differ from the question's.").unwrap_or_default();
        let doc = "Its sites, if not those of the setup.";
        let sites = form.optional("sites", List { of: SITE, min: 1, max: 3 }, doc).unwrap_or_default();
        let doc = "The harms that a candidate can predict besides those that its requirements limit. By default, those of \
                   `oversold`, `duplicated`, `lost` and `stuck` that other requirements limit, up to four harms in all.";
        let distractors = form.optional("distractors", List { of: HARM, min: 0, max: 4 }, doc);
        let (id, name, about) = (id?, name?, about?);
        Some((
            Trial { id, name, about, button, until, changes, faults, words: Words::default(), sites, distractors },
            words,
        ))
    },
};

/// Checks the trials' ids, and gives each trial its vocabulary: the defaults, overridden by the question's `words` and
/// then by its own.
pub(super) fn resolve_trials(
    form: &mut Form<'_, '_>,
    written: Vec<(Trial, WrittenWords)>,
    words: &WrittenWords,
) -> Vec<Trial> {
    check_ids(form, "trial", written.iter().map(|(it, _)| it.id.as_str()));
    let common = words.apply_to(Words::default());
    written.into_iter().map(|(trial, own)| Trial { words: own.apply_to(common.clone()), ..trial }).collect()
}

/// A requirement as parsed, with the ids of its trial and its design choice, which aren't resolved to indexes yet.
type WrittenRequirement = (Requirement, String, String);

/// A `[[requirement]]` table: a limit on bad outcomes in one trial, and the text of its hint.
pub(super) const REQUIREMENT: TableDef<WrittenRequirement> = TableDef {
    name: "requirement",
    heading: "[[requirement]]",
    doc: "A limit on the harm in one trial, and a hint about it. Any design may get that hint, so its text must not assume \
          an option or an outcome.",
    form: |form| {
        let id = form.required("id", ID, "Its name in the file and in saved answers.");
        let level = form.required("level", LEVEL, "The level that needs it. It must not be lower than the one before.");
        let trial = form.required("trial", ID, "The trial in which it is judged.");
        let harms = form.required("harms", List { of: HARM, min: 1, max: 4 }, "The harms that count, the worst first.");
        let at_most = form.with_default("at_most", Integer { min: 0, max: 1_000_000 }, "The limit on their sum.", 0);
        let goal = form.required(
            "goal",
            Text { min: 1, max: 52 },
            "The requirement as a sentence. It is the headline of a run that meets it.",
        );
        let met = form.required("met", SHORT, "The verdict on such a run.");
        let missed = form.required("missed", SHORT, "The verdict on one that misses it.");
        let choice = form.required("choice", ID, "The choice that it is mainly about.");
        let title = form
            .optional("title", Text { min: 1, max: 26 }, "Allowed for the sake of format 3, and not shown.")
            .unwrap_or_default();
        let situation =
            form.optional("situation", SENTENCE, "What the interviewer says as a hint.").unwrap_or_default();
        let ask = form
            .optional("ask", SENTENCE, "The question that ends the hint. Only an exercise can do without these two.")
            .unwrap_or_default();
        let lesson = form.optional("lesson", NAME, "The id of the lesson that explains it.");
        let it = Requirement {
            id: id?,
            level: level?,
            trial: 0,
            harms: harms?,
            at_most,
            goal: goal?,
            met: met?,
            missed: missed?,
            choice: 0,
            title,
            situation,
            ask,
            lesson,
        };
        Some((it, trial?, choice?))
    },
};

/// Turns each requirement's trial and choice ids into indexes, and checks that the choice applies to the trial, that
/// levels don't decrease, that hints have their texts, and that every trial is used. Problems are reported to
/// `form`, and a problem in a requirement other than its own id gives `None`.
pub(super) fn resolve_requirements(
    form: &mut Form<'_, '_>,
    written: Vec<WrittenRequirement>,
    trials: &[Trial],
    choices: &[Choice],
    is_exercise: bool,
) -> Option<Vec<Requirement>> {
    check_ids(form, "requirement", written.iter().map(|(it, ..)| it.id.as_str()));
    let all = resolve(
        form,
        "requirement",
        written,
        |_, (it, trial, choice): WrittenRequirement, earlier: &[Requirement]| {
            let trial = index_of("trial", &trial, trials.iter().map(|it| it.id.as_str()))
                .map_err(|problem| ("trial", problem))?;
            let choice = index_of("choice", &choice, choices.iter().map(|it| it.id.as_str()))
                .map_err(|problem| ("choice", problem))?;
            let rules = [
                (choices[choice].is_in_trial(trial), "choice", "this choice doesn't apply to the requirement's trial"),
                (
                    earlier.last().is_none_or(|last| last.level <= it.level),
                    "level",
                    "this level is lower than the one before",
                ),
                (
                    is_exercise || [&it.situation, &it.ask].iter().all(|it| !it.is_empty()),
                    "id",
                    "its hint needs `situation` and `ask`",
                ),
            ];
            match rules.into_iter().find(|(holds, ..)| !holds) {
                Some((_, key, problem)) => Err((key, problem.to_owned())),
                None => Ok(Requirement { trial, choice, ..it }),
            }
        },
    )?;
    if let Some(unused) = (0..trials.len()).find(|trial| all.iter().all(|it| it.trial != *trial)) {
        form.problem_of_entry("trial", unused, Some("id"), "no requirement is judged in this trial".to_owned());
    }
    Some(all)
}
