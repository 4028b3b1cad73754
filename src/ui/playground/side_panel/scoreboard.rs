//! The live scoreboard. A bad figure is a button that leads to the event that made it so.

use leptos::prelude::*;
use netsplit_sim::base::{OpId, SimTime};
use netsplit_view::facts::SeenBy;
use netsplit_view::facts::diagram::DiagramScore;
use netsplit_view::panels::scoreboard::{Score, Verdict, seek_to_incident};
use netsplit_view::text::describe::format_duration;

use super::details::SharedMetrics;
use crate::ui::kit::glossary::Term;
use crate::ui::playground::run_state::{RunState, Selected, use_run_state};

/// The score, as often as the metrics are updated, or the reason why it is hidden.
fn use_score(run_state: RunState) -> Memo<Result<Score, &'static str>> {
    let SharedMetrics { tick, readings, .. } = expect_context();
    let readings = readings.main;
    Memo::new(move |_| {
        if run_state.guided.hides_outcomes.get() || run_state.hides_after().is_some() {
            return Err("The score is hidden until you have answered.");
        }
        if run_state.seen_by.get() != SeenBy::Observer {
            return Err("Only the observer knows the score.");
        }
        // A move on the map restarts the score without changing the readings.
        tick.track();
        let readings = readings.read();
        let score = run_state.with_playback(|playback| Some(Score::at_cursor(playback, readings.as_ref()?)));
        // Blank until it is known.
        score.flatten().ok_or("")
    })
}

/// The score that the protocol keeps itself, if it does.
fn use_own_score(run_state: RunState) -> Memo<Option<DiagramScore>> {
    Memo::new(move |_| run_state.frame.read().diagram.as_ref()?.score.clone())
}

/// The verdict and the four figures of the run.
#[component]
pub(crate) fn Scoreboard() -> impl IntoView {
    let run_state = use_run_state();
    let score = use_score(run_state);
    let why_hidden = Memo::new(move |_| score.get().err());
    let own = use_own_score(run_state);
    let content = move || match (why_hidden.get(), own.get()) {
        (Some(reason), _) => view! { <p>{reason}</p> }.into_any(),
        (None, Some(own)) => own_figures(run_state, &own),
        (None, None) => figures(run_state, Memo::new(move |_| score.get().unwrap_or_default())),
    };
    view! { <section class="scoreboard" aria-label="Scoreboard">{content}</section> }
}

/// The heading and the figures. The score changes with every request, so each part is redrawn only if it has changed.
fn figures(run_state: RunState, score: Memo<Score>) -> AnyView {
    let title = move || match () {
        () if score.read().is_since_move => "Since the move",
        () if run_state.comparison.read().is_some() => "First run",
        () => "This run",
    };
    let note = move || score.read().note().map(|note| format!(" · {note}")).unwrap_or_default();
    let part = move |tone: &'static str, read: fn(&Score) -> Figure| {
        let shown = Memo::new(move |_| read(&score.read()));
        let cause = Memo::new(move |_| shown.read().2);
        move || figure(run_state, shown.into(), tone, cause.get())
    };
    view! {
        <header><h2>{title} <small>{note}</small></h2> {verdict(run_state, score, "scoreboard")}</header>
        <div class="score-figures">
            {part("tone-wait", |it| (format!("{} of {}", it.answered, it.ended()), "Requests\nanswered", it.unanswered.latest))}
            {part("tone-bad", |it| (it.stale_reads.count.to_string(), "Stale\nreads", it.stale_reads.latest))}
            {part("tone-bad", |it| {
                let count = if it.has_uncounted_losses { "?".to_owned() } else { it.lost_writes.count.to_string() };
                (count, "Lost\nwrites", it.lost_writes.latest)
            })}
            {part("", |it| {
                let latency = it.latency.map_or_else(|| "– ms".to_owned(), format_duration);
                let bound = if it.is_timed_out { ">" } else { "" };
                (format!("{bound}{latency}"), if it.is_mean { "Mean\nlatency" } else { "Median\nlatency" }, None)
            })}
        </div>
    }
    .into_any()
}

/// The heading and the figures of a protocol's own score.
fn own_figures(run_state: RunState, score: &DiagramScore) -> AnyView {
    let title = if run_state.comparison.read().is_some() { "First run" } else { "This run" };
    let part = |(value, name)| figure(run_state, Signal::stored((value, name, None)), "", None);
    view! {
        <header><h2>{title}</h2> {own_verdict(score, "scoreboard")}</header>
        <div class="score-figures">{Vec::from(score.figures.clone().map(part))}</div>
    }
    .into_any()
}

