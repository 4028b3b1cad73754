//! Ctrl-C: the first lets the current work end cleanly, if that is soon; the second ends the program at once.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;
use std::{process, thread};

use crate::{Failure, INTERRUPTED};

static INTERRUPT: AtomicBool = AtomicBool::new(false);

/// How long the program may keep running after Ctrl-C. It does not check for an interrupt while it waits for input or
/// is deep in a search.
const GRACE_PERIOD: Duration = Duration::from_millis(600);

/// Installs the handler. If that fails, Ctrl-C ends the program as usual.
pub(super) fn install() {
    drop(ctrlc::set_handler(|| {
        if INTERRUPT.swap(true, Ordering::Relaxed) {
            process::exit(INTERRUPTED.into());
        }
        exit_after_grace_period();
    }));
}

/// Ends the program after `GRACE_PERIOD`, whatever it is doing.
#[expect(clippy::disallowed_methods, reason = "a person waits at the keyboard, not in a run")]
fn exit_after_grace_period() {
    thread::spawn(|| {
        thread::sleep(GRACE_PERIOD);
        process::exit(INTERRUPTED.into());
    });
}

/// Whether the user has pressed Ctrl-C.
pub(super) fn is_requested() -> bool {
    INTERRUPT.load(Ordering::Relaxed)
}

/// Returns an error if the user has pressed Ctrl-C.
pub(super) fn check() -> Result<(), Failure> {
    if is_requested() { Err(Failure::Interrupted) } else { Ok(()) }
}
