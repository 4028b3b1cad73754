//! The narration of a run that the user drives: what the partition or its healing means, and what to try next. The
//! playground's first minute is one path through it.

use netsplit_session::lesson::Scenario;
use netsplit_sim::base::{NodeId, NodeSet, SimDuration, SimTime};
use netsplit_sim::sim::{Command, Outcome};
use netsplit_view::facts::DisplayRole;
use netsplit_view::playback::Playback;
use netsplit_view::stage::client_cards::lost_writes;
use netsplit_view::stage::locks::LockFrame;
use netsplit_view::stage::mechanisms::TallyState;
use netsplit_view::stage::partition_preview::{unreliable_link, unreliable_links};
use netsplit_view::stage::{LinkState, NodeFrame, StageFrame};
use netsplit_view::trace::index::{KeyEventKind, OperationSpan, OutageKind, TracePoint};

use super::demo::{Demo, is_home, is_playground};
use super::first_minute::START_TIME;
use super::news::{latest_loss, latest_news, many_losses};
use super::panel::{StoryAction, StoryChoice, StoryPanel};
use super::state::{ClusterState, cut_link_count, introduce_cluster};
use super::statement::Statement;
use super::wording::Wording;
use crate::setup::only_adds;

/// How long an event stays in the narration. After that, it returns to how the cluster stands.
pub(super) const NEWS_LASTS: SimDuration = SimDuration::from_secs(4);
/// The first election is over by this time, and is no news when the page opens.
const START_UP: SimTime = SimTime::from_millis(1_500);
/// A leader reaches a restarted node within this time, if it can.
const FIRST_CONTACT: SimDuration = SimDuration::from_millis(300);

