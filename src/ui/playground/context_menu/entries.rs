//! The context menu entries for nodes, links and clients, most common first. Each has a label, an action and the
//! permission that it needs in a lesson.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_guide::setup::Change;
use netsplit_session::lesson::{Tool, one_way_delay, regions, round_trip_between};
use netsplit_sim::base::{ClientId, Distribution, Drift, Endpoint, NodeId, RecordId, SimDuration};
use netsplit_sim::protocol::{AdminCommand, Level, TimerKind, Update};
use netsplit_sim::sim::{Action, Command, Extra, LinkPatch, LinkSpec};
use netsplit_view::facts::{DisplayRole, SeenBy};
use netsplit_view::playback::Playback;
use netsplit_view::stage::network_edits::{flap_link, is_broken};
use netsplit_view::stage::nodes::slow_command;
use netsplit_view::stage::{LinkState, membership};
use netsplit_view::text::terms::Terms;

use super::endpoint_name;
use crate::ui::playground::interventions;
use crate::ui::playground::run_state::moves::MenuAction;
use crate::ui::playground::run_state::{RunState, Selected};
use crate::ui::playground::side_panel::details::{self, use_details};
use crate::ui::playground::side_panel::setup;
use crate::ui::playground::stage::{Gestures, MenuPage, OpenMenu};

/// An entry of a menu.
#[derive(Clone)]
pub(super) struct MenuEntry {
    permission: Permission,
    pub(super) icon: Option<&'static str>,
    pub(super) label: String,
    pub(super) action: MenuAction,
    /// Whether it uses the value that is typed beside it.
    pub(super) takes_value: bool,
}

impl MenuEntry {
    /// Whether it belongs to the tool that a lesson points at.
    pub(super) fn is_cued_by(&self, cue: Option<Tool>) -> bool {
        cue.is_some_and(|tool| self.permission == Permission::Tool(tool))
    }

    /// Makes it available in lessons that allow `tool`.
    fn needs(self, tool: Tool) -> Self {
        Self { permission: Permission::Tool(tool), ..self }
    }

    /// Marks it as changing nothing in the run, so that every lesson allows it.
    fn view_only(self) -> Self {
        Self { permission: Permission::Nothing, ..self }
    }
}

/// Entries that belong together.
pub(super) struct MenuGroup {
    /// The heading; none if it is empty.
    pub(super) name: &'static str,
    pub(super) entries: Vec<MenuEntry>,
}

/// What a lesson must allow for an entry.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Permission {
    /// The entry changes nothing in the run.
    Nothing,
    /// The lesson must allow this tool.
    Tool(Tool),
    /// The entry is only available while no lesson restricts the tools.
    OutsideLessons,
}

/// A menu entry with a label and an action, available only while no lesson restricts the tools.
fn entry(label: &str, action: impl Fn() + Send + Sync + 'static) -> MenuEntry {
    let permission = Permission::OutsideLessons;
    MenuEntry { permission, icon: None, label: label.to_owned(), action: Arc::new(action), takes_value: false }
}

/// A menu entry that sends a command.
fn command_entry(run_state: RunState, label: &str, action: impl Into<Action>) -> MenuEntry {
    let action = action.into();
    entry(label, move || run_state.apply(&action))
}

/// A menu entry that opens another menu.
fn page_entry(gestures: Gestures, label: &str, target: Selected, page: MenuPage) -> MenuEntry {
    entry(label, move || gestures.menu.set(Some(OpenMenu { target, page })))
}

