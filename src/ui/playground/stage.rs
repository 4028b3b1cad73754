//! The stage: nodes, links and clients as clickable, focusable SVG, with what moves on a canvas above. Owns what is drawn
//! and where the pointer is; `gestures` decides what a press does.

mod bands;
mod clients;
mod drag_preview;
pub(crate) mod gestures;
mod held_messages;
pub(super) mod highlights;
mod hints;
mod keyboard_navigation;
mod labels;
pub(crate) mod layout_state;
mod links;
mod map;
mod mechanisms;
mod motion;
mod node_cards;
mod nodes;
mod read_costs;
mod rules_off;
mod sheet;
mod siblings;
mod texts;
mod zoom;

use crate::ui::kit::deferred::use_deferred_mount;
use crate::ui::playground::boards::clock_board::ClockBoardView;
use crate::ui::playground::boards::locks::LockBoard;
use crate::ui::playground::boards::log_board::LogBoardView;
use crate::ui::playground::boards::partition_log::PartitionLogBoard;
use crate::ui::playground::boards::phase_board::PhaseBoardView;
use crate::ui::playground::context_menu::ContextMenu;
use crate::ui::playground::later::background_view;
use crate::ui::playground::run_state::{RunState, use_run_state};
use crate::ui::playground::side_panel::lanes::reasons;
use crate::ui::playground::space_time::{Part, diagram_or};
use bands::Bands;
use clients::{ClientCards, Clients};
use drag_preview::DragPreview;
pub(crate) use gestures::{Gestures, MENU_MARGIN, MenuPage, OpenMenu};
pub(crate) use keyboard_navigation::focus_on;
use leptos::html::Div;
use leptos::prelude::*;
use leptos::svg::Svg;

use held_messages::HeldMessages;
use labels::Labels;
use layout_state::LayoutState;
use links::Links;
use map::MapLabels;
pub(crate) use map::fetch_coast;
use mechanisms::{Mechanisms, visible_mechanisms};
use motion::MotionCanvas;
use node_cards::NodeCards;
use nodes::Nodes;
pub(crate) use rules_off::RulesOff;
use sheet::{HealHandle, Sheet};
use siblings::Siblings;
use texts::Texts;

/// The stage of any run. It fills the box that it is given.
#[component]
pub(crate) fn Stage() -> impl IntoView {
    diagram_or(Part::Stage, cluster_stage)
}

/// The interactive diagram of nodes, links, clients and messages.
fn cluster_stage() -> AnyView {
    let (run_state, mount) = (use_run_state(), use_deferred_mount());
    let ground = NodeRef::<Div>::new();
    let svg = NodeRef::<Svg>::new();
    let placing = LayoutState::new(run_state, ground);
    provide_context(placing);
    let gestures = Gestures::new(run_state, placing, svg);
    provide_context(gestures);
    gestures.listen_for_escape();
    let hints = hints::due_hints(run_state, placing, gestures);
    let id = move |part: &str| format!("{}stage-{part}", run_state.id_prefix);
    let view_box = move || {
        let size = placing.size.get();
        format!("0 0 {} {}", size.width, size.height)
    };
    let text = Memo::new(move |_| placing.layout.read().font_size);
    let is_tall = Memo::new(move |_| placing.layout.read().is_tall);
    view! {
        <section class="stage" aria-labelledby=id("heading")>
            <h2 id=id("heading") class="unseen">{if run_state.id_prefix.is_empty() { "Cluster" } else { "Second run" }}</h2>
            <p id=id("summary") class="unseen">{summary(run_state)}</p>
            <p id=id("help") class="unseen">
                "Arrow keys go from node to node, square brackets through its links. Enter opens actions, Space cuts or heals a link."
            </p>
            {background_view(|code| (code.stage.boards)())}
            <div class="window"><div
                class="ground"
                class:tall=is_tall
                node_ref=ground
                style:transform=move || gestures.zoom.get().style()
                style=("--name", move || format!("{:.1}px", text.get()))
            >
                <svg
                    node_ref=svg
                    role="group"
                    aria-labelledby=id("heading")
                    aria-describedby=format!("{} {}", id("summary"), id("help"))
                    viewBox=view_box
                    class=move || gestures.cursor_class()
                    on:pointerdown=move |event| gestures.on_pointer_down(&event)
                    on:pointermove=move |event| gestures.on_pointer_move(&event)
                    on:pointerup=move |event| gestures.on_pointer_up(&event)
                    on:pointercancel=move |_| gestures.cancel()
                    on:pointerleave=move |_| gestures.hover(None)
                    on:contextmenu=move |event| gestures.context_menu(&event)
                    on:wheel=move |event| gestures.on_wheel(&event)
                    on:keydown=move |event| keyboard_navigation::on_key_down(run_state, placing, gestures, &event)
                >
                    <Sheet />
                    <Links /> <Bands />
                    <Texts /> <Nodes /> <Clients />
                    <DragPreview /> <HealHandle /> {move || (run_state.later.run_code()?.stage.reason_badges)(run_state, placing)}
                    <path class="stroke" d=move || gestures.stroke_path() />
                </svg>
                {background_view(move |code| (code.stage.map_labels)(hints))}
                <Labels hints />
                <ClientCards />
                <MotionCanvas />
                <Mechanisms />
                {background_view(|code| (code.stage.overlays)())}
            </div></div>
            <Show when=move || mount.is_mounted()>
                <ContextMenu />
                {background_view(|code| (code.stage.siblings)())}
            </Show>
        </section>
    }
    .into_any()
}

/// The parts of the stage that are empty on the first screen, for [`RunCode`](super::later::runs::RunCode).
pub(crate) struct StageCode {
    boards: fn() -> AnyView,
    map_labels: fn(Memo<hints::Hints>) -> AnyView,
    overlays: fn() -> AnyView,
    siblings: fn() -> AnyView,
    reason_badges: fn(RunState, LayoutState) -> Option<AnyView>,
}

pub(crate) const CODE: StageCode = StageCode {
    boards: || {
        view! { <LockBoard /> <ClockBoardView /> <LogBoardView /> <PartitionLogBoard /> <PhaseBoardView /> }.into_any()
    },
    map_labels: |hints| view! { <MapLabels hints /> }.into_any(),
    overlays: || view! { <NodeCards /> <HeldMessages /> {map::latency_source_link(expect_context())} }.into_any(),
    siblings: || view! { <Siblings /> }.into_any(),
    reason_badges,
};

/// The badges that number the causes of a bad response, while there are any.
fn reason_badges(run_state: RunState, placing: LayoutState) -> Option<AnyView> {
    let reasons = run_state.reasons.read();
    (!reasons.is_empty()).then(|| {
        let layout = placing.layout.read();
        reasons::on_stage(&reasons, &layout, hints::covered_rects(&visible_mechanisms(run_state), &layout))
    })
}

/// The stage in a sentence or two, for screen readers.
fn summary(run_state: RunState) -> Memo<String> {
    Memo::new(move |_| match run_state.guided.hides_outcomes.get() {
        true => run_state.frame.read().summary_without_spoilers(),
        false => run_state.frame.read().summary.clone(),
    })
}
