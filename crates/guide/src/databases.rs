//! The list of real-world databases: finding one by name, and what is said about each.

mod kinds;
mod rows;
mod superseded;

pub use kinds::by_kind;
pub use rows::{Cell, Row, class_source};
pub use superseded::{is_listed, recording_id, successor};

use netsplit_session::lesson::{KnownSystem, MeasuredSystem, Remedy, Scenario};
use netsplit_view::text::describe::format_duration;

use crate::settings::with_system;

/// The warning for a name that finds this database but belongs to a product that replicates differently, such as
/// Redpanda. It is the limit of the model that starts with that name, and is found by the words "isn't modelled:".
#[must_use]
pub fn alias_warning(known: &KnownSystem, word: &str) -> Option<String> {
    let is_about =
        |line: &&String| line.split_once(" isn't modelled:").is_some_and(|(name, _)| name.eq_ignore_ascii_case(word));
    known.missing.iter().find(is_about).map(|line| format!("This is {}. {line}", known.name))
}

/// The database with this name or alias.
#[must_use]
pub fn find_by_name<'p>(all: &'p [MeasuredSystem], word: &str) -> Option<&'p MeasuredSystem> {
    all.iter().find(|it| it.system.is_called(word))
}

/// The setting that turns the database configuration `from` into `to`, with its benefits and costs, if there is one.
/// Its effect on measured latency is added to those.
#[must_use]
pub fn remedy(from: &MeasuredSystem, to: &MeasuredSystem) -> Option<Remedy> {
    let mut remedy = from.system.remedy.clone().filter(|remedy| remedy.system == to.system.id)?;
    let times = [("write", from.write, to.write), ("read", from.read, to.read)];
    // Medians within 10% of each other differ only by chance.
    if let Some((what, before, after)) =
        times.into_iter().find(|(_, before, after)| before.0.abs_diff(after.0) > before.0 / 10)
    {
        let said = if after > before { &mut remedy.costs } else { &mut remedy.saves };
        *said += &format!(
            " Without a partition, a {what} takes {} in this model, not {}.",
            format_duration(after),
            format_duration(before)
        );
    }
    Some(remedy)
}

/// A copy of the scenario that uses a real-world database's protocol and settings, with the same nodes, clients and
/// faults.
#[must_use]
pub fn scenario_on_database(known: &KnownSystem, scenario: &Scenario) -> Scenario {
    let mut changed = with_system(scenario, &known.system_for(scenario.world.nodes));
    changed.title = format!("{}, on {}", changed.title, known.name);
    changed
}
