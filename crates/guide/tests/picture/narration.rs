//! What each statement of the headline and the line under it claims. There is one `match`, so a new kind of statement
//! doesn't compile until it has a rule.

use netsplit_guide::story::ClusterState;
use netsplit_guide::story::statement::{Activity, DeposedLog, LwwMerge, Recovery, Statement};
use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_sim::base::{NodeId, NodeSet, OpId, SimDuration};
use netsplit_sim::protocol::{Role, Value};
use netsplit_sim::sim::{NodeStatus, Outcome};
use netsplit_view::playback::caption::Caption;

use super::page::{Checks, Page, Verdict};
use super::partitions;
use super::truth::Request;

/// The kinds of statement that the playground's visitors can't come across. The scripted runs or `setup.rs` have them.
const NOT_IN_FREE_PLAY: [&str; 9] = [
    "Title",
    "Overloaded",
    "LockHeldTwice",
    "MinorityCommitsNothing",
    "SetMerge",
    "UnionMerge",
    "HighestWins",
    "ValuesMeet",
    "Removed",
];

/// The verbs that would make an event's caption a claim about the present.
const PRESENT_TENSE: [&str; 12] =
    ["is", "are", "has", "have", "can", "can't", "leads", "needs", "knows", "follows", "thinks", "waits"];

/// The name of every kind of statement, read from the enum's source.
fn kinds() -> impl Iterator<Item = &'static str> {
    let source = include_str!("../../src/story/statement.rs");
    let lines = source.lines().skip_while(|line| *line != "pub enum Statement {").take_while(|line| *line != "}");
    let variants = lines.filter_map(|line| line.strip_prefix("    ")).filter(|it| it.starts_with(char::is_uppercase));
    variants.map(first_word)
}

/// The kinds of statement that a long swarm must have checked.
pub(super) fn kinds_in_free_play() -> impl Iterator<Item = &'static str> {
    kinds().filter(|kind| !NOT_IN_FREE_PLAY.contains(kind))
}

fn first_word(text: &str) -> &str {
    text.split(|it: char| !it.is_alphabetic()).next().unwrap_or_default()
}

pub(super) fn check(page: &Page<'_>, checks: &mut Checks) -> Verdict {
    let text = format!("{} {}", page.told.headline, page.told.detail);
    for statement in &page.told.statements {
        let shown = format!("{statement:?}");
        let kind = kinds().find(|kind| *kind == first_word(&shown)).expect("every variant is in the source");
        checks.expect(kind, holds(page, statement), || {
            format!("“{text}” from {shown} with {:?} and {:?}", page.truth.held(), page.score)
        })?;
    }
    if page.is_free_play {
        let evidence = || format!("“{text}”");
        checks.expect("every sentence comes from a statement", !page.told.statements.is_empty(), evidence)?;
        checks.expect(
            "a sentence names only nodes that exist",
            named_nodes(&text).difference(page.truth.all()).is_empty(),
            evidence,
        )?;
    }
    Ok(())
}

