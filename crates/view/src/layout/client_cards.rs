//! Client cards. They go at the left and right edges of a wide stage, and on the sheet next to their nodes on a tall
//! one.

use netsplit_sim::base::{ClientId, NodeId};

use super::geometry::{Point, Rect};
use super::link_curves::CubicBezier;
use super::torn_sheet::{SheetMetrics, SheetPiece};
use super::{ClientAnchor, StageContents};

/// The position of a client's card and link.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ClientLayout {
    pub client: ClientId,
    /// The node that it talks to.
    pub contact: NodeId,
    /// Its card.
    pub card: Rect,
    /// The client's location on the map, if there is one and no node is drawn there.
    pub map_pin: Option<Point>,
    /// The curve of the link to its contact node, if that node is on the stage.
    pub curve: Option<CubicBezier>,
}

/// The index of the node that a client is placed next to. Nodes go clockwise from the top, so the first client is on
/// the left and the last on the right.
#[must_use]
pub fn nearest_node_index(client: usize, clients: usize, nodes: usize) -> Option<usize> {
    nodes.checked_sub(1)?.checked_sub(client * nodes / clients.max(1))
}

/// The client cards placed so far, each with its client's index.
#[derive(Debug, Default)]
pub(super) struct PlacedCards(Vec<(usize, Rect)>);

impl PlacedCards {
    /// Stacks the cards of the clients `who` in a column, each centred in an equal share of the height. `most` is a
    /// card's maximum width and height.
    fn stack(&mut self, column: Rect, who: &[usize], most: (f32, f32)) {
        let share = column.height / who.len().max(1) as f32;
        let (width, height) = (most.0.min(column.width), most.1.min(0.94 * share));
        for (at, client) in who.iter().enumerate() {
            let middle = Point::new(column.x + width / 2.0, column.y + share * (at as f32 + 0.5));
            self.0.push((*client, Rect::around(middle, width, height)));
        }
    }

    /// Places the cards of the clients `who` on the background of their side of the partition: on the left, or below
    /// the nodes if it is narrow. `text` is the font size. Returns the area left for the nodes.
    pub(super) fn place_on_piece(&mut self, piece: &SheetPiece, who: &[usize], text: f32) -> Rect {
        let free = piece.node_area(text);
        if who.is_empty() {
            return free;
        }
        let (rect, pad) = (piece.rect(), 0.5 * text);
        let least = piece.tooth_depth() + 2.0;
        if rect.width >= 1.1 * rect.height || rect.width >= 18.0 * text {
            let column = Rect::new(
                rect.x + pad,
                rect.y + least.min(0.1 * rect.height),
                0.42 * rect.width,
                rect.height - 2.0 * least.min(0.1 * rect.height),
            );
            self.stack(column, who, (10.6 * text, 7.7 * text));
            let from = column.x + column.width.min(10.6 * text) + 1.2 * text;
            return Rect::new(from.max(free.x), free.y, free.right() - from.max(free.x), free.height);
        }
        let height = (who.len() as f32 * 3.6 * text).min(0.45 * rect.height);
        let top = free.bottom() - height;
        self.stack(Rect::new(free.x, top, free.width, height), who, (free.width, 3.5 * text));
        Rect { height: (top - free.y).max(0.0), ..free }
    }

    /// Places client cards at the left and right edges of a wide diagram, each next to its side of the partition.
    /// Without a partition, half go on each side.
    pub(super) fn place_at_edges(&mut self, sheet: &SheetMetrics, pieces: &[SheetPiece], cast: &StageContents<'_>) {
        let count = cast.clients.len();
        let middle = sheet.bounds(count).centre().x;
        let piece = |caller: &ClientAnchor| pieces.iter().find(|piece| piece.nodes.contains(caller.home_node));
        let is_left = |at: usize| match piece(&cast.clients[at]).filter(|_| pieces.len() > 1) {
            Some(piece) => piece.rect().centre().x < middle,
            None => 2 * at < count,
        };
        let mut who: Vec<usize> = (0..count).collect();
        netsplit_sim::base::sort_by_key(&mut who, |at| {
            let above = piece(&cast.clients[*at]).map_or(0.0, |piece| piece.rect().y);
            (above as u32, *at)
        });
        let (left, right): (Vec<usize>, Vec<usize>) = who.into_iter().partition(|at| is_left(*at));
        for (column, who) in sheet.client_columns(count).into_iter().zip([left, right]) {
            self.stack(column, &who, (column.width, 7.4 * sheet.font_size));
        }
    }

    /// Places the cards of `count` clients in a row. `text` is the font size.
    pub(super) fn place_in_row(&mut self, row: Rect, count: usize, text: f32) {
        let share = row.width / count.max(1) as f32;
        for at in 0..count {
            let column = Rect::new(row.x + share * at as f32, row.y, share - 0.5 * text, row.height);
            self.stack(column, &[at], (column.width, 7.4 * text));
        }
    }

    /// The layout of each client, in input order.
    pub(super) fn into_layouts(self, cast: &StageContents<'_>) -> Vec<ClientLayout> {
        let place = |(at, caller): (usize, &ClientAnchor)| {
            let card = self.0.iter().find(|(client, _)| *client == at).map_or_else(Rect::default, |(_, card)| *card);
            ClientLayout { client: caller.client, contact: caller.contact, card, map_pin: None, curve: None }
        };
        cast.clients.iter().enumerate().map(place).collect()
    }
}
