//! The invariants of Paxos, which are checked on the history of votes, and the numbers that lessons can ask about.

use netsplit_check::{InvariantInfo, MonitorReport};
use netsplit_session::lesson::{FamilyNode, MeasureQuestion, Scenario};
use netsplit_sim::base::{NodeId, NodeSet};
use netsplit_sim::sim::World;

use super::ledger::Ledger;
use super::node::{Part, Paxos};
use super::settings::PaxosConfig;
use super::words::show;

const HONEST_DISKS: &str = "No disk lies or is erased.";

const ONE_VALUE_PER_BALLOT: InvariantInfo = InvariantInfo {
    id: "P1",
    name: "one value per ballot",
    meaning: "At most one value is proposed in any ballot.",
    assumes: HONEST_DISKS,
};
pub(super) const AGREEMENT: InvariantInfo =
    InvariantInfo { id: "P2", name: "agreement", meaning: "At most one value is ever chosen.", assumes: HONEST_DISKS };
const VALIDITY: InvariantInfo = InvariantInfo {
    id: "P3",
    name: "validity",
    meaning: "A chosen value was proposed by a client.",
    assumes: "Nothing but the rule itself.",
};
const LEARNED_IS_CHOSEN: InvariantInfo = InvariantInfo {
    id: "P4",
    name: "learned is chosen",
    meaning: "A node only learns a value that has been chosen.",
    assumes: "Nothing but the rule itself.",
};
const CHOSEN_IS_KEPT: InvariantInfo = InvariantInfo {
    id: "P5",
    name: "higher ballots keep the value",
    meaning: "If a value is chosen in one ballot, every higher ballot proposes that value.",
    assumes: HONEST_DISKS,
};
const PROMISES_HOLD: InvariantInfo = InvariantInfo {
    id: "P6",
    name: "promises never decrease",
    meaning: "An acceptor's promise is at least every ballot that it has told anyone it promised or accepted, even after a restart.",
    assumes: HONEST_DISKS,
};

impl FamilyNode for Paxos {
    const INVARIANTS: &'static [InvariantInfo] =
        &[ONE_VALUE_PER_BALLOT, AGREEMENT, VALIDITY, LEARNED_IS_CHOSEN, CHOSEN_IS_KEPT, PROMISES_HOLD];
    const MEASURES: &'static [(&'static str, &'static str)] = &[
        ("chosen", "Paxos: how many different values have been chosen."),
        ("learned", "Paxos: how often a node has learned the chosen value."),
        ("proposals", "Paxos: how many ballots have reached their second phase."),
        ("adoptions", "Paxos: in how many ballots a proposer has proposed a reported value instead of its client's."),
        ("ballot", "Paxos: a running proposer's latest ballot, or the one that a running acceptor has promised."),
        ("accepted", "Paxos: the ballot of a running acceptor's vote, or 0 if it has none."),
        ("dropped", "Paxos: how many messages have been dropped."),
    ];
    const QUESTIONS: &'static [MeasureQuestion] =
        &[MeasureQuestion::number("chosen", "How many values have been chosen after this step?")];
    const IS_WRITE_ONCE: bool = true;

    fn contact_nodes(config: &PaxosConfig, members: NodeSet) -> NodeSet {
        config.roles(members).proposers
    }

    /// How many proposals, votes and learned values have been checked. Most events add none.
    type Monitor = [usize; 3];

    fn check(checked: &mut [usize; 3], world: &World<Self>, report: &mut MonitorReport<'_>) {
        let ledger = world.folded::<Ledger>();
        check_promises(&ledger, world, report);
        let counts = [ledger.proposed.len(), ledger.stored.len(), ledger.learned.len()];
        if *checked != counts {
            check_ballots(&ledger, checked[0], report);
            check_chosen(&ledger, world.protocol().votes_needed(), report);
            *checked = counts;
        }
    }

    fn measure(world: &World<Self>, name: &str, node: Option<NodeId>) -> Option<u64> {
        let ledger = world.folded::<Ledger>();
        let part = node.and_then(|node| Some(&world.node(node)?.process()?.part));
        Some(match (name, node, part) {
            ("chosen", None, _) => ledger.chosen_values(world.protocol().votes_needed()).len() as u64,
            ("learned", ..) => {
                ledger.learned.iter().filter(|(by, _)| node.is_none_or(|node| node == *by)).count() as u64
            }
            ("proposals", None, _) => ledger.proposed.len() as u64,
            ("adoptions", None, _) => ledger.adoptions,
            ("dropped", None, _) => world.counters().dropped,
            ("ballot", _, Some(Part::Proposer(proposer))) => proposer.ballot.into(),
            ("ballot", _, Some(Part::Acceptor(acceptor))) => acceptor.promised.into(),
            ("accepted", _, Some(Part::Acceptor(acceptor))) => {
                acceptor.accepted.as_ref().map_or(0, |vote| vote.ballot.into())
            }
            _ => return None,
        })
    }

    fn scenario_problem(scenario: &Scenario) -> Option<(&'static str, &'static str)> {
        (!scenario.world.data.is_empty()).then_some(("data", "Paxos starts without a value: let a client propose one"))
    }
}

