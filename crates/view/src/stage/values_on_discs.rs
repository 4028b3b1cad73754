//! Fills each node's disc with its value for the key on display.

use netsplit_session::lesson::hands::manual_key;
use netsplit_session::session::AnyWorld;
use netsplit_sim::base::{ClientId, NodeId, OpId};
use netsplit_sim::protocol::{Element, Key, Value};

use super::held_sums::{add_behind, pending_adds};
use super::{DiscContent, DiscItem, StageFrame, WriteColours, client_hue};
use crate::facts::{DisplayRole, Hue, NodeValue, SeenBy};
use crate::family::run_view::view_of;
use crate::playback::Playback;
use crate::playback::merges::last_requested_key;
use crate::stage::apps::{shared_text, text_box};
use crate::stage::client_cards::ClientCardContent;
use crate::stage::held_sums::hidden_adds;
use crate::stage::text_on_sheet::text_versions;
use crate::stage::{NodeFrame, TextVersion};
use crate::text::values::element_text;

/// The maximum number of values or set elements shown in a node's circle.
const MAX_ITEMS: usize = 3;

/// A text value of up to this many characters is shown whole in a node's circle, on up to three lines.
const WHOLE_CHARS: usize = 16;

/// The number of characters that are shown of a longer one.
const EXCERPT_CHARS: usize = 12;

/// Each node's disc, with its value for the key on display. Only the omniscient observer knows about conflicting
/// writes, so other viewpoints get neutral colours.
pub(super) fn held_discs(
    frame: &StageFrame,
    colours: &WriteColours,
    playback: &Playback,
    seen_by: SeenBy,
) -> Vec<DiscContent> {
    let mut discs = vec![DiscContent::default(); frame.nodes.len()];
    let Some(key) = displayed_key(playback) else { return discs };
    let (cluster, data) = (playback.session().cluster(), &playback.session().scenario().world.data);
    let values = |node: NodeId| shown_values(playback, node, &key);
    let known = frame.nodes.iter().enumerate().filter(|(_, node)| !node.is_hidden && node.role != DisplayRole::Down);
    let held: Vec<(usize, Vec<Value>)> = known.map(|(at, node)| (at, values(node.id))).collect();
    let colours = if seen_by == SeenBy::Observer { colours.clone() } else { WriteColours::default() };
    let replicas: Vec<&Vec<Value>> =
        held.iter().map(|(_, values)| values).filter(|values| !values.is_empty()).collect();
    let (agree, has_counter) = (replicas.windows(2).all(|pair| pair[0] == pair[1]), frame.has_counter);
    let is_coincidence = !has_counter && !frame.sides.is_empty() && colours.has_rival_increments(&key);
    let disc_layout = DiscLayout::new(&replicas, &colours, (&key, data));
    for (at, values) in &held {
        let node = &frame.nodes[*at];
        let by_value = |value: &Value| match values.as_slice() {
            _ if !agree || is_coincidence => colours.hue_of_held_value(node.id, &key, value, data),
            [Value::Int(_) | Value::Text(_)] => colours.hue_of_agreed_value(&key, value),
            _ => Hue::Neutral,
        };
        // A counter's sum doesn't say which add made it. With a log, a neutral one needs no closer look.
        let is_replica = node.role == DisplayRole::Replica;
        let hue = |value: &Value| match by_value(value) {
            Hue::Stale => Hue::Stale,
            hue if has_counter && (hue != Hue::Neutral || agree && is_replica) => {
                add_behind(playback, node.id).map_or(hue, |op| colours.hue_of(op))
            }
            hue => hue,
        };
        let applied_early = || {
            let write = colours.write_of(&key, values.first()?).filter(|op| is_applied_early(playback, *op));
            values.first().cloned().zip(write)
        };
        discs[*at] = match (uncommitted_value(cluster, node.id, &key).or_else(applied_early), values.as_slice()) {
            // An add has no value of its own until it is applied.
            (Some((_, op)), [value]) if frame.has_counter => {
                let pending = pending_adds(playback, node.id, op);
                DiscContent { hue: hue(value), pending, ..disc_layout.content(values, &hue) }
            }
            (Some((value, op)), _) => {
                let hue = if seen_by == SeenBy::Observer { write_hue(playback, &colours, op) } else { Hue::Neutral };
                let values = vec![value];
                let own_layout = DiscLayout::new(&[&values], &colours, (&key, data));
                DiscContent { hue, is_committed: false, ..own_layout.content(&values, &|_| hue) }
            }
            (None, [value]) => DiscContent { hue: hue(value), ..disc_layout.content(values, &hue) },
            (None, values) => disc_layout.content(values, &hue),
        };
    }
    discs
}

