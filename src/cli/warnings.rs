//! Prints the warnings about what a file asks for and doesn't get. They aren't errors, because such files have always been valid.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::{Mutex, PoisonError};

use netsplit_format::warnings::{self, Warning};
use netsplit_load::LoadScenario;
use netsplit_session::lesson::{KnownSystem, Scenario};

use crate::library::SCENARIOS;
use crate::load::{self, SourceFile};
use crate::output;

/// Prints a line on standard error, unless it has been printed: a command may read a file several times.
pub(super) fn print_once(line: String) {
    static PRINTED: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());
    let mut printed = PRINTED.lock().unwrap_or_else(PoisonError::into_inner);
    if !printed.contains(&line) {
        output::print_error(&line);
        printed.insert(line);
    }
}

/// Prints the warnings that `find` gives for the text of a file. A built-in one is released, so nobody could act on them.
pub(super) fn of_file(source: &SourceFile, find: impl FnOnce(&[u8]) -> Vec<Warning>) {
    if source.is_built_in() {
        return;
    }
    for Warning { line, message, is_note, .. } in find(&source.text) {
        print_once(format!("{}: {}:{line}: {message}", if is_note { "note" } else { "warning" }, source.file));
    }
}

/// Warns about the lines of a recording that were replaced or left out.
pub(super) fn of_recording(file: &str, warnings: &[String]) {
    for warning in warnings {
        print_once(format!("warning: {file}: {warning}"));
    }
}

/// Warns about what changes for a scenario when `--system` replaces its system with `known`.
pub(super) fn of_replaced_system(known: &KnownSystem, original: &Scenario, changed: &Scenario) {
    let KnownSystem { name, nodes: usual, .. } = known;
    if changed.world.nodes != *usual {
        let (id, nodes) = (&original.id, changed.world.nodes);
        let nodes = if nodes == 1 { "1 node".to_owned() } else { format!("{nodes} nodes") };
        print_once(format!("warning: {name} runs on the {nodes} of {id} here, instead of its usual {usual}"));
    }
    for message in warnings::of_replaced_system(original, changed) {
        print_once(format!("warning: with {name}, {message}"));
    }
}

/// Warns about the settings that have no effect in a load scenario, nor in the runs of its claims and its sweep.
pub(super) fn of_load(argument: &Path, scenario: &LoadScenario) {
    if let Some(Ok(source)) = argument.is_file().then(|| load::source(argument, &SCENARIOS)) {
        of_file(&source, |text| warnings::of_load_scenario(text, scenario));
    }
    let claimed = scenario.claims.iter().map(|claim| scenario.with(&claim.with));
    let swept = scenario.sweep.iter().flat_map(|sweep| sweep.variants(scenario));
    let runs: Vec<LoadScenario> = [scenario.clone()].into_iter().chain(claimed).chain(swept).collect();
    let file = if argument.is_file() { format!("{}: ", argument.display()) } else { String::new() };
    for (key, need) in LoadScenario::inert_settings(&runs) {
        print_once(format!("warning: {file}`{key}` has no effect here: it needs {need}"));
    }
}
