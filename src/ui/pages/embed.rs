//! A scene is an embedded view: a lesson step, scenario or shared run in another page's iframe or on a slide. It fills
//! its frame and never scrolls. This module owns everything around the stage there. The URL configures it
//! (`parameters`), and it is driven by the user, a presentation remote (`remote`, `slide_keys`), a slide deck
//! (`slide_deck`) or the host page (`listener`).

mod commands_from_host;
mod events_to_host;
mod links;
mod listener;
pub(crate) mod message;
mod parameters;
mod pause_when_hidden;
mod projector;
mod remote;
mod slide;
mod slide_deck;
mod slide_keys;

use leptos::prelude::*;
use netsplit_session::session::Session;
use netsplit_sim::base::{Moment, SimTime};

use crate::ui::kit::canvas::Enlargement;
use crate::ui::kit::focus::focus;
use crate::ui::kit::icon::Icon;
use crate::ui::kit::prefs::{self, Theme, use_theme};
use crate::ui::kit::url_parameters::Query;
use crate::ui::pages::lessons::{LessonPlayer, LoadStage};
use crate::ui::playground::dialogs::Dialogs;
use crate::ui::playground::embedded::Embedded;
use crate::ui::playground::network_buttons::NetworkButtons;
use crate::ui::playground::new_window;
use crate::ui::playground::page_layout::{LoadState, Notice, problem, start_loading};
use crate::ui::playground::page_panels::PagePanel;
use crate::ui::playground::playback::{IconButton, PlayButton, UndoButton, listen_for_undo_keys};
use crate::ui::playground::run_state::RunState;
use crate::ui::playground::side_by_side::Stages;
use crate::ui::playground::side_panel::details::{DetailsPanel, DetailsTab, provide_details, use_details};
use crate::ui::playground::side_panel::setup::ModeSwitch;
use crate::ui::playground::story::NarrationPanel;
use crate::ui::playground::timeline::PlaybackBar;
use parameters::{AnswerReveal, Controls, EmbedMode, EmbedOptions, EmbedPanel};
use slide::report_slides_to_recorder;
pub(crate) use slide::slide_scale;
pub(crate) use slide_keys::leave_keys_to_deck;

/// The state of an embedded view, apart from its run. It holds only handles, so it is `Copy`.
#[derive(Clone, Copy)]
pub(crate) struct Scene {
    run_state: RunState,
    theme: RwSignal<Theme>,
    options: StoredValue<EmbedOptions>,
    controls: RwSignal<Controls>,
    /// The optional panels to show; `None` for the default.
    panels: RwSignal<Option<Vec<EmbedPanel>>>,
    loaded: RwSignal<LoadState>,
    /// The lesson's player, once a lesson has loaded.
    player: RwSignal<Option<LessonPlayer>>,
    /// The first and last step that a remote can reach, from 0.
    step_range: RwSignal<(usize, usize)>,
    /// The kinds of events that the host page has subscribed to.
    subscribed_events: RwSignal<Vec<String>>,
    /// Whether the frame is in the viewport; `None` until that is known.
    is_visible: RwSignal<Option<bool>>,
    /// The run as it was loaded, for starting over. `None` in a lesson, whose steps keep their own.
    initial_session: StoredValue<Option<Session>, LocalStorage>,
    /// Whether a press has found that the playground's story offers no further step.
    is_story_over: RwSignal<bool>,
    /// Whether the deck has moved away from this slide.
    is_slide_inactive: StoredValue<bool>,
    /// Whether to play as soon as the scene is visible and loaded, because of autoplay or because it was playing when
    /// hidden.
    wants_to_play: StoredValue<bool>,
    /// Whether a deck's script counts the scene's steps as its own and handles the keys pressed in the frame.
    is_deck_driven: RwSignal<bool>,
    /// Whether the presenter has blanked the deck's screen.
    is_blacked_out: StoredValue<bool>,
    /// The way to the audience's position, if this scene is a presenter's preview.
    preview: StoredValue<Option<slide_deck::Preview>>,
}

/// The state of the embedded view (scene); `None` unless the app is embedded in another page or a slide.
pub(crate) fn use_scene() -> Option<Scene> {
    use_context::<Scene>()
}

impl Scene {
    /// Whether the embedded view shows its full controls, including the toolbar for injecting faults.
    pub(crate) fn has_tools(self) -> bool {
        self.controls.get() == Controls::Full
    }

