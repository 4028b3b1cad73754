//! The settings, each a sentence with its value in it, and the rules that can be switched off in a section of their own. A change reruns the
//! same cluster, seed and commands up to the same time; undo returns to the run before.

pub(crate) mod classes;
mod measure_class;
mod presets;
pub(crate) mod run_again;

use super::setup::ClientControls;
use leptos::prelude::*;
use netsplit_guide::settings::{InputKind, SettingField, differences, prepare_rerun, rules, sections, strip_markup};
use netsplit_guide::setup::Change;
use netsplit_session::lesson::{Scenario, ScenarioError, System};

use crate::ui::playground::run_state::{RunState, use_run_state};
use crate::ui::playground::side_panel::setup::{ProtocolMenu, change_setup_now};
use measure_class::MeasureClass;
use presets::NetworkPresets;
use run_again::run_again;

/// The settings as entered, with their errors.
#[derive(Clone, Copy)]
struct SettingsDraft {
    run_state: RunState,
    /// The scenario as entered. It differs from the run's while there are errors.
    scenario: RwSignal<Option<Scenario>>,
    /// The errors, each with its setting; `None` if an error concerns the whole scenario.
    errors: RwSignal<Vec<(Option<SettingField>, String)>>,
    is_replaying: RwSignal<bool>,
}

/// The panel for editing the run's settings and switching off safety rules. Each change replays the run.
#[component]
pub(crate) fn SettingsPanel() -> impl IntoView {
    let run_state = use_run_state();
    let turn = Memo::new(move |_| run_state.status.get().revision);
    let scenario = RwSignal::new(None);
    let draft =
        SettingsDraft { run_state, scenario, errors: RwSignal::new(Vec::new()), is_replaying: RwSignal::new(false) };
    Effect::new(move |before: Option<Option<Scenario>>| {
        turn.get();
        let now = run_state.with_playback(|playback| playback.session().scenario().clone());
        if before.flatten() != now {
            draft.scenario.set(now.clone());
            draft.errors.set(Vec::new());
        }
        now
    });
    // The system determines which settings there are. While the run is being replaced, there is none for a moment, and the
    // controls stay.
    let system = Memo::new(move |before: Option<&Option<&'static str>>| {
        let now = draft.scenario.read().as_ref().map(|scenario| scenario.system.name());
        now.or(before.copied().flatten())
    });
    let of_system = move || {
        // Read the memo instead of only tracking it: a memo that is never read is never computed.
        system.get();
        draft
            .scenario
            .read_untracked()
            .as_ref()
            .map(|now| (sections(&now.system), rules(&now.system)))
            .unwrap_or_default()
    };
    // The first section has the number of nodes, which comes before the protocol.
    let sections = move |skip: usize, take: usize| {
        let section = move |(title, settings)| view! { <SettingsSection title settings draft /> };
        move || of_system().0.into_iter().skip(skip).take(take).map(section).collect_view()
    };
    let breaks = move || rows(&of_system().1, draft);
    let whole = move || {
        let wrong = draft.errors.get();
        let whole: Vec<String> =
            wrong.into_iter().filter(|(setting, _)| setting.is_none()).map(|(_, words)| words).collect();
        (!whole.is_empty())
            .then(|| view! { <p class="wrong" role="alert">"Nothing changed" {whole.join("; ")} "."</p> })
    };
    let quorum_hint = move || {
        let words = "N, R and W are settings of leaderless replication. Choose AP or Leaderless to get them.";
        run_state.tracked_scenario().filter(|scenario| scenario.system.has_leaders()).map(|_| words)
    };
    view! {
        <div class="all-settings">
            <div class="setting whole">{whole}</div>
            {sections(0, 1)}
            <ClientControls />
            <ProtocolMenu />
            <p class="detail">{quorum_hint}</p>
            {sections(1, usize::MAX)}
            <Show when=move || !run_state.is_drawn()><NetworkPresets draft /> <MeasureClass /></Show>
            <section class="rules" hidden=move || of_system().1.is_empty()>
                <h3>"Break a rule on purpose"</h3>
                <p class="detail">"Each switch turns off one of the protocol’s rules."</p>
                {breaks}
            </section>
            <p class="detail" role="status">
                {move || if draft.is_replaying.get() { "Replaying …" } else { "Each change replays the run. Undo takes it back." }}
            </p>
        </div>
    }
}

