//! Fills the discs of a frame with what servers hold of the key that people speak of.

use netsplit_check::Facts;
use netsplit_sim::base::NodeId;
use netsplit_sim::protocol::{Element, Key, Value};

use super::versions::element;
use super::{Hue, Item, Look, Rivals, SeenBy, Shown, StageFrame};
use crate::apps::{page, text_box};
use crate::playback::Playback;

/// The most things that fit on a disc.
const ROOM: usize = 3;

/// The most letters of a text on a disc.
const EXCERPT: usize = 12;

/// How many of the latest requests are searched for a key that has a name among people.
const RECENT: usize = 64;

/// Only an observer can know what competes: for anybody else, all is calm.
pub(super) fn show_values(frame: &mut StageFrame, playback: &Playback, seen_by: SeenBy) {
    let Some(key) = spoken_of(playback) else { return };
    let (cluster, data) = (playback.session().cluster(), &playback.session().scenario().world.data);
    let is_text = page(cluster).is_some_and(|page| page.key == key);
    let values = |node: NodeId| {
        let typed = is_text.then(|| text_box(cluster, &key, node, SeenBy::Observer)).flatten();
        let typed = typed.map(|typed| typed.shown()).filter(|text| !text.is_empty());
        typed.map_or_else(|| cluster.values(node, &key).unwrap_or_default(), |text| vec![Value::Text(text.into())])
    };
    let known = frame.nodes.iter().enumerate().filter(|(_, node)| !node.is_dim && node.look != Look::Down);
    let held: Vec<(usize, Vec<Value>)> = known.map(|(at, node)| (at, values(node.id))).collect();
    let rivals = if seen_by == SeenBy::Observer { frame.rivals.clone() } else { Rivals::default() };
    let copies: Vec<&Vec<Value>> = held.iter().map(|(_, values)| values).filter(|values| !values.is_empty()).collect();
    let agree = copies.windows(2).all(|pair| pair[0] == pair[1]);
    let table = Table::new(&copies, &rivals, (&key, data));
    for (at, values) in &held {
        let node = &mut frame.nodes[*at];
        let hue = |value: &Value| if agree { (Hue::Calm, true) } else { rivals.held(node.id, &key, value, data) };
        // What a log holds and readers do not see yet.
        let written = rivals
            .unconfirmed(node.id, &key)
            .filter(|(value, _)| values.first() != Some(*value) && !is_text && cluster.holds(node.id, &key, value));
        node.shown = match (written, values.as_slice()) {
            (Some((value, hue)), _) => {
                Shown { hue, is_confirmed: false, ..table.shown(std::slice::from_ref(value), &|_| hue) }
            }
            (None, [value]) => {
                let (hue, is_told) = hue(value);
                // What readers see of a log is confirmed.
                let is_confirmed = is_told || node.holding.is_none() || is_text;
                Shown { hue, is_confirmed, ..table.shown(values, &|_| hue) }
            }
            (None, values) => table.shown(values, &|value| hue(value).0),
        };
    }
    if is_text {
        frame.texts = super::text_on_sheet::versions(frame, cluster, &key);
    }
}

/// The key of the last request; where keys have names among people, of the last request for one of those.
pub fn spoken_of(playback: &Playback) -> Option<Key> {
    let (scenario, seen) = (playback.session().scenario(), playback.seen());
    let named = &scenario.story.things;
    let is_named = |key: &&Key| named.is_empty() || named.iter().any(|(other, _)| other == *key);
    let asked = playback.chronicle().operations();
    let asked = asked[..asked.partition_point(|bar| bar.record.0 < seen)].iter().rev().take(RECENT);
    let text = || page(playback.session().cluster()).map(|page| page.key);
    // One of two stores has only some of the keys.
    let data = || scenario.world.data.iter().map(|(key, _)| key);
    let given = || data().find(is_named).or_else(|| named.iter().map(|(key, _)| key).next());
    asked.map(|bar| &bar.operation.key).find(is_named).cloned().or_else(text).or_else(|| given().cloned())
}

