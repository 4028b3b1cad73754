//! The side panel's tabs: the set-up, all settings, the scoreboard and statistics, the inspector and the event log.

pub(crate) mod details;
pub(crate) mod event_log;
pub(crate) mod inspector;
pub(crate) mod lanes;
pub(crate) mod readings;
pub(crate) mod scoreboard;
mod see_why;
pub(crate) mod settings;
pub(crate) mod setup;
