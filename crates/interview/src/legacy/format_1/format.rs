//! The authors' format for questions of format 1: TOML, read as strictly as scenarios.

use netsplit_format::document::check_id;
use netsplit_format::keys::{FieldKind, Form, TableDef, TomlItem};
use netsplit_format::kinds::{DurationKind, Flag, Integer, Keywords, LenientList, List, Text};
use netsplit_format::lesson::text::{Paragraph, Prose};
use netsplit_format::operation::KEY;
use netsplit_format::reader::FileReader;
use netsplit_format::schema_model::{SchemaBuilder, SchemaType};
use netsplit_format::system::KeywordIndex;
use netsplit_format::{Problems, extension_tables, parse_table};
use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_protocols::leaderless::node::settings::CONFLICTS;
use netsplit_released::lesson::Scenario;
use netsplit_session::lesson::Comparison;
use netsplit_session::lesson::text::TextSpan;
use netsplit_sim::protocol::{Class, Key, OnPartition, Otherwise};
use toml::de::{DeTable, DeValue};

use super::{AnswerClaim, BusinessMetric, ClarifyingQuestion, EndingV1, FollowUp, OperationV1, QuestionV1, RunIdV1};
use crate::file::shared::{self, CARD, NAME};
use crate::legacy::file::shared::{METRIC_LABELS, PartialScenario, read_metric_bounds, scenario};

/// Parses a question. `file` is its name in messages; `stem`, if it is known, is what its id must be.
///
/// # Errors
/// All problems of the file, sorted by position; a syntax error is reported alone.
pub fn parse(source: &[u8], file: &str, stem: Option<&str>) -> Result<QuestionV1, Problems> {
    parse_table(source, file, "question", stem, &QUESTION, |_, _| Vec::new())
}

/// The reference tables in `docs/interview-reference.md`: the keys that this format adds to those of scenarios.
#[must_use]
pub fn tables() -> String {
    let mut guide = SchemaBuilder::default();
    QUESTION.describe(&mut guide);
    extension_tables(guide, &[("scenario of a question", "scenario")])
}

/// The top-level table of a format 1 interview question.
const QUESTION: TableDef<QuestionV1> =
    TableDef { name: "question", heading: "the question", doc: "The top level of the file.", form: question };

/// Reads a format 1 interview question, and resolves the references in its follow-ups and model answer.
fn question(form: &mut Form<'_, '_>) -> Option<QuestionV1> {
    let doc = "Its name in links: lower-case words with hyphens. In `assets/interviews` this is also the file name.";
    let id = form.required("id", Text { min: 1, max: 60 }, doc);
    if let Some(id) = &id {
        check_id(form, id, "toml");
    }
    let title = form.required("title", NAME, "Its display name.");
    let prompt = form.required("prompt", Prose { words: 120 }, "What the interviewer says.");
    let list = List { of: CLARIFY, min: 2, max: 6 };
    let clarify = form.required("clarify", list, "What a candidate may ask back.");
    let operations =
        form.required("operation", LenientList(List { of: OPERATION, min: 1, max: 3 }), "What the system does.");
    let operations: Option<Vec<OperationV1>> = operations.and_then(|all| all.into_iter().collect());
    let doc = "What the interviewer asks next: the run of an operation, with one thing changed.";
    let follow_ups = form.required("follow_up", LenientList(List { of: FOLLOW_UP, min: 3, max: 3 }), doc);
    let follow_ups = follow_ups.and_then(|all| self::follow_ups(form, all, operations.as_deref().unwrap_or_default()));
    let answer = List { of: ANSWER_CLAIM, min: 3, max: 8 };
    let answer = form.required("answer", answer, "The model answer, claim by claim.");
    let cards = form.required("card", List { of: CARD, min: 3, max: 12 }, "Cards to learn by heart.");
    shared::reject_duplicate_cards(form, cards.as_deref().unwrap_or_default());
    let (operations, follow_ups) = (operations?, follow_ups?);
    let answer = answer?.into_iter().enumerate();
    let answer = answer.map(|(at, claimed)| claimed.resolve(form, at, &operations, &follow_ups)).collect();
    let answer: Option<Vec<AnswerClaim>> = answer;
    Some(QuestionV1 {
        id: id?,
        title: title?,
        prompt: prompt?,
        clarify: clarify?,
        operations,
        follow_ups,
        answer: answer?,
        cards: cards?,
    })
}

