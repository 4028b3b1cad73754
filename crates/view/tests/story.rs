//! The runs of *Explore* as stories: each opens at its event, asks before it tells, and is over soon.

use std::collections::BTreeSet;

use netsplit_session::lesson::{Opens, Scenario};
use netsplit_session::session::Session;
use netsplit_sim::base::{OpId, SimTime};
use netsplit_sim::protocol::{Class, Otherwise, WhenCut};
use netsplit_test_assets::known_systems;
use netsplit_view::messages_in_flight::Traffic;
use netsplit_view::pace::Speed;
use netsplit_view::playback::Playback;
use netsplit_view::readings::Meter;
use netsplit_view::settings::{rerun, with_class};
use netsplit_view::stage::{Hue, SeenBy, StageFrame};
use netsplit_view::story::{Choice, Course, Reader, Search, Telling, deeds, right};
use netsplit_view::time_cable::wrong;

use super::runs::scenario;

const FRAME: u64 = 1_000_000 / 60;

fn chosen() -> Vec<Scenario> {
    let index = netsplit_test_assets::index();
    index.gallery.iter().flat_map(|group| &group.cards).map(|card| scenario(&card.scenario)).collect()
}

/// A run as the page opens it.
fn opened(scenario: &Scenario) -> (Playback, Course) {
    let mut session = Session::new(scenario, scenario.seed).expect("it can run");
    let mut search = Search::new(scenario, scenario.seed);
    while session.now().time < search.last() && !search.is_found(&session) {
        session.advance(SimTime(session.now().time.0 + 100_000).min(search.last()));
    }
    let course = search.open(&mut session).unwrap_or_else(|| panic!("{} has no event", scenario.id));
    let mut playback = Playback::unwatched(session, Speed::Story { skip_quiet: true });
    playback.tell_from(playback.seen());
    playback.tell(course.parts(), course.rests(false));
    (playback, course)
}

/// Plays until playback rests or a time is reached; how many seconds that takes on the screen.
fn play(playbacks: &mut [Playback], until: SimTime) -> f64 {
    let (own, others) = playbacks.split_first_mut().expect("there is a run");
    own.play();
    let mut frames = 0;
    while own.is_playing() && own.session().now().time < until {
        match others.first_mut() {
            Some(other) => own.tick_beside(other, FRAME),
            None => own.tick(FRAME),
        };
        frames += 1;
        assert!(frames < 60 * 120, "two minutes are over at {}", own.session().now().time);
    }
    (frames * FRAME) as f64 / 1e6
}

fn told(playback: &Playback, reader: &Reader, right: Option<usize>) -> Telling {
    let frame = StageFrame::of(playback.session().cluster(), SeenBy::Observer);
    Telling::of(playback, &frame, Some(reader), right)
}

#[test]
fn each_run_of_explore_shows_its_event_in_8_s_and_its_verdict_in_30_s() {
    for scenario in chosen() {
        let id = &scenario.id;
        let bet = scenario.story.bet.as_ref().unwrap_or_else(|| panic!("{id} has no bet"));
        let stores = scenario.of_each_store();
        let (mut runs, courses): (Vec<Playback>, Vec<Course>) = stores.iter().map(opened).unzip();
        let course = courses[0];
        for run in &mut runs[1..] {
            run.seek(course.from);
        }
        let mut reader = Reader::new(course, &runs[0]);
        assert!(
            matches!(told(&runs[0], &reader, None).choices[..], [Choice::Skip { .. }]),
            "{id} offers a way to the event"
        );
        let event = play(&mut runs, course.event);
        assert!(event <= 8.0, "{id}: {event} s until its event");

        let until_bet = play(&mut runs, SimTime(u64::MAX));
        assert_eq!(runs[0].session().now().time, bet.at, "{id} waits for an answer");
        let asked = told(&runs[0], &reader, None);
        let before =
            Telling::of(&runs[0], &StageFrame::of(runs[0].session().cluster(), SeenBy::Observer), None, None).line;
        assert_eq!((&asked.line, asked.choices.len()), (&bet.say, bet.answers.len() + 1), "{id}");
        assert_eq!(right(runs[bet.store].session(), bet), None, "{id} is not decided yet");

        for command in deeds(bet, scenario.world.clients.len()) {
            runs.iter_mut().for_each(|run| run.apply(&command).expect("the network can be mended"));
        }
        reader = Reader { answer: Some(Some(0)), ..Reader::new(course, &runs[0]) };
        if runs[0].news().is_some_and(|news| news.at < bet.at) {
            let line = told(&runs[0], &reader, None).line;
            assert!(line.is_empty() || line != before, "{id} repeats itself after the bet: {line}");
        }
        let all = event + until_bet + play(&mut runs, SimTime(u64::MAX));
        assert!(all <= 30.0, "{id}: {all} s until its verdict");
        assert_eq!(runs[0].session().now().time, course.end, "{id} ends with its verdict");
        let right = right(runs[bet.store].session(), bet).unwrap_or_else(|| panic!("{id} decides nothing"));
        let end = told(&runs[0], &reader, Some(right));
        assert_eq!(end.line, bet.answers[right].then, "{id}");
        assert_eq!(end.more == "You were right.", right == 0, "{id}: {}", end.more);
        assert_eq!(end.choices.len(), 2, "{id} has two ways on");
        println!("{id}: {event:.1} s, {all:.1} s");
    }
}

