//! The schedule of a run that is drawn as a space-time diagram: when each node acts, and when each message arrives.

use std::collections::BTreeMap;

use crate::base::{NodeId, NodeSet, SimTime};
use crate::protocol::{Act, DrawnEvent, Edit, EventId, EventName, MessageId};

/// Everything that has been drawn. It is complete before the run's first event.
#[derive(Clone, Debug, Default)]
pub struct Schedule {
    /// By number. A removed event leaves a gap.
    events: Vec<Option<DrawnEvent>>,
    /// `None` for a message that is lost.
    arrivals: BTreeMap<MessageId, Option<SimTime>>,
    names: Vec<(EventId, EventName)>,
    /// Where the cut crosses each line. Empty if there is none.
    cut: Vec<SimTime>,
}

impl Schedule {
    /// The most events that a diagram has room for.
    pub const EVENTS_MAX: usize = 24;

    /// The most money that one event can send.
    pub const AMOUNT_MAX: u32 = 1_000;

    /// The most events that can be added, including those that are removed again.
    const NUMBERS_MAX: usize = 999;

    /// The events with their numbers.
    pub fn events(&self) -> impl Iterator<Item = (u16, &DrawnEvent)> {
        (1..).zip(&self.events).filter_map(|(number, event)| Some((number, event.as_ref()?)))
    }

    #[must_use]
    pub fn event(&self, number: u16) -> Option<&DrawnEvent> {
        self.events.get(usize::from(number).checked_sub(1)?)?.as_ref()
    }

    /// The number that the next event will get.
    #[must_use]
    pub fn next_number(&self) -> u16 {
        self.events.len() as u16 + 1
    }

    #[must_use]
    pub fn name(&self, event: EventId) -> Option<EventName> {
        self.names.iter().find(|(id, _)| *id == event).map(|(_, name)| *name)
    }

    /// Whether any event has this name, even one that hasn't happened yet.
    #[must_use]
    pub fn has_name(&self, name: EventName) -> bool {
        self.names.iter().any(|(_, other)| *other == name)
    }

    /// The time after which the cut crosses each node's line. Empty if there is no cut.
    #[must_use]
    pub fn cut(&self) -> &[SimTime] {
        &self.cut
    }

    /// Draws it all again, for a cluster that may lack some of its nodes or channels. `draw` makes an edit if it can. Events
    /// get new numbers, without gaps. Returns how many were left out.
    pub fn redraw(&self, draw: &mut dyn FnMut(Edit) -> bool) -> usize {
        let mut kept = Vec::new();
        for (number, &event) in self.events() {
            kept.extend(draw(Edit::Add { event, arrival: None }).then_some(number));
        }
        // A message without a number, such as a marker, belongs to no event.
        let renumber = |old: u16| if old == 0 { Some(0) } else { Some(kept.binary_search(&old).ok()? as u16 + 1) };
        let message = |old: MessageId| Some(MessageId { number: renumber(old.number)?, ..old });
        let arrivals = self.arrivals.iter().filter_map(|(old, at)| {
            message(*old).map(|message| at.map_or(Edit::Lose(message), |at| Edit::Arrive(message, at)))
        });
        let names = self.names.iter().filter_map(|&(id, name)| {
            let id = match id {
                EventId::Drawn(old) if self.event(old)?.name.is_none() => EventId::Drawn(renumber(old)?),
                EventId::Arrival(old) => EventId::Arrival(message(old)?),
                _ => return None,
            };
            Some(Edit::Name(id, Some(name)))
        });
        let cut = self.cut.iter().enumerate().map(|(slot, at)| Edit::Cut(NodeId::from_slot(slot), *at));
        arrivals.chain(names).chain(cut).for_each(|edit| _ = draw(edit));
        self.events().count() - kept.len()
    }

    /// When a message arrives, if that was drawn: `Some(None)` if it is lost.
    pub(super) fn arrival(&self, message: MessageId) -> Option<Option<SimTime>> {
        self.arrivals.get(&message).copied()
    }

