//! An interview question as the search sees it.

use netsplit_guide::search::{Document, Kind};
use netsplit_session::lesson::text::{Block, plain_text};

use crate::Interview;

/// The document by which the search finds a question. Its summary is the beginning of the prompt.
#[must_use]
pub fn search_document(question: &Interview) -> Document {
    let lines = |blocks: &[Block]| blocks.iter().flat_map(Block::lines).map(plain_text).collect::<Vec<String>>();
    let mut text = lines(&question.prompt);
    let url = format!("?page=interview&question={}", question.id);
    let mut document = Document::new(Kind::Interview, url, &question.title, text.first().map_or("", String::as_str));
    text.extend(question.answer.iter().flat_map(|passage| lines(&passage.say)));
    text.extend(question.points.iter().map(|point| point.say.clone()));
    text.extend(question.cards.iter().map(|card| format!("{} {}", card.front, card.back)));
    document.text = text.join(" ");
    document.key_phrases = question.tasks.iter().map(|task| task.name.clone()).collect();
    document.key_phrases.push("system design interview question".to_owned());
    document
}
