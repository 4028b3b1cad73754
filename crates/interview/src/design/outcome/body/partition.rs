//! The regions on both sides of a partition, and what their users were told.

use netsplit_load::application::{Harm, Outcome, Seen, Workload};
use netsplit_sim::base::SimTime;
use netsplit_view::stage::mechanisms::Tone;

use super::Person;
use crate::design::outcome::Side;
use crate::design::outcome::case::{Partition, Role};
use crate::design::outcome::causes::length;
use crate::design::outcome::subject::Subject;
use crate::design::words::{counted, whole};

/// What one user, or all users of a region, were told.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    pub person: Option<Person>,
    /// What it is about, such as "Room 4".
    pub topic: String,
    /// The answer, such as "Confirmed for Alice".
    pub text: String,
    pub tone: Tone,
    /// The index of the request in the run. `None` for a total.
    pub request: Option<usize>,
}

/// A site, with what was said there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Region {
    pub name: String,
    pub notes: Vec<Note>,
}

/// The sites during a partition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TornRegions {
    /// The sites that can still reach each other.
    pub connected: Vec<Region>,
    pub cut_off: Region,
    /// If the notes are totals, what they should be compared with.
    pub balance: Option<String>,
}

impl Side {
    /// `None` if there is no partition, or the case has nothing to do with it.
    pub(super) fn torn_regions(&self, time: SimTime) -> Option<TornRegions> {
        let (partition, roles) = (self.partition()?, &self.case.roles);
        let is_total = roles.is_empty() && self.subject == Subject::Everyone;
        let is_involved = |role: &Role| partition.overlaps(&self.requests()[role.request]);
        if !is_total && !roles.iter().any(is_involved) {
            return None;
        }
        let region = |site: u8| {
            let is_here = |role: &&Role| {
                let it = &self.requests()[role.request];
                it.site == site && (self.subject == Subject::Everyone || it.ended_at <= time)
            };
            let notes = match is_total {
                true => vec![self.total_at(site)],
                false => roles.iter().filter(is_here).map(|role| self.note(*role, partition)).collect(),
            };
            Region { name: self.run.app().sites[usize::from(site)].name.clone(), notes }
        };
        Some(TornRegions {
            connected: (0..self.run.app().sites.len() as u8).filter(|it| *it != partition.site).map(region).collect(),
            cut_off: region(partition.site),
            balance: is_total.then(|| self.balance()),
        })
    }

    /// How many writes a site confirmed in the whole run, and how many failed there.
    fn total_at(&self, site: u8) -> Note {
        let counts = &self.run.report.last().sites[usize::from(site)];
        Note {
            person: None,
            topic: counted(counts.served, self.write_noun()),
            text: match counts.errors {
                0 => "confirmed".to_owned(),
                errors => format!("confirmed, {} failed", whole(errors)),
            },
            tone: self.verdict.tone(),
            request: None,
        }
    }

    /// The sum of what the sites confirmed, beside what exists or is stored.
    fn balance(&self) -> String {
        let (frame, app) = (self.run.report.last(), self.run.app());
        let all = whole(frame.sum(|it| it.served));
        match (self.harm, app.settings.workload) {
            (Harm::Lost, _) | (_, Workload::Count) => format!("{all} in all, {} stored", whole(self.stored_total())),
            (_, Workload::Claim) => format!("{all} in all, for {}", counted(app.records(), &self.run.words().record)),
            _ => format!("{all} in all"),
        }
    }

    fn note(&self, role: Role, partition: Partition) -> Note {
        let (it, words, name) = (&self.requests()[role.request], self.run.words(), self.name(role));
        let is_about_reads = self.harm == Harm::Stale && self.run.settings().workload == Workload::Claim;
        let is_harmed = self.suffers(role.request);
        let text = match (it.outcome, it.seen, &it.wait) {
            (.., Some(wait)) if self.harm == Harm::Slow => format!("{name} waited {}", length(wait.total)),
            (_, Some(Seen::Failed), _) if is_harmed => format!("{name} couldn’t reload"),
            (_, Some(Seen::Stale), _) if is_about_reads => format!("{name} saw “{}”", words.free),
            (_, Some(Seen::Written), _) if is_about_reads && it.is_reader => format!("{name} saw “{}”", words.claimed),
            (Outcome::Served, ..) if it.is_reader => format!("{name} got a response"),
            (Outcome::Served, ..) if is_about_reads => format!("Confirmed as “{}”", words.claimed),
            (Outcome::Served, ..) if self.harm == Harm::Lost && is_harmed => format!("Confirmed for {name}, then lost"),
            (Outcome::Served, ..) => format!("Confirmed for {name}"),
            (Outcome::Rejected, ..) => format!("{name} was told no"),
            (Outcome::Abandoned, ..) => format!("{name} left"),
            (Outcome::Error, ..) => format!("{name} got an error"),
            (Outcome::Waiting | Outcome::Dropped, ..) => format!("{name} got no answer"),
        };
        let when = match () {
            () if it.ended_at < partition.from => ", before the partition",
            () if it.ended_at > partition.until && it.outcome != Outcome::Error || !partition.overlaps(it) => {
                ", after the heal"
            }
            () if it.is_repeat => ", sent again",
            () => "",
        };
        Note {
            person: (!self.is_machine(it)).then_some(Person(role.name)),
            topic: self.topic(it) + when,
            text,
            tone: match it.outcome {
                _ if is_harmed && !self.is_harmless() => Tone::Bad,
                Outcome::Served if !is_harmed => Tone::Ok,
                Outcome::Rejected | Outcome::Abandoned => Tone::Plain,
                _ => Tone::Wait,
            },
            request: Some(role.request),
        }
    }
}
