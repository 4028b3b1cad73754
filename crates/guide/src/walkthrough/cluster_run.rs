//! The replayed run of a cluster or a diagram, and what it shows at a stop.

use netsplit_session::lesson::{FactContext, Scenario, StageHighlight, Stop};
use netsplit_session::session::{RunRecord, Session};
use netsplit_sim::base::{Endpoint, SimDuration, SimTime};
use netsplit_view::facts::SeenBy;
use netsplit_view::family::space_time;
use netsplit_view::playback::Playback;
use netsplit_view::space_time::{SELECTION_HINT, Selection, SpaceTime};
use netsplit_view::stage::StageFrame;

use super::text::{clean, leading_sentences};
use super::{Caption, HEADLINE_MAX, Question};
use crate::story::{Demo, StoryPanel};

/// How long a run goes on after its last action, so that the walkthrough shows what follows from it.
const AFTERMATH: SimDuration = SimDuration::from_secs(3);

/// Asking about a stop moves its cursor there.
#[derive(Debug)]
pub(super) struct ClusterRun {
    pub(super) playback: Playback,
    pub(super) record: RunRecord,
}

impl ClusterRun {
    pub(super) fn session(&self) -> &Session {
        self.playback.session()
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
            StageHighlight::Shard(_) => false,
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
    pub(super) fn answer(&mut self, question: &Question, stop: Stop) -> Option<usize> {
        self.playback.seek_stop(stop);
        let at_stop = self.answer_at_cursor(question);
        // A step-down pauses a microsecond early, with the stage already showing what the next message does.
        self.playback.finish_step_down();
        at_stop.filter(|_| self.answer_at_cursor(question) == at_stop)
    }

    fn answer_at_cursor(&self, question: &Question) -> Option<usize> {
        question.right_choice(&FactContext::of(self.session().run(), 0))
    }
}

/// Where a walkthrough of a session's run ends.
pub(super) fn natural_end(session: &Session) -> SimTime {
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
