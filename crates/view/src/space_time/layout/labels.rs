//! Finds room for the texts beside events, on arrows and along bands. A text that would cover another is left out.

use super::Marks;
use super::geometry::{Geometry, Point};
use super::shapes::{Measure, Rect, Shape, rounded, text};
use crate::space_time::{Band, SpaceTime, Tone};

pub(super) struct Labels<'a> {
    geometry: &'a Geometry,
    measure: Measure<'a>,
    /// What no label may cover.
    taken: Vec<Rect>,
    placed: Vec<Rect>,
}

impl<'a> Labels<'a> {
    pub(super) fn new(geometry: &'a Geometry, measure: Measure<'a>) -> Self {
        let taken = (0..geometry.places.len()).map(|event| geometry.event_rect(event)).collect();
        Self { geometry, measure, taken, placed: Vec::new() }
    }

    pub(super) fn width(&self, text: &str, size: f64, is_bold: bool) -> f64 {
        (self.measure)(text, size, is_bold)
    }

    pub(super) fn keep_clear(&mut self, rect: Rect) {
        self.taken.push(rect);
    }

    /// A text that has a place of its own.
    pub(super) fn caption(&mut self, class: &str, at: Point, words: &str) -> Shape {
        let width = self.width(words, 13.0, true);
        let shift = if class.contains("start") {
            0.5
        } else if class.contains("end") {
            -0.5
        } else {
            0.0
        };
        self.keep_clear(Rect::around(at.moved(shift * width, 0.0), width, 16.0));
        text(class, at, words)
    }

    /// Adds the labels, the most important first. `arrows` has the ends of each message. Returns what they cover.
    pub(super) fn place(
        mut self,
        diagram: &SpaceTime,
        arrows: &[(Point, Point)],
        marks: &Marks,
        shapes: &mut Vec<Shape>,
    ) -> Vec<Rect> {
        let is_drafted = |event: usize| marks.drafted.contains(&diagram.events[event].id);
        let rank = |event: &usize| {
            (diagram.selected != Some(*event), diagram.events[*event].name.is_none() && !is_drafted(*event))
        };
        let mut order: Vec<usize> = (0..diagram.events.len()).collect();
        netsplit_sim::base::sort_by_key(&mut order, rank);
        for index in order {
            shapes.extend(self.beside_event(diagram, index, is_drafted(index), arrows));
        }
        // A coloured tag says more than "marker" does for the third time.
        let mut order: Vec<usize> = (0..arrows.len()).collect();
        netsplit_sim::base::sort_by_key(&mut order, |at| diagram.arrows[*at].tone == Tone::Third);
        for at in order {
            let message = &diagram.arrows[at];
            let others = [&arrows[..at], &arrows[at + 1..]].concat();
            shapes.extend(
                message
                    .tag
                    .as_ref()
                    .and_then(|tag| self.on_arrow(tag, message.tone, arrows[at], &others))
                    .into_iter()
                    .flatten(),
            );
        }
        shapes.extend(diagram.bands.iter().rev().filter_map(|band| self.along_band(diagram, band, arrows)));
        self.placed
    }

    /// Takes the first of the free places that the fewest arrows cross.
    fn take(&mut self, places: impl Iterator<Item = Rect>, arrows: &[(Point, Point)]) -> Option<Rect> {
        let sheet = self.geometry.sheet;
        let is_inside = |it: &Rect| {
            it.left >= 2.0
                && it.top >= Geometry::CONTROLS
                && it.left + it.width <= sheet.width - 2.0
                && it.top + it.height <= sheet.height - 2.0
        };
        let crossings = |rect: &Rect| {
            let crosses = |(from, to): &&(Point, Point)| {
                (0..=40).any(|at| rect.distance_to(from.towards(*to, f64::from(at) / 40.0)) < 6.0)
            };
            arrows.iter().filter(crosses).count()
        };
        let free = places.filter(is_inside).filter(|rect| self.taken.iter().all(|other| !other.overlaps(*rect)));
        let rect = free.min_by_key(crossings)?;
        self.taken.push(rect);
        self.placed.push(rect);
        Some(rect)
    }

    /// The sides of a line, the preferred one first: the outer side of an outer line.
    fn sides(&self, diagram: &SpaceTime, event: usize) -> [f64; 2] {
        let slot = diagram.events[event].node.slot();
        if slot + 1 == diagram.lines.len() { [1.0, -1.0] } else { [-1.0, 1.0] }
    }

