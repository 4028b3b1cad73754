//! Loads what the address asks for: a scenario by name, a run from a link, a lesson, or the run of the home screen.

use std::rc::Rc;
use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_interview::Interview;
use netsplit_session::lesson::{Lesson, Remedy, Scenario};
use netsplit_session::session::link::{self, LinkError};
use netsplit_session::session::{Replay, RunRecord, ScenarioRef, Session};
use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_view::changed_run_notice::goes_otherwise;
use netsplit_view::playback::Opening;
use netsplit_view::story::{Course, Search};
use netsplit_view::{databases, first_screen};

use crate::ui::deferred::use_whole;
use crate::ui::lab::{Lab, Twin};
use crate::ui::lessons::{self, Linked};
use crate::ui::stage::fetch_coast;
use crate::ui::time_slice::Slice;
use crate::ui::url_parameters::Query;
use crate::ui::{catalogue, interview, prefs, story};

/// The scenario of the home screen.
const HOME: &str = "pull-the-cable";

/// What was loaded.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Loaded {
    /// Loading is pending.
    Waiting,
    /// The home screen.
    Home,
    /// A scenario, or a run from a link.
    Scenario,
    /// A lesson, the step to begin with, and the run of a link, if there is one.
    Lesson(Arc<Lesson>, usize, Linked),
    /// The interview questions, and the one to begin with.
    Interview(Arc<Vec<Interview>>, Option<usize>),
    /// The lesson could not be loaded, and why.
    NoLesson(String),
    /// The run could not be loaded, and why.
    Failed(String),
    /// The run in the address cannot be decoded, and why.
    Unreadable(String),
}

/// Starts loading what the address asks for.
pub(crate) fn begin(lab: Lab, query: &Query) -> RwSignal<Loaded> {
    let loaded = RwSignal::new(Loaded::Waiting);
    let linked = Linked::new_local(None);
    let (query, whole) = (query.clone(), use_whole());
    spawn_local(async move {
        let came = load(lab, &query, linked).await;
        loaded.set(came.unwrap_or_else(Loaded::Failed));
        if !lab.clock.get_untracked().is_playing {
            whole.come();
        }
    });
    loaded
}

async fn load(lab: Lab, query: &Query, linked: Linked) -> Result<Loaded, String> {
    let record = match link::decode(&query.fragment) {
        Ok(record) => Some(record),
        Err(LinkError::NoRun) => None,
        // Show no other run instead: it would be taken for the one that was shared.
        Err(error) if query.lesson.is_none() => return Ok(Loaded::Unreadable(error.to_string())),
        Err(error) => {
            lab.notice.set(Some(format!(
                "The run in this link cannot be opened: {error}. The step starts from the \
                                         beginning"
            )));
            None
        }
    };
    if let Some(id) = &query.lesson {
        let (lesson, step) = match lessons::fetch(id, query.step.as_deref()).await {
            Ok(found) => found,
            Err(reason) => return Ok(Loaded::NoLesson(reason)),
        };
        if let Some(record) = record {
            match open(lab, record).await {
                Ok(run) => linked.set_value(Some((run.session, query.option()))),
                Err(error) => lab.notice.set(Some(format!("The link cannot be opened: {error}"))),
            }
        }
        return Ok(Loaded::Lesson(lesson, step, linked));
    }
    if query.is_interview() && !query.is_scene {
        return questions(lab, query).await;
    }
    if let Some(record) = record {
        let run = open(lab, record).await?;
        watch(lab, run).await;
        return Ok(Loaded::Scenario);
    }
    let (scenario, reference) = scenario_of(query).await?;
    let seed = seed(lab, query, &scenario);
    let mut run = Run::new(&scenario, seed, reference)?;
    if query.scenario.is_none() && query.source.is_none() && query.system.is_none() {
        lab.load(run.session, run.reference);
        begin_home(lab, !query.is_scene);
        return Ok(Loaded::Home);
    }
    let start = start(lab, query);
    if start > SimTime::ZERO {
        run_to(&mut run.session, start.min(scenario.until)).await;
        watch(lab, run).await;
        return Ok(Loaded::Scenario);
    }
    let mut course = find_event(&mut run.session).await;
    if let Some(course) = &mut course {
        // With another seed, what its bet says may not be so.
        course.bet = course.bet.filter(|_| seed == scenario.seed);
        if let Some((store, _)) = &mut run.store {
            run_to(store, course.from).await;
        }
    }
    watch(lab, run).await;
    if let Some(course) = course {
        if let Some(word) = query.beside.as_ref().filter(|_| query.scenario.is_none()) {
            show_beside(lab, &scenario, word, course.from).await?;
        }
        story::begin(lab, course, !query.is_scene);
    }
    Ok(Loaded::Scenario)
}

