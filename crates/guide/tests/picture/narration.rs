//! What each statement of the headline and the line under it claims. There is one `match`, so a new kind of statement
//! doesn't compile until it has a rule.

use netsplit_guide::story::ClusterState;
use netsplit_guide::story::statement::{Activity, InPartition, Merge, Recovery, ReplicationLag, Rivals, Statement};
use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_session::lesson::System;
use netsplit_sim::base::{ClientId, NodeId, NodeSet, OpId, SimDuration};
use netsplit_sim::protocol::{Class, OnPartition};
use netsplit_sim::sim::{Command, Kind, Link, LinkHealth, NodeStatus, Outcome};
use netsplit_view::facts::{Obstacle, RivalryKind};
use netsplit_view::family::headline;
use netsplit_view::playback::caption::{Caption, Rank};
use netsplit_view::stage::mechanisms::Tally;
use netsplit_view::stage::partition_preview::Forecast;

use super::page::{Checks, Page, Verdict};
use super::truth::Request;
use super::{heals, partitions, rounds};

/// The kinds of statement that the playground's counter doesn't lead to, or hardly ever.
pub(super) const SCRIPTED_KINDS: [&str; 9] = [
    "Title",
    "LockHeldTwice",
    "MinorityCommitsNothing",
    "Set",
    "Union",
    "HighestWins",
    "ValuesMeet",
    "Removed",
    "StaleRead",
];

/// The verbs that would make an event's caption a claim about the present.
const PRESENT_TENSE: [&str; 12] =
    ["is", "are", "has", "have", "can", "can't", "leads", "needs", "knows", "follows", "thinks", "waits"];

/// The name of every kind of statement, read from the enums' source.
fn kinds() -> impl Iterator<Item = &'static str> {
    let source = include_str!("../../src/story/statement.rs");
    let body = |start| source.lines().skip_while(move |line| *line != start).take_while(|line| *line != "}");
    let lines =
        body("pub enum Statement {").chain(body("pub enum Merge {")).filter(|line| *line != "    Merge(Merge),");
    let variants = lines.filter_map(|line| line.strip_prefix("    ")).filter(|it| it.starts_with(char::is_uppercase));
    variants.map(first_word)
}

/// The kinds of statement that a long swarm must have checked. The rare ones have visits of their own.
pub(super) fn kinds_in_free_play() -> impl Iterator<Item = &'static str> {
    const RARE: [&str; 9] = [
        "NoPrimary",
        "AddForwardedAcross",
        "Overloaded",
        "ClockSkewed",
        "EmptyReplicas",
        "ReadAskedCutOffReplica",
        "ClientCutOff",
        "ClientLinkCut",
        "LogsNotApplied",
    ];
    kinds().filter(|kind| !SCRIPTED_KINDS.contains(kind) && !RARE.contains(kind))
}

fn first_word(text: &str) -> &str {
    text.split(|it: char| !it.is_alphabetic()).next().unwrap_or_default()
}

