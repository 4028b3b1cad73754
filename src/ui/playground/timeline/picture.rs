//! Draws a timeline. Its scale changes several times a second while a run plays, so its shapes are moved, not replaced.

use netsplit_view::panels::timeline::{BarLabel, Overlap, RequestBar};
use netsplit_view::stage::client_cards::ResponseStatus;
use std::sync::Arc;

use leptos::prelude::*;
use netsplit_view::panels::timeline::{ResponseMarker, Timeline};

/// The height of a client response's label on the timeline, in pixels.
const LABEL_HEIGHT: f64 = 20.0;

/// Draws `count` items by their index. When the count changes, the items that remain keep their elements.
pub(super) fn by_index(count: Signal<usize>, draw: Arc<dyn Fn(usize) -> AnyView + Send + Sync>) -> AnyView {
    view! { <For each=move || 0..count.get() key=|at| *at children=move |at| draw(at) /> }.into_any()
}

/// Draws the timeline of one run, in two layers, so that the playhead passes behind its words. `shift` moves it sideways.
pub(super) fn draw(timeline: Memo<Timeline>, playhead: Signal<f64>, shift: Signal<f64>) -> AnyView {
    let each = move |count: fn(&Timeline) -> usize, draw: fn(Memo<Timeline>, Signal<f64>, usize) -> AnyView| {
        let count = Memo::new(move |_| count(&timeline.read()));
        by_index(count.into(), Arc::new(move |at| draw(timeline, playhead, at)))
    };
    let (height, slide) = (move || timeline.read().size.height(), move || format!("{:.1}px", shift.get()));
    let bars = Memo::new(move |_| bar_paths(&timeline.read()));
    let bar = move |at: usize| {
        let part = move |read: fn(&(String, String)) -> &String| bars.read().get(at).map(|it| read(it).clone());
        view! { <path class=move || part(|it| &it.0) d=move || part(|it| &it.1)></path> }.into_any()
    };
    view! {
        <div class="layers" aria-hidden="true"><svg height=height style:translate=slide stroke-width=move || timeline.read().thickness>
            {each(|it| it.partitions.len(), |timeline, _, at| band(timeline, at))}
            {by_index(Memo::new(move |_| bars.read().len()).into(), Arc::new(bar))}
            {each(|it| it.strands.len(), |timeline, _, at| strand(timeline, at))}
        </svg><svg class="words" height=height style:translate=slide>
            {each(|it| it.notes.len(), |timeline, _, at| note(timeline, at))}
            {each(|it| it.bars.iter().filter(|bar| bar.label.is_some()).count(), label)}
        </svg></div>
    }
    .into_any()
}

/// The overlaps, the bars and the dots of notes as one path for each look, after its CSS classes.
fn bar_paths(timeline: &Timeline) -> Vec<(String, String)> {
    let mut paths: Vec<(String, String)> = Vec::new();
    let mut add = |class: String, data: String| match paths.iter_mut().find(|(other, _)| *other == class) {
        Some((_, all)) => *all += &data,
        None => paths.push((class, data)),
    };
    for Overlap { left, right, top, bottom } in &timeline.overlaps {
        add("overlap".to_owned(), format!("M{left:.1} {top}H{right:.1}V{bottom}H{left:.1}Z"));
    }
    for bar in &timeline.bars {
        let (left, top, width, height) = (bar.left, bar.top, bar.right - bar.left, bar.height);
        let r = (width.min(height) / 2.0).min(3.0);
        let (across, down) = (width - 2.0 * r, height - 2.0 * r);
        let corner = |x: f64, y: f64| format!("a{r:.1} {r:.1} 0 0 1 {:.1} {:.1}", x * r, y * r);
        let [a, b, c, d] = [corner(1.0, 1.0), corner(-1.0, 1.0), corner(-1.0, -1.0), corner(1.0, -1.0)];
        let mut data = format!("M{:.1} {top:.1}h{across:.1}{a}v{down:.1}{b}h-{across:.1}{c}v-{down:.1}{d}Z", left + r);
        if bar.status == ResponseStatus::Rejected {
            let x = bar.right - 0.5;
            data += &format!("M{:.1} {top:.1}l6 {height}m0 -{height}l-6 {height}", x - 3.0);
        }
        let size = if width > 12.0 { " wide" } else { "" };
        add(format!("request {} {}{size}", bar.status.class(), bar.hue.class()), data);
    }
    for (x, y) in &timeline.planned {
        add("planned".to_owned(), format!("M{:.1} {y:.1}a4 4 0 1 0 8 0a4 4 0 1 0-8 0", x - 4.0));
    }
    for (x, y) in timeline.notes.iter().filter_map(|note| Some((note.dot?, note.y))) {
        add("dot".to_owned(), format!("M{x:.1} {y:.1}h0"));
    }
    paths
}

