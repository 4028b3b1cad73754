//! The way from the playground to what its cluster costs.

use leptos::prelude::*;
use netsplit_guide::setup::Mode;
use netsplit_session::session::link;
use netsplit_sim::sim::Command;
use netsplit_view::playback::Playback;

use super::current_setup;
use crate::ui::playground::dialogs::page_url;
use crate::ui::playground::run_state::RunState;
use crate::ui::playground::{present, saved_cluster};

/// Whether a link has been healed, by the user or by the scenario.
fn has_healed(playback: &Playback) -> bool {
    let session = playback.session();
    let given = session.active_branch().commands().iter().filter_map(|(_, action)| action.command());
    let scheduled = session.scenario().world.schedule.iter().filter(|(time, _)| *time <= session.now().time);
    given
        .chain(scheduled.map(|(_, it)| it))
        .any(|it| matches!(it, Command::Heal(_) | Command::HealMany(_) | Command::HealAll))
}

/// The button appears once the user has seen a trade-off: on the map, or after a heal.
pub(super) fn cost_link(run_state: RunState) -> impl IntoView {
    let is_due = Memo::new(move |_| {
        run_state.frame.track();
        run_state.with_playback(has_healed) == Some(true)
    });
    let is_offered = move || {
        let setup = current_setup(run_state).filter(|it| it.nodes > 1 && !it.is_fixed);
        setup.is_some_and(|it| it.mode == Some(Mode::Pacelc) || is_due.get())
            && run_state.guided.allowed_tools.read().is_none()
    };
    let press = move |_| run_state.queue_change(move |code| (code.price)(run_state));
    move || {
        is_offered().then(|| view! { <button type="button" class="go quiet" id="what-it-costs" on:click=press>"What does it cost?"</button> })
    }
}

/// Opens the page of costs for the run's cluster.
pub(crate) fn open(run_state: RunState) {
    let Some(record) = run_state.record() else { return };
    run_state.pause();
    saved_cluster::save(run_state);
    run_state.notice.set(present::open(&format!("{}?page=cost#{}", page_url(), link::encode_whole(&record))).err());
}
