//! The parts of question files that formats 1 and 2 share: counts of outcomes, and inline scenarios.

use netsplit_format::comparison::ComparisonKind;
use netsplit_format::document::scenario_body;
use netsplit_format::keys::{FieldKind, Form, TableDef, TomlItem};
use netsplit_format::locate::problems_of;
use netsplit_format::reader::FileReader;
use netsplit_format::schema_model::{SchemaBuilder, SchemaType};
use netsplit_released::Frozen;
use netsplit_released::lesson::Scenario;
use netsplit_session::lesson::Comparison;
use toml::de::DeTable;

use crate::BusinessMetric;
use crate::file::shared::NAME;

/// The `words` table: the label shown for each outcome count, such as `twice = "sold twice"`.
pub(crate) const METRIC_LABELS: TableDef<Vec<(BusinessMetric, String)>> = TableDef {
    name: "words for counts",
    heading: "`words`",
    doc: "A word for each count that the page shows, such as `twice = \"sold twice\"`.",
    form: |form| {
        let docs = [
            "Users whose request succeeded.",
            "How many of them got something that was already taken.",
            "Users whose request was rejected.",
            "Users whose request has an unknown outcome.",
            "Users who waited too long, whatever the outcome.",
            "Reads that returned stale data.",
            "Acknowledged writes that were lost.",
            "Items that end up taken, although no user got an acknowledgement for them.",
        ];
        let word =
            |(count, doc): (BusinessMetric, &'static str)| Some((count, form.optional(count.word(), NAME, doc)?));
        Some(BusinessMetric::ALL.into_iter().zip(docs).filter_map(word).collect())
    },
};

/// Reads the optional bounds on each outcome count, such as `twice = 0`.
pub(crate) fn read_metric_bounds(form: &mut Form<'_, '_>) -> Vec<(BusinessMetric, Comparison)> {
    let bound =
        |count: BusinessMetric| Some((count, form.optional(count.word(), ComparisonKind, "How many there are.")?));
    BusinessMetric::ALL.into_iter().filter_map(bound).collect()
}

/// A scenario written inside an interview question: the keys of a scenario file but `id`, `title` and `summary`.
const INLINE_SCENARIO: TableDef<<Scenario as Frozen>::Engine> = TableDef {
    name: "scenario of a question",
    heading: "[operation.scenario]",
    doc: "The keys of a scenario file but `id`, `title` and `summary`.",
    form: scenario_body,
};

/// Parses and validates a scenario inside a question, with its own node and client names. `at` is its position in the
/// file.
pub(crate) fn scenario(table: &DeTable<'_>, at: std::ops::Range<usize>, reader: &mut FileReader) -> Option<Scenario> {
    reader.names = FileReader::new(None).names;
    let scenario = INLINE_SCENARIO.read_table(table, at.clone(), reader)?;
    reader.problems.extend(problems_of(&scenario, table, &at));
    let released = Scenario::down(&scenario);
    if released.is_none() {
        reader.problem(at, "this scenario uses a feature that questions of formats 1 and 2 don't have");
    }
    released
}

/// A partial scenario table, which is only validated after it is merged with others.
pub(crate) struct PartialScenario;

impl FieldKind for PartialScenario {
    type Value = ();

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<()> {
        if !item.get_ref().is_table() {
            reader.expect(item, "expected a table of scenario keys");
        }
        Some(())
    }

    fn describe(&self, guide: &mut SchemaBuilder) -> SchemaType {
        INLINE_SCENARIO.describe(guide)
    }
}
