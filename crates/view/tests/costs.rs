//! Request costs over whole runs: the figures at any moment match the history up to it, however the cursor got there.

use netsplit_format as format;
use netsplit_session::lesson::Scenario;
use netsplit_session::session::Session;
use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_view::panels::readings::{CostMetric, CostReport, ReadingsTracker};
use netsplit_view::playback::Playback;
use netsplit_view::playback::pace::Speed;

use super::runs::{scenario, scenarios};

fn playback(scenario: &Scenario) -> Playback {
    let session = Session::new(scenario, scenario.seed).expect("it can run");
    Playback::new(session, Speed::Story { skip_quiet: true })
}

/// The costs of the history before the cursor, counted at once.
fn whole(playback: &Playback) -> CostReport {
    let session = playback.session();
    CostReport::from_history(session.scenario(), &session.cluster().history(), session.now().time)
}

fn ms(ms: u64) -> Option<SimDuration> {
    Some(SimDuration::from_millis(ms))
}

#[test]
#[ignore = "slow: runs every bundled scenario"]
fn the_costs_are_those_of_the_whole_history_wherever_the_cursor_comes_from() {
    let (mut stale, mut refused) = (0, 0);
    for scenario in scenarios() {
        let (mut playback, mut meter) = (playback(&scenario), ReadingsTracker::default());
        for part in [10, 50, 30, 100, 70] {
            playback.seek(SimTime(scenario.until.0 * part / 100));
            let costs = meter.costs(&playback);
            assert_eq!(costs, whole(&playback), "{} at {part} %", scenario.id);
            stale += costs.overall.staleness.lag.count;
            refused += costs.overall.rejected;
        }
    }
    assert!(stale > 50 && refused > 10, "{stale} stale reads, {refused} refused requests");
}

/// Bob reads at n3, which is cut off and holds what was there before both writes.
#[test]
fn a_stale_read_is_behind_by_the_age_of_the_newest_write_that_it_missed() {
    let source = "id = \"late\"\ntitle = \"Late\"\nsummary = \"Late.\"\nuntil = \"5s\"\ndata = { x = 0 }\n\
        [cluster]\nnodes = 3\n[disk]\nsync = \"0us\"\n\
        [network]\nbetween_nodes = { delay = \"1ms\" }\nto_clients = { delay = \"1ms\" }\n\
        [system.leaderless]\nr = 1\nw = 1\nread_fanout = \"quorum\"\n\
        [[client]]\nname = \"Ann\"\ncontact = \"n1\"\n[[client]]\nname = \"Bob\"\ncontact = \"n3\"\n\
        [[at]]\ntime = \"1s\"\npartition = [[\"n1\", \"n2\", \"Ann\"], [\"n3\", \"Bob\"]]\n\
        [[at]]\ntime = \"2s\"\ninvoke = { client = \"Ann\", write = { key = \"x\", value = 1 } }\n\
        [[at]]\ntime = \"3s\"\ninvoke = { client = \"Ann\", write = { key = \"x\", value = 2 } }\n\
        [[at]]\ntime = \"4s\"\ninvoke = { client = \"Bob\", read = \"x\" }\n";
    let late = format::parse(source.as_bytes(), "late", None).unwrap_or_else(|found| panic!("{found}"));
    let mut playback = playback(&late);
    playback.seek(late.until);
    let costs = ReadingsTracker::default().costs(&playback);
    let stale = costs.overall.staleness;
    assert_eq!((stale.reads, stale.lag.count), (1, 1));
    // A request takes 1 ms each way, so the writes were acknowledged at 2.002 s and 3.002 s.
    assert_eq!(stale.lag.median, ms(998));
    assert_eq!(stale.lag.max, ms(998));
    assert_eq!(stale.max_out_of_date, ms(1_998), "its value had been replaced when the first of them was confirmed");
    assert_eq!((costs.overall.write_latency.median, costs.overall.read_latency.median), (ms(2), ms(2)));
    let whose: Vec<(&str, usize)> =
        costs.breakdown.iter().map(|it| (it.label.as_str(), it.staleness.lag.count)).collect();
    assert_eq!(whose, [("Alice", 0), ("Bob", 1)]);
}

#[test]
fn a_pending_request_counts_with_its_age_and_not_as_rejected() {
    let mut playback = playback(&scenario("zombie-leader"));
    let mut at = |ms| {
        playback.seek(SimTime::from_millis(ms));
        ReadingsTracker::default().costs(&playback).overall
    };
    let waiting = at(1_300);
    assert_eq!((waiting.completed, waiting.pending, waiting.rejected, waiting.unknown), (0, 1, 0, 0));
    assert_eq!(waiting.write_latency.median.map(|age| age.0 / 1_000), Some(200), "invoked at 1.1 s");
    assert_eq!(waiting.metric_value(CostMetric::TimeoutRate), None, "it is too early to say");
    let told = at(3_000);
    assert_eq!((told.rejected, told.unknown), (0, 2), "she does not know, and nobody has refused");
}
