//! The context menu entries for nodes, links and clients, most common first. Each has a label, an action and the
//! permission that it needs in a lesson.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_session::lesson::{Tool, regions};
use netsplit_sim::base::{ClientId, Distribution, Drift, Endpoint, NodeId, RecordId, SimDuration};
use netsplit_sim::protocol::{AdminCommand, Level};
use netsplit_sim::sim::{Command, LinkPatch, LinkSpec};
use netsplit_view::playback::Playback;
use netsplit_view::stage::{DisplayRole, LinkState, SeenBy, failover_candidate, membership};

use crate::ui::details::{self, use_details};
use crate::ui::interventions;
use crate::ui::run_state::{RunState, Selected};
use crate::ui::stage::{Gestures, OpenMenu};

/// The permission that an entry needs in a lesson, its label, and its action.
pub(super) type MenuEntry = (Permission, String, Arc<dyn Fn() + Send + Sync>);

/// Entries that belong together.
pub(super) struct MenuGroup {
    /// The heading; none if it is empty.
    pub(super) name: &'static str,
    pub(super) entries: Vec<MenuEntry>,
    /// Whether a long menu hides these entries behind "More…".
    is_rare: bool,
}

/// The entries that a menu currently shows.
pub(super) struct MenuPage {
    pub(super) groups: Vec<MenuGroup>,
    /// The label of the entry that switches between the common and the rare entries.
    pub(super) toggle_label: Option<&'static str>,
}

/// A menu with more entries than this is split into two pages.
const MAX_SINGLE_PAGE: usize = 10;

/// Drops the menu entries that a lesson forbids. If the menu is still long, returns either its common or, with
/// `is_more`, its rare entries.
pub(super) fn visible_page(run_state: RunState, mut parts: Vec<MenuGroup>, is_more: bool) -> MenuPage {
    for part in &mut parts {
        part.entries.retain(|(needs, ..)| needs.is_granted(run_state));
    }
    parts.retain(|part| !part.entries.is_empty());
    let count: usize = parts.iter().map(|part| part.entries.len()).sum();
    if count <= MAX_SINGLE_PAGE || !parts.iter().any(|part| part.is_rare) {
        return MenuPage { groups: parts, toggle_label: None };
    }
    parts.retain(|part| part.is_rare == is_more);
    MenuPage { groups: parts, toggle_label: Some(if is_more { "Back" } else { "More…" }) }
}

/// A group of menu entries under the heading `name`, shown on the menu's first page.
fn common_group(name: &'static str, entries: impl IntoIterator<Item = MenuEntry>) -> MenuGroup {
    MenuGroup { name, entries: entries.into_iter().collect(), is_rare: false }
}

/// A group of menu entries under the heading `name`, which a long menu hides behind "More…".
fn rare_group(name: &'static str, entries: impl IntoIterator<Item = MenuEntry>) -> MenuGroup {
    MenuGroup { is_rare: true, ..common_group(name, entries) }
}

/// What a lesson must allow for an entry.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Permission {
    /// The entry changes nothing in the run.
    Nothing,
    /// The lesson must allow this tool.
    Tool(Tool),
    /// The entry is only available while no lesson restricts the tools.
    OutsideLessons,
}

impl Permission {
    /// Whether the current lesson, if any, allows a menu entry that needs this permission.
    pub(super) fn is_granted(self, run_state: RunState) -> bool {
        match self {
            Self::Nothing => true,
            Self::Tool(tool) => untrack(|| run_state.allows(tool)),
            Self::OutsideLessons => run_state.guided.allowed_tools.read_untracked().is_none(),
        }
    }
}

/// The menu's "Close" entry. It needs no action, since every entry closes the menu.
pub(super) fn close_entry() -> MenuEntry {
    view_only(entry("Close", || {}))
}

/// A menu entry with a label and an action, available only while no lesson restricts the tools.
fn entry(words: impl Into<String>, action: impl Fn() + Send + Sync + 'static) -> MenuEntry {
    (Permission::OutsideLessons, words.into(), Arc::new(action))
}

/// Makes an entry available in lessons that allow `tool`.
fn needs_tool(tool: Tool, (_, words, action): MenuEntry) -> MenuEntry {
    (Permission::Tool(tool), words, action)
}

/// An entry labelled `words` that shows only what the node or client `party` can know or, if that view is active,
/// everything again.
fn perspective_entry(run_state: RunState, party: SeenBy, words: &'static str) -> MenuEntry {
    match run_state.seen_by.get_untracked() == party {
        true => view_only(entry("See everything again", move || run_state.set_perspective(SeenBy::Observer))),
        false => view_only(entry(words, move || run_state.set_perspective(party))),
    }
}

