//! Settings that are applied with one click: those of a known system, or a network with matching timeouts.

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::MeasuredSystem;
use netsplit_view::settings::{NetworkPreset, presets, with_system};

use super::SettingsDraft;
use crate::ui::catalogue;

/// Buttons that apply ready-made settings: those of a well-known database, or of a kind of network.
#[component]
pub(super) fn Presets(draft: SettingsDraft) -> impl IntoView {
    view! {
        <SystemPresets draft />
        <NetworkPresets draft />
    }
}

/// Buttons that apply the default settings of well-known databases.
#[component]
fn SystemPresets(draft: SettingsDraft) -> impl IntoView {
    let known = RwSignal::new(Vec::<MeasuredSystem>::new());
    spawn_local(async move {
        // Without the list, there is no system to choose, but every setting can still be changed.
        known.try_set(catalogue::fetch_systems().await.unwrap_or_default());
    });
    let chip = move |MeasuredSystem { system, .. }: MeasuredSystem| {
        let (name, setup) = (system.name.clone(), system.setup.clone());
        let take_over = move |_| {
            draft.change(None, |scenario| {
                *scenario = with_system(scenario, &system.system);
                Ok(())
            });
        };
        view! { <button type="button" class="chip" title=setup on:click=take_over>{name}</button> }
    };
    view! {
        <Show when=move || !known.read().is_empty()>
            <p class="detail" id="systems">"Use the default settings of a real system:"</p>
            <div class="presets" role="group" aria-labelledby="systems">
                {move || known.get().into_iter().map(chip).collect_view()}
            </div>
        </Show>
    }
}

/// Buttons that apply a kind of network's message delays, with timeouts that suit them.
#[component]
fn NetworkPresets(draft: SettingsDraft) -> impl IntoView {
    let chips = presets().map(|preset: NetworkPreset| {
        let is_set =
            Memo::new(move |_| draft.scenario.read().as_ref().is_some_and(|scenario| preset.is_applied(scenario)));
        view! {
            <button
                type="button"
                class="chip"
                aria-pressed=move || if is_set.get() { "true" } else { "false" }
                on:click=move |_| draft.change(None, |scenario| { preset.apply(scenario); Ok(()) })
            >
                {preset.name}
            </button>
        }
    });
    view! {
        <p class="detail" id="presets">"Use a kind of network, with timeouts that fit it:"</p>
        <div class="presets" role="group" aria-labelledby="presets">{chips.collect_view()}</div>
    }
}
