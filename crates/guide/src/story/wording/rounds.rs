//! The words for an add and the read that follows it on the PACELC map.

use netsplit_sim::base::SimDuration;
use netsplit_sim::protocol::{Class, Otherwise};
use netsplit_view::stage::map::format_whole_ms;

use super::{Wording, Words};
use crate::setup::Rhythm;
use crate::story::statement::{Freshness, Route};

impl Wording<'_> {
    pub(super) fn add_then_read(&self, class: Class, route: &Route, gap: SimDuration, places: &[String; 2]) -> Words {
        let (writer, reader, gap) = (self.name(Rhythm::WRITER), self.name(Rhythm::READER), format_whole_ms(gap));
        let how = match route {
            Route::OneReplica { is_nearest: true } => "each request uses the nearest replica",
            Route::OneReplica { is_nearest: false } => "each request uses only one replica",
            Route::LocalRead => "adds wait for a quorum, but reads don’t",
            Route::ThroughLeader(_) => "both requests must wait",
            Route::ThroughPrimary => "both requests go to the primary",
        };
        let detail = if let Route::ThroughLeader(place) = route {
            format!(
                "{writer} waits for a quorum. {reader}’s read waits for the leader in {place}, which checks with a quorum."
            )
        } else {
            let amount = self.scenario().counter.as_ref().map_or(0, |amounts| amounts[Rhythm::WRITER.slot()]);
            format!("{writer} adds {amount} in {}, and {reader} reads {gap} later in {}.", places[0], places[1])
        };
        Words::new(&format!("{class}: {how}."), &detail)
            .with_gist(&format!("{reader} reads {gap} after {writer} adds."))
    }

    pub(super) fn read_cost(&self, class: Class, latency: SimDuration, freshness: &Freshness) -> Words {
        let (writer, reader) = (self.name(Rhythm::WRITER), self.name(Rhythm::READER));
        let which = if *freshness == Freshness::Fresh { "new" } else { "old" };
        let (detail, gist) = match freshness {
            Freshness::Stale { place, percent_travelled } => {
                let why = match percent_travelled {
                    Some(40..=60) => format!("it was only halfway to {place}"),
                    Some(_) => format!("it was still on its way to {place}"),
                    None => format!("the replica in {place} hadn’t applied it yet"),
                };
                (
                    format!("{writer}’s add had been acknowledged before {reader} asked, but {why}."),
                    "The read was fast, but stale.",
                )
            }
            Freshness::Concurrent => (
                format!("{writer}’s add hadn’t been acknowledged when {reader} asked, so this read isn’t stale."),
                "The add was still pending, so it isn’t stale.",
            ),
            Freshness::Fresh if class.otherwise == Otherwise::Wait => (
                "Even without a partition there is a price: either stale reads or latency.".to_owned(),
                "The price is either stale reads or latency.",
            ),
            Freshness::Fresh => (
                format!("{writer}’s add arrived before {reader}’s read did, but nothing guarantees that."),
                "The add arrived first this time.",
            ),
        };
        let headline = format!("{class}: {reader} gets the {which} value in {}.", format_whole_ms(latency));
        Words::new(&headline, &detail).with_gist(gist)
    }
}
