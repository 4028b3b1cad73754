//! Captions for leaderless replicas. Each says only what the trace shows: which replicas acknowledged, which versions
//! conflicted, which were discarded, and whose write had been acknowledged.

use netsplit_protocols::leaderless::node::{ArrivalPath, VersionContent};
use netsplit_sim::base::{NodeId, NodeSet, OpId, RequestId};
use netsplit_sim::protocol::{Element, Key, Update};
use netsplit_sim::sim::Outcome;

use super::Rank;
use super::outcome::reply_count_text;
use super::wording::{CaptionWriter, first_fitting, operation_noun};
use crate::text::describe::{format_values, list, merge};
use crate::trace::index::{HintEvent, ReplicaEvent};

/// The rank and text of a caption, or `None` if the event gets no caption.
type ReplicaCaption = Option<(Rank, String)>;

impl CaptionWriter<'_> {
    /// The priority and text of the caption for an event in leaderless replication, such as a read repair or a lost
    /// write.
    pub(super) fn replica_caption(&self, event: &ReplicaEvent) -> ReplicaCaption {
        match event {
            ReplicaEvent::Deleted { node, key } => {
                Some((Rank::Minor, format!("{node} stored a tombstone: {} was deleted.", quote_key(key))))
            }
            ReplicaEvent::WriteQuorum { request, acked, home, rival } => {
                self.write_quorum_caption(*request, (*acked, *home), *rival)
            }
            ReplicaEvent::Discarded { .. } => self.discarded_caption(event),
            ReplicaEvent::AckedAfterDiscard { op, kept } => self.acked_after_discard_caption(*op, kept),
            ReplicaEvent::Siblings { node, key, sibling_count, merged, all_acknowledged, is_first } => {
                let rank = if *is_first { Rank::Quorum } else { Rank::Minor };
                Some((rank, siblings_text(*node, key, *sibling_count, merged, *all_acknowledged)))
            }
            ReplicaEvent::ElementResurrected { op, element, .. } => self.element_back_caption(*op, element),
            ReplicaEvent::ValueResurrected { node, from, key, content, op } => {
                Some(self.resurrection_caption(*node, *from, (key, content), *op))
            }
            ReplicaEvent::Received { node, from, key, way, content } => {
                Some((Rank::Minor, received_text(*node, *from, (key, content), *way)))
            }
            ReplicaEvent::OtherMerge { node, key, note } => {
                Some((Rank::Minor, merge_text(*node, key, &merge::describe_note(note))))
            }
            ReplicaEvent::LostWithSum { op }
            | ReplicaEvent::UpdateDropped { op }
            | ReplicaEvent::LastCopyLost { op } => self.lost_write_caption(*op),
            ReplicaEvent::Restored { op } => self.restored_caption(*op),
            ReplicaEvent::ReadRepair { node, key, behind } => {
                Some((Rank::Minor, read_repair_text(*node, key, *behind)))
            }
            ReplicaEvent::Hint { node, home, key, kind } => Some((Rank::Minor, hint_text(*node, *home, key, *kind))),
            ReplicaEvent::HintsLost { node, hints, by_wipe } => {
                Some((Rank::Quorum, hints_lost_text(*node, *hints, *by_wipe)))
            }
            ReplicaEvent::TreesDiffer { node, with, leaves, sent } => {
                Some((Rank::Routine, trees_differ_text(*node, *with, *leaves, sent)))
            }
            ReplicaEvent::Purged { node, key } => Some((
                Rank::Minor,
                format!("{node} removed its tombstone of {}, and so forgot the deletion.", quote_key(key)),
            )),
            ReplicaEvent::Suspects { node, whom } => {
                Some((Rank::Minor, format!("{node} heard nothing from {whom} and declared it dead.")))
            }
            ReplicaEvent::Trusts { node, whom } => {
                Some((Rank::Minor, format!("{node} heard from {whom} again and marked it alive.")))
            }
            ReplicaEvent::GaveUp { node, request, need, replied } => {
                self.gave_up_caption(*node, *request, *need, *replied)
            }
            ReplicaEvent::TooFewAlive { node, request, need, alive } => {
                self.too_few_alive_caption(*node, *request, *need, *alive)
            }
            ReplicaEvent::OwnerUnavailable { node, request, key, owner } => {
                Some(self.owner_unavailable_caption(*node, *request, key, *owner))
            }
            ReplicaEvent::HeldBack { node, key, missing } => Some((Rank::Quorum, held_back_text(*node, key, missing))),
            ReplicaEvent::BehindClient { node, request, missing } => {
                Some((Rank::Quorum, behind_client_text(*node, &self.client_name(request.op)?, missing)))
            }
            ReplicaEvent::CatchUpStarted { node } => Some((Rank::Quorum, catch_up_started_text(*node))),
            ReplicaEvent::CaughtUp { node, with } => Some((Rank::Quorum, caught_up_text(*node, *with))),
            ReplicaEvent::StaleRead { op, missed } => self.stale_read_caption(*op, *missed),
        }
    }

    /// The caption for a set element that a union merge brought back, although its `removal` was acknowledged.
    fn element_back_caption(&self, removal: OpId, element: &Element) -> ReplicaCaption {
        let who = self.client_name(removal)?;
        let forms = [
            format!("{element} came back despite {who}'s acknowledged removal. A union forgets removals."),
            format!("{who}'s removal was acknowledged, but the union brought the element back."),
        ];
        Some((Rank::LostWrite, first_fitting(&forms)))
    }

    /// The caption for a write that was reported as lost, but turns out to survive on another replica.
    fn restored_caption(&self, op: OpId) -> ReplicaCaption {
        Some((
            Rank::Quorum,
            format!("{}'s write survived after all: another replica still had it.", self.client_name(op)?),
        ))
    }

    /// The display name of the client that invoked an operation.
    fn client_name(&self, op: OpId) -> Option<String> {
        self.trace_index.operation(op).map(|op_span| self.names.client(op_span.client))
    }

    /// The caption for a write that reached its quorum. `acked` acknowledged it, `home` are the key's own replicas, and
    /// `rival` is a write of the same key on the other side of a partition.
    fn write_quorum_caption(
        &self,
        request: RequestId,
        (acked, home): (NodeSet, NodeSet),
        rival: Option<OpId>,
    ) -> ReplicaCaption {
        let whose = self.describe_request(Some(request))?;
        if let Some(other) = rival.and_then(|op| self.trace_index.operation(op)) {
            let key = quote_key(&self.trace_index.operation(request.op)?.operation.key);
            let (one, two) = (self.names.client(other.client), self.names.client(request.client));
            let named = format!("Both sides of the partition wrote {key}: {one} first, then {two}.");
            let first = (one != two).then_some(named);
            let plain = format!("Both sides of the partition wrote {key}.");
            let forms: Vec<String> = first.into_iter().chain([plain]).collect();
            return Some((Rank::Quorum, first_fitting(&forms)));
        }
        let (missing, stand_ins) = (home.difference(acked), acked.difference(home));
        let who = list(acked.iter());
        let (count, of) = (acked.len(), home.len());
        let forms = if !stand_ins.is_empty() {
            let stand = if stand_ins.len() == 1 { "was a fallback" } else { "were fallback nodes" };
            let all = format!("{who} acknowledged {whose}, but only as fallback nodes.");
            let first = (stand_ins == acked).then_some(all);
            let others = [
                format!("{who} acknowledged {whose}. {} {stand}.", list(stand_ins.iter())),
                format!("{count} acknowledged {whose}; {} of them {stand}.", stand_ins.len()),
            ];
            first.into_iter().chain(others).collect()
        } else if missing.is_empty() {
            vec![
                format!("{who} acknowledged {whose}: all {of} replicas."),
                format!("All {of} replicas acknowledged {whose}."),
            ]
        } else {
            vec![
                format!("{who} acknowledged {whose}: {count} of {of}, and that was enough."),
                format!("{who} acknowledged {whose}: {count} of {of}."),
                format!("{count} of {of} replicas acknowledged {whose}: enough."),
            ]
        };
        Some((Rank::Commit, first_fitting(&forms)))
    }

    /// The caption for a write that last-writer-wins discarded in favour of one with a later timestamp.
    fn discarded_caption(&self, event: &ReplicaEvent) -> ReplicaCaption {
        let ReplicaEvent::Discarded { node, key, op, dropped, kept, is_immediate, is_acknowledged } = event else {
            return None;
        };
        let who = self.client_name(*op)?;
        let verb = if *is_immediate { "dropped" } else { "discarded" };
        let why =
            format!("{node} {verb} {}: {} had the later timestamp.", describe_version(key, dropped), value_text(kept));
        let short = format!("{node} {verb} {who}'s write of {}: another had the later timestamp.", quote_key(key));
        if !is_acknowledged {
            return Some((Rank::Quorum, first_fitting(&[why, short])));
        }
        let forms = [
            format!("{why} {who}'s write was acknowledged."),
            format!(
                "{node} {verb} {who}'s acknowledged {}: {} had the later timestamp.",
                value_text(dropped),
                value_text(kept)
            ),
            format!("{node} {verb} {who}'s acknowledged write, which had the earlier timestamp."),
        ];
        Some((Rank::LostWrite, first_fitting(&forms)))
    }

    /// The caption for a write that is acknowledged although last-writer-wins has already discarded it in favour of
    /// `kept`.
    fn acked_after_discard_caption(&self, op: OpId, kept: &VersionContent) -> ReplicaCaption {
        let (op_span, who) = (self.trace_index.operation(op)?, self.client_name(op)?);
        let forms = [
            format!(
                "{who}'s request was acknowledged: {}. But {} had the later timestamp.",
                op_span.operation,
                value_text(kept)
            ),
            format!("{who}'s write was acknowledged, but {} had the later timestamp and won.", value_text(kept)),
            format!("{who}'s write was acknowledged, but another had the later timestamp and won."),
        ];
        Some((Rank::LostWrite, first_fitting(&forms)))
    }

    /// The caption for a deleted value that reappears at `node`, received from `from`. `op` is the acknowledged
    /// deletion, if known.
    fn resurrection_caption(
        &self,
        node: NodeId,
        from: NodeId,
        (key, value): (&Key, &VersionContent),
        op: Option<OpId>,
    ) -> (Rank, String) {
        let (key, value) = (quote_key(key), describe_version(key, value));
        match op.and_then(|op| self.client_name(op)) {
            Some(who) => {
                let forms = [
                    format!("{value} came back at {node}, although {who}'s delete was acknowledged."),
                    format!("{key} came back at {node}, although {who}'s delete was acknowledged."),
                ];
                (Rank::LostWrite, first_fitting(&forms))
            }
            None => {
                let forms = [
                    format!("{value} came back at {node}, from {from}: the deletion had been forgotten."),
                    format!("{key} came back at {node}, from {from}: the deletion had been forgotten."),
                ];
                (Rank::Quorum, first_fitting(&forms))
            }
        }
    }

    /// The caption for a write that was acknowledged and later lost.
    fn lost_write_caption(&self, op: OpId) -> ReplicaCaption {
        let (op_span, who) = (self.trace_index.operation(op)?, self.client_name(op)?);
        let forms = [
            format!(
                "{who}'s write was acknowledged, but {} was lost.",
                describe_write(&op_span.operation.key, op_span)
            ),
            format!("{who}'s acknowledged write was lost."),
        ];
        Some((Rank::LostWrite, first_fitting(&forms)))
    }

    /// The caption for a coordinator that gives up on a request because fewer than `need` replicas replied.
    fn gave_up_caption(&self, node: NodeId, request: RequestId, need: u8, replied: NodeSet) -> ReplicaCaption {
        let whose = self.describe_request(Some(request))?;
        let have = replied.len();
        let is_read = self.trace_index.operation(request.op)?.operation.update.is_read();
        let forms = if is_read || have == 0 {
            vec![format!("{node} gave up on {whose}: {}.", reply_count_text(have, need))]
        } else {
            vec![
                format!("{node} gave up on {whose}, but kept it: {have} of {need} acknowledged."),
                format!("{node} gave up on {whose}."),
            ]
        };
        Some((Rank::Quorum, first_fitting(&forms)))
    }

    /// The caption for a coordinator that rejects a request at once because fewer than `need` replicas seem alive.
    fn too_few_alive_caption(&self, node: NodeId, request: RequestId, need: u8, alive: NodeSet) -> ReplicaCaption {
        let who = self.names.client(request.client);
        let why = match alive.is_empty() {
            true => "no replica seemed available".to_owned(),
            false => format!("it needed {need} replicas; only {} seemed alive", list(alive.iter())),
        };
        let forms = [
            format!("{node} rejected {who}'s attempt immediately: {why}."),
            format!("{node} rejected {who}'s attempt immediately: too few replicas seemed alive."),
        ];
        Some((Rank::Quorum, first_fitting(&forms)))
    }

    /// The caption for a write that is rejected because `owner`, the only node that takes writes of the key, is
    /// unavailable.
    fn owner_unavailable_caption(&self, node: NodeId, request: RequestId, key: &Key, owner: NodeId) -> (Rank, String) {
        let who = self.names.client(request.client);
        let why = if node == owner { "was catching up" } else { "seemed dead" };
        let forms = [
            format!("{node} rejected {who}'s write: only {owner} accepts writes to {key}, and it {why}."),
            format!("{node} rejected {who}'s write: {owner}, which owns {key}, {why}."),
        ];
        (Rank::Quorum, first_fitting(&forms))
    }

    /// The caption for the read `op`, which did not see the previously acknowledged write `missed`.
    fn stale_read_caption(&self, op: OpId, missed: OpId) -> ReplicaCaption {
        let (read, missed) = (self.trace_index.operation(op)?, self.trace_index.operation(missed)?);
        let who = self.names.client(read.client);
        let (key, what) = (&read.operation.key, describe_write(&missed.operation.key, missed));
        let values = match &read.ended {
            Some((_, Outcome::Ok { values, .. })) => format_values(values),
            Some(_) | None => return None,
        };
        let forms = [
            format!("{who} read {key} = {values}, but {what} was acknowledged earlier."),
            format!("{who} read stale data: {what} was acknowledged earlier."),
            format!("{who} read stale data: a newer write was acknowledged earlier."),
        ];
        Some((Rank::BadOutcome, first_fitting(&forms)))
    }
}

