//! The dialog that shares or exports a run, a lesson or a walkthrough. Each row has a one-click default, and the selected one shows
//! its preview and options.

mod choice;
pub(crate) mod embed;
mod figures;
mod recordings;
pub(crate) mod source;

use std::sync::Arc;

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_guide::walkthrough::file_stem;

use self::embed::Embedding;
use self::figures::Figures;
use self::recordings::{Recording, Recordings};
use self::source::{Shared, Steps, Talk};
use super::file::save_text;
use crate::ui::kit::copy_field::copy;
use crate::ui::kit::header::PresentRun;
use crate::ui::kit::icon::Icon;
use crate::ui::kit::modal::modal;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Destination {
    Link,
    Embed,
    Recording(Recording),
    Figure,
    LessonFile,
}

#[derive(Clone, Copy)]
struct Sharing {
    source: StoredValue<Arc<dyn Shared>>,
    steps: Steps,
    /// `None` until something has needed it.
    talk: RwSignal<Option<Result<Talk, String>>>,
    selected: RwSignal<Destination>,
    embedding: Embedding,
    recordings: Recordings,
    figures: Figures,
    /// What became of the last click.
    status: RwSignal<String>,
}

pub(crate) fn dialog(source: Arc<dyn Shared>, on_close: Callback<()>) -> AnyView {
    let (steps, summary) = (source.steps(), source.link_summary());
    let sharing = Sharing {
        source: StoredValue::new(source),
        steps,
        talk: RwSignal::new(None),
        selected: RwSignal::new(Destination::Link),
        embedding: Embedding::new(steps),
        recordings: Recordings::new(),
        figures: Figures::new(),
        status: RwSignal::default(),
    };
    let recordings = (steps != Steps::None).then(|| {
        view! {
            {sharing.row(Destination::Recording(Recording::PowerPoint), "slides", "PowerPoint", "A slide for each step and question")}
            {sharing.row(Destination::Recording(Recording::Video), "video", "Video", "MP4 or GIF, with captions")}
        }
    });
    let lesson_file = matches!(steps, Steps::Proposed { .. } | Steps::Edited { .. }).then(|| {
        view! {
            <h3>"For a course"</h3>
            {sharing.row(Destination::LessonFile, "manual", "Lesson file", "To extend, check and set as homework")}
        }
    });
    let body = view! {
        <div class="share-ways">
            <div class="ways">
                <h3>"Live"</h3>
                {sharing.row(Destination::Link, "link", "Link", &summary)}
                {sharing.row(Destination::Embed, "code", "Embed", "For reveal.js, Slidev or a web page")}
                <h3>"For slides and handouts"</h3>
                {recordings}
                {sharing.row(Destination::Figure, "figure", "Figure", "The stage alone, or with blanks for an exam")}
                {lesson_file}
                {sharing.progress_view()}
                <p role="status">{sharing.status}</p>
            </div>
            <div class="way-options">
                {move || match sharing.selected.get() {
                    Destination::Link => untrack(|| sharing.source.get_value().link_options(sharing.status)),
                    Destination::Embed => untrack(|| sharing.embed_options()),
                    Destination::Recording(what) => untrack(|| sharing.recording_options(what)),
                    Destination::Figure => untrack(|| sharing.figure_options()),
                    Destination::LessonFile => untrack(|| sharing.file_options()),
                }}
                {use_context::<PresentRun>().map(|PresentRun(present)| view! {
                    <p class="to-walkthrough">
                        <span>"For a talk, choose the steps and write your own captions."</span>
                        <button type="button" class="go quiet" on:click=move |_| present.run(())>"Present this run"</button>
                    </p>
                })}
            </div>
        </div>
    };
    modal("Share or export", body.into_any(), on_close).into_any()
}

impl Sharing {
    /// How the names of its files start.
    fn stem(self) -> String {
        file_stem(&self.source.read_value().title())
    }

    fn file_name(self, extension: &str) -> String {
        format!("{}.{extension}", self.stem())
    }

