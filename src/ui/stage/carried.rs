//! While somebody is carried over the map: where they would come to be, and what a write would then take. One write goes round
//! and round in true proportion, and a bar fills until it is confirmed.

use leptos::prelude::*;
use netsplit_sim::base::SimDuration;
use netsplit_view::layout::{Layout, Point, Rect};
use netsplit_view::map::{Round, project, whole};

use super::placing::Placing;
use crate::ui::lab::use_lab;
use crate::ui::prefs::wants_still;
use crate::ui::text_width::Ruler;

/// The height of the estimate, in pixels.
const HEIGHT: f32 = 76.0;

/// The room beside a bar, for its words.
const WORDS: f32 = 96.0;

/// What one turn of the loop stands for. It is the same wherever somebody is held, so that distances can be compared.
const TURN: SimDuration = SimDuration::from_millis(600);

/// How long a turn takes on the screen. Animations of SVG go by the document's clock, so they go on when they are drawn anew.
const ON_SCREEN: &str = "3s";

#[component]
pub(super) fn Carried() -> impl IntoView {
    let (lab, placing) = (use_lab(), expect_context::<Placing>());
    let aimed = move || {
        let (held, layout) = (placing.held.get()?, placing.layout.read());
        let map = layout.map.as_ref()?;
        let ring = held.aim.region.map(|region| {
            let at = map.on_stage(project(region.north, region.east));
            view! { <circle class="aim" cx=at.x cy=at.y r=2.6 * layout.text></circle> }
        });
        let up = Point::new(held.at.x.clamp(60.0, (layout.size.width - 60.0).max(60.0)), (held.at.y - 44.0).max(16.0));
        Some(view! { {ring} <text class="aimed" x=up.x y=up.y>{held.aim.site.name}</text> })
    };
    let estimate = move || {
        let (client, frame) = (placing.held.get()?.who.client(), lab.frame.read());
        let (map, trips, layout) = (frame.map.as_ref()?, placing.trips.read(), placing.layout.read());
        let (node, words) = map.write(client, &trips)?;
        let (round, before) = (map.round(client, &trips)?, map.round(client, &map.trips)?.takes);
        let (first, why) = words.split_once(", ").unwrap_or((&words, ""));
        let wide = Ruler(14.0).bold(first).max(Ruler(12.0).plain(why)).max(2.0 * WORDS) + 16.0;
        let told = layout.room_near(node, wide + 8.0, HEIGHT + 8.0).map(|room| {
            let rect = room.grown(-4.0, -4.0);
            let middle = rect.centre();
            view! {
                <rect x=rect.x y=rect.y width=rect.width height=rect.height rx="8"></rect>
                <text class="takes" x=middle.x y=rect.y + 18.0>{first.to_owned()}</text>
                <text x=middle.x y=rect.y + 35.0>{why.to_owned()}</text>
                {bars(rect, round.takes, before)}
            }
        });
        Some(view! { {(!wants_still()).then(|| copies(&round, &layout))} {told} })
    };
    view! { <g class="carried" aria-hidden="true">{aimed}{estimate}</g> }
}

/// The share of a turn that has passed after a time.
fn share(time: SimDuration) -> f32 {
    (time.0 as f32 / TURN.0 as f32).min(1.0)
}

/// The write on its way to each server and back.
fn copies(round: &Round, layout: &Layout) -> impl IntoView + use<> {
    let one = |&(to, trip): &(_, SimDuration)| {
        let link = layout.link(round.at, to)?;
        let points = if link.from == round.at { "0;0;1;0;0" } else { "1;1;0;1;1" };
        let [leaves, turns, is_back] = [0, trip.0 / 2, trip.0].map(|after| share(round.arrives + SimDuration(after)));
        let motion = leptos::svg::animateMotion()
            .attr("path", link.path())
            .attr("keyPoints", points)
            .attr("keyTimes", format!("0;{leaves:.3};{turns:.3};{is_back:.3};1"))
            .attr("calcMode", "linear")
            .attr("dur", ON_SCREEN)
            .attr("repeatCount", "indefinite");
        Some(view! { <circle class="copy" r="7">{motion}</circle> })
    };
    round.trips.iter().filter_map(one).collect_view()
}

/// How long the writer would wait, above how long they do now.
fn bars(rect: Rect, takes: Option<SimDuration>, before: Option<SimDuration>) -> impl IntoView + use<> {
    let longest = takes.max(before).map_or(1, |longest| longest.0.max(1)) as f32;
    let bar = |class: &'static str, top: f32, time: SimDuration, when: &str| {
        let (x, y, width) = (rect.x + 8.0, rect.y + top, (rect.width - 16.0 - WORDS) * time.0 as f32 / longest);
        let fills = (class == "wait" && !wants_still()).then(|| {
            leptos::svg::animate()
                .attr("attributeName", "width")
                .attr("values", format!("0;{width:.1};{width:.1}"))
                .attr("keyTimes", format!("0;{:.3};1", share(time)))
                .attr("dur", ON_SCREEN)
                .attr("repeatCount", "indefinite")
        });
        view! {
            <rect class=class x=x y=y width=width height="8" rx="4">{fills}</rect>
            <text class="beside" x=x + width + 6.0 y=y + 8.0>{format!("{}{when}", whole(time))}</text>
        }
    };
    (takes.map(|time| bar("wait", 44.0, time, "")), before.map(|time| bar("before", 60.0, time, " before")))
}
