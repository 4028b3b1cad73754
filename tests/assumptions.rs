//! Every safety rule is necessary: with the rule disabled, a committed scenario violates an invariant, and with it
//! enabled the same run does not. The same goes for the assumptions about disks and clocks. `docs/assumptions.md` is
//! generated from these runs; `UPDATE_GOLDEN=1 cargo test` regenerates it.
#![cfg(all(feature = "cli", not(target_arch = "wasm32")))]

use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs;
use std::path::Path;

use netsplit_check::{Consistency, Invariant, InvariantInfo, Undecided, Verdict};
use netsplit_guide::settings;
use netsplit_protocols::leaderless::node as leaderless;
use netsplit_protocols::raft::node::{Bug, RaftConfig, ReadPath};
use netsplit_session::lesson::{Scenario, System};
use netsplit_session::session::{RunReport, run_scenario};
use netsplit_sim::sim::Command;

/// The rule or assumption that a scenario violates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Fault {
    /// A protocol rule is disabled. The fields index the list of systems and that system's list of rules.
    Rule { system: usize, rule: usize },
    /// A disk reports a write as durable when it isn't.
    LyingDisk,
    /// A node loses its disk and rejoins under its old id.
    WipedReturn,
    /// A clock drifts by more than the lease allows for.
    Drift,
}

/// Every rule of every system.
fn all_rules() -> impl Iterator<Item = Fault> {
    let rules = |(system, name): (usize, &&str)| {
        let count = System::named(name).expect("it is listed").rules().len();
        (0..count).map(move |rule| Fault::Rule { system, rule })
    };
    System::RELEASED_NAMES.iter().enumerate().flat_map(rules)
}

impl Fault {
    const HOSTILE: [Self; 3] = [Self::LyingDisk, Self::WipedReturn, Self::Drift];

    /// The rule's name and what it does.
    fn rule(system: usize, rule: usize) -> (String, &'static str) {
        let it = settings::rules(&System::named(System::RELEASED_NAMES[system]).expect("it is listed"))[rule];
        (it.name(), it.help_text())
    }

    fn name(self) -> String {
        match self {
            Self::Rule { system, rule } => match (System::RELEASED_NAMES[system], Self::rule(system, rule).0) {
                ("raft", rule) => format!("`{rule}`"),
                (system, rule) => format!("`{rule}` ({system})"),
            },
            Self::LyingDisk => "a lying disk".to_owned(),
            Self::WipedReturn => "a wiped server under its old name".to_owned(),
            Self::Drift => "a clock beyond the drift bound".to_owned(),
        }
    }

    /// Whether it only delays elections, which no invariant is about.
    fn only_affects_liveness(self) -> bool {
        matches!(self, Self::Rule { system, rule } if Bug::named(&Self::rule(system, rule).0).is_some_and(Bug::only_affects_liveness))
    }

    fn effect(self) -> &'static str {
        match self {
            Self::Rule { system, rule } => Self::rule(system, rule).1,
            Self::LyingDisk => "A disk calls a write durable that a power failure still takes.",
            Self::WipedReturn => {
                "A server has lost its disk, and with it its vote and its entries, and nobody is told."
            }
            Self::Drift => "A leader's clock is slower, or a voter's faster, than the lease allows for.",
        }
    }
}

/// A scenario with its fault and the violations that result.
struct FaultyRun {
    scenario: Scenario,
    fault: Fault,
    broken: Vec<InvariantInfo>,
    not_linearizable: bool,
    /// The anomaly that clients of sets and counters see, where linearizability does not apply.
    also_seen: &'static str,
}

fn is_lie(command: &Command) -> bool {
    matches!(command, Command::SetLying { flush_after: Some(_), .. })
}

fn is_wipe(command: &Command) -> bool {
    matches!(command, Command::Wipe(_))
}

fn is_beyond(bound_ppm: u32) -> impl Fn(&Command) -> bool {
    move |command| matches!(command, Command::SetDrift { drift, .. } if drift.0.unsigned_abs() > bound_ppm)
}

/// Whether more disks are wiped than the system tolerates. A leaderless replica catches up after a wipe, so it takes W
/// wipes to lose data.
fn loses_disks(scenario: &Scenario) -> bool {
    let bearable = if let System::Leaderless(replicas) = &scenario.system { usize::from(replicas.w) - 1 } else { 0 };
    scenario.world.schedule.iter().filter(|(_, command)| is_wipe(command)).count() > bearable
}

