//! A walkthrough in the fragment of a URL: its first run as in any share link, and then `&w=1.` and base64url. A page that
//! knows no walkthroughs opens the run.
//!
//! While its author changes the run, the address has the new run and then `&draft=1.`, which holds the whole walkthrough
//! with the run that it was made for.

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use netsplit_session::session::link::{self, LinkError, checksum, is_base64, unescaped};
use netsplit_session::session::{RunRecord, ScenarioRef};
use netsplit_sim::base::packing::{UnpackError, pack, unpack};

use super::lesson_file::can_write;
use super::text::clean;
use super::{
    CHOICE_MAX, HEADLINE_MAX, HIGHLIGHTS_MAX, PARTS_MAX, Part, QUESTION_MAX, STEPS_MAX, Step, TEXT_MAX, TITLE_MAX,
    Walkthrough,
};

const KEY: &str = "w";
const DRAFT_KEY: &str = "draft";
/// The version of the format, which stands before the dot.
const VERSION: &str = "1";
/// The longest text that is decoded. Browsers take no longer address.
const LETTERS_MAX: usize = 2_000_000;
/// The most steps that can be set aside. Each change of the run can add as many as a walkthrough has.
const SET_ASIDE_MAX: usize = 10 * STEPS_MAX;

/// Why an address doesn't lead to a walkthrough.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum WalkthroughError {
    /// The run in front of it can't be read.
    #[error(transparent)]
    Run(#[from] LinkError),
    #[error("the steps in this link are damaged or truncated: copy the whole link again")]
    Damaged,
    #[error("a newer Netsplit made this walkthrough: reload the page to update it")]
    Newer,
    #[error("this link has {0} characters, which is too long to be a walkthrough")]
    TooLong(usize),
    /// It is complete, but the editor can't have made it.
    #[error("the walkthrough in this link can’t be opened: {0}")]
    Invalid(&'static str),
}

/// The fragment of a link to a walkthrough, without the `#`. It may be longer than [`link::LINK_MAX`].
#[must_use]
pub fn encode(walkthrough: &Walkthrough) -> String {
    let mut rest = walkthrough.clone();
    (rest.parts[0].record, rest.parts[0].under_load) = Default::default();
    format!("{}&{}", first_run(walkthrough), keyed(KEY, &rest))
}

/// The fragment of an address at which the author can change the first run, and which keeps the walkthrough.
#[must_use]
pub fn encode_draft(walkthrough: &Walkthrough) -> String {
    format!("{}&{}", first_run(walkthrough), keyed(DRAFT_KEY, walkthrough))
}

fn first_run(walkthrough: &Walkthrough) -> String {
    let first = &walkthrough.parts[0];
    first.under_load.clone().unwrap_or_else(|| link::encode_whole(&first.record))
}

/// The run under load that an address or a file begins with, as the fragment of its link.
#[must_use]
pub fn run_under_load(text: &str) -> Option<String> {
    let text = unescaped(text);
    let fragment = text.split_once('#').map_or(text.trim_start(), |(_, fragment)| fragment);
    fragment.split('&').next().filter(|run| run.starts_with("load")).map(str::to_owned)
}

/// Whether an address or a file holds a walkthrough, intact or not.
#[must_use]
pub fn has_walkthrough(text: &str) -> bool {
    value(&unescaped(text), KEY).is_some()
}

/// The part of an address that holds a draft, with its `&`. It is empty if there is none.
#[must_use]
pub fn draft_part(text: &str) -> String {
    value(text, DRAFT_KEY).map(|value| format!("&{DRAFT_KEY}={value}")).unwrap_or_default()
}

/// Reads the walkthrough in an address or a file, if there is one.
///
/// # Errors
/// When it is incomplete, too new, or breaks a limit.
pub fn decode(text: &str) -> Result<Option<Walkthrough>, WalkthroughError> {
    let text = unescaped(text);
    let Some(value) = value(&text, KEY) else { return Ok(None) };
    let walkthrough = read(value)?;
    let first = match run_under_load(&text) {
        Some(run) => Part { under_load: Some(run), ..Part::default() },
        None => Part { record: link::decode(&text)?, ..Part::default() },
    };
    validated(walkthrough, Some(first)).map(Some)
}

/// Reads the draft in an address, if there is one.
///
/// # Errors
/// As for [`decode`].
pub fn decode_draft(text: &str) -> Result<Option<Walkthrough>, WalkthroughError> {
    value(&unescaped(text), DRAFT_KEY).map(|value| validated(read(value)?, None)).transpose()
}

fn keyed(key: &str, walkthrough: &Walkthrough) -> String {
    let body = pack(walkthrough, Vec::new());
    // With its length in front, it can be told apart from any text that follows the link.
    let length = (body.len() as u32).to_le_bytes();
    let bytes = [&length[..], &checksum(&body), &[0], &body].concat();
    format!("{key}={VERSION}.{}", BASE64.encode(bytes))
}

/// The text after a key, up to the next one. Mail programs write `&` as `&amp;`.
fn value<'t>(text: &'t str, key: &str) -> Option<&'t str> {
    let pairs = text.split('&').skip(1).map(|pair| pair.strip_prefix("amp;").unwrap_or(pair).trim_start());
    // A link that was cut off within the key is damaged, not a plain run.
    pairs
        .filter_map(|pair| pair.strip_prefix(key))
        .find_map(|rest| rest.strip_prefix('=').or(rest.is_empty().then_some("")))
}

