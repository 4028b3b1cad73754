//! The pills on the stage, as HTML because their width depends on their words: roles above nodes, the name of the link
//! under the pointer, the count of cut links on a tear, and the button that opens the selection's menu.

use leptos::prelude::*;
use netsplit_session::lesson::{Panel, Tool};
use netsplit_view::layout::{PillForm, Point, Rect, Tear};
use netsplit_view::stage::NodeFrame;
use netsplit_view::stage::map::format_whole_ms;
use netsplit_view::stage::marks::{RolePill, role_pills};
use netsplit_view::stage::network_edits::{heal_between, is_broken};
use netsplit_view::text::describe::list;

use super::gestures::Gestures;
use super::hints::Hints;
use super::layout_state::LayoutState;
use crate::ui::kit::icon::Icon;
use crate::ui::kit::text_width::Ruler;
use crate::ui::playground::context_menu::endpoint_name;
use crate::ui::playground::run_state::{RunState, Selected, use_run_state};

/// A pill with an icon, bold words and plain words, each of which may be empty.
#[derive(Clone, PartialEq)]
pub(super) struct Pill {
    /// Its centre. The style sheet keeps it within the stage.
    pub(super) at: Point,
    pub(super) class: &'static str,
    pub(super) icon: &'static str,
    pub(super) bold: String,
    pub(super) plain: String,
}

impl Pill {
    /// Draws the pill.
    pub(super) fn view(self) -> impl IntoView + use<> {
        let Self { at, class, icon, bold, plain } = self;
        let form = if bold.is_empty() && plain.is_empty() { " icon-only" } else { "" };
        view! {
            <span class=format!("pin {class}{form}") style=("--x", format!("{:.1}px", at.x)) style=("--y", format!("{:.1}px", at.y))>
                {(!icon.is_empty()).then(|| view! { <Icon name=icon /> })}
                <b>{bold}</b>
                <span>{plain}</span>
            </span>
        }
    }
}

/// The overlay with all pills.
#[component]
pub(super) fn Labels(hints: Memo<Hints>) -> impl IntoView {
    let (run_state, placing, gestures) =
        (use_run_state(), expect_context::<LayoutState>(), expect_context::<Gestures>());
    let roles = Memo::new(move |_| {
        let has_primary =
            run_state.tracked_scenario().is_some_and(|scenario| scenario.system.capabilities().has_primary());
        // Only a lease changes between events.
        let now = if has_primary { run_state.status.read().time } else { run_state.status.read_untracked().time };
        let frame = run_state.frame.read();
        let pills = role_pills(&frame, has_primary, run_state.guided.panels.read().contains(&Panel::Terms), now);
        let untaught = run_state.main().guided.untaught.get();
        (pills.into_iter().filter_map(|pill| untaught.pill(pill)).collect::<Vec<_>>(), frame.terms)
    });
    let role_views = move || {
        let layout = placing.layout.read();
        let pill = |role: &RolePill| {
            let (place, (_, icon, class)) = (layout.role(role.node)?, role.mark.look());
            let bold =
                roles.read().1.reword(if place.form == PillForm::Icon && !icon.is_empty() { "" } else { &role.name });
            let plain = if place.form == PillForm::Full { role.detail.clone() } else { String::new() };
            // The layout leaves room for the widest words, so these may fit nearer to the middle of the disc.
            let spare =
                (place.rect.width - 42.0 - Ruler(12.0).bold_width(&bold) - Ruler(12.0).plain_width(&plain)) / 2.0;
            let at = Rect::around(place.rect.centre(), 2.0 * spare.max(0.0), 0.0).clamp(layout.node(role.node)?.centre);
            Some(Pill { at, class, icon, bold, plain }.view())
        };
        roles.read().0.iter().filter_map(pill).collect_view()
    };
    let queues = Memo::new(move |_| queue_pills(run_state, placing));
    let hovered = Memo::new(move |_| hovered_link_pill(run_state, gestures));
    let tears = move || {
        let layout = placing.layout.read();
        let tears = layout.tears.iter().filter(|_| layout.is_crowded());
        tears.map(|tear| tear_button(run_state, gestures, tear)).collect_view()
    };
    view! {
        <div class="stage-labels">
            <div aria-hidden="true">{move || hints.read().view()} {role_views} {move || queues.get().into_iter().map(Pill::view).collect_view()} {move || hovered.get().map(Pill::view)}</div>
            {tears}
            {move || actions_button(run_state, placing, gestures)}
        </div>
    }
}

