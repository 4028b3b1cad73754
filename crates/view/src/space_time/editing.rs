//! What the user's gestures do to a diagram. A mouse, a finger and the keyboard all point at a [`Target`].

use netsplit_session::session::Session;
use netsplit_sim::base::{NodeId, SimDuration, SimTime};
use netsplit_sim::protocol::{Act, DrawnEvent, Edit, EventName, MessageId};
use netsplit_sim::sim::{Extra, Schedule};

use super::{ArrowEnd, EventId, SpaceTime};

/// A point on a node's line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Spot {
    pub node: NodeId,
    pub at: SimTime,
}

/// What the user points at.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    Event(EventId),
    Line(Spot),
}

/// Something that the user types for the selected event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    Name(EventId),
    /// The money that the event with this number sends.
    Amount(u16),
}

impl Field {
    #[must_use]
    pub fn label(self) -> &'static str {
        match self {
            Self::Name(_) => "Name",
            Self::Amount(_) => "Amount",
        }
    }

    /// The edit that a typed text stands for.
    ///
    /// # Errors
    /// What is wrong with the text.
    pub fn edit(self, typed: &str) -> Result<Edit, &'static str> {
        Ok(match (self, typed.trim()) {
            (Self::Name(id), "") => Edit::Name(id, None),
            (Self::Name(id), name) => Edit::Name(id, Some(name.parse()?)),
            (Self::Amount(event), amount) => {
                Edit::Amount { event, amount: dollars(amount).ok_or("an amount is a whole number of dollars")? }
            }
        })
    }
}

/// A typed amount of money, with or without its sign and a thousands separator.
#[must_use]
pub fn dollars(typed: &str) -> Option<u32> {
    let digits = typed.trim().trim_start_matches('$');
    match digits.split_once(',') {
        Some((thousands, rest)) if rest.len() == 3 => [thousands, rest].concat().parse().ok(),
        _ => digits.parse().ok(),
    }
}

/// Into how many steps the time axis is divided. Events snap to them.
const STEPS: u64 = 80;

/// A diagram with what it takes to edit it.
#[derive(Clone, Copy, Debug)]
pub struct Editor<'a> {
    pub diagram: &'a SpaceTime,
    pub schedule: &'a Schedule,
    /// Where the time axis ends.
    pub end: SimTime,
}

