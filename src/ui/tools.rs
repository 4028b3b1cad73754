//! The tools: what a click on a node does. Every tool's action is also in the node's menu.

use leptos::prelude::*;
use netsplit_session::lesson::Tool as Asked;

use crate::ui::deferred::use_whole;
use crate::ui::icon::Icon;
use crate::ui::interventions::heal_all;
use crate::ui::lab::{Dialog, Tool, use_lab};
use crate::ui::lessons::{has_no_tools, is_cued, offers};
use crate::ui::popover::Popover;

const TOOLS: [(Tool, &str, &str, &str); 5] = [
    (Tool::Knife, "knife", "Cut", "Drag across cables to cut them"),
    (Tool::Crash, "power", "Crash", "Click a server to crash it or start it again"),
    (Tool::Freeze, "freeze", "Freeze", "Click a server to freeze it or let it continue"),
    (Tool::Clock, "clock", "Clock", "Click a server to set its clock half a second ahead"),
    (Tool::Write, "write", "Write", "Click a server to write through it"),
];

/// The tools of a window that has no room for them: a key beside Play.
#[component]
pub(crate) fn ToolsKey() -> impl IntoView {
    let (lab, whole) = (use_lab(), use_whole());
    let is_open = RwSignal::new(false);
    let is_offered = Memo::new(move |_| whole.is_here() && !lab.is_plain.get() && !has_no_tools(lab));
    let is_cued = move || lab.guided.cue.get() == Some(Asked::Partition) || TOOLS.iter().any(|it| is_cued(lab, it.0));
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

#[component]
pub(crate) fn Tools() -> impl IntoView {
    let lab = use_lab();
    let tools = TOOLS.map(|(tool, icon, name, help)| {
        let is_in_hand = Memo::new(move |_| lab.tool.get() == tool);
        view! {
            <button
                type="button"
                title=help
                hidden=move || !offers(lab, tool)
                class:cue=move || is_cued(lab, tool)
                class:more=tool == Tool::Write
                aria-pressed=move || if is_in_hand.get() { "true" } else { "false" }
                on:click=move |_| lab.tool.set(if is_in_hand.get_untracked() { Tool::Move } else { tool })
            >
                <Icon name=icon />
                <span>{name}</span>
            </button>
        }
    });
    view! {
        <div class="tools" role="group" aria-label="Tools" hidden=move || has_no_tools(lab)>
            {tools.into_iter().collect_view()}
            <button type="button" class="more" hidden=move || !lab.allows(Asked::Partition) class:cue=move || lab.guided.cue.get() == Some(Asked::Partition) title="Choose who is on which side of a split" on:click=move |_| lab.dialog.set(Some(Dialog::Partition))>
                <Icon name="split" />
                <span>"Split"</span>
            </button>
            <button type="button" class="more" title="Repair every cut or flapping link" hidden=move || !lab.allows(Asked::Heal) on:click=move |_| heal_all(lab)>
                <Icon name="heal" />
                <span>"Mend"</span>
            </button>
        </div>
    }
}
