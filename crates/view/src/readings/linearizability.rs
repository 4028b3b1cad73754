//! The linearizability verdict on the history up to the cursor. The history is checked once, event by event, as far as the
//! cursor has ever come. Before the first violation it was right, so the verdict of every earlier moment is known as well.

use std::sync::Arc;

use netsplit_check::{
    Ask, Datum, End, LiveLinearizability, LiveRegisters, Model, Observed, Setup, Undecided, Verdict, asked, end_of,
    linearizable,
};
use netsplit_session::lesson::Scenario;
use netsplit_sim::base::{Moment, OpId, RecordId, SimTime};
use netsplit_sim::sim::{Command, Outcome};

use super::one_copy::{clauses, lacks};
use super::sights::Sights;
use super::{Seen, told};
use crate::chronicle::{BeatKind, Chronicle, OperationBar};
use crate::playback::Playback;

/// Whether what clients saw is consistent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Consistency {
    pub word: Word,
    /// The number of operations that were checked.
    pub checked: usize,
    /// If the verdict is bad: what the system lacks, with its current settings, to promise a better one, each as a clause.
    pub lacks: Vec<&'static str>,
}

impl Consistency {
    /// Whether the system promises a good verdict with its current settings.
    #[must_use]
    pub fn is_promised(&self) -> bool {
        self.lacks.is_empty()
    }

    /// Why a wrong answer breaks no promise. `None` if it breaks one.
    #[must_use]
    pub fn why_not(&self) -> Option<String> {
        (!self.is_promised()).then(|| format!("These settings do not promise better: {}.", clauses(&self.lacks)))
    }
}

/// A verdict on a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Word {
    /// There was no operation yet.
    Nothing,
    /// One order of all operations explains every answer.
    Linearizable,
    /// No order does.
    NotLinearizable(Offender),
    /// The checker cannot decide, for this reason.
    Undecided(String),
}

/// The operation whose answer no order explains.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offender {
    pub op: OpId,
    /// What was asked and answered: "Bob reads x: 5".
    pub words: String,
    /// When the answer came.
    pub at: SimTime,
}

/// What was checked, kept between calls.
#[derive(Clone, Debug, Default)]
pub(super) struct Verdicts {
    run: Option<Run>,
    now: Option<Place>,
    /// Checkpoints, from which to go on when a branch begins there.
    marks: Vec<Place>,
    /// What each read has seen, as far as the history was checked.
    pub(super) sights: Sights,
}

/// What identifies a run: the same scenario, seed and commands give the same records.
#[derive(Clone, Debug)]
struct Run {
    scenario: Arc<Scenario>,
    seed: u32,
    commands: Vec<(Moment, Command)>,
}

/// A position in the history, with all that the checkers need to go on from there. Copies share their data.
#[derive(Clone, Debug)]
struct Place {
    operations: usize,
    beats: usize,
    events: usize,
    /// The time of the last event that was read.
    at: SimTime,
    live: LiveLinearizability,
    registers: LiveRegisters,
    /// The last record that was read.
    last: Option<RecordId>,
    /// The operation that it ended, if it ended one.
    ended: Option<OpId>,
    wrong: Option<Wrong>,
    /// The record from which on the checker cannot decide, and why.
    lost: Option<(RecordId, Undecided)>,
}

#[derive(Clone, Copy, Debug)]
struct Wrong {
    record: RecordId,
    at: SimTime,
    op: OpId,
}

/// The number of events from one checkpoint to the next.
const MARK_EVERY: usize = 128;

impl Verdicts {
    /// Reads the history up to the cursor. Discards what was read of another branch.
    pub(super) fn follow(&mut self, playback: &Playback) {
        let session = playback.session();
        let commands = session.active_branch().commands();
        self.part(&session.scenario_shared(), session.seed(), commands);
        let (chronicle, seen) = (playback.chronicle(), playback.seen());
        let place = self.now.get_or_insert_with(|| Place::new(session.scenario()));
        while place.step(session.scenario(), chronicle, seen) {
            if let Some(bar) = place.ended.and_then(|op| chronicle.operation(op)) {
                self.sights.note(chronicle, &place.registers, bar);
            }
            if place.events.is_multiple_of(MARK_EVERY) {
                self.marks.push(place.clone());
            }
        }
    }

