//! The inspector: the whole state of anything on the stage, in rows with units, and the reasons for it in plain sentences.
//! Covers nodes, links, messages, operations and clients. Knows nothing of how it is drawn.
//!
//! It shows what is known at the cursor, and nothing later.

mod client;
mod link;
pub(crate) mod machine;
pub(crate) mod message;
mod operation;
pub(crate) mod scene;

use netsplit_session::session::Cluster;
use netsplit_session::with_world;
use netsplit_sim::base::{ClientId, Endpoint, NodeId, OpId, RecordId, SimTime};
use netsplit_sim::sim::World;

use crate::Pictured;
use crate::chronicle::Chronicle;
use crate::stage::SeenBy;
pub(crate) use scene::Scene;

/// What can be inspected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    Node(NodeId),
    /// The link between two endpoints, the lower name first.
    Link(Endpoint, Endpoint),
    Client(ClientId),
    /// A message, by the record of its sending.
    Message(RecordId),
    Operation(OpId),
}

/// A part of a sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Piece {
    Text(String),
    /// Text that links to something that can be inspected.
    Mention(String, Target),
    /// A time that the user can seek to.
    Moment(SimTime),
}

/// What the inspector shows of one target.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sheet {
    /// What it is: "n1, leader of term 6".
    pub title: String,
    /// Its state.
    pub groups: Vec<Group>,
    /// The reasons for it: what happened, and then what led to it, step by step.
    pub why: Vec<Reason>,
}

/// Rows that belong together.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Group {
    pub title: &'static str,
    pub rows: Vec<Row>,
    /// Data with more than two columns.
    pub table: Option<Table>,
}

/// A name and a value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The name; empty where the value is a sentence of its own.
    pub name: String,
    pub value: Vec<Piece>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Table {
    /// The column names.
    pub head: Vec<&'static str>,
    pub rows: Vec<Vec<String>>,
    /// How many more rows there are that are not listed.
    pub left_out: u64,
}

/// An event, as a reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reason {
    pub at: SimTime,
    pub words: Vec<Piece>,
}

/// The sheet of a target at the cluster's current moment. `None` if there is no such target then.
#[must_use]
pub fn inspect(cluster: &Cluster, chronicle: &Chronicle, target: Target) -> Option<Sheet> {
    inspect_as(SeenBy::Observer, cluster, chronicle, target)
}

/// The sheet as far as a party of the run can know it: its own state and operations. It has no reasons, since
/// those lie with others.
#[must_use]
pub fn inspect_as(seen_by: SeenBy, cluster: &Cluster, chronicle: &Chronicle, target: Target) -> Option<Sheet> {
    let is_observed = seen_by == SeenBy::Observer;
    let is_known = match target {
        _ if is_observed => true,
        Target::Node(node) => seen_by.is_at(node.into()),
        Target::Client(client) => seen_by.is_at(client.into()),
        Target::Operation(op) => chronicle.operation(op).is_some_and(|bar| seen_by.is_at(bar.client.into())),
        // No party of the run knows what becomes of a message in flight, or of a link.
        Target::Link(..) | Target::Message(_) => false,
    };
    let sheet = is_known.then(|| with_world!(cluster, world => sheet(world, chronicle, target, is_observed)))??;
    Some(if is_observed { sheet } else { Sheet { why: Vec::new(), ..sheet } })
}

/// The sheet of any target. A node's depends on its protocol.
fn sheet<P: Pictured>(world: &World<P>, chronicle: &Chronicle, target: Target, is_observed: bool) -> Option<Sheet> {
    let scene = Scene::new(world, chronicle, is_observed);
    match target {
        Target::Node(node) => P::sheet(&scene, node),
        Target::Link(from, to) => link::sheet(&scene, from, to),
        Target::Client(client) => client::sheet(&scene, client),
        Target::Message(message) => message::sheet(&scene, message),
        Target::Operation(op) => operation::sheet(&scene, op),
    }
}

impl Group {
    pub(crate) fn new(title: &'static str) -> Self {
        Self { title, ..Self::default() }
    }

    pub(crate) fn row(&mut self, name: impl Into<String>, value: Vec<Piece>) {
        self.rows.push(Row { name: name.into(), value });
    }

    pub(crate) fn text(&mut self, name: impl Into<String>, value: impl Into<String>) {
        self.row(name, vec![Piece::Text(value.into())]);
    }
}

impl Sheet {
    pub(crate) fn new(title: String) -> Self {
        Self { title, ..Self::default() }
    }

    /// Adds a group, unless it is empty.
    pub(crate) fn add(&mut self, group: Group) {
        let has_rows = group.table.as_ref().is_some_and(|table| !table.rows.is_empty());
        if !group.rows.is_empty() || has_rows {
            self.groups.push(group);
        }
    }
}
