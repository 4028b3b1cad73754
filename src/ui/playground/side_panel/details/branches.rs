//! Lists the run's branches, with a way back to each. Intervening in the past creates a branch, and so does undo.

use leptos::prelude::*;
use netsplit_session::session::{Branch, BranchId};

use crate::ui::kit::time_labels;
use crate::ui::playground::run_state::{RunState, use_run_state};

/// A row in the list of a run's branches: the alternative timelines created by intervening in the past or undoing.
#[derive(Clone, Debug, PartialEq, Eq)]
struct BranchListing {
    id: BranchId,
    name: String,
    description: String,
    is_active: bool,
}

/// Lists the run's branches (alternative timelines created by intervening in the past or undoing).
#[component]
pub(super) fn BranchesPanel() -> impl IntoView {
    let run_state = use_run_state();
    let turn = Memo::new(move |_| run_state.status.get().revision);
    let branches = Memo::new(move |_| {
        turn.get();
        list_branches(run_state)
    });
    view! {
        <p class="detail">"A new branch starts when you undo, or go back in time and do something else. Your earlier \
                           tries stay listed here."</p>
        {move || branches.get().into_iter().map(|branch| view! { <BranchRow branch /> }).collect_view()}
    }
}

/// The name and description of each of the run's branches (alternative timelines), and which is active.
fn list_branches(run_state: RunState) -> Vec<BranchListing> {
    let all = run_state.with_playback(|playback| {
        let session = playback.session();
        let active = session.active_branch().id();
        let branches = session.branches();
        branches
            .iter()
            .map(|branch| BranchListing {
                id: branch.id(),
                name: branch.name().to_owned(),
                description: describe_branch(branch, branches),
                is_active: branch.id() == active,
            })
            .collect()
    });
    all.unwrap_or_default()
}

/// Describes a branch of the run: where it forked from its parent in `all`, its number of actions, and how far it
/// played.
fn describe_branch(branch: &Branch, all: &[Branch]) -> String {
    let commands = match branch.commands().len() {
        0 => "nothing done".to_owned(),
        1 => "1 action".to_owned(),
        count => format!("{count} actions"),
    };
    let end = time_labels::format_time(branch.furthest().time);
    match branch.parent() {
        Some((parent, at)) => {
            let name = all.iter().find(|other| other.id() == parent).map_or("another", Branch::name);
            format!("left {name} at {}; {commands}; played up to {end}", time_labels::format_time(at.time))
        }
        None => format!("{commands}; played up to {end}"),
    }
}

/// One branch of the run in the list: the active one can be renamed, and the others have a button to switch to them.
#[component]
fn BranchRow(branch: BranchListing) -> impl IntoView {
    let run_state = use_run_state();
    let BranchListing { id, name, description: about, is_active } = branch;
    let go = move |_| {
        if let Some(Err(error)) = run_state.update(|playback| playback.switch_to(id)) {
            run_state.notice.set(Some(format!("Nothing changed: {error}")));
        }
    };
    let rename = move |event| {
        let name = event_target_value(&event);
        if !name.trim().is_empty() {
            run_state.update(|playback| playback.rename_branch(name.trim()));
        }
    };
    view! {
        <section class="branch" class:active=is_active>
            {if is_active {
                view! { <input type="text" maxlength="40" aria-label="Name of this branch" prop:value=name.clone() on:change=rename /> }.into_any()
            } else {
                view! { <p class="name">{name.clone()}</p> }.into_any()
            }}
            <p class="detail">{is_active.then_some("You are here: ")} {about}</p>
            {(!is_active).then(|| view! { <button type="button" class="chip" aria-label=format!("Go there, to {name}") on:click=go>"Go there"</button> })}
        </section>
    }
}
