//! The cable opened into lanes: one for each server and each person, with the messages between them. It has the cable's scale and
//! colours, and may be enlarged. A pure function of what may be shown of a run. Owns places, in CSS pixels; knows nothing of the DOM.

mod axis;
mod hit;
mod lines;

pub use hit::Touched;
pub use lines::{Line, LineEnd};

use std::fmt::Write;

use netsplit_sim::base::{ClientId, Endpoint, NodeId, SimTime};

use crate::chronicle::{Broken, Stamp, Standing};
use crate::stage::Hue;
use crate::time_cable::{Answer, Grouping, Scale, Sight, Strand, Tints, Word, groupings, place_answers, rows};

/// The visible part.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Window {
    pub width: f64,
    pub height: f64,
    /// At 1, the whole run is visible.
    pub zoom: f64,
    /// How much is hidden on the left.
    pub left: f64,
}

/// A lane.
#[derive(Clone, Debug, PartialEq)]
pub struct Lane {
    pub end: Endpoint,
    pub name: String,
    pub y: f64,
}

/// What a server's lane shows besides its value.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Span {
    pub lane: usize,
    pub from: f64,
    pub until: f64,
    pub what: SpanOf,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SpanOf {
    /// The server leads, or believes so.
    Leads,
    Down,
    Paused,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Lanes {
    /// From top to bottom: the people of the first side, the servers, the other people.
    pub lanes: Vec<Lane>,
    /// What each server holds, by colours.
    pub ribbons: Vec<Strand>,
    pub spans: Vec<Span>,
    /// Where the network is cut.
    pub cuts: Vec<(f64, f64)>,
    pub lines: Vec<Line>,
    pub answers: Vec<Answer>,
    /// Times below, the turning points first.
    pub times: Vec<Word>,
}

/// The height of the times below the lanes.
pub const BELOW: f64 = 24.0;

impl Lanes {
    /// The lanes with their scale. `measure` is the width of a text in the labels' font.
    #[must_use]
    pub fn of(sight: &Sight<'_>, window: Window, measure: &dyn Fn(&str) -> f64) -> (Self, Scale) {
        let groupings = groupings(sight);
        let scale = Scale::of(sight, &groupings);
        if groupings[0].groups.is_empty() {
            return (Self::default(), scale);
        }
        let tints = Tints::of(sight, &groupings);
        let whole = window.width * window.zoom;
        let x = |time: SimTime| scale.share(time) * whole - window.left;
        let lanes = lanes(sight, &groupings, window.height - BELOW);
        let place = |end: Endpoint| lanes.iter().position(|lane| lane.end == end);
        let people: Vec<usize> =
            (0..groupings[0].homes.len()).map(|client| place(ClientId(client as u8).into()).unwrap_or(0)).collect();
        let end = x(sight.through);
        let cuts = groupings.iter().enumerate().filter(|(_, it)| it.is_parted());
        let cuts = cuts.map(|(at, it)| (x(it.from), groupings.get(at + 1).map_or(end, |next| x(next.from))));
        let seen = (scale.time_at(window.left / whole), scale.time_at((window.left + window.width) / whole));
        let shown = Self {
            ribbons: ribbons(&lanes, &tints, &x, end.min(window.width)),
            spans: spans(sight, &place, &x),
            cuts: cuts.collect(),
            lines: lines::lines(sight, &lanes, &x, seen),
            answers: place_answers(sight, &tints, &people, [0.0; 2], window.width, &x, measure),
            times: axis::times(&scale, &groupings, window, seen, &x, measure),
            lanes,
        };
        (shown, scale)
    }
}

fn lanes(sight: &Sight<'_>, groupings: &[Grouping], height: f64) -> Vec<Lane> {
    let order = groupings.iter().find(|it| it.is_parted()).unwrap_or(&groupings[0]);
    let rows = rows(groupings);
    let people = |row: usize| {
        let there = (0..rows.len()).filter(|client| rows[*client] == row).map(|client| ClientId(client as u8).into());
        there.collect::<Vec<Endpoint>>()
    };
    let groups = order.groups.iter().map(|group| group.iter().map(NodeId::into).collect());
    let all: Vec<Vec<Endpoint>> = std::iter::once(people(0)).chain(groups).chain([people(1)]).collect();
    // Half a lane more between two groups.
    let count = all.iter().map(Vec::len).sum::<usize>() as f64 + 0.5 * (order.groups.len() - 1) as f64;
    let pitch = height / count.max(1.0);
    let (mut lanes, mut y) = (Vec::new(), pitch / 2.0);
    for (at, group) in all.into_iter().enumerate() {
        if (2..=order.groups.len()).contains(&at) {
            y += pitch / 2.0;
        }
        for end in group {
            lanes.push(Lane { end, name: sight.names.endpoint(end), y });
            y += pitch;
        }
    }
    lanes
}

fn ribbons(lanes: &[Lane], tints: &Tints, x: &dyn Fn(SimTime) -> f64, end: f64) -> Vec<Strand> {
    let mut ribbons: Vec<Strand> = Vec::new();
    for lane in lanes {
        let Some(node) = lane.end.node() else { continue };
        let tints = tints.node(node);
        for (at, tint) in tints.iter().enumerate() {
            let (from, until) = (x(tint.from).max(0.0), tints.get(at + 1).map_or(end, |next| x(next.from).min(end)));
            if until - from < 0.2 {
                continue;
            }
            let is_same = |it: &Strand| (it.hue, it.is_firm) == (tint.hue, tint.is_firm);
            let place = ribbons.iter().position(is_same).unwrap_or_else(|| {
                ribbons.push(Strand { hue: tint.hue, is_firm: tint.is_firm, path: String::new() });
                ribbons.len() - 1
            });
            let _ = write!(ribbons[place].path, "M{from:.1} {:.1}H{until:.1}", lane.y);
        }
    }
    netsplit_sim::base::sort_by_key(&mut ribbons, |ribbon: &Strand| ribbon.hue != Hue::Calm);
    ribbons
}

/// Who leads, and which processes do not run.
fn spans(sight: &Sight<'_>, place: &dyn Fn(Endpoint) -> Option<usize>, x: &dyn Fn(SimTime) -> f64) -> Vec<Span> {
    let reigns = sight.chronicle.reigns().iter().take_while(|reign| sight.knows(&reign.from));
    let reigns = reigns.filter(|reign| reign.standing == Standing::Leader);
    let reigns = reigns.map(|reign| (reign.node, reign.from, reign.until, SpanOf::Leads));
    let outages = sight.chronicle.outages().iter().take_while(|outage| sight.knows(&outage.from));
    let outages = outages.filter_map(|outage| match outage.what {
        Broken::Down(node) => Some((node, outage.from, outage.until, SpanOf::Down)),
        Broken::Paused(node) => Some((node, outage.from, outage.until, SpanOf::Paused)),
        Broken::Link { .. } | Broken::Partition(_) => None,
    });
    let span = |(node, from, until, what): (NodeId, Stamp, Option<Stamp>, SpanOf)| {
        let end = until.filter(|until| sight.knows(until)).map_or(sight.through, |until| until.at);
        let lane = place(node.into()).filter(|_| sight.seen_by.is_at(node.into()))?;
        Some(Span { lane, from: x(from.at), until: x(end), what })
    };
    reigns.chain(outages).filter_map(span).collect()
}
