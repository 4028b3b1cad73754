//! Lessons on the page: the catalogue, and the panel that guides through a lesson. What a step does to a run is in
//! `session::walk`; how it looks on the stage is up to the stage.

mod allowed_tools;
mod back_and_next;
mod button_labels;
mod catalogue;
mod driven;
mod fetching;
mod for_teachers;
mod homework;
mod linked;
mod navigation;
mod own_database;
mod pack;
mod pair;
mod panel;
mod predictions;
mod prose;
mod questions;
mod runs;
mod saved_progress;
mod state;
mod steps;
mod stills;
mod teacher;
mod walking;
mod wall_remote;

pub(crate) use allowed_tools::{has_no_tools, is_cued, is_link_marked, is_marked, offers};
pub(crate) use catalogue::CataloguePage;
pub(crate) use driven::Heard;
pub(crate) use fetching::{NoLesson, fetch};
pub(crate) use for_teachers::TeachersPage;
pub(crate) use homework::HandIn;
pub(crate) use linked::Linked;
pub(crate) use panel::{LessonPanel, show_top};
pub(crate) use prose::{blocks, line};
pub(crate) use state::Course;
