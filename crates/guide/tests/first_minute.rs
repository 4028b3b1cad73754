//! The playground's first minute: what it says, and how long it takes in screen time with the page's playback.

use std::sync::Arc;

use netsplit_guide::settings::Rerun;
use netsplit_guide::setup::{Change, Mode, prepare_change, switch_position};
use netsplit_guide::story::first_minute::{FIRST_LESSON, START_TIME, partition_command, replay_as_available};
use netsplit_guide::story::{Audience, HEADLINE_MAX, HOME_SCENARIO, StoryAction, StoryPanel};
use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_session::session::{Replay, Session};
use netsplit_sim::base::{ClientId, Endpoint, NodeId, NodeSet, SimDuration, SimTime};
use netsplit_sim::protocol::{Class, Operation, Update, Value};
use netsplit_sim::sim::{Command, LinkSpec};
use netsplit_test_assets::scenario;
use netsplit_view::facts::SeenBy;
use netsplit_view::panels::readings::ReadingsTracker;
use netsplit_view::panels::scoreboard::Score;
use netsplit_view::playback::Playback;
use netsplit_view::playback::pace::{Rate, Speed};
use netsplit_view::stage::StageFrame;
use netsplit_view::stage::client_cards::lost_writes;
use netsplit_view::stage::mechanisms::Beat;
use netsplit_view::stage::partition_preview::suggested_sides;
use netsplit_view::trace::index::OperationSpan;

/// The length of a frame, in microseconds.
const FRAME: u64 = 50_000;
/// How long a reader takes to press a button.
const PRESS: u64 = 3_000_000;

/// How soon after a cut the majority must have acknowledged a write, and how long the whole story may take.
const RECOVERY_WITHIN: u64 = 12_000_000;
const STORY_WITHIN: u64 = 45_000_000;

/// Every way to cut two of five nodes away.
fn cuts() -> impl Iterator<Item = [NodeSet; 2]> {
    let all = NodeSet::first(5);
    let pairs = (1..=5).flat_map(|one| (one + 1..=5).map(move |other| [NodeId(one), NodeId(other)]));
    pairs.map(move |pair| {
        let few: NodeSet = pair.into_iter().collect();
        [all.difference(few), few]
    })
}

/// The page's run at each tenth of a second of its first 20 s on the screen.
fn first_seconds() -> Vec<Session> {
    let mut session = Session::new(&scenario(HOME_SCENARIO), scenario(HOME_SCENARIO).seed).expect("it is sound");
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
    playback.apply(partition_command(sides, 2)).expect("they can be split");
    playback
}

fn story(playback: &Playback) -> StoryPanel {
    let told = StoryPanel::at_cursor(playback, &StageFrame::at_cursor(playback, SeenBy::Observer), Audience::Driver);
    assert!((1..=HEADLINE_MAX).contains(&told.headline.chars().count()), "{told:?}");
    told
}

fn offers(action: StoryAction) -> impl Fn(&Playback) -> bool {
    move |playback| story(playback).main_action() == Some(action)
}

/// The playback of a rerun, as the page makes it.
pub(crate) fn replayed(prepared: Rerun) -> Playback {
    let mut replay = Replay::new(&prepared.scenario, prepared.record).expect("it is sound");
    while !replay.advance_changed(u64::MAX).expect("it runs") {}
    let mut session = replay.finish().expect("it runs");
    session.seek(prepared.cursor_time);
    Playback::without_invariants(session, Speed::Requests)
}

/// The home run after some changes of its setup.
fn changed(changes: &[Change]) -> Playback {
    let home = Playback::without_invariants(first_seconds().swap_remove(0), Speed::Requests);
    let change = |run: Playback, change| replayed(prepare_change(run.session(), change, &[]).expect("it can run"));
    changes.iter().fold(home, change)
}

/// Presses "Cut it for me".
fn cut_for_me(playback: &mut Playback) {
    let frame = StageFrame::at_cursor(playback, SeenBy::Observer);
    playback.apply(partition_command(&suggested_sides(&frame), frame.clients.len())).expect("it can be cut");
}

