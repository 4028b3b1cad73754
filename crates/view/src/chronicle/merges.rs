//! Merge decisions as replicas report them, each with how long the message was in flight that led to it, and which
//! operations it undoes.

use netsplit_protocols::leaderless::node::LeaderlessNote;
use netsplit_sim::base::NodeId;

use super::beats::{Beat, BeatKind};
use super::book::Book;
use super::reader::Reader;
use super::replica_beats::ReplicaBeat;
use super::spans::{Merge, Stamp};

impl Reader {
    /// Records a merge. The operations that it undoes are those named by the beats from index `news` on, which
    /// came of the same note.
    pub(super) fn merged(&self, node: NodeId, note: &LeaderlessNote, when: Stamp, news: usize, book: &mut Book) {
        let LeaderlessNote::Merged { key, from, way, notes, .. } = note else { return };
        let undone = |beat: &Beat| match &beat.what {
            BeatKind::Replica(ReplicaBeat::Thrown { op, .. })
            | BeatKind::Replica(ReplicaBeat::PartLost { op })
            | BeatKind::Replica(ReplicaBeat::ElementBack { op, .. })
            | BeatKind::Replica(ReplicaBeat::ValueBack { op: Some(op), .. }) => Some(*op),
            _ => None,
        };
        let undoes = book.beats.get(news..).unwrap_or_default().iter().filter_map(undone).collect();
        let brought = self.handling.crossing.and_then(|at| book.crossings.get(at));
        let flight = brought.map(|crossing| when.at.since(crossing.sent_at)).unwrap_or_default();
        let (key, notes) = (key.clone(), notes.clone().into());
        book.merges.push(Merge { when, node, from: *from, way: *way, key, notes, undoes, flight });
    }
}
