//! Raft's settings, each described once.

use netsplit_sim::base::{Drift, SimDuration};
use netsplit_sim::protocol::settings::{
    ChoiceOption, Consequence, Field, Need, NumberLimits, Section, Setting, SettingType, Settings,
};
use netsplit_sim::protocol::{Class, Key, LockPolicy, OnPartition, Otherwise, Role, StorageMode};
use netsplit_sim::{chosen, field, length, maybe_length, number};

use super::breaks::{self, Break};
use super::bugs::{self, Bug};
use super::config_and_defaults::{FollowerReads, LockService, RaftConfig, ReadPath};

impl Settings for RaftConfig {
    const NAME: &'static str = "Raft";
    const ABOUT: &'static str = "Raft (D. Ongaro and J. Ousterhout, 2014).";
    const SECTIONS: &'static [Section<Self>] = &[
        Section { name: "Elections", settings: &ELECTIONS },
        Section { name: "Reads", settings: &READS },
        Section { name: "The log", settings: &LOG },
        Section { name: "Locks", settings: &LOCKS },
    ];
    const RULES: &'static [Setting<Self>] = &RULES;
    const NEEDS: &'static [Need<Self>] = &[
        Need { keys: &["lease_length"], what: "lease reads", is_met: |it| it.reads == ReadPath::Lease },
        Need {
            keys: &["drift_bound"],
            what: "lease reads or locks",
            is_met: |it| it.reads == ReadPath::Lease || it.locks.is_some(),
        },
    ];
    const ROLES: &'static [Role] = &[Role::Leader, Role::Candidate, Role::Follower, Role::Learner];
    const HAS_SESSIONS: bool = true;
    const CHANGES_MEMBERS: bool = true;

    fn problems(&self, nodes: u8) -> Vec<(&'static str, &'static str)> {
        let mut found = Vec::new();
        let mut must = |holds: bool, key, problem| found.extend((!holds).then_some((key, problem)));
        must(
            !self.heartbeat_interval.is_zero(),
            "heartbeat_interval",
            "must be longer than 0, or time would stand still",
        );
        must(
            !self.election_timeout.min.is_zero(),
            "election_timeout",
            "must be longer than 0, or time would stand still",
        );
        let is_span = self.election_timeout.min <= self.election_timeout.max;
        must(is_span, "election_timeout", "the minimum is greater than the maximum");
        must(self.max_entries_per_append > 0, "max_entries_per_append", "must be at least 1, or nothing is replicated");
        must(self.snapshot_after != Some(0), "snapshot_after", "must be at least 1");
        let is_checked = self.follower_reads != FollowerReads::WithLeader || self.check_quorum;
        let checked = "\"with_leader\" needs `check_quorum = true`: without it, a leader without a majority stays in office, \
                       and its followers go on answering";
        must(is_checked, "follower_reads", checked);
        if let Some(locks) = self.locks {
            must(!locks.lease.is_zero(), "lock_lease", "must be longer than 0");
            must(locks.storage == StorageMode::None || nodes > 1, "storage", "needs a node besides the servers");
        }
        if self.reads == ReadPath::Lease {
            let sticky = "a lease needs `leader_stickiness = true`: without it, followers don't promise to wait";
            must(self.leader_stickiness, "reads", sticky);
            let longest = self.longest_safe_lease();
            must(!longest.is_zero(), "drift_bound", "leaves no time for a lease");
            let safe = "is not safe with this `drift_bound`: it must be shorter than the minimum election timeout by \
                        as much as two clocks may drift apart";
            must(self.lease_length.is_none_or(|length| length <= longest), "lease_length", safe);
        }
        found
    }

    fn cost(rule: &str) -> Consequence {
        Break::named(rule).map(cost).or_else(|| Bug::named(rule).map(Bug::cost)).unwrap_or(Consequence::Writes)
    }

    /// A minority commits nothing. Only reads from a follower's own state can miss a committed write.
    fn class(&self, _: u8) -> Option<Class> {
        let otherwise = if self.follower_reads.may_be_stale() { Otherwise::BeFast } else { Otherwise::Wait };
        (self.break_it.is_empty() && self.options().bugs.is_empty())
            .then_some(Class::new(OnPartition::Refuse, otherwise))
    }

    fn locks(&self) -> Option<LockPolicy> {
        let LockService { lease, storage } = self.locks?;
        Some(LockPolicy { lease, drift_bound_ppm: self.drift_bound_ppm, are_independent: false, storage })
    }

    fn has_text_at(&self, key: &Key) -> bool {
        self.apps.as_ref().is_some_and(|apps| apps.text.as_ref() == Some(key))
    }
}

