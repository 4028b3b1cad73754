//! A scene: a lesson's step, a scenario or a shared run in a frame of another page, or on a slide. It fills its frame and never scrolls.
//! Owns what is around the stage there; the address says how it is shown (`parameters`), and who drives it: readers, a speaker's remote
//! (`remote`, `slide_keys`), a deck (`slide_deck`) or the page around it (`listener`).

mod commands_from_host;
mod events_to_host;
mod links;
mod listener;
pub(crate) mod message;
mod parameters;
mod pause_when_hidden;
mod remote;
mod slide_deck;
mod slide_keys;
mod wall;

use leptos::prelude::*;
use netsplit_session::session::Session;
use netsplit_sim::base::{Moment, SimTime};

use super::desk::{Failed, Loaded, Notice, Unreadable, begin};
use super::details::{Details, DetailsPanel, Measured, Part, use_details};
use super::dialogs::Dialogs;
use super::icon::Icon;
use super::lab::{Lab, Tool};
use super::prefs::{self, Theme, use_theme};
use super::tools::Tools;
use super::url_parameters::Query;
use super::{canvas_colours, new_window};
use crate::ui::first_screen::home;
use crate::ui::lessons::{Course, LessonPanel, NoLesson};
use crate::ui::playback::{Key, PlayKey, UndoKey, undo_by_keys};
use crate::ui::settings::classes::Lever;
use crate::ui::side_by_side::Stages;
use crate::ui::story::Telling;
use crate::ui::time_cable::Foot;
use parameters::{Answers, Controls, Extra, Mode, Wishes};
pub(crate) use parameters::{OF_SCENES, yes_or_no};

/// A scene's state besides its run. `Copy`, like the laboratory.
#[derive(Clone, Copy)]
pub(crate) struct Scene {
    lab: Lab,
    theme: RwSignal<Theme>,
    wishes: StoredValue<Wishes>,
    controls: RwSignal<Controls>,
    panels: RwSignal<Option<Vec<Extra>>>,
    loaded: RwSignal<Loaded>,
    /// The lesson's course, once there is one.
    course: RwSignal<Option<Course>>,
    /// The first and the last step that a remote goes through, from 0.
    bounds: RwSignal<(usize, usize)>,
    /// The kinds of events that the host page wants to be told.
    events: RwSignal<Vec<String>>,
    /// Whether it is in sight; `None` until that is known.
    is_seen: RwSignal<Option<bool>>,
    /// Its run as it was opened; none in a lesson, whose steps keep theirs.
    first: StoredValue<Option<Session>, LocalStorage>,
    /// Whether its slide was left.
    is_left: StoredValue<bool>,
    /// Whether it was playing when it went out of sight or its slide was left.
    rests: StoredValue<bool>,
    /// Whether a deck's script counts its steps and takes the keys that are pressed here.
    is_counted: RwSignal<bool>,
    /// Whether the deck's screen is black.
    is_covered: StoredValue<bool>,
    /// Where a preview is to go.
    aim: StoredValue<Option<slide_deck::Aim>>,
}

pub(crate) fn use_scene() -> Option<Scene> {
    use_context::<Scene>()
}

/// Whether the pointer is a finger.
pub(crate) fn by_touch() -> bool {
    canvas_colours::matches("(pointer: coarse)")
}

impl Scene {
    /// Whether the stage has its tools around it.
    pub(crate) fn has_tools(self) -> bool {
        self.controls.get() == Controls::Full
    }

    /// Whether it is on a slide.
    pub(crate) fn is_slide(self) -> bool {
        matches!(self.mode(), Mode::Present | Mode::Wall)
    }

    pub(crate) fn is_wall(self) -> bool {
        self.mode() == Mode::Wall
    }

    /// The page that may drive it: the one around it, or the teacher's window that has opened the wall.
    fn driver(self) -> Option<web_sys::Window> {
        let opener = || window().opener().ok().filter(|it| self.is_wall() && it.is_truthy());
        new_window::host().or_else(|| opener().map(wasm_bindgen::JsCast::unchecked_into))
    }

