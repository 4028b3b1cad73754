//! The number and size of the messages on the links.

use leptos::prelude::*;
use netsplit_session::lesson::Reading as Asked;
use netsplit_view::panels::readings::TrafficRate;

use super::parts::figure;
use super::{MetricSpec, any_system};

/// The metrics panel's section on network traffic: messages and bytes in the last simulated second.
pub(super) const METRIC: MetricSpec = MetricSpec {
    title: "Traffic per second",
    selectors: &[(Asked::Messages, any_system)],
    has_value: |all| all.traffic.messages > 0,
    view: |shown| shown.render(|_, all| render(all.traffic)),
};

/// Renders the number of messages and bytes in the last second of simulated time.
fn render(traffic: TrafficRate) -> AnyView {
    view! {
        {figure("", format!("{} messages, {}", traffic.messages, format_bytes(traffic.bytes)))}
        <p class="detail">"In the last second of simulated time"</p>
    }
    .into_any()
}

/// Formats a size in bytes, kB or MB, rounded down, changing to the larger unit at 10 of it.
fn format_bytes(count: u64) -> String {
    match count {
        0..10_000 => format!("{count} bytes"),
        10_000..10_000_000 => format!("{} kB", count / 1_000),
        _ => format!("{} MB", count / 1_000_000),
    }
}
