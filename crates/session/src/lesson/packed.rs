//! The binary format of the page's own data: a short header, then the packed value. Owns the header; the caller knows the type of
//! the value. The same data as JSON is for people and other programs.
//!
//! Reading it takes 15 KB less code on the page than reading JSON, and share links need that code anyway.

use netsplit_sim::base::packing::{self, UnpackError};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// The magic bytes that start packed data, so that an unrelated file is not mistaken for a corrupt one.
const MAGIC: [u8; 3] = *b"NSP";

/// The version of the binary format that `pack` writes. Older versions must stay readable forever.
pub const PACKED_FORMAT: u8 = 2;

/// Why bytes cannot be unpacked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PackedError {
    /// Another kind of file, such as the web host's page for a missing one.
    #[error("it is not a Netsplit file")]
    Foreign,
    /// A format version that this page cannot read.
    #[error("it uses format {0}, but this page only supports formats up to {PACKED_FORMAT}")]
    Format(u8),
    /// It has a field or a variant that this program does not know.
    #[error("it was written by a newer version of the page")]
    Newer,
    /// The bytes are invalid.
    #[error("it is damaged or truncated")]
    Damaged,
}

/// Serializes a value in the page's binary format, after a header with the magic bytes and the format version.
#[must_use]
pub fn pack(value: &impl Serialize) -> Vec<u8> {
    let [a, b, c] = MAGIC;
    packing::pack(value, vec![a, b, c, PACKED_FORMAT])
}

/// Whether bytes begin with the header of packed data. No text does, because the version is a control character.
#[doc(hidden)]
#[must_use]
pub fn is_packed(bytes: &[u8]) -> bool {
    let format = bytes.strip_prefix(&MAGIC).and_then(<[u8]>::first);
    format.is_some_and(|format| format.is_ascii_control() && !format.is_ascii_whitespace())
}

/// Unpacks a value of the type that was packed.
///
/// # Errors
/// When the bytes do not hold such a value.
pub fn unpack<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, PackedError> {
    let (format, body) = bytes.strip_prefix(&MAGIC).and_then(<[u8]>::split_first).ok_or(PackedError::Foreign)?;
    let unpacked = match format {
        1 => packing::unpack_v1(body),
        &PACKED_FORMAT => packing::unpack(body),
        _ => return Err(PackedError::Format(*format)),
    };
    match unpacked {
        Ok((value, [])) => Ok(value),
        Err(UnpackError::Newer) => Err(PackedError::Newer),
        Ok(_) | Err(UnpackError::Damaged) => Err(PackedError::Damaged),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn packing_round_trips() {
        let value = (7_u32, "seven".to_owned(), vec![None, Some(-7_i64)]);
        assert_eq!(unpack(&pack(&value)).as_ref(), Ok(&value));
        let first = [&b"NSP\x01"[..], &postcard::to_vec(&value).expect("a vector takes all bytes")].concat();
        assert_eq!(unpack(&first), Ok(value), "format 1");
    }

    #[test]
    fn each_kind_of_bad_input_has_its_own_error() {
        let bytes = pack(&(7_u32, 8_u32));
        let read = unpack::<(u32, u32)>;
        assert_eq!(read(b"<!doctype html>"), Err(PackedError::Foreign));
        assert_eq!(read(b"NSP"), Err(PackedError::Foreign));
        assert_eq!(read(&[b"NSP".as_slice(), &[9], &bytes[4..]].concat()), Err(PackedError::Format(9)));
        assert_eq!(read(&bytes[..bytes.len() - 1]), Err(PackedError::Damaged));
        assert_eq!(read(&[bytes.as_slice(), &[0]].concat()), Err(PackedError::Damaged));
    }
}
