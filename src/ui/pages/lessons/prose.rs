//! Renders a lesson's text: blocks and spans as elements, and glossary terms as buttons with their meaning.

use leptos::prelude::*;
use netsplit_guide::glossary::TermFinder;
use netsplit_session::lesson::Citation;
use netsplit_session::lesson::text::{Block, TextSpan};

use crate::ui::kit::glossary::Term;
use crate::ui::playground::new_window;
use crate::ui::playground::run_state::RunState;

/// Renders a line of lesson text with its inline formatting.
pub(crate) fn line(spans: &[TextSpan]) -> impl IntoView + use<> {
    line_with_terms(spans, &mut TermFinder::default())
}

/// Renders a line, with a button for each glossary term that `terms` hasn't seen yet.
pub(crate) fn line_with_terms(spans: &[TextSpan], terms: &mut TermFinder) -> Vec<AnyView> {
    let mut pieces: Vec<Piece<'_>> = Vec::new();
    for span in spans {
        pieces.extend(terms.split(span).into_iter().map(|(text, meaning)| Piece {
            span,
            text,
            meaning,
            punctuation: "",
        }));
    }
    // A line may break after any button, so the punctuation that follows a term has to be tied to it.
    for at in 1..pieces.len() {
        if pieces[at - 1].meaning.is_some() {
            let text = pieces[at].text;
            let rest = text.trim_start_matches([',', '.', ':', ';', '?', '!', ')']);
            (pieces[at - 1].punctuation, pieces[at].text) = text.split_at(text.len() - rest.len());
        }
    }
    pieces.into_iter().map(piece).collect()
}

/// A glossary term, or text between terms, in the style of its `span`.
struct Piece<'a> {
    span: &'a TextSpan,
    text: &'a str,
    meaning: Option<Vec<TextSpan>>,
    punctuation: &'a str,
}

/// Renders a piece of lesson text, as a button if it is a term.
fn piece(Piece { span, text, meaning, punctuation }: Piece<'_>) -> AnyView {
    let content = match meaning {
        Some(meaning) => view! { <Term word=text.to_owned() place="term">{line(&meaning)}</Term> }.into_any(),
        None => text.to_owned().into_any(),
    };
    match punctuation.to_owned() {
        none if none.is_empty() => styled(span, content),
        punctuation => view! { <span class="unbroken">{styled(span, content)}{punctuation}</span> }.into_any(),
    }
}

/// Renders text as plain, bold, emphasised or code, like `span`.
fn styled(span: &TextSpan, text: AnyView) -> AnyView {
    match span {
        TextSpan::Plain(_) => text,
        TextSpan::Strong(_) => view! { <strong>{text}</strong> }.into_any(),
        TextSpan::Em(_) => view! { <em>{text}</em> }.into_any(),
        TextSpan::Code(_) => view! { <code>{text}</code> }.into_any(),
    }
}

/// Renders paragraphs and lists of lesson text, without turning glossary terms into buttons.
pub(crate) fn blocks(blocks: &[Block]) -> impl IntoView + use<> {
    blocks_with_terms(blocks, &mut TermFinder::default())
}

/// Renders paragraphs and lists, with a button for each glossary term that `terms` hasn't seen yet.
pub(super) fn blocks_with_terms(blocks: &[Block], terms: &mut TermFinder) -> Vec<AnyView> {
    blocks.iter().map(|it| block(it, terms)).collect()
}

/// Renders a paragraph or list of a lesson's text, with its glossary terms as buttons.
fn block(block: &Block, terms: &mut TermFinder) -> AnyView {
    let mut items = |items: &[Vec<TextSpan>]| {
        items.iter().map(|item| view! { <li>{line_with_terms(item, terms)}</li> }.into_any()).collect::<Vec<AnyView>>()
    };
    match block {
        Block::Paragraph(spans) => view! { <p>{line_with_terms(spans, terms)}</p> }.into_any(),
        Block::Bullets(list) => view! { <ul>{items(list)}</ul> }.into_any(),
        Block::Numbers(list) => view! { <ol>{items(list)}</ol> }.into_any(),
        Block::Break => ().into_any(),
    }
}

/// A collapsible list of the citations that a step uses, given as indexes into `all`; `None` if there are none.
pub(super) fn sources(all: &[Citation], used: &[usize]) -> Option<impl IntoView + use<>> {
    let items: Vec<AnyView> = used.iter().filter_map(|at| all.get(*at)).map(source).collect();
    (!items.is_empty())
        .then(|| view! { <details class="sources"><summary>"Sources"</summary><ul>{items}</ul></details> })
}

/// Renders a citation as a list item, linked if it has a URL.
fn source(source: &Citation) -> AnyView {
    let (run_state, title) = (use_context::<RunState>(), source.title.clone());
    match source.url.clone() {
        Some(url) => view! { <li><a href=url target="_blank" rel="noopener noreferrer" on:click=move |event| run_state.into_iter().for_each(|it| new_window::handle_click(it, &event))>{title}</a></li> }.into_any(),
        None => view! { <li>{title}</li> }.into_any(),
    }
}
