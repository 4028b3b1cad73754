//! Names the mechanism that the stage draws: a merge, two leaders or a quorum.

use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_session::lesson::hands::manual_key;
use netsplit_sim::base::{ClientId, OpId, SimDuration};
use netsplit_sim::protocol::Update;
use netsplit_view::facts::{DisplayRole, RivalryKind};
use netsplit_view::panels::scoreboard::writes_at_risk;
use netsplit_view::stage::NodeFrame;
use netsplit_view::stage::client_cards::{is_still_served, lost_writes, lost_writes_since};
use netsplit_view::stage::mechanisms::{MergeCard, MergeProgress, MergeRule, Rivalry, Tally, TallyState, TallySubject};
use netsplit_view::trace::index::OperationSpan;

use super::panel::{StoryAction, StoryChoice, StoryPanel};
use super::situation::Situation;
use super::state::cut_link_count;
use super::statement::{LwwMerge, Merge, Rivals, Statement};

/// How long playback goes on after a merge, so that the timeline shows the merged replicas.
const MERGE_TAIL: SimDuration = SimDuration::from_millis(500);

impl Situation<'_> {
    /// The narration of the merge or the rival leaders on the stage, if there are any.
    pub(super) fn conflict(&self) -> Option<StoryPanel> {
        let mechanisms = &self.frame.mechanisms;
        let merge = mechanisms.merge.as_ref().and_then(|merge| self.merge(merge));
        merge.or_else(|| mechanisms.rivalry.map(|rivalry| self.rivalry(rivalry)))
    }

    /// The narration of a merge of conflicting versions, by last writer wins, a CRDT or siblings. Once the merge is
    /// complete, it offers a next step, usually a replay with a different merge rule.
    fn merge(&self, merge: &MergeCard) -> Option<StoryPanel> {
        if merge.progress == MergeProgress::Working {
            let MergeCard { node, conflicts, is_for_read, .. } = *merge;
            let values = merge.versions.each_ref().map(|it| it.value.clone());
            return Some(StoryPanel::of(vec![Statement::Merge(Merge::Working {
                node,
                values,
                conflicts,
                is_for_read,
            })]));
        }
        let told = match &merge.rule {
            MergeRule::Lww { timestamps: [one, other] } => Merge::Lww(self.lww_merge(merge, one.0 == other.0)),
            MergeRule::Counter { .. } => Merge::Counter {
                has_losses: merge.has_losses,
                has_stopped_node: self.frame.nodes.iter().any(|it| !it.is_running()),
            },
            MergeRule::Set { .. } if merge.conflicts == Conflicts::Union => self.union_merge(merge),
            MergeRule::Set { .. } => Merge::Set,
            MergeRule::Siblings if merge.conflicts == Conflicts::Highest => Merge::HighestWins(merge.result.clone()),
            // Either side may have had siblings already, of which the other has replaced some.
            MergeRule::Siblings if self.frame.has_counter => match self.most_siblings() {
                values if values.len() > 1 => {
                    let is_everywhere = self.held_values().all(|held| held.is_empty() || held == values);
                    Merge::Siblings { values, is_everywhere }
                }
                _ => return None,
            },
            MergeRule::Siblings => {
                let values = merge.versions.iter().map(|it| it.value.clone()).collect();
                Merge::Siblings { values, is_everywhere: merge.is_complete }
            }
        };
        let statement = Statement::Merge(told.clone());
        let action = match (&told, merge.versions[1].client) {
            // The first minute ends with its lost write.
            _ if self.is_home() && statement.is_violation() => StoryAction::AskDatabase,
            (Merge::Siblings { .. }, Some(reader)) if self.frame.has_counter => StoryAction::ReadSiblings(reader),
            (Merge::Siblings { .. } | Merge::Lww(_), _) => StoryAction::ReplayWithCrdt,
            _ => StoryAction::ReplayWithLww,
        };
        let (panel, action) = (StoryPanel::of(vec![statement]), merge.is_complete.then_some(action));
        if merge.progress == MergeProgress::Spreading {
            return Some(panel);
        }
        if self.frame.has_counter {
            return Some(panel.offering(Some(StoryChoice::Main(action.unwrap_or(StoryAction::Continue)))));
        }
        let has_settled = self.playback.session().now().time.since(merge.when.at) >= MERGE_TAIL;
        let is_finished = merge.is_complete && has_settled && self.is_idle();
        Some(StoryPanel { is_finished, ..panel }.offering(action.map(StoryChoice::Main)))
    }

    /// The values that each running node holds.
    fn held_values(&self) -> impl Iterator<Item = Vec<String>> {
        let (cluster, key) = (self.playback.session().cluster(), manual_key(self.scenario()));
        let running = self.frame.nodes.iter().filter(|node| node.is_running());
        running
            .filter_map(move |node| cluster.values(node.id, &key))
            .map(|it| it.iter().map(ToString::to_string).collect())
    }

    /// The values of the running replica that holds the most. Among equals, it is one with the merge card's result.
    pub(super) fn most_siblings(&self) -> Vec<String> {
        let result = self.frame.mechanisms.merge.as_ref().map_or("", |merge| &merge.result);
        let is_on_card = |values: &[String]| values.iter().all(|value| result.split(" | ").any(|it| it == value));
        self.held_values().max_by_key(|values| (values.len(), is_on_card(values))).unwrap_or_default()
    }

    /// A merge of two lists into their union, which undoes a removal on either side.
    fn union_merge(&self, merge: &MergeCard) -> Merge {
        let removed = |op: OpId| match &self.playback.trace_index().operation(op)?.operation.update {
            Update::Exclude(item) => Some(item.clone()),
            _ => None,
        };
        Merge::Union(lost_writes_since(self.playback, merge.when.record).into_iter().find_map(removed))
    }

    /// Which value has won a last-writer-wins merge, and which acknowledged writes that has lost. `is_tie` says that the
    /// two timestamps are equal.
    fn lww_merge(&self, merge: &MergeCard, is_tie: bool) -> LwwMerge {
        let [first, second] = &merge.versions;
        let (loser, winner) = if first.is_discarded { (first, second) } else { (second, first) };
        let is_kept =
            |node: &NodeFrame| node.is_running() && node.disc.items.is_empty() || merge.merged_at.contains(node.id);
        let index = self.playback.trace_index();
        let is_gone = |op: &OpId| index.operation(*op).is_some_and(|write| !is_still_served(self.playback, write));
        let mut lost = lost_writes_since(self.playback, merge.when.record);
        lost.retain(is_gone);
        netsplit_sim::base::sort_by_key(&mut lost, |op| (Some(*op) == loser.op, *op));
        lost.dedup();
        if !loser.is_gone || lost.last() != loser.op.as_ref() {
            lost.clear();
        }
        let [won, other] = [winner, loser].map(|version| index.operation(version.op?));
        let is_earlier = won.zip(other).is_some_and(|(won, other)| {
            won.is_acknowledged() && won.ended.as_ref().is_some_and(|(end, _)| end.record < other.record)
        });
        LwwMerge {
            is_skewed: is_earlier && !is_tie,
            value: winner.value.clone(),
            winner: winner.client.filter(|_| winner.client != loser.client),
            is_tie,
            is_everywhere: self.frame.nodes.iter().all(is_kept),
            has_earlier_losses: lost_writes(self.playback).iter().any(|op| !lost.contains(op) && is_gone(op)),
            correct_total: self.correct_total(&lost, merge).filter(|total| total.to_string() != merge.result),
            lost,
        }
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
    fn rivalry(&self, rivalry: Rivalry) -> StoryPanel {
        let at_old = |write: &&OperationSpan| write.attempts.last().is_some_and(|attempt| attempt.to == rivalry.old);
        let mut acknowledged = self.acknowledged_writes().filter(at_old);
        // A write from just before the partition may be at risk as well.
        let doomed = acknowledged.next().filter(|_| {
            rivalry.kind == RivalryKind::SplitBrain
                && acknowledged.next().is_none()
                && writes_at_risk(self.playback) < 2
        });
        // In split brain, the main button is the side panel's offer of fencing.
        let choice = if rivalry.kind.can_acknowledge() { StoryChoice::Optional } else { StoryChoice::Main };
        let (doomed, is_healed) = (doomed.map(|write| write.op), cut_link_count(self.frame) == 0);
        let nodes = self.frame.nodes.iter();
        let crowns =
            nodes.filter(|it| it.role == DisplayRole::Leader || self.frame.mechanisms.keeps_crown(it.id)).count();
        let may_have_losses = self.may_have_losses();
        // A primary may have been promoted without any vote.
        let has_voted_twice = rivalry.old_term == rivalry.new_term
            && !rivalry.has_primary
            && self.has_wiped_disk()
            && self.scenario().system.switched_off().is_empty();
        let has_writes_at_risk = rivalry.kind == RivalryKind::Zombie && writes_at_risk(self.playback) > 0;
        let rivals =
            Rivals { rivalry, doomed, is_healed, crowns, may_have_losses, has_writes_at_risk, has_voted_twice };
        StoryPanel::of(vec![Statement::Rivals(rivals)]).offering(self.heal_action().map(choice))
    }

    /// The tally of the latest read or write on the stage.
    pub(super) fn request_tally(&self) -> Option<(&Tally, &OperationSpan)> {
        let is_request = |tally: &&Tally| {
            // With enough replies and no result, it waits for something other than a quorum.
            matches!(tally.subject, TallySubject::Write | TallySubject::Read | TallySubject::WriteBack)
                && (tally.state == TallyState::Reached || tally.is_short())
        };
        let tallies = self.frame.mechanisms.tallies.iter().filter(is_request).filter(|tally| tally.members > 1);
        let tallies = tallies.filter(|tally| tally.state != TallyState::Reached || !tally.is_short());
        let with_request = tallies.filter_map(|tally| Some((tally, self.playback.trace_index().operation(tally.op?)?)));
        with_request.max_by_key(|(_, request)| request.record)
    }

    /// The narration of a request that collects its quorum.
    pub(super) fn quorum(&self, tally: &Tally, client: ClientId) -> StoryPanel {
        let is_at_leader = self.frame.node(tally.node).is_some_and(|node| node.role == DisplayRole::Leader)
            && !self.scenario().system.capabilities().has_primary();
        let choice = match tally.state {
            _ if tally.needed <= 1 => Some(StoryChoice::Main(StoryAction::ReplayWithQuorum)),
            TallyState::Counting => Some(StoryChoice::Optional(StoryAction::NextMessage)),
            TallyState::Stuck => None,
            TallyState::Reached => tally.is_acknowledged.then_some(StoryChoice::Main(StoryAction::ReplayWithoutQuorum)),
        };
        StoryPanel::of(vec![Statement::Quorum { tally: tally.clone(), client, is_at_leader }]).offering(choice)
    }
}
