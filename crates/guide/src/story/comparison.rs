//! The narration of two runs side by side. Every verdict names the run that it is about.

use std::collections::BTreeSet;

use netsplit_sim::base::OpId;
use netsplit_view::playback::Playback;
use netsplit_view::stage::StageFrame;
use netsplit_view::stage::client_cards::lost_writes;
use netsplit_view::text::describe::count;
use netsplit_view::trace::index::is_listed;

use super::panel::{StoryPanel, headline_or};

/// What one of two compared runs has come to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ComparedRun {
    name: String,
    /// The number of requests that have ended.
    ended: usize,
    answered: usize,
    lost: usize,
    /// The number that every node holds, if they agree on one.
    number: Option<i64>,
}

impl ComparedRun {
    /// Sums up the run called `name` at the playback position.
    #[must_use]
    pub fn at_cursor(name: String, playback: &Playback, frame: &StageFrame) -> Self {
        let (seen, lost) =
            (playback.records_at_cursor(), lost_writes(playback).into_iter().collect::<BTreeSet<OpId>>());
        let requests = playback.trace_index().operations().iter().filter(|request| is_listed(request));
        let ended = requests.filter(|request| request.ended.as_ref().is_some_and(|(end, _)| end.record.0 < seen));
        let first = frame.nodes.first().and_then(|node| node.number);
        Self {
            name,
            ended: ended.clone().count(),
            answered: ended.filter(|request| request.is_acknowledged()).count(),
            lost: lost.len(),
            number: first.filter(|_| frame.nodes.iter().all(|node| node.number == first)),
        }
    }

    /// The name as a noun in a sentence. A longer label may be any phrase, so it is quoted.
    fn noun(&self) -> String {
        if self.name.contains(' ') { format!("“{}”", self.name) } else { self.name.clone() }
    }

    /// Sums up the run in a sentence: its name, how many finished requests succeeded, and how many writes were lost, if
    /// any.
    fn describe(&self) -> String {
        let lost = format!(", {} lost", count(self.lost as u64, "write", "writes"));
        let ended = count(self.ended as u64, "request", "requests");
        let lost = if self.lost > 0 { lost.as_str() } else { "" };
        format!("{}: {} of {ended} succeeded{lost}.", self.name, self.answered)
    }
}

impl StoryPanel {
    /// The narration of two runs. With `hides_outcomes`, it only names them.
    #[must_use]
    pub fn of_comparison([first, second]: &[ComparedRun; 2], hides_outcomes: bool) -> Self {
        let (one, other) = (first.noun(), second.noun());
        let both = headline_or(format!("Comparing {one} with {other}."), "Comparing two runs side by side.");
        if hides_outcomes || first.ended + second.ended == 0 {
            return Self::new(&both, "Both runs play on the same timeline.");
        }
        let only = |name: &str, place: &str| {
            let general = format!("Only the {place} run lost an acknowledged write.");
            let named = headline_or(format!("Only {name} lost an acknowledged write."), &general);
            match first.number.filter(|_| first.number == second.number) {
                Some(number) => headline_or(format!("Both hold {number}, but only {name} lost a write."), &named),
                None => named,
            }
        };
        let headline = match (first.lost > 0, second.lost > 0) {
            (true, true) => "Both runs lost an acknowledged write.".to_owned(),
            (true, false) => only(&one, "first"),
            (false, true) => only(&other, "second"),
            (false, false) => both,
        };
        let panel = Self::new(&headline, &format!("{} {}", first.describe(), second.describe()));
        Self { shows_violation: first.lost + second.lost > 0, ..panel }
    }
}
