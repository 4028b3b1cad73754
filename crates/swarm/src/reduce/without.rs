//! Removes a node or a client from a scenario: later ones are renumbered, and commands that refer to a missing one are
//! dropped.

use netsplit_session::lesson::Scenario;
use netsplit_sim::base::{ClientId, Endpoint, NodeId};
use netsplit_sim::sim::Command;

/// Drops the commands that refer to something that no longer exists.
pub(super) fn without_dangling(mut scenario: Scenario) -> Scenario {
    let (mut nodes, clients) = (scenario.world.nodes, scenario.world.clients.len() as u8);
    scenario.world.schedule.retain(|(_, command)| {
        let is_meant = command.check(nodes, clients).is_ok();
        nodes += u8::from(is_meant && *command == Command::AddNode);
        is_meant
    });
    scenario
}

/// Removes one server from a command, and renumbers the later ones. Returns whether anything is left of the command.
pub(super) fn renamed(command: &mut Command, gone: NodeId) -> bool {
    let mut text = Renamer { gone, lost: false };
    text.command(command);
    !text.lost
}

struct Renamer {
    gone: NodeId,
    lost: bool,
}

impl Renamer {
    fn node(&mut self, node: &mut NodeId) {
        self.lost |= *node == self.gone;
        node.0 -= u8::from(*node > self.gone);
    }

    fn endpoint(&mut self, endpoint: &mut Endpoint) {
        if let Endpoint::Node(node) = endpoint {
            self.node(node);
        }
    }

    fn command(&mut self, command: &mut Command) {
        match command {
            Command::Cut(wire) | Command::Heal(wire) | Command::SetLink { wire, .. } | Command::Flap { wire, .. } => {
                self.endpoint(&mut wire.from);
                self.endpoint(&mut wire.to);
            }
            Command::Partition { groups } => {
                let gone = Endpoint::Node(self.gone);
                for group in groups.iter_mut() {
                    group.retain(|endpoint| *endpoint != gone);
                    group.iter_mut().for_each(|endpoint| self.endpoint(endpoint));
                }
                groups.retain(|group| !group.is_empty());
            }
            Command::CutMany(wires) | Command::HealMany(wires) => {
                let gone = Endpoint::Node(self.gone);
                wires.retain(|wire| wire.from != gone && wire.to != gone);
                for wire in wires.iter_mut() {
                    self.endpoint(&mut wire.from);
                    self.endpoint(&mut wire.to);
                }
            }
            Command::Isolate(endpoint) => self.endpoint(endpoint),
            Command::Crash { node, .. }
            | Command::Restart(node)
            | Command::Wipe(node)
            | Command::Pause(node)
            | Command::Resume(node)
            | Command::SetService { node, .. }
            | Command::SetSync { node, .. }
            | Command::SetLying { node, .. }
            | Command::SetDrift { node, .. }
            | Command::StepWall { node, .. }
            | Command::Type { node, .. } => self.node(node),
            Command::Invoke { contact, .. } => contact.iter_mut().for_each(|node| self.node(node)),
            Command::Order { node, order } => {
                node.iter_mut().for_each(|node| self.node(node));
                self.order(order);
            }
            Command::Move { who, delays, .. } => {
                let gone = Endpoint::Node(self.gone);
                delays.retain(|(other, _)| *other != gone);
                delays.iter_mut().for_each(|(other, _)| self.endpoint(other));
                self.endpoint(who);
            }
            Command::HealAll
            | Command::AddNode
            | Command::SetWorkload { .. }
            | Command::Sleep { .. }
            | Command::Wake(_) => {}
        }
    }

    fn order(&mut self, order: &mut netsplit_sim::protocol::Order) {
        use netsplit_sim::protocol::Order;
        match order {
            Order::Transfer { to } => self.node(to),
            Order::AddServer(node) | Order::AddLearner(node) | Order::RemoveServer(node) => self.node(node),
        }
    }
}

/// Removes a client: later ones are renumbered, and commands that refer to the removed one are dropped.
pub(super) fn without_client(scenario: &Scenario, at: usize) -> Scenario {
    let gone = ClientId(at as u8);
    let mut scenario = scenario.clone();
    scenario.world.clients.remove(at);
    let moved = |client: &mut ClientId| {
        let stays = *client != gone;
        client.0 -= u8::from(*client > gone);
        stays
    };
    let moved_end =
        |endpoint: &mut Endpoint| if let Endpoint::Client(client) = endpoint { moved(client) } else { true };
    scenario.world.schedule.retain_mut(|(_, command)| match command {
        Command::Cut(wire) | Command::Heal(wire) | Command::SetLink { wire, .. } | Command::Flap { wire, .. } => {
            moved_end(&mut wire.from) && moved_end(&mut wire.to)
        }
        Command::Partition { groups } => {
            groups.iter_mut().for_each(|group| group.retain_mut(moved_end));
            groups.retain(|group| !group.is_empty());
            true
        }
        Command::CutMany(wires) | Command::HealMany(wires) => {
            wires.retain_mut(|wire| moved_end(&mut wire.from) && moved_end(&mut wire.to));
            !wires.is_empty()
        }
        Command::Isolate(endpoint) => moved_end(endpoint),
        Command::Move { who, delays, .. } => {
            delays.retain_mut(|(other, _)| moved_end(other));
            moved_end(who)
        }
        Command::Invoke { client, .. }
        | Command::SetWorkload { client, .. }
        | Command::Sleep { client, .. }
        | Command::Wake(client) => moved(client),
        _ => true,
    });
    // A claim about the removed client would be about the next one.
    scenario.claims.retain_mut(|claim| {
        let (netsplit_session::lesson::Predicate::All(literals) | netsplit_session::lesson::Predicate::Any(literals)) =
            &mut claim.predicate;
        literals.iter_mut().all(|literal| match &mut literal.fact {
            netsplit_session::lesson::Fact::LastOutcome { client, .. }
            | netsplit_session::lesson::Fact::Believes(client) => moved(client),
            _ => true,
        })
    });
    scenario
}
