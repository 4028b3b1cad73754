//! Chooses the real requests that an outcome draws, so that both runs of a comparison follow the same users.

use netsplit_load::application::{Fault, Harm, Outcome, RecordEventKind, Seen, UserRequest, Workload};
use netsplit_sim::base::{SimTime, sort_by_key};

use super::Side;
use super::subject::{NAMES, Subject, purchases_of};

/// A request in a drawing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Role {
    /// Its index among the run's requests.
    pub(super) request: usize,
    /// The index of its user's name in `NAMES`.
    pub(super) name: usize,
}

/// The requests that a card draws. There are none if the harm shows only in totals, as with a counter.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Case {
    /// The main request comes first. The others explain it, like the question that a message replies to.
    pub(super) roles: Vec<Role>,
    /// In a chat, the member of the channel whose phone is drawn.
    pub(super) member: u32,
}

/// A site that is cut off from the others, and for how long.
#[derive(Clone, Copy, Debug)]
pub(super) struct Partition {
    pub(super) site: u8,
    pub(super) from: SimTime,
    pub(super) until: SimTime,
}

impl Partition {
    /// Whether the request was under way at some moment of the partition.
    pub(super) fn overlaps(self, request: &UserRequest) -> bool {
        self.from <= request.ended_at && request.arrived_at < self.until
    }
}

/// Whether a request is a writer's first, which is the one that the counts include.
fn is_write(request: &UserRequest) -> bool {
    !request.is_reader && !request.is_repeat
}

/// Gives each side its case. The side that has the harm chooses, and the other follows the same users unless that would
/// contradict its verdict.
pub(super) fn choose(before: Option<&mut Side>, after: &mut Side) {
    let Some(before) = before else { return after.lead(None, 0) };
    let claim = |side: &Side| (!side.is_harmless(), side.subject != Subject::Everyone);
    let (leader, follower) = if claim(before) >= claim(after) { (before, after) } else { (after, before) };
    leader.lead(Some(follower), 0);
    follower.follow(leader);
}

impl Side {
    pub(super) fn requests(&self) -> &[UserRequest] {
        &self.run.report.cases.requests
    }

    /// The case's main request, with its role.
    pub(super) fn main_request(&self) -> Option<(Role, &UserRequest)> {
        self.case.roles.first().map(|role| (*role, &self.requests()[role.request]))
    }

    /// The run's first partition between sites.
    pub(super) fn partition(&self) -> Option<Partition> {
        let faults = &self.run.app().faults;
        let (from, site) = faults
            .iter()
            .find_map(|(at, it)| if let Fault::Partition(site) = it { Some((*at, *site)) } else { None })?;
        let heal = faults.iter().find(|(at, it)| *it == Fault::Heal && *at >= from);
        Some(Partition { site, from, until: heal.map_or(self.run.report.end(), |it| it.0) })
    }

    /// Whether a worker crashed after it had charged this user.
    pub(super) fn has_crashed_payment(&self, user: u32) -> bool {
        self.has_fault(|it| *it == Fault::CrashWorker)
            && self.run.report.events.iter().any(|it| it.user == user && it.kind == RecordEventKind::WorkerCrashed)
    }

    /// Whether the request with this index is a case of the harm that the card is about.
    pub(super) fn suffers(&self, at: usize) -> bool {
        let (it, report, settings) = (&self.requests()[at], &self.run.report, self.run.settings());
        let is_turned_away = is_write(it) && matches!(it.outcome, Outcome::Rejected | Outcome::Error);
        let is_claim = !it.is_reader && it.outcome == Outcome::Served && !self.run.app().is_fungible();
        let is_ordered = |has_harm: fn(i64) -> bool| self.postings(at).is_some_and(|it| has_harm(it[0] + it[1]));
        match (self.harm, settings.workload) {
            (Harm::Errors, _) => is_write(it) && it.outcome == Outcome::Error,
            (Harm::Unavailable, _) => it.is_reader && it.outcome == Outcome::Error || it.seen == Some(Seen::Failed),
            (Harm::Slow, _) => it.wait.as_ref().is_some_and(|wait| wait.total > settings.target),
            (Harm::Waiting, _) => is_write(it) && it.outcome == Outcome::Waiting,
            (Harm::Stale, _) => it.seen == Some(Seen::Stale),
            (Harm::Unsold, _) => is_turned_away && self.run.harms()[Harm::Unsold] > 0,
            (Harm::RejectedLate, _) => is_turned_away && it.has_paid && it.outcome == Outcome::Rejected,
            (Harm::PaidForNothing, _) => is_turned_away && it.has_paid,
            (Harm::Reordered, Workload::Chat) => self.question_below(it.user).is_some(),
            (Harm::Undelivered, Workload::Chat) => self.late_member(it.user).is_some(),
            (Harm::Duplicated, Workload::Chat) => self.copies_shown(it.user) > 1,
            (Harm::Lost, Workload::Transfer) => is_ordered(i64::is_negative),
            (Harm::Duplicated, Workload::Transfer) => is_ordered(i64::is_positive),
            (Harm::Lost, Workload::Claim) => {
                is_write(it) && it.outcome == Outcome::Dropped
                    || is_claim && report.lost_records.contains(&it.record)
                    || is_write(it) && it.outcome != Outcome::Served && self.is_payment_stranded(it)
            }
            (Harm::Lost, _) => it.is_lost,
            (Harm::Oversold, Workload::Claim) => is_claim && report.last().oversold.contains(&it.record),
            (Harm::Duplicated, Workload::Claim) if matches!(self.subject, Subject::Record(_)) => {
                is_claim && report.last().claims[it.record as usize] > 1
            }
            (Harm::Duplicated, Workload::Claim) => {
                is_write(it)
                    && report.owners.contains(&Some(it.user))
                    && purchases_of(&self.run, it.user, report.end()).len() > 1
            }
            (Harm::Stuck, Workload::Claim) => {
                let mut stuck = report.last().stuck.iter();
                is_write(it) && stuck.any(|record| report.owners[*record as usize] == Some(it.user))
            }
            _ => false,
        }
    }