/// What all servers hold together, so that each thing has the same place on all discs.
struct Table {
    /// The things of a set that have a place, each with its colour and whether all servers have it.
    things: Vec<(Element, Hue)>,
    is_set: bool,
    /// How many letters all texts begin with.
    common: usize,
}

impl Table {
    fn new(copies: &[&Vec<Value>], rivals: &Rivals, (key, data): (&Key, &[(Key, Value)])) -> Self {
        let list = |values: &[Value]| match values {
            [Value::List(list)] => Some(list.clone()),
            _ => None,
        };
        let lists: Vec<Vec<Element>> = copies.iter().filter_map(|values| list(values)).collect();
        let given =
            data.iter().filter(|(other, _)| other == key).filter_map(|(_, value)| list(std::slice::from_ref(value)));
        // Things keep their places when others come and go.
        let order = given.flatten().chain(rivals.things(key).cloned()).chain(lists.iter().flatten().cloned());
        let mut all: Vec<Element> = Vec::new();
        for thing in order {
            if !all.contains(&thing) && lists.iter().any(|list| list.contains(&thing)) {
                all.push(thing);
            }
        }
        let differs = |thing: &Element| lists.iter().any(|list| !list.contains(thing));
        if all.len() > ROOM && all.iter().any(differs) {
            all.retain(differs);
        }
        all.truncate(ROOM);
        let hue = |thing: &Element| if differs(thing) { rivals.of_thing(key, thing) } else { Hue::Calm };
        let things = all.into_iter().map(|thing| (thing.clone(), hue(&thing))).collect();
        Self { things, is_set: !lists.is_empty(), common: common(copies.iter().flat_map(|values| values.iter())) }
    }

    /// What a disc shows of these values; `hue` is the colour of each version.
    fn shown(&self, values: &[Value], hue: &dyn Fn(&Value) -> Hue) -> Shown {
        let calm = Shown { is_confirmed: true, ..Shown::default() };
        match values {
            [] | [Value::List(_)] if self.is_set => {
                let own = if let [Value::List(own)] = values { own.as_slice() } else { &[] };
                let item = |(thing, hue): &(Element, Hue)| Item {
                    text: element(thing),
                    hue: *hue,
                    is_gap: !own.contains(thing),
                };
                let items: Vec<Item> = self.things.iter().map(item).collect();
                let there = items.iter().filter(|item| !item.is_gap).count();
                Shown { items, more: own.len().saturating_sub(there), ..calm }
            }
            versions => {
                let item = |value: &Value| Item { text: self.letters(value), hue: hue(value), is_gap: false };
                let items = versions.iter().take(ROOM).map(item).collect();
                Shown { items, more: versions.len().saturating_sub(ROOM), ..calm }
            }
        }
    }

    /// A value as it stands on a disc: of a long text, the words around the first difference.
    fn letters(&self, value: &Value) -> String {
        let Value::Text(text) = value else { return value.to_string() };
        let letters: Vec<char> = text.chars().collect();
        if letters.len() <= EXCERPT {
            return text.to_string();
        }
        let before = &letters[..self.common.min(letters.len())];
        let is_same = before.len() == letters.len();
        let word = before.iter().rposition(|letter| letter.is_whitespace()).filter(|_| !is_same).map_or(0, |at| at + 1);
        // "…" has the width of a letter: it never stands for a single one.
        let end = if letters.len() <= word + EXCERPT + 1 { letters.len() } else { word + EXCERPT };
        let (left, right) = (if word > 0 { "…" } else { "" }, if end < letters.len() { "…" } else { "" });
        let excerpt: String = letters[word..end].iter().collect();
        format!("{left}{}{right}", excerpt.trim())
    }
}

/// How many letters all texts begin with.
fn common<'a>(values: impl Iterator<Item = &'a Value>) -> usize {
    let mut texts = values.filter_map(|value| if let Value::Text(text) = value { Some(text) } else { None });
    let Some(first) = texts.next() else { return 0 };
    let same = |other: &str| first.chars().zip(other.chars()).take_while(|(one, other)| one == other).count();
    texts.map(|other| same(other)).min().unwrap_or_else(|| first.chars().count())
}
