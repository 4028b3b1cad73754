//! The stacked bar of a yearly cost, and the swatches that stand for its parts.

use leptos::prelude::*;
use netsplit_cost::{Part, dollars};

/// A segment is labelled only if it takes up this share of the longest bar.
const LABELLED_SHARE: f64 = 0.13;

/// The colour and texture of a part, before its name.
pub(crate) fn swatch(part: Part) -> impl IntoView {
    view! { <i class=format!("cost-swatch is-{}", part.word()) aria-hidden="true"></i> }
}

/// A bar of `segments` in dollars, on a scale on which `longest` fills the room. `children` follow it, as its total does.
#[component]
pub(crate) fn CostBar(
    #[prop(into)] segments: Signal<Vec<(Part, f64)>>,
    #[prop(into)] longest: Signal<f64>,
    /// Whether the segments say what they cost, where there is room.
    #[prop(optional)]
    is_labelled: bool,
    children: Children,
) -> impl IntoView {
    let segment = move |(part, cost): (Part, f64)| {
        let share = cost / longest.get();
        let label = (is_labelled && share >= LABELLED_SHARE).then(|| view! { <span>{dollars(cost)}</span> });
        let name = format!("{}: {}", part.name(), dollars(cost));
        view! {
            <i class=format!("is-{}", part.word()) style=("--share", format!("{share:.5}")) role="img" aria-label=name.clone() title=name>
                {label}
            </i>
        }
    };
    let shown = move || segments.get().into_iter().filter(|(_, cost)| *cost > 0.0).map(segment).collect_view();
    view! { <div class="cost-bar">{shown} {children()}</div> }
}
