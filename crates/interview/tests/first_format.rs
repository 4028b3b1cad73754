//! Backward compatibility for format 1 questions, both source and compiled: they still verify, and the page gets all
//! their runs and text.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use netsplit_check::{Completion, Datum, Observed, OpRequest, OpResponse};
use netsplit_interview::{
    BusinessMetric, Interview, Interviews, QuestionV1, QuestionsV1, RunId, RunIdV1, file, format, prove,
};
use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_released::Frozen;
use netsplit_released::lesson::System;
use netsplit_session::lesson::packed::unpack;
use netsplit_session::session::{Session, start_world};
use netsplit_sim::base::SimTime;
use netsplit_sim::protocol::{Class, Key, OnPartition, Otherwise, Value};
use netsplit_view::panels::readings::ReadingsTracker;
use netsplit_view::playback::Playback;
use netsplit_view::playback::pace::Speed;

use super::root;

fn read(path: &Path) -> QuestionV1 {
    let stem = path.file_stem().and_then(|stem| stem.to_str());
    let source = fs::read(path).expect("a question can be read");
    format::parse(&source, "the question", stem).unwrap_or_else(|problems| panic!("{problems}"))
}

fn questions() -> Vec<QuestionV1> {
    ["concert-seats", "view-counter"]
        .map(|id| read(&root().join(format!("crates/interview/tests/format-1/{id}.toml"))))
        .to_vec()
}

#[test]
fn every_choice_matches_its_description() {
    for question in questions() {
        let proof = prove(&question);
        assert!(proof.is_good(), "{}: {:#?}", question.id, proof.refuted);
        assert!(proof.runs >= 20, "{}: every choice is run, also with each follow-up", question.id);
    }
}

/// What is in a set.
fn members(value: Value) -> Vec<Datum> {
    if let Value::List(list) = value { list.iter().map(Datum::from).collect() } else { Vec::new() }
}

/// Recomputes the counts directly from the history: users whose steps were all acknowledged, who were rejected, or
/// whose outcome is unknown.
fn by_hand(question: &QuestionV1, turn: RunIdV1) -> BTreeMap<BusinessMetric, u64> {
    let operation = &question.operations[turn.operation];
    let scenario = question.scenario(turn);
    let mut cluster = start_world(&scenario.up(), scenario.seed);
    cluster.advance(scenario.until);
    let history = Observed::from_history(&cluster.history());
    let mut counts: BTreeMap<BusinessMetric, u64> = BTreeMap::new();
    let mut add = |count, by| *counts.entry(count).or_default() += by;
    for person in &operation.people {
        let errand = scenario.world.clients[*person].workload.as_ref().map_or(0, |workload| workload.errand.len());
        let own: Vec<_> = history.ops().iter().filter(|op| op.session == *person as u64).collect();
        let is_ok = |end: &Completion| matches!(end, Completion::Ok(answer) if !matches!(answer, OpResponse::Mismatch));
        let ends: Vec<Option<&Completion>> = own.iter().map(|op| op.end.as_ref().map(|(_, end)| end)).collect();
        let told_ok = ends.iter().flatten().filter(|end| is_ok(end)).count();
        let is_dark = ends.iter().any(|end| matches!(end, None | Some(Completion::Unknown)));
        add(
            if is_dark {
                BusinessMetric::Unclear
            } else if told_ok == errand {
                BusinessMetric::Done
            } else {
                BusinessMetric::Away
            },
            1,
        );
    }
    if let Some(places) = operation.places {
        let done = counts.get(&BusinessMetric::Done).copied().unwrap_or_default();
        *counts.entry(BusinessMetric::Twice).or_default() += done.saturating_sub(places);
    }
    if let Some(key) = &operation.sum {
        let of = |is_meant: &dyn Fn(Option<&Completion>) -> bool| -> i128 {
            let adds = history.ops().iter().filter(|op| is_meant(op.end.as_ref().map(|(_, end)| end)));
            adds.map(|op| if let OpRequest::Add(by) = op.ask { by } else { 0 }).sum()
        };
        let number = |value: &Value| if let Value::Int(it) = value { i128::from(*it) } else { 0 };
        let start = scenario.world.data.iter().find(|(name, _)| name == key).map_or(0, |(_, value)| number(value));
        let on = |node| cluster.values(node, key).unwrap_or_default();
        let end = cluster.nodes().into_iter().flat_map(on).map(|value| number(&value)).max().unwrap_or(start);
        let confirmed = of(&|end| matches!(end, Some(Completion::Ok(_))));
        *counts.entry(BusinessMetric::Lost).or_default() += u64::try_from(start + confirmed - end).unwrap_or(0);
        let members: BTreeSet<Datum> = cluster.nodes().into_iter().flat_map(on).flat_map(members).collect();
        let promised = history.ops().iter().filter(|op| matches!(op.end, Some((_, Completion::Ok(_)))));
        let promised: BTreeSet<&Datum> = promised
            .filter_map(|op| if let OpRequest::Include(member) = &op.ask { Some(member) } else { None })
            .collect();
        let missing = promised.into_iter().filter(|member| !members.contains(member)).count();
        *counts.entry(BusinessMetric::Lost).or_default() += missing as u64;
        *counts.entry(BusinessMetric::Twice).or_default() += u64::try_from(end - start - of(&|_| true)).unwrap_or(0);
    }
    counts
}

