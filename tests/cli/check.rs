//! `netsplit check` on history files as people and other tools write them.

mod around;
mod meant;
mod order;
mod program;
mod remedies;
mod written;
