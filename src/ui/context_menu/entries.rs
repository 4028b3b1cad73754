//! The entries of the menus for a node, a link and a client, the likeliest first: the label and the action of each, and what a
//! lesson must allow for it.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_session::lesson::{Tool, regions};
use netsplit_sim::base::{ClientId, Distribution, Drift, Endpoint, NodeId, RecordId, SimDuration};
use netsplit_sim::protocol::{Level, Order};
use netsplit_sim::sim::{Command, LinkPatch, Wire};
use netsplit_view::playback::Playback;
use netsplit_view::stage::{LinkState, Look, SeenBy, membership, wanted};

use crate::ui::details::{self, use_details};
use crate::ui::interventions;
use crate::ui::lab::{Lab, Selected};
use crate::ui::stage::{Gestures, Opened};

/// An entry: what a lesson must allow for it, its label, and its action.
pub(super) type Entry = (Needs, String, Arc<dyn Fn() + Send + Sync>);

/// Entries that belong together.
pub(super) struct Part {
    /// The heading; none if it is empty.
    pub(super) name: &'static str,
    pub(super) entries: Vec<Entry>,
    /// Whether a long menu shows them only when they are asked for.
    is_rare: bool,
}

/// What a menu shows.
pub(super) struct Shown {
    pub(super) parts: Vec<Part>,
    /// The entry that leads to the rarer ones, or back.
    pub(super) turn: Option<&'static str>,
}

/// A menu with more entries than this is shown in two steps.
const LONG: usize = 10;

/// The entries that a lesson allows. A long menu begins with the likely ones, and has the rare ones behind another entry.
pub(super) fn shown(lab: Lab, mut parts: Vec<Part>, is_more: bool) -> Shown {
    for part in &mut parts {
        part.entries.retain(|(needs, ..)| needs.is_met(lab));
    }
    parts.retain(|part| !part.entries.is_empty());
    let count: usize = parts.iter().map(|part| part.entries.len()).sum();
    if count <= LONG || !parts.iter().any(|part| part.is_rare) {
        return Shown { parts, turn: None };
    }
    parts.retain(|part| part.is_rare == is_more);
    Shown { parts, turn: Some(if is_more { "Back" } else { "More…" }) }
}

fn likely(name: &'static str, entries: impl IntoIterator<Item = Entry>) -> Part {
    Part { name, entries: entries.into_iter().collect(), is_rare: false }
}

fn rare(name: &'static str, entries: impl IntoIterator<Item = Entry>) -> Part {
    Part { is_rare: true, ..likely(name, entries) }
}

/// What a lesson must allow for an entry.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Needs {
    /// The entry changes nothing in the run.
    Nothing,
    Tool(Tool),
    /// Lessons never offer the entry.
    Freedom,
}

impl Needs {
    pub(super) fn is_met(self, lab: Lab) -> bool {
        match self {
            Self::Nothing => true,
            Self::Tool(tool) => untrack(|| lab.allows(tool)),
            Self::Freedom => lab.guided.allowed.read_untracked().is_none(),
        }
    }
}

/// An entry without an action: every entry closes the menu.
pub(super) fn close() -> Entry {
    view_only(entry("Close", || {}))
}

fn entry(words: impl Into<String>, deed: impl Fn() + Send + Sync + 'static) -> Entry {
    (Needs::Freedom, words.into(), Arc::new(deed))
}

/// An entry that a lesson may allow.
fn tool(tool: Tool, (_, words, deed): Entry) -> Entry {
    (Needs::Tool(tool), words, deed)
}

/// Shows the run from one party's perspective, or from the observer's again.
fn see_as(lab: Lab, party: SeenBy, words: &'static str) -> Entry {
    match lab.seen_by.get_untracked() == party {
        true => view_only(entry("See everything again", move || lab.see_as(SeenBy::Observer))),
        false => view_only(entry(words, move || lab.see_as(party))),
    }
}