/// Marks a menu entry as changing nothing in the run, so that every lesson allows it.
fn view_only((_, words, action): MenuEntry) -> MenuEntry {
    (Permission::Nothing, words, action)
}

/// All menu entries for a node, client or link.
pub(super) fn groups_for(
    run_state: RunState,
    gestures: Gestures,
    OpenMenu { target: on, has_regions }: OpenMenu,
) -> Vec<MenuGroup> {
    match on {
        Selected::Node(node) if has_regions => vec![common_group("", region_entries(run_state, node.into()))],
        Selected::Client(client) if has_regions => vec![common_group("", region_entries(run_state, client.into()))],
        Selected::Node(node) => node_entries(run_state, gestures, node),
        Selected::Client(client) => client_entries(run_state, gestures, client),
        Selected::Link(from, to) => link_entries(run_state, from, to),
        Selected::Message(_) | Selected::Operation(_) => Vec::new(),
    }
}

/// A node's context menu: inspect, read and write, faults, membership, perspective, clock and disk.
fn node_entries(run_state: RunState, gestures: Gestures, node: NodeId) -> Vec<MenuGroup> {
    let frame = run_state.frame.get_untracked();
    let Some(now) = frame.node(node) else { return Vec::new() };
    let is_down = now.role == DisplayRole::Down;
    let mut own = frame.links.iter().filter(|link| link.from == node.into() || link.to == node.into());
    let is_cut_off = own.all(|link| link.state == LinkState::Cut);
    let crash = if is_down { (Tool::Restart, "Start again") } else { (Tool::Crash, "Crash") };
    let mut faults = vec![needs_tool(crash.0, entry(crash.1, move || interventions::toggle_crash(run_state, node)))];
    if !is_down {
        let words = if now.is_paused { "Let it go on" } else { "Freeze" };
        faults.push(needs_tool(Tool::Pause, entry(words, move || interventions::toggle_freeze(run_state, node))));
    }
    if frame.nodes.len() > 1 {
        faults.push(needs_tool(
            Tool::Isolate,
            if is_cut_off {
                entry("Reconnect", move || interventions::reconnect(run_state, node.into()))
            } else {
                entry("Isolate", move || run_state.apply(&Command::Isolate(node.into())))
            },
        ));
    }
    let is_slow = now.is_slow;
    if !is_down {
        let words = if is_slow { "Full speed" } else { "Slow it down" };
        faults.push(entry(words, move || interventions::set_slow(run_state, node, !is_slow)));
    }
    let ask = [
        needs_tool(Tool::Write, entry("Write through it", move || interventions::write_through(run_state, node))),
        needs_tool(Tool::Read, entry("Read through it", move || interventions::read_through(run_state, node))),
    ];
    let look = [perspective_entry(run_state, SeenBy::Node(node), "See as this node")];
    vec![
        common_group("", [inspect_entry(run_state, Selected::Node(node))]),
        common_group("Ask", ask.into_iter().filter(|_| !is_down)),
        common_group(if is_down || is_cut_off || now.is_paused { "Break or mend" } else { "Break" }, faults),
        member_entries(run_state, node, !is_down && now.role != DisplayRole::Leader),
        common_group(
            "Look",
            look.into_iter().chain(move_entries(run_state, gestures, Selected::Node(node), node.into())),
        ),
        rare_group("Clock", clock_entries(run_state, node).into_iter().filter(|_| !is_down)),
        rare_group("Disk", [entry("Erase its disk", move || run_state.apply(&Command::Wipe(node)))]),
    ]
}

/// The menu entries that step a node's clock forward or back, make it drift, or stop its drift.
fn clock_entries(run_state: RunState, node: NodeId) -> [MenuEntry; 4] {
    let drift = move |drift| move || run_state.apply(&Command::SetDrift { node, drift: Drift(drift) });
    [
        entry("Clock +0.5 s", move || interventions::step_clock(run_state, node, 500_000)),
        entry("Clock −0.5 s", move || interventions::step_clock(run_state, node, -500_000)),
        entry("Clock runs 10 % slow", drift(-100_000)),
        entry("Clock runs true", drift(0)),
    ]
}

/// An entry that opens the inspector on an element.
fn inspect_entry(run_state: RunState, on: Selected) -> MenuEntry {
    let panel = use_details();
    view_only(entry("Look inside", move || {
        run_state.selected.set(Some(on));
        panel.show(details::DetailsTab::Inspector);
    }))
}

