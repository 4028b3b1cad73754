//! Keeps the first input for each line that panics, and lets the fuzzer go on, so that one bug doesn't hide the others.

use std::collections::BTreeSet;
use std::fs;
use std::panic::{self, UnwindSafe};
use std::path::PathBuf;
use std::sync::Mutex;

use libfuzzer_sys::Corpus;

struct Panic {
    /// The file and the line.
    place: String,
    message: String,
}

static LATEST: Mutex<Option<Panic>> = Mutex::new(None);

/// The panics of one run of the fuzzer.
pub(crate) struct Findings {
    folder: PathBuf,
    places: Mutex<BTreeSet<String>>,
}

impl Findings {
    /// Replaces libFuzzer's panic hook, which ends the program.
    pub(crate) fn collect_in(folder: PathBuf) -> Self {
        panic::set_hook(Box::new(|panic| {
            let place = panic.location().map_or(String::new(), |it| format!("{}:{}", it.file(), it.line()));
            let message = panic.payload_as_str().unwrap_or_default().to_owned();
            *LATEST.lock().expect("nothing panics while it holds the lock") = Some(Panic { place, message });
        }));
        Self { folder, places: Mutex::default() }
    }

    /// Examines an input, and saves it if it is the first to panic at its line.
    pub(crate) fn watch(&self, input: &[u8], examine: impl FnOnce() + UnwindSafe) -> Corpus {
        if panic::catch_unwind(examine).is_ok() {
            return Corpus::Keep;
        }
        let Panic { place, message } = LATEST.lock().ok().and_then(|mut it| it.take()).expect("the hook has run");
        let mut places = self.places.lock().expect("an error here ends the program");
        if places.insert(place.clone()) {
            let file = self.folder.join(format!("panic-{}", places.len()));
            fs::write(&file, input).expect("a finding can be written");
            eprintln!("finding: {} panics at {place}: {message}", file.display());
        }
        Corpus::Reject
    }
}
