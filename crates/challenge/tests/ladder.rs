//! The built-in challenges: their solutions, their pars, and what a player's progress and homework make of them.

use netsplit_challenge::challenge::{ChallengeList, TaskKind};
use netsplit_challenge::defence::{Protection, replay_failed_attack};
use netsplit_challenge::progress::{HOMEWORK_STEP, Progress};
use netsplit_challenge::search::{Query, Search};
use netsplit_challenge::{Arena, Attempt, Challenge, Failure, Move, count_moves};
use netsplit_session::lesson::packed;
use netsplit_session::lesson::text::plain_text;
use netsplit_session::session::homework::{FoundHomework, GoalGrade, HomeworkFile};
use netsplit_test_assets::challenges;
use netsplit_test_support::root;

use crate::challenge;

#[test]
fn the_ladder_has_twenty_challenges_that_end_with_two_sentences_and_a_lesson() {
    let mut list = ChallengeList::default();
    list.add(challenges());
    assert_eq!(
        list.challenges.iter().map(Challenge::par).collect::<Vec<_>>(),
        [3, 3, 3, 3, 3, 3, 3, 4, 2, 3, 3, 4, 1, 2, 1, 3, 5, 5, 5, 6]
    );
    assert_eq!(packed::unpack::<ChallengeList>(&packed::pack(&list)).ok().as_ref(), Some(&list));
    for it in &list.challenges {
        assert_eq!((plain_text(&it.why).matches(". ").count() + 1, it.hints.len()), (2, 3), "{}", it.id);
        assert!(it.task.chars().count() <= 48, "{}", it.task);
        let lesson = it.lesson.as_ref().expect("it has one");
        assert!(root().join(format!("assets/lessons/{lesson}.md")).is_file(), "{lesson}");
    }
}

/// Shared links and homework hold moves, so these must go on working under each challenge's version.
#[test]
fn every_attack_is_solved_by_its_solution() {
    for it in challenges().iter().filter(|it| matches!(it.task_kind, TaskKind::Attack(_))) {
        assert_eq!(it.judge(&it.solution_text()), Ok(it.par()), "{}", it.id);
    }
}

#[test]
#[ignore = "slow: searches every challenge"]
fn every_par_is_proven_without_symmetry() {
    for it in challenges().iter().filter(|it| it.is_par_proven()) {
        assert!(it.prove().unwrap_or_else(|why| panic!("{}: {why}", it.id)) > 0);
    }
}

#[test]
#[ignore = "slow: searches four moves"]
fn no_best_known_solution_can_be_shortened_by_two_moves() {
    let unproven: Vec<Challenge> = challenges().into_iter().filter(|it| !it.is_par_proven()).collect();
    assert_eq!(unproven.iter().map(|it| it.id.as_str()).collect::<Vec<_>>(), ["raft-lease-restart"]);
    for it in unproven {
        let TaskKind::Attack(attack) = &it.task_kind else { panic!("it is an attack") };
        let query =
            Query { scenario: it.scenario.clone(), kinds: it.kinds.clone(), goal: attack.goal(), uses_symmetry: false };
        let findings = Search::new(query).expect("it works").run(it.par() as u8 - 2);
        assert_eq!((findings.found, findings.halted), (None, 0), "{}", it.id);
    }
}

#[test]
#[ignore = "slow: searches every challenge"]
fn the_search_solves_every_short_attack_at_par() {
    for it in challenges().into_iter().filter(|it| it.par() <= 4) {
        let TaskKind::Attack(attack) = &it.task_kind else { continue };
        let query =
            Query { scenario: it.scenario.clone(), kinds: it.kinds.clone(), goal: attack.goal(), uses_symmetry: true };
        let found = Search::new(query).expect("it works").run(it.par() as u8).found;
        assert_eq!(found.map(|it| count_moves(&it)), Some(it.par()), "{}", it.id);
    }
}

#[test]
#[ignore = "slow: searches every challenge"]
fn whatever_a_defence_accepts_survives_every_stored_solution() {
    let solution =
        |it: Challenge| if let TaskKind::Attack(attack) = it.task_kind { Some(attack.solution) } else { None };
    let solutions: Vec<Vec<Move>> = challenges().into_iter().filter_map(solution).collect();
    for it in challenges() {
        let TaskKind::Defence(defence) = &it.task_kind else { continue };
        let all = defence.all_changes(&it.scenario, defence.settings.len());
        let accepted: Vec<_> = all.iter().filter(|changes| defence.judge(&it, changes, true).is_ok()).collect();
        assert!(
            accepted.contains(&&defence.solution) && accepted.len() * 2 <= all.len(),
            "{}: {} of {}",
            it.id,
            accepted.len(),
            all.len()
        );
        for changes in accepted {
            let arena =
                std::sync::Arc::new(Arena::new(&changes.applied_to(&it.scenario), &it.kinds).expect("it works"));
            for (failure, moves) in
                defence.failures.iter().flat_map(|failure| solutions.iter().map(move |it| (failure, it)))
            {
                let is_broken = Attempt::replay(arena.clone(), (*failure).into(), moves).is_ok_and(|it| it.is_solved());
                assert!(!is_broken, "{} with {changes}: {moves:?}", it.id);
            }
        }
    }
}

