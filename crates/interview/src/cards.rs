//! Cards for Anki, as a text file with tabs. Each has an id of its own, so that another import updates it.

use std::fmt::Write;

use super::{Card, Interview, Question};

/// The file's first lines tell Anki how to read it, whatever its user does with other files.
const HEADERS: &str =
    "#separator:tab\n#html:true\n#deck:Netsplit\n#guid column:1\n#tags column:4\n#if matches:update current\n";

/// The note type with a front and a back. Anki names it in the language in which a collection is made, and has no other name for it;
/// of several that a file names, it takes the last that is there.
const FRONT_AND_BACK: &str = "Alap, Basies, Basilare, Basique, Basis, Baza, Bunúsach, Bàsica, Básica, Básico, Cơ bản, De bază, Einfach, \
    Elementari, Grundläggande, Grundlæggende, Grunnleggende, Oddiy, Oinarrizkoa, Osnovna, Perusmalli, \
    Podstawowy, Põhimudel, Temel, Základní, Základný, sampu, Βασικό, Базавая, Базовий, Основен, Основно, \
    Простая, Қарапайым, Үндсэн, Հիմնական, בסיסי, עיקרדיק, أساسي, ئاساسى, ମୌଳିକ, พื้นฐาน, 基本, 基本型, 问答题, Basic";

/// A question of any format.
pub trait HasCards {
    /// Its id, and its cards.
    fn cards(&self) -> (&str, &[Card]);
}

impl HasCards for Interview {
    fn cards(&self) -> (&str, &[Card]) {
        (&self.id, &self.cards)
    }
}

impl HasCards for Question {
    fn cards(&self) -> (&str, &[Card]) {
        (&self.id, &self.cards)
    }
}

/// The cards of questions as a file for Anki.
#[must_use]
pub fn anki<'q, Q: HasCards + 'q>(questions: impl IntoIterator<Item = &'q Q>) -> String {
    let mut text = HEADERS.to_owned();
    for name in FRONT_AND_BACK.split(", ") {
        writeln!(text, "#notetype:{name}").expect("a string takes any text");
    }
    for (id, cards) in questions.into_iter().map(Q::cards) {
        for card in cards {
            let (front, back) = (plain(&card.front), plain(&card.back));
            writeln!(text, "netsplit-{id}-{}\t{front}\t{back}\tnetsplit::{id}", card.id)
                .expect("a string takes any text");
        }
    }
    text
}

/// Text as HTML that shows just that text, in one field of one line.
fn plain(text: &str) -> String {
    let escaped = text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;");
    escaped.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_card_is_a_line_and_shows_its_text() {
        assert_eq!(plain("a < b\n\tand \"c\" & d"), "a &lt; b and &quot;c&quot; &amp; d");
    }
}
