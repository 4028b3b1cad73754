//! Replays a link or a saved run, and puts a run on the page, both without blocking it.

use leptos::prelude::*;
use netsplit_session::lesson::Scenario;
use netsplit_session::lesson::editions::earlier_edition;
use netsplit_session::session::{Replay, RunRecord, ScenarioRef, Session, link};
use netsplit_view::family::changed_run_notice::divergence_notice;
use netsplit_view::playback::PlaybackLoader;

use crate::ui::kit::catalogue;
use crate::ui::kit::time_slice::TimeSlice;
use crate::ui::playground::later::families;
use crate::ui::playground::run_state::RunState;

/// A run that is ready to be shown.
pub(super) struct LoadedRun {
    pub(super) session: Session,
    /// The session of a second data store on the same nodes, and the scenario that has both.
    pub(super) second_store: Option<(Session, Scenario)>,
    /// How share links refer to the scenario.
    pub(super) reference: ScenarioRef,
}

impl LoadedRun {
    /// A run before its first event.
    pub(super) fn new(scenario: &Scenario, seed: u32, reference: ScenarioRef) -> Result<Self, String> {
        let begin = |store: &Scenario| Session::new(store, seed).map_err(|error| error.to_string());
        let stores = scenario.per_store();
        let session = begin(&stores[0])?;
        let store = stores.get(1).map(begin).transpose()?.map(|store| (store, scenario.clone()));
        Ok(Self { session, second_store: store, reference })
    }
}

/// Replays the run in a share link's fragment.
pub(super) async fn replay_fragment(run_state: RunState, fragment: &str) -> Result<LoadedRun, String> {
    replay_record(run_state, link::decode(fragment).map_err(|error| error.to_string())?).await
}

/// Replays a recorded run in time slices, so that the page stays responsive.
pub(super) async fn replay_record(run_state: RunState, record: RunRecord) -> Result<LoadedRun, String> {
    let (scenario, reference) = scenario_of(&record).await?;
    let beside = record.of_store(0);
    let mut run = LoadedRun::new(&scenario, record.seed, reference)?;
    run.session = replay_session(run_state, run.session.scenario(), record).await?;
    if let Some(((session, _), record)) = run.second_store.as_mut().zip(beside) {
        *session = replay_session(run_state, session.scenario(), record).await?;
    }
    Ok(run)
}

/// The scenario of a record, and how a link that is made now refers to it. The code of its families is there afterwards.
pub(crate) async fn scenario_of(record: &RunRecord) -> Result<(Scenario, ScenarioRef), String> {
    let found = fetch_scenario_of(record).await?;
    families::load_for_scenario(&found.0).await?;
    Ok(found)
}

async fn fetch_scenario_of(record: &RunRecord) -> Result<(Scenario, ScenarioRef), String> {
    let id = match &record.scenario {
        ScenarioRef::Named(id) => id,
        ScenarioRef::Inline(scenario) => return Ok(((**scenario).clone(), record.scenario.clone())),
    };
    let edition = earlier_edition(id, &record.engine);
    let fetched = match &edition {
        Some(edition) => catalogue::fetch_file(edition).await,
        None => catalogue::fetch_scenario(id).await,
    };
    let scenario = (*fetched.map_err(|error| error.to_string())?).clone();
    // In a link made now, the id would mean today's scenario.
    let reference = edition.map_or(record.scenario.clone(), |_| ScenarioRef::Inline(Box::new(scenario.clone())));
    Ok((scenario, reference))
}

/// Replays one store's record, and warns the user if it plays differently now.
async fn replay_session(run_state: RunState, scenario: &Scenario, record: RunRecord) -> Result<Session, String> {
    let (session, notice) = replay_in_slices(scenario, &record).await?;
    if notice.is_some() {
        run_state.notice.set(notice);
    }
    Ok(session)
}

/// Replays one store's record in time slices. Also returns a notice if the trace hash differs from the recorded one.
pub(crate) async fn replay_in_slices(
    scenario: &Scenario,
    record: &RunRecord,
) -> Result<(Session, Option<String>), String> {
    let mut replay = Replay::new(scenario, record.clone()).map_err(|error| error.to_string())?;
    let mut slice = TimeSlice::start();
    while !replay.advance_lenient(EVENTS_PER_CHECK) {
        if slice.is_over() {
            slice.yield_now().await;
        }
    }
    let left_out = replay.skipped_count();
    let session = replay.finish().map_err(|error| error.to_string())?;
    // A run that stops at the memory limit has a notice of its own.
    let has_diverged = session.trace_hash() != record.hash && !session.cluster().is_out_of_memory();
    Ok((session, has_diverged.then(|| divergence_notice(scenario, record, left_out))))
}

/// Puts a run on the page. One that has already advanced may be long, so it is indexed in time slices.
pub(super) async fn show_run(run_state: RunState, run: LoadedRun) {
    if run.session.now().events == 0 {
        run_state.load(run.session, run.reference.clone());
    } else {
        let (mut opening, mut slice) = (PlaybackLoader::new(run.session), TimeSlice::start());
        while !opening.advance_some(EVENTS_PER_CHECK) {
            if slice.is_over() {
                slice.yield_now().await;
            }
        }
        run_state.load_playback(opening.finish(run_state.speed.get_untracked()), run.reference.clone());
    }
    if let Some((session, scenario)) = run.second_store {
        run_state.show_store(session, &scenario, run.reference);
    }
}

/// How many events are simulated between two checks of whether to yield to the browser.
pub(super) const EVENTS_PER_CHECK: u64 = 500;
