//! Descriptions of merges: what was kept, what was discarded, and why. Based only on the merge's notes.

use std::fmt::Display;

use netsplit_sim::base::{SimDuration, Wall};
use netsplit_sim::data::{LwwTimestamp, MergeNote, Stamped};

use super::names_and_numbers::{count, list};

/// Describes how a replica merged incoming versions with its own, with one sentence for each decision in `notes`.
#[must_use]
pub fn describe_merge<V: Display>(notes: &[MergeNote<V>]) -> Vec<String> {
    if notes.is_empty() {
        return vec!["nothing new came".to_owned()];
    }
    notes.iter().map(describe_note).collect()
}

/// Describes one decision that a replica made when merging versions, such as keeping both or dropping the older.
#[must_use]
pub fn describe_note<V: Display>(note: &MergeNote<V>) -> String {
    match note {
        MergeNote::Took { value } => format!("took {value}: it had nothing"),
        MergeNote::Replaced { old, by } => format!("dropped {old}: {}", describe_superseding(by)),
        MergeNote::Outdated { old, by } => format!("ignored {old}, which arrived late: {}", describe_superseding(by)),
        MergeNote::KeptBoth { ours, theirs } if ours.len() == 1 && theirs.len() == 1 => {
            format!("kept both {} and {}: neither saw the other", ours[0], theirs[0])
        }
        MergeNote::KeptBoth { ours, theirs } => {
            format!("kept {} beside {}: neither side saw the other's", list(theirs), list(ours))
        }
        MergeNote::Newer { kept, dropped, has_come } => describe_lww_winner(kept, dropped, *has_come),
        MergeNote::SameStamp { kept, dropped } => {
            let (value, stamp) = (&kept.value, format_timestamp(kept.stamp));
            format!("kept {value}, dropped {dropped}: both have timestamp {stamp}, so the greater value wins")
        }
        MergeNote::Increments { by, from, to } => format!("{by} has added {to} by now, {from} when last heard of"),
        MergeNote::Decrements { by, from, to } => format!("{by} has taken {to} by now, {from} when last heard of"),
        MergeNote::Added { element } => format!("{element} was added"),
        MergeNote::Removed { element } => format!("{element} is gone: its removal had seen it"),
        MergeNote::AddWins { element } => format!("kept {element}: its removal had not seen every addition of it"),
        MergeNote::StaysRemoved { element } => {
            format!("{element} arrived, but was removed here before, and that is final")
        }
        MergeNote::Learnt { of, from, to } => {
            format!("{} of {of} seen now, {from} before", count(*to, "update", "updates"))
        }
        MergeNote::Typed { by, letters } => format!("{} from {by} arrived", count(*letters, "letter", "letters")),
        MergeNote::Struck { letters } => {
            format!("{} deleted elsewhere", count(*letters, "letter was", "letters were"))
        }
    }
}

/// Says which later writes had seen, and therefore replace, a version.
fn describe_superseding<V: Display>(by: &[V]) -> String {
    match by {
        [] => "a later write, overwritten since then, had seen it".to_owned(),
        [only] => format!("{only} supersedes it"),
        several => format!("{} supersede it", list(several)),
    }
}

/// Says which version won under last-writer-wins, and why. `has_come` is true if the winner is the incoming one.
fn describe_lww_winner<V: Display>(kept: &Stamped<V>, dropped: &Stamped<V>, has_come: bool) -> String {
    let verb = if has_come { "took" } else { "kept" };
    let (winner, loser) = (format_timestamp(kept.stamp), format_timestamp(dropped.stamp));
    let why = if kept.stamp.wall == dropped.stamp.wall { "the higher name wins" } else { "the later timestamp wins" };
    format!("{verb} {} (timestamp {winner}), dropped {} (timestamp {loser}): {why}", kept.value, dropped.value)
}

