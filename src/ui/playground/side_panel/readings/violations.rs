//! Violated guarantees: lost acknowledged writes, wrong responses and broken protocol invariants.

use leptos::prelude::*;
use netsplit_session::lesson::Reading as Asked;
use netsplit_view::panels::readings::{LinearizabilityResult, Readings};

use super::parts::{figure, seek_button};
use super::{MetricSpec, any_system};
use crate::ui::playground::run_state::RunState;

/// The metrics panel's section on violated guarantees: lost writes, wrong responses and broken invariants.
pub(super) const METRIC: MetricSpec = MetricSpec {
    title: "Losses and violations",
    selectors: &[(Asked::Consistency, any_system)],
    has_value: |all| all.has_operations() || !all.violations.is_empty(),
    view: |shown| shown.render(render),
};

/// Renders the count and list of violated guarantees, with buttons that jump to lost writes and broken invariants.
fn render(run_state: RunState, all: &Readings) -> AnyView {
    let it = &all.violations;
    let by_rule = all.convergence.as_ref().map(|replicas| replicas.lost_writes.as_slice()).unwrap_or_default();
    let is_wrong = matches!(all.consistency.verdict, LinearizabilityResult::NotLinearizable(_));
    let count = it.lost_writes.len() + by_rule.len() + it.invariants.len() + usize::from(is_wrong);
    let is_empty = it.is_empty() && by_rule.is_empty();
    let class = if count > 0 { "broken" } else { "" };
    let lost = it.lost_writes.iter().chain(by_rule).map(|lost| {
        view! { <li>{seek_button(run_state, lost.description.clone(), lost.at, Some(lost.op))} <div>{lost.kind.explanation()}</div></li> }
    });
    let rules = it.invariants.iter().map(|rule| {
        let said = format!("{}: {}", rule.name, rule.evidence);
        view! { <li class="broken">"Invariant violated: " {seek_button(run_state, said, rule.at, None)} <span class="detail">{rule.meaning}</span></li> }
    });
    let wrong = is_wrong.then(|| view! { <li>"A client got a wrong response: see Consistency."</li> });
    let none = is_empty.then(|| view! { <p class="detail">"No acknowledged write was lost."</p> });
    let list = (count > 0).then(|| {
        view! { <ul class="detail">{lost.collect_view()} {wrong} {rules.collect_view()}</ul> }
    });
    view! { {figure(class, count.to_string())} {none} {list} }.into_any()
}
