//! What the buttons of the playground's first minute do to the run: the partition, and its replay under AP.

use std::sync::Arc;

use netsplit_session::lesson::{Scenario, ScenarioError};
use netsplit_sim::base::{ClientId, Endpoint, NodeId, NodeSet, SimDuration, SimTime};
use netsplit_sim::sim::Command;
use netsplit_view::layout::nearest_node_index;
use netsplit_view::playback::Playback;
use netsplit_view::stage::{ClientFrame, StageFrame};

use crate::settings::Rerun;
use crate::setup::{Change, Mode, prepare_change};

/// The simulated time at which the page starts showing the home run. By then there is a leader and some writes have
/// completed.
pub const START_TIME: SimTime = SimTime::from_millis(3_500);

/// The id of the lesson that the first minute leads to, and its length in minutes.
pub const FIRST_LESSON: (&str, u8) = ("the-cut", 9);

/// How long before the partition its replay starts.
const REPLAY_LEAD_IN: SimDuration = SimDuration::from_millis(100);
/// How far the first minute has got: 0 at the start, 1 once the network is partitioned, 2 during the replay under AP,
/// and 3 once the partition has healed.
#[must_use]
pub fn progress_step(playback: &Playback) -> usize {
    let session = playback.session();
    let is_available = session.scenario().system.capabilities().merges_writes();
    let mut applied = session.active_branch().commands()[..session.applied()].iter().filter_map(|(_, it)| it.command());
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

/// Whether there are clients on two sides of the partition, so that both can be asked.
pub(super) fn has_clients_on_both_sides(frame: &StageFrame) -> bool {
    let side_of = |client: &ClientFrame| frame.sides.iter().position(|side| side.nodes.contains(client.contact));
    frame.clients.windows(2).any(|pair| side_of(&pair[0]) != side_of(&pair[1]))
}

/// Prepares a replay of the same requests under AP, starting shortly before the latest partition. `earlier` holds the
/// run's scenarios before its changes of settings.
///
/// # Errors
/// If the changed scenario is invalid.
pub fn replay_as_available(playback: &Playback, earlier: &[Arc<Scenario>]) -> Result<Rerun, Vec<ScenarioError>> {
    let mut prepared = prepare_change(playback.session(), &Change::Mode(Mode::Ap), earlier)?;
    let mut commands = prepared.record.commands.iter().filter(|(moment, _)| moment.time <= prepared.cursor_time);
    if let Some((cut, _)) = commands.rfind(|(_, it)| it.command().is_some_and(Command::cuts_links)) {
        prepared.cursor_time = SimTime(cut.time.0.saturating_sub(REPLAY_LEAD_IN.0));
    }
    Ok(prepared)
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
