//! The stage as a figure, with blanks for an exam.

use leptos::prelude::*;
use leptos::task::spawn_local;

use super::Sharing;
use super::choice::either;
use super::recordings::{Recording, slide_address};
use super::source::Steps;
use crate::ui::kit::exporter::{BLANKS, Exporter, FigureOptions, Job, Picture};
use crate::ui::playground::dialogs::file::save_exported;

/// The stage, or why it couldn't be drawn.
type Drawn = Result<(Exporter, Picture), String>;

#[derive(Clone, Copy)]
pub(super) struct Figures {
    pub(super) options: RwSignal<FigureOptions>,
    has_all_steps: RwSignal<bool>,
    /// `None` until it has been drawn.
    drawn: RwSignal<Option<Drawn>, LocalStorage>,
    is_drawing: StoredValue<bool>,
    /// Whether the figure is to be saved as soon as it has been drawn.
    is_wanted: StoredValue<bool>,
    job: StoredValue<Option<Job>, LocalStorage>,
}

impl Figures {
    pub(super) fn new() -> Self {
        let job = StoredValue::new_local(None::<Job>);
        on_cleanup(move || _ = job.try_with_value(|job| job.as_ref().map(Job::cancel)));
        Self {
            options: RwSignal::default(),
            has_all_steps: RwSignal::new(false),
            drawn: RwSignal::new_local(None),
            is_drawing: StoredValue::new(false),
            is_wanted: StoredValue::new(false),
            job,
        }
    }

    /// Tracked.
    pub(super) fn extension(self) -> &'static str {
        if self.has_all_steps.get() { "zip" } else { self.options.read().extension() }
    }
}

impl Sharing {
    /// The selected step as its slide shows it, or else the page's own stage.
    async fn picture(self) -> Drawn {
        let exporter = Exporter::load().await?;
        let Steps::Edited { selected, .. } = self.steps else {
            return exporter.stage_picture(true).map(|picture| (exporter, picture));
        };
        let (talk, job) = (self.talk().await.ok_or("the dialog was closed")??, exporter.job(|_| ()));
        self.figures.job.try_set_value(Some(job.clone()));
        let picture = exporter.first_stop(&slide_address(&talk, Some(selected)), &job).await?;
        Ok((exporter, picture))
    }

    /// Draws the figure, unless that has been done or is under way.
    fn draw_figure(self) {
        let figures = self.figures;
        if figures.is_drawing.get_value() || matches!(*figures.drawn.read_untracked(), Some(Ok(_))) {
            return;
        }
        figures.is_drawing.set_value(true);
        figures.drawn.set(None);
        spawn_local(async move {
            figures.drawn.try_set(Some(self.picture().await));
            figures.is_drawing.try_set_value(false);
            if figures.is_wanted.try_update_value(std::mem::take) == Some(true) {
                self.save_drawn_figure();
            }
        });
    }

    pub(super) fn save_figure(self) {
        if self.figures.has_all_steps.get_untracked() {
            return self.record(Recording::Figures);
        }
        self.draw_figure();
        self.figures.is_wanted.set_value(self.figures.is_drawing.get_value());
        self.save_drawn_figure();
    }

    fn save_drawn_figure(self) {
        let Some(drawn) = self.figures.drawn.get_untracked() else { return };
        let options = self.figures.options.get_untracked();
        let stem = match self.steps {
            Steps::Edited { selected, .. } => format!("{}-{selected}", self.stem()),
            _ => self.stem(),
        };
        let files = async move {
            let (exporter, picture) = drawn?;
            exporter.figure_files(&picture, &stem, &options).await
        };
        spawn_local(async move { _ = self.status.try_set(save_exported(files.await)) });
    }

    pub(super) fn figure_options(self) -> AnyView {
        self.draw_figure();
        let Figures { options, has_all_steps, drawn, .. } = self.figures;
        let preview = move || match &*drawn.read() {
            None => view! { <p role="status">"Drawing…"</p> }.into_any(),
            Some(Err(reason)) => {
                view! { <p role="alert">"The figure can’t be drawn: " {reason.clone()} "."</p> }.into_any()
            }
            Some(Ok((exporter, picture))) => {
                let svg = js_sys::encode_uri_component(&exporter.figure_svg(picture, &options.read()));
                view! { <img src=format!("data:image/svg+xml,{}", String::from(svg)) alt="The figure" /> }.into_any()
            }
        };
        let has_blanks = Signal::derive(move || !options.read().blanks.is_empty());
        let is_black_and_white = Signal::derive(move || options.read().is_black_and_white || has_blanks.get());
        let names = |names: [&str; 2]| names.map(str::to_owned);
        let steps = match self.steps {
            Steps::None => None,
            Steps::Edited { selected, count } => Some([format!("Step {selected}"), format!("All {count}")]),
            _ => Some(names(["Now", "All steps"])),
        };
        let offered = move || {
            let (exporter, picture) = drawn.get()?.ok()?;
            let offered = exporter.blanks(&picture);
            // Other steps may have what this one lacks.
            let all = || BLANKS.iter().map(|(word, _)| (*word).to_owned()).collect();
            (!offered.is_empty()).then(|| if has_all_steps.get() { all() } else { offered })
        };
        view! {
            <div class="figure-preview">{preview}</div>
            <div class="figure-choices">
                {steps.map(|names| either("Steps", names, has_all_steps.into(), false.into(), Callback::new(move |it| has_all_steps.set(it))))}
                {either("Colours", names(["Colour", "Black and white"]), is_black_and_white, has_blanks, Callback::new(move |it| options.write().is_black_and_white = it))}
                {either("Format", names(["SVG", "PNG"]), Signal::derive(move || options.read().is_png), false.into(), Callback::new(move |it| options.write().is_png = it))}
            </div>
            {move || offered().map(|offered| blanks_view(&offered, options))}
        }
        .into_any()
    }
}

/// A checkbox for each of the `offered` things to leave blank.
fn blanks_view(offered: &[String], options: RwSignal<FigureOptions>) -> AnyView {
    let checkbox = |(word, label): (&'static str, &'static str)| {
        let toggle = move |event| {
            let blanks = &mut options.write().blanks;
            blanks.retain(|it| *it != word);
            blanks.extend(event_target_checked(&event).then_some(word));
        };
        view! { <label><input type="checkbox" prop:checked=move || options.read().blanks.contains(&word) on:change=toggle /> {label}</label> }
    };
    let boxes = BLANKS.into_iter().filter(|(word, _)| offered.iter().any(|it| it == word)).map(checkbox);
    view! { <div class="figure-blanks" role="group" aria-label="Leave blank"><span>"Leave blank"</span> {boxes.collect_view()}</div> }
        .into_any()
}
