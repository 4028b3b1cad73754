//! Draws the board of terms and logs when a lesson step asks for it. It updates with simulated time rather than with
//! events, because election timeouts run down between events.

use leptos::prelude::*;
use netsplit_session::lesson::Panel;
use netsplit_view::facts::log_board::{LogBoard, LogBoardEntry, LogBoardRole, LogBoardRow};

use crate::ui::playground::run_state::use_run_state;

/// A table of each Raft node's term, vote and election timeout, or of its log, shown when a lesson step asks for it.
#[component]
pub(crate) fn LogBoardView() -> impl IntoView {
    let run_state = use_run_state();
    let has = move |panel| run_state.guided.panels.read().contains(&panel);
    let board = Memo::new(move |_| {
        (has(Panel::Terms) || has(Panel::Logs)).then_some(())?;
        run_state.status.track();
        run_state.frame.track();
        let seen_by = run_state.seen_by.get();
        run_state.with_playback(|playback| LogBoard::from_cluster(playback.session().cluster(), seen_by)).flatten()
    });
    let (is_there, has_logs) = (Memo::new(move |_| board.read().is_some()), Memo::new(move |_| has(Panel::Logs)));
    let has_indexes = RwSignal::new(false);
    let table = move || {
        let board = board.get()?;
        let named = |name: &'static str| view! { <th scope="col">{name}</th> }.into_any();
        let heading: Vec<AnyView> = if has_logs.get() {
            let longest = board.rows.iter().map(|row| row.log.len()).max().unwrap_or(0);
            let numbers =
                (board.first_index..).take(longest).map(|index| view! { <span>{index}</span> }).collect_view();
            let log = view! { <th scope="col"><div>{numbers}<span class="unseen">"log"</span></div></th> }.into_any();
            let indexes = ["next", "match"].into_iter().filter(|_| has_indexes.get()).map(named);
            [named("log index"), log].into_iter().chain(indexes).collect()
        } else {
            ["node", "term", "voted for", "timeout"].map(named).into()
        };
        let row = |it: &LogBoardRow| node_row(it, board.first_index, has_logs.get(), has_indexes.get());
        let mut terms = board.rows.iter().flat_map(|row| &row.log).flatten().map(|entry| entry.term);
        let has_terms = terms.next().is_some_and(|first| terms.any(|term| term != first));
        Some(view! {
            <table class:has-terms=has_terms>
                <thead><tr>{heading}</tr></thead>
                <tbody>{board.rows.iter().map(row).collect_view()}</tbody>
            </table>
        })
    };
    view! {
        <Show when=move || is_there.get()>
            <div class="board logs" role="group" aria-label="The state of each node" tabindex="0">
                {table}
                <label hidden=move || !has_logs.get()>
                    <input type="checkbox" prop:checked=has_indexes on:change=move |event| has_indexes.set(event_target_checked(&event)) />
                    "Next and match index"
                </label>
            </div>
        </Show>
    }
}

/// One node's table row: its log from index `first` if `has_logs` (with next and match index if `has_indexes`), or else
/// its term, vote and timeout.
fn node_row(row: &LogBoardRow, first: u64, has_logs: bool, has_indexes: bool) -> AnyView {
    let cell = |text: String| view! { <td>{text}</td> }.into_any();
    // The term board shows vote counts, and the log board shows replica counts.
    let counts = row
        .quorum_progress
        .clone()
        .filter(|_| has_logs == (row.role == LogBoardRole::Leader))
        .map(|counts| view! { <b class="counts-now">{counts}</b> });
    let cells = if has_logs {
        let entries = (first..).zip(&row.log).map(|(index, cell)| log_entry_view(index, cell.as_ref()));
        let (next, matched) =
            row.progress.map(|(next, matched)| (next.to_string(), matched.to_string())).unwrap_or_default();
        let indexes = [next, matched].into_iter().filter(|_| has_indexes).map(cell);
        let counts = counts.filter(|_| !has_indexes);
        [view! { <td><div>{entries.collect_view()} {counts}</div></td> }.into_any()]
            .into_iter()
            .chain(indexes)
            .collect()
    } else {
        let bar = row.timeout_percent.map(
            |left| view! { <i role="img" aria-label=format!("{left} % left") style:width=format!("{left}%")></i> },
        );
        let vote = row.voted_for.map(|node| node.to_string()).unwrap_or_default();
        vec![
            cell(row.term.to_string()),
            view! { <td>{vote} " " {counts}</td> }.into_any(),
            view! { <td class="patience">{bar}</td> }.into_any(),
        ]
    };
    let (class, label) = row.role.class_and_label();
    view! { <tr class=class><th scope="row"><b>{row.node.to_string()}</b> " " {label}</th>{cells}</tr> }.into_any()
}

/// One Raft log entry as a cell that shows whether it is committed; a blank cell for `None`.
fn log_entry_view(index: u64, cell: Option<&LogBoardEntry>) -> AnyView {
    let Some(LogBoardEntry { term, text, is_committed }) = cell else {
        return view! { <span class="entry gone"></span> }.into_any();
    };
    let state = if *is_committed { "committed" } else { "not committed, as far as this node knows" };
    let said = format!("entry {index} of term {term}: {}, {state}", if text.is_empty() { "empty" } else { text });
    view! { <span class="entry" class:committed=*is_committed role="img" aria-label=said.clone() title=said>{if text.is_empty() { "–".to_owned() } else { text.clone() }} <small>"t" {*term}</small></span> }
        .into_any()
}
