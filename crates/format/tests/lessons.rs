//! Lessons: every built-in lesson parses and its claims hold, every validation rule has a fixture with the exact error
//! message, and every way of walking through a lesson reaches the same state. `UPDATE_GOLDEN=1 cargo test`
//! regenerates the expected files; review them before committing.

use std::fs;

use netsplit_format::lesson::{Library, parse};
use netsplit_session::lesson::StepKeyword;
use netsplit_session::session::proof::prove;
use netsplit_test_assets::{id_of, load_scenario, read_lesson};
use netsplit_test_support::{files_in, root, updates_golden};

#[test]
fn every_kind_of_step_is_documented() {
    let documented = fs::read_to_string(root().join("docs/lessons.md")).expect("the documentation is there");
    for (word, _, _) in StepKeyword::ALL {
        assert!(documented.contains(&format!("\n| `{word}` | ")), "docs/lessons.md does not say what `{word}` is");
    }
}

#[test]
fn errors_for_bad_lessons_match_the_golden_files() {
    let mut differing = Vec::new();
    for path in files_in("crates/format/tests/lessons", "md") {
        let said = match read_lesson(&path) {
            Err(problems) => problems,
            Ok(lesson) => {
                let proof = prove(&lesson);
                let line = |finding: &netsplit_session::session::proof::Finding| {
                    format!("{}: {}\n", finding.step.as_deref().unwrap_or("the scenario"), finding.what)
                };
                let refuted: String = proof.refuted.iter().map(line).collect();
                if refuted.is_empty() { "good\n".to_owned() } else { refuted }
            }
        };
        let beside = path.with_extension("txt");
        if updates_golden() {
            fs::write(&beside, &said).expect("an expected message can be written");
        } else if fs::read_to_string(&beside).unwrap_or_default() != said {
            differing.push(format!("{}:\n{said}", beside.display()));
        }
        assert_eq!(said == "good\n", id_of(&path).starts_with("good"), "{}: {said}", path.display());
    }
    assert!(differing.is_empty(), "{}\nUPDATE_GOLDEN=1 rewrites; read what changed.", differing.join("\n"));
}

#[test]
#[ignore = "slow: parses many damaged files"]
fn no_input_makes_the_reader_panic() {
    let source =
        fs::read_to_string(root().join("crates/format/tests/lessons/good.md")).expect("the good lesson can be read");
    let library = Library { scenarios: &[], lessons: &[], load: &load_scenario };
    let mut refused = 0;
    for (at, letter) in source.char_indices() {
        let cut = &source[..at];
        let without = format!("{cut}{}", &source[at + letter.len_utf8()..]);
        for text in [cut, without.as_str()] {
            refused += u32::from(parse(text.as_bytes(), "a.md", None, &library).is_err());
        }
    }
    assert!(refused > 1_000, "only {refused} of the damaged lessons were refused");
}

/// The built-in scenarios of release 0.2.0 called Alice "Ann", and so do the lessons that were written for them.
#[test]
fn a_lesson_may_use_the_former_name_of_a_built_in_client() {
    let good = fs::read_to_string(root().join("crates/format/tests/lessons/good.md")).expect("it can be read");
    let scenario = read_lesson(&root().join("crates/format/tests/lessons/good.md")).expect("it is good");
    let (front, steps) = good.split_once("\n+++\n").expect("it has front matter");
    let old_steps = steps.replace("\"Alice\"", "\"Ann\"");
    assert_ne!(old_steps, steps);
    let ids = ["built-in".to_owned()];
    let library = Library { scenarios: &ids, lessons: &[], load: &|_| Ok(scenario.scenario.clone()) };
    let read = |front: &str| parse(format!("{front}\n+++\n{old_steps}").as_bytes(), "a.md", None, &library);

    let (keys, _) = front.split_once("[glossary]").expect("its tables begin there");
    let named = read(&format!("{keys}scenario = \"built-in\"")).unwrap_or_else(|problems| panic!("{problems}"));
    assert_eq!(named.steps, scenario.steps);
    let inline = read(front).expect_err("the lesson's own scenario never had an Ann");
    assert!(inline.to_string().contains("client `Ann`"), "{inline}");
}

#[test]
fn a_problem_of_an_inline_scenario_is_reported_at_its_line() {
    let good = fs::read_to_string(root().join("crates/format/tests/lessons/good.md")).expect("it can be read");
    let source = good.replacen("name = \"Alice\"", "name = \"Alice\"\nholder = {}", 1);
    let line = source.lines().position(|line| line.contains("holder")).expect("it was added") + 1;
    let library = Library { scenarios: &[], lessons: &[], load: &load_scenario };
    let problems = parse(source.as_bytes(), "a.md", None, &library).expect_err("the system has no locks");
    assert_eq!(problems.all.iter().map(|it| it.line).collect::<Vec<_>>(), [line], "{problems}");
}
