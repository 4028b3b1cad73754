//! The key times of a run that is presented as a story. If the scenario doesn't name the main event, it is the first
//! fault, else the first wrong or missing response, else the end of the period that the claims cover.

use netsplit_session::lesson::Scenario;
use netsplit_session::session::Session;
use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_sim::sim::{Command, Outcome};
use netsplit_view::playback::pace::{ScreenTime, TimedSegment};
use netsplit_view::trace::index::{KeyEvent, KeyEventKind, ReplicaEvent, TraceIndex, reported_loss};

use super::demo::Demo;

/// The key times of a story (a narrated run), in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StorySchedule {
    /// Where the page opens the run: one request before the main event.
    pub start: SimTime,
    /// The time of the fault or anomaly that the story is about.
    pub main_event: SimTime,
    /// Whether no request comes between the start and the main event.
    pub is_lead_in_idle: bool,
    /// Where playback pauses for the user's prediction.
    pub prediction_at: Option<SimTime>,
    /// Where the story ends.
    pub end: SimTime,
    /// For the story of a database under a partition: the times of Alice's second write, Bob's write and the heal.
    pub database_milestones: Option<[SimTime; 3]>,
    /// Which demonstration the run is, if any.
    pub demo: Option<Demo>,
    /// Whether its replicas merge concurrent writes, for which the clock holds.
    pub may_merge: bool,
}

/// The maximum screen time for the part of a narrated run up to the user's prediction, and for the part after it, not
/// counting 1.5 s in which the rest is skipped.
const PART_SCREEN_TIME: ScreenTime = ScreenTime(9_000_000);

/// The same for the part after a prediction if a merge may be worked out in it, which takes time of its own.
const MERGING_PART_SCREEN_TIME: ScreenTime = ScreenTime(6_500_000);

/// How much of a run is searched for an anomaly if neither its scheduled faults nor its scenario's assertions say where
/// to look.
const SEARCH_LIMIT: SimTime = SimTime::from_secs(30);

/// How long before its main fault or anomaly a request may be for a narrated run to open with that request.
const MAX_LEAD_IN: SimDuration = SimDuration::from_secs(2);
/// How long before its main fault or anomaly a narrated run opens if there is no recent request.
const DEFAULT_LEAD_IN: SimDuration = SimDuration::from_millis(200);

/// A run without a prediction that lasts longer than this isn't paced as a story, and none of it is skipped.
const MAX_STORY_LENGTH: SimDuration = SimDuration::from_secs(30);

/// How long a narrated run continues after the last scheduled event.
const TAIL_TIME: SimDuration = SimDuration::from_secs(1);

/// How long the write of the quorum demonstration takes, with a little to spare.
const QUORUM_WRITE: SimDuration = SimDuration::from_millis(70);

impl StorySchedule {
    /// The parts of the story, each with its screen time budget.
    #[must_use]
    pub fn paced_parts(&self) -> Vec<TimedSegment> {
        let part =
            |until, ms: u64, is_even| TimedSegment { until, budget: ScreenTime(ms * 1_000), is_constant_rate: is_even };
        if let Some(demo) = self.demo {
            let mut parts = vec![part(self.main_event, 1_200, true)];
            if demo == Demo::Quorum {
                // One write is all there is to see, so it gets far more time than a request usually does.
                parts.extend([part(self.main_event + QUORUM_WRITE, 7_500, true), part(self.end, 2_500, true)]);
            }
            return parts;
        }
        if let Some([again, bob, mended]) = self.database_milestones {
            // Played message by message, Alice's writes would leave no time for the failover and the loss, so only one
            // write is followed.
            return vec![
                part(self.main_event, 1_200, true),
                part(self.prediction_at.unwrap_or(self.main_event), 1_000, true),
                part(again, 2_600, false),
                part(bob, 2_000, true),
                part(mended, 3_400, true),
                part(self.end, 3_000, true),
            ];
        }
        // Idle time would be skipped, and the run would seem to open in the middle of its fault.
        let lead_in = match self.is_lead_in_idle {
            true => part(self.main_event, 2_000, true),
            false => part(self.main_event, 6_000, false),
        };
        let part = |until, within| TimedSegment { until, budget: within, is_constant_rate: false };
        let later = match self.prediction_at {
            Some(bet) if self.may_merge => vec![part(bet, PART_SCREEN_TIME), part(self.end, MERGING_PART_SCREEN_TIME)],
            Some(bet) => vec![part(bet, PART_SCREEN_TIME), part(self.end, PART_SCREEN_TIME)],
            None if self.end.since(self.main_event) <= MAX_STORY_LENGTH => {
                vec![part(self.end, ScreenTime(2 * PART_SCREEN_TIME.0))]
            }
            None => Vec::new(),
        };
        std::iter::once(lead_in).chain(later).collect()
    }

    /// The same story, extended to show the partition healing, which it does at `now`.
    #[must_use]
    pub fn extended_for_heal(self, now: SimTime) -> Self {
        Self { prediction_at: None, end: self.end.max(now) + TAIL_TIME + TAIL_TIME, ..self }
    }

    /// The times at which playback pauses by itself. It doesn't pause for a prediction that has been answered.
    #[must_use]
    pub fn pause_times(&self, is_answered: bool) -> Vec<SimTime> {
        self.prediction_at.filter(|_| !is_answered).into_iter().chain([self.end]).collect()
    }
}

/// Searches a run, while it is simulated, for the fault or anomaly that its narration should centre on.
#[derive(Debug)]
pub struct MainEventSearch {
    /// The time of the main event, if it is known before the run.
    planned_event: Option<SimTime>,
    /// The end of the period that the scenario's claims cover.
    claims_end: Option<SimTime>,
    /// The time at which the search stops.
    deadline: SimTime,
    trace_index: TraceIndex,
}

