//! The foot of a run: undo, Play, speed, and the cable as a slider over the run. The cable is drawn anew only when something on it has
//! changed; the playhead moves with the clock.

mod scrubber;

use leptos::prelude::*;
use netsplit_view::time_cable::{Answer, Cable, Sight, Size, Word, wrong};

use crate::ui::deferred::use_whole;
use crate::ui::embed::{SceneKeys, use_scene};
use crate::ui::lab::{Lab, use_lab};
use crate::ui::playback::{PlayKey, Speeds, Steps, UndoKey};
use crate::ui::text_width::Ruler;
use crate::ui::time_slice::now;
use crate::ui::tools::ToolsKey;
pub(crate) use scrubber::{Slider, View};

/// The least time between two drawings while the run plays, in milliseconds.
const APART: f64 = 250.0;

/// The height of a label.
const LABEL: f64 = 20.0;

/// Below this width, the cable is that of a phone.
const SMALL: f64 = 560.0;

#[component]
pub(crate) fn Foot() -> impl IntoView {
    view! {
        <section class="playback" aria-label="Playback">
            <div class="keys">
                // A scene has its tools above the stage.
                {use_scene().is_none().then(|| view! { <ToolsKey /> })}
                <UndoKey />
                <Steps />
                <PlayKey />
                <Speeds />
                {use_scene().map(|scene| view! { <SceneKeys scene /> })}
            </div>
            <Line />
        </section>
    }
}

/// The cable of the run, kept current.
fn follow(lab: Lab, slider: Slider) -> RwSignal<Cable> {
    let whole = use_whole();
    let cable = RwSignal::new(Cable::default());
    let drawn = StoredValue::new((f64::MIN, 0_u32));
    let made_of = StoredValue::new(None);
    Effect::new(move |_| {
        let clock = lab.clock.get();
        let width = slider.width.get();
        let size = Size { width, is_small: width < SMALL };
        let is_other = size != cable.read_untracked().size;
        if !whole.is_here() || size.width < 1.0 {
            return;
        }
        let marks = lab.guided.steps.read();
        slider.follow(&clock, |playback, sight| {
            let (at, turn) = drawn.get_value();
            let is_due = !clock.is_playing || is_other || turn != clock.turn || now() - at >= APART;
            if !is_due && let Some(scale) = slider.grown(sight) {
                return scale;
            }
            drawn.set_value((now(), clock.turn));
            // A seek within what was run only moves the playhead, and a long cable takes longer to lay than the seek itself.
            let (wrong, run) = (wrong(playback), playback.session().furthest().trace_hash());
            let shown = (sight.known, sight.through, sight.seen_by, size);
            let parts = Some((lab.scenario(), run, shown, marks.clone(), wrong.clone()));
            if made_of.with_value(|before| *before == parts) {
                return slider.scale.get_value();
            }
            made_of.set_value(parts);
            let measure = |text: &str| f64::from(Ruler(if size.is_small { 12.0 } else { 13.0 }).bold(text));
            let (new, scale) = Cable::of(&Sight { wrong: &wrong, ..*sight }, size, &marks, &measure);
            if *cable.read_untracked() != new {
                cable.set(new);
            }
            scale
        });
    });
    cable
}

/// The cable.
#[component]
fn Line() -> impl IntoView {
    let lab = use_lab();
    let slider = Slider::new(lab);
    let cable = follow(lab, slider);
    view! {
        <div
            class="cable"
            class:small=move || cable.read().size.is_small
            node_ref=slider.element
            role="slider"
            tabindex="0"
            aria-label="Moment of the run"
            aria-valuemin="0"
            aria-valuemax=move || slider.told.read().last.to_string()
            aria-valuenow=move || slider.told.read().now.to_string()
            aria-valuetext=move || slider.told.read().words.clone()
            aria-disabled=move || (!slider.is_open()).then_some("true")
            on:keydown=move |event| slider.pressed(&event)
            on:pointerdown=move |event| slider.down(&event)
            on:pointermove=move |event| slider.moved(&event)
        >
            <svg aria-hidden="true" width="100%" height=move || cable.read().size.height()>
                {move || strands(&cable.read())}
                <For each=move || cable.get().answers key=|it| (it.op, it.text.clone()) let:answer>
                    <Label cable answer />
                </For>
                <rect class="veil" x=move || slider.x() width="100%" height="100%"></rect>
                {move || over(&cable.read())}
                <g class="now" transform=move || format!("translate({:.1} 0)", slider.x())>
                    <path d=move || format!("M0 0V{}", cable.read().size.height())></path>
                    <circle cy=move || cable.read().size.middle() r="8"></circle>
                </g>
            </svg>
            <div class="below" aria-hidden="true">
                <For each=move || cable.get().words key=|word| (word.number, word.text.clone(), word.x as i32, word.is_to_come) let:word>
                    {said(lab, word)}
                </For>
            </div>
        </div>
    }
}

