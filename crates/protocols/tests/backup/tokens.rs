//! Session tokens: a replica serves a client only once it has everything that the client has seen.

use netsplit_protocols::backup::node::{BackupConfig, ReadRouting, SESSION_TIMER};
use netsplit_sim::base::{NodeId, SimDuration};
use netsplit_sim::protocol::{Context, Refusal, Reply, Update};

use crate::support::backup_alone::{BackupNode, EffectList, client_replies};

fn settings(wait: u64) -> BackupConfig {
    let session_wait = SimDuration::from_millis(wait);
    BackupConfig { reads: ReadRouting::SessionToken, session_wait, ..BackupConfig::default() }
}

/// The session token that a client holds after a reply: all the contexts that it was given, here just one.
fn session_token(effects: &EffectList) -> Context {
    let [Reply::Done { context, .. }] = &client_replies(effects)[..] else { panic!("it is answered") };
    Context(postcard::to_vec(&[context][..]).ok().map(Into::into))
}

/// The token of a client that has written once.
fn after_a_write() -> Context {
    session_token(&BackupNode::of_three(1, &settings(0)).write(1))
}

#[test]
fn a_lagging_replica_waits_for_the_clients_own_write() {
    let token = after_a_write();
    let mut copy = BackupNode::of_three(2, &settings(50));
    assert_eq!(client_replies(&copy.request(Update::Read, token.clone())), []);
    let effects = copy.receive_entries(1, 0, (0, 0), &[0]);
    assert_eq!(client_replies(&effects).len(), 1);
    assert_eq!(session_token(&effects), token, "it has seen no more than that");
    assert_eq!(client_replies(&copy.request(Update::Read, token)).len(), 1, "and at once from now on");
}

#[test]
fn a_lagging_replica_redirects_to_the_primary_after_the_wait() {
    let to_primary = [Reply::Refused(Refusal::NotLeader { hint: Some(NodeId(1)) })];
    let mut copy = BackupNode::of_three(2, &settings(50));
    copy.request(Update::Read, after_a_write());
    copy.advance_ms(50);
    assert_eq!(client_replies(&copy.fire_timer(SESSION_TIMER)), to_primary);
    let mut copy = BackupNode::of_three(2, &settings(0));
    assert_eq!(client_replies(&copy.request(Update::Read, after_a_write())), to_primary, "without a wait, at once");
}

#[test]
fn any_replica_serves_a_client_without_a_token() {
    let mut copy = BackupNode::of_three(2, &settings(50));
    assert_eq!(client_replies(&copy.request(Update::Read, Context::default())).len(), 1);
    let nonsense = Context(Some([7, 7, 7].into()));
    assert_eq!(client_replies(&copy.request(Update::Read, nonsense)).len(), 1);
}
