//! Every card and model against its committed recording, and what the page draws of a recording.

use netsplit_guide::databases::{Row, class_source, is_listed, recording_id, successor};
use netsplit_guide::story::HEADLINE_MAX;
use netsplit_load_view::recording::{
    Comparison, Lane, ReplayCluster, ReplayFrame, Strip, StripAxis, StripPair, Tick, merge_ticks, most_common_message,
    simulate_unrecorded, simulated_figures,
};
use netsplit_recording::workload::{DEFAULTS, MAIN, PARTITION};
use netsplit_recording::{Client, Kind, Outcome, Recording, Status};
use netsplit_session::lesson::{KnownSystem, MinorityRead, MinorityWrite, Outcomes, Recorded};
use netsplit_sim::base::SimDuration;
use netsplit_test_assets::{recording, systems_with_cards};
use netsplit_test_support::files_in;

fn recorded() -> Vec<(KnownSystem, Recorded, Recording)> {
    let all = systems_with_cards().into_iter();
    let all: Vec<_> =
        all.filter_map(|(known, card)| Some((known, card.recorded?, recording(recording_id(&card.id))))).collect();
    let listed = all.iter().filter(|(known, ..)| is_listed(&known.id)).count();
    assert_eq!(listed, files_in("assets/recordings", "jsonl").len(), "every recording has a card in the list");
    all
}

fn one(id: &str) -> (KnownSystem, Recorded, Recording) {
    let (known, card) = systems_with_cards().into_iter().find(|(it, _)| it.id == id).expect("it is bundled");
    (known, card.recorded.expect("it was recorded"), recording(recording_id(id)))
}

/// A card gives whole seconds.
fn assert_close(stated: f64, real: f64, what: &str) {
    assert!((stated - real).abs() < 1.0, "{what}: {stated} s, but {real} s were recorded");
}

fn seconds(time: SimDuration) -> f64 {
    time.0 as f64 / 1e6
}

fn failover(run: &Recording) -> f64 {
    run.failover().expect("there is a failover").t - run.partition
}

#[test]
fn each_card_says_what_its_recording_shows() {
    for (KnownSystem { id, cut, .. }, card, real) in recorded() {
        assert_eq!((real.setup.system.as_str(), &real.setup.versions[0]), (recording_id(&id), &card.version));
        for (kind, Outcomes { first, then }) in [(Kind::Write, card.writes), (Kind::Read, card.reads)] {
            let phases = real.phases(kind);
            let stated: Vec<Outcome> = [first].into_iter().chain(then.map(|it| it.0)).collect();
            assert_eq!(stated, phases.iter().map(|it| it.outcome).collect::<Vec<_>>(), "{id}: {kind:?}");
            assert!(
                card.varies.zip(then).is_none_or(|(range, (_, after))| (range.min..=range.max).contains(&after)),
                "{id}"
            );
            then.inspect(|(_, after)| assert_close(seconds(*after), phases[1].from, &id));
        }
        assert_close(seconds(card.failover), failover(&real), &id);
        let window = real.lost(MAIN).last().map(|it| it.end - real.heal).filter(|time| *time > 1.0);
        assert_close(card.loses_after_heal.map_or(0.0, seconds), window.unwrap_or(0.0), &id);
        assert_eq!(card.lost as usize, real.lost(MAIN).count(), "{id}: lost");
        let wait = real
            .first_acknowledgement(Client::Bob, MAIN)
            .map(|t| t - real.partition)
            .filter(|t| *t >= failover(&real) + 5.0);
        assert_close(card.bob_waits.map_or(0.0, seconds), wait.unwrap_or(0.0), &id);
        // `[cut]` describes the playground's run, which has shortened timeouts.
        let write = match card.writes.first {
            _ if card.lost > 0 => MinorityWrite::Lost,
            Outcome::Rejected => MinorityWrite::Refused,
            _ => MinorityWrite::NoAnswer,
        };
        let read = match card.reads.then.map_or(card.reads.first, |it| it.0) {
            Outcome::Stale => MinorityRead::Old,
            Outcome::Rejected => MinorityRead::Refused,
            _ => MinorityRead::NoAnswer,
        };
        assert_eq!((cut.write, cut.read), (write, read), "{id}");
    }
}

