//! Saved runs and share links are accepted wherever a scenario is.

use std::fs;
use std::path::PathBuf;

use netsplit_session::session::{RunRecord, ScenarioRef, Session, link};

use super::{err, folder, json, out, run};

/// The share links of every release, each with its file and its trace hash.
fn links() -> Vec<(PathBuf, String, String)> {
    let entries = fs::read_dir("tests/links").expect("the folder is there");
    let paths = entries.map(|entry| entry.expect("a folder entry can be read").path());
    let read = |path: PathBuf| {
        let text = fs::read_to_string(&path).expect("a link can be read");
        let hash = text.lines().find_map(|line| line.strip_prefix("hash: ")).expect("it says its hash").to_owned();
        let link = text.lines().find_map(|line| line.strip_prefix("link: #")).expect("it has the link").to_owned();
        (path, link, hash)
    };
    let mut links: Vec<_> = paths.filter(|path| path.extension().is_some_and(|it| it == "txt")).map(read).collect();
    links.sort();
    links
}

#[test]
fn a_saved_run_of_any_version_leads_to_its_hash() {
    let folder = folder("saved");
    let mut same = 0;
    for (at, (path, link, hash)) in links().into_iter().enumerate() {
        // As browsers name downloads.
        let name = [
            "netsplit-run.txt",
            "netsplit-run (1).txt",
            "netsplit-run.txt.txt",
            "netsplit-run",
            "run.json",
            "run.toml",
        ];
        let file = folder.join(name[at % name.len()]);
        fs::write(&file, &link).expect("a file can be written");
        let summary = json(&["run", file.to_str().expect("the path is text"), "--json"]);
        let is_same = summary["trace_hash"] == hash.as_str();
        assert_eq!(summary["as_saved"], is_same, "{}", path.display());
        assert!(is_same || path.to_string_lossy().contains("0.1.0"), "{}: {summary}", path.display());
        same += u32::from(is_same);
    }
    assert!(same >= 10, "only {same} runs are what they were");
}

#[test]
fn a_saved_run_reads_the_same_however_it_comes() {
    let (_, link, hash) =
        links().into_iter().find(|(path, ..)| path.ends_with("0.2.0-past.txt")).expect("there is one of this version");
    let folder = folder("saved-anyhow");
    let file = folder.join("netsplit-run.txt");
    let wide: Vec<u8> = format!("\u{feff}{link}\r\n").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let address = format!("https://netsplit.example/lab/?theme=dark#{link}");
    for bytes in
        [link.clone().into_bytes(), format!("\u{feff}{link}\r\n").into_bytes(), wide, address.clone().into_bytes()]
    {
        fs::write(&file, bytes).expect("a file can be written");
        assert_eq!(json(&["run", file.to_str().expect("the path is text"), "--json"])["trace_hash"], hash.as_str());
    }
    for link in [&address, &link] {
        assert_eq!(json(&["run", link, "--json"])["trace_hash"], hash.as_str());
    }
    let summary = run(&["run", &link]);
    assert!(out(&summary).contains("\na saved run: it went as it did when it was saved\n"), "{}", out(&summary));
    assert!(out(&summary).contains("\ncommands\n"), "what was done is told: {}", out(&summary));
    // Running on includes the command that was still pending when the run was saved.
    let later = json(&["run", &link, "--until", "3s", "--json"]);
    assert_eq!(later["commands"].as_array().map(Vec::len), Some(2));
}

#[test]
fn a_bad_saved_run_gets_a_specific_error() {
    let (_, link, _) = links().pop().expect("there are links");
    let file = folder("saved-badly").join("netsplit-run.txt");
    let path = file.to_str().expect("the path is text");
    for (text, said) in [
        (&link[..link.len() - 9], "netsplit-run.txt: the run is damaged or truncated"),
        ("https://netsplit.example/?scenario=home", "this address holds no run"),
        ("s=2.AAAA", "a newer Netsplit saved this run"),
    ] {
        fs::write(&file, text).expect("a file can be written");
        let output = run(&["run", path]);
        assert!(output.status.code() == Some(2) && err(&output).contains(said), "{text}: {}", err(&output));
    }
    fs::write(&file, &link).expect("a file can be written");
    for (arguments, said) in [
        (&["run", path, "--seed", "7"][..], "a saved run has its own seed"),
        (&["hashes", path, "--seeds", "1"], "is a saved run, not a scenario"),
    ] {
        let output = run(arguments);
        assert!(output.status.code() == Some(2) && err(&output).contains(said), "{}", err(&output));
    }
}

/// The links whose scenario is the same, but depends on a protocol rule that has been corrected since. They say so.
const CORRECTED: [(&str, &str); 5] = [
    ("0.1.0", "broken-hasty-write-back"),
    ("0.1.0", "broken-membership"),
    ("0.1.0", "hints-lost"),
    ("0.2.0", "broken-hasty-write-back"),
    ("0.2.0", "hints-lost"),
];

/// `tests/links/scenarios-VERSION.tsv` has a link to every scenario of a release, written by that release's own code. Each
/// runs the scenario to its end, with a crash and a restart on the way.
#[test]
#[ignore = "slow: replays a link to every released scenario"]
fn links_to_the_scenarios_of_every_release_replay_as_they_did() {
    let mut changed = Vec::new();
    for (release, count) in [("0.1.0", 150), ("0.2.0", 190)] {
        let table = fs::read_to_string(format!("tests/links/scenarios-{release}.tsv")).expect("the links are there");
        assert_eq!(table.lines().count(), count);
        for line in table.lines() {
            let [id, hash, link] = line.split('\t').collect::<Vec<_>>()[..] else { panic!("{line}") };
            let summary = json(&["run", link, "--json"]);
            let first = summary["stores"].get(0).unwrap_or(&summary);
            if first["trace_hash"] != hash || first["as_saved"] != true {
                let said = run(&["run", link]);
                assert!(out(&said).contains(" was corrected."), "{id} of {release} plays differently: {}", out(&said));
                changed.push((release, id.to_owned()));
            }
        }
    }
    assert_eq!(changed, CORRECTED.map(|(release, id)| (release, id.to_owned())));
}

#[test]
fn a_link_of_a_later_release_gets_the_later_scenario() {
    let scenario = netsplit_test_assets::scenario("like-etcd");
    let mut session = Session::new(&scenario, scenario.seed).expect("it can run");
    session.advance(scenario.until);
    let record = session.record(ScenarioRef::Named(scenario.id.clone()));
    let replays = |engine: &str| {
        let link = link::encode_whole(&RunRecord { engine: engine.to_owned(), ..record.clone() });
        json(&["run", &link, "--json"])["as_saved"].as_bool()
    };
    assert_eq!([replays("0.4.0"), replays("0.2.0")], [Some(true), Some(false)]);
}
