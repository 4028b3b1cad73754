//! The servers: each is the value that it holds, with its name below. Each is a button; this file does not know what pressing it does.

use leptos::prelude::*;
use netsplit_protocols::leaderless::node::LeaderlessConfig;
use netsplit_session::lesson::{Configures, Panel};
use netsplit_sim::base::NodeId;
use netsplit_view::layout::NodePlace;
use netsplit_view::map::whole;
use netsplit_view::stage::{ClockFace, Holding, Hue, Item, Look, NodeFrame, Shown};

use super::gestures::Gestures;
use super::placing::Placing;
use super::sheet::under;
use crate::ui::lab::{Lab, Selected, use_lab};
use crate::ui::lessons::is_marked;
use crate::ui::prefs;
use crate::ui::text_width::{Ruler, shortened};

#[component]
pub(super) fn Nodes() -> impl IntoView {
    let lab = use_lab();
    let ids = Memo::new(move |_| lab.frame.read().nodes.iter().map(|node| node.id).collect::<Vec<NodeId>>());
    view! {
        <g role="list" aria-label="Nodes">
            <For each=move || ids.get() key=|id| *id children=|id| view! { <Node id /> } />
        </g>
    }
}

#[component]
fn Node(id: NodeId) -> impl IntoView {
    let (lab, placing, gestures) = (use_lab(), expect_context::<Placing>(), expect_context::<Gestures>());
    let frame = Memo::new(move |_| lab.frame.read().node(id).cloned());
    let place = Memo::new(move |_| placing.layout.read().node(id).copied());
    let shown = Memo::new(move |_| frame.read().as_ref().map(|frame| frame.shown.clone()).unwrap_or_default());
    let is_joined = Memo::new(move |_| place.read().as_ref().is_some_and(|place| place.is_joined));
    let is_ring = Memo::new(move |_| placing.layout.read().texts.iter().any(|(nodes, _)| nodes.contains(id)));
    let class =
        Memo::new(move |_| classes(lab, id, frame.read().as_ref(), &shown.read(), (is_joined.get(), is_ring.get())));
    let radius = Memo::new(move |_| place.read().as_ref().map_or((0.0, 0.0), |place| (place.radius, place.halo())));
    let at = move || place.get().map(|place| format!("translate({:.1} {:.1})", place.centre.x, place.centre.y));
    let spoken = Memo::new(move |_| frame.read().as_ref().map(|frame| frame.name.clone()));
    let tag = Memo::new(move |_| frame.read().as_ref().map(|frame| tag(lab, placing, frame)));
    let broken = breaking(lab, shown);
    view! {
        <g role="listitem" class=class data-node=id.to_string()>
            <g
                id=format!("{}node-{id}", lab.prefix)
                role="button"
                aria-haspopup="menu"
                aria-expanded=move || if gestures.has_menu(Selected::Node(id)) { "true" } else { "false" }
                aria-label=spoken
                tabindex=move || if gestures.is_stop(Selected::Node(id)) { "0" } else { "-1" }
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
                {move || (!is_joined.get() && !is_ring.get()).then(|| values(&shown.read(), radius.get().0))}
                {move || broken.get().map(|old| halves(lab.prefix, id, &old, radius.get_untracked().0))}
            </g>
            {move || place.get().zip(tag.get()).map(|(place, tag)| name(&place, tag))}
        </g>
    }
}

fn classes(
    lab: Lab,
    id: NodeId,
    frame: Option<&NodeFrame>,
    shown: &Shown,
    (is_joined, is_ring): (bool, bool),
) -> String {
    let look = frame.map_or(Look::Unknown, |frame| frame.look);
    let (dim, frozen) = frame.map_or((false, false), |frame| (frame.is_dim, frame.is_paused));
    let mut class = format!("node {} {}", look.class(), shown.hue.class());
    let is_selected = lab.selected.get() == Some(Selected::Node(id));
    for (is_so, name) in [
        (!shown.is_confirmed && !shown.items.is_empty(), " open"),
        (shown.items.is_empty(), " bare"),
        (shown.items.len() > 1, " several"),
        (is_joined, " joined"),
        (is_ring, " hollow"),
        (dim, " dim"),
        (frozen, " frozen"),
        (is_selected, " selected"),
        (is_marked(lab, id.into()), " marked"),
    ] {
        class += if is_so { name } else { "" };
    }
    class
}

