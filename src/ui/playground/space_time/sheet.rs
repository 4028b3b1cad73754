//! The diagram's stage: its picture, the switch between the protocol's variants, and the buttons for what is selected.

use std::sync::Arc;

use leptos::html::Div;
use leptos::prelude::*;
use netsplit_session::lesson::{Scenario, Tool};
use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::Edit;
use netsplit_view::family::space_time;
use netsplit_view::space_time::editing::{Field, Target, drafted, with_edit};
use netsplit_view::space_time::layout::{Marks, Picture, Shape, Sheet};
use netsplit_view::space_time::{SpaceTime, Switch};

use super::gestures::{Gestures, NUDGE};
use super::{can_edit, current, is_free};
use crate::ui::kit::element_size::use_size;
use crate::ui::kit::text_width::measure;
use crate::ui::playground::run_state::{RunState, use_run_state};
use crate::ui::playground::side_panel::settings::run_again::rerun_with;
use crate::ui::playground::stage::highlights::is_marked;

const KEYS: &str = "Arrow keys go from event to event and from line to line. Enter selects an event, or the two ends of a new message. \
    Shift and an arrow key move an event, and Delete removes it.";

pub(super) fn stage() -> AnyView {
    let (run_state, element) = (use_run_state(), NodeRef::<Div>::new());
    let [width, height] = use_size(element);
    let diagram = Memo::new(move |_| current(run_state).unwrap_or_default());
    let gestures = Gestures::new(run_state, diagram);
    // Another step of a lesson has other events.
    Effect::new(move |_| {
        run_state.guided.step_title.track();
        gestures.clear();
    });
    let picture = Memo::new(move |_| {
        let end = run_state.with_playback(|playback| playback.diagram_end()).flatten().unwrap_or_default();
        let (sheet, diagram) = (Sheet { width: width.get(), height: height.get(), end }, diagram.get());
        let mut marks = marks(run_state, gestures, &diagram);
        let preview = gestures.draft.get().and_then(|edit| {
            let after = preview(run_state, &edit)?;
            marks.drafted = drafted(&diagram, &after, &edit);
            Some(after)
        });
        let measure = |text: &str, size: f64, is_bold| f64::from(measure(text, size as f32, is_bold));
        let is_ready = sheet.width > 0.0 && !diagram.lines.is_empty();
        Arc::new(if is_ready {
            Picture::of(preview.as_ref().unwrap_or(&diagram), sheet, &marks, &measure)
        } else {
            Picture::default()
        })
    });
    let id = move |part: &str| format!("{}stage-{part}", run_state.id_prefix);
    let pointer = move || match gestures.hovered.get() {
        Some(Target::Event(_)) => "on-event",
        Some(Target::Line(_)) if can_edit(run_state) && diagram.read().tools.between_lines.is_some() => "on-line",
        _ => "",
    };
    let summary = Memo::new(move |_| {
        diagram.read().events.iter().map(|event| &event.description[..]).collect::<Vec<_>>().join(" ")
    });
    let switch = Memo::new(move |_| diagram.read().switch.clone());
    let is_upright = Memo::new(move |_| picture.read().is_upright());
    view! {
        <section class="stage" aria-labelledby=id("heading")>
            <h2 id=id("heading") class="unseen">"Space-time diagram"</h2>
            <p id=id("summary") class="unseen">{summary}</p>
            <p id=id("help") class="unseen">{KEYS}</p>
            <div class="space-time" class:upright=is_upright node_ref=element>
                <svg
                    role="application"
                    tabindex="0"
                    aria-labelledby=id("heading")
                    aria-describedby=id("help")
                    class=pointer
                    class:editable=move || can_edit(run_state)
                    on:pointerdown=move |event| gestures.on_down(&event, &picture.get_untracked())
                    on:pointermove=move |event| gestures.on_move(&event, &picture.get_untracked())
                    on:pointerup=move |_| gestures.on_up()
                    on:pointercancel=move |_| gestures.cancel()
                    on:keydown=move |event| gestures.on_key(&event, is_upright.get_untracked())
                    on:blur=move |_| _ = gestures.cursor.try_set(None)
                >
                    <g class="drawn" aria-hidden="true">{move || shapes(&picture.read().shapes)}</g>
                </svg>
                <div class="on-sheet">
                    {move || switch.get().map(|switch| switch_view(run_state, switch))}
                    {actions(run_state, diagram, gestures, is_upright)}
                </div>
            </div>
        </section>
    }
    .into_any()
}

/// What the user and a lesson point at. Tracked.
fn marks(run_state: RunState, gestures: Gestures, diagram: &SpaceTime) -> Marks {
    let nodes = (0..diagram.lines.len()).map(NodeId::from_slot);
    let highlighted = nodes.filter(|node| is_marked(run_state, (*node).into())).collect();
    Marks { drafted: Vec::new(), source: gestures.source.get(), cursor: gestures.cursor.get(), highlighted }
}

/// The diagram as it would be after an edit.
fn preview(run_state: RunState, edit: &Edit) -> Option<SpaceTime> {
    let selection = run_state.selected_events.get_untracked();
    run_state.with_playback(|playback| space_time(with_edit(playback.session(), edit).ok()?.cluster(), selection))?
}

