//! Adds and removes nodes and clients. Contacts, regions and faults follow: a newcomer joins a side of each partition
//! instead of bridging it.

use netsplit_session::lesson::hands::manual_key;
use netsplit_session::lesson::{Scenario, current_sites, move_command};
use netsplit_sim::base::{ClientId, Distribution, Endpoint, NodeId, NodeSet, SimDuration, SimTime};
use netsplit_sim::sim::{ClientConfig, Command, Contact, Extra, LinkSpec, Mix, Pace, Workload};
use netsplit_view::layout::nearest_node_index;

use super::Draft;
use super::systems::resize_system;
use crate::settings::{SettingField, clear_regions, place_in_regions, spans_the_globe};

/// The names for new clients. Their number limits how many clients a user can add.
pub(super) const CLIENT_NAMES: [&str; 6] = ["Alice", "Bob", "Carol", "Dave", "Erin", "Frank"];

/// The node that a client contacts first, if it has a preference.
pub(super) fn home_of(contact: Contact) -> Option<NodeId> {
    match contact {
        Contact::Pinned(node) | Contact::Near(node) | Contact::ReadsNear(node) => Some(node),
        Contact::Sticky | Contact::Any => None,
    }
}

/// The node that is drawn next to the client in this slot.
pub(super) fn usual_home(slot: usize, nodes: u8) -> NodeId {
    NodeId::from_slot(nearest_node_index(slot, nodes.into()).unwrap_or(0))
}

/// The contact of the client in `slot` after the cluster has changed from `from` to `to` nodes.
pub(super) fn resize_contact(mut contact: Contact, slot: usize, from: u8, to: u8) -> Contact {
    if let Contact::Pinned(node) | Contact::Near(node) | Contact::ReadsNear(node) = &mut contact
        && from != to
        && (*node == usual_home(slot, from) || node.0 > to)
    {
        *node = usual_home(slot, to);
    }
    contact
}

