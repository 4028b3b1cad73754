//! Reruns the same seed and commands with another scenario, in time slices, so that the page stays responsive.

use leptos::prelude::Set;
use netsplit_session::lesson::Scenario;
use netsplit_session::session::{Replay, RunRecord, ScenarioRef, Session, SessionError};
use netsplit_view::settings::{Rerun, rerun};

use crate::ui::lab::Lab;
use crate::ui::story::show_event_again;
use crate::ui::time_slice::Slice;

/// Events between two checks of the wall clock.
const EVENTS: u64 = 500;

/// Reruns a session, replaces the current run by it, and shows what was `changed`. What a control shows anyway is better left out
/// there, since a notice moves the stage. Another store on the same servers is rerun too.
pub(crate) async fn run_again(lab: Lab, prepared: Rerun, changed: &[String]) {
    let left_out = prepared.left_out.clone();
    let store = lab.other_store();
    let beside = store.and_then(|store| {
        store
            .read(|playback| rerun(playback.session(), playback.session().scenario().on_servers_of(&prepared.scenario)))
    });
    let done = match beside {
        None => run(prepared).await.map(|run| vec![(lab, run)]),
        Some(Err(problems)) => Err(problems.iter().map(ToString::to_string).collect::<Vec<_>>().join("; ")),
        Some(Ok(beside)) => match (run(prepared).await, run(beside).await) {
            (Ok(own), Ok(beside)) => Ok([(lab, own)].into_iter().chain(store.map(|store| (store, beside))).collect()),
            (Err(error), _) | (_, Err(error)) => Err(error),
        },
    };
    match done {
        Ok(runs) => {
            for (lab, (session, reference)) in runs {
                lab.change_run(session, reference);
            }
            show_event_again(lab);
            lab.notice.set(news(changed, &left_out));
        }
        Err(error) => lab.notice.set(Some(format!("Nothing changed: {error}"))),
    }
}

async fn run(prepared: Rerun) -> Result<(Session, ScenarioRef), String> {
    let mut session = replay(&prepared.scenario, prepared.record).await.map_err(|error| error.to_string())?;
    session.seek(prepared.now);
    Ok((session, ScenarioRef::Inline(Box::new(prepared.scenario))))
}

async fn replay(scenario: &Scenario, record: RunRecord) -> Result<Session, SessionError> {
    let mut replay = Replay::new(scenario, record)?;
    let mut slice = Slice::start();
    while !replay.advance_some(EVENTS)? {
        if slice.is_over() {
            slice.next().await;
        }
    }
    replay.finish()
}

/// The notice after a rerun: what was changed, and which commands had to be left out. `None` if there is neither.
fn news(changed: &[String], left_out: &[String]) -> Option<String> {
    let changed = (!changed.is_empty()).then(|| changed.join(", "));
    let lost = (!left_out.is_empty())
        .then(|| format!("Left out, because those nodes no longer exist: {}", left_out.join("; ")));
    let all: Vec<String> = changed.into_iter().chain(lost).collect();
    let start = "Replayed with everything you did";
    (!all.is_empty()).then(|| format!("{start}. {}. Undo brings back the run before", all.join(". ")))
}
