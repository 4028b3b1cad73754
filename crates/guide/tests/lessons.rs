//! Lessons as the learner sees them: each step's captions match a golden file, and every important message stays on
//! screen long enough to follow.

use std::fmt::Write as _;
use std::fs;
use std::path::Path;
use std::sync::Arc;

use netsplit_guide::lessons::ledger::{Fate, Ledger};
use netsplit_guide::lessons::outline::{name_in_list, next_label};
use netsplit_guide::story::{Audience, StoryPanel};
use netsplit_session::lesson::{Lesson, StepKind};
use netsplit_session::session::Session;
use netsplit_session::session::walk::{EntryPoint, LessonCursor, SideRun, Walk, WalkError, is_reached};
use netsplit_sim::base::{NodeId, SimTime};
use netsplit_test_assets::lesson;
use netsplit_view::facts::SeenBy;
use netsplit_view::layout::input::LayoutInput;
use netsplit_view::layout::{PillForm, Point, Rect, StageSize};
use netsplit_view::panels::readings::ReadingsTracker;
use netsplit_view::playback::Playback;
use netsplit_view::playback::caption::transcript;
use netsplit_view::playback::pace::{Pace, Rate, Speed};
use netsplit_view::stage::StageFrame;
use netsplit_view::stage::mechanisms::Overlay;
use netsplit_view::stage::network_edits::cut_along;
use netsplit_view::stage::thumbnail::Thumbnail;
use netsplit_view::text::describe::Names;
use netsplit_view::trace::index::{MessageOutcome, TraceIndex};

pub(super) const LESSONS: [&str; 28] = [
    "the-cut",
    "quorum-arithmetic",
    "minority-lockdown",
    "cart",
    "zombie-leader",
    "latency-tax",
    "election-timeout",
    "gray-failure",
    "r-plus-w",
    "lww-wiki",
    "crdts",
    "hinted-handoff",
    "siblings",
    "anti-entropy",
    "tombstones",
    "causal-chat",
    "else-latency",
    "read-your-writes",
    "map",
    "split-brain-fencing",
    "truetime",
    "failover",
    "linearizability",
    "timeouts-and-retries",
    "what-your-driver-sees",
    "raft-hard-cases",
    "raft-bugs",
    "consistency-per-request",
];

/// A run as shown in one step: its time range, and the first record that belongs to the step.
pub(super) struct StepRun {
    pub(super) label: String,
    pub(super) index: TraceIndex,
    pub(super) session: Session,
    pub(super) pace: Pace,
    pub(super) since: EntryPoint,
    pub(super) until: SimTime,
}

fn step_run(speed: Speed, label: &str, session: &Session, since: EntryPoint) -> StepRun {
    let until = session.now().time;
    let mut beyond = session.fork_at(usize::MAX, until, false);
    let mut told = TraceIndex::new();
    let later = SimTime(until.0 + 12_000_000);
    beyond.advance(later);
    told.catch_up(beyond.cluster());
    let mut pace = Pace::new(speed, since.moment.time);
    pace.plan(&told, later);
    StepRun { label: label.to_owned(), index: told, session: session.clone(), pace, since, until }
}

fn done(walk: Result<Walk, WalkError>) -> LessonCursor {
    walk.and_then(Walk::finish).expect("a lesson that is checked can be walked")
}

/// Solves every step of a lesson as its author would, and returns the runs shown in each. A step that compares has
/// several.
pub(super) fn steps(lesson: &Arc<Lesson>) -> Vec<(String, Vec<StepRun>)> {
    let mut place: LessonCursor = done(Walk::start(lesson));
    let mut steps = Vec::new();
    for (step, this) in lesson.steps.iter().enumerate() {
        if step > 0 {
            place = done(Walk::enter(lesson, step, place));
        }
        let entered = place.trail.entry(step).unwrap_or_default();
        let chosen = |option: usize| done(Walk::solve(lesson, done(Walk::choose(lesson, option, place.clone()))));
        let solved = done(Walk::solve(lesson, place.clone()));
        let fixed = this.view.speed.map(|length| Speed::Fixed(Rate::per_second(length)));
        let speed = fixed.unwrap_or(Speed::Story { skip_quiet: true });
        let side = |label: &str, side: &SideRun| step_run(speed, label, &side.session, side.since);
        let runs = match &this.kind {
            StepKind::Vary { options, .. } => {
                options.iter().enumerate().map(|(at, option)| side(&option.label, &chosen(at).sides[0])).collect()
            }
            StepKind::Twin { first, second, .. } => {
                [first, second].into_iter().zip(&solved.sides).map(|(run, it)| side(&run.label, it)).collect()
            }
            _ => vec![step_run(speed, "", &solved.trunk, entered)],
        };
        steps.push((this.id.clone(), runs));
        place = solved;
    }
    steps
}

