//! The sentences of the first screen.

use crate::describe::whose;
use crate::sides::Side;

pub(super) const BEGIN: &str = "Drag across the wires to cut them.";
pub(super) const SOON: &str = "Your cut comes in a moment.";
pub(super) const ALL_ANSWER_SOON: &str = "The same cut, but another kind of database: every server answers by itself.";
pub(super) const STILL_LED: &str = "Most servers still reach the leader. Cut right across.";
pub(super) const STILL_JOINED: &str = "No server is cut off yet. Cut right across.";
pub(super) const WHO: &str = "Watch Alice and Bob: who gets an answer?";
pub(super) const MAJORITY: &str = "An answer needs more than half of the servers. So nobody is told anything false.";
pub(super) const SAME_CUT: &str = "The same cut, another kind of database.";
pub(super) const ALL_ANSWER: &str = "Here, every server answers by itself. Watch Alice and Bob.";
pub(super) const BOTH_OK: &str = "Both were told ok. Now the copies differ.";
pub(super) const WHAT_THEN: &str = "What will be left when the cable is mended?";
pub(super) const MENDED: &str = "The cable is mended.";
pub(super) const COPIES: &str = "The servers compare their copies.";
pub(super) const AGREE: &str = "All copies are the same again.";
pub(super) const NONE_LOST: &str = "Everybody gets answers again, and no confirmed write is lost.";
pub(super) const LUCKY: &str = "This time no confirmed write is lost. Let both sides write before you mend the cable.";
pub(super) const ONE_STAYS: &str = "Both sides said yes. The later value replaced the other.";

const NUMBERS: [&str; 10] = ["none", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];

fn number(count: usize) -> &'static str {
    NUMBERS.get(count).copied().unwrap_or("many")
}

fn first_large(words: &str) -> String {
    let mut letters = words.chars();
    letters.next().map_or_else(String::new, |first| first.to_uppercase().chain(letters).collect())
}

/// "You cut two of five away."
pub(super) fn cut_away(sides: &[Side], all: usize) -> String {
    let least = sides.iter().map(|side| side.nodes.len()).min().unwrap_or_default();
    match sides.len() {
        2 => format!("You cut {} of {} away.", number(least), number(all)),
        parts => format!("You cut the network into {} parts.", number(parts)),
    }
}

/// "Three of five go on. Two of five must wait."
pub(super) fn some_go_on(sides: &[Side], all: usize) -> String {
    let go_on = sides.iter().find(|side| side.is_quorum()).map_or(0, |side| side.nodes.len());
    let (go_on, rest, all) = (number(go_on), all - go_on, number(all));
    format!("{} of {all} go on. {} of {all} must wait.", first_large(go_on), first_large(number(rest)))
}

/// "No part has three of five. Everybody must wait."
pub(super) fn nobody_goes_on(all: usize) -> String {
    format!("No part has {} of {}. Everybody must wait.", number(all / 2 + 1), number(all))
}

/// "14 + 5 + 3 is 22, but every copy says 17. The later number replaced the other."
pub(super) fn should_be(before: i64, added: &[i64], is: i64) -> String {
    let sum: String = added.iter().map(|amount| format!(" + {amount}")).collect();
    let right = before + added.iter().sum::<i64>();
    format!("{before}{sum} is {right}, but every copy says {is}. The later number replaced the other.")
}

/// "Alice was told ok. Her 5 is gone."
pub(super) fn lost(name: &str, what: &str) -> String {
    format!("{name} was told ok. {} {what} is gone.", first_large(whose(name)))
}
