//! Visits that lead to a state which the swarm seldom reaches, and in which the picture was once wrong.

use netsplit_guide::setup::{Change, Mode, Protocol};
use netsplit_guide::story::ClusterState;
use netsplit_guide::story::statement::Statement;
use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::Class;
use netsplit_test_assets::known_systems;
use netsplit_view::stage::mechanisms::RivalryKind;

use super::actions::Action;
use super::expect_no_contradiction;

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
fn a_total_that_combines_siblings_keeps_their_adds_in_the_next_conflict() {
    use Action::{Auto, CutForMe, HealAll, Read, Send, Watch, WriteBack};
    let set_up = [Change::Mode(Mode::Ap), Change::Conflicts(Conflicts::Siblings)].map(Action::Change);
    let quiet = [Auto(0, false), Auto(1, false), Watch(10)];
    let diverge = [CutForMe, Send(0, 1), Watch(5), Send(1, 5), Watch(5)];
    let read = [HealAll, Watch(30), Read(0), Watch(5)];
    let until_read = [&set_up[..], &quiet, &diverge, &read, &[WriteBack(2)], &diverge].concat();
    let score = expect_no_contradiction(&until_read).0.score();
    assert_eq!((score.lost_writes.count, score.writes_at_risk), (0, 1), "only Alice’s side has her first add");
    let (visitor, checks) = expect_no_contradiction(&[&until_read[..], &read, &[WriteBack(2), Watch(20)]].concat());
    assert_eq!((visitor.score().lost_writes.count, visitor.score().writes_at_risk), (0, 0));
    assert!(checks.has_seen("a sibling lacks the adds that it drops"));
}