impl Draft<'_> {
    /// Resizes the cluster to `nodes`, clamped to the allowed range, and adjusts the protocol's settings and the
    /// clients' contacts. Removed nodes drop out of faults, and new ones share the faults of the previously last node.
    pub(super) fn set_nodes(&mut self, nodes: u8) {
        let (from, to) = (self.scenario.world.nodes, nodes.clamp(1, Scenario::NODES_MAX));
        resize_system(&mut self.scenario.system, from, to);
        self.scenario.world.nodes = to;
        // A diagram's length is fixed, and must leave time for a message to pass through all the nodes and back.
        if to > from
            && self.scenario.system.capabilities().is_drawn()
            && let Distribution::Constant(delay) = &mut self.scenario.world.network.between_nodes.delay
        {
            *delay = (*delay).min(SimDuration::from_millis(self.scenario.until.0 / 1_000 / (2 * u64::from(to))));
        }
        for (slot, client) in self.scenario.world.clients.iter_mut().enumerate() {
            client.contact = resize_contact(client.contact, slot, from, to);
        }
        // Nodes that commands add later keep their numbers.
        let is_removed = |node: NodeId| (to + 1..=from).contains(&node.0);
        self.replace_endpoints(&|end| match end {
            Endpoint::Node(node) if is_removed(node) => Vec::new(),
            Endpoint::Node(node) if node.0 == from => (from..=to).map(|id| NodeId(id).into()).collect(),
            _ => vec![end],
        });
    }

    /// Keeps a node down from the beginning. Whatever has started it so far is dropped, so that it waits for the user.
    pub(super) fn start_late(&mut self, node: NodeId) {
        self.edit_commands(&mut |_, command| *command != Command::Restart(node));
        if self.scenario.late_nodes().is_empty() {
            self.stop_favouring_first_node();
        }
        if !self.scenario.late_nodes().contains(node) {
            self.scenario.extras.push((SimTime::ZERO, Extra::StartLate(node)));
        }
    }

    /// Clears the setting that makes n1 the first leader. Someone who starts nodes in turn wants to see whom the protocol's own
    /// rule elects.
    fn stop_favouring_first_node(&mut self) {
        let key = self.scenario.system.family().and_then(|family| family.first_leader_setting);
        let field = SettingField::all(&self.scenario.system).find(|field| Some(field.key()) == key);
        if let Some(field) = field.filter(|field| field.get(&self.scenario) == "1") {
            field.set(&mut self.scenario, "").expect("the setting is optional");
        }
    }

    /// Adds a client that reads once a second, if the run has a key for automatic traffic.
    pub(super) fn add_client(&mut self) {
        let has_workload_key = manual_key(&self.scenario) == "x".into();
        let world = &mut self.scenario.world;
        let is_free = |name: &&str| world.clients.iter().all(|client| client.name != *name);
        let Some(name) = CLIENT_NAMES.into_iter().find(is_free) else { return };
        let id = ClientId(world.clients.len() as u8);
        let users =
            |node: &NodeId| world.clients.iter().filter(|client| home_of(client.contact) == Some(*node)).count();
        let home = (0..5).map(|step| usual_home(id.slot() + step, world.nodes)).min_by_key(users).unwrap_or(NodeId(1));
        let workload = has_workload_key.then(|| Workload {
            // Out of step with the others, so that its requests can be told from theirs.
            start: SimTime::from_millis(1_050 + 100 * u64::from(id.0)),
            pace: Pace::Open { interval: Distribution::Constant(SimDuration::from_secs(1)) },
            mix: Mix { write: 0, ..Mix::default() },
            ..Workload::default()
        });
        let last = world.clients.last().cloned().unwrap_or_default();
        let contact = if let Contact::ReadsNear(_) = last.contact { Contact::ReadsNear } else { Contact::Near }(home);
        world.clients.push(ClientConfig { name: name.to_owned(), contact, workload, holder: None, ..last });

        // A heal that has let other clients reach its node again does the same for it, on both of the joined sides.
        self.edit_commands(&mut |_, command| {
            if let Command::HealMany(links) = command {
                let wires = links.iter().filter(|link| link.from.client().or(link.to.client()).is_some());
                let nodes: NodeSet = wires.filter_map(|link| link.from.node().or(link.to.node())).collect();
                links.extend(nodes.iter().filter(|_| nodes.contains(home)).map(|node| LinkSpec::both(id, node)));
            }
            true
        });
        self.replace_endpoints(&|end| if end == home.into() { vec![end, id.into()] } else { vec![end] });
    }

    /// Removes a client with its commands, and renumbers the later ones.
    pub(super) fn remove_client(&mut self, gone: ClientId) {
        if gone.slot() >= self.scenario.world.clients.len() {
            return;
        }
        self.scenario.world.clients.remove(gone.slot());
        if let Some(amounts) = self.scenario.counter.as_mut().filter(|amounts| gone.slot() < amounts.len()) {
            amounts.remove(gone.slot());
        }
        let renumber = |client: &mut ClientId| {
            let stays = *client != gone;
            client.0 -= u8::from(client.0 > gone.0);
            stays
        };
        let renumber_end =
            |end: &mut Endpoint| if let Endpoint::Client(client) = end { renumber(client) } else { true };
        let renumber_link = |link: &mut LinkSpec| renumber_end(&mut link.from) && renumber_end(&mut link.to);
        self.edit_commands(&mut |_, command| match command {
            Command::Invoke { client, .. }
            | Command::SetWorkload { client, .. }
            | Command::Sleep { client, .. }
            | Command::Wake(client) => renumber(client),
            Command::Isolate(end) | Command::Move { who: end, .. } => renumber_end(end),
            Command::Cut(wire) | Command::SetLink { wire, .. } | Command::Flap { wire, .. } => renumber_link(wire),
            _ => true,
        });
        self.replace_endpoints(&|mut end| if renumber_end(&mut end) { vec![end] } else { Vec::new() });
    }

    /// Replaces each endpoint by none, one or several: in regions, link settings, and the commands that list many
    /// endpoints or heal links. The first replacement inherits the region.
    fn replace_endpoints(&mut self, replace: &dyn Fn(Endpoint) -> Vec<Endpoint>) {
        let replace_links = |links: &[LinkSpec]| {
            let mut all = Vec::new();
            for link in links {
                for from in replace(link.from) {
                    let is_link = |to: &Endpoint| from.node().is_some() || to.node().is_some();
                    all.extend(replace(link.to).into_iter().filter(is_link).map(|to| LinkSpec { from, to, ..*link }));
                }
            }
            all
        };
        let has_node = |ends: &[Endpoint]| ends.iter().any(|end| end.node().is_some());
        let joins_nodes = |links: &[LinkSpec]| links.iter().any(|it| it.from.node().and(it.to.node()).is_some());
        let mut has_cut = false;
        self.edit_commands(&mut |_, command| {
            match command {
                Command::Partition { groups } => {
                    // The clients of a side that has lost all its nodes are no longer cut off.
                    groups.retain_mut(|group| {
                        let had_nodes = has_node(group);
                        *group = group.iter().flat_map(|end| replace(*end)).collect();
                        !group.is_empty() && has_node(group) == had_nodes
                    });
                    // With one side left, it still heals what was cut before.
                    match groups.len() {
                        2.. => {}
                        _ if has_cut => *command = Command::HealAll,
                        _ => return false,
                    }
                }
                Command::Heal(link) if replace_links(&[*link]) != [*link] => {
                    *command = Command::HealMany(replace_links(&[*link]));
                }
                Command::CutMany(links) if joins_nodes(links) && !joins_nodes(&replace_links(links)) => return false,
                Command::CutMany(links) | Command::HealMany(links) => *links = replace_links(links),
                _ => {}
            }
            has_cut = *command != Command::HealAll && (has_cut || command.cuts_links());
            !matches!(command, Command::CutMany(links) | Command::HealMany(links) if links.is_empty())
        });
        let (regions, is_global) = (self.scenario.world.regions.clone(), spans_the_globe(&self.scenario));
        clear_regions(&mut self.scenario);
        let rules = &mut self.scenario.world.network.rules;
        rules.retain_mut(|rule| replace_links(&[rule.wire]).first().map(|wire| rule.wire = *wire).is_some());
        if !regions.is_empty() {
            // Around the globe, clients move along with their nodes.
            let kept = regions.into_iter().filter(|(end, _)| !is_global || end.node().is_some());
            let kept: Vec<_> = kept.filter_map(|(end, region)| Some((*replace(end).first()?, region))).collect();
            place_in_regions(&mut self.scenario, &kept);
            self.update_moves();
        }
    }

    /// Recomputes the delays that each move on the map sets, for the nodes and clients that there are now. Off the map,
    /// moves are dropped.
    pub(super) fn update_moves(&mut self) {
        let mut sites = current_sites(&self.scenario.world, &[]);
        self.edit_commands(&mut |_, command| {
            let Command::Move { who, to, .. } = command else { return true };
            let Some((_, site)) = sites.iter_mut().find(|(end, _)| end == who) else { return false };
            site.clone_from(to);
            *command = move_command(*who, to.clone(), &sites);
            true
        });
    }
}
