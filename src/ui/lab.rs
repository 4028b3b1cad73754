//! The laboratory's state on the page, and the only way to change it. `Lab` consists of handles, so it is `Copy` and moves into
//! every event handler. The run itself lives outside the reactive graph; an animation frame advances it and publishes what is
//! visible.

pub(crate) mod act_in_both;
pub(crate) mod guided;
pub(crate) mod kinds;
pub(crate) mod refresh;
pub(crate) mod stores;
pub(crate) mod undo_settings;

use netsplit_session::lesson::{self, Scenario};
use netsplit_session::session::{BranchId, ScenarioRef, Session};
use netsplit_sim::base::{NodeId, OpId, RecordId, SimTime};
use netsplit_view::caption::Caption;
use netsplit_view::describe::with_things;
use netsplit_view::messages_in_flight::{Streak, Traffic};
use netsplit_view::pace::Speed;
use netsplit_view::people::Reason;
use netsplit_view::playback::Playback;
use netsplit_view::stage::{SeenBy, StageFrame};
use netsplit_view::story::Reader;

use super::animation_loop::{Next, Pulse};
use super::deferred::{Whole, use_whole};
use super::panic_screen;
use act_in_both::Took;
use guided::Guided;
pub(crate) use kinds::{Clock, Dialog, Selected, Tool, Twin};
use std::sync::Arc;

use leptos::prelude::*;

use undo_settings::Former;

#[derive(Clone, Copy)]
pub(crate) struct Lab {
    /// The prefix of this run's element ids: empty for the main run.
    pub(crate) prefix: &'static str,
    /// The run beside this one.
    pub(crate) twin: RwSignal<Option<Twin>>,
    /// Whether interventions also apply to the run beside this one.
    pub(crate) in_both: RwSignal<bool>,
    /// The main run, if this one is its twin.
    first: StoredValue<Option<Lab>>,
    /// For each undone intervention, which of the two runs took part. Redo pops the last.
    taken_back: StoredValue<Vec<Took>>,
    /// Whether this is the run of the first screen, whose story is told beside it.
    pub(crate) is_home: RwSignal<bool>,
    /// Whether the page shows that run with its values and its people, and no details.
    pub(crate) is_plain: RwSignal<bool>,
    /// The requests with wrong answers, as the readings know them.
    pub(crate) wrong: RwSignal<Vec<OpId>>,
    /// What led to the last bad answer, while the lanes show it.
    pub(crate) reasons: RwSignal<Vec<Reason>>,
    /// The reactive owner that lives as long as the desk: a twin's signals must outlive the dialog that opened it.
    owner: StoredValue<Option<Owner>>,
    whole: Whole,
    /// Whether the stage has ever moved.
    has_moved: StoredValue<bool>,
    /// What had happened in the run when its frame was made.
    framed: StoredValue<(u64, usize)>,
    /// Time of the last full publish, in milliseconds.
    shown_at: StoredValue<f64>,
    /// Whether events have happened that are not published yet.
    owes: StoredValue<bool>,
    /// Whether a message in flight was already there at the last frame, so that an eye may be following it.
    follows: StoredValue<bool>,
    /// The branch and its number of commands as of the run that is kept for a failure report.
    remembered: StoredValue<Option<(BranchId, usize)>>,
    /// Time of the last announcement of a caption to screen readers, in milliseconds.
    said_at: StoredValue<f64>,
    /// The caption announced last.
    said: StoredValue<Option<Caption>>,
    playback: StoredValue<Option<Playback>, LocalStorage>,
    scenario: RwSignal<Option<Arc<Scenario>>>,
    scenario_ref: StoredValue<Option<ScenarioRef>>,
    /// Stack of runs that a change of settings replaced: what undo returns to.
    former: StoredValue<Vec<Former>, LocalStorage>,
    /// Stack of runs that such an undo left: what redo returns to.
    later: StoredValue<Vec<Former>, LocalStorage>,
    /// The scenarios of this run with other classes of PACELC, the latest last: switching back restores their settings.
    pub(crate) former_classes: StoredValue<Vec<Arc<Scenario>>>,
    /// The stage as of the last event.
    pub(crate) frame: RwSignal<Arc<StageFrame>>,
    /// What moves on the stage: messages in flight, their marks, timers.
    pub(crate) traffic: RwSignal<Traffic>,
    /// Links lit by messages too fast to be drawn. A signal of its own, since it changes less often than `traffic`.
    pub(crate) lights: RwSignal<Vec<Streak>>,
    /// The run's position and pace, as shown.
    pub(crate) clock: RwSignal<Clock>,
    pub(crate) selected: RwSignal<Option<Selected>>,
    /// The message under the pointer, on the stage or on the timeline: both highlight it.
    pub(crate) hovered: RwSignal<Option<RecordId>>,
    /// The active tool.
    pub(crate) tool: RwSignal<Tool>,
    /// From whose perspective the stage is shown.
    pub(crate) seen_by: RwSignal<SeenBy>,
    /// Positions of nodes that the user has moved, in fractions of the stage.
    pub(crate) places: RwSignal<Vec<(NodeId, f32, f32)>>,
    pub(crate) caption: RwSignal<Option<Caption>>,
    /// How far the reader of this run's story has come; none if it tells none.
    pub(crate) reader: RwSignal<Option<Reader>>,
    pub(crate) dialog: RwSignal<Option<Dialog>>,
    /// A message for the user: an error, or what became of a link.
    pub(crate) notice: RwSignal<Option<String>>,
    /// The coast lines of maps; empty until they are needed.
    pub(crate) coast: RwSignal<String>,
    /// Text of the live region for screen readers.
    pub(crate) spoken: RwSignal<String>,
    pub(crate) speed: RwSignal<Speed>,
    /// What a lesson, an interview or a host page controls in the laboratory.
    pub(crate) guided: Guided,
    pulse: Pulse,
}

