//! The stage as a world map: land, named regions, and leader lines to nodes that had to be drawn away from their sites.

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_view::layout::Rect;
use netsplit_view::map::{COAST_UNITS_PER_DEGREE, place_labels};

use super::layout_state::LayoutState;
use crate::ui::run_state::{RunState, use_run_state};
use crate::ui::text_width::Ruler;
use crate::ui::{fetch, new_window};

/// The coastline data. It is a separate file because only runs on a map need it.
const COASTLINE_FILE: &str = "./coast.txt";

/// Fetches the coastlines unless they are already loaded. Call it early if they may be needed offline. The map still
/// works without them.
pub(crate) fn fetch_coast(run_state: RunState) {
    if !run_state.coast.read_untracked().is_empty() {
        return;
    }
    spawn_local(async move {
        if let Ok(text) = fetch::text(COASTLINE_FILE).await {
            let lines = text.lines().filter(|line| !line.starts_with('#'));
            let _ = run_state.coast.try_set(lines.collect());
        }
    });
}

/// The world map behind the nodes; empty in a run without geographic locations.
#[component]
pub(super) fn MapLayer() -> impl IntoView {
    let placing = expect_context::<LayoutState>();
    let is_there = Memo::new(move |_| placing.layout.read().map.is_some());
    move || is_there.get().then(|| view! { <WorldMap /> })
}

/// Draws the world map: sea, land, named regions, and lines to nodes that are drawn away from their sites.
#[component]
fn WorldMap() -> impl IntoView {
    let (run_state, placing) = (use_run_state(), expect_context::<LayoutState>());
    fetch_coast(run_state);
    let edge: &'static str = if run_state.id_prefix.is_empty() { "sea" } else { "twin-sea" };
    let at = move || {
        let layout = placing.layout.read();
        let map = layout.map.clone().unwrap_or_default();
        format!("translate({:.1} {:.1}) scale({:.4})", map.origin.x, map.origin.y, map.scale / COAST_UNITS_PER_DEGREE)
    };
    let leads = move || {
        let layout = placing.layout.read();
        let leads = layout.map.iter().flat_map(|map| &map.leader_lines);
        leads.map(|(from, to)| format!("M{:.1} {:.1}L{:.1} {:.1}", from.x, from.y, to.x, to.y)).collect::<String>()
    };
    let places = move || {
        let (frame, layout) = (run_state.frame.read(), placing.layout.read());
        let sites: Vec<_> = frame.map.iter().flat_map(|map| &map.sites).map(|(_, site)| site).collect();
        let one = |place: netsplit_view::map::PlaceLabel| {
            let class = if place.is_used { "used" } else { "" };
            let name = place.name.clone();
            let text = place.label_centre.map(|at| view! { <text x=at.x y=at.y + 4.0>{name}</text> });
            view! { <g class=class data-place=place.name><circle cx=place.at.x cy=place.at.y r="2.5"></circle>{text}</g> }
        };
        // Names of places in use are bold.
        place_labels(&layout, &sites, &|name| Ruler(12.0).bold_width(name)).into_iter().map(one).collect_view()
    };
    view! {
        <g class="map" aria-hidden="true">
            {move || placing.layout.read().map.as_ref().map(|map| {
                let Rect { x, y, width, height } = map.bounds;
                // A stage without a size, as in a hidden frame, can give the map a negative height.
                let height = height.max(0.0);
                let round = 1.75 * placing.layout.read().font_size;
                view! {
                    <rect class="sea" x=x y=y width=width height=height rx=round></rect>
                    <clipPath id=edge><rect x=x y=y width=width height=height rx=round></rect></clipPath>
                }
            })}
            <g clip-path=format!("url(#{edge})")><path class="land" transform=at d=move || run_state.coast.get()></path></g>
            <path class="lead" d=leads></path>
            {places}
        </g>
    }
}

/// A link to the source of the map's round-trip times; empty without a map.
pub(super) fn latency_source_link(placing: LayoutState) -> impl IntoView {
    let run_state = use_run_state();
    // A shorter map has no room for it.
    let is_there = Memo::new(move |_| placing.layout.read().map.as_ref().is_some_and(|map| map.bounds.height >= 180.0));
    // In the southern Pacific, where nobody is.
    let corner =
        move || placing.layout.read().map.as_ref().map(|map| (map.bounds.x + 12.0, map.bounds.bottom() - 30.0));
    let link = move || {
        view! {
            <a
                class="source"
                style:left=move || corner().map(|(left, _)| format!("{left:.0}px"))
                style:top=move || corner().map(|(_, top)| format!("{top:.0}px"))
                href="https://learn.microsoft.com/azure/networking/azure-network-latency"
                target="_blank"
                rel="noopener noreferrer"
                title="Round trips between Azure regions are medians published by Microsoft, July 2026. Elsewhere they \
                       are estimated from the distance: 1.9 times as long as light takes through glass, because cables \
                       make detours."
                on:click=move |event| new_window::handle_click(run_state, &event)
            >
                "Azure medians, July 2026"
            </a>
        }
    };
    move || is_there.get().then(link)
}
