//! Questions of every format, and the compiled list that the page loads.

use netsplit_guide::search::Document;
use netsplit_session::lesson::packed::{PackedError, unpack};
use serde::{Deserialize, Serialize};

use crate::design::{DESIGN_FORMAT, DesignQuestion, FIRST_DESIGN_FORMAT};
use crate::{Interview, Interviews, search_document};

/// An interview question of any file format: its texts and, from format 3 on, the part in which a design is built.
#[derive(Clone, Debug, PartialEq)]
pub struct AnyQuestion {
    /// The whole question in formats 1 and 2. From format 3 on, only the texts: no decisions, tasks or scenarios.
    pub text: Interview,
    /// The choices, trials and requirements of a question. `None` in formats 1 and 2.
    pub design: Option<DesignQuestion>,
}

impl AnyQuestion {
    /// The question's entry in the search index. From format 3 on, it includes the summary, the topics and the options'
    /// labels.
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

/// The compiled list of interview questions that the page loads, which can hold questions of every format.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct QuestionList {
    /// The format version in which the list was compiled. A format 1 list has 2 once it is unpacked.
    pub format: u32,
    /// Every question; of those that have a design part, only the texts.
    pub questions: Vec<Interview>,
    /// The design parts of the questions that have one, which are matched to `questions` by id.
    pub designs: Vec<DesignQuestion>,
}

impl QuestionList {
    /// Decodes a packed list of any format. One of format 1 or 2 comes back as format 2, without designs.
    pub fn unpack(bytes: &[u8]) -> Result<Self, PackedError> {
        match unpack::<Self>(bytes) {
            Ok(list) if list.format >= FIRST_DESIGN_FORMAT => Ok(list),
            _ => Interviews::unpack(bytes).map(Self::from),
        }
    }

    /// Pairs each question's texts with the design part that has the same id, if any, keeping the questions' order.
    #[must_use]
    pub fn into_questions(self) -> Vec<AnyQuestion> {
        let mut designs = self.designs;
        let join = |text: Interview| {
            let design = designs.iter().position(|it| it.id == text.id).map(|at| designs.swap_remove(at));
            AnyQuestion { design: design.map(|it| it.with_defaults(text.is_exercise)), text }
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
