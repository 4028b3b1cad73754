//! The sheet as a map: land, regions with their names, and lines to those who had to stand beside their places.

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_view::layout::Rect;
use netsplit_view::map::{COAST_UNITS, names};

use super::placing::Placing;
use crate::ui::lab::{Lab, use_lab};
use crate::ui::text_width::Ruler;
use crate::ui::{fetch, new_window};

/// The coast lines, beside the page: only runs on a map need them.
const COAST: &str = "./coast.txt";

/// Fetches the coast lines, unless they are here. Who may need them without a network asks beforehand. Without them, a map still says
/// where everybody is.
pub(crate) fn fetch_coast(lab: Lab) {
    if !lab.coast.read_untracked().is_empty() {
        return;
    }
    spawn_local(async move {
        if let Ok(text) = fetch::text(COAST).await {
            let lines = text.lines().filter(|line| !line.starts_with('#'));
            let _ = lab.coast.try_set(lines.collect());
        }
    });
}

/// The map; nothing in a run without places.
#[component]
pub(super) fn MapGround() -> impl IntoView {
    let placing = expect_context::<Placing>();
    let is_there = Memo::new(move |_| placing.layout.read().map.is_some());
    move || is_there.get().then(|| view! { <Ground /> })
}

#[component]
fn Ground() -> impl IntoView {
    let (lab, placing) = (use_lab(), expect_context::<Placing>());
    fetch_coast(lab);
    let edge: &'static str = if lab.prefix.is_empty() { "sea" } else { "twin-sea" };
    let at = move || {
        let layout = placing.layout.read();
        let map = layout.map.clone().unwrap_or_default();
        format!("translate({:.1} {:.1}) scale({:.4})", map.corner.x, map.corner.y, map.scale / COAST_UNITS)
    };
    let leads = move || {
        let layout = placing.layout.read();
        let leads = layout.map.iter().flat_map(|map| &map.leads);
        leads.map(|(from, to)| format!("M{:.1} {:.1}L{:.1} {:.1}", from.x, from.y, to.x, to.y)).collect::<String>()
    };
    let places = move || {
        let (frame, layout) = (lab.frame.read(), placing.layout.read());
        let sites: Vec<_> = frame.map.iter().flat_map(|map| &map.sites).map(|(_, site)| site).collect();
        let one = |place: netsplit_view::map::Named| {
            let class = if place.is_used { "used" } else { "" };
            let name = place.name.clone();
            let text = place.text.map(|at| view! { <text x=at.x y=at.y + 4.0>{name}</text> });
            view! { <g class=class data-place=place.name><circle cx=place.at.x cy=place.at.y r="2.5"></circle>{text}</g> }
        };
        // Names of places in use are bold.
        names(&layout, &sites, &|name| Ruler(12.0).bold(name)).into_iter().map(one).collect_view()
    };
    view! {
        <g class="map" aria-hidden="true">
            {move || placing.layout.read().map.as_ref().map(|map| {
                let Rect { x, y, width, height } = map.sheet;
                // A stage without a size, as in a hidden frame, has no sheet.
                let height = height.max(0.0);
                let round = 1.75 * placing.layout.read().text;
                view! {
                    <rect class="sea" x=x y=y width=width height=height rx=round></rect>
                    <clipPath id=edge><rect x=x y=y width=width height=height rx=round></rect></clipPath>
                }
            })}
            <g clip-path=format!("url(#{edge})")><path class="land" transform=at d=move || lab.coast.get()></path></g>
            <path class="lead" d=leads></path>
            {places}
        </g>
    }
}

/// Where the round trips on a map are from; nothing without a map.
pub(super) fn source(placing: Placing) -> impl IntoView {
    let lab = use_lab();
    // A map that is lower has no room for it.
    let is_there = Memo::new(move |_| placing.layout.read().map.as_ref().is_some_and(|map| map.sheet.height >= 180.0));
    // In the southern Pacific, where nobody is.
    let corner = move || placing.layout.read().map.as_ref().map(|map| (map.sheet.x + 12.0, map.sheet.bottom() - 30.0));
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
                on:click=move |event| new_window::follow(lab, &event)
            >
                "Azure medians, July 2026"
            </a>
        }
    };
    move || is_there.get().then(link)
}
