//! The list of lessons: the core path and the folded subjects, a card for each lesson, and the learner's progress.

use std::collections::BTreeMap;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_guide::lessons::course::Part;
use netsplit_guide::lessons::syllabus::{WEEKS, Week};
use netsplit_session::lesson::{LessonEntry, Topic};

use super::resume::TakenLessons;
use super::retry::summary_address;
use super::saved_progress::{self, LessonProgress};
use super::{fetching, thumbnail};
use crate::ui::kit::header::Header;
use crate::ui::kit::icon::Icon;
use crate::ui::kit::storage;
use crate::ui::pages::lesson_tabs::LessonTabs;
use crate::ui::pages::list_place;
use crate::ui::pages::search::{Search, SearchField, SearchResults};
use crate::ui::pages::thumbnails::ThumbnailQueue;

/// What the learner has set at the top of the list.
#[derive(Clone, Default)]
struct Filter {
    topic: Option<Topic>,
    /// Whether the plan, the topics of lectures and the links to the teacher's packs are shown, and all parts unfolded.
    is_for_teachers: bool,
}

impl Filter {
    fn passes(&self, card: &Card) -> bool {
        self.topic.is_none_or(|topic| card.lesson.topics.contains(&topic))
    }
}

/// A lesson and the learner's progress in it.
struct Card {
    lesson: LessonEntry,
    /// The index of its part.
    part: usize,
    /// Its number in its course, from 1.
    number: usize,
    is_done: bool,
    /// The index of the step at which the learner left it unfinished.
    left_at: Option<usize>,
    /// Whether it is the lesson to take now: the first unfinished one that was begun, or else the first unfinished one.
    is_next: bool,
}

/// The page that fetches and lists all lessons.
#[component]
pub(crate) fn CataloguePage() -> impl IntoView {
    document().set_title("Lessons – Netsplit");
    let filter = RwSignal::new(Filter::default());
    let search = Search::new();
    let thumbnails = ThumbnailQueue::new(search);
    let lessons = RwSignal::new(None);
    spawn_local(async move { lessons.set(Some(fetching::fetch_parts().await)) });
    let toggle = move |_| filter.update(|it| (it.is_for_teachers, it.topic) = (!it.is_for_teachers, None));
    let topic = |(_, topic, _): (&str, Topic, &str)| {
        let is_chosen = move || filter.read().topic == Some(topic);
        let choose = move |_| filter.update(|it| it.topic = (it.topic != Some(topic)).then_some(topic));
        view! { <button type="button" class="go quiet" aria-pressed=move || is_chosen().to_string() on:click=choose>{topic.title()}</button> }
    };
    view! {
        <Header />
        <main class="list-page course" class:for-teachers=move || filter.read().is_for_teachers>
            <div class="course-head">
                <div>
                    <h1>"Learn distributed systems by breaking them."</h1>
                    <p>"Short lessons on simulated clusters. Predict what will happen, then watch it run."</p>
                </div>
                <LessonTabs />
                <button type="button" class="go quiet" aria-pressed=move || filter.read().is_for_teachers.to_string() on:click=toggle>"For teachers"</button>
                <SearchField search examples="Raft, Spanner, retry" />
            </div>
            <div class="topics" role="group" aria-label="Topics of lectures">{Topic::ALL.map(topic).into_iter().collect_view()}</div>
            {(!storage::is_available()).then(|| view! {
                <p class="card" role="status">"Your progress is not saved, because this browser’s storage is full or blocked. The lessons still work."</p>
            })}
            <SearchResults search topic=Signal::derive(move || filter.read().topic) />
            {move || match lessons.get() {
                None => view! { <p role="status">"Loading …"</p> }.into_any(),
                Some(Err(error)) => view! {
                    <p class="trouble" role="alert">
                        "The list of lessons could not be loaded: " {error.to_string()} ". " <a href="?page=lessons">"Try again"</a>
                    </p>
                }
                .into_any(),
                Some(Ok(lessons)) => view! { <div hidden=move || search.is_active()>{course_view(lessons, filter, thumbnails)}</div> }.into_any(),
            }}
        </main>
    }
}

