//! The reveal: each design's bar and sums, and the scale on which the price of a wrong result can be dragged.

use leptos::prelude::*;
use netsplit_cost::{Assumption, Unit, dollars};
use netsplit_interview::design::cost::{CostProblem, Estimates, Pricing, Revision, Side, Sum};

use crate::ui::pages::cost::bar::{CostBar, swatch};
use crate::ui::pages::cost::break_even::{BreakEven, PriceZone};
use crate::ui::pages::cost::sums::factors;
use crate::ui::pages::interview::design::pieces::button;
use crate::ui::playground::side_panel::settings::classes::ToggleButton;

/// Once there is a `revision`, `shows_change` says whether the bill is the one with the changed fact.
pub(super) fn view(
    problem: CostProblem,
    estimates: Estimates,
    revision: Option<Revision>,
    shows_change: RwSignal<bool>,
) -> AnyView {
    let (card, question) = (problem.card, format!("What does one {} cost?", problem.round.harm));
    let (problem, given) = (StoredValue::new(problem), card.before.assumed.prices.writes);
    let (price, revised) = (RwSignal::new(given), move || revision.filter(|_| shows_change.get()));
    let pricing = Memo::new(move |_| {
        let pricing = if revised().is_some() { card.after } else { card.before };
        pricing.with(Assumption::LostWrite, price.get())
    });
    let design = |side: Side| {
        let said = move || match revised() {
            _ if price.get() != given => None,
            Some(revision) => (side == card.affected).then_some(revision.total),
            None => Some(estimates.totals[side as usize]),
        };
        design(problem, pricing, side, Signal::derive(said))
    };
    let moment = |is_after: bool, label: &'static str| {
        let is_on = Signal::derive(move || shows_change.get() == is_after);
        view! { <ToggleButton is_on on:click=move |_| shows_change.set(is_after)>{label}</ToggleButton> }
    };
    let moments = revision.map(|_| {
        view! { <div class="segmented" role="group" aria-label="Figures">{moment(false, "At first")} {moment(true, "After the change")}</div> }
    });
    let reset = move || {
        let label = format!("Back to {}", Unit::Dollars.write(given));
        (price.get() != given).then(|| button(label, "link", move || price.set(given)))
    };
    let zones = Signal::derive(move || zones(pricing.get()));
    view! {
        {moments}
        {Side::BOTH.map(design)}
        <section class="round-even">
            <header><h2>{question.clone()}</h2> {reset}</header>
            <BreakEven name=question price zones on_drag=Callback::new(move |to| price.set(to)) />
        </section>
    }
    .into_any()
}

/// Which design is cheaper below the break-even, and which above it.
fn zones(pricing: Pricing) -> Vec<PriceZone> {
    let free = pricing.with(Assumption::LostWrite, 0.0);
    let zone = |from: f64, side: Side| PriceZone {
        from,
        label: format!("{} is cheaper", side.meaning()),
        short_label: if side == Side::Own { "Yours" } else { "Other" }.to_owned(),
    };
    let above = free.break_even().map(|even| zone(even, free.winner().other()));
    [zone(0.0, free.winner())].into_iter().chain(above).collect()
}

/// One design's bar, with the candidate's estimate above it and the sums under it.
fn design(problem: StoredValue<CostProblem>, pricing: Memo<Pricing>, side: Side, said: Signal<Option<f64>>) -> AnyView {
    let sums = Memo::new(move |_| problem.read_value().sums(&pricing.get(), side));
    let segments = Signal::derive(move || sums.read().iter().map(|it| (it.part, it.dollars)).collect::<Vec<_>>());
    let longest = Signal::derive(move || pricing.get().totals().into_iter().fold(0.0, f64::max));
    let estimate = move || {
        let (said, longest) = (said.get()?, longest.get());
        let note = if said > longest * 1.05 { " →" } else { "" };
        let is_far = said > longest / 2.0;
        Some(view! {
            <span class="cost-said" class:is-far=is_far style=("--share", format!("{:.4}", (said / longest).min(1.05)))>
                "You said " {Unit::Dollars.write(said)} {note}
            </span>
        })
    };
    view! {
        <section class="cost-design">
            <h2>{side.meaning()} " " <small>{problem.read_value().title(side)}</small></h2>
            <CostBar segments longest is_labelled=true>
                <b>{move || dollars(pricing.get().totals()[side as usize])}</b>
                {estimate}
            </CostBar>
            <dl>{move || sums.read().chunk_by(|one, next| one.part == next.part).map(sums_of_part).collect_view()}</dl>
        </section>
    }
    .into_any()
}

/// The sums of one part of a cost, under its name.
fn sums_of_part(sums: &[Sum]) -> AnyView {
    let part = sums[0].part;
    view! { <dt>{swatch(part)} {part.short_name()}</dt> {sums.iter().cloned().map(sum).collect_view()} }.into_any()
}

fn sum(Sum { terms, dollars: result, .. }: Sum) -> AnyView {
    view! { <dd>{factors(terms)} " " <span>"= " {dollars(result)}</span></dd> }.into_any()
}
