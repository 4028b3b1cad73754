//! The `cost` table of a step, which shows what the lesson's cluster costs in place of the stage.

use netsplit_session::lesson::{CostClaim, CostFigure, CostScene, Priced, StepKeyword};
use netsplit_sim::protocol::Class;

use crate::keys::{Form, TableDef};
use crate::kinds::{Flag, Keywords, List, MapOf, Text};

const CLASSES: Keywords<Class> = Keywords {
    what: "a class",
    words: &[
        ("PC/EC", Class::ALL[0], "Raft."),
        ("PC/EL", Class::ALL[1], "Raft with local reads."),
        ("PA/EC", Class::ALL[2], "A primary that doesn't wait for its backups."),
        ("PA/EL", Class::ALL[3], "Leaderless replicas with last write wins."),
    ],
};

/// A figure or a name, which `lesson check` reads.
const TYPED: Text = Text { min: 1, max: 30 };

/// Reads `cost`, in the kinds of step that can have it.
pub(super) fn scene(form: &mut Form<'_, '_>, word: StepKeyword) -> Option<Box<CostScene>> {
    if !matches!(word, StepKeyword::Predict | StepKeyword::Run | StepKeyword::Explain | StepKeyword::Explore) {
        return None;
    }
    form.optional("cost", SCENE, "The yearly costs of the lesson's cluster, shown in place of the stage.").map(Box::new)
}

const SCENE: TableDef<CostScene> = TableDef {
    name: "cost",
    heading: "`cost`",
    doc: "A table of yearly costs. A `{run}` step with one plays nothing, so it has no `until`.",
    form: |form| {
        let classes = form.required("classes", List { of: CLASSES, min: 2, max: 4 }, "The classes to compare.");
        let business = form.required("business", TYPED, "The example: `cart`, `checkout`, `ad-budget` or `feed`.");
        let figures = MapOf { key: "an assumption", of: TYPED, max: 10, key_max: 30 };
        let doc = "Figures that replace the example's, named like the flags of `netsplit cost`.";
        let assume = form.optional("assume", figures, doc).unwrap_or_default();
        let priced = Keywords { what: "what is priced", words: &Priced::ALL };
        let priced = form.with_default("priced", priced, "What the bars include.", Priced::Everything);
        let doc = "Whether the break-even is shown, with a price to drag.";
        let has_break_even = form.with_default("break_even", Flag, doc, false);
        let claims = List { of: CLAIM, min: 1, max: 10 };
        let claims = form.optional("claims", claims, "What the step says about these costs.").unwrap_or_default();
        Some(CostScene {
            classes: classes?,
            business: business?,
            assume,
            priced,
            has_break_even,
            claims,
            answers: Vec::new(),
        })
    },
};

pub(super) const CLAIM: TableDef<CostClaim> = TableDef {
    name: "cost claim",
    heading: "a claim about costs",
    doc: "A range in which one figure of a class lies.",
    form: |form| {
        let class = form.required("class", CLASSES, "The class.");
        let of = form.required("of", Keywords { what: "a figure", words: &CostFigure::ALL }, "The figure.");
        let ends = List { of: TYPED, min: 2, max: 2 };
        let between = form.required("between", ends, "The ends of the range, such as `[\"500\", \"2k\"]`.");
        let doc = "Whether the range is for the ratio to the same figure in the previous step.";
        let is_growth = form.with_default("growth", Flag, doc, false);
        Some(CostClaim { class: class?, of: of?, between: between?.try_into().ok()?, is_growth })
    },
};
