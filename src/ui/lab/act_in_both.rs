//! Interventions where two runs are side by side: each applies to both, so that the runs keep their one difference, unless the
//! user wants it in one run only. Undo and redo cover both. Owns nothing of a single run.

use leptos::prelude::*;
use netsplit_session::lesson::hands::permits;
use netsplit_session::session::Session;
use netsplit_sim::base::SimTime;
use netsplit_sim::sim::Command;
use netsplit_view::playback::Playback;

use super::{Lab, Twin};
use crate::ui::side_by_side::name_beside;

/// Which of two runs took part in an intervention.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Took {
    first: bool,
    second: bool,
}

impl Lab {
    /// The main run if this is its twin, else this run.
    pub(crate) fn main(self) -> Lab {
        self.first.get_value().unwrap_or(self)
    }

    /// The twin that the user's interventions may also apply to. In a guided step of a lesson there is none: the lesson controls
    /// its two runs itself.
    pub(crate) fn free_twin(self) -> Option<Twin> {
        let main = self.main();
        main.twin.get_untracked().filter(|twin| twin.lesson.is_none() || main.guided.allowed.read_untracked().is_none())
    }

    /// Carries out a command. An error is shown as a notice.
    pub(crate) fn act(self, command: &Command) {
        // One notice serves both runs.
        let main = self.main();
        if let Some(tools) = self.guided.allowed.get_untracked()
            && !permits(&tools, command)
        {
            main.notice.set(Some("This step does not allow that".to_owned()));
            return;
        }
        if let Some(Err(error)) = self.change(|playback| playback.apply(command)) {
            main.notice.set(Some(format!("That cannot be done: {error}")));
            return;
        }
        main.taken_back.update_value(Vec::clear);
        let is_for_both =
            |twin: &Twin| if twin.is_store() { !command.is_asked() } else { main.in_both.get_untracked() };
        let Some(twin) = self.free_twin().filter(is_for_both) else { return };
        let (other, given) = if self.prefix.is_empty() { (twin.lab, twin.difference) } else { (main, twin.own) };
        if let Some(Err(error)) = other.change(|playback| playback.apply(command)) {
            let scenario = other.scenario();
            let now = scenario.and_then(|it| it.system.class(it.world.nodes));
            let name = name_beside(given, now);
            main.notice
                .set(Some(format!("This happened in one run only. The other one ({name}) cannot do it: {error}")));
        }
    }

    /// Undoes the last intervention, in each of two runs that took part in it. An error says why nothing was undone.
    pub(crate) fn undo_deed(self) -> Result<(), String> {
        let main = self.main();
        let Some(twin) = self.free_twin() else { return said(main.change(Playback::undo)) };
        let of = |lab: Lab| lab.read(|playback| last(playback.session())).flatten();
        let (own, beside) = (of(main), of(twin.lab));
        // While paused, several interventions share one simulated time. The last one is then in the run with more commands.
        let done = |lab: Lab| lab.read(|playback| playback.session().applied());
        let when = |last: &Option<(SimTime, Command)>, lab| (last.as_ref().map(|(time, _)| *time), done(lab));
        let is_shared = own == beside;
        let is_beside = when(&beside, twin.lab) > when(&own, main);
        let took = Took { first: is_shared || !is_beside, second: is_shared || is_beside };
        // Undo in the twin first: publishing the main run then moves the twin to the same time.
        let second = took.second.then(|| said(twin.lab.change(Playback::undo)));
        let first = took.first.then(|| said(main.change(Playback::undo)));
        if !took.first {
            main.turn();
        }
        first.or(second).unwrap_or(Ok(()))?;
        main.taken_back.update_value(|taken| taken.push(took));
        Ok(())
    }

    /// Redoes what the last undo took back, in each run that took part.
    pub(crate) fn redo_deed(self) -> Result<(), String> {
        let main = self.main();
        let took = main.taken_back.try_update_value(Vec::pop).flatten();
        let Some((twin, took)) = self.free_twin().zip(took) else { return said(main.change(Playback::redo)) };
        let second = took.second.then(|| said(twin.lab.change(Playback::redo)));
        let first = took.first.then(|| said(main.change(Playback::redo)));
        if !took.first {
            main.turn();
        }
        first.or(second).unwrap_or(Ok(()))
    }
}

/// The last command that was applied, with its time.
fn last(session: &Session) -> Option<(SimTime, Command)> {
    let last = session.applied().checked_sub(1)?;
    session.active_branch().commands().get(last).map(|(moment, command)| (moment.time, command.clone()))
}

fn said<T, E: ToString>(done: Option<Result<T, E>>) -> Result<(), String> {
    done.map_or(Ok(()), |done| done.map(|_| ()).map_err(|error| error.to_string()))
}
