//! The *Explore* runs in story mode: each opens at its key event, asks for a prediction before showing the result, and
//! ends soon.

use std::collections::BTreeSet;

use netsplit_guide::settings::{prepare_rerun, with_class};
use netsplit_guide::story::{
    Audience, ComparedRun, HEADLINE_MAX, MainEventSearch, Question, StoryAction, StoryChoice, StoryPanel,
    StoryProgress, StorySchedule, commands_after_answer, correct_answer,
};
use netsplit_session::lesson::{LinkTarget, MinorityWrite, Scenario};
use netsplit_session::session::Session;
use netsplit_sim::base::{NodeId, OpId, SimTime};
use netsplit_sim::protocol::{AdminCommand, Class};
use netsplit_sim::sim::Command;
use netsplit_test_assets::{known_systems, scenario};
use netsplit_view::facts::SeenBy;
use netsplit_view::panels::timeline::find_bad_responses;
use netsplit_view::playback::Playback;
use netsplit_view::playback::pace::Speed;
use netsplit_view::stage::StageFrame;
use netsplit_view::stage::client_cards::ResponseStatus;
use netsplit_view::stage::mechanisms::Phenomenon;
use netsplit_view::stage::motion::{Form, Motion};

const FRAME: u64 = 1_000_000 / 60;

fn gallery_scenarios() -> Vec<Scenario> {
    let index = netsplit_test_assets::index();
    index.gallery.iter().flat_map(|group| &group.cards).map(|card| scenario(&card.scenario)).collect()
}

/// A run as the page opens it.
fn opened(scenario: &Scenario) -> (Playback, StorySchedule) {
    let mut session = Session::new(scenario, scenario.seed).expect("it can run");
    let mut search = MainEventSearch::new(scenario, scenario.seed);
    while session.now().time < search.deadline() && !search.is_found(&session) {
        session.advance(SimTime(session.now().time.0 + 100_000).min(search.deadline()));
    }
    let course = search.open_story(&mut session).unwrap_or_else(|| panic!("{} has no event", scenario.id));
    let mut playback = Playback::without_invariants(session, Speed::Story { skip_quiet: true });
    playback.start_captions_at(playback.records_at_cursor());
    playback.set_schedule(course.paced_parts(), course.pause_times(false));
    (playback, course)
}

/// Plays until playback pauses or reaches `until`. Returns the screen time in seconds.
fn play(playbacks: &mut [Playback], until: SimTime) -> f64 {
    let (own, others) = playbacks.split_first_mut().expect("there is a run");
    own.play();
    let mut frames = 0;
    while own.is_playing() && own.session().now().time < until {
        match others.first_mut() {
            Some(other) => own.tick_with(other, FRAME),
            None => own.tick(FRAME),
        };
        // The working of a merge comes on top of a story's budget.
        frames += u64::from(own.held_for().is_none());
        assert!(frames < 60 * 120, "two minutes are over at {}", own.session().now().time);
    }
    (frames * FRAME) as f64 / 1e6
}

fn narration(playback: &Playback, reader: &StoryProgress, right: Option<usize>) -> StoryPanel {
    let frame = StageFrame::at_cursor(playback, SeenBy::Observer);
    let told = StoryPanel::at_cursor(playback, &frame, Audience::Reader(reader, right));
    assert!((1..=HEADLINE_MAX).contains(&told.headline.chars().count()), "{told:?}");
    told
}

/// The headline and the line under it, since a long sentence moves from one to the other.
fn text(told: &StoryPanel) -> String {
    format!("{} {}", told.headline, told.detail).trim().to_owned()
}

