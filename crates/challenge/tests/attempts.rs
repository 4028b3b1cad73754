//! Playing moves one by one: undo, gestures, refusals and captions.

use netsplit_challenge::wording::{captions, counted};
use netsplit_challenge::{Attempt, Failure, Goal, Move};
use netsplit_sim::base::{ClientId, Endpoint, NodeId, NodeSet};
use netsplit_sim::sim::{Command, LinkSpec};

use crate::{challenge, database, play};

fn lines(attempt: &Attempt, steps_seen: usize) -> Vec<String> {
    let now = attempt.steps()[steps_seen - 1].end;
    captions(attempt, now).into_iter().map(|it| format!("{} | {}", it.title, it.note)).collect()
}

#[test]
fn captions_say_what_has_happened_so_far_and_no_more() {
    let attempt = play(&database("mysql"), Failure::LostWrite, "isolate-n1,write-n1,wait,heal,wait");
    let (isolate, heal) = ("Isolate n1 | n2 and n3 can’t reach the source, n1.", "Heal the partition | ");
    assert_eq!(lines(&attempt, 2), [isolate, "Alice writes 1 at n1 | No response yet.", "Wait | ", heal, "Wait | "]);
    let write = "Alice writes 1 at n1 | Acknowledged after 1.5 s, but only n1 has it.";
    assert_eq!(
        lines(&attempt, 5),
        [
            isolate,
            write,
            "Wait until n3 is promoted | ",
            &format!("{heal}n1 learns that it was replaced."),
            "Wait 300 ms | "
        ]
    );
    let redirected = play(&database("mysql"), Failure::LostWrite, "write-n2,read-n1");
    assert_eq!(
        lines(&redirected, 2),
        ["Alice writes 1 at n2 | Rejected, with a redirect to the source, n1.", "Bob reads at n1 | He gets 0."]
    );
    assert_eq!([counted(1, "move"), counted(1_234_567, "move")], ["1 move", "1,234,567 moves"]);
}

#[test]
fn undo_returns_to_exactly_the_earlier_run() {
    let (scenario, moves) =
        (database("etcd"), ["slow-n1", "isolate-n1", "wait", "write-n1", "crash-n2", "wait", "restart-n2"]);
    let mut attempt = play(&scenario, Goal::never(), &moves.join(","));
    for kept in (0..moves.len()).rev() {
        assert!(attempt.undo());
        let direct = play(&scenario, Goal::never(), &moves[..kept].join(","));
        assert_eq!(
            (attempt.end(), attempt.session().trace_hash()),
            (direct.end(), direct.session().trace_hash()),
            "{kept}"
        );
        let mut shown = attempt.session_at(attempt.arena.start());
        shown.advance(attempt.end());
        assert_eq!(shown.trace_hash(), direct.session().trace_hash(), "the stage plays the same run");
    }
    assert!(!attempt.undo());
}

#[test]
fn a_refused_move_changes_nothing_and_says_why() {
    let refusal = |moves: &str, next: Move| {
        let mut attempt = play(&database("redis"), Failure::LostWrite, moves);
        let before = attempt.session().trace_hash();
        let why = attempt.play(next).expect_err("it is refused");
        assert_eq!(attempt.session().trace_hash(), before);
        why
    };
    assert!(refusal("", Move::Wait).starts_with("Make a move first"));
    assert!(refusal("crash-n1,wait", Move::Wait).contains("once between two moves"));
    assert_eq!(refusal("crash-n1", Move::Write(NodeId(1))), "That node is down");
    assert_eq!(refusal("", Move::Crash(NodeId(7))), "There is no such node");
    assert_eq!(refusal("", Move::Pause(ClientId(0).into())), "Only nodes can be paused here");
    assert!(
        refusal("isolate-n1,write-n1,wait,heal,wait", Move::Read(NodeId(1))).starts_with("The goal has been reached")
    );
}

#[test]
fn a_gesture_is_a_move_only_if_it_leaves_two_sides_or_none() {
    let cut = |pairs: &[(u8, u8)]| {
        Command::CutMany(pairs.iter().map(|(from, to)| LinkSpec::both(NodeId(*from), NodeId(*to))).collect())
    };
    let gesture =
        |moves: &str, command: Command| play(&database("redis"), Goal::never(), moves).move_for(&command.into()).ok();
    let isolate = |node: u8| Some(Move::Partition(NodeSet::EMPTY.with(NodeId(node))));
    assert_eq!(gesture("", cut(&[(1, 3), (2, 3)])), isolate(3));
    assert_eq!(gesture("", cut(&[(1, 3)])), None);
    assert_eq!(gesture("isolate-n1", cut(&[(2, 3)])), None);
    assert_eq!(gesture("isolate-n1", Command::Isolate(NodeId(2).into())), isolate(2));
    let all = (1..=3).map(|node| Endpoint::Node(NodeId(node))).collect();
    assert_eq!(gesture("isolate-n1", Command::Partition { groups: vec![all] }), Some(Move::Heal));
    assert_eq!(gesture("", Command::Wipe(NodeId(1))), None);
}

#[test]
fn a_stroke_replaces_an_earlier_partition() {
    let attempt = play(&database("redis"), Goal::never(), "isolate-n3");
    let stroke = |pairs: &[(u8, u8)]| {
        let links: Vec<_> = pairs.iter().map(|(from, to)| (NodeId(*from).into(), NodeId(*to).into())).collect();
        attempt.partition_across(&links)
    };
    assert_eq!(stroke(&[(1, 2), (1, 3)]), Some(Move::Partition(NodeSet::EMPTY.with(NodeId(1)))));
    assert_eq!([stroke(&[]), stroke(&[(1, 2)]), stroke(&[(1, 2), (1, 3), (2, 3)])], [None; 3]);
}

#[test]
fn moves_are_read_as_they_are_written() {
    let scenario = challenge("unfenced-lock").scenario;
    let text = "isolate-n4,partition-n1-n3,heal,crash-n2,restart-n2,pause-Alice,resume-Alice,pause-n1,slow-n3,write-n1,read-n2,wait";
    assert_eq!(Move::join(&Move::split(text, &scenario).expect("they are moves"), &scenario), text);
    assert_eq!(Move::parse(" Partition n2 n4 ", &scenario), Move::parse("partition-n1-n3", &scenario));
    for wrong in ["isolate", "isolate-n5", "pause-Carol", "heal-n1", "wipe-n1", "é"] {
        assert!(Move::parse(wrong, &scenario).is_err(), "{wrong}");
    }
}
