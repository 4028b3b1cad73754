//! `[cluster]`, `[network]`, `[disk]`, `[limits]`: the world around the protocol.

use netsplit_session::lesson::Scenario;
use netsplit_sim::base::{NodeId, SimTime};
use netsplit_sim::sim::{DiskSettings, Limits, LinkPatch, LinkRule, LinkSettings, LinkSpec, NetworkConfig};

use super::keys::{Form, TableDef};
use super::kinds::{Delay, Flag, Instant, Integer, LinkName, List, NodeName, Percent, RegionName};

/// The description of a link's `delay` key in the generated documentation.
const DELAY_DOC: &str = "How long a message takes, one way.";
/// The description of a link's `loss` key in the generated documentation.
const LOSS_DOC: &str = "The probability that a message is lost.";

/// The most `[[network.link]]` entries.
const RULES_MAX: usize = 500;

/// What a scenario's `[cluster]` table says, besides the nodes' regions.
pub(super) struct Cluster {
    pub(super) nodes: u8,
    /// The nodes that don't start with the others, and when they do.
    pub(super) late: Vec<(NodeId, Option<SimTime>)>,
}

const LATE_NODE: TableDef<(NodeId, Option<SimTime>)> = TableDef {
    name: "late node",
    heading: "an entry of `late`",
    doc: "A node that starts after the others. It is a member all along, and its disk has the scenario's `data`.",
    form: |form| {
        let node = form.required("node", NodeName, "Which node.");
        let time =
            form.optional("time", Instant, "When it starts. Otherwise it waits for the user, or for a `restart`.");
        Some((node?, time))
    },
};

/// A scenario's `[cluster]` table.
pub(super) const CLUSTER: TableDef<Cluster> = TableDef {
    name: "cluster",
    heading: "[cluster]",
    doc: "The nodes that start: `n1`, `n2`, ...",
    form: |form| {
        let nodes = form.required("nodes", Integer { min: 1, max: Scenario::NODES_MAX }, "How many nodes there are.");
        let doc = "The region of each node, in order. Links between regions take half of their published median round trip each way; \
                   `[[network.link]]` overrides that.";
        let regions = List { of: RegionName, min: 1, max: usize::from(Scenario::NODES_MAX) };
        let regions = form.optional("at", regions, doc).unwrap_or_default();
        if !regions.is_empty() && nodes.is_some_and(|nodes| usize::from(nodes) != regions.len()) {
            form.problem("at", format!("expected one region per node, found {}", regions.len()));
        }
        if let Some(reader) = form.reader() {
            let place = |(slot, region)| (NodeId::from_slot(slot).into(), region);
            reader.names.regions.extend(regions.into_iter().enumerate().map(place));
            reader.names.nodes = nodes.unwrap_or(reader.names.nodes);
        }
        let list = List { of: LATE_NODE, min: 1, max: usize::from(Scenario::NODES_MAX) };
        let late = form.optional("late", list, "The nodes that aren't running at first.").unwrap_or_default();
        if let Some(at) = (1..late.len()).find(|at| late[..*at].iter().any(|(node, _)| *node == late[*at].0)) {
            form.problem_of_entry("late", at, Some("node"), format!("{} is listed twice", late[at].0));
        }
        Some(Cluster { nodes: nodes?, late })
    },
};

/// A scenario's `[network]` table: the settings of node and client links, and overrides for single links.
pub(super) const NETWORK: TableDef<NetworkConfig> = TableDef {
    name: "network",
    heading: "[network]",
    doc: "The links between all nodes, and between every client and every node.",
    form: |form| {
        let between_nodes =
            form.with_default("between_nodes", LINK_SETTINGS, "Between nodes.", LinkSettings::default());
        let to_clients =
            form.with_default("to_clients", LINK_SETTINGS, "Between a client and a node.", LinkSettings::default());
        let rules =
            form.optional("link", RULES, "Overrides for individual links, applied in order.").unwrap_or_default();
        Some(NetworkConfig { between_nodes, to_clients, rules })
    },
};

/// The list of `[[network.link]]` entries, which override the settings of single links.
const RULES: List<TableDef<LinkRule>> = List { of: LINK_RULE, min: 0, max: RULES_MAX };

/// The `network` table in a lesson step's changes to its scenario. Link settings that are left out stay as they are.
pub(super) const NETWORK_CHANGE: TableDef<NetworkConfig> = TableDef {
    name: "network change",
    heading: "`network`",
    doc: "Changes to the links. Omitted settings keep the scenario's values.",
    form: |form| {
        let base = base_network(form);
        let between_nodes = form.with_default("between_nodes", NODE_LINKS_CHANGE, "Between nodes.", base.between_nodes);
        let to_clients =
            form.with_default("to_clients", CLIENT_LINKS_CHANGE, "Between a client and a node.", base.to_clients);
        let rules = form.optional("link", RULES, "Overrides for individual links, replacing the existing ones.");
        Some(NetworkConfig { between_nodes, to_clients, rules: rules.unwrap_or(base.rules) })
    },
};

