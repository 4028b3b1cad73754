//! The exports that record the whole talk: a video, a PowerPoint file and the figures of all steps.

use leptos::prelude::*;
use leptos::task::spawn_local;
use web_sys::{Blob, Url};

use super::Sharing;
use super::choice::either;
use super::source::Talk;
use crate::ui::kit::exporter::{Exporter, Job};
use crate::ui::kit::fetch;
use crate::ui::playground::dialogs::file::{export_failure, save_blob, save_text};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Recording {
    Video,
    PowerPoint,
    Figures,
}

#[derive(Clone, Copy)]
pub(super) struct Recordings {
    is_gif: RwSignal<bool>,
    has_only_pictures: RwSignal<bool>,
    /// Whether the browser has turned out to have no H.264 encoder.
    lacks_mp4: RwSignal<bool>,
    /// The share of the current recording that is done.
    pub(super) progress: RwSignal<Option<f64>>,
    /// Counts the recordings that were begun or cancelled, so that an earlier one's result is dropped.
    generation: StoredValue<u32>,
    /// The current recording, once the exporter has loaded.
    job: StoredValue<Option<Job>, LocalStorage>,
}

impl Recordings {
    pub(super) fn new() -> Self {
        let recordings = Self {
            is_gif: RwSignal::new(false),
            has_only_pictures: RwSignal::new(false),
            lacks_mp4: RwSignal::new(false),
            progress: RwSignal::new(None),
            generation: StoredValue::new(0),
            job: StoredValue::new_local(None),
        };
        on_cleanup(move || recordings.cancel());
        recordings
    }

    fn cancel(self) {
        self.generation.try_update_value(|count| *count += 1);
        self.progress.try_set(None);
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

/// The address of a talk as a slide, or of the stop with this number alone. Files don't follow the viewer's theme, so it is light.
pub(super) fn slide_address(talk: &Talk, stop: Option<usize>) -> String {
    let Ok(address) = Url::new(&talk.address) else { return talk.address.clone() };
    for (name, value) in [("embed", "1"), ("mode", "present"), ("theme", "light"), ("controls", "0")] {
        address.search_params().set(name, value);
    }
    stop.inspect(|number| address.search_params().set("step", &format!("step-{number}")));
    address.href()
}

impl Sharing {
    /// Records the talk, and saves the file.
    pub(super) fn record(self, what: Recording) {
        let (recordings, stem) = (self.recordings, self.stem());
        recordings.cancel();
        let generation = recordings.generation.get_value();
        let is_current = move || recordings.generation.try_get_value() == Some(generation);
        recordings.progress.set(Some(0.0));
        self.status.set(String::new());
        spawn_local(async move {
            let Some(made) = self.make(what, is_current).await.filter(|_| is_current()) else { return };
            recordings.cancel();
            self.status.set(match made {
                Ok((blob, extension)) => save_blob(&blob, &format!("{stem}.{extension}")),
                Err(reason) => export_failure(&reason),
            });
        });
    }

    /// The file and its extension; `None` if the recording was cancelled before it began.
    async fn make(
        self,
        what: Recording,
        is_current: impl Fn() -> bool + Copy + 'static,
    ) -> Option<Result<(Blob, &'static str), String>> {
        let recordings = self.recordings;
        // This is what the button said. The browser may yet turn out to have no encoder.
        let wants_mp4 = what == Recording::Video && !recordings.is_gif.try_get_untracked()?;
        let (exporter, talk) = match (Exporter::load().await, self.talk().await?) {
            (Ok(exporter), Ok(talk)) => (exporter, talk),
            (Err(reason), _) | (_, Err(reason)) => return Some(Err(reason)),
        };
        recordings.try_mp4(&exporter).await;
        if !is_current() {
            return None;
        }
        let job = exporter.job(move |share| _ = is_current().then(|| recordings.progress.set(Some(share))));
        recordings.job.set_value(Some(job.clone()));
        let address = slide_address(&talk, None);
        Some(match what {
            _ if wants_mp4 && recordings.lacks_mp4.get_untracked() => Err(NO_MP4.to_owned()),
            Recording::Video => {
                let extension = if wants_mp4 { "mp4" } else { "gif" };
                exporter.video(&address, extension, &job).await.map(|blob| (blob, extension))
            }
            Recording::PowerPoint => {
                let (title, has_videos) =
                    (self.source.read_value().title(), !recordings.has_only_pictures.get_untracked());
                exporter.power_point(&address, &title, has_videos, &job).await.map(|blob| (blob, "pptx"))
            }
            Recording::Figures => {
                let options = self.figures.options.get_untracked();
                exporter.figure_archive(&address, &self.stem(), &options, &job).await.map(|blob| (blob, "zip"))
            }
        })
    }

    /// Saves the licences of the libraries that write these files. The page as one file has no address for them.
    async fn save_licences(self) {
        self.status.try_set(match fetch::bytes("export/licences.txt").await {
            Ok(bytes) => save_text(&String::from_utf8_lossy(&bytes), "text/plain", "licences.txt"),
            Err(error) => export_failure(&error.to_string()),
        });
    }

    pub(super) fn progress_view(self) -> impl IntoView {
        let progress = self.recordings.progress;
        let is_recording = Memo::new(move |_| progress.read().is_some());
        let cancel = move |_| {
            self.recordings.cancel();
            self.status.set("Cancelled. Nothing was saved.".to_owned());
        };
        move || {
            is_recording.get().then(|| {
                view! {
                    <div class="recording-progress">
                        <label>"Recording " <progress value=move || progress.get()></progress></label>
                        <button type="button" class="go quiet" on:click=cancel>"Cancel"</button>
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
            _ => ("Stage", ["With videos", "Pictures only"], recordings.has_only_pictures),
        };
        let about = move || match (what, flag.get()) {
            (Recording::Video, _) if recordings.lacks_mp4.get() => {
                "This browser can’t encode H.264, so it can save a GIF but no MP4."
            }
            (Recording::Video, false) => {
                "1920 by 1080, without sound. It pauses at each step, long enough to read the caption."
            }
            (Recording::Video, true) => {
                "960 by 540, at ten frames a second. It pauses at each step, long enough to read the caption."
            }
            _ if recordings.lacks_mp4.get() => {
                "This browser can’t encode H.264, so the slides have pictures but no videos."
            }
            (_, false) => {
                "One slide for each step, which a click on the stage plays. Captions and notes can be edited in PowerPoint."
            }
            (_, true) => "One slide for each step, with its picture. Captions and notes can be edited in PowerPoint.",
        };
        let preview = |talk| {
            view! { <div class="slide-preview"><iframe src=slide_address(&talk, None) title="The talk"></iframe></div> }
                .into_any()
        };
        view! {
            {self.talk_view(preview)}
            {either(label, names.map(str::to_owned), flag.into(), recordings.lacks_mp4.into(), Callback::new(move |it| flag.set(it)))}
            <p>{about} " " <button type="button" class="link" on:click=move |_| spawn_local(self.save_licences())>"Licences"</button></p>
        }
        .into_any()
    }
}

const NO_MP4: &str = "this browser can’t encode H.264. Save a GIF instead";
