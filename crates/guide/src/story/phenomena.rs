//! Names the mechanism that the stage draws: a merge, two leaders or a quorum.

use super::panel::headline_or;
use super::state::number_word;
use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_session::lesson::System;
use netsplit_sim::base::OpId;
use netsplit_sim::base::{ClientId, SimDuration};
use netsplit_sim::protocol::Update;
use netsplit_view::stage::DisplayRole;
use netsplit_view::stage::NodeFrame;
use netsplit_view::stage::client_cards::lost_writes_since;
use netsplit_view::stage::client_cards::{is_still_served, lost_writes};
use netsplit_view::stage::mechanisms::{
    MergeCard, MergeRule, Rivalry, RivalryKind, Tally, TallyState, TallySubject, quoted,
};
use netsplit_view::text::describe::unquoted;
use netsplit_view::text::describe::{list, possessive};
use netsplit_view::trace::index::OperationSpan;
use std::collections::BTreeSet;

use super::panel::{StoryAction, StoryChoice, StoryPanel, fits};
use super::situation::Situation;

/// How long playback goes on after a merge, so that the timeline shows the merged replicas.
const MERGE_TAIL: SimDuration = SimDuration::from_millis(500);

impl Situation<'_> {
    /// The narration of the merge or the rival leaders on the stage, if there are any.
    pub(super) fn conflict(&self) -> Option<StoryPanel> {
        let mechanisms = &self.frame.mechanisms;
        let merge = mechanisms.merge.as_ref().map(|merge| self.merge(merge));
        merge.or_else(|| mechanisms.rivalry.as_ref().map(|rivalry| self.rivalry(rivalry)))
    }

    /// The narration of a merge of conflicting versions, by last writer wins, a CRDT or siblings. Once the merge is
    /// complete, it offers a next step, usually a replay with a different merge rule.
    fn merge(&self, merge: &MergeCard) -> StoryPanel {
        let (panel, action) = match &merge.rule {
            MergeRule::Lww { timestamps: [one, other] } => {
                (self.lww_merge(merge, one.0 == other.0), StoryAction::ReplayWithCrdt)
            }
            MergeRule::Counter { .. } => {
                let how = "A conflict-free replicated data type: each column counts what one node added, so the larger \
                           number is the newer one.";
                let gist = "Each node adds to its own count, so neither overwrites the other.";
                (StoryPanel::new("CRDT merge: both writes survive.", how).with_gist(gist), StoryAction::ReplayWithLww)
            }
            MergeRule::Set { .. } if merge.conflicts == Conflicts::Union => {
                (self.union_merge(merge), StoryAction::ReplayWithLww)
            }
            MergeRule::Siblings if merge.conflicts == Conflicts::Highest => {
                let how = format!(
                    "Neither write had seen the other, so the replicas keep both, and a read returns {}.",
                    quoted(&merge.result)
                );
                (StoryPanel::new("Merge: the highest value wins.", &how), StoryAction::ReplayWithLww)
            }
            MergeRule::Set { .. } => {
                let how = "In this conflict-free replicated data type (CRDT), every replica applies the same rule and ends \
                           with the same set.";
                let gist = "CRDT means conflict-free replicated data type.";
                (StoryPanel::new("CRDT merge: two sets become one.", how).with_gist(gist), StoryAction::ReplayWithLww)
            }
            MergeRule::Siblings => {
                let [one, other] = &merge.versions;
                let how = format!(
                    "Neither write had seen the other, so a read returns both {} and {}, and the client has to merge them.",
                    quoted(&one.value),
                    quoted(&other.value)
                );
                let reader = other.client.filter(|_| self.frame.has_counter);
                (
                    StoryPanel::new("Siblings: both versions are kept.", &how),
                    reader.map_or(StoryAction::ReplayWithCrdt, StoryAction::ReadSiblings),
                )
            }
        };
        // The first minute ends with its lost write.
        let action = if self.is_home() && panel.shows_violation { StoryAction::AskDatabase } else { action };
        if self.frame.has_counter {
            return panel.offering(Some(StoryChoice::Main(if merge.is_complete {
                action
            } else {
                StoryAction::Continue
            })));
        }
        let panel = panel.offering(merge.is_complete.then_some(StoryChoice::Main(action)));
        let has_settled = self.playback.session().now().time.since(merge.when.at) >= MERGE_TAIL;
        StoryPanel { is_finished: merge.is_complete && has_settled && self.is_idle(), ..panel }
    }

    /// The narration of two lists that are merged into their union, which undoes a removal on either side.
    fn union_merge(&self, merge: &MergeCard) -> StoryPanel {
        let how = "The merge keeps every item that is in either list, so it can’t tell a removed item from one that was added.";
        let undone = lost_writes_since(self.playback, merge.when.record);
        let mut writes = undone.iter().filter_map(|op| self.playback.trace_index().operation(*op));
        let Some(item) =
            writes.find_map(|it| if let Update::Exclude(item) = &it.operation.update { Some(item) } else { None })
        else {
            return StoryPanel::new("Union merge: two lists become one.", how);
        };
        let headline = headline_or(
            format!("Union merge: the removed {} is back.", unquoted(item)),
            "Union merge: a removed item is back.",
        );
        StoryPanel { shows_violation: true, ..StoryPanel::new(&headline, how) }
    }

    /// The narration of a last-writer-wins merge: which value won, and which acknowledged write was lost, if any.
    /// `is_tie` says that the two timestamps are equal.
    fn lww_merge(&self, merge: &MergeCard, is_tie: bool) -> StoryPanel {
        const HEADLINE: &str = "LWW merge: the last writer wins.";
        let [first, second] = &merge.versions;
        let (loser, winner) = if first.is_discarded { (first, second) } else { (second, first) };
        let is_kept = |node: &NodeFrame| node.disc.items.is_empty() || merge.merged_at.contains(node.id);
        let (value, is_everywhere) = (quoted(&winner.value), self.frame.nodes.iter().all(is_kept));
        let won = match winner.client.map(|client| self.client_name(client)) {
            _ if is_tie => format!("The timestamps are equal, and the {value} wins the tie on every replica."),
            Some(name) if winner.client != loser.client && is_everywhere => {
                format!("{name}’s timestamp is later, so every replica keeps {} {value}.", possessive(&name))
            }
            Some(name) if winner.client != loser.client => {
                format!("{name}’s timestamp is later, so {} {value} wins.", possessive(&name))
            }
            _ => format!("The {value} has the later timestamp, so it wins."),
        };
        let index = self.playback.trace_index();
        let is_gone = |op: &OpId| index.operation(*op).is_some_and(|write| !is_still_served(self.playback, write));
        let gone: BTreeSet<OpId> =
            lost_writes_since(self.playback, merge.when.record).into_iter().filter(is_gone).collect();
        let Some(lost) = loser.op.filter(|op| loser.is_gone && gone.contains(op)).and_then(|op| index.operation(op))
        else {
            return StoryPanel::new(HEADLINE, &won);
        };
        let (gone, name) = (Vec::from_iter(gone), self.client_name(lost.client));
        let are_adds = gone.len() > 1 && matches!(lost.operation.update, Update::Add(_));
        let (what, named) = match are_adds {
            true => (
                format!("{} are gone", self.whose_adds(&gone)),
                format!("LWW merge: {} acknowledged adds are lost.", number_word(gone.len()).to_lowercase()),
            ),
            false => (
                format!("{} is gone", self.describe_acknowledged(lost)),
                format!("LWW merge: {name}’s acknowledged write is lost."),
            ),
        };
        let detail = match self.correct_total(&gone, merge) {
            Some(total) => format!("{won} The total should be {total}, but {what}."),
            None => format!(
                "{won} {}{}.",
                what.chars().take(1).collect::<String>().to_uppercase(),
                what.chars().skip(1).collect::<String>()
            ),
        };
        let headline = if self.is_home() && fits(&named) { &named } else { HEADLINE };
        StoryPanel { shows_violation: true, ..StoryPanel::new(headline, &detail) }
    }

    /// What the number would be if the adds that are `gone` had counted. `None` unless they are all that a run of adds
    /// has lost, and the result has reached every replica.
    fn correct_total(&self, gone: &[OpId], merge: &MergeCard) -> Option<i64> {
        let amount = |op: &OpId| match self.playback.trace_index().operation(*op)?.operation.update {
            Update::Add(amount) => Some(amount),
            _ => None,
        };
        let is_all = lost_writes(self.playback).iter().all(|op| gone.contains(op)) && merge.is_complete;
        let agree = self.frame.nodes.iter().all(|node| merge.merged_at.contains(node.id));
        gone.iter().try_fold(merge.result.parse::<i64>().ok().filter(|_| is_all && agree)?, |sum, op| {
            sum.checked_add(amount(op)?)
        })
    }

    /// The narration of an old and a new leader that coexist: split brain, two primaries, a fenced primary or a zombie
    /// leader.
    fn rivalry(&self, rivalry: &Rivalry) -> StoryPanel {
        let (old, new, system) = (rivalry.old, rivalry.new, &self.scenario().system);
        let term = format!("{} {}", self.playback.trace_index().term_name(), rivalry.new_term);
        let (role, roles) =
            if system.capabilities().has_primary() { ("primary", "primaries") } else { ("leader", "leaders") };
        let (headline, detail) = match rivalry.kind {
            RivalryKind::SplitBrain => {
                let is_unfenced = matches!(system, System::Backup(config) if !config.fencing);
                let cause = if is_unfenced { "Nothing fences" } else { "Nothing has stopped" };
                let at_old = |write: &&OperationSpan| write.attempts.last().is_some_and(|attempt| attempt.to == old);
                let doomed = self.acknowledged_writes().rfind(at_old).map(|write| self.describe_acknowledged(write));
                let doomed = doomed.unwrap_or_else(|| format!("what {old} acknowledged"));
                (
                    format!("Split brain: two {roles}, two histories."),
                    format!("{cause} the old {role}. When the partition heals, {term} wins and {doomed} will be lost."),
                )
            }
            RivalryKind::TwoPrimaries => (
                format!("Two {roles}: {old} doesn’t know it was replaced."),
                format!(
                    "{new} has taken over in {term}, but {old} still takes writes. If both acknowledge one, that is split brain."
                ),
            ),
            RivalryKind::Fenced => (
                format!("{old} is fenced, so there is no split brain."),
                format!("{old} has no lease any more, so it rejects writes. {new} has taken over in {term}."),
            ),
            RivalryKind::Zombie => (
                format!("Zombie leader: {old} thinks it still leads."),
                if system.capabilities().has_primary() || !system.switched_off().is_empty() {
                    format!(
                        "{new} has taken over in {term}. {old} can’t acknowledge writes any more, so there is no split brain."
                    )
                } else {
                    format!(
                        "The majority has elected {new}. Unlike in split brain, {old} can’t acknowledge a write, so no \
                         acknowledged write is lost."
                    )
                },
            ),
        };
        // In split brain, the main button is the side panel's offer of fencing.
        let choice = if rivalry.kind.can_acknowledge() { StoryChoice::Optional } else { StoryChoice::Main };
        let gist = match rivalry.kind {
            RivalryKind::Zombie => format!("No split brain: {old} can’t acknowledge any write."),
            _ => String::new(),
        };
        StoryPanel::new(&headline, &detail).with_gist(&gist).offering(self.heal_action().map(choice))
    }

    /// The tally of the latest read or write on the stage.
    pub(super) fn request_tally(&self) -> Option<(&Tally, &OperationSpan)> {
        let is_request = |tally: &&Tally| {
            matches!(tally.subject, TallySubject::Write | TallySubject::Read | TallySubject::WriteBack)
        };
        let tallies = self.frame.mechanisms.tallies.iter().filter(is_request).filter(|tally| tally.members > 1);
        let tallies = tallies.filter(|tally| tally.state != TallyState::Reached || !tally.is_short());
        let with_request = tallies.filter_map(|tally| Some((tally, self.playback.trace_index().operation(tally.op?)?)));
        with_request.max_by_key(|(_, request)| request.record)
    }

    /// The narration of a request that collects its quorum.
    pub(super) fn quorum(&self, tally: &Tally, client: ClientId) -> StoryPanel {
        let (node, needed, members, client) = (tally.node, tally.needed, tally.members, self.client_name(client));
        let is_write = tally.subject == TallySubject::Write;
        let (request, reply) = match tally.subject {
            TallySubject::Write => ("write", "acknowledgement"),
            TallySubject::WriteBack => ("write-back", "acknowledgement"),
            _ => ("read", "reply"),
        };
        let value = if tally.value.is_empty() { request } else { &tally.value };
        let commits = is_write && self.scenario().system.has_leaders();
        if needed <= 1 {
            let (risk, why) = match is_write {
                true => {
                    ("writes can be lost", "Until the write spreads, reads can be stale and one disk failure loses it")
                }
                false => ("reads can be stale", "That replica may have missed the latest write"),
            };
            let detail = format!("{node} needs only one replica to answer {client}. {why}.");
            let panel = StoryPanel::new(&format!("No quorum: fast, but {risk}."), &detail);
            return panel.offering(Some(StoryChoice::Main(StoryAction::ReplayWithQuorum)));
        }
        let name = |counted: &_| if *counted == node { "itself".to_owned() } else { format!("{counted}") };
        let counted = list(tally.counted.iter().take(usize::from(needed)).map(name));
        let who = match self.frame.node(node).map(|node| node.role) {
            Some(DisplayRole::Leader) if !self.scenario().system.capabilities().has_primary() => {
                "The leader".to_owned()
            }
            _ => node.to_string(),
        };
        let needs = format!("a {request} needs {needed} of the {members} nodes.");
        match tally.state {
            TallyState::Counting => {
                let more = match usize::from(needed).saturating_sub(tally.counted.len()) {
                    0 | 1 => format!("one more {reply}"),
                    missing => format!("{missing} more"),
                };
                let commit = if commits { format!("commits the {value} and ") } else { String::new() };
                let answers =
                    if tally.contact == node { "answers".to_owned() } else { format!("lets {} answer", tally.contact) };
                let detail = format!("{who} has counted {counted}. After {more} it {commit}{answers} {client}.");
                StoryPanel::new(&format!("Quorum: {needs}"), &detail)
                    .offering(Some(StoryChoice::Optional(StoryAction::NextMessage)))
            }
            TallyState::Stuck => StoryPanel::new(
                &format!("No quorum: {needs}"),
                &format!("{who} has counted only {counted}, so it can’t acknowledge {client}’s {request}."),
            ),
            TallyState::Reached => {
                let done = match tally.contact {
                    _ if commits => format!("committed the {value}"),
                    _ if tally.has_leader && !tally.is_acknowledged => "knew that it still leads".to_owned(),
                    contact if contact == node => format!("answered {client}"),
                    contact => format!("let {contact} answer {client}"),
                };
                let rest = if needed < members { ", without waiting for the rest" } else { "" };
                let detail = format!("{who} {done} as soon as it had counted {counted}{rest}.");
                StoryPanel::new(&format!("Quorum reached: {needed} of the {members} nodes were enough."), &detail)
                    .offering(tally.is_acknowledged.then_some(StoryChoice::Main(StoryAction::ReplayWithoutQuorum)))
            }
        }
    }
}
