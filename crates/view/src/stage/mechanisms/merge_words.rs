//! What a merge card and the notes around it say.

use netsplit_protocols::leaderless::node::Conflicts;
use std::collections::BTreeSet;

use super::merge::sum_text;
use super::{MergeCard, MergeColumn, MergeRule, MergedVersion, NodeTag, SideNote, Timestamps};

/// The most characters of a value in a tag or note.
const SHORT_VALUE: usize = 18;

impl MergeCard {
    /// The rule, as the card's title.
    #[must_use]
    pub fn title(&self) -> String {
        match &self.rule {
            MergeRule::Lww { timestamps: [one, other] } if one == other => {
                "Same timestamp: the larger value wins".to_owned()
            }
            MergeRule::Lww { timestamps: [one, other] } if one.0 == other.0 => {
                "Same time: the higher node wins".to_owned()
            }
            MergeRule::Lww { .. } => "Compare the timestamps".to_owned(),
            MergeRule::Counter { .. } => "Take the maximum of each column".to_owned(),
            MergeRule::Set { .. } if self.conflicts == Conflicts::Union => "Union: keep every item of both".to_owned(),
            MergeRule::Set { name, .. } => format!("{name}: merge each element"),
            MergeRule::Siblings => "Concurrent writes: keep both".to_owned(),
        }
    }

    /// What follows from the rule, in a few words.
    #[must_use]
    pub fn conclusion(&self) -> String {
        match &self.rule {
            MergeRule::Counter { common, gains, .. } => format!("{} = {}", sum_text(*common, gains), self.result),
            _ if self.is_complete && !self.is_partitioned => format!("Reads return {}", self.result),
            _ => format!("Merges to {}", self.result),
        }
    }

    /// The line under its table.
    #[must_use]
    pub fn verdict(&self) -> String {
        self.conclusion()
            + if matches!(self.rule, MergeRule::Counter { .. }) && !self.has_losses { ", nothing lost" } else { "" }
    }

    /// The value of the version at `side`, in a few characters.
    fn short_value(&self, side: usize) -> String {
        excerpt(&self.versions[side].value, &self.versions[1 - side].value, SHORT_VALUE)
    }

    /// The timestamp of the version at `side`, with as many digits as it takes to tell the two apart. Empty unless the
    /// last writer wins.
    #[must_use]
    pub fn timestamp(&self, side: usize) -> String {
        let MergeRule::Lww { timestamps } = &self.rule else { return String::new() };
        format_timestamp(timestamps, side)
    }

    /// How many bytes of the two timestamps are their common hours and minutes.
    #[must_use]
    pub fn common_time_len(&self) -> usize {
        let (one, other) = (self.timestamp(0), self.timestamp(1));
        [6, 3].into_iter().find(|len| one.len() > *len && one.get(..*len) == other.get(..*len)).unwrap_or(0)
    }

