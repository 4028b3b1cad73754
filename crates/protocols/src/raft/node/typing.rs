//! Collaborative text, when app features are on. An edit goes through the log like everything else, and counts once it
//! is committed. Until then the node where it was made keeps it on disk and resends it to the current leader. Each edit
//! has a dot, which ensures that it is applied only once. `data::rga` decides where characters are placed.

use std::sync::Arc;

use netsplit_sim::base::{Monotonic, NodeId};
use netsplit_sim::data::{Edit, Text, TextChange};
use netsplit_sim::protocol::{Effects, Key, Typing};
use serde::{Deserialize, Serialize};

use super::Raft;
use super::log::{Command, Index};
use super::message::RaftMessage;
use super::note::RaftNote;

/// An edit of a collaborative text, as a command in the Raft log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TextEditCommand {
    pub key: Key,
    pub change: TextChange,
}

impl TextEditCommand {
    /// How many characters the edit inserts, and how many it deletes.
    #[must_use]
    pub fn counts(&self) -> (u64, u64) {
        self.change.operation.iter().fold((0, 0), |(typed, struck), edit| match edit {
            Edit::Insert { letters, .. } => (typed + letters.chars().count() as u64, struck),
            Edit::Delete(range) => (typed, struck + range.length),
        })
    }
}

/// The text edits made at a node that are not known to be committed. Kept on its disk.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct UncommittedEdits {
    /// In the order in which they were made.
    pub changes: Vec<TextChange>,
    /// How many edits were ever made here, so that no dot is assigned twice.
    pub made: u64,
}

impl UncommittedEdits {
    /// Adds an edit, and drops this node's first `committed` edits, which are known to be committed.
    pub(super) fn push(&mut self, change: TextChange, committed: u64) {
        self.changes.retain(|change| change.dot.count > committed);
        self.made = change.dot.count;
        self.changes.push(change);
    }
}

/// A node's local view of the text: the committed text plus its own uncommitted edits.
#[derive(Clone, Debug, Default)]
pub(super) struct TextDraft {
    uncommitted: UncommittedEdits,
    /// The committed text with these edits; none if there are none.
    text: Option<Arc<Text>>,
    /// The leader that the edits were last sent to, and when.
    last_sent: Option<(NodeId, Monotonic)>,
}

impl Raft {
    /// The key that holds the collaborative text, if the settings enable one.
    fn text_key(&self) -> Option<&Key> {
        self.config.apps.as_ref()?.text.as_ref()
    }

    /// The text as this node shows it: what it knows to be committed, plus the edits made here since.
    #[must_use]
    pub fn local_text(&self) -> Option<Arc<Text>> {
        let key = self.text_key()?;
        Some(self.draft.text.clone().unwrap_or_else(|| self.store.text(key)))
    }

    /// The edits made here that are not known to be committed.
    #[must_use]
    pub fn uncommitted_edits(&self) -> &[TextChange] {
        &self.draft.uncommitted.changes
    }

    /// Whether this node accepts text edits. After a start it does not until it knows the committed text, including its
    /// own earlier edits.
    #[must_use]
    pub fn can_type(&self) -> bool {
        let knows_all = |text: Arc<Text>| text.seen().get(self.id) >= self.draft.uncommitted.made;
        self.commit_index > Index(0) && self.local_text().is_some_and(knows_all)
    }

    /// Handles a user's edit of the collaborative text at this node: shows it locally, persists it, sends it to the
    /// leader.
    pub(super) fn on_typed(&mut self, typing: Typing, out: &mut Effects<Self>) {
        let Typing { key, at, remove, insert } = typing;
        let Some(held) = self.local_text().filter(|_| self.text_key() == Some(&key)) else { return };
        if !self.can_type() {
            return out.note(RaftNote::TypingRefused { key });
        }
        let mut text = Text::clone(&held);
        let Some(change) = text.splice(self.id, at, remove, &insert) else { return };
        let letters = TextEditCommand { key, change };
        let (typed, struck) = letters.counts();
        out.note(RaftNote::Typed { key: letters.key.clone(), typed, struck });
        let committed = self.store.text(&letters.key).seen().get(self.id);
        self.persist_typed(letters.change.clone(), committed, out);
        self.draft.uncommitted.push(letters.change, committed);
        (self.draft.text, self.draft.last_sent) = (Some(Arc::new(text)), None);
        self.submit_edits(out);
    }

    /// Restores this node's uncommitted text edits from disk after a restart.
    pub(super) fn recover_draft(&mut self, uncommitted: UncommittedEdits) {
        self.draft = TextDraft { uncommitted, ..TextDraft::default() };
        self.rebuild_draft();
    }

    /// Reapplies this node's uncommitted edits to the committed text after that was replaced, as by a snapshot.
    pub(super) fn rebuild_draft(&mut self) {
        let Some(key) = self.text_key() else { return };
        let mut text = self.store.text(key);
        let uncommitted = &mut self.draft.uncommitted;
        uncommitted.changes.retain(|change| !text.seen().contains(change.dot));
        self.draft.text = (!uncommitted.changes.is_empty()).then(|| {
            Arc::make_mut(&mut text).receive_all(uncommitted.changes.iter().cloned());
            text
        });
    }

    /// Sends uncommitted edits to the leader, and resends them after a timeout, since messages get lost and leaders
    /// fail.
    pub(super) fn submit_edits(&mut self, out: &mut Effects<Self>) {
        if self.draft.uncommitted.changes.is_empty() {
            return;
        }
        let (Some(leader), Some(key)) = (self.current_leader(), self.text_key().cloned()) else { return };
        let timeout = self.config.election_timeout.min;
        if self.draft.last_sent.is_some_and(|(who, at)| who == leader && self.now.since(at) < timeout) {
            return;
        }
        self.draft.last_sent = Some((leader, self.now));
        let letters = |change: &TextChange| TextEditCommand { key: key.clone(), change: change.clone() };
        let changes = self.draft.uncommitted.changes.iter();
        let commands = changes.map(|change| Command::Letters(Arc::new(letters(change)))).collect();
        if leader == self.id {
            self.on_forward(commands, out);
        } else {
            // Wait until the edit is durable: after a crash its dot could otherwise be assigned to another.
            out.send_after(self.latest_pending_vote(), leader, RaftMessage::Forward { term: self.term, commands });
        }
    }

    /// Whether the log contains this edit already, committed or not.
    pub(super) fn has_text_edit(&self, letters: &TextEditCommand) -> bool {
        let dot = letters.change.dot;
        let is_same = |command: &Command| matches!(command, Command::Letters(other) if other.change.dot == dot);
        let open = self.applied_index.0 + 1..=self.log.last_index().0;
        self.store.text(&letters.key).seen().contains(dot)
            || open.filter_map(|index| self.log.get(Index(index))).any(|entry| is_same(&entry.command))
    }

    /// Applies a committed text edit, which may be this node's own, to the state machine and to the locally shown text.
    pub(super) fn apply_text_edit(&mut self, letters: &TextEditCommand) {
        self.store.apply_text_edit(letters);
        let Some(text) = &mut self.draft.text else { return };
        self.draft.uncommitted.changes.retain(|change| change.dot != letters.change.dot);
        if self.draft.uncommitted.changes.is_empty() {
            self.draft.text = None;
        } else {
            Arc::make_mut(text).receive(letters.change.clone());
        }
    }
}