    /// Goes on as a remote does: on a slide, Next leads no further than the slide's own steps.
    pub(crate) fn press_on(self) {
        remote::take_or_hand_on(self, remote::Press::On, "PageDown");
    }

    /// Whether the right answers are marked from the start.
    pub(crate) fn shows_answers(self) -> bool {
        self.wishes.with_value(|wishes| wishes.answers == Answers::Show)
    }

    /// Takes a lesson's course, so that a remote and the host page can drive it.
    pub(crate) fn follow(self, course: Course) {
        self.course.set(Some(course));
    }

    /// Where its run was opened.
    fn begins_at(self) -> Option<Moment> {
        self.first.with_value(|first| first.as_ref().map(Session::now))
    }

    /// Where the address wants its run to stop.
    fn end(self) -> Option<SimTime> {
        self.wishes.with_value(|wishes| wishes.end)
    }

    fn mode(self) -> Mode {
        self.wishes.with_value(|wishes| wishes.mode)
    }

    fn has(self, extra: Extra) -> bool {
        self.panels.read().as_ref().is_some_and(|panels| panels.contains(&extra))
    }
}

/// Prepares the laboratory of a scene, begins to load its run, and lets the address, the host page and a remote have their say.
fn set_up(query: &Query) -> (Scene, Wishes) {
    let (wishes, problems) = Wishes::read(&Query::words());
    let lab = Lab::new();
    provide_context(lab);
    if query.is_first_screen() {
        home::begin(lab);
    }
    if let Some(moves) = wishes.moves {
        prefs::show_motion(moves);
    }
    if let Some(speed) = wishes.speed {
        lab.speed.set(speed);
    }
    if wishes.mode == Mode::Wall {
        prefs::keep_nothing();
    }
    lab.tool.set(Tool::Knife);
    let scene = Scene {
        lab,
        theme: use_theme(),
        controls: RwSignal::new(wishes.controls),
        panels: RwSignal::new(wishes.panels.clone()),
        wishes: StoredValue::new(wishes.clone()),
        loaded: begin(lab, query),
        course: RwSignal::new(None),
        bounds: RwSignal::new((0, usize::MAX)),
        events: RwSignal::new(Vec::new()),
        is_seen: RwSignal::new(None),
        first: StoredValue::new_local(None),
        is_left: StoredValue::new(false),
        rests: StoredValue::new(wishes.autoplay),
        is_counted: RwSignal::new(false),
        is_covered: StoredValue::new(false),
        aim: StoredValue::new(None),
    };
    provide_context(scene);
    provide_context(Details::new(true));
    provide_context(Measured::new(lab));
    events_to_host::tell_problems(scene, &problems);
    remote::set_bounds(scene, query.step.as_deref());
    pause_when_hidden::follow(scene);
    listener::listen(scene);
    events_to_host::follow(scene);
    slide_deck::follow(scene);
    slide_keys::take(scene);
    undo_by_keys(lab);
    set_up_run(scene);
    if wishes.is_read_only {
        keep_as_is(scene);
    }
    (scene, wishes)
}

