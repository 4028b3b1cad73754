//! The steps that show costs in place of the stage. The module `cost` measures and draws them, so that other lessons don't
//! wait for it.

use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_session::lesson::{Lesson, LessonStep};

use super::state::LessonPlayer;
use crate::ui::pages::load_cost;
use crate::ui::playground::later::loading_view;

/// Draws the costs of a step, as far as they have been measured.
pub(crate) type DrawCosts = Arc<dyn Fn(&LessonStep) -> AnyView + Send + Sync>;

/// The costs of one lesson's cluster, once their code is there.
#[derive(Clone, Copy)]
pub(super) struct LessonCosts(RwSignal<Option<Result<DrawCosts, String>>>);

impl LessonCosts {
    /// Starts measuring, if any step shows costs.
    pub(super) fn start(lesson: &Arc<Lesson>) -> Option<Self> {
        lesson.steps.iter().find(|step| step.cost.is_some())?;
        let (started, lesson, owner) = (RwSignal::new(None), lesson.clone(), Owner::current()?);
        spawn_local(async move {
            let start = load_cost().await.map(|(_, start)| start).map_err(String::from);
            started.try_set(Some(start.and_then(|start| owner.with(|| start(&lesson)))));
        });
        Some(Self(started))
    }

    pub(super) fn view(self, step: LessonStep) -> AnyView {
        let content = move || match self.0.get() {
            None => loading_view(false),
            Some(Ok(draw)) => untrack(|| draw(&step)),
            Some(Err(why)) => {
                view! { <p class="trouble" role="alert">"The costs can’t be shown: " {why} "."</p> }.into_any()
            }
        };
        content.into_any()
    }

    /// Puts the costs in the stage's place whenever the current step has some.
    pub(super) fn cover_stage(self, player: LessonPlayer) {
        let cover = player.run_state.guided.cover;
        Effect::new(move |_| {
            let step = player.with_step(player.current_step.get(), |step| step.cost.is_some().then(|| step.clone()));
            cover.set(step.map(|step| ViewFn::from(move || self.view(step.clone()))));
        });
        on_cleanup(move || _ = cover.try_set(None));
    }
}
