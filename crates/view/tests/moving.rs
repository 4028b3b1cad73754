//! What moves on the stage while a lesson plays, frame by frame at the reference desk: no faster than an eye can follow, and no
//! more at once than it can keep apart.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_session::session::Session;
use netsplit_sim::base::{Endpoint, SimTime};
use netsplit_test_assets::lesson;
use netsplit_view::chronicle::MessageKind;
use netsplit_view::messages_in_flight::{Streak, Traffic};
use netsplit_view::pace::{DESK, FASTEST, Rate, Speed};
use netsplit_view::places::Who;
use netsplit_view::playback::Playback;
use netsplit_view::stage::{SeenBy, StageFrame};

use super::lessons::{LESSONS, Seen, steps};
use super::runs::{scenario, scenarios, whole};

/// A frame of a screen, in microseconds.
const FRAME: u64 = 16_667;

/// Plays what is seen in a step as the page does, and shows each frame: what moves, and who stands there.
fn watch(run: &Seen, mut frame: impl FnMut(&Playback, &Traffic, &Who)) {
    let mut playback = Playback::new(run.session.clone(), run.pace.speed());
    playback.seek(run.since.moment.time);
    playback.stop_at(Some(run.until));
    playback.play();
    let there = |playback: &Playback| Who::of(&StageFrame::of(playback.session().cluster(), SeenBy::Observer));
    let mut who = there(&playback);
    while playback.is_playing() {
        if playback.tick(FRAME).has_events {
            who = there(&playback);
        }
        if playback.is_playing() {
            frame(&playback, &Traffic::of(&playback, SeenBy::Observer), &who);
        }
    }
}

#[test]
fn what_moves_along_a_wire_goes_evenly() {
    const STEPS: u8 = 40;
    let mut wires = 0;
    for scenario in scenarios() {
        let frame = StageFrame::of(&whole(&scenario), SeenBy::Observer);
        let layout = Who::of(&frame).arranged(DESK, &[]);
        for wire in layout.clients.iter().filter_map(|client| client.wire) {
            // On a map, a person may stand so close to a server that the wire is nothing but its bend.
            if wire.length() < 48.0 {
                continue;
            }
            let at = |step: u8| wire.at(f32::from(step) / f32::from(STEPS));
            // Only where it bends sharply is a corner cut.
            let even = wire.length() / f32::from(STEPS);
            for step in 0..STEPS {
                let way = at(step).distance(at(step + 1));
                assert!((0.7 * even..1.02 * even).contains(&way), "{}: {way} of {even} pixels", scenario.id);
            }
            wires += 1;
        }
    }
    assert!(wires > 50, "{wires} wires");
}

#[test]
fn nothing_that_is_to_be_followed_goes_faster_than_an_eye() {
    let (mut followed, mut turned) = (0_u32, 0_u32);
    for id in LESSONS {
        for (step, runs) in steps(&lesson(id)) {
            for run in runs {
                let mut arranged: Option<(Who, _)> = None;
                let mut before = BTreeMap::new();
                watch(&run, |playback, traffic, who| {
                    if arranged.as_ref().is_none_or(|(last, _)| last != who) {
                        arranged = Some((who.clone(), who.arranged(DESK, &[])));
                    }
                    let Some((_, layout)) = &arranged else { return };
                    let mut now = BTreeMap::new();
                    for mover in traffic.movers.iter().filter(|it| it.is_foreground || it.can_be_followed(layout)) {
                        now.insert(mover.message, mover.progress);
                        let Some(last) = before.get(&mover.message) else { continue };
                        let way = layout.way_between(mover.from, mover.to).expect("both are on the stage");
                        let speed = way * (mover.progress - last) / (FRAME as f32 / 1e6);
                        followed += 1;
                        // Where the network is parted or mended just now, or somebody has moved, everything stands elsewhere than when it was sent.
                        if !Who::at(playback.chronicle(), mover.message).stands_like(who) {
                            turned += 1;
                            continue;
                        }
                        let most = 1.03 * FASTEST as f32;
                        assert!(speed <= most, "{id}, {step}, {}: {speed} pixels a second: {mover:?}", run.label);
                    }
                    before = now;
                });
            }
        }
    }
    assert!(followed > 100_000 && turned < followed / 20, "{followed} steps of messages, {turned} while all moved");
}

/// Steps in which more moves at once, since that is what they are about.
const CROWDED: [(&str, &str, usize); 3] = [
    // A write crawls over a slow wire while one client reads after the other.
    ("r-plus-w", "write-back", 6),
    // Two clients do the same at the same moment.
    ("siblings", "ways", 5),
    // Two replicas that have lost their disks get the copies of all the others at the same moment.
    ("hinted-handoff", "kept-and-lost", 8),
];

/// What moves on its own: a broadcast is one, and so are the answers that come together where it was sent.
type Group = (MessageKind, Endpoint, SimTime);

#[test]
fn at_most_four_things_move_at_once_in_a_step() {
    let mut crowded = String::new();
    for id in LESSONS {
        for (step, runs) in steps(&lesson(id)) {
            let allowed = CROWDED.iter().find(|it| (it.0, it.1) == (id, &*step)).map_or(4, |it| it.2);
            for run in runs {
                let (mut most, mut frames) = (BTreeSet::new(), 0);
                watch(&run, |playback, traffic, _| {
                    let groups = traffic.movers.iter().filter(|mover| mover.is_foreground).map(|mover| -> Group {
                        let sent_at = playback.chronicle().crossing(mover.message).expect("it was sent").sent_at;
                        let asks = mover.kind.shape().is_filled;
                        if asks { (mover.kind, mover.from, sent_at) } else { (mover.kind, mover.to, SimTime::ZERO) }
                    });
                    let groups: BTreeSet<Group> = groups.collect();
                    frames += u32::from(groups.len() > allowed);
                    if groups.len() > most.len() {
                        most = groups;
                    }
                });
                if most.len() > allowed {
                    crowded += &format!("{id}, {step}, {}: {} in {frames} frames: {most:?}\n", run.label, most.len());
                }
            }
        }
    }
    assert!(crowded.is_empty(), "{crowded}");
}

/// The first screen's run at one speed: each frame that the page shows of it, from the first leader on.
fn at_speed(rate: Rate, mut frame: impl FnMut(&Traffic)) {
    let session = Session::new(&scenario("home"), 4).expect("the first screen's run");
    let mut playback = Playback::new(session, Speed::Fixed(rate));
    playback.seek(SimTime::from_secs(2));
    playback.stop_at(Some(SimTime::from_secs(4)));
    playback.play();
    while playback.is_playing() {
        if !playback.tick(FRAME).has_ended {
            frame(&Traffic::of(&playback, SeenBy::Observer));
        }
    }
}

#[test]
fn a_way_that_stays_lit_is_one_light() {
    let (mut frames, mut changes) = (0_u32, 0_u32);
    let mut before: Vec<Streak> = Vec::new();
    at_speed(Rate::REAL, |traffic| {
        let mut lights: Vec<_> = traffic.streaks.iter().map(|it| (it.from, it.to, it.is_foreground)).collect();
        let all = lights.len();
        lights.sort_unstable();
        lights.dedup();
        assert_eq!(lights.len(), all, "{:?}", traffic.streaks);
        (frames, changes) = (frames + 1, changes + u32::from(before != traffic.streaks));
        before.clone_from(&traffic.streaks);
    });
    assert!(changes > 0 && changes < frames, "{changes} changes in {frames} frames");
}
