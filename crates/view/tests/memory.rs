//! The memory limits hold: runs of every shape are played until they stop, and an allocator counts what they used.
//! `cargo test memory:: -- --ignored --nocapture` prints the figures.
#![expect(clippy::disallowed_types, reason = "the count of bytes for each thread is no part of any run")]

use std::alloc::{GlobalAlloc, Layout, System};
use std::cell::Cell;

use netsplit_check::Consistency;
use netsplit_released::Frozen;
use netsplit_session::lesson::Scenario;
use netsplit_session::session::{BranchId, Session, SessionOptions, run_scenario, start_world};
use netsplit_sim::base::{NodeId, SimDuration, SimTime};
use netsplit_sim::sim::{Command, MemoryLimit, MemoryUsage};
use netsplit_test_support::{files_in, root};
use netsplit_view::panels::readings::{ReadingsTracker, RunIncidents};
use netsplit_view::playback::Playback;
use netsplit_view::playback::halt_notice::halt_notice;
use netsplit_view::playback::pace::{Rate, Speed};

use super::runs::{run_to_end, scenario, scenarios};

/// The system's allocator, with a count for each thread, since tests run side by side.
struct Counting;

#[global_allocator]
static ALLOCATOR: Counting = Counting;

thread_local! {
    /// The bytes in use, and the most there have been.
    static BYTES: Cell<(i64, i64)> = const { Cell::new((0, 0)) };
}

fn add(bytes: i64) {
    let (now, peak) = BYTES.get();
    BYTES.set((now + bytes, peak.max(now + bytes)));
}

// SAFETY: every call is forwarded unchanged to the system's allocator. The provided `realloc` allocates before it
// frees, as an allocator must when a block can't grow in place.
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        add(layout.size() as i64);
        // SAFETY: the caller keeps `alloc`'s contract.
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        add(-(layout.size() as i64));
        // SAFETY: the caller keeps `dealloc`'s contract.
        unsafe { System.dealloc(pointer, layout) }
    }
}

/// The result of `work`, and the most bytes that it had in use.
fn peak_of<T>(work: impl FnOnce() -> T) -> (T, u64) {
    BYTES.set((0, 0));
    let made = work();
    (made, BYTES.get().1 as u64)
}

/// Runs that grow in different ways: a name, the number of nodes, the system and the workload.
const SHAPES: [(&str, u8, &str, &str); 14] = [
    ("heartbeats", 9, "raft = {}", "operations = 0"),
    ("one key", 5, "raft = {}", "every = '10ms'"),
    ("one node", 1, "raft = {}", "every = '1ms'"),
    ("100 keys", 5, "raft = {}", "every = '10ms', keys = 100"),
    ("new keys", 5, "raft = {}", "every = '10ms', keys = 100000, mix = { write = 1 }"),
    ("appends", 3, "raft = {}", "every = '10ms', mix = { append = 1 }"),
    ("long reads", 3, "raft = {}", "every = '10ms', mix = { append = 1, read = 1 }"),
    ("large values", 5, "raft = {}", "every = '10ms', values = { bytes = 65536 }"),
    ("backups", 3, "known = 'postgres'", "every = '10ms'"),
    ("clocks", 3, "clocked = {}", "every = '10ms'"),
    ("timestamps", 5, "known = 'cassandra'", "every = '10ms', keys = 10"),
    ("reads and siblings", 3, "known = 'dynamo'", "think = '10ms'"),
    ("blind siblings", 3, "known = 'dynamo'", "every = '10ms', mix = { write = 1 }"),
    (
        "a crowd",
        3,
        "known = 'dynamo'",
        "crowd = { people = 10000, within = '1s' }, errand = [{ write = { key = 'x', value = 'v#' } }]",
    ),
];

fn shape((_, nodes, system, workload): (&str, u8, &str, &str)) -> Scenario {
    let source = format!(
        "id = 'long'\ntitle = 'Long'\nsummary = 'It grows.'\nuntil = '24h'\ncluster = {{ nodes = {nodes} }}\n\
         system = {{ {system} }}\n[[client]]\nname = 'Alice'\nworkload = {{ start = '1s', {workload} }}\n"
    );
    netsplit_format::parse(source.as_bytes(), "long.toml", None).unwrap_or_else(|problems| panic!("{problems}"))
}

/// A fraction of the page's limit, so that the tests are quick.
const SMALL: MemoryLimit = MemoryLimit { bytes: MemoryLimit::PAGE.bytes / 4, ..MemoryLimit::PAGE };

fn session(scenario: &Scenario) -> Session {
    Session::with_options(scenario, scenario.seed, SessionOptions { memory_limit: SMALL, ..SessionOptions::default() })
        .expect("it can run")
}

/// Plays at top speed, with the statistics shown, until playback stops.
fn play_to_the_limit(scenario: &Scenario) -> Playback {
    let mut playback = Playback::new(session(scenario), Speed::Fixed(Rate::per_second(SimDuration::from_secs(100))));
    let mut readings = ReadingsTracker::default();
    playback.play();
    for _ in 0..10_000 {
        let has_ended = playback.tick(100_000).has_ended;
        readings.at_cursor(&playback);
        if has_ended {
            return playback;
        }
    }
    panic!("playback hasn't stopped at {}", playback.session().now());
}

