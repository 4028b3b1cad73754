//! A challenge in compiled form, the list that the page fetches, and the proof of a challenge's par.

use std::cmp::Ordering;
use std::sync::Arc;

use netsplit_session::lesson::Scenario;
use netsplit_session::lesson::text::TextSpan;
use serde::{Deserialize, Serialize};

use crate::arena::Arena;
use crate::attempt::Attempt;
use crate::defence::{Changes, Defence};
use crate::goal::{Condition, Goal};
use crate::moves::{Move, MoveKind, count_moves};
use crate::search::{Query, Search};

/// The version of the format of compiled challenges. Older versions must stay readable forever.
pub const CHALLENGE_FORMAT: u32 = 1;

/// A puzzle: make a cluster fail in few moves, or protect it with few changes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Challenge {
    pub id: String,
    /// Its author raises this when earlier solutions may no longer work.
    pub version: u32,
    /// The heading that it is listed under.
    pub group: String,
    /// Its place in the list.
    pub position: u16,
    /// Its short name in the list.
    pub name: String,
    /// The line below that name.
    pub summary: String,
    /// The name of its system, above the description.
    pub title: String,
    /// The headline above the stage.
    pub task: String,
    /// How its system works.
    pub about: Vec<TextSpan>,
    pub hints: Vec<Vec<TextSpan>>,
    /// Why the solution works.
    pub why: Vec<TextSpan>,
    /// The id of the lesson that explains it.
    pub lesson: Option<String>,
    pub scenario: Scenario,
    /// The moves that the player, or the search against a defence, may make.
    pub kinds: Vec<MoveKind>,
    pub task_kind: TaskKind,
}

/// What the player does.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TaskKind {
    Attack(Attack),
    Defence(Defence),
}

/// A goal to reach with moves.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Attack {
    /// The goal's conditions, each after its words.
    pub conditions: Vec<(String, Condition)>,
    /// A shortest sequence, or the best that is known.
    pub solution: Vec<Move>,
    /// Whether a search has tried every shorter sequence.
    pub is_par_proven: bool,
}

impl Attack {
    #[must_use]
    pub fn goal(&self) -> Goal {
        Goal(self.conditions.iter().map(|(_, condition)| condition.clone()).collect())
    }
}

impl Challenge {
    /// The number of moves or changes in its solution.
    #[must_use]
    pub fn par(&self) -> usize {
        match &self.task_kind {
            TaskKind::Attack(attack) => count_moves(&attack.solution),
            TaskKind::Defence(defence) => defence.solution.0.len(),
        }
    }

    /// Whether a search has ruled out every shorter solution.
    #[must_use]
    pub fn is_par_proven(&self) -> bool {
        !matches!(&self.task_kind, TaskKind::Attack(attack) if !attack.is_par_proven)
    }

