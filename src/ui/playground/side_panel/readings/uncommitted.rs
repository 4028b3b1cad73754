//! Log entries that fewer than a majority of the nodes have on disk.

use leptos::prelude::*;
use netsplit_session::lesson::{Reading as Asked, System};

use super::MetricSpec;
use super::parts::figure;

/// The metrics panel's section that counts log entries stored on fewer than a majority of disks.
pub(super) const METRIC: MetricSpec = MetricSpec {
    title: "Log entries without a quorum",
    selectors: &[(Asked::Short, |system| system.has_elections() && !matches!(system, System::Clocked(_)))],
    has_value: |_| true,
    view: |shown| shown.render(|_, all| render(all.under_replicated)),
};

/// Renders `short`, the number of such entries.
fn render(short: u64) -> AnyView {
    let words = if short == 0 {
        "No uncommitted entry is short of a majority."
    } else {
        "On fewer than a majority of the disks."
    };
    view! { {figure(if short > 0 { "unknown" } else { "" }, short.to_string())} <p class="detail">{words}</p> }
        .into_any()
}