#[test]
fn each_run_of_explore_shows_its_event_in_8_s_and_its_verdict_in_30_s() {
    for scenario in gallery_scenarios() {
        let id = &scenario.id;
        let prediction = scenario.story.bet.as_ref().unwrap_or_else(|| panic!("{id} has no bet"));
        let stores = scenario.per_store();
        let (mut runs, courses): (Vec<Playback>, Vec<StorySchedule>) = stores.iter().map(opened).unzip();
        let course = courses[0];
        for run in &mut runs[1..] {
            run.seek(course.start);
        }
        let mut reader = StoryProgress::new(course, &runs[0]);
        assert!(
            matches!(narration(&runs[0], &reader, None).choices[..], [StoryChoice::Skip { .. }]),
            "{id} offers a way to the event"
        );
        let event = play(&mut runs, course.main_event);
        assert!(event <= 8.0, "{id}: {event} s until its event");

        let until_prediction = play(&mut runs, SimTime(u64::MAX));
        assert_eq!(runs[0].session().now().time, prediction.at, "{id} waits for an answer");
        assert_eq!(narration(&runs[0], &reader, None).choices, [], "{id}: the answers are in the panel");
        let frame = StageFrame::at_cursor(&runs[0], SeenBy::Observer);
        let question = Question::open(&runs[0], &frame, &reader).unwrap_or_else(|| panic!("{id} asks nothing"));
        assert_eq!((&question.text, question.answers.len()), (&prediction.ask, prediction.answers.len()), "{id}");
        let asked =
            Question::as_narration(&runs[0], &frame, &reader).unwrap_or_else(|| panic!("{id}: not in an embed"));
        let before = runs[0].last_notable_caption().map(|news| news.text.clone());
        let says = |words: &str| text(&asked).contains(words);
        assert!(says(&prediction.say) && prediction.ask.split(". ").all(says), "{id}: {asked:?}");
        assert_eq!(asked.choices.len(), prediction.answers.len() + 1, "{id}");
        assert_eq!(correct_answer(runs[prediction.store].session(), prediction), None, "{id} is not decided yet");

        for command in commands_after_answer(prediction, scenario.world.clients.len()) {
            runs.iter_mut().for_each(|run| run.apply(&command).expect("the network can be healed"));
        }
        reader = StoryProgress { answer: Some(Some(0)), ..StoryProgress::new(course, &runs[0]) };
        if runs[0].last_notable_caption().is_some_and(|news| news.at < prediction.at) {
            let told = narration(&runs[0], &reader, None);
            // The headline falls back to how the cluster stands, which the last caption may have said too.
            let frame = StageFrame::at_cursor(&runs[0], SeenBy::Observer);
            let state = StoryPanel::at_cursor(&runs[0], &frame, Audience::Predictor).headline;
            let line = if told.headline == state { told.detail } else { text(&told) };
            assert!(before.is_none_or(|before| !line.contains(&before)), "{id} repeats itself after the bet: {line}");
        }
        let all = event + until_prediction + play(&mut runs, SimTime(u64::MAX));
        assert!(all <= 30.0, "{id}: {all} s until its verdict");
        assert_eq!(runs[0].session().now().time, course.end, "{id} ends with its verdict");
        let right = correct_answer(runs[prediction.store].session(), prediction)
            .unwrap_or_else(|| panic!("{id} decides nothing"));
        let end = narration(&runs[0], &reader, Some(right));
        assert!(text(&end).contains(&prediction.answers[right].then), "{id}: {end:?}");
        assert_eq!(end.verdict.as_ref().map(|(is_right, _)| *is_right), Some(right == 0), "{id}");
        assert_eq!(end.choices.len(), 2, "{id} has two ways on");
        println!("{id}: {event:.1} s, {all:.1} s");
    }
}

/// The screen time of a story in seconds, excluding the time that the user spends on the prediction.
fn length(scenario: &Scenario) -> f64 {
    let (mut playback, course) = opened(scenario);
    let run = std::slice::from_mut(&mut playback);
    let before = course.prediction_at.map_or(0.0, |prediction| play(run, prediction));
    run[0].set_schedule(course.paced_parts(), course.pause_times(true));
    before + play(run, course.end)
}

#[test]
fn each_database_is_told_in_15_s_and_each_question_answered_in_30_s() {
    let (systems, index) = (known_systems(), netsplit_test_assets::index());
    let asked = index.questions.iter().filter_map(|it| match &it.open {
        LinkTarget::Scenario(id) => Some((scenario(id), 30.0)),
        _ => None,
    });
    let all = systems.iter().map(|it| (it.partition_scenario(), 15.0)).chain(asked);
    let slow: Vec<_> =
        all.map(|(it, most)| (length(&it), most, it.id)).filter(|(takes, most, _)| takes > most).collect();
    assert_eq!(slow, []);
}

