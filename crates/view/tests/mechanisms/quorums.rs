//! Tallies, tags and dashed values.

use netsplit_session::session::Session;
use netsplit_sim::base::{ClientId, NodeId, SimTime};
use netsplit_sim::protocol::{Operation, Update, Value};
use netsplit_sim::sim::Command;
use netsplit_view::facts::log_board::LogBoard;
use netsplit_view::facts::{Hue, SeenBy};
use netsplit_view::playback::Playback;
use netsplit_view::playback::pace::Speed;
use netsplit_view::stage::StageFrame;
use netsplit_view::stage::mechanisms::{Mechanisms, TallyState, TallySubject};

use super::{changes, discs, frame, notes, played, tags, tallies};
use crate::runs::scenario;

#[test]
fn each_acknowledgement_fills_a_pip_and_the_third_commits() {
    let seen = changes(&scenario("show-quorum"), (1_562, 1_700, 1), |frame| tallies(frame).join(""));
    let expected = [
        "n1 | 1 of 5, needs 3 | 9 isn’t committed yet",
        "n1 n2 | 2 of 5, needs 3 | 9 isn’t committed yet",
        "n1 n2 n5 | 3 of 5, committed | 9 has its quorum",
        "n1 n2 n5 | 3 of 5, committed | 9 is acknowledged",
        "n1 n2 n5 (n3) | Committed at 3 of 5 | 9 is acknowledged",
        "n1 n2 n5 (n3) (n4) | Committed at 3 of 5 | 9 is acknowledged",
    ];
    assert_eq!(seen, expected);
}

#[test]
fn followers_are_dashed_from_storing_until_they_learn_of_the_commit() {
    let waiting = frame("show-quorum", 1_595);
    assert_eq!(discs(&waiting), "9? 9? 9? 4 9?");
    assert!(tags(&waiting).is_empty(), "the tokens show who has answered");
    assert_eq!(discs(&frame("show-quorum", 1_612)), "9 9? 9? 9? 9?");
    let done = frame("show-quorum", 1_900);
    assert_eq!(discs(&done), "9 9 9 9 9");
    assert!(done.nodes.iter().all(|node| node.disc.hue == Hue::First) && done.cards[0].hue == Hue::First);
}

#[test]
fn a_follower_answers_a_read_once_a_quorum_confirms_the_leader() {
    let seen = changes(&scenario("show-quorum"), (1_310, 1_360, 2), |frame| tallies(frame).join(""));
    assert_eq!(
        seen[..3],
        [
            "n1 | 1 of 5, needs 3 | must confirm it still leads",
            "n1 n2 | 2 of 5, needs 3 | must confirm it still leads",
            "n1 n2 n5 | 3 of 5, still leader | n4 will answer the read"
        ]
    );
}

#[test]
fn automatic_traffic_on_a_healthy_cluster_shows_nothing() {
    for id in ["playground", "home"] {
        let seen = changes(&scenario(id), (0, 4_000, 10), |frame| frame.mechanisms.clone());
        assert_eq!(seen, [Mechanisms::default()], "{id}");
    }
}

#[test]
fn automatic_traffic_that_is_stuck_is_counted() {
    let mut scenario = scenario("playground");
    let crashes =
        [3, 4, 5].map(|node| (SimTime::from_millis(1_500), Command::Crash { node: NodeId(node), keep_some: false }));
    scenario.world.schedule.extend(crashes);
    let stuck = StageFrame::at_cursor(&played(&scenario, 2_100), SeenBy::Observer);
    assert_eq!(tallies(&stuck), ["n1 n2 | Stuck at 2 of 5 | nothing acknowledged"]);
}

#[test]
fn an_election_counts_votes() {
    let seen = changes(&scenario("first-election"), (0, 1_000, 5), |frame| tallies(frame).join(""));
    assert_eq!(
        seen[1..3],
        ["n1 | 1 of 5, needs 3 | have voted for it", "n1 n3 n4 | 3 of 5 votes | elected by a majority"]
    );
}

#[test]
fn a_primary_counts_its_synchronous_backups_or_nobody() {
    let waits = changes(&scenario("synchronous-copies"), (0, 5_000, 50), tallies).concat();
    assert_eq!(
        waits,
        ["n1 n2 | 2 of 3, needs 3 | 7 isn’t committed yet", "n1 n2 n3 | 3 of 3, committed | 7 is acknowledged"]
    );
    assert_eq!(tallies(&frame("show-split-brain", 1_200)), ["n1 | Needs no quorum | so writes can be lost"]);
}

#[test]
fn a_synchronous_backup_is_dashed_until_it_learns_of_the_commit() {
    let seen = changes(&scenario("synchronous-copies"), (0, 5_000, 10), discs);
    assert_eq!(seen, ["6 6 6", "7? 7? 6", "7 7? 7?", "7 7 7?", "7 7 7"]);
}

#[test]
fn a_read_that_writes_back_counts_the_replicas_that_hold_its_result() {
    let seen = changes(&scenario("quorum-write-back"), (211, 239, 1), tallies).concat();
    let expected = [
        "n2 | 1 of 3, needs R = 2 | the read waits for replies",
        "n1 | 1 of 3, needs W = 2 | writes the result back first",
        "n1 n2 | 2 of 3 is enough | the result is written back",
        "n1 n2 (n3) | 2 of 3 is enough | the result is written back",
    ];
    assert!(seen.ends_with(&expected.map(String::from)), "{seen:#?}");
}

