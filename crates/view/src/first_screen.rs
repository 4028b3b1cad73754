//! The story of the first screen: what a cut does, what there is to say of it, and what its reader can do next. A pure function of
//! the run, so that the page and the tests tell the same story.

mod sentences;

use std::sync::Arc;

use netsplit_session::lesson::{Scenario, ScenarioError};
use netsplit_session::session::Session;
use netsplit_sim::base::{ClientId, Endpoint, Moment, NodeId, NodeSet, OpId, RecordId, SimDuration, SimTime};
use netsplit_sim::protocol::{Class, Key, Operation, Otherwise, Update, Value, WhenCut};
use netsplit_sim::sim::Command;

use crate::chronicle::{BeatKind, OperationBar, Stamp};
use crate::describe::Names;
use crate::layout::closest;
use crate::partition_preview::{self, Rules};
use crate::playback::Playback;
use crate::readings::fate;
use crate::settings::{Rerun, keep_in_reach, rerun, with_class};
use crate::stage::{LinkState, Look, NodeFrame, SeenBy, StageFrame};

/// When the page begins to show the run: there is a leader, and some writes are done.
pub const BEGIN: SimTime = SimTime::from_millis(3_500);

/// What is to be said at one moment, and what there is to do.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Story {
    /// What happened, in a sentence; empty while there is nothing to say.
    pub line: String,
    /// What that means, or what to look for.
    pub more: String,
    /// Whether somebody was told something false.
    pub is_broken: bool,
    /// What the reader can do, the likeliest first.
    pub next: Vec<Deed>,
    /// Whether all is told, so that the picture can stand still.
    pub is_over: bool,
}

/// What the reader can do next.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Deed {
    /// Have two of the servers cut away.
    Cut,
    /// See the same cut with servers that all answer.
    BothAnswer,
    Mend,
    /// Go to the first lesson.
    Learn,
    /// Begin again with a whole network.
    Again,
}

/// The lesson about what this screen shows, and how many minutes it takes.
pub const LESSON: (&str, u8) = ("the-cut", 9);

/// How much of the story a run has told: 1 once the network is cut, 2 with the same cut where all servers answer, 3 once that is mended.
#[must_use]
pub fn told(playback: &Playback) -> usize {
    let run = Run::of(playback);
    match (run.cut_at, run.mended) {
        (None, _) if run.answers => 2,
        (None, _) => 0,
        (Some(_), None) => 1 + usize::from(run.answers),
        (Some(_), Some(_)) => 3,
    }
}

