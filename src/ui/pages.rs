//! Everything that the playground doesn't need: lessons, challenges, the search for failures, interviews, embeds and the lists. In the
//! release page their code is in several WebAssembly modules, and an address loads the smallest that has its page.

pub(crate) mod batch_runs;
pub(crate) mod challenges;
pub(crate) mod cost;
pub(crate) mod databases;
pub(crate) mod embed;
pub(crate) mod failures;
pub(crate) mod gallery;
pub(crate) mod histories;
pub(crate) mod interview;
pub(crate) mod lesson_tabs;
pub(crate) mod lessons;
pub(crate) mod list_place;
pub(crate) mod load;
pub(crate) mod moves;
pub(crate) mod recording;
pub(crate) mod run_pool;
pub(crate) mod search;
pub(crate) mod thumbnails;
pub(crate) mod walkthrough;

use leptos::prelude::*;
use netsplit_session::lesson::Lesson;

use self::batch_runs::RunsPage;
use self::challenges::{ChallengePage, ChallengePanel, ChallengesPage};
use self::databases::DatabasesPage;
use self::embed::ScenePage;
use self::failures::FailuresTab;
use self::gallery::GalleryPage;
use self::interview::{InterviewPage, InterviewPanel};
use self::lessons::costs::DrawCosts;
use self::lessons::{CataloguePage, HandIn, LessonPage, LessonPanel, LoadLessonCode, TeachersPage};
use self::recording::RecordingPage;
use self::walkthrough::EditorPage;
use crate::ui::kit::dropped_files::RecordingDrop;
use crate::ui::kit::modules::{LoadError, later_module};
use crate::ui::kit::url_parameters::{Query, Route};
use crate::ui::kit::worker::{self, Duty};
use crate::ui::playground::later::runs::{self, RunCode};
use crate::ui::playground::later::{self, LaterCode};
use crate::ui::playground::page_panels::{FetchPanels, PagePanel, RenderPanel};

/// The modules. Each includes those before it, except that no other includes the interviews, and they lack the other pages. The
/// histories stand alone.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Module {
    /// Lessons, walkthroughs and embeds.
    Lessons,
    /// Runs and lessons under load.
    Load,
    /// The lists, challenges and the editor, with the whole playground.
    OtherPages,
    /// Interviews, and the runs of web workers.
    Interviews,
    /// What a cluster costs, as a page and in lessons.
    Cost,
    /// The Histories page, and the checks of its web worker.
    Histories,
}

impl Module {
    /// The module of an address, or `None` for the playground. Pages change only by loading an address, so this holds for the visit.
    pub(crate) fn of(query: &Query) -> Option<Self> {
        match query.route() {
            Route::NotFound => None,
            Route::Load => Some(Self::Load),
            Route::Cost => Some(Self::Cost),
            Route::Histories => Some(Self::Histories),
            Route::Main if query.lesson.is_some() || query.has_walkthrough() => Some(Self::Lessons),
            Route::Main if query.challenge.is_some() => Some(Self::OtherPages),
            Route::Main if query.is_scene => Some(Self::Lessons),
            Route::Main => query.is_interview().then_some(Self::Interviews),
            _ => Some(Self::OtherPages),
        }
    }

    pub(crate) async fn load(self) -> Result<PageCode, LoadError> {
        match self {
            Self::Lessons => load_lessons().await,
            Self::Load => load_under_load().await.map(|(code, _)| code),
            Self::OtherPages => load_other_pages().await,
            Self::Interviews => load_interviews().await.map(|(code, _)| code),
            Self::Cost => load_cost().await.map(|(code, _)| code),
            Self::Histories => load_histories().await.map(|(code, _)| code),
        }
    }
}

/// The ways into a module.
#[derive(Clone, Copy)]
pub(crate) struct PageCode {
    /// Renders the page of an address that asks for this module.
    pub(crate) render: fn(Query) -> AnyView,
    render_panel: fn(PagePanel) -> AnyView,
    pub(crate) runs: Option<&'static RunCode>,
    pub(crate) playground: Option<&'static LaterCode>,
}

