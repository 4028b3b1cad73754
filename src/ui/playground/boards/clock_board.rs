//! Draws the clock board. It updates with simulated time rather than with events, because no events happen during a
//! commit wait.

use leptos::prelude::*;
use netsplit_sim::protocol::Key;
use netsplit_view::facts::clock_board::{
    ClockBoard, ClockInterval, ClockRow, TimestampKind, TimestampMarker, format_offset,
};
use netsplit_view::text::describe::list;

use crate::ui::playground::run_state::use_run_state;

/// A chart of each node's clock, uncertainty interval and timestamps; empty in runs whose protocol has no such clocks.
#[component]
pub(crate) fn ClockBoardView() -> impl IntoView {
    let run_state = use_run_state();
    let board = Memo::new(move |_| {
        run_state.status.track();
        run_state.frame.track();
        let seen_by = run_state.seen_by.get();
        run_state.with_playback(|playback| ClockBoard::from_cluster(playback.session().cluster(), seen_by)).flatten()
    });
    move || Some(board_view(board.read().as_ref()?, &run_state.tracked_scenario()?.story.things))
}

/// Renders the chart of the nodes' clocks: a legend, a row per node and a time axis. `things` maps keys to display
/// names.
fn board_view(board: &ClockBoard, things: &[(Key, String)]) -> AnyView {
    let reach = board.half_range.0.min(i64::MAX.unsigned_abs()) as i64;
    let middle = if board.shows_true_time { "true time" } else { "" };
    let class = if board.shows_true_time { "board clocks true" } else { "board clocks" };
    view! {
        <div class=class role="img" aria-label=board.summary() tabindex="0">
            <p>{board.legend()}</p>
            {board.rows.iter().map(|it| node_row(board, it, things)).collect::<Vec<_>>()}
            <div class="scale"><span>{format_offset(-reach)}</span><span>{middle}</span><span>{format_offset(reach)}</span></div>
        </div>
    }
    .into_any()
}

/// One node's row in the clock chart: its uncertainty interval, commit wait and timestamps. `things` maps keys to
/// display names.
fn node_row(board: &ClockBoard, row: &ClockRow, things: &[(Key, String)]) -> AnyView {
    let thing =
        |key: &Key| things.iter().find(|(it, _)| it == key).map_or_else(|| key.to_string(), |(_, it)| it.clone());
    let is_wrong = row.interval.is_some_and(|bar| bar.violates_bound);
    let class = if is_wrong { "span wrong" } else { "span" };
    let bar = row.interval.map(|ClockInterval { from, to, .. }| {
        axis_segment(class, (board.axis_percent(from), board.axis_percent(to)), String::new())
    });
    // The remaining commit wait: the part of the uncertainty interval that has yet to pass the timestamp.
    let open = row.timestamps.iter().find(|pin| pin.kind == TimestampKind::PendingWrite).filter(|_| !board.is_hybrid);
    let left = row.interval.zip(open).filter(|(bar, pin)| bar.from < pin.at);
    let left = left.map(|(bar, pin)| {
        axis_segment("left", (board.axis_percent(bar.from), board.axis_percent(pin.at)), String::new())
    });
    let pins = row.timestamps.iter().map(|TimestampMarker { at, key, kind }| {
        // A flag flies to the left, where the axis may have no room for the name of its key.
        let is_near_edge = board.axis_percent(*at) < (4.5 * (thing(key).len() + " ok".len()) as f64).clamp(33.0, 50.0);
        let (class, text) = match kind {
            TimestampKind::PendingWrite if is_near_edge => ("flag open", "write".to_owned()),
            TimestampKind::AcknowledgedWrite if is_near_edge => ("flag", "ok".to_owned()),
            TimestampKind::PendingWrite => ("flag open", thing(key)),
            TimestampKind::AcknowledgedWrite => ("flag", format!("{} ok", thing(key))),
            TimestampKind::Read => ("flag read", "read".to_owned()),
        };
        let is_clipped = is_near_edge && board.axis_percent(*at) < 3.5 * text.len() as f64;
        let covers = |other: &TimestampMarker| {
            other.kind != *kind && (0.0..25.0).contains(&(board.axis_percent(*at) - board.axis_percent(other.at)))
        };
        let covers_write = *kind == TimestampKind::Read && row.timestamps.iter().any(covers);
        let class = if is_clipped || covers_write { &format!("{class} turned") } else { class };
        axis_segment(class, (board.axis_percent(*at), board.axis_percent(*at)), text)
    });
    let pieces: Vec<AnyView> = bar.into_iter().chain(left).chain(pins).collect();
    let name = format!("{}{}", row.node, if is_wrong { " ✕" } else { "" });
    let leads = if row.led_keys.is_empty() {
        String::new()
    } else {
        format!(" leads {}", list(row.led_keys.iter().map(thing)))
    };
    view! {
        <div class="clock"><b>{name}<small>{leads}</small></b><div>{pieces}</div><span>{row.label.clone()}</span></div>
    }
    .into_any()
}

/// An element on the time axis between two positions, given in per cent.
fn axis_segment(class: &str, (from, to): (f64, f64), text: String) -> AnyView {
    let share = |percent: f64| format!("{percent:.1}%");
    view! { <i class=class.to_owned() style=("--from", share(from)) style=("--width", share(to - from))>{text}</i> }
        .into_any()
}
