//! The hash ring as one node sees it: the positions of all nodes, the position of a key, the nodes that the walk from there
//! meets (the key's preference list), and which of them the node suspects of being down. The ring decides; this reports it.
//! The diagram is in `drawing`.

mod drawing;

pub use drawing::{Label, Tick, arc, at};

use netsplit_protocols::leaderless::node::Leaderless;
use netsplit_session::session::Cluster;
use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::data::Position;
use netsplit_sim::protocol::Key;

use crate::stage::in_view;

/// The most keys that are offered.
const KEYS: usize = 40;

/// A key on the ring, with its preference list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Preference {
    /// The node whose view it is. It decides which nodes seem alive.
    pub by: NodeId,
    pub key: Key,
    /// The keys that can be chosen, this one among them.
    pub keys: Vec<Key>,
    /// The number of replicas of a key.
    pub n: u8,
    /// The position of the key, in millionths of a turn.
    pub stands_at: u32,
    /// All positions of all nodes, in the order of the ring, in millionths of a turn.
    pub places: Vec<(u32, NodeId)>,
    /// The nodes that the walk from the key meets, in this order.
    pub stops: Vec<Stop>,
}

/// A node that the walk meets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stop {
    pub node: NodeId,
    /// The position at which the walk meets it, in millionths of a turn.
    pub at: u32,
    /// Its role for the key.
    pub part: StopPart,
    /// Whether it is suspected of being down.
    pub is_suspected: bool,
}

/// The role of a node for a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StopPart {
    /// One of the key's own replicas: the first, the second ...
    Home(u8),
    /// It takes writes now in place of one of the key's own replicas.
    StandsInFor(NodeId),
    /// It may stand in, after those before it.
    Spare,
    /// It has no role for the key, since quorums are strict.
    Nothing,
}

/// The ring as a node sees it, for a key or, if none is named, for the key in view. `None` if there is no ring, the node is
/// down, or there is no key yet.
#[must_use]
pub fn preference(cluster: &Cluster, node: NodeId, key: Option<&Key>) -> Option<Preference> {
    let Cluster::Leaderless(world) = cluster else { return None };
    let replica = world.node(node)?.process()?;
    let mut keys: Vec<Key> = Vec::new();
    for (_, slot) in world.nodes() {
        keys.extend(slot.process().into_iter().flat_map(|it| it.cells().map(|(key, _)| key.clone()).take(KEYS)));
    }
    let in_view = in_view(world);
    keys.extend(in_view.clone());
    netsplit_sim::base::sort(&mut keys);
    keys.dedup();
    let shown = key.filter(|key| keys.contains(key)).cloned().or(in_view).or_else(|| keys.first().cloned())?;
    let own = keys.iter().position(|key| *key == shown).unwrap_or(0);
    // The shown key is among those that are offered.
    let from = (own + 1).saturating_sub(KEYS);
    let keys = keys.into_iter().skip(from).take(KEYS).collect();
    Some(of(replica, shown, keys))
}

fn of(replica: &Leaderless, key: Key, keys: Vec<Key>) -> Preference {
    let (ring, config) = (replica.ring(), replica.config());
    let stands_at = Position::of_key(key.as_bytes());
    let home = replica.home(&key);
    let alive: NodeSet = replica.alive();
    let taken = if config.sloppy { ring.sloppy(key.as_bytes(), home.len(), alive) } else { Vec::new() };
    let stops = ring.stops(stands_at).map(|(position, node)| {
        let number = home.iter().position(|own| *own == node).map(|at| at as u8 + 1);
        let stands_in = taken.iter().find(|(taker, _)| *taker == node).and_then(|(_, whom)| *whom);
        let part = match (number, stands_in) {
            (Some(number), _) => StopPart::Home(number),
            (None, Some(whom)) => StopPart::StandsInFor(whom),
            (None, None) if config.sloppy => StopPart::Spare,
            (None, None) => StopPart::Nothing,
        };
        Stop { node, at: turn(position), part, is_suspected: !alive.contains(node) }
    });
    Preference {
        by: replica.id(),
        n: config.n,
        stands_at: turn(stands_at),
        places: ring.places().iter().map(|(position, node)| (turn(*position), *node)).collect(),
        stops: stops.collect(),
        key,
        keys,
    }
}

fn turn(position: Position) -> u32 {
    position.turn_ppm() as u32
}

impl Preference {
    /// What the walk does, as the legend of the diagram and for users who do not see it.
    #[must_use]
    pub fn sentence(&self) -> String {
        let percent = self.stands_at / 10_000;
        let each = self.places.len() / self.stops.len().max(1);
        format!(
            "{} is {percent} % of the way round. Going clockwise from there, the first {} nodes hold it. Each node has \
             {each} places on the ring.",
            self.key, self.n
        )
    }

    /// One node that the walk meets, in words: "1st replica; n3 takes it for dead".
    #[must_use]
    pub fn words(&self, stop: &Stop) -> String {
        let part = match stop.part {
            StopPart::Home(number) => format!("{} replica", ordinal(number)),
            StopPart::StandsInFor(whom) => format!("stands in for {whom}"),
            StopPart::Spare if stop.is_suspected => "passed over".to_owned(),
            StopPart::Spare => "may stand in".to_owned(),
            StopPart::Nothing => format!("not a replica of {}", self.key),
        };
        let suspicion = if stop.is_suspected { format!("; {} considers it dead", self.by) } else { String::new() };
        format!("{part}{suspicion}")
    }
}

fn ordinal(number: u8) -> String {
    let ending = match number {
        1 => "st",
        2 => "nd",
        3 => "rd",
        _ => "th",
    };
    format!("{number}{ending}")
}
