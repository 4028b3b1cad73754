//! The page's header: its name, its parts, and the button that shares a run.

use leptos::prelude::*;

use super::deferred::use_whole;
use super::lab::{Dialog, use_lab};

#[component]
pub(crate) fn Header() -> impl IntoView {
    let (lab, whole) = (use_lab(), use_whole());
    view! {
        <header class="top">
            <Logo />
            <Parts here="" />
            <Show when=move || whole.is_here()>
                <button type="button" class="go" id="share" on:click=move |_| lab.dialog.set(Some(Dialog::Share))>
                    "Share"
                </button>
            </Show>
        </header>
    }
}

/// The way back to the first screen.
#[component]
fn Logo() -> impl IntoView {
    view! { <a class="logo" href="./">"net"<i>"/"</i>"split"</a> }
}

/// The parts of the page. `here` is the address of the one that is open.
#[component]
fn Parts(here: &'static str) -> impl IntoView {
    let parts = [("?page=lessons", "Lessons"), ("?page=interview", "Interview"), ("?page=explore", "Explore")];
    let link = |(address, name)| view! { <a href=address aria-current=(address == here).then_some("page")>{name}</a> };
    view! { <nav aria-label="Parts of the page">{parts.map(link).into_iter().collect_view()}</nav> }
}

/// The header of a page that lists lessons or runs. `here` is its address.
#[component]
pub(crate) fn ListHeader(here: &'static str) -> impl IntoView {
    view! { <header class="top"><Logo /> <Parts here /></header> }
}
