//! Ways of using the released library that the generated modules can't derive from its signatures. Each of them would break if a
//! type became generic, an alias or a wrapper. Never edit this file: fix the library instead.

use netsplit::lesson::*;
use netsplit::session::walk::*;
use netsplit::session::*;
use std::sync::Arc;

fn variants_are_imported_from_a_former_name(act: &Act) -> bool {
    use netsplit::lesson::Act::*;
    match act {
        Do(_) => true,
        Wait(_) | Until(_) => false,
    }
}

fn a_field_is_matched_by_reference(scenario: &Scenario) {
    match &scenario.system {
        System::Raft(_) | System::Leaderless(_) | System::Backup(_) | System::Redlock(_) | System::Clocked(_) => {}
    }
}

fn a_result_is_matched_by_reference(session: &Session) {
    match session.cluster() {
        Cluster::Raft(_) | Cluster::Leaderless(_) | Cluster::Backup(_) | Cluster::Redlock(_) | Cluster::Clocked(_) => {}
    }
}

const CONSTANTS_NEED_NO_TYPE_ARGUMENTS: u8 = Scenario::NODES_MAX;

fn variants_are_values_and_functions() {
    let _ = StepKind::Explore.word();
    let _: fn(String) -> ScenarioRef = ScenarioRef::Named;
}

fn arguments_are_coerced(scenario: &Arc<Scenario>) {
    let _ = Cluster::new(scenario, 1);
    let _ = Session::new(scenario, 1);
}

fn a_borrowed_struct_is_updated(scenario: &Scenario) -> Scenario {
    Scenario { seed: 2, ..scenario.clone() }
}

trait OfAnotherCrate {}
impl OfAnotherCrate for Scenario {}
impl OfAnotherCrate for StepKind {}

fn a_walk_lends_its_place_after_a_change(walk: &mut Walk) {
    walk.advance_some(1);
    let Place { trunk, .. } = walk.place();
    trunk.active_branch().commands();
}
