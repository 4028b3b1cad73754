//! What the author can set for the selected step: its highlights and its prediction.

use leptos::prelude::*;
use netsplit_guide::walkthrough::{QUESTION_MAX, Question, StepIndex, clean};
use netsplit_session::lesson::StageHighlight;
use netsplit_view::text::describe::{Names, capitalize};

use super::editor::Editor;
use crate::ui::kit::focus::focus;
use crate::ui::kit::icon::Icon;

pub(super) fn view(editor: Editor, at: StepIndex) -> impl IntoView {
    let needs_check = move || editor.walkthrough.read().step(at).is_some_and(|step| step.needs_check);
    view! {
        <div class="step-details">
            <Show when=needs_check>
                <p class="to-check">
                    "The run has changed here, so your text may no longer fit. "
                    <button type="button" class="link" on:click=move |_| editor.change_step(|step| step.needs_check = false)>"It’s fine"</button>
                </p>
            </Show>
            {editor.under_load.is_none_or(|player| player.moment.read_untracked().has_shards_to_choose()).then(|| highlights(editor))}
            {(at.step > 0).then(|| prediction(editor, at))}
        </div>
    }
}

fn highlights(editor: Editor) -> impl IntoView {
    let group = editor.under_load.map_or("shard", |player| player.moment.read_untracked().topic.group());
    let name = move |highlight: StageHighlight| {
        let world = editor.run_state.scenario().map(|scenario| scenario.world.clone()).unwrap_or_default();
        let names = Names::new(&world);
        match highlight {
            StageHighlight::End(end) => names.endpoint(end),
            StageHighlight::Link(link) => format!("{}–{}", names.endpoint(link.from), names.endpoint(link.to)),
            StageHighlight::Event(index) => format!("Event {}", u32::from(index) + 1),
            StageHighlight::Shard(index) => format!("{} {}", capitalize(group), u32::from(index) + 1),
        }
    };
    let token = move |highlight: StageHighlight| {
        let remove = move |_| {
            editor.change_step(|step| step.toggle_highlight(highlight));
            focus("pick");
        };
        view! {
            <button type="button" class="token" aria-label=format!("Stop highlighting {}", name(highlight)) on:click=remove>
                {name(highlight)} <Icon name="cross" />
            </button>
        }
    };
    let label = move || match (editor.is_picking.get(), editor.run_state.is_drawn()) {
        (false, _) => "Pick on the stage".to_owned(),
        _ if editor.under_load.is_some() => format!("Click a {group}"),
        (true, true) => "Click an event".to_owned(),
        (true, false) => "Click a node, client or link".to_owned(),
    };
    view! {
        <div class="setting-row">
            <span>"Highlight"</span>
            {move || editor.step().highlights.into_iter().map(token).collect_view()}
            <button type="button" class="token add" id="pick" aria-pressed=move || editor.is_picking.get().to_string() on:click=move |_| editor.is_picking.update(|it| *it = !*it)>
                <Icon name="plus" /> {label}
            </button>
        </div>
    }
}

/// The switch that asks for a prediction, and the question.
fn prediction(editor: Editor, at: StepIndex) -> impl IntoView {
    let offered = Memo::new(move |_| {
        editor.revision.track();
        editor.ask(|walkthrough, runs| walkthrough.offered_questions(at, runs))
    });
    let asked = Memo::new(move |_| editor.step().question);
    let toggle = move |event| {
        let question = offered.read_untracked().first().cloned().filter(|_| event_target_checked(&event));
        editor.change_step(|step| step.question = question);
    };
    let is_possible = move || asked.read().is_some() || !offered.read().is_empty();
    view! {
        <label class="setting-row">
            <span>"Ask for a prediction first"</span>
            <input type="checkbox" role="switch" id="ask" disabled=move || !is_possible() prop:checked=move || asked.read().is_some() on:change=toggle />
        </label>
        <Show when=move || !is_possible()><p class="quiet">"Nothing is decided in this step, so there is nothing to predict."</p></Show>
        <Show when=move || asked.read().is_some()>
            {question_picker(editor, offered, asked)}
            {move || asked.get().map(|question| choices(editor, at, question))}
            {rewording(editor, offered, asked)}
        </Show>
    }
}

fn question_picker(editor: Editor, offered: Memo<Vec<Question>>, asked: Memo<Option<Question>>) -> impl IntoView {
    let options = move || {
        let subject = asked.get().map(|it| it.subject);
        let is_offered = offered.read().iter().any(|it| Some(&it.subject) == subject.as_ref());
        let option = |(index, it): (usize, Question)| view! { <option value=index selected=Some(it.subject) == subject>{it.text}</option> };
        let placeholder = (!is_offered).then(|| view! { <option selected disabled>"Choose another question"</option> });
        (placeholder, offered.get().into_iter().enumerate().map(option).collect_view())
    };
    let choose = move |event| {
        let chosen = event_target_value(&event)
            .parse()
            .ok()
            .and_then(|index: usize| offered.read_untracked().get(index).cloned());
        editor.change_step(|step| step.question = chosen);
    };
    view! { <select id="question-choice" aria-label="Question" on:change=choose>{options}</select> }
}

/// A question's choices, with the one that the run bears out.
fn choices(editor: Editor, at: StepIndex, question: Question) -> AnyView {
    let Some(right) = editor.ask(|walkthrough, runs| walkthrough.answer(at, runs)) else {
        return view! { <p class="to-check">"This step no longer decides your question, so it isn’t asked."</p> }
            .into_any();
    };
    let rows = question.choices.into_iter().enumerate().zip('A'..).map(|((index, choice), letter)| {
        let mark = (index == right).then(|| view! { <small><Icon name="check" /> "In this run"</small> });
        view! { <p class:right=index == right><b>{letter}</b> {choice.text} {mark}</p> }
    });
    view! { <div class="question-choices">{rows.collect_view()}</div> }.into_any()
}

/// The author's own wording of the question. The field is there once they ask for it, or have used it.
fn rewording(editor: Editor, offered: Memo<Vec<Question>>, asked: Memo<Option<Question>>) -> impl IntoView {
    let text = move || asked.get().map(|it| it.text).unwrap_or_default();
    let is_wanted = RwSignal::new(false);
    let is_shown = move || is_wanted.get() || offered.read().iter().all(|it| it.text != text());
    let open = move |_| {
        is_wanted.set(true);
        request_animation_frame(|| focus("question-text"));
    };
    let take = move |event| {
        editor.type_text(|walkthrough, at| {
            if let Some(question) = walkthrough.step_mut(at).and_then(|step| step.question.as_mut()) {
                question.text = clean(&event_target_value(&event), QUESTION_MAX);
            }
        });
    };
    view! {
        <button type="button" class="link" hidden=is_shown on:click=open>"Reword the question"</button>
        <label class="own-wording" hidden=move || !is_shown()>
            "Your wording"
            <input type="text" id="question-text" dir="auto" autocomplete="off" maxlength=QUESTION_MAX prop:value=text on:input=take on:change=move |_| editor.save() />
        </label>
    }
}
