//! The timeline and its lanes over whole runs: nothing overlaps, nothing is shown that the viewer may not know yet, and
//! the cursor never jumps.

use netsplit_session::lesson::{Scenario, System};
use netsplit_session::session::{Session, start_world};
use netsplit_sim::base::{ClientId, NodeId, SimTime};
use netsplit_sim::sim::Command;
use netsplit_view::facts::{Hue, SeenBy};
use netsplit_view::panels::lanes::{LaneHit, Lanes, LanesViewport, LineEnd};
use netsplit_view::panels::timeline::{
    ResponseMarker, StrandColours, Timeline, TimelineInput, TimelineShape, TimelineSize, connectivity_periods,
    find_bad_responses, slider_value_text,
};
use netsplit_view::playback::Playback;
use netsplit_view::playback::pace::Speed;
use netsplit_view::stage::StageFrame;
use netsplit_view::text::describe::Names;
use netsplit_view::trace::index::OperationSpan;

use super::runs::{build_index, run_to_end, scenario, scenarios};

/// The width of a text, using the average character width of the widest common font.
fn measure(text: &str, _is_bold: bool) -> f64 {
    text.chars().count() as f64 * 7.4
}

const SIZES: [TimelineSize; 2] = [
    TimelineSize { width: 1_150.0, shape: TimelineShape::Full },
    TimelineSize { width: 500.0, shape: TimelineShape::Half },
];

fn playback(scenario: &Scenario, time: SimTime) -> Playback {
    let session = Session::new(scenario, scenario.seed).expect("the scenario is sound");
    let mut playback = Playback::without_invariants(session, Speed::Story { skip_quiet: true });
    playback.seek(time);
    playback
}

fn assert_no_overlap(answers: &[ResponseMarker], id: &str) {
    for (at, one) in answers.iter().enumerate() {
        for other in answers[at + 1..].iter().filter(|other| other.row == one.row) {
            let is_apart = one.left + one.width < other.left || other.left + other.width < one.left;
            assert!(is_apart, "{id}: {one:?} and {other:?}");
        }
    }
}

#[test]
#[ignore = "slow: runs every bundled scenario"]
fn responses_do_not_overlap_and_fit_on_the_timeline() {
    let mut hung = 0;
    for scenario in scenarios() {
        let playback = playback(&scenario, scenario.until);
        let sight = TimelineInput::from_playback(&playback, SeenBy::Observer, false);
        for size in SIZES {
            let (cable, _) = Timeline::lay_out(&sight, size, &measure);
            let labels: Vec<_> = cable.bars.iter().filter_map(|bar| bar.label.as_ref()).collect();
            for (at, label) in labels.iter().enumerate() {
                assert!(label.left >= 0.0 && label.left + label.width <= size.width, "{}: {label:?}", scenario.id);
                let mut others = labels[..at].iter().filter(|it| it.y == label.y);
                assert!(
                    others.all(|it| it.left + it.width < label.left || label.left + label.width < it.left),
                    "{}",
                    scenario.id
                );
            }
            hung += labels.len();
        }
    }
    assert!(hung > 500, "{hung} answers");
}

#[test]
fn a_partition_after_twenty_quiet_seconds_gets_half_of_the_timeline() {
    let scenario = scenario("like-cassandra");
    let playback = playback(&scenario, SimTime::from_millis(44_000));
    let sight = TimelineInput::from_playback(&playback, SeenBy::Observer, false);
    let (cable, _) = Timeline::lay_out(&sight, SIZES[0], &measure);
    let [(from, until)] = cable.partitions[..] else { panic!("{:?}", cable.partitions) };
    assert!(from < 0.4 * SIZES[0].width && until - from > 0.4 * SIZES[0].width, "{from} to {until}");
    let groups: Vec<usize> = connectivity_periods(&sight).iter().map(|it| it.groups.len()).collect();
    assert_eq!(groups, [1, 2]);
    assert_eq!(Vec::from_iter(cable.row_names.iter().map(|(_, name)| name)), ["Alice", "Bob", "Nodes"]);
}

