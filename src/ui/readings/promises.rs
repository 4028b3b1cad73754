//! Broken promises: lost confirmed writes, wrong answers, violated rules of the protocol.

use leptos::prelude::*;
use netsplit_session::lesson::Reading as Asked;
use netsplit_view::readings::Readings;

use super::parts::{figure, moment};
use super::{Reading, always};
use crate::ui::lab::Lab;

pub(super) const READING: Reading = Reading {
    title: "Its own promises broken",
    asked: &[(Asked::Consistency, always)],
    has: |all| all.has_asked() || !all.promises.is_empty(),
    view: |shown| shown.words(words),
};

fn words(lab: Lab, all: &Readings) -> AnyView {
    let it = &all.promises;
    let by_rule = all.replicas.as_ref().map(|replicas| replicas.broken.as_slice()).unwrap_or_default();
    let count = it.count() + by_rule.len();
    let is_empty = it.is_empty() && by_rule.is_empty();
    let class = if count > 0 { "broken" } else { "" };
    let lost = it.lost.iter().chain(by_rule).map(|lost| {
        view! { <li>{moment(lab, lost.words.clone(), lost.at, Some(lost.op))} <div>{lost.fate.why()}</div></li> }
    });
    let rules = it.rules.iter().map(|rule| {
        let said = format!("{}: {}", rule.name, rule.seen);
        view! { <li class="broken">"Rule broken: " {moment(lab, said, rule.at, None)} <span class="detail">{rule.meaning}</span></li> }
    });
    let wrong = it.is_answer_wrong.then(|| view! { <li>"Somebody got a wrong answer: see Consistency."</li> });
    let none = is_empty.then(|| view! { <p class="detail">"No confirmed write was lost."</p> });
    let list = (!is_empty).then(|| {
        view! { <ul class="detail">{lost.collect_view()} {wrong} {rules.collect_view()}</ul> }
    });
    view! { {figure(class, count.to_string())} {none} {list} }.into_any()
}
