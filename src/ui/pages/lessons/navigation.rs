//! Moving through a lesson: on, back, out into free exploration, and back into the guided lesson. Owns what a step sets up on the
//! page; its runs are in `runs`, the labels of its buttons in `back_and_next`.

use std::collections::BTreeSet;

use leptos::prelude::*;
use netsplit_guide::lessons::prediction::{asked_clients, is_about_weaker_models};
use netsplit_guide::lessons::results::Results;
use netsplit_guide::story::HEADLINE_MAX;
use netsplit_session::lesson::{LessonEntry, LessonStep, Panel, StepKeyword, StepKind, Tool};
use netsplit_session::session::link::{self, LinkError};
use netsplit_session::session::walk::{self, LessonCursor};
use netsplit_view::facts::SeenBy;
use netsplit_view::playback::Playback;
use netsplit_view::playback::decisive_moment::{MomentSubject, describe_moment};
use netsplit_view::playback::pace::{Rate, Speed};
use wasm_bindgen::JsValue;
use web_sys::{History, UrlSearchParams};

use super::compute::{ComputedStep, StepRequest};
use super::load_stage::LoadStage;
use super::predictions::decided_question;
use super::remote_control::LearnerActivity;
use super::retry::summary_address;
use super::state::{LessonPlayer, StepPhase};
use crate::ui::kit::url_parameters::Query;
use crate::ui::kit::{storage, time_slice};
use crate::ui::playground::run_state::{RunState, Selected};

impl LessonPlayer {
    /// Goes to the next step. If the learner has been there, and has changed nothing since, it is restored as it was.
    pub(super) fn go_to_next_step(self) {
        let (step, kind_is_goal) = (self.current_step.get_untracked(), self.is_goal());
        if self.leave_for(step + 1) <= step {
            return;
        }
        let was_redone = kind_is_goal && self.runs.with_value(|keep| keep.at_goal.is_some());
        let was_changed = self.is_changed.get_untracked() || was_redone;
        self.update_progress(|done| {
            done.completed_steps.insert(self.step_id(step));
            // The last step only asks the learner to explore, so reaching it finishes the lesson.
            done.is_finished |= self.is_last(step + 1);
        });
        if self.is_last(step + 1) {
            self.report_score();
        }
        let kept =
            self.runs.with_value(|keep| keep.entry_states.get(step + 1).cloned().flatten()).filter(|_| !was_changed);
        let request = match kept {
            Some(place) => StepRequest::Return(place),
            None => {
                self.runs
                    .update_value(|keep| keep.entry_states.iter_mut().skip(step + 1).for_each(|place| *place = None));
                // The grader replays a goal from the author's starting state, so homework must start there too.
                let is_marked =
                    self.is_homework() && self.with_step(step + 1, |it| it.kind.word() == StepKeyword::Goal);
                match self.exit_state().filter(|_| !is_marked) {
                    Some(place) => StepRequest::Enter(step + 1, place),
                    None => StepRequest::Reach(step + 1),
                }
            }
        };
        // The button said that it starts the run.
        self.navigate_then(request, move || {
            if self.with_step(self.current_step.get_untracked(), |step| matches!(step.kind, StepKind::Run { .. })) {
                self.play();
            }
        });
    }

    /// Goes to the previous step, if there is one.
    pub(super) fn go_back(self) {
        if let Some(step) = self.current_step.get_untracked().checked_sub(1) {
            self.navigate(self.request_for_step(step));
        }
    }

    /// Restarts the current step exactly as it was entered. This is also the way back from free exploration.
    pub(super) fn restart_step(self) {
        self.navigate(self.request_for_step(self.current_step.get_untracked()));
    }

    /// Leaves the guided lesson: the run stays, and everything is allowed. Homework allows that only after its last
    /// question.
    pub(crate) fn explore_freely(self) {
        if self.open_question.get_untracked().is_some() {
            return;
        }
        let run_state = self.run_state;
        self.is_exploring.set(true);
        self.under_load.into_iter().for_each(LoadStage::set_free);
        run_state.pause();
        self.with_step(self.current_step.get_untracked(), |step| lift_restrictions(run_state, step));
        run_state.announcement.set("Everything is allowed now. The lesson will wait for you.".to_owned());
    }

