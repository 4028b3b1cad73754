//! Compares the trace index with the worlds that it was built from.

use netsplit_protocols::raft::node::{Command as Entry, Raft};
use netsplit_session::lesson::System;
use netsplit_session::session::{AnyWorld, start_world};
use netsplit_sim::base::{Endpoint, NodeSet, RecordId, SimTime};
use netsplit_sim::protocol::Role;
use netsplit_sim::sim::{Command, LinkHealth, NodeStatus, World};
use netsplit_view::trace::index::{
    KeyEventKind, LeadershipRole, MessageKind, MessageOutcome, OutageKind, TraceIndex, TracedCommand, TracedEntry,
};

use super::runs::{build_index, run_to_end, scenario, scenarios};

fn raft(cluster: &dyn AnyWorld) -> &World<Raft> {
    cluster.downcast::<Raft>().expect("these are runs of Raft")
}

fn entry(index: u64, entry: &netsplit_protocols::raft::node::Entry) -> TracedEntry {
    let (content, request) = match &entry.command {
        Entry::Noop => (TracedCommand::Noop, None),
        Entry::Operation(proposal) => (TracedCommand::Operation(proposal.operation.clone()), Some(proposal.request)),
        Entry::Configure(next) => (TracedCommand::Membership { voters: next.voters, learners: next.learners }, None),
        Entry::Expire(lease) => (TracedCommand::LeaseExpiry(lease.client), None),
        Entry::Letters(letters) => {
            let (typed, struck) = letters.counts();
            (TracedCommand::TextEdit { by: letters.change.dot.actor, typed, deleted: struck }, None)
        }
    };
    TracedEntry { index, term: entry.term.0, content, request }
}

/// Asserts that the indexed logs, terms, roles, links, processes and messages match the world at this moment.
fn must_agree(trace_index: &TraceIndex, cluster: &dyn AnyWorld, what: &str) {
    let world = raft(cluster);
    let at = format!("{what} at {}", world.now());
    for (node, slot) in world.nodes() {
        let process = slot.process();
        let log = process.map_or(&slot.disk().durable().log, Raft::log);
        let entries: Vec<TracedEntry> = log.iter().map(|(index, it)| entry(index.0, it)).collect();
        let told: Vec<TracedEntry> = trace_index.log(node).iter().map(|cell| TracedEntry::clone(cell)).collect();
        assert_eq!(told, entries, "{at}: the log of {node}");
        let base = log.base();
        assert_eq!(trace_index.snapshot_end(node), (base.index.0, base.term.0), "{at}: the snapshot of {node}");
        if let (Some(process), Some(term)) = (process, trace_index.term(node)) {
            assert_eq!(term, process.term().0, "{at}: the term of {node}");
        }
        let span = trace_index.leadership_spans().iter().find(|span| span.node == node && span.until.is_none());
        let role = process.map(|process| netsplit_sim::protocol::Protocol::observe(process).role);
        let expected = match span.map(|span| span.role) {
            Some(LeadershipRole::Leader) => role == Some(Role::Leader),
            Some(LeadershipRole::Candidate | LeadershipRole::PreCandidate) => role == Some(Role::Candidate),
            None => !matches!(role, Some(Role::Leader | Role::Candidate)),
        };
        assert!(expected, "{at}: {node} is {role:?}, told {span:?}");
        let is_open =
            |broken: OutageKind| trace_index.outages().iter().any(|it| it.until.is_none() && it.fault == broken);
        assert_eq!(is_open(OutageKind::Down(node)), slot.status() == NodeStatus::Down, "{at}: {node} down");
        assert_eq!(is_open(OutageKind::Paused(node)), slot.status() == NodeStatus::Paused, "{at}: {node} paused");
    }
    for (from, to, link) in world.links() {
        let is_open =
            trace_index.outages().iter().any(|it| it.until.is_none() && it.fault == OutageKind::Link { from, to });
        assert_eq!(is_open, link.health() != LinkHealth::Up, "{at}: {from}->{to}");
    }
    let mut flying: Vec<RecordId> = world.flights().map(|flight| flight.message).collect();
    flying.sort_unstable();
    let open = trace_index.messages().iter().filter(|span| span.end.is_none());
    assert_eq!(open.map(|span| span.message).collect::<Vec<_>>(), flying, "{at}: messages on their way");
    let open: Vec<_> = trace_index.operations().iter().filter(|bar| bar.ended.is_none()).map(|bar| bar.op).collect();
    assert_eq!(open, world.open_operations().map(|open| open.id).collect::<Vec<_>>(), "{at}: open operations");
    let counters = world.counters();
    assert_eq!(trace_index.operations().len() as u64, counters.invoked, "{at}");
    let sent = trace_index.messages().len() as u64;
    assert!(sent >= counters.sent, "{at}");
}

