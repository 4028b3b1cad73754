//! The narration of a node that can't keep up with the playground's load.

use netsplit_view::stage::DisplayRole;
use netsplit_view::stage::nodes::SERVICE_TIME;
use netsplit_view::text::describe::format_duration;

use super::panel::StoryPanel;
use super::situation::Situation;
use crate::setup::load_of;

/// A load that the cluster can carry makes shorter queues than this.
const LONG_QUEUE: usize = 50;

impl Situation<'_> {
    /// Names the node that has a long queue. It has no count, which would change with every frame.
    pub(super) fn overload(&self) -> Option<StoryPanel> {
        load_of(self.scenario())?;
        let mut overloaded = self.frame.nodes.iter().filter(|node| node.queued >= LONG_QUEUE);
        let (node, is_alone) = (overloaded.next()?, overloaded.next().is_none());
        let each = format_duration(SERVICE_TIME);
        if !is_alone {
            let detail = format!(
                "Each message takes {each}, and they arrive faster than that. Requests wait, and can time out."
            );
            return Some(StoryPanel::new("Several nodes are overloaded.", &detail));
        }
        let cause = match node.role {
            DisplayRole::Leader => "Every write means several messages for the leader",
            _ => "Every request means several messages",
        };
        let detail = format!("{cause}, and each takes {each}. Requests wait, and can time out.");
        Some(StoryPanel::new(&format!("{} is overloaded, so requests queue up.", node.id), &detail))
    }
}
