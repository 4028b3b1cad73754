//! The stage: the sheet with its servers, wires and people as SVG that can be clicked and focused, and messages on a canvas above it. Owns
//! what is drawn and where the pointer is; `interventions` knows what a gesture does.

mod carried;
mod clients;
pub(crate) mod gestures;
mod guess;
mod keyboard_navigation;
mod lights;
mod links;
mod map;
mod messages;
mod nodes;
pub(crate) mod placing;
mod rules_off;
mod shapes;
mod sheet;
mod siblings;
mod texts;
mod zoom;

use crate::ui::clock_board::Clocks;
use crate::ui::context_menu::Menu;
use crate::ui::deferred::use_whole;
use crate::ui::first_screen::home::KnifeHint;
use crate::ui::lab::use_lab;
use crate::ui::lanes::reasons;
use crate::ui::locks::LockBoard;
use crate::ui::log_board::Logs;
use carried::Carried;
use clients::Clients;
pub(crate) use gestures::{EDGE, Gestures, Opened};
pub(crate) use keyboard_navigation::focus_on;
use leptos::html::Div;
use leptos::prelude::*;
use leptos::svg::Svg;

use lights::Lights;
use links::Links;
use map::MapGround;
pub(crate) use map::fetch_coast;
use messages::Messages;
use nodes::Nodes;
use placing::Placing;
pub(crate) use rules_off::RulesOff;
use shapes::Shapes;
use sheet::{Handle, Sheet};
use siblings::Siblings;
use texts::Texts;

/// The stage. It fills the box that it is given.
#[component]
pub(crate) fn Stage() -> impl IntoView {
    let (lab, whole) = (use_lab(), use_whole());
    let ground = NodeRef::<Div>::new();
    let svg = NodeRef::<Svg>::new();
    let placing = Placing::new(lab, ground);
    provide_context(placing);
    let gestures = Gestures::new(lab, placing, svg);
    provide_context(gestures);
    let summary = Memo::new(move |_| match lab.guided.hides_outcomes.get() {
        true => lab.frame.read().summary_before_answer(),
        false => lab.frame.read().summary.clone(),
    });
    let id = move |part: &str| format!("{}stage-{part}", lab.prefix);
    let view_box = move || {
        let size = placing.size.get();
        format!("0 0 {} {}", size.width, size.height)
    };
    let text = Memo::new(move |_| placing.layout.read().text);
    let is_tall = Memo::new(move |_| placing.layout.read().is_tall);
    view! {
        <section class="stage" aria-labelledby=id("heading")>
            <h2 id=id("heading") class="unseen">{if lab.prefix.is_empty() { "Cluster" } else { "Second run" }}</h2>
            <p id=id("summary") class="unseen">{summary}</p>
            <p id=id("help") class="unseen">
                "Arrow keys go from node to node, square brackets through its links. Enter opens actions, Space cuts or heals a link."
            </p>
            <LockBoard />
            <Clocks />
            <Logs />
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
                    class=move || gestures.in_hand()
                    on:pointerdown=move |event| gestures.down(&event)
                    on:pointermove=move |event| gestures.moved(&event)
                    on:pointerup=move |event| gestures.up(&event)
                    on:pointercancel=move |_| gestures.cancel()
                    on:pointerleave=move |_| gestures.hover(None)
                    on:contextmenu=move |event| gestures.context_menu(&event)
                    on:wheel=move |event| gestures.wheel(&event)
                    on:keydown=move |event| keyboard_navigation::pressed(lab, placing, gestures, &event)
                >
                    <MapGround /> <Sheet />
                    <Links /> <Lights />
                    <Shapes /> <Texts /> <Nodes /> <Clients />
                    <Carried /> <Handle /> {move || reasons::on_stage(&lab.reasons.read(), &placing.layout.read())}
                    <path class="stroke" d=move || gestures.stroke_path() />
                </svg>
                <Messages />
                <KnifeHint />
            </div></div>
            <Show when=move || whole.is_here()>
                <Menu />
                {map::source(placing)}
                <Siblings />
            </Show>
        </section>
    }
}
