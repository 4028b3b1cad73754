//! The key moments of locks: leases that end, and saves of those who no longer hold the lock.

use netsplit_sim::base::{ClientId, NodeId};
use netsplit_sim::protocol::LockAct;
use netsplit_sim::protocol::storage::{Saved, StorageNote};

use super::beats::BeatKind;
use super::book::Book;
use super::spans::Stamp;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LockBeat {
    /// The service has ended a client's lease.
    LeaseEnded { client: ClientId },
    /// One of several independent servers has.
    Forgotten { node: NodeId, client: ClientId },
    /// A client sees on its own clock that its lease is over.
    Noticed { client: ClientId },
    /// The storage has refused a save, since it has seen a higher token.
    Fenced { save: Saved, seen: u64 },
    /// The storage has taken a save in place of one by a later holder.
    Overwritten { save: Saved, lost: Saved },
}

pub(super) fn storage_note(note: StorageNote, when: Stamp, book: &mut Book) {
    let beat = match note {
        StorageNote::Refused { save, seen } => LockBeat::Fenced { save, seen },
        StorageNote::Took { save, over: Some(lost) } if is_earlier(book, save, lost) => {
            LockBeat::Overwritten { save, lost }
        }
        StorageNote::Took { .. } => return,
    };
    book.beat(when, BeatKind::Lock(beat));
}

/// Whether one saver got the lock before another. Random tokens do not say so, but the run does.
fn is_earlier(book: &Book, one: Saved, other: Saved) -> bool {
    let got = |save: Saved| {
        let own = book.operations.iter().rev().filter(|bar| bar.op < save.by.op && bar.client == save.by.client);
        let mut acquisitions = own.filter(|bar| bar.operation.update.lock() == Some(LockAct::Acquire));
        acquisitions.find(|bar| crate::locks::wording::granted(bar, u64::MAX) == Some(save.token)).map(|bar| bar.record)
    };
    one.by.client != other.by.client && got(one) < got(other)
}
