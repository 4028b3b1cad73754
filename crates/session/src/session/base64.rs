//! URL-safe base64 (RFC 4648, section 5) without padding. Each byte sequence has exactly one text: decoded bytes encode to the
//! same letters.

const ALPHABET: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/// Encodes three bytes as four letters, and a rest of one or two bytes as two or three.
pub fn encode(bytes: &[u8]) -> String {
    let mut text = String::with_capacity(bytes.len().div_ceil(3) * 4);
    for group in bytes.chunks(3) {
        let bits = group.iter().enumerate().fold(0_u32, |bits, (at, byte)| bits | u32::from(*byte) << (16 - 8 * at));
        for letter in 0..=group.len() {
            text.push(ALPHABET[(bits >> (18 - 6 * letter) & 63) as usize] as char);
        }
    }
    text
}

/// Decodes a text. `None` if a letter is invalid or missing, or if the last one has unused bits that are set.
pub fn decode(text: &str) -> Option<Vec<u8>> {
    let mut bytes = Vec::with_capacity(text.len() / 4 * 3 + 2);
    for group in text.as_bytes().chunks(4) {
        let mut bits = 0_u32;
        for (at, letter) in group.iter().enumerate() {
            bits |= u32::from(decode_char(*letter)?) << (18 - 6 * at);
        }
        let whole = group.len().checked_sub(1).filter(|whole| *whole > 0)?;
        let [_, high, middle, low] = bits.to_be_bytes();
        if bits & (0x00FF_FFFF >> (8 * whole)) != 0 {
            return None;
        }
        bytes.extend_from_slice(&[high, middle, low][..whole]);
    }
    Some(bytes)
}

pub fn is_in_alphabet(letter: char) -> bool {
    u8::try_from(letter).is_ok_and(|letter| decode_char(letter).is_some())
}

fn decode_char(letter: u8) -> Option<u8> {
    match letter {
        b'A'..=b'Z' => Some(letter - b'A'),
        b'a'..=b'z' => Some(letter - b'a' + 26),
        b'0'..=b'9' => Some(letter - b'0' + 52),
        b'-' => Some(62),
        b'_' => Some(63),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_examples_of_the_standard() {
        let examples = ["", "Zg", "Zm8", "Zm9v", "Zm9vYg", "Zm9vYmE", "Zm9vYmFy"];
        for (length, text) in examples.into_iter().enumerate() {
            let bytes = &b"foobar"[..length];
            assert_eq!(encode(bytes), text);
            assert_eq!(decode(text).as_deref(), Some(bytes));
        }
        assert_eq!(encode(&[0xFB, 0xFF, 0xBF]), "-_-_");
    }

    #[test]
    fn only_canonical_encodings_decode() {
        for first in 0..=u8::MAX {
            for text in [vec![first], vec![b'Z', first], vec![b'Z', b'm', first], vec![b'Z', b'm', b'9', first]] {
                let Ok(text) = String::from_utf8(text) else { continue };
                if let Some(bytes) = decode(&text) {
                    assert_eq!(encode(&bytes), text);
                }
            }
        }
        for bad in ["Z", "Zh", "Zm9", "Zm9v=", "Zm9v Zg", "Zm+v", "Zm9vZ"] {
            assert_eq!(decode(bad), None, "{bad}");
        }
    }
}