    fn beside_event(
        &mut self,
        diagram: &SpaceTime,
        index: usize,
        is_drafted: bool,
        arrows: &[(Point, Point)],
    ) -> Option<Shape> {
        let (it, event) = (self.geometry, &diagram.events[index]);
        let (label, is_strong) = (event.label.as_ref()?, event.name.is_some());
        let (size, font) = match (is_strong, it.is_compact) {
            (true, false) => (15.0, "large"),
            (true, true) => (12.0, "tiny strong"),
            (false, false) => (13.0, ""),
            (false, true) => (12.0, "tiny"),
        };
        let (width, height) = (self.width(label, size, is_strong) + 4.0, size + 1.0);
        // A text that reaches across the next line would seem to belong to that line.
        if it.is_upright && width > 1.5 * it.spacing() && diagram.lines.len() > 4 && diagram.selected != Some(index) {
            return None;
        }
        let margin = match (diagram.selected == Some(index), it.is_compact) {
            (true, false) => 17.0,
            (true, true) => 6.0,
            (false, false) => 7.0,
            (false, true) => 2.0,
        };
        let around = it.event_rect(index).grown(margin);
        let (away, slide) = if it.is_upright {
            ((around.width + width) / 2.0, 7.0)
        } else {
            ((around.height + height) / 2.0, width / 2.5)
        };
        let (sides, across) = (self.sides(diagram, index), it.across(event.node));
        let places = [0.0, -slide, slide].into_iter().flat_map(|by| {
            sides.map(|side| Rect::around(it.at(it.places[index] + by, across + side * away), width, height))
        });
        let found = self.take(places, arrows);
        // The selected event's label is shown even if it covers something.
        let forced = (diagram.selected == Some(index))
            .then(|| Rect::around(it.at(it.places[index], across + sides[0] * away), width, height));
        let colour = match event.tone {
            _ if is_drafted => "toned tone-wait".to_owned(),
            _ if is_strong => String::new(),
            Tone::Plain | Tone::Third => String::new(),
            tone => format!("hued {}", tone.class()),
        };
        Some(text(&format!("{colour} {font}"), found.or(forced)?.centre(), label))
    }

    fn on_arrow(
        &mut self,
        tag: &str,
        tone: Tone,
        (from, to): (Point, Point),
        others: &[(Point, Point)],
    ) -> Option<[Shape; 2]> {
        let is_compact = self.geometry.is_compact;
        let (width, height) =
            (self.width(tag, 12.0, true) + if is_compact { 8.0 } else { 18.0 }, if is_compact { 17.0 } else { 24.0 });
        let places =
            [0.5, 0.4, 0.6, 0.3, 0.7].into_iter().map(|share| Rect::around(from.towards(to, share), width, height));
        // It must leave the arrow's head in view.
        let rect = self.take(places.filter(|rect| rect.distance_to(to) > 9.0), others)?;
        let class = tone.class();
        Some([
            rounded(format!("chip {class}"), rect, 12.0),
            text(&format!("{class} on-hue tiny strong"), rect.centre(), tag),
        ])
    }

    fn along_band(&mut self, diagram: &SpaceTime, band: &Band, arrows: &[(Point, Point)]) -> Option<Shape> {
        let (it, caption) = (self.geometry, band.caption.as_ref().filter(|_| !self.geometry.is_upright)?);
        let (node, from) = (diagram.events[band.from].node, it.places[band.from]);
        let to = band.to.map_or_else(|| it.reached(diagram, node), |event| it.places[event]);
        let size = if band.is_faint || it.is_compact { 12.0 } else { 13.0 };
        let width = self.width(caption, size, !band.is_faint);
        let (start, end) = (from - 14.0 + width / 2.0, to + 6.0 - width / 2.0);
        let (best, other, away) = if band.is_faint { (end, start, 23.0) } else { (start, end, 29.0) };
        let middles = [best, other, best.midpoint(other), end + 20.0, end + 40.0];
        let sides = self.sides(diagram, band.from);
        let places = middles
            .into_iter()
            .flat_map(|along| sides.map(|side| Rect::around(it.at(along, it.across(node) + side * away), width, 15.0)));
        let colour = if band.is_faint { "mute".to_owned() } else { format!("lead hued {}", band.tone.class()) };
        let font = if size < 13.0 { " tiny" } else { "" };
        Some(text(&format!("{colour}{font}"), self.take(places, arrows)?.centre(), caption))
    }
}
