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
    /// A pill that fits nowhere is left out.
    pub(super) fn place_roles(&mut self, pills: &[(NodeId, [f32; 3])]) {
        for &(node, [full, name, icon]) in pills {
            let Some(place) = self.node(node) else { continue };
            let forms = [(PillForm::Full, full), (PillForm::Name, name), (PillForm::Icon, icon)];
            let mut forms = forms.into_iter().skip(if self.is_small() { 2 } else { 0 });
            let free = forms.find_map(|(form, width)| {
                let rect = self.free_pill_rect(place, width)?;
                // The sides of a tall stage are narrow, and a detail isn't worth hiding the tear between them.
                let hides_tear =
                    form == PillForm::Full && self.is_tall && self.tear_rects().any(|it| it.overlaps(rect));
                (!hides_tear).then_some((form, rect))
            });
            let free = free.or_else(|| Some((PillForm::Icon, self.pill_beside(place, icon)?)));
            self.roles.extend(free.map(|(form, rect)| PillLayout { node, rect, form }));
        }
    }

    /// The least shifted pill that still touches the top of its disc, and is free.
    fn free_pill_rect(&self, place: &NodeLayout, width: f32) -> Option<Rect> {
        let centres = self.sheet().grown(-8.0 - width / 2.0, -1.0 - PILL_HEIGHT / 2.0);
        let on_top = |shift: f32| {
            let wish = place.centre.plus(Point::new(shift, -place.radius - PILL_HEIGHT / 2.0 + rim_depth(place)));
            Rect::around(centres.clamp(wish), width, PILL_HEIGHT)
        };
        let shifts = (0..=(width / 4.0 - 2.0) as u8).flat_map(|step| [2.0, -2.0].map(|way| way * f32::from(step)));
        shifts.map(on_top).find(|rect| self.is_free_for_pill(place, *rect))
    }

    /// A free place beside or below a disc, the outer side first, for a pill that has none on top.
    fn pill_beside(&self, place: &NodeLayout, width: f32) -> Option<Rect> {
        let across = (place.radius + width / 2.0).copysign(place.centre.x - self.size.width / 2.0);
        let offsets = [(across, 0.0), (-across, 0.0), (0.0, place.radius + PILL_HEIGHT / 2.0)].into_iter();
        let mut rects = offsets.map(|(x, y)| Rect::around(place.centre.plus(Point::new(x, y)), width, PILL_HEIGHT));
        rects.find(|rect| rect.is_within(self.sheet().grown(-8.0, -1.0)) && self.is_free_for_pill(place, *rect))
    }

    /// Whether a pill covers no card, no other pill, and of the discs only the rim of its own.
    fn is_free_for_pill(&self, own: &NodeLayout, rect: Rect) -> bool {
        let is_beside = |node: &NodeLayout| {
            let depth = node.radius - rect.clamp(node.centre).distance(node.centre);
            depth <= if node.node == own.node { rim_depth(own) + 0.1 } else { -2.0 }
        };
        self.nodes.iter().all(is_beside)
            && !self.clients.iter().any(|client| client.card.overlaps(rect))
            && !self.roles.iter().any(|pill| pill.rect.overlaps(rect))
    }
}

/// How far a pill reaches into its own disc. A small disc needs all its room for a value on two lines.
fn rim_depth(place: &NodeLayout) -> f32 {
    (place.radius - 11.0).clamp(0.0, 4.0)
}
