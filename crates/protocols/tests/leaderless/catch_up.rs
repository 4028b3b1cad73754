//! A replica that has lost its disk answers nobody before it has heard enough of the others.

use netsplit_protocols::leaderless::node::{
    AntiEntropy, Break, Breaks, Conflicts, Leaderless, LeaderlessConfig, LeaderlessMessage, LeaderlessNote, Versions,
};
use netsplit_sim::base::{ClientId, NodeId, OpId, RequestId, SimDuration, SimTime, Wall};
use netsplit_sim::protocol::{Key, Update, Value};
use netsplit_sim::sim::{Command, World, WorldConfig};

use crate::support::replica_alone::{Outcome, Replica, notes, sent};

fn page() -> Key {
    "page".into()
}

fn held(value: i64) -> Vec<(Key, Versions)> {
    vec![(page(), Versions::preloaded(Conflicts::LastWriterWins, false, &Value::Int(value)))]
}

/// What it says when another asks what it holds: nothing if it cannot say.
fn says(replica: &mut Replica) -> Option<Option<Versions>> {
    let request = RequestId { client: ClientId(0), op: OpId(99), attempt: 1 };
    let replies = sent(&replica.hear(2, LeaderlessMessage::Get { request, key: page() }));
    replies.into_iter().find_map(|(_, body, _)| match body {
        LeaderlessMessage::GetReply { versions, .. } => Some(versions),
        _ => None,
    })
}

/// Whom it asks for what they hold, and from where on.
fn asks(effects: &Outcome) -> Vec<(u8, Wall, Option<Key>)> {
    let one = |(to, body, _): (u8, LeaderlessMessage, bool)| match body {
        LeaderlessMessage::CatchUp { since, after } => Some((to, since, after)),
        _ => None,
    };
    sent(effects).into_iter().filter_map(one).collect()
}

fn erased(config: &LeaderlessConfig) -> (Replica, Wall) {
    let mut replica = Replica::of_three(1, config);
    replica.pass(1_000);
    let asked = asks(&replica.erase());
    assert_eq!(asked.iter().map(|(to, ..)| *to).collect::<Vec<_>>(), [2, 3]);
    (replica, asked[0].1)
}

/// Another says all that it holds.
fn tells(replica: &mut Replica, from: u8, since: Wall, is_whole: bool) -> Outcome {
    let part = LeaderlessMessage::CatchUpPart { since, after: None, cells: held(7), is_last: true, is_whole };
    let mut effects = replica.hear(from, part);
    effects.extend(replica.sync());
    effects
}

#[test]
fn a_first_start_is_exempt() {
    assert_eq!(says(&mut Replica::of_three(1, &LeaderlessConfig::default())), Some(None));
}

#[test]
fn two_of_three_may_have_a_write_so_both_others_are_heard_first() {
    let (mut replica, since) = erased(&LeaderlessConfig::default());
    assert_eq!(says(&mut replica), None);
    tells(&mut replica, 2, since, true);
    assert_eq!(says(&mut replica), None, "n3 may have what n2 has missed");
    let effects = tells(&mut replica, 3, since, true);
    assert!(matches!(notes(&effects)[..], [LeaderlessNote::CaughtUp { .. }]));
    assert_eq!(says(&mut replica), Some(Some(held(7)[0].1.clone())));
}

#[test]
fn where_all_three_have_each_write_one_is_enough_unless_it_has_lost_its_own_disk() {
    let config = LeaderlessConfig { w: 3, r: 1, ..LeaderlessConfig::default() };
    let (mut replica, since) = erased(&config);
    tells(&mut replica, 2, since, false);
    assert_eq!(says(&mut replica), None);
    tells(&mut replica, 3, since, true);
    assert!(says(&mut replica).is_some());
    let (mut replica, since) = erased(&config);
    tells(&mut replica, 2, since, false);
    tells(&mut replica, 3, since, false);
    assert!(says(&mut replica).is_some(), "there is nobody else");
}

#[test]
fn a_part_is_not_all() {
    let (mut replica, since) = erased(&LeaderlessConfig::default());
    tells(&mut replica, 2, since, true);
    let part =
        |after, is_last| LeaderlessMessage::CatchUpPart { since, after, cells: held(7), is_last, is_whole: true };
    let asked = asks(&replica.hear(3, part(None, false)));
    assert_eq!(asked, [(3, since, Some(page()))], "it asks for the rest");
    assert_eq!(says(&mut replica), None);
    replica.hear(3, part(None, true));
    assert_eq!(says(&mut replica), None, "that was an answer to an earlier question");
    replica.hear(3, part(Some(page()), true));
    replica.sync();
    assert!(says(&mut replica).is_some());
}

