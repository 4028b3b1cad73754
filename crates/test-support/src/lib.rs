//! Helpers that the tests of several crates share: a world that is easy to set up and inspect, a minimal second protocol, golden
//! files and external test data. It depends on the simulator alone, so that editing a higher crate rebuilds no lower crate's tests.

pub mod faults;
mod files;
pub mod gossip;
pub mod single_node;
pub mod test_sim;
pub mod text_traces;

pub use files::{assert_golden, files_in, oracle, root, updates_golden};
pub use gossip::{Gossip, GossipMessage, GossipNote, Rounds};