/// Shows another database beside the one that runs, under the same cut.
async fn show_beside(lab: Lab, scenario: &Scenario, word: &str, from: SimTime) -> Result<(), String> {
    let (own, other) = (catalogue::system(&scenario.id).await?, catalogue::system(word).await?);
    let remedy = databases::remedy(&own, &other);
    let (own, other) = (own.system, other.system);
    let beside = other.cut_beside(&own);
    let mut session = Session::new(&beside, beside.seed).map_err(|error| error.to_string())?;
    run_to(&mut session, from).await;
    let twin = lab.beside();
    twin.load(session, ScenarioRef::Inline(Box::new(beside)));
    let value = |of: fn(&Remedy) -> &String| remedy.as_ref().map(|it| format!("{} = {}", it.setting, of(it)));
    let labels = (value(|it| &it.here).unwrap_or(own.name), value(|it| &it.there).unwrap_or(other.name));
    let remedy = remedy.map(Arc::new);
    lab.set_twin(Some(Twin {
        lab: twin,
        own: Some(labels.0),
        difference: Some(labels.1),
        lesson: None,
        stores: None,
        remedy,
    }));
    Ok(())
}

/// The seed that an address names, or the scenario's own.
fn seed(lab: Lab, query: &Query, scenario: &Scenario) -> u32 {
    let own = scenario.seed;
    query.seed().map_or_else(
        |text| {
            let words = "is not a seed. Seeds are whole numbers from 0 to";
            let instead = format!("This run uses the scenario's own seed, {own}, instead");
            lab.notice.set(Some(format!("“{text}” {words} {}. {instead}", u32::MAX)));
            own
        },
        |asked| asked.unwrap_or(own),
    )
}

/// The moment that an address names, or the beginning.
fn start(lab: Lab, query: &Query) -> SimTime {
    query.start().unwrap_or_else(|text| {
        let words =
            "is not a moment to start at: that must be a number of simulated milliseconds. The run starts from the \
             beginning";
        lab.notice.set(Some(format!("“{text}” {words}")));
        SimTime::ZERO
    })
}

/// Runs a session until its event is known, and takes it to where its story begins.
async fn find_event(session: &mut Session) -> Option<Course> {
    let mut search = Search::new(session.scenario(), session.seed());
    let (mut reached, mut slice) = (SimTime::ZERO, Slice::start());
    while reached < search.last() && !search.is_found(session) {
        reached = (reached + STRETCH).min(search.last());
        session.seek(reached);
        if slice.is_over() {
            slice.next().await;
        }
    }
    search.open(session)
}

/// The interview questions, and the one that an address names.
async fn questions(lab: Lab, query: &Query) -> Result<Loaded, String> {
    let questions = interview::fetch().await?;
    // Some of them stand on a map, and nothing is fetched later.
    fetch_coast(lab);
    let first = questions.iter().position(|question| Some(&question.id) == query.question.as_ref());
    if let (Some(id), None) = (&query.question, first) {
        lab.notice.set(Some(format!("There is no interview question “{id}”. The list has them all.")));
    }
    Ok(Loaded::Interview(questions, first))
}

/// The scenario that an address names, or that of the first screen.
async fn scenario_of(query: &Query) -> Result<(Rc<Scenario>, ScenarioRef), String> {
    if let Some(source) = &query.source {
        let scenario = catalogue::foreign(source).await?;
        let reference = ScenarioRef::Inline(Box::new((*scenario).clone()));
        return Ok((scenario, reference));
    }
    let scenario = async |id: &str| catalogue::scenario(id).await.map_err(|error| error.to_string());
    if let Some(word) = &query.system {
        let known = catalogue::system(word).await?.system;
        let it = match (&query.scenario, &query.beside) {
            (Some(id), _) => databases::on(&known, &*scenario(id).await?),
            (None, Some(other)) => known.cut_beside(&catalogue::system(other).await?.system),
            (None, None) => known.cut_in_two(),
        };
        return Ok((Rc::new(it.clone()), ScenarioRef::Inline(Box::new(it))));
    }
    let id = query.scenario.clone().unwrap_or_else(|| HOME.to_owned());
    Ok((scenario(&id).await?, ScenarioRef::Named(id)))
}

