//! Renders a lesson's text: blocks and spans as elements, and glossary terms as buttons with their meaning.

use leptos::html::Span as SpanElement;
use leptos::prelude::*;
use netsplit_session::lesson::text::{Block, TextSpan, before_and_after};
use netsplit_session::lesson::{Citation, GlossaryEntry};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use super::state::LessonPlayer;
use crate::ui::new_window;
use crate::ui::run_state::use_run_state;

/// Renders a line of lesson text with its inline formatting.
pub(crate) fn line(spans: &[TextSpan]) -> impl IntoView + use<> {
    spans.iter().map(span).collect_view()
}

/// Renders one piece of lesson text as plain, bold, emphasised or code.
fn span(span: &TextSpan) -> AnyView {
    match span {
        TextSpan::Plain(text) => text.clone().into_any(),
        TextSpan::Strong(text) => view! { <strong>{text.clone()}</strong> }.into_any(),
        TextSpan::Em(text) => view! { <em>{text.clone()}</em> }.into_any(),
        TextSpan::Code(text) => view! { <code>{text.clone()}</code> }.into_any(),
    }
}

/// Renders paragraphs and lists of lesson text, without turning glossary terms into buttons.
pub(crate) fn blocks(blocks: &[Block]) -> impl IntoView + use<> {
    blocks.iter().map(|it| block(it, &mut UnusedTerms::none())).collect_view()
}

/// Renders the part of a step's text that is shown before the step is done. The first use of each of the lesson's
/// glossary terms is a button.
pub(super) fn step_text(course: LessonPlayer, text: &[Block]) -> impl IntoView + use<> {
    let lesson = course.lesson();
    let mut terms = UnusedTerms { remaining: lesson.glossary.iter().collect() };
    before_and_after(text).0.iter().map(|it| block(it, &mut terms)).collect_view()
}

/// Renders a paragraph or list, turning the first use of each glossary term in `terms` into a button.
fn block(block: &Block, terms: &mut UnusedTerms<'_>) -> AnyView {
    let mut items = |items: &[Vec<TextSpan>]| {
        items.iter().map(|item| view! { <li>{terms.line(item)}</li> }.into_any()).collect::<Vec<AnyView>>()
    };
    match block {
        Block::Paragraph(spans) => view! { <p>{terms.line(spans)}</p> }.into_any(),
        Block::Bullets(list) => view! { <ul>{items(list)}</ul> }.into_any(),
        Block::Numbers(list) => view! { <ol>{items(list)}</ol> }.into_any(),
        Block::Break => ().into_any(),
    }
}

/// The glossary terms that a text has not used yet.
struct UnusedTerms<'a> {
    remaining: Vec<&'a GlossaryEntry>,
}

impl UnusedTerms<'_> {
    /// No glossary terms, for text in which no word should become a button.
    fn none() -> Self {
        Self { remaining: Vec::new() }
    }

    /// Renders a line, turning the first use of each glossary term into a button.
    fn line(&mut self, spans: &[TextSpan]) -> Vec<AnyView> {
        let mut out = Vec::new();
        for it in spans {
            match it {
                TextSpan::Plain(text) => self.split(text, &mut out),
                TextSpan::Strong(_) | TextSpan::Em(_) | TextSpan::Code(_) => out.push(span(it)),
            }
        }
        out
    }

    /// Appends a text to `out`, with the first use of each remaining glossary term as a button.
    fn split(&mut self, text: &str, out: &mut Vec<AnyView>) {
        let found = self
            .remaining
            .iter()
            .enumerate()
            .filter_map(|(at, entry)| Some((find_whole_word(text, &entry.word)?, at)))
            .min();
        let Some((start, at)) = found else {
            out.push(text.to_owned().into_any());
            return;
        };
        let entry = self.remaining.remove(at);
        let end = start + entry.word.len();
        out.push(text[..start].to_owned().into_any());
        let (word, meaning) = (text[start..end].to_owned(), entry.meaning.clone());
        out.push(view! { <GlossaryTerm word meaning /> }.into_any());
        self.split(&text[end..], out);
    }
}

/// Where a text contains a word, as a whole word.
fn find_whole_word(text: &str, word: &str) -> Option<usize> {
    let is_letter = |letter: Option<char>| letter.is_some_and(char::is_alphanumeric);
    text.match_indices(word)
        .map(|(at, _)| at)
        .find(|&at| !is_letter(text[..at].chars().next_back()) && !is_letter(text[at + word.len()..].chars().next()))
}

/// A glossary term as a button. It shows its meaning in a native popover, which Escape closes.
#[component]
fn GlossaryTerm(word: String, meaning: Vec<TextSpan>) -> impl IntoView {
    let id = format!("term-{}", word.replace(' ', "-"));
    let card = NodeRef::<SpanElement>::new();
    let target = id.clone();
    let place = move |event: leptos::ev::MouseEvent| {
        let button = event.current_target().and_then(|target| target.dyn_into::<HtmlElement>().ok());
        if let (Some(button), Some(card)) = (button, card.get_untracked()) {
            let rect = button.get_bounding_client_rect();
            let left = rect.left().min(window_width() - 300.0).max(8.0);
            let style = HtmlElement::style(&card);
            let _ = style.set_property("left", &format!("{left}px"));
            let _ = style.set_property("top", &format!("{}px", rect.bottom() + 6.0));
        }
    };
    let heading = word.clone();
    view! {
        <button type="button" class="term" popovertarget=target on:click=place>{word}</button>
        <span class="meaning" popover="auto" id=id node_ref=card>
            <strong>{heading} ": "</strong>
            {line(&meaning)}
        </span>
    }
}

fn window_width() -> f64 {
    window().inner_width().ok().and_then(|width| width.as_f64()).unwrap_or(400.0)
}

/// A collapsible list of the citations that a step uses, given as indexes into `all`; `None` if there are none.
pub(super) fn sources(all: &[Citation], used: &[usize]) -> Option<impl IntoView + use<>> {
    let items: Vec<AnyView> = used.iter().filter_map(|at| all.get(*at)).map(source).collect();
    (!items.is_empty())
        .then(|| view! { <details class="sources"><summary>"Sources"</summary><ul>{items}</ul></details> })
}

/// Renders a citation as a list item, linked if it has a URL.
fn source(source: &Citation) -> AnyView {
    let (run_state, title) = (use_run_state(), source.title.clone());
    match source.url.clone() {
        Some(url) => view! { <li><a href=url target="_blank" rel="noopener noreferrer" on:click=move |event| new_window::handle_click(run_state, &event)>{title}</a></li> }.into_any(),
        None => view! { <li>{title}</li> }.into_any(),
    }
}
