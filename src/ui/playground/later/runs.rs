//! The code that opens the run of an address and shows it, beyond what the home page's first screen has. Every other later module
//! includes this one.

use std::pin::Pin;

use leptos::prelude::*;
use netsplit_guide::story::Question;

use crate::ui::kit::modules::later_module;
use crate::ui::playground::page_layout::load;
use crate::ui::playground::run_state::RunState;
use crate::ui::playground::stage::{self, StageCode};
use crate::ui::playground::{side_by_side, story};

/// The ways into that code.
pub(crate) struct RunCode {
    pub(crate) question_panel: fn(RunState, Question, RwSignal<Vec<String>>) -> AnyView,
    pub(crate) stage: StageCode,
    pub(crate) load_address: fn(RunState, load::Request) -> Loading,
}

type Loading = Pin<Box<dyn Future<Output = load::Loaded>>>;

static CODE: RunCode = RunCode {
    question_panel: story::question_panel,
    stage: stage::CODE,
    load_address: |run_state, request| Box::pin(load::load_address(run_state, request)),
};

/// Makes Raft's monitors available, and returns the code. Only a later module may call this.
pub(crate) fn link() -> &'static RunCode {
    netsplit_session::session::link_deferred::raft_monitors();
    &CODE
}

/// Also makes available what a lesson and the playground need of runs: the consistency checkers, records in words, and a second run.
pub(crate) fn link_with_analysis() -> &'static RunCode {
    netsplit_check::link_deferred();
    netsplit_view::family::link_raft_log();
    side_by_side::link();
    link()
}

later_module!(runs: pub(crate) fn load() -> &'static RunCode = link);
