//! The same seed gives the same trace on every platform: these runs must have the committed hashes, and `tests/gap_filler_path.rs`
//! checks the same in a browser. `UPDATE_GOLDEN=1 cargo test` regenerates the hashes, which is right
//! only after a deliberate change to the simulation's behaviour.
#![cfg(not(target_arch = "wasm32"))]

#[path = "support/trace_hashes.rs"]
mod shared;

use shared::{EXPECTED, line, runs, straight, wandering};
use std::path::Path;

#[test]
#[expect(clippy::disallowed_methods, reason = "a person asks for new hashes through the environment")]
fn runs_have_the_committed_hashes() {
    let lines: Vec<String> = runs().iter().map(|run| line(run, straight(run))).collect();
    let found = lines.join("\n") + "\n";
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/trace_hashes.tsv");
        std::fs::write(file, found).expect("the file of hashes can be written");
        return;
    }
    assert_eq!(found, EXPECTED, "hashes changed; UPDATE_GOLDEN=1 rewrites them if that was meant");
}

#[test]
fn slices_and_jumps_change_nothing() {
    for run in runs() {
        assert_eq!(wandering(&run), straight(&run), "{} with seed {}", run.name, run.seed);
    }
}

#[test]
fn seeds_give_different_runs() {
    let mut hashes: Vec<u64> = runs().iter().map(straight).collect();
    let count = hashes.len();
    hashes.sort_unstable();
    hashes.dedup();
    assert_eq!(hashes.len(), count);
}
