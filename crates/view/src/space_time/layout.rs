//! Lays out a space-time diagram as paths and texts. Time runs to the right, or downwards on a narrow sheet.

mod cards;
mod geometry;
mod labels;
mod regions;
mod shapes;

use netsplit_sim::base::{NodeId, NodeSet, SimTime};

use super::editing::{Spot, Target};
use super::{Arrow, ArrowEnd, Band, Event, EventId, Form, SpaceTime, Tone};
pub use geometry::Sheet;
use geometry::{Geometry, Point};
use labels::Labels;
pub use shapes::{Measure, Rect, Shape, sample};
use shapes::{arrow, chip, circle, line, text};

/// A diagram as it is drawn.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Picture {
    /// From the back to the front.
    pub shapes: Vec<Shape>,
    /// What each event covers, by its index.
    pub events: Vec<(EventId, Rect)>,
    /// What the texts beside the events and on the arrows cover.
    pub labels: Vec<Rect>,
    geometry: Geometry,
}

/// What the user is doing, and what a lesson points at.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Marks {
    /// The events of an edit that hasn't been made yet.
    pub drafted: Vec<EventId>,
    /// The point from which the user is about to send a message.
    pub source: Option<Spot>,
    /// Where the keyboard is.
    pub cursor: Option<Target>,
    /// The nodes whose lines are highlighted.
    pub highlighted: NodeSet,
}

impl Picture {
    #[must_use]
    pub fn of(diagram: &SpaceTime, sheet: Sheet, marks: &Marks, measure: Measure<'_>) -> Self {
        let geometry = Geometry::new(diagram, sheet, measure);
        let events = (0..diagram.events.len()).map(|at| (diagram.events[at].id, geometry.event_rect(at))).collect();
        let mut painter = Painter { diagram, marks, geometry: &geometry, shapes: Vec::new() };
        let mut labels = Labels::new(&geometry, measure);
        regions::draw(diagram, &geometry, &mut painter.shapes, &mut labels);
        marks
            .highlighted
            .iter()
            .filter(|node| node.slot() < diagram.lines.len())
            .for_each(|node| painter.spotlight(node));
        diagram.bands.iter().for_each(|band| painter.band(band));
        (0..diagram.lines.len()).for_each(|slot| painter.process(NodeId::from_slot(slot), &mut labels));
        let segments: Vec<_> = diagram.arrows.iter().map(|arrow| painter.message(arrow)).collect();
        diagram.events.iter().enumerate().for_each(|(at, event)| painter.event(at, event));
        painter.pointers();
        let mut shapes = painter.shapes;
        cards::draw(diagram, &geometry, &mut shapes, &mut labels);
        let labels = labels.place(diagram, &segments, marks, &mut shapes);
        Self { shapes, events, labels, geometry }
    }

    /// Whether time runs downwards.
    #[must_use]
    pub fn is_upright(&self) -> bool {
        self.geometry.is_upright
    }

    /// The point on the nearest line.
    #[must_use]
    pub fn spot_at(&self, x: f64, y: f64) -> Spot {
        self.geometry.spot_at(Point { x, y }).0
    }

    /// What is under a pointer that reaches this far.
    #[must_use]
    pub fn target_at(&self, x: f64, y: f64, reach: f64) -> Option<Target> {
        let distance = |(_, rect): &&(EventId, Rect)| rect.distance_to(Point { x, y });
        let nearest = self.events.iter().min_by(|a, b| distance(a).total_cmp(&distance(b)));
        let (spot, away) = self.geometry.spot_at(Point { x, y });
        let event = nearest.filter(|it| distance(it) <= reach).map(|(id, _)| Target::Event(*id));
        event.or((away <= 20.0 + reach).then_some(Target::Line(spot)))
    }

    /// The middle of a spot, in pixels.
    #[must_use]
    pub fn position(&self, spot: Spot) -> (f64, f64) {
        let point = self.geometry.point(self.geometry.along(spot.at), spot.node);
        (point.x, point.y)
    }
}

struct Painter<'a> {
    diagram: &'a SpaceTime,
    marks: &'a Marks,
    geometry: &'a Geometry,
    shapes: Vec<Shape>,
}

