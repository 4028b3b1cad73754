//! The hints that teach the gestures: two on the home page, and one for the tool that a lesson step points at. Each
//! disappears after its first use.

use leptos::prelude::*;
use netsplit_guide::story::Demo;
use netsplit_session::lesson::Tool;
use netsplit_view::facts::DisplayRole;
use netsplit_view::layout::{Layout, Point, Rect};
use netsplit_view::stage::LinkState;
use netsplit_view::stage::marks::{lowest_node, suggested_stroke};
use netsplit_view::stage::mechanisms::Mechanisms;

use super::gestures::Gestures;
use super::labels::Pill;
use super::layout_state::LayoutState;
use super::map::source_rect;
use super::mechanisms::visible_mechanisms;
use super::nodes::path;
use crate::ui::kit::prefs::is_touch_device;
use crate::ui::kit::text_width::{Ruler, measure};
use crate::ui::playground::run_state::RunState;

/// A stage that is lower than this has no room for the home page's hints, in pixels.
const MIN_STAGE_HEIGHT: f32 = 300.0;

/// How far one of the home page's hints may be pushed from what it points at, in pixels.
const MAX_SHIFT: f32 = 48.0;

/// A gesture that a hint teaches.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Hint {
    Cut,
    Move,
    /// Whatever a lesson step points at.
    Cue,
}

/// The hints that are on show.
#[derive(Default, PartialEq)]
pub(super) struct Hints {
    pills: Vec<Pill>,
    /// The room that the pills take.
    pub(super) rects: Vec<Rect>,
    /// The path data of the dashed arrow that suggests a stroke: its curve and its head.
    arrow: Option<(String, String)>,
}

/// The icon of a hint, its bold words and its plain ones.
type Words = (&'static str, &'static str, &'static str);

impl Hints {
    /// Draws the arrow and the pills.
    pub(super) fn view(&self) -> impl IntoView + use<> {
        let arrow = self.arrow.clone().map(|(curve, head)| {
            view! { <svg class="suggested-stroke">{path("dashes".to_owned(), curve)}{path(String::new(), head)}</svg> }
        });
        (arrow, self.pills.iter().cloned().map(Pill::view).collect_view())
    }

    /// Adds a hint within `reach` of `wish`, without its plain words if need be. Returns whether there was room.
    fn add(
        &mut self,
        layout: &Layout,
        taken: &[Rect],
        (wish, reach): (Point, f32),
        (icon, bold, plain): Words,
    ) -> bool {
        let (ruler, padding) = if layout.is_tall { (Ruler(12.0), 37.0) } else { (Ruler(13.0), 44.0) };
        let taken = [taken, &self.rects].concat();
        let place = |plain: &'static str| {
            let width = padding + ruler.bold_width(bold) + ruler.plain_width(plain);
            Some((layout.hint_rect(wish, reach, (width, 28.0), &taken)?, plain))
        };
        let Some((rect, plain)) = place(plain).or_else(|| place("")) else { return false };
        let (bold, plain) = (bold.to_owned(), plain.to_owned());
        self.pills.push(Pill { at: rect.centre(), class: "gesture-hint", icon, bold, plain });
        self.rects.push(rect);
        true
    }

    /// Adds the suggested stroke, with a hint at one of its ends.
    fn add_stroke(&mut self, layout: &Layout, taken: &[Rect]) {
        let Some([from, by, to]) = suggested_stroke(layout) else { return };
        let (wish, words) = match layout.is_tall {
            true if layout.is_upright => (from.plus(Point::new(40.0, -8.0)), ("knife", "Swipe to cut", "")),
            true => (
                to.plus(Point::new(-36.0, 14.0)),
                ("knife", if is_touch_device() { "Swipe to cut" } else { "Drag to cut" }, ""),
            ),
            false => (from.plus(Point::new(-60.0, -18.0)), ("knife", "Drag across links", "to cut them")),
        };
        if self.add(layout, taken, (wish, MAX_SHIFT), words) {
            let curve = format!("M{} {}Q{} {} {} {}", from.x, from.y, by.x, by.y, to.x, to.y);
            let head = if layout.is_tall { String::new() } else { format!("M{} {}l5 12 9-10", to.x - 6.0, to.y - 7.0) };
            self.arrow = Some((curve, head));
        }
    }

    /// Adds the hint "Drag a node" beside the lowest node, or in the upper right corner of a narrow stage.
    fn add_drag_hint(&mut self, layout: &Layout, taken: &[Rect]) {
        let Some(node) = lowest_node(layout) else { return };
        let (wish, plain) = match layout.is_tall {
            true => (Point::new(layout.size.width - 60.0, 24.0), ""),
            false => (node.centre.plus(Point::new(node.radius + 114.0, 30.0)), "to move it"),
        };
        self.add(layout, taken, (wish, MAX_SHIFT), ("drag", "Drag a node", plain));
    }
}

