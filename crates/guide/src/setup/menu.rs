//! The protocols in the playground's menu, in groups, each with a few words on what it is.

use netsplit_session::lesson::{Family, System};

use super::Protocol;

/// A protocol's name in files, and what the menu says about it.
type Description = (&'static str, &'static str);

const CONSENSUS: [Description; 4] = [
    ("raft", "A leader commits with a majority"),
    ("multipaxos", "Paxos for every slot of a log"),
    ("zab", "ZooKeeper's atomic broadcast"),
    ("clocked", "With TrueTime or hybrid clocks"),
];

const REPLICATION: [Description; 3] = [
    ("backup", "A primary, replicas and failover"),
    ("chainrep", "Write at the head, read at the tail"),
    ("leaderless", "Dynamo-style quorums and merges"),
];

const ALGORITHMS: [Description; 5] = [
    ("paxos", "Agree on a single value"),
    ("causality", "Lamport and vector clocks"),
    ("broadcast", "FIFO, causal and total order"),
    ("snapshot", "Record a consistent global state"),
    ("generals", "No agreement over a lossy link"),
];

/// A protocol in the menu.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MenuEntry {
    /// Its name in files.
    pub id: &'static str,
    pub title: &'static str,
    /// Empty for a family that has no description.
    pub about: &'static str,
    /// `None` if its nodes and clients have roles of their own, so that the current run can't be replayed on it.
    pub protocol: Option<Protocol>,
}

impl MenuEntry {
    /// `None` until the protocol's family is installed.
    fn new(&(id, about): &Description) -> Option<Self> {
        let system = System::named(id)?;
        let protocol = Protocol::of(&system);
        Some(Self { id, title: protocol.map_or_else(|| system.title(), Protocol::name), about, protocol })
    }
}

/// The titles and protocols of the menu's groups: consensus, other replication, and the algorithms that open a scenario
/// of their own. A family without a description joins one of the last two.
#[must_use]
pub fn protocol_groups() -> [(&'static str, Vec<MenuEntry>); 3] {
    let entries = |all: &[Description]| all.iter().filter_map(MenuEntry::new).collect::<Vec<_>>();
    let (mut replication, mut algorithms) = (entries(&REPLICATION), entries(&ALGORITHMS));
    let is_described = |name: &str| CONSENSUS.iter().chain(&REPLICATION).chain(&ALGORITHMS).any(|(id, _)| *id == name);
    let others = Family::installed().into_iter().filter(|family| !is_described(family.name));
    for entry in others.filter_map(|family| MenuEntry::new(&(family.name, ""))) {
        if entry.protocol.is_some() { &mut replication } else { &mut algorithms }.push(entry);
    }
    [
        ("Consensus protocols", entries(&CONSENSUS)),
        ("Other replication protocols", replication),
        ("Algorithms, each with its own run", algorithms),
    ]
}
