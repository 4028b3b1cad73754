//! The authors' format for questions of format 1: TOML, read as strictly as scenarios.

use netsplit_format::document::check_id;
use netsplit_format::keys::{Form, Item, Kind, Table};
use netsplit_format::kinds::{Each, Flag, Length, List, Text, Whole, Words};
use netsplit_format::lesson::text::{Line, Prose};
use netsplit_format::operation::KEY;
use netsplit_format::reader::Reader;
use netsplit_format::sketch::{Guide, Sketch};
use netsplit_format::system::Pick;
use netsplit_format::{Problems, own_tables, parse_table};
use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_protocols::leaderless::node::settings::CONFLICTS;
use netsplit_session::lesson::text::Span;
use netsplit_session::lesson::{Comparison, Scenario};
use netsplit_sim::protocol::{Class, Key, Otherwise, WhenCut};
use toml::de::{DeTable, DeValue};

use super::{Claimed, Clarify, Count, End, FollowUp, Operation, Question, Turn};
use crate::file::shared::{self, CARD, COUNTED, NAME, TableKeys, bounds, scenario};

/// Parses a question. `file` is its name in messages; `stem`, if it is known, is what its id must be.
///
/// # Errors
/// All problems of the file, sorted by position; a syntax error is reported alone.
pub fn parse(source: &[u8], file: &str, stem: Option<&str>) -> Result<Question, Problems> {
    parse_table(source, file, "question", stem, &QUESTION, |_, _| Vec::new())
}

/// The tables of `docs/interviews-1.md`: what the format has besides the keys of scenarios.
#[must_use]
pub fn tables() -> String {
    let mut guide = Guide::default();
    QUESTION.sketch(&mut guide);
    own_tables(guide, &[("scenario of a question", "scenario")])
}

const QUESTION: Table<Question> =
    Table { name: "question", heading: "the question", doc: "The top level of the file.", form: question };

