//! The nodes, each drawn as a disc with its value and its name inside. Each is a button; this file doesn't know what
//! pressing it does. The pills above them are in `labels`.

use leptos::prelude::*;
use netsplit_sim::base::NodeId;
use netsplit_view::facts::Hue;
use netsplit_view::stage::DiscContent;
use netsplit_view::stage::disc_text::{DiscLine, DiscRoom, MIN_FONT_SIZE, SPLIT_WIDTH};

use super::gestures::Gestures;
use super::layout_state::LayoutState;
use crate::ui::kit::text_width::measure;
use crate::ui::playground::run_state::{RunState, Selected, use_run_state};
use crate::ui::playground::stage::highlights::is_marked;

/// In how many steps a disc's colour comes and goes. Each repaints the whole stage.
const FLASH_STEPS: f32 = 8.0;

/// Draws all nodes of the cluster diagram.
#[component]
pub(super) fn Nodes() -> impl IntoView {
    let run_state = use_run_state();
    let ids = Memo::new(move |_| run_state.frame.read().nodes.iter().map(|node| node.id).collect::<Vec<NodeId>>());
    view! {
        <g role="list" aria-label="Nodes">
            <For each=move || ids.get() key=|id| *id children=|id| view! { <Node id /> } />
        </g>
    }
}

/// Everything that is drawn of a node, apart from its position.
#[derive(Clone, Default, PartialEq)]
struct NodeLook {
    class: String,
    accessible_name: String,
    disc: DiscContent,
    radius: f32,
    ring_radius: f32,
    shows_name: bool,
    /// The siblings of a counter, which each get a half of the disc.
    siblings: Option<[(f32, DiscLine); 2]>,
    /// Whether a role pill would hide selection brackets at the top of the disc.
    has_pill: bool,
    /// Its width and height, if it is a card. `node_cards` draws those.
    card: Option<(f32, f32)>,
}

/// Draws one node as a focusable button.
#[component]
fn Node(id: NodeId) -> impl IntoView {
    let (run_state, placing, gestures) =
        (use_run_state(), expect_context::<LayoutState>(), expect_context::<Gestures>());
    let look = Memo::new(move |_| look_of(run_state, placing, gestures, id).unwrap_or_default());
    // Values change far more often than anything else, so a new one only replaces the text.
    let outline = Memo::new(move |_| look.with(|it| (it.radius, it.ring_radius, it.has_pill, it.disc.merged_hues)));
    let card = Memo::new(move |_| look.read().card);
    let halves = Memo::new(move |_| {
        look.with(|it| Some((it.siblings.as_ref()?.each_ref().map(|half| half.1.item.hue), it.radius)))
    });
    let lines = Memo::new(move |_| texts(id, &look.read()));
    let line_count = Memo::new(move |_| lines.read().len());
    let change = Memo::new(move |_| run_state.changed_values.read().iter().find(|it| it.node == id).copied());
    // Digits that have rolled in need no further updates while the colour fades.
    let rolled = Memo::new(move |_| change.get().map(|it| it.rolled).filter(|rolled| *rolled < 1.0));
    let flash = Memo::new(move |_| {
        change.get().filter(|it| it.flash > 0.0).map(|it| (it.hue, (FLASH_STEPS * it.flash).ceil() / FLASH_STEPS))
    });
    let text_class = move || match flash.get() {
        Some((hue, strength)) if strength > 0.5 => format!("holds flashing {}", hue.class()),
        _ => "holds".to_owned(),
    };
    let at = move || {
        placing.layout.read().node(id).map(|place| format!("translate({:.1} {:.1})", place.centre.x, place.centre.y))
    };
    view! {
        <g role="listitem" class=move || look.read().class.clone() data-node=id.to_string()>
            <g
                id=format!("{}node-{id}", run_state.id_prefix)
                role="button"
                aria-haspopup="menu"
                aria-expanded=move || if gestures.has_menu(Selected::Node(id)) { "true" } else { "false" }
                aria-label=move || look.read().accessible_name.clone()
                tabindex=move || if gestures.is_tab_stop(Selected::Node(id)) { "0" } else { "-1" }
                transform=at
                on:focus=move |_| gestures.focus(Selected::Node(id))
                on:click=move |event| gestures.click(Selected::Node(id), &event)
            >
                {move || card.get().map_or_else(|| shapes(outline.get()).into_any(), card_shapes)}
                {move || halves.get().map(|(hues, radius)| split_disc(hues, radius))}
                <circle
                    class=move || format!("flash {}", flash.get().map_or("", |(hue, _)| hue.class()))
                    r=move || flash.get().map_or(0.0, |_| outline.get().0)
                    opacity=move || flash.get().map_or(0.0, |(_, strength)| strength)
                ></circle>
            </g>
            // Visible text is outside of the button, which has an accessible name of its own.
            <g class=text_class aria-hidden="true" transform=at style=("--rolled", move || format!("{:.2}", rolled.get().unwrap_or(1.0)))>
                {move || (0..line_count.get()).map(|at| text_view(lines, at)).collect_view()}
            </g>
        </g>
    }
}

