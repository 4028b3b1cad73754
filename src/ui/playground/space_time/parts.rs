//! What surrounds a diagram: the buttons beside its headline, its legend, its timeline and its side panel.

use leptos::prelude::*;
use netsplit_session::lesson::{Family, System, Tool};
use netsplit_sim::base::SimTime;
use netsplit_view::playback::Playback;
use netsplit_view::space_time::layout::sample;
use netsplit_view::space_time::{Sample, Selection, Table};

use super::controls::{controls, is_own, start_from_empty_lines};
use super::sheet::shapes;
use super::{apply, can_edit, current, with_editor};
use crate::ui::kit::icon::Icon;
use crate::ui::kit::time_labels::format_time;
use crate::ui::kit::url_parameters::Query;
use crate::ui::playground::run_state::{RunState, use_run_state};
use crate::ui::playground::side_panel::details::LessonDetails;
use crate::ui::playground::side_panel::setup::ProtocolMenu;
use crate::ui::playground::story::actions::resume;

pub(super) fn head_buttons() -> AnyView {
    let run_state = use_run_state();
    let another = Memo::new(move |_| with_editor(run_state, &*current(run_state)?, |editor| editor.another_snapshot()));
    let take_another = move |_| another.get_untracked().into_iter().for_each(|edit| apply(run_state, edit));
    let start_over = move |_| start_over(run_state);
    let label = move || if is_own(run_state) { "New diagram" } else { "Start over" };
    let is_snapshot = Memo::new(move |_| another.read().is_some() && !is_own(run_state));
    view! {
        // The headline leaves room for only one of them. In a lesson, Undo takes back the edits of a snapshot.
        <Show when=move || can_edit(run_state) && !is_snapshot.get()>
            <button type="button" class="go quiet" on:click=start_over>{label}</button>
        </Show>
        <Show when=move || can_edit(run_state) && is_snapshot.get()>
            <button type="button" class="go quiet" on:click=take_another>"New snapshot"</button>
        </Show>
    }
    .into_any()
}

/// Empties the user's own diagram. Elsewhere it takes back their edits, or without any, plays the run again if time may pass.
fn start_over(run_state: RunState) {
    if untrack(|| is_own(run_state)) {
        return start_from_empty_lines(run_state);
    }
    let floor = Some(run_state.guided.undo_floor.get_untracked());
    let has_edits = run_state.with_playback(|it| it.session().next_undo() >= floor).unwrap_or(false);
    run_state.selected_events.set(Selection::default());
    run_state.update(|playback| while playback.session().next_undo() >= floor && playback.undo().is_ok() {});
    if !has_edits && untrack(|| run_state.allows(Tool::Play)) {
        run_state.update(|playback| playback.seek(SimTime::ZERO));
        resume(run_state);
    }
}

pub(super) fn legend() -> AnyView {
    let run_state = use_run_state();
    let entries = Memo::new(move |_| current(run_state).map(|diagram| diagram.legend.clone()).unwrap_or_default());
    let entry = |(mark, meaning): (Sample, String)| {
        let mark = match (sample(&mark), mark) {
            (_, Sample::Text(text)) => view! { <b>{text}</b> }.into_any(),
            ((width, drawn), _) => {
                view! { <svg class="drawn" width=width height="16">{shapes(&drawn)}</svg> }.into_any()
            }
        };
        view! { <span>{mark} {meaning}</span> }
    };
    view! {
        <div class="stage-legend" aria-hidden="true">
            {move || entries.get().into_iter().map(entry).collect_view()}
            {move || (entries.read().len() < 4).then(|| view! { <span class="is-remark">"Time runs to the right"</span> })}
        </div>
    }
    .into_any()
}

