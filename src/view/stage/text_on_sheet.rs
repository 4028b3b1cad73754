//! A text that people edit together, as it lies on the sheet: each version that servers hold, with the letters that others lack.

use super::{Hue, Look, SeenBy, StageFrame};
use crate::base::NodeSet;
use crate::data::LetterId;
use crate::protocol::Key;
use crate::session::Cluster;
use crate::view::apps::{TextBox, text_box};
use std::collections::BTreeSet;

/// The most letters of a line, and how many of them stand before the first difference.
const LINE: usize = 32;
const BEFORE: usize = 12;

/// One version of the text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SheetText {
    /// The servers that hold it.
    pub nodes: NodeSet,
    /// Its letters in runs. Only those that some server lacks have a colour.
    pub runs: Vec<(String, Hue)>,
}

/// The versions that the running servers of a frame hold, as far as it shows them.
pub(super) fn versions(frame: &StageFrame, cluster: &Cluster, key: &Key) -> Vec<SheetText> {
    let mut held: Vec<(NodeSet, Hue, String, Vec<LetterId>)> = Vec::new();
    for node in frame.nodes.iter().filter(|node| !node.is_dim && node.look != Look::Down) {
        let Some(copy) = text_box(cluster, key, node.id, SeenBy::Observer) else { continue };
        let text = copy.shown();
        match held.iter_mut().find(|(_, _, other, _)| *other == text) {
            Some((nodes, ..)) => _ = nodes.insert(node.id),
            None => held.push((NodeSet::EMPTY.with(node.id), node.shown.hue, text, ids(&copy))),
        }
    }
    let sets: Vec<BTreeSet<LetterId>> = held.iter().map(|(.., ids)| ids.iter().copied().collect()).collect();
    let version = |(nodes, hue, text, ids): &(NodeSet, Hue, String, Vec<LetterId>)| {
        let differs =
            |at: usize| ids.get(at).is_some_and(|id| sets.iter().any(|set| !set.is_empty() && !set.contains(id)));
        let same = |other: &String| text.chars().zip(other.chars()).take_while(|(one, other)| one == other).count();
        let others = held.iter().map(|(_, _, other, _)| other).filter(|other| *other != text);
        let first = (0..ids.len()).find(|at| differs(*at)).or_else(|| others.map(same).min()).unwrap_or(0);
        SheetText { nodes: *nodes, runs: runs(text, first, &|at| if differs(at) { *hue } else { Hue::Calm }) }
    };
    held.iter().map(version).collect()
}

/// The ids of its letters; none of a text that is too long to compare within a frame.
fn ids(copy: &TextBox) -> Vec<LetterId> {
    let text = copy.text.iter().filter(|_| !copy.is_long());
    text.flat_map(|text| text.letters().ids()).filter(|(_, is_shown)| *is_shown).map(|(id, _)| id).collect()
}

/// A line of the text around a letter.
fn runs(text: &str, around: usize, hue: &dyn Fn(usize) -> Hue) -> Vec<(String, Hue)> {
    let length = text.chars().count();
    let from = around.saturating_sub(BEFORE).min(length.saturating_sub(LINE));
    let dots = |is_cut: bool| is_cut.then_some(('…', Hue::Calm));
    let letters = text.chars().enumerate().skip(from).take(LINE).map(|(at, letter)| (letter, hue(at)));
    let mut runs: Vec<(String, Hue)> = Vec::new();
    for (letter, hue) in dots(from > 0).into_iter().chain(letters).chain(dots(from + LINE < length)) {
        match runs.last_mut().filter(|(_, last)| *last == hue) {
            Some((run, _)) => run.push(letter),
            None => runs.push((letter.to_string(), hue)),
        }
    }
    runs
}
