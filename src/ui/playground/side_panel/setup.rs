//! The CP | AP | PACELC switch and the Setup tab. Each control stands for one [`Change`], which replays the run.

mod controls;
pub(crate) mod cost_link;
mod load;
mod protocol_menu;
mod widgets;

use leptos::prelude::*;
use netsplit_guide::setup::{BrokenAssumption, describe_counter, only_adds};
use netsplit_guide::setup::{Change, Controls, Mode, Setup, prepare_change, was_rejected_by_follower};
use netsplit_session::lesson::ScenarioError;
use netsplit_view::stage::nodes::SERVICE_TIME;

use super::settings::run_again::{report_problems, run_again};
use crate::ui::kit::icon::Icon;
use crate::ui::playground::page_layout::replace::return_to_cluster;
use crate::ui::playground::run_state::{RunState, use_run_state};
use controls::Offers;
pub(crate) use protocol_menu::ProtocolMenu;
use widgets::{Count, button, stepper};

/// How many replaced scenarios are kept for switching back, besides the first.
const REMEMBERED_SCENARIOS: usize = 32;

/// What a control asks for.
#[derive(Clone)]
pub(crate) enum SetupRequest {
    Change(Change),
    /// One more or one fewer. The number is only read when the request gets its turn, so that quick presses add up.
    Step(Count, i8),
}

/// Replays the run with a change. Undo takes it back.
pub(crate) fn change_setup(run_state: RunState, change: Change) {
    request(run_state, SetupRequest::Change(change));
}

fn request(run_state: RunState, request: SetupRequest) {
    run_state.queue_change(move |code| (code.change_setup)(run_state, request));
}

/// Carries out a request, and returns once the new run is shown.
pub(crate) async fn carry_out(run_state: RunState, request: SetupRequest) {
    let run_state = run_state.main();
    let setup = || untrack(|| current_setup(run_state));
    let change = match request {
        SetupRequest::Change(change) => Some(change),
        SetupRequest::Step(count, by) => setup().and_then(|setup| count.change(&setup, by)),
    };
    let Some(change) = change else { return };
    // The nodes of Paxos or a diagram have roles of their own, so a data store takes over the cluster that came before.
    let is_store = matches!(change, Change::Protocol(_) | Change::Database(_));
    if is_store && setup().is_some_and(|setup| setup.controls == Controls::None) {
        if let Err(error) = return_to_cluster(run_state).await {
            return run_state.notice.set(Some(format!("Nothing changed: {error}")));
        }
        if setup().and_then(|setup| setup.protocol).is_some_and(|protocol| change == Change::Protocol(protocol)) {
            return;
        }
    }
    if let Err(problems) = change_setup_now(run_state, change).await {
        report_problems(run_state, &problems);
    }
}

/// Replays the run with a change, and returns once the new run is shown.
///
/// # Errors
/// If the changed scenario can't run.
pub(crate) async fn change_setup_now(run_state: RunState, change: Change) -> Result<(), Vec<ScenarioError>> {
    let run_state = run_state.main();
    let earlier = run_state.scenarios_by_class;
    let prepared = run_state.with_playback(|playback| {
        let session = playback.session();
        (session.scenario_shared(), earlier.with_value(|earlier| prepare_change(session, &change, earlier)))
    });
    match prepared {
        Some((before, Ok(prepared)))
            if prepared.scenario.system != before.system
                || prepared.scenario.world != before.world
                || matches!(change, Change::StartLate(_)) =>
        {
            earlier.update_value(|earlier| {
                earlier.retain(|other| other.id == before.id);
                if earlier.len() > REMEMBERED_SCENARIOS {
                    earlier.remove(1);
                }
                earlier.push(before);
            });
            run_again(run_state, prepared, &[]).await;
        }
        Some((_, Err(problems))) => return Err(problems),
        _ => {}
    }
    Ok(())
}

/// Whether the user may add and remove clients.
pub(crate) fn can_change_clients(run_state: RunState) -> bool {
    run_state.guided.allowed_tools.read_untracked().is_none()
        && untrack(|| current_setup(run_state)).is_some_and(|setup| !setup.is_fixed)
}

/// The state of the controls. Tracked.
fn current_setup(run_state: RunState) -> Option<Setup> {
    run_state.track_changes();
    let mut setup = Setup::of(&*run_state.tracked_scenario()?);
    setup.is_fixed |= run_state.comparison.read().as_ref().is_some_and(|other| other.is_second_store());
    Some(setup)
}