#[test]
fn each_model_goes_through_the_recorded_outcomes_at_about_the_recorded_times() {
    for (known, card, real) in recorded() {
        let it = Comparison::new(&known, &card, real);
        assert_eq!(it.disagreements(), [""; 0], "{}: {:#?}", known.id, it.client_figures());
        assert!((failover(&it.simulated) / failover(&it.real) - 1.0).abs() <= 0.25, "{}: {:?}", known.id, it.figures());
        for run in [&it.real, &it.simulated] {
            let mut healthy = run.requests.iter().filter(|it| it.start > 1.0 && it.end < run.partition);
            assert!(healthy.all(|it| run.outcome(it) <= Outcome::Answered), "{} before the partition", known.id);
            for (lane, t) in
                Lane::all(run).iter().flat_map(|lane| (0..run.end as u32).step_by(3).map(move |t| (lane, t)))
            {
                let headline = ReplayFrame::at(run, lane, ReplayCluster::of(&known), t.into()).headline;
                assert!(headline.chars().count() <= HEADLINE_MAX, "{headline}");
            }
        }
    }
}

/// When a run fails over, n1 steps down, Bob writes again, and Alice's writes and reads change their outcome.
fn turning_points(run: &Recording) -> Vec<f64> {
    let events = [run.demotion(), run.first_acknowledgement(Client::Bob, MAIN)];
    let events = events.map(|time| time.expect("it happens") - run.partition);
    let changes = [Kind::Write, Kind::Read].into_iter().flat_map(|kind| run.phases(kind).into_iter().skip(1));
    [failover(run)].into_iter().chain(events).chain(changes.map(|it| it.from)).collect()
}

#[test]
fn zookeeper_on_zab_is_at_least_as_close_to_its_recordings_as_on_raft() {
    for on_raft in ["zookeeper", "zookeeper-read-only"] {
        let [raft, zab] = [on_raft, successor(on_raft).expect("it has one")].map(|id| {
            let (known, card, real) = one(id);
            let it = Comparison::new(&known, &card, real);
            assert_eq!(it.disagreements(), [""; 0], "{id}");
            let [simulated, real] = [&it.simulated, &it.real].map(turning_points);
            println!("{id}: {simulated:.2?}, recorded {real:.2?}");
            simulated.iter().zip(real).map(|(simulated, real)| (simulated - real).abs()).collect::<Vec<f64>>()
        });
        let total = |errors: &[f64]| errors.iter().sum::<f64>();
        let worst = |errors: &[f64]| errors.iter().copied().fold(0.0, f64::max);
        assert!(total(&zab) <= total(&raft) && worst(&zab) <= worst(&raft), "{on_raft}: {zab:?} against {raft:?}");
    }
}

#[test]
fn a_wrong_model_disagrees() {
    let (known, mut card, real) = one("etcd");
    card.system.as_raft_mut().expect("it runs Raft").options.waits_for_leader = false;
    let expected = ["Alice's writes go through different outcomes.", "Alice's reads go through different outcomes."];
    assert_eq!(Comparison::new(&known, &card, real).disagreements(), expected);
    let (known, card, real) = one("mysql-waits");
    let shortened = Recorded { system: known.system.clone(), ..card };
    assert!(
        Comparison::new(&known, &shortened, real)
            .disagreements()
            .contains(&"The times to failover are more than 25% apart.")
    );
}

#[test]
fn redis_keeps_two_colours_after_the_heal_until_n1_is_demoted() {
    let (known, _, real) = one("redis");
    let at = |t: f64| ReplayFrame::at(&real, &Lane::all(&real)[0], ReplayCluster::of(&known), t);
    assert!(at(3.0).nodes.iter().chain(&at(real.end).nodes).all(|node| !node.is_ahead && node.latest.is_some()));
    assert_eq!((at(10.0).has_diverged, at(real.end).has_diverged), ([true, false], [false, false]));
    let healed = at(real.heal + 5.0);
    assert_eq!((healed.is_partitioned, healed.has_diverged), (false, [true, true]));
    assert_eq!((healed.nodes[0].pill.as_str(), healed.clients[0].hindsight), ("Old primary", "will be lost"));
    let writers: Vec<_> = healed.nodes.iter().map(|it| it.latest.map(|it| it.0)).collect();
    assert_eq!(writers, [Client::Alice, Client::Bob, Client::Bob].map(Some));
}

