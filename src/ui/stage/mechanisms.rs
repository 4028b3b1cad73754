//! The mechanisms that are drawn above the stage.

use leptos::prelude::*;

#[component]
pub(crate) fn Mechanisms() -> impl IntoView {}
