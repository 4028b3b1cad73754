//! The settings that users can change on the page, as the protocols describe them: how each is entered, read from a
//! scenario and written to one. The controls themselves are in `ui`, and `rerun` applies a change to a run.

mod class;
mod diagram;
mod networks;
mod on_map;
mod rerun;
mod swap_system;
mod value;
mod world;

pub(crate) use class::raft_system_for;
pub(crate) use class::shared_text_key;
pub use class::{class_obstacle, comparison_class, describe_implementation, reassign_cut_off_clients, with_class};
pub use diagram::prepare_blank_diagram;
pub use networks::{NetworkPreset, presets};
pub use on_map::TEACHING_DELAY;
pub(crate) use on_map::{clear_regions, place_in_regions, spans_the_globe, spread_over_the_globe};
pub use rerun::{Rerun, prepare_rerun};
pub(crate) use rerun::{is_changed, prepare_rerun_with};
pub use swap_system::with_system;

use std::borrow::Cow;
use std::fmt;

use netsplit_protocols::families;
use netsplit_protocols::leaderless::node::Conflicts;
use netsplit_session::lesson::hands::manual_key;
use netsplit_session::lesson::needs::unmet_need;
use netsplit_session::lesson::{Configures, Scenario, ScenarioError, System};
use netsplit_sim::protocol::Class;
use netsplit_sim::protocol::settings::{self as described, ChoiceOption, NumberLimits, Section, SettingType, Unit};
use netsplit_view::panels::disabled_rules::rule_name;

use crate::setup::resize_system;

/// One input field of the settings panel: a setting, or one end of a range setting.
#[derive(Clone, Copy)]
pub struct SettingField {
    setting: &'static dyn AnySetting,
    /// Which end of the range this field edits, if the setting is a range.
    range_end: Option<RangeEnd>,
}

/// The two ends of a duration range, which are entered separately.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum RangeEnd {
    Min,
    Max,
}

