//! The labels on the map: the places of nodes and clients, round-trip times on links during a drag, and other regions
//! where there is room. A label never covers a node, a card, another label or the end of a stub.

use netsplit_sim::base::{Endpoint, NodeId};
use netsplit_sim::sim::Contact;

use super::{MapFrame, RoundTrips, format_whole_ms};
use crate::layout::projection::{project_site, region_positions};
use crate::layout::{Layout, NodeLayout, Point, Rect};

/// The height of a label that is drawn as a pill, in pixels.
const PILL_HEIGHT: f32 = 22.0;

/// The padding and border of a pill, left and right together.
const PILL_PADDING: f32 = 18.0;

/// With more nodes than this, only the links of one node show their round-trip times.
const MAX_FULLY_TIMED_NODES: usize = 4;

/// What a label on the map names.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum LabelKind {
    /// A place with a node or client.
    Used,
    /// The round-trip time of a link.
    RoundTrip,
    /// A region that nothing is in, with the position of its dot.
    Region(Point),
}

/// A label on the map.
#[derive(Clone, Debug, PartialEq)]
pub struct MapLabel {
    pub kind: LabelKind,
    pub text: String,
    /// What follows the text in a lighter type, such as "86 ms behind".
    pub note: String,
    pub rect: Rect,
}

/// The name of a place as the map prints it. Beside Virginia, "Washington" alone would be taken for the capital.
#[must_use]
pub fn place_name(name: &str) -> &str {
    if name == "Washington" { "Washington State" } else { name }
}

/// The labels placed so far.
struct Labels<'a> {
    layout: &'a Layout,
    /// What else lies on the map.
    taken: &'a [Rect],
    placed: Vec<MapLabel>,
}

impl Labels<'_> {
    /// Whether the layout has room at `rect`, and that overlaps nothing in `taken`.
    fn is_free(&self, rect: Rect) -> bool {
        self.layout.has_room_at(rect) && !self.taken.iter().any(|other| other.overlaps(rect))
    }

    /// Whether the place of a label around `centre` is free, and `margin` away from other labels.
    fn fits(&self, label: &MapLabel, centre: Point, margin: f32) -> bool {
        let rect = Rect::around(centre, label.rect.width, label.rect.height);
        self.is_free(rect) && self.placed.iter().all(|other| !other.rect.grown(margin, margin).overlaps(rect))
    }

    /// Whether a client's connection runs through a rectangle. A time there would seem to be the connection's.
    fn is_on_a_connection(&self, rect: Rect) -> bool {
        let mut curves = self.layout.clients.iter().filter_map(|client| client.curve);
        curves.any(|curve| (0..=32_u8).any(|at| rect.grown(6.0, 6.0).contains(curve.point_at(f32::from(at) / 32.0))))
    }

    /// Adds a label at the first of the `centres` that is free, and `margin` away from other labels.
    fn add(&mut self, label: MapLabel, centres: &[Point], margin: f32) {
        let free = centres.iter().filter(|centre| self.fits(&label, **centre, margin));
        let free: Vec<Rect> = free.map(|centre| Rect::around(*centre, label.rect.width, label.rect.height)).collect();
        let is_off_links = |rect: &&Rect| {
            let [a, b, c, d] = rect.corners();
            // A round-trip time lies on its own link.
            let is_trip = label.kind == LabelKind::RoundTrip;
            self.layout.links_crossed_by(&[a, b, c, d, a]).len() <= usize::from(is_trip)
                && !(is_trip && self.is_on_a_connection(**rect))
        };
        // A pill is opaque, so it can lie on a link if it must.
        let best =
            free.iter().find(is_off_links).or(free.first().filter(|_| !matches!(label.kind, LabelKind::Region(_))));
        if let Some(rect) = best {
            self.placed.push(MapLabel { rect: *rect, ..label });
        }
    }
}

/// A label that has its size but no position yet.
fn unplaced(kind: LabelKind, text: String, note: String, width: &dyn Fn(&str) -> f32) -> MapLabel {
    let (padding, height) =
        if matches!(kind, LabelKind::Region(_)) { (0.0, 16.0) } else { (PILL_PADDING, PILL_HEIGHT) };
    let rect = Rect::new(0.0, 0.0, width(&text) + 0.95 * width(&note) + padding, height);
    MapLabel { kind, text, note, rect }
}

