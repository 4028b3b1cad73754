//! Questions of every format, and the compiled list that the page loads.

use netsplit_session::lesson::packed::{PackedError, unpack};
use netsplit_view::search::Document;
use serde::{Deserialize, Serialize};

use crate::design::{DESIGN_FORMAT, DesignQuestion};
use crate::{Interview, Interviews, search_document};

/// A question of any format.
#[derive(Clone, Debug, PartialEq)]
pub struct AnyQuestion {
    /// In format 3, it has only the texts: no decisions, tasks or scenarios.
    pub text: Interview,
    pub design: Option<DesignQuestion>,
}

impl AnyQuestion {
    /// The document by which the search finds it.
    #[must_use]
    pub fn search_document(&self) -> Document {
        let mut document = search_document(&self.text);
        if let Some(design) = &self.design {
            document.summary.clone_from(&design.listing.summary);
            document.key_phrases.extend(design.listing.topics.iter().cloned());
            let options = design.choices.iter().flat_map(|choice| &choice.options);
            document.text.extend(options.map(|it| format!(" {}", it.label)));
        }
        document
    }
}

/// A list of format 3: one of format 2, with the designs beside it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct QuestionList {
    pub format: u32,
    pub questions: Vec<Interview>,
    pub designs: Vec<DesignQuestion>,
}

impl QuestionList {
    /// Decodes a packed list of any format. An older one keeps its format number.
    pub fn unpack(bytes: &[u8]) -> Result<Self, PackedError> {
        match unpack::<Self>(bytes) {
            Ok(list) if list.format >= DESIGN_FORMAT => Ok(list),
            _ => Interviews::unpack(bytes).map(Self::from),
        }
    }

    #[must_use]
    pub fn into_questions(self) -> Vec<AnyQuestion> {
        let mut designs = self.designs;
        let join = |text: Interview| {
            let design = designs.iter().position(|it| it.id == text.id).map(|at| designs.swap_remove(at));
            AnyQuestion { text, design }
        };
        self.questions.into_iter().map(join).collect()
    }
}

impl From<Interviews> for QuestionList {
    fn from(Interviews { format, questions }: Interviews) -> Self {
        Self { format, questions, designs: Vec::new() }
    }
}

impl From<Vec<AnyQuestion>> for QuestionList {
    fn from(all: Vec<AnyQuestion>) -> Self {
        let (questions, designs): (Vec<_>, Vec<_>) = all.into_iter().map(|it| (it.text, it.design)).unzip();
        Self { format: DESIGN_FORMAT, questions, designs: designs.into_iter().flatten().collect() }
    }
}
