//! What the snapshot has recorded, beside where each transfer really was relative to the cut.

use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::protocol::Act;
use netsplit_sim::sim::World;
use netsplit_view::space_time::{Fate, History};

use super::node::{Branch, Message, Note};

#[derive(Clone, Debug)]
pub(super) struct Audit {
    /// For each node that has recorded its state: the step at which it did, and its balance.
    pub(super) records: Vec<Option<(usize, u32)>>,
    pub(super) channels: Vec<Channel>,
    pub(super) transfers: Vec<Transfer>,
    /// What has happened that the algorithm doesn't allow for, if anything.
    pub(super) fault: Option<&'static str>,
    /// The nodes that no marker can reach from where the snapshot starts. Empty if it starts nowhere.
    pub(super) unreachable: NodeSet,
    /// The money that there is.
    pub(super) expected: u32,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Channel {
    pub(super) from: NodeId,
    pub(super) to: NodeId,
    /// Once its marker has arrived: the step at which it did, and the money that was recorded.
    pub(super) state: Option<(usize, u32)>,
    pub(super) markers: usize,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Transfer {
    /// Its index among the history's messages.
    pub(super) transit: usize,
    pub(super) from: NodeId,
    pub(super) to: NodeId,
    pub(super) amount: u32,
    /// Whether it left before its sender recorded its state.
    pub(super) is_sent_before: bool,
    /// Whether it arrived before its receiver did.
    pub(super) is_received_before: bool,
    /// Whether the receiver has recorded it as channel state.
    pub(super) is_recorded: bool,
}

impl Transfer {
    /// How often a complete snapshot counts it: in the sender's balance, in the receiver's, and in the channel.
    pub(super) fn times_counted(&self) -> u32 {
        u32::from(!self.is_sent_before) + u32::from(self.is_received_before) + u32::from(self.is_recorded)
    }
}

fn unreachable_nodes(world: &World<Branch>) -> NodeSet {
    let events = world.drawn().into_iter().flat_map(|schedule| schedule.events());
    let starters: NodeSet = events.filter(|(_, it)| it.act == Act::Snapshot).map(|(_, it)| it.node).collect();
    let members = world.initial_members();
    if starters.is_empty() { starters } else { members.difference(world.protocol().reached_from(starters, members)) }
}

impl Audit {
    pub(super) fn of(world: &World<Branch>) -> Self {
        let (history, members) = (world.folded::<History<Branch>>(), world.initial_members());
        let notes = |node: NodeId| {
            let steps = history.steps.iter().enumerate().filter(move |(_, step)| step.node == node);
            steps.flat_map(|(at, step)| step.notes.iter().map(move |note| (at, *note)))
        };
        let record = |node| {
            notes(node).find_map(
                |(at, note)| if let Note::Records { balance, .. } = note { Some((at, balance)) } else { None },
            )
        };
        let records: Vec<_> = members.iter().map(record).collect();
        let channel = |from: NodeId, to: NodeId| Channel {
            from,
            to,
            state: notes(to).find_map(|(at, note)| match note {
                Note::Closes { from: sender, amount } if sender == from => Some((at, amount)),
                _ => None,
            }),
            markers: history
                .transits
                .iter()
                .filter(|it| it.body == Message::Marker && (it.id.from, it.id.to) == (from, to))
                .count(),
        };
        let is_before = |step: usize| records[history.steps[step].node.slot()].is_none_or(|(cut, _)| step < cut);
        let transfers = history.transits.iter().enumerate().filter_map(|(at, transit)| {
            let Message::Transfer { amount, .. } = transit.body else { return None };
            let receipt = if let Fate::Received(step) = transit.fate { Some(step) } else { None };
            Some(Transfer {
                transit: at,
                from: transit.id.from,
                to: transit.id.to,
                amount,
                is_sent_before: is_before(transit.sender),
                is_received_before: receipt.is_some_and(is_before),
                is_recorded: receipt.is_some_and(|step| {
                    matches!(history.steps[step].notes[..], [Note::Receives { is_recorded: true, .. }])
                }),
            })
        });
        let is_copy = |at: usize| history.transits[..at].iter().any(|other| other.id == history.transits[at].id);
        let faults = [
            (world.nodes().any(|(_, slot)| slot.incarnation() > 1 || slot.process().is_none()), "A node has crashed"),
            (history.transits.iter().any(|it| matches!(it.fate, Fate::Lost(_))), "A message was lost"),
            ((0..history.transits.len()).any(is_copy), "A message was duplicated"),
        ];
        let fault = faults.into_iter().find(|(has_happened, _)| *has_happened).map(|(_, words)| words);
        Self {
            fault,
            unreachable: unreachable_nodes(world),
            expected: members.iter().map(|node| world.protocol().opening_balance(node)).sum(),
            channels: world.protocol().all_channels(members).into_iter().map(|(from, to)| channel(from, to)).collect(),
            transfers: transfers.collect(),
            records,
        }
    }

    pub(super) fn has_begun(&self) -> bool {
        self.records.iter().any(Option::is_some)
    }

    /// The sum of the balances that have been recorded.
    pub(super) fn in_balances(&self) -> u32 {
        self.records.iter().flatten().map(|(_, balance)| balance).sum()
    }

    /// The sum of the channels whose markers have arrived.
    pub(super) fn in_channels(&self) -> u32 {
        self.channels.iter().filter_map(|channel| channel.state).map(|(_, amount)| amount).sum()
    }

    /// The money in the snapshot, once the last marker has arrived.
    pub(super) fn total(&self) -> Option<u32> {
        let is_complete = self.records.iter().all(Option::is_some) && self.channels.iter().all(|it| it.state.is_some());
        is_complete.then(|| self.in_balances() + self.in_channels())
    }

    /// The sum of the transfers that a complete snapshot counts this often.
    pub(super) fn counted(&self, times: u32) -> u32 {
        self.transfers.iter().filter(|it| it.times_counted() == times).map(|it| it.amount).sum()
    }
}
