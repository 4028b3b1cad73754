//! What a user can do to a run manually: which tool sends which command, and which operations the page offers.

use std::sync::{Mutex, PoisonError};

use netsplit_session as engine;
use netsplit_sim::protocol::{Key, Operation};
use netsplit_sim::sim::Command;

use crate::frozen::{Frozen, up_all};
use crate::lesson::{Scenario, Tool};

#[doc(hidden)]
pub use crate::renamed::lesson_hands::*;
pub use netsplit_session::lesson::hands::{AppKind, manual_value};

/// The keyword for a command in scenario and lesson files.
#[must_use]
pub fn command_keyword(command: &Command) -> &'static str {
    netsplit_session::lesson::hands::action_keyword(&command.up())
}

/// The page's tools, such as the one that cuts links, with which a user can send this command directly.
#[must_use]
pub fn tools_for(command: &Command) -> &'static [Tool] {
    interned(engine::lesson::hands::tools_for(&command.up()))
}

/// The tools that can achieve the same effect as this command, possibly in several actions. For example, a partition
/// can be made by cutting many links.
#[must_use]
pub fn equivalent_tools(command: &Command) -> &'static [Tool] {
    interned(engine::lesson::hands::equivalent_tools(&command.up()))
}

/// Whether a user who may use only these tools of the page can send a command.
#[must_use]
pub fn permits(tools: &[Tool], command: &Command) -> bool {
    engine::lesson::hands::permits(&up_all(tools), &command.up())
}

/// The key that a user's manual reads and writes use: the first in the scenario's data, or `x` if there is none.
#[must_use]
pub fn manual_key(scenario: &Scenario) -> Key {
    engine::lesson::hands::manual_key(&scenario.up())
}

/// The closest operation to `wanted` that the page lets a user invoke, after `asked` operations so far, or `None` if
/// there is none. `has_conflict` says whether the client has read conflicting versions, in which case it may write one
/// of them.
#[must_use]
pub fn closest_manual_operation(
    wanted: &Operation,
    scenario: &Scenario,
    asked: u64,
    has_conflict: bool,
) -> Option<Operation> {
    engine::lesson::hands::closest_manual_operation(wanted, &scenario.up(), asked, has_conflict)
}

/// The released tools among the engine's, as a slice that lives for ever. There are only a few different lists.
fn interned(tools: &[engine::lesson::Tool]) -> &'static [Tool] {
    static LISTS: Mutex<Vec<&'static [Tool]>> = Mutex::new(Vec::new());
    let tools: Vec<Tool> = tools.iter().filter_map(Tool::down).collect();
    let mut lists = LISTS.lock().unwrap_or_else(PoisonError::into_inner);
    lists.iter().copied().find(|list| *list == tools).unwrap_or_else(|| {
        let list = &*tools.leak();
        lists.push(list);
        list
    })
}
