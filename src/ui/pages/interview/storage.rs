//! What is saved in local storage: when each question is due for review, the candidate's progress in it, and their
//! written answer. Nothing leaves the browser.
//!
//! Reviews follow the Leitner system (S. Leitner, 1972): a question moves up one box when it is answered well, and back
//! to the first box otherwise.

use std::collections::BTreeMap;

use netsplit_interview::design::{DesignAttempt, DesignQuestion, Part};
use netsplit_interview::{Attempt, Interview, InterviewPhase};

use crate::ui::kit::storage::{self, StoredText};

/// The local storage key under which the review schedule of all interview questions is saved.
const SCHEDULE_KEY: &str = "interviews";
/// The local storage key, before the question's id, of the user's progress in an interview question.
const ATTEMPT_KEY_PREFIX: &str = "attempt.interview.";
/// The local storage key, before the question's id, of the user's design and answers.
const DESIGN_KEY_PREFIX: &str = "design.interview.";
/// The local storage key, before the question's id, of the user's written answer to an interview question.
const ANSWER_KEY_PREFIX: &str = "words.interview.";
/// The local storage key, before the question's id and the estimate's index, of an estimate as it was last typed.
const ESTIMATE_KEY_PREFIX: &str = "estimate.interview.";

/// Days until a question is due again, by Leitner box.
const REVIEW_INTERVAL_DAYS: [u64; 5] = [1, 2, 4, 8, 16];

const DAY_MS: f64 = 86_400_000.0;

/// Days since the Unix epoch.
fn today() -> u64 {
    (js_sys::Date::now() / DAY_MS) as u64
}

/// The Leitner box and due day of each question. Lines that can't be parsed are ignored.
fn load_schedule() -> BTreeMap<String, (usize, u64)> {
    let parse = |line: &str| {
        let mut parts = line.split('|');
        let (id, place, due) = (parts.next()?, parts.next()?.parse().ok()?, parts.next()?.parse().ok()?);
        Some((id.to_owned(), (place, due)))
    };
    storage::read(SCHEDULE_KEY).unwrap_or_default().lines().filter_map(parse).collect()
}

/// Whether a question is due for review; `None` if it has never been answered.
pub(super) fn is_due(id: &str) -> Option<bool> {
    load_schedule().get(id).map(|(_, due)| *due <= today())
}

/// The days until a question is due for review, if it has been answered and isn't due yet.
pub(super) fn days_until_due(id: &str) -> Option<u64> {
    load_schedule().get(id)?.1.checked_sub(today()).filter(|days| *days > 0)
}

/// Records that an interview question was answered, well (`is_good`) or not. Returns the days until its next review, or
/// `None` if that could not be saved.
pub(super) fn schedule_review(id: &str, is_good: bool) -> Option<u64> {
    let mut all = load_schedule();
    let place = match all.get(id).copied() {
        Some((place, _)) if is_good => (place + 1).min(REVIEW_INTERVAL_DAYS.len() - 1),
        _ => 0,
    };
    all.insert(id.to_owned(), (place, today() + REVIEW_INTERVAL_DAYS[place]));
    let lines: Vec<String> = all.iter().map(|(id, (place, due))| format!("{id}|{place}|{due}")).collect();
    storage::write(SCHEDULE_KEY, &lines.join("\n")).then_some(REVIEW_INTERVAL_DAYS[place])
}

/// The candidate's written answer to the question `id`.
pub(super) fn answer(id: &str) -> StoredText {
    StoredText::new(format!("{ANSWER_KEY_PREFIX}{id}"))
}

/// The candidate's API. No requirement's id begins with an underscore, so this can't be an `explanation`.
pub(super) fn api(id: &str) -> StoredText {
    explanation(id, "_api")
}

pub(super) fn data_model(id: &str) -> StoredText {
    explanation(id, "_data")
}

/// What the candidate wrote in an earlier release's follow-up about a requirement.
pub(super) fn explanation(id: &str, requirement: &str) -> StoredText {
    StoredText::new(format!("{ANSWER_KEY_PREFIX}{id}.{requirement}"))
}

