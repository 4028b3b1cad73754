//! A run together with what a share link's fragment leaves out: where its nodes were dragged, whether it plays, how far
//! its story has got, and a second run beside it.

use netsplit_sim::base::NodeId;

/// Where the user has dragged nodes, in fractions of the stage.
type Positions = Vec<(NodeId, f32, f32)>;

/// The stage is divided into this many steps in each direction.
const STEPS: f32 = 1_000.0;

/// What a reload restores.
#[derive(Clone, Debug, PartialEq)]
pub struct SavedView {
    pub is_playing: bool,
    pub positions: Positions,
    /// The run, as in a share link.
    pub fragment: String,
    /// Set while the user follows the run's story.
    pub story: Option<SavedStory>,
    pub comparison: Option<SavedComparison>,
}

/// The user's progress through a story.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SavedStory {
    /// The answer to the prediction: `None` until the user responds, and `Some(None)` if they skipped it.
    pub answer: Option<Option<usize>>,
}

/// A second run beside the main one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SavedComparison {
    /// The run, as in a share link.
    pub fragment: String,
    /// The labels of the main run and of this one, unless they are named after their classes.
    pub labels: [Option<String>; 2],
}

impl SavedView {
    /// Serialises what a page reload restores, one line each: whether the run is playing, the positions of dragged
    /// nodes, the run as a link's fragment, and the answer to the prediction. A compared run and both labels follow,
    /// if there is one.
    #[must_use]
    pub fn encode(&self) -> String {
        let story = match self.story.map(|story| story.answer) {
            None => String::new(),
            Some(None) => "open".to_owned(),
            Some(Some(None)) => "skipped".to_owned(),
            Some(Some(Some(answer))) => answer.to_string(),
        };
        let positions = encode_positions(&self.positions);
        let mut lines = vec![if self.is_playing { "1" } else { "0" }, &positions, &self.fragment, &story];
        if let Some(SavedComparison { fragment, labels }) = &self.comparison {
            lines.push(fragment);
            lines.extend(labels.iter().map(|label| label.as_deref().unwrap_or_default()));
        }
        lines.join("\n")
    }

    /// Reads what [`SavedView::encode`] wrote.
    #[must_use]
    pub fn decode(text: &str) -> Option<Self> {
        let mut lines = text.split('\n');
        let mut next = || lines.next().filter(|line| !line.is_empty()).map(str::to_owned);
        Some(Self {
            is_playing: next()? == "1",
            positions: decode_positions(&next().unwrap_or_default()),
            fragment: next()?,
            story: next().map(|answer| SavedStory { answer: (answer != "open").then(|| answer.parse().ok()) }),
            comparison: next().map(|fragment| SavedComparison { fragment, labels: [next(), next()] }),
        })
    }
}

/// Node positions as the value of a URL parameter: `2-150-800_3-500-500` puts n2 at the lower left and n3 in the middle.
#[must_use]
pub fn encode_positions(positions: &[(NodeId, f32, f32)]) -> String {
    let step = |fraction: f32| (fraction.clamp(0.0, 1.0) * STEPS + 0.5) as u32;
    let all: Vec<String> =
        positions.iter().map(|(node, x, y)| format!("{}-{}-{}", node.0, step(*x), step(*y))).collect();
    all.join("_")
}

/// Reads what [`encode_positions`] wrote, and skips whatever is malformed or off the stage.
#[must_use]
pub fn decode_positions(text: &str) -> Positions {
    let position = |text: &str| {
        let mut numbers = text.split('-').map(|number| number.parse::<u32>().ok());
        let node = u8::try_from(numbers.next()??).ok().filter(|node| *node > 0)?;
        let mut fraction = || Some(numbers.next()?? as f32 / STEPS).filter(|fraction| *fraction <= 1.0);
        Some((NodeId(node), fraction()?, fraction()?))
    };
    text.split('_').filter_map(position).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_view_is_read_as_it_was_written() {
        let fragment = "s=abc".to_owned();
        let plain = SavedView { is_playing: true, positions: Vec::new(), fragment, story: None, comparison: None };
        let comparison = SavedComparison { fragment: "s=d".to_owned(), labels: [None, Some("no pre-vote".to_owned())] };
        let stories = [None, Some(None), Some(Some(1))]
            .map(|answer| SavedView { story: Some(SavedStory { answer }), ..plain.clone() });
        let others = [
            SavedView { positions: vec![(NodeId(2), 0.15, 0.8), (NodeId(9), 1.0, 0.0)], ..plain.clone() },
            SavedView { is_playing: false, comparison: Some(comparison), ..plain.clone() },
            plain,
        ];
        for view in stories.into_iter().chain(others) {
            assert_eq!(SavedView::decode(&view.encode()), Some(view));
        }
        assert_eq!(SavedView::decode(""), None);
    }

    #[test]
    fn malformed_positions_are_skipped() {
        assert_eq!(decode_positions("0-1-1_2-5000-1_x_3-1_300-1-1_4--1-1_5-500-250"), [(NodeId(5), 0.5, 0.25)]);
    }
}
