//! Builds the checker's setup from the options, including the keys' initial values.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use netsplit_check::{Datum, Model, Setup};

use super::history::HistoryFile;
use crate::model::CheckedModel;
use crate::options::{Adjustment, Options};
use crate::remark::Remark;

/// Builds the checker's setup from the options: object model, search budget, settling time and initial values.
pub(super) fn setup(model: CheckedModel, options: &Options) -> Result<Setup, Remark> {
    let mut setup = Setup::new(model.object());
    setup.budget = options.budget;
    setup.settle = options.settle;
    setup.initial = options.initial.as_deref().map(|text| parse_value("--init", text)).transpose()?;
    for entry in &options.data {
        let Some((key, text)) = entry.split_once('=') else {
            return Err(bad_value("--data", entry, "write it as KEY=VALUE, such as x=1"));
        };
        setup.data.insert(key.into(), parse_value("--data", text)?);
    }
    for value in setup.initial.iter().chain(setup.data.values()) {
        if let Some(needed) =
            expected_type_if_invalid(setup.model, value).filter(|_| setup.model != Model::MultiRegister)
        {
            return Err(Remark::default()
                .either("error: ", "")
                .words(format!("{value} isn't a valid initial value for this model, which needs {needed}")));
        }
    }
    if setup.model == Model::MultiRegister {
        merge_registers(&mut setup)?;
    }
    Ok(setup)
}

/// If `value` has the wrong type for this model, describes the expected type.
fn expected_type_if_invalid(model: Model, value: &Datum) -> Option<&'static str> {
    match (model, value) {
        (Model::Set, Datum::Nil | Datum::List(_))
        | (Model::Mutex, Datum::Bool(_))
        | (Model::MultiRegister, Datum::Map(_)) => None,
        (Model::Set, _) => Some("a list of elements, such as [1, 2]"),
        (Model::Mutex, _) => Some("true for a lock that is held, or false"),
        (Model::MultiRegister, _) => Some("a map of registers, such as {\"x\": 1}"),
        _ => None,
    }
}

/// A multi-register is a single object that holds a map, so this moves the `--data` entries into that map.
fn merge_registers(setup: &mut Setup) -> Result<(), Remark> {
    let mut registers = match setup.initial.take() {
        None => BTreeMap::new(),
        Some(Datum::Map(entries)) => entries.iter().cloned().collect::<BTreeMap<Arc<str>, Datum>>(),
        Some(value) => {
            let needed = expected_type_if_invalid(setup.model, &value).unwrap_or_default();
            let problem = bad_value("--init", &value.to_string(), &format!("this model holds {needed}; "));
            return Err(problem.either("--data ", "").words("x=1 sets one register"));
        }
    };
    registers.append(&mut setup.data);
    setup.initial = Some(Datum::Map(registers.into_iter().collect()));
    Ok(())
}

/// Rejects `--data` for a history whose operations have no keys, where it would have no effect.
pub(super) fn check_data_applies(history: &HistoryFile, setup: &Setup) -> Result<(), Remark> {
    let keys: BTreeSet<_> = history.observed.ops().iter().map(|op| op.key.as_ref()).collect();
    match setup.data.first_key_value() {
        Some((key, value)) if keys.len() == 1 && keys.contains(&None) => {
            Err(Remark::from(format!("{}: the operations name no key, so ", history.name()))
                .either("--data ", "")
                .words(format!("{key}=... says nothing: "))
                .advise(Adjustment::Initial(format_value(value))))
        }
        _ => Ok(()),
    }
}

/// The error for an initial value that was given as `text` with the flag `option`.
fn bad_value(option: &str, text: &str, problem: &str) -> Remark {
    Remark::default().either(format!("error: {option} "), "The initial value ").words(format!("{text}: {problem}"))
}

/// Formats a value so that `parse_value` reads it back.
pub(super) fn format_value(value: &Datum) -> String {
    if *value == Datum::Nil { "nil".to_owned() } else { value.to_string() }
}

/// Puts the text in single quotes for a POSIX shell, unless all its characters are safe without them.
pub(super) fn shell_quote(text: &str) -> String {
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || matches!(letter, '-' | '.' | '_' | '=');
    if text.chars().all(is_plain) { text.to_owned() } else { format!("'{}'", text.replace('\'', "'\\''")) }
}

/// Parses the value of a command-line `option` as JSON, or takes a plain word as text.
fn parse_value(option: &str, text: &str) -> Result<Datum, Remark> {
    if text == "nil" {
        return Ok(Datum::Nil);
    }
    match serde_json::from_str(text) {
        Ok(value) => Ok(value),
        // What begins like JSON was meant to be JSON.
        Err(error) if text.starts_with(['{', '[', '"']) => {
            Err(bad_value(option, text, &format!("it is not JSON: {error}")))
        }
        Err(_) if text.parse::<f64>().is_ok() => {
            Err(bad_value(option, text, "the number is not exact as JSON; write it as text"))
        }
        Err(_) => Ok(text.into()),
    }
}
