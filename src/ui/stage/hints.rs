//! The hints that teach the gestures: two on the home page, and one for the tool that a lesson step points at. Each
//! disappears after its first use.

use leptos::prelude::*;
use netsplit_session::lesson::Tool;
use netsplit_view::layout::{Layout, Point};
use netsplit_view::marks::{lowest_node, suggested_stroke};
use netsplit_view::stage::LinkState;

use super::gestures::Gestures;
use super::labels::Pill;
use super::layout_state::LayoutState;
use super::nodes::path;
use crate::ui::embed::is_touch_device;
use crate::ui::run_state::RunState;

/// A stage that is lower than this has no room for the home page's hints, in pixels.
const MIN_STAGE_HEIGHT: f32 = 300.0;

/// A gesture that a hint teaches.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Hint {
    Cut,
    Move,
    /// Whatever a lesson step points at.
    Cue,
}

/// The hints that are due, with the dashed arrow that suggests a stroke.
pub(super) fn hints(run_state: RunState, placing: LayoutState, gestures: Gestures) -> impl IntoView {
    Effect::new(move |_| {
        run_state.guided.cued_tool.track();
        gestures.used_hints.update(|used| used.retain(|hint| *hint != Hint::Cue));
    });
    // A hint must not compete with what the stage is explaining.
    let is_calm = Memo::new(move |_| {
        let frame = run_state.frame.read();
        run_state.is_home.get()
            && frame.map.is_none()
            && frame.mechanisms.phenomenon().is_none()
            && frame.links.iter().all(|link| link.state == LinkState::Up)
    });
    move || {
        let (layout, used) = (placing.layout.read(), gestures.used_hints.read());
        let is_due = |hint: Hint| is_calm.get() && layout.size.height >= MIN_STAGE_HEIGHT && !used.contains(&hint);
        let stroke = suggested_stroke(&layout).filter(|_| is_due(Hint::Cut));
        let cue = run_state.guided.cued_tool.get().filter(|_| !used.contains(&Hint::Cue));
        let pills = [
            stroke.map(|stroke| cut_hint(&layout, stroke)),
            move_hint(&layout).filter(|_| is_due(Hint::Move)),
            cue.and_then(|tool| cue_hint(&layout, tool)),
        ];
        let arrow = stroke.map(|[from, by, to]| {
            let curve = format!("M{} {}Q{} {} {} {}", from.x, from.y, by.x, by.y, to.x, to.y);
            let head = if layout.is_tall { String::new() } else { format!("M{} {}l5 12 9-10", to.x - 6.0, to.y - 7.0) };
            view! { <svg class="suggested-stroke">{path("dashes".to_owned(), curve)}{path(String::new(), head)}</svg> }
        });
        (arrow, pills.into_iter().flatten().map(Pill::view).collect_view())
    }
}

/// A hint with its centre at `at`.
fn pill(at: Point, icon: &'static str, bold: &str, plain: &str) -> Pill {
    Pill { at, class: "gesture-hint", icon, bold: bold.to_owned(), plain: plain.to_owned() }
}

/// The hint at one end of the suggested stroke.
fn cut_hint(layout: &Layout, [from, _, to]: [Point; 3]) -> Pill {
    match layout.is_tall {
        true => pill(to.plus(Point::new(-36.0, 14.0)), "knife", "Swipe to cut", ""),
        false => pill(from.plus(Point::new(-60.0, -18.0)), "knife", "Drag across links", "to cut them"),
    }
}

/// The hint beside the lowest node, or in the upper right corner of a narrow stage.
fn move_hint(layout: &Layout) -> Option<Pill> {
    let node = lowest_node(layout)?;
    Some(match layout.is_tall {
        true => pill(Point::new(layout.size.width, 24.0), "drag", "Drag a node", ""),
        false => pill(node.centre.plus(Point::new(node.radius + 114.0, 30.0)), "drag", "Drag a node", "to move it"),
    })
}

/// The hint for the tool that a lesson points at, if that tool is on the stage.
fn cue_hint(layout: &Layout, tool: Tool) -> Option<Pill> {
    let pick = |mouse, finger| if is_touch_device() { finger } else { mouse };
    let (icon, bold, plain) = match tool {
        Tool::Knife => ("knife", pick("Drag across links", "Swipe across links"), "to cut them"),
        Tool::Links => ("knife", pick("Click a link", "Tap a link"), "to cut or heal it"),
        Tool::LinkSettings if layout.map.is_some() => ("drag", "Drag a node", "to move it"),
        Tool::LinkSettings => ("menu", pick("Right-click a link", "Hold a link"), "for its settings"),
        Tool::Crash | Tool::Restart | Tool::Pause | Tool::Isolate | Tool::Read | Tool::Write => {
            ("menu", pick("Click a node", "Tap a node"), "for its actions")
        }
        _ => return None,
    };
    // Tallies take the top of the stage, and the names of the sides its bottom corners.
    let room = layout.free_rect(Point::new(0.38 * layout.size.width, layout.size.height), (270.0, 28.0), &[])?;
    Some(pill(room.centre(), icon, bold, plain))
}
