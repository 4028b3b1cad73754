//! Sentences about how the cluster stands. They say nothing about what follows from it, so they spoil no prediction.

use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::Update;
use netsplit_sim::sim::ClientConfig;
use netsplit_view::playback::Playback;
use netsplit_view::stage::{DisplayRole, LinkState, NodeFrame, StageFrame};
use netsplit_view::text::describe::{count, list};

use super::panel::headline_or;

/// A small number as the first word of a sentence.
pub(super) fn number_word(number: usize) -> String {
    const WORDS: [&str; 10] = ["No", "One", "Two", "Three", "Four", "Five", "Six", "Seven", "Eight", "Nine"];
    WORDS.get(number).map_or_else(|| number.to_string(), |word| (*word).to_owned())
}

/// The number of links between nodes that are cut in at least one direction.
pub(super) fn cut_link_count(frame: &StageFrame) -> usize {
    frame.links.iter().filter(|link| matches!(link.state, LinkState::Cut | LinkState::OneWay)).count()
}

/// A headline that names the cluster's faults, or says that all nodes are connected.
pub(super) fn describe_state(frame: &StageFrame) -> String {
    describe_fault(frame).unwrap_or_else(|| match frame.nodes.len() {
        1 => "A single node.".to_owned(),
        nodes => format!("{} nodes, all connected.", number_word(nodes)),
    })
}

/// A headline that names the most serious fault: a partition, stopped nodes or cut links. `None` if there is none.
pub(super) fn describe_fault(frame: &StageFrame) -> Option<String> {
    let are = |nodes: Vec<NodeId>, state: &str| {
        let verb = if nodes.len() == 1 { "is" } else { "are" };
        (!nodes.is_empty()).then(|| format!("{} {verb} {state}.", list(nodes)))
    };
    let nodes_that = |is_so: fn(&NodeFrame) -> bool| -> Vec<NodeId> {
        frame.nodes.iter().filter(|node| is_so(node)).map(|node| node.id).collect()
    };
    match &frame.sides[..] {
        [] => are(nodes_that(|node| node.role == DisplayRole::Down), "down")
            .or_else(|| are(nodes_that(|node| node.is_paused), "paused"))
            .map(|stopped| headline_or(stopped, "Most nodes have stopped."))
            .or_else(|| {
                let cut = cut_link_count(frame) as u64;
                (cut > 0).then(|| format!("{} cut, but there is no partition.", count(cut, "link is", "links are")))
            }),
        [larger, smaller] => {
            are(smaller.nodes.iter().collect(), &format!("cut off from {}", list(larger.nodes.iter())))
                .map(|named| headline_or(named, "The network is split into two partitions."))
        }
        sides => Some(format!("The network is split into {} partitions.", sides.len())),
    }
}

/// The line that introduces the playground's cluster and what its clients do.
pub(super) fn describe_cluster(playback: &Playback, frame: &StageFrame) -> String {
    let (scenario, nodes) = (playback.session().scenario(), frame.nodes.len());
    let replicas = match scenario.system.capabilities().replication_factor() {
        Some(replicas) => usize::from(replicas),
        None => frame.nodes.iter().filter(|node| node.role != DisplayRole::Arbiter).count(),
    };
    let cluster = match replicas {
        1 => "One node holds one number.".to_owned(),
        _ if replicas < nodes => {
            format!("{} of the {nodes} nodes hold a replica of one number.", number_word(replicas))
        }
        _ => format!("{} nodes each hold a replica of one number.", number_word(nodes)),
    };
    let who = |is_reader: bool, verb: &str, what: &str| {
        let does = |config: &ClientConfig| {
            config.workload.as_ref().is_some_and(|load| (u64::from(load.mix.read) == load.mix.total()) == is_reader)
        };
        let clients = frame.clients.iter().zip(&scenario.world.clients).filter(|(_, config)| does(config));
        let names: Vec<&str> = clients.map(|(client, _)| client.name.as_str()).collect();
        let ending = if names.len() == 1 { "s" } else { "" };
        (!names.is_empty()).then(|| format!("{} {verb}{ending} {what}", list(names)))
    };
    let clients: Vec<String> =
        who(false, "write", &first_values(playback)).into_iter().chain(who(true, "read", "it")).collect();
    if clients.is_empty() { cluster } else { format!("{cluster} {}.", clients.join(" and ")) }
}

/// The first values that automatic traffic has written, "1, 3, 5…", or else "it". The simulator leaves gaps to keep each
/// client's values apart, and a newcomer would take those for lost writes.
fn first_values(playback: &Playback) -> String {
    let automatic = playback.trace_index().operations().iter().filter(|request| !request.is_scheduled);
    let mut values = automatic.filter_map(|request| match &request.operation.update {
        Update::Write(value) => Some(value),
        _ => None,
    });
    match [values.next(), values.next(), values.next()] {
        [Some(first), Some(second), Some(third)] => format!("{first}, {second}, {third}…"),
        _ => "it".to_owned(),
    }
}
