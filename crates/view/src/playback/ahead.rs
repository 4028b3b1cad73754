//! The look ahead: a copy of the run beyond the cursor, with all its events indexed and every invariant checked. An
//! intervention discards it from there on.

use netsplit_check::InvariantBroken;
use netsplit_protocols::Invariants;
use netsplit_session::lesson::Scenario;
use netsplit_session::session::{Cluster, Session};
use netsplit_sim::base::{Moment, SimDuration, SimTime};

use crate::chronicle::Chronicle;

/// The look ahead. It is a session of its own, since commands may be scheduled ahead of the cursor.
#[derive(Debug)]
pub(super) struct Ahead {
    session: Session,
    chronicle: Chronicle,
    /// None while invariants are not checked.
    watch: Option<Watch>,
}

/// The invariants at the end of the look ahead, and snapshots of earlier states to go back to.
#[derive(Debug)]
struct Watch {
    invariants: Invariants,
    kept: Vec<(Moment, Invariants)>,
    /// The number of events from one snapshot to the next.
    distance: u64,
}

/// How far the look ahead advances at a time.
const STRIDE: SimDuration = SimDuration::from_millis(50);

/// The most snapshots that are kept. Beyond that, every other one is dropped.
const KEPT_MAX: usize = 64;

impl Ahead {
    /// Covers everything that a session's branch ever ran, with every invariant checked.
    pub(super) fn of(session: &Session) -> Self {
        let mut ahead = Self::before(session);
        ahead.follow(session.furthest().now(), u64::MAX);
        ahead
    }

    /// The same, without checking invariants.
    pub(super) fn unwatched(session: &Session) -> Self {
        let mut ahead = Self::start(session);
        ahead.follow(session.furthest().now(), u64::MAX);
        ahead
    }

    /// Starts before a session's first event. What was run is still to be followed.
    pub(super) fn before(session: &Session) -> Self {
        let start = Cluster::new(session.scenario(), session.seed());
        Self { watch: Some(Watch::new(&start)), ..Self::start(session) }
    }

    fn start(session: &Session) -> Self {
        let mut ahead = Self { session: session.clone(), chronicle: Chronicle::default(), watch: None };
        ahead.session.seek_moment(Moment::default());
        ahead
    }

    /// Whether the invariants are checked.
    pub(super) fn is_watched(&self) -> bool {
        self.watch.is_some()
    }

    /// Starts again at the cursor after an intervention. Only the first `common` records still hold.
    pub(super) fn part(&mut self, session: &Session, common: u64) {
        self.chronicle.cut_back(common);
        let from = self.watch.as_mut().map_or_else(|| session.now(), |watch| watch.go_back(session.now()));
        self.session = session.clone();
        self.session.seek_moment(from);
        self.follow(session.now(), u64::MAX);
    }

    /// Advances until it is not behind the cursor.
    pub(super) fn reach(&mut self, session: &Session) {
        while self.session.now() < session.now() && self.go_on() {}
    }

    /// Advances a little. Returns whether that was possible.
    pub(super) fn go_on(&mut self) -> bool {
        let until = self.session.now().time + STRIDE;
        if self.session.cluster().halted().is_some() || self.session.now().time >= Scenario::UNTIL_MAX {
            return false;
        }
        if let Some(watch) = &mut self.watch {
            while self.session.step_until(until) {
                watch.see(self.session.cluster());
            }
        }
        self.session.advance(until);
        self.chronicle.read_on(self.session.cluster());
        true
    }

    /// The time up to which everything is known.
    pub(super) fn through(&self) -> SimTime {
        self.session.now().time
    }

    pub(super) fn chronicle(&self) -> &Chronicle {
        &self.chronicle
    }

    pub(super) fn broken(&self) -> &[InvariantBroken] {
        self.watch.as_ref().map_or(&[], |watch| watch.invariants.broken())
    }

    /// Follows the run to a moment, event by event, and checks the invariants; by at most `events` events. Returns
    /// whether it got there.
    pub(super) fn follow(&mut self, end: Moment, events: u64) -> bool {
        let last = self.session.now().events.saturating_add(events);
        let Some(watch) = &mut self.watch else {
            self.session.seek_moment(end);
            self.chronicle.read_on(self.session.cluster());
            return true;
        };
        while self.session.now() < end && self.session.step_until(end.time) {
            watch.see(self.session.cluster());
            if self.session.now().events >= last && self.session.now() < end {
                return false;
            }
        }
        self.session.advance(end.time);
        self.chronicle.read_on(self.session.cluster());
        true
    }
}

impl Watch {
    fn new(start: &Cluster) -> Self {
        let mut invariants = Invariants::default();
        // What happened before the first event can only be observed now.
        start.show(&mut invariants);
        let kept = vec![(Moment::default(), invariants.clone())];
        Self { invariants, kept, distance: 1_024 }
    }

    fn see(&mut self, cluster: &Cluster) {
        cluster.show(&mut self.invariants);
        let now = cluster.now();
        let last = self.kept.last().map_or(0, |(moment, _)| moment.events);
        if now.events >= last + self.distance {
            self.kept.push((now, self.invariants.clone()));
            if self.kept.len() > KEPT_MAX {
                self.thin_out();
            }
        }
    }

    fn thin_out(&mut self) {
        let mut at = 0;
        self.kept.retain(|_| {
            at += 1;
            at % 2 == 1
        });
        self.distance *= 2;
    }

    /// Goes back to the latest snapshot before a moment. Returns the moment of the snapshot.
    fn go_back(&mut self, moment: Moment) -> Moment {
        let after = self.kept.partition_point(|(at, _)| *at < moment);
        self.kept.truncate(after.max(1));
        let (at, invariants) = self.kept.last().expect("the first state is never dropped");
        self.invariants = invariants.clone();
        *at
    }
}
