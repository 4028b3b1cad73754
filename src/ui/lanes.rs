//! The lanes in *Details*, in the cable's place: the same slider, with messages and answers that can be chosen. Owns what the pointer does
//! besides.

pub(crate) mod reasons;

use std::fmt::Write;

use leptos::ev::{PointerEvent, WheelEvent};
use leptos::prelude::*;
use netsplit_sim::base::RecordId;
use netsplit_view::lanes::{BELOW, Lanes, Line, LineEnd, SpanOf, Touched, Window};
use netsplit_view::time_cable::{Sight, wrong};

use crate::ui::lab::{Lab, Selected, use_lab};
use crate::ui::text_width::Ruler;
use crate::ui::time_cable::{Slider, View, pill};
use crate::ui::time_slice::now;

/// The least time between two drawings while the run plays, in milliseconds.
const APART: f64 = 250.0;

/// The room for names, the height of a lane, and the thickness of a server's ribbon.
const NAMES: f64 = 60.0;
const LANE: f64 = 24.0;
const RIBBON: f64 = 7.0;

/// The highest zoom: single messages of a run of minutes can be told apart.
const ZOOM_MAX: f64 = 400.0;

#[component]
pub(crate) fn Lanes() -> impl IntoView {
    let lab = use_lab();
    let slider = Slider::new(lab);
    reasons::follow(lab);
    slider.view.set(View { names: NAMES, zoom: 1.0, left: 0.0 });
    let count = Memo::new(move |_| lab.frame.read().nodes.len() + lab.frame.read().clients.len());
    let height = move || count.get() as f64 * LANE + BELOW;
    let shown = RwSignal::new(Lanes::default());
    let drawn = StoredValue::new((f64::MIN, 0_u32, slider.view.get_untracked(), 0.0));
    Effect::new(move |_| {
        let clock = lab.clock.get();
        let (view, width) = (slider.view.get(), slider.room());
        let (at, turn, old, had) = drawn.get_value();
        let is_due = !clock.is_playing || (turn, old, had) != (clock.turn, view, width) || now() - at >= APART;
        slider.follow(&clock, |playback, sight| {
            if !is_due && let Some(scale) = slider.grown(sight) {
                return scale;
            }
            drawn.set_value((now(), clock.turn, view, width));
            let window = Window { width, height: height(), zoom: view.zoom, left: view.left };
            let (new, scale) = Lanes::of(&Sight { wrong: &wrong(playback), ..*sight }, window, &|text| {
                f64::from(Ruler(13.0).bold(text))
            });
            if *shown.read_untracked() != new {
                shown.set(new);
            }
            scale
        });
        keep_in_sight(slider, clock.is_playing);
    });
    view! {
        <div
            class="lanes"
            node_ref=slider.element
            role="slider"
            tabindex="0"
            aria-label="Moment of the run"
            aria-valuemin="0"
            aria-valuemax=move || slider.told.read().last.to_string()
            aria-valuenow=move || slider.told.read().now.to_string()
            aria-valuetext=move || slider.told.read().words.clone()
            on:keydown=move |event| slider.pressed(&event)
            on:pointerdown=move |event| down(lab, slider, shown, &event)
            on:pointermove=move |event| moved(lab, slider, shown, &event)
            on:pointerleave=move |_| hover(lab, None)
            on:wheel=move |event| wheel(slider, &event)
        >
            <svg aria-hidden="true" width="100%" height=height>
                {move || shown.read().lanes.iter().map(|lane| view! { <text class="whose" x="0" y=lane.y + 4.0>{lane.name.clone()}</text> }).collect_view()}
                <svg x=NAMES width=move || slider.room() height="100%">
                    {move || ground(&shown.read())}
                    {move || messages(&shown.read().lines, marked(lab))}
                    {move || answers(&shown.read())}
                    <rect class="veil" x=move || slider.x() width="100%" height="100%"></rect>
                    <g class="now" transform=move || format!("translate({:.1} 0)", slider.x())>
                        <path d=move || format!("M0 0V{}", height() - BELOW)></path>
                    </g>
                    {move || reasons::on_lanes(&lab.reasons.read(), &shown.read(), slider)}
                    {move || times(&shown.read(), height() - 7.0)}
                </svg>
            </svg>
        </div>
    }
}

/// The message under the pointer, and the one that is chosen.
fn marked(lab: Lab) -> [Option<RecordId>; 2] {
    let chosen = match lab.selected.get() {
        Some(Selected::Message(message)) => Some(message),
        _ => None,
    };
    [lab.hovered.get(), chosen]
}

fn times(shown: &Lanes, y: f64) -> impl IntoView + use<> {
    shown.times.iter().map(|word| view! { <text class="moment" x=word.x y=y>{word.text.clone()}</text> }).collect_view()
}

