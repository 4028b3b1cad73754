//! The clients that don't know the outcome of an operation, or are still waiting for a response.

use leptos::prelude::*;
use netsplit_session::lesson::Reading as Asked;
use netsplit_view::panels::readings::Readings;
use netsplit_view::text::describe::{Names, list};

use super::parts::{figure, select_button};
use super::{MetricSpec, any_system};
use crate::ui::kit::time_labels::format_duration;
use crate::ui::playground::run_state::RunState;

/// The metrics panel's section that counts requests whose outcome their client never learned.
pub(super) const METRIC: MetricSpec = MetricSpec {
    title: "Requests with an unknown outcome",
    selectors: &[(Asked::Availability, any_system)],
    has_value: Readings::has_operations,
    view: |shown| shown.render(render),
};

/// Renders how many requests have an unknown outcome, whose they are, who is still waiting, and the longest wait.
fn render(run_state: RunState, all: &Readings) -> AnyView {
    let it = &all.unresolved;
    if it.client_count() == 0 {
        return view! { {figure("", "0")} <p class="detail">"Every request that has ended was acknowledged or rejected."</p> }
            .into_any();
    }
    let who = run_state.with_playback(|playback| {
        let names = Names::new(playback.session().cluster().config());
        let unknown =
            it.unknown.iter().map(|(client, count)| format!("{} {}", names.client(*client), format_times(*count)));
        let mut waits: Vec<String> = it.pending.iter().map(|waiting| names.client(waiting.client)).collect();
        waits.dedup();
        let waits = match waits.as_slice() {
            [] => None,
            [one] => Some(format!("{one} is waiting")),
            several => Some(format!("{} are waiting", list(several))),
        };
        unknown.chain(waits).collect::<Vec<_>>().join(", ")
    });
    let longest = it.longest.map(|(op, span)| {
        view! { " · longest " {select_button(run_state, format_duration(span), op)} }
    });
    // A request that is still waiting is named, but not counted: on a healthy cluster there always is one.
    let count: u32 = it.unknown.iter().map(|(_, count)| count).sum();
    view! { {figure(if count > 0 { "unknown" } else { "" }, count.to_string())} <p class="detail">{who} {longest}</p> }
        .into_any()
}

/// Formats how often something happened: "once", "twice", "3 times".
fn format_times(count: u32) -> String {
    match count {
        1 => "once".to_owned(),
        2 => "twice".to_owned(),
        more => format!("{more} times"),
    }
}
