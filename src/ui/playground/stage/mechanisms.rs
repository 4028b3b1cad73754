//! Draws the mechanisms above the stage: tallies, tags, logs, stamps, merge cards and the sides' notes. The view model
//! decides what is shown and where.

mod merge_card;
mod step_down;

use leptos::prelude::*;
use netsplit_guide::lessons::ledger::healed_partition;
use netsplit_guide::story;
use netsplit_session::lesson::Panel;
use netsplit_view::facts::{RivalryKind, SeenBy};
use netsplit_view::layout::{Layout, Rect};
use netsplit_view::stage::mechanisms::{self, LogCell, Overlay};

use super::layout_state::LayoutState;
use crate::ui::kit::icon::Icon;
use crate::ui::kit::text_width::measure;
use crate::ui::playground::boards::phase_board::shown_phase_board;
use crate::ui::playground::embedded::is_embedded;
use crate::ui::playground::run_state::{RunState, use_run_state};

/// The mechanisms that are on show. Screen readers get them as sentences.
#[component]
pub(crate) fn Mechanisms() -> impl IntoView {
    let (run_state, placing) = (use_run_state(), expect_context::<LayoutState>());
    let shown = Memo::new(move |_| visible_mechanisms(run_state));
    // Both of two compared runs show where their partition was, also the one that has nothing to merge. So does a
    // run that has paused for what a heal has caused.
    let healed_sides = Memo::new(move |_| {
        let is_compared = run_state.main().comparison.read().is_some() && run_state.seen_by.get() == SeenBy::Observer;
        (is_compared || shown.read().is_for_one_instant()).then(|| run_state.frame.track())?;
        run_state.with_playback(healed_partition).flatten().map(|(_, sides)| sides)
    });
    let content = move || {
        let (shown, healed_sides) = (shown.read(), healed_sides.get());
        if *shown == mechanisms::Mechanisms::default() && healed_sides.is_none() {
            return None;
        }
        let layout = placing.layout.read();
        let sides = Some(shown.former_sides()).filter(|sides| !sides.is_empty());
        let torn = sides.map(|sides| layout.torn_into(sides));
        let seam = torn.as_ref().map(Layout::tear_path).or_else(|| Some(layout.torn_into(&healed_sides?).tear_path()));
        // On a tall stage, the seam ends above the cards.
        let cards = layout.clients.iter().filter(|_| layout.is_tall && !layout.is_upright);
        let seam_end = format!("{:.0}", cards.map(|client| client.card.y).fold(layout.size.height, f32::min).max(0.0));
        let mut placed = shown.place(&layout, torn.and_then(|torn| torn.tear_top()), &measure);
        if let Some((rect, Overlay::Merge(card, place))) = placed.first_mut()
            && has_timeline_below(run_state, &layout)
            && let Some(below) = card.place_below(*place, &layout, &measure)
        {
            (*rect, *place) = below;
        }
        let overlays: Vec<AnyView> = placed.iter().map(|(rect, overlay)| overlay_view(*rect, overlay)).collect();
        Some(view! {
            <p class="unseen">{run_state.reword(&shown.summary())}</p>
            <div aria-hidden="true"><svg class="healed-seam" height=seam_end><path d=seam /></svg>{overlays}</div>
        })
    };
    // The style sheets draw a merge and a step-down as functions of the time for which the clock has held.
    let held = move || run_state.held_for.get().map(|seconds| format!("{seconds:.3}"));
    view! { <div class="mechanisms" style=("--held", held)>{content}</div> }
}

/// Whether this is the playground on a tall phone, whose timeline can make way for a card. `small-windows.css` has the same sizes.
fn has_timeline_below(run_state: RunState, layout: &Layout) -> bool {
    let phone = window().match_media("(max-width: 47.99rem) and (min-height: 47rem)");
    let is_alone = run_state.is_home.get() && !is_embedded() && run_state.main().comparison.read().is_none();
    layout.is_upright && is_alone && phone.ok().flatten().is_some_and(|query| query.matches())
}

