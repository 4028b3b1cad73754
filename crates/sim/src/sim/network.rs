//! Links: one for each direction between any two endpoints that can communicate. Owns whether a link is up, and draws
//! each message's delay, loss and duplication; the world owns the messages.

use std::sync::Arc;

use super::config::{LinkSettings, NetworkConfig};
use super::record::DropReason;
use crate::base::{ClientId, Distribution, Endpoint, NodeId, Purpose, SimDuration, SimTime, Stream, StreamId, chance};

/// The simulated network: a directed link each way between any two nodes, and between each client and each node.
#[derive(Clone, Debug)]
pub(super) struct Network {
    seed: u32,
    clients: usize,
    config: Arc<NetworkConfig>,
    /// Indexed by sender, then by receiver. Senders are the clients, then the nodes. A client's receivers are only the
    /// nodes, since there is no link between two clients.
    links: Vec<Vec<Link>>,
}

/// One directed link.
#[derive(Clone, Debug)]
pub struct Link {
    settings: LinkSettings,
    cut: bool,
    flap: Option<Flap>,
    /// Counts how often flapping has started or ended: an event of an earlier flapping is stale.
    generation: u32,
    /// How many messages have been sent: the index of the next message's draws.
    sent: u64,
    /// How many periods of a flapping link have been drawn.
    flips: u64,
    /// The latest arrival time so far. Without reordering, later messages can't arrive before it.
    last_arrival: SimTime,
    delay: Stream,
    loss: Stream,
    duplicate: Stream,
    duplicate_delay: Stream,
    flip_draws: Stream,
}

/// The state of a flapping link: the distributions of its up and down periods, and whether it is up now.
#[derive(Clone, Debug)]
struct Flap {
    up: Distribution,
    down: Distribution,
    is_up: bool,
}

/// The state of a link, as the views show it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkHealth {
    /// Messages pass.
    Up,
    /// Cut by a command.
    Cut,
    /// Flapping, and currently down.
    Down,
}

/// What happens to one message on a link: when it arrives, and whether it is dropped or duplicated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Transmission {
    /// When it arrives, or would have arrived.
    pub(super) arrives_at: SimTime,
    /// When and why it is dropped, if it is.
    pub(super) dropped: Option<(SimTime, DropReason)>,
    /// When the duplicate arrives, if there is one.
    pub(super) copy_arrives_at: Option<SimTime>,
}

impl Network {
    pub(super) fn new(seed: u32, clients: usize, nodes: u8, config: &NetworkConfig) -> Self {
        let links = vec![Vec::new(); clients];
        let mut network = Self { seed, clients, config: Arc::new(config.clone()), links };
        for _ in 0..nodes {
            network.add_node();
        }
        network
    }

    /// Adds the next node with its links to and from all others.
    pub(super) fn add_node(&mut self) {
        let new = self.links.len();
        for from in 0..new {
            let link = self.make_link(from, new);
            self.links[from].push(link);
        }
        let row = (0..=new).map(|to| self.make_link(new, to)).collect();
        self.links.push(row);
    }

    /// Creates the directed link between the endpoints with these indexes, with its configured settings.
    fn make_link(&self, from: usize, to: usize) -> Link {
        let (from, to) = (self.endpoint(from), self.endpoint(to));
        Link::new(self.seed, StreamId(endpoint_id(from), endpoint_id(to)), self.config.link(from, to))
    }

    /// The endpoint with this index in the table of links: clients come first, then nodes.
    fn endpoint(&self, at: usize) -> Endpoint {
        match at.checked_sub(self.clients) {
            None => Endpoint::Client(ClientId(at as u8)),
            Some(slot) => Endpoint::Node(NodeId::from_slot(slot)),
        }
    }

    /// An endpoint's index in the table of links: clients come first, then nodes.
    fn index_of(&self, endpoint: Endpoint) -> usize {
        match endpoint {
            Endpoint::Client(client) => client.slot(),
            Endpoint::Node(node) => self.clients + node.slot(),
        }
    }