/// A `[[clarify]]` table: a question that the candidate may ask, and the interviewer's answer.
const CLARIFY: TableDef<ClarifyingQuestion> = TableDef {
    name: "clarifying question",
    heading: "[[clarify]]",
    doc: "A question back to the interviewer.",
    form: |form| {
        let ask = form.required("ask", Paragraph { words: 25 }, "What is asked.");
        let answer = form.required("answer", Paragraph { words: 30 }, "What the interviewer says.");
        let is_worth = form.with_default("worth", Flag, "Whether the answer changes the design.", false);
        Some(ClarifyingQuestion { ask: ask?, answer: answer?, is_worth })
    },
};

/// An `[[operation]]` table: something that the system does for users, with its scenario and how outcomes are counted.
const OPERATION: TableDef<OperationV1> = TableDef {
    name: "operation of a question",
    heading: "[[operation]]",
    doc: "Something that the system does for its users. A candidate chooses for each.",
    form: |form| {
        let id = form.required("id", Text { min: 1, max: 30 }, "Its name within the file.");
        let name = form.required("name", NAME, "Its display name.");
        let about = form.required("about", Paragraph { words: 50 }, "What happens in its run.");
        let scenario = form.required("scenario", InlineScenario, "Its run, with Raft.").flatten();
        let conflicts = List { of: KeywordIndex::of(&CONFLICTS), min: 1, max: 3 };
        let doc =
            "How conflicts may be resolved if both sides of a partition accept writes. The candidate chooses one.";
        let conflicts = form.optional("conflicts", conflicts, doc).unwrap_or_default();
        let conflicts = conflicts.into_iter().map(|at| Conflicts::ALL[at]).collect();
        let doc = "The clients that are counted as users; by default, all that run errands.";
        let names = form.optional("people", List { of: Text { min: 1, max: 32 }, min: 1, max: 32 }, doc);
        let people = user_indexes(form, names, scenario.as_ref());
        let doc = "A user who waits longer for a response is counted as `slow`.";
        let patience = form.optional("patience", DurationKind::ANY, doc);
        let doc = "How many users can have what they ask for. More than that are counted as `twice`.";
        let places = form.optional("places", Integer { min: 0, max: 100_u64 }, doc);
        let doc = "A counter that users increment, or a set that they add to. Acknowledged updates that are missing \
            at the end count as `lost`, and any excess in a counter as `twice`.";
        let sum = form.optional("sum", KEY, doc).map(|key| Key::from(key.as_str()));
        let words = form.required("words", METRIC_LABELS, "The business words for the counts that matter here.");
        let ends = form.required("end", List { of: END, min: 1, max: 12 }, "What the page says: the first that fits.");
        let (id, name, about, scenario) = (id?, name?, about?, scenario?);
        Some(OperationV1 {
            id,
            name,
            about,
            scenario,
            conflicts,
            people,
            patience,
            places,
            sum,
            words: words?,
            ends: ends?,
        })
    },
};

/// The indexes of the clients with these names or, without names, of those that run scripts.
fn user_indexes(form: &mut Form<'_, '_>, names: Option<Vec<String>>, scenario: Option<&Scenario>) -> Vec<usize> {
    let clients = scenario.map(|scenario| scenario.world.clients.as_slice()).unwrap_or_default();
    let Some(names) = names else {
        let runs = |at: &usize| clients[*at].workload.as_ref().is_some_and(|workload| !workload.errand.is_empty());
        return (0..clients.len()).filter(runs).collect();
    };
    let found = |name: &String| clients.iter().position(|client| client.name == *name);
    if let Some(name) = names.iter().find(|name| scenario.is_some() && found(name).is_none()) {
        form.problem("people", format!("no client is called `{name}`"));
    }
    names.iter().filter_map(found).collect()
}

