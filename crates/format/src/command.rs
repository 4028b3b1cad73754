//! `[[at]]`: commands at fixed times, one in each entry.

pub(crate) mod drawing;
mod holding;

use netsplit_session::lesson::{move_command, region};
use netsplit_sim::base::{Drift, Endpoint, NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::AdminCommand;
use netsplit_sim::sim::{Action, Command, Site};

use super::cluster::link_and_patch;
use super::keys::{FieldKind, Form, KeyChoice, TableDef, TomlItem};
use super::kinds::{
    ClientName, Delay, DurationKind, EndpointName, Flag, Instant, Integer, LenientList, LinkName, List, NodeName,
    RegionName, RepeatInterval, SignedDuration, TrueOnly,
};
use super::operation::{INVOKE, TYPE};
use super::reader::FileReader;
use super::schema_model::{SchemaBuilder, SchemaType};
use super::store::{InStore, store_of};

/// The most `[[at]]` entries.
pub(super) const ENTRIES_MAX: usize = 1_000;

/// Reads a scenario's `[[at]]` entries, its timed commands, in file order. Checks each against the nodes that exist at
/// its time; `nodes` and `clients` are the initial counts.
pub(super) fn schedule(form: &mut Form<'_, '_>, nodes: u8, clients: u8) -> Vec<InStore<(SimTime, Action)>> {
    let list = LenientList(List { of: TIMED_COMMAND, min: 0, max: ENTRIES_MAX });
    let entries = form.optional("at", list, "Scheduled commands. Those with the same time run in file order.");
    let mut entries = entries.unwrap_or_default();
    let mut order: Vec<(usize, SimTime)> =
        entries.iter().enumerate().filter_map(|(at, entry)| Some((at, entry.as_ref()?.it.0))).collect();
    netsplit_sim::base::sort_by_key(&mut order, |(_, time)| *time);
    let mut nodes = nodes;
    let mut sites = form.reader().map(|reader| reader.names.sites()).unwrap_or_default();
    for (at, _) in order {
        let Some(InStore { it: (time, command), .. }) = &mut entries[at] else { continue };
        if let Action::Command(Command::Move { who, to, .. }) = command {
            // Others may have moved before.
            let (who, to) = (*who, to.clone());
            *command = move_command(who, to.clone(), &sites).into();
            sites.retain(|(other, _)| *other != who);
            sites.push((who, to));
        }
        if let Err(error) = command.check(nodes, clients) {
            form.problem_of_entry("at", at, None, format!("at {}, {error}", SimDuration(time.0)));
        }
        if *command == Command::AddNode {
            nodes = nodes.saturating_add(1);
        }
    }
    entries.into_iter().flatten().collect()
}

/// A scenario's `[[at]]` table: one command, such as a crash, and the time at which it runs.
pub(crate) const TIMED_COMMAND: TableDef<InStore<(SimTime, Action)>> = TableDef {
    name: "at entry",
    heading: "[[at]]",
    doc: "One command, and when it is carried out.",
    form: |form| {
        let time = form.required("time", Instant, "When.");
        let doc = "Which store the command goes to, if there are several; the first by default. Faults of nodes, \
            links and clocks affect all stores.";
        let store = store_of(form, doc);
        let command = action_keys(form).end();
        let is_asked = command.as_ref().is_none_or(Action::is_store_request);
        if !is_asked && form.table().is_some_and(|table| table.get("store").is_some()) {
            form.problem("store", "this command affects the nodes, and so every store on them: remove `store`");
        }
        Some(InStore { store, it: (time?, command?) })
    },
};

/// Declares the TOML key of every action, as alternatives.
fn action_keys<'f, 'a, 's>(form: &'f mut Form<'a, 's>) -> KeyChoice<'f, 'a, 's, Action> {
    let mut choice = form.choice("a command");
    add_link_commands(&mut choice);
    add_process_commands(&mut choice);
    add_node_commands(&mut choice);
    add_client_commands(&mut choice);
    add_admin_commands(&mut choice);
    let mut choice = choice.widen();
    holding::add_keys(&mut choice);
    choice
}

/// The same for a lesson's script, which can also edit a space-time diagram.
pub(super) fn script_action_keys<'f, 'a, 's>(form: &'f mut Form<'a, 's>) -> KeyChoice<'f, 'a, 's, Action> {
    let mut choice = action_keys(form);
    drawing::add_keys(&mut choice);
    choice
}

