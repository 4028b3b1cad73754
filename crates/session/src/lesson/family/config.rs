//! A family's settings as plain data, which can be read from a link before the family's code has been loaded.

use netsplit_sim::base::TimeSpan;
use netsplit_sim::protocol::settings::{NumberLimits, Setting, SettingType, Settings};
use serde::{Deserialize, Serialize};

use super::Family;
use super::table::{NotInstalled, SettingsTable, TableOf};

/// The name of a family, and those of its settings that differ from its defaults. So a released default can never change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FamilyConfig {
    pub name: String,
    /// By their keys in files. A rule that is switched off is a switch that is on.
    pub settings: Vec<(String, SettingValue)>,
}

/// The value of a setting.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SettingValue {
    Switch(bool),
    Number(Option<u64>),
    Span(TimeSpan),
    /// The key of an option.
    Choice(String),
    /// A table, as its family encodes it.
    List(Vec<u64>),
}

impl FamilyConfig {
    /// The stored form of the configuration of the family `name`.
    pub fn new<C: Settings>(name: &str, config: &C) -> Self {
        let default = C::default();
        let changed = all_settings::<C>().filter_map(|setting| {
            let value = value_of(setting, config);
            (value_of(setting, &default) != value).then(|| (setting.key.to_owned(), value))
        });
        Self { name: name.to_owned(), settings: changed.collect() }
    }

    /// The typed configuration. Invalid entries have no effect here, and [`Scenario::problems`](crate::lesson::Scenario::problems)
    /// reports them.
    #[must_use]
    pub fn typed<C: Settings>(&self) -> C {
        let mut config = C::default();
        for (key, value) in &self.settings {
            set(&mut config, key, value);
        }
        config
    }

    /// The key of the first entry that isn't a setting of `C`, or whose value that setting can't have.
    pub(super) fn invalid_entry<C: Settings>(&self) -> Option<&str> {
        let mut config = C::default();
        self.settings.iter().find(|(key, value)| !set(&mut config, key, value)).map(|(key, _)| key.as_str())
    }

    /// Its family, if that is installed.
    #[must_use]
    pub fn family(&self) -> Option<&'static Family> {
        Family::named(&self.name)
    }

    pub(in crate::lesson) fn table(&self) -> &'static dyn SettingsTable {
        self.family().map_or(&TableOf::<NotInstalled>::NEW, |family| family.settings)
    }
}

fn all_settings<C: Settings>() -> impl Iterator<Item = &'static Setting<C>> {
    C::SECTIONS.iter().flat_map(|section| section.settings).chain(C::RULES)
}

fn value_of<C: Settings>(setting: &Setting<C>, config: &C) -> SettingValue {
    match &setting.value {
        SettingType::Switch(field) => SettingValue::Switch((field.get)(config)),
        SettingType::Number(_, field) => SettingValue::Number((field.get)(config)),
        SettingType::Span(_, field) => SettingValue::Span((field.get)(config)),
        SettingType::Choice(options, field) => SettingValue::Choice(options[(field.get)(config)].key.to_owned()),
        SettingType::Table => SettingValue::List(config.list(setting.key)),
    }
}

/// Changes a setting. Returns false if there is none with this key, or it can't have this value.
fn set<C: Settings>(config: &mut C, key: &str, value: &SettingValue) -> bool {
    let Some(setting) = all_settings::<C>().find(|setting| setting.key == key) else { return false };
    let is_within = |limits: &NumberLimits, number: u64| (limits.min..=limits.max).contains(&number);
    match (&setting.value, value) {
        (SettingType::Switch(field), SettingValue::Switch(is_on)) => (field.set)(config, *is_on),
        (SettingType::Number(limits, field), SettingValue::Number(it)) if it.is_none_or(|it| is_within(limits, it)) => {
            (field.set)(config, *it);
        }
        (SettingType::Span(limits, field), SettingValue::Span(span))
            if span.min <= span.max && is_within(limits, span.min.0) && is_within(limits, span.max.0) =>
        {
            (field.set)(config, *span);
        }
        (SettingType::Choice(options, field), SettingValue::Choice(word)) => {
            let Some(at) = options.iter().position(|option| option.key == word) else { return false };
            (field.set)(config, at);
        }
        (SettingType::Table, SettingValue::List(list)) => return config.set_list(key, list),
        _ => return false,
    }
    true
}
