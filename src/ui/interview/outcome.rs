//! What came of a run: its headline, a dot for each person, the things and who has them, the waits against the target. After a change
//! of the design, the outcome before it stays beside the new one.

use leptos::prelude::*;
use netsplit_interview::{Count, Counts, Dots, Interview, Part, Played, RunId, Task, Waits, grouped};
use netsplit_sim::base::SimTime;
use netsplit_view::stage::values_on_discs::spoken_of;

use super::prices::dollars;
use super::talk::scroll_to;
use super::use_talk;
use crate::ui::lessons::line;

/// Up to so many things are shown with the names of those who have them.
const NAMED: usize = 3;

#[component]
pub(super) fn Outcomes() -> impl IntoView {
    let talk = use_talk();
    let is_own = move || talk.attempt.read().part != Part::Model;
    let shown = Memo::new(move |_| talk.shown.get().filter(|_| !is_own() || talk.designed().is_some()));
    let before = Memo::new(move |_| talk.attempt.read().before(shown.get().filter(|_| is_own())?));
    let key = Memo::new(move |_| {
        talk.lab.frame.track();
        talk.lab.read(spoken_of).flatten()
    });
    let said = move || {
        let (id, question) = (shown.get().filter(|_| !talk.runs.get())?, talk.question());
        let (_, say) = question.tasks[id.task].told(id.run, &talk.played(id).counts)?;
        let invites = untrack(is_own) && question.tasks[id.task].runs.len() > 1;
        let notes = question.run(id).notes.iter().map(|note| view! { <p class="quiet">{line(note)}</p> });
        Some(view! {
            <p class="because">{line(&say)}</p>
            {invites.then(|| view! {
                <p class="invites">
                    <button type="button" class="link" id="change-one" on:click=|_| to_choices()>"Change one choice"</button>
                    ", and see both outcomes side by side."
                </p>
            })}
            {notes.collect_view()}
        })
    };
    view! {
        <section class="outcomes" aria-label="What came of it" tabindex="0">
            {move || key.get().map(|key| view! { <p class="quiet key-shown">"Each circle is a server, with its copy of " <code>{key.to_string()}</code> ", which was asked for last."</p> })}
            <div class="both">
                {move || before.get().map(|id| view! { <Outcome id when="Before: " now=Signal::stored(SimTime(u64::MAX)) /> })}
                {move || match shown.get() {
                    Some(id) => {
                        let when = if before.get().is_some() { "Now: " } else { "" };
                        view! { <Outcome id when now=Signal::derive(move || talk.lab.clock.get().time) /> }.into_any()
                    }
                    None => view! { <p class="quiet">"Choose, and run it. What becomes of the people shows here."</p> }.into_any(),
                }}
            </div>
            <div role="status">{said}</div>
        </section>
    }
}

fn to_choices() {
    scroll_to(".decision");
    if let Ok(Some(other)) = document().query_selector(".alternative[aria-pressed=false]") {
        let _ = wasm_bindgen::JsCast::unchecked_into::<web_sys::HtmlElement>(other).focus();
    }
}

#[component]
fn Outcome(id: RunId, when: &'static str, now: Signal<SimTime>) -> impl IntoView {
    let talk = use_talk();
    let (question, played) = (StoredValue::new(talk.question()), StoredValue::new(talk.played(id)));
    // Nothing changes between two answers, or two arrivals.
    let moment = Memo::new(move |_| played.read_value().last_change(now.get()));
    let is_over = Memo::new(move |_| now.get() >= played.read_value().shown().1);
    let headline = move || {
        let told = question.read_value().tasks[id.task].told(id.run, &played.read_value().counts);
        told.filter(|_| is_over.get()).map(|(headline, _)| headline)
    };
    let cost = move || {
        let (question, attempt) = (question.read_value(), talk.attempt.read());
        let cents = attempt.cost(&question, id.task, &played.read_value().counts);
        (is_over.get() && !question.tasks[id.task].prices.is_empty()).then(|| format!("harm costs {}", dollars(cents)))
    };
    let picture = move || {
        let (now, question, played) = (moment.get(), question.read_value(), played.read_value());
        let task = &question.tasks[id.task];
        view! {
            <div class="pictures">
                {dots(played.people_at(now, &task.words), format!("{} asking", grouped(played.people.len() as f64)))}
                {things(&played, now)}
                {played.waits_at(now).map(waits)}
            </div>
            {counts(task, &played.counts_at(now))}
        }
    };
    view! {
        <div class="outcome" class:before=when.starts_with('B') class:over=is_over>
            <p class="quiet design"><span>{when} {design_of(&talk.question(), id)}</span> " " <b>{cost}</b></p>
            <h2 class="headline" aria-live="polite">{headline}</h2>
            {picture}
        </div>
    }
}

