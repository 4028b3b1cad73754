//! The layout of the stage: where things are, in CSS pixels from its top left. Pure geometry: the same input gives the same
//! layout. Owns positions, shapes and hit tests; knows nothing of roles, values, colours and the DOM.
//!
//! The cluster is a sheet of paper with the servers on it. Where its network is parted, the sheet is torn into as many pieces. On a wide
//! stage people stand at both outer sides; on a tall one they are on the sheet, beside their servers.

mod crossed_wires;
mod geometry;
mod glide;
mod hit;
mod joined;
mod map;
mod messages;
mod neighbours;
mod people;
mod room;
mod server_positions;
#[cfg(test)]
mod tests;
mod torn_sheet;
mod wires;

pub use geometry::{Point, Rect};
pub use hit::Hit;
pub use map::{MapPlace, Sites};
pub use messages::{Fall, Spot};
pub use neighbours::Direction;
pub use people::{ClientPlace, closest};
pub use server_positions::NodePlace;
pub use torn_sheet::Piece;
pub use wires::{LinkPlace, Wire};

use netsplit_sim::base::{ClientId, NodeId, NodeSet};

use server_positions::Seating;
use torn_sheet::Sheet;

/// From this many nodes on, wires would hide more than they show.
pub(crate) const CROWD: usize = 7;

/// The height of a line below the servers of a piece, in letters.
const LINE: f32 = 2.2;

/// The size of the stage in CSS pixels; 0 x 0 while the page is hidden.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct StageSize {
    pub width: f32,
    pub height: f32,
}

/// A client and the nodes that matter to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Caller {
    pub client: ClientId,
    /// The node on whose side it stands. It should not change while the client tries one node after another, or its card would move about.
    pub near: NodeId,
    /// The node to which its wire leads.
    pub contact: NodeId,
}

/// How a wire hangs that is not as usual.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hang {
    Cut,
    /// It is longer than usual.
    Sags,
}

/// What is on the stage.
#[derive(Clone, Copy, Debug, Default)]
pub struct Cast<'a> {
    /// The nodes in clockwise order, `n1` first.
    pub nodes: &'a [NodeId],
    pub clients: &'a [Caller],
    /// Where the user has dragged nodes: centres of discs as fractions of the stage, the latest last.
    pub places: &'a [(NodeId, f32, f32)],
    /// The groups into which the network is parted; at most one while it is whole. A node in none of them reaches several, and stands in
    /// the gap.
    pub groups: &'a [NodeSet],
    /// The wires that do not hang as usual.
    pub wires: &'a [(NodeId, NodeId, Hang)],
    /// Where they are on a map, if there is one; dragged nodes are then of no account.
    pub map: Option<Sites<'a>>,
    /// The nodes that show the same. Where there are many, they are joined into one shape.
    pub alike: &'a [NodeSet],
    /// Whether pieces lie one above the other even on a wide stage.
    pub stacks: bool,
    /// Whether the nodes hold a text, which is too long for a disc.
    pub has_text: bool,
}

/// The positions of everything on the stage.
#[derive(Clone, Debug)]
pub struct Layout {
    pub size: StageSize,
    /// The size of the letters of a node's name. All other text goes by it.
    pub text: f32,
    /// Whether pieces lie one above the other, with the people on them.
    pub is_tall: bool,
    /// The sheet, or the pieces into which it is torn; empty on a map.
    pub pieces: Vec<Piece>,
    /// The nodes, in the order of the cast.
    pub nodes: Vec<NodePlace>,
    /// The nodes that are joined into one shape.
    pub shapes: Vec<NodeSet>,
    /// Where a text lies on each piece that has room for it.
    pub texts: Vec<(NodeSet, Rect)>,
    /// The links between all pairs of nodes.
    pub links: Vec<LinkPlace>,
    /// The thick cables from nodes that stand in the gap to the pieces that they reach.
    pub spans: Vec<(Point, Point)>,
    /// The clients, in the order of the cast.
    pub clients: Vec<ClientPlace>,
    /// The middle of the handle that pushes the pieces together, and its radius.
    pub handle: Option<(Point, f32)>,
    /// The map that is the sheet.
    pub map: Option<MapPlace>,
}

impl Layout {
    /// Lays out a cast on a stage.
    #[must_use]
    pub fn new(size: StageSize, cast: &Cast<'_>) -> Self {
        let length = |length: f32| if length.is_finite() { length.max(0.0) } else { 0.0 };
        let size = StageSize { width: length(size.width), height: length(size.height) };
        let is_tall = cast.stacks || size.width < 1.15 * size.height || size.width < 440.0;
        // Letters grow with the stage, but slower than it does, and are never too small to read.
        let share = if is_tall {
            (size.width / 358.0).min(size.height / 392.0)
        } else {
            (size.width / 1376.0).min(size.height / 396.0)
        };
        let text = ((if is_tall { 14.0 } else { 16.0 }) * share.sqrt()).clamp(12.0, 24.0);
        let sheet = Sheet { size, text, is_tall };
        let mut layout = Self {
            size,
            text,
            is_tall,
            pieces: Vec::new(),
            nodes: Vec::new(),
            shapes: Vec::new(),
            texts: Vec::new(),
            links: Vec::new(),
            spans: Vec::new(),
            clients: Vec::new(),
            handle: None,
            map: None,
        };
        match &cast.map {
            Some(sites) => layout.fill_map(&sheet, cast, sites),
            None => layout.fill_sheet(&sheet, cast),
        }
        layout.wire_up(cast);
        layout
    }

