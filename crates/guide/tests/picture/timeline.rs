//! What the timeline's bars claim: when each request ran, which requests overlapped, and how each ended.

use std::cell::LazyCell;

use netsplit_session::session::Session;
use netsplit_sim::base::{NodeId, RecordId, SimTime};
use netsplit_sim::sim::{Action, Command, NodeStatus, Outcome};
use netsplit_view::facts::{DisplayRole, Hue, SeenBy};
use netsplit_view::panels::timeline::{
    RequestBar, StrandColours, Timeline, TimelineInput, TimelineShape, TimelineSize, connectivity_periods,
    slider_value_text,
};
use netsplit_view::trace::index::OutageKind;

use super::page::{Checks, Page, Verdict};
use super::stage::names_unknown;
use super::truth::Request;

/// The timeline in a window of 1280 by 720 pixels.
const SIZE: TimelineSize = TimelineSize { width: 696.0, shape: TimelineShape::Full };

pub(super) fn check(page: &Page<'_>, checks: &mut Checks) -> Verdict {
    // Hiding what lies beyond the cursor makes the timeline end at the instant that the truth is about.
    let input = TimelineInput {
        bad_responses: &page.marked,
        ..TimelineInput::from_playback(page.playback, SeenBy::Observer, true)
    };
    let (timeline, _) = Timeline::lay_out(&input, SIZE, &|text, _| 7.0 * text.chars().count() as f64);
    let request = |bar: &RequestBar| page.truth.request(bar.op);
    for (at, bar) in timeline.bars.iter().enumerate() {
        let ended = request(bar).ended.as_ref().map(|end| end.1);
        let is_right = timeline.bars[at + 1..].iter().all(|later| {
            let overlaps = ended.is_none_or(|end| request(later).began.1 < end);
            // A request that has only just begun has no width yet.
            overlaps == (later.left < bar.right) || later.left == bar.right
        });
        checks.expect("bars overlap if their requests do", is_right, || format!("{bar:?} in {:?}", timeline.bars))?;
        let is_beside =
            |other: &&RequestBar| other.lane == bar.lane && other.left < bar.right && other.left < other.right;
        let is_split = timeline.bars[at + 1..].iter().filter(is_beside).all(|other| other.height == bar.height);
        checks.expect("overlapping bars share their lane", is_split, || format!("{bar:?} in {:?}", timeline.bars))?;
        if let Some(label) = bar.label.as_ref().filter(|_| page.is_free_play) {
            checks.expect("a bar's label gives its outcome", names_outcome(page, &label.text, request(bar)), || {
                format!("{bar:?}")
            })?;
        }
    }
    if page.is_free_play {
        let sides = connectivity_periods(&input).last().map_or(1, |period| period.groups.len());
        checks.expect("the timeline has the stage's sides", sides == page.frame.sides.len().max(1), || {
            format!("{sides} beside {:?}", page.frame.sides)
        })?;
        let seen = page.playback.records_at_cursor();
        for node in page.truth.with_status(NodeStatus::Down).iter() {
            let mut outages = input.trace_index.outages().iter().filter(|it| it.fault == OutageKind::Down(node));
            let has_gap = outages.any(|it| it.from.record.0 < seen && it.until.is_none_or(|end| end.record.0 >= seen));
            checks.expect("the timeline knows that a node is down", has_gap, || node.to_string())?;
        }
        let colours = StrandColours::compute(&input, &connectivity_periods(&input));
        check_strands(page, &colours, checks)?;
        check_strand_hues(page, &colours, checks)?;
    }
    let now = page.playback.session().now().time;
    let slider = slider_value_text(page.playback.trace_index(), now, page.playback.records_at_cursor());
    for node in page.frame.nodes.iter().filter(|it| it.role == DisplayRole::StaleLeader && !page.has_wiped_disk()) {
        let is_right = !page.is_free_play || !slider.contains(&format!("{} leads", node.id));
        checks.expect("the slider doesn't say that a replaced leader leads", is_right, || slider.clone())?;
    }
    check_notes(page, &timeline, checks)
}

