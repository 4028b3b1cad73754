//! Opens a step with the run of a share link in place of the step's own. If that is the step's own run, or one that the step's
//! tools can make of it, the lesson stays guided. Any other run is free to explore.

use leptos::prelude::*;
use netsplit_session::lesson::hands::permits;
use netsplit_session::lesson::{Scenario, StepKind, StepWord};
use netsplit_session::session::Session;
use netsplit_sim::sim::Command;

use super::state::{Course, Phase};
use super::walking::Goes;

/// The run of a share link, and which of the runs that a step compares it is.
pub(crate) type Linked = StoredValue<Option<(Session, Option<usize>)>, LocalStorage>;

impl Course {
    /// Goes to the first step that is shown, without moving the focus; with the run of a share link, if there is one.
    pub(super) fn begin(self, linked: Linked) {
        let step = self.here.get_untracked();
        let linked = linked.try_update_value(Option::take).flatten();
        self.walk(Goes::Reach(step), move |made| {
            self.arrive(made);
            let Some((run, option)) = linked else { return };
            let is_option = |option: &usize| {
                self.with_step(
                    step,
                    |step| matches!(&step.kind, StepKind::Vary { options, .. } if *option < options.len()),
                )
            };
            match option.filter(is_option) {
                Some(option) => self.choose_then(option, move || self.adopt(run)),
                None => self.adopt(run),
            }
        });
    }

    /// Shows a run in place of the step's own, at the time where it is.
    fn adopt(self, mut run: Session) {
        run.forget_ahead();
        self.keep.update_value(|keep| keep.plan = Some(super::runs::plan_of(&run)));
        let word = self.with_step(self.here.get_untracked(), |step| step.kind.word());
        if !self.is_of_this_step(&run) {
            self.lab.change(|playback| playback.replace(run));
            self.roam();
            return;
        }
        let is_own = !self.differs_from_own(&run);
        self.lab.change(|playback| playback.replace(run.clone()));
        match word {
            StepWord::Run | StepWord::Vary if !is_own => self.end_of_changed(run),
            word if word.has_an_end() => self.look(self.lab.clock.get_untracked()),
            _ => {}
        }
    }

    /// Computes the end of a run that the learner has changed.
    fn end_of_changed(self, run: Session) {
        let Some(mut place) = self.keep.with_value(|keep| keep.place.clone()) else { return };
        *place.shown_mut() = run;
        self.walk(Goes::Solve(place), move |made| {
            self.is_changed.set(true);
            self.keep.update_value(|keep| keep.end = made.end);
            let end = self.end_of(0);
            self.lab.change(|playback| playback.stop_at(end));
            self.phase.set(Phase::Ready);
            self.look(self.lab.clock.get_untracked());
        });
    }

    /// Whether a run has the step's own commands, and besides these only some that the step's tools can send.
    fn is_of_this_step(self, run: &Session) -> bool {
        let own: Vec<Command> = self.keep.with_value(|keep| {
            let place = keep.place.as_ref();
            place.map_or_else(Vec::new, |place| commands(place.shown()))
        });
        // A link may be older than the words in which the lesson tells its run.
        let is_same = |own: &Scenario| *own == Scenario { story: own.story.clone(), ..run.scenario().clone() };
        let is_same_system = self.lab.read(|playback| is_same(playback.session().scenario())) == Some(true);
        is_same_system
            && self.with_step(self.here.get_untracked(), |step| {
                let is_free = matches!(step.kind, StepKind::Explore);
                let may = |command: &Command| is_free || own.contains(command) || permits(&step.allow, command);
                commands(run).iter().all(may)
            })
    }
}

fn commands(run: &Session) -> Vec<Command> {
    run.active_branch().commands().iter().map(|(_, command)| command.clone()).collect()
}