impl Editor<'_> {
    /// The time between two steps of the axis.
    #[must_use]
    pub fn step(&self) -> SimDuration {
        SimDuration((self.end.0 / STEPS).max(1))
    }

    /// The nearest time at which something can be drawn. A message needs room to arrive, hence `steps_left`.
    fn snap(&self, at: SimTime, steps_left: u64) -> SimTime {
        let step = self.step().0;
        SimTime((at.0.saturating_add(step / 2) / step).clamp(1, STEPS - 1 - steps_left) * step)
    }

    /// The nearest time at which a message can arrive that is sent at `sent`. An arrow never points backwards.
    fn arrival(&self, sent: SimTime, wanted: SimTime) -> SimTime {
        self.snap(wanted, 0).max(sent + self.step()).min(self.end)
    }

    /// Where a target is.
    #[must_use]
    pub fn spot(&self, target: Target) -> Option<Spot> {
        match target {
            Target::Line(spot) => Some(spot),
            Target::Event(id) => {
                self.diagram.find(id).map(|at| &self.diagram.events[at]).map(|it| Spot { node: it.node, at: it.at })
            }
        }
    }

    /// The edit that a drag makes: it moves an event along its line, or sends a message to another line.
    #[must_use]
    pub fn drag(&self, from: Target, to: Spot) -> Option<Edit> {
        match from {
            Target::Event(id @ EventId::Cut(_)) => self.move_to(id, to.at),
            Target::Event(id) if self.spot(from)?.node == to.node || self.diagram.tools.between_lines.is_none() => {
                self.move_to(id, to.at)
            }
            // From an event, the message leaves right after it.
            Target::Event(_) => self.spot(from).and_then(|it| self.send(Spot { at: it.at + self.step(), ..it }, to)),
            Target::Line(spot) => self.send(spot, to),
        }
    }

    fn move_to(&self, id: EventId, at: SimTime) -> Option<Edit> {
        let index = self.diagram.find(id)?;
        match id {
            EventId::Drawn(event) => {
                let arrivals = self.diagram.arrows.iter().filter(|arrow| arrow.from == index).filter_map(|arrow| {
                    match arrow.end {
                        ArrowEnd::At(receipt) => Some(self.diagram.events[receipt].at),
                        ArrowEnd::InFlight(_) | ArrowEnd::Lost(_) => None,
                    }
                });
                // A snapshot's markers move with it. Any other message keeps its arrival, and must leave before that.
                let is_snapshot = self.schedule.event(event)?.act == Act::Snapshot;
                let latest =
                    arrivals.filter(|_| !is_snapshot).min().map(|it| SimTime(it.0.saturating_sub(self.step().0)));
                let at = self.snap(at, 1).min(latest.unwrap_or(self.end));
                Some(Edit::Move { event, node: self.diagram.events[index].node, at })
            }
            EventId::Arrival(message) => {
                let sent = self.diagram.events[self.diagram.arrow_into(index)?.from].at;
                Some(Edit::Arrive(message, self.arrival(sent, at)))
            }
            EventId::Cut(node) => Some(self.cut_at(Spot { node, at })),
            EventId::Derived(..) => None,
        }
    }

    /// The edit that lets the cut pass through a point. It falls between two steps of the axis, so it is never on an event.
    #[must_use]
    pub fn cut_at(&self, spot: Spot) -> Edit {
        let step = self.step().0;
        Edit::Cut(spot.node, SimTime((spot.at.0 / step).min(STEPS - 1) * step + step / 2))
    }

    /// The edits that name the unnamed events with free letters, line by line, as exercises do.
    #[must_use]
    pub fn name_all(&self) -> Vec<Edit> {
        let is_unnamed =
            |id: &EventId| matches!(id, EventId::Drawn(_) | EventId::Arrival(_)) && self.schedule.name(*id).is_none();
        let on_line = |slot: usize| self.diagram.events.iter().filter(move |it| it.node.slot() == slot).map(|it| it.id);
        let letters = (b'a'..=b'z').chain(b'A'..=b'Z').map(EventName::letter).filter(|it| !self.schedule.has_name(*it));
        let events = (0..self.diagram.lines.len()).flat_map(on_line).filter(is_unnamed);
        events.zip(letters).map(|(id, name)| Edit::Name(id, Some(name))).collect()
    }

    /// What can be typed for an event, with its current text.
    #[must_use]
    pub fn field(&self, id: EventId) -> Option<(Field, String)> {
        let (EventId::Drawn(event) | EventId::Arrival(MessageId { number: event, .. })) = id else { return None };
        match self.diagram.find(id).and(self.schedule.event(event))?.act {
            Act::Send { amount, .. } if self.diagram.bank.is_some() => Some((Field::Amount(event), amount.to_string())),
            _ if self.diagram.tools.can_annotate => {
                Some((Field::Name(id), self.schedule.name(id).map(String::from).unwrap_or_default()))
            }
            _ => None,
        }
    }

    /// The edit that moves an event by this many steps of the axis.
    #[must_use]
    pub fn nudge(&self, id: EventId, steps: i64) -> Option<Edit> {
        let at = self.spot(Target::Event(id))?.at.0.saturating_add_signed(steps * self.step().0 as i64);
        self.move_to(id, SimTime(at))
    }

    /// The edit that sends a message from one line to another.
    #[must_use]
    pub fn send(&self, from: Spot, to: Spot) -> Option<Edit> {
        let act = match self.diagram.tools.between_lines.filter(|_| from.node != to.node)? {
            Act::Send { amount, .. } => Act::Send { to: to.node, amount },
            act => act,
        };
        let at = self.snap(from.at, 1);
        let event = DrawnEvent { node: from.node, at, act, name: None };
        Some(Edit::Add { event, arrival: Some((to.node, self.arrival(at, to.at))) })
    }

    /// What can be done at one point of a line, with the name of its button. A run has one snapshot, so its start moves there.
    #[must_use]
    pub fn act_at(&self, spot: Spot) -> Option<(&'static str, Edit)> {
        let (act, at) = (self.diagram.tools.on_a_line?, self.snap(spot.at, 1));
        let add = Edit::Add { event: DrawnEvent { node: spot.node, at, act, name: None }, arrival: None };
        Some(match act {
            Act::Snapshot => {
                let start = self.schedule.events().find(|(_, event)| event.act == Act::Snapshot);
                ("Start the snapshot", start.map_or(add, |(event, _)| Edit::Move { event, node: spot.node, at }))
            }
            Act::Broadcast => ("Broadcast", add),
            Act::Local | Act::Send { .. } => ("Add an event", add),
        })
    }

    /// The edit that starts the snapshot on the next node and at another time, if the diagram is about snapshots.
    #[must_use]
    pub fn another_snapshot(&self) -> Option<Edit> {
        let start = self.schedule.events().find(|(_, event)| event.act == Act::Snapshot).map(|(_, event)| event);
        let (slot, steps) = start.map_or((0, 0), |it| (it.node.slot() + 1, it.at.0 / self.step().0));
        // It stays in the first half, so that its markers have time to arrive.
        let at = SimTime(((steps + 11) % (STEPS / 2 - 4) + 2) * self.step().0);
        let spot = Spot { node: NodeId::from_slot(slot % self.diagram.lines.len()), at };
        self.act_at(spot).filter(|_| self.diagram.tools.on_a_line == Some(Act::Snapshot)).map(|(_, edit)| edit)
    }

    /// The edit that takes an event away, with the name of its button.
    #[must_use]
    pub fn removal(&self, id: EventId) -> Option<(&'static str, Edit)> {
        match id {
            EventId::Drawn(event) => Some(("Remove", Edit::Remove(event))),
            EventId::Arrival(message) if self.diagram.tools.can_lose => Some(("Lose the message", Edit::Lose(message))),
            EventId::Cut(_) => Some(("Remove the cut", Edit::RemoveCut)),
            EventId::Arrival(_) | EventId::Derived(..) => None,
        }
    }

    /// The next target along a line, for the keyboard: an event, or the free stretch beside one.
    #[must_use]
    pub fn next_on_line(&self, from: Target, is_forward: bool) -> Target {
        let Some(spot) = self.spot(from) else { return from };
        let targets = self.targets_on(spot.node);
        let Some(here) = targets.iter().position(|(_, target)| *target == from) else { return self.nearest_on(spot) };
        targets[if is_forward { (here + 1).min(targets.len() - 1) } else { here.saturating_sub(1) }].1
    }

    /// The keyboard's target that is nearest to a spot.
    #[must_use]
    pub fn nearest_on(&self, spot: Spot) -> Target {
        let nearest = self.targets_on(spot.node).into_iter().min_by_key(|(at, _)| at.0.abs_diff(spot.at.0));
        nearest.map_or(Target::Line(spot), |(_, target)| target)
    }

    /// A line's events and, if something can be drawn there, points between them, in order.
    fn targets_on(&self, node: NodeId) -> Vec<(SimTime, Target)> {
        let events = self.diagram.events.iter().filter(|event| event.node == node);
        let mut targets: Vec<_> = events.map(|event| (event.at, Target::Event(event.id))).collect();
        for at in (2..STEPS).step_by(4).map(|steps| SimTime(steps * self.step().0)) {
            let place = targets.partition_point(|(other, _)| *other < at);
            if self.diagram.tools.between_lines.is_some() && targets.get(place).is_none_or(|(other, _)| *other != at) {
                targets.insert(place, (at, Target::Line(Spot { node, at })));
            }
        }
        targets
    }
}

