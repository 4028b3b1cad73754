//! A cut that the user has drawn across a diagram, and whether it is consistent (K. M. Chandy and L. Lamport, 1985). It is if
//! every message that is received before it was also sent before it.

use netsplit_sim::base::{NodeId, SimTime};

use super::{Arrow, ArrowEnd, Event, EventId, Form, Shading, SpaceTime, Table, Tone};
use crate::text::describe::count;
use crate::text::headline::Headline;

/// The messages that cross a cut, as indexes of arrows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Crossings {
    /// Those that are received before the cut and sent after it. Any of them makes it inconsistent.
    pub orphans: Vec<usize>,
    /// Those that are sent before the cut and not received before it, unless they are lost.
    pub in_flight: Vec<usize>,
}

impl Crossings {
    /// `cut` has, for each line, the time up to which its events are before the cut.
    #[must_use]
    pub fn of(diagram: &SpaceTime, cut: &[SimTime]) -> Self {
        let mut found = Self::default();
        for (at, arrow) in diagram.arrows.iter().enumerate() {
            let is_sent = is_before(&diagram.events[arrow.from], cut);
            match arrow.end {
                ArrowEnd::At(receipt) if is_before(&diagram.events[receipt], cut) => {
                    found.orphans.extend((!is_sent).then_some(at));
                }
                ArrowEnd::At(_) | ArrowEnd::InFlight(_) => found.in_flight.extend(is_sent.then_some(at)),
                ArrowEnd::Lost(_) => {}
            }
        }
        found
    }
}

fn is_before(event: &Event, cut: &[SimTime]) -> bool {
    event.at <= cut[event.node.slot()]
}

impl SpaceTime {
    /// Shows a cut, and says whether it is consistent. Where it lies beyond the cursor, it stops there.
    pub fn show_cut(&mut self, cut: &[SimTime], selected: Option<EventId>) {
        let cut: Vec<SimTime> = cut.iter().map(|at| self.now.min(*at)).collect();
        let crossings = Crossings::of(self, &cut);
        (self.headline, self.table) = (self.judge(&crossings), Some(self.cut_table(&cut)));
        for (arrows, tone, tag) in
            [(&crossings.orphans, Tone::Wrong, "sent after the cut"), (&crossings.in_flight, Tone::First, "in flight")]
        {
            for at in arrows {
                (self.arrows[*at].tone, self.arrows[*at].tag) = (tone, Some(tag.to_owned()));
            }
        }
        let nodes = || (0..cut.len()).map(NodeId::from_slot);
        nodes().for_each(|node| self.insert_handle(node, cut[node.slot()]));
        self.shading = Shading::Cut(nodes().map(|node| self.find(EventId::Cut(node))).collect());
        self.selected = selected.and_then(|id| self.find(id));
    }

    fn insert_handle(&mut self, node: NodeId, at: SimTime) {
        let place = self.events.partition_point(|event| event.at <= at);
        let before = self.events[..place].iter().filter(|event| event.node == node).count();
        let description = format!("The cut crosses {node} after {}.", count(before as u64, "event", "events"));
        let (id, form, tone) = (EventId::Cut(node), Form::Handle, Tone::Second);
        self.events.insert(place, Event { id, node, at, form, tone, label: None, name: None, description });
        for arrow in &mut self.arrows {
            arrow.from += usize::from(arrow.from >= place);
            if let ArrowEnd::At(receipt) = &mut arrow.end {
                *receipt += usize::from(*receipt >= place);
            }
        }
    }

    fn judge(&self, crossings: &Crossings) -> Headline {
        let Some(&orphan) = crossings.orphans.first() else {
            let crossing = match crossings.in_flight.len() {
                0 => "No message is in flight across it.".to_owned(),
                some => format!(
                    "{} in flight across it, which is allowed.",
                    count(some as u64, "message is", "messages are")
                ),
            };
            let detail = format!("Every message that is received before the cut was also sent before it. {crossing}");
            return Headline { text: "This cut is consistent.".to_owned(), detail, is_violation: false };
        };
        let others = match crossings.orphans.len() as u64 - 1 {
            0 => String::new(),
            more => format!(" The same goes for {}.", count(more, "other message", "other messages")),
        };
        let detail =
            format!("{} No real state has an effect without its cause.{others}", self.blame(&self.arrows[orphan]));
        Headline { text: "This cut is inconsistent.".to_owned(), detail, is_violation: true }
    }

    fn blame(&self, orphan: &Arrow) -> String {
        let name = |event: usize| self.events[event].name.map(|name| format!(" ({name})")).unwrap_or_default();
        let receipt = if let ArrowEnd::At(event) = orphan.end { name(event) } else { String::new() };
        let (from, to) = (orphan.id.from, orphan.id.to);
        format!(
            "{to} receives a message before the cut{receipt}, but {from} sends it after the cut{}.",
            name(orphan.from)
        )
    }

    /// How many events of each node are before the cut, and how many are in the causal past of those. The two rows are
    /// the same exactly if the cut is consistent (F. Mattern, 1989).
    fn cut_table(&self, cut: &[SimTime]) -> Table {
        let mut is_needed: Vec<bool> = self.events.iter().map(|event| is_before(event, cut)).collect();
        let has = self.count_by_node(&is_needed);
        for (at, event) in self.events.iter().enumerate().rev() {
            let previous = self.events[..at].iter().rposition(|other| other.node == event.node);
            for cause in previous.into_iter().chain(self.arrow_into(at).map(|arrow| arrow.from)) {
                is_needed[cause] |= is_needed[at];
            }
        }
        let needs = self.count_by_node(&is_needed);
        let row = |name: &str, counts: &[usize]| {
            let cells = counts.iter().zip(&has).map(|(count, has)| (count.to_string(), count > has));
            [(name.to_owned(), false)].into_iter().chain(cells).collect()
        };
        let nodes = (0..cut.len()).map(|slot| NodeId::from_slot(slot).to_string());
        Table {
            title: "Events before the cut".to_owned(),
            head: [String::new()].into_iter().chain(nodes).collect(),
            rows: vec![row("as drawn", &has), row("with causes", &needs)],
            is_centred: true,
        }
    }

    fn count_by_node(&self, is_counted: &[bool]) -> Vec<usize> {
        let mut counts = vec![0; self.lines.len()];
        for (event, is_counted) in self.events.iter().zip(is_counted) {
            counts[event.node.slot()] += usize::from(*is_counted);
        }
        counts
    }
}
