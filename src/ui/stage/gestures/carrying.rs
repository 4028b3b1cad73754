//! Moving servers and people over the map: while one is carried, the stage shows what the place below would mean; a drop is one command.

use leptos::prelude::*;
use netsplit_session::lesson::Tool;
use netsplit_sim::base::Endpoint;
use netsplit_view::layout::{Direction, Hit, Point};
use netsplit_view::map::{Aim, aim, hop, place};

use super::Gestures;
use crate::ui::interventions;
use crate::ui::stage::placing::Held;

impl Gestures {
    /// Whether the stage is a map on which the user may move servers and people.
    pub(crate) fn is_on_map(self) -> bool {
        self.placing.now().map.is_some() && untrack(|| self.lab.allows(Tool::LinkSettings))
    }

    /// Who is carried if a drag begins here: on a map, a server or a person.
    pub(super) fn to_carry(self, on: Option<Hit>) -> Option<Endpoint> {
        let who = match on? {
            Hit::Node(node) => node.into(),
            Hit::Client(client) => client.into(),
            Hit::Link(..) => return None,
        };
        self.is_on_map().then_some(who)
    }

    /// Holds somebody over a point of the stage.
    pub(super) fn hold(self, who: Endpoint, at: Point) {
        let layout = self.placing.now();
        if let Some(map) = &layout.map {
            self.show_held(Held { who, at, aim: aim(map.on_map(at), map.scale) });
        }
    }

    fn show_held(self, held: Held) {
        self.placing.is_in_hand.set_value(true);
        self.let_go();
        self.placing.held.set(Some(held));
    }

    /// Puts down who is carried.
    pub(crate) fn put_down(self) {
        if let Some(held) = self.placing.held.get_untracked() {
            self.placing.held.set(None);
            interventions::move_to(self.lab, held.who, held.aim.site);
        }
    }

    /// Puts somebody where the user has clicked: on a map a place, else a node's position on the stage.
    pub(super) fn put(self, who: Endpoint, at: Point) {
        if self.is_on_map() {
            self.hold(who, at);
            self.put_down();
        } else if let Some(node) = who.node() {
            self.carry(node, at);
        }
    }

    /// Carries somebody by an arrow key: to the next region in its direction, or by some pixels. Returns where they would be now.
    pub(crate) fn hop(self, who: Endpoint, way: Direction, by: Option<Point>) -> Option<Aim> {
        let layout = self.placing.now();
        let map = layout.map.as_ref()?;
        let held = self.placing.held.get_untracked().filter(|held| held.who == who);
        let frame = self.lab.frame.get_untracked();
        let here = held.as_ref().map(|held| &held.aim.site).or_else(|| frame.map.as_ref()?.site(who));
        let at = held.as_ref().map(|held| held.at).or_else(|| Some(map.on_stage(place(here?))));
        match by {
            Some(by) => self.hold(who, at?.plus(by)),
            None => {
                let aim = Aim::from(hop(here?, way)?);
                self.show_held(Held { who, at: map.on_stage(place(&aim.site)), aim });
            }
        }
        self.placing.held.get_untracked().map(|held| held.aim)
    }
}
