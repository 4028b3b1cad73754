//! Opens a step with the run of a share link in place of the step's own. If that is the step's own run, or one that the step's
//! tools can make of it, the lesson stays guided. Any other run is free to explore.

use leptos::prelude::*;
use netsplit_session::lesson::hands::permits;
use netsplit_session::lesson::{Scenario, StepKeyword, StepKind};
use netsplit_session::session::Session;
use netsplit_sim::sim::Action;

use super::compute::StepRequest;
use super::state::{LessonPlayer, StepPhase};
use crate::ui::playground::page_layout::SharedRun;

impl LessonPlayer {
    /// Goes to the initial step without moving the focus, and shows the share link's run if there is one.
    pub(super) fn start(self, linked: SharedRun) {
        let step = self.limit_to_open_question(self.current_step.get_untracked());
        self.current_step.set(step);
        let linked = linked.try_update_value(Option::take).flatten().filter(|_| self.under_load.is_none());
        self.compute(StepRequest::Reach(step), move |made| {
            self.show_step(made);
            let Some((run, option)) = linked else { return self.open_at_stop() };
            let is_option = |option: &usize| {
                self.with_step(
                    step,
                    |step| matches!(&step.kind, StepKind::Vary { options, .. } if *option < options.len()),
                )
            };
            match option.filter(is_option) {
                Some(option) => self.choose_then(option, move || self.adopt_run(run)),
                None => self.adopt_run(run),
            }
        });
    }

    /// Shows a share link's run in place of the step's own, at its saved time. One that doesn't fit the step switches
    /// to free exploration.
    fn adopt_run(self, mut run: Session) {
        run.forget_ahead();
        self.runs.update_value(|keep| keep.command_version = Some(super::runs::command_version(&run)));
        let word = self.with_step(self.current_step.get_untracked(), |step| step.kind.word());
        if !self.fits_step(&run) {
            self.run_state.update(|playback| playback.replace(run));
            self.explore_freely();
            return;
        }
        let is_own = !self.differs_from_authored(&run);
        self.run_state.update(|playback| playback.replace(run.clone()));
        match word {
            StepKeyword::Run | StepKeyword::Vary if !is_own => self.compute_changed_end(run),
            word if word.has_an_end() => self.check_progress(self.run_state.status.get_untracked()),
            _ => {}
        }
    }

    /// Computes the end of a run that the learner has changed.
    fn compute_changed_end(self, run: Session) {
        let Some(mut place) = self.runs.with_value(|keep| keep.start.clone()) else { return };
        *place.shown_mut() = run;
        self.compute(StepRequest::Solve(place), move |made| {
            self.is_changed.set(true);
            self.runs.update_value(|keep| keep.end = made.end);
            let end = self.end_time(0);
            self.run_state.update(|playback| playback.stop_at(end));
            self.phase.set(StepPhase::Ready);
            self.check_progress(self.run_state.status.get_untracked());
        });
    }

    /// Whether a run has the step's own commands, and besides these only some that the step's tools can send.
    fn fits_step(self, run: &Session) -> bool {
        let own: Vec<Action> = self.runs.with_value(|keep| {
            let place = keep.start.as_ref();
            place.map_or_else(Vec::new, |place| commands(place.shown()))
        });
        // Ignore the story's wording, which may have changed since the link was made.
        let is_same = |own: &Scenario| *own == Scenario { story: own.story.clone(), ..run.scenario().clone() };
        let is_same_system =
            self.run_state.with_playback(|playback| is_same(playback.session().scenario())) == Some(true);
        is_same_system
            && self.with_step(self.current_step.get_untracked(), |step| {
                let is_free = matches!(step.kind, StepKind::Explore);
                let may = |command: &Action| is_free || own.contains(command) || permits(&step.allow, command);
                commands(run).iter().all(may)
            })
    }
}

/// The commands of a run's active branch, without their times.
fn commands(run: &Session) -> Vec<Action> {
    run.active_branch().commands().iter().map(|(_, command)| command.clone()).collect()
}