fn question(form: &mut Form<'_, '_>) -> Option<Question> {
    let doc = "Its name in links: lower-case words with hyphens. In `assets/interviews` the file is called so too.";
    let id = form.required("id", Text { min: 1, max: 60 }, doc);
    if let Some(id) = &id {
        check_id(form, id, "toml");
    }
    let title = form.required("title", NAME, "Its name for people.");
    let prompt = form.required("prompt", Prose { words: 120 }, "What the interviewer says.");
    let list = List { of: CLARIFY, min: 2, max: 6 };
    let clarify = form.required("clarify", list, "What a candidate may ask back.");
    let operations = form.required("operation", Each(List { of: OPERATION, min: 1, max: 3 }), "What the system does.");
    let operations: Option<Vec<Operation>> = operations.and_then(|all| all.into_iter().collect());
    let doc = "What the interviewer asks next: the run of an operation, with one thing changed.";
    let follow_ups = form.required("follow_up", Each(List { of: ASKS, min: 3, max: 3 }), doc);
    let follow_ups = follow_ups.and_then(|all| self::follow_ups(form, all, operations.as_deref().unwrap_or_default()));
    let answer = List { of: CLAIMED, min: 3, max: 8 };
    let answer = form.required("answer", answer, "The model answer, claim by claim.");
    let cards = form.required("card", List { of: CARD, min: 3, max: 12 }, "Cards to learn by heart.");
    shared::refuse_same_cards(form, cards.as_deref().unwrap_or_default());
    let (operations, follow_ups) = (operations?, follow_ups?);
    let answer = answer?.into_iter().enumerate();
    let answer = answer.map(|(at, claimed)| claimed.resolved(form, at, &operations, &follow_ups)).collect();
    let answer: Option<Vec<Claimed>> = answer;
    Some(Question {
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

const CLARIFY: Table<Clarify> = Table {
    name: "clarifying question",
    heading: "[[clarify]]",
    doc: "A question back to the interviewer.",
    form: |form| {
        let ask = form.required("ask", Line { words: 25 }, "What is asked.");
        let answer = form.required("answer", Line { words: 30 }, "What the interviewer says.");
        let is_worth = form.or("worth", Flag, "Whether the answer changes the design.", false);
        Some(Clarify { ask: ask?, answer: answer?, is_worth })
    },
};

const OPERATION: Table<Operation> = Table {
    name: "operation of a question",
    heading: "[[operation]]",
    doc: "Something that the system does for people. A candidate chooses for each.",
    form: |form| {
        let id = form.required("id", Text { min: 1, max: 30 }, "Its name within the file.");
        let name = form.required("name", NAME, "Its name for people.");
        let about = form.required("about", Line { words: 50 }, "What happens in its run.");
        let scenario = form.required("scenario", World, "Its run, with Raft.").flatten();
        let conflicts = List { of: Pick::of(&CONFLICTS), min: 1, max: 3 };
        let doc = "How conflicts may end, if both sides of a cut answer. The candidate chooses one.";
        let conflicts = form.optional("conflicts", conflicts, doc).unwrap_or_default();
        let conflicts = conflicts.into_iter().map(|at| Conflicts::ALL[at]).collect();
        let doc = "The clients who are people and are counted; without it, all that run errands.";
        let names = form.optional("people", List { of: Text { min: 1, max: 32 }, min: 1, max: 32 }, doc);
        let people = people(form, names, scenario.as_ref());
        let doc = "Whoever waits longer for an answer is counted as `slow`.";
        let patience = form.optional("patience", Length::ANY, doc);
        let doc = "How many people can have what they ask for. More than that are counted as `twice`.";
        let places = form.optional("places", Whole { min: 0, max: 100_u64 }, doc);
        let doc = "A number that people add 1 to, or a set that they put something into. What was confirmed and is missing in \
                   the end is counted as `lost`, what a number has too much as `twice`.";
        let sum = form.optional("sum", KEY, doc).map(|key| Key::from(key.as_str()));
        let words = form.required("words", COUNTED, "The business words for the counts that matter here.");
        let ends = form.required("end", List { of: END, min: 1, max: 12 }, "What the page says: the first that fits.");
        let (id, name, about, scenario) = (id?, name?, about?, scenario?);
        Some(Operation {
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

/// The clients with these names. Without names, those that run errands.
fn people(form: &mut Form<'_, '_>, names: Option<Vec<String>>, scenario: Option<&Scenario>) -> Vec<usize> {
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

const END: Table<End> = Table {
    name: "end of a run",
    heading: "[[operation.end]]",
    doc: "What the page says of a run with these counts.",
    form: |form| {
        let when_cut = form.optional("when_cut", WHEN_CUT, "Only if this was chosen for a cut.");
        let otherwise = form.optional("otherwise", OTHERWISE, "Only if this was chosen otherwise.");
        let counts = bounds(form);
        let say = form.required("say", Line { words: 60 }, "What it says.");
        Some(End { when_cut, otherwise, counts, say: say? })
    },
};

const WHEN_CUT: Words<WhenCut> = Words {
    what: "what happens when cut",
    words: &[
        ("refuse", WhenCut::Refuse, "Some people get no answer, so that copies cannot conflict."),
        ("answer", WhenCut::Answer, "Both sides answer."),
    ],
};

const OTHERWISE: Words<Otherwise> = Words {
    what: "what happens otherwise",
    words: &[("wait", Otherwise::Wait, "For the copies."), ("fast", Otherwise::BeFast, "The nearest copy answers.")],
};

/// A claim whose names are not resolved yet.
struct Named {
    say: Vec<Span>,
    operation: String,
    class: Class,
    rule: Option<Conflicts>,
    follow_up: Option<u64>,
    counts: Vec<(Count, Comparison)>,
}

const CLAIMED: Table<Named> = Table {
    name: "claim of an answer",
    heading: "[[answer]]",
    doc: "A claim of the model answer, with the run that shows it.",
    form: |form| {
        let say = form.required("say", Line { words: 60 }, "The claim.");
        let operation = form.required("operation", Text { min: 1, max: 30 }, "The operation whose run shows it.");
        let when_cut = form.required("when_cut", WHEN_CUT, "What was chosen for a cut.");
        let otherwise = form.required("otherwise", OTHERWISE, "What was chosen otherwise.");
        let rule = form.optional("conflicts", Pick::of(&CONFLICTS), "How conflicts end.").map(|at| Conflicts::ALL[at]);
        let follow_up =
            form.optional("follow_up", Whole { min: 1, max: 3_u64 }, "Which follow-up's run it is, from 1.");
        let counts = bounds(form);
        if counts.is_empty() {
            form.lacks("a claim needs a count that the run shows, such as `twice = 0`");
        }
        let (say, operation) = (say?, operation?);
        Some(Named { say, operation, class: Class::new(when_cut?, otherwise?), rule, follow_up, counts })
    },
};

impl Named {
    fn resolved(
        self,
        form: &mut Form<'_, '_>,
        at: usize,
        operations: &[Operation],
        follow_ups: &[FollowUp],
    ) -> Option<Claimed> {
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
        let turn = Turn { operation, class: self.class, rule, follow_up };
        Some(Claimed { say: self.say, turn, counts: self.counts })
    }
}

/// A whole scenario. Its names are its own.
struct World;

impl Kind for World {
    type Value = Option<Scenario>;

    fn read(&self, item: &Item<'_>, reader: &mut Reader) -> Option<Option<Scenario>> {
        let DeValue::Table(table) = item.get_ref() else {
            reader.expect(item, "this is a table with the keys of a scenario");
            return None;
        };
        Some(scenario(table, item.span(), reader))
    }

    fn sketch(&self, guide: &mut Guide) -> Sketch {
        TableKeys.sketch(guide)
    }
}

/// The table `scenario` of an entry as written.
fn raw<'s>(form: &Form<'_, 's>, list: &str, at: usize) -> Option<(DeTable<'s>, std::ops::Range<usize>)> {
    let entry = form.table()?.get(list)?.get_ref().get(at)?.get_ref().get("scenario")?;
    let DeValue::Table(table) = entry.get_ref() else { return None };
    Some((table.clone(), entry.span()))
}

fn follow_ups(form: &mut Form<'_, '_>, asked: Vec<Option<Asks>>, operations: &[Operation]) -> Option<Vec<FollowUp>> {
    let mut all = Vec::new();
    for (at, entry) in asked.into_iter().enumerate() {
        let Asks { ask, operation, places, ends } = entry?;
        let Some(index) = operations.iter().position(|it| it.id == operation) else {
            form.problem_of_entry("follow_up", at, Some("operation"), format!("no operation is called `{operation}`"));
            return None;
        };
        let ((own, span), (mut merged, _)) = (raw(form, "follow_up", at)?, raw(form, "operation", index)?);
        merged.extend(own);
        let scenario = scenario(&merged, span, form.reader()?)?;
        all.push(FollowUp { ask, operation: index, scenario, places, ends });
    }
    Some(all)
}

/// What a follow-up asks, and what is said of its runs.
struct Asks {
    ask: Vec<Span>,
    operation: String,
    places: Option<u64>,
    ends: Vec<End>,
}

const ASKS: Table<Asks> = Table {
    name: "follow-up",
    heading: "[[follow_up]]",
    doc: "A question that the interviewer asks next.",
    form: |form| {
        let ask = form.required("ask", Line { words: 40 }, "What is asked.");
        let operation = form.required("operation", Text { min: 1, max: 30 }, "The operation whose run it changes.");
        let _ =
            form.required("scenario", TableKeys, "The keys of the operation's scenario that change, each as a whole.");
        let doc = "How many people can have what they ask for, if not as many as in the operation's own run.";
        let places = form.optional("places", Whole { min: 0, max: 100_u64 }, doc);
        let ends = form.required("end", List { of: END, min: 1, max: 12 }, "What the page says: the first that fits.");
        Some(Asks { ask: ask?, operation: operation?, places, ends: ends? })
    },
};
