//! The actions that change a space-time diagram, and a scenario's list of them.

use netsplit_sim::base::SimTime;
use netsplit_sim::protocol::{Act, DrawnEvent, Edit, EventId, EventName, MessageId};
use netsplit_sim::sim::{Action, Direction, Extra, LinkSpec, Schedule};

use crate::keys::{Form, KeyChoice, TableDef};
use crate::kinds::{Instant, Integer, LinkName, List, NodeName, Text, TrueOnly};

const NUMBER: Integer<u16> = Integer { min: 1, max: 999 };
const DOLLARS: Integer<u32> = Integer { min: 1, max: Schedule::AMOUNT_MAX };

/// Reads a scenario's `diagram`.
pub(crate) fn diagram(form: &mut Form<'_, '_>) -> Vec<(SimTime, Extra)> {
    let doc = "The events and arrivals of a protocol whose runs are space-time diagrams. Time runs from 0 to `until`.";
    let edits = form.optional("diagram", List { of: ENTRY, min: 0, max: super::ENTRIES_MAX }, doc).unwrap_or_default();
    edits.into_iter().map(|edit| (SimTime::ZERO, Extra::Draw(edit))).collect()
}

const ENTRY: TableDef<Edit> = TableDef {
    name: "diagram entry",
    heading: "an entry of `diagram`",
    doc: "One change to the diagram.",
    form: |form| {
        let mut choice = form.choice("a change");
        add_edits(&mut choice, |edit| edit);
        choice.end()
    },
};

/// Registers their TOML keys as alternatives.
pub(super) fn add_keys(choice: &mut KeyChoice<'_, '_, '_, Action>) {
    add_edits(choice, |edit| Extra::Draw(edit).into());
}

fn add_edits<T>(choice: &mut KeyChoice<'_, '_, '_, T>, wrap: fn(Edit) -> T) {
    let doc =
        "Adds an event to a space-time diagram. Events are numbered from 1, in the order in which they are drawn.";
    choice.case("draw", EVENT, doc, wrap);
    choice.case("move_event", MOVE, "Moves an event of the diagram.", wrap);
    choice.case("remove_event", NUMBER, "Removes the event with this number.", move |it| wrap(Edit::Remove(it)));
    choice.case("arrive", ARRIVAL, "Sets when a message of the diagram arrives.", wrap);
    choice.case("lose", LOSS, "Loses a message of the diagram.", wrap);
    choice.case("name_event", NAME, "Names an event or the arrival of its message, under `causality`.", wrap);
    choice.case("set_amount", AMOUNT, "Changes how much an event sends, under `snapshot`.", wrap);
    let doc = "Draws a cut, under `causality`. The first entry cuts all lines at its time, and later ones move it on one line.";
    choice.case("cut_line", CUT, doc, wrap);
    choice.case("remove_cut", TrueOnly, "Removes that cut.", move |()| wrap(Edit::RemoveCut));
}

const EVENT: TableDef<Edit> = TableDef {
    name: "drawn event",
    heading: "`draw`",
    doc: "An event in a space-time diagram.",
    form: |form| {
        let node = form.required("node", NodeName, "On whose line.");
        let at = form.required("time", Instant, "When.");
        let amount = form.with_default("amount", DOLLARS, "The dollars that `send` transfers.", 10);
        let mut choice = form.choice("what happens");
        choice.case("local", TrueOnly, "An event that involves no other node.", |()| Act::Local);
        choice.case("send", NodeName, "Sends a message to this node.", move |to| Act::Send { to, amount });
        choice.case("broadcast", TrueOnly, "Broadcasts a message.", |()| Act::Broadcast);
        choice.case("snapshot", TrueOnly, "Starts a snapshot.", |()| Act::Snapshot);
        let act = choice.end();
        let arrives =
            form.optional("arrives", Instant, "When the message of `send` arrives. Otherwise its link decides.");
        let name = form.optional("name", Text { min: 1, max: 1 }, "A letter from a to z, which the diagram shows.");
        let arrival = match (act?, arrives) {
            (Act::Send { to, .. }, Some(at)) => Some((to, at)),
            (_, Some(_)) => {
                form.problem("arrives", "this only goes with `send`: use `arrive` for other messages");
                None
            }
            (_, None) => None,
        };
        let name = name.and_then(|name| name.bytes().next());
        Some(Edit::Add { event: DrawnEvent { node: node?, at: at?, act: act?, name }, arrival })
    },
};

