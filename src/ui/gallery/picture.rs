//! The gallery's thumbnails. Each is drawn from a real run, one at a time, as its card nears the viewport.

use leptos::html::Div;
use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::session::Session;
use netsplit_sim::base::SimTime;
use netsplit_view::gallery::thumbnail::{
    HEIGHT, NODE_RADIUS, ThumbnailClient, ThumbnailFrame, ThumbnailNode, ThumbnailStatus, WIDTH,
};
use netsplit_view::layout::{Point, Rect};
use netsplit_view::pace::Speed;
use netsplit_view::playback::Playback;

use crate::ui::catalogue;
use crate::ui::time_slice::TimeSlice;

/// A thumbnail that hasn't been drawn yet.
#[derive(Clone)]
struct PendingThumbnail {
    element: NodeRef<Div>,
    scenario: String,
    at: SimTime,
    /// Receives the SVG markup.
    svg: RwSignal<String>,
}

/// The thumbnails that are waiting to be drawn.
#[derive(Clone, Copy)]
pub(super) struct ThumbnailQueue {
    pending: StoredValue<Vec<PendingThumbnail>, LocalStorage>,
    is_drawing: StoredValue<bool>,
}

/// A thumbnail is drawn once it is within this many pixels of the viewport.
const PRELOAD_MARGIN: f64 = 400.0;

/// How many events a thumbnail's simulation runs between two checks of whether to yield to the browser.
const EVENTS_PER_CHECK: u64 = 500;

impl ThumbnailQueue {
    pub(super) fn new() -> ThumbnailQueue {
        let pictures =
            ThumbnailQueue { pending: StoredValue::new_local(Vec::new()), is_drawing: StoredValue::new(false) };
        let scrolled = window_event_listener(leptos::ev::scroll, move |_| pictures.draw());
        let resized = window_event_listener(leptos::ev::resize, move |_| pictures.draw());
        on_cleanup(move || {
            scrolled.remove();
            resized.remove();
        });
        // The cards have their places once they are on the page.
        request_animation_frame(move || pictures.draw());
        pictures
    }

    /// Starts drawing the pending thumbnails near the viewport, unless that is already under way.
    fn draw(self) {
        if self.is_drawing.try_get_value() != Some(false) {
            return;
        }
        self.is_drawing.set_value(true);
        spawn_local(async move {
            while let Some(next) = self.take_nearby() {
                // A card still works as a link without its thumbnail.
                if let Some(sketch) = sketch_scenario(&next.scenario, next.at).await {
                    next.svg.try_set(to_svg(&sketch));
                }
            }
            self.is_drawing.try_set_value(false);
        });
    }

    /// Removes and returns a pending thumbnail that is near the viewport.
    fn take_nearby(self) -> Option<PendingThumbnail> {
        let bottom = window().inner_height().ok()?.as_f64()? + PRELOAD_MARGIN;
        let is_near = |it: &PendingThumbnail| {
            let place = it.element.get_untracked().map(|place| place.get_bounding_client_rect());
            place.is_some_and(|place| place.height() > 0.0 && place.bottom() > -PRELOAD_MARGIN && place.top() < bottom)
        };
        let take = |all: &mut Vec<PendingThumbnail>| all.iter().position(is_near).map(|at| all.remove(at));
        self.pending.try_update_value(take).flatten()
    }
}

/// Runs a scenario up to a moment, in time slices, and draws it.
async fn sketch_scenario(scenario: &str, at: SimTime) -> Option<ThumbnailFrame> {
    let scenario = catalogue::fetch_scenario(scenario).await.ok()?;
    let mut session = Session::new(&scenario, scenario.seed).ok()?;
    let mut slice = TimeSlice::start();
    while !session.advance_some(at, EVENTS_PER_CHECK) {
        if slice.is_over() {
            slice.yield_now().await;
        }
    }
    Some(ThumbnailFrame::at_cursor(&Playback::without_invariants(session, Speed::Story { skip_quiet: true })))
}

/// The picture of a run at a moment. The text beside it says what it is about, so it is hidden from screen readers.
#[component]
pub(super) fn ThumbnailView(pictures: ThumbnailQueue, #[prop(into)] scenario: String, at_us: u64) -> impl IntoView {
    let (place, drawn) = (NodeRef::<Div>::new(), RwSignal::new(String::new()));
    let pending = PendingThumbnail { element: place, scenario, at: SimTime(at_us), svg: drawn };
    pictures.pending.update_value(|all| all.push(pending));
    view! {
        <div class="sketch" aria-hidden="true" node_ref=place inner_html=move || drawn.get()></div>
    }
}

/// The thumbnail as SVG markup, which is far lighter than components would be.
fn to_svg(it: &ThumbnailFrame) -> String {
    let lines = |all: &[(Point, Point)]| all.iter().map(|(from, to)| line_path(*from, *to)).collect::<String>();
    let (links, one_way) = (lines(&it.links), lines(&it.one_way));
    let nodes: String = it.nodes.iter().map(node_svg).collect();
    let people: String = it.clients.iter().map(client_svg).collect();
    format!(
        r#"<svg viewBox="0 0 {WIDTH} {HEIGHT}"><path d="{links}"/><path class="one-way" d="{one_way}"/>{nodes}{people}</svg>"#
    )
}

/// SVG path data for a straight line.
fn line_path(from: Point, to: Point) -> String {
    format!("M{:.0} {:.0}L{:.0} {:.0}", from.x, from.y, to.x, to.y)
}

/// The SVG markup of a node in a thumbnail: a circle with its value inside and its name below.
fn node_svg(it: &ThumbnailNode) -> String {
    let count = it.value_lines.len() as f32;
    let lines = it.value_lines.iter().enumerate().map(|(at, line)| {
        // Two lines stand around the middle.
        let down = (at as f32 - (count - 1.0) / 2.0) * 13.0 + 4.5;
        text_svg(if line.chars().count() > 3 || count > 1.0 { "small" } else { "" }, (0.0, down), line)
    });
    let (class, Point { x, y }) = (it.role.class(), it.centre);
    let (lines, name) = (lines.collect::<String>(), text_svg("name", (0.0, NODE_RADIUS + 13.0), &it.name));
    // The style sheet shows the crown only on a leader.
    let crown = r#"<path class="leads" d="M-6-19l-1-8 4 3 3-5 3 5 4-3-1 8z"/>"#;
    format!(
        r#"<g class="dot {class}" transform="translate({x:.0} {y:.0})"><circle r="{NODE_RADIUS}"/>{crown}{lines}{name}</g>"#
    )
}

/// The SVG markup of a client in a thumbnail: a card with its name and last response.
fn client_svg(it: &ThumbnailClient) -> String {
    let mark = match it.status {
        ThumbnailStatus::Neutral => "plain",
        ThumbnailStatus::Ok => "ok",
        ThumbnailStatus::Unknown => "unclear",
        ThumbnailStatus::Wrong => "wrong",
    };
    let Rect { x, y, width, height } = it.card;
    let (name, told) = (text_svg("", (8.0, 15.0), &it.name), text_svg("told", (8.0, 31.0), &it.response));
    format!(
        r#"<g class="person {mark}" transform="translate({x:.0} {y:.0})"><rect width="{width}" height="{height}" rx="6"/>{name}{told}</g>"#
    )
}

/// An SVG text element, with its content escaped.
fn text_svg(class: &str, (x, y): (f32, f32), words: &str) -> String {
    let words = words.replace('&', "&amp;").replace('<', "&lt;");
    format!(r#"<text class="{class}" x="{x}" y="{y}">{words}</text>"#)
}
