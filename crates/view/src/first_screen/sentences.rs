//! The narration text of the landing screen.

use crate::describe::possessive;
use crate::sides::Side;

/// The landing screen's invitation to partition the network by dragging across its links.
pub(super) const PROMPT_TO_CUT: &str = "Drag across the wires to cut them.";
/// Narration for a replay in which the user's partition is still to come.
pub(super) const PARTITION_SOON: &str = "Your cut comes in a moment.";
/// Narration before the user's partition is replayed on a system that stays available on both sides.
pub(super) const AVAILABLE_REPLAY_SOON: &str =
    "The same cut, but another kind of database: every server answers by itself.";
/// The hint for when the user has cut some links, but the leader still reaches a majority.
pub(super) const LEADER_STILL_HAS_MAJORITY: &str = "Most servers still reach the leader. Cut right across.";
/// The hint for when the user has cut some links, but not enough to partition the network.
pub(super) const NOT_PARTITIONED_YET: &str = "No server is cut off yet. Cut right across.";
/// Narration just after the partition, which directs the user's attention to the two clients.
pub(super) const WATCH_CLIENTS: &str = "Watch Alice and Bob: who gets an answer?";
/// Narration that explains why a side of the partition without a majority must wait.
pub(super) const MAJORITY_NEEDED: &str =
    "An answer needs more than half of the servers. So nobody is told anything false.";
/// The headline while the user's partition is replayed on a system that stays available on both sides.
pub(super) const SAME_PARTITION: &str = "The same cut, another kind of database.";
/// Narration that explains that, in the available system, each node responds without asking the others.
pub(super) const EVERY_NODE_RESPONDS: &str = "Here, every server answers by itself. Watch Alice and Bob.";
/// The headline once writes were acknowledged on both sides of the partition and the replicas have diverged.
pub(super) const BOTH_ACKNOWLEDGED: &str = "Both were told ok. Now the copies differ.";
/// Narration that asks which of the conflicting writes will survive when the partition heals.
pub(super) const ASK_WHAT_SURVIVES: &str = "What will be left when the cable is mended?";
/// Narration for when the partition has healed.
pub(super) const HEALED: &str = "The cable is mended.";
/// Narration for when the replicas are reconciling their data after the partition has healed.
pub(super) const REPLICAS_SYNCING: &str = "The servers compare their copies.";
/// The headline once all replicas agree again after the partition has healed.
pub(super) const REPLICAS_CONVERGED: &str = "All copies are the same again.";
/// The closing narration for the majority-based system, which lost no acknowledged write.
pub(super) const NO_WRITE_LOST: &str = "Everybody gets answers again, and no confirmed write is lost.";
/// The closing narration for the available system if it happened to lose no acknowledged write.
pub(super) const NO_WRITE_LOST_BY_LUCK: &str =
    "This time no confirmed write is lost. Let both sides write before you mend the cable.";
/// Narration that explains a lost write: last-writer-wins discarded one of two concurrent writes.
pub(super) const LAST_WRITE_WON: &str = "Both sides said yes. The later value replaced the other.";

const NUMBER_WORDS: [&str; 10] = ["none", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];

/// Spells out a number for the narration: "none", "one" up to "nine", and "many" beyond that.
fn number_word(count: usize) -> &'static str {
    NUMBER_WORDS.get(count).copied().unwrap_or("many")
}

fn capitalize(words: &str) -> String {
    let mut letters = words.chars();
    letters.next().map_or_else(String::new, |first| first.to_uppercase().chain(letters).collect())
}

/// The sentence that describes a partition of `all` nodes: "You cut two of five away."
pub(super) fn describe_partition(sides: &[Side], all: usize) -> String {
    let least = sides.iter().map(|side| side.nodes.len()).min().unwrap_or_default();
    match sides.len() {
        2 => format!("You cut {} of {} away.", number_word(least), number_word(all)),
        parts => format!("You cut the network into {} parts.", number_word(parts)),
    }
}

/// The sentence for a partition with a majority side: "Three of five go on. Two of five must wait."
pub(super) fn describe_majority_side(sides: &[Side], all: usize) -> String {
    let go_on = sides.iter().find(|side| side.has_quorum()).map_or(0, |side| side.nodes.len());
    let (go_on, rest, all) = (number_word(go_on), all - go_on, number_word(all));
    format!("{} of {all} go on. {} of {all} must wait.", capitalize(go_on), capitalize(number_word(rest)))
}

/// The sentence for a partition of `all` nodes without a majority: "No part has three of five. Everybody must wait."
pub(super) fn describe_no_majority(all: usize) -> String {
    format!("No part has {} of {}. Everybody must wait.", number_word(all / 2 + 1), number_word(all))
}

/// The sentence that compares a counter's expected total (`before` plus `added`) with the actual one (`is`): "14 + 5 +
/// 3 is 22, but every copy says 17. The later number replaced the other."
pub(super) fn describe_wrong_total(before: i64, added: &[i64], is: i64) -> String {
    let sum: String = added.iter().map(|amount| format!(" + {amount}")).collect();
    let right = before + added.iter().sum::<i64>();
    format!("{before}{sum} is {right}, but every copy says {is}. The later number replaced the other.")
}

/// The sentence for a lost acknowledged write: "Alice was told ok. Her 5 is gone."
pub(super) fn describe_lost_write(name: &str, what: &str) -> String {
    format!("{name} was told ok. {} {what} is gone.", capitalize(possessive(name)))
}
