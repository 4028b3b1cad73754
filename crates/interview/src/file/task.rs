//! Operations and follow-ups as they are written: their decisions, how they are counted, and what is said of their runs.

use netsplit_format::keys::{Form, Table};
use netsplit_format::kinds::{Flag, Length, List, Text, Whole, Words};
use netsplit_format::known::Known;
use netsplit_format::lesson::text::Line;
use netsplit_format::operation::KEY;
use netsplit_format::system::Pick;
use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_protocols::leaderless::node::settings::CONFLICTS;
use netsplit_session::lesson::System;
use netsplit_session::lesson::text::Span;
use netsplit_sim::protocol::Key;

use super::shared::{COUNTED, NAME, SENTENCE, TableKeys, bounds};
use crate::{Alternative, Count, Counting, Ending, Price, Service};

pub(super) const ID: Text = Text { min: 1, max: 30 };
pub(super) const IDS: List<Text> = List { of: ID, min: 0, max: 12 };

/// What an alternative does to a run, besides the keys of its `scenario`.
#[derive(Clone, Default)]
pub(super) struct Change {
    pub(super) store: Option<System>,
    pub(super) conflicts: Option<Conflicts>,
    pub(super) compare_and_set: Option<bool>,
    pub(super) request_ids: Option<bool>,
    pub(super) cells: Option<u32>,
    pub(super) shows_class: Option<bool>,
    pub(super) note: Option<Vec<Span>>,
}

/// Reads a change, and returns with it the name and the description of its store.
fn change(form: &mut Form<'_, '_>, scenario: &'static str) -> (Change, Option<(String, String)>) {
    let _ = form.optional("scenario", TableKeys, scenario);
    let known = form.optional(
        "store",
        Known,
        "A database that `netsplit systems` names. It takes the place of the scenario's system.",
    );
    let conflicts =
        form.optional("conflicts", Pick::of(&CONFLICTS), "How conflicts end, where the store has no leader.");
    let doc = "With `false`, each `cas` becomes a read, and a write if the value was as expected. Without a leader, it always does.";
    let compare_and_set = form.optional("compare_and_set", Flag, doc);
    let doc =
        "Whether a request has an id, by which the store knows it when it comes again. Only stores on Raft look at it.";
    let request_ids = form.optional("request_ids", Flag, doc);
    let doc = "Crowds are divided among so many clusters. The faults strike the first, which is on the stage; all are run and counted.";
    let cells = form.optional("cells", Whole { min: 1, max: 100 }, doc);
    let doc =
        "With `false`, the page does not name the store's class of PACELC. It never does if all designs have the same.";
    let shows_class = form.optional("shows_class", Flag, doc);
    let note = form.optional(
        "note",
        Line { words: 60 },
        "What is said beside its runs, such as where the model differs from the product.",
    );
    let (store, about) = known.map(|it| (it.system, (it.name, it.setup))).unzip();
    let conflicts = conflicts.map(|at| Conflicts::ALL[at]);
    (Change { store, conflicts, compare_and_set, request_ids, cells, shows_class, note }, about)
}

const MERGED: &str =
    "Keys that are merged into the scenario: tables key by key, clients by name; commands of `at` are added.";

const ALTERNATIVE: Table<(Alternative, Change)> = Table {
    name: "alternative",
    heading: "`alternatives`",
    doc: "One way to decide.",
    form: |form| {
        let id = form.required("id", ID, "Its name within the operation and its follow-ups.");
        let label =
            form.optional("label", NAME, "Its name for people. With `store`, that of the database if it is left out.");
        let means = form.optional(
            "means",
            Line { words: 45 },
            "What its terms mean. With `store`, how that is run if it is left out.",
        );
        let (change, about) = change(form, MERGED);
        let (name, setup) = about.unzip();
        let (label, means) = (label.or(name), means.or(setup.map(|it| vec![Span::Plain(it)])));
        if form.table().is_some_and(|table| {
            !table.contains_key("store") && !["label", "means"].iter().all(|it| table.contains_key(*it))
        }) {
            form.lacks("an alternative needs `label` and `means`, or a `store`");
        }
        Some((Alternative { id: id?, label: label?, means: means? }, change))
    },
};

