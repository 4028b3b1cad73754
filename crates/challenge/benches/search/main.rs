//! Sequences a second of the search and of the naive enumeration, on one thread and in one run:
//! `cargo bench -p netsplit-challenge`.

#[path = "../../tests/naive.rs"]
mod naive;

use std::hint::black_box;

use netsplit_challenge::search::{Part, PartRun, Query, Search, USUAL_DEPTH};
use netsplit_challenge::{Failure, MoveKind};

#[expect(clippy::disallowed_types, reason = "a benchmark measures real time")]
type WallClock = std::time::Instant;

/// The naive enumeration plays only one in so many sequences.
const SAMPLE: usize = 50;

fn main() {
    let known = netsplit_test_assets::known_systems();
    println!(
        "{:12} {:>9} {:>9} {:>9} {:>9} {:>11}",
        "depth 3", "sequences", "a second", "naive", "a second", "total ratio"
    );
    for id in ["etcd", "mongodb", "cassandra", "spanner", "dynamo"] {
        let scenario = known.iter().find(|it| it.id == id).expect("it is built in").scenario();
        let query =
            Query { scenario, kinds: MoveKind::ALL.to_vec(), goal: Failure::LostWrite.into(), uses_symmetry: true };
        let search = Search::new(query).expect("it works");
        let (started, mut tried) = (WallClock::now(), 0);
        for index in 0..search.part_count(USUAL_DEPTH) {
            let mut run = PartRun::new(search.clone(), Part { depth: USUAL_DEPTH, index });
            while run.step() {
                run.findings.found = None;
            }
            tried += run.findings.tried;
        }
        let seconds = started.elapsed().as_secs_f64();
        let all = naive::sequences(&search.arena, USUAL_DEPTH);
        let started = WallClock::now();
        let sampled = all
            .iter()
            .step_by(SAMPLE)
            .map(|it| black_box(naive::failures(&search.arena, it)))
            .fold(0_u32, |count, _| count + 1);
        let naive_rate = f64::from(sampled) / started.elapsed().as_secs_f64();
        let ratio = all.len() as f64 / naive_rate / seconds;
        println!("{id:12} {tried:9} {:9.0} {:9} {naive_rate:9.0} {ratio:11.0}", tried as f64 / seconds, all.len());
    }
}
