//! The file format can express everything that a scenario can hold: the valid files together use every key of the
//! schema and produce every variant.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use netsplit_format as format;
use netsplit_session::lesson::{Fact, Predicate, ProcessState, Scenario};
use netsplit_sim::base::Distribution;
use netsplit_sim::protocol::{AdminCommand, Element, Level, Operation, Update, Value};
use netsplit_sim::sim::{Command, Contact, Direction, Jitter, LinkSpec, Pace, ValueKind};

fn good_files() -> Vec<PathBuf> {
    let root = netsplit_test_support::root();
    let entries = fs::read_dir(root.join("assets/scenarios")).expect("the folder of scenarios is there");
    let scenarios = entries.map(|entry| entry.expect("a folder entry can be read").path());
    scenarios
        .chain(
            [
                "everything.toml",
                "raft-in-full.toml",
                "leaderless-in-full.toml",
                "locks-in-full.toml",
                "crowd-in-full.toml",
                "holding-in-full.toml",
                "by-hand-in-full.toml",
            ]
            .map(|name| root.join("crates/format/tests/scenarios").join(name)),
        )
        .collect()
}

fn read(path: &Path) -> Scenario {
    let source = fs::read(path).expect("a good file can be read");
    format::parse(&source, &path.display().to_string(), None).unwrap_or_else(|problems| panic!("{problems}"))
}

/// Collects all keys, and all strings, since they may be keywords.
fn gather(value: &toml::Value, all: &mut BTreeSet<String>) {
    match value {
        toml::Value::Table(table) => table.iter().for_each(|(key, value)| {
            all.insert(key.clone());
            gather(value, all);
        }),
        toml::Value::Array(values) => values.iter().for_each(|value| gather(value, all)),
        toml::Value::String(text) => drop(all.insert(text.clone())),
        _ => {}
    }
}

/// Collects the keys and keywords of the schema.
fn expected(schema: &serde_json::Value, all: &mut BTreeSet<String>) {
    match schema {
        serde_json::Value::Object(map) => {
            if let Some(serde_json::Value::Object(properties)) = map.get("properties") {
                all.extend(properties.keys().cloned());
            }
            if let Some(serde_json::Value::String(word)) = map.get("const") {
                all.insert(word.clone());
            }
            map.values().for_each(|value| expected(value, all));
        }
        serde_json::Value::Array(values) => values.iter().for_each(|value| expected(value, all)),
        _ => {}
    }
}

#[test]
fn every_key_is_used() {
    let mut used = BTreeSet::new();
    for path in good_files().into_iter().chain(netsplit_test_support::files_in("assets/systems", "toml")) {
        let text = fs::read_to_string(&path).expect("a good file can be read");
        gather(&toml::Value::Table(text.parse().expect("a good file is TOML")), &mut used);
    }
    let mut known = BTreeSet::new();
    expected(&serde_json::from_str(&format::schema()).expect("the schema is JSON"), &mut known);
    // Roles that no system of this version has: a claim that names one is refused, which a fixture shows.
    // Only a registered family has measures or a diagram, so `netsplit-families` tests those.
    let not_yet = "replica measure diagram draw send amount arrives broadcast snapshot arrive lose message move_event \
                   remove_event name_event set_amount cut_line remove_cut";
    let not_yet: BTreeSet<String> = not_yet.split(' ').map(str::to_owned).collect();
    let unused: Vec<&String> = known.difference(&used).filter(|key| !not_yet.contains(*key)).collect();
    assert!(unused.is_empty(), "no good file uses {unused:?}");
    assert!(known.len() > 150, "only {} keys and words in the schema", known.len());
}

