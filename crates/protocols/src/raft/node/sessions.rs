//! Client sessions (section 8; thesis, 6.3): they detect duplicate requests, so that each is applied once. Sessions are part of
//! the replicated state and of snapshots.

use netsplit_sim::base::{ClientId, SharedMap};
use netsplit_sim::protocol::{Refusal, Reply, SessionStamp};
use serde::{Deserialize, Serialize};

/// The sessions of all clients: cached replies, so that a retried request is not applied twice.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(into = "Vec<(ClientId, Session)>", from = "Vec<(ClientId, Session)>")]
pub(super) struct Sessions {
    by_client: SharedMap<ClientId, Session>,
}

/// One client's session: the cached replies to its requests, by sequence number.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(into = "(u32, Vec<(u32, Reply)>)", from = "(u32, Vec<(u32, Reply)>)")]
struct Session {
    /// The client has the replies to all requests below this number and never retries them.
    outstanding_from: u32,
    /// The replies to requests that the client may retry.
    answers: SharedMap<u32, Reply>,
}

impl Sessions {
    /// The reply given when this request was applied; `None` if it never was.
    pub(super) fn cached_reply(&self, stamp: SessionStamp) -> Option<Reply> {
        let session = self.by_client.get(&stamp.client)?;
        if stamp.sequence < session.outstanding_from {
            // The client has given up on this request: it must not be applied any more, and this reply is never read.
            return Some(Reply::Refused(Refusal::Unavailable));
        }
        session.answers.get(&stamp.sequence).cloned()
    }

    /// Stores a reply, and removes those that the client will not ask for again.
    pub(super) fn record(&mut self, stamp: SessionStamp, reply: Reply) {
        let session = self.by_client.get_or_insert_with(stamp.client, Session::default);
        session.outstanding_from = session.outstanding_from.max(stamp.outstanding_from);
        session.answers.insert(stamp.sequence, reply);
        let oldest_needed = session.outstanding_from;
        while let Some(oldest) = session.answers.first().map(|(oldest, _)| *oldest).filter(|it| *it < oldest_needed) {
            session.answers.remove(&oldest);
        }
    }
}

impl From<Sessions> for Vec<(ClientId, Session)> {
    fn from(sessions: Sessions) -> Self {
        sessions.by_client.iter().map(|(client, session)| (*client, session.clone())).collect()
    }
}

impl From<Vec<(ClientId, Session)>> for Sessions {
    fn from(list: Vec<(ClientId, Session)>) -> Self {
        Self { by_client: list.into_iter().collect() }
    }
}

impl From<Session> for (u32, Vec<(u32, Reply)>) {
    fn from(session: Session) -> Self {
        let replies = session.answers.iter().map(|(sequence, reply)| (*sequence, reply.clone())).collect();
        (session.outstanding_from, replies)
    }
}

impl From<(u32, Vec<(u32, Reply)>)> for Session {
    fn from((outstanding_from, replies): (u32, Vec<(u32, Reply)>)) -> Self {
        Self { outstanding_from, answers: replies.into_iter().collect() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn stamp(sequence: u32, outstanding_from: u32) -> SessionStamp {
        SessionStamp { client: ClientId(0), sequence, outstanding_from }
    }

    #[test]
    fn a_retry_gets_the_cached_reply_until_the_client_has_it() {
        let mut sessions = Sessions::default();
        assert_eq!(sessions.cached_reply(stamp(1, 1)), None);
        sessions.record(stamp(1, 1), Reply::done());
        sessions.record(stamp(3, 1), Reply::read(None));
        assert_eq!(sessions.cached_reply(stamp(1, 1)), Some(Reply::done()));
        assert_eq!(sessions.cached_reply(stamp(2, 1)), None, "they may come in any order");
        sessions.record(stamp(4, 3), Reply::done());
        assert_eq!(
            sessions.cached_reply(stamp(1, 1)),
            Some(Reply::Refused(Refusal::Unavailable)),
            "given up, never applied now"
        );
        assert_eq!(sessions.cached_reply(stamp(2, 1)), Some(Reply::Refused(Refusal::Unavailable)));
        assert_eq!(sessions.cached_reply(stamp(3, 1)), Some(Reply::read(None)));
        assert_eq!(
            sessions.by_client.get(&ClientId(0)).map(|session| session.answers.len()),
            Some(2),
            "what nobody can ask for is forgotten"
        );
    }

    #[test]
    fn sessions_survive_serialization() {
        let mut sessions = Sessions::default();
        sessions.record(stamp(2, 1), Reply::done());
        let bytes = postcard::to_vec(&sessions).expect("sessions can be written");
        assert_eq!(postcard::from_bytes::<Sessions>(&bytes).expect("and read"), sessions);
    }
}
