//! Plays a lesson's run event by event, and checks its claims and its protocol's invariants. Describes what happened
//! when a claim does not hold.

use netsplit_check::InvariantViolation;
use netsplit_protocols::Invariants;
use netsplit_sim::base::{SimDuration, SimTime};

use crate::lesson::{Claim, FactContext, FactDescriber, Predicate, Quantifier, WaitUntil};
use crate::session::Session;
use crate::session::walk::{EntryPoint, StepProgress, play, predicate_holds};

/// Plays a run to its end. Returns its progress and, for each claim that does not hold, a description of what happened
/// instead.
pub(super) fn play_checking_claims(
    session: &mut Session,
    since: &EntryPoint,
    until: &WaitUntil,
    claims: &[Claim],
) -> (StepProgress, Vec<(String, Option<String>)>) {
    let mut seen: Vec<ClaimTracker> = claims.iter().map(|_| ClaimTracker::default()).collect();
    let mut look = |session: &Session| {
        for (claim, seen) in claims.iter().zip(&mut seen) {
            seen.check(claim, session, since);
        }
    };
    let over = loop {
        look(session);
        if let (true, over) = play(session, until, since, SimTime(u64::MAX), 1) {
            break over;
        }
    };
    look(session);
    let refuted = |claim: &Claim, seen: ClaimTracker| match claim.quantifier {
        Quantifier::Always | Quantifier::Never => seen.refuted,
        Quantifier::Sometimes if seen.held => None,
        Quantifier::Eventually if predicate_holds(&claim.predicate, session, since) => None,
        Quantifier::Sometimes | Quantifier::Eventually => Some(describe_mismatch(&claim.predicate, session, since)),
    };
    let named = claims.iter().zip(seen).map(|(claim, seen)| (claim.name.clone(), refuted(claim, seen)));
    (over, named.collect())
}

/// Describes the actual state, and the time, for a predicate that does not hold.
pub(super) fn describe_mismatch(predicate: &Predicate, session: &Session, since: &EntryPoint) -> String {
    describe_with_time(session, since, |describer| predicate.describe_mismatch(describer))
}

/// Describes the actual state, and the time, for a predicate that holds although it shouldn't.
pub(super) fn describe_match(predicate: &Predicate, session: &Session, since: &EntryPoint) -> String {
    describe_with_time(session, since, |describer| predicate.describe_match(describer))
}

/// Prefixes the description that `tell` gives of a run's state with the simulated time that has passed since `since`.
fn describe_with_time(session: &Session, since: &EntryPoint, tell: impl Fn(&FactDescriber<'_>) -> String) -> String {
    let clients = &session.scenario().world.clients;
    let clients: Vec<String> = clients.iter().map(|client| client.name.clone()).collect();
    let told = tell(&FactDescriber { sight: FactContext::of(session.run(), since.epoch), clients: &clients });
    match session.now().time.since(since.moment.time) {
        SimDuration::ZERO => format!("at the start, {told}"),
        passed => format!("after {passed}, {told}"),
    }
}

/// Tracks whether one of a lesson's assertions has held or been violated so far in a run.
#[derive(Clone, Debug, Default)]
struct ClaimTracker {
    held: bool,
    /// The state at the first moment when an `always` or `never` claim was violated.
    refuted: Option<String>,
}

impl ClaimTracker {
    /// Evaluates the assertion in the run's current state, and remembers whether it held or was violated.
    fn check(&mut self, claim: &Claim, session: &Session, since: &EntryPoint) {
        // `eventually` claims, which may need a search, are only evaluated at the end. A refuted claim stays refuted.
        if claim.quantifier == Quantifier::Eventually || self.refuted.is_some() {
            return;
        }
        let holds = predicate_holds(&claim.predicate, session, since);
        self.held |= holds;
        self.refuted = match claim.quantifier {
            Quantifier::Always if !holds => Some(describe_mismatch(&claim.predicate, session, since)),
            Quantifier::Never if holds => Some(describe_match(&claim.predicate, session, since)),
            _ => None,
        };
    }
}

/// The first invariant that a run has violated, from its beginning to its current moment.
pub(super) fn first_violation(session: &Session) -> Option<InvariantViolation> {
    let mut again = session.fork_at(0, SimTime::ZERO, true);
    let mut invariants = Invariants::default();
    again.cluster().check_invariants(&mut invariants);
    let end = session.now();
    while again.now() < end {
        let is_there = again.advance_some(end.time, 1);
        again.cluster().check_invariants(&mut invariants);
        if is_there {
            break;
        }
    }
    invariants.violations().next()
}
