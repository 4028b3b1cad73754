//! Challenges in which the player changes settings, and the search attacks them.

use std::fmt;
use std::sync::Arc;

use netsplit_guide::settings::{SettingField, protocol_sections};
use netsplit_session::lesson::Scenario;
use netsplit_sim::base::{NodeId, NodeSet};
use serde::{Deserialize, Serialize};

use crate::arena::{Arena, READER, WRITER};
use crate::attempt::Attempt;
use crate::challenge::Challenge;
use crate::goal::{Failure, pending};
use crate::moves::{Move, MoveKind};
use crate::position::Position;
use crate::remedy::value_in_words;
use crate::search::{Query, Search, USUAL_DEPTH};

/// Failures to prevent, and the settings that may be changed to that end.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Defence {
    pub failures: Vec<Failure>,
    /// The keys of the settings.
    pub settings: Vec<String>,
    /// Sequences that the settings must survive besides the search, because they are longer than its depth.
    pub attacks: Vec<Vec<Move>>,
    pub solution: Changes,
}

/// Settings by key, each with a value that differs from the challenge's own.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Changes(pub Vec<(String, String)>);

/// As links and homework write them: "r=2,w=2".
impl fmt::Display for Changes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.iter().map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>().join(","))
    }
}

/// The protocol's settings that have a key in files.
pub(crate) fn fields(scenario: &Scenario) -> impl Iterator<Item = SettingField> + use<> {
    protocol_sections(&scenario.system).into_iter().flat_map(|(_, fields)| fields).filter(|it| !it.key().is_empty())
}

/// A scenario with another value of one setting, if it can run.
pub(crate) fn with_value(scenario: &Scenario, field: SettingField, value: &str) -> Option<Scenario> {
    let mut changed = scenario.clone();
    field.set(&mut changed, value).ok()?;
    changed.problems().is_empty().then_some(changed)
}

/// A setting that a defence offers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    pub field: SettingField,
    /// Each value as it is entered, and in words.
    pub values: Vec<(String, String)>,
}

impl Offer {
    /// `None` unless the protocol has a setting with this key and with only a few values.
    #[must_use]
    pub fn of(key: &str, scenario: &Scenario) -> Option<Self> {
        let field = fields(scenario).find(|it| it.key() == key)?;
        let named = |value: String| with_value(scenario, field, &value).map(|it| (value, value_in_words(field, &it)));
        let values: Vec<_> = field.possible_values().into_iter().filter_map(named).collect();
        (values.len() > 1).then_some(Self { field, values })
    }

    /// The setting's name. In a challenge, "Hints" would be taken for the challenge's own.
    #[must_use]
    pub fn name(&self) -> String {
        if self.field.key() == "hinted_handoff" { "Hinted handoff".to_owned() } else { self.field.name() }
    }
}

impl Changes {
    /// Sets one setting, which is no change if that is the challenge's own value.
    pub fn set(&mut self, field: SettingField, value: &str, original: &Scenario) {
        self.0.retain(|(key, _)| key != field.key());
        self.0.extend((field.get(original) != value).then(|| (field.key().to_owned(), value.to_owned())));
        netsplit_sim::base::sort(&mut self.0);
    }

    /// Reads changes as they are displayed.
    ///
    /// # Errors
    /// Which of them the defence doesn't offer.
    pub fn parse(text: &str, defence: &Defence, original: &Scenario) -> Result<Self, String> {
        let (mut changes, offers) = (Self::default(), defence.offers(original));
        for part in text.split(',').filter(|part| !part.trim().is_empty()) {
            let (key, value) = part.split_once('=').map_or((part, ""), |(key, value)| (key.trim(), value.trim()));
            let offer =
                offers.iter().find(|it| it.field.key() == key).ok_or("it changes a setting that isn't offered")?;
            if offer.values.iter().all(|(other, _)| other != value) {
                let all: Vec<&str> = offer.values.iter().map(|(value, _)| value.as_str()).collect();
                return Err(format!("`{key}` must be one of {}", all.join(", ")));
            }
            changes.set(offer.field, value, original);
        }
        Ok(changes)
    }

    /// The scenario with these changes. It may be unable to run, if they contradict each other.
    #[must_use]
    pub fn applied_to(&self, original: &Scenario) -> Scenario {
        let mut scenario = original.clone();
        for (key, value) in &self.0 {
            fields(original).find(|it| it.key() == key).map(|field| field.set(&mut scenario, value));
        }
        scenario
    }
}

/// Why settings are no defence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Breach {
    /// These moves cause the failure.
    Failure(Failure, Vec<Move>),
    /// With one node isolated, the others don't serve the request that these moves end with.
    Unavailable(Vec<Move>),
}

/// Why an attack no longer causes its failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Protection {
    WriteUnacknowledged,
    WriteKept,
    ReadUnserved,
    ReadNotStale,
}

