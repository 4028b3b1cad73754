//! Requests as bars from call to response, in a lane for each client, so that one can see which of them overlap.

use netsplit_sim::base::{ClientId, OpId, SimTime};
use netsplit_sim::protocol::Update;
use netsplit_sim::sim::Outcome;

use super::response_labels::{is_drawn, response_status};
use super::{StrandColours, TimelineInput, TimelineShape, TimelineSize};
use crate::facts::Hue;
use crate::stage::client_cards::ResponseStatus;
use crate::stage::client_cards::wording::bar_words;
use crate::stage::{client_hue, locks};
use crate::trace::index::{OperationSpan, granted_token};

/// The space between a label and a bar or label beside it, in pixels.
const PADDING: f64 = 3.0;
/// The least space between a label and the ends of the bar that it is in, in pixels.
const INSET: f64 = 1.0;
/// The least height of a bar that has its label inside, in pixels.
const LABEL_HEIGHT: f64 = 14.0;
/// Only this many of the latest requests are drawn.
const MAX_BARS: usize = 600;

/// A request, from its call to its response or else to the present.
#[derive(Clone, Debug, PartialEq)]
pub struct RequestBar {
    pub op: OpId,
    pub lane: usize,
    pub left: f64,
    pub right: f64,
    pub top: f64,
    pub height: f64,
    pub status: ResponseStatus,
    pub hue: Hue,
    /// `None` if there is no room for one.
    pub label: Option<BarLabel>,
}

impl RequestBar {
    /// The least width of a bar, in pixels, unless widening it would make it overlap another.
    pub const MIN_WIDTH: f64 = 5.0;
}

/// What a request was and how it ended, in or beside its bar.
#[derive(Clone, Debug, PartialEq)]
pub struct BarLabel {
    pub left: f64,
    pub width: f64,
    /// The y coordinate of its middle.
    pub y: f64,
    pub text: String,
    /// How many bytes at the start of the text are struck out, because the write was lost.
    pub struck_len: usize,
}

/// The area in which the bars of a read and of a write overlap.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Overlap {
    pub left: f64,
    pub right: f64,
    pub top: f64,
    pub bottom: f64,
}

/// The clients' lanes. The last is shared by all clients that have none of their own.
pub(super) struct Lanes {
    owners: Vec<ClientId>,
    is_last_shared: bool,
    /// The y coordinate of the middle of each lane.
    ys: &'static [f64],
    height: f64,
    size: TimelineSize,
}

impl Lanes {
    pub(super) fn new(input: &TimelineInput<'_>, clients: usize, size: TimelineSize) -> Self {
        let (ys, height): (&[f64], f64) = match size.shape {
            TimelineShape::Full if clients > 2 => (&[12.0, 29.0, 46.0], 15.0),
            TimelineShape::Full => (&[17.0, 39.0], 18.0),
            TimelineShape::Half => (&[8.5, 24.5], 14.0),
            TimelineShape::Phone => (&[14.5, 35.5], 17.0),
            TimelineShape::Compact => (&[9.0, 26.0], 15.0),
        };
        let is_last_shared = clients > ys.len();
        let mut owners: Vec<ClientId> =
            (0..clients.min(ys.len() - usize::from(is_last_shared)) as u8).map(ClientId).collect();
        if let Some(selected) = input.selected.filter(|it| is_last_shared && !owners.contains(it)) {
            owners.pop();
            owners.push(selected);
        }
        Self { owners, is_last_shared, ys, height, size }
    }

    fn of(&self, client: ClientId) -> usize {
        self.owners.iter().position(|owner| *owner == client).unwrap_or(self.ys.len() - 1)
    }

    /// The y coordinate of the middle of a client's lane.
    pub(super) fn y_of(&self, client: ClientId) -> f64 {
        self.ys[self.of(client)]
    }

    fn is_shared(&self, lane: usize) -> bool {
        self.is_last_shared && lane + 1 == self.ys.len()
    }

    /// The name of each lane after its y coordinate. A phone has room for an initial.
    pub(super) fn names(&self, input: &TimelineInput<'_>) -> Vec<(f64, String)> {
        let length =
            if matches!(self.size.shape, TimelineShape::Phone | TimelineShape::Compact) { 1 } else { usize::MAX };
        let own = self.owners.iter().map(|owner| input.names.client(*owner).chars().take(length).collect());
        let shared = (self.is_last_shared && length > 1).then(|| "Others".to_owned());
        self.ys.iter().copied().zip(own.chain(shared)).collect()
    }
}

