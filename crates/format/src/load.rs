//! Scenario files that have a `[load]` table: clusters under load.

mod action;
pub mod application;
mod setting;

use netsplit_load::sweep::{SEEDS_MAX, Sweep};
use netsplit_load::{Break, Claim, Control, LoadScenario, Measure, ProblemSource, Setting, Topic};
use netsplit_sim::base::{SimDuration, SimTime};
use toml::de::DeTable;

use crate::document::{CLAIMS_MAX, ScenarioMetadata, read_metadata, reject_duplicate_claims};
use crate::keys::{FieldKind, Form, TableDef};
use crate::kinds::{DurationKind, Fraction, Instant, Integer, Keywords, List};
use crate::problem::Problem;
use crate::schema_model::SchemaBuilder;
use crate::system::SYSTEM;
use crate::{Problems, extension_tables, parse_table};
pub use setting::{Changes, SettingName, setting_named, setting_value};
use setting::{SETTINGS, SettingValue};

/// Whether a file is meant as a load scenario, even if it has errors.
#[must_use]
pub fn is_load_scenario(source: &[u8]) -> bool {
    let text = String::from_utf8_lossy(source);
    let Some(Ok(document)) = (source.len() <= crate::SOURCE_MAX).then(|| DeTable::parse(&text)) else { return false };
    // No key of an ordinary scenario is this close, so a misspelt `[load]` is reported as such.
    document.get_ref().keys().any(|key| strsim::osa_distance(key.get_ref(), "load") <= 1)
}

/// Parses a load scenario, as [`crate::parse`] does an ordinary one.
///
/// # Errors
/// The problems of the file, sorted by position.
pub fn parse(source: &[u8], file: &str, stem: Option<&str>) -> Result<LoadScenario, Problems> {
    let located = |parsed: &Parsed, document: &DeTable<'_>| {
        let Err(problem) = parsed.scenario.validate() else { return Vec::new() };
        let below = |key: &str| Some(document.get(key)?.get_ref());
        let item = match problem.cause {
            ProblemSource::Key(key) => document.get(key),
            ProblemSource::Setting(it) => {
                below("load").and_then(|load| load.get(it.describe().key)).or(document.get("load"))
            }
            ProblemSource::Action(at) => below("at").and_then(|list| list.get(parsed.entries[at])),
            ProblemSource::Claim(at) => below("claim").and_then(|list| list.get(at)),
        };
        let help = parsed
            .nodes_hint
            .clone()
            .filter(|_| matches!(problem.cause, ProblemSource::Action(_) | ProblemSource::Key("system")));
        vec![Problem { span: item.map_or(0..0, |item| item.span()), message: problem.message, help }]
    };
    parse_table(source, file, "scenario", stem, &SCENARIO, located).map(|parsed| parsed.scenario)
}

/// The tables of `docs/load-reference.md`.
#[must_use]
pub fn tables() -> String {
    let mut schema = SchemaBuilder::default();
    SCENARIO.describe(&mut schema);
    crate::lesson::under_load::describe(&mut schema);
    extension_tables(schema, &[])
}

/// A load scenario as read from a file, with what is needed to trace a scheduled action back to its source.
struct Parsed {
    scenario: LoadScenario,
    /// For each scheduled action, which `[[at]]` it came from.
    entries: Vec<usize>,
    /// Says that the file's database usually has more or fewer nodes than a shard does by default.
    nodes_hint: Option<String>,
}

const SCENARIO: TableDef<Parsed> =
    TableDef { name: "load scenario", heading: "the scenario", doc: "The top level of the file.", form: scenario };

/// Reads the top level of a load scenario file: its metadata, the run, its claims and its default sweep.
fn scenario(form: &mut Form<'_, '_>) -> Option<Parsed> {
    let (about, run) = (read_metadata(form), run(form));
    let claims = form.optional("claim", List { of: CLAIM, min: 0, max: CLAIMS_MAX }, "What the run must show.");
    reject_duplicate_claims(form);
    let sweep = form.optional("sweep", SWEEP, "What `netsplit sweep` does by default.");
    let (ScenarioMetadata { id, title, summary }, Parsed { scenario, entries, nodes_hint }) = (about?, run?);
    let claims = claims.unwrap_or_default();
    Some(Parsed { scenario: LoadScenario { id, title, summary, claims, sweep, ..scenario }, entries, nodes_hint })
}

pub(crate) const INLINE_SCENARIO: TableDef<LoadScenario> = TableDef {
    name: "scenario of a lesson under load",
    heading: "[scenarios.NAME]",
    doc: "A run that the lesson's steps can name.",
    form: |form| {
        let Parsed { scenario, entries, .. } = run(form)?;
        if let Err(problem) = scenario.validate_run() {
            match problem.cause {
                ProblemSource::Key(key) => form.problem(key, problem.message),
                ProblemSource::Action(at) => form.problem_of_entry("at", entries[at], None, problem.message),
                ProblemSource::Setting(_) | ProblemSource::Claim(_) => form.problem("load", problem.message),
            }
        }
        Some(scenario)
    },
};

