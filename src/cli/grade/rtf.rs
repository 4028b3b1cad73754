//! Extracts the text of an RTF document, which is what TextEdit and WordPad save by default.

use encoding_rs::{Encoding, WINDOWS_1252};

/// Groups that hold something other than the document's text.
const HIDDEN: [&str; 11] = [
    "fonttbl",
    "colortbl",
    "stylesheet",
    "info",
    "pict",
    "object",
    "header",
    "footer",
    "footnote",
    "listtext",
    "pntext",
];

/// The state that a group inherits, and that its closing brace restores.
#[derive(Clone, Copy)]
struct Group {
    is_hidden: bool,
    /// How many characters after a Unicode character stand in for it, for readers without Unicode.
    fallback_length: u8,
}

/// The state of the RTF parser: the current group, the code page and the text extracted so far.
struct Reader {
    group: Group,
    encoding: &'static Encoding,
    /// The text so far. RTF gives Unicode characters as UTF-16 code units.
    units: Vec<u16>,
    /// Text in the document's code page that follows `units`.
    bytes: Vec<u8>,
    /// How many fallback characters are still to be skipped.
    to_skip: u8,
}

/// The document's text, with a line break after each paragraph. A damaged document gives what can be read of it.
pub(super) fn text(mut rest: &[u8]) -> String {
    let group = Group { is_hidden: false, fallback_length: 1 };
    let mut reader = Reader { group, encoding: WINDOWS_1252, units: Vec::new(), bytes: Vec::new(), to_skip: 0 };
    let mut outer = Vec::new();
    while let Some(byte) = rest.split_off_first() {
        match byte {
            b'{' => outer.push(reader.group),
            b'}' => (reader.group, reader.to_skip) = (outer.pop().unwrap_or(group), 0),
            b'\\' => reader.read_control(&mut rest),
            b'\r' | b'\n' => {}
            _ => reader.add_byte(*byte),
        }
    }
    reader.flush();
    String::from_utf16_lossy(&reader.units)
}

/// Removes and returns the bytes at the start of `rest` that are ASCII of some kind.
fn take_while<'a>(rest: &mut &'a [u8], is_wanted: fn(&u8) -> bool) -> &'a str {
    let (taken, left) = rest.split_at(rest.iter().take_while(|byte| is_wanted(byte)).count());
    *rest = left;
    str::from_utf8(taken).unwrap_or_default()
}

impl Reader {
    /// Reads what follows a backslash: a word with an optional number, or a single symbol.
    fn read_control(&mut self, rest: &mut &[u8]) {
        let word = take_while(rest, u8::is_ascii_alphabetic);
        if word.is_empty() {
            return self.read_symbol(rest);
        }
        let is_negative = rest.starts_with(b"-") && rest.get(1).is_some_and(u8::is_ascii_digit);
        *rest = &rest[usize::from(is_negative)..];
        let number = take_while(rest, u8::is_ascii_digit).parse::<u16>().unwrap_or(0);
        *rest = rest.strip_prefix(b" ").unwrap_or(rest);
        match word {
            "par" | "line" | "row" | "cell" | "page" | "sect" => self.add_byte(b'\n'),
            "tab" => self.add_byte(b'\t'),
            "lquote" | "rquote" => self.add_byte(b'\''),
            "ldblquote" | "rdblquote" => self.add_byte(b'"'),
            "endash" | "emdash" => self.add_byte(b'-'),
            "uc" => self.group.fallback_length = u8::try_from(number).unwrap_or(1),
            "u" if !self.group.is_hidden => {
                self.flush();
                self.units.push(if is_negative { number.wrapping_neg() } else { number });
                self.to_skip = self.group.fallback_length;
            }
            "ansicpg" => self.encoding = code_page(number),
            _ => self.group.is_hidden |= HIDDEN.contains(&word),
        }
    }

    /// Consumes and applies the control symbol after a backslash, such as a hex-encoded byte or an escaped brace.
    fn read_symbol(&mut self, rest: &mut &[u8]) {
        match rest.split_off_first() {
            Some(b'\'') => {
                let digits = rest.split_off(..2).and_then(|digits| str::from_utf8(digits).ok());
                self.add_byte(digits.and_then(|digits| u8::from_str_radix(digits, 16).ok()).unwrap_or(b'?'));
            }
            Some(b'*') => self.group.is_hidden = true,
            Some(b'\r' | b'\n') => self.add_byte(b'\n'),
            Some(b'~') => self.add_byte(b' '),
            Some(b'_') => self.add_byte(b'-'),
            Some(byte @ (b'\\' | b'{' | b'}')) => self.add_byte(*byte),
            _ => {}
        }
    }

    /// Appends a byte of text, unless it is a fallback character to skip or is in a hidden group.
    fn add_byte(&mut self, byte: u8) {
        if self.to_skip > 0 {
            self.to_skip -= 1;
        } else if !self.group.is_hidden {
            self.bytes.push(byte);
        }
    }

    /// Decodes the pending bytes from the document's code page, and appends them to `units`.
    fn flush(&mut self) {
        self.units.extend(self.encoding.decode_without_bom_handling(&self.bytes).0.encode_utf16());
        self.bytes.clear();
    }
}

/// The encoding with this Windows code page number.
fn code_page(number: u16) -> &'static Encoding {
    match number {
        932 => encoding_rs::SHIFT_JIS,
        936 => encoding_rs::GBK,
        949 => encoding_rs::EUC_KR,
        950 => encoding_rs::BIG5,
        _ => Encoding::for_label(format!("windows-{number}").as_bytes()).unwrap_or(WINDOWS_1252),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn characters_are_decoded_and_formatting_is_dropped() {
        for (document, expected) in [
            (r"{\rtf1{\fonttbl{\f0 Arial;}}{\*\generator X;}\f0\fs24 a\par b}", "a\nb"),
            (r"{\rtf1 Zo\'eb \{\\\} x\_y}", "Zoë {\\} x-y"),
            (r"{\rtf1\ansicpg1251 \'df\'ed}", "Ян"),
            (r"{\rtf1 \u321\'3fu{\uc0\u26446 }\u-10179?\u-8704?!}", "Łu李😀!"),
            ("{\\rtf1 a\\\nb\r\nc}}} d\\'e", "a\nbc d?e"),
        ] {
            assert_eq!(text(document.as_bytes()), expected, "{document}");
        }
    }
}
