//! Merge results at leaderless replicas: which write lost, whether its client had been told ok, and which
//! removed values are back.

use std::collections::BTreeSet;

use netsplit_protocols::leaderless::node::{Break, Conflicts, Content, Way};
use netsplit_sim::base::{NodeId, OpId, Wall};
use netsplit_sim::data::{self, MergeNote, Stamped};
use netsplit_sim::protocol::{Element, Key, Update};
use netsplit_sim::sim::Outcome;

use super::super::book::Book;
use super::super::promised::{adds, came_after, confirmed_at, is_addition, is_confirmed, knew, last_deletion, lists};
use super::super::replica_beats::ReplicaBeat;
use super::super::spans::OperationBar;
use super::{Place, Replicas, Write, beat};

/// How many overwritten versions are followed back at most. Where a clock stands still, two writes have one stamp, and each
/// seems to be written over the other.
const CHAIN: usize = 10_000;

impl Replicas {
    pub(super) fn merged(
        &mut self,
        place: Place,
        key: &Key,
        (notes, held): (&[MergeNote<Content>], u8),
        book: &mut Book,
    ) {
        for note in notes {
            match note {
                MergeNote::Newer { kept, dropped, has_come } => {
                    self.newer(place, key, (kept, dropped), *has_come, book);
                }
                MergeNote::Took { value } => self.took(place, key, value, book),
                MergeNote::KeptBoth { ours, theirs } => {
                    let met: Vec<Content> = ours.iter().chain(theirs).cloned().collect();
                    self.siblings(place, key, met, held, book);
                }
                MergeNote::Added { .. }
                | MergeNote::Removed { .. }
                | MergeNote::AddWins { .. }
                | MergeNote::SameStamp { .. }
                | MergeNote::StaysRemoved { .. }
                | MergeNote::Typed { .. }
                | MergeNote::Struck { .. } => self.met(place, key, note, book),
                // Whether the replaced version had been seen is read from version vectors, which may be wrong where a
                // rule is switched off.
                MergeNote::Replaced { .. } | MergeNote::Outdated { .. } => {}
                // The stage shows what came in.
                MergeNote::Increments { .. } | MergeNote::Decrements { .. } | MergeNote::Learnt { .. } => {}
            }
        }
        self.purged.remove(&(place.node, key.clone()));
    }

    /// Reports a merge decision, except for elements that a plain write adds or removes.
    fn met(&self, place: Place, key: &Key, note: &MergeNote<Content>, book: &mut Book) {
        let is_plain = matches!(note, MergeNote::Added { .. } | MergeNote::Removed { .. });
        if !(is_plain && place.way == Way::Write) {
            let (node, key, note) = (place.node, key.clone(), note.clone());
            beat(book, place.when, ReplicaBeat::Met { node, key, note });
        }
    }

    fn newer(
        &mut self,
        place: Place,
        key: &Key,
        (kept, dropped): (&Stamped<Content>, &Stamped<Content>),
        has_come: bool,
        book: &mut Book,
    ) {
        let Place { node, from, way, when } = place;
        // With these rules broken, the note names the version that should have stayed, not the one that did.
        if self.breaks(Break::LastArrivalWins) || self.breaks(Break::RepairOverwrites) {
            return;
        }
        let (loser, winner) =
            (self.stamped.get(&(key.clone(), dropped.stamp)), self.stamped.get(&(key.clone(), kept.stamp)));
        let Some(loser) = loser.filter(|loser| !self.is_told(loser.op)) else {
            return self.got(place, key, &kept.value, has_come, book);
        };
        let op = loser.op;
        // Later, a coordinator may meet its own older write again, when it gives up on others and keeps a hint for them.
        let is_new = self.taken.get(&op).is_some_and(|(_, since)| since.at == when.at);
        let is_at_once = way == Way::Write && from == node && !has_come && is_new;
        // Who adds to a number replaces only what its coordinator held, whatever the client knew.
        let is_meant = winner.is_none_or(|winner| {
            // A coordinator without a copy cannot have seen the loser. It counts as seen if the write began after the
            // loser was confirmed.
            let is_blind = !winner.has_copy && came_after(book, winner.op, op);
            !is_addition(book, winner.op) && (is_blind || knew(book, winner.op, op, &dropped.value))
        });
        if !is_at_once && (is_meant || self.kept(key, winner).any(|kept| kept == op)) {
            return self.got(place, key, &kept.value, has_come, book);
        }
        let parts = self.parts_lost(key, loser, winner, book);
        let is_told_ok = is_confirmed(book, op);
        if is_told_ok {
            self.gone.insert(op, ());
        } else {
            self.in_vain.insert(op, kept.value.clone());
        }
        let (dropped, kept, key) = (dropped.value.clone(), kept.value.clone(), key.clone());
        beat(
            book,
            when,
            ReplicaBeat::Thrown { node, key, op, dropped, kept: kept.clone(), is_at_once, is_confirmed: is_told_ok },
        );
        for op in parts {
            if is_confirmed(book, op) {
                self.gone.insert(op, ());
                beat(book, when, ReplicaBeat::PartLost { op });
            } else {
                self.in_vain.insert(op, kept.clone());
            }
        }
    }

