//! The page's state for one run, and the only way to change it. `RunState` holds only handles, so it is `Copy` and
//! moves into every event handler. The run itself lives outside the reactive graph; each animation frame advances it
//! and publishes what is visible.

pub(crate) mod change_queue;
pub(crate) mod guided;
pub(crate) mod interventions;
pub(crate) mod moves;
pub(crate) mod other_run;
pub(crate) mod refresh;
pub(crate) mod stores;
pub(crate) mod types;
pub(crate) mod undo_settings;

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_guide::setup::load_of;
use netsplit_guide::story::{HOME_SCENARIO, StoryProgress, is_playground, planned_commands};
use netsplit_session::lesson::{self, Scenario};
use netsplit_session::session::{BranchId, ScenarioRef, Session};
use netsplit_sim::base::{NodeId, OpId, RecordId, SimTime};
use netsplit_sim::sim::Command;
use netsplit_view::facts::SeenBy;
use netsplit_view::playback::caption::Caption;
use netsplit_view::playback::pace::{Rate, Speed};
use netsplit_view::playback::undo::{PairHistory, ReplacedRuns};
use netsplit_view::playback::{Playback, SavedView};
use netsplit_view::space_time::Selection;
use netsplit_view::stage::StageFrame;
use netsplit_view::stage::client_cards::ExplanationStep;
use netsplit_view::stage::motion::{Band, ChangedValue, Motion};
use netsplit_view::text::describe::with_key_labels;
use netsplit_view::text::terms::Terms;

use super::later::Later;
use crate::ui::kit::animation_loop::AnimationLoop;
use crate::ui::kit::deferred::{DeferredMount, use_deferred_mount};
use crate::ui::kit::panic_screen;
use change_queue::ChangeQueue;
use guided::Guidance;
use undo_settings::PageState;

pub(crate) use types::{ComparisonRun, Dialog, MapMove, PlaybackStatus, Selected};