#[test]
fn a_model_without_a_recording_does_what_its_card_says_in_the_same_experiment() {
    for (known, _) in systems_with_cards().into_iter().filter(|(_, card)| card.recorded.is_none()) {
        let (run, id) = (simulate_unrecorded(&known), &known.id);
        let [write, read] = [Kind::Write, Kind::Read].map(|kind| run.phases(kind).last().expect("it has one").outcome);
        let fails = |outcome| matches!(outcome, Outcome::Rejected | Outcome::TimedOut);
        let writes_agree = match known.cut.write {
            MinorityWrite::Lost => write == Outcome::Lost,
            MinorityWrite::Refused | MinorityWrite::NoAnswer => fails(write),
            // The clients write different keys, so nothing conflicts.
            MinorityWrite::Kept | MinorityWrite::Both | MinorityWrite::Yields => write == Outcome::Acknowledged,
        };
        let reads_agree = if known.cut.read == MinorityRead::Old { read == Outcome::Stale } else { fails(read) };
        assert!(writes_agree && reads_agree, "{id}: {:?}", simulated_figures(&run));
        assert_eq!(run.lost(MAIN).count() > 0, known.cut.write == MinorityWrite::Lost, "{id}");
        assert!(run.first_acknowledgement(Client::Bob, MAIN).is_some_and(|t| t < run.heal), "{id}");
        for (lane, t) in Lane::all(&run).iter().flat_map(|lane| (0..66).step_by(3).map(move |t| (lane, t))) {
            let frame = ReplayFrame::at(&run, lane, ReplayCluster::of(&known), t.into());
            assert_eq!(frame.nodes.len(), usize::from(known.nodes));
            assert!(frame.headline.chars().count() <= HEADLINE_MAX, "{}", frame.headline);
        }
    }
}

#[test]
fn the_headline_says_what_both_sides_of_a_cluster_without_a_leader_see() {
    let headlines = |id: &str| {
        let (known, _) = systems_with_cards().into_iter().find(|(it, _)| it.id == id).expect("it is bundled");
        let run = simulate_unrecorded(&known);
        let at = |lane: &Lane| ReplayFrame::at(&run, lane, ReplayCluster::of(&known), 30.0).headline;
        Lane::all(&run).iter().map(at).collect::<Vec<_>>()
    };
    assert_eq!(headlines("cassandra"), ["Both sides acknowledge writes.", "Reads are stale on both sides."]);
    assert_eq!(headlines("single-server"), ["Alice’s writes time out.", "Alice’s reads time out."]);
}

fn strips() -> Vec<Strip> {
    let listed = recorded().into_iter().filter(|(known, ..)| is_listed(&known.id));
    listed.map(|(known, _, real)| Strip::of(&known.id, &real)).collect()
}

#[test]
fn a_strip_shows_every_write_with_its_outcome_in_the_same_partition() {
    for strip in strips() {
        let (real, id) = (recording(recording_id(&strip.id)), &strip.id);
        assert!((f64::from(strip.heal) / 1e3 - PARTITION).abs() < 0.5, "{id}: {} ms", strip.heal);
        for (client, lane) in Client::BOTH.into_iter().zip(&strip.lanes) {
            assert!(lane.windows(2).all(|it| it[0].until == it[1].from && it[0].outcome != it[1].outcome), "{id}");
            assert_eq!(lane.last().map(|it| it.outcome), Some(Outcome::Acknowledged), "{id} recovers");
            for write in real.lane(client, MAIN, Kind::Write) {
                let time = ((write.start - real.partition) * 1e3).round() as i32;
                let shown = lane.iter().find(|it| (it.from..it.until).contains(&time)).map(|it| it.outcome);
                assert_eq!(shown, Some(real.outcome(write)), "{id}: {write:?}");
            }
        }
    }
    let axis = StripAxis::of(&strips()).expect("there are strips");
    assert_eq!(axis.labels().map(|it| it.1), ["Partition starts", "20 s", "Heals after 45 s"]);
}

#[test]
fn each_switch_gives_the_count_of_its_other_position() {
    let (mut cards, strips) = (systems_with_cards(), strips());
    cards.sort_by_key(|(_, card)| card.position);
    let pairs = StripPair::all(&cards.iter().map(|(known, card)| (known, card)).collect::<Vec<_>>(), &strips);
    assert_eq!(pairs.len() * 2, strips.len());
    for StripPair { choices: [one, other], .. } in &pairs {
        assert_eq!(
            [&one.effect[1], &other.effect[1]],
            [other, one].map(|it| format!("{} lost", it.strip.lost)).each_ref()
        );
    }
    let postgres = &pairs[0].choices[0];
    assert!(postgres.effect.concat().starts_with("With on, 0 lost, except cancelled commits. "), "{postgres:?}");
    assert!(postgres.strip.describe(Client::Alice).starts_with("Alice: acknowledged, lost from 0 s, rejected from "));
}