/// The parts of the course with the lessons that pass the filter.
fn course_view(all: Vec<Part>, filter: RwSignal<Filter>, thumbnails: ThumbnailQueue) -> AnyView {
    list_place::restore_and_keep();
    let (progress, status) = (RwSignal::new(saved_progress::load_all()), RwSignal::new(String::new()));
    let (plan, taken) = (plan_view(&all, filter), TakenLessons::new());
    let strip = taken.strip(all.iter().flat_map(|part| part.lessons.clone()).collect(), progress);
    let parts = move || {
        let (cards, filter) = (cards(&all, &progress.read()), filter.read());
        status.set(match cards.iter().filter(|card| filter.passes(card)).count() {
            some if some < cards.len() => format!("{some} of {} lessons", cards.len()),
            _ => String::new(),
        });
        let (links, sections): (Vec<_>, Vec<_>) =
            all.iter().enumerate().map(|(at, part)| part_views(at, part, &cards, &filter, (thumbnails, taken))).unzip();
        view! { <nav class="course-parts" aria-label="Parts of the course">{links}</nav> {sections} }
    };
    let reload = move || {
        progress.set(saved_progress::load_all());
        taken.reload();
    };
    saved_progress::follow(reload);
    let is_asking = RwSignal::new(false);
    let forget = move |_| {
        if is_asking.get_untracked() {
            saved_progress::delete_all();
            reload();
        }
        is_asking.update(|is_asking| *is_asking = !*is_asking);
    };
    view! {
        {strip}
        {plan}
        <p id="found" role="status">{move || status.get()}</p>
        {parts}
        <p class="forget" hidden=move || progress.read().is_empty()>
            "Your progress is kept in this browser only. Safari deletes it after seven days without a visit. "
            <button type="button" class="link" on:click=forget>
                {move || if is_asking.get() { "Press again to delete your progress, written answers and homework" } else { "Forget it" }}
            </button>
        </p>
    }
    .into_any()
}

/// The teacher's plan for a term, with links to the packs of the lessons that this site has.
fn plan_view(parts: &[Part], filter: RwSignal<Filter>) -> AnyView {
    let find = |id: &&str| parts.iter().flat_map(|part| &part.lessons).find(|it| it.id == *id);
    let link = |id: &&str| {
        let title = find(id)?.title.clone();
        Some(view! { <a href=format!("?page=pack&lesson={id}")>{title}</a> ". " })
    };
    let week = |week: &Week| {
        let minutes: u32 = week.lessons.iter().filter_map(find).map(|it| u32::from(it.minutes)).sum();
        let heading =
            if minutes == 0 { format!("{}. ", week.subject) } else { format!("{}, {minutes} min. ", week.subject) };
        view! { <li><b>{heading}</b> {week.lessons.iter().filter_map(link).collect_view()} {week.gap()}</li> }
    };
    view! {
        <details id="weeks" hidden=move || !filter.read().is_for_teachers>
            <summary><h2>"A plan for thirteen weeks"</h2></summary>
            <p>
                "The minutes are for a student working alone. In class, allow 45 for one lesson and set the others as homework. "
                "The links open your packs, which have the answers. Lessons that aren’t listed here are optional."
            </p>
            <ol>{WEEKS.iter().map(week).collect_view()}</ol>
        </details>
    }
    .into_any()
}

/// Joins the lessons with the learner's progress, which is stored by lesson id.
fn cards(parts: &[Part], progress: &BTreeMap<String, LessonProgress>) -> Vec<Card> {
    let mut cards = Vec::<Card>::new();
    for (part, lesson) in parts.iter().enumerate().flat_map(|(at, part)| part.lessons.iter().map(move |it| (at, it))) {
        // The built-in parts are one course, and keep their numbers whatever comes before them.
        let before = cards.last().filter(|it| it.part == part || parts[it.part].number.is_some());
        let number = before.map_or(1, |it| it.number + 1);
        let is_done = progress.get(&lesson.id).is_some_and(|it| it.is_finished);
        let begun = progress.get(&lesson.id).filter(|_| !is_done);
        let left_at = begun.and_then(|it| lesson.steps.iter().position(|step| *step == it.current_step));
        cards.push(Card { lesson: lesson.clone(), part, number, is_done, left_at, is_next: false });
    }
    if let Some(next) =
        cards.iter().position(|it| it.left_at.is_some()).or_else(|| cards.iter().position(|it| !it.is_done))
    {
        cards[next].is_next = true;
    }
    cards
}