/// A copy of a run with an edit made, and advanced far enough to show it.
///
/// # Errors
/// Why the edit can't be made.
pub fn with_edit(session: &Session, edit: &Edit) -> Result<Session, String> {
    let mut copy = session.fork_at(session.applied(), session.now().time, true);
    copy.apply(Extra::Draw(*edit)).map_err(|error| error.to_string())?;
    copy.advance(edit.latest_time().unwrap_or_default().max(session.now().time));
    Ok(copy)
}

/// The events that an edit would add or move, given the diagram as it is without the edit.
#[must_use]
pub fn drafted(before: &SpaceTime, after: &SpaceTime, edit: &Edit) -> Vec<EventId> {
    let is_new = |id: &EventId| before.find(*id).is_none();
    match *edit {
        Edit::Add { event, .. } => {
            let is_it = |it: &&super::Event| (it.node, it.at) == (event.node, event.at) && is_new(&it.id);
            let Some(EventId::Drawn(number)) = after.events.iter().rfind(is_it).map(|it| it.id) else {
                return Vec::new();
            };
            let is_own = |id: &EventId| matches!(id, EventId::Arrival(message) if message.number == number);
            after.events.iter().map(|it| it.id).filter(is_own).chain([EventId::Drawn(number)]).collect()
        }
        Edit::Move { event, .. } => vec![EventId::Drawn(event)],
        Edit::Arrive(message, _) => vec![EventId::Arrival(message)],
        Edit::Cut(node, _) => vec![EventId::Cut(node)],
        Edit::Remove(_) | Edit::Lose(_) | Edit::Name(..) | Edit::Amount { .. } | Edit::RemoveCut => Vec::new(),
    }
}
