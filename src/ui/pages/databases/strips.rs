//! The strips of the recorded databases: each client's writes, the writes lost, and the setting that matters.

use leptos::prelude::*;
use netsplit_load_view::recording::{Strip, StripAxis, StripChoice, StripPair};
use netsplit_recording::{Client, Outcome};

use super::Database;
use crate::ui::kit::catalogue::recording_url;

/// The outcomes of a write, each with its CSS class and its label in the legend.
const MARKS: [(Outcome, &str, &str); 4] = [
    (Outcome::Acknowledged, "is-kept", "Acknowledged"),
    (Outcome::Lost, "is-lost", "Acknowledged, then lost"),
    (Outcome::TimedOut, "is-timed-out", "Timed out"),
    (Outcome::Rejected, "is-rejected", "Rejected"),
];

/// A row for each recorded product on one scale of time, with a legend.
pub(super) fn strips(all: &[Database], strips: &[Strip]) -> Option<AnyView> {
    let axis = StripAxis::of(strips)?;
    let pairs = StripPair::all(&all.iter().map(|(it, card)| (&it.system, card)).collect::<Vec<_>>(), strips);
    let labels = axis.labels().map(|(time, text)| view! { <span style:left=percent(axis.percent(time))>{text}</span> });
    let keys = MARKS.map(|(_, class, name)| view! { <span><i class=class></i>{name}</span> });
    let strips = view! {
        <section class="strips" aria-label="Recorded databases">
            <div class="strips-head" aria-hidden="true">
                <span>"Database"</span>
                <div class="strips-axis">{Vec::from(labels)}</div>
                <span class="strip-lost">"Lost writes"</span>
                <span>"The setting that matters, and what it costs"</span>
            </div>
            {pairs.into_iter().map(|pair| row(pair, axis.clone())).collect_view()}
            <div class="strips-legend">
                {Vec::from(keys)}
                <p>"One recording each, at up to 4 writes a second. Counts depend on timeouts, so they aren’t a ranking."</p>
            </div>
        </section>
    };
    Some(strips.into_any())
}

fn percent(share: f64) -> String {
    format!("{share:.2}%")
}

/// A product's row, whose switch chooses one of its two recordings.
fn row(pair: StripPair, axis: StripAxis) -> AnyView {
    let StripPair { product, setting, choices } = pair;
    let chosen = RwSignal::new(0);
    let buttons = choices.iter().enumerate().map(|(at, it)| {
        let is_pressed = move || (chosen.get() == at).to_string();
        view! { <button type="button" aria-pressed=is_pressed on:click=move |_| chosen.set(at)>{it.label.clone()}</button> }
    });
    let (buttons, effects) = (buttons.collect_view(), choices.each_ref().map(|it| it.effect.clone()));
    let effect = move || {
        let [lead, count, rest] = effects[chosen.get()].clone();
        view! { {lead} <b>{count}</b> {rest} }
    };
    let name = product.clone();
    view! {
        <div class="strip" role="group" aria-label=name>
            {move || recording(&product, &choices[chosen.get()], &axis)}
            <div class="strip-setting">
                <code>{setting.clone()}</code>
                <div class="segmented" role="group" aria-label=setting>{buttons}</div>
                <small aria-live="polite">{effect}</small>
            </div>
        </div>
    }
    .into_any()
}

/// The link to a recording: its database, both clients' writes, and how many were lost.
fn recording(product: &str, choice: &StripChoice, axis: &StripAxis) -> AnyView {
    let strip = &choice.strip;
    let place =
        |from: i32, until: i32| (percent(axis.percent(from)), percent(axis.percent(until) - axis.percent(from)));
    let lane = |client: Client| {
        let marks = strip.lanes[client as usize].iter().map(|it| {
            let (class, (left, width)) =
                (MARKS.iter().find(|mark| mark.0 == it.outcome).map(|it| it.1), place(it.from, it.until));
            view! { <i class=class style:left=left style:width=width></i> }
        });
        view! {
            <div class="strip-lane" role="img" aria-label=strip.describe(client)>
                <span>{client.name()}</span> <div>{marks.collect_view()}</div>
            </div>
        }
    };
    let (left, width) = place(0, strip.heal);
    let version = strip.version.strip_prefix(product).unwrap_or(&strip.version).to_owned();
    let cluster = choice.cluster.iter().map(|line| view! { <small>{line.clone()} " "</small> });
    view! {
        <a href=recording_url(&strip.id)>
            <p><b>{product.to_owned()}</b> <span>{version}</span> {cluster.collect_view()}</p>
            <div class="strip-plot" style=("--end", percent(axis.percent(strip.span().end)))>
                <div class="strip-partition" style:left=left style:width=width></div>
                {Vec::from(Client::BOTH.map(lane))}
            </div>
            <b class="strip-lost" class:is-harmful={strip.lost > 0}>{strip.lost} <small>" lost"</small></b>
        </a>
    }
    .into_any()
}
