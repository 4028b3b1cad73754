//! Names the mechanism that the stage draws: a merge, two leaders or a quorum.

use netsplit_session::lesson::System;
use netsplit_sim::base::{ClientId, SimDuration};
use netsplit_sim::protocol::Update;
use netsplit_view::stage::DisplayRole;
use netsplit_view::stage::client_cards::lost_writes_since;
use netsplit_view::stage::mechanisms::{
    MergeCard, MergeRule, Rivalry, RivalryKind, Tally, TallyState, TallySubject, quoted,
};
use netsplit_view::text::describe::{list, possessive};
use netsplit_view::trace::index::OperationSpan;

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
                (StoryPanel::new("Siblings: both versions are kept.", &how), StoryAction::ReplayWithCrdt)
            }
        };
        // The first minute ends with its lost write.
        let action = if self.is_home() && panel.shows_violation { StoryAction::AskDatabase } else { action };
        let panel = panel.offering(merge.is_complete.then_some(StoryChoice::Main(action)));
        let has_settled = self.playback.session().now().time.since(merge.when.at) >= MERGE_TAIL;
        StoryPanel { is_finished: merge.is_complete && has_settled && self.is_idle(), ..panel }
    }

    /// The narration of a last-writer-wins merge: which value won, and which acknowledged write was lost, if any.
    /// `is_tie` says that the two timestamps are equal.
    fn lww_merge(&self, merge: &MergeCard, is_tie: bool) -> StoryPanel {
        const HEADLINE: &str = "LWW merge: the last writer wins.";
        let [first, second] = &merge.versions;
        let (loser, winner) = if first.is_discarded { (first, second) } else { (second, first) };
        let won = match winner.client.map(|client| self.client_name(client)) {
            _ if is_tie => {
                format!("The timestamps are equal, and the {} wins the tie on every replica.", quoted(&winner.value))
            }
            Some(name) if winner.client != loser.client => {
                format!(
                    "{name}’s timestamp is later, so every replica keeps {} {}.",
                    possessive(&name),
                    quoted(&winner.value)
                )
            }
            _ => format!("The {} has the later timestamp, so every replica keeps it.", quoted(&winner.value)),
        };
        let is_lost = |write: &&OperationSpan| {
            loser.is_gone && lost_writes_since(self.playback, merge.when.record).contains(&write.op)
        };
        let Some(lost) = loser.op.and_then(|op| self.playback.trace_index().operation(op)).filter(is_lost) else {
            return StoryPanel::new(HEADLINE, &won);
        };
        let total = self.correct_total(lost, merge).map(|total| format!("The total should be {total}, but "));
        let detail = format!("{won} {}{} is gone.", total.unwrap_or_default(), self.describe_acknowledged(lost));
        let named = format!("LWW merge: {}’s acknowledged write is lost.", self.client_name(lost.client));
        let headline = if self.is_home() && fits(&named) { &named } else { HEADLINE };
        StoryPanel { shows_violation: true, ..StoryPanel::new(headline, &detail) }
    }

    /// What the number would be if `lost` had counted. `None` unless it is one of exactly two additions since the
    /// partition began.
    fn correct_total(&self, lost: &OperationSpan, merge: &MergeCard) -> Option<i64> {
        let Update::Add(amount) = lost.operation.update else { return None };
        let writes: Vec<&OperationSpan> = self.acknowledged_writes().collect();
        let is_pair = writes.len() == 2 && writes.iter().all(|write| matches!(write.operation.update, Update::Add(_)));
        self.frame.node(merge.merged_at.iter().next()?)?.number.filter(|_| is_pair)?.checked_add(amount)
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
