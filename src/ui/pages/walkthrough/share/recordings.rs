//! The exports that record the whole talk: a video and a PowerPoint file.

use leptos::prelude::*;
use leptos::task::spawn_local;
use wasm_bindgen::JsValue;
use web_sys::Blob;

use super::Sharing;
use super::choice::either;
use crate::ui::kit::exporter::{Exporter, Job};
use crate::ui::kit::js_values::{js_array, js_object};
use crate::ui::pages::lessons::Slide;
use crate::ui::playground::dialogs::file::{export_failure, save_blob};
use crate::ui::playground::dialogs::page_url;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Recording {
    Video,
    PowerPoint,
}

#[derive(Clone, Copy)]
pub(super) struct Recordings {
    is_gif: RwSignal<bool>,
    has_only_pictures: RwSignal<bool>,
    /// Whether the browser has turned out to have no H.264 encoder.
    lacks_mp4: RwSignal<bool>,
    /// The share of the current recording that is done.
    pub(super) progress: RwSignal<Option<f64>>,
    /// The current recording. Taking it away cancels it.
    job: StoredValue<Option<Job>, LocalStorage>,
}

impl Recordings {
    pub(super) fn new() -> Self {
        let recordings = Self {
            is_gif: RwSignal::new(false),
            has_only_pictures: RwSignal::new(false),
            lacks_mp4: RwSignal::new(false),
            progress: RwSignal::new(None),
            job: StoredValue::new_local(None),
        };
        on_cleanup(move || recordings.cancel());
        recordings
    }

    fn cancel(self) {
        self.job.try_update_value(Option::take).flatten().inspect(|job| job.cancel());
    }

    /// Falls back to the formats that need no H.264, unless the browser can encode it.
    async fn try_mp4(self, exporter: &Exporter) {
        if !exporter.can_encode_mp4().await {
            [self.lacks_mp4, self.is_gif, self.has_only_pictures].iter().for_each(|flag| _ = flag.try_set(true));
        }
    }

    /// Tracked.
    pub(super) fn video_extension(self) -> &'static str {
        if self.is_gif.get() { "gif" } else { "mp4" }
    }
}

impl Sharing {
    /// The address of the talk as a slide. Files don't follow the viewer's theme, so it is light.
    fn slide_address(self) -> String {
        format!("{}?embed=1&mode=present&theme=light#{}", page_url(), self.editor.fragment())
    }

    /// The talk as the exporter takes it.
    pub(super) fn talk(self) -> JsValue {
        let lesson = self.editor.ask(|walkthrough, runs| walkthrough.to_lesson(runs));
        let slide = |slide: Slide| {
            js_object(&[
                ("headline", slide.headline.into()),
                ("text", slide.text.into()),
                ("choices", js_array(slide.choices.iter().map(|(letter, text)| format!("{letter}: {text}")))),
                ("answer", slide.answer.unwrap_or_default().into()),
                ("description", slide.description.into()),
            ])
        };
        let slides = js_array(Slide::all(&lesson).into_iter().map(slide));
        js_object(&[("address", self.slide_address().into()), ("title", lesson.title.into()), ("slides", slides)])
    }

    /// Records the talk, and saves the file.
    pub(super) fn record(self, what: Recording) {
        let (talk, stem) = (self.talk(), self.stem());
        // This is what the button said. The browser may yet turn out to have no encoder.
        let wants_mp4 = what == Recording::Video && !self.recordings.is_gif.get_untracked();
        self.recordings.progress.set(Some(0.0));
        self.status.set(String::new());
        spawn_local(async move {
            let made = self.make(what, wants_mp4, &talk).await;
            let Some(job) = self.recordings.job.try_update_value(Option::take) else { return };
            self.recordings.progress.set(None);
            self.status.set(match made {
                Some(Ok((blob, extension))) if job.is_some() => save_blob(&blob, &format!("{stem}.{extension}")),
                Some(Err(reason)) => export_failure(&reason),
                _ => "Cancelled. Nothing was saved.".to_owned(),
            });
        });
    }

    /// The file and its extension; `None` if the recording was cancelled.
    async fn make(
        self,
        what: Recording,
        wants_mp4: bool,
        talk: &JsValue,
    ) -> Option<Result<(Blob, &'static str), String>> {
        let recordings = self.recordings;
        let exporter = match Exporter::load().await {
            Ok(exporter) => exporter,
            Err(reason) => return Some(Err(reason)),
        };
        let job = exporter.job(move |share| _ = recordings.progress.try_set(Some(share)));
        recordings.job.try_set_value(Some(job.clone()));
        recordings.try_mp4(&exporter).await;
        let made = match what {
            _ if wants_mp4 && recordings.lacks_mp4.try_get_untracked()? => Err(NO_MP4.to_owned()),
            Recording::Video => {
                let extension = if wants_mp4 { "mp4" } else { "gif" };
                exporter.video(talk, extension, &job).await.map(|blob| (blob, extension))
            }
            Recording::PowerPoint => {
                let has_videos = !recordings.has_only_pictures.try_get_untracked()?;
                exporter.power_point(talk, has_videos, &job).await.map(|blob| (blob, "pptx"))
            }
        };
        recordings.job.try_with_value(Option::is_some)?.then_some(made)
    }

    pub(super) fn progress_view(self) -> impl IntoView {
        let progress = self.recordings.progress;
        let is_recording = Memo::new(move |_| progress.read().is_some());
        move || {
            is_recording.get().then(|| {
                view! {
                    <div class="recording-progress">
                        <label>"Recording " <progress value=move || progress.get()></progress></label>
                        <button type="button" class="go quiet" on:click=move |_| self.recordings.cancel()>"Cancel"</button>
                    </div>
                }
            })
        }
    }

    pub(super) fn recording_options(self, what: Recording) -> AnyView {
        let recordings = self.recordings;
        spawn_local(async move {
            if let Ok(exporter) = Exporter::load().await {
                recordings.try_mp4(&exporter).await;
            }
        });
        let (label, names, flag) = match what {
            Recording::Video => ("Format", ["MP4", "GIF"], recordings.is_gif),
            Recording::PowerPoint => ("Stage", ["With videos", "Pictures only"], recordings.has_only_pictures),
        };
        let about = move || match (what, flag.get()) {
            (Recording::Video, _) if recordings.lacks_mp4.get() => {
                "This browser can’t encode H.264, so it can save a GIF but no MP4."
            }
            (Recording::Video, false) => {
                "1920 by 1080, without sound. It holds each stop long enough to read its caption."
            }
            (Recording::Video, true) => {
                "960 by 540, at ten frames a second. It holds each stop long enough to read its caption."
            }
            (Recording::PowerPoint, _) if recordings.lacks_mp4.get() => {
                "This browser can’t encode H.264, so the slides have pictures but no videos."
            }
            (Recording::PowerPoint, false) => {
                "Each slide shows its stop, and a click on the stage plays the step. Captions and notes can be edited."
            }
            (Recording::PowerPoint, true) => "Each slide has a picture of its stop. Captions and notes can be edited.",
        };
        view! {
            <div class="slide-preview"><iframe src=self.slide_address() title="The talk"></iframe></div>
            {either(label, names.map(str::to_owned), flag.into(), recordings.lacks_mp4.into(), Callback::new(move |it| flag.set(it)))}
            <p>{about}</p>
        }
        .into_any()
    }
}

const NO_MP4: &str = "this browser can’t encode H.264. Save a GIF instead";