/// Whether a statement is true. Scripts change the members, break rules and let nodes stop themselves, so some
/// conditions only apply in free play.
fn holds(page: &Page<'_>, statement: &Statement) -> bool {
    let (truth, is_script) = (&page.truth, !page.is_free_play);
    let is_calm = truth.cut_links() == 0 && truth.running() == truth.all();
    let is_lost = |op: &OpId| truth.request(*op).is_acknowledged() && (is_script || page.marked.contains(op));
    match statement {
        Statement::Title | Statement::Invitation => is_calm,
        Statement::Cluster { replicas, nodes, clients } => {
            let running = truth.world.clients().into_iter().filter(|(_, it)| it.is_running).map(|(id, _)| id);
            let amounts = page.playback.session().scenario().counter.clone().unwrap_or_default();
            let does =
                |slot: usize| amounts.get(slot).filter(|it| **it > 0).map_or(Activity::Reads, |it| Activity::Adds(*it));
            (*nodes, *replicas) == (truth.all().len(), truth.replicas().len())
                && running.map(|id| (id, does(id.slot()))).eq(clients.iter().copied())
        }
        Statement::State(state) => is_script || state_holds(page, *state),
        Statement::NoMajorityRunning => 2 * truth.running().len() <= truth.all().len(),
        Statement::HowToPartition => truth.cut_links() > 0 && truth.groups(truth.running()).len() < 2,
        Statement::LastLink(one, other) => is_last_link(page, *one, *other),
        Statement::Overloaded(_) => page.frame.nodes.iter().any(|node| node.queued > 0),
        Statement::LockHeldTwice(_) => page.frame.lock.is_some(),
        Statement::Quorum { tally, client, is_at_leader } => {
            tally.op.is_some_and(|op| truth.request(op).client == *client)
                && (!is_at_leader || truth.leads_in(tally.node).is_some())
                && partitions::tally_holds(page, tally)
        }
        Statement::TradeOff { class, .. } => {
            let is_fresh = class.to_string() != "PC/EC" || page.score.stale_reads.count == 0;
            is_calm && partitions::has_class(page, *class) && is_fresh
        }

        Statement::Forecast(forecast) => is_script || partitions::forecast_holds(page, forecast),
        Statement::JustSplit { state, quorum, voters } => {
            state_holds(page, *state) && truth.is_partitioned() && truth.is_majority(*quorum, *voters)
        }
        Statement::NoSideHasQuorum { quorum, voters } => truth.is_majority(*quorum, *voters) && !truth.has_majority(),
        Statement::MajorityCommits { .. } => truth.is_partitioned() && truth.can_commit(),
        Statement::AddNeedsQuorum => page.playback.session().scenario().system.has_elections(),
        Statement::MinorityCommitsNothing { leader, minority, zombie, .. } => {
            truth.leads_in(*leader).is_some()
                && !minority.iter().any(|node| truth.reaches_majority(node))
                && zombie.is_none_or(|node| truth.is_superseded(node))
        }
        Statement::EverySideAnswers(conflicts) => partitions::every_side_answers(page) && has_rule(page, *conflicts),
        Statement::SidesDiverge { writing, sides, w, conflicts } => {
            let groups = truth.groups(truth.running()).len();
            (2..=groups).contains(writing)
                && (*sides == 2) == (groups == 2 && truth.groups(truth.all()).len() <= 2)
                && truth.leaderless().is_some_and(|config| config.w == *w)
                && has_rule(page, *conflicts)
        }
        Statement::UnacknowledgedAddStored => truth.requests.iter().any(|it| it.amount() > 0 && !it.is_acknowledged()),
        Statement::ClassInPartition(class, does) => {
            partitions::has_class(page, *class) && partitions::class_does(page, *class, *does)
        }
        Statement::FollowersServeReads => {
            truth.running().iter().any(|node| !truth.reaches_majority(node) && truth.leads_in(node).is_none())
        }
        Statement::Rivals { rivalry, doomed } => {
            partitions::rivalry_holds(page, rivalry) && doomed.is_none_or(|op| truth.request(op).is_acknowledged())
        }

        Statement::LwwMerge(merge) => merge.lost.iter().all(is_lost) && lww_merge_holds(page, merge),
        Statement::CounterMerge => is_script || has_rule(page, Conflicts::Counter) && page.score.lost_writes.count == 0,
        Statement::SetMerge => !has_rule(page, Conflicts::Union),
        Statement::UnionMerge(undone) => {
            let is_back =
                |item: &_| truth.held().concat().iter().any(|list| list.to_string().contains(&format!("{item}")));
            has_rule(page, Conflicts::Union) && undone.as_ref().is_none_or(is_back)
        }
        Statement::HighestWins(_) => has_rule(page, Conflicts::Highest),
        Statement::SiblingsMerge(values) => {
            let has_both =
                |held: &Vec<Value>| values.iter().all(|value| held.iter().any(|it| it.to_string() == *value));
            truth.held().iter().any(|held| held.len() > 1 && (is_script || has_both(held)))
        }
        Statement::SiblingsHeld => truth.held().iter().any(|values| values.len() > 1),
        Statement::SiblingsRead { client, values } => {
            truth.world.last_read(*client).map(<[Value]>::len) == Some(*values)
        }
        Statement::ClientMerged { dropped, .. } => {
            has_rule(page, Conflicts::Siblings)
                && dropped.iter().all(|op| truth.request(*op).is_acknowledged())
                && dropped.len() <= page.score.lost_writes.count + page.score.writes_at_risk
        }
        Statement::SteppedDown { node, leader, term, log } => {
            // The run pauses a microsecond early, while the old log can still be read.
            let mut next = page.playback.session().clone();
            next.advance(next.now().time + SimDuration(1));
            let is_reported = match log {
                DeposedLog::Replaced { requests, has_acknowledged } => {
                    *has_acknowledged == requests.iter().any(|op| truth.request(*op).is_acknowledged())
                }
                DeposedLog::Agrees => {
                    let last = |node: NodeId| truth.world.observation(node).map(|it| it.last_index);
                    last(*node) <= last(*leader)
                }
                DeposedLog::Conflicts => {
                    truth.world.observation(*node).is_some_and(|it| it.last_index > it.commit_index)
                }
            };
            let is_follower = next.cluster().observation(*node).is_some_and(|it| it.role == Role::Follower);
            is_follower && truth.leads_in(*leader) == Some(*term) && is_reported
        }

        Statement::Healed { replicas_differ } => {
            truth.cut_links() == 0
                && (is_script || *replicas_differ == truth.held().windows(2).any(|it| it[0] != it[1]))
        }
        Statement::HealedWithFault(fault) => truth.cut_links() == 0 && state_holds(page, *fault),
        Statement::NothingLost { has_earlier_losses, recovery } => {
            // Without a quorum behind each write, its only copy may be on a node that is down.
            let is_raft = page.playback.session().scenario().system.as_raft().is_some();
            let has_stepped_down = !matches!(recovery, Recovery::Deposed(node, term) if truth.leads_in(*node).is_some_and(|it| it < *term));
            (*has_earlier_losses || page.score.lost_writes.count == 0)
                && (is_calm || is_raft && truth.cut_links() == 0)
                && has_stepped_down
        }
        Statement::LostAfterHeal { write, has_later_write } => {
            let write = truth.request(*write);
            let is_later = |it: &Request| it.op > write.op && it.is_acknowledged() && !it.operation.update.is_read();
            is_lost(&write.op) && (!has_later_write || truth.requests_of(write.client).any(is_later))
        }
        Statement::CommittedAfterTimeout(adds) => {
            let late: i64 = adds.iter().map(|op| truth.request(*op).amount()).sum();
            let least = truth.counter_start().map(|start| start + late);
            adds.iter().all(|op| matches!(truth.request(*op).ended, Some((.., Outcome::Unknown))))
                && (truth.running() != truth.all()
                    || truth.held().concat().iter().any(|it| matches!(it, Value::Int(total) if Some(*total) >= least)))
        }

        Statement::Event(caption) => is_script || event_holds(page, caption),
        Statement::ValuesMeet(values) => {
            let held: Vec<Vec<Value>> = truth.held();
            values[0] != values[1] && held.iter().any(|it| *it != held[0])
        }
        Statement::Removed { node, voters } => truth.all().contains(*node) && *voters < truth.all().len(),
        Statement::WriteLost { write, is_still_served, .. } => {
            truth.request(*write).is_acknowledged() && (is_script || *is_still_served || is_lost(write))
        }
        Statement::RequestsFailed { client, count, timed_out } => {
            let has_failed_so = |it: &&Request| match it.ended {
                Some((.., Outcome::Unknown)) => *timed_out,
                Some((.., Outcome::Failed(_))) => !timed_out,
                _ => false,
            };
            let ended = truth.requests_of(*client).rev().filter(|it| it.ended.is_some());
            ended.take_while(has_failed_so).count() >= *count
        }
        Statement::StaleRead { read, count } => {
            truth.request(*read).returned().is_some()
                && (is_script || page.marked.contains(read) && page.score.stale_reads.count >= *count)
        }
    }
}