fn check_promises(ledger: &Ledger, world: &World<Paxos>, report: &mut MonitorReport<'_>) {
    for (node, slot) in world.nodes() {
        let Some(Part::Acceptor(acceptor)) = slot.process().map(|process| &process.part) else { continue };
        let voted = acceptor.accepted.as_ref().map_or(0, |vote| vote.ballot);
        let (promised, due) = (acceptor.promised, ledger.pledged.get(&node).map_or(voted, |told| voted.max(*told)));
        report.require(promised >= due, PROMISES_HOLD, || {
            format!("{node} has promised or accepted ballot {due}, but its promise is at {promised}")
        });
    }
}

/// Compares the proposals from `first` on with all earlier ones.
fn check_ballots(ledger: &Ledger, first: usize, report: &mut MonitorReport<'_>) {
    for (at, vote) in ledger.proposed.iter().enumerate().skip(first) {
        for other in ledger.proposed[..at].iter().filter(|other| other.ballot == vote.ballot) {
            report.require(other.proposal == vote.proposal, ONE_VALUE_PER_BALLOT, || {
                format!(
                    "ballot {} has proposed both {} and {}",
                    vote.ballot,
                    show(&other.proposal),
                    show(&vote.proposal)
                )
            });
        }
    }
}

fn check_chosen(ledger: &Ledger, quorum: usize, report: &mut MonitorReport<'_>) {
    let all = ledger.chosen(quorum);
    for chosen in &all {
        let (first, vote, value) = (all[0].vote, chosen.vote, || show(&chosen.vote.proposal));
        report.require(vote.proposal == first.proposal, AGREEMENT, || {
            format!(
                "{} was chosen in ballot {}, and {} in ballot {}",
                show(&first.proposal),
                first.ballot,
                value(),
                vote.ballot
            )
        });
        let is_requested = ledger.requested.get(&vote.proposal.op) == Some(&vote.proposal.value);
        report.require(is_requested, VALIDITY, || format!("{} was chosen, but no client has proposed it", value()));
    }
    if let Some(lowest) = all.iter().map(|chosen| chosen.vote).min_by_key(|vote| vote.ballot) {
        for later in ledger.proposed.iter().filter(|later| later.ballot > lowest.ballot) {
            report.require(later.proposal == lowest.proposal, CHOSEN_IS_KEPT, || {
                let (chosen, other) = (show(&lowest.proposal), show(&later.proposal));
                format!(
                    "{chosen} was chosen in ballot {}, but ballot {} has proposed {other}",
                    lowest.ballot, later.ballot
                )
            });
        }
    }
    for (node, proposal) in &ledger.learned {
        report.require(all.iter().any(|chosen| chosen.vote.proposal == *proposal), LEARNED_IS_CHOSEN, || {
            format!("{node} has learned {}, which isn't chosen", show(proposal))
        });
    }
}
