//! Compares a space-time diagram as it is drawn with its run: events that don't happen, and arrivals that aren't kept.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_session::lesson::{Configures, Scenario};
use netsplit_session::session::AnyWorld;
use netsplit_sim::base::{NodeId, RecordId, SimTime};
use netsplit_sim::protocol::{Act, Edit, MessageId, Protocol};
use netsplit_sim::sim::{APPLICATION_TIMER, Extra, Kind, Payload, Schedule, World};

use super::{FamilyChecks, Feature, Finding, written};

/// The edits of a scenario, each with its index in `diagram`, which comes first among the extras.
fn edits(scenario: &Scenario) -> impl Iterator<Item = (usize, &Edit)> {
    scenario.extras.iter().map_while(|(_, it)| if let Extra::Draw(edit) = it { Some(edit) } else { None }).enumerate()
}

/// The path in the file of the event with this number.
#[must_use]
pub fn event_key(scenario: &Scenario, number: u16) -> String {
    let mut added = edits(scenario).filter(|(_, edit)| matches!(edit, Edit::Add { .. }));
    added
        .nth(usize::from(number).saturating_sub(1))
        .map_or("diagram".to_owned(), |(at, _)| format!("diagram.{at}.draw"))
}

/// What happened to the drawn events and their messages.
#[derive(Default)]
struct Happened {
    events: BTreeSet<(NodeId, SimTime)>,
    sent: BTreeMap<MessageId, (RecordId, SimTime)>,
    /// By the record of the sending.
    arrived: BTreeMap<RecordId, SimTime>,
}

impl Happened {
    fn of<P: Protocol>(world: &World<P>) -> Self {
        let mut it = Self::default();
        for record in world.trace().iter() {
            let time = record.moment.time;
            match (&record.kind, record.cause) {
                (Kind::TimerFired { node, timer: APPLICATION_TIMER }, _) => _ = it.events.insert((*node, time)),
                (Kind::Sent { from, to, payload: Payload::Node(body) }, _) => {
                    if let Some((from, to)) = from.node().zip(to.node()) {
                        let message = MessageId { number: P::message_number(body), from, to };
                        it.sent.entry(message).or_insert((record.id, time));
                    }
                }
                (Kind::Delivered { .. } | Kind::Held { .. }, Some(sent)) => _ = it.arrived.entry(sent).or_insert(time),
                _ => {}
            }
        }
        it
    }
}

pub(super) fn findings<P: Protocol<Config: Configures>>(scenario: &Scenario, world: &dyn AnyWorld) -> Vec<Finding> {
    let (true, Some(schedule), Some(world)) = (P::IS_DRAWN, world.drawn(), world.downcast::<P>()) else {
        return Vec::new();
    };
    let happened = Happened::of(world);
    let holds_links = edits(scenario).count() < scenario.extras.len();
    let is_fifo = !holds_links && P::Config::of(&scenario.system).is_some_and(|config| P::needs_fifo_links(&config));
    let mut found = of_events(scenario, schedule, &happened);
    found.extend(of_arrivals(&fates(scenario, schedule), &happened, is_fifo));
    found
}

fn of_events(scenario: &Scenario, schedule: &Schedule, happened: &Happened) -> Vec<Finding> {
    let mut found = Vec::new();
    for (number, event) in schedule.events() {
        let key = event_key(scenario, number);
        if !happened.events.contains(&(event.node, event.at)) {
            let message =
                format!("this event doesn't happen: {} is down or paused at {}", event.node, written(event.at));
            found.push(Finding::at(&key, message));
        }
        let not_sent = (!matches!(event.act, Act::Send { .. })).then_some("it only goes with `send`");
        let why = FamilyChecks::named_by(&scenario.system).lacks(Feature::Amounts).or(not_sent);
        found.extend(why.map(|why| Finding::no_effect(key + ".amount", why)));
    }
    found
}

/// An entry that times or loses a message.
struct Fate {
    key: String,
    message: MessageId,
    /// `None` if it is lost.
    arrives: Option<SimTime>,
}

/// Those of a diagram, in order, except for events that it removes again.
fn fates(scenario: &Scenario, schedule: &Schedule) -> Vec<Fate> {
    let mut number = 0;
    let fate = |(at, edit): (usize, &Edit)| {
        let (key, message, arrives) = match *edit {
            Edit::Add { event, arrival } => {
                number += 1;
                let (to, time) = schedule.event(number).and(arrival)?;
                ("draw.arrives", MessageId { number, from: event.node, to }, Some(time))
            }
            Edit::Arrive(message, time) => ("arrive", message, Some(time)),
            Edit::Lose(message) => ("lose", message, None),
            _ => return None,
        };
        Some(Fate { key: format!("diagram.{at}.{key}"), message, arrives })
    };
    edits(scenario).filter_map(fate).collect()
}

fn of_arrivals(fates: &[Fate], happened: &Happened, is_fifo: bool) -> Vec<Finding> {
    let check = |(at, Fate { key, message, arrives }): (usize, &Fate)| {
        if fates[at + 1..].iter().any(|later| later.message == *message) {
            return Some(Finding::no_effect(key, "a later entry is about the same message"));
        }
        let MessageId { number, from, to } = *message;
        let Some((record, sent_at)) = happened.sent.get(message) else {
            let which =
                if number == 0 { "without a number. Name one with `message`".to_owned() } else { number.to_string() };
            return Some(Finding::no_effect(key, &format!("{from} sends {to} no message {which}")));
        };
        let asked = (*arrives)?;
        if asked <= *sent_at {
            let sent_at = written(*sent_at);
            return Some(Finding::at(
                key,
                format!("this message is only sent at {sent_at}, so it takes its link's delay"),
            ));
        }
        let actual = happened.arrived.get(record).filter(|actual| is_fifo && **actual > asked)?;
        let (actual, asked) = (written(*actual), written(asked));
        let why = "its channel is FIFO, so it can't overtake an earlier one";
        Some(Finding::at(key, format!("this message arrives at {actual}, not at {asked}: {why}")))
    };
    fates.iter().enumerate().filter_map(check).collect()
}
