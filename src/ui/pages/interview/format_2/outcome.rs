//! The outcome of a run: its headline, a dot for each user, who got which resource, and latencies against the target.
//! After a design change, the previous outcome stays next to the new one.

use leptos::prelude::*;
use netsplit_interview::{
    BusinessMetric, CountedRun, Counts, DotGrid, Interview, InterviewPhase, RunId, Task, WaitChart, format_number,
};
use netsplit_sim::base::SimTime;
use netsplit_view::stage::values_on_discs::displayed_key;

use super::prices::dollars;
use super::use_interview;
use crate::ui::pages::lessons::line;

/// Up to this many resources (such as seats) are listed with their holders' names. More are drawn as dots.
const MAX_NAMED_RESOURCES: usize = 3;

/// The results of the displayed interview run with their explanation, beside those of the previously watched design.
#[component]
pub(super) fn Outcomes() -> impl IntoView {
    let interview = use_interview();
    let is_own = move || interview.attempt.read().part != InterviewPhase::Model;
    let shown =
        Memo::new(move |_| interview.shown_run.get().filter(|_| !is_own() || interview.designed_run().is_some()));
    let before = Memo::new(move |_| interview.attempt.read().previous_design(shown.get().filter(|_| is_own())?));
    let key = Memo::new(move |_| {
        interview.run_state.frame.track();
        interview.run_state.with_playback(displayed_key).flatten()
    });
    let said = move || {
        let (id, question) = (shown.get().filter(|_| !interview.is_run_unfinished.get())?, interview.question());
        let (_, say) = question.tasks[id.task].outcome_text(id.run, &interview.run_results(id).counts)?;
        let invites = untrack(is_own) && question.tasks[id.task].runs.len() > 1;
        let notes = question.run(id).notes.iter().map(|note| view! { <p class="quiet">{line(note)}</p> });
        Some(view! {
            <p class="because">{line(&say)}</p>
            {invites.then(|| view! {
                <p class="invites">
                    <button type="button" class="link" id="change-one" on:click=|_| focus_choices()>"Change one choice"</button>
                    ", and see both outcomes side by side."
                </p>
            })}
            {notes.collect_view()}
        })
    };
    view! {
        <section class="outcomes" aria-label="The outcome" tabindex="0">
            {move || key.get().map(|key| view! { <p class="quiet key-shown">"Each node shows its replica of " <code>{key.to_string()}</code> ", which was asked for last."</p> })}
            <div class="both">
                {move || before.get().map(|id| view! { <OutcomeCard id when="Before: " is_before=true now=Signal::stored(SimTime(u64::MAX)) /> })}
                {move || match shown.get() {
                    Some(id) => {
                        let when = if before.get().is_some() { "Now: " } else { "" };
                        view! { <OutcomeCard id when is_before=false now=Signal::derive(move || interview.run_state.status.get().time) /> }.into_any()
                    }
                    None => view! { <p class="quiet">"Make your choices and run the design. What happens to the users appears here."</p> }.into_any(),
                }}
            </div>
            <div role="status">{said}</div>
        </section>
    }
}

/// Focuses an alternative that is not selected, which also scrolls to it.
fn focus_choices() {
    if let Ok(Some(other)) = document().query_selector(".alternative[aria-pressed=false]") {
        let _ = wasm_bindgen::JsCast::unchecked_into::<web_sys::HtmlElement>(other).focus();
    }
}

/// The outcome of one run as of the simulated time `now`. `when` is a prefix for its caption, and `is_before` marks
/// the run of the previous design.
#[component]
fn OutcomeCard(id: RunId, when: &'static str, is_before: bool, now: Signal<SimTime>) -> impl IntoView {
    let interview = use_interview();
    let (question, played) = (StoredValue::new(interview.question()), StoredValue::new(interview.run_results(id)));
    // Nothing changes between one response or arrival and the next.
    let moment = Memo::new(move |_| played.read_value().last_change(now.get()));
    let is_over = Memo::new(move |_| now.get() >= played.read_value().playback_range().1);
    let headline = move || {
        let told = question.read_value().tasks[id.task].outcome_text(id.run, &played.read_value().counts);
        told.filter(|_| is_over.get()).map(|(headline, _)| headline)
    };
    let cost = move || {
        let (question, attempt) = (question.read_value(), interview.attempt.read());
        let cents = attempt.cost(&question, id.task, &played.read_value().counts);
        (is_over.get() && !question.tasks[id.task].prices.is_empty()).then(|| format!("harm costs {}", dollars(cents)))
    };
    let picture = move || {
        let (now, question, played) = (moment.get(), question.read_value(), played.read_value());
        let task = &question.tasks[id.task];
        view! {
            <div class="pictures">
                {dot_chart(played.user_dots_at(now, &task.words), format!("{} asking", format_number(played.people.len() as f64)))}
                {resource_holders(&played, now)}
                {played.waits_at(now).map(latency_plot)}
            </div>
            {count_list(task, &played.counts_at(now))}
        }
    };
    view! {
        <div class="outcome" class:before=is_before class:over=is_over>
            <p class="quiet design"><span>{when} {design_label(&interview.question(), id)}</span> " " <b>{cost}</b></p>
            <h2 class="headline" aria-live="polite">{headline}</h2>
            {picture}
        </div>
    }
}

