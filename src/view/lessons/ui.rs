//! Lessons on the page: the catalogue, and the panel that guides through a lesson. What a step does to a run is in
//! `session::walk`; how it looks on the stage is up to the stage.

mod catalogue;
mod course;
mod driven;
mod fetching;
mod flow;
mod foot;
mod kept;
mod linked;
mod own_database;
mod pair;
mod panel;
mod predictions;
mod prose;
mod questions;
mod rules;
mod runs;
mod steps;
mod walking;
mod words;

pub(crate) use catalogue::CataloguePage;
pub(crate) use course::Course;
pub(crate) use driven::Heard;
pub(crate) use fetching::{NoLesson, fetch};
pub(crate) use linked::Linked;
pub(crate) use panel::{LessonPanel, show_news, show_top};
pub(crate) use prose::{blocks, line};
pub(crate) use rules::{has_no_tools, is_cued, is_link_marked, is_marked, offers};
