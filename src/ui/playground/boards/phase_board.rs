//! Draws each node's phase, epoch and history on a board beside the cluster, for a protocol that has phases.

use std::cmp::Ordering;

use leptos::prelude::*;
use netsplit_view::facts::phase_board::{HistoryEntry, PhaseBoard, PhaseRow};

use crate::ui::kit::url_parameters::Query;
use crate::ui::playground::run_state::{RunState, use_run_state};

/// With more nodes than this, each has only one line.
const MAX_FULL_ROWS: usize = 5;

/// The board that this stage shows, if any. Interviews and comparisons need the room for their outcomes.
pub(crate) fn shown_phase_board(run_state: RunState) -> Option<PhaseBoard> {
    run_state.frame.track();
    let is_alone = run_state.id_prefix.is_empty() && run_state.comparison.read().is_none();
    let seen_by = is_alone.then(|| run_state.seen_by.get())?;
    let board = run_state.with_playback(|playback| PhaseBoard::from_cluster(playback.session().cluster(), seen_by));
    board.flatten().filter(|board| !board.rows.is_empty() && !Query::read().is_interview())
}

/// A column for each phase, and a row for each node.
#[component]
pub(crate) fn PhaseBoardView() -> impl IntoView {
    let run_state = use_run_state();
    let board = Memo::new(move |_| shown_phase_board(run_state));
    let count = Memo::new(move |_| board.read().as_ref().map_or(0, |it| it.rows.len()));
    let content = move || {
        let PhaseBoard { phases, rows, legend } = board.get()?;
        let names = phases.iter().map(|name| view! { <span>{*name}</span> }).collect_view();
        Some(view! {
            <div class="phase-names" aria-hidden="true">{names}</div>
            {rows.iter().map(|row| node_row(row, phases)).collect_view()}
            <p>{legend}</p>
        })
    };
    let is_crowded = move || count.get() > MAX_FULL_ROWS;
    view! {
        <Show when=move || count.get() != 0>
            <div
                class="board phase-board"
                class:one-line=is_crowded
                data-rows=move || count.get().to_string()
                role="group"
                aria-label="The phase and history of each node"
                tabindex="0"
            >
                {content}
            </div>
        </Show>
    }
}

/// A node's row, in its full and its short form. The style sheet shows the one that has room.
fn node_row(row: &PhaseRow, phases: &[&'static str]) -> AnyView {
    let cell = |at: usize| {
        let class = match (at + 1).cmp(&row.progress.len()) {
            Ordering::Less => "is-passed",
            Ordering::Equal => "is-current",
            Ordering::Greater => "is-ahead",
        };
        view! { <span class=class>{row.progress.get(at).cloned()}</span> }
    };
    let current = row.progress.len().checked_sub(1).map(|at| phases[at]);
    let steps: Vec<String> = phases.iter().zip(&row.progress).map(|(name, it)| format!("{name}: {it}")).collect();
    let absence = if row.awaits_start { "Not started" } else { "Down" };
    let remark = row.remark.filter(|_| row.entries.is_empty()).map(|text| view! { <small>{text}</small> });
    let track = match current {
        Some(_) => {
            let cells = (0..phases.len()).map(cell).collect_view();
            view! { <div class="phase-track" role="img" aria-label=steps.join(". ")>{cells}</div> }.into_any()
        }
        None => view! { <div class="phase-track">{absence}</div> }.into_any(),
    };
    view! {
        <div class="phase-row" class:is-down=current.is_none() role="group" aria-label=row.node.to_string()>
            <b>{row.node.to_string()}</b>
            {track}
            <span class="phase-name">{current.unwrap_or(absence)}</span>
            <span class="phase-summary">{row.summary.clone()}</span>
            <span class="phase-epoch"><span>"current "</span>{format!("epoch {}", row.epoch)}</span>
            <div class="transactions">{row.entries.iter().map(entry_view).collect_view()}{remark}</div>
        </div>
    }
    .into_any()
}

fn entry_view(HistoryEntry { id, text, state }: &HistoryEntry) -> AnyView {
    let (class, meaning) = state.class_and_label();
    let said = format!("{id}: {text}, {meaning}");
    view! {
        <span class=format!("is-{class}") role="img" aria-label=said.clone() title=said>
            <b>{text.clone()}</b>
            <span>{id.clone()}</span>
        </span>
    }
    .into_any()
}
