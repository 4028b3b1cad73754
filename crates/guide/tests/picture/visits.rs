//! Visits that lead to a state which the swarm seldom reaches, and in which the picture was once wrong.

mod members;
mod primaries;
mod replicas;
mod wipes;

use netsplit_guide::setup::{Change, Mode, Protocol};
use netsplit_guide::story::statement::Statement;
use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::Class;
use netsplit_test_assets::known_systems;
use netsplit_view::facts::{Hue, RivalryKind};

use super::actions::{Action, LinkFault};
use super::expect_no_contradiction;
use super::visitor::Visitor;

/// The choice of a database.
fn database(id: &str) -> Action {
    Action::Database(known_systems().iter().position(|it| it.id == id).expect("it is bundled") as u8)
}

/// An AP cluster without automatic requests, just after its network has been partitioned.
fn quiet_partition(rule: Conflicts) -> Vec<Action> {
    let changes = [Change::Mode(Mode::Ap), Change::Conflicts(rule)].map(Action::Change);
    [&changes[..], &[Action::Auto(0, false), Action::Auto(1, false), Action::Watch(10), Action::CutForMe]].concat()
}

/// Adds by these clients, one after the other.
fn adds(amounts: &[(u8, i8)]) -> Vec<Action> {
    amounts.iter().flat_map(|(by, amount)| [Action::Send(*by, *amount), Action::Watch(3)]).collect()
}

#[test]
fn visits_that_readers_have_reported_show_no_contradiction() {
    use Action::{Auto, CutForMe, HealAll, Send, Watch};
    let set_up = [Action::Change(Change::Mode(Mode::Ap)), Auto(0, false), Auto(1, false), Watch(10)];
    let siblings = [Action::Change(Change::Conflicts(Conflicts::Siblings))];
    let equal_adds = [CutForMe, Send(1, 5), Watch(5), Send(0, 5), Watch(5), HealAll, Watch(20)];
    let earlier_loss = [Send(0, 1), Send(1, 5), Watch(20), CutForMe, Send(1, 5), Watch(5), Send(1, 7), Watch(5)];
    let heal = [Send(0, 3), Watch(5), HealAll, Watch(20), Watch(20)];
    let partial_heal: Vec<Action> = [CutForMe]
        .into_iter()
        .chain(adds(&[(1, 5), (0, 1), (1, 5), (0, 1), (0, 1)]))
        .chain([Action::ToggleLink(0, 4), Watch(20), Action::Read(1), Watch(2)])
        .collect();
    let (failover, crash) =
        ([CutForMe, Watch(40), Watch(20)], [Action::ToggleCrash(0), Watch(10), Action::ToggleCrash(1), Watch(10)]);
    for (actions, rule) in [
        ([&[database("cassandra-quorum")][..], &failover].concat(), "ReadAskedCutOffReplica"),
        (
            [&[Action::Change(Change::Protocol(Protocol::Backup))][..], &failover, &crash, &[HealAll, Watch(2)]]
                .concat(),
            "no backup serves a lost write",
        ),
        (vec![database("cassandra-quorum"), Action::Quorums(3, 1, 3), CutForMe], "a side's replicas do as forecast"),
        (
            [&[database("kafka"), Watch(6), Action::Isolate(2)][..], &vec![Watch(40); 2]].concat(),
            "a write that all in-sync replicas have isn't short",
        ),
        ([&[database("riak")][..], &failover].concat(), "a coordinator doesn't wait for a request that has ended"),
        (
            [
                &[database("redis-min-replicas"), Action::Change(Change::Nodes(5))][..],
                &failover,
                &[Action::ToggleCrash(1)],
            ]
            .concat(),
            "an old leader acknowledges if it is said to",
        ),
        (vec![database("redis-min-replicas"), CutForMe, Watch(5)], "a lone primary does as forecast"),
        ([&[database("dynamo"), Watch(6)][..], &failover].concat(), "a request that is stuck hasn't succeeded"),
        (
            [
                &[Action::Change(Change::Mode(Mode::Ap))][..],
                &vec![Action::SkewClock(0, true); 3],
                &[Watch(22)],
                &failover,
            ]
            .concat(),
            "a side's values have all existed",
        ),
        (
            [&set_up[..], &[Send(0, 1), Send(1, 5), Send(0, 1), Watch(5)]].concat(),
            "a strand has the colour of its node's version",
        ),
        ([&set_up[..], &partial_heal].concat(), "a read that isn't stale misses only lost adds"),
        ([&set_up[..], &siblings, &equal_adds].concat(), "equal siblings of two clients differ in colour"),
        ([&set_up[..], &earlier_loss, &heal].concat(), "LostAfterHeal"),
        (
            [&set_up[..], &siblings, &equal_adds, &[Send(0, 1), Watch(5), Send(1, 5), Watch(5)]].concat(),
            "an add that a client's merge has dropped everywhere is lost",
        ),
    ] {
        assert!(expect_no_contradiction(&actions).1.has_seen(rule), "{rule}");
    }
}

