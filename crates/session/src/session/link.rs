//! Share links: a run record in the fragment of a URL, as `s=1.` and base64url. Owns the text around a record and the checksum
//! that shows whether it is complete; [`RunRecord`] knows what the record holds. Old links always decode.

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD as BASE64;
use percent_encoding::percent_decode_str;
use xxhash_rust::xxh64::xxh64;

use super::record::{RecordError, RunRecord};

/// The longest link, in characters of the fragment: too many programs that pass links on cut off longer ones.
pub const LINK_MAX: usize = 8_000;

/// The key that precedes the encoded run among the key-value pairs of a share link's URL fragment.
const KEY: &str = "s=";

/// The version of the link format, which stands before the dot.
const VERSION: &str = "1";

/// The length of the checksum after the record, in bytes.
const CHECKSUM_LEN: usize = 4;

/// The longest text that is decoded: no record takes more characters.
const TEXT_MAX: usize = 1_400_000;

/// The prefixes of every encoded run, starting at the version, for record formats 1 and 2. They identify a link that
/// has lost its key.
const PREFIXES: [&str; 2] = ["1.AQ", "1.Ag"];

/// A run that is too long for a link. It can be saved as a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the run is too long for a link: {length} characters, but the limit is {LINK_MAX}; save it as a file instead")]
pub struct TooLong {
    /// The length of the link, in characters.
    pub length: usize,
}

/// Why an address does not lead to a run.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LinkError {
    /// It has no record: it is an ordinary address.
    #[error("this URL doesn't contain a run")]
    NoRun,
    /// There is something in place of the record, but no version before it.
    #[error("this is not a Netsplit link: the version number is missing")]
    NotOurs,
    /// Written by a newer program.
    #[error(
        "this link uses version {0}, but this page only supports versions up to {VERSION}: reload the page to update it"
    )]
    Newer(u32),
    /// The text is damaged or cut short.
    #[error("this link is damaged or truncated: copy the whole link again")]
    Damaged,
    /// It is longer than any record.
    #[error("this link has {0} characters, which is too long to be a run")]
    TooLong(usize),
    /// The text is complete, but its record cannot be read.
    #[error("the run in this link cannot be read: {0}")]
    Record(#[from] RecordError),
}

/// The fragment of a link to a run, without the `#`.
///
/// # Errors
/// When the run is too long for a link.
pub fn encode(record: &RunRecord) -> Result<String, TooLong> {
    let text = encode_whole(record);
    if text.len() > LINK_MAX { Err(TooLong { length: text.len() }) } else { Ok(text) }
}

/// Encodes a run like [`encode`], but without a length limit, for files.
#[must_use]
pub fn encode_whole(record: &RunRecord) -> String {
    let mut bytes = record.encode();
    bytes.extend(checksum(&bytes));
    format!("{KEY}{VERSION}.{}", BASE64.encode(&bytes))
}

/// Reads the run from a file, a URL, or a URL's fragment with or without the `#`. Tolerates what chat and mail programs add
/// around a link or inside it. Ignores other key-value pairs.
///
/// # Errors
/// When there is no run, or the text is incomplete, or this version cannot read it.
pub fn decode(text: &str) -> Result<RunRecord, LinkError> {
    let text = unescaped(text);
    let run = find_run(&text).ok_or(LinkError::NoRun)?;
    if run.len() > TEXT_MAX {
        return Err(LinkError::TooLong(run.len()));
    }
    let (version, letters) = run.split_once('.').ok_or(LinkError::NotOurs)?;
    let version: String = version.chars().filter(char::is_ascii_graphic).collect();
    // Quoted-printable mail encodes `=` as `=3D`.
    let version = version.strip_prefix("3D").unwrap_or(&version);
    if version != VERSION {
        let newer = version.parse::<u32>().ok().filter(|_| !version.starts_with(['0', '+']));
        return Err(newer.map_or(LinkError::NotOurs, LinkError::Newer));
    }
    // Drop line breaks, quotation marks, brackets and invisible characters: programs that passed the link on have inserted them.
    let letters: String = letters.split('&').take(1).flat_map(str::chars).filter(|&it| is_base64(it)).collect();
    if let Ok(bytes) = BASE64.decode(&letters)
        && let Some((record, stored_checksum)) = bytes.split_last_chunk::<CHECKSUM_LEN>()
        && *stored_checksum == checksum(record)
    {
        return Ok(RunRecord::decode(record)?);
    }
    decode_with_trailing_text(&letters).ok_or(LinkError::Damaged)
}

/// Whether a character is in the URL-safe alphabet of base64, in which links and homework are written.
#[must_use]
pub fn is_base64(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || matches!(letter, '-' | '_')
}