/// What a node has of a key: the text in its editor, or else its values.
fn shown_values(playback: &Playback, node: NodeId, key: &Key) -> Vec<Value> {
    let (cluster, has_counter) = (playback.session().cluster(), playback.session().scenario().counter.is_some());
    let is_text = shared_text(cluster).is_some_and(|page| page.key == *key);
    let typed = is_text.then(|| text_box(cluster, key, node, SeenBy::Observer)).flatten();
    let typed = typed.map(|typed| typed.visible_text()).filter(|text| !text.is_empty());
    let mut values =
        typed.map_or_else(|| cluster.values(node, key).unwrap_or_default(), |text| vec![Value::Text(text.into())]);
    // As in Raft, the shared counter is drawn without uncommitted adds, or a backup would seem ahead of its primary.
    if let ([Value::Int(total)], true) = (&mut values[..], has_counter) {
        *total = hidden_adds(playback, node).into_iter().flatten().fold(*total, i64::saturating_sub);
    }
    values
}

/// The versions of the shared text, if that is the key on display.
pub(super) fn shown_texts(
    frame: &StageFrame,
    discs: &[DiscContent],
    colours: &WriteColours,
    playback: &Playback,
) -> Vec<TextVersion> {
    let cluster = playback.session().cluster();
    let Some(page) = shared_text(cluster).filter(|page| displayed_key(playback).as_ref() == Some(&page.key)) else {
        return Vec::new();
    };
    let visible = frame.nodes.iter().zip(discs).filter(|(node, _)| !node.is_hidden && node.role != DisplayRole::Down);
    text_versions(&Vec::from_iter(visible.map(|(node, disc)| (node.id, disc.hue))), colours, cluster, &page.key)
}

/// The value that a family reports for a node itself.
pub(super) struct OwnValue {
    pub(super) node: NodeId,
    pub(super) key: Key,
    pub(super) held: NodeValue,
}

impl OwnValue {
    pub(super) fn disc(&self) -> DiscContent {
        let (hue, values) = (self.held.client.map(client_hue).unwrap_or_default(), vec![self.held.value.clone()]);
        let content =
            DiscLayout::new(&[&values], &WriteColours::default(), (&self.key, &[])).content(&values, &|_| hue);
        DiscContent { hue, is_committed: self.held.is_committed, ..content }
    }
}

pub(super) fn own_values(frame: &StageFrame, playback: &Playback, seen_by: SeenBy) -> Vec<OwnValue> {
    let key = displayed_key(playback).unwrap_or_else(|| manual_key(playback.session().scenario()));
    let view = view_of(playback.session().cluster());
    let value = |node: &NodeFrame| {
        let held = view.own_value(node.id, &key, seen_by == SeenBy::Observer)?;
        Some(OwnValue { node: node.id, key: key.clone(), held })
    };
    frame.nodes.iter().filter(|node| !node.is_hidden).filter_map(value).collect()
}

/// The latest write, where the stage follows it: on a map, which is about how far it has spread, and while its tally is on show.
/// It has its client's colour, on the discs and on that client's card.
pub(super) struct LatestWrite {
    op: OpId,
    client: ClientId,
    key: Key,
    value: Value,
    disc_hue: Hue,
    has_counter: bool,
}