    /// Whether the embedded view is presented as a slide, in a deck or in the projector window.
    pub(crate) fn is_slide(self) -> bool {
        matches!(self.mode(), EmbedMode::Present | EmbedMode::Projector)
    }

    /// Whether it is a walkthrough on a slide, which has no controls.
    fn is_talk(self) -> bool {
        self.mode() == EmbedMode::Present && self.player.get_untracked().is_some_and(LessonPlayer::is_walkthrough)
    }

    /// Whether this is the projector window that a teacher presents a lesson in.
    pub(crate) fn is_projector(self) -> bool {
        self.mode() == EmbedMode::Projector
    }

    /// The window that may control this embedded view: the host page, or the teacher's window that opened the projector
    /// window.
    fn controller_window(self) -> Option<web_sys::Window> {
        let opener = || window().opener().ok().filter(|it| self.is_projector() && it.is_truthy());
        new_window::host_window().or_else(|| opener().map(wasm_bindgen::JsCast::unchecked_into))
    }

    /// Advances like a remote's Next key: through the slide's own steps, and then on to the deck.
    pub(crate) fn press_next(self) {
        remote::handle_or_forward(self, remote::RemotePress::Forward, "PageDown");
    }

    /// Whether the URL asks for the right answers to a lesson's questions to be marked from the start.
    pub(crate) fn shows_answers(self) -> bool {
        self.options.with_value(|options| options.answers == AnswerReveal::Show)
    }

    /// Registers a lesson's player, so that a remote and the host page can drive it.
    pub(crate) fn attach_player(self, player: LessonPlayer) {
        self.player.set(Some(player));
    }

    /// The position at which the run was loaded; `None` in a lesson or before loading.
    fn initial_moment(self) -> Option<Moment> {
        self.initial_session.with_value(|first| first.as_ref().map(Session::now))
    }

    /// The time at which the URL asks the run to stop.
    fn end_time(self) -> Option<SimTime> {
        self.options.with_value(|options| options.end)
    }

    /// What the embedded view is for, as its URL says: a lesson, free exploration, a slide, a projector or a quiz.
    fn mode(self) -> EmbedMode {
        self.options.with_value(|options| options.mode)
    }

    /// Whether it shows the text of a lesson or a challenge. Tracked.
    fn has_text(self) -> bool {
        (self.player.read().is_some() || *self.loaded.read() == LoadState::Challenge)
            && self.panels.read().as_ref().is_none_or(|all| all.contains(&EmbedPanel::Notes))
    }

    /// Whether it has the wall's layout. A lesson's slide does, unless it needs room for tools or tabs. Tracked.
    fn is_wall(self, has_tabs: bool) -> bool {
        let is_lesson = self.player.read().is_some() && self.has_text() && !self.is_talk();
        self.is_projector() || self.mode() == EmbedMode::Present && is_lesson && !self.has_tools() && !has_tabs
    }

    /// Whether the embedded view was asked to show the log, in any of its views.
    fn has_log(self) -> bool {
        [EmbedPanel::History, EmbedPanel::Metrics, EmbedPanel::Log].into_iter().any(|it| self.has_panel(it))
    }

    /// Whether the embedded view was asked to show this optional panel.
    fn has_panel(self, extra: EmbedPanel) -> bool {
        self.panels.read().as_ref().is_some_and(|panels| panels.contains(&extra))
    }
}

