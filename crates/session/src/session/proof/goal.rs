//! Proves that a goal is reachable and requires the learner to act: the author's solution reaches it, the step's tools
//! are enough to do so, and waiting alone is not.

use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_sim::sim::{Action, Command};

use super::Prover;
use super::seeds::Milestone;
use super::watch::{describe_match, describe_mismatch, play_checking_claims};
use crate::lesson::hands::{
    HANDLING_TIME, action_keyword, closest_manual_operation, equivalent_tools, handled_at, manual_key,
};
use crate::lesson::{LessonStep, Predicate, ScriptAction, Tool, WaitUntil};
use crate::session::Session;
use crate::session::walk::{EntryPoint, LessonCursor, StepProgress, Walk, WalkError, play, predicate_holds};

impl Prover {
    /// Checks a step in which the learner must bring about `reach`: the solution does so within `limit` and with the
    /// allowed tools, and waiting alone does not.
    pub(super) fn check_goal_step(
        &mut self,
        step: &LessonStep,
        reach: &Predicate,
        solution: &[ScriptAction],
        limit: SimDuration,
        state: LessonCursor,
    ) -> Result<LessonCursor, WalkError> {
        let since = state.since();
        if predicate_holds(reach, &state.trunk, &since) {
            let seen = describe_match(reach, &state.trunk, &since);
            self.refute(format!("the goal is reached before the learner does anything: {seen}"));
            return Ok(state);
        }
        let (mut idle, by_hand) = (state.trunk.clone(), state.trunk.clone());
        let solved = Walk::solve(&self.lesson, LessonCursor { missed: 0, ..state })?.finish()?;
        self.milestones.push(Milestone::of(&solved.trunk));
        let is_reached = predicate_holds(reach, &solved.trunk, &since);
        if is_reached {
            self.record(true, "the solution reaches the goal", "");
            let goal = Goal { step, reach, solution, limit };
            match goal.reach_as_learner(by_hand, &since) {
                Ok(()) => self.record(true, "a learner can reach it with the tools of this step", ""),
                Err(why) => self.refute(format!("no learner can reach the goal: {why}")),
            }
        } else {
            let seen = describe_mismatch(reach, &solved.trunk, &since);
            self.refute(format!("the solution does not reach the goal: {seen}"));
        }
        let took = solved.trunk.now().time.since(since.moment.time);
        // If the step doesn't allow `play`, time stands still and the learner can't wait.
        if step.allow.contains(&Tool::Play) {
            let limit = (took + limit).min(idle.deadline().since(since.moment.time));
            let waited = WaitUntil::condition(reach.clone(), limit);
            let (over, _) = play_checking_claims(&mut idle, &since, &waited, &[]);
            let passed = idle.now().time.since(since.moment.time);
            let otherwise = format!("the goal is reached by waiting for {passed}, without doing anything");
            self.record(over != StepProgress::Reached, "waiting does not reach the goal", otherwise);
        }
        let mut again = solved.trunk.fork_at(since.applied, since.moment.time, true);
        let all = WaitUntil::elapsed(took);
        let (_, claims) = play_checking_claims(&mut again, &since, &all, &step.claims);
        self.record_claims(claims, "");
        Ok(solved)
    }
}

/// The maximum number of the page's tools that a lesson step may allow.
const TOOLS_MAX: usize = 3;

/// A lesson step's goal: the condition to bring about, the author's solution, and the time allowed after it.
struct Goal<'s> {
    step: &'s LessonStep,
    reach: &'s Predicate,
    solution: &'s [ScriptAction],
    limit: SimDuration,
}