pub(super) fn check(page: &Page<'_>, checks: &mut Checks) -> Verdict {
    let text = format!("{} {}", page.told.headline, page.told.detail);
    for statement in &page.told.statements {
        let shown = format!("{statement:?}");
        let kind = kinds()
            .find(|kind| *kind == first_word(shown.trim_start_matches("Merge(")))
            .expect("every variant is in the source");
        checks.expect(kind, holds(page, statement), || {
            format!("“{text}” from {shown} with {:?} and {:?}", page.truth.held(), page.score)
        })?;
    }
    if page.is_free_play {
        let evidence = || format!("“{text}”");
        let own = headline(page.playback.session().cluster());
        checks.expect(
            "every sentence comes from a statement",
            own.is_some() || !page.told.statements.is_empty(),
            evidence,
        )?;
        if own.is_some_and(|it| it.is_violation) {
            checks.expect("a family only reports a violation without one of its rules", page.has_bug(), evidence)?;
        }
        if text.contains("no acknowledged write is lost") {
            checks.expect(
                "no write is lost if the narration says so",
                page.score.lost_writes.count == 0 && !page.has_wiped_disk(),
                evidence,
            )?;
        }
        if let Some(Statement::Forecast(it @ Forecast::Quorums(_))) = page.told.statements.get(1) {
            let summary = &page.frame.summary;
            checks.expect("the summary has the narration's forecast", summary.contains(&it.to_string()), || {
                summary.clone()
            })?;
        }
        if text.contains("sides stay available") {
            let is_strict = |it: &Statement| !matches!(it, Statement::Forecast(Forecast::Quorums(sides)) if sides.iter().any(|(_, able)| able.needs_fallbacks));
            checks.expect(
                "a side that stays available needs no fallback",
                page.told.statements.iter().all(is_strict),
                evidence,
            )?;
        }
        if matches!(page.told.statements.first(), Some(Statement::Rivals(_))) && text.contains("can’t acknowledge") {
            // A majority may have stored its last entry before the election.
            checks.expect("a zombie only fails to acknowledge new writes", text.contains("new writes"), evidence)?;
        }
        if text.contains("that lacked") {
            checks.expect("dropped adds are called acknowledged", text.contains("acknowledged add"), evidence)?;
        }
        if text.contains("last read waited") {
            checks.expect("a failed read is named with its client", text.contains("’s last read"), evidence)?;
        }
        if text.contains("network split in") {
            checks.expect("a network that has split has several sides", !text.contains("split in 1"), evidence)?;
        }
        if text.contains("outcome was unknown") {
            let is_right = !text.contains("replicas") || page.truth.leaderless().is_some();
            checks.expect("only a coordinator gives up for lack of replicas", is_right, evidence)?;
        }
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
    use Statement::*;
    let (truth, is_script) = (&page.truth, !page.is_free_play);
    match statement {
        Title | Invitation => is_calm(page),
        Cluster { replicas, nodes, clients } => cluster_holds(page, (*nodes, *replicas), clients),
        EmptyReplicas(nodes) => page.has_wiped_disk() && nodes.iter().all(|it| truth.values(it).is_empty()),
        State(state) => is_script || state_holds(page, *state),
        NoMajorityRunning => 2 * truth.running().len() <= truth.all().len(),
        NoPrimary => truth.all().iter().all(|it| truth.leads_in(it).is_none()),
        LeaderBlocked(node, obstacle) => is_blocked(page, *node, *obstacle),
        HowToPartition => truth.cut_links() > 0 && truth.groups(truth.running()).len() < 2,
        LastLink(one, other) => is_last_link(page, *one, *other),
        UnreliableLink(one, other) => truth.any_direction(*one, *other, is_unreliable),
        MembersDisagree => truth.has_several_configurations(),
        ClientCutOff(client) => !truth.all().iter().any(|it| truth.exchanges_messages(*client, it)),
        ClientLinkCut(client, node) => truth.any_direction(*client, *node, is_cut),
        ClientLinkUnreliable(client, node) => truth.any_direction(*client, *node, is_unreliable),
        LogsForked => (page.has_wiped_disk() || page.has_bug()) && truth.leaderless().is_none(),
        LogsNotApplied(nodes) => nodes.iter().all(|it| awaits_commit_index(page, it)),
        Overloaded(_) => page.frame.nodes.iter().any(|node| node.queued > 0),
        LockHeldTwice(_) => page.frame.lock.is_some(),
        Quorum { tally, client, is_at_leader } => quorum_holds(page, tally, *client, *is_at_leader),
        TradeOff { class, lag } => trade_off_holds(page, *class, lag.as_ref()),
        AddThenRead { class, route, gap, .. } => rounds::plan_holds(page, *class, route, *gap),
        ReadCost { class, add, result, freshness } => rounds::cost_holds(page, *class, *add, *result, freshness),
        Forecast(forecast) => is_script || partitions::forecast_holds(page, forecast),
        JustSplit { state, quorum, voters, has_primary } => {
            state_holds(page, *state) && partitions::needs_majority(page, *quorum, *voters, !has_primary)
        }
        TimersRunDown { nodes, .. } => nodes.iter().all(|it| awaits_leader(page, it)),
        Campaigns { node, has_won } => campaign_holds(page, *node, *has_won),
        NoSideHasQuorum { quorum, voters } => partitions::lacks_majority(page, *quorum, *voters, true),
        NoSideCanElect { quorum, voters } => partitions::lacks_majority(page, *quorum, *voters, false),
        MajorityCommits { .. } => partitions::majority_commits(page),
        AddNeedsQuorum => truth.commits_by_majority(),
        AddNeedsBackups => truth.waits_for_backups(),
        MinorityCommitsNothing { leader, minority, zombie, .. } => minority_holds(page, *leader, *minority, *zombie),
        EverySideAnswers(conflicts) => partitions::every_side_answers(page) && has_rule(page, *conflicts),
        SidesDiverge { writing, sides, w, conflicts } => diverge(page, *writing, *sides, *w, *conflicts),
        UnacknowledgedAddStored => truth.requests.iter().any(|it| it.is_add() && !it.is_acknowledged()),
        ReadAskedCutOffReplica(client) => partitions::has_failed_read(page, *client),
        AddForwardedAcross(client, to) => has_failed_add(page, *client, *to),
        ClassInPartition(class, does) => class_holds(page, *class, *does),
        FollowersServeReads => partitions::has_cut_off_follower(page),
        Rivals(rivals) => rivals_hold(page, rivals),
        Merge(merge) => merge_holds(page, merge),
        SiblingsHeld(versions) => truth.held().iter().map(Vec::len).max() == Some(*versions),
        SiblingsRead { client, values } => truth.world.last_read(*client).map(<[_]>::len) == Some(*values),
        ClientMerged { dropped, .. } => has_rule(page, Conflicts::Siblings) && heals::dropped(page, dropped),
        SteppedDown { node, leader, term, log } => heals::stepped_down(page, *node, *leader, *term, log),
        Healed { replicas_differ } => heals::healed(page, *replicas_differ),
        HealedWithFault(fault) => truth.cut_links() == 0 && state_holds(page, *fault),
        NothingLost { has_earlier_losses, recovery } => nothing_lost(page, *has_earlier_losses, *recovery),
        LostAfterHeal { write, has_later_write, cause, count, earlier } => {
            heals::lost(page, *write, *has_later_write) && heals::is_possible(page, *cause, count + earlier)
        }
        CommittedAfterTimeout(adds) => heals::committed_late(page, adds),
        Event(caption) => is_script || event_holds(page, caption),
        ValuesMeet([one, other]) => one != other && truth.held().windows(2).any(|it| it[0] != it[1]),
        Removed { node, voters } => is_removed(page, *node, *voters),
        WriteLost { write, is_still_served: true, .. } => truth.request(*write).is_acknowledged(),
        WriteLost { write, total, .. } => heals::lost(page, *write, false) && is_total(page, *total),
        WritesLost(total) => is_total(page, *total),
        ClockSkewed(node) => has_rule(page, Conflicts::LastWriterWins) && truth.has_odd_clock(*node),
        RequestsFailed { client, count, timed_out } => failures(page, *client, *timed_out) >= *count,
        StaleRead { read, count } => stale_read_holds(page, *read, *count),
    }
}

fn merge_holds(page: &Page<'_>, merge: &Merge) -> bool {
    match merge {
        Merge::Working { values, conflicts, .. } => has_rule(page, *conflicts) && is_meeting(page, values),
        Merge::Lww(merge) => heals::lww_merge(page, merge),
        Merge::Counter { has_losses, has_stopped_node: it } => heals::counter_merge(page, *has_losses, *it),
        Merge::Set => !has_rule(page, Conflicts::Union),
        Merge::Union(undone) => has_rule(page, Conflicts::Union) && heals::is_back(page, undone.as_ref()),
        Merge::HighestWins(_) => has_rule(page, Conflicts::Highest),
        Merge::Siblings { values, is_everywhere } => heals::holds_all(page, values, *is_everywhere),
    }
}

/// Whether a running node reaches a majority, but no running leader.
fn awaits_leader(page: &Page<'_>, node: NodeId) -> bool {
    let truth = &page.truth;
    let mut leaders = truth.running().iter().filter(|it| truth.leads_in(*it).is_some());
    truth.reaches_majority(node) && leaders.all(|leader| leader != node && !truth.is_linked(leader, node))
}

fn campaign_holds(page: &Page<'_>, node: NodeId, has_won: bool) -> bool {
    let leads = page.truth.leads_in(node).is_some() && page.truth.reaches_majority(node);
    if has_won { leads } else { awaits_leader(page, node) }
}

/// Whether the merge card has these versions, and their node is about to get an input.
fn is_meeting(page: &Page<'_>, values: &[String; 2]) -> bool {
    let next = page.playback.session().now().time + SimDuration(1);
    page.frame.mechanisms.merge.as_ref().is_some_and(|card| {
        card.when.at == next && card.versions.iter().map(|it| &it.value).eq(values) && card.merged_at.is_empty()
    })
}

fn class_holds(page: &Page<'_>, class: Class, does: InPartition) -> bool {
    partitions::has_class(page, class) && partitions::class_does(page, class, does)
}

/// Whether one of a client's adds has no acknowledgement, and it reaches a node that is cut off from this replica.
fn has_failed_add(page: &Page<'_>, client: ClientId, replica: NodeId) -> bool {
    let truth = &page.truth;
    truth.requests_of(client).any(|it| it.is_add() && !it.is_acknowledged())
        && truth.replicas().contains(replica)
        && truth.running().iter().any(|node| truth.exchanges_messages(client, node) && !truth.is_linked(node, replica))
}

fn is_blocked(page: &Page<'_>, node: NodeId, obstacle: Obstacle) -> bool {
    match obstacle {
        Obstacle::LeaseExpired => page.truth.holds_lease(node) == Some(false),
        Obstacle::TooFewBackups => page.truth.holds_lease(node) == Some(true),
        Obstacle::DiskErased => page.truth.is_erased(node) && page.has_wiped_disk(),
        Obstacle::InSyncReplica(it) => {
            page.truth.awaits_backup(node, it) && !(page.truth.running().contains(it) && page.truth.is_linked(node, it))
        }
        Obstacle::PreviousLease => page.truth.awaits_lease(node),
    }
}

fn nothing_lost(page: &Page<'_>, has_earlier_losses: bool, recovery: Recovery) -> bool {
    (has_earlier_losses || page.score.lost_writes.count == 0) && heals::has_recovered(page, recovery)
}

fn is_cut(link: &Link) -> bool {
    link.health() == LinkHealth::Cut
}

fn is_unreliable(link: &Link) -> bool {
    let is_slow = link.settings().delay.median() > SimDuration::from_millis(100);
    !is_cut(link) && (link.is_flapping() || link.settings().loss_ppm > 0 || is_slow)
}

/// Whether the stage shows that a node has left the cluster, which has fewer voters than nodes.
fn is_removed(page: &Page<'_>, node: NodeId, voters: usize) -> bool {
    page.frame.node(node).is_some_and(|it| it.is_removed) && voters < page.truth.all().len()
}

/// Whether a caption that counts cut or healed links counts those between nodes, as the stage does.
fn counts_drawn_links(page: &Page<'_>, caption: &Caption) -> bool {
    let count = caption.text.split_once(" links were ").and_then(|(count, _)| count.parse::<usize>().ok());
    let (Some(count), Some(record)) = (count, caption.record) else { return true };
    match page.truth.world.records_from(record).next().map(|it| it.kind) {
        Some(Kind::Command(Command::CutMany(links) | Command::HealMany(links))) => {
            links.iter().filter(|it| it.from.node().and(it.to.node()).is_some()).count() == count
        }
        _ => false,
    }
}

/// Whether a total of lost writes is the scoreboard's, if one is given.
fn is_total(page: &Page<'_>, total: usize) -> bool {
    total == 0 || heals::is_possible(page, None, total)
}

/// Whether a node has applied nothing of its log, and its disk wasn't erased when it last stopped.
fn awaits_commit_index(page: &Page<'_>, node: NodeId) -> bool {
    let session = page.playback.session();
    let mut commands =
        session.active_branch().commands()[..session.applied()].iter().filter_map(|(_, it)| it.command());
    let stop = commands.rfind(|it| matches!(it, Command::Wipe(own) | Command::Crash { node: own, .. } if *own == node));
    page.truth.has_unapplied_log(node) && !matches!(stop, Some(Command::Wipe(_)))
}

/// Whether all links work and all nodes run.
pub(super) fn is_calm(page: &Page<'_>) -> bool {
    page.truth.cut_links() == 0 && page.truth.running() == page.truth.all()
}

fn cluster_holds(page: &Page<'_>, nodes_and_replicas: (usize, usize), clients: &[(ClientId, Activity)]) -> bool {
    let truth = &page.truth;
    let running = truth.world.clients().into_iter().filter(|(_, it)| it.is_running).map(|(id, _)| id);
    let members = truth.replicas().difference(page.frame.nodes_where(|it| it.is_removed));
    let is_known =
        truth.all().iter().any(|node| truth.members_known_to(node).intersection(truth.replicas()) == members);
    let amounts = page.playback.session().scenario().counter.clone().unwrap_or_default();
    let does = |slot: usize| amounts.get(slot).filter(|it| **it > 0).map_or(Activity::Reads, |it| Activity::Adds(*it));
    let is_drawn_with_value = |node: NodeId| page.frame.node(node).is_some_and(|it| !it.disc.items.is_empty());
    nodes_and_replicas == (truth.all().len(), members.len())
        && is_known
        && (!page.has_wiped_disk() || !page.is_free_play || members.iter().all(is_drawn_with_value))
        && running.map(|id| (id, does(id.slot()))).eq(clients.iter().copied())
}

fn quorum_holds(page: &Page<'_>, tally: &Tally, client: ClientId, is_at_leader: bool) -> bool {
    let system = &page.playback.session().scenario().system;
    let gives_up_waiting = matches!(system, System::Backup(it) if it.semi_sync_timeout.is_some());
    tally.op.is_some_and(|op| page.truth.request(op).client == client)
        && !(gives_up_waiting && page.told.headline.starts_with("No quorum: a write needs"))
        && (!is_at_leader || page.truth.leads_in(tally.node).is_some())
        && partitions::tally_holds(page, tally)
}

fn rivals_hold(page: &Page<'_>, rivals: &Rivals) -> bool {
    let Rivals { ref rivalry, doomed, is_healed, crowns, has_voted_twice, .. } = *rivals;
    partitions::rivalry_holds(page, rivalry)
        && crowns <= page.truth.all().iter().filter(|node| page.truth.leads_in(*node).is_some()).count()
        && (rivalry.kind != RivalryKind::SplitBrain
            || !page.is_free_play
            || page.has_bug()
            || page.score.writes_at_risk + page.score.lost_writes.count > 0)
        && (!has_voted_twice || rivalry.old_term == rivalry.new_term && page.has_wiped_disk())
        && (!rivals.has_writes_at_risk || page.score.writes_at_risk > 0)
        && is_healed == (page.truth.cut_links() == 0)
        && doomed.is_none_or(|op| page.truth.request(op).is_acknowledged() && page.score.writes_at_risk < 2)
}

fn trade_off_holds(page: &Page<'_>, class: Class, lag: Option<&ReplicationLag>) -> bool {
    let is_wired = lag.is_none_or(|lag| page.frame.clients[lag.client.slot()].contact == lag.replica);
    let is_fresh = class.to_string() != "PC/EC" || page.score.stale_reads.count == 0;
    // A Raft leader confirms its own reads.
    let is_local =
        !(page.told.detail.starts_with("Any replica") && page.playback.session().scenario().system.as_raft().is_some());
    is_calm(page) && is_local && partitions::has_class(page, class) && is_fresh && is_wired
}

fn minority_holds(page: &Page<'_>, leader: NodeId, minority: NodeSet, zombie: Option<NodeId>) -> bool {
    let has_changed_members = page.playback.trace_index().memberships().len() > 1;
    page.truth.leads_in(leader).is_some()
        && (has_changed_members || !minority.iter().any(|node| page.truth.reaches_majority(node)))
        && zombie.is_none_or(|node| page.truth.is_superseded(node))
}

fn diverge(page: &Page<'_>, writing: usize, sides: usize, w: u8, conflicts: Conflicts) -> bool {
    let truth = &page.truth;
    let groups = truth.groups(truth.running()).len();
    let scenario = page.playback.session().scenario();
    (2..=groups).contains(&writing)
        && scenario.system.class(scenario.world.nodes).is_none_or(|it| it.when_cut == OnPartition::Answer)
        && (sides > 2 || groups == 2 && truth.groups(truth.all()).len() <= 2)
        && truth.leaderless().is_some_and(|config| config.w == w)
        && has_rule(page, conflicts)
}

/// How many of a client's latest requests have all timed out, or all been rejected.
fn failures(page: &Page<'_>, client: ClientId, timed_out: bool) -> usize {
    let has_failed_so = |it: &&Request| match it.ended {
        Some((.., Outcome::Unknown)) => timed_out && !page.truth.is_interrupted(it),
        Some((.., Outcome::Failed(_))) => !timed_out,
        _ => false,
    };
    page.truth.requests_of(client).rev().filter(|it| it.ended.is_some()).take_while(has_failed_so).count()
}

fn stale_read_holds(page: &Page<'_>, read: OpId, count: usize) -> bool {
    page.truth.request(read).returned().is_some()
        && (!page.is_free_play || page.marked.contains(&read) && page.score.stale_reads.count >= count)
}

fn state_holds(page: &Page<'_>, state: ClusterState) -> bool {
    let truth = &page.truth;
    let (of_all, of_running) = (truth.groups(truth.all()).len(), truth.groups(truth.running()).len());
    match state {
        ClusterState::Partitions(sides) | ClusterState::Groups(sides) => {
            (of_all.min(of_running)..=of_all + of_running).contains(&sides) && sides > 2
        }
        ClusterState::CutOff { smaller, larger } => {
            truth.running().difference(smaller.union(larger)).is_empty()
                && smaller.iter().all(|one| larger.iter().all(|other| !truth.is_linked(one, other)))
        }
        ClusterState::Down(nodes) | ClusterState::NotStarted(nodes) => {
            nodes == truth.with_status(NodeStatus::Down) && nodes.union(truth.running()) == truth.all()
        }
        ClusterState::DownAndPaused(down, paused) => {
            [down, paused] == [NodeStatus::Down, NodeStatus::Paused].map(|it| truth.with_status(it))
        }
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
    truth.groups(truth.all()).len() == 1
        && side != truth.all()
        && [one, other].iter().all(|it| truth.running().contains(*it))
}

/// Whether an event has happened in the last four seconds, and is told as a thing of the past.
fn event_holds(page: &Page<'_>, caption: &Caption) -> bool {
    let now = page.playback.session().now().time;
    if caption.rank == Rank::Invariant {
        return !caption.text.contains("never lost") && page.playback.violations().any(|it| it.at.time == caption.at);
    }
    let is_present = |word: &str| PRESENT_TENSE.contains(&word.trim_end_matches([',', '.', ':']));
    // The reason after a colon may quote a node's response.
    let event = caption.text.split(": ").next().unwrap_or_default();
    let counts =
        |voters: NodeSet| caption.text.contains(&format!(": {} of ", page.truth.reach(page.truth.running(), voters)));
    (!event.ends_with("majority") || page.truth.configurations().any(counts))
        && caption.record.is_some_and(|record| record.0 < page.truth.world.record_count())
        && counts_drawn_links(page, caption)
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
pub(super) fn has_rule(page: &Page<'_>, rule: Conflicts) -> bool {
    page.playback.session().scenario().system.capabilities().conflict_rule(&page.truth.key) == Some(rule)
}
