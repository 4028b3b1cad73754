//! The editor's state, and what its controls do. The stage shows the selected step's run, which can't be changed here.

use std::sync::Arc;
use std::time::Duration;

use leptos::prelude::*;
use netsplit_guide::story::StoryPanel;
use netsplit_guide::walkthrough::{ReplayedRun, STEPS_MAX, Step, StepIndex, Walkthrough, link};
use netsplit_session::lesson::{StageHighlight, Stop, Tool};
use netsplit_sim::base::SimTime;
use netsplit_sim::sim::LinkSpec;
use netsplit_view::family::space_time;
use netsplit_view::panels::timeline::Timeline;
use netsplit_view::playback::Playback;
use netsplit_view::space_time::Selection;
use netsplit_view::stage::StageFrame;

use super::opening::Opened;
use super::under_load;
use crate::ui::pages::load::player::Player;
use crate::ui::playground::dialogs::page_url;
use crate::ui::playground::dialogs::share_run::positions_query;
use crate::ui::playground::present;
use crate::ui::playground::run_state::moves::{Input, MovesOnStage, Place};
use crate::ui::playground::run_state::{RunState, Selected};
use crate::ui::playground::timeline::Slider;

/// How long after a keystroke the draft is put into the address. Browsers limit how often that may be done.
const SAVE_DELAY: Duration = Duration::from_millis(300);
/// How many changes can be undone.
const UNDO_MAX: usize = 100;

/// The state of the editor. It holds only handles, so it is `Copy`.
#[derive(Clone, Copy)]
pub(super) struct Editor {
    pub(super) run_state: RunState,
    /// The player of a run under load, which shows it in place of `run_state`.
    pub(super) under_load: Option<Player>,
    pub(super) walkthrough: RwSignal<Walkthrough>,
    /// The replayed run of each part.
    runs: StoredValue<Vec<ReplayedRun>, LocalStorage>,
    pub(super) selected: RwSignal<StepIndex>,
    /// Counts the changes other than typing. A text field that was redrawn for every keystroke would lose its caret.
    pub(super) revision: RwSignal<u32>,
    /// The part whose run is on the stage.
    shown_part: StoredValue<Option<usize>>,
    /// The walkthrough and the selection before each change.
    history: StoredValue<Vec<(Walkthrough, StepIndex)>>,
    /// Whether the last change was typing, which further typing joins.
    is_typing: StoredValue<bool>,
    /// The cluster's timeline, above which the pins stand.
    pub(super) timeline: RwSignal<Option<(Slider, RwSignal<Vec<Timeline>>)>>,
    /// Whether a press on the stage highlights something.
    pub(super) is_picking: RwSignal<bool>,
    pub(super) is_sharing: RwSignal<bool>,
    pub(super) is_presenting: RwSignal<bool>,
}

impl Editor {
    pub(super) fn new(run_state: RunState, Opened { walkthrough, runs, notice }: Opened) -> Result<Self, String> {
        let player = runs[0].record().is_none().then(|| under_load::player(runs[0].session(), runs[0].end()));
        run_state.guided.allowed_tools.set(Some(vec![Tool::Play, Tool::Timeline]));
        run_state.node_positions.set(walkthrough.positions.iter().map(|it| it.fractions()).collect());
        let to_check = walkthrough.indexes().find(|at| walkthrough.step(*at).is_some_and(|step| step.needs_check));
        let editor = Self {
            run_state,
            under_load: player.transpose()?,
            walkthrough: RwSignal::new(walkthrough),
            runs: StoredValue::new_local(runs),
            selected: RwSignal::default(),
            revision: RwSignal::new(0),
            shown_part: StoredValue::new(None),
            history: StoredValue::default(),
            is_typing: StoredValue::new(false),
            timeline: RwSignal::new(None),
            is_picking: RwSignal::new(false),
            is_sharing: RwSignal::new(false),
            is_presenting: RwSignal::new(false),
        };
        run_state.set_moves(Some(Arc::new(editor)));
        editor.select(to_check.unwrap_or_default());
        run_state.notice.set(notice);
        editor.save();
        Effect::new(move |pending: Option<Option<TimeoutHandle>>| {
            document().set_title(&format!("{} – Netsplit", editor.walkthrough.read().title));
            pending.flatten().inspect(|timeout| timeout.clear());
            set_timeout_with_handle(move || editor.save(), SAVE_DELAY).ok()
        });
        Effect::new(move |_| editor.pick_event(run_state.selected_events.get()));
        Ok(editor)
    }

