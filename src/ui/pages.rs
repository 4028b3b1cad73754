//! Everything that the playground doesn't need: lessons, challenges, the search for failures, interviews, embeds and the lists. In the release page their code is a
//! WebAssembly module of its own, which is loaded if the address asks for one of them.

pub(crate) mod batch_runs;
pub(crate) mod challenges;
pub(crate) mod databases;
pub(crate) mod embed;
pub(crate) mod failures;
pub(crate) mod gallery;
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

use self::batch_runs::RunsPage;
use self::challenges::{ChallengePage, ChallengePanel, ChallengesPage};
use self::databases::DatabasesPage;
use self::embed::ScenePage;
use self::failures::FailuresTab;
use self::gallery::GalleryPage;
use self::interview::{InterviewPage, InterviewPanel};
use self::lessons::{CataloguePage, HandIn, LessonPage, LessonPanel, TeachersPage};
use self::load::LoadPage;
use self::recording::RecordingPage;
use self::walkthrough::EditorPage;
use crate::ui::kit::dropped_files::RecordingDrop;
use crate::ui::kit::url_parameters::{Query, Route};
use crate::ui::playground::later::{self, LaterCode, LoadError};
use crate::ui::playground::page_panels::{FetchPanels, PagePanel, RenderPanel};

/// A page other than the playground.
pub(crate) enum OtherPage {
    Runs(Query),
    Catalogue,
    TeacherPack(Query),
    Teacher(Query),
    Gallery,
    Challenges,
    Databases,
    Recording(Query),
    Load(Query),
    Sweep(Query),
    Embed(Query),
    /// The editor of a walkthrough.
    Walkthrough(Query),
    /// The whole page at the address of a lesson or a walkthrough.
    LessonAddress(Query),
    /// The whole page at a challenge's address.
    ChallengeAddress(Query),
    /// The whole page at an interview's address.
    InterviewAddress(Query),
}

/// Context: the ways into the module. The splitter moves whatever only these functions reach, so nothing may call them by name.
#[derive(Clone, Copy)]
pub(crate) struct PagesModule {
    render: fn(OtherPage) -> AnyView,
    render_panel: fn(PagePanel) -> AnyView,
    serve_runs: fn(),
    /// The pages need all of the playground.
    pub(crate) playground: &'static LaterCode,
}

/// Whether the address asks for anything but the playground. Pages change only by loading an address, so this holds for the visit.
pub(crate) fn are_needed(query: &Query) -> bool {
    query.route() != Route::Main
        || query.is_scene
        || query.lesson.is_some()
        || query.has_walkthrough()
        || query.challenge.is_some()
        || query.is_interview()
}

/// Loads the module. The macro makes this function asynchronous.
#[cfg(feature = "split")]
#[wasm_split_helpers::wasm_split(other_pages, fallible)]
pub(crate) fn load() -> Result<PagesModule, LoadError> {
    Ok(PagesModule { render, render_panel, serve_runs: run_pool::serve, playground: later::link() })
}

/// Builds other than the release page have one module, so there is nothing to load.
#[cfg(not(feature = "split"))]
pub(crate) async fn load() -> Result<PagesModule, LoadError> {
    Ok(PagesModule { render, render_panel, serve_runs: run_pool::serve, playground: later::link() })
}

/// What the program does in a web worker.
pub(crate) async fn work() {
    match load().await {
        Ok(module) => (module.serve_runs)(),
        Err(LoadError) => run_pool::decline(),
    }
}

/// Makes the module's pages and panels available to the components below. Without the module, a panel can still fetch it.
pub(crate) fn provide(module: Option<PagesModule>) {
    provide_context(FetchPanels(|| Box::pin(async { load().await.map(|module| RenderPanel(module.render_panel)) })));
    if let Some(module) = module {
        provide_context(RenderPanel(module.render_panel));
        provide_context(module);
    }
}

impl OtherPage {
    /// Renders the page. `mount` has loaded its code, because the address asks for it.
    pub(crate) fn view(self) -> AnyView {
        (expect_context::<PagesModule>().render)(self)
    }
}

/// Renders one of the pages other than the playground.
fn render(page: OtherPage) -> AnyView {
    if Query::read().route() != Route::Main {
        embed::leave_keys_to_deck();
    }
    match page {
        OtherPage::Runs(query) => view! { <div class="runs"><RunsPage query /></div> }.into_any(),
        OtherPage::Catalogue => view! { <RecordingDrop /> <CataloguePage /> }.into_any(),
        OtherPage::TeacherPack(query) => view! { <TeachersPage query is_pack=true /> }.into_any(),
        OtherPage::Teacher(query) => view! { <TeachersPage query is_pack=false /> }.into_any(),
        OtherPage::Gallery => view! { <RecordingDrop /> <GalleryPage /> }.into_any(),
        OtherPage::Challenges => view! { <ChallengesPage /> }.into_any(),
        OtherPage::ChallengeAddress(query) => view! { <ChallengePage query /> }.into_any(),
        OtherPage::Databases => view! { <RecordingDrop /> <DatabasesPage /> }.into_any(),
        OtherPage::Recording(query) => view! { <RecordingPage query /> }.into_any(),
        OtherPage::Load(query) => view! { <LoadPage query is_sweep=false /> }.into_any(),
        OtherPage::Sweep(query) => view! { <LoadPage query is_sweep=true /> }.into_any(),
        OtherPage::Embed(query) => view! { <ScenePage query /> }.into_any(),
        OtherPage::Walkthrough(query) => view! { <EditorPage query /> }.into_any(),
        OtherPage::LessonAddress(query) => view! { <LessonPage query /> }.into_any(),
        OtherPage::InterviewAddress(query) => view! { <InterviewPage query /> }.into_any(),
    }
}

fn render_panel(panel: PagePanel) -> AnyView {
    match panel {
        PagePanel::Lesson(lesson, step, linked) => view! { <LessonPanel lesson step linked /> }.into_any(),
        PagePanel::Challenge => view! { <ChallengePanel /> }.into_any(),
        PagePanel::Failures => view! { <FailuresTab /> }.into_any(),
        PagePanel::Interview => view! { <InterviewPanel /> }.into_any(),
        PagePanel::HandIn(file, tasks) => view! { <HandIn file=*file tasks /> }.into_any(),
    }
}
