//! Progress on stderr, for long work at a terminal. A task that knows its size gets a bar; the rest of a command gets a
//! spinner, until it starts to print its results. A thread does the drawing, so it goes on during a single long step.

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};
use std::io::{self, IsTerminal};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::Duration;

/// Real time, as opposed to simulated time.
#[expect(clippy::disallowed_types, reason = "how long a person has waited is no part of any run")]
pub(super) type WallClock = std::time::Instant;

/// How long a command must have run before its progress appears.
const SHOW_AFTER: Duration = Duration::from_millis(700);

/// The time between two drawings.
const DRAW_INTERVAL: Duration = Duration::from_millis(100);

static SCREEN: Mutex<Screen> = Mutex::new(Screen { tasks: Vec::new(), bar: None });

/// The tasks under way, outermost first, and the bar, once it is drawn.
struct Screen {
    tasks: Vec<Arc<Task>>,
    bar: Option<ProgressBar>,
}

/// Work in progress that is shown as a progress bar or a spinner.
struct Task {
    label: &'static str,
    template: &'static str,
    /// `None` for the spinner.
    total: Option<u64>,
    done: AtomicU64,
    started_at: WallClock,
}

/// Locks the global state of the progress display, even if the mutex is poisoned.
fn screen() -> MutexGuard<'static, Screen> {
    SCREEN.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Screen {
    /// Registers a new task, and erases the current progress bar if the new task is shown in its place.
    fn begin(&mut self, label: &'static str, template: &'static str, total: Option<u64>) -> Arc<Task> {
        let task = Arc::new(Task { label, template, total, done: AtomicU64::new(0), started_at: WallClock::now() });
        self.tasks.push(task.clone());
        if self.shown().is_some_and(|shown| Arc::ptr_eq(shown, &task)) {
            self.clear();
        }
        task
    }

    /// Removes the tasks that match `has_ended`, and erases the progress bar if it shows one of them.
    fn end(&mut self, has_ended: impl Fn(&Arc<Task>) -> bool) {
        if self.shown().is_some_and(&has_ended) {
            self.clear();
        }
        self.tasks.retain(|task| !has_ended(task));
    }

    /// The outermost task that knows its size, since that tells how long the user has to wait. Otherwise the spinner.
    fn shown(&self) -> Option<&Arc<Task>> {
        self.tasks.iter().find(|task| task.total.is_some()).or(self.tasks.first())
    }

    /// Erases the progress bar from the terminal. The tasks remain.
    fn clear(&mut self) {
        if let Some(bar) = self.bar.take() {
            bar.finish_and_clear();
        }
    }

    /// Draws or updates the progress bar or spinner of the task that is shown, if any.
    fn draw(&mut self) {
        let Some(task) = self.shown().cloned() else { return };
        let done = task.done.load(Ordering::Relaxed);
        let bar = self.bar.get_or_insert_with(|| {
            let style = ProgressStyle::with_template(task.template).unwrap_or_else(|_| ProgressStyle::default_bar());
            let bar = ProgressBar::with_draw_target(task.total, ProgressDrawTarget::stderr());
            let bar = bar.with_style(style).with_message(task.label).with_position(done);
            // What was done before the bar appeared would distort the rate.
            bar.reset_eta();
            bar.with_elapsed(task.started_at.elapsed())
        });
        bar.set_position(done);
        bar.tick();
    }
}

/// Shows the command's progress from now on, if stderr is a terminal.
#[expect(clippy::disallowed_methods, reason = "a person waits at the terminal, not in a run")]
pub(super) fn start() {
    if io::stderr().is_terminal() {
        screen().begin("working", "{spinner} {msg} {elapsed}", None);
        thread::spawn(|| {
            thread::sleep(SHOW_AFTER);
            loop {
                screen().draw();
                thread::sleep(DRAW_INTERVAL);
            }
        });
    }
}

/// Removes the spinner for good: the command prints its results, or waits for something other than its own work.
pub(super) fn end_spinner() {
    screen().end(|task| task.total.is_none());
}

/// Takes the bar off the screen while `print` writes to it.
pub(super) fn suspend<T>(print: impl FnOnce() -> T) -> T {
    match &screen().bar {
        Some(bar) => bar.suspend(print),
        None => print(),
    }
}

/// A task whose progress is shown as a bar until it is dropped.
pub(super) struct ProgressReporter(Arc<Task>);

impl ProgressReporter {
    /// Starts timing a task of `whole` units, with `what` as the bar's label.
    pub(super) fn new(whole: u64, what: &'static str) -> Self {
        Self(screen().begin(what, "{spinner} {msg} {wide_bar} {percent}% {elapsed}", Some(whole)))
    }

    /// Like `new`, but shows the item count, the rate per second and the time left.
    pub(super) fn counting(whole: u64, what: &'static str) -> Self {
        Self(screen().begin(what, "{spinner} {msg} {wide_bar} {human_pos}/{human_len} {per_sec} {eta}", Some(whole)))
    }

    /// How long it has taken so far.
    pub(super) fn elapsed(&self) -> Duration {
        self.0.started_at.elapsed()
    }

    /// Prints a line above the bar, if there is one.
    pub(super) fn println(&self, what: &str) {
        if let Some(bar) = &screen().bar {
            bar.println(what);
        }
    }

    /// Sets how many units of work are done in total.
    pub(super) fn set(&mut self, done: u64) {
        self.0.done.store(done, Ordering::Relaxed);
    }
}

impl Drop for ProgressReporter {
    fn drop(&mut self) {
        screen().end(|task| Arc::ptr_eq(task, &self.0));
    }
}
