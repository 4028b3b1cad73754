//! The runs of a step while the learner watches: played to their end, skipped, changed by the learner, or played until a goal is
//! reached.

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::{StepKind, StepWord, Tool, Until};
use netsplit_session::session::walk::{self, Entry, Place, Progress};
use netsplit_session::session::{BranchId, Session};
use netsplit_sim::base::SimTime;
use netsplit_sim::sim::Command;
use netsplit_view::lessons::goal;

use super::state::{Course, Phase};
use super::walking::{EVENTS, Goes};
use crate::ui::lab::Clock;
use crate::ui::prefs;
use crate::ui::time_slice::Slice;

impl Course {
    /// Shows a run that plays no further than `end`. Without an end, it stays paused unless its step lets time pass. Captions
    /// leave out what was recorded before `tells_from`. A goal is checked after every event.
    pub(super) fn show_run(self, run: Session, end: Option<SimTime>, tells_from: u64) {
        let lab = self.lab;
        let lets_play = self.with_step(self.here.get_untracked(), |step| match &step.kind {
            StepKind::Goal { .. } => step.allow.contains(&Tool::Play),
            StepKind::Explore => true,
            _ => false,
        });
        let last = end.or((!lets_play).then_some(run.now().time));
        lab.guided.floor.set(run.applied());
        self.keep.update_value(|keep| keep.plan = Some(plan_of(&run)));
        let goal = self.goal();
        lab.show(run, tells_from);
        lab.change(|playback| {
            playback.stop_at(last);
            playback.stop_when(goal);
        });
    }

    /// What a goal step waits for, and since when.
    fn goal(self) -> Option<(Until, Entry)> {
        let since = self.keep.with_value(|keep| keep.place.as_ref().map(Place::since))?;
        self.with_step(self.here.get_untracked(), |step| match step.kind {
            StepKind::Goal { .. } => walk::until(step, 0),
            _ => None,
        })
        .map(|until| (until, since))
    }

    /// The record from which captions start.
    fn tells_from(self) -> u64 {
        self.keep.with_value(|keep| keep.place.as_ref().map_or(0, |place| place.since().records))
    }

    /// When a run of the current step ends.
    pub(super) fn end_of(self, side: usize) -> Option<SimTime> {
        self.keep.with_value(|keep| {
            let end = keep.end.as_ref()?;
            let run = end.sides.get(side).map_or(&end.trunk, |side| &side.session);
            Some(run.now().time)
        })
    }

    /// Plays the run that is shown, with the stage scrolled into view.
    pub(super) fn play(self) {
        self.phase.set(Phase::Running);
        self.lab.guided.cue.set(None);
        show_stage();
        self.lab.play();
    }

    /// Skips to the end of the run that is shown.
    pub(super) fn skip(self) {
        let run = self.keep.with_value(|keep| keep.end.as_ref().map(|end| end.shown().clone()));
        let Some(run) = run else { return };
        self.lab.guided.cue.set(None);
        let end = run.now().time;
        self.show_run(run, Some(end), self.tells_from());
        self.phase.set(Phase::Running);
        self.look(self.lab.clock.get_untracked());
    }

    /// Computes one of the runs of a vary step, and plays it.
    pub(super) fn choose(self, option: usize) {
        self.choose_then(option, move || self.play());
    }

    /// Computes one of the runs of a vary step, and shows it.
    pub(super) fn choose_then(self, option: usize, then: impl FnOnce() + 'static) {
        let place = self.keep.with_value(|keep| keep.entered.get(self.here.get_untracked()).cloned().flatten());
        let Some(place) = place else { return };
        self.lab.pause();
        self.lit.set(None);
        self.lab.guided.marked.set(self.with_step(self.here.get_untracked(), |step| step.view.highlight.clone()));
        self.shown.set(Some(option));
        self.walk(Goes::Choose(option, place), move |made| {
            let run = made.place.shown().clone();
            self.is_changed.set(false);
            self.keep.update_value(|keep| {
                keep.place = Some(made.place);
                keep.end = made.end;
            });
            self.show_run(run, self.end_of(0), self.tells_from());
            self.phase.set(Phase::Ready);
            let allowed = self.with_step(self.here.get_untracked(), |step| self.allowed(step));
            self.lab.guided.allowed.set(Some(allowed));
            self.lead_here(self.here.get_untracked(), Some(option));
            then();
        });
    }

    /// Shows the author's solution of a goal.
    pub(super) fn show_solution(self) {
        let place = self.keep.with_value(|keep| keep.entered.get(self.here.get_untracked()).cloned().flatten());
        let Some(place) = place else { return };
        self.lab.pause();
        self.note_help(0, true);
        self.walk(Goes::Solve(place), move |made| {
            let Some(end) = made.end else { return };
            let since = made.place.since();
            let last = end.trunk.now().time;
            let takes_time = last > since.moment.time;
            let run =
                if takes_time { end.trunk.fork_at(since.applied, since.moment.time, true) } else { end.trunk.clone() };
            self.keep.update_value(|keep| keep.end = Some(end));
            self.show_run(run, Some(last), since.records);
            self.phase.set(Phase::Running);
            self.lab.guided.floor.set(since.applied);
            if takes_time {
                self.play();
            } else {
                self.look(self.lab.clock.get_untracked());
            }
        });
    }