/// An `[[operation.end]]` table: the text shown for runs with certain PACELC choices and outcome counts.
const END: TableDef<EndingV1> = TableDef {
    name: "end of a run",
    heading: "[[operation.end]]",
    doc: "What the page says of a run with these counts.",
    form: |form| {
        let when_cut = form.optional("when_cut", WHEN_CUT, "Only if this was chosen for a partition.");
        let otherwise = form.optional("otherwise", OTHERWISE, "Only if this was chosen otherwise.");
        let counts = read_metric_bounds(form);
        let say = form.required("say", Paragraph { words: 60 }, "What it says.");
        Some(EndingV1 { when_cut, otherwise, counts, say: say? })
    },
};

/// The keywords for PACELC's choice during a partition: `refuse` (consistency) or `answer` (availability).
const WHEN_CUT: Keywords<OnPartition> = Keywords {
    what: "what happens when cut",
    words: &[
        ("refuse", OnPartition::Refuse, "Some requests fail, so that replicas can't conflict."),
        ("answer", OnPartition::Answer, "Both sides answer."),
    ],
};

/// The keywords for PACELC's choice without a partition: `wait` (consistency) or `fast` (low latency).
const OTHERWISE: Keywords<Otherwise> = Keywords {
    what: "what happens otherwise",
    words: &[
        ("wait", Otherwise::Wait, "For the copies."),
        ("fast", Otherwise::BeFast, "The nearest replica responds."),
    ],
};

/// A statement of the model answer, before the operation and follow-up that it names are looked up.
struct UnresolvedClaim {
    say: Vec<TextSpan>,
    operation: String,
    class: Class,
    /// The conflict resolution rule, if the claim names one.
    rule: Option<Conflicts>,
    /// The number of the follow-up, from 1. `None` for the operation's own run.
    follow_up: Option<u64>,
    counts: Vec<(BusinessMetric, Comparison)>,
}

/// An `[[answer]]` table: a statement of the model answer, with the run and the outcome counts that back it.
const ANSWER_CLAIM: TableDef<UnresolvedClaim> = TableDef {
    name: "claim of an answer",
    heading: "[[answer]]",
    doc: "A claim of the model answer, with the run that shows it.",
    form: |form| {
        let say = form.required("say", Paragraph { words: 60 }, "The claim.");
        let operation = form.required("operation", Text { min: 1, max: 30 }, "The operation whose run shows it.");
        let when_cut = form.required("when_cut", WHEN_CUT, "What was chosen for a partition.");
        let otherwise = form.required("otherwise", OTHERWISE, "What was chosen otherwise.");
        let rule =
            form.optional("conflicts", KeywordIndex::of(&CONFLICTS), "How conflicts end.").map(|at| Conflicts::ALL[at]);
        let follow_up =
            form.optional("follow_up", Integer { min: 1, max: 3_u64 }, "Which follow-up's run it is, from 1.");
        let counts = read_metric_bounds(form);
        if counts.is_empty() {
            form.report_missing("a claim needs a count that the run shows, such as `twice = 0`");
        }
        let (say, operation) = (say?, operation?);
        Some(UnresolvedClaim { say, operation, class: Class::new(when_cut?, otherwise?), rule, follow_up, counts })
    },
};