/// A request that is drawn, and the times of its call and its response.
type Request<'a> = (&'a OperationSpan, SimTime, SimTime);

/// Lays out the bars that are in view, in the order of their calls, with the labels that fit.
pub(super) fn lay_out(
    input: &TimelineInput<'_>,
    colours: &StrandColours,
    lanes: &Lanes,
    x: &dyn Fn(SimTime) -> f64,
    measure: &dyn Fn(&str, bool) -> f64,
) -> Vec<RequestBar> {
    let all = input.trace_index.operations();
    let known = all[..all.partition_point(|it| it.record.0 < input.record_count)].iter().rev();
    let end = |it: &OperationSpan| {
        it.ended.as_ref().filter(|(end, _)| input.is_visible(end)).map_or(input.end_time, |it| it.0.at)
    };
    let timed = known.filter(|it| is_drawn(input, it)).map(|it| (it, it.invoked_at, end(it)));
    let in_view = timed.skip_while(|it| x(it.1) > lanes.size.width).take(MAX_BARS).filter(|it| x(it.2) >= 0.0);
    let mut requests: Vec<Request<'_>> = in_view.collect();
    requests.reverse();
    let bar = |&(request, from, until): &Request<'_>| {
        let (lane, status) = (lanes.of(request.client), response_status(input, request));
        let hue = match request.operation.update {
            _ if granted_token(request, input.record_count).is_some() => locks::contender_hue(request.client),
            Update::Add(_) if input.window_at.is_some() => client_hue(request.client),
            _ => colours.hue_of_write(request.op),
        };
        let (top, right) = (lanes.ys[lane] - lanes.height / 2.0, x(until).min(lanes.size.width));
        RequestBar { op: request.op, lane, left: x(from), right, top, height: lanes.height, status, hue, label: None }
    };
    let mut bars: Vec<RequestBar> = requests.iter().map(bar).collect();
    widen(&mut bars, &requests, lanes.size.width);
    split_lanes(&mut bars, &requests);
    add_labels(&mut bars, input, lanes, measure);
    bars
}

