//! Parses what happens in a lesson's runs: scripted actions, changes of settings, end conditions, and the runs that a
//! step compares.

use std::ops::Range;

use netsplit_session::lesson::hands::HANDLING_TIME;
use netsplit_session::lesson::{
    Claim, ComparisonStart, Origin, Predicate, Scenario, ScenarioChange, ScriptAction, Variant, WaitUntil,
};
use netsplit_sim::base::{ClientId, NodeId, SimDuration};
use netsplit_sim::sim::{Action, Command, Workload};

use super::text::Paragraph;
use crate::claim::{NAME, read_quantified};
use crate::client::WORKLOAD;
use crate::cluster::NETWORK_CHANGE;
use crate::command;
use crate::data::InitialData;
use crate::fact::{PREDICATE, RawPredicate};
use crate::keys::{FieldKind, Form, TableDef, TomlItem};
use crate::kinds::{ClientName, DurationKind, Integer, List, Text};
use crate::nearest::help;
use crate::reader::FileReader;
use crate::schema_model::{SchemaBuilder, SchemaType};
use crate::system::SYSTEM_CHANGE;

/// The maximum number of actions in a script.
const ACTIONS_MAX: usize = 40;
/// The longest duration in a script.
const LIMIT_MAX: SimDuration = SimDuration::from_secs(120);
/// How long a scripted wait for a condition may last, unless the lesson gives a `limit`.
const DEFAULT_LIMIT: SimDuration = SimDuration::from_secs(20);

/// The allowed range for a duration in a lesson's script: 1 µs to two minutes.
const LENGTH: DurationKind = DurationKind { min: SimDuration(1), max: LIMIT_MAX };

/// A lesson's script: a list of commands and waits, carried out in order.
pub(super) const SCRIPT: ScriptKind = ScriptKind(List { of: ACTION, min: 1, max: ACTIONS_MAX });

/// Parses a script. Each delivery is followed by the time that also passes when a learner delivers a message.
#[derive(Clone, Copy)]
pub(super) struct ScriptKind(List<TableDef<ScriptAction>>);

impl FieldKind for ScriptKind {
    type Value = Vec<ScriptAction>;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<Self::Value> {
        let with_wait = |act: ScriptAction| {
            let delivers = matches!(&act, ScriptAction::Do(Action::Extra(extra)) if extra.delivers());
            std::iter::once(act).chain(delivers.then_some(ScriptAction::Wait(HANDLING_TIME)))
        };
        Some(self.0.read(item, reader)?.into_iter().flat_map(with_wait).collect())
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        self.0.describe(schema)
    }
}

/// The `[[claim]]` list of a lesson step or of one of its runs: assertions that must hold while it plays.
pub(super) const CLAIMS: List<TableDef<Claim>> = List { of: CLAIM, min: 1, max: 20 };

/// One action in a lesson's script: a command, a fixed wait, or a wait until a condition holds.
const ACTION: TableDef<ScriptAction> = TableDef {
    name: "act",
    heading: "an action",
    doc: "One action in a script: a command, as in a scenario's `[[at]]`, or a wait.",
    form: |form| {
        let wait = form.optional("wait", LENGTH, "Advances time by this much.");
        let holds = form.optional("until", PREDICATE, "Advances time until this holds.");
        let limit = form.optional("limit", LENGTH, "The time limit for `until`. Defaults to `\"20s\"`.");
        let command = command::script_action_keys(form).end_optional();
        let holds = holds.and_then(|raw| continuous_predicate(form, "until", raw));
        match (wait, holds, command) {
            (Some(length), None, None) => Some(ScriptAction::Wait(length)),
            (None, Some(holds), None) => {
                Some(ScriptAction::Until(WaitUntil::condition(holds, limit.unwrap_or(DEFAULT_LIMIT))))
            }
            (None, None, Some(command)) => command_action(form, command),
            (None, None, None) => {
                // A value that is present but invalid has been reported already.
                let is_said = |table: &toml::de::DeTable<'_>| table.iter().any(|(key, _)| key.get_ref() != "limit");
                if !form.table().is_some_and(is_said) {
                    form.report_missing("an action needs a command, `wait` or `until`");
                }
                None
            }
            _ => {
                form.problem("", "an action takes only one of a command, `wait` or `until`: split it up");
                None
            }
        }
    },
};

