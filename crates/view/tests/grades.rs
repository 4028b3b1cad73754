//! The consistency grades shown to the user must match the batch checkers, and the expected results of well-known
//! scenarios.

use std::fmt::Write as _;
use std::fs;
use std::path::Path;

use netsplit_check::{Consistency, Verdict};
use netsplit_session::lesson::Scenario;
use netsplit_session::session::Session;
use netsplit_sim::base::{OpId, SimTime};
use netsplit_view::panels::readings::{Grade, ReadingsTracker};
use netsplit_view::playback::Playback;
use netsplit_view::playback::pace::Speed;

use super::runs::{scenario, scenarios};

fn playback(scenario: &Scenario) -> Playback {
    let session = Session::new(scenario, scenario.seed).expect("it can run");
    let mut playback = Playback::new(session, Speed::Story { skip_quiet: true });
    playback.seek(scenario.until);
    playback
}

fn grade(id: &str, name: &str) -> Grade {
    let grades = ReadingsTracker::default().grades(&playback(&scenario(id)));
    let found = grades.all.iter().find(|grade| grade.name == name).cloned();
    found.unwrap_or_else(|| panic!("{id} has no {name}: {grades:?}"))
}

#[test]
#[ignore = "slow: runs every bundled scenario"]
fn each_measure_says_what_the_checker_says() {
    let measures = [
        ("Atomic register", Consistency::Linearizable),
        ("Regular register", Consistency::Regular),
        ("Causal", Consistency::Causal),
        ("Elements stay", Consistency::SetFull),
        ("Counter bounds", Consistency::CounterBounds),
        ("Converges", Consistency::Convergence),
    ];
    let (mut good, mut bad, mut unknown) = (0, 0, 0);
    for scenario in scenarios() {
        let (mut playback, mut meter) = (playback(&scenario), ReadingsTracker::default());
        for part in [100, 40, 70] {
            playback.seek(SimTime(scenario.until.0 / 100 * part));
            let grades = meter.grades(&playback);
            assert_eq!(
                grades,
                ReadingsTracker::default().grades(&playback),
                "{}: what was checked before does not matter",
                scenario.id
            );
            if grades.recent_checked < grades.total_operations {
                continue;
            }
            for (name, measure) in measures {
                let Some(grade) = grades.all.iter().find(|grade| grade.name == name) else { continue };
                let what = format!("{} at {part} %: {grade:?}", scenario.id);
                match playback.session().cluster().verdict(measure) {
                    Verdict::Satisfied(()) => {
                        assert_eq!(grade.is_satisfied, Some(true), "{what}");
                        good += 1;
                    }
                    Verdict::Violated(violation) => {
                        assert_eq!(grade.is_satisfied, Some(false), "{what}");
                        let offender = grade.offender.as_ref().unwrap_or_else(|| panic!("{what}"));
                        assert_eq!(offender.op, OpId(violation.operation as u32 + 1), "{what}");
                        assert!(offender.at <= playback.session().now().time, "{what}");
                        bad += 1;
                    }
                    Verdict::Undecided(_) => {
                        assert_eq!(grade.is_satisfied, None, "{what}");
                        unknown += 1;
                    }
                }
            }
        }
    }
    assert!(good > 100 && bad > 10 && unknown > 10, "{good} good, {bad} bad, {unknown} not known");
}

#[test]
fn well_known_scenarios_get_the_expected_grades() {
    let stale = grade("no-repair", "Regular register");
    assert_eq!(stale.is_satisfied, Some(false), "{stale:?}");
    let old = grade("no-repair", "Fresh reads");
    assert_eq!(old.is_satisfied, Some(false));
    assert!(old.sentence.contains("at worst 1 acknowledged write behind"), "{}", old.sentence);
    // Regular, and yet an older value after a newer one.
    assert_eq!(grade("quorum-not-atomic", "Regular register").is_satisfied, Some(true));
    assert_eq!(grade("quorum-not-atomic", "Atomic register").is_satisfied, Some(false));
    assert_eq!(grade("quorum-write-back", "Atomic register").is_satisfied, Some(true));
    // Clock skew discards an acknowledged write, whereas siblings keep both.
    assert_eq!(grade("lww-skew", "Regular register").is_satisfied, Some(false));
    assert_ne!(grade("siblings-concurrent", "Regular register").is_satisfied, Some(false));
    assert_eq!(grade("siblings-concurrent", "Fresh reads").is_satisfied, Some(true));
}

#[test]
#[expect(clippy::disallowed_methods, reason = "whether to write the files anew is asked of the environment")]
fn grades_match_the_golden_file() {
    let mut text = String::new();
    let ids = [
        "lww-skew",
        "siblings-concurrent",
        "no-repair",
        "quorum-not-atomic",
        "cart-union",
        "cart-set",
        "zombie-leader",
    ];
    for id in ids {
        let scenario = scenario(id);
        writeln!(text, "# {}", scenario.title).expect("a string takes all");
        for grade in ReadingsTracker::default().grades(&playback(&scenario)).all {
            let word = grade.is_satisfied.map_or("not known", |is_good| if is_good { "yes" } else { "no" });
            let offender = grade.offender.map(|it| format!(" [{} at {}]", it.description, it.at)).unwrap_or_default();
            writeln!(text, "{}: {word}. {}{offender}", grade.name, grade.sentence).expect("a string takes all");
        }
    }
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/golden/grades.txt");
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        fs::write(&path, &text).expect("a golden script can be written");
    }
    let golden = fs::read_to_string(&path).unwrap_or_default();
    assert_eq!(golden, text, "UPDATE_GOLDEN=1 rewrites; read what changed");
}

/// With more operations than are rechecked each time, registers are checked incrementally from the start, and the other
/// models see only the latest operations.
#[test]
fn a_long_run_is_graded_to_its_end() {
    let mut playback = playback(&scenario("five-nodes-writing"));
    let mut meter = ReadingsTracker::default();
    let grades = meter.grades(&playback);
    assert!(grades.total_operations > 500, "{} operations", grades.total_operations);
    assert_eq!(grades.recent_checked, 400);
    let regular = grades.all.iter().find(|grade| grade.name == "Regular register").expect("it has registers");
    assert_eq!(regular.is_satisfied, Some(true), "{regular:?}");
    let fresh = grades.all.iter().find(|grade| grade.name == "Fresh reads").expect("it has registers");
    let reads = playback.trace_index().operations().iter().filter(|bar| bar.operation.update.is_read()).count();
    assert!(reads > 100 && fresh.is_satisfied == Some(true), "{reads} reads: {fresh:?}");
    let causal = grades.all.iter().find(|grade| grade.name == "Causal").expect("it has registers");
    assert_eq!(causal.is_satisfied, Some(true), "the values that the latest reads saw were written before: {causal:?}");
    // After seeking back and forth, the meter agrees with a fresh one.
    for seconds in [5, 13, 9] {
        playback.seek(SimTime::from_secs(seconds));
        assert_eq!(meter.grades(&playback), ReadingsTracker::default().grades(&playback), "at {seconds} s");
    }
}