/// An entry that changes nothing in the run.
fn view_only((_, words, deed): Entry) -> Entry {
    (Needs::Nothing, words, deed)
}

/// Everything that can be done to an element.
pub(super) fn of(lab: Lab, gestures: Gestures, Opened { on, has_regions }: Opened) -> Vec<Part> {
    match on {
        Selected::Node(node) if has_regions => vec![likely("", region_entries(lab, node.into()))],
        Selected::Client(client) if has_regions => vec![likely("", region_entries(lab, client.into()))],
        Selected::Node(node) => node_entries(lab, gestures, node),
        Selected::Client(client) => client_entries(lab, gestures, client),
        Selected::Link(from, to) => link_entries(lab, from, to),
        Selected::Message(_) | Selected::Operation(_) => Vec::new(),
    }
}

fn node_entries(lab: Lab, gestures: Gestures, node: NodeId) -> Vec<Part> {
    let frame = lab.frame.get_untracked();
    let Some(now) = frame.node(node) else { return Vec::new() };
    let is_down = now.look == Look::Down;
    let mut own = frame.links.iter().filter(|link| link.from == node.into() || link.to == node.into());
    let is_cut_off = own.all(|link| link.state == LinkState::Cut);
    let crash = if is_down { (Tool::Restart, "Start again") } else { (Tool::Crash, "Crash") };
    let mut faults = vec![tool(crash.0, entry(crash.1, move || interventions::toggle_crash(lab, node)))];
    if !is_down {
        let words = if now.is_paused { "Let it go on" } else { "Freeze" };
        faults.push(tool(Tool::Pause, entry(words, move || interventions::toggle_freeze(lab, node))));
    }
    if frame.nodes.len() > 1 {
        faults.push(tool(
            Tool::Isolate,
            if is_cut_off {
                entry("Reconnect", move || interventions::reconnect(lab, node.into()))
            } else {
                entry("Isolate", move || lab.act(&Command::Isolate(node.into())))
            },
        ));
    }
    let is_slow = now.oddities.iter().any(|oddity| oddity == "slow");
    if !is_down {
        let words = if is_slow { "Full speed" } else { "Slow it down" };
        faults.push(entry(words, move || interventions::set_slow(lab, node, !is_slow)));
    }
    let ask = [
        tool(Tool::Write, entry("Write through it", move || interventions::write_through(lab, node))),
        tool(Tool::Read, entry("Read through it", move || interventions::read_through(lab, node))),
    ];
    let look = [see_as(lab, SeenBy::Node(node), "See as this node")];
    vec![
        likely("", [inspect(lab, Selected::Node(node))]),
        likely("Ask", ask.into_iter().filter(|_| !is_down)),
        likely(if is_down || is_cut_off || now.is_paused { "Break or mend" } else { "Break" }, faults),
        member_entries(lab, node, !is_down && now.look != Look::Leader),
        likely("Look", look.into_iter().chain(move_entries(lab, gestures, Selected::Node(node), node.into()))),
        rare("Clock", clock_entries(lab, node).into_iter().filter(|_| !is_down)),
        rare("Disk", [entry("Erase its disk", move || lab.act(&Command::Wipe(node)))]),
    ]
}

fn clock_entries(lab: Lab, node: NodeId) -> [Entry; 4] {
    let drift = move |drift| move || lab.act(&Command::SetDrift { node, drift: Drift(drift) });
    [
        entry("Clock +0.5 s", move || interventions::step_clock(lab, node, 500_000)),
        entry("Clock −0.5 s", move || interventions::step_clock(lab, node, -500_000)),
        entry("Clock runs 10 % slow", drift(-100_000)),
        entry("Clock runs true", drift(0)),
    ]
}

/// Shows all that is known of an element.
fn inspect(lab: Lab, on: Selected) -> Entry {
    let panel = use_details();
    view_only(entry("Look inside", move || {
        lab.selected.set(Some(on));
        panel.show(details::Part::Chosen);
    }))
}

