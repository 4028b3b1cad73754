//! Figure 8 of the Raft paper: an entry from an older term is not committed just because a majority stores it, since it
//! can still be overwritten. The winner of each election plays the paper's S1 or S5, and the partitions keep any other
//! node from winning.

use netsplit_protocols::raft::node::{Index, Raft, RaftConfig, RaftRole, Term};
use netsplit_sim::base::{Endpoint, NodeId, SimDuration};
use netsplit_sim::protocol::{Operation, Update, Value};
use netsplit_sim::sim::{ClientConfig, Command, World, WorldConfig};
use netsplit_test_support::test_sim::ALICE;

use crate::support::watched::TestMonitors;

struct MonitoredCluster {
    world: World<Raft>,
    monitors: TestMonitors,
}

impl MonitoredCluster {
    /// Five nodes. As in the figure, a new leader does not append a no-op.
    fn new(seed: u32) -> Self {
        let client = ClientConfig { timeout: SimDuration::from_secs(60), ..ClientConfig::default() };
        let config = WorldConfig { nodes: 5, clients: vec![client], ..WorldConfig::default() };
        let raft = RaftConfig { noop_on_election: false, ..RaftConfig::default() };
        Self { world: World::new(&config, &raft, seed), monitors: TestMonitors::default() }
    }

    fn advance_ms(&mut self, length_ms: u64) {
        let until = self.world.now().time + SimDuration::from_millis(length_ms);
        self.monitors.run(&mut self.world, until);
        self.monitors.assert_no_violations();
    }

    fn apply(&mut self, command: Command) {
        self.world.apply(&command).expect("the command names what exists");
    }

    fn crash(&mut self, node: NodeId) {
        self.apply(Command::Crash { node, keep_some: false });
    }

    /// Connects only these nodes with each other. Clients still reach every node.
    fn connect_only(&mut self, nodes: &[NodeId]) {
        let together: Vec<Endpoint> = nodes.iter().map(|&node| node.into()).collect();
        let alone = self.all().into_iter().filter(|node| !nodes.contains(node)).map(|node| vec![node.into()]);
        let groups = std::iter::once(together).chain(alone).collect();
        self.apply(Command::HealAll);
        self.apply(Command::Partition { groups });
    }

    fn all(&self) -> Vec<NodeId> {
        self.world.nodes().map(|(node, _)| node).collect()
    }

    fn write(&mut self, node: NodeId, number: i64) {
        let operation = Operation { key: "x".into(), update: Update::Write(Value::Int(number)) };
        self.apply(Command::Invoke { client: ALICE, operation, contact: Some(node) });
    }

    fn raft(&self, node: NodeId) -> &Raft {
        self.world.node(node).and_then(|slot| slot.process()).expect("the server runs")
    }

    /// The leader of the highest term among these nodes.
    fn leader(&self, nodes: &[NodeId]) -> NodeId {
        let leads = |node: &&NodeId| matches!(self.raft(**node).role(), RaftRole::Leader(_));
        *nodes.iter().filter(leads).max_by_key(|node| self.raft(**node).term()).expect("somebody leads")
    }

    fn term_at(&self, node: NodeId, index: u64) -> Option<Term> {
        self.raft(node).log().term_at(Index(index))
    }

    fn disks_with(&self, index: u64, term: Term) -> usize {
        let holds = |node: &NodeId| {
            let slot = self.world.node(*node).expect("the node is there");
            slot.disk().durable().log.term_at(Index(index)) == Some(term)
        };
        self.all().iter().filter(|node| holds(node)).count()
    }
}

fn figure_eight(seed: u32) {
    let mut cluster = MonitoredCluster::new(seed);
    cluster.advance_ms(1_000);
    let everybody = cluster.all();
    let first = cluster.leader(&everybody);
    cluster.write(first, 1);
    cluster.advance_ms(200);

    // (a) The first leader has its second entry on one other disk.
    let friend = *everybody.iter().find(|node| **node != first).expect("there are five");
    cluster.connect_only(&[first, friend]);
    cluster.write(first, 2);
    cluster.advance_ms(100);
    let old = cluster.term_at(friend, 2).expect("the friend has entry 2");

    // (b) It crashes. Another leads the other three, and puts its own entry 2 on its own disk alone.
    cluster.crash(first);
    let others: Vec<NodeId> = everybody.iter().copied().filter(|node| ![first, friend].contains(node)).collect();
    cluster.connect_only(&others);
    cluster.advance_ms(2_000);
    let rival = cluster.leader(&others);
    cluster.connect_only(&[rival]);
    cluster.write(rival, 3);
    cluster.advance_ms(100);
    assert!(cluster.term_at(rival, 2) > Some(old));

    // (c) The rival crashes and the first leader returns. Only it or the other holder of the old entry 2 can win. The
    // winner replicates the entry to a third disk, which makes a majority, but it is from an older term and so is not
    // committed.
    cluster.crash(rival);
    cluster.apply(Command::Restart(first));
    let (third, fourth) = match others.iter().copied().filter(|node| *node != rival).collect::<Vec<_>>()[..] {
        [third, fourth] => (third, fourth),
        _ => unreachable!("five servers without three are two"),
    };
    cluster.connect_only(&[first, friend, third]);
    cluster.advance_ms(3_000);
    let again = cluster.leader(&[first, friend]);
    assert_eq!(cluster.disks_with(2, old), 3, "seed {seed}: a majority of disks hold the old entry");
    assert_eq!(cluster.raft(again).commit_index(), Index(1), "seed {seed}: and still it is not committed");

    // (d) The rival returns. Its last term is newer than that of the others, so they elect it, and it overwrites entry 2.
    cluster.crash(again);
    cluster.apply(Command::Restart(rival));
    cluster.connect_only(&[rival, third, fourth]);
    cluster.advance_ms(3_000);
    assert_eq!(cluster.leader(&[rival, third, fourth]), rival);
    assert!(cluster.term_at(third, 2) > Some(old), "seed {seed}: what a majority held is gone");
}

#[test]
fn an_entry_of_an_older_term_on_a_majority_can_be_overwritten() {
    (1..=5).for_each(figure_eight);
}

/// (e) of the figure: with an entry of its own term on a majority of disks, the leader commits the older one as well.
#[test]
fn an_entry_of_the_leader_s_own_term_commits_the_older_ones_with_it() {
    let mut cluster = MonitoredCluster::new(1);
    cluster.advance_ms(1_000);
    let everybody = cluster.all();
    let first = cluster.leader(&everybody);
    let friend = *everybody.iter().find(|node| **node != first).expect("there are five");
    cluster.connect_only(&[first, friend]);
    cluster.write(first, 1);
    cluster.advance_ms(100);
    cluster.crash(first);
    cluster.apply(Command::Restart(first));
    let third = *everybody.iter().find(|node| ![first, friend].contains(node)).expect("there are five");
    cluster.connect_only(&[first, friend, third]);
    cluster.advance_ms(3_000);
    let leader = cluster.leader(&[first, friend]);
    assert_eq!(cluster.raft(leader).commit_index(), Index(0));
    cluster.write(leader, 2);
    cluster.advance_ms(100);
    assert_eq!(cluster.raft(leader).commit_index(), Index(2));
}