#[test]
fn entries_stored_before_a_partition_can_commit_without_a_quorum_on_any_side() {
    use Action::{Isolate, ToggleCrash, Watch};
    let actions =
        [ToggleCrash(2), ToggleCrash(3), ToggleCrash(4), Watch(40), Isolate(1), Watch(20), ToggleCrash(2), Watch(20)];
    assert!(expect_no_contradiction(&actions).1.has_seen("CommittedAfterTimeout"));
}

#[test]
fn what_would_look_wrong_is_explained() {
    use Action::{CutForMe, IsolateClient, ToggleCrash, Watch};
    let restart = vec![CutForMe, ToggleCrash(0), ToggleCrash(1), Watch(2), ToggleCrash(1), Watch(10)];
    for (actions, rule) in [(vec![IsolateClient(1), Watch(10)], "ClientCutOff"), (restart, "LogsNotApplied")] {
        let (visitor, checks) = expect_no_contradiction(&actions);
        assert!(checks.has_seen(rule), "{rule} in {:?}", visitor.statements());
    }
}

#[test]
fn an_add_on_a_crashed_primary_that_is_cut_off_is_only_at_risk() {
    use Action::{CutForMe, HealAll, ToggleCrash, Watch};
    let crashes = [
        Action::Change(Change::Protocol(Protocol::Backup)),
        CutForMe,
        Watch(35),
        ToggleCrash(0),
        ToggleCrash(1),
        Watch(2),
    ];
    let counts = |actions: &[Action]| {
        let score = expect_no_contradiction(actions).0.score();
        (score.writes_at_risk, score.lost_writes.count)
    };
    assert_eq!(counts(&crashes), (1, 0));
    assert_eq!(counts(&[&crashes[..], &[HealAll, Watch(2)]].concat()), (0, 1));
}

#[test]
fn a_paused_leader_that_resumes_breaks_no_rule() {
    use Action::{OpenLog, TogglePause, Watch};
    let actions = [database("etcd"), OpenLog, Watch(20), TogglePause(0), Watch(40), TogglePause(0), Watch(10)];
    // The rule is checked whenever the page reports a violation.
    assert!(!expect_no_contradiction(&actions).1.has_seen("a broken rule is broken in a replay"));
}

#[test]
fn a_majority_that_may_never_elect_a_leader_is_not_said_to_go_on() {
    use Action::{CutForMe, CutOneWay, ToggleCrash, ToggleLink, Watch, Wipe};
    let class = |at: usize| Action::Change(Change::Class(Class::ALL[at]));
    let one_way = (2..5).flat_map(|node| [CutOneWay(node, 0), ToggleLink(node, 1)]).collect();
    for (actions, rule) in [
        (vec![class(0), Action::Stroke(73, 48), Watch(32), ToggleLink(0, 1)], "OnlyAmong"),
        (vec![class(2), Wipe(2), CutForMe, Action::Isolate(0), ToggleCrash(2)], "LacksVotesOf"),
        (one_way, "StillHears"),
    ] {
        let said = format!("{:?}", expect_no_contradiction(&actions).0.statements());
        assert!(said.contains(rule), "{rule} in {said}");
    }
}

#[test]
fn an_add_that_is_acknowledged_as_its_deposed_primary_crashes_is_counted() {
    use Action::{Auto, CutForMe, Send, Step, ToggleCrash, Watch};
    let failover =
        [Auto(0, false), Auto(1, false), Action::Change(Change::Protocol(Protocol::Backup)), CutForMe, Watch(40)];
    let late = (0..12).filter(|events| {
        let actions = [&failover[..], &[Send(0, 1), Step(*events), ToggleCrash(0), Watch(3)]].concat();
        let (visitor, checks) = expect_no_contradiction(&actions);
        assert!(checks.has_seen("an add that the primary lacks is lost or at risk"));
        visitor.has_late_acknowledgement()
    });
    assert!(late.count() > 0, "no crash came while the acknowledgement was in flight");
}

