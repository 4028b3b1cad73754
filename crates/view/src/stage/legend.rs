//! The legend: which of the stage's marks need explaining at the moment, and in which words.

use netsplit_session::lesson::{Election, System};

use crate::facts::{DisplayRole, Hue, LegendEntry, Mark};
use crate::stage::client_cards::Sibling;
use crate::stage::{LinkState, NodeFrame, StageFrame};
use crate::text::describe::capitalize;

/// What the legend calls the value that every replica of a consensus protocol has.
pub(crate) const COMMITTED: &str = "Committed";

/// How long an entry stays after its mark has left the stage during playback, in milliseconds. Marks that come and go
/// with every request would otherwise make the legend flicker.
const HOLD_MS: f64 = 8_000.0;

/// How many characters fit on the legend's line in a window of 1280 pixels, and how many of them a mark and its gap take.
const LINE_CHARS: usize = 104;
const MARK_CHARS: usize = 6;

/// The marks that go without saying when the line is full, the most obvious first.
const DISPENSABLE: [Mark; 7] = [
    Mark::Link,
    Mark::Connection,
    Mark::Selected,
    Mark::Value(Hue::Neutral),
    Mark::Heartbeat,
    Mark::Ack,
    Mark::SlowLink,
];

/// From this many nodes, the links across a partition are counted instead of drawn.
const CROWDED_NODES: usize = 7;

/// What the legend says of a map.
const MAP_REMARK: &str = "Point at a link for its round-trip time.";
/// The most entries for a run with a shared counter.
const COUNTER_ENTRIES: usize = 3;
/// The most adds that an entry spells out.
const SUMMANDS: usize = 4;

/// The entries on show, and when each one's mark was last on the stage.
#[derive(Clone, Debug, Default)]
pub struct Legend {
    entries: Vec<(LegendEntry, f64)>,
}

impl Legend {
    /// Takes the entries for what is on the stage at the real time `now_ms`, and returns those to show.
    pub fn update(&mut self, current: Vec<LegendEntry>, now_ms: f64, is_playing: bool) -> Vec<LegendEntry> {
        self.entries.retain(|(held, seen_ms)| {
            is_playing
                && held.mark.comes_and_goes()
                && now_ms - seen_ms < HOLD_MS
                && current.iter().all(|it| it.mark != held.mark)
        });
        for entry in current {
            let at = self.entries.partition_point(|(other, _)| other.mark < entry.mark);
            self.entries.insert(at, (entry, now_ms));
        }
        let mut shown: Vec<LegendEntry> = self.entries.iter().map(|(entry, _)| entry.clone()).collect();
        let departed = self.entries.iter().filter(|(_, seen_ms)| *seen_ms < now_ms).map(|(entry, _)| entry.mark);
        for mark in DISPENSABLE.into_iter().chain(departed) {
            if shown.iter().map(|entry| entry.text.chars().count() + MARK_CHARS).sum::<usize>() > LINE_CHARS {
                shown.retain(|entry| entry.mark != mark);
            }
        }
        shown
    }
}

impl Mark {
    /// Whether ordinary traffic makes it appear and disappear.
    fn comes_and_goes(self) -> bool {
        matches!(self, Self::Value(_) | Self::Uncommitted | Self::Term | Self::NoOp | Self::Ack | Self::Countdown)
    }
}

/// Whether the stage is a map on which one client writes, so that colours only tell how far a write has spread.
fn is_lagging_map(frame: &StageFrame) -> bool {
    frame.map.is_some() && frame.sides.is_empty() && frame.cards.iter().filter(|it| it.hue != Hue::Neutral).count() < 2
}

