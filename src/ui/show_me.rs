//! The Show me buttons.

use leptos::prelude::*;

#[component]
pub(crate) fn ShowMe() -> impl IntoView {}
