//! What 0.5.15 wrote, in `format-1`: a browser's progress after four challenges, and a compiled list. Neither is ever rewritten.

use std::fs;

use netsplit_challenge::challenge::{ChallengeList, TaskKind};
use netsplit_challenge::progress::Progress;
use netsplit_session::lesson::packed;
use netsplit_test_support::root;

use super::challenge;

fn stored() -> String {
    fs::read_to_string(root().join("crates/challenge/tests/format-1/progress.txt")).expect("it can be read")
}

#[test]
fn solved_challenges_keep_their_results() {
    for (id, best, is_at_par) in [("redis", 3, true), ("unfenced-lock", 3, false), ("defend-quorums", 2, true)] {
        let challenge = challenge(id);
        assert_eq!(Progress::read(&stored(), &challenge), Progress { best: Some(best), begun: String::new() }, "{id}");
        assert_eq!(best <= challenge.par(), is_at_par, "{id}");
    }
    assert_eq!(Progress::read(&stored(), &challenge("mysql")), Progress::default());
}

#[test]
fn an_unfinished_attempt_can_be_finished_and_the_other_results_stay() {
    let cassandra = challenge("cassandra-one");
    let progress = Progress::read(&stored(), &cassandra);
    assert_eq!((progress.best, progress.begun_count()), (None, 2));
    assert_eq!(cassandra.judge(&format!("{},read-n2", progress.begun)), Ok(3));
    let after = Progress { best: Some(3), begun: String::new() }.write(&stored(), &cassandra);
    for id in ["redis", "unfenced-lock", "defend-quorums", "cassandra-one"] {
        assert!(Progress::read(&after, &challenge(id)).best.is_some(), "{id}");
    }
}

#[test]
fn a_compiled_list_opens_whole_and_its_solutions_work() {
    let bytes = fs::read(root().join("crates/challenge/tests/format-1/index.bin")).expect("it can be read");
    let list: ChallengeList = packed::unpack(&bytes).expect("it unpacks");
    let ids: Vec<&str> = list.challenges.iter().map(|it| it.id.as_str()).collect();
    assert_eq!(
        (list.format, ids),
        (1, vec!["redis", "cassandra-one", "unfenced-lock", "defend-quorums", "defend-leases"])
    );
    for it in &list.challenges {
        assert!(it.hints.len() == 3 && !it.about.is_empty() && !it.why.is_empty() && it.lesson.is_some(), "{}", it.id);
        assert_eq!(it.judge(&it.solution_text()), Ok(it.par()), "{}", it.id);
    }
    assert_eq!(list.challenges[0].task, "Make Redis lose an acknowledged write.");
    assert_eq!(list.challenges[3].solution_text(), "r=2,w=2");
    assert!(matches!(&list.challenges[4].task_kind, TaskKind::Defence(it) if it.attacks.len() == 2));
}
