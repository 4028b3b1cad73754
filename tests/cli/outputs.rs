//! No command destroys a file that it didn't write. Grades have their own tests, in `grading/regrading.rs`.

#[cfg(unix)]
mod special_files;

use std::collections::BTreeSet;
use std::fs;
use std::io::Write;
use std::path::Path;

use flate2::Compression;
use flate2::write::GzEncoder;

use super::{err, folder, netsplit, out, run};

const MINE: &str = "Student,ID\nAda,1\n";
const TRACE: &str = "run three-nodes-quiet --trace";
const SWEEP: &str = "sweep two-choices --seeds 1 --vary";

/// Runs a command in a folder, and returns its exit code and its messages.
fn run_in(folder: &Path, command: &str) -> (Option<i32>, String) {
    let words: Vec<&str> = command.split(' ').collect();
    let output = netsplit(&words).current_dir(folder).output().expect("the program can be called");
    (output.status.code(), err(&output).to_owned())
}

fn put(folder: &Path, name: &str, contents: impl AsRef<[u8]>) {
    fs::write(folder.join(name), contents).expect("a file can be written");
}

fn get(folder: &Path, name: &str) -> String {
    fs::read_to_string(folder.join(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
}

/// The names in a folder, in order.
fn names(folder: &Path) -> Vec<String> {
    let entries = fs::read_dir(folder).expect("the folder is there");
    let names = entries.map(|it| it.expect("an entry can be read").file_name().to_string_lossy().into_owned());
    Vec::from_iter(names.collect::<BTreeSet<_>>())
}

/// Adds each option of a command and its subcommands that takes a path.
fn collect_path_options(command: &[&str], found: &mut BTreeSet<String>) {
    let output = run(&[command, &["-h"]].concat());
    let help = out(&output);
    for line in help.lines().map(str::trim).filter(|line| line.starts_with('-')) {
        let words: Vec<&str> = line.split_whitespace().collect();
        let takes_path =
            |pair: &&[&str]| ["<FILE>", "<DIR>", "<PATH>", "<OUT>"].iter().any(|it| pair[1].starts_with(it));
        found.extend(words.windows(2).filter(takes_path).map(|pair| format!("{} {}", command.join(" "), pair[0])));
    }
    let subcommands = help.lines().skip_while(|line| *line != "Commands:").skip(1).take_while(|line| !line.is_empty());
    for name in subcommands.filter_map(|line| line.strip_prefix("  ")?.split(' ').next()) {
        if !["", "help"].contains(&name) {
            collect_path_options(&[command, &[name]].concat(), found);
        }
    }
}

#[test]
fn each_option_that_takes_a_path_is_known_as_an_input_or_an_output() {
    let inputs = "grade --lesson, page --page, record --servers, scenario build --gallery, serve --page, swarm --replay, \
                  sweep --merge, systems --recordings";
    let outputs = "challenge build --out, check --report, find --out, grade --out, lesson build --out, page --out, record --out, \
                   run --history, run --trace, scenario build --out, swarm --write, sweep --out, systems --out";
    let mut found = BTreeSet::new();
    collect_path_options(&[], &mut found);
    let known: BTreeSet<String> = inputs.split(", ").chain(outputs.split(", ")).map(str::to_owned).collect();
    assert_eq!(found, known, "a new output needs a test in this file");
}

#[test]
fn a_file_output_replaces_only_an_empty_file_or_its_own_kind() {
    let here = folder("outputs-files");
    assert_eq!(run_in(&here, &format!("{SWEEP} rate=3:3:1 --out part.csv")).0, Some(0));
    let find = "find --system mysql --goal lost-write";
    for (name, code, first, second) in [
        ("trace", 0, TRACE.to_owned(), "run broken-pre-vote --trace".to_owned()),
        ("history", 0, "run minority-cut --history".to_owned(), "run broken-pre-vote --history".to_owned()),
        ("found.toml", 1, format!("{find} --out"), format!("{find} --seed 2 --out")),
        ("found.json", 1, format!("{find} --out"), format!("{find} --seed 2 --out")),
        ("sweep.csv", 0, format!("{SWEEP} rate=1:1:1 --out"), "sweep --merge part.csv --out".to_owned()),
    ] {
        let write = |command: &str| run_in(&here, &format!("{command} {name}"));
        put(&here, name, "");
        let (exit, said) = write(&first);
        assert!(exit == Some(code) && said.ends_with(&format!("wrote {name}\n")), "{said}");
        for command in [&second, &first] {
            let said = write(command).1;
            assert!(said.contains(&format!("wrote {name}, replacing an earlier")), "{command}: {said}");
        }
        let edited = get(&here, name) + "# mine\n";
        for (number, (command, mine)) in (1..).zip([(&first, MINE), (&second, &edited)]) {
            put(&here, name, mine);
            let (exit, said) = write(command);
            assert!(exit == Some(code) && said.ends_with(&format!("there as {name}.{number}.bak\n")), "{said}");
            assert_eq!(get(&here, &format!("{name}.{number}.bak")), mine);
        }
        assert_eq!(get(&here, &format!("{name}.1.bak")), MINE, "a backup is never overwritten");
    }
    assert!(run_in(&here, &format!("{TRACE} history")).1.contains("history.3.bak"), "it is of another kind");
    put(&here, "found.toml", get(&here, "found.toml").replace("nodes = 3", "nodes = 5"));
    assert!(run_in(&here, &format!("{find} --seed 2 --out found.toml")).1.contains("found.toml.3.bak"));
}

/// A copy has no stamp, like the files of earlier releases.
#[test]
fn a_copied_sweep_is_replaced_unless_it_has_an_added_column() {
    let here = folder("outputs-sweep");
    run_in(&here, &format!("{SWEEP} timeout=1s:1s:1s --out old.csv"));
    let (old, again) = (get(&here, "old.csv"), format!("{SWEEP} rate=2:2:1 --out copy.csv"));
    put(&here, "copy.csv", &old);
    assert_eq!(run_in(&here, &again).1, "wrote copy.csv, replacing an earlier sweep\n");
    put(&here, "copy.csv", old.replace(",unstable,", ",cost,unstable,").replace(",false,", ",7,false,"));
    assert!(run_in(&here, &again).1.contains("copy.csv.1.bak"));
}

#[test]
fn a_folder_output_keeps_other_files_and_says_so_in_one_line() {
    for (name, command, file) in [
        ("scenario", "scenario build minority-cut --out", "minority-cut.json"),
        ("lesson", "lesson build the-cut --no-proof --out", "the-cut.bin"),
        ("systems", "systems --out", "cards.json"),
    ] {
        let here = folder(&format!("outputs-{name}"));
        put(&here, file, "{\"mine\":1}\n");
        let (code, said) = run_in(&here, &format!("{command} ."));
        assert!(code == Some(0) && said.lines().count() == 1 && said.contains(&format!("{file}.1.bak")), "{said}");
        assert_eq!(get(&here, &format!("{file}.1.bak")), "{\"mine\":1}\n");
    }
    let here = folder("outputs-challenge");
    assert!(run_in(&here, "challenge build redis --no-proof --out .").1.starts_with("wrote 2 files in ."));
    put(&here, "index.json", MINE);
    assert!(run_in(&here, "challenge build redis --no-proof --out .").1.contains("index.json.1.bak"));
}

#[test]
fn a_swarm_keeps_a_failure_that_was_edited() {
    let here = folder("outputs-swarm");
    let swarm = "swarm --system leaderless --break last_arrival_wins --class safe --seeds 12 --no-reduce --write .";
    assert_eq!(run_in(&here, swarm).0, Some(1));
    let name = names(&here).swap_remove(0);
    let edited = get(&here, &name).replacen("\"title\":\"", "\"title\":\"Mine: ", 1);
    put(&here, &name, &edited);
    assert!(run_in(&here, swarm).1.contains("wrote 1 file in .; kept"));
    assert_eq!(get(&here, &format!("{name}.1.bak")), edited);
}

#[test]
fn a_compressed_file_is_deleted_only_if_it_is_a_copy() {
    let here = folder("outputs-compressed");
    run_in(&here, "scenario build minority-cut --out .");
    let gzip = |text: &str| {
        let mut packer = GzEncoder::new(Vec::new(), Compression::fast());
        packer.write_all(text.as_bytes()).and_then(|()| packer.finish()).expect("a vector takes all bytes")
    };
    put(&here, "index.json.gz", gzip(&get(&here, "index.json")));
    put(&here, "leader-isolated.json.gz", gzip(MINE));
    let said = run_in(&here, "scenario build leader-isolated --out .").1;
    assert!(said.contains("deleted 1 outdated .gz file"), "{said}");
    let left: Vec<String> = names(&here).into_iter().filter(|name| name.contains(".gz")).collect();
    assert_eq!(left, ["leader-isolated.json.gz.1.bak"]);
}

#[test]
fn the_page_keeps_what_its_host_has_edited() {
    let here = folder("outputs-page");
    run_in(&here, "page --out site");
    // Without stamps, as after a checkout.
    for name in ["site/index.html", "site/sw.js"] {
        put(&here, name, get(&here, name));
    }
    assert_eq!(run_in(&here, "lesson new mine.md"), (Some(0), "wrote mine.md\n".to_owned()));
    let said = run_in(&here, "page mine.md --out site").1;
    assert!(said.lines().count() == 1 && said.starts_with("wrote ") && !said.contains("kept"), "{said}");
    put(&here, "site/Caddyfile", MINE);
    put(&here, "site/index.html", get(&here, "site/index.html").replace("<title>", "<title>CS 101: "));
    let said = run_in(&here, "page mine.md --out site").1;
    assert!(said.contains("Caddyfile.1.bak") && said.contains("index.html.1.bak"), "{said}");
}

#[test]
#[ignore = "slow: compresses the page three times"]
fn the_page_as_one_file_is_kept_if_it_was_edited() {
    let here = folder("outputs-one-file");
    put(&here, "a.html", "");
    assert_eq!(run_in(&here, "page --out a.html").1, "wrote a.html\n");
    put(&here, "a.html", get(&here, "a.html"));
    run_in(&here, "lesson new mine.md");
    assert_eq!(run_in(&here, "page mine.md --out a.html").1, "wrote a.html, replacing an earlier page\n");
    put(&here, "a.html", get(&here, "a.html").replace("<title>", "<title>CS 101: "));
    assert!(run_in(&here, "page mine.md --out a.html").1.contains("a.html.1.bak"));
}
