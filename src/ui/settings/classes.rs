//! The two switches of PACELC, under the title and in the settings: what the cluster does when it is cut, and what otherwise. A click reruns the
//! same cluster, workload, seed and faults with another class, up to the same time.

use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::Scenario;
use netsplit_sim::protocol::{Class, Otherwise, WhenCut};
use netsplit_view::settings::{class_obstacle, keep_in_reach, rerun, with_class};

use super::run_again::run_again;
use crate::ui::lab::{Lab, Twin, use_lab};
use crate::ui::side_by_side::open_both;

/// The class of a run, tracked. `None` for a single node, or if a rule is switched off. While no run is loaded, it keeps its last value.
pub(crate) fn class_of(lab: Lab) -> Memo<Option<Class>> {
    let turn = Memo::new(move |_| lab.clock.get().turn);
    Memo::new(move |before: Option<&Option<Class>>| {
        turn.get();
        let now = lab.read(|playback| {
            let scenario = playback.session().scenario();
            scenario.system.class(scenario.world.nodes)
        });
        now.unwrap_or_else(|| before.copied().flatten())
    })
}

/// The switches as sentences. The title has the one that matters: the second stands there only where distance is the topic.
#[component]
pub(crate) fn Lever(is_whole: bool) -> impl IntoView {
    let lab = use_lab();
    let now = class_of(lab);
    let is_busy = RwSignal::new(false);
    let has_both = Memo::new(move |_| lab.twin.read().as_ref().is_some_and(Twin::is_of_class));
    // A story without a cut is about distance, whether it stands on a map or not.
    let has_cut = Memo::new(move |_| {
        let cuts = |scenario: &Scenario| scenario.world.schedule.iter().any(|(_, command)| command.is_cut());
        let tells = lab.running().is_some_and(|scenario| scenario.story.is_told() && !cuts(&scenario));
        is_whole || !tells || !lab.frame.read().sides.is_empty()
    });
    let is_far = Memo::new(move |_| is_whole || !has_cut.get() || lab.frame.read().map.is_some());
    // If the scenario cannot have a class, the half that was clicked decides, and the other one follows.
    let choose = move |to: Class, else_to: Class| {
        let obstacle = lab.scenario().and_then(|scenario| class_obstacle(to, &scenario));
        let to = if obstacle.is_some() { else_to } else { to };
        if now.get_untracked() != Some(to) {
            switch(lab, to, is_busy);
        }
    };
    // Without a class, as with a rule switched off, a click chooses one half and takes the stricter other one.
    let strict = Class::new(WhenCut::Refuse, Otherwise::Wait);
    let present = move || now.get_untracked().unwrap_or(strict);
    let when_cut = move |to: WhenCut, word: &'static str| {
        let is_on = Signal::derive(move || now.get().is_some_and(|class| class.when_cut == to));
        let choose = move |_| {
            let is_alone = !is_far.get_untracked() && present().when_cut != to;
            let class = if is_alone { class_that(lab, to) } else { Class { when_cut: to, ..present() } };
            choose(class, Class { otherwise: class.otherwise.other(), ..class });
        };
        view! { <Half is_on title=to.sentence() on:click=choose>{word}</Half> }
    };
    let otherwise = move |to: Otherwise, word: &'static str| {
        let is_on = Signal::derive(move || now.get().is_some_and(|class| class.otherwise == to));
        let choose = move |_| {
            let class = Class { otherwise: to, ..present() };
            choose(class, Class { when_cut: class.when_cut.other(), ..class });
        };
        view! { <Half is_on title=to.sentence() on:click=choose>{word}</Half> }
    };
    view! {
        <span class="classes" class:busy=move || is_busy.get()>
            <Show when=move || has_cut.get()>
                "A server that is cut off "
                <span class="either" role="group" aria-label="A server that is cut off">
                    {when_cut(WhenCut::Answer, "answers")} {when_cut(WhenCut::Refuse, "refuses")}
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
                    <Half
                        is_on=has_both
                        title="Run another class beside this one, with the same people, seed and faults"
                        on:click=move |_| if has_both.get_untracked() { lab.set_twin(None) } else { open_both(lab) }
                    >
                        <b>{move || now.get().map_or("no class", Class::name)}</b>
                        " · compare"
                    </Half>
                </span>
            })}
        </span>
    }
}

/// Where the first switch leads while it is alone in sight: back to where one was, or else to servers that do at once what it says. A
/// primary that is cut off would go on answering, and quorums would first wait for those beyond the cut.
fn class_that(lab: Lab, does: WhenCut) -> Class {
    let of = |it: &Arc<Scenario>| it.system.class(it.world.nodes).filter(|class| class.when_cut == does);
    let plainest = Class::new(does, if does == WhenCut::Refuse { Otherwise::Wait } else { Otherwise::BeFast });
    lab.former_classes.with_value(|former| former.iter().rev().find_map(of)).unwrap_or(plainest)
}

/// One button of a switch. It stays pressed.
#[component]
pub(crate) fn Half(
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

fn switch(lab: Lab, to: Class, is_busy: RwSignal<bool>) {
    if is_busy.get_untracked() {
        return;
    }
    let prepared = lab.read(|playback| {
        let session = playback.session();
        let mut next = with_class(to, session.scenario(), &lab.former_classes.get_value());
        keep_in_reach(&mut next, session.active_branch().commands());
        let of = |scenario: &Scenario| scenario.system.class(scenario.world.nodes);
        lab.former_classes.update_value(|former| {
            former.retain(|other| of(other) != of(session.scenario()));
            former.push(session.scenario_shared());
        });
        rerun(session, next)
    });
    let prepared = match prepared {
        Some(Ok(prepared)) => prepared,
        Some(Err(problems)) => {
            let words: Vec<String> = problems.iter().map(ToString::to_string).collect();
            lab.notice.set(Some(format!("Nothing changed: {}", words.join("; "))));
            return;
        }
        None => return,
    };
    is_busy.set(true);
    spawn_local(async move {
        run_again(lab, prepared, &[]).await;
        is_busy.try_set(false);
    });
}
