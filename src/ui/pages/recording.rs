//! The page that replays a real database's recording beside its simulation.

pub(crate) mod excerpt;
mod load;
mod panel;
mod position;
mod stage;
mod timeline;

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_load_view::recording::{Lane, ReplayFrame};
use netsplit_recording::Recording;

use crate::ui::kit::header::Header;
use crate::ui::kit::url_parameters::{Query, shortened};
use load::{Loaded, Loader};
use position::Position;

/// What the parts of the page share.
#[derive(Clone, Copy)]
struct Replay {
    loaded: StoredValue<Arc<Loaded>>,
    shows_real: RwSignal<bool>,
    lane: RwSignal<Lane>,
    position: Position,
}

impl Loaded {
    /// The real database's recording if `is_real`, or else that of its simulation.
    fn run(&self, is_real: bool) -> &Recording {
        if is_real { &self.comparison.real } else { &self.comparison.simulated }
    }
}

/// The lane with this id, or else the main connection's writes.
fn lane_named(recording: &Recording, id: Option<&str>) -> Lane {
    let mut all = Lane::all(recording);
    all.swap_remove(all.iter().position(|lane| Some(lane.id()) == id).unwrap_or(0))
}

/// The page that replays a real database's recording beside its simulation, or asks for a file if none is loaded.
#[component]
pub(crate) fn RecordingPage(query: Query) -> impl IntoView {
    let loader = Loader::start(query.system.clone());
    let content = move || match loader.loaded.get() {
        Some(loaded) => replay_view(loaded, loader, &query),
        None if loader.is_loading.get() => {
            view! { <main class="page"><p role="status">"Loading …"</p></main> }.into_any()
        }
        None => view! {
            <main class="page replay-empty">
                <h1>"Open a recording"</h1>
                <p>"Drop a file from "<code>"netsplit record"</code>" on this page. It stays in your browser."</p>
                <p>{loader.file_picker()} <a href="?page=databases">"All databases"</a></p>
            </main>
        }
        .into_any(),
    };
    let error = move |text: String| {
        let dismiss = move |_| loader.error.set(None);
        view! { <p class="replay-error" role="alert">{text} ". " <button type="button" class="link" on:click=dismiss>"Dismiss"</button></p> }
    };
    view! { <div class="replay"><Header /> {move || loader.error.get().map(error)} {content}</div> }
}

/// Sets the document's title, and renders a loaded recording's stage, timeline and side panel.
fn replay_view(loaded: Arc<Loaded>, loader: Loader, query: &Query) -> AnyView {
    document().set_title(&format!("{}, recorded in a partition – Netsplit", loaded.known.name));
    let requests = Query::pairs().into_iter().find(|(name, _)| name == "requests").map(|(_, id)| id);
    if loaded.file_name.is_none() {
        let is_lane = |id: &String| Lane::all(loaded.run(true)).iter().any(|lane| lane.id() == id.as_str());
        let no_lane = requests
            .clone()
            .filter(|id| !is_lane(id))
            .map(|id| format!("This recording has no requests called “{}”", shortened(&id)));
        let no_time = query.start().err().map(|text| format!("“{text}” isn’t a time: use milliseconds"));
        loader.error.set(no_time.or(no_lane));
    }
    let start = query.start().ok().filter(|_| query.start.is_some() && loaded.file_name.is_none());
    let replay = Replay {
        shows_real: RwSignal::new(true),
        lane: RwSignal::new(lane_named(loaded.run(true), requests.as_deref())),
        position: Position::new(loaded.run(true), start.map(|time| time.0 as f64 / 1e6)),
        loaded: StoredValue::new(loaded),
    };
    let frame = Memo::new(move |_| {
        let loaded = replay.loaded.read_value();
        let run = loaded.run(replay.shows_real.get());
        ReplayFrame::at(run, &replay.lane.read(), loaded.comparison.terms, replay.position.tenths.get())
    });
    let subtitle = move || {
        let product = replay.loaded.read_value().card.product.clone();
        let source = match replay.shows_real.get() {
            true => format!("A replay of three real {product} nodes."),
            false => format!("The model, with {product}’s real timeouts."),
        };
        source
            + if replay.lane.read().is_main() {
                " Each node shows its latest write: A for Alice’s, B for Bob’s."
            } else {
                ""
            }
    };
    let source_button = move |is_real: bool, label: &'static str| {
        let show = move |_| {
            if !is_real && !replay.lane.read_untracked().is_main() {
                replay.lane.set(lane_named(replay.loaded.read_value().run(true), None));
            }
            replay.shows_real.set(is_real);
        };
        let is_pressed = move || (replay.shows_real.get() == is_real).to_string();
        view! { <button type="button" aria-pressed=is_pressed on:click=show>{label}</button> }
    };
    view! {
        <main class="replay-frame">
            <div class="replay-main">
                <div class="replay-head">
                    <h1 aria-live="polite">{move || frame.read().headline.clone()}</h1>
                    <div class="segmented" role="group" aria-label="What the stage shows">
                        {source_button(false, "Simulated")} {source_button(true, "Real recording")}
                    </div>
                    <p>{subtitle}</p>
                </div>
                {stage::stage(frame, replay.position)}
                {timeline::timeline(replay)}
            </div>
            {panel::panel(replay, loader)}
        </main>
    }
    .into_any()
}
