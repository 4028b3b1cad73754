//! The simulated and the real timeline on one axis, with one playhead.

use leptos::html::Div;
use leptos::prelude::*;
use netsplit_load_view::recording::{Lane, Tick, merge_ticks, seconds};
use netsplit_recording::{Client, Kind, Outcome, Recording};

use super::{Replay, lane_named};

/// Each mark's CSS class, height and least width in pixels. Outcomes differ in shape as well as in colour.
fn look(outcome: Outcome) -> (&'static str, u32, f64) {
    match outcome {
        Outcome::Acknowledged | Outcome::Answered => ("tick-ok", 12, 1.4),
        Outcome::Lost | Outcome::Stale => ("tick-bad", 20, 1.4),
        Outcome::Rejected => ("tick-rejected", 6, 1.6),
        Outcome::TimedOut => ("tick-timeout", 6, 2.0),
    }
}

/// The four outcomes that a read or a write can have, each with its label in the legend.
fn outcomes(kind: Kind) -> [(Outcome, &'static str); 4] {
    let [good, bad] = match kind {
        Kind::Write => [(Outcome::Acknowledged, "Acknowledged"), (Outcome::Lost, "Acknowledged, then lost")],
        Kind::Read => [(Outcome::Answered, "Up to date"), (Outcome::Stale, "Stale")],
    };
    [good, bad, (Outcome::Rejected, "Rejected"), (Outcome::TimedOut, "Timed out")]
}

/// A wait of this many seconds is drawn, even if a response ends it.
const VISIBLE_WAIT: f64 = 1.2;

/// A time in seconds as a CSS percentage of the recording's length, at most 100%.
pub(super) fn percent(time: f64, recording: &Recording) -> String {
    format!("{:.2}%", 100.0 * time.min(recording.end) / recording.end)
}

/// Draws ticks on a strip that is `width` pixels and `end` seconds long.
fn strip(ticks: Vec<Tick>, kind: Kind, end: f64, width: f64) -> AnyView {
    let scale = width / end;
    let counts = outcomes(kind)
        .map(|(outcome, name)| format!("{name}: {}", ticks.iter().filter(|it| it.outcome == outcome).count()));
    let ticks = merge_ticks(ticks, 2.0 / scale);
    let bar = |from: f64, width: f64, height: u32| {
        format!("M{:.1} {}h{width:.1}v{height}h-{width:.1}z", from * scale, 10 - height / 2)
    };
    let waits = ticks
        .iter()
        .filter(|it| it.end - it.start > VISIBLE_WAIT)
        .map(|it| bar(it.start, (it.end - it.start) * scale, 2));
    let marks = outcomes(kind).map(|(outcome, _)| {
        let (class, height, least) = look(outcome);
        let mark = |it: &Tick| match outcome {
            Outcome::TimedOut => bar(it.start, ((it.end - it.start) * scale).max(least), height),
            _ => bar(it.end, least, height),
        };
        let shape: String = ticks.iter().filter(|it| it.outcome == outcome).map(mark).collect();
        view! { <path class=class d=shape /> }
    });
    view! {
        <svg class="tick-strip" viewBox=format!("0 0 {} 20", width as u32) preserveAspectRatio="none" role="img" aria-label=counts.join("; ")>
            <path class="tick-wait" d=String::from_iter(waits) /> {Vec::from(marks)}
        </svg>
    }
    .into_any()
}

/// A row of ticks for each client.
pub(super) fn client_rows(recording: &Recording, lane: &Lane, width: f64) -> Vec<AnyView> {
    let row = |client: Client| {
        let ticks = strip(lane.ticks(recording, client), lane.kind, recording.end, width);
        view! { <div class="tick-row"><span>{client.name()}</span>{ticks}</div> }.into_any()
    };
    Client::BOTH.map(row).into()
}

/// The legend of the marks that these runs have.
pub(super) fn legend(runs: &[&Recording], lane: &Lane) -> Vec<AnyView> {
    let ticks: Vec<Tick> =
        runs.iter().flat_map(|run| Client::BOTH.map(|client| lane.ticks(run, client)).concat()).collect();
    let shown = outcomes(lane.kind).into_iter().filter(|(outcome, _)| ticks.iter().any(|it| it.outcome == *outcome));
    let has_wait = ticks.iter().any(|it| it.outcome != Outcome::TimedOut && it.end - it.start > VISIBLE_WAIT);
    let entries =
        shown.map(|(outcome, name)| (look(outcome).0, name)).chain(has_wait.then_some(("tick-wait", "Waiting")));
    entries.map(|(class, name)| view! { <span class="tick-key"><i class=class></i>{name}</span> }.into_any()).collect()
}

/// The failover, and what happens to n1 after the heal.
fn events(run: &Recording, lane: &Lane) -> impl IntoView + use<> {
    let failover = run.failover().map(|it| {
        let class = if it.t > run.end * 0.36 { "replay-event is-before" } else { "replay-event" };
        view! { <span class=class style:left=percent(it.t, run)>{format!("Failover to n{}", it.node)}</span> }
    });
    let demotion = run.demotion().filter(|t| *t > run.heal).map(|t| {
        let lost = run.lost(&lane.connection).filter(|it| it.start > run.heal).count();
        let window = (lost > 0 && lane.kind == Kind::Write && t - run.heal > run.end / 8.0).then(|| {
            view! { <b class="replay-window" style:left=percent(run.heal, run) style:width=percent(t - run.heal, run)>{format!("{lost} more lost")}</b> }
        });
        view! { {window} <span class="replay-event is-minor" style:left=percent(t, run)>"n1 demoted"</span> }
    });
    (failover, demotion)
}

/// The real or the simulated half of the timeline: its events, each client's requests, and the playhead.
fn run_view(replay: Replay, is_real: bool, width: RwSignal<f64>) -> impl IntoView {
    let rows = move || {
        let (loaded, lane) = (replay.loaded.get_value(), replay.lane.get());
        if !is_real && !lane.is_main() {
            return view! { <p>"Only the main connection is simulated."</p> }.into_any();
        }
        (events(loaded.run(is_real), &lane), client_rows(loaded.run(is_real), &lane, width.get())).into_any()
    };
    let left = move || percent(replay.position.time.get(), replay.loaded.read_value().run(true));
    view! {
        <div class="replay-run" class:is-shown=move || replay.shows_real.get() == is_real>
            <h2>{if is_real { "Real" } else { "Simulated" }}</h2> {rows} <i class="replay-playhead" style:left=left></i>
        </div>
    }
}

/// The scale of seconds. The playhead's own label takes the place of those near it.
fn axis(replay: Replay, width: f64) -> impl IntoView {
    let (loaded, now) = (replay.loaded.get_value(), replay.position.tenths.get());
    let real = loaded.run(true);
    let step = 10 * (real.end * 5.0 / width).ceil().max(1.0) as usize;
    let marks = (0..=real.end as u32).step_by(step).filter(|at| (f64::from(*at) - now).abs() / real.end * width > 46.0);
    let marks = marks.map(|at| view! { <span style:left=percent(at.into(), real)>{format!("{at} s")}</span> });
    view! { {marks.collect_view()} <b style:left=percent(now, real)>{seconds(now)}</b> }
}

/// The drop-down that selects which connection's reads or writes are shown.
fn lane_menu(replay: Replay) -> impl IntoView {
    let options = Lane::all(replay.loaded.read_value().run(true)).into_iter().map(move |lane| {
        let (id, label) = (lane.id().to_owned(), lane.label());
        view! { <option value=id prop:selected=move || *replay.lane.read() == lane>{label}</option> }
    });
    let choose = move |event| {
        let lane = lane_named(replay.loaded.read_value().run(true), Some(&event_target_value(&event)));
        replay.shows_real.update(|is_real| *is_real |= !lane.is_main());
        replay.lane.set(lane);
    };
    view! { <select aria-label="Requests to show" on:change=choose>{options.collect_view()}</select> }
}

/// The simulated and real timelines on one axis, with the partition, playback controls and legend.
pub(super) fn timeline(replay: Replay) -> impl IntoView {
    let (loaded, position) = (replay.loaded.get_value(), replay.position);
    let real = loaded.run(true);
    let (plot, width) = (NodeRef::<Div>::new(), RwSignal::new(660.0));
    let measure = move || width.set(plot.get_untracked().map_or(660, |it| it.client_width().max(100)).into());
    Effect::new(measure);
    let resize = window_event_listener_untyped("resize", move |_| measure());
    on_cleanup(move || resize.remove());
    let seek = move |event| {
        position.seek(event_target_value(&event).parse().unwrap_or(0.0));
    };
    let keys = move || {
        let loaded = replay.loaded.get_value();
        legend(&[loaded.run(true), loaded.run(false)], &replay.lane.read())
    };
    view! {
        <div class="replay-timeline">
            {position.buttons()}
            <div class="replay-plot" node_ref=plot>
                <div class="replay-partition" style:left=percent(real.partition, real) style:width=percent(real.heal - real.partition, real)>
                    <span><b>"Partition "</b>{seconds(real.partition)}</span> <span><b>"Heal "</b>{seconds(real.heal)}</span>
                </div>
                {run_view(replay, false, width)} {loaded.comparison().map(|_| run_view(replay, true, width))}
                <div class="replay-axis" aria-hidden="true">{move || axis(replay, width.get())}</div>
                <input type="range" aria-label="Time" max=format!("{:.1}", real.end) step="0.1" prop:value=move || position.tenths.get()
                    aria-valuetext=move || seconds(position.tenths.get()) on:input=seek />
            </div>
            <div class="replay-legend">{lane_menu(replay)} {keys}</div>
        </div>
    }
}
