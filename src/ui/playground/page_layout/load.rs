//! Loads what the URL asks for: a scenario by name, a run from a link, a lesson, or the home run.

use netsplit_guide::story::is_home;
use std::rc::Rc;
use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_guide::databases;
use netsplit_guide::story::{HOME_SCENARIO, MainEventSearch, StorySchedule};
use netsplit_session::lesson::{KnownSystem, Lesson, Remedy, Scenario};
use netsplit_session::session::link::{self, LinkError};
use netsplit_session::session::{ScenarioRef, Session};
use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_view::playback::{SavedView, decode_positions};

use super::loaded_run::{LoadedRun, replay_record, show_run};
use super::replace::restore;
use crate::ui::kit::deferred::use_deferred_mount;
use crate::ui::kit::time_slice::TimeSlice;
use crate::ui::kit::url_parameters::Query;
use crate::ui::kit::{catalogue, prefs};
use crate::ui::playground::later::families;
use crate::ui::playground::run_state::{ComparisonRun, RunState};
use crate::ui::playground::saved_cluster::{self, SavedEntry};
use crate::ui::playground::stage::fetch_coast;
use crate::ui::playground::story;

/// The scenario that has no story and plays at once, since it is there to be tried out.
const SANDBOX_SCENARIO: &str = "own-cluster";

/// Only the home run can be shown without later code.
const NOT_RESTORED: &str = "Your cluster couldn’t be loaded, so this is a new one. To get yours back, check the connection and reload the page";

/// The URL parameter with the positions of dragged nodes, beside a shared run.
pub(crate) const POSITIONS_PARAMETER: &str = "positions";

/// The run of a share link, and which of the runs that a step compares it is.
pub(crate) type SharedRun = StoredValue<Option<(Session, Option<usize>)>, LocalStorage>;

/// What the main page has loaded, or why loading failed.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum LoadState {
    /// Loading is pending.
    Waiting,
    /// The home run, a scenario, or a run from a link.
    Scenario,
    /// A lesson, the step to begin with, and the run of a link, if there is one.
    Lesson(Arc<Lesson>, usize, SharedRun),
    /// A challenge, which the page around this one has fetched.
    Challenge,
    /// An interview question in format 1 or 2, which the page around this one has fetched.
    Interview,
    /// The lesson could not be loaded, and why.
    NoLesson(String),
    /// The URL names a scenario or database that doesn't exist, and which.
    NotFound(String),
    /// The run could not be loaded, and why.
    Failed(String),
    /// The run in the URL can't be decoded, and why.
    Unreadable(String),
}

/// Context: the lesson that the URL names and the step to begin with, or why it couldn't be fetched.
#[derive(Clone)]
pub(crate) struct FetchedLesson(pub(crate) Result<(Arc<Lesson>, usize), String>);

/// What the page was opened for.
pub(crate) struct Request {
    query: Query,
    /// The cluster in the history entry, on a reload or a return.
    saved: Option<SavedView>,
    lesson: Option<FetchedLesson>,
    linked: SharedRun,
}

/// What has been loaded, and what became of the cluster in the history entry.
pub(crate) type Loaded = (Result<LoadState, String>, SavedEntry);

/// Starts loading what the URL asks for.
pub(crate) fn start_loading(run_state: RunState, query: &Query) -> RwSignal<LoadState> {
    let (loaded, mount) = (RwSignal::new(LoadState::Waiting), use_deferred_mount());
    // Lessons, challenges and interviews keep their own progress.
    let is_saved = !query.is_scene && query.is_free_play();
    let saved = saved_cluster::read().filter(|_| is_saved && saved_cluster::is_return_visit());
    let request = Request { query: query.clone(), saved, lesson: use_context(), linked: SharedRun::new_local(None) };
    let owner = Owner::current();
    spawn_local(async move {
        let is_home = request.query == Query::default();
        let (came, entry) = if is_home && request.saved.is_none() {
            (load_home(run_state).await, SavedEntry::Outdated)
        } else {
            match run_state.later.fetch_run_code().await {
                Ok(code) => (code.load_address)(run_state, request).await,
                Err(_) if is_home => {
                    run_state.notice.set(Some(NOT_RESTORED.to_owned()));
                    (load_home(run_state).await, SavedEntry::Postponed)
                }
                Err(reason) => (Err(reason.to_owned()), SavedEntry::Postponed),
            }
        };
        if let Some(owner) = owner.filter(|_| is_saved) {
            owner.with(|| {
                saved_cluster::keep_saved(run_state, entry);
                name_the_window(run_state);
            });
            listen_for_history(run_state);
        }
        loaded.set(came.unwrap_or_else(LoadState::Failed));
        if !run_state.status.get_untracked().is_playing {
            mount.mount_rest();
        }
    });
    // The rest of the code waits for the first screen, so that it doesn't take that screen's bandwidth.
    let is_shown = Memo::new(move |_| mount.is_mounted() && !matches!(*loaded.read(), LoadState::Waiting));
    Effect::new(move |_| {
        if is_shown.get() {
            // A failure here goes unreported. Whatever needs the code tries again.
            spawn_local(async move { _ = run_state.later.fetch().await });
        }
    });
    loaded
}

