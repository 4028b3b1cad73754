//! The learner's way through a lesson as the page holds it: the current step, its progress, the answers. `Course` consists of
//! handles, so it is `Copy` and moves into every event handler. The runs live outside the reactive graph, in [`Keep`].

use std::collections::BTreeMap;
use std::sync::Arc;

use leptos::prelude::*;
use netsplit_session::lesson::{Lesson, LessonEntry, Step};
use netsplit_session::session::homework::Homework;
use netsplit_session::session::walk::Place;
use netsplit_session::session::{BranchId, Session};
use netsplit_view::pace::Speed;

use super::driven::Heard;
use super::pair::Parting;
use super::saved_progress::{self, Done};
use crate::ui::embed::{Scene, use_scene};
use crate::ui::lab::Lab;
use crate::ui::time_slice;

/// How far the current step is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    /// The run that leads to it is being computed.
    Walking,
    /// It is at its beginning.
    Ready,
    /// Its run is playing.
    Running,
    Done,
    /// It cannot be shown.
    Failed(String),
}

/// The runs behind a step.
#[derive(Default)]
pub(super) struct Keep {
    /// Where each step was entered, for going back.
    pub(super) entered: Vec<Option<Place>>,
    /// Where the step, or the run that was chosen in it, began.
    pub(super) place: Option<Place>,
    /// Where it will end, if it runs.
    pub(super) end: Option<Place>,
    /// The branch that is shown and its number of commands: if either differs, the learner has intervened.
    pub(super) plan: Option<(BranchId, usize)>,
    /// The run at the time when the goal was reached.
    pub(super) reached: Option<Session>,
    /// The speed that the step asks for, if any.
    pub(super) speed: Option<Speed>,
}

#[derive(Clone, Copy)]
pub(crate) struct Course {
    pub(super) lab: Lab,
    pub(super) lesson: StoredValue<Arc<Lesson>>,
    pub(super) keep: StoredValue<Keep, LocalStorage>,
    /// The current step, from 0.
    pub(super) here: RwSignal<usize>,
    pub(super) phase: RwSignal<Phase>,
    /// The progress in this lesson, as it is stored.
    pub(super) done: RwSignal<Done>,
    /// Whether the progress could not be stored.
    pub(super) is_unkept: RwSignal<bool>,
    /// The observations that were tried in this visit, as step and choice.
    pub(super) tried: RwSignal<Vec<(usize, usize)>>,
    /// Which run of a vary step is shown.
    pub(super) shown: RwSignal<Option<usize>>,
    /// The runs of vary and twin steps that were watched to their end, as step and run, with whether they ended as intended.
    pub(super) watched: RwSignal<BTreeMap<(usize, usize), bool>>,
    /// What the deciding runs have confirmed, by the question's step: one of its answers, or none of them.
    pub(super) borne_out: RwSignal<BTreeMap<usize, Option<usize>>>,
    /// Whether the step's run has ended differently than its text says.
    pub(super) went_otherwise: RwSignal<bool>,
    /// How many hints for the current goal are shown.
    pub(super) hints: RwSignal<usize>,
    /// What is still wrong with what the learner has done towards the current goal.
    pub(super) missing: RwSignal<Option<String>>,
    /// What happened in the deciding moment, once it is highlighted.
    pub(super) lit: RwSignal<Option<String>>,
    /// Where the two runs of a twin step diverge.
    pub(super) parting: RwSignal<Option<Parting>>,
    /// Whether the learner has seen them diverge.
    pub(super) has_parted: RwSignal<bool>,
    /// Whether the learner has changed the current run.
    pub(super) is_changed: RwSignal<bool>,
    /// Whether the learner has left the guided lesson to explore freely.
    pub(super) roams: RwSignal<bool>,
    /// The lesson that the last step leads to, once it is known.
    pub(super) next_lesson: RwSignal<Option<LessonEntry>>,
    /// What the learner has just said or done.
    pub(crate) heard: RwSignal<Option<Heard>>,
    /// When the lesson was opened, in milliseconds of the page's clock.
    pub(super) began: f64,
    /// How often a step was shown from its beginning. From the second time on, its heading takes the focus.
    pub(super) arrivals: RwSignal<u32>,
    /// Incremented by each walk, so that the result of an outdated one is dropped.
    pub(super) walks: StoredValue<u32>,
    /// What the learner will hand in, if the lesson is homework.
    pub(super) homework: StoredValue<Option<Homework>>,
    /// Up to when its time is counted, in milliseconds of the page's clock.
    pub(super) counted: StoredValue<f64>,
}

