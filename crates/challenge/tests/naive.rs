//! A search without shortcuts: it plays every sequence from the start of the run, and asks the scoreboard.

use std::sync::Arc;

use netsplit_challenge::{Arena, Attempt, Failure, Goal, Move};
use netsplit_sim::base::{ClientId, Endpoint, NodeSet};
use netsplit_view::panels::readings::ReadingsTracker;
use netsplit_view::panels::scoreboard::Score;
use netsplit_view::playback::Playback;
use netsplit_view::playback::pace::Speed;

/// Every move that could be written down for a cluster, whether it can be made or not.
fn every_move(arena: &Arena) -> Vec<Move> {
    let (nodes, count) = (arena.nodes(), arena.scenario.world.nodes);
    let side = |bits: u16| nodes.iter().filter(|node| bits >> node.slot() & 1 == 1).collect::<NodeSet>();
    let mut all: Vec<Move> =
        (0..1 << (count - 1)).map(|bits| Move::partition(side(bits), count)).chain([Move::Heal]).collect();
    for node in nodes.iter() {
        all.extend([Move::Crash, Move::Restart, Move::Slow, Move::Write, Move::Read].map(|make| make(node)));
    }
    for who in nodes.iter().map(Endpoint::Node).chain([ClientId(0).into(), ClientId(1).into()]) {
        all.extend([Move::Pause(who), Move::Resume(who)]);
    }
    all
}

fn play(arena: &Arc<Arena>, sequence: &[Move]) -> Option<Attempt> {
    Attempt::replay(arena.clone(), Goal::never(), sequence).ok()
}

/// Every sequence of exactly `depth` moves that can be played, with and without a wait between each two.
pub(crate) fn sequences(arena: &Arc<Arena>, depth: u8) -> Vec<Vec<Move>> {
    let mut all = vec![Vec::new()];
    for _ in 0..depth {
        let prefixes = all.iter().flat_map(|it: &Vec<Move>| [it.clone(), [&it[..], &[Move::Wait]].concat()]);
        let extend = |prefix: Vec<Move>| {
            let attempt = play(arena, &prefix);
            let allowed = every_move(arena)
                .into_iter()
                .filter(|next| attempt.as_ref().is_some_and(|it| it.refusal(*next).is_none()));
            allowed.map(|next| [&prefix[..], &[next]].concat()).collect::<Vec<_>>()
        };
        all = prefixes.flat_map(extend).collect();
    }
    all
}

/// The failures that the scoreboard shows at the end of an attempt.
pub(crate) fn scoreboard(attempt: &Attempt) -> Vec<Failure> {
    let playback = Playback::without_invariants(attempt.session().clone(), Speed::Requests);
    let score = Score::at_cursor(&playback, &ReadingsTracker::default().at_cursor(&playback));
    let counts = Failure::ALL.into_iter().zip([score.lost_writes.count, score.stale_reads.count]);
    counts.filter(|(_, count)| *count > 0).map(|(failure, _)| failure).collect()
}

/// The failures that a sequence causes, at once or after a wait.
pub(crate) fn failures(arena: &Arc<Arena>, sequence: &[Move]) -> Vec<Failure> {
    let mut attempt = play(arena, sequence).expect("it can be played");
    let at_once = scoreboard(&attempt);
    attempt.play(Move::Wait).expect("a wait may follow any move");
    [at_once, scoreboard(&attempt)].concat()
}
