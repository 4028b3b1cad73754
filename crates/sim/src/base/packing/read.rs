//! Deserializes packed values, on top of postcard's deserializer.

use std::fmt;

use postcard::de_flavors::Slice;
use serde::Deserialize;
use serde::de::value::U32Deserializer;
use serde::de::{
    self, DeserializeSeed, Deserializer, EnumAccess, IntoDeserializer, MapAccess, SeqAccess, VariantAccess, Visitor,
};

/// Why binary-encoded bytes cannot be deserialized: a newer program wrote them, or they are damaged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum UnpackError {
    /// The data has a field or an enum variant that this program does not know.
    #[error("it was written by a newer version")]
    Newer,
    /// The data is corrupt or truncated.
    #[error("it is damaged or truncated")]
    Damaged,
}

impl de::Error for UnpackError {
    fn custom<T: fmt::Display>(_: T) -> Self {
        Self::Damaged
    }
}

impl<Pop, Finalize> From<postcard::DeserializerError<Pop, Finalize>> for UnpackError {
    fn from(_: postcard::DeserializerError<Pop, Finalize>) -> Self {
        Self::Damaged
    }
}

/// Structs of the first format that have gained fields since, with their field count in that format. The first format
/// stores no field counts: when a struct of it gains its first new field, add it here, and never change its line again.
const V1_FIELD_COUNTS: [(&str, usize); 9] = [
    ("LeaderlessConfig", 19),
    ("Scenario", 10),
    ("RunRecord", 7),
    ("WorldConfig", 7),
    ("Workload", 7),
    ("RaftConfig", 13),
    ("ClientConfig", 6),
    ("Lesson", 14),
    ("LessonEntry", 9),
];

/// Deserializes the value at the start of `bytes`, and returns the bytes after it.
///
/// # Errors
/// When the bytes are corrupt, or were written by a newer program.
pub fn unpack<'de, T: Deserialize<'de>>(bytes: &'de [u8]) -> Result<(T, &'de [u8]), UnpackError> {
    read(bytes, true)
}

/// Like [`unpack`], but for the first version of the format, which stores no field counts.
///
/// # Errors
/// As for [`unpack`].
pub fn unpack_v1<'de, T: Deserialize<'de>>(bytes: &'de [u8]) -> Result<(T, &'de [u8]), UnpackError> {
    read(bytes, false)
}

/// Deserializes a value and returns the bytes after it. `has_counts` says whether a field count precedes each struct.
fn read<'de, T: Deserialize<'de>>(bytes: &'de [u8], has_counts: bool) -> Result<(T, &'de [u8]), UnpackError> {
    let mut reader = Unpacker { plain: postcard::Deserializer::from_bytes(bytes), has_counts };
    let value = T::deserialize(&mut reader)?;
    Ok((value, reader.plain.finalize()?))
}

/// A serde deserializer that wraps postcard's and handles the field count before each struct.
struct Unpacker<'de> {
    /// The underlying postcard deserializer.
    plain: postcard::Deserializer<'de, Slice<'de>>,
    /// Whether a field count precedes each struct; false in the first version of the format.
    has_counts: bool,
}

impl<'de> Unpacker<'de> {
    fn read_varint(&mut self) -> Result<usize, UnpackError> {
        Ok(usize::deserialize(&mut self.plain)?)
    }

    /// How many fields of a struct are encoded.
    fn read_field_count(&mut self, struct_name: &str, known: usize) -> Result<usize, UnpackError> {
        let count = if self.has_counts {
            self.read_varint()?
        } else {
            V1_FIELD_COUNTS.iter().find(|(name, _)| *name == struct_name).map_or(known, |(_, count)| *count)
        };
        if count <= known { Ok(count) } else { Err(UnpackError::Newer) }
    }

    /// A serde accessor for the next `left` elements of a sequence, map or struct.
    fn elements(&mut self, left: usize) -> Elements<'_, 'de> {
        Elements { reader: self, remaining: left }
    }
}

/// Values without nested values are deserialized by postcard directly.
macro_rules! plain {
    ($($method:ident)*) => {
        $(fn $method<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, UnpackError> {
            Ok(self.plain.$method(visitor)?)
        })*
    };
}

