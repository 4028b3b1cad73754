//! `[system]`: the protocol that runs, with the settings that it defines.

use netsplit_protocols::families;
use netsplit_session::lesson::System;
use netsplit_session::lesson::system::Configures;
use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::settings::{Field, Number, Setting, Settings, Unit, Value, Word};

use super::keys::{Form, Item, Kind, Table};
use super::kinds::{Flag, Length, List, Percent, Span, Whole};
use super::known::KnownSettings;
use super::nearest::help;
use super::reader::Reader;
use super::sketch::{Guide, Sketch};

/// A protocol whose settings can be written in files.
pub(crate) trait InFiles: Configures {
    /// Reads a setting that is a table or a list into the configuration.
    fn table(_: &Setting<Self>, _: &mut Form<'_, '_>, _: &mut Self) {}
}

macro_rules! tables {
    ($($Family:ident $name:literal $module:ident $Config:ident;)+) => {
        /// Exactly one protocol.
        pub(crate) const SYSTEM: Table<System> = Table {
            name: "system",
            heading: "[system]",
            doc: "Which protocol runs. Exactly one table, or `system.known = \"redis\"` for the settings of a database.",
            form: |form| {
                let mut choice = form.choice("a protocol");
                $({
                    let table = Table {
                        name: $name,
                        heading: concat!("[system.", $name, "]"),
                        doc: "Its settings.",
                        form: |form| Some(settings(form, netsplit_protocols::$module::node::$Config::default())),
                    };
                    choice.case($name, table, netsplit_protocols::$module::node::$Config::ABOUT, System::$Family);
                })+
                choice.case("known", KnownSettings, "A database that comes with the program, as it is usually run.", |known| known);
                choice.end()
            },
        };

        /// Changes to a system; settings that are left out stay as they are in the scenario.
        pub(crate) const SYSTEM_CHANGE: Table<System> = Table {
            name: "system change",
            heading: "`system`",
            doc: "What changes about the system. It may be another protocol than the scenario's: the same cluster, clients, seed and faults, and commands that it has no use for are left out.",
            form: |form| {
                let mut choice = form.choice("a protocol");
                $({
                    let table = Table {
                        name: concat!($name, " change"),
                        heading: concat!("`", $name, "`"),
                        doc: "What changes about its settings. What is left out stays as it is in the scenario, or has its default if the scenario runs another protocol.",
                        form: |form| {
                            let system = form.reader().and_then(|reader| reader.names.system.clone());
                            let base = system.as_ref().and_then(netsplit_protocols::$module::node::$Config::of).cloned();
                            Some(settings(form, base.unwrap_or_default()))
                        },
                    };
                    choice.case($name, table, netsplit_protocols::$module::node::$Config::ABOUT, System::$Family);
                })+
                choice.case("known", KnownSettings, "A database that comes with the program, as it is usually run.", |known| known);
                choice.end()
            },
        };
    };
}

families!(tables);

/// Reads all settings of a protocol, and the rules that are switched off.
fn settings<C: InFiles>(form: &mut Form<'_, '_>, mut config: C) -> C {
    for setting in C::SECTIONS.iter().flat_map(|section| section.settings).filter(|setting| !setting.key.is_empty()) {
        ask(setting, form, &mut config);
    }
    let words =
        Pick { what: "a rule to break", words: C::RULES.iter().map(|rule| (rule.key, rule.sentence)).collect() };
    let list = List { min: 1, max: C::RULES.len(), of: words };
    let doc = "Rules that are switched off, to see what breaks. Every output of such a run says so.";
    if let Some(off) = form.optional("break_it", list, doc) {
        for (at, rule) in C::RULES.iter().enumerate() {
            if let Value::Switch(field) = rule.value {
                (field.set)(&mut config, off.contains(&at));
            }
        }
    }
    config
}

fn ask<C: InFiles>(setting: &'static Setting<C>, form: &mut Form<'_, '_>, config: &mut C) {
    let Setting { key, sentence, .. } = *setting;
    match &setting.value {
        Value::Switch(field) => {
            let is_on = form.or(key, Flag, sentence, (field.get)(config));
            (field.set)(config, is_on);
        }
        Value::Number(number, field) => ask_number((key, sentence), *number, field, form, config),
        Value::Span(Number { min, max, .. }, field) => {
            let span = Span(Length { min: SimDuration(*min), max: SimDuration(*max) });
            let span = form.or(key, span, sentence, (field.get)(config));
            (field.set)(config, span);
        }
        Value::Choice(words, field) => {
            let at = form.or(key, Pick::of(words), sentence, (field.get)(config));
            (field.set)(config, at);
        }
        Value::Table => C::table(setting, form, config),
    }
}

/// Reads a number. It may be left out if it has no default.
fn ask_number<C>(
    (key, doc): (&'static str, &'static str),
    Number { unit, min, max }: Number,
    field: &Field<C, Option<u64>>,
    form: &mut Form<'_, '_>,
    config: &mut C,
) {
    let now = (field.get)(config);
    let asked = match unit {
        Unit::Count(_) => form.or_left(key, Whole { min, max }, doc, now),
        Unit::Milliseconds | Unit::Seconds => {
            let length = Length { min: SimDuration(min), max: SimDuration(max) };
            form.or_left(key, length, doc, now.map(SimDuration)).map(|length| length.0)
        }
        Unit::PerCent => {
            let share = Percent { max_ppm: max as u32 };
            form.or_left(key, share, doc, now.map(|ppm| ppm as u32)).map(u64::from)
        }
    };
    (field.set)(config, asked);
}

/// One of several keywords, read as its index.
#[derive(Clone)]
#[doc(hidden)]
pub struct Pick {
    /// What a keyword is called in messages.
    pub(crate) what: &'static str,
    /// Each keyword with its meaning.
    pub(crate) words: Vec<(&'static str, &'static str)>,
}

impl Pick {
    #[doc(hidden)]
    pub fn of(words: &[Word]) -> Self {
        Self { what: "one of the choices", words: words.iter().map(|word| (word.key, word.sentence)).collect() }
    }
}

impl Kind for Pick {
    type Value = usize;

    fn read(&self, item: &Item<'_>, reader: &mut Reader) -> Option<usize> {
        let word = reader.text(item, &format!("this is {}, as a text", self.what))?;
        let found = self.words.iter().position(|(name, _)| *name == word);
        if found.is_none() {
            let message = format!("`{}` is not {}", Reader::shorten(word), self.what);
            let help = help(word, self.words.iter().map(|(name, _)| *name)).unwrap_or_default();
            reader.problem_with_help(item.span(), message, help);
        }
        found
    }

    fn sketch(&self, _: &mut Guide) -> Sketch {
        Sketch::Words(self.words.clone())
    }

    fn show(&self, at: &usize) -> String {
        format!("\"{}\"", self.words[*at].0)
    }
}
