//! The choice for each operation: what it does when the network is cut, what it does otherwise, and how conflicts end.

use super::{Choice, line, stored, use_talk};
use crate::interview::{Operation, Question};
use crate::protocol::leaderless::Conflicts;
use crate::protocol::leaderless::settings::CONFLICTS;
use crate::protocol::{Class, Otherwise, WhenCut};
use crate::ui::url_parameters::Query;
use crate::view::databases::as_in;
use crate::view::settings::ui::classes::Half;
use leptos::prelude::*;

#[component]
pub(super) fn Choose(question: Question) -> impl IntoView {
    let id = question.id.clone();
    let written = stored::own_words(&id);
    let operations = question.operations.into_iter().enumerate();
    let operations = operations.map(|(at, operation)| view! { <OneOperation at operation /> }).collect_view();
    view! {
        <p>"Choose for each operation, and not once for the whole system."</p>
        {operations}
        <div class="own-words">
            <label for="own-words"><strong>"Say why, aloud or here"</strong></label>
            <textarea
                id="own-words"
                rows="4"
                prop:value=written
                on:change=move |event| stored::keep_own_words(&id, &event_target_value(&event))
            ></textarea>
            <p class="quiet">"Your answer stays in this browser. Nobody else sees it."</p>
        </div>
    }
}

#[component]
fn OneOperation(at: usize, operation: Operation) -> impl IntoView {
    let talk = use_talk();
    let choice = Memo::new(move |_| talk.choices.read().get(at).copied().unwrap_or_default());
    let change = move |change: &dyn Fn(&mut Choice)| talk.choices.update(|all| change(&mut all[at]));
    let when_cut = [(WhenCut::Refuse, "refuse"), (WhenCut::Answer, "answer")].map(|(to, word)| {
        let is_on = Signal::derive(move || choice.get().when_cut == Some(to));
        view! { <Half is_on title=to.sentence() on:click=move |_| change(&|it| it.when_cut = Some(to))>{word}</Half> }
    });
    let otherwise = [(Otherwise::Wait, "wait"), (Otherwise::BeFast, "be fast")].map(|(to, word)| {
        let is_on = Signal::derive(move || choice.get().otherwise == Some(to));
        view! { <Half is_on title=to.sentence() on:click=move |_| change(&|it| it.otherwise = Some(to))>{word}</Half> }
    });
    let rules = operation.conflicts.iter().enumerate().map(|(rule, conflicts)| {
        let is_on = Signal::derive(move || choice.get().rule == rule);
        let (word, title) = (name_of(*conflicts), CONFLICTS[*conflicts as usize].sentence);
        view! { <Half is_on title on:click=move |_| change(&|it| it.rule = rule)>{word}</Half> }
    });
    let rules = rules.collect_view();
    // It stands there from the start, since a row that came with "answer" would push the next buttons away under a finger.
    let conflicts = (!operation.conflicts.is_empty()).then(|| {
        view! {
            <div class="way" role="group" aria-label="How conflicts end, if both sides answer">
                <span aria-hidden="true">"conflicts, if both sides answer"</span>
                <div class="either">{rules}</div>
            </div>
        }
    });
    let alike = move || {
        let Choice { when_cut, otherwise, .. } = choice.get();
        as_in(&talk.known.read(), Class::new(when_cut?, otherwise?), Query::read().system.as_deref())
    };
    view! {
        <fieldset class="asked">
            <legend>{operation.name.clone()}</legend>
            <div class="way" role="group" aria-label=format!("{}, when cut", operation.name)>
                <span aria-hidden="true">"when cut"</span>
                <div class="either">{when_cut}</div>
            </div>
            <div class="way" role="group" aria-label=format!("{}, otherwise", operation.name)>
                <span aria-hidden="true">"otherwise"</span>
                <div class="either">{otherwise}</div>
            </div>
            {conflicts}
            <p class="quiet">{move || alike().unwrap_or_else(|| "\u{a0}".to_owned())}</p>
        </fieldset>
    }
}

/// How conflicts end, in a word or two. The rest of the name explains it, as the tooltip does.
pub(super) fn name_of(conflicts: Conflicts) -> String {
    if conflicts == Conflicts::Siblings {
        return "keep both".to_owned();
    }
    CONFLICTS[conflicts as usize].name.split(':').next().unwrap_or_default().to_lowercase()
}

/// What happens in an operation's run.
pub(super) fn about(operation: &Operation) -> impl IntoView + use<> {
    view! { <p class="quiet">{line(&operation.about)}</p> }
}
