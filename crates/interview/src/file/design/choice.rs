//! `[[choice]]` and its options.

use netsplit_format::keys::{Form, TableDef};
use netsplit_format::kinds::{Integer, Keywords, List, MapOf, Text};
use netsplit_format::load::SettingName;
use netsplit_load::Setting;

use super::{check_ids, index_of, resolve, setup};
use crate::design::coverage::OPTIONS_MAX;
use crate::design::{Changes, Choice, DesignOption, Slot, Trial};
use crate::file::shared::{ID, IDS, NAME};

/// The most combinations of options that a question may have, because checking it enumerates them all.
const DESIGNS_MAX: usize = 50_000;

/// A design choice as parsed, whose references to other choices and to trials are still ids.
#[derive(Clone)]
pub(super) struct WrittenChoice {
    /// The choice, with its own `when` and `trials` still empty.
    choice: Choice,
    /// The id of each earlier choice that it depends on, with the ids of the options of which one must be selected.
    when: Vec<(String, Vec<String>)>,
    /// The ids of the only trials that it applies to. If empty, it applies to all.
    trials: Vec<String>,
}

/// One entry of a choice's `option` list: its id, its texts, and the settings that it changes.
const OPTION: TableDef<DesignOption> = TableDef {
    name: "option",
    heading: "an option",
    doc: "One way to make a choice.",
    form: |form| {
        let id = form.required("id", ID, "Its name in addresses and in saved designs.");
        let label = form.required("label", Text { min: 1, max: 40 }, "Its name on the page.");
        let means =
            form.required("means", Text { min: 1, max: 140 }, "What it is. It must not say whether that is good.");
        let phrase = form.required("phrase", NAME, "What follows \"because of\" or \"thanks to\".");
        let changes = setup::changes(form);
        Some(DesignOption { id: id?, label: label?, means: means?, phrase: phrase?, changes })
    },
};

/// Builds the option of a numeric choice that sets `setting` to `number`. `label` is the choice's plural noun, from
/// which it makes a phrase such as "4 workers".
fn number_option(setting: Setting, label: &str, number: u64) -> DesignOption {
    let noun = label.to_ascii_lowercase();
    let phrase = format!("{number} {}", if number == 1 { noun.trim_end_matches('s') } else { &noun });
    let changes = Changes { load: vec![(setting, number)], ..Changes::default() };
    DesignOption { id: number.to_string(), label: number.to_string(), means: String::new(), phrase, changes }
}