impl Painter<'_> {
    fn is_drafted(&self, event: usize) -> bool {
        self.marks.drafted.contains(&self.diagram.events[event].id)
    }

    fn band(&mut self, band: &Band) {
        let (it, node) = (self.geometry, self.diagram.events[band.from].node);
        let end = band.to.map_or_else(|| it.reached(self.diagram, node), |event| it.places[event]);
        let class = format!("band {}{}", band.tone.class(), if band.is_faint { " faint" } else { "" });
        self.shapes.push(line(class, it.event_point(band.from), it.point(end, node)));
    }

    /// A frame around a node's disc and line.
    fn spotlight(&mut self, node: NodeId) {
        let it = self.geometry;
        let (from, to) = (it.point(it.start - it.radius - 4.0, node), it.point(it.end - it.radius - 4.0, node));
        let between = Rect::around(from.towards(to, 0.5), (to.x - from.x).abs(), (to.y - from.y).abs());
        self.shapes.push(shapes::rounded("line-spotlight", between.grown(it.radius + 4.0), it.radius + 4.0));
    }

    /// A node's line, and its disc.
    fn process(&mut self, node: NodeId, labels: &mut Labels<'_>) {
        let it = self.geometry;
        let (centre, radius) = (it.point(it.start - it.radius - 4.0, node), it.radius);
        self.shapes.push(line("process", it.point(it.start, node), it.point(it.end, node)));
        self.shapes.extend((it.spacing() >= 2.0 * radius + 8.0).then(|| circle("halo", centre, radius + 4.0)));
        self.shapes.push(circle("disc", centre, radius));
        labels.keep_clear(Rect::around(centre, 2.0 * radius, 2.0 * radius));
        let is_small = radius < 24.0;
        match &self.diagram.lines[node.slot()].initial {
            // There is room for only one line of text.
            Some(_) if radius < 17.0 => self.shapes.push(text("calm on-hue tiny strong", centre, &node.to_string())),
            Some(initial) => self.shapes.extend([
                text(
                    if is_small { "calm on-hue tiny strong" } else { "calm on-hue large" },
                    centre.moved(0.0, -4.0),
                    initial,
                ),
                text("calm on-hue tiny", centre.moved(0.0, if is_small { 9.0 } else { 14.0 }), &node.to_string()),
            ]),
            None => self.shapes.push(text(
                if is_small { "calm on-hue strong" } else { "calm on-hue huge" },
                centre,
                &node.to_string(),
            )),
        }
    }

    /// Draws a message, and returns its two ends.
    fn message(&mut self, message: &Arrow) -> (Point, Point) {
        let (it, sent) = (self.geometry, self.diagram.events[message.from].at);
        let (origin, left_at) = (it.event_point(message.from), it.places[message.from]);
        let towards = |at: SimTime| {
            it.point(it.along(at).clamp(left_at + geometry::LEAD, it.end + geometry::LEAD), message.id.to)
        };
        let (target, share) = match message.end {
            ArrowEnd::At(event) => (it.event_point(event), 1.0),
            ArrowEnd::InFlight(due) => {
                let share = self.diagram.now.since(sent).0 as f64 / due.since(sent).0.max(1) as f64;
                (towards(due), share.min(0.9))
            }
            // It ends between two lines, so that it can't be taken for an arrival at a third.
            ArrowEnd::Lost(at) => {
                (towards(at + at.since(sent)), 0.55 / f64::from(message.id.to.0.abs_diff(message.id.from.0)))
            }
        };
        let from = it.event_rect(message.from).exit_towards(target, 1.5);
        let to = match message.end {
            ArrowEnd::At(event) => it.event_rect(event).exit_towards(origin, 3.5),
            _ => from.towards(target, share),
        };
        let is_drafted =
            self.is_drafted(message.from) || matches!(message.end, ArrowEnd::At(event) if self.is_drafted(event));
        let look = if is_drafted {
            " draft"
        } else if message.is_faint {
            " faint"
        } else {
            ""
        };
        let class = format!("arrow {}{look}", message.tone.class());
        match message.end {
            ArrowEnd::Lost(_) => self.shapes.extend([line(class, from, to), shapes::cross(to)]),
            _ => self.shapes.extend(arrow(&class, from, to, target)),
        }
        (from, to)
    }

    fn event(&mut self, index: usize, event: &Event) {
        let (rect, is_selected) = (self.geometry.event_rect(index), self.diagram.selected == Some(index));
        let (centre, tone) = (rect.centre(), event.tone.class());
        let look = if self.is_drafted(index) { " draft" } else { "" };
        match &event.form {
            Form::Dot => {
                let is_picked = is_selected && event.name.is_some();
                let class = if is_picked { "event picked".to_owned() } else { format!("event {tone}") };
                self.shapes.push(shapes::rounded(class + look, rect, rect.height / 2.0));
                let class = if is_picked && look.is_empty() { "strong on-ink" } else { "strong" };
                let class = if event.tone == Tone::Plain || !look.is_empty() { class } else { "strong on-ink" };
                self.shapes.extend(event.name.map(|name| text(class, centre.moved(0.0, -0.5), &name.to_string())));
            }
            Form::Handle => self.shapes.push(shapes::rounded(format!("event {tone}{look}"), rect, 4.0)),
            Form::Chip(label) => {
                self.shapes.extend(chip(rect, &format!("{tone}{look}"), label, self.geometry.is_compact))
            }
            Form::Tick => {
                let (along, across) = (self.geometry.places[index], self.geometry.across(event.node));
                let [a, b] = [-8.0, 8.0].map(|by| self.geometry.at(along, across + by));
                self.shapes.push(line(format!("arrow {tone}{look}"), a, b));
            }
        }
        if is_selected {
            self.shapes
                .push(shapes::brackets("selection", rect.grown(if self.geometry.is_compact { 4.0 } else { 7.0 })));
        }
    }

    /// The point from which a message is about to be sent, and the keyboard's place.
    fn pointers(&mut self) {
        let it = self.geometry;
        let point = |spot: Spot| it.point(it.along(spot.at), spot.node);
        self.shapes.extend(self.marks.source.map(|spot| circle("event draft", point(spot), 7.5)));
        let cursor = self.marks.cursor.and_then(|target| match target {
            Target::Event(id) => self.diagram.find(id).map(|event| it.event_rect(event)),
            Target::Line(spot) => Some(Rect::around(point(spot), 10.0, 10.0)),
        });
        self.shapes.extend(cursor.map(|rect| shapes::rounded("cursor", rect.grown(4.0), 9.0)));
    }
}
