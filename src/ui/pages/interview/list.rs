//! The list of questions: a card for each, in the suggested order, followed by the decision guide.

use leptos::prelude::*;
use netsplit_interview::AnyQuestion;
use netsplit_interview::design::{DesignAttempt, Group, Level, Part};

use super::flow::decision_guide;
use super::{LIST_ADDRESS, storage};
use crate::ui::kit::dropped_files::RecordingDrop;
use crate::ui::kit::header::Header;
use crate::ui::kit::icon::Icon;
use crate::ui::pages::list_place;
use crate::ui::pages::search::{Search, SearchField, SearchResults};
use crate::ui::playground::side_panel::settings::classes::ToggleButton;

/// How far the candidate has got with a question.
#[derive(Clone, PartialEq, Eq)]
enum Status {
    New,
    /// With the tab that was open last.
    Begun(Part),
    /// With its level, in words.
    Done(Option<String>),
    DueAgain,
}

/// The candidate's status in a question, from local storage: new, begun, done or due for review.
fn status(question: &AnyQuestion) -> Status {
    let saved: Option<DesignAttempt> = question.design.as_ref().map(storage::load_design);
    let rating = saved.as_ref().and_then(DesignAttempt::level_label).filter(|_| !question.text.is_exercise);
    match (storage::is_due(&question.text.id), saved) {
        (Some(true), _) => Status::DueAgain,
        (Some(false), _) => Status::Done(rating),
        (_, Some(saved)) if saved.is_finished || saved.earlier.is_reviewed && saved.submitted.is_none() => {
            Status::Done(rating)
        }
        (_, Some(saved)) => saved.part.map_or(Status::New, |part| Status::Begun(part.tab())),
        (_, None) if storage::load_attempt(&question.text).picks.is_empty() => Status::New,
        (_, None) => Status::Begun(Part::Design),
    }
}

/// The group that a question is listed under, which is `Other` for the older formats.
fn group_of(question: &AnyQuestion) -> Group {
    question.design.as_ref().map_or(Group::Other, |it| it.listing.group)
}

/// `missing` is the id of a question that the address names, but that doesn't exist.
pub(super) fn page(all: Result<Vec<AnyQuestion>, String>, missing: Option<String>) -> AnyView {
    document().set_title("Interview – Netsplit");
    list_place::restore_and_keep();
    let problem = match &all {
        Err(why) => Some(format!("{why}.")),
        Ok(_) => missing.map(|id| format!("There is no interview question “{id}”. The list has them all.")),
    };
    let mut all = all.unwrap_or_default();
    netsplit_sim::base::sort_by_key(&mut all, |it| (group_of(it), it.design.as_ref().map(|it| it.listing.order)));
    let (guide, count, all) = (decision_guide(&all), all.len(), StoredValue::new(all));
    let load = move || all.read_value().iter().map(status).collect::<Vec<Status>>();
    let (statuses, level, search) = (RwSignal::new(load()), RwSignal::new(None::<Level>), Search::new());
    for question in all.read_value().iter() {
        storage::follow_design(&question.text.id, move || statuses.set(load()));
    }
    let finished =
        move || match statuses.read().iter().filter(|it| matches!(it, Status::Done(_) | Status::DueAgain)).count() {
            0 => String::new(),
            done => format!(" You’ve finished {done}."),
        };
    let filter = |to: Option<Level>| {
        let name = to.map_or("All", |it| it.meaning().trim_end_matches(" level"));
        view! { <ToggleButton is_on=Signal::derive(move || level.get() == to) on:click=move |_| level.set(to)>{name}</ToggleButton> }
    };
    let filters = [None].into_iter().chain(Level::ALL.map(|it| Some(it.1))).map(filter).collect_view();
    view! {
        <RecordingDrop />
        <Header />
        <main class="list-page course question-list">
            <div class="course-head">
                <div>
                    <h1>"Design a system, then watch it run."</h1>
                    <p>{format!("{count} system design questions, in the order to take them.")} {finished}</p>
                </div>
                <div class="segmented" role="group" aria-label="Level">{filters}</div>
                <SearchField search examples="queue, saga, lag" />
            </div>
            {problem.map(|text| view! { <p class="trouble" role="alert">{text}</p> })}
            <SearchResults search />
            <div hidden=move || search.is_active()>
                <div class="groups">{move || groups(&all.read_value(), &statuses.read(), level.get())}</div>
                {guide}
            </div>
        </main>
    }
    .into_any()
}

