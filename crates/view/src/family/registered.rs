//! How a family from the registry is shown. It only has to describe its messages and notes. Nothing is inferred from them: the
//! stage shows each node's [`Observation`](netsplit_sim::protocol::Observation) and value, or the cards that the family draws.

use netsplit_session::lesson::FamilyNode;
use netsplit_sim::base::{ClientId, NodeId, SimTime, TimerId, WaitId};
use netsplit_sim::protocol::{Key, Protocol, Role, Value};
use netsplit_sim::sim::{NodeSlot, NodeStatus, World};

use crate::family::protocol_view::ProtocolView;
use crate::panels::inspector::{InspectContext, InspectorPage, InspectorSection, machine};
use crate::panels::partition_preview::AvailabilityRule;
use crate::stage::clocks::visible_skew;
use crate::stage::diagram::Diagram;
use crate::stage::map::WriteQuorum;
use crate::stage::nodes::{blank_frame, cut_links_suffix, down_frame, is_slow, machine_anomalies};
use crate::stage::{DisplayRole, NodeFrame, SeenBy};
use crate::text::describe::{Describe, Vocabulary};
use crate::trace::index::MessageKind;
use crate::trace::index::summary::{Indexable, MessageContent, MessageSummary, NoteSummary, WaitFor};

/// What a family from the registry tells the page. Every method has a default.
pub trait FamilyView: FamilyNode + Protocol<Message: Describe, Note: Describe> {
    /// The name of each timer.
    const TIMERS: &'static [(TimerId, &'static str)] = &[];

    /// The short label of a message on the stage. Without one, it is drawn as a dash.
    fn tag(_: &Self::Message) -> Option<MessageTag> {
        None
    }

    /// What a running node is called: "head", "acceptor".
    fn role_label(&self) -> String {
        self.observe().role.word().to_owned()
    }

    /// Its state for the inspector, as names and values.
    fn details(&self) -> Vec<(&'static str, String)> {
        Vec::new()
    }

    /// The value on a node's disc. Only the observer may be told what the node itself can't know.
    fn disc(world: &World<Self>, node: NodeId, key: &Key, _is_observer: bool) -> Option<NodeValue> {
        let value = world.node(node)?.process()?.values(key).into_iter().next()?;
        Some(NodeValue { value, client: None, is_committed: true })
    }

    /// The changes of those values over the run, in order, which colour the timeline.
    fn value_changes(_: &World<Self>) -> Vec<ValueChange> {
        Vec::new()
    }

    /// Cards to draw in place of the ring of discs. Every node needs one.
    fn diagram(_: &World<Self>, _is_observer: bool) -> Option<Diagram> {
        None
    }

    /// The narration. Without one, it says what has happened to the clients and the network.
    fn headline(_: &World<Self>) -> Option<Headline> {
        None
    }
}

/// The label of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageTag {
    /// A word or two, with the numbers that matter: "prepare 2".
    pub text: String,
    /// The client whose value it carries, which gives it its colour.
    pub client: Option<ClientId>,
}

/// The value that a node holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeValue {
    pub value: Value,
    /// The client that wrote it, if it should have that client's colour.
    pub client: Option<ClientId>,
    /// Otherwise it is drawn dashed.
    pub is_committed: bool,
}

/// From one time on, a node holds a client's value, or none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ValueChange {
    pub node: NodeId,
    pub at: SimTime,
    pub client: Option<ClientId>,
    pub is_committed: bool,
}

/// What the page says above the stage.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Headline {
    /// One sentence of at most 48 characters.
    pub text: String,
    /// The line under it.
    pub detail: String,
    /// Whether it reports a violated guarantee.
    pub is_violation: bool,
}

impl<P: FamilyView> ProtocolView for P {
    fn node_frames(world: &World<Self>, seen_by: SeenBy) -> Vec<NodeFrame> {
        world.nodes().map(|(id, slot)| node_frame(world, id, slot, seen_by)).collect()
    }

