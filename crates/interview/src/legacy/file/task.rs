//! Parses operations and follow-ups: their decisions, how their runs are counted, and the texts shown for each outcome.

use netsplit_format::keys::{Form, TableDef};
use netsplit_format::kinds::{DurationKind, Flag, Integer, Keywords, List, Text};
use netsplit_format::known::KnownDatabase;
use netsplit_format::lesson::text::Paragraph;
use netsplit_format::operation::KEY;
use netsplit_format::system::KeywordIndex;
use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_protocols::leaderless::node::settings::CONFLICTS;
use netsplit_released::Frozen;
use netsplit_released::lesson::System;
use netsplit_session::lesson::text::TextSpan;
use netsplit_sim::protocol::Key;

use crate::file::shared::{ID, IDS, NAME, SENTENCE};
use crate::legacy::file::shared::{METRIC_LABELS, PartialScenario, read_metric_bounds};
use crate::{Alternative, BusinessMetric, CountingRules, Ending, Price, Service};

/// How a design alternative changes a run, besides the keys of its `scenario`: the database, conflict resolution and so
/// on.
#[derive(Clone, Default)]
pub(super) struct DesignChange {
    /// The database that replaces the scenario's, if any.
    pub(super) store: Option<System>,
    /// How a leaderless store resolves conflicts.
    pub(super) conflicts: Option<Conflicts>,
    /// With `false`, each compare-and-set becomes a read followed by a write.
    pub(super) compare_and_set: Option<bool>,
    /// Whether requests carry an id, so that the store can deduplicate retries.
    pub(super) request_ids: Option<bool>,
    /// The number of independent clusters that the users are divided among.
    pub(super) cells: Option<u32>,
    /// With `false`, the page doesn't name the store's PACELC class.
    pub(super) shows_class: Option<bool>,
    /// A note shown beside the design's runs.
    pub(super) note: Option<Vec<TextSpan>>,
}

/// Reads how a design changes a run, and the name and description of the database that it selects, if any. `scenario`
/// is the documentation for its `scenario` key.
fn read_change(form: &mut Form<'_, '_>, scenario: &'static str) -> (DesignChange, Option<(String, String)>) {
    let _ = form.optional("scenario", PartialScenario, scenario);
    let known = form.optional(
        "store",
        KnownDatabase,
        "A database listed by `netsplit systems`. It replaces the scenario's system.",
    );
    let conflicts =
        form.optional("conflicts", KeywordIndex::of(&CONFLICTS), "How a leaderless store resolves conflicts.");
    let doc = "With `false`, each `cas` becomes a read, and a write if the value was as expected. Without a leader, it always does.";
    let compare_and_set = form.optional("compare_and_set", Flag, doc);
    let doc = "Whether requests carry an id, so that the store can deduplicate retries. Only Raft stores use it.";
    let request_ids = form.optional("request_ids", Flag, doc);
    let doc = "Crowds are divided among this many clusters. Faults hit only the first, which is on the stage; all are run and counted.";
    let cells = form.optional("cells", Integer { min: 1, max: 100 }, doc);
    let doc = "With `false`, the page does not name the store's PACELC class. It never does if all designs have the same class.";
    let shows_class = form.optional("shows_class", Flag, doc);
    let note = form.optional(
        "note",
        Paragraph { words: 60 },
        "A note shown beside its runs, such as where the model differs from the product.",
    );
    let (store, about) = known.map(|it| (System::down(&it.system), (it.name, it.setup))).unzip();
    if store == Some(None) {
        form.problem("store", "this database's protocol isn't available in questions of format 2");
    }
    let store = store.flatten();
    let conflicts = conflicts.map(|at| Conflicts::ALL[at]);
    (DesignChange { store, conflicts, compare_and_set, request_ids, cells, shows_class, note }, about)
}

/// The documentation for the `scenario` key of a design alternative or combination.
const MERGED_KEYS_DOC: &str =
    "Keys that are merged into the scenario: tables key by key, clients by name; commands of `at` are added.";

