//! The tabs of the section Lessons: the course, and the scenarios, which are its worked examples.

use leptos::prelude::*;

use crate::ui::kit::url_parameters::{Query, Route};

#[component]
pub(crate) fn LessonTabs() -> impl IntoView {
    let here = Query::read().route();
    let tabs = [(Route::Catalogue, "?page=lessons", "Course"), (Route::Gallery, "?page=explore", "Scenarios")];
    let links = tabs.map(
        |(route, address, name)| view! { <a href=address aria-current=(route == here).then_some("page")>{name}</a> },
    );
    view! { <nav class="segmented lesson-tabs" aria-label="Lessons">{links.into_iter().collect_view()}</nav> }
}
