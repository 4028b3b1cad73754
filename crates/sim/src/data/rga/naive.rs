//! A reference implementation of the text: a plain map of characters with their predecessors, whose order is computed
//! from scratch at every read. Slow, but easy to verify.

use std::collections::BTreeMap;

use super::LetterId;

#[derive(Clone, Debug, PartialEq)]
pub(in crate::data) struct Letter {
    pub(in crate::data) after: Option<LetterId>,
    pub(in crate::data) letter: char,
    pub(in crate::data) is_deleted: bool,
}

/// All characters by id.
#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::data) struct NaiveRga {
    pub(in crate::data) letters: BTreeMap<LetterId, Letter>,
}

impl NaiveRga {
    pub(in crate::data) fn insert(&mut self, first: LetterId, after: Option<LetterId>, text: &str) {
        let mut after = after;
        for (at, letter) in text.chars().enumerate() {
            let id = first.plus(at as u64);
            self.letters.entry(id).or_insert(Letter { after, letter, is_deleted: false });
            after = Some(id);
        }
    }

    pub(in crate::data) fn delete(&mut self, first: LetterId, length: u64) {
        for at in 0..length {
            if let Some(letter) = self.letters.get_mut(&first.plus(at)) {
                letter.is_deleted = true;
            }
        }
    }

    /// All ids in the order of the text: a depth-first walk of the tree of predecessors, the greatest id first.
    pub(in crate::data) fn order(&self) -> Vec<LetterId> {
        let mut children: BTreeMap<Option<LetterId>, Vec<LetterId>> = BTreeMap::new();
        for (id, letter) in &self.letters {
            children.entry(letter.after).or_default().push(*id);
        }
        let mut order = Vec::new();
        // The ids ascend, so the greatest is popped first.
        let mut open = children.remove(&None).unwrap_or_default();
        while let Some(id) = open.pop() {
            order.push(id);
            open.extend(children.remove(&Some(id)).unwrap_or_default());
        }
        order
    }

    pub(in crate::data) fn text(&self) -> String {
        let shown = |id: &LetterId| Some(&self.letters[id]).filter(|letter| !letter.is_deleted);
        self.order().iter().filter_map(shown).map(|letter| letter.letter).collect()
    }
}