/// Describes the effect of a write: "x = 2", "the +1 on x", "the deletion of x".
pub(super) fn describe_write(key: &Key, op_span: &crate::trace::index::OperationSpan) -> String {
    match &op_span.operation.update {
        Update::Write(value) | Update::CompareAndSet { value, .. } => format!("{key} = {value}"),
        Update::Delete => format!("the deletion of {}", quote_key(key)),
        Update::Add(amount) => format!("the {amount:+} on {}", quote_key(key)),
        Update::Read
        | Update::ReadAt(_)
        | Update::Lock(_)
        | Update::Append(_)
        | Update::Include(_)
        | Update::Exclude(_) => {
            format!("the {} of {}", operation_noun(op_span), quote_key(key))
        }
    }
}

/// Describes a version of a key: "x = 2", or "the deletion of x".
fn describe_version(key: &Key, value: &VersionContent) -> String {
    match value {
        VersionContent::Value(value) => format!("{key} = {value}"),
        VersionContent::Deleted => format!("the deletion of {}", quote_key(key)),
    }
}

/// Formats a key for use in a sentence. Longer keys are quoted, since `line` or `stock` would read as ordinary words.
pub(super) fn quote_key(key: &Key) -> String {
    if key.as_bytes().len() > 1 { format!("\"{key}\"") } else { key.to_string() }
}