/// How a setting is entered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InputKind {
    /// A number with its unit, which may be empty.
    Number(&'static str),
    /// On or off.
    Switch,
    /// One of several options.
    Choice(&'static [ChoiceOption]),
}

/// A named group of settings.
pub type SettingGroup = (&'static str, Vec<SettingField>);

/// The settings of a system by group, in the order of the page.
#[must_use]
pub fn sections(system: &System) -> Vec<SettingGroup> {
    let mut all = vec![to_group(&world::CLUSTER_SECTION)];
    all.extend(protocol_sections(system));
    all.push(to_group(&world::NETWORK_SECTION));
    if system.has_sessions() {
        all.push(to_group(&world::CLIENTS_SECTION));
    }
    all
}

/// A protocol's configuration, whose settings the page can show.
pub trait ProtocolSettings: Configures {}

/// A family's settings as input fields, without the type of its configuration.
pub struct SettingsPart {
    sections: fn() -> Vec<SettingGroup>,
    rules: fn() -> Vec<SettingField>,
}

impl SettingsPart {
    #[must_use]
    pub const fn of<C: ProtocolSettings>() -> Self {
        Self {
            sections: || C::SECTIONS.iter().map(to_group).collect(),
            rules: || C::RULES.iter().flat_map(fields_for).collect(),
        }
    }
}

macro_rules! define_part_of {
    ($($Family:ident $name:literal $module:ident $Config:ident;)+) => {
        $(impl ProtocolSettings for netsplit_protocols::$module::node::$Config {})+

        /// `None` if the system's family isn't installed.
        fn part_of(system: &System) -> Option<&'static SettingsPart> {
            Some(match system {
                $(System::$Family(_) => &const { SettingsPart::of::<netsplit_protocols::$module::node::$Config>() },)+
                System::Other(config) => config.family()?.part(),
            })
        }
    };
}

families!(define_part_of);

/// The setting groups that are specific to the system's protocol.
#[must_use]
pub fn protocol_sections(system: &System) -> Vec<SettingGroup> {
    part_of(system).map_or_else(Vec::new, |part| (part.sections)())
}

/// The rules of a system that can be switched off, each a switch that is on while the rule is off.
#[must_use]
pub fn rules(system: &System) -> Vec<SettingField> {
    part_of(system).map_or_else(Vec::new, |part| (part.rules)())
}

/// Converts a section of setting descriptions to its name and input fields.
fn to_group<C: SettingsHolder>(section: &'static Section<C>) -> SettingGroup {
    (section.name, section.settings.iter().flat_map(fields_for).collect())
}

/// The input fields for a setting: none if it is unnamed, two for a range, and otherwise one.
fn fields_for<C: SettingsHolder>(of: &'static described::Setting<C>) -> Vec<SettingField> {
    let ends: &[Option<RangeEnd>] = match of.value {
        _ if of.name.is_empty() => &[],
        SettingType::Span(..) => &[Some(RangeEnd::Min), Some(RangeEnd::Max)],
        _ => &[None],
    };
    ends.iter().map(|&end| SettingField { setting: of, range_end: end }).collect()
}

impl SettingField {
    /// Every setting of a system, and every rule of it that can be switched off.
    pub fn all(system: &System) -> impl Iterator<Item = Self> {
        sections(system).into_iter().flat_map(|(_, settings)| settings).chain(rules(system))
    }

    /// The field's display name, with ", shortest" or ", longest" for the ends of a range.
    #[must_use]
    pub fn name(self) -> String {
        match self.range_end {
            None => self.setting.name().to_owned(),
            Some(RangeEnd::Min) => format!("{}, shortest", self.setting.name()),
            Some(RangeEnd::Max) => format!("{}, longest", self.setting.name()),
        }
    }

    /// The setting's own name and its key in files. The two ends of a range share them.
    pub(crate) fn setting_names(self) -> [&'static str; 2] {
        [self.setting.name(), self.setting.key()]
    }

    /// Its key in files. Empty if only the page has the setting.
    #[must_use]
    pub fn key(self) -> &'static str {
        self.setting.key()
    }

    /// All its values as they are entered, if they are few.
    #[must_use]
    pub fn possible_values(self) -> Vec<String> {
        self.setting.possible_values()
    }

    /// The words before and after the value on the page. The two ends of a range share one phrase.
    #[must_use]
    pub fn phrase(self) -> (&'static str, &'static str) {
        let mut parts = self.setting.phrase().split("{}");
        let [first, second, third] = [(); 3].map(|()| parts.next().unwrap_or_default());
        match self.input_kind() {
            InputKind::Switch => ("", rule_name(first)),
            _ if self.continues_phrase() => ("", third),
            _ => (first, second),
        }
    }

    /// Whether this field continues the phrase of the previous one, as the upper end of a range does.
    #[must_use]
    pub fn continues_phrase(self) -> bool {
        self.range_end == Some(RangeEnd::Max)
    }

    /// Says what the setting needs, if it has been changed but has no effect in this scenario.
    #[must_use]
    pub fn no_effect_hint(self, scenario: &Scenario) -> Option<String> {
        let need = unmet_need(std::slice::from_ref(&scenario.system), self.setting.key())?;
        Some(format!("This has no effect without {need}."))
    }

    /// Says which other values of this setting would change the scenario's PACELC class. Empty if none would.
    #[must_use]
    pub fn class_change_hint(self, scenario: &Scenario) -> String {
        let class = |of: &Scenario| of.system.class(of.world.nodes);
        let with = |value: &String| {
            let mut other = scenario.clone();
            self.set(&mut other, value).ok()?;
            // The page scales quorums with the number of nodes.
            resize_system(&mut other.system, scenario.world.nodes, other.world.nodes);
            let to = class(&other).filter(|to| Some(*to) != class(scenario) && other.problems().is_empty())?;
            Some((
                to,
                if matches!(self.input_kind(), InputKind::Number(_)) {
                    value.clone()
                } else {
                    self.display_value(&other)
                },
            ))
        };
        let found: Vec<(Class, String)> = self.setting.possible_values().iter().filter_map(with).collect();
        let told = Class::ALL.into_iter().filter_map(|class| {
            let values: Vec<&str> = found.iter().filter(|(to, _)| *to == class).map(|(_, it)| it.as_str()).collect();
            (!values.is_empty()).then(|| format!("If set to {}, the class becomes {class}.", values.join(" or ")))
        });
        told.collect::<Vec<_>>().join(" ")
    }

    /// The help text for the field: the setting's own, or for the upper end of a range, a note that values are random.
    #[must_use]
    pub fn help_text(self) -> &'static str {
        if self.range_end == Some(RangeEnd::Max) {
            "Each time, a random value between the two is used."
        } else {
            self.setting.help_text()
        }
    }

    /// The help text as the page shows it.
    #[must_use]
    pub fn explanation(self) -> String {
        explain(self.help_text())
    }

    #[must_use]
    pub fn input_kind(self) -> InputKind {
        self.setting.input_kind()
    }

    /// Its value in a scenario, as it is entered: a number, "on" or "off", or the key of an option. Empty if it is not in use.
    #[must_use]
    pub fn get(self, scenario: &Scenario) -> String {
        self.setting.get(scenario, self.range_end).unwrap_or_default()
    }

    /// Parses an entered value and writes it to a scenario.
    ///
    /// # Errors
    /// What is wrong with the value, as a sentence without its subject. The scenario is then unchanged.
    pub fn set(self, scenario: &mut Scenario, text: &str) -> Result<(), String> {
        let mut changed = scenario.clone();
        self.setting.set(&mut changed, self.range_end, text.trim())?;
        let rule = |of: &Scenario| of.system.capabilities().conflict_rule(&manual_key(of));
        let merges_items = |rule: Conflicts| rule == Conflicts::Union || rule.is_crdt() && rule != Conflicts::Counter;
        if changed.counter.is_some() && rule(&changed) != rule(scenario) && rule(&changed).is_some_and(merges_items) {
            return Err(
                "must suit the counter that the clients add to. Lists, sets and texts are under Scenarios".to_owned()
            );
        }
        *scenario = changed;
        Ok(())
    }

    /// Whether an error of a scenario is about this setting.
    #[must_use]
    pub fn is_about(self, problem: &ScenarioError) -> bool {
        let key = match problem {
            ScenarioError::Setting { key, .. } => key,
            ScenarioError::Nodes { .. } | ScenarioError::Value { field: "client.contact", .. } => "nodes",
            ScenarioError::Value { field, .. } => field,
            _ => return false,
        };
        self.range_end != Some(RangeEnd::Min) && self.setting.key() == key
    }

    /// Its value in a scenario, in words.
    #[must_use]
    pub fn display_value(self, scenario: &Scenario) -> String {
        match (self.get(scenario), self.input_kind()) {
            (value, _) if value.is_empty() => "left out".to_owned(),
            (value, InputKind::Number(unit)) => {
                let (noun, rest) = unit.split_once(' ').unwrap_or((unit, ""));
                // "ms" and "s" aren't plurals.
                let singular = noun.strip_suffix('s').filter(|it| value == "1" && it.len() > 1);
                format!("{value} {} {rest}", singular.unwrap_or(noun)).trim_end().to_owned()
            }
            (value, InputKind::Choice(all)) => {
                all.iter().find(|word| word.key == value).map_or(value, |word| word.name.to_owned())
            }
            (value, InputKind::Switch) => value,
        }
    }
}

