//! The scenarios of a subject that have no card, in a fold that names its sections.

use leptos::prelude::*;
use netsplit_guide::scenario_subjects::{Section, Subject};
use netsplit_load::LoadScenario;
use netsplit_session::lesson::ScenarioEntry;

use crate::ui::pages::load::source;

/// What the page shows of a scenario of either kind.
pub(super) struct Item {
    pub title: String,
    pub summary: String,
    pub address: String,
    /// The address of its sweep, if it has one.
    pub sweep: Option<String>,
}

impl Item {
    pub(super) fn of(entry: &ScenarioEntry) -> Self {
        let address = format!("?scenario={}", entry.id);
        Self { title: entry.title.clone(), summary: entry.summary.clone(), address, sweep: None }
    }

    pub(super) fn under_load(it: &LoadScenario) -> Self {
        let (address, sweep) = (source::address(&it.id, false), it.sweep.map(|_| source::address(&it.id, true)));
        Self { title: it.title.clone(), summary: it.summary.clone(), address, sweep }
    }

    pub(super) fn link(&self) -> AnyView {
        view! { <a href=self.address.clone()>{self.title.clone()}</a> }.into_any()
    }

    /// Its summary, with the link to its sweep.
    pub(super) fn description(&self) -> AnyView {
        let link =
            |address| view! { " " <a href=address>"Sweep"<span class="unseen">": "{self.title.clone()}</span></a> };
        view! { <p>{self.summary.clone()} {self.sweep.clone().map(link)}</p> }.into_any()
    }
}

/// The fold with a subject's scenarios, if it has any. It starts open if the subject has no cards to show instead.
pub(super) fn fold<T>(id: String, subject: &Subject<T>, item: fn(&T) -> Item, has_cards: bool) -> Option<AnyView> {
    let count = Some(subject.scenarios().count()).filter(|count| *count > 0)?;
    let label =
        format!("{count} {}scenario{}", if has_cards { "more " } else { "" }, if count == 1 { "" } else { "s" });
    let titles: Vec<_> = subject.sections.iter().map(|section| section.title).collect();
    let section = |section: &Section<T>| {
        let rows = section.rows.iter().filter_map(|row| row_view(&row.iter().map(|it| item(it)).collect::<Vec<_>>()));
        view! { <div><h3>{section.title}</h3> <ul>{rows.collect_view()}</ul></div> }.into_any()
    };
    let fold = view! {
        <details class="more-scenarios" id=id open=!has_cards>
            <summary><b>{label}</b> " " <span>{titles.join(" · ")}</span></summary>
            {subject.sections.iter().map(section).collect_view()}
        </details>
    };
    Some(fold.into_any())
}

/// A scenario with its summary, and links to those to compare it with.
fn row_view(row: &[Item]) -> Option<AnyView> {
    let (first, others) = row.split_first()?;
    let other = |it: &Item| view! { <p class="compare-with">"Compare: " {it.link()}</p> };
    Some(view! { <li>{first.link()} {first.description()} {others.iter().map(other).collect_view()}</li> }.into_any())
}
