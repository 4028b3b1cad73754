//! The values of keys, as authors write them.

use std::sync::Arc;

use netsplit_sim::protocol::{Element, Value};
use toml::de::DeValue;

use super::collections::List;
use super::{Text, TrueOnly};
use crate::keys::{FieldKind, Form, TableDef, TomlItem};
use crate::reader::FileReader;
use crate::schema_model::{SchemaBuilder, SchemaType};

/// A value: a whole number, a text, a list of those, or `{ hex = "00ff" }` for raw bytes.
#[derive(Clone, Copy)]
pub(crate) struct ValueLiteral;

/// The most characters in a text value written in a scenario file.
const TEXT_MAX: usize = 4_096;
/// The most elements in a list value written in a scenario file.
const LIST_MAX: usize = 256;
/// Parses a text value of a key, which may be empty.
const TEXT: Text = Text { min: 0, max: TEXT_MAX };
/// Parses a list value of a key, which may be empty.
const LIST: List<ListElement> = List { of: ListElement, min: 0, max: LIST_MAX };

/// The hint for an author who tries to test for a missing value.
const WRITE_IF_ABSENT: &str =
    "to write a key only if it has no value, use `cas = { key = \"x\", expect_absent = true, value = 1 }`";

/// An element of a list: a value that is not a list.
#[derive(Clone, Copy)]
pub(crate) struct ListElement;

/// The table `{ hex = "00ff" }`, which writes a value of raw bytes.
const HEX: TableDef<Arc<[u8]>> = TableDef {
    name: "raw bytes",
    heading: "a value of raw bytes",
    doc: "Raw bytes.",
    form: |form| {
        let digits = form.required("hex", TEXT, "The bytes, two hexadecimal digits each.")?;
        let bytes = decode_hex(&digits);
        if bytes.is_none() {
            form.problem("hex", "expected pairs of hexadecimal digits, such as \"00ff\"");
        }
        bytes.map(Arc::from)
    },
};

/// Decodes pairs of hexadecimal digits into bytes. `None` if their number is odd or a character isn't a hex digit.
fn decode_hex(digits: &str) -> Option<Vec<u8>> {
    let digits: Option<Vec<u8>> = digits.chars().map(|digit| digit.to_digit(16).map(|digit| digit as u8)).collect();
    let (pairs, []) = digits.as_ref()?.as_chunks() else { return None };
    Some(pairs.iter().map(|[high, low]| high << 4 | low).collect())
}

impl FieldKind for ListElement {
    type Value = Element;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<Element> {
        match item.get_ref() {
            DeValue::Integer(number) => {
                let number = i64::from_str_radix(number.as_str(), number.radix()).ok();
                if number.is_none() {
                    reader.problem(item.span(), "this number does not fit in 64 bits");
                }
                number.map(Element::Int)
            }
            DeValue::String(_) => TEXT.read(item, reader).map(|text| Element::Text(text.into())),
            // Claims have this key, so authors try it wherever a value goes.
            DeValue::Table(table) if table.contains_key("absent") => {
                let message = "expected a value, and `absent` isn't one".to_owned();
                reader.problem_with_help(item.span(), message, WRITE_IF_ABSENT);
                None
            }
            DeValue::Table(_) => HEX.read(item, reader).map(Element::Bytes),
            DeValue::Array(_) | DeValue::Float(_) | DeValue::Boolean(_) | DeValue::Datetime(_) => {
                reader.expect(item, "expected an integer, a string or { hex = \"00ff\" }");
                None
            }
        }
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        let doc = "An integer, a string, or raw bytes as `{ hex = \"00ff\" }`.";
        let number = SchemaType::Integer { min: i128::from(i64::MIN), max: i128::from(i64::MAX) };
        let kinds = vec![number, TEXT.describe(schema), HEX.describe(schema)];
        schema.define_value("element", doc, SchemaType::Either(kinds))
    }
}

impl FieldKind for ValueLiteral {
    type Value = Value;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<Value> {
        match item.get_ref() {
            DeValue::Array(_) => LIST.read(item, reader).map(Value::List),
            DeValue::Integer(_) | DeValue::String(_) | DeValue::Table(_) => {
                ListElement.read(item, reader).map(|element| match element {
                    Element::Int(number) => Value::Int(number),
                    Element::Text(text) => Value::Text(text),
                    Element::Bytes(bytes) => Value::Bytes(bytes),
                })
            }
            DeValue::Float(_) | DeValue::Boolean(_) | DeValue::Datetime(_) => {
                reader.expect(item, "expected an integer, a string, a list or { hex = \"00ff\" }");
                None
            }
        }
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        let doc = "What a key holds: an element, or a list of elements. Lists do not nest.";
        let kinds = vec![ListElement.describe(schema), LIST.describe(schema)];
        schema.define_value("value", doc, SchemaType::Either(kinds))
    }
}

/// The value of `when`: what the previous operation of a client's script must have read.
#[derive(Clone, Copy)]
pub(crate) struct RequiredValue;

impl FieldKind for RequiredValue {
    type Value = Value;

    fn read(&self, item: &TomlItem<'_>, reader: &mut FileReader) -> Option<Value> {
        let has = |key: &str| item.get_ref().get(key).is_some();
        let (message, help) = if has("absent") {
            ("`when` can't test whether a key is absent", WRITE_IF_ABSENT)
        } else if has("is") || has("siblings") {
            ("`when` takes a single value, not a condition", "write the value itself, as in `when = \"free\"`")
        } else {
            return ValueLiteral.read(item, reader);
        };
        reader.problem_with_help(item.span(), message.to_owned(), help);
        None
    }

    fn describe(&self, schema: &mut SchemaBuilder) -> SchemaType {
        ValueLiteral.describe(schema)
    }
}

/// Reads the expected result of a read from the keys of the surrounding table: one value, siblings, or nothing.
pub(crate) struct ExpectedValues;

impl ExpectedValues {
    /// Reads the values that a read is expected to return, from one of the keys `is`, `siblings` and `absent`.
    pub(crate) fn read(form: &mut Form<'_, '_>) -> Option<Vec<Value>> {
        let mut choice = form.choice("an expected value");
        choice.case("is", ValueLiteral, "This one value.", |value| vec![value]);
        let several = List { of: ValueLiteral, min: 2, max: LIST_MAX };
        choice.case("siblings", several, "These sibling values, in order.", |values| values);
        choice.case("absent", TrueOnly, "Nothing: the key holds no value.", |()| Vec::new());
        choice.end()
    }
}
