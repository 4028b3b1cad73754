//! Text boxes at Raft servers: letters go through the log, count once they are committed, and wait on their server's disk until then.

use netsplit_protocols::raft::node::{Apps, Raft, RaftConfig, RaftNote};
use netsplit_sim::base::{Endpoint, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::{Key, Typing, Value};
use netsplit_sim::sim::{Command, Kind, World, WorldConfig};
use netsplit_test_support::lab::{N1, N2, N3, always, ms, setting};

use crate::support::watched::{Watched, check_stores};

fn page() -> Key {
    "page".into()
}

fn settings() -> RaftConfig {
    RaftConfig { apps: Some(Apps { text: Some(page()) }), ..RaftConfig::default() }
}

/// Three or five servers that have elected somebody; the page says "cats".
struct Desk {
    world: World<Raft>,
    watched: Watched,
}

impl Desk {
    fn new(nodes: u8, config: &RaftConfig, seed: u32) -> Self {
        let data = vec![(page(), Value::Text("cats".into()))];
        let world = World::new(&WorldConfig { data, ..setting(nodes) }, config, seed);
        let mut desk = Self { world, watched: Watched::default() };
        desk.pass(1_000);
        desk
    }

    fn pass(&mut self, length: u64) {
        let until = self.world.now().time + SimDuration::from_millis(length);
        self.watched.run(&mut self.world, until);
    }

    fn act(&mut self, command: Command) {
        self.world.apply(&command).unwrap_or_else(|error| panic!("{command:?}: {error}"));
    }

    fn types(&mut self, node: NodeId, at: u64, insert: &str) {
        let typing = Typing { key: page(), at, remove: 0, insert: insert.to_owned() };
        self.act(Command::Type { node, typing });
    }

    fn raft(&self, node: NodeId) -> &Raft {
        self.world.node(node).and_then(|slot| slot.process()).expect("it runs")
    }

    /// What its box shows, and how much of that was typed there and is not stored.
    fn shows(&self, node: NodeId) -> (String, usize) {
        (self.raft(node).written().expect("there is a text").text(), self.raft(node).unstored().len())
    }

    /// What counts, as far as a server knows.
    fn holds(&self, node: NodeId) -> Option<&Value> {
        self.raft(node).store().get(&page())
    }

    fn cut_off(&mut self, alone: NodeId) {
        let others =
            self.world.nodes().map(|(node, _)| Endpoint::from(node)).filter(|it| *it != alone.into()).collect();
        self.act(Command::Partition { groups: vec![vec![alone.into()], others] });
    }

    fn ends_well(mut self, expected: &str) {
        self.pass(3_000);
        for node in self.world.nodes().map(|(node, _)| node).collect::<Vec<_>>() {
            assert_eq!(self.shows(node), (expected.to_owned(), 0), "{node}");
            assert_eq!(self.holds(node), Some(&Value::Text(expected.into())), "{node}");
        }
        check_stores(&self.world).expect("they hold the same");
        self.watched.must_be_green();
    }
}

#[test]
fn the_majority_goes_on_and_the_minority_keeps_its_letters_until_they_count() {
    for alone in [N1, N2, N3] {
        let mut desk = Desk::new(3, &settings(), 1);
        let [one, other] = if alone == N1 { [N2, N3] } else { [N1, if alone == N2 { N3 } else { N2 }] };
        desk.cut_off(alone);
        desk.pass(1_000);
        desk.types(alone, 4, "!");
        desk.types(one, 0, "Two ");
        desk.pass(500);
        desk.types(other, 8, " sat");
        desk.pass(500);
        for node in [one, other] {
            assert_eq!(desk.shows(node), ("Two cats sat".to_owned(), 0), "{node}, without {alone}");
        }
        assert_eq!(
            desk.shows(alone),
            ("cats!".to_owned(), 1),
            "{alone} shows what was typed, and that it is not stored"
        );
        assert_eq!(desk.holds(alone), Some(&Value::Text("cats".into())));
        desk.act(Command::HealAll);
        // Both stand after the same letter: the later name comes first.
        desk.pass(3_000);
        let all = desk.shows(one).0;
        assert!(["Two cats! sat", "Two cats sat!"].contains(&all.as_str()), "{all}");
        desk.ends_well(&all);
    }
}

#[test]
fn letters_that_are_not_stored_outlive_a_crash() {
    let mut desk = Desk::new(3, &settings(), 2);
    desk.cut_off(N3);
    desk.types(N3, 4, " purr");
    desk.pass(100);
    desk.act(Command::Crash { node: N3, keep_some: false });
    desk.pass(100);
    desk.act(Command::Restart(N3));
    desk.pass(100);
    assert_eq!(desk.raft(N3).unstored().len(), 1);
    desk.act(Command::HealAll);
    desk.ends_well("cats purr");
}

#[test]
fn a_server_that_has_just_started_takes_nothing_until_it_knows_what_is_committed() {
    let mut desk = Desk::new(3, &settings(), 3);
    // Its disk keeps the second change, which follows one that only the log has.
    for (at, letter) in [(4, "!"), (5, "?")] {
        desk.types(N3, at, letter);
        desk.pass(500);
    }
    desk.act(Command::Crash { node: N3, keep_some: false });
    desk.cut_off(N3);
    desk.act(Command::Restart(N3));
    desk.pass(50);
    assert!(!desk.raft(N3).can_type(), "its next change would get the name of one that is committed");
    desk.types(N3, 0, "no");
    let refused = |kind: &Kind<_, _>| matches!(kind, Kind::Note { note: RaftNote::TypingRefused { .. }, .. });
    assert!(desk.world.trace().iter().any(|record| refused(&record.kind)), "and the log says so");
    desk.act(Command::HealAll);
    desk.pass(1_000);
    desk.types(N3, 0, "Oh, ");
    desk.ends_well("Oh, cats!?");
}

/// Messages are lost, come twice and overtake each other, leaders fall, snapshots take the place of logs.
#[test]
fn every_letter_is_applied_once_whatever_the_network_does() {
    for seed in 0..40 {
        let config = RaftConfig { snapshot_after: (seed % 2 == 0).then_some(4), ..settings() };
        let mut desk = Desk::new(5, &config, seed);
        let link = |command: &mut netsplit_sim::sim::LinkPatch| {
            command.delay = Some(always(5));
            (command.loss_ppm, command.duplicate_ppm, command.reorder) = (Some(150_000), Some(200_000), Some(true));
        };
        for a in 1..=5 {
            for b in a + 1..=5 {
                let mut patch = netsplit_sim::sim::LinkPatch::default();
                link(&mut patch);
                desk.act(Command::SetLink { wire: netsplit_sim::sim::Wire::both(NodeId(a), NodeId(b)), patch });
            }
        }
        let mut typed = 0;
        for round in 0..12 {
            let node = NodeId((seed as u8 + round * 3) % 5 + 1);
            if desk.world.node(node).and_then(|slot| slot.process()).is_some_and(Raft::can_type) {
                desk.types(node, u64::from(round) % 5, &char::from(b'A' + round).to_string());
                typed += 1;
            }
            match round {
                3 => desk.cut_off(NodeId(seed as u8 % 5 + 1)),
                5 => desk.act(Command::Crash { node: NodeId((seed as u8 + 2) % 5 + 1), keep_some: false }),
                7 => desk.act(Command::HealAll),
                8 => desk.act(Command::Restart(NodeId((seed as u8 + 2) % 5 + 1))),
                _ => {}
            }
            desk.pass(130);
        }
        desk.pass(8_000);
        let all = desk.shows(N1).0;
        assert_eq!(all.chars().filter(char::is_ascii_uppercase).count(), typed, "seed {seed}: {all}");
        desk.ends_well(&all);
    }
}

#[test]
fn without_apps_nothing_is_typed_and_nothing_is_said() {
    let trace = |types: bool| {
        let mut world: World<Raft> = World::new(&setting(3), &RaftConfig::default(), 1);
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
