//! The storage beside a lock service. It runs on a node that is no member: it has no log, and no server talks to it.

use netsplit_sim::protocol::storage::{Files, Saved, Storage, StorageNote};
use netsplit_sim::protocol::{Effects, LockAct, Refusal, Reply, Request, StorageMode, Update};

use super::Raft;
use super::breaks::Break;
use super::note::RaftNote;

impl Raft {
    /// Starts the storage, if this node is the one after the first members.
    pub(super) fn recover_storage(&mut self, files: Files) {
        let mode = self.config.locks.map(|locks| locks.storage).unwrap_or_default();
        if mode == StorageMode::None || !self.is_beside {
            return;
        }
        let mut storage =
            Storage::new(files, mode == StorageMode::Checks && !self.config.breaks(Break::StorageSkipsCheck));
        if self.config.breaks(Break::StorageForgetsTokens) {
            storage.forget_tokens();
        }
        self.storage = Some(storage);
    }

    /// Answers a request at the storage. Returns false if this node is none.
    pub(super) fn store_beside(&mut self, request: &Request, out: &mut Effects<Self>) -> bool {
        let Some(storage) = &mut self.storage else { return false };
        let Update::Lock(LockAct::Save(token)) = request.operation.update else {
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

    /// The storage, if this node is it.
    #[must_use]
    pub fn storage(&self) -> Option<&Storage> {
        self.storage.as_ref()
    }
}