impl Lab {
    /// An empty laboratory.
    pub(crate) fn new() -> Lab {
        Lab::named("")
    }

    /// An empty laboratory whose element ids begin with a prefix.
    pub(crate) fn named(prefix: &'static str) -> Lab {
        Lab {
            prefix,
            twin: RwSignal::new(None),
            in_both: RwSignal::new(true),
            first: StoredValue::new(None),
            taken_back: StoredValue::new(Vec::new()),
            is_home: RwSignal::new(false),
            is_plain: RwSignal::new(false),
            wrong: RwSignal::new(Vec::new()),
            reasons: RwSignal::new(Vec::new()),
            owner: StoredValue::new(Owner::current()),
            whole: use_whole(),
            has_moved: StoredValue::new(false),
            framed: StoredValue::new((0, 0)),
            shown_at: StoredValue::new(f64::MIN),
            owes: StoredValue::new(false),
            follows: StoredValue::new(false),
            remembered: StoredValue::new(None),
            said_at: StoredValue::new(f64::MIN),
            said: StoredValue::new(None),
            playback: StoredValue::new_local(None),
            scenario: RwSignal::new(None),
            scenario_ref: StoredValue::new(None),
            former: StoredValue::new_local(Vec::new()),
            later: StoredValue::new_local(Vec::new()),
            former_classes: StoredValue::new(Vec::new()),
            frame: RwSignal::new(Arc::default()),
            traffic: RwSignal::new(Traffic::default()),
            lights: RwSignal::new(Vec::new()),
            clock: RwSignal::new(Clock::default()),
            selected: RwSignal::new(None),
            hovered: RwSignal::new(None),
            tool: RwSignal::new(Tool::default()),
            seen_by: RwSignal::new(SeenBy::Observer),
            places: RwSignal::new(Vec::new()),
            caption: RwSignal::new(None),
            reader: RwSignal::new(None),
            dialog: RwSignal::new(None),
            notice: RwSignal::new(None),
            coast: RwSignal::new(String::new()),
            spoken: RwSignal::new(String::new()),
            speed: RwSignal::new(Speed::Story { skip_quiet: true }),
            guided: Guided::free(),
            pulse: Pulse::new(),
        }
    }

