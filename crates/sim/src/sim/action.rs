//! Everything that a user can do to a run. [`Command`] is part of the released library and can't grow, so later kinds of
//! intervention are variants of [`Extra`].

mod encoding;

use serde::{Deserialize, Serialize};

use super::command::{Command, CommandError, LinkSpec};
use crate::base::{Endpoint, NodeId};
use crate::protocol::{Edit, TimerKind};

/// An intervention in a run. A command is encoded exactly as it is on its own, so older links stay valid.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    Command(Command),
    Extra(Extra),
}

/// An intervention that isn't a [`Command`]. It has no trace record of its own, but its effects do. Variants are encoded by
/// position, so add new ones at the end.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Extra {
    /// Holds a link's messages, including those in flight. Turning it off delivers them in the order in which they were sent.
    Hold { link: LinkSpec, on: bool },
    /// The same for all links between nodes. Turning it off also releases the clients' links.
    HoldAll(bool),
    /// Lets a held message arrive, as the next event.
    Deliver(HeldMessage),
    /// Loses a held message.
    Drop(HeldMessage),
    /// Lets all held messages arrive in the order in which they were sent. The links go on holding new ones.
    DeliverAll,
    /// A fault or a changed setting in a run under load, packed by the crate that defines those.
    UnderLoad(Vec<u8>),
    /// Changes a space-time diagram. A world only takes it before its first event.
    Draw(Edit),
    /// Copies a held message. The link holds the copy too, as its newest.
    Duplicate(HeldMessage),
    /// Lets a node's timer expire, as the next event.
    FireTimer { node: NodeId, timer: TimerKind },
    /// Keeps a node from starting with the others, until a [`Command::Restart`] starts it. Only a scenario can say this.
    StartLate(NodeId),
}

/// Names a held message by its place on its link. Record ids wouldn't do, because they change when a run is replayed with
/// other settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HeldMessage {
    pub from: Endpoint,
    pub to: Endpoint,
    /// How many older messages the link holds in this direction.
    pub older: u32,
}

/// Why an action is rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ActionError {
    #[error(transparent)]
    Command(#[from] CommandError),
    #[error("the link from {} to {} holds no message number {}", .0.from, .0.to, u64::from(.0.older) + 1)]
    NotHeld(HeldMessage),
    #[error("this action belongs to a run under load")]
    NotUnderLoad,
    #[error("this run under load has no such action, or would be beyond its limits with it")]
    InvalidUnderLoad,
    #[error("{0}")]
    CannotDraw(&'static str),
    #[error("a client’s request is sent over a connection, which delivers it at most once")]
    DuplicateRequest,
    #[error("{} has no {} timer running", .0, .1.word())]
    NoTimer(NodeId, TimerKind),
    #[error("{0} has promised not to replace the leader yet, and a lease may rely on that")]
    PromisedToWait(NodeId),
    #[error("{0} has already started")]
    AlreadyStarted(NodeId),
}

impl ActionError {
    /// Whether the action depends on a message or a timer that another run of the same cluster may have.
    #[must_use]
    pub fn depends_on_the_moment(self) -> bool {
        matches!(self, Self::NotHeld(_) | Self::DuplicateRequest | Self::NoTimer(..) | Self::PromisedToWait(_))
    }
}

impl Action {
    /// The command, if this is one.
    #[must_use]
    pub fn command(&self) -> Option<&Command> {
        match self {
            Self::Command(command) => Some(command),
            Self::Extra(_) => None,
        }
    }

    /// Whether it changes a space-time diagram.
    #[must_use]
    pub fn is_edit(&self) -> bool {
        matches!(self, Self::Extra(Extra::Draw(_)))
    }

    /// Whether it is a request to one store. All other actions affect what several stores can share.
    #[must_use]
    pub fn is_store_request(&self) -> bool {
        self.command().is_some_and(Command::is_store_request)
    }

    /// Checks that everything it names exists, given the number of nodes and clients.
    ///
    /// # Errors
    /// The first problem that is found.
    pub fn check(&self, nodes: u8, clients: u8) -> Result<(), CommandError> {
        match self {
            Self::Command(command) => command.check(nodes, clients),
            Self::Extra(extra) => extra.check(nodes, clients),
        }
    }
}

impl Extra {
    /// Checks that the link or node that it names exists, given the number of nodes and clients.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn check(&self, nodes: u8, clients: u8) -> Result<(), CommandError> {
        let link = match *self {
            Self::Hold { link, .. } => link,
            Self::Deliver(it) | Self::Drop(it) | Self::Duplicate(it) => LinkSpec::one_way(it.from, it.to),
            Self::FireTimer { node, .. } | Self::StartLate(node) => {
                return Command::Restart(node).check(nodes, clients);
            }
            Self::HoldAll(_) | Self::DeliverAll | Self::UnderLoad(_) | Self::Draw(_) => return Ok(()),
        };
        Command::Cut(link).check(nodes, clients)
    }

    /// Whether it lets held messages arrive.
    #[must_use]
    pub fn delivers(&self) -> bool {
        matches!(self, Self::Deliver(_) | Self::DeliverAll | Self::Hold { on: false, .. } | Self::HoldAll(false))
    }
}

impl From<Command> for Action {
    fn from(command: Command) -> Self {
        Self::Command(command)
    }
}

impl From<&Command> for Action {
    fn from(command: &Command) -> Self {
        Self::Command(command.clone())
    }
}

impl From<Extra> for Action {
    fn from(extra: Extra) -> Self {
        Self::Extra(extra)
    }
}

impl From<&Self> for Action {
    fn from(action: &Self) -> Self {
        action.clone()
    }
}

impl PartialEq<Command> for Action {
    fn eq(&self, command: &Command) -> bool {
        self.command() == Some(command)
    }
}