/// One entry of a decision's `alternatives`: an option that the candidate can pick, and how it changes the run.
const ALTERNATIVE: TableDef<(Alternative, DesignChange)> = TableDef {
    name: "alternative",
    heading: "`alternatives`",
    doc: "One way to decide.",
    form: |form| {
        let id = form.required("id", ID, "Its name within the operation and its follow-ups.");
        let label = form.optional("label", NAME, "Its display name. With `store`, it defaults to the database's name.");
        let means = form.optional(
            "means",
            Paragraph { words: 45 },
            "What its terms mean. With `store`, it defaults to a description of how that database is run.",
        );
        let (change, about) = read_change(form, MERGED_KEYS_DOC);
        let (name, setup) = about.unzip();
        let (label, means) = (label.or(name), means.or(setup.map(|it| vec![TextSpan::Plain(it)])));
        if form.table().is_some_and(|table| {
            !table.contains_key("store") && !["label", "means"].iter().all(|it| table.contains_key(*it))
        }) {
            form.report_missing("an alternative needs `label` and `means`, or a `store`");
        }
        Some((Alternative { id: id?, label: label?, means: means? }, change))
    },
};

/// A design decision as parsed: its id, its question, and its alternatives with their changes to the run.
#[derive(Clone)]
pub(super) struct RawDecision {
    pub(super) id: String,
    pub(super) ask: String,
    pub(super) alternatives: Vec<(Alternative, DesignChange)>,
}

/// An `[[operation.decision]]` table: a design question and the alternatives to choose from.
const DECISION: TableDef<RawDecision> = TableDef {
    name: "decision",
    heading: "[[operation.decision]]",
    doc: "Something that a candidate decides.",
    form: |form| {
        let id = form.required("id", ID, "Its name within the operation.");
        let ask = form.required("ask", NAME, "The question above its alternatives.");
        let alternatives =
            form.required("alternatives", List { of: ALTERNATIVE, min: 2, max: 5 }, "What can be chosen.");
        Some(RawDecision { id: id?, ask: ask?, alternatives: alternatives? })
    },
};

/// The documentation for the `with` key, which selects designs by the ids of their alternatives.
const WITH_KEY_DOC: &str =
    "The designs that it applies to: those that choose one of these alternatives in each decision that they belong to.";

/// An `[[operation.together]]` table: an extra change for the designs that combine certain alternatives.
const COMBINATION: TableDef<(Vec<String>, DesignChange)> = TableDef {
    name: "combination",
    heading: "[[operation.together]]",
    doc: "A change for designs that combine certain alternatives. It is applied last.",
    form: |form| {
        let with = form.required("with", IDS, WITH_KEY_DOC);
        let (change, _) = read_change(form, MERGED_KEYS_DOC);
        Some((with?, change))
    },
};

/// An `[[operation.end]]` table: the headline and explanation for runs with certain designs and outcome counts.
const END: TableDef<(Vec<String>, Ending)> = TableDef {
    name: "end of a run",
    heading: "[[operation.end]]",
    doc: "What the page says of a run with these counts. In its texts, `{twice}`, `{longest}` and the like stand for them.",
    form: |form| {
        let with = form.optional("with", IDS, WITH_KEY_DOC).unwrap_or_default();
        let counts = read_metric_bounds(form);
        let headline = form.required("headline", NAME, "The run's main result, in business terms.");
        let say = form.required("say", Paragraph { words: 70 }, "Why.");
        Some((with, Ending { runs: Vec::new(), counts, headline: headline?, say: say? }))
    },
};

