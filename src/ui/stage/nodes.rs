//! The nodes, each drawn as a disc with its value and its name below. Each is a button; this file doesn't know what
//! pressing it does.

use leptos::prelude::*;
use netsplit_protocols::leaderless::node::LeaderlessConfig;
use netsplit_session::lesson::{Configures, Panel};
use netsplit_sim::base::NodeId;
use netsplit_view::layout::NodeLayout;
use netsplit_view::map::format_whole_ms;
use netsplit_view::stage::{ClockSkew, DiscContent, DiscItem, DisplayRole, Hue, NodeFrame, ReplicaKeyState};

use super::gestures::Gestures;
use super::layout_state::LayoutState;
use super::sheet::hue_under_node;
use crate::ui::lessons::is_marked;
use crate::ui::prefs;
use crate::ui::run_state::{RunState, Selected, use_run_state};
use crate::ui::text_width::{Ruler, ellipsize};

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

/// Draws one node as a focusable button: a circle with its value inside, and its name and role next to it.
#[component]
fn Node(id: NodeId) -> impl IntoView {
    let (run_state, placing, gestures) =
        (use_run_state(), expect_context::<LayoutState>(), expect_context::<Gestures>());
    let frame = Memo::new(move |_| run_state.frame.read().node(id).cloned());
    let place = Memo::new(move |_| placing.layout.read().node(id).copied());
    let shown = Memo::new(move |_| frame.read().as_ref().map(|frame| frame.disc.clone()).unwrap_or_default());
    let is_joined = Memo::new(move |_| place.read().as_ref().is_some_and(|place| place.is_merged));
    let is_ring = Memo::new(move |_| placing.layout.read().text_areas.iter().any(|(nodes, _)| nodes.contains(id)));
    let class = Memo::new(move |_| {
        classes(run_state, id, frame.read().as_ref(), &shown.read(), (is_joined.get(), is_ring.get()))
    });
    let radius =
        Memo::new(move |_| place.read().as_ref().map_or((0.0, 0.0), |place| (place.radius, place.halo_radius())));
    let at = move || place.get().map(|place| format!("translate({:.1} {:.1})", place.centre.x, place.centre.y));
    let spoken = Memo::new(move |_| frame.read().as_ref().map(|frame| frame.accessible_name.clone()));
    let tag = Memo::new(move |_| frame.read().as_ref().map(|frame| node_tag(run_state, placing, frame)));
    let broken = watch_discarded_value(run_state, shown);
    view! {
        <g role="listitem" class=class data-node=id.to_string()>
            <g
                id=format!("{}node-{id}", run_state.id_prefix)
                role="button"
                aria-haspopup="menu"
                aria-expanded=move || if gestures.has_menu(Selected::Node(id)) { "true" } else { "false" }
                aria-label=spoken
                tabindex=move || if gestures.is_tab_stop(Selected::Node(id)) { "0" } else { "-1" }
                transform=at
                on:focus=move |_| gestures.focus(Selected::Node(id))
                on:click=move |event| gestures.click(Selected::Node(id), &event)
            >
                <circle class="hit" r=move || radius.get().1.max(22.0)></circle>
                <circle class="ring" r=move || radius.get().1 + 5.0></circle>
                <circle class="ring-gap" r=move || radius.get().1 + 2.5></circle>
                <circle class="halo" r=move || radius.get().1></circle>
                <circle class="disc" r=move || radius.get().0></circle>
            </g>
            // Visible text is outside of the button, which has an accessible name of its own.
            <g class="holds" aria-hidden="true" transform=at>
                {move || (!is_joined.get() && !is_ring.get()).then(|| value_labels(&shown.read(), radius.get().0))}
                {move || broken.get().map(|old| cracked_halves(run_state.id_prefix, id, &old, radius.get_untracked().0))}
            </g>
            {move || place.get().zip(tag.get()).map(|(place, tag)| name_label(&place, tag))}
        </g>
    }
}

