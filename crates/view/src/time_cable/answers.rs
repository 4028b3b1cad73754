//! What people were told, as labels: on the cable above for the first side and below for the others, on the lanes beside each person.
//! Where there is no room for all, the routine ones go first.

use netsplit_sim::base::{ClientId, OpId, SimTime};
use netsplit_sim::protocol::{LockAct, Update};
use netsplit_sim::sim::Outcome;

use super::{Grouping, Sight, Tints};
use crate::chronicle::OperationBar;
use crate::describe::{plain, shown};
use crate::locks::{self, wording};
use crate::people::{PATIENCE, Tone, gone, is_old, lingers};
use crate::playback::Playback;
use crate::stage::{Hue, SeenBy};

/// An answer as a label.
#[derive(Clone, Debug, PartialEq)]
pub struct Answer {
    pub op: OpId,
    /// The place of its moment.
    pub x: f64,
    /// The label's left edge and its width.
    pub left: f64,
    pub width: f64,
    pub row: usize,
    pub text: String,
    pub tone: Tone,
    pub hue: Hue,
}

/// The space between a label's text and its ends, and the least space between two labels.
const PADDING: f64 = 11.0;
const APART: f64 = 6.0;

/// No label is narrower.
const LEAST: f64 = 34.0;

/// The most letters of a value.
const LETTERS: usize = 14;

/// How many of the latest requests are searched for wrong answers.
const RECENT: usize = 256;

/// The requests whose answers were old, or did not hold.
#[must_use]
pub fn wrong(playback: &Playback) -> Vec<OpId> {
    let all = playback.chronicle().operations();
    let known = all.partition_point(|bar| bar.record.0 < playback.known());
    let recent = all[..known].iter().rev().take(RECENT).filter(|bar| is_old(playback, bar)).map(|bar| bar.op);
    // A value is not called gone while a server shows it.
    let is_shown = |op: &OpId| playback.chronicle().operation(*op).is_some_and(|bar| lingers(playback, bar));
    recent.chain(gone(playback).into_iter().filter(|op| !is_shown(op))).collect()
}

/// Whose answers are above and whose are below.
pub(super) fn people(sight: &Sight<'_>, groupings: &[Grouping]) -> [String; 2] {
    let rows = rows(groupings);
    [0, 1].map(|row| {
        let there = (0..rows.len()).filter(|client| rows[*client] == row);
        let names: Vec<String> = there.map(|client| sight.names.client(ClientId(client as u8))).collect();
        names.join(", ")
    })
}

/// Where each person's answers are: above, or 0, for the side of the first cut that has the first person.
#[must_use]
pub fn rows(groupings: &[Grouping]) -> Vec<usize> {
    match groupings.iter().find(|it| it.is_parted()) {
        Some(parted) => parted.homes.iter().map(|home| usize::from(*home > 0)).collect(),
        None => (0..groupings[0].homes.len()).map(|client| usize::from(client > 0)).collect(),
    }
}

/// The answers that have room. `rows` has the row of each person.
pub(crate) fn place(
    sight: &Sight<'_>,
    tints: &Tints,
    rows: &[usize],
    // How much of each row is taken at its beginning.
    named: [f64; 2],
    width: f64,
    x: &dyn Fn(SimTime) -> f64,
    measure: &dyn Fn(&str) -> f64,
) -> Vec<Answer> {
    let is_seen = |bar: &&OperationBar| match sight.seen_by {
        SeenBy::Observer => true,
        SeenBy::Client(client) => bar.client == client,
        SeenBy::Node(_) => false,
    };
    let asked = sight.chronicle.operations().iter().take_while(|bar| bar.record.0 < sight.known).filter(is_seen);
    let mut all: Vec<(bool, SimTime, Tone, Hue, &OperationBar)> = Vec::new();
    // Who waits for a lock asks again and again.
    let is_in_vain = |bar: &OperationBar| {
        bar.operation.update.lock() == Some(LockAct::Acquire)
            && matches!(bar.ended, Some((_, Outcome::Ok { swapped: false, .. })))
    };
    for bar in asked.filter(|bar| !wording::is_background(bar) && !is_in_vain(bar)) {
        let Some((at, tone)) = told(sight, bar) else { continue };
        let hue = match tone {
            Tone::Refused => Hue::Calm,
            _ if wording::granted(bar, sight.known).is_some() => locks::hue(bar.client),
            _ => tints.write(bar.op),
        };
        all.push((tone == Tone::Ok && hue == Hue::Calm, at, tone, hue, bar));
    }
    netsplit_sim::base::sort_by_key(&mut all, |(is_routine, at, ..)| (*is_routine, *at));
    let count = rows.iter().max().map_or(0, |last| last + 1);
    let mut taken: Vec<Vec<(f64, f64)>> =
        (0..count).map(|row| named.get(row).map(|end| (0.0, *end)).into_iter().collect()).collect();
    let mut answers = Vec::new();
    // In a long run dozens of answers are at one place. To word and measure one of them is enough.
    let mut tried = vec![f64::MIN; count];
    for (_, at, tone, hue, bar) in all {
        let (x, Some(&row)) = (x(at), rows.get(bar.client.slot())) else { continue };
        if (x - tried[row]).abs() < APART {
            continue;
        }
        tried[row] = x;
        let room = |wanted: f64| {
            let left = (x - wanted / 2.0).clamp(0.0, (width - wanted).max(0.0));
            let is_free = |(from, until): &(f64, f64)| left + wanted + APART <= *from || *until + APART <= left;
            taken[row].iter().all(is_free).then_some(left)
        };
        if !(0.0..=width).contains(&x) || room(LEAST).is_none() {
            continue;
        }
        let is_shared = rows.iter().filter(|other| **other == row).count() > 1;
        let text = words(sight, bar, tone, is_shared);
        let wanted = (measure(&text) + 2.0 * PADDING).max(LEAST);
        if let Some(left) = room(wanted) {
            taken[row].push((left, left + wanted));
            answers.push(Answer { op: bar.op, x, left, width: wanted, row, text, tone, hue });
        }
    }
    answers
}