#[test]
fn the_index_matches_the_world() {
    for scenario in scenarios().into_iter().filter(|scenario| matches!(scenario.system, System::Raft(_))) {
        let mut cluster = start_world(&scenario, scenario.seed);
        let mut told = TraceIndex::new();
        for step in 1..=40 {
            cluster.advance(SimTime(scenario.until.0 * step / 40));
            told.catch_up(&*cluster);
            must_agree(&told, &*cluster, &scenario.id);
        }
    }
}

#[test]
#[ignore = "slow: indexes several long runs"]
fn a_truncated_and_extended_index_equals_a_fresh_one() {
    for id in ["zombie-leader", "random-faults", "flapping-link", "crash-and-return", "broken-membership"] {
        let scenario = scenario(id);
        let first = run_to_end(&scenario);
        let mut branch = start_world(&scenario, scenario.seed);
        for tenth in 1..=9 {
            branch.advance(SimTime(scenario.until.0 * tenth / 10));
            let mut other = branch.clone();
            let at = other.record_count();
            other
                .apply(&Command::Isolate(Endpoint::Node(netsplit_sim::base::NodeId(1))).into())
                .expect("there is an n1");
            other.advance(scenario.until);
            let mut cut = build_index(&*first);
            cut.truncate(at);
            assert!(cut.record_count() <= at);
            must_hold_nothing_of(&cut, RecordId(at));
            cut.catch_up(&*other);
            must_be_equal(&cut, &build_index(&*other));
            cut.truncate(at);
            cut.catch_up(&*first);
            must_be_equal(&cut, &build_index(&*first));
        }
    }
}

#[test]
#[ignore = "slow: runs many seeds"]
fn indexes_of_random_branches_equal_fresh_ones() {
    let scenario = scenario("random-faults");
    for seed in 1..=16_u32 {
        let mut first = start_world(&scenario, seed);
        first.advance(scenario.until);
        let target = u64::from(seed).wrapping_mul(2_654_435_761) % first.record_count();
        let mut branch = start_world(&scenario, seed);
        while branch.record_count() < target && branch.step_until(scenario.until) {}
        let at = branch.record_count();
        let node = netsplit_sim::base::NodeId(seed as u8 % 3 + 1);
        branch.apply(&Command::Crash { node, keep_some: true }.into()).expect("there are three nodes");
        branch.apply(&Command::HealAll.into()).expect("it can always be asked");
        branch.advance(scenario.until);
        let mut cut = build_index(&*first);
        cut.truncate(at);
        cut.catch_up(&*branch);
        must_be_equal(&cut, &build_index(&*branch));
        must_agree(&cut, &*branch, "a branch");
    }
}

fn must_hold_nothing_of(trace_index: &TraceIndex, first: RecordId) {
    let ends = trace_index.messages().iter().filter_map(|span| span.end).map(|end| end.record);
    let untils = trace_index.leadership_spans().iter().filter_map(|span| span.until).map(|until| until.record);
    let events = trace_index.key_events().iter().map(|event| event.when.record);
    assert!(ends.chain(untils).chain(events).all(|record| record < first));
}