/// The groups of a menu, as far as a lesson allows their entries. `typed` is the text in its field.
pub(super) fn groups_for(
    run_state: RunState,
    gestures: Gestures,
    OpenMenu { target, page }: OpenMenu,
    typed: StoredValue<String>,
) -> Vec<MenuGroup> {
    let as_entry = |(icon, label, action)| MenuEntry {
        permission: Permission::Nothing,
        icon: Some(icon),
        label,
        action,
        takes_value: false,
    };
    let moves = run_state.moves().and_then(|moves| moves.menu(target));
    let mut groups = match (target, page) {
        _ if moves.as_ref().is_some_and(Vec::is_empty) => vec![("No move can be made here", Vec::new())],
        _ if let Some(moves) = moves => vec![("", moves.into_iter().map(as_entry).collect())],
        (Selected::Node(node), MenuPage::Regions) => vec![("", region_entries(run_state, node.into()))],
        (Selected::Client(client), MenuPage::Regions) => vec![("", region_entries(run_state, client.into()))],
        (Selected::Node(node), MenuPage::Links) => vec![("", link_choices(run_state, gestures, node))],
        (Selected::Node(node), _) => node_entries(run_state, gestures, node, typed),
        (Selected::Client(client), _) => client_entries(run_state, gestures, client, typed),
        (Selected::Link(from, to), _) => link_entries(run_state, from, to),
        (Selected::Message(_) | Selected::Operation(_), _) => Vec::new(),
    };
    if let Some((_, last)) = groups.last_mut() {
        // It needs no action, since every entry closes the menu.
        last.push(MenuEntry {
            icon: last.first().and_then(|it| it.icon).and(Some("cross")),
            ..entry("Close", || {}).view_only()
        });
    }
    let is_granted = |entry: &MenuEntry| match entry.permission {
        Permission::Nothing => true,
        Permission::Tool(tool) => run_state.allows(tool),
        Permission::OutsideLessons => run_state.guided.allowed_tools.read().is_none(),
    };
    let granted = |(name, mut entries): (&'static str, Vec<MenuEntry>)| {
        entries.retain(is_granted);
        (!entries.is_empty()).then_some(MenuGroup { name, entries })
    };
    groups.into_iter().filter_map(granted).collect()
}