/// What the nodes of one colour hold.
fn value_words(frame: &StageFrame, system: &System, hue: Hue) -> String {
    let versions = || frame.mechanisms.merge.iter().flat_map(|merge| &merge.versions);
    let version = versions().find(|version| version.hue == hue);
    let writer = frame.cards.iter().find(|card| card.hue == hue);
    match (hue, version, writer) {
        (Hue::Neutral, ..) if frame.lock.is_some() => "No token".to_owned(),
        (Hue::Neutral, ..) if system.has_elections() => COMMITTED.to_owned(),
        (Hue::Neutral, ..) => "Stored value".to_owned(),
        (Hue::Stale, ..) => "Stale value".to_owned(),
        _ if is_lagging_map(frame) => "Latest value".to_owned(),
        (_, Some(version), _) if version.client.is_some() && versions().all(|it| it.client == version.client) => {
            format!("One of {}’s versions", version.writer)
        }
        (_, Some(version), _) if version.client.is_some() => format!("{}’s version", version.writer),
        (_, _, Some(card)) if frame.lock.is_some() => format!("{}’s token", card.name),
        (_, _, Some(card)) => format!("{}’s write", card.name),
        // No card has its colour once its client has written again.
        _ if frame.sides.is_empty() && versions().next().is_none() => "An earlier write".to_owned(),
        _ => "Conflicting write".to_owned(),
    }
}

/// The entries for the marks in a frame. The frame doesn't say which of the selection, a planned request and an
/// acknowledgement are `also_drawn`.
#[must_use]
pub fn legend_entries(frame: &StageFrame, system: &System, also_drawn: &[Mark]) -> Vec<LegendEntry> {
    if let Some(diagram) = &frame.diagram {
        return diagram.legend.clone();
    }
    let holding = frame.links.iter().any(|link| link.state == LinkState::Holding);
    let holding = holding.then(|| LegendEntry { mark: Mark::HoldingLink, text: "Holds its messages".to_owned() });
    let others =
        if frame.has_counter { counter_entries(frame, system) } else { other_entries(frame, system, also_drawn) };
    holding.into_iter().chain(others).collect()
}

/// The entries for a run without a shared counter.
fn other_entries(frame: &StageFrame, system: &System, also_drawn: &[Mark]) -> Vec<LegendEntry> {
    let (mechanisms, mut entries) = (&frame.mechanisms, Vec::new());
    let mut add = |mark: Mark, is_there: bool, text: &str| {
        entries.extend(is_there.then(|| LegendEntry { mark, text: frame.terms.reword(text) }));
    };
    let any = |test: &dyn Fn(&NodeFrame) -> bool| frame.nodes.iter().any(|node| !node.is_hidden && test(node));
    for hue in [Hue::Neutral, Hue::Stale, Hue::First, Hue::Second, Hue::Third] {
        let is_held = any(&|NodeFrame { disc, .. }| {
            let has_hue = disc.hue == hue || hue != Hue::Neutral && disc.items.iter().any(|item| item.hue == hue);
            has_hue && disc.is_committed && disc.merged_hues.is_none() && !disc.items.is_empty()
        });
        let is_merging =
            hue != Hue::Neutral && mechanisms.merge.iter().flat_map(|it| &it.versions).any(|it| it.hue == hue);
        if is_held || is_merging {
            add(Mark::Value(hue), true, &value_words(frame, system, hue));
        }
    }
    // Automatic writes show this mark so often that its entry stays.
    let is_replicating = system.has_elections() && frame.cards.iter().any(|card| card.is_automatic == Some(true));
    add(Mark::Merged, any(&|node| node.disc.merged_hues.is_some()), "Merged from both");
    add(
        Mark::Uncommitted,
        is_replicating || any(&|node| !node.disc.is_committed && !node.disc.items.is_empty()),
        "Not known to be committed",
    );
    let is_zombie = |node: &NodeFrame| {
        node.role == DisplayRole::StaleLeader && !mechanisms.keeps_crown(node.id) && !mechanisms.is_fenced(node.id)
    };
    let leader = leader_words(frame, system);
    // A zombie's own label explains the ghost, and the logs need the room.
    let has_logs = !mechanisms.logs.is_empty();
    add(
        Mark::Leader,
        !has_logs && any(&|node| node.role == DisplayRole::Leader || mechanisms.keeps_crown(node.id)),
        &leader,
    );
    add(Mark::Zombie, !has_logs && any(&is_zombie), "Replaced, but doesn’t know it");
    // Its mark is the letter of terms.
    add(Mark::Term, has_logs && frame.terms.election == Election::Votes, "Term 1");
    add(Mark::NoOp, mechanisms.logs.iter().flat_map(|log| &log.entries).any(|it| it.is_noop), "No-op (empty)");
    add(Mark::Ack, also_drawn.contains(&Mark::Ack), ack_words(system));
    let countdown = countdown_name(frame);
    add(Mark::Countdown, countdown.is_some(), countdown.unwrap_or_default());
    let cut = frame.links.iter().filter(|link| link.state == LinkState::Cut).count();
    let is_counted = frame.nodes.len() >= CROWDED_NODES && !frame.sides.is_empty();
    let is_asking = also_drawn.contains(&Mark::Planned);
    add(Mark::CutLink, cut > 0 && !is_counted && (!is_asking || frame.sides.is_empty()), "Cut link");
    let has_slow_link = frame.links.iter().any(|link| link.state == LinkState::Slow);
    add(Mark::SlowLink, has_slow_link && frame.map.is_none(), "Slow link");
    add(Mark::Seam, !mechanisms.former_sides().is_empty(), "Where the partition was");
    add(Mark::Selected, also_drawn.contains(&Mark::Selected), "Selected");
    add(Mark::Planned, is_asking, "Request still to come");
    let is_plain = !is_asking && !is_counted && frame.map.is_none() && mechanisms.merge.is_none();
    add(Mark::Heartbeat, is_plain && countdown.is_some(), "Heartbeat");
    add(Mark::Link, is_plain && !is_replicating && cut == 0 && !frame.links.is_empty(), "Network link");
    add(Mark::Connection, is_plain && !frame.clients.is_empty(), "Client connection");
    if is_counted {
        add(
            Mark::Remark,
            true,
            &format!("{cut} of {} links are cut. Select a node to see its own.", frame.links.len()),
        );
    } else {
        add(Mark::Remark, frame.map.is_some(), MAP_REMARK);
    }
    entries.dedup_by(|one, other| one.text == other.text);
    entries
}