#[derive(Clone)]
pub(super) struct WrittenDecision {
    pub(super) id: String,
    pub(super) ask: String,
    pub(super) alternatives: Vec<(Alternative, Change)>,
}

const DECISION: Table<WrittenDecision> = Table {
    name: "decision",
    heading: "[[operation.decision]]",
    doc: "Something that a candidate decides.",
    form: |form| {
        let id = form.required("id", ID, "Its name within the operation.");
        let ask = form.required("ask", NAME, "The question above its alternatives.");
        let alternatives =
            form.required("alternatives", List { of: ALTERNATIVE, min: 2, max: 5 }, "What can be chosen.");
        Some(WrittenDecision { id: id?, ask: ask?, alternatives: alternatives? })
    },
};

const WITH: &str = "The designs that it is for: of the alternatives that it names, one in each of their decisions.";

const TOGETHER: Table<(Vec<String>, Change)> = Table {
    name: "combination",
    heading: "[[operation.together]]",
    doc: "A change for designs in which certain alternatives come together. It is made last.",
    form: |form| {
        let with = form.required("with", IDS, WITH);
        let (change, _) = change(form, MERGED);
        Some((with?, change))
    },
};

const END: Table<(Vec<String>, Ending)> = Table {
    name: "end of a run",
    heading: "[[operation.end]]",
    doc: "What the page says of a run with these counts. In its texts, `{twice}`, `{longest}` and the like stand for them.",
    form: |form| {
        let with = form.optional("with", IDS, WITH).unwrap_or_default();
        let counts = bounds(form);
        let headline =
            form.required("headline", NAME, "The one thing that the run says, in the words of the business.");
        let say = form.required("say", Line { words: 70 }, "Why.");
        Some((with, Ending { runs: Vec::new(), counts, headline: headline?, say: say? }))
    },
};

const PRICED: Words<Count> = Words {
    what: "a count",
    words: &[
        ("twice", Count::Twice, "A double sale."),
        ("away", Count::Away, "A no."),
        ("unclear", Count::Unclear, "An error, or no answer."),
        ("slow", Count::Slow, "A wait that was too long."),
        ("stale", Count::Stale, "An old answer."),
        ("lost", Count::Lost, "A lost change."),
        ("stuck", Count::Stuck, "A thing that is stuck."),
    ],
};

const PRICE: Table<Price> = Table {
    name: "price",
    heading: "`prices`",
    doc: "What one of a count costs. A candidate can change it.",
    form: |form| {
        let of = form.required("of", PRICED, "Which count.");
        let cents = form.required("cents", Whole { min: 0, max: 100_000_000_000_u64 }, "How much.");
        let source =
            form.optional("source", SENTENCE, "Where the figure is from. Without, the page calls it an assumption.");
        Some(Price { of: of?, cents: cents?, source })
    },
};

/// An operation or a follow-up whose names are not resolved yet.
#[derive(Clone)]
pub(super) struct WrittenTask {
    pub(super) id: String,
    pub(super) name: String,
    pub(super) about: Vec<Span>,
    pub(super) change: Change,
    pub(super) decisions: Vec<WrittenDecision>,
    pub(super) together: Vec<(Vec<String>, Change)>,
    /// In a follow-up, `None` keeps that of its operation.
    pub(super) counting: Option<Counting>,
    pub(super) words: Vec<(Count, String)>,
    pub(super) prices: Vec<Price>,
    pub(super) ends: Vec<(Vec<String>, Ending)>,
}

const SERVICE: Table<Service> = Table {
    name: "service",
    heading: "`services`",
    doc: "A service that keeps some of the keys. The page draws it as a box, with what they held one after another.",
    form: |form| {
        let name = form.required("name", Text { min: 1, max: 24 }, "Its name for people.");
        let keys = form.required("keys", List { of: KEY, min: 1, max: 3 }, "Its keys.");
        Some(Service { name: name?, keys: keys?.iter().map(|key| Key::from(key.as_str())).collect() })
    },
};

