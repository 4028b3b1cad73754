//! Histories in every format that `netsplit check` reads, from the file to the printed verdict, and recordings of real databases.

use std::path::PathBuf;
use std::sync::LazyLock;
use std::{env, fs, process};

use clap::{Parser as _, ValueEnum};
use netsplit_histories::CheckedModel;
use netsplit_recording::{Client, Kind, Recording};

use crate::args::CheckArguments;
use crate::bundled;
use crate::checks::accepted;
use crate::included::cli::run_check;
use crate::target::{Parser, Seeds, Syntax};
use crate::{Failure, UNDECIDED};

pub(super) const PARSERS: &[Parser] = &[
    Parser { name: "history", syntax: Syntax::Text, seeds: histories, examine: history },
    Parser { name: "recording", syntax: Syntax::Text, seeds: recordings, examine: recording },
];

/// The options that an input can choose from. They aren't mutated themselves, because they could then name any file.
const OPTIONS: [&str; 12] = [
    "",
    "--json",
    "--order time --clock-error 2ms",
    "--order index --keep-pairs",
    "--merge --time-unit s",
    "--dialect porcupine --init 0",
    "--dialect plain --data x=1",
    "--format json",
    "--format edn",
    "--format text",
    "--format exercise",
    "--report report.svg",
];

/// The checker's budget of steps. Even a short history can need a very long search, which isn't a bug.
const BUDGET: &str = "2000";

/// A history in each syntax, and for each kind of object. The repository has none as files.
const EXAMPLES: [&str; 10] = [
    r#"{"process": 0, "type": "invoke", "f": "write", "key": "x", "value": 1, "time": 10, "index": 0}
{"process": 0, "type": "ok", "f": "write", "key": "x", "value": 1, "time": 20, "index": 1}
{"process": 1, "type": "invoke", "f": "cas", "key": "x", "value": [1, 2], "time": 30, "index": 2}
{"process": 1, "type": "info", "f": "cas", "key": "x", "value": [1, 2], "time": 40, "index": 3}
{"process": 0, "type": "invoke", "f": "read", "key": "x", "value": null, "time": 50, "index": 4}
{"process": 0, "type": "ok", "f": "read", "key": "x", "value": null, "absent": true, "time": 60, "index": 5}
"#,
    r#"[{"client": "alice", "op": "write", "key": "x", "value": 1, "start": 0.40, "end": 0.62, "outcome": "ok"},
{"client": "bob", "op": "write", "key": "x", "value": 2, "start": 0.7, "end": 0.9, "outcome": "ok"},
{"client": "bob", "op": "read", "key": "x", "value": 1, "start": 3.55, "end": 3.58, "outcome": "ok"}]
"#,
    r#"{"client": 1, "op": "add", "value": 1, "start": "2027-01-15T09:30:00.25Z", "end": "2027-01-15 10:30:01+01:00", "outcome": "ok"}
{"log": "{\"process\": 2, \"type\": \"invoke\", \"f\": \"read\", \"time\": \"2027-01-15T09:31:00Z\"}\n"}
INFO {"process": 2, "type": "ok", "f": "read", "value": [], "time": "2027-01-15T09:32:00Z"}
"#,
    r#"{:type :invoke, :f :write, :value [1 3], :process 0, :time 10, :index 0}
