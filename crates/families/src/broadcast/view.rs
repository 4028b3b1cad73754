//! The diagram of broadcasts: a chip for each delivery, and a band while a message is held back.

use netsplit_sim::protocol::Act;
use netsplit_sim::sim::World;
use netsplit_view::facts::{FamilyView, NodeFacts, RunningNode};
use netsplit_view::space_time::{
    Arrow, Band, Event, EventId, Fate, Form, History, Line, Sample, Selection, SpaceTime, Step, Switch, Tone, Tools,
};
use netsplit_view::text::describe::list;

use super::checks::deliveries;
use super::deliveries::Deliveries;
use super::node::{Broadcaster, Message, Note, SEQUENCER};
use super::settings::{BroadcastConfig, Order};
use super::words;
use crate::drawn;

impl FamilyView for Broadcaster {
    fn node(node: &RunningNode<'_, Self>) -> NodeFacts {
        NodeFacts::observed(node.process, &node.process.role_label())
    }

    fn details(&self) -> Vec<(&'static str, String)> {
        let held = self.state.held.iter().map(|message| format!("m{}", message.number));
        let held = if self.state.held.is_empty() { "nothing".to_owned() } else { list(held) };
        vec![("delivered from each node", drawn::vector(&self.state.delivered)), ("held back", held)]
    }

    fn space_time(world: &World<Self>, selection: Selection) -> Option<SpaceTime> {
        let (history, it, config) = (world.folded::<History<Self>>(), deliveries(world), world.protocol());
        let mut diagram = frame(world, &it);
        // For each step, its first event and its last.
        let mut events_of = vec![None; history.steps.len()];
        for (at, step) in history.lasting_steps() {
            let first = diagram.events.len();
            add_step(&mut diagram, &history, &it, step);
            events_of[at] = (diagram.events.len() > first).then(|| (first, diagram.events.len() - 1));
        }
        for (at, transit) in history.transits.iter().enumerate() {
            let Some((first, last)) = events_of[transit.sender] else { continue };
            // The sequencer sends a message as it delivers it, which needn't be at its arrival.
            let chip = Form::Chip(format!("m{}", transit.id.number));
            let from = (first..=last).find(|event| {
                transit.id.from == SEQUENCER && diagram.events[*event].form == chip && config.order == Order::Total
            });
            let is_ignored = matches!(transit.fate, Fate::Received(step) if matches!(history.steps[step].notes[..], [Note::Ignores(_)]));
            diagram.arrows.push(Arrow {
                id: transit.id,
                from: from.unwrap_or(first),
                end: history.arrow_end(world, at, |step| Some(events_of[step]?.0)),
                tone: Tone::of(transit.body.origin),
                is_faint: is_ignored,
                tag: None,
            });
        }
        let is_waiting = history.transits.iter().any(|it| it.fate == Fate::InFlight)
            || world.nodes().any(|(_, slot)| slot.process().is_some_and(|it| !it.is_idle()));
        let has_lost = history.transits.iter().any(|it| matches!(it.fate, Fate::Lost(_)));
        diagram.headline = words::narrate(&it, config, !is_waiting && has_lost);
        diagram.legend = legend(world, diagram.bands.first().map(|band| band.tone));
        diagram.selected = selection.current.and_then(|id| diagram.find(id));
        Some(diagram)
    }
}

/// A band has the colour of the message that is held back, so its sample takes the colour `held` from the diagram.
/// Until a message is held back, that entry would give away that one will be.
fn legend(world: &World<Broadcaster>, held: Option<Tone>) -> Vec<(Sample, String)> {
    let (config, members) = (world.protocol(), world.initial_members());
    let (sample, meaning) = match config.order {
        Order::Fifo => ("#1".to_owned(), "The sender’s sequence number".to_owned()),
        Order::Causal => (
            drawn::sample_vector(&[1, 1], members.len()),
            format!("Broadcasts delivered from {}", drawn::entry_names(members)),
        ),
        Order::Total => ("#1".to_owned(), format!("Position from the sequencer, {SEQUENCER}")),
    };
    let dot = if config.order == Order::Total { "Sent or received, not delivered" } else { "Received, not delivered" };
    let legend = [
        Some((Sample::Chip(Tone::First), "Delivered")),
        (held.is_some() || config.order == Order::Total).then_some((Sample::Dot, dot)),
        held.map(|tone| (Sample::Band(tone), "Held back")),
        Some((Sample::Text(sample), meaning.as_str())),
    ];
    legend.into_iter().flatten().map(|(sample, meaning)| (sample, meaning.to_owned())).collect()
}