fn ack_words(system: &System) -> &'static str {
    if system.has_elections() { "Ack or vote" } else { "Ack" }
}

/// What the rings around the nodes stand for. Where they differ, the most common name wins.
fn countdown_name(frame: &StageFrame) -> Option<&'static str> {
    let names = || frame.nodes.iter().filter_map(|node| Some(node.countdown?.name));
    names().max_by_key(|name| names().filter(|other| other == name).count()).filter(|_| frame.map.is_none())
}

/// How the only sibling of a colour came about, while a client chooses among them: ": 12 + 1 + 1". Empty if that is long,
/// or a replica holds another version of that colour.
fn sum_of_sibling(frame: &StageFrame, hue: Hue) -> String {
    let mut own = frame.cards.iter().flat_map(|card| &card.siblings).filter(|sibling| sibling.hue == hue);
    let mut drawn = frame.nodes.iter().flat_map(|node| &node.disc.items).filter(|item| item.hue == hue);
    match (own.next(), own.next()) {
        (Some(Sibling { value, adds, .. }), None)
            if (1..=SUMMANDS).contains(&adds.len()) && drawn.all(|item| item.text == value.to_string()) =>
        {
            let common = value - adds.iter().sum::<i64>();
            let term = |add: &i64| format!(" {} {}", if *add < 0 { '−' } else { '+' }, add.unsigned_abs());
            format!(": {common}{}", adds.iter().map(term).collect::<String>())
        }
        _ => String::new(),
    }
}

/// What the leader's badge stands for.
fn leader_words(frame: &StageFrame, system: &System) -> String {
    match frame.nodes.iter().find(|node| node.role == DisplayRole::Leader && node.has_named_role) {
        Some(node) => capitalize(&node.role_label),
        None if system.capabilities().has_primary() => "Primary; others are backups".to_owned(),
        None => "Leader".to_owned(),
    }
}

