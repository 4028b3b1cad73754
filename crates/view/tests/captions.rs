//! The captions of whole runs are short, never empty, and omit nothing important. Five runs are compared with golden
//! files. `UPDATE_GOLDEN=1 cargo test` regenerates those; review them before committing.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::fs;
use std::path::Path;

use netsplit_check::InvariantViolation;
use netsplit_session::lesson::Scenario;
use netsplit_session::session::{AnyWorld, Session, run_scenario};
use netsplit_sim::base::{ClientId, Endpoint, NodeId, SimTime};
use netsplit_sim::sim::{Command, WorldConfig};
use netsplit_view::playback::caption::{
    CaptionSubject, Rank, TimedCaption, WORDS_MAX, candidates, latest_at, transcript,
};
use netsplit_view::playback::pace::{Pace, Speed};
use netsplit_view::text::describe::Names;
use netsplit_view::trace::index::TraceIndex;

use super::runs::{build_index, scenario, scenarios};

struct CaptionedRun {
    index: TraceIndex,
    config: WorldConfig,
    broken: Vec<InvariantViolation>,
    pace: Pace,
    until: SimTime,
}

fn story(scenario: &Scenario) -> CaptionedRun {
    let report = run_scenario(scenario, scenario.seed, scenario.until, |_| true);
    story_of(&*report.cluster, report.broken, scenario.until)
}

fn story_of(cluster: &dyn AnyWorld, broken: Vec<InvariantViolation>, until: SimTime) -> CaptionedRun {
    let mut pace = Pace::new(Speed::Story { skip_quiet: true }, SimTime::ZERO);
    // The world goes on beyond the scenario's end, as on the stage, so that its last moments can be planned.
    let mut beyond = cluster.clone_world();
    let later = SimTime(until.0 + 12_000_000);
    beyond.advance(later);
    pace.plan(&build_index(&*beyond), later);
    CaptionedRun { index: build_index(cluster), config: cluster.config().clone(), broken, pace, until }
}

/// The first screen as a visitor would use it: a partition separates two nodes and Alice from the rest.
fn home() -> CaptionedRun {
    let scenario = scenario("home");
    let mut session = Session::new(&scenario, scenario.seed).expect("the first screen runs");
    session.advance(SimTime::from_millis(3_000));
    let side = |nodes: &[u8], client| {
        let nodes = nodes.iter().map(|node| Endpoint::Node(NodeId(*node)));
        nodes.chain([Endpoint::Client(ClientId(client))]).collect()
    };
    let cut = Command::Partition { groups: vec![side(&[1, 2], 0), side(&[3, 4, 5], 1)] };
    session.apply(&cut).expect("the cut can be made");
    let until = SimTime::from_millis(7_000);
    session.advance(until);
    story_of(session.cluster(), Vec::new(), until)
}

fn lines(story: &CaptionedRun) -> Vec<TimedCaption> {
    transcript(&story.index, &Names::new(&story.config), &story.broken, &story.pace, (0, story.until))
}

#[test]
#[ignore = "slow: runs every bundled scenario"]
fn every_caption_is_short_and_says_something() {
    let mut seen = BTreeSet::new();
    for scenario in scenarios() {
        let story = story(&scenario);
        for caption in candidates(&story.index, &Names::new(&story.config), &story.broken) {
            let words = caption.text.split_whitespace().count();
            assert!((2..=WORDS_MAX).contains(&words), "{}: {words} words: {}", scenario.id, caption.text);
            assert!(caption.text.ends_with(['.', '!']) || caption.text.ends_with(" ..."), "{}", caption.text);
            seen.insert(caption.rank);
        }
    }
    let all = [
        Rank::Routine,
        Rank::Minor,
        Rank::Commit,
        Rank::Quorum,
        Rank::Leader,
        Rank::BadOutcome,
        Rank::LostWrite,
        Rank::Invariant,
    ];
    assert_eq!(seen, BTreeSet::from(all), "every rank comes up somewhere");
}

