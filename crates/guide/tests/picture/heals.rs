//! What the statements about a heal claim: merges, a leader's step-down, and the writes that were kept or lost.

use netsplit_guide::story::statement::{DeposedLog, LossCause, LwwMerge, Recovery};
use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_protocols::raft::node::{Raft, RaftNote};
use netsplit_session::session::Session;
use netsplit_sim::base::{NodeId, OpId, SimDuration};
use netsplit_sim::protocol::{Element, Role, Value};
use netsplit_sim::sim::{Action, Command, Extra, Kind, NodeStatus, Outcome, TraceCursor};

use super::narration::{has_rule, is_calm};
use super::page::{Checks, Page, Verdict};
use super::truth::{Request, Truth};

pub(super) fn lww_merge(page: &Page<'_>, merge: &LwwMerge) -> bool {
    let truth = &page.truth;
    let is_kept = |values: &Vec<Value>| matches!(values[..], [Value::Int(held)] if held.to_string() == merge.value);
    let is_spread = !merge.is_everywhere
        || merge.value.parse::<i64>().is_err()
        || truth.held().iter().all(is_kept) && truth.with_status(NodeStatus::Down).is_empty();
    let has_skewed_clock = page.frame.nodes.iter().any(|node| node.clock_skew.is_some());
    let (least, most) = truth.added();
    let added = merge.correct_total.zip(truth.counter_start()).map(|(total, start)| total - start);
    merge.lost.iter().all(|op| lost(page, *op, false))
        && is_spread
        && (!merge.is_skewed || page.has_unusual_machine() || has_skewed_clock)
        && (!page.is_free_play || merge.has_earlier_losses || page.score.lost_writes.count <= merge.lost.len())
        && (!page.is_free_play || added.is_none_or(|added| (least..=most).contains(&added)))
}

pub(super) fn counter_merge(page: &Page<'_>, has_losses: bool, has_stopped_node: bool) -> bool {
    !page.is_free_play
        || has_rule(page, Conflicts::Counter)
            && (has_losses || page.score.lost_writes.count == 0)
            && has_stopped_node == (page.truth.running() != page.truth.all())
}

/// Whether a replica holds the item whose removal a union has undone.
pub(super) fn is_back(page: &Page<'_>, undone: Option<&Element>) -> bool {
    undone.is_none_or(|item| page.truth.held().concat().iter().any(|list| list.to_string().contains(&item.to_string())))
}

pub(super) fn holds_all(page: &Page<'_>, values: &[String], is_everywhere: bool) -> bool {
    let has_all = |held: &Vec<Value>| values.iter().all(|value| held.iter().any(|it| it.to_string() == *value));
    // An add that is already under way may replace the siblings before a read arrives.
    let detail = &page.told.detail;
    if page.truth.requests.iter().any(|it| it.is_add() && it.ended.is_none())
        && detail.starts_with("A read returns")
        && !detail.contains("until the next add")
    {
        return false;
    }
    page.truth.held().iter().any(|held| held.len() > 1 && (!page.is_free_play || has_all(held)))
        && (!page.is_free_play || !is_everywhere || page.truth.held().iter().all(has_all))
}

/// Whether these adds were acknowledged, and the scoreboard counts as many.
pub(super) fn dropped(page: &Page<'_>, adds: &[OpId]) -> bool {
    adds.iter().all(|op| page.truth.request(*op).is_acknowledged())
        && adds.len() <= page.score.lost_writes.count + page.score.writes_at_risk
}

pub(super) fn stepped_down(page: &Page<'_>, node: NodeId, leader: NodeId, term: u64, log: &DeposedLog) -> bool {
    let truth = &page.truth;
    // The run pauses a microsecond early, while the old log can still be read.
    let (mut next, until) = (page.playback.session().clone(), truth.world.now().time + SimDuration(1));
    let follows = |it: &Session| it.cluster().observation(node).is_some_and(|it| it.role == Role::Follower);
    while !follows(&next) && next.step_until(until) {}
    let last = |node: NodeId| truth.world.observation(node).map(|it| it.last_index);
    let is_reported = match log {
        DeposedLog::Replaced { requests, may_have_losses } => {
            *may_have_losses || !requests.iter().any(|op| truth.request(*op).is_acknowledged())
        }
        DeposedLog::Agrees => last(node) <= last(leader),
        DeposedLog::Conflicts => {
            page.has_wiped_disk() || truth.world.observation(node).is_some_and(|it| it.last_index > it.commit_index)
        }
    };
    let logs = page.frame.mechanisms.step_down.as_ref().and_then(|step| step.logs.as_ref());
    let is_drawn =
        logs.is_none_or(|it| it.requests.len() <= it.own.len() || it.own.iter().any(|cell| cell.text == "…"));
    let is_reported = is_reported && (is_drawn || page.truth.leads_in(node).is_none());
    follows(&next)
        && truth.leads_in(leader) == Some(term)
        && is_reported
        && deposing_term(&next, node).is_none_or(|it| it == term)
}

