//! Each database's own words. Texts about primary/backup replication are written once, in that protocol's terms, and
//! reworded as the last step before they are shown.

use netsplit_protocols::backup::node::Terminology;
use netsplit_session::lesson::System;

use crate::playback::caption::wording::capitalize;

/// What a database calls its roles, and a leader's period in office.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Terms {
    pub leader: &'static str,
    pub follower: &'static str,
    epoch: &'static str,
}

impl Default for Terms {
    fn default() -> Self {
        Self::GENERAL
    }
}

impl Terms {
    const GENERAL: Self = Self { leader: "primary", follower: "backup", epoch: "epoch" };
    pub const CONSENSUS: Self = Self { leader: "leader", follower: "follower", epoch: "term" };

    /// The terms of the database that a system models, or leader, follower and term if it has no terminology of its
    /// own.
    #[must_use]
    pub fn of(system: &System) -> Self {
        system.capabilities().terminology().map_or(Self::CONSENSUS, Self::of_database)
    }

    /// A database's own terms, or primary, backup and epoch if none are listed for it.
    pub(crate) fn of_database(terminology: Terminology) -> Self {
        let (leader, follower, epoch) = match terminology {
            Terminology::Kafka => ("leader", "follower", "epoch"),
            Terminology::MongoDb => ("primary", "secondary", "term"),
            Terminology::MySql => ("source", "replica", "epoch"),
            Terminology::PostgreSql => ("primary", "standby", "epoch"),
            Terminology::Redis => ("primary", "replica", "epoch"),
            _ => return Self::GENERAL,
        };
        Self { leader, follower, epoch }
    }

    /// Replaces the protocol's general words in a text by the database's.
    #[must_use]
    pub fn reword(self, text: &str) -> String {
        let mut text = text.to_owned();
        if self == Self::GENERAL || self == Self::CONSENSUS {
            return text;
        }
        let plural = |word: &str| word.strip_suffix("ry").map_or(format!("{word}s"), |stem| format!("{stem}ries"));
        for (general, own) in [("primary", self.leader), ("backup", self.follower), ("epoch", self.epoch)] {
            for (general, own) in [(plural(general), plural(own)), (general.to_owned(), own.to_owned())] {
                text = text.replace(&general, &own).replace(&capitalize(&general), &capitalize(&own));
            }
        }
        // The protocol keeps its name.
        text.replace(" an term", " a term").replace(&format!("{}/{}", self.leader, self.follower), "primary/backup")
    }
}
