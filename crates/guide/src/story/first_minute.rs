//! What the buttons of the playground's first minute do to the run: the partition, and its replay under AP.

use std::sync::Arc;

use netsplit_session::lesson::{Scenario, ScenarioError};
use netsplit_sim::base::{ClientId, Endpoint, Moment, NodeId, NodeSet, SimDuration, SimTime};
use netsplit_sim::protocol::{Key, Operation, Update, Value};
use netsplit_sim::sim::Command;
use netsplit_view::layout::nearest_node_index;
use netsplit_view::playback::Playback;
use netsplit_view::stage::{ClientFrame, DisplayRole, SeenBy, StageFrame};

use crate::settings::Rerun;
use crate::setup::{Change, Mode, prepare_change};

/// The simulated time at which the page starts showing the home run. By then there is a leader and some writes have
/// completed.
pub const START_TIME: SimTime = SimTime::from_millis(3_500);

/// The id of the lesson that the first minute leads to, and its length in minutes.
pub const FIRST_LESSON: (&str, u8) = ("the-cut", 9);

/// How long before the partition its replay starts.
const REPLAY_LEAD_IN: SimDuration = SimDuration::from_millis(100);
/// The requests of the replay: which of two clients makes each, and how many milliseconds after the partition. The stale
/// read shows that the history isn't linearizable. They wait for as long as an election can take, so that the majority answers
/// them if the user switches back to CP.
const REQUESTS: [(usize, Update, u64); 3] =
    [(0, Update::Add(5), 1_100), (1, Update::Read, 1_250), (1, Update::Add(3), 1_400)];

/// How far the first minute has got: 0 at the start, 1 once the network is partitioned, 2 during the replay under AP,
/// and 3 once the partition has healed.
#[must_use]
pub fn progress_step(playback: &Playback) -> usize {
    let session = playback.session();
    let is_available = session.scenario().system.capabilities().merges_writes();
    let mut applied = session.active_branch().commands()[..session.applied()].iter().map(|(_, command)| command);
    match applied.rfind(|command| command.cuts_links() || **command == Command::HealAll) {
        Some(Command::HealAll) => 3,
        _ if is_available => 2,
        last => usize::from(last.is_some()),
    }
}

/// The command that partitions the network into these sides. `people` is the number of clients. Each side gets a client
/// if there are enough, because a side without requests shows nothing.
#[must_use]
pub fn partition_command(sides: &[NodeSet], people: usize) -> Command {
    let nodes = sides.iter().map(|side| side.len()).sum();
    let home = |person| nearest_node_index(person, nodes).map(NodeId::from_slot);
    let side_of = |person| sides.iter().position(|side| home(person).is_some_and(|node| side.contains(node)));
    let mut stands: Vec<usize> = (0..people).map(|person| side_of(person).unwrap_or_default()).collect();
    for empty in 0..sides.len() {
        let count = |side: usize| stands.iter().filter(|other| **other == side).count();
        if count(empty) == 0
            && let Some(mover) = (0..people).rev().find(|person| count(stands[*person]) > 1)
        {
            stands[mover] = empty;
        }
    }
    let group = |(at, side): (usize, &NodeSet)| {
        let people = (0..people).filter(|person| stands[*person] == at).map(|person| ClientId(person as u8).into());
        side.iter().map(Endpoint::Node).chain(people).collect()
    };
    Command::Partition { groups: sides.iter().enumerate().map(group).collect() }
}

/// Two clients, each with a node that it can reach, on different sides of the partition. `None` if there are no such
/// clients.
pub(super) fn writers_on_both_sides(frame: &StageFrame) -> Option<[(ClientId, NodeId); 2]> {
    let side_of = |node: NodeId| frame.sides.iter().position(|side| side.nodes.contains(node));
    let is_running = |node: NodeId| frame.node(node).is_some_and(|it| it.role != DisplayRole::Down && !it.is_paused);
    let writer = |client: &ClientFrame, taken: Option<usize>| {
        let home = nearest_node_index(client.id.slot(), frame.nodes.len()).map(NodeId::from_slot);
        let mut nodes = home.into_iter().chain(client.reachable_nodes.iter());
        let node =
            nodes.find(|node| client.reachable_nodes.contains(*node) && is_running(*node) && side_of(*node) != taken);
        Some((client.id, node?))
    };
    let (first, others) = frame.clients.split_first()?;
    let first = writer(first, None)?;
    Some([first, others.iter().find_map(|client| writer(client, side_of(first.1)))?])
}

