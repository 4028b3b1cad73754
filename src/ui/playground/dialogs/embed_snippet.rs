//! The Embed tab of the share dialog: a preview, a snippet to paste into a page or slide, and image export for places
//! that can't show an iframe.

use leptos::prelude::*;
use leptos::task::spawn_local;
use netsplit_guide::walkthrough::file_stem;
use web_sys::Url;

use super::file::save_exported;
use super::share::{page_url, share_url};
use crate::ui::kit::copy_field::CopyField;
use crate::ui::kit::exporter::{ExportedFile, Exporter, FigureOptions};
use crate::ui::kit::header::PresentRun;
use crate::ui::playground::present::proposed_talk;
use crate::ui::playground::run_state::{RunState, use_run_state};

/// The kind of document that an embed snippet is written for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum EmbedTarget {
    Page,
    Reveal,
    Slidev,
    Markdown,
}

impl EmbedTarget {
    /// Every kind of document to embed a run in, with its label in the drop-down.
    pub(crate) const ALL: [(Self, &'static str); 4] = [
        (Self::Page, "Web page (HTML)"),
        (Self::Reveal, "reveal.js"),
        (Self::Slidev, "Slidev"),
        (Self::Markdown, "Markdown (a link)"),
    ];

    /// Whether the snippet is for a slide deck, in reveal.js or Slidev.
    fn is_slide(self) -> bool {
        matches!(self, Self::Reveal | Self::Slidev)
    }

    /// The address with which this kind of document shows the page at `address`.
    pub(crate) fn address(self, address: &str) -> Result<String, String> {
        let Ok(address) = Url::new(address) else { return Err("this page has no address".to_owned()) };
        if self != Self::Markdown {
            address.search_params().set("embed", "1");
        }
        if self.is_slide() {
            address.search_params().set("mode", "present");
        }
        Ok(address.href())
    }

    /// The HTML or Markdown to paste into this kind of document to embed the URL `address`.
    pub(crate) fn snippet(self, address: &str, title: &str) -> String {
        let (address, title) = (escape_html(address), escape_html(title));
        match self {
            Self::Page => format!(
                "<iframe src=\"{address}\" title=\"Netsplit: {title}\" width=\"960\" height=\"540\" loading=\"lazy\" \
                 allow=\"fullscreen; clipboard-write\" style=\"border: 0; max-width: 100%\"></iframe>"
            ),
            Self::Reveal => format!(
                "<section><iframe data-src=\"{address}\" data-preload title=\"Netsplit: {title}\" \
                 style=\"width: 100%; height: 600px; border: 0\"></iframe></section>\n\
                 <!-- Once in the deck, after reveal.js and before Reveal.initialize(): -->\n\
                 <script src=\"{}\"></script>",
                escape_html(&deck_script_url())
            ),
            // Slidev's front matter is YAML, so the URL must not be HTML-escaped.
            Self::Slidev => format!("---\nlayout: iframe\nurl: \"{}\"\n---\n", address.replace("&amp;", "&")),
            Self::Markdown => format!("[{}]({})", title.replace(['[', ']', '\\'], " "), address.replace("&amp;", "&")),
        }
    }
}

/// Escapes a text for HTML or XML, as content or in a quoted attribute.
fn escape_html(text: &str) -> String {
    text.replace('&', "&amp;").replace('"', "&quot;").replace('<', "&lt;").replace('>', "&gt;")
}

/// The URL that embeds the current run in the kind of document `place`. The untouched home page is embedded as its
/// intro, not as a shared run.
fn embed_url(lab: RunState, place: EmbedTarget) -> Result<String, String> {
    let is_fresh = lab.is_untouched_home() && lab.node_positions.read_untracked().is_empty();
    let address = if is_fresh { page_url() } else { share_url(lab)? };
    place.address(&address)
}

/// The URL of the script with which a remote steps through a scene on a reveal.js slide.
fn deck_script_url() -> String {
    Url::new_with_base("netsplit-deck.js", &page_url()).map(|url| url.href()).unwrap_or_default()
}

/// The stage as it is now, as a file.
async fn figure(stem: &str, is_png: bool) -> Result<Vec<ExportedFile>, String> {
    let exporter = Exporter::load().await?;
    exporter.figure_files(&exporter.stage_picture()?, stem, &FigureOptions { is_png, ..FigureOptions::default() }).await
}

/// The share dialog's Embed tab: a preview, the code to paste, and buttons that save the diagram as PNG or SVG.
#[component]
pub(super) fn EmbedTab() -> impl IntoView {
    let lab = use_run_state();
    let place = RwSignal::new(EmbedTarget::Page);
    let title = lab.title_and_summary().0;
    let said = RwSignal::new(String::new());
    let stem = StoredValue::new(file_stem(&title));
    let save = move |is_png: bool| {
        spawn_local(async move { _ = said.try_set(save_exported(figure(&stem.get_value(), is_png).await)) });
    };
    // On a slide, a link to the run alone would open where its author left off.
    let can_replay =
        use_context::<PresentRun>().is_some() && lab.with_playback(|it| it.session().applied() > 0) == Some(true);
    let replays = RwSignal::new(can_replay);
    let address =
        move || match (place.get().is_slide() && replays.get()).then(|| untrack(|| proposed_talk(lab))).flatten() {
            Some(link) => place.get().address(&link),
            None => embed_url(lab, place.get()),
        };
    let options = EmbedTarget::ALL.map(|(it, words)| {
        view! { <option value=words selected=it == EmbedTarget::Page>{words}</option> }
    });
    let choose = move |event| {
        let chosen = event_target_value(&event);
        place.set(EmbedTarget::ALL.iter().find(|(_, words)| *words == chosen).map_or(EmbedTarget::Page, |(it, _)| *it));
    };
    view! {
        <div class="embed-code">
        <label class="address">"For " <select id="embed-for" on:change=choose>{options.into_iter().collect_view()}</select></label>
        {move || (can_replay && place.get().is_slide()).then(|| view! {
            <label><input type="checkbox" id="embed-replays" bind:checked=replays /> " Replay the run from its start, one step for each press"</label>
        })}
        {move || match address() {
            Err(why) => view! { <p>"This run does not fit into an address: " {why} "."</p> }.into_any(),
            Ok(address) => {
                let text = place.get().snippet(&address, &title);
                let preview = (place.get() != EmbedTarget::Markdown).then(|| {
                    view! { <div class="preview"><iframe src=address.clone() title="What it will look like"></iframe></div> }
                });
                view! {
                    {preview}
                    <CopyField label="Code" text id="embed-code" />
                }
                .into_any()
            }
        }}
        <p>"If you can't embed a frame, export a picture of the stage as it is now."</p>
        <div class="run-file">
            <button type="button" class="go quiet" on:click=move |_| save(true)>"Save as PNG"</button>
            <button type="button" class="go quiet" on:click=move |_| save(false)>"Save as SVG"</button>
            <p role="status">{move || said.get()}</p>
        </div>
        </div>
    }
}
