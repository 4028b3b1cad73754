//! The places of the pills that name the roles of nodes. A pill sits on the rim of its own disc, and says less where it
//! would otherwise cover something else.

use netsplit_sim::base::NodeId;

use super::geometry::{Point, Rect};
use super::{Layout, NodeLayout};

/// The height of a role pill.
const PILL_HEIGHT: f32 = 22.0;

/// How much a role pill says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PillForm {
    /// The icon, the role's name and a detail.
    Full,
    /// The icon and the name.
    Name,
    /// The icon alone, or the name if the role has none.
    Icon,
}

/// Where a node's role pill is drawn.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PillLayout {
    pub node: NodeId,
    pub rect: Rect,
    pub form: PillForm,
}

impl Layout {
    /// The place of a node's role pill, if it has one.
    #[must_use]
    pub fn role(&self, node: NodeId) -> Option<&PillLayout> {
        self.roles.iter().find(|pill| pill.node == node)
    }

    /// Puts each role pill on the top of its disc, in the fullest form that has room. `pills` has the width of each form.
    pub(super) fn place_roles(&mut self, pills: &[(NodeId, [f32; 3])]) {
        for &(node, [full, name, icon]) in pills {
            let Some(place) = self.node(node) else { continue };
            let forms = [(PillForm::Full, full), (PillForm::Name, name), (PillForm::Icon, icon)];
            let mut forms = forms.into_iter().skip(if self.is_small() { 2 } else { 0 });
            let free = forms.find_map(|(form, width)| Some((form, self.free_pill_rect(place, width)?)));
            let (form, rect) = free.unwrap_or_else(|| (PillForm::Icon, self.pill_rect(place, icon, 0.0)));
            self.roles.push(PillLayout { node, rect, form });
        }
    }

    /// A pill on the top of a disc, shifted to the right as far as the sheet's edges allow.
    fn pill_rect(&self, place: &NodeLayout, width: f32, shift: f32) -> Rect {
        let wish = place.centre.plus(Point::new(shift, -place.radius - 7.0));
        let centres = self.sheet().grown(-8.0 - width / 2.0, -1.0 - PILL_HEIGHT / 2.0);
        Rect::around(centres.clamp(wish), width, PILL_HEIGHT)
    }

    /// The least shifted pill that still touches its disc, and covers no card, other disc or other pill.
    fn free_pill_rect(&self, place: &NodeLayout, width: f32) -> Option<Rect> {
        let is_free = |rect: &Rect| {
            let is_beside = |other: &NodeLayout| {
                other.node == place.node || rect.clamp(other.centre).distance(other.centre) >= other.radius + 2.0
            };
            self.nodes.iter().all(is_beside)
                && !self.clients.iter().any(|client| client.card.overlaps(*rect))
                && !self.roles.iter().any(|pill| pill.rect.overlaps(*rect))
        };
        let shifts = (0..=(width / 4.0 - 2.0) as u8).flat_map(|step| [2.0, -2.0].map(|way| way * f32::from(step)));
        shifts.map(|shift| self.pill_rect(place, width, shift)).find(is_free)
    }
}
