//! The moments of a run that is told as one story. What its scenario does not say is found: the first fault, else the first wrong or
//! missing answer, else the end of what its claims look at.

use netsplit_session::lesson::Scenario;
use netsplit_session::session::Session;
use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_sim::sim::{Command, Outcome};

use crate::chronicle::{Beat, BeatKind, Chronicle, ReplicaBeat};
use crate::pace::{Part, ScreenTime};
use crate::readings::fate;

/// The story of a run has these moments, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Course {
    /// The page opens the run here, one exchange before its event.
    pub from: SimTime,
    pub event: SimTime,
    /// The run waits here for the answer to its bet.
    pub bet: Option<SimTime>,
    /// All is told.
    pub end: SimTime,
    /// Of a database under its cut: when Alice writes a second time, when Bob writes, and when the cable is mended.
    pub turns: Option<[SimTime; 3]>,
}

/// How long the parts up to the event, the bet and the end take on the screen at most, but for 1.5 s in which the rest is skipped.
const BEFORE: ScreenTime = ScreenTime(6_000_000);
const AFTER: ScreenTime = ScreenTime(9_000_000);

/// How much of a run is searched for something wrong, where neither its faults nor its claims say when to look.
const LOOK: SimTime = SimTime::from_secs(30);

/// How long before the event an exchange may be to begin with. Without one, the run begins a moment before.
const EXCHANGE: SimDuration = SimDuration::from_secs(2);
const MOMENT: SimDuration = SimDuration::from_millis(200);

/// A run without a bet that goes on for longer is no single story, and nothing of it is skipped.
const SHORT: SimDuration = SimDuration::from_secs(30);

/// After the last thing that is planned, this much is still told.
const ECHO: SimDuration = SimDuration::from_secs(1);

impl Course {
    /// The parts that are told each within its time.
    #[must_use]
    pub fn parts(&self) -> Vec<Part> {
        if let Some([again, bob, mended]) = self.turns {
            // Message by message, her writes would take all the time, and the failover and the loss none. One write is followed.
            let part = |until, ms: u64, is_even| Part { until, within: ScreenTime(ms * 1_000), is_even };
            return vec![
                part(self.event, 1_200, true),
                part(self.bet.unwrap_or(self.event), 1_000, true),
                part(again, 2_600, false),
                part(bob, 2_000, true),
                part(mended, 3_400, true),
                part(self.end, 3_000, true),
            ];
        }
        let part = |until, within| Part { until, within, is_even: false };
        let later = match self.bet {
            Some(bet) => vec![part(bet, AFTER), part(self.end, AFTER)],
            None if self.end.since(self.event) <= SHORT => vec![part(self.end, ScreenTime(2 * AFTER.0))],
            None => Vec::new(),
        };
        std::iter::once(part(self.event, BEFORE)).chain(later).collect()
    }

    /// The same story, going on after its end, where the cable is mended.
    #[must_use]
    pub fn mended(self) -> Self {
        Self { bet: None, end: self.end + ECHO + ECHO, ..self }
    }

    /// Where playback rests by itself. It does not wait for an answer that was given.
    #[must_use]
    pub fn rests(&self, is_answered: bool) -> Vec<SimTime> {
        self.bet.filter(|_| !is_answered).into_iter().chain([self.end]).collect()
    }
}

/// Looks for the event of a run while that is followed.
#[derive(Debug)]
pub struct Search {
    /// The event, if it is known before the run.
    planned: Option<SimTime>,
    /// The end of what the scenario's claims look at.
    claimed: Option<SimTime>,
    /// Nothing is looked for after this time.
    last: SimTime,
    chronicle: Chronicle,
}

impl Search {
    #[must_use]
    pub fn new(scenario: &Scenario, seed: u32) -> Self {
        let schedule = scenario.world_config(seed).schedule;
        let fault = schedule.iter().find(|(at, command)| *at > SimTime::ZERO && is_fault(command)).map(|(at, _)| *at);
        let planned = scenario.story.event.or(fault);
        let claimed = scenario.claims.iter().filter_map(|claim| claim.until).max();
        let last = planned.or(claimed).unwrap_or(scenario.until.min(LOOK));
        Self { planned, claimed, last, chronicle: Chronicle::new() }
    }

    /// Up to where the run has to be followed.
    #[must_use]
    pub fn last(&self) -> SimTime {
        self.last
    }

    /// Whether the event is found in what was run so far.
    pub fn is_found(&mut self, session: &Session) -> bool {
        self.planned.is_none() && self.first_wrong(session).is_some()
    }

    /// The first answer that was wrong or missing.
    fn first_wrong(&mut self, session: &Session) -> Option<SimTime> {
        self.chronicle.read_on(session.cluster());
        let is_wrong = |beat: &&Beat| match &beat.what {
            BeatKind::Ended { outcome, .. } => !matches!(outcome, Outcome::Ok { .. }),
            BeatKind::Replica(ReplicaBeat::Stale { .. }) | BeatKind::Lost(_) => true,
            BeatKind::Replica(it) => fate(it).is_some(),
            _ => false,
        };
        self.chronicle.beats().iter().find(is_wrong).map(|beat| beat.when.at)
    }

    /// Takes the session back to where the story begins, as if it had never been further.
    pub fn open(mut self, session: &mut Session) -> Option<Course> {
        let found = self.planned.or_else(|| self.first_wrong(session)).or(self.claimed);
        let Some(event) = found.filter(|event| *event > SimTime::ZERO) else {
            // Nothing but what its reader does will happen: it begins at its beginning.
            session.seek(SimTime::ZERO);
            session.forget_ahead();
            return None;
        };
        self.chronicle.read_on(session.cluster());
        let answered = self.chronicle.operations().iter().filter(|bar| bar.is_acknowledged() && bar.invoked_at < event);
        let latest = answered.map(|bar| bar.invoked_at).max().filter(|at| event.since(*at) <= EXCHANGE);
        let from = latest.map_or(SimTime(event.0.saturating_sub(MOMENT.0)), |at| SimTime(at.0.saturating_sub(1)));
        session.seek(from);
        session.forget_ahead();
        let scenario = session.scenario();
        let bet = scenario.story.bet.as_ref();
        let planned = scenario.world.schedule.iter().map(|(at, _)| *at);
        let looked_at = scenario.claims.iter().map(|claim| claim.until.unwrap_or(claim.from));
        let last = planned.chain(looked_at).chain([event]).max().unwrap_or(event) + ECHO;
        let end = bet.map_or(last.min(scenario.until), |bet| bet.decided);
        Some(Course { from, event, bet: bet.map(|bet| bet.at), end, turns: turns(scenario) })
    }
}

fn turns(scenario: &Scenario) -> Option<[SimTime; 3]> {
    let schedule = scenario.world.schedule.iter().filter(|_| scenario.story.is_of_database());
    let is_write = |it: &Command| matches!(it, Command::Invoke { operation, .. } if !operation.update.is_read());
    let mut writes = schedule.clone().filter(|(_, it)| is_write(it)).map(|(at, _)| *at);
    let (mended, _) = schedule.clone().find(|(_, it)| *it == Command::HealAll)?;
    Some([writes.nth(1)?, writes.next_back()?, *mended])
}

/// Whether a command makes something worse.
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
