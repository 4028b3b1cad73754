//! The layout of the stage, in CSS pixels from its top left. This is pure geometry: the same input always gives the
//! same layout. It owns positions, shapes and hit tests, and knows nothing of roles, values, colours or the DOM.
//!
//! The cluster is drawn as a sheet of paper with the nodes on it. A partition tears the sheet into one piece per side.
//! On a wide stage the client cards are at the left and right edges. On a tall one they are on the sheet, next to their
//! nodes.

mod client_cards;
mod crossed_links;
mod free_space;
mod geometry;
mod hit;
mod link_curves;
mod map;
mod merged_shapes;
mod messages;
mod neighbours;
mod node_positions;
#[cfg(test)]
mod tests;
mod torn_sheet;
mod transition;

pub use client_cards::{ClientLayout, nearest_node_index};
pub use geometry::{Point, Rect};
pub use hit::StageHit;
pub use link_curves::{CubicBezier, LinkLayout};
pub use map::{MapLayout, MapSites};
pub use messages::{FallingMessage, MessagePosition};
pub use neighbours::Direction;
pub use node_positions::NodeLayout;
pub use torn_sheet::SheetPiece;

use netsplit_sim::base::{ClientId, NodeId, NodeSet};

use node_positions::NodePlacer;
use torn_sheet::SheetMetrics;

/// With this many nodes or more, links are hidden by default because they would clutter the cluster diagram.
pub(crate) const CROWDED_NODE_COUNT: usize = 7;

/// The height of the caption below the nodes on one side of a partition, in ems.
const CAPTION_HEIGHT_EM: f32 = 2.2;

/// The size of the stage (the cluster diagram) in CSS pixels; 0 x 0 while the page is hidden.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct StageSize {
    pub width: f32,
    pub height: f32,
}

/// A client, with the nodes that determine where its card and link are drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClientAnchor {
    pub client: ClientId,
    /// The node on whose side the card is placed. It should stay the same while the client retries other nodes, or the
    /// card would jump around.
    pub home_node: NodeId,
    /// The node that the client's link is drawn to.
    pub contact: NodeId,
}

/// How a link is drawn when it isn't a straight line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkShape {
    /// The link is cut, so its two halves hang loose.
    Cut,
    /// The link sags because it is slower than usual.
    Sagging,
}

/// The nodes, clients, links and partition that have to be placed on the stage (the cluster diagram).
#[derive(Clone, Copy, Debug, Default)]
pub struct StageContents<'a> {
    /// The nodes in clockwise order, `n1` first.
    pub nodes: &'a [NodeId],
    pub clients: &'a [ClientAnchor],
    /// Where the user has dragged nodes: centres of discs as fractions of the stage, the latest last.
    pub dragged: &'a [(NodeId, f32, f32)],
    /// The sides of the partition, or at most one group if there is none. A node in no group can reach several sides,
    /// and is placed in the gap between them.
    pub groups: &'a [NodeSet],
    /// The links that are cut or sagging.
    pub link_shapes: &'a [(NodeId, NodeId, LinkShape)],
    /// The positions on the world map, if the run has one. Dragged positions are then ignored.
    pub map: Option<MapSites<'a>>,
    /// Sets of nodes that show the same value. On a crowded stage each set is merged into one shape.
    pub same_value_sets: &'a [NodeSet],
    /// Whether to stack the sheet pieces vertically even on a wide stage.
    pub force_vertical: bool,
    /// Whether the nodes hold a text, which is too long for a disc.
    pub has_text: bool,
}

