//! The page that follows a lesson's last step: the score, a row for each question, what to remember, and what to do next.

use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_guide::lessons::outline::named_button;
use netsplit_guide::lessons::results::{QuestionResult, Results, Standing, revealing_step};
use netsplit_session::lesson::Lesson;
use netsplit_session::lesson::text::plain_text;

use super::outline::Outline;
use super::panel::takeaways;
use super::prose::line;
use super::questions::correct_choice;
use super::retry::retry_address;
use super::saved_progress::{self, LessonProgress};
use super::{fetching, thumbnail};
use crate::ui::kit::header::Header;
use crate::ui::kit::icon::Icon;
use crate::ui::kit::not_found::{LESSONS, message};
use crate::ui::kit::url_parameters::Query;
use crate::ui::pages::challenges;
use crate::ui::pages::thumbnails::thumbnail_box;

/// Fetches the lesson that the address names, and shows its summary.
#[component]
pub(crate) fn SummaryPage(query: Query) -> impl IntoView {
    let fetched = RwSignal::new(None);
    spawn_local(async move { fetched.set(Some(fetching::fetch(&query.lesson.unwrap_or_default()).await)) });
    let content = move || {
        Some(match fetched.get()? {
            Ok(lesson) => untrack(|| summary(lesson)),
            Err(reason) => message("no-lesson", "Lesson not found", &reason, Some(LESSONS)),
        })
    };
    view! { <div class="frame ending"><Header /> <main>{content}</main></div> }
}

/// The progress as it is stored or, in a browser that stores nothing, as the lesson has put it in the address.
fn progress_in(lesson: &str) -> LessonProgress {
    let passed = Query::pairs().into_iter().find(|(name, _)| name == "progress");
    passed.and_then(|(_, line)| LessonProgress::parse(&line)).map_or_else(|| saved_progress::load(lesson), |it| it.1)
}

fn summary(lesson: Arc<Lesson>) -> AnyView {
    document().set_title(&format!("{}: summary – Netsplit", lesson.title));
    let progress = progress_in(&lesson.id);
    let results = Results::of(&lesson, &progress, &saved_progress::retried(&lesson.id));
    let rows = results.questions.iter().map(|it| row(&lesson, *it)).collect_view();
    view! {
        <div class="ending-head"><h1>{results.headline(progress.is_finished)}</h1> <p>{results.advice()}</p></div>
        <div class="recap" tabindex="0" role="group" aria-label="Your answers">{rows}</div>
        <div class="side-panel">{panel(lesson, progress)}</div>
    }
    .into_any()
}

/// A question with what became of it. A missed one shows its opening, and keeps its answer to itself.
fn row(lesson: &Arc<Lesson>, QuestionResult { step, standing }: QuestionResult) -> Option<AnyView> {
    let (asked, is_missed) = (&lesson.steps[step], matches!(standing, Standing::Missed { .. }));
    let question = asked.kind.question()?;
    let right = &question.choices[correct_choice(question)?];
    let sentence = |text: &[_]| format!("{}.", plain_text(text).trim_end_matches('.'));
    let outcome = match standing {
        Standing::Missed { said: Some(at) } => {
            format!("You said “{}”", sentence(&question.choices[at].text)).into_any()
        }
        Standing::Missed { said: None } => "You skipped this one.".into_any(),
        Standing::Right => view! { <b>{sentence(&right.text)}</b> " " {line(&right.why)} }.into_any(),
        Standing::Retried => view! { <b>{sentence(&right.text)}</b> " You got it right on a retry." }.into_any(),
    };
    let (class, label, address) = match is_missed {
        true => ("go", "Try again", retry_address(&lesson.id, &asked.id)),
        false => {
            ("link", "Replay", format!("?lesson={}&step={}", lesson.id, lesson.steps[revealing_step(lesson, step)].id))
        }
    };
    let (icon, tone, word) =
        if is_missed { ("cross", "tone-bad", "Missed: ") } else { ("check", "tone-ok", "Right: ") };
    Some(
        view! {
            <article class:missed=is_missed>
                {asked.cost.is_none().then(|| thumbnail_box(thumbnail::of_question(lesson.clone(), step, !is_missed)))}
                <div>
                    <small>{asked.title.clone()}</small>
                    <h2>{line(&question.text)}</h2>
                    <p class=tone><Icon name=icon /> <span><span class="unseen">{word}</span> {outcome}</span></p>
                </div>
                <a class=class href=address>{label} <span class="unseen">": " {asked.title.clone()}</span></a>
            </article>
        }
        .into_any(),
    )
}

fn panel(lesson: Arc<Lesson>, progress: LessonProgress) -> AnyView {
    let (stored, count) = (StoredValue::new(lesson.clone()), lesson.steps.len());
    let address = move |step: usize| stored.with_value(|it| format!("?lesson={}&step={}", it.id, it.steps[step].id));
    let outline = Outline {
        lesson: stored,
        current_step: RwSignal::new(count),
        progress: RwSignal::new(progress),
        open_question: Signal::stored(None),
        go_to: Callback::new(move |step| _ = window().location().set_href(&address(step))),
    };
    let next = RwSignal::new(None);
    fetching::find_next_lesson(lesson.id.clone(), next);
    let onward = Memo::new(move |_| match next.get() {
        Some(next) => (named_button(&next.title).unwrap_or("Next lesson".to_owned()), format!("?lesson={}", next.id)),
        None => ("All lessons".to_owned(), "?page=lessons".to_owned()),
    });
    let note = move || next.get().filter(|it| named_button(&it.title).is_none()).map(|it| it.title);
    view! {
        <section class="lesson" aria-label="What next">
            <div class="lesson-column" tabindex="0" role="group" aria-labelledby="to-remember">
                {outline.view(().into_any())}
                {takeaways(&lesson)}
                {lesson.challenge.clone().map(challenges::invitation)}
            </div>
            <footer class="lesson-foot">
                <p class="why-not">{note}</p>
                <div class="go-keys">
                    <a class="go quiet" id="back" href=address(count - 1)>"Back"</a>
                    <a class="go quiet" id="next" href=move || onward.get().1><span>{move || onward.get().0}</span> <Icon name="right" /></a>
                </div>
            </footer>
        </section>
    }
    .into_any()
}