#[test]
fn whoever_sends_keeps_to_its_allowance() {
    let comparing = AntiEntropy { interval: SimDuration::from_secs(1), bytes_per_second: 10, depth: 0 };
    let config = LeaderlessConfig { anti_entropy: Some(comparing), ..LeaderlessConfig::default() };
    let mut replica = Replica::of_three(2, &config);
    for key in ["a", "b"] {
        replica.hear(3, LeaderlessMessage::Repair { key: key.into(), versions: held(7)[0].1.clone() });
    }
    replica.sync();
    let mut parts = |after: Option<Key>| -> Vec<(usize, bool)> {
        let effects = replica.hear(1, LeaderlessMessage::CatchUp { since: Wall(0), after });
        replica.pass(20_000);
        let one = |(_, body, _): (u8, LeaderlessMessage, bool)| match body {
            LeaderlessMessage::CatchUpPart { cells, is_last, .. } => Some((cells.len(), is_last)),
            _ => None,
        };
        sent(&effects).into_iter().filter_map(one).collect()
    };
    assert_eq!(parts(None), [(1, false)]);
    assert_eq!(parts(Some("a".into())), [(1, true)]);
}

#[test]
fn a_crash_on_the_way_begins_anew_and_one_afterwards_does_not() {
    let (mut replica, since) = erased(&LeaderlessConfig::default());
    tells(&mut replica, 2, since, true);
    replica.pass(10);
    replica.restart();
    tells(&mut replica, 3, since, true);
    assert_eq!(says(&mut replica), None, "that was an answer to the process before");
    let since = Wall(since.0 + 10_000);
    tells(&mut replica, 2, since, true);
    tells(&mut replica, 3, since, true);
    replica.restart();
    assert!(says(&mut replica).is_some());
}

#[test]
fn changes_are_handed_on_until_its_copy_counts() {
    let config = LeaderlessConfig { conflicts: Conflicts::Siblings, ..LeaderlessConfig::default() };
    let (mut replica, since) = erased(&config);
    let hands_on = |replica: &mut Replica| {
        let effects = replica.asked(Update::Write(Value::Int(1)));
        sent(&effects).iter().any(|(_, body, _)| matches!(body, LeaderlessMessage::Forward(_)))
    };
    tells(&mut replica, 2, since, true);
    assert!(hands_on(&mut replica));
    tells(&mut replica, 3, since, true);
    assert!(!hands_on(&mut replica));
}

#[test]
fn with_the_rule_off_it_answers_at_once() {
    let break_it = Breaks::from(Break::AnswerAfterErasure);
    let mut replica = Replica::of_three(1, &LeaderlessConfig { break_it, ..LeaderlessConfig::default() });
    replica.erase();
    assert_eq!(says(&mut replica), Some(None));
}

#[test]
fn whoever_loses_their_disks_and_whenever_all_answer_in_the_end() {
    for seed in 0..60_u32 {
        let nodes = 3 + (seed % 3) as u8;
        let erased = 1 + seed / 3 % u32::from(nodes);
        let mut schedule = Vec::new();
        for slot in 0..erased {
            let (node, at) = (NodeId(slot as u8 + 1), SimTime(1_000_000 + u64::from(slot * seed) * 3_000));
            schedule.push((at, Command::Wipe(node)));
            schedule.push((at + SimDuration(5_000 * u64::from(seed % 7)), Command::Restart(node)));
        }
        schedule.sort_by_key(|(at, _)| *at);
        let data = vec![(page(), Value::Int(1)), ("x".into(), Value::Int(2))];
        let world = WorldConfig { nodes, schedule, data, ..WorldConfig::default() };
        let config = LeaderlessConfig { anti_entropy: None, ..LeaderlessConfig::default() };
        let mut world: World<Leaderless> = World::new(&world, &config, seed);
        world.advance(SimTime::from_secs(5));
        for (node, slot) in world.nodes() {
            let replica = slot.process().expect("all are up again");
            assert!(replica.catching_up().is_none(), "seed {seed}: {node} is still catching up");
        }
    }
}
