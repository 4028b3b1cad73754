//! The folder that `netsplit page` writes for a host. `tests/browser/updates.spec.mjs` covers how browsers update their copy.

use std::fs;
use std::path::Path;

use netsplit_session::lesson::{LessonIndex, packed};

use super::{err, folder, netsplit};

/// Runs the program in a folder, and requires that it succeeds.
fn run_in(folder: &Path, arguments: &[&str]) {
    let output = netsplit(arguments).current_dir(folder).output().expect("the program can be called");
    assert!(output.status.success(), "{}", err(&output));
}

fn read(path: &Path) -> String {
    fs::read_to_string(path).expect("it is there")
}

#[test]
fn the_folder_has_the_files_that_hosts_read() {
    let folder = folder("hosts");
    run_in(&folder, &["page", "--out", "."]);
    for name in ["404.html", "_headers", "nginx.conf", "Caddyfile", "apple-touch-icon.png"] {
        assert!(folder.join(name).is_file(), "{name} is missing: `cargo xtask pack` repacks the page");
    }
}

#[test]
fn the_service_worker_changes_exactly_when_a_lesson_does() {
    let folder = folder("worker");
    let worker = || {
        run_in(&folder, &["page", ".", "--out", "site"]);
        read(&folder.join("site/sw.js"))
    };
    let without = worker();
    run_in(&folder, &["lesson", "new", "mine.md"]);
    let with = worker();
    assert!(with != without && with == worker());
    // The list of lessons doesn't have this text.
    let lesson = folder.join("mine.md");
    fs::write(&lesson, read(&lesson).replace("Three nodes, with", "3 nodes, with")).expect("it can be written");
    assert!(worker() != with);
}

#[test]
#[ignore = "slow: compiles many lessons"]
fn many_lessons_are_listed_after_their_prerequisites() {
    let folder = folder("many");
    run_in(&folder, &["lesson", "new", "template.md"]);
    let template = read(&folder.join("template.md"));
    fs::remove_file(folder.join("template.md")).expect("it is there");
    let write = |file: &str, id: &str, prerequisite: &str| {
        let lesson = template.replace("\"template\"", &format!("\"{id}\"\nprereqs = [\"{prerequisite}\"]"));
        fs::write(folder.join(file), lesson).expect("a file can be written");
    };
    // Each needs the next, so the order is the reverse of the alphabet's. Lessons that need each other come last.
    let chain: Vec<String> = (10..40).map(|number| format!("own-{number}")).collect();
    for (id, next) in chain.iter().zip(chain.iter().map(String::as_str).skip(1).chain(["the-cut"])) {
        write(&format!("{id}.md"), id, next);
    }
    write("a.md", "own-0", "own-1");
    write("b.md", "own-1", "own-0");
    run_in(&folder, &["page", ".", "--out", "site"]);
    let bytes = fs::read(folder.join("site/lessons/index.bin")).expect("it is there");
    let index: LessonIndex = packed::unpack(&bytes).expect("it is a list");
    let listed: Vec<&str> = index.lessons.iter().map(|it| it.id.as_str()).filter(|id| id.starts_with("own-")).collect();
    assert_eq!(listed, chain.iter().rev().map(String::as_str).chain(["own-0", "own-1"]).collect::<Vec<_>>());
    write("c.md", "own-0", "the-cut");
    let output = netsplit(&["page", ".", "--out", "site"]).current_dir(&folder).output().expect("it can be called");
    assert!(["`own-0`", "a.md and", "c.md"].iter().all(|part| err(&output).contains(part)), "{}", err(&output));
}