#[test]
fn both_prices_are_seen_for_two_seconds_before_one_is_lost() {
    let systems = known_systems();
    for id in ["redis", "postgresql", "cassandra"] {
        let known = systems.iter().find(|it| it.id == id).expect("it is known");
        let (mut playback, course) = opened(&known.partition_scenario());
        playback.set_schedule(course.paced_parts(), course.pause_times(true));
        playback.play();
        let mut seen = 0;
        while !playback.tick(6 * FRAME).has_ended {
            let frame = StageFrame::at_cursor(&playback, SeenBy::Observer);
            let prices: Vec<&str> = frame.nodes.iter().map(|node| node.disc.items[0].text.as_str()).collect();
            seen += u64::from(prices == ["9", "10", "10"]) * 6 * FRAME;
        }
        assert!(seen >= 2_000_000, "{id}: {seen} us");
        playback.seek(SimTime(known.cut.at.0 + known.cut.lasts.0 - 1));
        let reader = StoryProgress { answer: Some(None), ..StoryProgress::new(course, &playback) };
        let line = text(&narration(&playback, &reader, None));
        assert!(!line.contains("tries again"), "{id}: Bob has long been told ok: {line}");
    }
}

#[test]
fn a_link_to_a_lesson_says_its_title() {
    for scenario in netsplit_test_assets::scenarios() {
        for next in &scenario.story.next {
            if let LinkTarget::Lesson(id) = &next.open {
                let title = netsplit_test_assets::lesson(id).title.clone();
                let lead = if title.contains(':') { "Lesson on" } else { "Lesson:" };
                assert_eq!(next.say, format!("{lead} {title}"), "{}", scenario.id);
            }
        }
    }
}

#[test]
fn every_follow_up_link_has_a_target() {
    let assets = netsplit_test_support::root().join("assets");
    for scenario in gallery_scenarios() {
        for next in &scenario.story.next {
            let file = match &next.open {
                LinkTarget::Scenario(id) => assets.join(format!("scenarios/{id}.toml")),
                LinkTarget::Lesson(id) => assets.join(format!("lessons/{id}.md")),
                LinkTarget::System(id) => assets.join(format!("systems/{id}.toml")),
                LinkTarget::Systems(_) | LinkTarget::Databases => unreachable!("scenarios lead to no list"),
            };
            assert!(file.exists(), "{}: {}", scenario.id, file.display());
            assert_ne!(next.open, LinkTarget::Scenario(scenario.id.clone()));
        }
    }
}