/// The positions of the nodes, links and clients on the stage (the cluster diagram).
#[derive(Clone, Debug)]
pub struct Layout {
    pub size: StageSize,
    /// The font size of node names, in pixels. All other text scales with it.
    pub font_size: f32,
    /// Whether the sheet pieces are stacked vertically, with the client cards on them.
    pub is_tall: bool,
    /// The background sheet, torn into one piece per side of a partition. Empty on a map.
    pub pieces: Vec<SheetPiece>,
    /// The nodes, in input order.
    pub nodes: Vec<NodeLayout>,
    /// The sets of nodes that are each merged into one shape.
    pub merged_sets: Vec<NodeSet>,
    /// The area for the collaborative text on each sheet piece that has room for it.
    pub text_areas: Vec<(NodeSet, Rect)>,
    /// The links between all pairs of nodes.
    pub links: Vec<LinkLayout>,
    /// The thick lines from each node in the gap of a partition to the sheet pieces that it can reach.
    pub bridge_lines: Vec<(Point, Point)>,
    /// The clients, in input order.
    pub clients: Vec<ClientLayout>,
    /// The centre and radius of the handle that heals the partition.
    pub heal_handle: Option<(Point, f32)>,
    /// The world map, if it replaces the sheet.
    pub map: Option<MapLayout>,
}

impl Layout {
    /// Lays out nodes, clients and links on a stage of this size.
    #[must_use]
    pub fn new(size: StageSize, cast: &StageContents<'_>) -> Self {
        let length = |length: f32| if length.is_finite() { length.max(0.0) } else { 0.0 };
        let size = StageSize { width: length(size.width), height: length(size.height) };
        let is_tall = cast.force_vertical || size.width < 1.15 * size.height || size.width < 440.0;
        // Letters grow with the stage, but slower than it does, and are never too small to read.
        let share = if is_tall {
            (size.width / 358.0).min(size.height / 392.0)
        } else {
            (size.width / 1376.0).min(size.height / 396.0)
        };
        let text = ((if is_tall { 14.0 } else { 16.0 }) * share.sqrt()).clamp(12.0, 24.0);
        let sheet = SheetMetrics { size, font_size: text, is_tall };
        let mut layout = Self {
            size,
            font_size: text,
            is_tall,
            pieces: Vec::new(),
            nodes: Vec::new(),
            merged_sets: Vec::new(),
            text_areas: Vec::new(),
            links: Vec::new(),
            bridge_lines: Vec::new(),
            clients: Vec::new(),
            heal_handle: None,
            map: None,
        };
        match &cast.map {
            Some(sites) => layout.place_on_map(&sheet, cast, sites),
            None => layout.place_on_sheet(&sheet, cast),
        }
        layout.lay_out_links(cast);
        layout
    }

    /// Places the clients and nodes when there is no map, each node on the piece of background for its side of the
    /// partition.
    fn place_on_sheet(&mut self, sheet: &SheetMetrics, cast: &StageContents<'_>) {
        let torn = sheet.tear(cast);
        (self.pieces, self.heal_handle) = (torn.pieces, torn.heal_handle);
        let mut cards = client_cards::PlacedCards::default();
        // A client whose node is in the gap between the pieces goes on the first piece.
        let home = |at: &usize| {
            let is_home = |piece: &SheetPiece| piece.nodes.contains(cast.clients[*at].home_node);
            self.pieces.iter().position(is_home).unwrap_or_default()
        };
        for (slot, piece) in self.pieces.iter().enumerate() {
            let own: Vec<usize> = (0..cast.clients.len()).filter(|at| home(at) == slot).collect();
            let mut free = if self.is_tall {
                cards.place_on_piece(piece, &own, self.font_size)
            } else {
                piece.node_area(self.font_size)
            };
            let members: Vec<NodeId> = cast.nodes.iter().copied().filter(|node| piece.nodes.contains(*node)).collect();
            let is_crowded = cast.nodes.len() >= CROWDED_NODE_COUNT;
            let has_text = cast.has_text
                && !is_crowded
                && free.height > 5.0 * self.font_size
                && free.width > 18.0 * self.font_size;
            if has_text {
                let height = (0.36 * free.height).min(6.0 * self.font_size);
                // Away from the tear, where the cut links hang.
                let (line, rest) =
                    if self.is_tall && slot > 0 { (free.bottom() - height, free.y) } else { (free.y, free.y + height) };
                self.text_areas.push((piece.nodes, Rect { y: line, height, ..free }));
                free = Rect { y: rest, height: free.height - height, ..free };
            }
            let seating = NodePlacer {
                as_small_rings: has_text,
                font_size: self.font_size,
                is_tall: self.is_tall,
                names_above: piece.is_torn_below(),
                is_crowded,
            };
            let (mut seated, shapes) = if is_crowded && !cast.same_value_sets.is_empty() {
                let line = if self.pieces.len() > 1 && free.height > 11.0 * self.font_size {
                    CAPTION_HEIGHT_EM * self.font_size
                } else {
                    0.0
                };
                let free = Rect { height: free.height - line, ..free };
                merged_shapes::place_merged(&members, cast.same_value_sets, free, self.font_size)
            } else {
                (seating.place(&members, free), Vec::new())
            };
            self.merged_sets.extend(shapes);
            node_positions::apply_drags(&mut seated, cast.dragged, free, stage_rect(self.size));
            self.nodes.extend(seated);
        }
        self.nodes.extend(torn.bridge_nodes);
        let place = |node: &NodeId| self.nodes.iter().find(|place| place.node == *node).copied();
        self.nodes = cast.nodes.iter().filter_map(place).collect();
        if !self.is_tall {
            cards.place_at_edges(sheet, &self.pieces, cast);
        }
        self.clients = cards.into_layouts(cast);
    }

