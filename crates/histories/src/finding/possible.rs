//! Puts the values that a key could hold into words.

use netsplit_check::Datum;

use super::words::Cast;
use super::{PossibleValues, Stretch};
use crate::shorten::brief_value;
use crate::witness::Aspect;
use crate::witness::object::Need;
use crate::witness::values;
use crate::witness::window::{State, Window};

/// The most values that one stretch lists.
const LISTED_MAX: usize = 3;

/// The possible values during a window whose last operation is wrong. Appends and pairs of elements have too many to list.
pub(super) fn during(cast: &Cast, window: &Window) -> Option<PossibleValues> {
    let wrong = *window.core.last()?;
    let subject = match &window.object.aspect {
        _ if window.object.has_appends => return None,
        Aspect::Elements(chosen) if chosen.len() > 1 => return None,
        Aspect::Elements(chosen) => format!("Element {}", brief_value(&chosen[0])),
        _ if cast.is_lock() => "The lock".to_owned(),
        _ => cast.key(wrong.op).map_or("The value".to_owned(), |key| format!("Key {key}")),
    };
    let found = values::possible(window)?;
    let mut meanwhile = found.iter().filter(|it| it.to > wrong.invoked).flat_map(|it| &it.states);
    // An unnamed value may be any that isn't needed, and so may meet a need for "another value".
    let rules_out_wrong = !meanwhile.any(|state| wrong.need.is_met(state));
    let mut stretches: Vec<Stretch> = Vec::new();
    for stretch in found {
        let states = Vec::from_iter(stretch.states);
        let (text, to) = (describe(cast, &states, &wrong.need), cast.checked.moments.of_event(stretch.to));
        match stretches.last_mut().filter(|last| last.text == text) {
            Some(last) => last.to = to,
            None => {
                let from = cast.checked.moments.of_event(stretch.from);
                stretches.push(Stretch { from, to, text, is_certain: matches!(*states, [Some(_)]) });
            }
        }
    }
    Some(PossibleValues { subject, stretches, rules_out_wrong })
}

fn describe(cast: &Cast, states: &[State], need: &Need) -> String {
    let name = |value: &Datum| match (&cast.aspect, value) {
        (Aspect::Elements(_), _) => if value.is_empty() { "absent" } else { "present" }.to_owned(),
        (_, Datum::Bool(is_held)) if cast.is_lock() => if *is_held { "held" } else { "free" }.to_owned(),
        _ => brief_value(value),
    };
    match (states.iter().map(Option::as_ref).collect::<Option<Vec<&Datum>>>(), need) {
        (Some(values), _) if values.len() <= LISTED_MAX => Vec::from_iter(values.into_iter().map(name)).join(" or "),
        (_, Need::Value(needed)) if !states.contains(&Some(needed.clone())) => format!("not {}", name(needed)),
        _ => "unknown".to_owned(),
    }
}