#[test]
fn counts_match_an_independent_count_of_the_history() {
    let mut compared = 0;
    for question in questions() {
        for (at, operation) in question.operations.iter().enumerate() {
            for (class, rule) in operation.choices() {
                let turn = RunIdV1 { operation: at, class, rule, follow_up: None };
                let counts = question.play(turn).counts;
                let by_hand = by_hand(&question, turn);
                for count in [
                    BusinessMetric::Done,
                    BusinessMetric::Twice,
                    BusinessMetric::Away,
                    BusinessMetric::Unclear,
                    BusinessMetric::Lost,
                ] {
                    let expected = by_hand.get(&count).copied().unwrap_or_default();
                    assert_eq!(counts.of(count), expected, "{}: {turn:?}: {count:?}", question.id);
                }
                compared += 1;
            }
        }
    }
    assert!(compared > 20, "only {compared} runs");
}

#[test]
fn a_question_that_contradicts_its_runs_is_rejected() {
    let path = root().join("crates/interview/tests/format-1/concert-seats.toml");
    let source = fs::read_to_string(path).expect("it can be read");
    let with = |from: &str, to: &str| {
        assert!(source.contains(from), "{from}");
        format::parse(source.replacen(from, to, 1).as_bytes(), "seats.toml", Some("concert-seats"))
    };
    let wrong = prove(&with("done = 1\ntwice = 0\n", "done = 2\ntwice = 0\n").expect("it is well written"));
    assert_eq!(wrong.refuted.len(), 1, "{wrong:#?}");
    assert!(wrong.refuted[0].what.contains("done = 1"), "{wrong:#?}");
    let silent =
        prove(&with("[[operation.end]]\ntwice = 1", "[[operation.end]]\ntwice = 7").expect("it is well written"));
    let told: Vec<&str> = silent.refuted.iter().map(|finding| finding.what.as_str()).collect();
    assert!(told.iter().any(|what| what.contains("no choice leads to")), "{told:?}");
    let unknown = with("operation = \"hold\"", "operation = \"holt\"").expect_err("there is no such operation");
    assert!(unknown.to_string().contains("no operation is called `holt`"), "{unknown}");
    let twice = with("id = \"same-seat\"", "id = \"lapsed-hold\"").expect_err("Anki would mix them up");
    assert!(twice.to_string().contains("another card already has the id `lapsed-hold`"), "{twice}");
}

/// Under last-writer-wins, a discarded counter value takes all its earlier increments with it.
#[test]
fn the_readings_report_every_lost_increment() {
    let question = read(&root().join("crates/interview/tests/format-1/view-counter.toml"));
    let views = Key::from("views");
    let at_once = question.follow_ups.len() - 1;
    for (otherwise, follow_up) in
        [(Otherwise::BeFast, None), (Otherwise::BeFast, Some(at_once)), (Otherwise::Wait, Some(at_once))]
    {
        let class = Class::new(OnPartition::Answer, otherwise);
        let turn = RunIdV1 { operation: 0, class, rule: Some(Conflicts::LastWriterWins), follow_up };
        let mut scenario = question.scenario(turn);
        for seed in 1..=10 {
            scenario.seed = seed;
            let session = Session::new(&scenario.up(), seed).expect("it can run");
            let mut playback = Playback::new(session, Speed::Story { skip_quiet: true });
            playback.seek(scenario.until);
            let told = ReadingsTracker::default()
                .at_cursor(&playback)
                .convergence
                .expect("there are replicas")
                .lost_writes
                .len();
            let cluster = playback.session().cluster();
            let number = |value: &Value| if let Value::Int(number) = value { *number } else { 0 };
            let held = cluster.nodes().into_iter().filter_map(|node| cluster.values(node, &views)).flatten();
            let now = held.map(|value| number(&value)).max().expect("it is held");
            let confirmed = playback.trace_index().operations().iter().filter(|bar| bar.is_acknowledged()).count();
            let lacks = 1_000 + confirmed as i64 - now;
            assert!(lacks > 0, "somebody loses a view");
            assert_eq!(told as i64, lacks, "{otherwise:?}, {follow_up:?}, seed {seed}");
        }
    }
}