    /// The fragment of a link to the walkthrough.
    pub(super) fn fragment(self) -> String {
        link::encode(&self.walkthrough.read_untracked())
    }

    /// Puts the draft into the address, so that a reload restores it.
    pub(super) fn save(self) {
        let address = present::editor_url(&self.fragment());
        let saved = window().history().and_then(|it| it.replace_state_with_url(&"".into(), "", Some(&address)));
        if saved.is_err() {
            let text = "The browser can’t keep your draft, so a reload will lose it. Use Share or export to save it";
            self.run_state.notice.set(Some(text.to_owned()));
        }
    }

    /// Asks something of the walkthrough and its runs, without tracking either.
    pub(super) fn ask<T>(self, ask: impl FnOnce(&Walkthrough, &mut [ReplayedRun]) -> T) -> T {
        ask(&self.walkthrough.read_untracked(), &mut self.runs.write_value())
    }

    /// The selected step, as of the last change other than typing. Tracked.
    pub(super) fn step(self) -> Step {
        self.revision.track();
        self.walkthrough.read_untracked().step(self.selected.get()).cloned().unwrap_or_default()
    }

    /// Selects a step, and shows its stop.
    pub(super) fn select(self, at: StepIndex) {
        let Some(step) = self.walkthrough.read_untracked().step(at).cloned() else { return };
        if self.shown_part.get_value() != Some(at.part) {
            self.shown_part.set_value(Some(at.part));
            let shown =
                self.ask(|_, runs| Some((runs[at.part].record()?.scenario.clone(), runs[at.part].session().clone())));
            shown.into_iter().for_each(|(scenario, session)| self.run_state.load(session, scenario));
        }
        if self.selected.get_untracked() != at {
            self.is_picking.set(false);
            self.selected.set(at);
        }
        self.is_typing.set_value(false);
        self.run_state.guided.highlights.set(step.highlights);
        self.show(step.stop);
    }

    /// Pauses the stage at a stop of the selected part.
    pub(super) fn show(self, stop: Stop) {
        if let Some(player) = self.under_load {
            player.stop_at(Some(self.end()));
            return player.seek(stop.time);
        }
        self.run_state.update(|playback| {
            playback.pause();
            playback.seek_stop(stop);
            playback.play_up_to(Some(stop));
        });
    }

    /// The playhead as a stop.
    pub(super) fn playhead(self) -> Stop {
        match self.under_load {
            Some(player) => Stop::after(player.time.get_untracked()),
            None => self.run_state.update(Playback::stop).unwrap_or_default(),
        }
    }

    /// The end of the selected part's run.
    pub(super) fn end(self) -> SimTime {
        self.ask(|_, runs| runs[self.selected.get_untracked().part].end())
    }

    pub(super) fn pause(self) {
        self.run_state.pause();
        self.under_load.inspect(|player| player.playhead.is_playing.set(false));
    }

    /// Makes a change that can be undone, and selects the step that it returns. `None` means that there was no room.
    pub(super) fn change(
        self,
        change: impl FnOnce(&mut Walkthrough, StepIndex, &mut Vec<ReplayedRun>) -> Option<StepIndex>,
    ) {
        let (mut changed, at) = (self.walkthrough.get_untracked(), self.selected.get_untracked());
        let Some(next) = change(&mut changed, at, &mut self.runs.write_value()) else {
            return self
                .run_state
                .notice
                .set(Some(format!("A walkthrough has at most {STEPS_MAX} steps. Remove one first")));
        };
        if changed != *self.walkthrough.read_untracked() {
            self.remember();
        }
        self.replace(changed, next);
    }

    /// Changes the selected step.
    pub(super) fn change_step(self, change: impl FnOnce(&mut Step)) {
        self.change(|walkthrough, at, _| walkthrough.step_mut(at).map(change).map(|()| at));
    }

    /// Takes over what the author has typed.
    pub(super) fn type_text(self, change: impl FnOnce(&mut Walkthrough, StepIndex)) {
        if !self.is_typing.get_value() {
            self.remember();
            self.is_typing.set_value(true);
        }
        self.walkthrough.update(|walkthrough| change(walkthrough, self.selected.get_untracked()));
    }

