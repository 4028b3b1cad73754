//! Finds the homework in a submitted document: plain text in any common encoding, HTML, RTF, or the XML of a word
//! processor's file.

use html5gum::{Token, Tokenizer};
use netsplit_session::session::homework::{FoundHomework, HomeworkFileError, SummaryCheck};

use super::rtf;
use netsplit_histories::encoding::to_utf8;

/// The most text that is searched for homework, in bytes. Real homework has a few thousand.
const TEXT_MAX: usize = 1 << 20;

/// The elements of HTML, Word and OpenDocument that begin or end a line.
const LINE_BREAKS: &str =
    "p br div li tr td th pre blockquote title h1 h2 h3 h4 h5 h6 w:p w:br w:cr text:p text:h text:line-break";
/// The elements whose content isn't part of the text as it is shown.
const HIDDEN: &str = "style script w:deltext w:instrtext text:tracked-changes office:annotation";

/// The pieces of homework in a document; none if it is some other text.
pub(super) type Findings = Vec<Result<FoundHomework, HomeworkFileError>>;

/// Finds the homework in a file's bytes, whatever the file's name says about its format. An error says why the file
/// can't be searched.
pub(super) fn find_in_file(bytes: Vec<u8>) -> Result<Findings, String> {
    if bytes.starts_with(br"{\rtf") {
        return find_in_text(&rtf::text(&bytes));
    }
    // Word's format before 2007 is a compound file.
    if bytes.starts_with(b"%PDF") || bytes.starts_with(b"\xd0\xcf\x11\xe0") {
        return Err(UNSUPPORTED.to_owned());
    }
    let bytes = to_utf8(bytes).map_err(|error| error.what.to_owned())?;
    let text = String::from_utf8_lossy(&bytes);
    let plain = find_in_text(&text);
    let is_clean = |found: &Result<FoundHomework, _>| {
        found.as_ref().is_ok_and(|found| found.summary == SummaryCheck::Agrees && found.other_name.is_none())
    };
    // Plain text can have angle brackets too, so it is taken for markup only if that reads at least as well.
    let clean = |findings: &Result<Findings, String>| findings.iter().flatten().filter(|it| is_clean(it)).count();
    let decoded = |findings: &Result<Findings, String>| findings.iter().flatten().flatten().count();
    if !["</", "<br", "<BR", "<p>", "<P>", "&#"].iter().any(|mark| text.contains(mark)) {
        return plain;
    }
    let marked_up = find_in_markup(&text);
    Ok(if (decoded(&plain), clean(&plain)) > (decoded(&marked_up), clean(&marked_up)) { plain? } else { marked_up? })
}

/// Why a PDF, a picture or the like is not searched.
pub(super) const UNSUPPORTED: &str = "only text, HTML, RTF, DOCX, ODT and ZIP files can be read";

/// Finds the homework in HTML, or in the XML inside a DOCX or ODT file.
pub(super) fn find_in_markup(markup: &str) -> Result<Findings, String> {
    let is_among = |names: &str, name: &[u8]| names.split(' ').any(|it| it.as_bytes() == name);
    let (mut text, mut hidden_depth) = (Vec::new(), 0_usize);
    for Ok(token) in Tokenizer::new(markup) {
        match token {
            Token::StartTag(tag) if is_among(HIDDEN, &tag.name) => hidden_depth += usize::from(!tag.self_closing),
            Token::EndTag(tag) if is_among(HIDDEN, &tag.name) => hidden_depth = hidden_depth.saturating_sub(1),
            Token::StartTag(tag) if is_among(LINE_BREAKS, &tag.name) => text.push(b'\n'),
            Token::EndTag(tag) if is_among(LINE_BREAKS, &tag.name) => text.push(b'\n'),
            Token::StartTag(tag) if is_among("w:tab text:tab text:s", &tag.name) => text.push(b' '),
            Token::StartTag(tag) if is_among("w:nobreakhyphen", &tag.name) => text.push(b'-'),
            Token::String(content) if hidden_depth == 0 => text.extend_from_slice(&content),
            _ => {}
        }
    }
    find_in_text(&String::from_utf8_lossy(&text))
}

/// Finds all homework in a text, after normalizing the hyphens, spaces and line breaks that word processors substitute.
/// Fails if the text is too long.
fn find_in_text(text: &str) -> Result<Findings, String> {
    if text.len() > TEXT_MAX {
        return Err(format!("it has more than {} MB of text", TEXT_MAX >> 20));
    }
    let plain = |letter: char| match letter {
        '\u{2010}' | '\u{2011}' => '-',
        '\u{a0}' | '\u{202f}' => ' ',
        '\r' | '\u{b}' | '\u{85}' | '\u{2028}' | '\u{2029}' => '\n',
        _ => letter,
    };
    Ok(FoundHomework::all_in(&text.chars().map(plain).collect::<String>()))
}