#[test]
fn a_script_ends_at_a_failed_step() {
    let scenario = root().join("assets/scenarios/late-payment-checked.toml");
    let source = fs::read(scenario).expect("it can be read");
    let scenario = netsplit_format::parse(&source, "late", None).unwrap_or_else(|problems| panic!("{problems}"));
    let drawn = String::from_utf8_lossy(&source).replacen("start = \"8s\"", "start = \"8s\"\nevery = \"1s\"", 1);
    let refused = netsplit_format::parse(drawn.as_bytes(), "late", None).expect_err("a pace beside an errand");
    assert!(refused.to_string().contains("has no effect with `errand`"), "{refused}");
    let mut cluster = start_world(&scenario, scenario.seed);
    cluster.advance(SimTime::from_secs(12));
    let history = Observed::from_history(&cluster.history());
    let of_ann: Vec<&OpRequest> = history.ops().iter().filter(|op| op.session == 0).map(|op| &op.ask).collect();
    assert!(
        matches!(of_ann.as_slice(), [OpRequest::CompareAndSet { .. }]),
        "she lost her hold, so she pays nothing: {of_ann:?}"
    );
}

#[test]
#[ignore = "slow: plays every design of the questions"]
fn a_compiled_format_1_index_migrates_with_all_runs_and_texts() {
    let bytes = fs::read(root().join("crates/interview/tests/format-1/index.bin")).expect("it is committed");
    let old: QuestionsV1 = unpack(&bytes).expect("it can be unpacked");
    let new = Interviews::unpack(&bytes).expect("it is migrated");
    assert_eq!((old.questions.len(), new.questions.len()), (6, 6));
    for (old, new) in old.questions.iter().zip(&new.questions) {
        assert_eq!((&old.prompt, &old.clarify, &old.cards), (&new.prompt, &new.clarify, &new.cards));
        let own = (0..old.operations.len()).map(|at| (at, None));
        let places = own.chain(old.follow_ups.iter().enumerate().map(|(at, it)| (it.operation, Some(at))));
        for (task, (operation, follow_up)) in places.enumerate() {
            for (class, rule) in old.operations[operation].choices() {
                let turn = RunIdV1 { operation, class, rule, follow_up };
                let same = |id: &RunId| id.task == task && new.scenario(*id) == old.scenario(turn);
                let id = new.runs().find(same).unwrap_or_else(|| panic!("{}: {turn:?} is gone", old.id));
                let counts = new.play(id).counts;
                let said = old.end(turn, &counts).unwrap_or_else(|| panic!("{}: {turn:?}: {counts}", old.id));
                assert_eq!(new.tasks[task].outcome_text(id.run, &counts).map(|(_, say)| say).as_ref(), Some(&said.say));
            }
        }
        for (claimed, passage) in old.answer.iter().zip(&new.answer) {
            assert_eq!(passage.run.map(|id| new.scenario(id)), Some(old.scenario(claimed.turn)), "{}", old.id);
        }
    }
}

#[test]
fn a_file_without_a_format_key_is_format_1() {
    let path = root().join("crates/interview/tests/format-1/view-counter.toml");
    let written = file::parse(&fs::read(&path).expect("it can be read"), "views", None).expect("it is well written");
    assert_eq!(written.to_interview(), Interview::from(&read(&path)));
}

/// This question came with release 0.2.0, and describes what its PA/EC does on lossy links.
#[test]
fn an_operation_runs_with_the_quorums_that_its_texts_were_written_for() {
    let path = root().join("crates/interview/tests/format-1/election-storm.toml");
    let class = Class::new(OnPartition::Answer, Otherwise::Wait);
    let asks_first = |question: &QuestionV1, operation, follow_up| {
        let scenario = question.scenario(RunIdV1 { operation, class, rule: None, follow_up });
        matches!(scenario.system, System::Leaderless(config) if config.ask_first)
    };
    let question = read(&path);
    assert_eq!(prove(&question).refuted, []);
    let (start, storm) = (0, 2);
    assert!(asks_first(&question, start, None), "its texts fit today's settings");
    assert!(!asks_first(&question, storm, None) && !asks_first(&question, storm, Some(0)));

    let converted = Interview::from(&question);
    for id in converted.runs() {
        let counts = converted.play(id).counts;
        assert!(converted.tasks[id.task].outcome_text(id.run, &counts).is_some(), "{}", converted.name_of(id));
    }
    assert_eq!(converted.runs().filter(|id| !converted.run(*id).has_class).count(), 2, "they aren't PA/EC");

    let source = fs::read_to_string(&path).expect("it can be read");
    let with = |count: &str| {
        let source = source.replacen("done = { at_most = 1 }", count, 1);
        format::parse(source.as_bytes(), "storm", None).expect("it is well written")
    };
    let updated = with("done = { at_most = 4 }");
    assert!(prove(&updated).is_good() && asks_first(&updated, storm, None));
    assert!(!prove(&with("done = 3")).is_good(), "a text that fits neither is still refuted");
}
