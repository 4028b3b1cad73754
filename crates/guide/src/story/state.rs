//! Sentences about how the cluster stands. They say nothing about what follows from it, so they spoil no prediction.

use super::situation::Situation;
use netsplit_sim::base::NodeId;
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

impl Situation<'_> {
    /// Whether the playground's Raft cluster has half of its nodes or more down.
    pub(super) fn lacks_majority(&self) -> bool {
        let (nodes, system) = (&self.frame.nodes, &self.scenario().system);
        let are_voters = self.playback.trace_index().memberships().len() <= 1 && system.switched_off().is_empty();
        let down = nodes.iter().filter(|node| node.role == DisplayRole::Down).count();
        self.frame.has_counter && system.as_raft().is_some() && are_voters && 2 * down >= nodes.len()
    }
}

/// The line that introduces the playground's cluster and what its clients do by themselves.
pub(super) fn describe_cluster(playback: &Playback, frame: &StageFrame) -> String {
    let (scenario, nodes) = (playback.session().scenario(), frame.nodes.len());
    let replicas = match scenario.system.capabilities().replication_factor() {
        Some(replicas) => usize::from(replicas),
        None => frame.nodes.iter().filter(|node| node.role != DisplayRole::Arbiter).count(),
    };
    let thing = if scenario.counter.is_some() { "counter" } else { "number" };
    let cluster = match replicas {
        1 => format!("One node holds one {thing}."),
        _ if replicas < nodes => {
            format!("{} of the {nodes} nodes hold a replica of one {thing}.", number_word(replicas))
        }
        _ => format!("{} nodes each hold a replica of one {thing}.", number_word(nodes)),
    };
    let (mut writers, mut readers) = (Vec::new(), Vec::new());
    for (id, client) in playback.session().cluster().clients().into_iter().filter(|(_, client)| client.is_running) {
        let (name, writes) =
            (&client.config.name, client.config.workload.as_ref().map(|it| it.mix.total() > it.mix.read.into()));
        match scenario.counter.as_ref().map(|amounts| amounts.get(id.slot())) {
            Some(Some(amount @ 1..)) => writers.push(format!("{name} adds {amount}")),
            None if writes == Some(true) => writers.push(format!("{name} writes it")),
            _ => readers.push(name),
        }
    }
    let verb = if readers.len() == 1 { "reads" } else { "read" };
    writers.extend((!readers.is_empty()).then(|| format!("{} {verb} it", list(readers))));
    if writers.is_empty() { cluster } else { format!("{cluster} {}.", list(writers)) }
}
