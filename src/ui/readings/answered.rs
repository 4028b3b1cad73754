//! The share of recent requests that were answered in time, also for each side of a partition.

use leptos::prelude::*;
use netsplit_session::lesson::Reading as Asked;
use netsplit_sim::base::SimTime;
use netsplit_view::readings::{Answered, Share};
use netsplit_view::stage::side_name;

use super::parts::figure;
use super::{Reading, always};
use crate::ui::lab::Lab;

pub(super) const READING: Reading = Reading {
    title: "Done within 1 s",
    asked: &[(Asked::Availability, always)],
    has: |all| all.answered.so_far.per_cent().is_some(),
    view: |shown| shown.words(|lab, all| words(lab, &all.answered)),
};

fn words(lab: Lab, it: &Answered) -> AnyView {
    let window = format!("asked from {} to {}", short_time(it.from), short_time(it.to));
    let Some(per_cent) = it.all.per_cent() else {
        let waits = match it.all.waiting {
            0 => String::new(),
            1 => " 1 request is still waiting.".to_owned(),
            several => format!(" {several} requests are still waiting."),
        };
        // With few requests, those of the whole run say more than none of the last second.
        let share = it.so_far.per_cent().map(|share| format!("{share} %")).unwrap_or_default();
        let words = format!("{} of {} requests so far.{waits}", it.so_far.ok, it.so_far.of());
        return view! { {figure("", share)} <p class="detail">{words}</p> }.into_any();
    };
    let Share { ok, .. } = it.all;
    let frame = lab.frame.read_untracked();
    let sides = frame.sides.iter().zip(&it.sides).map(|(side, share)| side_share(&side_name(side.nodes), *share));
    let sides = sides.map(|words| view! { <p class="detail">{words}</p> }).collect_view();
    view! {
        {figure("", format!("{per_cent} %"))}
        {sides}
        <p class="detail">{format!("{ok} of {} {window}", it.all.of())}</p>
    }
    .into_any()
}

fn side_share(name: &str, share: Share) -> String {
    match share.per_cent() {
        Some(per_cent) => format!("{name}: {per_cent} %"),
        None if share.waiting > 0 => format!("{name}: still waiting"),
        None => format!("{name}: nobody asked then"),
    }
}

/// A time to a tenth of a second, for the ends of a sliding window.
fn short_time(time: SimTime) -> String {
    format!("{}.{} s", time.0 / 1_000_000, time.0 / 100_000 % 10)
}
