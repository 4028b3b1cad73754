//! The changes that the CP | AP | PACELC switch and the Setup tab make to a run. Each replays the same clients and faults
//! on a changed cluster, and adjusts whatever else must follow for the result to be valid.

mod cap;
mod choices;
mod classes;
mod load;
mod members;
mod menu;
mod rhythm;
mod systems;

pub use cap::{BrokenAssumption, Cap, Mode, cap, switch_position};
pub use choices::{Controls, Protocol, Setup, describe_counter, was_rejected_by_follower};
pub use classes::{can_compare_with, contrasting_class, least_nodes};
pub use load::{LOADS, load_of};
pub use menu::{MenuEntry, protocol_groups};
pub use rhythm::Rhythm;
pub(crate) use systems::resize_system;

use netsplit_sim::protocol::Update;
use std::sync::Arc;

use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_session::lesson::{KnownSystem, Scenario, ScenarioError};
use netsplit_session::session::Session;
use netsplit_sim::base::{ClientId, Moment, NodeId, SimTime};
use netsplit_sim::protocol::Class;
use netsplit_sim::sim::{Action, Command, Extra, LinkPatch, LinkSpec};

use crate::settings::{Rerun, prepare_rerun_with, reassign_cut_off_clients};

/// One change to the cluster or its protocol. A change that doesn't apply to the running protocol does nothing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    Mode(Mode),
    /// A typical protocol and settings of this PACELC class.
    Class(Class),
    Protocol(Protocol),
    Database(Box<KnownSystem>),
    Nodes(u8),
    /// Keeps a node from starting with the others. The user then starts it.
    StartLate(NodeId),
    AddClient,
    RemoveClient(ClientId),
    /// One of [`LOADS`], or the clients' own pace.
    Load(Option<u8>),
    /// Whether a Raft leader steps down when it loses its quorum.
    CheckQuorum(bool),
    /// Makes Raft's followers forward requests to the leader instead of rejecting them.
    ForwardRequests,
    /// Whether a primary stops when its lease expires.
    Fencing(bool),
    /// Whether a primary waits until a majority has a write.
    Synchronous(bool),
    /// R and W are lowered to N if they exceed it.
    Quorums {
        n: u8,
        r: u8,
        w: u8,
    },
    Conflicts(Conflicts),
}

/// A run while it is being changed.
struct Draft<'a> {
    scenario: Scenario,
    /// The user's interventions.
    commands: Vec<(Moment, Action)>,
    cursor: SimTime,
    /// Every version of the scenario so far, the current one last.
    versions: Vec<&'a Scenario>,
}

/// Prepares the replay of a run with one change. `earlier` holds the scenarios that earlier changes replaced, oldest
/// first, so that switching back restores their settings.
///
/// # Errors
/// If the changed scenario can't run.
pub fn prepare_change(
    session: &Session,
    change: &Change,
    earlier: &[Arc<Scenario>],
) -> Result<Rerun, Vec<ScenarioError>> {
    let before = session.scenario();
    let mut draft = Draft {
        scenario: before.clone(),
        commands: session.active_branch().commands().to_vec(),
        cursor: session.now().time,
        versions: earlier.iter().map(Arc::as_ref).filter(|it| it.id == before.id).chain([before]).collect(),
    };
    match change {
        Change::Mode(mode) => draft.set_mode(*mode),
        Change::Class(class) => draft.set_class(*class),
        Change::Protocol(protocol) => draft.set_protocol(*protocol),
        Change::Database(known) => draft.set_database(known),
        Change::Nodes(nodes) => draft.set_nodes(*nodes),
        Change::StartLate(node) => draft.start_late(*node),
        Change::AddClient => draft.add_client(),
        Change::RemoveClient(client) => draft.remove_client(*client),
        Change::Load(rate) => draft.set_load(*rate),
        Change::Conflicts(Conflicts::Counter) if !only_adds(session) => {}
        setting => systems::apply_setting(&mut draft.scenario, setting),
    }
    // New nodes and clients join the load.
    if let Some(rate) = load_of(before).filter(|_| !matches!(change, Change::Load(_))) {
        draft.set_load(Some(rate));
    }
    if draft.scenario.system.name() != before.system.name() || draft.scenario.world.nodes != before.world.nodes {
        reassign_cut_off_clients(&mut draft.scenario, &draft.commands);
    }

    match change {
        Change::Database(_) => draft.wait_for_first_election(),
        Change::Mode(Mode::Pacelc) | Change::Class(_) => draft.rewind_to_latest_round(session),
        _ => {}
    }
    prepare_rerun_with(session, draft.scenario, &draft.commands, draft.cursor)
}

/// Whether all that a run's clients do to the data is add to it, so that a counter CRDT can serve the same requests.
#[must_use]
pub fn only_adds(session: &Session) -> bool {
    let (scenario, given) = (session.scenario(), session.active_branch().commands());
    let mixes =
        scenario.world.clients.iter().filter_map(|client| client.workload.as_ref()).map(|it| match &it.errand[..] {
            [] => it.mix.write + it.mix.cas + it.mix.append == 0,
            errand => errand.iter().all(|action| is_add_or_read(&action.operation.update)),
        });
    let commands =
        scenario.world.schedule.iter().map(|(_, it)| it).chain(given.iter().filter_map(|(_, it)| it.command()));
    let mut requests =
        commands.filter_map(|it| if let Command::Invoke { operation, .. } = it { Some(operation) } else { None });
    scenario.counter.is_some() || mixes.into_iter().all(|it| it) && requests.all(|it| is_add_or_read(&it.update))
}

fn is_add_or_read(update: &Update) -> bool {
    update.is_read() || matches!(update, Update::Add(_))
}

impl Draft<'_> {
    /// Edits every command, whether scheduled or given by the user, and drops those for which `edit` returns false.
    fn edit_commands(&mut self, edit: &mut dyn FnMut(&mut SimTime, &mut Command) -> bool) {
        self.scenario.world.schedule.retain_mut(|(time, command)| edit(time, command));
        self.scenario.extras.retain_mut(|(time, extra)| edit_extra(time, extra, edit));
        self.commands.retain_mut(|(moment, action)| match action {
            Action::Command(command) => edit(&mut moment.time, command),
            Action::Extra(extra) => edit_extra(&mut moment.time, extra, edit),
        });
    }
}

/// Moves and renumbers an action on held messages as `edit` would a command for the same link.
fn edit_extra(time: &mut SimTime, extra: &mut Extra, edit: &mut dyn FnMut(&mut SimTime, &mut Command) -> bool) -> bool {
    let (from, to) = match extra {
        Extra::Hold { link, .. } => (&mut link.from, &mut link.to),
        Extra::Deliver(it) | Extra::Drop(it) | Extra::Duplicate(it) => (&mut it.from, &mut it.to),
        Extra::Draw(_) | Extra::StartLate(_) => return true,
        Extra::FireTimer { node, .. } => return edit(time, &mut Command::Resume(*node)),
        Extra::HoldAll(_) | Extra::DeliverAll | Extra::UnderLoad(_) => return edit(time, &mut Command::HealAll),
    };
    let mut alike = Command::SetLink { wire: LinkSpec::one_way(*from, *to), patch: LinkPatch::default() };
    let is_kept = edit(time, &mut alike);
    if let Command::SetLink { wire, .. } = alike {
        (*from, *to) = (wire.from, wire.to);
    }
    is_kept
}
