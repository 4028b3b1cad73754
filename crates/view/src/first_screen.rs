//! The guided story on the landing screen: what a partition does, how it is narrated, and what the user can do next. It
//! is a pure function of the run, so the page and the tests see the same story.

mod sentences;

use std::sync::Arc;

use netsplit_session::lesson::{Scenario, ScenarioError};
use netsplit_session::session::Session;
use netsplit_sim::base::{ClientId, Endpoint, Moment, NodeId, NodeSet, OpId, RecordId, SimDuration, SimTime};
use netsplit_sim::protocol::{Class, Key, OnPartition, Operation, Otherwise, Update, Value};
use netsplit_sim::sim::Command;

use crate::describe::Names;
use crate::layout::nearest_node_index;
use crate::partition_preview::{self, AvailabilityRule};
use crate::playback::Playback;
use crate::readings::reported_loss;
use crate::settings::{Rerun, prepare_rerun, reassign_cut_off_clients, with_class};
use crate::stage::{DisplayRole, LinkState, NodeFrame, SeenBy, StageFrame};
use crate::trace_index::{KeyEventKind, OperationSpan, TracePoint};

/// The simulated time at which the page starts showing the run. By then there is a leader and some writes have
/// completed.
pub const START_TIME: SimTime = SimTime::from_millis(3_500);

/// The landing screen's narration at one moment, and the actions it offers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct IntroStory {
    /// What happened, in a sentence; empty while there is nothing to say.
    pub headline: String,
    /// What that means, or what to look for.
    pub detail: String,
    /// Whether an acknowledged write was lost.
    pub shows_violation: bool,
    /// The actions offered to the user, most likely first.
    pub next_actions: Vec<IntroAction>,
    /// Whether the story has ended, so playback can stop.
    pub is_finished: bool,
    /// How far the replicas have got since the heal. `None` before it, and if a write was lost.
    recovery: Option<Recovery>,
}

/// The state of the replicas after a partition has healed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Recovery {
    Syncing,
    Converged,
}

/// An action that the landing screen offers the user.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum IntroAction {
    /// Partition two nodes from the rest.
    Partition,
    /// Replay the same partition on a database that stays available on both sides.
    ReplayAsAvailable,
    /// Heal the partition.
    Heal,
    /// Go to the first lesson.
    OpenLesson,
    /// Start over with a healthy network.
    Restart,
}

/// The ID of the lesson that the landing screen leads to, and its length in minutes.
pub const FIRST_LESSON: (&str, u8) = ("the-cut", 9);

/// How far the landing screen's story has got: 0 at the start, 1 once the network is partitioned, 2 during the replay
/// on an available database, and 3 once the partition has healed.
#[must_use]
pub fn progress_step(playback: &Playback) -> usize {
    let run = IntroRun::new(playback);
    match (run.partitioned_at, run.healed) {
        (None, _) if run.stays_available => 2,
        (None, _) => 0,
        (Some(_), None) => 1 + usize::from(run.stays_available),
        (Some(_), Some(_)) => 3,
    }
}