/// Loads the first screen, which is all that the first module can show.
async fn load_home(run_state: RunState) -> Result<LoadState, String> {
    let scenario = catalogue::fetch_scenario(HOME_SCENARIO).await.map_err(|error| error.to_string())?;
    let session = Session::new(&scenario, scenario.seed).map_err(|error| error.to_string())?;
    run_state.load(session, ScenarioRef::Named(HOME_SCENARIO.to_owned()));
    story::start_first_minute(run_state, true);
    Ok(LoadState::Scenario)
}

/// Restores the saved cluster, or else loads what the URL asks for.
pub(crate) async fn load_address(run_state: RunState, Request { query, saved, lesson, linked }: Request) -> Loaded {
    if let Some(saved) = saved
        && restore(run_state, saved, |_| ()).await.is_ok()
    {
        return (Ok(LoadState::Scenario), SavedEntry::Restored);
    }
    (load(run_state, &query, lesson, linked).await, SavedEntry::Outdated)
}

/// Loads the lesson, interview, shared run or scenario that the URL asks for. A shared run within a lesson is put in
/// `linked`.
async fn load(
    run_state: RunState,
    query: &Query,
    lesson: Option<FetchedLesson>,
    linked: SharedRun,
) -> Result<LoadState, String> {
    if query.challenge.is_some() && lesson.is_none() {
        return Ok(LoadState::Challenge);
    }
    if let Some(FetchedLesson(opened)) = lesson.clone().filter(|_| query.has_walkthrough()) {
        return Ok(opened.map_or_else(LoadState::Unreadable, |(lesson, step)| LoadState::Lesson(lesson, step, linked)));
    }
    let record = match link::decode(&query.fragment) {
        Ok(record) => Some(record),
        Err(LinkError::NoRun) => None,
        // Show no other run instead: it would be taken for the one that was shared.
        Err(error) if query.lesson.is_none() => return Ok(LoadState::Unreadable(error.to_string())),
        Err(error) => {
            run_state.notice.set(Some(format!(
                "The run in this link cannot be opened: {error}. The step starts from the \
                                         beginning"
            )));
            None
        }
    };
    if let Some(FetchedLesson(fetched)) = lesson {
        let (lesson, step) = match fetched {
            Ok(found) => found,
            Err(reason) => return Ok(LoadState::NoLesson(reason)),
        };
        if let Some(record) = record {
            match replay_record(run_state, record).await {
                Ok(run) => linked.set_value(Some((run.session, query.option()))),
                Err(error) => run_state.notice.set(Some(format!("The link cannot be opened: {error}"))),
            }
        }
        return Ok(LoadState::Lesson(lesson, step, linked));
    }
    if query.is_interview() && !query.is_scene {
        // Some questions use the map, and nothing may be fetched later.
        fetch_coast(run_state);
        return Ok(LoadState::Interview);
    }
    if let Some(record) = record {
        let run = replay_record(run_state, record).await?;
        let positions = Query::pairs().into_iter().find(|(name, _)| name == POSITIONS_PARAMETER);
        run_state.node_positions.set(positions.map_or(Vec::new(), |(_, text)| decode_positions(&text)));
        show_run(run_state, run).await;
        if query.start.is_some() {
            let start = requested_start(run_state, query);
            run_state.update(|playback| playback.seek(start.min(playback.session().now().time)));
            // A remote would otherwise step through the playground's own story instead of playing the shared run.
            if query.is_scene {
                run_state.set_home(false);
            }
        } else {
            story::resume_demo(run_state);
        }
        return Ok(LoadState::Scenario);
    }
    load_scenario(run_state, query).await
}

