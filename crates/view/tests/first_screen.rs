//! Measures how long the first screen takes in screen time, using the same playback as the page.

use netsplit_session::session::{Replay, Session};
use netsplit_sim::base::{ClientId, NodeId, NodeSet, SimTime};
use netsplit_sim::protocol::Value;
use netsplit_sim::sim::Command;
use netsplit_view::first_screen::{
    FIRST_LESSON, IntroAction, IntroStory, START_TIME, partition_command, replay_as_available,
};
use netsplit_view::pace::Speed;
use netsplit_view::playback::Playback;
use netsplit_view::stage::{SeenBy, StageFrame};
use netsplit_view::trace_index::OperationSpan;

use super::runs::scenario;

/// The length of a frame, in microseconds.
const FRAME: u64 = 50_000;
/// How long a reader takes to press a button.
const PRESS: u64 = 3_000_000;

/// Every way to cut two of five servers away.
fn cuts() -> impl Iterator<Item = [NodeSet; 2]> {
    let all = NodeSet::first(5);
    let pairs = (1..=5).flat_map(|one| (one + 1..=5).map(move |other| [NodeId(one), NodeId(other)]));
    pairs.map(move |pair| {
        let few: NodeSet = pair.into_iter().collect();
        [all.difference(few), few]
    })
}

/// The page's run at each tenth of a second of its first 20 s on the screen.
fn first_seconds(seed: u32) -> Vec<Session> {
    let mut session = Session::new(&scenario("pull-the-cable"), seed).expect("it is sound");
    session.seek(START_TIME);
    let mut page = Playback::without_invariants(session, Speed::Requests);
    page.play();
    let each = |_| {
        page.tick(100_000);
        page.session().clone()
    };
    (0..200).map(each).collect()
}

/// Plays until the condition holds. Returns the screen time taken, or `None` if it exceeds 20 s.
fn play_until(playback: &mut Playback, is_so: impl Fn(&Playback) -> bool) -> Option<u64> {
    playback.play();
    (0..400).map(|frame| frame * FRAME).find(|_| {
        is_so(playback) || {
            playback.tick(FRAME);
            false
        }
    })
}

fn cut(session: &Session, sides: &[NodeSet]) -> Playback {
    let mut playback = Playback::without_invariants(session.clone(), Speed::Requests);
    playback.apply(&partition_command(sides, 2)).expect("they can be split");
    playback
}

fn story(playback: &Playback) -> IntroStory {
    IntroStory::at_cursor(playback, &StageFrame::from_cluster(playback.session().cluster(), SeenBy::Observer))
}

/// The percentage of `times` that are at most `most`.
fn share(times: &[Option<u64>], most: u64) -> usize {
    100 * times.iter().filter(|time| time.is_some_and(|time| time <= most)).count() / times.len()
}

/// Whether exactly one of the two clients has had a request acknowledged since the partition. Only requests sent after
/// it count.
fn differ(playback: &Playback, since: SimTime) -> bool {
    let seen = playback.records_at_cursor();
    let is_answer = |bar: &OperationSpan| {
        bar.attempts.last().is_some_and(|last| last.started.at >= since)
            && bar.is_acknowledged()
            && bar.ended.as_ref().is_some_and(|(end, _)| end.record.0 < seen)
    };
    let operations = playback.trace_index().operations();
    let is_answered = |client| operations.iter().any(|bar| bar.client == ClientId(client) && is_answer(bar));
    is_answered(0) != is_answered(1)
}

#[test]
fn a_partition_at_any_time_and_place_shows_within_five_seconds() {
    let mut times = Vec::new();
    for session in first_seconds(scenario("pull-the-cable").seed) {
        for sides in cuts() {
            let since = session.now().time;
            times.push(play_until(&mut cut(&session, &sides), |playback| differ(playback, since)));
        }
    }
    assert_eq!(times.len(), 2_000);
    assert!(share(&times, 5_000_000) >= 95, "{} %", share(&times, 5_000_000));
}