/// Registers the TOML keys of the network commands, such as `cut`, `heal` and `partition`, as alternatives.
fn add_link_commands(choice: &mut KeyChoice<'_, '_, '_, Command>) {
    let doc = "Cuts a link: messages in flight and later ones are dropped, and neither end is notified.";
    choice.case("cut", LinkName, doc, Command::Cut);
    let doc = "Cuts several links at once.";
    choice.case("cut_many", List { of: LinkName, min: 1, max: 200 }, doc, Command::CutMany);
    choice.case("heal", LinkName, "Heals a link, and stops its flapping.", Command::Heal);
    let doc = "Heals several links at once, and stops their flapping.";
    choice.case("heal_many", List { of: LinkName, min: 1, max: 200 }, doc, Command::HealMany);
    let doc =
        "Partitions the named nodes and clients: links between groups are cut, and links within a group are healed.";
    choice.case("partition", PartitionKind, doc, |groups| Command::Partition { groups });
    choice.case("heal_all", TrueOnly, "Heals every cut link and stops all flapping.", |()| Command::HealAll);
    choice.case("isolate", EndpointName, "Cuts every link of one node or client.", Command::Isolate);
    choice.case("set_link", SET_LINK, "Changes some settings of a link.", |command| command);
    let doc = "Moves a node or client to another region: its links take the published round trips from there.";
    choice.case("move", MOVE, doc, |command| command);
    choice.case("flap", FLAP, "Makes a link flap until `heal`.", |command| command);
}

/// Registers the TOML keys of the process commands, such as `crash`, `restart` and `pause`, as alternatives.
fn add_process_commands(choice: &mut KeyChoice<'_, '_, '_, Command>) {
    let doc = "Crashes a process. Durable writes survive on its disk. Takes a node such as `\"n3\"`, or a table.";
    choice.case("crash", CrashKind, doc, |command| command);
    choice.case("restart", NodeName, "Starts a process that is down, from the state on its disk.", Command::Restart);
    choice.case("wipe", NodeName, "Stops a process and erases its disk.", Command::Wipe);
    choice.case(
        "pause",
        NodeName,
        "Pauses a process: it keeps its role, and incoming messages queue up.",
        Command::Pause,
    );
    choice.case("resume", NodeName, "Resumes a paused process.", Command::Resume);
    let doc = "Starts a new process with an empty disk, under the next free name.";
    choice.case("add_node", TrueOnly, doc, |()| Command::AddNode);
}

/// Registers the TOML keys of the commands that change a node's speed, disk or clocks, as alternatives.
fn add_node_commands(choice: &mut KeyChoice<'_, '_, '_, Command>) {
    choice.case("set_service", SET_SERVICE, "Sets how long a node takes to process each input.", |command| command);
    choice.case("set_sync", SET_SYNC, "Sets how long a node's disk takes to make a write durable.", |command| command);
    let doc = "Makes a disk lie: it reports a write as durable, and keeps it in a cache that a crash loses.";
    choice.case("lying_disk", LYING_DISK, doc, |command| command);
    let doc = "Makes a disk sync properly again. Its cached writes become durable.";
    choice.case("honest_disk", NodeName, doc, |node| Command::SetLying { node, flush_after: None });
    choice.case("drift", DRIFT, "Sets how fast a node's clocks run.", |command| command);
    choice.case("step_wall", STEP_WALL, "Steps a node's wall clock, forward or back.", |command| command);
}

/// Registers the TOML keys of the client commands, such as `invoke`, `start_workload` and `sleep`, as alternatives.
fn add_client_commands(choice: &mut KeyChoice<'_, '_, '_, Command>) {
    choice.case("invoke", INVOKE, "Makes a client invoke one operation.", |command| command);
    choice.case("type", TYPE, "Types into a text box at a replica, or deletes there.", |command| command);
    let set = |on| move |client| Command::SetWorkload { client, on };
    choice.case("start_workload", ClientName, "Restarts a client's workload.", set(true));
    choice.case("stop_workload", ClientName, "Stops a client's workload.", set(false));
    let sleep = |stops_clock| move |client| Command::Sleep { client, stops_clock };
    let doc = "Pauses a client, as a long garbage collection would: its clock keeps running and messages queue up.";
    choice.case("sleep", ClientName, doc, sleep(false));
    choice.case("suspend", ClientName, "Suspends a client, like closing a laptop: its clock stops too.", sleep(true));
    choice.case("wake", ClientName, "Resumes a client where it left off.", Command::Wake);
}

