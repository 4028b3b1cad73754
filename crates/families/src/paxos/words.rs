//! The words for Paxos's messages and decisions, in the event log and above the stage.

use netsplit_sim::base::NodeId;
use netsplit_sim::sim::World;
use netsplit_view::text::describe::{Describe, Names, list, unquoted};
use netsplit_view::text::headline::Headline;

use super::ledger::{Happening, Ledger};
use super::message::{Message, Note, Proposal, Vote};
use super::node::{Part, Paxos};
use super::proposer::{Phase, Proposer};

/// The most characters of a value that labels and headlines have room for.
const VALUE_CHARS: usize = 4;

/// A value, cut short if it is long.
pub(super) fn show(proposal: &Proposal) -> String {
    let whole = unquoted(&proposal.value);
    if whole.chars().count() <= VALUE_CHARS {
        whole
    } else {
        whole.chars().take(VALUE_CHARS - 1).chain(['…']).collect()
    }
}

/// A vote as a ballot and a value: "(1, X)".
pub(super) fn pair(vote: &Vote) -> String {
    format!("({}, {})", vote.ballot, show(&vote.proposal))
}

pub(super) fn pair_or_nothing(vote: Option<&Vote>) -> String {
    vote.map_or_else(|| "nothing".to_owned(), pair)
}

/// "Proposer 1" or "Learner n6". An acceptor keeps its plain name.
pub(super) fn name_of(world: &World<Paxos>, node: NodeId) -> String {
    let roles = world.protocol().roles(world.initial_members());
    match roles.proposer_number(node) {
        Some(number) => format!("Proposer {number}"),
        None if roles.acceptors.contains(node) => node.to_string(),
        None => format!("Learner {node}"),
    }
}

impl Describe for Message {
    fn describe(&self, _: &Names<'_>) -> String {
        match self {
            Self::Prepare(ballot) => format!("prepare {ballot}"),
            Self::Promise { ballot, accepted } => {
                format!("promise {ballot}, reporting {}", pair_or_nothing(accepted.as_ref()))
            }
            Self::Accept(vote) => format!("accept {}", pair(vote)),
            Self::Accepted(vote) => format!("accepted {}", pair(vote)),
            Self::Reject { ballot, promised } => format!("rejection of ballot {ballot}, having promised {promised}"),
        }
    }
}

impl Describe for Note {
    fn describe(&self, _: &Names<'_>) -> String {
        match self {
            Self::Prepares(ballot) => format!("starts ballot {ballot}"),
            Self::Promises { ballot, accepted } => {
                format!(
                    "promises ballot {ballot}, and reports that it has accepted {}",
                    pair_or_nothing(accepted.as_ref())
                )
            }
            Self::Proposes { vote, wanted: Some(wanted) } if *wanted == vote.proposal => {
                format!("has its promises, and proposes {}", pair(vote))
            }
            Self::Proposes { vote, .. } => {
                format!("has its promises, adopts a reported value, and proposes {}", pair(vote))
            }
            Self::FindsNothing(ballot) => format!("has its promises for ballot {ballot}, and none reports a value"),
            Self::Accepts(vote) => format!("has accepted {}, and stored it", pair(vote)),
            Self::Recovers(vote) => {
                format!("finds on its disk that it has accepted {}", pair_or_nothing(vote.as_ref()))
            }
            Self::Rejects { ballot, promised } => format!("rejects ballot {ballot}, since it has promised {promised}"),
            Self::GivesUp { ballot, rejected_by } => {
                format!("gives up ballot {ballot}, which {rejected_by} has rejected")
            }
            Self::Learns(proposal) => format!("learns that {} is chosen", show(proposal)),
        }
    }
}

/// Tells the latest thing that has happened, unless agreement is broken.
pub(super) fn headline(world: &World<Paxos>) -> Headline {
    let ledger = world.folded::<Ledger>();
    if let [one, other, ..] = ledger.chosen_values(world.protocol().votes_needed())[..] {
        let [first, second] = [one, other].map(|it| format!("{} accepted {}", list(it.by.iter()), pair(it.vote)));
        let wipe =
            ledger.wiped.map(|node| format!("Paxos relies on its disks, and {}’s was wiped.", name_of(world, node)));
        return Headline {
            text: format!("Both {} and {} have been chosen.", show(&one.vote.proposal), show(&other.vote.proposal)),
            detail: match wipe {
                Some(wipe) => format!("Agreement is broken. {wipe}"),
                None => format!("Agreement is broken: {first}, and {second}."),
            },
            is_violation: true,
        };
    }
    let (text, detail) = match &ledger.latest {
        None => ("No ballot has started yet.".to_owned(), "The nodes must agree on one value.".to_owned()),
        Some((node, Happening::Crashed)) => (format!("{} crashed.", name_of(world, *node)), String::new()),
        Some((node, Happening::Wiped)) => (
            format!("{} lost its disk.", name_of(world, *node)),
            "Paxos is only safe if every node remembers what it has stored.".to_owned(),
        ),
        Some((node, Happening::Lost(to))) => (
            "A message was lost.".to_owned(),
            format!("{} had sent it to {}.", name_of(world, *node), name_of(world, *to)),
        ),
        Some((node, Happening::Restarted)) => {
            (format!("{} restarted.", name_of(world, *node)), "It only remembers what is on its disk.".to_owned())
        }
        Some((node, Happening::GotPromise(from, ballot))) => (
            format!("{} got {from}’s promise for ballot {ballot}.", name_of(world, *node)),
            match proposer_at(world, *node).filter(|it| (it.ballot, &it.phase) == (*ballot, &Phase::Preparing)) {
                Some(it) => format!(
                    "It needs {} different acceptors, and has {}.",
                    world.protocol().promises_needed(),
                    it.promises.len()
                ),
                None => "It is no longer collecting promises for that ballot, so nothing changes.".to_owned(),
            },
        ),
        Some((node, Happening::Decided(note))) => tell(world, &ledger, *node, note),
    };
    Headline { text, detail, is_violation: false }
}

