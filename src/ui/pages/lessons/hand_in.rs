//! Handing in homework: the learner's score, what became of each task, and the file that they save.

use leptos::prelude::*;
use netsplit_challenge::progress::challenge_of_homework;
use netsplit_guide::lessons::outline::name_in_homework;
use netsplit_session::session::homework::{HomeworkFile, TaskOutcome};

use super::homework::storage_key;
use super::state::{LessonPlayer, use_lesson_player};
use crate::ui::kit::copy_field::CopyField;
use crate::ui::kit::storage;
use crate::ui::playground::dialogs::file::save_text;
use crate::ui::playground::run_state::Dialog;

impl LessonPlayer {
    /// Brings the homework up to date, and opens the dialog for handing it in.
    pub(super) fn hand_in(self) {
        self.record_prediction(true);
        self.show_hand_in();
    }

    /// Opens the dialog for handing in the homework, with the outcome of each task. Does nothing outside homework.
    pub(super) fn show_hand_in(self) {
        let Some(file) = self.homework.get_untracked() else { return };
        let (lesson, open) = (self.lesson(), self.open_question.get_untracked());
        let task = |(at, outcome)| (name_in_homework(&lesson, at, open).to_owned(), outcome);
        let tasks = file.tasks(&lesson).into_iter().map(task).collect();
        self.run_state.dialog.set(Some(Dialog::HandIn(Box::new(file), tasks)));
    }
}

/// The button that opens the dialog for handing in the homework.
#[component]
pub(super) fn HandInButton() -> impl IntoView {
    let player = use_lesson_player();
    view! { <button type="button" class="link" id="hand-in" on:click=move |_| player.hand_in()>"Hand in"</button> }
}

/// The dialog that shows the score and lets the learner save the file. `tasks` has each task's title and outcome.
#[component]
pub(crate) fn HandIn(file: HomeworkFile, tasks: Vec<(String, TaskOutcome)>) -> impl IntoView {
    let (text, homework) = (file.to_text(), file.homework);
    let words = homework.name.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    let name = format!("{}-{}.txt", homework.lesson, words.collect::<Vec<_>>().join("-").to_lowercase());
    let (saved, asks) = (RwSignal::new(String::new()), RwSignal::new(false));
    let advice = format!(
        "Nothing is sent from here. Save the file and give it to your teacher. It carries the name {}.",
        homework.name
    );
    let (file, lesson) = (text.clone(), homework.lesson);
    let start_over = move |_| {
        if asks.get_untracked() {
            let key = storage_key(&lesson);
            storage::delete(|name| name == key);
            let task =
                challenge_of_homework(&lesson).map_or(format!("lesson={lesson}"), |id| format!("challenge={id}"));
            let _ = window().location().set_search(&format!("?{task}&homework=1"));
        }
        asks.set(true);
    };
    view! {
        {score(tasks)}
        <p>{advice}</p>
        <button type="button" class="go" id="save-homework" on:click=move |_| saved.set(save_text(&file, "text/plain", &name))>"Save the file"</button>
        <p role="status">{move || saved.get()}</p>
        <details id="homework-text">
            <summary>"Or copy the file's text"</summary>
            <p>"This is all that the file holds. Its last line encodes the same data and your exact actions, so that your teacher \
                can replay them. Don't change it."</p>
            <CopyField label="Text" text id="homework" />
        </details>
        <button type="button" class="link" id="other-name" on:click=start_over>
            {move || if asks.get() { "Press again to delete this homework from the browser" } else { "Delete my answers and start over" }}
        </button>
    }
}

/// The points so far, and a line for each task.
fn score(tasks: Vec<(String, TaskOutcome)>) -> AnyView {
    let points = || tasks.iter().filter_map(|(_, outcome)| outcome.points());
    let is_open = |outcome: TaskOutcome| matches!(outcome, TaskOutcome::NotDone | TaskOutcome::NotWritten);
    let total = format!("Your score: {} of {}.", points().sum::<usize>(), points().count());
    let left = match tasks.iter().filter(|(_, outcome)| is_open(*outcome)).count() {
        0 => String::new(),
        1 => " One task isn't done yet.".to_owned(),
        open => format!(" {open} tasks aren't done yet."),
    };
    let line = |(title, outcome): (String, TaskOutcome)| {
        let result = match outcome {
            TaskOutcome::Correct => "Correct",
            TaskOutcome::Incorrect => "Incorrect",
            TaskOutcome::Skipped => "Skipped",
            TaskOutcome::Reached => "Goal reached",
            TaskOutcome::SolutionShown => "Solution shown",
            TaskOutcome::Written => "For your teacher to read",
            TaskOutcome::AddedLater => "Added later, so it doesn’t count",
            TaskOutcome::NotDone | TaskOutcome::NotWritten => "Not done yet",
        };
        view! { <li class:open=is_open(outcome)><span>{title}</span> " " <span>{result}</span></li> }
    };
    view! {
        <p id="score"><strong>{total}</strong> {left}</p>
        <ul class="homework-tasks" aria-label="Your tasks">{tasks.into_iter().map(line).collect_view()}</ul>
    }
    .into_any()
}
