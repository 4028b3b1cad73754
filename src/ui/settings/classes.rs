//! The two PACELC switches, shown under the title and in the settings: what the cluster does during a partition, and
//! what it does otherwise. A click reruns the same cluster, workload, seed and faults in another class, up to the same
//! time.

use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::Scenario;
use netsplit_sim::protocol::{Class, OnPartition, Otherwise};
use netsplit_view::settings::{class_obstacle, prepare_rerun, reassign_cut_off_clients, with_class};

use super::run_again::run_again;
use crate::ui::run_state::{ComparisonRun, RunState, use_run_state};
use crate::ui::side_by_side::compare_with_contrasting_class;

/// The PACELC class of a run, as a reactive memo. `None` for a single node, or if a safety rule is switched off. While
/// no run is loaded, it keeps its last value.
pub(crate) fn class_of(run_state: RunState) -> Memo<Option<Class>> {
    let turn = Memo::new(move |_| run_state.status.get().revision);
    Memo::new(move |before: Option<&Option<Class>>| {
        turn.get();
        let now = run_state.with_playback(|playback| {
            let scenario = playback.session().scenario();
            scenario.system.class(scenario.world.nodes)
        });
        now.unwrap_or_else(|| before.copied().flatten())
    })
}

/// The PACELC switches as sentences. Unless `is_whole` is set, only the relevant ones are shown: the latency switch
/// appears only where distance is the topic.
#[component]
pub(crate) fn ClassSwitches(is_whole: bool) -> impl IntoView {
    let run_state = use_run_state();
    let now = class_of(run_state);
    let is_busy = RwSignal::new(false);
    let has_both =
        Memo::new(move |_| run_state.comparison.read().as_ref().is_some_and(ComparisonRun::compares_classes));
    let has_cut = asks_about_partitions(run_state, is_whole);
    let is_far = Memo::new(move |_| is_whole || !has_cut.get() || run_state.frame.read().map.is_some());
    // If the scenario can't have the chosen class, keep the clicked switch and flip the other.
    let choose = move |to: Class, else_to: Class| {
        let obstacle = run_state.scenario().and_then(|scenario| class_obstacle(to, &scenario));
        let to = if obstacle.is_some() { else_to } else { to };
        if now.get_untracked() != Some(to) {
            switch_class(run_state, to, is_busy);
        }
    };
    // If there is no current class, as with a rule switched off, the other switch takes its stricter value.
    let strict = Class::new(OnPartition::Refuse, Otherwise::Wait);
    let present = move || now.get_untracked().unwrap_or(strict);
    let when_cut = move |to: OnPartition, word: &'static str| {
        let is_on = Signal::derive(move || now.get().is_some_and(|class| class.when_cut == to));
        let choose = move |_| {
            let is_alone = !is_far.get_untracked() && present().when_cut != to;
            let class =
                if is_alone { class_for_partition_choice(run_state, to) } else { Class { when_cut: to, ..present() } };
            choose(class, Class { otherwise: class.otherwise.other(), ..class });
        };
        view! { <ToggleButton is_on title=to.sentence() on:click=choose>{word}</ToggleButton> }
    };
    let otherwise = move |to: Otherwise, word: &'static str| {
        let is_on = Signal::derive(move || now.get().is_some_and(|class| class.otherwise == to));
        let choose = move |_| {
            let class = Class { otherwise: to, ..present() };
            choose(class, Class { when_cut: class.when_cut.other(), ..class });
        };
        view! { <ToggleButton is_on title=to.sentence() on:click=choose>{word}</ToggleButton> }
    };
    view! {
        <span class="classes" class:busy=move || is_busy.get()>
            <Show when=move || has_cut.get()>
                "A server that is cut off "
                <span class="either" role="group" aria-label="A server that is cut off">
                    {when_cut(OnPartition::Answer, "answers")} {when_cut(OnPartition::Refuse, "refuses")}
                </span>
            </Show>
            <Show when=move || is_far.get()>
                {move || if has_cut.get() { " Otherwise it " } else { "The system " }}
                <span class="either" role="group" aria-label="Otherwise it">
                    {otherwise(Otherwise::Wait, "waits")} {otherwise(Otherwise::BeFast, "is fast")}
                </span>
            </Show>
            {is_whole.then(|| view! {
                <span class="either">
                    <ToggleButton
                        is_on=has_both
                        title="Run another class beside this one, with the same people, seed and faults"
                        on:click=move |_| if has_both.get_untracked() { run_state.set_comparison(None) } else { compare_with_contrasting_class(run_state) }
                    >
                        <b>{move || now.get().map_or("no class", Class::name)}</b>
                        " · compare"
                    </ToggleButton>
                </span>
            })}
        </span>
    }
}

/// The class to switch to when only the partition switch is visible: the latest earlier class with that behaviour, or
/// else the one that shows it most directly (PC/EC or PA/EL). In the others, an isolated primary would keep responding,
/// or quorums would first wait for the other side.
fn class_for_partition_choice(run_state: RunState, does: OnPartition) -> Class {
    let of = |it: &Arc<Scenario>| it.system.class(it.world.nodes).filter(|class| class.when_cut == does);
    let plainest = Class::new(does, if does == OnPartition::Refuse { Otherwise::Wait } else { Otherwise::BeFast });
    run_state.scenarios_by_class.with_value(|former| former.iter().rev().find_map(of)).unwrap_or(plainest)
}

/// One option of a segmented switch. It stays pressed while selected.
#[component]
pub(crate) fn ToggleButton(
    #[prop(into)] is_on: Signal<bool>,
    #[prop(optional)] title: Option<&'static str>,
    children: Children,
) -> impl IntoView {
    view! {
        <button type="button" class:on=is_on aria-pressed=move || if is_on.get() { "true" } else { "false" } title=title>
            {children()}
        </button>
    }
}

/// Replays the run with a system of the PACELC class `to`. `is_busy` is set meanwhile and blocks further switches.
fn switch_class(run_state: RunState, to: Class, is_busy: RwSignal<bool>) {
    if is_busy.get_untracked() {
        return;
    }
    let prepared = run_state.with_playback(|playback| {
        let session = playback.session();
        let mut next = with_class(to, session.scenario(), &run_state.scenarios_by_class.get_value());
        reassign_cut_off_clients(&mut next, session.active_branch().commands());
        let of = |scenario: &Scenario| scenario.system.class(scenario.world.nodes);
        run_state.scenarios_by_class.update_value(|former| {
            former.retain(|other| of(other) != of(session.scenario()));
            former.push(session.scenario_shared());
        });
        prepare_rerun(session, next)
    });
    let prepared = match prepared {
        Some(Ok(prepared)) => prepared,
        Some(Err(problems)) => {
            let words: Vec<String> = problems.iter().map(ToString::to_string).collect();
            run_state.notice.set(Some(format!("Nothing changed: {}", words.join("; "))));
            return;
        }
        None => return,
    };
    is_busy.set(true);
    spawn_local(async move {
        run_again(run_state, prepared, &[]).await;
        is_busy.try_set(false);
    });
}

/// Whether the switch for partitions is shown. A story without a partition is about distance, with or without a map.
fn asks_about_partitions(run_state: RunState, is_whole: bool) -> Memo<bool> {
    Memo::new(move |_| {
        let cuts = |scenario: &Scenario| scenario.world.schedule.iter().any(|(_, command)| command.cuts_links());
        let tells =
            run_state.tracked_scenario().is_some_and(|scenario| scenario.story.is_scripted() && !cuts(&scenario));
        is_whole || !tells || !run_state.frame.read().sides.is_empty()
    })
}