    /// Leaves the lesson for its summary or, where it has none, for the next lesson.
    pub(super) fn leave_lesson(self) {
        let step = self.current_step.get_untracked();
        if let Some((_, address)) = self.way_from_retry(step) {
            let _ = window().location().set_href(&address);
            return;
        }
        self.update_progress(|done| {
            done.completed_steps.insert(self.step_id(step));
            // A lesson of one step has no earlier step that could finish it.
            done.is_finished |= step == 0;
        });
        if self.is_homework() {
            return self.hand_in();
        }
        if !self.has_summary() {
            return open_next_lesson(self.next_lesson.get_untracked());
        }
        let id = &self.lesson().id;
        let mut address = summary_address(id);
        if storage::is_disabled() || !storage::is_available() {
            let line = self.progress.read_untracked().to_line(id);
            address += &format!("&progress={}", String::from(js_sys::encode_uri_component(&line)));
        }
        let _ = window().location().set_href(&address);
    }

    /// Goes to a step, wherever the learner is, but in homework not past an open question.
    pub(crate) fn go_to(self, step: usize) {
        self.navigate(self.request_for_step(self.leave_for(step)));
    }

    /// Reports how many questions were answered correctly on the first try.
    fn report_score(self) {
        let lesson = self.lesson();
        let results = Results::of(&lesson, &self.progress.read_untracked(), &BTreeSet::new());
        let ms = time_slice::now() - self.opened_at_ms;
        self.last_activity.set(Some(LearnerActivity::Finished {
            lesson: lesson.id.clone(),
            score: results.score() as u32,
            max_score: results.questions.len() as u32,
            elapsed_ms: ms,
        }));
    }

    /// How to reach a step: restore it if the learner has been there, otherwise compute it from the lesson's start.
    fn request_for_step(self, step: usize) -> StepRequest {
        let kept = self.runs.with_value(|keep| keep.entry_states.get(step).cloned().flatten());
        kept.map_or(StepRequest::Reach(step), StepRequest::Return)
    }

    /// Recomputes the current step's run as the lesson's author wrote it, discarding what the learner did in earlier
    /// steps.
    pub(super) fn reset_to_authored_run(self) {
        self.navigate(StepRequest::Reach(self.current_step.get_untracked()));
    }

    /// Pauses playback, computes the requested lesson step in the background, and shows it.
    fn navigate(self, request: StepRequest) {
        self.navigate_then(request, move || self.open_at_stop());
    }

    /// On a slide, a walkthrough's step that isn't played into opens at its stop, where its caption is.
    pub(super) fn open_at_stop(self) {
        if self.is_slide && self.lesson().is_walkthrough() && self.stop().is_some() {
            self.skip();
        }
    }

    /// Pauses playback, computes the requested lesson step in the background, shows it, and then calls `then`.
    fn navigate_then(self, request: StepRequest, then: impl FnOnce() + 'static) {
        self.run_state.pause();
        self.compute(request, move |computed| {
            self.show_step(computed);
            then();
        });
    }

    /// Whether the current step asks the learner to bring about some condition in the simulation.
    fn is_goal(self) -> bool {
        self.with_step(self.current_step.get_untracked(), |step| matches!(step.kind, StepKind::Goal { .. }))
    }

    /// The lesson state from which the next step starts; `None` if it must be recomputed, as after skipping a goal.
    fn exit_state(self) -> Option<LessonCursor> {
        if let Some(runs) = self.under_load {
            return Some(LessonCursor::at_start(runs.session()));
        }
        let shown = self.run_state.with_playback(|playback| playback.session().clone());
        let step = self.current_step.get_untracked();
        let lesson = self.lesson();
        self.runs.with_value(|keep| {
            let place = keep.start.clone()?;
            Some(match &lesson.steps[step].kind {
                StepKind::Run { .. } => keep.end.clone().unwrap_or(place),
                StepKind::Goal { .. } => {
                    let since = place.since();
                    let is_reached = |run: &_| walk::is_reached(&lesson.steps[step], 0, run, &since);
                    // A learner who has done this step before may skip it. The run then continues as the author
                    // intended.
                    let run = shown.filter(is_reached).or_else(|| keep.at_goal.clone())?;
                    LessonCursor { trunk: run, ..place }
                }
                StepKind::Explore => LessonCursor { trunk: shown.unwrap_or_else(|| place.trunk.clone()), ..place },
                _ => place,
            })
        })
    }

