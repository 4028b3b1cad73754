//! The settings of a load scenario, in files and on the command line.

use netsplit_load::settings::Kind;
use netsplit_load::{Setting, Settings};
use netsplit_sim::base::SimDuration;
use toml::Spanned;
use toml::de::DeValue;

use crate::keys::{FieldKind, TableDef, TomlItem};
use crate::kinds::{DurationKind, Flag, Fraction, Integer, Percent};
use crate::nearest::help;
use crate::reader::FileReader;
use crate::schema_model::{SchemaBuilder, SchemaType};
use crate::system::KeywordIndex;

pub(super) const SETTINGS: TableDef<Settings> = TableDef {
    name: "load",
    heading: "[load]",
    doc: "The settings at the start of the run.",
    form: |form| {
        let mut settings = Settings::default();
        for &setting in Setting::ALL {
            let about = setting.describe();
            settings.set(
                setting,
                form.with_default(about.key, SettingValue(Some(setting)), about.sentence, settings.get(setting)),
            );
        }
        Some(settings)
    },
};

/// Some keys of `[load]`, with new values.
pub struct Changes;

impl FieldKind for Changes {
    type Value = Vec<(Setting, u64)>;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<Self::Value> {
        let settings = TableDef { heading: "the settings", ..SETTINGS }.read(item, reader)?;
        let present = Setting::ALL.iter().filter(|setting| item.get_ref().get(setting.describe().key).is_some());
        Some(present.map(|&setting| (setting, settings.get(setting))).collect())
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        SETTINGS.describe(schema)
    }
}

/// The kind of field whose value is the name of a load setting, which it parses into a `Setting`.
#[derive(Clone, Copy)]
pub struct SettingName;

impl FieldKind for SettingName {
    type Value = Setting;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<Setting> {
        let name = reader.text(item, "expected the name of a setting")?;
        setting_named(name).map_err(|message| reader.problem(item.span(), message)).ok()
    }

    fn describe(&self, _: &mut SchemaBuilder) -> SchemaType {
        SchemaType::Text { min: 1, max: 60 }
    }
}

/// A value of a setting. Without a setting it is skipped, because the setting's name has been reported as wrong.
#[derive(Clone, Copy)]
pub(super) struct SettingValue(pub(super) Option<Setting>);

/// The kind of field that accepts a duration from `min` to `max` microseconds.
fn duration(min: u64, max: u64) -> DurationKind {
    DurationKind { min: SimDuration(min), max: SimDuration(max) }
}

impl FieldKind for SettingValue {
    type Value = u64;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<u64> {
        ValueOf(self.0?.describe().kind).read(item, reader)
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        match self.0 {
            Some(setting) => ValueOf(setting.describe().kind).describe(schema),
            None => {
                schema.define_value("setting value", "A value as it is written in `[load]`.", SchemaType::Pattern(".+"))
            }
        }
    }

    fn show(&self, value: &u64) -> String {
        self.0.map_or(String::new(), |setting| ValueOf(setting.describe().kind).show(value))
    }
}

/// A value of one kind of setting.
#[derive(Clone, Copy)]
pub(super) struct ValueOf(pub(super) Kind);

impl FieldKind for ValueOf {
    type Value = u64;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<u64> {
        match self.0 {
            Kind::Switch => Flag.read(item, reader).map(u64::from),
            Kind::Count(min, max, _) => Integer { min, max }.read(item, reader),
            Kind::Duration(min, max) => duration(min, max).read(item, reader).map(|length| length.0),
            Kind::Share => Percent::CHANCE.read(item, reader).map(u64::from),
            Kind::Decimal(max) => Fraction { min_milli: 0, max_milli: max as u32 }.read(item, reader).map(u64::from),
            Kind::Choice(options) => KeywordIndex::of(options).read(item, reader).map(|at| at as u64),
        }
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        match self.0 {
            Kind::Switch => Flag.describe(schema),
            Kind::Count(min, max, _) => Integer { min, max }.describe(schema),
            Kind::Duration(min, max) => duration(min, max).describe(schema),
            Kind::Share => Percent::CHANCE.describe(schema),
            Kind::Decimal(max) => SchemaType::Fraction { min: 0, max: max as u32 },
            Kind::Choice(options) => KeywordIndex::of(options).describe(schema),
        }
    }

    fn show(&self, value: &u64) -> String {
        match self.0 {
            Kind::Duration(min, max) => duration(min, max).show(&SimDuration(*value)),
            Kind::Share => Percent::CHANCE.show(&(*value as u32)),
            kind @ Kind::Choice(_) => format!("\"{}\"", kind.plain(*value)),
            kind => kind.plain(*value),
        }
    }
}

/// # Errors
/// When there is no such setting. The message suggests one.
pub fn setting_named(name: &str) -> Result<Setting, String> {
    Setting::named(name).ok_or_else(|| {
        let help = help(name, Setting::ALL.iter().map(|setting| setting.describe().key));
        format!(
            "there is no setting `{}`: {}",
            FileReader::shorten(name),
            help.as_deref().unwrap_or("see docs/load-reference.md")
        )
    })
}

/// Parses a value as it is written in a file, but without the need for quotes.
///
/// # Errors
/// When the setting can't have that value.
pub fn setting_value(setting: Setting, text: &str) -> Result<u64, String> {
    let is_quoted = matches!(setting.describe().kind, Kind::Duration(..) | Kind::Share | Kind::Choice(_));
    let literal = DeValue::parse(text).ok().filter(|_| !is_quoted);
    let item = literal.unwrap_or_else(|| Spanned::new(0..0, DeValue::String(text.trim_matches('"').into())));
    let mut reader = FileReader::new(None);
    SettingValue(Some(setting)).read(&item, &mut reader).ok_or_else(|| {
        let parts = reader.problems.into_iter().flat_map(|problem| [Some(problem.message), problem.help]);
        parts.flatten().collect::<Vec<_>>().join(": ")
    })
}
