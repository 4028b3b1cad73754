//! The challenges of five moves or more: each fails for the reason that it gives, and the stage says so.

use netsplit_challenge::challenge::TaskKind;
use netsplit_challenge::{Attempt, Challenge, marks};
use netsplit_view::facts::SeenBy;
use netsplit_view::playback::Playback;
use netsplit_view::playback::pace::Speed;
use netsplit_view::stage::StageFrame;

use crate::{challenge, play};

fn attempt(challenge: &Challenge, moves: &str) -> Attempt {
    let TaskKind::Attack(attack) = &challenge.task_kind else { panic!("it is an attack") };
    play(&challenge.scenario, attack.goal(), moves)
}

#[test]
fn no_solution_works_once_the_flaw_is_removed() {
    for (id, flaw, remedy) in [
        ("cassandra-monotonic", r#"read_repair = "off""#, r#"read_repair = "blocking""#),
        ("postgresql-remote-write", r#"break_it = ["acknowledge_before_persisting"]"#, ""),
        ("raft-figure-8", r#", break_it = ["commit_old_terms_by_counting"]"#, ""),
        ("raft-lease-restart", r#", break_it = ["restart_forgets_leader"]"#, ""),
    ] {
        let (flawed, path) =
            (challenge(id), netsplit_test_support::root().join(format!("assets/challenges/{id}.toml")));
        let text = std::fs::read_to_string(path).expect("it is built in").replace(flaw, remedy);
        let sound = netsplit_challenge::file::parse(text.as_bytes(), id, None).expect("it parses");
        let moves = flawed.solution_text();
        assert_eq!([&flawed, &sound].map(|it| attempt(it, &moves).is_solved()), [true, false], "{id}");
    }
}

#[test]
fn near_misses_do_not_count() {
    for (id, moves) in [
        ("cassandra-monotonic", "isolate-n2,write-n2,heal,read-n1,read-n2"),
        ("postgresql-remote-write", "isolate-n3,write-n1,wait,crash-n2,isolate-n1,restart-n2,wait"),
        ("postgresql-remote-write", "isolate-n1,write-n1,wait,write-n3,wait"),
        ("raft-figure-8", "write-n1,write-n1,isolate-n1,write-n1,wait"),
        ("raft-figure-8", "isolate-n1,wait,write-n3,wait"),
        ("raft-figure-8", "isolate-n3,write-n1,write-n1,heal,wait"),
        ("raft-figure-8", "write-n1,isolate-n3,write-n1,wait"),
        ("raft-lease-restart", "isolate-n1,crash-n2,restart-n2,wait,write-n3,read-n1,wait"),
    ] {
        assert!(!attempt(&challenge(id), moves).is_solved(), "{id}: {moves}");
    }
}

#[test]
fn the_stage_names_the_failure_at_the_end_and_not_before() {
    for (id, expected) in [
        ("cassandra-monotonic", "Non-monotonic read: Bob read 1, then 0"),
        ("postgresql-remote-write", "Commit missing: "),
        ("raft-figure-8", "Commit missing: n3 lacks the 1"),
        ("raft-lease-restart", "Stale read: n1 returned 0"),
    ] {
        let challenge = challenge(id);
        let attempt = attempt(&challenge, &challenge.solution_text());
        let callouts = attempt.steps().iter().map(|step| {
            let playback = Playback::without_invariants(attempt.session_at(step.end), Speed::Requests);
            let mut frame = StageFrame::at_cursor(&playback, SeenBy::Observer);
            marks::add_to(&mut frame, &attempt, &playback);
            frame.mechanisms.marks.callout.map(|it| format!("{}: {}", it.name, it.reason))
        });
        let callouts: Vec<Option<String>> = callouts.collect();
        let (last, earlier) = callouts.split_last().expect("it has moves");
        assert!(last.as_ref().is_some_and(|it| it.starts_with(expected)), "{id}: {callouts:?}");
        assert!(earlier.iter().all(Option::is_none), "{id}: {callouts:?}");
    }
}
