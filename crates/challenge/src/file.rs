//! The authors' format for challenges: the cluster of a scenario file, and a `[challenge]` table.

mod export;

use netsplit_format::document::{check_id, predicate, scenario_body_until};
use netsplit_format::keys::{Form, TableDef};
use netsplit_format::kinds::{Flag, Integer, Keywords, List, Text};
use netsplit_format::lesson::text::Paragraph;
use netsplit_format::{Problems, locate, parse_table};
use netsplit_session::lesson::Scenario;
use netsplit_session::lesson::text::TextSpan;
use netsplit_sim::base::SimTime;

use crate::arena::{CLIENT_NAMES, holds_locks};
use crate::challenge::{Attack, Challenge, TaskKind};
use crate::defence::{Changes, Defence, Offer};
use crate::goal::{Condition, Failure};
use crate::moves::{Move, MoveKind, count_moves};
use crate::search::DEPTH_MAX;

pub use export::scenario_file;

/// Whether a TOML file is meant as a challenge, even if it has mistakes.
#[must_use]
pub fn is_challenge(source: &[u8]) -> bool {
    let opens_table = |line: &str| line.trim_start().trim_start_matches('[').trim_start().starts_with("challenge");
    String::from_utf8_lossy(source).lines().any(|line| line.trim_start().starts_with('[') && opens_table(line))
}

/// Parses a challenge. `file` is its name in messages; `stem`, if it is known, is what its id must be.
///
/// # Errors
/// All problems of the file, sorted by position.
pub fn parse(source: &[u8], file: &str, stem: Option<&str>) -> Result<Challenge, Problems> {
    parse_table(source, file, "challenge", stem, &FILE, |it, document| {
        locate::problems_of(&it.scenario, document, &(0..0))
    })
}

const FILE: TableDef<Challenge> =
    TableDef { name: "challenge file", heading: "the challenge", doc: "The top level of the file.", form: file };

const NAME: Text = Text { min: 1, max: 60 };
const SENTENCE: Text = Text { min: 1, max: 120 };
const PROSE: Paragraph = Paragraph { words: 60 };
const MOVES: List<Text> = List { of: Text { min: 1, max: 60 }, min: 1, max: 40 };

fn file(form: &mut Form<'_, '_>) -> Option<Challenge> {
    let id = form.required("id", NAME, "Its name in links.");
    id.iter().for_each(|id| check_id(form, id, "toml"));
    let title = form.required("title", NAME, "The name of its system.");
    let summary = form.required("summary", SENTENCE, "Its line in the list.");
    let scenario = scenario_body_until(form, Some(SimTime::from_secs(60)));
    for key in ["at", "faults", "claim", "story", "store", "data", "counter"] {
        if form.table().is_some_and(|table| table.contains_key(key)) {
            form.problem(
                key,
                format!("a challenge starts from a healthy cluster with one key, so it can't have `{key}`"),
            );
        }
    }
    if let Some(reader) = form.reader().filter(|_| !scenario.as_ref().is_some_and(holds_locks)) {
        reader.name_clients(&CLIENT_NAMES);
    }
    let written = form.required("challenge", CHALLENGE, "What the player does.")?;
    let (id, title, summary) = (id?, title?, summary?);
    let scenario =
        Scenario { id: format!("challenge-{id}"), title: title.clone(), summary: summary.clone(), ..scenario? };
    let task_kind = written.task_kind(&scenario).map_err(|(key, why)| problem_in(form, key, why)).ok()?;
    let Written { version, group, position, name, task, about, hints, why, lesson, kinds, .. } = written;
    let name = name.unwrap_or_else(|| title.clone());
    Some(Challenge {
        id,
        version,
        group,
        position,
        name,
        summary,
        title,
        task,
        about,
        hints,
        why,
        lesson,
        scenario,
        kinds,
        task_kind,
    })
}