/// Headings, each with its entries.
type Groups = Vec<(&'static str, Vec<MenuEntry>)>;

/// A node's context menu: write and read, faults, membership, its clock, and ways to look at it.
fn node_entries(run_state: RunState, gestures: Gestures, node: NodeId, typed: StoredValue<String>) -> Groups {
    let frame = run_state.frame.get_untracked();
    let Some(now) = frame.node(node) else { return Vec::new() };
    let (is_down, is_slow) = (now.role == DisplayRole::Down, now.is_slow);
    let tool = if is_down { Tool::Restart } else { Tool::Crash };
    let mut faults = vec![entry(now.power_label(), move || interventions::toggle_crash(run_state, node)).needs(tool)];
    if !is_down {
        let label = if now.is_paused { "Resume" } else { "Pause" };
        faults.push(entry(label, move || interventions::toggle_freeze(run_state, node)).needs(Tool::Pause));
    }
    if frame.nodes.len() > 1 {
        let mut own = frame.links.iter().filter(|link| link.from == node.into() || link.to == node.into());
        faults.push(isolate_entry(run_state, node.into(), own.all(|link| link.state == LinkState::Cut)));
        let tool = if run_state.allows(Tool::LinkSettings) { Tool::LinkSettings } else { Tool::Links };
        faults.push(page_entry(gestures, "Links…", Selected::Node(node), MenuPage::Links).needs(tool));
    }
    if !is_down {
        let label = if is_slow { "Full speed" } else { "Slow down" };
        faults.push(command_entry(run_state, label, slow_command(node, !is_slow)));
    }
    faults.push(command_entry(run_state, "Wipe disk", Command::Wipe(node)));
    if untrack(|| interventions::can_start_late(run_state, node)) {
        faults.push(entry("Start late", move || interventions::start_late(run_state, node)));
    }
    let if_up = |entries: Vec<MenuEntry>| if is_down { Vec::new() } else { entries };
    vec![
        ("", if_up(request_entries(run_state, node.into(), typed))),
        ("Faults", faults),
        ("Membership", member_entries(run_state, node, !is_down && now.role != DisplayRole::Leader)),
        ("Clock", if_up(clock_entries(run_state, node))),
        ("View", view_entries(run_state, gestures, node.into())),
    ]
}

/// The entries that write the typed value and read, through a node or as a client.
fn request_entries(run_state: RunState, end: Endpoint, typed: StoredValue<String>) -> Vec<MenuEntry> {
    let label = interventions::write_kind(run_state).label();
    let write = entry(label, move || interventions::write(run_state, end, &typed.try_get_value().unwrap_or_default()));
    vec![
        MenuEntry { takes_value: true, ..write.needs(Tool::Write) },
        entry("Read", move || interventions::request(run_state, end, Update::Read)).needs(Tool::Read),
    ]
}

/// The entry that cuts all links of a node or client, or heals them if it `is_cut_off`.
fn isolate_entry(run_state: RunState, end: Endpoint, is_cut_off: bool) -> MenuEntry {
    match is_cut_off {
        true => entry("Reconnect", move || interventions::reconnect(run_state, end)),
        false => command_entry(run_state, "Isolate", Command::Isolate(end)),
    }
    .needs(Tool::Isolate)
}

/// The menu entries that fire a node's timers, step its clock forward or back, make it drift, or stop its drift.
fn clock_entries(run_state: RunState, node: NodeId) -> Vec<MenuEntry> {
    let is_running = |timer| run_state.with_playback(|it| it.session().cluster().has_timer(node, timer)) == Some(true);
    let timers = TimerKind::ALL.into_iter().filter(|(_, timer, _)| is_running(*timer)).map(|(name, timer, _)| {
        command_entry(run_state, &format!("Fire {name} timer"), Extra::FireTimer { node, timer }).needs(Tool::Messages)
    });
    let clock = [
        command_entry(run_state, "Clock +0.5 s", Command::StepWall { node, by_us: 500_000 }),
        command_entry(run_state, "Clock −0.5 s", Command::StepWall { node, by_us: -500_000 }),
        command_entry(run_state, "Drift 10% slow", Command::SetDrift { node, drift: Drift(-100_000) }),
        command_entry(run_state, "Stop drifting", Command::SetDrift { node, drift: Drift(0) }),
    ];
    timers.chain(clock).collect()
}

/// An entry that opens the inspector on an element.
fn inspect_entry(run_state: RunState, label: &str, on: Selected) -> MenuEntry {
    let panel = use_details();
    let inspect = move || {
        run_state.selected.set(Some(on));
        panel.show(details::DetailsTab::Inspector);
    };
    entry(label, inspect).view_only()
}

/// The entries for leadership transfer and membership changes; none in systems without elections.
fn member_entries(run_state: RunState, node: NodeId, could_lead: bool) -> Vec<MenuEntry> {
    let Some(running) = run_state.scenario().filter(|running| running.system.has_elections()) else {
        return Vec::new();
    };
    let order = |label, order| command_entry(run_state, label, Command::Order { node: None, order });
    let label = format!("Make {}", Terms::of(&running.system).leader);
    let can_transfer = could_lead && running.system.family().is_none();
    let lead = can_transfer.then(|| order(label.as_str(), AdminCommand::Transfer { to: node }));
    let members = run_state.with_playback(|playback: &Playback| membership(playback.session().cluster())).flatten();
    let Some(members) = members.filter(|_| running.system.changes_members()) else { return lead.into_iter().collect() };
    let remove = order("Remove from cluster", AdminCommand::RemoveServer(node));
    if members.voters.contains(node) {
        lead.into_iter().chain([remove]).collect()
    } else if members.learners.contains(node) {
        vec![order("Promote to voter", AdminCommand::AddServer(node)), remove]
    } else {
        vec![
            order("Add to cluster", AdminCommand::AddServer(node)),
            order("Add as learner", AdminCommand::AddLearner(node)),
        ]
    }
}

/// An entry for each link of a node, which opens that link's menu.
fn link_choices(run_state: RunState, gestures: Gestures, node: NodeId) -> Vec<MenuEntry> {
    let frame = run_state.frame.get_untracked();
    let own = frame.links.iter().filter(|link| link.from == node.into() || link.to == node.into());
    own.map(|link| {
        let (label, on) =
            (format!("{}–{}, {}", link.from, link.to, link.state_label()), Selected::Link(link.from, link.to));
        entry(&label, move || gestures.open_menu(on)).view_only()
    })
    .collect()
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
        entry(&words, move || interventions::move_to(run_state, who, region.site())).needs(Tool::LinkSettings)
    };
    there.map(to).collect()
}