/// How many seconds a story takes on the screen, without the time that its reader thinks about the bet.
fn length(scenario: &Scenario) -> f64 {
    let (mut playback, course) = opened(scenario);
    let run = std::slice::from_mut(&mut playback);
    let before = course.bet.map_or(0.0, |bet| play(run, bet));
    run[0].tell(course.parts(), course.rests(true));
    before + play(run, course.end)
}

#[test]
fn each_database_is_told_in_15_s_and_each_question_answered_in_30_s() {
    let (systems, index) = (known_systems(), netsplit_test_assets::index());
    let asked = index.questions.iter().filter_map(|it| match &it.open {
        Opens::Scenario(id) => Some((scenario(id), 30.0)),
        _ => None,
    });
    let all = systems.iter().map(|it| (it.cut_in_two(), 15.0)).chain(asked);
    let slow: Vec<_> =
        all.map(|(it, most)| (length(&it), most, it.id)).filter(|(takes, most, _)| takes > most).collect();
    assert_eq!(slow, []);
}

#[test]
fn both_prices_are_seen_for_two_seconds_before_one_is_lost() {
    let systems = known_systems();
    for id in ["redis", "postgresql", "cassandra"] {
        let known = systems.iter().find(|it| it.id == id).expect("it is known");
        let (mut playback, course) = opened(&known.cut_in_two());
        playback.tell(course.parts(), course.rests(true));
        playback.play();
        let mut seen = 0;
        while !playback.tick(6 * FRAME).has_ended {
            let frame = StageFrame::shown(&playback, SeenBy::Observer);
            let prices: Vec<&str> = frame.nodes.iter().map(|node| node.shown.items[0].text.as_str()).collect();
            seen += u64::from(prices == ["9", "10", "10"]) * 6 * FRAME;
        }
        assert!(seen >= 2_000_000, "{id}: {seen} us");
        playback.seek(SimTime(known.cut.at.0 + known.cut.lasts.0 - 1));
        let line = told(&playback, &Reader { answer: Some(None), ..Reader::new(course, &playback) }, None).line;
        assert!(!line.contains("tries again"), "{id}: Bob has long been told ok: {line}");
    }
}

#[test]
fn each_way_on_leads_somewhere() {
    let assets = netsplit_test_support::root().join("assets");
    for scenario in chosen() {
        for next in &scenario.story.next {
            let file = match &next.open {
                Opens::Scenario(id) => assets.join(format!("scenarios/{id}.toml")),
                Opens::Lesson(id) => assets.join(format!("lessons/{id}.md")),
                Opens::System(id) => assets.join(format!("systems/{id}.toml")),
                Opens::Systems(_) | Opens::Databases => unreachable!("scenarios lead to no list"),
            };
            assert!(file.exists(), "{}: {}", scenario.id, file.display());
            assert_ne!(next.open, Opens::Scenario(scenario.id.clone()));
        }
    }
}

#[test]
fn an_event_that_nobody_has_named_is_found() {
    let event = |id: &str, change: fn(&mut Scenario)| {
        let mut scenario = scenario(id);
        scenario.story = Default::default();
        change(&mut scenario);
        opened(&scenario).1.event
    };
    assert_eq!(event("like-cassandra", |_| ()), SimTime::from_secs(20), "the first fault");
    // Alice's first request that is not answered is invoked at 2.04 s, and she waits 200 ms.
    let unanswered = event("deaf-leader", |scenario| {
        for (at, _) in &mut scenario.world.schedule {
            *at = if *at == SimTime::from_secs(2) { SimTime::ZERO } else { *at };
        }
    });
    assert!(unanswered > SimTime::from_secs(1) && unanswered < SimTime::from_secs(2), "{unanswered}");
}

#[test]
fn what_goes_on_is_counted() {
    let (mut playback, course) = opened(&scenario("deaf-leader"));
    playback.tell(Vec::new(), Vec::new());
    let reader = Reader { answer: Some(None), ..Reader::new(course, &playback) };
    let mut lines: Vec<String> = Vec::new();
    while playback.session().now().time < SimTime::from_secs(4) {
        let next = SimTime(playback.session().now().time.0 + 1);
        play(std::slice::from_mut(&mut playback), next);
        let line = told(&playback, &reader, None).line;
        if lines.last() != Some(&line) {
            lines.push(line);
        }
    }
    assert!(lines.contains(&"Alice has asked 3 times and got no answer.".to_owned()), "{lines:?}");
    let twice = lines.iter().enumerate().find(|(at, line)| !line.is_empty() && lines[..*at].contains(line));
    assert_eq!(twice, None, "{lines:?}");
}

