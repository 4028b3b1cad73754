//! What a lesson step highlights on the stage.

use leptos::prelude::*;
use netsplit_session::lesson::StageHighlight;
use netsplit_sim::base::Endpoint;

use crate::ui::playground::run_state::RunState;

/// Whether the current lesson step highlights this node or client.
pub(crate) fn is_marked(run_state: RunState, end: Endpoint) -> bool {
    run_state.guided.highlights.read().contains(&StageHighlight::End(end))
}

/// Whether the current lesson step highlights the link between two endpoints, in either direction.
pub(crate) fn is_link_marked(run_state: RunState, one: Endpoint, other: Endpoint) -> bool {
    run_state.guided.highlights.read().iter().any(|mark| match mark {
        StageHighlight::Link(wire) => (wire.from, wire.to) == (one, other) || (wire.to, wire.from) == (one, other),
        StageHighlight::End(_) | StageHighlight::Event(_) | StageHighlight::Shard(_) => false,
    })
}
