//! The playground's code that its first screen doesn't need: changes of settings, menus, tabs and dialogs. In the release page it is
//! a WebAssembly module of its own, which includes `runs` and all `families`. It is loaded in the background once a run is shown.

pub(crate) mod families;
pub(crate) mod runs;

use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::KnownSystem;
use netsplit_sim::protocol::Class;
use netsplit_view::layout::Point;
use netsplit_view::playback::SavedView;
use web_sys::File;

use self::runs::RunCode;
use super::dialogs::share::source::Shared;
use super::page_layout::{SavedRuns, replace};
use super::run_state::change_queue::Task;
use super::run_state::{Dialog, RunState};
use super::side_panel::details;
use super::side_panel::settings::run_again;
use super::side_panel::setup::{self, SetupRequest};
use super::stage::OpenMenu;
use super::{boards, context_menu, dialogs, page_panels, present, side_by_side, story};
use crate::ui::kit::modules::{FAILED, LoadError, later_module};

/// The ways into that code. The splitter moves whatever only this table reaches, so the first screen must not call these
/// functions by name.
pub(crate) struct LaterCode {
    pub(crate) runs: fn() -> &'static RunCode,
    pub(crate) inspector_tab: fn() -> AnyView,
    pub(crate) log_tab: fn() -> AnyView,
    pub(crate) failures_tab: fn() -> AnyView,
    pub(crate) settings_tab: fn() -> AnyView,
    pub(crate) fencing_switch: fn() -> AnyView,
    pub(crate) asked_readings: fn() -> AnyView,
    pub(crate) dialog: fn(Dialog) -> AnyView,
    pub(crate) share_dialog: fn(Arc<dyn Shared>, Callback<()>) -> AnyView,
    pub(crate) menu: fn(OpenMenu, Option<Point>) -> AnyView,
    pub(crate) change_setup: fn(RunState, SetupRequest) -> Task,
    pub(crate) compare_with_class: fn(RunState, Option<Class>),
    pub(crate) rerun_as_available: fn(RunState) -> Task,
    pub(crate) switch_to_system: fn(RunState, KnownSystem) -> Task,
    pub(crate) open_scenario: fn(RunState, &'static str) -> Task,
    pub(crate) open_dropped_file: fn(SavedRuns, RunState, File) -> Task,
    pub(crate) present: fn(RunState, String) -> Task,
    pub(crate) price: fn(RunState) -> Task,
    pub(crate) restore_entry: fn(RunState, SavedView) -> Task,
}

static CODE: LaterCode = LaterCode {
    runs: runs::link,
    inspector_tab: details::inspector_tab,
    log_tab: details::log_tab,
    failures_tab: page_panels::failures_tab,
    settings_tab: details::settings_tab,
    fencing_switch: || view! { <boards::locks::FencingSwitch /> }.into_any(),
    asked_readings: details::asked_readings,
    dialog: dialogs::render_dialog,
    share_dialog: dialogs::share::dialog,
    menu: context_menu::menu_view,
    change_setup: |run_state, request| Box::pin(setup::carry_out(run_state, request)),
    compare_with_class: side_by_side::open_with_class,
    rerun_as_available: |run_state| Box::pin(story::actions::rerun_as_available(run_state)),
    switch_to_system: |run_state, known| Box::pin(run_again::switch_to_system(run_state, known)),
    open_scenario: |run_state, id| Box::pin(replace::open_scenario(run_state, id)),
    open_dropped_file: |saved, run_state, file| Box::pin(saved.open_dropped(run_state, file)),
    present: |run_state, fragment| Box::pin(async move { present::present(run_state, &fragment) }),
    price: |run_state| Box::pin(async move { setup::cost_link::open(run_state) }),
    restore_entry: |run_state, saved| Box::pin(replace::restore_entry(run_state, saved)),
};

/// Makes the engine's own later code available, and returns the playground's. Only a later module may call this.
pub(crate) fn link() -> &'static LaterCode {
    runs::link_with_analysis();
    families::link_all();
    &CODE
}

