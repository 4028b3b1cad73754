//! Stands between unfinished homework and the pages that give its answers away: the ordinary lesson, and the teacher's.

use std::sync::Arc;

use leptos::prelude::*;
use netsplit_session::lesson::Lesson;

use super::homework::{load_homework, storage_key};
use crate::ui::kit::storage;

/// Shows `page`, unless this browser has homework for the lesson with an open question. Then the learner chooses between
/// going back to the homework and giving up those questions.
pub(super) fn unless_homework_is_open(lesson: Arc<Lesson>, page: impl Fn() -> AnyView + Send + 'static) -> AnyView {
    let open =
        load_homework(&lesson.id).map(|file| file.homework).filter(|it| it.first_open_question(&lesson).is_some());
    let Some(homework) = open else { return page() };
    let (lesson, has_given_up) = (StoredValue::new(lesson), RwSignal::new(false));
    let give_up = move |_| {
        skip_open_questions(&lesson.get_value());
        has_given_up.set(true);
    };
    let shown = move || {
        if has_given_up.get() {
            return untrack(&page);
        }
        let lesson = lesson.get_value();
        view! {
            <section class="ask-name">
                <h1>"Your homework isn't finished"</h1>
                <p>{format!("{} has started “{}” as homework in this browser, and this page would give away the answers.", homework.name, lesson.title)}</p>
                <a class="go" id="continue-homework" href=format!("?lesson={}&homework=1", lesson.id)>"Continue the homework"</a>
                <p>"If you open this page anyway, the questions that you haven't answered count as skipped and earn no points."</p>
                <button type="button" class="go quiet" id="skip-questions" on:click=give_up>"Skip them and open this page"</button>
            </section>
        }
        .into_any()
    };
    shown.into_any()
}

/// Reads the homework again first, since another tab may have answered some of its questions meanwhile.
fn skip_open_questions(lesson: &Lesson) {
    let Some(mut file) = load_homework(&lesson.id) else { return };
    while let Some(open) = file.homework.first_open_question(lesson) {
        file.homework.work_mut(&lesson.steps[open].id).answers.push(None);
    }
    storage::write_on_request(&storage_key(&lesson.id), &file.to_text());
}
