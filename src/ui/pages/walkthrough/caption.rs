//! The selected step's caption, which is edited where the narration usually stands.

use leptos::prelude::*;
use netsplit_guide::walkthrough::{Caption, HEADLINE_MAX, TEXT_MAX, clean};

use super::editor::Editor;
use crate::ui::kit::focus::focus;

pub(super) fn fields(editor: Editor) -> impl IntoView {
    let suggested = Memo::new(move |_| {
        let (step, at) = (editor.step(), editor.selected.get());
        editor.ask(|walkthrough, runs| walkthrough.suggested_caption(at, runs).unwrap_or(step.caption))
    });
    let is_suggested =
        move || editor.walkthrough.read().step(editor.selected.get()).is_none_or(|it| it.caption == suggested.get());
    let restore = move |_| {
        editor.change_step(|step| (step.caption, step.needs_check) = (suggested.get_untracked(), false));
        focus("caption-headline");
    };
    let field = move |id: &'static str, label: &'static str, most: usize, part: fn(&mut Caption) -> &mut String| {
        let take = move |event| {
            editor.type_text(|walkthrough, at| {
                if let Some(step) = walkthrough.step_mut(at) {
                    *part(&mut step.caption) = clean(&event_target_value(&event), most);
                    step.needs_check = false;
                }
            });
        };
        view! {
            <input
                type="text"
                id=id
                dir="auto"
                autocomplete="off"
                aria-label=label
                placeholder=label
                maxlength=most
                prop:value=move || part(&mut editor.step().caption).clone()
                on:input=take
                on:change=move |_| editor.save()
            />
        }
    };
    view! {
        <section class="caption-fields" aria-label="Caption">
            <h1 class="unseen">"Edit a walkthrough"</h1>
            {field("caption-headline", "Headline", HEADLINE_MAX, |caption| &mut caption.headline)}
            <label for="caption-headline" hidden=move || !is_suggested()>"Click to edit"</label>
            <button type="button" class="link" hidden=is_suggested on:click=restore>"Restore the suggested caption"</button>
            {field("caption-text", "Text under the headline", TEXT_MAX, |caption| &mut caption.text)}
        </section>
    }
}
