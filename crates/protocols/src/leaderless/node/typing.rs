//! Text boxes at replicas. Typed text is applied here at once, without coordination, and sent to the key's other replicas: to
//! each all edits that it is not known to have, so that they arrive in causal order. With hinted handoff, a hint for each replica
//! makes sure that it gets them; otherwise anti-entropy finds what was lost. Where letters are placed is up to `data::rga`.

use std::sync::Arc;

use netsplit_sim::base::NodeId;
use netsplit_sim::data::{Text, TextChange, VersionVector};
use netsplit_sim::protocol::{Effects, Key, Typing};

use super::elements::letters_of;
use super::{Conflicts, Leaderless, LeaderlessMessage, LeaderlessNote, Versions, Way};

impl Leaderless {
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
        self.keep(&key, Some(Versions::Text(Arc::new(text))), None, out);
        let others: Vec<NodeId> = self.home(&key).iter().copied().filter(|home| *home != self.id).collect();
        for home in others {
            self.keep_hint(home, &key, !self.is_alive(home), out);
            self.send_letters(home, &key, out);
        }
    }

    /// The text under a key, empty at first; none if this node holds no text there.
    fn text_of(&self, key: &Key) -> Option<Arc<Text>> {
        let is_here = self.config.conflicts_of(key) == Conflicts::Text && self.is_home(key);
        if is_here { self.copy_of(key).text().cloned() } else { None }
    }

    /// Sends another replica the edits that it is not known to have, once they are durable here.
    pub(super) fn send_letters(&self, home: NodeId, key: &Key, out: &mut Effects<Self>) {
        let Some(Versions::Text(text)) = self.store.get(key) else { return };
        let nothing = VersionVector::new();
        let seen = self.heard.get(&(home, key.clone())).unwrap_or(&nothing);
        let changes: Vec<TextChange> = text.since(seen).cloned().collect();
        out.send_after(self.must_be_named(key), home, LeaderlessMessage::Letters { key: key.clone(), changes });
    }

    pub(super) fn on_letters(&mut self, from: NodeId, key: Key, changes: Vec<TextChange>, out: &mut Effects<Self>) {
        let Some(held) = self.text_of(&key) else { return };
        let mut text = Text::clone(&held);
        let notes = text.receive_all(changes).notes;
        let (has_changed, seen) = (text.seen() != held.seen(), text.seen().clone());
        let after = Versions::Text(Arc::new(text));
        self.account(&key, (from, Way::Typing), (letters_of(notes), &after), out);
        if has_changed {
            self.keep(&key, Some(after), None, out);
        }
        out.send_after(self.must_be_durable(), from, LeaderlessMessage::LettersAck { key, seen });
    }

    /// Handles an acknowledgement of edits. Ends the hint once the other replica has all of them.
    pub(super) fn on_letters_ack(&mut self, from: NodeId, key: Key, seen: &VersionVector, out: &mut Effects<Self>) {
        let known = self.heard.entry((from, key.clone())).or_default();
        known.join(seen);
        let is_all = matches!(self.store.get(&key), Some(Versions::Text(text)) if known.includes(text.seen()));
        if is_all {
            self.deliver_hint(from, &key, out);
        }
    }
}
