//! Collaborative text. An edit is applied locally at once, without coordination, and sent to the key's other replicas.
//! Each gets all the edits it is not known to have, so that they arrive in causal order. With hinted handoff, a hint
//! for each replica ensures delivery; otherwise anti-entropy finds what was lost. `data::rga` decides where characters
//! are placed.

use std::sync::Arc;

use netsplit_sim::base::NodeId;
use netsplit_sim::data::{Text, TextChange, VersionVector};
use netsplit_sim::protocol::{Effects, Key, Typing};

use super::elements::text_to_content_notes;
use super::{ArrivalPath, Conflicts, Leaderless, LeaderlessMessage, LeaderlessNote, Versions};

impl Leaderless {
    /// Applies a user's edit to this replica of a collaborative text, and sends it to the other replicas.
    pub(super) fn on_typed(&mut self, typing: Typing, out: &mut Effects<Self>) {
        let Typing { key, at, remove, insert } = typing;
        let Some(held) = self.text_of(&key) else { return out.note(LeaderlessNote::NoText { key }) };
        if !self.can_change(&key) {
            return out.note(LeaderlessNote::NotYet { key });
        }
        let mut text = Text::clone(&held);
        let (before, typed) = (text.letters().len(), insert.chars().count() as u64);
        if text.splice(self.actor(), at, remove, &insert).is_none() {
            return;
        }
        let struck = before + typed - text.letters().len();
        out.note(LeaderlessNote::Typed { key: key.clone(), typed, struck });
        self.store_versions(&key, Some(Versions::Text(Arc::new(text))), None, out);
        let others: Vec<NodeId> =
            self.preference_list(&key).iter().copied().filter(|replica| *replica != self.id).collect();
        for replica in others {
            self.store_hint(replica, &key, !self.is_alive(replica), out);
            self.send_text_edits(replica, &key, out);
        }
    }

    /// The text under a key, empty at first; none if this node holds no text there.
    fn text_of(&self, key: &Key) -> Option<Arc<Text>> {
        let is_here = self.config.conflicts_of(key) == Conflicts::Text && self.is_replica_of(key);
        if is_here { self.versions_or_empty(key).text().cloned() } else { None }
    }

    /// Sends another replica the edits that it is not known to have, once they are durable here.
    pub(super) fn send_text_edits(&self, replica: NodeId, key: &Key, out: &mut Effects<Self>) {
        let Some(Versions::Text(text)) = self.store.get(key) else { return };
        let nothing = VersionVector::new();
        let seen = self.acked_edits.get(&(replica, key.clone())).unwrap_or(&nothing);
        let changes: Vec<TextChange> = text.since(seen).cloned().collect();
        out.send_after(
            self.replication_barrier(key),
            replica,
            LeaderlessMessage::Letters { key: key.clone(), changes },
        );
    }

    /// Applies another replica's edits to a collaborative text, and acknowledges them once they are durable.
    pub(super) fn on_text_edits(&mut self, from: NodeId, key: Key, changes: Vec<TextChange>, out: &mut Effects<Self>) {
        let Some(held) = self.text_of(&key) else { return };
        let mut text = Text::clone(&held);
        let notes = text.receive_all(changes).notes;
        let (has_changed, seen) = (text.seen() != held.seen(), text.seen().clone());
        let after = Versions::Text(Arc::new(text));
        self.note_merge(&key, (from, ArrivalPath::Typing), (text_to_content_notes(notes), &after), out);
        if has_changed {
            self.store_versions(&key, Some(after), None, out);
        }
        out.send_after(self.reply_barrier(), from, LeaderlessMessage::LettersAck { key, seen });
    }

    /// Handles an acknowledgement of edits. Ends the hint once the other replica has all of them.
    pub(super) fn on_text_edits_ack(&mut self, from: NodeId, key: Key, seen: &VersionVector, out: &mut Effects<Self>) {
        let known = self.acked_edits.entry((from, key.clone())).or_default();
        known.join(seen);
        let is_all = matches!(self.store.get(&key), Some(Versions::Text(text)) if known.includes(text.seen()));
        if is_all {
            self.mark_hint_delivered(from, &key, out);
        }
    }
}