/// Plays an attack that broke other settings, and waits for the requests that it leaves pending. `None` if it can't be played, or
/// still causes the failure.
#[must_use]
pub fn replay_failed_attack(arena: Arc<Arena>, failure: Failure, moves: &[Move]) -> Option<(Attempt, Protection)> {
    let mut attempt = Attempt::replay(arena, failure.into(), moves).ok()?;
    if pending(attempt.session().cluster().tally(None)) > 0 && attempt.refusal(Move::Wait).is_none() {
        attempt.play(Move::Wait).ok()?;
    }
    let has_succeeded = |client| attempt.session().cluster().tally(Some(client)).ok > 0;
    let protection = match failure {
        _ if attempt.is_solved() => return None,
        Failure::LostWrite | Failure::StaleRead if !has_succeeded(WRITER) => Protection::WriteUnacknowledged,
        Failure::LostWrite => Protection::WriteKept,
        Failure::StaleRead if has_succeeded(READER) => Protection::ReadNotStale,
        Failure::StaleRead => Protection::ReadUnserved,
        Failure::TwoValues | Failure::TwoHolders => return None,
    };
    Some((attempt, protection))
}

impl Defence {
    #[must_use]
    pub fn offers(&self, original: &Scenario) -> Vec<Offer> {
        self.settings.iter().filter_map(|key| Offer::of(key, original)).collect()
    }

    /// The checks that need no search: the stored attacks, and whether the majority stays available.
    #[must_use]
    pub fn quick_breach(&self, arena: &Arc<Arena>) -> Option<Breach> {
        let breaks = |failure: Failure, attack: &Vec<Move>| {
            let attempt = Attempt::replay(arena.clone(), failure.into(), attack).ok().filter(Attempt::is_solved)?;
            Some(Breach::Failure(failure, attempt.sequence()))
        };
        let mut attacks = self.failures.iter().flat_map(|failure| self.attacks.iter().map(|attack| (*failure, attack)));
        attacks.find_map(|(failure, attack)| breaks(failure, attack)).or_else(|| outage(arena).map(Breach::Unavailable))
    }

    /// Runs all checks on this thread.
    ///
    /// # Errors
    /// Why the changes are no defence.
    pub fn judge(&self, challenge: &Challenge, changes: &Changes, uses_symmetry: bool) -> Result<(), String> {
        let scenario = changes.applied_to(&challenge.scenario);
        let arena = Arc::new(Arena::new(&scenario, &challenge.kinds).map_err(|error| error.to_string())?);
        let search = |failure: &Failure| {
            let query = Query {
                scenario: scenario.clone(),
                kinds: challenge.kinds.clone(),
                goal: (*failure).into(),
                uses_symmetry,
            };
            Some(Breach::Failure(*failure, Search::new(query).ok()?.run(USUAL_DEPTH).found?))
        };
        match self.quick_breach(&arena).or_else(|| self.failures.iter().find_map(search)) {
            None => Ok(()),
            Some(Breach::Failure(failure, moves)) => {
                Err(format!("{} causes a {}", Move::join(&moves, &scenario), failure.noun()))
            }
            Some(Breach::Unavailable(moves)) => {
                Err(format!("the majority doesn't serve {}", Move::join(&moves, &scenario)))
            }
        }
    }

    /// Every set of at most `most` changes.
    #[must_use]
    pub fn all_changes(&self, original: &Scenario, most: usize) -> Vec<Changes> {
        let mut all = vec![Changes::default()];
        for Offer { field, values } in self.offers(original) {
            let others: Vec<&String> =
                values.iter().map(|(value, _)| value).filter(|it| **it != field.get(original)).collect();
            for at in 0..all.len() {
                for value in others.iter().filter(|_| all[at].0.len() < most).collect::<Vec<_>>() {
                    let mut changes = all[at].clone();
                    changes.set(field, value, original);
                    all.push(changes);
                }
            }
        }
        all
    }

    /// Checks that no smaller set of changes passes the page's checks, and returns how many there are.
    pub(crate) fn prove_par(&self, challenge: &Challenge) -> Result<u64, String> {
        let smaller = self.all_changes(&challenge.scenario, challenge.par() - 1);
        match smaller.iter().find(|changes| self.judge(challenge, changes, true).is_ok()) {
            Some(changes) if changes.0.is_empty() => {
                Err("the search finds no failure even without a change".to_owned())
            }
            Some(changes) => Err(format!("fewer changes work too: {changes}")),
            None => Ok(smaller.len() as u64),
        }
    }
}

/// Isolates each node in turn, and waits. Returns the moves up to a write or a read that none of the other nodes then serves.
pub(crate) fn outage(arena: &Arena) -> Option<Vec<Move>> {
    // A cluster of two has no majority without both.
    let can_spare_one =
        arena.nodes().len() > 2 && [MoveKind::Write, MoveKind::Read].iter().all(|it| arena.kinds.contains(it));
    arena.nodes().iter().filter(|_| can_spare_one).find_map(|isolated| {
        let mut position = Position::start(arena);
        position.play(arena, Move::Partition(NodeSet::EMPTY.with(isolated)));
        position.play(arena, Move::Wait);
        let others = arena.nodes().without(isolated);
        let unserved = |request: fn(NodeId) -> Move| {
            let tries = others.iter().map(|node| {
                let mut after = position.clone();
                after.play(arena, request(node));
                after.play(arena, Move::Wait);
                after
            });
            let tries: Vec<Position> = tries.collect();
            let served = |it: &Position| it.world.tally(Some(WRITER)).ok + it.world.tally(Some(READER)).ok > 0;
            // A redirect to the leader is no outage, so show a request that timed out if there is one.
            let shown = tries.iter().find(|it| it.world.tally(None).unknown > 0).or(tries.first());
            shown.filter(|_| !tries.iter().any(served)).map(|it| it.played.clone())
        };
        unserved(Move::Write).or_else(|| unserved(Move::Read))
    })
}
