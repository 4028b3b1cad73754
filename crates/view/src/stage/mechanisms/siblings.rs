//! The colours of a shared counter's siblings, and what each of them is the sum of.

use netsplit_sim::base::{ClientId, OpId};
use netsplit_sim::protocol::Update;

use super::Now;
use crate::stage::client_cards::Sibling;
use crate::stage::{DiscItem, Hue, client_hue};
use crate::trace::index::{SiblingRead, WriteBack};

/// How many of the latest adds are searched for the one that made a sibling.
const ADDS_SEARCHED: usize = 256;

/// The colour of the client whose add made each of these sums. Equal siblings come from different adds.
pub(super) fn hues_of_sums(now: &Now<'_>, sums: impl Iterator<Item = i64>) -> Vec<Option<Hue>> {
    let all = now.index.applied_adds();
    let recent = all[..all.partition_point(|add| now.has_passed(add.when))].iter().rev().take(ADDS_SEARCHED);
    let mut used: Vec<OpId> = Vec::new();
    let hue = |sum: i64| {
        let op = recent.clone().find(|add| add.values[1] == sum && !used.contains(&add.op))?.op;
        used.push(op);
        Some(client_hue(now.index.operation(op)?.client))
    };
    sums.map(hue).collect()
}

/// The colours of each node's siblings.
pub(super) fn sibling_hues(now: &Now<'_>) -> Vec<Vec<Option<Hue>>> {
    let hues = |items: &[DiscItem]| match items {
        [_, _, ..] => hues_of_sums(now, items.iter().map_while(|item| item.text.parse().ok())),
        _ => Vec::new(),
    };
    now.frame.nodes.iter().map(|node| hues(&node.disc.items)).collect()
}

/// The client of a read, and the siblings that it got.
pub(super) fn read_siblings(now: &Now<'_>, read: &SiblingRead) -> Option<(ClientId, Vec<Sibling>)> {
    let (_, options) = read.options.split_last()?;
    let mut disputed: Vec<OpId> = options.iter().flat_map(|option| option.dropped.iter().copied()).collect();
    netsplit_sim::base::sort(&mut disputed);
    disputed.dedup();
    let amount = |op: &OpId| match now.index.operation(*op)?.operation.update {
        Update::Add(amount) => Some(amount),
        _ => None,
    };
    let sibling = |(option, hue): (&WriteBack, Option<Hue>)| Sibling {
        value: option.value,
        hue: hue.unwrap_or_default(),
        adds: disputed.iter().filter(|op| !option.dropped.contains(op)).filter_map(amount).collect(),
    };
    let hues = hues_of_sums(now, options.iter().map(|option| option.value));
    Some((now.index.operation(read.op)?.client, options.iter().zip(hues).map(sibling).collect()))
}
