//! Text boxes at replicas: a replica's copy of a collaborative text with the author of each letter. Where letters count only
//! once a majority stores them, also which of them are still pending.

use std::collections::BTreeSet;
use std::sync::Arc;

use netsplit_session::session::Cluster;
use netsplit_session::with_world;
use netsplit_sim::base::NodeId;
use netsplit_sim::data::{LetterId, Text};
use netsplit_sim::protocol::Key;
use netsplit_sim::sim::NodeStatus;

use super::Splice;
use crate::Pictured;
use crate::stage::SeenBy;

/// A collaborative text, and the replicas at which users can type in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Page {
    pub key: Key,
    /// Its replicas, in the order of their names.
    pub replicas: Vec<NodeId>,
}

/// A run of adjacent letters typed at the same replica.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ink {
    /// The replica at which they were typed.
    pub by: NodeId,
    pub letters: String,
    /// Whether they are pending: typed, but not stored by a majority yet.
    pub is_open: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TextBox {
    /// The replica's copy; none if nothing was ever typed.
    pub text: Option<Arc<Text>>,
    /// Why typing is disabled, if it is.
    pub closed: Option<String>,
    /// The committed text, where letters count only once they are committed.
    pub stored: Option<Arc<Text>>,
    /// How much was typed here and is not committed yet, and why.
    pub open: Option<String>,
}

impl TextBox {
    #[must_use]
    pub fn shown(&self) -> String {
        self.text.as_ref().map(|text| text.text()).unwrap_or_default()
    }

    #[must_use]
    pub fn letters(&self) -> u64 {
        self.text.as_ref().map_or(0, |text| text.letters().len())
    }

    /// Whether the text is too long to be shown with authors.
    #[must_use]
    pub fn is_long(&self) -> bool {
        self.letters() > INK_MAX
    }

    /// The letters grouped by author. `None` if the text is too long to be drawn letter by letter within a frame.
    #[must_use]
    pub fn ink(&self) -> Option<Vec<Ink>> {
        (!self.is_long())
            .then(|| self.text.as_deref().map(|text| ink(text, self.stored.as_deref())).unwrap_or_default())
    }
}

/// A text with more letters is shown without authors.
const INK_MAX: u64 = 3_000;

/// The run's collaborative text, if it has one.
#[must_use]
pub fn page(cluster: &Cluster) -> Option<Page> {
    with_world!(cluster, world => Pictured::page(world))
}

/// The text box at a replica, as `seen_by` sees it. `None` if the replica's state is hidden from it.
#[must_use]
pub fn text_box(cluster: &Cluster, key: &Key, node: NodeId, seen_by: SeenBy) -> Option<TextBox> {
    let is_known = match seen_by {
        SeenBy::Observer => true,
        SeenBy::Node(other) => other == node,
        SeenBy::Client(_) => false,
    };
    if !is_known {
        return None;
    }
    with_world!(cluster, world => Pictured::text_box(world, key, node, seen_by))
}

/// Why typing is disabled at a node that is down or frozen; `None` at one that runs.
pub(crate) fn closed(node: NodeId, status: NodeStatus) -> Option<String> {
    match status {
        NodeStatus::Up => None,
        NodeStatus::Paused => Some(format!("{node} is frozen, so nothing can be typed")),
        NodeStatus::Down => Some(format!("{node} is down, so nothing can be typed")),
    }
}

fn ink(text: &Text, stored: Option<&Text>) -> Vec<Ink> {
    let letters = text.text();
    let stored: Option<BTreeSet<LetterId>> = stored.map(|stored| stored.letters().ids().map(|(id, _)| id).collect());
    let is_open = |id: LetterId| stored.as_ref().is_some_and(|stored| !stored.contains(&id));
    let shown = text.letters().ids().filter(|(_, is_shown)| *is_shown).map(|(id, _)| (id.actor.named().0, is_open(id)));
    let mut all: Vec<Ink> = Vec::new();
    for ((by, is_open), letter) in shown.zip(letters.chars()) {
        match all.last_mut().filter(|last| (last.by, last.is_open) == (by, is_open)) {
            Some(last) => last.letters.push(letter),
            None => all.push(Ink { by, letters: letter.to_string(), is_open }),
        }
    }
    all
}

/// The letters with an edit applied that the replica has not received yet.
#[must_use]
pub fn inked(ink: &[Ink], splice: &Splice, by: NodeId, is_open: bool) -> Vec<Ink> {
    let (mut all, mut place) = (Vec::new(), 0);
    let end = splice.at + splice.remove;
    let mut new = Some(Ink { by, letters: splice.insert.clone(), is_open }).filter(|ink| !ink.letters.is_empty());
    for piece in ink {
        let part = |keep: &dyn Fn(u64) -> bool| {
            let letters: String =
                piece.letters.chars().zip(place..).filter(|(_, at)| keep(*at)).map(|(letter, _)| letter).collect();
            (!letters.is_empty()).then_some(Ink { letters, ..piece.clone() })
        };
        let (before, after) = (part(&|at| at < splice.at), part(&|at| at >= end));
        place += piece.letters.chars().count() as u64;
        all.extend(before);
        if place >= splice.at {
            all.extend(new.take());
        }
        all.extend(after);
    }
    all.extend(new);
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ink(pieces: &[(u8, &str)]) -> Vec<Ink> {
        pieces
            .iter()
            .map(|(by, letters)| Ink { by: NodeId(*by), letters: (*letters).to_owned(), is_open: false })
            .collect()
    }

    fn typed(pieces: &[(u8, &str)], at: u64, remove: u64, insert: &str) -> Vec<Ink> {
        inked(&ink(pieces), &Splice { at, remove, insert: insert.to_owned() }, NodeId(3), false)
    }

    #[test]
    fn what_is_typed_stands_where_it_was_typed() {
        let page = [(1, "the "), (2, "cat")];
        assert_eq!(typed(&page, 0, 0, "x"), ink(&[(3, "x"), (1, "the "), (2, "cat")]));
        assert_eq!(typed(&page, 4, 0, "x"), ink(&[(1, "the "), (3, "x"), (2, "cat")]));
        assert_eq!(typed(&page, 5, 1, "x"), ink(&[(1, "the "), (2, "c"), (3, "x"), (2, "t")]));
        assert_eq!(typed(&page, 7, 0, "x"), ink(&[(1, "the "), (2, "cat"), (3, "x")]));
        assert_eq!(typed(&page, 2, 4, ""), ink(&[(1, "th"), (2, "t")]));
        assert_eq!(typed(&[], 0, 0, "x"), ink(&[(3, "x")]));
    }
}
