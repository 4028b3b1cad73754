//! Interview questions on the page: the list, and the way from the prompt to a sheet to keep. What a design leads to is run, on the
//! stage and for the counts.

mod back_and_next;
mod class;
mod countdown;
mod design;
mod flow;
mod list;
mod outcome;
mod prices;
mod requirements;
mod rubric;
mod stored;
mod take_away;
mod talk;

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_interview::{INTERVIEW_FORMAT, Interview, Interviews, Part};
use netsplit_session::lesson::Panel;

use crate::ui::fetch;
use crate::ui::lab::use_lab;
use talk::{Talk, use_talk};

/// Fetches all questions. After that, the page needs no network.
pub(crate) async fn fetch() -> Result<Arc<Vec<Interview>>, String> {
    let cannot = |why: &dyn std::fmt::Display| format!("The interview questions could not be loaded: {why}");
    let bytes = fetch::bytes("interviews/index.bin").await.map_err(|error| cannot(&error))?;
    let all = Interviews::unpack(&bytes).map_err(|error| cannot(&error))?;
    if all.format != INTERVIEW_FORMAT {
        return Err("These interview questions are for another version of the page".to_owned());
    }
    Ok(Arc::new(all.questions))
}

#[component]
pub(crate) fn InterviewPanel(questions: Arc<Vec<Interview>>, first: Option<usize>) -> impl IntoView {
    let lab = use_lab();
    lab.guided.panels.set(vec![Panel::Values]);
    // A run says one thing, and that is its headline.
    lab.guided.readings.set(Some(Vec::new()));
    let talk = Talk::new(lab, questions);
    provide_context(talk);
    talk.open(first);
    // Its parts are made anew for each question, and know that one alone.
    let here = Memo::new(move |_| talk.here.get());
    view! {
        <section class="lesson interview" aria-labelledby="step-title">
            {move || match here.get() {
                None => view! { <list::QuestionList /> }.into_any(),
                Some(_) => view! { <Asked /> }.into_any(),
            }}
        </section>
    }
}

/// One question, part by part.
#[component]
fn Asked() -> impl IntoView {
    let talk = use_talk();
    let question = talk.question();
    let part = Memo::new(move |_| talk.attempt.read().part);
    let ways = talk.parts().into_iter().map(|to| {
        view! {
            <button type="button" aria-current=move || (part.get() == to).then_some("step") on:click=move |_| talk.go(to)>{to.title()}</button>
        }
    });
    view! {
        <div class="title">
            <h1 id="step-title" tabindex="-1" node_ref=talk.heading>{question.title.clone()}</h1>
            {(!question.is_exercise).then(|| view! { <nav class="parts-of-talk" aria-label="Parts of the question">{ways.collect_view()}</nav> })}
        </div>
        <div class="talk" class:no-stage=move || talk.shown.read().is_none() tabindex="0" role="group" aria-label=move || part.get().title()>
            {move || match part.get() {
                Part::Ask => view! { <requirements::Requirements /> }.into_any(),
                Part::Design | Part::FollowUps => view! { <design::Design /> }.into_any(),
                Part::Grade => view! { <rubric::Rubric /> }.into_any(),
                Part::Model => view! { <rubric::ModelAnswer /> }.into_any(),
                Part::Keep => view! { <take_away::Keep /> }.into_any(),
            }}
        </div>
        <outcome::Outcomes />
        <class::Follows />
        {(!question.is_exercise).then(|| view! { <OwnWords /> })}
        <back_and_next::BackAndNext />
    }
}

/// The candidate's own answer, which stays in sight in every part, with the clock. A plain field takes the system's dictation.
#[component]
fn OwnWords() -> impl IntoView {
    let talk = use_talk();
    let write = move |event| {
        talk.words.set(event_target_value(&event));
        stored::keep_own_words(&talk.question().id, &talk.words.read_untracked());
    };
    view! {
        <div class="own-words">
            <div class="beside-clock">
                <label for="own-words"><strong>"Your answer"</strong></label>
                <countdown::Clock />
            </div>
            <textarea
                id="own-words"
                placeholder="Type or dictate it as you would say it, part by part. It is held against the rubric, and stays in this browser."
                prop:value=talk.words.get_untracked()
                on:input=write
            ></textarea>
        </div>
    }
}