#[component]
pub(crate) fn ScenePage(query: Query) -> impl IntoView {
    let (scene, wishes) = set_up(&query);
    let (lab, loaded) = (scene.lab, scene.loaded);
    let mode = wishes.mode;
    let has_text = move || {
        scene.course.get().is_some() && scene.panels.read().as_ref().is_none_or(|all| all.contains(&Extra::Notes))
    };
    view! {
        <main
            class="scene"
            tabindex="-1"
            class:present=scene.is_slide()
            class:wall=scene.is_wall()
            class:bare=move || scene.controls.get() == Controls::None
            class:unlinked=wishes.has_no_links
            class:untold=wishes.answers == Answers::Hide || mode == Mode::Present
            class:alone=move || !has_text()
            class:told=move || lab.is_plain.get()
            id="lab"
            on:click=move |event| links::follow(scene, &event)
        >
            <Show when=move || scene.has_tools() && scene.course.get().is_none()>
                <div class="switches"><Lever is_whole=false /></div>
            </Show>
            <Show when=move || scene.has_tools()><Tools /></Show>
            <Stages />
            <Telling />
            <div class="scene-text">
                {(!scene.is_slide()).then(|| view! { <Notice /> })}
                {move || match loaded.get() {
                    Loaded::Waiting | Loaded::Interview(..) => view! { <p role="status">"Loading …"</p> }.into_any(),
                    Loaded::Failed(reason) => view! { <Failed reason /> }.into_any(),
                    Loaded::Unreadable(reason) => view! { <Unreadable reason /> }.into_any(),
                    Loaded::NoLesson(reason) => view! { <NoLesson reason /> }.into_any(),
                    Loaded::Lesson(lesson, step, linked) => view! { <LessonPanel lesson step linked /> }.into_any(),
                    Loaded::Home | Loaded::Scenario => ().into_any(),
                }}
            </div>
            {move || match scene.has_tools() {
                true => view! { <Foot /> }.into_any(),
                false => view! { <FewKeys scene /> }.into_any(),
            }}
            <Show when=move || [Extra::History, Extra::Metrics, Extra::Log].into_iter().any(|it| scene.has(it))>
                <DetailsPanel />
            </Show>
            {scene.is_wall().then(|| view! { <wall::OnWall scene /> })}
            <Dialogs />
            <div role="status" class="unseen" id="spoken">{move || lab.spoken.get()}</div>
        </main>
    }
}

/// The lowest line where the controls are few.
#[component]
fn FewKeys(scene: Scene) -> impl IntoView {
    let is_bare = move || scene.controls.get() == Controls::None;
    view! {
        <div class="scene-foot" role="group" aria-label="Playback">
            <PlayKey />
            <Show when=move || !is_bare()>
                <UndoKey />
                <SceneKeys scene />
            </Show>
        </div>
    }
}

/// What only a scene has: a way back to its beginning, and one to the whole page.
#[component]
pub(crate) fn SceneKeys(scene: Scene) -> impl IntoView {
    view! {
        <Key icon="restart" label="Start over" press=move || remote::start_over(scene) />
        <a class="key outside" href=Query::whole_page() target="_blank" rel="noopener" aria-label="Open in its own window" title="Open in its own window" on:click=move |event| new_window::follow(scene.lab, &event)>
            <Icon name="open" />
        </a>
    }
}

/// What the address says of the run itself: where it ends, and whether it begins again then.
fn set_up_run(scene: Scene) {
    let lab = scene.lab;
    let (end, loops) = (scene.end(), scene.wishes.with_value(|wishes| wishes.loops));
    let details = use_details();
    Effect::new(move |_| {
        let is_list = scene.has(Extra::Log) && !scene.has(Extra::Metrics) && !scene.has(Extra::History);
        if is_list {
            details.show(Part::List);
        }
    });
    let is_free = StoredValue::new(false);
    Effect::new(move |_| match scene.loaded.get() {
        Loaded::Home | Loaded::Scenario => {
            scene.first.set_value(lab.read(|playback| playback.session().clone()));
            lab.change(|playback| playback.stop_at(end));
            remote::appear(scene);
        }
        Loaded::Lesson(..) => {
            let Some(course) = scene.course.get().filter(|course| course.is_ready()) else { return };
            if scene.mode() == Mode::Explore && !is_free.get_value() {
                is_free.set_value(true);
                course.roam();
            }
            remote::appear(scene);
        }
        _ => {}
    });
    if let (Some(end), true) = (end, loops) {
        Effect::new(move |_| {
            let clock = lab.clock.get();
            if clock.time >= end && !clock.is_playing {
                remote::start_over(scene);
                lab.play();
            }
        });
    }
}

/// A diagram that is only watched: no tool but those of time.
fn keep_as_is(scene: Scene) {
    use netsplit_session::lesson::Tool as Allowed;
    Effect::new(move |_| {
        scene.loaded.track();
        let guided = scene.lab.guided.allowed;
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
