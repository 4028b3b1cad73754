//! Keeps a space-time diagram drawable when its cluster changes, and empties it.

use netsplit_session::lesson::{Scenario, ScenarioError};
use netsplit_session::session::{Session, start_world};
use netsplit_sim::base::{Moment, SimTime};
use netsplit_sim::sim::{Action, Extra};

use super::rerun::{Rerun, prepare_rerun_with};

/// Prepares a run with the same nodes and settings whose lines are empty. Its cursor is at the end, so that whatever is
/// drawn shows at once.
///
/// # Errors
/// If the scenario is invalid.
pub fn prepare_blank_diagram(session: &Session) -> Result<Rerun, Vec<ScenarioError>> {
    let mut scenario = Scenario {
        title: "Your own diagram".to_owned(),
        summary: format!(
            "{}, on a diagram that you draw. Share gives you a link to it.",
            session.scenario().system.title()
        ),
        extras: Vec::new(),
        faults: None,
        story: Default::default(),
        ..session.scenario().clone()
    };
    scenario.world.schedule.clear();
    prepare_rerun_with(session, scenario, &[], session.scenario().until)
}

/// If some edits have become impossible, because a node or a channel is gone, replaces all of them by a drawing of what is
/// left. Later edits name events by their numbers, so single ones can't just be skipped. Returns how many events are gone.
pub(super) fn fit_diagram(session: &Session, scenario: &mut Scenario, given: &mut Vec<(Moment, Action)>) -> usize {
    let Some(schedule) = session.cluster().drawn() else { return 0 };
    let (own, others): (Vec<_>, Vec<_>) =
        scenario.extras.iter().cloned().partition(|(_, it)| matches!(it, Extra::Draw(_)));
    let blank = Scenario { extras: Vec::new(), ..scenario.clone() };
    if blank.system.name() != session.scenario().system.name() || !blank.problems().is_empty() {
        return 0;
    }
    let mut world = start_world(&blank, blank.seed);
    let mut trial = world.clone();
    let by_user = given.iter().map(|(_, action)| action.clone()).filter(Action::is_edit);
    if own.into_iter().map(|(_, edit)| edit.into()).chain(by_user).all(|edit| trial.apply(&edit).is_ok()) {
        return 0;
    }
    let mut edits = Vec::new();
    let gone = schedule.redraw(&mut |edit| {
        let is_made = world.apply(&Extra::Draw(edit).into()).is_ok();
        edits.extend(is_made.then_some((SimTime::ZERO, Extra::Draw(edit))));
        is_made
    });
    scenario.extras = [edits, others].concat();
    given.retain(|(_, action)| !action.is_edit());
    gone
}