/// Formats keys as an English list, with the longer ones quoted.
fn quote_keys(keys: &[Key]) -> String {
    list(keys.iter().map(quote_key))
}

/// A version's value, or its deletion, as text for a caption.
fn value_text(value: &VersionContent) -> String {
    value.to_string()
}

/// The caption for a replica that holds `held` concurrent versions of a key. `met` are the values just merged, and
/// `are_confirmed` says whether all were acknowledged.
fn siblings_text(node: NodeId, key: &Key, held: u8, met: &[VersionContent], are_confirmed: bool) -> String {
    let number = match held {
        2 => "two".to_owned(),
        3 => "three".to_owned(),
        several => several.to_string(),
    };
    let (key, is_all) = (quote_key(key), usize::from(held) == met.len());
    let mut forms = Vec::new();
    if are_confirmed && is_all {
        let all = if held == 2 { "Both" } else { "All" };
        forms.push(format!("{node} kept {number} versions of {key}: {}. {all} were acknowledged.", list(met)));
        forms.push(format!("{node} kept {number} versions of {key}. {all} were acknowledged."));
    } else if is_all {
        forms.push(format!("{node} kept {number} versions of {key}: {}.", list(met)));
    }
    forms.push(format!("{node} kept {number} versions of {key}."));
    first_fitting(&forms)
}