/// The scenario's fault. There may be at most one, or the run would not show which caused the violation.
fn fault(scenario: &Scenario) -> Option<Fault> {
    let has = |is: &dyn Fn(&Command) -> bool| scenario.world.schedule.iter().any(|(_, command)| is(command));
    let may_drift = |raft: &RaftConfig| raft.reads != ReadPath::Lease || !has(&is_beyond(raft.drift_bound_ppm));
    let beyond = scenario.system.as_raft().is_some_and(|raft| !may_drift(raft));
    let hostile =
        [(has(&is_lie), Fault::LyingDisk), (loses_disks(scenario), Fault::WipedReturn), (beyond, Fault::Drift)];
    let system = System::RELEASED_NAMES.iter().position(|name| *name == scenario.system.name()).expect("it is listed");
    let (all, off) = (scenario.system.rules(), scenario.system.switched_off());
    let rule = |name: &&str| Fault::Rule { system, rule: all.iter().position(|it| it == name).expect("it is listed") };
    let rules: Vec<Fault> = off.iter().map(rule).collect();
    let found: Vec<Fault> =
        rules.into_iter().chain(hostile.into_iter().filter(|(there, _)| *there).map(|(_, fault)| fault)).collect();
    assert!(found.len() <= 1, "{}: several things are wrong at once: {found:?}", scenario.id);
    found.first().copied()
}

/// The same scenario without its fault.
fn without_fault(scenario: &Scenario, fault: Fault) -> Scenario {
    let mut mended = scenario.clone();
    for rule in settings::rules(&scenario.system) {
        rule.set(&mut mended, "off").expect("a rule can be switched on again");
    }
    match fault {
        Fault::Rule { .. } => {}
        Fault::LyingDisk => mended.world.schedule.retain(|(_, command)| !is_lie(command)),
        Fault::WipedReturn => {
            for (_, command) in &mut mended.world.schedule {
                if let Command::Wipe(node) = *command {
                    *command = Command::Crash { node, keep_some: false };
                }
            }
        }
        Fault::Drift => {
            let is_beyond = is_beyond(scenario.system.as_raft().map_or(0, |raft| raft.drift_bound_ppm));
            mended.world.schedule.retain(|(_, command)| !is_beyond(command));
        }
    }
    mended
}

fn run(scenario: &Scenario) -> RunReport {
    run_scenario(scenario, scenario.seed, scenario.until, |_| true)
}

fn scenarios() -> Vec<Scenario> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("assets/scenarios");
    let mut files: Vec<_> =
        fs::read_dir(root).expect("the folder is there").map(|entry| entry.expect("an entry").path()).collect();
    files.sort();
    let read = |path: &std::path::PathBuf| {
        let source = fs::read(path).expect("a scenario can be read");
        netsplit_format::parse(&source, &path.display().to_string(), None)
            .unwrap_or_else(|problems| panic!("{problems}"))
    };
    files.iter().map(read).collect()
}

/// Runs every committed scenario that has a fault.
fn faulty_runs() -> Vec<FaultyRun> {
    let with_fault = scenarios().into_iter().filter_map(|scenario| fault(&scenario).map(|fault| (scenario, fault)));
    with_fault
        .map(|(scenario, fault)| {
            let report = run(&scenario);
            let broken = report.broken.iter().map(|broken| broken.invariant).collect();
            let is_violated = |promise| report.cluster.verdict(promise).is_violated();
            let not_linearizable = is_violated(Consistency::Linearizable);
            let also_seen = if is_violated(Consistency::SetFull) {
                "elements are lost"
            } else if is_violated(Consistency::CounterBounds) {
                "a count is out of bounds"
            } else {
                ""
            };
            FaultyRun { scenario, fault, broken, not_linearizable, also_seen }
        })
        .collect()
}

#[test]
fn every_rule_and_every_assumption_is_needed() {
    let shown = faulty_runs();
    // That overlapping quorums give a regular register, and an atomic one with write-back, is a guarantee about
    // responses only. Clients see such a violation, but no replica monitor does.
    let is_seen = |shown: &FaultyRun| {
        !shown.broken.is_empty() || shown.scenario.system.as_raft().is_none() && shown.not_linearizable
    };
    let is_red = |fault: Fault| shown.iter().any(|shown| shown.fault == fault && is_seen(shown));
    for fault in all_rules().filter(|it| !it.only_affects_liveness()).chain(Fault::HOSTILE) {
        assert!(is_red(fault), "no scenario shows what {} breaks", fault.name());
    }
    for invariant in Invariant::ALL {
        assert!(shown.iter().any(|shown| shown.broken.contains(&invariant.into())), "no scenario breaks {invariant}");
    }
}