impl PartialEq for SettingField {
    fn eq(&self, other: &Self) -> bool {
        (self.setting.name(), self.range_end) == (other.setting.name(), other.range_end)
    }
}

impl Eq for SettingField {}

impl fmt::Debug for SettingField {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.name())
    }
}

/// How the protocols' help texts abbreviate their sources, and the same for readers who don't know them.
const SOURCES: [(&str, &str); 5] = [
    ("(figure", "(Raft paper, figure"),
    ("(section", "(Raft paper, section"),
    ("(thesis,", "(Ongaro’s Raft thesis, section"),
    (", thesis", "; Ongaro’s Raft thesis, section"),
    ("(the paper", "(Dynamo paper"),
];

/// A help text without markup, and with its source named.
pub(crate) fn explain(help: &str) -> String {
    SOURCES.iter().fold(strip_markup(help), |text, (short, named)| text.replace(short, named))
}

/// A sentence without code markup.
#[must_use]
pub fn strip_markup(sentence: &str) -> String {
    sentence
        .replace("`leader_stickiness = true`", "leader stickiness")
        .replace('`', "")
        .replace("leader_stickiness", "leader stickiness")
}

/// What differs between two scenarios, in words: "Pre-vote: on".
#[must_use]
pub fn differences(from: &Scenario, to: &Scenario) -> Vec<String> {
    let of_both: Vec<SettingField> = SettingField::all(&from.system).collect();
    let differs = SettingField::all(&to.system).filter(|it| of_both.contains(it) && it.get(from) != it.get(to));
    let mut all: Vec<String> =
        differs.map(|setting| format!("{}: {}", setting.name(), setting.display_value(to))).collect();
    if from.world.regions != to.world.regions {
        all.push(if to.world.regions.is_empty() { "Off the map" } else { "On a map" }.to_owned());
    }
    all
}

/// A part of a scenario that has settings: the configuration of a protocol, or the scenario itself.
trait SettingsHolder: Clone + 'static {
    /// This part of a scenario. `None` if the scenario runs another protocol.
    fn from_scenario(scenario: &Scenario) -> Option<Cow<'_, Self>>;
    /// Replaces this part of a scenario.
    fn store_in(self, scenario: &mut Scenario);
}

impl<C: ProtocolSettings> SettingsHolder for C {
    fn from_scenario(scenario: &Scenario) -> Option<Cow<'_, Self>> {
        Self::of(&scenario.system).map(Cow::Owned)
    }

    fn store_in(self, scenario: &mut Scenario) {
        scenario.system = self.into();
    }
}

