//! Tests of descriptions where a mistake would mislead the reader.

use netsplit_protocols::raft::node::log::LogEnd;
use netsplit_protocols::raft::node::{Ballot, Index, Raft, RaftConfig, RaftNote, Term, VoteRefusal};
use netsplit_sim::base::{ClientId, Drift, NodeId, OpId, RequestId, SimDuration, SimTime};
use netsplit_sim::protocol::{Operation, Refusal, Update, Value};
use netsplit_sim::sim::{ClientConfig, Command, LinkPatch, LinkSpec, Outcome, World, WorldConfig};

use super::*;
use crate::facts::Describer;

const N1: NodeId = NodeId(1);
const N3: NodeId = NodeId(3);

fn world_config() -> WorldConfig {
    WorldConfig { nodes: 3, clients: vec![ClientConfig::default()], ..WorldConfig::default() }
}

fn note_text(note: RaftNote) -> String {
    note.describe(&Names::new(&world_config()))
}

fn command_text(it: Command) -> String {
    describe_command(&it, &Names::new(&world_config()))
}

fn write_x(value: i64) -> Operation {
    Operation { key: "x".into(), update: Update::Write(Value::Int(value)) }
}

/// The described trace of a three-node run in which Alice sends one write to n1 at 500 ms.
fn trace_lines(commands: &[Command], until_ms: u64) -> Vec<String> {
    let mut config = world_config();
    let write = Command::Invoke { client: ClientId(0), operation: write_x(1), contact: None };
    let start = SimTime::from_millis(500);
    config.schedule = commands.iter().cloned().chain([write]).map(|command| (start, command)).collect();
    let mut world: World<Raft> = World::new(&config, &RaftConfig::default(), 1);
    world.advance(SimTime::from_millis(until_ms));
    let describer = Describer::new(&config, world.trace());
    world.trace().iter().map(|record| describer.line(&record)).collect()
}

#[test]
fn a_rejected_vote_says_what_was_compared() {
    let end = |term, index| LogEnd { term: Term(term), index: Index(index) };
    let refused = |theirs, own| {
        note_text(RaftNote::VoteRefused {
            candidate: N3,
            term: Term(8),
            ballot: Ballot::Real,
            why: VoteRefusal::LogBehind { theirs, own },
        })
    };
    let behind = "denies n3 its vote in term 8: the candidate's log is behind,";
    assert_eq!(refused(end(6, 9), end(7, 2)), format!("{behind} last term 6 < 7"));
    assert_eq!(refused(end(7, 4), end(7, 5)), format!("{behind} same last term 7, last index 4 < 5"));
}

#[test]
fn interventions_are_described() {
    assert_eq!(command_text(Command::Cut(LinkSpec::both(N1, N3))), "the link n1-n3 is cut");
    assert_eq!(
        command_text(Command::Cut(LinkSpec::one_way(N1, ClientId(0)))),
        "the link n1->Alice, this way only, is cut"
    );
    let wires = vec![LinkSpec::both(N1, N3), LinkSpec::one_way(N1, ClientId(0))];
    assert_eq!(command_text(Command::CutMany(wires.clone())), "these links are cut: n1-n3 and n1->Alice");
    assert_eq!(command_text(Command::HealMany(wires)), "these links are healed: n1-n3 and n1->Alice");
    let groups = vec![vec![N1.into(), ClientId(0).into()], vec![N3.into()]];
    assert_eq!(command_text(Command::Partition { groups }), "n1 and Alice are cut off from n3");
    assert_eq!(command_text(Command::SetDrift { node: N1, drift: Drift(-150_000) }), "n1's clock runs 15 % slow");
    let patch = LinkPatch { loss_ppm: Some(250_000), reorder: Some(true), ..LinkPatch::default() };
    let changed = command_text(Command::SetLink { wire: LinkSpec::both(N1, N3), patch });
    assert_eq!(changed, "the link n1-n3 changes: loses 25 %, messages may overtake");
    let stepped = command_text(Command::StepWall { node: N1, by_us: -1_500 });
    assert_eq!(stepped, "n1's wall clock jumps back by 1.5 ms");
}

