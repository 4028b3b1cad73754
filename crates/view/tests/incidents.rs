//! The incidents of whole runs, which the command line reports, against the page's figures and the history checker.

use netsplit_check::Consistency;
use netsplit_session::session::Session;
use netsplit_sim::protocol::Update;
use netsplit_view::panels::readings::{ReadingsTracker, RunIncidents};
use netsplit_view::panels::scoreboard::Score;
use netsplit_view::playback::Playback;
use netsplit_view::playback::pace::Speed;

use super::runs::{run_to_end, scenarios};

/// A run that loses one write, and whose last read, at the deposed primary, misses another.
const ENDS_WITH_A_STALE_READ: &str = "two-coasts";

#[test]
#[ignore = "slow: runs every bundled scenario"]
fn the_page_counts_the_same_lost_writes_and_all_that_the_checker_finds() {
    let mut checked = 0;
    for scenario in scenarios() {
        let session = Session::new(&scenario, scenario.seed).expect("it can run");
        let mut playback = Playback::new(session, Speed::Story { skip_quiet: true });
        playback.seek(scenario.until);
        let score = Score::at_cursor(&playback, &ReadingsTracker::default().at_cursor(&playback));
        let cluster = run_to_end(&scenario);
        let lost = RunIncidents::find(&scenario, &*cluster, scenario.until).lost_writes;
        let counted = score.lost_writes.count..=score.lost_writes.count + score.writes_at_risk;
        assert!(counted.contains(&lost.len()), "{}: {score:?} against {lost:?}", scenario.id);

        let verdict = cluster.verdict(Consistency::AcknowledgedWrites);
        let is_explained = (lost.is_empty() || scenario.id == ENDS_WITH_A_STALE_READ) && score.stale_reads.count > 0;
        // The checker can't tell a lost write from a stale last read, and the page can.
        if let Some(violation) = verdict.violation().filter(|_| !is_explained) {
            let history = cluster.history();
            for at in violation.against.iter().chain([&violation.operation]) {
                let write = &history.operations()[*at];
                // A sum doesn't tell which additions it lacks, so for those only the count can agree.
                let is_addition = matches!(write.operation.update, Update::Add(_));
                let is_counted =
                    lost.iter().any(|it| it.op == write.id) || is_addition && lost.len() > violation.against.len();
                assert!(is_counted, "{}: {write:?} is not in {lost:?}", scenario.id);
            }
            checked += 1;
        }
    }
    assert!(checked > 8, "only {checked}");
}