/// Widens narrow bars to the right, as far as the next request that began after their response.
fn widen(bars: &mut [RequestBar], requests: &[Request<'_>], width: f64) {
    for (at, (_, _, end)) in requests.iter().enumerate() {
        let next =
            requests[at + 1..].iter().position(|(_, from, _)| from >= end).map(|after| bars[at + 1 + after].left);
        let limit = next.map_or(width, |left| left - 1.0);
        bars[at].right = bars[at].right.max((bars[at].left + RequestBar::MIN_WIDTH).min(limit));
    }
}

/// Gives requests that overlap within one lane half of it each.
fn split_lanes(bars: &mut [RequestBar], requests: &[Request<'_>]) {
    // The bars that end last in the upper and lower half of each lane.
    let mut latest: [[Option<usize>; 2]; 3] = [[None; 2]; 3];
    for at in 0..bars.len() {
        let (lane, half) = (bars[at].lane, bars[at].height / 2.0);
        let [upper, lower] = latest[lane].map(|other| other.filter(|other| requests[*other].2 > requests[at].1));
        if let Some(upper) = upper {
            (bars[upper].height, bars[at].height, bars[at].top) = (half, half, bars[at].top + half);
        } else if lower.is_some() {
            bars[at].height = half;
        }
        let last = &mut latest[lane][usize::from(upper.is_some())];
        *last = last.filter(|last| requests[*last].2 > requests[at].2).or(Some(at));
    }
}

/// Labels the bars: lost writes first, then other failures, then requests that were made on purpose, each the latest first.
fn add_labels(bars: &mut [RequestBar], input: &TimelineInput<'_>, lanes: &Lanes, measure: &dyn Fn(&str, bool) -> f64) {
    let request = |bar: &RequestBar| input.trace_index.operation(bar.op);
    let mut order: Vec<usize> = (0..bars.len()).collect();
    netsplit_sim::base::sort_by_key(&mut order, |at| {
        let (bar, is_automatic) = (&bars[*at], request(&bars[*at]).is_none_or(|it| !it.is_scheduled));
        let is_routine = matches!(bar.status, ResponseStatus::Ok | ResponseStatus::Idle);
        (bar.status != ResponseStatus::Lost, is_routine, is_automatic, usize::MAX - at)
    });
    let mut taken: Vec<(usize, f64, f64)> = Vec::new();
    for at in order {
        let bar = &bars[at];
        let Some(request) = request(bar).filter(|it| it.is_scheduled || !lanes.is_shared(bar.lane)) else { continue };
        let is_free = |left: f64, width: f64| {
            let is_apart = |from: f64, until: f64| left + width + PADDING <= from || until + PADDING <= left;
            let mut others = bars.iter().filter(|it| it.lane == bar.lane && it.op != bar.op);
            left >= 0.0
                && left + width <= lanes.size.width
                && taken.iter().all(|(lane, from, until)| *lane != bar.lane || is_apart(*from, *until))
                && others.all(|it| is_apart(it.left, it.right))
        };
        let place = |width: f64| {
            let start = bar.left.max(0.0);
            let has_room = bar.height >= LABEL_HEIGHT && width + 2.0 * INSET <= bar.right - start;
            let inside = has_room.then(|| (start + bar.right - width) / 2.0);
            // A request that was made on purpose is worth a label that sticks out of its bar. One that still waits
            // has shorter labels, and its bar will grow.
            let is_wide = request.is_scheduled && bar.height >= LABEL_HEIGHT && bar.right - bar.left > 4.0 * PADDING;
            let may_stick_out = is_wide && bar.status != ResponseStatus::Overdue;
            let over_edge = may_stick_out.then_some([bar.left + PADDING, bar.right - PADDING - width]);
            inside
                .into_iter()
                .chain([bar.right + PADDING + 1.0, bar.left - PADDING - 1.0 - width])
                .chain(over_edge.into_iter().flatten())
                .find(|left| is_free(*left, width))
        };
        // Measuring costs more than ruling out even the narrowest label.
        if place(12.0).is_none() {
            continue;
        }
        let who = if lanes.is_shared(bar.lane) { input.names.client(request.client) + ": " } else { String::new() };
        let has_latency = input.window_at.is_none() && !input.trace_index.sites_at(request.record).is_empty();
        let is_bold = bar.status == ResponseStatus::Ok && matches!(bar.hue, Hue::First | Hue::Second | Hue::Third);
        let label = bar_words(request, bar.status, has_latency).into_iter().find_map(|(struck, rest)| {
            let text = format!("{who}{struck}{rest}");
            let (width, struck_len) =
                (measure(&text, is_bold), if struck.is_empty() { 0 } else { who.len() + struck.len() });
            Some(BarLabel { left: place(width)?, width, y: lanes.ys[bar.lane], text, struck_len })
        });
        taken.extend(label.as_ref().map(|it| (bar.lane, it.left, it.left + it.width)));
        bars[at].label = label;
    }
}

/// The latest places where an answered read overlaps another client's acknowledged write of its key, without returning
/// what that wrote.
pub(super) fn overlaps(input: &TimelineInput<'_>, bars: &[RequestBar]) -> Vec<Overlap> {
    let recent = &bars[bars.len().saturating_sub(24)..];
    let answered = |bar: &RequestBar| {
        let request = input.trace_index.operation(bar.op).filter(|_| bar.status == ResponseStatus::Ok)?;
        if let Some((end, Outcome::Ok { values, .. })) = &request.ended {
            Some((request, end.at, values))
        } else {
            None
        }
    };
    let overlap = |one: &RequestBar, other: &RequestBar| {
        let ((read, read_end, values), (write, write_end, _)) = (answered(one)?, answered(other)?);
        let may_miss = match &write.operation.update {
            Update::Write(value) => !values.contains(value),
            update => matches!(update, Update::Add(_)),
        };
        let is_concurrent = read.invoked_at < write_end && write.invoked_at < read_end && one.lane != other.lane;
        (read.operation.update.is_read() && read.operation.key == write.operation.key && may_miss && is_concurrent)
            .then(|| Overlap {
                left: one.left.max(other.left),
                right: one.right.min(other.right),
                top: one.top.min(other.top),
                bottom: (one.top + one.height).max(other.top + other.height),
            })
    };
    recent.iter().flat_map(|read| recent.iter().filter_map(move |write| overlap(read, write))).collect()
}
