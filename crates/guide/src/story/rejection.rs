//! Narrates a request that the side without a quorum has rejected, together with the other side's answer.

use netsplit_sim::sim::Outcome;
use netsplit_view::playback::Playback;
use netsplit_view::stage::StageFrame;
use netsplit_view::text::describe::{Names, format_values};
use netsplit_view::trace::index::OperationSpan;

use super::panel::{StoryPanel, headline_or};

/// The narration while the latest news is a write that was rejected for want of a quorum. `running` is the narration of
/// that event, whose headline stays until a client on the other side has read.
pub(super) fn rejection_panel(playback: &Playback, frame: &StageFrame, running: &StoryPanel) -> Option<StoryPanel> {
    let (seen, all) = (playback.records_at_cursor(), playback.trace_index().operations());
    let news = playback.last_notable_caption().filter(|_| !running.shows_violation && frame.lock.is_none())?.at;
    let has_quorum = |request: &OperationSpan| {
        let node = request.attempts.last()?.to;
        frame.sides.iter().find(|side| side.total_voters > 0 && side.nodes.contains(node)).map(|side| side.has_quorum())
    };
    let ended = |request: &OperationSpan| request.ended.clone().filter(|(end, _)| end.record.0 < seen);
    let mut latest = all[..all.partition_point(|request| request.record.0 < seen)].iter().rev().take(2);
    let write = latest.clone().find(|it| matches!(ended(it), Some((end, Outcome::Failed(_))) if end.at == news))?;
    if write.operation.update.is_read() || has_quorum(write)? || frame.mechanisms.rivalry.is_some() {
        return None;
    }
    let names = Names::new(playback.session().cluster().config());
    let is_read = |it: &&OperationSpan| it.operation.update.is_read() && it.client != write.client;
    let both = latest.next().filter(is_read).filter(|it| has_quorum(it) == Some(true)).and_then(|read| {
        let (_, Outcome::Ok { values, .. }) = ended(read)? else { return None };
        let (writer, reader) = (names.client(write.client), names.client(read.client));
        Some(format!("{writer}’s write was rejected. {reader} read {}.", format_values(&values)))
    });
    let headline = headline_or(both.unwrap_or_default(), &running.headline);
    Some(StoryPanel::new(&headline, "The side without a quorum gives up availability to stay consistent."))
}
