//! What happened to one record or one user, as a few steps in order.

use netsplit_load::application::{Fault, Harm, RecordEvent, RecordEventKind};
use netsplit_sim::base::SimTime;
use netsplit_view::stage::mechanisms::Tone;

use super::Side;
use super::subject::{NAMES, Subject};
use crate::design::words::{capital, counted, whole};

/// The most steps that the outcome's timeline lists for one run.
const STEPS_MAX: usize = 6;

/// One entry in the outcome's timeline of what happened to a record or a user, such as "Bob rejected".
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    pub text: String,
    /// Whether it is styled as good, bad, a warning or neutral.
    pub tone: Tone,
    /// Whether playback has reached it. Until then, the page hides it.
    pub has_happened: bool,
    /// When it happened in the simulation.
    pub(super) at: SimTime,
    pub(super) kind: Kind,
}

/// What a step is about, which decides whether a long timeline can do without it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// A read that found the record free.
    Read,
    /// A request for the featured record that was turned down.
    Rejection,
    /// An error for someone other than the featured record's owner.
    BystanderError,
    /// Anything else, such as a claim or a fault.
    Essential,
}

impl Step {
    fn new(at: SimTime, kind: Kind, (text, tone): (String, Tone)) -> Self {
        Self { text, tone, has_happened: true, at, kind }
    }
}

impl Side {
    /// The text and style of the timeline step for an event, whose user is called `name`. `is_repeat` says whether that
    /// user already had a claim acknowledged.
    fn describe(&self, event: &RecordEvent, name: &str, is_repeat: bool) -> (String, Tone) {
        let (words, report) = (self.run.words(), &self.run.report);
        let is_kept = report.owners[event.record as usize] == Some(event.user);
        let record = format!("{} {}", capital(&words.record), event.record + 1);
        let of_user = matches!(self.subject, Subject::User(_));
        match event.kind {
            RecordEventKind::SawFree => (format!("{record}: “{}”", words.free), Tone::Plain),
            RecordEventKind::Claimed { .. } if of_user => {
                (format!("{record} ok"), if self.is_harmless() { Tone::Ok } else { Tone::Bad })
            }
            RecordEventKind::Claimed { .. } if is_repeat => (format!("{name} ok again"), Tone::Bad),
            RecordEventKind::Claimed { .. } if is_kept || self.is_harmless() => (format!("{name} ok"), Tone::Ok),
            RecordEventKind::Claimed { .. } => (format!("{name} ok, lost"), Tone::Bad),
            RecordEventKind::Rejected if of_user => (format!("{record}: taken"), Tone::Wait),
            RecordEventKind::Rejected if is_repeat => ("Duplicate rejected".to_owned(), Tone::Wait),
            // Whoever takes any record goes on to the next.
            RecordEventKind::Rejected if self.run.app().is_fungible() => (format!("{name}: taken"), Tone::Wait),
            RecordEventKind::Rejected => (format!("{name} rejected"), Tone::Wait),
            RecordEventKind::Held => (format!("{name} holds it"), Tone::Plain),
            RecordEventKind::Abandoned => (format!("{name} leaves"), Tone::Wait),
            RecordEventKind::Expired if is_kept && self.is_confirmed_late(event) => {
                ("Expired, not freed".to_owned(), Tone::Wait)
            }
            RecordEventKind::Expired => ("Hold expires".to_owned(), Tone::Wait),
            RecordEventKind::ReplyLost => ("Commit, no reply".to_owned(), Tone::Wait),
            RecordEventKind::Failed => (format!("{name}: error"), Tone::Bad),
            RecordEventKind::StaleRead => (format!("{name} sees “{}”", words.free), Tone::Bad),
            RecordEventKind::Copied => ("Copied".to_owned(), Tone::Plain),
            RecordEventKind::CopyFailed => ("Copy fails".to_owned(), Tone::Bad),
            RecordEventKind::Overwritten => ("Backfill overwrites".to_owned(), Tone::Bad),
            RecordEventKind::WorkerCrashed => (format!("{name} pays"), Tone::Plain),
            RecordEventKind::PaidAgain { is_charged: true } => ("Charged again".to_owned(), Tone::Bad),
            RecordEventKind::PaidAgain { is_charged: false } => ("Same key, no charge".to_owned(), Tone::Ok),
        }
    }

    /// Whether the user of an expired hold confirmed it before anything freed the record.
    fn is_confirmed_late(&self, expiry: &RecordEvent) -> bool {
        let mut own = self.run.report.events.iter().filter(|it| (it.record, it.user) == (expiry.record, expiry.user));
        self.run.settings().checks_hold
            && own.any(|it| matches!(it.kind, RecordEventKind::Claimed { is_late: true, .. }))
    }

