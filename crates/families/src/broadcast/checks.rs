//! The guarantees of each order, and what random runs vary.

use netsplit_check::{InvariantInfo, MonitorReport};
use netsplit_session::lesson::{FamilyNode, MeasureQuestion};
use netsplit_sim::base::NodeId;
use netsplit_sim::sim::World;
use netsplit_view::space_time::History;

use super::deliveries::{Deliveries, Inversion};
use super::node::Broadcaster;
use super::settings::Order;

const fn invariant(id: &'static str, name: &'static str, meaning: &'static str) -> InvariantInfo {
    InvariantInfo { id, name, meaning, assumes: "No disk lies or is erased." }
}

const NO_DUPLICATES: InvariantInfo = invariant("BC1", "no duplicates", "No node delivers a message twice.");
const FIFO_ORDER: InvariantInfo =
    invariant("BC2", "FIFO order", "A node delivers a message only after all that its sender broadcast before it.");
const CAUSAL_ORDER: InvariantInfo = invariant(
    "BC3",
    "causal order",
    "In causal and total order, a node delivers a message only after all that its sender had delivered.",
);
const TOTAL_ORDER: InvariantInfo =
    invariant("BC4", "total order", "In total order, of any two nodes' deliveries, one is a prefix of the other.");
const DELIVERY: InvariantInfo = InvariantInfo {
    id: "BC5",
    name: "delivery",
    meaning: "Once nothing is in flight, every node has delivered every message.",
    assumes: "No message is lost, and no node crashes.",
};

pub(super) fn deliveries(world: &World<Broadcaster>) -> Deliveries {
    Deliveries::of(&world.folded::<History<Broadcaster>>(), world.initial_members().len(), world.protocol().order)
}

impl FamilyNode for Broadcaster {
    const INVARIANTS: &'static [InvariantInfo] = &[NO_DUPLICATES, FIFO_ORDER, CAUSAL_ORDER, TOTAL_ORDER, DELIVERY];
    const MEASURES: &'static [(&'static str, &'static str)] = &[
        ("delivered", "How many messages have been delivered, at a node or in all."),
        ("order", "The numbers of the messages that a node has delivered, read as digits: m2 and then m1 is 21."),
        ("held_back", "How often a message has been held back, at a node or in all."),
        (
            "breaks_fifo_order",
            "1 if a node has delivered a message before an earlier one of the same sender, and otherwise 0.",
        ),
        (
            "breaks_causal_order",
            "1 if a node has delivered a message before one that happened before it, and otherwise 0.",
        ),
        ("breaks_total_order", "1 if two nodes have delivered two messages in opposite orders, and otherwise 0."),
    ];
    const QUESTIONS: &'static [MeasureQuestion] =
        &[MeasureQuestion::number("delivered", "How many messages has {node} delivered after this step?")];

    /// How many steps it has checked, and whether all disks were idle then.
    type Monitor = (usize, bool);

    fn check(checked: &mut (usize, bool), world: &World<Self>, report: &mut MonitorReport<'_>) {
        let history = world.folded::<History<Self>>();
        // Messages that wait for a disk write aren't in flight yet.
        let is_quiet =
            world.nodes().all(|(_, slot)| slot.incarnation() == 1 && slot.process().is_some_and(Self::is_idle));
        let state = (history.steps.len(), is_quiet);
        if std::mem::replace(checked, state) == state {
            return;
        }
        let (it, order) = (deliveries(world), world.protocol().order);
        let mut forbid =
            |invariant, seen: Option<String>| report.require(seen.is_none(), invariant, || seen.unwrap_or_default());
        let inverted = |Inversion { node, early, late }| format!("{node} has delivered m{early} before m{late}");
        forbid(NO_DUPLICATES, it.duplicate().map(|(node, number)| format!("{node} has delivered m{number} twice")));
        forbid(FIFO_ORDER, it.inversion(Order::Fifo).map(inverted));
        forbid(CAUSAL_ORDER, it.inversion(Order::Causal).filter(|_| order != Order::Fifo).map(inverted));
        let disagreement = it.disagreement().filter(|_| order == Order::Total);
        forbid(
            TOTAL_ORDER,
            disagreement.map(|[(a, x), (b, y)]| format!("{a} has delivered m{x} where {b} has delivered m{y}")),
        );
        let undelivered = it.undelivered().filter(|_| is_quiet && history.is_settled());
        forbid(DELIVERY, undelivered.map(|(node, number)| format!("{node} hasn't delivered m{number}")));
    }

    fn measure(world: &World<Self>, name: &str, node: Option<NodeId>) -> Option<u64> {
        let it = deliveries(world);
        let is_meant = |other: NodeId| node.is_none_or(|node| node == other);
        Some(match name {
            "delivered" => it
                .logs
                .iter()
                .enumerate()
                .filter(|(slot, _)| is_meant(NodeId::from_slot(*slot)))
                .map(|(_, log)| log.len() as u64)
                .sum(),
            "order" => it
                .logs
                .get(node?.slot())?
                .iter()
                .fold(0, |sum: u64, number| sum.saturating_mul(10).saturating_add((*number).into())),
            "held_back" => it.holds.iter().filter(|hold| is_meant(hold.node)).count() as u64,
            "breaks_fifo_order" => it.inversion(Order::Fifo).is_some().into(),
            "breaks_causal_order" => it.inversion(Order::Causal).is_some().into(),
            "breaks_total_order" => it.opposite_orders().is_some().into(),
            _ => return None,
        })
    }
}

#[cfg(feature = "files")]
mod swarm {
    use netsplit_check::Consistency;
    use netsplit_session::lesson::Scenario;
    use netsplit_sim::protocol::Act;
    use netsplit_swarm::{Draws, Plan, Swarmed};

    use super::super::node::BROADCASTS_MAX;
    use super::super::settings::{BroadcastConfig, Order};
    use crate::drawn::random::{draw_crashes, draw_diagram};

    impl Swarmed for BroadcastConfig {
        fn promises(&self, _: &Scenario) -> &'static [Consistency] {
            &[]
        }

        fn draw_settings(&mut self, draws: &mut Draws) {
            (self.order, self.relay) = (draws.pick(&[Order::Fifo, Order::Causal, Order::Total]), draws.percent(50));
        }

        fn adjust(&self, plan: &mut Plan, draws: &mut Draws) {
            let count = draws.range(2, BROADCASTS_MAX as u64);
            draw_diagram(plan, draws, count, |_, _, _| Act::Broadcast);
            // Only a run without faults has to deliver everything.
            plan.has_faults = draws.percent(70);
            if plan.has_faults {
                draw_crashes(plan, draws);
            }
        }
    }
}
