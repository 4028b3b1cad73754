//! Sharing runs: replaying records in slices, share links, and the links from every release, which must keep
//! reproducing the same run.
#![cfg(all(feature = "cli", not(target_arch = "wasm32")))]

mod challenges;
mod contents;
mod hostile;
mod releases;
mod replay;
mod stories;