/// The entries for leadership transfer and membership changes; none in systems without elections. For a node that isn't
/// a voter they are shown prominently, since it is presumably there to join.
fn member_entries(run_state: RunState, node: NodeId, could_lead: bool) -> MenuGroup {
    let Some(running) = run_state.tracked_scenario().filter(|running| running.system.has_elections()) else {
        return rare_group("", []);
    };
    let ask = |playback: &Playback| {
        let cluster = playback.session().cluster();
        (membership(cluster), failover_candidate(cluster).is_some())
    };
    let (members, waits_for_order) = run_state.with_playback(ask).unwrap_or_default();
    let order =
        |words: &str, order: AdminCommand| entry(words, move || interventions::send_to_leader(run_state, order));
    let lead = could_lead.then(|| entry("Make it the leader", move || interventions::transfer(run_state, node)));
    let Some(members) = members.filter(|_| running.system.changes_members()) else {
        return if waits_for_order { common_group("Members", lead) } else { rare_group("Members", lead) };
    };
    let take_out = || order("Take it out of the cluster", AdminCommand::RemoveServer(node));
    if members.voters.contains(node) {
        rare_group("Members", lead.into_iter().chain([take_out()]))
    } else if members.learners.contains(node) {
        common_group("Members", [order("Give it a vote", AdminCommand::AddServer(node)), take_out()])
    } else {
        let orders = [
            order("Take it into the cluster", AdminCommand::AddServer(node)),
            order("Take it in without a vote", AdminCommand::AddLearner(node)),
        ];
        common_group("Members", orders)
    }
}

/// The last message dropped between two endpoints, up to the playback position. `None` in a node's or client's view.
fn last_dropped_message(run_state: RunState, from: Endpoint, to: Endpoint) -> Option<RecordId> {
    if run_state.seen_by.get_untracked() != SeenBy::Observer {
        return None;
    }
    run_state
        .with_playback(|playback| {
            playback
                .trace_index()
                .last_dropped_between(playback.records_at_cursor(), (from, to))
                .map(|crossing| crossing.message)
        })
        .flatten()
}

/// A menu entry for each region of the world map to which a node or client can move, by continent.
fn region_entries(run_state: RunState, who: Endpoint) -> Vec<MenuEntry> {
    let frame = run_state.frame.get_untracked();
    let here = frame.map.as_ref().and_then(|map| map.site(who));
    let there = regions().filter(|region| here != Some(&region.site()));
    let to = |region: netsplit_session::lesson::Region| {
        let words = format!("{}, {}", region.name, region.continent);
        needs_tool(Tool::LinkSettings, entry(words, move || interventions::move_to(run_state, who, region.site())))
    };
    there.map(to).collect()
}

/// The entries that move an endpoint: to another region on a map, or otherwise a node to another position on the stage.
fn move_entries(run_state: RunState, gestures: Gestures, on: Selected, who: Endpoint) -> Vec<MenuEntry> {
    let is_on_map = gestures.can_move_on_map();
    let how = if is_on_map {
        "Arrow keys go from region to region, with Shift anywhere; Enter drops"
    } else {
        "Arrow keys move it, Enter drops it"
    };
    let name = who.node().map_or_else(|| "Who you chose".to_owned(), |node| node.to_string());
    let grab = view_only(entry("Move…", move || {
        gestures.moving.set(Some(who));
        run_state.announcement.set(format!("{name} grabbed. {how}; or click where it is to go."));
    }));
    let regions =
        entry("Move to a region…", move || gestures.menu.set(Some(OpenMenu { target: on, has_regions: true })));
    let regions = is_on_map.then(|| needs_tool(Tool::LinkSettings, regions));
    regions.into_iter().chain((is_on_map || who.node().is_some()).then_some(grab)).collect()
}

