//! The notice shown when a shared run replays differently than it did in the version that shared it. It names that
//! version and, if the run depends on one, the protocol rule that has been corrected since.

use netsplit_session::lesson::{Scenario, System};
use netsplit_session::session::RunRecord;
use netsplit_sim::protocol::AdminCommand;
use netsplit_sim::sim::Command;

/// The last version released before the protocol rules in `corrected_rule` were fixed.
const LAST_UNCORRECTED_VERSION: &str = "0.1.0";

/// The notice for a run from a share link that replays differently in this version: the reason, if known, and how many
/// of its commands (`left_out`) couldn't be replayed.
#[must_use]
pub fn divergence_notice(scenario: &Scenario, record: &RunRecord, left_out: usize) -> String {
    let (then, now) = (&record.engine, env!("CARGO_PKG_VERSION"));
    let mut text = format!("This run was shared from version {then}, and plays differently in version {now}");
    if let Some(rule) = corrected_rule(scenario, record) {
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

/// The protocol rule that the run depends on and that was corrected after it was recorded, if any.
fn corrected_rule(scenario: &Scenario, record: &RunRecord) -> Option<&'static str> {
    if record.engine != LAST_UNCORRECTED_VERSION {
        return None;
    }
    let planned = scenario.world_config(record.seed).schedule;
    let mut commands = planned.iter().map(|(_, command)| command).chain(record.commands.iter().map(|(_, it)| it));
    let is_change = |order: &AdminCommand| !matches!(order, AdminCommand::Transfer { .. });
    match scenario.system {
        System::Raft(_) => commands
            .any(|command| matches!(command, Command::Order { order, .. } if is_change(order)))
            .then_some("the way Raft changes its members"),
        System::Leaderless(_) => commands
            .any(|command| matches!(command, Command::Wipe(_)))
            .then_some("what an erased replica answers before it has recovered its data"),
        // The other families have had no such corrections.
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
    fn names_the_corrected_rule_only_for_affected_runs() {
        let raft = |planned| scenario(System::Raft(RaftConfig::default()), planned);
        let leaderless = |planned| scenario(System::Leaderless(LeaderlessConfig::default()), planned);
        let order = |order| Command::Order { node: None, order };
        let (remove, transfer) =
            (order(AdminCommand::RemoveServer(NodeId(1))), order(AdminCommand::Transfer { to: NodeId(1) }));
        let wipe = Command::Wipe(NodeId(2));
        let names = |scenario: &Scenario, engine: &str, command: &Command, rule: &str| {
            divergence_notice(scenario, &record(engine, command.clone()), 0).contains(rule)
        };
        let (members, erased) = ("because the way Raft changes its members was", "because what an erased replica");
        assert!(names(&raft(None), LAST_UNCORRECTED_VERSION, &remove, members));
        assert!(names(&raft(Some(remove.clone())), LAST_UNCORRECTED_VERSION, &Command::HealAll, members));
        assert!(names(&leaderless(None), LAST_UNCORRECTED_VERSION, &wipe, erased));
        assert!(names(&leaderless(Some(wipe.clone())), LAST_UNCORRECTED_VERSION, &Command::HealAll, erased));
        for (scenario, engine, command) in [
            (raft(None), LAST_UNCORRECTED_VERSION, &transfer),
            (raft(None), LAST_UNCORRECTED_VERSION, &wipe),
            (raft(None), "9.0.0", &remove),
            (leaderless(None), LAST_UNCORRECTED_VERSION, &remove),
        ] {
            assert!(!names(&scenario, engine, command, "because"), "{engine} {command:?}");
        }
    }

    #[test]
    fn reports_skipped_commands() {
        let scenario = scenario(System::Raft(RaftConfig::default()), None);
        let said = |left_out| divergence_notice(&scenario, &record("0.1.0", Command::HealAll), left_out);
        assert!(said(0).ends_with("You see how it plays now"));
        assert!(said(1).ends_with("without one action that is no longer possible"));
        assert!(said(3).ends_with("without 3 actions that are no longer possible"));
    }
}
