//! A run with other settings: the same seed, workload and commands, up to the same moment. Commands that name a node which
//! no longer exists are left out, and listed.

use netsplit_session::lesson::{Scenario, ScenarioError};
use netsplit_session::session::{RunRecord, ScenarioRef, Session};
use netsplit_sim::base::{Moment, NodeId, NodeSet, SimTime};
use netsplit_sim::protocol::{AdminCommand, Update};
use netsplit_sim::sim::{Action, Command, Contact};
use netsplit_view::text::describe::{Names, count, describe_command, describe_intervention};

use super::diagram::fit_diagram;

/// Appended to the title of a scenario whose protocol or settings were changed. It is part of the format of links and
/// saved runs, which have no other record of the change, so it must not be reworded.
const CHANGED_SUFFIX: &str = " (changed)";

/// Whether the scenario's protocol or protocol settings differ from its author's.
pub(crate) fn is_changed(scenario: &Scenario) -> bool {
    scenario.title.ends_with(CHANGED_SUFFIX)
}

/// Everything needed to replay a run with changed settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rerun {
    /// The scenario, without what no longer fits into it.
    pub scenario: Scenario,
    /// The commands, each at its time.
    pub record: RunRecord,
    /// The time to which the cursor goes.
    pub cursor_time: SimTime,
    /// Descriptions of the commands that no longer apply.
    pub dropped_commands: Vec<String>,
}

/// Prepares a replay of the session's commands on another scenario.
///
/// # Errors
/// If that scenario is invalid.
pub fn prepare_rerun(session: &Session, scenario: Scenario) -> Result<Rerun, Vec<ScenarioError>> {
    prepare_rerun_with(session, scenario, session.active_branch().commands(), session.now().time)
}

/// Prepares a replay of the commands `given`, in place of the session's, with the cursor at `now`.
pub(crate) fn prepare_rerun_with(
    session: &Session,
    mut scenario: Scenario,
    given: &[(Moment, Action)],
    now: SimTime,
) -> Result<Rerun, Vec<ScenarioError>> {
    let mut given = given.to_vec();
    follow_contact_nodes(session.scenario(), &mut scenario, &mut given);
    let (mut scenario, mut left_out) = drop_inapplicable(scenario);
    let gone = fit_diagram(session, &mut scenario, &mut given) as u64;
    left_out.extend((gone > 0).then(|| format!("{} of the diagram", count(gone, "event", "events"))));
    // A title such as "Like Cassandra" no longer describes the changed system.
    if scenario.system != session.scenario().system && !is_changed(&scenario) {
        scenario.title += CHANGED_SUFFIX;
    }
    let problems = scenario.problems();
    if !problems.is_empty() {
        return Err(problems);
    }
    let clients = scenario.world.clients.len() as u8;
    let mut nodes = scenario.world.nodes;
    let mut scheduled = scenario.world.schedule.iter().peekable();
    let mut commands = Vec::new();
    for (moment, it) in &given {
        while scheduled.next_if(|(at, _)| *at <= moment.time).is_some_and(|(_, it)| adds_node(it)) {
            nodes += 1;
        }
        // The only write to a counter is a client's merge of siblings, which belongs to the run in which it read them.
        let is_write = matches!(it.command(), Some(Command::Invoke { operation, .. }) if matches!(operation.update, Update::Write(_)));
        if is_write && scenario.counter.is_some() {
            continue;
        }
        let changes_members = *it == Command::AddNode
            || matches!(it.command(), Some(Command::Order { order, .. }) if !matches!(order, AdminCommand::Transfer { .. }));
        if it.check(nodes, clients).is_err() || changes_members && !scenario.system.changes_members() {
            left_out.push(describe_intervention(it, &Names::new(&scenario.world)));
            continue;
        }
        nodes += u8::from(*it == Command::AddNode);
        // Other settings produce other events, so only the time carries over.
        commands.push((Moment { time: moment.time, events: u64::MAX }, it.clone()));
    }
    let last = commands.last().map_or(now, |(moment, _)| moment.time.max(now));
    let record = RunRecord {
        engine: netsplit_session::VERSION.to_owned(),
        scenario: ScenarioRef::Inline(Box::new(scenario.clone())),
        seed: session.seed(),
        applied: commands.len() as u32,
        commands,
        at: Moment { time: last, events: u64::MAX },
        hash: 0,
        stores: Vec::new(),
    };
    Ok(Rerun { scenario, record, cursor_time: now, dropped_commands: left_out })
}

/// Where only some nodes serve clients, as Paxos's proposers do, other settings may give that role to other nodes. A client or
/// a request that went to the second of them then goes to the second of the new ones.
fn follow_contact_nodes(before: &Scenario, after: &mut Scenario, given: &mut [(Moment, Action)]) {
    let [old, new] = [before, after].map(|it| it.system.contact_nodes(it.world.nodes));
    if before.system.name() != after.system.name() || new == NodeSet::first(after.world.nodes) || new.is_empty() {
        return;
    }
    let successor = |node: NodeId| new.iter().nth(old.iter().position(|other| other == node)? % new.len());
    for client in &mut after.world.clients {
        // Resizing may have moved it already, without regard to roles.
        let earlier = before.world.clients.iter().find(|it| it.name == client.name).map(|it| it.contact);
        if let Some(Contact::Pinned(from) | Contact::Near(from) | Contact::ReadsNear(from)) = earlier
            && let Contact::Pinned(node) | Contact::Near(node) | Contact::ReadsNear(node) = &mut client.contact
        {
            *node = successor(from).unwrap_or(*node);
        }
    }
    let by_user = given.iter_mut().filter_map(|(_, it)| if let Action::Command(it) = it { Some(it) } else { None });
    for command in after.world.schedule.iter_mut().map(|(_, it)| it).chain(by_user) {
        if let Command::Invoke { contact: Some(node), .. } = command {
            *node = successor(*node).unwrap_or(*node);
        }
    }
}

fn adds_node(command: &Command) -> bool {
    matches!(command, Command::AddNode)
}

/// Removes whatever refers to nodes that don't exist, as well as the scenario's claims (assertions about the run) and
/// its prediction question, which assume the author's settings. Also returns descriptions of the removed commands.
fn drop_inapplicable(mut scenario: Scenario) -> (Scenario, Vec<String>) {
    let (nodes, clients) = (scenario.world.nodes, scenario.world.clients.len() as u8);
    scenario.extras.retain(|(_, extra)| extra.check(nodes, clients).is_ok());
    scenario.claims.clear();
    scenario.story.bet = None;
    let mut left_out = Vec::new();
    let clients = scenario.world.clients.len() as u8;
    let mut nodes = scenario.world.nodes;
    let mut schedule = std::mem::take(&mut scenario.world.schedule);
    netsplit_sim::base::sort_by_key(&mut schedule, |(time, _)| *time);
    for (time, it) in schedule {
        if it.check(nodes, clients).is_ok() {
            nodes = nodes.saturating_add(u8::from(adds_node(&it)));
            scenario.world.schedule.push((time, it));
        } else {
            left_out.push(describe_command(&it, &Names::new(&scenario.world)));
        }
    }
    let nodes = scenario.world.nodes;
    scenario.world.network.rules.retain(|rule| {
        let patch = Command::SetLink { wire: rule.wire, patch: rule.patch.clone() };
        patch.check(nodes, clients).is_ok()
    });
    (scenario, left_out)
}
