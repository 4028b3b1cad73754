//! In large clusters, nodes that agree are merged into one shape, with their shared value in the middle.

use std::fmt::Write;

use leptos::prelude::*;
use netsplit_sim::base::NodeSet;
use netsplit_view::layout::{Layout, NodeLayout, Point, SheetPiece};
use netsplit_view::sides::Side;
use netsplit_view::stage::{DiscContent, DisplayRole, Hue, side_size};

use super::layout_state::LayoutState;
use super::nodes::value_labels;
use super::sheet::common_hue;
use crate::ui::run_state::use_run_state;
use crate::ui::text_width::Ruler;

/// In large clusters, draws each group of agreeing nodes as one shape, and the node count of each side of a partition.
#[component]
pub(super) fn MergedShapes() -> impl IntoView {
    let (run_state, placing) = (use_run_state(), expect_context::<LayoutState>());
    let sets = Memo::new(move |_| placing.layout.read().merged_sets.clone());
    let sides = Memo::new(move |_| {
        let frame = run_state.frame.read();
        let counted = frame.sides.iter().filter(|side| side.total_voters > 0);
        counted.map(|side| (*side, common_hue(&frame, side.nodes))).collect::<Vec<(Side, Hue)>>()
    });
    view! {
        <g class="shapes" aria-hidden="true">
            <For each=move || sets.get() key=|set| *set children=|set| view! { <MergedShape set /> } />
            {move || majority_counters(&placing.layout.read(), &sides.read())}
        </g>
    }
}

/// In large majority-based clusters, shows below each side of a partition how many nodes it has, with a line at the
/// majority threshold.
fn majority_counters(layout: &Layout, sides: &[(Side, Hue)]) -> Vec<impl IntoView + use<>> {
    let count = |piece: &SheetPiece| {
        let (side, hue) = sides.iter().find(|(side, _)| side.nodes == piece.nodes)?;
        let (at, room) = layout.caption_slot(piece)?;
        let (words, step) = (side_size(side), 0.8 * layout.font_size);
        let (dots, text) = (step * f32::from(side.total_voters), Ruler(layout.font_size).bold_width(&words));
        let dots = if dots + text + step > room { 0.0 } else { dots + step };
        let from = at.x - (dots + text) / 2.0;
        let dot = |vote: u8| {
            let x = from + step * (f32::from(vote) + 0.5);
            view! { <circle class=if vote < side.size() { "" } else { "empty" } cx=format!("{x:.1}") cy=format!("{:.1}", at.y) r=format!("{:.1}", 0.36 * step)></circle> }
        };
        let line = from + step * f32::from(side.majority_size());
        let line = format!("M{line:.1} {:.1}v{:.1}", at.y - 0.8 * step, 1.6 * step);
        Some(view! {
            <g class=format!("count {}", hue.class())>
                {(dots > 0.0).then(|| view! { {(0..side.total_voters).map(dot).collect_view()}<path d=line></path> })}
                <text x=format!("{:.1}", from + dots) y=format!("{:.1}", at.y + 0.35 * layout.font_size)>{words}</text>
            </g>
        })
    };
    layout.pieces.iter().filter_map(count).collect()
}

/// Draws a set of nodes that agree as one shape of overlapping circles, with their shared value in the middle.
#[component]
fn MergedShape(set: NodeSet) -> impl IntoView {
    let (run_state, placing) = (use_run_state(), expect_context::<LayoutState>());
    let discs = Memo::new(move |_| {
        let layout = placing.layout.read();
        layout.nodes.iter().filter(|place| set.contains(place.node)).copied().collect::<Vec<NodeLayout>>()
    });
    let shown = Memo::new(move |_| {
        let frame = run_state.frame.read();
        set.iter().next().and_then(|node| frame.node(node)).map_or_else(DiscContent::default, |node| node.disc.clone())
    });
    let leads = Memo::new(move |_| {
        let frame = run_state.frame.read();
        let is_leader =
            |place: &&NodeLayout| frame.node(place.node).is_some_and(|node| node.role == DisplayRole::Leader);
        discs.read().iter().filter(is_leader).copied().collect::<Vec<NodeLayout>>()
    });
    let class = move || {
        let shown = shown.read();
        let open = if shown.items.is_empty() {
            " bare"
        } else if shown.is_committed {
            ""
        } else {
            " open"
        };
        format!("shape {}{open}", shown.hue.class())
    };
    let middle = Memo::new(move |_| {
        let discs = discs.read();
        let share = 1.0 / discs.len().max(1) as f32;
        let mut centre = discs.iter().fold(Point::default(), |sum, disc| sum.plus(disc.centre.times(share)));
        // A disc in the middle has its name there, too.
        if let Some(disc) = discs.iter().find(|disc| disc.centre.distance(centre) < 0.4 * disc.radius) {
            centre.y -= 0.16 * disc.radius;
        }
        (centre, discs.first().map_or(0.0, |disc| disc.radius * if discs.len() > 2 { 1.35 } else { 1.15 }))
    });
    view! {
        <g class=class>
            <path class="lead" d=move || circles(&leads.read(), |disc| disc.halo_radius() + 3.0)></path>
            <path class="halo" d=move || circles(&discs.read(), NodeLayout::halo_radius)></path>
            <path class="disc" d=move || circles(&discs.read(), |disc| disc.radius)></path>
            <path class="body" d=move || circles(&discs.read(), |disc| disc.radius - 2.0)></path>
            <path class="body web" d=move || gap_filler_path(&discs.read()) stroke-width=move || 0.4 * middle.get().1></path>
            <g transform=move || format!("translate({:.1} {:.1})", middle.get().0.x, middle.get().0.y)>
                {move || value_labels(&shown.read(), middle.get().1)}
            </g>
        </g>
    }
}

/// The nodes' circles as one SVG path, so that their translucent fills don't add up where they overlap.
fn circles(discs: &[NodeLayout], radius: impl Fn(&NodeLayout) -> f32) -> String {
    let mut path = String::new();
    for disc in discs {
        let (r, Point { x, y }) = (radius(disc).max(0.0), disc.centre);
        let _ = write!(
            path,
            "M{:.1} {y:.1}a{r:.1} {r:.1} 0 1 0 {:.1} 0a{r:.1} {r:.1} 0 1 0 {:.1} 0Z",
            x - r,
            2.0 * r,
            -2.0 * r
        );
    }
    path
}

/// An SVG path of lines between neighbouring nodes of a merged shape, which fill the holes between their circles.
fn gap_filler_path(discs: &[NodeLayout]) -> String {
    let mut path = String::new();
    for (at, one) in discs.iter().enumerate() {
        for other in discs[..at].iter().filter(|other| other.centre.distance(one.centre) < 2.4 * one.radius) {
            let _ =
                write!(path, "M{:.1} {:.1}L{:.1} {:.1}", one.centre.x, one.centre.y, other.centre.x, other.centre.y);
        }
    }
    path
}