#[test]
#[ignore = "slow: runs every bundled scenario"]
fn while_an_outcome_is_hidden_the_future_makes_no_difference() {
    for scenario in scenarios() {
        let time = SimTime(scenario.until.0 / 3 + 17);
        let blind = playback(&scenario, time);
        let mut seeing = playback(&scenario, scenario.until);
        seeing.seek(time);
        let cable = |playback: &Playback, hides| {
            Timeline::lay_out(&TimelineInput::from_playback(playback, SeenBy::Observer, hides), SIZES[0], &measure)
        };
        assert_eq!(cable(&blind, true), cable(&seeing, true), "{}", scenario.id);
        // A trace index that has read ahead reveals no more than one that ends here.
        let mut cluster = start_world(&scenario, scenario.seed);
        cluster.advance(time);
        let short = build_index(&*cluster);
        let sight = TimelineInput::from_playback(&blind, SeenBy::Observer, true);
        assert_eq!(
            Timeline::lay_out(&TimelineInput { trace_index: &short, ..sight }, SIZES[0], &measure),
            cable(&blind, true)
        );
    }
}

#[test]
fn during_playback_the_cursor_advances_without_jumps() {
    let scenario = scenario("zombie-leader");
    let mut playback = playback(&scenario, SimTime::from_millis(990));
    playback.play();
    let mut last = None;
    for _ in 0..900 {
        playback.tick(16_667);
        let sight = TimelineInput::from_playback(&playback, SeenBy::Observer, false);
        let (_, scale) = Timeline::lay_out(&sight, SIZES[0], &measure);
        let x = scale.fraction_at(playback.session().now().time) * SIZES[0].width;
        let (before, drawn) = last.unwrap_or((x, scale.clone()));
        // Occasionally the whole timeline is rescaled, which moves the cursor too.
        if scale.extends(&drawn) {
            assert!((-0.01..30.0).contains(&(x - before)), "{before} to {x} at {}", playback.session().now());
        }
        last = Some((x, scale));
    }
}

#[test]
fn enlarged_lanes_show_every_message_from_its_sender_to_its_receiver() {
    for id in ["zombie-leader", "minority-cut", "lossy-network", "slow-disk", "paused-leader"] {
        let scenario = scenario(id);
        let told = build_index(&*run_to_end(&scenario));
        let names = Names::new(&scenario.world);
        let (known, through) = (told.record_count(), scenario.until);
        let sight = TimelineInput {
            trace_index: &told,
            names,
            initial_data: &scenario.world.data,
            record_count: known,
            end_time: through,
            seen_by: SeenBy::Observer,
            bad_responses: &[],
            has_future_partition: false,
            window_at: None,
            has_counter: false,
            selected: None,
            planned: &[],
            times_beside: &[],
            hides_terms: false,
            shows_latency: false,
        };
        let mut window = LanesViewport { width: 1_100.0, height: 300.0, zoom: 60.0, scroll_left: 0.0 };
        let mut seen = 0;
        while window.scroll_left < window.width * (window.zoom - 1.0) {
            let (lanes, _) = Lanes::lay_out(&sight, window, &|text| measure(text, false));
            assert_no_overlap(&lanes.responses, id);
            for line in &lanes.messages {
                let crossing = told.message(line.message).expect("it was sent");
                let y = |end| lanes.lanes.iter().find(|lane| lane.endpoint == end).expect("it has a lane").y;
                assert_eq!(line.from.1, y(crossing.from), "{id}: {line:?}");
                if line.end == LineEnd::Arrived {
                    assert_eq!(line.to.1, y(crossing.to), "{id}: {line:?}");
                }
                let (x, y) = (f64::midpoint(line.from.0, line.to.0), f64::midpoint(line.from.1, line.to.1));
                assert!(lanes.hit_test(x, y).is_some(), "{id}: {line:?}");
                seen += 1;
            }
            for answer in &lanes.responses {
                let middle = answer.left + answer.width / 2.0;
                assert_eq!(lanes.hit_test(middle, lanes.lanes[answer.row].y), Some(LaneHit::Operation(answer.op)));
            }
            window.scroll_left += window.width;
        }
        assert!(seen > 100, "{id}: {seen} lines");
    }
}

