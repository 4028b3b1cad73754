//! The clients' card, and whatever their calls pass on the way to the shards.

use netsplit_load::Measure;
use netsplit_load::settings::{Balancing, Placement};
use netsplit_view::stage::mechanisms::Tone;

use super::queue;
use crate::load::Moment;
use crate::load::drawing::{Area, Drawing, Phrase, Point, circle, line, rectangle};
use crate::load::units::{counted, whole};

/// The height that the clients take as a one-line bar.
pub(super) const BAR_HEIGHT: f64 = 36.0;

/// The height that the clients and the router take above the shards of a narrow stage.
pub(super) fn narrow_height(moment: &Moment) -> f64 {
    if moment.is_compact { BAR_HEIGHT } else { 196.0 }
}

/// The area that is left for the shards of a narrow stage.
fn room_below(moment: &Moment, whole_stage: Area) -> Area {
    let top = narrow_height(moment);
    Area::new(22.0, top, whole_stage.width - 22.5, whole_stage.height - top)
}

/// Draws the background of the clients' card, with the title "Clients" and a subtitle.
pub(super) fn card(drawing: &mut Drawing, card: Area, subtitle: String) {
    drawing.path("lifted", rectangle(card, 14.0));
    drawing.text("title", (card.x + 14.0, card.y + 26.0), "Clients");
    drawing.text("mute", (card.x + 14.0, card.y + 45.0), subtitle);
}

/// The load that was asked for. Calls arrive at random, so the measured rate differs from it.
pub(super) fn load(moment: &Moment) -> String {
    format!("set to {} calls/s", whole(moment.settings.rate.into()))
}

/// SVG path data for one client's marker, about `size` pixels in radius: a square for kind 0 (failing), a diamond for 1
/// (slow or retrying), and otherwise a circle.
fn mark(kind: usize, (x, y): Point, size: f64) -> String {
    match kind {
        0 => rectangle(Area::new(x - size, y - size, 2.0 * size, 2.0 * size), 1.0),
        1 => line(&[(x, y - size - 1.0), (x + size + 1.0, y), (x, y + size + 1.0), (x - size - 1.0, y)]) + "z",
        _ => circle((x, y), size),
    }
}

/// Draws a grid with a marker for each client in `kinds`: 0 is failing, 1 slow or retrying, and 2 unaffected. Each kind
/// that has a label gets a legend entry, starting at `legend`.
pub(super) fn marks(
    drawing: &mut Drawing,
    grid: Area,
    columns: usize,
    kinds: &[usize],
    legend: Point,
    labels: [Option<Phrase>; 3],
) {
    let pitch = (grid.width / columns as f64, grid.height / kinds.len().div_ceil(columns) as f64);
    let mut paths: [String; 3] = Default::default();
    for (at, &kind) in kinds.iter().enumerate() {
        let centre =
            (grid.x + pitch.0 * ((at % columns) as f64 + 0.5), grid.y + pitch.1 * ((at / columns) as f64 + 0.5));
        paths[kind] += &mark(kind, centre, (pitch.0.min(pitch.1) * 0.35).min(4.5));
    }
    let step = if legend.0 < grid.x - 20.0 { 17.0 } else { 21.0 };
    for (row, (kind, label)) in labels.into_iter().enumerate().filter_map(|(kind, it)| Some((kind, it?))).enumerate() {
        let y = legend.1 + step * row as f64;
        paths[kind] += &mark(kind, (legend.0 + 4.5, y - 4.0), 4.3);
        drawing.text("mute", (legend.0 + 16.0, y), label);
    }
    for (class, data) in ["mark-failing", "mark-slow", "mark-calm"].into_iter().zip(paths) {
        drawing.path(class, data);
    }
}

/// The title and subtitle of the box between the clients and the shards, which is the work queue, the cache or the
/// router.
fn router(moment: &Moment) -> (&'static str, String) {
    let (it, gauges) = (&moment.settings, moment.sample().gauges);
    if it.work_queue {
        return ("Work queue", counted(gauges.backlog.into(), "job"));
    }
    if !it.cache_ttl.is_zero() {
        return ("Cache", format!("{}% hits", whole(moment.now(Measure::CacheHits))));
    }
    let rule = match it.balancing {
        _ if it.placement == Placement::RoundRobin => "by tenant",
        _ if moment.shards.len() > 1 || moment.topic.is_about_shards() => "by key",
        Balancing::Leader if moment.scenario.has_leaders() => "to leader",
        Balancing::BestOfTwo => "best of 2",
        _ => "at random",
    };
    ("Router", rule.to_owned())
}

/// Draws the clients as a one-line bar with how many of their calls fail or are slow. Returns the point from which
/// requests leave it, and the area that is left for the shards.
pub(super) fn draw_compact(drawing: &mut Drawing, moment: &Moment, whole_stage: Area) -> (Point, Area) {
    let (width, [failing, slow, _]) = (whole_stage.width, moment.affected().percentages());
    drawing.path("lifted", rectangle(Area::new(0.5, 0.5, width - 1.0, 28.0), 10.0));
    drawing.text("mute", (10.0, 19.0), Phrase::new("", "Calls", ", last second", Tone::Plain));
    for (share, name, tone, x) in
        [(failing, " failing", Tone::Bad, width - 92.0), (slow, " slow", Tone::Wait, width - 10.0)]
    {
        drawing.text(
            "mute end",
            (x, 19.0),
            Phrase::new("", &format!("{share}%"), name, if share > 0 { tone } else { Tone::Plain }),
        );
    }
    ((9.0, 28.0), room_below(moment, whole_stage))
}

