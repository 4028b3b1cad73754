//! The sliders, choices and switches that change a run under load.

use leptos::prelude::*;
use netsplit_load::Setting;
use netsplit_load_view::load::Control;
use web_sys::HtmlInputElement;

use super::player::Player;

/// Renders the slider, segmented buttons or switch for one setting of the run.
pub(crate) fn control(player: Player, control: Control) -> AnyView {
    match control {
        _ if player.moment.read_untracked().has_control_on_stage(control.setting()) => ().into_any(),
        Control::Slider { setting, min, max, step } => slider(player, setting, [min, max, step]),
        Control::Choice { setting, values } => choice(player, setting, values),
        Control::Switch { setting, on, label, help } => switch(player, setting, on, [label, help]),
    }
}

/// A setting's value at the playhead.
fn value_of(player: Player, setting: Setting) -> Memo<u64> {
    Memo::new(move |_| player.settings.read().get(setting))
}

/// The value applies when the thumb is released, so that a drag is one change.
fn slider(player: Player, setting: Setting, [min, max, step]: [u64; 3]) -> AnyView {
    let (applied, dragged) = (value_of(player, setting), RwSignal::new(None::<u64>));
    let (min, max) = (min.min(applied.get_untracked()), max.max(applied.get_untracked()));
    let value = move || dragged.get().unwrap_or_else(|| applied.get());
    let texts = Memo::new(move |_| player.moment.read().slider_texts(setting, value()));
    let position = move |value: f64| format!("{}%", (100.0 * (value - min as f64) / (max - min) as f64).round());
    let settings = Memo::new(move |_| player.moment.read().settings);
    let help = move || {
        settings
            .with(|_| player.moment.read_untracked().slider_help(setting))
            .map(|text| view! { <small>{text}</small> })
    };
    let capacity = Memo::new(move |_| player.moment.read().capacity().filter(|_| setting == Setting::Rate));
    let scale = move || {
        let limit = capacity.get()?;
        let is_inside = (0.2..0.8).contains(&(limit / max as f64));
        let mark = is_inside.then(|| view! { <span class="load-capacity" style:left=position(limit)>{format!("capacity ≈{}", limit.round())}</span> });
        Some(view! { <small class="load-scale"><span>{min}</span> {mark} <span>{max}</span></small> })
    };
    let release = move |event| {
        if let Ok(value) = event_target_value(&event).parse() {
            player.set(setting, value);
        }
        dragged.set(None);
    };
    view! {
        <div class="load-slider">
            <p>{move || texts.get().0} <b>{move || texts.get().1}</b></p>
            <input
                type="range"
                min=min
                max=max
                step=step
                aria-label=move || texts.get().0
                aria-valuetext=move || texts.get().1
                prop:value=move || value().to_string()
                style=("--at", move || position(value() as f64))
                on:input=move |event| dragged.set(event_target_value(&event).parse().ok())
                on:change=release
            />
            {scale}
            {help}
        </div>
    }
    .into_any()
}

/// Segmented buttons that set a setting to one of `values`.
fn choice(player: Player, setting: Setting, values: &'static [u64]) -> AnyView {
    let (current, description) = (value_of(player, setting), setting.describe());
    let button = move |&value: &u64| {
        let is_pressed = move || (current.get() == value).to_string();
        view! { <button type="button" aria-pressed=is_pressed on:click=move |_| player.set(setting, value)>{description.kind.label(value)}</button> }
    };
    view! {
        <div class="load-choice" class:has-words=!description.kind.is_number()>
            <span>{description.label}</span>
            <div class="segmented" role="group" aria-label=description.label>{values.iter().map(button).collect_view()}</div>
        </div>
    }
    .into_any()
}

/// A switch that toggles a setting between 0 and `on`.
fn switch(player: Player, setting: Setting, on: u64, [label, help]: [&'static str; 2]) -> AnyView {
    let current = value_of(player, setting);
    let flip = move |event| {
        player.set(setting, if current.get_untracked() == 0 { on } else { 0 });
        // The change may have been refused.
        event_target::<HtmlInputElement>(&event).set_checked(current.get_untracked() != 0);
    };
    view! {
        <label class="load-switch">
            <span>{label}</span> " " <small>{help}</small>
            <input type="checkbox" role="switch" prop:checked=move || current.get() != 0 on:change=flip />
        </label>
    }
    .into_any()
}
