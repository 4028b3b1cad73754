//! The little that the generals' protocol does guarantee, and what random runs vary.

use netsplit_check::{InvariantInfo, MonitorReport};
use netsplit_session::lesson::{FamilyNode, MeasureQuestion, Scenario};
use netsplit_sim::base::NodeId;
use netsplit_sim::sim::World;
use netsplit_view::space_time::History;

use super::node::{General, Note};

const LAST_MESSAGE: InvariantInfo = InvariantInfo {
    id: "TG1",
    name: "only the last message divides them",
    meaning: "Both attack if all messages arrive in time, one if all but the last do, and otherwise neither.",
    assumes: "No general crashes, and their clocks agree.",
};

/// How many of the messages have arrived before the deadline.
pub(super) fn arrived(world: &World<General>) -> u16 {
    let history = world.folded::<History<General>>();
    let in_time = |note: &Note| if let Note::Receives { number, is_late: false } = note { Some(*number) } else { None };
    history.steps.iter().flat_map(|step| &step.notes).filter_map(in_time).max().unwrap_or(0)
}

/// Whether each general attacks, once both have decided.
pub(super) fn decisions(world: &World<General>) -> Option<[bool; 2]> {
    let decision = |node| world.node(NodeId(node))?.process()?.attacks;
    Some([decision(1)?, decision(2)?])
}

impl FamilyNode for General {
    const INVARIANTS: &'static [InvariantInfo] = &[LAST_MESSAGE];
    const MEASURES: &'static [(&'static str, &'static str)] = &[
        ("attackers", "How many generals attack, or 1 if the given one does. It has no value before the deadline."),
        ("arrived", "How many messages have arrived before the deadline."),
    ];
    const QUESTIONS: &'static [MeasureQuestion] = &[
        MeasureQuestion {
            answer: |_, count| ["Neither", "One", "Both"].get(count as usize).map(|it| (*it).to_owned()),
            ..MeasureQuestion::number("attackers", "How many generals attack?")
        },
        MeasureQuestion::number("arrived", "How many messages have arrived after this step?"),
    ];

    type Monitor = ();

    fn check((): &mut (), world: &World<Self>, report: &mut MonitorReport<'_>) {
        let Some(attackers) = Self::measure(world, "attackers", None) else { return };
        let (arrived, all) = (arrived(world), u16::from(world.protocol().messages));
        report.require(attackers == u64::from((arrived + 2).saturating_sub(all)), LAST_MESSAGE, || {
            format!("{attackers} attack after {arrived} of {all} messages have arrived")
        });
    }

    fn measure(world: &World<Self>, name: &str, node: Option<NodeId>) -> Option<u64> {
        match (name, node) {
            ("attackers", None) => Some(decisions(world)?.into_iter().map(u64::from).sum()),
            ("attackers", Some(node)) => decisions(world)?.get(node.slot()).copied().map(u64::from),
            ("arrived", _) => Some(arrived(world).into()),
            _ => None,
        }
    }

    fn scenario_problem(scenario: &Scenario) -> Option<(&'static str, &'static str)> {
        (scenario.world.nodes != 2).then_some(("cluster.nodes", "there must be two generals"))
    }
}

#[cfg(feature = "files")]
mod swarm {
    use netsplit_check::Consistency;
    use netsplit_session::lesson::Scenario;
    use netsplit_sim::base::SimTime;
    use netsplit_sim::protocol::{Edit, MessageId, Update};
    use netsplit_swarm::{Draws, Plan, Swarmed};

    use super::super::node::sender_of;
    use super::super::settings::{GeneralsConfig, MESSAGES_MAX};

    impl Swarmed for GeneralsConfig {
        fn promises(&self, _: &Scenario) -> &'static [Consistency] {
            &[]
        }

        fn draw_settings(&mut self, draws: &mut Draws) {
            self.messages = draws.range(1, MESSAGES_MAX.into()) as u8;
        }

        fn adjust(&self, plan: &mut Plan, draws: &mut Draws) {
            (plan.nodes, plan.has_faults, plan.probe.update) = (2, false, Update::Read);
            plan.clients.clear();
            for number in 1..=u16::from(self.messages) {
                let message = MessageId { number, from: sender_of(number), to: sender_of(number + 1) };
                let late = Edit::Arrive(message, draws.time(SimTime::ZERO, SimTime::from_secs(8)));
                plan.diagram.push(if draws.percent(15) { Edit::Lose(message) } else { late });
            }
        }
    }
}