    /// Whether a crashed worker's payment for a request was neither used nor refunded by a later worker.
    fn is_payment_stranded(&self, request: &UserRequest) -> bool {
        let is_recovered = self.run.settings().payment_keys && request.has_paid;
        request.outcome != Outcome::Waiting && !is_recovered && self.has_crashed_payment(request.user)
    }

    /// Whether the trial threatens requests on their way to the store, not what the store has.
    pub(super) fn is_about_queue(&self) -> bool {
        self.has_fault(|it| matches!(it, Fault::KillQueue | Fault::CrashWorker))
    }

    /// Whether the harm is a difference between totals, which no single request accounts for.
    fn is_about_totals(&self) -> bool {
        match self.harm {
            Harm::Lost | Harm::Duplicated if self.run.settings().workload == Workload::Count => true,
            Harm::Lost => self.run.app().is_fungible() && !self.is_about_queue(),
            Harm::Oversold | Harm::Stuck => self.subject == Subject::Everyone,
            _ => false,
        }
    }

    /// Whether a request can stand for the card's verdict: it has the harm if the requirement is missed, and otherwise
    /// could have had it but didn't.
    fn is_example(&self, at: usize) -> bool {
        let it = &self.requests()[at];
        let is_exposed = match self.harm {
            Harm::Unavailable | Harm::Stale => it.is_reader || it.seen.is_some(),
            Harm::Slow => !it.is_repeat,
            _ => !it.is_reader,
        };
        is_exposed && self.suffers(at) != self.is_harmless()
    }

    /// The requests that could be the case's main one, the best first.
    fn examples(&self) -> Vec<usize> {
        let (requests, partition) = (self.requests(), self.partition());
        let is_in_story = |it: &UserRequest| match self.subject {
            Subject::Record(record) => !it.is_reader && it.record == record,
            Subject::User(user) => !it.is_reader && it.user == user,
            Subject::Everyone => !self.is_about_totals(),
        };
        let mut all: Vec<usize> =
            (0..requests.len()).filter(|at| is_in_story(&requests[*at]) && self.is_example(*at)).collect();
        if self.harm == Harm::Slow {
            sort_by_key(&mut all, |at| requests[*at].wait.as_ref().map(|it| it.total));
        }
        // The median is typical of a harm. A success is best shown by the request that came closest to it.
        let mut ranked: Vec<(usize, usize)> = all.iter().copied().enumerate().collect();
        let is_bounded = self.is_harmless() && self.harm == Harm::Slow && self.requirement().at_most == 0;
        let typical = if is_bounded { all.len() } else { all.len() / 2 };
        sort_by_key(&mut ranked, |(place, at)| {
            let it = &requests[*at];
            // A fresh read is telling on either side, and the side that is cut off may have none.
            let is_fresh = self.harm == Harm::Stale && self.is_harmless();
            let is_cut_off = partition.is_some_and(|cut| cut.overlaps(it) && (cut.site == it.site || is_fresh));
            let outlasts = partition.is_some_and(|cut| it.ended_at > cut.until);
            let has_record = self.subject != Subject::Everyone && it.outcome == Outcome::Served;
            let closeness = self.is_harmless().then(|| self.distance_from_harm(it));
            let is_reply = self.harm == Harm::Reordered && self.is_misplaced_reply(it.user);
            // A request that is turned away writes nothing, so it doesn't show what a write waits for.
            let is_brief = self.harm == Harm::Slow && !self.is_harmless() && it.outcome == Outcome::Rejected;
            (!has_record, !is_reply, is_brief, it.is_repeat, !is_cut_off, outlasts, closeness, place.abs_diff(typical))
        });
        ranked.into_iter().map(|it| it.1).collect()
    }

