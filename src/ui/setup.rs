//! The CP | AP | PACELC switch and the Setup tab.

use leptos::prelude::*;

#[component]
pub(crate) fn ModeSwitch(#[prop(optional)] is_compact: bool) -> impl IntoView {
    let _ = is_compact;
}

#[component]
pub(crate) fn SetupTab() -> impl IntoView {}
