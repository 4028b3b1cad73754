//! Names of nodes, clients, stores and links. They must exist.

use netsplit_session::lesson::{Stores, region, regions};
use netsplit_sim::base::{ClientId, Endpoint, NodeId};
use netsplit_sim::sim::{Direction, LinkSpec};

use crate::keys::{FieldKind, TomlItem};
use crate::nearest::{help, nearest};
use crate::reader::FileReader;
use crate::schema_model::{SchemaBuilder, SchemaType};

/// Reads the name of a node, such as `"n3"`.
#[derive(Clone, Copy)]
pub(crate) struct NodeName;

impl FieldKind for NodeName {
    type Value = NodeId;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<NodeId> {
        let name = reader.text(item, "expected a node name such as \"n1\"")?;
        reader.node(name, item.span())
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        schema.define_value(
            "node",
            "The name of a node: `\"n1\"`, `\"n2\"`, ...",
            SchemaType::Pattern("^n[1-9][0-9]?$"),
        )
    }
}

/// Reads the name of a client, such as `"Alice"`.
#[derive(Clone, Copy)]
pub(crate) struct ClientName;

impl FieldKind for ClientName {
    type Value = ClientId;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<ClientId> {
        let name = reader.text(item, "expected a client name")?;
        reader.client(name, item.span())
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        schema.define_value("client", "The name of a `[[client]]`.", SchemaType::Text { min: 1, max: 32 })
    }
}

/// The name of a store, such as `"cart"`, in a scenario with several. It is read as the store's index.
#[derive(Clone, Copy)]
pub(crate) struct StoreName;

impl FieldKind for StoreName {
    type Value = usize;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<usize> {
        let name = reader.text(item, "expected a store name")?;
        let place = reader.names.stores.iter().position(|(store, _)| store == name);
        if place.is_none() {
            let message = format!("there is no store `{}`", FileReader::shorten(name));
            let help = help(name, reader.names.stores.iter().map(|(store, _)| store.as_str()));
            let alone = "the scenario has a single, unnamed store: remove this key";
            reader.problem_with_help(item.span(), message, help.unwrap_or_else(|| alone.to_owned()));
        }
        place
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        schema.define_value(
            "store name",
            "The name of a `[[store]]`.",
            SchemaType::Text { min: 1, max: Stores::NAME_MAX },
        )
    }
}

/// The name of a region, such as `"frankfurt"`.
#[derive(Clone, Copy)]
pub(crate) struct RegionName;

impl FieldKind for RegionName {
    type Value = String;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<String> {
        let name = reader.text(item, "expected a region name")?;
        if region(name).is_none() {
            let message = format!("there is no region `{}`", FileReader::shorten(name));
            let help = help(name, regions().map(|region| region.id)).unwrap_or_default();
            reader.problem_with_help(item.span(), message, help);
            return None;
        }
        Some(name.to_owned())
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        let doc = "The name of a region: a row of `assets/regions.tsv`, such as `\"frankfurt\"`.";
        schema.define_value("region", doc, SchemaType::Pattern("^[a-z-]+$"))
    }
}

/// Reads the name of a node or a client.
#[derive(Clone, Copy)]
pub(crate) struct EndpointName;

/// Finds the endpoint with a name, or reports that there is none.
fn resolve_endpoint(name: &str, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<Endpoint> {
    if crate::reader::node_number(name).is_some() {
        return reader.node(name, item.span()).map(Endpoint::Node);
    }
    if let Some(slot) = reader.names.client_slot(name) {
        return u8::try_from(slot).ok().map(|slot| Endpoint::Client(ClientId(slot)));
    }
    let message = format!("there is no node or client `{}`", FileReader::shorten(name));
    let nearest = nearest(name, reader.names.clients.iter().map(String::as_str));
    let help = match nearest {
        Some(client) => format!("did you mean `{client}`?"),
        None => format!("the nodes are `n1` to `n{}`", reader.names.nodes),
    };
    reader.problem_with_help(item.span(), message, help);
    None
}

impl FieldKind for EndpointName {
    type Value = Endpoint;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<Endpoint> {
        let name = reader.text(item, "expected a node or client name")?;
        resolve_endpoint(name, item, reader)
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        schema.define_value("endpoint", "The name of a node or a client.", SchemaType::Text { min: 1, max: 32 })
    }
}

/// Reads a link: `"n1-n2"` for both directions, `"n1->n2"` for one.
#[derive(Clone, Copy)]
pub struct LinkName;

impl FieldKind for LinkName {
    type Value = LinkSpec;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<LinkSpec> {
        let text = reader.text(item, "expected a link such as \"n1-n2\" or \"n1->n2\"")?;
        let (names, direction) = match text.split_once("->") {
            Some(names) => (Some(names), Direction::OneWay),
            None => (text.split_once('-'), Direction::Both),
        };
        let Some((from, to)) = names else {
            let message = format!("`{}` is not a link", FileReader::shorten(text));
            reader.problem_with_help(
                item.span(),
                message,
                "write \"n1-n2\" for both directions, or \"n1->n2\" for one",
            );
            return None;
        };
        let (from, to) = (resolve_endpoint(from.trim(), item, reader), resolve_endpoint(to.trim(), item, reader));
        let wire = LinkSpec { from: from?, to: to?, direction };
        if wire.from == wire.to {
            reader.problem(item.span(), "the two ends of a link must be different");
            return None;
        }
        if wire.from.node().is_none() && wire.to.node().is_none() {
            reader.problem(item.span(), "there is no link between two clients");
            return None;
        }
        Some(wire)
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        let doc = "A link between two nodes, or a node and a client: `\"n1-n2\"` means both ways, `\"n1->n2\"` only what \
                   goes from the first to the second.";
        schema.define_value("link", doc, SchemaType::Pattern("^[^-> ]+ *->? *[^-> ]+$"))
    }
}
