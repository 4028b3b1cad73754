//! The controls in the side panel with which users set up a diagram of their own: nodes, names, a cut, balances and channels.

use leptos::prelude::*;
use netsplit_guide::settings::prepare_blank_diagram;
use netsplit_session::lesson::Scenario;
use netsplit_sim::base::{NodeId, SimTime};
use netsplit_sim::protocol::Edit;
use netsplit_sim::sim::Extra;
use netsplit_view::space_time::editing::{Spot, dollars};
use netsplit_view::space_time::{Bank, Selection};

use super::{apply, current, is_free, with_editor};
use crate::ui::playground::run_state::RunState;
use crate::ui::playground::side_panel::settings::run_again::{report_problems, rerun_with, run_again};
use crate::ui::playground::side_panel::setup::NodeStepper;

/// Replaces the run by one with empty lines. Undo brings it back.
pub(super) fn start_from_empty_lines(run_state: RunState) {
    run_state.selected_events.set(Selection::default());
    run_state.queue_change(move |_| {
        Box::pin(async move {
            match run_state.with_playback(|playback| prepare_blank_diagram(playback.session())) {
                Some(Ok(prepared)) => run_again(run_state, prepared, &[]).await,
                Some(Err(problems)) => report_problems(run_state, &problems),
                None => {}
            }
        })
    });
}

/// Whether the user draws this diagram's events, as opposed to only delaying and losing its messages. Tracked.
pub(super) fn is_own(run_state: RunState) -> bool {
    is_free(run_state) && current(run_state).is_some_and(|diagram| diagram.tools.between_lines.is_some())
}

pub(super) fn controls(run_state: RunState) -> impl IntoView {
    let is_own = Memo::new(move |_| is_own(run_state));
    let can_annotate = Memo::new(move |_| current(run_state).is_some_and(|diagram| diagram.tools.can_annotate));
    let bank = Memo::new(move |_| current(run_state)?.bank.clone());
    let has_bank = Memo::new(move |_| bank.read().is_some());
    view! {
        <Show when=move || is_own.get()>
            <div class="diagram-controls">
                <NodeStepper />
                {move || can_annotate.get().then(|| annotation_buttons(run_state))}
                {move || has_bank.get().then(|| bank_controls(run_state, bank))}
            </div>
        </Show>
    }
}

fn annotation_buttons(run_state: RunState) -> impl IntoView {
    let names = Memo::new(move |_| with_editor(run_state, &*current(run_state)?, |editor| Some(editor.name_all())));
    let name_all = move |_| run_state.apply_together(names.get_untracked().into_iter().flatten().map(Extra::Draw));
    let cut = Memo::new(move |_| {
        with_editor(run_state, &*current(run_state)?, |editor| match editor.schedule.cut() {
            [] => Some(editor.cut_at(Spot { node: NodeId(1), at: SimTime(editor.end.0 / 2) })),
            _ => Some(Edit::RemoveCut),
        })
    });
    view! {
        <div class="setup-row">
            <button type="button" class="go quiet" disabled=move || names.read().as_ref().is_none_or(Vec::is_empty) on:click=name_all>
                "Name all events"
            </button>
            <button type="button" class="go quiet" on:click=move |_| cut.get_untracked().into_iter().for_each(|edit| apply(run_state, edit))>
                {move || if cut.get() == Some(Edit::RemoveCut) { "Remove the cut" } else { "Draw a cut" }}
            </button>
        </div>
        <p class="detail">
            {move || match cut.get() {
                Some(Edit::RemoveCut) => "Drag the cut’s handle on each line, or select a point and press Cut here.",
                _ => "Select an event to type its name.",
            }}
        </p>
    }
}

/// A row for each node, with its opening balance and its outgoing channels.
fn bank_controls(run_state: RunState, bank: Memo<Option<Bank>>) -> impl IntoView {
    let count = Memo::new(move |_| bank.read().as_ref().map_or(0, |it| it.balances.len()));
    let nodes = move || (0..count.get()).map(NodeId::from_slot);
    let row = move |from: NodeId| {
        let channels =
            nodes().map(|to| view! { <td>{(from != to).then(|| channel_box(run_state, bank, (from, to)))}</td> });
        view! { <tr><th scope="row">{from.to_string()}</th> <td>{balance_field(run_state, bank, from)}</td> {channels.collect_view()}</tr> }
    };
    let another = move |_| {
        let edit = untrack(|| with_editor(run_state, &*current(run_state)?, |editor| editor.another_snapshot()));
        edit.into_iter().for_each(|edit| apply(run_state, edit));
    };
    view! {
        <table class="bank">
            <thead>
                <tr><td rowspan="2"></td> <th rowspan="2" scope="col">"Opening balance"</th> <th colspan=count scope="colgroup">"Has a channel to"</th></tr>
                <tr>{move || nodes().map(|to| view! { <th scope="col">{to.to_string()}</th> }).collect_view()}</tr>
            </thead>
            <tbody>{move || nodes().map(row).collect_view()}</tbody>
        </table>
        <div class="setup-row">
            <p class="detail">"To change an amount, select the dot where it is sent."</p>
            <button type="button" class="go quiet" on:click=another>"New snapshot"</button>
        </div>
    }
}

fn balance_field(run_state: RunState, bank: Memo<Option<Bank>>, node: NodeId) -> impl IntoView {
    let balance = move || bank.read().as_ref().and_then(|it| it.balances.get(node.slot())).map(u32::to_string);
    let enter = move |event| {
        let typed = dollars(&event_target_value(&event)).filter(|it| *it <= Bank::BALANCE_MAX);
        let Some((typed, Bank { with_balance, .. })) = typed.zip(bank.get_untracked()) else {
            event_target::<web_sys::HtmlInputElement>(&event).set_value(&untrack(balance).unwrap_or_default());
            return run_state
                .notice
                .set(Some("Nothing changed: a balance is a whole number from $0 to $1,000".to_owned()));
        };
        rerun_with(run_state, move |it| Scenario { system: with_balance(it, node, typed), ..it.clone() });
    };
    view! { <input inputmode="numeric" aria-label=format!("Opening balance of {node}") prop:value=balance on:change=enter /> }
}

fn channel_box(run_state: RunState, bank: Memo<Option<Bank>>, channel: (NodeId, NodeId)) -> impl IntoView {
    let is_there = move || bank.read().as_ref().is_some_and(|it| it.channels.contains(&channel));
    let toggle = move |event| {
        let (Some(Bank { with_channel, .. }), is_on) = (bank.get_untracked(), event_target_checked(&event)) else {
            return;
        };
        rerun_with(run_state, move |it| Scenario { system: with_channel(it, channel, is_on), ..it.clone() });
    };
    view! { <input type="checkbox" aria-label=format!("Channel from {} to {}", channel.0, channel.1) prop:checked=is_there on:change=toggle /> }
}