    /// What becomes of the version at `side`, unless the card is a table.
    #[must_use]
    pub fn fate(&self, side: usize) -> &'static str {
        match (&self.rule, &self.versions[side]) {
            (_, MergedVersion { is_gone: true, .. }) => "Discarded",
            (_, MergedVersion { is_discarded: true, .. }) => "Loses",
            (MergeRule::Lww { timestamps: [one, other] }, _) if one.0 == other.0 => "Wins the tie",
            (MergeRule::Lww { .. }, _) => "Later, wins",
            _ => "Kept",
        }
    }

    /// The name of the row for the version at `side`.
    #[must_use]
    pub fn side_name(&self, side: usize) -> String {
        let MergedVersion { writer, node, .. } = &self.versions[side];
        match node {
            None => format!("{writer}’s write"),
            Some(node) if self.is_partitioned || self.has_newer_write => format!("{node}’s copy"),
            Some(node) if self.was_split_again || self.versions[0].client == self.versions[1].client => {
                format!("{node}’s side")
            }
            _ => format!("{writer}’s side"),
        }
    }

    /// The columns of its table; empty if it compares whole versions.
    #[must_use]
    pub fn columns(&self) -> &[MergeColumn] {
        match &self.rule {
            MergeRule::Counter { columns, .. } | MergeRule::Set { columns, .. } => columns,
            MergeRule::Lww { .. } | MergeRule::Siblings => &[],
        }
    }

    /// The card for a small stage: a title, a line for each version, and the result unless it is one of the two.
    #[must_use]
    pub fn brief(&self) -> [String; 4] {
        let line = |side: usize| match &self.rule {
            MergeRule::Lww { .. } => format!("{} at {}", self.short_value(side), self.timestamp(side)),
            MergeRule::Counter { columns, gains, .. } => raised_counts(columns, side, gains[side]),
            MergeRule::Set { .. } | MergeRule::Siblings => self.versions[side].value.clone(),
        };
        let (title, result) = match &self.rule {
            MergeRule::Lww { .. } => ("Last writer wins".to_owned(), String::new()),
            MergeRule::Counter { .. } => ("A count per node".to_owned(), self.conclusion()),
            MergeRule::Set { .. } => ("Merge the sets".to_owned(), format!("= {}", self.result)),
            MergeRule::Siblings => ("Both are kept".to_owned(), String::new()),
        };
        [title, line(0), line(1), result]
    }

    /// The card as sentences.
    pub(super) fn summary(&self) -> String {
        let mut text = format!("Merge. {}.", self.title());
        for (side, version) in self.versions.iter().enumerate() {
            let counts = self.columns().iter().filter(|_| matches!(self.rule, MergeRule::Counter { .. }));
            let counts: String = counts.map(|it| format!(", {} counts {}", it.label, it.cells[side])).collect();
            text += &format!(" {} has {}{counts}", self.side_name(side), version.value);
            if matches!(self.rule, MergeRule::Lww { .. }) {
                text += &format!(", with the timestamp {}: {}", self.timestamp(side), self.fate(side));
            }
            text.push('.');
        }
        format!("{text} {}.", self.conclusion())
    }

    /// A tag with the discarded value for each replica that has replaced it.
    pub(super) fn replaced_tags(&self) -> Vec<NodeTag> {
        let Some(side) = self.versions.iter().position(|version| version.is_discarded) else { return Vec::new() };
        let loser = &self.versions[side];
        let tag = |node| NodeTag { node, text: "was ", strong: self.short_value(side), hue: Some(loser.hue) };
        loser.holders.intersection(self.merged_at).iter().map(tag).collect()
    }

    /// What the merge means for the replicas that held each version.
    pub(super) fn side_notes(&self) -> Vec<SideNote> {
        let note = |side: usize| {
            let MergedVersion { holders, hue, is_discarded, .. } = &self.versions[side];
            holders.iter().next()?;
            let names = holders.iter().map(|node| node.to_string()).collect::<Vec<_>>().join(", ");
            let (ending, own) = if holders.len() == 1 { ("s", "its") } else { ("", "their") };
            let (value, result) = (quoted(&self.short_value(side)), quoted(&self.short_value(1 - side)));
            let (strong, text) = match &self.rule {
                MergeRule::Lww { .. } if *is_discarded => {
                    (names, format!(" replace{ending} {own} {value} with {result}"))
                }
                MergeRule::Lww { .. } => (names, format!(" keep{ending} {own} {value}")),
                MergeRule::Counter { columns, .. } => {
                    let MergeColumn { label, cells, decrements_of } =
                        columns.iter().find(|it| it.winner() == Some(side))?;
                    let count = decrements_of.map_or(format!("{label}’s count"), |it| format!("{it}’s decrements"));
                    let rise = format!(" {count} rose from {} to {}", cells[1 - side], cells[side]);
                    (self.side_name(side) + ":", rise)
                }
                MergeRule::Set { .. } | MergeRule::Siblings => return None,
            };
            Some(SideNote { nodes: *holders, strong, text, short: None, hue: *hue })
        };
        (0..2).filter_map(note).collect()
    }
}

/// Which nodes' counts are higher in the version at `side`, and the `gain` that they add to the total.
fn raised_counts(columns: &[MergeColumn], side: usize, gain: i64) -> String {
    let node = |column: &MergeColumn| column.decrements_of.map_or(column.label.clone(), |node| node.to_string());
    let nodes: BTreeSet<String> = columns.iter().filter(|column| column.winner() == Some(side)).map(node).collect();
    let change = format!("{} {}", if gain < 0 { '−' } else { '+' }, gain.unsigned_abs());
    match &Vec::from_iter(nodes)[..] {
        [] => "Nothing new".to_owned(),
        [node] => format!("{node}’s count {change}"),
        nodes => format!("{} counts {change}", nodes.len()),
    }
}

/// A value for use in a sentence: in quotation marks if it has several words.
pub fn quoted(value: &str) -> String {
    if value.contains(' ') { format!("“{value}”") } else { value.to_owned() }
}

/// A value in about `room` characters. A longer one begins at the first word in which it differs from the `other`.
pub(super) fn excerpt(value: &str, other: &str, room: usize) -> String {
    let letters: Vec<char> = value.chars().collect();
    if letters.len() <= room {
        return value.to_owned();
    }
    let same = value.chars().zip(other.chars()).take_while(|(one, other)| one == other).count();
    let word = letters[..same].iter().rposition(|letter| *letter == ' ').map_or(0, |at| at + 1);
    let end = letters.len().min(word + room - 1);
    let dots = |is_cut: bool| is_cut.then_some('…').into_iter();
    dots(word > 0).chain(letters[word..end].iter().copied()).chain(dots(end < letters.len())).collect()
}

/// One of two timestamps as a time of day, in a run that begins at noon: to the millisecond, else to the microsecond,
/// else with the node that breaks the tie.
fn format_timestamp(timestamps: &Timestamps, side: usize) -> String {
    let ((micros, node), (other, _)) = (timestamps[side], timestamps[1 - side]);
    let (seconds, fraction) =
        ((micros.div_euclid(1_000_000) + 43_200).rem_euclid(86_400), micros.rem_euclid(1_000_000));
    let time = format!("{:02}:{:02}:{:02}.{:03}", seconds / 3_600, seconds / 60 % 60, seconds % 60, fraction / 1_000);
    if micros == other {
        format!("{time}, {node}")
    } else if micros.div_euclid(1_000) == other.div_euclid(1_000) {
        format!("{time}{:03}", fraction % 1_000)
    } else {
        time
    }
}
