//! Forms: the only way in which this module reads the keys of a table. Given a file, a form parses the keys and
//! collects problems. Without one, it records the same calls, from which the JSON Schema and the documentation are
//! generated, so they always match the parser.

use std::ops::Range;

use toml::Spanned;
use toml::de::{DeTable, DeValue};

use super::nearest::{help, one_of};
use super::problem::Problem;
use super::reader::FileReader;
use super::schema_model::{Body, Definition, FieldDef, KeyGroup, Presence, SchemaBuilder, SchemaType};

/// A value with its position in the source.
#[doc(hidden)]
pub type TomlItem<'s> = Spanned<DeValue<'s>>;

/// A type of value in an author's file: how to parse it, describe it in the schema, and format it.
#[doc(hidden)]
pub trait FieldKind {
    type Value;

    /// Parses a value, or reports what is wrong with it.
    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<Self::Value>;

    /// Describes the allowed values, for the schema and the documentation.
    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType;

    /// A value as an author would write it. Only needed for kinds that have defaults.
    fn show(&self, _value: &Self::Value) -> String {
        String::new()
    }
}

/// Declares the keys of one TOML table, and either parses them from a file or records them for the schema.
#[doc(hidden)]
pub struct Form<'a, 's> {
    mode: FormMode<'a, 's>,
    heading: &'static str,
}

/// Whether a `Form` is parsing a TOML table, or recording the table's keys for the schema.
enum FormMode<'a, 's> {
    Read(ReadState<'a, 's>),
    Describe { schema: &'a mut SchemaBuilder, fields: Vec<FieldDef>, groups: Vec<KeyGroup> },
}

/// The state while one TOML table is parsed: the keys declared so far, and the required ones that are missing.
struct ReadState<'a, 's> {
    reader: &'a mut FileReader,
    table: &'a DeTable<'s>,
    span: Range<usize>,
    declared_keys: Vec<&'static str>,
    /// The messages about missing keys. They are reported only if no unknown key explains them.
    missing: Vec<String>,
}

/// The definition of a TOML table with fixed keys.
#[doc(hidden)]
pub struct TableDef<T> {
    /// Its name in the schema.
    #[doc(hidden)]
    pub name: &'static str,
    /// The name in messages: `[network]`.
    #[doc(hidden)]
    pub heading: &'static str,
    /// Its description in the documentation.
    #[doc(hidden)]
    pub doc: &'static str,
    /// Reads or describes its keys.
    #[doc(hidden)]
    pub form: fn(&mut Form<'_, '_>) -> Option<T>,
}

impl<T> Clone for TableDef<T> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<T> Copy for TableDef<T> {}

impl<T> FieldKind for TableDef<T> {
    type Value = T;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<T> {
        let DeValue::Table(table) = item.get_ref() else {
            reader.expect(item, &format!("expected a table for {}", self.heading));
            return None;
        };
        reader.enter(item)?;
        let read = self.read_table(table, item.span(), reader);
        reader.leave();
        read
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        let Self { name, heading, doc, form } = *self;
        schema.define(name, |schema| {
            let mut described =
                Form { mode: FormMode::Describe { schema, fields: Vec::new(), groups: Vec::new() }, heading };
            form(&mut described);
            let FormMode::Describe { fields, groups, .. } = described.mode else {
                unreachable!("a form keeps its work")
            };
            Definition { name, heading, doc, body: Body::Table { fields, groups } }
        })
    }
}

impl<T> TableDef<T> {
    /// Reads the keys of a table, then reports those that are unknown.
    #[doc(hidden)]
    pub fn read_table(&self, table: &DeTable<'_>, at: Range<usize>, reader: &mut FileReader) -> Option<T> {
        let reading = ReadState { reader, table, span: at, declared_keys: Vec::new(), missing: Vec::new() };
        let mut form = Form { mode: FormMode::Read(reading), heading: self.heading };
        let value = (self.form)(&mut form);
        let FormMode::Read(reading) = form.mode else { unreachable!("a form keeps its work") };
        reading.finish(self.heading);
        value
    }
}

impl ReadState<'_, '_> {
    /// Reports the table's unknown keys or, if there are none, its missing ones. `heading` names the table in messages.
    fn finish(self, heading: &str) {
        let mut is_explained = false;
        for (key, _) in self.table.iter().filter(|(key, _)| !self.declared_keys.contains(&key.get_ref().as_ref())) {
            is_explained = true;
            let message = format!("unknown key `{}` in {heading}", FileReader::shorten(key.get_ref()));
            let help = help(key.get_ref(), self.declared_keys.iter().copied());
            self.reader.problems.push(Problem { span: key.span(), message, help });
        }
        for message in self.missing.into_iter().filter(|_| !is_explained) {
            self.reader.problem(self.span.clone(), message);
        }
    }
}

impl<'a, 's> Form<'a, 's> {
    /// Declares an optional TOML key, described by `doc`, and parses it as `kind`. `None` if it is absent or invalid.
    #[doc(hidden)]
    pub fn optional<K: FieldKind>(&mut self, name: &'static str, kind: K, doc: &'static str) -> Option<K::Value> {
        self.declare(name, &kind, doc, |_| Presence::Optional)
    }