/// The screen time from each of these cuts to the first write that is sent after it and acknowledged, the shortest first.
fn recovery_times(every: usize) -> Vec<u64> {
    let mut times = Vec::new();
    for session in first_seconds().iter().step_by(every) {
        for sides in cuts() {
            let (mut playback, since) = (cut(session, &sides), session.now().time);
            let frame = StageFrame::at_cursor(&playback, SeenBy::Observer);
            let is_acknowledged = |playback: &Playback| {
                let is_seen = |it: &OperationSpan| {
                    it.ended.as_ref().is_some_and(|(end, _)| end.record.0 < playback.records_at_cursor())
                };
                let mut writes = playback.trace_index().operations().iter().filter(|it| !it.operation.update.is_read());
                writes.any(|it| it.invoked_at >= since && it.is_acknowledged() && is_seen(it))
            };
            if frame.clients.iter().any(|client| sides[0].contains(client.contact)) {
                times.push(play_until(&mut playback, is_acknowledged).unwrap_or(u64::MAX));
            }
        }
    }
    times.sort_unstable();
    println!("of {}, the median is {} us, and the longest {:?}", times.len(), times[times.len() / 2], times.last());
    times
}

#[test]
fn the_majority_acknowledges_a_write_within_12_s_of_a_cut() {
    assert!(recovery_times(20).iter().all(|time| *time <= RECOVERY_WITHIN));
}

#[test]
#[ignore = "slow: tries many times and places for the partition"]
fn so_it_does_after_a_cut_at_any_time_and_place() {
    let times = recovery_times(1);
    assert!(
        times.len() > 1_500 && times.iter().all(|time| *time <= RECOVERY_WITHIN),
        "{:?}",
        &times[times.len() - 20..]
    );
}

/// The screen time from a partition to the end of the story, including two button presses, and the playback at that
/// point.
fn to_the_end(session: &Session, sides: &[NodeSet]) -> Option<(u64, Playback)> {
    let press = |playback: &mut Playback| {
        (0..PRESS / FRAME).for_each(|_| {
            playback.tick(FRAME);
        });
    };
    let mut playback = cut(session, sides);
    let first = play_until(&mut playback, offers(StoryAction::ReplayAsAvailable))?;
    press(&mut playback);
    let mut playback = replayed(replay_as_available(&playback, &[]).expect("it can run under AP"));
    let second = play_until(&mut playback, offers(StoryAction::Heal))?;
    press(&mut playback);
    playback.apply(Command::HealAll).expect("it can be healed");
    let third = play_until(&mut playback, |playback| story(playback).shows_violation)?;
    Some((first + PRESS + second + PRESS + third, playback))
}

#[test]
#[ignore = "slow: tries many times and places for the partition"]
fn the_lost_write_shows_within_45_s() {
    let mut times = Vec::new();
    for session in first_seconds().iter().step_by(10) {
        for sides in cuts() {
            times.push(to_the_end(session, &sides).map(|(time, _)| time));
        }
    }
    times.sort_unstable();
    println!("the median is {:?} us, and the longest {:?}", times[times.len() / 2], times.last());
    assert!(times.iter().all(|time| time.is_some_and(|time| time <= STORY_WITHIN)), "{times:?}");
}

#[test]
#[ignore = "slow: tries many times and places for the partition"]
fn the_total_that_the_merge_should_have_is_the_sum_of_all_adds() {
    let mut at_merges = Vec::new();
    for session in first_seconds().iter().step_by(40) {
        for sides in cuts() {
            let (_, playback) = to_the_end(session, &sides).expect("the story ends");
            let (told, now) = (story(&playback), playback.session().now().time);
            let index = playback.trace_index();
            let adds = index.operations().iter().filter(|it| it.invoked_at < now).map(|it| &it.operation.update);
            let total: i64 = adds.map(|it| if let Update::Add(amount) = it { *amount } else { 0 }).sum();
            assert_eq!(told.main_action(), Some(StoryAction::AskDatabase), "{told:?}");
            // A write that is under way ends the pause before the result has spread, so there is no total yet.
            let is_at_merge = !playback.is_playing();
            assert!(!is_at_merge || told.detail.contains(&format!("The total should be {total},")), "{told:?}");
            at_merges.push(is_at_merge);
        }
    }
    assert!(4 * at_merges.iter().filter(|it| **it).count() >= 3 * at_merges.len(), "{at_merges:?}");
}