/// Formats a timestamp as clock reading and writer: "100 ms by n1". Initial data has a timestamp before all others.
fn format_timestamp(stamp: LwwTimestamp) -> String {
    let Wall(wall) = stamp.wall;
    if wall == i64::MIN {
        return "before the start".to_owned();
    }
    let sign = if wall < 0 { "-" } else { "" };
    format!("{sign}{} by {}", SimDuration(wall.unsigned_abs()), stamp.writer)
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::base::NodeId;
    use netsplit_sim::data::{
        GCounter, LwwRegister, Merge, MvRegister, OptOrSet, Siblings, Text, TwoPhaseSet, VersionVector,
    };

    const N1: NodeId = NodeId(1);
    const N2: NodeId = NodeId(2);

    #[test]
    fn siblings_are_both_kept() {
        let (mut a, mut b) = (MvRegister::new(), MvRegister::new());
        a.write(N1, "red");
        b.write(N2, "blue");
        assert_eq!(describe_merge(&a.merge(&b)), ["kept both red and blue: neither saw the other"]);
        assert_eq!(describe_merge(&a.merge(&b)), ["nothing new came"]);
        b.write(N2, "green");
        assert_eq!(
            describe_merge(&a.merge(&b)),
            ["dropped blue: green supersedes it", "kept both red and green: neither saw the other",]
        );
        let mut key: Siblings<&str> = Siblings::new();
        for value in ["a", "b", "c"] {
            key.put(N1, VersionVector::new(), value);
        }
        let mut other = Siblings::new();
        for value in ["d", "e"] {
            other.put(N2, VersionVector::new(), value);
        }
        assert_eq!(
            describe_merge(&key.merge(&other)),
            ["kept d and e beside a, b and c: neither side saw the other's"]
        );
    }

    #[test]
    fn the_last_writer_wins_by_the_clock() {
        let mut register = LwwRegister::new();
        let stamp = |wall, writer| LwwTimestamp { wall: Wall(wall), writer };
        register.write(stamp(100_000, N1), "a");
        let late: Vec<_> = register.write(stamp(-50_000, N2), "b").into_iter().collect();
        assert_eq!(
            describe_merge(&late),
            ["kept a (timestamp 100 ms by n1), dropped b (timestamp -50 ms by n2): the later timestamp wins"]
        );
        let tie: Vec<_> = register.write(stamp(100_000, N2), "c").into_iter().collect();
        assert!(describe_merge(&tie)[0].ends_with("the higher name wins"), "{tie:?}");
        let same: Vec<_> = register.write(stamp(100_000, N2), "d").into_iter().collect();
        assert_eq!(
            describe_merge(&same),
            ["kept d, dropped c: both have timestamp 100 ms by n2, so the greater value wins"]
        );
    }

    #[test]
    fn merges_of_sets_counters_and_texts_are_described() {
        let mut set = OptOrSet::new();
        set.add(N1, "cup");
        let mut other = set.clone();
        set.remove(&"cup");
        assert_eq!(describe_merge(&other.clone().merge(&set)), ["cup is gone: its removal had seen it"]);
        other.add(N2, "cup");
        assert_eq!(describe_merge(&set.merge(&other)), ["kept cup: its removal had not seen every addition of it"]);
        let mut once = TwoPhaseSet::new();
        once.add("cup");
        let before = once.clone();
        once.remove(&"cup");
        assert_eq!(
            describe_merge(&once.merge(&before)),
            ["cup arrived, but was removed here before, and that is final"]
        );
        let (mut counter, mut more) = (GCounter::new(), GCounter::new());
        more.increment(N2, 7);
        assert_eq!(describe_merge(&counter.merge(&more)), ["n2 has added 7 by now, 0 when last heard of"]);
        let (mut text, mut typed) = (Text::new(), Text::new());
        typed.splice(N2, 0, 0, "x");
        assert_eq!(describe_merge(&text.merge(&typed)), ["1 letter from n2 arrived"]);
    }
}