/// The command that splits the network into sides. Each side gets somebody who asks it, as far as there are people: a side that
/// nobody asks shows nothing.
#[must_use]
pub fn split(sides: &[NodeSet], people: usize) -> Command {
    let nodes = sides.iter().map(|side| side.len()).sum();
    let home = |person| closest(person, people, nodes).map(NodeId::from_slot);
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

/// The same cut with servers that all answer: what to run, from shortly before the cut. All copies begin with the number that is on the
/// screen. Each person adds to it once after the cut, so that anybody can work out what it should be in the end.
///
/// # Errors
/// When the scenario cannot run so.
pub fn both_answer(playback: &Playback, known: &[Arc<Scenario>]) -> Result<Rerun, Vec<ScenarioError>> {
    let session = playback.session();
    let class = Class::new(WhenCut::Answer, Otherwise::BeFast);
    let mut next = with_class(class, session.scenario(), known);
    keep_in_reach(&mut next, session.active_branch().commands());
    if next.world.data.is_empty() {
        next.world.data.push((Key::from("x"), Value::Int(0)));
    }
    let (key, number) = &mut next.world.data[0];
    let key = key.clone();
    *number = Value::Int(highest(session));
    let mut prepared = rerun(session, next)?;
    let commands = &mut prepared.record.commands;
    let Some(last) = commands.iter().rposition(|(_, command)| command.is_cut()) else { return Ok(prepared) };
    // The reader mends the cable anew.
    commands.truncate(last + 1);
    let cut_at = commands[last].0.time;
    let clients = (0..prepared.scenario.world.clients.len() as u8).map(ClientId);
    let quiet = clients.clone().map(|client| (at(SimTime::ZERO), Command::SetWorkload { client, on: false }));
    commands.splice(0..0, quiet);
    for (client, (amount, after)) in clients.zip(ADDED) {
        let operation = Operation { key: key.clone(), update: Update::Add(amount) };
        commands.push((at(cut_at + after), Command::Invoke { client, operation, contact: None }));
    }
    let end = commands.last().map_or(at(cut_at), |(moment, _)| *moment);
    (prepared.record.applied, prepared.record.at) = (commands.len() as u32, end);
    prepared.now = SimTime(cut_at.0.saturating_sub(BEFORE.0));
    Ok(prepared)
}

/// After everything else of that time.
fn at(time: SimTime) -> Moment {
    Moment { time, events: u64::MAX }
}

/// The highest number that a server holds.
fn highest(session: &Session) -> i64 {
    let frame = StageFrame::of(session.cluster(), SeenBy::Observer);
    frame.nodes.iter().filter_map(|node| node.value.parse().ok()).max().unwrap_or_default()
}

/// How long before the cut that is.
const BEFORE: SimDuration = SimDuration::from_millis(100);
/// What each person adds, and how long after the cut.
const ADDED: [(i64, SimDuration); 2] = [(5, SimDuration::from_millis(300)), (3, SimDuration::from_millis(330))];

impl Story {
    /// The story after what was told before it. Once the copies were the same, a new write that reaches them one after another is no
    /// news.
    #[must_use]
    pub fn after(self, before: Option<&Self>) -> Self {
        match before {
            Some(before) if before.line == sentences::AGREE && self.line == sentences::MENDED => before.clone(),
            _ => self,
        }
    }

    /// The story at the cursor. `frame` is the stage there.
    #[must_use]
    pub fn of(playback: &Playback, frame: &StageFrame) -> Self {
        let run = Run::of(playback);
        let is_cut = frame.links.iter().any(|link| matches!(link.state, LinkState::Cut | LinkState::OneWay));
        match run.cut_at {
            None if run.is_to_come => {
                let more = if run.answers { sentences::ALL_ANSWER_SOON } else { sentences::SOON };
                Self { more: more.to_owned(), ..Self::default() }
            }
            None => Self { more: sentences::BEGIN.to_owned(), next: vec![Deed::Cut], ..Self::default() },
            Some(_) if is_cut && frame.sides.is_empty() => {
                let line = if most_reach_the_leader(frame) { sentences::STILL_LED } else { sentences::STILL_JOINED };
                Self { line: line.to_owned(), next: vec![Deed::Cut, Deed::Mend], ..Self::default() }
            }
            Some(cut_at) if is_cut && run.answers => run.both_answer(frame, cut_at),
            Some(cut_at) if is_cut => run.few_wait(frame, cut_at),
            Some(_) => run.mended(frame),
        }
    }
}

/// A run up to its cursor.
struct Run<'a> {
    playback: &'a Playback,
    /// When the network was last cut, after a time when it was whole.
    cut_at: Option<SimTime>,
    /// The command that mended it since; none while it is cut.
    mended: Option<Stamp>,
    /// Whether commands of this branch are still to come.
    is_to_come: bool,
    /// Whether servers answer on both sides of a cut.
    answers: bool,
}

impl<'a> Run<'a> {
    fn of(playback: &'a Playback) -> Self {
        let (session, seen) = (playback.session(), playback.seen());
        let (mut cut_at, mut mended) = (None, None);
        for beat in playback.chronicle().beats().iter().take_while(|beat| beat.when.record.0 < seen) {
            let BeatKind::Command(command) = &beat.what else { continue };
            if command.is_cut() && (cut_at.is_none() || mended.is_some()) {
                (cut_at, mended) = (Some(beat.when.at), None);
            }
            if matches!(command, Command::HealAll) && mended.is_none() {
                mended = Some(beat.when);
            }
        }
        let scenario = session.scenario();
        let class = scenario.system.class(scenario.world.nodes);
        let is_to_come = session.applied() < session.active_branch().commands().len();
        Self {
            playback,
            cut_at,
            mended,
            is_to_come,
            answers: class.is_some_and(|class: Class| class.when_cut == WhenCut::Answer),
        }
    }

