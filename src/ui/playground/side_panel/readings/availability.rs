//! Availability: the share of recent requests that succeeded in time, overall and for each side of a partition.

use leptos::prelude::*;
use netsplit_session::lesson::Reading as Asked;
use netsplit_sim::base::SimTime;
use netsplit_view::panels::readings::{AvailabilityReport, OutcomeCounts};
use netsplit_view::stage::side_name;

use super::parts::figure;
use super::{MetricSpec, any_system};
use crate::ui::playground::run_state::RunState;

/// The metrics panel's availability section: the share of requests that succeeded within a second.
pub(super) const METRIC: MetricSpec = MetricSpec {
    title: "Succeeded within 1 s",
    selectors: &[(Asked::Availability, any_system)],
    has_value: |all| all.availability.since_start.success_percent().is_some(),
    view: |shown| shown.render(|run_state, all| render(run_state, &all.availability)),
};

/// Renders the share of recent requests that succeeded, overall and for each side of a partition.
fn render(run_state: RunState, it: &AvailabilityReport) -> AnyView {
    let window = format!("sent from {} to {}", short_time(it.from), short_time(it.to));
    let Some(per_cent) = it.overall.success_percent() else {
        let waits = match it.overall.pending {
            0 => String::new(),
            1 => " 1 request is still waiting.".to_owned(),
            several => format!(" {several} requests are still waiting."),
        };
        // With no requests in the last second, fall back to the whole run.
        let share = it.since_start.success_percent().map(|share| format!("{share} %")).unwrap_or_default();
        let words = format!("{} of {} requests so far.{waits}", it.since_start.ok, it.since_start.total());
        return view! { {figure("", share)} <p class="detail">{words}</p> }.into_any();
    };
    let OutcomeCounts { ok, .. } = it.overall;
    let frame = run_state.frame.read_untracked();
    let sides = frame.sides.iter().zip(&it.by_side).map(|(side, share)| side_share(&side_name(side.nodes), *share));
    let sides = sides.map(|words| view! { <p class="detail">{words}</p> }).collect_view();
    view! {
        {figure("", format!("{per_cent} %"))}
        <p>{format!("{ok} of {} {window}", it.overall.total())}</p>
        {sides}
    }
    .into_any()
}

/// A line with the success rate of requests on the partition side called `name`.
fn side_share(name: &str, share: OutcomeCounts) -> String {
    match share.success_percent() {
        Some(per_cent) => format!("{name}: {per_cent} %"),
        None if share.pending > 0 => format!("{name}: still waiting"),
        None => format!("{name}: no requests"),
    }
}

/// A time to a tenth of a second, for the ends of a sliding window.
fn short_time(time: SimTime) -> String {
    format!("{}.{} s", time.0 / 1_000_000, time.0 / 100_000 % 10)
}