/// The query and the fragment of a URL, even if a program has encoded the `#` before a run as `%23`, or `&` as an HTML entity.
#[must_use]
pub fn query_and_fragment(search: &str, fragment: String) -> (String, String) {
    let search = search.replace("&amp;", "&");
    let encoded = search.rsplit_once("%23").map(|(search, rest)| (search.to_owned(), format!("#{rest}")));
    // Without a run after it, it belongs to a value, such as the name of a frame.
    let encoded = encoded.filter(|(_, rest)| fragment.is_empty() && find_run(rest).is_some());
    encoded.unwrap_or((search, fragment))
}

/// A name from a URL, without the quotation marks, brackets and punctuation that chat programs include in a link.
#[must_use]
pub fn trim_punctuation(name: &str) -> &str {
    let bare = name.trim_matches(|letter: char| !letter.is_ascii_alphanumeric());
    // `*` stands for all scenarios.
    if bare.is_empty() { name } else { bare }
}

/// Decodes percent-encoding, even if it was applied twice. Removes the zero bytes of a file that an editor has saved as UTF-16.
#[doc(hidden)]
#[must_use]
pub fn unescaped(text: &str) -> String {
    let once = percent_decode_str(text).decode_utf8_lossy();
    percent_decode_str(&once).decode_utf8_lossy().replace('\0', "")
}

/// Finds the text of the run: after the key, or without it by its beginning. The key must not end a longer word. It may be a
/// capital letter, since phones capitalise the start of a line.
fn find_run(text: &str) -> Option<&str> {
    let is_in_word = |letter: char| letter.is_alphanumeric() || matches!(letter, '-' | '_');
    let keyed = text.match_indices(['s', 'S']).find_map(|(at, _)| {
        let after = text[at + 1..].strip_prefix('=')?;
        (!text[..at].ends_with(is_in_word)).then_some(after)
    });
    let keyless = || PREFIXES.iter().find_map(|begin| text.find(begin)).map(|at| &text[at..]);
    // A text that ends within the key is a link that was cut short, not another address.
    keyed.or_else(keyless).or_else(|| text.strip_prefix("#s").filter(|rest| rest.is_empty()))
}

/// Decodes a run that is followed by other text. A word after the link uses the same alphabet, and so does the `_` that
/// chat programs use for italics, so only the record itself shows where it ends.
fn decode_with_trailing_text(letters: &str) -> Option<RunRecord> {
    let missing = letters.len().next_multiple_of(4) - letters.len();
    let bytes = BASE64.decode(format!("{letters}{}", &"AAA"[..missing])).ok()?;
    let (record, rest) = RunRecord::decode_start(&bytes).ok()?;
    let (own, stored_checksum) = (&bytes[..bytes.len() - rest.len()], rest.first_chunk::<CHECKSUM_LEN>()?);
    let is_whole =
        *stored_checksum == checksum(own) && letters.starts_with(&BASE64.encode(&bytes[..own.len() + CHECKSUM_LEN]));
    is_whole.then_some(record)
}

