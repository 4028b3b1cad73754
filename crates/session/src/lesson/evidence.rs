//! What on the screen shows that a step's text is true.

use netsplit_sim::words;
use serde::{Deserialize, Serialize};

use super::claim::Fact;
use super::step::{Reading, StageHighlight};

/// Something that a step names in `shown_by`. The page highlights it once the step's run has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Evidence {
    Mark(StageHighlight),
    Area(Area),
    Reading(Reading),
}

words! {
    /// A part of the page that can show a step's result.
    Area {
        Timeline = "timeline", "The timeline. Under load, the chart or histogram in its place.";
        Board = "board", "The logs, terms or apps beside the stage.";
        Picture = "picture", "The results of a space-time diagram, or the picture of a run under load.";
        Figures = "figures", "Under load, the figures in the panel.";
    }
}

impl Evidence {
    /// Whether a viewer could tell from it that a fact holds.
    #[must_use]
    pub fn can_show(self, fact: &Fact) -> bool {
        let subjects = fact.names();
        match self {
            Self::Mark(StageHighlight::End(end)) => match (end.node(), end.client()) {
                (Some(node), _) => {
                    is_about_nodes(fact) && (subjects.nodes.is_empty() || subjects.nodes.contains(&node))
                }
                (_, Some(client)) => {
                    subjects.clients.contains(&client) || subjects.clients.is_empty() && is_about_clients(fact)
                }
                (None, None) => false,
            },
            Self::Mark(StageHighlight::Link(_)) => is_about_links(fact) || matches!(fact, Fact::Measure { .. }),
            Self::Mark(StageHighlight::Event(_)) => matches!(fact, Fact::Measure { .. } | Fact::Violated(_)),
            Self::Mark(StageHighlight::Shard(_)) | Self::Area(Area::Figures) => matches!(fact, Fact::Metric { .. }),
            Self::Area(Area::Timeline) => {
                let is_about_leaders =
                    matches!(fact, Fact::Leaders(_) | Fact::Leads(_) | Fact::Elections(_) | Fact::Term { .. });
                is_about_clients(fact)
                    || is_about_links(fact)
                    || is_about_leaders
                    || matches!(fact, Fact::Metric { .. })
            }
            Self::Area(Area::Board | Area::Picture) => !matches!(fact, Fact::BytesSent(_)),
            Self::Reading(reading) => is_measured_by(reading, fact),
        }
    }
}

fn is_about_links(fact: &Fact) -> bool {
    matches!(fact, Fact::Sides(_) | Fact::SideSizes(_) | Fact::Cut(_) | Fact::Isolated(_))
}

fn is_about_clients(fact: &Fact) -> bool {
    let is_about_all = matches!(
        fact,
        Fact::Operations { .. } | Fact::Satisfies(_) | Fact::Violates(_) | Fact::StaleReads(_) | Fact::Believers(_)
    );
    is_about_all || matches!(fact, Fact::Broken(_) | Fact::Violated(_)) || !fact.names().clients.is_empty()
}

fn is_about_nodes(fact: &Fact) -> bool {
    let is_invariant = matches!(fact, Fact::Broken(_) | Fact::Violated(_));
    let is_total = matches!(fact, Fact::BytesSent(_) | Fact::Metric { .. });
    is_invariant || !fact.names().nodes.is_empty() || !is_about_clients(fact) && !is_total
}

fn is_measured_by(reading: Reading, fact: &Fact) -> bool {
    match reading {
        Reading::Availability => {
            matches!(fact, Fact::Operations { .. } | Fact::Outcome { .. } | Fact::LastOutcome { .. })
        }
        Reading::Latency => matches!(fact, Fact::LastTook { .. } | Fact::Operations { .. } | Fact::Outcome { .. }),
        Reading::Leaders => matches!(fact, Fact::Elections(_) | Fact::Term { .. } | Fact::Leaders(_) | Fact::Leads(_)),
        Reading::Short => matches!(fact, Fact::Committed { .. } | Fact::LastIndex { .. }),
        Reading::Messages => matches!(fact, Fact::BytesSent(_)),
        Reading::Consistency => {
            matches!(
                fact,
                Fact::Satisfies(_)
                    | Fact::Violates(_)
                    | Fact::StaleReads(_)
                    | Fact::LastRead { .. }
                    | Fact::Agree { .. }
            )
        }
    }
}
