//! What the sides of an existing partition can still do.

use std::fmt;

use netsplit_sim::base::{NodeId, NodeSet, SimDuration};

use super::AvailabilityRule;
use super::replicas::{SideAvailability, SideConnectivity, describe_sides};
use crate::stage::StageFrame;
use crate::text::describe::{format_duration, list};
use crate::trace::sides::Side;

/// What a partitioned cluster can still do. It displays as one or two short sentences.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Forecast {
    /// An old and a new primary both acknowledge writes.
    TwoPrimaries,
    /// A primary without a majority acknowledges writes, for good unless it has a `limit`. `can_fail_over` says that
    /// another side has the majority to replace it.
    LonePrimary {
        node: NodeId,
        limit: Option<PrimaryLimit>,
        can_fail_over: bool,
    },
    /// Several sides count a majority, because they disagree on who the voters are.
    RivalMajorities,
    /// Only this side can go on.
    Majority(Side),
    NoMajority {
        voters: u8,
    },
    /// Only one node takes writes, which may have to wait for replicas that it can't reach.
    SingleWriter {
        node: NodeId,
        waits: bool,
    },
    /// The running nodes of each side of a leaderless cluster, and the keys for which they have a quorum.
    Quorums(Vec<(NodeSet, SideAvailability)>),
}

/// What stops or delays a primary that is cut off.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PrimaryLimit {
    Lease,
    /// It has to have heard from more backups than it reaches.
    SilentBackups,
    /// It reaches too few backups, and waits this long for them before it goes on alone.
    SemiSyncWait(SimDuration),
}

impl PrimaryLimit {
    /// The limit of a primary that reaches so many running backups, and no majority.
    pub(super) fn of(rules: &AvailabilityRule, backups: usize) -> Option<Self> {
        match *rules {
            AvailabilityRule::LonePrimary { has_lease: true, .. } => Some(Self::Lease),
            AvailabilityRule::LonePrimary { backups_in_touch, .. } if backups < usize::from(backups_in_touch) => {
                Some(Self::SilentBackups)
            }
            AvailabilityRule::LonePrimary { semi_sync: Some((awaited, wait)), .. }
                if backups < usize::from(awaited) =>
            {
                Some(Self::SemiSyncWait(wait))
            }
            _ => None,
        }
    }

    /// The clause that follows "acknowledges writes".
    pub(super) fn clause(limit: Option<Self>) -> String {
        match limit {
            Some(Self::Lease) => " until its lease expires".to_owned(),
            Some(Self::SilentBackups) => " until its backups have been silent too long".to_owned(),
            Some(Self::SemiSyncWait(wait)) => format!(" once it has waited {} for a backup", format_duration(wait)),
            None => String::new(),
        }
    }
}

impl Forecast {
    /// The forecast for the partition in a frame. `None` if there is none.
    #[must_use]
    pub fn of(frame: &StageFrame, rules: &AvailabilityRule) -> Option<Self> {
        let (sides, voters) = (&frame.sides, frame.sides.first()?.total_voters);
        let running: NodeSet = frame.nodes.iter().filter(|node| node.is_running()).map(|node| node.id).collect();
        let mut majorities = sides.iter().filter(|side| side.has_quorum());
        let mut minority = sides.iter().filter(|side| !side.has_quorum()).flat_map(|side| side.nodes.iter());
        let are_linked = |one: NodeId, other: NodeId| {
            frame.link(one.into(), other.into()).is_some_and(|link| link.passes_forward && link.passes_backward)
        };
        Some(match rules {
            AvailabilityRule::LonePrimary { primaries, .. } if primaries.intersection(running).len() > 1 => {
                Self::TwoPrimaries
            }
            AvailabilityRule::LonePrimary { primaries, .. }
                if let Some(node) = minority.find(|node| primaries.intersection(running).contains(*node)) =>
            {
                let backups = running.without(node).iter().filter(|other| are_linked(node, *other)).count();
                Self::LonePrimary {
                    node,
                    limit: PrimaryLimit::of(rules, backups),
                    can_fail_over: majorities.next().is_some(),
                }
            }
            AvailabilityRule::Majority if majorities.clone().count() > 1 => Self::RivalMajorities,
            AvailabilityRule::Majority | AvailabilityRule::LonePrimary { .. } => {
                majorities.next().map_or(Self::NoMajority { voters }, |side| Self::Majority(*side))
            }
            AvailabilityRule::SingleWriter { node, required_replicas } => {
                let side = sides.iter().find(|side| side.nodes.intersection(running).contains(*node))?;
                Self::SingleWriter { node: *node, waits: side.nodes.intersection(running).len() < *required_replicas }
            }
            AvailabilityRule::Quorums(setup) => {
                let of_side = |side: &Side| {
                    let running = side.nodes.intersection(running);
                    (
                        running,
                        setup.availability(&SideConnectivity {
                            running,
                            only_adds: frame.has_counter,
                            are_linked: &are_linked,
                        }),
                    )
                };
                Self::Quorums(sides.iter().map(of_side).collect())
            }
        })
    }
}

impl fmt::Display for Forecast {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::TwoPrimaries => {
                f.write_str("Two primaries acknowledge writes. Only the new primary’s writes will survive.")
            }
            Self::LonePrimary { node, limit: None, can_fail_over: true } => {
                write!(f, "{node} goes on alone. Once the others have a new primary, both acknowledge writes.")
            }
            Self::LonePrimary { node, limit, can_fail_over } => {
                let others = match (can_fail_over, limit) {
                    (false, _) => "No side has the majority to elect a primary",
                    (true, Some(PrimaryLimit::Lease)) => "Then the others promote a new primary",
                    (true, _) => "The others can promote a new primary",
                };
                write!(f, "{node} acknowledges writes alone{}. {others}.", PrimaryLimit::clause(*limit))
            }
            Self::RivalMajorities => {
                f.write_str("The sides disagree on who the voters are, so each counts a majority and can go on.")
            }
            Self::Majority(side) => write!(
                f,
                "{} of {} are a majority, so {} can go on. The others can’t acknowledge a write.",
                side.size(),
                side.total_voters,
                list(side.running_voters.iter())
            ),
            Self::NoMajority { voters } => write!(
                f,
                "No side has a majority of the {voters}, so no write can be acknowledged until you heal the partition."
            ),
            Self::SingleWriter { node, waits } => {
                let but = if *waits { ", and they wait for replicas on the other side" } else { "" };
                write!(f, "Only {node} accepts writes{but}. Any read on another side may be stale.")
            }
            Self::Quorums(sides) => f.write_str(&describe_sides(sides)),
        }
    }
}