    /// Declares a required TOML key, described by `doc`, and parses it as `kind`. `None`, with an error reported, if it
    /// is absent or invalid.
    #[doc(hidden)]
    pub fn required<K: FieldKind>(&mut self, name: &'static str, kind: K, doc: &'static str) -> Option<K::Value> {
        if let FormMode::Read(reading) = &mut self.mode
            && reading.table.get(name).is_none()
        {
            reading.missing.push(format!("{} needs the key `{name}`", self.heading));
        }
        self.declare(name, &kind, doc, |_| Presence::Required)
    }

    /// Declares a TOML key, described by `doc`, and parses it as `kind`. Returns `default` if it is absent or invalid.
    #[doc(hidden)]
    pub fn with_default<K: FieldKind>(
        &mut self,
        name: &'static str,
        kind: K,
        doc: &'static str,
        default: K::Value,
    ) -> K::Value {
        self.declare(name, &kind, doc, |kind| Presence::Default(kind.show(&default))).unwrap_or(default)
    }

    /// Declares and parses a TOML key: like `with_default` if `default` is given, otherwise like `optional`.
    pub(crate) fn with_optional_default<K: FieldKind>(
        &mut self,
        name: &'static str,
        kind: K,
        doc: &'static str,
        default: Option<K::Value>,
    ) -> Option<K::Value> {
        match default {
            Some(default) => Some(self.with_default(name, kind, doc, default)),
            None => self.optional(name, kind, doc),
        }
    }

    /// Parses the key `name` or, when generating the schema, records it; `presence` then says whether it is required.
    fn declare<K: FieldKind>(
        &mut self,
        name: &'static str,
        kind: &K,
        doc: &'static str,
        presence: impl FnOnce(&K) -> Presence,
    ) -> Option<K::Value> {
        match &mut self.mode {
            FormMode::Read(reading) => {
                reading.declared_keys.push(name);
                let item = reading.table.get(name)?;
                kind.read(item, reading.reader)
            }
            FormMode::Describe { schema, fields, .. } => {
                let sketch = kind.describe(schema);
                fields.push(FieldDef { name, doc, value_type: sketch, presence: presence(kind) });
                None
            }
        }
    }