/// A titled group of settings, with a button that reveals their explanations.
#[component]
fn SettingsSection(title: &'static str, settings: Vec<SettingField>, draft: SettingsDraft) -> impl IntoView {
    let explains = RwSignal::new(false);
    let word = move || if explains.get() { "In short" } else { "In detail" };
    view! {
        <div class="settings" class:explained=explains>
            <h3>{title}</h3>
            <button
                type="button"
                class="link"
                aria-label=move || format!("{}: {title}", word())
                aria-expanded=move || explains.get().to_string()
                on:click=move |_| explains.set(!explains.get())
            >
                {word}
            </button>
            {rows(&settings, draft)}
        </div>
    }
}

/// Renders settings as one sentence each. The two ends of a range share a sentence.
fn rows(settings: &[SettingField], draft: SettingsDraft) -> impl IntoView + use<> {
    settings
        .chunk_by(|_, next| next.continues_phrase())
        .map(|all| view! { <SettingRow all=all.to_vec() draft /> })
        .collect_view()
}

/// A sentence with its controls inline: one setting, or both ends of a range.
#[component]
fn SettingRow(all: Vec<SettingField>, draft: SettingsDraft) -> impl IntoView {
    let it = all[0];
    let help = format!("{}-help", element_id(it));
    let parts = all.iter().map(|part| {
        let (before, after) = part.phrase();
        view! { {before} {control(*part, draft, help.clone())} {after} }
    });
    let parts = parts.collect_view();
    let wrong = move || {
        let (part, words) =
            draft.errors.get().into_iter().find(|(part, _)| part.is_some_and(|it| all.contains(&it)))?;
        Some(view! { <p class="wrong" role="alert">{part.map(SettingField::name)} {words} ". Nothing changed."</p> })
    };
    let more = move || {
        let (InputKind::Choice(all), value) = (it.input_kind(), draft.value(it)) else { return None };
        all.iter().find(|word| word.key == value).map(|word| format!(" {}", word.sentence))
    };
    let leads_to = move || {
        draft.scenario.read().as_ref().map(|of| it.no_effect_hint(of).unwrap_or_else(|| it.class_change_hint(of)))
    };
    view! {
        <div class="setting">
            <label>{parts}</label>
            <p class="leads-to">{leads_to}</p>
            <p class="detail" id=help>{it.explanation()} {more}</p>
            {wrong}
        </div>
    }
}

/// The DOM ID of a setting's input element.
fn element_id(it: SettingField) -> String {
    format!("set-{}", it.name().to_lowercase().replace([' ', ','], "-"))
}

/// The checkbox, number field or dropdown for a setting. `help` is the DOM ID of its help text.
fn control(it: SettingField, draft: SettingsDraft, help: String) -> AnyView {
    let (id, value) = (element_id(it), Memo::new(move |_| draft.value(it)));
    let enter = move |text: String| draft.change(Some(it), move |scenario| it.set(scenario, &text));
    match it.input_kind() {
        InputKind::Switch => view! {
            <input
                type="checkbox"
                role="switch"
                id=id
                aria-describedby=help
                prop:checked=move || value.get() == "on"
                on:change=move |event| enter(if event_target_checked(&event) { "on" } else { "off" }.to_owned())
            />
        }
        .into_any(),
        InputKind::Number(unit) => view! {
            <span class="amount"><input
                type="text"
                inputmode="decimal"
                size="6"
                id=id
                aria-label=it.name()
                aria-describedby=help
                prop:value=move || value.get()
                on:change=move |event| enter(event_target_value(&event))
            />
            {(!unit.is_empty()).then(|| format!("\u{a0}{unit}"))}</span>
        }
        .into_any(),
        InputKind::Choice(all) => {
            let options = all.iter().map(|word| {
                view! { <option value=word.key prop:selected=move || value.get() == word.key>{word.name}</option> }
            });
            view! {
                <select id=id aria-label=it.name() aria-describedby=help on:change=move |event| enter(event_target_value(&event))>
                    {options.collect_view()}
                </select>
            }
            .into_any()
        }
    }
}