    /// The cut network of servers that only answer with a majority.
    fn few_wait(&self, frame: &StageFrame, cut_at: SimTime) -> Story {
        let next = vec![Deed::BothAnswer, Deed::Mend];
        // A primary counts no votes.
        if frame.sides.iter().all(|side| side.of == 0) {
            let more = partition_preview::now(frame, &Rules::of(self.playback.session().cluster())).unwrap_or_default();
            return Story {
                line: sentences::cut_away(&frame.sides, frame.nodes.len()),
                more,
                next,
                ..Story::default()
            };
        }
        if !frame.sides.iter().any(|side| side.is_quorum()) {
            let line = sentences::nobody_goes_on(frame.nodes.len());
            return Story { line, more: sentences::MAJORITY.to_owned(), next, ..Story::default() };
        }
        if self.people().any(|client| self.is_answered(client, cut_at)) {
            let line = sentences::some_go_on(&frame.sides, frame.nodes.len());
            return Story { line, more: sentences::MAJORITY.to_owned(), next, ..Story::default() };
        }
        Story {
            line: sentences::cut_away(&frame.sides, frame.nodes.len()),
            more: sentences::WHO.to_owned(),
            ..Story::default()
        }
    }

    /// The cut network of servers that all answer.
    fn both_answer(&self, frame: &StageFrame, cut_at: SimTime) -> Story {
        let has_written = |client| self.writes(client).any(|write| write.invoked_at >= cut_at);
        if self.people().all(has_written) && !is_same(frame) {
            let (line, more) = (sentences::BOTH_OK.to_owned(), sentences::WHAT_THEN.to_owned());
            return Story { line, more, next: vec![Deed::Mend], ..Story::default() };
        }
        Story { line: sentences::SAME_CUT.to_owned(), more: sentences::ALL_ANSWER.to_owned(), ..Story::default() }
    }

    fn mended(&self, frame: &StageFrame) -> Story {
        if let Some(lost) = self.lost() {
            let line = sentences::lost(&self.name(lost.client), &amount(lost).unwrap_or_else(|| "write".to_owned()));
            let (more, next) = (self.what_stayed(frame), vec![Deed::Learn, Deed::Again]);
            return Story { line, more, is_broken: true, next, is_over: is_same(frame) };
        }
        // Who asked while the network was cut may still wait, or has given up.
        let mended_at = self.mended.map_or(SimTime::ZERO, |mended| mended.at);
        let waits = |client: ClientId| !self.answers && !self.is_answered(client, mended_at);
        if !is_same(frame) || self.people().any(waits) {
            return Story {
                line: sentences::MENDED.to_owned(),
                more: sentences::COPIES.to_owned(),
                ..Story::default()
            };
        }
        let (more, next) = match self.answers {
            true => (sentences::LUCKY, vec![Deed::Again, Deed::Learn]),
            false => (sentences::NONE_LOST, vec![Deed::BothAnswer, Deed::Again]),
        };
        Story { line: sentences::AGREE.to_owned(), more: more.to_owned(), next, ..Story::default() }
    }

    /// What the copies say, and what they should say.
    fn what_stayed(&self, frame: &StageFrame) -> String {
        let number = frame.nodes.first().filter(|_| is_same(frame)).and_then(|node| node.value.parse::<i64>().ok());
        let amount = |bar: &OperationBar| match bar.operation.update {
            Update::Add(amount) => Some(amount),
            _ => None,
        };
        let since = self.cut_at.unwrap_or_default();
        let writes = self.people().flat_map(|client| self.writes(client)).filter(|bar| bar.invoked_at >= since);
        let added: Option<Vec<i64>> = writes.map(amount).collect();
        let lost: Option<i64> = self.losses().map(amount).sum();
        match (added, lost, number) {
            (Some(added), Some(lost), Some(number)) => {
                let kept = added.iter().sum::<i64>() - lost;
                sentences::should_be(number - kept, &added, number)
            }
            _ => sentences::ONE_STAYS.to_owned(),
        }
    }

