//! The interview as the page holds it, and all that changes it: which question, where in it, and which run is on the stage.

use std::sync::Arc;

use leptos::html::H1;
use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_interview::{Attempt, Interview, Part, Played, RunId};
use netsplit_session::lesson::{Placed, Tool};
use netsplit_session::session::Session;
use wasm_bindgen::JsValue;

use super::stored;
use crate::ui::catalogue;
use crate::ui::lab::Lab;
use crate::ui::lessons::show_top;
use crate::ui::url_parameters::Query;

#[derive(Clone, Copy)]
pub(super) struct Talk {
    pub(super) lab: Lab,
    pub(super) questions: StoredValue<Vec<Arc<Interview>>>,
    /// The databases that people know, to name those that decide alike.
    pub(super) known: RwSignal<Vec<Placed>>,
    /// The current question; none while the list is shown.
    pub(super) here: RwSignal<Option<usize>>,
    /// The question that `attempt` is about. It stays while the list is shown.
    last: StoredValue<usize>,
    pub(super) attempt: RwSignal<Attempt>,
    pub(super) words: RwSignal<String>,
    /// The run on the stage, and whether it is still on its way to its end.
    pub(super) shown: RwSignal<Option<RunId>>,
    pub(super) runs: RwSignal<bool>,
    /// The runs of this question that were counted.
    counted: StoredValue<Vec<(RunId, Arc<Played>)>>,
    pub(super) heading: NodeRef<H1>,
}

pub(super) fn use_talk() -> Talk {
    expect_context::<Talk>()
}

impl Talk {
    pub(super) fn new(lab: Lab, questions: Arc<Vec<Interview>>) -> Self {
        let talk = Self {
            lab,
            questions: StoredValue::new(Arc::unwrap_or_clone(questions).into_iter().map(Arc::new).collect()),
            known: RwSignal::new(Vec::new()),
            here: RwSignal::new(None),
            last: StoredValue::new(0),
            attempt: RwSignal::new(Attempt::default()),
            words: RwSignal::new(String::new()),
            shown: RwSignal::new(None),
            runs: RwSignal::new(false),
            counted: StoredValue::new(Vec::new()),
            heading: NodeRef::new(),
        };
        // At once, since the page may have no network later.
        spawn_local(async move {
            talk.known.try_set(catalogue::systems().await.unwrap_or_default());
        });
        Effect::new(move |_| {
            let now = lab.clock.get().time;
            let has_ended = |id: &RunId| talk.runs.get_untracked() && now >= talk.played(*id).shown().1;
            if let Some(id) = talk.shown.get_untracked().filter(has_ended) {
                talk.runs.set(false);
                // What the model answer shows is not the candidate's own run.
                if talk.part() != Part::Model {
                    talk.change(|attempt| attempt.see(id));
                }
            }
        });
        talk
    }

    pub(super) fn question(self) -> Arc<Interview> {
        self.questions.with_value(|all| all[self.last.get_value()].clone())
    }

    pub(super) fn part(self) -> Part {
        self.attempt.read_untracked().part
    }

    /// The parts that the question has.
    pub(super) fn parts(self) -> Vec<Part> {
        let question = self.question();
        let has = |part: &Part| match part {
            Part::Design | Part::Model => true,
            Part::FollowUps => question.tasks.iter().any(|task| task.follows.is_some()),
            Part::Ask | Part::Grade | Part::Keep => !question.is_exercise,
        };
        Part::ALL.into_iter().filter(has).collect()
    }

    /// Changes the attempt, and keeps it for the next visit.
    pub(super) fn change(self, change: impl FnOnce(&mut Attempt)) {
        self.attempt.update(change);
        stored::keep_attempt(&self.question(), &self.attempt.read_untracked());
    }

    /// Opens a question where it was left, or the list.
    pub(super) fn open(self, at: Option<usize>) {
        self.clear_stage();
        self.here.set(at);
        let (mut name, mut title) = (String::new(), "Interview".to_owned());
        if let Some(at) = at {
            self.last.set_value(at);
            let question = self.question();
            (name, title) = (format!("&question={}", question.id), question.title.clone());
            self.counted.set_value(Vec::new());
            self.words.set(stored::own_words(&question.id));
            self.attempt.set(stored::attempt(&question));
            let (part, task) = self.attempt.with_untracked(|attempt| (attempt.part, attempt.task));
            self.arrive(if self.parts().contains(&part) { part } else { self.parts()[0] }, Some(task));
        }
        document().set_title(&format!("{title} – Netsplit"));
        let own = Query::read().system.map(|word| format!("&system={}", js_sys::encode_uri_component(&word)));
        let address = format!("?page=interview{name}{}", own.unwrap_or_default());
        if let Ok(history) = window().history() {
            let _ = history.replace_state_with_url(&JsValue::NULL, "", Some(&address));
        }
    }

