//! The latest turning point or consequence that still matters. Repeated events are counted rather than announced again.

use std::collections::BTreeSet;

use netsplit_sim::base::{ClientId, OpId, RecordId, SimTime};
use netsplit_sim::protocol::{AdminCommand, Update};
use netsplit_sim::sim::{Command, Outcome};
use netsplit_view::playback::Playback;
use netsplit_view::playback::caption::{Caption, CaptionSubject, Rank, for_event};
use netsplit_view::stage::client_cards::{is_stale_read, is_still_served, lost_writes, lost_writes_since};
use netsplit_view::stage::membership;
use netsplit_view::text::describe::Names;
use netsplit_view::trace::index::{KeyEventKind, LossKind, OperationSpan, ReplicaEvent, TracePoint, reported_loss};

use super::statement::Statement;

/// The news at the cursor for a story that began at `since`. Events from before `told` have already been shown.
/// `conflict` is two conflicting values that nodes hold.
pub(super) fn latest_news(
    playback: &Playback,
    since: SimTime,
    told: SimTime,
    conflict: Option<[&str; 2]>,
) -> Option<Statement> {
    let run = StoryNarrator { playback, story_start: since };
    let overtaking = run.unannounced_change();
    let news = overtaking.as_ref().or(playback.last_notable_caption());
    let news = news.filter(|news| news.at >= told && run.is_still_current(news));
    let newer = run.last_stale_read().filter(|(read, _)| {
        let is_newer =
            |end: TracePoint| news.is_none_or(|news| news.rank < Rank::LostWrite && news.record < Some(end.record));
        read.ended.as_ref().is_some_and(|(end, _)| end.at >= told && is_newer(*end))
    });
    if let Some((read, count)) = newer {
        return Some(Statement::StaleRead { read: read.op, count });
    }
    let news = news?;
    let meeting =
        conflict.filter(|_| run.is_heal_without_voters(news)).map(|it| Statement::ValuesMeet(it.map(str::to_owned)));
    let specific = meeting.or_else(|| run.for_client(news)).or_else(|| run.removal(news));
    Some(specific.unwrap_or_else(|| Statement::Event(news.clone())))
}

/// From this many lost writes, the narration counts them instead of naming the latest.
const MANY_LOSSES: usize = 4;

/// The latest loss of an acknowledged write since a time. A replica may still serve that write.
pub(super) fn latest_loss(playback: &Playback, since: SimTime) -> Option<Statement> {
    let (index, run) = (playback.trace_index(), StoryNarrator { playback, story_start: since });
    let events = index.key_events().get(index.first_event_at(since)..playback.events_before_cursor())?;
    let lost = lost_writes_since(playback, events.first()?.when.record);
    let last = events.iter().rfind(|event| run.lost_op(&event.kind).is_some_and(|(op, _)| lost.contains(&op)))?;
    many_losses(playback).or_else(|| run.lost_write(&last.kind))
}

/// How many writes a shared counter has lost, if they are many.
pub(super) fn many_losses(playback: &Playback) -> Option<Statement> {
    playback.session().scenario().counter.as_ref()?;
    Some(gone_writes(playback, RecordId(0)).len()).filter(|total| *total >= MANY_LOSSES).map(Statement::WritesLost)
}

/// The acknowledged writes that were lost since a record, and that no replica serves any more.
pub(super) fn gone_writes(playback: &Playback, since: RecordId) -> BTreeSet<OpId> {
    let is_gone = |op: &OpId| playback.trace_index().operation(*op).is_some_and(|it| !is_still_served(playback, it));
    lost_writes_since(playback, since).into_iter().filter(is_gone).collect()
}

/// Whether an event's caption counts the nodes that can reach each other, which any further fault may change.
fn is_quorum_count(kind: &KeyEventKind) -> bool {
    matches!(kind, KeyEventKind::QuorumLost { .. } | KeyEventKind::QuorumRegained { .. })
}

/// Reads the events between the start of a narrated run and the playback position.
struct StoryNarrator<'a> {
    playback: &'a Playback,
    story_start: SimTime,
}

impl<'a> StoryNarrator<'a> {
    /// The operations that have ended since the story began, oldest first.
    fn completed_operations(&self) -> impl DoubleEndedIterator<Item = &'a OperationSpan> + use<'a> {
        let (since, seen) = (self.story_start, self.playback.records_at_cursor());
        let bars = self.playback.trace_index().operations();
        let is_seen = move |bar: &&OperationSpan| bar.ended.as_ref().is_some_and(|(end, _)| end.record.0 < seen);
        bars[bars.partition_point(|bar| bar.invoked_at < since)..].iter().filter(is_seen)
    }