    /// A sort key for requests that were spared, which is least for those that the trial put most at risk.
    fn distance_from_harm(&self, it: &UserRequest) -> (bool, bool, u64) {
        let is_answered = matches!(it.outcome, Outcome::Served | Outcome::Rejected);
        let is_telling = match self.harm {
            Harm::Stale => it.seen == Some(Seen::Written) && it.is_reader == self.run.settings().reload_after.is_zero(),
            Harm::Slow => it.is_reader || self.run.settings().workload != Workload::Feed,
            Harm::Lost if self.has_fault(|it| *it == Fault::CrashWorker) => self.has_crashed_payment(it.user),
            Harm::Lost if self.has_fault(|it| *it == Fault::KillQueue) => true,
            Harm::Lost | Harm::Unsold => it.outcome == Outcome::Served,
            Harm::RejectedLate | Harm::PaidForNothing => it.outcome == Outcome::Rejected,
            Harm::Reordered => self.run.settings().workload == Workload::Chat && self.question_of(it.user).is_some(),
            _ => it.timeouts > 0,
        };
        let is_setback = |fault: Fault| !matches!(fault, Fault::Heal | Fault::Lag(_) | Fault::Cutover);
        let fault = self.run.app().faults.iter().find(|it| is_setback(it.1)).filter(|_| self.harm != Harm::Slow);
        // A crash threatens the last write before it, and other faults what comes after them.
        let distance = fault.map_or(0, |(at, fault)| match (self.harm, fault) {
            (Harm::Lost, Fault::KillLeader) => at.0.checked_sub(it.ended_at.0).unwrap_or(u64::MAX),
            (Harm::Lost, Fault::KillQueue) => at.0.checked_sub(it.arrived_at.0).unwrap_or(u64::MAX),
            (Harm::Stale | Harm::Reordered, _) => 0,
            _ => it.arrived_at.0.checked_sub(at.0).unwrap_or(u64::MAX),
        });
        (!is_answered, !is_telling, distance)
    }

    /// The index in this run of the same user's request from another run.
    fn same_request(&self, other: &Self, at: usize) -> Option<usize> {
        let identity = |it: &UserRequest| (it.user, it.is_reader, it.is_repeat);
        let is_same = |it: &UserRequest| identity(it) == identity(&other.requests()[at]);
        // The index differs only if the seed does.
        self.requests().get(at).is_some_and(is_same).then_some(at).or_else(|| self.requests().iter().position(is_same))
    }

    /// A sort key that is least for a request that shows this side's verdict plainly.
    fn misfit(&self, request: Option<usize>) -> u8 {
        let Some(at) = request.filter(|at| self.is_example(*at)) else { return 3 };
        // Whoever paid for nothing should be seen not to pay.
        let is_about_paying = matches!(self.harm, Harm::RejectedLate | Harm::PaidForNothing);
        match self.requests()[at].outcome {
            Outcome::Rejected if self.harm == Harm::Slow => 1,
            _ if !self.is_harmless() || self.subject != Subject::Everyone => 0,
            Outcome::Served => u8::from(is_about_paying),
            Outcome::Rejected => u8::from(!is_about_paying),
            _ => 2,
        }
    }

    /// Chooses this side's case, if possible one that the `follower` can show too. Users who aren't in a record's story
    /// are named from `first_name` on.
    fn lead(&mut self, follower: Option<&Self>, first_name: usize) {
        let misfit = |at: &usize| follower.map(|other| other.misfit(other.same_request(self, *at)));
        let Some(main) = self.examples().into_iter().min_by_key(misfit) else { return };
        self.case.member = self.viewer(main);
        self.add_role(main, first_name);
        for other in self.companions(main) {
            self.add_role(other, first_name);
        }
    }

