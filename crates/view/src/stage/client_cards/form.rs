//! The form on a client's card: which kind of write it sends, to which key, and what becomes of a typed value.

use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_session::lesson::hands::manual_key;
use netsplit_sim::base::Endpoint;
use netsplit_sim::protocol::{Element, Key, Update, Value};

use crate::playback::Playback;
use crate::stage::values_on_discs::displayed_key;
use crate::text::describe::unquoted;

/// The most characters that a typed value may have.
const MAX_TYPED_CHARS: usize = 24;

/// The largest amount that may be added or subtracted, which keeps any total far from overflowing.
const MAX_AMOUNT: u64 = 1_000_000;

/// How many recent operations are searched for the kind of write that a key gets.
const OPERATIONS_SEARCHED: usize = 64;

/// How a client changes a key.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum WriteKind {
    /// It replaces the value.
    #[default]
    Replace,
    /// It adds an amount to a number.
    Increment,
    /// It adds an element to a set.
    Include,
    /// It appends an element to a list.
    Append,
    /// It sets the key unless that has a value already.
    Propose,
}

impl WriteKind {
    /// The kind of write that suits a key: the one that its data type requires, or else the one that a
    /// workload or the run's last write to it uses.
    #[must_use]
    pub fn of(playback: &Playback, key: &Key) -> Self {
        let scenario = playback.session().scenario();
        if scenario.system.capabilities().is_write_once() {
            return Self::Propose;
        }
        match scenario.system.capabilities().conflict_rule(key) {
            Some(Conflicts::Counter) => return Self::Increment,
            Some(Conflicts::Set | Conflicts::TwoPhaseSet | Conflicts::LwwSet) => return Self::Include,
            _ => {}
        }
        let mut workloads = scenario.world.clients.iter().filter_map(|config| config.workload.as_ref());
        if scenario.counter.is_some() || workloads.any(|workload| workload.mix.add > 0 && workload.mix.write == 0) {
            return Self::Increment;
        }
        let all = playback.trace_index().operations();
        let before = &all[..all.partition_point(|op_span| op_span.record.0 < playback.records_at_cursor())];
        let mut recent = before.iter().rev().take(OPERATIONS_SEARCHED).map(|op_span| &op_span.operation);
        match recent.find(|it| it.key == *key && !it.update.is_read()).map(|it| &it.update) {
            Some(Update::Add(_)) => Self::Increment,
            Some(Update::Include(_) | Update::Exclude(_)) => Self::Include,
            Some(Update::Append(_)) => Self::Append,
            _ => Self::Replace,
        }
    }

    /// The label of the button that sends it.
    #[must_use]
    pub fn label(self) -> &'static str {
        match self {
            Self::Replace => "Write",
            Self::Propose => "Propose",
            Self::Increment | Self::Include | Self::Append => "Add",
        }
    }

    /// The update for what a user typed: a number if it is written as one, and otherwise text.
    ///
    /// # Errors
    /// A sentence that tells the user what to type instead.
    pub fn parse(self, typed: &str) -> Result<Update, &'static str> {
        let typed = typed.trim();
        let number = typed.parse::<i64>().ok();
        // "007" and "+1" would come back as something else if they were stored as numbers.
        let exact = number.filter(|number| number.to_string() == typed);
        let element = || exact.map_or_else(|| Element::Text(typed.into()), Element::Int);
        let value = || exact.map_or_else(|| Value::Text(typed.into()), Value::Int);
        Ok(match self {
            _ if typed.is_empty() => return Err("Type a value first."),
            Self::Increment => match number {
                Some(amount) if amount.unsigned_abs() <= MAX_AMOUNT => Update::Add(amount),
                Some(_) => return Err("Add at most a million."),
                None => return Err("Type a whole number."),
            },
            _ if typed.chars().count() > MAX_TYPED_CHARS => return Err("Type at most 24 characters."),
            Self::Replace => Update::Write(value()),
            Self::Propose => Update::CompareAndSet { expect: None, value: value() },
            Self::Include => Update::Include(element()),
            Self::Append => Update::Append(element()),
        })
    }
}

/// The value that a client has last proposed, or that was last proposed at a node, where a key is written only once.
#[must_use]
pub fn last_proposal(playback: &Playback, end: Endpoint) -> Option<String> {
    playback.session().scenario().system.capabilities().is_write_once().then_some(())?;
    let asked = playback.trace_index().operations().iter().filter(|it| it.record.0 < playback.records_at_cursor());
    let own = asked.filter(|it| end == it.client.into() || it.attempts.iter().any(|attempt| end == attempt.to.into()));
    own.rev().find_map(|it| match &it.operation.update {
        Update::CompareAndSet { value, .. } => Some(unquoted(value)),
        _ => None,
    })
}

/// The key that a card's form reads and writes: the scenario's first, or else the one that the nodes show.
#[must_use]
pub fn form_key(playback: &Playback) -> Key {
    let scenario = playback.session().scenario();
    let shown = displayed_key(playback).filter(|_| scenario.world.data.is_empty());
    shown.unwrap_or_else(|| manual_key(scenario))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_typed_value_is_a_number_only_if_nothing_of_it_is_lost() {
        let written = |typed| WriteKind::Replace.parse(typed);
        assert_eq!(written(" -12 "), Ok(Update::Write(Value::Int(-12))));
        for text in ["007", "1.5", "<b>x</b>", "99999999999999999999"] {
            assert_eq!(written(text), Ok(Update::Write(Value::Text(text.into()))));
        }
        assert_eq!(WriteKind::Include.parse("lamp"), Ok(Update::Include(Element::Text("lamp".into()))));
    }

    #[test]
    fn a_value_that_cannot_be_used_is_explained() {
        assert_eq!(WriteKind::Replace.parse("  "), Err("Type a value first."));
        assert_eq!(WriteKind::Replace.parse(&"é".repeat(25)), Err("Type at most 24 characters."));
        assert_eq!(WriteKind::Increment.parse("+5"), Ok(Update::Add(5)));
        for typed in ["1000001", "-9223372036854775808"] {
            assert_eq!(WriteKind::Increment.parse(typed), Err("Add at most a million."));
        }
        assert_eq!(WriteKind::Increment.parse("1.5"), Err("Type a whole number."));
    }
}
