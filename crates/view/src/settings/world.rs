//! The settings that every system has: the cluster, its network, its clients.

use netsplit_session::lesson::Scenario;
use netsplit_sim::base::{Distribution, TimeSpan};
use netsplit_sim::protocol::settings::{Field, Number, Section, Setting, Unit, Value, Word};
use netsplit_sim::sim::ClientConfig;

use super::Held;

impl Held for Scenario {
    fn of(scenario: &Scenario) -> Option<&Self> {
        Some(scenario)
    }

    fn of_mut(scenario: &mut Scenario) -> Option<&mut Self> {
        Some(scenario)
    }
}

pub(super) const SECTIONS: &[Section<Scenario>] = &[Section { name: "Cluster and network", settings: &NETWORK }];

const NETWORK: [Setting<Scenario>; 3] = [
    Setting {
        key: "nodes",
        name: "Nodes",
        phrase: "There are {} nodes.",
        sentence: "How many nodes there are.",
        value: Value::Number(
            Number::count(1, Scenario::NODES_MAX as u64, ""),
            Field {
                get: |it| Some(it.world.nodes.into()),
                set: |it, nodes| it.world.nodes = nodes.map_or(it.world.nodes, |nodes| nodes as u8),
            },
        ),
    },
    Setting {
        key: "network.between_nodes",
        name: "Delay",
        phrase: "A message takes {} to {}.",
        sentence: "How long a message takes, one way.",
        value: Value::Span(
            Number { min: 0, ..Number::TIMER },
            Field {
                get: |it| span(&it.world.network.between_nodes.delay),
                set: |it, TimeSpan { min, max }| {
                    it.world.network.between_nodes.delay = Distribution::Uniform { min, max }
                },
            },
        ),
    },
    Setting {
        key: "",
        name: "Loss",
        phrase: "{} of messages are lost.",
        sentence: "The chance that a message is lost.",
        value: Value::Number(
            Number { unit: Unit::PerCent, min: 0, max: 1_000_000 },
            Field {
                get: |it| Some(it.world.network.between_nodes.loss_ppm.into()),
                set: |it, ppm| {
                    let loss = &mut it.world.network.between_nodes.loss_ppm;
                    *loss = ppm.map_or(*loss, |ppm| ppm as u32);
                },
            },
        ),
    },
];

/// What clients do without an answer. Only for systems that can tell a retry from a new request.
pub(super) const CLIENTS: Section<Scenario> = Section { name: "Clients", settings: &[RETRIES] };

const RETRIES: Setting<Scenario> = Setting {
    key: "",
    name: "Without an answer",
    phrase: "Without an answer, people {}.",
    sentence: "What clients do when no answer comes in time.",
    value: Value::Choice(
        &[
            Word {
                key: "never",
                name: "do not retry",
                sentence: "Without an answer, a client does not know whether the write was made.",
            },
            Word { key: "again", name: "retry", sentence: "If only the answer was lost, the write is made twice." },
            Word {
                key: "named",
                name: "retry with an ID",
                sentence: "Each write has an ID, so servers recognize a retry and make the write once.",
            },
        ],
        Field { get: retries, set: set_retries },
    ),
};

/// The ends of a delay as they are entered. For a distribution with a tail, the upper end is the median.
fn span(delay: &Distribution) -> TimeSpan {
    let (min, max) = match *delay {
        Distribution::Constant(length) => (length, length),
        Distribution::Uniform { min, max } => (min, max),
        Distribution::Exponential { .. } | Distribution::LogNormal { .. } | Distribution::Pareto { .. } => {
            (delay.min(), delay.median())
        }
    };
    TimeSpan { min, max }
}

/// What the most careful client of a scenario does without an answer.
fn retries(scenario: &Scenario) -> usize {
    let does = |what: fn(&ClientConfig) -> bool| scenario.world.clients.iter().any(what);
    match (does(|client| client.retry.after_unknown), does(|client| client.session)) {
        (false, _) => 0,
        (true, false) => 1,
        (true, true) => 2,
    }
}

fn set_retries(scenario: &mut Scenario, at: usize) {
    for client in &mut scenario.world.clients {
        client.retry.after_unknown = at > 0;
        // A client that never retries may still have a session, for its reads.
        client.session = at == 2 || (at == 0 && client.session);
    }
}