/// Reports a problem at a key of `[challenge]`.
fn problem_in(form: &mut Form<'_, '_>, key: &str, why: String) {
    let table = form.table().and_then(|table| table.get("challenge"));
    let span = table.map(|table| table.get_ref().get(key).unwrap_or(table).span());
    if let Some((reader, span)) = form.reader().zip(span) {
        reader.problem(span, why);
    }
}

/// The `[challenge]` table, before its moves and settings have been checked against the cluster.
struct Written {
    version: u32,
    group: String,
    position: u16,
    name: Option<String>,
    task: String,
    about: Vec<TextSpan>,
    hints: Vec<Vec<TextSpan>>,
    why: Vec<TextSpan>,
    lesson: Option<String>,
    kinds: Vec<MoveKind>,
    solution: Vec<String>,
    is_par_proven: bool,
    goal: Option<Vec<(String, Condition)>>,
    prevent: Option<Vec<Failure>>,
    settings: Vec<String>,
    attacks: Vec<Vec<String>>,
}

const CHALLENGE: TableDef<Written> =
    TableDef { name: "challenge", heading: "[challenge]", doc: "What the player does.", form: written };

fn written(form: &mut Form<'_, '_>) -> Option<Written> {
    let version =
        form.with_default("version", Integer { min: 1, max: 1_000 }, "Raise it when old solutions stop working.", 1);
    let group = form.with_default("group", NAME, "The heading that it is listed under.", "More challenges".to_owned());
    let position = form.with_default("position", Integer { min: 0, max: 10_000 }, "Its place in the list.", 100);
    let name = form.optional("name", NAME, "Its name in the list, if that isn't its title.");
    let task = form.required("task", SENTENCE, "The headline above the stage.");
    let about = form.required("about", PROSE, "How its system works.");
    let hints =
        form.optional("hints", List { of: PROSE, min: 1, max: 3 }, "Hints, each telling more.").unwrap_or_default();
    let why = form.required("why", PROSE, "Why the solution works.");
    let lesson = form.optional("lesson", NAME, "The id of the lesson that explains it.");
    let kinds = form.optional("moves", List { of: KINDS, min: 1, max: 6 }, "The kinds of moves that are allowed.");
    let solution = form.required("solution", MOVES, "The moves or changes of a shortest solution.");
    let is_par_proven =
        !form.with_default("best_known", Flag, "Whether the search for a shorter solution is skipped.", false);
    let goal = form.optional("goal", List { of: GOAL, min: 1, max: 4 }, "What must hold in the end.");
    let prevent =
        form.optional("prevent", List { of: FAILURES, min: 1, max: 2 }, "The failures that a defence must prevent.");
    let settings =
        form.optional("settings", List { of: NAME, min: 1, max: 6 }, "The settings that a defence may change.");
    let attacks =
        form.optional("attacks", List { of: MOVES, min: 1, max: 20 }, "Longer sequences that a defence must survive.");
    Some(Written {
        version,
        group,
        position,
        name,
        task: task?,
        about: about?,
        hints,
        why: why?,
        lesson,
        kinds: kinds.unwrap_or(MoveKind::ALL.to_vec()),
        solution: solution?,
        is_par_proven,
        goal,
        prevent,
        settings: settings.unwrap_or_default(),
        attacks: attacks.unwrap_or_default(),
    })
}

