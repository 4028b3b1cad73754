//! Backward compatibility for format 2 questions, both source and compiled: their claims still hold, their runs are short,
//! and their pictures match their counts.

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;

use netsplit_interview::{
    Attempt, BusinessMetric, Interview, InterviewPhase, Interviews, NEEDS, QuestionList, RunId, SCREEN_TIME_MAX, file,
};
use netsplit_test_support::{files_in, root};
use netsplit_view::playback::Playback;
use netsplit_view::playback::pace::Speed;

pub(super) fn questions() -> Vec<Interview> {
    let parse = |path: &PathBuf| {
        let source = fs::read(path).expect("a question can be read");
        let id = path.file_stem().and_then(|stem| stem.to_str());
        let parsed = file::parse(&source, &path.display().to_string(), id);
        parsed.unwrap_or_else(|problems| panic!("{problems}")).to_interview()
    };
    files_in("crates/interview/tests/format-2", "toml").iter().map(parse).collect()
}

fn named(id: &str) -> Interview {
    questions().into_iter().find(|it| it.id == id).expect("it is in the folder")
}

#[test]
#[ignore = "slow: plays every design of the questions"]
fn every_design_matches_its_description_and_its_picture() {
    for question in questions() {
        let proof = question.prove(|id, played| {
            let (place, counts) = (question.name_of(id), played.counts);
            let dots = played.user_dots_at(played.playback_range().1, &question.tasks[id.task].words);
            let of = |class: &str| dots.kinds.iter().find(|(it, ..)| *it == class).map_or(0, |(_, count, _)| *count);
            let points: usize = dots.kinds.iter().map(|(.., path)| path.matches('M').count()).sum();
            assert_eq!(points, played.people.len(), "{place}: a dot for each person");
            for count in [
                BusinessMetric::Twice,
                BusinessMetric::Lost,
                BusinessMetric::Stale,
                BusinessMetric::Away,
                BusinessMetric::Unclear,
            ] {
                assert_eq!(of(count.word()), counts.of(count), "{place}: {count:?}");
            }
            assert_eq!(counts.done + counts.away + counts.unclear, points as u64, "{place}");
        });
        assert!(proof.is_good(), "{}: {:#?}", question.id, proof.refuted);
    }
}

#[test]
#[ignore = "slow: plays every design of the questions"]
fn every_run_is_over_within_its_time_on_screen() {
    const FRAME: u64 = 100_000;
    // The clock holds while a merge is worked out, which a run's time on screen doesn't include. This is enough for two.
    const MERGES_US: u64 = 8_500_000;
    for question in questions() {
        for id in question.runs() {
            let played = question.play(id);
            let (begins, ends) = played.playback_range();
            let session = played.start_session().expect("it can run");
            let mut playback = Playback::without_invariants(session, Speed::Story { skip_quiet: true });
            playback.seek(begins);
            playback.set_schedule(played.parts(), Vec::new());
            playback.stop_at(Some(ends));
            playback.play();
            let (mut moving, mut held) = (1, 0);
            while moving + held <= 2 * (SCREEN_TIME_MAX.0 + MERGES_US) / FRAME && !playback.tick(FRAME).has_ended {
                *(if playback.held_for().is_some() { &mut held } else { &mut moving }) += 1;
            }
            let place = format!("{}, {}", question.id, question.name_of(id));
            assert!((15..=SCREEN_TIME_MAX.0 / FRAME + 2).contains(&moving), "{place}: {moving} frames");
            assert!(held * FRAME <= MERGES_US, "{place}: held for {held} frames");
            assert_eq!(playback.session().now().time, ends, "{place}");
        }
    }
}

#[test]
fn a_thousand_users_competing_for_one_seat_are_all_simulated() {
    let question = named("concert-seats");
    let played = question.play(question.run_named("take: strong, cas, direct").expect("it is a design"));
    assert_eq!(question.estimates[0].is, 1_000.0);
    assert_eq!((played.people.len(), played.counts.done, played.counts.away), (1_001, 1, 999), "with Alice");
}