    /// Checks how far the step is. This runs after every change of `Lab::clock`: when something has moved, and after everything
    /// that the user does.
    pub(super) fn look(self, clock: Clock) {
        let phase = self.phase.get_untracked();
        if self.roams.get_untracked()
            || self.with_step(self.here.get_untracked(), |step| step.kind.word() == StepWord::Explore)
        {
            return self.look_at_deeds();
        }
        if !matches!(phase, Phase::Ready | Phase::Running) {
            return;
        }
        match self.with_step(self.here.get_untracked(), |step| step.kind.word()) {
            StepWord::Goal => self.look_at_goal(),
            StepWord::Run | StepWord::Vary => self.look_at_run(clock, &phase),
            StepWord::Twin => self.look_at_pair(clock, &phase),
            _ => {}
        }
    }

    /// Where learners are on their own, time runs after what they do. What they take back is no deed.
    fn look_at_deeds(self) {
        let now = self.lab.read(|playback| plan_of(playback.session()));
        let before = self.keep.try_update_value(|keep| std::mem::replace(&mut keep.plan, now)).flatten();
        let is_deed = before.zip(now).is_some_and(|(before, now)| now.0 != before.0 || now.1 > before.1);
        if is_deed && !prefs::wants_still() {
            self.lab.play();
        }
    }

    fn look_at_goal(self) {
        let (lesson, step) = (self.lesson(), self.here.get_untracked());
        let Some(since) = self.keep.with_value(|keep| keep.place.as_ref().map(Place::since)) else { return };
        let reached = self.lab.read(|playback| {
            let run = playback.session();
            walk::is_reached(&lesson.steps[step], 0, run, &since).then(|| run.clone())
        });
        if let Some(run) = reached.flatten() {
            self.note_reached(&run);
            self.keep.update_value(|keep| keep.reached = Some(run));
            self.lab.change(|playback| {
                playback.pause();
                playback.stop_when(None);
            });
            self.finish();
        } else if self.lab.read(|playback| plan_of(playback.session())) != self.keep.with_value(|keep| keep.plan) {
            let goal = match &lesson.steps[step].kind {
                StepKind::Goal { reach, .. } => Some(reach),
                _ => None,
            };
            let missing = self.lab.read(|playback| goal::missing(goal?, playback.session()));
            self.missing.set(missing.flatten());
            self.run_on();
        }
    }

    /// The learner has done something towards a goal. Where time alone leads on from there, it runs by itself: to the goal, or to
    /// the answer of who was made to ask. Under reduced motion the goal is shown at once.
    fn run_on(self) {
        let Some(mut run) = self.lab.read(|playback| playback.session().clone()) else { return };
        let plan = plan_of(&run);
        self.keep.update_value(|keep| keep.plan = Some(plan));
        let step = self.here.get_untracked();
        let limit = self.with_step(step, |step| match step.kind {
            StepKind::Goal { limit, .. } if step.allow.contains(&Tool::Play) => Some(limit),
            _ => None,
        });
        let Some((limit, (until, since))) = limit.zip(self.goal()) else { return };
        let last = run.applied().checked_sub(1).and_then(|last| run.active_branch().commands().get(last));
        let has_asked = matches!(last, Some((_, Command::Invoke { .. })));
        run.forget_ahead();
        let limit = run.now().time.since(since.moment.time) + limit;
        let until = Until { limit, ..until };
        spawn_local(async move {
            let mut slice = Slice::start();
            let progress = loop {
                match walk::play(&mut run, &until, &since, SimTime(u64::MAX), EVENTS) {
                    (true, progress) => break progress,
                    (false, _) if slice.is_over() => slice.next().await,
                    (false, _) => {}
                }
            };
            let is_still_there = self.here.try_get_untracked() == Some(step)
                && self.phase.get_untracked() == Phase::Ready
                && self.lab.read(|playback| plan_of(playback.session())) == Some(plan)
                && !self.lab.clock.get_untracked().is_playing;
            if !is_still_there || progress != Progress::Reached && !has_asked {
                return;
            }
            if progress == Progress::Reached && prefs::wants_still() {
                self.lab.change(|playback| playback.replace(run));
            } else {
                show_stage();
                self.lab.play();
            }
        });
    }

    fn look_at_run(self, clock: Clock, phase: &Phase) {
        let plan = self.lab.read(|playback| plan_of(playback.session()));
        if plan != self.keep.with_value(|keep| keep.plan) {
            self.walk_anew(clock);
            return;
        }
        match self.end_of(0) {
            Some(end) if clock.time >= end => self.is_run_over(),
            Some(_) if clock.is_playing && *phase == Phase::Ready => self.phase.set(Phase::Running),
            Some(_) | None => {}
        }
    }

