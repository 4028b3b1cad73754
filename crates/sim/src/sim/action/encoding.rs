//! Encodes an action as if [`Extra`](super::Extra) were one more variant of [`Command`].

use std::fmt;

use serde::de::{DeserializeSeed, EnumAccess, IntoDeserializer, VariantAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer, forward_to_deserialize_any};

use super::{Action, Command};

/// The position and the name of that variant.
const EXTRA: (u32, &str) = (27, "extra");

impl Serialize for Action {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Command(command) => command.serialize(serializer),
            Self::Extra(extra) => serializer.serialize_newtype_variant("Action", EXTRA.0, EXTRA.1, extra),
        }
    }
}

impl<'de> Deserialize<'de> for Action {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let is_named = deserializer.is_human_readable();
        // The packed format checks a variant's position against this list, and has no use for the names.
        deserializer.deserialize_enum("Action", &[""; EXTRA.0 as usize + 1], ActionVisitor { is_named })
    }
}

struct ActionVisitor {
    /// Whether the format names variants instead of numbering them.
    is_named: bool,
}

impl<'de> Visitor<'de> for ActionVisitor {
    type Value = Action;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an action")
    }

    fn visit_enum<A: EnumAccess<'de>>(self, data: A) -> Result<Action, A::Error> {
        let (tag, content) = if self.is_named {
            data.variant().map(|(name, content)| (Tag::Name(name), content))?
        } else {
            data.variant().map(|(number, content)| (Tag::Number(number), content))?
        };
        match &tag {
            Tag::Number(number) if *number == EXTRA.0 => content.newtype_variant().map(Action::Extra),
            Tag::Name(name) if name == EXTRA.1 => content.newtype_variant().map(Action::Extra),
            _ => Command::deserialize(ReadVariant { tag, content }).map(Action::Command),
        }
    }
}

enum Tag {
    Number(u32),
    Name(String),
}

/// A variant whose tag has been read already, presented as a whole enum.
struct ReadVariant<V> {
    tag: Tag,
    content: V,
}

impl<'de, C: VariantAccess<'de>> Deserializer<'de> for ReadVariant<C> {
    type Error = C::Error;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, C::Error> {
        visitor.visit_enum(self)
    }

    forward_to_deserialize_any! {
        bool i8 i16 i32 i64 u8 u16 u32 u64 f32 f64 char str string bytes byte_buf option unit unit_struct newtype_struct seq tuple
        tuple_struct map struct enum identifier ignored_any
    }
}

impl<'de, V: VariantAccess<'de>> EnumAccess<'de> for ReadVariant<V> {
    type Error = V::Error;
    type Variant = V;

    fn variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<(S::Value, V), V::Error> {
        let tag = match self.tag {
            Tag::Number(number) => seed.deserialize(IntoDeserializer::<V::Error>::into_deserializer(number)),
            Tag::Name(name) => seed.deserialize(IntoDeserializer::<V::Error>::into_deserializer(name)),
        };
        Ok((tag?, self.content))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::packing::{UnpackError, pack, unpack, unpack_v1};
    use crate::base::{ClientId, NodeId};
    use crate::sim::{Extra, LinkSpec};

    #[test]
    fn a_command_keeps_its_bytes_in_both_formats() {
        for command in
            [Command::HealAll, Command::Crash { node: NodeId(2), keep_some: true }, Command::Wake(ClientId(1))]
        {
            let (action, bytes) = (Action::from(&command), pack(&command, Vec::new()));
            assert_eq!(pack(&action, Vec::new()), bytes);
            assert_eq!(unpack(&bytes), Ok((action.clone(), &[][..])));
            let earlier = postcard::to_vec(&command).expect("it can be encoded");
            assert_eq!(unpack_v1(&earlier), Ok((action, &[][..])));
        }
    }

    #[test]
    fn an_extra_follows_the_last_command_and_is_newer_to_those_who_only_know_commands() {
        assert_eq!(u32::from(pack(&Command::Wake(ClientId(0)), Vec::new())[0]) + 1, EXTRA.0);
        let action = Action::from(Extra::Hold { link: LinkSpec::both(NodeId(1), NodeId(2)), on: true });
        let bytes = pack(&action, Vec::new());
        assert_eq!(unpack(&bytes), Ok((action, &[][..])));
        assert_eq!(unpack::<Command>(&bytes), Err(UnpackError::Newer));
        assert_eq!(unpack::<Action>(&[EXTRA.0 as u8 + 1]), Err(UnpackError::Newer));
    }
}
