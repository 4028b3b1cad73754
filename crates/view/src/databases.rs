//! The databases that people know, as a list: which are meant by a word, and in which order they stand.

use netsplit_session::lesson::{Fate, KnownSystem, Placed, Remedy, Scenario};
use netsplit_sim::protocol::Class;

use crate::describe::length;
use crate::settings::like;

/// Those that are meant by some words, or all of them if there are none. Who loses most under a cut comes first.
#[must_use]
pub fn found<'p>(all: &'p [Placed], words: &str) -> Vec<&'p Placed> {
    let words: Vec<String> = words.split_whitespace().map(str::to_lowercase).collect();
    let is_meant = |it: &&Placed| {
        let KnownSystem { id, name, also, .. } = &it.system;
        let names: Vec<String> = [id, name].into_iter().chain(also).map(|name| name.to_lowercase()).collect();
        words.iter().all(|word| names.iter().any(|name| name.contains(word)))
    };
    let mut found: Vec<&Placed> = all.iter().filter(is_meant).collect();
    netsplit_sim::base::sort_by_key(&mut found, |it| (harm(it.system.cut.write), it.system.name.clone()));
    found
}

/// What a cut does to somebody who is cut off, the worst first.
fn harm(write: Fate) -> u8 {
    match write {
        Fate::Lost => 0,
        Fate::Yields => 1,
        Fate::Both => 2,
        Fate::Refused => 3,
        Fate::NoAnswer => 4,
        Fate::Kept => 5,
    }
}

/// Those that make the same choice when a cut comes, and otherwise: "As in etcd, Kafka or MongoDB". Three at most: that which
/// its reader has named, then the best known.
#[must_use]
pub fn as_in(all: &[Placed], class: Class, own: Option<&str>) -> Option<String> {
    let own = own.and_then(|word| named(all, word)).map(|it| &it.system);
    // With the other value of its setting, it is still their database.
    let is_own = |it: &KnownSystem| {
        own.is_some_and(|own| own.id == it.id || own.remedy.as_ref().is_some_and(|remedy| remedy.system == it.id))
    };
    let mut alike: Vec<&KnownSystem> = all.iter().filter(|it| it.class == Some(class)).map(|it| &it.system).collect();
    netsplit_sim::base::sort_by_key(&mut alike, |it| (!is_own(it), it.button.unwrap_or(u8::MAX), it.name.clone()));
    let names: Vec<&str> = alike.into_iter().take(3).map(|it| it.name.as_str()).collect();
    let (last, others) = names.split_last()?;
    Some(if others.is_empty() { format!("As in {last}") } else { format!("As in {} or {last}", others.join(", ")) })
}

/// The known system that people mean by a word.
#[must_use]
pub fn named<'p>(all: &'p [Placed], word: &str) -> Option<&'p Placed> {
    all.iter().find(|it| it.system.is_called(word))
}

/// The setting that makes one database the other, if there is one. What it does to the measured times is among what it saves or costs.
#[must_use]
pub fn remedy(from: &Placed, to: &Placed) -> Option<Remedy> {
    let mut remedy = from.system.remedy.clone().filter(|remedy| remedy.system == to.system.id)?;
    let times = [("write", from.write, to.write), ("read", from.read, to.read)];
    // Within a tenth, two medians differ by chance.
    if let Some((what, before, after)) =
        times.into_iter().find(|(_, before, after)| before.0.abs_diff(after.0) > before.0 / 10)
    {
        let said = if after > before { &mut remedy.costs } else { &mut remedy.saves };
        *said += &format!(" Without a cut, a {what} takes {} in this model, not {}.", length(after), length(before));
    }
    Some(remedy)
}

/// A scenario on a known system: the same servers, people and faults.
#[must_use]
pub fn on(known: &KnownSystem, scenario: &Scenario) -> Scenario {
    let mut changed = like(scenario, &known.system);
    changed.title = format!("{}, on {}", changed.title, known.name);
    changed
}