/// A client's context menu: inspect, read and write, sleep, isolate, perspective and automatic requests.
fn client_entries(run_state: RunState, gestures: Gestures, client: ClientId) -> Vec<MenuGroup> {
    let frame = run_state.frame.get_untracked();
    let is_cut_off = frame.clients.iter().any(|it| it.id == client && it.is_cut_off);
    let level = |words, level| {
        needs_tool(Tool::Read, entry(words, move || interventions::client_reads_at(run_state, client, level)))
    };
    let has_levels = run_state.scenario().is_some_and(|scenario| scenario.system.has_levels());
    let levels = [level("Read the latest", Level::Strong), level("Read the nearest copy", Level::Fast)];
    let ask = [
        needs_tool(Tool::Write, entry("Write", move || interventions::client_writes(run_state, client))),
        needs_tool(Tool::Read, entry("Read", move || interventions::client_reads(run_state, client))),
    ];
    let cut = if is_cut_off {
        entry("Reconnect", move || interventions::reconnect(run_state, client.into()))
    } else {
        entry("Cut off", move || run_state.apply(&Command::Isolate(client.into())))
    };
    let work = [
        entry("Keep asking", move || interventions::set_workload(run_state, client, true)),
        entry("Stop asking", move || interventions::set_workload(run_state, client, false)),
    ];
    let is_asleep = run_state.with_playback(|playback| playback.session().cluster().is_asleep(client)) == Some(true);
    let sleep = |words, stops_clock| entry(words, move || run_state.apply(&Command::Sleep { client, stops_clock }));
    let rest = match is_asleep {
        true => vec![entry("Wake", move || run_state.apply(&Command::Wake(client)))],
        false if frame.lock.is_some() => {
            vec![sleep("Put to sleep", false), sleep("Sleep, with the clock stopped", true)]
        }
        false => Vec::new(),
    };
    let rest = rest.into_iter().map(|entry| needs_tool(Tool::Pause, entry));
    let look = [perspective_entry(run_state, SeenBy::Client(client), "See as this client")];
    vec![
        common_group("", [inspect_entry(run_state, Selected::Client(client))]),
        common_group("Ask", ask.into_iter().chain(levels.into_iter().filter(|_| has_levels))),
        common_group(if is_cut_off { "Mend" } else { "Break" }, rest.chain([needs_tool(Tool::Isolate, cut)])),
        common_group(
            "Look",
            look.into_iter().chain(move_entries(run_state, gestures, Selected::Client(client), client.into())),
        ),
        rare_group("By itself", work),
    ]
}

/// A link's context menu: cut or heal, add delay or loss, flap, and inspect.
fn link_entries(run_state: RunState, from: Endpoint, to: Endpoint) -> Vec<MenuGroup> {
    let state = run_state.frame.get_untracked().link(from, to).map_or(LinkState::Up, |link| link.state);
    let usual = run_state
        .with_playback(|playback| playback.session().scenario().world.network.between_nodes.clone())
        .unwrap_or_default();
    let is_off = matches!(state, LinkState::Cut | LinkState::OneWay | LinkState::Flapping);
    let patch = move |words: String, patch: LinkPatch| {
        needs_tool(
            Tool::LinkSettings,
            entry(words, move || interventions::set_link(run_state, from, to, patch.clone())),
        )
    };
    let slow = |words: &str, ms| {
        let delay = Some(Distribution::Constant(SimDuration::from_millis(ms)));
        patch(format!("Slow, {words} each way"), LinkPatch { delay, ..LinkPatch::default() })
    };
    let lossy = |per_cent: u32| {
        let loss_ppm = Some(per_cent * 10_000);
        patch(format!("Lose {per_cent} % of messages"), LinkPatch { loss_ppm, ..LinkPatch::default() })
    };
    let one_way = |from: Endpoint, to: Endpoint| {
        entry(format!("Only from {from} to {to}"), move || run_state.apply(&Command::Cut(LinkSpec::one_way(to, from))))
    };
    // A link that drops every message still looks healthy to an operator.
    let mute = |from: Endpoint, to: Endpoint| {
        let patch = LinkPatch { loss_ppm: Some(1_000_000), ..LinkPatch::default() };
        let command = Command::SetLink { wire: LinkSpec::one_way(from, to), patch };
        needs_tool(
            Tool::LinkSettings,
            entry(format!("Lose all from {from} to {to}"), move || run_state.apply(&command)),
        )
    };
    let restored = LinkPatch { delay: Some(usual.delay), loss_ppm: Some(usual.loss_ppm), ..LinkPatch::default() };
    let cut = needs_tool(
        Tool::Links,
        entry(if is_off { "Heal" } else { "Cut" }, move || interventions::toggle_link(run_state, from, to)),
    );
    let why = last_dropped_message(run_state, from, to).map(|message| {
        let look = move || run_state.selected.set(Some(Selected::Message(message)));
        view_only(entry("Why the last message died here", look))
    });
    let flap = entry("Flap: up and down by itself", move || interventions::flap(run_state, from, to));
    vec![
        common_group("Cut", [cut, one_way(from, to), one_way(to, from)]),
        common_group(
            "Make it worse",
            [
                slow("200 ms", 200),
                lossy(30),
                needs_tool(Tool::LinkSettings, flap),
                patch("As usual".to_owned(), restored),
            ],
        ),
        common_group("Look", why.into_iter().chain([inspect_entry(run_state, Selected::Link(from, to))])),
        rare_group("Other delays", [slow("50 ms", 50), slow("1 s", 1_000)]),
        rare_group("Other losses", [lossy(5), mute(from, to), mute(to, from)]),
    ]
}