#[test]
fn a_story_without_a_declared_event_finds_one() {
    let event = |id: &str, change: fn(&mut Scenario)| {
        let mut scenario = scenario(id);
        scenario.story = Default::default();
        change(&mut scenario);
        opened(&scenario).1.main_event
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
fn repeated_events_are_counted_instead_of_repeated() {
    let (mut playback, course) = opened(&scenario("deaf-leader"));
    playback.set_schedule(Vec::new(), Vec::new());
    let reader = StoryProgress { answer: Some(None), ..StoryProgress::new(course, &playback) };
    let mut lines: Vec<String> = Vec::new();
    while playback.session().now().time < SimTime::from_secs(4) {
        let next = SimTime(playback.session().now().time.0 + 1);
        play(std::slice::from_mut(&mut playback), next);
        let line = text(&narration(&playback, &reader, None));
        if lines.last() != Some(&line) {
            lines.push(line);
        }
    }
    assert!(lines.contains(&"Alice’s last 3 requests timed out.".to_owned()), "{lines:?}");
    let twice = lines.iter().enumerate().find(|(at, line)| !line.is_empty() && lines[..*at].contains(line));
    assert_eq!(twice, None, "{lines:?}");
}

#[test]
fn of_simultaneous_events_the_partition_is_narrated() {
    let (mut playback, course) = opened(&scenario("quorums-meet"));
    let reader = StoryProgress { answer: Some(None), ..StoryProgress::new(course, &playback) };
    // The second cut, and a link that gets slower at the same moment.
    play(std::slice::from_mut(&mut playback), SimTime::from_millis(950));
    let told = text(&narration(&playback, &reader, None));
    assert!(told.contains("n1, n2 and Alice were cut off from n3, n4, n5 and Bob."), "{told}");
}

#[test]
fn after_healing_both_values_replicate_and_none_is_called_lost_while_shown() {
    let scenario = scenario("like-cassandra");
    let (mut playback, course) = opened(&scenario);
    play(std::slice::from_mut(&mut playback), SimTime(u64::MAX));
    for command in
        commands_after_answer(scenario.story.bet.as_ref().expect("it has a bet"), scenario.world.clients.len())
    {
        playback.apply(&command).expect("it can be healed");
    }
    let (mut travelled, mut told) = (BTreeSet::new(), Vec::new());
    playback.play();
    while playback.session().now().time < course.end && playback.is_playing() {
        playback.tick(FRAME);
        let frame = StageFrame::at_cursor(&playback, SeenBy::Observer);
        let tokens = Motion::at_cursor(&playback, &frame, SeenBy::Observer).tokens.into_iter();
        travelled.extend(tokens.filter(|token| token.face.form == Form::Solid).map(|token| token.face.text));
        let is_shown = frame.nodes.iter().any(|node| node.disc.items.iter().any(|item| item.text == "19"));
        let says_gone = text(&StoryPanel::at_cursor(&playback, &frame, Audience::Learner)).contains("19 is gone");
        let is_read = |op: &OpId| playback.trace_index().operation(*op).is_some_and(|it| it.operation.update.is_read());
        assert!(!is_shown || find_bad_responses(&playback).iter().all(is_read), "nor on the timeline");
        told.push((frame.cards[0].status, is_shown, says_gone));
    }
    told.dedup();
    assert_eq!(travelled, ["19", "20"].map(str::to_owned).into());
    assert_eq!(told[..2], [(ResponseStatus::Ok, true, false), (ResponseStatus::Lost, false, true)]);
}

#[test]
fn a_story_without_an_earlier_request_is_seen_whole_before_its_cut() {
    let (mut playback, course) = opened(&scenario("zombie-leader"));
    assert!(play(std::slice::from_mut(&mut playback), course.main_event) >= 1.5);
}

#[test]
fn two_coasts_asks_once_both_have_acknowledged_a_write() {
    let (mut playback, course) = opened(&scenario("two-coasts"));
    playback.seek(course.prediction_at.expect("it asks a question"));
    let frame = StageFrame::at_cursor(&playback, SeenBy::Observer);
    assert_eq!(frame.mechanisms.phenomenon(), Some(Phenomenon::SplitBrain));
}

#[test]
fn a_heal_is_told_at_once_and_an_unscripted_merge_leads_on() {
    let (mut playback, course) = opened(&scenario("counter-crdt"));
    let reader = StoryProgress::new(course, &playback);
    play(std::slice::from_mut(&mut playback), SimTime::from_millis(1_500));
    let healed = text(&narration(&playback, &reader, None));
    assert!(healed.contains("healed"), "{healed}");
    play(std::slice::from_mut(&mut playback), course.end);
    let end = narration(&playback, &reader, None);
    assert_eq!(
        (end.headline.as_str(), end.main_action()),
        ("CRDT merge: no add is lost.", Some(StoryAction::ReplayWithLww))
    );
}

#[test]
fn a_removed_node_is_reported_as_removed() {
    let scenario = scenario("own-cluster");
    let mut playback =
        Playback::without_invariants(Session::new(&scenario, scenario.seed).expect("it can run"), Speed::Requests);
    playback.seek(SimTime::from_millis(1_300));
    let order = AdminCommand::RemoveServer(NodeId(4));
    playback.apply(&Command::Order { node: None, order }).expect("it can be asked");
    playback.seek(SimTime::from_millis(1_550));
    let told = StoryPanel::at_cursor(&playback, &StageFrame::at_cursor(&playback, SeenBy::Observer), Audience::Driver);
    assert_eq!(told.headline, "n4 is removed, so a quorum is now 3 of 4.");
}

#[test]
fn a_removal_does_not_wait_behind_the_caption_of_an_election() {
    let scenario = scenario("own-cluster");
    let mut playback =
        Playback::without_invariants(Session::new(&scenario, scenario.seed).expect("it can run"), Speed::Requests);
    playback.seek(SimTime::from_millis(1_300));
    playback.play();
    let order = AdminCommand::RemoveServer(NodeId(4));
    playback.apply(&Command::Order { node: None, order }).expect("it can be asked");
    for _ in 0..20 {
        playback.tick(50_000);
    }
    let told = StoryPanel::at_cursor(&playback, &StageFrame::at_cursor(&playback, SeenBy::Observer), Audience::Driver);
    assert_eq!(told.headline, "n4 is removed, so a quorum is now 3 of 4.");
}

/// The narration at the end of a story after switching it to another PACELC class.
fn flipped(scenario: &Scenario, to: Class) -> StoryPanel {
    let (playback, course) = opened(scenario);
    let again = prepare_rerun(playback.session(), with_class(to, scenario, &[])).expect("it can run").scenario;
    let session = Session::new(&again, again.seed).expect("it can run");
    let mut playback = Playback::new(session, Speed::Story { skip_quiet: true });
    playback.seek(course.end);
    narration(&playback, &StoryProgress { answer: Some(None), ..StoryProgress::new(course, &playback) }, None)
}

#[test]
fn a_story_with_other_settings_ends_with_its_own_outcome() {
    let [strict, .., fast] = Class::ALL;
    let end = |id: &str, to: Class| {
        let end = flipped(&scenario(id), to);
        (text(&end), end.shows_violation)
    };
    for (id, to, words, is_broken) in [
        ("lww-concurrent", strict, "No acknowledged write is lost. Alice got no response. Bob was answered.", false),
        // Losses from before the partition are not attributed to it.
        (
            "minority-cut",
            fast,
            "Alice had to wait once. Bob read a stale value twice. The partition hasn’t healed: 57 has yet to meet 64. \
             Earlier, 2 writes were lost.",
            false,
        ),
        (
            "hostile-lying-disk",
            fast,
            "1 acknowledged write is lost. Alice lost a write and read a stale value once.",
            true,
        ),
    ] {
        assert_eq!(end(id, to), (words.to_owned(), is_broken), "{id}");
    }
    let ways = flipped(&scenario("minority-cut"), fast).choices;
    assert!(
        matches!(ways[..], [StoryChoice::Main(StoryAction::Heal), StoryChoice::Open { .. }]),
        "not “What if both answered?”: {ways:?}"
    );
}

/// A scenario at the end of its run.
fn finished(id: &str) -> (Playback, StageFrame) {
    let scenario = scenario(id);
    let mut session = Session::new(&scenario, scenario.seed).expect("it can run");
    session.seek(scenario.until);
    let playback = Playback::without_invariants(session, Speed::Requests);
    let frame = StageFrame::at_cursor(&playback, SeenBy::Observer);
    (playback, frame)
}

#[test]
fn a_learner_is_not_told_what_will_happen() {
    let (playback, frame) = finished("show-split-brain");
    let told = |audience| text(&StoryPanel::at_cursor(&playback, &frame, audience));
    assert!(told(Audience::Driver).contains("will be lost"));
    assert!(told(Audience::Learner).starts_with("Split brain") && !told(Audience::Learner).contains("lost"));
    assert_eq!(
        told(Audience::Predictor),
        "n1 and n2 are cut off from n3, n4 and n5. This cluster uses a primary with backups."
    );
}

#[test]
fn a_comparison_names_the_run_that_lost_a_write() {
    let runs = [("CRDT", "show-crdt-merge"), ("LWW", "show-lww-merge")].map(|(name, id)| {
        let (playback, frame) = finished(id);
        ComparedRun::at_cursor(name.to_owned(), &playback, &frame)
    });
    let told = StoryPanel::of_comparison(&runs, false);
    assert_eq!(told.headline, "Only LWW lost an acknowledged write.");
    assert_eq!(told.detail, "CRDT: 6 of 6 requests succeeded. LWW: 6 of 6 requests succeeded, 1 write lost.");
    assert!(!text(&StoryPanel::of_comparison(&runs, true)).contains("lost"));
}

#[test]
fn a_comparison_makes_a_sentence_of_any_labels() {
    let headline = |names: [&str; 2], hides_outcomes| {
        let runs = [(names[0], "show-crdt-merge"), (names[1], "show-lww-merge")].map(|(name, id)| {
            let (playback, frame) = finished(id);
            ComparedRun::at_cursor(name.to_owned(), &playback, &frame)
        });
        StoryPanel::of_comparison(&runs, hides_outcomes).headline
    };
    assert_eq!(headline(["CP", "AP"], true), "Comparing CP with AP.");
    assert_eq!(headline(["Original run", "Without the last intervention"], true), "Comparing two runs side by side.");
    assert_eq!(headline(["Keep both", "At n3"], false), "Only “At n3” lost an acknowledged write.");
}

#[test]
#[ignore = "slow: runs every known database"]
fn the_right_answer_about_a_database_is_the_outcome_in_its_table() {
    for known in known_systems() {
        let scenario = known.partition_scenario();
        let bet = scenario.story.bet.as_ref().expect("it asks");
        let mut session = Session::new(&scenario, scenario.seed).expect("it can run");
        session.advance(bet.decided);
        let wanted = match known.cut.write {
            MinorityWrite::Refused | MinorityWrite::NoAnswer => 0,
            MinorityWrite::Kept | MinorityWrite::Both => 1,
            MinorityWrite::Yields | MinorityWrite::Lost => 2,
        };
        assert_eq!(correct_answer(&session, bet), Some(wanted), "{}: {}", known.id, bet.ask);
    }
}