impl SettingsDraft {
    /// A setting's value in the draft scenario, as the text for its input.
    fn value(self, of: SettingField) -> String {
        self.scenario.read().as_ref().map(|scenario| of.get(scenario)).unwrap_or_default()
    }

    /// Applies `change` to the draft scenario once earlier changes are done, and reruns the session if the result is valid.
    /// If `change` fails, its error is shown at `setting`.
    fn change(self, setting: Option<SettingField>, change: impl FnOnce(&mut Scenario) -> Result<(), String> + 'static) {
        self.run_state.queue_change(move |_| {
            Box::pin(async move {
                // The panel may have been closed meanwhile. Without errors, the draft is the run's latest scenario.
                let has_errors = self.errors.try_with_untracked(|errors| !errors.is_empty()) == Some(true);
                let entered = self.scenario.try_get_untracked().flatten().filter(|_| has_errors);
                let Some(mut next) = entered.or_else(|| self.run_state.scenario().as_deref().cloned()) else { return };
                match change(&mut next) {
                    Ok(()) => self.rerun(next).await,
                    Err(words) => _ = self.errors.try_set(vec![(setting, format!(" {words}"))]),
                }
            })
        });
    }

    /// Reruns the session with the entered scenario, or shows why it can't run.
    async fn rerun(self, next: Scenario) {
        let (run_state, system) = (self.run_state, next.system.clone());
        self.is_replaying.try_set(true);
        let outcome = if run_state.scenario().is_some_and(|now| now.world.nodes != next.world.nodes) {
            // Quorums, contacts and faults have to follow.
            change_setup_now(run_state, Change::Nodes(next.world.nodes)).await
        } else {
            self.scenario.try_set(Some(next.clone()));
            rerun_if_different(run_state, next).await
        };
        self.is_replaying.try_set(false);
        if outcome.is_ok() {
            // If the replay failed, the fields go back to the settings that are still in force.
            self.scenario.try_set(run_state.scenario().as_deref().cloned());
        }
        self.errors.try_set(place_problems(&system, &outcome.err().unwrap_or_default()));
    }
}

/// Reruns the session with another scenario, unless no setting differs. Several changes are listed in a notice.
async fn rerun_if_different(run_state: RunState, next: Scenario) -> Result<(), Vec<ScenarioError>> {
    let prepared = run_state.with_playback(|playback| {
        let changed = differences(playback.session().scenario(), &next);
        prepare_rerun(playback.session(), next).map(|prepared| (prepared, changed))
    });
    if let Some((prepared, changed)) = prepared.transpose()?.filter(|(_, changed)| !changed.is_empty()) {
        run_again(run_state, prepared, if changed.len() > 1 { &changed } else { &[] }).await;
    }
    Ok(())
}

/// Each problem's message, after the setting that it is about.
fn place_problems(system: &System, problems: &[ScenarioError]) -> Vec<(Option<SettingField>, String)> {
    let place = |problem| SettingField::all(system).find(|setting| setting.is_about(problem));
    problems.iter().map(|problem| (place(problem), problem_text(problem))).collect()
}

/// The message for a scenario validation error, without the name of its setting, which is shown beside it.
fn problem_text(problem: &ScenarioError) -> String {
    match problem {
        ScenarioError::Value { problem, .. } | ScenarioError::Setting { problem, .. } => {
            strip_markup(&format!(": {problem}"))
        }
        other => format!(": {other}"),
    }
}
