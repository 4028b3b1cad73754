//! What surrounds the tabs: the playground's whole side panel, and the end of a lesson's reading column.

use leptos::prelude::*;
use netsplit_guide::story::is_playground;

use super::tabs::dialog_buttons;
use super::{DetailsPanel, DetailsState, DetailsTab, SharedMetrics, use_details};
use crate::ui::kit::focus::focus;
use crate::ui::kit::icon::Icon;
use crate::ui::playground::embedded::is_embedded;
use crate::ui::playground::later::awaited_view;
use crate::ui::playground::run_state::{RunState, Selected, use_run_state};
use crate::ui::playground::show_me::ShowMe;
use crate::ui::playground::side_panel::readings::ReadingsPanel;
use crate::ui::playground::side_panel::scoreboard::{ScoreSummary, Scoreboard};
use crate::ui::playground::side_panel::setup::ModeSwitch;

/// The playground's side panel. On a phone it is a bottom sheet, whose last row raises and lowers it.
#[component]
pub(crate) fn PlaygroundPanel() -> impl IntoView {
    let details = use_details();
    let run_state = use_run_state();
    follow_selection(run_state, details);
    // The headline moves on to what happens, so a story's title stays here.
    let title = Memo::new(move |_| {
        run_state.tracked_scenario().filter(|it| it.story.is_scripted() && !is_playground(it))?;
        Some(run_state.title_and_summary().0)
    });
    let show_demonstrations = move |_| {
        details.show(DetailsTab::Setup);
        request_animation_frame(|| {
            if let Ok(Some(tiles)) = document().query_selector(".show-me") {
                tiles.scroll_into_view_with_bool(false);
            }
        });
    };
    let is_open = details.is_open;
    let toggle = move |_| is_open.update(|is_open| *is_open = !*is_open);
    let escape = move |event: web_sys::KeyboardEvent| {
        if event.key() == "Escape" && !event.default_prevented() && is_open.get_untracked() {
            is_open.set(false);
            focus("sheet-key");
        }
    };
    let label = move || match details.tab.get() {
        _ if is_open.get() => "Hide",
        DetailsTab::Setup => "Setup",
        DetailsTab::Inspector => "Inspect",
        DetailsTab::Run | DetailsTab::EventLog | DetailsTab::Branches => "Log",
        DetailsTab::Failures => "Failures",
        DetailsTab::Settings => "All settings",
    };
    view! {
        <section class="playground-panel" aria-label="Playground" on:keydown=escape>
            <div class="grip" on:click=toggle></div>
            <div class="panel-parts">
                {move || title.get().map(|title| view! { <h2 class="run-title">{title}</h2> })}
                <ModeSwitch />

                <DetailsPanel has_setup=true />
                <ShowMe />
                <div class="score-slot"><Scoreboard /></div>
            </div>
            <div class="peek">
                <ScoreSummary />
                <button type="button" id="show-me-key" on:click=show_demonstrations>"Show me" <Icon name="up" /></button>

                <button type="button" id="sheet-key" aria-expanded=move || is_open.get().to_string() on:click=toggle>
                    {label} <Icon name="up" />
                </button>
            </div>
        </section>
    }
}

/// Shows the Inspect tab when something is selected that has no other place to show its details. If the selection then
/// ends with its run, returns to Setup.
fn follow_selection(run_state: RunState, details: DetailsState) {
    let selected = Memo::new(move |_| run_state.selected.get());
    let has_left_setup = StoredValue::new(false);
    Effect::new(move |_| {
        let tab = details.tab.get_untracked();
        let is_next = match selected.get() {
            // The list of events stays, because it can be filtered by the selection.
            Some(Selected::Node(_) | Selected::Message(_) | Selected::Operation(_)) => {
                matches!(tab, DetailsTab::Setup | DetailsTab::Run)
            }
            Some(Selected::Link(..) | Selected::Client(_)) | None => false,
        };
        if is_next {
            has_left_setup.set_value(tab == DetailsTab::Setup);
            details.tab.set(DetailsTab::Inspector);
        }
    });
    Effect::new(move |_| {
        let is_loaded = run_state.tracked_scenario().is_some();
        if is_loaded && has_left_setup.get_value() && selected.get_untracked().is_none() {
            has_left_setup.set_value(false);
            if details.tab.get_untracked() == DetailsTab::Inspector {
                details.tab.set(DetailsTab::Setup);
            }
        }
    });
}

/// The metrics that a step asks for.
pub(crate) fn asked_readings() -> AnyView {
    let SharedMetrics { tick, meters: taken, readings: both } = expect_context();
    view! { <ReadingsPanel tick taken both /> }.into_any()
}

/// The end of a lesson's or interview's column: the metrics that the step asks for, and the tabs. These are folded until
/// the step or the user opens one. An embed has none of it, because its address says which panels it shows.
#[component]
pub(crate) fn LessonDetails() -> impl IntoView {
    if is_embedded() {
        return ().into_any();
    }
    let (run_state, details) = (use_run_state(), use_details());
    let asked = Memo::new(move |_| run_state.guided.panels.read().iter().find_map(|it| DetailsTab::for_panel(*it)));
    Effect::new(move |_| details.tab.set(asked.get().unwrap_or(DetailsTab::Setup)));
    // Only what the user opens is scrolled to. What a step opens stays below its text.
    Effect::new(move |before: Option<()>| {
        if details.is_open.get() && before.is_some() {
            request_animation_frame(|| {
                if let Some(tab) = document().get_element_by_id("tab-log") {
                    tab.scroll_into_view();
                }
            });
        }
    });
    let has_readings = Memo::new(move |_| {
        let is_asked = run_state.guided.readings.read().as_ref().is_some_and(|asked| !asked.is_empty());
        is_asked && details.tab.get() != DetailsTab::Run
    });
    let fold = move |_| {
        details.tab.set(DetailsTab::Setup);
        focus("tab-inspect");
    };
    view! {
        <div class="lesson-details">
            {move || has_readings.get().then(|| view! { <div class="asked-for panel">{awaited_view(|code| (code.asked_readings)())}</div> })}
            <DetailsPanel has_setup=false />
            <div class="page-settings" hidden=move || details.tab.get() == DetailsTab::Setup>
                <button type="button" class="go quiet" id="close-details" on:click=fold>"Hide"</button>
                {move || (details.tab.get() != DetailsTab::Settings).then(|| dialog_buttons(run_state))}
            </div>
        </div>
    }
    .into_any()
}
