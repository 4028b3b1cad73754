//! One lane of a bundled recording, for a lesson step that cites it.

use std::pin::Pin;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_load_view::recording::connection_summary;
use netsplit_recording::workload::DEFAULTS;
use netsplit_recording::{Client, Recording};
use netsplit_session::lesson::Citation;
use web_sys::UrlSearchParams;

use super::load::fetch_recording;
use super::panel::message_view;
use super::timeline::{client_rows, legend, percent};
use crate::ui::kit::dropped_files::RECORDING_PAGE;
use crate::ui::kit::modules::later_module;
use crate::ui::playground::new_window;
use crate::ui::playground::run_state::use_run_state;

/// The width of the ticks in a lesson's panel, in pixels.
const WIDTH: f64 = 260.0;

/// Renders a lane that has been fetched.
type Lane = Box<dyn Fn() -> AnyView + Send + Sync>;
type FetchLane = fn(String, Option<String>) -> Pin<Box<dyn Future<Output = Result<Lane, String>>>>;

// Few lessons cite a recording, so the others don't wait for its parser.
later_module!(excerpts: fn load_excerpts() -> FetchLane = link);

fn link() -> FetchLane {
    |id, requests| {
        Box::pin(async move {
            let recording = fetch_recording(&id).await?;
            Ok(Box::new(move || lane_view(&recording, requests.as_deref())) as Lane)
        })
    }
}

/// `None` if the source isn't a recording.
pub(crate) fn excerpt(source: &Citation) -> Option<AnyView> {
    let url = source.url.clone().filter(|url| url.starts_with(RECORDING_PAGE))?;
    let parameters = UrlSearchParams::new_with_str(&url).ok()?;
    let (id, requests) = (parameters.get("system")?, parameters.get("requests"));
    let (run_state, fetched) = (use_run_state(), RwSignal::new(None));
    spawn_local(async move {
        let lane = async { load_excerpts().await?(id, requests).await };
        fetched.try_set(Some(lane.await));
    });
    let content = move || match fetched.read().as_ref()? {
        Ok(render) => Some(render()),
        Err(error) => Some(view! { <p>{format!("{error}.")}</p> }.into_any()),
    };
    let open = move |event| new_window::handle_click(run_state, &event);
    let link = view! { <a href=url target="_blank" rel="noopener" on:click=open>{source.title.clone()}</a> };
    Some(view! { <figure class="recording-excerpt"><figcaption>{link}</figcaption> {content}</figure> }.into_any())
}

/// A static timeline of the recorded requests that `requests` names, with the partition, a legend and a summary.
fn lane_view(recording: &Recording, requests: Option<&str>) -> AnyView {
    let lane = super::lane_named(recording, requests);
    // A connection with a special setting is there for the response that it gets.
    let is_special = !lane.is_main() && lane.connection != DEFAULTS;
    let (left, width) =
        (percent(recording.partition, recording), percent(recording.heal - recording.partition, recording));
    view! {
        <div class="excerpt-plot">
            <div class="replay-partition" style:left=left style:width=width>
                <span>{format!("Partition, {} s", (recording.heal - recording.partition).round() as u32)}</span>
            </div>
            {client_rows(recording, &lane, WIDTH)}
        </div>
        <div class="replay-legend">{legend(&[recording], &lane)}</div>
        <p>{connection_summary(recording, &lane.connection)}</p>
        {is_special.then(|| message_view(recording, &lane, Client::Alice))}
    }
    .into_any()
}