#[test]
fn an_add_that_is_acknowledged_as_its_deposed_primary_discards_it_is_counted() {
    use Action::{CutForMe, HealAll, Send, Step, Watch};
    let heal = [Action::Change(Change::Protocol(Protocol::Backup)), CutForMe, Watch(62), HealAll];
    let late = (0..40).filter(|events| {
        let (visitor, _) = expect_no_contradiction(&[&heal[..], &[Step(*events), Send(0, 57), Watch(3)]].concat());
        visitor.score().lost_writes.count == 4
    });
    assert!(late.count() > 0, "the old primary never acknowledged the add");
}

#[test]
fn a_primary_that_still_acknowledges_keeps_its_crown_after_a_second_failover() {
    let first = [Action::Change(Change::Protocol(Protocol::Backup)), Action::Cut(1, 0), Action::Watch(40)];
    let second = expect_no_contradiction(&first).0.frame().mechanisms.rivalry.expect("it has failed over").new;
    let again = [Action::Isolate(second.slot() as u8), Action::Watch(40), Action::Watch(40)];
    let mechanisms = expect_no_contradiction(&[&first[..], &again].concat()).0.frame().mechanisms;
    assert!(mechanisms.keeps_crown(NodeId(1)) && mechanisms.keeps_crown(second));
    assert_eq!(mechanisms.rivalry.map(|it| (it.old, it.kind)), Some((NodeId(1), RivalryKind::SplitBrain)));
}

#[test]
fn the_timeline_follows_a_partition_through_partial_heals_and_a_crashed_bridge() {
    use Action::{Isolate, ToggleCrash, ToggleLink, Watch};
    let actions = [Isolate(0), Watch(3), Isolate(2), Watch(3), ToggleLink(2, 3), Watch(3), ToggleLink(0, 1), Watch(3)];
    let (_, checks) = expect_no_contradiction(&[&actions[..], &[ToggleCrash(1), Watch(3)]].concat());
    assert!(checks.has_seen("the timeline has the stage's sides"));
}

#[test]
fn a_paused_leader_does_not_go_on_counting_for_a_read_that_has_timed_out() {
    use Action::{Read, ToggleCrash, TogglePause, Watch};
    let actions = [ToggleCrash(2), ToggleCrash(3), ToggleCrash(4), Read(0), Watch(1), TogglePause(0), Watch(40)];
    let tallies = expect_no_contradiction(&actions).0.frame().mechanisms.tallies;
    assert!(tallies.iter().all(|it| it.node != NodeId(1)), "{tallies:?}");
}

#[test]
fn a_new_kafka_leader_is_not_said_to_need_no_quorum() {
    let failover = [vec![database("kafka"), Action::Watch(2), Action::Isolate(0)], vec![Action::Step(20); 150]];
    let (visitor, _) = expect_no_contradiction(&failover.concat());
    assert!(visitor.has_late_acknowledgement());
}

#[test]
fn reads_that_miss_an_add_at_risk_stay_stale_after_its_primary_crashes() {
    use Action::{Auto, CutForMe, ToggleCrash, Watch};
    let split = [Action::Change(Change::Protocol(Protocol::Backup)), CutForMe, Watch(55), Auto(0, false), Watch(2)];
    let score = |rest: &[Action]| expect_no_contradiction(&[&split[..], rest].concat()).0.score();
    let (running, crashed) = (score(&[Watch(45)]), score(&[ToggleCrash(0), Watch(45)]));
    assert!(crashed.writes_at_risk > 0 && crashed.stale_reads.count > score(&[]).stale_reads.count);
    assert_eq!(crashed.stale_reads.count, running.stale_reads.count);
}

#[test]
fn strands_stop_being_dashed_when_a_new_leader_settles_their_entries() {
    use Action::{ChangeSides, CutForMe, Step, Watch};
    for wait in 20..26 {
        let drag = [CutForMe, Watch(wait), Step(5), ChangeSides(2)];
        let (_, checks) = expect_no_contradiction(&[&drag[..], &vec![Watch(3); 8]].concat());
        assert!(checks.has_seen("a dashed strand has an uncommitted entry"));
    }
}