/// The input from which the narration's headline, detail and buttons are derived: a read-only view of a run at the
/// playback position, with when its latest network partition began and whether that has just been healed.
pub(super) struct Situation<'a> {
    pub(super) playback: &'a Playback,
    pub(super) frame: &'a StageFrame,
    /// When the first link was cut since the network was last healed.
    pub(super) cut_at: SimTime,
    /// The heal, if no other intervention has followed it.
    pub(super) healed: Option<TracePoint>,
    /// Whether cutting or healing links is all that the user has done since `cut_at`.
    pub(super) is_only_cut: bool,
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

    /// Whether commands lie ahead of the playback position, as in a replay.
    fn has_commands_ahead(&self) -> bool {
        let session = self.playback.session();
        session.applied() < session.active_branch().commands().len()
            || self.scenario().world.schedule.iter().any(|(at, _)| *at > session.now().time)
    }

    /// Whether a node's disk has been erased, which voids the protocol's guarantees.
    pub(super) fn has_wiped_disk(&self) -> bool {
        let session = self.playback.session();
        session.active_branch().commands()[..session.applied()]
            .iter()
            .any(|(_, it)| matches!(it.command(), Some(Command::Wipe(_))))
    }

    /// Whether the Raft nodes of a shared counter have disagreed on what was committed.
    pub(super) fn has_forked(&self) -> bool {
        self.frame.has_counter && self.playback.trace_index().has_forked(self.playback.records_at_cursor())
    }

    /// Whether an acknowledged write has been lost, or a wiped disk may have doomed one.
    pub(super) fn may_have_losses(&self) -> bool {
        self.has_wiped_disk() || !lost_writes(self.playback).is_empty()
    }

    /// Whether no request is pending, and none will come unless the user makes one.
    pub(super) fn is_idle(&self) -> bool {
        let has_traffic = self.playback.session().cluster().clients().iter().any(|(_, client)| client.is_running);
        !has_traffic && !self.has_commands_ahead() && self.frame.clients.iter().all(|client| client.pending_count == 0)
    }

    /// The requests that were sent since the latest partition began, and have been acknowledged.
    pub(super) fn acknowledged(&self) -> impl DoubleEndedIterator<Item = &'a OperationSpan> + use<'a> {
        let (all, seen) = (self.playback.trace_index().operations(), self.playback.records_at_cursor());
        all[all.partition_point(|request| request.invoked_at < self.cut_at)..].iter().filter(move |request| {
            request.is_acknowledged() && request.ended.as_ref().is_some_and(|(end, _)| end.record.0 < seen)
        })
    }

    /// The writes among them.
    pub(super) fn acknowledged_writes(&self) -> impl DoubleEndedIterator<Item = &'a OperationSpan> + use<'a> {
        self.acknowledged().filter(|request| !request.operation.update.is_read())
    }

    /// The action that heals the cut links, unless there are none or the script is about to.
    pub(super) fn heal_action(&self) -> Option<StoryAction> {
        let action = if self.frame.sides.len() == 2 { StoryAction::Heal } else { StoryAction::HealAll };
        (cut_link_count(self.frame) > 0 && !self.has_commands_ahead()).then_some(action)
    }

    /// The narration of the run. Only the playground offers to replay it with other settings.
    pub(super) fn narrate(&self) -> StoryPanel {
        let wording = Wording(self.playback);
        if let Some(holders) = self.frame.lock.as_ref().and_then(LockFrame::double_holder_warning) {
            return wording.fill(StoryPanel::of(vec![Statement::LockHeldTwice(holders)]));
        }
        let mut panel = self
            .pause()
            .or_else(|| self.partition_before_zombie())
            .or_else(|| self.fenced_failover())
            .or_else(|| self.conflict())
            .unwrap_or_else(|| match self.frame.sides[..] {
                [] => self.aftermath().unwrap_or_else(|| self.connected()),
                _ => self.partitioned(),
            });
        if self.frame.mechanisms.merge.is_none() && !self.frame.mechanisms.is_for_one_instant() {
            panel = self.with_recent_loss(panel);
            panel.statements.extend(self.frame.last_link.map(|(one, other)| Statement::LastLink(one, other)));
            panel.statements.extend(self.late_commits().filter(|_| !self.has_forked()));
            let wire =
                self.unreliable_client_link().or_else(|| self.cut_off_client()).or_else(|| self.cut_client_link());
            panel.statements.extend(wire.or_else(|| self.unapplied_logs()));
            panel.statements.extend(self.blocked_leader().filter(Statement::is_urgent));
            let has_loss = matches!(panel.statements.first(), Some(Statement::WriteLost { .. }));
            panel.statements.extend(self.skewed_clock().filter(|_| has_loss));
            // With the offer to cut, a phone has no room to name the link.
            if panel.statements.iter().any(|it| matches!(it, Statement::ClientLinkCut(..))) {
                let cuts = panel.choices.iter_mut().filter(|it| **it == StoryChoice::Main(StoryAction::Partition));
                cuts.for_each(|choice| *choice = StoryChoice::Main(StoryAction::HealAll));
            }
            let is_plain = matches!(panel.statements.first(), Some(Statement::State(_) | Statement::Healed { .. }));
            panel.statements.extend((is_plain && self.has_forked()).then_some(Statement::LogsForked));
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
        wording.fill(panel)
    }

    /// The adds to the shared counter that were committed although their clients had stopped waiting, if one just has been.
    fn late_commits(&self) -> Option<Statement> {
        let (index, seen) = (self.playback.trace_index(), self.playback.records_at_cursor());
        let committed_late = |request: &OperationSpan| match (&request.ended, request.committed) {
            (Some((end, Outcome::Unknown)), Some(commit)) if *end < commit && self.healed < Some(commit) => {
                (commit.record.0 < seen && !request.operation.update.is_read() && !index.is_abandoned(request))
                    .then_some((request.op, commit.at))
            }
            _ => None,
        };
        (self.frame.has_counter && self.scenario().system.is_consensus()).then_some(())?;
        let (adds, times): (Vec<_>, Vec<SimTime>) = index.operations().iter().filter_map(committed_late).unzip();
        let is_news = self.playback.session().now().time.since(times.into_iter().max()?) <= NEWS_LASTS;
        is_news.then_some(Statement::CommittedAfterTimeout(adds))
    }

    /// Puts a loss that has just happened in the place of what a panel says about a fault.
    fn with_recent_loss(&self, panel: StoryPanel) -> StoryPanel {
        let since = SimTime(self.playback.session().now().time.0.saturating_sub(NEWS_LASTS.0));
        let is_untold =
            self.frame.has_counter && !panel.shows_violation && cut_link_count(self.frame) > 0 && !self.has_forked();
        let Some(loss) = is_untold.then(|| latest_loss(self.playback, since)).flatten() else { return panel };
        let statements = vec![loss, Statement::State(ClusterState::of(self.frame))];
        StoryPanel { choices: panel.choices, ..StoryPanel::of(statements) }
    }

    /// An unreliable link of a client that is using it, or finds it down. The stage draws it like any other.
    fn unreliable_client_link(&self) -> Option<Statement> {
        unreliable_links(self.playback).find_map(|(from, to)| {
            let (client, node) = (from.client().or(to.client())?, from.node().or(to.node())?);
            let own = self.frame.clients.get(client.slot())?;
            (own.contact == node || !own.reachable_nodes.contains(node))
                .then_some(Statement::ClientLinkUnreliable(client, node))
        })
    }

    /// A client of the shared counter that reaches no node. It has no side of its own on the stage.
    fn cut_off_client(&self) -> Option<Statement> {
        let client = self.frame.clients.iter().find(|it| self.frame.has_counter && it.reachable_nodes.is_empty())?;
        Some(Statement::ClientCutOff(client.id))
    }

    /// A client of the shared counter that lacks a link to a node of its own side, preferably to the leader. During a
    /// partition, that is only worth the line if its last write has failed.
    fn cut_client_link(&self) -> Option<Statement> {
        let (all, seen) = (self.playback.trace_index().operations(), self.playback.records_at_cursor());
        let (sides, running) = (&self.frame.sides, self.frame.nodes_where(NodeFrame::is_running));
        let leaders = self.frame.nodes_where(|node| node.role == DisplayRole::Leader);
        self.frame.clients.iter().filter(|_| self.frame.has_counter).find_map(|client| {
            let is_beside =
                |node: &NodeId| sides.iter().all(|it| it.nodes.contains(*node) == it.nodes.contains(client.contact));
            let missed = running.difference(client.reachable_nodes).iter().filter(is_beside);
            let node = missed.min_by_key(|node| !leaders.contains(*node))?;
            let has_ended = |it: &OperationSpan| it.ended.as_ref().is_some_and(|(end, _)| end.record.0 < seen);
            let last = all.iter().rfind(|it| it.client == client.id && !it.operation.update.is_read() && has_ended(it));
            let has_failed = last.is_some_and(|it| !it.is_acknowledged()) && !client.is_cut_off;
            (sides.is_empty() || has_failed).then_some(Statement::ClientLinkCut(client.id, node))
        })
    }

    /// The Raft nodes that show an old value because no leader has reached them since their restart.
    fn unapplied_logs(&self) -> Option<Statement> {
        self.scenario().system.as_raft().filter(|_| self.frame.has_counter)?;
        let (index, cluster) = (self.playback.trace_index(), self.playback.session().cluster());
        let (now, seen) = (self.playback.session().now().time, self.playback.records_at_cursor());
        let waits = |node: &NodeId| {
            let mut crashes =
                index.outages().iter().filter(|it| it.fault == OutageKind::Down(*node) && !it.is_late_start);
            let crash = crashes.rfind(|it| it.from.record.0 < seen);
            let Some(restart) = crash.and_then(|it| it.until).filter(|it| it.at + FIRST_CONTACT < now) else {
                return false;
            };
            let mut commands = self.playback.session().active_branch().commands().iter();
            let stopped = crash.map(|it| it.from.at)..=Some(restart.at);
            if commands.any(|(moment, it)| *it == Command::Wipe(*node) && stopped.contains(&Some(moment.time))) {
                return false;
            }
            let mut since = index.commit_indexes().iter().rev().take_while(|(when, ..)| *when > restart);
            !since.any(|(when, other, _)| other == node && when.record.0 < seen)
                && cluster.observation(*node).is_some_and(|it| it.applied_index < it.last_index)
        };
        let nodes: NodeSet = self.frame.nodes_where(NodeFrame::is_running).iter().filter(waits).collect();
        (!nodes.is_empty()).then_some(Statement::LogsNotApplied(nodes))
    }

    /// The offer to partition a cluster that can be partitioned, unless a replay is about to.
    pub(super) fn cut_offer(&self) -> Option<StoryChoice> {
        (self.frame.nodes.len() > 1 && !self.has_commands_ahead()).then_some(StoryChoice::Main(StoryAction::Partition))
    }

    /// Whether the cluster has links to cut, and nothing else is wrong with it.
    fn is_inviting(&self) -> bool {
        self.frame.nodes.len() > 1
            && !self.may_have_losses()
            && self.scenario().world.network.between_nodes.loss_ppm == 0
    }

    /// The narration while there is no partition: the latest request or event, or else how the cluster stands.
    fn connected(&self) -> StoryPanel {
        let (scenario, now) = (self.scenario(), self.playback.session().now().time);
        let fault = ClusterState::fault(self.frame);
        if let Some(overload) = self.overload().filter(|_| fault.is_none()) {
            return StoryPanel::of(vec![overload]).offering(self.cut_offer());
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
            return StoryPanel::of(vec![Statement::Title]);
        }
        let recently = match now >= START_TIME || is_playground(scenario) {
            true => news_since(now),
            false => SimTime(now.0.saturating_sub(NEWS_LASTS.0)),
        };
        // A link that is only slow because of its distance isn't a fault.
        let is_marked = |(one, other): &(NodeId, NodeId)| {
            self.frame.link((*one).into(), (*other).into()).is_some_and(|it| it.state != LinkState::Up)
        };
        let unreliable = unreliable_link(self.playback).filter(is_marked);
        let hint = match (cut_link_count(self.frame), unreliable) {
            (0, _) if self.lacks_majority() => Some(Statement::NoMajorityRunning),
            (_, Some((one, other))) => Some(Statement::UnreliableLink(one, other)),
            (0, None) => self.blocked_leader().filter(|it| fault.is_some() && !it.is_urgent()),
            _ => Some(Statement::HowToPartition),
        };
        let state = Statement::State(ClusterState::of(self.frame));
        // Under load, one loss follows another too fast for each to be told.
        let losses = latest_loss(self.playback, recently).filter(|it| matches!(it, Statement::WritesLost(_)));
        let mut statements = match losses.or_else(|| latest_news(self.playback, SimTime::ZERO, recently, None)) {
            Some(news) => vec![news, state],
            None if fault.is_some() || unreliable.is_some() => vec![state],
            None if let Some(losses) = many_losses(self.playback).filter(|_| !self.has_wiped_disk()) => {
                vec![losses, state]
            }
            None if self.lacks_primary() => vec![state, Statement::NoPrimary],
            // A replay is about to cut the links itself.
            None if self.is_home() && self.has_commands_ahead() || is_playground(scenario) && !self.is_inviting() => {
                vec![state, self.empty_replicas().unwrap_or_else(|| introduce_cluster(self.playback, self.frame))]
            }
            None if is_playground(scenario) => {
                vec![Statement::Invitation, introduce_cluster(self.playback, self.frame)]
            }
            None => vec![Statement::Title],
        };
        statements.extend(hint);
        StoryPanel::of(statements).offering(self.cut_offer())
    }
}

/// The time from which events are still news. The first election is only that while it lasts.
pub(super) fn news_since(now: SimTime) -> SimTime {
    let before = |length: SimDuration| SimTime(now.0.saturating_sub(length.0));
    before(NEWS_LASTS).max(START_UP.min(before(FIRST_CONTACT)))
}

/// Whether a command heals links.
fn command_heals(command: &Command) -> bool {
    matches!(command, Command::Heal(_) | Command::HealMany(_) | Command::HealAll)
}
