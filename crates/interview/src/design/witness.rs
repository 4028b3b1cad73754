//! The search for a run in which a flaw does its harm. A flaw that depends on timing can miss its moment in one run, so
//! such a design is run again with other seeds and fault times, and is judged by the first run that breaks.

use std::ops::ControlFlow;
use std::sync::Arc;

use netsplit_load::application::{Application, ApplicationRun, Harm};
use netsplit_sim::base::{SimDuration, SimTime};

use super::{DesignQuestion, Run, RunKey, RunKind};

/// How many timings are tried besides the question's own.
pub(super) const OTHER_TIMINGS: u32 = 20;
/// Each timing delays the faults by this much more. It is no multiple of any usual timer's period.
const FAULT_STEP: SimDuration = SimDuration::from_millis(23);

/// Simulates the run for a key a step at a time, with as many timings as that takes.
#[derive(Debug)]
pub struct RunSearch {
    question: Arc<DesignQuestion>,
    key: RunKey,
    usual: Application,
    timing: u32,
    current: ApplicationRun,
    /// Of the runs so far, the one to show.
    best: Option<Run>,
}

/// An application with another seed and later faults. Those that are there from the start stay there.
fn with_timing(usual: &Application, timing: u32) -> Application {
    let (mut it, delay) = (usual.clone(), FAULT_STEP.0 * u64::from(timing));
    it.seed = it.seed.wrapping_add(timing);
    if it.faults.iter().all(|(at, _)| at.0 + delay < usual.until.0) {
        it.faults.iter_mut().filter(|(at, _)| *at > SimTime::ZERO).for_each(|(at, _)| at.0 += delay);
    }
    it
}

impl RunSearch {
    /// # Errors
    /// When that combination can't run.
    pub fn new(question: &Arc<DesignQuestion>, key: RunKey) -> Result<Box<Self>, String> {
        let usual = question.application(&key)?;
        let timing = if let RunKind::Control { timing } = key.kind { timing } else { 0 };
        let current = ApplicationRun::new(with_timing(&usual, timing));
        Ok(Box::new(Self { question: question.clone(), key, usual, timing, current, best: None }))
    }

    /// Simulates the next 100 ms, and breaks with the run once the search is over.
    pub fn step(mut self: Box<Self>) -> ControlFlow<Run, Box<Self>> {
        if self.current.tick() {
            return ControlFlow::Continue(self);
        }
        let Self { question, key, usual, timing, current, best } = *self;
        let run = Run { question: question.clone(), key: key.clone(), timing, report: current.finish() };
        let best = best.filter(|best| !run.exposes_more_than(best)).unwrap_or(run);
        if timing == OTHER_TIMINGS || best.sought().is_empty() {
            return ControlFlow::Break(best);
        }
        let current = ApplicationRun::new(with_timing(&usual, timing + 1));
        ControlFlow::Continue(Box::new(Self { question, key, usual, timing: timing + 1, current, best: Some(best) }))
    }
}

impl Run {
    /// The harms that are still to be looked for, each with the requirement that it would break.
    fn sought(&self) -> Vec<(usize, Harm)> {
        let possible = self.requirements().flat_map(|(at, it)| self.possible_harms(it).map(move |harm| (at, harm)));
        match self.key.kind {
            RunKind::Witness(harm) if self.requirements().any(|(at, _)| self.is_broken_by(at, harm)) => Vec::new(),
            RunKind::Witness(harm) => possible.filter(|it| it.1 == harm).collect(),
            RunKind::Control { .. } => Vec::new(),
            RunKind::Judged => possible.filter(|(at, _)| self.meets(*at)).collect(),
        }
    }

    /// Whether this run shows a harm that `other` leaves to be looked for. To judge a design, it must also break whatever
    /// `other` does.
    fn exposes_more_than(&self, other: &Self) -> bool {
        let hides_nothing = matches!(self.key.kind, RunKind::Witness(_))
            || self.requirements().all(|(at, _)| other.meets(at) || !self.meets(at));
        hides_nothing && other.sought().into_iter().any(|(at, harm)| self.is_broken_by(at, harm))
    }
}