    /// The caption of the latest cut, heal or removal, while it still queues behind an earlier one. The stage shows it at once, so
    /// the narration must too. Only a lost write is worth finishing first.
    fn unannounced_change(&self) -> Option<Caption> {
        let shown = self.playback.last_notable_caption().filter(|shown| shown.rank < Rank::LostWrite)?;
        let (index, seen) = (self.playback.trace_index(), self.playback.records_at_cursor());
        let events = index.key_events();
        let passed = events[..events.partition_point(|event| event.when.record.0 < seen)].iter().enumerate();
        let is_change = |command: &Command| {
            command.cuts_links()
                || matches!(command, Command::HealAll | Command::Order { order: AdminCommand::RemoveServer(_), .. })
        };
        let mut queued = passed
            .rev()
            .take_while(|(_, event)| event.when.at > shown.at || shown.record.is_some_and(|it| event.when.record > it));
        let (place, _) = queued.find(|(_, event)| matches!(&event.kind, KeyEventKind::Command(it) if is_change(it)))?;
        for_event(index, &Names::new(self.playback.session().cluster().config()), place)
    }

    /// Says that a node has left the cluster, once the operator's request that a caption reports has been carried out.
    fn removal(&self, news: &Caption) -> Option<Statement> {
        let node = self.events_of(news).find_map(|kind| match kind {
            KeyEventKind::Command(Command::Order { order: AdminCommand::RemoveServer(node), .. }) => Some(*node),
            _ => None,
        })?;
        let members = membership(self.playback.session().cluster())?;
        let voters = members.voters.len();
        (!members.voters.contains(node) && !members.learners.contains(node))
            .then_some(Statement::Removed { node, voters })
    }

    /// Whether a caption still applies. One about a client's request no longer does once that client has had a later
    /// acknowledgement, nor one about a lost write once a sum that includes it has won.
    fn is_still_current(&self, news: &Caption) -> bool {
        let reported =
            |kind: &KeyEventKind| if let KeyEventKind::Replica(it) = kind { reported_loss(it) } else { None };
        if self.events_of(news).find_map(reported).is_some_and(|(op, _)| !lost_writes(self.playback).contains(&op)) {
            return false;
        }
        let is_about_sides = (news.rank == Rank::Quorum || news.subject == CaptionSubject::Intervention)
            && self.playback.session().scenario().counter.is_some();
        let is_count = self.events_of(news).any(is_quorum_count);
        let mut changes = self.playback.trace_index().memberships().iter().map(|it| it.from.record);
        let is_miscounted =
            is_count && changes.any(|at| Some(at) > news.record && at.0 < self.playback.records_at_cursor());
        if is_miscounted || (is_about_sides || is_count) && self.has_intervention_after(news, is_count) {
            return false;
        }
        // A link's new delay matters less than what has become of a request since.
        let is_link_setting = |kind: &KeyEventKind| matches!(kind, KeyEventKind::Command(Command::SetLink { .. }));
        if self.events_of(news).any(is_link_setting) && self.has_deliberate_request_after(news.record, None) {
            return false;
        }
        // A coordinator may give up long after its client has.
        let abandoned = self.events_of(news).find_map(|kind| match kind {
            KeyEventKind::Replica(ReplicaEvent::GaveUp { request, .. }) => Some(request.op),
            _ => None,
        });
        let bar = news.subject.operation().or(abandoned).and_then(|op| self.playback.trace_index().operation(op));
        let Some(bar) = bar.filter(|_| news.rank < Rank::LostWrite) else { return true };
        let has_committed = bar.committed.is_some_and(|it| it.record.0 < self.playback.records_at_cursor());
        if has_committed && self.events_of(news).any(|kind| matches!(kind, KeyEventKind::TooFewAcks { .. })) {
            return false;
        }
        // What was said of an attempt is over with the request's own answer.
        let is_attempt = matches!(news.subject, CaptionSubject::Attempt(_) | CaptionSubject::Progress(_));
        let is_later = |other: &OperationSpan| other.record > bar.record || is_attempt && other.op == bar.op;
        let later = self.completed_operations().rfind(|other| other.client == bar.client && is_later(other));
        later.is_none_or(|later| !later.is_acknowledged())
    }

    /// Whether a request that was made on purpose after a record has ended, by anyone or by one client.
    fn has_deliberate_request_after(&self, record: Option<RecordId>, client: Option<ClientId>) -> bool {
        let is_later = |it: &&OperationSpan| Some(it.record) > record && it.is_scheduled;
        self.completed_operations().filter(is_later).any(|it| client.is_none_or(|client| client == it.client))
    }

