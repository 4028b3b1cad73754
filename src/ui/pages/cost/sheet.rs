//! The table of classes, with their measurements and bars, and the break-even under it.

use leptos::prelude::*;
use netsplit_cost::measure::{Column, design_name};
use netsplit_cost::{Cell, Part, cell, dollars};
use netsplit_session::lesson::Priced;
use netsplit_sim::protocol::Class;

use super::bar::{CostBar, swatch};
use super::break_even::{BreakEven, PriceZone};
use super::state::{Costs, Dialog};
use crate::ui::kit::icon::Icon;
use crate::ui::pages::load::sentence;

/// The conclusion, or until there is one the progress, with a `button` beside it.
pub(super) fn head(costs: Costs, button: AnyView) -> impl IntoView {
    let told = Memo::new(move |_| match (costs.verdict.get(), costs.measuring.failure.get()) {
        (_, Some(why)) => ("This cluster can’t be measured.".to_owned(), sentence(&why)),
        (Some(verdict), None) => (verdict.headline, verdict.detail),
        (None, None) => {
            let cluster = costs.measuring.survey.read_untracked().cluster.description();
            ("Measuring your cluster …".to_owned(), format!("{cluster}, under each PACELC class."))
        }
    });
    view! {
        <div class="cost-head">
            <h1>{move || told.read().0.clone()}</h1>
            {button}
            <p role="status">{move || told.read().1.clone()}</p>
        </div>
    }
}

pub(super) fn sheet(costs: Costs, has_break_even: bool) -> AnyView {
    let classes = costs.measuring.survey.read_untracked().classes.clone();
    let rows = classes.into_iter().enumerate().map(|(design, class)| row(costs, design, class)).collect_view();
    let shown_parts = match costs.priced {
        Priced::Nothing => 0,
        Priced::Failures => 1,
        Priced::Partitions => 2,
        Priced::Everything => 3,
    };
    let key = |part: &Part| {
        view! { <span>{swatch(*part)} <span class="for-wide">{part.name()}</span> <span class="for-narrow">{part.short_name()}</span></span> }
    };
    let is_measuring = move || !costs.estimate.read().is_complete && costs.measuring.failure.read().is_none();
    let (cluster, heading) = (
        costs.measuring.survey.read_untracked().cluster.description(),
        match costs.priced {
            Priced::Failures | Priced::Partitions => "Cost of partitions a year",
            Priced::Nothing | Priced::Everything => "Cost a year",
        },
    );
    view! {
        <section class="cost-sheet" aria-label="Costs" aria-busy=move || is_measuring().to_string()>
            <div class="cost-classes">
                <header>
                    <h2 class="is-measured" title=cluster>"Measured on your simulated cluster"</h2>
                    <h2 class="is-assumed">{heading} <span class="for-wide">", on your assumptions"</span></h2>
                    {Column::ALL.map(|column| view! { <small>{column.heading()}</small> })}
                    <p class="cost-key">{Part::ALL[..shown_parts].iter().map(key).collect_view()}</p>
                </header>
                {rows}
            </div>
            {move || is_measuring().then(|| untrack(|| progress(costs)))}
            {has_break_even.then(|| break_even(costs))}
        </section>
    }
    .into_any()
}

fn progress(costs: Costs) -> impl IntoView {
    let survey = costs.measuring.survey;
    let (done, all) = (move || survey.read().finished_count(), survey.read_untracked().run_count());
    view! { <label class="cost-progress"><span>{move || format!("{} of {all} runs", done())}</span> <progress max=all value=done></progress></label> }
}