/// The command that partitions the network into these sides. `people` is the number of clients. Each side gets a client
/// if there are enough, because a side without requests shows nothing.
#[must_use]
pub fn partition_command(sides: &[NodeSet], people: usize) -> Command {
    let nodes = sides.iter().map(|side| side.len()).sum();
    let home = |person| nearest_node_index(person, people, nodes).map(NodeId::from_slot);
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

/// Prepares a replay of the same partition on a PA/EL database, starting shortly before the partition. Every replica
/// starts with the number on screen, and each client adds to it once during the partition, so that the user can work
/// out the correct total.
///
/// # Errors
/// If the changed scenario is invalid.
pub fn replay_as_available(playback: &Playback, known: &[Arc<Scenario>]) -> Result<Rerun, Vec<ScenarioError>> {
    let session = playback.session();
    let class = Class::new(OnPartition::Answer, Otherwise::BeFast);
    let mut next = with_class(class, session.scenario(), known);
    reassign_cut_off_clients(&mut next, session.active_branch().commands());
    if next.world.data.is_empty() {
        next.world.data.push((Key::from("x"), Value::Int(0)));
    }
    let (key, number) = &mut next.world.data[0];
    let key = key.clone();
    *number = Value::Int(highest_value(session));
    let mut prepared = prepare_rerun(session, next)?;
    let commands = &mut prepared.record.commands;
    let Some(last) = commands.iter().rposition(|(_, command)| command.cuts_links()) else { return Ok(prepared) };
    // The user heals the partition again in the replay.
    commands.truncate(last + 1);
    let cut_at = commands[last].0.time;
    let clients = (0..prepared.scenario.world.clients.len() as u8).map(ClientId);
    let quiet =
        clients.clone().map(|client| (last_moment_at(SimTime::ZERO), Command::SetWorkload { client, on: false }));
    commands.splice(0..0, quiet);
    for (client, (amount, after)) in clients.zip(INCREMENTS) {
        let operation = Operation { key: key.clone(), update: Update::Add(amount) };
        commands.push((last_moment_at(cut_at + after), Command::Invoke { client, operation, contact: None }));
    }
    let end = commands.last().map_or(last_moment_at(cut_at), |(moment, _)| *moment);
    (prepared.record.applied, prepared.record.at) = (commands.len() as u32, end);
    prepared.cursor_time = SimTime(cut_at.0.saturating_sub(REPLAY_LEAD_IN.0));
    Ok(prepared)
}

/// The moment after all other events at this time.
fn last_moment_at(time: SimTime) -> Moment {
    Moment { time, events: u64::MAX }
}

/// The highest integer value that any node currently displays, or 0 if there is none.
fn highest_value(session: &Session) -> i64 {
    let frame = StageFrame::from_cluster(session.cluster(), SeenBy::Observer);
    frame.nodes.iter().filter_map(|node| node.number).max().unwrap_or_default()
}

/// How long before the partition the landing screen's replay on an always-available database starts.
const REPLAY_LEAD_IN: SimDuration = SimDuration::from_millis(100);
/// For the replay on an always-available database: the amount that each client adds to the number, and how long after
/// the partition starts.
const INCREMENTS: [(i64, SimDuration); 2] = [(5, SimDuration::from_millis(300)), (3, SimDuration::from_millis(330))];

impl IntroStory {
    /// The narration to show, given the one shown `before` it: this one, except that once the replicas have converged,
    /// a new write that is still replicating doesn't revert the narration.
    #[must_use]
    pub fn following(self, before: Option<&Self>) -> Self {
        match before {
            Some(before)
                if before.recovery == Some(Recovery::Converged) && self.recovery == Some(Recovery::Syncing) =>
            {
                before.clone()
            }
            _ => self,
        }
    }

    /// The landing screen's narration at the playback position. `frame` is the cluster as drawn at that position.
    #[must_use]
    pub fn at_cursor(playback: &Playback, frame: &StageFrame) -> Self {
        let run = IntroRun::new(playback);
        let is_cut = frame.links.iter().any(|link| matches!(link.state, LinkState::Cut | LinkState::OneWay));
        match run.partitioned_at {
            None if run.has_future_commands => {
                let more =
                    if run.stays_available { sentences::AVAILABLE_REPLAY_SOON } else { sentences::PARTITION_SOON };
                Self { detail: more.to_owned(), ..Self::default() }
            }
            None => Self {
                detail: sentences::PROMPT_TO_CUT.to_owned(),
                next_actions: vec![IntroAction::Partition],
                ..Self::default()
            },
            Some(_) if is_cut && frame.sides.is_empty() => {
                let line = if leader_reaches_majority(frame) {
                    sentences::LEADER_STILL_HAS_MAJORITY
                } else {
                    sentences::NOT_PARTITIONED_YET
                };
                Self {
                    headline: line.to_owned(),
                    next_actions: vec![IntroAction::Partition, IntroAction::Heal],
                    ..Self::default()
                }
            }
            Some(cut_at) if is_cut && run.stays_available => run.partitioned_available(frame, cut_at),
            Some(cut_at) if is_cut => run.partitioned_consistent(frame, cut_at),
            Some(_) => run.after_heal(frame),
        }
    }
}

/// What the landing screen's narration depends on at the playback position: when the network was partitioned and
/// healed, and how the system behaves meanwhile.
struct IntroRun<'a> {
    playback: &'a Playback,
    /// When the latest partition began.
    partitioned_at: Option<SimTime>,
    /// Where in the trace that partition was healed. `None` while it lasts.
    healed: Option<TracePoint>,
    /// Whether commands of this branch are still to come.
    has_future_commands: bool,
    /// Whether the system keeps responding on both sides of a partition.
    stays_available: bool,
}

impl<'a> IntroRun<'a> {
    /// Finds the latest partition and its healing among the events before the playback position.
    fn new(playback: &'a Playback) -> Self {
        let (session, seen) = (playback.session(), playback.records_at_cursor());
        let (mut cut_at, mut mended) = (None, None);
        for key_event in
            playback.trace_index().key_events().iter().take_while(|key_event| key_event.when.record.0 < seen)
        {
            let KeyEventKind::Command(command) = &key_event.kind else { continue };
            if command.cuts_links() && (cut_at.is_none() || mended.is_some()) {
                (cut_at, mended) = (Some(key_event.when.at), None);
            }
            if matches!(command, Command::HealAll) && mended.is_none() {
                mended = Some(key_event.when);
            }
        }
        let scenario = session.scenario();
        let class = scenario.system.class(scenario.world.nodes);
        let is_to_come = session.applied() < session.active_branch().commands().len();
        Self {
            playback,
            partitioned_at: cut_at,
            healed: mended,
            has_future_commands: is_to_come,
            stays_available: class.is_some_and(|class: Class| class.when_cut == OnPartition::Answer),
        }
    }

