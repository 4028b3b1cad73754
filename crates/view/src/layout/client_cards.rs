//! Client cards. They lie at the left and right edges of a wide sheet and along the bottom of a tall one, each on the
//! side of its node.

use netsplit_sim::base::{ClientId, NodeId, sort_by};

use super::curve::CubicBezier;
use super::geometry::{Point, Rect};
use super::{Layout, StageContents};

/// The narrowest stage that has room for full cards on both sides of the ring.
pub(super) const MIN_WIDTH_FOR_FULL_CARDS: f32 = 640.0;

/// The space between two cards, in pixels.
pub(super) const CARD_GAP: f32 = 8.0;

/// The largest width and the height of a slim card: a name above one line.
const SLIM_SIZE: (f32, f32) = (156.0, 40.0);

/// The position of a client's card and connection.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ClientLayout {
    pub client: ClientId,
    /// The node that it talks to.
    pub contact: NodeId,
    /// Whether its link to that node is cut.
    pub is_cut_off: bool,
    /// Its card.
    pub card: Rect,
    /// The client's location on the map, if there is one and no node is drawn there.
    pub map_pin: Option<Point>,
    /// The curve of the connection to its contact node, if that node is on the stage.
    pub curve: Option<CubicBezier>,
}

impl Layout {
    /// Places the cards, and returns the room that they leave for the nodes. `homes` says where each client belongs:
    /// at the left if x is negative, at the right if it is positive, and higher up the smaller y is.
    pub(super) fn place_cards(&mut self, contents: &StageContents<'_>, homes: &[Point]) -> Rect {
        let unplaced = contents.clients.iter().map(|it| ClientLayout {
            client: it.client,
            contact: it.contact,
            is_cut_off: it.is_cut_off,
            card: Rect::default(),
            map_pin: None,
            curve: None,
        });
        self.clients = unplaced.collect();
        if self.is_upright {
            return self.place_at_both_ends(contents, homes);
        }
        if self.is_tall && self.size.height < 300.0 && (3..=4).contains(&homes.len()) {
            // A second row would leave the nodes no height.
            let mut row: Vec<Vec<usize>> = (0..homes.len()).map(|at| vec![at]).collect();
            sort_by(&mut row, |one, other| homes[one[0]].x.total_cmp(&homes[other[0]].x));
            return self.place_along_bottom(contents, &row);
        }
        let mut columns = [Vec::new(), Vec::new()];
        for (at, home) in homes.iter().enumerate() {
            let wish = if home.x.abs() < 0.01 { at % 2 } else { usize::from(home.x > 0.0) };
            let is_full = columns[wish].len() >= homes.len().div_ceil(2).max(if self.is_tall { 1 } else { 3 });
            columns[if is_full { 1 - wish } else { wish }].push(at);
        }
        if self.is_tall {
            // Of two clients that belong to the same half, the one further to the left lies at the left. If one is above
            // the other, and a tear runs between them, the lower one gets the corner beside its node.
            let is_torn = |one: usize, other: usize| {
                let [one, other] = [one, other].map(|at| contents.clients[at].home_node);
                contents.groups.iter().any(|side| side.contains(one) != side.contains(other))
            };
            let belongs_right = |one: usize, other: usize| match homes[one].minus(homes[other]) {
                apart if apart.x.abs() > 0.01 => apart.x > 0.0,
                apart => is_torn(one, other) && apart.y * homes[one].x > 0.01,
            };
            if let [[left], [right]] = columns.each_mut().map(Vec::as_mut_slice)
                && belongs_right(*left, *right)
            {
                std::mem::swap(left, right);
            }
            return self.place_along_bottom(contents, &columns);
        }
        let Rect { width, height, .. } = self.sheet();
        let is_full_size = width >= MIN_WIDTH_FOR_FULL_CARDS && height >= 200.0;
        // A slide is read from afar, and is the only stage that is this wide and yet this low.
        let is_slide =
            width >= 900.0 && (300.0..420.0).contains(&height) && !contents.clients.iter().any(|it| it.has_form);
        let (margin, card_width, tiers): (f32, f32, &[(f32, f32)]) = match (is_slide, is_full_size) {
            (true, _) => (14.0, 172.0, &[(106.0, 106.0), (88.0, 88.0), (56.0, 56.0)]),
            (_, true) if contents.has_counter || contents.has_short_forms => {
                (12.0, 156.0, &[(124.0, 88.0), (88.0, 88.0), (68.0, 68.0), (56.0, 56.0)])
            }
            (_, true) => (12.0, 148.0, &[(158.0, 88.0), (88.0, 88.0), (68.0, 68.0), (56.0, 56.0)]),
            _ => (6.0, 112.0, &[(68.0, 68.0), (56.0, 56.0)]),
        };
        for (who, x) in columns.iter_mut().zip([margin, width - margin - card_width]) {
            sort_by(who, |one, other| homes[*one].y.total_cmp(&homes[*other].y));
            let column = Rect::new(x, margin, card_width, height - 2.0 * margin);
            self.stack(contents, who, column, tiers);
        }
        // A counter's wider cards take nothing from the ring, which must have room for a merge card.
        let taken = if is_slide { card_width } else { card_width.min(148.0) };
        self.sheet().grown(if homes.is_empty() { 0.0 } else { -margin - taken }, 0.0)
    }