impl Goal<'_> {
    /// Carries out the solution the way the page lets a learner do it: with the step's tools, with the values that the
    /// page chooses, and with time standing still unless the step allows `play`. Returns the reason if that doesn't
    /// reach the goal.
    fn reach_as_learner(&self, mut run: Session, since: &EntryPoint) -> Result<(), String> {
        let mut writes_otherwise = false;
        for act in self.solution {
            let until = match act {
                ScriptAction::Do(wanted) => {
                    let command = self.learner_command(wanted, &run)?;
                    writes_otherwise |= command != *wanted;
                    run.apply(&command).map_err(|error| error.to_string())?;
                    // A delivery is followed by a wait of its own.
                    if self.step.allow.contains(&Tool::Messages)
                        && command.command().is_some()
                        && let Some(handled) = handled_at(&command, run.cluster())
                    {
                        run.advance(handled);
                    }
                    continue;
                }
                // The page lets this time pass after a delivery, even while the run is paused.
                ScriptAction::Wait(HANDLING_TIME) if self.step.allow.contains(&Tool::Messages) => {
                    run.advance(run.now().time + HANDLING_TIME);
                    continue;
                }
                ScriptAction::Wait(limit) => WaitUntil::elapsed(*limit),
                ScriptAction::Until(until) => until.clone(),
            };
            if self.wait_for_goal(&mut run, &until, since)? {
                return Ok(());
            }
        }
        if self.wait_for_goal(&mut run, &WaitUntil::elapsed(self.limit), since)? {
            return Ok(());
        }
        let why = if writes_otherwise { "the page writes numbers from 101 up, not the solution's value; " } else { "" };
        Err(format!("{why}{}", describe_mismatch(self.reach, &run, since)))
    }

    /// The command that the page would send if a learner tried this command of the solution, or why they can't.
    fn learner_command(&self, command: &Action, run: &Session) -> Result<Action, String> {
        let (ways, name) = (equivalent_tools(command), action_keyword(command));
        if !ways.iter().any(|tool| self.step.allow.contains(tool)) {
            return Err(match ways {
                [] => format!("the solution uses `{name}`, but lessons have no tool for that"),
                [only] => {
                    format!("the solution uses `{name}`, which needs `{}`, but {}", only.word(), self.describe_tools())
                }
                ways => format!(
                    "the solution uses `{name}`, which needs one of {}, but {}",
                    format_tools(ways),
                    self.describe_tools()
                ),
            });
        }
        run.scenario().load.iter().try_for_each(|scene| scene.check_by_hand(command))?;
        let Some(Command::Invoke { client, operation, contact }) = command.command() else {
            return Ok(command.clone());
        };
        let (scenario, cluster) = (run.scenario(), run.cluster());
        let has_conflict = cluster.last_read(*client).is_some_and(|values| values.len() > 1);
        match closest_manual_operation(operation, scenario, cluster.counters().invoked, has_conflict) {
            Some(operation) => Ok(Command::Invoke { client: *client, operation, contact: *contact }.into()),
            None => Err(format!(
                "the page has no button for the solution's operation: learners can only read and write `{}`, the first key of the scenario's \
                 data, and use the apps of `cart`, `page`, `likes` and `feed`",
                manual_key(scenario)
            )),
        }
    }

    /// Lets time pass until the goal is reached or `until` is met. Returns whether the goal is reached.
    fn wait_for_goal(&self, run: &mut Session, until: &WaitUntil, since: &EntryPoint) -> Result<bool, String> {
        let began = EntryPoint::of(run);
        loop {
            if predicate_holds(self.reach, run, since) {
                return Ok(true);
            }
            if !self.step.allow.contains(&Tool::Play) {
                let is_full = self.step.allow.len() >= TOOLS_MAX;
                let mend = if is_full { "replace one of its tools with `play`" } else { "add `play` to `allow`" };
                return Err(format!("time has to pass, but the run is paused in this step: {mend}"));
            }
            if play(run, until, &began, SimTime(u64::MAX), 1).0 {
                return Ok(predicate_holds(self.reach, run, since));
            }
        }
    }

    /// Says which tools the lesson step allows, for an error message.
    fn describe_tools(&self) -> String {
        match self.step.allow.as_slice() {
            [] => "the step has no `allow`".to_owned(),
            tools => format!("`allow` has {}", format_tools(tools)),
        }
    }
}

fn format_tools(tools: &[Tool]) -> String {
    tools.iter().map(|tool| format!("`{}`", tool.word())).collect::<Vec<_>>().join(", ")
}
