//! Share links: a run record in the fragment of a URL, as `s=1.` and base64url.

use netsplit_session as engine;

use crate::frozen::Frozen;
use crate::session::RunRecord;

#[doc(hidden)]
pub use crate::renamed::session_link::*;
pub use netsplit_session::session::link::{LINK_MAX, LinkError, TooLong, query_and_fragment, trim_punctuation};

/// The fragment of a link to a run, without the `#`.
///
/// # Errors
/// When the run is too long for a link.
pub fn encode(record: &RunRecord) -> Result<String, TooLong> {
    engine::session::link::encode(&record.up())
}

/// Encodes a run like `encode`, but without a length limit, for files.
#[must_use]
pub fn encode_whole(record: &RunRecord) -> String {
    engine::session::link::encode_whole(&record.up())
}

/// Reads the run from a file, a URL, or a URL's fragment with or without the `#`. Tolerates what chat and mail programs add
/// around a link or inside it. Ignores other key-value pairs.
///
/// # Errors
/// When there is no run, or the text is incomplete, or this version cannot read it.
pub fn decode(text: &str) -> Result<RunRecord, LinkError> {
    Ok(RunRecord::from_decoded(&engine::session::link::decode(text)?)?)
}
