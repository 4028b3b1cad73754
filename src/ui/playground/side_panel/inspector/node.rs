//! The top of the inspector for a selected node: the table of all logs, and buttons for the node's faults.

use leptos::prelude::*;
use netsplit_session::lesson::Tool;
use netsplit_sim::base::{NodeId, SimTime};
use netsplit_sim::protocol::AdminCommand;
use netsplit_sim::sim::Command;
use netsplit_view::facts::DisplayRole;
use netsplit_view::panels::inspector::{LogSlot, LogTable, LogTableRow};
use netsplit_view::stage::LinkState;

use crate::ui::playground::interventions;
use crate::ui::playground::run_state::{RunState, use_run_state};

/// A button's label and action; `None` while it doesn't apply to the node, or a lesson doesn't allow it.
type NodeAction = Option<(&'static str, fn(RunState, NodeId))>;

/// The table of logs, in protocols that have them, and the buttons for the faults of `node`.
#[component]
pub(super) fn NodeSummary(node: NodeId) -> impl IntoView {
    let run_state = use_run_state();
    let table = Memo::new(move |_| {
        let frame = run_state.frame.get();
        run_state.with_playback(|playback| LogTable::at_cursor(playback, &frame, node)).flatten()
    });
    let labels = Memo::new(move |_| actions(run_state, node).map(|action| action.map(|(label, _)| label)));
    // Each button stays the same element when its label changes, so that it keeps the focus.
    let button = move |at: usize| {
        let press = move |_| untrack(|| actions(run_state, node))[at].iter().for_each(|(_, act)| act(run_state, node));
        let label = move || labels.read()[at];
        view! { <button type="button" class="go quiet" hidden=move || label().is_none() on:click=press>{label}</button> }
    };
    view! {
        {move || table.get().map(|table| table_view(table, node))}
        <div class="node-actions" role="group" aria-label=format!("Faults of {node}")>{(0..4).map(button).collect_view()}</div>
    }
}

/// What each of the four buttons does to a node in its current state. Tracked.
fn actions(run_state: RunState, node: NodeId) -> [NodeAction; 4] {
    let frame = run_state.frame.get();
    let Some(now) = frame.node(node).filter(|now| !now.is_hidden) else { return [None; 4] };
    let is_down = now.role == DisplayRole::Down;
    let mut links = frame.links.iter().filter(|link| link.from == node.into() || link.to == node.into());
    let is_isolated = links.all(|link| link.state == LinkState::Cut);
    let changes_members = run_state.scenario().is_some_and(|scenario| scenario.system.changes_members());
    let is_member = changes_members && now.role != DisplayRole::Storage && frame.nodes.len() > 1;
    let when = |applies: bool, tool: Tool, label: &'static str, act: fn(RunState, NodeId)| {
        (applies && run_state.allows(tool)).then_some((label, act))
    };
    let crash_tool = if is_down { Tool::Restart } else { Tool::Crash };
    // A node that is crashed or paused at 0 s has already sent its first messages, which is rarely what the user means.
    let is_at_start = run_state.with_playback(|it| it.session().now().time == SimTime::ZERO) == Some(true);
    [
        when(true, crash_tool, now.power_label(), interventions::toggle_crash),
        if is_at_start && !now.is_paused && interventions::can_start_late(run_state, node) {
            Some(("Start late", interventions::start_late))
        } else {
            when(!is_down, Tool::Pause, if now.is_paused { "Resume" } else { "Pause" }, interventions::toggle_freeze)
        },
        match is_isolated {
            true => when(frame.nodes.len() > 1, Tool::Isolate, "Reconnect", |run_state, node| {
                interventions::reconnect(run_state, node.into());
            }),
            false => {
                when(true, Tool::Isolate, "Isolate", |run_state, node| run_state.apply(Command::Isolate(node.into())))
            }
        },
        match now.is_removed {
            true => {
                when(is_member, Tool::Nodes, "Add", |run_state, node| order(run_state, AdminCommand::AddServer(node)))
            }
            false => when(is_member, Tool::Nodes, "Remove", |run_state, node| {
                order(run_state, AdminCommand::RemoveServer(node))
            }),
        },
    ]
}

/// Sends an administrative command to the current leader.
fn order(run_state: RunState, order: AdminCommand) {
    run_state.apply(&Command::Order { node: None, order });
}

/// Draws the table of logs, with the row of the `selected` node marked.
fn table_view(table: LogTable, selected: NodeId) -> impl IntoView {
    let prefix = table.term_prefix;
    let cell = move |slot: LogSlot| {
        let (class, value, term, state) = match slot {
            LogSlot::Entry(entry) => {
                let (class, state) =
                    if entry.is_committed { ("", "") } else { (" uncommitted", ", not known to be committed") };
                let class = format!("{}{class}", entry.hue.class());
                match entry.is_noop {
                    true => (class, String::new(), "no-op".to_owned(), state),
                    false => (class, entry.text, format!(" {prefix}{}", entry.term), state),
                }
            }
            LogSlot::Empty => (String::new(), String::new(), String::new(), "no entry"),
            LogSlot::NotShown => (String::new(), String::new(), "…".to_owned(), "not shown"),
        };
        view! { <td class=class><b>{value}</b>{term}<span class="unseen">{state}</span></td> }
    };
    let row = move |LogTableRow { node, slots, role }| {
        view! {
            <tr class:picked={node == selected}>
                <th scope="row">{node.to_string()}</th> {slots.into_iter().map(cell).collect_view()} <td>{role}</td>
            </tr>
        }
    };
    let columns = table.headings.into_iter().chain(["Role".to_owned()]);
    view! {
        <p class="log-note">{table.note}</p>
        <table class="log-table">
            <thead><tr>{columns.map(|name| view! { <th scope="col">{name}</th> }).collect_view()}</tr></thead>
            <tbody>{table.rows.into_iter().map(row).collect_view()}</tbody>
        </table>
    }
}
