//! The rings that show how long a node's election timer, failover timeout or lease still runs.

use netsplit_sim::base::NodeId;

use super::Scene;
use crate::stage::NodeFrame;

/// Between these rates, in simulated microseconds per second, a healthy timer fades into a full ring. It would flicker with every
/// heartbeat.
const BLURRING_RATES: (f32, f32) = (110_000.0, 190_000.0);

/// The longest value that leaves room for a node's name inside its disc.
const SHORT_VALUE: usize = 4;

/// A countdown around a node.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Ring {
    pub node: NodeId,
    /// The share of the time that is left, from 1 to 0.
    pub left: f32,
    /// From 0 while heartbeats arrive to 1 once one is clearly missing. The ring darkens with it.
    pub overdue: f32,
    /// How well the eye can follow it at the playback rate, from 0 to 1.
    pub sharpness: f32,
    /// Whether the node's name may lie on the bottom of its rim.
    pub spares_name: bool,
}

impl Ring {
    /// The ring as it is drawn with reduced motion.
    pub(super) fn in_quarters(self) -> Self {
        let overdue = self.overdue.round();
        Self { left: if overdue > 0.0 { (4.0 * self.left).ceil() / 4.0 } else { 1.0 }, overdue, sharpness: 1.0, ..self }
    }
}

pub(super) fn rings(scene: &Scene<'_>) -> Vec<Ring> {
    let sharpness = ((BLURRING_RATES.1 - scene.rate) / (BLURRING_RATES.1 - BLURRING_RATES.0)).clamp(0.0, 1.0);
    let shows_healthy = !scene.is_crowded() && scene.frame.map.is_none();
    let ring = |node: &NodeFrame| {
        // A paused process notices nothing, even when its time is up.
        let countdown = node.countdown.filter(|_| !node.is_paused && scene.frame.diagram.is_none())?;
        // A lease ends without an event, so the frame may still have it.
        let countdown = Some(countdown).filter(|it| it.ends_at >= scene.now())?;
        let (left, overdue) = (countdown.share_left(scene.now()), countdown.overdue(scene.now()));
        let spares_name = node.disc.items.len() > 1 || node.disc.items.iter().any(|it| it.text.len() > SHORT_VALUE);
        (shows_healthy || overdue > 0.0).then_some(Ring { node: node.id, left, overdue, sharpness, spares_name })
    };
    scene.frame.nodes.iter().filter_map(ring).collect()
}