#[test]
fn each_raft_group_counts_its_own_writes() {
    let mut scenario = scenario("commit-wait");
    let write = Command::Invoke {
        client: ClientId(1),
        operation: Operation { key: "y".into(), update: Update::Write(Value::Int(7)) },
        contact: Some(NodeId(2)),
    };
    scenario.world.schedule.push((SimTime::from_millis(800), write));
    let seen = changes(&scenario, (800, 950, 1), tallies).concat();
    let expected = [
        "n2 | 1 of 3, needs 2 | 7 isn’t committed yet",
        "n2 n1 (n3) | Committed at 2 of 3 | 7 has its quorum",
        "n2 n1 (n3) | Committed at 2 of 3 | 7 is acknowledged",
    ];
    assert_eq!(seen[1..], expected, "the acknowledgement comes after the commit-wait");
}

#[test]
fn a_demonstration_opens_without_the_counts_of_its_preparation() {
    assert_eq!(tallies(&frame("show-quorum", 1_552)), [""; 0]);
}

#[test]
fn leaderless_requests_count_towards_r_and_w() {
    let seen = changes(&scenario("quorums-meet"), (0, 3_000, 20), tallies).concat();
    for expected in [
        "n1 | 1 of 5, needs W = 3 | 2 isn’t acknowledged yet",
        "n1 n3 n2 | 3 of 5 is enough | 2 is acknowledged",
        "n5 n4 | 2 of 5, needs R = 3 | the read waits for replies",
        "n5 n4 n3 | 3 of 5 is enough | it can answer the read",
    ] {
        assert!(seen.iter().any(|tally| tally == expected), "{expected} in {seen:#?}");
    }
    let rejected = changes(&scenario("strict-unavailable"), (0, 5_000, 50), |it| (tallies(it), notes(it)));
    assert_eq!(rejected[2].0, ["n3 | 1 of 3, needs 2 | too few seem alive"]);
    assert_eq!(rejected[2].1, ["1 of 3 replicas: too few for R = 2 or W = 2"]);
}

/// The trace index counts from messages. The nodes' own state is an independent witness.
#[test]
fn every_open_count_equals_the_nodes_own() {
    for id in ["show-quorum", "zombie-leader", "quorums-meet", "quorums-miss", "synchronous-copies", "partial-write"] {
        let scenario = scenario(id);
        let session = Session::new(&scenario, scenario.seed).expect("it can run");
        let mut playback = Playback::without_invariants(session, Speed::Story { skip_quiet: true });
        let mut compared = 0;
        while playback.step() && playback.session().now().time < SimTime::from_millis(2_000) {
            let frame = StageFrame::at_cursor(&playback, SeenBy::Observer);
            let requests = playback.trace_index().operations().iter();
            let latest = requests.filter(|it| it.record.0 < playback.records_at_cursor()).map(|it| it.op).max();
            for tally in frame.mechanisms.tallies.iter().filter(|it| it.op == latest && it.op.is_some()) {
                let own = frame.node(tally.node).and_then(|node| node.quorum_progress);
                // A leader's own count is that of its oldest open entry, which is this one until a write gets stuck.
                let is_same = tally.state == TallyState::Counting && (tally.value != "b" || !tally.has_leader);
                if let Some(own) =
                    own.filter(|_| is_same && (tally.subject == TallySubject::Write || !tally.has_leader))
                {
                    let counted = (tally.counted.len() as u8, tally.members, tally.needed);
                    assert_eq!(counted, (own.received, own.members, own.needed), "{id}: {tally:?}");
                    compared += 1;
                }
            }
        }
        assert!(compared > 0, "{id} counted nothing");
    }
}

#[test]
fn each_side_says_whether_it_has_a_quorum_and_takes_a_colour_only_by_acknowledging() {
    let cut = frame("zombie-leader", 1_050);
    assert_eq!(
        tallies(&cut),
        ["n3 n4 n5 | 3 of 5, needs 3 | enough to commit", "n1 n2 | 2 of 5, needs 3 | too few to commit"]
    );
    let hues = |frame: &StageFrame| frame.sides.iter().map(|side| frame.side_hue(side.nodes)).collect::<Vec<_>>();
    assert_eq!(hues(&frame("zombie-leader", 2_300)), [Hue::Neutral, Hue::Neutral]);
    let later = frame("zombie-leader", 3_500);
    assert_eq!(notes(&later), ["Majority: 3 of 5, has a quorum", "Minority: 2 of 5, no quorum"]);
    assert_eq!(hues(&later), [Hue::Second, Hue::Neutral]);
}

#[test]
fn a_node_knows_only_its_own_count_and_a_client_none() {
    let playback = played(&scenario("zombie-leader"), 3_500);
    let own = StageFrame::at_cursor(&playback, SeenBy::Node(NodeId(1)));
    assert_eq!(tallies(&own), ["n1 n2 | 2 of 5, needs 3 | b isn’t committed yet"], "it can't know that it is stuck");
    let Mechanisms { rivalry, logs, side_notes, tags, .. } = own.mechanisms;
    assert!(rivalry.is_none() && logs.is_empty() && side_notes.is_empty() && tags.is_empty());
    assert_eq!(StageFrame::at_cursor(&playback, SeenBy::Client(ClientId(0))).mechanisms, Mechanisms::default());
}

#[test]
fn the_log_board_fills_an_entry_only_once_its_node_knows_of_the_commit() {
    let scenario = scenario("show-quorum");
    let mut playback = played(&scenario, 1_500);
    for ms in (1_500..1_900).step_by(5) {
        playback.seek(SimTime::from_millis(ms));
        let board = LogBoard::from_cluster(playback.session().cluster(), SeenBy::Observer).expect("it runs Raft");
        for (row, node) in board.rows.iter().zip(StageFrame::at_cursor(&playback, SeenBy::Observer).nodes) {
            let is_filled = row.log.iter().flatten().all(|entry| entry.is_committed);
            assert_eq!(is_filled, node.disc.is_committed, "{} at {ms} ms", node.id);
        }
    }
}
