//! The header of every page: the logo, the site's sections and the Share button. `index.html` has a still copy of it.

use leptos::prelude::*;

use super::icon::Icon;
use super::url_parameters::{HISTORIES_PAGE, Query, Section};
use crate::ui::kit::focus::focus;
use crate::ui::kit::modal::SharePage;

/// The site's sections, each with its address and name.
const SECTIONS: [(Section, &str, &str); 6] = [
    (Section::Playground, "./", "Playground"),
    (Section::Lessons, "?page=lessons", "Lessons"),
    (Section::Challenges, "?page=challenges", "Challenges"),
    (Section::Databases, "?page=databases", "Databases"),
    (Section::Histories, HISTORIES_PAGE, "Histories"),
    (Section::Interview, "?page=interview", "Interview"),
];

/// Context: opens the dialog that shares the page's run, and returns whether there is a run.
#[derive(Clone, Copy)]
pub(crate) struct ShareRun(pub(crate) Callback<(), bool>);

/// Context: opens the page's run in the editor of walkthroughs.
#[derive(Clone, Copy)]
pub(crate) struct PresentRun(pub(crate) Callback<()>);

/// Context: the label and the action of the button that starts the page afresh.
#[derive(Clone, Copy)]
pub(crate) struct ResetRun(pub(crate) &'static str, pub(crate) Callback<()>);

/// The header. In a narrow window the sections are behind a button that is named after the current one.
#[component]
pub(crate) fn Header() -> impl IntoView {
    let (share_run, here) = (use_context::<ShareRun>(), Query::read().section());
    let (is_menu_open, shares_page) = (RwSignal::new(false), RwSignal::new(false));
    let links = SECTIONS.map(|(section, address, name)| {
        view! { <a href=address data-name=name aria-current=(Some(section) == here).then_some("page")>{name}</a> }
    });
    let name = SECTIONS.iter().find(|(section, ..)| Some(*section) == here).map_or("Menu", |(.., name)| name);
    let share = move |_| {
        if !share_run.is_some_and(|ShareRun(open)| open.run(())) {
            shares_page.set(true);
        }
    };
    let escape = move |event: web_sys::KeyboardEvent| {
        if event.key() == "Escape" && is_menu_open.get_untracked() {
            is_menu_open.set(false);
            focus("menu-key");
        }
    };
    view! {
        <header class="top" on:keydown=escape>
            <a class="logo" href="./">"net"<i>"/"</i>"split"</a>
            <button
                type="button"
                class="go quiet"
                id="menu-key"
                aria-expanded=move || is_menu_open.get().to_string()
                on:click=move |_| is_menu_open.update(|is_open| *is_open = !*is_open)
            >
                <Icon name="menu" /> {name}
            </button>
            <nav aria-label="Sections">{links.into_iter().collect_view()}</nav>
            {use_context::<ResetRun>().map(|ResetRun(label, reset)| view! {
                <button type="button" class="go quiet" id="reset" on:click=move |_| reset.run(())>{label}</button>
            })}
            {use_context::<PresentRun>().map(|PresentRun(present)| view! {
                <button type="button" class="go quiet" id="present-run" on:click=move |_| present.run(())>"Present this run"</button>
            })}
            <button type="button" class="go quiet" id="share" on:click=share>"Share"</button>
            {move || shares_page.get().then(|| view! { <SharePage is_open=shares_page /> })}
        </header>
    }
}
