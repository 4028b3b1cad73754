//! The settings as the search sees them. Each is found by its names and its help text, and leads to a run that has it.

use netsplit_load::settings::Kind as LoadKind;
use netsplit_load::{LoadScenario, Setting};
use netsplit_session::lesson::{Family, System};
use netsplit_sim::protocol::settings::ChoiceOption;

use super::documents::{Document, Kind, load_url};
use super::words::stems;
use crate::settings::{InputKind, explain, protocol_sections};

/// The scenarios to which the settings of the library's families lead. Any other family has a scenario with its own name.
const SCENARIOS: [(&str, &str); 5] = [
    ("raft", "five-nodes-writing"),
    ("backup", "failover-keeps-write"),
    ("leaderless", "quorums-meet"),
    ("clocked", "commit-wait"),
    ("redlock", "redlock-one-down"),
];

/// The documents of all protocols' settings, and of the load settings if there are load scenarios.
pub(super) fn documents(under_load: &[LoadScenario]) -> Vec<Document> {
    let mut all: Vec<Document> = Setting::ALL.iter().filter_map(|it| of_load(*it, under_load)).collect();
    let later = Family::installed().into_iter().map(|family| (family.name, family.name));
    for (name, scenario) in SCENARIOS.into_iter().chain(later) {
        all.extend(System::named(name).iter().flat_map(|system| of_protocol(system, scenario)));
    }
    all
}

/// A protocol's settings, which lead to a scenario in which they can be changed.
fn of_protocol(system: &System, scenario: &str) -> Vec<Document> {
    let fields = protocol_sections(system).into_iter().flat_map(|(_, fields)| fields);
    let documents = fields.filter(|field| !field.continues_phrase()).map(|field| {
        let options = if let InputKind::Choice(options) = field.input_kind() { options } else { &[] };
        let help = format!("{} It’s under All settings, for {}.", field.explanation(), system.title());
        let [name, key] = field.setting_names();
        document(format!("?scenario={scenario}"), [name, key, &help], options)
    });
    documents.collect()
}

/// A load setting leads to a scenario that changes it, or else to one that could. Of several, it takes the one whose
/// summary has the most words of its help text.
fn of_load(setting: Setting, scenarios: &[LoadScenario]) -> Option<Document> {
    let (it, words) = (setting.describe(), stems(setting.describe().sentence));
    let shared_words =
        |scenario: &LoadScenario| stems(&scenario.summary).iter().filter(|it| words.contains(it)).count();
    let scenario = scenarios.iter().max_by_key(|it| (it.changes(setting), it.can_use(setting), shared_words(it)))?;
    let options = if let LoadKind::Choice(options) = it.kind { options } else { &[] };
    let help = format!("{} It’s a setting of load scenarios.", explain(it.sentence));
    Some(document(load_url(scenario), [it.label, it.key, &help], options))
}

fn document(url: String, [name, key, help]: [&str; 3], options: &[ChoiceOption]) -> Document {
    Document {
        aliases: vec![key.to_owned()],
        key_phrases: options.iter().map(|option| format!("{} {}", option.key, option.name)).collect(),
        text: options.iter().flat_map(|option| [option.sentence, " "]).collect(),
        ..Document::new(Kind::Setting, url, name, help)
    }
}
