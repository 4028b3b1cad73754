//! Where the lines and events of a diagram are. Positions are *along* the time axis and *across* it, in pixels.

use netsplit_sim::base::{NodeId, SimTime};

use super::cards;
use super::shapes::{Measure, Rect};
use crate::space_time::editing::Spot;
use crate::space_time::{ArrowEnd, Event, Form, Shading, SpaceTime};

/// The least distance along the axis between the two ends of a message.
pub(super) const LEAD: f64 = 8.0;

/// With more lines than this, marks are small and the lines take the whole sheet.
const ROOMY_LINES_MAX: usize = 5;

/// The sheet's size in pixels, and the time at which its axis ends.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Sheet {
    pub width: f64,
    pub height: f64,
    pub end: SimTime,
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct Point {
    pub(super) x: f64,
    pub(super) y: f64,
}

impl Point {
    pub(super) fn moved(self, x: f64, y: f64) -> Self {
        Self { x: self.x + x, y: self.y + y }
    }

    pub(super) fn towards(self, other: Self, share: f64) -> Self {
        self.moved((other.x - self.x) * share, (other.y - self.y) * share)
    }

    pub(super) fn distance(self, other: Self) -> f64 {
        let (x, y) = (other.x - self.x, other.y - self.y);
        (x * x + y * y).sqrt()
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Geometry {
    pub(super) sheet: Sheet,
    pub(super) is_upright: bool,
    /// Whether marks and texts are smaller than usual.
    pub(super) is_compact: bool,
    /// The radius of a node's disc.
    pub(super) radius: f64,
    /// Where the lines begin and end.
    pub(super) start: f64,
    pub(super) end: f64,
    /// Where each line is across the axis.
    lines: Vec<f64>,
    /// Where each event is along the axis.
    pub(super) places: Vec<f64>,
    /// Each event's node, width and height.
    boxes: Vec<(NodeId, f64, f64)>,
}

impl Geometry {
    /// The height of the row of controls at the top of the sheet.
    pub(super) const CONTROLS: f64 = 46.0;

    pub(super) fn new(diagram: &SpaceTime, sheet: Sheet, measure: Measure<'_>) -> Self {
        let Sheet { width, height, .. } = sheet;
        let is_upright = width < 480.0 && height > 220.0;
        let is_crowded = diagram.lines.len() > ROOMY_LINES_MAX;
        let is_compact = is_upright || is_crowded || width < 640.0 || height < 330.0;
        let mut it = Self { sheet, is_upright, is_compact, ..Self::default() };
        let (count, foot) = (diagram.lines.len() as f64, cards::foot_height(diagram, is_compact));
        let (first, last) = if is_upright {
            (width / count / 2.0 + 4.0, width - width / count / 2.0 - 4.0)
        } else if is_crowded {
            (Self::CONTROLS + 30.0, height - foot.max(20.0) - 24.0)
        } else if diagram.sum.is_some() {
            ((0.168 * height).max(Self::CONTROLS + 22.0), height - foot - (0.14 * height).min(70.0))
        } else {
            ((0.28 * height).max(Self::CONTROLS + 28.0), height - (0.18 * height).max(foot + 22.0))
        };
        let spacing = (last - first).max(20.0) / (count - 1.0).max(1.0);
        it.lines = (0..diagram.lines.len()).map(|slot| first + spacing * slot as f64).collect();
        let has_initial = diagram.lines.iter().any(|line| line.initial.is_some());
        it.radius =
            if is_compact { if has_initial { 19.0 } else { 15.0 } } else { (spacing / 2.0 - 6.0).clamp(19.0, 28.0) };
        if is_crowded {
            it.radius = it.radius.min(spacing / 2.0 - 1.0).max(10.0);
        }
        let before = if is_upright {
            Self::CONTROLS + 4.0
        } else if is_compact {
            12.0
        } else {
            28.0
        };
        it.start = before + 2.0 * it.radius + 4.0;
        let after = cards::result_grid(diagram, &it)
            .map_or(0.0, |grid| if is_upright { grid.height + 4.0 } else { grid.width });
        it.end = if is_upright { height - foot - 10.0 } else { width - 22.0 } - after;
        it.end = it.end.max(it.start + 40.0);
        let event_box = |(at, event): (usize, &Event)| {
            let (width, height) = it.event_size(event, diagram.selected == Some(at), measure);
            (event.node, width, height)
        };
        it.boxes = diagram.events.iter().enumerate().map(event_box).collect();
        it.places = it.spread(diagram);
        it
    }

    /// An event's width and height.
    fn event_size(&self, event: &Event, is_selected: bool, measure: Measure<'_>) -> (f64, f64) {
        match (&event.form, event.name.map(String::from)) {
            (Form::Dot, None) if self.is_compact => (12.0, 12.0),
            (Form::Dot, None) => (15.0, 15.0),
            (Form::Dot, Some(name)) => {
                let height = if self.is_compact {
                    19.0
                } else if is_selected {
                    26.0
                } else {
                    24.0
                };
                (if name.len() > 1 { (measure(&name, 13.0, true) + 8.0).max(height) } else { height }, height)
            }
            (Form::Chip(text), _) if self.is_compact => (measure(text, 12.0, true) + 14.0, 20.0),
            (Form::Chip(text), _) => (measure(text, 15.0, true) + 22.0, 30.0),
            (Form::Tick, _) => (12.0, 12.0),
            (Form::Handle, _) if self.is_upright => (26.0, 12.0),
            (Form::Handle, _) => (12.0, 26.0),
        }
    }

    /// Places each event at its time, but moves it as far as it takes to keep it clear of its neighbours and after its causes.
    fn spread(&self, diagram: &SpaceTime) -> Vec<f64> {
        let half = |event: usize| if self.is_upright { self.boxes[event].2 } else { self.boxes[event].1 } / 2.0;
        // Each is an earlier event, a later one, and the least distance between them, in the order of the later ones.
        let mut gaps = Vec::new();
        for (at, event) in diagram.events.iter().enumerate() {
            let previous = diagram.events[..at].iter().rposition(|other| other.node == event.node);
            gaps.extend(
                previous.map(|before| (before, at, half(before) + half(at) + if self.is_compact { 3.0 } else { 12.0 })),
            );
            gaps.extend(diagram.arrows.iter().filter(|it| it.end == ArrowEnd::At(at)).map(|it| (it.from, at, LEAD)));
        }
        let mut places: Vec<f64> = diagram.events.iter().map(|event| self.along(event.at)).collect();
        (0..places.len()).for_each(|at| places[at] = places[at].max(self.start + half(at) + 2.0));
        gaps.iter().for_each(|&(a, b, gap)| places[b] = places[b].max(places[a] + gap));
        (0..places.len()).for_each(|at| places[at] = places[at].min(self.end - half(at)));
        gaps.iter().rev().for_each(|&(a, b, gap)| places[a] = places[a].min(places[b] - gap));
        // Where even that leaves no room, events overlap but keep their order.
        let excess = (0..places.len()).map(|at| self.start + half(at) - places[at]).fold(0.0, f64::max);
        if excess > 0.0 {
            let lowest = places.iter().copied().fold(self.end, f64::min);
            let scale = (self.end - self.start - 10.0) / (self.end - lowest).max(self.end - self.start);
            places.iter_mut().for_each(|place| *place = self.end - (self.end - *place) * scale);
        }
        places
    }

    /// Where a time is along the axis.
    pub(super) fn along(&self, at: SimTime) -> f64 {
        self.start + (self.end - self.start) * (at.0 as f64 / self.sheet.end.0.max(1) as f64)
    }

    pub(super) fn across(&self, node: NodeId) -> f64 {
        self.lines[node.slot()]
    }

    /// The distance between two lines.
    pub(super) fn spacing(&self) -> f64 {
        self.lines.get(1).map_or(0.0, |second| second - self.lines[0])
    }

    /// The sheet's size along the axis and across it.
    pub(super) fn extent(&self) -> (f64, f64) {
        let Sheet { width, height, .. } = self.sheet;
        if self.is_upright { (height, width) } else { (width, height) }
    }

    pub(super) fn at(&self, along: f64, across: f64) -> Point {
        if self.is_upright { Point { x: across, y: along } } else { Point { x: along, y: across } }
    }

    pub(super) fn point(&self, along: f64, node: NodeId) -> Point {
        self.at(along, self.across(node))
    }

    pub(super) fn event_point(&self, event: usize) -> Point {
        self.point(self.places[event], self.boxes[event].0)
    }

    pub(super) fn event_rect(&self, event: usize) -> Rect {
        Rect::around(self.event_point(event), self.boxes[event].1, self.boxes[event].2)
    }

    /// How far a node's line has been run: to the cursor, and beyond all its events.
    pub(super) fn reached(&self, diagram: &SpaceTime, node: NodeId) -> f64 {
        let own = diagram.events.iter().zip(&self.places).filter(|(event, _)| event.node == node);
        own.map(|(_, place)| place + LEAD).fold(self.along(diagram.now), f64::max).min(self.end)
    }

    /// Where a deadline is drawn: with the events that happen at it.
    pub(super) fn deadline(&self, diagram: &SpaceTime) -> Option<(f64, &'static str)> {
        let Shading::Deadline(at, name) = diagram.shading else { return None };
        (at <= self.sheet.end).then(|| (self.along(at), name))
    }

    /// The nearest point on a line, and how far away it is.
    pub(super) fn spot_at(&self, point: Point) -> (Spot, f64) {
        let (along, across) = if self.is_upright { (point.y, point.x) } else { (point.x, point.y) };
        let away = |slot: &usize| (self.lines[*slot] - across).abs();
        let slot = (0..self.lines.len()).min_by(|a, b| away(a).total_cmp(&away(b))).unwrap_or(0);
        let share = ((along - self.start) / (self.end - self.start)).clamp(0.0, 1.0);
        let beyond = (self.start - along).max(along - self.end) * 3.0;
        let spot = Spot { node: NodeId::from_slot(slot), at: SimTime((share * self.sheet.end.0 as f64) as u64) };
        (spot, self.lines.get(slot).map_or(f64::MAX, |_| away(&slot).max(beyond)))
    }
}
