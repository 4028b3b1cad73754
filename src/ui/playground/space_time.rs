//! A run that is shown as a space-time diagram. Its parts take the place of the cluster's stage, legend, timeline and side panel.

mod controls;
mod gestures;
mod parts;
mod sheet;

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_guide::story::StoryPanel;
use netsplit_session::lesson::Tool;
use netsplit_sim::base::deferred::Deferred;
use netsplit_sim::deferred;
use netsplit_sim::protocol::Edit;
use netsplit_sim::sim::Extra;
use netsplit_view::family::space_time;
use netsplit_view::space_time::editing::Editor;
use netsplit_view::space_time::{EventId, Selection, SpaceTime};

use super::run_state::{RunState, use_run_state};
pub(crate) use parts::table;

/// A place on the page that a diagram fills in its own way.
#[derive(Clone, Copy)]
pub(crate) enum Part {
    Stage,
    /// The buttons beside the headline.
    Head,
    Legend,
    Timeline,
    Panel,
}

/// The diagram's code, which the release page loads together with the families that are drawn.
struct SpaceTimeCode {
    view: fn(Part) -> AnyView,
    narrate: fn(RunState, &mut StoryPanel),
}

static LINKED: Deferred<&SpaceTimeCode> = Deferred::unlinked();

static CODE: SpaceTimeCode = SpaceTimeCode {
    view: |part| match part {
        Part::Stage => sheet::stage(),
        Part::Head => parts::head_buttons(),
        Part::Legend => parts::legend(),
        Part::Timeline => parts::timeline(),
        Part::Panel => parts::panel(),
    },
    narrate: |run_state, told| {
        if selection(run_state).current.is_some()
            && let Some(diagram) = current(run_state)
        {
            let headline = &diagram.headline;
            (told.headline, told.detail, told.shows_violation) =
                (headline.text.clone(), headline.detail.clone(), headline.is_violation);
        }
    },
};

/// Makes the diagram's code available. Only a later module may call this.
pub(super) fn link() {
    LINKED.link(&CODE);
}

/// Makes the headline of a diagram be about the event that the user has selected.
pub(crate) fn narrate(run_state: RunState, told: &mut StoryPanel) {
    (deferred!(LINKED, &CODE).narrate)(run_state, told);
}

/// A part of the diagram while the run is one, and otherwise what the cluster has in that place.
pub(crate) fn diagram_or(part: Part, usual: fn() -> AnyView) -> AnyView {
    let run_state = use_run_state();
    let is_drawn = Memo::new(move |_| run_state.is_drawn());
    let content = move || match is_drawn.get() {
        true => untrack(|| (deferred!(LINKED, &CODE).view)(part)),
        false => untrack(usual),
    };
    content.into_any()
}

/// The diagram at the cursor. Tracked.
fn current(run_state: RunState) -> Option<Arc<SpaceTime>> {
    run_state.status.track();
    let selection = selection(run_state);
    run_state.with_playback(|playback| space_time(playback.session().cluster(), selection).map(Arc::new))?
}

/// The events that the user has selected, or else those that a lesson highlights once they have happened. Tracked.
fn selection(run_state: RunState) -> Selection {
    let (selected, highlights) = (run_state.selected_events.get(), run_state.guided.highlights.read());
    if selected.current.is_some() || highlights.is_empty() {
        return selected;
    }
    let plain = run_state.with_playback(|playback| space_time(playback.session().cluster(), selected)).flatten();
    plain.map_or(selected, |diagram| diagram.selection_of(&highlights))
}

/// Asks something of the diagram's editor.
fn with_editor<T>(run_state: RunState, diagram: &SpaceTime, ask: impl FnOnce(Editor<'_>) -> Option<T>) -> Option<T> {
    run_state.with_playback(|playback| {
        ask(Editor { diagram, schedule: playback.session().cluster().drawn()?, end: playback.diagram_end()? })
    })?
}

/// Whether the user may change the diagram. Tracked.
fn can_edit(run_state: RunState) -> bool {
    run_state.allows(Tool::Messages)
}

/// Whether the user may also make the diagram their own, with other nodes, names and a cut. A lesson keeps to its own. Tracked.
fn is_free(run_state: RunState) -> bool {
    run_state.guided.allowed_tools.read().is_none()
}

/// Makes an edit, and moves the cursor on if it lies ahead.
fn apply(run_state: RunState, edit: Edit) {
    let applied = || run_state.with_playback(|playback| playback.session().applied());
    let before = applied();
    run_state.apply(Extra::Draw(edit));
    if let Edit::Cut(node, _) = edit {
        // The cut is hidden while an event is selected.
        run_state.selected_events.set(Selection { current: Some(EventId::Cut(node)), ..Selection::default() });
    }
    if let Some(at) = edit.latest_time().filter(|at| applied() != before && *at > run_state.status.get_untracked().time)
    {
        run_state.update(|playback| playback.seek(at));
    }
}