    fn remember(self) {
        let mut history = self.history.write_value();
        history.push((self.walkthrough.get_untracked(), self.selected.get_untracked()));
        if history.len() > UNDO_MAX {
            history.remove(0);
        }
    }

    fn replace(self, walkthrough: Walkthrough, selected: StepIndex) {
        if walkthrough.parts.len() != self.walkthrough.read_untracked().parts.len() {
            self.shown_part.set_value(None);
        }
        self.walkthrough.set(walkthrough);
        self.revision.update(|count| *count += 1);
        self.select(selected);
    }

    pub(super) fn undo(self) {
        let Some((before, selected)) = self.history.write_value().pop() else {
            return self.run_state.notice.set(Some("There is nothing to undo.".to_owned()));
        };
        before.restore_runs(&mut self.runs.write_value());
        self.replace(before, selected);
    }

    /// Replays the selected step. From anywhere else, plays up to the next stop and selects its step.
    pub(super) fn play(self) {
        let (at, playhead) = (self.selected.get_untracked(), self.playhead());
        let stops: Vec<Stop> =
            self.walkthrough.read_untracked().parts[at.part].steps.iter().map(|step| step.stop).collect();
        let (from, step) = match stops.iter().position(|stop| *stop > playhead) {
            _ if at.step > 0 && playhead == stops[at.step] => (stops[at.step - 1], at.step),
            Some(next) => (playhead, next),
            None => (stops[stops.len().saturating_sub(2)], stops.len() - 1),
        };
        self.select(StepIndex { step, ..at });
        if let Some(player) = self.under_load {
            player.seek(from.time);
            player.stop_at(Some(stops[step].time));
            return player.play_on();
        }
        self.run_state.update(|playback| {
            playback.seek_stop(from);
            playback.play_up_to(Some(stops[step]));
        });
        self.run_state.play();
    }

    /// Highlights the event that the author has selected in a diagram.
    fn pick_event(self, selection: Selection) {
        let Some(id) = selection.current else { return };
        self.run_state.selected_events.set(Selection::default());
        let index =
            self.run_state.with_playback(|it| space_time(it.session().cluster(), Selection::default())?.find(id));
        if let Some(index) = index.flatten().filter(|_| self.is_picking.get_untracked()) {
            self.pick(StageHighlight::Event(index as u16));
        }
    }

    pub(super) fn pick(self, highlight: StageHighlight) {
        self.is_picking.set(false);
        self.change_step(|step| step.toggle_highlight(highlight));
    }

    /// Returns to free play with the first run. The address keeps the draft, so that *Present this run* comes back to it.
    pub(super) fn change_the_run(self) {
        self.save();
        let query = if self.under_load.is_some() { "?page=load".to_owned() } else { positions_query(self.run_state) };
        let fragment = link::encode_draft(&self.walkthrough.read_untracked());
        self.run_state.notice.set(present::open(&format!("{}{query}#{fragment}", page_url())).err());
    }
}

impl MovesOnStage for Editor {
    /// The caption has the narration's place.
    fn narrate(&self, _: &mut StoryPanel) {}

    fn mark(&self, _: &mut StageFrame, _: &Playback) {}

    fn view(&self, place: Place<'_>) -> Option<AnyView> {
        if let Place::Timeline(slider, timelines) = place {
            self.timeline.set(Some((*slider, timelines)));
        }
        None
    }

    fn shows_whole_run(&self) -> bool {
        true
    }

    fn takes(&self, input: Input<'_>) -> bool {
        match input {
            Input::Play => self.play(),
            Input::Undo => self.undo(),
            Input::Press(on) if self.is_picking.get_untracked() => match on {
                Selected::Node(node) => self.pick(StageHighlight::End(node.into())),
                Selected::Client(client) => self.pick(StageHighlight::End(client.into())),
                Selected::Link(one, other) => self.pick(StageHighlight::Link(LinkSpec::both(one, other))),
                Selected::Message(_) | Selected::Operation(_) => {}
            },
            Input::Press(_) | Input::Action(_) | Input::Stroke(_) => {
                let text = "The run is fixed here. Use Pick on the stage to highlight something, or Change the run to act on it";
                self.run_state.notice.set(Some(text.to_owned()));
            }
            Input::Redo | Input::StartOver => {}
        }
        true
    }
}
