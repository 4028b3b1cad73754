//! Draws the board of clocks. It follows the run's clock and not its events, since a wait is a time in which nothing happens.

use leptos::prelude::*;
use netsplit_sim::protocol::Key;
use netsplit_view::clock_board::{Bar, ClockBoard, Pin, PinKind, Row, offset};
use netsplit_view::describe::list;

use crate::ui::lab::use_lab;

/// Nothing, in a run without such clocks.
#[component]
pub(crate) fn Clocks() -> impl IntoView {
    let lab = use_lab();
    let board = Memo::new(move |_| {
        lab.clock.track();
        lab.frame.track();
        let seen_by = lab.seen_by.get();
        lab.read(|playback| ClockBoard::of(playback.session().cluster(), seen_by)).flatten()
    });
    move || Some(drawn(board.read().as_ref()?, &lab.running()?.story.things))
}

/// `things` has what people call the keys.
fn drawn(board: &ClockBoard, things: &[(Key, String)]) -> AnyView {
    let reach = board.reach.0.min(i64::MAX.unsigned_abs()) as i64;
    let middle = if board.knows_truth { "true time" } else { "" };
    let class = if board.knows_truth { "board clocks true" } else { "board clocks" };
    view! {
        <div class=class role="img" aria-label=board.summary()>
            <p>{board.legend()}</p>
            {board.rows.iter().map(|it| row(board, it, things)).collect::<Vec<_>>()}
            <div class="scale"><span>{offset(-reach)}</span><span>{middle}</span><span>{offset(reach)}</span></div>
        </div>
    }
    .into_any()
}

fn row(board: &ClockBoard, row: &Row, things: &[(Key, String)]) -> AnyView {
    let thing =
        |key: &Key| things.iter().find(|(it, _)| it == key).map_or_else(|| key.to_string(), |(_, it)| it.clone());
    let is_wrong = row.bar.is_some_and(|bar| bar.is_wrong);
    let class = if is_wrong { "span wrong" } else { "span" };
    let bar = row.bar.map(|Bar { from, to, .. }| piece(class, (board.percent(from), board.percent(to)), String::new()));
    // What is left of the wait: the part of the bar that has yet to pass the stamp.
    let open = row.pins.iter().find(|pin| pin.kind == PinKind::Open).filter(|_| !board.is_hybrid);
    let left = row.bar.zip(open).filter(|(bar, pin)| bar.from < pin.at);
    let left = left.map(|(bar, pin)| piece("left", (board.percent(bar.from), board.percent(pin.at)), String::new()));
    let pins = row.pins.iter().map(|Pin { at, key, kind }| {
        let (class, text) = match kind {
            PinKind::Open => ("stamp open", thing(key)),
            PinKind::Confirmed => ("stamp", format!("{} ok", thing(key))),
            PinKind::Read => ("stamp read", "read".to_owned()),
        };
        piece(class, (board.percent(*at), board.percent(*at)), text)
    });
    let pieces: Vec<AnyView> = bar.into_iter().chain(left).chain(pins).collect();
    let name = format!("{}{}", row.node, if is_wrong { " ✕" } else { "" });
    let leads =
        if row.leads.is_empty() { String::new() } else { format!(" leads {}", list(row.leads.iter().map(thing))) };
    view! {
        <div class="clock"><b>{name}<small>{leads}</small></b><div>{pieces}</div><span>{row.says.clone()}</span></div>
    }
    .into_any()
}

/// Something on the axis, between two places in per cent.
fn piece(class: &'static str, (from, to): (f64, f64), text: String) -> AnyView {
    let share = |percent: f64| format!("{percent:.1}%");
    view! { <i class=class style=("--from", share(from)) style=("--width", share(to - from))>{text}</i> }.into_any()
}