/// Every rule that can be switched off: the released ones, then the implementers' bugs.
const RULES: [Setting<RaftConfig>; Break::ALL.len() + Bug::ALL.len()] = {
    let mut all = [const { copy(&breaks::RULES[0]) }; _];
    let mut at = 0;
    while at < all.len() {
        all[at] = copy(if at < Break::ALL.len() { &breaks::RULES[at] } else { &bugs::RULES[at - Break::ALL.len()] });
        at += 1;
    }
    all
};

/// `Setting` isn't `Copy`, and a constant can't move one out of an array.
const fn copy(rule: &Setting<RaftConfig>) -> Setting<RaftConfig> {
    let SettingType::Switch(field) = rule.value else { panic!("a rule is a switch") };
    Setting { value: SettingType::Switch(field), ..*rule }
}

/// Describes the settings in the "Elections" section: timeouts, pre-vote, stickiness, check quorum, the no-op entry.
const ELECTIONS: [Setting<RaftConfig>; 7] = [
    Setting {
        key: "election_timeout",
        name: "Election timeout",
        phrase: "An election starts after {} to {} without a leader.",
        sentence: "How long a follower waits for a leader before it starts an election. Randomised each time.",
        value: SettingType::Span(NumberLimits::TIMER, field!(election_timeout)),
    },
    Setting {
        key: "heartbeat_interval",
        name: "Heartbeat every",
        phrase: "A leader sends a heartbeat every {}.",
        sentence: "How often a leader tells its followers that it is alive.",
        value: SettingType::Number(NumberLimits::TIMER, length!(heartbeat_interval)),
    },
    Setting {
        key: "pre_vote",
        name: "Pre-vote",
        phrase: "A node first asks whether it could win (pre-vote).",
        sentence: "Whether a node checks that it could win before it increments its term. Voters that still hear \
            from a leader say no only with `leader_stickiness`.",
        value: SettingType::Switch(field!(pre_vote)),
    },
    Setting {
        key: "leader_stickiness",
        name: "Leader stickiness",
        phrase: "A node that still hears from a leader ignores candidates (stickiness).",
        sentence: "Whether a node that has heard from a leader within the minimum election timeout ignores \
            candidates. It always ignores candidates that aren't members.",
        value: SettingType::Switch(field!(leader_stickiness)),
    },
    Setting {
        key: "check_quorum",
        name: "Check quorum",
        phrase: "A leader that doesn't hear from a majority steps down (check quorum).",
        sentence: "Whether a leader steps down when no majority has answered it within the minimum election timeout.",
        value: SettingType::Switch(field!(check_quorum)),
    },
    Setting {
        key: "noop_on_election",
        name: "No-op entry first",
        phrase: "A new leader begins with an empty entry.",
        sentence: "Whether a new leader starts its term with an empty (no-op) entry, so that older entries can \
            be committed.",
        value: SettingType::Switch(field!(noop_on_election)),
    },
    Setting {
        key: "waits_for_leader",
        name: "Wait for a leader",
        phrase: "A node without a leader holds requests until it has one.",
        sentence: "Whether a node that knows no leader holds a request instead of rejecting it, as etcd does. It gives up \
            after about 5 s plus two election timeouts, and the client doesn't learn the outcome.",
        value: SettingType::Switch(Field {
            get: |it| it.options().waits_for_leader,
            set: |it, is_on| it.options_mut().waits_for_leader = is_on,
        }),
    },
];