/// The entries that inspect a node or client, show only what it can know, and move it.
fn view_entries(run_state: RunState, gestures: Gestures, who: Endpoint) -> Vec<MenuEntry> {
    let (on, party, label) = match who {
        Endpoint::Node(node) => (Selected::Node(node), SeenBy::Node(node), "See as this node"),
        Endpoint::Client(client) => (Selected::Client(client), SeenBy::Client(client), "See as this client"),
    };
    let is_seen_by = run_state.seen_by.get_untracked() == party;
    let (label, party) = if is_seen_by { ("See everything again", SeenBy::Observer) } else { (label, party) };
    let perspective = entry(label, move || run_state.set_perspective(party)).view_only();
    let mut entries = vec![inspect_entry(run_state, "Inspect", on), perspective];
    let is_on_map = gestures.can_move_on_map();
    if is_on_map {
        entries.push(page_entry(gestures, "Move to a region…", on, MenuPage::Regions).needs(Tool::LinkSettings));
    }
    let how = match is_on_map {
        true => "Arrow keys go from region to region, with Shift anywhere; Enter drops",
        false => "Arrow keys move it, Enter drops it",
    };
    let name = endpoint_name(&run_state.frame.read_untracked(), who);
    let grab = move || {
        gestures.moving.set(Some(who));
        run_state.announcement.set(format!("{name} grabbed. {how}; or click where it should go."));
    };
    entries.extend((is_on_map || who.node().is_some()).then(|| entry("Move…", grab).view_only()));
    entries
}

/// A client's context menu: write and read, its automatic requests, faults, and ways to look at it.
fn client_entries(run_state: RunState, gestures: Gestures, client: ClientId, typed: StoredValue<String>) -> Groups {
    let (frame, end) = (run_state.frame.get_untracked(), Endpoint::from(client));
    let mut requests = Vec::new();
    if run_state.scenario().is_some_and(|scenario| scenario.system.has_levels()) {
        for (label, level) in [("Strong read", Level::Strong), ("Nearest-replica read", Level::Fast)] {
            let read = move || interventions::request(run_state, end, Update::ReadAt(level));
            requests.push(entry(label, read).needs(Tool::Read));
        }
    }
    for (label, on) in [("Start auto requests", true), ("Stop auto requests", false)] {
        requests.push(entry(label, move || interventions::set_workload(run_state, client, on)));
    }
    let is_cut_off = frame.clients.iter().any(|it| it.id == client && it.is_cut_off);
    let mut faults = vec![isolate_entry(run_state, end, is_cut_off)];
    let pause = |label, command| command_entry(run_state, label, command).needs(Tool::Pause);
    if run_state.with_playback(|playback| playback.session().cluster().is_asleep(client)) == Some(true) {
        faults.push(pause("Resume", Command::Wake(client)));
    } else if frame.lock.is_some() {
        faults.push(pause("Pause", Command::Sleep { client, stops_clock: false }));
        faults.push(pause("Pause, clock stopped", Command::Sleep { client, stops_clock: true }));
    }
    if setup::can_change_clients(run_state) && frame.clients.len() > 1 {
        faults.push(entry("Remove client", move || setup::change_setup(run_state, Change::RemoveClient(client))));
    }
    vec![
        ("", request_entries(run_state, end, typed)),
        ("Requests", requests),
        ("Faults", faults),
        ("View", view_entries(run_state, gestures, end)),
    ]
}