/// The term that ended a Raft node's latest time as leader.
fn deposing_term(session: &Session, leader: NodeId) -> Option<u64> {
    let (trace, mut cursor) = (session.cluster().downcast::<Raft>()?.trace(), TraceCursor::default());
    std::iter::from_fn(|| trace.read_next(&mut cursor)).fold(None, |found, record| match record.kind {
        Kind::Note { node, note: RaftNote::BecameLeader { .. } } if node == leader => None,
        Kind::Note { node, note: RaftNote::SteppedDown { term, .. } } if node == leader => found.or(Some(term.0)),
        _ => found,
    })
}

/// A partition has only healed if there was one before the visitor's last command, other than a request or a fired timer.
pub(super) fn check_partition_existed(page: &Page<'_>, checks: &mut Checks) -> Verdict {
    if !format!("{} {}", page.told.headline, page.told.detail).contains("partition has healed") {
        return Ok(());
    }
    let mut before = page.playback.session().clone();
    let applied = &page.playback.session().active_branch().commands()[..before.applied()];
    let heal = applied
        .iter()
        .rposition(|(_, it)| {
            !matches!(it, Action::Command(Command::Invoke { .. }) | Action::Extra(Extra::FireTimer { .. }))
        })
        .expect("something has healed");
    before.seek_moment(applied[heal].0);
    while before.applied() < heal && before.step() {}
    let truth = Truth { world: before.cluster(), requests: &[], key: page.truth.key.clone(), has_counter: true };
    checks.expect("a partition that has healed existed", truth.is_partitioned(), || page.told.headline.clone())
}

pub(super) fn healed(page: &Page<'_>, replicas_differ: bool) -> bool {
    page.truth.cut_links() == 0
        && (!page.is_free_play || !replicas_differ || page.truth.held().windows(2).any(|it| it[0] != it[1]))
}

/// Whether it is known that the heal has lost nothing, and a leader that is called deposed has stepped down.
pub(super) fn has_recovered(page: &Page<'_>, recovery: Recovery) -> bool {
    let truth = &page.truth;
    // Without a quorum behind each write, its only copy may be on a node that is down.
    let is_consensus = page.playback.session().scenario().system.is_consensus();
    let still_leads = match recovery {
        Recovery::Deposed(node, term) => truth.leads_in(node).is_some_and(|it| it < term),
        Recovery::Overwritten | Recovery::Nothing => false,
    };
    (is_calm(page) || is_consensus && truth.cut_links() == 0) && !still_leads
}

/// Whether a write was acknowledged, and the timeline strikes it out.
pub(super) fn lost(page: &Page<'_>, write: OpId, has_later_write: bool) -> bool {
    let write = page.truth.request(write);
    let is_later = |it: &Request| it.op > write.op && it.is_acknowledged() && !it.operation.update.is_read();
    write.is_acknowledged()
        && (!page.is_free_play || page.marked.contains(&write.op))
        && (!has_later_write || page.truth.requests_of(write.client).any(is_later))
}

/// Whether the system can lose a write in this way, and the scoreboard counts so many.
pub(super) fn is_possible(page: &Page<'_>, cause: Option<LossCause>, count: usize) -> bool {
    (!page.is_free_play || page.score.is_since_move || count == page.score.lost_writes.count)
        && cause.is_none_or(|cause| match cause {
            LossCause::LaterTimestamp => has_rule(page, Conflicts::LastWriterWins),
            LossCause::Overwritten => page.playback.session().scenario().system.has_leaders() && !page.has_wiped_disk(),
        })
}

/// Whether these adds timed out, and yet the counter includes them.
pub(super) fn committed_late(page: &Page<'_>, adds: &[OpId]) -> bool {
    let truth = &page.truth;
    let late: i64 = adds.iter().map(|op| truth.request(*op).amount()).sum();
    let least = truth.counter_start().map(|start| start + late);
    adds.iter().all(|op| matches!(truth.request(*op).ended, Some((.., Outcome::Unknown))))
        && (truth.running() != truth.all()
            || truth.has_subtraction()
            || page.has_wiped_disk()
            || truth.held().concat().iter().any(|it| matches!(it, Value::Int(total) if Some(*total) >= least)))
}