/// The names of the variants that occur. Every match is exhaustive, so a new variant must be added here and then used
/// in a file.
#[derive(Default)]
struct Seen(BTreeSet<&'static str>);

impl Seen {
    fn scenario(&mut self, scenario: &Scenario) {
        let world = &scenario.world;
        self.distribution(&world.disk.sync);
        self.distribution(&world.network.between_nodes.delay);
        self.distribution(&world.network.to_clients.delay);
        for rule in &world.network.rules {
            rule.patch.delay.iter().for_each(|delay| self.distribution(delay));
        }
        for client in &world.clients {
            self.0.insert(match client.contact {
                Contact::Sticky => "sticky",
                Contact::Pinned(_) => "pinned",
                Contact::Any => "any contact",
                Contact::Near(_) => "near",
                Contact::ReadsNear(_) => "reads near",
            });
            self.0.insert(match client.retry.jitter {
                Jitter::None => "no jitter",
                Jitter::Equal => "equal jitter",
                Jitter::Full => "full jitter",
            });
            if let Some(workload) = &client.workload {
                self.0.insert(match workload.pace {
                    Pace::Closed { .. } => "closed",
                    Pace::Open { .. } => "open pace",
                });
                self.0.insert(match workload.values {
                    ValueKind::Int => "int values",
                    ValueKind::Bytes(_) => "bytes values",
                });
            }
        }
        world.data.iter().for_each(|(_, value)| self.value(value));
        world.schedule.iter().for_each(|(_, command)| self.command(command));
        for claim in &scenario.claims {
            let (name, literals) = match &claim.predicate {
                Predicate::All(literals) => ("all", literals),
                Predicate::Any(literals) => ("any", literals),
            };
            self.0.insert(name);
            for literal in literals {
                self.0.insert(if literal.holds { "holds" } else { "not" });
                self.fact(&literal.fact);
            }
        }
    }

    fn distribution(&mut self, distribution: &Distribution) {
        self.0.insert(match distribution {
            Distribution::Constant(_) => "constant",
            Distribution::Uniform { .. } => "uniform",
            Distribution::Exponential { .. } => "exponential",
            Distribution::LogNormal { .. } => "log-normal",
            Distribution::Pareto { .. } => "pareto",
        });
    }

    fn value(&mut self, value: &Value) {
        let name = match value {
            Value::Int(_) => "int",
            Value::Text(_) => "text",
            Value::Bytes(_) => "bytes",
            Value::List(list) => {
                list.iter().for_each(|element| self.element(element));
                "list"
            }
        };
        self.0.insert(name);
    }

    fn element(&mut self, element: &Element) {
        self.0.insert(match element {
            Element::Int(_) => "int element",
            Element::Text(_) => "text element",
            Element::Bytes(_) => "bytes element",
        });
    }

    fn wire(&mut self, wire: LinkSpec) {
        self.0.insert(match wire.direction {
            Direction::Both => "both ways",
            Direction::OneWay => "one way",
        });
    }

    fn command(&mut self, command: &Command) {
        let name = match command {
            Command::Cut(wire) => {
                self.wire(*wire);
                "cut"
            }
            Command::Heal(wire) => {
                self.wire(*wire);
                "heal"
            }
            Command::CutMany(_) => "cut many",
            Command::HealMany(_) => "heal many",
            Command::Partition { .. } => "partition",
            Command::HealAll => "heal all",
            Command::Isolate(_) => "isolate",
            Command::SetLink { .. } => "set link",
            Command::Flap { .. } => "flap",
            Command::Crash { keep_some: true, .. } => "crash that keeps some",
            Command::Crash { keep_some: false, .. } => "crash",
            Command::Restart(_) => "restart",
            Command::Wipe(_) => "wipe",
            Command::Pause(_) => "pause",
            Command::Resume(_) => "resume",
            Command::SetService { .. } => "set service",
            Command::SetSync { .. } => "set sync",
            Command::SetLying { flush_after: Some(_), .. } => "lying disk",
            Command::SetLying { flush_after: None, .. } => "honest disk",
            Command::SetDrift { .. } => "drift",
            Command::StepWall { .. } => "step",
            Command::Invoke { operation, contact, .. } => {
                self.operation(operation);
                if contact.is_some() { "invoke at" } else { "invoke" }
            }
            Command::SetWorkload { on: true, .. } => "start",
            Command::SetWorkload { on: false, .. } => "stop",
            Command::Type { .. } => "type",
            Command::Move { .. } => "move",
            Command::Sleep { stops_clock: false, .. } => "sleep",
            Command::Sleep { stops_clock: true, .. } => "suspend",
            Command::Wake(_) => "wake",
            Command::AddNode => "add node",
            Command::Order { node: Some(_), .. } => "order at",
            Command::Order { node: None, order } => match order {
                AdminCommand::Transfer { .. } => "transfer",
                AdminCommand::AddServer(_) => "add server",
                AdminCommand::AddLearner(_) => "add learner",
                AdminCommand::RemoveServer(_) => "remove server",
            },
        };
        self.0.insert(name);
    }

    fn operation(&mut self, operation: &Operation) {
        self.0.insert(match &operation.update {
            Update::Read => "read",
            Update::ReadAt(Level::Strong) => "strong read",
            Update::ReadAt(Level::Fast) => "fast read",
            Update::Write(_) => "write",
            Update::CompareAndSet { expect: Some(_), .. } => "cas",
            Update::CompareAndSet { expect: None, .. } => "cas of nothing",
            Update::Append(_) => "append",
            Update::Add(_) => "add",
            Update::Delete => "delete",
            Update::Include(_) => "include",
            Update::Exclude(_) => "exclude",
            Update::Lock(act) => act.word(),
        });
    }

    fn fact(&mut self, fact: &Fact) {
        self.0.insert(match fact {
            Fact::Leaders(_) => "leaders",
            Fact::LeadersInOneTerm(_) => "leaders in one term",
            Fact::Satisfies(_) => "satisfies",
            Fact::Violates(_) => "violates",
            Fact::Broken(_) => "broken",
            Fact::Leads(_) => "leads",
            Fact::Role { is, .. } => is.word(),
            Fact::Node { is: ProcessState::Up, .. } => "up",
            Fact::Node { is: ProcessState::Paused, .. } => "paused",
            Fact::Node { is: ProcessState::Down, .. } => "down",
            Fact::Term { node: Some(_), .. } => "term of a node",
            Fact::Term { node: None, .. } => "term",
            Fact::Committed { .. } => "committed",
            Fact::LastIndex { .. } => "last index",
            Fact::Value { .. } => "value",
            Fact::Agree { .. } => "agree",
            Fact::Operations { ended, .. } => ended.word(),
            Fact::LastOutcome { .. } => "last outcome",
            Fact::LastRead { .. } => "last read",
            Fact::Sides(_) => "sides",
            Fact::SideSizes(_) => "side sizes",
            Fact::Cut(_) => "a cut link",
            Fact::Isolated(_) => "isolated",
            Fact::Outcome { .. } => "outcome",
            Fact::Holds { node: Some(_), .. } => "holds of a node",
            Fact::Holds { node: None, .. } => "holds anywhere",
            Fact::Running(_) => "running",
            Fact::Elections(_) => "elections",
            Fact::StaleReads(_) => "stale reads",
            Fact::BytesSent(_) => "bytes sent",
            Fact::Hints { .. } => "hints",
            Fact::LastTook { .. } => "last took",
            Fact::Believes(_) => "believes",
            Fact::Believers(_) => "believers",
            Fact::Violated(_) | Fact::Measure { .. } | Fact::Metric { .. } => {
                panic!("no family is installed, so `netsplit-families` tests these")
            }
        });
    }
}

/// The number of names above. If fewer are seen, a variant is missing from the valid files.
const NAMES: usize = 121;

#[test]
fn every_variant_can_be_written() {
    let mut seen = Seen::default();
    good_files().iter().for_each(|path| seen.scenario(&read(path)));
    assert_eq!(seen.0.len(), NAMES, "{:?}", seen.0);
}

/// What a table holds if every default of it is written out.
fn defaults(schema: &serde_json::Value, table: &str) -> toml::Table {
    let keys = schema["$defs"][table]["properties"].as_object().expect("the schema has this table");
    let written = keys.iter().filter_map(|(key, about)| Some((key.clone(), about.get("default")?)));
    written.map(|(key, value)| (key, toml::Value::try_from(value).expect("a default is a TOML value"))).collect()
}

#[test]
fn every_default_can_be_written() {
    let schema: serde_json::Value = serde_json::from_str(&format::schema()).expect("the schema is JSON");
    let table = |name: &str, more: &str| {
        let mut table = defaults(&schema, name);
        table.extend(more.parse::<toml::Table>().expect("this is TOML"));
        toml::Value::Table(table)
    };
    for system in ["raft", "leaderless"] {
        let mut file: toml::Table =
            "id = 'defaults'\ntitle = 'Defaults'\nsummary = 'All of them.'\nuntil = '1h'\ncluster = { nodes = 3 }"
                .parse()
                .expect("this is TOML");
        let mut settings = defaults(&schema, system);
        if system == "leaderless" {
            settings.insert("anti_entropy".to_owned(), table("anti-entropy", ""));
        }
        let mut client = defaults(&schema, "client-entry");
        client.insert("name".to_owned(), "Ann".into());
        client.insert("retry".to_owned(), table("retry", ""));
        client.insert("workload".to_owned(), table("workload", "mix = { read = 1 }"));
        file.insert("system".to_owned(), toml::Table::from_iter([(system.to_owned(), settings.into())]).into());
        file.insert("client".to_owned(), vec![client].into());
        file.insert("disk".to_owned(), table("disk", ""));
        file.insert("limits".to_owned(), table("limits", ""));
        let links = [("between_nodes".to_owned(), table("link-settings", ""))];
        file.insert("network".to_owned(), toml::Table::from_iter(links).into());
        let source = toml::to_string(&file).expect("a table can be written");
        if let Err(problems) = format::parse(source.as_bytes(), "defaults.toml", None) {
            panic!("{problems}");
        }
    }
}

#[test]
fn tombstone_grace_and_hint_expiry_accept_realistic_durations() {
    let parse = |length: &str| {
        let source = format!(
            "id = 'kept'\ntitle = 'Kept'\nsummary = 'For long.'\nuntil = '1s'\ncluster = {{ nodes = 3 }}\n\
             [system.leaderless]\ntombstone_grace = '{length}'\nhint_expiry = '{length}'"
        );
        format::parse(source.as_bytes(), "kept.toml", None).map(drop).map_err(|problems| problems.to_string())
    };
    for length in ["864000s", "240h", "87600h"] {
        assert_eq!(parse(length), Ok(()));
    }
    assert!(
        parse("87601h").expect_err("that is more than ten years").contains("is too long: the maximum is 315360000 s")
    );
}
