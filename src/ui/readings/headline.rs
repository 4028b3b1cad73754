//! What leads the readings: the worst that has happened so far, in one sentence.

use leptos::prelude::*;
use netsplit_session::lesson::Reading as Asked;
use netsplit_view::readings::{Headline, Tone};

use super::parts::moment;
use super::{Reading, always};
use crate::ui::lab::Lab;

pub(super) const READING: Reading = Reading {
    title: "So far",
    asked: &[(Asked::Consistency, always), (Asked::Availability, always)],
    has: |all| all.headline.tone != Tone::Plain,
    view: |shown| shown.words(|lab, all| sentence(lab, all.headline.clone())),
};

fn sentence(lab: Lab, it: Headline) -> AnyView {
    let class = match it.tone {
        Tone::Broken | Tone::Wrong => "broken",
        Tone::Unclear => "unknown",
        Tone::Plain => "",
        Tone::Good => "promised",
    };
    let words = lab.in_their_words(&it.words);
    let words = match it.moment {
        Some((at, op)) => moment(lab, words, at, op).into_any(),
        None => words.into_any(),
    };
    view! {
        <p class=format!("headline {class}")>{words}</p>
        {(!it.detail.is_empty()).then(|| view! { <p class="detail">{it.detail}</p> })}
    }
    .into_any()
}
