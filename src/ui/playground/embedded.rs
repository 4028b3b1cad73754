//! What the stage and the panels need to know when they are embedded in another page or a slide.

use leptos::prelude::*;

/// Context: provided by an embedded view, and missing on Netsplit's own pages.
#[derive(Clone, Copy)]
pub(crate) struct Embedded {
    /// Whether the view shows its full controls, including the toolbar for injecting faults.
    pub(crate) has_tools: Signal<bool>,
}

/// Whether the page is embedded in another page or a slide.
pub(crate) fn is_embedded() -> bool {
    use_context::<Embedded>().is_some()
}

/// Whether the user may inject faults and send requests: always, unless an embedded view hides those controls.
pub(crate) fn has_tools() -> bool {
    use_context::<Embedded>().is_none_or(|embedded| embedded.has_tools.get())
}