impl Course {
    pub(super) fn new(lab: Lab, lesson: Arc<Lesson>, step: usize, homework: Option<Homework>) -> Course {
        // What a teacher has answered in this browser must not show on the wall.
        let is_wall = use_scene().is_some_and(Scene::is_wall);
        let done = if is_wall { Done::default() } else { saved_progress::of(&stored_as(&lesson, homework.is_some())) };
        let keep = Keep { entered: vec![None; lesson.steps.len()], ..Keep::default() };
        Course {
            lab,
            lesson: StoredValue::new(lesson),
            keep: StoredValue::new_local(keep),
            here: RwSignal::new(step),
            phase: RwSignal::new(Phase::Walking),
            done: RwSignal::new(done),
            is_unkept: RwSignal::new(false),
            tried: RwSignal::new(Vec::new()),
            shown: RwSignal::new(None),
            watched: RwSignal::new(BTreeMap::new()),
            borne_out: RwSignal::new(BTreeMap::new()),
            went_otherwise: RwSignal::new(false),
            hints: RwSignal::new(0),
            missing: RwSignal::new(None),
            lit: RwSignal::new(None),
            parting: RwSignal::new(None),
            has_parted: RwSignal::new(false),
            is_changed: RwSignal::new(false),
            roams: RwSignal::new(false),
            next_lesson: RwSignal::new(None),
            heard: RwSignal::new(None),
            began: time_slice::now(),
            arrivals: RwSignal::new(0),
            walks: StoredValue::new(0),
            homework: StoredValue::new(homework),
            counted: StoredValue::new(time_slice::now()),
        }
    }

    pub(super) fn lesson(self) -> Arc<Lesson> {
        self.lesson.get_value()
    }

    /// Reads a step of the lesson.
    pub(super) fn with_step<T>(self, step: usize, look: impl FnOnce(&Step) -> T) -> T {
        self.lesson.with_value(|lesson| look(&lesson.steps[step]))
    }

    /// The name of a step, under which its progress is stored.
    pub(super) fn id(self, step: usize) -> String {
        self.with_step(step, |step| step.id.clone())
    }

    pub(super) fn is_last(self, step: usize) -> bool {
        self.lesson.with_value(|lesson| step + 1 == lesson.steps.len())
    }

    /// The answer to a step's question: `None` if there is none yet, `Some(None)` if the question was skipped.
    pub(super) fn answer(self, step: usize) -> Option<Option<usize>> {
        let id = self.id(step);
        self.done.read().answers.get(&id).copied()
    }

    /// Whether a step was ever done.
    pub(super) fn is_done(self, step: usize) -> bool {
        let id = self.id(step);
        self.done.read().steps.contains(&id)
    }

    /// Changes the progress, and stores it.
    pub(super) fn note(self, change: impl FnOnce(&mut Done)) {
        self.done.update(change);
        let is_kept = saved_progress::keep(&stored_as(&self.lesson(), self.is_homework()), &self.done.read_untracked());
        self.is_unkept.set(!is_kept);
    }
}

fn stored_as(lesson: &Lesson, is_homework: bool) -> String {
    if is_homework { super::homework::progress_name(&lesson.id) } else { lesson.id.clone() }
}

pub(super) fn use_course() -> Course {
    expect_context::<Course>()
}