impl UnresolvedClaim {
    /// Looks up the operation and follow-up that `[[answer]]` entry number `at` names, or reports that they don't fit.
    fn resolve(
        self,
        form: &mut Form<'_, '_>,
        at: usize,
        operations: &[OperationV1],
        follow_ups: &[FollowUp],
    ) -> Option<AnswerClaim> {
        let Some(operation) = operations.iter().position(|it| it.id == self.operation) else {
            let message = format!("no operation is called `{}`", self.operation);
            form.problem_of_entry("answer", at, Some("operation"), message);
            return None;
        };
        let follow_up = self.follow_up.map(|number| number as usize - 1);
        if follow_up.is_some_and(|it| follow_ups.get(it).is_none_or(|follow_up| follow_up.operation != operation)) {
            let message = "that follow-up is about another operation".to_owned();
            form.problem_of_entry("answer", at, Some("follow_up"), message);
            return None;
        }
        let rules = operations[operation].rules(self.class);
        let rule = if rules.contains(&self.rule) { self.rule } else { rules.first().copied().flatten() };
        let turn = RunIdV1 { operation, class: self.class, rule, follow_up };
        Some(AnswerClaim { say: self.say, turn, counts: self.counts })
    }
}

/// Reads a complete inline scenario, with its own namespace.
struct InlineScenario;

impl FieldKind for InlineScenario {
    type Value = Option<Scenario>;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<Option<Scenario>> {
        let DeValue::Table(table) = item.get_ref() else {
            reader.expect(item, "expected a table of scenario keys");
            return None;
        };
        Some(scenario(table, item.span(), reader))
    }

    fn describe(&self, guide: &mut SchemaBuilder) -> SchemaType {
        PartialScenario.describe(guide)
    }
}

/// The unparsed `scenario` table of entry number `at` in the array `list`, with its position in the file.
fn raw_scenario_table<'s>(form: &Form<'_, 's>, list: &str, at: usize) -> Option<(DeTable<'s>, std::ops::Range<usize>)> {
    let entry = form.table()?.get(list)?.get_ref().get(at)?.get_ref().get("scenario")?;
    let DeValue::Table(table) = entry.get_ref() else { return None };
    Some((table.clone(), entry.span()))
}

/// Resolves each follow-up's operation, and builds its scenario by overriding that operation's keys.
fn follow_ups(
    form: &mut Form<'_, '_>,
    asked: Vec<Option<UnresolvedFollowUp>>,
    operations: &[OperationV1],
) -> Option<Vec<FollowUp>> {
    let mut all = Vec::new();
    for (at, entry) in asked.into_iter().enumerate() {
        let UnresolvedFollowUp { ask, operation, places, ends } = entry?;
        let Some(index) = operations.iter().position(|it| it.id == operation) else {
            form.problem_of_entry("follow_up", at, Some("operation"), format!("no operation is called `{operation}`"));
            return None;
        };
        let ((own, span), (mut merged, _)) =
            (raw_scenario_table(form, "follow_up", at)?, raw_scenario_table(form, "operation", index)?);
        merged.extend(own);
        let scenario = scenario(&merged, span, form.reader()?)?;
        all.push(FollowUp { ask, operation: index, scenario, places, ends });
    }
    Some(all)
}

/// A follow-up before its operation and scenario are resolved.
struct UnresolvedFollowUp {
    ask: Vec<TextSpan>,
    operation: String,
    /// How many users can get what they ask for, if that differs from the operation's own run.
    places: Option<u64>,
    ends: Vec<EndingV1>,
}

/// A `[[follow_up]]` table: a further question that reruns an operation with a changed scenario.
const FOLLOW_UP: TableDef<UnresolvedFollowUp> = TableDef {
    name: "follow-up",
    heading: "[[follow_up]]",
    doc: "A question that the interviewer asks next.",
    form: |form| {
        let ask = form.required("ask", Paragraph { words: 40 }, "What is asked.");
        let operation = form.required("operation", Text { min: 1, max: 30 }, "The operation whose run it changes.");
        let _ = form.required(
            "scenario",
            PartialScenario,
            "The keys of the operation's scenario that change, each as a whole.",
        );
        let doc = "How many users can have what they ask for, if not as many as in the operation's own run.";
        let places = form.optional("places", Integer { min: 0, max: 100_u64 }, doc);
        let ends = form.required("end", List { of: END, min: 1, max: 12 }, "What the page says: the first that fits.");
        Some(UnresolvedFollowUp { ask: ask?, operation: operation?, places, ends: ends? })
    },
};