later_module!(playground: fn load() -> &'static LaterCode = link);

/// Context: the later code, once it is there.
#[derive(Clone, Copy)]
pub(crate) struct Later {
    runs: RwSignal<Option<&'static RunCode>>,
    code: RwSignal<Option<&'static LaterCode>>,
    /// How many of the user's actions are waiting for it.
    waiting: RwSignal<u32>,
}

impl Later {
    pub(crate) fn provide(runs: Option<&'static RunCode>, code: Option<&'static LaterCode>) {
        provide_context(Self { runs: RwSignal::new(runs), code: RwSignal::new(code), waiting: RwSignal::new(0) });
    }

    /// The code that shows any run, if it has been loaded. Tracked.
    pub(crate) fn run_code(self) -> Option<&'static RunCode> {
        self.runs.get()
    }

    /// Waits for the code that shows any run.
    pub(crate) async fn fetch_run_code(self) -> Result<&'static RunCode, &'static str> {
        if let Some(runs) = self.runs.get_untracked() {
            return Ok(runs);
        }
        let runs = runs::load().await.map_err(|LoadError| FAILED)?;
        self.set_run_code(runs);
        Ok(runs)
    }

    fn set_run_code(self, runs: &'static RunCode) {
        if self.runs.get_untracked().is_none() {
            self.runs.set(Some(runs));
        }
    }

    /// The code, if it has been loaded. Tracked.
    pub(crate) fn code(self) -> Option<&'static LaterCode> {
        self.code.get()
    }

    /// Whether something that the user did is waiting for the code. Tracked.
    pub(crate) fn is_awaited(self) -> bool {
        self.waiting.get() > 0
    }

    /// Waits for the code. After a failure, the next call tries again.
    pub(crate) async fn fetch(self) -> Result<&'static LaterCode, &'static str> {
        // The other pages bring it along, and its own entry point would cost another round trip.
        if let Some(code) = self.code.get_untracked() {
            return Ok(code);
        }
        let code = load().await.map_err(|LoadError| FAILED)?;
        self.set_run_code((code.runs)());
        if self.code.get_untracked().is_none() {
            self.code.set(Some(code));
        }
        Ok(code)
    }

    /// Waits for the code on the user's behalf.
    pub(crate) async fn fetch_for_user(self) -> Result<&'static LaterCode, &'static str> {
        match self.code.get_untracked() {
            Some(code) => Ok(code),
            None => self.show_loading_during(self.fetch()).await,
        }
    }

    /// Has the page say that it is loading, until `fetching` is done.
    pub(crate) async fn show_loading_during<T>(self, fetching: impl Future<Output = T>) -> T {
        self.waiting.update(|count| *count += 1);
        let fetched = fetching.await;
        self.waiting.update(|count| *count -= 1);
        fetched
    }
}

/// A view that the user has asked for. Until its code is there, it says that it is loading.
pub(crate) fn awaited_view(render: impl Fn(&'static LaterCode) -> AnyView + Send + 'static) -> AnyView {
    awaited_view_boxed(Box::new(render))
}

fn awaited_view_boxed(render: Box<dyn Fn(&'static LaterCode) -> AnyView + Send>) -> AnyView {
    let (later, has_failed) = (expect_context::<Later>(), RwSignal::new(false));
    if let Some(code) = later.code.get_untracked() {
        return render(code);
    }
    spawn_local(async move { _ = has_failed.try_set(later.fetch().await.is_err()) });
    let content = move || {
        if let Some(code) = later.code() {
            return untrack(|| render(code));
        }
        loading_view(has_failed.get())
    };
    content.into_any()
}

/// Says that some code is being loaded, or that it couldn't be.
pub(crate) fn loading_view(has_failed: bool) -> AnyView {
    let (role, text) = if has_failed { ("alert", FAILED) } else { ("status", "Loading…") };
    view! { <p class="loading" role=role>{text}</p> }.into_any()
}

/// A view that is empty on the first screen anyway, and so stays empty until its code is there.
pub(crate) fn background_view(render: impl Fn(&'static RunCode) -> AnyView + Send + 'static) -> AnyView {
    background_view_boxed(Box::new(render))
}

fn background_view_boxed(render: Box<dyn Fn(&'static RunCode) -> AnyView + Send>) -> AnyView {
    let later = expect_context::<Later>();
    match later.runs.get_untracked() {
        Some(code) => render(code),
        None => (move || later.run_code().map(|code| untrack(|| render(code)))).into_any(),
    }
}
