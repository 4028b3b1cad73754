//! The cost of distance: a write waits for the nearest majority, and a single-replica read for the nearest replica.

use netsplit_format as format;
use netsplit_session::lesson::round_trip;
use netsplit_session::session::run_scenario;

/// The median latency in milliseconds for a client in the same region as node `beside`.
fn median(regions: &[&str], beside: usize, system: &str, mix: &str) -> f64 {
    let source = format!(
        "id = \"far\"\ntitle = \"Far\"\nsummary = \"Far.\"\nuntil = \"60s\"\n[cluster]\nnodes = {}\nat = {regions:?}\n\
         [disk]\nsync = \"10us\"\n[system]\n{system}\n[[client]]\nname = \"Alice\"\nat = \"{}\"\ntimeout = \"5s\"\n\
         contact = \"near n{}\"\nworkload = {{ start = \"12s\", think = \"300ms\", mix = {mix} }}\n",
        regions.len(),
        regions[beside - 1],
        beside,
    );
    let transfer = if system.contains("raft") { "[[at]]\ntime = \"10s\"\ntransfer = \"n1\"\n" } else { "" };
    let scenario = format::parse((source + transfer).as_bytes(), "far", None).unwrap_or_else(|found| panic!("{found}"));
    let report = run_scenario(&scenario, 1, scenario.until, |_| true);
    assert!(report.is_safe(), "{:?}", report.broken);
    let all = report.cluster.history().latencies(report.end.time);
    assert!(all.len() > 50, "{} operations", all.len());
    all[all.len() / 2].0 as f64 / 1_000.0
}

/// The round trip to the k-th nearest other region, in milliseconds.
fn nearest(regions: &[&str], k: usize) -> f64 {
    let mut all: Vec<u64> =
        regions[1..].iter().map(|there| round_trip(regions[0], there).expect("they are in the table").0).collect();
    all.sort_unstable();
    all[k - 1] as f64 / 1_000.0
}

const RAFT: &str = "raft = { election_timeout = [\"2s\", \"4s\"], heartbeat_interval = \"1s\", pre_vote = true, leader_stickiness = true }";
const FIVE: [&str; 5] = ["virginia", "sao-paulo", "frankfurt", "singapore", "sydney"];

fn assert_close(found: f64, expected: f64, what: &str) {
    assert!((found / expected - 1.0).abs() < 0.1, "{what}: {found} ms, not {expected} ms");
}

#[test]
fn a_leader_waits_for_the_nearest_majority() {
    for regions in [&["virginia", "frankfurt", "tokyo"][..], &["tokyo", "virginia", "frankfurt"], &FIVE] {
        let found = median(regions, 1, RAFT, "{ write = 1 }");
        assert_close(found, nearest(regions, regions.len() / 2) + 1.0, &format!("a write in {regions:?}"));
    }
}

#[test]
fn leaderless_latency_follows_the_quorum_size() {
    for (count, expected) in [(1, 1.0), (2, nearest(&FIVE, 1) + 1.0), (3, nearest(&FIVE, 2) + 1.0)] {
        let writes = median(&FIVE, 1, &format!("leaderless = {{ n = 5, r = 1, w = {count} }}"), "{ write = 1 }");
        assert_close(writes, expected, &format!("a write that waits for {count}"));
        let reads = median(&FIVE, 1, &format!("leaderless = {{ n = 5, r = {count}, w = 1 }}"), "{ read = 1 }");
        assert_close(reads, expected, &format!("a read that waits for {count}"));
    }
}

#[test]
fn a_leader_read_needs_a_majority_round_trip_unless_it_holds_a_lease() {
    let majority = nearest(&FIVE, 2) + 1.0;
    for (path, expected) in [("log", majority), ("read_index", majority), ("lease", 1.0)] {
        let system = RAFT.replace("pre_vote", &format!("reads = \"{path}\", pre_vote"));
        assert_close(median(&FIVE, 1, &system, "{ read = 1 }"), expected, &format!("a read by {path}"));
    }
}

#[test]
fn a_local_backup_read_saves_the_round_trip_to_the_primary() {
    let to_primary = round_trip(FIVE[0], FIVE[2]).expect("they are in the table").0 as f64 / 1_000.0;
    for (reads, expected) in [("any_copy", 1.0), ("primary", to_primary)] {
        let system = format!("backup = {{ reads = \"{reads}\" }}");
        assert_close(median(&FIVE, 3, &system, "{ read = 1 }"), expected, &format!("a read at {reads}"));
    }
}
