//! The storage service that a lock guards, which may check fencing tokens. It runs on a node outside the Raft
//! membership: it has no log, and no Raft member talks to it.

use netsplit_sim::protocol::storage::{Files, Saved, Storage, StorageNote};
use netsplit_sim::protocol::{Effects, LockOp, Refusal, Reply, Request, StorageMode, Update};

use super::Raft;
use super::breaks::Break;
use super::note::RaftNote;

impl Raft {
    /// Starts the storage service that the locks guard from the `files` on disk, if this node hosts it.
    pub(super) fn recover_storage(&mut self, files: Files) {
        let mode = self.config.locks.map(|locks| locks.storage).unwrap_or_default();
        if mode == StorageMode::None || !self.is_storage_node {
            return;
        }
        let mut storage =
            Storage::new(files, mode == StorageMode::Checks && !self.config.breaks(Break::StorageSkipsCheck));
        if self.config.breaks(Break::StorageForgetsTokens) {
            storage.forget_tokens();
        }
        self.storage = Some(storage);
    }

    /// Handles a request on the node that hosts the lock-guarded storage, which accepts only saves with a fencing
    /// token. Returns false on any other node.
    pub(super) fn handle_storage_request(&mut self, request: &Request, out: &mut Effects<Self>) -> bool {
        let Some(storage) = &mut self.storage else { return false };
        let Update::Lock(LockOp::Save(token)) = request.operation.update else {
            out.reply(request.id, Reply::Refused(Refusal::NotLeader { hint: None }), None);
            return true;
        };
        let note = storage.save(&request.operation.key, Saved { token, by: request.id });
        out.note(RaftNote::Storage(note));
        if let StorageNote::Took { save, .. } = note {
            self.persist_saved(request.operation.key.clone(), save, out);
        }
        out.reply(request.id, note.reply(), self.latest_pending_vote());
        true
    }

    /// The storage service that the locks guard and that may check fencing tokens, if this node hosts it.
    #[must_use]
    pub fn storage(&self) -> Option<&Storage> {
        self.storage.as_ref()
    }
}
