//! People: their cards stand at both outer sides of a wide stage, and on a tall one on the sheet, beside their servers.

use netsplit_sim::base::{ClientId, NodeId};

use super::geometry::{Point, Rect};
use super::torn_sheet::{Piece, Sheet};
use super::wires::Wire;
use super::{Caller, Cast};

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ClientPlace {
    pub client: ClientId,
    /// The node that it talks to.
    pub contact: NodeId,
    /// Its card.
    pub card: Rect,
    /// Where on the map it is, if it is on one and its server stands elsewhere.
    pub pin: Option<Point>,
    /// The wire to its server, if that is on the stage.
    pub wire: Option<Wire>,
}

/// The index of the node beside which a client belongs. Nodes go clockwise from the top, so the first client is on the left and the last
/// on the right.
#[must_use]
pub fn closest(client: usize, clients: usize, nodes: usize) -> Option<usize> {
    nodes.checked_sub(1)?.checked_sub(client * nodes / clients.max(1))
}

/// The cards that have a place already, by the index of their client.
#[derive(Debug, Default)]
pub(super) struct Cards(Vec<(usize, Rect)>);

impl Cards {
    /// Puts cards one above the other into a column, each in the middle of its share.
    fn stack(&mut self, column: Rect, who: &[usize], most: (f32, f32)) {
        let share = column.height / who.len().max(1) as f32;
        let (width, height) = (most.0.min(column.width), most.1.min(0.94 * share));
        for (at, client) in who.iter().enumerate() {
            let middle = Point::new(column.x + width / 2.0, column.y + share * (at as f32 + 0.5));
            self.0.push((*client, Rect::around(middle, width, height)));
        }
    }

    /// Puts people on a piece of the sheet: at its left, or below its nodes if it is narrow. Returns what is left for the nodes.
    pub(super) fn on(&mut self, piece: &Piece, who: &[usize], text: f32) -> Rect {
        let free = piece.free(text);
        if who.is_empty() {
            return free;
        }
        let (rect, pad) = (piece.rect(), 0.5 * text);
        let least = piece.teeth() + 2.0;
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

    /// Puts people at the outer sides of a wide stage: each on the side of its piece, and while all is one, half of them on either.
    pub(super) fn beside(&mut self, sheet: &Sheet, pieces: &[Piece], cast: &Cast<'_>) {
        let count = cast.clients.len();
        let middle = sheet.room(count).centre().x;
        let piece = |caller: &Caller| pieces.iter().find(|piece| piece.nodes.contains(caller.near));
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
        for (column, who) in sheet.columns(count).into_iter().zip([left, right]) {
            self.stack(column, &who, (column.width, 7.4 * sheet.text));
        }
    }

    /// Puts people into a row.
    pub(super) fn in_row(&mut self, row: Rect, count: usize, text: f32) {
        let share = row.width / count.max(1) as f32;
        for at in 0..count {
            let column = Rect::new(row.x + share * at as f32, row.y, share - 0.5 * text, row.height);
            self.stack(column, &[at], (column.width, 7.4 * text));
        }
    }

    /// The clients in the order of the cast.
    pub(super) fn places(self, cast: &Cast<'_>) -> Vec<ClientPlace> {
        let place = |(at, caller): (usize, &Caller)| {
            let card = self.0.iter().find(|(client, _)| *client == at).map_or_else(Rect::default, |(_, card)| *card);
            ClientPlace { client: caller.client, contact: caller.contact, card, pin: None, wire: None }
        };
        cast.clients.iter().enumerate().map(place).collect()
    }
}
