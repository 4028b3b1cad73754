//! Plans the jobs that enter a step, solve it as its author would, and create its side runs.

use super::Walk;
use super::job::{Job, RunTarget};
use crate::lesson::{ComparisonStart, Recording, ScriptAction, StepActivity, Variant, WaitUntil};

impl Walk {
    /// Queues the jobs that set up a lesson step, up to the moment at which the learner sees it. Comparison runs are
    /// created only if `is_looked_at`, not for a step that is passed through.
    pub(super) fn plan_entry(&mut self, step: usize, is_looked_at: bool) {
        let lesson = self.lesson.clone();
        let this = &lesson.steps[step];
        self.jobs.push_back(Job::Arrive { step });
        if this.setup.start_over {
            self.jobs.push_back(Job::StartOver);
        }
        let restarted = lesson.recording.as_deref().filter(|_| this.setup.start_over);
        self.plan_recording(this.setup.recording.as_deref().or(restarted));
        if !this.setup.change.is_nothing() {
            self.jobs.push_back(Job::Change { change: this.setup.change.clone() });
        }
        self.plan_acts(RunTarget::Main, &this.setup.acts);
        self.jobs.push_back(Job::RecordEntry { step });
        match this.kind.activity() {
            StepActivity::Watched { script, .. } => self.plan_script(RunTarget::Main, script),
            StepActivity::Compared { start, runs, are_together: true } if is_looked_at => {
                for (at, run) in runs.into_iter().enumerate() {
                    self.plan_side(at, at, start, run);
                }
            }
            StepActivity::Nothing | StepActivity::Steered { .. } | StepActivity::Compared { .. } => {}
        }
    }

    /// Queues a job that makes a recording the lesson's main run.
    pub(super) fn plan_recording(&mut self, recording: Option<&Recording>) {
        self.jobs.extend(recording.map(|recording| Job::OpenRecording(Box::new(recording.clone()))));
    }

    /// Queues the jobs that complete a step in the lesson's main run as its author would: play it, or apply its
    /// solution.
    pub(super) fn plan_solution(&mut self, step: usize) {
        let lesson = self.lesson.clone();
        match lesson.steps[step].kind.activity() {
            StepActivity::Watched { until, .. } => self.plan_until(RunTarget::Main, until),
            StepActivity::Steered { reach, solution, limit } => {
                self.plan_acts(RunTarget::Main, solution);
                self.plan_until(RunTarget::Main, &WaitUntil::condition(reach.clone(), limit));
            }
            StepActivity::Nothing | StepActivity::Compared { .. } => {}
        }
    }

    /// Queues jobs that play each existing comparison run of a step to its end.
    pub(super) fn plan_sides_to_their_end(&mut self, step: usize) {
        let lesson = self.lesson.clone();
        let variants: Vec<usize> = self.place.sides.iter().map(|side| side.variant).collect();
        for (side, variant) in variants.into_iter().enumerate() {
            if let Some(until) = super::end_condition(&lesson.steps[step], variant) {
                self.plan_until(RunTarget::Side(side), &until);
            }
        }
    }

    /// Queues the jobs that create and script a comparison run, in slot `side`, for the step's option with index
    /// `variant`.
    pub(super) fn plan_side(&mut self, side: usize, variant: usize, start: &ComparisonStart, run: &Variant) {
        let keeps_commands = run.script.is_empty() && start.before.is_empty();
        let (from, change) = (start.from, run.change.clone());
        self.jobs.push_back(Job::MakeSide { side, variant, from, change, keeps_commands });
        self.plan_acts(RunTarget::Side(side), &start.before);
        self.jobs.push_back(Job::Begin { side });
        self.plan_script(RunTarget::Side(side), &run.script);
    }

    /// Queues one job for each scripted action, to be carried out in the run `who`.
    fn plan_acts(&mut self, who: RunTarget, acts: &[ScriptAction]) {
        for act in acts {
            self.jobs.push_back(Job::Act { who, act: act.clone(), began: None });
        }
    }

    /// Queues a step's script. Its leading commands are carried out at once; later ones are timed by an off-screen run,
    /// and stay scheduled while the learner watches.
    fn plan_script(&mut self, who: RunTarget, script: &[ScriptAction]) {
        let now = script.iter().take_while(|act| matches!(act, ScriptAction::Do(_))).count();
        let (now, later) = script.split_at(now);
        self.plan_acts(who, now);
        if later.iter().any(|act| matches!(act, ScriptAction::Do(_))) {
            let acts = later.iter().cloned().collect();
            self.jobs.push_back(Job::Rehearse { who, acts, from: None, began: None, may_fail: false });
        }
    }

    /// Queues a job that plays the run `who` until an end condition.
    fn plan_until(&mut self, who: RunTarget, until: &WaitUntil) {
        self.jobs.push_back(Job::Play { who, until: until.clone() });
    }
}
