//! The faults that a history records: those of Jepsen's nemesis, and the partition of a recording.

use netsplit_check::{Datum, EventLine};

use crate::history::{HistoryFile, is_nemesis};
use crate::timeline::{Fault, Moments};

/// Parts of the names of operations that end a fault.
const ENDINGS: [&str; 6] = ["stop", "heal", "resume", "restart", "recover", "reset"];

/// The kinds of fault, each with the words that reveal it.
const KINDS: [(&str, &[&str]); 4] = [
    ("Partition", &["partition", "isolat", "cut", "split"]),
    ("Crash", &["kill", "crash"]),
    ("Pause", &["pause"]),
    ("Clock skew", &["clock", "bump", "strobe"]),
];

/// A fault whose kind is unknown.
const UNNAMED: &str = "Fault";

/// The kind of fault that a text is about.
fn kind(text: &str) -> Option<&'static str> {
    let text = text.to_lowercase();
    KINDS.iter().find(|(_, words)| words.iter().any(|word| text.contains(word))).map(|(name, _)| *name)
}

/// The faults in the order of their starts. One that never ends lasts until the end of the history.
pub(crate) fn find(history: &HistoryFile, moments: &Moments) -> Vec<Fault> {
    let mut faults = Vec::new();
    for source in history.sources {
        let recorded = source.recorded_partition.map(|(start, end)| Fault { name: KINDS[0].0.to_owned(), start, end });
        faults.extend(recorded);
        let (mut open, mut clients_events) = (Vec::<(&str, f64)>::new(), 0);
        for (_, event) in &source.events {
            if !is_nemesis(event) {
                clients_events += 1;
                continue;
            }
            let now = moments.of_nemesis(&event.time, clients_events);
            let ended = follow(&mut open, event, now);
            faults.extend(ended.into_iter().map(|(name, start)| Fault { name: name.to_owned(), start, end: now }));
        }
        faults.extend(open.into_iter().map(|(name, start)| Fault {
            name: name.to_owned(),
            start,
            end: moments.last(),
        }));
    }
    faults.sort_by(|one, other| one.start.total_cmp(&other.start));
    faults
}

/// Updates the faults in progress, each with its start, and returns those that the event ends. The nemesis logs each
/// operation twice, as it begins and as it ends.
fn follow(open: &mut Vec<(&'static str, f64)>, event: &EventLine, now: f64) -> Vec<(&'static str, f64)> {
    let operation = event.f.as_deref().unwrap_or_default();
    let value = if event.value == Datum::Nil { String::new() } else { event.value.to_string() };
    let mut end = |wanted: Option<&str>| open.extract_if(.., |(name, _)| wanted.is_none_or(|it| it == *name)).collect();
    // Where `kill` crashes nodes, `start` starts them again. Elsewhere it starts the test's only kind of fault.
    if operation == "start" {
        let crashes: Vec<_> = end(Some("Crash"));
        if !crashes.is_empty() || value.contains("started") {
            return crashes;
        }
    } else if ENDINGS.iter().any(|word| operation.contains(word)) {
        return end(if operation == "resume" { Some("Pause") } else { kind(operation) });
    }
    let Some(name) = kind(operation).or(operation.starts_with("start").then(|| kind(&value).unwrap_or(UNNAMED))) else {
        return Vec::new();
    };
    match open.iter_mut().find(|(other, _)| [name, UNNAMED].contains(other) || name == UNNAMED) {
        Some((other, _)) if *other == UNNAMED => *other = name,
        Some(_) => {}
        None => open.push((name, now)),
    }
    Vec::new()
}