/// Creates the embedded view's state, starts loading its run, and connects the URL options, the host page and the
/// presentation remote.
fn set_up(query: &Query) -> (Scene, EmbedOptions) {
    let (options, problems) = EmbedOptions::parse(&Query::pairs());
    let run_state = RunState::new();
    provide_context(run_state);
    if query.is_home() {
        run_state.set_home(true);
    }
    if let Some(moves) = options.has_motion {
        prefs::override_motion(moves);
    }
    if let Some(speed) = options.speed {
        run_state.speed.set(speed);
    }
    use_context::<&dyn LoadStage>().into_iter().for_each(|runs| runs.attach(run_state));
    if options.mode == EmbedMode::Projector {
        crate::ui::kit::storage::disable();
    }
    let scene = Scene {
        run_state,
        theme: use_theme(),
        controls: RwSignal::new(options.controls),
        panels: RwSignal::new(options.panels.clone()),
        options: StoredValue::new(options.clone()),
        loaded: start_loading(run_state, query),
        player: RwSignal::new(None),
        step_range: RwSignal::new((0, usize::MAX)),
        subscribed_events: RwSignal::new(Vec::new()),
        is_visible: RwSignal::new(None),
        initial_session: StoredValue::new_local(None),
        is_story_over: RwSignal::new(false),
        is_slide_inactive: StoredValue::new(false),
        wants_to_play: StoredValue::new(options.autoplay),
        is_deck_driven: RwSignal::new(false),
        is_blacked_out: StoredValue::new(false),
        preview: StoredValue::new(None),
    };
    provide_context(scene);
    // Requests are among a challenge's moves, so its clients always have their forms.
    let is_challenge = query.challenge.is_some();
    provide_context(Embedded { has_tools: Signal::derive(move || scene.has_tools() || is_challenge) });
    provide_details(run_state);
    events_to_host::report_url_problems(scene, &problems);
    remote::set_step_range(scene, query.step.as_deref());
    pause_when_hidden::observe_visibility(scene);
    listener::listen(scene);
    events_to_host::start_reporting(scene);
    slide_deck::report_position(scene);
    slide_keys::listen_for_keys(scene);
    listen_for_undo_keys(run_state);
    report_slides_to_recorder(scene);
    set_up_run(scene);
    if options.is_read_only {
        make_read_only(scene);
    }
    (scene, options)
}

/// The page shown when the app is embedded in an iframe or a slide: the cluster diagram, its text and its controls.
#[component]
pub(crate) fn ScenePage(query: Query) -> impl IntoView {
    let (scene, options) = set_up(&query);
    let (run_state, loaded) = (scene.run_state, scene.loaded);
    let has_text = move || scene.has_text();
    // The switch would replace a lesson's run, and is an edit like any other.
    let has_switch = Memo::new(move |_| {
        let is_run = matches!(*loaded.read(), LoadState::Scenario) && !run_state.is_drawn();
        is_run && scene.controls.get() != Controls::None && run_state.guided.allowed_tools.read().is_none()
    });
    // A run under load has no links to cut and no log, and brings its own timeline.
    let under_load = use_context::<&dyn LoadStage>();
    let has_tools = Memo::new(move |_| scene.has_tools() && under_load.is_none());
    let has_log = Memo::new(move |_| scene.has_log() && under_load.is_none());
    // A menu's Inspect opens the tabs even if the address doesn't ask for them.
    let is_open = use_details().is_open;
    let has_tabs = Memo::new(move |_| has_log.get() || is_open.get() && under_load.is_none());
    let lesson = move || match loaded.get() {
        LoadState::Lesson(lesson, step, linked) => Some(PagePanel::Lesson(lesson, step, linked).view()),
        LoadState::Challenge => Some(PagePanel::Challenge.view()),
        _ => None,
    };
    let talk = Memo::new(move |_| scene.player.read().is_some() && scene.is_talk());
    let scale = slide_scale();
    let is_wall = Memo::new(move |_| scene.is_wall(has_tabs.get()));
    provide_context(Enlargement(Signal::derive(move || if scene.is_slide() { scale.get() } else { 1.0 })));
    view! {
        <main
            class="scene"
            class:talk-slide=talk
            style=("--slide-scale", move || format!("{:.4}", scale.get()))
            tabindex="-1"
            class:present=scene.is_slide()
            class:wall=is_wall
            class:projector=scene.is_projector()
            class:bare=move || scene.controls.get() == Controls::None
            class:full=has_tools
            class:with-transport=move || scene.has_tools()
            class:unlinked=options.has_no_links
            class:untold=options.answers == AnswerReveal::Hide
            class:alone=move || !has_text()
            class:with-panel=move || has_text() || has_tabs.get()
            id="lab"
            on:click=move |event| if scene.is_talk() { scene.press_next() } else { links::handle_click(scene, &event) }
        >
            {(!scene.is_slide()).then(|| view! { <Notice /> })}
            {move || (scene.is_slide() && scene.run_state.halt_notice.read().is_some()).then(|| view! { <Notice only_halts=true /> })}
            {move || problem(&loaded.read())}
            <div class="scene-top">
                {move || has_switch.get().then(|| view! { <ModeSwitch is_compact=true /> })}
                {move || has_tools.get().then(|| view! { <NetworkButtons /> })}
                <SceneButtons scene />
            </div>
            {under_load.map_or_else(|| view! { <Stages /> }.into_any(), LoadStage::scene_view)}
            {move || match has_tools.get() {
                true => view! { <PlaybackBar /> }.into_any(),
                false => view! { <div class="scene-foot" role="group" aria-label="Playback"><PlayButton /></div> }.into_any(),
            }}
            {under_load.is_none().then(|| view! { <NarrationPanel /> })}
            <div class="side-panel">
                {lesson}
                {move || has_tabs.get().then(|| view! { <Tabs has_log /> })}
            </div>
            {move || scene.player.get().filter(|_| talk.get()).map(|it| untrack(|| it.talk_view(options.answers != AnswerReveal::Hide)))}
            {scene.is_projector().then(|| view! { <projector::ProjectorOverlay scene /> })}
            <Dialogs />
            <div role="status" class="unseen" id="spoken">{move || run_state.announcement.get()}</div>
        </main>
    }
}

