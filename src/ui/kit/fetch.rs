//! Fetching the page's own data: packed files beside it.

use js_sys::Uint8Array;
use leptos::prelude::window;
use netsplit_session::lesson::packed;
use serde::de::DeserializeOwned;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::Response;

/// Why a file could not be fetched, in words for the user.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum FetchError {
    /// No response at all.
    #[error("{file} could not be loaded: the server did not answer")]
    NoResponse { file: String },
    /// A response with an error status.
    #[error("{file} could not be loaded: the server answered {status}")]
    Status { file: String, status: u16 },
    /// The file, but with content that this version of the page cannot read.
    #[error("{file} cannot be read by this version of the page: {reason}")]
    Content { file: String, reason: String },
}

/// Fetches a file in the project's packed binary format, and deserializes it.
pub(crate) async fn packed<T: DeserializeOwned>(file: &str) -> Result<T, FetchError> {
    let bytes = bytes(file).await?;
    packed::unpack(&bytes).map_err(|error| FetchError::Content { file: file.to_owned(), reason: error.to_string() })
}

/// Fetches a text.
pub(crate) async fn text(file: &str) -> Result<String, FetchError> {
    Ok(String::from_utf8_lossy(&bytes(file).await?).into_owned())
}

/// Fetches the contents of the URL `file`, and fails on an error status.
pub(crate) async fn bytes(file: &str) -> Result<Vec<u8>, FetchError> {
    let no_answer = |_: JsValue| FetchError::NoResponse { file: file.to_owned() };
    let response = JsFuture::from(window().fetch_with_str(file)).await.map_err(no_answer)?;
    let response: Response = response.dyn_into().map_err(no_answer)?;
    if !response.ok() {
        return Err(FetchError::Status { file: file.to_owned(), status: response.status() });
    }
    let buffer = JsFuture::from(response.array_buffer().map_err(no_answer)?).await.map_err(no_answer)?;
    Ok(Uint8Array::new(&buffer).to_vec())
}
