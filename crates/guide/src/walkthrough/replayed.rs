//! One part's run, replayed, and what it shows at a stop.

use netsplit_session::lesson::{FactContext, Scenario, StageHighlight, Stop};
use netsplit_session::session::{Replay, RunRecord, ScenarioRef, Session, SessionError};
use netsplit_sim::base::{Endpoint, SimDuration, SimTime};
use netsplit_view::facts::SeenBy;
use netsplit_view::family::space_time;
use netsplit_view::playback::Playback;
use netsplit_view::playback::pace::Speed;
use netsplit_view::space_time::{SELECTION_HINT, Selection, SpaceTime};
use netsplit_view::stage::StageFrame;

use super::milestones::{self, Milestone};
use super::text::{clean, leading_sentences};
use super::{Caption, HEADLINE_MAX, Question};
use crate::story::{Demo, StoryPanel};

/// How long a run goes on after its last action, so that the walkthrough shows what follows from it.
const AFTERMATH: SimDuration = SimDuration::from_secs(3);

/// A run that has been simulated to its end. Asking about a stop moves its cursor there.
#[derive(Debug)]
pub struct ReplayedRun {
    pub(super) playback: Playback,
    pub(super) record: RunRecord,
    /// Everything that could be a step, in order.
    pub(super) milestones: Vec<Milestone>,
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
        Self { playback, record, milestones }
    }

    /// Replays a record at once. Commands that can no longer be carried out are skipped.
    ///
    /// # Errors
    /// When the scenario can't run.
    pub fn of_record(scenario: &Scenario, record: &RunRecord) -> Result<Self, SessionError> {
        let mut replay = Replay::new(scenario, record.clone())?;
        while !replay.advance_lenient(u64::MAX) {}
        Ok(Self::at_end(replay.finish()?, record.clone()))
    }

    /// The session, with its cursor at the stop that was last asked about.
    #[must_use]
    pub fn session(&self) -> &Session {
        self.playback.session()
    }

    #[must_use]
    pub fn record(&self) -> &RunRecord {
        &self.record
    }

    /// The time of the last possible stop.
    #[must_use]
    pub fn end(&self) -> SimTime {
        self.record.at.time
    }

    /// The stops that the keyboard moves a step between: every action and notable event.
    pub fn notable_stops(&self) -> impl DoubleEndedIterator<Item = Stop> {
        self.milestones.iter().map(|milestone| milestone.stop)
    }

    /// Whether the run has the node, client, link or event that a highlight names.
    pub(super) fn can_highlight(&self, highlight: StageHighlight) -> bool {
        let Some(world) = self.session().furthest().world() else { return false };
        let exists = |end: Endpoint| match end {
            Endpoint::Node(node) => world.nodes().contains(&node),
            Endpoint::Client(client) => client.slot() < world.config().clients.len(),
        };
        match highlight {
            StageHighlight::End(end) => exists(end),
            StageHighlight::Link(link) => exists(link.from) && exists(link.to),
            StageHighlight::Event(_) => world.drawn().is_some(),
        }
    }

    /// The stage at a stop.
    pub(super) fn frame_at(&mut self, stop: Stop) -> StageFrame {
        self.playback.seek_stop(stop);
        StageFrame::at_cursor(&self.playback, SeenBy::Observer)
    }

    /// The narration at a stop. In a diagram, it is about the highlighted event.
    pub(super) fn narration_at(&mut self, stop: Stop, highlights: &[StageHighlight]) -> Caption {
        let frame = self.frame_at(stop);
        let (headline, detail) = match self.diagram(highlights) {
            Some(diagram) => (diagram.headline.text, diagram.headline.detail.replace(SELECTION_HINT, "")),
            None => {
                let told = StoryPanel::as_caption(&self.playback, &frame);
                (told.headline, told.detail)
            }
        };
        Caption { headline: clean(&headline, HEADLINE_MAX), text: leading_sentences(&detail) }
    }

    /// The diagram at the cursor, with the highlighted event selected, if the run is one.
    pub(super) fn diagram(&self, highlights: &[StageHighlight]) -> Option<SpaceTime> {
        let plain = space_time(self.session().cluster(), Selection::default())?;
        space_time(self.session().cluster(), plain.selection_of(highlights))
    }

    /// What the stage shows at a stop, for those who can't see it.
    pub(super) fn description_at(&mut self, stop: Stop) -> String {
        let frame = self.frame_at(stop);
        let Some(diagram) = self.diagram(&[]) else { return frame.summary };
        let latest = diagram.events.last().map_or("No event has happened yet.", |event| &event.description);
        format!("A space-time diagram of {} nodes. {latest}", diagram.lines.len())
    }

    /// The right choice of a question at a stop. `None` unless exactly one holds.
    pub fn answer(&mut self, question: &Question, stop: Stop) -> Option<usize> {
        self.playback.seek_stop(stop);
        let at_stop = self.answer_at_cursor(question);
        // A step-down pauses a microsecond early, with the stage already showing what the next message does.
        self.playback.finish_step_down();
        at_stop.filter(|_| self.answer_at_cursor(question) == at_stop)
    }

    fn answer_at_cursor(&self, question: &Question) -> Option<usize> {
        let context = FactContext::of(self.session().run(), 0);
        let mut right = question.choices.iter().enumerate().filter(|(_, choice)| choice.shows.holds(&context));
        right.next().filter(|_| right.next().is_none()).map(|(at, _)| at)
    }
}

/// Where a walkthrough of a session's run ends.
fn natural_end(session: &Session) -> SimTime {
    let scenario = session.scenario();
    if scenario.system.capabilities().is_drawn() {
        return scenario.until;
    }
    let played = session.furthest().now().time;
    let last_given = session.active_branch().commands().last().map(|(moment, _)| moment.time);
    // Nothing happens while links hold their messages.
    if !session.furthest().world().is_some_and(|world| world.held_links().is_empty()) {
        return played.max(last_given.unwrap_or_default());
    }
    let last_scripted = scenario.world.schedule.iter().map(|(time, _)| *time).max();
    let script_end = match Demo::schedule(scenario) {
        Some(demo) => Some(demo.end),
        None => last_scripted.map(|time| (time + AFTERMATH).min(scenario.until)),
    };
    let ends = [Some(played), last_given.map(|time| time + AFTERMATH), script_end];
    ends.into_iter().flatten().max().unwrap_or(played).min(Scenario::UNTIL_MAX)
}