#[test]
fn of_what_happens_at_once_the_cut_is_told() {
    let (mut playback, course) = opened(&scenario("quorums-meet"));
    let reader = Reader { answer: Some(None), ..Reader::new(course, &playback) };
    // The second cut, and a link that gets slower at the same moment.
    play(std::slice::from_mut(&mut playback), SimTime::from_millis(950));
    assert_eq!(told(&playback, &reader, None).line, "n1, n2 and Alice are cut off from n3, n4, n5 and Bob.");
}

#[test]
fn after_the_mending_both_values_travel_and_none_is_called_gone_while_a_server_shows_it() {
    let scenario = scenario("like-cassandra");
    let (mut playback, course) = opened(&scenario);
    play(std::slice::from_mut(&mut playback), SimTime(u64::MAX));
    for command in deeds(scenario.story.bet.as_ref().expect("it has a bet"), scenario.world.clients.len()) {
        playback.apply(&command).expect("the cable can be mended");
    }
    let (mut travelled, mut told) = (BTreeSet::new(), Vec::new());
    playback.play();
    while playback.session().now().time < course.end && playback.is_playing() {
        playback.tick(FRAME);
        travelled.extend(Traffic::of(&playback, SeenBy::Observer).values.into_iter().map(|(_, text)| text));
        let frame = StageFrame::shown(&playback, SeenBy::Observer);
        let is_shown = frame.nodes.iter().any(|node| node.shown.items.iter().any(|item| item.text == "19"));
        let says_gone = Telling::of(&playback, &frame, None, None).line.contains("19 is gone");
        let is_read = |op: &OpId| playback.chronicle().operation(*op).is_some_and(|it| it.operation.update.is_read());
        assert!(!is_shown || wrong(&playback).iter().all(is_read), "nor on the cable");
        told.push((frame.people[0].told.clone(), is_shown, says_gone));
    }
    told.dedup();
    assert_eq!(travelled, ["19", "20"].map(str::to_owned).into());
    let expected = [("ok", true, false), ("ok, for now", true, false), ("her 19 is gone", false, true)];
    assert_eq!(told[..3], expected.map(|(card, is_shown, says_gone)| (card.to_owned(), is_shown, says_gone)));
}

#[test]
fn during_a_cut_no_write_is_called_kept_because_of_a_loss_before_it() {
    let fast = with_class(Class::new(WhenCut::Answer, Otherwise::BeFast), &scenario("minority-cut"), &[]);
    let mut playback =
        Playback::new(Session::new(&fast, fast.seed).expect("it can run"), Speed::Story { skip_quiet: true });
    playback.seek(fast.story.bet.as_ref().expect("it has a bet").decided);
    assert!(Meter::default().read(&playback).has_lost(), "people have overwritten each other before the cut");
    let people = StageFrame::shown(&playback, SeenBy::Observer).people;
    assert!(people.iter().all(|person| person.hue != Hue::Calm), "both have written during the cut");
    assert!(people.iter().all(|person| person.told != "kept"), "{people:?}");
}

/// What is told at the end of a story after a switch has given it another class.
fn flipped(scenario: &Scenario, to: Class) -> Telling {
    let (playback, course) = opened(scenario);
    let again = rerun(playback.session(), with_class(to, scenario, &[])).expect("it can run").scenario;
    let session = Session::new(&again, again.seed).expect("it can run");
    let mut playback = Playback::new(session, Speed::Story { skip_quiet: true });
    playback.seek(course.end);
    told(&playback, &Reader { answer: Some(None), ..Reader::new(course, &playback) }, None)
}

#[test]
fn a_story_with_other_settings_ends_with_what_its_own_run_has_come_to() {
    let [strict, .., fast] = Class::ALL;
    let end = |id: &str, to: Class| {
        let end = flipped(&scenario(id), to);
        (format!("{} {}", end.line, end.more), end.is_broken)
    };
    for (id, to, words, is_broken) in [
        ("lww-concurrent", strict, "Nothing that was confirmed is lost. Alice got no answer. Bob was answered.", false),
        // What was lost before the cut is not its doing, and Alice's card has said "no answer".
        (
            "minority-cut",
            fast,
            "Alice had to wait once. Bob read an old value twice. The cable is still cut. Earlier, 2 changes were lost.",
            false,
        ),
        (
            "hostile-lying-disk",
            fast,
            "1 confirmed change is lost. Alice lost a change and read an old value once.",
            true,
        ),
    ] {
        assert_eq!(end(id, to), (words.to_owned(), is_broken), "{id}");
    }
    let ways = flipped(&scenario("minority-cut"), fast).choices;
    assert!(matches!(ways[..], [Choice::Mend, Choice::Open { .. }]), "not “What if both answered?”: {ways:?}");
}
