//! The words for a partition: what its sides do, and the rival leaders that it leads to.

use netsplit_protocols::backup::node::Terminology;
use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_session::lesson::System;
use netsplit_sim::base::{ClientId, NodeId, NodeSet};
use netsplit_sim::protocol::Class;
use netsplit_view::facts::RivalryKind;
use netsplit_view::text::describe::list;

use super::{Wording, Words, number_word};
use crate::story::state::ClusterState;
use crate::story::statement::{InPartition, Rivals};

pub(super) fn minority(leader: NodeId, minority: NodeSet, zombie: Option<NodeId>, quorum: u8) -> Words {
    let minority = match zombie {
        Some(old) => {
            format!("{old} is now a zombie leader: it can’t reach a quorum of {quorum}, so it commits no new write.")
        }
        None => format!("{} can’t reach a quorum of {quorum}, so no new write commits there.", list(minority.iter())),
    };
    Words::detail(&format!("{leader} leads the majority. {minority}"))
}

/// What happens to two conflicting writes.
fn resolution(conflicts: Conflicts) -> &'static str {
    match conflicts {
        Conflicts::LastWriterWins => "the last writer wins (LWW)",
        Conflicts::Siblings => "both are kept as siblings",
        Conflicts::Union | Conflicts::Highest => "they are merged",
        _ => "a CRDT merges them",
    }
}

pub(super) fn every_side_answers(conflicts: Conflicts) -> Words {
    let detail = format!(
        "One replica is enough to answer, so reads can be stale. If two writes conflict, {}.",
        resolution(conflicts)
    );
    Words::new("AP: every side of the partition keeps answering.", &detail)
}

pub(super) fn sides_diverge(writing: usize, sides: usize, w: u8, conflicts: Conflicts) -> Words {
    match sides {
        2 => Words::new(
            "Both sides acknowledge, so replicas diverge.",
            &format!(
                "With W = {w}, neither side waits for the other. When their versions meet, {}.",
                resolution(conflicts)
            ),
        ),
        _ => Words::new(
            &format!("{} sides acknowledge different writes.", number_word(writing)),
            &format!("With W = {w}, they don’t wait for each other, so the replicas diverge until you heal the links."),
        ),
    }
}

pub(super) fn class_in_partition(class: Class, does: InPartition) -> Words {
    let does = match does {
        InPartition::BothDiverge => "both sides answer, and they diverge",
        InPartition::EverySideAnswers => "every side keeps answering",
        InPartition::MayLoseWrites => "writes go on, but some may be lost",
        InPartition::AwaitsPrimary => "no primary can take writes yet",
        InPartition::OneSideWrites => "at most one side acknowledges writes",
        InPartition::WritersOutOfReach => "no client reaches a node that can write",
        InPartition::NoQuorum => "without a quorum, no new write commits",
        InPartition::MinorityWaits => "the majority goes on, the minority waits",
        InPartition::OnlyMajorityCommits => "only the majority can commit writes",
    };
    Words::headline(&format!("{class}: {does}."))
}

pub(super) fn campaign(node: NodeId, has_won: bool) -> Words {
    if has_won {
        return Words::new(
            &format!("{node} is elected leader."),
            "A majority has voted for it, so that side can commit writes again.",
        );
    }
    let detail = format!("{node} asks the others for their votes, and needs a majority to win.");
    Words::new(&format!("{node}’s timer ran out."), &detail)
}

impl Wording<'_> {
    pub(super) fn timers_run_down(&self, nodes: NodeSet, timer: &str) -> Words {
        let role = if self.scenario().system.capabilities().has_primary() { "primary" } else { "leader" };
        let (who, timer) = (list(nodes.iter()), timer.to_lowercase());
        let (hears, timers) = if nodes.len() == 1 {
            ("hears", format!("its {timer} runs"))
        } else {
            ("hear", format!("their {timer}s run"))
        };
        Words::detail(&format!("{who} no longer {hears} from a {role}, so {timers} down."))
            .with_gist(&format!("Without a {role}, {timers} down."))
    }

    pub(super) fn read_asked_cut_off_replica(&self, client: ClientId) -> Words {
        let name = self.name(client);
        Words::detail(&format!(
            "{name}’s last read waited for a replica that didn’t reply, though that side has enough."
        ))
    }

    pub(super) fn add_forwarded_across(&self, client: ClientId, to: NodeId) -> Words {
        let name = self.name(client);
        Words::detail(&format!(
            "{name}’s side has enough replicas, but an add was forwarded to {to}, which is cut off."
        ))
    }

    pub(super) fn rivals(&self, rivals: &Rivals) -> Words {
        let Rivals { rivalry, doomed, is_healed, crowns, may_have_losses, has_writes_at_risk, has_voted_twice } =
            *rivals;
        let (old, new, system) = (rivalry.old, rivalry.new, &self.scenario().system);
        let term = format!("{} {}", self.0.trace_index().term_name(), rivalry.new_term);
        let has_primary = system.capabilities().has_primary();
        let (role, roles) = if has_primary { ("primary", "primaries") } else { ("leader", "leaders") };
        let headline = |of_two: String| match crowns {
            ..3 => of_two,
            _ => format!("{} nodes each claim to be the {role}.", number_word(crowns)),
        };
        let is_unpredictable = self.scenario().counter.is_some() && !system.switched_off().is_empty();
        match rivalry.kind {
            _ if has_voted_twice => Words::new(
                &headline(format!("{old} and {new} both claim to lead {term}.")),
                "A wiped node forgot its vote and voted again. The protocol’s guarantees no longer hold.",
            ),
            // With a deliberate bug, the newer history needn't win.
            RivalryKind::SplitBrain if may_have_losses && !has_primary || is_unpredictable => Words::new(
                &headline(format!("Split brain: two {roles}, two histories.")),
                &format!("{old} and {new} have each acknowledged writes that the other lacks."),
            ),
            RivalryKind::SplitBrain => {
                let cause = cause_of_split_brain(system, role);
                let doomed =
                    doomed.map_or_else(|| format!("the writes that {new} lacks"), |write| self.acknowledged(write));
                let when = if is_healed { format!("{old} hears from {new}") } else { "the partition heals".to_owned() };
                Words::new(
                    &headline(format!("Split brain: two {roles}, two histories.")),
                    &format!("{cause}. When {when}, {term} wins and {doomed} will be lost."),
                )
            }
            RivalryKind::TwoPrimaries => {
                let cause = match system.switched_off().is_empty() {
                    true if (system.capabilities().terminology() == Some(Terminology::Kafka)) => {
                        format!("{old} hasn’t heard of it")
                    }
                    true => format!("nothing fences {old}"),
                    false => "a safety rule is off".to_owned(),
                };
                Words::new(
                    &headline(format!("Two {roles}: {old} doesn’t know it was replaced.")),
                    &format!(
                        "{new} has taken over in {term}, but {cause}. If both acknowledge a write, that is split brain."
                    ),
                )
            }
            RivalryKind::Fenced => fenced(old, new, &term, system),
            RivalryKind::Zombie => {
                let detail = if has_writes_at_risk {
                    format!("{old} can’t acknowledge new writes, but {new} has taken over without some earlier ones.")
                } else if has_primary || may_have_losses || !system.switched_off().is_empty() {
                    format!(
                        "{new} has taken over in {term}. {old} can’t acknowledge new writes, so there is no split brain."
                    )
                } else {
                    format!(
                        "A majority elected {new}. Unlike in split brain, {old} can’t acknowledge new writes, so no \
                         acknowledged write is lost."
                    )
                };
                Words::new(&format!("Zombie leader: {old} thinks it still leads."), &detail)
                    .with_gist(&format!("No split brain: {old} can’t acknowledge new writes."))
            }
        }
    }
}