/// The keywords for the bad outcomes that can be given a price, such as `twice` for a double sale.
const PRICED_METRICS: Keywords<BusinessMetric> = Keywords {
    what: "a count",
    words: &[
        ("twice", BusinessMetric::Twice, "A double sale."),
        ("away", BusinessMetric::Away, "A rejection."),
        ("unclear", BusinessMetric::Unclear, "An error or a timeout."),
        ("slow", BusinessMetric::Slow, "A wait that was too long."),
        ("stale", BusinessMetric::Stale, "A stale read."),
        ("lost", BusinessMetric::Lost, "A lost write."),
        ("stuck", BusinessMetric::Stuck, "A stuck item."),
    ],
};

/// One entry of `prices`: what one occurrence of a bad outcome costs, and the source of that figure.
const PRICE: TableDef<Price> = TableDef {
    name: "price",
    heading: "`prices`",
    doc: "The cost of each occurrence of a count. A candidate can change it.",
    form: |form| {
        let of = form.required("of", PRICED_METRICS, "Which count.");
        let cents = form.required("cents", Integer { min: 0, max: 100_000_000_000_u64 }, "How much.");
        let source = form.optional(
            "source",
            SENTENCE,
            "The source of the figure. Without one, the page calls it an assumption.",
        );
        Some(Price { of: of?, cents: cents?, source })
    },
};

/// An operation or a follow-up whose names are not resolved yet.
#[derive(Clone)]
pub(super) struct RawTask {
    pub(super) id: String,
    pub(super) name: String,
    /// What happens in its run; in a follow-up, what the interviewer asks.
    pub(super) about: Vec<TextSpan>,
    /// The change that applies to all its designs, unless an alternative overrides it.
    pub(super) change: DesignChange,
    pub(super) decisions: Vec<RawDecision>,
    /// Extra changes for certain designs, each with the ids of the alternatives that select those designs.
    pub(super) combinations: Vec<(Vec<String>, DesignChange)>,
    /// In a follow-up, `None` inherits the rules of its operation.
    pub(super) counting: Option<CountingRules>,
    pub(super) metric_labels: Vec<(BusinessMetric, String)>,
    pub(super) prices: Vec<Price>,
    /// The outcome texts, each with the ids of the alternatives that select the designs that it applies to.
    pub(super) endings: Vec<(Vec<String>, Ending)>,
}

/// One entry of `services`: a named service and its keys, whose values the page shows over time.
const SERVICE: TableDef<Service> = TableDef {
    name: "service",
    heading: "`services`",
    doc: "A service that keeps some of the keys. The page draws it as a box, with their successive values.",
    form: |form| {
        let name = form.required("name", Text { min: 1, max: 24 }, "Its display name.");
        let keys = form.required("keys", List { of: KEY, min: 1, max: 3 }, "Its keys.");
        Some(Service { name: name?, keys: keys?.iter().map(|key| Key::from(key.as_str())).collect() })
    },
};

/// The `count` table: which clients are users, and what counts as slow, stale, oversold or lost in a run.
const COUNTING: TableDef<CountingRules> = TableDef {
    name: "counting",
    heading: "`count`",
    doc: "How a run is counted.",
    form: |form| {
        let doc = "The clients that are parts of the system. All others that run an errand are users, and are counted.";
        let machines =
            form.optional("machines", List { of: Text { min: 1, max: 32 }, min: 1, max: 32 }, doc).unwrap_or_default();
        let patience = form.optional(
            "patience",
            DurationKind::ANY,
            "The latency target: a user who waits longer, including time in a queue, is `slow`.",
        );
        let doc =
            "The freshness target: a read is `stale` only if its value had been overwritten for longer than this.";
        let fresh_within = form.optional("fresh_within", DurationKind::ANY, doc);
        let doc = "How many users can get what they ask for. Any beyond that are `twice`.";
        let places = form.optional("places", Integer { min: 0, max: 10_000_u64 }, doc);
        let doc = "The keys of `data` that begin with this are items that only one user can own, and a user claims one by changing it. Each extra owner is `twice`. An item that ends up changed but has no owner is `stuck`.";
        let things = form.optional("things", KEY, doc);
        let doc = "A counter that users increment, or a set that they add to. Acknowledged updates that are missing \
            at the end are `lost`, and any excess in a counter is `twice`.";
        let sum = form.optional("sum", KEY, doc).map(|key| Key::from(key.as_str()));
        let doc = "The services whose keys are shown, in place of the items.";
        let services = form.optional("services", List { of: SERVICE, min: 1, max: 3 }, doc).unwrap_or_default();
        Some(CountingRules { machines, patience, fresh_within, places, things, sum, first_format: None, services })
    },
};