/// The strands, and whose answers hang above and below.
fn strands(cable: &Cable) -> impl IntoView + use<> {
    let thickness = format!("{:.1}", cable.thickness);
    let paths = cable.strands.iter().map(|strand| {
        let class = format!("strand {}{}", strand.hue.class(), if strand.is_firm { "" } else { " open" });
        view! { <path class=class d=strand.path.clone() stroke-width=thickness.clone()></path> }
    });
    let heights = [rows(cable.size)[0], rows(cable.size)[1]].map(|top| top + LABEL * 0.7);
    let names = cable.people.iter().zip(heights).filter(|_| !cable.size.is_small);
    let names = names.map(|(name, y)| view! { <text class="whose" x="0" y=y>{name.clone()}</text> });
    (
        paths.collect_view(),
        view! { <path class="strand tail" d=cable.tail.clone() stroke-width=thickness></path> },
        names.collect_view(),
    )
}

/// What is as clear before the playhead as behind it.
fn over(cable: &Cable) -> impl IntoView + use<> {
    let cuts = cable.cuts.iter().map(|(from, until)| {
        view! { <rect class="torn" x=*from width=(until - from).max(0.0) height="100%"></rect> }
    });
    let middle = cable.size.middle();
    let question = cable.question.map(|x| {
        view! { <g class="open-question" transform=format!("translate({x:.1} {middle})")><circle r="15"></circle><text y="6">"?"</text></g> }
    });
    (cuts.collect_view(), question)
}

/// An answer. It stays the same element while the cable grows.
#[component]
fn Label(cable: RwSignal<Cable>, answer: Answer) -> impl IntoView {
    let op = answer.op;
    let text = answer.text.clone();
    let class = format!("answer {} {}", answer.tone.class(), answer.hue.class());
    let place = Memo::new(move |before: Option<&(f64, f64, f64, String)>| {
        let cable = cable.read();
        let Some(at) = cable.answers.iter().position(|it| it.op == op) else {
            return before.cloned().unwrap_or_default();
        };
        let (it, [top, bottom]) = (&cable.answers[at], cable.edges[at]);
        let label = rows(cable.size)[it.row];
        let (from, until) = if it.row == 0 { (label + LABEL, top) } else { (bottom, label) };
        (it.left, label, it.width, format!("M{:.1} {from:.1}V{until:.1}", it.x))
    });
    view! {
        <g class=class>
            <path class="stem" d=move || place.get().3></path>
            {pill(move || { let (x, y, width, _) = place.get(); (x, y, width) }, text)}
        </g>
    }
}

/// A text in a rounded frame.
pub(crate) fn pill(place: impl Fn() -> (f64, f64, f64) + Copy + Send + Sync + 'static, text: String) -> impl IntoView {
    view! {
        <rect x=move || place().0 y=move || place().1 width=move || place().2 height=LABEL rx=LABEL / 2.0></rect>
        <text x=move || place().0 + place().2 / 2.0 y=move || place().1 + LABEL * 0.7>{text}</text>
    }
}

/// A word below, or a step of a lesson.
fn said(lab: Lab, word: Word) -> impl IntoView {
    let class = if word.is_to_come { "to-come" } else { "" };
    let number = word.number.map(|number| {
        let go = move |_| lab.guided.go_to.with_value(|go| go.iter().for_each(|go| go.run(number - 1)));
        view! { <i on:click=go>{(!word.is_to_come).then_some(number)}</i> }
    });
    view! { <span class=class style:left=format!("{:.1}px", word.x)>{number} {word.text}</span> }
}

/// The upper edges of the labels above and below.
fn rows(size: Size) -> [f64; 2] {
    if size.is_small { [6.0, 78.0] } else { [1.0, 87.0] }
}