/// When a person was told something, and how good it is.
fn told(sight: &Sight<'_>, bar: &OperationBar) -> Option<(SimTime, Tone)> {
    let Some((stamp, outcome)) = bar.ended.as_ref().filter(|(stamp, _)| sight.knows(stamp)) else {
        let waits = sight.through.since(bar.invoked_at) >= PATIENCE;
        return waits.then_some((bar.invoked_at, Tone::Waits));
    };
    let tone = match outcome {
        Outcome::Ok { .. } if !sight.wrong.contains(&bar.op) => Tone::Ok,
        Outcome::Ok { .. } if bar.operation.update.is_read() => Tone::Old,
        Outcome::Ok { .. } => Tone::Broken,
        Outcome::Failed(_) => Tone::Refused,
        Outcome::Unknown => Tone::Unknown,
    };
    Some((stamp.at, tone))
}

/// "7 ok", "reads 6, old", "8 refused", "7 ?"; with a name where several people share a row.
fn words(sight: &Sight<'_>, bar: &OperationBar, tone: Tone, is_named: bool) -> String {
    let value = match &bar.operation.update {
        Update::Read | Update::ReadAt(_) => String::new(),
        Update::Write(value) | Update::CompareAndSet { value, .. } => plain(value),
        Update::Append(value) | Update::Include(value) => format!("+ {}", plain(value)),
        Update::Exclude(value) => format!("− {}", plain(value)),
        Update::Add(amount) if *amount < 0 => format!("− {}", amount.unsigned_abs()),
        Update::Add(amount) => format!("+ {amount}"),
        Update::Delete => "delete".to_owned(),
        Update::Lock(LockAct::Save(token)) => format!("saves {token}"),
        Update::Lock(act) => act.word().to_owned(),
    };
    let found = match &bar.ended {
        Some((_, Outcome::Ok { values, swapped })) if value.is_empty() || !swapped => short(&plain(&shown(values))),
        _ => String::new(),
    };
    let value = short(&value);
    let words = match tone {
        Tone::Ok if let (Update::Lock(LockAct::Acquire), Some((_, outcome))) = (&bar.operation.update, &bar.ended) => {
            crate::describe::told(&bar.operation, outcome)
        }
        Tone::Ok if bar.operation.update.is_save() => value,
        Tone::Ok if bar.operation.update.lock().is_some() => "releases".to_owned(),
        Tone::Old => format!("reads {found}, old"),
        Tone::Refused => format!("{value} refused"),
        Tone::Waits | Tone::Unknown if value.is_empty() => "no answer".to_owned(),
        Tone::Waits | Tone::Unknown => format!("{value} ?"),
        Tone::Broken if matches!(bar.operation.update, Update::Exclude(_) | Update::Delete) => {
            format!("{value} undone")
        }
        Tone::Broken => format!("{value} gone"),
        Tone::Idle | Tone::Ok if value.is_empty() => format!("reads {found}"),
        Tone::Idle | Tone::Ok if !found.is_empty() => format!("{value}: found {found}"),
        Tone::Idle | Tone::Ok => format!("{value} ok"),
    };
    let name = if is_named { sight.names.client(bar.client) } else { String::new() };
    format!("{name} {}", words.trim_start()).trim_start().to_owned()
}

fn short(text: &str) -> String {
    match text.char_indices().nth(LETTERS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}
