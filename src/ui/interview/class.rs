//! The class of PACELC that follows from a design: it is a result, and no choice.

use leptos::prelude::*;
use netsplit_sim::protocol::{Otherwise, WhenCut};
use netsplit_view::databases::as_in;

use super::use_talk;
use crate::ui::url_parameters::Query;

#[component]
pub(super) fn Follows() -> impl IntoView {
    let talk = use_talk();
    let designed = Memo::new(move |_| talk.designed().filter(|id| talk.question().run(*id).has_class));
    move || {
        let scenario = talk.question().scenario(designed.get()?);
        let class = scenario.system.class(scenario.world.nodes)?;
        let when_cut = match class.when_cut {
            WhenCut::Refuse => ("C", "Consistent when cut: the smaller side cannot write."),
            WhenCut::Answer => ("A", "Available when cut: an ok may be lost later."),
        };
        let otherwise = match class.otherwise {
            Otherwise::Wait => ("C", "Consistent otherwise: a read has every confirmed write."),
            Otherwise::BeFast => ("L", "Low latency otherwise: a read may be old."),
        };
        let alike = as_in(&talk.known.read(), class, Query::read().system.as_deref()).map(|it| format!(" {it}."));
        let lines = [when_cut, otherwise].map(|(letter, means)| view! { <p><b>{letter}</b> <span>{means}</span></p> });
        let name = format!("PACELC, which adds “Else” to CAP, calls that {class}.{}", alike.unwrap_or_default());
        Some(view! { <div class="follows">{lines} <p class="quiet" title=name.clone()>{name.clone()}</p></div> })
    }
}
