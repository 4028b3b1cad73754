//! The number and size of the messages on the links.

use leptos::prelude::*;
use netsplit_session::lesson::Reading as Asked;
use netsplit_view::readings::Traffic;

use super::parts::figure;
use super::{Reading, always};

pub(super) const READING: Reading = Reading {
    title: "Traffic",
    asked: &[(Asked::Messages, always)],
    has: |all| all.traffic.messages > 0,
    view: |shown| shown.words(|_, all| words(all.traffic)),
};

fn words(traffic: Traffic) -> AnyView {
    view! {
        {figure("", format!("{} messages", traffic.messages))}
        <p class="detail">{bytes(traffic.bytes)} " in the last second of simulated time"</p>
    }
    .into_any()
}

fn bytes(count: u64) -> String {
    match count {
        0..10_000 => format!("{count} bytes"),
        10_000..10_000_000 => format!("{} kB", count / 1_000),
        _ => format!("{} MB", count / 1_000_000),
    }
}
