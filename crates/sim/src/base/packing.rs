//! Binary encoding of values: postcard's format, which stores no field names, and the same format with a field count
//! before each struct. The field count lets a type grow: a field that is missing in older bytes gets its default, and a
//! count higher than this program knows marks data written by a newer version.

mod read;
mod write;

pub use read::{UnpackError, unpack, unpack_v1};
pub(crate) use write::Packer;

#[doc(hidden)]
pub use crate::compat::base_packing::*;

use serde::Serialize;

/// Appends the encoding of a value to `start`, with a field count before each struct.
///
/// # Panics
/// When a sequence or a map does not know its length.
#[must_use]
pub fn pack(value: &impl Serialize, mut start: Vec<u8>) -> Vec<u8> {
    value.serialize(&mut Packer::<true>(&mut start)).expect("all that is packed knows its length");
    start
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde::Deserialize;
    use std::collections::BTreeMap;

    mod older {
        use super::*;

        #[derive(Debug, PartialEq, Serialize, Deserialize)]
        pub(super) struct OldSetting {
            pub(super) name: String,
            pub(super) choice: OldChoice,
            pub(super) limits: Vec<Limit>,
        }

        #[derive(Debug, PartialEq, Serialize, Deserialize)]
        pub(super) enum OldChoice {
            Off,
            Delay { min: i64 },
        }

        #[derive(Debug, PartialEq, Serialize, Deserialize)]
        pub(super) struct Limit(pub(super) u32, pub(super) Option<char>);
    }

    mod newer {
        use super::*;

        #[derive(Debug, PartialEq, Serialize, Deserialize)]
        pub(super) struct NewSetting {
            pub(super) name: String,
            pub(super) choice: NewChoice,
            pub(super) limits: Vec<older::Limit>,
            #[serde(default = "seven")]
            pub(super) rank: u8,
            #[serde(default)]
            pub(super) by_name: BTreeMap<String, bool>,
        }

        fn seven() -> u8 {
            7
        }

        #[derive(Debug, PartialEq, Serialize, Deserialize)]
        pub(super) enum NewChoice {
            Off,
            Delay {
                min: i64,
                #[serde(default)]
                max: Option<i64>,
            },
            Always,
        }
    }

    fn older(choice: older::OldChoice) -> older::OldSetting {
        older::OldSetting {
            name: "é".to_owned(),
            choice,
            limits: vec![older::Limit(300, Some('x')), older::Limit(0, None)],
        }
    }

    fn newer(choice: newer::NewChoice) -> newer::NewSetting {
        let older::OldSetting { name, limits, .. } = older(older::OldChoice::Off);
        newer::NewSetting { name, choice, limits, rank: 7, by_name: BTreeMap::new() }
    }

    #[test]
    fn unpack_returns_the_value_and_the_trailing_bytes() {
        let value = newer::NewSetting {
            by_name: BTreeMap::from([("a".to_owned(), true), ("b".to_owned(), false)]),
            ..newer(newer::NewChoice::Delay { min: -300, max: Some(5) })
        };
        let mut bytes = pack(&value, Vec::new());
        bytes.extend(b"rest");
        assert_eq!(unpack(&bytes), Ok((value, b"rest".as_slice())));
    }

    #[test]
    fn a_type_may_grow() {
        let bytes = pack(&older(older::OldChoice::Delay { min: 5 }), Vec::new());
        let read: newer::NewSetting = unpack(&bytes).expect("a newer program reads it").0;
        assert_eq!(read, newer(newer::NewChoice::Delay { min: 5, max: None }));
    }

    #[test]
    fn newer_data_is_distinguished_from_corrupt_data() {
        let read = |bytes: &[u8]| unpack::<older::OldSetting>(bytes).map(|(value, _)| value);
        let bytes = pack(&newer(newer::NewChoice::Off), Vec::new());
        assert_eq!(read(&bytes), Err(UnpackError::Newer), "another field");
        let always = pack(&(newer::NewChoice::Always, 1), Vec::new());
        assert_eq!(unpack::<(older::OldChoice, u8)>(&always).map(|_| ()), Err(UnpackError::Newer), "another choice");
        let bytes = pack(&older(older::OldChoice::Off), Vec::new());
        for length in 0..bytes.len() {
            assert_eq!(read(&bytes[..length]), Err(UnpackError::Damaged), "cut to {length}");
        }
    }

    #[test]
    fn the_first_format_is_postcards_own() {
        let value = older(older::OldChoice::Delay { min: -1 });
        let bytes = postcard::to_vec(&value).expect("a vector takes all bytes");
        assert_eq!(unpack_v1(&bytes), Ok((value, [].as_slice())));
    }
}