    #[must_use]
    pub fn node(&self, node: NodeId) -> Option<&NodeLayout> {
        self.nodes.iter().find(|place| place.node == node)
    }

    #[must_use]
    pub fn client(&self, client: ClientId) -> Option<&ClientLayout> {
        self.clients.iter().find(|place| place.client == client)
    }

    /// The centre and maximum width of a caption below the merged groups of same-valued nodes on one side of a
    /// partition, if there is room for one.
    #[must_use]
    pub fn caption_slot(&self, piece: &SheetPiece) -> Option<(Point, f32)> {
        let own = || self.nodes.iter().filter(|place| piece.nodes.contains(place.node));
        let is_joined = own().any(|place| place.is_merged);
        let around = own().map(|place| place.outline).reduce(Rect::union).filter(|_| is_joined)?;
        let (middle, free) =
            (around.bottom() + 0.5 * CAPTION_HEIGHT_EM * self.font_size, piece.node_area(self.font_size));
        let centre = Point::new(around.centre().x, middle);
        let half = (centre.x - free.x).min(free.right() - centre.x);
        (middle + 0.5 * self.font_size <= free.bottom()).then_some((centre, 2.0 * half))
    }

    /// The place of the link between two nodes, in either order.
    #[must_use]
    pub fn link(&self, one: NodeId, other: NodeId) -> Option<&LinkLayout> {
        let joins = |link: &&LinkLayout| (link.from, link.to) == (one, other) || (link.to, link.from) == (one, other);
        self.links.iter().find(joins)
    }

    /// The curve from a client's card to a node, even if that isn't its current contact node.
    #[must_use]
    pub fn client_curve(&self, client: ClientId, node: NodeId) -> Option<CubicBezier> {
        Some(self.route_client_link(self.client(client)?, self.node(node)?))
    }

    /// Converts the point where the user dropped a node to fractions of the diagram's size, as `StageContents::dragged`
    /// expects. The layout then places the node as close to it as possible, on its own side of the partition and
    /// without overlaps.
    #[must_use]
    pub fn drop_position(&self, node: NodeId, point: Point) -> (f32, f32) {
        let place = self.node(node).map_or_else(Point::default, |place| place.centre);
        let point = if point.x.is_finite() && point.y.is_finite() { point } else { place };
        let share = |pixels: f32, length: f32| if length > 0.0 { (pixels / length).clamp(0.0, 1.0) } else { 0.5 };
        (share(point.x, self.size.width), share(point.y, self.size.height))
    }

    /// The bounds of all nodes and client cards, which labels must not cover.
    fn occupied_rects(&self) -> impl Iterator<Item = Rect> {
        self.nodes.iter().map(|node| node.outline).chain(self.clients.iter().map(|client| client.card))
    }
}

/// The rectangle that covers the whole cluster diagram.
fn stage_rect(size: StageSize) -> Rect {
    Rect::new(0.0, 0.0, size.width, size.height)
}