/// Turns a command into a script action, if the nodes and clients in it exist. If it adds a node, later keys may refer
/// to that.
fn command_action(form: &mut Form<'_, '_>, command: Action) -> Option<ScriptAction> {
    let names = form.reader().map(|reader| (reader.names.nodes, reader.names.clients.len() as u8));
    if let Some(Err(error)) = names.map(|(nodes, clients)| command.check(nodes, clients)) {
        form.problem("", error.to_string());
        return None;
    }
    if command == Command::AddNode {
        set_node_count(form, names.map(|(nodes, _)| nodes.saturating_add(1)));
    }
    Some(ScriptAction::Do(command))
}

/// Validates a predicate that is evaluated after every event. It must need neither the whole history nor monitored
/// invariants.
fn continuous_predicate(form: &mut Form<'_, '_>, key: &str, raw: RawPredicate) -> Option<Predicate> {
    let predicate = Predicate::from(raw);
    if predicate.is_about_history() {
        form.problem(
            key,
            "a predicate over the whole history is too slow to check after every event: claim it with `eventually`",
        );
        return None;
    }
    final_predicate(form, key, predicate)
}

/// Validates a predicate that is evaluated at the end of a run. It must not need monitored invariants.
pub(super) fn final_predicate(form: &mut Form<'_, '_>, key: &str, predicate: Predicate) -> Option<Predicate> {
    if predicate.literals().iter().any(|literal| literal.fact.invariant_id().is_some()) {
        form.problem(key, "`broken` is only for scenarios: lessons check the invariants automatically");
        return None;
    }
    Some(predicate)
}

/// Reads when a lesson's run stops: once the condition `until` holds, up to a time `limit`, or after the duration
/// `for`.
pub(super) fn end_condition(form: &mut Form<'_, '_>) -> Option<WaitUntil> {
    let holds = form.optional("until", PREDICATE, "It is over when this holds.");
    let limit = form.optional("limit", LENGTH, "The time limit for `until`. Defaults to `\"20s\"`.");
    let lasts = form.optional("for", LENGTH, "Instead of `until`: it is over after this time.");
    let is_said = |form: &Form<'_, '_>, key: &str| form.table().is_some_and(|table| table.get(key).is_some());
    match (holds, lasts) {
        (Some(raw), None) => {
            Some(WaitUntil::condition(continuous_predicate(form, "until", raw)?, limit.unwrap_or(DEFAULT_LIMIT)))
        }
        (None, Some(limit)) => Some(WaitUntil::elapsed(limit)),
        (Some(_), Some(_)) => {
            form.problem("for", "`until` and `for` can't both be set: choose one");
            None
        }
        (None, None) => {
            if !is_said(form, "until") && !is_said(form, "for") {
                form.report_missing("missing an end condition: set `until` or `for`");
            }
            None
        }
    }
}

/// The `change` table of a lesson step or run: the nodes, settings, data or workload that differ from the scenario.
pub(super) const CHANGE: TableDef<ScenarioChange> = TableDef {
    name: "change",
    heading: "`change`",
    doc: "What differs from the lesson's scenario. It makes a new run: same workload, seed and commands, replayed.",
    form: |form| {
        let nodes = Integer { min: 1, max: Scenario::NODES_MAX };
        let nodes =
            form.optional("nodes", nodes, "A different number of nodes. The run starts over, without commands.");
        let system = form.optional("system", SYSTEM_CHANGE, "Changes to the system's settings.");
        let network = form.optional("network", NETWORK_CHANGE, "Changes to the link settings.");
        let doc = "Initial data to use instead of the scenario's. The run starts over, without commands.";
        let data = form.optional("data", InitialData, doc);
        let workload = form.optional("workload", CLIENT_WORKLOAD, "The operations that a client issues on its own.");
        let change = ScenarioChange { nodes, system, network, data, workload, load: None };
        // A value that is present but invalid has been reported already.
        if change.is_nothing() && form.table().is_some_and(|table| table.is_empty()) {
            form.report_missing("nothing changes: set `nodes`, `system`, `network`, `data` or `workload`");
        }
        Some(change)
    },
};

/// The `workload` table in a lesson's `change`: a client, and the operations that it issues automatically.
const CLIENT_WORKLOAD: TableDef<(ClientId, Workload)> = TableDef {
    name: "busy client",
    heading: "`workload`",
    doc: "A workload for one of the scenario's clients.",
    form: |form| {
        let client = form.required("client", ClientName, "Which client.");
        let does = form.required("does", WORKLOAD, "What it does.");
        Some((client?, does?))
    },
};