/// A value is not written smaller than this, but cut off.
const SMALLEST: f32 = 12.0;

/// What a disc says: one value as large as fits, or a few things, each at its place.
pub(super) fn values(shown: &Shown, radius: f32) -> impl IntoView + use<> {
    // A disc has three lines, and the number of the rest takes one of them.
    let items = &shown.items[..shown.items.len().min(if shown.more > 0 { 2 } else { 3 })];
    let more = shown.more + shown.items.len() - items.len();
    let count = items.len() + usize::from(more > 0);
    let step = radius * if count == 3 { 0.56 } else { 0.66 };
    let largest = if count > 1 { 0.92 * step } else { 0.98 * radius };
    let line = |(at, item): (usize, &Item)| {
        let y = step * (at as f32 - (count as f32 - 1.0) / 2.0);
        let room = 1.75 * (radius * radius - y * y).max(0.0).sqrt();
        let size = (largest * (room / Ruler(largest).bold(&item.text).max(1.0)).min(1.0)).max(SMALLEST);
        let text = shortened(&item.text, |text| size > SMALLEST || Ruler(size).bold(text) <= 1.05 * room);
        let class = if item.is_gap { "value gap" } else { "value" };
        let class = format!("{class} {}", if count > 1 { item.hue.class() } else { "" });
        view! { <text class=class style=("font-size", format!("{size:.1}px")) y=format!("{:.1}", y + 0.355 * size)>{if item.is_gap { "–".to_owned() } else { text }}</text> }
    };
    let more = (more > 0).then(|| Item { text: format!("+{more}"), ..Item::default() });
    items.iter().chain(&more).enumerate().map(line).collect_view()
}

/// A value that has just lost against another, while the run plays and motion is wanted. It breaks and falls, and the winner is below it.
fn breaking(lab: Lab, shown: Memo<Shown>) -> RwSignal<Option<Shown>> {
    let broken = RwSignal::new(None::<Shown>);
    Effect::watch(
        move || shown.get(),
        move |new, old, _| {
            let competed = |shown: &&Shown| !matches!(shown.hue, Hue::Calm | Hue::Old) && shown.items.len() == 1;
            // Texts are merged, and a lock is handed on: none of them loses.
            let can_lose =
                lab.frame.with_untracked(|it| it.sides.is_empty() && it.texts.is_empty() && it.lock.is_none());
            let plays = lab.clock.with_untracked(|clock| clock.is_playing);
            let lost =
                old.filter(competed).filter(|old| old.items[0].text != new.items.first().map_or("", |it| &it.text));
            // What follows a value from the same side, or from the one owner of its key, replaces it in order.
            let has_owner =
                lab.scenario().is_some_and(|it| LeaderlessConfig::of(&it.system).is_some_and(|it| it.one_owner));
            let lost = lost.filter(|old| old.hue != new.hue && !has_owner);
            if can_lose && plays && lost.is_some() && !prefs::wants_still() {
                broken.set(lost.cloned());
            } else if !plays {
                broken.set(None);
            }
        },
        false,
    );
    broken
}

/// The crack through a broken disc, from top to bottom, in radii.
const CRACK: &str = "L.18 -.62L-.16 -.3L.2 .02L-.12 .34L.14 .66L-.06 1.1";

