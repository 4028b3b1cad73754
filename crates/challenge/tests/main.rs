//! Tests the search against a naive enumeration, the known failures and the databases' cards, and proves the built-in challenges.

mod attempts;
mod databases;
mod files;
mod hard;
mod ladder;
mod marks;
mod naive;
mod products;
mod results;
mod saved;
mod search;
mod symmetry;

use std::sync::Arc;

use netsplit_challenge::search::{Query, Search};
use netsplit_challenge::{Attempt, Challenge, Goal, Move, MoveKind};
use netsplit_session::lesson::Scenario;

/// Two clients that compete for a lock, and save nothing.
const HOLDERS: &str = r#"client = [
  { name = "Alice", holder = { start = "1s", renews_every = "3s" } },
  { name = "Bob", holder = { start = "2s", renews_every = "3s" } },
]"#;

/// A scenario with these keys, and three nodes unless they say otherwise.
fn cluster(system: &str) -> Scenario {
    netsplit_families::install();
    let nodes = if system.contains("cluster") { "" } else { "cluster = { nodes = 3 }" };
    let text = format!("id = \"a\"\ntitle = \"A\"\nsummary = \"A\"\nuntil = \"10s\"\n{nodes}\n{system}");
    netsplit_format::parse(text.as_bytes(), "cluster", None).unwrap_or_else(|problems| panic!("{problems}"))
}

fn database(id: &str) -> Scenario {
    netsplit_test_assets::known_systems().iter().find(|it| it.id == id).expect("it is built in").scenario()
}

fn challenge(id: &str) -> Challenge {
    netsplit_test_assets::challenges().into_iter().find(|it| it.id == id).expect("it is built in")
}

fn search_of(scenario: &Scenario, goal: impl Into<Goal>, uses_symmetry: bool) -> Arc<Search> {
    let query = Query { scenario: scenario.clone(), kinds: MoveKind::ALL.to_vec(), goal: goal.into(), uses_symmetry };
    Search::new(query).unwrap_or_else(|error| panic!("{}: {error}", scenario.id))
}

/// Plays moves that are written as in links.
fn play(scenario: &Scenario, goal: impl Into<Goal>, moves: &str) -> Attempt {
    let search = search_of(scenario, goal, true);
    let moves = Move::split(moves, &search.arena.scenario).expect("they are moves");
    Attempt::replay(search.arena.clone(), search.query.goal.clone(), &moves).expect("they can be played")
}
