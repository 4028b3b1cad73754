//! How a lesson's step presents its run: what the picture holds back during a question, and where it stands still.

use netsplit_load::{SAMPLE_INTERVAL, SceneSetup, Topic};
use netsplit_session::lesson::{LessonStep, StepKind};
use netsplit_session::session::Session;
use netsplit_sim::base::SimTime;

use super::{LoadRun, Moment};

/// The part of a run that a lesson's step shows.
#[derive(Clone, Copy, Debug)]
pub(super) struct Staging {
    opens_at: SimTime,
    stops_at: SimTime,
    /// Whether the step asks for a prediction.
    asks: bool,
}

impl Staging {
    /// The earliest time that may be shown. A cache's first fill is just like the expiry that a question would be about.
    fn earliest(self, topic: Topic) -> SimTime {
        if self.asks && topic == Topic::Cache { self.opens_at } else { SimTime::ZERO }
    }
}

impl LoadRun {
    /// Takes over the session of a lesson's step. A walkthrough keeps the pictures that its author saw.
    ///
    /// # Panics
    /// When it isn't under load.
    #[must_use]
    pub fn in_step(session: Session, step: &LessonStep) -> Self {
        let mut run = Self::of(session);
        let SceneSetup { opens_at, stops_at, is_recorded, .. } = *run.setup();
        let (opens_at, asks) = (opens_at.max(SimTime(SAMPLE_INTERVAL.0)), matches!(step.kind, StepKind::Predict(_)));
        run.staging = (!is_recorded).then_some(Staging { opens_at, stops_at, asks });
        run
    }

    /// Starts the run of a step, or of one of its options, without simulating anything yet. `None` if it has none.
    #[must_use]
    pub fn of_step(step: &LessonStep, option: Option<usize>) -> Option<Self> {
        Some(Self::in_step(SceneSetup::of_step(step, option)?.clone().into_session().ok()?, step))
    }

    /// How far back the playhead may go.
    #[must_use]
    pub fn earliest(&self) -> SimTime {
        self.staging.map_or(SimTime::ZERO, |it| it.earliest(self.topic))
    }
}

impl Moment {
    /// Whether a lesson is asking for a prediction, so that the picture leaves out figures that would answer it.
    #[must_use]
    pub fn is_asked_about(&self) -> bool {
        self.staging.is_some_and(|it| it.asks)
    }

    /// Whether the timeline must keep the run so far to itself.
    pub(super) fn hides_past(&self) -> bool {
        self.staging.is_some_and(|it| it.earliest(self.topic) > SimTime::ZERO)
    }

    /// Whether the picture is one that the learner reads at rest: a step's last one, or its first one as long as the
    /// latest thing to draw, from `drawn_since`, is still from before the opening.
    pub(super) fn is_at_rest(&self, drawn_since: SimTime) -> bool {
        self.staging
            .is_some_and(|it| self.playhead == it.stops_at || (drawn_since..=self.playhead).contains(&it.opens_at))
    }
}
