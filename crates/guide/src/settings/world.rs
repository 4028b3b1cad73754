//! The settings that every system has: the cluster, its network, its clients.

use std::borrow::Cow;

use netsplit_session::lesson::Scenario;
use netsplit_sim::base::{Distribution, TimeSpan};
use netsplit_sim::protocol::settings::{ChoiceOption, Field, NumberLimits, Section, Setting, SettingType, Unit};
use netsplit_sim::sim::ClientConfig;

use super::SettingsHolder;

impl SettingsHolder for Scenario {
    fn from_scenario(scenario: &Scenario) -> Option<Cow<'_, Self>> {
        Some(Cow::Borrowed(scenario))
    }

    fn store_in(self, scenario: &mut Scenario) {
        *scenario = self;
    }
}

/// The section that comes before those of the protocol.
pub(super) const CLUSTER_SECTION: Section<Scenario> = Section { name: "Cluster", settings: &[NODES_SETTING] };

/// The section that comes after those of the protocol.
pub(super) const NETWORK_SECTION: Section<Scenario> = Section { name: "Network", settings: &NETWORK_SETTINGS };

const NODES_SETTING: Setting<Scenario> = Setting {
    key: "nodes",
    name: "Nodes",
    phrase: "There are {} nodes.",
    sentence: "How many nodes there are.",
    value: SettingType::Number(
        NumberLimits::count(1, Scenario::NODES_MAX as u64, ""),
        Field {
            get: |it| Some(it.world.nodes.into()),
            set: |it, nodes| it.world.nodes = nodes.map_or(it.world.nodes, |nodes| nodes as u8),
        },
    ),
};

/// The settings for message delay and message loss.
const NETWORK_SETTINGS: [Setting<Scenario>; 2] = [
    Setting {
        key: "network.between_nodes",
        name: "Delay",
        phrase: "Off the map, a message between nodes takes {} to {}.",
        sentence: "How long a message takes, one way.",
        value: SettingType::Span(
            NumberLimits { min: 0, ..NumberLimits::TIMER },
            Field {
                get: |it| delay_range(&it.world.network.between_nodes.delay),
                set: |it, TimeSpan { min, max }| {
                    it.world.network.between_nodes.delay = Distribution::Uniform { min, max }
                },
            },
        ),
    },
    Setting {
        key: "",
        name: "Loss",
        phrase: "Between nodes, {} of messages are lost.",
        sentence: "The chance that a message is lost.",
        value: SettingType::Number(
            NumberLimits { unit: Unit::PerCent, min: 0, max: 1_000_000 },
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

/// The section for client retries. Only for systems that can tell a retry from a new request.
pub(super) const CLIENTS_SECTION: Section<Scenario> = Section { name: "Clients", settings: &[RETRY_SETTING] };

/// The setting for what clients do after a timeout.
const RETRY_SETTING: Setting<Scenario> = Setting {
    key: "",
    name: "After a timeout",
    phrase: "After a timeout, clients {}.",
    sentence: "What clients do when a request times out.",
    value: SettingType::Choice(
        &[
            ChoiceOption {
                key: "never",
                name: "do not retry",
                sentence: "The client doesn’t know whether its write took effect.",
            },
            ChoiceOption {
                key: "again",
                name: "retry",
                sentence: "If only the response was lost, the write is applied twice.",
            },
            ChoiceOption {
                key: "named",
                name: "retry with an ID",
                sentence: "Each write has an ID, so nodes recognize a retry and make the write once.",
            },
        ],
        Field { get: retry_choice, set: set_retry_choice },
    ),
};

/// The ends of a delay as they are entered. For a distribution with a tail, the upper end is the median.
fn delay_range(delay: &Distribution) -> TimeSpan {
    let (min, max) = match *delay {
        Distribution::Constant(length) => (length, length),
        Distribution::Uniform { min, max } => (min, max),
        Distribution::Exponential { .. } | Distribution::LogNormal { .. } | Distribution::Pareto { .. } => {
            (delay.min(), delay.median())
        }
    };
    TimeSpan { min, max }
}

/// The index of the scenario's retry option: 0 if no client retries after a timeout, 1 if some do, and 2 if there are
/// also sessions.
fn retry_choice(scenario: &Scenario) -> usize {
    let does = |what: fn(&ClientConfig) -> bool| scenario.world.clients.iter().any(what);
    match (does(|client| client.retry.after_unknown), does(|client| client.session)) {
        (false, _) => 0,
        (true, false) => 1,
        (true, true) => 2,
    }
}

/// Applies the retry option with this index to all clients.
fn set_retry_choice(scenario: &mut Scenario, at: usize) {
    for client in &mut scenario.world.clients {
        client.retry.after_unknown = at > 0;
        // A client that never retries may still have a session, for its reads.
        client.session = at == 2 || (at == 0 && client.session);
    }
}
