//! The small views that the stage, the outcome and the texts share.

use leptos::prelude::*;
use netsplit_interview::design::stage::Picture;
use netsplit_interview::design::{DOTS_MAX, Strip, Ticket, Verdict};
use netsplit_load_view::load::Phrase;

use super::state::State;
use crate::ui::kit::icon::Icon;
use crate::ui::pages::lessons::blocks;
use crate::ui::pages::load::drawing::scaled;

/// The headline, with a button beside it and a line under it.
pub(super) fn head(headline: Signal<String>, detail: Signal<String>, button: AnyView) -> AnyView {
    view! { <div class="replay-head"><h1 id="headline" tabindex="-1">{headline}</h1> {button} <p>{detail}</p></div> }
        .into_any()
}

/// A main column with a text, which scrolls.
pub(super) fn text_column(headline: Signal<String>, detail: Signal<String>, button: AnyView, body: AnyView) -> AnyView {
    view! {
        <div class="replay-main has-text">
            {head(headline, detail, button)}
            <div class="text-sheet interview" tabindex="0" role="group" aria-labelledby="headline">{body}</div>
        </div>
    }
    .into_any()
}

/// Shows `words` in a box labelled "Interviewer".
pub(super) fn interviewer(words: AnyView) -> AnyView {
    view! { <div class="says"><small>"Interviewer"</small> {words}</div> }.into_any()
}

/// The question's prompt, shown as the interviewer's words.
pub(super) fn prompt(state: State) -> AnyView {
    interviewer(blocks(&state.progress.question().prompt).into_any())
}

/// A button with these CSS classes that calls `act` when clicked.
pub(super) fn button(label: impl Into<Signal<String>>, class: &'static str, act: impl Fn() + 'static) -> AnyView {
    view! { <button type="button" class=class on:click=move |_| act()>{label.into()}</button> }.into_any()
}

/// The panel's main button. It keeps the focus while it isn't ready, and its label then says why.
pub(super) fn main_button(label: Signal<String>, is_ready: Signal<bool>, act: impl Fn() + 'static) -> AnyView {
    view! {
        <button type="button" class="go" aria-disabled=move || (!is_ready.get()).then_some("true") on:click=move |_| if is_ready.get_untracked() { act() }>{label}</button>
    }
    .into_any()
}

/// One option of the radio group `group`. `means` is left out if it is empty.
pub(super) fn radio(
    group: String,
    id: String,
    label: String,
    means: String,
    is_on: Signal<bool>,
    pick: impl Fn() + 'static,
) -> AnyView {
    view! {
        <label class="radio">
            <input type="radio" name=group value=id prop:checked=is_on on:change=move |_| pick() />
            <span>{label}</span> " " <small>{means}</small>
        </label>
    }
    .into_any()
}

/// A tick or a cross.
pub(super) fn tick(is_right: bool) -> AnyView {
    let (icon, word) = if is_right { ("check", "Right") } else { ("cross", "Missed") };
    view! { <i class="right-or-wrong" class:is-missed=!is_right role="img" aria-label=word><Icon name=icon /></i> }
        .into_any()
}

/// An answer with its tick or cross, and a line under it.
pub(super) fn marked(is_right: bool, text: String, detail: String, is_detail_wrong: bool) -> AnyView {
    match is_detail_wrong {
        true => view! { <p class="judged">{tick(true)} <span>{text}</span> " " {tick(false)} <span class="is-wrong">{detail}</span></p> }.into_any(),
        false => view! { <p class="judged">{tick(is_right)} <span>{text}</span> " " <small>{detail}</small></p> }.into_any(),
    }
}

/// Renders a phrase, with its emphasized part in bold and in the colour of its tone.
pub(super) fn phrase(Phrase { before, strong, after, tone }: Phrase) -> AnyView {
    view! { {before}<b class=tone.class()>{strong}</b>{after} }.into_any()
}

/// Renders a drawing in a box of its own size in pixels.
pub(super) fn picture(Picture { drawing, size }: Picture) -> AnyView {
    let px = |length: f64| format!("{}px", length as u32);
    view! { <div class="sketch" style:width=px(size.0) style:height=px(size.1)>{scaled(drawing, size)}</div> }
        .into_any()
}

/// A badge with `text` and a tick or a cross, for a requirement that is met or missed.
pub(super) fn verdict(verdict: Verdict, text: String) -> AnyView {
    let (icon, word) = if verdict.is_met() { ("check", "Met: ") } else { ("cross", "Missed: ") };
    view! { <span class=format!("verdict-pill {}", verdict.tone().class())><Icon name=icon /><span class="unseen">{word}</span>{text}</span> }.into_any()
}

/// The counts beside it say the same in words, so screen readers skip it.
pub(super) fn strip(Strip { tickets, more }: Strip) -> AnyView {
    let ticket = |Ticket { number, claims, tone, is_marked }| {
        let dots = if claims <= DOTS_MAX {
            (0..claims).map(|_| view! { <i></i> }).collect_view().into_any()
        } else {
            format!("×{claims}").into_any()
        };
        view! { <li class=format!("{} {}", tone.class(), if is_marked { "is-marked" } else { "" })>{number} <b>{dots}</b></li> }
    };
    let is_long = tickets.len() > 20;
    view! {
        <ol class="tickets" class:is-long=is_long aria-hidden="true" hidden=tickets.is_empty()>
            {tickets.iter().copied().map(ticket).collect_view()} {(more > 0).then(|| view! { <li>{format!("+{more}")}</li> })}
        </ol>
    }
    .into_any()
}
