//! The storage server that a lock protects, as shown on the stage and in the inspector.

use netsplit_sim::base::{NodeId, SimTime};
use netsplit_sim::protocol::storage::Saved;

use super::active_key;
use crate::family::run_view::view_of;
use crate::playback::Playback;
use crate::trace::index::{KeyEventKind, LockEvent};

/// The state of the storage server that a lock protects, for display.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StorageFrame {
    pub node: NodeId,
    pub is_down: bool,
    /// The save that the file currently contains.
    pub current_save: Option<Saved>,
    /// The lowest fencing token that it accepts, if it checks tokens and has seen one.
    pub min_token: Option<u64>,
    /// The last save by a client that no longer held the lock, until another save follows.
    pub stale_save: Option<StaleSave>,
    /// When that arrived.
    pub stale_save_at: Option<SimTime>,
}

/// The outcome of a save by a client that no longer held the lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StaleSave {
    /// The storage server rejected this save because of its fencing token.
    Rejected(Saved),
    /// The stale save overwrote this one, which came from a later lock holder.
    Overwrote(Saved),
}

/// How many recent notable events are searched for a save by a client that no longer held the lock.
const EVENTS_SEARCHED: usize = 256;

impl StorageFrame {
    /// The state of the storage server `node` at the playback position.
    pub(super) fn at_cursor(node: NodeId, playback: &Playback) -> Self {
        let storage = view_of(playback.session().cluster()).storage(node);
        let file = active_key(playback, true);
        let of_file = storage.zip(file.as_ref());
        let holds = of_file.and_then(|(storage, file)| storage.files().get(file).copied());
        let events = playback.trace_index().key_events();
        let passed = events[..events.partition_point(|event| event.when.record.0 < playback.records_at_cursor())]
            .iter()
            .rev()
            .take(EVENTS_SEARCHED);
        let mut late = passed.filter_map(|event| match event.kind {
            KeyEventKind::Lock(LockEvent::Fenced { save, .. }) => {
                Some(holds.is_none_or(|it| it.by.op < save.by.op).then_some((StaleSave::Rejected(save), event.when.at)))
            }
            KeyEventKind::Lock(LockEvent::Overwritten { save, lost }) => {
                Some((holds == Some(save)).then_some((StaleSave::Overwrote(lost), event.when.at)))
            }
            _ => None,
        });
        let fence = of_file.and_then(|(storage, file)| storage.fence(file));
        let (stale_save, stale_save_at) = late.next().flatten().unzip();
        Self { node, is_down: storage.is_none(), current_save: holds, min_token: fence, stale_save, stale_save_at }
    }
}
