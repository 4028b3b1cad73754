//! The editor's side panel: the title, the steps of each part, and the ways to present and share them.

use leptos::prelude::*;
use netsplit_guide::walkthrough::{StepIndex, TITLE_MAX, Variation, clean};

use super::editor::Editor;
use super::{presentation, step_details};
use crate::ui::kit::focus::focus;
use crate::ui::kit::icon::Icon;

pub(super) fn panel(editor: Editor) -> impl IntoView {
    let title = move || {
        editor.revision.track();
        editor.walkthrough.read_untracked().title.clone()
    };
    let rename = move |event| editor.type_text(|it, _| it.title = clean(&event_target_value(&event), TITLE_MAX));
    // The rows keep their elements, and so the focus, while only their steps change.
    let shape = Memo::new(move |_| {
        editor.walkthrough.read().parts.iter().map(|it| (it.label.clone(), it.steps.len())).collect::<Vec<_>>()
    });
    let parts = move || {
        shape.get().into_iter().enumerate().map(|(at, (label, steps))| part(editor, at, &label, steps)).collect_view()
    };
    view! {
        <section class="outline-panel" aria-label="Steps">
            <header>
                <button type="button" id="change-run" on:click=move |_| editor.change_the_run()><Icon name="right" /> "Change the run"</button>
                <input type="text" id="walkthrough-title" dir="auto" autocomplete="off" aria-label="Title" placeholder="Title" maxlength=TITLE_MAX prop:value=title on:input=rename on:change=move |_| editor.save() />
            </header>
            <div class="outline-steps">
                {parts}
                {move || variations(editor, shape.read().len())}
                {move || set_aside(editor)}
            </div>
            <footer>
                <button type="button" class="go quiet" id="share-or-export" on:click=move |_| editor.is_sharing.set(true)>"Share or export"</button>
                <button type="button" class="go" id="present" on:click=move |_| presentation::start(editor)><Icon name="play" /> "Present"</button>
            </footer>
        </section>
    }
}

/// A part's steps. A later part has a heading, and the last one can be removed.
fn part(editor: Editor, part: usize, label: &str, steps: usize) -> impl IntoView + use<> {
    let is_last = part + 1 == editor.walkthrough.read_untracked().parts.len();
    let remove = move |_| {
        editor.change(|walkthrough, _, runs| {
            walkthrough.parts.truncate(part);
            runs.truncate(part);
            Some(StepIndex::default())
        });
    };
    let heading = (part > 0).then(|| {
        let button =
            is_last.then(|| view! { <button type="button" class="link" on:click=remove>"Remove this part"</button> });
        view! { <div class="part-heading"><h2>{format!("With {label}")}</h2> {button}</div> }
    });
    view! { {heading} <ol>{(0..steps).map(|step| row(editor, StepIndex { part, step }, steps > 1)).collect_view()}</ol> }
}

/// Removes a step. The selection stays on its step, or else on its place in the list.
fn remove_step(editor: Editor, removed: StepIndex) {
    editor.change(|walkthrough, at, runs| {
        walkthrough.remove_step(removed, runs);
        let step = at.step - usize::from(at.part == removed.part && at.step > removed.step);
        Some(StepIndex { step: step.min(walkthrough.parts[at.part].steps.len() - 1), ..at })
    });
    editor.run_state.announcement.set("The step is removed. Undo brings it back.".to_owned());
    focus("caption-headline");
}

fn row(editor: Editor, at: StepIndex, is_removable: bool) -> impl IntoView {
    let is_selected = Memo::new(move |_| editor.selected.get() == at);
    let step = Memo::new(move |_| {
        let walkthrough = editor.walkthrough.read();
        walkthrough
            .step(at)
            .map(|it| (walkthrough.number(at), it.caption.headline.clone(), it.needs_check))
            .unwrap_or_default()
    });
    let item = NodeRef::<leptos::html::Li>::new();
    Effect::new(move |_| {
        if let Some(item) = item.get().filter(|_| is_selected.get()) {
            request_animation_frame(move || scroll_into_list(&item));
        }
    });
    view! {
        <li class:on=is_selected node_ref=item>
            <button type="button" class="step-row" aria-current=move || is_selected.get().then_some("step") on:click=move |_| editor.select(at)>
                <i>{move || step.read().0}</i>
                <bdi>{move || step.read().1.clone()}</bdi>
                {move || step.read().2.then(|| view! { <small>"Check this step"</small> })}
            </button>
            <button type="button" class="remove-step" title="Remove this step" aria-label=move || format!("Remove step {}", step.read().0) hidden=!is_removable on:click=move |_| remove_step(editor, at)>
                <Icon name="cross" />
            </button>
            {move || is_selected.get().then(|| untrack(|| step_details::view(editor, at)))}
        </li>
    }
}

/// Scrolls the list, but never the page, so that a row is in view.
fn scroll_into_list(item: &web_sys::Element) {
    let Ok(Some(list)) = item.closest(".outline-steps") else { return };
    let (row, window) = (item.get_bounding_client_rect(), list.get_bounding_client_rect());
    let by = (row.bottom() - window.bottom()).max(0.0).min(row.top() - window.top());
    list.set_scroll_top(list.scroll_top() + by as i32);
}

/// The buttons that add a part, which replays the last of `parts` with other settings.
fn variations(editor: Editor, parts: usize) -> Option<impl IntoView> {
    let offered = editor.ask(|walkthrough, runs| walkthrough.can_add_part().then(|| runs[parts - 1].variations()))?;
    let button = move |variation: Variation| {
        let label = variation.label.clone();
        let add = move |_| {
            let mut failure = None;
            editor.change(|walkthrough, at, runs| match walkthrough.add_part(variation.clone()) {
                Ok(run) => {
                    runs.push(run);
                    Some(StepIndex { part: parts, step: 0 })
                }
                Err(error) => {
                    failure = Some(format!("That run can’t be replayed: {error}"));
                    Some(at)
                }
            });
            editor.run_state.notice.set(failure);
        };
        view! { <button type="button" class="token add" on:click=add><Icon name="plus" /> {label}</button> }
    };
    (!offered.is_empty()).then(|| {
        view! {
            <div class="variations" role="group" aria-labelledby="variations-title">
                <h2 id="variations-title">"Then replay the same run with"</h2>
                {offered.into_iter().map(button).collect_view()}
            </div>
        }
    })
}

/// The edited steps that the changed run has no place for. Tracked.
fn set_aside(editor: Editor) -> Option<impl IntoView> {
    editor.revision.track();
    let steps = editor.walkthrough.read_untracked().set_aside.clone();
    let row = |(aside, headline): (usize, String)| {
        let place = move |_| {
            let stop = editor.playhead();
            editor.change(|walkthrough, at, runs| walkthrough.place(aside, at.part, stop, runs));
        };
        let remove = move |_| {
            editor.change(|walkthrough, at, _| {
                walkthrough.set_aside.remove(aside);
                Some(at)
            });
        };
        view! {
            <li>
                <bdi>{headline}</bdi>
                <button type="button" class="link" title="Place it at the playhead" on:click=place>"Place here"</button>
                <button type="button" class="link" on:click=remove>"Remove"</button>
            </li>
        }
    };
    (!steps.is_empty()).then(|| {
        let rows = steps.into_iter().map(|step| step.caption.headline).enumerate().map(row);
        view! { <div class="set-aside"><h2>"Not in this run"</h2> <ul>{rows.collect_view()}</ul></div> }
    })
}
