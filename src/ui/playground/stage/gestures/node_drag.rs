//! Moving a node on the sheet. It follows the pointer or the arrow keys freely, and only the drop changes anything:
//! across a tear, the node joins that side.

use leptos::prelude::*;
use netsplit_session::lesson::Tool;
use netsplit_sim::base::NodeId;
use netsplit_sim::sim::Command;
use netsplit_view::layout::{Point, Rect};
use netsplit_view::stage::layout_input::SideChanges;
use netsplit_view::stage::network_edits::join_side;
use netsplit_view::text::describe::list;

use super::{Gestures, Hint};
use crate::ui::playground::run_state::RunState;

/// An empty record of drops across a tear. From now on, the nodes in it are moved as their commands come and go.
pub(super) fn follow_side_changes(run_state: RunState) -> StoredValue<SideChanges> {
    let changes = StoredValue::new(SideChanges::default());
    Effect::new(move |_| {
        run_state.frame.track();
        let places = run_state.node_positions.get_untracked();
        let moved = run_state.with_playback(|playback| changes.read_value().follow(playback.session(), &places));
        if let Some(moved) = moved.flatten() {
            run_state.node_positions.set(moved);
        }
    });
    changes
}

impl Gestures {
    /// Whether the user is holding this node. Tracked.
    pub(in crate::ui::playground::stage) fn is_holding(self, node: NodeId) -> bool {
        self.layout_state.held_node.get().is_some_and(|(held, _)| held == node)
            || self.moving.get() == Some(node.into())
            || self.layout_state.map_drag.read().as_ref().is_some_and(|held| held.endpoint == node.into())
    }

    /// Holds a node at a point of the stage, until it is dropped or the move is cancelled.
    pub(in crate::ui::playground::stage) fn hold_node(self, node: NodeId, at: Point) {
        let (width, height) = self.size();
        self.layout_state.held_node.set(Some((node, Rect::new(0.0, 0.0, width, height).clamp(at))));
    }

    /// Drops the node that is held. If it would change sides where that isn't allowed, it goes back.
    pub(in crate::ui::playground::stage) fn drop_node(self) {
        let Some((node, at)) = self.layout_state.held_node.get_untracked() else { return };
        let (run_state, layout) = (self.run_state, self.layout_state.current());
        let frame = run_state.frame.get_untracked();
        let new_side = layout.side_at(at).filter(|side| !side.contains(node) && !frame.sides.is_empty());
        if new_side.is_some() && !self.allows(Tool::Partition) {
            run_state.main().notice.set(Some("In this step, nodes stay on their side of the partition".to_owned()));
            return self.layout_state.held_node.set(None);
        }
        let ((x, y), before) = (layout.drop_position(node, at), run_state.node_positions.get_untracked());
        run_state.node_positions.update(|places| {
            places.retain(|(other, ..)| *other != node);
            places.push((node, x, y));
        });
        if let Some(side) = new_side {
            match join_side(&frame, node, side) {
                Command::Partition { groups } if groups.len() == 1 && self.allows(Tool::Heal) => self.heal(),
                command => self.apply(&command),
            }
            run_state.with_playback(|playback| {
                self.side_changes.write_value().record(playback.session(), &before, (node, x, y));
            });
            run_state.announcement.set(format!("{node} joined {}", list(side.iter())));
        }
        self.layout_state.held_node.set(None);
        self.mark_used(Hint::Move);
    }
}