#[test]
fn the_first_minute_replays_its_partition_under_ap() {
    let mut playback = changed(&[]);
    let start = story(&playback);
    assert_eq!((start.headline.as_str(), start.main_action()), (StoryPanel::INVITATION, Some(StoryAction::Partition)));
    assert_eq!(start.detail, "Five nodes each hold a replica of one counter. Alice adds 1 and Bob adds 5.");
    cut_for_me(&mut playback);
    play_until(&mut playback, offers(StoryAction::ReplayAsAvailable)).expect("the majority answers");
    let told = story(&playback);
    assert_eq!(told.headline, "The majority goes on, and the minority waits.");
    assert_eq!(told.detail, "An add commits only after a quorum of nodes has stored it.");
    assert_eq!(switch_position(playback.session().scenario()), Some(Mode::Cp));

    let mut playback = replayed(replay_as_available(&playback, &[]).expect("it can run under AP"));
    assert_eq!(switch_position(playback.session().scenario()), Some(Mode::Ap));

    play_until(&mut playback, |playback| story(playback).headline.starts_with("AP:")).expect("it is cut again");
    assert!(story(&playback).detail.contains("the last writer wins"));
    // A remote, and reduced motion, skip to the first action that is offered.
    play_until(&mut playback, |playback| story(playback).main_action().is_some()).expect("both sides write");
    assert_eq!(story(&playback).main_action(), Some(StoryAction::Heal));
    assert_eq!(story(&playback).headline, "Both sides acknowledge, so replicas diverge.");
    playback.apply(Command::HealAll).expect("it can be healed");
    play_until(&mut playback, offers(StoryAction::AskDatabase)).expect("the replicas merge");
    assert!(story(&playback).headline.ends_with(" lost.") && !playback.is_playing(), "{:?}", story(&playback));
    playback.play();
    playback.tick(FRAME);
    assert_eq!(
        StageFrame::at_cursor(&playback, SeenBy::Observer).mechanisms.merge,
        None,
        "the card goes with the pause"
    );
    assert!(playback.seek_to_merge(playback.session().now().time, false));
    assert_eq!(story(&playback).main_action(), Some(StoryAction::AskDatabase));
}

#[test]
fn back_under_cp_the_majority_acknowledges_its_write_and_the_minority_does_not() {
    let earlier = [Arc::new(scenario(HOME_SCENARIO))];
    for session in first_seconds().iter().step_by(40) {
        for sides in cuts() {
            let available = replayed(replay_as_available(&cut(session, &sides), &[]).expect("it can run under AP"));
            let mut playback =
                replayed(prepare_change(available.session(), &Change::Mode(Mode::Cp), &earlier).expect("CP"));
            playback.seek(SimTime(session.now().time.0 + 4_000_000));
            let writes = playback
                .trace_index()
                .operations()
                .iter()
                .filter(|it| !it.operation.update.is_read() && it.invoked_at > session.now().time);
            let clients = StageFrame::at_cursor(&playback, SeenBy::Observer).clients;
            let outcome = |write: &OperationSpan| {
                (clients[write.client.slot()].reachable_nodes == sides[0], write.is_acknowledged())
            };
            let outcomes: Vec<_> = writes.map(outcome).collect();
            assert!(outcomes.contains(&(true, true)) && outcomes.contains(&(false, false)), "{sides:?}: {outcomes:?}");
            assert_eq!(story(&playback).headline, "The majority goes on, and the minority waits.");
        }
    }
}