/// A lesson's `[[claim]]` table: a named assertion that is checked over one step, or one of its runs.
const CLAIM: TableDef<Claim> = TableDef {
    name: "claim of a step",
    heading: "[[claim]]",
    doc: "What holds from the beginning of a step, or of one of its runs, to its end.",
    form: |form| {
        let name = form.required("name", NAME, "The claim in plain words.");
        let (quantifier, predicate) = read_quantified(form)?;
        let predicate = final_predicate(form, "name", predicate)?;
        Some(Claim { name: name?, quantifier, predicate, from: netsplit_sim::base::SimTime::ZERO, until: None })
    },
};

/// Reads where the runs that a lesson step compares begin: a moment of the lesson (`from`) and a setup script
/// (`before`).
pub(super) fn start(form: &mut Form<'_, '_>) -> Option<ComparisonStart> {
    let doc = "From which moment of the lesson's run: `\"here\"`, `\"start\"`, or where an earlier step was entered.";
    let from = form.with_default("from", OriginKind, doc, Origin::Here);
    let before =
        form.optional("before", SCRIPT, "Actions that run before the learner sees the step.").unwrap_or_default();
    Some(ComparisonStart { from, before })
}

/// Parses the moment of a lesson from which compared runs start: `"here"`, `"start"`, or the id of an earlier step.
struct OriginKind;

impl FieldKind for OriginKind {
    type Value = Origin;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<Origin> {
        match reader.text(item, "expected \"here\", \"start\" or the id of an earlier step")? {
            "here" => Some(Origin::Here),
            "start" => Some(Origin::Start),
            id => {
                let id = id.to_owned();
                resolve_earlier_step(&id, item.span(), reader)
            }
        }
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        let doc = "A moment of the lesson's run: `\"here\"`, `\"start\"`, or the id of an earlier step.";
        schema.define_value("moment", doc, SchemaType::Text { min: 1, max: 60 })
    }

    fn show(&self, _: &Origin) -> String {
        "\"here\"".to_owned()
    }
}

/// The earlier lesson step `id`, as a starting point for runs. Reports it if it is unknown or the run has restarted
/// since.
fn resolve_earlier_step(id: &str, span: Range<usize>, reader: &mut FileReader) -> Option<Origin> {
    let names = &reader.names;
    let found = names.steps.iter().position(|other| other == id);
    match found {
        Some(at) if at >= names.run_first_step => Some(Origin::Step(at)),
        Some(_) => {
            reader.problem(span, format!("can't go back to the step `{id}`: the run has restarted since then"));
            None
        }
        None => {
            let help = help(id, names.steps.iter().map(String::as_str).chain(["here", "start"]));
            let message = format!("there is no earlier step `{}`", FileReader::shorten(id));
            reader.problem_with_help(span, message, help.unwrap_or_default());
            None
        }
    }
}

/// The table of one of the runs that a lesson step compares: its label, changed settings, script and end.
pub(super) const VARIANT: TableDef<Variant> = TableDef {
    name: "variant",
    heading: "a run",
    doc: "One of the runs that a step compares.",
    form: |form| {
        let label = form.required("label", Text { min: 1, max: 40 }, "Its display name.");
        let say = form.required("say", Paragraph { words: 60 }, "The text shown when it ends.");
        let nodes = form.reader().map(|reader| reader.names.nodes);
        let change = form.optional("change", CHANGE, "What differs in its settings.").unwrap_or_default();
        set_node_count(form, change.nodes);
        let doc = "Actions that run while the learner watches. If omitted, the learner's own actions from that moment \
                   on are replayed.";
        let script = form.optional("script", SCRIPT, doc).unwrap_or_default();
        let until = end_condition(form);
        let claims = form.optional("claim", CLAIMS, "What holds from its beginning to its end.").unwrap_or_default();
        set_node_count(form, nodes);
        Some(Variant { label: label?, say: say?, change, script, until: until?, claims })
    },
};

/// Sets how many nodes later keys may refer to. `None` leaves the number unchanged.
pub(super) fn set_node_count(form: &mut Form<'_, '_>, nodes: Option<u8>) {
    if let (Some(reader), Some(nodes)) = (form.reader(), nodes) {
        reader.names.nodes = nodes.min(NodeId::MAX);
    }
}
