//! The teacher's pack for a lesson, on screen and in print: its objectives, a lesson plan, each step with snapshots and
//! notes, the questions as a handout, and the answers on the last page.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_guide::lessons::plan::{self, CLASS_MINUTES, INTRO_OUTRO_MINUTES};
use netsplit_session::lesson::text::{Block, TextSpan, before_and_after, plain_text};
use netsplit_session::lesson::{COURSES, Lesson, LessonStep, StepKind};

use super::costs::LessonCosts;
use super::for_teachers::is_local;
use super::prose::{blocks, line};
use super::snapshots::StepSnapshots;
use super::under_load::stills::stills;
use crate::ui::kit::header::Header;
use crate::ui::kit::prefs;
use crate::ui::playground::dialogs::page_url;

/// A printable page for teaching a lesson: objectives, a timed plan, each step with pictures and notes, a handout and
/// the answers.
#[component]
pub(super) fn TeacherPack(lesson: Arc<Lesson>) -> impl IntoView {
    document().set_title(&format!("{}: teacher's pack – Netsplit", lesson.title));
    prefs::use_light_theme_for_print();
    let id = &lesson.id;
    let minutes = plan::step_minutes(&lesson);
    let costs = LessonCosts::start(&lesson);
    let steps = (0..lesson.steps.len()).map(|at| step_section(&lesson, at, minutes[at], costs));
    view! {
        <div class="catalogue pack">
            <Header />
            <main class="page">
                <h1>{lesson.title.clone()}</h1>
                <p class="line">{lesson.summary.clone()}</p>
                <p class="ways">
                    <a class="go" href=format!("?page=teacher&lesson={id}")>"Present"</a>
                    <button type="button" class="go quiet" on:click=|_| drop(window().print())>"Print, or save as PDF"</button>
                    <a class="go quiet" href=format!("?lesson={id}")>"Take the lesson"</a>
                </p>
                {objectives_section(&lesson)}
                {homework_section(id)}
                {plan_table(&lesson, &minutes)}
                <section class="leaf"><h2>"The steps"</h2> {steps.collect_view()}</section>
                <section class="leaf" id="questions">
                    <h2>{lesson.title.clone()} ": questions"</h2>
                    {steps_with_questions(&lesson).map(handout_question).collect_view()}
                </section>
                <section class="leaf" id="answers">
                    <h2>"Answers"</h2>
                    {steps_with_questions(&lesson).map(answer_key_entry).collect_view()}
                </section>
            </main>
        </div>
    }
}

/// The section that tells a teacher how to set the lesson with this id as homework, and how to grade it.
fn homework_section(id: &str) -> impl IntoView + use<> {
    let homework = format!("{}?lesson={id}&homework=1", page_url());
    view! {
        <h2>"As homework"</h2>
        <p>"Give your class this address: " <a id="homework-address" href=homework.clone()>{homework.clone()}</a></p>
        {is_local().then(|| view! { <p><strong>"This one opens only on your computer."</strong> " Put the page on a host first, or hand it out as one file, with the same ending."</p> })}
        <p>
            "Each of them hands in a small file. " <code>"netsplit grade FOLDER"</code>
            " replays them all, and prints a table. The project’s README says how to install that command."
        </p>
    }
}

fn bullet_list(lines: &[Vec<TextSpan>]) -> impl IntoView + use<> {
    view! { <ul>{lines.iter().map(|it| view! { <li>{line(it)}</li> }).collect_view()}</ul> }
}

/// The section that lists a lesson's objectives, the misconceptions that it corrects, and the lectures that it suits.
fn objectives_section(lesson: &Lesson) -> impl IntoView + use<> {
    let course = |(at, name): (usize, &&str)| {
        let mut places: Vec<&str> = lesson.topics.iter().filter_map(|topic| topic.taught_in()[at]).collect();
        netsplit_sim::base::sort(&mut places);
        places.dedup();
        (!places.is_empty()).then(|| view! { <li>{format!("{name}: {}.", places.join("; "))}</li> })
    };
    let topics: Vec<&str> = lesson.topics.iter().map(|topic| topic.title()).collect();
    let suits = (!topics.is_empty()).then(|| {
        view! {
            <h2>"Which lecture it suits"</h2>
            <p>{topics.join(". ")} "."</p>
            <ul>{COURSES.iter().enumerate().map(course).collect_view()}</ul>
        }
    });
    view! {
        <h2>"What it is for"</h2>
        <p>"Afterwards, your class can:"</p>
        {bullet_list(&lesson.objectives)}
        <p>"It disproves what many believe:"</p>
        {bullet_list(&lesson.misconceptions)}
        {suits}
    }
}