    /// Shows a step at its beginning.
    pub(super) fn show_step(self, ComputedStep { start: place, end }: ComputedStep) {
        self.enter_step(place.step, || {
            self.run_state.set_comparison(None);
            self.runs.update_value(|keep| {
                // A run under load takes too much memory to keep one for every step.
                if self.under_load.is_some() {
                    keep.entry_states.fill(None);
                }
                keep.entry_states[place.step] = Some(place.clone());
                keep.start = Some(place.clone());
                keep.end = end;
                keep.at_goal = None;
            });
            self.set_speed(place.step);
            if let Some(recording) = self.lesson().recording_at(place.step) {
                self.run_state.node_positions.set(recording.positions.iter().map(|it| it.fractions()).collect());
            }
            if place.sides.len() == 2 {
                self.show_pair(&place);
            } else {
                self.show_run(place.shown().clone(), self.end_time(0), place.since().records);
            }
        });
    }

    /// Makes a step the current one. `show_runs` puts its runs on the stage.
    fn enter_step(self, step: usize, show_runs: impl FnOnce()) {
        self.record_work(|_| {});
        self.is_exploring.set(false);
        self.steps_entered.update(|count| *count += 1);
        self.hints_shown.set(0);
        self.deciding_moment.set(None);
        self.is_changed.set(false);
        self.goal_feedback.set(None);
        self.divergence.set(None);
        self.current_step.set(step);
        self.shown_option.set(None);
        show_runs();
        self.with_step(step, |step| self.apply_step_guidance(step));
        self.phase.set(self.first_phase(step));
        // Without a question, show the deciding moment at once.
        let is_shown_at_once =
            self.with_step(step, |step| matches!(step.kind, StepKind::Observe { question: None, .. }));
        if is_shown_at_once {
            self.show_deciding_moment();
        }
        self.update_progress(|done| done.current_step = self.step_id(step));
        self.update_url(step);
        if self.is_last(step) && !self.has_summary() {
            super::fetching::find_next_lesson(self.lesson().id.clone(), self.next_lesson);
        }
    }

    /// Follows the browser's Back and Forward from step to step.
    pub(super) fn follow_history(self) {
        let listener = window_event_listener(leptos::ev::popstate, move |_| {
            if let Some(step) = Query::read().step.and_then(|step| self.find_step(&step)) {
                self.go_to(step);
            }
        });
        on_cleanup(move || listener.remove());
    }

    /// Applies a step's own playback speed, if it has one. The step after it returns to the default story pace, unless
    /// the learner has chosen another speed.
    fn set_speed(self, step: usize) {
        if self.under_load.is_some() {
            return;
        }
        let wanted = self.with_step(step, |step| step.view.speed).map(|length| Speed::Fixed(Rate::per_second(length)));
        let before = self.runs.try_update_value(|keep| std::mem::replace(&mut keep.speed, wanted)).flatten();
        let is_the_steps = before == Some(self.run_state.speed.get_untracked());
        if let Some(speed) = wanted.or(is_the_steps.then_some(Speed::Story { skip_quiet: true })) {
            self.run_state.speed.set(speed);
        }
    }

    /// The phase in which a step opens: done if it was answered or watched before or has nothing to finish, otherwise
    /// ready.
    fn first_phase(self, step: usize) -> StepPhase {
        let is_answered = untrack(|| self.answer(step)).is_some();
        let was_watched = self.watched.read_untracked().keys().any(|(watched, _)| *watched == step);
        let is_done = self.with_step(step, |step| match &step.kind {
            StepKind::Vary { .. } => was_watched,
            kind if kind.question().is_some() => is_answered,
            kind => !kind.word().has_an_end(),
        });
        if is_done { StepPhase::Done } else { StepPhase::Ready }
    }

