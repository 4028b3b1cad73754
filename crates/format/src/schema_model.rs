//! The format as data: the keys of its tables, with their types, bounds and descriptions. It is built by the same functions that
//! read a file, and the JSON Schema and the documentation's tables are generated from it.

use std::collections::BTreeMap;

/// The type of a value in a TOML file, from which the JSON Schema and the documentation are generated.
#[derive(Clone, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub enum SchemaType {
    /// `true` or `false`.
    Flag,
    /// Only `true`: the presence of the key is enough.
    TrueOnly,
    /// An integer within bounds.
    Integer {
        min: i128,
        max: i128,
    },
    /// A number that may have a fraction. The bounds are in thousandths.
    Fraction {
        min: u32,
        max: u32,
    },
    /// A text with limits on its number of characters.
    Text {
        min: usize,
        max: usize,
    },
    /// A text that matches a regular expression.
    Pattern(&'static str),
    /// One of several keywords, each with its meaning.
    Keywords(Vec<(&'static str, &'static str)>),
    List {
        of: Box<SchemaType>,
        min: usize,
        max: usize,
    },
    /// A table whose keys the author chooses.
    Map {
        key: &'static str,
        of: Box<SchemaType>,
        max: usize,
    },
    /// Any of several types.
    Either(Vec<SchemaType>),
    /// A reference to a definition, by name.
    Ref(&'static str),
}

/// Whether a key must be present.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Presence {
    Required,
    /// It may be left out and has no default.
    Optional,
    /// It may be left out and has this default.
    Default(String),
    /// It is one of the alternatives in the group with this number.
    OneOf(usize),
}

/// The description of one key of a TOML table, for the schema and the documentation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FieldDef {
    pub(crate) name: &'static str,
    pub(crate) doc: &'static str,
    pub(crate) value_type: SchemaType,
    pub(crate) presence: Presence,
}

/// Alternative keys: exactly one must be present if `is_required`, otherwise at most one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct KeyGroup {
    pub(crate) what: &'static str,
    pub(crate) is_required: bool,
    pub(crate) names: Vec<&'static str>,
}

/// What a named part of the file format is: a table with fixed keys, or a type of value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Body {
    /// A table with fixed keys.
    Table {
        fields: Vec<FieldDef>,
        groups: Vec<KeyGroup>,
    },
    Value(SchemaType),
}

/// A named table or value type of the file format, with its description, for the schema and the documentation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Definition {
    pub(crate) name: &'static str,
    /// The name in messages and headings.
    pub(crate) heading: &'static str,
    pub(crate) doc: &'static str,
    pub(crate) body: Body,
}

/// Collects the definitions of the format, in the order of the first references to them.
#[derive(Debug, Default)]
#[doc(hidden)]
pub struct SchemaBuilder {
    indexes: BTreeMap<&'static str, usize>,
    definitions: Vec<Option<Definition>>,
}

impl SchemaBuilder {
    /// Adds a definition, unless it exists or is being built further up the call stack. Returns a reference to it.
    pub(crate) fn define(&mut self, name: &'static str, describe: impl FnOnce(&mut Self) -> Definition) -> SchemaType {
        if !self.indexes.contains_key(name) {
            let number = self.definitions.len();
            self.indexes.insert(name, number);
            self.definitions.push(None);
            let definition = describe(self);
            self.definitions[number] = Some(definition);
        }
        SchemaType::Ref(name)
    }

    /// Adds a named value type to the schema, unless it exists, and returns a reference to it. `sketch` is its
    /// structure.
    pub(crate) fn define_value(&mut self, name: &'static str, doc: &'static str, sketch: SchemaType) -> SchemaType {
        self.define(name, |_| Definition { name, heading: name, doc, body: Body::Value(sketch) })
    }

    /// All collected definitions, in the order of the first references to them.
    pub(crate) fn into_definitions(self) -> Vec<Definition> {
        self.definitions.into_iter().flatten().collect()
    }
}
