//! The pictures of the gallery: each is drawn from the real run, as soon as its card comes near the window, one after the other.

use leptos::html::Div;
use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::session::Session;
use netsplit_sim::base::SimTime;
use netsplit_view::gallery::sketch::{Dot, HEIGHT, Mark, NODE, Person, Sketch, WIDTH};
use netsplit_view::layout::{Point, Rect};
use netsplit_view::pace::Speed;
use netsplit_view::playback::Playback;

use crate::ui::catalogue;
use crate::ui::time_slice::Slice;

/// A picture that is not drawn yet: its place, its run and moment, and where the drawing goes.
#[derive(Clone)]
struct Pending {
    place: NodeRef<Div>,
    scenario: String,
    at: SimTime,
    drawn: RwSignal<String>,
}

/// The pictures that are to be drawn.
#[derive(Clone, Copy)]
pub(super) struct Pictures {
    pending: StoredValue<Vec<Pending>, LocalStorage>,
    is_drawing: StoredValue<bool>,
}

/// A picture is drawn when it is this near to the window, in pixels.
const NEAR: f64 = 400.0;

/// How many events are run between two looks at the time.
const EVENTS: u64 = 500;

impl Pictures {
    pub(super) fn new() -> Pictures {
        let pictures = Pictures { pending: StoredValue::new_local(Vec::new()), is_drawing: StoredValue::new(false) };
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

    /// Draws what is near the window, unless that is being done.
    fn draw(self) {
        if self.is_drawing.try_get_value() != Some(false) {
            return;
        }
        self.is_drawing.set_value(true);
        spawn_local(async move {
            while let Some(next) = self.next() {
                // Without its picture, a card is as good a link.
                if let Some(sketch) = sketch(&next.scenario, next.at).await {
                    next.drawn.try_set(drawing(&sketch));
                }
            }
            self.is_drawing.try_set_value(false);
        });
    }

    fn next(self) -> Option<Pending> {
        let bottom = window().inner_height().ok()?.as_f64()? + NEAR;
        let is_near = |it: &Pending| {
            let place = it.place.get_untracked().map(|place| place.get_bounding_client_rect());
            place.is_some_and(|place| place.height() > 0.0 && place.bottom() > -NEAR && place.top() < bottom)
        };
        let take = |all: &mut Vec<Pending>| all.iter().position(is_near).map(|at| all.remove(at));
        self.pending.try_update_value(take).flatten()
    }
}

/// Runs a scenario up to a moment, in time slices, and draws it.
async fn sketch(scenario: &str, at: SimTime) -> Option<Sketch> {
    let scenario = catalogue::scenario(scenario).await.ok()?;
    let mut session = Session::new(&scenario, scenario.seed).ok()?;
    let mut slice = Slice::start();
    while !session.advance_some(at, EVENTS) {
        if slice.is_over() {
            slice.next().await;
        }
    }
    Some(Sketch::of(&Playback::unwatched(session, Speed::Story { skip_quiet: true })))
}

/// The picture of a run at a moment. The text beside it says what it is about, so it is hidden from screen readers.
#[component]
pub(super) fn Picture(pictures: Pictures, #[prop(into)] scenario: String, at_us: u64) -> impl IntoView {
    let (place, drawn) = (NodeRef::<Div>::new(), RwSignal::new(String::new()));
    let pending = Pending { place, scenario, at: SimTime(at_us), drawn };
    pictures.pending.update_value(|all| all.push(pending));
    view! {
        <div class="sketch" aria-hidden="true" node_ref=place inner_html=move || drawn.get()></div>
    }
}

/// The picture as the text of an SVG element, which weighs a fraction of what components would.
fn drawing(it: &Sketch) -> String {
    let lines = |all: &[(Point, Point)]| all.iter().map(|(from, to)| line(*from, *to)).collect::<String>();
    let (links, one_way) = (lines(&it.links), lines(&it.one_way));
    let nodes: String = it.nodes.iter().map(dot).collect();
    let people: String = it.people.iter().map(person).collect();
    format!(
        r#"<svg viewBox="0 0 {WIDTH} {HEIGHT}"><path d="{links}"/><path class="one-way" d="{one_way}"/>{nodes}{people}</svg>"#
    )
}

fn line(from: Point, to: Point) -> String {
    format!("M{:.0} {:.0}L{:.0} {:.0}", from.x, from.y, to.x, to.y)
}

fn dot(it: &Dot) -> String {
    let count = it.lines.len() as f32;
    let lines = it.lines.iter().enumerate().map(|(at, line)| {
        // Two lines stand around the middle.
        let down = (at as f32 - (count - 1.0) / 2.0) * 13.0 + 4.5;
        text(if line.chars().count() > 3 || count > 1.0 { "small" } else { "" }, (0.0, down), line)
    });
    let (class, Point { x, y }) = (it.look.class(), it.at);
    let (lines, name) = (lines.collect::<String>(), text("name", (0.0, NODE + 13.0), &it.name));
    format!(r#"<g class="dot {class}" transform="translate({x:.0} {y:.0})"><circle r="{NODE}"/>{lines}{name}</g>"#)
}

fn person(it: &Person) -> String {
    let mark = match it.mark {
        Mark::Plain => "plain",
        Mark::Ok => "ok",
        Mark::Unclear => "unclear",
        Mark::Wrong => "wrong",
    };
    let Rect { x, y, width, height } = it.card;
    let (name, told) = (text("", (8.0, 15.0), &it.name), text("told", (8.0, 31.0), &it.words));
    format!(
        r#"<g class="person {mark}" transform="translate({x:.0} {y:.0})"><rect width="{width}" height="{height}" rx="6"/>{name}{told}</g>"#
    )
}

/// Words of a scenario, which stay words whatever is in them.
fn text(class: &str, (x, y): (f32, f32), words: &str) -> String {
    let words = words.replace('&', "&amp;").replace('<', "&lt;");
    format!(r#"<text class="{class}" x="{x}" y="{y}">{words}</text>"#)
}