/// The CSS classes for a node's role, value and state. `is_joined` says that it is merged with others into one shape,
/// and `is_ring` that it is drawn hollow because its text is shown elsewhere.
fn classes(
    run_state: RunState,
    id: NodeId,
    frame: Option<&NodeFrame>,
    shown: &DiscContent,
    (is_joined, is_ring): (bool, bool),
) -> String {
    let look = frame.map_or(DisplayRole::Unknown, |frame| frame.role);
    let (dim, frozen) = frame.map_or((false, false), |frame| (frame.is_hidden, frame.is_paused));
    let mut class = format!("node {} {}", look.class(), shown.hue.class());
    let is_selected = run_state.selected.get() == Some(Selected::Node(id));
    for (is_so, name) in [
        (!shown.is_committed && !shown.items.is_empty(), " open"),
        (shown.items.is_empty(), " bare"),
        (shown.items.len() > 1, " several"),
        (is_joined, " joined"),
        (is_ring, " hollow"),
        (dim, " dim"),
        (frozen, " frozen"),
        (is_selected, " selected"),
        (is_marked(run_state, id.into()), " marked"),
    ] {
        class += if is_so { name } else { "" };
    }
    class
}

/// The smallest font size for the value in a node's circle, in pixels. A value that needs less is truncated instead.
const MIN_FONT_SIZE: f32 = 12.0;

/// The text inside the circle that draws a node: one value as large as fits, or up to three lines.
pub(super) fn value_labels(shown: &DiscContent, radius: f32) -> impl IntoView + use<> {
    // A disc has three lines, and the number of the rest takes one of them.
    let items = &shown.items[..shown.items.len().min(if shown.overflow_count > 0 { 2 } else { 3 })];
    let more = shown.overflow_count + shown.items.len() - items.len();
    let count = items.len() + usize::from(more > 0);
    let step = radius * if count == 3 { 0.56 } else { 0.66 };
    let largest = if count > 1 { 0.92 * step } else { 0.98 * radius };
    let line = |(at, item): (usize, &DiscItem)| {
        let y = step * (at as f32 - (count as f32 - 1.0) / 2.0);
        let room = 1.75 * (radius * radius - y * y).max(0.0).sqrt();
        let size = (largest * (room / Ruler(largest).bold_width(&item.text).max(1.0)).min(1.0)).max(MIN_FONT_SIZE);
        let text = ellipsize(&item.text, |text| size > MIN_FONT_SIZE || Ruler(size).bold_width(text) <= 1.05 * room);
        let class = if item.is_missing { "value gap" } else { "value" };
        let class = format!("{class} {}", if count > 1 { item.hue.class() } else { "" });
        view! { <text class=class style=("font-size", format!("{size:.1}px")) y=format!("{:.1}", y + 0.355 * size)>{if item.is_missing { "–".to_owned() } else { text }}</text> }
    };
    let more = (more > 0).then(|| DiscItem { text: format!("+{more}"), ..DiscItem::default() });
    items.iter().chain(&more).enumerate().map(line).collect_view()
}

/// A signal with the value that has just lost a conflict, for the animation in which it cracks and falls off the
/// winner. Set only during playback with motion enabled.
fn watch_discarded_value(run_state: RunState, shown: Memo<DiscContent>) -> RwSignal<Option<DiscContent>> {
    let broken = RwSignal::new(None::<DiscContent>);
    Effect::watch(
        move || shown.get(),
        move |new, old, _| {
            let competed =
                |shown: &&DiscContent| !matches!(shown.hue, Hue::Neutral | Hue::Stale) && shown.items.len() == 1;
            // Texts are merged, and a lock is handed on: none of them loses.
            let can_lose =
                run_state.frame.with_untracked(|it| it.sides.is_empty() && it.texts.is_empty() && it.lock.is_none());
            let plays = run_state.status.with_untracked(|clock| clock.is_playing);
            let lost =
                old.filter(competed).filter(|old| old.items[0].text != new.items.first().map_or("", |it| &it.text));
            // What follows a value from the same side, or from the one owner of its key, replaces it in order.
            let has_owner =
                run_state.scenario().is_some_and(|it| LeaderlessConfig::of(&it.system).is_some_and(|it| it.one_owner));
            let lost = lost.filter(|old| old.hue != new.hue && !has_owner);
            if can_lose && plays && lost.is_some() && !prefs::prefers_reduced_motion() {
                broken.set(lost.cloned());
            } else if !plays {
                broken.set(None);
            }
        },
        false,
    );
    broken
}

/// The SVG path of the crack through a node's circle when its value loses a conflict, from top to bottom, in radii.
const CRACK: &str = "L.18 -.62L-.16 -.3L.2 .02L-.12 .34L.14 .66L-.06 1.1";

