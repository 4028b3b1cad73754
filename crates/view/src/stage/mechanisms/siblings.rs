//! The colours of a shared counter's siblings, and what each of them is the sum of.

use netsplit_sim::base::{ClientId, OpId};
use netsplit_sim::protocol::Update;

use super::Now;
use crate::stage::client_cards::Sibling;
use crate::stage::{Hue, client_hue};
use crate::trace::index::{SiblingRead, WriteBack};

/// How many of the latest adds are searched for the one that made a sibling.
const ADDS_SEARCHED: usize = 256;

/// The colour of the client whose add made a sum.
pub(super) fn hue_of_sum(now: &Now<'_>, sum: i64) -> Option<Hue> {
    let all = now.index.applied_adds();
    let mut recent = all[..all.partition_point(|add| now.has_passed(add.when))].iter().rev().take(ADDS_SEARCHED);
    Some(client_hue(now.index.operation(recent.find(|add| add.values[1] == sum)?.op)?.client))
}

/// The text and the colour of each sibling on the stage.
pub(super) fn sibling_hues(now: &Now<'_>) -> Vec<(String, Hue)> {
    let hue = |text: &String| Some((text.clone(), hue_of_sum(now, text.parse().ok()?)?));
    let with_siblings = now.frame.nodes.iter().filter(|node| node.disc.items.len() > 1);
    with_siblings.flat_map(|node| &node.disc.items).filter_map(|item| hue(&item.text)).collect()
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
    let sibling = |option: &WriteBack| Sibling {
        value: option.value,
        hue: hue_of_sum(now, option.value).unwrap_or_default(),
        adds: disputed.iter().filter(|op| !option.dropped.contains(op)).filter_map(amount).collect(),
    };
    Some((now.index.operation(read.op)?.client, options.iter().map(sibling).collect()))
}