#[test]
fn every_design_gets_follow_ups_and_they_vary_by_design() {
    for question in questions().into_iter().filter(|it| !it.is_exercise) {
        let mut attempts = vec![Attempt::default()];
        for &decision in question.tasks.iter().filter(|task| task.follows.is_none()).flat_map(|task| &task.decisions) {
            let with = |attempt: &Attempt, pick| {
                let mut attempt = attempt.clone();
                attempt.picks.insert(decision, pick);
                attempt
            };
            let picks = 0..question.decisions[decision].alternatives.len();
            attempts = picks.flat_map(|pick| attempts.iter().map(move |it| with(it, pick))).collect();
        }
        let met: BTreeSet<Vec<usize>> =
            attempts.iter().map(|it| it.tasks(&question, InterviewPhase::FollowUps)).collect();
        assert!(met.len() > 1 && met.iter().all(|it| (2..=4).contains(&it.len())), "{}: {met:?}", question.id);
    }
}

#[test]
fn an_attempt_round_trips_and_obsolete_entries_are_ignored() {
    let question = named("concert-seats");
    let id = question.run_named("dies: postgres, cas").expect("it is a design");
    let mut attempt = Attempt { part: InterviewPhase::FollowUps, task: id.task, ..Attempt::default() };
    attempt.asked.insert(2);
    attempt.guesses.insert(0, "about 1|000 <b>".to_owned());
    attempt.picks.extend([(0, 2), (1, 1)]);
    attempt.prices.insert((id.task, BusinessMetric::Twice), 7);
    attempt.grades.insert(3, false);
    assert_eq!(attempt.is_good(&question), None, "a grade without a run");
    attempt.mark_seen(id);
    assert_eq!((attempt.run(&question, id.task), attempt.is_good(&question)), (Some(id), Some(false)));
    assert_eq!(attempt.cost(&question, id.task, &question.play(id).counts), 7);
    let text = attempt.to_text(&question);
    assert_eq!(Attempt::from_text(&question, &text), attempt);
    let odd =
        "part|9|\ntask|gone|\npick|0|gone\npick|99|one\nseen||take: gone\ngrade|99|true\nprice|0|twice=-1\n|||\nx";
    assert_eq!(Attempt::from_text(&question, &format!("{text}\n{odd}")), attempt);
}

#[test]
fn each_end_of_the_decision_flow_has_a_run_that_goes_well() {
    let questions = questions();
    for need in NEEDS {
        let (at, id) = need.run(&questions).unwrap_or_else(|| panic!("{} has no run", need.need));
        let counts = questions[at].play(id).counts;
        assert_eq!((counts.twice, counts.lost, counts.slow), (0, 0, 0), "{}", need.need);
        assert!(counts.done > 0, "{}", need.need);
    }
}

#[test]
fn the_rows_of_two_services_show_the_lock_and_the_compensation() {
    let question = named("bank-migration");
    let trails = |run: usize| {
        let played = question.play(RunId { task: 0, run });
        played.rows.iter().map(|row| row.trail(played.playback_range().1)).collect::<Vec<_>>()
    };
    assert_eq!(trails(0), ["500 → 400", "free", "0", "free"]);
    assert_eq!(trails(1), ["500", "free → locked → free", "0", "free → locked → free"]);
    assert_eq!(trails(2), ["500 → 400 → 500", "free", "0", "free"]);
}

#[test]
fn the_list_that_release_0_4_0_compiled_opens_whole() {
    let bytes = fs::read(root().join("crates/interview/tests/format-2/index.bin")).expect("it is committed");
    let (old, new) =
        (Interviews::unpack(&bytes).expect("it unpacks"), QuestionList::unpack(&bytes).expect("it unpacks"));
    assert_eq!((new.format, new.questions.len(), new.designs.len()), (2, 12, 0));
    assert_eq!(new.questions, old.questions);
}
