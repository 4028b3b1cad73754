//! The scene as it is now for other pages and slides: what it will look like there, what to copy, and a still for those that take no frame.

use leptos::prelude::*;
use leptos::task::spawn_local;
use web_sys::Url;

use super::file::{save, save_data};
use super::share::{page_address, share_address};
use super::to_copy::ToCopy;
use crate::ui::export_picture;
use crate::ui::lab::{Lab, use_lab};

/// Where a scene can go.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Place {
    Page,
    Reveal,
    Slidev,
    Markdown,
}

impl Place {
    const ALL: [(Self, &'static str); 4] = [
        (Self::Page, "Web page (HTML)"),
        (Self::Reveal, "reveal.js"),
        (Self::Slidev, "Slidev"),
        (Self::Markdown, "Markdown (a link)"),
    ];

    fn is_slide(self) -> bool {
        matches!(self, Self::Reveal | Self::Slidev)
    }

    /// What to copy.
    fn text(self, address: &str, title: &str) -> String {
        let (address, title) = (escaped(address), escaped(title));
        match self {
            Self::Page => format!(
                "<iframe src=\"{address}\" title=\"Netsplit: {title}\" width=\"960\" height=\"540\" loading=\"lazy\" \
                 allow=\"fullscreen; clipboard-write\" style=\"border: 0; max-width: 100%\"></iframe>"
            ),
            Self::Reveal => format!(
                "<section><iframe data-src=\"{address}\" data-preload title=\"Netsplit: {title}\" \
                 style=\"width: 100%; height: 600px; border: 0\"></iframe></section>"
            ),
            // In its front matter, an address is a text like any other.
            Self::Slidev => format!("---\nlayout: iframe\nurl: \"{}\"\n---\n", address.replace("&amp;", "&")),
            Self::Markdown => format!("[{}]({})", title.replace(['[', ']'], " "), address.replace("&amp;", "&")),
        }
    }
}

fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('"', "&quot;").replace('<', "&lt;").replace('>', "&gt;")
}

/// The address of the scene. The first screen before its first cut is a story of its own.
fn address_of(lab: Lab, place: Place) -> Result<String, String> {
    let is_fresh = lab.is_home.get_untracked()
        && lab.read(|playback| playback.session().active_branch().commands().is_empty()) == Some(true);
    let address = if is_fresh { page_address() } else { share_address(lab)? };
    let Ok(address) = Url::new(&address) else { return Err("this page has no address".to_owned()) };
    if place != Place::Markdown {
        address.search_params().set("embed", "1");
    }
    if place.is_slide() {
        address.search_params().set("mode", "present");
    }
    Ok(address.href())
}

#[component]
pub(super) fn Embed() -> impl IntoView {
    let lab = use_lab();
    let place = RwSignal::new(Place::Page);
    let title = lab.about().0;
    let said = RwSignal::new(String::new());
    let save_svg = move |_| match export_picture::svg() {
        Some(svg) => said.set(save(&svg, "image/svg+xml", "netsplit.svg")),
        None => said.set("There is no picture yet.".to_owned()),
    };
    let save_png = move |_| {
        spawn_local(async move {
            said.set(match export_picture::png().await {
                Ok(address) => save_data(&address, "netsplit.png"),
                Err(why) => format!("No picture: {why}."),
            });
        });
    };
    let options = Place::ALL.map(|(it, words)| {
        view! { <option value=words selected=it == Place::Page>{words}</option> }
    });
    let choose = move |event| {
        let chosen = event_target_value(&event);
        place.set(Place::ALL.iter().find(|(_, words)| *words == chosen).map_or(Place::Page, |(it, _)| *it));
    };
    view! {
        <div class="embed-code">
        <label class="address">"For " <select id="embed-for" on:change=choose>{options.into_iter().collect_view()}</select></label>
        {move || match address_of(lab, place.get()) {
            Err(why) => view! { <p>"This run does not fit into an address: " {why} "."</p> }.into_any(),
            Ok(address) => {
                let text = place.get().text(&address, &title);
                let preview = (place.get() != Place::Markdown).then(|| {
                    view! { <div class="preview"><iframe src=address.clone() title="What it will look like"></iframe></div> }
                });
                view! {
                    {preview}
                    <ToCopy label="Code" text id="embed-code" />
                }
                .into_any()
            }
        }}
        <p>"Where no frame can go, take a picture of the stage as it is now."</p>
        <div class="run-file">
            <button type="button" class="go quiet" on:click=save_png>"Save as PNG"</button>
            <button type="button" class="go quiet" on:click=save_svg>"Save as SVG"</button>
            <p role="status">{move || said.get()}</p>
        </div>
        </div>
    }
}