/// What is chosen in a run: "Cassandra at ONE · Look, then write".
pub(super) fn design_of(question: &Interview, id: RunId) -> String {
    let labels: Vec<&str> = question.design(id).map(|it| it.label.as_str()).collect();
    if labels.is_empty() { question.tasks[id.task].name.clone() } else { labels.join(" · ") }
}

fn dots(Dots { columns, rows, kinds }: Dots, caption: String) -> impl IntoView {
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

fn services(played: &Played, now: SimTime) -> AnyView {
    let each = played.counting.services.iter().map(|service| {
        let rows = played.rows.iter().filter(|row| service.keys.contains(&row.key));
        let rows = rows.map(|row| view! { <span>{row.key.to_string()}</span> <b>{row.trail(now)}</b> });
        view! { <p class="service"><strong>{service.name.clone()}</strong> {rows.collect_view()}</p> }
    });
    each.collect_view().into_any()
}

fn things(played: &Played, now: SimTime) -> AnyView {
    if !played.rows.is_empty() {
        return services(played, now);
    }
    if played.things.len() > NAMED {
        let name = played.counting.things.clone().unwrap_or_default();
        return dots(played.things_at(now), format!("{} × {name}", grouped(played.things.len() as f64))).into_any();
    }
    let each = played.things.iter().map(|thing| {
        let holders: Vec<&str> = played.holders(thing, now).map(|it| it.name.as_str()).collect();
        let (class, who) = match holders.len() {
            0 if thing.is_stuck && now >= played.decided => ("stuck", "stuck".to_owned()),
            0 => ("to-come", "–".to_owned()),
            1 => ("done", holders.concat()),
            2 => ("twice", holders.join(" and ")),
            more => ("twice", format!("{more} people")),
        };
        view! { <p class=format!("thing {class}")><span>{thing.key.to_string()}</span> " " <b>{who}</b></p> }
    });
    each.collect_view().into_any()
}

fn waits(Waits { target, target_at, marks }: Waits) -> impl IntoView {
    let marks = marks.into_iter().map(|(at, is_slow)| view! { <i class:slow=is_slow style:left=format!("{at}%")></i> });
    view! {
        <figure class="waits">
            <div aria-hidden="true" style=("--target", format!("{target_at}%"))>{marks.collect_view()}</div>
            <figcaption>"waits, target " {target.to_string()}</figcaption>
        </figure>
    }
}

/// The counts that matter, in the question's words. They are the legend of the dots.
pub(super) fn counts(task: &Task, counts: &Counts) -> impl IntoView + use<> {
    let row = |(count, word): &(Count, String)| {
        let number = counts.of(*count);
        (number > 0).then(|| view! { <li class=count.word() class:wrong=count.is_wrong()><b>{grouped(number as f64)}</b> " " {word.clone()}</li> })
    };
    let longest = (counts.longest.0 > 0)
        .then(|| view! { <li class="longest">"longest wait " <b>{counts.longest_wait()}</b></li> });
    view! { <ul class="counts">{task.words.iter().filter_map(row).collect_view()} {longest}</ul> }
}