    /// Keeps what holds for this run as well: everything before the first command that differs.
    fn part(&mut self, scenario: &Arc<Scenario>, seed: u32, commands: &[(Moment, Command)]) {
        let run = self.run.take().filter(|run| Arc::ptr_eq(&run.scenario, scenario) && run.seed == seed);
        let Some(mut run) = run else {
            (self.now, self.marks) = (None, Vec::new());
            self.sights.cut(None);
            self.run = Some(Run { scenario: scenario.clone(), seed, commands: commands.to_vec() });
            return;
        };
        let common = run.commands.iter().zip(commands).take_while(|(one, other)| one == other).count();
        let first =
            [run.commands.get(common), commands.get(common)].into_iter().flatten().map(|(moment, _)| moment.time).min();
        if let Some(first) = first {
            if self.now.as_ref().is_some_and(|place| place.at >= first) {
                self.marks.truncate(self.marks.partition_point(|mark| mark.at < first));
                self.now = self.marks.last().cloned();
                self.sights.cut(self.now.as_ref().and_then(|place| place.last));
            }
            run.commands = commands.to_vec();
        }
        self.run = Some(run);
    }

    /// The register checker at the cursor, with what every read has seen.
    pub(super) fn registers(&self, seen: &Seen<'_>) -> LiveRegisters {
        let is_before = |place: &&Place| place.last.is_none_or(|last| seen.has(last));
        let near = self.now.iter().chain(self.marks.iter().rev()).find(is_before);
        let mut place = near.cloned().unwrap_or_else(|| Place::new(seen.scenario));
        while place.step(seen.scenario, seen.chronicle, seen.records) {}
        place.registers
    }

    /// The verdict at the cursor.
    pub(super) fn at(&self, seen: &Seen<'_>) -> Consistency {
        let checked = seen.operations().len();
        let place = self.now.as_ref();
        let wrong = place.and_then(|place| place.wrong).filter(|wrong| seen.has(wrong.record));
        let lost = place.and_then(|place| place.lost).filter(|(record, _)| seen.has(*record));
        let word = match (wrong, lost) {
            (Some(Wrong { op, at, .. }), _) => {
                let words = seen.chronicle.operation(op).map(|bar| told(seen, bar)).unwrap_or_default();
                Word::NotLinearizable(Offender { op, words, at })
            }
            (None, Some((_, why))) => Word::Undecided(why.to_string()),
            (None, None) if checked == 0 => Word::Nothing,
            (None, None) => Word::Linearizable,
        };
        let key = match &word {
            Word::NotLinearizable(offender) => seen.chronicle.operation(offender.op).map(|bar| &bar.operation.key),
            _ => None,
        };
        let lacks = key.map(|key| lacks(seen, key)).unwrap_or_default();
        Consistency { word, checked, lacks }
    }
}

impl Place {
    fn new(scenario: &Scenario) -> Self {
        let (live, registers) = (LiveLinearizability::new(setup(scenario)), LiveRegisters::new(setup(scenario)));
        Self {
            operations: 0,
            beats: 0,
            events: 0,
            at: SimTime::ZERO,
            live,
            registers,
            last: None,
            ended: None,
            wrong: None,
            lost: None,
        }
    }

    /// Reads the next invocation or end of an operation before the cursor. Returns whether there was one.
    fn step(&mut self, scenario: &Scenario, chronicle: &Chronicle, seen: u64) -> bool {
        let begun = chronicle.operations().get(self.operations).filter(|bar| bar.record.0 < seen);
        // After going back, the same run may be known less far than it was read. Then it has nothing new.
        let beats = chronicle.beats().get(self.beats..).unwrap_or_default();
        let passed = beats.iter().take_while(|beat| !matches!(beat.what, BeatKind::Ended { .. })).count();
        let ended = beats.get(passed).filter(|beat| beat.when.record.0 < seen);
        match (begun, ended) {
            (Some(bar), beat) if beat.is_none_or(|beat| bar.record < beat.when.record) => self.begin(bar),
            (_, Some(beat)) => {
                self.beats += passed + 1;
                if let BeatKind::Ended { op, outcome, .. } = &beat.what
                    && let Some(bar) = chronicle.operation(*op)
                {
                    self.end(bar, end(scenario, bar, Some(outcome)), (beat.when.record, beat.when.at));
                }
            }
            (None | Some(_), None) => return false,
        }
        self.events += 1;
        true
    }