/// One run on the page: its playback, the signals that publish it, and the UI state around it.
#[derive(Clone, Copy)]
pub(crate) struct RunState {
    /// The prefix of this run's element ids: empty for the main run.
    pub(crate) id_prefix: &'static str,
    /// The comparison run shown next to this one.
    pub(crate) comparison: RwSignal<Option<ComparisonRun>>,
    /// Whether interventions also apply to the comparison run.
    pub(crate) applies_to_both: RwSignal<bool>,
    /// The main run, if this one is its comparison run.
    main_run: StoredValue<Option<RunState>>,
    /// The order in which this run and its comparison run were changed.
    pair_history: StoredValue<PairHistory>,
    /// Whether this is the playground's run: the home scenario or a demonstration, with any changes.
    pub(crate) is_home: RwSignal<bool>,
    /// Whether the run is kept in the browser's history entry.
    pub(crate) is_saved: StoredValue<bool>,
    /// Whether the page shows invariants, so that they are checked in every run from now on.
    shows_invariants: StoredValue<bool>,
    /// The operations whose responses the metrics have flagged as wrong.
    pub(crate) anomalous_ops: RwSignal<Vec<OpId>>,
    /// The first operation that makes the history non-linearizable.
    pub(crate) offending_op: RwSignal<Option<OpId>>,
    /// The causes of the latest bad response, while the timeline shows them.
    pub(crate) reasons: RwSignal<Vec<ExplanationStep>>,
    /// The reactive owner that lives as long as the page. A comparison run's signals must outlive the dialog that
    /// opened it.
    owner: StoredValue<Option<Owner>>,
    mount: DeferredMount,
    pub(crate) later: Later,
    changes: ChangeQueue,
    /// The cluster that the user left for a protocol that can't replay it, such as Paxos.
    pub(crate) left_cluster: StoredValue<Option<SavedView>>,
    /// Whether the stage has ever moved.
    has_moved: StoredValue<bool>,
    /// How many events and commands the run had processed when `frame` was built.
    frame_position: StoredValue<(u64, usize)>,
    /// Time of the last full publish, in milliseconds.
    last_publish_ms: StoredValue<f64>,
    /// The length of the frames that were skipped since the last one. `None` while every frame is needed.
    skipped_us: StoredValue<Option<u64>>,
    /// Whether events have happened that are not published yet.
    dirty: StoredValue<bool>,
    /// Whether some message in flight was also in the previous frame, so the user may be following it.
    has_trackable_message: StoredValue<bool>,
    /// The branch and command count of the run that was last saved for the panic screen.
    crash_report_version: StoredValue<Option<(BranchId, usize)>>,
    /// Time of the last announcement of a caption to screen readers, in milliseconds.
    last_announcement_ms: StoredValue<f64>,
    /// The caption announced last.
    last_announcement: StoredValue<Option<Caption>>,
    /// How far the run had got when a summary of it was announced. No caption replaces the summary until it moves on.
    summarised_position: StoredValue<Option<(u64, usize)>>,
    playback: StoredValue<Option<Playback>, LocalStorage>,
    other_run: StoredValue<Option<Arc<dyn other_run::OtherRun>>>,
    scenario: RwSignal<Option<Arc<Scenario>>>,
    scenario_ref: StoredValue<Option<ScenarioRef>>,
    /// The runs that changes of settings, or undoing them, have replaced.
    replaced_runs: StoredValue<ReplacedRuns<PageState>, LocalStorage>,
    /// This run's earlier scenarios in other PACELC classes, latest last. Switching back to a class restores its
    /// settings.
    pub(crate) scenarios_by_class: StoredValue<Vec<Arc<Scenario>>>,
    /// The stage as of the last event.
    pub(crate) frame: RwSignal<Arc<StageFrame>>,
    /// What moves on the stage: tokens, rings and pips.
    pub(crate) motion: RwSignal<Motion>,
    /// The parts of that which are drawn in SVG. They have signals of their own, because they change less often.
    pub(crate) bands: RwSignal<Vec<Band>>,
    pub(crate) changed_values: RwSignal<Vec<ChangedValue>>,
    pub(crate) held_for: RwSignal<Option<f32>>,
    /// Whether the clock stands still because the user is cutting links.
    pub(crate) is_blade_down: StoredValue<bool>,
    /// The playback position and speed, as last published.
    pub(crate) status: RwSignal<PlaybackStatus>,
    pub(crate) selected: RwSignal<Option<Selected>>,
    /// The selected events of a space-time diagram.
    pub(crate) selected_events: RwSignal<Selection>,
    /// The message under the pointer, on the stage or on the timeline: both highlight it.
    pub(crate) hovered: RwSignal<Option<RecordId>>,
    /// From whose perspective the stage is shown.
    pub(crate) seen_by: RwSignal<SeenBy>,
    /// Positions of nodes that the user has moved, in fractions of the stage.
    pub(crate) node_positions: RwSignal<Vec<(NodeId, f32, f32)>>,
    /// The user's latest move on the map, for as long as the stage shows what it changed.
    pub(crate) recent_move: RwSignal<Option<Arc<MapMove>>>,
    pub(crate) caption: RwSignal<Option<Caption>>,
    /// How often the headline has changed. Parts that are redrawn less often catch up then, so that they don't contradict it.
    pub(crate) headline_count: RwSignal<u32>,
    /// The user's progress through this run's story; `None` if it has no story.
    pub(crate) reader: RwSignal<Option<StoryProgress>>,
    pub(crate) dialog: RwSignal<Option<Dialog>>,
    /// A message for the user: an error, or what became of a link.
    pub(crate) notice: RwSignal<Option<String>>,
    /// Why this run or its comparison run has stopped at a limit, until the user dismisses it or rewinds.
    pub(crate) halt_notice: RwSignal<Option<String>>,
    /// Whether the run was halted when it was last published.
    was_halted: StoredValue<bool>,
    /// The coast lines of maps; empty until they are needed.
    pub(crate) coast: RwSignal<String>,
    /// Text of the live region for screen readers.
    pub(crate) announcement: RwSignal<String>,
    pub(crate) speed: RwSignal<Speed>,
    /// The restrictions and highlights set by a lesson, an interview or a host page.
    pub(crate) guided: Guidance,
    animation: AnimationLoop,
}

impl RunState {
    /// An empty state with no run loaded.
    pub(crate) fn new() -> RunState {
        RunState::with_id_prefix("")
    }

