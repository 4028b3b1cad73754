//! The notice on a shared run that takes another course now than when it was shared: which version shared it, and which rule
//! was corrected since, if the run depends on one.

use netsplit_session::lesson::{Scenario, System};
use netsplit_session::session::RunRecord;
use netsplit_sim::protocol::Order;
use netsplit_sim::sim::Command;

/// The last version before the rules below were corrected.
const BEFORE: &str = "0.1.0";

/// The notice: why the run differs, as far as that is known, and how many of its commands could not be repeated.
#[must_use]
pub fn goes_otherwise(scenario: &Scenario, record: &RunRecord, left_out: usize) -> String {
    let (then, now) = (&record.engine, env!("CARGO_PKG_VERSION"));
    let mut text = format!("This run was shared from version {then}, and plays differently in version {now}");
    if let Some(rule) = corrected(scenario, record) {
        text += &format!(", because {rule} was corrected");
    }
    text += ". You see how it plays now";
    match left_out {
        0 => {}
        1 => text += ", without one action that is no longer possible",
        more => text += &format!(", without {more} actions that are no longer possible"),
    }
    text
}

/// The corrected rule that a run depends on.
fn corrected(scenario: &Scenario, record: &RunRecord) -> Option<&'static str> {
    if record.engine != BEFORE {
        return None;
    }
    let planned = scenario.world_config(record.seed).schedule;
    let mut commands = planned.iter().map(|(_, command)| command).chain(record.commands.iter().map(|(_, it)| it));
    let is_change = |order: &Order| !matches!(order, Order::Transfer { .. });
    match scenario.system {
        System::Raft(_) => commands
            .any(|command| matches!(command, Command::Order { order, .. } if is_change(order)))
            .then_some("the way Raft changes its members"),
        System::Leaderless(_) => commands
            .any(|command| matches!(command, Command::Wipe(_)))
            .then_some("what an erased replica answers before it has recovered its data"),
        // Families that were added later have not changed their course.
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_protocols::leaderless::node::LeaderlessConfig;
    use netsplit_protocols::raft::node::RaftConfig;
    use netsplit_session::session::ScenarioRef;
    use netsplit_sim::base::{Moment, NodeId, SimTime};
    use netsplit_sim::sim::WorldConfig;

    fn scenario(system: System, planned: Option<Command>) -> Scenario {
        let schedule = planned.into_iter().map(|command| (SimTime::from_millis(5), command)).collect();
        let (id, title, summary) = Default::default();
        let world = WorldConfig { nodes: 3, schedule, ..WorldConfig::default() };
        Scenario {
            format: 1,
            id,
            title,
            summary,
            seed: 1,
            until: SimTime(9),
            system,
            world,
            faults: None,
            claims: vec![],
            stores: None,
            story: Default::default(),
        }
    }

    fn record(engine: &str, command: Command) -> RunRecord {
        RunRecord {
            engine: engine.to_owned(),
            scenario: ScenarioRef::Named("mine".to_owned()),
            seed: 1,
            commands: vec![(Moment::default(), command)],
            at: Moment::default(),
            applied: 1,
            hash: 0,
            stores: Vec::new(),
        }
    }

    #[test]
    fn a_corrected_rule_is_named_to_those_who_have_met_it() {
        let raft = |planned| scenario(System::Raft(RaftConfig::default()), planned);
        let leaderless = |planned| scenario(System::Leaderless(LeaderlessConfig::default()), planned);
        let order = |order| Command::Order { node: None, order };
        let (remove, transfer) = (order(Order::RemoveServer(NodeId(1))), order(Order::Transfer { to: NodeId(1) }));
        let wipe = Command::Wipe(NodeId(2));
        let names = |scenario: &Scenario, engine: &str, command: &Command, rule: &str| {
            goes_otherwise(scenario, &record(engine, command.clone()), 0).contains(rule)
        };
        let (members, erased) = ("because the way Raft changes its members was", "because what an erased replica");
        assert!(names(&raft(None), BEFORE, &remove, members));
        assert!(names(&raft(Some(remove.clone())), BEFORE, &Command::HealAll, members));
        assert!(names(&leaderless(None), BEFORE, &wipe, erased));
        assert!(names(&leaderless(Some(wipe.clone())), BEFORE, &Command::HealAll, erased));
        for (scenario, engine, command) in [
            (raft(None), BEFORE, &transfer),
            (raft(None), BEFORE, &wipe),
            (raft(None), "9.0.0", &remove),
            (leaderless(None), BEFORE, &remove),
        ] {
            assert!(!names(&scenario, engine, command, "because"), "{engine} {command:?}");
        }
    }

    #[test]
    fn what_is_left_out_is_told() {
        let scenario = scenario(System::Raft(RaftConfig::default()), None);
        let said = |left_out| goes_otherwise(&scenario, &record("0.1.0", Command::HealAll), left_out);
        assert!(said(0).ends_with("You see how it plays now"));
        assert!(said(1).ends_with("without one action that is no longer possible"));
        assert!(said(3).ends_with("without 3 actions that are no longer possible"));
    }
}