/// The table of changes to the links between nodes. Omitted keys keep the values of the lesson's scenario.
const NODE_LINKS_CHANGE: TableDef<LinkSettings> = TableDef {
    form: |form| {
        let base = base_network(form).between_nodes;
        Some(link_settings(form, base))
    },
    ..LINK_SETTINGS
};

/// The table of changes to the links between clients and nodes. Omitted keys keep the values of the lesson's scenario.
const CLIENT_LINKS_CHANGE: TableDef<LinkSettings> = TableDef {
    form: |form| {
        let base = base_network(form).to_clients;
        Some(link_settings(form, base))
    },
    ..LINK_SETTINGS
};

/// The network settings that a lesson step's changes start from: those of its scenario, or else the defaults.
fn base_network(form: &mut Form<'_, '_>) -> NetworkConfig {
    form.reader().and_then(|reader| reader.names.network.clone()).unwrap_or_default()
}

/// The network of a scenario without `[network]`.
pub(super) fn default_network() -> NetworkConfig {
    NetworkConfig::default()
}

/// The table of a link's delay, loss, duplication and reordering.
const LINK_SETTINGS: TableDef<LinkSettings> = TableDef {
    name: "link settings",
    heading: "the settings of links",
    doc: "How a link treats messages while it is up.",
    form: |form| Some(link_settings(form, LinkSettings::default())),
};

/// Reads a link's `delay`, `loss`, `duplicate` and `reorder`, taking omitted ones from `defaults`.
fn link_settings(form: &mut Form<'_, '_>, defaults: LinkSettings) -> LinkSettings {
    let doc = "The probability that a message is duplicated.";
    LinkSettings {
        delay: form.with_default("delay", Delay, DELAY_DOC, defaults.delay),
        loss_ppm: form.with_default("loss", Percent::CHANCE, LOSS_DOC, defaults.loss_ppm),
        duplicate_ppm: form.with_default("duplicate", Percent::CHANCE, doc, defaults.duplicate_ppm),
        reorder: form.with_default("reorder", Flag, "Whether a message may overtake an earlier one.", defaults.reorder),
    }
}

/// A `[[network.link]]` table, which overrides the settings of one link.
const LINK_RULE: TableDef<LinkRule> = TableDef {
    name: "link rule",
    heading: "[[network.link]]",
    doc: "An override for one link. Omitted settings keep the network-wide values.",
    form: |form| {
        let (wire, patch) = link_and_patch(form);
        Some(LinkRule { wire: wire?, patch })
    },
};

/// Reads the `link` key and the settings to change on that link. Reports a problem if none is given.
pub(super) fn link_and_patch(form: &mut Form<'_, '_>) -> (Option<LinkSpec>, LinkPatch) {
    let wire = form.required("link", LinkName, "Which link.");
    let patch = LinkPatch {
        delay: form.optional("delay", Delay, DELAY_DOC),
        loss_ppm: form.optional("loss", Percent::CHANCE, LOSS_DOC),
        duplicate_ppm: form.optional("duplicate", Percent::CHANCE, "The probability that a message is duplicated."),
        reorder: form.optional("reorder", Flag, "Whether a message may overtake an earlier one."),
    };
    let says_something = ["delay", "loss", "duplicate", "reorder"]
        .iter()
        .any(|key| form.table().is_some_and(|table| table.get(*key).is_some()));
    if !says_something {
        form.report_missing("nothing changes on this link: set `delay`, `loss`, `duplicate` or `reorder`");
    }
    (wire, patch)
}

/// A scenario's `[disk]` table: how long every node's disk takes to make a write durable.
pub(super) const DISK: TableDef<DiskSettings> = TableDef {
    name: "disk",
    heading: "[disk]",
    doc: "Every node's disk at the start.",
    form: |form| {
        let defaults = DiskSettings::default();
        Some(DiskSettings {
            sync: form.with_default("sync", Delay, "How long it takes to make a write durable.", defaults.sync),
        })
    },
};

/// A scenario's `[limits]` table: caps on messages, operations, events and trace size, at which a run halts.
pub(super) const LIMITS: TableDef<Limits> = TableDef {
    name: "limits",
    heading: "[limits]",
    doc: "Resource limits. A run that reaches one reports it and stops.",
    form: |form| {
        let most = Limits::default();
        let count = |max| Integer { min: 1_u32, max };
        let messages = count(most.messages_in_flight);
        let operations = count(most.open_operations);
        let inputs = count(most.inbox);
        let bytes = Integer { min: 1, max: most.trace_bytes };
        let events = Integer { min: 1, max: most.events };
        let doc = "Inputs queued at one node. Further messages are dropped, as with a full socket buffer.";
        Some(Limits {
            messages_in_flight: form.with_default(
                "messages_in_flight",
                messages,
                "Messages in flight.",
                most.messages_in_flight,
            ),
            open_operations: form.with_default(
                "open_operations",
                operations,
                "Operations open at once.",
                most.open_operations,
            ),
            inbox: form.with_default("inbox", inputs, doc, most.inbox),
            trace_bytes: form.with_default("trace_bytes", bytes, "Bytes of trace.", most.trace_bytes),
            events: form.with_default("events", events, "Events.", most.events),
        })
    },
};
