//! The storage server that a lock guards. It never talks to the lock service, so it can't know who holds the lock. All
//! it can do is reject a fencing token that is lower than one it has seen (M. Burrows, "The Chubby lock service", 2006,
//! section 2.4).

use serde::{Deserialize, Serialize};

use super::locks::token_value;
use super::{Key, Refusal, Reply, Value};
use crate::base::{RequestId, SharedMap};

/// The content of a file: the last save that was accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Saved {
    pub token: u64,
    /// The request that made the save.
    pub by: RequestId,
}

/// The files on a storage server's disk.
pub type Files = SharedMap<Key, Saved>;

/// Whether the storage server accepted a write to a file or rejected its fencing token, as recorded in the trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum StorageNote {
    /// The save was accepted.
    Took {
        save: Saved,
        /// What the file held before.
        over: Option<Saved>,
    },
    /// The save was rejected because its fencing token is stale.
    Refused {
        save: Saved,
        /// The highest token that it has seen for the file.
        seen: u64,
    },
}

impl StorageNote {
    /// The reply to the client. It is sent once every accepted save is on disk.
    #[must_use]
    pub fn reply(self) -> Reply {
        match self {
            Self::Took { .. } => Reply::done(),
            Self::Refused { seen, .. } => Reply::Refused(Refusal::OldToken { seen }),
        }
    }
}

/// The running process of the file server that a lock guards, which may check fencing tokens.
#[derive(Clone, Debug, Default)]
pub struct Storage {
    files: Files,
    /// The highest token seen for each file; `None` if the server doesn't check tokens.
    fences: Option<SharedMap<Key, u64>>,
}

impl Storage {
    /// A storage server that starts with the files on its disk. `checks` says whether it rejects stale fencing tokens.
    #[must_use]
    pub fn new(files: Files, checks: bool) -> Self {
        let fences = checks.then(|| files.iter().map(|(file, saved)| (file.clone(), saved.token)).collect());
        Self { files, fences }
    }

    /// Forgets the tokens that it has seen, which a correct storage server must never do.
    #[doc(hidden)]
    pub fn forget_tokens(&mut self) {
        self.fences = self.fences.take().map(|_| SharedMap::default());
    }

    /// Accepts or rejects a save. The same token may be used for any number of saves.
    pub fn save(&mut self, file: &Key, save: Saved) -> StorageNote {
        if let Some(seen) = self.fence(file).filter(|seen| *seen > save.token) {
            return StorageNote::Refused { save, seen };
        }
        if let Some(fences) = &mut self.fences {
            fences.insert(file.clone(), save.token);
        }
        StorageNote::Took { save, over: self.files.insert(file.clone(), save) }
    }

    /// The lowest token that it accepts for a file, if it checks tokens and has seen one.
    #[must_use]
    pub fn fence(&self, file: &Key) -> Option<u64> {
        self.fences.as_ref()?.get(file).copied()
    }

    #[must_use]
    pub fn files(&self) -> &Files {
        &self.files
    }

    /// The token with which a file was last saved.
    #[must_use]
    pub fn value(&self, file: &Key) -> Option<Value> {
        self.files.get(file).map(|saved| token_value(saved.token))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{ClientId, OpId};

    fn replies(storage: &mut Storage, file: &str, tokens: &[u64]) -> Vec<Reply> {
        let by = RequestId { client: ClientId(0), op: OpId(1), attempt: 1 };
        tokens.iter().map(|&token| storage.save(&file.into(), Saved { token, by }).reply()).collect()
    }

    #[test]
    fn it_compares_with_the_highest_token_that_it_has_seen_for_the_file() {
        let (ok, old) = (Reply::done(), Reply::Refused(Refusal::OldToken { seen: 34 }));
        let mut storage = Storage::new(Files::default(), true);
        assert_eq!(replies(&mut storage, "a", &[33, 33, 34, 33]), [ok.clone(), ok.clone(), ok.clone(), old.clone()]);
        assert_eq!(replies(&mut storage, "b", &[33]), [Reply::done()]);
        assert_eq!(
            replies(&mut Storage::new(storage.files().clone(), true), "a", &[33]),
            [old],
            "also after a restart"
        );
        assert_eq!(replies(&mut Storage::new(storage.files().clone(), false), "a", &[33]), [ok]);
    }
}