const COUNTING: Table<Counting> = Table {
    name: "counting",
    heading: "`count`",
    doc: "How a run is counted.",
    form: |form| {
        let doc =
            "The clients that are parts of the system. All others that run an errand are people, and are counted.";
        let machines =
            form.optional("machines", List { of: Text { min: 1, max: 32 }, min: 1, max: 32 }, doc).unwrap_or_default();
        let patience =
            form.optional("patience", Length::ANY, "The target: whoever waits longer, in a line too, is `slow`.");
        let doc = "The target for freshness: an answer is `stale` only if it had been replaced for longer.";
        let fresh_within = form.optional("fresh_within", Length::ANY, doc);
        let doc = "How many people can have what they ask for. More than that are `twice`.";
        let places = form.optional("places", Whole { min: 0, max: 10_000_u64 }, doc);
        let doc = "The keys of `data` that begin with this are things that one person can have, by changing them. A further owner is \
                   `twice`. A thing that has changed in the end and has no owner is `stuck`.";
        let things = form.optional("things", KEY, doc);
        let doc = "A number that people add 1 to, or a set that they put something into. What was confirmed and is missing in the \
                   end is `lost`, what a number has too much is `twice`.";
        let sum = form.optional("sum", KEY, doc).map(|key| Key::from(key.as_str()));
        let doc = "The services whose keys are shown, in place of the things.";
        let services = form.optional("services", List { of: SERVICE, min: 1, max: 3 }, doc).unwrap_or_default();
        Some(Counting { machines, patience, fresh_within, places, things, sum, first_format: None, services })
    },
};

fn task(form: &mut Form<'_, '_>, about: (&'static str, &'static str)) -> Option<WrittenTask> {
    let id = form.required("id", ID, "Its name within the file.");
    let name = form.required("name", Text { min: 1, max: 40 }, "Its name for people.");
    let about = form.required(about.0, Line { words: 70 }, about.1);
    let (change, _) =
        change(form, "Keys of its scenario. Each replaces that of the question or of the operation as a whole.");
    let decisions =
        form.optional("decision", List { of: DECISION, min: 1, max: 3 }, "What a candidate decides for it.");
    let together = form.optional("together", List { of: TOGETHER, min: 1, max: 8 }, "Changes for certain designs.");
    let counting = form.optional(
        "count",
        COUNTING,
        "How its runs are counted. A follow-up without it counts as its operation does.",
    );
    let doc = "The business words for its counts. Those of a follow-up are added to those of its operation.";
    let words = form.optional("words", COUNTED, doc).unwrap_or_default();
    let doc = "What its counts cost. A follow-up without them has those of its operation.";
    let prices = form.optional("prices", List { of: PRICE, min: 1, max: 7 }, doc);
    let ends = form.required("end", List { of: END, min: 1, max: 12 }, "What the page says: the first that fits.");
    let (decisions, together) = (decisions.unwrap_or_default(), together.unwrap_or_default());
    Some(WrittenTask {
        id: id?,
        name: name?,
        about: about?,
        change,
        decisions,
        together,
        counting,
        words,
        prices: prices.unwrap_or_default(),
        ends: ends?,
    })
}

pub(super) const OPERATION: Table<WrittenTask> = Table {
    name: "operation of a question",
    heading: "[[operation]]",
    doc: "Something that the system does for people.",
    form: |form| task(form, ("about", "What happens in its run.")),
};

#[derive(Clone)]
pub(super) struct WrittenFollowUp {
    pub(super) task: WrittenTask,
    pub(super) operation: String,
    pub(super) only_if: Vec<String>,
    pub(super) keeps: Option<Vec<String>>,
}

pub(super) const FOLLOW_UP: Table<WrittenFollowUp> = Table {
    name: "follow-up",
    heading: "[[follow_up]]",
    doc: "A question that the interviewer asks next: the design of an operation in another run.",
    form: |form| {
        let operation = form.required("operation", ID, "The operation whose design it goes after.");
        let only_if = form.optional("if", IDS, "The designs that it is asked of, named as in `with`. Without it, all.");
        let keeps = form.optional("keeps", IDS, "The decisions of the operation that matter here. Without it, all.");
        let task = task(form, ("ask", "What is asked."));
        Some(WrittenFollowUp { task: task?, operation: operation?, only_if: only_if.unwrap_or_default(), keeps })
    },
};
