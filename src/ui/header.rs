//! The page's header: the logo, the site navigation and the Share button.

use leptos::prelude::*;

use super::deferred::use_deferred_mount;
use super::run_state::{Dialog, use_run_state};

/// The page's header: the logo, the site navigation and the Share button.
#[component]
pub(crate) fn Header() -> impl IntoView {
    let (run_state, mount) = (use_run_state(), use_deferred_mount());
    view! {
        <header class="top">
            <Logo />
            <SiteNav here="" />
            <Show when=move || mount.is_mounted()>
                <button type="button" class="go" id="share" on:click=move |_| run_state.dialog.set(Some(Dialog::Share))>
                    "Share"
                </button>
            </Show>
        </header>
    }
}

/// The site's logo, which links to the home page.
#[component]
fn Logo() -> impl IntoView {
    view! { <a class="logo" href="./">"net"<i>"/"</i>"split"</a> }
}

/// Links to the site's sections. `here` is the URL of the current one.
#[component]
fn SiteNav(here: &'static str) -> impl IntoView {
    let parts = [("?page=lessons", "Lessons"), ("?page=interview", "Interview"), ("?page=explore", "Explore")];
    let link = |(address, name)| view! { <a href=address aria-current=(address == here).then_some("page")>{name}</a> };
    view! { <nav aria-label="Parts of the page">{parts.map(link).into_iter().collect_view()}</nav> }
}

/// The header of a page that lists lessons or runs. `here` is that page's URL.
#[component]
pub(crate) fn ListHeader(here: &'static str) -> impl IntoView {
    view! { <header class="top"><Logo /> <SiteNav here /></header> }
}
