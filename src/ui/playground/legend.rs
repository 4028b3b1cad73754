//! The legend under the stage: one line that explains the marks on it.

use leptos::prelude::*;
use netsplit_sim::sim::Command;
use netsplit_view::facts::{LegendEntry, Mark};
use netsplit_view::stage::legend::{self, legend_entries};
use netsplit_view::stage::mechanisms::StepDown;
use netsplit_view::stage::motion::Form;

use super::run_state::{Selected, use_run_state};
use crate::ui::kit::icon::Icon;
use crate::ui::kit::time_slice::now;

/// The legend. Screen readers skip it, because the stage tells them the same in words.
#[component]
pub(crate) fn Legend() -> impl IntoView {
    let run_state = use_run_state();
    let held = StoredValue::new((String::new(), legend::Legend::default(), ""));
    let is_playing = Memo::new(move |_| run_state.status.read().is_playing);
    let has_planned =
        Memo::new(move |_| run_state.planned_commands().iter().any(|(_, it)| matches!(it, Command::Invoke { .. })));
    let has_ack = Memo::new(move |_| run_state.motion.read().in_flight().any(|token| token.face.form == Form::Tick));
    let entries = Memo::new(move |_| {
        let (frame, is_playing) = (run_state.frame.read(), is_playing.get());
        let is_selected = matches!(run_state.selected.get(), Some(Selected::Node(_)));
        let has_ack = has_ack.get();
        let marks = [(has_planned.get(), Mark::Planned), (is_selected, Mark::Selected), (has_ack, Mark::Ack)];
        let also_drawn: Vec<Mark> = marks.into_iter().filter_map(|(is_drawn, mark)| is_drawn.then_some(mark)).collect();
        let Some(scenario) = run_state.scenario() else { return Vec::new() };
        let mut held = held.write_value();
        // The marks of another scenario or protocol won't come back.
        let is_same_run = held.0 == scenario.id && held.2 == scenario.system.name();
        held.0.clone_from(&scenario.id);
        held.2 = scenario.system.name();
        let (all, untaught) = (legend_entries(&frame, &scenario.system, &also_drawn), run_state.guided.untaught.get());
        held.1.update(
            all.into_iter().filter_map(|entry| untaught.legend_entry(entry)).collect(),
            now(),
            is_playing && is_same_run,
        )
    });
    let stepping_down =
        Memo::new(move |_| run_state.frame.read().mechanisms.step_down.as_ref().map(StepDown::captions));
    let content = move || match stepping_down.get() {
        Some(captions) => captions.into_iter().map(beat).collect::<Vec<_>>(),
        None => entries.read().iter().map(entry).collect(),
    };
    view! { <div class="stage-legend" aria-hidden="true">{content}</div> }
}

/// One entry: an icon, or a sample that the style sheet draws, and its meaning.
fn entry(entry: &LegendEntry) -> AnyView {
    let (class, icon) = match entry.mark {
        Mark::Value(hue) => (hue.class(), None),
        Mark::OpenValue(_) => ("is-open", None),
        Mark::HoldingLink => ("is-holding", None),
        Mark::Merged => ("is-merged", None),
        Mark::Uncommitted => ("is-uncommitted", None),
        Mark::Pending => ("is-pending", None),
        Mark::Leader => ("", Some("crown")),
        Mark::Zombie => ("", Some("ghost")),
        Mark::Term => ("is-term", None),
        Mark::NoOp => ("is-no-op", None),
        Mark::Ack => ("is-ack", Some("check")),
        Mark::Countdown => ("is-countdown", None),
        Mark::CutLink => ("is-cut", None),
        Mark::SlowLink => ("is-slow", None),
        Mark::Seam => ("is-seam", None),
        Mark::Selected => ("is-selection", Some("selected")),
        Mark::Heartbeat => ("is-heartbeat", None),
        Mark::Link => ("is-link", None),
        Mark::Connection => ("is-connection", None),
        Mark::Planned => ("is-planned", None),
        Mark::Remark => ("is-remark", None),
    };
    let hue = if let Mark::OpenValue(hue) = entry.mark { hue.class() } else { "" };
    let class = if icon.is_none() && entry.mark != Mark::Remark {
        format!("{class} {hue} has-sample")
    } else {
        class.to_owned()
    };
    view! { <span class=class>{icon.map(|name| view! { <Icon name /> })}{entry.text.clone()}</span> }.into_any()
}

/// A beat of a step-down. The beats take the legend's place.
fn beat((caption, is_current): (String, bool)) -> AnyView {
    let class = if is_current { "beat current" } else { "beat" }.to_owned();
    view! { <span class=class>{caption}</span> }.into_any()
}
