//! Draws nothing.

use leptos::prelude::*;

#[component]
pub(super) fn MergedShapes() -> impl IntoView {}