    /// Sets what the page shows and allows in a step.
    fn apply_step_guidance(self, step: &LessonStep) {
        let run_state = self.run_state;
        if matches!(step.kind, StepKind::Explore) {
            return lift_restrictions(run_state, step);
        }
        // An answer can be changed until the step is left, so nothing is revealed before that.
        let asks = matches!(step.kind, StepKind::Predict(_));
        run_state.guided.readings.set(Some(step.view.readings.clone()));
        run_state.guided.cued_tool.set(step.view.cue);
        run_state.guided.asked_clients.set(step.kind.question().map(asked_clients));
        let (lesson, here) = (self.lesson(), self.current_step.get_untracked());
        run_state.guided.shows_models.set(decided_question(&lesson, here).is_some_and(is_about_weaker_models));
        // A walkthrough's title describes the step's stop, so it isn't true on the way there.
        let is_headline = !self.is_walkthrough() && step.title.chars().count() <= HEADLINE_MAX;
        run_state.guided.step_title.set(is_headline.then(|| step.title.clone()));
        let beside = run_state.comparison.get_untracked().map(|comparison| comparison.run_state);
        for run_state in beside.into_iter().chain([run_state]) {
            run_state.guided.allowed_tools.set(Some(self.allowed_tools(step)));
            run_state.guided.panels.set(step.view.panels.clone());
            run_state.guided.hides_outcomes.set(asks);
            run_state.guided.highlights.set(step.view.highlight.clone());
        }
        run_state.set_perspective(step.view.see_as.map_or(SeenBy::Observer, |end| match end {
            netsplit_sim::base::Endpoint::Node(node) => SeenBy::Node(node),
            netsplit_sim::base::Endpoint::Client(client) => SeenBy::Client(client),
        }));
    }

    /// The tools that a step allows now. If it offers alternative runs, Play is withheld until one is chosen.
    pub(super) fn allowed_tools(self, step: &LessonStep) -> Vec<Tool> {
        let is_open = matches!(step.kind, StepKind::Vary { .. }) && self.shown_option.get_untracked().is_none();
        step.allow.iter().copied().filter(|tool| !is_open || *tool != Tool::Play).collect()
    }

    /// In a step that asks what happened, seeks to the event that decided the outcome and highlights it.
    pub(super) fn show_deciding_moment(self) {
        let (run_state, lesson, step) = (self.run_state, self.lesson(), self.current_step.get_untracked());
        let StepKind::Observe { deciding, .. } = &lesson.steps[step].kind else { return };
        let found = self.runs.with_value(|keep| {
            let place = keep.start.as_ref()?;
            let record = walk::find_deciding_record(*deciding, &place.trunk, &place.observed_since(&lesson))?;
            describe_moment(place.trunk.cluster(), record)
        });
        let Some(moment) = found else { return };
        run_state.set_perspective(SeenBy::Observer);
        run_state.update(|playback| playback.seek(moment.at));
        let (selected, marked) = match moment.subject {
            MomentSubject::Message { sent, from, to } => {
                let ends = [
                    netsplit_session::lesson::StageHighlight::End(from),
                    netsplit_session::lesson::StageHighlight::End(to),
                ];
                let link = netsplit_session::lesson::StageHighlight::Link(netsplit_sim::sim::LinkSpec::both(from, to));
                (Some(Selected::Message(sent)), [ends.as_slice(), &[link]].concat())
            }
            MomentSubject::Operation(operation) => {
                (Some(Selected::Operation(operation)), lesson.steps[step].view.highlight.clone())
            }
            MomentSubject::Endpoint(end) => (None, vec![netsplit_session::lesson::StageHighlight::End(end)]),
            MomentSubject::Cluster => (None, Vec::new()),
        };
        run_state.selected.set(selected);
        run_state.guided.highlights.set(marked);
        self.deciding_moment.set(Some(format!(
            "At {}: {}.",
            crate::ui::kit::time_labels::format_time(moment.at),
            moment.description
        )));
    }

