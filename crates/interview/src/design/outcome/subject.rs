//! Whose story shows a harm best: one record's, one user's, or everyone's.

use netsplit_load::application::{Harm, Pick, RecordEvent, RecordEventKind, Workload};
use netsplit_sim::base::SimTime;

use crate::design::Run;

/// What an outcome card features as its example: one record, one user, or all users together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Subject {
    /// The record, such as a seat, with this index.
    Record(u32),
    /// The simulated user with this index.
    User(u32),
    /// No single example: the card shows totals.
    Everyone,
}

/// The run's earliest event of this kind, for any record or user.
fn first_event(run: &Run, kind: RecordEventKind) -> Option<&RecordEvent> {
    run.report.events.iter().find(|event| event.kind == kind)
}

/// The run's earliest event that can make a user pay twice: a lost reply, or a worker's crash.
fn first_mishap(run: &Run) -> Option<&RecordEvent> {
    first_event(run, RecordEventKind::WorkerCrashed).or(first_event(run, RecordEventKind::ReplyLost))
}

/// A record that was claimed once after its hold had expired: the `preferred` one if possible.
fn freed_record(run: &Run, preferred: u32) -> Option<u32> {
    let expired = run.report.events.iter().filter(|it| it.kind == RecordEventKind::Expired).map(|it| it.record);
    expired.filter(|it| run.report.last().claims[*it as usize] == 1).min_by_key(|it| *it != preferred)
}

/// The indexes of the records that a user has got by `time`: those acknowledged to them, and those that are theirs in
/// the store although the reply was lost. At the end of the run, it includes all that they own.
/// A payment that a crashed worker made bought no record. It comes first, as `None`, unless a later claim used it.
pub(super) fn purchases_of(run: &Run, user: u32, time: SimTime) -> Vec<Option<u32>> {
    let own = run.report.events.iter().filter(|it| it.user == user && it.at <= time);
    let is_stored = |record: u32| run.report.owners[record as usize] == Some(user);
    let charged = own.filter(|it| it.is_claim() || it.kind == RecordEventKind::ReplyLost && is_stored(it.record));
    let stored = (0..run.app().records()).filter(|record| time >= run.report.end() && is_stored(*record));
    let mut records = Vec::new();
    for record in charged.map(|it| it.record).chain(stored).map(Some) {
        if !records.contains(&record) {
            records.push(record);
        }
    }
    if records.is_empty() || !run.settings().payment_keys {
        let crashes = run.report.events.iter().filter(|it| it.kind == RecordEventKind::WorkerCrashed);
        records.splice(..0, crashes.filter(|it| it.user == user && it.at <= time).map(|_| None));
    }
    records
}

impl Subject {
    /// Picks the record or user that best illustrates a bad outcome that happened in a run, such as the record that was
    /// sold most often. `Everyone` if no single example fits.
    pub(super) fn of_harm(run: &Run, harm: Harm) -> Self {
        let (report, frame) = (&run.report, run.report.last());
        let most_claimed = |records: &mut dyn DoubleEndedIterator<Item = u32>| {
            records.rev().max_by_key(|it| frame.claims[*it as usize])
        };
        let record = match harm {
            _ if run.settings().workload != Workload::Claim => None,
            Harm::Oversold | Harm::Lost if run.app().is_fungible() => None,
            Harm::Oversold => most_claimed(&mut frame.oversold.iter().copied()),
            Harm::Duplicated if run.settings().pick == Pick::Own => {
                most_claimed(&mut (0..run.app().records())).filter(|it| frame.claims[*it as usize] > 1)
            }
            // A question with a sentence of its own may charge someone other than the user.
            Harm::Duplicated if run.words().sentences.iter().any(|(it, _)| *it == harm) => None,
            Harm::Duplicated => {
                let mut owners =
                    first_mishap(run).map(|it| it.user).into_iter().chain(report.owners.iter().flatten().copied());
                return owners
                    .find(|user| purchases_of(run, *user, report.end()).len() > 1)
                    .map_or(Self::Everyone, Self::User);
            }
            Harm::Stuck => frame.stuck.first().copied(),
            Harm::Lost if frame.sum(|it| it.dropped) == 0 => report.lost_records.first().copied(),
            Harm::Stale => first_event(run, RecordEventKind::StaleRead).map(|it| it.record),
            _ => None,
        };
        record.map_or(Self::Everyone, Self::Record)
    }

