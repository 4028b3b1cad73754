//! Decodes a history file to text, or reports what kind of file it is instead.

use super::LineError;
use crate::encoding::{EncodingError, to_utf8};
use crate::remark::Remark;

/// Decodes a history file from UTF-8 or UTF-16, or explains why it is not text.
pub(super) fn decode_text(bytes: Vec<u8>) -> Result<String, LineError> {
    let bytes = to_utf8(bytes).map_err(|EncodingError { line, what }| LineError::at(line, what))?;
    String::from_utf8(bytes).map_err(|error| non_utf8_error(error.as_bytes(), error.utf8_error().valid_up_to()))
}

/// The magic bytes of compressed files, and the command that decompresses each.
const COMPRESSION_MAGIC: [(&[u8], &str); 5] = [
    (&[0x1f, 0x8b], "gunzip -c"),
    (b"PK\x03\x04", "unzip -p"),
    (b"BZh", "bunzip2 -c"),
    (&[0xfd, b'7', b'z', b'X', b'Z'], "unxz -c"),
    (&[0x28, 0xb5, 0x2f, 0xfd], "unzstd -c"),
];

/// Explains why a file is not UTF-8 after its first `valid` bytes: it is compressed, binary or in another encoding.
fn non_utf8_error(bytes: &[u8], valid: usize) -> LineError {
    let before = String::from_utf8_lossy(&bytes[..valid]);
    if bytes.starts_with(b"JEPSEN") {
        return LineError::at(1, "this is Jepsen's own binary file: check the history.edn beside it");
    }
    if let Some((_, how)) = COMPRESSION_MAGIC.iter().find(|(begin, _)| bytes.starts_with(begin)) {
        let example = format!(", as in `{how} FILE | netsplit check - ...`");
        return LineError {
            line: 1,
            what: Remark::from("this file is compressed: decompress it first").either(example, ""),
        };
    }
    if bytes.iter().take(4_096).any(|byte| *byte == 0) {
        return LineError::at(1, "this isn't text: a history is JSON, EDN, or lines as in Jepsen's history.txt");
    }
    let byte = bytes.get(valid).copied().unwrap_or_default();
    LineError::after(&before, &format!("the byte {byte:#04x} is not UTF-8: save the file as UTF-8"))
}