/// Loads the scenario or database that the URL names, or else the home run, and starts its story.
async fn load_scenario(run_state: RunState, query: &Query) -> Result<LoadState, String> {
    let (scenario, reference) = match requested_scenario(query).await {
        Ok(found) => found,
        Err(reason) => return missing_or_failed(query, reason).await,
    };
    if let Some(word) = &query.system
        && let Some(warning) = databases::alias_warning(&catalogue::fetch_system(word).await?.system, word)
    {
        run_state.notice.set(Some(warning.trim_end_matches('.').to_owned()));
    }
    let seed = requested_seed(run_state, query, &scenario);
    let mut run = LoadedRun::new(&scenario, seed, reference)?;
    if is_home(&scenario.id) && query.source.is_none() && query.start.is_none() {
        run_state.load(run.session, run.reference);
        story::start_first_minute(run_state, !query.is_scene);
        return Ok(LoadState::Scenario);
    }
    let start = Some(requested_start(run_state, query)).filter(|start| *start > SimTime::ZERO);
    let start = start.or_else(|| scenario.waits_for_user_at()).unwrap_or_default();
    if start > SimTime::ZERO {
        run_to(&mut run.session, start.min(scenario.until)).await;
        show_run(run_state, run).await;
        return Ok(LoadState::Scenario);
    }
    let course = if tells_itself(&scenario) { None } else { find_event(&mut run.session).await };
    if let (Some(course), Some((store, _))) = (course, &mut run.second_store) {
        run_to(store, course.start).await;
    }
    show_run(run_state, run).await;
    if let Some(course) = course {
        if let Some(word) = query.beside.as_ref().filter(|_| query.scenario.is_none()) {
            show_beside(run_state, &scenario, word, course.start).await?;
        }
        story::start_story(run_state, course, !query.is_scene);
    } else if !query.is_scene {
        start_without_story(run_state, &scenario);
    }
    Ok(LoadState::Scenario)
}

/// Plays a run that has no story, if it is there to be tried out or its protocol narrates it.
pub(super) fn start_without_story(run_state: RunState, scenario: &Scenario) {
    if (scenario.id == SANDBOX_SCENARIO || tells_itself(scenario)) && !prefs::prefers_reduced_motion() {
        run_state.play();
    } else {
        // A diagram that doesn't play by itself would be empty.
        run_state.update(|playback| playback.diagram_end().map(|end| playback.seek(end)));
    }
}

/// Whether a scenario's protocol narrates its run, in place of a story.
fn tells_itself(scenario: &Scenario) -> bool {
    !scenario.system.capabilities().states_writes() && !scenario.story.is_scripted()
}

/// Tells an unknown scenario or database from one that failed to load for `reason`.
async fn missing_or_failed(query: &Query, reason: String) -> Result<LoadState, String> {
    if let (Some(word), Ok(all)) = (&query.system, catalogue::fetch_all_systems().await)
        && databases::find_by_name(&all, word).is_none()
    {
        return Ok(LoadState::NotFound(format!("There is no database “{word}”")));
    }
    match (&query.scenario, catalogue::fetch_list().await) {
        (Some(id), Ok(all)) if all.iter().all(|entry| entry.id != *id) => {
            Ok(LoadState::NotFound(format!("There is no scenario “{id}”")))
        }
        _ => Err(reason),
    }
}

/// Opens a comparison run of the database named `word`, under the same partition.
async fn show_beside(run_state: RunState, scenario: &Scenario, word: &str, from: SimTime) -> Result<(), String> {
    families::load_all().await?;
    let (own, other) = (catalogue::fetch_system(&scenario.id).await?, catalogue::fetch_system(word).await?);
    let remedy = databases::remedy(&own, &other);
    let (own, other) = (own.system, other.system);
    let beside = other.partition_scenario_beside(&own);
    let mut session = Session::new(&beside, beside.seed).map_err(|error| error.to_string())?;
    run_to(&mut session, from).await;
    let comparison = run_state.new_comparison();
    comparison.load(session, ScenarioRef::Inline(Box::new(beside)));
    let value = |of: fn(&Remedy) -> &String| remedy.as_ref().map(|it| format!("{} = {}", it.setting, of(it)));
    let labels = (value(|it| &it.here).unwrap_or(own.name), value(|it| &it.there).unwrap_or(other.name));
    let remedy = remedy.map(Arc::new);
    run_state.set_comparison(Some(ComparisonRun {
        run_state: comparison,
        main_label: Some(labels.0),
        label: Some(labels.1),
        lesson_start: None,
        stores: None,
        remedy,
    }));
    Ok(())
}