impl<'de> Deserializer<'de> for &mut Unpacker<'de> {
    type Error = UnpackError;

    plain! {
        deserialize_any deserialize_bool deserialize_i8 deserialize_i16 deserialize_i32 deserialize_i64 deserialize_u8 deserialize_u16
        deserialize_u32 deserialize_u64 deserialize_f32 deserialize_f64 deserialize_char deserialize_str deserialize_string
        deserialize_bytes deserialize_byte_buf deserialize_unit deserialize_identifier deserialize_ignored_any
    }

    fn is_human_readable(&self) -> bool {
        false
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, UnpackError> {
        match u8::deserialize(&mut self.plain)? {
            0 => visitor.visit_none(),
            1 => visitor.visit_some(self),
            _ => Err(UnpackError::Damaged),
        }
    }

    fn deserialize_unit_struct<V: Visitor<'de>>(self, _: &'static str, visitor: V) -> Result<V::Value, UnpackError> {
        visitor.visit_unit()
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(self, _: &'static str, visitor: V) -> Result<V::Value, UnpackError> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, UnpackError> {
        let length = self.read_varint()?;
        visitor.visit_seq(self.elements(length))
    }

    fn deserialize_tuple<V: Visitor<'de>>(self, length: usize, visitor: V) -> Result<V::Value, UnpackError> {
        visitor.visit_seq(self.elements(length))
    }

    fn deserialize_tuple_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        length: usize,
        visitor: V,
    ) -> Result<V::Value, UnpackError> {
        visitor.visit_seq(self.elements(length))
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, UnpackError> {
        let length = self.read_varint()?;
        visitor.visit_map(self.elements(length))
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        name: &'static str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, UnpackError> {
        let count = self.read_field_count(name, fields.len())?;
        visitor.visit_seq(self.elements(count))
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        variants: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, UnpackError> {
        visitor.visit_enum(EnumReader { reader: self, variants })
    }
}

/// The remaining elements of a sequence, a map or a struct.
struct Elements<'a, 'de> {
    reader: &'a mut Unpacker<'de>,
    remaining: usize,
}

impl<'de> SeqAccess<'de> for Elements<'_, 'de> {
    type Error = UnpackError;

    fn next_element_seed<T: DeserializeSeed<'de>>(&mut self, seed: T) -> Result<Option<T::Value>, UnpackError> {
        let Some(left) = self.remaining.checked_sub(1) else { return Ok(None) };
        self.remaining = left;
        seed.deserialize(&mut *self.reader).map(Some)
    }

    fn size_hint(&self) -> Option<usize> {
        Some(self.remaining)
    }
}

impl<'de> MapAccess<'de> for Elements<'_, 'de> {
    type Error = UnpackError;

    fn next_key_seed<K: DeserializeSeed<'de>>(&mut self, seed: K) -> Result<Option<K::Value>, UnpackError> {
        self.next_element_seed(seed)
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, UnpackError> {
        seed.deserialize(&mut *self.reader)
    }
}

/// Serde's `EnumAccess` for an enum whose variant is encoded as a number.
struct EnumReader<'a, 'de> {
    reader: &'a mut Unpacker<'de>,
    variants: &'static [&'static str],
}

impl<'a, 'de> EnumAccess<'de> for EnumReader<'a, 'de> {
    type Error = UnpackError;
    type Variant = VariantReader<'a, 'de>;

    fn variant_seed<V: DeserializeSeed<'de>>(self, seed: V) -> Result<(V::Value, VariantReader<'a, 'de>), UnpackError> {
        let number = u32::deserialize(&mut self.reader.plain)?;
        let name = self.variants.get(number as usize).ok_or(UnpackError::Newer)?;
        let number: U32Deserializer<UnpackError> = number.into_deserializer();
        Ok((seed.deserialize(number)?, VariantReader { reader: self.reader, name }))
    }
}

/// Serde's `VariantAccess`, which reads the content of an enum variant.
struct VariantReader<'a, 'de> {
    reader: &'a mut Unpacker<'de>,
    name: &'static str,
}

impl<'de> VariantAccess<'de> for VariantReader<'_, 'de> {
    type Error = UnpackError;

    fn unit_variant(self) -> Result<(), UnpackError> {
        Ok(())
    }

    fn newtype_variant_seed<T: DeserializeSeed<'de>>(self, seed: T) -> Result<T::Value, UnpackError> {
        seed.deserialize(self.reader)
    }

    fn tuple_variant<V: Visitor<'de>>(self, length: usize, visitor: V) -> Result<V::Value, UnpackError> {
        visitor.visit_seq(self.reader.elements(length))
    }

    fn struct_variant<V: Visitor<'de>>(
        self,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, UnpackError> {
        let count = self.reader.read_field_count(self.name, fields.len())?;
        visitor.visit_seq(self.reader.elements(count))
    }
}