fn cause_of_split_brain(system: &System, role: &str) -> String {
    let capabilities = system.capabilities();
    if capabilities.terminology() == Some(Terminology::Kafka) && capabilities.acknowledges_one_copy() {
        format!("With acks=1, the old {role} writes alone")
    } else if capabilities.fencing() == Some(false) {
        format!("Nothing fences the old {role}")
    } else {
        format!("Nothing has stopped the old {role}")
    }
}

fn fenced(old: NodeId, new: NodeId, term: &str, system: &System) -> Words {
    let meaning = match system.capabilities().terminology() {
        Some(Terminology::MongoDb) => "so it rejects writes (real MongoDB would step down)",
        _ => "so it can’t acknowledge new writes",
    };
    Words::new(
        &format!("{old} is fenced, so there is no split brain."),
        &format!("{old} has no lease any more, {meaning}. {new} was promoted in {term}."),
    )
}

pub(super) const NO_MAJORITY_RUNNING: &str = "No majority of the nodes is running, so no new write can commit.";
pub(super) const UNRELIABLE: &str = "is slow or drops messages";
pub(super) const MEMBERS_DISAGREE: &str =
    "Only some nodes know of the membership change. Each counts the members in its own log.";
pub(super) const HOW_TO_PARTITION: &str = "To partition the network, cut all the links between two groups of nodes.";

pub(super) fn last_link(one: NodeId, other: NodeId) -> Words {
    Words::detail(&format!(
        "{one}–{other} is the last link between two groups of nodes. Cut it to partition the network."
    ))
}

/// A small embed shows only the headline, and its nodes have no names.
pub(super) fn just_split(state: ClusterState, quorum: u8, voters: u8, has_primary: bool) -> Words {
    let rule = if has_primary { "An election takes" } else { "A quorum is" };
    Words::new(
        "The network splits. Who still gets an answer?",
        &format!("{state} {rule} {quorum} of the {voters} nodes."),
    )
}

pub(super) fn no_quorum(quorum: u8, voters: u8) -> Words {
    Words::new(
        // An entry that a node on another side stored before the partition can still reach its quorum.
        "No side has a quorum, so new writes stall.",
        &format!("A write needs at least {quorum} of the {voters} nodes, and no side can reach that many."),
    )
}

pub(super) fn no_election(quorum: u8, voters: u8) -> Words {
    Words::new(
        "Writes stop, and no failover is possible.",
        &format!("An election takes at least {quorum} of the {voters} nodes, and no side can reach that many."),
    )
}

pub(super) fn majority_commits(minority_waits: bool) -> Words {
    Words::headline(match minority_waits {
        true => "The majority goes on, and the minority waits.",
        false => "Only the majority can commit writes.",
    })
}

pub(super) fn healed(replicas_differ: bool) -> Words {
    let detail = if replicas_differ {
        "The nodes don’t all hold the same value."
    } else {
        "No link between nodes is cut any more."
    };
    Words::new("The partition has healed.", detail)
}

pub(super) fn healed_with_fault(fault: ClusterState) -> Words {
    Words::new("The partition has healed.", &format!("No link between nodes is cut any more. {fault}"))
}

pub(super) fn values_meet(one: &str, other: &str) -> Words {
    Words::headline(&format!("The partition has healed. Now {one} meets {other}."))
}

pub(super) fn unreliable_link(one: NodeId, other: NodeId) -> Words {
    let link = format!("{one}–{other} {UNRELIABLE}");
    Words::detail(&format!("{link}, so a request that needs this link can time out.")).with_gist(&format!("{link}."))
}