/// Reads the keys that determine a run.
fn run(form: &mut Form<'_, '_>) -> Option<Parsed> {
    let seed = form.with_default("seed", Integer { min: 0, max: u32::MAX }, "The seed that its claims are about.", 1);
    let length = DurationKind { min: netsplit_load::SAMPLE_INTERVAL, max: SimDuration(LoadScenario::UNTIL_MAX.0) };
    let until = form
        .required("until", length, "When the run ends: a multiple of 100 ms, up to 10 minutes.")
        .map(|it| SimTime(it.0));
    let settings = form.required("load", SETTINGS, "The clients, the shards and what is between them.");
    if let Some(reader) = form.reader() {
        // A known database's settings depend on the size of a shard.
        reader.names.nodes = settings.unwrap_or_default().nodes as u8;
        reader.names.until = until.unwrap_or(LoadScenario::UNTIL_MAX);
    }
    let system = form.required("system", SYSTEM, "What every shard runs: `raft`, `backup` or `leaderless`.");
    if let Some(reader) = form.reader() {
        // Whether a fault's node exists is checked with the whole scenario.
        reader.names.nodes = Setting::Nodes.describe().kind.bounds().1 as u8;
    }
    let rules = List { of: Keywords { what: "a rule to break", words: &Break::ALL }, min: 0, max: Break::ALL.len() };
    let breaks = form.optional("break_it", rules, "Rules of resharding or two-phase commit that are switched off.");
    let timed =
        form.optional("at", List { of: action::AT, min: 0, max: LoadScenario::ACTIONS_MAX }, "Changes and faults.");
    let doc = "The picture, the chart and the usual controls. If it is left out, the settings decide.";
    let topic = form.optional("topic", Keywords { what: "a topic", words: &Topic::ALL }, doc);
    let doc = "The settings that get a control on the page, in this order, instead of the topic's.";
    let controls = form.optional("controls", List { of: SettingName, min: 1, max: 8 }, doc).unwrap_or_default();
    let mut actions = Vec::new();
    for (entry, (time, own)) in timed.into_iter().flatten().enumerate() {
        actions.extend(own.into_iter().map(|action| (entry, (time, action))));
    }
    actions.sort_by_key(|(_, (time, _))| *time);
    let (entries, schedule) = actions.into_iter().unzip();
    let base = LoadScenario::new(system?, settings?, until?);
    let has_nodes = form.table()?.get("load")?.get_ref().get("nodes").is_some();
    let nodes = base.settings.nodes;
    let usual = crate::known::inherited_nodes(form).filter(|usual| !has_nodes && u32::from(*usual) != nodes);
    let nodes_hint = usual.map(|usual| {
        format!(
            "a shard has {nodes} nodes by default: for this database's usual {usual}, set `nodes = {usual}` in [load]"
        )
    });
    let scenario = LoadScenario { seed, schedule, breaks: breaks.unwrap_or_default(), topic, controls, ..base };
    if let Some(problem) = topic.and_then(|topic| topic.problem(&scenario)) {
        form.problem("topic", problem);
    }
    for setting in scenario.controls.iter().filter(|it| Control::of(**it, Topic::of(&scenario)).is_none()) {
        form.problem("controls", format!("the page has no control for `{}`", setting.describe().key));
    }
    Some(Parsed { scenario, entries, nodes_hint })
}

/// A bound on a measure.
pub(crate) const BOUND: Fraction = Fraction { min_milli: 0, max_milli: 4_000_000_000 };

pub(crate) const CLAIM: TableDef<Claim> = TableDef {
    name: "load claim",
    heading: "[[claim]]",
    doc: "Bounds on a figure that is measured between two times.",
    form: |form| {
        let name = form.required("name", crate::claim::NAME, "The claim in plain words.");
        let measure = form.required("measure", Keywords { what: "a measure", words: &Measure::ALL }, "The figure.");

        let at_least = form.optional("at_least", BOUND, "Its lower bound.");
        let at_most = form.optional("at_most", BOUND, "Its upper bound.");
        let from = form.with_default("from", Instant, "When measuring starts.", SimTime::ZERO);
        let until = form.optional("until", Instant, "When it stops. Defaults to the end of the run.");
        let with =
            form.optional("with", Changes, "Makes the claim about another run, which has these settings throughout.");
        let until = until.unwrap_or(form.reader()?.names.until);
        Some(Claim { name: name?, measure: measure?, from, until, at_least, at_most, with: with.unwrap_or_default() })
    },
};

const SWEEP: TableDef<Sweep> = TableDef {
    name: "sweep",
    heading: "[sweep]",
    doc: "One setting varied over many seeds.",
    form: |form| {
        let vary = form.required("vary", SettingName, "A key of `[load]` that has a number or a duration.");
        let from = form.required("from", SettingValue(vary), "Its first value.");
        let to = form.required("to", SettingValue(vary), "Its last value.");
        let by = form.required("by", SettingValue(vary), "The step between values.");
        let seeds =
            form.with_default("seeds", Integer { min: 1, max: SEEDS_MAX }, "Runs per value.", Sweep::DEFAULT_SEEDS);
        let compare = form.optional("compare", SettingName, "Another key of `[load]`.");
        let values = form.optional("values", List { of: SettingValue(compare), min: 2, max: 2 }, "Its two values.");
        if form.table()?.get("compare").is_some() != form.table()?.get("values").is_some() {
            form.report_missing("[sweep] needs both `compare` and `values`, or neither");
        }
        let compare = compare.zip(values.and_then(|values| values.try_into().ok()));
        Some(Sweep { vary: vary?, from: from?, to: to?, by: by?, seeds, compare })
    },
};
