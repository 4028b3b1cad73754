//! What a merge card says.

use netsplit_protocols::leaderless::node::Conflicts;
use std::collections::BTreeSet;

use super::merge::sum_text;
use super::{MergeCard, MergeColumn, MergeRule, MergedVersion, Timestamps};

/// The most characters of a value on a brief card.
const SHORT_VALUE: usize = 18;

impl MergeCard {
    /// What the node does, as the card's title.
    #[must_use]
    pub fn title(&self) -> String {
        let does = match &self.rule {
            MergeRule::Lww { timestamps: [one, other] } if one == other => "breaks the tie by value",
            MergeRule::Lww { timestamps: [one, other] } if one.0 == other.0 => "breaks the tie by node",
            MergeRule::Lww { .. } => "compares the timestamps",
            MergeRule::Counter { .. } => "takes each column’s maximum",
            MergeRule::Set { .. } if self.conflicts == Conflicts::Union => "keeps every item of both",
            MergeRule::Set { name, .. } => &format!("merges each item of the {name}"),
            MergeRule::Siblings => "keeps both versions",
        };
        format!("{} {does}", self.node)
    }

    /// The two lines beside the version at `side`, unless the card is a table.
    #[must_use]
    pub fn origin(&self, side: usize) -> [String; 2] {
        let writer = &self.versions[side].writer;
        match self.rule {
            // Not "wrote at": a clock that is off stamps a write with another time than it happened at.
            MergeRule::Lww { .. } => [format!("{writer}’s timestamp"), self.timestamp(side)],
            _ => [format!("{writer}’s write"), "hadn’t seen the other".to_owned()],
        }
    }

    /// What stands for the version at `side`. A set's items are its table's columns, so it goes by where it came from.
    #[must_use]
    pub fn chip(&self, side: usize) -> String {
        if matches!(self.rule, MergeRule::Set { .. }) { self.side_name(side) } else { self.short_value(side) }
    }

    /// The heading of one of its columns.
    #[must_use]
    pub fn heading(&self, column: &MergeColumn) -> String {
        match (&self.rule, column.decrements_of) {
            (MergeRule::Counter { columns, .. }, None) if columns.len() <= 2 => format!("{}’s count", column.label),
            (_, Some(node)) => node.to_string(),
            _ => column.label.clone(),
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
            (_, MergedVersion { is_discarded: true, .. }) => "Discarded",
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