/// How a node looks now. Tracked.
fn look_of(run_state: RunState, placing: LayoutState, gestures: Gestures, id: NodeId) -> Option<NodeLook> {
    let (frame, layout) = (run_state.frame.read(), placing.layout.read());
    let (node, place) = (frame.node(id)?, layout.node(id)?);
    let mut disc = node.disc.clone();
    let is_hollow = layout.text_areas.iter().any(|(nodes, _)| nodes.contains(id));
    let room = DiscRoom { radius: place.radius, shows_name: true, width_of: &|text, size| measure(text, size, true) };
    let siblings = frame.has_counter.then(|| room.halves(&disc)).flatten();
    let mut class = format!("node {} {}", node.role.class(), disc.hue.class());
    for (is_so, name) in [
        (!disc.is_committed && !disc.items.is_empty(), " open"),
        (disc.items.is_empty(), " bare"),
        (disc.items.is_empty() && node.key_state.as_ref().is_some_and(|it| it.replica_rank.is_none()), " no-replica"),
        (disc.items.len() > 1 && siblings.is_none(), " several"),
        (siblings.is_some(), " split"),
        (disc.merged_hues.is_some(), " merged"),
        (is_hollow, " hollow"),
        (node.countdown.is_some() && frame.map.is_none() && !layout.is_crowded(), " timed"),
        (node.is_hidden, " dim"),
        (node.is_paused, " frozen"),
        (node.is_removed, " removed"),
        (gestures.is_holding(id), " lifted"),
        (run_state.selected.get() == Some(Selected::Node(id)), " selected"),
        (is_marked(run_state, id.into()), " marked"),
    ] {
        class += if is_so { name } else { "" };
    }
    // The canvas draws those.
    disc.pending = None;
    if is_hollow {
        (disc.items, disc.overflow_count) = (Vec::new(), 0);
    }
    Some(NodeLook {
        class,
        accessible_name: node.accessible_name.clone(),
        disc,
        siblings,
        radius: place.radius,
        ring_radius: place.ring_radius(),
        shows_name: !layout.is_small(),
        card: place.is_card.then_some((place.outline.width, place.outline.height)),
        has_pill: layout.role(id).is_some_and(|pill| pill.rect.width > place.radius),
    })
}

/// An SVG path with CSS classes.
pub(super) fn path(class: String, data: String) -> impl IntoView {
    view! { <path class=class d=data></path> }
}

/// A node's shapes from back to front. The style sheet hides those that its state doesn't call for.
fn shapes((radius, ring, has_pill, merged_hues): (f32, f32, bool, Option<(Hue, Hue)>)) -> impl IntoView {
    let circle = |class: &'static str, radius: f32| view! { <circle class=class r=radius></circle> };
    let (corner, arm) = (ring + 2.0, (0.32 * radius).round());
    let top = if has_pill { radius - 8.0 } else { corner };
    let brackets = [(1.0, 1.0, corner), (1.0, -1.0, top), (-1.0, 1.0, corner), (-1.0, -1.0, top)]
        .map(|(x, y, far): (f32, f32, f32)| format!("M{} {}v{}h{}", x * corner, y * (far - arm), y * arm, -x * arm));
    let half = |(hue, sweep): (Hue, u8)| {
        path(format!("half {}", hue.class()), format!("M0 -{radius}A{radius} {radius} 0 0 {sweep} 0 {radius}"))
    };
    let halves = merged_hues.into_iter().flat_map(|(left, right)| [(left, 0), (right, 1)]);
    view! {
        {circle("spotlight", ring + 7.0)}
        {[("hit", ring.max(22.0)), ("ring", ring + 5.0), ("ring-gap", ring + 2.5), ("margin", ring + 3.0), ("disc", radius)]
            .into_iter().map(|(class, radius)| circle(class, radius)).collect_view()}
        {halves.map(half).collect_view()}
        {path("selection".to_owned(), brackets.concat())}
    }
}

