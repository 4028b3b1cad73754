//! The question that ends the first minute, "Which database do you use?"

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::KnownSystem;

use crate::ui::kit::catalogue;

/// Links to popular databases, as answers to the question that ends the first minute.
#[component]
pub(crate) fn PopularDatabases() -> impl IntoView {
    let all = RwSignal::new(None);
    spawn_local(async move {
        all.try_set(Some(catalogue::fetch_systems().await));
    });
    let buttons = move || {
        let Some(Ok(all)) = all.get() else { return ().into_any() };
        let mut first: Vec<(u8, KnownSystem)> =
            all.iter().filter_map(|it| Some((it.system.button?, it.system.clone()))).collect();
        netsplit_sim::base::sort_by_key(&mut first, |(place, _)| *place);
        let button = |(_, it): (u8, KnownSystem)| {
            // A link has room for the first word of "MySQL, semi-synchronous".
            let name = it.name.split([',', ' ']).next().unwrap_or_default().to_owned();
            view! { <a href=format!("?system={}", it.id)>{name}</a> }
        };
        first.into_iter().map(button).collect_view().into_any()
    };
    view! { <p class="which">{buttons} <a href="?page=databases">"Another one"</a></p> }
}