#[test]
fn a_subtraction_is_newer_than_the_greater_value_before_it() {
    use Action::{Auto, CutForMe, Send, Step, Watch};
    let ap = |rule| vec![Change::Mode(Mode::Ap), Change::Conflicts(rule)];
    for changes in [vec![], ap(Conflicts::Counter), ap(Conflicts::Siblings), ap(Conflicts::LastWriterWins)] {
        let set_up = changes.into_iter().map(Action::Change).collect();
        let cut = vec![Auto(0, false), Auto(1, false), Watch(10), CutForMe, Watch(30), Send(0, -3), Send(1, -4)];
        let (_, checks) = expect_no_contradiction(&[set_up, cut, vec![Step(3); 30]].concat());
        assert!(checks.has_seen("no node of a side has a newer value than its tally"));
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
fn versions_that_cross_between_sides_keep_their_colours_and_adds() {
    use Action::{CutForMe, CutOneWay, HealAll, Isolate, Step, ToggleLink, Watch};
    let one_way: Vec<Action> = (1..5).map(|node| CutOneWay(node, 0)).chain(vec![Watch(7); 8]).collect();
    let partial_heal = [vec![CutForMe, Watch(6), Isolate(3), Watch(30), ToggleLink(0, 4)], vec![Watch(3); 8]].concat();
    let slow_merge = [vec![CutForMe, Watch(50), HealAll], vec![Step(3); 60]].concat();
    for actions in [one_way, partial_heal, slow_merge] {
        let (_, checks) = expect_no_contradiction(&[vec![Action::Change(Change::Mode(Mode::Ap))], actions].concat());
        assert!(checks.has_seen("a version has the colour of its client"));
    }
}

#[test]
fn a_read_is_stale_if_it_lacks_an_old_add_on_a_crashed_replica() {
    use Action::{HealAll, Send, Stroke, ToggleCrash, Watch};
    let partition = [Stroke(26, 59), Watch(12), ToggleCrash(3), Watch(71), HealAll, Watch(26)];
    // A concurrent add makes up for the amount that the read lacks.
    let read = [Action::Change(Change::Class(Class::ALL[3])), Watch(13), Send(1, 66), Watch(11)];
    let (_, checks) = expect_no_contradiction(&[&partition[..], &read].concat());
    assert!(checks.has_seen("a read that isn't stale misses only lost adds"));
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
fn an_add_that_is_acknowledged_as_every_disk_is_wiped_is_counted() {
    let late = (0..60).step_by(3).filter(|events| {
        let wipes = (0..5).map(Action::Wipe);
        let set_up = [Action::Auto(0, false), Action::Auto(1, false), Action::Send(0, 1), Action::Step(*events)];
        let actions: Vec<Action> = set_up.into_iter().chain(wipes).chain([Action::Watch(2)]).collect();
        let (visitor, checks) = expect_no_contradiction(&actions);
        assert!(checks.has_seen("an add that no log has is lost"));
        visitor.has_late_acknowledgement()
    });
    assert!(late.count() > 0, "no wipe came while the acknowledgement was in flight");
}

#[test]
fn a_sibling_is_not_mistaken_for_a_sum_that_the_other_side_has_passed_through() {
    use Action::{HealAll, Read, Watch, WriteBack};
    let diverge = [quiet_partition(Conflicts::Siblings), adds(&[(1, 1), (0, 1), (0, 1)])].concat();
    for (choice, lost) in [(0, 2), (1, 1), (2, 0)] {
        let merge = [HealAll, Watch(30), Read(0), Watch(5), WriteBack(choice), Watch(20)];
        let (visitor, _) = expect_no_contradiction(&[&diverge[..], &merge].concat());
        assert_eq!(visitor.score().lost_writes.count, lost, "choice {choice}");
    }
}

#[test]
fn a_merge_drops_an_add_that_a_subtraction_has_followed() {
    let diverge = [quiet_partition(Conflicts::Siblings), adds(&[(1, 5), (1, -10), (0, 1)])].concat();
    let merge = [Action::HealAll, Action::Watch(30), Action::Send(0, 1), Action::Watch(20)];
    assert_eq!(expect_no_contradiction(&[&diverge[..], &merge].concat()).0.score().lost_writes.count, 2);
}

#[test]
fn two_sides_with_the_same_sum_keep_their_own_colours() {
    for rule in [Conflicts::Counter, Conflicts::Siblings] {
        let frame = expect_no_contradiction(&[quiet_partition(rule), adds(&[(0, 5), (1, 5)])].concat()).0.frame();
        for (client, card) in frame.clients.iter().zip(&frame.cards) {
            assert_eq!(
                frame.node(client.contact).map(|it| it.disc.hue),
                Some(card.hue),
                "{} under {rule:?}",
                card.name
            );
        }
    }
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
fn a_class_claims_no_more_than_its_quorums_and_conflict_rule_allow() {
    use Action::{Cut, Quorums, Watch};
    let change = |change| vec![Action::Change(change)];
    let crdt = [change(Change::Conflicts(Conflicts::Counter)), vec![Quorums(5, 1, 2)]].concat();
    let halves = [change(Change::Nodes(4)), vec![Quorums(4, 1, 2)]].concat();
    for settings in [crdt, halves] {
        let cut = vec![Watch(5), Cut(2, 0), Watch(40), Watch(20)];
        let actions = [change(Change::Mode(Mode::Ap)), settings, change(Change::Mode(Mode::Pacelc)), cut].concat();
        let (visitor, checks) = expect_no_contradiction(&actions);
        assert!(visitor.frame().map.is_some() && checks.has_seen("SidesDiverge"), "{:?}", visitor.statements());
        assert!(!checks.has_seen("ClassInPartition"));
    }
}

#[test]
fn what_wiped_nodes_have_lost_is_not_said_to_be_kept() {
    use Action::{CutForMe, Reinstall, Watch};
    let (visitor, _) =
        expect_no_contradiction(&[vec![CutForMe, Watch(40), Reinstall(2, 3)], vec![Watch(3); 10]].concat());
    assert!(visitor.score().lost_writes.count > 0 && visitor.statements().contains(&Statement::LogsForked));
    expect_no_contradiction(&[vec![Reinstall(0, 5)], vec![Action::Step(5); 60]].concat());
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
    let failover = [vec![database("kafka"), Action::Watch(2), Action::Isolate(0)], vec![Action::WatchSlowly(4); 60]];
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
fn a_write_that_a_wiped_node_had_is_neither_safe_nor_said_to_be_missed_by_its_side() {
    use Action::{Auto, Cut, HealAll, PressButton, Send, ToggleCrash, Watch, Wipe};
    let commit = [Auto(0, false), Auto(1, false), Watch(10), Cut(3, 0), Send(0, 1), Watch(3)];
    let forget = [Wipe(2), ToggleCrash(2), HealAll, Cut(2, 0), Watch(30), Send(1, 5), Watch(5)];
    let heal = [HealAll, Watch(40), PressButton, Watch(20)];
    let (_, checks) = expect_no_contradiction(&[&commit[..], &forget, &heal].concat());
    assert!(checks.has_seen("LogsForked") && checks.has_seen("LostAfterHeal"));
}

#[test]
fn an_overwritten_add_is_lost_while_its_copy_waits_in_a_slow_nodes_queue() {
    use Action::{CutForMe, CutOneWay, HealAll, Isolate, ToggleSlow, Watch};
    let partition = [Action::Change(Change::Mode(Mode::Ap)), Watch(32), CutForMe, Watch(10), CutOneWay(0, 1)];
    let slow = [Watch(18), Isolate(7), Watch(34), ToggleSlow(5), Watch(38), HealAll, Watch(39)];
    let (_, checks) = expect_no_contradiction(&[&partition[..], &slow].concat());
    assert!(checks.has_seen("the total accounts for every add"));
}

#[test]
fn a_read_that_lacks_an_add_which_a_cut_off_replica_still_counts_is_stale() {
    use Action::{Cut, Read, ToggleCrash, Watch};
    for rule in [Conflicts::LastWriterWins, Conflicts::Siblings] {
        // Only n5 keeps Bob's add, once Alice's later and greater one has reached n3 and n4, and she has built on it.
        let meet = vec![Cut(4, 0), Watch(40), Watch(40)];
        let diverge = [quiet_partition(rule), adds(&[(1, 5), (0, 7)]), meet, adds(&[(0, 1)])].concat();
        let counts = |rest: &[Action]| {
            let score = expect_no_contradiction(&[&diverge[..], rest, &[Read(0), Watch(3)]].concat()).0.score();
            (score.writes_at_risk, score.lost_writes.count, score.stale_reads.count)
        };
        assert_eq!(counts(&[]), (1, 0, 1), "{rule:?}");
        assert_eq!(counts(&[ToggleCrash(4), Read(0), Watch(3), ToggleCrash(4)]), (1, 0, 2), "{rule:?} after a restart");
    }
}

#[test]
fn reads_stop_being_stale_once_the_fallback_nodes_have_handed_off_a_discarded_add() {
    use Action::{Cut, HealAll, Watch};
    for (id, size) in [("riak", 2), ("riak", 3), ("dynamo", 2), ("dynamo", 3)] {
        let healed =
            [vec![database(id), Cut(size, 0)], vec![Watch(40); 4], vec![HealAll], vec![Watch(40); 10]].concat();
        let score = |rest: &[Action]| expect_no_contradiction(&[&healed[..], rest].concat()).0.score();
        let (before, after) = (score(&[]), score(&[Watch(40)]));
        assert!(before.lost_writes.count > 0 && before.writes_at_risk == 0, "{id}, {size}: {before:?}");
        assert_eq!(after.stale_reads.count, before.stale_reads.count, "{id}, {size}");
    }
}

#[test]
fn two_leaders_in_one_term_fork_the_logs_and_lose_adds() {
    use Action::{Auto, CutForMe, HealAll, Reinstall, Watch};
    let rivals = [vec![Watch(40), CutForMe, Reinstall(2, 3)], vec![Watch(10); 6]].concat();
    let (visitor, _) = expect_no_contradiction(&rivals);
    let rivalry = visitor.frame().mechanisms.rivalry.expect("both lead");
    assert_eq!((rivalry.old, rivalry.old_term), (NodeId(1), rivalry.new_term));
    let heal = [HealAll, Watch(40), Auto(0, false), Auto(1, false), Watch(20)];
    let (visitor, _) = expect_no_contradiction(&[&rivals[..], &heal].concat());
    assert!(visitor.score().lost_writes.count > 0 && visitor.statements().contains(&Statement::LogsForked));
}

#[test]
fn wipes_of_a_whole_side_show_no_contradiction() {
    use Action::{CutForMe, HealAll, PressButton, Reinstall, Watch};
    // A message that is under way brings the wiped entries back.
    let diverge = [CutForMe, Watch(15), Watch(30), Reinstall(1, 1), Watch(27), PressButton, Watch(10), CutForMe];
    expect_no_contradiction(&[&diverge[..], &[Watch(35), Reinstall(2, 4), HealAll, Watch(35)]].concat());
    // A key's owner coordinates nothing until it has caught up.
    expect_no_contradiction(&[database("pnuts"), CutForMe, Reinstall(1, 4)]);
    // Nor do fallback nodes fill in for replicas that are up, but decline what is forwarded to them.
    let fast = Action::Change(Change::Class(Class::ALL[3]));
    expect_no_contradiction(&[Reinstall(1, 4), database("riak"), fast, CutForMe]);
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
fn a_crdt_that_one_side_has_added_nothing_to_has_one_colour_on_stage_and_timeline() {
    for amounts in [[1, 0], [0, 5], [0, 0], [1, 5]] {
        let diverge = [quiet_partition(Conflicts::Counter), adds(&[(0, amounts[0]), (1, amounts[1])])].concat();
        let (visitor, _) =
            expect_no_contradiction(&[diverge, vec![Action::HealAll], vec![Action::Watch(20); 3]].concat());
        let discs: Vec<_> = visitor.frame().nodes.iter().map(|node| node.disc.hue).collect();
        assert_eq!(visitor.strand_hues(), discs, "{amounts:?}");
    }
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
fn replicas_that_lack_links_within_their_side_are_not_said_to_write() {
    use Action::{CutForMe, Quorums, ToggleLink, TogglePause, Watch};
    let cut = [Action::Change(Change::Mode(Mode::Ap)), Quorums(5, 1, 3), CutForMe, ToggleLink(3, 4), Watch(30)];
    let told = expect_no_contradiction(&cut).0.statements();
    let Some(Statement::Forecast(forecast)) = told.get(1) else { panic!("{told:?}") };
    assert!(forecast.to_string().starts_with("n3 can read and write; n4 and n5 reach too few replicas;"), "{forecast}");
    let told = expect_no_contradiction(&[&cut[..], &[TogglePause(2)]].concat()).0.statements();
    assert_eq!(told[0], Statement::State(ClusterState::Groups(3)));
}
