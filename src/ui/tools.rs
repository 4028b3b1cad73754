//! The tools: what a click on a node does. Every tool's action is also in the node's menu.

use leptos::prelude::*;
use netsplit_session::lesson::Tool as Asked;

use crate::ui::deferred::use_deferred_mount;
use crate::ui::icon::Icon;
use crate::ui::interventions::heal_all;
use crate::ui::lessons::{has_no_tools, is_cued, is_tool_offered};
use crate::ui::popover::Popover;
use crate::ui::run_state::{Dialog, StageTool, use_run_state};

/// Each tool with its icon, label and tooltip.
const TOOLS: [(StageTool, &str, &str, &str); 5] = [
    (StageTool::Knife, "knife", "Cut", "Drag across cables to cut them"),
    (StageTool::Crash, "power", "Crash", "Click a server to crash it or start it again"),
    (StageTool::Freeze, "freeze", "Freeze", "Click a server to freeze it or let it continue"),
    (StageTool::Clock, "clock", "Clock", "Click a server to set its clock half a second ahead"),
    (StageTool::Write, "write", "Write", "Click a server to write through it"),
];

/// A button next to Play that opens the tools, in windows too narrow for the toolbar.
#[component]
pub(crate) fn ToolsButton() -> impl IntoView {
    let (run_state, mount) = (use_run_state(), use_deferred_mount());
    let is_open = RwSignal::new(false);
    let is_offered =
        Memo::new(move |_| mount.is_mounted() && !run_state.is_simplified.get() && !has_no_tools(run_state));
    let is_cued = move || {
        run_state.guided.cued_tool.get() == Some(Asked::Partition) || TOOLS.iter().any(|it| is_cued(run_state, it.0))
    };
    view! {
        <Show when=move || is_offered.get()>
            <div class="narrow" class:cue=is_cued on:click=move |event| {
                if event_target::<web_sys::Element>(&event).closest(".tools").is_ok_and(|tools| tools.is_some()) {
                    is_open.set(false);
                }
            }>
                <Popover name="Tools" label="Tools" face=|| view! { <Icon name="knife" /> } is_open><Tools /></Popover>
            </div>
        </Show>
    }
}

/// The toolbar: buttons that choose what the pointer does (cut, crash, freeze, skew a clock, write), and that partition
/// or heal the network.
#[component]
pub(crate) fn Tools() -> impl IntoView {
    let run_state = use_run_state();
    let tools = TOOLS.map(|(tool, icon, name, help)| {
        let is_in_hand = Memo::new(move |_| run_state.tool.get() == tool);
        view! {
            <button
                type="button"
                title=help
                hidden=move || !is_tool_offered(run_state, tool)
                class:cue=move || is_cued(run_state, tool)
                class:more=tool == StageTool::Write
                aria-pressed=move || if is_in_hand.get() { "true" } else { "false" }
                on:click=move |_| run_state.tool.set(if is_in_hand.get_untracked() { StageTool::Move } else { tool })
            >
                <Icon name=icon />
                <span>{name}</span>
            </button>
        }
    });
    view! {
        <div class="tools" role="group" aria-label="Tools" hidden=move || has_no_tools(run_state)>
            {tools.into_iter().collect_view()}
            <button type="button" class="more" hidden=move || !run_state.allows(Asked::Partition) class:cue=move || run_state.guided.cued_tool.get() == Some(Asked::Partition) title="Choose who is on which side of a split" on:click=move |_| run_state.dialog.set(Some(Dialog::Partition))>
                <Icon name="split" />
                <span>"Split"</span>
            </button>
            <button type="button" class="more" title="Repair every cut or flapping link" hidden=move || !run_state.allows(Asked::Heal) on:click=move |_| heal_all(run_state)>
                <Icon name="heal" />
                <span>"Mend"</span>
            </button>
        </div>
    }
}