    /// The kind of an event's step.
    fn kind_of(&self, event: &RecordEvent) -> Kind {
        let has_other_owner = |record: u32| self.run.report.owners[record as usize].is_some_and(|it| it != event.user);
        match (event.kind, self.subject) {
            (RecordEventKind::SawFree, _) => Kind::Read,
            (RecordEventKind::Rejected, Subject::Record(_)) => Kind::Rejection,
            (RecordEventKind::Failed, Subject::Record(record)) if has_other_owner(record) => Kind::BystanderError,
            _ => Kind::Essential,
        }
    }

    /// What happened to the featured record or user, with the relevant faults, in order and shortened to at most
    /// `STEPS_MAX` steps. Empty if the card is about all users together.
    pub(super) fn steps(&self) -> Vec<Step> {
        let (run, cast) = (&self.run, &self.cast);
        let (mut steps, mut claimed) = (Vec::<Step>::new(), Vec::new());
        // Reads in a row are one step, and so are the rejections of users who have no name.
        let mut run_of: Option<(RecordEventKind, u32)> = None;
        for event in self.subject.events(run) {
            // A response that was on its way during the claim would look like a stale read.
            let is_record = matches!(self.subject, Subject::Record(_));
            if event.kind == RecordEventKind::SawFree && is_record && self.is_harmless() && !claimed.is_empty() {
                continue;
            }
            let name = cast.iter().position(|user| *user == event.user).map(|at| NAMES[at]);
            let is_merged = is_record && (event.kind == RecordEventKind::SawFree || name.is_none());
            let count = run_of.filter(|(kind, _)| is_merged && *kind == event.kind).map_or(1, |(_, count)| count + 1);
            run_of = is_merged.then_some((event.kind, count));
            steps.truncate(steps.len() - usize::from(count > 1));
            let description = match (event.kind, name) {
                (RecordEventKind::SawFree, _) if is_merged => {
                    (format!("{}: “{}”", counted(count, "read"), run.words().free), Tone::Plain)
                }
                (_, Some(name)) => self.describe(event, name, claimed.contains(&event.user)),
                (_, None) => self.describe(event, &format!("{} more", whole(count)), false),
            };
            claimed.extend(event.is_claim().then_some(event.user));
            steps.push(Step::new(event.at, self.kind_of(event), description));
        }
        self.add_faults(&mut steps);
        shorten(&mut steps);
        steps
    }

    /// Inserts a step, in time order, for each fault that bears on these steps: a partition, stopped background jobs, a
    /// crash or a cutover.
    fn add_faults(&self, steps: &mut Vec<Step>) {
        let (Some(first), Some(last)) = (steps.first().map(|it| it.at), steps.last().map(|it| it.at)) else { return };
        for &(at, fault) in &self.run.app().faults {
            let is_within = first <= at && (at <= last || self.harm == Harm::Lost);
            let matters = match fault {
                Fault::Partition(_) | Fault::KillSweeper => at <= last,
                Fault::KillLeader | Fault::Cutover => is_within,
                Fault::CrashWorker => self.has_event(RecordEventKind::WorkerCrashed),
                _ => false,
            };
            if matters {
                let step = Step::new(at, Kind::Essential, (self.run.describe_fault(fault).0.to_owned(), Tone::Plain));
                // A crash right after an acknowledgement or a payment happens at the same instant.
                let is_crash = matches!(fault, Fault::KillLeader | Fault::CrashWorker);
                let is_earlier = |it: &Step| it.at < at || it.at == at && is_crash;
                steps.insert(steps.partition_point(is_earlier), step);
            }
        }
    }
}

/// The step that a timeline can best do without. The first bystander's error stays longest, since the card may show it.
fn dispensable(steps: &[Step]) -> Option<usize> {
    let first_error = steps.iter().position(|step| step.kind == Kind::BystanderError);
    let optional = || (1..steps.len()).rev().filter(|at| steps[*at].kind != Kind::Essential);
    optional().find(|at| Some(*at) != first_error).or_else(|| optional().next())
}

/// Cuts a timeline down to `STEPS_MAX` steps. It drops those that aren't essential, latest first, and then replaces
/// any excess with "and more".
fn shorten(steps: &mut Vec<Step>) {
    while steps.len() > STEPS_MAX
        && let Some(at) = dispensable(steps)
    {
        steps.remove(at);
    }
    if let Some(last) = steps.last().map(|it| it.at).filter(|_| steps.len() > STEPS_MAX) {
        steps.truncate(STEPS_MAX - 1);
        steps.push(Step::new(last, Kind::Essential, ("and more".to_owned(), Tone::Plain)));
    }
}