/// Registers the TOML keys of the commands for leadership transfer and membership changes, as alternatives.
fn add_admin_commands(choice: &mut KeyChoice<'_, '_, '_, Command>) {
    let to_leader = |order| Command::Order { node: None, order };
    let doc = "Asks the leader to transfer leadership to this node. In primary-backup, the replica is asked directly \
               and takes over if there is no primary.";
    choice.case("transfer", NodeName, doc, move |to| to_leader(AdminCommand::Transfer { to }));
    let doc = "Asks the leader to add this node to the cluster. It votes once it has caught up.";
    choice.case("add_server", NodeName, doc, move |node| to_leader(AdminCommand::AddServer(node)));
    let doc = "Asks the leader to add this node as a learner, which gets the data but doesn't vote.";
    choice.case("add_learner", NodeName, doc, move |node| to_leader(AdminCommand::AddLearner(node)));
    let doc = "Asks the leader to remove this node from the cluster.";
    choice.case("remove_server", NodeName, doc, move |node| to_leader(AdminCommand::RemoveServer(node)));
    choice.case("order", ORDER, "Sends one of these requests to a specific node, leader or not.", |command| command);
}

/// The `order` command's table: a leadership transfer or membership change, sent to a given node, leader or not.
const ORDER: TableDef<Command> = TableDef {
    name: "order",
    heading: "`order`",
    doc: "An operator's request to a specific node.",
    form: |form| {
        let node = form.required("at", NodeName, "Which node is asked.");
        let mut choice = form.choice("an order");
        choice.case("transfer", NodeName, "Transfer leadership to this node.", |to| AdminCommand::Transfer { to });
        choice.case("add_server", NodeName, "Add this node to the cluster.", AdminCommand::AddServer);
        choice.case(
            "add_learner",
            NodeName,
            "Add this node as a learner, which gets the data but doesn't vote.",
            AdminCommand::AddLearner,
        );
        choice.case("remove_server", NodeName, "Remove this node from the cluster.", AdminCommand::RemoveServer);
        let order = choice.end();
        Some(Command::Order { node: Some(node?), order: order? })
    },
};

/// Parses the sides of a `partition` command, as lists of names. Each node or client is on one side at most.
struct PartitionKind;

/// The most sides in a `partition` command.
const GROUPS_MAX: usize = 16;
/// The most nodes and clients on one side of a `partition` command.
const MEMBERS_MAX: usize = 64;

impl FieldKind for PartitionKind {
    type Value = Vec<Vec<Endpoint>>;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<Self::Value> {
        let mut seen = Vec::new();
        for member in
            item.get_ref().as_array().into_iter().flatten().filter_map(|side| side.get_ref().as_array()).flatten()
        {
            match member.get_ref().as_str() {
                Some(name) if seen.contains(&name) => {
                    reader.problem(member.span(), format!("`{}` is in two groups", FileReader::shorten(name)));
                }
                Some(name) if seen.len() < GROUPS_MAX * MEMBERS_MAX => seen.push(name),
                Some(_) | None => {}
            }
        }
        let side = List { of: EndpointName, min: 1, max: MEMBERS_MAX };
        let groups = List { of: side, min: 2, max: GROUPS_MAX }.read(item, reader)?;
        Some(groups)
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        let side = SchemaType::List { of: Box::new(EndpointName.describe(schema)), min: 1, max: MEMBERS_MAX };
        let doc = "The sides of a partition: `[[\"n1\", \"n2\", \"Alice\"], [\"n3\", \"n4\", \"n5\"]]`.";
        schema.define_value("groups", doc, SchemaType::List { of: Box::new(side), min: 2, max: GROUPS_MAX })
    }
}

/// The `set_link` command's table: a link, and the settings to change on it.
const SET_LINK: TableDef<Command> = TableDef {
    name: "set_link",
    heading: "`set_link`",
    doc: "Changes to a link. Other settings keep their values.",
    form: |form| {
        let (wire, patch) = link_and_patch(form);
        Some(Command::SetLink { wire: wire?, patch })
    },
};

/// The `move` command's table: a node or client, and the geographic region that it moves to.
const MOVE: TableDef<Command> = TableDef {
    name: "move",
    heading: "`move`",
    doc: "Moves a node or client to another region. Requires regions: see `at` in `[cluster]`.",
    form: |form| {
        let who = form.required("who", EndpointName, "The node or client.");
        let to: Option<Site> =
            form.required("to", RegionName, "The destination region.").and_then(|id| Some(region(&id)?.site()));
        let sites = form.reader().map(|reader| reader.names.sites()).unwrap_or_default();
        if sites.is_empty() && form.reader().is_some() {
            form.problem("to", "the nodes aren't in regions: set `at` in `[cluster]` first");
        }
        Some(move_command(who?, to?, &sites))
    },
};