fn proposer_at(world: &World<Paxos>, node: NodeId) -> Option<&Proposer> {
    if let Part::Proposer(proposer) = &world.node(node)?.process()?.part { Some(proposer) } else { None }
}

fn has_no_reports(world: &World<Paxos>, node: NodeId) -> bool {
    proposer_at(world, node).is_some_and(|proposer| proposer.promises.values().all(Option::is_none))
}

/// A headline for a decision, and the line under it.
fn tell(world: &World<Paxos>, ledger: &Ledger, node: NodeId, note: &Note) -> (String, String) {
    let (who, config) = (name_of(world, node), world.protocol());
    let of_all = |needed: usize| format!("{needed} of the {} acceptors", config.acceptors);
    match note {
        Note::Prepares(ballot) => (
            format!("{who} started ballot {ballot}."),
            format!("It needs promises from {}.", of_all(config.promises_needed())),
        ),
        Note::Promises { ballot, accepted } => (
            format!("{who} promised ballot {ballot}."),
            format!("Its promise reports that it has accepted {}.", pair_or_nothing(accepted.as_ref())),
        ),
        Note::Proposes { vote, wanted } => {
            let value = show(&vote.proposal);
            match wanted.as_ref().filter(|wanted| wanted.value != vote.proposal.value) {
                Some(wanted) => (
                    format!("{who} wanted {}, but must propose {value}.", show(wanted)),
                    format!("A promise reported {value}, which may already be chosen."),
                ),
                None => (
                    format!("{who} proposed {value} in ballot {}.", vote.ballot),
                    if vote.ballot > 1 && has_no_reports(world, node) {
                        "None of its promises reported a value, so it may propose its own.".to_owned()
                    } else {
                        format!("It needs {} to accept it.", of_all(config.votes_needed()))
                    },
                ),
            }
        }
        Note::FindsNothing(_) => (format!("{who} found no value."), "None of its promises reported one.".to_owned()),
        Note::Accepts(vote) | Note::Recovers(Some(vote)) => {
            let (value, ballot) = (show(&vote.proposal), vote.ballot);
            let broken = ledger.outdated.get(&node).filter(|(outdated, _)| *outdated == ballot);
            let broken = broken
                .map(|(_, promised)| format!("{who} had promised ballot {promised}, and should have rejected it."));
            let (text, detail) = match ledger.chosen(config.votes_needed()).first() {
                Some(chosen) if (chosen.vote, chosen.last.0) == (vote, node) => {
                    let knows = if ledger.learned.is_empty() { " No node has learned that yet." } else { "" };
                    (
                        format!("{value} is chosen."),
                        format!(
                            "{} were the first majority to accept it, in ballot {ballot}.{knows}",
                            list(chosen.by.iter())
                        ),
                    )
                }
                Some(chosen) => (
                    format!("{who} accepted {value} in ballot {ballot}."),
                    format!("{} was chosen in ballot {}.", show(&chosen.vote.proposal), chosen.vote.ballot),
                ),
                None => (
                    format!("{who} accepted {value} in ballot {ballot}."),
                    format!("It is only chosen once {} have accepted it in one ballot.", of_all(config.votes_needed())),
                ),
            };
            (text, broken.unwrap_or(detail))
        }
        Note::Recovers(None) => (format!("{who} restarted."), String::new()),
        Note::Rejects { ballot, promised } => {
            (format!("{who} rejected ballot {ballot}."), format!("It had promised ballot {promised}."))
        }
        Note::GivesUp { ballot, rejected_by } => {
            (format!("{who} gave up ballot {ballot}."), format!("{rejected_by} had promised a higher one."))
        }
        Note::Learns(proposal) => (
            format!("{who} learned that {} is chosen.", show(proposal)),
            format!("It heard that {} accepted it in one ballot.", of_all(config.votes_needed())),
        ),
    }
}