    /// An empty state whose element ids start with a prefix.
    pub(crate) fn with_id_prefix(prefix: &'static str) -> RunState {
        RunState {
            id_prefix: prefix,
            comparison: RwSignal::new(None),
            applies_to_both: RwSignal::new(true),
            main_run: StoredValue::new(None),
            pair_history: StoredValue::new(PairHistory::default()),
            is_home: RwSignal::new(false),
            is_saved: StoredValue::new(false),
            shows_invariants: StoredValue::new(false),
            anomalous_ops: RwSignal::new(Vec::new()),
            offending_op: RwSignal::new(None),
            reasons: RwSignal::new(Vec::new()),
            owner: StoredValue::new(Owner::current()),
            mount: use_deferred_mount(),
            later: expect_context(),
            changes: ChangeQueue::new(),
            left_cluster: StoredValue::new(None),
            has_moved: StoredValue::new(false),
            frame_position: StoredValue::new((0, 0)),
            last_publish_ms: StoredValue::new(f64::MIN),
            dirty: StoredValue::new(false),
            has_trackable_message: StoredValue::new(false),
            crash_report_version: StoredValue::new(None),
            last_announcement_ms: StoredValue::new(f64::MIN),
            last_announcement: StoredValue::new(None),
            summarised_position: StoredValue::new(None),
            playback: StoredValue::new_local(None),
            other_run: StoredValue::new(None),
            scenario: RwSignal::new(None),
            scenario_ref: StoredValue::new(None),
            replaced_runs: StoredValue::new_local(ReplacedRuns::default()),
            scenarios_by_class: StoredValue::new(Vec::new()),
            frame: RwSignal::new(Arc::default()),
            motion: RwSignal::default(),
            skipped_us: StoredValue::default(),
            bands: RwSignal::default(),
            changed_values: RwSignal::default(),
            held_for: RwSignal::default(),
            is_blade_down: StoredValue::new(false),
            status: RwSignal::new(PlaybackStatus::default()),
            selected: RwSignal::new(None),
            selected_events: RwSignal::default(),
            hovered: RwSignal::new(None),
            seen_by: RwSignal::new(SeenBy::Observer),
            node_positions: RwSignal::new(Vec::new()),
            recent_move: RwSignal::new(None),
            caption: RwSignal::new(None),
            headline_count: RwSignal::new(0),
            reader: RwSignal::new(None),
            dialog: RwSignal::new(None),
            notice: RwSignal::new(None),
            halt_notice: RwSignal::new(None),
            was_halted: StoredValue::new(false),
            coast: RwSignal::new(String::new()),
            announcement: RwSignal::new(String::new()),
            speed: RwSignal::new(Speed::Story { skip_quiet: true }),
            guided: Guidance::unrestricted(),
            animation: AnimationLoop::new(),
        }
    }

    /// Creates signals that live as long as the page, and not just as long as the calling component.
    pub(crate) fn with_page_owner<T>(self, create: impl FnOnce() -> T) -> T {
        match self.owner.get_value() {
            Some(owner) => owner.with(create),
            None => create(),
        }
    }

    /// An empty state for a run to compare with this one.
    pub(crate) fn new_comparison(self) -> RunState {
        let run_state = self.with_page_owner(|| RunState::with_id_prefix("twin-"));
        run_state.main_run.set_value(Some(self));
        run_state
    }

    /// The simulated time after which the run is hidden, so as not to spoil an unanswered prediction question. Tracked
    /// reactively.
    pub(crate) fn hides_after(self) -> Option<SimTime> {
        self.main().reader.read().as_ref().and_then(StoryProgress::spoiler_cutoff)
    }

    /// Whether the run has reached a story's open question. Tracked.
    pub(crate) fn question_is_due(self) -> bool {
        self.hides_after().is_some_and(|at| self.main().status.read().time >= at)
    }

    /// What the script does between a story's question and its answer, while the question is due. Tracked.
    pub(crate) fn planned_commands(self) -> Vec<(SimTime, Command)> {
        let scenario = self.question_is_due().then(|| self.scenario()).flatten();
        scenario.and_then(|it| Some(planned_commands(&it, it.story.bet.as_ref()?))).unwrap_or_default()
    }

    /// The current scenario, read without subscribing to its signal.
    pub(crate) fn scenario(self) -> Option<Arc<Scenario>> {
        self.scenario.get_untracked()
    }

    /// Puts a text into the words of the database that is running.
    pub(crate) fn reword(self, text: &str) -> String {
        self.scenario().map_or_else(Terms::default, |it| Terms::of(&it.system)).reword(text)
    }

    /// The current scenario. Tracked, so the caller reruns when it is replaced.
    pub(crate) fn tracked_scenario(self) -> Option<Arc<Scenario>> {
        self.scenario.get()
    }

    /// Whether the run is shown as a space-time diagram. Tracked.
    pub(crate) fn is_drawn(self) -> bool {
        self.tracked_scenario().is_some_and(|scenario| scenario.system.capabilities().is_drawn())
    }

    /// Replaces the keys in a sentence with the story's names for them, such as "price" for `x`.
    pub(crate) fn with_key_names(self, text: &str) -> String {
        with_key_labels(text, self.scenario().as_ref().map_or(&[], |scenario| &scenario.story.things))
    }