#[test]
fn at_a_fixed_speed_an_automatic_read_is_shown_waiting_only_once_it_is_overdue() {
    let mut playback = changed(&[Change::AddClient]);
    playback.set_speed(Speed::Fixed(Rate::REAL));
    playback.play();
    for _ in 0..200 {
        playback.tick(FRAME);
        let frame = StageFrame::at_cursor(&playback, SeenBy::Observer);
        assert!(frame.cards[2].response.starts_with("got "), "{:?}", frame.cards[2]);
    }
    for node in 1..=5 {
        playback.apply(Command::Pause(NodeId(node))).expect("it can be paused");
    }
    let is_waiting = |playback: &Playback| {
        StageFrame::at_cursor(playback, SeenBy::Observer).cards[2].response.starts_with("waiting")
    };
    assert!(play_until(&mut playback, is_waiting).is_some(), "no node answers Carol");
}

#[test]
fn the_first_minute_follows_the_settings() {
    let end = |changes: &[Change]| {
        let mut playback = changed(changes);
        cut_for_me(&mut playback);
        if switch_position(playback.session().scenario()) == Some(Mode::Cp) {
            play_until(&mut playback, offers(StoryAction::ReplayAsAvailable)).unwrap_or_else(|| panic!("{changes:?}"));
            playback = replayed(replay_as_available(&playback, &[]).expect("it can run under AP"));
        }
        play_until(&mut playback, offers(StoryAction::Heal)).expect("both sides write");
        playback.apply(Command::HealAll).expect("it can be healed");
        play_until(&mut playback, |playback| !playback.is_playing()).expect("the replicas merge");
        story(&playback)
    };
    for change in [
        Change::Nodes(2),
        Change::Nodes(3),
        Change::Nodes(9),
        Change::AddClient,
        Change::CheckQuorum(true),
        Change::Mode(Mode::Ap),
    ] {
        let told = end(std::slice::from_ref(&change));
        assert!(told.headline.starts_with("LWW merge") && told.shows_violation, "{change:?}: {told:?}");
    }
    let with = |rule| end(&[Change::Mode(Mode::Ap), Change::Conflicts(rule)]).headline;
    assert_eq!(with(Conflicts::Counter), "CRDT merge: no add is lost.");
    assert_eq!(with(Conflicts::Siblings), "Siblings: both versions are kept.");
    let alone = story(&changed(&[Change::Nodes(1)]));
    assert!(alone.choices.is_empty() && alone.detail.starts_with("One node holds"), "{alone:?}");
}

#[test]
fn siblings_are_shown_at_their_merge_before_a_client_reads_them() {
    let start = changed(&[Change::Mode(Mode::Ap), Change::Conflicts(Conflicts::Siblings)]);
    // An automatic read returns at 6.02 s. Some of these heals leave the merge unfinished by then.
    for heal in (5_600..6_100).step_by(22) {
        let mut playback = Playback::without_invariants(start.session().clone(), Speed::Requests);
        playback.seek(SimTime::from_millis(3_270));
        cut_for_me(&mut playback);
        playback.seek(SimTime::from_millis(heal));
        playback.apply(Command::HealAll).expect("it can be healed");
        playback.skip_to(SimTime::from_secs(9));
        assert_eq!(story(&playback).headline, "Siblings: both versions are kept.", "healed at {heal} ms");
    }
}

#[test]
fn a_client_that_merges_siblings_is_blamed_for_the_adds_that_it_drops() {
    let mut playback = changed(&[Change::Mode(Mode::Ap), Change::Conflicts(Conflicts::Siblings)]);
    playback.seek(SimTime::from_millis(4_900));
    cut_for_me(&mut playback);
    playback.seek(SimTime::from_millis(7_600));
    playback.apply(Command::HealAll).expect("it can be healed");
    playback.skip_to(SimTime::from_secs(9));
    playback.skip_to(SimTime::from_secs(9));
    assert_eq!(story(&playback).headline, "Siblings: Alice’s read returned two values.");
    let frame = StageFrame::at_cursor(&playback, SeenBy::Observer);
    let (client, choices) = StoryPanel::sibling_question(&playback, &frame).expect("she is asked");
    let offered: Vec<(i64, &str)> = choices.iter().map(|it| (it.value, it.effect.as_str())).collect();
    assert_eq!(
        offered,
        [(14, "Drop two of Bob’s adds"), (22, "Drop two of Alice’s adds"), (24, "Keep all, using the app’s own log")]
    );
    for (written, lost) in [(Some(14), 2), (Some(24), 0), (None, 2)] {
        let mut playback = Playback::without_invariants(playback.session().clone(), Speed::Requests);
        if let Some(value) = written {
            let operation = Operation { key: "x".into(), update: Update::Write(Value::Int(value)) };
            playback.apply(Command::Invoke { client, operation, contact: None }).expect("she can write");
        }
        playback.seek(SimTime::from_millis(9_400));
        assert_eq!(lost_writes(&playback).len(), lost, "{written:?}");
        assert_eq!(story(&playback).headline == "Alice’s merge dropped two adds.", lost > 0, "{:?}", story(&playback));
    }
}

