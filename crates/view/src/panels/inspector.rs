//! The inspector: the whole state of anything on the stage, in rows with units, and the reasons for it in plain sentences.
//! Covers nodes, links, messages, operations and clients. Knows nothing of how it is drawn.
//!
//! It shows what is known at the cursor, and nothing later.

mod client;
pub(crate) mod context;
mod link;
mod logs;
pub(crate) mod machine;
pub(crate) mod message;
mod operation;

use netsplit_session::session::AnyWorld;
use netsplit_sim::base::{ClientId, Endpoint, NodeId, OpId, RecordId, SimTime};
use netsplit_sim::sim::World;

use crate::family::protocol_view::ProtocolView;
use crate::family::run_view::details_of;
use crate::stage::SeenBy;
use crate::trace::index::TraceIndex;
pub(crate) use context::InspectContext;
pub use logs::{LogSlot, LogTable, LogTableRow};

/// What can be inspected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InspectTarget {
    Node(NodeId),
    /// The link between two endpoints, the lower ID first.
    Link(Endpoint, Endpoint),
    Client(ClientId),
    /// A message, by the record of its sending.
    Message(RecordId),
    Operation(OpId),
}

/// A fragment of rich text in the inspector: plain text, a link or a time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Inline {
    Text(String),
    /// Text that links to something that can be inspected.
    Mention(String, InspectTarget),
    /// A time that the user can seek to.
    Moment(SimTime),
}

/// The inspector panel's contents for one node, link, client, message or operation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InspectorPage {
    /// What it is: "n1, leader of term 6".
    pub title: String,
    /// The target's state, in titled sections.
    pub sections: Vec<InspectorSection>,
    /// The causal chain: the latest event first, then what led to it, step by step.
    pub causes: Vec<CausalStep>,
}

/// A titled group of rows in the inspector.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InspectorSection {
    pub title: &'static str,
    pub rows: Vec<InspectorRow>,
    /// Data with more than two columns.
    pub table: Option<InspectorTable>,
}

/// A name and a value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InspectorRow {
    /// The name; empty where the value is a sentence of its own.
    pub name: String,
    pub value: Vec<Inline>,
}

/// A table in an inspector section.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InspectorTable {
    /// The column names.
    pub columns: Vec<&'static str>,
    pub rows: Vec<Vec<String>>,
    /// How many more rows there are that are not listed.
    pub omitted_rows: u64,
}

/// One event in the causal chain that the inspector shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CausalStep {
    pub at: SimTime,
    pub description: Vec<Inline>,
}

/// The inspector page for a target at the cluster's current time. `None` if the target doesn't exist then.
#[must_use]
pub fn inspect(cluster: &dyn AnyWorld, trace_index: &TraceIndex, target: InspectTarget) -> Option<InspectorPage> {
    inspect_as(SeenBy::Observer, cluster, trace_index, target)
}

/// The inspector page as one node or client can know it: only its own state and operations. The causal chain is left
/// out, because it involves other participants.
#[must_use]
pub fn inspect_as(
    seen_by: SeenBy,
    cluster: &dyn AnyWorld,
    trace_index: &TraceIndex,
    target: InspectTarget,
) -> Option<InspectorPage> {
    let is_observer = seen_by == SeenBy::Observer;
    let is_known = match target {
        _ if is_observer => true,
        InspectTarget::Node(node) => seen_by.can_see(node.into()),
        InspectTarget::Client(client) => seen_by.can_see(client.into()),
        InspectTarget::Operation(op) => {
            trace_index.operation(op).is_some_and(|op_span| seen_by.can_see(op_span.client.into()))
        }
        // No participant can know the state of a link or of a message in flight.
        InspectTarget::Link(..) | InspectTarget::Message(_) => false,
    };
    let mut page = is_known.then(|| details_of(cluster).inspect(trace_index, target, is_observer))??;
    let terms = details_of(cluster).terms();
    page.title = terms.reword(&page.title);
    for row in page.sections.iter_mut().flat_map(|section| &mut section.rows) {
        row.name = terms.reword(&row.name);
        for part in &mut row.value {
            if let Inline::Text(text) = part {
                *text = terms.reword(text);
            }
        }
    }
    Some(if is_observer { page } else { InspectorPage { causes: Vec::new(), ..page } })
}

/// The inspector page for any target. A node's page depends on its protocol. `is_observer` selects the omniscient
/// viewpoint rather than a node's or client's.
pub(crate) fn build_page<P: ProtocolView>(
    world: &World<P>,
    trace_index: &TraceIndex,
    target: InspectTarget,
    is_observer: bool,
) -> Option<InspectorPage> {
    let context = InspectContext::new(world, trace_index, is_observer);
    match target {
        InspectTarget::Node(node) => P::inspect_node(&context, node),
        InspectTarget::Link(from, to) => link::link_page(&context, from, to),
        InspectTarget::Client(client) => client::client_page(&context, client),
        InspectTarget::Message(message) => message::message_page(&context, message),
        InspectTarget::Operation(op) => operation::operation_page(&context, op),
    }
}

impl InspectorSection {
    pub(crate) fn new(title: &'static str) -> Self {
        Self { title, ..Self::default() }
    }

    pub(crate) fn add_row(&mut self, name: impl Into<String>, value: Vec<Inline>) {
        self.rows.push(InspectorRow { name: name.into(), value });
    }

    /// Adds a row whose value is plain text.
    pub(crate) fn add_text(&mut self, name: impl Into<String>, value: impl Into<String>) {
        self.add_row(name, vec![Inline::Text(value.into())]);
    }
}

impl InspectorPage {
    pub(crate) fn new(title: String) -> Self {
        Self { title, ..Self::default() }
    }

    /// Adds a section, unless it is empty.
    pub(crate) fn add_section(&mut self, section: InspectorSection) {
        let has_rows = section.table.as_ref().is_some_and(|table| !table.rows.is_empty());
        if !section.rows.is_empty() || has_rows {
            self.sections.push(section);
        }
    }
}
