//! A lesson as homework: asks for a name, records what the learner does, and keeps them from looking past an open
//! question. The stored file is the only copy that counts, since several tabs may have it open.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_session::lesson::{Lesson, StepKeyword};
use netsplit_session::session::Session;
use netsplit_session::session::homework::{
    FoundHomework, GoalActions, Homework, HomeworkFile, NAME_MAX, StepWork, WRITTEN_MAX, task_hash,
};

use super::state::{LessonPlayer, use_lesson_player};
use crate::ui::kit::focus::focus;
use crate::ui::kit::{storage, time_slice};
use crate::ui::playground::run_state::Dialog;

/// The local storage key, before the lesson's id, of the learner's homework file.
pub(super) const KEY_PREFIX: &str = "homework.";

/// The name under which progress is stored while a lesson is homework, so that earlier practice doesn't count.
pub(super) fn progress_name(lesson: &str) -> String {
    format!("{lesson}+homework")
}

/// The name under which a lesson's homework file is stored.
pub(crate) fn storage_key(lesson: &str) -> String {
    format!("{KEY_PREFIX}{lesson}")
}

/// The homework that was begun in this browser. It keeps its seed, even if the lesson's seeds have changed since.
pub(crate) fn load_homework(lesson: &str) -> Option<HomeworkFile> {
    Some(FoundHomework::all_in(&storage::read(&storage_key(lesson))?).pop()?.ok()?.file)
}

/// The form that asks for the learner's name before homework starts, and then puts the new homework into `begun`.
#[component]
pub(super) fn AskName(lesson: Arc<Lesson>, begun: RwSignal<Option<HomeworkFile>>) -> impl IntoView {
    let title = lesson.title.clone();
    let lesson = StoredValue::new(lesson);
    // Continues homework that another tab has begun meanwhile, and returns whether there is any.
    let resume = move || {
        let stored = load_homework(&lesson.get_value().id);
        stored.map(|file| begun.set(Some(file))).is_some()
    };
    storage::follow(&storage_key(&lesson.get_value().id), move || _ = resume());
    let begin = move |name: String| {
        let lesson = lesson.get_value();
        if let Some(homework) = Homework::new(&lesson, &name).filter(|_| !resume()) {
            super::saved_progress::update(&progress_name(&lesson.id), |progress| *progress = Default::default());
            storage::write(&storage_key(&lesson.id), &homework.to_file());
            begun.set(Some(homework.into()));
        }
    };
    let about = [
        "Take the lesson as usual. At the end, you save a small file and give it to your teacher. It has your name, your choices and \
         written answers, what you did to reach each goal, the hints and solutions that you looked at, and your time.",
        "Each goal earns a point, and so does each question that you get right the first time. You can't look ahead, and a prediction \
         is final once you go on or hand in. Nothing leaves this browser by itself.",
    ];
    name_form(&title, about, Callback::new(begin))
}

