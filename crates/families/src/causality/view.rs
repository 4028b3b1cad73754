//! The diagram of logical clocks: timestamps, and the causal past and future of the selected event.

use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::{Act, EventName};
use netsplit_sim::sim::{Schedule, World};
use netsplit_view::facts::{FamilyView, NodeFacts, RunningNode};
use netsplit_view::space_time::{
    Arrow, Event, EventId, Form, History, Relation, SELECTION_HINT, Sample, Selection, Shading, SpaceTime, Step,
    Switch, Table, Tone, Tools,
};
use netsplit_view::text::describe::{Describe, Names};
use netsplit_view::text::headline::Headline;

use super::checks::{id_of, is_lower, name_of, timestamp};
use super::node::{Clock, Happening, Message, Note};
use super::settings::{ClockConfig, Kind};
use crate::drawn::{self, headline, violation};

/// How an event's description refers to it, until it has a name to introduce.
const THIS_EVENT: &str = "This event";

/// A timestamp as "4" or "[2,3,1]".
pub(super) fn show(timestamp: &[u32]) -> String {
    if let [only] = timestamp { only.to_string() } else { drawn::vector(timestamp) }
}

impl Describe for Message {
    fn describe(&self, _: &Names<'_>) -> String {
        format!("a message with timestamp {}", show(&self.timestamp))
    }
}

impl Note {
    fn deed(&self) -> String {
        match self.what {
            Happening::Local { .. } => "has a local event".to_owned(),
            Happening::Sends { to, .. } => format!("sends a message to {to}"),
            Happening::Receives { from } => format!("receives a message from {from}"),
        }
    }
}

impl Describe for Note {
    fn describe(&self, _: &Names<'_>) -> String {
        format!("{}, and its clock reads {}", self.deed(), show(&self.timestamp))
    }
}

impl FamilyView for Clock {
    fn node(node: &RunningNode<'_, Self>) -> NodeFacts {
        NodeFacts::observed(node.process, &node.process.role_label())
    }

    fn details(&self) -> Vec<(&'static str, String)> {
        vec![("logical clock", show(&self.time))]
    }

    fn space_time(world: &World<Self>, selection: Selection) -> Option<SpaceTime> {
        let (history, schedule) = (world.folded::<History<Self>>(), world.drawn()?);
        let (steps, mut diagram) = events_and_arrows(world);
        // A cut and a causal past can't both be shaded, so the cut makes way while an event is selected.
        if !schedule.cut().is_empty() && selection.current.and_then(|id| diagram.find(id)).is_none() {
            diagram.show_cut(schedule.cut(), selection.current);
        } else if let Some((selected, other)) = choose(&mut diagram, schedule, selection) {
            let relations: Vec<Relation> =
                steps.iter().map(|step| relation(&history, *step, steps[selected])).collect();
            for (event, relation) in diagram.events.iter_mut().zip(&relations) {
                event.tone = match relation {
                    Relation::Past => Tone::First,
                    Relation::Future => Tone::Second,
                    Relation::Same | Relation::Concurrent => Tone::Plain,
                };
            }
            let stamped = |at: usize| {
                (diagram.events[at].name.unwrap_or(EventName::letter(b'?')), timestamp(&history.steps[steps[at]]))
            };
            let other = other.map(|at| (stamped(at), relations[at]));
            let goes_on = schedule.events().any(|(_, event)| event.at > diagram.now);
            let headline = narrate(stamped(selected), other, &relations, goes_on);
            let table = compare(stamped(selected), other.map(|it| it.0));
            (diagram.headline, diagram.table) = (headline, table);
            (diagram.selected, diagram.shading) = (Some(selected), Shading::Causality(relations));
        } else if schedule.events().next().is_none() {
            diagram.headline = headline(
                "Draw your own diagram.",
                "Drag from one line to another to send a message. Select a point on a line to add an event there.",
            );
        }
        let sample = match world.protocol().clock {
            Kind::Lamport => "2".to_owned(),
            Kind::Vector => drawn::sample_vector(&[2, 3, 1], diagram.lines.len()),
        };
        diagram.legend[2].0 =
            Sample::Text(diagram.selected.and_then(|at| diagram.events[at].label.clone()).unwrap_or(sample));
        Some(diagram)
    }
}

