//! The exporter, which makes figures, videos and PowerPoint files of what the page shows. It is JavaScript, in `assets/export`,
//! and is loaded when it is first needed.

use js_sys::{Array, Promise};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::Blob;

use super::js_values::{js_array, js_object};

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = netsplit, js_name = loadScript)]
    fn load_script(name: &str) -> Promise;

    #[derive(Clone)]
    pub(crate) type Exporter;
    #[wasm_bindgen(method, catch, js_name = stagePicture)]
    fn try_stage_picture(this: &Exporter, is_light: bool) -> Result<Picture, JsValue>;
    #[wasm_bindgen(method, js_name = figureSvg)]
    fn svg_of(this: &Exporter, picture: &Picture, options: JsValue) -> String;
    #[wasm_bindgen(method, js_name = blanksIn)]
    fn blanks_in(this: &Exporter, picture: &Picture) -> Array;
    #[wasm_bindgen(method, js_name = newJob)]
    fn job_with(this: &Exporter, report: JsValue) -> Job;
    #[wasm_bindgen(method, js_name = canEncodeMp4)]
    fn try_mp4(this: &Exporter) -> Promise;
    #[wasm_bindgen(method, js_name = firstStopOf)]
    fn first_stop_of(this: &Exporter, address: &str, job: &Job) -> Promise;
    #[wasm_bindgen(method, js_name = figureFiles)]
    fn files_of(this: &Exporter, picture: &Picture, stem: &str, options: JsValue) -> Promise;
    #[wasm_bindgen(method, js_name = figureArchive)]
    fn archive_of(this: &Exporter, address: &str, stem: &str, options: JsValue, job: &Job) -> Promise;
    #[wasm_bindgen(method, js_name = videoOf)]
    fn video_of(this: &Exporter, address: &str, format: &str, job: &Job) -> Promise;
    #[wasm_bindgen(method, js_name = powerPointOf)]
    fn power_point_of(this: &Exporter, address: &str, title: &str, has_videos: bool, job: &Job) -> Promise;

    /// A drawing of the stage.
    #[derive(Clone)]
    pub(crate) type Picture;

    /// A long export.
    #[derive(Clone)]
    pub(crate) type Job;
    #[wasm_bindgen(method)]
    pub(crate) fn cancel(this: &Job);

    pub(crate) type ExportedFile;
    #[wasm_bindgen(method, getter)]
    pub(crate) fn name(this: &ExportedFile) -> String;
    #[wasm_bindgen(method, getter)]
    pub(crate) fn blob(this: &ExportedFile) -> Blob;
}

/// What a figure can leave blank: the exporter's word for it, and its label.
pub(crate) const BLANKS: [(&str, &str); 4] =
    [("outcome", "Outcomes"), ("value", "Values"), ("role", "Roles"), ("name", "Node names")];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct FigureOptions {
    pub(crate) is_black_and_white: bool,
    /// Some words of [`BLANKS`].
    pub(crate) blanks: Vec<&'static str>,
    pub(crate) is_png: bool,
}

impl FigureOptions {
    pub(crate) fn extension(&self) -> &'static str {
        if self.is_png { "png" } else { "svg" }
    }

    fn to_js(&self) -> JsValue {
        js_object(&[
            ("isBlackAndWhite", self.is_black_and_white.into()),
            ("blanks", js_array(self.blanks.iter().copied())),
            ("format", self.extension().into()),
        ])
    }
}

fn reason(error: JsValue) -> String {
    error
        .dyn_into::<js_sys::Error>()
        .map_or_else(|_| "the browser gives no reason".to_owned(), |it| it.message().into())
}

async fn outcome<T: JsCast>(promise: Promise) -> Result<T, String> {
    JsFuture::from(promise).await.map(JsCast::unchecked_into).map_err(reason)
}

async fn list<T: JsCast>(promise: Promise) -> Result<Vec<T>, String> {
    Ok(outcome::<Array>(promise).await?.iter().map(JsCast::unchecked_into).collect())
}

impl Exporter {
    pub(crate) async fn load() -> Result<Self, String> {
        outcome(load_script("export")).await
    }

    /// The page's own stage as it is now, without controls or selection. With `is_light`, it has the light theme's colours.
    pub(crate) fn stage_picture(&self, is_light: bool) -> Result<Picture, String> {
        self.try_stage_picture(is_light).map_err(reason)
    }

    pub(crate) fn figure_svg(&self, picture: &Picture, options: &FigureOptions) -> String {
        self.svg_of(picture, options.to_js())
    }

    /// The words of [`BLANKS`] that a picture has.
    pub(crate) fn blanks(&self, picture: &Picture) -> Vec<String> {
        self.blanks_in(picture).iter().filter_map(|word| word.as_string()).collect()
    }

    /// A job that reports the share that is done, from 0 to 1.
    pub(crate) fn job(&self, report: impl Fn(f64) + 'static) -> Job {
        self.job_with(Closure::<dyn Fn(f64)>::new(report).into_js_value())
    }

    pub(crate) async fn can_encode_mp4(&self) -> bool {
        outcome::<JsValue>(self.try_mp4()).await.is_ok_and(|can| can.is_truthy())
    }

    /// The stage with which the slide at an address opens.
    pub(crate) async fn first_stop(&self, address: &str, job: &Job) -> Result<Picture, String> {
        outcome(self.first_stop_of(address, job)).await
    }

    /// A figure, and its solution if it has blanks.
    pub(crate) async fn figure_files(
        &self,
        picture: &Picture,
        stem: &str,
        options: &FigureOptions,
    ) -> Result<Vec<ExportedFile>, String> {
        list(self.files_of(picture, stem, options.to_js())).await
    }

    /// The same for every stop of the slide at an address, in one archive.
    pub(crate) async fn figure_archive(
        &self,
        address: &str,
        stem: &str,
        options: &FigureOptions,
        job: &Job,
    ) -> Result<Blob, String> {
        outcome(self.archive_of(address, stem, options.to_js(), job)).await
    }

    /// `extension` is `mp4` or `gif`.
    pub(crate) async fn video(&self, address: &str, extension: &str, job: &Job) -> Result<Blob, String> {
        outcome(self.video_of(address, extension, job)).await
    }

    pub(crate) async fn power_point(
        &self,
        address: &str,
        title: &str,
        has_videos: bool,
        job: &Job,
    ) -> Result<Blob, String> {
        outcome(self.power_point_of(address, title, has_videos, job)).await
    }
}