/// The form itself, with two paragraphs on how the homework works. `on_name` gets a name that isn't empty.
pub(crate) fn name_form(title: &str, about: [&'static str; 2], on_name: Callback<String>) -> AnyView {
    let (name, is_missing) = (RwSignal::new(String::new()), RwSignal::new(false));
    let begin =
        move || Homework::tidy_name(&name.get_untracked()).map_or_else(|| is_missing.set(true), |it| on_name.run(it));
    view! {
        <section class="ask-name">
            <h1>{format!("Homework: {title}")}</h1>
            <p>{about[0]}</p>
            <p>{about[1]}</p>
            <label for="name">"Your name, as your teacher knows it"</label>
            <input
                id="name"
                type="text"
                autocomplete="name"
                maxlength=NAME_MAX
                on:input=move |event| name.set(event_target_value(&event))
                on:keydown=move |event| if event.key() == "Enter" && !event.is_composing() { begin() }
            />
            <p role="alert">{move || is_missing.get().then_some("Write your name first.")}</p>
            <button type="button" class="go" id="begin" on:click=move |_| begin()>"Begin"</button>
        </section>
    }
    .into_any()
}

impl LessonPlayer {
    /// Whether the lesson is being taken as homework. Not tracked.
    pub(super) fn is_homework(self) -> bool {
        self.homework.read_untracked().is_some()
    }

    /// Whether the homework's record of the step with this index meets a condition. Tracked.
    pub(super) fn has_recorded(self, step: usize, is_met: impl FnOnce(&StepWork) -> bool) -> bool {
        self.homework.read().as_ref().and_then(|file| file.homework.work(&self.step_id(step))).is_some_and(is_met)
    }

    /// What the learner has written in a step of their homework. Tracked.
    pub(super) fn written_answer(self, step: usize) -> String {
        let homework = self.homework.read();
        homework.as_ref().and_then(|file| file.written.get(&self.step_id(step)).cloned()).unwrap_or_default()
    }

    /// Keeps this tab's homework in step with other tabs, and confines the run while a question is open.
    pub(super) fn watch_homework(self) {
        if !self.is_homework() {
            return;
        }
        Effect::new(move |_| self.run_state.guided.is_confined.set(self.open_question.get().is_some()));
        storage::follow(&storage_key(&self.lesson_id()), move || {
            // The learner has spent this time in the other tab, which has counted it.
            self.time_counted_until_ms.set_value(time_slice::now());
            let Some(file) = self.current_homework() else { return };
            self.homework.set(Some(file));
            if matches!(self.run_state.dialog.get_untracked(), Some(Dialog::HandIn(..))) {
                self.show_hand_in();
            }
        });
    }

    /// The homework as it is stored now. If another tab has deleted it or started over, the page reloads instead.
    fn current_homework(self) -> Option<HomeworkFile> {
        let own = self.homework.get_untracked()?;
        if storage::is_disabled() {
            return Some(own);
        }
        let (lesson, here) = (self.lesson(), self.current_step.get_untracked());
        let stored = load_homework(&lesson.id).filter(|HomeworkFile { homework, .. }| {
            (&homework.name, homework.seed) == (&own.homework.name, own.homework.seed)
                && homework.first_open_question(&lesson).is_none_or(|open| here <= open)
        });
        if stored.is_none() {
            let _ = window().location().reload();
        }
        stored
    }

    /// Changes the stored homework, if the lesson is homework.
    fn change_homework(self, change: impl FnOnce(&mut HomeworkFile)) {
        let Some(mut file) = self.current_homework() else { return };
        change(&mut file);
        storage::write(&storage_key(&file.homework.lesson), &file.to_text());
        self.homework.set(Some(file));
    }

    /// Applies `change` to the homework's record of the current step, and adds the time since the last update.
    pub(super) fn record_work(self, change: impl FnOnce(&mut StepWork)) {
        let (step, now) = (self.step_id(self.current_step.get_untracked()), time_slice::now());
        self.change_homework(|file| {
            let work = file.homework.work_mut(&step);
            work.ms = work.ms.saturating_add((now - self.time_counted_until_ms.get_value()) as u32);
            self.time_counted_until_ms.set_value(now);
            change(work);
        });
    }

    /// Prepares to go to the step `to`, and returns how far the learner may go. Moving on records their prediction,
    /// which they can change until then.
    pub(super) fn leave_for(self, to: usize) -> usize {
        self.record_prediction(to > self.current_step.get_untracked());
        self.limit_to_open_question(to)
    }

    /// Brings the current step's record up to date, with the learner's prediction if that `is_final`.
    pub(super) fn record_prediction(self, is_final: bool) {
        let here = self.current_step.get_untracked();
        let is_prediction = self.with_step(here, |step| step.kind.word()) == StepKeyword::Predict;
        let answer = untrack(|| self.answer(here)).filter(|_| is_prediction && is_final);
        let answer = answer.map(|answer| answer.map(|choice| choice as u8));
        self.record_work(|work| work.answers.extend(answer.filter(|answer| work.answers.last() != Some(answer))));
    }

    /// The step `to`, or the open question before it, with a notice that says why.
    pub(super) fn limit_to_open_question(self, to: usize) -> usize {
        let Some(open) = self.open_question.get_untracked().filter(|open| *open < to) else { return to };
        self.run_state.notice.set(Some("In homework, answer or skip this question before you go on".to_owned()));
        open
    }

    /// Records the hints used and whether the solution was shown, unless the goal has already been reached.
    pub(super) fn record_help(self, hints: usize, is_shown: bool) {
        self.record_work(|work| {
            if work.actions.is_none() {
                work.hints = work.hints.max(hints as u8);
                work.was_shown |= is_shown;
            }
        });
    }

    /// Records how a goal was first reached. The actions are replayed as the grader will replay them, so the learner is
    /// told immediately if they wouldn't count.
    pub(super) fn record_goal_reached(self, run: &Session) {
        let here = self.current_step.get_untracked();
        let place = self.runs.with_value(|keep| keep.entry_states[here].clone());
        let Some(place) = place else { return };
        self.record_goal_actions(|| {
            let actions = GoalActions::since(&place, run);
            self.with_step(here, |step| actions.replay(step, &place)).map(|()| actions)
        });
    }

    /// Records the actions that have reached the current step's goal, unless it has been reached or solved before.
    pub(super) fn record_goal_actions(self, actions: impl FnOnce() -> Result<GoalActions, String>) {
        self.record_work(|work| {
            if work.actions.is_some() || work.was_shown {
                return;
            }
            match actions() {
                Ok(actions) => work.actions = Some(actions),
                Err(why) => self
                    .run_state
                    .notice
                    .set(Some(format!("This solution can't be handed in: {why}. Restart this step, and try again"))),
            }
        });
    }
}

/// The field for a written answer in homework. It is final once the learner has seen the model answer.
#[component]
pub(super) fn HomeworkAnswer() -> impl IntoView {
    let player = use_lesson_player();
    let step = player.current_step.get_untracked();
    let is_final = Memo::new(move |_| player.has_recorded(step, |work| work.was_shown));
    let write = move |text: String| {
        let id = player.step_id(step);
        player.change_homework(|file| {
            if text.is_empty() {
                file.written.remove(&id);
            } else {
                file.written.insert(id, text);
            }
        });
    };
    // Earlier releases kept the answer out of the homework, and promised that nobody else would see it.
    let (lesson, private) =
        (player.lesson(), super::saved_progress::written_answer(&player.lesson_id(), &player.step_id(step)));
    let is_earlier =
        player.homework.read_untracked().as_ref().is_some_and(|it| it.homework.edition != task_hash(&lesson));
    let may_be_private = RwSignal::new(is_earlier);
    let is_private = Memo::new(move |_| {
        may_be_private.get() && player.written_answer(step).is_empty() && !private.get().trim().is_empty()
    });
    let edit = move |text: String| {
        if is_private.get_untracked() && !text.is_empty() {
            return private.set(text);
        }
        may_be_private.set(false);
        write(text);
    };
    let confirm = move |_| {
        write(untrack(|| private.get()).chars().take(WRITTEN_MAX).collect());
        may_be_private.set(false);
        focus("own-words");
    };
    let note = move || {
        if is_private.get() {
            "You wrote this when answers weren’t handed in. Your teacher sees it only if you add it to your homework file."
        } else if is_final.get() {
            "Your answer is final, and goes into your homework file."
        } else if player.written_answer(step).encode_utf16().count() >= WRITTEN_MAX {
            "The field is full. Anything beyond this length isn't kept."
        } else {
            "Your answer goes into your homework file. You can change it until you see the model answer."
        }
    };
    view! {
        <p class="not-saved" role="status">{|| storage::warning().map(|warning| format!("{warning} Hand in before you leave."))}</p>
        <textarea
            id="own-words"
            rows="5"
            maxlength=WRITTEN_MAX
            readonly=is_final
            prop:value=move || if is_private.get() { private.get() } else { player.written_answer(step) }
            on:input=move |event| edit(event_target_value(&event))
        ></textarea>
        <p class="quiet">{note}</p>
        {move || is_private.get().then(|| view! {
            <p><button type="button" class="go quiet" id="confirm-answer" on:click=confirm>"Add it to my homework"</button></p>
        })}
    }
}
