//! Lessons on the page: the catalogue, and the panel that guides through a lesson. What a step does to a run is in
//! `session::walk`; how it looks on the stage is up to the stage.

mod back_and_next;
mod catalogue;
mod comparison;
mod compute;
mod fetching;
mod for_teachers;
mod going_further;
mod hand_in;
mod homework;
mod load_stage;
mod navigation;
mod outline;
mod own_database;
mod page;
mod panel;
mod predictions;
mod projector_remote;
mod prose;
mod questions;
mod remote_control;
mod runs;
mod saved_progress;
mod shared_run;
mod slide;
mod snapshots;
mod state;
mod steps;
mod talk;
mod teacher;
mod teacher_pack;
mod thumbnail;
mod under_load;
mod unfinished_homework;

pub(crate) use catalogue::CataloguePage;
pub(crate) use fetching::fetch_index;
pub(crate) use for_teachers::TeachersPage;
pub(crate) use hand_in::HandIn;
pub(crate) use homework::{load_homework, name_form, storage_key};
pub(crate) use load_stage::{LoadLessonCode, LoadStage, link_under_load, replay_under_load};
pub(crate) use page::LessonPage;
pub(crate) use panel::{LessonPanel, scroll_text_to_top, scroll_to_new_feedback};
pub(crate) use prose::{blocks, line, line_with_terms};
pub(crate) use remote_control::LearnerActivity;
pub(crate) use state::LessonPlayer;
pub(crate) use under_load::CODE as UNDER_LOAD;
