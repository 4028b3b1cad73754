//! The buttons of playback: play, step, speed, undo. Knows nothing of what is played.

mod keyboard_shortcuts;
mod undo_and_redo;

use netsplit_session::lesson::Tool;
use netsplit_sim::base::SimDuration;
use netsplit_view::pace::{Rate, Speed};
use netsplit_view::playback::Playback;

use crate::ui::icon::Icon;
use crate::ui::lab::use_lab;
use crate::ui::popover::Popover;
use crate::ui::time_labels;
pub(crate) use keyboard_shortcuts::{shortcut, undo_by_keys};
use leptos::prelude::*;
pub(crate) use undo_and_redo::{redo, undo};

/// A button with an icon and an accessible name.
#[component]
pub(crate) fn Key(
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

#[component]
pub(crate) fn UndoKey() -> impl IntoView {
    let lab = use_lab();
    view! { <Key icon="undo" label="Undo" press=move || undo(lab) /> }
}

#[component]
pub(crate) fn PlayKey() -> impl IntoView {
    let lab = use_lab();
    let plays = Memo::new(move |_| lab.clock.get().is_playing);
    let label = move || if plays.get() { "Pause" } else { "Play" };
    view! {
        <button
            type="button"
            class="key play"
            class:cue=move || lab.guided.cue.get() == Some(Tool::Play)
            id="play"
            aria-label=label
            title=label
            disabled=move || !lab.allows(Tool::Play)
            on:click=move |_| lab.toggle()
        >
            <Icon name=Signal::derive(move || if plays.get() { "pause" } else { "play" }) />
        </button>
    }
}

/// Event by event, where a lesson has a use for that. Elsewhere it is beside the speed.
#[component]
pub(crate) fn Steps() -> impl IntoView {
    let lab = use_lab();
    let is_asked = move || lab.guided.allowed.read().as_ref().is_some_and(|tools| tools.contains(&Tool::Step));
    view! { <Show when=is_asked><StepKeys /></Show> }
}

#[component]
fn StepKeys() -> impl IntoView {
    let lab = use_lab();
    let no_step = Signal::derive(move || !lab.allows(Tool::Step));
    view! {
        <Key icon="back" label="Step back" press=move || { lab.change(Playback::step_back); } is_off=no_step />
        <Key icon="step" label="Step" press=move || lab.step() is_off=no_step />
    }
}

/// The speed as one button, with a menu of the others.
#[component]
pub(crate) fn Speeds() -> impl IntoView {
    let lab = use_lab();
    let short = move || match lab.speed.get() {
        Speed::Fixed(rate) if rate == Rate::REAL => "real".to_owned(),
        Speed::Fixed(_) => time_labels::speed(lab.speed.get()).replace(' ', ""),
        Speed::Story { .. } | Speed::Answers => "1×".to_owned(),
    };
    view! {
        <Popover name="Speed" label=Signal::derive(move || format!("{}, speed", short())) face=short is_open=RwSignal::new(false)>
            <Choices />
        </Popover>
    }
}

/// All speeds, and what is rarely needed besides: the exact time, single events, redo.
#[component]
fn Choices() -> impl IntoView {
    let lab = use_lab();
    let full = Speed::Fixed(rate_of(NOTCHES.1));
    let all = [
        ("Story pace", Speed::Story { skip_quiet: true }),
        ("Story pace, quiet time too", Speed::Story { skip_quiet: false }),
        ("Real time", Speed::Fixed(Rate::REAL)),
        ("Full speed", full),
    ];
    let choices = all.map(|(name, speed)| {
        let is_on = move || if lab.speed.get() == speed { "true" } else { "false" };
        view! { <button type="button" aria-pressed=is_on on:click=move |_| lab.set_speed(speed)>{name}</button> }
    });
    let by_hand = move || match lab.speed.get() {
        Speed::Fixed(rate) => notch(rate),
        Speed::Story { .. } | Speed::Answers => 0,
    };
    view! {
        {choices.into_iter().collect_view()}
        <label>
            <span>"Times real time"</span>
            <input
                type="range"
                min=NOTCHES.0
                max=NOTCHES.1
                step="1"
                prop:value=move || by_hand().to_string()
                aria-valuetext=move || time_labels::speed(lab.speed.get())
                on:input=move |event| lab.set_speed(Speed::Fixed(rate_of(event_target_value(&event).parse().unwrap_or(0))))
            />
        </label>
        <div class="keys">
            <output class="time" aria-label="Simulated time">{move || time_labels::seconds(lab.clock.get().time)}</output>
            <StepKeys />
            <Key icon="redo" label="Redo" press=move || redo(lab) />
        </div>
    }
}

/// The slider has ten steps for each power of ten, so that 1/30 is as easy to set as 30.
const NOTCHES: (i32, i32) = (-30, 20);

fn rate_of(notch: i32) -> Rate {
    Rate::per_second(SimDuration((1_000_000.0 * libm::pow(10.0, f64::from(notch) / 10.0)) as u64))
}

fn notch(rate: Rate) -> i32 {
    libm::round(10.0 * libm::log10(rate.in_a_second().0 as f64 / 1_000_000.0)) as i32
}