impl LatestWrite {
    pub(super) fn of(frame: &StageFrame, playback: &Playback) -> Option<Self> {
        let key = displayed_key(playback).filter(|_| frame.sides.is_empty())?;
        let (op, client, value) = frame.write_colours.latest_write(&key)?;
        let is_counted = frame.mechanisms.tallies.iter().any(|it| it.op == Some(op) && it.hue != Hue::Neutral);
        if !is_counted && frame.map.is_none() || matches!(value, Value::List(_)) {
            return None;
        }
        // An add that a partition caught on the other client's side keeps that side's colour.
        let side_hue = Some(frame.write_colours.hue_of(op)).filter(|it| frame.has_counter && *it != Hue::Neutral);
        let (value, disc_hue) = (value.clone(), side_hue.unwrap_or(client_hue(client)));
        Some(Self { op, client, key, value, disc_hue, has_counter: frame.has_counter })
    }

    /// A node's disc, in the write's colour if it holds that write and has no colour yet.
    pub(super) fn coloured_disc(&self, node: &NodeFrame, playback: &Playback) -> DiscContent {
        let (cluster, disc) = (playback.session().cluster(), &node.disc);
        if disc.hue != Hue::Neutral || disc.merged_hues.is_some() || disc.items.len() != 1 {
            return disc.clone();
        }
        let open = uncommitted_value(cluster, node.id, &self.key).filter(|_| !disc.is_committed);
        let held =
            open.map(|(value, _)| vec![value]).or_else(|| cluster.values(node.id, &self.key)).unwrap_or_default();
        // Another client's add may have led to the same sum.
        let is_other =
            || self.has_counter && disc.is_committed && add_behind(playback, node.id).is_some_and(|add| add != self.op);
        if held == [self.value.clone()] && !is_other() { disc.in_hue(self.disc_hue) } else { disc.clone() }
    }

    pub(super) fn card_hue(&self, card: &ClientCardContent) -> Hue {
        if card.client == self.client && card.hue == Hue::Neutral { client_hue(self.client) } else { card.hue }
    }
}

/// The value that is in a node's log for a key but not yet known there to be committed, and its write.
fn uncommitted_value(cluster: &dyn AnyWorld, node: NodeId, key: &Key) -> Option<(Value, OpId)> {
    view_of(cluster).uncommitted_value(node, key)
}

/// Whether followers may take a write for committed, although no leader has committed it yet.
pub(crate) fn is_applied_early(playback: &Playback, op: OpId) -> bool {
    let committed = || playback.trace_index().operation(op)?.committed;
    playback.session().scenario().system.capabilities().applies_before_commit()
        && committed().is_none_or(|when| when.record.0 >= playback.records_at_cursor())
}

/// The colour of a write that is on its way to a quorum. One that was made on purpose keeps its client's colour after
/// the acknowledgement, while the last replicas catch up.
pub(crate) fn write_hue(playback: &Playback, colours: &WriteColours, op: OpId) -> Hue {
    match (colours.hue_of(op), playback.trace_index().operation(op)) {
        (Hue::Neutral, Some(op_span)) if op_span.is_scheduled => client_hue(op_span.client),
        (hue, _) => hue,
    }
}

/// The key whose value is shown on the nodes: that of the last request. If the scenario's story gives keys display
/// names, only those keys count.
pub fn displayed_key(playback: &Playback) -> Option<Key> {
    let (scenario, seen) = (playback.session().scenario(), playback.records_at_cursor());
    let named = &scenario.story.things;
    let is_named = |key: &&Key| named.is_empty() || named.iter().any(|(other, _)| other == *key);
    let text = || shared_text(playback.session().cluster()).map(|page| page.key);
    // With two stores, each has only some of the keys.
    let data = || scenario.world.data.iter().map(|(key, _)| key);
    let given = || data().find(is_named).or_else(|| named.iter().map(|(key, _)| key).next());
    last_requested_key(playback.trace_index(), scenario, seen).cloned().or_else(text).or_else(|| given().cloned())
}

/// How values are arranged in all nodes' circles, so that each set element has the same position on every node.
struct DiscLayout {
    /// The set elements that are shown, each with its colour, which is neutral if every node has it.
    elements: Vec<(Element, Hue)>,
    /// Whether the key holds a collection rather than a single value.
    is_set: bool,
    /// The length of the prefix that all nodes' texts share, in characters.
    common_prefix_len: usize,
}