    /// Goes to a part, and there to its first task.
    pub(super) fn go(self, part: Part) {
        self.go_to(part, None);
    }

    pub(super) fn go_to(self, part: Part, task: Option<usize>) {
        self.arrive(part, task);
        request_animation_frame(move || {
            show_top();
            if let Some(heading) = self.heading.get_untracked() {
                let _ = heading.focus();
            }
        });
    }

    fn arrive(self, part: Part, task: Option<usize>) {
        let question = self.question();
        self.change(|attempt| {
            // The follow-up that was open last is not asked again of another design.
            attempt.task = task.unwrap_or(0);
            let tasks = attempt.tasks(&question, part);
            (attempt.part, attempt.task) =
                (part, task.filter(|it| tasks.contains(it)).or(tasks.first().copied()).unwrap_or(0));
        });
        self.show_design();
    }

    fn clear_stage(self) {
        self.lab.pause();
        self.runs.set(false);
        self.shown.set(None);
    }

    /// The run of the open task as it is designed now, if that is complete. Tracked.
    pub(super) fn designed(self) -> Option<RunId> {
        let (attempt, question) = (self.attempt.read(), self.question());
        attempt.tasks(&question, attempt.part).contains(&attempt.task).then(|| attempt.run(&question, attempt.task))?
    }

    /// Shows the end of the open task's run if that was seen, and otherwise its beginning.
    fn show_design(self) {
        self.clear_stage();
        let task = self.attempt.read_untracked().task;
        match untrack(|| self.designed()) {
            Some(id) if self.attempt.read_untracked().seen.contains(&id) => self.show(id, true),
            Some(id) => self.show(id, false),
            // The servers and the people are the same in all designs.
            None if matches!(self.part(), Part::Design | Part::FollowUps) => self.show(RunId { task, run: 0 }, false),
            None => {}
        }
    }

    /// Chooses an alternative. Where another design of the task was seen, the new one runs at once.
    pub(super) fn pick(self, decision: usize, alternative: usize) {
        self.change(|attempt| _ = attempt.picks.insert(decision, alternative));
        let has_before = |id: &RunId| self.attempt.read_untracked().before(*id).is_some();
        match untrack(|| self.designed()).filter(has_before) {
            Some(id) => self.play(id),
            None => self.show_design(),
        }
    }

    /// Takes over the design of a run, and plays it.
    pub(super) fn play_design(self, id: RunId) {
        let question = self.question();
        let task = &question.tasks[id.task];
        self.change(|attempt| {
            attempt.picks.extend(task.decisions.iter().copied().zip(question.run(id).picks.iter().copied()));
            (attempt.part, attempt.task) =
                (if task.follows.is_some() { Part::FollowUps } else { Part::Design }, id.task);
        });
        self.play(id);
    }

    pub(super) fn played(self, id: RunId) -> Arc<Played> {
        let known = self.counted.with_value(|all| all.iter().find(|(other, _)| *other == id).map(|(_, it)| it.clone()));
        known.unwrap_or_else(|| {
            let played = Arc::new(self.question().play(id));
            self.counted.update_value(|all| all.push((id, played.clone())));
            played
        })
    }

    fn show(self, id: RunId, is_over: bool) {
        let played = self.played(id);
        let (begins, ends) = played.shown();
        match Session::new(&played.scenario, played.scenario.seed) {
            Ok(session) => {
                self.lab.show(session, 0);
                self.lab.change(|playback| {
                    playback.seek(if is_over { ends } else { begins });
                    playback.tell(played.parts(), Vec::new());
                    playback.stop_at(Some(ends));
                });
                self.shown.set(Some(id));
                self.runs.set(!is_over);
                // No run is played before it is designed.
                let is_designed = self.part() == Part::Model || untrack(|| self.designed()).is_some();
                self.lab.guided.allowed.set(Some(if is_designed { vec![Tool::Play, Tool::Step] } else { Vec::new() }));
            }
            Err(error) => self.lab.notice.set(Some(format!("This run cannot be shown: {error}"))),
        }
    }

    /// Plays a run on the stage from its beginning.
    pub(super) fn play(self, id: RunId) {
        self.show(id, false);
        self.lab.play();
        // On a phone the stage is below the choices.
        request_animation_frame(|| scroll_to(".stages"));
    }

    /// Goes to the end of the run on the stage.
    pub(super) fn finish(self) {
        let Some(id) = self.shown.get_untracked() else { return };
        self.lab.pause();
        self.lab.change(|playback| playback.seek(self.played(id).shown().1));
    }
}

/// Scrolls the page, where it scrolls at all, until something is at its top.
pub(super) fn scroll_to(selector: &str) {
    if let Ok(Some(element)) = document().query_selector(selector) {
        window().scroll_by_with_x_and_y(0.0, element.get_bounding_client_rect().top());
    }
}
