//! The legend under the stage.

use leptos::prelude::*;

#[component]
pub(crate) fn Legend() -> impl IntoView {}
