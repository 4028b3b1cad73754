//! Plays a run of a lesson event by event, and checks its claims and the invariants of its protocol. Says what happened where a claim does
//! not hold.

use netsplit_check::InvariantBroken;
use netsplit_protocols::Invariants;
use netsplit_sim::base::{SimDuration, SimTime};

use crate::lesson::{Claim, Predicate, Quantifier, Sight, Telling, Until};
use crate::session::Session;
use crate::session::walk::{Entry, Progress, is_so, play};

/// Plays a run to its end. Returns its progress, and for each claim that does not hold from its beginning to its end, what is so
/// instead.
pub(super) fn watch(
    session: &mut Session,
    since: &Entry,
    until: &Until,
    claims: &[Claim],
) -> (Progress, Vec<(String, Option<String>)>) {
    let mut seen: Vec<Seen> = claims.iter().map(|_| Seen::default()).collect();
    let mut look = |session: &Session| {
        for (claim, seen) in claims.iter().zip(&mut seen) {
            seen.look(claim, session, since);
        }
    };
    let over = loop {
        look(session);
        if let (true, over) = play(session, until, since, SimTime(u64::MAX), 1) {
            break over;
        }
    };
    look(session);
    let refuted = |claim: &Claim, seen: Seen| match claim.quantifier {
        Quantifier::Always | Quantifier::Never => seen.refuted,
        Quantifier::Sometimes if seen.held => None,
        Quantifier::Eventually if is_so(&claim.predicate, session, since) => None,
        Quantifier::Sometimes | Quantifier::Eventually => Some(instead(&claim.predicate, session, since)),
    };
    let named = claims.iter().zip(seen).map(|(claim, seen)| (claim.name.clone(), refuted(claim, seen)));
    (over, named.collect())
}

/// What is so where a predicate does not hold, and when.
pub(super) fn instead(predicate: &Predicate, session: &Session, since: &Entry) -> String {
    tell(session, since, |telling| predicate.instead(telling))
}

/// What is so where a predicate holds and should not, and when.
pub(super) fn so(predicate: &Predicate, session: &Session, since: &Entry) -> String {
    tell(session, since, |telling| predicate.so(telling))
}

fn tell(session: &Session, since: &Entry, tell: impl Fn(&Telling<'_>) -> String) -> String {
    let clients = &session.scenario().world.clients;
    let clients: Vec<String> = clients.iter().map(|client| client.name.clone()).collect();
    let told = tell(&Telling { sight: Sight::plain(session.cluster(), since.epoch), clients: &clients });
    match session.now().time.since(since.moment.time) {
        SimDuration::ZERO => format!("at the beginning, {told}"),
        passed => format!("after {passed}, {told}"),
    }
}

#[derive(Clone, Debug, Default)]
struct Seen {
    held: bool,
    /// What was so when a claim about each moment was first wrong.
    refuted: Option<String>,
}

impl Seen {
    fn look(&mut self, claim: &Claim, session: &Session, since: &Entry) {
        // Predicates that need a search are evaluated only at the end. What is decided stays so.
        if claim.quantifier == Quantifier::Eventually || self.refuted.is_some() {
            return;
        }
        let holds = is_so(&claim.predicate, session, since);
        self.held |= holds;
        self.refuted = match claim.quantifier {
            Quantifier::Always if !holds => Some(instead(&claim.predicate, session, since)),
            Quantifier::Never if holds => Some(so(&claim.predicate, session, since)),
            _ => None,
        };
    }
}

/// The first invariant that a run has violated, from its beginning to its current moment.
pub(super) fn broken(session: &Session) -> Option<InvariantBroken> {
    let mut again = session.fork_at(0, SimTime::ZERO, true);
    let mut invariants = Invariants::default();
    again.cluster().show(&mut invariants);
    let end = session.now();
    while again.now() < end {
        let is_there = again.advance_some(end.time, 1);
        again.cluster().show(&mut invariants);
        if is_there {
            break;
        }
    }
    invariants.broken().first().cloned()
}
