//! Question files of formats 3 and 4: the texts of format 2, with choices, trials and requirements instead of operations.

mod choice;
mod cost;
mod flow;
mod setup;
mod trial;

use netsplit_format::document::check_id;
use netsplit_format::help;
use netsplit_format::keys::{Form, TableDef};
use netsplit_format::kinds::{Flag, Integer, Keywords, List, MapOf, Text};
use netsplit_format::lesson::text::Prose;
use netsplit_load::application::Harm;

use super::shared::{CARD, NAME, reject_duplicate_cards};
use super::{POINT, figures};
use crate::design::{
    DESIGN_FORMAT, DesignQuestion, Evidence, FIRST_DESIGN_FORMAT, Group, HarmPrice, Level, Listing, Trial, Whiteboard,
};
use crate::file::shared::{ID, IDS};
use crate::{AnyQuestion, Card, Estimate, Interview, Passage, RubricPoint, Scenarios};

/// The keywords for seniority levels in a question file, such as `senior`.
const LEVEL: Keywords<Level> = Keywords { what: "a level", words: &Level::ALL };
/// The keywords for the kinds of bad outcome in a question file, such as `oversold`.
const HARM: Keywords<Harm> = Keywords { what: "a harm", words: &Harm::ALL };

/// The top-level table of a question file.
pub(super) const QUESTION: TableDef<AnyQuestion> =
    TableDef { name: "question", heading: "the question", doc: "The top level of the file.", form: question };

/// The position of `id` among `ids`. If it is missing, the error says that there is no such `what`, and may suggest
/// another id.
fn index_of<'i>(what: &str, id: &str, ids: impl Iterator<Item = &'i str> + Clone) -> Result<usize, String> {
    ids.clone().position(|other| other == id).ok_or_else(|| {
        let hint = help(id, ids).map_or(String::new(), |hint| format!(": {hint}"));
        format!("there is no {what} `{id}`{hint}")
    })
}

/// Reports each entry of the TOML array `list` whose id repeats an earlier one, or has characters other than lower-case
/// letters, digits and hyphens.
fn check_ids<'i>(form: &mut Form<'_, '_>, list: &str, ids: impl Iterator<Item = &'i str>) {
    let ids: Vec<&str> = ids.collect();
    for (at, id) in ids.iter().enumerate() {
        if !id.bytes().all(|letter| matches!(letter, b'a'..=b'z' | b'0'..=b'9' | b'-')) {
            form.problem_of_entry(
                list,
                at,
                Some("id"),
                "an id has only lower-case letters, digits and hyphens".to_owned(),
            );
        } else if ids[..at].contains(id) {
            form.problem_of_entry(list, at, Some("id"), format!("another {list} already has the id `{id}`"));
        }
    }
}