/// The inspector and the log. They can be hidden again unless the address asks for the log.
#[component]
fn Tabs(has_log: Memo<bool>) -> impl IntoView {
    let is_open = use_details().is_open;
    let hide = move |_| {
        is_open.set(false);
        focus("lab");
    };
    view! {
        <DetailsPanel has_setup=false />
        <button type="button" class="go quiet" id="close-details" hidden=has_log on:click=hide>"Hide"</button>
    }
}

/// The buttons at the top right of an embedded view: undo, start over, and the logo, which opens a window of its own.
#[component]
fn SceneButtons(scene: Scene) -> impl IntoView {
    view! {
        <div class="scene-keys">
        <UndoButton />
        <IconButton icon="restart" label="Start over" press=move || remote::start_over(scene) />
        <a class="logo outside" href=Query::standalone_url() target="_blank" rel="noopener" aria-label="net/split: Open in its own window" title="Open in its own window" on:click=move |event| new_window::handle_click(scene.run_state, &event)>
            "net"<i>"/"</i>"split" <Icon name="open" />
        </a>
        </div>
    }
}

/// Applies the URL's playback options once the run has loaded, such as where it ends and whether it loops.
fn set_up_run(scene: Scene) {
    let run_state = scene.run_state;
    let (end, loops) = (scene.end_time(), scene.options.with_value(|options| options.loops));
    let details = use_details();
    Effect::new(move |_| {
        if scene.has_panel(EmbedPanel::Metrics) || scene.has_panel(EmbedPanel::History) {
            details.show(DetailsTab::Run);
        } else if scene.has_panel(EmbedPanel::Log) {
            details.show(DetailsTab::EventLog);
        } else {
            details.is_open.set(false);
        }
    });
    let is_free = StoredValue::new(false);
    Effect::new(move |_| match scene.loaded.get() {
        LoadState::Scenario => {
            scene.initial_session.set_value(run_state.with_playback(|playback| playback.session().clone()));
            run_state.update(|playback| playback.stop_at(end));
            remote::resume_if_visible(scene);
        }
        LoadState::Lesson(..) => {
            let Some(player) = scene.player.get().filter(|player| player.is_ready()) else { return };
            if scene.mode() == EmbedMode::Explore && !is_free.get_value() {
                is_free.set_value(true);
                player.explore_freely();
            }
            remote::resume_if_visible(scene);
        }
        _ => {}
    });
    if let (Some(end), true) = (end, loops) {
        Effect::new(move |_| {
            let clock = run_state.status.get();
            if clock.time >= end && !clock.is_playing {
                remote::start_over(scene);
                run_state.play();
            }
        });
    }
}

/// Restricts the tools to playing, stepping and seeking.
fn make_read_only(scene: Scene) {
    use netsplit_session::lesson::Tool as Allowed;
    Effect::new(move |_| {
        scene.loaded.track();
        let guided = scene.run_state.guided.allowed_tools;
        let time = [Allowed::Play, Allowed::Step, Allowed::Timeline];
        match guided.get() {
            None => guided.set(Some(time.to_vec())),
            Some(tools) if tools.iter().any(|tool| !time.contains(tool)) => {
                guided.set(Some(tools.into_iter().filter(|tool| time.contains(tool)).collect()));
            }
            Some(_) => {}
        }
    });
}
