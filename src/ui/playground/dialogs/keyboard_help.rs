//! The dialog with the keyboard shortcuts.

use leptos::prelude::*;

/// Each section's title, with its keys and what they do.
const SHORTCUTS: [(&str, &[(&str, &str)]); 5] = [
    (
        "Move around the stage",
        &[
            ("Tab", "onto the stage, and off it"),
            ("← ↑ → ↓", "to the nearest node in that direction"),
            ("[ ]", "through this node's links"),
            ("Home, End", "to the first or last node"),
        ],
    ),
    (
        "Cut and heal links, act on nodes",
        &[
            ("Space on a link", "cuts or heals it"),
            ("Enter or Space on a node", "opens its actions"),
            (
                "Move… in the actions",
                "arrows move the node, with Shift in small steps. Enter drops it, Esc puts it \
                                      back",
            ),
            ("the same on a map", "arrows go from region to region, with Shift anywhere"),
        ],
    ),
    (
        "Zoom, while the stage has the focus",
        &[
            ("+ and −", "zoom in on the selection, and out"),
            ("0", "show everything"),
            ("Shift and an arrow", "moves the enlarged stage"),
            ("Shift and a drag", "the same, with the mouse"),
        ],
    ),
    (
        "Playback, while the stage or the timeline has the focus",
        &[
            ("P", "plays or pauses"),
            (", and .", "one event back, one event forward"),
            ("U, Shift+U", "undo, redo"),
            ("← → on the timeline", "to the previous or next event, with Shift to a decisive one"),
            ("Home, End on the timeline", "to the beginning, and to the latest moment so far"),
        ],
    ),
    (
        "Anywhere",
        &[
            ("Esc", "closes what is open"),
            ("Ctrl+Z, Ctrl+Shift+Z", "undo, redo. In a text field they apply to its text"),
        ],
    ),
];

/// The body of the dialog that lists the keyboard shortcuts.
#[component]
pub(super) fn KeyboardHelp() -> impl IntoView {
    SHORTCUTS
        .map(|(title, keys)| {
            let rows =
                keys.iter().map(|(key, words)| view! { <dt><kbd>{*key}</kbd></dt> <dd>{*words}</dd> }).collect_view();
            view! { <h3>{title}</h3> <dl class="key-list">{rows}</dl> }
        })
        .into_iter()
        .collect_view()
}