pub(super) fn shapes(shapes: &[Shape]) -> Vec<AnyView> {
    let draw = |shape: &Shape| match shape.clone() {
        Shape::Path { class, data } => view! { <path class=class d=data></path> }.into_any(),
        Shape::Text { class, x, y, mut text } => {
            // A figure's name is bold.
            let name: String =
                text.drain(..text.find(':').filter(|_| class.contains("lead")).map_or(0, |at| at + 1)).collect();
            // `dy` centres the text, because with `dominant-baseline`, WebKit and Firefox give the span a baseline of its own.
            view! { <text class=class x=format!("{x:.1}") y=format!("{y:.1}") dy="0.35em"><tspan class="strong">{name}</tspan>{text}</text> }.into_any()
        }
    };
    shapes.iter().map(draw).collect()
}

/// Replays the same diagram with another variant of the protocol.
fn switch_view(run_state: RunState, switch: Switch) -> AnyView {
    let buttons = switch.options.into_iter().enumerate().map(|(at, (name, system))| {
        let is_chosen = at == switch.chosen;
        let choose = move |_| {
            if !is_chosen {
                let system = system.clone();
                rerun_with(run_state, |scenario| Scenario { system, ..scenario.clone() });
            }
        };
        let is_off = move || !run_state.allows(Tool::Settings);
        view! { <button type="button" aria-pressed=is_chosen.to_string() disabled=is_off on:click=choose>{name}</button> }
    });
    view! { <div class="segmented" role="group" aria-label=switch.name>{buttons.collect_view()}</div> }.into_any()
}

/// The field for the selected event's name or amount.
fn field(run_state: RunState, diagram: Memo<Arc<SpaceTime>>, gestures: Gestures) -> impl IntoView {
    let shown: Memo<Option<(Field, String)>> = Memo::new(move |_| {
        diagram.track();
        let id = run_state
            .selected_events
            .read()
            .current
            .filter(|_| gestures.source.read().is_none() && is_free(run_state))?;
        gestures.ask(|editor| editor.field(id))
    });
    let which = Memo::new(move |_| shown.get().map(|(field, _)| field));
    let text = move || shown.try_get().flatten().map(|(_, text)| text).unwrap_or_default();
    move || {
        let field = which.get()?;
        let enter = move |event| {
            match field.edit(&event_target_value(&event)) {
                Ok(edit) => gestures.edit(Some(edit)),
                Err(problem) => run_state.main().notice.set(Some(format!("Nothing changed: {problem}"))),
            }
            event_target::<web_sys::HtmlInputElement>(&event).set_value(&untrack(text));
        };
        let input = view! {
            <input aria-label=field.label() placeholder=field.label() autocomplete="off" autocapitalize="off" prop:value=text on:change=enter />
        };
        Some(view! { <label>{matches!(field, Field::Amount(_)).then_some("$")} {input}</label> })
    }
}

/// The buttons for the selected point or event, or else a hint on how to begin.
fn actions(run_state: RunState, diagram: Memo<Arc<SpaceTime>>, gestures: Gestures, is_upright: Memo<bool>) -> AnyView {
    let offered: Memo<Vec<(&str, Edit)>> = Memo::new(move |_| {
        diagram.track();
        let (source, selected) = (gestures.source.get(), run_state.selected_events.read().current);
        let offered = gestures.ask(|editor| match (source, selected) {
            (Some(spot), _) => {
                let cut = (editor.diagram.tools.can_annotate && is_free(run_state))
                    .then(|| ("Cut here", editor.cut_at(spot)));
                Some([editor.act_at(spot)?].into_iter().chain(cut).collect())
            }
            (None, Some(id)) => {
                let moves =
                    [("Earlier", -NUDGE), ("Later", NUDGE)].map(|(name, by)| Some((name, editor.nudge(id, by)?)));
                Some(
                    moves
                        .into_iter()
                        .chain([editor.spot(Target::Event(id)).and(editor.removal(id))])
                        .flatten()
                        .collect(),
                )
            }
            (None, None) => None,
        });
        offered.filter(|_| can_edit(run_state)).unwrap_or_default()
    });
    let hint = move || {
        let hint = match (gestures.source.get(), is_upright.get()) {
            (Some(_), false) => "Select where the message arrives, or",
            (Some(_), true) => "Tap the receiver, or",
            (None, is_upright) => diagram.read().tools.hints[usize::from(is_upright)],
        };
        let is_due = can_edit(run_state) && (gestures.source.read().is_some() || offered.read().is_empty());
        is_due.then(|| view! { <span>{hint}</span> })
    };
    // The buttons keep the focus while only their edits change.
    let names = Memo::new(move |_| offered.read().iter().map(|(name, _)| *name).collect::<Vec<_>>());
    let button = move |(at, name): (usize, &'static str)| {
        let press = move |_| {
            let edit = offered.read_untracked().get(at).map(|(_, edit)| *edit);
            gestures.edit(edit);
        };
        view! { <button type="button" class="go quiet" on:click=press>{name}</button> }
    };
    view! { <p class="edits">{hint} {field(run_state, diagram, gestures)} {move || names.get().into_iter().enumerate().map(button).collect_view()}</p> }
        .into_any()
}