/// What each server holds, who leads, what does not run, and where the network is cut.
fn ground(shown: &Lanes) -> impl IntoView + use<> {
    let height = shown.lanes.last().map_or(0.0, |last| last.y + LANE / 2.0);
    let cuts = shown.cuts.iter().map(|(from, until)| {
        view! { <rect class="torn" x=*from width=(until - from).max(0.0) height=height></rect> }
    });
    let ribbons = shown.ribbons.iter().map(|ribbon| {
        let class = format!("strand {}{}", ribbon.hue.class(), if ribbon.is_firm { "" } else { " open" });
        view! { <path class=class d=ribbon.path.clone() stroke-width=RIBBON></path> }
    });
    let spans = shown.spans.iter().map(|span| {
        let (class, more) = match span.what {
            SpanOf::Leads => ("leads", 5.0),
            SpanOf::Down => ("down", 0.0),
            SpanOf::Paused => ("paused", 0.0),
        };
        let (y, tall) = (shown.lanes[span.lane].y - (RIBBON + more) / 2.0, RIBBON + more);
        view! { <rect class=class x=span.from y=y width=(span.until - span.from).max(0.0) height=tall rx="2"></rect> }
    });
    (cuts.collect_view(), ribbons.collect_view(), spans.collect_view())
}

/// All messages as three paths: routine ones, the others, and crosses where some died. Those that are pointed at or chosen stand out.
fn messages(lines: &[Line], marked: [Option<RecordId>; 2]) -> impl IntoView + use<> {
    let mut paths: [String; 4] = Default::default();
    for line in lines {
        let place = if marked.contains(&Some(line.message)) { 2 } else { usize::from(!line.is_faint) };
        let _ = write!(paths[place], "M{:.1} {:.1}L{:.1} {:.1}", line.from.0, line.from.1, line.to.0, line.to.1);
        if line.end == LineEnd::Died && !line.is_faint {
            let _ = write!(paths[3], "M{:.1} {:.1}l6 6m-6 0l6 -6", line.to.0 - 3.0, line.to.1 - 3.0);
        }
    }
    let classes = ["message faint", "message", "message marked", "message died"];
    classes.into_iter().zip(paths).map(|(class, path)| view! { <path class=class d=path></path> }).collect_view()
}

fn answers(shown: &Lanes) -> impl IntoView + use<> {
    let label = |answer: &netsplit_view::time_cable::Answer| {
        let class = format!("answer {} {}", answer.tone.class(), answer.hue.class());
        let place = (answer.left, shown.lanes[answer.row].y - 10.0, answer.width);
        view! { <g class=class>{pill(move || place, answer.text.clone())}</g> }
    };
    shown.answers.iter().map(label).collect_view()
}

/// Scrolls an enlarged window so that the cursor is in it.
fn keep_in_sight(slider: Slider, is_playing: bool) {
    let (x, width) = untrack(|| (slider.x(), slider.room()));
    let is_out = !(0.0..=width * 0.95).contains(&x);
    if is_playing && is_out {
        slider.view.update(|view| view.left = (view.left + x - width * 0.3).max(0.0));
    }
}

fn hover(lab: Lab, message: Option<RecordId>) {
    if lab.hovered.get_untracked() != message {
        lab.hovered.set(message);
    }
}

fn touched(slider: Slider, shown: RwSignal<Lanes>, event: &PointerEvent) -> Option<Touched> {
    let (x, y) = slider.place(event);
    shown.read_untracked().touched(x, y)
}

/// Chooses what is under the pointer, or drags the cursor.
fn down(lab: Lab, slider: Slider, shown: RwSignal<Lanes>, event: &PointerEvent) {
    match touched(slider, shown, event) {
        Some(touched) if event.button() == 0 => lab.selected.set(Some(match touched {
            Touched::Message(message) => Selected::Message(message),
            Touched::Operation(op) => Selected::Operation(op),
        })),
        _ => slider.down(event),
    }
}

fn moved(lab: Lab, slider: Slider, shown: RwSignal<Lanes>, event: &PointerEvent) {
    slider.moved(event);
    hover(
        lab,
        match touched(slider, shown, event) {
            Some(Touched::Message(message)) if event.buttons() == 0 => Some(message),
            _ => None,
        },
    );
}

/// Enlarges with Ctrl, and scrolls with Shift or a sideways wheel. Otherwise the page scrolls.
fn wheel(slider: Slider, event: &WheelEvent) {
    let ((x, _), across, down) = (slider.place(event), event.delta_x(), event.delta_y());
    let view = slider.view.get_untracked();
    let (zoom, left) = if event.ctrl_key() {
        let zoom = (view.zoom * libm::exp(-down * 0.002)).clamp(1.0, ZOOM_MAX);
        (zoom, (view.left + x) * zoom / view.zoom - x)
    } else if event.shift_key() || across.abs() > down.abs() {
        (view.zoom, view.left + if across == 0.0 { down } else { across })
    } else {
        return;
    };
    event.prevent_default();
    let hidden = untrack(|| slider.room()) * (zoom - 1.0);
    slider.view.set(View { zoom, left: left.clamp(0.0, hidden), ..view });
}