fn state_holds(page: &Page<'_>, state: ClusterState) -> bool {
    let truth = &page.truth;
    let (of_all, of_running) = (truth.groups(truth.all()).len(), truth.groups(truth.running()).len());
    match state {
        ClusterState::Partitions(sides) => (of_all.min(of_running)..=of_all + of_running).contains(&sides) && sides > 2,
        ClusterState::CutOff { smaller, larger } => {
            let mut running = smaller.intersection(truth.running()).iter();
            smaller.union(larger) == truth.all()
                && running.all(|node| truth.neighbours(node).intersection(larger).is_empty())
        }
        ClusterState::Down(nodes) => nodes == truth.with_status(NodeStatus::Down),
        ClusterState::Paused(nodes) => nodes == truth.with_status(NodeStatus::Paused),
        ClusterState::LinksCut(cut) => cut == truth.cut_links() && of_running < 2,
        ClusterState::Connected(nodes) => nodes == truth.running().len() && truth.cut_links() == 0,
    }
}

/// Whether all nodes are connected, but wouldn't be without this link.
fn is_last_link(page: &Page<'_>, one: NodeId, other: NodeId) -> bool {
    let (truth, mut side) = (&page.truth, NodeSet::EMPTY.with(one));
    for _ in truth.all().iter() {
        let joins = |node: &NodeId| side.iter().any(|it| truth.is_linked(it, *node) && (it, *node) != (one, other));
        side = side.union(truth.all().iter().filter(joins).collect());
    }
    truth.groups(truth.all()).len() == 1 && side != truth.all()
}