/// Converts the entries of the TOML array `list` with `each`, which gets an entry's index, the entry, and the results
/// so far. At the first error, it reports the message at the key that the error names, and returns `None`.
fn resolve<A, B>(
    form: &mut Form<'_, '_>,
    list: &str,
    entries: Vec<A>,
    mut each: impl FnMut(usize, A, &[B]) -> Result<B, (&'static str, String)>,
) -> Option<Vec<B>> {
    let mut resolved = Vec::new();
    for (at, entry) in entries.into_iter().enumerate() {
        let it =
            each(at, entry, &resolved).map_err(|(key, problem)| form.problem_of_entry(list, at, Some(key), problem));
        resolved.push(it.ok()?);
    }
    Some(resolved)
}

/// Reads the top-level keys that describe a question in the list of questions, such as `summary` and `level`. `None` if
/// a required one is missing or invalid.
fn listing(form: &mut Form<'_, '_>) -> Option<Listing> {
    let summary = form.required("summary", Text { min: 1, max: 100 }, "The question in a sentence, for its card.");
    let level = form.required("level", LEVEL, "Who is usually asked it.");
    let minutes = form.required("minutes", Integer { min: 1, max: 120 }, "How long it takes.");
    let topics = form.optional("topics", List { of: Text { min: 1, max: 24 }, min: 0, max: 3 }, "What it is about.");
    let group = form.with_default(
        "group",
        Keywords { what: "a group", words: &Group::ALL },
        "Its section of the list.",
        Group::Other,
    );
    let order = form.with_default("order", Integer { min: 0, max: 1_000 }, "Its place in that section.", 100);
    Some(Listing {
        summary: summary?,
        level: level?,
        minutes: minutes?,
        topics: topics.unwrap_or_default(),
        group,
        order,
    })
}

/// Reads the file's format version, and reads and checks the question's `id`.
fn format_and_id(form: &mut Form<'_, '_>) -> (Option<u32>, Option<String>) {
    let versions = Integer { min: FIRST_DESIGN_FORMAT, max: DESIGN_FORMAT };
    let format = form.required("format", versions, "The version of the format.");
    let doc = "Its name in links: lower-case words with hyphens. In `assets/interviews`, this is also the file name.";
    let id = form.required("id", Text { min: 1, max: 60 }, doc);
    if let Some(id) = &id {
        check_id(form, id, "toml");
    }
    (format, id)
}

/// Reports a problem if a question that isn't an exercise lacks its rubric (`[[point]]`) or its `[whiteboard]`.
fn require_review_texts(form: &mut Form<'_, '_>, is_exercise: bool) {
    if !is_exercise
        && form.table().is_some_and(|table| !table.contains_key("point") || !table.contains_key("whiteboard"))
    {
        form.report_missing("a question needs a `[[point]]` and a `[whiteboard]`, or `exercise = true`");
    }
}

/// What follows the last fault: the cost round, the prices, the rubric, the model answer and the flashcards.
struct Ending {
    cost: Option<cost::WrittenCost>,
    prices: Vec<(HarmPrice, Option<String>)>,
    points: Vec<RubricPoint>,
    whiteboard: Option<Whiteboard>,
    answer: Option<Vec<WrittenPassage>>,
    cards: Vec<Card>,
}

fn ending(form: &mut Form<'_, '_>, is_exercise: bool) -> Ending {
    let cost = form.optional("cost", cost::COST, "The cost round, if some design is a real rival to the model.");
    if is_exercise && cost.is_some() {
        form.problem("cost", "an exercise has no cost round");
    }
    let prices = form.optional("price", List { of: PRICE, min: 0, max: 16 }, "What harms cost.").unwrap_or_default();
    let points = form
        .optional("point", List { of: POINT, min: 1, max: 14 }, "What candidates grade themselves on.")
        .unwrap_or_default();
    let whiteboard = form.optional("whiteboard", WHITEBOARD, "The sketch of the model answer.");
    let answer =
        form.required("answer", List { of: PASSAGE, min: 1, max: 20 }, "The model answer, passage by passage.");
    let cards = form.optional("card", List { of: CARD, min: 1, max: 12 }, "Flashcards.").unwrap_or_default();
    reject_duplicate_cards(form, &cards);
    require_review_texts(form, is_exercise);
    Ending { cost, prices, points, whiteboard, answer, cards }
}

fn resolve_estimates(form: &mut Form<'_, '_>, ids: &[String], estimates: &[Estimate]) -> Option<Vec<usize>> {
    let indexes = ids.iter().map(|id| index_of("estimate", id, estimates.iter().map(|it| it.id.as_str())));
    indexes.collect::<Result<_, _>>().map_err(|problem| form.problem("later_estimates", problem)).ok()
}

fn resolve_prices(
    form: &mut Form<'_, '_>,
    prices: Vec<(HarmPrice, Option<String>)>,
    trials: &[Trial],
) -> Option<Vec<HarmPrice>> {
    resolve(form, "price", prices, |_, (price, trial), _| {
        let trial = trial.map(|id| index_of("trial", &id, trials.iter().map(|it| it.id.as_str()))).transpose();
        Ok(HarmPrice { trial: trial.map_err(|problem| ("trial", problem))?, ..price })
    })
}

/// Reads a question file, and resolves the ids by which its parts refer to each other. Problems are reported
/// to `form`, and `None` means that they left nothing to return.
fn question(form: &mut Form<'_, '_>) -> Option<AnyQuestion> {
    let (format, id) = format_and_id(form);
    let title = form.required("title", NAME, "Its display name.");
    let listing = listing(form);
    let is_exercise = form.with_default("exercise", Flag, "Whether it is a warm-up, without a rubric or level.", false);
    let flow = flow::read(form);
    let prompt = form.required("prompt", Prose { words: 120 }, "What the interviewer says.");
    let (clarify, estimates) = figures::requirements(form);
    let later =
        form.optional("later_estimates", IDS, "The estimates that would give the design away. The review asks them.");
    let words =
        form.optional("words", setup::WORDS, "What the page calls users, records and harms.").unwrap_or_default();
    let setup = form.required("setup", setup::SETUP, "What all runs have in common.");
    let choices = form.required("choice", List { of: choice::CHOICE, min: 1, max: 12 }, "What the candidate decides.");
    let doc = "The loads and faults. The first decides the price of a design.";
    let trials = form.required("trial", List { of: trial::TRIAL, min: 1, max: 10 }, doc);
    let doc = "What a design must achieve, in the order in which the interviewer raises it.";
    let requirements = form.required("requirement", List { of: trial::REQUIREMENT, min: 1, max: 12 }, doc);
    let Ending { cost, prices, points, whiteboard, answer, cards } = ending(form, is_exercise);
    let trials = trial::resolve_trials(form, trials?, &words);
    let choices = choice::resolve_choices(form, choices?, &trials)?;
    let requirements = trial::resolve_requirements(form, requirements?, &trials, &choices, is_exercise)?;
    let later_estimates = resolve_estimates(form, &later.unwrap_or_default(), &estimates)?;
    let prices = resolve_prices(form, prices, &trials)?;
    let cost_round = cost.and_then(|it| it.resolve(form, &choices, &trials, &words));
    let (id, listing, setup, evidence) = (id?, listing?, setup?, Vec::new());
    let mut design = DesignQuestion {
        id: id.clone(),
        listing,
        setup,
        choices,
        trials,
        requirements,
        prices,
        whiteboard,
        evidence,
        later_estimates,
        opening: None,
        task: String::new(),
        budget: None,
        is_rated: false,
        is_format_3: format == Some(FIRST_DESIGN_FORMAT),
        mistakes: Vec::new(),
        cost_round,
    };
    flow.apply(form, &mut design, &estimates, is_exercise)?;
    let answer = resolve(form, "answer", answer?, |at, (passage, claim): WrittenPassage, _| {
        design.evidence.extend(claim.map(|claim| evidence_of(&design, at, claim)).transpose()?);
        Ok(passage)
    })?;
    let (decisions, tasks, scenarios) = (Vec::new(), Vec::new(), Scenarios::default());
    let text = Interview {
        id,
        title: title?,
        is_exercise,
        prompt: prompt?,
        clarify,
        estimates,
        decisions,
        tasks,
        points,
        answer,
        cards,
        scenarios,
    };
    Some(AnyQuestion { text, design: Some(design.with_defaults(is_exercise)) })
}

/// What a passage of the model answer claims, as written: a requirement's id, whether it is met, and the ids of each
/// choice and option in which the passage's design differs from the model design.
type Claim = (String, bool, Vec<(String, String)>);
/// A passage of the model answer as parsed, with its claim about a design, if any, still unresolved.
type WrittenPassage = (Passage, Option<Claim>);

/// Resolves the ids in the claim that the model answer's passage with index `passage` makes. For an unknown id, the
/// error has the TOML key and a message.
fn evidence_of(
    question: &DesignQuestion,
    passage: usize,
    (id, is_met, with): Claim,
) -> Result<Evidence, (&'static str, String)> {
    let key = if is_met { "meets" } else { "misses" };
    let requirement =
        index_of("requirement", &id, question.requirements.iter().map(|it| it.id.as_str())).map_err(|it| (key, it))?;
    let mut design = question.model();
    for (choice, option) in with {
        let (choice, options) = choice::find(&question.choices, &choice, &[option]).map_err(|it| ("with", it))?;
        design.0[choice] = options[0];
    }
    Ok(Evidence { passage, design, requirement, is_met })
}

/// An `[[answer]]` table: a passage of the model answer, optionally claiming that a design meets or misses a
/// requirement.
const PASSAGE: TableDef<WrittenPassage> = TableDef {
    name: "passage of the answer",
    heading: "[[answer]]",
    doc: "A part of the model answer, with the run that shows what it claims.",
    form: |form| {
        let heading = form.optional("heading", NAME, "A heading above it.");
        let say = form.required("say", Prose { words: 160 }, "The text of the passage.");
        let meets = form.optional("meets", ID, "A requirement that the design of this passage meets.");
        let misses =
            form.optional("misses", ID, "One that it misses. A passage that calls an option harmful needs this.");
        let options = MapOf { key: "a choice", of: ID, max: 12, key_max: 30 };
        let with = form.optional("with", options, "The options in which that design differs from the model design.");
        if meets.is_some() == misses.is_some() && (meets.is_some() || with.is_some()) {
            form.report_missing("a claim needs either `meets` or `misses`");
        }
        let claim = meets.map(|id| (id, true)).or(misses.map(|id| (id, false)));
        let passage = Passage { heading, say: say?, run: None, counts: Vec::new() };
        Some((passage, claim.map(|(id, is_met)| (id, is_met, with.unwrap_or_default()))))
    },
};

/// A `[[price]]` table: what one occurrence of a bad outcome costs.
const PRICE: TableDef<(HarmPrice, Option<String>)> = TableDef {
    name: "price of a harm",
    heading: "[[price]]",
    doc: "What one case of a harm costs. The review multiplies it by the scale, and the candidate can change it.",
    form: |form| {
        let harm = form.required("harm", HARM, "The harm.");
        let label = form.required("label", NAME, "One case of it, in the question's words.");
        let cents = form.required("cents", Integer { min: 0, max: 1_000_000_000_u64 }, "Its cost.");
        let trial = form.optional("trial", ID, "The only trial that it is for, where it replaces the general price.");
        Some((HarmPrice { harm: harm?, label: label?, cents: cents?, trial: None }, trial))
    },
};

/// One entry of the whiteboard's `paths`: the name of a request path, and the name and note of each box along it.
const PATH: TableDef<(String, Vec<(String, String)>)> = TableDef {
    name: "path on the whiteboard",
    heading: "a path",
    doc: "A row of boxes with arrows between them.",
    form: |form| {
        let name = form.required("name", NAME, "What takes this path.");
        let boxes = form.required("boxes", List { of: NAME, min: 2, max: 5 }, "Each box, as `\"Name: a note\"`.");
        let divide = |text: &String| {
            text.split_once(": ")
                .map_or((text.clone(), String::new()), |(name, note)| (name.to_owned(), note.to_owned()))
        };
        Some((name?, boxes?.iter().map(divide).collect()))
    },
};

/// The `[whiteboard]` table: the model answer's diagram, API and data model.
const WHITEBOARD: TableDef<Whiteboard> = TableDef {
    name: "whiteboard",
    heading: "[whiteboard]",
    doc: "The model design as a candidate would sketch it.",
    form: |form| {
        const LINES: List<Text> = List { of: Text { min: 1, max: 120 }, min: 1, max: 6 };
        let paths = form.required("paths", List { of: PATH, min: 1, max: 4 }, "The diagram.");
        let api = form.required("api", LINES, "The API, a line for each call.");
        let data = form.required("data", LINES, "The data model, a line for each table.");
        Some(Whiteboard { paths: paths?, api: api?, data: data? })
    },
};
