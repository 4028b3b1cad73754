//! Whether the clients' history is linearizable: whether a single copy could have given the same answers, and in which order.

use leptos::prelude::*;
use netsplit_session::lesson::Reading as Asked;
use netsplit_view::readings::{Consistency, Readers, Readings, Word};

use super::parts::{figure, moment, select};
use super::{Reading, Shown, Taken, always};
use crate::ui::glossary::Term;
use crate::ui::lab::Lab;

pub(super) const READING: Reading = Reading {
    title: "Consistency",
    asked: &[(Asked::Consistency, always)],
    // While nobody has read, no answer can be wrong.
    has: |all| all.readers != Readers::None || matches!(all.consistency.word, Word::NotLinearizable(_)),
    view: |shown| view! { <Verdict shown /> }.into_any(),
};

const MEANING: &str = "every answer is one that a single copy could have given, with each operation taking effect at one moment between \
                       its start and its end.";

#[component]
fn Verdict(shown: Shown) -> impl IntoView {
    let Shown { lab, readings, taken } = shown;
    // A memo of its own, so that the button keeps the focus while other readings change.
    let consistency =
        Memo::new(move |_| readings.read().as_ref().map(|all| (all.consistency.clone(), all.readers, all.has_lost())));
    view! {
        {move || consistency.get().map(|(it, readers, has_lost)| words(lab, &it, (readers, has_lost), taken))}
        <Order lab readings taken />
    }
}

fn words(lab: Lab, it: &Consistency, (readers, has_lost): (Readers, bool), taken: Taken) -> AnyView {
    let checked = match it.checked {
        1 => "1 operation checked".to_owned(),
        count => format!("{count} operations checked"),
    };
    match &it.word {
        Word::Nothing => ().into_any(),
        Word::Linearizable if readers == Readers::NoneSince => {
            view! { {figure("", "nobody has read since")} <p class="detail">"The loss has not shown in any answer yet."</p> }
                .into_any()
        }
        // The answers may be right while a write is lost: that is no good news.
        Word::Linearizable if has_lost => {
            let words = " The answers fit together, and yet a confirmed write is lost.";
            view! { {figure("", "no wrong answer yet")} <p class="detail">{checked} "." {words}</p> }.into_any()
        }
        Word::Linearizable => {
            let label = move || if taken.shows_order.get() { "hide the order" } else { "show the order" };
            view! {
                <p class="figure promised"><Term word="linearizable" meaning=MEANING place="reading" /></p>
                <p class="detail">
                    {checked} " · "
                    <button
                        type="button"
                        class="link"
                        aria-expanded=move || if taken.shows_order.get() { "true" } else { "false" }
                        on:click=move |_| taken.shows_order.update(|shown| *shown = !*shown)
                    >
                        {label}
                    </button>
                </p>
            }
            .into_any()
        }
        Word::NotLinearizable(offender) => {
            let not_promised = it.why_not();
            view! {
                {figure("broken", "not linearizable")}
                <p class="detail">
                    "A single copy could not have given this answer: "
                    {moment(lab, offender.words.clone(), offender.at, Some(offender.op))} ". " {not_promised}
                </p>
            }
            .into_any()
        }
        Word::Undecided(why) => {
            view! { {figure("unknown", "not decided")} <p class="detail">{checked} ", but " {why.clone()} "."</p> }
                .into_any()
        }
    }
}

/// An order of the operations that explains every answer, if the user asks for it.
#[component]
fn Order(lab: Lab, readings: Memo<Option<Readings>>, taken: Taken) -> impl IntoView {
    let is_good = move || {
        readings.read().as_ref().is_some_and(|all| {
            // Without its button, the order could not be hidden again.
            all.consistency.word == Word::Linearizable && all.readers == Readers::Some
        })
    };
    let order = Memo::new(move |_| {
        let _ = readings.read();
        if taken.shows_order.get() && is_good() { taken.order(lab) } else { Vec::new() }
    });
    move || {
        let order = order.get();
        (!order.is_empty()).then(|| {
            let rows = order.into_iter().map(|(op, words)| view! { <li>{select(lab, words, op)}</li> }).collect_view();
            view! {
                <p class="detail">"One order that explains every answer, latest last:"</p>
                <ol class="order">{rows}</ol>
            }
        })
    }
}