/// A pill under each node that has a queue. It gets one more square each time the queue grows fourfold.
fn queue_pills(run_state: RunState, placing: LayoutState) -> Vec<Pill> {
    let pill = |node: &NodeFrame| {
        let layout = placing.layout.read();
        let place = layout.node(node.id)?;
        let at = place.centre.plus(Point::new(0.0, place.radius + 13.0));
        let squares = if place.radius < 30.0 { 0 } else { node.queued.ilog(4).min(4) as usize };
        Some(Pill {
            at,
            class: "role minor queue",
            icon: "",
            bold: format!("{} queued", node.queued),
            plain: "▪".repeat(squares),
        })
    };
    run_state.frame.read().nodes.iter().filter(|node| node.queued > 0).filter_map(pill).collect()
}

/// The pill that says what a click on the link under the pointer would do.
fn hovered_link_pill(run_state: RunState, gestures: Gestures) -> Option<Pill> {
    let Selected::Link(from, to) = gestures.hovered_link.get()? else { return None };
    let frame = run_state.frame.read();
    let (icon, verb) = match is_broken(&frame, from, to) {
        _ if !run_state.allows(Tool::Links) => ("", "Link"),
        true => ("join", "Heal"),
        false => ("knife", "Cut"),
    };
    let bold = format!("{verb} {}–{}", endpoint_name(&frame, from), endpoint_name(&frame, to));
    let at = gestures.pointer.get().minus(Point::new(0.0, 24.0));
    let trip = frame.map.as_ref().and_then(|map| map.round_trips.between(from, to));
    let plain = trip.map(|trip| format!("{} round trip", format_whole_ms(trip))).unwrap_or_default();
    Some(Pill { at, class: "role link-name", icon, bold, plain })
}

/// A button that is drawn as a pill. `name` is its accessible name.
fn pill_button(pill: Pill, name: String, tabindex: i32, action: Box<dyn Fn() + Send>) -> impl IntoView {
    view! { <button type="button" aria-label=name tabindex=tabindex on:click=move |_| action()>{pill.view()}</button> }
}

/// The count of the links that are cut along a tear. A click heals them.
fn tear_button(run_state: RunState, gestures: Gestures, tear: &Tear) -> impl IntoView + use<> {
    let (sides, count) = (tear.sides, tear.cut_links);
    let words = if count == 1 { "link cut" } else { "links cut" };
    let name = format!("{count} {words} from {} to {}. Heal", list(sides[0].iter()), list(sides[1].iter()));
    // With the space, the visible words are part of the name, as speech input needs.
    let pill =
        Pill { at: tear.middle, class: "tear", icon: "join", bold: count.to_string(), plain: format!(" {words}") };
    let heal = move || gestures.apply(&heal_between(&run_state.frame.get_untracked(), sides));
    pill_button(pill, name, 0, Box::new(heal))
}

/// The button beside the selected node that opens its menu. The keyboard has Enter for that, so it is no tab stop.
fn actions_button(run_state: RunState, placing: LayoutState, gestures: Gestures) -> Option<impl IntoView + use<>> {
    let Selected::Node(node) = run_state.selected.get().filter(|_| !gestures.opens_menu_at_once())? else {
        return None;
    };
    let layout = placing.layout.read();
    let place = layout.node(node)?;
    // On the outer side, where it covers no links.
    let outwards = (place.centre.x - layout.size.width / 2.0).signum();
    let at = match place.is_card {
        true => Point::new(place.outline.x + 22.0, place.outline.y - 4.0),
        false => place.centre.plus(Point::new(outwards * (place.ring_radius() + 15.0), 0.0)),
    };
    let pill = Pill { at, class: "actions", icon: "", bold: "…".to_owned(), plain: String::new() };
    let name = format!("Actions for {node}");
    Some(pill_button(pill, name, -1, Box::new(move || gestures.open_menu(Selected::Node(node)))))
}