/// What can be pressed of a card, and its focus ring.
fn card_shapes((width, height): (f32, f32)) -> AnyView {
    let shape = |(class, margin): (&str, f32)| {
        let (x, y) = (width / 2.0 + margin, height / 2.0 + margin);
        path(class.to_owned(), format!("M-{x} -{y}H{x}V{y}H-{x}Z"))
    };
    [("hit", 0.0), ("ring", 5.0), ("ring-gap", 2.5)].into_iter().map(shape).collect_view().into_any()
}

/// A disc that is widened into two halves, one in the colour of each sibling.
fn split_disc(hues: [Hue; 2], radius: f32) -> AnyView {
    let straight = (SPLIT_WIDTH - 1.0) * radius;
    let half = |(hue, way): (Hue, f32)| {
        let (x, sweep) = (way * straight, u8::from(way > 0.0));
        path(
            format!("sibling {}", hue.class()),
            format!("M{way} -{radius}H{x}A{radius} {radius} 0 0 {sweep} {x} {radius}H{way}Z"),
        )
    };
    hues.into_iter().zip([-1.0, 1.0]).map(half).collect_view().into_any()
}

/// A line of text in a disc: its CSS classes, text, font size, baseline, the width to which it is condensed, and its middle.
type Line = (String, String, f32, f32, Option<f32>, f32);

/// Draws the line with this index, and updates it in place.
fn text_view(lines: Memo<Vec<Line>>, at: usize) -> impl IntoView {
    let line = move || lines.read().get(at).cloned().unwrap_or_default();
    view! {
        <text
            class=move || line().0
            style=("font-size", move || format!("{:.1}px", line().2))
            x=move || format!("{:.1}", line().5)
            y=move || format!("{:.1}", line().3)
            textLength=move || line().4.map(|width| format!("{width:.1}"))
            lengthAdjust="spacingAndGlyphs"
        >
            {move || line().1}
        </text>
    }
}

/// The text in a disc: one line with the name below it, or up to three with the name on the rim. A disc that is too
/// small for its value shows only its name.
fn texts(id: NodeId, look: &NodeLook) -> Vec<Line> {
    let NodeLook { radius, shows_name, .. } = *look;
    if look.card.is_some() {
        return Vec::new();
    }
    if let Some(halves) = look.siblings.clone() {
        let value = |(x, DiscLine { item, size, baseline, .. })| {
            (format!("value {}", item.hue.class()), item.text, size, baseline, None, x)
        };
        let name = shows_name.then(|| ("name rim".to_owned(), id.to_string(), MIN_FONT_SIZE, 0.82 * radius, None, 0.0));
        return halves.into_iter().map(value).chain(name).collect();
    }
    let lines = DiscRoom { radius, shows_name, width_of: &|text, size| measure(text, size, true) }.lines(&look.disc);
    let (count, inner) = (lines.len(), radius - if look.disc.merged_hues.is_some() { 4.0 } else { 0.0 });
    let name = match count {
        0 => Some(("name", 4.3)),
        1 => shows_name.then_some(("name", 0.67 * inner)),
        _ => shows_name.then_some(("name rim", inner + 6.0)),
    };
    let name = name.map(|(class, y)| (class.to_owned(), id.to_string(), MIN_FONT_SIZE, y, None, 0.0));
    let value = |DiscLine { item, size, baseline, condensed_width }| {
        let (gap, hue) = (if item.is_missing { " gap" } else { "" }, if count > 1 { item.hue.class() } else { "" });
        (format!("value{gap} {hue}"), item.text, size, baseline, condensed_width, 0.0)
    };
    lines.into_iter().map(value).chain(name).collect()
}