impl Written {
    /// An error has the key that is wrong, and why.
    fn task_kind(&self, scenario: &Scenario) -> Result<TaskKind, (&'static str, String)> {
        let moves = |key: &'static str, texts: &[String]| {
            let parse = |text: &String| Move::parse(text, scenario).map_err(|why| (key, format!("`{text}`: {why}")));
            texts.iter().map(parse).collect::<Result<Vec<Move>, _>>()
        };
        match (&self.goal, &self.prevent) {
            (Some(conditions), None) if self.settings.is_empty() && self.attacks.is_empty() => {
                let solution = moves("solution", &self.solution)?;
                match count_moves(&solution) {
                    0 => Err(("solution", "a solution needs a move besides waiting".to_owned())),
                    count if self.is_par_proven && count >= DEPTH_MAX.into() => {
                        Err(("solution", format!("proving a par of {count} would take hours: set `best_known = true`")))
                    }
                    _ => Ok(TaskKind::Attack(Attack {
                        conditions: conditions.clone(),
                        solution,
                        is_par_proven: self.is_par_proven,
                    })),
                }
            }
            (None, Some(failures)) if !self.settings.is_empty() => {
                if let Some(key) = self.settings.iter().find(|key| Offer::of(key, scenario).is_none()) {
                    return Err((
                        "settings",
                        format!("`{key}` isn't a switch, a choice or a count of nodes in this protocol"),
                    ));
                }
                let attacks = self.attacks.iter().map(|it| moves("attacks", it)).collect::<Result<_, _>>()?;
                let (failures, settings) = (failures.clone(), self.settings.clone());
                let mut defence = Defence { failures, settings, attacks, solution: Changes::default() };
                defence.solution =
                    Changes::parse(&self.solution.join(","), &defence, scenario).map_err(|why| ("solution", why))?;
                let is_empty = defence.solution.0.is_empty();
                if is_empty {
                    Err(("solution", "this changes nothing".to_owned()))
                } else {
                    Ok(TaskKind::Defence(defence))
                }
            }
            _ => Err((
                "prevent",
                "a challenge needs either `[[challenge.goal]]`, or `prevent` with `settings`".to_owned(),
            )),
        }
    }
}

const KINDS: Keywords<MoveKind> = Keywords {
    what: "a kind of move",
    words: &[
        ("partition", MoveKind::Partition, "Partitioning the nodes into two sides, and healing."),
        ("crash", MoveKind::Crash, "Crashing and restarting a node."),
        ("pause", MoveKind::Pause, "Pausing and resuming a node or a lock holder."),
        ("clock", MoveKind::Clock, "Slowing a clock."),
        ("write", MoveKind::Write, "A write by Alice."),
        ("read", MoveKind::Read, "A read by Bob."),
    ],
};

const FAILURES: Keywords<Failure> = Keywords {
    what: "a failure",
    words: &[("lost_write", Failure::LostWrite, "A lost write."), ("stale_read", Failure::StaleRead, "A stale read.")],
};

/// Each keyword stands for a function, because a condition can't be copied.
const EVENTS: Keywords<fn() -> Condition> = Keywords {
    what: "an event",
    words: &[
        ("lost_write", || Condition::Failure(Failure::LostWrite), "An acknowledged write is lost."),
        ("stale_read", || Condition::Failure(Failure::StaleRead), "A read is stale."),
        (
            "timed_out_write_read",
            || Condition::TimedOutWriteRead,
            "Bob reads a write whose outcome Alice doesn't know.",
        ),
        ("non_monotonic_read", || Condition::NonMonotonicRead, "Bob reads an older value than he has read before."),
        ("leader_lacks_commit", || Condition::LeaderLacksCommit, "The newest leader lacks a committed write."),
    ],
};

const GOAL: TableDef<(String, Condition)> = TableDef {
    name: "goal",
    heading: "[[challenge.goal]]",
    doc: "One condition of the goal.",
    form: |form| {
        let words = form.required("say", SENTENCE, "The condition in words.");
        let event = form.optional("happens", EVENTS, "What has happened.");
        let holds = predicate(form, "holds", "A predicate, as in a claim.");
        if holds.iter().flat_map(|it| it.literals()).any(|literal| literal.fact.invariant_id().is_some()) {
            form.problem("holds", "a search doesn't monitor invariants: name what clients see instead");
        }
        match (event, holds) {
            (Some(event), None) => Some((words?, event())),
            (None, Some(predicate)) => Some((words?, Condition::Holds(predicate))),
            _ => {
                let count = form
                    .table()
                    .map_or(1, |it| ["happens", "holds"].iter().filter(|key| it.contains_key(**key)).count());
                if count != 1 {
                    form.report_missing("[[challenge.goal]] needs either `happens` or `holds`");
                }
                None
            }
        }
    },
};