/// The hints that are due and have room. Everything else on the stage takes precedence.
pub(super) fn due_hints(run_state: RunState, placing: LayoutState, gestures: Gestures) -> Memo<Hints> {
    Effect::new(move |_| {
        run_state.guided.cued_tool.track();
        gestures.used_hints.update(|used| used.retain(|hint| *hint != Hint::Cue));
    });
    // A hint must not compete with what the stage is explaining.
    let is_calm = Memo::new(move |_| {
        let frame = run_state.frame.read();
        let is_demo = run_state.with_playback(|playback| Demo::of(playback.session().scenario()).is_some());
        run_state.is_home.get()
            && is_demo != Some(true)
            && frame.map.is_none()
            && frame.mechanisms.phenomenon().is_none()
            && !frame.mechanisms.is_for_one_instant()
            && frame.nodes.iter().all(|node| node.role != DisplayRole::Down)
            && frame.mechanisms.logs.is_empty()
            && frame.links.iter().all(|link| link.state == LinkState::Up)
    });
    // Read only while a hint is due, so it is computed only then.
    let mechanisms = Memo::new(move |_| visible_mechanisms(run_state));
    Memo::new(move |_| {
        let (layout, used, mut hints) = (placing.layout.read(), gestures.used_hints.read(), Hints::default());
        let is_due = |hint: Hint| is_calm.get() && layout.size.height >= MIN_STAGE_HEIGHT && !used.contains(&hint);
        let cue = run_state.guided.cued_tool.get().filter(|_| !used.contains(&Hint::Cue));
        let cue = cue.and_then(|tool| cue_words(&layout, tool));
        if cue.is_none() && !is_due(Hint::Cut) && !is_due(Hint::Move) {
            return hints;
        }
        let mut taken = covered_rects(&mechanisms.read(), &layout);
        taken.extend(source_rect(&layout));
        if is_due(Hint::Cut) {
            hints.add_stroke(&layout, &taken);
        }
        if is_due(Hint::Move) {
            hints.add_drag_hint(&layout, &taken);
        }
        // A phone has no line under the headline to say what the numbers are.
        if layout.is_upright && run_state.frame.read().has_counter && is_due(Hint::Cut) {
            hints.add(
                &layout,
                &taken,
                (Point::new(0.0, layout.size.height), f32::MAX),
                ("", "Replicas", "of a counter"),
            );
        }
        if let Some(words) = cue {
            // Tallies take the top of the stage, and the names of the sides its bottom corners.
            hints.add(&layout, &taken, (Point::new(0.38 * layout.size.width, layout.size.height), f32::MAX), words);
        }
        hints
    })
}

/// The room that the mechanisms take on the stage.
pub(super) fn covered_rects(shown: &Mechanisms, layout: &Layout) -> Vec<Rect> {
    let seam_top = shown.merge.as_ref().and_then(|card| layout.torn_into(&card.former_sides).tear_top());
    shown.place(layout, seam_top, &measure).iter().map(|placed| placed.0).collect()
}

/// The hint for the tool that a lesson points at, if that tool is on the stage.
fn cue_words(layout: &Layout, tool: Tool) -> Option<Words> {
    let pick = |mouse, finger| if is_touch_device() { finger } else { mouse };
    Some(match tool {
        Tool::Knife => ("knife", pick("Drag across links", "Swipe across links"), "to cut them"),
        Tool::Links => ("knife", pick("Click a link", "Tap a link"), "to cut or heal it"),
        Tool::LinkSettings if layout.map.is_some() => ("drag", "Drag a node", "to move it"),
        Tool::LinkSettings => ("menu", pick("Right-click a link", "Hold a link"), "for its settings"),
        Tool::Crash | Tool::Restart | Tool::Pause | Tool::Isolate | Tool::Read | Tool::Write => {
            ("menu", pick("Click a node", "Tap a node"), "for its actions")
        }
        _ => return None,
    })
}
