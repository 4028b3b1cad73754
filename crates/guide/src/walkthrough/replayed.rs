//! One part's run, replayed: that of a cluster, or one under load.

use netsplit_session::lesson::{Scenario, StageHighlight, Stop};
use netsplit_session::session::{Replay, RunRecord, ScenarioRef, Session, SessionError};
use netsplit_sim::base::SimTime;
use netsplit_view::playback::Playback;
use netsplit_view::playback::pace::Speed;

use super::cluster_run::{ClusterRun, natural_end};
use super::milestones::{self, Milestone};
use super::under_load::{self, LoadReplay};
use super::{Caption, Part, Question};

/// A run that has been simulated to its end.
#[derive(Debug)]
pub struct ReplayedRun {
    pub(super) run: Run,
    /// Everything that could be a step, in order.
    pub(super) milestones: Vec<Milestone>,
}

#[derive(Debug)]
pub(super) enum Run {
    Cluster(Box<ClusterRun>),
    UnderLoad(Box<dyn LoadReplay>),
}

impl ReplayedRun {
    /// Takes a session's active branch as far as it has been played, and a little beyond its last action. `reference` is
    /// how links refer to its scenario.
    #[must_use]
    pub fn of_session(session: &Session, reference: ScenarioRef) -> Self {
        let mut run = session.clone();
        run.seek(natural_end(session));
        let record = run.record(reference);
        Self::at_end(run, record)
    }

    /// Takes a session that has replayed `record`. It is kept as it is, so that its link doesn't change.
    #[must_use]
    pub fn at_end(session: Session, record: RunRecord) -> Self {
        let mut playback = Playback::without_invariants(session, Speed::Requests);
        let milestones = milestones::find(&mut playback, record.at.time);
        Self { run: Run::Cluster(Box::new(ClusterRun { playback, record })), milestones }
    }

    /// Replays a record at once. Commands that can no longer be carried out are skipped.
    ///
    /// # Errors
    /// When the scenario can't run.
    pub fn of_record(scenario: &Scenario, record: &RunRecord) -> Result<Self, SessionError> {
        Ok(Self::at_end(replay_at_once(scenario, record.clone())?, record.clone()))
    }

    #[must_use]
    pub fn under_load(mut run: Box<dyn LoadReplay>) -> Self {
        Self { milestones: under_load::milestones(&mut *run), run: Run::UnderLoad(run) }
    }

    /// The session. A cluster's has its cursor at the stop that was last asked about.
    #[must_use]
    pub fn session(&self) -> &Session {
        match &self.run {
            Run::Cluster(run) => run.session(),
            Run::UnderLoad(run) => run.session(),
        }
    }

    /// The record of a cluster's run.
    #[must_use]
    pub fn record(&self) -> Option<&RunRecord> {
        if let Run::Cluster(run) = &self.run { Some(&run.record) } else { None }
    }

    pub(super) fn cluster(&mut self) -> Option<&mut ClusterRun> {
        if let Run::Cluster(run) = &mut self.run { Some(run) } else { None }
    }

    /// A part with this run, but no steps yet.
    pub(super) fn part(&self) -> Part {
        match &self.run {
            Run::Cluster(run) => Part { record: run.record.clone(), ..Part::default() },
            Run::UnderLoad(run) => Part { under_load: Some(run.link()), ..Part::default() },
        }
    }

    /// The time of the last possible stop.
    #[must_use]
    pub fn end(&self) -> SimTime {
        match &self.run {
            Run::Cluster(run) => run.record.at.time,
            Run::UnderLoad(run) => run.end(),
        }
    }

    /// The nearest stop that the run can have. Under load, that is the end of a sample.
    #[must_use]
    pub fn possible_stop(&self, stop: Stop) -> Stop {
        let time = stop.time.min(self.end());
        match &self.run {
            Run::Cluster(_) => Stop { time, ..stop },
            Run::UnderLoad(_) => under_load::stop_near(time),
        }
    }

    /// The stops that the keyboard moves a step between: every action and notable event.
    pub fn notable_stops(&self) -> impl DoubleEndedIterator<Item = Stop> {
        self.milestones.iter().map(|milestone| milestone.stop)
    }

    /// Whether the run has the node, client, link, event or shard that a highlight names.
    pub(super) fn can_highlight(&self, highlight: StageHighlight) -> bool {
        match (&self.run, highlight) {
            (Run::Cluster(run), _) => run.can_highlight(highlight),
            (Run::UnderLoad(run), StageHighlight::Shard(shard)) => usize::from(shard) < run.shard_count(),
            (Run::UnderLoad(_), _) => false,
        }
    }

    /// The narration at a stop. In a diagram, it is about the highlighted event.
    pub(super) fn narration_at(&mut self, stop: Stop, highlights: &[StageHighlight]) -> Caption {
        match &mut self.run {
            Run::Cluster(run) => run.narration_at(stop, highlights),
            Run::UnderLoad(run) => run.narration_at(stop.time),
        }
    }

    /// What the stage shows at a stop, for those who can't see it.
    pub(super) fn description_at(&mut self, stop: Stop) -> String {
        match &mut self.run {
            Run::Cluster(run) => run.description_at(stop),
            Run::UnderLoad(run) => run.description_at(stop.time),
        }
    }

    /// The questions that the step from one stop to the next decides. Each has exactly one right choice.
    pub fn questions(&mut self, from: Stop, to: Stop) -> Vec<Question> {
        match &mut self.run {
            Run::Cluster(run) => run.questions(from, to),
            Run::UnderLoad(run) => run.questions(from.time, to.time),
        }
    }

    /// The right choice of a question at a stop. `None` unless exactly one holds.
    pub fn answer(&mut self, question: &Question, stop: Stop) -> Option<usize> {
        match &mut self.run {
            Run::Cluster(run) => run.answer(question, stop),
            Run::UnderLoad(run) => run.answer(question, stop.time),
        }
    }
}

/// Replays a record, and skips the commands that can no longer be carried out.
pub(super) fn replay_at_once(scenario: &Scenario, record: RunRecord) -> Result<Session, SessionError> {
    let mut replay = Replay::new(scenario, record)?;
    while !replay.advance_lenient(u64::MAX) {}
    replay.finish()
}