    /// Takes over the `leader`'s users and their names, or chooses others if they would contradict this side's verdict.
    fn follow(&mut self, leader: &Self) {
        // The user of a story of their own is Alice in any case.
        let is_shared = [self.subject, leader.subject].iter().all(|it| !matches!(it, Subject::User(_)));
        let own = if is_shared { std::mem::replace(&mut self.cast, leader.cast.clone()) } else { Vec::new() };
        let same = |role: &Role| Some(Role { request: self.same_request(leader, role.request)?, ..*role });
        let roles: Vec<Role> = leader.case.roles.iter().filter_map(same).collect();
        let mut needed: Vec<u32> = roles.iter().map(|it| self.requests()[it.request].user).collect();
        needed.extend(&own);
        for user in own {
            self.name_in_cast(user, &needed);
        }
        let is_own_story = !self.is_harmless() && self.subject != Subject::Everyone;
        if is_own_story || self.is_about_totals() || !roles.first().is_some_and(|it| self.is_example(it.request)) {
            let unused = leader.case.roles.iter().map(|it| it.name + 1).max().unwrap_or(0);
            return self.lead(Some(leader), unused.min(NAMES.len() - 2));
        }
        self.case = Case { roles, member: leader.case.member };
        if !self.is_harmless() {
            // The harm may have other partners in this run.
            let main = self.case.roles[0];
            self.case = Case { roles: vec![main], member: self.viewer(main.request) };
            self.companions(main.request).into_iter().for_each(|other| self.add_role(other, main.name));
        } else if self.subject == leader.subject {
            self.holders().into_iter().take(1).for_each(|holder| self.add_role(holder, 0));
        }
    }

    /// The index of a user's name in a record's story. If all names are taken, it takes one that isn't `needed`.
    fn name_in_cast(&mut self, user: u32, needed: &[u32]) -> Option<usize> {
        if !self.cast.contains(&user) {
            match self.cast.iter().rposition(|it| !needed.contains(it)) {
                _ if self.cast.len() < NAMES.len() => self.cast.push(user),
                spare => self.cast[spare?] = user,
            }
        }
        self.cast.iter().position(|it| *it == user)
    }

    /// Adds a request to the case, unless it is there already.
    fn add_role(&mut self, request: usize, first_name: usize) {
        let UserRequest { user, is_reader, .. } = self.requests()[request];
        let roles = self.case.roles.clone();
        let users: Vec<(u32, bool)> =
            roles.iter().map(|it| &self.requests()[it.request]).map(|it| (it.user, it.is_reader)).collect();
        let name = match (self.subject, users.iter().position(|it| *it == (user, is_reader))) {
            _ if roles.iter().any(|it| it.request == request) => return,
            (_, Some(same)) => Some(roles[same].name),
            (Subject::User(_), _) if roles.is_empty() => Some(0),
            (Subject::Record(_), _) => self.name_in_cast(user, &users.iter().map(|it| it.0).collect::<Vec<_>>()),
            _ => (first_name..NAMES.len()).find(|name| roles.iter().all(|it| it.name != *name)),
        };
        self.case.roles.extend(name.map(|name| Role { request, name }));
    }

    /// The requests that were given the featured record.
    fn holders(&self) -> Vec<usize> {
        let is_holder = |it: &UserRequest| {
            !it.is_reader && it.outcome == Outcome::Served && self.subject == Subject::Record(it.record)
        };
        (0..self.requests().len()).filter(|at| is_holder(&self.requests()[*at])).collect()
    }

    /// The request with which a user wrote.
    pub(super) fn write_of(&self, user: u32) -> Option<usize> {
        self.requests().iter().position(|it| is_write(it) && it.user == user)
    }

    /// The other requests that it takes to understand the `main` one.
    fn companions(&self, main: usize) -> Vec<usize> {
        let (it, report) = (&self.requests()[main], &self.run.report);
        let writer = match (self.harm, self.run.settings().workload) {
            (Harm::Reordered, Workload::Chat) => self.question_below(it.user).or_else(|| self.question_of(it.user)),
            (Harm::Stale, Workload::Feed) => {
                report.cases.missed_posts.iter().find(|missed| missed.0 as usize == main).map(|missed| missed.1)
            }
            (Harm::Stale, Workload::Claim) if it.is_reader => {
                report.events.iter().find(|event| event.is_claim() && event.record == it.record).map(|event| event.user)
            }
            _ => None,
        };
        let write = writer.and_then(|user| self.write_of(user));
        let Some(partition) = self.partition() else { return write.into_iter().collect() };
        let is_across = |at: &usize| (self.requests()[*at].site == partition.site) != (it.site == partition.site);
        let (across, beside): (Vec<usize>, Vec<usize>) =
            write.into_iter().chain(self.holders()).filter(|at| *at != main).partition(is_across);
        if let Some(rival) = across.first() {
            return vec![*rival];
        }
        let is_comparable = |at: &usize| self.requests()[*at].is_reader == it.is_reader && is_across(at);
        let nearest = (0..self.requests().len()).filter(is_comparable).min_by_key(|at| {
            let other = &self.requests()[*at];
            let is_rival = self.subject == Subject::Record(other.record);
            let is_served = other.outcome == Outcome::Served;
            (!partition.overlaps(other), !is_rival, !is_served, other.arrived_at.0.abs_diff(it.arrived_at.0))
        });
        beside.into_iter().take(1).chain(nearest).collect()
    }
}
