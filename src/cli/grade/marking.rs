//! Marks one learner's homework: finds its lesson, replays its goals and counts its points.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::slice;
use std::sync::Arc;

use netsplit_challenge::Challenge;
use netsplit_challenge::progress::{HOMEWORK_STEP, challenge_of_homework};
use netsplit_session::lesson::Lesson;
use netsplit_session::session::homework::{
    GoalGrade, Homework, HomeworkGrades, TaskOutcome, asks_the_same, before_added_steps, seed_for,
};
use netsplit_session::session::proof::SeedProver;

use super::GradedFile;
use crate::lesson::OwnLesson;
use crate::library::{CHALLENGES, LESSONS, earlier_lessons};
use crate::{Failure, challenge, lesson, load};

/// The result of marking one file.
pub(super) struct Marks {
    pub(super) grades: HomeworkGrades,
    /// Each task of the lesson, in order: the id of its step, and its outcome.
    pub(super) tasks: Vec<(String, TaskOutcome)>,
}

impl Marks {
    /// The points earned, and the points possible.
    pub(super) fn score(&self) -> (usize, usize) {
        let points = || self.tasks.iter().filter_map(|(_, outcome)| outcome.points());
        (points().sum(), points().count())
    }
}

/// Marks homework, loading and proving each lesson once.
pub(super) struct Marker {
    lessons: BTreeMap<String, Option<OwnLesson>>,
    /// The editions that earlier releases had of them, once some homework has needed those.
    earlier_lessons: BTreeMap<String, Vec<Arc<Lesson>>>,
    challenges: BTreeMap<String, Option<Challenge>>,
    /// Whether a lesson holds with a seed that it doesn't list.
    unlisted_seeds: BTreeMap<(String, u32), bool>,
}

impl Marker {
    /// `files` are the teacher's own lessons and challenges.
    pub(super) fn new(files: &[PathBuf]) -> Result<Self, Failure> {
        let (challenges, files): (Vec<PathBuf>, Vec<PathBuf>) =
            files.iter().cloned().partition(|it| challenge::is_challenge(it));
        let challenges = challenges.iter().map(|file| challenge::load_own(file).map(|it| (it.id.clone(), Some(it))));
        let challenges = challenges.collect::<Result<_, _>>()?;
        let lessons = lesson::load_and_prove(&files)?.into_iter().map(|it| (it.lesson.id.clone(), Some(it))).collect();
        Ok(Self { lessons, earlier_lessons: BTreeMap::new(), challenges, unlisted_seeds: BTreeMap::new() })
    }

    /// Gives a row its marks, or a flag that says why it has none. Work under another name isn't marked.
    pub(super) fn mark(&mut self, row: &mut GradedFile) -> Result<(), Failure> {
        let Some(work) = row.work.as_ref().filter(|_| row.other_name.is_none()) else { return Ok(()) };
        let homework = &work.homework;
        if let Some(id) = challenge_of_homework(&homework.lesson) {
            if !self.challenges.contains_key(id) {
                self.challenges.insert(id.to_owned(), find_challenge(id)?);
            }
            mark_challenge(self.challenges[id].as_ref(), row);
            return Ok(());
        }
        if !self.lessons.contains_key(&homework.lesson) {
            self.lessons.insert(homework.lesson.clone(), find_lesson(&homework.lesson)?);
        }
        let Some(own) = self.lessons[&homework.lesson].clone() else {
            row.flags.push("not graded: name the file of its lesson with --lesson".to_owned());
            return Ok(());
        };
        let today = own.lesson;
        let lesson = self.edition_of(homework, &today);
        // Any change to the lesson's seeds reassigns them, and a file doesn't say which seeds there were.
        let (seed, expected) = (homework.seed, seed_for(&lesson, &homework.name));
        let is_same_task = was_set_by(homework, &lesson);
        if seed != expected {
            row.remarks.push(format!("{OTHER_VERSION}: it has seed {seed}, and this name now gets {expected}"));
        } else if !is_same_task {
            row.remarks.push(OTHER_VERSION.to_owned());
        }
        if !self.holds_with(&lesson, seed) {
            row.flags.push(format!("not graded: this version of the lesson doesn't hold with seed {seed}; pass the earlier one with --lesson"));
            return Ok(());
        }
        let grades = grades_of(homework, &lesson, &today);
        let mut tasks: Vec<_> =
            work.tasks(&lesson).into_iter().map(|(at, it)| (lesson.steps[at].id.clone(), it)).collect();
        for (step, outcome) in &tasks {
            if *outcome == TaskOutcome::AddedLater {
                row.remarks.push(format!("`{step}` was added after this homework was begun, and doesn't count"));
            }
            if !is_same_task && outcome.points().is_some() && homework.work(step).is_none() {
                row.remarks.push(format!("`{step}` scores 0, but may not have been in that version"));
            }
        }
        for (step, grade) in &grades.goals {
            let GoalGrade::Refuted(why) = grade else { continue };
            tasks.iter_mut().filter(|(id, _)| id == step).for_each(|(_, outcome)| *outcome = TaskOutcome::NotDone);
            row.flags.push(if is_same_task {
                format!("`{step}` does not replay: {why}")
            } else {
                format!("not graded: `{step}` needs the version of the lesson that it was done with; use --lesson")
            });
        }
        row.marks = Some(Marks { grades, tasks });
        Ok(())
    }

