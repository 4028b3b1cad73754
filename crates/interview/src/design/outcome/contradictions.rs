//! Checks an outcome's headline and picture against the counts of its run.

use netsplit_load::application::Harm;

use super::subject::Subject;
use super::{Body, Comparison};
use crate::design::words::whole;

impl Comparison {
    /// Checks the current run's outcome card against its counts, and returns a message for each inconsistency, or for a
    /// missing explanation. Empty if all is well.
    pub(in crate::design) fn contradictions(&self) -> Vec<String> {
        let side = &self.after;
        let (run, frame) = (&side.run, side.run.report.last());
        let card = side.card("", String::new(), run.report.end(), 428.0);
        let (count, claims) = (frame.harms[side.harm], frame.claims.iter().sum::<u32>());
        let pictured = match &card.body {
            Body::Claimants { shown, more } => shown.iter().filter(|it| it.is_claim).count() as u32 + more,
            _ => 0,
        };
        let picture_holds = match (side.subject, side.harm, side.is_harmless()) {
            (Subject::Everyone, Harm::Oversold, _) if run.app().is_fungible() => {
                count == frame.given_out().saturating_sub(run.app().records())
                    && card.figure.trim_start_matches('$') == whole(count)
            }
            (Subject::Everyone, Harm::Oversold, _) => {
                [count, frame.oversold.len() as u32].iter().any(|it| card.figure.trim_start_matches('$') == whole(*it))
            }
            (Subject::Everyone, ..) => card.figure.trim_start_matches('$') == whole(count),
            (Subject::Record(record), ..) if pictured != frame.claims[record as usize] => false,
            (_, Harm::Oversold | Harm::Duplicated, is_harmless) => (pictured <= 1) == is_harmless,
            _ => true,
        };
        let checks = [
            (picture_holds, "its picture shows another number"),
            (side.is_harmless() || count > 0, "that harm didn't happen"),
            (!side.is_harmless() || count <= side.requirement().at_most, "the harm is above the limit"),
            (frame.sum(|it| it.arrived) == run.settings().users, "some users never arrived"),
            (
                claims == run.report.events.iter().filter(|it| it.is_claim()).count() as u32,
                "the records and the timeline disagree",
            ),
            (!card.cause.is_empty(), "nothing explains it"),
        ];
        let broken = checks.into_iter().filter(|(holds, _)| !holds);
        broken.map(|(_, what)| format!("the headline is “{}”, but {what}", self.headline())).collect()
    }
}
