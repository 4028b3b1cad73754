//! What a user can do to a run manually: which tool sends which command, and which operations the page offers. Both the
//! page and the proof that a learner can reach a goal follow these rules.

use netsplit_sim::base::{SimDuration, SimTime};
use netsplit_sim::protocol::{AdminCommand, Edit, Element, Key, Operation, Update, Value};
use netsplit_sim::sim::{Action, Command, Extra};

use super::scenario::Scenario;
use super::step::Tool;
use crate::session::AnyWorld;

/// A small demo app with its own operations, selected by the name of a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AppKind {
    /// A shopping cart: the key `cart`.
    Cart,
    /// A wiki page, which any client may overwrite: the key `page` or `wiki`.
    Page,
    /// A like counter: the key `likes`.
    Likes,
    /// Posts, newest first: the key `feed`.
    Feed,
}

impl AppKind {
    /// The app for a key, if the key has the name of one.
    #[must_use]
    pub fn of(key: &Key) -> Option<Self> {
        match key.name().as_ref() {
            "cart" => Some(Self::Cart),
            "page" | "wiki" => Some(Self::Page),
            "likes" => Some(Self::Likes),
            "feed" => Some(Self::Feed),
            _ => None,
        }
    }

    /// The name shown to users.
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Self::Cart => "cart",
            Self::Page => "page",
            Self::Likes => "likes",
            Self::Feed => "feed",
        }
    }

    /// Whether the app has a control for this update.
    fn offers(self, update: &Update) -> bool {
        matches!(
            (self, update),
            (_, Update::Read)
                | (Self::Cart, Update::Include(Element::Text(_)) | Update::Exclude(_))
                | (Self::Page, Update::Write(Value::Text(_)))
                | (Self::Likes, Update::Add(1))
                | (Self::Feed, Update::Append(Element::Text(_)))
        )
    }
}

/// How much time passes after a user or a script has delivered held messages, so that the receivers can write to their disks
/// and reply.
pub const HANDLING_TIME: SimDuration = SimDuration::from_millis(20);

/// The time at which the nodes have handled a user's action, which has just been applied. A paused run goes on until then while
/// the user plays the network, or else nothing would seem to happen. `None` for an action whose effect shows at once.
#[must_use]
pub fn handled_at(action: &Action, cluster: &dyn AnyWorld) -> Option<SimTime> {
    let (now, is_holding) = (cluster.now().time, !cluster.held_links().is_empty());
    let arrives_at = match action {
        Action::Extra(extra) if extra.delivers() => now,
        Action::Extra(Extra::FireTimer { .. }) => now,
        Action::Command(Command::Restart(_) | Command::Resume(_)) if is_holding => now,
        Action::Command(Command::Invoke { client, .. }) if is_holding => {
            let requests = cluster.flights().into_iter().filter(|it| it.from == (*client).into() && it.sent_at == now);
            requests.map(|request| request.arrives_at).max().unwrap_or(now)
        }
        _ => return None,
    };
    Some(arrives_at + HANDLING_TIME)
}

/// The keyword for an action in scenario and lesson files.
#[must_use]
pub fn action_keyword(action: &Action) -> &'static str {
    match action {
        Action::Command(command) => command_keyword(command),
        Action::Extra(Extra::Hold { on: true, .. }) => "hold",
        Action::Extra(Extra::Hold { on: false, .. }) => "release",
        Action::Extra(Extra::HoldAll(true)) => "hold_all",
        Action::Extra(Extra::HoldAll(false)) => "release_all",
        Action::Extra(Extra::Deliver(_)) => "deliver",
        Action::Extra(Extra::Drop(_)) => "drop",
        Action::Extra(Extra::DeliverAll) => "deliver_all",
        Action::Extra(Extra::UnderLoad(_)) => "set",
        Action::Extra(Extra::Draw(Edit::Add { .. })) => "draw",
        Action::Extra(Extra::Draw(Edit::Move { .. })) => "move_event",
        Action::Extra(Extra::Draw(Edit::Remove(_))) => "remove_event",
        Action::Extra(Extra::Draw(Edit::Arrive(..))) => "arrive",
        Action::Extra(Extra::Draw(Edit::Lose(_))) => "lose",
        Action::Extra(Extra::Draw(Edit::Name(..))) => "name_event",
        Action::Extra(Extra::Draw(Edit::Amount { .. })) => "set_amount",
        Action::Extra(Extra::Draw(Edit::Cut(..))) => "cut_line",
        Action::Extra(Extra::Draw(Edit::RemoveCut)) => "remove_cut",
        Action::Extra(Extra::Duplicate(_)) => "duplicate",
        Action::Extra(Extra::FireTimer { .. }) => "fire_timer",
        Action::Extra(Extra::StartLate(_)) => "late",
    }
}