/// The entries for a server's part in the cluster. Systems without elections have none. Whoever is no member is there to become one.
fn member_entries(lab: Lab, node: NodeId, could_lead: bool) -> Part {
    let Some(running) = lab.running().filter(|running| running.system.has_elections()) else { return rare("", []) };
    let ask = |playback: &Playback| {
        let cluster = playback.session().cluster();
        (membership(cluster), wanted(cluster).is_some())
    };
    let (members, waits_for_order) = lab.read(ask).unwrap_or_default();
    let order = |words: &str, order: Order| entry(words, move || interventions::order(lab, order));
    let lead = could_lead.then(|| entry("Make it the leader", move || interventions::transfer(lab, node)));
    let Some(members) = members.filter(|_| running.system.changes_members()) else {
        return if waits_for_order { likely("Members", lead) } else { rare("Members", lead) };
    };
    let take_out = || order("Take it out of the cluster", Order::RemoveServer(node));
    if members.voters.contains(node) {
        rare("Members", lead.into_iter().chain([take_out()]))
    } else if members.learners.contains(node) {
        likely("Members", [order("Give it a vote", Order::AddServer(node)), take_out()])
    } else {
        let orders = [
            order("Take it into the cluster", Order::AddServer(node)),
            order("Take it in without a vote", Order::AddLearner(node)),
        ];
        likely("Members", orders)
    }
}

/// The last message that was dropped between two endpoints, as far as the run was shown. Only the observer knows it.
fn last_death(lab: Lab, from: Endpoint, to: Endpoint) -> Option<RecordId> {
    if lab.seen_by.get_untracked() != SeenBy::Observer {
        return None;
    }
    lab.read(|playback| playback.chronicle().last_death(playback.seen(), (from, to)).map(|crossing| crossing.message))
        .flatten()
}

/// The regions to which a server or a person can move, by continent.
fn region_entries(lab: Lab, who: Endpoint) -> Vec<Entry> {
    let frame = lab.frame.get_untracked();
    let here = frame.map.as_ref().and_then(|map| map.site(who));
    let there = regions().filter(|region| here != Some(&region.site()));
    let to = |region: netsplit_session::lesson::Region| {
        let words = format!("{}, {}", region.name, region.continent);
        tool(Tool::LinkSettings, entry(words, move || interventions::move_to(lab, who, region.site())))
    };
    there.map(to).collect()
}

/// The entries that move somebody: on a map to a region, elsewhere a node to another position on the stage.
fn move_entries(lab: Lab, gestures: Gestures, on: Selected, who: Endpoint) -> Vec<Entry> {
    let is_on_map = gestures.is_on_map();
    let how = if is_on_map {
        "Arrow keys go from region to region, with Shift anywhere; Enter drops"
    } else {
        "Arrow keys move it, Enter drops it"
    };
    let name = who.node().map_or_else(|| "Who you chose".to_owned(), |node| node.to_string());
    let grab = view_only(entry("Move…", move || {
        gestures.moving.set(Some(who));
        lab.spoken.set(format!("{name} grabbed. {how}; or click where it is to go."));
    }));
    let regions = entry("Move to a region…", move || gestures.menu.set(Some(Opened { on, has_regions: true })));
    let regions = is_on_map.then(|| tool(Tool::LinkSettings, regions));
    regions.into_iter().chain((is_on_map || who.node().is_some()).then_some(grab)).collect()
}