#[test]
fn a_strand_is_not_dashed_for_entries_that_its_node_has_rejected() {
    use Action::{HealAll, PressButton, Step, Watch};
    let cut =
        [database("zookeeper"), Watch(17), PressButton, Watch(28), Step(3), Action::Change(Change::Mode(Mode::Pacelc))];
    let heal = [Watch(15), Watch(38), Watch(5), PressButton, HealAll, Watch(5), Watch(3)];
    let (_, checks) = expect_no_contradiction(&[&cut[..], &heal].concat());
    assert!(checks.has_seen("a dashed strand has an uncommitted entry"));
}

#[test]
fn a_strand_is_not_dashed_for_an_accept_of_an_old_ballot() {
    use Action::{CutForMe, Degrade, Watch, WatchSlowly};
    netsplit_families::install();
    let cut = [Action::Change(Change::Protocol(Protocol::Registered("multipaxos"))), CutForMe];
    let delay = Degrade(2, 3, LinkFault::DelayMillis(1_000));
    let (_, checks) =
        expect_no_contradiction(&[&cut[..], &[WatchSlowly(8), WatchSlowly(13), delay, Watch(13)]].concat());
    assert!(checks.has_seen("a dashed strand has an uncommitted entry"));
}

#[test]
fn healing_links_one_by_one_lets_a_client_reach_the_new_primary() {
    use Action::{Auto, CutForMe, ToggleLink, ToggleWire, Watch};
    let failover = [database("postgresql"), Auto(1, false), CutForMe];
    let heal = [vec![Watch(40); 12], vec![ToggleLink(0, 1), ToggleLink(0, 2), Watch(40), Watch(40)]].concat();
    let (visitor, _) = expect_no_contradiction(&[&failover[..], &heal].concat());
    assert!(visitor.has_late_acknowledgement());
    let (_, checks) = expect_no_contradiction(&[database("postgresql"), ToggleWire(1, 0), Watch(40), Watch(40)]);
    assert!(checks.has_seen("ClientLinkCut"));
    let (visitor, _) = expect_no_contradiction(&[ToggleWire(1, 0), Watch(40), Watch(40), Action::PressButton]);
    assert!(visitor.frame().clients.iter().all(|client| client.reachable_nodes.len() == 5), "the button heals it");
}

#[test]
fn clicks_on_links_leave_each_client_with_the_links_of_its_side() {
    use Action::{CutForMe, IsolateClient, ToggleLink, ToggleWire, Watch};
    let reached = |actions: &[Action]| -> Vec<usize> {
        let frame = expect_no_contradiction(&[actions, &[Watch(5)]].concat()).0.frame();
        frame.clients.iter().map(|client| client.reachable_nodes.len()).collect()
    };
    assert_eq!(reached(&[CutForMe, ToggleLink(1, 2), ToggleLink(1, 2)]), [2, 3]);
    assert_eq!(reached(&[CutForMe, ToggleLink(0, 3), Action::Change(Change::AddClient)]), [5, 5, 5]);
    assert_eq!(reached(&[CutForMe, IsolateClient(0), ToggleWire(0, 0)]), [2, 3]);
}

#[test]
fn a_healed_link_is_not_counted_with_the_client_connections_that_it_restores() {
    let actions = [quiet_partition(Conflicts::LastWriterWins), vec![Action::Watch(60), Action::ToggleLink(1, 2)]];
    let told = expect_no_contradiction(&actions.concat()).0.statements();
    assert!(matches!(&told[0], Statement::Event(it) if it.text == "The link n2-n3 was healed."), "{told:?}");
}

#[test]
fn adds_stay_at_risk_when_the_new_primary_crashes() {
    let split = [vec![database("redis"), Action::CutForMe], vec![Action::Watch(40); 4]].concat();
    let (before, _) = expect_no_contradiction(&split);
    let new = before.frame().mechanisms.rivalry.expect("it has failed over").new;
    let (after, _) = expect_no_contradiction(&[split, vec![Action::ToggleCrash(new.slot() as u8)]].concat());
    assert!(before.score().writes_at_risk > 0);
    assert_eq!(after.score().writes_at_risk, before.score().writes_at_risk);
}

