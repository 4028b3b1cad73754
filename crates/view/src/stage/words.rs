//! The last step of a frame: the nodes' accessible names and the summary, in the words of the database that is running.

use crate::facts::{QuorumProgress, QuorumResponse};
use crate::stage::mechanisms::{Mechanisms, SideNote};
use crate::stage::nodes::SeenNode;
use crate::stage::partition_preview::Forecast;
use crate::stage::screen_reader_summary::summarize_stage;
use crate::stage::values_on_discs::OwnValue;
use crate::stage::{NodeFrame, StageFrame};

/// What the words need besides the frame.
pub(super) struct Wording<'a> {
    /// The facts behind the frame's nodes, in the same order.
    pub(super) nodes: &'a [SeenNode],
    pub(super) forecast: Option<Forecast>,
    pub(super) own_values: &'a [OwnValue],
    /// Whether the database's own terms replace "primary", "backup" and "epoch".
    pub(super) rewords: bool,
}

pub(super) fn with_words(frame: StageFrame, wording: &Wording<'_>) -> StageFrame {
    let reword = |text: &str| if wording.rewords { frame.terms.reword(text) } else { text.to_owned() };
    let node = |(node, seen): (&NodeFrame, &SeenNode)| NodeFrame {
        role_label: reword(&node.role_label),
        accessible_name: reword(&accessible_name(&frame, node, seen, wording.own_values)),
        ..node.clone()
    };
    let nodes = frame.nodes.iter().zip(wording.nodes).map(node).collect();
    let forecast = wording.forecast.as_ref().map(|it| format!(" {it}")).unwrap_or_default();
    let summary = reword(&(summarize_stage(&frame, &frame.sides, frame.terms) + &forecast));
    let side_notes =
        frame.mechanisms.side_notes.iter().map(|note| SideNote { text: reword(&note.text), ..note.clone() }).collect();
    StageFrame { nodes, summary, mechanisms: Mechanisms { side_notes, ..frame.mechanisms }, ..frame }
}

/// What a node is counting. If its pips are about another request or an election, they decide.
fn quorum_progress(frame: &StageFrame, node: &NodeFrame) -> Option<QuorumProgress> {
    let own = node.quorum_progress?;
    match frame.counts.iter().map(|it| &it.tally).find(|it| it.node == node.id) {
        Some(tally) if tally.op.is_some() => {
            let received = (tally.counted.len() + tally.late.len()) as u8;
            Some(QuorumProgress::of_request(own.counted, received, tally.members, tally.needed))
        }
        Some(_) if own.counted == QuorumResponse::Stored => None,
        _ => Some(own),
    }
}

/// "n1, leader, term 2, x = 5, 2 of 4 links cut".
fn accessible_name(frame: &StageFrame, node: &NodeFrame, seen: &SeenNode, own_values: &[OwnValue]) -> String {
    let mut clauses = vec![node.id.to_string()];
    match &seen.facts.description {
        _ if node.is_hidden && node.role_label.is_empty() => clauses.push("nothing known".to_owned()),
        Some(description) if node.role_label == seen.facts.label => clauses.push(description.clone()),
        _ => {
            clauses.push(node.role_label.clone());
            clauses.extend(seen.facts.state.iter().cloned());
            clauses.extend(quorum_progress(frame, node).map(|it| it.label()));
        }
    }
    clauses.extend(seen.cut_links.map(|(cut, all)| format!("{cut} of {all} links cut")));
    clauses.extend((node.queued > 0).then(|| format!("{} queued", node.queued)));
    let card = frame.diagram.as_ref().and_then(|it| it.card(node.id)).filter(|_| !node.is_hidden);
    clauses.extend(card.map(|card| card.summary.join(", ").trim_end_matches(", ").to_owned()));
    clauses.extend(frame.map.as_ref().and_then(|map| map.site(node.id.into())).map(|site| format!("in {}", site.name)));
    let own = own_values.iter().find(|it| it.node == node.id).filter(|_| frame.diagram.is_none());
    clauses.extend(own.map(|it| format!("{} = {}", it.key, it.held.value)));
    if node.key_state.as_ref().is_some_and(|it| it.in_write_quorum) {
        clauses.push("acknowledged the last successful write".to_owned());
    }
    clauses.join(", ")
}