/// What the candidate has typed for estimate number `at`, whether or not they have compared it yet.
pub(super) fn estimate(id: &str, at: usize) -> StoredText {
    StoredText::new(format!("{ESTIMATE_KEY_PREFIX}{id}.{at}"))
}

/// What the candidate has typed into a field of the cost round.
pub(super) fn cost_estimate(id: &str, field: &str) -> StoredText {
    StoredText::new(format!("{ESTIMATE_KEY_PREFIX}{id}.cost.{field}"))
}

/// The name under which the candidate's `Attempt` at a question is kept in local storage.
fn attempt_key(question: &Interview) -> String {
    format!("{ATTEMPT_KEY_PREFIX}{}", question.id)
}

/// The candidate's progress in a question, as it is stored now.
pub(super) fn load_attempt(question: &Interview) -> Attempt {
    Attempt::from_text(question, &storage::read(&attempt_key(question)).unwrap_or_default())
}

/// Saves the candidate's attempt at a question to local storage.
pub(super) fn save_attempt(question: &Interview, attempt: &Attempt) {
    storage::write(&attempt_key(question), &attempt.to_text(question));
}

/// Calls `reload` whenever another tab has changed the progress in a question.
pub(super) fn follow_attempt(question: &Interview, reload: impl Fn() + Clone + 'static) {
    storage::follow(&attempt_key(question), reload);
}

/// The name under which the `DesignAttempt` for the question with this id is kept in local storage.
fn design_key(id: &str) -> String {
    format!("{DESIGN_KEY_PREFIX}{id}")
}

/// The design and answers as they are stored now, or else what follows from an attempt at the question's earlier version.
pub(super) fn load_design(question: &DesignQuestion) -> DesignAttempt {
    let earlier = || storage::read(&format!("{ATTEMPT_KEY_PREFIX}{}", question.id)).unwrap_or_default();
    match storage::read(&design_key(&question.id)) {
        Some(text) => DesignAttempt::from_text(question, &text),
        None => DesignAttempt::from_earlier(question, &earlier()),
    }
}

/// Saves the candidate's design and their progress with it to local storage.
pub(super) fn save_design(question: &DesignQuestion, attempt: &DesignAttempt) {
    storage::write(&design_key(&question.id), &attempt.to_text(question));
}

/// Calls `reload` whenever another tab has changed the design for a question.
pub(super) fn follow_design(id: &str, reload: impl Fn() + Clone + 'static) {
    storage::follow(&design_key(id), reload);
}

/// Starts a completed question afresh if it is due again. Otherwise it saves what was carried over from the question's
/// earlier version, because the next change to the attempt drops the picks that this comes from.
pub(super) fn prepare_design(text: &Interview, question: &DesignQuestion) {
    let attempt = load_design(question);
    if attempt.part == Some(Part::TakeAway) && is_due(&text.id) == Some(true) {
        start_again(text, question);
    } else if attempt != DesignAttempt::new(question) {
        save_design(question, &attempt);
    }
}

/// Replaces the attempt at a question with the next one.
pub(super) fn start_again(text: &Interview, question: &DesignQuestion) {
    let next = load_design(question).again(question);
    clear_attempt(text);
    save_design(question, &next);
}

/// Deletes the progress in a question, but not its written answer.
pub(super) fn clear_attempt(question: &Interview) {
    let (attempt, estimates) = (attempt_key(question), format!("{ESTIMATE_KEY_PREFIX}{}.", question.id));
    storage::delete(|name| name == attempt || name == design_key(&question.id) || name.starts_with(&estimates));
}

/// Starts a completed question afresh if it is due again.
pub(super) fn clear_attempt_if_due(question: &Interview) {
    let attempt = load_attempt(question);
    if attempt.part == InterviewPhase::Keep && attempt.is_good(question).is_some() && is_due(&question.id) == Some(true)
    {
        clear_attempt(question);
    }
}
