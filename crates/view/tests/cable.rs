//! The cable and its lanes over whole runs: nothing on them overlaps, they show nothing beyond what may be known, and the cursor never leaps.

use netsplit_session::lesson::Scenario;
use netsplit_session::session::{Cluster, Session};
use netsplit_sim::base::{NodeId, SimTime};
use netsplit_view::describe::Names;
use netsplit_view::lanes::{Lanes, LineEnd, Touched, Window};
use netsplit_view::pace::Speed;
use netsplit_view::playback::Playback;
use netsplit_view::stage::SeenBy;
use netsplit_view::time_cable::{Answer, Cable, Sight, Size, groupings, moment};

use super::runs::{chronicle, scenario, scenarios, whole};

/// A letter of the widest usual font takes this much on average.
fn measure(text: &str) -> f64 {
    text.chars().count() as f64 * 7.4
}

const SIZES: [Size; 2] = [Size { width: 1_150.0, is_small: false }, Size { width: 358.0, is_small: true }];

fn playback(scenario: &Scenario, time: SimTime) -> Playback {
    let session = Session::new(scenario, scenario.seed).expect("the scenario is sound");
    let mut playback = Playback::unwatched(session, Speed::Story { skip_quiet: true });
    playback.seek(time);
    playback
}

fn are_apart(answers: &[Answer], id: &str) {
    for (at, one) in answers.iter().enumerate() {
        for other in answers[at + 1..].iter().filter(|other| other.row == one.row) {
            let is_apart = one.left + one.width < other.left || other.left + other.width < one.left;
            assert!(is_apart, "{id}: {one:?} and {other:?}");
        }
    }
}

#[test]
fn no_answer_lies_on_another_and_all_are_on_the_cable() {
    let mut hung = 0;
    for scenario in scenarios() {
        let playback = playback(&scenario, scenario.until);
        let sight = Sight::of(&playback, SeenBy::Observer, false);
        for size in SIZES {
            let (cable, _) = Cable::of(&sight, size, &[], &measure);
            are_apart(&cable.answers, &scenario.id);
            for answer in &cable.answers {
                assert!(answer.left >= 0.0 && answer.left + answer.width <= size.width, "{}: {answer:?}", scenario.id);
            }
            hung += cable.answers.len();
        }
    }
    assert!(hung > 500, "{hung} answers");
}

#[test]
fn a_cut_after_twenty_quiet_seconds_has_half_of_the_cable() {
    let scenario = scenario("like-cassandra");
    let playback = playback(&scenario, SimTime::from_millis(44_000));
    let sight = Sight::of(&playback, SeenBy::Observer, false);
    let (cable, _) = Cable::of(&sight, SIZES[0], &[], &measure);
    let [(from, until)] = cable.cuts[..] else { panic!("{:?}", cable.cuts) };
    assert!(from < 0.4 * SIZES[0].width && until - from > 0.4 * SIZES[0].width, "{from} to {until}");
    let groups: Vec<usize> = groupings(&sight).iter().map(|it| it.groups.len()).collect();
    assert_eq!(groups, [1, 2]);
    assert_eq!(cable.people, ["Alice".to_owned(), "Bob".to_owned()]);
    assert!(cable.question.is_some(), "both sides took writes, and nobody knows which stay");
}

#[test]
fn while_an_outcome_is_hidden_the_future_makes_no_difference() {
    for scenario in scenarios() {
        let time = SimTime(scenario.until.0 / 3 + 17);
        let blind = playback(&scenario, time);
        let mut seeing = playback(&scenario, scenario.until);
        seeing.seek(time);
        let cable = |playback: &Playback, hides| {
            Cable::of(&Sight::of(playback, SeenBy::Observer, hides), SIZES[0], &[], &measure)
        };
        assert_eq!(cable(&blind, true), cable(&seeing, true), "{}", scenario.id);
        // A chronicle that has looked ahead tells no more than one that ends here.
        let mut cluster = Cluster::new(&scenario, scenario.seed);
        cluster.advance(time);
        let short = chronicle(&cluster);
        let sight = Sight::of(&blind, SeenBy::Observer, true);
        assert_eq!(Cable::of(&Sight { chronicle: &short, ..sight }, SIZES[0], &[], &measure), cable(&blind, true));
    }
}