#jepsen.history.Op{:type :ok, :f :write, :value [1 3], :process 0, :time 20N, :index 1}
{:type :info, :f :start, :value {"n1" #{"n2"}}, :process :nemesis, :time 25, :index 2} ; a partition
{:type :invoke, :f :read, :value [1 nil], :process 1, :time 30, :index 3}
{:type :ok, :f :read, :value [1 4], :process 1, :time 40, :index 4, :error (\a "\u00e9" 1.5e3 #_ 2)}
"#,
    r#"[{:process 0 :type :invoke :f :txn :value [[:w :x 1] [:r :y nil]]}
{:process 0 :type :ok :f :txn :value [[:w :x 1] [:r :y 2]]}]
"#,
    r#"{:process 0, :type :invoke, :f :append, :key "1", :value "x 0 y"}
{:process 0, :type :ok, :f :append, :key "1", :value "x 0 y"}
{:process 1, :type :invoke, :f :get, :key "1", :value nil}
{:process 1, :type :ok, :f :get, :key "1", :value ""}
"#,
    "INFO  jepsen.util - 0\t:invoke\t:cas\t[3 4]\nINFO  jepsen.util - 0\t:fail\t:cas\t[3 4]\n\
     INFO  jepsen.util - 1\t:invoke\t:write\t2\nINFO  jepsen.util - 1\t:info\t:write\t:timed-out\n",
    "0 :invoke :add 1\n0 :ok :add 1\n1 :invoke :remove 2\n1 :ok :remove 2\n1 :invoke :read nil\n1 :ok :read #{2 3}\n",
    "0 :invoke :acquire nil\n0 :ok :acquire 2\n1 :invoke :acquire nil\n1 :ok :acquire 1\n0 :invoke :release nil\n",
    "x = 0\nAlice: W(x)1 @1-? CAS(x)1>2! @3-4\nBob: R(x)1 @2-4 R(x)0 @5-7.5 APPEND(\"y\")[1] @8-9\n",
];

#[derive(clap::Parser)]
struct CommandLine {
    #[command(flatten)]
    arguments: CheckArguments,
}

/// The command reads its input from a file. It lies beside this program, and is one for each process.
static FILE: LazyLock<PathBuf> = LazyLock::new(|| {
    env::current_exe().expect("the program has a path").with_file_name(format!("history-{}", process::id()))
});

/// For each model, its arguments with each of the options.
static ARGUMENTS: LazyLock<Vec<[CheckArguments; OPTIONS.len()]>> = LazyLock::new(|| {
    let arguments = |model: &CheckedModel, options: &str| {
        let model = model.to_possible_value().expect("every model has a name");
        let words = ["check", "--model", model.get_name(), "--budget", BUDGET, FILE.to_str().expect("it is text")];
        CommandLine::parse_from(words.into_iter().chain(options.split_whitespace())).arguments
    };
    CheckedModel::value_variants().iter().map(|model| OPTIONS.map(|options| arguments(model, options))).collect()
});

/// Each starts with a line of two numbers, which choose its model and its options.
fn histories() -> Seeds {
    let recording = shortened(&bundled::text("assets/recordings/redis.jsonl"));
    let mut seeds = vec![format!("0 0\n{recording}")];
    for example in EXAMPLES {
        seeds.extend((0..ARGUMENTS.len()).map(|model| format!("{model} 0\n{example}")));
        seeds.extend((1..OPTIONS.len()).map(|options| format!("1 {options}\n{example}")));
    }
    seeds.into_iter().map(String::into_bytes).collect()
}

fn history(input: &[u8]) {
    let mut parts = input.splitn(2, |byte| *byte == b'\n');
    let choices = String::from_utf8_lossy(parts.next().unwrap_or_default());
    let mut numbers = choices.split(' ').map(|number| number.parse::<usize>().unwrap_or_default());
    let mut choose = |count: usize| numbers.next().unwrap_or_default() % count;
    let arguments = &ARGUMENTS[choose(ARGUMENTS.len())][choose(OPTIONS.len())];
    fs::write(&*FILE, parts.next().unwrap_or_default()).expect("the history can be written");
    let result = run_check(arguments);
    fs::remove_file(&*FILE).expect("the history can be removed");
    match result {
        Ok(code) => assert!(code <= UNDECIDED),
        Err(Failure::Input(message)) => assert!(!message.is_empty()),
        Err(other) => panic!("{other:?}"),
    }
}

/// A recording with few of its thousands of requests and samples, so that mutations often hit the other lines.
fn shortened(recording: &str) -> String {
    let is_frequent = |line: &str| line.contains("\"event\":\"data\"") || line.contains("\"op\"");
    let is_kept = |at: usize, line: &str| at.is_multiple_of(100) || !is_frequent(line) || line.contains("observer");
    recording.split_inclusive('\n').enumerate().filter(|(at, line)| is_kept(*at, line)).map(|(_, line)| line).collect()
}

fn recordings() -> Seeds {
    let valid = |file: &PathBuf| {
        let text = shortened(&bundled::text(file));
        Recording::parse(&text).unwrap_or_else(|error| panic!("{} when shortened: {error}", file.display()));
        text.into_bytes()
    };
    bundled::files("assets/recordings", "jsonl").iter().map(valid).collect()
}

fn recording(input: &[u8]) {
    let Some(recording) = accepted(Recording::parse(&String::from_utf8_lossy(input))) else { return };
    let _failover = (recording.failover(), recording.demotion());
    let _phases = [Kind::Read, Kind::Write].map(|kind| recording.phases(kind));
    for connection in &recording.setup.connections {
        assert!(recording.lost(&connection.name).count() <= recording.requests.len());
        let _first = Client::BOTH.map(|client| recording.first_acknowledgement(client, &connection.name));
    }
    // A second header replaces the first, and the requests of a connection that it doesn't list are ignored.
    let is_listed = |name: &str| recording.setup.connections.iter().any(|it| it.name == name);
    if recording.requests.iter().all(|request| is_listed(&request.connection)) {
        Recording::parse(&recording.to_text()).expect("a recording that was written again can be read");
    }
}