fn lww_merge_holds(page: &Page<'_>, merge: &LwwMerge) -> bool {
    let truth = &page.truth;
    let is_kept = |values: &Vec<Value>| matches!(values[..], [Value::Int(held)] if held.to_string() == merge.value);
    let is_spread = !merge.is_everywhere || merge.value.parse::<i64>().is_err() || truth.held().iter().all(is_kept);
    let (least, most) = truth.added();
    let added = merge.correct_total.zip(truth.counter_start()).map(|(total, start)| total - start);
    is_spread && (!page.is_free_play || added.is_none_or(|added| (least..=most).contains(&added)))
}

/// Whether an event has happened in the last four seconds, and is told as a thing of the past.
fn event_holds(page: &Page<'_>, caption: &Caption) -> bool {
    let now = page.playback.session().now().time;
    let is_present = |word: &str| PRESENT_TENSE.contains(&word.trim_end_matches([',', '.', ':']));
    // The reason after a colon may quote a node's response.
    let event = caption.text.split(": ").next().unwrap_or_default();
    caption.record.is_some_and(|record| record.0 < page.truth.world.record_count())
        && caption.at <= now
        && now.since(caption.at) <= SimDuration::from_secs(4)
        && !event.split(' ').any(is_present)
}

/// The nodes that a text names.
fn named_nodes(text: &str) -> NodeSet {
    let numbers = text.split(|it: char| !it.is_alphanumeric()).filter_map(|word| word.strip_prefix('n')?.parse().ok());
    numbers.map(NodeId).collect()
}

/// Whether the replicas resolve conflicts by this rule.
fn has_rule(page: &Page<'_>, rule: Conflicts) -> bool {
    page.playback.session().scenario().system.capabilities().conflict_rule(&page.truth.key) == Some(rule)
}