#[test]
fn a_node_sees_only_its_own_sends_and_receipts() {
    let mut hidden = 0;
    for scenario in scenarios() {
        let told = build_index(&*run_to_end(&scenario));
        let names = Names::new(&scenario.world);
        let (known, through, eyes) = (told.record_count(), scenario.until, NodeId(2));
        let window = LanesViewport { width: 1_100.0, height: 300.0, zoom: 1.0, scroll_left: 0.0 };
        let lines = |seen_by| {
            let sight = TimelineInput {
                trace_index: &told,
                names,
                initial_data: &scenario.world.data,
                record_count: known,
                end_time: through,
                seen_by,
                bad_responses: &[],
                has_future_partition: false,
                window_at: None,
                has_counter: false,
                selected: None,
                planned: &[],
                times_beside: &[],
                hides_terms: false,
                shows_latency: false,
            };
            Lanes::lay_out(&sight, window, &|text| measure(text, false)).0.messages
        };
        for line in lines(SeenBy::Node(eyes)) {
            let crossing = told.message(line.message).expect("a line is of a message");
            let is_right = if crossing.from == eyes.into() {
                line.end == LineEnd::Unresolved && (line.to.1 - line.from.1).abs() <= 8.0
            } else {
                line.end == LineEnd::Arrived && crossing.to == eyes.into()
            };
            assert!(is_right, "{}: {line:?} of {crossing:?}", scenario.id);
        }
        hidden += lines(SeenBy::Observer).iter().filter(|line| line.end == LineEnd::Dropped).count();
    }
    assert!(hidden > 0, "the observer sees some die");
}

#[test]
fn a_moment_is_told_in_words() {
    let scenario = scenario("zombie-leader");
    let mut cluster = start_world(&scenario, scenario.seed);
    let told = build_index(&*run_to_end(&scenario));
    let mut at = |ms| {
        cluster.advance(SimTime::from_millis(ms));
        slider_value_text(&told, SimTime::from_millis(ms), cluster.record_count())
    };
    assert_eq!(at(10), "0.010 s, nobody leads");
    assert_eq!(at(900), "0.900 s, n1 leads term 2");
    assert_eq!(at(2_000), "2.000 s, n4 leads term 3, n1 still claims term 2");
}

#[test]
fn the_writes_that_a_conclusion_is_about_keep_their_labels() {
    for (id, wanted) in [
        ("show-quorum", &["write 9 ok"][..]),
        ("show-split-brain", &["write 9 ok", "write 7 ok", "read 4 stale"]),
        ("show-zombie-leader", &["write 7 ok"]),
        ("show-lww-merge", &["+5 lost", "+3"]),
        ("show-crdt-merge", &["+5", "+3"]),
    ] {
        let scenario = scenario(id);
        let playback = playback(&scenario, scenario.until);
        let (wrong, all) =
            (find_bad_responses(&playback), TimelineInput::from_playback(&playback, SeenBy::Observer, false));
        for (width, count) in [(692.0, 3), (300.0, 2)] {
            let size = TimelineSize { width, shape: TimelineShape::Full };
            let (timeline, _) = Timeline::lay_out(&TimelineInput { bad_responses: &wrong, ..all }, size, &measure);
            let texts: Vec<&str> =
                timeline.bars.iter().filter_map(|it| Some(it.label.as_ref()?.text.as_str())).collect();
            assert!(wanted.iter().take(count).all(|text| texts.contains(text)), "{id} at {width}: {texts:?}");
        }
    }
}

/// The strands of everything that has been simulated.
fn strands(playback: &Playback) -> StrandColours {
    let input = TimelineInput::from_playback(playback, SeenBy::Observer, false);
    StrandColours::compute(&input, &connectivity_periods(&input))
}