    /// The scenario's title and summary.
    pub(crate) fn title_and_summary(self) -> (String, String) {
        let of = |scenario: &Scenario| (scenario.title.clone(), scenario.summary.clone());
        let comparison = self.comparison.get_untracked();
        match comparison.as_ref().and_then(|comparison| comparison.stores.as_ref()) {
            Some(stores) => of(stores.scenario()),
            None => self.scenario.get_untracked().as_deref().map(of).unwrap_or_default(),
        }
    }

    /// Loads a simulation session into the page, paused at its current position. `scenario` identifies its scenario in
    /// share links.
    pub(crate) fn load(self, session: Session, scenario: ScenarioRef) {
        self.load_with_captions_from(session, scenario, 0);
    }

    /// Loads a session, paused at its current position, without captions for the trace records before `from`.
    fn load_with_captions_from(self, session: Session, scenario: ScenarioRef, from: u64) {
        let speed = self.speed.get_untracked();
        let is_watched = self.shows_invariants.get_value()
            || untrack(|| self.mount.is_mounted()) && !is_playground(session.scenario());
        // The old run and the new one might not fit into memory together.
        self.playback.set_value(None);
        let mut playback =
            if is_watched { Playback::new(session, speed) } else { Playback::without_invariants(session, speed) };
        if from > 0 {
            playback.start_captions_at(from);
        }
        self.load_playback(playback, scenario);
    }

    /// Monitors every invariant from now on, and checks what has been run so far.
    pub(crate) fn watch_invariants(self) {
        self.shows_invariants.set_value(true);
        self.playback.update_value(|playback| {
            if let Some(playback) = playback {
                playback.enable_invariants();
            }
        });
    }

    /// Replaces this run with a prepared playback, paused at its current position, and clears the selection. Opening
    /// the playback may have taken several time slices.
    pub(crate) fn load_playback(self, mut playback: Playback, scenario: ScenarioRef) {
        self.set_home(is_playground(playback.session().scenario()));
        self.follow_load(playback.session().scenario());
        playback.set_speed(self.speed.get_untracked());
        self.scenario.set(Some(Arc::new(playback.session().scenario().clone())));
        self.scenario_ref.set_value(Some(scenario));
        self.crash_report_version.set_value(None);
        self.playback.set_value(Some(playback));
        self.reader.set(None);
        self.selected.set(None);
        self.hovered.set(None);
        self.recent_move.set(None);
        self.announcement.set(String::new());
        self.summarised_position.set_value(None);
        self.publish_change();
    }

    /// Notes whether the run is the playground's, which has a pace of its own. A speed that the user chose stays.
    pub(crate) fn set_home(self, is_home: bool) {
        if self.is_home.get_untracked() != is_home {
            self.is_home.set(is_home);
            if self.speed.get_untracked() == usual_speed(!is_home) {
                self.speed.set(usual_speed(is_home));
            }
        }
    }

    /// Plays a run under load in real time, because a pace that follows each request would crawl.
    fn follow_load(self, next: &Scenario) {
        let (real, speed) = (Speed::Fixed(Rate::REAL), self.speed.get_untracked());
        match (self.scenario().is_some_and(|it| load_of(&it).is_some()), load_of(next).is_some()) {
            (false, true) if !matches!(speed, Speed::Fixed(_)) => self.speed.set(real),
            (true, false) if speed == real => self.speed.set(usual_speed(self.is_home.get_untracked())),
            _ => {}
        }
    }

    /// Whether this is the home run, and the user has changed nothing in it.
    pub(crate) fn is_untouched_home(self) -> bool {
        let is_home = |scenario: &ScenarioRef| matches!(scenario, ScenarioRef::Named(id) if id == HOME_SCENARIO);
        self.record().is_some_and(|record| is_home(&record.scenario) && record.commands.is_empty())
            && self.node_positions.read_untracked().is_empty()
    }

    /// Loads a session that comes from no scenario file, as a lesson's does. Captions start at record `tells_from`.
    pub(crate) fn load_inline(self, session: Session, tells_from: u64) {
        let scenario = ScenarioRef::Inline(Box::new(session.scenario().clone()));
        self.load_with_captions_from(session, scenario, tells_from);
    }

    /// Whether the user may use a tool: always outside lessons, otherwise only if the lesson allows it.
    pub(crate) fn allows(self, tool: lesson::Tool) -> bool {
        self.guided.allowed_tools.read().as_ref().is_none_or(|tools| tools.contains(&tool))
    }

