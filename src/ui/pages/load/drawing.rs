//! Turns a drawing into SVG.

use leptos::prelude::*;
use netsplit_load_view::load::{Drawing, Phrase, Shape};

/// Its texts are read out as the picture's description. It is sized in pixels: with percentages, a change anywhere on the page
/// makes the browser lay out all its texts again.
pub(crate) fn picture(drawing: Memo<Drawing>, [width, height]: [RwSignal<f64>; 2]) -> impl IntoView {
    let description = Memo::new(move |_| {
        drawing.read().texts().filter(|text| text.contains(' ')).reduce(|all, text| all + ". " + &text)
    });
    let count = Memo::new(move |_| drawing.read().shapes.len());
    // Rebuilding a shape sets all its attributes, and the browser then lays its text out again. With a memo for each, that
    // happens only to the few that have changed.
    let shape_at = move |at: usize| {
        let current = Memo::new(move |_| drawing.read().shapes.get(at).cloned());
        move || current.get().map(shape)
    };
    view! {
        <svg
            class="drawing"
            role="img"
            aria-label=description
            aria-hidden=move || description.read().is_none().then_some("true")
            style:width=move || format!("{}px", width.get())
            style:height=move || format!("{}px", height.get())
        >
            <For each=move || 0..count.get() key=|at| *at children=shape_at />
        </svg>
    }
}

/// A still picture of the given size that is scaled to its box. A caption beside it says what it shows.
pub(crate) fn scaled(drawing: Drawing, (width, height): (f64, f64)) -> AnyView {
    let shapes = drawing.shapes.into_iter().map(shape).collect_view();
    view! { <svg class="drawing scaled" viewBox=format!("0 0 {} {}", width as u32, height as u32) aria-hidden="true">{shapes}</svg> }.into_any()
}

/// Renders one shape of a drawing as an SVG path or text element.
fn shape(shape: Shape) -> AnyView {
    match shape {
        Shape::Path { class, data } => view! { <path class=class d=data /> }.into_any(),
        Shape::Text { class, x, y, phrase: Phrase { before, strong, after, tone } } => view! {
            <text class=class x={x as i32} y={y as i32}>{before}<tspan class=tone.class()>{strong}</tspan>{after}</text>
        }
        .into_any(),
    }
}