#[test]
fn on_the_map_a_partition_says_what_the_class_does() {
    let headlines = [
        "PC/EC: only the majority can commit writes.",
        "PC/EL: only the majority can commit writes.",
        "PA/EC: writes go on, but some may be lost.",
        "PA/EL: every side keeps answering.",
    ];
    for (class, headline) in Class::ALL.into_iter().zip(headlines) {
        let mut playback = changed(&[Change::Mode(Mode::Pacelc), Change::Class(class)]);
        cut_for_me(&mut playback);
        let told = story(&playback);
        assert_eq!(told.headline, headline);
        assert_eq!(told.detail.contains("followers still serve reads"), class == Class::ALL[1], "{told:?}");
    }
}

#[test]
fn on_the_map_the_majority_is_said_to_go_on_once_it_has_a_leader() {
    let mut playback = changed(&[Change::Mode(Mode::Pacelc), Change::Class(Class::ALL[0])]);
    cut_for_me(&mut playback);
    let goes_on = |playback: &Playback| story(playback).headline == "PC/EC: the majority goes on, the minority waits.";
    play_until(&mut playback, goes_on).expect("it elects one");
}

#[test]
fn on_the_map_the_class_stays_in_the_headline_after_a_failover() {
    let mut playback = changed(&[Change::Mode(Mode::Pacelc), Change::Class(Class::ALL[2])]);
    cut_for_me(&mut playback);
    play_until(&mut playback, |playback| story(playback).detail.contains("was promoted")).expect("it fails over");
    assert_eq!(story(&playback).headline, "PA/EC: writes go on, but some may be lost.");
}

#[test]
fn healing_under_cp_loses_nothing_and_the_headline_moves_on() {
    let mut playback = changed(&[]);
    cut_for_me(&mut playback);
    play_until(&mut playback, offers(StoryAction::ReplayAsAvailable)).expect("the majority answers");
    playback.seek(playback.session().now().time + SimDuration::from_secs(2));
    playback.apply(Command::HealAll).expect("it can be healed");
    play_until(&mut playback, offers(StoryAction::Continue)).expect("it pauses");
    assert_eq!(
        (story(&playback).headline.as_str(), playback.is_playing()),
        ("n1 saw a higher term and stepped down.", false)
    );
    play_until(&mut playback, offers(StoryAction::Partition)).expect("it concludes");
    assert_eq!(story(&playback).headline, "Healed, and no acknowledged write is lost.");
    playback.seek(SimTime(playback.session().now().time.0 + 6_000_000));
    assert_eq!(story(&playback).headline, StoryPanel::INVITATION);
}

/// Plays on to the end of a step-down. Returns each of its beats, with the frames in which the clock stood still.
fn beats_of_step_down(playback: &mut Playback) -> Vec<(Beat, u64)> {
    let mut beats: Vec<(Beat, u64)> = Vec::new();
    for _ in 0..400 {
        let before = playback.session().now();
        playback.play();
        playback.tick(FRAME);
        let Some(step) = StageFrame::at_cursor(playback, SeenBy::Observer).mechanisms.step_down else { continue };
        let waits = step.beat == Beat::Discards && playback.held_for().is_none();
        assert_eq!(playback.is_playing(), !waits, "only the third beat waits, once it has been drawn");
        match beats.last_mut() {
            Some((beat, held)) if *beat == step.beat => *held += u64::from(playback.session().now() == before),
            _ => beats.push((step.beat, 0)),
        }
    }
    beats
}