/// Describes the settings in the "Reads" section: how leaders and followers serve reads, and the leader's lease.
const READS: [Setting<RaftConfig>; 4] = [
    Setting {
        key: "reads",
        name: "Reads",
        phrase: "A leader answers reads: {}.",
        sentence: "How a leader serves reads.",
        value: SettingType::Choice(
            &[
                ChoiceOption { key: "log", name: "through the log", sentence: "Through the log, like a write." },
                ChoiceOption {
                    key: "read_index",
                    name: "read-index",
                    sentence: "As soon as a majority has confirmed that it is still the leader.",
                },
                ChoiceOption {
                    key: "lease",
                    name: "lease",
                    sentence: "Immediately, while it holds a lease: a majority has promised not to elect \
                        another leader.",
                },
            ],
            chosen!(reads: ReadPath [Log, ReadIndex, Lease]),
        ),
    },
    Setting {
        key: "follower_reads",
        name: "Reads at followers",
        phrase: "Asked to read, a follower will {}.",
        sentence: "What a follower does with reads.",
        value: SettingType::Choice(
            &[
                ChoiceOption { key: "refuse", name: "redirect", sentence: "It redirects the client to the leader." },
                ChoiceOption {
                    key: "read_index",
                    name: "ask the leader",
                    sentence: "It asks the leader for a read index, catches up to it, and serves the read.",
                },
                ChoiceOption {
                    key: "local",
                    name: "answer at once",
                    sentence: "It serves the read immediately from its own state, which may be stale.",
                },
                ChoiceOption {
                    key: "with_leader",
                    name: "answer while it has a leader",
                    sentence: "It serves the read immediately from its own state, but only while it keeps up with a \
                        leader. Without a majority, reads soon stop.",
                },
            ],
            chosen!(follower_reads: FollowerReads [Refuse, ReadIndex, Local, WithLeader]),
        ),
    },
    Setting {
        key: "lease_length",
        name: "Lease",
        phrase: "A leader's lease lasts {} (empty: as long as is safe).",
        sentence: "How long a lease lasts on the leader's clock. If left out, as long as is safe.",
        value: SettingType::Number(NumberLimits::TIMER, maybe_length!(lease_length)),
    },
    Setting {
        key: "drift_bound",
        name: "Clock drift, at most",
        phrase: "It assumes that clocks drift by at most {}.",
        sentence: "How fast or slow a clock may run for a lease to be safe.",
        value: SettingType::Number(
            NumberLimits::fraction(Drift::MAX_PPM.unsigned_abs() as u64),
            number!(drift_bound_ppm),
        ),
    },
];

/// Describes the settings in the section "The log": batch size, disk order, snapshots, and support for sets and text.
const LOG: [Setting<RaftConfig>; 5] = [
    Setting {
        key: "max_entries_per_append",
        name: "Entries in a message",
        phrase: "A message carries at most {}.",
        sentence: "How many entries one message may carry.",
        value: SettingType::Number(NumberLimits::count(1, 10_000, "entries"), number!(max_entries_per_append)),
    },
    Setting {
        key: "own_disk_first",
        name: "Own disk first",
        phrase: "A leader writes to its own disk before it sends.",
        sentence: "Whether a leader sends new entries only once they're on its own disk. If so, a stalled disk \
            blocks all writes; otherwise the followers can form a quorum without it.",
        value: SettingType::Switch(field!(own_disk_first)),
    },
    Setting {
        key: "snapshot_after",
        name: "Snapshot after",
        phrase: "A snapshot is taken after {} (empty: never).",
        sentence: "How many entries a node applies before it takes a snapshot and compacts its log. If left out, it \
            never does.",
        value: SettingType::Number(
            NumberLimits::count(1, 1_000_000, "entries"),
            Field {
                get: |it| it.snapshot_after.map(u64::from),
                set: |it, count| it.snapshot_after = count.map(|count| count as u32),
            },
        ),
    },
    Setting {
        key: "sets",
        name: "",
        phrase: "",
        sentence: "Whether keys may also hold sets, to which clients add elements and from which they remove them.",
        value: SettingType::Table,
    },
    Setting {
        key: "text",
        name: "",
        phrase: "",
        sentence: "The key of a text that users edit together. An edit takes effect once it's committed. Turning \
            this on also allows sets.",
        value: SettingType::Table,
    },
];

