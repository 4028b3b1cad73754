//! Text boxes at servers, where apps run. Typed text goes through the log like everything else, and counts once it is committed.
//! Until then the server keeps it on disk, and resends it to the current leader. Each edit has a dot, by which it is applied only
//! once. Where letters are placed is up to `data::rga`.

use std::sync::Arc;

use netsplit_sim::base::{Monotonic, NodeId};
use netsplit_sim::data::{Edit, Text, TextChange};
use netsplit_sim::protocol::{Effects, Key, Typing};
use serde::{Deserialize, Serialize};

use super::Raft;
use super::log::{Command, Index};
use super::message::RaftMessage;
use super::note::RaftNote;

/// An edit of a text, as it goes through the log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Letters {
    pub key: Key,
    pub change: TextChange,
}

impl Letters {
    /// How many letters are typed, and how many deleted.
    #[must_use]
    pub fn counts(&self) -> (u64, u64) {
        self.change.operation.iter().fold((0, 0), |(typed, struck), edit| match edit {
            Edit::Insert { letters, .. } => (typed + letters.chars().count() as u64, struck),
            Edit::Delete(range) => (typed, struck + range.length),
        })
    }
}

/// The edits made at a server that are not known to be committed. Kept on its disk.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Unstored {
    /// In the order in which they were made.
    pub changes: Vec<TextChange>,
    /// How many edits were ever made here, so that no dot is assigned twice.
    pub made: u64,
}

impl Unstored {
    /// Adds an edit, and removes the first `committed` ones.
    pub(super) fn keep(&mut self, change: TextChange, committed: u64) {
        self.changes.retain(|change| change.dot.count > committed);
        self.made = change.dot.count;
        self.changes.push(change);
    }
}

/// The text box at one server.
#[derive(Clone, Debug, Default)]
pub(super) struct Draft {
    unstored: Unstored,
    /// The committed text with these edits; none if there are none.
    text: Option<Arc<Text>>,
    /// The leader that the edits were last sent to, and when.
    told: Option<(NodeId, Monotonic)>,
}

impl Raft {
    fn text_key(&self) -> Option<&Key> {
        self.config.apps.as_ref()?.text.as_ref()
    }

    /// The contents of this server's text box: the text that it knows to be committed, with the edits made here since.
    #[must_use]
    pub fn written(&self) -> Option<Arc<Text>> {
        let key = self.text_key()?;
        Some(self.draft.text.clone().unwrap_or_else(|| self.store.text(key)))
    }

    /// The edits made here that are not known to be committed.
    #[must_use]
    pub fn unstored(&self) -> &[TextChange] {
        &self.draft.unstored.changes
    }

    /// Whether the text box accepts edits. After a start it does not until the server knows the committed text, its own earlier
    /// edits included.
    #[must_use]
    pub fn can_type(&self) -> bool {
        let knows_all = |text: Arc<Text>| text.seen().get(self.id) >= self.draft.unstored.made;
        self.commit_index > Index(0) && self.written().is_some_and(knows_all)
    }

    pub(super) fn on_typed(&mut self, typing: Typing, out: &mut Effects<Self>) {
        let Typing { key, at, remove, insert } = typing;
        let Some(held) = self.written().filter(|_| self.text_key() == Some(&key)) else { return };
        if !self.can_type() {
            return out.note(RaftNote::TypingRefused { key });
        }
        let mut text = Text::clone(&held);
        let Some(change) = text.splice(self.id, at, remove, &insert) else { return };
        let letters = Letters { key, change };
        let (typed, struck) = letters.counts();
        out.note(RaftNote::Typed { key: letters.key.clone(), typed, struck });
        let committed = self.store.text(&letters.key).seen().get(self.id);
        self.persist_typed(letters.change.clone(), committed, out);
        self.draft.unstored.keep(letters.change, committed);
        (self.draft.text, self.draft.told) = (Some(Arc::new(text)), None);
        self.hand_in(out);
    }

    /// Restores the uncommitted edits from disk after a restart.
    pub(super) fn recover_draft(&mut self, unstored: Unstored) {
        self.draft = Draft { unstored, ..Draft::default() };
        self.redraft();
    }

    /// Rebuilds the text box after the committed text was replaced as a whole.
    pub(super) fn redraft(&mut self) {
        let Some(key) = self.text_key() else { return };
        let mut text = self.store.text(key);
        let unstored = &mut self.draft.unstored;
        unstored.changes.retain(|change| !text.seen().contains(change.dot));
        self.draft.text = (!unstored.changes.is_empty()).then(|| {
            Arc::make_mut(&mut text).receive_all(unstored.changes.iter().cloned());
            text
        });
    }

    /// Sends uncommitted edits to the leader, and again after a while: messages are lost and leaders fail.
    pub(super) fn hand_in(&mut self, out: &mut Effects<Self>) {
        if self.draft.unstored.changes.is_empty() {
            return;
        }
        let (Some(leader), Some(key)) = (self.present_leader(), self.text_key().cloned()) else { return };
        let patience = self.config.election_timeout.min;
        if self.draft.told.is_some_and(|(who, at)| who == leader && self.now.since(at) < patience) {
            return;
        }
        self.draft.told = Some((leader, self.now));
        let letters = |change: &TextChange| Letters { key: key.clone(), change: change.clone() };
        let changes = self.draft.unstored.changes.iter();
        let commands = changes.map(|change| Command::Letters(Arc::new(letters(change)))).collect();
        if leader == self.id {
            self.on_forward(commands, out);
        } else {
            // Wait until the edit is durable: after a crash its dot could otherwise be assigned to another.
            out.send_after(self.latest_pending_vote(), leader, RaftMessage::Forward { term: self.term, commands });
        }
    }

    /// Whether the log contains this edit already, committed or not.
    pub(super) fn has_letters(&self, letters: &Letters) -> bool {
        let dot = letters.change.dot;
        let is_same = |command: &Command| matches!(command, Command::Letters(other) if other.change.dot == dot);
        let open = self.applied_index.0 + 1..=self.log.last_index().0;
        self.store.text(&letters.key).seen().contains(dot)
            || open.filter_map(|index| self.log.get(Index(index))).any(|entry| is_same(&entry.command))
    }

    /// Applies a committed edit, which may be one of this server's own.
    pub(super) fn apply_letters(&mut self, letters: &Letters) {
        self.store.type_in(letters);
        let Some(text) = &mut self.draft.text else { return };
        self.draft.unstored.changes.retain(|change| change.dot != letters.change.dot);
        if self.draft.unstored.changes.is_empty() {
            self.draft.text = None;
        } else {
            Arc::make_mut(text).receive(letters.change.clone());
        }
    }
}
