//! Evaluates claims: checks every state of a run in order, and reports at the end which claims hold.

use netsplit_check::Undecided;
use netsplit_sim::base::SimTime;
use serde::Serialize;

use super::claim::{Claim, FactContext, Quantifier, highest_term};

/// Evaluates a scenario's assertions (claims) over one run. It must see every state in order before it is asked for the
/// verdicts.
#[derive(Clone, Debug)]
pub struct ClaimMonitor {
    claims: Vec<ClaimState>,
    /// When the run ends.
    end: SimTime,
}

/// One assertion about a run, with when its condition was first true and first false, and whether it holds now.
#[derive(Clone, Debug)]
struct ClaimState {
    claim: Claim,
    /// The highest term at the start of the claim's period.
    start_term: Option<u64>,
    first_true_at: Option<SimTime>,
    first_false_at: Option<SimTime>,
    holds_now: bool,
    /// Why a checker could not decide whether it holds now.
    undecided: Option<Undecided>,
}

/// Whether one of a scenario's assertions (claims) held in a run, and when that was decided.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ClaimVerdict {
    /// The claim, in words.
    pub name: String,
    /// Whether it certainly holds.
    pub holds: bool,
    /// Why this is undecided, if it is.
    pub undecided: Option<String>,
    /// When it was decided, if a single moment decided it: the first at which `sometimes` held, or `always` or `never` was
    /// violated.
    pub decided_at: Option<SimTime>,
}

impl ClaimMonitor {
    /// Watches claims from the start of a run to its end.
    #[must_use]
    pub fn new(claims: &[Claim], end: SimTime) -> Self {
        let watch = |claim: &Claim| ClaimState {
            claim: claim.clone(),
            start_term: None,
            first_true_at: None,
            first_false_at: None,
            holds_now: false,
            undecided: None,
        };
        Self { claims: claims.iter().map(watch).collect(), end }
    }

    /// Whether there are no claims.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.claims.is_empty()
    }

    /// The times at which the claims' periods begin or end. The monitor must check the run at these times even if no
    /// event occurs.
    #[must_use]
    pub fn period_boundaries(&self) -> Vec<SimTime> {
        let mut edges: Vec<SimTime> =
            self.claims.iter().flat_map(|watched| [Some(watched.claim.from), watched.claim.until]).flatten().collect();
        netsplit_sim::base::sort(&mut edges);
        edges.dedup();
        edges
    }

    /// Evaluates the claims in the state of the run at time `now`.
    pub fn check(&mut self, now: SimTime, state: FactContext<'_>) {
        for watched in &mut self.claims {
            if now >= watched.claim.from {
                watched.start_term.get_or_insert_with(|| highest_term(state.facts));
            }
            let until = watched.claim.until.unwrap_or(self.end);
            let is_early = match watched.claim.quantifier {
                Quantifier::Eventually => now < until,
                Quantifier::Always | Quantifier::Sometimes | Quantifier::Never => now < watched.claim.from,
            };
            if is_early || now > until {
                continue;
            }
            let context = FactContext { epoch: watched.start_term.unwrap_or(0), ..state };
            let judged = watched.claim.predicate.evaluate(&context);
            (watched.holds_now, watched.undecided) = (judged == Ok(true), judged.err());
            let first = if watched.holds_now { &mut watched.first_true_at } else { &mut watched.first_false_at };
            first.get_or_insert(now);
        }
    }

    /// The verdicts, in the order of the claims. A claim whose period was never reached does not hold.
    #[must_use]
    pub fn verdicts(&self) -> Vec<ClaimVerdict> {
        self.claims.iter().map(ClaimState::verdict).collect()
    }
}

impl ClaimState {
    /// Whether the assertion held, given what was seen and its quantifier: always, sometimes, eventually or never.
    fn verdict(&self) -> ClaimVerdict {
        let was_seen = self.first_true_at.is_some() || self.first_false_at.is_some();
        let (holds, decided_at) = match self.claim.quantifier {
            Quantifier::Always => (was_seen && self.first_false_at.is_none(), self.first_false_at),
            Quantifier::Sometimes => (self.first_true_at.is_some(), self.first_true_at),
            Quantifier::Eventually => (self.holds_now, None),
            Quantifier::Never => (was_seen && self.first_true_at.is_none(), self.first_true_at),
        };
        // Only these claims ask a checker, and only at the end of their period.
        let undecided = self.undecided.filter(|_| self.claim.quantifier == Quantifier::Eventually);
        let undecided = undecided.map(|why| why.to_string());
        ClaimVerdict { name: self.claim.name.clone(), holds, undecided, decided_at }
    }
}