fn check_notes(page: &Page<'_>, timeline: &Timeline, checks: &mut Checks) -> Verdict {
    let name = timeline.notes.iter().find(|it| it.text == "Partition" && page.is_free_play);
    if let (Some(name), [(start, _)]) = (name, &timeline.partitions[..]) {
        let mut elections = timeline.notes.iter().filter(|it| it.text.ends_with(" elected") && it.y == name.y);
        let is_right = elections.all(|it| it.dot <= Some(*start) || it.left > name.left);
        checks.expect("a partition is named before the election that it led to", is_right, || {
            format!("{:?}", timeline.notes)
        })?;
    }
    let commands = page.playback.session().active_branch().commands();
    for note in timeline.notes.iter().filter(|note| page.is_free_play && note.text.ends_with(" resumes")) {
        let is_meant = |(_, it): &(_, Action)| matches!(it.command(), Some(Command::Resume(node)) if note.text.starts_with(&format!("{node} ")));
        checks.expect("a node that resumes was resumed", commands.iter().any(is_meant), || format!("{note:?}"))?;
    }
    Ok(())
}

/// The colour in which a node's strand reaches the playhead, if it is solid. A strand can't show what happens at that very
/// instant, so there is none just after an event.
pub(super) fn settled_hue(page: &Page<'_>, colours: &StrandColours, node: NodeId) -> Option<Hue> {
    let world = page.truth.world;
    let last = world.records_from(RecordId(world.record_count().saturating_sub(1))).next()?;
    let stop = colours.stops_of(node).iter().rfind(|stop| stop.from < world.now().time)?;
    (last.moment.time < world.now().time && stop.is_acknowledged).then_some(stop.hue)
}

/// A strand that has a client's colour belongs to a node that holds a value, and doesn't draw it in another's.
fn check_strand_hues(page: &Page<'_>, colours: &StrandColours, checks: &mut Checks) -> Verdict {
    let is_own = |hue: &Hue| matches!(hue, Hue::First | Hue::Second | Hue::Third);
    for node in page.frame.nodes.iter().filter(|node| node.is_running()) {
        let Some(hue) = settled_hue(page, colours, node.id).filter(is_own) else { continue };
        let evidence = || format!("{}: {hue:?} beside {:?}", node.id, node.disc);
        // Adds of several clients wait as one grey token.
        let is_on_rim = node.disc.pending.as_ref().is_some_and(|it| it.hue == hue || it.hue == Hue::Neutral);
        let is_alike = node.disc.hue == hue || is_on_rim || !is_own(&node.disc.hue);
        checks.expect("a node and its strand have one colour", is_alike, evidence)?;
        checks.expect("an empty node's strand has no colour", !node.disc.items.is_empty(), evidence)?;
    }
    Ok(())
}

/// A Raft node's strand is dashed at the playhead only if the node holds an entry that it doesn't know to be committed.
fn check_strands(page: &Page<'_>, colours: &StrandColours, checks: &mut Checks) -> Verdict {
    let session = page.playback.session();
    if !session.scenario().system.is_consensus() || page.has_wiped_disk() {
        return Ok(());
    }
    // The strand ends at the playhead, so it can't show what has happened at that very instant.
    let before = LazyCell::new(|| {
        let mut earlier = session.clone();
        earlier.seek(SimTime(session.now().time.0.saturating_sub(1)));
        earlier
    });
    for node in page.truth.running().iter() {
        let stop = colours.stops_of(node).iter().rfind(|stop| stop.from < session.now().time);
        if stop.is_some_and(|it| !it.is_acknowledged) {
            let holds_open =
                |it: &Session| it.cluster().observation(node).is_none_or(|it| it.last_index > it.commit_index);
            let is_open = holds_open(session) || holds_open(&before);
            checks.expect("a dashed strand has an uncommitted entry", is_open, || format!("{node}: {stop:?}"))?;
        }
    }
    Ok(())
}

fn names_outcome(page: &Page<'_>, label: &str, request: &Request) -> bool {
    let problem = ["waiting", "waits", "rejected", "timed out", "no result"].into_iter().find(|it| label.ends_with(it));
    match (&request.ended, request.returned()) {
        (None, _) => matches!(problem, Some("waiting" | "waits")),
        (Some((.., Outcome::Failed(_))), _) => problem == Some("rejected"),
        (Some((.., Outcome::Unknown)), _) => names_unknown(page, label, request),
        (_, Some(values)) => {
            label.ends_with("stale") && !label.contains("read")
                || values.iter().take(2).all(|value| label.contains(&value.to_string()))
        }
        (_, None) => {
            problem.is_none()
                && (!request.is_add() || label == "lost" || label.contains(&format!("{:+}", request.amount())))
        }
    }
}