#[test]
fn a_leader_without_conflicting_entries_steps_down_without_waiting() {
    for (alice_adds, third) in [(true, Some(Beat::Discards)), (false, None)] {
        let mut playback = changed(&[]);
        playback.apply(Command::SetWorkload { client: ClientId(0), on: alice_adds }).expect("she has a workload");
        cut_for_me(&mut playback);
        playback.seek(playback.session().now().time + SimDuration::from_secs(3));
        playback.apply(Command::HealAll).expect("it can be healed");
        let beats = beats_of_step_down(&mut playback);
        assert_eq!(beats.iter().map(|(beat, _)| *beat).find(|beat| *beat == Beat::Discards), third, "{beats:?}");
        assert!(matches!(beats[..], [.., (Beat::CatchesUp, held)] if held * FRAME >= 600_000), "{beats:?}");
        assert!(alice_adds || beats.iter().map(|(_, held)| held * FRAME).sum::<u64>() >= 1_800_000, "{beats:?}");
    }
}

#[test]
fn an_add_that_commits_after_its_timeout_is_explained() {
    let mut playback = changed(&[]);
    let others = || (2..=5).map(NodeId);
    others().for_each(|node| playback.apply(Command::Pause(node)).expect("it can be paused"));
    playback.seek(SimTime::from_millis(6_200));
    others().for_each(|node| playback.apply(Command::Resume(node)).expect("it can be resumed"));
    let is_explained = |playback: &Playback| story(playback).detail.contains("since been committed");
    assert!(play_until(&mut playback, is_explained).is_some(), "{:?}", story(&playback));
    playback.seek(playback.session().now().time + SimDuration::from_secs(5));
    assert!(!is_explained(&playback));
}

#[test]
fn the_lesson_takes_as_long_as_the_button_says() {
    let (lesson, minutes) = FIRST_LESSON;
    let file = format!("{}/../../assets/lessons/{lesson}.md", env!("CARGO_MANIFEST_DIR"));
    let source = std::fs::read_to_string(file).expect("the lesson is there");
    assert!(source.lines().any(|line| line == format!("minutes = {minutes}")));
}

#[test]
fn after_a_partial_heal_a_conflicting_version_keeps_its_colour_and_its_adds() {
    let mut playback = changed(&[Change::Mode(Mode::Ap)]);
    let [n1, n2, n3, n4, n5] = [1, 2, 3, 4, 5].map(|id| Endpoint::from(NodeId(id)));
    let groups = vec![vec![n1, n2, ClientId(0).into()], vec![n3, n4, ClientId(1).into()], vec![n5]];
    playback.apply(Command::Partition { groups }).expect("it can be cut");
    playback.seek(playback.session().now().time + SimDuration::from_secs(3));
    playback.apply(Command::Heal(LinkSpec::both(n2, n3))).expect("it can be healed");
    let frame = StageFrame::at_cursor(&playback, SeenBy::Observer);
    assert_ne!(frame.nodes[0].number, frame.nodes[2].number);
    assert_ne!(frame.nodes[0].disc.hue, frame.nodes[2].disc.hue);

    // Until n1 receives Bob's version, its sum includes every add that Alice has made during the partition.
    let (mut readings, mut was_at_risk) = (ReadingsTracker::default(), false);
    for _ in 0..200 {
        playback.seek(playback.session().now().time + SimDuration::from_millis(50));
        let held = StageFrame::at_cursor(&playback, SeenBy::Observer).nodes[0].number;
        if held >= frame.nodes[2].number {
            break;
        }
        let score = Score::at_cursor(&playback, &readings.at_cursor(&playback));
        assert_eq!(score.lost_writes.count, 0, "n1 holds {held:?}");
        was_at_risk |= score.writes_at_risk > 0;
    }
    assert!(was_at_risk);
}
