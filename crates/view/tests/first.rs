//! The first screen, timed on the screen by the same playback as on the page.

use netsplit_session::session::{Replay, Session};
use netsplit_sim::base::{ClientId, NodeId, NodeSet, SimTime};
use netsplit_sim::protocol::Value;
use netsplit_sim::sim::Command;
use netsplit_view::chronicle::OperationBar;
use netsplit_view::first_screen::{BEGIN, Deed, LESSON, Story, both_answer, split};
use netsplit_view::pace::Speed;
use netsplit_view::playback::Playback;
use netsplit_view::stage::{SeenBy, StageFrame};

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
    session.seek(BEGIN);
    let mut page = Playback::unwatched(session, Speed::Answers);
    page.play();
    let each = |_| {
        page.tick(100_000);
        page.session().clone()
    };
    (0..200).map(each).collect()
}

/// Plays until something is so. Returns the time on the screen; none if that takes over 20 s.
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
    let mut playback = Playback::unwatched(session.clone(), Speed::Answers);
    playback.apply(&split(sides, 2)).expect("they can be split");
    playback
}

fn story(playback: &Playback) -> Story {
    Story::of(playback, &StageFrame::of(playback.session().cluster(), SeenBy::Observer))
}

/// The share of times, in per cent, that are no longer than this.
fn share(times: &[Option<u64>], most: u64) -> usize {
    100 * times.iter().filter(|time| time.is_some_and(|time| time <= most)).count() / times.len()
}

/// Whether one of two people was answered since a cut, and the other was not. Only requests that were sent after it count.
fn differ(playback: &Playback, since: SimTime) -> bool {
    let seen = playback.seen();
    let is_answer = |bar: &OperationBar| {
        bar.attempts.last().is_some_and(|last| last.made.at >= since)
            && bar.is_acknowledged()
            && bar.ended.as_ref().is_some_and(|(end, _)| end.record.0 < seen)
    };
    let operations = playback.chronicle().operations();
    let is_answered = |client| operations.iter().any(|bar| bar.client == ClientId(client) && is_answer(bar));
    is_answered(0) != is_answered(1)
}

#[test]
fn whenever_and_wherever_a_cut_comes_it_shows_within_five_seconds() {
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

/// The time on the screen from a cut to the end of the story, with the presses of two buttons, and the run there.
fn to_the_end(session: &Session, sides: &[NodeSet]) -> Option<(u64, Playback)> {
    let offers = |deed| move |playback: &Playback| story(playback).next.contains(&deed);
    let press = |playback: &mut Playback| {
        (0..PRESS / FRAME).for_each(|_| {
            playback.tick(FRAME);
        });
    };
    let mut playback = cut(session, sides);
    let first = play_until(&mut playback, offers(Deed::BothAnswer))?;
    press(&mut playback);
    let prepared = both_answer(&playback, &[]).expect("it can run so");
    let mut replay = Replay::new(&prepared.scenario, prepared.record).expect("it is sound");
    while !replay.advance_some(u64::MAX).expect("it runs") {}
    let mut session = replay.finish().expect("it runs");
    session.seek(prepared.now);
    let mut playback = Playback::unwatched(session, Speed::Answers);
    let second = play_until(&mut playback, offers(Deed::Mend))?;
    press(&mut playback);
    playback.apply(&Command::HealAll).expect("it can be mended");
    let third = play_until(&mut playback, |playback| story(playback).is_broken)?;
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
fn what_is_said_to_be_lost_is_missing_from_all_copies_and_stays_so() {
    let mut seen = 0;
    for session in first_seconds(scenario("pull-the-cable").seed).iter().step_by(40) {
        let ends = cuts().filter_map(|sides| to_the_end(session, &sides));
        for (_, mut playback) in ends {
            play_until(&mut playback, |playback| story(playback).is_over).expect("the copies become the same");
            let people = StageFrame::shown(&playback, SeenBy::Observer).people;
            let added = |told: &str| {
                let person = people.iter().find(|it| it.told.contains(told)).expect("one is kept, one is not");
                let amount = person.deed.trim_start_matches("adds ").trim_end_matches(" to the number");
                amount.parse::<i64>().expect("each has added a number")
            };
            let (_, Value::Int(before)) = &playback.session().scenario().world.data[0] else { panic!("a number") };
            let (is, should_be) = (before + added("kept"), before + added("kept") + added("is gone"));
            let frame = StageFrame::of(playback.session().cluster(), SeenBy::Observer);
            let copies: Vec<&str> = frame.nodes.iter().map(|node| node.value.as_str()).collect();
            assert_eq!(copies, [is.to_string().as_str(); 5], "{people:?}");
            let more = story(&playback).more;
            assert!(more.starts_with(&format!("{before} + 5 + 3 is {should_be}, but every copy says {is}.")), "{more}");
            // Nobody writes over it while a reader looks.
            (0..100).for_each(|_| {
                playback.tick(FRAME);
            });
            assert!(story(&playback).is_over);
            seen += 1;
        }
    }
    assert!(seen > 45, "{seen} of 50 stories end");
}

#[test]
fn the_lesson_takes_as_long_as_the_button_says() {
    let (lesson, minutes) = LESSON;
    let file = format!("{}/../../assets/lessons/{lesson}.md", env!("CARGO_MANIFEST_DIR"));
    let source = std::fs::read_to_string(file).expect("the lesson is there");
    assert!(source.lines().any(|line| line == format!("minutes = {minutes}")));
}