/// The seed in the URL, or else the scenario's own.
fn requested_seed(run_state: RunState, query: &Query, scenario: &Scenario) -> u32 {
    let own = scenario.seed;
    query.seed().map_or_else(
        |text| {
            let words = "is not a seed. Seeds are whole numbers from 0 to";
            let instead = format!("This run uses the scenario's own seed, {own}, instead");
            run_state.notice.set(Some(format!("“{text}” {words} {}. {instead}", u32::MAX)));
            own
        },
        |asked| asked.unwrap_or(own),
    )
}

/// The start time in the URL, or else zero.
fn requested_start(run_state: RunState, query: &Query) -> SimTime {
    query.start().unwrap_or_else(|text| {
        let words =
            "is not a moment to start at: that must be a number of simulated milliseconds. The run starts from the \
             beginning";
        run_state.notice.set(Some(format!("“{text}” {words}")));
        SimTime::ZERO
    })
}

/// Simulates until the main event of the scenario's narration is found, then seeks to where playback starts and returns
/// its timing.
pub(super) async fn find_event(session: &mut Session) -> Option<StorySchedule> {
    let mut search = MainEventSearch::new(session.scenario(), session.seed());
    let (mut reached, mut slice) = (SimTime::ZERO, TimeSlice::start());
    while reached < search.deadline() && !search.is_found(session) {
        reached = (reached + SIM_TIME_PER_CHECK).min(search.deadline());
        session.seek(reached);
        if slice.is_over() {
            slice.yield_now().await;
        }
    }
    search.open_story(session)
}

/// Fetches the scenario that the URL names, or else the home run's, and the code of its families.
async fn requested_scenario(query: &Query) -> Result<(Rc<Scenario>, ScenarioRef), String> {
    if let Some(source) = &query.source {
        let scenario = catalogue::fetch_external(source).await?;
        families::load_for_scenario(&scenario).await?;
        if let Some(problem) = scenario.problems().first() {
            return Err(format!("{source} cannot run: {problem}"));
        }
        let reference = ScenarioRef::Inline(Box::new((*scenario).clone()));
        return Ok((scenario, reference));
    }
    let scenario = async |id: &str| -> Result<Rc<Scenario>, String> {
        let scenario = catalogue::fetch_scenario(id).await.map_err(|error| error.to_string())?;
        families::load_for_scenario(&scenario).await?;
        Ok(scenario)
    };
    let database = async |word: &str| -> Result<KnownSystem, String> {
        let known = catalogue::fetch_system(word).await?.system;
        families::load_for(&known.system).await?;
        Ok(known)
    };
    if let Some(word) = &query.system {
        let known = database(word).await?;
        let it = match (&query.scenario, &query.beside) {
            (Some(id), _) => databases::scenario_on_database(&known, &*scenario(id).await?),
            (None, Some(other)) => known.partition_scenario_beside(&database(other).await?),
            (None, None) => known.partition_scenario(),
        };
        return Ok((Rc::new(it.clone()), ScenarioRef::Inline(Box::new(it))));
    }
    let id = query.scenario.clone().unwrap_or_else(|| HOME_SCENARIO.to_owned());
    Ok((scenario(&id).await?, ScenarioRef::Named(id)))
}

/// Runs a session up to a time, in time slices.
async fn run_to(session: &mut Session, time: SimTime) {
    let (mut reached, mut slice) = (SimTime::ZERO, TimeSlice::start());
    while reached < time {
        reached = (reached + SIM_TIME_PER_CHECK).min(time);
        session.seek(reached);
        if slice.is_over() {
            slice.yield_now().await;
        }
    }
}

/// Keeps the scenario's title in the window's, since the headline moves on to what happens.
fn name_the_window(run_state: RunState) {
    let home_title = document().title();
    Effect::new(move |_| match run_state.tracked_scenario().filter(|scenario| !is_home(&scenario.id)) {
        Some(_) => document().set_title(&format!("{} – Netsplit", run_state.title_and_summary().0)),
        None => document().set_title(&home_title),
    });
}

/// Restores a history entry's cluster when the user goes back or forward to it within the page.
fn listen_for_history(run_state: RunState) {
    let _ = window_event_listener_untyped("popstate", move |_| {
        // The run on the stage belongs to the entry that was left, and must not overwrite this one.
        run_state.is_saved.set_value(false);
        let Some(saved) = saved_cluster::read() else { return };
        run_state.queue_change(move |code| (code.restore_entry)(run_state, saved));
    });
}

/// How much time is simulated between two checks of whether to yield to the browser.
const SIM_TIME_PER_CHECK: SimDuration = SimDuration::from_millis(100);
