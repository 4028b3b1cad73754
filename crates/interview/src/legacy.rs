//! Questions of formats 1 and 2, which describe a system by a few operations. Each combination of an operation's decisions is a
//! scenario. No built-in question uses them, but they stay readable, and their types are released with the library's `Scenario`.

pub(crate) mod counting;
pub(crate) mod counts;
#[cfg(feature = "files")]
pub(crate) mod file;
pub(crate) mod format_1;
pub(crate) mod outcome_picture;
mod proof;
pub(crate) mod renamed;
pub(crate) mod runs;
pub(crate) mod screen_time;
pub(crate) mod services;
pub(crate) mod tasks;