    /// The talk, which is prepared when it is first needed. `None` if the dialog has been closed.
    async fn talk(self) -> Option<Result<Talk, String>> {
        if let Some(talk) = self.talk.try_get_untracked()? {
            return Some(talk);
        }
        let preparing = self.source.read_value().talk();
        let talk = preparing.await;
        self.talk.try_set(Some(talk.clone())).is_none().then_some(talk)
    }

    /// A view of the talk, once that has been prepared.
    fn talk_view(self, render: impl Fn(Talk) -> AnyView + Send + 'static) -> AnyView {
        spawn_local(async move { _ = self.talk().await });
        let talk = Memo::new(move |_| self.talk.get());
        let content = move || match talk.get() {
            None => view! { <p role="status">"Replaying the run…"</p> }.into_any(),
            Some(Err(reason)) => view! { <p role="alert">"This run can’t be replayed: " {reason} "."</p> }.into_any(),
            Some(Ok(talk)) => render(talk),
        };
        content.into_any()
    }

    fn copy(self, text: Result<String, String>, name: &str) {
        let by_hand = format!("Copying is not allowed here. Select the {name} beside this list, and copy it by hand.");
        match text {
            Ok(text) => copy(text, self.status, format!("Copied the {name}."), by_hand),
            Err(reason) => self.status.set(format!("There is no {name}: {reason}.")),
        }
    }

    async fn save_lesson_file(self) {
        let Some(talk) = self.talk().await else { return };
        self.status.set(match talk {
            Ok(talk) => save_text(&talk.lesson_file.unwrap_or_default(), "text/markdown", &self.file_name("md")),
            Err(reason) => super::file::export_failure(&reason),
        });
    }

    /// Does a row's default.
    fn carry_out(self, destination: Destination) {
        self.select(destination);
        let source = self.source.get_value();
        match destination {
            Destination::Link => match source.file_instead_of_link() {
                Some(text) => self.status.set(save_text(&text, "text/plain", &self.file_name("txt"))),
                None => self.copy(source.link(), "link"),
            },
            Destination::Embed => spawn_local(self.copy_embed_code()),
            Destination::Recording(what) => self.record(what),
            Destination::Figure => self.save_figure(),
            Destination::LessonFile => spawn_local(self.save_lesson_file()),
        }
    }

    /// Selects a row. Selecting it again would reload its preview.
    fn select(self, destination: Destination) {
        if self.selected.get_untracked() != destination {
            self.selected.set(destination);
            self.status.set(String::new());
        }
    }

    /// What a row's button says. Tracked.
    fn action(self, destination: Destination) -> String {
        let extension = match destination {
            Destination::Link if self.source.read_value().file_instead_of_link().is_some() => "txt",
            Destination::Link => return "Copy link".to_owned(),
            Destination::Embed => return "Copy code".to_owned(),
            Destination::Recording(Recording::PowerPoint) => "pptx",
            Destination::Recording(Recording::Video) => self.recordings.video_extension(),
            Destination::Figure | Destination::Recording(Recording::Figures) => self.figures.extension(),
            Destination::LessonFile => "md",
        };
        format!("Save .{extension}")
    }

    fn row(
        self,
        destination: Destination,
        icon: &'static str,
        name: &'static str,
        about: &str,
    ) -> impl IntoView + use<> {
        let about = about.to_owned();
        // One recording runs at a time.
        let records = matches!(destination, Destination::Recording(_) | Destination::Figure);
        let is_busy = move || records && self.recordings.progress.read().is_some();
        let is_selected = move || self.selected.get() == destination;
        view! {
            <div class="way" class:on=is_selected>
                <button type="button" aria-pressed=move || is_selected().to_string() on:click=move |_| self.select(destination)>
                    <Icon name=icon /> <span><b>{name}</b> " " {about}</span>
                </button>
                <button type="button" class="go" class:quiet=move || !is_selected() disabled=is_busy on:click=move |_| self.carry_out(destination)>
                    {move || self.action(destination)}
                </button>
            </div>
        }
    }

    fn file_options(self) -> AnyView {
        self.talk_view(move |talk| {
            view! {
                <pre tabindex="0" role="group" aria-label="The file">{talk.lesson_file}</pre>
                <p>"Prove it with " <code>"netsplit lesson check " {self.file_name("md")}</code> "."</p>
            }
            .into_any()
        })
    }
}