#[test]
fn without_the_fault_the_same_runs_violate_nothing() {
    for FaultyRun { scenario, fault, .. } in faulty_runs() {
        let report = run(&without_fault(&scenario, fault));
        assert!(report.broken.is_empty(), "{} without {}: {:?}", scenario.id, fault.name(), report.broken);
        assert_eq!(report.halted, None, "{}", scenario.id);
        let sees_all = report.cluster.verdict(Consistency::Linearizable);
        // Without a session, a retried request may be applied twice, whatever the nodes do.
        let may_repeat = scenario.world.clients.iter().any(|client| client.retry.after_unknown && !client.session);
        // Leaderless replicas can act like a single copy only with strict, overlapping quorums and no siblings.
        let promises_less = match &scenario.system {
            System::Leaderless(it) => !it.quorums_overlap() || it.conflicts != leaderless::Conflicts::LastWriterWins,
            other => other.as_raft().is_none(),
        };
        let is_asked_nothing = sees_all == Verdict::Undecided(Undecided::NoOperations);
        assert!(
            sees_all.is_satisfied() || is_asked_nothing || may_repeat || promises_less,
            "{} without {}: {sees_all:?}",
            scenario.id,
            fault.name()
        );
    }
}

/// The claims of a bug's scenario describe its damage, so some must fail once the rule is back on.
#[test]
fn each_implementation_bug_has_a_scenario_that_differs_from_a_correct_one_only_in_its_rule() {
    let all = scenarios();
    for bug in Bug::ALL {
        let buggy = all.iter().find(|it| it.system.switched_off() == [bug.name()]).expect("it has a scenario");
        let fixed = all.iter().find(|it| it.id == format!("{}-fixed", buggy.id)).expect("it has a correct run");
        let restored = without_fault(buggy, fault(buggy).expect("a rule is off"));
        assert_eq!((&restored.system, &restored.world, restored.seed), (&fixed.system, &fixed.world, fixed.seed));
        assert!(run(&restored).claims.iter().any(|claim| !claim.holds), "{} shows no damage", buggy.id);
        assert_eq!(run(buggy).broken.is_empty(), bug.only_affects_liveness(), "{}", buggy.id);
    }
}

fn ids(invariants: &[InvariantInfo]) -> String {
    let mut sorted = invariants.to_vec();
    sorted.sort_by_key(|info| Invariant::ALL.iter().position(|invariant| info == invariant));
    let ids: Vec<&str> = sorted.iter().map(|invariant| invariant.id).collect();
    if ids.is_empty() { "nothing in this run".to_owned() } else { ids.join(", ") }
}

fn link(scenario: &Scenario) -> String {
    format!("[{0}](../assets/scenarios/{0}.toml)", scenario.id)
}

fn invariants_table() -> String {
    let mut text = "| | says | assumes |\n|---|---|---|\n".to_owned();
    for invariant in Invariant::ALL {
        let assumes = match Invariant::ALL.into_iter().find(|other| other.assumes() == invariant.assumes()) {
            Some(first) if first != invariant => format!("As for {}.", InvariantInfo::from(first).id),
            _ => invariant.assumes().to_owned(),
        };
        writeln!(text, "| **{invariant}** | {} | {assumes} |", invariant.meaning()).expect("a text takes text");
    }
    text
}

fn faults_table(shown: &[FaultyRun]) -> String {
    let mut by_fault: BTreeMap<Fault, Vec<&FaultyRun>> = BTreeMap::new();
    for it in shown {
        by_fault.entry(it.fault).or_default().push(it);
    }
    let mut text = "| what is wrong | what it does | scenario | turns red |\n|---|---|---|---|\n".to_owned();
    for (fault, shown) in by_fault {
        for it in shown {
            let seen = if it.not_linearizable { "not linearizable" } else { it.also_seen };
            let clients = if seen.is_empty() { String::new() } else { format!("; clients see it: {seen}") };
            let red = if fault.only_affects_liveness() {
                "nothing: it only hurts liveness".to_owned()
            } else {
                ids(&it.broken)
            };
            let (name, effect, scenario) = (fault.name(), fault.effect(), link(&it.scenario));
            writeln!(text, "| {name} | {effect} | {scenario} | {red}{clients} |").expect("a text takes text");
        }
    }
    text
}

#[test]
#[expect(clippy::disallowed_methods, reason = "a person asks for new files through the environment")]
fn the_assumptions_document_is_current() {
    const BEGIN: &str = "<!-- generated from here: UPDATE_GOLDEN=1 cargo test -->\n";
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/assumptions.md");
    let text = fs::read_to_string(&path).expect("the document can be read");
    let (by_hand, _) = text.split_once(BEGIN).expect("the document has its generated part");
    let shown = faulty_runs();
    let expected = format!(
        "{by_hand}{BEGIN}\n## Invariants\n\n{}\n## What breaks them\n\n{}",
        invariants_table(),
        faults_table(&shown)
    );
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        fs::write(&path, expected).expect("a generated file can be written");
    } else {
        assert!(text == expected, "docs/assumptions.md is not current: UPDATE_GOLDEN=1 rewrites it");
    }
}