/// A part's progress bar, and its heading with the cards that pass the filter.
fn part_views(
    at: usize,
    part: &Part,
    cards: &[Card],
    filter: &Filter,
    (thumbnails, taken): (ThumbnailQueue, TakenLessons),
) -> (AnyView, AnyView) {
    let own: Vec<&Card> = cards.iter().filter(|card| card.part == at).collect();
    let (title, id) = match part.number {
        Some(number) => (format!("{number} · {}", part.title), format!("part-{number}")),
        None => (part.title.clone(), format!("course-{}", at + 1)),
    };
    let minutes: u32 = own.iter().filter(|it| !it.is_done).map(|it| u32::from(it.lesson.minutes)).sum();
    let state = match own.iter().filter(|it| it.is_done).count() {
        0 if own.len() == 1 => format!("1 lesson · about {minutes} min"),
        0 => format!("{} lessons · about {minutes} min", own.len()),
        done if done == own.len() => format!("All {done} done"),
        done => format!("{done} of {} done · about {minutes} min left", own.len()),
    };
    let pip =
        |card: &&Card| view! { <i class=if card.is_next { "here" } else if card.is_done { "done" } else { "" }></i> };
    // A link to a fragment would reload the page, since fragments hold runs.
    let target = id.clone();
    let scroll = move |_| list_place::unfold(&target).iter().for_each(web_sys::Element::scroll_into_view);
    let link = view! {
        <button type="button" on:click=scroll>{title.clone()} <span class="lesson-progress">{own.iter().map(pip).collect_view()}</span></button>
    };
    // The list is drawn again when the progress changes in another tab, which mustn't fold anything.
    let was_open = document().get_element_by_id(&id).is_some_and(|it| it.has_attribute("open"));
    let is_open = was_open || filter.is_for_teachers || own.iter().any(|it| it.is_next || it.left_at.is_some());
    let shown: Vec<AnyView> =
        own.into_iter().filter(|card| filter.passes(card)).map(|card| card_view(card, thumbnails, taken)).collect();
    let is_empty = shown.is_empty();
    let heading = view! { <h2>{part.number.map(|_| "Part ")} {title} " " <small>{state}</small></h2> };
    let list = view! { <ol class="lessons">{shown}</ol> };
    let section = if part.is_subject() {
        view! {
            <details id=id hidden=is_empty prop:open=is_open on:toggle=move |_| thumbnails.draw()><summary>{heading}</summary> {list}</details>
        }
        .into_any()
    } else {
        view! { <section id=id hidden=is_empty>{heading} {list}</section> }.into_any()
    };
    (link.into_any(), section)
}

/// A lesson's card, all of which is a link to it.
fn card_view(card: &Card, thumbnails: ThumbnailQueue, taken: TakenLessons) -> AnyView {
    let LessonEntry { id, title, summary, minutes, steps, .. } = &card.lesson;
    let begin = format!("?lesson={id}");
    let of_lesson = || view! { <span class="unseen">": " {title.clone()}</span> };
    let address = card.left_at.map_or(begin.clone(), |at| format!("{begin}&step={}", steps[at]));
    let way = (card.is_next && card.left_at.is_none()).then_some("Start");
    let state = match card.left_at {
        Some(at) => view! { <b class="left-at">"At step " {at + 1}</b> }.into_any(),
        None if card.is_done => {
            let (id, summary) = (id.clone(), summary_address(id));
            let results =
                move || taken.brief(&id).map(|text| view! { <a class="to-summary" href=summary.clone()>{text}</a> });
            view! { <span class="promised"><Icon name="check" />"Done"</span> {results} }.into_any()
        }
        None => format!("{minutes} min").into_any(),
    };
    view! {
        <li class=if card.is_next { "card next" } else { "card" } id=id.clone()>
            {thumbnails.view(thumbnail::compute(id.clone()))}
            <h3><span class="number">{card.number}</span> " " <a href=address>{title.clone()}</a></h3>
            <p>{summary.clone()}</p>
            <div class="facts">
                {state}
                {way.map(|label| view! { <a class="go" href=begin.clone()>{label} {of_lesson()}</a> })}
                <a class="to-pack" href=format!("?page=pack&lesson={id}")>"Teacher’s pack" {of_lesson()}</a>
            </div>
        </li>
    }
    .into_any()
}
