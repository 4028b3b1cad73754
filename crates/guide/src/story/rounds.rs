//! The narration of an add and the read that follows it on the PACELC map: first how the class serves them, and then
//! what the read has cost.

use std::sync::Arc;

use netsplit_session::lesson::Scenario;
use netsplit_sim::base::{ClientId, NodeId};
use netsplit_sim::protocol::{Class, Otherwise};
use netsplit_view::facts::DisplayRole;
use netsplit_view::playback::pace::Speed;
use netsplit_view::stage::map::{MapFrame, place_name};
use netsplit_view::trace::index::OperationSpan;

use super::panel::{StoryAction, StoryChoice, StoryPanel};
use super::situation::Situation;
use super::statement::{Freshness, Route, Statement};
use crate::read_costs::{ReadResult, Round};
use crate::settings::spans_the_globe;
use crate::setup::Rhythm;

/// How many of the latest requests are searched for one of the user's.
const REQUESTS_SEARCHED: usize = 16;

impl Situation<'_> {
    /// The narration of the latest round. `None` if the clients keep no rhythm, or there is nothing exact to say.
    pub(super) fn round(&self, class: Class) -> Option<StoryPanel> {
        let (rhythm, map) = (Rhythm::of(self.playback.session())?, self.frame.map.as_ref()?);
        // At a fixed speed a round is over before a sentence can be read, so the result before it stays.
        let rounds = if matches!(self.playback.speed(), Speed::Fixed(_)) { 2 } else { 1 };
        let adds = rhythm.adds_until(self.playback.session().now().time).take(rounds);
        // The user's own requests aren't part of a round, and their results would be taken for its.
        let (all, seen) = (self.playback.trace_index().operations(), self.playback.records_at_cursor());
        let is_pending = |it: &OperationSpan| it.ended.as_ref().is_none_or(|(end, _)| end.record.0 >= seen);
        let latest_add = rhythm.adds_until(self.playback.session().now().time).next().unwrap_or_default();
        let mut recent = all[..all.partition_point(|it| it.record.0 < seen)].iter().rev().take(REQUESTS_SEARCHED);
        if recent.any(|it| it.is_scheduled && (it.invoked_at >= latest_add || is_pending(it))) {
            return None;
        }
        let ended = adds.filter_map(|at| Round::at(self.playback, rhythm, at)).find(|it| !it.is_pending(self.playback));
        let Some(round) = ended else {
            let place = |client: ClientId| Some(place_name(&map.site(client.into())?.name).to_owned());
            let places = [place(Rhythm::WRITER)?, place(Rhythm::READER)?];
            let statement = Statement::AddThenRead { class, route: self.route(class, map)?, gap: rhythm.gap, places };
            return Some(StoryPanel::of(vec![statement]).offering(self.cut_offer()));
        };
        let result = round.result(self.playback)?;
        let freshness = self.freshness(round, result, map)?;
        let [strict, .., fast] = Class::ALL;
        let next = match class.otherwise {
            Otherwise::Wait => Some(StoryChoice::Main(StoryAction::TryClass(fast))),
            Otherwise::BeFast if result.is_stale => Some(StoryChoice::Main(StoryAction::TryClass(strict))),
            Otherwise::BeFast => self.cut_offer(),
        };
        Some(StoryPanel::of(vec![Statement::ReadCost { class, add: round.add.op, result, freshness }]).offering(next))
    }

    /// How the cluster serves the two requests, if that is typical of its class.
    fn route(&self, class: Class, map: &MapFrame) -> Option<Route> {
        let (system, [strict, fast_reads, available, _]) = (&self.scenario().system, Class::ALL);
        let clients = self.frame.clients.get(..=Rhythm::READER.slot())?;
        if let Some(quorums) = system.capabilities().quorums() {
            let is_alone = quorums.r.max(quorums.w) == 1 && !quorums.has_one_owner;
            let is_nearest = clients.iter().all(|client| {
                let trip = |node: NodeId| map.round_trips.between(client.id.into(), node.into());
                self.frame.nodes.iter().all(|node| trip(node.id) >= trip(client.contact))
            });
            let has_all = usize::from(quorums.n) == self.frame.nodes.len();
            return (is_alone && has_all).then_some(Route::OneReplica { is_nearest });
        }
        let leader = self.frame.nodes.iter().find(|node| node.role == DisplayRole::Leader)?.id;
        let capabilities = system.capabilities();
        if class == strict && capabilities.confirms_each_read() {
            Some(Route::ThroughLeader(place_name(&map.site(leader.into())?.name).to_owned()))
        } else if class == fast_reads && capabilities.follower_reads().is_some_and(|it| it.may_be_stale()) {
            (clients[Rhythm::READER.slot()].contact != leader).then_some(Route::LocalRead)
        } else {
            (class == available && capabilities.has_primary()).then_some(Route::ThroughPrimary)
        }
    }

    /// Whether a round's read has seen its add. `None` if other requests have a part in the value.
    fn freshness(&self, round: Round<'_>, result: ReadResult, map: &MapFrame) -> Option<Freshness> {
        let [old, new] = round.old_and_new_value(self.playback)?;
        match (result.is_stale, round.was_add_acknowledged()) {
            (false, _) if result.value == new => Some(Freshness::Fresh),
            (false, false) if result.value == old => Some(Freshness::Concurrent),
            (true, true) if result.value == old => Some(Freshness::Stale {
                place: place_name(&map.site(result.node.into())?.name).to_owned(),
                percent_travelled: self.percent_travelled(round, result, map),
            }),
            _ => None,
        }
    }

    /// How far the add had come on its way to the node that answered the read, if it was in flight then.
    fn percent_travelled(&self, round: Round<'_>, result: ReadResult, map: &MapFrame) -> Option<u64> {
        let (all, answered) = (self.playback.trace_index().messages(), round.read.invoked_at + result.latency);
        let since = all[all.partition_point(|it| it.message < round.add.record)..].iter();
        let message = since
            .take_while(|it| it.sent_at < answered)
            .find(|it| it.carried_write == Some(round.add.op) && it.to == result.node.into())
            .filter(|it| it.end.is_none_or(|end| end.at > answered))?;
        let round_trip = map.round_trips.between(message.from, message.to)?;
        (200 * answered.since(message.sent_at).0).checked_div(round_trip.0)
    }
}

impl StoryPanel {
    /// Offers a partition in place of an EL class if the user has been there, since they have then seen both prices.
    /// `earlier` holds the scenarios that changes of settings have replaced.
    pub fn skip_class_already_tried(&mut self, earlier: &[Arc<Scenario>]) {
        let is_fast = |class: Class| class.otherwise == Otherwise::BeFast;
        let was_fast = |it: &Arc<Scenario>| spans_the_globe(it) && it.system.class(it.world.nodes).is_some_and(is_fast);
        if matches!(self.statements.first(), Some(Statement::ReadCost { class, .. }) if !is_fast(*class))
            && earlier.iter().any(was_fast)
        {
            self.choices = vec![StoryChoice::Main(StoryAction::Partition)];
        }
    }
}