/// CP | AP | PACELC, with a sentence on what the settings do. The compact form, for embeds, has no PACELC.
#[component]
pub(crate) fn ModeSwitch(#[prop(optional)] is_compact: bool) -> impl IntoView {
    let run_state = use_run_state();
    let broken = Memo::new(move |_| {
        run_state.frame.track();
        run_state.with_playback(|it| BrokenAssumption::of(it.session())).flatten()
    });

    let content = move || {
        let setup = current_setup(run_state);
        let selected = setup.and_then(|setup| if is_compact { setup.cap.mode } else { setup.mode });
        let all =
            [(Mode::Cp, "CP", "consistent"), (Mode::Ap, "AP", "available"), (Mode::Pacelc, "PACELC", "plus latency")];
        let buttons = all[..if is_compact { 2 } else { 3 }].iter().map(|&(mode, name, meaning)| {
            let is_selected = selected == Some(mode);
            let change = setup.filter(|setup| !setup.is_fixed).map(|_| Change::Mode(mode));
            button(run_state, name, if is_compact { "" } else { meaning }, Some(is_selected), change)
        });
        let (qualifier, sentence) = match setup {
            None => ("", ""),
            Some(setup) if is_compact => ("", setup.cap.summary()),
            Some(setup) => setup.explanation(broken.get()),
        };
        view! {
            <div class="modes" role="group" aria-label="Trade-off">{buttons.collect_view()}</div>
            <p aria-live="polite"><b>{qualifier}</b> " " {run_state.reword(sentence)}</p>
        }
    };
    view! { <div class=if is_compact { "mode-switch compact" } else { "mode-switch" }>{content}</div> }
}

/// The Setup tab: the protocol, the nodes and clients, and the protocol's most important settings.
#[component]
pub(crate) fn SetupTab() -> impl IntoView {
    let run_state = use_run_state();
    let offers = Memo::new(move |_| {
        run_state.frame.track();
        let (forwarding, crdt) =
            run_state.with_playback(|it| (was_rejected_by_follower(it), only_adds(it.session()))).unwrap_or_default();
        Offers { forwarding, crdt }
    });
    let counter = Memo::new(move |_| describe_counter(&*run_state.scenario()?, &run_state.frame.read().cards));
    let content = move || {
        let setup = current_setup(run_state)?;
        let counter = counter.get().filter(|_| setup.mode != Some(Mode::Pacelc));
        Some(view! {
            <div class="setup-row nodes" hidden={setup.controls == Controls::None}>
                "Nodes" {stepper(run_state, ["More nodes", "Fewer nodes"], Count::Nodes, &setup)}
            </div>
            {controls::render(run_state, setup, &offers.read())}
            {counter.map(|(who, how)| view! { <p class="setup-counter"><b>"One counter."</b> " " {who} <small>{how}</small></p> })}
        })
    };
    view! { <div class="setup"><ProtocolMenu /> {content} {cost_link::cost_link(run_state)}</div> }
}

/// The number of nodes of a space-time diagram, which has no Setup tab.
#[component]
pub(crate) fn NodeStepper() -> impl IntoView {
    let run_state = use_run_state();
    let steps =
        move || Some(stepper(run_state, ["More nodes", "Fewer nodes"], Count::Nodes, &current_setup(run_state)?));
    view! { <div class="setup-row nodes">"Nodes" {steps}</div> }
}

/// The controls for the clients, in All settings: their load, and the button that adds one.
#[component]
pub(crate) fn ClientControls() -> impl IntoView {
    let run_state = use_run_state();
    move || {
        let setup = current_setup(run_state).filter(|_| can_change_clients(run_state))?;
        let add_client = move |_| change_setup(run_state, Change::AddClient);
        let note = format!(
            "Click a request on the timeline to follow it slowly. A node now needs {SERVICE_TIME} per message. Once its queue outlasts the timeout, no reply arrives in time. Where writes replace a value, they can overtake each other, so a higher one isn’t always newer. Changing the load replays the run."
        );
        Some(view! {
            <div class="setup-row">
                {load::load_menu(run_state, setup)}
                <button type="button" class="go quiet" disabled=!setup.can_add_client on:click=add_client><Icon name="plus" /> "Add client"</button>
            </div>
            <p class="detail" hidden=setup.load.is_none()>{note} " " <a href="?page=load">"More load scenarios"</a></p>
        })
    }
}
