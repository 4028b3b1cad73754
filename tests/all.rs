//! All native tests as one program, which is built in half the time that one for each file took. `cargo test kernel::raft_`
//! runs those whose path begins like this.
#![cfg(not(target_arch = "wasm32"))]

mod assumptions;
#[path = "checkers/main.rs"]
mod checkers;
mod cli;
mod crowds;
#[path = "data/main.rs"]
mod data;
mod determinism;
#[path = "etcd_raft/main.rs"]
mod etcd_raft;
mod format;
mod golden;
mod interviews;
#[path = "kernel/main.rs"]
mod kernel;
mod lessons;
#[path = "links/main.rs"]
mod links;
mod locks;
#[path = "palette/main.rs"]
mod palette;
mod place;
#[path = "released_api/main.rs"]
mod released_api;
mod released_scenarios;
mod scenarios;
mod session;
mod stores;
mod support;
mod swarm;
mod swarm_clocked;
mod swarm_leaderless;
mod swarm_reduced;
mod systems;
#[path = "theory/main.rs"]
mod theory;
mod tidy;
mod trace_hashes;
#[path = "view/main.rs"]
mod view;
mod wording;
