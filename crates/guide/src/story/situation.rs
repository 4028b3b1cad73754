//! The narration of a run that the user drives: what the partition or its healing means, and what to try next. The
//! playground's first minute is one path through it.

use super::demo::is_home;
use super::first_minute::has_clients_on_both_sides;
use crate::setup::only_adds;
use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_session::lesson::hands::manual_key;
use netsplit_session::lesson::{Scenario, System};
use netsplit_sim::base::NodeId;
use netsplit_sim::base::{ClientId, SimDuration, SimTime};
use netsplit_sim::protocol::{OnPartition, Otherwise, Update};
use netsplit_sim::sim::Command;
use netsplit_view::panels::partition_preview::{AvailabilityRule, describe_current_partition};
use netsplit_view::playback::Playback;
use netsplit_view::stage::client_cards::lost_writes_since;
use netsplit_view::stage::client_cards::{is_still_served, lost_writes};
use netsplit_view::stage::locks::LockFrame;
use netsplit_view::stage::mechanisms::{RivalryKind, TallyState};
use netsplit_view::stage::{DisplayRole, Hue, StageFrame};
use netsplit_view::text::describe::{Names, list};
use netsplit_view::trace::index::{KeyEventKind, LeadershipRole, OperationSpan, TracePoint};
use netsplit_view::trace::sides::Side;

use super::demo::{Demo, is_playground};

use super::panel::{StoryAction, StoryChoice, StoryPanel, fits, headline_or};
use super::sentence::current_sentence;
use super::state::{cut_link_count, describe_cluster, describe_fault, describe_state, number_word};
use crate::setup::fencing_switch;

/// How long an event stays in the headline. After that, the headline returns to how the cluster stands.
const NEWS_LASTS: SimDuration = SimDuration::from_secs(2);
/// How long replicas get to catch up after a heal, before the narration concludes that nothing was lost.
const CATCH_UP: SimDuration = SimDuration::from_millis(600);
/// How long the conclusion about a healed partition stays in the headline.
const CONCLUSION_LASTS: SimDuration = SimDuration::from_secs(4);

/// The input from which the narration's headline, detail and buttons are derived: a read-only view of a run at the
/// playback position, with when its latest network partition began and whether that has just been healed.
pub(super) struct Situation<'a> {
    pub(super) playback: &'a Playback,
    pub(super) frame: &'a StageFrame,
    /// When the first link was cut since the network was last healed.
    cut_at: SimTime,
    /// The heal, if no other intervention has followed it.
    healed: Option<TracePoint>,
    /// Whether cutting or healing links is all that the user has done since `cut_at`.
    is_only_cut: bool,
}

impl<'a> Situation<'a> {
    /// Scans the commands before the playback position to find when the latest partition began, whether the last
    /// command healed it, and whether anything but links was changed since. `frame` is the stage at that position.
    pub(super) fn new(playback: &'a Playback, frame: &'a StageFrame) -> Self {
        let events = playback.trace_index().key_events();
        let passed = events.partition_point(|event| event.when.record.0 < playback.records_at_cursor());
        let mut situation = Self { playback, frame, cut_at: SimTime::ZERO, healed: None, is_only_cut: true };
        let mut is_whole = true;
        for event in &events[..passed] {
            let KeyEventKind::Command(command) = &event.kind else { continue };
            if command.cuts_links() && std::mem::take(&mut is_whole) {
                (situation.cut_at, situation.is_only_cut) = (event.when.at, true);
            }
            let heals = command_heals(command);
            // A request to the counter is part of what follows a heal, whether or not it was made by hand.
            if !(frame.has_counter && matches!(command, Command::Invoke { .. })) {
                situation.healed = (heals && !is_whole).then_some(event.when);
            }
            is_whole |= heals && playback.trace_index().sides_at(event.when.record).len() < 2;
            situation.is_only_cut &= heals || command.cuts_links();
        }
        situation
    }

