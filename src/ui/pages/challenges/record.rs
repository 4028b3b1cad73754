//! Keeps what the player does in a challenge: as progress in the browser's storage, and in their homework if it is homework.

use leptos::prelude::*;
use netsplit_challenge::Challenge;
use netsplit_challenge::progress::{HOMEWORK_STEP, Progress, challenge_of_homework};
use netsplit_session::session::homework::{GoalActions, HomeworkFile};

use crate::ui::kit::{storage, time_slice};
use crate::ui::pages::lessons::{load_homework, storage_key};
use crate::ui::playground::run_state::Dialog;

/// The name under which the progress in all challenges is stored.
pub(super) const KEY: &str = "challenges";

pub(super) fn stored() -> String {
    storage::read(KEY).unwrap_or_default()
}

/// Deletes the progress in all challenges, and their homework.
pub(super) fn delete_all() {
    storage::delete(|name| {
        name == KEY || name.strip_prefix(&storage_key("")).and_then(challenge_of_homework).is_some()
    });
}

#[derive(Clone, Copy)]
pub(super) struct Record {
    pub(super) challenge: StoredValue<Challenge>,
    pub(super) is_homework: bool,
    /// The time up to which the homework has counted, in milliseconds.
    counted_until: StoredValue<f64>,
}

/// The number of moves or changes in the solution that homework holds.
fn count_in(file: &HomeworkFile) -> Option<usize> {
    file.written.get(HOMEWORK_STEP).map(|answer| Progress { best: None, begun: answer.clone() }.begun_count())
}

impl Record {
    pub(super) fn new(challenge: Challenge, is_homework: bool) -> Self {
        Self { challenge: StoredValue::new(challenge), is_homework, counted_until: StoredValue::new(time_slice::now()) }
    }

    /// The unfinished attempt, as links write it.
    pub(super) fn begun(self) -> String {
        Progress::read(&stored(), &self.challenge.read_value()).begun
    }

    fn update(self, change: impl FnOnce(&mut Progress)) {
        let challenge = self.challenge.read_value();
        storage::update(KEY, |stored| {
            let mut progress = Progress::read(stored, &challenge);
            change(&mut progress);
            progress.write(stored, &challenge)
        });
    }

    pub(super) fn save_begun(self, attempt: String) {
        self.update(|progress| progress.begun = attempt);
    }

    /// Keeps a solution with `count` moves or changes, unless an earlier one was better. The grader compares its `actions`.
    pub(super) fn save_solution(self, answer: String, count: usize, actions: Option<GoalActions>) {
        self.update(|progress| {
            *progress =
                Progress { best: Some(progress.best.map_or(count, |best| best.min(count))), begun: String::new() }
        });
        self.change_homework(|file| {
            if !file.homework.work_mut(HOMEWORK_STEP).was_shown && count_in(file).is_none_or(|best| count < best) {
                file.homework.work_mut(HOMEWORK_STEP).actions = actions;
                file.written.insert(HOMEWORK_STEP.to_owned(), answer);
            }
        });
    }

    /// Notes in the homework how many hints were read before the first solution, and whether the author's was shown.
    pub(super) fn save_help(self, hints: usize, was_shown: bool) {
        self.change_homework(|file| {
            let is_unsolved = count_in(file).is_none();
            let work = file.homework.work_mut(HOMEWORK_STEP);
            work.hints = work.hints.max(if is_unsolved { hints as u8 } else { 0 });
            work.was_shown |= was_shown;
        });
    }

    /// Changes the stored homework, adds the time since the last change, and returns it. `None` unless this is homework.
    fn change_homework(self, change: impl FnOnce(&mut HomeworkFile)) -> Option<HomeworkFile> {
        let (id, now) = (self.challenge.read_value().homework_id(), time_slice::now());
        let mut file = load_homework(&id).filter(|_| self.is_homework)?;
        let work = file.homework.work_mut(HOMEWORK_STEP);
        work.ms = work.ms.saturating_add((now - self.counted_until.get_value()) as u32);
        self.counted_until.set_value(now);
        change(&mut file);
        storage::write(&storage_key(&id), &file.to_text());
        Some(file)
    }

    /// The dialog that hands the homework in.
    pub(super) fn hand_in(self) -> Option<Dialog> {
        let (file, challenge) = (self.change_homework(|_| {})?, self.challenge.read_value());
        let titles = ["Solve the challenge".to_owned(), format!("Solve it in {}", challenge.count(challenge.par()))];
        let outcomes = challenge.homework_tasks(&file, count_in(&file)).map(|(_, outcome)| outcome);
        Some(Dialog::HandIn(Box::new(file), titles.into_iter().zip(outcomes).collect()))
    }
}
