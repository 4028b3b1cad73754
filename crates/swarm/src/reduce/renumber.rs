//! Removes a node or a client from a scenario: later ones are renumbered, and commands that refer to a missing one are
//! dropped.

use netsplit_session::lesson::Scenario;
use netsplit_sim::base::{ClientId, Endpoint, NodeId};
use netsplit_sim::sim::Command;

/// Drops the scheduled commands that refer to a node or client that no longer exists.
pub(super) fn without_dangling(mut scenario: Scenario) -> Scenario {
    let (mut nodes, clients) = (scenario.world.nodes, scenario.world.clients.len() as u8);
    scenario.world.schedule.retain(|(_, command)| {
        let is_valid = command.check(nodes, clients).is_ok();
        nodes += u8::from(is_valid && *command == Command::AddNode);
        is_valid
    });
    scenario
}

/// Removes one node from a command, and renumbers the later ones. Returns whether anything is left of the command.
pub(super) fn remove_node_from(command: &mut Command, removed: NodeId) -> bool {
    let mut renumberer = NodeRenumberer { removed, refers_to_removed: false };
    renumberer.renumber_command(command);
    !renumberer.refers_to_removed
}

/// Renumbers the nodes in a command after one node was removed.
struct NodeRenumberer {
    removed: NodeId,
    refers_to_removed: bool,
}

impl NodeRenumberer {
    /// Decrements a node id above the removed one, and notes if it is the removed node itself.
    fn renumber_node(&mut self, node: &mut NodeId) {
        self.refers_to_removed |= *node == self.removed;
        node.0 -= u8::from(*node > self.removed);
    }

    /// Adjusts an endpoint's id for the removed node, if the endpoint is a node.
    fn renumber_endpoint(&mut self, endpoint: &mut Endpoint) {
        if let Endpoint::Node(node) = endpoint {
            self.renumber_node(node);
        }
    }

    /// Adjusts all node ids in a command for the removed node, and drops that node from the command's lists.
    fn renumber_command(&mut self, command: &mut Command) {
        match command {
            Command::Cut(wire) | Command::Heal(wire) | Command::SetLink { wire, .. } | Command::Flap { wire, .. } => {
                self.renumber_endpoint(&mut wire.from);
                self.renumber_endpoint(&mut wire.to);
            }
            Command::Partition { groups } => {
                let removed = Endpoint::Node(self.removed);
                for group in groups.iter_mut() {
                    group.retain(|endpoint| *endpoint != removed);
                    group.iter_mut().for_each(|endpoint| self.renumber_endpoint(endpoint));
                }
                groups.retain(|group| !group.is_empty());
            }
            Command::CutMany(links) | Command::HealMany(links) => {
                let removed = Endpoint::Node(self.removed);
                links.retain(|wire| wire.from != removed && wire.to != removed);
                for wire in links.iter_mut() {
                    self.renumber_endpoint(&mut wire.from);
                    self.renumber_endpoint(&mut wire.to);
                }
            }
            Command::Isolate(endpoint) => self.renumber_endpoint(endpoint),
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
            | Command::Type { node, .. } => self.renumber_node(node),
            Command::Invoke { contact, .. } => contact.iter_mut().for_each(|node| self.renumber_node(node)),
            Command::Order { node, order } => {
                node.iter_mut().for_each(|node| self.renumber_node(node));
                self.renumber_order(order);
            }
            Command::Move { who, delays, .. } => {
                let removed = Endpoint::Node(self.removed);
                delays.retain(|(other, _)| *other != removed);
                delays.iter_mut().for_each(|(other, _)| self.renumber_endpoint(other));
                self.renumber_endpoint(who);
            }
            Command::HealAll
            | Command::AddNode
            | Command::SetWorkload { .. }
            | Command::Sleep { .. }
            | Command::Wake(_) => {}
        }
    }

    /// Adjusts the node id in an operator's admin command for the removed node.
    fn renumber_order(&mut self, order: &mut netsplit_sim::protocol::AdminCommand) {
        use netsplit_sim::protocol::AdminCommand;
        match order {
            AdminCommand::Transfer { to } => self.renumber_node(to),
            AdminCommand::AddServer(node) | AdminCommand::AddLearner(node) | AdminCommand::RemoveServer(node) => {
                self.renumber_node(node)
            }
        }
    }
}

/// Removes a client: later ones are renumbered, and commands that refer to the removed one are dropped.
pub(super) fn without_client(scenario: &Scenario, at: usize) -> Scenario {
    let removed = ClientId(at as u8);
    let mut scenario = scenario.clone();
    scenario.world.clients.remove(at);
    let moved = |client: &mut ClientId| {
        let stays = *client != removed;
        client.0 -= u8::from(*client > removed);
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
        Command::CutMany(links) | Command::HealMany(links) => {
            links.retain_mut(|wire| moved_end(&mut wire.from) && moved_end(&mut wire.to));
            !links.is_empty()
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