later_module!(lessons: fn load_lessons() -> PageCode = link_lessons);
later_module!(load: fn load_under_load() -> (PageCode, &'static LoadLessonCode) = link_under_load);
later_module!(other_pages: fn load_other_pages() -> PageCode = link_other_pages);
later_module!(interviews: fn load_interviews() -> (PageCode, fn()) = link_interviews);
later_module!(cost: fn load_cost() -> (PageCode, StartCosts) = link_cost);
later_module!(histories: fn load_histories() -> (PageCode, fn()) = link_histories);

/// Starts measuring the cluster of a lesson that shows costs.
type StartCosts = fn(&Lesson) -> Result<DrawCosts, String>;

fn link_lessons() -> PageCode {
    PageCode {
        render: render_lesson,
        render_panel: lesson_panel,
        runs: Some(runs::link_with_analysis()),
        playground: None,
    }
}

fn link_under_load() -> (PageCode, &'static LoadLessonCode) {
    (PageCode { render: render_under_load, ..link_lessons() }, &lessons::UNDER_LOAD)
}

/// The playground and everything for lessons, with a module's own pages and panels.
fn link_with_playground(render: fn(Query) -> AnyView, render_panel: fn(PagePanel) -> AnyView) -> PageCode {
    let (code, under_load) = link_under_load();
    lessons::link_under_load(under_load);
    PageCode { render, render_panel, playground: Some(later::link()), ..code }
}

fn link_other_pages() -> PageCode {
    link_with_playground(render_other_page, other_panel)
}

fn link_interviews() -> (PageCode, fn()) {
    (link_with_playground(render_interview, any_panel), run_pool::serve)
}

fn link_cost() -> (PageCode, StartCosts) {
    (PageCode { render: render_cost, ..link_other_pages() }, cost::lesson::start)
}

fn link_histories() -> (PageCode, fn()) {
    let render_panel = |_| unreachable!("the Histories page has no run, and so none of a run's panels");
    (PageCode { render: render_histories, render_panel, runs: None, playground: None }, histories::serve)
}

/// What the program does in a web worker.
pub(crate) async fn work() {
    let loaded = match Duty::own() {
        Duty::Runs => load_interviews().await,
        Duty::Histories => load_histories().await,
    };
    match loaded {
        Ok((_, serve)) => serve(),
        Err(LoadError) => worker::decline(),
    }
}

/// Makes a module's panels available to the components below. A panel of a larger module can still fetch that.
pub(crate) fn provide(code: Option<PageCode>) {
    provide_context(FetchPanels(|| {
        Box::pin(async { Module::Interviews.load().await.map(|code| RenderPanel(code.render_panel)) })
    }));
    if let Some(code) = code {
        provide_context(RenderPanel(code.render_panel));
    }
}

fn render_lesson(query: Query) -> AnyView {
    match query.lesson.is_some() || query.has_walkthrough() {
        true => view! { <LessonPage query /> }.into_any(),
        false => view! { <ScenePage query /> }.into_any(),
    }
}

fn render_under_load(query: Query) -> AnyView {
    match query.route() {
        Route::Load => {
            embed::leave_keys_to_deck();
            load::run_page(query)
        }
        _ => render_lesson(query),
    }
}

fn render_other_page(query: Query) -> AnyView {
    if !matches!(query.route(), Route::Main | Route::Load) {
        embed::leave_keys_to_deck();
    }
    match query.route() {
        Route::Runs => view! { <div class="runs"><RunsPage query /></div> }.into_any(),
        Route::Catalogue => view! { <RecordingDrop /> <CataloguePage /> }.into_any(),
        Route::Summary => view! { <lessons::SummaryPage query /> }.into_any(),
        Route::TeacherPack => view! { <TeachersPage query is_pack=true /> }.into_any(),
        Route::Teacher => view! { <TeachersPage query is_pack=false /> }.into_any(),
        Route::Gallery => view! { <RecordingDrop /> <GalleryPage /> }.into_any(),
        Route::Challenges => view! { <ChallengesPage /> }.into_any(),
        Route::Databases => view! { <RecordingDrop /> <DatabasesPage /> }.into_any(),
        Route::Recording => view! { <RecordingPage query /> }.into_any(),
        Route::Sweep => load::sweep_page(query),
        Route::Walkthrough => view! { <EditorPage query /> }.into_any(),
        _ if Module::of(&query) == Some(Module::OtherPages) => view! { <ChallengePage query /> }.into_any(),
        _ => render_under_load(query),
    }
}

fn render_interview(query: Query) -> AnyView {
    match Module::of(&query) {
        Some(Module::Interviews) => view! { <InterviewPage query /> }.into_any(),
        // This arm is never taken. Reaching all of the module `load` keeps the splitter from dividing it into smaller files, which compress worse.
        _ => render_under_load(query),
    }
}

fn render_cost(query: Query) -> AnyView {
    embed::leave_keys_to_deck();
    cost::page(query)
}

fn render_histories(query: Query) -> AnyView {
    embed::leave_keys_to_deck();
    histories::page(query)
}

fn lesson_panel(panel: PagePanel) -> AnyView {
    match panel {
        PagePanel::Lesson(lesson, step, linked) => view! { <LessonPanel lesson step linked /> }.into_any(),
        PagePanel::HandIn(file, tasks) => view! { <HandIn file=*file tasks /> }.into_any(),
        _ => unreachable!("the address of any other panel loads a larger module"),
    }
}

fn other_panel(panel: PagePanel) -> AnyView {
    match panel {
        PagePanel::Challenge => view! { <ChallengePanel /> }.into_any(),
        PagePanel::Failures => view! { <FailuresTab /> }.into_any(),
        panel => lesson_panel(panel),
    }
}

fn any_panel(panel: PagePanel) -> AnyView {
    match panel {
        PagePanel::Interview => view! { <InterviewPanel /> }.into_any(),
        panel => other_panel(panel),
    }
}