/// The centres to try for a label of this size around `thing`: below, above, beside, and then further off.
fn around(thing: Rect, Rect { width, height, .. }: Rect) -> Vec<Point> {
    let (down, across) = ((thing.height + height) / 2.0 + 3.0, (thing.width + width) / 2.0 + 3.0);
    let slide = (width - thing.width).max(0.0) / 2.0 + 8.0;
    let (far, rows) = (down + height + 2.0, [0.0, -slide, slide]);
    let row = |y: f32| rows.map(|x| Point::new(x, y));
    let offsets = [row(down), row(-down), [across, -across, across].map(|x| Point::new(x, 0.0)), row(far), row(-far)];
    offsets.as_flattened().iter().map(|by| thing.centre().plus(*by)).collect()
}

impl MapFrame {
    /// The labels of this map in a layout, clear of what is `taken`. `held` is what is being dragged, `contacts` says
    /// how each client chooses its node, and `width` measures a text.
    #[must_use]
    pub fn labels(
        &self,
        (layout, taken): (&Layout, &[Rect]),
        (held, trips): (Option<Endpoint>, &RoundTrips),
        contacts: &[Contact],
        width: &dyn Fn(&str) -> f32,
    ) -> Vec<MapLabel> {
        let Some(map) = &layout.map else { return Vec::new() };
        let mut labels = Labels { layout, taken, placed: Vec::new() };
        for (who, site) in &self.sites {
            let name = place_name(&site.name);
            let pin = || Some(Rect::around(layout.client(who.client()?)?.map_pin?, 26.0, 26.0));
            let has_role = layout.roles.iter().any(|pill| who.node() == Some(pill.node));
            let bounds = |node: &NodeLayout| if has_role { node.outline } else { node.disc_rect() };
            let Some(thing) = who.node().and_then(|node| layout.node(node)).map(bounds).or_else(pin) else {
                continue;
            };
            if labels.placed.iter().all(|label| label.text != name) {
                let is_read = |node: &NodeId| !self.serves_uncommitted && contacts.contains(&Contact::ReadsNear(*node));
                let lag =
                    who.node().filter(is_read).and_then(|node| self.lag(node, trips)).filter(|lag| lag.0 >= 5_000);
                let note = lag.filter(|_| !layout.is_tall).map(|lag| format!(" ≥ {} behind", format_whole_ms(lag)));
                let label = unplaced(LabelKind::Used, name.to_owned(), note.unwrap_or_default(), width);
                let centres = around(thing, label.rect);
                // The place above a leader is for its pips.
                let (above, others): (Vec<_>, Vec<_>) = centres.into_iter().partition(|at| has_role && at.y < thing.y);
                let centres = if others.iter().any(|at| labels.fits(&label, *at, 2.0)) { others } else { above };
                labels.add(label, &centres, 2.0);
            }
        }
        // A partition is about who can be reached, not about how far they are.
        let is_torn = !layout.pieces.is_empty() && held.is_none();
        let focus = held.and_then(|it| it.node()).or(self.write_quorums.first().map(|it| it.2.coordinator));
        // Otherwise the pointer shows the round-trip time of the link under it.
        for link in layout.links.iter().filter(|_| held.is_some()) {
            let is_shown =
                layout.nodes.len() <= MAX_FULLY_TIMED_NODES || [Some(link.from), Some(link.to)].contains(&focus);
            if let Some(trip) = trips.between(link.from.into(), link.to.into()).filter(|_| is_shown) {
                let along = [1.0, 0.8, 0.6, 0.4].map(|share| link.halves.map(|half| half.point_at(share)));
                let label = unplaced(LabelKind::RoundTrip, format_whole_ms(trip), String::new(), width);
                labels.add(label, along.as_flattened(), 2.0);
            }
        }
        for (region, place) in region_positions() {
            let dot = map.to_stage(place);
            let is_used = self.sites.iter().any(|(_, site)| project_site(site).distance(place) < 1.0);
            let is_covered = labels.placed.iter().any(|label| label.rect.grown(4.0, 4.0).contains(dot));
            if !is_used && !is_covered && !is_torn && labels.is_free(Rect::around(dot, 36.0, 24.0)) {
                let label = unplaced(LabelKind::Region(dot), place_name(region.name).to_owned(), String::new(), width);
                let centres = around(Rect::around(dot, 4.0, 4.0), label.rect);
                labels.add(label, &[centres[0], centres[6], centres[7]], 14.0);
            }
        }
        labels.placed
    }
}