/// The choices behind a run as one label: "Cassandra at ONE · Look, then write".
pub(super) fn design_label(question: &Interview, id: RunId) -> String {
    let labels: Vec<&str> = question.design(id).map(|it| it.label.as_str()).collect();
    if labels.is_empty() { question.tasks[id.task].name.clone() } else { labels.join(" · ") }
}

/// Draws a captioned grid of dots, one for each user or item, coloured by outcome.
fn dot_chart(DotGrid { columns, rows, kinds }: DotGrid, caption: String) -> impl IntoView {
    let paths =
        kinds.into_iter().map(|(class, count, path)| view! { <path class=class data-count=count d=path></path> });
    view! {
        <figure>
            <svg class="dots" aria-hidden="true" viewBox=format!("0 0 {columns} {rows}") style=("--columns", columns.to_string()) style=("--rows", rows.to_string())>
                {paths.collect_view()}
            </svg>
            <figcaption>{caption}</figcaption>
        </figure>
    }
}

/// The keys of each service, with their values up to `now`.
fn service_states(played: &CountedRun, now: SimTime) -> AnyView {
    let each = played.counting.services.iter().map(|service| {
        let rows = played.rows.iter().filter(|row| service.keys.contains(&row.key));
        let rows = rows.map(|row| view! { <span>{row.key.to_string()}</span> <b>{row.trail(now)}</b> });
        view! { <p class="service"><strong>{service.name.clone()}</strong> {rows.collect_view()}</p> }
    });
    each.collect_view().into_any()
}

/// Who holds each contested resource at `now`.
fn resource_holders(played: &CountedRun, now: SimTime) -> AnyView {
    if !played.rows.is_empty() {
        return service_states(played, now);
    }
    if played.things.len() > MAX_NAMED_RESOURCES {
        let name = played.counting.things.clone().unwrap_or_default();
        return dot_chart(played.item_dots_at(now), format!("{} × {name}", format_number(played.things.len() as f64)))
            .into_any();
    }
    let each = played.things.iter().map(|thing| {
        let holders: Vec<&str> = played.holders(thing, now).map(|it| it.name.as_str()).collect();
        let (class, who) = match holders.len() {
            0 if thing.is_stuck && now >= played.decided => ("stuck", "stuck".to_owned()),
            0 => ("to-come", "–".to_owned()),
            1 => ("done", holders.concat()),
            2 => ("twice", holders.join(" and ")),
            more => ("twice", format!("{more} users")),
        };
        view! { <p class=format!("thing {class}")><span>{thing.key.to_string()}</span> " " <b>{who}</b></p> }
    });
    each.collect_view().into_any()
}

/// Plots users' waiting times as marks on an axis, highlighting those above the latency target.
fn latency_plot(WaitChart { target, target_at, marks }: WaitChart) -> impl IntoView {
    let marks = marks.into_iter().map(|(at, is_slow)| view! { <i class:slow=is_slow style:left=format!("{at}%")></i> });
    view! {
        <figure class="waits">
            <div aria-hidden="true" style=("--target", format!("{target_at}%"))>{marks.collect_view()}</div>
            <figcaption>"waits, target " {target.to_string()}</figcaption>
        </figure>
    }
}

/// The outcome counts that matter for a task, in the question's own wording. They double as the dot chart's legend.
pub(super) fn count_list(task: &Task, counts: &Counts) -> impl IntoView + use<> {
    let row = |(count, word): &(BusinessMetric, String)| {
        let number = counts.of(*count);
        (number > 0).then(|| view! { <li class=count.word() class:wrong=count.is_wrong()><b>{format_number(number as f64)}</b> " " {word.clone()}</li> })
    };
    let longest = (counts.longest.0 > 0)
        .then(|| view! { <li class="longest">"longest wait " <b>{counts.longest_wait()}</b></li> });
    view! { <ul class="counts">{task.words.iter().filter_map(row).collect_view()} {longest}</ul> }
}
