//! The settings that users can change on the page, as the protocols describe them: how each is entered, read from a scenario
//! and written into one. Knows no controls of the page. What a change makes of a run is in `rerun`.

mod class;
mod networks;
mod on_map;
mod rerun;
mod swap_system;
mod value;
mod world;

pub use class::{class_obstacle, comparison_class, keep_in_reach, stands_for, with_class};
pub use networks::{Preset, presets};
pub(crate) use rerun::is_changed;
pub use rerun::{Rerun, rerun};
pub use swap_system::like;

use std::fmt;

use netsplit_protocols::families;
use netsplit_session::lesson::{Configures, Scenario, ScenarioError, System};
use netsplit_sim::protocol::Class;
use netsplit_sim::protocol::settings::{self as described, Number, Section, Settings, Unit, Value, Word};

/// One setting, or one end of it if it is a span.
#[derive(Clone, Copy)]
pub struct Setting {
    of: &'static dyn Control,
    end: Option<End>,
}

/// The ends of a span, which are entered separately.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum End {
    Shortest,
    Longest,
}

/// How a setting is entered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Entry {
    /// A number with its unit, which may be empty.
    Number(&'static str),
    /// On or off.
    Switch,
    /// One of several options.
    Choice(&'static [Word]),
}

/// A named group of settings.
pub type Group = (&'static str, Vec<Setting>);

/// The settings of a system by group, in the order of the page.
#[must_use]
pub fn sections(system: &System) -> Vec<Group> {
    let mut all = own_sections(system);
    all.extend(world::SECTIONS.iter().map(group));
    if system.has_sessions() {
        all.push(group(&world::CLIENTS));
    }
    all
}

macro_rules! of_family {
    ($($Family:ident $name:literal $module:ident $Config:ident;)+) => {
        fn own_sections(system: &System) -> Vec<Group> {
            match system {
                $(System::$Family(_) => netsplit_protocols::$module::node::$Config::SECTIONS.iter().map(group).collect(),)+
            }
        }

        /// The rules of a system that can be switched off, each a switch that is on while the rule is off.
        #[must_use]
        pub fn rules(system: &System) -> Vec<Setting> {
            match system {
                $(System::$Family(_) => netsplit_protocols::$module::node::$Config::RULES.iter().flat_map(entered).collect(),)+
            }
        }
    };
}

families!(of_family);

fn group<C: Held>(section: &'static Section<C>) -> Group {
    (section.name, section.settings.iter().flat_map(entered).collect())
}

/// The entries for a described setting: none, one, or one for each end of a span.
fn entered<C: Held>(of: &'static described::Setting<C>) -> Vec<Setting> {
    let ends: &[Option<End>] = match of.value {
        _ if of.name.is_empty() => &[],
        Value::Span(..) => &[Some(End::Shortest), Some(End::Longest)],
        _ => &[None],
    };
    ends.iter().map(|&end| Setting { of, end }).collect()
}

impl Setting {
    /// Every setting of a system, and every rule of it that can be switched off.
    pub fn all(system: &System) -> impl Iterator<Item = Self> {
        sections(system).into_iter().flat_map(|(_, settings)| settings).chain(rules(system))
    }

    #[must_use]
    pub fn name(self) -> String {
        match self.end {
            None => self.of.name().to_owned(),
            Some(End::Shortest) => format!("{}, shortest", self.of.name()),
            Some(End::Longest) => format!("{}, longest", self.of.name()),
        }
    }

    /// The words before and after its value on the page. The two ends of a span share one phrase.
    #[must_use]
    pub fn phrase(self) -> (&'static str, &'static str) {
        let mut parts = self.of.phrase().split("{}");
        let [first, second, third] = [(); 3].map(|()| parts.next().unwrap_or_default());
        match self.entry() {
            Entry::Switch => ("", first),
            _ if self.goes_on() => ("", third),
            _ => (first, second),
        }
    }

    /// Whether it goes on with the phrase of the setting before it.
    #[must_use]
    pub fn goes_on(self) -> bool {
        self.end == Some(End::Longest)
    }

    /// Which of its other values would give a scenario another class, in words. Empty if none would.
    #[must_use]
    pub fn leads_to(self, scenario: &Scenario) -> String {
        let class = |of: &Scenario| of.system.class(of.world.nodes);
        let with = |value: &String| {
            let mut other = scenario.clone();
            self.set(&mut other, value).ok()?;
            let to = class(&other).filter(|to| Some(*to) != class(scenario) && other.problems().is_empty())?;
            Some((to, if matches!(self.entry(), Entry::Number(_)) { value.clone() } else { self.shown(&other) }))
        };
        let found: Vec<(Class, String)> = self.of.values().iter().filter_map(with).collect();
        let told = Class::ALL.into_iter().filter_map(|class| {
            let values: Vec<&str> = found.iter().filter(|(to, _)| *to == class).map(|(_, it)| it.as_str()).collect();
            (!values.is_empty()).then(|| {
                format!(
                    "If set to {}, the system {} ({class}).",
                    values.join(" or "),
                    class.words().replace(", else", " and otherwise")
                )
            })
        });
        told.collect::<Vec<_>>().join(" ")
    }

    #[must_use]
    pub fn sentence(self) -> &'static str {
        if self.end == Some(End::Longest) {
            "Each time, a random value between the two is used."
        } else {
            self.of.sentence()
        }
    }

    #[must_use]
    pub fn entry(self) -> Entry {
        self.of.entry()
    }

    /// Its value in a scenario, as it is entered: a number, "on" or "off", or the key of an option. Empty if it is not in use.
    #[must_use]
    pub fn get(self, scenario: &Scenario) -> String {
        self.of.get(scenario, self.end).unwrap_or_default()
    }

    /// Writes an entered value into a scenario.
    ///
    /// # Errors
    /// What is wrong with it, as a sentence without its subject; nothing has changed then.
    pub fn set(self, scenario: &mut Scenario, text: &str) -> Result<(), String> {
        self.of.set(scenario, self.end, text.trim())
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
        self.end != Some(End::Shortest) && self.of.key() == key
    }

    /// Its value in a scenario, in words.
    fn shown(self, scenario: &Scenario) -> String {
        match (self.get(scenario), self.entry()) {
            (value, _) if value.is_empty() => "left out".to_owned(),
            (value, Entry::Number(unit)) => format!("{value} {unit}").trim_end().to_owned(),
            (value, Entry::Choice(all)) => {
                all.iter().find(|word| word.key == value).map_or(value, |word| word.name.to_owned())
            }
            (value, Entry::Switch) => value,
        }
    }
}

impl PartialEq for Setting {
    fn eq(&self, other: &Self) -> bool {
        (self.of.name(), self.end) == (other.of.name(), other.end)
    }
}

impl Eq for Setting {}

impl fmt::Debug for Setting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.name())
    }
}

