//! Letters lost with a server's erased disk. Where letters count only once a majority stores them, those typed at a server
//! and not yet stored exist nowhere else. They are shown once more, until a user types there again.

use netsplit_protocols::raft::node::Raft;
use netsplit_session::session::{Cluster, Session};
use netsplit_sim::base::NodeId;
use netsplit_sim::data::{Edit, TextChange};
use netsplit_sim::protocol::Key;
use netsplit_sim::sim::Command;

/// The changes that a server still had to get stored by a majority when its disk was erased.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Erased {
    node: NodeId,
    key: Key,
    changes: Vec<TextChange>,
}

/// At most this many lost letters are shown.
const SHOWN: usize = 40;

impl Erased {
    /// The index of the command that last erased the server's disk, if nobody has typed there since.
    #[must_use]
    pub fn since(session: &Session, node: NodeId) -> Option<usize> {
        let commands = &session.active_branch().commands()[..session.applied()];
        let concerns = |command: &Command| match command {
            Command::Wipe(wiped) => *wiped == node,
            Command::Type { node: at, .. } => *at == node,
            _ => false,
        };
        let last = commands.iter().rposition(|(_, command)| concerns(command))?;
        matches!(commands[last].1, Command::Wipe(_)).then_some(last)
    }

    /// What the wipe at this index erased, read from a fork of the run just before it.
    #[must_use]
    pub fn by(session: &Session, wipe: usize, node: NodeId) -> Option<Self> {
        session.cluster().as_raft()?.protocol().apps.as_ref()?.text.as_ref()?;
        let (moment, _) = session.active_branch().commands().get(wipe)?;
        let before = session.fork_at(wipe, moment.time, false);
        let world = before.cluster().as_raft()?;
        let key = world.protocol().apps.as_ref()?.text.clone()?;
        let slot = world.node(node)?;
        let kept = || slot.disk().durable().unstored.changes.clone();
        let changes = slot.process().map_or_else(kept, |process| process.unstored().to_vec());
        (!changes.is_empty()).then_some(Self { node, key, changes })
    }

    /// The message to show now. `None` if all letters were stored after all, by a leader that had received them.
    #[must_use]
    pub fn words(&self, cluster: &Cluster) -> Option<String> {
        let servers: Vec<&Raft> = cluster.as_raft()?.nodes().filter_map(|(_, slot)| slot.process()).collect();
        let is_stored =
            |change: &&TextChange| servers.iter().any(|it| it.store().text(&self.key).seen().contains(change.dot));
        let lost = self.changes.iter().filter(|change| !is_stored(change)).flat_map(|change| &change.operation);
        let letters: String = lost
            .filter_map(|edit| match edit {
                Edit::Insert { letters, .. } => Some(letters.as_str()),
                Edit::Delete(_) => None,
            })
            .collect();
        let letters = letters.trim();
        let shown: String = letters.chars().take(SHOWN).collect();
        let more = if shown.len() < letters.len() { " …" } else { "" };
        (!letters.is_empty()).then(|| {
            format!(
                "lost with {}'s disk, because it was stored nowhere else: \
                                               “{shown}{more}”",
                self.node
            )
        })
    }
}
