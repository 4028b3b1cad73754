//! One call as a bar above the bars of its requests, which grow as it is replayed.

use netsplit_load::details::TracedRequest;
use netsplit_sim::base::SimDuration;
use netsplit_view::stage::mechanisms::Tone;

use super::{Call, FanOut, millis};
use crate::load::Moment;
use crate::load::drawing::{Area, Drawing, Phrase, line, rectangle};
use crate::load::mechanism::parts::{NARROW, sheet, text_width, verb};
use crate::load::units::counted;

/// The height of the row of a straggler or of its hedge, and the most that are this thick.
const THICK: f64 = 13.0;
const THICK_MAX: usize = 8;

/// One request's place in the picture.
struct Row<'a> {
    request: &'a TracedRequest,
    top: f64,
    height: f64,
}

/// The requests' bars, and the replay's progress along them.
struct Bars<'a> {
    it: &'a FanOut,
    call: &'a Call,
    plot: Area,
    rows: Vec<Row<'a>>,
}

impl<'a> Bars<'a> {
    fn new(it: &'a FanOut, call: &'a Call, plot: Area, thick: f64) -> Self {
        let is_slow = |read: &[TracedRequest]| read.iter().any(|request| it.is_straggler(request));
        let slow: usize = call.reads.iter().filter(|read| is_slow(read)).map(Vec::len).sum();
        let slow = if slow <= THICK_MAX { slow } else { 0 };
        let (all, shards) = (
            call.reads.iter().flatten().count(),
            call.reads.chunk_by(|one, other| one[0].shard == other[0].shard).count(),
        );
        let gap = (plot.height * 0.05 / shards.max(1) as f64).min(5.0);
        let room = plot.height - gap * shards as f64 - thick * slow as f64;
        let thin = (room / (all - slow).max(1) as f64).min(2.0 * thick);
        let (mut top, mut rows) = (plot.y, Vec::<Row<'a>>::new());
        for read in &call.reads {
            top += if rows.last().is_some_and(|row| row.request.shard != read[0].shard) { gap } else { 0.0 };
            let height = if slow > 0 && is_slow(read) { thick.max(thin) } else { thin };
            for request in read {
                rows.push(Row { request, top, height });
                top += height;
            }
        }
        Self { it, call, plot, rows }
    }

    fn x(&self, time: SimDuration) -> f64 {
        self.plot.x + self.plot.width * self.it.scale.share(time)
    }

    fn has_reached(&self, time: SimDuration) -> bool {
        self.call.replayed >= self.it.scale.share(time)
    }

    /// The part of a bar that the replay has reached.
    fn bar(&self, [start, end]: [SimDuration; 2], top: f64, height: f64) -> Area {
        let right = self.x(end).min(self.plot.x + self.plot.width * self.call.replayed);
        Area::new(self.x(start), top, (right - self.x(start)).max(1.0), height)
    }

    fn draw(&self, drawing: &mut Drawing) {
        let mut paths: [String; 5] = Default::default();
        // A straggler can't be told from the other requests until they are done.
        let is_late = self.it.stragglers(self.call).1.is_none_or(|end| self.has_reached(end));
        for Row { request, top, height } in self.rows.iter().filter(|row| self.has_reached(row.request.start)) {
            let is_beaten = |read: &Vec<TracedRequest>| {
                read.iter().any(|it| it.operation == request.operation && it.has_succeeded && it.end < request.end)
            };
            let kind = match () {
                () if self.it.is_straggler(request) && is_late => 1,
                () if !request.has_succeeded => 4,
                () if request.is_hedge && self.call.reads.iter().any(is_beaten) => 3,
                () if request.is_hedge => 2,
                () => 0,
            };
            let area = self.bar([request.start, request.end], *top, (height * 0.7).max(1.0));
            paths[kind] += &if area.height < 4.0 { plain_bar(area) } else { rectangle(area, 2.5) };
        }
        for (class, data) in
            ["stub", "mark-slow", "solid tone-ok", "solid tone-ok faint", "mark-failing"].into_iter().zip(paths)
        {
            drawing.path(class, data);
        }
    }
}

/// SVG path data for a bar that is too thin for round corners.
pub(super) fn plain_bar(area: Area) -> String {
    line(&[(area.x, area.y), (area.right(), area.y), (area.right(), area.bottom()), (area.x, area.bottom())])
}

/// Draws the sheet with its title and its axis. Returns the area for the bars, and where their labels begin.
pub(super) fn draw_frame(it: &FanOut, drawing: &mut Drawing, stage: Area, title: &str) -> (Area, f64) {
    let (left, right, label_x) = if stage.width < NARROW { (68.0, 20.0, 8.0) } else { (150.0, 38.0, 20.0) };
    let plot = Area::new(left, 54.0, stage.width - left - right, stage.height - 78.0);
    sheet(drawing, stage);
    it.scale.draw(drawing, plot);
    drawing.text(if stage.width < NARROW { "label" } else { "title" }, (label_x, 34.0), title);
    (plot, label_x)
}

pub(super) fn draw(it: &FanOut, moment: &Moment, drawing: &mut Drawing, stage: Area) {
    let (plot, label_x) = draw_frame(it, drawing, stage, "One call");
    let Some(call) = &it.call else {
        return drawing.text("mute centre", (plot.x + plot.width / 2.0, plot.middle()), "No call has been traced yet.");
    };
    let bars = Bars::new(it, call, Area { height: plot.height - 2.0, ..plot }, THICK);
    bars.draw(drawing);
    for rows in bars.rows.chunk_by(|one, other| one.request.shard == other.request.shard) {
        let (first, last) = (&rows[0], &rows[rows.len() - 1]);
        let (height, name) = (last.top + last.height - first.top, format!("Shard {}", first.request.shard + 1));
        let middle = first.top + height / 2.0;
        if height >= 34.0 && stage.width >= NARROW {
            drawing.text("body", (label_x, middle - 3.0), name);
            drawing.text("mute", (label_x, middle + 13.0), counted(rows.len() as f64, "request"));
        } else if height >= 14.0 {
            drawing.text("", (label_x, middle + 3.0), name);
        }
    }
    for row in bars.rows.iter().filter(|row| it.is_straggler(row.request) && row.height >= THICK && call.replayed > 0.7)
    {
        it.scale.draw_break(drawing, Area { y: row.top - 2.0, height: row.height, ..plot });
    }
    draw_whole_call(&bars, drawing);
    draw_notes(&bars, moment, drawing);
}

/// Draws the call's own bar, and how long it would have been without hedging.
fn draw_whole_call(bars: &Bars<'_>, drawing: &mut Drawing) {
    let (call, took) = (bars.call, millis(bars.call.latency));
    let own = bars.bar([SimDuration::ZERO, call.latency], 16.0, 25.0);
    let is_held = call.originals().any(|it| bars.it.is_straggler(it) && it.end <= call.latency);
    let (class, letters, guide) = match (call.has_succeeded, is_held) {
        (false, _) => ("mark-failing", "strong end on-solid", "guide toned tone-bad"),
        (true, true) => ("mark-slow", "strong end first on-hue", "guide toned tone-wait"),
        (true, false) => ("solid tone-ok", "strong end on-solid", "guide toned tone-ok"),
    };
    let last_row =
        |end: SimDuration| bars.rows.iter().find(|row| row.request.end == end).map(|row| row.top + row.height / 2.0);
    let down_to = |end| last_row(end).map_or(String::new(), |y| line(&[(bars.x(end), own.bottom()), (bars.x(end), y)]));
    let is_inside = own.width >= text_width(&took) + 18.0;
    if let Some(end) = call.without_hedges().filter(|_| bars.has_reached(call.latency)) {
        let rest = bars.bar([SimDuration::ZERO, end], own.y, own.height);
        drawing
            .path("awaited", rectangle(rest, 5.0) + &if bars.has_reached(end) { down_to(end) } else { String::new() });
        let room = rest.right() - own.right() - if is_inside { 14.0 } else { 70.0 };
        let before = ["without hedging: ", "unhedged: ", ""]
            .into_iter()
            .find(|text| text_width(text) + text_width(&millis(end)) <= room);
        if let Some(before) = before.filter(|_| bars.has_reached(end)) {
            drawing.text(
                "body warn end",
                (rest.right() - 8.0, own.y + 17.0),
                Phrase::new(before, &millis(end), "", Tone::Wait),
            );
        }
    }
    drawing.path(class, rectangle(own, 5.0));
    let break_x = bars.it.scale.break_x(bars.plot).filter(|x| own.right() > x + 8.0);
    if break_x.is_some() {
        bars.it.scale.draw_break(drawing, Area { y: own.y - 2.0, height: own.height + 4.0, ..bars.plot });
    }
    if bars.has_reached(call.latency) {
        drawing.path(guide, down_to(call.latency));
        // The label goes before the break if it doesn't fit after it.
        let end = break_x.filter(|x| own.right() - x < text_width(&took) + 26.0).map_or(own.right(), |x| x - 4.0);
        match is_inside {
            true => drawing.text(letters, (end - 8.0, own.y + 17.0), took),
            false => drawing.text("strong", (own.right() + 6.0, own.y + 17.0), took),
        }
    }
}

/// Labels the slowest straggler, its hedge, the other requests and the hedging delay, as far as each has a line to itself.
fn draw_notes(bars: &Bars<'_>, moment: &Moment, drawing: &mut Drawing) {
    let (it, plot, mut taken) = (bars.it, bars.plot, Vec::<f64>::new());
    let is_wide = plot.width >= 480.0;
    let mut note = |drawing: &mut Drawing, class, x: f64, places: &[f64], phrase: Phrase| {
        let is_free = |y: &&f64| {
            taken.iter().all(|other| (*other - **y).abs() >= 17.0) && (plot.y + 10.0..plot.bottom() - 3.0).contains(*y)
        };
        if let Some(&y) = places.iter().find(is_free) {
            taken.push(y);
            drawing.text(class, (x.min(plot.right() + 10.0 - text_width(&phrase.text())).max(plot.x), y), phrase);
        }
    };
    let (count, others) = it.stragglers(bars.call);
    let slowest = bars
        .rows
        .iter()
        .filter(|row| !row.request.is_hedge && it.is_straggler(row.request))
        .max_by_key(|row| row.request.end);
    if let Some(row @ Row { request, .. }) = slowest {
        let hedge =
            bars.rows.iter().find(|other| other.request.operation == request.operation && other.request.is_hedge);
        if let Some(Row { request: hedge, top, .. }) = hedge
            .filter(|it| it.request.has_succeeded && it.request.end < request.end && bars.has_reached(it.request.end))
        {
            let took = millis(SimDuration(hedge.end.0 - hedge.start.0));
            let text = if is_wide { format!(" another replica answers in {took}") } else { format!(" {took}") };
            note(
                drawing,
                "body good halo",
                bars.x(hedge.end) + 9.0,
                &[top + 13.0, top + 10.0],
                Phrase::new("", "Hedge:", &text, Tone::Ok),
            );
        }
        if bars.has_reached(request.end) {
            let outcome = if request.has_succeeded { "takes" } else { "fails after" };
            let took = millis(SimDuration(request.end.0 - request.start.0));
            let text = if is_wide { format!(" this request {outcome} {took}") } else { format!(" {took}") };
            let phrase = Phrase::new("", "Straggler:", &text, Tone::Wait);
            let (x, under) = (bars.x(request.end) - text_width(&phrase.text()), row.top + row.height);
            note(drawing, "body warn halo", x, &[row.top - 7.0, under + 14.0, under + 32.0], phrase);
        }
    }
    let delay = moment.settings.hedge_after;
    if !delay.is_zero() {
        drawing.path("capacity", line(&[(bars.x(delay), plot.y), (bars.x(delay), plot.bottom())]));
        let places = [plot.bottom() - 13.0, plot.bottom() - 52.0];
        note(drawing, "mute halo", bars.x(delay) + 8.0, &places, format!("Hedge after {delay}").into());
    }
    // If hedges have finished the call sooner, it no longer matters when the other originals end.
    if let Some(end) = others.filter(|end| count > 0 && *end <= bars.call.latency && bars.has_reached(*end)) {
        let rest = bars.call.originals().count() as u32 - count;
        let text = match is_wide {
            true => format!("The other {rest} {} done by {}", verb(rest, "is", "are"), millis(end)),
            false => format!("The other {rest}: {}", millis(end)),
        };
        let near = if it.slow_after.is_some_and(|least| bars.call.latency >= least) {
            end
        } else {
            end.max(bars.call.latency)
        };
        note(
            drawing,
            "mute halo",
            bars.x(near) + 9.0,
            &[0.14, 0.3, 0.5].map(|share| plot.y + plot.height * share),
            text.into(),
        );
    }
}

/// The bars of the call's requests alone.
pub(super) fn draw_thumbnail(it: &FanOut, drawing: &mut Drawing, area: Area) {
    if let Some(call) = &it.call {
        let whole = Call { replayed: 1.0, reads: call.reads.clone(), ..*call };
        Bars::new(it, &whole, area, 6.0).draw(drawing);
    }
}