    pub(super) fn scenario(&self) -> &'a Scenario {
        self.playback.session().scenario()
    }

    /// Whether this is the home run, which tells the first minute.
    pub(super) fn is_home(&self) -> bool {
        is_home(&self.scenario().id)
    }

    pub(super) fn client_name(&self, client: ClientId) -> String {
        Names::new(self.playback.session().cluster().config()).client(client)
    }

    /// Whether commands lie ahead of the playback position, as in a replay.
    fn has_commands_ahead(&self) -> bool {
        let session = self.playback.session();
        session.applied() < session.active_branch().commands().len()
            || self.scenario().world.schedule.iter().any(|(at, _)| *at > session.now().time)
    }

    /// Whether no request is pending, and none will come unless the user makes one.
    pub(super) fn is_idle(&self) -> bool {
        let has_traffic = self.playback.session().cluster().clients().iter().any(|(_, client)| client.is_running);
        !has_traffic && !self.has_commands_ahead() && self.frame.clients.iter().all(|client| client.pending_count == 0)
    }

    /// The requests that were sent since the latest partition began, and have been acknowledged.
    fn acknowledged(&self) -> impl DoubleEndedIterator<Item = &'a OperationSpan> + use<'a> {
        let (all, seen) = (self.playback.trace_index().operations(), self.playback.records_at_cursor());
        all[all.partition_point(|request| request.invoked_at < self.cut_at)..].iter().filter(move |request| {
            request.is_acknowledged() && request.ended.as_ref().is_some_and(|(end, _)| end.record.0 < seen)
        })
    }

    /// The writes among them.
    pub(super) fn acknowledged_writes(&self) -> impl DoubleEndedIterator<Item = &'a OperationSpan> + use<'a> {
        self.acknowledged().filter(|request| !request.operation.update.is_read())
    }

    /// Names an acknowledged write: "Alice’s acknowledged +5".
    pub(super) fn describe_acknowledged(&self, write: &OperationSpan) -> String {
        let what = match &write.operation.update {
            Update::Add(amount) => format!("{amount:+}"),
            Update::Write(value) => value.to_string(),
            _ => "write".to_owned(),
        };
        format!("{}’s acknowledged {what}", self.client_name(write.client))
    }

    /// The action that heals the cut links, unless there are none or the script is about to.
    pub(super) fn heal_action(&self) -> Option<StoryAction> {
        let action = if self.frame.sides.len() == 2 { StoryAction::Heal } else { StoryAction::HealAll };
        (cut_link_count(self.frame) > 0 && !self.has_commands_ahead()).then_some(action)
    }

    /// The narration of the run. Only the playground offers to replay it with other settings.
    pub(super) fn narrate(&self) -> StoryPanel {
        if let Some(warning) = self.frame.lock.as_ref().and_then(LockFrame::double_holder_warning) {
            return StoryPanel::new("The lock seems to have more than one holder.", &warning);
        }
        let mut panel = self
            .pause()
            .or_else(|| self.first_zombie())
            .or_else(|| self.fenced_failover())
            .or_else(|| self.conflict())
            .unwrap_or_else(|| match self.frame.sides[..] {
                [] => self.aftermath().unwrap_or_else(|| self.connected()),
                _ => self.partitioned(),
            });
        if let Some((one, other)) = self.frame.last_link.filter(|_| self.frame.mechanisms.merge.is_none()) {
            panel.detail =
                format!("Only the link {one}–{other} still joins the two sides. Cut it to partition the network.");
        }
        if !only_adds(self.playback.session()) {
            let crdt = StoryAction::ReplayWithCrdt;
            panel.choices.retain(|choice| ![StoryChoice::Main(crdt), StoryChoice::Optional(crdt)].contains(choice));
        }
        if !is_playground(self.scenario()) {
            panel.is_finished = false;
            panel.choices.retain(|choice| {
                use StoryAction::{Continue, Heal, HealAll, NextMessage};
                matches!(choice, StoryChoice::Main(it) | StoryChoice::Optional(it) if matches!(it, Continue | Heal | HealAll | NextMessage))
            });
        }
        panel
    }

    /// The first minute is about the majority, so a zombie leader gets only the second line until the user does more
    /// than cut.
    fn first_zombie(&self) -> Option<StoryPanel> {
        let is_zombie = self.frame.mechanisms.rivalry.as_ref()?.kind == RivalryKind::Zombie;
        let counts_votes = self.scenario().system.as_raft().is_some();
        (is_zombie && counts_votes && self.is_home() && self.is_only_cut && !self.frame.sides.is_empty())
            .then(|| self.partitioned())
    }

    /// A failover that fences the old primary is part of what a PACELC class does in a partition.
    fn fenced_failover(&self) -> Option<StoryPanel> {
        let is_fenced = self.frame.mechanisms.rivalry?.kind == RivalryKind::Fenced;
        let panel = self.conflict().filter(|_| is_fenced && !self.frame.sides.is_empty())?;
        Some(self.pacelc_in_partition(panel, false))
    }

    /// The narration while the network is partitioned: what each side can do, and where it applies, what that means in
    /// PACELC terms.
    fn partitioned(&self) -> StoryPanel {
        let nodes = self.scenario().world.nodes;
        let is_available = matches!(&self.scenario().system, System::Leaderless(config)
            if config.w == 1 && config.r == 1 && !config.one_owner && config.n == nodes);
        let is_running =
            |node: NodeId| self.frame.node(node).is_some_and(|it| it.role != DisplayRole::Down && !it.is_paused);
        let is_available = is_available && self.frame.sides.iter().all(|side| side.nodes.iter().any(is_running));
        self.pacelc_in_partition(self.describe_sides(is_available), is_available)
    }

    /// What the sides of a partition can do. `is_available` says whether every node answers on its own.
    fn describe_sides(&self, is_available: bool) -> StoryPanel {
        let rules = AvailabilityRule::from_cluster(self.playback.session().cluster());
        let heal = self.heal_action();
        let what_if = (self.is_home() && heal == Some(StoryAction::Heal) && has_clients_on_both_sides(self.frame))
            .then_some(StoryAction::ReplayAsAvailable);
        let majorities = self.frame.sides.iter().filter(|side| side.has_quorum()).count();
        if rules == AvailabilityRule::Majority && self.frame.lock.is_none() && majorities < 2 {
            return self.partitioned_by_majority(what_if.or(heal).map(StoryChoice::Main));
        }
        let forecast = describe_current_partition(self.frame, &rules).unwrap_or_default();
        let System::Leaderless(config) = &self.scenario().system else {
            return StoryPanel::new(&describe_state(self.frame), &forecast).offering(heal.map(StoryChoice::Optional));
        };
        let sides = self.frame.sides.len();
        let conflicts = match config.conflicts_of(&manual_key(self.scenario())) {
            Conflicts::LastWriterWins => "the last writer wins (LWW)",
            Conflicts::Siblings => "both are kept as siblings",
            Conflicts::Union | Conflicts::Highest => "they are merged",
            _ => "a CRDT merges them",
        };
        let writing = self.writing_sides();
        if writing < 2 && is_available {
            let detail =
                format!("Any node answers on its own, so reads can be stale. If two writes conflict, {conflicts}.");
            return StoryPanel::new("AP: every side of the partition keeps answering.", &detail)
                .offering(heal.map(StoryChoice::Optional));
        }
        let (headline, detail) = match (writing, sides) {
            (0 | 1, _) => (describe_state(self.frame), forecast + self.failed_writes_note()),
            (2, 2) => (
                "Both sides acknowledge, so replicas diverge.".to_owned(),
                format!(
                    "With W = {}, neither side waits for the other. When the two writes meet, {conflicts}.",
                    config.w
                ),
            ),
            _ => (
                format!("{} partitions acknowledge different writes.", number_word(writing)),
                format!(
                    "With W = {}, no side waits for another, so the replicas diverge until you heal the links.",
                    config.w
                ),
            ),
        };
        let choice = if writing < 2 { StoryChoice::Optional } else { StoryChoice::Main };
        StoryPanel::new(&headline, &detail).offering(heal.map(choice))
    }

    /// Explains why the counter goes up on a side that can't acknowledge an add. Empty unless it has.
    fn failed_writes_note(&self) -> &'static str {
        let mut tallies = self.frame.mechanisms.side_tallies.iter();
        match tallies.any(|tally| tally.reached < tally.needed && tally.values.len() > 1) {
            true => " An add that isn’t acknowledged may still be stored.",
            false => "",
        }
    }

    /// How many sides have acknowledged a write since they were cut off, and still have a node running.
    pub(super) fn writing_sides(&self) -> usize {
        let is_running = |node: NodeId| self.frame.node(node).is_some_and(|it| it.role != DisplayRole::Down);
        let sides = self.frame.sides.iter().filter(|side| side.nodes.iter().any(is_running));
        sides.filter(|side| self.frame.side_hue(side.nodes) != Hue::Neutral).count()
    }

    /// The narration of a partition in a system that needs a majority. `next` is offered once its effect has shown.
    fn partitioned_by_majority(&self, next: Option<StoryChoice>) -> StoryPanel {
        let (quorum, voters) =
            self.frame.sides.first().map_or((0, 0), |side| (side.majority_size(), side.total_voters));
        let Some(majority) = self.frame.sides.iter().find(|side| side.has_quorum()) else {
            let detail = format!("A write needs {quorum} of the {voters} nodes, and no side can reach that many.");
            return StoryPanel::new("No side has a quorum, so nothing can commit.", &detail).offering(next);
        };
        let reaches_quorum = |leader: NodeId| {
            let is_linked = |it: &NodeId| {
                self.frame.link(leader.into(), (*it).into()).is_none_or(|it| it.passes_forward && it.passes_backward)
            };
            majority.running_voters.contains(leader)
                && majority.running_voters.iter().filter(is_linked).count() >= usize::from(quorum)
        };
        let leader = self.frame.nodes.iter().find(|node| node.role == DisplayRole::Leader && reaches_quorum(node.id));
        let has_shown = self.acknowledged().next().is_some()
            || self.is_idle()
            || self.playback.session().now().time.since(self.cut_at) > NEWS_LASTS;
        let Some(leader) = leader.filter(|_| has_shown) else {
            // A small embed shows only the headline, and its nodes have no names.
            let headline = "The network splits. Who still gets an answer?";
            let detail = format!("{} A quorum is {quorum} of the {voters} nodes.", describe_state(self.frame));
            return StoryPanel::new(headline, &detail).offering(self.heal_action().map(StoryChoice::Optional));
        };
        let others = |side: &&Side| !side.has_quorum();
        let minority = match &self.frame.mechanisms.rivalry {
            Some(rivalry) => format!(
                "{} is now a zombie leader: it can’t reach a quorum of {quorum}, so it commits nothing.",
                rivalry.old
            ),
            None => format!(
                "{} can’t reach a quorum of {quorum}, so nothing commits there.",
                list(self.frame.sides.iter().filter(others).flat_map(|side| side.nodes.iter()))
            ),
        };
        let class = self.scenario().system.class(self.scenario().world.nodes);
        let headline = match class.map(|class| (class.when_cut, class.otherwise)) {
            Some((OnPartition::Refuse, Otherwise::Wait)) => "The majority goes on, and the minority waits.",
            _ => "Only the majority can commit writes.",
        };
        // With a counter, the badges and the sides' tallies already say who leads and who has a quorum.
        let detail = match self.frame.has_counter {
            true => "An add commits only after a quorum of nodes has stored it.".to_owned(),
            false => format!("{} leads the majority. {minority}", leader.id),
        };
        StoryPanel::new(headline, &detail).offering(next)
    }

    /// What a partition that has just healed came to.
    fn aftermath(&self) -> Option<StoryPanel> {
        let healed = self.healed.filter(|_| cut_link_count(self.frame) == 0)?;
        let (index, system) = (self.playback.trace_index(), &self.scenario().system);
        let since = self.playback.session().now().time.since(healed.at);
        if since > CONCLUSION_LASTS && !self.is_idle() {
            return None;
        }
        if let Some(panel) = self.client_merge(healed) {
            return Some(panel);
        }
        let lost = lost_writes_since(self.playback, healed.record);
        let gone =
            lost.iter().filter_map(|op| index.operation(*op)).filter(|write| !is_still_served(self.playback, write));
        if let Some(write) = gone.max_by_key(|write| write.record) {
            let named = format!("{}’s acknowledged write is lost.", self.client_name(write.client));
            let why =
                if system.has_leaders() { "the winning side never had it" } else { "a concurrent write replaced it" };
            let mut what = self.describe_acknowledged(write);
            // The client's card shows its latest write, which is a different one.
            if self.acknowledged_writes().any(|it| it.client == write.client && it.invoked_at >= healed.at) {
                what += " from before the heal";
            }
            let detail = format!("The partition has healed, and {what} is gone because {why}.");
            let fencing = matches!(system, System::Backup(config) if fencing_switch(config) == Some(false))
                .then_some(StoryAction::ReplayWithFencing);
            let panel = StoryPanel::new(&headline_or(named, "An acknowledged write is lost."), &detail);
            // The first minute also ends here if a write was under way at the merge, and the loss came after its card.
            let next = fencing.or((self.is_home() && !system.has_leaders()).then_some(StoryAction::AskDatabase));
            return Some(StoryPanel { shows_violation: true, ..panel }.offering(next.map(StoryChoice::Main)));
        }
        if self.frame.nodes.iter().any(|node| self.frame.has_counter && node.disc.items.len() > 1) {
            let detail = "Neither write had seen the other. The next add builds on the greatest, and replaces both.";
            return Some(StoryPanel::new("Siblings: the replicas keep concurrent versions.", detail));
        }
        if since < CATCH_UP || !lost.is_empty() {
            return Some(StoryPanel::new(
                "The partition has healed.",
                "The replicas that were cut off are catching up.",
            ));
        }
        if let Some(fault) = describe_fault(self.frame).filter(|_| system.as_raft().is_none()) {
            let detail = format!("{fault} A write that no running node has stored can’t be read for now.");
            return Some(StoryPanel::new("The partition has healed.", &detail));
        }
        let (detail, gist) = self.describe_recovery(healed);
        let has_zombies = system.as_raft().is_some_and(|raft| !raft.check_quorum);
        let is_zombie_demo = Demo::of(self.scenario()) == Some(Demo::ZombieLeader) && has_zombies;
        let next =
            if is_zombie_demo { Some(StoryChoice::Main(StoryAction::ReplayWithCheckQuorum)) } else { self.cut_offer() };
        let headline = match lost_writes(self.playback).is_empty() {
            true => "Healed, and no acknowledged write is lost.",
            false => "Healed, and no further write is lost.",
        };
        Some(StoryPanel::new(headline, &detail).with_gist(&gist).offering(next))
    }

    /// What became of a superseded leader and of uncommitted entries since a heal, and the gist of it.
    fn describe_recovery(&self, healed: TracePoint) -> (String, String) {
        let (index, since) = (self.playback.trace_index(), healed.record.0..self.playback.records_at_cursor());
        let losses = || index.losses().iter().filter(|loss| since.contains(&loss.when.record.0));
        let mut events = index.key_events().iter().filter(|event| since.contains(&event.when.record.0));
        let deposed = events.find_map(|event| match event.kind {
            KeyEventKind::StepsDown { node, was: LeadershipRole::Leader, was_term, term, .. } if term > was_term => {
                losses().any(|loss| loss.node == node).then_some((node, term))
            }
            _ => None,
        });
        let detail = match deposed {
            Some((node, term)) => {
                let detail = format!(
                    "{node} saw {} {term} and stepped down. Its uncommitted entries were overwritten, but none had been acknowledged.",
                    index.term_name()
                );
                return (detail, format!("{node} stepped down. Only unacknowledged writes are gone."));
            }
            None if losses().next().is_some() => {
                "The minority’s uncommitted entries were overwritten, but no client had been told that they succeeded."
            }
            None => "All links work again.",
        };
        (detail.to_owned(), String::new())
    }

    /// The offer to partition a cluster that can be partitioned, unless a replay is about to.
    fn cut_offer(&self) -> Option<StoryChoice> {
        (self.frame.nodes.len() > 1 && !self.has_commands_ahead()).then_some(StoryChoice::Main(StoryAction::Partition))
    }

    /// The narration while there is no partition: the latest request or event, or else how the cluster stands.
    fn connected(&self) -> StoryPanel {
        let (scenario, now) = (self.scenario(), self.playback.session().now().time);
        let fault = describe_fault(self.frame);
        if let Some(panel) = self.overload().filter(|_| fault.is_none()) {
            return panel.offering(self.cut_offer());
        }
        let news = self.playback.last_notable_caption().and_then(|news| news.record);
        let is_current =
            |request: &OperationSpan| request.ended.as_ref().is_none_or(|(end, _)| Some(end.record) >= news);
        let is_demo = Demo::of(scenario) == Some(Demo::Quorum);
        let tally = self.request_tally().filter(|(tally, request)| {
            // A node that answers alone counts nothing, which is only worth a headline beside a quorum.
            (is_current(request) || tally.state == TallyState::Counting) && (tally.needed > 1 || is_demo)
        });
        let pacelc = self.pacelc().filter(|_| fault.is_none() && is_playground(scenario));
        if let Some((tally, request)) =
            tally.filter(|(tally, _)| pacelc.is_none() || tally.state != TallyState::Reached)
        {
            let panel = self.quorum(tally, request.client);
            return if is_demo || tally.state == TallyState::Counting {
                panel
            } else {
                panel.offering(self.cut_offer())
            };
        }
        if let Some(panel) = pacelc {
            return panel;
        }
        // The demonstration's write is still on its way to the leader.
        if is_demo && fault.is_none() && now < scenario.until {
            return StoryPanel::title_of(scenario);
        }
        let recently = SimTime(now.0.saturating_sub(NEWS_LASTS.0));
        let hint = match cut_link_count(self.frame) {
            0 if self.lacks_majority() => "No majority of the nodes is running, so nothing can commit.",
            0 => "",
            _ => "To partition the network, cut all the links between two groups of nodes.",
        };
        let panel = match (current_sentence(self.playback, SimTime::ZERO, recently, None), fault) {
            (Some((sentence, shows_violation)), _) => {
                let hint = if fits(&sentence) { hint } else { "" };
                StoryPanel { shows_violation, ..StoryPanel::new(&sentence, hint) }.fitted(&describe_state(self.frame))
            }
            (None, Some(fault)) => StoryPanel::new(&fault, hint),
            // A replay is about to cut the links itself.
            (None, None) if self.is_home() && self.has_commands_ahead() => {
                StoryPanel::new(&describe_state(self.frame), &describe_cluster(self.playback, self.frame))
            }
            (None, None) if is_playground(scenario) => {
                StoryPanel::new(StoryPanel::INVITATION, &describe_cluster(self.playback, self.frame))
            }
            (None, None) => StoryPanel::title_of(scenario),
        };
        panel.offering(self.cut_offer())
    }
}

/// Whether a command heals links.
fn command_heals(command: &Command) -> bool {
    matches!(command, Command::Heal(_) | Command::HealMany(_) | Command::HealAll)
}