#[test]
fn while_it_plays_the_cursor_goes_on_and_never_leaps() {
    let scenario = scenario("zombie-leader");
    let mut playback = playback(&scenario, SimTime::from_millis(990));
    playback.play();
    let mut last = None;
    for _ in 0..900 {
        playback.tick(16_667);
        let sight = Sight::of(&playback, SeenBy::Observer, false);
        let (_, scale) = Cable::of(&sight, SIZES[0], &[], &measure);
        let x = scale.share(playback.session().now().time) * SIZES[0].width;
        let (before, drawn) = last.unwrap_or((x, scale.clone()));
        // Once in a while the whole cable is squeezed, the cursor with it.
        if scale.continues(&drawn) {
            assert!((-0.01..30.0).contains(&(x - before)), "{before} to {x} at {}", playback.session().now());
        }
        last = Some((x, scale));
    }
}

#[test]
fn enlarged_lanes_show_every_message_from_its_sender_to_its_receiver() {
    for id in ["zombie-leader", "minority-cut", "lossy-network", "slow-disk", "paused-leader"] {
        let scenario = scenario(id);
        let told = chronicle(&whole(&scenario));
        let names = Names::new(&scenario.world);
        let (known, through) = (told.records(), scenario.until);
        let sight = Sight {
            chronicle: &told,
            names,
            data: &scenario.world.data,
            known,
            through,
            seen_by: SeenBy::Observer,
            wrong: &[],
            is_cut_to_come: false,
        };
        let mut window = Window { width: 1_100.0, height: 300.0, zoom: 60.0, left: 0.0 };
        let mut seen = 0;
        while window.left < window.width * (window.zoom - 1.0) {
            let (lanes, _) = Lanes::of(&sight, window, &measure);
            are_apart(&lanes.answers, id);
            for line in &lanes.lines {
                let crossing = told.crossing(line.message).expect("it was sent");
                let y = |end| lanes.lanes.iter().find(|lane| lane.end == end).expect("it has a lane").y;
                assert_eq!(line.from.1, y(crossing.from), "{id}: {line:?}");
                if line.end == LineEnd::Arrived {
                    assert_eq!(line.to.1, y(crossing.to), "{id}: {line:?}");
                }
                let (x, y) = (f64::midpoint(line.from.0, line.to.0), f64::midpoint(line.from.1, line.to.1));
                assert!(lanes.touched(x, y).is_some(), "{id}: {line:?}");
                seen += 1;
            }
            for answer in &lanes.answers {
                let middle = answer.left + answer.width / 2.0;
                assert_eq!(lanes.touched(middle, lanes.lanes[answer.row].y), Some(Touched::Operation(answer.op)));
            }
            window.left += window.width;
        }
        assert!(seen > 100, "{id}: {seen} lines");
    }
}

#[test]
fn a_party_sees_of_its_messages_that_they_left_and_of_others_that_they_came() {
    let mut hidden = 0;
    for scenario in scenarios() {
        let told = chronicle(&whole(&scenario));
        let names = Names::new(&scenario.world);
        let (known, through, eyes) = (told.records(), scenario.until, NodeId(2));
        let window = Window { width: 1_100.0, height: 300.0, zoom: 1.0, left: 0.0 };
        let lines = |seen_by| {
            let sight = Sight {
                chronicle: &told,
                names,
                data: &scenario.world.data,
                known,
                through,
                seen_by,
                wrong: &[],
                is_cut_to_come: false,
            };
            Lanes::of(&sight, window, &measure).0.lines
        };
        for line in lines(SeenBy::Node(eyes)) {
            let crossing = told.crossing(line.message).expect("a line is of a message");
            let is_right = if crossing.from == eyes.into() {
                line.end == LineEnd::Open && (line.to.1 - line.from.1).abs() <= 8.0
            } else {
                line.end == LineEnd::Arrived && crossing.to == eyes.into()
            };
            assert!(is_right, "{}: {line:?} of {crossing:?}", scenario.id);
        }
        hidden += lines(SeenBy::Observer).iter().filter(|line| line.end == LineEnd::Died).count();
    }
    assert!(hidden > 0, "the observer sees some die");
}

#[test]
fn a_moment_is_told_in_words() {
    let scenario = scenario("zombie-leader");
    let mut cluster = Cluster::new(&scenario, scenario.seed);
    let told = chronicle(&whole(&scenario));
    let mut at = |ms| {
        cluster.advance(SimTime::from_millis(ms));
        moment(&told, SimTime::from_millis(ms), cluster.records())
    };
    assert_eq!(at(10), "0.010 s, nobody leads");
    assert_eq!(at(900), "0.900 s, n1 leads term 2");
    assert_eq!(at(2_000), "2.000 s, n4 leads term 3, n1 still claims term 2");
}
