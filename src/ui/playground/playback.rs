//! The buttons of playback: play, step, speed, undo. Knows nothing of what is played.

mod keyboard_shortcuts;
mod undo_and_redo;

use netsplit_session::lesson::Tool;
use netsplit_sim::base::SimDuration;
use netsplit_view::playback::Playback;
use netsplit_view::playback::pace::{Rate, Speed};

use crate::ui::kit::icon::Icon;
use crate::ui::kit::popover::Popover;
use crate::ui::kit::time_labels;
use crate::ui::playground::run_state::use_run_state;
pub(crate) use keyboard_shortcuts::{handle_shortcut, listen_for_undo_keys};
use leptos::prelude::*;
pub(crate) use undo_and_redo::{redo, undo};

/// A button with an icon and an accessible name.
#[component]
pub(crate) fn IconButton(
    icon: &'static str,
    label: &'static str,
    press: impl Fn() + 'static,
    #[prop(into, optional)] is_off: Signal<bool>,
) -> impl IntoView {
    view! {
        <button type="button" class="key" aria-label=label title=label disabled=is_off on:click=move |_| press()>
            <Icon name=icon />
        </button>
    }
}

/// The button that undoes the user's last action in the run.
#[component]
pub(crate) fn UndoButton() -> impl IntoView {
    let run_state = use_run_state();
    view! { <IconButton icon="undo" label="Undo" press=move || undo(run_state) /> }
}

/// The button that plays or pauses the run. A lesson step can disable or highlight it.
#[component]
pub(crate) fn PlayButton() -> impl IntoView {
    let run_state = use_run_state();
    let plays = Memo::new(move |_| run_state.status.get().is_playing);
    let label = move || if plays.get() { "Pause" } else { "Play" };
    view! {
        <button
            type="button"
            class="key play"
            class:cue=move || run_state.guided.cued_tool.get() == Some(Tool::Play)
            id="play"
            aria-label=label
            title=label
            disabled=move || !run_state.allows(Tool::Play)
            on:click=move |_| run_state.toggle_play()
        >
            <Icon name=Signal::derive(move || if plays.get() { "pause" } else { "play" }) />
        </button>
    }
}

/// The single-step buttons, shown here only if a lesson allows stepping. Otherwise they are in the speed menu.
#[component]
pub(crate) fn LessonStepButtons() -> impl IntoView {
    let run_state = use_run_state();
    let is_asked =
        move || run_state.guided.allowed_tools.read().as_ref().is_some_and(|tools| tools.contains(&Tool::Step));
    view! { <Show when=is_asked><StepButtons /></Show> }
}

/// The buttons that step the simulation back and forward.
#[component]
fn StepButtons() -> impl IntoView {
    let run_state = use_run_state();
    let no_step = Signal::derive(move || !run_state.allows(Tool::Step));
    view! {
        <IconButton icon="back" label="Step back" press=move || { run_state.update(Playback::step_back); } is_off=no_step />
        <IconButton icon="step" label="Step" press=move || run_state.step() is_off=no_step />
    }
}

/// The speed as one button, with a menu of the others.
#[component]
pub(crate) fn SpeedButton() -> impl IntoView {
    let run_state = use_run_state();
    let short = move || match run_state.speed.get() {
        Speed::Fixed(rate) if rate == Rate::REAL => "real".to_owned(),
        Speed::Fixed(_) => time_labels::speed(run_state.speed.get()).replace(' ', ""),
        Speed::Story { .. } | Speed::Requests => "1×".to_owned(),
    };
    view! {
        <Popover name="Speed" label=Signal::derive(move || format!("{}, speed", short())) face=short is_open=RwSignal::new(false)>
            <SpeedMenu />
        </Popover>
    }
}

/// All speeds, and what is rarely needed besides: the exact time, single events, redo.
#[component]
fn SpeedMenu() -> impl IntoView {
    let run_state = use_run_state();
    let full = Speed::Fixed(slider_to_rate(SPEED_SLIDER_RANGE.1));
    let all = [
        ("Story pace", Speed::Story { skip_quiet: true }),
        ("Story pace, quiet time too", Speed::Story { skip_quiet: false }),
        ("Real time", Speed::Fixed(Rate::REAL)),
        ("Full speed", full),
    ];
    let choices = all.map(|(name, speed)| {
        let is_on = move || if run_state.speed.get() == speed { "true" } else { "false" };
        view! { <button type="button" aria-pressed=is_on on:click=move |_| run_state.set_speed(speed)>{name}</button> }
    });
    let by_hand = move || match run_state.speed.get() {
        Speed::Fixed(rate) => rate_to_slider(rate),
        Speed::Story { .. } | Speed::Requests => 0,
    };
    view! {
        {choices.into_iter().collect_view()}
        <label>
            <span>"Times real time"</span>
            <input
                type="range"
                min=SPEED_SLIDER_RANGE.0
                max=SPEED_SLIDER_RANGE.1
                step="1"
                prop:value=move || by_hand().to_string()
                aria-valuetext=move || time_labels::speed(run_state.speed.get())
                on:input=move |event| run_state.set_speed(Speed::Fixed(slider_to_rate(event_target_value(&event).parse().unwrap_or(0))))
            />
        </label>
        <div class="keys">
            <output class="time" aria-label="Simulated time">{move || time_labels::format_time(run_state.status.get().time)}</output>
            <StepButtons />
            <IconButton icon="redo" label="Redo" press=move || redo(run_state) />
        </div>
    }
}

/// The ends of the playback speed slider, in tenths of a power of ten, so that 1/30 is as easy to set as 30.
const SPEED_SLIDER_RANGE: (i32, i32) = (-30, 20);

/// The playback speed for a position of the logarithmic slider: 0 is real time, and 10 is ten times as fast.
fn slider_to_rate(notch: i32) -> Rate {
    Rate::per_second(SimDuration((1_000_000.0 * libm::pow(10.0, f64::from(notch) / 10.0)) as u64))
}

/// The position of the logarithmic speed slider that is nearest to a playback speed.
fn rate_to_slider(rate: Rate) -> i32 {
    libm::round(10.0 * libm::log10(rate.sim_time_per_second().0 as f64 / 1_000_000.0)) as i32
}