#[test]
fn a_defence_fails_if_it_blocks_the_majority_or_leaves_a_long_attack() {
    let why = |id: &str, changes: &str| challenge(id).judge(changes).expect_err("it is no defence");
    assert!(why("defend-quorums", "w=3").starts_with("the majority doesn't serve isolate-n1,wait,write"));
    assert!(why("defend-quorums", "r=3").contains("wait,read"));
    assert!(why("defend-leases", "pre_vote=off").ends_with("causes a stale read"));
    assert_eq!(why("defend-quorums", "n=1"), "it changes a setting that isn't offered");
    assert_eq!(why("defend-quorums", "w=4"), "`w` must be one of 1, 2, 3");
}

#[test]
fn a_won_defence_says_why_an_attack_fails() {
    for (id, failure, moves, expected) in [
        (
            "defend-postgresql",
            Failure::LostWrite,
            "isolate-n1,write-n1,wait,heal,wait",
            Protection::WriteUnacknowledged,
        ),
        ("defend-postgresql", Failure::LostWrite, "write-n1,isolate-n1,wait,heal,wait", Protection::WriteKept),
        ("defend-quorums", Failure::StaleRead, "isolate-n1,write-n1,read-n2", Protection::WriteUnacknowledged),
        ("defend-quorums", Failure::StaleRead, "isolate-n1,write-n2,heal,read-n1", Protection::ReadNotStale),
        ("defend-leases", Failure::StaleRead, "slow-n1,isolate-n1,wait,write-n3,read-n1", Protection::ReadUnserved),
        ("defend-primary", Failure::StaleRead, "isolate-n2,write-n1,read-n2", Protection::ReadUnserved),
    ] {
        let it = challenge(id);
        let TaskKind::Defence(defence) = &it.task_kind else { panic!("it is a defence") };
        let arena = Arena::new(&defence.solution.applied_to(&it.scenario), &it.kinds).expect("it works");
        let sequence = Move::split(moves, &it.scenario).expect("they are moves");
        let (attempt, protection) = replay_failed_attack(arena.into(), failure, &sequence).expect("it fails");
        assert_eq!(protection, expected, "{id}: {moves}");
        let requests = attempt.session().cluster().tally(None);
        assert_eq!(requests.invoked, requests.ok + requests.failed + requests.unknown, "{id}: {moves}");
    }
}

#[test]
fn an_attack_that_still_works_is_not_replayed_as_one_that_fails() {
    let it = challenge("defend-quorums");
    let moves = Move::split("isolate-n1,write-n1,read-n2", &it.scenario).expect("they are moves");
    let arena = Arena::new(&it.scenario, &it.kinds).expect("it works");
    assert!(replay_failed_attack(arena.into(), Failure::StaleRead, &moves).is_none());
}

#[test]
fn a_solution_is_compared_with_par_or_the_best_known() {
    let (proven, unproven) = (challenge("redis"), challenge("raft-lease-restart"));
    assert_eq!(proven.solved_headline(3), "Solved in 3 moves. That’s par.");
    assert_eq!(proven.solved_headline(4), "Solved in 4 moves. Par: 3.");
    assert_eq!(unproven.solved_headline(5), "Solved in 5 moves. A new record!");
    assert_eq!(unproven.solved_headline(6), "Solved in 6 moves. That’s the best known.");
    assert_eq!(unproven.solved_headline(7), "Solved in 7 moves. Best known: 6.");
}

#[test]
fn progress_keeps_other_challenges_and_other_versions() {
    let redis = challenge("redis");
    let stored = "mysql|1|3|\nredis|7|2|heal\nsomething newer";
    assert_eq!(Progress::read(stored, &redis), Progress::default());
    let progress = Progress { best: Some(4), begun: "isolate-n1,wait".to_owned() };
    let written = progress.write(&Progress::default().write(stored, &redis), &redis);
    assert_eq!(written, format!("{stored}\nredis|1|4|isolate-n1,wait"));
    assert_eq!((Progress::read(&written, &redis), progress.begun_count()), (progress, 1));
}

#[test]
fn a_read_that_overlaps_a_write_is_not_a_read_of_a_write_that_timed_out() {
    let challenge = challenge("cassandra-timeout");
    let TaskKind::Attack(attack) = &challenge.task_kind else { panic!("it is an attack") };
    let solves = |moves: &str| crate::play(&challenge.scenario, attack.goal(), moves).is_solved();
    assert!(solves("isolate-n1,write-n1,wait,heal,read-n1") && !solves("isolate-n1,write-n1,heal,read-n1,wait"));
}

#[test]
fn homework_earns_a_point_for_a_solution_and_another_at_par() {
    let redis = challenge("redis");
    let points = |answer: &str| {
        let mut file = HomeworkFile::from(redis.new_homework(" Ada  Lovelace ").expect("it has a name"));
        file.written.insert(HOMEWORK_STEP.to_owned(), answer.to_owned());
        let file = FoundHomework::all_in(&file.to_text()).remove(0).expect("it can be read").file;
        let (grade, count) = redis.grade(&file);
        (
            matches!(grade, GoalGrade::Refuted(_)),
            redis.homework_tasks(&file, count).iter().filter_map(|(_, it)| it.points()).sum::<usize>(),
        )
    };
    assert_eq!(points("isolate-n1,write-n1,wait,heal,wait"), (false, 2));
    assert_eq!(points("read-n1,isolate-n1,write-n1,wait,heal,wait"), (false, 1));
    assert_eq!(points("isolate-n1,write-n1"), (true, 0));
}