#[test]
fn a_strand_is_dashed_exactly_while_its_node_is() {
    let demos = ["show-quorum", "show-split-brain", "show-zombie-leader", "show-lww-merge", "show-crdt-merge"];
    let mut synchronous = scenario("show-split-brain");
    let System::Backup(config) = &mut synchronous.system else { panic!("it has a primary") };
    (config.wait_for_replica_count, synchronous.id) = (2, "synchronous".to_owned());
    for scenario in demos.map(scenario).into_iter().chain([synchronous]) {
        let id = &scenario.id;
        let mut playback = playback(&scenario, scenario.until);
        if id == "show-zombie-leader" {
            playback.apply(&Command::HealAll).expect("it can be healed");
        }
        let end = scenario.until.0 + 400_000;
        playback.seek(SimTime(end));
        let colours = strands(&playback);
        for time in (900_007..end).step_by(7_000).map(SimTime) {
            playback.seek(time);
            for node in StageFrame::at_cursor(&playback, SeenBy::Observer).nodes {
                let stop = colours.stops_of(node.id).iter().rfind(|stop| stop.from <= time).expect("it has begun");
                assert_eq!(stop.is_acknowledged, node.disc.is_committed, "{id}: {} at {time}", node.id);
            }
        }
    }
}

#[test]
fn a_write_that_is_in_flight_at_the_heal_colours_its_side() {
    for id in ["show-lww-merge", "show-zombie-leader"] {
        let scenario = scenario(id);
        let index = build_index(&*run_to_end(&scenario));
        let is_bobs = |it: &&OperationSpan| it.client == ClientId(1) && !it.operation.update.is_read();
        let write = index.operations().iter().rfind(is_bobs).expect("Bob writes");
        let copy = index.messages().iter().find(|it| it.carried_write == Some(write.op) && it.from.node().is_some());
        let heal = SimTime(copy.expect("it is replicated").sent_at.0 + 1_000);
        let mut playback = playback(&scenario, heal);
        playback.apply(&Command::HealAll).expect("it can be healed");
        playback.seek(SimTime(heal.0 + 600_000));
        let colours = strands(&playback);
        for node in [3, 4, 5].map(NodeId) {
            let stop =
                colours.stops_of(node).iter().rfind(|stop| stop.from.0 < heal.0 + 500_000).expect("it has begun");
            assert_eq!((stop.hue, stop.is_acknowledged), (Hue::Second, true), "{id}: {node}");
        }
    }
}

/// The notes on the playground's timeline, some seconds after these commands.
fn notes_after(commands: &[Command], seconds: u64) -> Vec<String> {
    let mut playback = playback(&scenario("playground-2"), SimTime::from_secs(3));
    for command in commands {
        playback.apply(command).expect("it is valid");
    }
    playback.seek(SimTime::from_secs(3 + seconds));
    let input = TimelineInput::from_playback(&playback, SeenBy::Observer, true);
    Timeline::lay_out(&input, SIZES[0], &measure).0.notes.into_iter().map(|note| note.text).collect()
}

#[test]
fn nodes_that_crash_at_once_share_a_note() {
    let crashes = [2, 3, 4].map(|node| Command::Crash { node: NodeId(node), keep_some: false });
    assert_eq!(notes_after(&crashes[..1], 1), ["n2 crashes"]);
    assert_eq!(notes_after(&crashes[..2], 1), ["n2 and n3 crash"]);
    assert_eq!(notes_after(&crashes, 1), ["3 nodes crash"]);
}

#[test]
fn of_the_faults_at_one_instant_the_last_is_noted() {
    let (crash, restart) = (Command::Crash { node: NodeId(3), keep_some: false }, Command::Restart(NodeId(3)));
    assert_eq!(notes_after(&[crash.clone(), restart.clone()], 1), ["n3 restarts"]);
    assert_eq!(notes_after(&[crash.clone(), restart, crash], 1), ["n3 crashes"]);
}

#[test]
fn a_partition_keeps_its_name_once_its_start_is_out_of_view() {
    assert_eq!(notes_after(&[Command::Isolate(NodeId(3).into())], 20), ["Partition"]);
}