    fn inspect_node(scene: &InspectContext<'_, Self>, node: NodeId) -> Option<InspectorPage> {
        let slot = scene.world.node(node)?;
        let mut page =
            InspectorPage::new(format!("{node}, {}", slot.process().map_or("down".to_owned(), P::role_label)));
        let mut state = InspectorSection::new("State");
        state.add_text("process", machine::describe_status(slot.status()));
        slot.process().into_iter().flat_map(P::details).for_each(|(name, value)| state.add_text(name, value));
        page.add_section(state);
        let timers: Vec<TimerId> = P::TIMERS.iter().map(|(timer, _)| *timer).collect();
        page.add_section(machine::timers_section(scene, slot, &timers));
        page.add_section(machine::clocks_section(slot, scene.now));
        page.add_section(machine::recent_events_section(scene, node));
        Some(page)
    }

    fn partition_rules(_: &World<Self>) -> AvailabilityRule {
        AvailabilityRule::Unknown
    }

    fn write_quorum(_: &World<Self>, _: NodeId) -> Option<WriteQuorum> {
        None
    }

    fn tag(message: &Self::Message) -> Option<MessageTag> {
        <P as FamilyView>::tag(message)
    }

    fn disc(world: &World<Self>, node: NodeId, key: &Key, is_observer: bool) -> Option<NodeValue> {
        <P as FamilyView>::disc(world, node, key, is_observer)
    }

    fn diagram(world: &World<Self>, is_observer: bool) -> Option<Diagram> {
        <P as FamilyView>::diagram(world, is_observer)
    }

    fn headline(world: &World<Self>) -> Option<Headline> {
        <P as FamilyView>::headline(world)
    }
}

fn node_frame<P: FamilyView>(world: &World<P>, id: NodeId, slot: &NodeSlot<P>, seen_by: SeenBy) -> NodeFrame {
    if !seen_by.can_see(id.into()) {
        let unknown = blank_frame(id, DisplayRole::Unknown, String::new(), format!("{id}, nothing known"));
        return NodeFrame { is_hidden: true, ..unknown };
    }
    let Some(process) = slot.process() else { return down_frame(world, id, seen_by) };
    let (seen, label, clock) = (process.observe(), process.role_label(), visible_skew(world, id, seen_by));
    let role = match seen.role {
        Role::Leader => DisplayRole::Leader,
        Role::Candidate => DisplayRole::Candidate,
        Role::Follower => DisplayRole::Follower,
        Role::Learner => DisplayRole::Learner,
        Role::Replica => DisplayRole::Replica,
    };
    let name = format!("{id}, {label}{}", cut_links_suffix(world, id, seen_by));
    NodeFrame {
        has_named_role: label != seen.role.word(),
        term: (seen.epoch > 0).then_some(seen.epoch),
        is_paused: slot.status() == NodeStatus::Paused,
        is_slow: is_slow(slot),
        clock_skew: clock,
        anomalies: machine_anomalies(slot, clock),
        ..blank_frame(id, role, label, name)
    }
}

impl<P: FamilyView> Vocabulary for P {
    fn timer_name(timer: TimerId) -> &'static str {
        P::TIMERS.iter().find(|(id, _)| *id == timer).map_or("timer", |(_, name)| name)
    }

    fn is_routine_timer(_: TimerId) -> bool {
        false
    }

    fn describe_wait(_: WaitId) -> String {
        "replies".to_owned()
    }
}

impl<P: FamilyView> Indexable for P {
    const IS_WRITE_ONCE: bool = <P as FamilyNode>::IS_WRITE_ONCE;

    fn summarize_message(message: &Self::Message) -> MessageSummary {
        let content = if P::is_heartbeat(message) { MessageContent::Routine } else { MessageContent::Other };
        MessageSummary { kind: MessageKind::Other, term: None, content }
    }

    fn summarize_note(_: &Self::Note) -> NoteSummary {
        NoteSummary::Other
    }

    fn needs_majority(_: &Self::Config) -> bool {
        false
    }

    fn classify_wait(wait: WaitId) -> WaitFor {
        WaitFor::Replicas(wait.kind, wait.number)
    }

    fn value_changes(world: &World<Self>) -> Option<Vec<ValueChange>> {
        Some(<P as FamilyView>::value_changes(world))
    }
}
