//! The table of databases: a row for each product, which unfolds its variants.

use leptos::prelude::*;
use netsplit_guide::databases::{Cell, Row};
use netsplit_session::lesson::{MeasuredSystem, MinorityWrite, SystemCard};
use netsplit_sim::protocol::{Class, OnPartition, Otherwise};

use crate::ui::kit::catalogue::recording_url;
use crate::ui::kit::icon::Icon;

const COLUMNS: [&str; 7] = [
    "Database",
    "Writes in the minority",
    "Reads in the minority",
    "Failover",
    "Acknowledged writes",
    "PACELC, CAP",
    "Evidence",
];

/// The PACELC classes that the table can be narrowed to, each with its meaning.
const CLASSES: [(Class, &str); 4] = [
    (Class::new(OnPartition::Refuse, Otherwise::Wait), "One history of writes in a partition; otherwise consistent."),
    (
        Class::new(OnPartition::Refuse, Otherwise::BeFast),
        "One history of writes in a partition; otherwise low latency.",
    ),
    (
        Class::new(OnPartition::Answer, Otherwise::Wait),
        "Writes can conflict or be lost in a partition; otherwise consistent.",
    ),
    (
        Class::new(OnPartition::Answer, Otherwise::BeFast),
        "Writes can conflict or be lost in a partition; otherwise low latency.",
    ),
];

/// The class that the table is narrowed to, if any.
type Filter = RwSignal<Option<Class>>;

/// The buttons that narrow the table to one PACELC class.
pub(super) fn class_filter(filter: Filter) -> impl IntoView {
    let button = move |class: Option<Class>| {
        let is_pressed = move || (filter.get() == class).to_string();
        view! { <button type="button" aria-pressed=is_pressed on:click=move |_| filter.set(class)>{class.map_or("All", Class::name)}</button> }
    };
    let buttons = [None].into_iter().chain(CLASSES.map(|(class, _)| Some(class))).map(button);
    view! { <div class="segmented" role="group" aria-label="PACELC class">{buttons.collect_view()}</div> }
}

/// The table of all databases, with consecutive entries of the same product grouped together.
pub(super) fn table(all: &[(MeasuredSystem, SystemCard)], filter: Filter) -> AnyView {
    let products = all.chunk_by(|(_, one), (_, other)| one.product == other.product);
    let meaning = move || {
        let (class, meaning) = CLASSES.into_iter().find(|(class, _)| Some(*class) == filter.get())?;
        Some(view! { <b>{class.name()} ": "</b> {meaning} })
    };
    view! {
        <p class="class-meaning" aria-live="polite">{meaning}</p>
        <table class="database-table">
            <thead><tr>{COLUMNS.into_iter().map(|name| view! { <th scope="col">{name}</th> }).collect_view()}</tr></thead>
            {products.map(|rows| product_rows(rows, filter)).collect_view()}
        </table>
    }
    .into_any()
}

/// One product's table rows: its first configuration, and a collapsible row for each other variant. A filter shows
/// every row of its class, folded or not.
fn product_rows(rows: &[(MeasuredSystem, SystemCard)], filter: Filter) -> AnyView {
    let [(first, card), variants @ ..] = rows else { unreachable!("a chunk isn't empty") };
    let is_open = RwSignal::new(false);
    let is_hidden = move |it: &MeasuredSystem, is_variant: bool| {
        let own = it.system.published.class;
        move || filter.get().map_or_else(|| is_variant && !is_open.get(), |class| own != Some(class))
    };
    let toggle = (!variants.is_empty()).then(|| {
        view! {
            <button type="button" hidden=move || filter.get().is_some() aria-expanded=move || is_open.get().to_string()
                on:click=move |_| is_open.update(|it| *it = !*it)>
                {format!("+{} variant{}", variants.len(), if variants.len() == 1 { "" } else { "s" })}
                <span class="unseen">{format!(" of {}", card.product)}</span>
            </button>
        }
    });
    let link =
        |card: &SystemCard, name: AnyView| view! { <a href=recording_url(&card.id)><Icon name="down" />{name}</a> };
    let variants = variants.iter().map(|(it, card)| {
        let name = view! { <small>{format!("{} with ", card.product)}</small><code>{card.deployment.clone()}</code> };
        view! { <tr class="is-variant" hidden=is_hidden(it, true)><th scope="row">{link(card, name.into_any())}</th>{cells(it, card)}</tr> }
    });
    view! {
        <tbody class:is-open=move || is_open.get() && filter.get().is_none()>
            <tr hidden=is_hidden(first, false)>
                <th scope="row">{link(card, card.product.clone().into_any())} {toggle} <small>{card.deployment.clone()}</small></th>
                {cells(first, card)}
            </tr>
            {variants.collect_view()}
        </tbody>
    }
    .into_any()
}

/// The cells of a database's row after its name: writes, reads, failover, durability, class and evidence.
fn cells(it: &MeasuredSystem, card: &SystemCard) -> Vec<AnyView> {
    let Row { writes, reads, failover, durability, class, class_note, evidence, .. } = Row::new(&it.system, card);
    let cell = |tone: &'static str, (text, detail): Cell| {
        view! { <td class=tone>{text} " " <small>{detail}</small></td> }.into_any()
    };
    let tone = match it.system.cut.write {
        MinorityWrite::Lost => "tone-bad",
        MinorityWrite::Yields => "tone-wait",
        _ => "",
    };
    let (icon, kind) = if card.recorded.is_some() { ("check", "evidence") } else { ("manual", "evidence is-manual") };
    vec![
        cell("", writes),
        cell("", reads),
        cell("", failover),
        cell(tone, durability),
        cell("", (class.map_or("No class", Class::name).to_owned(), class_note)),
        view! { <td><span class=kind><Icon name=icon /><span>{evidence.0} " " <span>{evidence.1}</span></span></span></td> }.into_any(),
    ]
}