impl DiscLayout {
    /// Chooses which set elements and which part of a text to show, given each replica's values for `key` and the
    /// initial `data`.
    fn new(replicas: &[&Vec<Value>], colours: &WriteColours, (key, data): (&Key, &[(Key, Value)])) -> Self {
        let list = |values: &[Value]| match values {
            [Value::List(list)] => Some(list.clone()),
            _ => None,
        };
        let lists: Vec<Vec<Element>> = replicas.iter().filter_map(|values| list(values)).collect();
        let given =
            data.iter().filter(|(other, _)| other == key).filter_map(|(_, value)| list(std::slice::from_ref(value)));
        // Elements keep their positions when others are added or removed.
        let order =
            given.flatten().chain(colours.touched_elements(key).cloned()).chain(lists.iter().flatten().cloned());
        let mut all: Vec<Element> = Vec::new();
        for member in order {
            if !all.contains(&member) && lists.iter().any(|list| list.contains(&member)) {
                all.push(member);
            }
        }
        let differs = |member: &Element| lists.iter().any(|list| !list.contains(member));
        if all.len() > MAX_ITEMS && all.iter().any(differs) {
            all.retain(differs);
        }
        all.truncate(MAX_ITEMS);
        let hue = |member: &Element| if differs(member) { colours.hue_of_element(key, member) } else { Hue::Neutral };
        let members = all.into_iter().map(|member| (member.clone(), hue(&member))).collect();
        Self {
            elements: members,
            is_set: !lists.is_empty(),
            common_prefix_len: common_prefix_chars(replicas.iter().flat_map(|values| values.iter())),
        }
    }

    /// What a node's circle shows of these values; `hue` is the colour of each version.
    fn content(&self, values: &[Value], hue: &dyn Fn(&Value) -> Hue) -> DiscContent {
        let calm = DiscContent { is_committed: true, ..DiscContent::default() };
        match values {
            [] | [Value::List(_)] if self.is_set => {
                let own = if let [Value::List(own)] = values { own.as_slice() } else { &[] };
                let item = |(member, hue): &(Element, Hue)| DiscItem {
                    text: element_text(member),
                    hue: *hue,
                    is_missing: !own.contains(member),
                };
                let items: Vec<DiscItem> = self.elements.iter().map(item).collect();
                let there = items.iter().filter(|item| !item.is_missing).count();
                DiscContent { items, overflow_count: own.len().saturating_sub(there), ..calm }
            }
            versions => {
                let item =
                    |value: &Value| DiscItem { text: self.abbreviate(value), hue: hue(value), is_missing: false };
                let items = versions.iter().take(MAX_ITEMS).map(item).collect();
                DiscContent { items, overflow_count: versions.len().saturating_sub(MAX_ITEMS), ..calm }
            }
        }
    }

    /// A value as shown in a node's circle. A long text is cut to the words around the first difference between
    /// replicas.
    fn abbreviate(&self, value: &Value) -> String {
        let Value::Text(text) = value else { return value.to_string() };
        let letters: Vec<char> = text.chars().collect();
        if letters.len() <= WHOLE_CHARS {
            return text.to_string();
        }
        let before = &letters[..self.common_prefix_len.min(letters.len())];
        let is_same = before.len() == letters.len();
        let word = before.iter().rposition(|letter| letter.is_whitespace()).filter(|_| !is_same).map_or(0, |at| at + 1);
        // An ellipsis is as wide as a character, so never use it to replace just one.
        let end = if letters.len() <= word + EXCERPT_CHARS + 1 { letters.len() } else { word + EXCERPT_CHARS };
        let (left, right) = (if word > 0 { "…" } else { "" }, if end < letters.len() { "…" } else { "" });
        let excerpt: String = letters[word..end].iter().collect();
        format!("{left}{}{right}", excerpt.trim())
    }
}

/// The length of the prefix that all text values share, in characters.
fn common_prefix_chars<'a>(values: impl Iterator<Item = &'a Value>) -> usize {
    let mut texts = values.filter_map(|value| if let Value::Text(text) = value { Some(text) } else { None });
    let Some(first) = texts.next() else { return 0 };
    let same = |other: &str| first.chars().zip(other.chars()).take_while(|(one, other)| one == other).count();
    texts.map(|other| same(other)).min().unwrap_or_else(|| first.chars().count())
}
