//! Proves that a goal can be reached, and that it takes the learner: by the author's solution, by what the page offers in that step, and
//! not by waiting.

use netsplit_check::Facts;
use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_sim::sim::Command;

use super::Prover;
use super::seeds::Standing;
use super::watch::{instead, so, watch};
use crate::lesson::hands::{by_hand, own_key, ways_to, word};
use crate::lesson::{Act, Predicate, Step, Tool, Until};
use crate::session::Session;
use crate::session::walk::{Entry, Place, Progress, Walk, WalkError, is_so, play};

impl Prover {
    pub(super) fn goal(
        &mut self,
        step: &Step,
        reach: &Predicate,
        solution: &[Act],
        limit: SimDuration,
        place: Place,
    ) -> Result<Place, WalkError> {
        let since = place.since();
        if is_so(reach, &place.trunk, &since) {
            let seen = so(reach, &place.trunk, &since);
            self.refute(format!("the goal is reached before the learner does anything: {seen}"));
            return Ok(place);
        }
        let (mut idle, by_hand) = (place.trunk.clone(), place.trunk.clone());
        let solved = Walk::solve(&self.lesson, Place { missed: 0, ..place })?.finish()?;
        self.story.push(Standing::of(&solved.trunk));
        let is_reached = is_so(reach, &solved.trunk, &since);
        if is_reached {
            self.find(true, "the solution reaches the goal", "");
            let goal = Goal { step, reach, solution, limit };
            match goal.reach_by_hand(by_hand, &since) {
                Ok(()) => self.find(true, "a learner can reach it with the tools of this step", ""),
                Err(why) => self.refute(format!("no learner can reach the goal: {why}")),
            }
        } else {
            let seen = instead(reach, &solved.trunk, &since);
            self.refute(format!("the solution does not reach the goal: {seen}"));
        }
        let took = solved.trunk.now().time.since(since.moment.time);
        // Where time stands still, nobody can wait.
        if step.allow.contains(&Tool::Play) {
            let waited = Until { holds: Some(reach.clone()), limit: took + limit };
            let (over, _) = watch(&mut idle, &since, &waited, &[]);
            let passed = idle.now().time.since(since.moment.time);
            let otherwise = format!("the goal is reached by waiting for {passed}, without doing anything");
            self.find(over != Progress::Reached, "waiting does not reach the goal", otherwise);
        }
        let mut again = solved.trunk.fork_at(since.applied, since.moment.time, true);
        let all = Until { holds: None, limit: took };
        let (_, claims) = watch(&mut again, &since, &all, &step.claims);
        self.claims(claims, "");
        Ok(solved)
    }
}

/// The most tools of a step.
const TOOLS_MAX: usize = 3;

struct Goal<'s> {
    step: &'s Step,
    reach: &'s Predicate,
    solution: &'s [Act],
    limit: SimDuration,
}

impl Goal<'_> {
    /// Does what the solution does, as the page lets a learner do it: with the tools of the step, with values that the page chooses, and
    /// with time that stands still unless the learner can play. Says why if that does not reach the goal.
    fn reach_by_hand(&self, mut run: Session, since: &Entry) -> Result<(), String> {
        let mut writes_otherwise = false;
        for act in self.solution {
            let until = match act {
                Act::Do(wanted) => {
                    let command = self.command(wanted, &run)?;
                    writes_otherwise |= command != *wanted;
                    run.apply(&command).map_err(|error| error.to_string())?;
                    continue;
                }
                Act::Wait(limit) => Until { holds: None, limit: *limit },
                Act::Until(until) => until.clone(),
            };
            if self.waits(&mut run, &until, since)? {
                return Ok(());
            }
        }
        if self.waits(&mut run, &Until { holds: None, limit: self.limit }, since)? {
            return Ok(());
        }
        let why = if writes_otherwise {
            "on the page, a write has a number from 101 on, and not the solution's value; "
        } else {
            ""
        };
        Err(format!("{why}{}", instead(self.reach, &run, since)))
    }

    /// The command that the page sends when a learner does this.
    fn command(&self, command: &Command, run: &Session) -> Result<Command, String> {
        let (ways, name) = (ways_to(command), word(command));
        if !ways.iter().any(|tool| self.step.allow.contains(tool)) {
            return Err(match ways {
                [] => format!("the solution has `{name}`, and no tool of a lesson does that"),
                [only] => format!("the solution has `{name}`, which takes `{}`, and {}", only.word(), self.tools()),
                ways => format!("the solution has `{name}`, which takes one of {}, and {}", listed(ways), self.tools()),
            });
        }
        let Command::Invoke { client, operation, contact } = command else { return Ok(command.clone()) };
        let (scenario, cluster) = (run.scenario(), run.cluster());
        let has_conflict = cluster.last_read(*client).is_some_and(|values| values.len() > 1);
        match by_hand(operation, scenario, cluster.counters().invoked, has_conflict) {
            Some(operation) => Ok(Command::Invoke { client: *client, operation, contact: *contact }),
            None => Err(format!(
                "the page has no button for what the solution asks: people read and write `{}`, the first key of the scenario's \
                 data, and use the apps of `cart`, `page`, `likes` and `feed`",
                own_key(scenario)
            )),
        }
    }

    /// Lets time pass until the goal is reached, or until this. Returns whether it is reached.
    fn waits(&self, run: &mut Session, until: &Until, since: &Entry) -> Result<bool, String> {
        let began = Entry::of(run);
        loop {
            if is_so(self.reach, run, since) {
                return Ok(true);
            }
            if !self.step.allow.contains(&Tool::Play) {
                let is_full = self.step.allow.len() >= TOOLS_MAX;
                let mend =
                    if is_full { "put `play` in the place of one of its tools" } else { "add `play` to `allow`" };
                return Err(format!("it takes time, and time stands still in this step: {mend}"));
            }
            if play(run, until, &began, SimTime(u64::MAX), 1).0 {
                return Ok(is_so(self.reach, run, since));
            }
        }
    }

    fn tools(&self) -> String {
        match self.step.allow.as_slice() {
            [] => "the step has no `allow`".to_owned(),
            tools => format!("`allow` has {}", listed(tools)),
        }
    }
}

fn listed(tools: &[Tool]) -> String {
    tools.iter().map(|tool| format!("`{}`", tool.word())).collect::<Vec<_>>().join(", ")
}