    /// Calls `look` with the run's playback and returns its result. `None` if no run is loaded.
    pub(crate) fn with_playback<T>(self, look: impl FnOnce(&Playback) -> T) -> Option<T> {
        self.playback.try_with_value(|playback| playback.as_ref().map(look)).flatten()
    }

    /// Applies `change` to the run's playback and updates the page's signals. `None` if no run is loaded.
    pub(crate) fn update<T>(self, change: impl FnOnce(&mut Playback) -> T) -> Option<T> {
        let out = self.playback.try_update_value(|playback| playback.as_mut().map(change)).flatten();
        self.publish_change();
        out
    }

    /// Starts playback and the animation loop that drives it.
    pub(crate) fn play(self) {
        if let Some(run) = self.other_run() {
            return run.play();
        }
        // If the run is halted, say again why it doesn't play.
        if self.with_playback(|playback| playback.session().cluster().halted().is_some()) == Some(true) {
            self.was_halted.set_value(false);
        }
        self.update(Playback::play);
        self.animation.start(move |passed_us| self.tick(passed_us));
    }

    /// Selects a request, and replays it slowly.
    pub(crate) fn follow(self, op: OpId) {
        self.selected.set(Some(Selected::Operation(op)));
        self.update(|playback| playback.follow(op));
        self.play();
    }

    /// Whether a request can be replayed by itself. Two runs side by side must keep one pace.
    pub(crate) fn can_follow(self) -> bool {
        self.allows(lesson::Tool::Timeline) && self.main().comparison.read().is_none() && !self.is_drawn()
    }

    pub(crate) fn pause(self) {
        self.other_run().inspect(|run| run.pause());
        self.update(Playback::pause);
    }

    pub(crate) fn toggle_play(self) {
        if self.status.get_untracked().is_playing {
            self.pause();
        } else if !self.moves_take(moves::Input::Play) {
            self.play();
        }
    }

    pub(crate) fn set_speed(self, speed: Speed) {
        self.speed.set(speed);
        self.other_run().inspect(|run| run.set_speed(speed));
        self.update(|playback| playback.set_speed(speed));
    }

    /// Updates all of the page's signals after a change that did not come from the animation loop.
    fn publish_change(self) {
        self.status.update(|clock| clock.revision = clock.revision.wrapping_add(1));
        self.mark_dirty(true);
        self.publish(true);
        self.update_crash_report();
    }

    /// Refreshes the replayable record of the run that the error screen offers after a panic. Only interventions change
    /// what it replays, so it is skipped otherwise.
    fn update_crash_report(self) {
        let done = self.with_playback(|playback| {
            let branch = playback.session().active_branch();
            (branch.id(), branch.commands().len())
        });
        if self.id_prefix.is_empty() && self.crash_report_version.get_value() != done {
            self.crash_report_version.set_value(done);
            panic_screen::save_run(self.record().as_ref());
        }
    }

    /// Applies `change` to the playback without updating the page's signals, which the other run's `publish` does.
    fn update_unpublished<T>(self, change: impl FnOnce(&mut Playback) -> T) -> Option<T> {
        self.playback.try_update_value(|playback| playback.as_mut().map(change)).flatten()
    }

    /// Steps by one event or command. With a comparison run, steps whichever run's comes first.
    pub(crate) fn step(self) {
        let beside = self.comparison.get_untracked().map(|comparison| comparison.run_state);
        self.update(|own| match beside {
            None => own.step(),
            Some(beside) => beside.update_unpublished(|other| own.step_with(other)).unwrap_or(false),
        });
    }

    /// Sets or removes the comparison run, which shares this run's clock.
    pub(crate) fn set_comparison(self, comparison: Option<ComparisonRun>) {
        self.pair_history.set_value(PairHistory::default());
        self.comparison.set(comparison);
        self.publish_change();
    }

    /// Shows the cluster from another viewpoint: that of a node, a client or the omniscient observer.
    pub(crate) fn set_perspective(self, seen_by: SeenBy) {
        self.seen_by.set(seen_by);
        self.publish_change();
    }
}

/// The run's `RunState` from the Leptos context. The components that draw a comparison run get that run's.
pub(crate) fn use_run_state() -> RunState {
    expect_context::<RunState>()
}

/// The default playback speed: `Requests` for the playground's own run, or else `Story`, skipping quiet periods.
fn usual_speed(is_home: bool) -> Speed {
    if is_home { Speed::Requests } else { Speed::Story { skip_quiet: true } }
}
