//! Decodes the bytes of a history to text, or says what else the file is.

use super::Bad;
use crate::encoding::{Damaged, utf8};

pub(super) fn text(bytes: Vec<u8>) -> Result<String, Bad> {
    let bytes = utf8(bytes).map_err(|Damaged { line, what }| Bad::at(line, what))?;
    String::from_utf8(bytes).map_err(|error| not_utf8(error.as_bytes(), error.utf8_error().valid_up_to()))
}

/// How packed files begin, and what unpacks them.
const PACKED: [(&[u8], &str); 5] = [
    (&[0x1f, 0x8b], "gunzip -c"),
    (b"PK\x03\x04", "unzip -p"),
    (b"BZh", "bunzip2 -c"),
    (&[0xfd, b'7', b'z', b'X', b'Z'], "unxz -c"),
    (&[0x28, 0xb5, 0x2f, 0xfd], "unzstd -c"),
];

fn not_utf8(bytes: &[u8], valid: usize) -> Bad {
    let before = String::from_utf8_lossy(&bytes[..valid]);
    if bytes.starts_with(b"JEPSEN") {
        return Bad::at(1, "this is Jepsen's own binary file: check the history.edn beside it");
    }
    if let Some((_, how)) = PACKED.iter().find(|(begin, _)| bytes.starts_with(begin)) {
        return Bad::at(1, &format!("this file is packed: unpack it first, as in `{how} FILE | netsplit check - ...`"));
    }
    if bytes.iter().take(4_096).any(|byte| *byte == 0) {
        return Bad::at(1, "this is no text: a history is JSON, EDN, or lines as in Jepsen's history.txt");
    }
    let byte = bytes.get(valid).copied().unwrap_or_default();
    Bad::after(&before, &format!("the byte {byte:#04x} is not UTF-8: save the file as UTF-8"))
}
