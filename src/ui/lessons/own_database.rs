//! The database that an address names beside a lesson. A lesson's text is proven for the lesson's own system alone, so the database does
//! not take its place: each step offers its run on that database, outside of the lesson.

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::KnownSystem;

use super::state::{Course, Phase};
use crate::ui::catalogue;
use crate::ui::desk::title::take;
use crate::ui::lab::Lab;
use crate::ui::url_parameters::Query;

#[derive(Clone, Copy)]
pub(super) struct OwnDatabase(RwSignal<Option<KnownSystem>>);

impl OwnDatabase {
    pub(super) fn fetch(lab: Lab) -> Self {
        let known = RwSignal::new(None);
        if let Some(word) = Query::read().system {
            spawn_local(async move {
                match catalogue::system(&word).await {
                    Ok(placed) => drop(known.try_set(Some(placed.system))),
                    Err(why) => lab.notice.set(Some(why)),
                }
            });
        }
        Self(known)
    }

    pub(super) fn button(self, course: Course) -> Option<AnyView> {
        let known = self.0.get()?;
        let says = format!("This run on {}", known.name);
        let go = move |_| {
            course.roam();
            take(course.lab, &known);
        };
        Some(view! { <button type="button" class="link" id="own-database" disabled=move || course.phase.get() == Phase::Walking on:click=go>{says}</button> }.into_any())
    }
}