#[test]
fn merged_ticks_show_the_worst_outcome() {
    let tick = |start: f64, outcome| Tick { start, end: start, outcome };
    let ticks = vec![tick(0.0, Outcome::Acknowledged), tick(0.25, Outcome::Lost), tick(0.5, Outcome::Acknowledged)];
    assert_eq!(merge_ticks(ticks, 0.4), [tick(0.0, Outcome::Lost), tick(0.5, Outcome::Acknowledged)]);
}

#[test]
fn the_recordings_show_what_the_lesson_on_drivers_says() {
    let postgres = recording("postgresql-synchronous");
    let resumes = |connection| postgres.first_acknowledgement(Client::Bob, connection).expect("he writes again");
    assert!(resumes(DEFAULTS) > postgres.heal && resumes(MAIN) - postgres.partition < failover(&postgres) + 3.0);
    assert!(postgres.lost("cancel").count() > 1 && postgres.lost("cancel").all(|it| it.message.is_some()));
    let message = most_common_message(&postgres, Client::Alice, "cancel", Kind::Write);
    assert!(message.is_some_and(|it| it.starts_with("WARNING: canceling wait for synchronous replication")));
    let mongo = recording("mongodb");
    let kept = |client| {
        mongo.lane(client, MAIN, Kind::Write).filter(|it| it.status == Status::Unknown && mongo.survived(it)).count()
    };
    assert!(kept(Client::Bob) > 1 && kept(Client::Alice) == 0);
    let etcd = recording("etcd");
    assert_eq!(most_common_message(&etcd, Client::Alice, "require-leader", Kind::Write), Some("etcdserver: no leader"));
}

#[test]
fn a_class_is_cp_only_without_stale_reads_and_published_only_with_a_citation() {
    for (known, card) in systems_with_cards() {
        let (id, row) = (&known.id, Row::new(&known, &card));
        assert!(
            !card.product.is_empty()
                && !known.cut.why.is_empty()
                && !known.missing.is_empty()
                && !known.sources.is_empty(),
            "{id}"
        );
        if card.recorded.as_ref().is_some_and(|it| it.lost == 0) {
            let real = recording(recording_id(id));
            assert_eq!(
                card.exception.is_some(),
                real.setup.connections.iter().any(|it| real.lost(&it.name).count() > 0),
                "{id}"
            );
        }
        let measured = known.published.measured.as_ref().map(|(class, _)| *class);
        assert_eq!(known.system.class(known.nodes).filter(|_| known.nodes > 1), measured.or(row.class), "{id}");
        assert!(row.cap != "CP" || known.cut.read != MinorityRead::Old, "{id}");
        assert!(row.cap == "not CP or AP" || known.cut.write != MinorityWrite::Lost, "{id}");
        assert_eq!(
            class_source(&known, &card).starts_with("Published"),
            known.published.by.starts_with("D. Abadi"),
            "{id}"
        );
    }
}

#[test]
fn a_file_survives_a_round_trip_and_an_editor() {
    let real = recording("etcd");
    let saved = format!("\u{feff}{}\r\n", real.to_text().replace('\n', "\r\n"));
    assert_eq!(Recording::parse(&saved), Ok(real));
}

#[test]
fn a_malformed_or_oversized_file_is_rejected_with_the_cause() {
    let text = recording("etcd").to_text();
    let without = |word: &str| text.lines().filter(|line| !line.contains(word)).collect::<Vec<_>>().join("\n");
    for (bad, cause) in [
        (String::new(), "doesn't start with the header"),
        (text.repeat(40), "at most 2000 kB"),
        (text.repeat(2), "goes on after the `end` event"),
        (text[..text.len() - 9].to_owned(), "the line is cut off"),
        (text.replace('{', "{\0"), "isn't UTF-8"),
        (text.replace("\"format\":1", "\"format\":2"), "line 1: the recording has format 2"),
        (text.replace("\"node\":3", "\"node\":4"), "`node` must be 1, 2 or 3"),
        (text.replace("\"start\":", "\"start\":-"), "`start` must be a number of seconds"),
        (text.replace("\"unknown\"", "\"maybe\""), "unknown variant `maybe`"),
        (without("\"heal\""), "it has no `heal` event"),
        (without("observer"), "no final read of `alice/all`"),
    ] {
        let error = Recording::parse(&bad).expect_err(cause).to_string();
        assert!(error.contains(cause), "{error}");
    }
}
