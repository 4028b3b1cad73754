//! A family's scenarios and lessons are true, and stay as they were released.

use std::collections::BTreeSet;
use std::fs;

use netsplit_check::Invariant;
use netsplit_session::lesson::{Lesson, Scenario, ScriptAction, StepKind, packed};
use netsplit_session::session::proof::prove;
use netsplit_session::session::run_scenario;
use netsplit_sim::base::NodeId;
use netsplit_sim::sim::{Extra, HeldMessage};
use netsplit_test_assets::id_of;
use netsplit_test_support::{assert_golden, files_in, root};

use crate::folders::{Folder, folders};

#[test]
fn every_claim_holds() {
    for scenario in folders().iter().flat_map(Folder::scenarios) {
        let (id, report) = (&scenario.id, run_scenario(&scenario, scenario.seed, scenario.until, |_| true));
        assert!(!report.claims.is_empty(), "{id} claims nothing");
        assert!(report.claims.iter().all(|claim| claim.holds), "{id}: {:#?}", report.claims);
        assert!(report.broken.iter().all(|broken| report.is_claimed(broken)), "{id}: {:#?}", report.broken);
        assert!(report.halted.is_none(), "{id}");
    }
}

#[test]
fn every_lesson_is_proven() {
    for lesson in folders().iter().flat_map(Folder::lessons) {
        let proof = prove(&lesson);
        assert!(proof.is_good(), "{}: {:#?}", lesson.id, proof.refuted);
    }
}

/// FLP assumes reliable links, so an adversary who drops a message has shown nothing.
#[test]
fn the_goal_of_delaying_consensus_fails_if_a_message_is_dropped() {
    let lessons: Vec<_> = folders().iter().flat_map(Folder::lessons).collect();
    let mut lesson = Lesson::clone(lessons.iter().find(|it| it.id == "two-generals").expect("the lesson exists"));
    let step = lesson.steps.iter_mut().find(|it| it.id == "delay").expect("the step exists");
    let StepKind::Goal { solution, .. } = &mut step.kind else { panic!("it is a goal") };
    // The solution never delivers this one.
    let message = HeldMessage { from: NodeId(4).into(), to: NodeId(3).into(), older: 0 };
    solution.insert(0, ScriptAction::Do(Extra::Drop(message).into()));
    let refuted = prove(&lesson.into()).refuted;
    assert!(
        matches!(&refuted[..], [it] if it.step.as_deref() == Some("delay") && it.what.contains("dropped")),
        "{refuted:#?}"
    );
}

#[test]
fn compiled_scenarios_equal_their_sources_in_both_forms() {
    for scenario in folders().iter().flat_map(Folder::scenarios) {
        let json = serde_json::to_string(&scenario).expect("it can be written");
        assert_eq!(serde_json::from_str::<Scenario>(&json).expect("it can be read"), scenario);
        assert_eq!(packed::unpack::<Scenario>(&packed::pack(&scenario)).expect("it unpacks"), scenario);
    }
}

#[test]
fn no_two_families_share_an_id() {
    let bundled = |kind: &str, extension: &str| -> BTreeSet<String> {
        files_in(format!("assets/{kind}"), extension).iter().map(|it| id_of(it)).collect()
    };
    let (mut scenarios, mut lessons) = (bundled("scenarios", "toml"), bundled("lessons", "md"));
    let mut invariants: BTreeSet<&str> = Invariant::ALL.iter().map(|it| it.id()).collect();
    for folder in folders() {
        folder
            .scenarios()
            .into_iter()
            .for_each(|it| assert!(scenarios.insert(it.id.clone()), "the scenario id `{}` is taken", it.id));
        folder
            .lessons()
            .iter()
            .for_each(|it| assert!(lessons.insert(it.id.clone()), "the lesson id `{}` is taken", it.id));
        folder
            .family
            .invariants
            .iter()
            .for_each(|it| assert!(invariants.insert(it.id), "the id of invariant {it} is taken"));
    }
}

/// Links name scenarios, and slides name steps by number. `UPDATE_GOLDEN=1` pins new ones, and never changes a pinned one.
#[test]
fn released_scenarios_and_step_numbers_stay_as_they_are() {
    for folder in folders() {
        let mut lines = Vec::new();
        for scenario in folder.scenarios() {
            let hash = run_scenario(&scenario, scenario.seed, scenario.until, |_| true).trace_hash;
            lines.push(format!("scenario\t{}\t{hash:016x}\n", scenario.id));
        }
        for lesson in folder.lessons() {
            lines.extend(
                (1..).zip(&lesson.steps).map(|(number, step)| format!("step\t{} {number}\t{}\n", lesson.id, step.id)),
            );
        }
        let path = folder.path.join("released.tsv");
        for pinned in fs::read_to_string(&path).unwrap_or_default().split_inclusive('\n') {
            assert!(lines.iter().any(|line| line == pinned), "{}: this has changed: {pinned}", path.display());
        }
        assert_golden(&path, &lines.concat());
    }
}

/// Each block of code in the guide follows a link to the file that it shows.
#[test]
fn the_guide_shows_the_example_as_it_is_compiled() {
    let path = root().join("docs/writing-a-protocol.md");
    let guide = fs::read_to_string(&path).expect("the guide can be read");
    let mut parts = guide.split("<!-- file: ");
    let (mut expected, mut shown) = (parts.next().unwrap_or_default().to_owned(), 0);
    for part in parts {
        let (name, rest) = part.split_once(" -->\n").expect("the comment ends");
        let code = fs::read_to_string(root().join("crates/families/example").join(name)).expect("the file exists");
        let language = if name.contains(".toml") { "toml" } else { "rust" };
        let (_, after) = rest.split_once("\n```\n").expect("a block of code follows");
        expected += &format!("<!-- file: {name} -->\n```{language}\n{code}```\n{after}");
        shown += 1;
    }
    assert!(shown >= 5, "only {shown} files are shown");
    assert_golden(&path, &expected);
}