/// Prepares a replay of the same partition under AP, starting shortly before it. Every replica starts with the number on
/// screen, and a client on each side adds to it once, so that the user can work out the correct total. `earlier` holds
/// the run's scenarios before its changes of settings.
///
/// # Errors
/// If the changed scenario is invalid.
pub fn replay_as_available(playback: &Playback, earlier: &[Arc<Scenario>]) -> Result<Rerun, Vec<ScenarioError>> {
    let session = playback.session();
    let frame = StageFrame::from_cluster(session.cluster(), SeenBy::Observer);
    let mut prepared = prepare_change(session, &Change::Mode(Mode::Ap), earlier)?;
    let commands = &mut prepared.record.commands;
    let Some(last) = commands.iter().rposition(|(_, command)| command.cuts_links()) else { return Ok(prepared) };
    let cut_at = commands[last].0.time;
    // Earlier requests would change the number again, and the user heals the partition anew.
    commands.truncate(last + 1);
    commands.retain(|(_, command)| !matches!(command, Command::Invoke { .. } | Command::SetWorkload { .. }));
    let key = Key::from("x");
    prepared.scenario.world.data = vec![(key.clone(), Value::Int(committed_number(&frame)))];
    for client in &frame.clients {
        commands.insert(0, (last_moment_at(SimTime::ZERO), Command::SetWorkload { client: client.id, on: false }));
    }
    if let Some(writers) = writers_on_both_sides(&frame) {
        for (writer, update, after) in REQUESTS {
            let ((client, node), operation) = (writers[writer], Operation { key: key.clone(), update });
            let moment = last_moment_at(cut_at + SimDuration::from_millis(after));
            let contact = Some(node).filter(|node| !finds_side_of(&frame, client, *node));
            commands.push((moment, Command::Invoke { client, operation, contact }));
        }
    }
    let end = commands.last().map_or(last_moment_at(cut_at), |(moment, _)| *moment);
    (prepared.record.applied, prepared.record.at) = (commands.len() as u32, end);
    prepared.cursor_time = SimTime(cut_at.0.saturating_sub(REPLAY_LEAD_IN.0));
    Ok(prepared)
}

/// Whether a client's requests go to the side of `node` anyway. Then they needn't be sent through that node, and under CP
/// the client is free to follow a redirect to the leader.
fn finds_side_of(frame: &StageFrame, client: ClientId, node: NodeId) -> bool {
    let client = frame.clients.iter().find(|it| it.id == client && it.pinned_node.is_none());
    let side = frame.sides.iter().find(|side| side.nodes.contains(node));
    client.zip(side).is_some_and(|(client, side)| client.reachable_nodes.difference(side.nodes).is_empty())
}

/// Whether a command that came this long after a partition is one of the replay's own requests.
pub(super) fn is_replay_request(command: &Command, since_cut: SimDuration) -> bool {
    let Command::Invoke { operation, .. } = command else { return false };
    REQUESTS
        .iter()
        .any(|(_, update, after)| *update == operation.update && SimDuration::from_millis(*after) == since_cut)
}

/// The moment after all other events at this time.
fn last_moment_at(time: SimTime) -> Moment {
    Moment { time, events: u64::MAX }
}

/// The number that the leader holds, or else the highest that any node holds.
fn committed_number(frame: &StageFrame) -> i64 {
    let numbers = frame.nodes.iter().filter_map(|node| Some((node.role == DisplayRole::Leader, node.number?)));
    numbers.max().map_or(0, |(_, number)| number)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn side(nodes: &[u8]) -> NodeSet {
        nodes.iter().map(|node| NodeId(*node)).collect()
    }

    /// The number of clients on each side.
    fn people(sides: &[NodeSet], people: usize) -> Vec<usize> {
        let Command::Partition { groups } = partition_command(sides, people) else { panic!("it is a partition") };
        groups.iter().map(|group| group.iter().filter(|end| end.client().is_some()).count()).collect()
    }

    #[test]
    fn each_side_gets_a_client_if_there_are_enough() {
        for few in [[1, 2], [3, 4], [2, 5], [1, 3]] {
            let few = side(&few);
            assert_eq!(people(&[NodeSet::first(5).difference(few), few], 2), [1, 1], "{few}");
        }
        assert_eq!(people(&[side(&[1, 2]), side(&[3, 4]), side(&[5])], 2).iter().sum::<usize>(), 2);
        assert_eq!(people(&[side(&[1, 2]), side(&[3, 4]), side(&[5])], 4).iter().min(), Some(&1));
    }
}
