//! The panel beside a replay: the figures of both runs, the real error texts, and the setting that matters.

use leptos::prelude::*;
use netsplit_guide::databases::{Row, is_listed};
use netsplit_load_view::recording::{
    Comparison, Figure, Lane, connection_summary, most_common_message, simulated_figures,
};
use netsplit_recording::{Client, Recording, Setup};
use netsplit_session::lesson::MinorityWrite;

use super::Replay;
use super::load::{Loaded, Loader};
use crate::ui::kit::catalogue::recording_url;
use crate::ui::kit::copy_field::copy;
use crate::ui::kit::icon::Icon;

/// The figures count from the start of the partition, whereas the timeline begins before it.
const SINCE: &str = "Since the partition";

/// The replay's side panel.
pub(super) fn panel(replay: Replay, loader: Loader) -> AnyView {
    let loaded = replay.loaded.get_value();
    match loaded.comparison() {
        Some(comparison) => recorded_panel(&loaded, comparison, replay, loader),
        None => simulated_panel(&loaded, replay),
    }
}

/// The panel of a database without a recording: its figures, the setting that matters, and the limits of its model.
fn simulated_panel(loaded: &Loaded, replay: Replay) -> AnyView {
    let rows = simulated_figures(loaded.run(false))
        .map(|(label, value)| view! { <tr><th scope="row">{label}</th><td>{value}</td></tr> });
    let (failover, detail) = Row::new(&loaded.known, &loaded.card).failover;
    let detail = if detail.is_empty() { detail } else { format!(" ({detail})") };
    let conflicts = match loaded.known.cut.write {
        MinorityWrite::Yields => Some("the last write wins, and the other is lost."),
        MinorityWrite::Both => Some("both values are kept as siblings."),
        _ => None,
    };
    let conflicts = conflicts.map(|outcome| {
        view! { <p>"Alice and Bob write different keys here. In the playground they write the same key, so " {outcome}</p> }
    });
    let limits = loaded.known.missing.iter().map(|line| view! { <li>{line.clone()}</li> }).collect_view();
    view! {
        <aside class="replay-panel is-simulated" aria-label="About this simulation">
            <div tabindex="0" role="group" aria-label="Figures and limits">
                <section>
                    {title(loaded)}
                    <table>
                        <thead><tr><td>{SINCE}</td><th scope="col">"Simulated"</th></tr></thead>
                        <tbody>{Vec::from(rows)}</tbody>
                    </table>
                    <small>{format!("The real system: {}{detail}.", uncapitalized(&failover))}</small>
                </section>
                <section><h2>"The model"</h2> <p>{loaded.known.setup.clone()}</p> {conflicts}</section>
                {setting(loaded, replay)}
                <section><h2>"Limits of the model"</h2> <ul>{limits}</ul></section>
            </div>
            <footer>{playground_link(loaded)}</footer>
        </aside>
    }
    .into_any()
}

/// A text with its first letter in lower case.
fn uncapitalized(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map(|first| first.to_ascii_lowercase()).into_iter().chain(letters).collect()
}

fn playground_link(loaded: &Loaded) -> impl IntoView + use<> {
    view! { <a href=format!("?system={}", loaded.known.id)>"Try the simulated cluster yourself"</a> }
}

/// The panel of a recording: simulated and real figures, what the clients saw, the setting that matters, and the setup.
fn recorded_panel(loaded: &Loaded, comparison: &Comparison, replay: Replay, loader: Loader) -> AnyView {
    let clients = move || {
        let (loaded, lane) = (replay.loaded.get_value(), replay.lane.get());
        let real = loaded.run(true);
        let settings = real.setup.connections.iter().find(|it| it.name == lane.connection && !lane.is_main());
        let summary =
            settings.map(|it| view! { <p>{format!("{}. {}", it.settings, connection_summary(real, &it.name))}</p> });
        (summary, Client::BOTH.map(|client| message_view(real, &lane, client)).into_iter().collect_view())
    };
    let (command, status) = (format!("netsplit record {}", loaded.known.id), RwSignal::new("Copy".to_owned()));
    let shown = command.clone();
    let press = move |_| copy(command.clone(), status, "Copied".to_owned(), "Can’t copy".to_owned());
    view! {
        <aside class="replay-panel" aria-label="About this recording">
            <div>
                <section>{title(loaded)} {figures(loaded, comparison, replay)}</section>
                <section><h2>"What the real clients saw"</h2> {clients}</section>
                {setting(loaded, replay)}
                <section>{setup(loaded)}</section>
            </div>
            <footer>
                <div><h2>"Record it yourself"</h2> {loader.file_picker()}</div>
                <p><code>{shown}</code> <button type="button" aria-live="polite" on:click=press>{move || status.get()}</button></p>
            </footer>
        </aside>
    }
    .into_any()
}