fn must_be_equal(one: &TraceIndex, other: &TraceIndex) {
    assert_eq!(one.record_count(), other.record_count());
    assert_eq!(one.messages(), other.messages());
    assert_eq!(one.operations(), other.operations());
    assert_eq!(one.leadership_spans(), other.leadership_spans());
    assert_eq!(one.terms(), other.terms());
    assert_eq!(one.outages(), other.outages());
    assert_eq!(one.losses(), other.losses());
    assert_eq!(one.commits(), other.commits());
    assert_eq!(one.key_events(), other.key_events());
    for node in NodeSet::first(5).iter() {
        assert_eq!((one.log(node), one.term(node)), (other.log(node), other.term(node)));
    }
}

#[test]
fn incremental_indexing_gives_the_same_result() {
    let scenario = scenario("random-faults");
    let mut cluster = start_world(&scenario, scenario.seed);
    let mut told = TraceIndex::new();
    while cluster.step_until(scenario.until) {
        told.catch_up(&*cluster);
    }
    must_be_equal(&told, &build_index(&*cluster));
}

#[test]
fn heartbeats_stay_in_the_background_and_elections_do_not() {
    let told = build_index(&*run_to_end(&scenario("three-nodes-quiet")));
    let count = |kind, is_foreground| {
        let all = told.messages().iter().filter(|it| it.kind == kind && it.is_foreground() == is_foreground);
        all.count()
    };
    assert!(count(MessageKind::Heartbeat, false) > 50 && count(MessageKind::HeartbeatAck, false) > 50);
    assert_eq!(count(MessageKind::VoteRequest, false) + count(MessageKind::Vote, false), 0);
    assert!(count(MessageKind::VoteRequest, true) > 0);
    let loud = count(MessageKind::Heartbeat, true) + count(MessageKind::HeartbeatAck, true);
    assert!(loud <= 8, "{loud} signs of life in the foreground");
}

#[test]
fn the_zombie_leader_loses_two_unacknowledged_entries() {
    let told = build_index(&*run_to_end(&scenario("zombie-leader")));
    let of_n1: Vec<_> = told.losses().iter().filter(|loss| loss.node.0 == 1).collect();
    assert_eq!(of_n1.iter().map(|loss| loss.entries.len()).sum::<usize>(), 2);
    let cells = || told.losses().iter().flat_map(|loss| &loss.entries);
    assert!(cells().all(|lost| !lost.was_acknowledged && matches!(lost.entry.content, TracedCommand::Operation(_))));
    assert!(cells().any(|lost| lost.is_gone) && cells().any(|lost| !lost.is_gone), "the last log to drop it tells");
    let short = told.key_events().iter().find_map(|event| match event.kind {
        KeyEventKind::TooFewAcks { node, tally, .. } => Some((node.0, tally.have, tally.of, tally.need)),
        _ => None,
    });
    assert_eq!(short, Some((1, 2, 5, 3)), "stored on 2 of 5, and 3 are needed");
    let died = told
        .messages()
        .iter()
        .filter(|it| matches!(it.end, Some(end) if matches!(end.how, MessageOutcome::Dropped(_))));
    assert!(died.count() > 10);
}

#[test]
fn an_acknowledged_write_that_is_overwritten_is_a_broken_promise() {
    let told = build_index(&*run_to_end(&scenario("broken-early-acknowledgement")));
    assert!(told.losses().iter().flat_map(|loss| &loss.entries).any(|lost| lost.is_lost_acked_write()));
}

#[test]
#[ignore = "slow: runs every bundled scenario"]
fn no_safe_scenario_loses_an_acknowledged_write() {
    for scenario in scenarios().into_iter().filter(|scenario| matches!(scenario.system, System::Raft(_))) {
        if scenario.id.starts_with("broken-") || scenario.id.starts_with("hostile-") {
            continue;
        }
        let told = build_index(&*run_to_end(&scenario));
        let lost = told.losses().iter().flat_map(|loss| &loss.entries).find(|lost| lost.is_lost_acked_write());
        assert!(lost.is_none(), "{}: {lost:?}", scenario.id);
    }
}