impl MainEventSearch {
    /// Starts a search. The main event is already known if the scenario names one or schedules a fault.
    #[must_use]
    pub fn new(scenario: &Scenario, seed: u32) -> Self {
        let schedule = scenario.world_config(seed).schedule;
        let fault = schedule.iter().find(|(at, command)| *at > SimTime::ZERO && is_fault(command)).map(|(at, _)| *at);
        let planned = scenario.story.event.or(fault);
        let claimed = scenario.claims.iter().filter_map(|claim| claim.until).max();
        let last = planned.or(claimed).unwrap_or(scenario.until.min(SEARCH_LIMIT));
        Self { planned_event: planned, claims_end: claimed, deadline: last, trace_index: TraceIndex::new() }
    }

    /// How far the run has to be simulated.
    #[must_use]
    pub fn deadline(&self) -> SimTime {
        self.deadline
    }

    /// Whether a failed request, stale read or lost write has occurred so far. Always `false` if the scenario already
    /// determines the main event.
    pub fn is_found(&mut self, session: &Session) -> bool {
        self.planned_event.is_none() && self.first_anomaly(session).is_some()
    }

    /// The time of the first failed request, stale read or lost write.
    fn first_anomaly(&mut self, session: &Session) -> Option<SimTime> {
        self.trace_index.catch_up(session.cluster());
        let is_wrong = |key_event: &&KeyEvent| match &key_event.kind {
            KeyEventKind::OperationEnded { outcome, .. } => !matches!(outcome, Outcome::Ok { .. }),
            KeyEventKind::Replica(ReplicaEvent::StaleRead { .. }) | KeyEventKind::EntriesLost(_) => true,
            KeyEventKind::Replica(it) => reported_loss(it).is_some(),
            _ => false,
        };
        self.trace_index.key_events().iter().find(is_wrong).map(|key_event| key_event.when.at)
    }

    /// Rewinds the session to shortly before the main fault or anomaly, forgets everything after that, and returns the
    /// story's key times. `None` if the run has no main event.
    pub fn open_story(mut self, session: &mut Session) -> Option<StorySchedule> {
        if let Some(schedule) = Demo::schedule(session.scenario()) {
            session.seek(schedule.start);
            session.forget_ahead();
            return Some(schedule);
        }
        let found = self.planned_event.or_else(|| self.first_anomaly(session)).or(self.claims_end);
        let Some(event) = found.filter(|event| *event > SimTime::ZERO) else {
            // Nothing happens unless the user acts, so start at the beginning.
            session.seek(SimTime::ZERO);
            session.forget_ahead();
            return None;
        };
        self.trace_index.catch_up(session.cluster());
        let answered =
            self.trace_index.operations().iter().filter(|bar| bar.is_acknowledged() && bar.invoked_at < event);
        let latest = answered.map(|bar| bar.invoked_at).max().filter(|at| event.since(*at) <= MAX_LEAD_IN);
        let from =
            latest.map_or(SimTime(event.0.saturating_sub(DEFAULT_LEAD_IN.0)), |at| SimTime(at.0.saturating_sub(1)));
        session.seek(from);
        session.forget_ahead();
        let scenario = session.scenario();
        let bet = scenario.story.bet.as_ref();
        let planned = scenario.world.schedule.iter().map(|(at, _)| *at);
        let looked_at = scenario.claims.iter().map(|claim| claim.until.unwrap_or(claim.from));
        let last = planned.chain(looked_at).chain([event]).max().unwrap_or(event) + TAIL_TIME;
        let end = bet.map_or(last.min(scenario.until), |bet| bet.decided);
        Some(StorySchedule {
            start: from,
            main_event: event,
            is_lead_in_idle: latest.is_none(),
            // With another seed, the prediction may have a different answer.
            prediction_at: bet.filter(|_| session.seed() == scenario.seed).map(|bet| bet.at),
            end,
            database_milestones: find_database_milestones(scenario),
            demo: None,
            may_merge: scenario.system.capabilities().merges_writes(),
        })
    }
}

/// For the story of a database under a partition: the times of the second write, the last write and the heal.
fn find_database_milestones(scenario: &Scenario) -> Option<[SimTime; 3]> {
    let schedule = scenario.world.schedule.iter().filter(|_| scenario.story.is_of_database());
    let is_write = |it: &Command| matches!(it, Command::Invoke { operation, .. } if !operation.update.is_read());
    let mut writes = schedule.clone().filter(|(_, it)| is_write(it)).map(|(at, _)| *at);
    let (mended, _) = schedule.clone().find(|(_, it)| *it == Command::HealAll)?;
    Some([writes.nth(1)?, writes.next_back()?, *mended])
}

/// Whether a command injects a fault.
fn is_fault(command: &Command) -> bool {
    match command {
        Command::Cut(_)
        | Command::CutMany(_)
        | Command::Partition { .. }
        | Command::Isolate(_)
        | Command::SetLink { .. }
        | Command::Flap { .. }
        | Command::Crash { .. }
        | Command::Wipe(_)
        | Command::Pause(_)
        | Command::Sleep { .. }
        | Command::SetService { .. }
        | Command::SetSync { .. }
        | Command::SetLying { .. }
        | Command::SetDrift { .. }
        | Command::StepWall { .. } => true,
        Command::Heal(_)
        | Command::HealAll
        | Command::HealMany(_)
        | Command::Restart(_)
        | Command::Resume(_)
        | Command::Wake(_)
        | Command::Invoke { .. }
        | Command::SetWorkload { .. }
        | Command::AddNode
        | Command::Order { .. }
        | Command::Type { .. }
        | Command::Move { .. } => false,
    }
}
