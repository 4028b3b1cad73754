//! Progress on the standard error: a line for each step and, on a terminal, a timer below it.

use std::time::Duration;

use indicatif::{ProgressBar, ProgressStyle};

pub(crate) struct Progress(ProgressBar);

impl Progress {
    pub(crate) fn start() -> Self {
        let style = ProgressStyle::with_template("{spinner} {elapsed}").expect("the template is valid");
        let spinner = ProgressBar::new_spinner().with_style(style);
        spinner.enable_steady_tick(Duration::from_millis(200));
        Self(spinner)
    }

    pub(crate) fn step(&self, text: &str) {
        self.0.suspend(|| eprintln!("{text}"));
    }
}
