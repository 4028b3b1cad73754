//! A replica that has lost its disk serves no reads until it has caught up from enough peers.

use netsplit_protocols::leaderless::node::{
    AntiEntropy, Break, Breaks, Conflicts, Leaderless, LeaderlessConfig, LeaderlessMessage, LeaderlessNote, Versions,
};
use netsplit_sim::base::{ClientId, NodeId, OpId, RequestId, SimDuration, SimTime, Wall};
use netsplit_sim::protocol::{Key, Update, Value};
use netsplit_sim::sim::{Command, World, WorldConfig};

use crate::support::replica_alone::{EffectList, Replica, notes, sent};

fn page() -> Key {
    "page".into()
}

fn held(value: i64) -> Vec<(Key, Versions)> {
    vec![(page(), Versions::preloaded(Conflicts::LastWriterWins, false, &Value::Int(value)))]
}

/// The replica's reply to a peer's read, or `None` if it does not reply.
fn get_reply(replica: &mut Replica) -> Option<Option<Versions>> {
    let request = RequestId { client: ClientId(0), op: OpId(99), attempt: 1 };
    let replies = sent(&replica.receive(2, LeaderlessMessage::Get { request, key: page() }));
    replies.into_iter().find_map(|(_, body, _)| match body {
        LeaderlessMessage::GetReply { versions, .. } => Some(versions),
        _ => None,
    })
}

/// The catch-up requests sent: the recipient, when catch-up began, and the key to continue after.
fn catch_up_requests(effects: &EffectList) -> Vec<(u8, Wall, Option<Key>)> {
    let one = |(to, body, _): (u8, LeaderlessMessage, bool)| match body {
        LeaderlessMessage::CatchUp { since, after } => Some((to, since, after)),
        _ => None,
    };
    sent(effects).into_iter().filter_map(one).collect()
}

fn erased(config: &LeaderlessConfig) -> (Replica, Wall) {
    let mut replica = Replica::of_three(1, config);
    replica.advance_ms(1_000);
    let asked = catch_up_requests(&replica.erase());
    assert_eq!(asked.iter().map(|(to, ..)| *to).collect::<Vec<_>>(), [2, 3]);
    (replica, asked[0].1)
}

/// Delivers a peer's complete catch-up response.
fn receive_catch_up(replica: &mut Replica, from: u8, since: Wall, is_whole: bool) -> EffectList {
    let part = LeaderlessMessage::CatchUpPart { since, after: None, cells: held(7), is_last: true, is_whole };
    let mut effects = replica.receive(from, part);
    effects.extend(replica.sync());
    effects
}

#[test]
fn a_first_start_is_exempt() {
    assert_eq!(get_reply(&mut Replica::of_three(1, &LeaderlessConfig::default())), Some(None));
}

#[test]
fn with_w_2_of_3_catch_up_needs_both_peers() {
    let (mut replica, since) = erased(&LeaderlessConfig::default());
    assert_eq!(get_reply(&mut replica), None);
    receive_catch_up(&mut replica, 2, since, true);
    assert_eq!(get_reply(&mut replica), None, "n3 may have what n2 has missed");
    let effects = receive_catch_up(&mut replica, 3, since, true);
    assert!(matches!(notes(&effects)[..], [LeaderlessNote::CaughtUp { .. }]));
    assert_eq!(get_reply(&mut replica), Some(Some(held(7)[0].1.clone())));
}

#[test]
fn with_w_3_of_3_one_peer_is_enough_unless_it_also_lost_its_disk() {
    let config = LeaderlessConfig { w: 3, r: 1, ..LeaderlessConfig::default() };
    let (mut replica, since) = erased(&config);
    receive_catch_up(&mut replica, 2, since, false);
    assert_eq!(get_reply(&mut replica), None);
    receive_catch_up(&mut replica, 3, since, true);
    assert!(get_reply(&mut replica).is_some());
    let (mut replica, since) = erased(&config);
    receive_catch_up(&mut replica, 2, since, false);
    receive_catch_up(&mut replica, 3, since, false);
    assert!(get_reply(&mut replica).is_some(), "there is nobody else");
}

#[test]
fn a_partial_response_does_not_complete_catch_up() {
    let (mut replica, since) = erased(&LeaderlessConfig::default());
    receive_catch_up(&mut replica, 2, since, true);
    let part =
        |after, is_last| LeaderlessMessage::CatchUpPart { since, after, cells: held(7), is_last, is_whole: true };
    let asked = catch_up_requests(&replica.receive(3, part(None, false)));
    assert_eq!(asked, [(3, since, Some(page()))], "it asks for the rest");
    assert_eq!(get_reply(&mut replica), None);
    replica.receive(3, part(None, true));
    assert_eq!(get_reply(&mut replica), None, "that was an answer to an earlier question");
    replica.receive(3, part(Some(page()), true));
    replica.sync();
    assert!(get_reply(&mut replica).is_some());
}

#[test]
fn the_sender_respects_its_bandwidth_limit() {
    let comparing = AntiEntropy { interval: SimDuration::from_secs(1), bytes_per_second: 10, depth: 0 };
    let config = LeaderlessConfig { anti_entropy: Some(comparing), ..LeaderlessConfig::default() };
    let mut replica = Replica::of_three(2, &config);
    for key in ["a", "b"] {
        replica.receive(3, LeaderlessMessage::Repair { key: key.into(), versions: held(7)[0].1.clone() });
    }
    replica.sync();
    let mut parts = |after: Option<Key>| -> Vec<(usize, bool)> {
        let effects = replica.receive(1, LeaderlessMessage::CatchUp { since: Wall(0), after });
        replica.advance_ms(20_000);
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
fn a_crash_restarts_an_unfinished_catch_up_but_not_a_finished_one() {
    let (mut replica, since) = erased(&LeaderlessConfig::default());
    receive_catch_up(&mut replica, 2, since, true);
    replica.advance_ms(10);
    replica.restart();
    receive_catch_up(&mut replica, 3, since, true);
    assert_eq!(get_reply(&mut replica), None, "that was an answer to the process before");
    let since = Wall(since.0 + 10_000);
    receive_catch_up(&mut replica, 2, since, true);
    receive_catch_up(&mut replica, 3, since, true);
    replica.restart();
    assert!(get_reply(&mut replica).is_some());
}

#[test]
fn writes_are_forwarded_until_catch_up_completes() {
    let config = LeaderlessConfig { conflicts: Conflicts::Siblings, ..LeaderlessConfig::default() };
    let (mut replica, since) = erased(&config);
    let hands_on = |replica: &mut Replica| {
        let effects = replica.request(Update::Write(Value::Int(1)));
        sent(&effects).iter().any(|(_, body, _)| matches!(body, LeaderlessMessage::Forward(_)))
    };
    receive_catch_up(&mut replica, 2, since, true);
    assert!(hands_on(&mut replica));
    receive_catch_up(&mut replica, 3, since, true);
    assert!(!hands_on(&mut replica));
}

#[test]
fn with_the_rule_off_it_answers_at_once() {
    let break_it = Breaks::from(Break::AnswerAfterErasure);
    let mut replica = Replica::of_three(1, &LeaderlessConfig { break_it, ..LeaderlessConfig::default() });
    replica.erase();
    assert_eq!(get_reply(&mut replica), Some(None));
}

#[test]
fn catch_up_finishes_whichever_disks_are_wiped_and_whenever() {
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
