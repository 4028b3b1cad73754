//! The generals' diagram: their messages, the deadline, and what each decides.

use netsplit_sim::base::{SimTime, TimerId};
use netsplit_sim::sim::World;
use netsplit_view::facts::{FamilyView, NodeFacts, RunningNode};
use netsplit_view::space_time::{
    Arrow, Event, EventId, Form, History, Sample, Selection, Shading, SpaceTime, Step, Switch, Tone, Tools,
};
use netsplit_view::text::describe::{Describe, Names};
use netsplit_view::text::headline::Headline;

use super::checks::{arrived, decisions};
use super::node::{DEADLINE, DEADLINE_TIMER, General, Message, Note, PROPOSAL_TIMER, sender_of};
use super::settings::{GeneralsConfig, MESSAGES_MAX};
use crate::drawn::{self, headline, violation};

/// What a message is called.
fn name(number: u16) -> String {
    if number == 1 { "the proposal".to_owned() } else { format!("ack {}", number - 1) }
}

impl Describe for Message {
    fn describe(&self, _: &Names<'_>) -> String {
        name(self.0)
    }
}

impl Note {
    fn words(self) -> String {
        match self {
            Self::Proposes => "proposes an attack".to_owned(),
            Self::Receives { number, is_late } => {
                format!("receives {}{}", name(number), if is_late { " too late" } else { "" })
            }
            Self::Decides { attacks } => if attacks { "attacks" } else { "stays in camp" }.to_owned(),
        }
    }
}

impl Describe for Note {
    fn describe(&self, _: &Names<'_>) -> String {
        self.words()
    }
}

impl FamilyView for General {
    const TIMERS: &'static [(TimerId, &'static str)] =
        &[(PROPOSAL_TIMER, "proposal timer"), (DEADLINE_TIMER, "deadline")];

    fn node(node: &RunningNode<'_, Self>) -> NodeFacts {
        NodeFacts::observed(node.process, &node.process.role_label())
    }

    fn details(&self) -> Vec<(&'static str, String)> {
        let or_nothing = |number| if number == 0 { "nothing".to_owned() } else { name(number) };
        vec![("last received", or_nothing(self.received)), ("needs", or_nothing(self.expects()))]
    }

    fn space_time(world: &World<Self>, selection: Selection) -> Option<SpaceTime> {
        let history = world.folded::<History<Self>>();
        let (steps, events): (Vec<usize>, Vec<Event>) =
            history.lasting_steps().filter_map(|(at, step)| Some((at, event(&history, step)?))).unzip();
        let event_of = |step: usize| steps.binary_search(&step).ok();
        let arrows = history.transits.iter().enumerate().filter_map(|(at, transit)| {
            let (from, end) = (event_of(transit.sender)?, history.arrow_end(world, at, event_of));
            let tag = Some(name(transit.id.number).replace("the ", ""));
            Some(Arrow { id: transit.id, from, end, tone: Tone::Plain, is_faint: false, tag })
        });
        let option = |messages: u8| {
            (
                if messages == 1 { "1 message".to_owned() } else { messages.to_string() },
                GeneralsConfig { messages }.into(),
            )
        };
        let legend = [
            (Sample::Arrow(Tone::Plain), "Message"),
            (Sample::Cross, "Lost"),
            (Sample::Text("ack".to_owned()), "Acknowledgement"),
        ];
        Some(SpaceTime {
            now: world.now().time,
            lines: drawn::lines(world),
            arrows: arrows.collect(),
            shading: Shading::Deadline(SimTime(DEADLINE.0), "Dawn"),
            selected: selection.current.and_then(|id| events.iter().position(|event| event.id == id)),
            events,
            headline: narrate(world),
            legend: legend.map(|(sample, meaning)| (sample, meaning.to_owned())).into(),
            switch: Some(Switch {
                name: "Messages",
                options: (1..=MESSAGES_MAX).map(option).collect(),
                chosen: usize::from(world.protocol().messages) - 1,
            }),
            tools: Tools {
                can_lose: true,
                can_annotate: false,
                hints: ["Select an arrival to lose its message, or drag it", "Tap an arrival"],
                ..Tools::default()
            },
            ..SpaceTime::default()
        })
    }
}

fn event(history: &History<General>, step: &Step<Note>) -> Option<Event> {
    let (note, node) = (*step.notes.first()?, step.node);
    let (id, form, tone) = match note {
        Note::Proposes => (EventId::Derived(node, 0), Form::Dot, Tone::Plain),
        Note::Receives { .. } => (EventId::Arrival(history.transits[step.received?].id), Form::Dot, Tone::Plain),
        Note::Decides { attacks: true } => (EventId::Derived(node, 1), Form::Chip("attacks".to_owned()), Tone::First),
        Note::Decides { attacks: false } => (EventId::Derived(node, 1), Form::Chip("stays".to_owned()), Tone::Calm),
    };
    Some(Event {
        id,
        node,
        at: step.at,
        form,
        tone,
        label: None,
        name: None,
        description: format!("{node} {}.", note.words()),
    })
}

fn narrate(world: &World<General>) -> Headline {
    let (arrived, all) = (arrived(world), u16::from(world.protocol().messages));
    let (last, sender, receiver) = (name(all), sender_of(all), sender_of(all + 1));
    match decisions(world) {
        None => {
            let text = if all == 1 {
                "The generals have planned 1 message.".to_owned()
            } else {
                format!("The generals have planned {all} messages.")
            };
            headline(text, "At dawn, a general attacks if every message that it expects has arrived.")
        }
        Some([true, true]) => headline("Both generals attack.", "Every message arrived before dawn."),
        Some([false, false]) => headline(
            "Neither general attacks.",
            format!(
                "{} didn’t get {} in time, so each is missing a message.",
                sender_of(arrived + 2),
                name(arrived + 1)
            ),
        ),
        Some(_) => violation(
            format!("{sender} attacks alone."),
            format!(
                "{receiver} didn’t get {last} in time. To {sender}, this run looks exactly like one in which it did."
            ),
        ),
    }
}

impl General {
    fn role_label(&self) -> String {
        "general".to_owned()
    }
}
