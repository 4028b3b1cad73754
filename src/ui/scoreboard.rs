//! The live scoreboard.

use leptos::prelude::*;

#[component]
pub(crate) fn Scoreboard() -> impl IntoView {}

#[component]
pub(crate) fn ScoreSummary() -> impl IntoView {}
