//! The model behind each row of the table: the products by kind, and a card on the chosen configuration.

use leptos::prelude::*;
use netsplit_guide::databases::{by_kind, class_source};
use netsplit_session::lesson::KnownSystem;
use netsplit_view::text::describe::format_duration;

use super::Database;
use crate::ui::kit::catalogue::recording_url;

/// The section on the models' settings, limits and sources, which shows one model at a time.
pub(super) fn models(all: &[Database]) -> AnyView {
    let products: Vec<&[Database]> = all.chunk_by(|(_, one), (_, other)| one.product == other.product).collect();
    let chosen = RwSignal::new(products.first().map(|it| it.to_vec()).unwrap_or_default());
    let button = |configurations: &&[Database]| {
        let (name, configurations) = (configurations[0].1.product.clone(), configurations.to_vec());
        let own = name.clone();
        let is_pressed = move || chosen.read().first().is_some_and(|(_, card)| card.product == own).to_string();
        let choose = move |_| chosen.set(configurations.clone());
        view! { <button type="button" class="go quiet" aria-pressed=is_pressed on:click=choose>{name}</button> }
    };
    let kinds = by_kind(&products, |configurations| &configurations[0].1.id).into_iter().map(|(title, products)| {
        view! { <div role="group" aria-label=title><p aria-hidden="true">{title}</p> {products.into_iter().map(button).collect_view()}</div> }
    });
    view! {
        <section class="models" aria-labelledby="shown">
            <h2 id="shown">"Behind each model " <small>"Its settings, its limits and its sources"</small></h2>
            <div class="model-kinds">{kinds.collect_view()}</div>
            {move || product_card(chosen.get())}
        </section>
    }
    .into_any()
}

/// A product's card, with a button for each configuration if it has several.
fn product_card(configurations: Vec<Database>) -> AnyView {
    let chosen = RwSignal::new(0);
    let button = |(at, (_, card)): (usize, &Database)| {
        let is_pressed = move || (chosen.get() == at).to_string();
        view! { <button type="button" aria-pressed=is_pressed on:click=move |_| chosen.set(at)>{card.deployment.clone()}</button> }
    };
    let switch = (configurations.len() > 1).then(|| {
        let buttons = configurations.iter().enumerate().map(button).collect_view();
        view! { <div class="segmented" role="group" aria-label="Configuration">{buttons}</div> }
    });
    let product = configurations.first().map(|(_, card)| card.product.clone());
    view! {
        <article class="model">
            <header><h3>{product}</h3> {switch}</header>
            {move || configurations.get(chosen.get()).map(details)}
        </article>
    }
    .into_any()
}

/// A configuration's setup, PACELC class and latencies, what the simulation omits, and its sources.
fn details((it, card): &Database) -> AnyView {
    let KnownSystem { id, setup, missing, sources, .. } = it.system.clone();
    let items = |all: Vec<String>| all.into_iter().map(|text| view! { <li>{text}</li> }).collect_view();
    // A system without replicas has no measurements.
    let latencies = it.class.map(|_| {
        let (write, read) = (format_duration(it.write), format_duration(it.read));
        view! { <p>{format!("Here, without a partition, a write takes {write} and a read {read}.")}</p> }
    });
    let timeouts = card.recorded.is_some().then_some("The model uses the real timeouts only beside its recording.");
    view! {
        <div>
            <h4>"Setup"</h4>
            <p>{setup}</p>
            {latencies}
            <h4>"PACELC class"</h4>
            <p>{class_source(&it.system, card)}</p>
            <h4>"Sources"</h4>
            <ul>{items(sources)}</ul>
        </div>
        <div>
            <h4>"Limits of the model"</h4>
            <ul>{items(missing)} {timeouts.map(|text| view! { <li>{text}</li> })}</ul>
        </div>
        <footer>
            <a class="go quiet" href=recording_url(&id)>"Replay the partition"</a>
            <a class="go quiet" href=format!("?system={id}")>"Try it yourself"</a>
        </footer>
    }
    .into_any()
}