    /// Starts a group of mutually exclusive keys, called `what` in messages. Exactly one must be present, or at most
    /// one with `KeyChoice::end_optional`.
    pub(crate) fn choice<T>(&mut self, what: &'static str) -> KeyChoice<'_, 'a, 's, T> {
        KeyChoice { form: self, what, names: Vec::new(), found: Vec::new() }
    }

    /// The parser's state for the file; `None` while the keys are only being recorded for the schema.
    #[doc(hidden)]
    pub fn reader(&mut self) -> Option<&mut FileReader> {
        match &mut self.mode {
            FormMode::Read(reading) => Some(reading.reader),
            FormMode::Describe { .. } => None,
        }
    }

    /// The raw TOML table being parsed; `None` while the keys are only being recorded for the schema.
    #[doc(hidden)]
    pub fn table(&self) -> Option<&'a DeTable<'s>> {
        match &self.mode {
            FormMode::Read(reading) => Some(reading.table),
            FormMode::Describe { .. } => None,
        }
    }

    /// Reports that the table lacks something, unless an unknown key explains it.
    #[doc(hidden)]
    pub fn report_missing(&mut self, message: impl Into<String>) {
        if let FormMode::Read(reading) = &mut self.mode {
            reading.missing.push(message.into());
        }
    }

    /// Reports a problem with entry number `at` of the array of tables `list`, or with that entry's key `name`.
    #[doc(hidden)]
    pub fn problem_of_entry(&mut self, list: &str, at: usize, name: Option<&str>, message: String) {
        let FormMode::Read(reading) = &mut self.mode else { return };
        let entry = reading.table.get(list).and_then(|list| list.get_ref().get(at));
        let place = name.and_then(|name| entry?.get_ref().get(name)).or(entry);
        let span = place.map_or_else(|| reading.span.clone(), Spanned::span);
        reading.reader.problem(span, message);
    }

    /// Reports a problem with the value of a key, or with the whole table if it does not have the key.
    #[doc(hidden)]
    pub fn problem(&mut self, name: &str, message: impl Into<String>) {
        if let FormMode::Read(reading) = &mut self.mode {
            let span = reading.table.get(name).map_or_else(|| reading.span.clone(), Spanned::span);
            reading.reader.problem(span, message);
        }
    }
}

/// A group of mutually exclusive keys of a TOML table, while they are being parsed or recorded for the schema.
pub(crate) struct KeyChoice<'f, 'a, 's, T> {
    form: &'f mut Form<'a, 's>,
    what: &'static str,
    names: Vec<&'static str>,
    found: Vec<(&'static str, Range<usize>, Option<T>)>,
}

impl<'f, 'a, 's, T> KeyChoice<'f, 'a, 's, T> {
    /// Continues the group with keys of a wider type.
    pub(crate) fn widen<U: From<T>>(self) -> KeyChoice<'f, 'a, 's, U> {
        let found = self.found.into_iter().map(|(name, span, value)| (name, span, value.map(U::from))).collect();
        KeyChoice { form: self.form, what: self.what, names: self.names, found }
    }

    /// Declares one of the mutually exclusive keys. If it is present, its value is parsed as `kind` and converted by
    /// `make`.
    pub(crate) fn case<K: FieldKind>(
        &mut self,
        name: &'static str,
        kind: K,
        doc: &'static str,
        make: impl FnOnce(K::Value) -> T,
    ) {
        self.names.push(name);
        let group = self.form.group_count();
        let value = self.form.declare(name, &kind, doc, |_| Presence::OneOf(group));
        if let Some((key, _)) = self.form.table().and_then(|table| table.get_key_value(name)) {
            self.found.push((name, key.span(), value.map(make)));
        }
    }

    /// Ends the group of alternative keys and returns the value of the one present. Reports an error for none or
    /// several.
    pub(crate) fn end(self) -> Option<T> {
        self.finish(true)
    }

    /// Ends the group of alternative keys and returns the value of the one present, if any. Reports an error for
    /// several.
    pub(crate) fn end_optional(self) -> Option<T> {
        self.finish(false)
    }

    /// Returns the value of the first alternative key present. Reports any others, and the lack of one if
    /// `is_required`.
    fn finish(mut self, is_required: bool) -> Option<T> {
        netsplit_sim::base::sort_by_key(&mut self.found, |(_, span, _)| span.start);
        let heading = self.form.heading;
        match &mut self.form.mode {
            FormMode::Read(reading) => {
                let mut found = self.found.into_iter();
                let first = found.next();
                if first.is_none() && is_required {
                    reading.missing.push(format!("{heading} needs {}: {}", self.what, one_of(&self.names)));
                }
                let (first_name, _, value) = first?;
                for (name, span, _) in found {
                    let message = format!("`{first_name}` and `{name}` can't both be set in {heading}: choose one");
                    reading.reader.problem(span, message);
                }
                value
            }
            FormMode::Describe { groups, .. } => {
                groups.push(KeyGroup { what: self.what, is_required, names: self.names });
                None
            }
        }
    }
}

impl Form<'_, '_> {
    /// How many groups of mutually exclusive keys have been recorded for the schema; 0 while parsing.
    fn group_count(&self) -> usize {
        match &self.mode {
            FormMode::Read(_) => 0,
            FormMode::Describe { groups, .. } => groups.len(),
        }
    }
}
