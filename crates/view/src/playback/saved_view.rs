//! A run together with what a share link's fragment leaves out: where its nodes were dragged, and whether it plays.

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
}

impl SavedView {
    /// The view as one text.
    #[must_use]
    pub fn encode(&self) -> String {
        format!("{} {} {}", u8::from(self.is_playing), encode_positions(&self.positions), self.fragment)
    }

    /// Reads what [`SavedView::encode`] wrote.
    #[must_use]
    pub fn decode(text: &str) -> Option<Self> {
        let (is_playing, rest) = text.split_once(' ')?;
        let (positions, fragment) = rest.split_once(' ')?;
        Some(Self {
            is_playing: is_playing == "1",
            positions: decode_positions(positions),
            fragment: fragment.to_owned(),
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
        for positions in [Vec::new(), vec![(NodeId(2), 0.15, 0.8), (NodeId(9), 1.0, 0.0)]] {
            let view = SavedView { is_playing: true, positions, fragment: "s=abc".to_owned() };
            assert_eq!(SavedView::decode(&view.encode()), Some(view));
        }
        assert_eq!(SavedView::decode(""), None);
    }

    #[test]
    fn malformed_positions_are_skipped() {
        assert_eq!(decode_positions("0-1-1_2-5000-1_x_3-1_300-1-1_4--1-1_5-500-250"), [(NodeId(5), 0.5, 0.25)]);
    }
}