/// The frame's mechanisms, without any that would answer an open question, or the logs that a board shows.
pub(super) fn visible_mechanisms(run_state: RunState) -> mechanisms::Mechanisms {
    let frame = run_state.frame.read();
    let mut shown = match run_state.hides_after() {
        _ if run_state.guided.hides_outcomes.get() => mechanisms::Mechanisms::default(),
        Some(_) => mechanisms::Mechanisms::before_prediction(&frame),
        None => frame.mechanisms.clone(),
    };
    shown.logs = match run_state.guided.panels.read().contains(&Panel::Logs) {
        _ if shown_phase_board(run_state).is_some() => Vec::new(),
        true => {
            run_state.with_playback(|playback| mechanisms::logs_without_board(playback, &frame)).unwrap_or_default()
        }
        false => frame.mechanisms.logs.clone(),
    };
    // A slide of the playground has one point: which side answers. The roles and the sides' notes make it.
    let is_home = || run_state.scenario().is_some_and(|scenario| story::is_home(&scenario.id));
    if !frame.sides.is_empty() && !frame.has_counter && is_embedded() && is_home() {
        (shown.tallies, shown.tags, shown.logs) = Default::default();
        shown.rivalry.take_if(|rivalry| rivalry.kind == RivalryKind::Zombie);
    }
    shown
}

/// An element that holds others.
fn group(class: &str, children: Vec<AnyView>) -> AnyView {
    let class = class.to_owned();
    view! { <div class=class>{children}</div> }.into_any()
}

/// An element that holds a text.
fn text(class: &str, text: &str) -> AnyView {
    let (class, text) = (class.to_owned(), text.to_owned());
    view! { <span class=class>{text}</span> }.into_any()
}

fn icon(name: &'static str) -> AnyView {
    view! { <Icon name=name /> }.into_any()
}

/// An element at a place on the stage.
fn pinned(rect: Rect, class: String, children: Vec<AnyView>) -> AnyView {
    let [left, top, width, height] = [rect.x, rect.y, rect.width, rect.height].map(|length| format!("{length:.0}px"));
    view! { <div class=class style:left=left style:top=top style:width=width style:height=height>{children}</div> }
        .into_any()
}

/// Draws one overlay in its place.
fn overlay_view(rect: Rect, overlay: &Overlay<'_>) -> AnyView {
    let (class, children) = match *overlay {
        Overlay::Merge(card, place) => merge_card::card(card, place, rect),
        Overlay::Side(ref title, ref detail, tone) => {
            let form = if detail.is_empty() { " small" } else { "" };
            (format!("side-tally {}{form}", tone.class()), vec![text("strong", title), text("detail", detail)])
        }
        Overlay::Logs(step, logs) => step_down::logs(step, logs),
        Overlay::Term(step, from, to) => {
            (step_down::class("step-down-term second", step), step_down::term(step.term, rect, from, to))
        }
        Overlay::Crown(step) => (step_down::class("step-down-crown", step), vec![icon("crown")]),
        Overlay::Stamp(name, reason, is_bad) => {
            let class = format!(
                "rivalry-stamp{}{}",
                if is_bad { " split" } else { "" },
                if reason.is_empty() { " small" } else { "" }
            );
            (class, vec![text("strong", name), text("detail", &use_run_state().reword(reason))])
        }
        Overlay::Log(log) => ("node-log".to_owned(), log.entries.iter().map(log_cell).collect()),
        Overlay::Tag(tag) => {
            let class = tag.hue.map_or_else(|| "node-tag".to_owned(), |hue| format!("node-tag was {}", hue.class()));
            (class, vec![text("", tag.text), text("strong", &tag.strong)])
        }
        Overlay::Note(note, strong, plain) => {
            let lines = if rect.height > 24.0 { " stacked" } else { "" };
            (format!("side-note {}{lines}", note.hue.class()), vec![text("strong", strong), text("", plain)])
        }
        Overlay::Healed(Some(number)) => {
            ("node-tag healed".to_owned(), vec![text("move", &number.to_string()), text("strong", "Healed")])
        }
        Overlay::Healed(None) => ("node-tag healed".to_owned(), vec![icon("join"), text("", "Healed")]),
    };
    pinned(rect, class, children)
}

/// Renders one log entry with its term, marked if it is uncommitted.
fn log_cell(cell: &LogCell) -> AnyView {
    let long = if cell.is_wide() { " long" } else { "" };
    let class = format!("{}{long}{}", cell.hue.class(), if cell.is_committed { "" } else { " uncommitted" });
    group(&class, vec![text("strong", &cell.text), text("", &cell.term_label())])
}
