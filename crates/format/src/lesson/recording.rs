//! The keys of a lesson that replays a recorded run: the run itself, and the stops of its steps.

use std::ops::Range;

use netsplit_session::lesson::editions::earlier_edition;
use netsplit_session::lesson::{Counts, NodePosition, Recording, Scenario, Stop};
use netsplit_session::session::{RunRecord, ScenarioRef, link};
use netsplit_sim::base::{NodeId, SimDuration, SimTime};
use netsplit_sim::sim::Command;

use super::Library;
use crate::keys::{FieldKind, Form, TableDef, TomlItem};
use crate::kinds::{DurationKind, Integer, List, NodeName};
use crate::reader::FileReader;
use crate::schema_model::{SchemaBuilder, SchemaType};

/// A run as a file gives it. Its scenario may have yet to be loaded.
pub(super) struct RunSpec {
    record: RunRecord,
    span: Range<usize>,
    positions: Vec<NodePosition>,
}

/// Whether the table has a `run`, valid or not.
pub(super) fn has_run(form: &Form<'_, '_>) -> bool {
    form.table().is_some_and(|table| table.get("run").is_some())
}

/// Reads `run` and `node_positions`.
pub(super) fn run_spec(form: &mut Form<'_, '_>, doc: &'static str) -> Option<RunSpec> {
    let run = form.optional("run", RunLink, doc);
    let positions = List { of: POSITION, min: 1, max: NodeId::MAX.into() };
    let positions = form.optional("node_positions", positions, "Where the nodes of `run` stand on the stage.");
    if positions.is_some() && !has_run(form) {
        form.problem("node_positions", "`node_positions` belongs to a `run`");
    }
    let (record, span) = run?;
    Some(RunSpec { record, span, positions: positions.unwrap_or_default() })
}

/// Reads the `run` with which a step begins another part. It must hold its scenario, as one with changed settings does.
pub(super) fn later_run(form: &mut Form<'_, '_>) -> Option<Box<Recording>> {
    let spec = run_spec(form, "Another recorded run, which is replayed from its start in place of the lesson's.")?;
    let reader = form.reader()?;
    if !reader.names.is_recorded {
        reader.problem(spec.span, "a step can have a `run` only if the front matter has one");
        return None;
    }
    let load = |id: &str| Err(format!("a step's `run` must include its scenario, but this one only names `{id}`"));
    let recording = resolve(spec, &Library { scenarios: &[], lessons: &[], load: &load }, reader)?;
    reader.names.run_first_step = reader.names.steps.len();
    Some(recording)
}

/// Loads the run's scenario if the run only names it, and lets later keys refer to its nodes and clients.
pub(super) fn resolve(spec: RunSpec, library: &Library<'_>, reader: &mut FileReader) -> Option<Box<Recording>> {
    let RunSpec { record, span, positions } = spec;
    let scenario = match &record.scenario {
        ScenarioRef::Inline(scenario) => Ok((**scenario).clone()),
        ScenarioRef::Named(id) => (library.load)(&earlier_edition(id, &record.engine).unwrap_or_else(|| id.clone())),
    };
    let checked =
        |scenario: Scenario| scenario.problems().first().map_or(Ok(scenario.clone()), |it| Err(it.to_string()));
    let scenario = scenario.and_then(checked);
    let scenario = scenario.map_err(|why| reader.problem(span, format!("this run can't be replayed: {why}"))).ok()?;
    let recording = Recording::new(&scenario, record, positions);
    super::register_names(Some(&recording.scenario), reader);
    let added = recording.record.commands.iter().filter(|(_, action)| *action == Command::AddNode).count();
    reader.names.nodes = (usize::from(reader.names.nodes) + added).min(NodeId::MAX.into()) as u8;
    reader.names.nodes_at_start = reader.names.nodes;
    Some(Box::new(recording))
}

/// Reads a key whose value is a stop in the recorded run.
pub(super) fn stop(form: &mut Form<'_, '_>, key: &'static str, doc: &'static str) -> Option<Stop> {
    let stop = form.optional(key, StopKind, doc)?;
    if form.reader().is_some_and(|reader| !reader.names.is_recorded) {
        form.problem(key, format!("`{key}` is a stop in a recorded run, so the front matter needs a `run`"));
    }
    Some(stop)
}

/// Parses a run, as a share link or its fragment holds it.
struct RunLink;

impl FieldKind for RunLink {
    type Value = (RunRecord, Range<usize>);

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<Self::Value> {
        let text = reader.text(item, "expected a share link, such as \"s=1.Ag…\"")?;
        let record = link::decode(text).map_err(|error| reader.problem(item.span(), error.to_string())).ok()?;
        Some((record, item.span()))
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        let doc = "A share link, or the part of it from `s=` on.";
        schema.define_value("recorded run", doc, SchemaType::Pattern("s=1\\."))
    }
}

const POSITION: TableDef<NodePosition> = TableDef {
    name: "node position",
    heading: "a node's position",
    doc: "A node's place on the stage, in thousandths of its width and height.",
    form: |form| {
        let node = form.required("node", NodeName, "Which node.");
        let x = form.required("x", Integer { min: 0, max: NodePosition::MAX }, "From the left.");
        let y = form.required("y", Integer { min: 0, max: NodePosition::MAX }, "From the top.");
        Some(NodePosition { node: node?, x: x?, y: y? })
    },
};

/// A recorded run can be longer than its scenario.
const TIME: DurationKind = DurationKind { min: SimDuration::ZERO, max: SimDuration(Scenario::UNTIL_MAX.0) };

const EXACT_STOP: TableDef<Stop> = TableDef {
    name: "exact stop",
    heading: "a stop",
    doc: "A stop between two things that happen at the same time.",
    form: |form| {
        let time = form.required("time", TIME, "The time since the start of the run.");
        let events = form.required("events", Integer { min: 0, max: u64::MAX }, "How many events have been processed.");
        let commands = Integer { min: 0, max: u32::MAX };
        let commands = form.required("commands", commands, "How many recorded commands have been carried out.");
        Some(Stop { time: SimTime(time?.0), within: Some(Counts { events: events?, commands: commands? }) })
    },
};

/// Parses a stop: a time, or a table that also counts events and commands.
struct StopKind;

impl FieldKind for StopKind {
    type Value = Stop;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<Stop> {
        match item.get_ref().as_table() {
            Some(_) => EXACT_STOP.read(item, reader),
            None => TIME.read(item, reader).map(|time| Stop::after(SimTime(time.0))),
        }
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        let kinds = SchemaType::Either(vec![TIME.describe(schema), EXACT_STOP.describe(schema)]);
        schema.define_value(
            "stop",
            "A position in a recorded run. A time includes everything that happens then.",
            kinds,
        )
    }
}
