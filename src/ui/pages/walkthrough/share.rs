//! The dialog that shares or exports a walkthrough. Each row has a one-click default, and the selected one shows its
//! preview and options.

mod choice;
mod figures;
mod recordings;

use leptos::prelude::*;
use netsplit_guide::walkthrough::{file_stem, lesson_file};
use netsplit_session::session::link::LINK_MAX;

use self::figures::Figures;
use self::recordings::{Recording, Recordings};
use super::editor::Editor;
use crate::ui::kit::copy_field::{CopyField, copy};
use crate::ui::kit::icon::Icon;
use crate::ui::kit::modal::modal;
use crate::ui::playground::dialogs::embed_snippet::EmbedTarget;
use crate::ui::playground::dialogs::file::save_text;
use crate::ui::playground::dialogs::page_url;
use crate::ui::playground::present::editor_url;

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
    editor: Editor,
    selected: RwSignal<Destination>,
    embed_target: RwSignal<EmbedTarget>,
    recordings: Recordings,
    figures: Figures,
    /// What became of the last click.
    status: RwSignal<String>,
}

pub(super) fn dialog(editor: Editor) -> impl IntoView {
    editor.run_state.pause();
    editor.save();
    let sharing = Sharing {
        editor,
        selected: RwSignal::new(Destination::Link),
        embed_target: RwSignal::new(EmbedTarget::Reveal),
        recordings: Recordings::new(),
        figures: Figures::new(),
        status: RwSignal::default(),
    };
    let holds = match editor.walkthrough.read_untracked().step_count() {
        1 => "Holds the run and its step".to_owned(),
        count => format!("Holds the run and all {count} steps"),
    };
    let body = view! {
        <div class="share-ways">
            <div class="ways">
                <h3>"Live"</h3>
                {sharing.row(Destination::Link, "link", "Link", &holds)}
                {sharing.row(Destination::Embed, "code", "Embed", "For reveal.js, Slidev or a web page")}
                <h3>"For slides and handouts"</h3>
                {sharing.row(Destination::Recording(Recording::PowerPoint), "slides", "PowerPoint", "One slide for each step")}
                {sharing.row(Destination::Recording(Recording::Video), "video", "Video", "MP4 or GIF, with captions")}
                {sharing.row(Destination::Figure, "figure", "Figure", "The stage alone, or with blanks for an exam")}
                <h3>"For a course"</h3>
                {sharing.row(Destination::LessonFile, "manual", "Lesson file", "To extend, check and set as homework")}
                {sharing.progress_view()}
                <p role="status">{sharing.status}</p>
            </div>
            <div class="way-options">
                {move || match sharing.selected.get() {
                    Destination::Link => untrack(|| sharing.link_options()),
                    Destination::Embed => untrack(|| sharing.embed_options()),
                    Destination::Recording(what) => untrack(|| sharing.recording_options(what)),
                    Destination::Figure => untrack(|| sharing.figure_options()),
                    Destination::LessonFile => untrack(|| sharing.file_options()),
                }}
            </div>
        </div>
    };
    modal("Share or export", body.into_any(), Callback::new(move |()| editor.is_sharing.set(false)))
}

impl Sharing {
    fn link(self) -> String {
        format!("{}#{}", page_url(), self.editor.fragment())
    }

    /// Whether programs that pass links on might cut this one off.
    fn is_too_long(self) -> bool {
        self.editor.fragment().len() > LINK_MAX
    }

    /// How the names of its files start.
    fn stem(self) -> String {
        file_stem(&self.editor.walkthrough.read_untracked().title)
    }

    fn file_name(self, extension: &str) -> String {
        format!("{}.{extension}", self.stem())
    }

    /// The address that the chosen kind of document embeds, and the code for it. Tracked.
    fn embed_code(self) -> (String, String) {
        let target = self.embed_target.get();
        let address = target.address(&self.link()).unwrap_or_default();
        let code = target.snippet(&address, &self.editor.walkthrough.read_untracked().title);
        (address, code)
    }

    fn lesson_file(self) -> String {
        let address = editor_url(&self.editor.fragment());
        self.editor.ask(|walkthrough, runs| lesson_file(&walkthrough.to_lesson(runs), &address))
    }

    fn save_as_text(self) {
        self.status.set(save_text(&self.editor.fragment(), "text/plain", &self.file_name("txt")));
    }

    /// Does a row's default.
    fn carry_out(self, destination: Destination) {
        let copy = |text: String, name: &str| {
            let by_hand =
                format!("Copying is not allowed here. Select the {name} beside this list, and copy it by hand.");
            copy(text, self.status, format!("Copied the {name}."), by_hand);
        };
        self.select(destination);
        match destination {
            Destination::Link if self.is_too_long() => self.save_as_text(),
            Destination::Link => copy(self.link(), "link"),
            Destination::Embed => copy(untrack(|| self.embed_code()).1, "code"),
            Destination::Recording(what) => self.record(what),
            Destination::Figure => self.save_figure(),
            Destination::LessonFile => {
                self.status.set(save_text(&self.lesson_file(), "text/markdown", &self.file_name("md")))
            }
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
            Destination::Link if self.is_too_long() => "txt",
            Destination::Link => return "Copy link".to_owned(),
            Destination::Embed => return "Copy code".to_owned(),
            Destination::Recording(Recording::PowerPoint) => "pptx",
            Destination::Recording(Recording::Video) => self.recordings.video_extension(),
            Destination::Figure => self.figures.extension(),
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
        let is_busy =
            move || matches!(destination, Destination::Recording(_)) && self.recordings.progress.read().is_some();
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

    fn link_options(self) -> AnyView {
        let about = match self.is_too_long() {
            true => {
                "This link is so long that mail and chat programs may cut it off. Send the walkthrough as a file instead."
            }
            false => "Anyone who opens this link goes through the steps at their own pace, and can edit a copy.",
        };
        view! {
            <p>{about}</p>
            <CopyField label="Link" text=self.link() id="share-link" />
            <p>"To open a saved walkthrough, drop its file on the playground."</p>
            <button type="button" class="go quiet" on:click=move |_| self.save_as_text()>"Save it as a file"</button>
        }
        .into_any()
    }

    fn embed_options(self) -> AnyView {
        let button = |(target, name): (EmbedTarget, &'static str)| {
            let is_pressed = move || (self.embed_target.get() == target).to_string();
            view! { <button type="button" aria-pressed=is_pressed on:click=move |_| self.embed_target.set(target)>{name}</button> }
        };
        let targets =
            [(EmbedTarget::Reveal, "reveal.js"), (EmbedTarget::Slidev, "Slidev"), (EmbedTarget::Page, "Web page")];
        let embedded = move || {
            let (address, code) = self.embed_code();
            view! {
                <div class="slide-preview"><iframe src=address title="What it will look like"></iframe></div>
                <CopyField label="Code" text=code id="embed-code" />
            }
        };
        view! { <div class="segmented" role="group" aria-label="Embed in">{targets.map(button)}</div> {embedded} }
            .into_any()
    }

    fn file_options(self) -> AnyView {
        view! {
            <pre tabindex="0" role="group" aria-label="The file">{self.lesson_file()}</pre>
            <p>"Prove it with " <code>"netsplit lesson check " {self.file_name("md")}</code> "."</p>
        }
        .into_any()
    }
}