#[test]
#[ignore = "slow: runs until the memory limit"]
fn a_run_on_the_page_stops_within_its_limit() {
    let mut too_large = Vec::new();
    for row in SHAPES {
        let scenario = shape(row);
        let (playback, peak) = peak_of(|| play_to_the_limit(&scenario));
        let cluster = playback.session().cluster();
        println!(
            "shown, {}: {} % of the limit at {}, {:?}",
            row.0,
            peak * 100 / SMALL.bytes,
            cluster.now(),
            cluster.footprint()
        );
        assert!(halt_notice(cluster).is_some_and(|text| text.contains("the page's memory limit")), "{}", row.0);
        // The session, the lookahead, the index and the checker each keep checkpoints.
        too_large.extend((peak > SMALL.bytes + 4 * SMALL.for_checkpoints()).then_some((row.0, peak)));
    }
    assert_eq!(too_large, []);
}

#[test]
#[ignore = "slow: runs until the memory limit"]
fn a_checked_run_uses_no_more_than_is_estimated() {
    let mut too_large = Vec::new();
    for row in SHAPES {
        let scenario = shape(row);
        let mut cluster = start_world(&scenario, scenario.seed);
        cluster.limit_memory(MemoryLimit { bytes: 10_000_000, usage: MemoryUsage::Checked });
        cluster.advance(scenario.until);
        let (estimate, peak) = peak_of(|| {
            let report = run_scenario(&scenario, scenario.seed, cluster.now().time, |_| true);
            let _history = report.cluster.history();
            let _incidents = RunIncidents::find(&scenario, &*report.cluster, report.end.time);
            report.cluster.satisfies(Consistency::Regular);
            report.cluster.footprint().bytes(MemoryUsage::Checked)
        });
        println!("checked, {}: {} % of the estimate, {:?}", row.0, peak * 100 / estimate, cluster.footprint());
        // As much room as 1 GB has above the native limit, less the program itself.
        too_large.extend((peak > estimate + estimate / 4).then_some((row.0, peak, estimate)));
    }
    assert_eq!(too_large, []);
}

#[test]
fn playback_stops_at_the_same_event_at_any_pace_and_can_be_rewound() {
    let scenario = scenario("explore");
    let mut played = play_to_the_limit(&scenario);
    let end = played.session().now();
    let mut sought = Playback::without_invariants(session(&scenario), Speed::Story { skip_quiet: true });
    sought.seek(Scenario::UNTIL_MAX);
    assert_eq!(sought.session().now(), end);
    sought.seek(SimTime(end.time.0 - 100_000));
    assert_eq!(halt_notice(sought.session().cluster()), None);
    sought.play();
    assert!((0..1_000).any(|_| sought.tick(100_000).has_ended), "the adaptive pace reaches the end too");
    assert_eq!(sought.session().now(), end);
    played.seek(SimTime::from_secs(10));
    played.apply(Command::Pause(NodeId(1))).expect("the past can be changed");
}

#[test]
fn old_branches_give_up_their_memory_and_come_back_the_same() {
    let mut session = session(&scenario("explore"));
    let (ends, peak) = peak_of(|| {
        let mut ends = Vec::new();
        for second in (1..=12).rev() {
            session.advance(Scenario::UNTIL_MAX);
            ends.push((session.now(), session.trace_hash()));
            session.seek(SimTime::from_secs(second));
            session.apply(Command::HealAll).expect("it opens a branch");
        }
        ends
    });
    let (_, one) = peak_of(|| self::session(&scenario("explore")).advance(Scenario::UNTIL_MAX));
    assert!(peak < 2 * one + SMALL.for_checkpoints(), "{peak} bytes for 12 branches, and {one} for one");
    session.switch_to(BranchId(3)).expect("the branch is still there");
    assert_eq!(session.now().time, SimTime::from_secs(9), "where it was left");
    assert_eq!((session.furthest().now(), session.furthest().trace_hash()), ends[3]);
    session.advance(session.now().time + SimDuration::from_secs(1));
    let before = (session.now(), session.trace_hash());
    let resumed = session.park().resume();
    assert_eq!((resumed.now(), resumed.trace_hash()), before);
    assert_eq!((resumed.furthest().now(), resumed.furthest().trace_hash()), ends[3]);
}

#[test]
#[ignore = "slow: runs every bundled scenario"]
fn every_scenario_and_interview_fits_into_the_page() {
    let mut all: Vec<Scenario> = scenarios().iter().flat_map(Scenario::per_store).collect();
    let source = std::fs::read(root().join("benches/page/bench-ten-minutes.toml")).expect("it can be read");
    all.push(netsplit_format::parse(&source, "bench", None).expect("it is valid"));
    for path in files_in("crates/interview/tests/format-2", "toml") {
        let source = std::fs::read(path).expect("it can be read");
        let question = netsplit_interview::file::parse(&source, "question", None).expect("it is valid").to_interview();
        all.extend(question.runs().map(|id| question.scenario(id).up()));
    }
    let mut sizes: Vec<(u64, &str)> =
        all.iter().map(|it| (run_to_end(it).footprint().bytes(MemoryUsage::Shown), it.id.as_str())).collect();
    sizes.sort_unstable();
    println!("the largest of {}: {:?}", sizes.len(), &sizes[sizes.len() - 6..]);
    sizes.retain(|(bytes, _)| *bytes > MemoryLimit::PAGE.bytes);
    assert_eq!(sizes, []);
}
