//! The stage at a stop as a figure, with blanks for an exam.

use leptos::prelude::*;
use leptos::task::spawn_local;

use super::Sharing;
use super::choice::either;
use crate::ui::kit::exporter::{BLANKS, ExportedFile, Exporter, FigureOptions, Job, Picture};
use crate::ui::playground::dialogs::file::save_exported;

/// The stage at each stop, or why it couldn't be drawn.
type Stops = Result<(Exporter, Vec<Picture>), String>;

#[derive(Clone, Copy)]
pub(super) struct Figures {
    options: RwSignal<FigureOptions>,
    has_all_steps: RwSignal<bool>,
    /// `None` until they have been drawn.
    stops: RwSignal<Option<Stops>, LocalStorage>,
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
            stops: RwSignal::new_local(None),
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
    /// The number of the step that is selected in the editor.
    fn step_number(self) -> usize {
        self.editor.walkthrough.read_untracked().number(self.editor.selected.get_untracked())
    }

    /// Draws every stop, unless that has been done or is under way.
    fn draw_stops(self) {
        let figures = self.figures;
        if figures.is_drawing.get_value() || matches!(*figures.stops.read_untracked(), Some(Ok(_))) {
            return;
        }
        figures.is_drawing.set_value(true);
        figures.stops.set(None);
        let talk = self.talk();
        let draw = async move {
            let exporter = Exporter::load().await?;
            let job = exporter.job(|_| ());
            figures.job.try_set_value(Some(job.clone()));
            let pictures = exporter.stops(&talk, &job).await?;
            Ok((exporter, pictures))
        };
        spawn_local(async move {
            figures.stops.try_set(Some(draw.await));
            figures.is_drawing.try_set_value(false);
            if figures.is_wanted.try_update_value(std::mem::take) == Some(true) {
                self.save_drawn_figure();
            }
        });
    }

    pub(super) fn save_figure(self) {
        self.draw_stops();
        self.figures.is_wanted.set_value(self.figures.is_drawing.get_value());
        self.save_drawn_figure();
    }

    fn save_drawn_figure(self) {
        let Some(stops) = self.figures.stops.get_untracked() else { return };
        let (options, stem) = (self.figures.options.get_untracked(), self.stem());
        let number = (!self.figures.has_all_steps.get_untracked()).then(|| self.step_number());
        spawn_local(async move { _ = self.status.try_set(save_exported(files(stops, number, &stem, &options).await)) });
    }

    pub(super) fn figure_options(self) -> AnyView {
        self.draw_stops();
        let Figures { options, has_all_steps, stops, .. } = self.figures;
        let (number, count) = (self.step_number(), self.editor.walkthrough.read_untracked().step_count());
        let preview = move || match &*stops.read() {
            None => view! { <p role="status">"Drawing…"</p> }.into_any(),
            Some(Err(reason)) => {
                view! { <p role="alert">"The figure can’t be drawn: " {reason.clone()} "."</p> }.into_any()
            }
            Some(Ok((exporter, pictures))) => {
                let svg = js_sys::encode_uri_component(&exporter.figure_svg(&pictures[number - 1], &options.read()));
                view! { <img src=format!("data:image/svg+xml,{}", String::from(svg)) alt=format!("The figure of step {number}") /> }.into_any()
            }
        };
        let has_blanks = Signal::derive(move || !options.read().blanks.is_empty());
        let is_black_and_white = Signal::derive(move || options.read().is_black_and_white || has_blanks.get());
        let names = |names: [&str; 2]| names.map(str::to_owned);
        view! {
            <div class="figure-preview">{preview}</div>
            <div class="figure-choices">
                {either("Steps", [format!("Step {number}"), format!("All {count}")], has_all_steps.into(), false.into(), Callback::new(move |it| has_all_steps.set(it)))}
                {either("Colours", names(["Colour", "Black and white"]), is_black_and_white, has_blanks, Callback::new(move |it| options.write().is_black_and_white = it))}
                {either("Format", names(["SVG", "PNG"]), Signal::derive(move || options.read().is_png), false.into(), Callback::new(move |it| options.write().is_png = it))}
            </div>
            {move || stops.get().and_then(Result::ok).map(|(exporter, pictures)| blanks_view(&exporter.blanks(&pictures), options))}
        }
        .into_any()
    }
}

/// The figure of the step with this number, or else those of all steps.
async fn files(
    stops: Stops,
    number: Option<usize>,
    stem: &str,
    options: &FigureOptions,
) -> Result<Vec<ExportedFile>, String> {
    let (exporter, pictures) = stops?;
    match number {
        Some(number) => exporter.figure_files(&pictures[number - 1], &format!("{stem}-{number}"), options).await,
        None => exporter.figure_archive(&pictures, stem, options).await,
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
