//! What the browser keeps: when each question is due again, where the candidate is in it, and what they wrote. Nothing leaves it.
//!
//! A question moves up a box when it is answered well, and begins again otherwise (S. Leitner, 1972).

use std::collections::BTreeMap;

use netsplit_interview::{Attempt, Interview, Part};

use crate::ui::prefs;

const KEY: &str = "interviews";
const ATTEMPT: &str = "attempt.interview.";
const WORDS: &str = "words.interview.";

/// After how many days a question comes back, by box.
const DAYS: [u64; 5] = [1, 2, 4, 8, 16];

const DAY_MS: f64 = 86_400_000.0;

fn today() -> u64 {
    (js_sys::Date::now() / DAY_MS) as u64
}

/// The box of each question, and the day on which it is due. A line that cannot be parsed is ignored.
fn all() -> BTreeMap<String, (usize, u64)> {
    let parse = |line: &str| {
        let mut parts = line.split('|');
        let (id, place, due) = (parts.next()?, parts.next()?.parse().ok()?, parts.next()?.parse().ok()?);
        Some((id.to_owned(), (place, due)))
    };
    prefs::read(KEY).unwrap_or_default().lines().filter_map(parse).collect()
}

/// Whether a question was answered before; and if so, whether it is due again.
pub(super) fn is_due(id: &str) -> Option<bool> {
    all().get(id).map(|(_, due)| *due <= today())
}

/// Notes that a question was answered. Returns after how many days it comes back, if that could be kept.
pub(super) fn graded(id: &str, is_good: bool) -> Option<u64> {
    let mut all = all();
    let place = match all.get(id).copied() {
        // Whoever looks at the sheet again before the question is due has not answered again.
        Some((_, due)) if due > today() => return Some(due - today()),
        Some((place, _)) if is_good => (place + 1).min(DAYS.len() - 1),
        _ => 0,
    };
    all.insert(id.to_owned(), (place, today() + DAYS[place]));
    let lines: Vec<String> = all.iter().map(|(id, (place, due))| format!("{id}|{place}|{due}")).collect();
    prefs::write(KEY, &lines.join("\n")).then_some(DAYS[place])
}

pub(super) fn own_words(id: &str) -> String {
    prefs::read(&format!("{WORDS}{id}")).unwrap_or_default()
}

pub(super) fn keep_own_words(id: &str, words: &str) {
    prefs::write(&format!("{WORDS}{id}"), words);
}

/// Where the candidate was. A question that was done and is due again begins anew; their words stay.
pub(super) fn attempt(question: &Interview) -> Attempt {
    let kept = Attempt::from_text(question, &prefs::read(&format!("{ATTEMPT}{}", question.id)).unwrap_or_default());
    let was_done = kept.part == Part::Keep && kept.is_good(question).is_some();
    if was_done && is_due(&question.id) == Some(true) { Attempt::default() } else { kept }
}

pub(super) fn keep_attempt(question: &Interview, attempt: &Attempt) {
    prefs::write(&format!("{ATTEMPT}{}", question.id), &attempt.to_text(question));
}