#[test]
fn no_message_that_matters_is_on_the_screen_for_less_than_six_tenths_of_a_second() {
    let mut shown = 0_u32;
    for id in LESSONS {
        for (step, runs) in steps(&lesson(id)) {
            for run in runs {
                let inside = |at: SimTime| run.since.moment.time < at && at <= run.until;
                for span in run.index.messages().iter().filter(|span| span.sets_pace()) {
                    let Some(end) = span.end.filter(|end| inside(span.sent_at) && inside(end.at)) else {
                        continue;
                    };
                    if !matches!(end.how, MessageOutcome::Delivered | MessageOutcome::Queued) {
                        continue;
                    }
                    let length = run.pace.screen_at(end.at).0 - run.pace.screen_at(span.sent_at).0;
                    let is_fine = !(120_000..600_000).contains(&length);
                    assert!(is_fine, "{id}, {step}: a {} is shown for {length} us", span.kind.label());
                    shown += u32::from(length >= 600_000);
                }
            }
        }
    }
    assert!(shown > 300, "only {shown} messages to be followed");
}

/// The captions of a lesson, step by step. What happened before a step is not told in it.
fn captions(id: &str) -> String {
    let mut text = String::new();
    for (step, runs) in steps(&lesson(id)) {
        for run in runs {
            let label = if run.label.is_empty() { String::new() } else { format!(": {}", run.label) };
            writeln!(text, "## {step}{label}").expect("a string takes all");
            let names = Names::new(run.session.cluster().config());
            for line in transcript(&run.index, &names, &[], &run.pace, (run.since.records, run.until)) {
                let (tenths, caption) = (line.since.0 / 100_000, &line.caption);
                writeln!(text, "{:>4}.{} s  {:<8} {}", tenths / 10, tenths % 10, caption.rank.label(), caption.text)
                    .expect("a string takes all");
            }
        }
    }
    text
}

#[test]
fn every_run_of_a_lesson_has_something_to_say() {
    for id in LESSONS {
        let text = captions(id);
        let silent: Vec<&str> = text.split("## ").skip(1).filter(|part| !part.contains(" s  ")).collect();
        for part in silent {
            assert!(!part.trim_end().contains(": "), "{id}: nothing is said in {part}");
        }
    }
}

#[test]
#[expect(clippy::disallowed_methods, reason = "whether to write the files anew is asked of the environment")]
fn lesson_captions_match_the_golden_files() {
    for id in LESSONS {
        let text = captions(id);
        let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("tests/golden/lesson-{id}.txt"));
        if std::env::var_os("UPDATE_GOLDEN").is_some() {
            fs::write(&file, &text).expect("the golden file can be written");
        }
        assert_eq!(text, fs::read_to_string(&file).unwrap_or_default(), "{id}");
    }
}

/// The ledgers of the two runs of a lesson's comparison step, at their ends.
fn ledgers(id: &str, step: &str) -> Vec<Ledger> {
    let lesson = lesson(id);
    let step = lesson.step_named(step).expect("the lesson has this step");
    let end = done(Walk::solve(&lesson, done(Walk::jump_to(&lesson, step))));
    let ledger = |side: &SideRun| {
        let playback = Playback::new(side.session.clone(), Speed::Story { skip_quiet: true });
        Ledger::at_cursor(&playback, &ReadingsTracker::default().at_cursor(&playback))
    };
    end.sides.iter().map(ledger).collect()
}

#[test]
fn each_of_two_runs_has_its_own_requests_and_verdict() {
    let [cp, ap] = &ledgers("the-cut", "both-write")[..] else { panic!("two runs") };
    let outcomes = |ledger: &Ledger| ledger.rows.iter().map(|row| row.outcome.clone()).collect::<Vec<_>>();
    assert_eq!(outcomes(cp), ["rejected", "1", "acknowledged", "4"]);
    assert_eq!((cp.verdict, cp.is_linearizable), ("Consistent, but not available", Some(true)));
    assert_eq!(cp.counts, "3 of 4 requests succeeded, none stale, no write lost.");
    assert_eq!(cp.rows[3].request, "After healing, Alice reads the price");
    assert_eq!(ap.rows[0].fate, Fate::Lost);
    assert_eq!(ap.rows[1].outcome, "1, stale", "Bob's read misses Alice's addition");
    assert_eq!((ap.rows[3].outcome.as_str(), ap.rows[3].fate), ("4, should be 9", Fate::Inconsistent));
    assert_eq!((ap.verdict, ap.is_linearizable), ("Available, but not consistent", Some(false)));
    assert_eq!(ap.consequence, "Alice believes that the write is safe, but it’s gone.");
}

