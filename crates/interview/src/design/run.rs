//! The run of a design in a trial.

use std::sync::Arc;

use netsplit_load::Settings;
use netsplit_load::application::{AppSettings, Application, ApplicationRun, Frame, Harm, Harms, Report};
use netsplit_sim::base::SimTime;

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

    /// The requirements that are judged in its trial, with their indexes.
    pub fn requirements(&self) -> impl Iterator<Item = (usize, &Requirement)> {
        self.question.requirements.iter().enumerate().filter(|(_, it)| it.trial == self.key.trial)
    }

    /// How many seconds it takes to play.
    #[must_use]
    pub fn screen_seconds(&self) -> f64 {
        (self.report.end().0 as f64 / 1e6).clamp(SCREEN_SECONDS_MIN, SCREEN_SECONDS_MAX)
    }

    pub(super) fn last_index(&self) -> usize {
        self.report.frames.len() - 1
    }

    /// The index of the frame at a point of the playback, from 0 to 1.
    #[must_use]
    pub fn index_at(&self, progress: f64) -> usize {
        self.report.index_at(SimTime((self.report.end().0 as f64 * progress).round() as u64))
    }

    /// How much of a harm there is, as a sentence without a full stop.
    pub(super) fn sentence(&self, harm: Harm, frame: &Frame) -> String {
        let count = frame.harms[harm];
        self.words().sentence(harm, count, self.records_with(harm, frame))
    }

    /// How many records a harm's cases are spread over. One oversold record may stand for many claims.
    pub(super) fn records_with(&self, harm: Harm, frame: &Frame) -> u32 {
        let is_per_record = harm == Harm::Oversold && frame.overdrawn == 0 && !self.app().is_fungible();
        if is_per_record { frame.oversold.len() as u32 } else { frame.harms[harm] }
    }
}
