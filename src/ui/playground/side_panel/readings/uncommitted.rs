//! Log entries that are on too few disks to be committed.

use leptos::prelude::*;
use netsplit_session::lesson::{Reading as Asked, System};

use super::MetricSpec;
use super::parts::figure;

/// The metrics panel's section that counts log entries stored on fewer than a majority of disks.
pub(super) const METRIC: MetricSpec = MetricSpec {
    title: "Log entries without a quorum",
    selectors: &[(Asked::Short, System::has_elections)],
    has_value: |_| true,
    view: |shown| shown.render(|_, all| render(all.under_replicated)),
};

/// Renders `short`, the number of log entries that are on too few disks to be committed.
fn render(short: u64) -> AnyView {
    let words =
        if short == 0 { "Every entry is on the disks of a majority." } else { "On too few disks to be committed." };
    view! { {figure(if short > 0 { "unknown" } else { "" }, short.to_string())} <p class="detail">{words}</p> }
        .into_any()
}
