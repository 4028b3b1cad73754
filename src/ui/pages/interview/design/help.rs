//! The buttons for a hint and a preview. Help that costs points says so first.

use leptos::prelude::*;

use super::pieces::button;
use super::state::State;
use crate::ui::kit::focus::focus;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Hint,
    Preview,
}

/// `cost` says what a kind of help would cost now, if anything.
pub(super) fn row(
    state: State,
    cost: impl Fn(Kind) -> Option<&'static str> + Copy + Send + Sync + 'static,
    give: impl Fn(Kind) + Copy + Send + Sync + 'static,
) -> AnyView {
    let asked = RwSignal::new(None::<(Kind, &'static str)>);
    let ask = move |kind: Kind| match untrack(|| cost(kind)).filter(|_| state.question().is_rated) {
        Some(cost) => {
            asked.set(Some((kind, cost)));
            request_animation_frame(|| focus("help-cost"));
        }
        None => give(kind),
    };
    let content = move || {
        match asked.get() {
        Some((kind, cost)) => {
            let accept = move || {
                asked.set(None);
                give(kind);
            };
            view! { <b id="help-cost" tabindex="-1">{cost}</b> {button("Cancel", "go quiet", move || asked.set(None))} {button("Show it", "go", accept)} }.into_any()
        }
        None => view! {
            <small>"The review records any help."</small>
            {button("Hint", "go quiet", move || ask(Kind::Hint))} {button("Preview", "go quiet", move || ask(Kind::Preview))}
        }
        .into_any(),
    }
    };
    view! { <div class="help-row">{content}</div> }.into_any()
}

/// The place of the interviewer's hint, which is announced when it comes.
pub(super) fn hint_section(hint: impl Fn() -> Option<AnyView> + Send + Sync + 'static) -> AnyView {
    view! { <section class="hint-given" role="status">{hint}</section> }.into_any()
}
