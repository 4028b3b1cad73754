//! The current leader, and how often it has changed.

use leptos::prelude::*;
use netsplit_session::lesson::{Reading as Asked, System};
use netsplit_view::readings::Leaders;

use super::Reading;
use super::parts::figure;
use crate::ui::lab::{Lab, Selected};
use crate::ui::time_labels::seconds;

pub(super) const READING: Reading = Reading {
    title: "Leader changes",
    asked: &[(Asked::Leaders, System::has_elections)],
    has: |_| true,
    view: |shown| shown.words(|lab, all| words(lab, &all.leaders)),
};

fn words(lab: Lab, it: &Leaders) -> AnyView {
    let has_primary = lab.scenario().is_some_and(|scenario| scenario.system.has_primary());
    let rows = it.now.iter().enumerate().map(|(at, (node, term, since))| {
        let node = *node;
        let says = match (at, has_primary) {
            (0, false) => " leads term ",
            (0, true) => " is the primary of epoch ",
            (_, false) => " thinks it leads term ",
            (_, true) => " thinks it is the primary of epoch ",
        };
        view! {
            <li>
                <button type="button" class="link" on:click=move |_| lab.selected.set(Some(Selected::Node(node)))>{node.to_string()}</button>
                {says} {*term} ", since " {seconds(*since)}
            </li>
        }
    });
    let rows = rows.collect_view();
    let nobody = it.now.is_empty().then(|| view! { <li>"Nobody leads."</li> });
    let wanted = it.wanted.map(
        |to| view! { <li>"Failover is by hand: make " {to.to_string()} " the leader, which has the latest log."</li> },
    );
    view! { {figure("", it.changes.to_string())} <ul class="detail">{rows} {nobody} {wanted}</ul> }.into_any()
}