/// The storage node's modes, in the order of the options of the `storage` setting.
const STORAGE_MODES: [StorageMode; 3] = [StorageMode::None, StorageMode::Trusts, StorageMode::Checks];

/// Describes the settings in the "Locks" section: the lease duration, and the storage node that the locks guard.
const LOCKS: [Setting<RaftConfig>; 2] = [
    Setting {
        key: "lock_lease",
        name: "A lock's lease",
        phrase: "A lock's lease lasts {} (empty: no locks).",
        sentence: "How long the nodes keep a client's locks after its last renewal. If left out, they grant no locks.",
        value: SettingType::Number(
            NumberLimits::TIMER,
            Field {
                get: |it| it.locks.map(|locks| locks.lease.0),
                set: |it, us| {
                    it.locks = us.map(|us| LockService { lease: SimDuration(us), ..it.locks.unwrap_or_default() })
                },
            },
        ),
    },
    Setting {
        key: "storage",
        name: "Storage",
        phrase: "The last node {}.",
        sentence: "Whether the last node is a storage node for files, outside the Raft group. With one, leases last \
            10 s unless `lock_lease` says otherwise.",
        value: SettingType::Choice(
            &[
                ChoiceOption { key: "none", name: "is a server", sentence: "There is no storage node." },
                ChoiceOption { key: "trusts", name: "stores any save", sentence: "It accepts every save." },
                ChoiceOption {
                    key: "checks",
                    name: "stores and checks tokens",
                    sentence: "It rejects a save whose fencing token is lower than one it has already seen.",
                },
            ],
            Field {
                get: |it| it.locks.map_or(0, |locks| locks.storage as usize),
                set: |it, at| {
                    let locks = it.locks.or((at > 0).then(LockService::default));
                    it.locks = locks.map(|locks| LockService { storage: STORAGE_MODES[at], ..locks });
                },
            },
        ),
    },
];

/// The worst consequence of switching off one of Raft's safety rules, such as lost writes or stale reads.
fn cost(rule: Break) -> Consequence {
    match rule {
        Break::VoteWithoutPersisting
        | Break::AcknowledgeBeforePersisting
        | Break::LeaderDropsUncommitted
        | Break::SkipLogMatching
        | Break::IgnoreLogUpToDateness
        | Break::CommitOldTermsByCounting
        | Break::ApplyBeforeCommit
        | Break::CountSentAsMatched
        | Break::AcknowledgeBeforeReplicating
        | Break::MembershipWithoutCorrection
        | Break::ManyChangesAtOnce => Consequence::Writes,
        Break::NoSessions | Break::SnapshotWithoutSessions => Consequence::Twice,
        Break::LeaseWithoutMargin
        | Break::LeaseFromReceipt
        | Break::TransferKeepsLease
        | Break::RestartForgetsLeader
        | Break::ServeReadsLocally
        | Break::ReadIndexBeforeOwnTerm => Consequence::Reads,
        Break::PreVoteRaisesTerm | Break::CheckQuorumCountsSends => Consequence::Calm,
        Break::TokensStartAgain
        | Break::StorageForgetsTokens
        | Break::StorageSkipsCheck
        | Break::ExpiryIgnoresRenewal => Consequence::Locks,
    }
}