/// The same for a low stage, which has room in the bar for the state of a work queue or a cache.
pub(super) fn draw_bar_with_router(drawing: &mut Drawing, moment: &Moment, whole_stage: Area) -> (Point, Area) {
    let (exit, _) = draw_compact(drawing, moment, whole_stage);
    if let (name @ ("Work queue" | "Cache"), detail) = router(moment) {
        let phrase = Phrase::new(&format!("{name}: "), &detail, "", Tone::Plain);
        drawing.text("mute centre", (whole_stage.width / 2.0 - 20.0, 19.0), phrase);
    }
    (exit, Area::new(22.0, BAR_HEIGHT, whole_stage.width - 24.0, whole_stage.height - BAR_HEIGHT - 2.0))
}

/// Draws 100 clients and the router. Returns where requests leave the router, and the room that is left for the shards.
pub(super) fn draw_with_router(
    drawing: &mut Drawing,
    moment: &Moment,
    whole_stage: Area,
    is_narrow: bool,
) -> (Point, Area) {
    let (width, middle) = (whole_stage.width, whole_stage.middle());
    let counts = moment.affected().percentages();
    let kinds: Vec<usize> = (0..3).flat_map(|kind| std::iter::repeat_n(kind, counts[kind])).collect();
    let names = [(" failing", Tone::Bad), (" slow", Tone::Wait), (" unaffected", Tone::Plain)];
    let labels =
        [0, 1, 2].map(|kind| Some(Phrase::new("", &format!("{}%", counts[kind]), names[kind].0, names[kind].1)));
    let subtitle = load(moment);
    let (name, detail) = router(moment);
    let has_backlog = moment.settings.work_queue;
    let (router_width, router_height) = if has_backlog { (150.0, 190.0) } else { (82.0, 60.0) };
    let (router, exit, rest) = if is_narrow {
        card(drawing, Area::new(0.5, 0.5, width - 1.0, 112.0), subtitle);
        marks(drawing, Area::new(width - 132.0, 8.0, 120.0, 97.0), 10, &kinds, (14.0, 66.0), labels);
        drawing.text("mute end", (width - 2.0, 129.0), "Over the last second");
        let router = Area::new(0.5, 138.0, if has_backlog { width - 1.0 } else { router_width + 20.0 }, 48.0);
        drawing.arrow((router.x + router.width / 2.0, 114.0), (router.x + router.width / 2.0, 135.0));
        (router, (9.0, router.bottom() - 3.0), room_below(moment, whole_stage))
    } else {
        let top = middle - 136.0;
        card(drawing, Area::new(0.5, top, 156.0, 272.0), subtitle);
        marks(drawing, Area::new(13.0, top + 57.0, 130.0, 130.0), 10, &kinds, (14.0, top + 212.0), labels);
        drawing.text("mute", (2.0, top + 291.0), "Measured over the last second");
        let router = Area::new(182.0, middle - router_height / 2.0, router_width, router_height);
        drawing.arrow((158.0, middle), (179.0, middle));
        let left = router.right() + 28.0;
        (router, (router.right(), middle), Area::new(left, 0.5, width - left - 0.5, whole_stage.height - 1.0))
    };
    drawing.path("lifted", rectangle(router, 14.0));
    let label = if has_backlog { draw_backlog(drawing, moment, router, is_narrow) } else { router };
    let centre = label.x + label.width / 2.0;
    drawing.text("strong centre", (centre, label.middle() - 4.0), name);
    drawing.text("mute centre", (centre, label.middle() + 14.0), detail);
    (exit, rest)
}

/// Draws the work queue's jobs into its card, and returns the room that is left for its name.
fn draw_backlog(drawing: &mut Drawing, moment: &Moment, card: Area, is_narrow: bool) -> Area {
    let (label, trough, rows) = match is_narrow {
        true => (Area { width: 112.0, ..card }, Area::new(card.x + 112.0, card.y + 8.0, card.width - 122.0, 32.0), 2),
        false => (Area { height: 54.0, ..card }, Area::new(card.x + 10.0, card.y + 54.0, card.width - 20.0, 106.0), 8),
    };
    let gauges = moment.sample().gauges;
    drawing.path("trough", rectangle(trough, 8.0));
    let class = if gauges.backlog_age.0 < 1_000_000 { "mark-line" } else { "mark-slow" };
    let scale = queue::draw(drawing, trough.grown(-4.0), rows, [gauges.backlog, 0], class).scale;
    let note = if is_narrow || scale <= 1.0 { String::new() } else { format!("one square is {}", whole(scale)) };
    drawing.text("mute centre", (card.x + card.width / 2.0, card.bottom() - 11.0), note);
    label
}