    /// Whether the user or the script has done more than send requests since a caption's event, or, `with_flaps`,
    /// a link has flapped.
    fn has_intervention_after(&self, news: &Caption, with_flaps: bool) -> bool {
        let (events, seen) = (self.playback.trace_index().key_events(), self.playback.records_at_cursor());
        let since = events[events.partition_point(|event| Some(event.when.record) <= news.record)..].iter();
        let is_fault = |kind: &KeyEventKind| {
            matches!(kind, KeyEventKind::Command(it) if !matches!(it, Command::Invoke { .. }))
                || with_flaps && matches!(kind, KeyEventKind::LinkFlapped { .. })
        };
        since.take_while(|event| event.when.record.0 < seen).any(|event| is_fault(&event.kind))
    }

    /// Whether a caption reports that all links were healed, in a system that counts no votes.
    fn is_heal_without_voters(&self, news: &Caption) -> bool {
        let index = self.playback.trace_index();
        let Some(record) = news.record.filter(|_| news.subject == CaptionSubject::Intervention) else { return false };
        self.events_of(news).any(|kind| matches!(kind, KeyEventKind::Command(Command::HealAll)))
            && index.sides_at(record).first().is_none_or(|side| side.total_voters == 0)
    }

    /// The key events of the trace record that a caption describes.
    fn events_of(&self, news: &Caption) -> impl Iterator<Item = &'a KeyEventKind> + use<'a> {
        let (events, record) = (self.playback.trace_index().key_events(), news.record);
        let first = events.partition_point(|event| Some(event.when.record) < record);
        events[first..].iter().take_while(move |event| Some(event.when.record) == record).map(|event| &event.kind)
    }

    /// Restates a caption from the client's point of view, if it is about a lost write or a repeated failure.
    fn for_client(&self, news: &Caption) -> Option<Statement> {
        if news.rank != Rank::LostWrite {
            let asked = self.playback.trace_index().operation(news.subject.operation()?)?;
            return self.repeated_failure(asked.client);
        }
        self.events_of(news).find_map(|kind| self.lost_write(kind))
    }

    /// The acknowledged write that a key event reports as lost, and how.
    fn lost_op(&self, key_event: &KeyEventKind) -> Option<(OpId, LossKind)> {
        match key_event {
            KeyEventKind::Replica(it) => reported_loss(it),
            KeyEventKind::EntriesLost(at) => {
                let entries = &self.playback.trace_index().losses()[*at].entries;
                Some((entries.iter().rfind(|lost| lost.is_lost_acked_write())?.entry.request?.op, LossKind::Gone))
            }
            _ => None,
        }
    }

    /// The statement of that loss.
    fn lost_write(&self, key_event: &KeyEventKind) -> Option<Statement> {
        let (op, how) = self.lost_op(key_event)?;
        let write = self.playback.trace_index().operation(op)?;
        let has_value = match write.operation.update {
            Update::Write(_) | Update::Add(_) | Update::Include(_) => true,
            Update::Exclude(_) => how == LossKind::Undone,
            _ => false,
        };
        let has_counter = self.playback.session().scenario().counter.is_some();
        has_value.then(|| Statement::WriteLost {
            write: op,
            how,
            is_still_served: is_still_served(self.playback, write),
            total: if has_counter { gone_writes(self.playback, RecordId(0)).len() } else { 0 },
        })
    }

    /// A client's run of timeouts or rejections, if there has been more than one in a row.
    fn repeated_failure(&self, client: ClientId) -> Option<Statement> {
        let own = self.completed_operations().rev().filter(|bar| bar.client == client);
        let mut own = own.map_while(|bar| bar.ended.as_ref().filter(|_| !bar.is_interrupted));
        let (_, last) = own.next()?;
        let is_same =
            |(_, other): &&(TracePoint, Outcome)| std::mem::discriminant(other) == std::mem::discriminant(last);
        let (count, timed_out) = (1 + own.take_while(is_same).count(), *last == Outcome::Unknown);
        let has_failed = !matches!(last, Outcome::Ok { .. });
        (has_failed && count > 1).then_some(Statement::RequestsFailed { client, count, timed_out })
    }

    /// The most recent stale read that is some client's latest read, and how many of that client's reads were stale.
    fn last_stale_read(&self) -> Option<(&'a OperationSpan, usize)> {
        let reads = |client: ClientId| {
            let own = self.completed_operations().rev().filter(move |bar| bar.client == client);
            own.filter(|bar| bar.is_acknowledged() && bar.operation.update.is_read())
        };
        let is_old = |read: &&OperationSpan| is_stale_read(self.playback, read);
        let (_, people) = self.playback.trace_index().participants();
        let of_each = (0..people.len() as u8).filter_map(|client| reads(ClientId(client)).next());
        let is_current =
            |read: &&OperationSpan| !self.has_deliberate_request_after(Some(read.record), Some(read.client));
        let last = of_each.filter(is_old).filter(is_current).max_by_key(|read| read.record)?;
        Some((last, reads(last.client).filter(is_old).count()))
    }
}
