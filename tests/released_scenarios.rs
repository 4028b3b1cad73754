//! A released scenario never changes under its id, because share links name it. `released_scenarios.tsv` pins the trace hash of
//! each one. `UPDATE_GOLDEN=1` appends the scenarios that are missing, and never rewrites or removes a line.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use netsplit_session::session::start_world;

/// The trace hash of each bundled scenario with its own seed, by id and by the number of its store.
fn hashes() -> BTreeMap<String, String> {
    let mut hashes = BTreeMap::new();
    for scenario in netsplit_test_assets::scenarios() {
        for (number, store) in scenario.per_store().iter().enumerate() {
            let mut cluster = start_world(store, store.seed);
            cluster.advance(store.until);
            hashes.insert(format!("{}\t{number}", scenario.id), format!("{:016x}", cluster.trace_hash()));
        }
    }
    hashes
}

#[test]
fn released_scenarios_keep_their_trace_hashes() {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released_scenarios.tsv");
    let pinned = fs::read_to_string(&file).expect("the pinned hashes are there");
    let mut unpinned = hashes();
    let mut changed = Vec::new();
    for line in pinned.lines() {
        let (key, hash) = line.rsplit_once('\t').expect("a line has an id, a store and a hash");
        if unpinned.remove(key).as_deref() != Some(hash) {
            changed.push(key.replace('\t', ", store "));
        }
    }
    assert!(
        changed.is_empty(),
        "these released scenarios changed or are gone; give a changed one a new id: {changed:?}"
    );
    let new_lines: String = unpinned.iter().map(|(key, hash)| format!("{key}\t{hash}\n")).collect();
    if netsplit_test_support::updates_golden() {
        fs::write(file, pinned + &new_lines).expect("the pinned hashes can be written");
    } else {
        assert!(new_lines.is_empty(), "these scenarios are not pinned yet; UPDATE_GOLDEN=1 adds them:\n{new_lines}");
    }
}
