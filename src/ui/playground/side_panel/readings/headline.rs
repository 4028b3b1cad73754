//! The headline above the metrics: the worst thing that has happened so far, in one sentence.

use leptos::prelude::*;
use netsplit_session::lesson::Reading as Asked;
use netsplit_view::panels::readings::{Headline, HeadlineSeverity};

use super::parts::seek_button;
use super::{MetricSpec, any_system};
use crate::ui::playground::run_state::RunState;

/// The metrics panel's headline section: the worst thing that has happened so far, in one sentence.
pub(super) const METRIC: MetricSpec = MetricSpec {
    title: "So far",
    selectors: &[(Asked::Consistency, any_system), (Asked::Availability, any_system)],
    has_value: |all| all.headline.severity != HeadlineSeverity::Neutral,
    view: |shown| shown.render(|run_state, all| sentence(run_state, all.headline.clone())),
};

/// Renders the metrics' headline, styled by severity, as a button that jumps to its moment if it has one.
fn sentence(run_state: RunState, it: Headline) -> AnyView {
    let class = match it.severity {
        HeadlineSeverity::Violation | HeadlineSeverity::WrongResponse => "broken",
        HeadlineSeverity::Uncertain => "unknown",
        HeadlineSeverity::Neutral => "",
        HeadlineSeverity::Good => "promised",
    };
    let words = run_state.with_key_names(&it.text);
    let words = match it.moment {
        Some((at, op)) => seek_button(run_state, words, at, op).into_any(),
        None => words.into_any(),
    };
    view! {
        <p class=format!("headline {class}")>{words}</p>
        {(!it.detail.is_empty()).then(|| view! { <p class="detail">{it.detail}</p> })}
    }
    .into_any()
}