    /// The latest of the losses.
    fn lost(&self) -> Option<&'a OperationBar> {
        self.losses().max_by_key(|bar| bar.record)
    }

    /// The writes for which somebody was told ok and that are gone since the cut was mended.
    fn losses(&self) -> impl Iterator<Item = &'a OperationBar> + use<'a> {
        let since = self.mended.map_or(RecordId(u64::MAX), |mended| mended.record);
        let (chronicle, seen) = (self.playback.chronicle(), self.playback.seen());
        let beats = chronicle.beats();
        let passed = &beats[..beats.partition_point(|beat| beat.when.record.0 < seen)];
        let thrown = move |kind: &BeatKind| -> Option<OpId> {
            match kind {
                BeatKind::Replica(beat) => fate(beat).map(|(op, _)| op),
                BeatKind::Lost(at) => {
                    let cells = &chronicle.losses()[*at].cells;
                    cells.iter().find(|lost| lost.is_broken_promise())?.cell.request.map(|request| request.op)
                }
                _ => None,
            }
        };
        passed
            .iter()
            .rev()
            .take_while(move |beat| beat.when.record > since)
            .filter_map(move |beat| chronicle.operation(thrown(&beat.what)?))
    }

    fn people(&self) -> impl Iterator<Item = ClientId> + use<> {
        (0..self.playback.session().scenario().world.clients.len()).map(|slot| ClientId(slot as u8))
    }

    fn name(&self, client: ClientId) -> String {
        Names::new(self.playback.session().cluster().config()).client(client)
    }

    /// The operations for which a person was told ok.
    fn done(&self, client: ClientId) -> impl Iterator<Item = &'a OperationBar> + use<'a> {
        let seen = self.playback.seen();
        let own = self.playback.chronicle().operations().iter().filter(move |bar| bar.client == client);
        own.filter(move |bar| bar.is_acknowledged() && bar.ended.as_ref().is_some_and(|(end, _)| end.record.0 < seen))
    }

    fn writes(&self, client: ClientId) -> impl Iterator<Item = &'a OperationBar> + use<'a> {
        self.done(client).filter(|bar| !bar.operation.update.is_read())
    }

    /// Whether a request that a person sent after a time was answered.
    fn is_answered(&self, client: ClientId, since: SimTime) -> bool {
        self.done(client).any(|bar| bar.attempts.last().is_some_and(|last| last.made.at >= since))
    }
}

/// Whether a leader has links to a majority of all nodes, itself included.
fn most_reach_the_leader(frame: &StageFrame) -> bool {
    let Some(leader) = frame.nodes.iter().find(|node| node.look == Look::Leader) else { return false };
    let is_up = |node: &&NodeFrame| {
        let link = frame.link(leader.id.into(), node.id.into());
        link.is_some_and(|link| !matches!(link.state, LinkState::Cut | LinkState::OneWay))
    };
    1 + frame.nodes.iter().filter(is_up).count() > frame.nodes.len() / 2
}

/// Whether all copies hold the same.
fn is_same(frame: &StageFrame) -> bool {
    frame.nodes.windows(2).all(|pair| pair[0].value == pair[1].value)
}

/// What a person has added or written.
fn amount(write: &OperationBar) -> Option<String> {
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

    /// How many people each side has.
    fn people(sides: &[NodeSet], people: usize) -> Vec<usize> {
        let Command::Partition { groups } = split(sides, people) else { panic!("it is a partition") };
        groups.iter().map(|group| group.iter().filter(|end| end.client().is_some()).count()).collect()
    }

    #[test]
    fn each_side_has_somebody_who_asks_as_far_as_there_are_people() {
        for few in [[1, 2], [3, 4], [2, 5], [1, 3]] {
            let few = side(&few);
            assert_eq!(people(&[NodeSet::first(5).difference(few), few], 2), [1, 1], "{few}");
        }
        assert_eq!(people(&[side(&[1, 2]), side(&[3, 4]), side(&[5])], 2).iter().sum::<usize>(), 2);
        assert_eq!(people(&[side(&[1, 2]), side(&[3, 4]), side(&[5])], 4).iter().min(), Some(&1));
    }
}
