//! What people can do to a run by hand: which tool leads to which command, and which operations the page offers. The page keeps to it,
//! and so does the proof that a learner can reach a goal.

use netsplit_sim::protocol::{Element, Key, Operation, Order, Update, Value};
use netsplit_sim::sim::Command;

use super::scenario::Scenario;
use super::step::Tool;

/// A small app for the keys of some names, with operations of its own.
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

    /// Whether the app has a control for this.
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

/// The key of a command in files.
#[must_use]
pub fn word(command: &Command) -> &'static str {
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
            Order::Transfer { .. } => "transfer",
            Order::AddServer(_) => "add_server",
            Order::AddLearner(_) => "add_learner",
            Order::RemoveServer(_) => "remove_server",
        },
    }
}

/// The tools of which each can send a command by itself.
#[must_use]
pub fn tools_for(command: &Command) -> &'static [Tool] {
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

/// The tools that come to the same, some of them in several moves: a split is many cut links.
#[must_use]
pub fn ways_to(command: &Command) -> &'static [Tool] {
    match command {
        Command::Partition { .. } => &[Tool::Partition, Tool::Knife, Tool::Links],
        Command::Isolate(_) => &[Tool::Isolate, Tool::Partition, Tool::Knife, Tool::Links],
        Command::CutMany(_) => &[Tool::Knife, Tool::Links],
        Command::HealMany(_) => &[Tool::Heal, Tool::Links, Tool::Isolate],
        Command::HealAll => &[Tool::Heal, Tool::Links],
        one => tools_for(one),
    }
}

/// Whether one of the tools can send a command.
#[must_use]
pub fn permits(tools: &[Tool], command: &Command) -> bool {
    tools_for(command).iter().any(|tool| tools.contains(tool))
}

/// The key that people's requests are about: the first in the scenario's data, or `x` if there is none.
#[must_use]
pub fn own_key(scenario: &Scenario) -> Key {
    scenario.world.data.first().map_or_else(|| Key::from("x"), |(key, _)| key.clone())
}

/// What people write: 101 plus the number of operations so far, so that their writes have different values. Workloads count on their
/// own, and may write the same value.
#[must_use]
pub fn own_value(asked: u64) -> Value {
    Value::Int(101 + asked as i64)
}

/// The operation nearest to this one that a client can be made to do by hand, after so many operations; `None` if there is none.
/// `has_conflict` says whether the client has read conflicting versions, one of which it may write.
#[must_use]
pub fn by_hand(wanted: &Operation, scenario: &Scenario, asked: u64, has_conflict: bool) -> Option<Operation> {
    let app = AppKind::of(&wanted.key).filter(|_| !scenario.system.has_text_at(&wanted.key));
    let is_own = wanted.key == own_key(scenario);
    match &wanted.update {
        update if app.is_some_and(|app| app.offers(update)) => Some(wanted.clone()),
        Update::Write(_) if has_conflict => Some(wanted.clone()),
        Update::Write(_) if is_own => {
            Some(Operation { key: wanted.key.clone(), update: Update::Write(own_value(asked)) })
        }
        update if is_own && update.is_read() => Some(wanted.clone()),
        _ => None,
    }
}