/// The screen time from a partition to the end of the story, including two button presses, and the playback at that
/// point.
fn to_the_end(session: &Session, sides: &[NodeSet]) -> Option<(u64, Playback)> {
    let offers = |action| move |playback: &Playback| story(playback).next_actions.contains(&action);
    let press = |playback: &mut Playback| {
        (0..PRESS / FRAME).for_each(|_| {
            playback.tick(FRAME);
        });
    };
    let mut playback = cut(session, sides);
    let first = play_until(&mut playback, offers(IntroAction::ReplayAsAvailable))?;
    press(&mut playback);
    let prepared = replay_as_available(&playback, &[]).expect("it can run so");
    let mut replay = Replay::new(&prepared.scenario, prepared.record).expect("it is sound");
    while !replay.advance_some(u64::MAX).expect("it runs") {}
    let mut session = replay.finish().expect("it runs");
    session.seek(prepared.cursor_time);
    let mut playback = Playback::without_invariants(session, Speed::Requests);
    let second = play_until(&mut playback, offers(IntroAction::Heal))?;
    press(&mut playback);
    playback.apply(&Command::HealAll).expect("it can be mended");
    let third = play_until(&mut playback, |playback| story(playback).shows_violation)?;
    Some((first + PRESS + second + PRESS + third, playback))
}

#[test]
fn the_lost_write_shows_within_thirty_seconds() {
    let mut times = Vec::new();
    for session in first_seconds(scenario("pull-the-cable").seed).iter().step_by(10) {
        for sides in cuts() {
            times.push(to_the_end(session, &sides).map(|(time, _)| time));
        }
    }
    assert!(share(&times, 30_000_000) >= 95, "{} %", share(&times, 30_000_000));
}

#[test]
fn a_write_reported_as_lost_is_missing_from_all_replicas_and_stays_so() {
    let mut seen = 0;
    for session in first_seconds(scenario("pull-the-cable").seed).iter().step_by(40) {
        let ends = cuts().filter_map(|sides| to_the_end(session, &sides));
        for (_, mut playback) in ends {
            play_until(&mut playback, |playback| story(playback).is_finished).expect("the copies become the same");
            let people = StageFrame::at_cursor(&playback, SeenBy::Observer).cards;
            let added = |told: &str| {
                let person = people.iter().find(|it| it.response.contains(told)).expect("one is kept, one is not");
                let amount = person.request.trim_start_matches("adds ").trim_end_matches(" to the number");
                amount.parse::<i64>().expect("each has added a number")
            };
            let (_, Value::Int(before)) = &playback.session().scenario().world.data[0] else { panic!("a number") };
            let (is, should_be) = (before + added("kept"), before + added("kept") + added("is gone"));
            let frame = StageFrame::from_cluster(playback.session().cluster(), SeenBy::Observer);
            let copies: Vec<&str> = frame.nodes.iter().map(|node| node.value.as_str()).collect();
            assert_eq!(copies, [is.to_string().as_str(); 5], "{people:?}");
            let more = story(&playback).detail;
            assert!(more.starts_with(&format!("{before} + 5 + 3 is {should_be}, but every copy says {is}.")), "{more}");
            // Nobody writes over it while a reader looks.
            (0..100).for_each(|_| {
                playback.tick(FRAME);
            });
            assert!(story(&playback).is_finished);
            seen += 1;
        }
    }
    assert!(seen > 45, "{seen} of 50 stories end");
}

#[test]
fn the_lesson_takes_as_long_as_the_button_says() {
    let (lesson, minutes) = FIRST_LESSON;
    let file = format!("{}/../../assets/lessons/{lesson}.md", env!("CARGO_MANIFEST_DIR"));
    let source = std::fs::read_to_string(file).expect("the lesson is there");
    assert!(source.lines().any(|line| line == format!("minutes = {minutes}")));
}