    /// The story during a partition, for a system that needs a majority to respond.
    fn partitioned_consistent(&self, frame: &StageFrame, cut_at: SimTime) -> IntroStory {
        let next = vec![IntroAction::ReplayAsAvailable, IntroAction::Heal];
        // A primary counts no votes.
        if frame.sides.iter().all(|side| side.total_voters == 0) {
            let more = partition_preview::describe_current_partition(
                frame,
                &AvailabilityRule::from_cluster(self.playback.session().cluster()),
            )
            .unwrap_or_default();
            return IntroStory {
                headline: sentences::describe_partition(&frame.sides, frame.nodes.len()),
                detail: more,
                next_actions: next,
                ..IntroStory::default()
            };
        }
        if !frame.sides.iter().any(|side| side.has_quorum()) {
            let line = sentences::describe_no_majority(frame.nodes.len());
            return IntroStory {
                headline: line,
                detail: sentences::MAJORITY_NEEDED.to_owned(),
                next_actions: next,
                ..IntroStory::default()
            };
        }
        if self.clients().any(|client| self.has_ack_since(client, cut_at)) {
            let line = sentences::describe_majority_side(&frame.sides, frame.nodes.len());
            return IntroStory {
                headline: line,
                detail: sentences::MAJORITY_NEEDED.to_owned(),
                next_actions: next,
                ..IntroStory::default()
            };
        }
        IntroStory {
            headline: sentences::describe_partition(&frame.sides, frame.nodes.len()),
            detail: sentences::WATCH_CLIENTS.to_owned(),
            ..IntroStory::default()
        }
    }

    /// The story during a partition, for a system that responds on both sides.
    fn partitioned_available(&self, frame: &StageFrame, cut_at: SimTime) -> IntroStory {
        let has_written = |client| self.acknowledged_writes(client).any(|write| write.invoked_at >= cut_at);
        if self.clients().all(has_written) && !replicas_agree(frame) {
            let (line, more) = (sentences::BOTH_ACKNOWLEDGED.to_owned(), sentences::ASK_WHAT_SURVIVES.to_owned());
            return IntroStory {
                headline: line,
                detail: more,
                next_actions: vec![IntroAction::Heal],
                ..IntroStory::default()
            };
        }
        IntroStory {
            headline: sentences::SAME_PARTITION.to_owned(),
            detail: sentences::EVERY_NODE_RESPONDS.to_owned(),
            ..IntroStory::default()
        }
    }

    /// The story after the partition has healed.
    fn after_heal(&self, frame: &StageFrame) -> IntroStory {
        if let Some(lost) = self.latest_lost_write() {
            let line = sentences::describe_lost_write(
                &self.client_name(lost.client),
                &written_value(lost).unwrap_or_else(|| "write".to_owned()),
            );
            let (more, next) = (self.explain_final_value(frame), vec![IntroAction::OpenLesson, IntroAction::Restart]);
            return IntroStory {
                headline: line,
                detail: more,
                shows_violation: true,
                next_actions: next,
                is_finished: replicas_agree(frame),
                recovery: None,
            };
        }
        // A client that sent a request during the partition may still be waiting, or may have given up.
        let mended_at = self.healed.map_or(SimTime::ZERO, |mended| mended.at);
        let waits = |client: ClientId| !self.stays_available && !self.has_ack_since(client, mended_at);
        if !replicas_agree(frame) || self.clients().any(waits) {
            return IntroStory {
                headline: sentences::HEALED.to_owned(),
                detail: sentences::REPLICAS_SYNCING.to_owned(),
                recovery: Some(Recovery::Syncing),
                ..IntroStory::default()
            };
        }
        let (more, next) = match self.stays_available {
            true => (sentences::NO_WRITE_LOST_BY_LUCK, vec![IntroAction::Restart, IntroAction::OpenLesson]),
            false => (sentences::NO_WRITE_LOST, vec![IntroAction::ReplayAsAvailable, IntroAction::Restart]),
        };
        IntroStory {
            headline: sentences::REPLICAS_CONVERGED.to_owned(),
            detail: more.to_owned(),
            next_actions: next,
            recovery: Some(Recovery::Converged),
            ..IntroStory::default()
        }
    }