/// The diagram without its events.
fn frame(world: &World<Broadcaster>, it: &Deliveries) -> SpaceTime {
    let config = world.protocol();
    let chip = |number: &u16| (format!("m{number}"), it.origin(*number).map_or(Tone::Calm, Tone::of));
    let option = |(name, order): (&str, Order)| (name.to_owned(), BroadcastConfig { order, ..config.clone() }.into());
    let options = [("FIFO", Order::Fifo), ("Causal", Order::Causal), ("Total", Order::Total)].map(option).into();
    let slots = it.logs.iter().map(Vec::len).chain(world.drawn().map(|schedule| schedule.events().count())).max();
    SpaceTime {
        now: world.now().time,
        lines: it.logs.iter().map(|log| Line { initial: None, results: log.iter().map(chip).collect() }).collect(),
        results: Some(("Delivery order", slots.unwrap_or(0))),
        switch: Some(Switch { name: "Order", options, chosen: config.order as usize }),
        tools: Tools {
            between_lines: Some(Act::Broadcast),
            on_a_line: Some(Act::Broadcast),
            can_lose: true,
            can_annotate: false,
            hints: ["Drag an arrival, or from line to line to broadcast", "Drag an arrival"],
        },
        ..SpaceTime::default()
    }
}

/// What a node tells others about a message that it broadcasts.
fn metadata(message: &Message) -> String {
    if message.vector.is_empty() { format!("#{}", message.sequence) } else { drawn::vector(&message.vector) }
}

/// Adds a step's events. A message that is delivered as soon as it is broadcast or received has only one.
fn add_step(diagram: &mut SpaceTime, history: &History<Broadcaster>, it: &Deliveries, step: &Step<Note>) {
    let (node, is_total) = (step.node, diagram.switch.as_ref().is_some_and(|it| it.chosen == Order::Total as usize));
    let arrival = step.received.map(|transit| EventId::Arrival(history.transits[transit].id));
    for (at, note) in step.notes.iter().enumerate() {
        let (Note::Broadcasts(Message { number, .. })
        | Note::Holds(number)
        | Note::Delivers(number)
        | Note::Ignores(number)) = *note;
        let (name, tone) = (format!("m{number}"), it.origin(number).map_or(Tone::Calm, Tone::of));
        let id = arrival.filter(|_| at == 0).unwrap_or(EventId::Derived(node, number));
        let description = format!("{node} {}.", note.words());
        let mut event =
            Event { id, node, at: step.at, form: Form::Dot, tone: Tone::Plain, label: None, name: None, description };
        match note {
            Note::Broadcasts(message) => {
                (event.id, event.label) =
                    (EventId::Drawn(number), Some(if is_total { name } else { metadata(message) }));
            }
            Note::Ignores(_) => (event.form, event.tone) = (Form::Tick, Tone::Calm),
            Note::Holds(_) => {
                let first = it
                    .holds
                    .iter()
                    .find(|hold| (hold.node, hold.message) == (node, number))
                    .and_then(|hold| hold.waits_for);
                let caption = first.map(|first| format!("{name} is held back: it needs m{first}"));
                diagram.bands.push(Band { from: diagram.events.len(), to: None, tone, is_faint: false, caption });
            }
            Note::Delivers(_) => {
                if at == 1 && matches!(&step.notes[0], Note::Broadcasts(own) if own.number == number) {
                    event = diagram.events.pop().unwrap_or(event);
                }
                if is_total {
                    let position = it.logs[SEQUENCER.slot()].iter().position(|other| *other == number);
                    event.label = position.filter(|_| node == SEQUENCER).map(|at| format!("#{}", at + 1));
                }
                (event.form, event.tone) = (Form::Chip(name), tone);
                let is_own = |band: &&mut Band| matches!(diagram.events[band.from].id, EventId::Arrival(held) if held.number == number && held.to == node);
                diagram
                    .bands
                    .iter_mut()
                    .filter(is_own)
                    .for_each(|band| _ = band.to.get_or_insert(diagram.events.len()));
            }
        }
        diagram.events.push(event);
    }
}

impl Broadcaster {
    fn role_label(&self) -> String {
        "node".to_owned()
    }
}
