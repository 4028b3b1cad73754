//! Tells the witness of a counter as numbered steps.

use super::proof::{heading, violated};
use super::surroundings::neighbours;
use super::words::{Cast, capitalise};
use super::{Finding, Mark, Step};
use crate::witness;

/// The proof that a read of a counter is outside its bounds, or lower than an earlier one.
pub(super) fn explain(cast: &Cast, core: &[usize]) -> Option<Finding> {
    let (observed, wrong) = (&cast.checked.history.observed, *core.last()?);
    let deed = |op: usize| capitalise(&format!("{} {}", cast.client(op), cast.deed(op)));
    let step = |op: usize, text: String, mark: Mark| Step { text, lines: cast.lines(op), mark };
    let finding = if let [earlier, _] = *core {
        let (from, to) = (cast.bar(earlier), cast.bar(wrong));
        let later =
            capitalise(&format!("{}\u{2019}s read began after that, and {}.", cast.client(wrong), cast.deed(wrong)));
        let summary = format!(
            "{} after {} had {}, and no add is negative.",
            deed(wrong),
            cast.client(earlier),
            cast.deed(earlier)
        );
        Finding {
            steps: vec![
                step(earlier, deed(earlier) + ".", Mark::On(from)),
                step(wrong, later, Mark::EndsBefore(from, to)),
            ],
            closing: "No add before the end of that read is negative, so the counter could only grow.".to_owned(),
            ..violated("a counter went backwards", summary)
        }
    } else {
        let (least, most) = witness::counter_bounds(observed, &cast.checked.setup, wrong)?;
        let range =
            if least == most { format!("could only be {least}") } else { format!("was between {least} and {most}") };
        let sums = format!(
            "Adds that were acknowledged before the read began count, and those that overlap it or timed out may. So the counter {range}."
        );
        Finding {
            steps: vec![
                Step { text: sums, lines: String::new(), mark: Mark::Nowhere },
                step(wrong, deed(wrong) + ".", Mark::On(cast.bar(wrong))),
            ],
            closing: "All adds to this counter are in these sums.".to_owned(),
            ..violated("a read doesn\u{2019}t match the adds", format!("{}, but the counter {range}.", deed(wrong)))
        }
    };
    let shown = if core.len() == 1 { neighbours(cast, wrong) } else { core.to_vec() };
    let heading = if core.len() == 1 { "The sum of the adds proves it".to_owned() } else { heading(core.len()) };
    Some(Finding {
        heading,
        shown: shown.iter().map(|op| cast.bar(*op)).collect(),
        wrong: Some(cast.bar(wrong)),
        ..finding
    })
}