    fn begin(&mut self, bar: &OperationBar) {
        self.operations += 1;
        self.at = bar.invoked_at;
        (self.last, self.ended) = (Some(bar.record), None);
        let (session, key, ask) = asks(bar);
        self.registers.invoke(session, key.clone(), ask.clone());
        self.live.invoke(session, key, ask);
    }

    fn end(&mut self, bar: &OperationBar, end: End, (record, at): (RecordId, SimTime)) {
        (self.at, self.last, self.ended) = (at, Some(record), Some(bar.op));
        // Operations are numbered from 1 as they are invoked.
        self.registers.complete(bar.op.0 as usize - 1, end.clone());
        self.live.complete(bar.op.0 as usize - 1, end);
        match self.live.verdict() {
            Verdict::Violated(violation) if self.wrong.is_none() => {
                self.wrong = Some(Wrong { record, at, op: OpId(violation.operation as u32 + 1) });
            }
            Verdict::Undecided(why) if self.lost.is_none() => self.lost = Some((record, why)),
            Verdict::Satisfied(()) | Verdict::Violated(_) | Verdict::Undecided(_) => {}
        }
    }
}

/// A linearization of all operations before the cursor, if there is one.
pub(super) fn order(seen: &Seen<'_>) -> Option<Vec<OpId>> {
    let bars = seen.operations();
    match linearizable(&observed(seen, &bars.iter().collect::<Vec<_>>()), &setup(seen.scenario)) {
        Verdict::Satisfied(order) => Some(order.into_iter().map(|at| bars[at].op).collect()),
        Verdict::Violated(_) | Verdict::Undecided(_) => None,
    }
}

fn asks(bar: &OperationBar) -> (u64, Option<Arc<str>>, Ask) {
    (u64::from(bar.client.0), Some(bar.operation.key.name().clone()), asked(&bar.operation.update))
}

/// How an operation ended. A collaborative text is typed at the nodes, not written by clients, so nothing
/// follows from a read of it.
fn end(scenario: &Scenario, bar: &OperationBar, outcome: Option<&Outcome>) -> End {
    let is_text = || scenario.system.has_text_at(&bar.operation.key);
    if bar.operation.update.is_read() && is_text() { End::Unknown } else { end_of(&bar.operation.update, outcome) }
}

/// The history of some operations up to the cursor, as checkers see it. The operations are in the order of their invocation.
pub(super) fn observed(seen: &Seen<'_>, bars: &[&OperationBar]) -> Observed {
    let mut events: Vec<(RecordId, usize, Option<SimTime>)> = Vec::with_capacity(2 * bars.len());
    for (at, bar) in bars.iter().enumerate() {
        events.push((bar.record, at, None));
        let ended = bar.ended.as_ref().map(|(stamp, _)| *stamp).filter(|stamp| seen.has(stamp.record));
        events.extend(ended.map(|stamp| (stamp.record, at, Some(stamp.at))));
    }
    netsplit_sim::base::sort(&mut events);
    let mut observed = Observed::new();
    for (_, at, ended) in events {
        let bar = &bars[at];
        observed.pass(Some(ended.unwrap_or(bar.invoked_at)));
        if ended.is_some() {
            observed.complete(at, end(seen.scenario, bar, bar.ended.as_ref().map(|(_, outcome)| outcome)));
        } else {
            let (session, key, ask) = asks(bar);
            observed.invoke(session, key, ask);
        }
    }
    observed
}

/// How the histories of a scenario's runs are checked: initial data and budget.
pub(super) fn setup(scenario: &Scenario) -> Setup {
    let mut setup = Setup::new(Model::Any);
    setup.data = scenario.world.data.iter().map(|(key, value)| (key.name().clone(), Datum::from(value))).collect();
    setup.budget = LiveLinearizability::BUDGET;
    setup
}