/// Runs a session up to a time, in time slices.
async fn run_to(session: &mut Session, time: SimTime) {
    let (mut reached, mut slice) = (SimTime::ZERO, Slice::start());
    while reached < time {
        reached = (reached + STRETCH).min(time);
        session.seek(reached);
        if slice.is_over() {
            slice.next().await;
        }
    }
}

/// The first screen's run plays by itself, unless the user wants no motion. In a frame it waits for a cut.
fn begin_home(lab: Lab, plays: bool) {
    lab.is_home.set(true);
    lab.change(|playback| playback.seek(first_screen::BEGIN));
    if plays && !prefs::wants_still() {
        lab.play();
    }
}

/// Begins the first screen's run again, with a whole network.
pub(crate) fn begin_again(lab: Lab) {
    spawn_local(async move {
        let scenario = catalogue::scenario(HOME).await.map_err(|error| error.to_string());
        let run = scenario.and_then(|it| Run::new(&it, it.seed, ScenarioRef::Named(HOME.to_owned())));
        match run {
            Ok(run) => {
                lab.set_twin(None);
                lab.load(run.session, run.reference);
                begin_home(lab, true);
            }
            Err(error) => lab.notice.set(Some(format!("The run cannot begin again: {error}"))),
        }
    });
}

/// A run that is ready to be shown.
pub(super) struct Run {
    pub(super) session: Session,
    /// The other store on the same servers, with the scenario of both.
    pub(super) store: Option<(Session, Scenario)>,
    reference: ScenarioRef,
}

impl Run {
    /// A run before its first event.
    fn new(scenario: &Scenario, seed: u32, reference: ScenarioRef) -> Result<Self, String> {
        let begin = |store: &Scenario| Session::new(store, seed).map_err(|error| error.to_string());
        let stores = scenario.of_each_store();
        let session = begin(&stores[0])?;
        let store = stores.get(1).map(begin).transpose()?.map(|store| (store, scenario.clone()));
        Ok(Self { session, store, reference })
    }
}

/// Replays a recorded run in time slices, so that the page stays responsive.
pub(super) async fn open(lab: Lab, record: RunRecord) -> Result<Run, String> {
    let scenario: Scenario = match &record.scenario {
        ScenarioRef::Named(id) => (*catalogue::scenario(id).await.map_err(|error| error.to_string())?).clone(),
        ScenarioRef::Inline(scenario) => (**scenario).clone(),
    };
    let beside = record.of_store(0);
    let mut run = Run::new(&scenario, record.seed, record.scenario.clone())?;
    run.session = again(lab, run.session.scenario(), record).await?;
    if let Some(((session, _), record)) = run.store.as_mut().zip(beside) {
        *session = again(lab, session.scenario(), record).await?;
    }
    Ok(run)
}

async fn again(lab: Lab, scenario: &Scenario, record: RunRecord) -> Result<Session, String> {
    let mut replay = Replay::new(scenario, record.clone()).map_err(|error| error.to_string())?;
    let mut slice = Slice::start();
    while !replay.advance_anyway(EVENTS) {
        if slice.is_over() {
            slice.next().await;
        }
    }
    let left_out = replay.left_out();
    let session = replay.finish().map_err(|error| error.to_string())?;
    if session.trace_hash() != record.hash {
        lab.notice.set(Some(goes_otherwise(scenario, &record, left_out)));
    }
    Ok(session)
}

/// Shows a run. Unless it is at its beginning, it may be long, and is opened in time slices.
pub(super) async fn watch(lab: Lab, run: Run) {
    if run.session.now().events == 0 {
        lab.load(run.session, run.reference.clone());
    } else {
        let (mut opening, mut slice) = (Opening::new(run.session), Slice::start());
        while !opening.advance_some(EVENTS) {
            if slice.is_over() {
                slice.next().await;
            }
        }
        lab.set_up(opening.finish(lab.speed.get_untracked()), run.reference.clone());
    }
    if let Some((session, scenario)) = run.store {
        lab.show_store(session, &scenario, run.reference);
    }
}

/// Events between two checks of the wall clock.
const EVENTS: u64 = 500;

/// Simulated time between two checks of the wall clock.
const STRETCH: SimDuration = SimDuration::from_millis(100);