/// A `[[choice]]` table: a design decision, with either named options or a list of numbers for one setting.
pub(super) const CHOICE: TableDef<WrittenChoice> = TableDef {
    name: "choice",
    heading: "[[choice]]",
    doc: "Something that the candidate decides. It has either options or numbers.",
    form: |form| {
        let id = form.required("id", ID, "Its name in addresses and in saved designs.");
        let slot = form.required(
            "slot",
            Keywords { what: "a slot", words: &Slot::ALL },
            "The part of the path that it belongs to.",
        );
        let label = form.required(
            "label",
            Text { min: 1, max: 24 },
            "Its name on the page. For numbers, a noun in the plural.",
        );
        let subject = form.required("subject", NAME, "What follows \"You changed only\".");
        let earlier = MapOf { key: "a choice", of: List { of: ID, min: 1, max: 6 }, max: 4, key_max: 30 };
        let when = form.optional(
            "when",
            earlier,
            "It is offered only if each of these earlier choices has one of these options.",
        );
        let trials = form.optional("trials", IDS, "The only trials that it applies to.");
        let options = form.optional("option", List { of: OPTION, min: 2, max: 5 }, "Its options.");
        let counts = form.optional("setting", SettingName, "The key of `load` that its numbers are for.");
        let numbers = form.optional(
            "numbers",
            List { of: Integer { min: 1, max: 1_000_u64 }, min: 2, max: 6 },
            "Its numbers, in rising order.",
        );
        let start =
            form.required("start", ID, "The option of a flawed design. Addresses have it unless they name another.");
        let model = form.required("model", ID, "The option of the model design.");
        let doc = "The option without this part. Its other options are then in the palette. For the first choice of a cache or \
                   a queue, it is by default the option that changes nothing.";
        let absent = form.optional("absent", ID, doc);
        let (label, table) = (label?, form.table()?);
        let options = match (options, counts, numbers) {
            (Some(options), None, None) => options,
            (None, Some(setting), Some(numbers)) => {
                numbers
                    .iter()
                    .try_for_each(|it| setting.check(*it))
                    .map_err(|problem| form.problem("numbers", problem))
                    .ok()?;
                numbers.into_iter().map(|number| number_option(setting, &label, number)).collect()
            }
            _ => {
                let has = |key: &str| table.contains_key(key);
                if has("option") == has("numbers") || has("numbers") != has("setting") {
                    form.report_missing("[[choice]] needs either `option`, or `setting` and `numbers`");
                }
                return None;
            }
        };
        check_ids(form, "option", options.iter().map(|it| it.id.as_str()));
        let mut option = |key: &str, id: Option<String>| {
            index_of("option", &id?, options.iter().map(|it| it.id.as_str()))
                .map_err(|problem| form.problem(key, problem))
                .ok()
        };
        let (start, model, absent) = (option("start", start), option("model", model), option("absent", absent));
        if absent.is_some() && (when.is_some() || counts.is_some()) {
            form.problem("absent", "a part in the palette has neither `when` nor `numbers`".to_owned());
        }
        let (when, trials, start, model) =
            (when.unwrap_or_default(), trials.unwrap_or_default(), start? as u8, model? as u8);
        let choice = Choice {
            id: id?,
            slot: slot?,
            label,
            subject: subject?,
            when: Vec::new(),
            trials: Vec::new(),
            counts,
            options,
            start,
            model,
            absent: absent.map(|at| at as u8),
        };
        Some(WrittenChoice { choice, when, trials })
    },
};

/// Looks up a choice and some of its options by id, and returns their indexes, or a message about an unknown id.
pub(super) fn find(choices: &[Choice], id: &str, options: &[String]) -> Result<(usize, Vec<u8>), String> {
    let at = index_of("choice", id, choices.iter().map(|it| it.id.as_str()))?;
    let option = |id: &String| Ok(index_of("option", id, choices[at].options.iter().map(|it| it.id.as_str()))? as u8);
    Ok((at, options.iter().map(option).collect::<Result<_, String>>()?))
}

/// Checks the choices' ids and the limits on their options, and turns their references to earlier choices and to trials
/// into indexes. Problems are reported to `form`; `None` if a reference is unknown.
pub(super) fn resolve_choices(
    form: &mut Form<'_, '_>,
    written: Vec<WrittenChoice>,
    trials: &[Trial],
) -> Option<Vec<Choice>> {
    check_ids(form, "choice", written.iter().map(|it| it.choice.id.as_str()));
    let counts = || written.iter().map(|it| it.choice.options.len());
    if counts().sum::<usize>() > OPTIONS_MAX || counts().fold(1, usize::saturating_mul) > DESIGNS_MAX {
        form.problem(
            "choice",
            format!("a question has at most {OPTIONS_MAX} options, and 50,000 combinations of them"),
        );
    }
    resolve(form, "choice", written, |_, it: WrittenChoice, earlier| {
        let when = it.when.iter().map(|(id, options)| find(earlier, id, options).map_err(|problem| ("when", problem)));
        let trial = |id: &String| {
            index_of("trial", id, trials.iter().map(|it| it.id.as_str())).map_err(|problem| ("trials", problem))
        };
        Ok(Choice {
            when: when.collect::<Result<_, _>>()?,
            trials: it.trials.iter().map(trial).collect::<Result<_, _>>()?,
            ..it.choice
        })
    })
}