    /// An empty laboratory for a run beside this one.
    pub(crate) fn beside(self) -> Lab {
        let owner = self.owner.get_value();
        let lab = owner.map_or_else(|| Lab::named("twin-"), |owner| owner.with(|| Lab::named("twin-")));
        lab.first.set_value(Some(self));
        lab
    }

    /// An open bet hides everything after this moment. Tracked.
    pub(crate) fn hides_after(self) -> Option<SimTime> {
        self.main().reader.read().as_ref().and_then(Reader::hides_after)
    }

    /// The scenario that runs, untracked.
    pub(crate) fn scenario(self) -> Option<Arc<Scenario>> {
        self.scenario.get_untracked()
    }

    /// The scenario that runs, tracked: another may replace it.
    pub(crate) fn running(self) -> Option<Arc<Scenario>> {
        self.scenario.get()
    }

    /// A sentence of the run, with what its keys are to people.
    pub(crate) fn in_their_words(self, text: &str) -> String {
        with_things(text, self.scenario().as_ref().map_or(&[], |scenario| &scenario.story.things))
    }

    /// The scenario's title and summary.
    pub(crate) fn about(self) -> (String, String) {
        let of = |scenario: &Scenario| (scenario.title.clone(), scenario.summary.clone());
        let twin = self.twin.get_untracked();
        match twin.as_ref().and_then(|twin| twin.stores.as_ref()) {
            Some(stores) => of(stores.scenario()),
            None => self.scenario.get_untracked().as_deref().map(of).unwrap_or_default(),
        }
    }

    /// Loads a session, paused at its cursor.
    pub(crate) fn load(self, session: Session, scenario: ScenarioRef) {
        self.load_telling(session, scenario, 0);
    }

    /// The same, without captions for records before `from`.
    fn load_telling(self, session: Session, scenario: ScenarioRef, from: u64) {
        let speed = self.speed.get_untracked();
        let is_watched = untrack(|| self.whole.is_here() && !self.is_plain.get());
        let mut playback = if is_watched { Playback::new(session, speed) } else { Playback::unwatched(session, speed) };
        if from > 0 {
            playback.tell_from(from);
        }
        self.set_up(playback, scenario);
    }

    /// Monitors every invariant from now on, and checks what has been run so far.
    pub(crate) fn watch_invariants(self) {
        self.playback.update_value(|playback| {
            if let Some(playback) = playback {
                playback.watch_invariants();
            }
        });
    }

    /// Loads a playback, paused at its cursor. Opening it may have taken several time slices.
    pub(crate) fn set_up(self, playback: Playback, scenario: ScenarioRef) {
        self.scenario.set(Some(Arc::new(playback.session().scenario().clone())));
        self.scenario_ref.set_value(Some(scenario));
        self.remembered.set_value(None);
        self.playback.set_value(Some(playback));
        self.reader.set(None);
        self.selected.set(None);
        self.hovered.set(None);
        self.turn();
    }

    /// Loads a session that comes from no scenario file, as a lesson's does. Captions start at record `tells_from`.
    pub(crate) fn show(self, session: Session, tells_from: u64) {
        let scenario = ScenarioRef::Inline(Box::new(session.scenario().clone()));
        self.load_telling(session, scenario, tells_from);
    }

    /// Whether the learner may use a tool.
    pub(crate) fn allows(self, tool: lesson::Tool) -> bool {
        self.guided.allowed.read().as_ref().is_none_or(|tools| tools.contains(&tool))
    }

    /// Reads the playback, if there is one.
    pub(crate) fn read<T>(self, look: impl FnOnce(&Playback) -> T) -> Option<T> {
        self.playback.try_with_value(|playback| playback.as_ref().map(look)).flatten()
    }

