//! Walkthroughs: what is proposed for a run, how they are edited, and what their links and lesson files keep.

mod editing;
mod links;

use std::fmt::Write;
use std::sync::{Arc, LazyLock};

use netsplit_format::lesson::{Library, parse_own};
use netsplit_guide::story::HOME_SCENARIO;
use netsplit_guide::story::first_minute::{START_TIME, partition_command};
use netsplit_guide::walkthrough::{Part, ReplayedRun, StepIndex, Walkthrough, lesson_file, link};
use netsplit_session::lesson::editions::is_superseded;
use netsplit_session::lesson::{Lesson, Scenario, StepKind};
use netsplit_session::session::proof::prove;
use netsplit_session::session::walk::Walk;
use netsplit_session::session::{ScenarioRef, Session};
use netsplit_sim::base::{NodeId, SimDuration, SimTime};
use netsplit_sim::sim::Command;
use netsplit_test_assets::{family_folders, scenario, scenarios};
use netsplit_test_support::{assert_golden, root};
use netsplit_view::facts::SeenBy;
use netsplit_view::playback::Playback;
use netsplit_view::playback::pace::Speed;
use netsplit_view::stage::StageFrame;
use netsplit_view::stage::partition_preview::suggested_sides;

/// Paxos and each kind of space-time diagram.
const EXAMPLES: [&str; 5] = ["paxos-crash", "causality", "snapshot", "broadcast", "generals"];

/// The built-in scenarios, with those in the families' folders.
fn all_scenarios() -> Vec<Scenario> {
    let of_families = family_folders().into_iter().flat_map(|folder| folder.scenarios());
    scenarios().into_iter().chain(of_families).collect()
}

/// A built-in scenario, which may belong to a family.
fn bundled(id: &str) -> Scenario {
    static ALL: LazyLock<Vec<Scenario>> = LazyLock::new(all_scenarios);
    ALL.iter().find(|it| it.id == id).expect("it is built in").clone()
}

fn home() -> Session {
    let home = scenario(HOME_SCENARIO);
    let mut session = Session::new(&home, home.seed).expect("it can run");
    session.seek(START_TIME);
    session
}

fn wait(session: &mut Session, millis: u64) {
    session.advance(session.now().time + SimDuration::from_millis(millis));
}

/// The home run, with its leader cut off in a minority.
fn partitioned() -> Session {
    let mut session = home();
    wait(&mut session, 1_000);
    let frame =
        StageFrame::at_cursor(&Playback::without_invariants(session.clone(), Speed::Requests), SeenBy::Observer);
    session.apply(partition_command(&suggested_sides(&frame), frame.clients.len())).expect("it can be cut");
    session
}

/// The same, healed five seconds later.
fn healed() -> Session {
    let mut session = partitioned();
    wait(&mut session, 5_000);
    session.apply(Command::HealAll).expect("it can be healed");
    session
}

fn replayed(session: &Session) -> ReplayedRun {
    ReplayedRun::of_session(session, ScenarioRef::Named(session.scenario().id.clone()))
}

fn presented(session: &Session) -> (Walkthrough, Vec<ReplayedRun>) {
    let mut run = replayed(session);
    (Walkthrough::propose(&mut run, Vec::new()), vec![run])
}

fn started(id: &str) -> Session {
    let scenario = bundled(id);
    Session::new(&scenario, scenario.seed).expect("it can run")
}

/// Makes each step ask one of the questions that it can. `choice` varies which.
pub(crate) fn ask_everywhere(walkthrough: &mut Walkthrough, runs: &mut [ReplayedRun], choice: usize) {
    for (number, at) in walkthrough.indexes().enumerate().collect::<Vec<_>>() {
        let offered = walkthrough.offered_questions(at, runs);
        let question = offered.get((choice + number) % offered.len().max(1)).cloned();
        walkthrough.step_mut(at).expect("it exists").question = question;
    }
}

fn parse(file: &str) -> Result<Lesson, String> {
    let library = Library { scenarios: &[], lessons: &[], load: &|id| Ok(bundled(id)) };
    let read = parse_own(file.as_bytes(), "talk.md", None, &library).map_err(|problems| problems.to_string())?;
    if read.warnings.is_empty() { Ok(read.lesson) } else { Err(format!("{:?}", read.warnings)) }
}

