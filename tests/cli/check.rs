//! `netsplit check` on history files as people and other tools write them.

mod around;
mod budget;
mod empty;
mod lost;
mod meant;
mod operations;
mod order;
mod program;
mod proofs;
mod remedies;
mod written;
