//! Draws a timeline. Its scale changes several times a second while a run plays, so its shapes are moved, not replaced.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_view::panels::timeline::{ResponseMarker, Timeline};

/// The height of a client response's label on the timeline, in pixels.
const LABEL_HEIGHT: f64 = 20.0;

/// Draws `count` items by their index. When the count changes, the items that remain keep their elements.
pub(super) fn by_index(count: Signal<usize>, draw: Arc<dyn Fn(usize) -> AnyView + Send + Sync>) -> AnyView {
    view! { <For each=move || 0..count.get() key=|at| *at children=move |at| draw(at) /> }.into_any()
}

/// Draws the timeline of one run, in two layers, so that the playhead passes behind its words.
pub(super) fn draw(timeline: Memo<Timeline>, playhead: Signal<f64>) -> AnyView {
    let each = move |count: fn(&Timeline) -> usize, draw: fn(Memo<Timeline>, Signal<f64>, usize) -> AnyView| {
        let count = Memo::new(move |_| count(&timeline.read()));
        by_index(count.into(), Arc::new(move |at| draw(timeline, playhead, at)))
    };
    let height = move || timeline.read().size.height();
    let stems = move || {
        let timeline = timeline.read();
        let stem = |it: &ResponseMarker| format!("M{:.1} {}V{:.1}", it.x, timeline.size.row_y(it.row), it.stem_end);
        timeline.responses.iter().map(stem).collect::<String>()
    };
    view! {
        <div class="layers" aria-hidden="true"><svg height=height stroke-width=move || timeline.read().thickness>
            {each(|it| it.partitions.len(), |timeline, _, at| band(timeline, at))}
            <path class="stem" d=stems></path>
            {each(|it| it.strands.len(), |timeline, _, at| strand(timeline, at))}
        </svg><svg class="words" height=height>
            {each(|it| it.notes.len(), |timeline, _, at| note(timeline, at))}
            {each(|it| it.responses.len(), response)}
        </svg></div>
    }
    .into_any()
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
    let place = move || timeline.read().notes.get(at).map_or((0.0, 0.0), |(y, note)| (note.left, y + 4.0));
    let text = move || timeline.read().notes.get(at).map(|(_, note)| note.text.clone()).unwrap_or_default();
    view! { <text class="note" x=move || place().0 y=move || place().1>{text}</text> }.into_any()
}

/// A response, which is pale until the playhead reaches it.
fn response(timeline: Memo<Timeline>, playhead: Signal<f64>, at: usize) -> AnyView {
    response_chip(
        Memo::new(move |_| {
            let timeline = timeline.read();
            let Some(response) = timeline.responses.get(at) else { return Chip::default() };
            Chip::new(response, timeline.size.row_y(response.row), response.x > playhead.get() + 1.0)
        })
        .into(),
    )
}

/// What is drawn of a request and its outcome.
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
