//! The outcome of the run, beside that of the design before the last change, with a timeline of both.

mod harms;

use leptos::html::Div;
use leptos::prelude::*;
use netsplit_interview::design::outcome::{Body, Comparison, Frequency, OutcomeCard, Step};
use netsplit_interview::design::{Verdict, left_margin};

use super::pieces::{button, head, phrase, strip, tick, verdict};
use super::player::timeline;
use super::state::{State, View};
use crate::ui::kit::element_size::use_size;
use crate::ui::pages::load::drawing;
use harms::{avatar, percent};

/// Below this width, only one card is shown at a time.
const SIDE_BY_SIDE: f64 = 680.0;
const GAP: f64 = 16.0;

/// The main column that compares the design's outcome with that of the previous design, above a timeline of both.
pub(super) fn column(state: State) -> AnyView {
    let (sheet, plot, chart_box) = (NodeRef::<Div>::new(), NodeRef::<Div>::new(), NodeRef::<Div>::new());
    let ([width, _], chart_size @ [chart_width, chart_height]) = (use_size(sheet), use_size(chart_box));
    let comparison = Memo::new(move |_| {
        let (question, shown) = (state.question(), state.shown()?);
        let run = |design| state.runner.get_first(&question.key(&design, shown.trial, shown.load));
        let (before, after) = (shown.before.map(run).transpose(), run(shown.design));
        Some(Comparison::new(before.ok()?, after.ok()?, shown.requirement))
    });
    let progress = state.player.progress;
    let text = move |of: fn(&Comparison) -> String| {
        Signal::derive(move || comparison.read().as_ref().map(of).unwrap_or_default())
    };
    let headline = Signal::derive(move || {
        comparison.read().as_ref().map_or("Simulating the design …".to_owned(), Comparison::headline)
    });
    let detail = Signal::derive(move || {
        comparison.read().as_ref().map(|it| it.detail(state.replay.read().is_some())).unwrap_or_default()
    });
    let cards = Memo::new(move |_| {
        let cards =
            |width: f64| comparison.read().as_ref().map(|it| it.cards(progress.get(), width)).unwrap_or_default();
        match (width.get(), cards(width.get())) {
            (0.0, _) => Vec::new(),
            (width @ SIDE_BY_SIDE.., both) if both.len() > 1 => cards((width - GAP) / 2.0),
            (_, cards) => cards,
        }
    });
    let (is_narrow, shows_before) = (Memo::new(move |_| width.get() < SIDE_BY_SIDE), RwSignal::new(false));
    let in_sight = move || {
        let mut cards = cards.get();
        if is_narrow.get() && cards.len() > 1 {
            cards.remove(usize::from(shows_before.get()));
        }
        cards.into_iter().map(card).collect_view()
    };
    let lanes = Memo::new(move |_| comparison.read().as_ref().map(|it| it.lanes(progress.get())).unwrap_or_default());
    let chart = Memo::new(move |_| {
        match comparison.read().as_ref().filter(|_| lanes.read().is_empty() && chart_width.get() > 0.0) {
            Some(it) => it.chart(progress.get(), chart_width.get(), chart_height.get()),
            None => Default::default(),
        }
    });
    let back = button("Watch the run", "go quiet", move || state.show(View::Stage { goes_on: false }));
    let margins = Signal::derive(move || {
        if lanes.read().is_empty() { [left_margin(chart_width.get()).max(52.0), 56.0] } else { [56.0, 16.0] }
    });
    let plot_view = view! {
        <p class="quiet">{text(Comparison::timeline_caption)}</p>
        <div class="lanes-of-steps" node_ref=chart_box style=("--at", move || ((progress.get() * 100.0) as u32).to_string())>
            {drawing::picture(chart, chart_size)}
            {move || lanes.get().into_iter().map(lane).collect_view()}
        </div>
    };
    view! {
        <div class="replay-main has-outcome">
            {head(headline, detail, back)}
            <div class="before-and-after" node_ref=sheet class:is-narrow=is_narrow>
                {move || is_narrow.get().then(|| switch(cards, shows_before))} {in_sight}
            </div>
            {timeline(state, move || comparison.read().as_ref().map(Comparison::screen_seconds), plot, plot_view.into_any(), margins)}
            <p class="unseen" role="status">{headline}</p>
        </div>
    }
    .into_any()
}

/// One named row of the outcome's timeline, with its steps hidden until they have happened.
fn lane((name, steps): (&'static str, Vec<Step>)) -> AnyView {
    let step = |it: Step| view! { <li class=it.tone.class() style:visibility=if it.has_happened { "visible" } else { "hidden" }>{it.text}</li> };
    view! { <div><b>{name}</b> <ol>{steps.into_iter().map(step).collect_view()}</ol></div> }.into_any()
}

/// On a narrow screen, the buttons that choose which run's card is in sight.
fn switch(cards: Memo<Vec<OutcomeCard>>, shows_before: RwSignal<bool>) -> AnyView {
    let labels = Memo::new(move |_| cards.read().iter().map(|it| (it.title, it.verdict)).collect::<Vec<_>>());
    let tab = move |(at, (title, verdict)): (usize, (&'static str, Verdict))| {
        view! {
            <button type="button" aria-pressed=move || (shows_before.get() == (at == 0)).to_string() on:click=move |_| shows_before.set(at == 0)>
                {tick(verdict.is_met())} {title}
            </button>
        }
    };
    view! {
        <div class="run-switch" role="group" aria-label="The run to show" hidden=move || labels.read().len() < 2>
            {move || labels.get().into_iter().enumerate().map(tab).collect_view()}
        </div>
    }
    .into_any()
}

/// The card that presents one design's outcome: its verdict, a drawing of one case, the cause and the frequency.
fn card(it: OutcomeCard) -> AnyView {
    let Frequency { count, among, text } = it.frequency;
    let share = percent(f64::from(count) / f64::from(among.max(1)));
    let extent = match it.strip.tickets.is_empty() {
        true => view! { <div class="harm-share">{(count > 0).then(|| view! { <i style:width=share></i> })}</div> }
            .into_any(),
        false => strip(it.strip),
    };
    let remark = matches!(it.body, Body::Ticket(_)).then(|| {
        view! { <p class="remark">{it.about.into_iter().map(avatar).collect_view()} <span>{phrase(it.remark)}</span></p> }
    });
    view! {
        <article class=format!("result {}", it.verdict.tone().class())>
            <header><h2>{it.title}</h2> <span>{it.subtitle}</span> {verdict(it.verdict, it.result)}</header>
            {harms::drawing(it.body)}
            {remark}
            <p class="cause">{it.cause}</p>
            <footer>
                <p class="frequency">{phrase(text)}</p>
                {extent}
                <p class="totals"><span>{it.totals.text()}</span> <span>{it.aside}</span></p>
            </footer>
        </article>
    }
    .into_any()
}
