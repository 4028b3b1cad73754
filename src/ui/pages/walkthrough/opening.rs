//! Replays the runs of the walkthrough in an address.

use netsplit_guide::walkthrough::{ReplayedRun, Walkthrough, link};
use netsplit_session::lesson::NodePosition;
use netsplit_session::session::link as run_link;
use netsplit_session::session::{RunRecord, Session};
use netsplit_view::playback::decode_positions;

use crate::ui::kit::url_parameters::Query;
use crate::ui::pages::lessons::replay_under_load;
use crate::ui::playground::page_layout::load::POSITIONS_PARAMETER;
use crate::ui::playground::page_layout::loaded_run::{replay_in_slices, scenario_of};

/// A walkthrough, with the replayed run of each part.
pub(super) struct Opened {
    pub(super) walkthrough: Walkthrough,
    pub(super) runs: Vec<ReplayedRun>,
    /// Says so if a run plays differently than it was recorded.
    pub(super) notice: Option<String>,
}

/// Replays a walkthrough's runs.
pub(super) async fn replay(walkthrough: Walkthrough) -> Result<Opened, String> {
    let (mut runs, mut notice) = (Vec::new(), None);
    for part in &walkthrough.parts {
        if let Some(fragment) = &part.under_load {
            runs.push(replay_under_load(fragment.clone()).await?);
            continue;
        }
        let (session, divergence) = replay_first_store(&part.record).await?;
        runs.push(ReplayedRun::at_end(session, part.record.clone()));
        notice = notice.or(divergence);
    }
    Ok(Opened { walkthrough, runs, notice })
}

async fn replay_first_store(record: &RunRecord) -> Result<(Session, Option<String>), String> {
    let (scenario, _) = scenario_of(record).await?;
    replay_in_slices(&scenario.per_store()[0], &record.of_store_at(0)).await
}

/// Opens the walkthrough in a fragment. If that has a run instead, it carries the draft over to it, or proposes steps.
pub(super) async fn open_for_editing(fragment: &str) -> Result<Opened, String> {
    if let Some(walkthrough) = link::decode(fragment).map_err(|error| error.to_string())? {
        return replay(walkthrough).await;
    }
    let (mut run, notice) = match link::run_under_load(fragment) {
        Some(run) => (replay_under_load(run).await?, None),
        None => {
            let record = run_link::decode(fragment).map_err(|error| error.to_string())?;
            let (session, notice) = replay_first_store(&record).await?;
            (ReplayedRun::of_session(&session, scenario_of(&record).await?.1), notice)
        }
    };
    let positions = Query::pairs().into_iter().find(|(name, _)| name == POSITIONS_PARAMETER);
    let positions = positions.map_or(Vec::new(), |(_, text)| decode_positions(&text));
    let positions = positions.into_iter().map(NodePosition::from_fractions).collect();
    let Some(draft) = link::decode_draft(fragment).map_err(|error| error.to_string())? else {
        return Ok(Opened { walkthrough: Walkthrough::propose(&mut run, positions), runs: vec![run], notice });
    };
    if draft.parts[0].under_load.is_some() == run.record().is_some() {
        return Err("its steps belong to another kind of run".to_owned());
    }
    let Opened { mut walkthrough, runs: old, .. } = replay(Walkthrough { positions, ..draft }).await?;
    let runs = walkthrough.change_run(old, run);
    Ok(Opened { walkthrough, runs, notice })
}
