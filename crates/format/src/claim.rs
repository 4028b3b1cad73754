//! `[[claim]]`: an assertion about a run, how often it must hold, and when. The predicates are in `fact`.

use netsplit_session::lesson::{Claim, Predicate, Quantifier};
use netsplit_sim::base::SimTime;

use super::fact::{PREDICATE, RawPredicate};
use super::keys::{Form, TableDef};
use super::kinds::{Instant, Text};
use super::store::{InStore, store_of};

/// A scenario's `[[claim]]` table: a named assertion about the run, checked after every event in a time range.
pub(super) const CLAIM: TableDef<InStore<Claim>> = TableDef {
    name: "claim",
    heading: "[[claim]]",
    doc: "What a run with the scenario's own seed shows. It is looked at after every event, from `from` to `until`.",
    form: claim,
};

/// Reads a `[[claim]]` table: the assertion's name, predicate, quantifier, time range and data store.
fn claim(form: &mut Form<'_, '_>) -> Option<InStore<Claim>> {
    let store = store_of(form, "About which store it is, where there are several; the first if it is left out.");
    let name = form.required("name", NAME, "What it says, in words.");
    let said = read_quantified(form);
    let from = form.with_default("from", Instant, "From when on it is watched.", SimTime::ZERO);
    let until = form.optional("until", Instant, "Until when; without it, to the end of the run.");
    if until.is_some_and(|until| until < from) {
        form.problem("until", "the claim's time is over before it begins");
    }
    let (quantifier, predicate) = said?;
    Some(InStore { store, it: Claim { name: name?, quantifier, predicate, from, until } })
}

/// The length limits for the name of a claim, which is an assertion about a run.
pub(super) const NAME: Text = Text { min: 1, max: 200 };

/// Reads an assertion's predicate and its quantifier: the key, such as `eventually`, that says when it must hold.
pub(super) fn read_quantified(form: &mut Form<'_, '_>) -> Option<(Quantifier, Predicate)> {
    let mut choice = form.choice("a quantifier");
    for (word, quantifier, meaning) in Quantifier::ALL {
        choice.case(word, PREDICATE, meaning, |said: RawPredicate| (quantifier, said.into()));
    }
    let (quantifier, predicate): (Quantifier, Predicate) = choice.end()?;
    if quantifier != Quantifier::Eventually && predicate.is_about_history() {
        let why = "what is said of the history as a whole is only asked at the end: use `eventually`";
        form.problem(quantifier.word(), why);
    }
    Some((quantifier, predicate))
}
