//! Text boxes at replicas: each replica's state of a collaborative text, with the author of each character. If edits
//! only count once a majority has stored them, the box also shows which characters are still pending.

use std::collections::BTreeSet;
use std::sync::Arc;

use netsplit_session::session::AnyWorld;
use netsplit_sim::base::NodeId;
use netsplit_sim::data::{LetterId, Text};
use netsplit_sim::protocol::Key;
use netsplit_sim::sim::NodeStatus;

use super::Splice;
use crate::family::run_view::view_of;
use crate::stage::SeenBy;

/// A collaborative text, and the replicas at which users can type in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SharedText {
    pub key: Key,
    /// Its replicas, sorted by ID.
    pub replicas: Vec<NodeId>,
}

/// A run of adjacent characters typed at the same replica.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AuthoredRun {
    /// The replica at which they were typed.
    pub author: NodeId,
    pub text: String,
    /// Whether the characters have been typed but not yet stored by a majority.
    pub is_pending: bool,
}

/// A collaborative text as one replica's text box shows it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TextBox {
    /// The replica's state of the text. `None` if nothing has been typed yet.
    pub text: Option<Arc<Text>>,
    /// Why typing is disabled, if it is.
    pub disabled_reason: Option<String>,
    /// The committed text, in systems where edits only count once they are committed.
    pub committed: Option<Arc<Text>>,
    /// A notice that says how much text typed here is still uncommitted, and why.
    pub pending_notice: Option<String>,
}

impl TextBox {
    /// The text as a plain string, without deleted characters. Empty if nothing has been typed.
    #[must_use]
    pub fn visible_text(&self) -> String {
        self.text.as_ref().map(|text| text.text()).unwrap_or_default()
    }

    #[must_use]
    pub fn char_count(&self) -> u64 {
        self.text.as_ref().map_or(0, |text| text.letters().len())
    }

    /// Whether the text is too long to show who typed each character.
    #[must_use]
    pub fn is_long(&self) -> bool {
        self.char_count() > MAX_AUTHORED_CHARS
    }

    /// The text grouped by author. `None` if it is too long to render character by character within a frame.
    #[must_use]
    pub fn authored_runs(&self) -> Option<Vec<AuthoredRun>> {
        (!self.is_long()).then(|| {
            self.text.as_deref().map(|text| group_by_author(text, self.committed.as_deref())).unwrap_or_default()
        })
    }
}

/// The most characters for which a text box shows who typed each one. Longer texts are shown without authors.
const MAX_AUTHORED_CHARS: u64 = 3_000;

/// The run's collaborative text, if it has one.
#[must_use]
pub fn shared_text(cluster: &dyn AnyWorld) -> Option<SharedText> {
    view_of(cluster).shared_text()
}

/// The text box at a replica, as `seen_by` sees it. `None` if the replica's state is hidden from it.
#[must_use]
pub fn text_box(cluster: &dyn AnyWorld, key: &Key, node: NodeId, seen_by: SeenBy) -> Option<TextBox> {
    let is_known = match seen_by {
        SeenBy::Observer => true,
        SeenBy::Node(other) => other == node,
        SeenBy::Client(_) => false,
    };
    if !is_known {
        return None;
    }
    view_of(cluster).text_box(key, node, seen_by)
}

/// Why typing is disabled at a node that is down or paused. `None` if the node is running.
pub(crate) fn typing_disabled_reason(node: NodeId, status: NodeStatus) -> Option<String> {
    match status {
        NodeStatus::Up => None,
        NodeStatus::Paused => Some(format!("{node} is frozen, so nothing can be typed")),
        NodeStatus::Down => Some(format!("{node} is down, so nothing can be typed")),
    }
}

/// Splits a text into runs with the same author. Characters missing from `stored`, the committed text, are marked as
/// pending.
fn group_by_author(text: &Text, stored: Option<&Text>) -> Vec<AuthoredRun> {
    let letters = text.text();
    let stored: Option<BTreeSet<LetterId>> = stored.map(|stored| stored.letters().ids().map(|(id, _)| id).collect());
    let is_open = |id: LetterId| stored.as_ref().is_some_and(|stored| !stored.contains(&id));
    let shown = text
        .letters()
        .ids()
        .filter(|(_, is_shown)| *is_shown)
        .map(|(id, _)| (id.actor.split_actor_id().0, is_open(id)));
    let mut all: Vec<AuthoredRun> = Vec::new();
    for ((by, is_open), letter) in shown.zip(letters.chars()) {
        match all.last_mut().filter(|last| (last.author, last.is_pending) == (by, is_open)) {
            Some(last) => last.text.push(letter),
            None => all.push(AuthoredRun { author: by, text: letter.to_string(), is_pending: is_open }),
        }
    }
    all
}

/// Applies a local edit that the replica hasn't received yet to `ink`, a text grouped by author. The inserted text is
/// attributed to `by`, and marked as pending if `is_open`.
#[must_use]
pub fn apply_splice(ink: &[AuthoredRun], splice: &Splice, by: NodeId, is_open: bool) -> Vec<AuthoredRun> {
    let (mut all, mut place) = (Vec::new(), 0);
    let end = splice.at + splice.remove;
    let mut new = Some(AuthoredRun { author: by, text: splice.insert.clone(), is_pending: is_open })
        .filter(|ink| !ink.text.is_empty());
    for piece in ink {
        let part = |keep: &dyn Fn(u64) -> bool| {
            let letters: String =
                piece.text.chars().zip(place..).filter(|(_, at)| keep(*at)).map(|(letter, _)| letter).collect();
            (!letters.is_empty()).then_some(AuthoredRun { text: letters, ..piece.clone() })
        };
        let (before, after) = (part(&|at| at < splice.at), part(&|at| at >= end));
        place += piece.text.chars().count() as u64;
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

    fn ink(pieces: &[(u8, &str)]) -> Vec<AuthoredRun> {
        pieces
            .iter()
            .map(|(by, letters)| AuthoredRun { author: NodeId(*by), text: (*letters).to_owned(), is_pending: false })
            .collect()
    }

    fn typed(pieces: &[(u8, &str)], at: u64, remove: u64, insert: &str) -> Vec<AuthoredRun> {
        apply_splice(&ink(pieces), &Splice { at, remove, insert: insert.to_owned() }, NodeId(3), false)
    }

    #[test]
    fn splice_is_applied_at_its_position() {
        let page = [(1, "the "), (2, "cat")];
        assert_eq!(typed(&page, 0, 0, "x"), ink(&[(3, "x"), (1, "the "), (2, "cat")]));
        assert_eq!(typed(&page, 4, 0, "x"), ink(&[(1, "the "), (3, "x"), (2, "cat")]));
        assert_eq!(typed(&page, 5, 1, "x"), ink(&[(1, "the "), (2, "c"), (3, "x"), (2, "t")]));
        assert_eq!(typed(&page, 7, 0, "x"), ink(&[(1, "the "), (2, "cat"), (3, "x")]));
        assert_eq!(typed(&page, 2, 4, ""), ink(&[(1, "th"), (2, "t")]));
        assert_eq!(typed(&[], 0, 0, "x"), ink(&[(3, "x")]));
    }
}