#[test]
#[ignore = "slow: runs every bundled scenario"]
fn each_caption_stays_long_enough_to_read_unless_outranked() {
    for scenario in scenarios() {
        let lines = lines(&story(&scenario));
        // The last is what the run stops at.
        for pair in lines[..lines.len().saturating_sub(1)].windows(2) {
            let words = pair[0].caption.text.split_whitespace().count() as u64;
            let is_read = pair[1].since.0 - pair[0].since.0 >= (300_000 * words).max(2_000_000);
            let is_outranked = pair[1].caption.rank > pair[0].caption.rank;
            // The caption about who is cut off stays only until the next intervention.
            let is_cut =
                (pair[0].caption.rank, pair[0].caption.subject) == (Rank::Quorum, CaptionSubject::Intervention);
            let is_over = is_cut && pair[0].caption.at < pair[1].caption.at;
            assert!(is_read || is_outranked || is_over, "{}: {:?}", scenario.id, pair);
        }
    }
}

#[test]
#[ignore = "slow: runs every bundled scenario"]
fn important_captions_are_shown_unless_an_equally_important_one_is() {
    for scenario in scenarios() {
        let story = story(&scenario);
        let lines = lines(&story);
        for caption in candidates(&story.index, &Names::new(&story.config), &story.broken) {
            let now = story.pace.screen_at(caption.at).0;
            let is_told = || lines.iter().any(|line| line.caption.text == caption.text);
            let is_near =
                |line: &&TimedCaption| (now.saturating_sub(5_000_000)..=now + 10_000_000).contains(&line.since.0);
            let is_topped = || lines.iter().filter(is_near).any(|line| line.caption.rank >= caption.rank);
            if caption.rank >= Rank::Leader {
                assert!(is_told() || is_topped(), "{}: {}", scenario.id, caption.text);
            }
        }
    }
}

#[test]
fn a_client_waiting_behind_a_partition_is_captioned_before_the_votes() {
    let lines = lines(&home());
    let cut = lines.iter().position(|line| line.caption.text.contains("cut off")).expect("the cut is told");
    let until = lines.iter().position(|line| line.caption.text.contains("timed out"));
    let between = &lines[cut + 1..until.expect("her outcome is told")];
    assert!(between[0].caption.text.ends_with("was lost on a cut link."), "{}", between[0].caption.text);
    let votes = between.iter().filter(|line| line.caption.rank == Rank::Routine).count();
    assert!(votes <= 2, "{votes} captions about votes while she waits");
}

#[test]
fn a_paused_run_shows_the_latest_caption() {
    let scenario = scenario("zombie-leader");
    let story = story(&scenario);
    let names = Names::new(&story.config);
    let text =
        |ms| latest_at(&story.index, &names, &story.broken, SimTime::from_millis(ms)).map(|caption| caption.text);
    assert_eq!(text(1), None, "nothing has happened yet");
    assert_eq!(text(1_000).as_deref(), Some("n1 and n2 were cut off: 2 of 5 isn't a majority."));
    assert_eq!(text(1_150).as_deref(), Some("Alice's write had 2 of 5 acks but needed 3."));
    assert_eq!(
        text(1_550).as_deref(),
        Some("Alice's outcome was unknown: 2 of the 3 required nodes acknowledged the write.")
    );
}

#[test]
#[expect(clippy::disallowed_methods, reason = "whether to write the files anew is asked of the environment")]
fn captions_of_five_runs_match_the_golden_files() {
    let update = std::env::var_os("UPDATE_GOLDEN").is_some();
    let mut differing = Vec::new();
    for id in ["home", "minority-cut", "zombie-leader", "first-election", "leader-isolated"] {
        let scenario = scenario(id);
        let mut text = format!("# {}: screen time, simulated time, rank, caption\n", scenario.title);
        let story = if id == "home" { home() } else { story(&scenario) };
        for line in lines(&story) {
            let screen = line.since.0 / 10_000;
            let (at, rank) = (line.caption.at.0 / 100, line.caption.rank.label());
            let (screen, at) =
                (format!("{}.{:02}", screen / 100, screen % 100), format!("{}.{:04}", at / 10_000, at % 10_000));
            writeln!(text, "{screen:>8} s {at:>9} s  {rank:<10}  {}", line.caption.text).expect("a string takes all");
        }
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("tests/golden/captions-{id}.txt"));
        if update {
            fs::write(&path, &text).expect("a golden script can be written");
        } else if fs::read_to_string(&path).unwrap_or_default() != text {
            differing.push(id);
        }
    }
    assert!(differing.is_empty(), "{differing:?} are told otherwise: UPDATE_GOLDEN=1 rewrites; read what changed");
}