    /// The earlier writes that were part of a discarded sum and are not kept, latest first.
    fn parts_lost(&self, key: &Key, sum: &Write, winner: Option<&Write>, book: &Book) -> Vec<OpId> {
        let kept: BTreeSet<OpId> = self.kept(key, winner).collect();
        let parts = self.under(key, Some(sum)).zip(self.under(key, Some(sum)).skip(1));
        let parts = parts.take_while(|(sum, part)| is_addition(book, sum.op) && !kept.contains(&part.op));
        parts.map(|(_, part)| part.op).filter(|op| !self.is_told(*op)).collect()
    }

    /// Whether a write was already reported as lost, or will be once its client is told ok.
    fn is_told(&self, op: OpId) -> bool {
        self.gone.contains_key(&op) || self.in_vain.contains_key(&op)
    }

    /// The writes under the version that won here, and under the latest one anywhere, which replaces the winner in the end.
    pub(super) fn kept<'a>(&'a self, key: &Key, winner: Option<&'a Write>) -> impl Iterator<Item = OpId> + use<'a> {
        let end = data::Stamp { wall: Wall(i64::MAX), writer: NodeId(u8::MAX) };
        let latest = self.stamped.floor(&(key.clone(), end)).filter(|((other, _), _)| other == key);
        self.under(key, winner).chain(self.under(key, latest.map(|(_, write)| write))).map(|write| write.op)
    }

    /// A version, and those that it was written over, latest first.
    fn under<'a>(&'a self, key: &Key, version: Option<&'a Write>) -> impl Iterator<Item = &'a Write> + use<'a> {
        let key = key.clone();
        std::iter::successors(version, move |write| self.stamped.get(&(key.clone(), write.over?))).take(CHAIN)
    }

    /// Reports that a replica received what it lacked, unless it came with a plain write.
    fn got(&self, place: Place, key: &Key, content: &Content, has_come: bool, book: &mut Book) {
        let Place { node, from, way, when } = place;
        if has_come && way != Way::Write {
            let (key, content) = (key.clone(), content.clone());
            beat(book, when, ReplicaBeat::Got { node, from, key, way, content });
        }
    }

    fn took(&mut self, place: Place, key: &Key, content: &Content, book: &mut Book) {
        let Place { node, from, when, .. } = place;
        let is_back = self.purged.contains_key(&(node, key.clone())) && *content != Content::Deleted;
        match last_deletion(book, key).filter(|_| is_back) {
            Some((op, is_confirmed)) => {
                let (key, content) = (key.clone(), content.clone());
                let op = is_confirmed.then_some(op);
                beat(book, when, ReplicaBeat::ValueBack { node, from, key, content, op });
            }
            None => self.got(place, key, content, true, book),
        }
    }

    fn siblings(&mut self, place: Place, key: &Key, mut met: Vec<Content>, held: u8, book: &mut Book) {
        let Place { node, when, .. } = place;
        netsplit_sim::base::sort(&mut met);
        let are_confirmed = met.iter().all(|content| self.is_promised(book, key, content));
        let is_first = self.met.insert((key.clone(), met.clone()), ()).is_none();
        let is_union = self.config.as_ref().is_some_and(|config| config.conflicts_of(key) == Conflicts::Union);
        let back = if is_union { self.elements_back(book, key, &met) } else { Vec::new() };
        let key = key.clone();
        beat(book, when, ReplicaBeat::Siblings { node, key: key.clone(), held, met, are_confirmed, is_first });
        for (op, element) in back {
            self.gone.insert(op, ());
            beat(book, when, ReplicaBeat::ElementBack { node, key: key.clone(), op, element });
        }
    }

    /// Whether the clients of all writes of this content were told ok.
    fn is_promised(&self, book: &Book, key: &Key, content: &Content) -> bool {
        let writers = self.writers.get(&(key.clone(), content.clone()));
        writers.is_some_and(|writers| writers.iter().all(|op| is_confirmed(book, *op)))
    }

    /// Elements in these lists whose removal was confirmed and that nobody has added since.
    fn elements_back(&self, book: &Book, key: &Key, met: &[Content]) -> Vec<(OpId, Element)> {
        let held = |element: &Element| met.iter().any(|content| lists(content, element));
        let of_key = || book.operations.iter().filter(|bar| bar.operation.key == *key);
        let mut back = Vec::new();
        for bar in of_key() {
            let Update::Exclude(element) = &bar.operation.update else { continue };
            let is_settled = |addition: &&OperationBar| {
                addition
                    .ended
                    .as_ref()
                    .is_some_and(|(stamp, outcome)| *outcome != Outcome::Unknown && stamp.record < bar.record)
            };
            let is_news = confirmed_at(bar).is_some() && !self.gone.contains_key(&bar.op) && held(element);
            if is_news && of_key().filter(|other| adds(&other.operation.update, element)).all(|it| is_settled(&it)) {
                back.push((bar.op, element.clone()));
            }
        }
        back
    }
}
