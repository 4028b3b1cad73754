//! Deserializes packed values, on top of postcard's deserializer.

use std::fmt;

use postcard::de_flavors::Slice;
use serde::Deserialize;
use serde::de::value::U32Deserializer;
use serde::de::{
    self, DeserializeSeed, Deserializer, EnumAccess, IntoDeserializer, MapAccess, SeqAccess, VariantAccess, Visitor,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum UnpackError {
    /// The data has a field or an enum variant that this program does not know.
    #[error("a newer program wrote it")]
    Newer,
    /// The data is corrupt or truncated.
    #[error("it is damaged or cut short")]
    Damaged,
}

impl de::Error for UnpackError {
    fn custom<T: fmt::Display>(_: T) -> Self {
        Self::Damaged
    }
}

impl From<postcard::Error> for UnpackError {
    fn from(_: postcard::Error) -> Self {
        Self::Damaged
    }
}

/// Structs of the first format that have gained fields since, with their field count in that format. The first format
/// stores no field counts: when a struct of it gains its first new field, add it here, and never change its line again.
const GROWN: [(&str, usize); 9] = [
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

/// Like [`unpack`] for the first format, which stores no field counts.
///
/// # Errors
/// As for [`unpack`].
pub fn unpack_first<'de, T: Deserialize<'de>>(bytes: &'de [u8]) -> Result<(T, &'de [u8]), UnpackError> {
    read(bytes, false)
}

fn read<'de, T: Deserialize<'de>>(bytes: &'de [u8], has_counts: bool) -> Result<(T, &'de [u8]), UnpackError> {
    let mut reader = Reader { plain: postcard::Deserializer::from_bytes(bytes), has_counts };
    let value = T::deserialize(&mut reader)?;
    Ok((value, reader.plain.finalize()?))
}

struct Reader<'de> {
    plain: postcard::Deserializer<'de, Slice<'de>>,
    has_counts: bool,
}

impl<'de> Reader<'de> {
    fn number(&mut self) -> Result<usize, UnpackError> {
        Ok(usize::deserialize(&mut self.plain)?)
    }

    /// How many fields of a struct are encoded.
    fn fields(&mut self, of: &str, known: usize) -> Result<usize, UnpackError> {
        let count = if self.has_counts {
            self.number()?
        } else {
            GROWN.iter().find(|(name, _)| *name == of).map_or(known, |(_, count)| *count)
        };
        if count <= known { Ok(count) } else { Err(UnpackError::Newer) }
    }

    fn parts(&mut self, left: usize) -> Parts<'_, 'de> {
        Parts { reader: self, left }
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

impl<'de> Deserializer<'de> for &mut Reader<'de> {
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
        let length = self.number()?;
        visitor.visit_seq(self.parts(length))
    }

    fn deserialize_tuple<V: Visitor<'de>>(self, length: usize, visitor: V) -> Result<V::Value, UnpackError> {
        visitor.visit_seq(self.parts(length))
    }

    fn deserialize_tuple_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        length: usize,
        visitor: V,
    ) -> Result<V::Value, UnpackError> {
        visitor.visit_seq(self.parts(length))
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, UnpackError> {
        let length = self.number()?;
        visitor.visit_map(self.parts(length))
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        name: &'static str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, UnpackError> {
        let count = self.fields(name, fields.len())?;
        visitor.visit_seq(self.parts(count))
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        variants: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, UnpackError> {
        visitor.visit_enum(Choice { reader: self, variants })
    }
}

/// The remaining elements of a sequence, a map or a struct.
struct Parts<'a, 'de> {
    reader: &'a mut Reader<'de>,
    left: usize,
}

impl<'de> SeqAccess<'de> for Parts<'_, 'de> {
    type Error = UnpackError;

    fn next_element_seed<T: DeserializeSeed<'de>>(&mut self, seed: T) -> Result<Option<T::Value>, UnpackError> {
        let Some(left) = self.left.checked_sub(1) else { return Ok(None) };
        self.left = left;
        seed.deserialize(&mut *self.reader).map(Some)
    }

    fn size_hint(&self) -> Option<usize> {
        Some(self.left)
    }
}

impl<'de> MapAccess<'de> for Parts<'_, 'de> {
    type Error = UnpackError;

    fn next_key_seed<K: DeserializeSeed<'de>>(&mut self, seed: K) -> Result<Option<K::Value>, UnpackError> {
        self.next_element_seed(seed)
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, UnpackError> {
        seed.deserialize(&mut *self.reader)
    }
}

/// An enum, whose variant is encoded as a number.
struct Choice<'a, 'de> {
    reader: &'a mut Reader<'de>,
    variants: &'static [&'static str],
}

impl<'a, 'de> EnumAccess<'de> for Choice<'a, 'de> {
    type Error = UnpackError;
    type Variant = Chosen<'a, 'de>;

    fn variant_seed<V: DeserializeSeed<'de>>(self, seed: V) -> Result<(V::Value, Chosen<'a, 'de>), UnpackError> {
        let number = u32::deserialize(&mut self.reader.plain)?;
        let name = self.variants.get(number as usize).ok_or(UnpackError::Newer)?;
        let number: U32Deserializer<UnpackError> = number.into_deserializer();
        Ok((seed.deserialize(number)?, Chosen { reader: self.reader, name }))
    }
}

/// The content of an enum variant.
struct Chosen<'a, 'de> {
    reader: &'a mut Reader<'de>,
    name: &'static str,
}

impl<'de> VariantAccess<'de> for Chosen<'_, 'de> {
    type Error = UnpackError;

    fn unit_variant(self) -> Result<(), UnpackError> {
        Ok(())
    }

    fn newtype_variant_seed<T: DeserializeSeed<'de>>(self, seed: T) -> Result<T::Value, UnpackError> {
        seed.deserialize(self.reader)
    }

    fn tuple_variant<V: Visitor<'de>>(self, length: usize, visitor: V) -> Result<V::Value, UnpackError> {
        visitor.visit_seq(self.reader.parts(length))
    }

    fn struct_variant<V: Visitor<'de>>(
        self,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, UnpackError> {
        let count = self.reader.fields(self.name, fields.len())?;
        visitor.visit_seq(self.reader.parts(count))
    }
}