/// The `flap` command's table: a link, and how long it alternately stays up and down.
const FLAP: TableDef<Command> = TableDef {
    name: "flap",
    heading: "`flap`",
    doc: "A link that goes down and up by itself.",
    form: |form| {
        let wire = form.required("link", LinkName, "Which link.");
        let up = form.required("up", RepeatInterval, "How long it stays up.");
        let down = form.required("down", RepeatInterval, "How long it stays down.");
        Some(Command::Flap { wire: wire?, up: up?, down: down? })
    },
};

/// Parses the `crash` command's argument: a node such as `"n3"`, or a table with more options.
struct CrashKind;

/// The `crash` command as a table: the node, and whether some of its unsynced writes survive.
const CRASH: TableDef<Command> = TableDef {
    name: "crash",
    heading: "`crash`",
    doc: "A crash, with control over what happens to unsynced writes.",
    form: |form| {
        let node = form.required("node", NodeName, "Which node.");
        let doc = "Whether a random number of the unsynced writes survive, as they may on a real disk.";
        let keep_some = form.with_default("keep_some", Flag, doc, false);
        Some(Command::Crash { node: node?, keep_some })
    },
};

impl FieldKind for CrashKind {
    type Value = Command;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<Command> {
        if item.get_ref().is_table() {
            return CRASH.read(item, reader);
        }
        NodeName.read(item, reader).map(|node| Command::Crash { node, keep_some: false })
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        SchemaType::Either(vec![NodeName.describe(schema), CRASH.describe(schema)])
    }
}

/// Defines a command that takes a node and a delay.
macro_rules! node_and_delay {
    ($name:ident, $key:literal, $heading:literal, $doc:literal, $make:expr) => {
        const $name: TableDef<Command> = TableDef {
            name: $key,
            heading: $heading,
            doc: $doc,
            form: |form| {
                let node = form.required("node", NodeName, "Which node.");
                let takes = form.required("takes", Delay, "How long.");
                let make: fn(NodeId, _) -> Command = $make;
                Some(make(node?, takes?))
            },
        };
    };
}

node_and_delay!(
    SET_SERVICE,
    "set_service",
    "`set_service`",
    "How long a node takes to process each input.",
    |node, service| { Command::SetService { node, service } }
);
node_and_delay!(SET_SYNC, "set_sync", "`set_sync`", "How long a disk takes to make a write durable.", |node, sync| {
    Command::SetSync { node, sync }
});

/// The `lying_disk` command's table: a node whose disk reports writes as durable before it flushes them.
const LYING_DISK: TableDef<Command> = TableDef {
    name: "lying_disk",
    heading: "`lying_disk`",
    doc: "A disk that lies about syncing. Hostile: no protocol is safe on it.",
    form: |form| {
        let node = form.required("node", NodeName, "Which node.");
        let doc = "How long a write stays in the cache that a crash loses.";
        let flush_after = form.required("flush_after", DurationKind::REPEATED, doc);
        Some(Command::SetLying { node: node?, flush_after: Some(flush_after?) })
    },
};

/// The `drift` command's table: a node, and how much faster or slower its clocks run, in parts per million.
const DRIFT: TableDef<Command> = TableDef {
    name: "drift",
    heading: "`drift`",
    doc: "How fast a node's oscillator runs.",
    form: |form| {
        let node = form.required("node", NodeName, "Which node.");
        let ppm = Integer { min: -Drift::MAX_PPM, max: Drift::MAX_PPM };
        let ppm = form.required("ppm", ppm, "The drift from true time, in parts per million. Negative is slower.");
        Some(Command::SetDrift { node: node?, drift: Drift(ppm?) })
    },
};

/// The `step_wall` command's table: a node, and how far its wall clock jumps forward or back.
const STEP_WALL: TableDef<Command> = TableDef {
    name: "step_wall",
    heading: "`step_wall`",
    doc: "A step of a node's wall clock.",
    form: |form| {
        let node = form.required("node", NodeName, "Which node.");
        let by = form.required("by", SignedDuration { max: SimDuration::from_secs(86_400) }, "By how much.");
        Some(Command::StepWall { node: node?, by_us: by? })
    },
};