#[test]
fn the_two_sides_of_a_partition_are_explained_without_crowding() {
    let lesson = lesson("the-cut");
    let step = lesson.step_named("refuse").expect("the lesson has this step");
    let end = done(Walk::solve(&lesson, done(Walk::jump_to(&lesson, step))));
    let playback = Playback::new(end.shown().clone(), Speed::Story { skip_quiet: true });
    let frame = StageFrame::at_cursor(&playback, SeenBy::Observer);
    let told = StoryPanel::at_cursor(&playback, &frame, Audience::Learner);
    assert_eq!(told.headline, "Alice’s write was rejected. Bob read 1.");
    let layout = |width, height| LayoutInput::from_frame(&frame).layout(StageSize { width, height }, &[]);
    let measure = |text: &str, size: f32, _| 0.55 * size * text.chars().count() as f32;

    let laptop = layout(872.0, 460.0);
    let majority = Rect::around(laptop.nodes[1].centre.plus(laptop.nodes[2].centre).times(0.5), 2.0, 2.0);
    let placed = frame.mechanisms.place(&laptop, None, &measure);
    assert!(
        matches!(placed[..], [(_, Overlay::Note(..)), (_, Overlay::Note(..))]),
        "pips do the counting: {placed:#?}"
    );
    assert!(!placed.iter().any(|(rect, _)| rect.overlaps(majority)), "the link stays visible: {placed:?}");

    let phone = layout(366.0, 224.0);
    let placed = frame.mechanisms.place(&phone, None, &measure);
    assert!(matches!(placed[..], [(_, Overlay::Note(..)), (_, Overlay::Note(..))]), "{placed:#?}");
    assert!(phone.roles.iter().all(|pill| pill.form == PillForm::Name), "{:?}", phone.roles);
}

#[test]
fn a_title_does_not_give_away_the_run_that_is_to_be_predicted() {
    let lesson = lesson("the-cut");
    let (asked, run) = (1, 2);
    assert_eq!(name_in_list(&lesson, run, asked, false), "Watch what happens");
    assert_eq!(Some(next_label(&lesson, run)), lesson.steps[run].button);
    assert_eq!(name_in_list(&lesson, run, asked, true), lesson.steps[run].title);
    assert_eq!(name_in_list(&lesson, run, run, false), lesson.steps[run].title);
    assert_eq!(next_label(&lesson, asked), "Next: predict", "its title is too long");
    assert_eq!(next_label(&lesson, 9), "Next: Pick two?");
}

#[test]
fn every_straight_stroke_across_the_two_links_of_n1_reaches_the_first_goal() {
    let lesson = lesson("the-cut");
    let start = done(Walk::jump_to(&lesson, 0));
    let frame = StageFrame::from_cluster(start.trunk.cluster(), SeenBy::Observer);
    let between = |from: Point, to: Point, share: f32| from.plus(to.minus(from).times(share));
    for (width, height) in [(1030.0, 640.0), (870.0, 460.0), (616.0, 508.0), (366.0, 330.0)] {
        let layout = LayoutInput::from_frame(&frame).layout(StageSize { width, height }, &[]);
        let [n1, n2, n3] = [1, 2, 3].map(|node| layout.node(NodeId(node)).expect("it is on the stage").centre);
        for (to_n2, to_n3) in [(0.5, 0.5), (0.35, 0.35), (0.65, 0.65), (0.3, 0.7), (0.7, 0.3)] {
            let (one, other) = (between(n1, n2, to_n2), between(n1, n3, to_n3));
            let stroke = [between(one, other, -0.2), between(one, other, 1.2)];
            let mut run = start.trunk.clone();
            run.apply(cut_along(&frame, &layout, &stroke, false).expect("it crosses links")).expect("it is valid");
            assert!(is_reached(&lesson.steps[0], 0, &run, &start.since()), "{width} by {height}: {to_n2}, {to_n3}");
        }
    }
}

#[test]
fn a_thumbnail_tears_between_the_sides_and_links_only_nodes_that_reach_each_other() {
    let lesson = lesson("the-cut");
    let end = done(Walk::solve(&lesson, done(Walk::jump_to(&lesson, 2))));
    let playback = Playback::new(end.trunk, Speed::Story { skip_quiet: true });
    let picture = Thumbnail::of(&StageFrame::at_cursor(&playback, SeenBy::Observer));
    assert_eq!((picture.tears.matches('M').count(), picture.links.matches('M').count()), (1, 1));
    assert_eq!(picture.discs.iter().map(|disc| disc.text.as_str()).collect::<Vec<_>>(), ["1", "1", "1"]);
    assert!(picture.pieces.is_empty(), "no side has acknowledged a write");
}
