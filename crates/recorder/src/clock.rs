//! The one clock of a recording, in seconds since its start.

use std::time::Duration;

use tokio::time::{Instant, sleep_until};

#[derive(Clone, Copy, Debug)]
pub(crate) struct Clock(Instant);

impl Clock {
    pub(crate) fn start() -> Self {
        Self(Instant::now())
    }

    /// The time, rounded down to a millisecond.
    pub(crate) fn now(self) -> f64 {
        self.0.elapsed().as_millis() as f64 / 1e3
    }

    /// The time, rounded up. A request's interval must contain the true one, or a checker could see an order that wasn't there.
    pub(crate) fn now_rounded_up(self) -> f64 {
        (self.0.elapsed().as_millis() + 1) as f64 / 1e3
    }

    pub(crate) fn instant(self, seconds: f64) -> Instant {
        self.0 + Duration::from_secs_f64(seconds)
    }

    pub(crate) async fn wait_until(self, seconds: f64) {
        sleep_until(self.instant(seconds)).await;
    }
}
