//! Where the mechanisms are drawn.

use netsplit_view::layout::{Rect, StageSize};
use netsplit_view::layout_input::LayoutInput;
use netsplit_view::mechanisms::Overlay;

use super::frame;

/// About as wide as the widest system font.
fn measure(text: &str, size: f32, is_bold: bool) -> f32 {
    text.chars().count() as f32 * size * if is_bold { 0.62 } else { 0.55 }
}

#[test]
fn the_point_of_each_run_is_drawn_and_nothing_is_covered() {
    let is_tally: fn(&Overlay<'_>) -> bool = |it| matches!(it, Overlay::Tally(..));
    let is_stamp: fn(&Overlay<'_>) -> bool = |it| matches!(it, Overlay::Stamp(..));
    let is_card: fn(&Overlay<'_>) -> bool = |it| matches!(it, Overlay::Merge(..));
    let runs = [
        ("show-quorum", 1_595, is_tally),
        ("two-coasts", 25_000, is_stamp),
        ("zombie-leader", 3_500, is_stamp),
        ("show-lww-merge", 3_500, is_card),
        ("show-crdt-merge", 3_500, is_card),
        ("cart-set", 2_500, is_card),
    ];
    for (id, ms, is_the_point) in runs {
        let frame = frame(id, ms);
        for (width, height) in [(872.0, 460.0), (912.0, 392.0), (358.0, 480.0), (430.0, 400.0)] {
            let layout = LayoutInput::from_frame(&frame).layout(StageSize { width, height }, &[]);
            let placed = frame.mechanisms.place(&layout, None, &measure);
            assert!(placed.iter().any(|(_, overlay)| is_the_point(overlay)), "{id} at {width}: {placed:#?}");
            let mut taken: Vec<Rect> = layout.clients.iter().map(|client| client.card).collect();
            for (rect, overlay) in &placed {
                let covers = |node: &netsplit_view::layout::NodeLayout| {
                    rect.clamp(node.centre).distance(node.centre) < node.radius
                };
                let is_free = !layout.nodes.iter().any(covers) && !taken.iter().any(|other| other.overlaps(*rect));
                assert!(is_free && rect.is_within(Rect::new(0.0, 0.0, width, height)), "{id} at {width}: {overlay:?}");
                taken.push(*rect);
            }
        }
    }
}