    /// A sentence that compares the value the replicas hold with the value they should hold.
    fn explain_final_value(&self, frame: &StageFrame) -> String {
        let number = frame.nodes.first().filter(|_| replicas_agree(frame)).and_then(|node| node.number);
        let amount = |bar: &OperationSpan| match bar.operation.update {
            Update::Add(amount) => Some(amount),
            _ => None,
        };
        let since = self.partitioned_at.unwrap_or_default();
        let writes =
            self.clients().flat_map(|client| self.acknowledged_writes(client)).filter(|bar| bar.invoked_at >= since);
        let added: Option<Vec<i64>> = writes.map(amount).collect();
        let lost: Option<i64> = self.lost_writes().map(amount).sum();
        match (added, lost, number) {
            (Some(added), Some(lost), Some(number)) => {
                let kept = added.iter().sum::<i64>() - lost;
                sentences::describe_wrong_total(number - kept, &added, number)
            }
            _ => sentences::LAST_WRITE_WON.to_owned(),
        }
    }

    /// The most recent acknowledged write that was lost.
    fn latest_lost_write(&self) -> Option<&'a OperationSpan> {
        self.lost_writes().max_by_key(|bar| bar.record)
    }

    /// The acknowledged writes that have been lost since the partition healed.
    fn lost_writes(&self) -> impl Iterator<Item = &'a OperationSpan> + use<'a> {
        let since = self.healed.map_or(RecordId(u64::MAX), |mended| mended.record);
        let (trace_index, seen) = (self.playback.trace_index(), self.playback.records_at_cursor());
        let key_events = trace_index.key_events();
        let passed = &key_events[..key_events.partition_point(|key_event| key_event.when.record.0 < seen)];
        let thrown = move |kind: &KeyEventKind| -> Option<OpId> {
            match kind {
                KeyEventKind::Replica(key_event) => reported_loss(key_event).map(|(op, _)| op),
                KeyEventKind::EntriesLost(at) => {
                    let cells = &trace_index.losses()[*at].entries;
                    cells.iter().find(|lost| lost.is_lost_acked_write())?.entry.request.map(|request| request.op)
                }
                _ => None,
            }
        };
        passed
            .iter()
            .rev()
            .take_while(move |key_event| key_event.when.record > since)
            .filter_map(move |key_event| trace_index.operation(thrown(&key_event.kind)?))
    }

    fn clients(&self) -> impl Iterator<Item = ClientId> + use<> {
        (0..self.playback.session().scenario().world.clients.len()).map(|slot| ClientId(slot as u8))
    }

    fn client_name(&self, client: ClientId) -> String {
        Names::new(self.playback.session().cluster().config()).client(client)
    }

    /// A client's operations that were acknowledged before the playback position.
    fn acknowledged_operations(&self, client: ClientId) -> impl Iterator<Item = &'a OperationSpan> + use<'a> {
        let seen = self.playback.records_at_cursor();
        let own = self.playback.trace_index().operations().iter().filter(move |bar| bar.client == client);
        own.filter(move |bar| bar.is_acknowledged() && bar.ended.as_ref().is_some_and(|(end, _)| end.record.0 < seen))
    }

    /// A client's writes that were acknowledged before the playback position.
    fn acknowledged_writes(&self, client: ClientId) -> impl Iterator<Item = &'a OperationSpan> + use<'a> {
        self.acknowledged_operations(client).filter(|bar| !bar.operation.update.is_read())
    }

    /// Whether a request that the client sent at or after `since` was acknowledged.
    fn has_ack_since(&self, client: ClientId, since: SimTime) -> bool {
        self.acknowledged_operations(client).any(|bar| bar.attempts.last().is_some_and(|last| last.started.at >= since))
    }
}

/// Whether a leader has links to a majority of all nodes, itself included.
fn leader_reaches_majority(frame: &StageFrame) -> bool {
    let Some(leader) = frame.nodes.iter().find(|node| node.role == DisplayRole::Leader) else { return false };
    let is_up = |node: &&NodeFrame| {
        let link = frame.link(leader.id.into(), node.id.into());
        link.is_some_and(|link| !matches!(link.state, LinkState::Cut | LinkState::OneWay))
    };
    1 + frame.nodes.iter().filter(is_up).count() > frame.nodes.len() / 2
}

/// Whether all replicas hold the same value.
fn replicas_agree(frame: &StageFrame) -> bool {
    frame.nodes.windows(2).all(|pair| pair[0].value == pair[1].value)
}

/// The amount added or the value written by an operation, as text.
fn written_value(write: &OperationSpan) -> Option<String> {
    match &write.operation.update {
        Update::Add(amount) => Some(amount.to_string()),
        Update::Write(value) => Some(value.to_string()),
        _ => None,
    }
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