    /// The learner has intervened in a run. The rest of its script still follows, but the run may end differently, so compute it
    /// again.
    fn walk_anew(self, clock: Clock) {
        let Some(run) = self.lab.read(|playback| playback.session().clone()) else { return };
        let plan = plan_of(&run);
        self.keep.update_value(|keep| keep.plan = Some(plan));
        self.is_changed.set(true);
        let Some(mut place) = self.keep.with_value(|keep| keep.place.clone()) else { return };
        *place.shown_mut() = run;
        self.lab.pause();
        self.walk(Goes::Resume(place), move |made| {
            let now = self.lab.read(|playback| plan_of(playback.session()));
            if now != Some(plan) {
                // The learner has intervened again meanwhile.
                self.walk_anew(clock);
                return;
            }
            let run = made.place.shown().clone();
            self.is_changed.set(self.differs_from_own(&run));
            self.keep.update_value(|keep| {
                keep.plan = Some(plan_of(&run));
                keep.end = made.end;
            });
            let end = self.end_of(0);
            self.lab.change(|playback| {
                playback.replace(run);
                playback.stop_at(end);
            });
            self.phase.set(Phase::Ready);
            if clock.is_playing {
                self.play();
            }
        });
    }

    /// Whether a run has other commands than the lesson's own run.
    pub(super) fn differs_from_own(self, run: &Session) -> bool {
        self.keep.with_value(|keep| {
            let own = keep.place.as_ref().map(|place| place.shown().active_branch().commands());
            own != Some(run.active_branch().commands())
        })
    }

    /// Takes back everything that the learner has done to a run: shows the lesson's own run, at the same time.
    pub(super) fn untangle(self) {
        let Some(place) = self.keep.with_value(|keep| keep.place.clone()) else { return };
        let time = self.lab.clock.get_untracked().time;
        self.lab.pause();
        self.walk(Goes::Solve(place), move |made| {
            let run = made.place.shown().clone();
            self.is_changed.set(false);
            self.keep.update_value(|keep| keep.end = made.end);
            let end = self.end_of(0);
            self.show_run(run, end, self.tells_from());
            if self.lab.clock.get_untracked().time < time {
                self.lab.change(|playback| playback.seek(time.min(end.unwrap_or(time))));
            }
            self.phase.set(Phase::Ready);
        });
    }

    pub(super) fn was_watched(self, side: usize) -> bool {
        self.watched.read_untracked().contains_key(&(self.here.get_untracked(), side))
    }

    fn is_run_over(self) {
        let (step, shown) = (self.here.get_untracked(), self.shown.get_untracked());
        let is_as_meant = self.is_as_meant();
        match shown {
            Some(option) => self.watched.update(|watched| {
                watched.insert((step, option), is_as_meant);
            }),
            None => self.went_otherwise.set(!is_as_meant),
        }
        self.bear_out();
        self.finish();
        self.reveal();
        if !is_as_meant {
            self.lab.spoken.set(super::steps::CHANGED.to_owned());
        }
    }

    /// Whether the run ended as the lesson intends.
    fn is_as_meant(self) -> bool {
        let (lesson, step) = (self.lesson(), self.here.get_untracked());
        let option = self.shown.get_untracked().unwrap_or(0);
        let until = walk::until(&lesson.steps[step], option);
        self.keep.with_value(|keep| {
            keep.end
                .as_ref()
                .zip(until)
                .is_some_and(|(end, until)| walk::progress(&until, end.shown(), &end.since()) == Progress::Reached)
        })
    }

    /// Marks the step as done, stores that, and announces the step's text alternative to screen readers.
    pub(super) fn finish(self) {
        let step = self.here.get_untracked();
        self.phase.set(Phase::Done);
        self.lab.guided.cue.set(None);
        self.note(|done| {
            done.steps.insert(self.id(step));
        });
        self.lab.spoken.set(self.with_step(step, |step| step.alt.clone()));
    }

    pub(super) fn is_twin(self) -> bool {
        self.with_step(self.here.get_untracked(), |step| matches!(step.kind, StepKind::Twin { .. }))
    }
}

/// The branch of a run and its number of commands: if either changes, the learner has intervened.
pub(super) fn plan_of(run: &Session) -> (BranchId, usize) {
    let branch = run.active_branch();
    (branch.id(), branch.commands().len())
}

/// Scrolls the stage into view where it is above the text and was scrolled away: there is something to watch.
fn show_stage() {
    let Ok(Some(stage)) = document().query_selector(".stages") else { return };
    let height = window().inner_height().ok().and_then(|height| height.as_f64()).unwrap_or_default();
    if stage.get_bounding_client_rect().bottom() < 0.4 * height {
        stage.scroll_into_view();
    }
}