const MOVE: TableDef<Edit> = TableDef {
    name: "moved event",
    heading: "`move_event`",
    doc: "The new place of an event.",
    form: |form| {
        let event = form.required("event", NUMBER, "Its number.");
        let node = form.required("node", NodeName, "On whose line.");
        let at = form.required("time", Instant, "When.");
        Some(Edit::Move { event: event?, node: node?, at: at? })
    },
};

const ARRIVAL: TableDef<Edit> = TableDef {
    name: "arrival",
    heading: "`arrive`",
    doc: "A message of a diagram, and when it arrives.",
    form: |form| {
        let message = message(form);
        let at = form.required("time", Instant, "When. A message that is sent later takes its link's usual delay.");
        Some(Edit::Arrive(message?, at?))
    },
};

const LOSS: TableDef<Edit> = TableDef {
    name: "lost message",
    heading: "`lose`",
    doc: "A message of a diagram that never arrives.",
    form: |form| message(form).map(Edit::Lose),
};

const NAME: TableDef<Edit> = TableDef {
    name: "named event",
    heading: "`name_event`",
    doc: "An event, and what the diagram calls it.",
    form: |form| {
        let number = form.required("event", NUMBER, "Its number.");
        let link =
            form.optional("link", LinkName, "The link of its message, such as `\"n1->n2\"`, to name the arrival.");
        let text = form.required("name", Text { min: 1, max: EventName::LENGTH_MAX }, "Letters and digits.");
        let name = text?.parse::<EventName>().map_err(|problem| form.problem("name", problem)).ok();
        let event = match link {
            Some(link) => EventId::Arrival(on_link(form, link, number?)?),
            None => EventId::Drawn(number?),
        };
        Some(Edit::Name(event, Some(name?)))
    },
};

const AMOUNT: TableDef<Edit> = TableDef {
    name: "new amount",
    heading: "`set_amount`",
    doc: "A transfer, and its amount.",
    form: |form| {
        let event = form.required("event", NUMBER, "The number of the event that sends it.");
        let amount = form.required("amount", DOLLARS, "In dollars.");
        Some(Edit::Amount { event: event?, amount: amount? })
    },
};

const CUT: TableDef<Edit> = TableDef {
    name: "cut line",
    heading: "`cut_line`",
    doc: "Where a cut crosses a node's line.",
    form: |form| {
        let node = form.required("node", NodeName, "Whose line.");
        let at = form.required("time", Instant, "The node's events up to and including this time are before the cut.");
        Some(Edit::Cut(node?, at?))
    },
};

fn message(form: &mut Form<'_, '_>) -> Option<MessageId> {
    let link = form.required("link", LinkName, "Its sender and receiver, such as `\"n1->n2\"`.");
    let doc = "The number of the event that it stems from, or of a general's message. A snapshot's marker has none.";
    let number = form.optional("message", NUMBER, doc).unwrap_or(0);
    on_link(form, link?, number)
}

fn on_link(form: &mut Form<'_, '_>, link: LinkSpec, number: u16) -> Option<MessageId> {
    let ends = link.from.node().zip(link.to.node()).filter(|_| link.direction != Direction::Both);
    if ends.is_none() {
        form.problem("link", "a message goes from one node to another, as in `\"n1->n2\"`");
    }
    ends.map(|(from, to)| MessageId { number, from, to })
}
