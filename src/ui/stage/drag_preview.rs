//! The preview while a node or client is dragged over the map: where it would land, and how long a write would then
//! take. One write is animated in a loop, to scale, and a bar fills until it is acknowledged.

use leptos::prelude::*;
use netsplit_sim::base::SimDuration;
use netsplit_view::layout::{Layout, Point, Rect};
use netsplit_view::map::{WriteTiming, format_whole_ms, project};

use super::layout_state::LayoutState;
use crate::ui::prefs::prefers_reduced_motion;
use crate::ui::run_state::use_run_state;
use crate::ui::text_width::Ruler;

/// The height of the box that shows the estimated write latency during a drag over the map, in pixels.
const ESTIMATE_HEIGHT: f32 = 76.0;

/// The width reserved for the label next to a latency bar, in pixels.
const BAR_LABEL_WIDTH: f32 = 96.0;

/// The simulated time that one loop of the animation represents. It is constant, so that distances can be compared.
const LOOP_SIM_DURATION: SimDuration = SimDuration::from_millis(600);

/// How long one loop takes on screen. SVG animations follow the document's clock, so redrawing doesn't restart them.
const LOOP_SCREEN_DURATION: &str = "3s";

/// While a node or client is dragged over the map, shows where it would land and how long a write would then take.
#[component]
pub(super) fn DragPreview() -> impl IntoView {
    let (run_state, placing) = (use_run_state(), expect_context::<LayoutState>());
    let aimed = move || {
        let (held, layout) = (placing.map_drag.get()?, placing.layout.read());
        let map = layout.map.as_ref()?;
        let ring = held.target.region.map(|region| {
            let at = map.to_stage(project(region.north, region.east));
            view! { <circle class="aim" cx=at.x cy=at.y r=2.6 * layout.font_size></circle> }
        });
        let up = Point::new(held.at.x.clamp(60.0, (layout.size.width - 60.0).max(60.0)), (held.at.y - 44.0).max(16.0));
        Some(view! { {ring} <text class="aimed" x=up.x y=up.y>{held.target.site.name}</text> })
    };
    let estimate = move || {
        let (client, frame) = (placing.map_drag.get()?.endpoint.client(), run_state.frame.read());
        let (map, trips, layout) = (frame.map.as_ref()?, placing.round_trips.read(), placing.layout.read());
        let (node, first, why) = map.describe_write_latency(client, &trips)?;
        let (round, before) = (map.write_timing(client, &trips)?, map.write_timing(client, &map.round_trips)?.latency);
        let wide = Ruler(14.0).bold_width(&first).max(Ruler(12.0).plain_width(&why)).max(2.0 * BAR_LABEL_WIDTH) + 16.0;
        let told = layout.free_rect_near(node, wide + 8.0, ESTIMATE_HEIGHT + 8.0).map(|room| {
            let rect = room.grown(-4.0, -4.0);
            let middle = rect.centre();
            view! {
                <rect x=rect.x y=rect.y width=rect.width height=rect.height rx="8"></rect>
                <text class="takes" x=middle.x y=rect.y + 18.0>{first}</text>
                <text x=middle.x y=rect.y + 35.0>{why}</text>
                {latency_bars(rect, round.latency, before)}
            }
        });
        Some(view! { {(!prefers_reduced_motion()).then(|| replication_animation(&round, &layout))} {told} })
    };
    view! { <g class="carried" aria-hidden="true">{aimed}{estimate}</g> }
}

/// A simulated duration as a fraction of one loop of the write animation, at most 1.
fn loop_fraction(time: SimDuration) -> f32 {
    (time.0 as f32 / LOOP_SIM_DURATION.0 as f32).min(1.0)
}

/// Animates the write travelling to each replica and back.
fn replication_animation(round: &WriteTiming, layout: &Layout) -> impl IntoView + use<> {
    let one = |&(to, trip): &(_, SimDuration)| {
        let link = layout.link(round.coordinator, to)?;
        let points = if link.from == round.coordinator { "0;0;1;0;0" } else { "1;1;0;1;1" };
        let [leaves, turns, is_back] =
            [0, trip.0 / 2, trip.0].map(|after| loop_fraction(round.arrival + SimDuration(after)));
        let motion = leptos::svg::animateMotion()
            .attr("path", link.path())
            .attr("keyPoints", points)
            .attr("keyTimes", format!("0;{leaves:.3};{turns:.3};{is_back:.3};1"))
            .attr("calcMode", "linear")
            .attr("dur", LOOP_SCREEN_DURATION)
            .attr("repeatCount", "indefinite");
        Some(view! { <circle class="copy" r="7">{motion}</circle> })
    };
    round.round_trips.iter().filter_map(one).collect_view()
}

/// Two bars: the write latency after the move, and the current one below it.
fn latency_bars(rect: Rect, takes: Option<SimDuration>, before: Option<SimDuration>) -> impl IntoView + use<> {
    let longest = takes.max(before).map_or(1, |longest| longest.0.max(1)) as f32;
    let bar = |class: &'static str, top: f32, time: SimDuration, when: &str| {
        let (x, y, width) =
            (rect.x + 8.0, rect.y + top, (rect.width - 16.0 - BAR_LABEL_WIDTH) * time.0 as f32 / longest);
        let fills = (class == "wait" && !prefers_reduced_motion()).then(|| {
            leptos::svg::animate()
                .attr("attributeName", "width")
                .attr("values", format!("0;{width:.1};{width:.1}"))
                .attr("keyTimes", format!("0;{:.3};1", loop_fraction(time)))
                .attr("dur", LOOP_SCREEN_DURATION)
                .attr("repeatCount", "indefinite")
        });
        view! {
            <rect class=class x=x y=y width=width height="8" rx="4">{fills}</rect>
            <text class="beside" x=x + width + 6.0 y=y + 8.0>{format!("{}{when}", format_whole_ms(time))}</text>
        }
    };
    (takes.map(|time| bar("wait", 44.0, time, "")), before.map(|time| bar("before", 60.0, time, " before")))
}
