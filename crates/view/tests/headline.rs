//! The sentence that leads the readings, on real runs: it names the worst that has happened, and is never good news while something
//! is lost.

use netsplit_check::{Consistency, Facts, Verdict};
use netsplit_session::lesson::Scenario;
use netsplit_session::session::Session;
use netsplit_sim::base::{NodeId, SimTime};
use netsplit_view::pace::Speed;
use netsplit_view::playback::Playback;
use netsplit_view::readings::{Meter, Readers, Readings, Tone, WINDOW};

use super::runs::{scenario, scenarios};

fn playback(scenario: &Scenario) -> Playback {
    let session = Session::new(scenario, scenario.seed).expect("it can run");
    Playback::new(session, Speed::Story { skip_quiet: true })
}

fn at_end(id: &str) -> Readings {
    let scenario = scenario(id);
    let mut playback = playback(&scenario);
    playback.seek(scenario.until);
    Meter::default().read(&playback)
}

#[test]
fn the_worst_leads_whatever_else_there_is() {
    let (mut tones, mut unread, mut together) = (Vec::new(), 0, 0);
    for scenario in scenarios() {
        let mut playback = playback(&scenario);
        for step in 1..=8 {
            playback.seek(SimTime(scenario.until.0 * step / 8));
            let all = Meter::default().read(&playback);
            let what = format!("{}, {step} of 8: {:?}", scenario.id, all.headline);
            let verdict = playback.session().cluster().verdict(Consistency::Linearizable);
            let is_broken = all.has_lost() || !all.promises.rules.is_empty();
            let tone = all.headline.tone;
            assert_eq!(tone == Tone::Broken, is_broken, "{what}");
            if !is_broken && matches!(verdict, Verdict::Violated(_)) {
                // Several versions at once are an answer that is not clear, and not wrong.
                assert!(tone == Tone::Wrong || all.headline.words.contains(" and "), "{what}");
            } else if tone > Tone::Wrong {
                let is_unclear = !all.untold.unknown.is_empty() || waits_long(&all) || all.leaders.wanted.is_some();
                assert_eq!(tone == Tone::Unclear, is_unclear, "{what}");
            }
            if tone == Tone::Wrong {
                // Answers that only together are impossible blame nobody.
                let is_together = all.headline.words.starts_with("No single copy");
                assert_eq!(is_together, all.wrong.is_empty(), "{what}");
                together += usize::from(is_together);
            }
            if tone == Tone::Good {
                assert_eq!(all.readers, Readers::Some, "{what}");
            }
            unread += usize::from(all.readers == Readers::NoneSince);
            tones.push(tone);
        }
    }
    for tone in [Tone::Broken, Tone::Wrong, Tone::Unclear, Tone::Plain, Tone::Good] {
        let count = tones.iter().filter(|it| **it == tone).count();
        assert!(count > 10, "{tone:?} leads {count} times");
    }
    assert!(together > 0, "no answers that do not fit together");
    assert!(unread > 3, "a loss that nobody has seen: {unread} times");
}

fn waits_long(all: &Readings) -> bool {
    all.untold.waiting.iter().any(|waiting| all.now.since(waiting.since) > WINDOW)
}

/// What the checker of whole histories finds lost in the end was told by then.
#[test]
fn no_lost_write_is_passed_over() {
    let mut lost = 0;
    for scenario in scenarios() {
        let mut playback = playback(&scenario);
        playback.seek(scenario.until);
        let verdict = playback.session().cluster().verdict(Consistency::AcknowledgedWrites);
        if matches!(verdict, Verdict::Violated(_)) {
            let headline = Meter::default().read(&playback).headline;
            assert!(headline.tone <= Tone::Wrong, "{}: {headline:?}", scenario.id);
            lost += 1;
        }
    }
    assert!(lost > 3, "only {lost}");
}

#[test]
fn each_case_has_a_sentence_of_its_own() {
    let cases = [
        ("lww-concurrent", Tone::Broken, "Lost: Alice's x = \"a\", though Alice was told ok"),
        ("failover-loses-write", Tone::Broken, "Lost: Alice's x = 1, though Alice was told ok"),
        ("tombstone-returns", Tone::Broken, "Undone: Alice's deletion of x, though Alice was told ok"),
        ("stale-read", Tone::Broken, "Rule broken: R12 read safety"),
        ("follower-read", Tone::Wrong, "Wrong answer: Bob was told x = 1, which had been replaced"),
        ("siblings-concurrent", Tone::Unclear, "Alice was told x = \"a\" and \"b\""),
        ("zombie-leader", Tone::Unclear, "2 requests by Alice got no clear answer"),
        ("first-election", Tone::Plain, "Nobody has asked anything yet"),
        ("crash-and-return", Tone::Plain, "Nobody has read yet"),
        ("chain-sticky", Tone::Plain, "Every request was refused"),
        ("quorums-meet", Tone::Good, "Every answer was right"),
    ];
    for (id, tone, words) in cases {
        let headline = at_end(id).headline;
        assert_eq!((headline.tone, headline.words.as_str()), (tone, words), "{id}");
    }
}

/// A broken rule says what came of it for people.
#[test]
fn a_broken_rule_names_the_wrong_answer() {
    let detail = at_end("stale-read").headline.detail;
    assert!(detail.starts_with("Wrong answer: "), "{detail}");
}

/// Somebody who has just asked is not yet left without an answer.
#[test]
fn who_waits_is_named_after_a_second() {
    let scenario = scenario("copies-to-all");
    let mut playback = playback(&scenario);
    let mut at = |ms| {
        playback.seek(SimTime::from_millis(ms));
        Meter::default().read(&playback).headline.words
    };
    // Alice asks at 2 s, and is answered when n3 is back.
    assert_eq!(at(2_900), "Nobody has been answered yet");
    assert_eq!(at(3_100), "Alice still waits for an answer");
}

/// Where failover is by hand, a cluster without a primary waits for an order, also while a server stands that cannot win.
#[test]
fn who_has_to_be_made_the_leader_is_named() {
    let scenario = scenario("failover-longest-log");
    let mut playback = playback(&scenario);
    let mut at = |seconds| {
        playback.seek(SimTime::from_secs(seconds));
        Meter::default().read(&playback)
    };
    for (seconds, case) in [(3, "n1 is down"), (6, "n3 was told to lead, and n2 refuses")] {
        let Readings { headline, leaders, .. } = at(seconds);
        assert_eq!(leaders.wanted, Some(NodeId(2)), "{case}");
        assert!(headline.words.starts_with("Nobody leads"), "{case}: {headline:?}");
        assert!(headline.detail.contains("Click n2") && headline.detail.contains("Make it the leader"), "{headline:?}");
    }
    for seconds in [1, 9] {
        assert_eq!(at(seconds).leaders.wanted, None, "somebody leads");
    }
}