    /// The event that an edit adds or moves, with its number.
    ///
    /// # Errors
    /// When the edit names an event that doesn't exist.
    pub fn placed_by(&self, edit: &Edit) -> Result<Option<(u16, DrawnEvent)>, &'static str> {
        let existing = |number| self.event(number).ok_or("there is no such event");
        Ok(match *edit {
            Edit::Add { event, .. } => Some((self.next_number(), event)),
            Edit::Move { event, node, at } => Some((event, DrawnEvent { node, at, ..*existing(event)? })),
            Edit::Remove(event) | Edit::Amount { event, .. } => existing(event).map(|_| None)?,
            Edit::Arrive(..) | Edit::Lose(_) | Edit::Name(..) | Edit::Cut(..) | Edit::RemoveCut => None,
        })
    }

    /// Makes an edit, or says why no protocol allows it.
    pub(super) fn edit(&mut self, edit: &Edit, nodes: NodeSet) -> Result<(), &'static str> {
        let placed = self.placed_by(edit)?;
        let arrival = match *edit {
            Edit::Add { event, arrival: Some((to, at)) } if at > event.at => {
                Some((MessageId { number: self.next_number(), from: event.node, to }, Some(at)))
            }
            Edit::Add { arrival: Some(_), .. } => return Err("a message must arrive after it is sent"),
            Edit::Arrive(message, at) => Some((message, Some(at))),
            Edit::Lose(message) => Some((message, None)),
            _ => None,
        };
        if let Some((message, _)) = arrival {
            check_ends(message.from, Some(message.to), nodes)?;
        }
        if let Some((_, event)) = placed {
            check_ends(event.node, if let Act::Send { to, .. } = event.act { Some(to) } else { None }, nodes)?;
        }
        match *edit {
            Edit::Add { event, .. } => {
                self.check_room_for(&event)?;
                self.names.extend(event.name.map(|it| (EventId::Drawn(self.next_number()), EventName::letter(it))));
                self.events.push(Some(event));
            }
            Edit::Move { event, .. } => self.events[usize::from(event) - 1] = placed.map(|(_, event)| event),
            Edit::Remove(event) => {
                self.events[usize::from(event) - 1] = None;
                self.names.retain(|(id, _)| origin(*id) != Some(event));
            }
            Edit::Arrive(..) => {}
            Edit::Lose(message) => self.names.retain(|(id, _)| *id != EventId::Arrival(message)),
            Edit::Name(event, name) => self.rename(event, name)?,
            Edit::Amount { event, amount } => self.set_amount(event, amount)?,
            Edit::Cut(node, at) => {
                check_ends(node, None, nodes)?;
                self.cut.resize(nodes.len(), at);
                self.cut[node.slot()] = at;
            }
            Edit::RemoveCut if self.cut.is_empty() => return Err("there is no cut"),
            Edit::RemoveCut => self.cut.clear(),
        }
        self.arrivals.extend(arrival);
        Ok(())
    }

    fn rename(&mut self, id: EventId, name: Option<EventName>) -> Result<(), &'static str> {
        let (number, event) = origin(id).and_then(|it| Some((it, *self.event(it)?))).ok_or("there is no such event")?;
        if name.is_some_and(|name| self.has_name(name) && self.name(id) != Some(name)) {
            return Err("two events have the same name");
        }
        match (id, event.act) {
            (EventId::Arrival(it), Act::Send { to, .. }) if (it.from, it.to) == (event.node, to) => {}
            (EventId::Arrival(_), _) => return Err("there is no such message"),
            _ => self.events[usize::from(number) - 1] = Some(DrawnEvent { name: None, ..event }),
        }
        self.names.retain(|(other, _)| *other != id);
        self.names.extend(name.map(|name| (id, name)));
        Ok(())
    }

    fn set_amount(&mut self, number: u16, wanted: u32) -> Result<(), &'static str> {
        match &mut self.events[usize::from(number) - 1] {
            _ if !(1..=Self::AMOUNT_MAX).contains(&wanted) => return Err("an amount is from $1 to $1,000"),
            Some(DrawnEvent { act: Act::Send { amount, .. }, .. }) => *amount = wanted,
            _ => return Err("this event sends nothing"),
        }
        Ok(())
    }

    fn check_room_for(&self, event: &DrawnEvent) -> Result<(), &'static str> {
        if self.events().count() >= Self::EVENTS_MAX || self.events.len() >= Self::NUMBERS_MAX {
            return Err("the diagram is full");
        }
        match event.name {
            Some(name) if !name.is_ascii_lowercase() => Err("an event's name must be a letter from a to z"),
            Some(name) if self.has_name(EventName::letter(name)) => Err("two events have the same name"),
            _ => Ok(()),
        }
    }
}

/// The number of the drawn event that an event is, or whose message it receives.
fn origin(event: EventId) -> Option<u16> {
    match event {
        EventId::Drawn(number) | EventId::Arrival(MessageId { number, .. }) => Some(number),
        EventId::Derived(..) | EventId::Cut(_) => None,
    }
}

fn check_ends(from: NodeId, to: Option<NodeId>, nodes: NodeSet) -> Result<(), &'static str> {
    if !to.into_iter().chain([from]).all(|node| nodes.iter().any(|other| other == node)) {
        return Err("there is no such node");
    }
    if to == Some(from) { Err("a message must go to another node") } else { Ok(()) }
}