/// The timetable for teaching a lesson in class, with advice for each step. `minutes` has each step's duration.
fn plan_table(lesson: &Lesson, minutes: &[u32]) -> impl IntoView + use<> {
    let opening = ("Opening".to_owned(), "Read out the common belief, and count who agrees.", INTRO_OUTRO_MINUTES);
    let closing = (
        "Closing".to_owned(),
        "Ask the same question again. Who has changed their mind, and why?",
        INTRO_OUTRO_MINUTES,
    );
    let steps = lesson.steps.iter().zip(minutes).enumerate();
    let steps =
        steps.map(|(at, (step, minutes))| (format!("{}. {}", at + 1, step.title), plan::advice(step), *minutes));
    let mut from = 0;
    let row = |(title, advice, minutes): (String, &'static str, u32)| {
        from += minutes;
        view! { <tr><td>{format!("{} to {from}", from - minutes)}</td><th scope="row">{title}</th><td>{advice}</td></tr> }
    };
    view! {
        <h2>{format!("A plan for {CLASS_MINUTES} minutes")}</h2>
        <table>
            <thead><tr><th scope="col">"Minute"</th><th scope="col">"Step"</th><th scope="col">"In class"</th></tr></thead>
            <tbody>{[opening].into_iter().chain(steps).chain([closing]).map(row).collect_view()}</tbody>
        </table>
    }
}

/// The section of the teacher's pack for the step with index `at`: its text, question, pictures, notes and planned
/// minutes.
fn step_section(lesson: &Arc<Lesson>, at: usize, minutes: u32, costs: Option<LessonCosts>) -> AnyView {
    let step = &lesson.steps[at];
    let (before, after) = before_and_after(&step.say);
    let pictures = match costs.filter(|_| step.cost.is_some()) {
        Some(costs) => costs.view(step.clone()),
        None if lesson.scenario.load.is_some() => stills(step),
        None => view! { <StepSnapshots lesson=lesson.clone() step=at /> }.into_any(),
    };
    view! {
        <article>
            <h3>
                <a href=format!("?lesson={}&step={}", lesson.id, step.id)>{format!("{}. {}", at + 1, step.title)}</a>
                <span class="quiet">{format!(" {minutes} min")}</span>
            </h3>
            {blocks(before)}
            {question_text(step).map(|text| view! { <p><strong>{line(text)}</strong></p> })}
            {pictures}
            {(!after.is_empty()).then(|| view! { <div class="meant">{blocks(after)}</div> })}
            {step.further.as_deref().map(further_card)}
            {step.notes.as_ref().map(|notes| view! { <div class="card notes"><b>"Notes"</b> {blocks(notes)}</div> })}
        </article>
    }
    .into_any()
}

/// A step's optional reading, unfolded for the teacher.
pub(super) fn further_card(text: &[Block]) -> impl IntoView + use<> {
    view! { <div class="card notes further"><b>"Going further"</b> {blocks(text)}</div> }
}

/// The question of a step, with choices or without.
pub(super) fn question_text(step: &LessonStep) -> Option<&[TextSpan]> {
    match &step.kind {
        StepKind::Explain { question, .. } => Some(question),
        kind => kind.question().map(|question| question.text.as_slice()),
    }
}

/// The steps with a question, each with its number.
fn steps_with_questions(lesson: &Lesson) -> impl Iterator<Item = (usize, &LessonStep)> {
    lesson.steps.iter().enumerate().filter(|(_, step)| question_text(step).is_some()).map(|(at, step)| (at + 1, step))
}

/// A step's question and its choices for the students' handout, without the answer.
fn handout_question((number, step): (usize, &LessonStep)) -> AnyView {
    let choices = step.kind.question().map(|question| {
        view! { <ol type="A">{question.choices.iter().map(|it| view! { <li>{line(&it.text)}</li> }).collect_view()}</ol> }
    });
    view! {
        <article class:open=step.kind.question().is_none()>
            <h3>{format!("Step {number}")}</h3>
            {blocks(&step.say)}
            <p><strong>{question_text(step).map(line)}</strong></p>
            {choices}
        </article>
    }
    .into_any()
}

/// A step's entry in the answer key: the right choice with its explanation, or the model answer.
fn answer_key_entry((number, step): (usize, &LessonStep)) -> AnyView {
    let choices = step.kind.question().into_iter().flat_map(|question| ('A'..).zip(&question.choices));
    let right = choices.filter(|(_, it)| it.is_right).map(|(letter, it)| {
        view! { <p><strong>{format!("{letter}: {}", plain_text(&it.text))}</strong> " " {line(&it.why)}</p> }
    });
    let model = if let StepKind::Explain { model, .. } = &step.kind { model.as_slice() } else { &[] };
    view! { <article><h3>{format!("Step {number}")}</h3> {right.collect_view()} {blocks(model)}</article> }.into_any()
}
