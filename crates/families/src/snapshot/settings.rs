//! The opening balances, the channels between the nodes, and the rules that can be switched off.

#[cfg(feature = "files")]
mod lists;
#[cfg(feature = "files")]
mod warnings;

use netsplit_session::lesson::Scenario;
use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::protocol::settings::{ChoiceOption, Consequence, Section, Setting, SettingType, Settings};
use netsplit_sim::protocol::{Class, Role};
use netsplit_sim::{chosen, switches};
use netsplit_view::space_time::Bank;

/// The opening balance of a node for which `balances` has none.
const USUAL_BALANCE: u32 = 100;

switches! {
    of SnapshotConfig;
    /// Nodes record only their balances, so a transfer that crosses the cut is missing from the snapshot.
    SkipChannels = "skip_channels" as "Don’t record the channels",
    /// Channels aren't FIFO. A transfer that overtakes a marker is counted twice, and one that a marker overtakes is missed.
    ReorderMessages = "reorder_messages" as "Let messages overtake each other",
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Channels {
    Neighbours,
    All,
    Listed,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct SnapshotConfig {
    /// The opening balances of the first nodes.
    pub(super) balances: Vec<u32>,
    pub(super) channels: Channels,
    /// The channels if they are [`Channels::Listed`], each with its sender first.
    pub(super) channel_list: Vec<(NodeId, NodeId)>,
    pub(super) break_it: Breaks,
}

impl Default for SnapshotConfig {
    fn default() -> Self {
        Self { balances: Vec::new(), channels: Channels::Neighbours, channel_list: Vec::new(), break_it: Breaks::NONE }
    }
}

impl SnapshotConfig {
    pub(super) fn has_channel(&self, from: NodeId, to: NodeId) -> bool {
        match self.channels {
            Channels::Neighbours => from.0.abs_diff(to.0) == 1,
            Channels::All => from != to,
            Channels::Listed => from != to && self.channel_list.contains(&(from, to)),
        }
    }

    /// The nodes to which a node has a channel.
    pub(super) fn receivers(&self, node: NodeId, members: NodeSet) -> NodeSet {
        members.iter().filter(|other| self.has_channel(node, *other)).collect()
    }

    /// The nodes that have a channel to a node.
    pub(super) fn senders(&self, node: NodeId, members: NodeSet) -> NodeSet {
        members.iter().filter(|other| self.has_channel(*other, node)).collect()
    }

    /// All channels, each with its sender first.
    pub(super) fn all_channels(&self, members: NodeSet) -> Vec<(NodeId, NodeId)> {
        members.iter().flat_map(|from| self.receivers(from, members).iter().map(move |to| (from, to))).collect()
    }

    /// The nodes that the markers of a snapshot reach if these nodes start it, including themselves.
    pub(super) fn reached_from(&self, starters: NodeSet, members: NodeSet) -> NodeSet {
        let reached = starters.iter().fold(starters, |all, node| all.union(self.receivers(node, members)));
        if reached == starters { reached } else { self.reached_from(reached, members) }
    }

    pub(super) fn opening_balance(&self, node: NodeId) -> u32 {
        self.balances.get(node.slot()).copied().unwrap_or(USUAL_BALANCE)
    }

    pub(super) fn with_balance(mut self, node: NodeId, balance: u32) -> Self {
        self.balances.resize(self.balances.len().max(node.slot() + 1), USUAL_BALANCE);
        self.balances[node.slot()] = balance;
        self
    }

    /// The same with one channel added or removed. The others stay as they are among `members`.
    pub(super) fn with_channel(self, channel: (NodeId, NodeId), is_there: bool, members: NodeSet) -> Self {
        let others = self.all_channels(members).into_iter().filter(|other| *other != channel);
        Self { channels: Channels::Listed, channel_list: others.chain(is_there.then_some(channel)).collect(), ..self }
    }
}

impl Settings for SnapshotConfig {
    const NAME: &'static str = "Chandy–Lamport snapshots";
    const ABOUT: &'static str = "Nodes send each other money, and a snapshot adds it up while it moves. The scenario's `diagram` \
        has the `send` and `snapshot` events. A node sends no more than it has.";
    const SECTIONS: &'static [Section<Self>] = &[Section {
        name: "Channels",
        settings: &[
            Setting {
                key: "channels",
                name: "Channels",
                phrase: "There are channels between {}.",
                sentence: "Which nodes can send each other money and markers.",
                value: SettingType::Choice(
                    &[
                        ChoiceOption {
                            key: "neighbours",
                            name: "neighbours",
                            sentence: "Between n1 and n2, n2 and n3, and so on.",
                        },
                        ChoiceOption { key: "all", name: "all nodes", sentence: "Between any two nodes." },
                        ChoiceOption {
                            key: "listed",
                            name: "the nodes that you choose",
                            sentence: "Only the channels that are listed.",
                        },
                    ],
                    chosen!(channels: Channels [Neighbours, All, Listed]),
                ),
            },
            Setting {
                key: "channel_list",
                name: "",
                phrase: "",
                sentence: "The channels: `\"n1->n2\"` goes one way, and `\"n1-n2\"` both ways. It implies `channels = \"listed\"`.",
                value: SettingType::Table,
            },
            Setting {
                key: "balances",
                name: "",
                phrase: "",
                sentence: "The opening balances in dollars, from n1 on. Any further node starts with $100.",
                value: SettingType::Table,
            },
        ],
    }];
    const RULES: &'static [Setting<Self>] = &RULES;
    const ROLES: &'static [Role] = &[Role::Replica];

    fn problems(&self, _: u8) -> Vec<(&'static str, &'static str)> {
        Vec::new()
    }

    fn list(&self, key: &str) -> Vec<u64> {
        match key {
            "balances" => self.balances.iter().copied().map(u64::from).collect(),
            _ => self.channel_list.iter().flat_map(|(from, to)| [from.0, to.0]).map(u64::from).collect(),
        }
    }

    fn set_list(&mut self, key: &str, list: &[u64]) -> bool {
        let most = u64::from(Scenario::NODES_MAX);
        let are_balances = list.len() as u64 <= most && list.iter().all(|it| *it <= Bank::BALANCE_MAX.into());
        let are_nodes = list.len() as u64 <= 2 * most * most && list.iter().all(|it| (1..=most).contains(it));
        match (key, list.as_chunks()) {
            ("balances", _) if are_balances => self.balances = list.iter().map(|it| *it as u32).collect(),
            ("channel_list", (pairs, [])) if are_nodes => {
                self.channel_list = pairs.iter().map(|[from, to]| (NodeId(*from as u8), NodeId(*to as u8))).collect();
            }
            _ => return false,
        }
        true
    }

    fn cost(_: &str) -> Consequence {
        Consequence::Reads
    }

    /// PACELC is about replicated data.
    fn class(&self, _: u8) -> Option<Class> {
        None
    }
}