/// The diagram with nothing selected, and the step of the run's history that each of its events shows.
pub(super) fn events_and_arrows(world: &World<Clock>) -> (Vec<usize>, SpaceTime) {
    let history = world.folded::<History<Clock>>();
    let (steps, events): (Vec<usize>, Vec<Event>) =
        history.lasting_steps().filter_map(|(at, step)| Some((at, event(world, &history, step)?))).unzip();
    let event_of = |step: usize| steps.binary_search(&step).ok();
    let arrows = history.transits.iter().enumerate().filter_map(|(at, transit)| {
        let (from, end) = (event_of(transit.sender)?, history.arrow_end(world, at, event_of));
        Some(Arrow { id: transit.id, from, end, tone: Tone::Plain, is_faint: false, tag: None })
    });
    let diagram = SpaceTime { events, arrows: arrows.collect(), ..frame(world) };
    (steps, diagram)
}

/// The diagram without its events.
fn frame(world: &World<Clock>) -> SpaceTime {
    let config = world.protocol();
    let option = |(name, clock): (&str, Kind)| (name.to_owned(), ClockConfig { clock, ..config.clone() }.into());
    let options = [("Lamport", Kind::Lamport), ("Vector", Kind::Vector)].map(option).into();
    let (meaning, headline) = match config.clock {
        Kind::Lamport => (
            "The node’s counter".to_owned(),
            headline(
                "Each node counts its events.",
                format!("On a receipt it first catches up with the sender’s counter. {SELECTION_HINT}"),
            ),
        ),
        Kind::Vector => (
            format!("Events seen from {}", drawn::entry_names(world.initial_members())),
            headline(
                "Each node counts the events it has seen.",
                format!("A message passes on the sender’s counts. {SELECTION_HINT}"),
            ),
        ),
    };
    SpaceTime {
        now: world.now().time,
        lines: drawn::lines(world),
        headline,
        legend: vec![
            (Sample::Dot, "Event".to_owned()),
            (Sample::Arrow(Tone::Plain), "Message".to_owned()),
            (Sample::Dot, meaning),
        ],
        switch: Some(Switch { name: "Clock", options, chosen: usize::from(config.clock == Kind::Vector) }),
        tools: Tools {
            between_lines: Some(Act::Send { to: NodeId(1), amount: 1 }),
            on_a_line: Some(Act::Local),
            can_lose: true,
            can_annotate: true,
            hints: ["Drag from line to line to send a message", "Tap two lines to send"],
        },
        ..SpaceTime::default()
    }
}

fn event(world: &World<Clock>, history: &History<Clock>, step: &Step<Note>) -> Option<Event> {
    let (note, id) = (step.notes.first()?, id_of(history, step)?);
    let (label, name) = (Some(show(&note.timestamp)), name_of(world, history, step));
    let description = format!("{} {}. {THIS_EVENT} has timestamp {}.", step.node, note.deed(), show(&note.timestamp));
    Some(Event { id, node: step.node, at: step.at, form: Form::Dot, tone: Tone::Plain, label, name, description })
}

/// The selected event and the one to compare it with, each of which gets a name. The scenario's named events stand in for the user's.
fn choose(diagram: &mut SpaceTime, schedule: &Schedule, selection: Selection) -> Option<(usize, Option<usize>)> {
    let is_named_by_scenario = |at: &usize| match diagram.events[*at].id {
        EventId::Drawn(number) => schedule.event(number).is_some_and(|event| event.name.is_some()),
        _ => false,
    };
    let mut named: Vec<usize> = (0..diagram.events.len()).filter(is_named_by_scenario).collect();
    netsplit_sim::base::sort_by_key(&mut named, |at| diagram.events[*at].name);
    let current = selection.current.and_then(|id| diagram.find(id));
    let previous = selection.previous.filter(|_| current.is_some()).and_then(|id| diagram.find(id));
    let stand_in = named
        .iter()
        .copied()
        .find(|at| diagram.events[*at].name == Some(EventName::letter(b'e')) && !selection.is_awaited);
    let selected = current.or(stand_in)?;
    let other = previous.into_iter().chain(named).find(|at| *at != selected);
    for at in [selected].into_iter().chain(other) {
        let free = (*b"xyzw")
            .into_iter()
            .chain(b'a'..b'w')
            .chain(b'A'..=b'Z')
            .map(EventName::letter)
            .find(|name| diagram.events.iter().all(|it| it.name != Some(*name)));
        let event = &mut diagram.events[at];
        event.name = event.name.or(free);
        if let Some(name) = event.name {
            event.description = event.description.replace(THIS_EVENT, &format!("This event, {name},"));
        }
    }
    Some((selected, other))
}

