//! What a step allows and highlights: translates the lesson's names of tools for the stage.

use leptos::prelude::*;
use netsplit_session::lesson::{StageHighlight, Tool};
use netsplit_sim::base::Endpoint;

use crate::ui::run_state::{RunState, StageTool as InHand};

/// Maps a pointer tool of the cluster diagram to the name that lessons use for it; `None` if they have none.
fn lesson_tool(tool: InHand) -> Option<Tool> {
    match tool {
        InHand::Knife => Some(Tool::Knife),
        InHand::Write => Some(Tool::Write),
        InHand::Crash => Some(Tool::Crash),
        InHand::Freeze => Some(Tool::Pause),
        InHand::Move | InHand::Clock => None,
    }
}

/// Whether the toolbar offers a pointer tool, given what the current lesson step allows.
pub(crate) fn is_tool_offered(run_state: RunState, tool: InHand) -> bool {
    match lesson_tool(tool) {
        Some(word) => run_state.allows(word),
        None => tool == InHand::Move || run_state.guided.allowed_tools.read().is_none(),
    }
}

/// Whether the current lesson step highlights this toolbar tool as the one to use.
pub(crate) fn is_cued(run_state: RunState, tool: InHand) -> bool {
    run_state.guided.cued_tool.get().is_some_and(|cue| lesson_tool(tool) == Some(cue))
}

/// Whether the lesson allows none of the toolbar's tools.
pub(crate) fn has_no_tools(run_state: RunState) -> bool {
    let on_stage = [Tool::Knife, Tool::Write, Tool::Crash, Tool::Pause, Tool::Partition, Tool::Heal];
    !on_stage.into_iter().any(|tool| run_state.allows(tool))
}

/// Whether the current lesson step highlights this node or client.
pub(crate) fn is_marked(run_state: RunState, end: Endpoint) -> bool {
    run_state.guided.highlights.read().contains(&StageHighlight::End(end))
}

/// Whether the current lesson step highlights the link between two endpoints, in either direction.
pub(crate) fn is_link_marked(run_state: RunState, one: Endpoint, other: Endpoint) -> bool {
    run_state.guided.highlights.read().iter().any(|mark| match mark {
        StageHighlight::Link(wire) => (wire.from, wire.to) == (one, other) || (wire.to, wire.from) == (one, other),
        StageHighlight::End(_) => false,
    })
}