    /// Places two or more columns of cards at the bottom of the sheet, and returns the room above them.
    fn place_along_bottom(&mut self, contents: &StageContents<'_>, columns: &[Vec<usize>]) -> Rect {
        let sheet = self.sheet();
        let count = columns.len() as f32;
        let (widest, low) = if contents.has_slim_cards { SLIM_SIZE } else { (200.0, 52.0) };
        let width = ((sheet.width - (count + 1.0) * CARD_GAP) / count).min(widest);
        let height = sheet.height * if sheet.height < 160.0 { 0.24 } else { 0.43 };
        for (at, who) in columns.iter().enumerate() {
            let x = CARD_GAP + (sheet.width - 2.0 * CARD_GAP - width) * at as f32 / (count - 1.0);
            let column = Rect::new(x, sheet.height - CARD_GAP - height, width, height);
            self.stack(contents, who, column, &[(if count > 2.0 { low } else { 106.0 }, low), (low, low)]);
        }
        Rect { height: self.clients.iter().fold(sheet.height, |top, it| top.min(it.card.y)), ..sheet }
    }

    /// Stacks the cards of the clients `who` in a column. `tiers` are the heights with and without a form, of which the
    /// first that fits is used. On a map and a tall stage the cards sink to the bottom; elsewhere they spread out.
    fn stack(&mut self, contents: &StageContents<'_>, who: &[usize], column: Rect, tiers: &[(f32, f32)]) {
        let count = who.len() as f32;
        let height = |tier: (f32, f32), at: usize| if contents.clients[at].has_form { tier.0 } else { tier.1 };
        let spare = |tier: (f32, f32)| column.height - who.iter().map(|at| height(tier, *at)).sum::<f32>();
        let gap = CARD_GAP.min(0.08 * column.height / count);
        let share = (column.height - gap * (count - 1.0)) / count;
        let tier = tiers.iter().copied().find(|tier| spare(*tier) >= gap * (count - 1.0)).unwrap_or((share, share));
        let sinks = self.is_tall || contents.map.is_some();
        let step = if sinks { gap } else { (spare(tier) / count).max(gap) };
        let mut y = column.y + (spare(tier) - step * (count - 1.0)) * if sinks { 1.0 } else { 0.5 };
        for at in who {
            self.clients[*at].card = Rect::new(column.x, y, column.width, height(tier, *at));
            y += height(tier, *at) + step;
        }
    }

    /// The rectangles of all cards.
    pub(super) fn card_rects(&self) -> Vec<Rect> {
        self.clients.iter().map(|client| client.card).collect()
    }
}
