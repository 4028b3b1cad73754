//! The keys that say what a step's button does, and what on the screen shows its result.

use netsplit_session::lesson::{Area, Evidence, Reading, StageHighlight, StepKeyword};

use super::step::MarkKind;
use crate::keys::{FieldKind, Form, TableDef, TomlItem};
use crate::kinds::{Integer, Keywords, List, Text};
use crate::reader::FileReader;
use crate::schema_model::{SchemaBuilder, SchemaType};

const AREAS: Keywords<Area> = Keywords { what: "a part of the page", words: &Area::ALL };

/// The longest label that fits on the lesson's main button.
const BUTTON_MAX: usize = 24;

/// Reads `button`. Only a `run` step starts by itself, so only its button does more than turn the page.
pub(super) fn button(form: &mut Form<'_, '_>, word: StepKeyword) -> Option<String> {
    let doc = "The label of the button that leads here and starts the run, such as \"Crash n1 and see\".";
    (word == StepKeyword::Run).then(|| form.optional("button", Text { min: 1, max: BUTTON_MAX }, doc))?
}

/// Reads `shown_by`, in the steps that play a run.
pub(super) fn shown_by<K>(form: &mut Form<'_, '_>, word: StepKeyword, kind: K) -> Vec<Evidence>
where
    K: FieldKind<Value = Evidence> + Clone,
{
    let doc = "What shows the step's result. It's highlighted once the run has ended.";
    let read = || form.optional("shown_by", List { of: kind, min: 1, max: 9 }, doc);
    word.has_an_end().then(read).flatten().unwrap_or_default()
}

/// Parses a part of the page, a reading, or a mark on the stage.
#[derive(Clone, Copy)]
pub(super) struct EvidenceKind;

const READING: TableDef<Evidence> = TableDef {
    name: "reading that shows a result",
    heading: "a reading",
    doc: "One of the step's `readings`.",
    form: |form| {
        let readings = Keywords { what: "a reading", words: &Reading::ALL };
        form.required("reading", readings, "Which one.").map(Evidence::Reading)
    },
};

impl FieldKind for EvidenceKind {
    type Value = Evidence;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<Evidence> {
        let value = item.get_ref();
        if value.as_str().is_some_and(|text| Area::ALL.iter().any(|(word, ..)| *word == text)) {
            AREAS.read(item, reader).map(Evidence::Area)
        } else if value.as_table().is_some_and(|table| table.get("reading").is_some()) {
            READING.read(item, reader)
        } else {
            MarkKind.read(item, reader).map(Evidence::Mark)
        }
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        let kinds = vec![MarkKind.describe(schema), AREAS.describe(schema), READING.describe(schema)];
        schema.define_value(
            "evidence",
            "Something on the screen that shows a step's result.",
            SchemaType::Either(kinds),
        )
    }
}

/// Parses a part of the page, or a shard.
#[derive(Clone, Copy)]
pub(super) struct EvidenceUnderLoad;

const SHARD: TableDef<Evidence> = TableDef {
    name: "shard that shows a result",
    heading: "a shard",
    doc: "A shard or cell.",
    form: |form| {
        let number = form.required("shard", Integer { min: 1, max: u8::MAX }, "Which one, from 1.")?;
        Some(Evidence::Mark(StageHighlight::Shard(number - 1)))
    },
};

impl FieldKind for EvidenceUnderLoad {
    type Value = Evidence;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<Evidence> {
        match item.get_ref().is_table() {
            true => SHARD.read(item, reader),
            false => AREAS.read(item, reader).map(Evidence::Area),
        }
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        let kinds = vec![AREAS.describe(schema), SHARD.describe(schema)];
        let doc = "Something on the screen that shows the result of a step under load.";
        schema.define_value("evidence under load", doc, SchemaType::Either(kinds))
    }
}
