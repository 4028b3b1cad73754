//! The storage beside a lock service, as the stage and the inspector show it.

use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::storage::{Saved, Storage, StorageNote};
use netsplit_sim::sim::World;

use super::named;
use crate::Pictured;
use crate::chronicle::{BeatKind, LockBeat};
use crate::describe::{Describe, Names};
use crate::inspector::{Group, Sheet};
use crate::playback::Playback;
use crate::stage::nodes::blank;
use crate::stage::{Look, NodeFrame};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StorageFrame {
    pub node: NodeId,
    pub is_down: bool,
    /// The save that the file holds.
    pub holds: Option<Saved>,
    /// The lowest token that it takes, if it checks and has seen one.
    pub fence: Option<u64>,
    pub last: Option<LastSave>,
}

/// The last save by somebody who no longer held the lock, until the next save.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LastSave {
    Refused(Saved),
    /// It has replaced this one, of a later holder.
    Overwrote(Saved),
}

/// How many of the latest beats are searched for it.
const BEATS: usize = 256;

impl StorageFrame {
    pub(super) fn of<P: Pictured>(world: &World<P>, node: NodeId, playback: &Playback) -> Self {
        let storage = world.node(node).and_then(|slot| slot.process()).and_then(Pictured::storage);
        let file = named(playback, true);
        let of_file = storage.zip(file.as_ref());
        let holds = of_file.and_then(|(storage, file)| storage.files().get(file).copied());
        let beats = playback.chronicle().beats();
        let passed =
            beats[..beats.partition_point(|beat| beat.when.record.0 < playback.seen())].iter().rev().take(BEATS);
        let mut late = passed.filter_map(|beat| match beat.what {
            BeatKind::Lock(LockBeat::Fenced { save, .. }) => {
                Some(holds.is_none_or(|it| it.by.op < save.by.op).then_some(LastSave::Refused(save)))
            }
            BeatKind::Lock(LockBeat::Overwritten { save, lost }) => {
                Some((holds == Some(save)).then_some(LastSave::Overwrote(lost)))
            }
            _ => None,
        });
        let fence = of_file.and_then(|(storage, file)| storage.fence(file));
        Self { node, is_down: storage.is_none(), holds, fence, last: late.next().flatten() }
    }
}

pub(crate) fn storage_frame(id: NodeId, is_paused: bool) -> NodeFrame {
    NodeFrame { is_paused, ..blank(id, Look::Storage, "storage".to_owned(), format!("{id}, storage")) }
}

pub(crate) fn storage_sheet(node: NodeId, storage: &Storage) -> Sheet {
    let mut sheet = Sheet::new(format!("{node}, storage"));
    let mut group = Group::new("Files");
    if storage.files().is_empty() {
        group.text("", "nothing was saved yet");
    }
    for (file, saved) in storage.files().iter().take(20) {
        let takes = storage.fence(file).map_or("any token".to_owned(), |fence| format!("{fence} and higher"));
        group.text(file.to_string(), format!("saved with token {}, takes {takes}", saved.token));
    }
    sheet.add(group);
    sheet
}

impl Describe for StorageNote {
    fn describe(&self, names: &Names<'_>) -> String {
        match self {
            Self::Took { save, .. } => {
                format!("takes {}'s save with token {}", names.client(save.by.client), save.token)
            }
            Self::Refused { save, seen } => {
                format!("refuses {}'s save with token {}: it has seen {seen}", names.client(save.by.client), save.token)
            }
        }
    }
}