#[test]
fn a_leader_that_a_candidate_has_deposed_is_not_said_to_have_seen_the_next_leaders_term() {
    use Action::{CutForMe, HealAll, TogglePause, Watch};
    let off = |name: &str| Action::Setting(name.to_owned(), "off");
    let cut = vec![off("Leader stickiness"), off("Pre-vote"), CutForMe, Watch(40)];
    let new = expect_no_contradiction(&cut).0.frame().mechanisms.rivalry.expect("it has failed over").new;
    let heal = vec![TogglePause(new.slot() as u8), Watch(40), HealAll, Watch(20), Watch(20)];
    let (visitor, checks) = expect_no_contradiction(&[cut, heal].concat());
    assert!(visitor.has_late_acknowledgement() && !checks.has_seen("SteppedDown"));
}

#[test]
fn a_stale_read_stays_stale_when_an_add_that_was_acknowledged_too_early_is_lost() {
    use Action::{CutForMe, HealAll, Step, Watch};
    // Some of these cuts leave Bob without the result of an add that was committed, and that hides what his read lacks.
    for events in (0..40).step_by(4) {
        let rule = Action::Setting("acknowledge_before_replicating".to_owned(), "on");
        let cut = [rule, Step(events), CutForMe, Watch(36)];
        let score = |rest: &[Action]| Visitor::unchecked(&[&cut[..], rest].concat()).score();
        let (before, after) = (score(&[]), score(&[HealAll, Watch(30), Watch(20)]));
        assert!(before.stale_reads.count > 0 && after.lost_writes.count > 0, "{events}: {before:?}, {after:?}");
        assert!(after.stale_reads.count >= before.stale_reads.count, "{events}: {before:?}, {after:?}");
    }
}

#[test]
fn a_side_whose_links_are_too_slow_or_lossy_is_not_said_to_write() {
    use Action::{CutForMe, Degrade, Quorums, Watch};
    for fault in [LinkFault::DelayMillis(1_000), LinkFault::DropAll, LinkFault::Flap] {
        for set_up in [vec![], vec![Action::Change(Change::Mode(Mode::Ap)), Quorums(5, 1, 3)]] {
            let faults = vec![CutForMe, Degrade(3, 2, fault), Degrade(3, 4, fault), Watch(40)];
            let (visitor, checks) = expect_no_contradiction(&[set_up, faults].concat());
            assert!(checks.has_seen("UnreliableLink") && visitor.frame().mechanisms.side_tallies.is_empty());
        }
    }
}

#[test]
fn in_split_brain_every_strand_has_the_colour_of_its_node() {
    use Action::{CutForMe, Watch};
    let backup = Action::Change(Change::Protocol(Protocol::Backup));
    let (visitor, _) = expect_no_contradiction(&[backup, CutForMe, Watch(40), Watch(40)]);
    let discs: Vec<_> = visitor.frame().nodes.iter().map(|node| node.disc.hue).collect();
    assert_ne!(discs[0], discs[3]);
    assert_eq!(visitor.strand_hues(), discs);
}

#[test]
fn a_class_says_what_it_does_not_guarantee() {
    use Action::{CutForMe, Send, Watch};
    let map = Action::Change(Change::Mode(Mode::Pacelc));
    let (kafka, _) =
        expect_no_contradiction(&[vec![map.clone(), database("kafka"), CutForMe], vec![Watch(40); 4]].concat());
    assert!(kafka.score().stale_reads.count > 0);
    expect_no_contradiction(&[map.clone(), database("etcd-serializable"), Watch(40)]);
    let queries = Action::Setting("Read the timestamp first".to_owned(), "on");
    let (register, _) =
        expect_no_contradiction(&[map, database("cassandra-quorum"), queries, Send(1, 5), Send(0, 1), Watch(30)]);
    assert!(register.score().lost_writes.count > 0);
}

#[test]
fn a_replaced_primary_shows_nothing_that_it_cannot_acknowledge() {
    use Action::{CutForMe, ToggleCrash, Watch};
    let fenced = [database("mysql"), Action::Change(Change::Fencing(true)), CutForMe, Watch(40), Watch(40)];
    assert!(expect_no_contradiction(&fenced).1.has_seen("a fenced primary isn't said to acknowledge"));
    let cut = [database("kafka"), Watch(8), CutForMe, Watch(40), Watch(40)];
    let total = |then: &[Action]| -> i64 {
        let frame = expect_no_contradiction(&[&cut, then].concat()).0.frame();
        frame.nodes[0].disc.items[0].text.parse().expect("it is a sum")
    };
    // A restart makes it forget its commit index, but never shows the adds beyond that.
    assert!(total(&[ToggleCrash(0), ToggleCrash(0), Watch(10)]) <= total(&[]));
}