/// How a step relates to the selected one. This comes from the event graph, whatever the clocks say.
fn relation(history: &History<Clock>, step: usize, selected: usize) -> Relation {
    match () {
        () if step == selected => Relation::Same,
        () if history.happened_before(step, selected) => Relation::Past,
        () if history.happened_before(selected, step) => Relation::Future,
        () => Relation::Concurrent,
    }
}

/// An event's name and timestamp.
type Stamped<'a> = (EventName, &'a [u32]);

fn narrate(
    selected: Stamped<'_>,
    other: Option<(Stamped<'_>, Relation)>,
    relations: &[Relation],
    goes_on: bool,
) -> Headline {
    // Events that are still to come may be concurrent with the selected one too.
    let so_far = if goes_on { " so far" } else { "" };
    let (name, is_lamport) = (selected.0, selected.1.len() == 1);
    match other {
        Some((other, relation @ (Relation::Past | Relation::Future))) => {
            let ((a, x), (b, y)) = if relation == Relation::Past { (other, selected) } else { (selected, other) };
            let (text, is_right, x, y) = (format!("{a} happened before {b}."), is_lower(x, y), show(x), show(y));
            match (is_right, is_lamport) {
                (false, _) => violation(text, format!("Yet {x} isn’t lower than {y}, so this clock is wrong.")),
                (true, true) => headline(
                    text,
                    format!(
                        "A path of lines and arrows leads from {a} to {b}, and {a} has the lower timestamp: {x} is less than {y}."
                    ),
                ),
                (true, false) => headline(
                    text,
                    format!(
                        "A path of lines and arrows leads from {a} to {b}, and no entry of {x} is larger than in {y}."
                    ),
                ),
            }
        }
        Some((other, _)) if is_lamport => {
            let ((a, x), (b, y)) = if is_lower(other.1, selected.1) { (other, selected) } else { (selected, other) };
            let text = match x == y {
                true => format!("{a} and {b} both have timestamp {}.", show(x)),
                false => format!("{} is less than {}, but {a} didn’t cause {b}.", show(x), show(y)),
            };
            let detail = match x == y {
                true => "No path leads from one to the other, so they are concurrent.",
                false => {
                    "No path leads from one to the other, so they are concurrent. A lower Lamport timestamp doesn’t prove a cause."
                }
            };
            headline(text, detail)
        }
        Some((other, _)) if is_lower(other.1, selected.1) || is_lower(selected.1, other.1) => violation(
            format!("{name} and {} are concurrent.", other.0),
            "Yet one has the lower vector, so this clock is wrong.",
        ),
        _ => match relations.iter().filter(|it| **it == Relation::Concurrent).count() {
            0 => headline(
                format!("No event is concurrent with {name}{so_far}."),
                format!("Every other event happened before or after it. {SELECTION_HINT}"),
            ),
            count => {
                let (are, them) = if count == 1 { ("event is", "it") } else { ("events are", "them") };
                headline(
                    format!("{count} {are} concurrent with {name}{so_far}."),
                    format!(
                        "No chain of messages leads from {them} to {name}, or from {name} to {them}. {SELECTION_HINT}"
                    ),
                )
            }
        },
    }
}

/// The two timestamps, entry by entry.
fn compare(selected: Stamped<'_>, other: Option<Stamped<'_>>) -> Option<Table> {
    let (other, is_vector) = (other?, selected.1.len() > 1);
    let row = |(name, own): Stamped<'_>, theirs: &[u32]| {
        let entries = own.iter().zip(theirs).map(|(own, theirs)| (own.to_string(), own > theirs || !is_vector));
        [(name.to_string(), true)].into_iter().chain(entries).collect()
    };
    let signs = selected.1.iter().zip(other.1).map(|(a, b)| {
        if a < b {
            "<"
        } else if a > b {
            ">"
        } else {
            "="
        }
    });
    let signs = [""].into_iter().chain(signs).map(|sign| (sign.to_owned(), false)).collect();
    let nodes = (0..selected.1.len()).map(|slot| NodeId::from_slot(slot).to_string());
    Some(Table {
        title: format!("{} timestamps of {} and {}", if is_vector { "Vector" } else { "Lamport" }, selected.0, other.0),
        head: if is_vector { [String::new()].into_iter().chain(nodes).collect() } else { Vec::new() },
        rows: vec![row(selected, other.1), signs, row(other, selected.1)],
        is_centred: true,
    })
}

impl Clock {
    fn role_label(&self) -> String {
        "node".to_owned()
    }
}
