//! Session tokens: a copy answers a client once it has what the client has seen.

use netsplit_protocols::backup::node::{BackupConfig, Reads, SESSION_TIMER};
use netsplit_sim::base::{NodeId, SimDuration};
use netsplit_sim::protocol::{Context, Refusal, Reply, Update};

use crate::support::backup_alone::{Alone, Outcome, answered};

fn settings(wait: u64) -> BackupConfig {
    let session_wait = SimDuration::from_millis(wait);
    BackupConfig { reads: Reads::SessionToken, session_wait, ..BackupConfig::default() }
}

/// What the client carries after an answer: all contexts that it was given, which is one here.
fn carried(effects: &Outcome) -> Context {
    let [Reply::Done { context, .. }] = &answered(effects)[..] else { panic!("it is answered") };
    Context(postcard::to_allocvec(&[context][..]).ok().map(Into::into))
}

/// The token of a client that has written once.
fn after_a_write() -> Context {
    carried(&Alone::of_three(1, &settings(0)).write(1))
}

#[test]
fn a_copy_that_is_behind_waits_for_what_the_client_has_written() {
    let token = after_a_write();
    let mut copy = Alone::of_three(2, &settings(50));
    assert_eq!(answered(&copy.asked(Update::Read, token.clone())), []);
    let effects = copy.copy(1, 0, (0, 0), &[0]);
    assert_eq!(answered(&effects).len(), 1);
    assert_eq!(carried(&effects), token, "it has seen no more than that");
    assert_eq!(answered(&copy.asked(Update::Read, token)).len(), 1, "and at once from now on");
}

#[test]
fn it_sends_the_client_to_the_primary_when_that_takes_too_long() {
    let to_primary = [Reply::Refused(Refusal::NotLeader { hint: Some(NodeId(1)) })];
    let mut copy = Alone::of_three(2, &settings(50));
    copy.asked(Update::Read, after_a_write());
    copy.pass(50);
    assert_eq!(answered(&copy.time_out(SESSION_TIMER)), to_primary);
    let mut copy = Alone::of_three(2, &settings(0));
    assert_eq!(answered(&copy.asked(Update::Read, after_a_write())), to_primary, "without a wait, at once");
}

#[test]
fn who_has_seen_nothing_is_answered_by_anybody() {
    let mut copy = Alone::of_three(2, &settings(50));
    assert_eq!(answered(&copy.asked(Update::Read, Context::default())).len(), 1);
    let nonsense = Context(Some([7, 7, 7].into()));
    assert_eq!(answered(&copy.asked(Update::Read, nonsense)).len(), 1);
}