/// Checks that a walkthrough survives its link, that the link replays to the same hashes and the same lesson, and that
/// the lesson survives its file and is proven.
pub(crate) fn check_exports(walkthrough: &Walkthrough, runs: &mut [ReplayedRun]) -> Result<(), String> {
    let require = |is_so: bool, problem: &str| if is_so { Ok(()) } else { Err(problem.to_owned()) };
    let fragment = link::encode(walkthrough);
    let decoded = link::decode(&fragment).map_err(|error| error.to_string())?.ok_or("the link has no walkthrough")?;
    require(decoded == *walkthrough, "the link has changed the walkthrough")?;
    let lesson = walkthrough.to_lesson(runs);
    let asked = walkthrough.indexes().filter(|at| walkthrough.step(*at).is_some_and(|it| it.question.is_some()));
    let predictions = lesson.steps.iter().filter(|step| matches!(step.kind, StepKind::Predict(_)));
    require(asked.count() == predictions.count(), "the lesson has dropped a question")?;
    let again = |(part, run): (&Part, &ReplayedRun)| {
        ReplayedRun::of_record(run.session().scenario(), &part.record).expect("it has run before")
    };
    let mut opened: Vec<ReplayedRun> = decoded.parts.iter().zip(runs.iter()).map(again).collect();
    require(decoded.to_lesson(&mut opened) == lesson, "the link plays another lesson")?;
    let file = lesson_file(&lesson, &format!("https://example.org/?page=walkthrough#{fragment}"));
    let read = parse(&file)?;
    if let Some((ours, theirs)) = lesson.steps.iter().zip(&read.steps).find(|(ours, theirs)| ours != theirs) {
        return Err(format!("the file has changed a step:\n{ours:?}\n{theirs:?}"));
    }
    require(read == lesson, "the file has changed the lesson")?;
    let proof = prove(&Arc::new(read));
    let hashes = proof.proven.iter().filter(|finding| finding.what.contains("trace hash")).count();
    require(proof.is_good() && hashes == runs.len(), &format!("the lesson isn't proven: {:?}", proof.refuted))
}

/// Each step with its time, caption and the questions that it can ask.
fn transcript(walkthrough: &Walkthrough, runs: &mut [ReplayedRun]) -> String {
    let mut text = format!("# {}\n", walkthrough.title);
    for at in walkthrough.indexes() {
        let step = walkthrough.step(at).expect("it exists");
        writeln!(text, "{}  {}  |  {}", step.stop.time, step.caption.headline, step.caption.text)
            .expect("it is a string");
        for question in walkthrough.offered_questions(at, runs).iter().take(2) {
            let right = runs[at.part].answer(question, step.stop).expect("an offered question is decided");
            writeln!(text, "    {} {}", question.text, question.choices[right].text).expect("it is a string");
        }
    }
    text
}

#[test]
fn the_proposals_for_each_kind_of_run_read_as_before() {
    let (mut talk, mut runs) = presented(&healed());
    let available = runs[0].variations().into_iter().find(|it| it.label == "AP").expect("Raft can be replayed as AP");
    runs.push(talk.add_part(available).expect("it can run"));
    let mut text = transcript(&talk, &mut runs);
    let mut crashed = home();
    for (command, millis) in
        [(Command::Crash { node: NodeId(1), keep_some: false }, 2_000), (Command::Restart(NodeId(1)), 1_000)]
    {
        crashed.apply(command).expect("it is valid");
        wait(&mut crashed, millis);
    }
    for session in [crashed, home()]
        .into_iter()
        .chain(["show-split-brain-2", "minority-cut"].map(started))
        .chain(EXAMPLES.map(started))
    {
        let (talk, mut runs) = presented(&session);
        text += &transcript(&talk, &mut runs);
    }
    assert_golden(&root().join("crates/guide/tests/golden/walkthroughs.txt"), &text);
}

#[test]
fn a_diagram_and_paxos_export_proven_lessons() {
    for id in EXAMPLES {
        let (mut talk, mut runs) = presented(&started(id));
        ask_everywhere(&mut talk, &mut runs, 0);
        assert!(talk.step_count() > 2 && talk.parts[0].steps.iter().any(|step| step.question.is_some()), "{id}");
        assert_eq!(check_exports(&talk, &mut runs), Ok(()), "{id}");
    }
}