/// The caption for a replica's merge of a key. `said` describes the result, and is shortened if it is too long.
fn merge_text(node: NodeId, key: &Key, said: &str) -> String {
    let (key, short) = (quote_key(key), said.split(':').next().unwrap_or_default());
    first_fitting(&[format!("{node} merged {key}: {said}."), format!("{node} merged {key}: {short}.")])
}

/// The caption for a write that is held back until its causal dependencies arrive.
fn held_back_text(node: NodeId, key: &Key, missing: &[Key]) -> String {
    let key = quote_key(key);
    first_fitting(&[
        format!("{node} held {key} back: it built on {}, which hadn't arrived.", quote_keys(missing)),
        format!("{node} held {key} back to wait for the writes it built on."),
        format!("{node} held a write back to wait for its causes."),
    ])
}

/// The caption for a replica that lacks versions which the client has already seen.
fn behind_client_text(node: NodeId, who: &str, missing: &[Key]) -> String {
    first_fitting(&[
        format!("{who} had seen a newer {} than {node} had, so {node} asked the others.", quote_keys(missing)),
        format!("{who} had seen newer data than {node} had, so {node} asked the others."),
    ])
}

/// The caption for a replica that has lost its disk and serves no reads until it has caught up.
fn catch_up_started_text(node: NodeId) -> String {
    first_fitting(&[
        format!("{node} lost its disk, and stopped serving reads in order to catch up."),
        format!("{node} lost its disk and stopped serving reads."),
    ])
}

