//! The scale on which a price is dragged, with the ranges in which each design is the cheapest.

use leptos::prelude::*;
use netsplit_cost::{Scale, Unit, dollars};

/// The slider's positions. With fewer, some prices of two digits couldn't be reached.
const POSITIONS: f64 = 200.0;

/// The share of the scale that a label needs, for a zone's two labels and between two labels under the scale.
const ROOM_FOR_LABEL: f64 = 0.24;
const ROOM_FOR_SHORT_LABEL: f64 = 0.15;

/// A range of prices in which one design is the cheapest. It ends where the next begins.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct PriceZone {
    pub(crate) from: f64,
    /// "PA/EL is cheapest", and "PA/EL wins" for a narrow zone or screen.
    pub(crate) label: String,
    pub(crate) short_label: String,
}

/// A slider for `price`. The first of the `zones` begins at zero, and each further one at a break-even.
#[component]
pub(crate) fn BreakEven(
    /// The slider's name for screen readers.
    #[prop(into)]
    name: String,
    #[prop(into)] price: Signal<f64>,
    #[prop(into)] zones: Signal<Vec<PriceZone>>,
    on_drag: Callback<f64>,
) -> impl IntoView {
    let break_evens = Memo::new(move |_| zones.read().iter().skip(1).map(|it| it.from).collect::<Vec<_>>());
    // The scale must stay as it is while the thumb is dragged along it.
    let fitted = Memo::new(move |before: Option<&(Scale, Vec<String>)>| {
        let labels: Vec<String> = break_evens.get().into_iter().map(dollars).collect();
        match before {
            Some((scale, same)) if *same == labels && scale.contains(price.get()) => (*scale, labels),
            _ => (Scale::around(break_evens.get().into_iter().chain([price.get()])), labels),
        }
    });
    let scale = move || fitted.read().0;
    // The slider keeps the position to which the user has moved it, because neighbouring ones can round to the same price.
    let moved_to = RwSignal::new(0.0);
    let position = move || match scale().price_at(moved_to.get() / POSITIONS) == price.get() {
        true => moved_to.get(),
        false => (scale().place(price.get()) * POSITIONS).round(),
    };
    let drag = move |event| {
        moved_to.set(event_target_value(&event).parse().unwrap_or_default());
        on_drag.run(untrack(scale).price_at(moved_to.get_untracked() / POSITIONS));
    };
    view! {
        <div class="cost-scale" style=("--at", move || format!("{:.4}", position() / POSITIONS))>
            <div class="cost-zones">{move || zone_views(&zones.read(), scale())}</div>
            {move || marks(&break_evens.read(), scale())}
            <output aria-hidden="true">{move || Unit::Dollars.write(price.get())}</output>
            <input
                type="range"
                min="0"
                max=POSITIONS
                aria-label=name
                aria-valuetext=move || Unit::Dollars.write(price.get())
                prop:value=position
                on:input=drag
            />
        </div>
    }
}

fn zone_views(zones: &[PriceZone], scale: Scale) -> impl IntoView + use<> {
    let ends = zones.iter().skip(1).map(|next| scale.place(next.from)).chain([1.0]);
    let zone = |(zone, end): (&PriceZone, f64)| {
        let width = end - scale.place(zone.from);
        let label = if width >= ROOM_FOR_LABEL { &zone.label } else { &zone.short_label };
        let labels = (width >= ROOM_FOR_SHORT_LABEL)
            .then(|| view! { <span>{label.clone()}</span> <span>{zone.short_label.clone()}</span> });
        view! { <p style=("--share", format!("{width:.4}")) class:is-narrow={width < ROOM_FOR_LABEL} title=zone.label.clone()>{labels}</p> }
    };
    zones.iter().zip(ends).map(zone).collect_view()
}

/// The break-evens and the ends of the scale. A label gives way to an earlier one that it would touch.
fn marks(break_evens: &[f64], scale: Scale) -> impl IntoView + use<> {
    let mut labelled: Vec<f64> = Vec::new();
    let mut marks = Vec::new();
    for price in break_evens {
        let at = scale.place(*price);
        let has_room = labelled.iter().all(|other| at - other >= 2.0 * ROOM_FOR_LABEL);
        labelled.extend(has_room.then_some(at));
        let label = has_room.then(|| view! { <b>"Break-even: " {dollars(*price)}</b> });
        marks.push(view! { <div class="cost-mark" style=("--at", format!("{at:.4}"))><hr /> {label}</div> });
    }
    let end = |at: f64, class: &'static str| {
        let is_crowded = labelled.iter().any(|other| (at - other).abs() < ROOM_FOR_LABEL * 1.2);
        view! { <small class=class class:is-crowded=is_crowded>{dollars(scale.price_at(at))}</small> }
    };
    (marks, end(0.0, "is-start"), end(1.0, "is-end"))
}