/// A slider over the diagram's time axis, with a tick for each event so far.
pub(super) fn timeline() -> AnyView {
    let run_state = use_run_state();
    let end = Memo::new(move |_| run_state.tracked_scenario().map_or(1, |scenario| scenario.until.0.max(1)));
    let now = move || run_state.status.read().time;
    let share = move |at: SimTime| (100.0 * at.0 as f64 / end.get() as f64).min(100.0);
    let ticks = Memo::new(move |_| {
        let times: Vec<SimTime> =
            current(run_state).iter().flat_map(|diagram| &diagram.events).map(|event| event.at).collect();
        times.into_iter().map(|at| format!("M{:.2} 2v16", share(at))).collect::<String>()
    });
    let seek = move |event| {
        let wanted = SimTime::from_millis(event_target_value(&event).parse().unwrap_or(0));
        // What a lesson hasn't played yet may be what it asks about.
        let is_guided = run_state.guided.allowed_tools.read_untracked().is_some();
        let at = if is_guided { wanted.min(run_state.status.get_untracked().furthest) } else { wanted };
        run_state.update(|playback: &mut Playback| {
            playback.pause();
            playback.seek(at);
        });
    };
    view! {
        <div class="time-axis">
            <svg viewBox="0 0 100 20" preserveAspectRatio="none" aria-hidden="true">
                <path class="whole" d="M0 10H100"></path>
                <path class="played" d=move || format!("M0 10H{:.2}", share(now()))></path>
                <path d=ticks></path>
            </svg>
            <i style:left=move || format!("{:.2}%", share(now()))></i>
            <input
                type="range"
                aria-label="Moment of the run"
                min="0"
                max=move || (end.get() / 1_000).to_string()
                step="50"
                aria-valuetext=move || format_time(now())
                prop:value=move || (now().0 / 1_000).to_string()
                disabled=move || !run_state.allows(Tool::Timeline)
                on:input=seek
            />
        </div>
    }
    .into_any()
}

/// The diagram's figures, if the run is one and has any.
pub(crate) fn table() -> AnyView {
    let run_state = use_run_state();
    let table = Memo::new(move |_| current(run_state)?.table.clone());
    let draw = |Table { title, head, rows, is_centred }: Table| {
        let name = |name: String| {
            if name.is_empty() {
                view! { <td></td> }.into_any()
            } else {
                view! { <th scope="col">{name}</th> }.into_any()
            }
        };
        let cell = |(text, is_bold): (String, bool)| view! { <td class:strong=is_bold>{text}</td> };
        let row = move |cells: Vec<(String, bool)>| view! { <tr>{cells.into_iter().map(cell).collect_view()}</tr> };
        view! {
            <div class="figures" class:centred=is_centred>
                <table>
                    <caption>{title}</caption>
                    {(!head.is_empty()).then(|| view! { <thead><tr>{head.into_iter().map(name).collect_view()}</tr></thead> })}
                    <tbody>{rows.into_iter().map(row).collect_view()}</tbody>
                </table>
            </div>
        }
    };
    (move || table.get().map(draw)).into_any()
}

/// The side panel outside lessons.
pub(super) fn panel() -> AnyView {
    let run_state = use_run_state();
    let about =
        Memo::new(move |_| run_state.tracked_scenario().map(|_| run_state.title_and_summary()).unwrap_or_default());
    // There, the diagram was chosen in the protocol menu, which is also the way back.
    let is_playground = Query::read().is_home();
    let list_link = || {
        view! { <p class="source"><a class="list" href="?page=explore"><Icon name="right" /> "Scenarios"</a></p> }
            .into_any()
    };
    let others = move || {
        let own = run_state.tracked_scenario().map(|scenario| scenario.system.name());
        let drawn = Family::installed().into_iter().filter(move |family| family.is_drawn && Some(family.name) != own);
        let link = |family: &Family| {
            Some(
                view! { <a class="link" href=format!("?scenario={}", family.name)>{System::named(family.name)?.title()}</a> },
            )
        };
        drawn.filter_map(link).collect_view()
    };
    view! {
        <section class="lesson prediction" aria-labelledby="step-title">
            <div class="lesson-column" tabindex="0" role="group" aria-labelledby="step-title">
                {if is_playground { view! { <ProtocolMenu /> }.into_any() } else { list_link() }}
                <h2 id="step-title">{move || about.get().0}</h2>
                <p>{move || about.get().1}</p>
                {controls(run_state)}
                {table()}
                <LessonDetails />
                {(!is_playground).then(|| view! { <p class="asides">{others}</p> })}
            </div>
        </section>
    }
    .into_any()
}