    /// The edition of a lesson that set the homework: today's, unless it was that of an earlier release.
    fn edition_of(&mut self, homework: &Homework, today: &Arc<Lesson>) -> Arc<Lesson> {
        if was_set_by(homework, today) {
            return today.clone();
        }
        let load = || earlier_lessons(&today.id).map(Arc::new).collect();
        let earlier = self.earlier_lessons.entry(today.id.clone()).or_insert_with(load);
        earlier.iter().find(|it| was_set_by(homework, it)).unwrap_or(today).clone()
    }

    /// Whether the lesson's right answers are right with this seed.
    fn holds_with(&mut self, lesson: &Arc<Lesson>, seed: u32) -> bool {
        let prove = || lesson.scenario.load.is_none() && SeedProver::of(lesson).prove(seed).is_ok();
        seed == lesson.scenario.seed
            || lesson.seeds.contains(&seed)
            || *self.unlisted_seeds.entry((lesson.id.clone(), seed)).or_insert_with(prove)
    }
}

/// Whether a lesson is the one that the homework was begun with, apart from its wording and any added steps.
fn was_set_by(homework: &Homework, lesson: &Lesson) -> bool {
    asks_the_same(lesson, homework.edition) || before_added_steps(lesson, homework.edition).is_some()
}

/// Grades homework by the `edition` that set it. The page may have been updated while the learner was at work, so a goal
/// also counts if it replays in today's.
fn grades_of(homework: &Homework, edition: &Arc<Lesson>, today: &Arc<Lesson>) -> HomeworkGrades {
    let mut grades = HomeworkGrades::of(homework, edition);
    let is_refuted = |grade: &GoalGrade| matches!(grade, GoalGrade::Refuted(_));
    if !Arc::ptr_eq(edition, today) && grades.goals.iter().any(|(_, grade)| is_refuted(grade)) {
        for (step, later) in HomeworkGrades::of(homework, today).goals {
            let refuted = grades.goals.iter_mut().find(|(id, grade)| *id == step && is_refuted(grade));
            if let Some((_, grade)) = refuted.filter(|_| !is_refuted(&later)) {
                *grade = later;
            }
        }
    }
    grades
}

const OTHER_VERSION: &str = "made with another version of the lesson";

/// A lesson by its id: a file of that name in the current folder, or one that comes with the program.
fn find_lesson(id: &str) -> Result<Option<OwnLesson>, Failure> {
    // The id is untrusted input, so it is only compared with file names and never turned into a path.
    let beside = load::files(Path::new("."), "md").into_iter().find(|file| file.file_stem().is_some_and(|it| it == id));
    let known = || load::known_ids(&LESSONS).into_iter().find(|known| known == id).map(PathBuf::from);
    let Some(path) = beside.or_else(known) else { return Ok(None) };
    Ok(lesson::load_and_prove(slice::from_ref(&path))?.pop().filter(|it| it.lesson.id == id))
}

/// A challenge by its id, found as a lesson is.
fn find_challenge(id: &str) -> Result<Option<Challenge>, Failure> {
    let is_named = |file: &PathBuf| file.file_stem().is_some_and(|it| it == id) && challenge::is_challenge(file);
    match load::files(Path::new("."), "toml").into_iter().find(is_named) {
        Some(file) => Ok(Some(challenge::load_own(&file)?).filter(|it| it.id == id)),
        None => CHALLENGES.ids().find(|known| *known == id).map(|id| challenge::read(Path::new(id))).transpose(),
    }
}

/// Replays the solution of a challenge, which earns one point, and another if it is at par.
fn mark_challenge(challenge: Option<&Challenge>, row: &mut GradedFile) {
    let Some((challenge, work)) = challenge.zip(row.work.as_ref()) else {
        return row.flags.push("not graded: name the file of its challenge with --lesson".to_owned());
    };
    let (grade, count) = challenge.grade(work);
    let is_same_task = work.homework.edition == u64::from(challenge.version);
    match &grade {
        GoalGrade::Refuted(why) if is_same_task => row.flags.push(format!("its solution does not replay: {why}")),
        GoalGrade::Refuted(_) => row
            .flags
            .push("not graded: it needs the version of the challenge that it was done with; use --lesson".to_owned()),
        _ => row.remarks.extend(count.map(|count| format!("solved in {}", challenge.count(count)))),
    }
    let tasks = challenge.homework_tasks(work, count).map(|(id, outcome)| (id.to_owned(), outcome)).to_vec();
    let grades = HomeworkGrades { goals: vec![(HOMEWORK_STEP.to_owned(), grade)], ..HomeworkGrades::default() };
    row.marks = Some(Marks { grades, tasks });
}