    /// Changes the playback and publishes the result.
    pub(crate) fn change<T>(self, change: impl FnOnce(&mut Playback) -> T) -> Option<T> {
        let out = self.playback.try_update_value(|playback| playback.as_mut().map(change)).flatten();
        self.turn();
        out
    }

    pub(crate) fn play(self) {
        self.change(Playback::play);
        self.pulse.start(move |passed_us| self.tick(passed_us));
    }

    pub(crate) fn pause(self) {
        self.change(Playback::pause);
    }

    pub(crate) fn toggle(self) {
        if self.clock.get_untracked().is_playing { self.pause() } else { self.play() }
    }

    pub(crate) fn set_speed(self, speed: Speed) {
        self.speed.set(speed);
        self.change(|playback| playback.set_speed(speed));
    }

    /// Handles one animation frame, and returns when the next is wanted.
    fn tick(self, passed_us: u64) -> Next {
        let twin = self.twin.try_get_untracked().flatten();
        let ticked = self.playback.try_update_value(|own| {
            let own = own.as_mut()?;
            match twin {
                None => Some(own.tick(passed_us)),
                Some(twin) => twin.lab.change_unseen(|other| own.tick_beside(other, passed_us)),
            }
        });
        let Some(ticked) = ticked.flatten() else { return Next::Never };
        let plays = self.read(Playback::is_playing) == Some(true);
        if !plays && !ticked.has_ended {
            // Paused after this frame was requested. `pause` has published the position already.
            return Next::Never;
        }
        if ticked.has_moved && !self.has_moved.get_value() {
            self.has_moved.set_value(true);
            // The benchmarks and browser tests read this mark: the time until a visitor sees something move.
            let _ = window().performance().map(|clock| clock.mark("netsplit-moving"));
            self.whole.come();
        }
        self.owe(ticked.has_events);
        self.publish(ticked.has_ended || self.is_due());
        if plays { self.next_frame() } else { Next::Never }
    }

    /// Publishes everything after a change that did not come from the animation loop.
    fn turn(self) {
        self.clock.update(|clock| clock.turn = clock.turn.wrapping_add(1));
        self.owe(true);
        self.publish(true);
        self.remember();
    }

    /// Renews the run record for a failure report, but only after interventions: nothing else changes what it replays.
    fn remember(self) {
        let done = self.read(|playback| {
            let branch = playback.session().active_branch();
            (branch.id(), branch.commands().len())
        });
        if self.prefix.is_empty() && self.remembered.get_value() != done {
            self.remembered.set_value(done);
            panic_screen::remember(self.record().as_ref());
        }
    }

    /// Changes the playback without publishing, which the other run's `publish` does.
    fn change_unseen<T>(self, change: impl FnOnce(&mut Playback) -> T) -> Option<T> {
        self.playback.try_update_value(|playback| playback.as_mut().map(change)).flatten()
    }

    /// Steps by one event or command; of two runs, by the one that comes first.
    pub(crate) fn step(self) {
        let beside = self.twin.get_untracked().map(|twin| twin.lab);
        self.change(|own| match beside {
            None => own.step(),
            Some(beside) => beside.change_unseen(|other| own.step_beside(other)).unwrap_or(false),
        });
    }

    /// Puts another run beside this one, on the same clock, or removes it.
    pub(crate) fn set_twin(self, twin: Option<Twin>) {
        self.taken_back.update_value(Vec::clear);
        self.twin.set(twin);
        self.turn();
    }

    /// Shows the stage from another perspective.
    pub(crate) fn see_as(self, seen_by: SeenBy) {
        self.seen_by.set(seen_by);
        self.turn();
    }
}

/// The laboratory from the context. A twin's stage has a context of its own.
pub(crate) fn use_lab() -> Lab {
    expect_context::<Lab>()
}
