//! What a snapshot guarantees, and what random runs vary.

use netsplit_check::{InvariantInfo, MonitorReport};
use netsplit_session::lesson::{FamilyNode, MeasureQuestion, Scenario};
use netsplit_sim::base::NodeId;
use netsplit_sim::sim::World;
use netsplit_view::space_time::History;

use super::audit::{Audit, Channel, Transfer};
use super::node::Branch;

const fn invariant(id: &'static str, name: &'static str, meaning: &'static str) -> InvariantInfo {
    InvariantInfo { id, name, meaning, assumes: "No message is lost or duplicated, and no node crashes." }
}

const CONSISTENT_CUT: InvariantInfo =
    invariant("CL1", "consistent cut", "A transfer that is received before the cut was sent before it.");
const CHANNEL_STATE: InvariantInfo = invariant(
    "CL2",
    "channel state",
    "A channel's recorded state is what was sent on it before the cut and not received before it.",
);
const CONSERVATION: InvariantInfo =
    invariant("CL3", "conservation", "A complete snapshot has all the money, and no more.");
const MARKERS: InvariantInfo = invariant(
    "CL4",
    "one marker per channel",
    "No channel carries two markers. Once its sender has recorded its state and nothing is in flight, it has carried one.",
);

fn dollars(_: &Scenario, amount: u64) -> Option<String> {
    Some(format!("${amount}"))
}

impl FamilyNode for Branch {
    const INVARIANTS: &'static [InvariantInfo] = &[CONSISTENT_CUT, CHANNEL_STATE, CONSERVATION, MARKERS];
    const MEASURES: &'static [(&'static str, &'static str)] = &[
        ("balance", "A node's current balance."),
        ("recorded", "The balance that a node has recorded, or the sum of those recorded so far."),
        ("in_channels", "The money that has been recorded on the channels whose markers have arrived."),
        ("total", "The money in the snapshot. It has no value until the last marker has arrived."),
    ];
    const QUESTIONS: &'static [MeasureQuestion] = &[
        MeasureQuestion {
            answer: dollars,
            ..MeasureQuestion::number("balance", "What is {node}’s balance after this step?")
        },
        MeasureQuestion { answer: dollars, ..MeasureQuestion::number("recorded", "Which balance does {node} record?") },
        MeasureQuestion {
            answer: dollars,
            ..MeasureQuestion::number("total", "How much money is in the finished snapshot?")
        },
    ];

    /// How many steps it has checked.
    type Monitor = usize;

    fn check(checked: &mut usize, world: &World<Self>, report: &mut MonitorReport<'_>) {
        let history = world.folded::<History<Self>>();
        if std::mem::replace(checked, history.steps.len()) == history.steps.len() {
            return;
        }
        let audit = Audit::of(world);
        for Transfer { from, to, amount, is_sent_before, is_received_before, .. } in &audit.transfers {
            report.require(*is_sent_before || !is_received_before, CONSISTENT_CUT, || {
                format!(
                    "{to} received ${amount} before it recorded its state, and {from} sent it after recording its own"
                )
            });
        }
        for &Channel { from, to, state, markers } in &audit.channels {
            let is_crossing =
                |it: &&Transfer| (it.from, it.to) == (from, to) && it.is_sent_before && !it.is_received_before;
            let crossing: u32 = audit.transfers.iter().filter(is_crossing).map(|it| it.amount).sum();
            if let Some((_, recorded)) = state {
                report.require(recorded == crossing, CHANNEL_STATE, || {
                    format!("${crossing} crossed the cut from {from} to {to}, and ${recorded} was recorded")
                });
            }
            let is_due = audit.records[from.slot()].is_some() && history.is_settled();
            report.require(markers == 1 || markers == 0 && !is_due, MARKERS, || {
                format!("{from} has sent {to} {markers} markers")
            });
        }
        if let Some(total) = audit.total() {
            report.require(total == audit.expected, CONSERVATION, || {
                format!("the snapshot has ${total} of ${}", audit.expected)
            });
        }
    }

    fn measure(world: &World<Self>, name: &str, node: Option<NodeId>) -> Option<u64> {
        let audit = Audit::of(world);
        let money = match (name, node) {
            ("balance", _) => world.node(node?)?.process()?.balance,
            ("recorded", Some(node)) => (*audit.records.get(node.slot())?)?.1,
            ("recorded", None) => audit.in_balances(),
            ("in_channels", _) => audit.in_channels(),
            ("total", _) => audit.total()?,
            _ => return None,
        };
        Some(money.into())
    }
}

#[cfg(feature = "files")]
mod swarm {
    use netsplit_check::Consistency;
    use netsplit_session::lesson::Scenario;
    use netsplit_sim::base::{NodeId, NodeSet};
    use netsplit_sim::protocol::Act;
    use netsplit_swarm::{Draws, Plan, Swarmed};

    use super::super::settings::{Channels, SnapshotConfig};
    use crate::drawn::random::draw_diagram;

    impl Swarmed for SnapshotConfig {
        fn promises(&self, _: &Scenario) -> &'static [Consistency] {
            &[]
        }

        fn draw_settings(&mut self, draws: &mut Draws) {
            self.channels = draws.pick(&[Channels::Neighbours, Channels::All]);
        }

        fn adjust(&self, plan: &mut Plan, draws: &mut Draws) {
            let (count, mut is_first) = (draws.range(2, 24), true);
            plan.has_faults = false;
            draw_diagram(plan, draws, count, |draws, node, nodes| {
                let peers: Vec<NodeId> = self.receivers(node, NodeSet::first(nodes)).iter().collect();
                match std::mem::take(&mut is_first) || draws.percent(5) {
                    true => Act::Snapshot,
                    false => Act::Send { to: draws.pick(&peers), amount: draws.range(1, 60) as u32 },
                }
            });
        }
    }
}