/// The checksum of a record: the low half of its XXH64 hash, lowest byte first.
#[must_use]
pub fn checksum(record: &[u8]) -> [u8; CHECKSUM_LEN] {
    (xxh64(record, 0) as u32).to_le_bytes()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::ScenarioRef;
    use netsplit_sim::base::Moment;

    fn record(id: &str) -> RunRecord {
        RunRecord {
            engine: "0.1.0".to_owned(),
            scenario: ScenarioRef::Named(id.to_owned()),
            seed: 7,
            commands: Vec::new(),
            at: Moment::default(),
            applied: 0,
            hash: 0xFEED,
            stores: Vec::new(),
        }
    }

    fn text() -> String {
        encode(&record("minority-cut")).expect("it is a short run")
    }

    #[test]
    fn a_link_decodes_despite_surrounding_text() {
        let text = text();
        for fragment in [
            text.clone(),
            format!("#{text}"),
            format!("#step=3&{text}&view=log&lesson=x"),
            format!("#step=3&amp;{text}&amp;view=log"),
            format!("#{text}."),
            format!("{text})."),
            format!("\u{201c}{text}\u{201d}"),
            format!("\u{ab}{text}\u{bb}"),
            format!("\u{300c}{text}\u{300d}\u{3002}"),
            format!("<{text}>"),
            format!("*{text}*"),
            format!("#{text}_"),
            format!("{text} shows it, s=2 does not"),
            format!("Look: https://example.org/lab/?lesson=cart#{text} - all is said there"),
            text.replacen("s=", "S=", 1),
            text.replacen("s=", "", 1),
        ] {
            assert_eq!(decode(&fragment), Ok(record("minority-cut")), "{fragment}");
        }
    }

    #[test]
    fn a_link_decodes_despite_inserted_characters() {
        let text = text();
        let (start, end) = text.split_at(text.len() / 2);
        let spaced = |with: &str| text.replace('=', &format!("={with}")).replace('.', &format!(".{with}"));
        for fragment in [
            format!("{start}\r\n  {end} "),
            format!("{start}\r\n> {end}"),
            format!("{start}=\r\n{end}").replacen("s=", "s=3D", 1),
            format!("{start}\u{ad}{end}\u{200b}"),
            spaced("\u{200b}"),
            spaced("\u{2060}\u{feff}"),
            spaced("\n"),
        ] {
            let browser = percent_encoding::utf8_percent_encode(&fragment, percent_encoding::NON_ALPHANUMERIC);
            let browser = browser.to_string();
            for fragment in [browser.replace('%', "%25"), browser, fragment] {
                assert_eq!(decode(&fragment), Ok(record("minority-cut")), "{fragment}");
            }
        }
    }

    #[test]
    fn each_kind_of_non_link_has_its_own_error() {
        for fragment in ["", "#", "#step=3", "#lab", "#x&ss=1.A", "#class=1.AAAA"] {
            assert_eq!(decode(fragment), Err(LinkError::NoRun), "{fragment}");
        }
        for fragment in ["#s", "#s=", "#s=hello", "#s=.AAAA", "#s=x.AAAA", "#s=0.AAAA", "#s=+2.A", "#s=99999999999.A"] {
            assert_eq!(decode(fragment), Err(LinkError::NotOurs), "{fragment}");
        }
        assert_eq!(decode("#s=2.AAAA&lesson=x"), Err(LinkError::Newer(2)));
    }

    #[test]
    fn corruption_is_detected() {
        let text = text();
        for fragment in
            ["s=1.", "s=1.A", "s=1.AAAA", "s=1.A+/A", "s=1.é", &text[..text.len() - 1], &text[..40], &text[2..40]]
        {
            assert_eq!(decode(fragment), Err(LinkError::Damaged), "{fragment}");
        }
        // Some chat programs leave out the middle of a long link.
        assert_eq!(decode(&format!("{}\u{2026}{}", &text[..20], &text[30..])), Err(LinkError::Damaged));
        let long = format!("s=1.{}", "A".repeat(TEXT_MAX));
        assert_eq!(decode(&long), Err(LinkError::TooLong(TEXT_MAX + 2)));
    }

    #[test]
    fn a_whole_link_to_a_record_that_cannot_be_read_says_so() {
        let mut bytes = vec![9, 1, 2, 3];
        bytes.extend(checksum(&bytes));
        let fragment = format!("#s=1.{}", BASE64.encode(&bytes));
        assert_eq!(decode(&fragment), Err(LinkError::Record(RecordError::Newer(9))));
    }

    #[test]
    fn a_link_has_a_limit() {
        let long = encode(&record(&"x".repeat(5_990)));
        assert!(long.is_err_and(|error| error.length > LINK_MAX && error.length < LINK_MAX + 100));
        let fits = encode(&record(&"x".repeat(5_900))).expect("it is just short enough");
        assert!(fits.len() <= LINK_MAX);
    }

    #[test]
    fn a_file_has_no_limit_and_may_hold_a_whole_url() {
        let long = record(&"x".repeat(200_000));
        let text = encode_whole(&long);
        assert_eq!(decode(&text).as_ref(), Ok(&long));
        let wide: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
        assert_eq!(decode(&String::from_utf8_lossy(&[&[0xFF, 0xFE], &*wide].concat())).as_ref(), Ok(&long));
        assert_eq!(decode(&format!("https://example.org/lab/?lesson=cart#{text}\n")), Ok(long));
    }

    #[test]
    fn a_url_is_parsed_after_chat_programs_mangle_it() {
        let whole = || ("?lesson=the-cut&step=2".to_owned(), "#s=1.AQ".to_owned());
        assert_eq!(query_and_fragment("?lesson=the-cut&step=2", "#s=1.AQ".to_owned()), whole());
        assert_eq!(query_and_fragment("?lesson=the-cut&amp;step=2%23s=1.AQ", String::new()), whole());
        let named = "?id=%23first&lesson=the-cut";
        assert_eq!(query_and_fragment(named, String::new()), (named.to_owned(), String::new()));
        for name in ["the-cut", "the-cut.", "\u{201c}the-cut\u{201d}", "the-cut)\u{200b}", " the-cut>"] {
            assert_eq!(trim_punctuation(name), "the-cut");
        }
        assert_eq!((trim_punctuation("*"), trim_punctuation("")), ("*", ""));
    }
}
