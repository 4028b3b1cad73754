//! Links lit by messages that were too fast to be seen. The lights are drawn under the nodes, and change only when
//! a link lights up or goes out: one that stays lit is drawn once.

use leptos::prelude::*;
use netsplit_view::layout::Layout;
use netsplit_view::messages_in_flight::Streak;
use netsplit_view::stage::LinkState;

use super::placing::Placing;
use crate::ui::lab::use_lab;

/// The lights, from the weakest to the strongest: of heartbeats, fading and steady, and of other messages likewise.
const LOOKS: [(&str, bool, bool); 4] =
    [("light out", false, true), ("light", false, false), ("light mail out", true, true), ("light mail", true, false)];

#[component]
pub(super) fn Lights() -> impl IntoView {
    let (lab, placing) = (use_lab(), expect_context::<Placing>());
    // What has just passed a link says nothing once that is cut.
    let cut = Memo::new(move |_| {
        let frame = lab.frame.read();
        let cut = frame.links.iter().filter(|link| link.state == LinkState::Cut);
        cut.map(|link| (link.from, link.to)).collect::<Vec<_>>()
    });
    let light = move |(class, is_foreground, fades): (&'static str, bool, bool)| {
        let path = move || {
            let (layout, lights) = (placing.layout.read(), lab.lights.read());
            let cut = cut.read();
            let is_cut =
                |light: &Streak| cut.contains(&(light.from, light.to)) || cut.contains(&(light.to, light.from));
            let alike = lights.iter().filter(|light| (light.is_foreground, light.fades) == (is_foreground, fades));
            let alike = alike.filter(|light| !is_cut(light));
            alike.filter_map(|light| line(&layout, light)).collect::<String>()
        };
        view! { <path class=class d=path></path> }
    };
    view! { <g aria-hidden="true">{LOOKS.map(light).collect_view()}</g> }
}

/// The wire that a light lies on, as SVG path data.
fn line(layout: &Layout, light: &Streak) -> Option<String> {
    match light.from.client().or(light.to.client()) {
        Some(client) => Some(layout.wire(client, light.from.node().or(light.to.node())?)?.path()),
        None => Some(layout.link(light.from.node()?, light.to.node()?)?.path()),
    }
}
