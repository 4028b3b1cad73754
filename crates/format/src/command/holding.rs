//! The actions that hold a link's messages, deliver, drop or duplicate them, and fire timers.

use netsplit_sim::protocol::TimerKind;
use netsplit_sim::sim::{Action, Direction, Extra, HeldMessage};

use crate::keys::{FieldKind, KeyChoice, TableDef, TomlItem};
use crate::kinds::{Integer, Keywords, LinkName, NodeName, TrueOnly};
use crate::reader::FileReader;
use crate::schema_model::{SchemaBuilder, SchemaType};

/// Registers their TOML keys as alternatives.
pub(super) fn add_keys(choice: &mut KeyChoice<'_, '_, '_, Action>) {
    let hold = |on| move |link| Extra::Hold { link, on }.into();
    choice.case("hold", LinkName, "Holds a link's messages, including those in flight.", hold(true));
    choice
        .case("hold_all", TrueOnly, "Holds the messages of all links between nodes.", |()| Extra::HoldAll(true).into());
    choice.case("release", LinkName, "Delivers a link's held messages, and stops holding.", hold(false));
    choice.case("release_all", TrueOnly, "The same for all links.", |()| Extra::HoldAll(false).into());
    let doc = "Delivers a held message: the oldest on a link such as `\"n1->n2\"`, or the one that a table names. In a \
               lesson, 20 ms then pass, in which the receiver can reply.";
    choice.case("deliver", MessageKind, doc, |message| Extra::Deliver(message).into());
    choice.case("drop", MessageKind, "Drops a held message.", |message| Extra::Drop(message).into());
    let doc = "Delivers all held messages, oldest first. The links go on holding new ones.";
    choice.case("deliver_all", TrueOnly, doc, |()| Extra::DeliverAll.into());
    let doc = "Copies a held message, unless it is a client's request. The link holds the copy as its newest.";
    choice.case("duplicate", MessageKind, doc, |message| Extra::Duplicate(message).into());
    let doc = "Lets a running timer expire now, unless a lease relies on it.";
    choice.case("fire_timer", FIRE_TIMER, doc, Action::from);
}

const FIRE_TIMER: TableDef<Extra> = TableDef {
    name: "fired timer",
    heading: "`fire_timer`",
    doc: "A timer that expires early.",
    form: |form| {
        let node = form.required("node", NodeName, "Which node.");
        let timer =
            form.required("timer", Keywords { what: "a timer", words: &TimerKind::ALL }, "Which of its timers.");
        Some(Extra::FireTimer { node: node?, timer: timer? })
    },
};

/// Parses a link in one direction, as the oldest message that it holds.
struct OldestOnLink;

impl FieldKind for OldestOnLink {
    type Value = HeldMessage;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<HeldMessage> {
        let link = LinkName.read(item, reader)?;
        if link.direction == Direction::Both {
            reader.problem_with_help(
                item.span(),
                "a message goes in one direction".to_owned(),
                "write `->` in place of `-`".to_owned(),
            );
            return None;
        }
        Some(HeldMessage { from: link.from, to: link.to, older: 0 })
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        LinkName.describe(schema)
    }
}

const MESSAGE: TableDef<HeldMessage> = TableDef {
    name: "held message",
    heading: "a held message",
    doc: "One of the messages that a link holds.",
    form: |form| {
        let oldest = form.required("link", OldestOnLink, "Its sender and receiver, such as `\"n1->n2\"`.");
        let nth = form.with_default("nth", Integer { min: 1, max: 100_000_u32 }, "Its place, with the oldest as 1.", 1);
        Some(HeldMessage { older: nth - 1, ..oldest? })
    },
};

/// Parses a held message: a link, or a table.
struct MessageKind;

impl FieldKind for MessageKind {
    type Value = HeldMessage;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<HeldMessage> {
        if item.get_ref().is_table() { MESSAGE.read(item, reader) } else { OldestOnLink.read(item, reader) }
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        SchemaType::Either(vec![OldestOnLink.describe(schema), MESSAGE.describe(schema)])
    }
}
