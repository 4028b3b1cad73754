//! What a step allows and highlights: translates the lesson's names of tools for the stage.

use leptos::prelude::*;
use netsplit_session::lesson::{Mark, Tool};
use netsplit_sim::base::Endpoint;

use crate::ui::lab::{Lab, Tool as InHand};

/// The lesson's name for a tool of the stage; `None` if lessons have none for it.
fn word(tool: InHand) -> Option<Tool> {
    match tool {
        InHand::Knife => Some(Tool::Knife),
        InHand::Write => Some(Tool::Write),
        InHand::Crash => Some(Tool::Crash),
        InHand::Freeze => Some(Tool::Pause),
        InHand::Move | InHand::Clock => None,
    }
}

/// Whether the stage offers a tool.
pub(crate) fn offers(lab: Lab, tool: InHand) -> bool {
    match word(tool) {
        Some(word) => lab.allows(word),
        None => tool == InHand::Move || lab.guided.allowed.read().is_none(),
    }
}

/// Whether a lesson highlights a tool of the stage.
pub(crate) fn is_cued(lab: Lab, tool: InHand) -> bool {
    lab.guided.cue.get().is_some_and(|cue| word(tool) == Some(cue))
}

/// Whether nodes can be moved on the stage, and nothing else can be done there.
pub(crate) fn has_no_tools(lab: Lab) -> bool {
    let on_stage = [Tool::Knife, Tool::Write, Tool::Crash, Tool::Pause, Tool::Partition, Tool::Heal];
    !on_stage.into_iter().any(|tool| lab.allows(tool))
}

/// Whether a node or client is highlighted.
pub(crate) fn is_marked(lab: Lab, end: Endpoint) -> bool {
    lab.guided.marked.read().contains(&Mark::End(end))
}

/// Whether a link is highlighted.
pub(crate) fn is_link_marked(lab: Lab, one: Endpoint, other: Endpoint) -> bool {
    lab.guided.marked.read().iter().any(|mark| match mark {
        Mark::Link(wire) => (wire.from, wire.to) == (one, other) || (wire.to, wire.from) == (one, other),
        Mark::End(_) => false,
    })
}
