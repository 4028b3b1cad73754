//! Checks an outcome's headline and picture against the counts of its run.

use netsplit_load::application::Harm;
use netsplit_view::stage::mechanisms::Tone;

use super::subject::Subject;
use super::{Body, Comparison, Holders, Side};

impl Body {
    /// Whether the drawing shows something going wrong. `None` if it can do so for a harm that the card isn't about.
    #[must_use]
    pub fn shows_harm(&self) -> Option<bool> {
        Some(match self {
            Self::Chat(it) => it.bubbles.iter().any(|it| it.tone == Tone::Bad),
            Self::Loading(it) => it.is_late,
            Self::Partition(it) => {
                it.connected.iter().chain([&it.cut_off]).flat_map(|it| &it.notes).any(|it| it.tone == Tone::Bad)
            }
            Self::Stored(it) => it.agree == Some(false),
            Self::Statement(it) => it.lines.iter().any(|it| it.is_wrong),
            Self::Result(_) | Self::Ticket(_) => return None,
        })
    }
}

impl Side {
    /// Whether a drawing agrees with the verdict and with the records.
    fn is_drawn_truly(&self, body: &Body) -> bool {
        let frame = self.run.report.last();
        let is_tolerated = self.is_harmless() && frame.harms[self.harm] > 0;
        match (body, self.subject) {
            (Body::Ticket(it), Subject::Record(record)) if let Holders::Named { shown, more } = &it.holders => {
                let pictured = shown.iter().filter(|it| it.is_claim).count() as u32 + more;
                pictured == frame.claims[record as usize]
                    && (self.harm != Harm::Oversold || (pictured <= 1) == self.is_harmless())
            }
            (Body::Result(it), _) => it.is_error || self.is_harmless(),
            _ => is_tolerated || body.shows_harm().is_none_or(|it| it != self.is_harmless()),
        }
    }
}

impl Comparison {
    /// Checks the current run's outcome card against its counts, and returns a message for each inconsistency, or for a
    /// missing explanation. Empty if all is well.
    pub(in crate::design) fn contradictions(&self) -> Vec<String> {
        let side = &self.after;
        let (run, frame) = (&side.run, side.run.report.last());
        let card = side.card("", String::new(), run.report.end(), 428.0);
        let (count, claims) = (frame.harms[side.harm], frame.claims.iter().sum::<u32>());
        let checks = [
            (side.is_drawn_truly(&card.body), "its picture shows something else"),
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
