//! The map of a run whose nodes and clients stand in regions: where each is, how far they are from each other, and what a write waits
//! for. Plain values; where they come to stand on the page is in `layout`.

mod aim;
mod estimate;
mod names;
mod projection;

pub use aim::{Aim, aim, hop};
pub use estimate::whole;
pub use estimate::{Awaited, Round, Whom, estimate, takes};
pub use names::{Named, names};
pub use projection::{COAST_UNITS, REGIONS, place, project};

use netsplit_session::lesson::{moving, whereabouts};
use netsplit_sim::base::{ClientId, Endpoint, NodeId, SimDuration};
use netsplit_sim::sim::{Command, LinkHealth, Site, World};

use crate::Pictured;

/// A run on the map, at one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MapFrame {
    /// Where nodes and clients are, nodes first.
    pub sites: Vec<(Endpoint, Site)>,
    /// The round trips between them.
    pub trips: Trips,
    /// What a write waits for, by the client that writes; without clients, one through the first node.
    pub awaited: Vec<(Option<ClientId>, NodeId, Awaited)>,
}

impl MapFrame {
    /// The map of a run; none if nobody in it is at a known place.
    pub(crate) fn of<P: Pictured>(world: &World<P>) -> Option<Self> {
        let sites = whereabouts(world.config(), world.moved());
        if sites.is_empty() {
            return None;
        }
        let mut clients: Vec<(Option<ClientId>, NodeId)> =
            world.clients().map(|(id, client)| (Some(id), client.contact)).collect();
        if clients.is_empty() {
            clients.push((None, NodeId(1)));
        }
        let awaited =
            clients.into_iter().filter_map(|(client, contact)| Some((client, contact, P::awaited(world, contact)?)));
        Some(Self { awaited: awaited.collect(), trips: Trips::of(world), sites })
    }

    #[must_use]
    pub fn site(&self, of: Endpoint) -> Option<&Site> {
        self.sites.iter().find(|(end, _)| *end == of).map(|(_, site)| site)
    }

    /// The command that moves somebody, with the delays that follow from where the others are.
    #[must_use]
    pub fn moving(&self, who: Endpoint, to: Site) -> Command {
        moving(who, to, &self.sites)
    }

    /// How long a write takes, in words: that of a client, or else of the first.
    #[must_use]
    pub fn write(&self, client: Option<ClientId>, trips: &Trips) -> Option<(NodeId, String)> {
        let (awaited, way) = self.writer(client, trips)?;
        Some((awaited.at, takes(awaited, trips, way)))
    }

    /// The same write as times.
    #[must_use]
    pub fn round(&self, client: Option<ClientId>, trips: &Trips) -> Option<Round> {
        let (awaited, way) = self.writer(client, trips)?;
        Some(Round::of(awaited, trips, way))
    }

    /// What a write waits for, and the round trip of the client who writes.
    fn writer(&self, client: Option<ClientId>, trips: &Trips) -> Option<(&Awaited, Option<SimDuration>)> {
        let own = self.awaited.iter().find(|(of, ..)| client.is_some() && *of == client);
        let (_, contact, awaited) = own.or(self.awaited.first())?;
        Some((awaited, client.and_then(|client| trips.between(client.into(), (*contact).into()))))
    }

    /// How far the nodes are from somebody, and what a write takes, for those who cannot see the map.
    #[must_use]
    pub fn told(&self, who: Endpoint, trips: &Trips) -> String {
        let nodes = self.sites.iter().filter(|(end, _)| end.node().is_some() && *end != who);
        let far = nodes.filter_map(|(end, _)| Some(format!("{} to {end}", whole(trips.between(who, *end)?))));
        let write = self.write(who.client(), trips).map(|(_, words)| format!(". {words}")).unwrap_or_default();
        far.collect::<Vec<_>>().join(", ") + &write
    }
}

/// Round trips between nodes, and between clients and nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Trips(Vec<(Endpoint, Endpoint, Option<SimDuration>)>);

impl Trips {
    fn of<P: Pictured>(world: &World<P>) -> Self {
        let all: Vec<_> = world.links().collect();
        let one_way = all.iter().filter(|(from, to, _)| from < to);
        let both = one_way.filter_map(|(from, to, there)| {
            // A client's way back is the node's link to it.
            let (_, _, back) = all.iter().find(|(other, one, _)| other == to && one == from)?;
            let is_up = [there, back].iter().all(|link| link.health() == LinkHealth::Up);
            let length = there.settings().delay.median() + back.settings().delay.median();
            Some((*from, *to, is_up.then_some(length)))
        });
        Self(both.collect())
    }

    /// The round trip between two; none if the link is cut.
    #[must_use]
    pub fn between(&self, one: Endpoint, other: Endpoint) -> Option<SimDuration> {
        let joins = |from: Endpoint, to: Endpoint| (from, to) == (one, other) || (from, to) == (other, one);
        self.0.iter().find(|(from, to, _)| joins(*from, *to)).and_then(|(.., length)| *length)
    }

    /// The round trips after a move.
    #[must_use]
    pub fn after(&self, command: &Command) -> Self {
        let mut after = self.clone();
        let Command::Move { who, delays, .. } = command else { return after };
        for (from, to, length) in &mut after.0 {
            let other = if from == who { *to } else { *from };
            let is_own = from == who || to == who;
            if let Some((_, delay)) = delays.iter().find(|(end, _)| is_own && *end == other) {
                // A link that is cut stays cut.
                *length = length.map(|_| delay.median() + delay.median());
            }
        }
        after
    }
}
