//! The code that embeds a run in a page or a slide, with a preview.

use leptos::prelude::*;
use web_sys::Url;

use super::Sharing;
use super::source::Steps;
use crate::ui::kit::copy_field::CopyField;
use crate::ui::playground::dialogs::page_url;

/// The kind of document that an embed snippet is written for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum EmbedTarget {
    Page,
    Reveal,
    Slidev,
    Markdown,
}

impl EmbedTarget {
    const ALL: [(Self, &'static str); 4] =
        [(Self::Reveal, "reveal.js"), (Self::Slidev, "Slidev"), (Self::Page, "Web page"), (Self::Markdown, "Markdown")];

    /// The buttons that choose one.
    pub(crate) fn chooser(target: RwSignal<Self>) -> impl IntoView {
        let button = |(own, name): (Self, &'static str)| {
            view! { <button type="button" aria-pressed=move || (target.get() == own).to_string() on:click=move |_| target.set(own)>{name}</button> }
        };
        view! { <div class="segmented" role="group" aria-label="Embed in">{Self::ALL.map(button)}</div> }
    }

    /// Whether the snippet is for a slide deck, in reveal.js or Slidev.
    fn is_slide(self) -> bool {
        matches!(self, Self::Reveal | Self::Slidev)
    }

    /// Where the snippet goes.
    pub(crate) fn instructions(self) -> &'static str {
        match self {
            Self::Reveal => "Paste the section among your slides, and the script once. Both load from this site.",
            Self::Slidev => "Paste this between two slides. It loads from this site.",
            Self::Page => "Paste this into your page’s HTML. It loads from this site.",
            Self::Markdown => "Markdown has no frames, so this is a link.",
        }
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

/// The URL of the script with which a remote steps through a scene on a reveal.js slide.
fn deck_script_url() -> String {
    Url::new_with_base("netsplit-deck.js", &page_url()).map(|url| url.href()).unwrap_or_default()
}

#[derive(Clone, Copy)]
pub(super) struct Embedding {
    target: RwSignal<EmbedTarget>,
    /// Whether a slide replays the proposed steps. A link to the run alone would open where its author left off.
    replays: RwSignal<bool>,
}

impl Embedding {
    pub(super) fn new(steps: Steps) -> Self {
        let replays = steps == Steps::Proposed { replays: true };
        Self { target: RwSignal::new(EmbedTarget::Reveal), replays: RwSignal::new(replays) }
    }

    /// Tracked.
    fn shows_talk(self) -> bool {
        self.target.get().is_slide() && self.replays.get()
    }
}

impl Sharing {
    /// The address with which the chosen kind of document shows `link`, and the code for it. Tracked.
    fn embed_code(self, link: Result<String, String>) -> Result<(String, String), String> {
        let target = self.embedding.target.get();
        let address = target.address(&link?)?;
        let code = target.snippet(&address, &untrack(|| self.source.read_value().title()));
        Ok((address, code))
    }

    pub(super) async fn copy_embed_code(self) {
        let link = match untrack(|| self.embedding.shows_talk()) {
            true => self.talk().await.map(|talk| Ok(talk?.address)),
            false => Some(self.source.read_value().live_address()),
        };
        if let Some(link) = link {
            self.copy(untrack(|| self.embed_code(link)).map(|(_, code)| code), "code");
        }
    }

    fn embedded(self, link: Result<String, String>) -> AnyView {
        match self.embed_code(link) {
            Err(reason) => view! { <p>"This run does not fit into an address: " {reason} "."</p> }.into_any(),
            Ok((address, code)) => {
                let preview = (self.embedding.target.get() != EmbedTarget::Markdown)
                    .then(|| view! { <div class="slide-preview"><iframe src=address title="What it will look like"></iframe></div> });
                view! { {preview} <CopyField label="Code" text=code id="embed-code" /> <p>{self.embedding.target.get().instructions()}</p> }.into_any()
            }
        }
    }

    pub(super) fn embed_options(self) -> AnyView {
        let Embedding { target, replays } = self.embedding;
        let can_replay = move || matches!(self.steps, Steps::Proposed { .. }) && target.get().is_slide();
        let shows_talk = Memo::new(move |_| self.embedding.shows_talk());
        view! {
            {EmbedTarget::chooser(target)}
            <Show when=can_replay>
                <label class="check"><input type="checkbox" id="embed-replays" bind:checked=replays /> "Replay the run from its start, one step for each press"</label>
            </Show>
            {move || match shows_talk.get() {
                true => untrack(|| self.talk_view(move |talk| self.embedded(Ok(talk.address)))),
                false => self.embedded(untrack(|| self.source.read_value().live_address())),
            }}
        }
        .into_any()
    }
}