fn command_keyword(command: &Command) -> &'static str {
    match command {
        Command::Cut(_) => "cut",
        Command::CutMany(_) => "cut_many",
        Command::Heal(_) => "heal",
        Command::HealMany(_) => "heal_many",
        Command::HealAll => "heal_all",
        Command::Partition { .. } => "partition",
        Command::Isolate(_) => "isolate",
        Command::SetLink { .. } => "set_link",
        Command::Flap { .. } => "flap",
        Command::Move { .. } => "move",
        Command::Crash { .. } => "crash",
        Command::Restart(_) => "restart",
        Command::Wipe(_) => "wipe",
        Command::Pause(_) => "pause",
        Command::Resume(_) => "resume",
        Command::Sleep { stops_clock: false, .. } => "sleep",
        Command::Sleep { stops_clock: true, .. } => "suspend",
        Command::Wake(_) => "wake",
        Command::AddNode => "add_node",
        Command::SetService { .. } => "set_service",
        Command::SetSync { .. } => "set_sync",
        Command::SetLying { flush_after: Some(_), .. } => "lying_disk",
        Command::SetLying { flush_after: None, .. } => "honest_disk",
        Command::SetDrift { .. } => "drift",
        Command::StepWall { .. } => "step_wall",
        Command::Invoke { .. } => "invoke",
        Command::Type { .. } => "type",
        Command::SetWorkload { on: true, .. } => "start_workload",
        Command::SetWorkload { on: false, .. } => "stop_workload",
        Command::Order { node: Some(_), .. } => "order",
        Command::Order { order, .. } => match order {
            AdminCommand::Transfer { .. } => "transfer",
            AdminCommand::AddServer(_) => "add_server",
            AdminCommand::AddLearner(_) => "add_learner",
            AdminCommand::RemoveServer(_) => "remove_server",
        },
    }
}

/// The page's tools, such as the one that cuts links, with which a user can send this command directly.
#[must_use]
pub fn tools_for(action: &Action) -> &'static [Tool] {
    let command = match action {
        Action::Command(command) => command,
        Action::Extra(Extra::UnderLoad(_)) => return &[Tool::Settings],
        Action::Extra(Extra::StartLate(_)) => return &[],
        Action::Extra(_) => return &[Tool::Messages],
    };
    match command {
        Command::Cut(_) => &[Tool::Links, Tool::Knife],
        Command::CutMany(_) => &[Tool::Knife],
        Command::Heal(_) => &[Tool::Links, Tool::Heal, Tool::Isolate],
        Command::HealMany(_) => &[Tool::Heal, Tool::Isolate],
        Command::HealAll => &[Tool::Heal],
        Command::Partition { .. } => &[Tool::Partition],
        Command::Isolate(_) => &[Tool::Isolate],
        Command::SetLink { .. } | Command::Flap { .. } | Command::Move { .. } => &[Tool::LinkSettings],
        Command::Crash { .. } => &[Tool::Crash],
        // With the crash tool, a second click restarts the process.
        Command::Restart(_) => &[Tool::Restart, Tool::Crash],
        Command::Pause(_) | Command::Resume(_) | Command::Sleep { .. } | Command::Wake(_) => &[Tool::Pause],
        Command::Invoke { operation, .. } if operation.update.is_read() => &[Tool::Read],
        Command::Invoke { .. } | Command::SetWorkload { .. } | Command::Type { .. } => &[Tool::Write],
        Command::AddNode => &[Tool::Nodes],
        Command::Wipe(_)
        | Command::SetService { .. }
        | Command::SetSync { .. }
        | Command::SetLying { .. }
        | Command::SetDrift { .. }
        | Command::StepWall { .. }
        | Command::Order { .. } => &[],
    }
}

/// The tools that can achieve the same effect as this command, possibly in several actions. For example, a partition
/// can be made by cutting many links.
#[must_use]
pub fn equivalent_tools(action: &Action) -> &'static [Tool] {
    let Action::Command(command) = action else { return tools_for(action) };
    match command {
        Command::Partition { .. } => &[Tool::Partition, Tool::Knife, Tool::Links],
        Command::Isolate(_) => &[Tool::Isolate, Tool::Partition, Tool::Knife, Tool::Links],
        Command::CutMany(_) => &[Tool::Knife, Tool::Links],
        Command::HealMany(_) => &[Tool::Heal, Tool::Links, Tool::Isolate],
        Command::HealAll => &[Tool::Heal, Tool::Links],
        _ => tools_for(action),
    }
}

/// Whether a user who may use only these tools of the page can send a command.
#[must_use]
pub fn permits(tools: &[Tool], action: &Action) -> bool {
    tools_for(action).iter().any(|tool| tools.contains(tool))
}

/// The key that a user's manual reads and writes use: the first in the scenario's data, or `x` if there is none.
#[must_use]
pub fn manual_key(scenario: &Scenario) -> Key {
    scenario.world.data.first().map_or_else(|| Key::from("x"), |(key, _)| key.clone())
}

/// The value of a manual write: 101 plus the number of operations so far, so that manual writes differ from each other.
/// Workloads count separately, and may write the same value.
#[must_use]
pub fn manual_value(asked: u64) -> Value {
    Value::Int(101 + asked as i64)
}

/// The closest operation to `wanted` that the page lets a user invoke, after `asked` operations so far, or `None` if
/// there is none. `has_conflict` says whether the client has read conflicting versions, in which case it may write one
/// of them.
#[must_use]
pub fn closest_manual_operation(
    wanted: &Operation,
    scenario: &Scenario,
    asked: u64,
    has_conflict: bool,
) -> Option<Operation> {
    let app = AppKind::of(&wanted.key).filter(|_| !scenario.system.has_text_at(&wanted.key));
    let is_own = wanted.key == manual_key(scenario);
    match &wanted.update {
        update if app.is_some_and(|app| app.offers(update)) => Some(wanted.clone()),
        Update::CompareAndSet { expect: None, .. } if is_own && scenario.system.capabilities().is_write_once() => {
            Some(wanted.clone())
        }
        Update::Write(_) if has_conflict => Some(wanted.clone()),
        Update::Write(_) if is_own => {
            Some(Operation { key: wanted.key.clone(), update: Update::Write(manual_value(asked)) })
        }
        update if is_own && update.is_read() => Some(wanted.clone()),
        _ => None,
    }
}