    /// Puts everybody on the sheet, each node on the piece of its group.
    fn fill_sheet(&mut self, sheet: &Sheet, cast: &Cast<'_>) {
        let torn = sheet.torn(cast);
        (self.pieces, self.handle) = (torn.pieces, torn.handle);
        let mut cards = people::Cards::default();
        // Whose server stands in the gap is with the first.
        let home = |at: &usize| {
            let is_home = |piece: &Piece| piece.nodes.contains(cast.clients[*at].near);
            self.pieces.iter().position(is_home).unwrap_or_default()
        };
        for (slot, piece) in self.pieces.iter().enumerate() {
            let own: Vec<usize> = (0..cast.clients.len()).filter(|at| home(at) == slot).collect();
            let mut free = if self.is_tall { cards.on(piece, &own, self.text) } else { piece.free(self.text) };
            let members: Vec<NodeId> = cast.nodes.iter().copied().filter(|node| piece.nodes.contains(*node)).collect();
            let is_crowded = cast.nodes.len() >= CROWD;
            let has_text =
                cast.has_text && !is_crowded && free.height > 5.0 * self.text && free.width > 18.0 * self.text;
            if has_text {
                let height = (0.36 * free.height).min(6.0 * self.text);
                // Away from the tear, where cables hang.
                let (line, rest) =
                    if self.is_tall && slot > 0 { (free.bottom() - height, free.y) } else { (free.y, free.y + height) };
                self.texts.push((piece.nodes, Rect { y: line, height, ..free }));
                free = Rect { y: rest, height: free.height - height, ..free };
            }
            let seating = Seating {
                are_rings: has_text,
                text: self.text,
                is_tall: self.is_tall,
                hangs: piece.hangs(),
                is_crowded,
            };
            let (mut seated, shapes) = if is_crowded && !cast.alike.is_empty() {
                let line = if self.pieces.len() > 1 && free.height > 11.0 * self.text { LINE * self.text } else { 0.0 };
                let free = Rect { height: free.height - line, ..free };
                joined::seats(&members, cast.alike, free, self.text)
            } else {
                (seating.seats(&members, free), Vec::new())
            };
            self.shapes.extend(shapes);
            server_positions::drag(&mut seated, cast.places, free, size_of(self.size));
            self.nodes.extend(seated);
        }
        self.nodes.extend(torn.between);
        let place = |node: &NodeId| self.nodes.iter().find(|place| place.node == *node).copied();
        self.nodes = cast.nodes.iter().filter_map(place).collect();
        if !self.is_tall {
            cards.beside(sheet, &self.pieces, cast);
        }
        self.clients = cards.places(cast);
    }

    #[must_use]
    pub fn node(&self, node: NodeId) -> Option<&NodePlace> {
        self.nodes.iter().find(|place| place.node == node)
    }

    #[must_use]
    pub fn client(&self, client: ClientId) -> Option<&ClientPlace> {
        self.clients.iter().find(|place| place.client == client)
    }

    /// The middle of a line below the shapes of a piece, if it has room there, and how wide it may be.
    #[must_use]
    pub fn below_shapes(&self, piece: &Piece) -> Option<(Point, f32)> {
        let own = || self.nodes.iter().filter(|place| piece.nodes.contains(place.node));
        let is_joined = own().any(|place| place.is_joined);
        let around = own().map(|place| place.outline).reduce(Rect::union).filter(|_| is_joined)?;
        let (middle, free) = (around.bottom() + 0.5 * LINE * self.text, piece.free(self.text));
        let centre = Point::new(around.centre().x, middle);
        let half = (centre.x - free.x).min(free.right() - centre.x);
        (middle + 0.5 * self.text <= free.bottom()).then_some((centre, 2.0 * half))
    }

    /// The place of the link between two nodes, in either order.
    #[must_use]
    pub fn link(&self, one: NodeId, other: NodeId) -> Option<&LinkPlace> {
        let joins = |link: &&LinkPlace| (link.from, link.to) == (one, other) || (link.to, link.from) == (one, other);
        self.links.iter().find(joins)
    }

    /// The wire from a client's card to a node, even if that is not its contact at the moment.
    #[must_use]
    pub fn wire(&self, client: ClientId, node: NodeId) -> Option<Wire> {
        Some(self.tie(self.client(client)?, self.node(node)?))
    }

    /// Where a node comes to rest if the centre of its disc is dropped at a point: as near as possible, on its own piece, and on nothing
    /// else. In fractions of the stage, as [`Cast::places`] takes them.
    #[must_use]
    pub fn drop_at(&self, node: NodeId, point: Point) -> (f32, f32) {
        let place = self.node(node).map_or_else(Point::default, |place| place.centre);
        let point = if point.x.is_finite() && point.y.is_finite() { point } else { place };
        let share = |pixels: f32, length: f32| if length > 0.0 { (pixels / length).clamp(0.0, 1.0) } else { 0.5 };
        (share(point.x, self.size.width), share(point.y, self.size.height))
    }

    /// Everything that a text must not cover.
    fn taken(&self) -> impl Iterator<Item = Rect> {
        self.nodes.iter().map(|node| node.outline).chain(self.clients.iter().map(|client| client.card))
    }
}

fn size_of(size: StageSize) -> Rect {
    Rect::new(0.0, 0.0, size.width, size.height)
}
