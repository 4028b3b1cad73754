//! Converts the bytes of a text file to UTF-8, from the encodings in which editors save it.

/// What is wrong with a text file, and in which line.
pub struct EncodingError {
    pub line: usize,
    pub what: &'static str,
}

/// Converts to UTF-8 without a byte order mark. Windows editors also save UTF-16, with or without a mark. Bytes in any
/// other encoding are returned unchanged, and the parser reports the error.
pub fn to_utf8(bytes: Vec<u8>) -> Result<Vec<u8>, EncodingError> {
    let mut text = match &*bytes {
        [0xff, 0xfe, 0, 0, ..] | [0, 0, 0xfe, 0xff, ..] => {
            return Err(EncodingError { line: 1, what: "this is UTF-32: save it as UTF-8" });
        }
        [0xef, 0xbb, 0xbf, rest @ ..] => rest.to_vec(),
        [0xff, 0xfe, rest @ ..] => decode_utf16(rest, u16::from_le_bytes)?,
        [0xfe, 0xff, rest @ ..] => decode_utf16(rest, u16::from_be_bytes)?,
        // Without a byte order mark, the zero bytes beside the first letters reveal UTF-16.
        [1..=0xff, 0, 1..=0xff, 0, ..] => decode_utf16(&bytes, u16::from_le_bytes)?,
        [0, 1..=0xff, 0, 1..=0xff, ..] => decode_utf16(&bytes, u16::from_be_bytes)?,
        _ => bytes,
    };
    // Line ends of the classic Mac OS.
    if !text.contains(&b'\n') {
        text.iter_mut().filter(|byte| **byte == b'\r').for_each(|byte| *byte = b'\n');
    }
    Ok(text)
}

/// Converts UTF-16 to UTF-8. `unit` reads a code unit in the file's byte order.
fn decode_utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<Vec<u8>, EncodingError> {
    let (pairs, rest) = bytes.as_chunks();
    let mut text = String::with_capacity(pairs.len());
    let after = |text: &str, what| EncodingError { line: text.matches('\n').count() + 1, what };
    for letter in char::decode_utf16(pairs.iter().map(|pair| unit(*pair))) {
        match letter {
            Ok(letter) => text.push(letter),
            Err(_) => return Err(after(&text, "incomplete UTF-16 character: the file is damaged; save it as UTF-8")),
        }
    }
    if rest.is_empty() {
        Ok(text.into_bytes())
    } else {
        Err(after(&text, "the file is cut off in the middle of a character"))
    }
}
