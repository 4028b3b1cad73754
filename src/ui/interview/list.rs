//! The list of questions, those that are due first; the exercises; and the decision flow.

use leptos::prelude::*;

use super::flow::Flow;
use super::{stored, use_talk};

#[component]
pub(super) fn QuestionList() -> impl IntoView {
    let talk = use_talk();
    let items = move |are_exercises: bool| {
        let all = talk.questions.get_value().into_iter().enumerate().filter(|(_, it)| it.is_exercise == are_exercises);
        let mut all: Vec<_> = all.map(|(at, question)| (at, stored::is_due(&question.id), question)).collect();
        netsplit_sim::base::sort_by_key(&mut all, |(at, due, _)| (*due != Some(true), *at));
        let items = all.into_iter().map(|(at, due, question)| {
            let note = match due {
                Some(true) => "due again",
                Some(false) => "done",
                None if stored::attempt(&question).picks.is_empty() => "",
                None => "begun",
            };
            view! {
                <li>
                    <button type="button" class="choice" on:click=move |_| talk.open(Some(at))>
                        <span>{question.title.clone()}</span> <span class="quiet">{note}</span>
                    </button>
                </li>
            }
        });
        view! { <ul class="questions">{items.collect_view()}</ul> }
    };
    view! {
        <div class="title"><h1 id="step-title" tabindex="-1" node_ref=talk.heading>"Interview"</h1></div>
        <div class="talk all">
            <p>"Design a system as you would in an interview. Then your design is run: see who was sold what twice, who was turned away, and how long they waited."</p>
            {items(false)}
            <h2>"To warm up"</h2>
            {items(true)}
            <Flow />
        </div>
    }
}
