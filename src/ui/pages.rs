//! Everything that the playground doesn't need: lessons, interviews, embeds and the lists. In the release page their code is a
//! second WebAssembly module, which is loaded if the address asks for one of them, or when the playground opens a [`LazyView`].

pub(crate) mod batch_runs;
pub(crate) mod databases;
pub(crate) mod embed;
pub(crate) mod gallery;
pub(crate) mod interview;
pub(crate) mod lessons;
pub(crate) mod list_place;
pub(crate) mod load;
pub(crate) mod recording;
pub(crate) mod run_pool;
pub(crate) mod search;
pub(crate) mod thumbnails;

use leptos::prelude::*;

use self::batch_runs::RunsPage;
use self::databases::DatabasesPage;
use self::embed::ScenePage;
use self::gallery::GalleryPage;
use self::interview::{InterviewPage, InterviewPanel};
use self::lessons::{CataloguePage, HandIn, LessonPage, LessonPanel, TeachersPage};
use self::load::LoadPage;
use self::recording::RecordingPage;
use crate::ui::kit::dropped_files::RecordingDrop;
use crate::ui::kit::url_parameters::{Query, Route};
use crate::ui::playground::dialogs::render_dialog;
use crate::ui::playground::lazy_views::{LazyModule, LazyView, ModuleState};
use crate::ui::playground::side_panel::details::{log_tab, settings_tab};

/// A page whose code is in the second module.
pub(crate) enum OtherPage {
    Runs(Query),
    Catalogue,
    TeacherPack(Query),
    Teacher(Query),
    Gallery,
    Databases,
    Recording(Query),
    Load(Query),
    Sweep(Query),
    Embed(Query),
    /// The whole page at a lesson's address.
    LessonAddress(Query),
    /// The whole page at an interview's address.
    InterviewAddress(Query),
}

/// Context: the ways into the second module. The splitter moves whatever only these functions reach, so nothing may call them by
/// name.
#[derive(Clone, Copy)]
pub(crate) struct SecondModule {
    render: fn(OtherPage) -> AnyView,
    render_lazy: fn(LazyView) -> AnyView,
    serve_runs: fn(),
}

/// The second module could not be loaded.
pub(crate) struct LoadError;

#[cfg(feature = "split")]
impl From<wasm_split_helpers::SplitLoaderError> for LoadError {
    fn from(_: wasm_split_helpers::SplitLoaderError) -> Self {
        Self
    }
}

/// Whether the address asks for anything but the playground. Pages change only by loading an address, so this holds for the visit.
pub(crate) fn are_needed(query: &Query) -> bool {
    query.route() != Route::Main || query.is_scene || query.lesson.is_some() || query.is_interview()
}

/// Loads the second module. The macro makes this function asynchronous.
#[cfg(feature = "split")]
#[wasm_split_helpers::wasm_split(other_pages, fallible)]
pub(crate) fn load() -> Result<SecondModule, LoadError> {
    Ok(SecondModule { render, render_lazy, serve_runs: run_pool::serve })
}

/// Builds other than the release page have one module, so there is nothing to load.
#[cfg(not(feature = "split"))]
pub(crate) async fn load() -> Result<SecondModule, LoadError> {
    Ok(SecondModule { render, render_lazy, serve_runs: run_pool::serve })
}

/// What the program does in a web worker.
pub(crate) async fn work() {
    match load().await {
        Ok(module) => (module.serve_runs)(),
        Err(LoadError) => run_pool::decline(),
    }
}

/// Makes the second module's pages, panels and dialogs available to the components below, or else a way to load it.
pub(crate) fn provide(module: Option<SecondModule>) {
    let state = module.map_or(ModuleState::Absent, |module| ModuleState::Loaded(module.render_lazy));
    let load = |state: RwSignal<ModuleState>| {
        wasm_bindgen_futures::spawn_local(async move {
            state.set(load().await.map_or(ModuleState::Failed, |module| ModuleState::Loaded(module.render_lazy)));
        });
    };
    provide_context(LazyModule { state: RwSignal::new(state), load });
    module.into_iter().for_each(provide_context);
}

impl OtherPage {
    /// Renders the page. `mount` has loaded its code, because the address asks for it.
    pub(crate) fn view(self) -> AnyView {
        (expect_context::<SecondModule>().render)(self)
    }
}

/// Renders one of the pages other than the playground.
fn render(page: OtherPage) -> AnyView {
    match page {
        OtherPage::Runs(query) => view! { <div class="runs"><RunsPage query /></div> }.into_any(),
        OtherPage::Catalogue => view! { <RecordingDrop /> <CataloguePage /> }.into_any(),
        OtherPage::TeacherPack(query) => view! { <TeachersPage query is_pack=true /> }.into_any(),
        OtherPage::Teacher(query) => view! { <TeachersPage query is_pack=false /> }.into_any(),
        OtherPage::Gallery => view! { <RecordingDrop /> <GalleryPage /> }.into_any(),
        OtherPage::Databases => view! { <RecordingDrop /> <DatabasesPage /> }.into_any(),
        OtherPage::Recording(query) => view! { <RecordingPage query /> }.into_any(),
        OtherPage::Load(query) => view! { <LoadPage query is_sweep=false /> }.into_any(),
        OtherPage::Sweep(query) => view! { <LoadPage query is_sweep=true /> }.into_any(),
        OtherPage::Embed(query) => view! { <ScenePage query /> }.into_any(),
        OtherPage::LessonAddress(query) => view! { <LessonPage query /> }.into_any(),
        OtherPage::InterviewAddress(query) => view! { <InterviewPage query /> }.into_any(),
    }
}

/// Renders a part of the main page that its first screen doesn't need.
fn render_lazy(view: LazyView) -> AnyView {
    match view {
        LazyView::LogTab => log_tab(),
        LazyView::SettingsTab => settings_tab(),
        LazyView::Dialog(dialog) => render_dialog(dialog),
        LazyView::Lesson(lesson, step, linked) => view! { <LessonPanel lesson step linked /> }.into_any(),
        LazyView::Interview => view! { <InterviewPanel /> }.into_any(),
        LazyView::HandIn(file, tasks) => view! { <HandIn file=*file tasks /> }.into_any(),
    }
}