#[test]
fn every_outcome_is_described() {
    let config = world_config();
    let names = Names::new(&config);
    let tell =
        |operation: &Operation, outcome, last| describe_operation_end(&names, ClientId(0), operation, &outcome, last);
    let write = write_x(1);
    let read = Operation { key: "x".into(), update: Update::Read };
    let ok = |values| Outcome::Ok { values, swapped: true };
    assert_eq!(tell(&write, ok(vec![]), None), "Alice's request is acknowledged (write x = 1)");
    assert_eq!(tell(&read, ok(vec![]), None), "Alice reads x = nothing");
    assert_eq!(tell(&read, ok(vec![Value::Int(1), Value::Int(2)]), None), "Alice reads x = 1 and 2");
    let failed = Outcome::Failed(Refusal::Down);
    assert_eq!(tell(&write, failed, None), "Alice's write x = 1 is rejected and has no effect: the node is down");
    let unknown = |last| tell(&write, Outcome::Unknown, Some(last));
    assert_eq!(unknown(AttemptEnd::TimedOut), "Alice's outcome is unknown: timed out after 1 s (write x = 1)");
    assert_eq!(unknown(AttemptEnd::Reset), "Alice's outcome is unknown: the connection broke (write x = 1)");
    let refused = AttemptEnd::Refused(Refusal::Unavailable);
    assert_eq!(unknown(refused), "Alice's outcome is unknown: an earlier attempt may have succeeded (write x = 1)");
}

#[test]
fn a_run_is_described_from_request_to_response() {
    let lines = trace_lines(&[], 1_000);
    let expected = [
        "Alice is asked to write x = 1",
        "Alice asks: write x = 1 (op1)",
        "Alice tries n1 (attempt 1 of op1)",
        "Alice sends n1: request to write x = 1",
        "Alice's request is acknowledged (write x = 1)",
    ];
    let mut rest = lines.iter();
    for line in expected {
        assert!(rest.any(|found| found == line), "in order, {line:?}: {lines:#?}");
    }
}

#[test]
fn a_timeout_is_explained_by_the_dropped_messages() {
    let lines = trace_lines(&[Command::Isolate(ClientId(0).into())], 2_000);
    let why = "Alice got no response from n1; 1 message was lost (the link was cut)";
    assert!(lines.iter().any(|line| line == why), "{lines:#?}");
    assert!(lines.iter().any(|line| line == "Alice's outcome is unknown: timed out after 1 s (write x = 1)"));
}

#[test]
fn an_attempt_names_its_operation() {
    let request = RequestId { client: ClientId(0), op: OpId(7), attempt: 2 };
    let note = RaftNote::Appended { index: Index(4), term: Term(2), request: Some(request) };
    assert_eq!(note_text(note), "appends entry 4 in term 2, for Alice (op7)");
    let end = AttemptEnd::Refused(Refusal::NotLeader { hint: Some(N3) });
    assert_eq!(describe_attempt_end(end, SimDuration::ZERO), "rejected, not the leader, try n3");
}

#[test]
fn a_truncation_is_blamed_on_a_conflict_only_if_there_was_one() {
    let truncations = |id| {
        let scenario = netsplit_test_assets::scenario(id);
        let cluster =
            netsplit_session::session::run_scenario(&scenario, scenario.seed, scenario.until, |_| true).cluster;
        let world = cluster.downcast::<Raft>().expect("it runs Raft");
        let describer = Describer::new(world.config(), world.trace());
        Vec::from_iter(world.trace().iter().map(|record| describer.line(&record)).filter(|it| it.contains(" drops ")))
    };
    assert_eq!(truncations("bug-late-append"), ["n2 drops entry 3, although it has seen no conflict"]);
    assert_eq!(
        truncations("bug-unchecked-commit-fixed"),
        ["n1 drops entry 2: its leader has a different entry at index 2"]
    );
}
