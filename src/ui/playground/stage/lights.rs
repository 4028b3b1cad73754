//! Links lit by messages that were too fast to be seen. The lights are drawn under the nodes, and change only when
//! a link lights up or goes out: one that stays lit is drawn once.

use leptos::prelude::*;
use netsplit_view::layout::Layout;
use netsplit_view::stage::LinkState;
use netsplit_view::stage::messages_in_flight::Streak;

use super::layout_state::LayoutState;
use crate::ui::playground::run_state::use_run_state;

/// The CSS class for each kind of highlight on a link that carried a message too fast to see, weakest first, with
/// whether it is for messages other than heartbeats and whether it is fading.
const LIGHT_STYLES: [(&str, bool, bool); 4] =
    [("light out", false, true), ("light", false, false), ("light mail out", true, true), ("light mail", true, false)];

/// Highlights the links that have just carried messages too fast to be seen.
#[component]
pub(super) fn LinkLights() -> impl IntoView {
    let (run_state, placing) = (use_run_state(), expect_context::<LayoutState>());
    // Don't light a link that has just been cut.
    let cut = Memo::new(move |_| {
        let frame = run_state.frame.read();
        let cut = frame.links.iter().filter(|link| link.state == LinkState::Cut);
        cut.map(|link| (link.from, link.to)).collect::<Vec<_>>()
    });
    let light = move |(class, is_foreground, fades): (&'static str, bool, bool)| {
        let path = move || {
            let (layout, lights) = (placing.layout.read(), run_state.lights.read());
            let cut = cut.read();
            let is_cut =
                |light: &Streak| cut.contains(&(light.from, light.to)) || cut.contains(&(light.to, light.from));
            let alike = lights.iter().filter(|light| (light.is_foreground, light.is_fading) == (is_foreground, fades));
            let alike = alike.filter(|light| !is_cut(light));
            alike.filter_map(|light| light_path(&layout, light)).collect::<String>()
        };
        view! { <path class=class d=path></path> }
    };
    view! { <g aria-hidden="true">{LIGHT_STYLES.map(light).collect_view()}</g> }
}

/// The SVG path data of the link to highlight for a message that was too fast to be seen.
fn light_path(layout: &Layout, light: &Streak) -> Option<String> {
    match light.from.client().or(light.to.client()) {
        Some(client) => Some(layout.client_curve(client, light.from.node().or(light.to.node())?)?.path()),
        None => Some(layout.link(light.from.node()?, light.to.node()?)?.path()),
    }
}