/// The two halves of a disc that breaks.
fn halves(prefix: &str, id: NodeId, old: &Shown, radius: f32) -> impl IntoView + use<> {
    let half = |side: &'static str, far: f32| {
        let clip = format!("{prefix}crack-{side}-{id}");
        let crack = format!("M.06 -1.1{CRACK}L{far} 1.1L{far} -1.1Z");
        view! {
            <clipPath id=clip.clone()><path transform=format!("scale({radius:.1})") d=crack></path></clipPath>
            <g class=format!("half {side}")><g clip-path=format!("url(#{clip})")>
                <circle class="disc" r=radius></circle>
                {values(old, radius)}
            </g></g>
        }
    };
    view! { <g class=format!("breaks {}", old.hue.class())>{half("left", -1.2)} {half("right", 1.2)}</g> }
}

/// Whether the nodes are a primary and its backups, which have words of their own.
fn has_primary(lab: Lab) -> bool {
    lab.running().is_some_and(|scenario| scenario.system.has_primary())
}

/// What stands with a node's name. It seldom changes, while the node does with each write.
#[derive(Clone, PartialEq)]
struct Tag {
    word: String,
    meets: Option<&'static str>,
    paper: Hue,
    ruler: Ruler,
}

/// The one thing that matters besides a node's name: that it leads or does not run, that its clock is off, or on a
/// map, how far it is from who leads. While a key is read, *Details* show where the quorums meet.
fn tag(lab: Lab, placing: Placing, frame: &NodeFrame) -> Tag {
    let ruler = Ruler(placing.layout.read().text);
    let word = match frame.look {
        Look::Leader if has_primary(lab) => "primary",
        Look::StaleLeader if has_primary(lab) => "old primary",
        Look::Leader => "leader",
        Look::StaleLeader => "old leader",
        Look::Candidate if lab.guided.panels.read().contains(&Panel::Terms) => "candidate",
        Look::Down => "down",
        Look::Arbiter => "votes",
        _ if frame.is_paused => "frozen",
        Look::Storage => "storage",
        Look::Candidate | Look::Follower | Look::Learner | Look::Replica | Look::Unknown => "",
    };
    let leads = |node: &&NodeFrame| node.look == Look::Leader;
    let lead = || lab.frame.read().nodes.iter().find(leads).map(|node| node.id);
    let trip = lead().and_then(|lead| placing.trips.read().between(lead.into(), frame.id.into())).map(whole);
    let clock = || frame.clock.and_then(ClockFace::words);
    let word = if word.is_empty() { trip.or_else(clock).unwrap_or_default() } else { word.to_owned() };
    let meets = frame.holding.as_ref().filter(|_| word.is_empty()).and_then(Holding::meets);
    Tag { word, meets, paper: under(&placing.layout.read(), &lab.frame.read(), frame.id), ruler }
}

/// A node's name, with its word if there is room.
fn name(place: &NodePlace, Tag { word, meets, paper, ruler }: Tag) -> impl IntoView + use<> {
    let id = place.node.to_string();
    let fits = !word.is_empty()
        && ruler.plain(&id) + ruler.bold(&format!(", {word}")) <= place.name.width.max(2.0 * place.halo());
    let at = place.name;
    // On the disc of a shape there is room below the name. What the shape holds is in its middle: above it, both stand a line higher.
    let is_above = place.is_joined && fits && at.centre().y < place.centre.y;
    let y = at.bottom() - if is_above { 1.4 } else { 0.3 } * ruler.0;
    let (dx, dy) = (place.is_joined.then(|| format!("{:.1}", at.centre().x)), place.is_joined.then_some("1.1em"));
    let word = fits.then(|| view! { {if place.is_joined { "" } else { ", " }}<tspan x=dx dy=dy>{word}</tspan> });
    let class = format!("name {}", paper.class());
    (!at.is_empty()).then(|| {
        view! { <text class=class aria-hidden="true" x=format!("{:.1}", at.centre().x) y=format!("{y:.1}")>{id}{word}{meets.map(|meets| view! { <tspan class="meets">", " {meets}</tspan> })}</text> }
    })
}
