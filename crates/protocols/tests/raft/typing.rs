//! Collaborative text on Raft: edits go through the log and take effect when committed. Until then they wait on the
//! disk of the node where they were typed.

use netsplit_protocols::raft::node::{AppFeatures, Raft, RaftConfig, RaftNote};
use netsplit_sim::base::{Endpoint, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::{Key, Typing, Value};
use netsplit_sim::sim::{Command, Kind, World, WorldConfig};
use netsplit_test_support::test_sim::{N1, N2, N3, constant_ms, ms, world_config};

use crate::support::watched::{TestMonitors, check_stores};

fn page() -> Key {
    "page".into()
}

fn settings() -> RaftConfig {
    RaftConfig { apps: Some(AppFeatures { text: Some(page()) }), ..RaftConfig::default() }
}

/// A cluster that has elected a leader, with the text "cats" under the key `page`.
struct TextCluster {
    world: World<Raft>,
    monitors: TestMonitors,
}

impl TextCluster {
    fn new(nodes: u8, config: &RaftConfig, seed: u32) -> Self {
        let data = vec![(page(), Value::Text("cats".into()))];
        let world = World::new(&WorldConfig { data, ..world_config(nodes) }, config, seed);
        let mut cluster = Self { world, monitors: TestMonitors::default() };
        cluster.advance_ms(1_000);
        cluster
    }

    fn advance_ms(&mut self, length: u64) {
        let until = self.world.now().time + SimDuration::from_millis(length);
        self.monitors.run(&mut self.world, until);
    }

    fn act(&mut self, command: Command) {
        self.world.apply(&command).unwrap_or_else(|error| panic!("{command:?}: {error}"));
    }

    fn type_text(&mut self, node: NodeId, at: u64, insert: &str) {
        let typing = Typing { key: page(), at, remove: 0, insert: insert.to_owned() };
        self.act(Command::Type { node, typing });
    }

    fn raft(&self, node: NodeId) -> &Raft {
        self.world.node(node).and_then(|slot| slot.process()).expect("it runs")
    }

    /// The text that a node displays, and the number of its local edits that are not yet committed.
    fn displayed(&self, node: NodeId) -> (String, usize) {
        (self.raft(node).local_text().expect("there is a text").text(), self.raft(node).uncommitted_edits().len())
    }

    /// The committed text, as far as a node knows.
    fn committed_text(&self, node: NodeId) -> Option<&Value> {
        self.raft(node).store().get(&page())
    }

    fn cut_off(&mut self, alone: NodeId) {
        let others =
            self.world.nodes().map(|(node, _)| Endpoint::from(node)).filter(|it| *it != alone.into()).collect();
        self.act(Command::Partition { groups: vec![vec![alone.into()], others] });
    }

    fn assert_converges_to(mut self, expected: &str) {
        self.advance_ms(3_000);
        for node in self.world.nodes().map(|(node, _)| node).collect::<Vec<_>>() {
            assert_eq!(self.displayed(node), (expected.to_owned(), 0), "{node}");
            assert_eq!(self.committed_text(node), Some(&Value::Text(expected.into())), "{node}");
        }
        check_stores(&self.world).expect("they hold the same");
        self.monitors.assert_no_violations();
    }
}

#[test]
fn the_majority_commits_edits_and_the_minority_keeps_its_own_pending() {
    for alone in [N1, N2, N3] {
        let mut cluster = TextCluster::new(3, &settings(), 1);
        let [one, other] = if alone == N1 { [N2, N3] } else { [N1, if alone == N2 { N3 } else { N2 }] };
        cluster.cut_off(alone);
        cluster.advance_ms(1_000);
        cluster.type_text(alone, 4, "!");
        cluster.type_text(one, 0, "Two ");
        cluster.advance_ms(500);
        cluster.type_text(other, 8, " sat");
        cluster.advance_ms(500);
        for node in [one, other] {
            assert_eq!(cluster.displayed(node), ("Two cats sat".to_owned(), 0), "{node}, without {alone}");
        }
        assert_eq!(
            cluster.displayed(alone),
            ("cats!".to_owned(), 1),
            "{alone} shows what was typed, and that it is not stored"
        );
        assert_eq!(cluster.committed_text(alone), Some(&Value::Text("cats".into())));
        cluster.act(Command::HealAll);
        // Both edits follow the same character, so the one with the greater id comes first.
        cluster.advance_ms(3_000);
        let all = cluster.displayed(one).0;
        assert!(["Two cats! sat", "Two cats sat!"].contains(&all.as_str()), "{all}");
        cluster.assert_converges_to(&all);
    }
}

#[test]
fn uncommitted_edits_survive_a_crash() {
    let mut cluster = TextCluster::new(3, &settings(), 2);
    cluster.cut_off(N3);
    cluster.type_text(N3, 4, " purr");
    cluster.advance_ms(100);
    cluster.act(Command::Crash { node: N3, keep_some: false });
    cluster.advance_ms(100);
    cluster.act(Command::Restart(N3));
    cluster.advance_ms(100);
    assert_eq!(cluster.raft(N3).uncommitted_edits().len(), 1);
    cluster.act(Command::HealAll);
    cluster.assert_converges_to("cats purr");
}

#[test]
fn a_restarted_node_rejects_edits_until_it_knows_what_is_committed() {
    let mut cluster = TextCluster::new(3, &settings(), 3);
    // Its disk keeps the second change, which follows one that only the log has.
    for (at, letter) in [(4, "!"), (5, "?")] {
        cluster.type_text(N3, at, letter);
        cluster.advance_ms(500);
    }
    cluster.act(Command::Crash { node: N3, keep_some: false });
    cluster.cut_off(N3);
    cluster.act(Command::Restart(N3));
    cluster.advance_ms(50);
    assert!(!cluster.raft(N3).can_type(), "its next change would get the name of one that is committed");
    cluster.type_text(N3, 0, "no");
    let refused = |kind: &Kind<_, _>| matches!(kind, Kind::Note { note: RaftNote::TypingRefused { .. }, .. });
    assert!(cluster.world.trace().iter().any(|record| refused(&record.kind)), "and the log says so");
    cluster.act(Command::HealAll);
    cluster.advance_ms(1_000);
    cluster.type_text(N3, 0, "Oh, ");
    cluster.assert_converges_to("Oh, cats!?");
}

/// Messages are lost, duplicated and reordered, leaders fail, and snapshots replace logs.
#[test]
fn every_letter_is_applied_once_whatever_the_network_does() {
    for seed in 0..40 {
        let config = RaftConfig { snapshot_after: (seed % 2 == 0).then_some(4), ..settings() };
        let mut cluster = TextCluster::new(5, &config, seed);
        let link = |command: &mut netsplit_sim::sim::LinkPatch| {
            command.delay = Some(constant_ms(5));
            (command.loss_ppm, command.duplicate_ppm, command.reorder) = (Some(150_000), Some(200_000), Some(true));
        };
        for a in 1..=5 {
            for b in a + 1..=5 {
                let mut patch = netsplit_sim::sim::LinkPatch::default();
                link(&mut patch);
                cluster.act(Command::SetLink { wire: netsplit_sim::sim::LinkSpec::both(NodeId(a), NodeId(b)), patch });
            }
        }
        let mut typed = 0;
        for round in 0..12 {
            let node = NodeId((seed as u8 + round * 3) % 5 + 1);
            if cluster.world.node(node).and_then(|slot| slot.process()).is_some_and(Raft::can_type) {
                cluster.type_text(node, u64::from(round) % 5, &char::from(b'A' + round).to_string());
                typed += 1;
            }
            match round {
                3 => cluster.cut_off(NodeId(seed as u8 % 5 + 1)),
                5 => cluster.act(Command::Crash { node: NodeId((seed as u8 + 2) % 5 + 1), keep_some: false }),
                7 => cluster.act(Command::HealAll),
                8 => cluster.act(Command::Restart(NodeId((seed as u8 + 2) % 5 + 1))),
                _ => {}
            }
            cluster.advance_ms(130);
        }
        cluster.advance_ms(8_000);
        let all = cluster.displayed(N1).0;
        assert_eq!(all.chars().filter(char::is_ascii_uppercase).count(), typed, "seed {seed}: {all}");
        cluster.assert_converges_to(&all);
    }
}

#[test]
fn without_apps_typing_is_silently_ignored() {
    let trace = |types: bool| {
        let mut world: World<Raft> = World::new(&world_config(3), &RaftConfig::default(), 1);
        world.advance(ms(1_000));
        if types {
            let typing = Typing { key: page(), at: 0, remove: 0, insert: "a".to_owned() };
            world.apply(&Command::Type { node: N1, typing }).expect("there is such a node");
        }
        world.advance(SimTime::from_secs(2));
        world.trace().len()
    };
    assert_eq!(
        trace(true),
        trace(false) + 1,
        "the command alone: links that were made before there were texts lead on"
    );
}
