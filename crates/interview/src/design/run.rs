//! The run of a design in a trial.

use std::ops::ControlFlow;
use std::sync::Arc;

use netsplit_load::Settings;
use netsplit_load::application::{AppSetting, AppSettings, Application, Fault, Frame, Harm, Harms, Report};
use netsplit_sim::base::SimTime;

use super::words::{counted, times};
use super::{Design, DesignQuestion, Requirement, RunSearch, Trial, Words};

/// The loads that a candidate can select, in per cent of the question's own number of users.
pub const LOADS: [u32; 3] = [50, 100, 200];
/// The question's own load, in per cent. Requirements are judged at this load.
pub const USUAL_LOAD: u32 = 100;

/// Users who walk away or pay late count as a trial's fault, although they are settings.
const USER_FAULTS: [AppSetting; 2] = [AppSetting::Abandoned, AppSetting::LatePayments];

/// The shortest time that a run's playback takes, in seconds. A shorter run is played in slow motion.
const SCREEN_SECONDS_MIN: f64 = 8.0;
/// The longest time that a run's playback takes, in seconds. A longer run is played faster than real time.
pub const SCREEN_SECONDS_MAX: f64 = 12.0;

/// Identifies a simulation run of a question by its design, trial and load. Choices that don't take effect are set to
/// their first option, so that equal runs have equal keys.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct RunKey {
    pub design: Design,
    /// The index of the trial: the test whose settings and faults the run has.
    pub trial: usize,
    /// The number of users and readers, in per cent of the question's own.
    pub load: u32,
    pub kind: RunKind,
}

/// What a run is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RunKind {
    /// The design is judged by it, and the page shows it.
    Judged,
    /// It has the trial's load without its faults, to tell whether those are what breaks a design. Its `timing` is
    /// that of the run which it is compared with.
    Control { timing: u32 },
    /// It shows this harm, if the design has a flaw that allows it and any timing brings it about.
    Witness(Harm),
}

/// The error for a simulation run that is needed but hasn't finished yet. The caller should ask again later.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pending;

/// A function that looks up a finished simulation run by its key. On the page, it returns `Pending` while the run is
/// simulated in the background.
pub type Runs<'r> = &'r dyn Fn(&RunKey) -> Result<Arc<Run>, Pending>;

/// A finished simulation of one design in one trial (a test with a given load and faults). Two runs compare as equal if
/// their keys do.
#[derive(Debug)]
pub struct Run {
    pub question: Arc<DesignQuestion>,
    pub key: RunKey,
    /// 0 for the question's own seed and fault times, and otherwise the number of the timing that exposed a flaw.
    pub timing: u32,
    /// Everything that the simulation recorded.
    pub report: Report,
}

impl PartialEq for Run {
    fn eq(&self, other: &Self) -> bool {
        self.key == other.key
    }
}

impl DesignQuestion {
    /// The key that identifies the run of a design in the trial with this index, at `load` per cent. Choices that don't
    /// take effect are reset to their first option.
    #[must_use]
    pub fn key(&self, design: &Design, trial: usize, load: u32) -> RunKey {
        let mut applying = Design(vec![0; self.choices.len()]);
        self.applying(design, trial).for_each(|at| applying.0[at] = design.0[at]);
        RunKey { design: applying, trial, load, kind: RunKind::Judged }
    }

    /// The key of a run of this kind, at the usual load.
    #[must_use]
    pub fn key_of(&self, design: &Design, trial: usize, kind: RunKind) -> RunKey {
        RunKey { kind, ..self.key(design, trial, USUAL_LOAD) }
    }

    /// Whether a trial has a fault that a control run can leave out.
    pub(super) fn has_control(&self, trial: usize) -> bool {
        let (trial, is_fault) = (&self.trials[trial], |it: &(AppSetting, u64)| USER_FAULTS.contains(&it.0));
        !trial.faults.is_empty() || trial.changes.app.iter().any(is_fault)
    }

    /// The faults that are scheduled in a run. A control run keeps a cutover, unless that is all that the trial tests.
    pub(super) fn planned_faults(&self, key: &RunKey) -> impl Iterator<Item = (SimTime, Fault)> {
        let (faults, is_control) = (&self.trial(key.trial).faults, matches!(key.kind, RunKind::Control { .. }));
        let tests_more = faults.iter().any(|it| it.1 != Fault::Cutover);
        faults.iter().copied().filter(move |it| !is_control || it.1 == Fault::Cutover && tests_more)
    }

