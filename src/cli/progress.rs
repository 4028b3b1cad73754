//! A progress bar on stderr, for long runs at a terminal.

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};
use std::io::{self, IsTerminal};
use std::time::Duration;

/// Real time, as opposed to simulated time.
#[expect(clippy::disallowed_types, reason = "how long a person has waited is no part of any run")]
type WallClock = std::time::Instant;

/// How long a task must have run before its progress bar appears.
const SHOW_AFTER: Duration = Duration::from_millis(700);

/// A progress bar on stderr that appears only at a terminal, and only once the task has taken a while.
pub(super) struct ProgressReporter {
    bar: Option<ProgressBar>,
    total: u64,
    label: &'static str,
    template: &'static str,
    started_at: WallClock,
}

impl ProgressReporter {
    /// Starts timing a task of `whole` units, with `what` as the bar's label.
    pub(super) fn new(whole: u64, what: &'static str) -> Self {
        Self {
            bar: None,
            total: whole,
            label: what,
            template: "{msg} {wide_bar} {percent}% {eta}",
            started_at: WallClock::now(),
        }
    }

    /// Like `new`, but also shows the item count and the rate per second.
    pub(super) fn counting(whole: u64, what: &'static str) -> Self {
        let mut progress = Self::new(whole, what);
        progress.template = "{msg} {wide_bar} {human_pos}/{human_len} {per_sec} {eta}";
        progress
    }

    /// How long it has taken so far.
    pub(super) fn elapsed(&self) -> Duration {
        self.started_at.elapsed()
    }

    /// Prints a line above the bar, if there is one.
    pub(super) fn println(&self, what: &str) {
        if let Some(bar) = &self.bar {
            bar.println(what);
        }
    }

    /// Updates the bar, and shows it once the run takes long enough.
    pub(super) fn set(&mut self, done: u64) {
        if let Some(bar) = &self.bar {
            bar.set_position(done);
        } else if self.started_at.elapsed() > SHOW_AFTER && io::stderr().is_terminal() {
            let style = ProgressStyle::with_template(self.template);
            let bar = ProgressBar::with_draw_target(Some(self.total), ProgressDrawTarget::stderr());
            bar.set_style(style.unwrap_or_else(|_| ProgressStyle::default_bar()));
            bar.set_message(self.label);
            bar.set_position(done);
            self.bar = Some(bar);
        }
    }
}

impl Drop for ProgressReporter {
    fn drop(&mut self) {
        if let Some(bar) = &self.bar {
            bar.finish_and_clear();
        }
    }
}
