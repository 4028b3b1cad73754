//! The list of lessons, each after those that it builds on, with where to start and the learner's progress.

use std::collections::BTreeMap;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::{LessonEntry, Level, Topic};
use saved_progress::LessonProgress;

use super::{fetching, saved_progress};
use crate::ui::fetch::FetchError;
use crate::ui::header::ListHeader;

/// The learner's progress, by lesson.
type ProgressByLesson = BTreeMap<String, LessonProgress>;

/// The page that fetches and lists all lessons.
#[component]
pub(crate) fn CataloguePage() -> impl IntoView {
    let lessons = RwSignal::new(None::<Result<Vec<LessonEntry>, FetchError>>);
    document().set_title("Lessons – Netsplit");
    spawn_local(async move { lessons.set(Some(fetching::fetch_index().await)) });
    view! {
        <div class="catalogue">
            <ListHeader here="?page=lessons" />
            <main class="page">
                <h1>"Lessons"</h1>
                <p class="line">"Each lesson is a real run that you control. Say what will happen, then see it happen."</p>
                <p class="quiet">"An interview soon? " <a href="?page=interview">"Design a system, and run your answer"</a> "."</p>
                {(!saved_progress::is_storage_available()).then(|| view! {
                    <p class="card unkept" role="status">"Your progress is not saved, because this browser stores \
                                                          nothing for this page. The lessons still work."</p>
                })}
                {move || match lessons.get() {
                    None => view! { <p role="status">"Loading …"</p> }.into_any(),
                    Some(Err(error)) => view! { <CatalogueFailed error /> }.into_any(),
                    Some(Ok(lessons)) => view! { <LessonList lessons /> }.into_any(),
                }}
            </main>
        </div>
    }
}

/// The error message shown when the list of lessons could not be fetched.
#[component]
fn CatalogueFailed(error: FetchError) -> impl IntoView {
    view! {
        <section class="trouble" role="alert">
            <p>"The list of lessons could not be loaded: " {error.to_string()} "."</p>
            <p><a href="?page=lessons">"Try again"</a> ", or " <a href="./">"start with the first run"</a> "."</p>
        </section>
    }
}

/// The searchable list of lesson cards, with the learner's progress and a suggestion of where to start.
#[component]
fn LessonList(lessons: Vec<LessonEntry>) -> impl IntoView {
    let done = RwSignal::new(saved_progress::load_all());
    let is_any = Memo::new(move |_| !done.read().is_empty());
    let titles: Vec<(String, String)> =
        lessons.iter().map(|lesson| (lesson.id.clone(), lesson.title.clone())).collect();
    let count = lessons.len();
    let finished = {
        let ids: Vec<String> = lessons.iter().map(|lesson| lesson.id.clone()).collect();
        Memo::new(move |_| {
            let done = done.read();
            ids.iter().filter(|id| done.get(*id).is_some_and(|done| done.is_finished)).count()
        })
    };
    let (listed, search, topic) = (lessons.clone(), RwSignal::new(String::new()), RwSignal::new(None::<Topic>));
    let found = Memo::new(move |_| {
        let fits = |it: &LessonEntry| {
            topic.get().is_none_or(|topic| it.topics.contains(&topic)) && it.has_words(&search.read())
        };
        listed.iter().cloned().enumerate().filter(|(_, lesson)| fits(lesson)).collect::<Vec<_>>()
    });
    let cards = move || {
        let done = done.get();
        found.read().iter().map(|(at, lesson)| lesson_card(at + 1, lesson, &done, &titles)).collect_view()
    };
    let said = move || match found.read().len() {
        0 => "No lesson has that. Try fewer words, or another topic.".to_owned(),
        some if some < count => format!("{some} of {count} lessons"),
        _ => String::new(),
    };
    view! {
        {move || start_card(&lessons, &done.read())}
        <section aria-labelledby="path">
            <h2 id="path">"All lessons, in a good order to take them"</h2>
            <Show when=move || is_any.get()>
                <p class="facts" id="finished">{move || format!("{} of {count} done", finished.get())}</p>
            </Show>
            <LessonFilter search topic />
            <p class="facts" id="found" role="status">{said}</p>
            <ol class="lessons">{cards}</ol>
        </section>
        <Show when=move || is_any.get()>
            <p class="forget">
                "Your progress is kept in this browser only. Safari deletes it after seven days without a visit. "
                <button type="button" class="link" on:click=move |_| {
                    saved_progress::delete_all();
                    done.set(saved_progress::load_all());
                }>
                    "Forget it"
                </button>
            </p>
        </Show>
    }
}

/// The search field and topic buttons that filter the list of lessons.
#[component]
fn LessonFilter(search: RwSignal<String>, topic: RwSignal<Option<Topic>>) -> impl IntoView {
    let key = |(_, it, _): (&str, Topic, &str)| {
        let is_chosen = move || topic.get() == Some(it);
        let choose = move |_| topic.set((!is_chosen()).then_some(it));
        view! { <button type="button" class="choice" aria-pressed=move || is_chosen().to_string() on:click=choose>{it.title()}</button> }
    };
    view! {
        <div class="find" role="search">
            <label for="search">"Find a lesson"</label>
            <input id="search" type="search" autocomplete="off" placeholder="election, stale, clock …" on:input=move |event| search.set(event_target_value(&event)) />
            <div role="group" aria-label="Topics of lectures">{Topic::ALL.map(key).into_iter().collect_view()}</div>
        </div>
    }
}