/// The database's name, which is also the menu of the others.
fn title(loaded: &Loaded) -> impl IntoView + use<> {
    let offered = loaded.databases.iter().filter(|(it, _)| is_listed(&it.id) || it.id == loaded.known.id);
    let options = offered.map(|(it, _)| {
        view! { <option value=it.id.clone() selected={it.id == loaded.known.id}>{it.name.clone()}</option> }
    });
    let version = loaded.comparison().map(|it| &it.real.setup.versions[0]);
    let evidence = match (version, &loaded.file_name) {
        (Some(version), Some(name)) => view! { <small>{format!("Your recording of {version}: {name}. A link doesn’t include it, so share the file.")}</small> }.into_any(),
        (Some(version), None) => view! { <small class="evidence"><Icon name="check" />{format!("Checked against {version}")}</small> }.into_any(),
        (None, _) => view! { <small class="evidence is-manual"><Icon name="manual" />"From the manual"</small> }.into_any(),
    };
    let open = |event| drop(window().location().set_href(&recording_url(&event_target_value(&event))));
    view! {
        <div>
            <div class="replay-title">
                <h2>{loaded.known.name.clone()}</h2> <Icon name="down" />
                <select aria-label="Database" autocomplete="off" on:change=open>{options.collect_view()}</select>
            </div>
            {evidence}
        </div>
    }
}

/// The table of simulated and real figures, with a note on where they differ.
fn figures(loaded: &Loaded, comparison: &Comparison, replay: Replay) -> impl IntoView + use<> {
    let rows = comparison.figures().map(|Figure { label, simulated, real, is_harmful }| {
        view! { <tr><th scope="row">{label}</th><td>{simulated}</td><td class:is-harmful=is_harmful>{real}</td></tr> }
    });
    let verdict = match &comparison.disagreements()[..] {
        [] if loaded.file_name.is_some() => "The two agree during the partition.".to_owned(),
        found => found.join(" "),
    };
    let differs = loaded.card.recorded.as_ref().map(|it| it.differs.clone());
    view! {
        <table>
            <thead><tr><td>{move || if replay.lane.read().is_main() { SINCE } else { "Main connection" }}</td><th scope="col">"Simulated"</th><th scope="col">"Real"</th></tr></thead>
            <tbody>{Vec::from(rows)}</tbody>
        </table>
        <small><b>{verdict}</b> " " {differs}</small>
    }
}

/// What a client's driver reported during the partition.
pub(super) fn message_view(recording: &Recording, lane: &Lane, client: Client) -> AnyView {
    let name = client.name();
    match most_common_message(recording, client, &lane.connection, lane.kind) {
        None => view! { <p>{format!("{name} got no errors during the partition.")}</p> }.into_any(),
        // The recorder's own remark, which mustn't look like the driver's text.
        Some(own) if own.starts_with('(') => {
            view! { <p>{format!("{name}: {}.", own.trim_matches(['(', ')']))}</p> }.into_any()
        }
        Some(text) => {
            view! { <p class="driver-message">{format!("{name} got: ")}<samp>{text.to_owned()}</samp></p> }.into_any()
        }
    }
}

/// The section on the setting that matters most for this database, with a switch to its other value. `None` if it has
/// no such setting.
fn setting(loaded: &Loaded, replay: Replay) -> Option<impl IntoView + use<>> {
    let remedy = loaded.known.remedy.clone()?;
    let other = recording_url(&remedy.system);
    let open =
        move |_| drop(window().location().set_href(&format!("{other}&requests={}", replay.lane.read_untracked().id())));
    let mut positions = vec![
        view! { <button type="button" aria-pressed="true">{remedy.here}</button> }.into_any(),
        view! { <button type="button" aria-pressed="false" on:click=open>{remedy.there.clone()}</button> }.into_any(),
    ];
    // The default comes first on both pages, so the buttons don't swap places under the pointer.
    if loaded.databases.iter().any(|(it, card)| it.id == remedy.system && card.position < loaded.card.position) {
        positions.reverse();
    }
    let (_, there) = loaded.databases.iter().find(|(it, _)| it.id == remedy.system)?;
    let exception = there.exception.as_ref().map(|it| format!(", {it}")).unwrap_or_default();
    let effect = match [&loaded.card, there].map(|card| card.recorded.as_ref().map_or(0, |it| it.lost)) {
        [0, 0] => format!(": {} {}", remedy.saves, remedy.costs),
        [_, 0] => format!(", no acknowledged write is lost{exception}. {}", remedy.costs),
        [here, there] => format!(
            ", {}{there} acknowledged writes are lost. {}",
            if there < here { "only " } else { "" },
            remedy.saves
        ),
    };
    Some(view! {
        <section>
            <h2>"The setting that matters"</h2>
            <div class="replay-setting">
                <code>{remedy.setting.clone()}</code> <div class="segmented" role="group" aria-label=remedy.setting>{positions}</div>
            </div>
            <p>{if loaded.file_name.is_some() { "In the bundled recording with " } else { "With " }}<b>{remedy.there}</b>{effect}</p>
        </section>
    })
}

/// A link to the simulated cluster, and the collapsible details of how the recording was made.
fn setup(loaded: &Loaded) -> impl IntoView + use<> {
    let Setup { versions, driver, settings, connections, .. } = &loaded.run(true).setup;
    let lines = [
        format!("Servers: {}", versions.join(", ")),
        format!("Settings: {}", settings.join("; ")),
        format!("Driver: {driver}"),
    ];
    let lines =
        lines.into_iter().chain(connections.iter().map(|it| format!("Connection “{}”: {}", it.name, it.settings)));
    view! {
        {playground_link(loaded)}
        <details>
            <summary>"How it was recorded"</summary>
            <ul>{lines.map(|line| view! { <li>{line}</li> }).collect_view()}</ul>
            <p>"The menu under the timeline chooses the connection. A request counts as rejected if it certainly had no effect, even if connecting timed out."</p>
            <p>"A node has a client’s colour while the other side lacks its latest write. It is dashed if that write wasn’t acknowledged."</p>
        </details>
    }
}
