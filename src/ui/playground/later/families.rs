//! The protocol families other than Raft, in four later modules. Whoever starts a run without the whole playground first waits for
//! its family here.

use std::sync::atomic::{AtomicBool, Ordering};

use netsplit_session::lesson::{Fact, Family, Scenario, System};
use netsplit_view::family::link_deferred;
use netsplit_view::stage::apps::has_apps;

use super::runs;
use crate::ui::kit::modules::{LoadError, later_module};
use crate::ui::playground::boards::apps;
use crate::ui::playground::space_time;

static ARE_ALL_LINKED: AtomicBool = AtomicBool::new(false);

/// Waits for the code of a system's family.
pub(crate) async fn load_for(system: &System) -> Result<(), LoadError> {
    // A module's own entry point would cost another round trip.
    if ARE_ALL_LINKED.load(Ordering::Relaxed) {
        return Ok(());
    }
    let loaded = match system {
        System::Raft(_) => return Ok(()),
        System::Leaderless(_) => load_leaderless().await,
        System::Backup(_) | System::Redlock(_) | System::Clocked(_) => load_library().await,
        System::Other(config) if netsplit_families::is_drawn(&config.name) => load_diagrams().await,
        System::Other(_) => load_consensus().await,
    };
    loaded.map(drop)
}

/// Waits for the code that shows a scenario.
pub(crate) async fn load_for_scenario(scenario: &Scenario) -> Result<(), LoadError> {
    let mut answers = scenario.story.bet.iter().flat_map(|bet| &bet.answers).flat_map(|it| it.when.literals());
    let needs_checkers = answers.any(|it| matches!(it.fact, Fact::Satisfies(_) | Fact::Violates(_)));
    if needs_checkers || scenario.stores.is_some() {
        return load_all().await;
    }
    // The apps come with the family that most of them run on.
    if has_apps(scenario) && !ARE_ALL_LINKED.load(Ordering::Relaxed) {
        load_leaderless().await?;
    }
    load_for(&scenario.system).await
}

/// Waits for the whole playground, which a second run needs.
pub(crate) async fn load_all() -> Result<(), LoadError> {
    if ARE_ALL_LINKED.load(Ordering::Relaxed) { Ok(()) } else { super::load().await.map(drop) }
}

/// Links every family. Only a later module may call this.
pub(super) fn link_all() {
    link_deferred::raft();
    link_leaderless();
    link_library();
    link_consensus();
    link_diagrams();
    ARE_ALL_LINKED.store(true, Ordering::Relaxed);
}

// Each of these returns the code for runs, although nobody needs it here. Otherwise the splitter would cut that module into a
// piece for each combination of families.

fn link_leaderless() -> &'static runs::RunCode {
    link_deferred::leaderless();
    apps::link();
    runs::link()
}

fn link_library() -> &'static runs::RunCode {
    link_deferred::backup();
    link_deferred::redlock();
    link_deferred::clocked();
    runs::link()
}

fn link_consensus() -> &'static runs::RunCode {
    const { netsplit_families::of_kind(false) }.into_iter().flatten().for_each(Family::install);
    runs::link()
}

fn link_diagrams() -> &'static runs::RunCode {
    const { netsplit_families::of_kind(true) }.into_iter().flatten().for_each(Family::install);
    space_time::link();
    runs::link()
}

later_module!(leaderless: fn load_leaderless() -> &'static runs::RunCode = link_leaderless);
later_module!(library: fn load_library() -> &'static runs::RunCode = link_library);
later_module!(consensus: fn load_consensus() -> &'static runs::RunCode = link_consensus);
later_module!(diagrams: fn load_diagrams() -> &'static runs::RunCode = link_diagrams);
