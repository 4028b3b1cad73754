//! `netsplit page`, `netsplit lesson seeds`, and the page embedded in the program. `tests/browser/offline.spec.mjs`
//! covers how it behaves in browsers, and `netsplit serve`.

use std::fs;
use std::io::Read;
use std::path::Path;

use netsplit_load::lesson::LoadLesson;
use netsplit_session::lesson::{Lesson, LessonIndex, packed};

use super::{err, folder, out, run};

fn text(path: &Path) -> &str {
    path.to_str().expect("the path is text")
}

/// A file of the embedded page, found by the end of its name.
fn embedded_file(ending: &str) -> Vec<u8> {
    let package =
        fs::File::open(Path::new(env!("CARGO_MANIFEST_DIR")).join("assets/page.tgz")).expect("it is committed");
    let mut archive = tar::Archive::new(flate2::read::GzDecoder::new(package));
    let mut entries = archive.entries().expect("it is an archive").flatten();
    let mut bytes = Vec::new();
    let mut entry = entries.find(|entry| entry.path_bytes().ends_with(ending.as_bytes())).expect("it has that file");
    entry.read_to_end(&mut bytes).expect("it can be read");
    bytes
}

#[test]
fn the_embedded_page_reads_what_this_program_compiles() {
    let advice = "`cargo xtask pack` packs the page anew";
    let package: serde_json::Value = serde_json::from_slice(&embedded_file("/package.json")).expect("it is JSON");
    assert_eq!(package["version"], env!("CARGO_PKG_VERSION"), "{advice}");
    // Repacking would write any field that was added after the page was packed.
    let bytes = embedded_file("lessons/index.bin");
    let index: LessonIndex = packed::unpack(&bytes).expect("it can be unpacked");
    assert!(packed::pack(&index) == bytes, "{advice}");
    for entry in &index.lessons {
        let bytes = embedded_file(&format!("lessons/{}.bin", entry.id));
        let under_load = packed::unpack::<LoadLesson>(&bytes).map(|lesson| packed::pack(&lesson));
        let repacked = under_load.or_else(|_| packed::unpack::<Lesson>(&bytes).map(|lesson| packed::pack(&lesson)));
        assert!(repacked.expect("it can be unpacked") == bytes, "{advice}");
    }
    assert!(
        !String::from_utf8_lossy(&embedded_file("_bg.wasm")).contains("registry/src"),
        "it names folders of a machine"
    );
}

#[test]
fn a_page_is_written_with_a_custom_lesson_and_overwrites_nothing() {
    let folder = folder("page");
    let (lesson, site, deck) = (folder.join("mine.md"), folder.join("site"), folder.join("index.html"));
    run(&["lesson", "new", text(&lesson)]);
    fs::write(folder.join("README.md"), "# No lesson").expect("a file can be written");
    for _ in 0..2 {
        let output = run(&["page", text(&folder), "--out", text(&site)]);
        assert!(out(&output).ends_with("1 of them yours\n"), "{}", err(&output));
    }
    let index: LessonIndex =
        packed::unpack(&fs::read(site.join("lessons/index.bin")).expect("it is there")).expect("it is a list");
    assert!(index.lessons.len() > 20 && index.lessons.iter().any(|it| it.id == "mine") && site.join("sw.js").is_file());
    let output = run(&["page", "--out", text(&folder)]);
    assert!(output.status.code() == Some(2) && !folder.join("package.json").exists(), "a folder with other files");
    fs::write(&deck, "<h1>My slides</h1>").expect("a file can be written");
    for to in [&deck, &folder] {
        let output = run(&["page", "--out", text(to)]);
        assert!(output.status.code() == Some(2) && err(&output).contains("holds something else"), "{}", err(&output));
    }
    assert_eq!(fs::read_to_string(&deck).expect("it is there"), "<h1>My slides</h1>");
    let source = fs::read_to_string(&lesson).expect("it is there");
    for (wrong, said) in [
        (source.replace("running = 1", "running = 0"), "does not reach"),
        (source.replace("\"mine\"", "\"cart\""), "another"),
    ] {
        fs::write(&lesson, wrong).expect("a file can be written");
        let output = run(&["page", text(&lesson), "--out", text(&folder.join("one.html"))]);
        assert!(err(&output).contains(said) && !folder.join("one.html").exists(), "{}", err(&output));
    }
}

#[test]
fn the_seeds_that_are_found_are_proven() {
    let lesson = folder("seeds").join("mine.md");
    run(&["lesson", "new", text(&lesson)]);
    let found = run(&["lesson", "seeds", text(&lesson), "--count", "3"]);
    assert!(out(&found).starts_with("seeds = [") && out(&found).matches(',').count() == 2, "{}", out(&found));
    let source = fs::read_to_string(&lesson).expect("it is there");
    fs::write(&lesson, source.replacen("minutes =", &format!("{}minutes =", out(&found)), 1))
        .expect("it can be written");
    assert!(out(&run(&["lesson", "check", text(&lesson)])).contains("good (5 steps, 16 things proven)"));
    assert_eq!(run(&["lesson", "seeds", text(&lesson), "--tries", "0"]).status.code(), Some(1));
}