#[test]
#[ignore = "slow: presents every listed scenario"]
fn every_listed_scenario_exports_a_proven_lesson() {
    let mut failures = Vec::new();
    for listed in all_scenarios().iter().filter(|it| !is_superseded(&it.id)).flat_map(Scenario::per_store) {
        let mut session = Session::new(&listed, listed.seed).expect("it can run");
        session.advance(listed.until.min(SimTime::from_secs(10)));
        let mut runs = vec![ReplayedRun::of_session(&session, ScenarioRef::Inline(Box::new(listed.clone())))];
        let mut talk = Walkthrough::propose(&mut runs[0], Vec::new());
        ask_everywhere(&mut talk, &mut runs, 0);
        failures.extend(check_exports(&talk, &mut runs).err().map(|why| format!("{}: {why}", listed.id)));
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn under_ap_a_step_shows_the_replicas_apart_before_they_merge() {
    let (mut talk, mut runs) = presented(&healed());
    let available = runs[0].variations().swap_remove(0);
    let mut playback = Playback::new(talk.add_part(available).expect("it can run").session().clone(), Speed::Requests);
    let shows_divergence = talk.parts[1].steps.iter().any(|step| {
        playback.seek_stop(step.stop);
        let frame = StageFrame::at_cursor(&playback, SeenBy::Observer);
        frame.has_cuts() && frame.nodes.iter().any(|node| node.disc.items[0].text != frame.nodes[0].disc.items[0].text)
    });
    assert!(shows_divergence, "{:#?}", talk.parts[1].steps);
}

#[test]
fn two_actions_at_one_instant_are_two_steps_that_stop_exactly() {
    let mut session = home();
    session.apply(Command::Crash { node: NodeId(2), keep_some: false }).expect("it is valid");
    let between = session.trace_hash();
    session.apply(Command::Restart(NodeId(2))).expect("it is valid");
    let (talk, mut runs) = presented(&session);
    let stops = [1, 2].map(|step| talk.step(StepIndex { part: 0, step }).expect("it is proposed").stop);
    assert!(stops[0].time == stops[1].time && stops[0] < stops[1], "{stops:?}");
    let lesson = Arc::new(talk.to_lesson(&mut runs));
    let entered = Walk::jump_to(&lesson, 1).and_then(Walk::finish).expect("the step opens");
    assert_eq!(entered.trunk.applied(), 0);
    let played = Walk::solve(&lesson, entered).and_then(Walk::finish).expect("the step plays");
    assert_eq!((played.trunk.applied(), played.trunk.trace_hash()), (1, between));
    assert_eq!(check_exports(&talk, &mut runs), Ok(()));
}

#[test]
fn no_step_plays_for_more_than_six_seconds_or_pauses_before_its_stop() {
    let (mut talk, mut runs) = presented(&healed());
    let available = runs[0].variations().swap_remove(0);
    runs.push(talk.add_part(available).expect("it can run"));
    for (part, run) in talk.parts.iter().zip(&runs) {
        let stops: Vec<_> = part.steps.iter().map(|step| step.stop).collect();
        let whole = [stops[0], stops[stops.len() - 1]];
        for pair in stops.windows(2).chain([&whole[..]]) {
            let mut playback = Playback::without_invariants(run.session().clone(), Speed::Requests);
            playback.seek_stop(pair[0]);
            playback.play_up_to(Some(pair[1]));
            playback.play();
            let frames = (0..2_000).take_while(|_| !playback.tick(20_000).has_ended).count();
            assert!(
                playback.session().has_reached(pair[1]) && playback.session().now().time == pair[1].time,
                "{pair:?}"
            );
            assert!(frames <= 300, "{pair:?} takes {frames} frames");
        }
    }
}

#[test]
fn a_lesson_file_with_another_hash_or_a_wrong_answer_is_refuted() {
    let (mut talk, mut runs) = presented(&healed());
    ask_everywhere(&mut talk, &mut runs, 0);
    let refuted = |lesson: Lesson| prove(&Arc::new(lesson)).refuted.into_iter().map(|it| it.what).collect::<String>();
    let lesson = talk.to_lesson(&mut runs);
    let mut tampered = lesson.clone();
    tampered.recording.as_mut().expect("it has one").record.hash ^= 1;
    assert!(refuted(tampered).contains("its trace hash differs"));
    let file = lesson_file(&lesson, "");
    let stops: Vec<&str> = file.lines().filter(|line| line.starts_with("to = ")).collect();
    let backwards = parse(&file.replacen(stops[2], "to = \"0.1s\"", 1)).expect("it is well formed");
    assert!(refuted(backwards).contains("`to` is in the past"));
    let mut wrong = lesson;
    for step in &mut wrong.steps {
        if let StepKind::Predict(question) = &mut step.kind {
            question.choices.iter_mut().for_each(|choice| choice.is_right = !choice.is_right);
        }
    }
    assert!(refuted(wrong).contains("the run contradicts the right answer"));
}

#[test]
fn a_lesson_file_names_what_is_wrong_with_its_run() {
    let (talk, mut runs) = presented(&healed());
    let file = lesson_file(&talk.to_lesson(&mut runs), "");
    let run = file.lines().find(|line| line.starts_with("run = ")).expect("it has one");
    for (changed, message) in [
        (format!("{}\"", &run[..run.len() - 9]), "damaged or truncated"),
        (format!("{run}\nseeds = [2]"), "remove `seeds`"),
        (format!("scenario = \"{HOME_SCENARIO}\""), "the front matter needs a `run`"),
    ] {
        let ids = [HOME_SCENARIO.to_owned()];
        let library = Library { scenarios: &ids, lessons: &[], load: &|id| Ok(scenario(id)) };
        let problems =
            parse_own(file.replace(run, &changed).as_bytes(), "talk.md", None, &library).expect_err("it is wrong");
        assert!(problems.to_string().contains(message), "{problems}");
    }
}

#[test]
fn the_step_for_a_crash_names_its_node() {
    let mut session = partitioned();
    wait(&mut session, 3_000);
    let (crashed_at, node) = (session.now().time, NodeId(5));
    session.apply(Command::Crash { node, keep_some: false }).expect("it can crash");
    let walkthrough = Walkthrough::propose(&mut replayed(&session), Vec::new());
    let step =
        walkthrough.parts[0].steps.iter().find(|step| step.stop.time >= crashed_at).expect("the crash is a step");
    assert!(format!("{} {}", step.caption.headline, step.caption.text).contains("n5"), "{:?}", step.caption);
}
