//! Every event's Lamport and vector timestamps. The nodes keep one of the two clocks, and the other follows from the event graph.

use netsplit_sim::sim::World;
use netsplit_view::space_time::{History, Step};
use serde_json::json;

use super::checks::{is_cut_consistent, name_of, timestamp};
use super::node::{Clock, Happening, Note};
use super::settings::Kind;
use crate::{Answer, Answers, Table};

/// The Lamport and vector timestamps that correct clocks give these events, which are in the order in which they happened.
fn from_graph(history: &History<Clock>, events: &[(usize, &Step<Note>)], nodes: usize) -> Vec<(u32, Vec<u32>)> {
    let mut stamps: Vec<(u32, Vec<u32>)> = Vec::new();
    for (at, step) in events {
        let (mut lamport, mut vector) = (0, vec![0; nodes]);
        for ((cause, earlier), (time, _)) in events.iter().zip(&stamps) {
            if history.happened_before(*cause, *at) {
                lamport = lamport.max(*time);
                vector[earlier.node.slot()] += 1;
            }
        }
        vector[step.node.slot()] += 1;
        stamps.push((lamport + 1, vector));
    }
    stamps
}

impl Answers for Clock {
    fn answer(world: &World<Self>) -> Option<Answer> {
        let (history, clock) = (world.folded::<History<Self>>(), world.protocol().clock);
        let events: Vec<_> = history.lasting_steps().filter(|(_, step)| !step.notes.is_empty()).collect();
        let calculated = from_graph(&history, &events, world.initial_members().len());
        let rows = events.iter().zip(calculated).map(|((_, step), (lamport, vector))| {
            let event = match step.notes[0].what {
                Happening::Local { .. } => "local".to_owned(),
                Happening::Sends { to, .. } => format!("send to {to}"),
                Happening::Receives { from } => format!("receive from {from}"),
            };
            let (lamport, vector) = match clock {
                Kind::Lamport => (timestamp(step)[0], vector),
                Kind::Vector => (lamport, timestamp(step).to_vec()),
            };
            let node = step.node.to_string();
            [
                json!(step.at.0),
                json!(node),
                json!(event),
                json!(name_of(world, &history, step)),
                json!(lamport),
                json!(vector),
            ]
        });
        let (kept, other) = if clock == Kind::Lamport { ("Lamport", "vector") } else { ("vector", "Lamport") };
        let mut summary = match events.len() {
            0 => "the diagram has no events".to_owned(),
            _ => format!("the nodes keep {kept} clocks; the {other} timestamps are calculated from the diagram"),
        };
        let mut figures = vec![("clock", json!(kept.to_lowercase()))];
        if let Some(is_consistent) = is_cut_consistent(world) {
            summary += if is_consistent { "; the cut is consistent" } else { "; the cut is inconsistent" };
            figures.push(("cut_is_consistent", json!(is_consistent)));
        }
        Some(Answer {
            summary,
            figures,
            tables: vec![Table::new("events", &["time_us", "node", "event", "name", "lamport", "vector"], rows)],
        })
    }
}