/// The bytes before the body: its length, its checksum, and a zero that makes them fill whole characters.
const HEAD_LEN: usize = 9;

fn read(value: &str) -> Result<Walkthrough, WalkthroughError> {
    if value.len() > LETTERS_MAX {
        return Err(WalkthroughError::TooLong(value.len()));
    }
    let (version, letters) = value.split_once('.').ok_or(WalkthroughError::Damaged)?;
    let version: String = version.chars().filter(char::is_ascii_graphic).collect();
    // Quoted-printable mail encodes `=` as `=3D`.
    match version.strip_prefix("3D").unwrap_or(&version) {
        VERSION => {}
        other if other.parse::<u32>().is_ok_and(|number| number > 1) => return Err(WalkthroughError::Newer),
        _ => return Err(WalkthroughError::Damaged),
    }
    let letters: String = letters.chars().filter(|letter| is_base64(*letter)).collect();
    let bytes = |count: usize| {
        let part = letters.get(..count.saturating_mul(4).div_ceil(3));
        part.and_then(|part| BASE64.decode(part).ok()).ok_or(WalkthroughError::Damaged)
    };
    let head = bytes(HEAD_LEN)?;
    let length = u32::from_le_bytes([head[0], head[1], head[2], head[3]]) as usize;
    let body = bytes(HEAD_LEN.saturating_add(length))?.split_off(HEAD_LEN);
    if head[4..8] != checksum(&body) {
        return Err(WalkthroughError::Damaged);
    }
    match unpack(&body) {
        Ok((walkthrough, [])) => Ok(walkthrough),
        Err(UnpackError::Newer) => Err(WalkthroughError::Newer),
        Ok(_) | Err(UnpackError::Damaged) => Err(WalkthroughError::Damaged),
    }
}

/// Checks a decoded walkthrough against the editor's limits, and cleans its texts. `first` has the run of its first part,
/// if that was stored beside it.
fn validated(mut it: Walkthrough, first: Option<Part>) -> Result<Walkthrough, WalkthroughError> {
    let require = |is_so: bool, problem| if is_so { Ok(()) } else { Err(WalkthroughError::Invalid(problem)) };
    require((1..=PARTS_MAX).contains(&it.parts.len()), "it has no run, or too many")?;
    require(it.step_count() <= STEPS_MAX && it.set_aside.len() <= SET_ASIDE_MAX, "it has too many steps")?;
    require(it.positions.len() <= usize::from(u8::MAX), "it places too many nodes")?;
    if let Some(first) = first {
        (it.parts[0].record, it.parts[0].under_load) = (first.record, first.under_load);
    }
    let is_under_load = it.parts.iter().any(|part| part.under_load.is_some());
    require(!is_under_load || it.parts.len() == 1, "a run under load has no further parts")?;
    let has_settings = |part: &Part| matches!(part.record.scenario, ScenarioRef::Inline(_));
    require(it.parts[1..].iter().all(has_settings), "a later run lacks its settings")?;
    clean_text(&mut it.title, TITLE_MAX)?;
    for part in &mut it.parts {
        clean_text(&mut part.label, HEADLINE_MAX)?;
        require(!part.steps.is_empty(), "one of its runs has no steps")?;
        require(part.steps.is_sorted_by_key(|step| step.stop), "its steps are out of order")?;
        if !is_under_load {
            // A record that came in a walkthrough must pass the checks of one that came in a link.
            part.record = RunRecord::decode(&part.record.encode()).map_err(LinkError::from)?;
            require(part.steps.iter().all(|step| step.stop.time <= part.record.at.time), "a step comes after its run")?;
        }
    }
    it.parts.iter_mut().flat_map(|part| &mut part.steps).chain(&mut it.set_aside).try_for_each(clean_step)?;
    Ok(it)
}

fn clean_step(step: &mut Step) -> Result<(), WalkthroughError> {
    clean_text(&mut step.caption.headline, HEADLINE_MAX)?;
    clean_text(&mut step.caption.text, TEXT_MAX)?;
    if step.highlights.len() > HIGHLIGHTS_MAX {
        return Err(WalkthroughError::Invalid("a step has too many highlights"));
    }
    let Some(question) = &mut step.question else { return Ok(()) };
    clean_text(&mut question.text, QUESTION_MAX)?;
    question.choices.iter_mut().try_for_each(|choice| clean_text(&mut choice.text, CHOICE_MAX))?;
    let is_usable = question.choices.iter().all(|choice| !choice.text.is_empty() && can_write(&choice.shows));
    match is_usable && matches!(question.choices.len(), 0 | 2..=4) {
        true => Ok(()),
        false => Err(WalkthroughError::Invalid("a question has invalid choices")),
    }
}

fn clean_text(text: &mut String, most: usize) -> Result<(), WalkthroughError> {
    if text.chars().count() > most {
        return Err(WalkthroughError::Invalid("one of its texts is too long"));
    }
    *text = clean(text, most);
    Ok(())
}