/// A link's context menu: cut or heal, add delay or loss, flap, and inspect.
fn link_entries(run_state: RunState, from: Endpoint, to: Endpoint) -> Groups {
    let frame = run_state.frame.get_untracked();
    let name = |end| endpoint_name(&frame, end);
    let network = run_state.scenario().map(|scenario| scenario.world.network.clone()).unwrap_or_default();
    let usual = if frame.link(from, to).is_some() { network.between_nodes } else { network.to_clients };
    let sites = frame.map.as_ref().and_then(|map| map.site(from).zip(map.site(to)));
    let usual_delay = sites.map_or(usual.delay, |(from, to)| one_way_delay(round_trip_between(from, to)));
    let both = LinkSpec::both(from, to);
    let set = |label: &str, wire, delay, loss_ppm| {
        let patch = LinkPatch { delay, loss_ppm, ..LinkPatch::default() };
        command_entry(run_state, label, Command::SetLink { wire, patch }).needs(Tool::LinkSettings)
    };
    let delay = |label, ms| set(label, both, Some(Distribution::Constant(SimDuration::from_millis(ms))), None);
    let one_way = |from, to| {
        let label = format!("Cut only from {} to {}", name(from), name(to));
        command_entry(run_state, &label, Command::Cut(LinkSpec::one_way(from, to)))
    };
    // A link that drops every message still looks healthy to an operator.
    let mute = |from, to| {
        let label = format!("Drop all from {} to {}", name(from), name(to));
        set(&label, LinkSpec::one_way(from, to), None, Some(1_000_000))
    };
    let label = if is_broken(&frame, from, to) { "Heal" } else { "Cut" };
    let cut = entry(label, move || interventions::toggle_link(run_state, from, to)).needs(Tool::Links);
    let flap = command_entry(run_state, "Flap", flap_link(from, to)).needs(Tool::LinkSettings);
    let mut view = vec![inspect_entry(run_state, "Inspect", Selected::Link(from, to))];
    if let Some(message) = last_dropped_message(run_state, from, to) {
        view.push(inspect_entry(run_state, "Last dropped message", Selected::Message(message)));
    }
    vec![
        ("", vec![cut, flap, one_way(from, to), one_way(to, from)]),
        ("Deliver by hand", holding_entries(run_state, from, to)),
        (
            "Degrade",
            vec![
                delay("Delay 50 ms", 50),
                delay("Delay 200 ms", 200),
                delay("Delay 1 s", 1_000),
                set("Restore delay and loss", both, Some(usual_delay), Some(usual.loss_ppm)),
                set("Drop 5% of messages", both, None, Some(50_000)),
                set("Drop 30% of messages", both, None, Some(300_000)),
                mute(from, to),
                mute(to, from),
            ],
        ),
        ("View", view),
    ]
}

/// The entries that make a link, or all links, hold their messages or stop doing so.
fn holding_entries(run_state: RunState, from: Endpoint, to: Endpoint) -> Vec<MenuEntry> {
    let (frame, link) = (run_state.frame.get_untracked(), LinkSpec::both(from, to));
    let is_held = frame.held_links.iter().any(|held| [(from, to), (to, from)].contains(held));
    let own = command_entry(
        run_state,
        if is_held { "Stop holding" } else { "Hold messages" },
        Extra::Hold { link, on: !is_held },
    );
    // If time ran on, heartbeats and elections would soon bury the messages that matter.
    let hold_all = move || {
        run_state.apply(Extra::HoldAll(true));
        run_state.update(Playback::pause_at_held_message);
    };
    let all = match is_held {
        true => command_entry(run_state, "Stop on all links", Extra::HoldAll(false)),
        false => entry("Hold on all links", hold_all),
    };
    vec![own, all]
}
