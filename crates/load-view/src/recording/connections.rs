//! What each way of configuring the driver meant for the clients.

use netsplit_recording::{Client, Kind, Recording, Request, Status};
use netsplit_view::text::describe::count;

use super::seconds;

/// The error or warning that a client got most often during the partition. A text in parentheses is the recorder's own,
/// so it is chosen only if the driver said nothing.
#[must_use]
pub fn most_common_message<'r>(
    recording: &'r Recording,
    client: Client,
    connection: &str,
    kind: Kind,
) -> Option<&'r str> {
    let during =
        recording.lane(client, connection, kind).filter(|it| it.end > recording.partition && it.start < recording.heal);
    let mut messages: Vec<(bool, &str)> =
        during.filter_map(|it| Some((it.status == Status::Ok, it.message.as_deref()?))).collect();
    netsplit_sim::base::sort_by_key(&mut messages, |it| *it);
    // A warning on a success is rarer than the errors, but it is what an application overlooks.
    let rank = |same: &&[(bool, &str)]| (same[0].0, !same[0].1.starts_with('('), same.len());
    messages.chunk_by(|one, other| one == other).max_by_key(rank).map(|same| same[0].1)
}

/// A few sentences on the writes over one connection.
#[must_use]
pub fn connection_summary(recording: &Recording, connection: &str) -> String {
    let writes = || Client::BOTH.into_iter().flat_map(|client| recording.lane(client, connection, Kind::Write));
    let longest = writes().map(|it| it.end - it.start).fold(0.0, f64::max);
    let mut text = format!("The longest wait was {}.", seconds(longest));
    if let Some(time) = recording.first_acknowledgement(Client::Bob, connection) {
        text += &format!(" Bob wrote again after {}.", seconds(time - recording.partition));
    }
    text += &match recording.lost(connection).count() as u64 {
        0 => " No acknowledged write was lost.".to_owned(),
        lost => format!(" {} lost.", count(lost, "acknowledged write was", "acknowledged writes were")),
    };
    let is_kept = |it: &&Request| it.status == Status::Unknown && recording.survived(it);
    if let kept @ 1.. = writes().filter(is_kept).count() as u64 {
        text += &format!(" {} with an unknown outcome took effect.", count(kept, "write", "writes"));
    }
    text
}