/// The two halves of a node's circle that fall apart when its `old` value loses a conflict. `prefix` keeps element ids
/// unique.
fn cracked_halves(prefix: &str, id: NodeId, old: &DiscContent, radius: f32) -> impl IntoView + use<> {
    let half = |side: &'static str, far: f32| {
        let clip = format!("{prefix}crack-{side}-{id}");
        let crack = format!("M.06 -1.1{CRACK}L{far} 1.1L{far} -1.1Z");
        view! {
            <clipPath id=clip.clone()><path transform=format!("scale({radius:.1})") d=crack></path></clipPath>
            <g class=format!("half {side}")><g clip-path=format!("url(#{clip})")>
                <circle class="disc" r=radius></circle>
                {value_labels(old, radius)}
            </g></g>
        }
    };
    view! { <g class=format!("breaks {}", old.hue.class())>{half("left", -1.2)} {half("right", 1.2)}</g> }
}

/// Whether the run uses primary/backup replication, where the leader is labelled "primary".
fn has_primary(run_state: RunState) -> bool {
    run_state.tracked_scenario().is_some_and(|scenario| scenario.system.has_primary())
}

/// The annotation next to a node's name. It is memoized separately, since it rarely changes while the node changes with
/// every write.
#[derive(Clone, PartialEq)]
struct NodeTag {
    text: String,
    /// During a read: whether the node is in the last write quorum, the read quorum, or both.
    quorum_overlap: Option<&'static str>,
    background: Hue,
    ruler: Ruler,
}

/// Picks the most important fact to show next to a node's name: its role or that it is down, its distance from the
/// leader on a map, or its clock offset. Failing those, *Details* shows where the quorums overlap during a read.
fn node_tag(run_state: RunState, placing: LayoutState, frame: &NodeFrame) -> NodeTag {
    let ruler = Ruler(placing.layout.read().font_size);
    let word = match frame.role {
        DisplayRole::Leader if has_primary(run_state) => "primary",
        DisplayRole::StaleLeader if has_primary(run_state) => "old primary",
        DisplayRole::Leader => "leader",
        DisplayRole::StaleLeader => "old leader",
        DisplayRole::Candidate if run_state.guided.panels.read().contains(&Panel::Terms) => "candidate",
        DisplayRole::Down => "down",
        DisplayRole::Arbiter => "votes",
        _ if frame.is_paused => "frozen",
        DisplayRole::Storage => "storage",
        DisplayRole::Candidate
        | DisplayRole::Follower
        | DisplayRole::Learner
        | DisplayRole::Replica
        | DisplayRole::Unknown => "",
    };
    let leads = |node: &&NodeFrame| node.role == DisplayRole::Leader;
    let lead = || run_state.frame.read().nodes.iter().find(leads).map(|node| node.id);
    let trip =
        lead().and_then(|lead| placing.round_trips.read().between(lead.into(), frame.id.into())).map(format_whole_ms);
    let clock = || frame.clock_skew.and_then(ClockSkew::label);
    let word = if word.is_empty() { trip.or_else(clock).unwrap_or_default() } else { word.to_owned() };
    let meets = frame.key_state.as_ref().filter(|_| word.is_empty()).and_then(ReplicaKeyState::quorum_overlap_label);
    NodeTag {
        text: word,
        quorum_overlap: meets,
        background: hue_under_node(&placing.layout.read(), &run_state.frame.read(), frame.id),
        ruler,
    }
}

/// The SVG label with a node's name, followed by its annotation (such as "leader") if there is room.
fn name_label(
    place: &NodeLayout,
    NodeTag { text: word, quorum_overlap: meets, background: paper, ruler }: NodeTag,
) -> impl IntoView + use<> {
    let id = place.node.to_string();
    let fits = !word.is_empty()
        && ruler.plain_width(&id) + ruler.bold_width(&format!(", {word}"))
            <= place.name_rect.width.max(2.0 * place.halo_radius());
    let at = place.name_rect;
    // In a merged shape the tag goes below the name. The shape's value is in the middle, so for nodes above it both
    // move up a line.
    let is_above = place.is_merged && fits && at.centre().y < place.centre.y;
    let y = at.bottom() - if is_above { 1.4 } else { 0.3 } * ruler.0;
    let (dx, dy) = (place.is_merged.then(|| format!("{:.1}", at.centre().x)), place.is_merged.then_some("1.1em"));
    let word = fits.then(|| view! { {if place.is_merged { "" } else { ", " }}<tspan x=dx dy=dy>{word}</tspan> });
    let class = format!("name {}", paper.class());
    (!at.is_empty()).then(|| {
        view! { <text class=class aria-hidden="true" x=format!("{:.1}", at.centre().x) y=format!("{y:.1}")>{id}{word}{meets.map(|meets| view! { <tspan class="meets">", " {meets}</tspan> })}</text> }
    })
}