fn client_entries(lab: Lab, gestures: Gestures, client: ClientId) -> Vec<Part> {
    let frame = lab.frame.get_untracked();
    let is_cut_off = frame.clients.iter().any(|it| it.id == client && it.is_cut_off);
    let level =
        |words, level| tool(Tool::Read, entry(words, move || interventions::client_reads_at(lab, client, level)));
    let has_levels = lab.scenario().is_some_and(|scenario| scenario.system.has_levels());
    let levels = [level("Read the latest", Level::Strong), level("Read the nearest copy", Level::Fast)];
    let ask = [
        tool(Tool::Write, entry("Write", move || interventions::client_writes(lab, client))),
        tool(Tool::Read, entry("Read", move || interventions::client_reads(lab, client))),
    ];
    let cut = if is_cut_off {
        entry("Reconnect", move || interventions::reconnect(lab, client.into()))
    } else {
        entry("Cut off", move || lab.act(&Command::Isolate(client.into())))
    };
    let work = [
        entry("Keep asking", move || interventions::set_workload(lab, client, true)),
        entry("Stop asking", move || interventions::set_workload(lab, client, false)),
    ];
    let is_asleep = lab.read(|playback| playback.session().cluster().is_asleep(client)) == Some(true);
    let sleep = |words, stops_clock| entry(words, move || lab.act(&Command::Sleep { client, stops_clock }));
    let rest = match is_asleep {
        true => vec![entry("Wake", move || lab.act(&Command::Wake(client)))],
        false if frame.lock.is_some() => {
            vec![sleep("Put to sleep", false), sleep("Sleep, with the clock stopped", true)]
        }
        false => Vec::new(),
    };
    let rest = rest.into_iter().map(|entry| tool(Tool::Pause, entry));
    let look = [see_as(lab, SeenBy::Client(client), "See as this client")];
    vec![
        likely("", [inspect(lab, Selected::Client(client))]),
        likely("Ask", ask.into_iter().chain(levels.into_iter().filter(|_| has_levels))),
        likely(if is_cut_off { "Mend" } else { "Break" }, rest.chain([tool(Tool::Isolate, cut)])),
        likely("Look", look.into_iter().chain(move_entries(lab, gestures, Selected::Client(client), client.into()))),
        rare("By itself", work),
    ]
}

fn link_entries(lab: Lab, from: Endpoint, to: Endpoint) -> Vec<Part> {
    let state = lab.frame.get_untracked().link(from, to).map_or(LinkState::Up, |link| link.state);
    let usual =
        lab.read(|playback| playback.session().scenario().world.network.between_nodes.clone()).unwrap_or_default();
    let is_off = matches!(state, LinkState::Cut | LinkState::OneWay | LinkState::Flapping);
    let patch = move |words: String, patch: LinkPatch| {
        tool(Tool::LinkSettings, entry(words, move || interventions::set_link(lab, from, to, patch.clone())))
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
        entry(format!("Only from {from} to {to}"), move || lab.act(&Command::Cut(Wire::one_way(to, from))))
    };
    // A link that loses everything looks whole to an operator.
    let mute = |from: Endpoint, to: Endpoint| {
        let patch = LinkPatch { loss_ppm: Some(1_000_000), ..LinkPatch::default() };
        let command = Command::SetLink { wire: Wire::one_way(from, to), patch };
        tool(Tool::LinkSettings, entry(format!("Lose all from {from} to {to}"), move || lab.act(&command)))
    };
    let restored = LinkPatch { delay: Some(usual.delay), loss_ppm: Some(usual.loss_ppm), ..LinkPatch::default() };
    let cut = tool(
        Tool::Links,
        entry(if is_off { "Heal" } else { "Cut" }, move || interventions::toggle_link(lab, from, to)),
    );
    let why = last_death(lab, from, to).map(|message| {
        let look = move || lab.selected.set(Some(Selected::Message(message)));
        view_only(entry("Why the last message died here", look))
    });
    let flap = entry("Flap: up and down by itself", move || interventions::flap(lab, from, to));
    vec![
        likely("Cut", [cut, one_way(from, to), one_way(to, from)]),
        likely(
            "Make it worse",
            [slow("200 ms", 200), lossy(30), tool(Tool::LinkSettings, flap), patch("As usual".to_owned(), restored)],
        ),
        likely("Look", why.into_iter().chain([inspect(lab, Selected::Link(from, to))])),
        rare("Other delays", [slow("50 ms", 50), slow("1 s", 1_000)]),
        rare("Other losses", [lossy(5), mute(from, to), mute(to, from)]),
    ]
}