    /// "Par", or "Best known" if no search has ruled out a shorter solution.
    #[must_use]
    pub fn par_name(&self) -> &'static str {
        if self.is_par_proven() { "Par" } else { "Best known" }
    }

    /// The headline for a player's solution with this many moves or changes.
    #[must_use]
    pub fn solved_headline(&self, count: usize) -> String {
        let verdict = match count.cmp(&self.par()) {
            Ordering::Less => "A new record!".to_owned(),
            Ordering::Equal if self.is_par_proven() => "That’s par.".to_owned(),
            Ordering::Equal => "That’s the best known.".to_owned(),
            Ordering::Greater => format!("{}: {}.", self.par_name(), self.par()),
        };
        format!("Solved in {}. {verdict}", self.count(count))
    }

    /// A number with the unit of its par: "3 moves", "1 change".
    #[must_use]
    pub fn count(&self, number: usize) -> String {
        let unit = if matches!(self.task_kind, TaskKind::Attack(_)) { "move" } else { "change" };
        format!("{number} {unit}{}", if number == 1 { "" } else { "s" })
    }

    /// Its solution, as links and homework write it.
    #[must_use]
    pub fn solution_text(&self) -> String {
        match &self.task_kind {
            TaskKind::Attack(attack) => Move::join(&attack.solution, &self.scenario),
            TaskKind::Defence(defence) => defence.solution.to_string(),
        }
    }

    /// Replays a solution as links and homework write it, and returns its number of moves or changes.
    ///
    /// # Errors
    /// Why it doesn't solve the challenge.
    pub fn judge(&self, answer: &str) -> Result<usize, String> {
        match &self.task_kind {
            TaskKind::Attack(attack) => {
                let arena = Arc::new(Arena::new(&self.scenario, &self.kinds).map_err(|error| error.to_string())?);
                let attempt = Attempt::replay(arena, attack.goal(), &Move::split(answer, &self.scenario)?)?;
                let moves = attempt.is_solved().then(|| count_moves(&attempt.sequence()));
                moves.ok_or_else(|| "its moves don't reach the goal".to_owned())
            }
            TaskKind::Defence(defence) => {
                let changes = Changes::parse(answer, defence, &self.scenario)?;
                defence.judge(self, &changes, true).map(|()| changes.0.len())
            }
        }
    }

    /// For each of a defence's stored attacks that can't be played, why not. Every defence survives such an attack.
    #[must_use]
    pub fn unplayable_attacks(&self) -> Vec<String> {
        let TaskKind::Defence(defence) = &self.task_kind else { return Vec::new() };
        // The proof reports a cluster that doesn't work.
        let Ok(arena) = Arena::new(&self.scenario, &self.kinds).map(Arc::new) else { return Vec::new() };
        defence.attacks.iter().filter_map(|moves| Attempt::replay(arena.clone(), Goal::never(), moves).err()).collect()
    }

    /// Checks that its solution works, and that no shorter one does unless its par is only the best known. Returns how many
    /// shorter sequences, or smaller sets of changes, were ruled out.
    ///
    /// # Errors
    /// What isn't so.
    pub fn prove(&self) -> Result<u64, String> {
        let wrong = |why: String| format!("its solution doesn't work: {why}");
        let attack = match &self.task_kind {
            TaskKind::Attack(attack) => attack,
            TaskKind::Defence(defence) => {
                defence.judge(self, &defence.solution, false).map_err(wrong)?;
                return defence.prove_par(self);
            }
        };
        let needed = self.judge(&self.solution_text()).map_err(wrong)?;
        if needed < self.par() {
            return Err(format!("its solution reaches the goal after {}: remove the rest", self.count(needed)));
        }
        let query = Query {
            scenario: self.scenario.clone(),
            kinds: self.kinds.clone(),
            goal: attack.goal(),
            uses_symmetry: false,
        };
        let depth = if attack.is_par_proven { self.par() as u8 - 1 } else { 0 };
        let findings = Search::new(query).map_err(|error| error.to_string())?.run(depth);
        match findings.found {
            Some(shorter) => Err(format!("a shorter solution works: {}", Move::join(&shorter, &self.scenario))),
            None if findings.halted > 0 => Err("some shorter sequences reach a limit of the simulator".to_owned()),
            None => Ok(findings.tried),
        }
    }
}

/// All challenges of a page, in the order of its list: `challenges/index.bin`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChallengeList {
    /// The format version: [`CHALLENGE_FORMAT`].
    pub format: u32,
    pub challenges: Vec<Challenge>,
}

impl Default for ChallengeList {
    fn default() -> Self {
        Self { format: CHALLENGE_FORMAT, challenges: Vec::new() }
    }
}

impl ChallengeList {
    /// Adds challenges, replacing those with the same id. A group stays together, at the position of its first challenge.
    pub fn add(&mut self, new: impl IntoIterator<Item = Challenge>) {
        for challenge in new {
            self.challenges.retain(|old| old.id != challenge.id);
            self.challenges.push(challenge);
        }
        let places: Vec<(String, u16)> = self.challenges.iter().map(|it| (it.group.clone(), it.position)).collect();
        let first_of =
            |group: &str| places.iter().filter(|(other, _)| other == group).map(|(_, position)| *position).min();
        netsplit_sim::base::sort_by_key(&mut self.challenges, |it| {
            (first_of(&it.group), it.group.clone(), it.position, it.id.clone())
        });
    }
}

/// The line beside the heading of a built-in group.
#[must_use]
pub fn group_summary(group: &str) -> &'static str {
    match group {
        "Lose a write" => "Get a write acknowledged, then make it disappear",
        "Surprise a reader" => "Make a read return a value that Bob doesn’t expect",
        "Break an assumption" => "Pauses, clocks and missing safety rules",
        "Defend" => "Change the settings so that the search finds nothing, while the majority still answers",
        "Combine faults" => "Well-known failures that take five moves or more",
        _ => "",
    }
}
