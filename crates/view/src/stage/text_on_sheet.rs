//! A text that people edit together, as it lies on the sheet: each version that servers hold, with the letters that others lack.

use std::collections::BTreeSet;

use netsplit_session::session::Cluster;
use netsplit_sim::base::NodeSet;
use netsplit_sim::data::LetterId;
use netsplit_sim::protocol::Key;

use super::{Hue, Look, SeenBy, StageFrame};
use crate::apps::{TextBox, text_box};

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
    /// The id of each of these letters; dots have none, nor the letters of a very long text.
    pub ids: Vec<Option<LetterId>>,
}

impl SheetText {
    /// Its letters one by one.
    pub fn letters(&self) -> impl Iterator<Item = (char, Hue, Option<LetterId>)> {
        let letters = self.runs.iter().flat_map(|(run, hue)| run.chars().map(|letter| (letter, *hue)));
        letters.zip(&self.ids).map(|((letter, hue), id)| (letter, hue, *id))
    }

    /// Whether it has letters of both sides of a zip.
    #[must_use]
    pub fn has_closed(&self, teeth: &[(LetterId, Hue)]) -> bool {
        let mut hues = teeth.iter().filter(|(id, _)| self.ids.contains(&Some(*id))).map(|(_, hue)| hue);
        hues.next().is_some_and(|first| hues.any(|hue| hue != first))
    }
}

/// The teeth of a zip that has just closed: the coloured letters of versions that were apart and are one now, in their new order. Empty
/// if nothing has come together.
#[must_use]
pub fn teeth(before: &[SheetText], now: &[SheetText]) -> Vec<(LetterId, Hue)> {
    let coloured = before.iter().flat_map(SheetText::letters).filter(|(_, hue, _)| *hue != Hue::Calm);
    let coloured: Vec<(LetterId, Hue)> = coloured.filter_map(|(_, hue, id)| Some((id?, hue))).collect();
    let of = |text: &SheetText| -> Vec<(LetterId, Hue)> {
        text.ids.iter().filter_map(|id| coloured.iter().find(|(other, _)| Some(*other) == *id).copied()).collect()
    };
    let is_new = |teeth: &Vec<(LetterId, Hue)>| {
        !before.iter().any(|text| teeth.iter().all(|(id, _)| text.ids.contains(&Some(*id))))
    };
    now.iter().filter(|text| text.has_closed(&coloured)).map(of).find(is_new).unwrap_or_default()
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
        // A letter keeps the colour of where it was typed, whoever holds it.
        let own = |at: usize| frame.rivals.typed_at(key, ids[at].actor).filter(|_| *hue != Hue::Calm).unwrap_or(*hue);
        line(*nodes, text, first, &|at| (if differs(at) { own(at) } else { Hue::Calm }, ids.get(at).copied()))
    };
    held.iter().map(version).collect()
}

/// The ids of its letters; none of a text that is too long to compare within a frame.
fn ids(copy: &TextBox) -> Vec<LetterId> {
    let text = copy.text.iter().filter(|_| !copy.is_long());
    text.flat_map(|text| text.letters().ids()).filter(|(_, is_shown)| *is_shown).map(|(id, _)| id).collect()
}

/// A line of the text around a letter.
fn line(nodes: NodeSet, text: &str, around: usize, about: &dyn Fn(usize) -> (Hue, Option<LetterId>)) -> SheetText {
    let length = text.chars().count();
    let from = around.saturating_sub(BEFORE).min(length.saturating_sub(LINE));
    let dots = |is_cut: bool| is_cut.then_some(('…', (Hue::Calm, None)));
    let letters = text.chars().enumerate().skip(from).take(LINE).map(|(at, letter)| (letter, about(at)));
    let mut line = SheetText { nodes, runs: Vec::new(), ids: Vec::new() };
    for (letter, (hue, id)) in dots(from > 0).into_iter().chain(letters).chain(dots(from + LINE < length)) {
        line.ids.push(id);
        match line.runs.last_mut().filter(|(_, last)| *last == hue) {
            Some((run, _)) => run.push(letter),
            None => line.runs.push((letter.to_string(), hue)),
        }
    }
    line
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::base::NodeId;

    /// A version in which each letter is its own id, and the letters of `own` have a colour.
    fn version(text: &str, own: &str, hue: Hue) -> SheetText {
        let letters: Vec<char> = text.chars().collect();
        let id = |letter: char| LetterId { count: letter.into(), actor: NodeId(1) };
        let about = |at: usize| (if own.contains(letters[at]) { hue } else { Hue::Calm }, Some(id(letters[at])));
        line(NodeSet::EMPTY, text, 0, &about)
    }

    #[test]
    fn a_zip_closes_once_when_letters_of_two_sides_meet() {
        let apart = [version("aXYb", "XY", Hue::First), version("aZb", "Z", Hue::Second)];
        let met = [version("aZXYb", "XY", Hue::First), apart[1].clone()];
        let closed = teeth(&apart, &met);
        assert_eq!(closed.iter().map(|(_, hue)| *hue).collect::<Vec<_>>(), [Hue::Second, Hue::First, Hue::First]);
        assert_eq!(met.each_ref().map(|text| text.has_closed(&closed)), [true, false]);
        assert_eq!(teeth(&met, &[version("aZXYb", "", Hue::Calm)]), [], "the others only catch up");
        assert_eq!(teeth(&apart, &[version("aXYWb", "XYW", Hue::First), apart[1].clone()]), [], "somebody types on");
    }
}
