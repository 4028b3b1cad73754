//! The authors' format for questions: TOML, read as strictly as scenarios.

mod design;
pub(crate) mod figures;
pub(crate) mod shared;

use netsplit_format::keys::{FieldKind, TableDef};
use netsplit_format::kinds::{Keywords, List, Text};
use netsplit_format::schema_model::SchemaBuilder;
use netsplit_format::{Problems, extension_tables, parse_table};

use crate::design::FIRST_DESIGN_FORMAT;
use crate::{AnyQuestion, LEVELS, QuestionV1, RubricPoint};
use shared::SENTENCE;

pub use crate::legacy::file::{ParsedQuestion, parse, tables};
#[doc(hidden)]
pub use crate::legacy::renamed::file::*;

/// Parses a question of any format, including 3 and 4; the arguments are as for `parse`. A format 1 question is also returned
/// unconverted, because it is checked in that form.
///
/// # Errors
/// All problems of the file, sorted by position; a syntax error is reported alone.
#[doc(hidden)]
pub fn parse_any(source: &[u8], file: &str, stem: Option<&str>) -> Result<(AnyQuestion, Option<QuestionV1>), Problems> {
    let text = str::from_utf8(source).unwrap_or_default();
    let has_design = |table: &toml::de::DeTable<'_>| {
        let format = table.get("format").and_then(|it| it.get_ref().as_integer()?.as_str().parse::<u32>().ok());
        table.contains_key("choice")
            || format.is_some_and(|format| format >= FIRST_DESIGN_FORMAT) && !table.contains_key("operation")
    };
    if toml::de::DeTable::parse(text).is_ok_and(|table| has_design(table.get_ref())) {
        return parse_table(source, file, "question", stem, &design::QUESTION, |_, _| Vec::new()).map(|it| (it, None));
    }
    let parsed = parse(source, file, stem)?;
    let question = AnyQuestion { text: parsed.to_interview(), design: None };
    Ok((question, if let ParsedQuestion::First(first) = parsed { Some(first) } else { None }))
}

/// The reference tables of the current format in `docs/interview-reference.md`, which describe the keys of a question file.
#[doc(hidden)]
#[must_use]
pub fn design_tables() -> String {
    let mut guide = SchemaBuilder::default();
    design::QUESTION.describe(&mut guide);
    extension_tables(guide, &[])
}

/// A `[[point]]` table: one point of the grading rubric, with its seniority level and keywords.
pub(crate) const POINT: TableDef<RubricPoint> = TableDef {
    name: "point of the rubric",
    heading: "[[point]]",
    doc: "Something that a good answer says.",
    form: |form| {
        const LEVEL: Keywords<usize> = Keywords {
            what: "a level",
            words: &[("mid", 0, "Mid-level"), ("senior", 1, LEVELS[1]), ("staff", 2, LEVELS[2])],
        };
        let say = form.required("say", SENTENCE, "The point.");
        let level = form.with_default("level", LEVEL, "The lowest level at which it is expected.", 0);
        let doc = "Keywords or their prefixes. They find the paragraph of the model answer that makes the point.";
        let words = form.required("words", List { of: Text { min: 2, max: 40 }, min: 1, max: 20 }, doc);
        Some(RubricPoint { say: say?, level, words: words? })
    },
};