fn own_verdict(&DiagramScore { verdict, meaning, is_violated, .. }: &DiagramScore, place: &'static str) -> AnyView {
    let (class, icon) =
        if is_violated { ("verdict-pill tone-bad", "cross") } else { ("verdict-pill tone-ok", "check") };
    view! { <Term word=verdict place class icon=Some(icon)>{meaning}</Term> }.into_any()
}

/// The scoreboard's verdict alone, for phones.
#[component]
pub(crate) fn ScoreSummary() -> impl IntoView {
    let run_state = use_run_state();
    let score = use_score(run_state);
    let is_shown = Memo::new(move |_| score.read().is_ok());
    let score = Memo::new(move |_| score.get().unwrap_or_default());
    let own = use_own_score(run_state);
    let content = move || {
        is_shown.get().then(|| match own.get() {
            Some(own) => own_verdict(&own, "summary"),
            None => verdict(run_state, score, "summary").into_any(),
        })
    };
    view! { <div class="score-summary">{content}</div> }
}

/// A figure's value, its name, and the latest request that made it bad.
type Figure = (String, &'static str, Option<(SimTime, OpId)>);

/// A figure above its name. Whatever follows the first word of its value is small. `tone` applies if it has a `cause`.
fn figure(run_state: RunState, shown: Signal<Figure>, tone: &'static str, cause: Option<(SimTime, OpId)>) -> AnyView {
    let parts = move || {
        let mut number = shown.get().0;
        let rest = number.split_off(number.find(' ').unwrap_or(number.len()));
        (number, rest)
    };
    let content = view! { <b>{move || parts().0} <span>{move || parts().1}</span></b> " " <small>{move || shown.read().1}</small> };
    let Some(cause) = cause else { return view! { <span>{content}</span> }.into_any() };
    let show = move |_| show_cause(run_state, cause);
    view! { <button type="button" class=tone title="Show when it happened" on:click=show>{content}</button> }.into_any()
}

const LINEARIZABLE: &str = "the cluster has behaved like a single node. Every read saw all the writes that had been \
                            acknowledged before it began.";
const UNSEEN_LOSS: &str = "an acknowledged write was lost or missed, but no answer proves it: nobody read in time, or \
                           other writes explain the answers. The system doesn’t guarantee linearizability.";
const NOT_LINEARIZABLE: &str = "a single node that keeps its data couldn’t have given these answers. One wrong answer is enough, even if no write is lost.";

/// The verdict, which explains its term. A bad one also leads to the request that made it so.
fn verdict(run_state: RunState, score: Memo<Score>, place: &'static str) -> impl IntoView {
    let judged = Memo::new(move |_| (score.read().verdict, score.read().is_verdict_older));
    let has_unseen_loss = Memo::new(move |_| score.read().has_unseen_loss());
    let lost = Memo::new(move |_| score.read().lost_writes.latest.filter(|_| has_unseen_loss.get()));
    let plain = |words: &'static str| view! { <span class="verdict-pill tone-plain">{words}</span> }.into_any();
    move || {
        let (class, icon, word, meaning, cause) = match judged.get() {
            (Verdict::NoRequests, _) => return plain("No requests yet"),
            (Verdict::Undecided, _) => return plain("Undecided"),
            (Verdict::Linearizable, _) if let cause @ Some(_) = lost.get() => {
                ("verdict-pill tone-bad", Some("cross"), "Write lost", UNSEEN_LOSS, cause)
            }
            (Verdict::Linearizable, _) if has_unseen_loss.get() => {
                ("verdict-pill tone-wait", None, "Linearizable", UNSEEN_LOSS, None)
            }
            (Verdict::Linearizable, _) => ("verdict-pill tone-ok", Some("check"), "Linearizable", LINEARIZABLE, None),
            (Verdict::NotLinearizable(at, op), is_older) => {
                let word = if is_older { "Not linearizable earlier" } else { "Not linearizable" };
                ("verdict-pill tone-bad", Some("cross"), word, NOT_LINEARIZABLE, Some((at, op)))
            }
        };
        let on_press = cause.map(|cause| Callback::new(move |()| show_cause(run_state, cause)));
        view! { <Term word place class icon on_press>{meaning}</Term> }.into_any()
    }
}

/// Pauses where a request went wrong, and selects it.
fn show_cause(run_state: RunState, (at, op): (SimTime, OpId)) {
    run_state.update(|playback| seek_to_incident(playback, at, op));
    run_state.selected.set(Some(Selected::Operation(op)));
}