/// The caption for a wiped replica that has recovered its data from the nodes in `with`.
fn caught_up_text(node: NodeId, with: NodeSet) -> String {
    format!("{node} caught up with {} and resumed serving reads.", list(with.iter()))
}

/// The caption for a replica that receives a newer version of a key, by the mechanism `way`, such as read repair.
fn received_text(node: NodeId, from: NodeId, (key, value): (&Key, &VersionContent), way: ArrivalPath) -> String {
    let (what, short) = (describe_version(key, value), format!("the newer version of {}", quote_key(key)));
    let forms = match way {
        ArrivalPath::ReadRepair => {
            vec![
                format!("Read repair updated {node} with {what}."),
                format!("Read repair updated {node} with {short}."),
            ]
        }
        ArrivalPath::WriteBack => vec![
            format!("Before it answered, a read wrote {what} back to {node}."),
            format!("Before it answered, a read wrote {short} back to {node}."),
        ],
        ArrivalPath::Handoff => {
            vec![format!("{from} handed {what} off to {node}."), format!("{from} handed {short} off to {node}.")]
        }
        ArrivalPath::AntiEntropy => vec![
            format!("After anti-entropy with {from}, {node} stored {what}."),
            format!("After anti-entropy with {from}, {node} stored {short}."),
        ],
        ArrivalPath::Causes => vec![
            format!("{from} sent {node} what it was waiting for: {what}."),
            format!("{from} sent {node} what it was waiting for: {short}."),
        ],
        ArrivalPath::CatchingUp => vec![
            format!("To catch up, {node} took {what} from {from}."),
            format!("To catch up, {node} took {short} from {from}."),
        ],
        ArrivalPath::Write | ArrivalPath::Typing => vec![format!("{node} took {what}.")],
    };
    first_fitting(&forms)
}

/// The caption for a step of hinted handoff: `node` stores, delivers or drops a write that it keeps for the replica
/// `home`.
fn hint_text(node: NodeId, home: NodeId, key: &Key, what: HintEvent) -> String {
    let key = quote_key(key);
    match what {
        HintEvent::Stored => format!("{node} kept the write of {key} for {home}, with a hint."),
        HintEvent::Delivered => format!("{home} got the new value of {key}, so {node} deleted its hint."),
        HintEvent::Expired => format!("{node}'s hint expired before {home} got the write of {key} from it."),
        HintEvent::DroppedOnSend => {
            format!("{node} sent the write of {key} to {home} and dropped the hint immediately.")
        }
    }
}

/// The caption for an anti-entropy exchange in which `leaves` Merkle tree leaves differ and `node` sends the keys in
/// `sent`.
fn trees_differ_text(node: NodeId, with: NodeId, leaves: u32, sent: &[Key]) -> String {
    let ranges = match leaves {
        1 => "1 range of keys differed".to_owned(),
        more => format!("{more} ranges of keys differed"),
    };
    let mut forms = Vec::new();
    if !sent.is_empty() {
        forms.push(format!("{node} and {with} ran anti-entropy; {node} sent its {}.", quote_keys(sent)));
        forms.push(format!("{node} and {with} ran anti-entropy; {node} sent {} keys.", sent.len()));
    }
    forms.push(format!("{node} and {with} ran anti-entropy: {ranges}."));
    first_fitting(&forms)
}

/// The caption text for a read that finds the replicas in `behind` stale, and repairs them.
fn read_repair_text(node: NodeId, key: &Key, behind: NodeSet) -> String {
    let it = if behind.len() == 1 { "it" } else { "them" };
    let forms = [
        format!("A read of {} found {} behind, so {node} repaired {it}.", quote_key(key), list(behind.iter())),
        format!("A read found {} replicas behind, so {node} repaired them.", behind.len()),
    ];
    first_fitting(&forms)
}

/// The caption text for a node that loses the hints it kept for others, with its disk if `by_wipe` and otherwise in a crash.
fn hints_lost_text(node: NodeId, hints: u32, by_wipe: bool) -> String {
    let what = if hints == 1 { "a hint".to_owned() } else { format!("{hints} hints") };
    let why = if by_wipe { "disk" } else { "memory" };
    format!("{node} lost its {why}, and with it {what} for others.")
}