/// What differs between two scenarios, in words: "Pre-vote: on".
#[must_use]
pub fn differences(from: &Scenario, to: &Scenario) -> Vec<String> {
    let of_both: Vec<Setting> = Setting::all(&from.system).collect();
    let differs = Setting::all(&to.system).filter(|it| of_both.contains(it) && it.get(from) != it.get(to));
    let mut all: Vec<String> = differs.map(|setting| format!("{}: {}", setting.name(), setting.shown(to))).collect();
    if from.world.regions != to.world.regions {
        all.push(if to.world.regions.is_empty() { "Off the map" } else { "On a map" }.to_owned());
    }
    all
}

/// A part of a scenario that has settings: the configuration of a protocol, or the scenario itself.
trait Held: Sized + 'static {
    fn of(scenario: &Scenario) -> Option<&Self>;
    fn of_mut(scenario: &mut Scenario) -> Option<&mut Self>;
}

macro_rules! protocol_configs {
    ($($Family:ident $name:literal $module:ident $Config:ident;)+) => {
        $(impl Held for netsplit_protocols::$module::node::$Config {
            fn of(scenario: &Scenario) -> Option<&Self> {
                <Self as Configures>::of(&scenario.system)
            }

            fn of_mut(scenario: &mut Scenario) -> Option<&mut Self> {
                <Self as Configures>::of_mut(&mut scenario.system)
            }
        })+
    };
}