#[test]
fn a_node_that_stops_itself_is_down_on_the_timeline() {
    use Action::{SkewClock, Watch};
    let (_, checks) =
        expect_no_contradiction(&[database("cockroachdb"), SkewClock(0, true), SkewClock(0, true), Watch(80)]);
    assert!(checks.has_seen("the timeline knows that a node is down"));
}

#[test]
fn a_node_that_has_stopped_itself_can_be_restarted() {
    use Action::{SkewClock, ToggleCrash, Watch};
    let stop = [database("cockroachdb"), SkewClock(0, true), SkewClock(0, true), Watch(80)];
    let repair = [SkewClock(0, false), SkewClock(0, false), ToggleCrash(0), Watch(10)];
    let (visitor, _) = expect_no_contradiction(&[stop, repair].concat());
    assert!(visitor.frame().nodes[0].is_running());
}

#[test]
fn a_new_leader_is_said_to_wait_for_the_previous_lease() {
    let (_, checks) = expect_no_contradiction(&[database("spanner"), Action::CutForMe, Action::Watch(120)]);
    assert!(checks.has_seen("LeaderBlocked"));
}

#[test]
fn putting_everyone_on_one_side_is_no_split() {
    let (visitor, _) = expect_no_contradiction(&[Action::Watch(10), Action::CutWithClients(5, true), Action::Watch(2)]);
    assert!(matches!(&visitor.statements()[0], Statement::Event(it) if it.text.ends_with("put on one side.")));
}

#[test]
fn replicas_look_alike_when_the_node_that_joined_them_crashes() {
    use Action::{ToggleCrash, ToggleLink, Watch};
    let star = [(0, 2), (0, 3), (0, 4), (2, 3), (2, 4), (3, 4)].map(|(one, other)| ToggleLink(one, other));
    let quiet = [Action::Auto(0, false), Action::Auto(1, false), Watch(20)];
    let actions = [&[database("etcd")][..], &star, &[Watch(80)], &quiet, &[ToggleCrash(1), Watch(20)]].concat();
    assert!(expect_no_contradiction(&actions).1.has_seen("equal replicas have one colour"));
}

#[test]
fn an_add_that_is_forwarded_across_the_partition_is_explained() {
    let actions = [database("cassandra-quorum"), Action::Isolate(4), Action::Watch(80)];
    assert!(expect_no_contradiction(&actions).1.has_seen("AddForwardedAcross"));
}

#[test]
fn a_side_that_is_a_chain_names_its_best_linked_node() {
    let actions = [Action::CutForMe, Action::Isolate(3), Action::ToggleLink(1, 2), Action::Watch(20)];
    assert!(expect_no_contradiction(&actions).1.has_seen("a partly linked side says whose reach it counts"));
}

/// A visit in which n1 and n2 are cut off with Alice just after n1, the leader, has stored an automatic add of Bob's.
fn add_caught_at_the_leader(id: &str) -> Vec<Action> {
    use Action::{Auto, Cut, Step, Watch};
    let mut actions = vec![database(id), Auto(0, false), Watch(60)];
    while Visitor::unchecked(&actions).frame().nodes[0].disc.pending.is_none() {
        assert!(actions.len() < 600, "n1 never stores the add");
        actions.push(Step(1));
    }
    [actions, vec![Cut(2, 0), Auto(1, false)]].concat()
}

#[test]
fn a_strand_shows_an_add_that_came_from_a_follower_on_the_other_side() {
    let (visitor, _) =
        expect_no_contradiction(&[add_caught_at_the_leader("zookeeper-zab"), vec![Action::Watch(3)]].concat());
    assert_eq!(visitor.strand_hues()[0], Hue::Second);
}

#[test]
fn a_strand_doesnt_take_the_colour_of_an_add_that_its_node_never_stored() {
    let after_step_down = vec![Action::Watch(40), Action::Send(0, 1), Action::Watch(2)];
    let (visitor, _) = expect_no_contradiction(&[add_caught_at_the_leader("etcd"), after_step_down].concat());
    assert_eq!(visitor.strand_hues()[0], Hue::Second);
}