/// A card that links to where to start or continue: the first lesson that was begun and not finished, else the first
/// that is not finished.
fn start_card(lessons: &[LessonEntry], done: &ProgressByLesson) -> AnyView {
    let is_finished = |lesson: &&LessonEntry| done.get(&lesson.id).is_some_and(|done| done.is_finished);
    let is_begun = |lesson: &&LessonEntry| done.contains_key(&lesson.id) && !is_finished(lesson);
    let next = lessons.iter().find(is_begun).or_else(|| lessons.iter().find(|lesson| !is_finished(lesson)));
    let Some(next) = next else {
        return view! {
            <section class="card start" aria-label="Continue">
                <p>"You have finished them all. Now try something of your own."</p>
                <a class="go" href="?scenario=own-cluster">"Explore"</a>
            </section>
        }
        .into_any();
    };
    let here = done.get(&next.id).map(|done| done.current_step.clone()).filter(|here| next.steps.contains(here));
    let (lead, address) = match (done.is_empty(), here) {
        (true, _) => ("Start here: ", format!("?lesson={}", next.id)),
        (false, Some(here)) => ("Continue: ", format!("?lesson={}&step={here}", next.id)),
        (false, None) => ("Next: ", format!("?lesson={}", next.id)),
    };
    let about = match done.is_empty() {
        true => format!("{} It takes about {} minutes.", next.summary, next.minutes),
        false => next.summary.clone(),
    };
    view! {
        <section class="card start" aria-label="Start">
            <p>{about}</p>
            <a class="go" href=address>{lead} {next.title.clone()}</a>
        </section>
    }
    .into_any()
}

/// A lesson's card in the list, with its position `number` and the learner's progress from `all`. `titles` pairs lesson
/// ids with titles, to name prerequisites.
fn lesson_card(
    number: usize,
    lesson: &LessonEntry,
    all: &ProgressByLesson,
    titles: &[(String, String)],
) -> impl IntoView + use<> {
    let done = all.get(&lesson.id);
    let count = lesson.steps.len();
    let steps = done.map_or(0, |done| lesson.steps.iter().filter(|step| done.completed_steps.contains(*step)).count());
    let is_finished = done.is_some_and(|done| done.is_finished);
    let here = done.map(|done| done.current_step.clone()).filter(|here| lesson.steps.contains(here));
    let begin = format!("?lesson={}", lesson.id);
    let go_on = here.filter(|_| !is_finished).map(|here| {
        let at = lesson.steps.iter().position(|step| *step == here).unwrap_or(0) + 1;
        let title = lesson.title.clone();
        view! {
            <a class="go" href=format!("?lesson={}&step={here}", lesson.id)>
                {format!("Continue at step {at}")}<span class="unseen">": " {title}</span>
            </a>
        }
    });
    let state = match (is_finished, steps) {
        (true, _) => Some("Done".to_owned()),
        (false, 0) => None,
        (false, steps) => Some(format!("{steps} of {count} steps done")),
    };
    let before: Vec<String> = lesson
        .prereqs
        .iter()
        .filter(|id| !all.get(*id).is_some_and(|done| done.is_finished))
        .filter_map(|id| titles.iter().find(|(other, _)| other == id).map(|(_, title)| title.clone()))
        .collect();
    let before = (!before.is_empty()).then(|| format!("Best after: {}", before.join(", ")));
    let section = format!("{:?} · {}", lesson.section, lesson.section.title());
    let bars = (state.is_some()).then(|| {
        let share = if is_finished { count } else { steps };
        view! { <div class="segments" aria-hidden="true">{(0..count).map(|at| view! { <i class:done={at < share}></i> }).collect_view()}</div> }
    });
    view! {
        <li class="card" id=lesson.id.clone()>
            <p class="facts">{section}</p>
            <h3><span class="number">{number} "."</span> " " <a href=begin>{lesson.title.clone()}</a></h3>
            <p>{lesson.summary.clone()}</p>
            <p class="facts">
                <span>{format!("{} min", lesson.minutes)}</span>
                <span>{level_label(lesson.level)}</span>
                <span>{format!("{count} steps")}</span>
                <a class="to-pack" href=format!("?page=pack&lesson={}", lesson.id)>"For teachers"<span class="unseen">": " {lesson.id.replace('-', " ")}</span></a>
                {state.map(|state| view! { <span class="state" class:promised=is_finished>{state}</span> })}
            </p>
            {before.map(|before| view! { <p class="facts">{before}</p> })}
            {bars}
            {go_on}
        </li>
    }
}

/// Describes to the learner who a lesson of this difficulty is for.
fn level_label(level: Level) -> &'static str {
    match level {
        Level::Beginner => "for everyone",
        Level::Intermediate => "you know what a replica is",
        Level::Advanced => "you run such systems",
    }
}
