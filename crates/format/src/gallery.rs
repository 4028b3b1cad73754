//! The gallery: chosen scenarios in groups, as a file lists them. Owns what can be wrong with that file.

use std::collections::BTreeSet;

use netsplit_session::lesson::{Asked, Card, Entry, Group, Opens};
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Written {
    groups: Vec<WrittenGroup>,
    #[serde(default)]
    questions: Vec<WrittenQuestion>,
}

/// A question, with the one thing that answers it.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WrittenQuestion {
    ask: String,
    scenario: Option<String>,
    lesson: Option<String>,
    system: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WrittenGroup {
    title: String,
    cards: Vec<WrittenCard>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WrittenCard {
    scenario: String,
    at: String,
    say: String,
}

/// Reads a gallery of these scenarios. The error lists all problems.
pub fn parse(text: &str, scenarios: &[Entry]) -> Result<(Vec<Group>, Vec<Asked>), String> {
    let written: Written = toml::from_str(text).map_err(|error| error.to_string())?;
    let (mut known, mut problems) = (BTreeSet::new(), Vec::new());
    let mut card = |it: WrittenCard| {
        let at_us = card_time(&it, scenarios).unwrap_or_else(|problem| {
            problems.push(format!("`{}`: {problem}", it.scenario));
            0
        });
        if !known.insert(it.scenario.clone()) {
            problems.push(format!("`{}`: it is there twice", it.scenario));
        }
        Card { scenario: it.scenario, at_us, say: it.say }
    };
    let group = |it: WrittenGroup| Group { title: it.title, cards: it.cards.into_iter().map(&mut card).collect() };
    let groups = written.groups.into_iter().map(group).collect();
    let mut questions = Vec::new();
    for WrittenQuestion { ask, scenario, lesson, system } in written.questions {
        let ways = [scenario.map(Opens::Scenario), lesson.map(Opens::Lesson), system.map(Opens::System)];
        let mut ways = ways.into_iter().flatten();
        match (ways.next(), ways.next()) {
            (Some(Opens::Scenario(id)), None) if !scenarios.iter().any(|entry| entry.id == id) => {
                problems.push(format!("“{ask}”: there is no scenario `{id}`"));
            }
            (Some(open), None) => questions.push(Asked { ask, open }),
            _ => problems.push(format!("“{ask}”: it needs one `scenario`, `lesson` or `system`")),
        }
    }
    if problems.is_empty() { Ok((groups, questions)) } else { Err(problems.join("\n")) }
}

/// The moment of a card's picture, which must lie within the run.
fn card_time(card: &WrittenCard, scenarios: &[Entry]) -> Result<u64, String> {
    let Some(entry) = scenarios.iter().find(|entry| entry.id == card.scenario) else {
        return Err("there is no such scenario".to_owned());
    };
    let at = crate::duration(&card.at)?.0;
    if at > entry.until_us {
        return Err(format!("{} is after the end of the run", card.at));
    }
    Ok(at)
}
