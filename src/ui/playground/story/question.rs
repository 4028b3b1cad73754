//! The side panel while a story has an open question. It stands in for the playground's, whose switch, settings and score
//! would give the answer away.

use crate::ui::kit::catalogue;
use crate::ui::kit::url_parameters::Query;
use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_guide::story::{Answer, Question};

use super::{answer_prediction, skip_to};
use crate::ui::kit::icon::Icon;
use crate::ui::playground::later::background_view;
use crate::ui::playground::run_state::{RunState, use_run_state};
use crate::ui::playground::side_panel::details::PlaygroundPanel;

/// The side panel outside lessons and interviews.
#[component]
pub(crate) fn ScenarioPanel() -> impl IntoView {
    let run_state = use_run_state();
    // Memoized, since the clock changes far more often than the question.
    let stage = Memo::new(move |_| run_state.hides_after().map(|_| run_state.question_is_due()));
    let question = Memo::new(move |_| {
        stage.get()?;
        let (reader, frame) = (run_state.reader.get()?, run_state.frame.read_untracked());
        run_state.with_playback(|playback| Question::open(playback, &frame, &reader))?
    });
    let recorded = RwSignal::new(Vec::new());
    if Query::read().system.is_some() {
        spawn_local(async move { _ = recorded.try_set(catalogue::fetch_recorded_ids().await.unwrap_or_default()) });
    }
    move || match question.get() {
        Some(question) => background_view(move |code| (code.question_panel)(run_state, question.clone(), recorded)),
        None => view! { <PlaygroundPanel /> }.into_any(),
    }
}

/// The value that an answer refers to, in its writer's colour.
pub(super) fn value_chip(answer: &Answer) -> Option<AnyView> {
    answer.value.clone().map(|(hue, value)| view! { <b class=hue.class()>{value}</b> }.into_any())
}

/// `recorded` has the ids of the databases that have a recording.
pub(crate) fn question_panel(run_state: RunState, question: Question, recorded: RwSignal<Vec<String>>) -> AnyView {
    let Question { title, premise, coming, text, answers, at, skip_label, database } = question;
    let is_of_database = database.is_some();
    let source = move || match database.as_ref().filter(|id| recorded.read().contains(id)) {
        Some(id) => {
            view! { <a class="recorded" href=catalogue::recording_url(id)>"Real recording" <Icon name="right" /></a> }
                .into_any()
        }
        None => view! { <span><Icon name="manual" /> "Simulated"</span> }.into_any(),
    };
    let (list, address) =
        if is_of_database { ("Databases", "?page=databases") } else { ("Scenarios", "?page=explore") };
    let button = |(index, answer): (usize, Answer)| {
        let choose = move |_| answer_prediction(run_state, Some(index));
        view! {
            <button type="button" class="answer unmarked bet" on:click=choose><i class="mark"></i> {value_chip(&answer)} <span>{answer.label}</span></button>
        }
    };
    let steps = (!coming.is_empty()).then(|| {
        let items = coming.into_iter().map(|step| view! { <li>{step}</li> }).collect_view();
        view! { <div class="coming"><h3>"Coming next"</h3> <ol>{items}</ol></div> }
    });
    let (note, label, press): (_, _, Box<dyn Fn()>) = match answers.is_empty() {
        true => (
            "The run will pause for your prediction.",
            "Skip to the question",
            Box::new(move || skip_to(run_state, at)),
        ),
        false => {
            ("The run plays as soon as you choose.", skip_label, Box::new(move || answer_prediction(run_state, None)))
        }
    };
    let id = if answers.is_empty() { "to-question" } else { "just-go-on" };
    view! {
        <section class="lesson prediction" aria-labelledby="step-title">
            <div class="lesson-column" tabindex="0" role="group" aria-labelledby="step-title">
                <p class="source"><a class="list" href=address><Icon name="right" /> {list}</a> {source}</p>
                <h2 id="step-title">{title}</h2>
                <p class="premise" class:of-database=is_of_database>{premise}</p>
                {steps}
                <div class="question">
                    <h3 id="question">{text}</h3>
                    <div class="answers" role="group" aria-labelledby="question">{answers.into_iter().enumerate().map(button).collect_view()}</div>
                    <small>{note}</small>
                </div>
            </div>
            <div class="lesson-foot go-keys">
                <button type="button" class="go quiet" id=id on:click=move |_| press()>{label} <Icon name="right" /></button>
            </div>
        </section>
    }
    .into_any()
}
