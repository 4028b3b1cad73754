//! The warning about protocol rules that are switched off and what can go wrong as a result. It appears wherever such a
//! run is shown.

use netsplit_protocols::raft::node::Bug;
use netsplit_session::lesson::System;
use netsplit_sim::protocol::settings::Consequence;

use crate::text::describe::list;

/// For each rule, its key in scenario files and what switching it off does. One string is smaller than a table.
const RULE_NAMES: &str = "\
vote_without_persisting: Vote before the vote is on disk
acknowledge_before_persisting: Acknowledge before the write is on disk
leader_drops_uncommitted: Drop a new leader’s uncommitted entries
skip_log_matching: Skip the log matching check
ignore_log_up_to_dateness: Vote for a candidate with an outdated log
commit_old_terms_by_counting: Commit entries of old terms by counting replicas
apply_before_commit: Apply entries before they are committed
count_sent_as_matched: Count sent entries as replicated
pre_vote_raises_term: Raise the term before the pre-vote
check_quorum_counts_sends: Count sent messages for CheckQuorum
lease_without_margin: Allow no margin for clock drift in a lease
lease_from_receipt: Start a lease when it is acknowledged
transfer_keeps_lease: Keep the lease during a leadership transfer
restart_forgets_leader: Vote immediately after a restart
serve_reads_locally: Serve reads without confirming leadership
read_index_before_own_term: Serve reads before committing in the new term
acknowledge_before_replicating: Acknowledge before replicating
no_sessions: Apply retried requests again
snapshot_without_sessions: Leave client sessions out of snapshots
membership_without_correction: Change membership before committing in the new term
many_changes_at_once: Allow overlapping membership changes
tokens_start_again: Reuse fencing tokens
storage_forgets_tokens: Forget fencing tokens on restart
storage_skips_check: Skip the fencing token check
expiry_ignores_renewal: Expire a lease despite its renewal
commit_unchecked_entries: Commit past the entries that were checked
truncate_on_every_append: Truncate the log on every append
refused_vote_resets_timer: Reset the election timer on a refused vote
granted_vote_keeps_timer: Don’t reset the election timer on a granted vote
answer_before_quorum: Acknowledge before W replicas have
answer_before_write_back: Answer a read before its write-back
server_version_vectors: Use version vectors without dots
shared_actor: Give all replicas the same actor ID
last_arrival_wins: Let the last arrival win
repair_overwrites: Let repairs overwrite newer versions
tombstone_without_grace: Purge tombstones without a grace period
hint_dropped_on_restart: Keep hints only in memory
forget_hint_when_sent: Drop a hint as soon as it is sent
tree_without_tombstones: Leave tombstones out of Merkle trees
name_before_persisting: Send a write before its dot is on disk
hint_to_anyone: Hand hints to any node
answer_after_erasure: Serve requests from an erased disk
write_at_any_replica: Accept writes at replicas that don’t own the key
answer_before_persisting: Answer before the primary’s disk has the write
copy_before_persisting: Replicate before the primary’s disk has the write
go_on_without_lease: Keep acknowledging after the lease expires
grant_during_lease: Promote a replica during the old primary’s lease
take_epoch_ungranted: Let a replica promote itself
promote_any_log: Promote a replica with an outdated log
accept_older_epochs: Accept writes from a deposed primary
shrink_unasked: Shrink the in-sync set without a quorum
no_delayed_restart: Grant locks immediately after a restart
no_commit_wait: Skip the commit wait
show_during_wait: Show writes during the commit wait
ignore_drift: Ignore clock drift
ignore_old_lease: Ignore the old leader’s lease
read_before_safe_time: Read before the replica’s safe time
ignore_uncertainty: Ignore the uncertainty window";

/// What switching off the rule with this key does, in plain words. Any other text is returned as it is.
pub fn rule_name(key: &'static str) -> &'static str {
    RULE_NAMES.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix(": ")).unwrap_or(key)
}

/// The names of the rules that are switched off, and the possible consequences. `None` while every rule holds.
#[must_use]
pub fn disabled_rules_warning(system: &System) -> Option<String> {
    let names = system.switched_off();
    // The released `Consequence` has no variant for slow elections.
    let slows_elections = |rule: &&&str| Bug::named(rule).is_some_and(Bug::only_affects_liveness);
    let delay = names.iter().find(slows_elections).map(|_| "take longer to elect a stable leader");
    let mut costs: Vec<Consequence> =
        names.iter().filter(|rule| !slows_elections(rule)).map(|rule| system.cost(rule)).collect();
    netsplit_sim::base::sort(&mut costs);
    costs.dedup();
    let bugs = if names.len() == 1 { "a deliberate bug" } else { "deliberate bugs" };
    let named: Vec<String> =
        names.iter().map(|key| format!("“{}”", system.rule_label(key).unwrap_or(rule_name(key)))).collect();
    (!named.is_empty()).then(|| {
        let cost = match system.capabilities() {
            it if it.is_write_once() => "choose two different values".to_owned(),
            // It has no clients to harm, and its headline says what has gone wrong.
            it if it.is_drawn() => return format!("This run has {bugs}: {}.", named.join(", ")),
            _ => list(costs.into_iter().map(Consequence::phrase).chain(delay)),
        };
        format!("This run has {bugs} in {}: {}. The cluster may {cost}.", system.title(), named.join(", "))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_protocols::raft::node::{Break, Breaks, RaftConfig};

    fn told(rules: &[Break]) -> Option<String> {
        let break_it: Breaks = rules.iter().copied().collect();
        disabled_rules_warning(&System::from(RaftConfig { break_it, ..RaftConfig::default() }))
    }

    #[test]
    fn every_rule_has_a_plain_name() {
        for key in
            System::RELEASED_NAMES.iter().filter_map(|name| System::named(name)).flat_map(|system| system.rules())
        {
            assert_ne!(rule_name(key), key);
        }
    }

    #[test]
    fn no_warning_while_every_rule_holds() {
        assert_eq!(told(&[]), None);
    }

    #[test]
    fn only_the_safety_bugs_are_said_to_lose_writes() {
        let consequences = Bug::ALL.map(|bug| {
            let mut system = System::from(RaftConfig::default());
            system.switch_off(bug.name());
            let warning = disabled_rules_warning(&system).expect("there is something to say");
            assert!(warning.contains(rule_name(bug.name())), "{warning}");
            warning.split_once("The cluster may ").expect("it has a consequence").1.to_owned()
        });
        let (loses, delays) = ("lose writes that it acknowledged.", "take longer to elect a stable leader.");
        assert_eq!(consequences, [loses, loses, delays, delays]);
    }

    #[test]
    fn names_every_rule_and_each_consequence_once() {
        let one = "This run has a deliberate bug in Raft: “Apply retried requests again”. The cluster may apply one request twice.";
        assert_eq!(told(&[Break::NoSessions]).as_deref(), Some(one));
        let all = told(&Break::ALL).expect("there is something to say");
        for rule in Break::ALL {
            assert!(all.contains(rule_name(rule.name())), "{rule} is missing: {all}");
        }
        assert_eq!(all.matches("lose writes that it acknowledged").count(), 1, "{all}");
    }
}