families!(protocol_configs);

/// A described setting, whatever the type of its configuration.
trait Control: Sync {
    fn key(&self) -> &'static str;
    fn name(&self) -> &'static str;
    fn phrase(&self) -> &'static str;
    fn sentence(&self) -> &'static str;
    /// All its values as they are entered, if they are few.
    fn values(&self) -> Vec<String>;
    fn entry(&self) -> Entry;
    fn get(&self, scenario: &Scenario, end: Option<End>) -> Option<String>;
    fn set(&self, scenario: &mut Scenario, end: Option<End>, text: &str) -> Result<(), String>;
}

impl<C: Held> Control for described::Setting<C> {
    fn key(&self) -> &'static str {
        self.key
    }

    fn name(&self) -> &'static str {
        self.name
    }

    fn phrase(&self) -> &'static str {
        self.phrase
    }

    fn sentence(&self) -> &'static str {
        self.sentence
    }

    fn values(&self) -> Vec<String> {
        match self.value {
            Value::Switch(_) => vec!["on".to_owned(), "off".to_owned()],
            Value::Choice(words, _) => words.iter().map(|word| word.key.to_owned()).collect(),
            Value::Number(Number { min, max, .. }, _) if max <= Scenario::NODES_MAX.into() => {
                (min..=max).map(|number| number.to_string()).collect()
            }
            Value::Number(..) | Value::Span(..) | Value::Table => Vec::new(),
        }
    }

    fn entry(&self) -> Entry {
        match self.value {
            Value::Number(Number { unit, .. }, _) | Value::Span(Number { unit, .. }, _) => Entry::Number(match unit {
                Unit::Count(of) => of,
                Unit::Milliseconds => "ms",
                Unit::Seconds => "s",
                Unit::PerCent => "%",
            }),
            Value::Choice(words, _) => Entry::Choice(words),
            Value::Switch(_) | Value::Table => Entry::Switch,
        }
    }

    fn get(&self, scenario: &Scenario, end: Option<End>) -> Option<String> {
        let it = C::of(scenario)?;
        match &self.value {
            Value::Switch(field) => Some(if (field.get)(it) { "on" } else { "off" }.to_owned()),
            Value::Number(number, field) => Some(value::show((field.get)(it)?, number.unit)),
            Value::Span(number, field) => {
                let span = (field.get)(it);
                let length = if end == Some(End::Shortest) { span.min } else { span.max };
                Some(value::show(length.0, number.unit))
            }
            Value::Choice(words, field) => Some(words[(field.get)(it)].key.to_owned()),
            Value::Table => None,
        }
    }

    fn set(&self, scenario: &mut Scenario, end: Option<End>, text: &str) -> Result<(), String> {
        let it = C::of_mut(scenario).ok_or("is not a setting of this system")?;
        match &self.value {
            Value::Switch(field) => (field.set)(it, text == "on"),
            Value::Number(_, field) if text.is_empty() => {
                let before = (field.get)(it);
                (field.set)(it, None);
                // Some numbers are required.
                if before.is_some() && (field.get)(it).is_some() {
                    return Err("is not a number".to_owned());
                }
            }
            Value::Number(number, field) => (field.set)(it, Some(value::read(text, *number)?)),
            Value::Span(number, field) => {
                let (length, mut span) =
                    (netsplit_sim::base::SimDuration(value::read(text, *number)?), (field.get)(it));
                *if end == Some(End::Shortest) { &mut span.min } else { &mut span.max } = length;
                (field.set)(it, span);
            }
            Value::Choice(words, field) => {
                let at = words.iter().position(|word| word.key == text).ok_or("is not one of the choices")?;
                (field.set)(it, at);
            }
            Value::Table => {}
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests;