    pub(super) fn link(&self, from: Endpoint, to: Endpoint) -> &Link {
        let (row, column) = self.row_and_column(from, to);
        &self.links[row][column]
    }

    pub(super) fn link_mut(&mut self, from: Endpoint, to: Endpoint) -> &mut Link {
        let (row, column) = self.row_and_column(from, to);
        &mut self.links[row][column]
    }

    /// Where a directed link is in the table of links: the sender's row and the receiver's column.
    fn row_and_column(&self, from: Endpoint, to: Endpoint) -> (usize, usize) {
        (self.index_of(from), self.index_of(to) - self.first_receiver(from))
    }

    /// The index of the first endpoint that this one has a link to.
    fn first_receiver(&self, from: Endpoint) -> usize {
        if from.client().is_some() { self.clients } else { 0 }
    }

    /// A directed link as one number, for events.
    pub(super) fn link_id(&self, from: Endpoint, to: Endpoint) -> u32 {
        endpoint_id(from) << 16 | endpoint_id(to)
    }

    /// The sender and receiver of the link with this number: the inverse of `link_id`.
    pub(super) fn endpoints(&self, link: u32) -> (Endpoint, Endpoint) {
        (endpoint_from_id(link >> 16), endpoint_from_id(link & 0xFFFF))
    }

    /// Every endpoint that this one has a link to.
    pub(super) fn peers(&self, endpoint: Endpoint) -> Vec<Endpoint> {
        let all = (0..self.links.len()).map(|at| self.endpoint(at));
        all.filter(|&other| other != endpoint && (other.node().is_some() || endpoint.node().is_some())).collect()
    }

    /// All directed links with their ends, except those from a node to itself.
    pub(super) fn iter(&self) -> impl Iterator<Item = (Endpoint, Endpoint, &Link)> {
        let rows = self.links.iter().enumerate();
        let all = rows.flat_map(move |(from, row)| {
            let from = self.endpoint(from);
            let first = self.first_receiver(from);
            row.iter().enumerate().map(move |(to, link)| (from, self.endpoint(first + to), link))
        });
        all.filter(|(from, to, _)| from != to)
    }
}

/// A stable number for an endpoint, which keys its random streams. It does not depend on how many clients and nodes
/// there are.
pub(super) fn endpoint_id(endpoint: Endpoint) -> u32 {
    match endpoint {
        Endpoint::Node(node) => u32::from(node.0),
        Endpoint::Client(client) => 256 + u32::from(client.0),
    }
}

/// The inverse of `endpoint_id`: numbers below 256 are nodes, and the others clients.
fn endpoint_from_id(number: u32) -> Endpoint {
    match number {
        0..256 => Endpoint::Node(NodeId(number as u8)),
        _ => Endpoint::Client(ClientId((number - 256) as u8)),
    }
}

impl Link {
    /// A link that is up. `seed` and `place` select its random streams for delay, loss, duplication and flapping.
    fn new(seed: u32, place: StreamId, settings: LinkSettings) -> Self {
        let stream = |purpose| Stream::new(seed, purpose, place);
        Self {
            settings,
            cut: false,
            flap: None,
            generation: 0,
            sent: 0,
            flips: 0,
            last_arrival: SimTime::ZERO,
            delay: stream(Purpose::Delay),
            loss: stream(Purpose::Loss),
            duplicate: stream(Purpose::Duplicate),
            duplicate_delay: stream(Purpose::DuplicateDelay),
            flip_draws: stream(Purpose::Flap),
        }
    }

    #[must_use]
    pub fn settings(&self) -> &LinkSettings {
        &self.settings
    }

    /// Whether messages pass.
    #[must_use]
    pub fn health(&self) -> LinkHealth {
        match &self.flap {
            _ if self.cut => LinkHealth::Cut,
            Some(flap) if !flap.is_up => LinkHealth::Down,
            Some(_) | None => LinkHealth::Up,
        }
    }

    #[must_use]
    pub fn is_flapping(&self) -> bool {
        self.flap.is_some()
    }

    pub(super) fn settings_mut(&mut self) -> &mut LinkSettings {
        &mut self.settings
    }

