//! What is saved in local storage: when each question is due for review, the candidate's progress in it, and their
//! written answer. Nothing leaves the browser.
//!
//! Reviews follow the Leitner system (S. Leitner, 1972): a question moves up one box when it is answered well, and back
//! to the first box otherwise.

use std::collections::BTreeMap;

use netsplit_interview::{Attempt, Interview, InterviewPhase};

use crate::ui::prefs;

/// The local storage key under which the review schedule of all interview questions is saved.
const SCHEDULE_KEY: &str = "interviews";
/// The local storage key, before the question's id, of the user's progress in an interview question.
const ATTEMPT_KEY_PREFIX: &str = "attempt.interview.";
/// The local storage key, before the question's id, of the user's written answer to an interview question.
const ANSWER_KEY_PREFIX: &str = "words.interview.";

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
    prefs::read(SCHEDULE_KEY).unwrap_or_default().lines().filter_map(parse).collect()
}

/// Whether a question is due for review; `None` if it has never been answered.
pub(super) fn is_due(id: &str) -> Option<bool> {
    load_schedule().get(id).map(|(_, due)| *due <= today())
}

/// Records that an interview question was answered, well (`is_good`) or not. Returns the days until its next review, or
/// `None` if that could not be saved.
pub(super) fn schedule_review(id: &str, is_good: bool) -> Option<u64> {
    let mut all = load_schedule();
    let place = match all.get(id).copied() {
        // Reopening the summary before the question is due doesn't count as answering it again.
        Some((_, due)) if due > today() => return Some(due - today()),
        Some((place, _)) if is_good => (place + 1).min(REVIEW_INTERVAL_DAYS.len() - 1),
        _ => 0,
    };
    all.insert(id.to_owned(), (place, today() + REVIEW_INTERVAL_DAYS[place]));
    let lines: Vec<String> = all.iter().map(|(id, (place, due))| format!("{id}|{place}|{due}")).collect();
    prefs::write(SCHEDULE_KEY, &lines.join("\n")).then_some(REVIEW_INTERVAL_DAYS[place])
}

/// The user's saved written answer to the interview question `id`; empty if there is none.
pub(super) fn load_answer(id: &str) -> String {
    prefs::read(&format!("{ANSWER_KEY_PREFIX}{id}")).unwrap_or_default()
}

/// Saves `words`, the user's written answer to the interview question `id`, in local storage.
pub(super) fn save_answer(id: &str, words: &str) {
    prefs::write(&format!("{ANSWER_KEY_PREFIX}{id}"), words);
}

/// The candidate's saved progress. A completed question that is due again starts afresh, but its written answer is
/// kept.
pub(super) fn load_attempt(question: &Interview) -> Attempt {
    let kept =
        Attempt::from_text(question, &prefs::read(&format!("{ATTEMPT_KEY_PREFIX}{}", question.id)).unwrap_or_default());
    let was_done = kept.part == InterviewPhase::Keep && kept.is_good(question).is_some();
    if was_done && is_due(&question.id) == Some(true) { Attempt::default() } else { kept }
}

/// Saves the user's progress in an interview question in local storage.
pub(super) fn save_attempt(question: &Interview, attempt: &Attempt) {
    prefs::write(&format!("{ATTEMPT_KEY_PREFIX}{}", question.id), &attempt.to_text(question));
}