    /// The full configuration to simulate for a run: the question's setup, overridden by the design's options in their
    /// order and then by the trial, with the users scaled to the load.
    ///
    /// # Errors
    /// When that combination can't run.
    pub fn application(&self, key: &RunKey) -> Result<Application, String> {
        let (setup, trial) = (&self.setup, self.trial(key.trial));
        let mut it = Application {
            seed: setup.seed,
            until: trial.until.unwrap_or(setup.until),
            system: setup.system.clone(),
            old_system: setup.old_system.clone(),
            load: Settings::default(),
            settings: AppSettings::default(),
            sites: if trial.sites.is_empty() { &setup.sites } else { &trial.sites }.clone(),
            faults: self.planned_faults(key).collect(),
        };
        let options = self.applying(&key.design, key.trial).map(|at| &self.option(&key.design, at).changes);
        for changes in [&setup.changes].into_iter().chain(options).chain([&trial.changes]) {
            changes.load.iter().for_each(|&(setting, value)| it.load.set(setting, value));
            changes.app.iter().for_each(|&(setting, value)| it.settings.set(setting, value));
            if let Some(system) = &changes.system {
                it.system = system.clone();
            }
        }
        for count in [&mut it.settings.users, &mut it.settings.readers] {
            *count = (*count * key.load).div_ceil(USUAL_LOAD);
        }
        if matches!(key.kind, RunKind::Control { .. }) {
            USER_FAULTS.into_iter().for_each(|setting| it.settings.set(setting, 0));
        }
        it.validate().map(|()| it)
    }

    /// Looks up the run by which a design is judged against the requirement with this index: that of the requirement's
    /// trial, at the usual load.
    pub fn run_for(&self, design: &Design, requirement: usize, runs: Runs<'_>) -> Result<Arc<Run>, Pending> {
        runs(&self.key(design, self.requirements[requirement].trial, USUAL_LOAD))
    }
}

impl Run {
    /// Simulates a run in one go.
    ///
    /// # Errors
    /// When that combination can't run.
    pub fn new(question: &Arc<DesignQuestion>, key: RunKey) -> Result<Self, String> {
        let mut search = RunSearch::new(question, key)?;
        loop {
            match search.step() {
                ControlFlow::Continue(rest) => search = rest,
                ControlFlow::Break(run) => return Ok(run),
            }
        }
    }

    /// The count of each kind of bad outcome at the end of the run.
    #[must_use]
    pub fn harms(&self) -> &Harms {
        &self.report.last().harms
    }

    /// The trial (the test with its load and faults) that was simulated.
    #[must_use]
    pub fn trial(&self) -> &Trial {
        self.question.trial(self.key.trial)
    }

    /// The nouns and sentences that describe this run, such as "buyer" and "ticket".
    pub(super) fn words(&self) -> &Words {
        &self.trial().words
    }

    /// The full configuration that was simulated, with the faults as they happened.
    pub(super) fn app(&self) -> &Application {
        &self.report.application
    }

    /// The application's settings in this run, such as its workload and its number of users.
    pub(super) fn settings(&self) -> &AppSettings {
        &self.report.application.settings
    }

    /// The requirements that are judged in this run's trial, each with its index in the question.
    pub fn requirements(&self) -> impl Iterator<Item = (usize, &Requirement)> {
        self.question.requirements.iter().enumerate().filter(|(_, it)| it.trial == self.key.trial)
    }

    /// How long the run's playback takes on screen, in seconds.
    #[must_use]
    pub fn screen_seconds(&self) -> f64 {
        (self.report.end().0 as f64 / 1e6).clamp(SCREEN_SECONDS_MIN, SCREEN_SECONDS_MAX)
    }

    /// The index of the run's last frame, which has the final counts.
    pub(super) fn last_index(&self) -> usize {
        self.report.frames.len() - 1
    }

    /// The index of the frame to show at playback position `progress` (0 to 1).
    #[must_use]
    pub fn index_at(&self, progress: f64) -> usize {
        self.report.index_at(SimTime((self.report.end().0 as f64 * progress).round() as u64))
    }

    /// A sentence without a full stop that gives the count of a bad outcome at a frame: "3 tickets are oversold".
    pub(super) fn sentence(&self, harm: Harm, frame: &Frame) -> String {
        let (count, records, words) = (frame.harms[harm], self.records_with(harm, frame), self.words());
        match frame.oversold[..] {
            // "1 ticket is oversold" would hide that it went to dozens of users.
            [only] if records == 1 && count > 1 => {
                format!("One {} was {} {}", words.record, words.claimed, times(frame.claims[only as usize]))
            }
            _ if harm == Harm::Duplicated && self.has_unpaid_duplicates() => {
                format!("{} went to someone who already had one", counted(count, &words.record))
            }
            _ => words.sentence(harm, count, records),
        }
    }

    /// Whether a duplicate in this run is a second record without a second charge. A job's payment key makes the
    /// provider charge once, but doesn't stop a retried write from claiming another record.
    pub(super) fn has_unpaid_duplicates(&self) -> bool {
        self.settings().payment_keys && self.harms()[Harm::Duplicated] > 0
    }

    /// The number of distinct records affected, if the bad outcome is the overselling of individual records, since each
    /// may have been sold many times. Otherwise just the outcome's count at that frame.
    pub(super) fn records_with(&self, harm: Harm, frame: &Frame) -> u32 {
        let is_per_record = harm == Harm::Oversold && frame.overdrawn == 0 && !self.app().is_fungible();
        if is_per_record { frame.oversold.len() as u32 } else { frame.harms[harm] }
    }
}
