//! The run of a design in a trial.

use std::sync::Arc;

use netsplit_load::Settings;
use netsplit_load::application::{
    AppSettings, Application, ApplicationRun, ClaimMethod, Fault, Frame, Harm, Harms, Report, Workload,
};
use netsplit_sim::base::SimTime;
use netsplit_sim::protocol::Role;

use super::{Design, DesignQuestion, Requirement, Trial, Words};

/// The loads on offer, in per cent of the question's own.
pub const LOADS: [u32; 3] = [50, 100, 200];
pub const USUAL_LOAD: u32 = 100;

/// A shorter run is played in slow motion, and a longer one faster than real time.
const SCREEN_SECONDS_MIN: f64 = 8.0;
pub const SCREEN_SECONDS_MAX: f64 = 12.0;

/// What determines a run. Choices that don't apply have their first option, so that equal runs have equal keys.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct RunKey {
    pub design: Design,
    pub trial: usize,
    pub load: u32,
}

/// A run that is needed, but hasn't been simulated yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pending;

/// Looks up a run. The page simulates it in the background meanwhile, and asks again.
pub type Runs<'r> = &'r dyn Fn(&RunKey) -> Result<Arc<Run>, Pending>;

#[derive(Debug)]
pub struct Run {
    pub question: Arc<DesignQuestion>,
    pub key: RunKey,
    pub report: Report,
}

impl PartialEq for Run {
    fn eq(&self, other: &Self) -> bool {
        self.key == other.key
    }
}

impl DesignQuestion {
    #[must_use]
    pub fn key(&self, design: &Design, trial: usize, load: u32) -> RunKey {
        let mut applying = Design(vec![0; self.choices.len()]);
        self.applying(design, trial).for_each(|at| applying.0[at] = design.0[at]);
        RunKey { design: applying, trial, load }
    }

    /// The setup, changed by the design's options in their order, and then by the trial.
    ///
    /// # Errors
    /// When that combination can't run.
    pub fn application(&self, key: &RunKey) -> Result<Application, String> {
        let (setup, trial) = (&self.setup, &self.trials[key.trial]);
        let mut it = Application {
            seed: setup.seed,
            until: trial.until.unwrap_or(setup.until),
            system: setup.system.clone(),
            old_system: setup.old_system.clone(),
            load: Settings::default(),
            settings: AppSettings::default(),
            sites: setup.sites.clone(),
            faults: trial.faults.clone(),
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
        it.validate().map(|()| it)
    }

    /// The run by which a requirement is judged.
    pub fn run_for(&self, design: &Design, requirement: usize, runs: Runs<'_>) -> Result<Arc<Run>, Pending> {
        runs(&self.key(design, self.requirements[requirement].trial, USUAL_LOAD))
    }

    pub fn meets(&self, design: &Design, requirement: usize, runs: Runs<'_>) -> Result<bool, Pending> {
        Ok(self.requirements[requirement].is_met_by(self.run_for(design, requirement, runs)?.harms()))
    }
}

impl Run {
    /// Simulates a run in one go.
    ///
    /// # Errors
    /// When that combination can't run.
    pub fn new(question: &Arc<DesignQuestion>, key: RunKey) -> Result<Self, String> {
        let report = ApplicationRun::new(question.application(&key)?).finish();
        Ok(Self { question: question.clone(), key, report })
    }

    #[must_use]
    pub fn harms(&self) -> &Harms {
        &self.report.last().harms
    }

    #[must_use]
    pub fn trial(&self) -> &Trial {
        &self.question.trials[self.key.trial]
    }

    pub(super) fn words(&self) -> &Words {
        &self.trial().words
    }

    pub(super) fn app(&self) -> &Application {
        &self.report.application
    }

    pub(super) fn settings(&self) -> &AppSettings {
        &self.report.application.settings
    }

    /// Whether a run without this harm was just lucky, because nothing stops two concurrent claims of a record from both
    /// succeeding. A trial with a lost reply is about retries instead.
    pub(super) fn depends_on_luck(&self, harm: Harm) -> bool {
        let (app, settings) = (self.app(), self.settings());
        // Without a cutover, the old database of a migration decides every claim.
        let is_old = app.faults.iter().all(|(_, fault)| *fault != Fault::Cutover);
        let has_leader = app.system_of(u32::from(!is_old)).roles().contains(&Role::Leader);
        let is_atomic = matches!(settings.claim, ClaimMethod::Conditional | ClaimMethod::Hold) && has_leader;
        let is_about_retries = app.faults.iter().any(|(_, fault)| matches!(fault, Fault::LoseReplies(_)));
        let is_about_races = settings.workload == Workload::Claim && matches!(harm, Harm::Oversold | Harm::Duplicated);
        is_about_races && !is_atomic && !is_about_retries
    }

    /// The requirements that are judged in its trial, with their indexes.
    pub fn requirements(&self) -> impl Iterator<Item = (usize, &Requirement)> {
        self.question.requirements.iter().enumerate().filter(|(_, it)| it.trial == self.key.trial)
    }

    /// How many seconds it takes to play.
    #[must_use]
    pub fn screen_seconds(&self) -> f64 {
        (self.report.end().0 as f64 / 1e6).clamp(SCREEN_SECONDS_MIN, SCREEN_SECONDS_MAX)
    }

    /// The index of the frame at a point of the playback, from 0 to 1.
    #[must_use]
    pub fn index_at(&self, progress: f64) -> usize {
        self.report.index_at(SimTime((self.report.end().0 as f64 * progress).round() as u64))
    }

    /// How much of a harm there is, as a sentence without a full stop.
    pub(super) fn sentence(&self, harm: Harm, frame: &Frame) -> String {
        let count = frame.harms[harm];
        let records = if frame.overdrawn == 0 && harm == Harm::Oversold { frame.oversold.len() as u32 } else { count };
        self.words().sentence(harm, count, records)
    }

    /// What the run shows about a requirement by a frame: its verdict, or the harm that breaks it.
    pub(super) fn verdict(&self, requirement: &Requirement, frame: &Frame) -> (bool, String) {
        match requirement.worst_in(&frame.harms).filter(|_| !requirement.is_met_by(&frame.harms)) {
            Some(harm) => (false, self.sentence(harm, frame)),
            None => (true, requirement.met.clone()),
        }
    }
}