/// The few entries for a run with a shared counter. Its badges and tallies explain themselves.
fn counter_entries(frame: &StageFrame, system: &System) -> Vec<LegendEntry> {
    let discs = || frame.nodes.iter().filter(|node| !node.is_hidden).map(|node| &node.disc);
    let is_drawn =
        |hue: Hue| discs().any(|disc| disc.merged_hues.is_none() && disc.items.iter().any(|item| item.hue == hue));
    let (mut entries, is_whole) = (Vec::new(), frame.sides.is_empty());
    let has_log = system.has_leaders() && !system.capabilities().keeps_timestamped_versions();
    let waits_for_acks = system.has_elections() || !frame.counts.iter().all(|count| count.tally.needed <= 1);
    if has_log && waits_for_acks || discs().any(|disc| disc.pending.is_some()) {
        entries.push((Mark::Pending, "Stored, not known to be committed".to_owned()));
    }
    for card in
        frame.cards.iter().filter(|card| !system.has_elections() && card.hue != Hue::Overflow && is_drawn(card.hue))
    {
        let text = format!("{}’s version{}", card.name, sum_of_sibling(frame, card.hue));
        entries.push((Mark::Value(card.hue), text));
    }
    let is_empty = |node: &NodeFrame| {
        node.disc.items.is_empty() && node.key_state.as_ref().is_some_and(|it| it.replica_rank.is_none())
    };
    let is_plain = is_whole && frame.mechanisms.sibling_read.is_none();
    let countdown = countdown_name(frame);
    let others = [
        (Mark::Merged, discs().any(|disc| disc.merged_hues.is_some()), "Merged from both"),
        (Mark::CutLink, is_whole && frame.links.iter().any(|link| link.state == LinkState::Cut), "Cut link"),
        (
            Mark::Remark,
            frame.map.is_none() && frame.nodes.iter().any(is_empty),
            "Not every node holds a replica of the counter.",
        ),
        (Mark::Remark, frame.map.is_some(), MAP_REMARK),
        (Mark::Countdown, countdown.is_some(), countdown.unwrap_or_default()),
        (Mark::Ack, waits_for_acks, ack_words(system)),
        (Mark::Connection, is_plain && !system.has_leaders() && !frame.clients.is_empty(), "Client connection"),
    ];
    entries.extend(others.into_iter().filter(|it| it.1).map(|(mark, _, text)| (mark, text.to_owned())));
    entries.into_iter().take(COUNTER_ENTRIES).map(|(mark, text)| LegendEntry { mark, text }).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn entries(marks: &[Mark]) -> Vec<LegendEntry> {
        marks.iter().map(|mark| LegendEntry { mark: *mark, text: "Twenty letters long.".to_owned() }).collect()
    }

    #[test]
    fn a_passing_mark_stays_listed_for_a_while_but_not_when_paused() {
        let (both, leader) = (entries(&[Mark::Uncommitted, Mark::Leader]), entries(&[Mark::Leader]));
        let mut legend = Legend::default();
        assert_eq!(legend.update(both.clone(), 0.0, true), both);
        assert_eq!(legend.update(leader.clone(), 1_000.0, true), both);
        assert_eq!(legend.clone().update(leader.clone(), 1_001.0, false), leader);
        assert_eq!(legend.update(leader.clone(), 9_000.0, true), leader);
    }

    #[test]
    fn a_mark_that_has_left_goes_at_once_if_it_is_a_cut_or_the_line_is_full() {
        let full = [Mark::Merged, Mark::Leader, Mark::Zombie, Mark::Seam];
        for (before, after) in [(Mark::CutLink, &full[..1]), (Mark::Uncommitted, &full[..])] {
            let mut legend = Legend::default();
            legend.update(entries(&[before]), 0.0, true);
            assert_eq!(legend.update(entries(after), 1_000.0, true), entries(after));
        }
    }

    #[test]
    fn plain_lines_make_room_for_rarer_marks() {
        let rare = [Mark::Uncommitted, Mark::Term, Mark::NoOp, Mark::CutLink];
        let mut all = entries(&[Mark::Connection]);
        all.extend(entries(&rare));
        assert_eq!(Legend::default().update(all, 0.0, true), entries(&rare));
    }
}