    /// Picks the record or user that came closest to a bad outcome that the run avoided, such as the most contended
    /// record that was sold just once. `Everyone` if no single example fits.
    pub(super) fn of_success(run: &Run, harm: Harm) -> Self {
        let is_about_records =
            matches!(harm, Harm::Duplicated | Harm::Stuck) || harm == Harm::Oversold && !run.app().is_fungible();
        if run.settings().workload != Workload::Claim || !is_about_records {
            return Self::Everyone;
        }
        if let Some(lost) = first_mishap(run).filter(|_| harm == Harm::Duplicated) {
            let has_own_sentence = run.words().sentences.iter().any(|(it, _)| *it == harm);
            return if has_own_sentence { Self::Record(lost.record) } else { Self::User(lost.user) };
        }
        if let Some(lost) = first_event(run, RecordEventKind::ReplyLost).filter(|_| harm == Harm::Stuck) {
            return Self::Record(lost.record);
        }
        if let Some(freed) = freed_record(run, 0).filter(|_| harm == Harm::Stuck) {
            return Self::Record(freed);
        }
        let mut trouble = vec![0_u32; run.app().records() as usize];
        for event in run.report.events.iter().filter(|it| it.kind != RecordEventKind::SawFree) {
            trouble[event.record as usize] += if event.kind == RecordEventKind::Expired { 3 } else { 1 };
        }
        let claimed = (0..run.app().records()).rev().filter(|it| run.report.last().claims[*it as usize] == 1);
        claimed.max_by_key(|it| trouble[*it as usize]).map_or(Self::Everyone, Self::Record)
    }

    /// The example that corresponds to this one in another `run`, which avoided the bad outcome: the same record if
    /// anyone got it there, and otherwise a comparable record or user.
    pub(super) fn counterpart(self, run: &Run, harm: Harm) -> Self {
        match self {
            Self::User(user) if !purchases_of(run, user, run.report.end()).is_empty() => self,
            Self::User(_) => {
                let event = first_mishap(run).or(run.report.events.iter().find(|it| it.is_claim()));
                event.map_or(Self::Everyone, |it| Self::User(it.user))
            }
            // A record whose hold expired shows how the run avoided it.
            Self::Record(record)
                if harm == Harm::Stuck
                    && let Some(freed) = freed_record(run, record) =>
            {
                Self::Record(freed)
            }
            Self::Record(record) if run.report.last().claims[record as usize] == 0 => Self::of_success(run, harm),
            same => same,
        }
    }

    /// The run's events that involve this record or user, in time order. There are none for `Everyone`.
    pub(super) fn events(self, run: &Run) -> impl Iterator<Item = &RecordEvent> {
        run.report.events.iter().filter(move |it| self == Self::Record(it.record) || self == Self::User(it.user))
    }

    /// Whether names ran out before everyone who tried to claim it had one. The timeline leaves those users out.
    pub(super) fn has_unnamed_users(self, run: &Run, cast: &[u32]) -> bool {
        self.events(run).any(|it| it.kind != RecordEventKind::SawFree && !cast.contains(&it.user))
    }

    /// The users in this example who get a display name, in the order of `NAMES`. If names run out, those who reserved, got or own the
    /// record come before those who were only rejected or got an error.
    pub(super) fn cast(self, run: &Run) -> Vec<u32> {
        let has_role = |it: &&RecordEvent| {
            !matches!(it.kind, RecordEventKind::SawFree | RecordEventKind::Rejected | RecordEventKind::Failed)
        };
        let others = self.events(run).filter(|it| it.kind != RecordEventKind::SawFree);
        // A record's owner may have got nothing but an error, like hundreds of others.
        let owner = if let Self::Record(record) = self { run.report.owners[record as usize] } else { None };
        let mut users = Vec::new();
        for user in self.events(run).filter(has_role).map(|it| it.user).chain(owner).chain(others.map(|it| it.user)) {
            if users.len() < NAMES.len() && !users.contains(&user) {
                users.push(user);
            }
        }
        // The first user is Alice in both runs of a comparison, even if she gets only an error in one.
        if users.len() < NAMES.len() {
            let events: Vec<u32> =
                self.events(run).filter(|it| it.kind != RecordEventKind::SawFree).map(|it| it.user).collect();
            netsplit_sim::base::sort_by_key(&mut users, |user| {
                events.iter().position(|it| it == user).unwrap_or(usize::MAX)
            });
        }
        users
    }
}

/// The display names for the users in an outcome's example, in the order in which they are assigned.
pub(super) const NAMES: [&str; 8] = ["Alice", "Bob", "Carol", "Dan", "Erin", "Frank", "Grace", "Hugo"];