/// Reads the keys that operations and follow-ups share. `about` is the name and documentation of the key that describes
/// it.
fn task(form: &mut Form<'_, '_>, about: (&'static str, &'static str)) -> Option<RawTask> {
    let id = form.required("id", ID, "Its name within the file.");
    let name = form.required("name", Text { min: 1, max: 40 }, "Its display name.");
    let about = form.required(about.0, Paragraph { words: 70 }, about.1);
    let (change, _) =
        read_change(form, "Keys of its scenario. Each replaces that of the question or of the operation as a whole.");
    let decisions =
        form.optional("decision", List { of: DECISION, min: 1, max: 3 }, "What a candidate decides for it.");
    let together = form.optional("together", List { of: COMBINATION, min: 1, max: 8 }, "Changes for certain designs.");
    let counting = form.optional(
        "count",
        COUNTING,
        "How its runs are counted. By default, a follow-up is counted like its operation.",
    );
    let doc = "The business words for its counts. Those of a follow-up are added to those of its operation.";
    let words = form.optional("words", METRIC_LABELS, doc).unwrap_or_default();
    let doc = "What its counts cost. By default, a follow-up uses its operation's prices.";
    let prices = form.optional("prices", List { of: PRICE, min: 1, max: 7 }, doc);
    let ends = form.required("end", List { of: END, min: 1, max: 12 }, "What the page says: the first that fits.");
    let (decisions, together) = (decisions.unwrap_or_default(), together.unwrap_or_default());
    Some(RawTask {
        id: id?,
        name: name?,
        about: about?,
        change,
        decisions,
        combinations: together,
        counting,
        metric_labels: words,
        prices: prices.unwrap_or_default(),
        endings: ends?,
    })
}

/// An `[[operation]]` table: something that the system does for users, which the candidate has to design.
pub(super) const OPERATION: TableDef<RawTask> = TableDef {
    name: "operation of a question",
    heading: "[[operation]]",
    doc: "Something that the system does for its users.",
    form: |form| task(form, ("about", "What happens in its run.")),
};

/// A follow-up question as parsed, with the unresolved ids of its operation and of the designs that it is asked of.
#[derive(Clone)]
pub(super) struct RawFollowUp {
    pub(super) task: RawTask,
    /// The id of the operation whose design it challenges.
    pub(super) operation: String,
    /// The ids of the alternatives that select the designs that it is asked of. If empty, it is asked of all.
    pub(super) only_if: Vec<String>,
    /// The ids of the operation's decisions that its runs depend on. `None` keeps them all.
    pub(super) kept_decisions: Option<Vec<String>>,
}

/// A `[[follow_up]]` table: a further question that tests an operation's design in another situation.
pub(super) const FOLLOW_UP: TableDef<RawFollowUp> = TableDef {
    name: "follow-up",
    heading: "[[follow_up]]",
    doc: "A question that the interviewer asks next: the design of an operation in another run.",
    form: |form| {
        let operation = form.required("operation", ID, "The operation whose design it challenges.");
        let only_if = form.optional("if", IDS, "The designs that it is asked of, named as in `with`. Without it, all.");
        let keeps = form.optional("keeps", IDS, "The decisions of the operation that matter here. Without it, all.");
        let task = task(form, ("ask", "What is asked."));
        Some(RawFollowUp {
            task: task?,
            operation: operation?,
            only_if: only_if.unwrap_or_default(),
            kept_decisions: keeps,
        })
    },
};