/// A section of cards for each non-empty group of questions, filtered by `level`, with the suggested next one marked.
fn groups(all: &[AnyQuestion], statuses: &[Status], level: Option<Level>) -> Vec<AnyView> {
    let first = |is_meant: fn(&Status) -> bool| statuses.iter().position(is_meant);
    let next = first(|it| matches!(it, Status::Begun(_)))
        .or(first(|it| *it == Status::DueAgain))
        .or(first(|it| *it == Status::New));
    let passes = |at: &usize| level.is_none() || all[*at].design.as_ref().map(|it| it.listing.level) == level;
    let section = |group: Group| {
        let members = (0..all.len()).filter(|at| group_of(&all[*at]) == group).filter(passes);
        let cards: Vec<AnyView> =
            members.map(|at| card(&all[at], at + 1, statuses[at].clone(), next == Some(at))).collect();
        let is_half = cards.len() <= 2;
        (!cards.is_empty()).then(|| {
            view! { <section class:is-half=is_half><h2>{group.meaning()} <small>{group.remark()}</small></h2> <ol class="lessons">{cards}</ol></section> }.into_any()
        })
    };
    Group::ALL.into_iter().filter_map(|it| section(it.1)).collect()
}

/// A question's card in the list, with the candidate's progress. `is_next` highlights it and adds a button to open it.
fn card(question: &AnyQuestion, number: usize, status: Status, is_next: bool) -> AnyView {
    let (text, listing) = (&question.text, question.design.as_ref().map(|it| &it.listing));
    let address = format!("{LIST_ADDRESS}&question={}", text.id);
    let summary = question.search_document().summary;
    let topics = listing.into_iter().flat_map(|it| &it.topics).map(|topic| view! { <span>{topic.clone()}</span> });
    let has_cost_round = question.design.as_ref().is_some_and(|it| it.cost_round.is_some());
    let parts = Part::ALL.into_iter().map(|it| it.1);
    let tabs: Vec<Part> = parts.filter(|it| it.tab() == *it && (*it != Part::Cost || has_cost_round)).collect();
    let pips = |open: Option<Part>| {
        let open = tabs.iter().position(|it| Some(*it) == open);
        let pip = |at: usize| view! { <i class:done={open > Some(at)} class:here={open == Some(at)}></i> };
        let label = open.map_or("Not begun".to_owned(), |at| format!("At step {} of {}", at + 1, tabs.len()));
        view! { <span class="lesson-progress" role="img" aria-label=label>{(0..tabs.len()).map(pip).collect_view()}</span> }
            .into_any()
    };
    let done = |text: String| view! { <span class="promised">{text}</span> }.into_any();
    let is_done = matches!(status, Status::Done(_));
    let (state, action) = match status {
        Status::New => (pips(None), "Start"),
        Status::Begun(tab) => (pips(Some(tab)), "Continue"),
        Status::Done(level) => (done(level.unwrap_or("Done".to_owned())), ""),
        Status::DueAgain => (view! { <b>"Due again"</b> }.into_any(), "Start"),
    };
    view! {
        <li class="card" class:next=is_next class:is-done=is_done>
            <h3><span class="number">{number}</span> <a href=address.clone()>{text.title.clone()}</a> {is_done.then(|| view! { <Icon name="check" /> })}</h3>
            <p>{summary}</p>
            <div class="tags">{topics.collect_view()}</div>
            <div class="facts">
                <span>{listing.map(|it| view! { <b>{it.level.meaning()}</b> {format!(" · {} min", it.minutes)} })}</span>
                {state}
                {is_next.then(|| view! { <a class="go" href=address.clone()>{action}</a> })}
            </div>
        </li>
    }
    .into_any()
}