fn row(costs: Costs, design: usize, class: Class) -> AnyView {
    let measured = Memo::new(move |_| costs.measuring.survey.read().measured(design));
    let cost = Memo::new(move |_| costs.estimate.read().cost_of(class).copied());
    let is_winner = Memo::new(move |_| {
        costs.verdict.read().as_ref().is_some_and(|it| it.is_clear) && costs.estimate.read().winner() == Some(class)
    });
    let is_ruled_out = move || cost.get().is_some_and(|it| it.is_ruled_out);
    let measurement = move |column: Column| {
        move || {
            let Some(measured) = measured.get() else { return view! { <p class="is-pending">"…"</p> }.into_any() };
            let run = costs.measuring.survey.read_untracked().example(design, column);
            let shown = cell(&measured, column);
            let name = format!("{class}, {}: {}. Open the run", column.heading().to_ascii_lowercase(), shown.text());
            let Cell { figure, note, other } = shown;
            view! {
                <a href=run.and_then(|run| costs.run_address(run)) target="_blank" rel="noopener" class:is-none=figure.is_none() aria-label=name title="Open the run">
                    <span>{figure.clone().unwrap_or_else(|| "None".to_owned())}</span> <small>{note}</small> <small>{other}</small>
                </a>
            }
            .into_any()
        }
    };
    let segments =
        Signal::derive(move || cost.get().map_or(Vec::new(), |it| Part::ALL.map(|part| (part, it.part(part))).into()));
    let total = move || match cost.get() {
        Some(_) if costs.priced == Priced::Nothing => "?".to_owned(),
        Some(cost) if costs.estimate.read().is_complete => dollars(cost.total()),
        Some(cost) => format!("≈ {}", dollars(cost.total())),
        None => String::new(),
    };
    let badge = move || match () {
        () if is_ruled_out() => {
            Some(view! { <span class="verdict-pill tone-bad"><Icon name="cross" /> "Ruled out"</span> }.into_any())
        }
        () => is_winner.get().then(|| view! { <span class="cost-winner">"Cheapest"</span> }.into_any()),
    };
    // The longest bar needs room for its badge too.
    let has_badges = move || {
        costs.estimate.with(|it| {
            it.costs.iter().any(|cost| cost.is_ruled_out)
                || it.costs.iter().all(|cost| cost.total() > 0.6 * it.longest())
        })
    };
    view! {
        <div class="cost-class" class:is-best=is_winner class:is-ruled-out=is_ruled_out class:has-badges=has_badges data-class=class.name()>
            <h3>{class.name()} " " <small>{design_name(class)}</small></h3>
            <button type="button" class="cost-more" aria-label=format!("Measurements and sums of {class}") on:click=move |_| costs.dialog.set(Some(Dialog::Sums(Some(class))))>
                <Icon name="right" />
            </button>
            {Column::ALL.map(measurement)}
            <CostBar segments longest=Signal::derive(move || costs.estimate.read().longest())><b>{total}</b> {badge}</CostBar>
        </div>
    }
    .into_any()
}

/// The scale for the price of a lost write.
fn break_even(costs: Costs) -> AnyView {
    let zones = Memo::new(move |_| {
        let zone = |(from, class): (f64, Class)| PriceZone {
            from,
            label: format!("{class} is cheapest"),
            short_label: format!("{class} wins"),
        };
        costs.estimate.read().zones().into_iter().map(zone).collect::<Vec<_>>()
    });
    let (is_complete, has_zones) =
        (Memo::new(move |_| costs.estimate.read().is_complete), Memo::new(move |_| !zones.read().is_empty()));
    let remark = move || match zones.read().len() {
        0 => None,
        1 => Some("No price changes the winner.".to_owned()),
        2 => costs.estimate.read().flip_sentences().into_iter().next(),
        // A zone between two others may be too narrow for its label.
        _ => Some(costs.estimate.read().break_even_sentence()),
    };
    let price = Signal::derive(move || costs.inputs.read().assumed.prices.writes);
    let on_drag = Callback::new(move |price| costs.inputs.write().assumed.prices.writes = price);
    let scale = move || match has_zones.get() {
        true => view! { <BreakEven name="Price of a lost write" price zones on_drag /> }.into_any(),
        false => {
            view! { <p class="cost-no-scale">{move || costs.estimate.read().break_even_sentence()}</p> }.into_any()
        }
    };
    view! {
        <section class="cost-even" class:is-pending=move || !is_complete.get()>
            <header><h2>"What does one lost write cost you?"</h2> <small class:is-final=move || zones.read().len() != 2>{remark}</small></header>
            {scale}
        </section>
    }
    .into_any()
}