    /// Cuts the link, or heals it if `cut` is false.
    pub(super) fn set_cut(&mut self, cut: bool) {
        self.cut = cut;
    }

    /// Starts flapping, with the link up at first. Returns the new generation, and when the link first goes down.
    pub(super) fn start_flapping(&mut self, now: SimTime, up: Distribution, down: Distribution) -> (u32, SimTime) {
        self.flap = Some(Flap { up, down, is_up: true });
        self.generation += 1;
        (self.generation, now + self.draw_flip(up))
    }

    pub(super) fn stop_flapping(&mut self) {
        if self.flap.take().is_some() {
            self.generation += 1;
        }
    }

    /// Takes a flapping link up or down. Returns whether it is up, and when it changes again; `None` if the event is
    /// stale.
    pub(super) fn flip(&mut self, now: SimTime, generation: u32) -> Option<(bool, SimTime)> {
        if !self.is_current_flap(generation) {
            return None;
        }
        let flap = self.flap.as_mut()?;
        flap.is_up = !flap.is_up;
        let (is_up, lasts) = (flap.is_up, if flap.is_up { flap.up } else { flap.down });
        Some((is_up, now + self.draw_flip(lasts)))
    }

    /// Whether the link is still flapping in this generation, so that the generation's events aren't stale.
    pub(super) fn is_current_flap(&self, generation: u32) -> bool {
        self.generation == generation && self.flap.is_some()
    }

    /// Draws how long a flapping link stays up or down: at least a microsecond, so that time advances.
    fn draw_flip(&mut self, lasts: Distribution) -> SimDuration {
        self.flips += 1;
        SimDuration(lasts.sample(self.flip_draws.at(self.flips)).0.max(1))
    }

    /// Decides the outcome of the next message. The index of each of its draws is the message's number on this link,
    /// whether or not the other draws are made. A message that won't arrive is dropped halfway: neither end can know at
    /// once, and an observer sees it in flight until then.
    pub(super) fn transmit(&mut self, now: SimTime, may_duplicate: bool) -> Transmission {
        let n = self.sent;
        self.sent += 1;
        let takes = self.draw_delay(n);
        let arrives_at = self.ordered_arrival(now + takes);
        let halfway = SimTime(now.0 + arrives_at.since(now).0 / 2);
        if self.health() != LinkHealth::Up {
            return Transmission { arrives_at, dropped: Some((halfway, DropReason::Cut)), copy_arrives_at: None };
        }
        if self.settings.loss_ppm > 0 && chance(self.loss.at(n), self.settings.loss_ppm) {
            return Transmission { arrives_at, dropped: Some((halfway, DropReason::Lost)), copy_arrives_at: None };
        }
        self.record_arrival(arrives_at);
        let duplicate_ppm = if may_duplicate { self.settings.duplicate_ppm } else { 0 };
        let is_duplicated = duplicate_ppm > 0 && chance(self.duplicate.at(n), duplicate_ppm);
        let copy_arrives_at = is_duplicated.then(|| {
            let takes = self.settings.delay.sample(self.duplicate_delay.at(n));
            let copy = self.ordered_arrival(now + takes);
            self.record_arrival(copy);
            copy
        });
        Transmission { arrives_at, dropped: None, copy_arrives_at }
    }

    /// Draws the latency of the link's message number `n`.
    fn draw_delay(&mut self, n: u64) -> SimDuration {
        let delay = self.settings.delay;
        delay.constant().unwrap_or_else(|| delay.sample(self.delay.at(n)))
    }

    /// Delays an arrival so that it doesn't overtake earlier messages, unless the link may reorder.
    fn ordered_arrival(&self, arrival: SimTime) -> SimTime {
        if self.settings.reorder { arrival } else { arrival.max(self.last_arrival) }
    }

    /// Remembers the latest arrival time, so that later messages don't overtake it on a link that keeps order.
    fn record_arrival(&mut self, arrival: SimTime) {
        self.last_arrival = self.last_arrival.max(arrival);
    }
}