/// A setting description with its configuration type erased.
trait AnySetting: Sync {
    /// The setting's key in scenario files.
    fn key(&self) -> &'static str;
    /// The setting's display name.
    fn name(&self) -> &'static str;
    /// The sentence that the page embeds the value in, with `{}` as the placeholder.
    fn phrase(&self) -> &'static str;
    /// The sentence that explains the setting to the user.
    fn help_text(&self) -> &'static str;
    /// All its values as they are entered, if they are few.
    fn possible_values(&self) -> Vec<String>;
    /// Whether the setting is entered as a number, a switch or a choice.
    fn input_kind(&self) -> InputKind;
    /// The setting's value in a scenario, as the user would enter it. `end` selects one end of a range. `None` if it
    /// isn't in use.
    fn get(&self, scenario: &Scenario, end: Option<RangeEnd>) -> Option<String>;
    /// Parses entered text and writes it to a scenario, or says what is wrong with it. `end` selects one end of a
    /// range.
    fn set(&self, scenario: &mut Scenario, end: Option<RangeEnd>, text: &str) -> Result<(), String>;
}

impl<C: SettingsHolder> AnySetting for described::Setting<C> {
    fn key(&self) -> &'static str {
        self.key
    }

    fn name(&self) -> &'static str {
        self.name
    }

    fn phrase(&self) -> &'static str {
        self.phrase
    }

    fn help_text(&self) -> &'static str {
        self.sentence
    }

    fn possible_values(&self) -> Vec<String> {
        match self.value {
            SettingType::Switch(_) => vec!["on".to_owned(), "off".to_owned()],
            SettingType::Choice(words, _) => words.iter().map(|word| word.key.to_owned()).collect(),
            SettingType::Number(NumberLimits { min, max, .. }, _) if max <= Scenario::NODES_MAX.into() => {
                (min..=max).map(|number| number.to_string()).collect()
            }
            SettingType::Number(..) | SettingType::Span(..) | SettingType::Table => Vec::new(),
        }
    }

    fn input_kind(&self) -> InputKind {
        match self.value {
            SettingType::Number(NumberLimits { unit, .. }, _) | SettingType::Span(NumberLimits { unit, .. }, _) => {
                InputKind::Number(match unit {
                    Unit::Count(of) => of,
                    Unit::Milliseconds => "ms",
                    Unit::Seconds => "s",
                    Unit::PerCent => "%",
                })
            }
            SettingType::Choice(words, _) => InputKind::Choice(words),
            SettingType::Switch(_) | SettingType::Table => InputKind::Switch,
        }
    }

    fn get(&self, scenario: &Scenario, end: Option<RangeEnd>) -> Option<String> {
        let it = &*C::from_scenario(scenario)?;
        match &self.value {
            SettingType::Switch(field) => Some(if (field.get)(it) { "on" } else { "off" }.to_owned()),
            SettingType::Number(number, field) => Some(value::format_number((field.get)(it)?, number.unit)),
            SettingType::Span(number, field) => {
                let span = (field.get)(it);
                let length = if end == Some(RangeEnd::Min) { span.min } else { span.max };
                Some(value::format_number(length.0, number.unit))
            }
            SettingType::Choice(words, field) => Some(words[(field.get)(it)].key.to_owned()),
            SettingType::Table => None,
        }
    }

    fn set(&self, scenario: &mut Scenario, end: Option<RangeEnd>, text: &str) -> Result<(), String> {
        let mut changed = C::from_scenario(scenario).ok_or("is not a setting of this system")?.into_owned();
        let it = &mut changed;
        match &self.value {
            SettingType::Switch(field) => (field.set)(it, text == "on"),
            SettingType::Number(_, field) if text.is_empty() => {
                let before = (field.get)(it);
                (field.set)(it, None);
                // Some numbers are required.
                if before.is_some() && (field.get)(it).is_some() {
                    return Err("is not a number".to_owned());
                }
            }
            SettingType::Number(number, field) => (field.set)(it, Some(value::parse_number(text, *number)?)),
            SettingType::Span(number, field) => {
                let (length, mut span) =
                    (netsplit_sim::base::SimDuration(value::parse_number(text, *number)?), (field.get)(it));
                *if end == Some(RangeEnd::Min) { &mut span.min } else { &mut span.max } = length;
                (field.set)(it, span);
            }
            SettingType::Choice(words, field) => {
                let at = words.iter().position(|word| word.key == text).ok_or("is not one of the choices")?;
                (field.set)(it, at);
            }
            SettingType::Table => {}
        }
        changed.store_in(scenario);
        Ok(())
    }
}

#[cfg(test)]
mod tests;
