//! The clients that do not know the outcome of an operation, or still wait for an answer.

use leptos::prelude::*;
use netsplit_session::lesson::Reading as Asked;
use netsplit_view::describe::{Names, list};
use netsplit_view::readings::Readings;

use super::parts::{figure, select};
use super::{Reading, always};
use crate::ui::lab::Lab;
use crate::ui::time_labels::length;

pub(super) const READING: Reading = Reading {
    title: "People without a clear answer",
    asked: &[(Asked::Availability, always)],
    has: Readings::has_asked,
    view: |shown| shown.words(words),
};

fn words(lab: Lab, all: &Readings) -> AnyView {
    let it = &all.untold;
    let people = it.people();
    if people == 0 {
        return view! { {figure("", "0")} <p class="detail">"Everybody who asked got a clear answer."</p> }.into_any();
    }
    let who = lab.read(|playback| {
        let names = Names::new(playback.session().cluster().config());
        let unknown = it.unknown.iter().map(|(client, count)| format!("{} {}", names.client(*client), times(*count)));
        let mut waits: Vec<String> = it.waiting.iter().map(|waiting| names.client(waiting.client)).collect();
        waits.dedup();
        let waits = match waits.as_slice() {
            [] => None,
            [one] => Some(format!("{one} is waiting")),
            several => Some(format!("{} are waiting", list(several))),
        };
        unknown.chain(waits).collect::<Vec<_>>().join(", ")
    });
    let longest = it.longest.map(|(op, span)| {
        view! { " · longest " {select(lab, length(span), op)} }
    });
    view! { {figure("unknown", people.to_string())} <p class="detail">{who} {longest}</p> }.into_any()
}

fn times(count: u32) -> String {
    match count {
        1 => "once".to_owned(),
        2 => "twice".to_owned(),
        more => format!("{more} times"),
    }
}
