//! The arrangement for the playground on a phone. The ring is turned so that the usual partition runs across the stage,
//! and each side has its client's card and room for a tally along its own edge.

use super::client_cards::CARD_GAP;
use super::geometry::{Point, Rect};
use super::{Layout, StageContents};

/// The height of a card that has its button beside its text, and that of one without a button.
const CARD_HEIGHTS: (f32, f32) = (60.0, 40.0);

/// The share of a row that a single card takes. The rest is for the tally.
const CARD_SHARE: f32 = 0.555;

/// Whether a stage of this size and with these contents is arranged upright.
pub(super) fn suits(width: f32, height: f32, contents: &StageContents<'_>) -> bool {
    contents.has_counter
        && contents.map.is_none()
        && !contents.has_slim_cards
        && width < 500.0
        && height >= 1.15 * width
}

impl Layout {
    /// Places the cards along the top and the bottom, each at the edge that is nearer to its home, and returns the room
    /// between them.
    pub(super) fn place_at_both_ends(&mut self, contents: &StageContents<'_>, homes: &[Point]) -> Rect {
        let Rect { width, height, .. } = self.sheet();
        let row = width - 2.0 * CARD_GAP;
        let mut depths = [CARD_GAP; 2];
        for (end, depth) in depths.iter_mut().enumerate() {
            let is_here =
                |at: &usize| end == if homes[*at].y.abs() < 0.01 { at % 2 } else { usize::from(homes[*at].y > 0.0) };
            let (mut with_form, without): (Vec<usize>, Vec<usize>) =
                (0..homes.len()).filter(is_here).partition(|at| contents.clients[*at].has_form);
            let mut rows: Vec<Vec<usize>> = with_form.drain(..).map(|at| vec![at]).collect();
            rows.extend(without.chunks(2).map(<[usize]>::to_vec));
            for who in rows {
                let tall = if contents.clients[who[0]].has_form { CARD_HEIGHTS.0 } else { CARD_HEIGHTS.1 };
                let wide = if who.len() == 1 { CARD_SHARE * row } else { (row - CARD_GAP) / 2.0 };
                for (column, at) in who.into_iter().enumerate() {
                    let (x, y) = (CARD_GAP + column as f32 * (wide + CARD_GAP), *depth);
                    let (x, y) = if end == 0 { (x, y) } else { (width - x - wide, height - y - tall) };
                    self.clients[at].card = Rect::new(x, y, wide, tall);
                }
                *depth += tall + CARD_GAP;
            }
        }
        // An edge without a card still has its side's tally, and the ring stays in place when a client changes sides.
        let [top, bottom] = depths.map(|depth| depth.max(CARD_HEIGHTS.0 + 2.0 * CARD_GAP));
        Rect::new(0.0, top, width, height - top - bottom)
    }
}