    /// Sets what a share link contains besides the run: the lesson, the step, and which of its alternative runs
    /// (`option`) is shown.
    pub(super) fn set_share_query(self, step: usize, option: Option<usize>) {
        if let Some(linked) = self.linked {
            return self.run_state.guided.lesson_query.set(linked.fragment());
        }
        let (lesson, id) = (self.lesson.with_value(|lesson| lesson.id.clone()), self.step_id(step));
        let option = option.map(|option| format!("&option={}", option + 1)).unwrap_or_default();
        let homework = if self.is_homework() { "&homework=1" } else { "" };
        self.run_state.guided.lesson_query.set(format!("?lesson={lesson}&step={id}{option}{homework}"));
    }

    /// Points the browser's URL and the share link at this step.
    fn update_url(self, step: usize) {
        self.set_share_query(step, None);
        // A slide that is reloaded must have all of its steps again.
        if !(self.is_slide && self.linked.is_some()) {
            let lesson = self.linked.is_none().then(|| self.lesson().id.clone());
            put_step_in_address(lesson.as_deref(), &self.step_id(step), self.steps_entered.get_untracked() > 1);
        }
    }
}

/// Opens a lesson, or the list if there is none to go on with.
fn open_next_lesson(next: Option<LessonEntry>) {
    let location = window().location();
    let address = next.map_or("?page=lessons".to_owned(), |next| {
        // A frame keeps its other settings.
        let words = UrlSearchParams::new_with_str(&location.search().unwrap_or_default());
        let Ok(words) = words else { return format!("?lesson={}", next.id) };
        words.delete("step");
        words.delete("option");
        words.set("lesson", &next.id);
        format!("?{}", String::from(words.to_string()))
    });
    let _ = location.set_href(&address);
}

/// Puts a step into the page's URL, so that it can be bookmarked and reloaded. A step that the learner `has_moved` to is an
/// entry in the browser's history, except in an embed, whose history is its host's. Without a `lesson`, the fragment holds it.
fn put_step_in_address(lesson: Option<&str>, step: &str, has_moved: bool) {
    let location = window().location();
    let Ok(words) = UrlSearchParams::new_with_str(&location.search().unwrap_or_default()) else { return };
    // A link whose run cannot be decoded is still a link to a run.
    let has_run = location.hash().is_ok_and(|fragment| !matches!(link::decode(&fragment), Err(LinkError::NoRun)));
    let is_there = words.get("step").as_deref() == Some(step);
    if has_run && is_there {
        // Keep the link that was opened: it still leads here.
        return;
    }
    let is_new_entry = has_moved && !is_there && !Query::read().is_scene;
    words.delete("option");
    lesson.into_iter().for_each(|lesson| words.set("lesson", lesson));
    words.set("step", step);
    let fragment = location.hash().ok().filter(|_| lesson.is_none()).unwrap_or_default();
    let address = format!("?{}{fragment}", String::from(words.to_string()));
    if let Ok(history) = window().history() {
        let record = if is_new_entry { History::push_state_with_url } else { History::replace_state_with_url };
        let _ = record(&history, &JsValue::NULL, "", Some(&address));
    }
}

/// Removes everything that a lesson step imposes on the page: tool limits, hidden outcomes, highlights and playback
/// stops. The step's boards stay, because exploring continues what it has shown.
fn lift_restrictions(run_state: RunState, step: &LessonStep) {
    let boards = step.view.panels.iter().copied().filter(|it| matches!(it, Panel::Terms | Panel::Logs));
    let beside = run_state.comparison.get_untracked().map(|comparison| comparison.run_state);
    for run_state in beside.into_iter().chain([run_state]) {
        run_state.guided.allowed_tools.set(None);
        run_state.guided.readings.set(None);
        run_state.guided.panels.set(boards.clone().collect());
        run_state.guided.hides_outcomes.set(false);
        run_state.guided.highlights.set(Vec::new());
        run_state.guided.cued_tool.set(None);
        run_state.guided.shows_models.set(false);
        run_state.guided.step_title.set(None);
        run_state.guided.undo_floor.set(0);
        run_state.update(|playback: &mut Playback| playback.play_up_to(None));
        run_state.set_perspective(SeenBy::Observer);
    }
}