/// The band behind a partition.
fn band(timeline: Memo<Timeline>, at: usize) -> AnyView {
    let span = move || timeline.read().partitions.get(at).copied().unwrap_or_default();
    let width = move || (span().1 - span().0).max(0.0);
    let height = move || (timeline.read().size.height() - 8.0).max(0.0);
    view! { <rect class="torn" x=move || span().0 y=4.0 width=width height=height></rect> }.into_any()
}

/// The strands of one colour.
fn strand(timeline: Memo<Timeline>, at: usize) -> AnyView {
    let class = move || {
        let timeline = timeline.read();
        let strand = timeline.strands.get(at)?;
        Some(format!("strand {}{}", strand.hue.class(), if strand.is_acknowledged { "" } else { " open" }))
    };
    view! { <path class=class d=move || timeline.read().strands.get(at).map(|it| it.path.clone())></path> }.into_any()
}

/// A note, such as the name of a fault.
fn note(timeline: Memo<Timeline>, at: usize) -> AnyView {
    let place = move || timeline.read().notes.get(at).map_or((0.0, 0.0), |note| (note.left, note.y + 4.0));
    let text = move || timeline.read().notes.get(at).map(|note| note.text.clone()).unwrap_or_default();
    view! { <text class="note" x=move || place().0 y=move || place().1>{text}</text> }.into_any()
}

/// The label of a bar, which is pale until the playhead reaches the outcome that it names.
fn label(timeline: Memo<Timeline>, playhead: Signal<f64>, at: usize) -> AnyView {
    let bar = Memo::new(move |_| timeline.read().bars.iter().filter(|bar| bar.label.is_some()).nth(at).cloned());
    let class = Memo::new(move |_| {
        let bar = bar.read();
        let (bar, playhead) = (bar.as_ref()?, playhead.get());
        Some(format!(
            "answer {} {}{}",
            bar.status.class(),
            bar.hue.class(),
            if bar.left > playhead + 1.0 || bar.right > playhead + RequestBar::MIN_WIDTH { " is-ahead" } else { "" }
        ))
    });
    let part =
        move |read: fn(&BarLabel) -> String| move || bar.read().as_ref().and_then(|bar| bar.label.as_ref().map(read));
    view! {
        <text class=class x=part(|it| format!("{:.1}", it.left)) y=part(|it| format!("{:.1}", it.y + 4.0))>
            <tspan>{part(|it| it.text[..it.struck_len].to_owned())}</tspan>
            {part(|it| it.text[it.struck_len..].to_owned())}
        </text>
    }
    .into_any()
}

/// What the message diagram draws of a request and its outcome.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Chip {
    class: String,
    transform: String,
    width: f64,
    /// The start of the text, which is struck out because the write was lost.
    struck: String,
    rest: String,
}

impl Chip {
    /// The chip of a response, with its middle at the height `y`.
    pub(crate) fn new(response: &ResponseMarker, y: f64, is_ahead: bool) -> Self {
        let (struck, rest) = response.text.split_at(response.struck_len);
        let ahead = if is_ahead { " is-ahead" } else { "" };
        Self {
            class: format!("answer {} {}{ahead}", response.status.class(), response.hue.class()),
            transform: format!("translate({:.1} {y:.1})", response.left),
            width: response.width,
            struck: struck.to_owned(),
            rest: rest.to_owned(),
        }
    }
}

/// Draws a chip.
pub(crate) fn response_chip(chip: Signal<Chip>) -> AnyView {
    view! {
        <g class=move || chip.read().class.clone() transform=move || chip.read().transform.clone()>
            <rect y={-LABEL_HEIGHT / 2.0} width=move || chip.read().width height=LABEL_HEIGHT></rect>
            <text x=move || chip.read().width / 2.0 y=4.0>
                <tspan>{move || chip.read().struck.clone()}</tspan>
                {move || chip.read().rest.clone()}
            </text>
        </g>
    }
    .into_any()
}
