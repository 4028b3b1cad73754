//! Finds the keys that hold sets in a history whose model has no type for each key, and where `add` would add to a number.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_check::{Datum, EventLine, EventType};

/// Follows the key and the operation of each process, since a completion may omit both.
#[derive(Default)]
struct OpenOperations(BTreeMap<Datum, (Datum, String)>);

impl OpenOperations {
    /// Records the event if it is an invocation, and returns the key and function name of its process's latest
    /// invocation.
    fn follow(&mut self, event: &EventLine) -> &(Datum, String) {
        let open = self.0.entry(event.process.clone()).or_default();
        if event.kind == EventType::Invoke {
            *open = (event.key.clone(), event.f.clone().unwrap_or_default());
        }
        open
    }
}

/// The keys that hold sets.
#[derive(Default)]
pub(super) struct SetKeys {
    pub(super) keys: BTreeSet<Datum>,
    open: OpenOperations,
}

impl SetKeys {
    /// Finds the keys with `include` or `exclude`, and those with `add` whose reads return lists.
    pub(super) fn find(events: impl Iterator<Item = EventLine>) -> Self {
        let (mut open, mut sets) = (OpenOperations::default(), Self::default());
        let (mut added_to, mut listed) = (BTreeSet::new(), BTreeSet::new());
        for event in events {
            let (key, f) = open.follow(&event);
            match (f.as_str(), &event.value) {
                ("include" | "exclude", _) => sets.keys.insert(key.clone()),
                ("add", _) => added_to.insert(key.clone()),
                ("read" | "get", Datum::List(_)) => listed.insert(key.clone()),
                _ => false,
            };
        }
        sets.keys.extend(added_to.intersection(&listed).cloned());
        sets
    }

    /// Renames the operations on a set, and sorts what is read from it, because the order of a set means nothing.
    pub(super) fn translate(&mut self, mut event: EventLine) -> EventLine {
        if self.keys.is_empty() {
            return event;
        }
        let (key, f) = self.open.follow(&event);
        if !self.keys.contains(key) {
            return event;
        }
        match (f.as_str(), &event.value) {
            ("add", _) if event.f.as_ref() == Some(f) => event.f = Some("include".to_owned()),
            ("remove", _) if event.f.as_ref() == Some(f) => event.f = Some("exclude".to_owned()),
            ("read" | "get", Datum::List(members)) => {
                let mut members = members.to_vec();
                members.sort();
                event.value = Datum::list(members);
            }
            ("read" | "get", Datum::Nil) if event.absent => event.value = Datum::list([]),
            _ => {}
        }
        event
    }
}
