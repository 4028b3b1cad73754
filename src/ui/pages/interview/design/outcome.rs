//! The outcome of the run, beside that of the design before the last change, with a timeline of both.

use leptos::html::Div;
use leptos::prelude::*;
use netsplit_interview::design::left_margin;
use netsplit_interview::design::outcome::{Bar, Body, Claimant, Comparison, OutcomeCard, Step};

use super::pieces::{button, head, phrase, picture, strip, verdict};
use super::player::timeline;
use super::state::{State, View};
use crate::ui::kit::element_size::use_size;
use crate::ui::pages::load::drawing;

/// Below this width, the cards are stacked.
const SIDE_BY_SIDE: f64 = 680.0;
const GAP: f64 = 16.0;
const HUES: [&str; 4] = ["first", "second", "third", "calm"];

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
            <div class="before-and-after" node_ref=sheet class:is-stacked=move || width.get() < SIDE_BY_SIDE>{move || cards.get().into_iter().map(card).collect_view()}</div>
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

/// A simulated user's coloured avatar, which shows their initial.
fn avatar(user: usize) -> AnyView {
    let name = Claimant::name_of(user);
    view! { <i class=format!("avatar {}", HUES[user % HUES.len()]) role="img" aria-label=name>{&name[..1]}</i> }
        .into_any()
}

/// The card that presents one design's outcome: its verdict, main figure, illustration, cause and totals.
fn card(it: OutcomeCard) -> AnyView {
    let length = it.figure.chars().count().to_string();
    view! {
        <article class=format!("result {}", it.verdict.tone().class())>
            <header><h2>{it.title}</h2> <span>{it.subtitle}</span> {verdict(it.verdict, it.result)}</header>
            <div class="big-ticket">
                <p><span>{it.label}</span> <strong style=("--length", length)>{it.figure}</strong> <b>{it.caption}</b></p>
                {body(it.body)}
            </div>
            <p class="remark">{it.about.into_iter().map(avatar).collect_view()} <span>{phrase(it.remark)}</span></p>
            <p class="cause">{it.cause}</p>
            <footer><p><b>{phrase(it.totals)}</b> <span>{it.aside}</span></p> {strip(it.strip)}</footer>
        </article>
    }
    .into_any()
}

/// The illustration in an outcome card: a list of users, a bar chart or a picture.
fn body(body: Body) -> AnyView {
    let percent = |share: f64| format!("{}%", (share * 100.0).round() as u32);
    match body {
        Body::Claimants { shown, more } => {
            let claimant =
                |it: Claimant| view! { <li>{it.user.map(avatar)} <div><b>{it.name}</b> {it.note}</div></li> };
            let more = (more > 0).then(|| view! { <li class="more">{format!("and {more} more")}</li> });
            view! { <ul class="claimants">{shown.into_iter().map(claimant).collect_view()} {more}</ul> }.into_any()
        }
        Body::Bars(bars, limit) => {
            let bar = |it: Bar| {
                let limit = limit.map(|at| view! { <u style:left=percent(at)></u> });
                view! { <li class:is-bad=it.is_bad><span>{it.label}</span> <b>{it.text}</b> <i style=("--at", percent(it.share))>{limit}</i></li> }
            };
            view! { <ul class="harm-bars">{bars.into_iter().map(bar).collect_view()}</ul> }.into_any()
        }
        Body::Picture(it) => picture(it),
    }
}
